"""Leases, and the keys that end with them."""

from __future__ import annotations

import pytest

from quorate.service.api.messages import (
    Grant,
    KeepAlive,
    Put,
    PutLeased,
    Revoke,
)
from service.results import DONE, UNMET, changed, granted
from service.store.machines import advance, keys, opened, page, write


def test_keys_end_with_their_lease_and_a_lease_with_its_timeout() -> None:
    store = opened()
    asked = (Grant(100), Grant(100), PutLeased(b"a", b"", 1), PutLeased(b"b", b"", 2))
    assert write(store, 2, *asked) == [granted(1), granted(2), changed(1), changed(2)]
    advance(store, 60)
    assert write(store, 6, KeepAlive(2)) == [DONE]
    advance(store, 100)
    assert keys(page(store)) == [b"b"]
    assert write(store, 7, KeepAlive(1), PutLeased(b"a", b"", 1), Revoke(1)) == [UNMET] * 3
    advance(store, 159)
    assert keys(page(store)) == [b"b"]
    assert write(store, 10, Revoke(2), Grant(100)) == [changed(4), granted(3)]
    assert page(store) == []
    assert store.revision == 4  # each removal has a revision


def test_a_lease_with_many_keys_ends_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every replica removes the keys at the same time. If that took long, no replica would lead."""

    class Keys(list[bytes]):
        def remove(self, key: bytes) -> None:
            raise AssertionError("searched a list of keys")

    store = opened()
    write(store, 2, Grant(100), *(PutLeased(bytes([n]), b"", 1) for n in range(9)), Put(b"x", b""))
    store.leases._leases[1].keys = Keys(store.leases._leases[1].keys)
    advance(store, 100)
    assert keys(page(store)) == [b"x"]


def test_a_key_that_is_overwritten_stays_when_the_lease_ends() -> None:
    store = opened()
    leased = (PutLeased(key, b"", 1) for key in (b"a", b"b", b"c"))
    write(store, 2, Grant(100), Grant(500), *leased, Put(b"a", b""), PutLeased(b"b", b"", 2))
    advance(store, 100)
    assert keys(page(store)) == [b"a", b"b"]
    advance(store, 500)
    assert keys(page(store)) == [b"a"]
