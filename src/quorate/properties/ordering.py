"""The properties of PBFT's normal case: correct replicas execute operations in one order.

The outputs of Byzantine nodes do not count. `replication` has the properties of the full protocol.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999, sections 3 and 4.2.
"""

from itertools import combinations

from quorate.kernel import (
    GlobalState,
    NodeId,
    Output,
    Property,
    Request,
    always,
    eventually,
    sometimes,
)


class Requested(Request, frozen=True):
    """This client requests `operation`. Each client requests only one operation."""

    operation: str


class Prepared(Output, frozen=True):
    """This replica has prepared `operation` with the sequence number `seq`.

    It therefore knows that no other operation can be prepared with that number.
    """

    seq: int
    operation: str


class Executed(Output, frozen=True):
    """This replica has executed the operation with this sequence number."""

    seq: int
    operation: str


class Accepted(Output, frozen=True):
    """This client accepts `result` as the result of its operation.

    The result is the position of the operation in the order of execution, counted from 1.
    """

    result: int


def _orders(state: GlobalState) -> list[list[str]]:
    """Return one list for each replica that has executed anything: its operations, in order."""
    orders: dict[NodeId, list[str]] = {}
    for node, output in dict.fromkeys(state.outputs(Executed)):
        orders.setdefault(node, []).append(output.operation)
    return [*orders.values()]


def _prepared_alike(state: GlobalState) -> bool:
    prepared = {output for _, output in state.outputs(Prepared)}
    return len(prepared) == len({output.seq for output in prepared})


def _in_one_order(state: GlobalState) -> bool:
    return all(a[: len(b)] == b[: len(a)] for a, b in combinations(_orders(state), 2))


def _once(state: GlobalState) -> bool:
    return all(len(order) == len(set(order)) for order in _orders(state))


def _requested(state: GlobalState) -> bool:
    requested = {output.operation for _, output in state.outputs(Requested)}
    # Without a request, the clients are Byzantine, and may have signed anything.
    return not requested or all(requested.issuperset(order) for order in _orders(state))


def _results_are_true(state: GlobalState) -> bool:
    results = {pair for order in _orders(state) for pair in enumerate(order, start=1)}
    requested = {node: output.operation for node, output in state.outputs(Requested)}
    return all(
        (out.result, requested.get(node)) in results for node, out in state.outputs(Accepted)
    )


def _all_accepted(state: GlobalState) -> bool:
    clients = {node for node, _ in state.outputs(Requested)}
    return bool(clients) and clients <= {node for node, _ in state.outputs(Accepted)}


prepared_agreement = always("prepared agreement", _prepared_alike)
"""No two operations are prepared with one sequence number."""

one_order = always("one order", _in_one_order)
"""Correct replicas execute the same operations in the same order, though some may lag behind."""

at_most_once = always("at most once", _once)
"""No correct replica executes an operation twice."""

validity = always("request validity", _requested)
"""If the clients are correct, every executed operation was requested by one of them."""

true_results = always("true results", _results_are_true)
"""A correct client accepts a result only if a correct replica executed the client's operation at
the position that the result names."""

executes = sometimes("an operation is executed", lambda state: any(state.outputs(Executed)))
"""An operation is executed in some run, so that the invariants are not vacuous."""

progress = eventually("every request has its result", _all_accepted)
"""If the primary is correct, every correct client accepts a result."""


def invariants(faults: int) -> tuple[Property, ...]:
    """Return all invariants for a system that tolerates `faults` Byzantine replicas."""

    def is_prepared_first(state: GlobalState) -> bool:
        """An operation is executed only once f + 1 correct replicas have prepared it with that
        sequence number, so that every quorum of a view change would include one of them."""
        prepared = [output for _, output in set(state.outputs(Prepared))]
        executed = (Prepared(out.seq, out.operation) for _, out in state.outputs(Executed))
        return all(prepared.count(required) > faults for required in executed)

    prepared_first = always("prepared before it is executed", is_prepared_first)
    return prepared_agreement, prepared_first, one_order, at_most_once, validity, true_results
