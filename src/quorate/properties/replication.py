"""The properties of state machine replication with Byzantine faults, for correct replicas and
clients.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999, section 3; Schneider,
Implementing Fault-Tolerant Services Using the State Machine Approach, 1990.
"""

from collections.abc import Hashable
from typing import Any

from quorate.kernel import (
    Authenticated,
    GlobalState,
    NodeId,
    Output,
    Request,
    Signed,
    always,
    eventually,
    sometimes,
)

Proof = Signed[Any] | Authenticated[Any]


class Requested(Request, frozen=True):
    """This client requests `op` under this timestamp."""

    client: NodeId
    timestamp: int
    op: bytes


class Prepared(Output, frozen=True):
    """This replica has prepared `digest` at `seq` in `view`."""

    view: int
    seq: int
    digest: bytes


class Committed(Output, frozen=True):
    """This replica has committed and executed `digest` at sequence number `seq` in `view`.

    `faults` is the number of faulty replicas that the system tolerates.
    """

    view: int
    seq: int
    digest: bytes
    faults: int


class Learned(Output, frozen=True):
    """This replica has executed `digest` at `seq`, because others report it as committed."""

    seq: int
    digest: bytes


class Performed(Output, frozen=True):
    """This replica has executed an operation with this result."""

    client: NodeId
    timestamp: int
    op: bytes
    result: bytes


class Tried(Output, frozen=True):
    """This replica has executed an operation tentatively, with this result."""

    client: NodeId
    timestamp: int
    result: bytes


class Accepted(Output, frozen=True):
    """This client accepts this result of its operation."""

    client: NodeId
    timestamp: int
    result: bytes


class Equivocation(Output, frozen=True):
    """Evidence that a node is faulty: it has signed two messages that contradict each other."""

    one: Signed[Any]
    other: Signed[Any]


def equivocation(one: Proof, other: Proof) -> Equivocation | None:
    """Return evidence that one node has signed two contradictory messages, or else None.

    Two different messages contradict each other if they have the same type and the same `place`,
    because a correct node signs only one message for each place. Messages with MACs are not
    evidence, because their receiver could have created the MACs itself.
    """
    if not (isinstance(one, Signed) and isinstance(other, Signed)):
        return None
    alike = one.signer == other.signer and type(one.content) is type(other.content)
    if alike and one.content.place == other.content.place and one.content != other.content:
        return Equivocation(one, other)
    return None


def _seq(output: Output) -> Hashable:
    return output.seq if isinstance(output, Prepared | Committed | Learned) else None


def _operation(output: Output) -> Hashable:
    if isinstance(output, Performed | Tried | Accepted):
        return output.client, output.timestamp
    return None


def _client(output: Output) -> Hashable:
    return output.client if type(output) is Performed or type(output) is Requested else None


def _place(output: Output) -> Hashable:
    # A read-only operation has no position in the order.
    return output.result if type(output) is Performed and output.op else None


def _one_digest(state: GlobalState) -> bool:
    committed = {output.digest for _, output in state.outputs(Committed)}
    return len(committed | {output.digest for _, output in state.outputs(Learned)}) < 2


def _one_performance(state: GlobalState) -> bool:
    return len({output for _, output in state.outputs(Performed)}) < 2


def _requested(state: GlobalState) -> bool:
    asked = {(output.timestamp, output.op) for _, output in state.outputs(Requested)}
    # A client without outputs is Byzantine, and may have requested anything.
    return not asked or all((f.timestamp, f.op) in asked for _, f in state.outputs(Performed))


def _performed(state: GlobalState) -> bool:
    known = {output.result for _, output in state.outputs(Performed)}
    known |= {output.result for _, output in state.outputs(Tried)}
    # A read-only operation may be executed twice: in the order, and immediately.
    bound = {output.result for _, output in state.outputs(Performed) if output.op}
    return all(bound <= {output.result} <= known for _, output in state.outputs(Accepted))


def _prepared(state: GlobalState) -> bool:
    votes = state.outputs(Prepared)
    return all(
        len({n for n, vote in votes if (vote.view, vote.digest) == (output.view, output.digest)})
        > output.faults
        for _, output in state.outputs(Committed)
    )


def _all_accepted(state: GlobalState) -> bool:
    asked = {(output.client, output.timestamp) for _, output in state.outputs(Requested)}
    told = {(output.client, output.timestamp) for _, output in state.outputs(Accepted)}
    return bool(asked) and asked <= told


replica_agreement = always("replica agreement", _one_digest, per=_seq, nodes=False)
"""No two correct replicas execute different requests at one sequence number."""

exactly_once = always("exactly once", _one_performance, per=_operation, nodes=False)
"""An operation is executed once, with one result, however often it is requested."""

one_order = always("one order", _one_performance, per=_place, nodes=False)
"""No two operations have the same position in the order of execution."""

request_validity = always("request validity", _requested, per=_client, nodes=False)
"""Every operation that is executed for a correct client was requested by that client."""

true_results = always("true results", _performed, per=_operation, nodes=False)
"""A correct client accepts only a result that a correct replica computed for its operation."""

prepared_first = always("prepared before it is committed", _prepared, per=_seq)
"""If a correct replica has committed a request, then at least f + 1 correct replicas have prepared
it. This ensures that the request survives view changes."""

result_accepted = sometimes("a result is accepted", lambda state: any(state.outputs(Accepted)))
"""A result is accepted in some run, so that the other properties are not vacuous."""

request_committed = sometimes("a request is committed", lambda state: any(state.outputs(Committed)))
"""A request is committed in some run. In worlds without correct clients, this shows that the other
properties are not vacuous."""

replica_progress = eventually("every request has its result", _all_accepted)
"""Once message delays are bounded, every request of a correct client is answered."""
