"""Long histories of PBFT with a faulty replica, mostly in the configuration that clusters run.

Views change while batches are prepared or committed, replicas crash and fall behind checkpoints,
and clients write and read. A counter stands in for the store, so a state is sent in one message.
"""

import random
from typing import Any

from msgspec.structs import replace

from campaigns.histories.history import Action, History, Outcome, Packet, require
from campaigns.histories.pbft_adversary import Adversary
from campaigns.histories.pbft_invariants import Ledger
from quorate.kernel import Actor, Effect, Emit, Kind, NodeId, Send, World
from quorate.kernel.events import core
from quorate.properties.linearizable import Called, Returned, linearizable_counter
from quorate.protocols.byzantine import pbft
from quorate.protocols.byzantine.pbft.messages import (
    Executed,
    Read,
    ReadAccepted,
    Rekeyed,
    Restored,
    State,
)
from quorate.protocols.byzantine.pbft.new_view import are_valid
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.workbench.sim.node import SimNode

STEPS = 3_000
STARTS_TRIED = 10  # after each view change of a correct replica
OPERATIONS = 1_000  # of each client, which is more than a history has time for


def run(seed: int) -> Outcome:
    """Run the history of one seed."""
    return Cluster(random.Random(seed)).run(STEPS)


def _draw_world(draw: random.Random, served_share: float) -> World:
    """Draw a configuration, and keep the invariants of its world that are cheap to check."""
    settings: dict[str, Any] = {
        "nodes": draw.choice((4, 4, 4, 4, 5)),
        "clients": draw.randint(1, 3),
        "operations": OPERATIONS,
        "signed": draw.random() < 0.5,
        "reads": draw.random() < 0.6,
        "interval": draw.choice((1, 2, 2, 4)),
    }
    if draw.random() < served_share:
        world = pbft.shipped(**settings, max_skew_ms=250, max_delay_ms=150)
    else:
        world = pbft.world(**settings, window=2 * settings["interval"])
    invariants = [
        each
        for each in world.properties
        if each.kind is Kind.ALWAYS and each is not linearizable_counter
    ]
    return replace(world, properties=tuple(invariants), observers=())


class Cluster:
    """The replicas and the clients of one history."""

    def __init__(self, draw: random.Random, served_share: float = 0.7) -> None:
        self._history = History(_draw_world(draw, served_share), draw)
        faulty: Any = draw.choice(self._history.replicas[:3])  # soon has its turn as the primary
        self._adversary = Adversary(self._history, faulty.actor.group, faulty.me)
        self._ledger = Ledger(faulty.actor.group, faulty.me, self._history.reached)
        self._history.on_send = self._adversary.on_send
        for node in self._history.simulation.nodes:
            node.handle = self._step_replica if node.may_fail else self._step_client
        faulty.handle = _step_without_outputs
        self._highest_result = 0  # that any client has accepted
        self._floors: dict[NodeId, int] = {}  # that result when each client began its operation

    def run(self, steps: int) -> Outcome:
        """Run the history for some steps."""
        history = self._history
        history.repeat(history.draw.choice((10, 30, 100)), self._adversary.lie)
        weights: dict[Action, float] = {
            history.partition: 0.5,
            history.block_types: 1.5,
            history.duplicate: 1,
            history.crash: 1,
            self._suspect_primary: 3,
            self._repeat_host_response: 1,
            self._replace_key: 0.3,
            self._adversary.lie: 6,
            self._adversary.replay: 1,
        }
        return history.run(weights, history.draw.choice((30, 80, 200)), steps)

    def _step_replica(self, before: Replica, event: Any) -> tuple[Replica, tuple[Effect, ...]]:
        message = getattr(core(event), "msg", None)
        if type(message) is Read:
            self._ledger.note_read(before.me, core(event).src, message)
        after, effects = before.step(event)
        for effect in effects:
            if type(effect) is Send:
                self._ledger.check_message(after, effect.to, effect.msg)
            elif type(effect) is Emit:
                self._ledger.check_output(effect.output)
        self._ledger.check_step(before, after)
        if after.leaving and after.leaving is not before.leaving:
            self._check_possible_starts(after)
        if type(message) is State and after.state is not before.state:
            self._history.reached["state transfers"] += 1
        return after, effects

    def _check_possible_starts(self, replica: Replica) -> None:
        """Check how the replica's next view would start if other view changes arrived first."""
        draw = self._history.draw
        faulty = self._adversary.me
        true = list(self._ledger.view_changes[replica.view].items())
        for _ in range(STARTS_TRIED if len(true) > 1 else 0):
            model: Any = draw.choice(self._history.replicas).actor
            false = self._adversary.false_view_change(model, faulty, replica.view).sealed.content
            bodies = {**dict(draw.sample(true, draw.randint(2, len(true)))), faulty: false}
            is_valid = are_valid(replica.group, bodies, replica.view)
            if is_valid and (start := replica.choose_start(bodies)):
                self._ledger.check_start(replica.view, start)

    def _step_client(self, before: pbft.Client, event: Any) -> tuple[Actor, tuple[Effect, ...]]:
        after, effects = before.step(event)
        for effect in effects:
            match effect:
                case Emit(Called()):
                    self._floors[after.me] = self._highest_result
                case Emit(ReadAccepted(count, version)) if before.reading.needs_version:
                    require(version == int(count), "a read has its true version")
                case Emit(Returned(int(result))):
                    self._history.reached["results"] += 1
                    require(result >= self._floors[after.me], "no stale read")
                    self._highest_result = max(self._highest_result, result)
        return after, effects

    def _suspect_primary(self, node: SimNode) -> None:
        for each in [node] if self._history.chance(0.2) else self._history.replicas:
            self._history.expire(each, "view")

    def _repeat_host_response(self, node: Any) -> None:
        """Let a host respond late to a request that its replica has replaced by another."""
        earlier = node.actor.host.request_id - 1
        for response in (Restored(earlier), Executed(earlier, ())):
            self._history.deliver(Packet(node.me, node.me, response))

    def _replace_key(self, node: SimNode) -> None:
        """Tell a replica that the faulty one has a new key, which the adversary knows too."""
        if node.me != self._adversary.me:
            self._history.deliver(Packet(node.me, node.me, Rekeyed(self._adversary.me)))


def _step_without_outputs(before: Actor, event: Any) -> tuple[Actor, tuple[Effect, ...]]:
    after, effects = before.step(event)
    return after, tuple(effect for effect in effects if type(effect) is not Emit)
