"""The blocking client, in threads."""

import asyncio
import contextlib
import queue
import time

from quorate import Client, Key, SingletonRun, Transaction
from support.system.conformance.stage import Stage
from support.waiting import HANG_S, eventually


def _use_keys(client: Client, prefix: str) -> None:
    @client.atomic
    def move(t: Transaction) -> None:
        t.put(prefix + "b", t.get(prefix + "a", 0))
        t.delete(prefix + "a")

    with client.watch(prefix) as changes:
        assert next(changes).is_snapshot
        assert client.update(prefix + "a", lambda n: n + 7, 0) == 7
        move()
        with client.lease(HANG_S) as lease:
            assert client.txn(then=[Key(prefix + "c").put("8", lease=lease)]).succeeded
            with contextlib.closing(client.mirror(prefix, dict[str, int])) as mirror:
                assert mirror.value == {"b": 7, "c": 8}
        assert [len(next(changes).events) for _ in range(4)] == [1, 2, 1, 1]
    assert [item.value for item in client.range(prefix=prefix)] == [b"7"]


async def the_blocking_client_has_keys_watches_and_transactions(stage: Stage) -> None:
    def program() -> None:
        with Client(stage.where, timeout=HANG_S) as client:
            _use_keys(client, stage.prefix)

    await asyncio.to_thread(program)


async def a_blocking_atomic_function_is_repeated_if_its_range_has_changed(stage: Stage) -> None:
    """A rival adds, changes and deletes a key, each time just before the function would commit."""

    def program() -> list[int]:
        prefix, counts = stage.prefix, []
        with (
            Client(stage.where, timeout=HANG_S) as client,
            Client(stage.where, timeout=HANG_S) as rival,
        ):
            rival.put(prefix + "a", "")
            changes = [
                Key(prefix + "b").put(""),
                Key(prefix + "a").put("1"),
                Key(prefix + "b").delete(),
            ]

            @client.atomic
            def book(t: Transaction) -> None:
                counts.append(client.count(prefix=prefix))
                if changes:
                    rival.txn(then=[changes.pop(0)])
                t.put(prefix + "c", "")

            book()
        return counts

    assert await asyncio.to_thread(program) == [1, 2, 2, 1]


async def threads_of_the_blocking_client_take_turns_beside_its_singleton(stage: Stage) -> None:
    client = Client(stage.where, timeout=HANG_S)
    tokens = []
    runs = queue.Queue[SingletonRun]()

    @client.singleton(f"{stage.name}-singleton", ttl=HANG_S)
    def serve(run: SingletonRun) -> None:
        runs.put(run)
        run.sleep(3600)

    def hold() -> None:
        with client.lock(stage.name, ttl=HANG_S) as lock:
            tokens.append(lock.token)
            with client.join_group(stage.name, lock.token, ttl=HANG_S):
                time.sleep(0.01)
                assert client.members(stage.name) == [lock.token]

    try:
        await asyncio.to_thread(client.start)
        await eventually(runs.qsize)
        await stage.outage(*2 * [lambda: asyncio.to_thread(hold)])
        assert runs.get().held
    finally:
        await asyncio.to_thread(client.close)
    assert runs.empty()
    assert tokens == sorted(set(tokens))


async def blocking_locks_and_singletons_publish_values(stage: Stage) -> None:
    client = Client(stage.where, timeout=HANG_S)

    @client.singleton(f"{stage.name}-thread", ttl=HANG_S)
    def in_thread(run: SingletonRun) -> None:
        run.publish("thread")

    @client.singleton(f"{stage.name}-task", ttl=HANG_S)
    async def in_task(run: SingletonRun) -> None:
        await run.publish_async("task")

    def program() -> None:
        with client, client.lock(f"{stage.name}-lock", ttl=HANG_S) as held:
            client.start()
            held.publish("lock")
            for kind in "lock", "thread", "task":
                lock = client.lock(f"{stage.name}-{kind}")
                with lock.changes() as changes:
                    value = next(state.value for state in changes if state.value)
                assert value == lock.state().value == kind.encode()

    await asyncio.to_thread(program)
