"""Probes, which test whether a decision is durable as soon as a node makes it.

A walk that has made a bad decision would also have to contradict it by chance. So the walk is
forked when a node decides, and each quorum without that node continues alone, under each of its
possible leaders. If the decision is not durable, one of them decides otherwise.

A *decision* is a new output that an invariant may read, or the result of a client's request. The
*voters* are the receivers of the widest broadcast, and a *quorum* is a bare majority of them. These
are guesses. A wrong guess only wastes a probe, because a probe makes no other moves than a walk,
and only the world's invariants judge it.

See docs/design/workbench.md#each-decision-is-probed.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import combinations
from typing import NamedTuple

from quorate.kernel import Emit, NodeId, Output, Request, Send
from quorate.kernel.process import unwrapped
from quorate.workbench.sim.walk import Link, Walk

PROBES_MAX = 6
"""The most probes of one decision. They are drawn at random if there are more quorums."""
STEPS_MAX = 150
"""The most steps of one probe."""
ATTEMPTS_MAX = 4
"""How often the leader of a probe may try. Its first ballots may be too low."""
HELD_MAX = 4
"""How many of the newest messages of a node may still arrive in a probe."""
RESTART = 0.4
"""The probability that the quorum of a probe restarts first."""
LATE_MESSAGES = 0.4
"""The probability that some old messages reach the quorum first."""
LATE_RESPONSES = 0.5
"""The probability that the leader gets its oldest messages after each of its timeouts.

