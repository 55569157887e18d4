"""The format of the entries in a database's log.

During a deployment, two releases of Quorate apply the same log. A process stops at an entry that it
cannot decode, because its state would diverge if it skipped the entry. So a release may write a new
kind of entry, command or field only if the store's format includes it; see `api.store_format`.
"""

import enum

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.type_preparation import prepared
from quorate._version import __version__
from quorate.store.api.errors import IncompatibleVersion
from quorate.store.api.messages import StrictStruct, Write


class Action(enum.IntEnum):
    """What an entry does besides advancing the store's time."""

    WRITES = 0
    """Applies its batches. Without any, it only lets leases expire."""
    EPOCH_CHANGE = 1
    """Starts a new epoch, because earlier entries may have been lost. See `epochs`."""


class DatabaseEntry(StrictStruct, frozen=True):
    """An entry as its author writes it. The database adds the slot and the time.

    Attributes:
        action: What the entry does.
        release: The author's version of Quorate.
        seen_chain: The hash of the log as far as the author had applied it; 0 for none.
        seen_digest: The digest of the author's store at that point, which readers compare.
        batches: The writes.
        epoch: For an epoch change, the new epoch; for a resumption, the present one; otherwise 0.
        format: The newest format that the author can apply; 0 if it does not say.
    """

    action: Action
    release: tuple[int, ...]
    seen_chain: int = 0
    seen_digest: int = 0
    batches: list[Write] = msgspec.field(default_factory=list)
    epoch: int = 0
    format: int = 0


encode_entry = msgspec.msgpack.Encoder().encode
_decoder = msgspec.msgpack.Decoder(prepared(DatabaseEntry))


def decode_entry(data: bytes) -> DatabaseEntry:
    """Decode an entry. Raises IncompatibleVersion if this release does not know all of it."""
    try:
        return _decoder.decode(data)
    except DECODE_ERRORS as error:
        raise newer_log(f"an entry that this version cannot decode ({error})") from None


def newer_log(finding: str) -> IncompatibleVersion:
    """The error for a log that a newer release has written."""
    return IncompatibleVersion(
        f"the store's log has {finding}",
        f"a newer version of Quorate uses the store, so upgrade this program from {__version__}. "
        "If none does, the log is damaged: `quorate backup --partial` saves what precedes that",
    )
