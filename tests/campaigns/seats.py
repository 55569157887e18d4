"""The service of examples/seats on PostgreSQL, under traffic and faults.

Three uvicorn servers share a database, which has the store and the tables. Guests order seats, and
pay at once, later, or never. They repeat each request at any server until it
has a response. In the meantime, servers are killed and replaced by another release, the database
crashes, and a dump that was taken under traffic is restored.

In the end, no hold may be open, and the hall must have exactly the seats of the paid bookings. Each
response that a guest has got must match its row, unless a restore has undone it. As a control, the
same check must fail on a store that `quorate restore` has taken back without the tables.

To run it: `PYTHONPATH=tests python -m campaigns.seats SECONDS [SEED]`.
"""

import contextlib
import http.client
import itertools
import json
import os
import random
import shutil
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from http import HTTPStatus
from pathlib import Path
from typing import Any, NamedTuple
from uuid import UUID

from campaigns.live_faults import main
from support.meta.source import ROOT
from support.servers.ports import HOST, free_port
from support.servers.postgres import Postgres, dump, restore
from support.servers.process import Process
from support.servers.server import Database
from support.system.workload.setting import Violated
from support.waiting import HANG_S, seconds_until, wait_until

SERVERS = 3
GUESTS = 12
ORDERS_PER_ROW = 4
"""So many consecutive orders compete for one row, which cannot always seat all of them."""
ORDERS_PER_STEP = 30
TIME_TO_PAY_S = 2
RECENT_HOLDS = 100
"""A guest who pays late chooses one of so many holds, which somebody may have paid already."""
OLD, NEW = "old", "new"
BUSY_HALL = {"ROWS = 8\n": "ROWS = 1_000_000\n", "minutes=1": f"seconds={TIME_TO_PAY_S}"}
EDITS = {
    OLD: BUSY_HALL,
    NEW: BUSY_HALL
    | {
        "    pay_by: datetime\n": "    pay_by: datetime\n    price: int = 0\n",
        "pay_by=pay_by)": "pay_by=pay_by, price=30 * order.count)",
        "free_seats(order.row)[": "free_seats(order.row)[::-1][",
    },
}
"""How each release differs from the example. The new one has another field and another rule."""
REQUIRED = "paid", "paid too late", "expired", "seats sold after an expiry", "undone by a restore"
"""A run in which one of these never happens has not tested what it claims."""


class Booking(NamedTuple):
    seats: list[str]
    is_paid: bool


class Receipt(NamedTuple):
    """What a guest was told about a payment, between two times of the monotonic clock."""

    hold: UUID
    booking: Booking | None
    """None if the service did not know the hold."""
    began_s: float
    ended_s: float


class Service:
    """The servers of the example, each of which keeps its port when it is replaced."""

    def __init__(self, folder: Path, database: Database, servers: int = SERVERS) -> None:
        self.ports = [free_port(1) for _ in range(servers)]
        self.running: dict[int, Process] = {}
        self.url = database.url("psycopg")
        self._folder = folder
        self._environment = os.environ | {"QUORATE": self.url, "DATABASE_URL": self.url}
        for release, edits in EDITS.items():
            source = shutil.copytree(ROOT / "examples/seats", folder / release) / "hall.py"
            text = source.read_text()
            for before, after in edits.items():
                assert text.count(before) == 1, before
                text = text.replace(before, after)
            source.write_text(text)
        self.command("alembic", "upgrade", "head")

    def command(self, *words: str) -> None:
        """Run a module of Python as an operator would, in the folder of the old release."""
        options: dict[str, Any] = {"cwd": self._folder / OLD, "env": self._environment}
        done = subprocess.run([sys.executable, "-m", *words], capture_output=True, **options)
        assert done.returncode == 0, (done.stdout + done.stderr).decode()

    def start(self, release: str, *ports: int) -> None:
        """Start a release on some ports, and wait until it listens."""
        for port in ports:
            self.running[port] = Process(
                [sys.executable, "-m", "uvicorn", "web:app", f"--port={port}", "--no-access-log"],
                self._folder / f"{port}.log",
                cwd=self._folder / release,
                env=self._environment,
            )
            self.running[port].start()
        wait_until(lambda: all(send(port, "GET", "/docs")[0] == HTTPStatus.OK for port in ports))

    def kill(self) -> None:
        """Kill all servers."""
        for server in self.running.values():
            server.kill()


def send(port: int, method: str, path: str, body: object = None, key: str = "") -> tuple[int, Any]:
    """Return the status and the body of the response. The status is 0 if there is no response."""
    headers = {"Content-Type": "application/json", "Idempotency-Key": key}
    try:
        with contextlib.closing(http.client.HTTPConnection(HOST, port, HANG_S)) as connection:
            connection.request(method, path, body and json.dumps(body), headers)
            response = connection.getresponse()
            text = response.read().decode()
    except OSError, http.client.HTTPException:
        return 0, None
    is_json = response.headers["Content-Type"] == "application/json"
    return response.status, json.loads(text) if is_json else text


