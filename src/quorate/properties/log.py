"""The properties of a replicated log.

Source: Schneider, Implementing Fault-Tolerant Services Using the State Machine Approach, 1990.
"""

from collections.abc import Hashable

from quorate.kernel import GlobalState, Output, Request, always, eventually, sometimes


class Offered(Request, frozen=True):
    """This client proposes `value` for the log."""

    value: bytes


class Decided(Output, frozen=True):
    """This replica has decided `value` for `slot`. An empty value is a no-op."""

    slot: int
    value: bytes


class Appended(Output, frozen=True):
    """This client has learned that its `value` is in `slot`."""

    slot: int
    value: bytes


class Installed(Output, frozen=True):
    """This replica has installed a snapshot: the `state` after slots 1 to `slot`."""

    slot: int
    state: bytes


def _slot(output: Output) -> Hashable:
    return output.slot if type(output) is Decided else None


def _value(output: Output) -> Hashable:
    return output.value if type(output) is Decided or type(output) is Offered else None


def _one_value(state: GlobalState) -> bool:
    decided: dict[int, bytes] = {}
    for _, output in state.emitted:
        if (
            type(output) is Decided
            and decided.setdefault(output.slot, output.value) != output.value
        ):
            return False
    return True


def _offered(state: GlobalState) -> bool:
    offered = {b""}
    decided = []
    for _, output in state.emitted:
        if type(output) is Decided:
            decided.append(output.value)
        elif type(output) is Offered:
            offered.add(output.value)
    return offered.issuperset(decided)


def _all_decided(state: GlobalState) -> bool:
    offered = {output.value for _, output in state.outputs(Offered)}
    return bool(offered) and offered <= {output.value for _, output in state.outputs(Decided)}


log_agreement = always("log agreement", _one_value, per=_slot, nodes=False)
"""No two replicas decide different values for one slot."""

log_validity = always("log validity", _offered, per=_value, nodes=False)
"""A decided value was proposed by a client, or is a no-op."""

log_growth = sometimes(
    "a value is decided", lambda state: any(output.value for _, output in state.outputs(Decided))
)
"""A value is decided in some run, so that the other properties are not vacuous."""

log_progress = eventually("every offered value is decided", _all_decided)
"""Once faults have ceased, every proposed value is decided."""
