"""A member of a group: multicast within a view, view changes, and joining.

In a view change the members stop, report their multicasts, and agree by Paxos on the next view
together with the remaining multicasts of the current one (the flush). With n members that takes
5·(n - 1) messages, 2·n forced writes, 5 message delays and 4 write delays.

Source: Birman and Joseph, SOSP 1987, section 4; Ricciardi and Birman, PODC 1991; stability: Birman,
Schiper and Stephenson, TOCS 9(3) 1991, section 7; Lamport, Paxos Made Simple 2001, section 2.2.
"""

from collections.abc import Collection
from functools import reduce

from quorate.errors import StateLost
from quorate.kernel import Actor, Ballot, Context, Map, Message, NodeId, Stable, Timer
from quorate.kernel.parameters import require_member
from quorate.properties.progress import Blocked
from quorate.properties.views import Installed, View
from quorate.protocols.groups.views.messages import (
    Ack,
    Agree,
    Alive,
    Change,
    Data,
    Group,
    Held,
    Install,
    Join,
    Pledge,
    Propose,
    Report,
    Settled,
    Stateless,
    Vote,
    Wedge,
    Welcome,
)

BEAT_MS = (40, 60)
SILENCE = "silence"
BLOCKED_BEATS = 40
"""A node reports that it is blocked after it has been unable to multicast for this many beats."""
RESEND_MAX = 512
"""The most multicasts that are resent in response to one heartbeat."""


