"""The Merkle tree of a store: it covers all state, depends on nothing else, and costs little."""

import cProfile
import random
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate.store.api import messages
from quorate.store.api.messages import Delete, OpenSession, Put
from quorate.store.api.users import User
from quorate.store.replication.pbft import merkle, state_tree
from quorate.store.replication.pbft.merkle import InnerNode, Leaf
from quorate.store.replication.pbft.state_tree import StateTree, Table
from quorate.store.state import sessions
from quorate.store.state.log_entry import Stamp
from quorate.store.state.state_machine import Header, SnapshotChunk, StateMachine
from quorate.store.state.users import UserTable
from support.store.state.machines import advance, run, store_of, with_users, write


def tree_of(store: StateMachine) -> InnerNode:
    with store.snapshot() as snapshot:
        return state_tree.tree_of(*snapshot)


def chunks_of(store: StateMachine) -> list[SnapshotChunk]:
    """The chunks of a snapshot, with the leases sorted: their order is no part of the state."""
    with store.snapshot() as (_, chunks):
        return [replace(it, leases=sorted(it.leases, key=lambda lease: lease.id)) for it in chunks]


def command(draw: random.Random, store: StateMachine) -> messages.Command:
    key = b"%d" % draw.randrange(150)
    lease = store.leases.last_id - draw.randrange(3)
    choices: list[messages.Command] = [
        Put(key, draw.randbytes(4), previous=True),
        Put(key, b"brief", ttl_ms=draw.randrange(100, 5_000)),
        Put(key, b"leased", lease=max(lease, 1)),
        Delete(key),
        Delete(key, key + b"9"),
        messages.Grant(2_000),
        messages.KeepAlive(lease),
        messages.Revoke(lease),
        messages.Compact(max(store.revision - draw.randrange(100), 0), draw.random() < 0.5),
        messages.SetLimits(history_changes=draw.choice((50, 1_000))),
    ]
    return draw.choices(choices, (40, 10, 5, 10, 1, 3, 3, 1, 1, 1))[0]


@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=pytest.mark.nightly) for seed in range(1, 30))]
)
def test_a_tree_follows_its_store_and_gives_another_store_the_same_state(seed: int) -> None:
    draw = random.Random(seed)
    store = StateMachine()
    copy = StateMachine()
    followed = StateTree(store)
    copied = StateTree(copy)
    numbers = dict.fromkeys(range(1, 6), 1)
    for _ in range(30):
        for _ in range(draw.randrange(10)):
            session = draw.choice(list(numbers))
            first = numbers[session]
            commands = [OpenSession()] if first == 1 else [command(draw, store) for _ in range(8)]
            write(store, first, *commands, session=session, floor=first)
            numbers[session] += len(commands)
            advance(store, store.now_ms + 50)
        tree = followed.refresh()
        assert tree.digest == tree_of(store).digest
        copied.install(tree)
        assert tree_of(copy).digest == tree.digest
        assert copy.header() == store.header()
        assert copy.sessions.snapshot() == store.sessions.snapshot()
        assert copy.read(messages.Info()) == store.read(messages.Info())
        assert copy.keyspace.history.after(0) == store.keyspace.history.after(0)
        write(copy, 1, OpenSession(), Put(b"own", b"", ttl_ms=500), Delete(b"1", b"2"), session=9)
    saved = StateMachine.restored(*state_tree.snapshot_of(tree))
    assert tree_of(saved).digest == tree.digest
    assert chunks_of(saved) == chunks_of(store)
    assert saved.header() == store.header()


def test_each_field_of_the_header_counts() -> None:
    header = store_of(3).header()
    others: dict[str, Any] = {"members": b"other", "stamp": Stamp(1), "has_evicted": True}
    others |= {"memory_limits": {"n1": 1}, "announced_formats": (("n1", 2),)}
    others |= {"new_id_requests": (("n1", 2),)}
    headers = [
        replace(header, **{field: others.get(field) or getattr(header, field) + 1})
        for field in Header.__struct_fields__
    ]
    digests = {state_tree.tree_of(each, []).digest for each in (header, *headers)}
    assert len(digests) == 1 + len(headers)


def test_the_users_the_owners_and_the_order_of_sessions_count() -> None:
    store = store_of(3)
    write(store, 1, OpenSession(), Put(b"0", b"", previous=True), Put(b"1", b"", previous=True))
    chunk = SnapshotChunk(
        list(store.keyspace.items()),
        sessions=store.sessions.snapshot(),
        details=store.sessions.snapshot_details(),
    )
    chunks = [
        chunk,
        replace(chunk, sessions=chunk.sessions[::-1]),
        replace(chunk, details=chunk.details[::-1]),
        replace(chunk, users=[UserTable({"eve": User("eve")})]),
        replace(chunk, owners=["eve", "", ""]),
    ]
    assert len({state_tree.tree_of(store.header(), [it]).digest for it in chunks}) == len(chunks)


def test_a_checkpoint_hashes_what_has_changed_and_not_the_store() -> None:
    def hashed_bytes(keys: int) -> int:
        store = StateMachine()
        followed = StateTree(store)
        followed.install(tree_of(store_of(keys)))
        write(store, 1, OpenSession(), Put(b"1", b"new"), Delete(b"2"))
        with mock.patch.object(merkle, "digest_of", wraps=merkle.digest_of) as digest_of:
            followed.refresh()
        return sum(len(call.args[0]) for call in digest_of.call_args_list)

    assert hashed_bytes(5_000) < 4 * hashed_bytes(100)


