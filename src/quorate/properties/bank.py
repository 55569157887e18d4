"""Properties of a withdrawal: the account is charged if, and only if, cash is issued.

Source: Gray, The Transaction Concept: Virtues and Limitations, VLDB 1981 (real actions).
"""

from quorate.kernel import GlobalState, Output, always, eventually, sometimes

AMOUNT = 300
"""The amount withdrawn, in dollars."""


class Deducted(Output, frozen=True):
    """The total charged to the account so far, in dollars."""

    total: int


class Issued(Output, frozen=True):
    """The total of cash issued so far, in dollars."""

    total: int


def _most(state: GlobalState, kind: type[Deducted | Issued]) -> int:
    return max((output.total for _, output in state.outputs(kind)), default=0)


charged_once = always("charged once", lambda state: _most(state, Deducted) <= AMOUNT)
"""A withdrawal is charged at most once."""

issued_once = always("issued once", lambda state: _most(state, Issued) <= AMOUNT)
"""The cash of a withdrawal is issued at most once."""

balance = eventually(
    "cash issued = money deducted", lambda state: _most(state, Issued) == _most(state, Deducted)
)
"""Once all nodes have recovered, the cash issued equals the money deducted."""

withdrawal = sometimes("cash is issued", lambda state: bool(_most(state, Issued)))
"""Cash is issued in some run, so that the other properties are not vacuous."""
