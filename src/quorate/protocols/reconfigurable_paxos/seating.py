"""Seats in Reconfigurable Multi-Paxos: which disk may vote, and how a cluster is founded.

A vote is a promise that must be remembered. So a node votes only while the members name the disk
that it runs on. After each start, others must also confirm that the disk is as they last saw it. A
disk that is new, was emptied, or was restored from a backup needs a new seat. Copies count as the
originals only if all members run on copies or blank disks: then no original is in use. Copies may
be of different days, so each first learns everything that the latest one knows to be decided. A
copy made before other nodes joined does not know them, so all `configured` nodes must confirm it.
"""

from __future__ import annotations

from quorate.kernel import Context, Flexible, Majority, Map, NodeId, Stable
from quorate.protocols import multi_paxos
from quorate.protocols.multi_paxos import CatchUp, ReplicaState, Snapshot
from quorate.protocols.reconfigurable_paxos.changing import Changing
from quorate.protocols.reconfigurable_paxos.members import (
    Begin,
    Greet,
    Member,
    Members,
    MembersChanged,
    Outdated,
    Welcome,
    members_in,
    value_of,
)

GREET_MS = (200, 400)
INCARNATIONS_MAX = 100
"""How many starts are kept from when all last saw the node, and how many of the latest. A member
that knows none of them takes the disk for an older copy."""


