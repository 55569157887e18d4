"""A faulty PBFT replica that knows the state of its victims, and lies in every type of message.

The replica also runs the real protocol, so that the cluster makes progress. It cannot forge the
signatures or MACs of correct nodes, but may reuse all that they have ever sent.
"""

from collections.abc import Callable
from typing import Any

from msgspec.structs import replace

from campaigns.histories.history import History, Packet
from quorate.kernel import Authenticated, Message, NodeId, Signed
from quorate.protocols.byzantine.pbft import messages as m
from quorate.protocols.byzantine.pbft.checkpoint_votes import checkpoint_id
from quorate.protocols.byzantine.pbft.new_view import bodies_of, choose
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.protocols.byzantine.pbft.state import (
    NULL,
    Batch,
    Operation,
    Sealed,
    Snapshot,
    Stamp,
    Vote,
    batch_digest,
    digest,
)
from quorate.workbench.sim.node import SimNode

FAULTY_CLIENT = "c9"
FALSE_RESULT = b"666"
HOUR_MS = 3_600_000
VOTES = (m.Prepare, m.Commit, m.Checkpoint, m.Decision, m.Reply, m.ReadReply)

Lie = Callable[[Replica], list[Message]]
"""Makes false messages that fit the state of their receiver."""


class Adversary:
    """Controls the replica `me`, and the client `FAULTY_CLIENT`."""

    def __init__(self, history: History, group: m.Group, me: NodeId) -> None:
        self._history = history
        self._draw = history.draw
        self._group = group
        self.me = me
        self._lies: dict[type, Lie] = {
            m.Request: self._request,
            m.PrePrepare: self._proposal,
            m.Prepare: self._votes,
            m.Commit: self._votes,
            m.Checkpoint: self._state,
            m.State: self._state,
            m.Decision: self._decision,
            m.MissingBatch: self._decision,
            m.ViewChange: self._view_change,
            m.NewView: self._new_view,
            m.ViewStarted: self._view_started,
            m.Executed: self._host_messages,
        }
        kinds = (*self._lies, m.Reply, m.ReadReply)
        self._lie_shares = {kind: self._draw.choice((0, 0, 0.1, 0.6)) for kind in kinds}
        self._lie_weights = [self._draw.choice((0.01, 1, 3)) for _ in self._lies]
        self._echoed = [kind for kind in VOTES if history.chance(0.4)]

    def on_send(self, packet: Packet) -> None:
        """Transmit a packet. If it is from the faulty replica, perhaps lie instead."""
        message = packet.message
        if self._history.is_resting:
            return self._history.transmit(packet)
        if packet.src != self.me and type(message) in self._echoed and self._history.chance(0.4):
            self._send([packet.to], [message])  # lends a second vote to any minority
        if packet.src != self.me or not self._history.chance(
            self._lie_shares.get(type(message), 0)
        ):
            self._history.transmit(packet)
        elif isinstance(message, m.ReadReply) and self._history.chance(0.5):
            self._send([packet.to], [replace(message, version=self._near(message.version - 1))])
        elif isinstance(message, m.Reply | m.ReadReply):
            result = self._draw.choice((b"0", FALSE_RESULT))
            self._send([packet.to], [replace(message, result=result)])
        else:
            self._tell(self._history.simulation.hosts[packet.to], self._lies[type(message)])

    def lie(self, node: Any) -> None:
        """Tell a replica any lie. As its primary, prefer the lies that only a primary can tell."""
        victim = node.actor
        if self._history.is_resting:
            return
        if self._group.primary(victim.view) != self.me or self._history.chance(0.3):
            self._tell(node, self._draw.choices(list(self._lies.values()), self._lie_weights)[0])
        elif victim.leaving or self._history.chance(0.2):
            self._tell(node, self._new_view)
        else:
            self._equivocate(victim)

    def _equivocate(self, victim: Replica) -> None:
        """Propose one plausible batch to the victim, and another to all other replicas."""
        for receivers in ([victim.me], [name for name in self._group.nodes if name != victim.me]):
            batch = self._batch(victim)
            stamp = self._stamp()
            vote = victim.view, victim.last + 1, batch_digest(batch, stamp)
            self._send(receivers, [m.PrePrepare(*vote, batch, stamp), m.Commit(*vote)])

    def replay(self, node: SimNode) -> None:
        """Send a replica old messages of any nodes, as if they were the faulty replica's own."""
        sent = [packets for packets in self._history.sent.values() if self._history.chance(0.3)]
        self._send([node.me], [self._draw.choice(packets).message for packets in sent])

    def _tell(self, victim: Any, lie: Lie) -> None:
        receivers = self._group.nodes if self._history.chance(0.4) else [victim.me]
        self._send(list(receivers), lie(victim.actor))

    def _send(self, receivers: list[NodeId], messages: list[Message]) -> None:
        senders = (self.me, FAULTY_CLIENT) if self._history.chance(0.15) else (self.me,)
        packets = [
            Packet(src, to, message)
            for message in messages
            for src in senders
            for to in receivers
            if to != self.me
        ]

        def deliver() -> None:
            for packet in packets:
                self._history.deliver(packet)

        self._history.within(1, deliver)

    # The parts of lies.

    def _seen(self, kind: type) -> list[Any]:
        """Return the latest messages of a type that any node has sent, or sometimes all of them."""
        packets = self._history.sent.get(kind, [])
        return [each.message for each in (packets if self._history.chance(0.3) else packets[-12:])]

    def _near(self, number: int) -> int:
        return max(0, number + self._draw.choice((0, 0, 0, 0, 0, 0, -1, -1, 1, 1, -2, 4, -4)))

    def _seal(self, author: NodeId, content: Any) -> Any:
        """Seal content in the name of any node. Nobody can verify the seal of a correct node."""
        if author not in (self.me, FAULTY_CLIENT):
            return Authenticated(author, content, ())
        if self._history.chance(0.7):
            return Signed(author, content)
        return Authenticated(author, content, tuple(self._history.some(self._group.nodes)))

    def _sealed_request(self, victim: Replica) -> Sealed:
        if (seen := self._seen(m.Request)) and self._history.chance(0.4):
            return self._draw.choice(seen).sealed
        client = "c1" if self._history.chance(0.25) else FAULTY_CLIENT
        timestamp = self._near(victim.state.last_result(client).timestamp + 1)
        operation = Operation(client, timestamp, self._draw.choice((b"a", b"b")))
        return self._seal(self._draw.choice((client, FAULTY_CLIENT)), operation)

    def _batch(self, victim: Replica) -> Batch:
        requests = [self._sealed_request(victim) for _ in range(2)]
        return tuple(self._draw.choices(requests, k=self._draw.choice((0, 1, 1, 2, 2, 3, 3))))

    def _stamp(self) -> Stamp | None:
        if self._group.clock is None:
            return Stamp(0, 0) if self._history.chance(0.05) else None
        stamp = self._group.clock.stamp(self._history.simulation.now_us // 1000)
        false = (
            None,
            replace(stamp, time_ms=HOUR_MS),
            replace(stamp, time_ms=-HOUR_MS),
            replace(stamp, extension_ms=HOUR_MS),
            replace(stamp, margin_ms=0),
            replace(stamp, settings="other settings"),
        )
        return self._draw.choice(false) if self._history.chance(0.2) else stamp

    def _digest(self, victim: Replica) -> bytes:
        return self._draw.choice((NULL, b"invented", *sorted(victim.batches)))

    def _snapshot(self, victim: Replica) -> Snapshot:
        """Invent a state, at a sequence number for which the victim may expect one."""
        announced = [each.seq for each in self._seen(m.Checkpoint)[-1:]]
        far = self._near(victim.stable_seq + 2 * self._group.window)
        seq = self._draw.choice((victim.view_start.seq, max(victim.checkpoints), far, *announced))
        return Snapshot(
            seq, int(FALSE_RESULT), service=FALSE_RESULT if self._group.served else NULL
        )

    def false_view_change(self, victim: Replica, author: NodeId, view: int) -> m.ViewChange:
        """Make a view change from the victim's log, with votes omitted or replaced."""
        body = replace(victim.view_change_body(), view=view)
        if self._history.chance(0.7):
            votes = tuple(
                (seq, self._false_vote(victim, seq, view))
                for seq in range(body.stable + 1, victim.last + 2)
                if self._history.chance(0.4)
            )
            body = replace(body, prepared=votes, pre_prepared=votes)
        elif self._history.chance(0.5):  # claim to have prepared what was only proposed
            body = replace(body, prepared=body.pre_prepared)
        if self._history.chance(0.3):
            false = checkpoint_id(self._snapshot(victim))
            body = m.ViewChangeBody(
                view, self._near(self._draw.choice((0, false[0]))), (false,), (), ()
            )
        return m.ViewChange(self._seal(author, body))

    def _false_vote(self, victim: Replica, seq: int, view: int) -> Vote:
        """Make a vote before `view`, often for a batch that was once proposed at `seq`."""
        proposed = [vote.digest for vote in victim.pre_prepared.get(seq) or ()]
        return Vote(self._near(view - 1), self._draw.choice((*proposed, self._digest(victim))))

    def _false_start(self, victim: Replica, start: m.ViewStart) -> m.ViewStart:
        false = (
            replace(start, digests=start.digests[:-1]),
            replace(start, digests=tuple(self._digest(victim) for _ in start.digests)),
            replace(start, checkpoint=b"invented"),
            m.ViewStart(*checkpoint_id(self._snapshot(victim))),
        )
        return self._draw.choice(false)

    # The lies.

    def _request(self, victim: Replica) -> list[Message]:
        return [m.Request(self._sealed_request(victim))]

    def _proposal(self, victim: Replica) -> list[Message]:
        batch = self._batch(victim)
        stamp = self._stamp()
        name = self._digest(victim) if self._history.chance(0.15) else batch_digest(batch, stamp)
        seq = self._draw.choice((victim.last, victim.last, victim.state.seq)) + 1
        view = self._near(victim.view) if self._history.chance(0.4) else victim.view
        vote = view, self._near(seq), name
        return [m.PrePrepare(*vote, batch, stamp), m.Prepare(*vote), m.Commit(*vote)]

    def _votes(self, victim: Replica) -> list[Message]:
        seq = self._near(victim.state.seq + 1)
        name = self._draw.choice((victim.accepted(seq) or NULL, self._digest(victim)))
        vote = self._near(victim.view), seq, name
        return [m.Prepare(*vote), m.Commit(*vote)]

    def _state(self, victim: Replica) -> list[Message]:
        snapshot = self._snapshot(victim)
        return [m.Checkpoint(*checkpoint_id(snapshot)), m.State(snapshot)]

    def _decision(self, victim: Replica) -> list[Message]:
        content = self._batch(victim), self._stamp()
        if (seen := self._seen(m.PrePrepare)) and self._history.chance(0.5):
            content = seen[-1].batch, self._stamp()
        return [m.Decision(self._near(victim.state.seq + 1), *content), m.MissingBatch(*content)]

    def _view_change(self, victim: Replica) -> list[Message]:
        author = self._draw.choice((*self._group.nodes, FAULTY_CLIENT))
        author = author if self._history.chance(0.2) else self.me
        change = self.false_view_change(victim, author, self._near(victim.next_view))
        return [change, _acknowledgement(change)]

    def _new_view(self, victim: Replica) -> list[Message]:
        """Start a view from true, old or forged view changes, perhaps with the wrong batches."""
        view = max(0, victim.next_view - self._draw.choice((0, 0, 0, 1, 4)))
        while self._group.primary(view) != self.me and self._history.chance(0.9):
            view += 1
        source = self._near(min(view, victim.view))
        seen = [each for each in self._seen(m.ViewChange) if each.sealed.content.view == source]
        changes = {each.sealed.author: each for each in seen}
        forged = self._history.some((*self._group.nodes, FAULTY_CLIENT))
        for author in (self.me, *(forged if self._history.chance(0.4) else ())):
            changes[author] = self.false_view_change(victim, author, view)
        votes = tuple(each for each in changes.values() if self._history.chance(0.9))
        start = choose(self._group, bodies_of(votes)) or victim.view_start
        if self._history.chance(0.3):
            start = self._false_start(victim, start)
        return [
            m.NewView(view, votes, start),
            _acknowledgement(self._draw.choice([*changes.values()])),
        ]

    def _view_started(self, victim: Replica) -> list[Message]:
        latest = (self._seen(m.NewView) or [victim])[-1]
        return [
            m.ViewStarted(self._near(latest.view), self._false_start(victim, latest.view_start))
        ]

    def _host_messages(self, victim: Replica) -> list[Message]:
        """Make the messages that only the victim's own host may send."""
        request_id = victim.host.request_id
        results = (FALSE_RESULT,) * len(victim.host.running or ())
        reply = m.Answered("c1", m.ReadReply(0, FALSE_RESULT))
        rekeyed = m.Rekeyed(self._draw.choice(self._group.nodes))
        responses = [m.Executed(request_id, results), m.Restored(request_id), reply]
        return [*responses, m.Tick(), rekeyed, m.Rescoped(), m.Abstain(not victim.abstains)]


def _acknowledgement(change: m.ViewChange) -> m.ViewChangeAck:
    body = change.sealed.content
    return m.ViewChangeAck(body.view, change.sealed.author, digest(body))
