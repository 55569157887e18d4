"""Four mistakes in `replicated_store` that were written after the last tuning of the search."""

from quorate.workbench import Context, NodeId
from quorate.workbench.labs.replicated_store import LAB
from support.workbench.labs.students.replicated_store import (
    Append,
    Appended,
    Replica,
    RequestVote,
    Vote,
)


class ClearsItsVoteAtAHeartbeat(Replica):
    """A message from the leader clears the vote, although the term stays the same."""

    def on_append(self, ctx: Context, src: NodeId, m: Append) -> None:
        super().on_append(ctx, src, m)
        if m.term == self.term:
            self.voted_for = None


class VotesForANewerOrLongerLog(Replica):
    """A longer log gets the vote even if its last term is older."""

    def is_up_to_date(self, m: RequestVote) -> bool:
        return super().is_up_to_date(m) or m.length > len(self.log)


class CountsOldVotes(Replica):
    """A candidate counts a vote from one of its earlier terms."""

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        super().on_vote(ctx, src, Vote(self.term))


class MatchesItsCurrentLog(Replica):
    """An acknowledgement also covers the entries that the leader has added in the meantime."""

    def on_appended(self, ctx: Context, src: NodeId, m: Appended) -> None:
        length = len(self.log) if m.is_success else m.length
        super().on_appended(ctx, src, Appended(m.term, m.is_success, length))


WORLDS = LAB.solution(replica=Replica)