class Guests:
    """Orders and pays, and keeps the receipts."""

    def __init__(self, ports: list[int]) -> None:
        self.receipts: list[Receipt] = []
        self.events: list[str] = []
        self.orders = 0
        self.should_stop = threading.Event()
        self._ports = ports
        self._postponed: list[tuple[dict[str, Any], float]] = []
        self._numbers = itertools.count()

    def run(self, draw: random.Random) -> None:
        """Visit the service until `should_stop` is set. Raises Violated."""
        while not self.should_stop.wait(0.05):
            self._visit(draw)
            self.orders += 1

    def _visit(self, draw: random.Random) -> None:
        number, began_s = next(self._numbers), time.monotonic()
        # Every third guest tries an earlier row, whose seats may be sold, or free again.
        row = 1 + number // ORDERS_PER_ROW
        row = max(1, row - draw.randrange(30)) if number % 3 == 0 else row
        order = {"guest": f"guest-{number}", "row": row, "count": draw.randint(1, 2)}
        status, hold = self._post(draw, "/orders", order, key=str(number))
        if status in (HTTPStatus.CONFLICT, HTTPStatus.TOO_MANY_REQUESTS):  # retries count, too
            return self.events.append(f"orders rejected with {status}")
        if status != HTTPStatus.OK:
            raise Violated("response", f"{order} got {status}: {hold}")
        if draw.random() < 0.6:
            return self._pay(draw, hold, began_s)
        # Some of the recent holds are open, some are just expiring, and some have expired.
        self._postponed.append((hold, began_s))
        if draw.random() < 0.5:
            self._pay(draw, *draw.choice(self._postponed[-RECENT_HOLDS:]))

    def _pay(self, draw: random.Random, hold: dict[str, Any], ordered_s: float) -> None:
        began_s = time.monotonic()
        status, body = self._post(draw, f"/holds/{hold['id']}/payment")
        if status == HTTPStatus.NOT_FOUND:  # only a restore since the order can excuse this
            began_s = ordered_s
        bookings = {
            HTTPStatus.OK: Booking(body, is_paid=True),
            HTTPStatus.GONE: Booking(hold["seats"], is_paid=False),
            HTTPStatus.NOT_FOUND: None,
        }
        if status not in bookings or (status == HTTPStatus.OK and body != hold["seats"]):
            raise Violated("response", f"the payment of {hold} got {status}: {body}")
        self.receipts.append(Receipt(UUID(hold["id"]), bookings[status], began_s, time.monotonic()))

    def _post(
        self, draw: random.Random, path: str, body: object = None, key: str = ""
    ) -> tuple[int, Any]:
        deadline = time.monotonic() + HANG_S
        while time.monotonic() < deadline:
            status, response = send(draw.choice(self._ports), "POST", path, body, key)
            if status not in (0, HTTPStatus.SERVICE_UNAVAILABLE):
                return status, response
            self.events.append("retries after a 503" if status else "retries without a response")
            time.sleep(0.2)
        raise Violated("progress", f"no server has responded to {path} {body}")


class Operator:
    """Causes the faults, and lets the guests make progress before each one.

    Attributes:
        undone: The periods whose writes a restore may have undone.
    """

    def __init__(
        self, service: Service, database: Database, await_orders: Callable[[], None], seed: int
    ) -> None:
        self.counts = Counter[str]()
        self.undone: list[tuple[float, float]] = []
        self._service = service
        self._database = database
        self._await_orders = await_orders
        self._draw = random.Random(seed)
        self._release = OLD

    def play_round(self) -> None:
        """Cause each fault, in a random order."""
        steps = [self.deploy, self.crash_database, self.restore_dump, *[self.kill_servers] * 3]
        for step in self._draw.sample(steps, len(steps)):
            self._await_orders()
            self._await_expiry()
            step()
            self.counts[step.__name__.replace("_", " ")] += 1
        self._await_orders()

    def _await_expiry(self) -> None:
        """Wait until a shard works. Otherwise, most faults would strike while the jobs still wait
        for the locks of the previous fault's victims."""
        query = "SELECT count(*) FROM bookings WHERE NOT is_paid"
        before = self._database.sql(query)
        if seconds_until(lambda: self._database.sql(query) != before) is None:
            raise Violated("progress", "no hold expires")

    def kill_servers(self) -> None:
        ports = self._draw.sample(self._service.ports, self._draw.randint(1, SERVERS))
        for port in ports:
            self._service.running[port].kill()
        self._service.start(self._release, *ports)

    def deploy(self) -> None:
        """Replace the servers one at a time. Every second deployment is a rollback."""
        self._release = NEW if self._release == OLD else OLD
        for port in self._service.ports:
            self._service.running[port].stop()
            self._service.start(self._release, port)
            self._await_orders()

    def crash_database(self) -> None:
        """Kill the database. One server starts during the outage, and must respond with 503."""
        self._database.server.kill()
        port = self._draw.choice(self._service.ports)
        self._service.running[port].kill()
        self._service.start(self._release, port)
        if (response := send(port, "GET", "/rows/1"))[0] != HTTPStatus.SERVICE_UNAVAILABLE:
            raise Violated("outage", f"a server without a database has responded with {response}")
        self._database.server.start()

    def restore_dump(self) -> None:
        """Take a dump under traffic, sell more seats, and restore it as the tutorial says."""
        began_s = time.monotonic()
        file = dump(self._database)
        self._await_orders()
        for server in self._service.running.values():
            server.stop()
        restore(file, self._database)
        self.undone.append((began_s, time.monotonic()))
        self._service.start(self._release, *self._service.ports)


