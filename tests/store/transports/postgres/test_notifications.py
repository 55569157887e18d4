"""A change notifies the watches of its key, and few others."""

from unittest import mock

import pytest

from quorate.store.api import framing, messages
from quorate.store.transports.postgres.notifications import (
    CHANNELS_MAX,
    EVERYONE,
    channel_of_range,
    channel_of_waiter,
    channels_of_keys,
    expected_keys,
    missed_channels,
)


@pytest.mark.parametrize(
    ("start", "end", "inside", "outside"),
    [
        (b"a/b", b"a/b\0", b"a/b", [b"a/c"]),
        (b"a/", b"a0", b"a/b/c", [b"b/c"]),
        (b"a/b/", b"a/d", b"a/c", [b"b/c"]),
        (b"a/", b"", b"z", []),
    ],
)
def test_a_watch_listens_to_the_narrowest_channel_that_covers_it(
    start: bytes, end: bytes, inside: bytes, outside: list[bytes]
) -> None:
    assert channel_of_range(start, end) in channels_of_keys([inside]) - channels_of_keys(outside)


def test_the_name_of_the_channel_of_all_keys_is_not_shared() -> None:
    assert channel_of_range(b"", b"") == "root"


def test_a_waiter_for_a_semaphore_hears_of_each_holder() -> None:
    watch = messages.QueueWatch(1, b"q/", b"q/3\0", 0, permits=2)
    assert channel_of_waiter(watch, b"q/1") in channels_of_keys([b"q/2"])


def test_an_entry_with_many_keys_notifies_everyone_once() -> None:
    assert channels_of_keys(b"%d" % n for n in range(4 * CHANNELS_MAX)) == {EVERYONE}
    assert not missed_channels([b"x"], [], {EVERYONE})


@pytest.mark.parametrize("sequential", [False, True])
def test_an_unexpected_key_is_notified_unless_it_has_joined_a_queue(sequential: bool) -> None:
    write = messages.Write(1, 1, 1, 0, [messages.Put(b"q/", b"", sequential=sequential)])
    assert bool(missed_channels([messages.sequential_key(b"q/", 1)], [write], ())) != sequential


def test_a_quiet_transaction_is_encoded_like_any_other_but_notifies_nobody() -> None:
    operations: list[messages.Operation] = [messages.Put(b"a", b""), messages.Delete(b"b")]
    operations.append(messages.Range(b"d", b"e"))
    quiet = messages.QuietTxn([], operations)
    assert framing.encode_body(quiet) == framing.encode_body(messages.Txn([], operations))
    write = messages.Write(1, 1, 1, 0, [quiet, messages.Put(b"c", b"")])
    assert list(expected_keys([write], mock.Mock())) == [b"c"]
    assert missed_channels([b"a", b"b", b"d"], [write], ()) == channels_of_keys([b"d"])
