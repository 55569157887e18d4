"""For each promise of a group, a change to the shipped code that breaks it."""

from collections import OrderedDict
from typing import Any

from msgspec.structs import replace

from quorate.recipes.groups.inbox import Inbox
from quorate.recipes.groups.incarnation import Incarnation, MessageBatch
from quorate.recipes.groups.sender import Sender
from quorate.recipes.keys.lease import LeasedKey
from support.system.patches import Patch, nothing


def _around(owner: type, name: str, wrapper: Any) -> Patch:
    return owner, name, lambda real: lambda *args, **options: wrapper(real, *args, **options)


def _sends_the_newest_first(real: Any, sender: Sender) -> bytes:
    sender._queue = OrderedDict(reversed(sender._queue.items()))
    return real(sender)


def _reads_the_newest_batch_first(real: Any, inbox: Inbox) -> None:
    if all(isinstance(entry, MessageBatch) for entry in inbox._unread):
        inbox._unread.rotate()
    real(inbox)


def _drops_unread_batches_of_leavers(real: Any, inbox: Inbox, entry: Any) -> None:
    for unread in list(inbox._unread):
        if isinstance(unread, MessageBatch) and unread.sender in getattr(entry, "left", ()):
            inbox._unread.remove(unread)
    real(inbox, entry)


def _acknowledges_before_writing(real: Any, sender: Sender, *args: Any) -> Any:
    for outcome in sender._batch:
        outcome.set_result(None)
    return real(sender, *args)


def _joins_without_a_trace(real: Any, lease: LeasedKey, prefix: bytes, info: bytes, *_: Any) -> Any:
    return real(lease, prefix, info)


def _hides_who_left(real: Any, *args: Any) -> Any:
    return (view := real(*args)) and replace(view, left=())


MUTANTS: dict[str, Patch] = {
    "no duplication": _around(Incarnation, "_is_next", lambda _, self, number: self._is_member()),
    "no creation": _around(
        Sender, "abandon", lambda real, *args, **_: real(*args, has_seen_removal=True)
    ),
    "fifo order": _around(Sender, "_take_batch", _sends_the_newest_first),
    "causal order": _around(Inbox, "_advance", _reads_the_newest_batch_first),
    "uniform total order": (Incarnation, "_require_no_gap", nothing),
    "a member that misses an event is told": _around(LeasedKey, "begin", _joins_without_a_trace),
    "uniform agreement": _around(Inbox, "add", _drops_unread_batches_of_leavers),
    "virtual synchrony": (Inbox, "add_exclusion", nothing),
    "view agreement": _around(Incarnation, "_read_members", lambda real, self, _: real(self, None)),
    "a view names its changes": _around(Incarnation, "_next_view", _hides_who_left),
    "acknowledged messages are delivered": _around(Sender, "_write", _acknowledges_before_writing),
}
"""By the name of the property that must catch the mutant."""
