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

The function's docstring says when the run ends. The formulas that are shown to users are taken from
the function's source code.
"""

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

    Attributes:
        messages: The number of messages between nodes. Everything that a role sends to one node in
            one step counts as one message.
        delays: The length of the longest chain of messages in which each causes the next.
        forced_writes: The number of writes that must be synced to disk before a counted message can
            be sent.
        write_delays: The length of the longest chain of forced writes. If several roles of a node
            write in one step, these are separate writes, but only one delay.
        counted: The message types that count. If it is empty, all types count. Protocols use it to
            leave out heartbeats, elections, and acknowledgements that nobody waits for.
        spontaneous_write_delays: The write delays with the setting `spontaneous`, if the protocol
            has that setting.
        exceptions: Corrections for systems so small that a formula does not hold. Each entry maps
            the name of a quantity to the amount that is added to its formula.
    """

    messages: int
    delays: int
    forced_writes: int
    write_delays: int
    counted: tuple[type[Message], ...] = ()
    spontaneous_write_delays: int | None = None
    exceptions: Mapping[str, int] = {}

    def exact(self, quantity: str) -> int:
        """Return the value of a quantity, including its correction from `exceptions`."""
        general: int = getattr(self, quantity)
        return general + self.exceptions.get(quantity, 0)


Pricing = Callable[..., Cost]
"""The function `cost` of a protocol."""


def formulas(cost: Pricing) -> dict[str, str]:
    """Return the source text of each quantity's formula, such as "4·acceptors + learners".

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
    """Describe all formulas of a protocol's cost in one sentence."""
    parts = []
    for name, text in formulas(cost).items():
        words = QUANTITIES[name]
        parts.append(f"{text} {words.removesuffix('s') if text == '1' else words}")
    return f"{cost.__doc__}: {', '.join(parts)}"
