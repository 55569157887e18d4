"""The cost of a commit in PostgreSQL and MariaDB, with and without Quorate.

    make bench PART=commit

All methods take turns in short rounds, so that other load on the machine affects them alike.
"""

import contextlib
import json
import os
import secrets
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

import quorate
import quorate.sql
from benchmarks.machine import cpu_s, describe_machine
from support.servers.mariadb import MariaDB
from support.servers.postgres import Postgres
from support.servers.server import Database, Server

ROUNDS = 5
ROUND_S = 1.0
THREADS = (1, 8)
BASELINE = "two plain commits"


class Customer(NamedTuple):
    """An account, and a connection to each database."""

    account: int
    postgres: Any
    mariadb: Any

    def move_money(self) -> None:
        update = "UPDATE accounts SET balance = balance + %s WHERE id = %s"
        self.postgres.execute(update, (-1, self.account))
        self.mariadb.cursor().execute(update, (1, self.account))


class Round(NamedTuple):
    per_s: float
    cpu_ms: float
    cpu_ms_of: dict[str, float]


class Method(NamedTuple):
    """A way to commit, its connections, and the process ids of its replicas."""

    transfer: Callable[[Customer], None]
    customers: Sequence[Customer]
    replicas: Sequence[int] = ()


def plain_commits(customer: Customer) -> None:
    customer.move_money()
    customer.postgres.commit()
    customer.mariadb.commit()


def two_phase_commit(customer: Customer) -> None:
    """Without a log, so that nobody could finish it after a crash."""
    name = secrets.token_hex(8)
    customer.postgres.tpc_begin(name)
    customer.mariadb.query(f"XA START '{name}'")
    customer.move_money()
    customer.postgres.tpc_prepare()
    customer.mariadb.query(f"XA END '{name}'")
    customer.mariadb.query(f"XA PREPARE '{name}'")
    customer.postgres.tpc_commit()
    customer.mariadb.query(f"XA COMMIT '{name}'")


def atomic_commit(coordinator: quorate.sql.Coordinator, customer: Customer) -> None:
    with coordinator.transaction() as tx:
        tx.enlist(customer.postgres)
        tx.enlist(customer.mariadb)
        customer.move_money()


def run_round(
    pool: ThreadPoolExecutor, method: Method, threads: int, servers: dict[str, int]
) -> Round:
    def repeat(customer: Customer) -> int:
        count = 0
        while not count or time.monotonic() < start + ROUND_S:
            method.transfer(customer)
            count += 1
        return count

    def used_s() -> dict[str, float]:
        """Idle replicas of other methods are left out, and so is this thread, which measures."""
        return {
            "program": time.process_time() - time.thread_time(),
            **{name: cpu_s(pid) for name, pid in servers.items()},
            "store": sum(map(cpu_s, method.replicas)),
        }

    before = used_s()
    start = time.monotonic()
    count = sum(pool.map(repeat, method.customers[:threads]))
    seconds = time.monotonic() - start
    cpu_ms_of = {name: 1000 * (used - before[name]) / count for name, used in used_s().items()}
    return Round(count / seconds, sum(cpu_ms_of.values()), cpu_ms_of)


def open_bank(
    stack: contextlib.ExitStack, postgres: Database, mariadb: Database
) -> Sequence[Customer]:
    accounts = range(max(THREADS))
    for database in postgres, mariadb:
        database.sql(
            "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT)",
            *(f"INSERT INTO accounts VALUES ({account}, 0)" for account in accounts),
        )
    enter = stack.enter_context
    return [
        Customer(each, enter(postgres.connect()), enter(mariadb.connect())) for each in accounts
    ]


def set_up(stack: contextlib.ExitStack, servers: Sequence[Server]) -> dict[str, Method]:
    """Start the stores. Each method gets databases and connections of its own."""
    enter = stack.enter_context
    folder = Path(enter(tempfile.TemporaryDirectory()))
    methods = {}
    for name, transfer in (BASELINE, plain_commits), ("two-phase, no log", two_phase_commit):
        customers = open_bank(stack, *(each.create_database() for each in servers))
        methods[name] = Method(transfer, customers)
    for name, nodes in ("Quorate, 1 replica", 1), ("Quorate, 3 replicas", 3):
        postgres, mariadb = (each.create_database() for each in servers)
        cluster = enter(quorate.LocalCluster(folder / str(nodes), nodes=nodes, port=0))
        databases = {"postgres": postgres.connect, "mariadb": mariadb.connect}
        client = enter(cluster.client(timeout=30))
        # On a busy machine, the default recovery_delay would let recovery abort a slow commit.
        coordinator = enter(quorate.sql.Coordinator(client, databases, recovery_delay=10))
        coordinator.install()
        methods[name] = Method(
            partial(atomic_commit, coordinator),
            open_bank(stack, postgres, mariadb),
            [process.pid for process in cluster.processes.values()],
        )
    return methods


def summarize(rounds: Sequence[Round], baseline: Sequence[Round]) -> dict[str, object]:
    ratios = [ours.per_s / plain.per_s for ours, plain in zip(rounds, baseline, strict=True)]
    return {
        "per_s": round(median(each.per_s for each in rounds)),
        "ratio": round(median(ratios), 2),
        "ratio_min": round(min(ratios), 2),
        "ratio_max": round(max(ratios), 2),
        "cpu_ms": round(median(each.cpu_ms for each in rounds), 2),
        "cpu_ms_of": {
            name: round(median(each.cpu_ms_of[name] for each in rounds), 2)
            for name in rounds[0].cpu_ms_of
        },
    }


def main() -> None:
    rounds: dict[tuple[int, str], list[Round]] = defaultdict(list)
    with contextlib.ExitStack() as stack, ThreadPoolExecutor(max(THREADS)) as pool:
        postgres, mariadb = stack.enter_context(Postgres()), stack.enter_context(MariaDB())
        methods = set_up(stack, (postgres, mariadb))
        servers = {"PostgreSQL": postgres.pid, "MariaDB": mariadb.pid}
        for method in methods.values():  # warm up
            run_round(pool, method, max(THREADS), servers)
        for _ in range(ROUNDS):
            for threads in THREADS:
                for name, method in methods.items():
                    rounds[threads, name].append(run_round(pool, method, threads, servers))
    rows = [
        {"method": name, "threads": threads, **summarize(found, rounds[threads, BASELINE])}
        for (threads, name), found in rounds.items()
    ]
    setting = {"machine": describe_machine(), "load": round(os.getloadavg()[0], 1)}
    print(json.dumps({**setting, "rounds": ROUNDS, "round_s": ROUND_S, "rows": rows}, indent=1))


if __name__ == "__main__":
    main()
