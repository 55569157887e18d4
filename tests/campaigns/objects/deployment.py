"""The application in `ticket_shop` under load, through a deployment, a `kill -9` and a rollback.

Three uvicorn servers share a store. The guests act as the load balancer: they repeat a request at
another server, with the same idempotency key, until they have a response. In the end, the hall must
hold exactly the confirmed tickets, and each reader of the live feed must have the same seats.

To run it: `PYTHONPATH=tests python -m campaigns.objects.deployment SECONDS [SEED]`.
"""

import contextlib
import http.client
import itertools
import json
import random
import shutil
import threading
import time
from collections import Counter
from collections.abc import Callable, MutableMapping
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import UTC, datetime
from http import HTTPStatus
from pathlib import Path
from typing import Any

import msgspec

from campaigns.live_faults import main
from support.frameworks.processes import Project
from support.servers.ports import free_port
from support.servers.process import Process
from support.system.workload.setting import Violated
from support.waiting import HANG_S, seconds_until, wait_until

SHOP = Path(__file__).with_name("ticket_shop")
SERVERS = 3
GUESTS = 8
READERS = 2
ORDERS_PER_ROW = 4
"""So many consecutive orders compete for one row, which cannot always seat all of them."""
ORDERS_PER_STEP = 20
REPEATED_SHARE = 0.2
"""The share of confirmed orders that are sent again, as if the response had been lost."""
OLD, NEW = "old", "new"
LARGE_HALL = {"ROWS = 2\n": "ROWS = 1_000_000\n"}
EDITS = {
    OLD: LARGE_HALL,
    NEW: LARGE_HALL
    | {
        "    sold_at: datetime\n": "    sold_at: datetime\n    price: int = 0\n",
        "datetime.now(UTC))": "datetime.now(UTC), price=30 * order.count)",
        "free_seats(order.row)[": "free_seats(order.row)[::-1][",
    },
}
"""How each release differs from `SHOP`. The new one has another field and another rule."""

Json = dict[str, Any]


@dataclass
class Ticket:
    """A stored ticket, with the fields of both releases. The old release sets no price."""

    guest: str
    seats: list[str]
    sold_at: datetime
    price: int = 0


@dataclass
class Hall:
    """The stored data."""

    tickets: MutableMapping[str, Ticket] = field(default_factory=dict)


class Servers:
    """The web servers, each of which keeps its port when it is replaced."""

    def __init__(self, project: Project) -> None:
        self.ports = [free_port(1) for _ in range(SERVERS)]
        self.running: dict[int, Process] = {}
        self._project = project
        for release, edits in EDITS.items():
            source = shutil.copytree(SHOP, project.folder / release) / "hall.py"
            text = source.read_text()
            for before, after in edits.items():
                assert text.count(before) == 1, before
                text = text.replace(before, after)
            source.write_text(text)

    def start(self, release: str, *ports: int) -> None:
        """Start a release on some ports, and wait until it serves."""
        for port in ports:
            self.running[port] = self._project.start(
                f"-m uvicorn web:app --app-dir {release} --port {port} --no-access-log "
                "--timeout-graceful-shutdown 1"
            )
        wait_until(lambda: all("Uvicorn running" in self.running[port].output for port in ports))

    def replace(self, release: str, port: int) -> None:
        """Let a server finish its requests, and start a release in its place."""
        Process.stop(self.running[port])  # uvicorn prints a traceback for each feed that it cancels
        self.start(release, port)

    def kill(self, release: str, port: int) -> None:
        """Kill a server in the middle of its requests, and start it again."""
        self.running[port].kill()
        self.start(release, port)


class Guests:
    """Sends orders, and records the ticket of each. A rejected order has None."""

    def __init__(self, ports: list[int]) -> None:
        self.tickets: dict[str, Json | None] = {}
        self.events: list[str] = []
        self.should_stop = threading.Event()
        self._ports = ports
        self._numbers = itertools.count()

    def run(self, draw: random.Random, delay_s: float) -> None:
        """Order until `should_stop` is set. Raises Violated."""
        while not self.should_stop.wait(delay_s):
            number = next(self._numbers)
            guest, row = f"guest-{number}", 1 + number // ORDERS_PER_ROW
            order = {"guest": guest, "row": row, "count": draw.randint(1, 2)}
            ticket = self._order(order, draw)
            if ticket is not None and draw.random() < REPEATED_SHARE:
                self.events.append("confirmed orders repeated")
                repeated = self._order(order, draw)
                if repeated is None or not _agree(ticket, repeated):
                    raise Violated("once", f"{guest} got {ticket}, and then {repeated}")
                ticket |= repeated
            self.tickets[guest] = ticket

    def _order(self, order: Json, draw: random.Random) -> Json | None:
        deadline = time.monotonic() + HANG_S
        headers = {"Content-Type": "application/json", "Idempotency-Key": order["guest"]}
        is_retry = False
        while time.monotonic() < deadline:
            sent_at = datetime.now(UTC)
            try:
                with contextlib.closing(_connect(draw.choice(self._ports))) as connection:
                    connection.request("POST", "/orders", json.dumps(order), headers)
                    response = connection.getresponse()
                    status, body = response.status, response.read()
            except ConnectionRefusedError:
                continue
            except OSError, http.client.HTTPException:
                status, body = HTTPStatus.SERVICE_UNAVAILABLE, b""
            if status == HTTPStatus.CONFLICT:
                return None
            if status == HTTPStatus.OK:
                ticket: Json = json.loads(body)
                if is_retry and datetime.fromisoformat(ticket["sold_at"]) < sent_at:
                    self.events.append("retries that got the first result")
                return ticket
            if status < HTTPStatus.INTERNAL_SERVER_ERROR:
                raise Violated("response", f"{order} got {status}: {body!r}")
            # uvicorn responds with 500 to a request that it cancels while it shuts down.
            is_broken = status == HTTPStatus.INTERNAL_SERVER_ERROR
            self.events.append("retries after a 500" if is_broken else "retries without a result")
            is_retry = True
        raise Violated("progress", f"no server has responded to {order}")


