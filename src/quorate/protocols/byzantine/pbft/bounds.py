"""The largest messages that a correct replica can send. A replica ignores any larger one.

The work and the memory for a message must be bounded by the configuration, and never by a number or
a length that the sender has chosen. Otherwise a faulty replica could stall the others with one
message, or pad a message that they pass on until theirs exceed a frame. No limit may be lower than
what a correct replica sends, or a view change could be rejected each time that it is repeated.
"""

from collections.abc import Iterable
from typing import Any

from quorate.kernel import Authenticated, Message, Signed
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Commit,
    Decision,
    Group,
    MissingBatch,
    NewView,
    Prepare,
    PrePrepare,
    Read,
    Request,
    State,
    Status,
    ViewChange,
    ViewChangeAck,
    ViewStart,
    ViewStarted,
)
from quorate.protocols.byzantine.pbft.state import (
    BATCH_BYTES_SOFT,
    BATCH_MAX,
    EACH_BYTES_MIN,
    LATEST_BYTES_MAX,
    Batch,
    Sealed,
    Stamp,
)

OPERATION_BYTES_MAX = 4 << 20
"""The maximum size of a request. No primary could order a request that is too large for a
pre-prepare, so the backups would replace one primary after the other."""
DIGEST_BYTES_MAX = 64
"""The size of the longest digest of BLAKE2b. A digest that is merely wrong matches no other."""
TEXT_LENGTH_MAX = 256
"""The maximum length of a client's name, and of the settings in a stamp."""
PROPOSALS_MAX = 16
"""For how many different batches a replica remembers its votes at one sequence number.

Each failed view may add a batch, so without this limit a view change would have no largest size.
"""
PARKED_BYTES_MAX = 32 << 20
"""How many bytes of batches a backup keeps until it can verify them: a pipeline of the largest."""


def elements_max(group: Group) -> int:
    """Return a limit for the msgpack elements of a message, which is checked before decoding.

    The largest message is a new view. It has a view change of each replica, with one prepared and
    `PROPOSALS_MAX` pre-prepared votes for each batch of the window. A vote has seven elements, and
    an eighth leaves room for everything else.
    """
    return 8 * (1 + PROPOSALS_MAX) * group.window * len(group.nodes)


def is_bounded(group: Group, message: Message) -> bool:
    """Return whether no part of a message is larger than a correct node would make it.

    Each list is measured before its elements are, so the check itself takes bounded time.
    """
    match message:
        case Prepare() | Commit() | Checkpoint() | ViewChangeAck():
            return len(message.digest) <= DIGEST_BYTES_MAX
        case Request():
            return _is_request(group, message.sealed)
        case PrePrepare() | MissingBatch() | Decision():
            return _is_batch(group, message.batch, message.stamp)
        case Read():
            return len(message.op) <= OPERATION_BYTES_MAX
        case Status():
            return len(message.missing) <= group.window and _are_digests(message.missing)
        case State():
            return len(message.snapshot.latest) <= LATEST_BYTES_MAX // EACH_BYTES_MIN
        case ViewChange():
            return _is_view_change(group, message)
        case ViewStarted():
            return _is_view_start(group, message.view_start)
        case NewView():
            return (
                len(message.votes) <= len(group.nodes)
                and _is_view_start(group, message.view_start)
                and all(_is_view_change(group, vote) for vote in message.votes)
            )
    return True


def _are_digests(digests: Iterable[bytes]) -> bool:
    return max(map(len, digests), default=0) <= DIGEST_BYTES_MAX


def _is_seal(group: Group, sealed: Signed[Any] | Authenticated[Any]) -> bool:
    """Return whether a seal is a signature, or has MACs for replicas only."""
    if isinstance(sealed, Signed):
        return True
    return len(sealed.receivers) <= len(group.nodes) and {*sealed.receivers} <= {*group.nodes}


def _is_request(group: Group, sealed: Sealed) -> bool:
    operation = sealed.content
    return (
        len(operation.op) <= OPERATION_BYTES_MAX
        and max(len(operation.client), len(sealed.author)) <= TEXT_LENGTH_MAX
        and _is_seal(group, sealed)
    )


def _is_batch(group: Group, batch: Batch, stamp: Stamp | None) -> bool:
    """Return whether `batch_of` can have formed a batch."""
    return (
        len(batch) <= BATCH_MAX
        and sum([len(sealed.content.op) for sealed in batch[:-1]]) <= BATCH_BYTES_SOFT
        and all(_is_request(group, sealed) for sealed in batch)
        and (stamp is None or len(stamp.settings) <= TEXT_LENGTH_MAX)
    )


def _is_view_change(group: Group, message: ViewChange) -> bool:
    body = message.sealed.content
    return (
        message.sealed.author in group.nodes
        and _is_seal(group, message.sealed)
        and len(body.checkpoints) <= group.checkpoints_per_window + 1  # with the stable one
        and len(body.prepared) <= group.window
        and len(body.pre_prepared) <= PROPOSALS_MAX * group.window
        and _are_digests([digest for _, digest in body.checkpoints])
        and _are_digests([vote.digest for _, vote in (*body.prepared, *body.pre_prepared)])
    )


def _is_view_start(group: Group, start: ViewStart) -> bool:
    return len(start.digests) <= group.window and _are_digests((start.checkpoint, *start.digests))
