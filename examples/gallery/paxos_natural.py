"""Single-decree Paxos, written as in TLA+: each action looks through the set of messages.

After PaxosHowToWinATuringAward/Paxos in tlaplus/Examples. paxos.py has the same states. It asks
for each possible message by name, which takes more thought, but is checked faster.
"""

from typing import Any

from quorate.workbench.spec import Map, Spec, States, action, always

ACCEPTORS = ("a1", "a2", "a3")
VALUES = ("v1", "v2")
QUORUMS = ({"a1", "a2"}, {"a1", "a3"}, {"a2", "a3"})
NONE = (-1, "")


class Paxos(Spec):
    symmetric = (ACCEPTORS, VALUES)
    ballots: int = 2
    promised: Map[str, int] = Map.fromkeys(ACCEPTORS, -1)
    accepted: Map[str, tuple[int, str]] = Map.fromkeys(ACCEPTORS, NONE)
    sent: frozenset[Any] = frozenset()  # each message begins with its kind and its ballot

    def every_ballot(self) -> range:
        return range(self.ballots)

    @action(ballot=every_ballot)
    def prepare(self, ballot: int) -> States:
        return self.replace(sent=self.sent | {("1a", ballot)})

    @action(a=ACCEPTORS)
    def promise(self, a: str) -> States:
        for m in self.sent:
            if m[0] == "1a" and m[1] > self.promised[a]:
                sent = self.sent | {("1b", m[1], a, self.accepted[a])}
                yield self.replace(promised=self.promised.put(a, m[1]), sent=sent)

    @action(ballot=every_ballot, value=VALUES)
    def propose(self, ballot: int, value: str) -> States:
        if any(m[0] == "2a" and m[1] == ballot for m in self.sent):
            return None
        votes = {m[2]: m[3] for m in self.sent if m[0] == "1b" and m[1] == ballot}
        for quorum in QUORUMS:
            if quorum <= votes.keys() and max(votes[a] for a in quorum)[1] in ("", value):
                return self.replace(sent=self.sent | {("2a", ballot, value)})

    @action(a=ACCEPTORS)
    def accept(self, a: str) -> States:
        for m in self.sent:
            if m[0] == "2a" and m[1] >= self.promised[a]:
                yield self.replace(
                    promised=self.promised.put(a, m[1]),
                    accepted=self.accepted.put(a, m[1:]),
                    sent=self.sent | {("2b", m[1], m[2], a)},
                )

    @always
    def one_value_is_chosen(self) -> bool:
        votes = [m[1:3] for m in self.sent if m[0] == "2b"]
        return len({vote[1] for vote in votes if 2 * votes.count(vote) > len(ACCEPTORS)}) <= 1
