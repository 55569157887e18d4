"""Leases, and the keys that end with them."""

from __future__ import annotations

import pytest

from quorate import Code, Item, WriteResult
from quorate.service.api import messages
from quorate.service.api.messages import (
    Delete,
    Grant,
    KeepAlive,
    Put,
    Revoke,
    TimeToLive,
)
from quorate.service.store.log_entry import Entry, Stamp
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import first_write
from support.service.results import changed, granted, unmet
from support.service.store.machines import (
    advance,
    keys,
    opened,
    page,
    reloaded,
    run,
    with_users,
    write,
)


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


def test_only_its_owner_and_an_administrator_can_use_a_lease() -> None:
    store = with_users()
    run(store, Grant(100), user="alice")
    for command in KeepAlive(1), TimeToLive(1), Revoke(1):
        assert run(store, command, user="bob") is Code.PERMISSION_DENIED
    assert all(run(store, KeepAlive(1), user=user).succeeded for user in ("alice", "root", ""))


def test_a_chosen_id_is_granted_once_and_renewed_only_by_etcd_clients() -> None:
    store = StateMachine()
    assert run(store, Grant(100, id=7), Grant(100, id=7)) is Code.LEASE_EXISTS
    assert run(store, KeepAlive(7)) == unmet(0)
    assert run(store, KeepAlive(7, etcd_client=True)).granted_ms == 100


def test_the_time_to_live_comes_with_the_keys_on_request(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "PAGE_BYTES", 1)
    store = StateMachine()
    run(store, Grant(100), Put(b"a", b"value", 1))
    advance(store, 30)
    assert run(store, TimeToLive(1)) == WriteResult(True, 1, ttl_ms=70, granted_ms=100)
    assert run(store, TimeToLive(1, keys=True)).previous == (Item(b"a", b"", 1, 1, 1, 1),)
    assert run(store, Put(b"b", b"", 1), TimeToLive(1, keys=True)) is Code.TOO_MANY_KEYS
    assert run(store, TimeToLive(2)) == unmet(2)


def test_leases_keep_their_remaining_time_when_the_clock_is_set() -> None:
    store = StateMachine()
    run(store, Grant(100))
    store.set_clock(5_000)
    assert (store.now_ms, store.leases.next_expiry_ms) == (5_000, 5_100)


def test_an_entry_that_was_decided_in_another_slot_does_not_advance_the_time() -> None:
    store = StateMachine()
    stamp = Stamp(store.slot, clock=1)
    store.apply(Entry(1, 1, 10, [], stamp=stamp))
    late = Stamp(store.slot + 1, clock=2)
    store.apply(Entry(1, 2, 20, [], stamp=late))
    assert (store.now_ms, store.stamp) == (10, stamp)
    store.apply(Entry(1, 3, 20, [first_write()], stamp=late))  # it may renew leases
    assert (store.now_ms, store.stamp) == (10, Stamp())
