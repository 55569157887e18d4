"""Leases, and the keys that end with them."""

from __future__ import annotations

from quorate import Code
from quorate.service.api.messages import (
    Delete,
    Grant,
    KeepAlive,
    Put,
    Revoke,
)
from support.service.results import changed, granted, unmet
from support.service.store.machines import advance, keys, opened, page, reloaded, write


def test_keys_end_with_their_lease_and_a_lease_with_its_timeout() -> None:
    store = opened()
    asked = (Grant(100), Grant(100), Put(b"a", b"", 1), Put(b"b", b"", 2))
    assert write(store, 2, *asked) == [granted(1), granted(2), changed(1), changed(2)]
    advance(store, 60)
    assert write(store, 6, KeepAlive(2)) == [changed(2)]
    advance(store, 100)
    assert keys(page(store)) == [b"b"]
    assert write(store, 7, KeepAlive(1), Put(b"a", b"", 1), Revoke(1)) == [
        unmet(3),
        Code.LEASE_EXPIRED,
        unmet(3),
    ]
    advance(store, 159)
    assert keys(page(store)) == [b"b"]
    assert write(store, 10, Revoke(2), Grant(100)) == [changed(4), granted(3, 4)]
    assert page(store) == []
    assert store.revision == 4  # each lease that ended has a revision


def test_an_etcd_client_cannot_use_a_lease_while_it_has_a_reserved_key() -> None:
    store = opened()
    write(store, 2, Grant(100), Put(b"quorate/locks/a", b"", 1))
    store = reloaded(store)
    asked = (
        KeepAlive(1, etcd_client=True),
        Revoke(1, etcd_client=True),
        Put(b"a", b"", 1, etcd_client=True),
    )
    assert write(store, 4, *asked) == [Code.RESERVED_LEASE] * 3
    assert write(store, 7, Delete(b"quorate/locks/a"), Revoke(1, etcd_client=True))[1] == changed(2)


def test_the_keys_of_a_lease_end_in_one_revision() -> None:
    store = opened()
    write(store, 2, Grant(100), *(Put(bytes([n]), b"", 1) for n in range(9)), Put(b"x", b""))
    advance(store, 100)
    assert keys(page(store)) == [b"x"]
    assert store.revision == 11


def test_a_key_that_is_overwritten_stays_when_the_lease_ends() -> None:
    store = opened()
    leased = (Put(key, b"", 1) for key in (b"a", b"b", b"c"))
    write(store, 2, Grant(100), Grant(500), *leased, Put(b"a", b""), Put(b"b", b"", 2))
    advance(store, 100)
    assert keys(page(store)) == [b"a", b"b"]
    advance(store, 500)
    assert keys(page(store)) == [b"a"]
