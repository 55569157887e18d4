"""What the store charges to each user, and what a user over its quota can still do."""

import itertools
import random
from typing import Any
from unittest import mock

import pytest

from quorate import Code, RequestFailed
from quorate.store.api import key_layout, limits
from quorate.store.api import messages as m
from quorate.store.api.users import Role, User
from quorate.store.replication.pbft import state_tree
from quorate.store.state import sessions, state_machine
from quorate.store.state.log_entry import Entry, EntryKind
from quorate.store.state.quotas import compaction_reserve
from quorate.store.state.rules import IDLE_MS, LOCK_RESERVE_BYTES, SESSION_RESERVE_BYTES
from quorate.store.state.state_machine import StateMachine
from support.store.state.machines import advance, encoded, reloaded

QUOTA = 100_000
DAY_MS = 86_400_000
LARGE = bytes(QUOTA)


class Store:
    """A store with the administrator root, and the users alice and bob, who share a role."""

    def __init__(self) -> None:
        self.machine = StateMachine()
        self._ids = itertools.count(1_000)
        self.machine.users.apply(m.AdoptRootToken("0" * 64))
        self.run("root", m.SetRole(Role("app")), m.SetQuota("app", QUOTA))
        self.run("root", *(m.SetUser(User(name, ("app",))) for name in ("alice", "bob")))

    def send(self, user: str, session: int, first: int, *commands: Any, floor: int = 1) -> Any:
        """The results of a batch, or the code that rejects it. The user "" is anonymous."""
        machine = self.machine
        callers = [machine.users.caller(user)] if user else []
        batch = m.Write(session, first, floor, 0, list(commands))
        (outcome,) = machine.apply(Entry(1, 0, 0, [batch], callers=callers))
        return outcome.code if isinstance(outcome, RequestFailed) else outcome

    def run(self, user: str, *commands: Any) -> Any:
        """The result of the last command, in a new session."""
        outcome = self.send(user, next(self._ids), 1, m.OpenSession(), *commands)
        return outcome if isinstance(outcome, Code) else outcome[-1]

    def fill_sessions(self, user: str) -> None:
        assert self.run(user, *[m.KeepAlive(1)] * 19_999) is Code.OVERLOADED


@pytest.mark.parametrize(("user", "has_room"), [("", False), ("alice", False), ("bob", True)])
def test_in_a_full_store_the_sessions_of_each_user_have_a_reserve(
    monkeypatch: pytest.MonkeyPatch, user: str, has_room: bool
) -> None:
    """Without authentication, all sessions share one reserve."""
    monkeypatch.setattr(state_machine, "SESSION_RESERVE_BYTES", 5_000)
    store = Store()
    store.run("alice", *[m.KeepAlive(1)] * 100)
    store.machine.quota_bytes = 0
    store.run(user)
    assert store.machine.has_room_for_sessions() == has_room