This applies only to probes in which no old messages reach the quorum first.
"""
DELAY = 0.6
"""The probability that time passes first, in a world with clocks."""
RESUMPTION = 0.5
"""The probability that the newest messages from and to the leader of a probe are not lost."""
POSTPONEMENT = 0.8
"""The probability that a probe begins just before the decision, in a world with clocks."""


class _Decision(NamedTuple):
    node: NodeId
    output_type: type[Output]
    is_result: bool  # whether a client has emitted it


class Prober:
    """Detects the decisions in a random walk, and tests whether other nodes can contradict them.

    Each test, or *probe*, continues a copy of the walk without the node that decided. If a probe
    violates an invariant, the walk takes over the steps of that probe.
    """

    def __init__(self, walk: Walk, leaders: Sequence[NodeId], clients: Sequence[NodeId]) -> None:
        self._walk = walk
        self._leaders = leaders
        self._clients = clients
        self._voters: set[NodeId] = set()
        self._outputs: set[Output] = set()
        self._steps_read = 0
        self._checkpoint: Walk | None = None

    @property
    def voters(self) -> frozenset[NodeId]:
        """The nodes that are assumed to vote: those in the largest broadcast by any leader."""
        return frozenset(self._voters)

    def checkpoint(self) -> None:
        """Save a copy of the walk, so that a probe can start from before the next decision.

        This matters only in worlds with clocks. A lease is violated only if an old holder acts
        after a newer one. If a client uses its lease once, as soon as it is granted, a probe that
        starts after the decision is too late to show that.
        """
        if self._walk.may_tick:
            self._checkpoint = self._walk.fork(STEPS_MAX)

    def probe(self, leader: NodeId) -> bool:
        """Pick a decision made since the last call, and try to make other nodes contradict it.

        Each attempt runs in a copy of the walk, and the walk adopts a copy that violates an
        invariant. Returns False if there was no new decision, or if the walk had already failed.
        """
        walk = self._walk
        checkpoint, self._checkpoint = self._checkpoint, None
        decisions = self._read_steps(leader)
        if not decisions or walk.violated:
            return False

        decision = walk.draw.choice(decisions)
        rivals = list(self._rivals(decision.node))
        for rival, quorum in walk.draw.sample(rivals, min(len(rivals), PROBES_MAX)):
            origin = checkpoint if checkpoint and walk.happens(POSTPONEMENT) else walk
            fork = origin.fork(STEPS_MAX)
            absent = {decision.node, *self._leaders, *self._voters} - {rival, *quorum}
            _Probe(fork, rival, quorum, absent).run(decision, self._clients)
            if fork.violated:
                walk.adopt(fork)
                break
        return True

    def _read_steps(self, leader: NodeId) -> list[_Decision]:
        """Return the decisions that nodes have output since the last call.

        The broadcasts in the same steps are used to update `voters`. A result that a client outputs
        counts as a decision of `leader`.
        """
        walk, decisions = self._walk, []
        for step in walk.steps[self._steps_read :]:
            receivers: dict[type, set[NodeId]] = defaultdict(set)
            for effect in map(unwrapped, step.left):
                if type(effect) is Send and effect.to in walk.node_of:
                    receivers[type(effect.msg)].add(walk.node_of[effect.to])
                elif type(effect) is Emit and not isinstance(effect.output, Request):
                    if step.node in self._clients:
                        decisions.append(_Decision(leader, type(effect.output), is_result=True))
                    elif effect.output not in self._outputs and walk.may_matter(effect.output):
                        decisions.append(_Decision(step.node, type(effect.output), is_result=False))
                    self._outputs.add(effect.output)
            if step.node in self._leaders:
                for nodes in receivers.values():
                    self._note_broadcast(step.node, nodes)
        self._steps_read = len(walk.steps)
        return decisions

    def _note_broadcast(self, sender: NodeId, receivers: set[NodeId]) -> None:
        voters = receivers.difference(self._clients)
        if not voters.isdisjoint(self._leaders):  # a replica that asks its peers votes, too
            voters.add(sender)
        self._voters = max(self._voters, voters, key=len)

    def _rivals(self, decider: NodeId) -> Iterator[tuple[NodeId, tuple[NodeId, ...]]]:
        """Yield each pair of a leader and a majority of voters that does not include `decider`."""
        others = [node for node in self._walk.nodes if node in self._voters and node != decider]
        for quorum in combinations(others, len(self._voters) // 2 + 1):
            for leader in self._leaders:
                if leader != decider and (leader in quorum or leader not in self._voters):
                    yield leader, quorum


class _Probe:
    """An attempt to contradict a decision, in a copy of a walk with another leader and quorum.

    The `absent` nodes receive no messages while that leader tries to reach its own decision.
    """

    def __init__(
        self, fork: Walk, leader: NodeId, quorum: Sequence[NodeId], absent: set[NodeId]
    ) -> None:
        self._walk = fork
        self._leader = leader
        self._quorum = quorum
        self._present = set(fork.nodes) - absent
        self._late_responses: list[Link] = []  # they arrive after each timeout of the leader

    def run(self, decision: _Decision, clients: Sequence[NodeId]) -> None:
        """Let the new leader reach a decision, and then let the node of `decision` act again."""
        walk = self._walk
        walk.sent.clear()  # what is in transit is lost, unless a rule below chooses it
        waiting = walk.old_links_to([decision.node])
        held = [link for link in waiting if walk.node_of[link.sender] not in clients][-HELD_MAX:]
        # One request suffices to contradict the output of a server. A result that has been lost
        # shows only if some client reads it.
        clients = walk.draw.sample(clients, len(clients))
        if not decision.is_result:
            clients = clients[:1]

        self._disturb()
        has_decided = self._serve(clients) if clients else self._lead(decision.output_type)
        if has_decided:
            self._resume(decision.node, held, clients)

    def _disturb(self) -> None:
        """Cause the faults that a durable decision survives: restarts, old messages and a delay."""
        walk = self._walk
        if walk.happens(RESTART):
            for node in self._quorum:
                self._restart(node)
        if walk.happens(LATE_MESSAGES):
            old = walk.old_links_to(self._quorum)
            walk.deliver_all(walk.draw.sample(old, min(len(old), walk.draw.choice((1, 3, 6)))))
        elif walk.happens(LATE_RESPONSES):
            old = walk.old_links_to([self._leader])
            self._late_responses = old[: walk.draw.randint(1, HELD_MAX)]
        if walk.happens(DELAY):
            walk.pass_time()
        if walk.happens(RESUMPTION):
            for links in (walk.old_links_to([self._leader]), walk.links_from(self._leader)):
                walk.sent |= dict.fromkeys(links[-HELD_MAX:])

    def _lead(self, output_type: type[Output]) -> bool:
        """Let the leader retry until some node emits an output of `output_type`.

        Returns False if that has not happened after ATTEMPTS_MAX attempts.
        """
        walk = self._walk
        began = len(walk.steps)
        # A lease may expire before the leader's timer does, and a restart takes no time.
        restarts = walk.may_tick and walk.happens(RESTART)
        for _ in range(ATTEMPTS_MAX):
            if restarts:
                self._restart(self._leader)
            self._attempt()
            if walk.may_tick and any(self._outputs_since(len(walk.steps) - 1)):
                self._attempt()  # the leader has acquired a lease, and uses it only after a timer
            if any(type(output) is output_type for _, output in self._outputs_since(began)):
                return True
        return False

    def _restart(self, node: NodeId) -> None:
        if self._walk.is_running and node in self._walk.crashable:
            self._walk.crash(node)

    def _serve(self, clients: Sequence[NodeId]) -> bool:
        """Let the leader serve a request of each client, so that the results reveal its state.

        Returns whether every client got a result.
        """
        walk = self._walk
        waiting = list(clients)
        for _ in range(ATTEMPTS_MAX):
            began = len(walk.steps)
            if not self._attempt():
                continue
            while waiting:
                walk.deliver_all(walk.request(waiting[-1], self._leader))
                self._settle()
                if all(node != waiting[-1] for node, _ in self._outputs_since(began)):
                    break
                waiting.pop()
            if not waiting:
                return True
        return False

    def _attempt(self) -> bool:
        """Deliver the leader's messages and all resulting ones; return whether a node responded.

        If no new message is waiting, the leader's timers expire first, to make it send.
        """
        walk = self._walk
        if not walk.sent_to(self._present):
            walk.sent.clear()
            walk.time_out(self._leader)
            walk.deliver_all(self._late_responses)
        walk.expire_due(node for node in self._quorum if node != self._leader)
        return self._settle() > 1

    def _settle(self) -> int:
        """Deliver new messages to the nodes that take part in the probe, until none is left.

        Returns the number of rounds of delivery that this took.
        """
        walk, hops = self._walk, 0
        while walk.is_running and (links := walk.sent_to(self._present)):
            walk.sent.clear()
            walk.deliver_all(links)
            hops += 1
        return hops

    def _resume(self, decider: NodeId, held: Sequence[Link], clients: Sequence[NodeId]) -> None:
        """Let `decider`, which made the original decision, act on its outdated state.

        The node receives requests from `clients` and the delayed messages in `held`. If time can
        still pass, its timers also expire. This can expose a stale read or the use of an old lease.
        """
        walk = self._walk
        if not (clients or walk.may_tick):
            return
        walk.sent.clear()
        for client in clients:
            walk.deliver_all(walk.request(client, decider))
        walk.deliver_all(held)
        walk.deliver_all(walk.sent_to(clients))
        if walk.may_tick:
            walk.time_out(decider)

    def _outputs_since(self, first: int) -> Iterator[tuple[NodeId, Output]]:
        """Yield the outputs from a step on, except for requests."""
        for step in self._walk.steps[first:]:
            for effect in map(unwrapped, step.left):
                if type(effect) is Emit and not isinstance(effect.output, Request):
                    yield step.node, effect.output
