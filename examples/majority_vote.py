"""A naive vote: each node sends its vote to all others, and decides when at most one is missing.

Each of three nodes waits for two votes, its own included, so that one crash blocks nobody. This
cannot solve consensus (Fischer, Lynch and Paterson 1985), and `quorate flp` shows why:

    quorate flp examples/majority_vote.py --inputs votes=000,001,011,111
"""

from quorate.properties.consensus import Decided, Proposed, agreement, termination
from quorate.workbench import Actor, Context, Message, Network, NodeId, World


class Vote(Message, frozen=True):
    value: str


class Voter(Actor):
    others: tuple[NodeId, ...]
    vote: str
    heard: frozenset[tuple[NodeId, str]] = frozenset()
    decided: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Proposed(self.vote))
        ctx.broadcast(self.others, Vote(self.vote))

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        self.heard |= {(src, m.value)}
        if self.decided or len(self.heard) < len(self.others) - 1:
            return ctx.ignore("too early, or too late")
        votes = sorted([self.vote, *(value for _, value in self.heard)])
        self.decided = True
        ctx.output(Decided(max(votes, key=votes.count)))  # in a tie, the lower one


def world(votes: str = "001") -> World:
    """A node for each vote."""
    names = tuple(f"n{i}" for i in range(1, len(votes) + 1))
    voters = (
        Voter(me, tuple(name for name in names if name != me), vote)
        for me, vote in zip(names, votes, strict=True)
    )
    return World(
        processes=tuple(voters),
        properties=(agreement, termination),
        network=Network.MULTISET,
    )