def test_idle_sessions_are_evicted_only_from_a_full_store(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(state_machine, "SESSION_RESERVE_BYTES", 0)
    store = Store()
    advance(store.machine, IDLE_MS)
    store.run("root")
    assert not store.machine.sessions.has_evicted
    store.machine.quota_bytes = 0
    store.run("root")
    assert store.machine.sessions.has_evicted


def test_a_user_over_its_quota_can_free_memory_and_the_others_go_on() -> None:
    store = Store()
    lease = store.run("alice", m.Grant(DAY_MS)).lease
    assert store.run("alice", m.Put(b"a", LARGE)).succeeded
    for put in m.Put(b"b", b""), m.Put(b"b", b"", lease), m.Txn([], [m.Put(b"b", b"")]):
        assert store.run("alice", put) is Code.QUOTA_EXCEEDED
    assert store.run("bob", m.Put(b"b", b"")).succeeded
    assert store.run("root", m.Put(b"c", LARGE), m.Put(b"d", LARGE)).succeeded
    assert store.run("alice", m.Put(b"quorate/locks/a", b"", lease)).succeeded
    for command in m.KeepAlive(lease), m.Revoke(lease), m.Delete(b"a"), m.Put(b"b", b""):
        assert store.run("alice", command).succeeded
    store.machine.check_invariants()


def test_objects_decisions_and_messages_do_not_use_the_reserve_for_locks() -> None:
    store = Store()
    lease = store.run("alice", m.Grant(DAY_MS)).lease
    assert store.run("alice", m.Put(b"a", LARGE)).succeeded
    group = key_layout.GROUPS_PREFIX + b"chat/"
    for key in (
        key_layout.OBJECTS_PREFIX + b"a",
        key_layout.PROPOSALS_PREFIX + b"a",
        group + key_layout.batch_suffix(lease),
    ):
        assert store.run("alice", m.Put(key, b"", lease)) is Code.QUOTA_EXCEEDED
    assert store.run("alice", m.Put(group + b"member", b"", lease)).succeeded


def test_a_key_is_charged_to_its_last_writer() -> None:
    store = Store()
    store.run("alice", m.Put(b"a", LARGE))
    store.run("bob", m.Put(b"a", b"", keep_value=True))
    assert store.machine.used_bytes_of("alice") == 0
    assert store.machine.used_bytes_of("bob") == store.machine.used_bytes > QUOTA


def test_the_largest_quota_of_the_roles_counts_and_the_default_follows_the_store() -> None:
    store = Store()
    quota_of = store.machine.quota_of
    store.run("root", m.SetRole(Role("big")), m.SetUser(User("bob", ("app", "big"))))
    assert quota_of("bob") == QUOTA
    store.run("root", m.SetQuota("big", 2 * QUOTA), m.SetRole(Role("big")))
    assert (quota_of("alice"), quota_of("bob"), quota_of("root")) == (QUOTA, 2 * QUOTA, None)
    store.run("root", m.RemoveRole("big"), m.SetQuota("app", None))
    assert quota_of("bob") == 128 << 20
    store.run("root", m.SetLimits(quota_bytes=16 << 20))
    assert quota_of("bob") == 4 << 20
    assert store.run("root", m.SetQuota("big", 1)) is Code.UNKNOWN_ROLE
    store.machine.check_invariants()


HOARDS = {
    "results": [m.KeepAlive(1)] * 5_000,
    "sessions": [],
    "leases": [m.Grant(DAY_MS)] * 1_000,
    "previous values": [m.Txn([], [m.Range(b"", b"")])] * 2,
    "nested results": [m.Txn([], [m.Txn([], [])] * 2_000)],
}


@pytest.mark.parametrize("user", ["alice", ""])
@pytest.mark.parametrize("hoard", HOARDS)
def test_all_that_a_user_can_leave_behind_is_bounded(hoard: str, user: str) -> None:
    store = Store()
    machine = store.machine
    store.run("root", m.Put(b"large", LARGE))
    if not user:
        store.run("root", m.SetLimits(quota_bytes=2 * QUOTA))
    before = machine.sessions.memory_bytes + machine.leases.memory_bytes
    for _ in range(3_000 if hoard == "sessions" else 40):
        last = store.run(user, *HOARDS[hoard])
    assert last is (Code.QUOTA_EXCEEDED if user else Code.OVERLOADED)
    held = machine.sessions.memory_bytes + machine.leases.memory_bytes - before
    reserve = LOCK_RESERVE_BYTES if user else state_machine.RESERVE_BYTES
    reserve += compaction_reserve(QUOTA)
    assert held < SESSION_RESERVE_BYTES + 6 * QUOTA + (reserve if hoard == "leases" else 0)
    assert machine.used_bytes > 2 * QUOTA  # the store's quota sees it, too
    assert not user or store.run("bob", m.Put(b"b", b"")).succeeded
    machine.check_invariants()


def test_a_session_without_room_keeps_its_results_and_continues_slowly() -> None:
    store = Store()
    (_, put) = store.send("alice", 1, 1, m.OpenSession(), m.Put(b"a", b""))
    store.fill_sessions("alice")
    store.run("root", m.SetQuota("app", 0))
    assert store.send("alice", 1, 2, m.Put(b"a", b"")) == [put]
    commands = [m.Delete(b"a", previous=True), *[m.NoOp()] * 4]
    first, *_, fourth, fifth = store.send("alice", 1, 3, *commands, floor=3)
    assert (len(first.previous), fourth, fifth) == (1, Code.ABANDONED, Code.OVERLOADED)
    (again,) = store.send("alice", 1, 3, commands[0], floor=3)
    assert (again.truncated, again.revision) == (True, first.revision)
    assert store.send("alice", 1, 7, m.NoOp(), floor=7) == [Code.ABANDONED]


def test_only_idle_sessions_are_evicted_to_make_room() -> None:
    store = Store()
    store.fill_sessions("alice")
    advance(store.machine, IDLE_MS - 1)
    assert store.run("alice") is Code.QUOTA_EXCEEDED
    advance(store.machine, IDLE_MS)
    assert store.run("alice", m.Put(b"a", b"")).succeeded
    assert reloaded(store.machine).sessions.has_evicted


def test_a_user_who_fills_the_table_of_sessions_keeps_nobody_else_out(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 250)
    store = Store()
    store.run("root", m.SetQuota("app", 1 << 30))
    assert [store.run("alice") for _ in range(2_500)][-1] is Code.OVERLOADED
    assert store.run("bob").succeeded


def test_removing_a_user_frees_all_but_its_keys_and_their_leases() -> None:
    store = Store()
    machine = store.machine
    store.run("alice", m.Put(b"a", b""), m.Put(b"b", b"", ttl_ms=DAY_MS), m.Grant(DAY_MS))
    store.run("bob", m.Grant(DAY_MS))
    store.fill_sessions("alice")
    store.run("root", m.RemoveUser("alice"))
    assert machine.sessions.memory_bytes < 10_000
    assert (len(machine.keyspace), machine.leases.counts) == (2, {"alice": 1, "bob": 1})
    usage: Any = machine.read(m.ListUsage())
    assert [it.user for it in usage if it.is_removed] == ["alice"]
    machine.check_invariants()
    advance(machine, IDLE_MS)
    store.run("bob")
    assert len(machine.sessions) == 1


def test_a_user_who_is_created_again_cannot_repeat_a_write() -> None:
    store = Store()
    batch = m.OpenSession(), m.Put(b"a", b"")
    store.send("alice", 1, 1, *batch)
    store.run("root", m.RemoveUser("alice"), m.SetUser(User("alice")))
    advance(store.machine, IDLE_MS - 1, kind=EntryKind.PURGE_SESSIONS)
    assert store.send("alice", 1, 1, *batch) is Code.SESSION_EXPIRED


def test_no_part_of_a_snapshot_outgrows_a_frame() -> None:
    store = Store()
    prefixes = tuple(b"%d" % number * 1_000 for number in range(100, 200))
    store.run("root", *(m.SetRole(Role(f"role{number}", prefixes)) for number in range(16)))
    store.run("root", m.Put(b"large", bytes(500_000)))
    for _ in range(12):
        store.run("root", m.Txn([], [m.Range(b"", b"")]))
        store.run("root", *[m.KeepAlive(1)] * 3_000)
    machine = store.machine
    tree = state_tree.StateTree(StateMachine())
    with machine.snapshot() as snapshot:
        tree.install(state_tree.tree_of(*snapshot))
    header, chunks = state_tree.snapshot_of(tree.tree)
    of_tree = [state_machine.encode(part) for part in (header, *chunks)]
    assert max(map(len, encoded(machine) + of_tree)) < limits.FRAME_BYTES_MAX // 4
    records = state_tree.difference(state_tree.EMPTY, tree.tree)
    assert max(len(it.piece()) for _, _, it in records if it) < limits.FRAME_BYTES_MAX // 4
    assert encoded(reloaded(machine)) == encoded(machine)
    assert tree.refresh().digest == state_tree.tree_of(*state_tree.snapshot_of(tree.tree)).digest


@pytest.mark.parametrize("seed", range(4))
def test_usage_equals_a_recount_and_survives_snapshots_and_checkpoints(
    seed: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sessions, "DETAILS_BYTES_MAX", 50_000)
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 20)
    choose = random.Random(seed).choice
    store = Store()
    machine = store.machine
    with machine.snapshot() as snapshot:
        first = state_tree.tree_of(*snapshot)
    tree = state_tree.StateTree(machine)
    tree.install(first)
    other = StateMachine()
    follower = state_tree.StateTree(other)
    for step in range(1, 201):
        key = choose([b"a", b"b", b"c", b"d"])
        value = bytes(choose([0, 40_000]))
        user = choose(["alice", "bob", "root", ""])
        commands = [
            m.Put(key, value, previous=choose([True, False])),
            m.Put(key, value, ttl_ms=IDLE_MS),
            m.Delete(key, previous=True),
            m.Grant(IDLE_MS),
            m.CloseSession(),
        ]
        store.run(user, choose(commands), choose(commands))
        if step % 20 == 0:
            store.run("root", m.RemoveUser("bob"), m.SetUser(User("bob", ("app",))))
            advance(machine, machine.now_ms + IDLE_MS // 2)
            machine.check_invariants()
            follower.install(tree.refresh())
            for copy in reloaded(machine), other:
                assert copy.read(m.ListUsage()) == machine.read(m.ListUsage())
            with machine.snapshot() as snapshot:
                assert state_tree.tree_of(*snapshot).digest == tree.tree.digest
    for _, _, record in state_tree.difference(state_tree.EMPTY, tree.tree):
        assert record is not None
        assert state_tree.read_record(record.piece(), record.digest).value == record.value


def limited_store(user: str) -> tuple[Store, Code]:
    """Return a store in which the user's quota or the store's is used up, and its error code."""
    store = Store()
    if user == "root":
        store.run("root", m.SetLimits(quota_bytes=QUOTA))
    store.run(user, m.Put(b"ballast", LARGE))
    return store, Code.STORE_FULL if user == "root" else Code.QUOTA_EXCEEDED


@pytest.mark.parametrize("user", ["root", "alice"])
@pytest.mark.parametrize("path", [b"snapshots/01/02", b"log/head", b"anything"])
@pytest.mark.parametrize("reserve", m.Reserve)
def test_beyond_a_quota_an_object_may_write_only_if_it_asks_for_a_reserve(
    user: str, path: bytes, reserve: m.Reserve
) -> None:
    store, code = limited_store(user)
    result = store.run(user, m.Put(b"quorate/objects/a/" + path, b"x", reserve=reserve))
    assert result is code if reserve is m.Reserve.NONE else result.succeeded


def large_put(number: int, reserve: m.Reserve) -> m.Put:
    return m.Put(b"quorate/objects/a/%d" % number, LARGE, reserve=reserve)


@pytest.mark.parametrize("user", ["root", "alice"])
def test_compaction_has_a_limit_and_leaves_the_reserve_of_the_locks(user: str) -> None:
    store, code = limited_store(user)
    parts = [store.run(user, large_put(n, m.Reserve.COMPACTION)) for n in range(14)]
    assert parts.index(code) == compaction_reserve(QUOTA) // QUOTA + 1
    assert store.run(user, m.Put(b"quorate/jobs/a", b"")).succeeded
    assert not isinstance(store.run(user, m.Grant(1000)), Code)


@pytest.mark.parametrize("user", ["root", "alice"])
def test_calls_that_shrink_an_object_leave_room_for_its_snapshot(user: str) -> None:
    store, code = limited_store(user)
    assert [store.run(user, large_put(n, m.Reserve.SHRINKING)) for n in range(14)][-1] is code
    assert store.run(user, large_put(14, m.Reserve.COMPACTION)).succeeded


def test_the_reserve_for_compaction_is_twice_the_quota_within_bounds() -> None:
    assert [compaction_reserve(mib << 20) >> 20 for mib in (0, 10, 4096)] == [1, 21, 256]


def test_the_reserve_for_compaction_fits_into_the_memory_of_the_replicas() -> None:
    assert [compaction_reserve(mib << 20, 40 << 20) >> 20 for mib in (10, 30, 40)] == [21, 30, 20]
    assert compaction_reserve(300 << 20, 300 << 20) == 64 << 20


@pytest.mark.parametrize("user", ["root", "alice"])
def test_puts_of_data_report_low_space_above_half_of_a_quota(user: str) -> None:
    store, _ = limited_store(user)
    put = m.Put(b"a", b"")
    for share in 0.45, 0.55:
        store.run(user, m.Delete(b"ballast"), m.Put(b"ballast", bytes(int(share * QUOTA))))
        for command in put, m.Txn([], [put]):
            assert store.run(user, command).is_space_low == (share > 0.5)
        space: Any = store.machine.read(m.GetSpace(user=user))
        assert space.used_share == pytest.approx(share, abs=0.02)
        assert space.free_bytes / QUOTA == pytest.approx(1 - share, abs=0.02)
        assert not store.run(user, m.Put(b"quorate/jobs/a", b"")).is_space_low


def test_keys_belong_to_the_user_who_is_charged_most_and_then_to_administrators() -> None:
    def is_own(user: str) -> bool:
        space: Any = store.machine.read(m.GetSpace(b"a/", user))
        return bool(space.is_own)

    store, users = Store(), ("alice", "bob", "root")
    store.run("alice", m.Put(b"a/2", LARGE))
    store.run("bob", m.Put(b"a/1", b""), m.Put(b"a/3", b""))
    assert list(filter(is_own, users)) == ["alice"]
    store.run("root", m.RemoveUser("alice"))
    assert list(filter(is_own, users[1:])) == ["root"]


@pytest.mark.parametrize(("share", "key"), [(0.45, b"quorate/jobs/a"), (0.55, b"a")])
def test_a_plain_put_that_has_room_needs_no_planning(share: float, key: bytes) -> None:
    store = Store()
    store.run("alice", m.Put(b"ballast", bytes(int(share * QUOTA))))
    with mock.patch.object(state_machine, "TxnExecution", side_effect=AssertionError):
        assert store.run("alice", m.Put(key, b"")).succeeded
