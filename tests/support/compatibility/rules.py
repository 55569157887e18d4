"""Measures the rules that decide whether a logged write is accepted."""

from collections.abc import Callable
from functools import partial
from itertools import count

from quorate import Code
from quorate.store.api import limits, results
from quorate.store.api.messages import Delete, OpenSession, Put, Reserve, SetLimits, Write
from quorate.store.api.pbft import size_limits
from quorate.store.replication.pbft import execution
from quorate.store.state import quotas, rules
from quorate.store.state.state_machine import StateMachine
from support.store.state.machines import opened, run, with_users, write

REQUEST_LIMITS = (
    *("KEY_BYTES_MAX", "VALUE_BYTES_MAX", "TRANSACTION_BYTES_MAX", "TRANSACTION_DEPTH_MAX"),
    *("OPERATIONS_MAX", "ELEMENTS_MAX", "LEASE_MS_MAX", "STORE_BYTES_MAX", "QUOTA_BYTES_MAX"),
    *("HISTORY_CHANGES_MAX", "SEQUENCE_DIGITS", "PAGE_MAX", "PAGE_BYTES"),
)


def numbers() -> dict[str, float]:
    """The numbers themselves, because some take effect only in a store of gigabytes."""
    found = {f"messages.{name}": getattr(limits, name) for name in REQUEST_LIMITS}
    for prefix, module in ("", rules), ("pbft.", size_limits), ("pbft.", execution):
        found |= {prefix + name: it for name, it in vars(module).items() if type(it) is int}
    return found | {"LOW_SPACE_SHARE": results.LOW_SPACE_SHARE}


def puts_until_full(
    key: bytes, size: int, *, ttl_ms: int = 0, reserve: Reserve = Reserve.NONE, user: str = ""
) -> list[int]:
    """How many puts a small store accepts, and the memory that it then charges."""
    store = with_users()
    run(store, SetLimits(quota_bytes=6 << 20 if user else 200_000))
    for number in count():
        put = Put(key % number, bytes(size), ttl_ms=ttl_ms, reserve=reserve)
        if isinstance(run(store, put, user=user), Code):
            break
    return [number, store.used_bytes]


def sessions() -> list[int]:
    """How many sessions a full store accepts, and how many remain as they become idle."""
    store = StateMachine()
    run(store, SetLimits(quota_bytes=10_000))
    while write(store, 1, OpenSession(), session=5_000 + len(store.sessions)) != Code.OVERLOADED:
        pass
    counts = []
    for store.now_ms in 599_999, 600_000:
        write(store, 1, OpenSession())
        counts.append(len(store.sessions))
    return counts


def history() -> list[int]:
    """The oldest revision that a transaction can read, under each of the two limits."""
    oldest = []
    for command in SetLimits(history_changes=100), SetLimits(history_bytes=50_000):
        store = StateMachine()
        run(store, command, *[Put(b"key", bytes(100))] * 500)
        oldest.append(store.keyspace.history.compacted)
    return oldest


def capacity() -> list[int | None]:
    """The quotas of the store and of a user, and the reserve, for replicas of several sizes."""
    found: list[int | None] = []
    for memory_bytes in 64 << 20, 256 << 20, 1 << 30, 64 << 30:
        store = with_users()
        store.set_memory_limits({"n1": memory_bytes})
        quota = store.active_quota_bytes
        found += quota, store.quota_of("alice"), quotas.compaction_reserve(quota, quota)
    return found


def work() -> int:
    """How many deletes that return their items one entry executes."""
    store = opened()
    keys = [b"%d" % number for number in range(300)]
    run(store, *(Put(key, bytes(5_000)) for key in keys))
    deletes = (Delete(key, previous=True) for key in keys)
    store.write(Write(1, 1, 1, 0, [OpenSession(), *deletes]))
    return len(keys) - len(store.keyspace)


MEASURES: dict[str, Callable[[], object]] = {
    "numbers": numbers,
    "keys": partial(puts_until_full, b"%d", 1),
    "leased keys": partial(puts_until_full, b"%d", 1, ttl_ms=60_000),
    "shrinking": partial(puts_until_full, b"%d", 2_000, reserve=Reserve.SHRINKING),
    "compaction": partial(puts_until_full, b"%d", 2_000, reserve=Reserve.COMPACTION),
    "locks": partial(puts_until_full, b"quorate/locks/a/%d", 20_000, ttl_ms=60_000),
    "keys of a user": partial(puts_until_full, b"%d", 5_000, user="alice"),
    "locks of a user": partial(
        puts_until_full, b"quorate/locks/a/%d", 20_000, ttl_ms=60_000, user="alice"
    ),
    "sessions": sessions,
    "history": history,
    "capacity": capacity,
    "work": work,
}
