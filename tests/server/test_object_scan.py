"""The bounded search for objects that need attention."""

import pytest
from msgspec import msgpack

from quorate.recipes.state_machines.log import (
    ENTRY_OVERHEAD_BYTES,
    LogPosition,
    MachineKeys,
    Manifest,
    ObjectKind,
    digest_of,
)
from quorate.server import object_scan
from quorate.server.object_scan import NAMES_MAX, ObjectScan
from quorate.store.api.messages import Delete, Put
from quorate.store.state.state_machine import StateMachine
from support.store.state.machines import run


def add_object(store: StateMachine, name: str, state: bytes = b"") -> MachineKeys:
    keys, position = MachineKeys(name), LogPosition.first()
    manifest = Manifest("id", ObjectKind.OBJECT, "Bank", position, len(state), digest_of(state))
    run(store, Put(keys.head_key, b""))
    run(store, Put(keys.parts_folder(position) + b"0", state))
    for folder in (keys.watched, keys.snapshots):
        run(store, Put(folder + b"manifest", msgpack.encode(manifest)))
    return keys


def test_steps_continue_through_all_objects_and_name_only_a_few(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(object_scan, "KEYS_PER_STEP", 20)
    store, scan = StateMachine(), ObjectScan()
    names = [f"room {number:02}" for number in range(NAMES_MAX + 5)]
    for name in names:
        run(store, Put(add_object(store, name).watched + b"manifest", b"damaged"))
    for stray in (b"a", b"\xff" * 3000 + b"/id"):
        run(store, Put(b"quorate/objects/" + stray, b""))

    def after_steps(count: int) -> list[str]:
        for _ in range(count):
            scan.step(store.keyspace, 0, 0)
        return scan.problems()["object_damaged"]

    assert after_steps(1) == names[:2]
    assert after_steps(15) == names[:NAMES_MAX]
    add_object(store, names[0])
    run(store, Delete(MachineKeys(names[1]).prefix, MachineKeys(names[2]).prefix))
    assert after_steps(15) == names[2 : NAMES_MAX + 2]


@pytest.mark.parametrize(
    ("limit", "value"),
    [
        ("KEYS_PER_STEP", object_scan.OBJECT_COST_KEYS + 5),
        ("CHECKED_LOG_BYTES_MAX", ENTRY_OVERHEAD_BYTES + 100),
    ],
)
def test_a_step_ends_with_the_object_that_reaches_a_limit(
    monkeypatch: pytest.MonkeyPatch, limit: str, value: int
) -> None:
    monkeypatch.setattr(object_scan, limit, value)
    store, scan = StateMachine(), ObjectScan()
    for name in "a", "b":  # each has five keys, including a damaged entry
        run(store, Put(add_object(store, name).entries + b"0/0", bytes(100)))
    scan.step(store.keyspace, 0, 0)
    assert scan.problems()["object_damaged"] == ["a"]


def test_a_step_may_begin_with_a_stray_key() -> None:
    store, scan = StateMachine(), ObjectScan()
    run(store, Put(b"quorate/objects/" + b"\xff" * 3000 + b"/id", b""))
    scan.step(store.keyspace, 0, 0)
    assert not any(scan.problems().values())


def test_the_size_of_a_long_log_is_estimated(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(object_scan, "KEYS_PER_STEP", 10)
    store, scan = StateMachine(), ObjectScan()
    keys = add_object(store, "bank")
    for number in range(30):
        run(store, Put(keys.entries + b"0/%d" % number, bytes(100_000)))
    scan.step(store.keyspace, 0, 0)
    assert scan.problems() == {
        "object_damaged": [],
        "object_not_compacted": ["bank"],
        "object_near_limit": [],
    }


@pytest.mark.parametrize(("used_bytes", "names"), [(700, ["large"]), (800, ["large", "medium"])])
def test_a_nearly_full_store_also_names_objects_of_medium_size(
    used_bytes: int, names: list[str]
) -> None:
    store, scan = StateMachine(), ObjectScan()
    for name, size in (("large", 400), ("medium", 100), ("small", 99)):
        add_object(store, name, bytes(size))
    scan.step(store.keyspace, used_bytes, 1000)
    assert scan.problems()["object_near_limit"] == names
