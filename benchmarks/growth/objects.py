"""Replicated objects and state machines."""

import contextlib
import pickle

from benchmarks.growth.bench import BOTH, Bench, Interface, scenario
from benchmarks.growth.model import MigratedShop, Order, Shop, Tally
from quorate.sql.connection import resolve


def shop_of(count: int) -> Shop:
    return Shop({f"key{i}": Order(f"customer {i}", i, ["a", "b"]) for i in range(count)})


@scenario(5000, *BOTH)
async def large_object(bench: Bench, n: int) -> None:
    """records in one object"""
    client, state = await bench.client(), shop_of(n)
    if bench.interface is Interface.CLIENT:
        with bench.row("create", peer="pickle"):
            pickled = pickle.dumps(state)
        with bench.row("open and search", peer="pickle"):
            pickle.loads(pickled).total()
    await resolve(client.create_object("loads the modules", Tally()))
    with bench.row("create"):
        await resolve(client.create_object("shop", state))
    del state
    async with contextlib.AsyncExitStack() as stack:
        with bench.row("open and call"):
            shop = await bench.enter(client.replicated("shop", Shop), stack)
            await resolve(shop.call(Shop.add, "first"))
        with bench.row("first event of changes()"):
            await bench.next(await bench.enter(shop.changes(), stack))
        for job in "first search", "second search":
            with bench.row(job):
                await resolve(shop.read(Shop.total))
        with bench.row("20 calls that take the oldest record"):
            for _ in range(20):
                await resolve(shop.call(Shop.take_oldest))
    with bench.row("open and migrate"):
        migrated = await bench.enter(client.replicated("shop", MigratedShop))
        await resolve(migrated.read(lambda state: len(state.orders)))


@scenario(5000, Interface.COMMAND)
async def object_commands(bench: Bench, n: int) -> None:
    """records in one object"""
    (await bench.client()).create_object("shop", shop_of(n))
    bench.command("objects show shop")
    bench.command("objects export shop shop.json")
    bench.command("objects import copy shop.json")
    bench.command("objects check benchmarks.growth.model:Shop shop", job="objects check")


@scenario(50, *BOTH, Interface.COMMAND)
async def many_objects(bench: Bench, n: int) -> None:
    """small objects"""
    client, is_command = await bench.client(), bench.interface is Interface.COMMAND
    await resolve(client.create_object("loads the modules", Tally()))
    with contextlib.nullcontext() if is_command else bench.row("create"):
        for number in range(n):
            await resolve(client.create_object(f"rooms/{number}", Tally()))
    if is_command:
        bench.command("objects")
        bench.command("objects check benchmarks.growth.model:Tally", job="objects check")
        bench.command("doctor", codes="01")
        return
    with bench.row("list_objects"):
        assert len(await resolve(client.list_objects("rooms/"))) == n


class Machine:
    """A state machine that counts its commands."""

    total = 0

    def apply(self, command: bytes) -> bytes:
        self.total += 1
        return b""

    def snapshot(self) -> bytes:
        return b"%d" % self.total

    def restore(self, snapshot: bytes) -> None:
        self.total = int(snapshot)


@scenario(30, *BOTH)
async def calls(bench: Bench, n: int) -> None:
    """calls, each of which must cost the same however many came before it"""
    client = await bench.client()
    tally = await bench.enter(client.replicated("tally", Tally))
    shop = await bench.enter(client.replicated("shop", Shop, offline_directory="offline"))
    machine = await bench.enter(client.state_machine("machine", Machine()))
    jobs = {
        "call": lambda _: tally.call(Tally.add),
        "call_idempotent": lambda key: tally.call_idempotent(key, Tally.add),
        "retry of call_idempotent": lambda key: tally.call_idempotent(key, Tally.add),
        "submit to a state machine": lambda _: machine.submit(b"1"),
    }
    for job, call in jobs.items():
        with bench.row(job):
            for key in map(str, range(n)):
                await resolve(call(key))
    with bench.row("call_tentative, and commit"):
        for key in map(str, range(n)):
            last = await resolve(shop.call_tentative(Shop.add, key))
        await resolve(shop.wait_committed(last.number))


@scenario(200, *BOTH)
async def keyed_calls(bench: Bench, n: int) -> None:
    """records in the argument of each of 10 calls"""
    client, orders = await bench.client(), list(shop_of(n).orders.values())
    tally = await bench.enter(client.replicated("tally", Tally))
    await resolve(tally.call_idempotent("loads the modules", Tally.add_all, orders[:1]))
    with bench.row("without a key"):
        for _ in range(10):
            await resolve(tally.call(Tally.add_all, orders))
    for job in "with a key", "retry":
        with bench.row(job):
            for key in map(str, range(10)):
                await resolve(tally.call_idempotent(key, Tally.add_all, orders))
    assert await resolve(tally.read(lambda it: it.count)) == 1 + 20 * n


@scenario(100, Interface.COMMAND)
async def keyed_commands(bench: Bench, n: int) -> None:
    """idempotency keys of one object"""
    tally = await bench.enter((await bench.client()).replicated("tally", Tally))
    for key in map(str, range(n)):
        tally.call_idempotent(key, Tally.add)
    bench.command("objects show tally")
    bench.command("objects call tally benchmarks.growth.model:Tally.add", job="objects call")