class Member[P: Message, S: Message](Actor):
    """A member of a group, or a node that wants to join it. Multicast protocols subclass this.

    `P` is the payload of a multicast: a message type of the protocol on top, or a union of several.
    `S` is the state of that protocol, which is transferred to new members.

    A subclass that overrides `on_start`, `on_timer` or `enter` has to call the inherited method.
    """

    group: Group
    view: View | None = None

    # Multicast within the view.
    outbox: tuple[P, ...] = ()  # payloads to send once the view is open
    held: Map[NodeId, Held[P]] = Map()  # the stored multicasts of each sender
    has: Map[tuple[NodeId, NodeId], int] = Map()  # by member and sender: how many it has received
    settled: Map[NodeId, int] = Map()  # how many of each sender are stable: all members have them
    passed: Map[NodeId, int] = Map()  # how many of each sender were delivered to the layer above
    # The promise and vote in a view change. If it is about the current view, the member is wedged.
    pledge: Stable[Pledge[P]] = Pledge()  # otherwise two views could follow the same one
    pumping: bool = False  # the layer above may multicast while it is handed a payload

    # Membership.
    incarnation: Stable[int] = 0  # otherwise a restarted node could be taken for the member it was
    leaving: bool = False
    suspects: frozenset[NodeId] = frozenset()
    joining: Map[NodeId, int] = Map()  # the nodes that want to join, with their incarnations
    stateless: Map[NodeId, Stateless] = Map()  # at the first node, after a total failure
    misconfigured: frozenset[NodeId] = frozenset()  # nodes whose first view has another size
    blocked_beats: int = 0

    # As the leader of a view change.
    ballot: Ballot = Ballot()
    reports: Map[NodeId, Report[P]] = Map()
    proposal: Change[P] | None = None
    agreed: frozenset[NodeId] = frozenset()  # the members that have accepted the proposal

    entry: S | None = None  # the state at the start of the current view, for new members

    def __post_init__(self) -> None:
        require_member(self.me, self.group.nodes)

    @property
    def is_wedged(self) -> bool:
        """Whether this member has stopped sending and delivering, because the view is changing."""
        return self.view is not None and self.view.number == self.pledge.view

    @property
    def others(self) -> tuple[NodeId, ...]:
        assert self.view is not None
        return tuple(node for node in self.view.members if node != self.me)

    @property
    def nodes(self) -> tuple[NodeId, ...]:
        """All other nodes of the group, members or not."""
        members = () if self.view is None else self.view.members
        return tuple(node for node in dict.fromkeys(self.group.nodes + members) if node != self.me)

    def knows(self, node: NodeId) -> bool:
        """Return whether a node belongs to the same group."""
        return node == self.me or (node in self.nodes and node not in self.misconfigured)

    @property
    def obstacle(self) -> str | None:
        """Why a multicast of this node would not reach the group; None if no reason is known."""
        if self.view is None:
            return f"{self.me} is not a member of any view"
        if self.suspects and not self.may_continue({*self.view.members} - self.suspects):
            silent = ", ".join(sorted(self.suspects))
            return f"{self.me} has no majority of view {self.view.number} without {silent}"
        return None

    @property
    def reached(self) -> int:
        """The latest view that this node took part in."""
        return self.pledge.view if self.view is None else self.view.number

    @property
    def leads(self) -> bool:
        """Return whether this member leads the view change that it takes part in."""
        return self.is_wedged and self.pledge.ballot == self.ballot

    # The interface to the protocol above: it calls `multicast`, and overrides the others.

    def multicast(self, ctx: Context, payload: P) -> None:
        """Send a payload to all members of the view, including this one, in FIFO order.

        During a view change, the payload is queued for the next view. Payloads that were queued
        before this node joins are dropped.
        """
        self.outbox += (payload,)
        self.pump(ctx)

    def handle_multicast(self, ctx: Context, src: NodeId, payload: P) -> None:
        """Deliver a multicast of `src`: once, and in FIFO order."""
        raise NotImplementedError

    def arrived(self, ctx: Context, src: NodeId, payload: P) -> None:
        """Called when a multicast of `src` is received, which may be before it is delivered.

        `src` may be this node. The method is not called for multicasts that this node obtains only
        through a view change.
        """

    def ended(self, ctx: Context) -> None:
        """Called when this member has delivered all multicasts of a view that is ending.

        Only members that continue into the next view get this call. New members receive the state
        as it is after the call.
        """

    def installed(self, ctx: Context, view: View) -> None:
        """Called when this node has entered `view`."""

    def state(self) -> S:
        """Return the state for a new member, as of the start of the current view."""
        raise NotImplementedError

    def adopt(self, ctx: Context, state: S) -> None:
        """Replace the state of this joining node with a member's. `installed` is called next."""
        raise NotImplementedError

    def excluded(self, ctx: Context) -> None:
        """Called when the group has removed this node, just before the node joins again.

        The node's outbox is then dropped. Any of its multicasts that have not reached all members
        may be lost.
        """

    def state_after_total_failure(self) -> S:
        """Return the state with which the group begins again once all nodes have lost theirs."""
        raise StateLost(
            "all nodes of the group have restarted, and its state was only in their memory: "
            "start a new group, with new directories"
        )

    # Starting, and entering a view.

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            self.incarnation += 1
        elif self.me in self.group.first().members:
            self.entry = self.state()
            self.enter(ctx, self.group.first())
        self.beat(ctx)

    def on_timer(self, ctx: Context, timer: Timer) -> None:
        if timer == "beat":
            self.beat(ctx)
        else:
            self.suspects |= {timer[1]}
        self.review(ctx)

    def enter(self, ctx: Context, view: View) -> None:
        """Enter a new view, and discard the stored multicasts and counts of the previous view."""
        joining = self.joining
        self.view = view
        self.held = Map()
        self.has = Map()
        self.settled = Map()
        self.passed = Map()
        self.joining = Map()
        self.stateless = Map()
        self.blocked_beats = 0
        self.suspects = frozenset()
        self.use_ballot(Ballot())
        ctx.output(Installed(view))
        self.installed(ctx, view)
        self.pump(ctx)
        for node in self.nodes:
            if node in view.members and not self.is_last(view):
                ctx.set_timer((SILENCE, node), self.group.silence_ms)
            else:
                ctx.cancel_timer((SILENCE, node))
        if self.me == view.members[0]:
            self.welcome(ctx, tuple(node for node in self.others if node in joining))

    # Multicast and delivery.

    def is_open(self, ctx: Context, src: NodeId, number: int) -> bool:
        """Return whether a message is from a member of the current view, which is not changing.

        `number` is the view number in the message. If the result is False, the message is marked as
        ignored.
        """
        if self.view is None or self.view.number != number or src not in self.view.members:
            ctx.ignore("from another view")
        elif src in self.misconfigured:
            ctx.ignore("an unknown node")
        elif self.is_wedged:
            ctx.ignore("wedged: missing messages come with the next view, or never")
        else:
            return True
        return False

    def pump(self, ctx: Context) -> None:
        """Send the queued payloads, and deliver the multicasts that are ready.

        The layer above may multicast during a delivery. That nested call returns at once, and the
        outer call sends the payload.
        """
        if self.pumping or self.view is None or self.is_wedged:
            return
        self.pumping = True
        while self.send_next(ctx) or self.pass_next_up(ctx):
            pass
        self.pumping = False

    def send_next(self, ctx: Context) -> bool:
        """Multicast the first queued payload. Return False if there is none."""
        if not self.outbox:
            return False
        payload, *rest = self.outbox
        self.outbox = tuple(rest)
        number = self.hold(self.me, payload)
        assert self.view is not None
        ctx.broadcast(self.others, Data(self.view.number, number, payload))
        self.settle(ctx, self.me)
        self.arrived(ctx, self.me, payload)
        return True

    def hold(self, sender: NodeId, payload: P) -> int:
        """Store the next multicast of a sender, and return its number."""
        held = self.held_of(sender)
        self.held = self.held.put(sender, Held(held.base, (*held.messages, payload)))
        for node in {self.me, sender}:
            self.note(node, sender, held.count + 1)
        return held.count + 1

    def held_of(self, sender: NodeId) -> Held[P]:
        return self.held.get(sender) or Held()

    def note(self, node: NodeId, sender: NodeId, count: int) -> bool:
        """Record that `node` has `count` multicasts of `sender`. Return whether the count rose."""
        is_news = count > (self.has.get((node, sender)) or 0)
        if is_news:
            self.has = self.has.put((node, sender), count)
        return is_news

    def on_data(self, ctx: Context, src: NodeId, m: Data[P]) -> None:
        if not self.is_open(ctx, src, m.view):
            return
        if m.number != self.held_of(src).count + 1:
            return ctx.ignore("not its turn")
        self.hold(src, m.payload)
        if self.group.uniform:
            to = self.others if self.group.direct else (src,)
            ctx.broadcast(to, Ack(m.view, src, m.number))
        self.settle(ctx, src)
        self.arrived(ctx, src, m.payload)
        self.pump(ctx)

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        if self.is_open(ctx, src, m.view):
            self.note(src, m.sender, m.number)
            self.settle(ctx, m.sender)
            self.pump(ctx)

    def on_settled(self, ctx: Context, src: NodeId, m: Settled) -> None:
        if self.is_open(ctx, src, m.view):
            self.require_held(src, m.number)
            self.settled = self.settled.put(src, max(m.number, self.settled.get(src) or 0))
            self.pump(ctx)

    def require_held(self, sender: NodeId, count: int) -> None:
        """Raise StateLost if this member has received fewer than `count` multicasts of `sender`.

        Another member has reported `count`, and knows that this member once had that many.
        """
        # With an empty disk, a node takes itself for its first incarnation. It would wait forever
        # for multicasts that the others have dropped, and they would ignore its own as duplicates.
        if count > self.held_of(sender).count:
            raise StateLost(
                f"{self.me} has been in this view before, but its disk does not say so, and its "
                "multicasts since this start may be lost: start it again, to join as a new member"
            )

    def settle(self, ctx: Context, sender: NodeId) -> None:
        """Update how many multicasts of `sender` are stable, that is, received by all members.

        If acknowledgements go only to the sender, the sender announces the new number.
        """
        assert self.view is not None
        count = min(self.has.get((node, sender)) or 0 for node in self.view.members)
        if count <= (self.settled.get(sender) or 0):
            return
        self.settled = self.settled.put(sender, count)
        if sender == self.me and self.group.uniform and not self.group.direct:
            ctx.broadcast(self.others, Settled(self.view.number, count))
        self.trim(sender)

    def trim(self, sender: NodeId) -> None:
        """Drop the multicasts of `sender` that all members have and this member has delivered."""
        done = min(self.settled.get(sender) or 0, self.passed.get(sender) or 0)
        self.held = self.held.put(sender, self.held_of(sender).without(done))

    def pass_next_up(self, ctx: Context) -> bool:
        """Deliver one multicast to the layer above, if one is ready."""
        assert self.view is not None
        for sender in self.view.members:
            held = self.held_of(sender)
            passed = self.passed.get(sender) or 0
            ready = (self.settled.get(sender) or 0) if self.group.uniform else held.count
            if passed < ready:
                self.pass_up(ctx, sender, held.messages[passed - held.base])
                return True
        return False

    def pass_up(self, ctx: Context, sender: NodeId, payload: P) -> None:
        passed = self.passed.get(sender) or 0
        ctx.require(
            self.held_of(sender).base <= passed, "a multicast is kept until it is delivered"
        )
        self.passed = self.passed.put(sender, passed + 1)
        self.trim(sender)
        self.handle_multicast(ctx, sender, payload)

    # Heartbeats and suspicion.

    def beat(self, ctx: Context) -> None:
        """Send a heartbeat, or repeat the messages of a view change or of joining."""
        if self.view is None:
            if not self.leaving:
                ctx.broadcast(self.nodes, Join(self.incarnation, self.reached))
                self.announce_stateless(ctx)
        elif self.is_wedged:
            ctx.broadcast(self.others, Wedge(self.view.number, self.pledge.ballot))
            if self.leads and self.proposal is not None:
                ctx.broadcast(self.others, Propose(self.view.number, self.ballot, self.proposal))
        elif self.group.beats:
            counts = tuple(self.held_of(sender).count for sender in self.view.members)
            ctx.broadcast(self.nodes, Alive(self.view.number, counts))
        if self.group.beats:
            ctx.set_timer("beat", BEAT_MS)
            self.report_if_blocked(ctx)

    def report_if_blocked(self, ctx: Context) -> None:
        """Emit `Blocked` after `BLOCKED_BEATS` consecutive heartbeats without a usable view."""
        if self.leaving or not (self.obstacle or self.is_wedged):
            self.blocked_beats = 0
        elif self.blocked_beats < BLOCKED_BEATS:
            self.blocked_beats += 1
            if self.blocked_beats == BLOCKED_BEATS:
                cause = self.obstacle or f"{self.me} cannot complete a view change"
                remedy = "start or reconnect the other nodes; if all are up, restart them together"
                ctx.output(Blocked(f"{cause}: {remedy}"))

    def hears(self, ctx: Context, src: NodeId, number: int) -> bool:
        """Note that `src` is alive in the view with this number, and restart its timeout.

        Return False if that view is later than this node's. This node then asks to join again,
        unless it is leaving.
        """
        if self.view is not None and number > self.view.number:
            if self.leaving:
                self.view = None
            else:
                ctx.send(src, Join(self.incarnation, self.reached))
            return False
        if self.view is not None and number == self.view.number and self.group.beats:
            self.suspects -= {src}
            ctx.set_timer((SILENCE, src), self.group.silence_ms)
        return True

    def on_alive(self, ctx: Context, src: NodeId, m: Alive) -> None:
        """Resend this node's multicasts that the sender of a heartbeat lacks."""
        if self.knows(src) and m.view == 1 and len(m.counts) != self.group.members:
            self.misconfigured |= {src}
            sizes = f"{self.group.members} at {self.me} and {len(m.counts)} at {src}"
            ctx.output(Blocked(f"Group.members must be equal at all nodes, got {sizes}"))
        if not self.knows(src):
            return ctx.ignore("an unknown node")
        if not self.hears(ctx, src, m.view) or not self.is_open(ctx, src, m.view):
            return
        assert self.view is not None
        for sender, count in zip(self.view.members, m.counts, strict=True):
            if self.note(src, sender, count):
                self.settle(ctx, sender)
            if sender == self.me:
                self.require_held(sender, count)
                self.resend(ctx, src, m.view, count)
        self.pump(ctx)

    def resend(self, ctx: Context, to: NodeId, view: int, count: int) -> None:
        """Send this node's multicasts after the first `count`."""
        missing = self.held_of(self.me).without(count)
        if count < missing.base:  # the heartbeat is late, or its sender has lost its disk
            ctx.send(to, Settled(view, missing.base))
        for number, payload in enumerate(missing.messages[:RESEND_MAX], start=missing.base + 1):
            ctx.send(to, Data(view, number, payload))

    # View changes.

    def review(self, ctx: Context) -> None:
        """Start or continue a view change, if one is needed and this member should lead it.

        The leader is the first member of the view that is not suspected. It acts only if enough
        members remain for the group to continue.
        """
        if self.view is None:
            return
        trusted = [node for node in self.view.members if node not in self.suspects]
        if self.me != trusted[0] or not self.may_continue({*trusted, *self.joining}):
            return
        if self.leads:
            self.propose(ctx)  # members it waited for may be suspected by now
        elif self.is_wedged or self.suspects or self.joining:
            self.begin(ctx)

    def answers_ballot(self, m: Report[P] | Agree) -> bool:
        """Return whether a message responds to the ballot that this member is leading."""
        return self.leads and (m.view, m.ballot) == (self.pledge.view, self.ballot)

    def may_continue(self, stay: Collection[NodeId], left: Collection[NodeId] = ()) -> bool:
        """Return whether the group may go on with these members of the view."""
        assert self.view is not None
        return not self.group.primary or self.view.continues(stay, left)

    def is_last(self, view: View) -> bool:
        """Return whether a view is the last one that `Group.views` allows."""
        return 0 < self.group.views <= view.number

    # Phase 1: all members stop, and report their multicasts and votes.

    def begin(self, ctx: Context) -> None:
        """Start a view change at an unused ballot."""
        assert self.view is not None
        round = self.pledge.ballot.round + 1 if self.is_wedged else 1
        if self.is_last(self.view) or 0 < self.group.rounds < round:
            return ctx.ignore("no views or rounds left")
        self.use_ballot(Ballot(round, self.me))
        wedge = Wedge(self.view.number, self.ballot)
        ctx.broadcast(self.others, wedge)
        self.on_report(ctx, self.me, self.promise(wedge))

    def use_ballot(self, ballot: Ballot) -> None:
        """Lead at `ballot` from now on, and forget the answers to earlier ones."""
        self.ballot = ballot
        self.reports = Map()
        self.proposal = None
        self.agreed = frozenset()

    def on_wedge(self, ctx: Context, src: NodeId, m: Wedge) -> None:
        if not self.knows(src):
            return ctx.ignore("an unknown node")
        if not self.hears(ctx, src, m.view):
            return
        if self.view is not None and self.view.number != m.view:
            return ctx.ignore("from another view")
        if m.view < self.pledge.view:
            return ctx.ignore("that change is over")
        promised = self.pledge.ballot if m.view == self.pledge.view else Ballot()
        if m.ballot < promised:
            return ctx.send(src, Wedge(m.view, promised))
        if m.ballot == promised and src != m.ballot.proposer:
            return ctx.ignore("already reported")
        ctx.send(m.ballot.proposer, self.promise(m))

    def promise(self, m: Wedge) -> Report[P]:
        """Promise a ballot, stop delivering in this view, and return the report for the leader.

        The report has no multicasts if this node has restarted, or has not joined yet.
        """
        vote = self.pledge.vote if self.pledge.view == m.view else None
        self.pledge = Pledge(m.view, m.ballot, vote)
        held = None
        if self.view is not None:
            held = tuple(self.held_of(member) for member in self.view.members)
        return Report(m.view, m.ballot, self.incarnation, held, vote, self.leaving)

    def on_report(self, ctx: Context, src: NodeId, m: Report[P]) -> None:
        if not self.knows(src):
            return ctx.ignore("an unknown node")
        if not self.answers_ballot(m) or self.proposal is not None:
            return ctx.ignore("not the current ballot")
        self.reports = self.reports.put(src, m)
        self.propose(ctx)

    # Phase 2: a majority accepts a change.

    def propose(self, ctx: Context) -> None:
        """Propose a change, once all members that are not suspected have reported."""
        assert self.view is not None
        awaited = set(self.view.members) - self.suspects - set(self.reports)
        if self.proposal is not None or awaited:
            return
        self.proposal = self.conclude()
        if self.proposal is not None:
            proposal = Propose(self.view.number, self.ballot, self.proposal)
            ctx.broadcast(self.others, proposal)
            self.on_agree(ctx, self.me, self.agree(proposal))

    def conclude(self) -> Change[P] | None:
        """Return the view change that follows from the reports, or None if too few members go on.

        If members have voted for changes, the result is the latest of those, because it may have
        been chosen. Nodes that are missing from that change join again.
        """
        assert self.view is not None
        view = self.view
        reports = dict(self.reports.sorted())
        left = {node for node, report in reports.items() if report.leaves}
        if not self.may_continue(reports.keys() - left, left):
            return None
        votes = [report.vote for report in reports.values() if report.vote is not None]
        if votes and self.group.primary:
            return max(votes, key=lambda vote: vote.ballot).change

        # The members that still have their state come first in the next view, in the same order.
        held = {node: report.held for node, report in reports.items() if report.held is not None}
        staying = held.keys() - left
        incarnations = {node: view.incarnation(node) for node in view.members if node in staying}
        if not incarnations:
            return None  # no member that goes on has the state

        # A node that has reported without any state joins in the same way as a new node.
        stateless = {
            node: report.incarnation for node, report in reports.items() if node not in held
        }
        joining = dict(self.joining.sorted()) | stateless
        for node in sorted(joining.keys() - incarnations - left):
            incarnations[node] = joining[node]

        # The flush includes every multicast that any report has. If n1 has delivered a message of
        # the crashed n3 and n2 has not received it, n2 must deliver it before the next view.
        by_sender = zip(*held.values(), strict=True)
        flush = tuple(reduce(Held.union, copies) for copies in by_sender)
        return Change(flush, self.group.next(view, self.me, incarnations))

    def on_propose(self, ctx: Context, src: NodeId, m: Propose[P]) -> None:
        if not self.knows(src):
            return ctx.ignore("an unknown node")
        if self.view is not None and self.view.number != m.view:
            return ctx.ignore("from another view")
        if (m.view, m.ballot) < (self.pledge.view, self.pledge.ballot):
            return ctx.ignore("promised a later ballot")
        ctx.send(src, self.agree(m))

    def agree(self, m: Propose[P]) -> Agree:
        """Vote for a proposed view change, and return the response for the leader."""
        self.pledge = Pledge(m.view, m.ballot, Vote(m.ballot, m.change))
        return Agree(m.view, m.ballot)

    def on_agree(self, ctx: Context, src: NodeId, m: Agree) -> None:
        if not self.answers_ballot(m) or self.proposal is None:
            return ctx.ignore("not the current ballot")
        assert self.view is not None
        self.agreed |= {src}
        if self.may_continue(self.agreed):
            ctx.broadcast(self.others, Install(self.view.number, self.proposal))
            self.install(ctx, self.proposal)

    # Phase 3: all members that go on end the view in the same way.

    def on_install(self, ctx: Context, src: NodeId, m: Install[P]) -> None:
        if not self.knows(src):
            return ctx.ignore("an unknown node")
        if self.view is None or m.view != self.view.number:
            return ctx.ignore("from another view")
        self.install(ctx, m.change)

    def install(self, ctx: Context, change: Change[P]) -> None:
        """Deliver the remaining multicasts of the view, and enter the next one."""
        assert self.view is not None
        if self.me not in change.view.members:
            if self.leaving:  # otherwise it learns of the next view later, and joins again
                self.view = None
            return
        self.pumping = True  # payloads sent from now on belong to the next view
        for sender, held in zip(self.view.members, change.rest, strict=True):
            # The flush omits the first `base` multicasts, because all members have received them.
            # A member that has lost them with its disk must stop here. Otherwise it would deliver
            # the later ones, and enter the next view with a gap in its history.
            self.require_held(sender, held.base)
            for payload in held.without(self.passed.get(sender) or 0).messages:
                self.handle_multicast(ctx, sender, payload)
        self.ended(ctx)
        self.entry = self.state()
        self.pumping = False
        self.enter(ctx, change.view)

    # Joining and leaving.

    def on_join(self, ctx: Context, src: NodeId, m: Join) -> None:
        if src not in self.nodes:
            return ctx.ignore("an unknown node")
        self.misconfigured -= {src}  # a node that joins does not use its first view
        if self.view is None:
            if self.group.beats:
                self.joining = self.joining.put(src, max(m.incarnation, self.joining.get(src) or 0))
            return ctx.ignore("not a member")
        listed = self.view.incarnation(src) if src in self.view.members else -1
        if m.incarnation < listed:
            return ctx.ignore("from an earlier incarnation")
        if m.incarnation == listed and m.after < self.view.number:
            return self.welcome(ctx, (src,))
        self.joining = self.joining.put(src, m.incarnation)
        if src in self.view.members:
            self.suspects |= {src}
        self.review(ctx)

    def welcome(self, ctx: Context, nodes: tuple[NodeId, ...]) -> None:
        """Admit nodes to the current view, and send them the state with which the view began."""
        if self.view is not None and self.entry is not None:
            ctx.broadcast(nodes, Welcome(self.view, self.entry))

    def on_welcome(self, ctx: Context, src: NodeId, m: Welcome[S]) -> None:
        if not self.knows(src):
            return ctx.ignore("an unknown node")
        if (
            self.leaving
            or m.view.number <= self.reached
            or m.view.incarnation(self.me) != self.incarnation
            or (self.view is None and m.view.incarnation(src) < (self.joining.get(src) or 0))
        ):
            return ctx.ignore("too late to begin in that view")
        if self.view is not None:
            self.excluded(ctx)
        self.entry = m.state
        self.outbox = ()
        self.adopt(ctx, m.state)
        self.enter(ctx, m.view)

    def leave(self, ctx: Context) -> None:
        """Leave the group by a view change."""
        self.leaving = True
        if self.view is not None:
            self.begin(ctx)

    # Total failure: no node has a view, so nobody can admit the others.

    def announce_stateless(self, ctx: Context) -> None:
        """Once every node has asked to join, tell the first node that this node has no view."""
        known = self.joining.put(self.me, self.incarnation)
        if all(node in known for node in self.group.nodes):
            incarnations = tuple(known[node] for node in self.group.nodes)
            ctx.send(self.group.nodes[0], Stateless(incarnations, self.reached))

    def on_stateless(self, ctx: Context, src: NodeId, m: Stateless) -> None:
        """Form a new view once all nodes report the same incarnation (restart count) per node."""
        # A majority is not enough, because a silent node may still have a view. Nor is a Join of
        # each node: A may be welcomed by B after its Join, and B may then crash and send its own.
        # But a node that announces B's new incarnation rejects a Welcome of the old one. So if all
        # announce the same incarnations, none of these can ever enter an old view.
        if self.view is not None or not self.knows(src) or m.incarnations[0] != self.incarnation:
            return ctx.ignore("from another view")
        self.stateless = self.stateless.put(src, m)
        alike = [other for other in self.stateless.values() if other.incarnations == m.incarnations]
        if len(alike) == len(self.group.nodes):
            reached = max(other.after for other in alike)
            view = self.group.after_total_failure(reached, m.incarnations)
            self.pledge = Pledge(view.number - 1)  # or the next failure would reuse the number
            self.on_welcome(ctx, self.me, Welcome(view, self.state_after_total_failure()))
