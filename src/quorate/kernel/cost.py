"""The cost of failure-free runs: formulas of messages, delays and forced writes, as in the papers.

Source: Gray and Lamport, Consensus on Transaction Commit, TODS 31(1) 2006, sections 1 and 4.3.

A protocol defines a function `cost`, whose parameters are settings of its main world:

    def cost(acceptors: int, learners: int) -> Cost:
        \"\"\"until every learner knows\"\"\"
        return Cost(
            messages=4 * acceptors + learners,
            delays=5,
            forced_writes=2 * acceptors + 1,
            write_delays=3,
        )

Its docstring says when the run ends, and the formulas shown to people are taken from its source.
"""

from __future__ import annotations

import ast
import inspect
import textwrap
from collections.abc import Callable, Mapping

import msgspec

from quorate.errors import UsageError
from quorate.kernel.values import Message

QUANTITIES = {
    "messages": "messages",
    "delays": "message delays",
    "forced_writes": "forced writes",
    "write_delays": "write delays",
}


class Cost(msgspec.Struct, frozen=True, kw_only=True):
    """The cost of a failure-free run.

    `messages`: those between nodes; what a role sends to one node in one step is one message.
    `delays`: the longest chain of messages, each sent because of the one before; `write_delays`:
    the same for forced writes. A forced write counts if a counted message waits for it; the writes
    of a node's roles in one step are separate writes, but one delay.

    `counted`: the message types that count; empty: all. Heartbeats, elections and acknowledgements
    that nobody waits for are left out. `spontaneous_write_delays`: the write delays with the
    setting `spontaneous`, if there is one. `exceptions`: corrections for sizes so small that the
    formula does not hold.
    """

    messages: int
    delays: int
    forced_writes: int
    write_delays: int
    counted: tuple[type[Message], ...] = ()
    spontaneous_write_delays: int | None = None
    exceptions: Mapping[str, int] = {}

    def exact(self, quantity: str) -> int:
        """The value of a formula, corrected by its exception, if any."""
        general: int = getattr(self, quantity)
        return general + self.exceptions.get(quantity, 0)


Pricing = Callable[..., Cost]
"""The function `cost` of a protocol."""


def formulas(cost: Pricing) -> dict[str, str]:
    """Each quantity's formula as it stands in the code, such as "4·acceptors + learners".

    Raises UsageError unless the function is a single `return Cost(…)` after its docstring.
    """
    tree = ast.parse(textwrap.dedent(inspect.getsource(cost))).body[0]
    assert isinstance(tree, ast.FunctionDef)
    last = tree.body[-1]
    call = last.value if isinstance(last, ast.Return) else None
    if len(tree.body) != 2 or not isinstance(call, ast.Call) or call.args:
        raise UsageError(
            f"{cost.__module__}.cost must consist of a docstring and `return Cost(name=formula, …)`"
        )
    found = {keyword.arg: ast.unparse(keyword.value) for keyword in call.keywords}
    return {name: found[name].replace(" * ", "·").replace(" ** 2", "²") for name in QUANTITIES}


def sentence(cost: Pricing) -> str:
    """All formulas in one sentence, for people."""
    parts = []
    for name, text in formulas(cost).items():
        words = QUANTITIES[name]
        parts.append(f"{text} {words.removesuffix('s') if text == '1' else words}")
    return f"{cost.__doc__}: {', '.join(parts)}"