class Seated(Changing):
    """Votes only if its disk has a seat.

    Its host names each start by `Begin`; without a host, `fixed_incarnation` is the name. `address`
    tells others how to reach this node. The first of the configured nodes by name founds the
    cluster, once all are there with blank disks.
    """

    fixed_incarnation: str = ""
    address: str = ""
    configured: frozenset[NodeId] = frozenset()  # the nodes in its host's configuration
    may_bootstrap: bool = True  # False if its host was told that the cluster exists
    disk: Stable[str] = ""
    incarnation: Stable[str] = ""  # the latest start from this disk
    peer_incarnations: Stable[Map[NodeId, tuple[str, str]]] = (
        Map()
    )  # the others' disks and latest starts
    past_incarnations: Stable[tuple[str, ...]] = ()  # earlier starts, the latest one last
    storage: Stable[str] = ""  # where the disk was when it last voted
    current_storage: str = ""  # where it is now
    ready: bool = False  # may vote
    confirmed: frozenset[NodeId] = frozenset()
    decided_min: int = 0  # what any of them had decided: copies may be of different days
    bootstrap_disk: str = ""  # the founder's disk, as the founder reported it
    blank: Map[NodeId, Member] = Map()  # at the founder: the nodes that are there with blank disks
    fetching: bool = False  # its host is fetching a state in place of the log

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.snapshot.state:
            ctx.output(MembersChanged(self.snapshot.slot, self.snapshot.state))
            self.adopt(ctx, members_in(self.snapshot.state))
        multi_paxos.Replica.on_start(self, ctx, recovered)
        if self.fixed_incarnation:
            self.begin(ctx, self.fixed_incarnation)

    def on_begin(self, ctx: Context, src: NodeId, m: Begin) -> None:
        self.current_storage = m.storage
        self.storage = self.storage or m.storage
        self.begin(ctx, m.incarnation)

    def begin(self, ctx: Context, incarnation: str) -> None:
        """Take part from now on. `incarnation` is a unique name for this start."""
        if not self.disk:
            self.disk = incarnation
        elif self.incarnation != incarnation:
            past_incarnations = (*self.past_incarnations, self.incarnation)
            self.past_incarnations = (
                past_incarnations[:INCARNATIONS_MAX]
                + past_incarnations[INCARNATIONS_MAX:][-INCARNATIONS_MAX:]
            )
        self.incarnation = incarnation
        self.update_ready()
        self.greet(ctx)

    def adopt(self, ctx: Context, members: Members | None) -> None:
        """Use `members` from now on, if their version is later than the one known here."""
        if members is None or members.version <= self.members.version:
            return
        if self.copied and not self.others:  # only its original can have decided this
            self.discard_identity()
        self.members = members
        if members.voters:
            quorum = Majority(members.voters)
            self.quorums = Flexible(quorum, quorum)
        voted = self.ready
        self.update_ready()
        if voted and not self.ready:  # a new seat must be confirmed, even while it hears the leader
            self.greet(ctx)

    def update_ready(self) -> None:
        member = self.members.get(self.me)
        mine = member is not None and member.votes and member.disk == self.disk
        if self.copied:
            new = self.configured if self.members.version == 1 else ()  # later, some may have left
            known = self.confirmed >= frozenset((*self.others, *new)) - {self.me}
            if known:  # learners may vote by now: a majority of all must confirm it
                known = Majority(self.members.names).won(self.confirmed | {self.me})
            known = known and self.decided >= self.decided_min
        else:
            known = self.ready or self.quorums.phase1.won(self.confirmed | {self.me})
        self.ready = mine and known

    def votes_now(self) -> bool:
        """Return whether this node votes. If it does, its disk no longer counts as a copy."""
        if self.ready:
            self.storage = self.current_storage or self.storage
        return self.ready

    @property
    def copied(self) -> bool:
        """Whether the disk is a copy that has no vote yet."""
        return (
            "" not in (self.storage, self.current_storage) and self.storage != self.current_storage
        )

    @property
    def all_others(self) -> frozenset[NodeId]:
        """All others known here, including those that had no vote yet: they may lead by now."""
        return frozenset((*self.members.names, *self.quorums.phase1.nodes)) - {self.me}

    def greet(self, ctx: Context) -> None:
        """Introduce this node to the others, repeatedly until it may vote."""
        first = self.me == min(self.quorums.phase1.nodes)
        if self.may_bootstrap and first and not self.members.version:
            self.bootstrap_disk = self.disk
            self.try_bootstrap(ctx)
        if self.ready:
            return
        ctx.broadcast(self.all_others, self.greeting())
        ctx.set_timer("greet", GREET_MS)

    def ask_for_members(self, ctx: Context) -> None:
        """Learn the current members from the logs of others: only the leader gives seats, and a new
        member may lead."""
        if not self.fetching:
            ctx.broadcast(self.all_others, CatchUp(self.decided))
        self.greet(ctx)

    def greeting(self) -> Greet:
        version, copied = self.members.version, self.copied
        return Greet(
            self.disk,
            self.past_incarnations,
            self.incarnation,
            self.address,
            version,
            self.bootstrap_disk,
            copied,
        )

    def on_greet(self, ctx: Context, src: NodeId, m: Greet) -> None:
        if not self.incarnation:
            return ctx.ignore("has not begun")
        if not self.members.version:
            return self.greeted_before_bootstrap(ctx, src, m)
        member = self.members.get(src)
        if member is None and self.copied and not m.version:  # its disk is blank, not an original
            self.confirmed |= {src}
            return self.update_ready()
        if member is None:
            return ctx.ignore("has no seat")
        if member.disk != m.disk and m.version > self.members.version:
            return ctx.ignore("may have a seat by now")
        if member.disk != m.disk and m.version and m.disk != m.incarnation:
            return ctx.send(src, Outdated(m.incarnation))  # unless its message is just very late
        if member.disk != m.disk:
            # The promises of the old disk are lost, so the new one must learn before it votes.
            self.confirmed |= {src} if self.copied else set()
            self.update_ready()
            return self.change(
                ctx, self.members.with_member(Member(src, m.disk, False, member.address))
            )
        disk, latest = self.peer_incarnations.get(src) or ("", "")
        if disk == m.disk and latest not in (*m.past_incarnations, m.incarnation):
            return ctx.send(src, Outdated(m.incarnation))
        leads = (
            self.state is ReplicaState.LEADER
        )  # members that the leader let in confirm no copies
        if m.copied and not self.copied and (leads or latest != m.incarnation):
            # It keeps its seat until a majority gives it another, which may never happen.
            return self.change(
                ctx, self.members.with_member(Member(src, m.incarnation, False, member.address))
            )
        if (disk, latest) != (m.disk, m.incarnation):
            self.peer_incarnations = self.peer_incarnations.put(src, (m.disk, m.incarnation))
            if self.copied:  # before `src` is ready, it must know this node from its copies
                ctx.send(src, self.greeting())
        members = b"" if m.version else value_of(self.members)
        ctx.send(src, Welcome(m.incarnation, members, self.decided if m.copied else 0))
        if not member.votes and self.state is ReplicaState.LEADER:
            self.change(ctx, self.members.with_member(Member(src, m.disk, True, member.address)))

    def on_welcome(self, ctx: Context, src: NodeId, m: Welcome) -> None:
        if m.incarnation != self.incarnation:
            return ctx.ignore("meant for an earlier start")
        if m.members and not self.members.version:
            self.join(ctx, members_in(m.members))
        if src not in self.confirmed:
            self.decided_min = max(self.decided_min, m.decided)
        self.confirmed |= {src}
        if self.confirmed >= {*self.members.names} - {self.me}:  # all know this start
            self.past_incarnations = self.past_incarnations[-INCARNATIONS_MAX // 2 :]
        self.update_ready()
        if not (self.ready or self.fetching or self.leader):
            # Members may have changed since, and may need its vote to elect a leader. The leader
            # sends the log unasked; others may have truncated theirs, and would send a state.
            ctx.send(src, CatchUp(self.decided))

    def join(self, ctx: Context, members: Members | None) -> None:
        """Become a member, as of the beginning of the log."""
        if members is not None:
            self.use_snapshot(Snapshot(0, value_of(members)))
            ctx.output(MembersChanged(0, self.snapshot.state))
            self.adopt(ctx, members)

    def on_outdated(self, ctx: Context, src: NodeId, m: Outdated) -> None:
        """Ask for a new seat, since others know that this disk was restored from a copy."""
        if m.incarnation != self.incarnation or self.disk == self.incarnation:
            return ctx.ignore("already known")
        self.discard_identity()
        self.greet(ctx)

    def discard_identity(self) -> None:
        """Treat the disk as a new one, which has promised nothing and has no vote."""
        self.disk, self.past_incarnations, self.storage = self.incarnation, (), self.current_storage
        self.ready, self.confirmed = False, frozenset()

    # A new cluster: the founder waits until all configured nodes are there with blank disks. They
    # report to its present disk: if that is emptied meanwhile, the founder asks them again.

    def greeted_before_bootstrap(self, ctx: Context, src: NodeId, m: Greet) -> None:
        if m.version:
            return ctx.ignore("has a cluster, and will hear of this node")
        if src == min(self.quorums.phase1.nodes):
            self.bootstrap_disk = m.disk
            return ctx.send(src, self.greeting())
        if self.bootstrap_disk != self.disk:
            return ctx.ignore("does not found the cluster")
        if m.bootstrap_disk != self.disk:
            return ctx.send(src, self.greeting())  # it does not know the founder yet
        self.blank = self.blank.put(src, Member(src, m.disk, True, m.address))
        self.peer_incarnations = self.peer_incarnations.put(src, (m.disk, m.incarnation))
        self.try_bootstrap(ctx)
        if self.ready:
            self.campaign(ctx)  # otherwise all would wait until they miss a leader

    def try_bootstrap(self, ctx: Context) -> None:
        others = frozenset(self.quorums.phase1.nodes) - {self.me}
        if others != frozenset(self.blank):
            return
        seats = (
            Member(self.me, self.disk, True, self.address),
            *dict(self.blank.sorted()).values(),
        )
        self.join(ctx, Members(1, tuple(sorted(seats))))
        self.confirmed = others
        self.update_ready()
        for node in sorted(others):
            ctx.send(node, Welcome(self.peer_incarnations[node][1], value_of(self.members)))
