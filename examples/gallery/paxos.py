"""Single-decree Paxos, where every message stays and can be read by all nodes: Lamport, The
Part-Time Parliament, 1998.
"""

from typing import Any

from quorate.workbench.spec import Map, Spec, States, action, always

ACCEPTORS = ("a1", "a2", "a3")
VALUES = ("v1", "v2")
NONE = (-1, "")
QUORUMS = (("a1", "a2"), ("a1", "a3"), ("a2", "a3"))


class Paxos(Spec):
    symmetric = (ACCEPTORS, VALUES)
    ballots: int = 2
    promised: Map[str, int] = Map.fromkeys(ACCEPTORS, -1)
    accepted: Map[str, tuple[int, str]] = Map.fromkeys(ACCEPTORS, NONE)
    sent: frozenset[Any] = frozenset()

    def every_ballot(self) -> range:
        return range(self.ballots)

    def every_vote(self) -> list[tuple[int, str]]:
        return [(ballot, value) for ballot in self.every_ballot() for value in VALUES]

    @action(ballot=every_ballot)
    def prepare(self, ballot: int) -> States:
        return self.replace(sent=self.sent | {("1a", ballot)})

    @action(a=ACCEPTORS, ballot=every_ballot)
    def promise(self, a: str, ballot: int) -> States:
        if ("1a", ballot) in self.sent and ballot > self.promised[a]:
            sent = self.sent | {("1b", a, ballot, self.accepted[a])}
            return self.replace(promised=self.promised.put(a, ballot), sent=sent)

    @action(ballot=every_ballot, value=VALUES)
    def propose(self, ballot: int, value: str) -> States:
        if any(("2a", ballot, other) in self.sent for other in VALUES):
            return None
        promises = [self.heard(a, ballot) for a in ACCEPTORS]
        for a, b in ((0, 1), (0, 2), (1, 2)):
            latest = max(promises[a] or NONE, promises[b] or NONE)
            if promises[a] and promises[b] and latest[1] in ("", value):
                return self.replace(sent=self.sent | {("2a", ballot, value)})

    def heard(self, a: str, ballot: int) -> tuple[int, str] | None:
        """The vote that an acceptor reported when it promised this ballot."""
        votes = (NONE, *self.every_vote())
        return next((v for v in votes if ("1b", a, ballot, v) in self.sent), None)

    @action(a=ACCEPTORS, vote=every_vote)
    def accept(self, a: str, vote: tuple[int, str]) -> States:
        if ("2a", *vote) in self.sent and vote[0] >= self.promised[a]:
            return self.replace(
                promised=self.promised.put(a, vote[0]),
                accepted=self.accepted.put(a, vote),
                sent=self.sent | {("2b", a, vote)},
            )

    @always
    def one_value_is_chosen(self) -> bool:
        chosen = {
            vote[1]
            for vote in self.every_vote()
            for quorum in QUORUMS
            if all(("2b", a, vote) in self.sent for a in quorum)
        }
        return len(chosen) <= 1