def bookings_in(database: Database) -> dict[UUID, Booking]:
    rows = database.sql("SELECT hold_id, seats, is_paid FROM bookings")
    return {hold: Booking(seats, is_paid) for hold, seats, is_paid in rows}


def state_of(store: str | Path, name: str) -> Any:
    """Return one field of the hall as an operator sees it, without the example's classes."""
    command = ["objects", "show", "concert", "--state", f"--endpoints={store}", "--timeout=60"]
    output = subprocess.check_output([sys.executable, "-m", "quorate", *command])
    return json.loads(output)[name]


def check_agreement(store: str | Path, bookings: dict[UUID, Booking]) -> None:
    """Raise Violated unless each seat is sold once, and the hall has exactly the paid seats."""
    sold: dict[str, UUID] = {}
    for hold, booking in bookings.items():
        for seat in booking.seats if booking.is_paid else ():
            if sold.setdefault(seat, hold) != hold:
                raise Violated("once", f"{seat} is sold to {sold[seat]} and to {hold}")
    taken = {seat: UUID(hold) for seat, hold in state_of(store, "taken").items()}
    if differences := taken.items() ^ sold.items():
        raise Violated("agreement", f"only the hall or the table has {sorted(differences)[:10]}")


def _judge(
    receipts: list[Receipt], bookings: dict[UUID, Booking], undone: list[tuple[float, float]]
) -> Iterator[str]:
    """Raise Violated if a guest was told something false. Yields an event for each outcome."""
    for receipt in receipts:
        booking = bookings.get(receipt.hold)
        if booking is not None and booking == receipt.booking:
            yield "paid" if booking.is_paid else "paid too late"
        elif any(receipt.began_s < end and start < receipt.ended_s for start, end in undone):
            yield "undone by a restore"
        else:
            raise Violated("durable", f"a guest has {receipt}, but the table has {booking}")
    sold = {seat for booking in bookings.values() if booking.is_paid for seat in booking.seats}
    for booking in bookings.values():
        if not booking.is_paid:
            yield "expired"
            yield from ("seats sold after an expiry" for seat in booking.seats if seat in sold)


def _await_orders(guests: Guests, visiting: list[Future[None]]) -> None:
    goal = guests.orders + ORDERS_PER_STEP
    wait_until(lambda: guests.orders >= goal or any(task.done() for task in visiting))
    for task in visiting:
        if task.done():
            task.result()


def run(directory: Path, seconds: float, seed: int) -> Counter[str]:
    """Play rounds of faults for so long, and at least one. Raises Violated."""
    draw, end_s = random.Random(seed), time.monotonic() + seconds
    with contextlib.ExitStack() as stack:
        database = stack.enter_context(Postgres()).create_database()
        service = Service(directory, database)
        stack.callback(service.kill)
        service.start(OLD, *service.ports)
        guests = Guests(service.ports)
        pool = stack.enter_context(ThreadPoolExecutor(GUESTS))
        stack.callback(guests.should_stop.set)
        visiting = [pool.submit(guests.run, random.Random(draw.random())) for _ in range(GUESTS)]
        _await_orders(guests, visiting)
        service.command("quorate", "backup", str(directory / "early.backup"))

        operator = Operator(service, database, lambda: _await_orders(guests, visiting), seed)
        while not operator.counts or time.monotonic() < end_s:
            operator.play_round()
        guests.should_stop.set()
        for task in visiting:
            task.result()

        def is_settled() -> bool:
            return not (
                database.sql("SELECT 1 FROM quorate_outbox") or state_of(service.url, "holds")
            )

        if seconds_until(is_settled) is None:
            raise Violated("progress", "a hold is still open, or a message is still in the outbox")
        bookings = bookings_in(database)
        check_agreement(service.url, bookings)
        counts = Counter(_judge(guests.receipts, bookings, operator.undone))
        _check_control(service, directory, bookings)
    if missing := [event for event in REQUIRED if not counts[event]]:
        raise Violated("coverage", f"these never happened: {missing}")
    return counts + operator.counts + Counter(guests.events)


def _check_control(service: Service, directory: Path, bookings: dict[UUID, Booking]) -> None:
    store = directory / "rewound"
    service.command("quorate", "restore", str(directory / "early.backup"), str(store))
    try:
        check_agreement(store, bookings)
    except Violated:
        return
    raise Violated("control", "the check has accepted a store that was restored without the tables")


if __name__ == "__main__":
    main(run)
