"""Commit with an instance of Paxos for each participant's vote: Gray and Lamport, Consensus on
Transaction Commit, 2006.
"""

from itertools import product
from typing import Any

from quorate.workbench.spec import Map, Spec, States, action, always

RMS = ("r1", "r2")
ACCEPTORS = ("a1", "a2", "a3")
BALLOTS = (0, 1)
QUORUMS = (("a1", "a2"), ("a1", "a3"), ("a2", "a3"))
NONE = (-1, "none")
VOTES = tuple(product(BALLOTS, ("prepared", "aborted")))


class PaxosCommit(Spec):
    states: Map[str, str] = Map.fromkeys(RMS, "working")
    promised: Map[Any, int] = Map.fromkeys(product(RMS, ACCEPTORS), 0)
    accepted: Map[Any, tuple[int, str]] = Map.fromkeys(product(RMS, ACCEPTORS), NONE)
    sent: frozenset[Any] = frozenset()

    @action(rm=RMS, vote=("prepared", "aborted"))
    def vote(self, rm: str, vote: str) -> States:
        if self.states[rm] == "working":
            return self.replace(
                states=self.states.put(rm, vote), sent=self.sent | {("2a", rm, 0, vote)}
            )

    @action(rm=RMS, outcome=("committed", "aborted"))
    def learn(self, rm: str, outcome: str) -> States:
        if outcome in self.sent:
            return self.replace(states=self.states.put(rm, outcome))

    @action(rm=RMS)
    def prepare(self, rm: str) -> States:
        return self.replace(sent=self.sent | {("1a", rm, 1)})

    @action(rm=RMS, a=ACCEPTORS)
    def promise(self, rm: str, a: str) -> States:
        if ("1a", rm, 1) in self.sent and self.promised[rm, a] < 1:
            sent = self.sent | {("1b", rm, a, self.accepted[rm, a])}
            return self.replace(promised=self.promised.put((rm, a), 1), sent=sent)

    @action(rm=RMS, quorum=QUORUMS)
    def propose(self, rm: str, quorum: tuple[str, ...]) -> States:
        if any(("2a", rm, 1, vote) in self.sent for vote in ("prepared", "aborted")):
            return None
        heard = [self.heard(rm, a) for a in quorum]
        if None not in heard:
            latest = max(heard)
            vote = "aborted" if latest == NONE else latest[1]
            return self.replace(sent=self.sent | {("2a", rm, 1, vote)})

    def heard(self, rm: str, a: str) -> Any:
        return next((v for v in (NONE, *VOTES) if ("1b", rm, a, v) in self.sent), None)

    @action(rm=RMS, a=ACCEPTORS, vote=VOTES)
    def accept(self, rm: str, a: str, vote: tuple[int, str]) -> States:
        if ("2a", rm, *vote) in self.sent and self.promised[rm, a] <= vote[0]:
            return self.replace(
                promised=self.promised.put((rm, a), vote[0]),
                accepted=self.accepted.put((rm, a), vote),
                sent=self.sent | {("2b", rm, a, vote)},
            )

    def is_decided(self, rm: str, vote: str) -> bool:
        return any(
            all(("2b", rm, a, (ballot, vote)) in self.sent for a in quorum)
            for ballot in BALLOTS
            for quorum in QUORUMS
        )

    @action
    def decide(self) -> States:
        if all(self.is_decided(rm, "prepared") for rm in RMS):
            yield self.replace(sent=self.sent | {"committed"})
        if any(self.is_decided(rm, "aborted") for rm in RMS):
            yield self.replace(sent=self.sent | {"aborted"})

    @always
    def consistent(self) -> bool:
        return not {"committed", "aborted"} <= set(self.states.values())
