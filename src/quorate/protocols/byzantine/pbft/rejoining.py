"""When a replica whose disk has forgotten its votes may vote again.

Such a replica *abstains*: it follows the others, but signs no view change and casts no vote. It
asks the voting replicas how far they are, and waits for a stable checkpoint that is two windows
beyond their *progress reports*. By then, nothing that its former disk has sent can count any more.

No paper has these rules. docs/explanation/pbft-safety.md argues that they are safe.
"""

from collections.abc import Mapping

from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Group
from quorate.protocols.byzantine.pbft.replica import Replica

PROGRESS_MAX = 1 << 62
"""A higher report counts as this one, so that the resulting checkpoint fits into a message."""


def progress_of(replica: Replica) -> int:
    """Return the last batch that a replica has prepared or executed."""
    # A replica that the primary leaves out executes forwarded batches without preparing any.
    return max(replica.stable_seq, replica.state.seq, max(replica.prepared, default=0))


def deciding_reporter(group: Group, reports: Mapping[NodeId, int]) -> NodeId | None:
    """Return the replica with the highest report in the quorum whose reports are lowest.

    Returns None if the reports are too few for a quorum.
    """
    # Every quorum has a correct replica that has prepared the former disk's stable checkpoint, but
    # perhaps only one. If the highest report were left out as possibly false, the faulty r1 and the
    # lagging r4 could both report 0, and r3's new disk would vote where its former disk has voted.
    ascending = sorted(reports, key=lambda node: (reports[node], node))
    for count, node in enumerate(ascending, 1):
        if group.strong.won(frozenset(ascending[:count])):
            return node
    return None


def voting_checkpoint(group: Group, report: int) -> int:
    """Return the stable checkpoint from which a replica votes again, for the deciding report."""
    # The former disk has voted up to one window beyond the report, and its view changes count for
    # views that start up to there. A quorum that votes beyond a second window has moved its stable
    # checkpoints past that point. After only one window, the faulty r2 could still start a view
    # from a view change of r3's former disk, and so without a batch that the new disk has prepared.
    horizon = min(report, PROGRESS_MAX) + 2 * group.window
    return (horizon // group.interval + 1) * group.interval