class FeedReader:
    """Keeps the guest of each seat, as a browser would, and reconnects to the next server."""

    def __init__(self, ports: list[int]) -> None:
        self.guests: dict[str, str] = {}
        self.events = Counter[str]()
        self.should_stop = threading.Event()
        self._ports = ports

    def run(self) -> None:
        """Read until `should_stop` is set and the server has gone. Raises Violated."""
        for port in itertools.cycle(self._ports):
            if self.should_stop.wait(0.01):
                return
            with (
                contextlib.suppress(OSError, http.client.HTTPException),
                contextlib.closing(_connect(port)) as connection,
            ):
                connection.request("GET", "/feed")
                with connection.getresponse() as response:
                    self._read(response)

    def _read(self, response: http.client.HTTPResponse) -> None:
        name = ""
        for line in response:
            label, _, value = line.decode().partition(": ")
            if label == "event":
                name = value.strip()
            elif label == "data" and value.endswith("\n"):
                self._apply(name, json.loads(value))

    def _apply(self, name: str, guests: dict[str, str]) -> None:
        self.events[f"feed events {name!r}"] += 1
        if name == "all" and not guests.items() >= self.guests.items():
            raise Violated("feed", "a new connection lacks seats that an earlier one has shown")
        if name == "sold" and (repeated := guests.keys() & self.guests.keys()):
            raise Violated("feed", f"the feed has sold {repeated} twice")
        self.guests.update(guests)


def _connect(port: int) -> http.client.HTTPConnection:
    return http.client.HTTPConnection("127.0.0.1", port, timeout=HANG_S)


def _agree(one: Json, other: Json) -> bool:
    """Check whether two tickets are equal in the fields that both of their releases know."""
    return all(one[name] == other[name] for name in ("guest", "seats")) and (
        datetime.fromisoformat(one["sold_at"]) == datetime.fromisoformat(other["sold_at"])
    )


def run(directory: Path, seconds: float, seed: int, delay_s: float = 0.0) -> Counter[str]:
    """Deploy, kill and roll back for so long, and at least once. Raises Violated.

    Each guest waits for `delay_s` between its orders.
    """
    draw = random.Random(seed)
    with ThreadPoolExecutor(GUESTS + READERS) as pool, Project(directory) as project:
        servers = Servers(project)
        servers.start(OLD, *servers.ports)
        guests = Guests(servers.ports)
        readers = [FeedReader(draw.sample(servers.ports, SERVERS)) for _ in range(READERS)]
        reading = [pool.submit(reader.run) for reader in readers]
        ordering = [
            pool.submit(guests.run, random.Random(draw.random()), delay_s) for _ in range(GUESTS)
        ]
        try:
            counts = _operate(servers, lambda: _await_orders(guests, ordering), seconds, draw)
            guests.should_stop.set()
            for task in ordering:
                task.result()
            with project.client.replicated("concert", Hall) as hall:
                stored = msgspec.to_builtins(hall.read(lambda state: dict(state.tickets)))
            counts += _judge(guests.tickets, stored)
            truth = {seat: ticket["guest"] for seat, ticket in stored.items()}
            waited_s = seconds_until(lambda: all(it.guests == truth for it in readers), HANG_S)
        finally:
            for party in (guests, *readers):
                party.should_stop.set()
    for task in reading:
        task.result()
    if waited_s is None:
        raise Violated("feed", "a reader of the feed has not reached the stored state")
    return sum((reader.events for reader in readers), counts + Counter(guests.events))


def _operate(
    servers: Servers, await_orders: Callable[[], None], seconds: float, draw: random.Random
) -> Counter[str]:
    counts, end_s = Counter[str](), time.monotonic() + seconds
    while not counts or time.monotonic() < end_s:
        steps = [
            *(("servers upgraded", servers.replace, NEW, port) for port in servers.ports),
            ("servers killed", servers.kill, NEW, draw.choice(servers.ports)),
            *(("servers rolled back", servers.replace, OLD, port) for port in servers.ports),
        ]
        for name, step, release, port in steps:
            await_orders()
            step(release, port)
            counts[name] += 1
    await_orders()
    return counts


def _await_orders(guests: Guests, ordering: list[Future[None]]) -> None:
    goal = len(guests.tickets) + ORDERS_PER_STEP
    wait_until(lambda: len(guests.tickets) >= goal or any(task.done() for task in ordering))
    for task in ordering:
        if task.done():
            task.result()


def _judge(responses: dict[str, Json | None], stored: dict[str, Json]) -> Counter[str]:
    confirmed = [ticket for ticket in responses.values() if ticket is not None]
    for ticket in confirmed:
        for seat in ticket["seats"]:
            kept = stored.get(seat)
            if kept is None or not _agree(ticket, kept):
                raise Violated("durable", f"{ticket} was confirmed, but {seat} has {kept}")
            if ticket.get("price") and ticket["price"] != kept.get("price"):
                raise Violated("durable", f"{kept} has lost the price of {ticket}")
    if extra := stored.keys() - {seat for ticket in confirmed for seat in ticket["seats"]}:
        raise Violated("once", f"nobody was told of {[stored[seat] for seat in extra]}")
    return Counter(
        {
            "orders confirmed": len(confirmed),
            "orders rejected": len(responses) - len(confirmed),
            "seats sold": len(stored),
            "seats sold by the new release": sum(ticket["price"] > 0 for ticket in stored.values()),
        }
    )


if __name__ == "__main__":
    main(run)
