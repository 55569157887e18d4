"""Paxos implements Voting, and Voting implements Consensus: Lamport, How to Win a Turing Award,
2019. Each step of the chain is a mapping from the states of one specification to those of the next.
"""

from consensus import Consensus, Voting
from paxos import Paxos

from quorate.workbench.spec import refines


class VotingImplementsConsensus(Voting):
    @refines(Consensus())
    def implements_consensus(self) -> Consensus:
        return Consensus(chosen=self.chosen())


class PaxosImplementsVoting(Paxos):
    @refines(lambda self: Voting(ballots=self.ballots))
    def implements_voting(self) -> Voting:
        votes = frozenset((m[1], *m[2]) for m in self.sent if m[0] == "2b")
        return Voting(ballots=self.ballots, votes=votes, below=self.promised)
