"""Worlds in which the checker tests how a faulty node can abuse requests and replies in PBFT."""

from msgspec.structs import replace

from quorate.kernel import (
    Authenticated,
    Context,
    Map,
    NodeId,
    Output,
    Signed,
    World,
    always,
    at_rest,
    sometimes,
)
from quorate.properties.replication import Performed, request_committed
from quorate.protocols.byzantine.pbft.client import Client
from quorate.protocols.byzantine.pbft.messages import Reply, Request, group_of
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.protocols.byzantine.pbft.state import Operation, Snapshot
from quorate.workbench.mutants.byzantine.pbft_clock_worlds import Backup

GROUP = group_of(4, True, 4, 4, 1, False)


class Addressed(Output, frozen=True):
    """The client sends the request with this timestamp to these replicas."""

    timestamp: int
    to: tuple[NodeId, ...]


class Repeated(Output, frozen=True):
    """The replica resends a reply, because `asker` has sent it a copy of the request."""

    asker: NodeId


class Sender(Client):
    """A client that reports the replicas to which it sends each request."""

    def send_request(self, ctx: Context, operation: Operation, to: tuple[NodeId, ...]) -> None:
        ctx.output(Addressed(operation.timestamp, to))
        Client.send_request(self, ctx, operation, to)


class ReplyReporter(Replica):
    """A replica that reports which node's request caused each of its replies."""

    asker: NodeId = ""

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        self.asker = src
        Replica.on_request(self, ctx, src, m)

    def reply(self, ctx: Context, done: Performed) -> None:
        ctx.output(Repeated(self.asker))


no_dead_request = at_rest(
    "a correct primary takes no request that it cannot have executed",
    lambda state: not any(replica.pending for replica in state.roles(Replica)),
    reads_actors=True,
)
right_address = always(
    "requests go to the primary",
    lambda state: all(
        addressed.to == (GROUP.primary(0),) for _, addressed in state.outputs(Addressed)
    ),
)
second_request = sometimes(
    "a second request is sent",
    lambda state: any(addressed.timestamp == 2 for _, addressed in state.outputs(Addressed)),
)
no_echo = always(
    "only its client has a result sent again",
    lambda state: all(repeated.asker == "c1" for _, repeated in state.outputs(Repeated)),
)
some_repetition = sometimes("a result is sent again", lambda state: bool(state.outputs(Repeated)))


def partial_mac() -> World:
    """Build a world in which a client may send a request whose MAC only the primary can verify.

    The client may also sign the request, as the group requires. The primary is correct, and r4 is
    silent.
    """
    operation = Operation("c1", 1, b"a")
    seals = Signed("c1", operation), Authenticated("c1", operation, ("r1",))
    return World(
        processes=(*(Backup(name, GROUP) for name in GROUP.nodes), Client("c1", GROUP, 0)),
        properties=(no_dead_request, request_committed),
        byzantine={"c1": tuple(("r1", Request(sealed)) for sealed in seals), "r4": ()},
        bounds=("view 0 alone", "one sequence number"),
    )


def false_view_in_reply() -> World:
    """Build a world in which r4's reply to c1 names a false view, whose primary is r4."""
    replies = {name: Reply(3 if name == "r4" else 0, 1, b"1") for name in GROUP.nodes}
    return World(
        processes=(*(Replica(name, GROUP) for name in GROUP.nodes), Sender("c1", GROUP, 2)),
        properties=(right_address, second_request),
        byzantine={name: (("c1", reply),) for name, reply in replies.items()},
        bounds=("view 0 alone", "two requests"),
    )


def replayed_request() -> World:
    """Build a world in which both c1 and r1 resend a request of c1 that r4 has executed."""
    group = replace(GROUP, served=True)
    state = Map({0: Snapshot(latest=(Performed("c1", 1, b"", b"large"),))})
    again = (("r4", Request(Signed("c1", Operation("c1", 1, b"a")))),)
    replicas = (ReplyReporter(name, group, checkpoints=state) for name in group.nodes)
    return World(
        processes=(*replicas, Client("c1", group, 0)),
        properties=(no_echo, some_repetition),
        byzantine={"c1": again, "r1": again, "r2": (), "r3": ()},
    )
