"""The replica of the finite worlds: the served replica, with limited timers and a given past."""

from collections.abc import Iterator
from typing import Self

from msgspec.structs import replace

from quorate.kernel import (
    Context,
    Effect,
    Emit,
    Event,
    Map,
    Message,
    NodeId,
    Receive,
    Send,
    SetTimer,
)
from quorate.protocols.paxos.multi_paxos import ReplicaState
from quorate.protocols.paxos.multi_paxos.replica import ELECTION_MS
from quorate.protocols.paxos.reconfigurable_paxos.clients import (
    BallotReport,
    GetBallot,
    UnconfirmedRead,
)
from quorate.protocols.paxos.reconfigurable_paxos.messages import (
    Begin,
    CopiesAgree,
    Fork,
    Members,
    SwitchTimeline,
    TimelineChanged,
)
from quorate.protocols.paxos.reconfigurable_paxos.replica import Replica

RIVAL_MS = (1, 2 * ELECTION_MS)
"""When a rival starts its election in the simulator. The checker tries every moment."""


class BoundedReplica(Replica):
    """A `Replica` with only a few timeouts and changes of members, so that its worlds are finite.

    The class overrides no handler of a message, so the checker explores the code that is served.
    It also takes the place of the host, which responds to reads in one round trip, chooses the id
    of a store of copies, and keeps the replicas of different stores apart. A message stands for the
    handshake in which a host names its store, so worlds with several stores need FIFO links.
    """

    timeouts: tuple[str, ...] = ()  # each timer may expire as often as its name is listed here
    versions_max: int = 1  # the last version of the members that a leader may propose
    is_rival: bool = False  # may start one election at any moment, as it would after `TimeoutNow`
    is_running: bool = False  # had started, and was confirmed, before the run began
    peer_stores: Map[NodeId, int] = Map()  # the store of each replica, if there may be several
    volume: str = ""  # where its host finds its files; a copy, unless this is `disk.storage`
    in_transit: tuple[tuple[NodeId, Message], ...] = ()  # what it had sent before the run began

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        """Handle an event as `Replica` and its host do."""
        stores = self.peer_stores
        if type(event) is Receive and event.src in stores:
            if type(event.msg) is SwitchTimeline:
                stores = stores.put(event.src, event.msg.timeline.store_id)
            elif stores[event.src] != self.timeline.store_id:
                return self, ()
        after, effects = super().step(event)
        after.peer_stores = stores
        return after, tuple(after.as_host(effects))

    def as_host(self, effects: tuple[Effect, ...]) -> Iterator[Effect]:
        """Respond to the outputs of a step, and start no timer that may not expire any more."""
        for effect in effects:
            if type(effect) is Emit and type(effect.output) is CopiesAgree:
                yield Send(self.me, Fork(self.timeline.store_id + 1))
            elif type(effect) is not SetTimer or effect.timer in (*self.timeouts, "rival"):
                yield effect
            if type(effect) is Emit and type(effect.output) is TimelineChanged:
                for peer in sorted(self.peer_stores):
                    yield Send(peer, SwitchTimeline(self.timeline))

    def on_start(self, ctx: Context, recovered: bool) -> None:
        super().on_start(ctx, recovered)
        if self.is_running and not recovered:
            self.resume(ctx)
        else:
            # A host names each incarnation, and tells the replica where its files are.
            latest = self.disk.incarnation
            incarnation = f"{latest}+" if latest else f"new disk of {self.me}"
            self.on_begin(ctx, self.me, Begin(incarnation, self.volume))
        if not recovered:
            for to, message in self.in_transit:
                ctx.send(to, message)
        if self.is_rival:
            ctx.set_timer("rival", RIVAL_MS)

    def resume(self, ctx: Context) -> None:
        """Take the role that the replica had before the run: leader, follower or learner."""
        # A world cannot give these fields as initial values, because a crash would restore them.
        self.admission = replace(self.admission, awaits_begin=False, confirmed=self.all_others)
        self.update_ready()
        if self.promised.proposer == self.acceptor:
            self.state = ReplicaState.LEADER
            self.leader = self.me
            self.ballot = self.promised
            self.reset_heartbeat_timer(ctx)
        elif self.ready:
            self.leader = self.promised.proposer

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer != "rival":
            used = self.timeouts.index(timer)
            self.timeouts = self.timeouts[:used] + self.timeouts[used + 1 :]
            super().on_timer(ctx, timer)
        elif self.ready and self.state is not ReplicaState.LEADER:
            self.start_election(ctx)
        else:
            ctx.set_timer("rival", RIVAL_MS)

    def change_members(self, ctx: Context, members: Members) -> None:
        if members.version > self.versions_max:
            return ctx.ignore("no changes left")
        super().change_members(ctx, members)

    def on_get_ballot(self, ctx: Context, src: NodeId, m: GetBallot) -> None:
        if (ballot := self.reported_ballot) is None:
            return ctx.ignore("has no vote")
        ctx.send(src, BallotReport(m.tag, self.acceptor, self.timeline.store_id, ballot))

    def on_unconfirmed_read(self, ctx: Context, src: NodeId, m: UnconfirmedRead) -> None:
        if (ballot := self.reported_ballot) is None or (barrier := self.read_barrier) is None:
            return ctx.ignore("not the leader")
        # The host responds only if it has applied the barrier, so this is the oldest state that a
        # response can show.
        slot = max(self.decided, barrier)
        store_id, voters = self.timeline.store_id, self.members.voter_ids
        ctx.send(src, BallotReport(m.tag, self.acceptor, store_id, ballot, voters, slot))
