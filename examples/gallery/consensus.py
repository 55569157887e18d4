"""Consensus is a choice that is made once; a vote by ballots implements it. Lamport, How to
Win a Turing Award, 2019.
"""

from quorate.workbench.spec import Map, Spec, States, action, always

ACCEPTORS = ("a1", "a2", "a3")
VALUES = ("v1", "v2")
QUORUMS = (("a1", "a2"), ("a1", "a3"), ("a2", "a3"))


class Consensus(Spec):
    allows_deadlock = True
    chosen: frozenset[str] = frozenset()

    @action(value=("v1", "v2", "v3"))
    def choose(self, value: str) -> States:
        if not self.chosen:
            return self.replace(chosen=frozenset({value}))


class Voting(Spec):
    allows_deadlock = True  # the ballots run out
    symmetric = (ACCEPTORS, VALUES)
    ballots: int = 3
    votes: frozenset[tuple[str, int, str]] = frozenset()
    below: Map[str, int] = Map.fromkeys(ACCEPTORS, -1)  # no more votes in earlier ballots

    def every_ballot(self) -> range:
        return range(self.ballots)

    @action(a=ACCEPTORS, ballot=every_ballot)
    def raise_ballot(self, a: str, ballot: int) -> States:
        if ballot > self.below[a]:
            return self.replace(below=self.below.put(a, ballot))

    @action(a=ACCEPTORS, ballot=every_ballot, value=VALUES)
    def vote(self, a: str, ballot: int, value: str) -> States:
        if self.below[a] > ballot or any((a, ballot, v) in self.votes for v in VALUES):
            return None
        rivals = [v for v in VALUES if v != value]
        if any((b, ballot, v) in self.votes for b in ACCEPTORS for v in rivals):
            return None
        if any(self.is_safe(quorum, ballot, value) for quorum in QUORUMS):
            votes = self.votes | {(a, ballot, value)}
            return self.replace(votes=votes, below=self.below.put(a, ballot))

    def is_safe(self, quorum: tuple[str, ...], ballot: int, value: str) -> bool:
        """A quorum has left all earlier ballots, and the latest vote among them was for `value`."""
        if any(self.below[a] < ballot for a in quorum):
            return False
        for earlier in reversed(range(ballot)):
            voted = {v for v in VALUES for a in quorum if (a, earlier, v) in self.votes}
            if voted:
                return value in voted
        return True

    def chosen(self) -> frozenset[str]:
        return frozenset(
            value
            for ballot in self.every_ballot()
            for value in VALUES
            for quorum in QUORUMS
            if all((a, ballot, value) in self.votes for a in quorum)
        )

    @always
    def one_value_is_chosen(self) -> bool:
        return len(self.chosen()) <= 1
