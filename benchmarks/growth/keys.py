"""Keys, watches and mirrors, through each interface and on each kind of store."""

import contextlib
import sqlite3
from typing import Any

import quorate
from benchmarks.growth.bench import BOTH, TIMEOUT_S, Bench, Interface, scenario
from quorate import Key
from quorate.sql.connection import resolve


async def fill(client: Any, count: int, value: bytes = b"7" * 100, batch: int = 2000) -> None:
    for first in range(0, count, batch):
        puts = [Key(f"k/{i:08}").put(value) for i in range(first, min(count, first + batch))]
        await resolve(client.txn(then=puts))


@scenario(10_000, *BOTH)
async def keys(bench: Bench, n: int) -> None:
    """keys of 100 bytes"""
    if bench.interface is Interface.CLIENT:
        db = sqlite3.connect("peer.db")
        db.execute("CREATE TABLE t (k PRIMARY KEY, v)")
        with bench.row("put all", peer="sqlite3"), db:
            db.executemany("INSERT INTO t VALUES (?, ?)", ((i, b"7" * 100) for i in range(n)))
        with bench.row("range", peer="sqlite3"):
            db.execute("SELECT * FROM t ORDER BY k").fetchall()
    client = await bench.client()
    with bench.row("put all"):
        await fill(client, n)
        await bench.settle()
    with bench.row("range"):
        assert len(await resolve(client.range(prefix="k/"))) == n
    revision = await resolve(client.put("mark", ""))
    await fill(client, n // 2, b"8" * 100)
    await bench.settle()
    for job, at in ("pages of 250", None), ("pages of 250 at a past revision", revision):
        with bench.row(job):
            start = b"k/"
            while page := await resolve(client.range(start, b"k0", limit=250, revision=at)):
                start = page[-1].key + b"\0"
    with bench.row("watch n/2 past changes"):
        async with contextlib.AsyncExitStack() as stack:
            changes, seen = await bench.enter(client.watch("k/", since=revision), stack), 0
            while seen < n // 2:
                seen += len((await bench.next(changes)).events)
    with bench.row("open a mirror"):
        mirror = await resolve(client.mirror("k/", dict[str, str]))
    with bench.row("20 changes of a mirror"):
        for number in map(str, range(20)):
            await resolve(client.put("k/x", number))
            await bench.until(lambda: mirror.value.get("x") == number)  # noqa: B023
    await resolve(mirror.close())
    with bench.row("delete all"):
        while await resolve(client.delete_range(prefix="k/", limit=10_000)):
            pass


@scenario(10_000, Interface.COMMAND)
async def key_commands(bench: Bench, n: int) -> None:
    """keys of 100 bytes"""
    await fill(await bench.client(), n)
    bench.command("range k/ --prefix")
    bench.command("range k/ --prefix --json")
    bench.command("doctor", codes="01")
    bench.command("backup keys.backup")
    bench.command("verify-backup keys.backup")
    bench.endpoints = ""
    bench.command("restore keys.backup ./restored")


@scenario(30, *BOTH)
async def writes(bench: Bench, n: int) -> None:
    """calls, each of which must cost the same however many came before it"""
    client = await bench.client()
    calls = {
        "put with a ttl": lambda i: client.put(f"t/{i}", "1", ttl=600),
        "update": lambda _: client.update("counter", lambda value: value + 1, 0),
        "propose": lambda i: client.propose(f"p{i}", i),
    }
    for job, call in calls.items():
        with bench.row(job):
            for number in range(n):
                await resolve(call(number))


# The commit can check a range of 4,000 keys that it also rewrites.
@scenario(300, *BOTH)
async def atomic_functions(bench: Bench, n: int) -> None:
    """keys in a range that each of 10 calls reads"""
    client = await bench.client()
    await fill(client, n)

    async def count(t: Any) -> None:
        t.put("total", await resolve(client.count(prefix="k/")))

    async def read(t: Any) -> None:
        t.put("total", len(await resolve(client.range(prefix="k/"))))

    async def rewrite(t: Any) -> None:
        for item in await resolve(client.range(prefix="k/")):
            t.put(item.key, item.value)

    jobs = {"count, and write one key": count, "read, and write one key": read, "rewrite": rewrite}
    for job, function in jobs.items():
        call = client.atomic(bench.callback(function))
        with bench.row(job):
            for _ in range(10):
                await resolve(call())


@scenario(30, *BOTH)
async def watches(bench: Bench, n: int) -> None:
    """watches, each with a prefix of its own"""
    client = await bench.client()
    revision = await resolve(client.put("mark", ""))
    async with contextlib.AsyncExitStack() as stack:
        with bench.row("open, and receive one change each"):
            opened = [
                await bench.enter(client.watch(f"w/{i}/", since=revision), stack) for i in range(n)
            ]
            for number, watch in enumerate(opened):
                await resolve(client.put(f"w/{number}/key", ""))
                await bench.next(watch)
        with bench.row("close"):
            await stack.aclose()


@scenario(3000, Interface.ETCD, store=False)
async def etcd_api(bench: Bench, n: int) -> None:
    """keys, read with etcdctl"""
    from support.servers.etcd import Etcd

    etcd = await bench.enter(Etcd(1))
    cluster = await bench.enter(quorate.LocalCluster("store", nodes=1, port=0, etcd=True))
    servers = {
        "etcd": (etcd.members[0].pid, etcd.url, etcd.url),
        "": (cluster.processes["n1"].pid, cluster.etcd_endpoints[0], cluster.connection_string),
    }
    for peer, (pid, url, where) in servers.items():
        bench.servers.clear()
        port = bench.watch(pid, int(url.rpartition(":")[2].partition("?")[0]))
        with quorate.Client(where, timeout=TIMEOUT_S) as client:
            await fill(client, n, batch=100)
        etcdctl = "etcdctl", f"--endpoints=127.0.0.1:{port}", "--command-timeout=5m"
        for line in (
            "get k/ --prefix",
            "get k/ --prefix --keys-only",
            "get k/ --prefix --limit 1 --sort-by MODIFY",
            "del k/0000 --prefix",
        ):
            bench.program(line, *etcdctl, "--dial-timeout=1m", *line.split(), peer=peer)


# PBFT hashes its changes once 4,096 have accumulated. A smaller size would leave that work undone.
@scenario(6000, Interface.CLIENT, store=False)
async def other_stores(bench: Bench, n: int) -> None:
    """keys of 100 bytes"""
    from support.servers.postgres import Postgres

    postgres = await bench.enter(Postgres())
    port = bench.watch(postgres.pid, postgres.port)
    url = postgres.create_database().url().replace(f":{postgres.port}", f":{port}")
    pbft = await bench.enter(quorate.LocalCluster("store", port=0, protocol="pbft"))
    replicas = [process.pid for process in pbft.processes.values()]
    stores = {"PostgreSQL": (url, [postgres.pid]), "PBFT": (pbft.connection_string, replicas)}
    for name, (bench.endpoints, bench.servers) in stores.items():
        writer = await bench.client()
        with bench.row(f"put all on {name}"):
            await fill(writer, n)
            await bench.settle()  # a write returns before the slowest replicas have applied it
        with bench.row(f"connect and range on {name}"):
            assert len((await bench.client()).range(prefix="k/")) == n