def test_a_refresh_does_not_visit_the_earlier_changes_of_a_block() -> None:
    """One large transaction fills the history's only block, with parts of 500 changes. After one
    more change, the refresh visits only the last part, whether there are 2 parts or 10."""

    def calls(changes: int) -> int:
        store = StateMachine()
        followed = StateTree(store)
        for count in changes, 1:
            for _ in range(count):
                store.keyspace.put(b"key", b"")
            store.keyspace.commit()
            with cProfile.Profile() as profile:
                followed.refresh()
        return sum(entry.callcount for entry in profile.getstats())

    assert calls(5_000) < 1.2 * calls(1_000)


def test_a_tree_follows_a_history_whose_blocks_have_several_parts() -> None:
    """With parts of 3 changes and blocks of 4 revisions, a refresh often continues a part, begins
    one, or finds that a compaction has shifted the parts of the first block."""
    draw = random.Random(0)
    store = StateMachine()
    followed = StateTree(store)
    with mock.patch.multiple(state_tree, CHUNK_ITEMS=3, BLOCK_REVISIONS=4):
        for _ in range(400):
            for _ in range(draw.randrange(1, 5)):
                store.keyspace.put(b"%d" % draw.randrange(5), b"")
            store.keyspace.commit()
            if draw.random() < 0.2:
                revision = max(store.revision - draw.randrange(12), 1)
                store.keyspace.history.compact(revision, keep_changes=draw.random() < 0.5)
            if draw.random() < 0.5:
                assert followed.refresh().digest == tree_of(store).digest


def visit(store: StateMachine, session: int) -> None:
    """Act as a client that writes once, and leaves its session and a long result behind."""
    write(store, 1, OpenSession(), Put(b"key", b"", previous=True), session=session)


def test_a_checkpoint_does_not_visit_the_sessions_of_former_clients() -> None:
    def calls(clients: int) -> int:
        store = StateMachine()
        followed = StateTree(store)
        for session in range(clients):
            visit(store, 1 + session)
        store.keyspace.history.compact(store.revision)
        followed.refresh()
        visit(store, 1 + clients)
        with cProfile.Profile() as profile:
            followed.refresh()
        return sum(entry.callcount for entry in profile.getstats())

    assert calls(2_000) < 4 * calls(100)


def test_a_tree_follows_sessions_and_results_that_are_dropped() -> None:
    draw = random.Random(0)
    store = StateMachine()
    followed = StateTree(store)
    with mock.patch.multiple(sessions, SESSIONS_MAX=5, DETAILS_BYTES_MAX=150):
        for turn in range(100):
            visit(store, draw.randrange(1, 12))
            store.now_ms += sessions.IDLE_MS // 2
            if draw.random() < 0.3:
                assert followed.refresh().digest == tree_of(store).digest
            if turn == 50:
                followed.install(tree_of(store))
    assert len(store.sessions) == 5


def test_the_shape_of_a_tree_depends_on_its_keys_alone() -> None:
    records = {b"%d" % n: Leaf.of(Table.ITEMS, b"%d" % n, n) for n in range(700)}
    full = merkle.updated(merkle.EMPTY, records)
    for count in (0, 1, merkle.BUCKET_RECORDS, merkle.BUCKET_RECORDS + 1, 500):
        kept = dict(list(records.items())[:count])
        removed = dict.fromkeys(records.keys() - kept.keys())
        small = merkle.updated(merkle.EMPTY, kept)
        assert merkle.updated(full, removed).digest == small.digest
        assert merkle.updated(small, {key: records[key] for key in removed}).digest == full.digest
        assert dict(merkle.difference(full, small)) == removed
    assert len(list(merkle.records(full))) == 700  # updates have left it as it was


def test_an_installed_store_knows_the_owners_of_its_keys() -> None:
    store, copy = with_users(), StateMachine()
    run(store, Put(b"a", b""), user="alice")
    StateTree(copy).install(tree_of(store))
    assert copy.keyspace.owners.by_key == {b"a": "alice"}


@pytest.mark.parametrize(("limit", "value"), [("CHUNK_ITEMS", 4), ("CHUNK_BYTES", 350)])
def test_long_parts_of_a_tree_are_split_so_that_they_fit_a_message(
    limit: str, value: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(state_tree, limit, value)
    store = store_of(10)
    run(store, *(Delete(b"%d" % number) for number in range(10)))
    undo = [(key, revision, old) for key, _, revision, old in store.keyspace.history.after(10)]
    assert [len(part) for part in state_tree._blocks(undo).values()] == [4, 4, 2]
    groups = list(state_tree._groups(tree_of(store_of(12)), Table.ITEMS))
    assert {len(group) for group in groups} == {4}


def test_a_refresh_forgets_which_keys_leases_and_owners_have_changed() -> None:
    store = with_users()
    state = StateTree(store)
    run(store, Put(b"a", b"", ttl_ms=1_000), user="alice")
    assert (state.backlog, len(state._owned_keys)) == (2, 1)
    state.refresh()
    assert (state.backlog, len(state._owned_keys)) == (0, 0)
