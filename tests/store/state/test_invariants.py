"""Each invariant of the store can fail, and a violation stops a replica."""

import asyncio
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate import AsyncClient, Code
from quorate.errors import ProtocolBug
from quorate.store.api.messages import Delete, Grant, Put, Revoke
from quorate.store.api.users import Token, User
from quorate.store.replication.invariant_checker import OBJECTS_PER_ENTRY, InvariantChecker
from quorate.store.state.keyspace import Keyspace
from quorate.store.state.state_machine import StateMachine
from support.simulator import World, run_seed, start_service
from support.store.fakes import paxos_leader
from support.store.state.machines import ME, advance, opened, reloaded, store_of, write
from support.system.simulated_pbft import SimulatedCluster

LEASE = 1
LOCK = b"quorate/locks/a"
Damage = Callable[[Any], object]


def populated() -> StateMachine:
    """A store at revision 4, with a lease, a history, a remembered result with items and a user."""
    store = opened()
    puts = Put(b"k", b"1"), Put(b"k", b"2", previous=True), Put(LOCK, b"", LEASE)
    write(store, 2, Grant(1000), *puts, Put(b"leased", b"", LEASE))
    store.users.users["ada"] = User("ada")
    store.users.user_versions["ada"] = 1
    return store


def add(part: Any, **amounts: int) -> None:
    for name, amount in amounts.items():
        setattr(part, name, getattr(part, name) + amount)


def renew_without_the_index(store: Any) -> None:
    store.leases._leases[LEASE] = replace(store.leases[LEASE], expires_ms=2000)


def set_item(store: Any, *item: Any) -> None:
    store.keyspace._items[b"k"] = item


def history(store: Any) -> Any:
    return store.keyspace.history


DAMAGE: dict[str, Damage] = {
    # Keys.
    "uncommitted revision": lambda it: it.keyspace.put(b"x", b""),
    "key missing from the order": lambda it: it.keyspace._items._list.remove(b"k"),
    "memory of keys": lambda it: add(it.keyspace, memory_bytes=1),
    "item from the future": lambda it: set_item(it, b"2", 1, 5, 2, 0),
    # Leases.
    "key with a dead lease": lambda it: it.leases.revoke(LEASE),
    "key that its lease does not list": lambda it: it.leases.detach(b"leased", LEASE),
    "expiry index": renew_without_the_index,
    "reserved keys": lambda it: it.leases._reserved_keys.clear(),
    "emptied lease": lambda it: it.leases._emptied.append(LEASE),
    "memory of leases": lambda it: add(it.leases, memory_bytes=1),
    # Sessions.
    "session from the future": lambda it: add(it.sessions._sessions[ME], used_ms=1),
    "result below the floor": lambda it: add(it.sessions._sessions[ME], floor=1),
    "remembered overload": lambda it: it.sessions._sessions[ME].results.update(
        {9: Code.OVERLOADED}
    ),
    "size of results": lambda it: add(it.sessions, _details_bytes=1),
    # Users.
    "token without a user": lambda it: it.users.tokens.update(a=Token("a", "bob")),
    "unknown role": lambda it: it.users.users.update(ada=User("ada", ("gone",))),
    "user without a version": lambda it: it.users.user_versions.clear(),
    # History.
    "compacted beyond the known": lambda it: add(history(it), compacted=2),
    "changes out of order": lambda it: history(it)._changes.append(history(it)._changes.pop(2)),
    "size of the history": lambda it: add(history(it), size_bytes=1),
    "history too long": lambda it: setattr(history(it), "changes_max", 3),
    "broken chain": lambda it: history(it)._changes.__setitem__(0, (b"k", None, 1, None)),
    "change that the history lacks": lambda it: set_item(it, b"3", 1, 2, 2, 0),
}


def violated_by(damage: Damage) -> str:
    store = populated()
    store.check_invariants()
    damage(store)
    with pytest.raises(ProtocolBug) as caught:
        store.check_invariants()
    return str(caught.value)


def test_each_kind_of_damage_violates_an_invariant_of_its_own() -> None:
    """If two shared one, a check could be deleted without a test failing."""
    violated = {name: violated_by(damage) for name, damage in DAMAGE.items()}
    assert len(set(violated.values())) == len(DAMAGE), violated


def test_a_lease_may_not_list_a_key_that_does_not_name_it() -> None:
    assert violated_by(lambda it: it.leases.attach(b"k", LEASE))


def test_a_restored_store_is_consistent() -> None:
    reloaded(populated()).check_invariants()


# The checks that real replicas make, too.


def test_a_renewed_lease_does_not_expire_by_a_stale_index() -> None:
    store = populated()
    renew_without_the_index(store)
    with pytest.raises(ProtocolBug):
        advance(store, 1000)
    assert store.keyspace.get(LOCK) is not None


def test_a_lease_that_lists_a_foreign_key_stops_the_store_when_it_ends() -> None:
    store = populated()
    store.leases.attach(b"k", LEASE)
    with pytest.raises(ProtocolBug):
        write(store, 7, Revoke(LEASE))


def test_a_key_is_not_attached_to_a_dead_lease() -> None:
    with pytest.raises(ProtocolBug):
        populated().leases.attach(b"k", LEASE + 1)


def test_a_write_that_leaves_its_revision_open_stops_the_store() -> None:
    store = populated()
    with mock.patch.object(Keyspace, "commit"), pytest.raises(ProtocolBug):
        write(store, 7, Put(b"k", b""))


@pytest.mark.parametrize("part", ["keyspace", "leases"])
def test_negative_memory_stops_the_store(part: str) -> None:
    store = populated()
    getattr(store, part).memory_bytes = 0
    with pytest.raises(ProtocolBug):
        write(store, 7, Delete(b"leased"))


# Simulations.


@pytest.mark.parametrize(("keys", "entries"), [(10, 1), (3 * OBJECTS_PER_ENTRY - 1, 3)])
@pytest.mark.parametrize("damage", ["memory of keys", "size of the history"])
def test_a_larger_store_is_checked_less_often(keys: int, entries: int, damage: str) -> None:
    store = store_of(keys)
    checker = InvariantChecker(store)
    for _ in range(entries):
        checker.after_entry()
    DAMAGE[damage](store)
    for _ in range(entries - 1):
        checker.after_entry()
    with pytest.raises(ProtocolBug):
        checker.after_entry()


def test_an_inconsistent_snapshot_stops_a_simulated_replica(tmp_path: Path) -> None:
    replicator, node = paxos_leader(tmp_path)
    replicator.invariants = InvariantChecker(replicator.machine)
    fetched = populated()
    DAMAGE["memory of keys"](fetched)
    with mock.patch.object(node, "fail", create=True) as fail:
        replicator._install(fetched)
    assert isinstance(fail.call_args.args[0], ProtocolBug)


async def write_under_paxos(world: World) -> None:
    async with AsyncClient(start_service(world)) as client:
        await client.put("k", "v")


async def write_under_pbft(world: World) -> None:
    async with AsyncClient(SimulatedCluster(world).members) as client:
        await client.put("k", "v")
        await asyncio.sleep(1)


@pytest.mark.parametrize("scenario", [write_under_paxos, write_under_pbft])
def test_a_violation_fails_a_simulation(scenario: Any) -> None:
    put = Keyspace.put

    def leaky_put(self: Keyspace, *args: Any) -> Any:
        self.memory_bytes += 1
        return put(self, *args)

    assert run_seed(scenario, 0).error is None
    with mock.patch.object(Keyspace, "put", leaky_put):
        error = run_seed(scenario, 0).error
    assert error is not None
    assert isinstance(error.__cause__, ProtocolBug)
