"""Tentative execution: a replica replies as soon as a batch is prepared, one message delay early.

A client waits for a quorum of tentative replies, which proves that every later view includes its
request. The results are computed without changing the state, so nothing has to be rolled back. That
works only for the built-in counter, whose state is a value; the Quorate service does not use it.

Source: Castro and Liskov, TOCS 20(4) 2002, section 5.1.2.
"""

from quorate.kernel import Context
from quorate.properties.replication import Performed, Tried
from quorate.protocols.byzantine.pbft.messages import Reply
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.protocols.byzantine.pbft.state import Vote


class TentativeReplica(Replica):
    """A replica that replies to a prepared batch before the batch is committed."""

    tentative: tuple[int, Vote] | None = None  # the last batch that got tentative replies

    def advance(self, ctx: Context, seq: int) -> None:
        super().advance(ctx, seq)
        self.reply_tentatively(ctx)

    def reply_tentatively(self, ctx: Context) -> None:
        """Reply to a batch that is prepared in this view, if all earlier ones are committed."""
        seq = self.state.seq + 1
        vote = self.prepared.get(seq)
        if vote is None or vote.view != self.view or vote.digest not in self.batches:
            return
        if self.tentative == (seq, vote):
            return
        self.tentative = seq, vote
        fresh = self.state.fresh(self.batches[vote.digest])
        for done in self.state.after(fresh, (), b"")[1]:
            ctx.output(Tried(done.client, done.timestamp, done.result))
            ctx.send(done.client, Reply(self.view, done.timestamp, done.result, True))

    def announce(self, ctx: Context, done: tuple[Performed, ...]) -> None:
        if self.tentative != (self.state.seq, self.prepared.get(self.state.seq)):
            return super().announce(ctx, done)
        for output in done:  # the clients have their replies already
            ctx.output(output)
