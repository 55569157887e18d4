"""Long histories of PBFT in which correct replicas lose their disks, beside a faulty replica.

One replica at a time restarts on an empty disk, or on an earlier copy of its own. This module plays
the host: it lets that replica abstain, collects the reports, and tells it when to vote again. The
faulty replica reports no progress, and can reuse all that the former disk has sent.
"""

import random
from collections import defaultdict
from functools import partial
from typing import Any

from msgspec.structs import replace

from campaigns.histories import pbft
from campaigns.histories.history import Outcome, Packet, require
from quorate.kernel import Effect, Emit, NodeId, Receive, Send, Start, Timeout
from quorate.kernel.actor import plan_of
from quorate.kernel.events import core
from quorate.protocols.byzantine.pbft import messages as m
from quorate.protocols.byzantine.pbft import rejoining
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.workbench.sim.node import SimNode

STEPS = 6_000
VOTES = (m.PrePrepare, m.Prepare, m.Commit, m.NewView)


def run(seed: int) -> Outcome:
    """Run the history of one seed."""
    return Cluster(random.Random(seed)).run(STEPS)


class Cluster(pbft.Cluster):
    """A cluster in the configuration that the service runs, whose disks are replaced."""

    def __init__(self, draw: random.Random) -> None:
        super().__init__(draw, served_share=1)
        self._group: m.Group = self._history.replicas[0].actor.group  # type: ignore[attr-defined]
        self._abstainer: NodeId | None = None
        self._former_stable = 0  # the stable checkpoint of the abstainer's former disk
        self._reports: dict[NodeId, int] = {}
        self._copies: dict[NodeId, list[Replica]] = defaultdict(list)
        history = self._history
        history.on_arrival = self._on_arrival
        history.repeat(300, self._copy_disk)
        history.repeat(draw.choice((400, 1500)), self._plan_loss)

    def _on_arrival(self, packet: Packet) -> None:
        is_from_client = packet.src not in self._group.nodes  # only members accept clients
        if not (packet.to == self._abstainer and is_from_client):
            self._history.deliver(packet)

    def _copy_disk(self, node: Any) -> None:
        if node.me != self._abstainer:  # otherwise the copy is just another learner
            durable = {name: getattr(node.actor, name) for name in plan_of(type(node.actor)).stable}
            self._copies[node.me].append(replace(node.initial, **durable))

    def _plan_loss(self, node: SimNode) -> None:
        """Lose a disk soon. The worst moment is just after its replica has left the view alone."""
        if node.me != self._adversary.me and node.up and self._abstainer is None:
            if self._history.chance(0.7):
                self._history.simulation.take(node, Timeout("view"))
            self._history.within(30, partial(self._lose_disk, node))

    def _lose_disk(self, node: Any) -> None:
        history = self._history
        if not node.up or self._abstainer is not None:
            return
        is_copy = bool(self._copies[node.me]) and history.chance(0.4)
        history.reached["copied disks" if is_copy else "emptied disks"] += 1
        self._abstainer = node.me
        self._former_stable = node.actor.stable_seq
        self._reports = {}
        self._ledger.forget_disk(node.me)
        node.forget()
        node.undurable.clear()
        node.durable_us.clear()
        disk = history.draw.choice(self._copies[node.me]) if is_copy else node.initial
        node.actor = node.visible = disk
        history.simulation.take(node, Start(recovered=is_copy))
        for peer in history.replicas:
            if peer is not node:
                history.within(20, partial(self._note_report, peer))
        # A rejoin needs the votes of all others, so it hardly ends unless the faults rest.
        history.within(history.draw.choice((0, 0, 300, 3000)), self._rest)

    def _rest(self) -> None:
        self._history.is_resting = self._abstainer is not None

    def _note_report(self, peer: Any) -> None:
        is_faulty = peer.me == self._adversary.me
        self._reports[peer.me] = 0 if is_faulty else rejoining.progress_of(peer.actor)

    def _step_replica(self, before: Replica, event: Any) -> tuple[Replica, tuple[Effect, ...]]:
        if before.me != self._abstainer:
            return super()._step_replica(before, event)
        after, effects = before.step(event)
        if type(core(event)) is Start:
            after = self._abstain(after, event)
        for effect in effects:
            if type(effect) is Send:
                # A copy may repeat the NewView that its original has stored and sent. That is no
                # new vote: the network could deliver the original's message again, too.
                is_new_vote = type(effect.msg) in VOTES and effect.msg != before.new_view
                require(not is_new_vote, "a replica that abstains casts no vote")
                self._ledger.note_abstainer(after.me, effect.msg)
            elif type(effect) is Emit:
                self._ledger.check_output(effect.output)
        if after.state is not before.state:
            self._ledger.check_state(after.state)
        if after.leaving and after.leaving is not before.leaving:
            self._check_possible_starts(after)
        if self._may_vote(after) and not after.readers:
            self._abstainer = None
            self._history.is_resting = False
            self._history.reached["disks that vote again"] += 1
            self._ledger.admit_disk(after)
            self._history.within(0, partial(self._resume, after.me))
        return after, effects

    def _abstain(self, replica: Replica, start: Any) -> Replica:
        return replica.step(replace(start, event=Receive(replica.me, m.Abstain(True))))[0]

    def _resume(self, name: NodeId) -> None:
        self._history.deliver(Packet(name, name, m.Abstain(False)))

    def _may_vote(self, replica: Replica) -> bool:
        reporter = rejoining.deciding_reporter(replica.group, self._reports)
        if reporter is None or replica.host.restoring:
            return False
        report = self._reports[reporter]
        require(report >= self._former_stable, "the report reaches the former stable checkpoint")
        return replica.stable_seq >= rejoining.voting_checkpoint(replica.group, report)
