"""A real failover or restore loses the end of the log, while real processes hold locks.

Each test has four stores on one server, which share the loss:

staged   One process takes a free lock with a write that will be lost, and never hears of the loss.
         Another takes the same lock afterwards. Both then post the same row.
control  The same, but these processes lack the rules for a loss. Every promise must be broken.
busy     Workers hand a lock around before, during and after the loss.
unused   Its grace period outlasts the test, so even a free lock must not be granted afterwards.
         On a slow machine, the staged store's period may be over before the successor starts.
"""

import contextlib
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Protocol

import pytest

from campaigns.live_faults import check_logs
from campaigns.postgres.ledger import Damage, Ledger
from quorate import Client, Unavailable
from support.servers.footprint import bounded_footprint
from support.servers.postgres import Postgres, Standby, dump, restore, role_url
from support.servers.server import Database
from support.servers.wire import Wire
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.slow

GRACE_S = 3
WORKERS = {"a", "b", "c"}
WITHOUT_THE_RULES = """
from quorate.store.transports.postgres import follower
from quorate.store.transports.postgres.store_copy import StoreCopy
from unittest import mock

mock.patch.object(follower, "_with_grace", lambda _, results, __: results).start()
mock.patch.object(StoreCopy, "_apply_epoch_change", mock.Mock()).start()
"""


class Loss(Protocol):
    """A way to lose writes. `ports` are those of all `servers` that clients may need."""

    ports: Sequence[int]
    servers: Sequence[Postgres]

    def begin(self) -> None:
        """What is written from now on will be lost."""

    def strike(self) -> None:
        """Lose it."""


class Failover:
    """An asynchronous standby is cut off, and promoted when the primary has been killed."""

    def __init__(self, server: Postgres, _: list[Database], stack: contextlib.ExitStack) -> None:
        self._primary = server
        self._standby = stack.enter_context(Standby(server))
        self.ports = server.port, self._standby.port
        self.servers = server, self._standby

    def begin(self) -> None:
        self._standby.catch_up()
        self._standby.cut_off()

    def strike(self) -> None:
        self._primary.kill()
        self._standby.promote()


class RestoreInPlace:
    """A dump replaces the tables that it was taken from. The server keeps running."""

    def __init__(self, server: Postgres, stores: list[Database], _: contextlib.ExitStack) -> None:
        self._sources = self._targets = stores
        self.ports: Sequence[int] = (server.port,)
        self.servers: Sequence[Postgres] = (server,)

    def begin(self) -> None:
        self._files = list(map(dump, self._sources))

    def strike(self) -> None:
        for file, target in zip(self._files, self._targets, strict=True):
            restore(file, target)


class RestoreElsewhere(RestoreInPlace):
    """The server is killed, and a dump is restored into a new one."""

    def __init__(
        self, server: Postgres, stores: list[Database], stack: contextlib.ExitStack
    ) -> None:
        super().__init__(server, stores, stack)
        self._former = server
        new = stack.enter_context(Postgres())
        self._targets = [new.create_role_database() for _ in stores]
        self.ports = server.port, new.port
        self.servers = server, new

    def strike(self) -> None:
        self._former.kill()
        super().strike()


LOSSES = {"failover": Failover, "restore": RestoreInPlace, "new-server": RestoreElsewhere}


class Staged:
    """The two processes of a staged store, which are started and wait for their signals."""

    def __init__(
        self, ledger: Ledger, store: Database, loss: Loss, setup: str, stack: contextlib.ExitStack
    ) -> None:
        self._ledger = ledger
        self._wire = stack.enter_context(Wire(store.server.port))
        for name, ports in ("former", [self._wire.port]), ("successor", loss.ports):
            url = role_url(store, *ports)
            stack.enter_context(ledger.process("linger", url, name, HANG_S, setup))

    def hold_and_lose_contact(self) -> None:
        """Let the former holder take the lock, and then cut it off from the database."""
        self._ledger.wait_for("successor is ready")
        self._ledger.signal("former may begin")
        self._ledger.wait_for("former has read")
        self._wire.is_down = True
        self._wire.cut_all()

    def succeed(self) -> Damage:
        """Let the successor take the lock, and then let both post their rows."""
        self._ledger.signal("successor may begin")
        self._ledger.wait_for("successor has read")
        self._ledger.signal("post")
        self._ledger.wait_for("former has posted")
        self._ledger.wait_for("successor has posted")
        return self._ledger.damage()


def create_store(server: Postgres, grace_s: float) -> Database:
    database = server.create_role_database()
    with Client(f"{role_url(database)}?failover_grace={grace_s}", timeout=HANG_S) as client:
        client.put("created", "")
    return database


def await_rows_of_all_workers(ledger: Ledger) -> None:
    since_s = time.monotonic()
    wait_until(lambda: ledger.writers_since(since_s) == WORKERS)


@pytest.fixture
def stack() -> Iterator[contextlib.ExitStack]:
    with contextlib.ExitStack() as stack:
        yield stack


@pytest.mark.nightly("new-server")
@pytest.mark.parametrize("kind", LOSSES)
def test_holders_share_neither_a_lock_nor_a_token_after_a_loss(
    kind: str, stack: contextlib.ExitStack, tmp_path: Path
) -> None:
    server = stack.enter_context(Postgres())
    # With this grace period, the control's former holder relies on its lock however slow the
    # machine is. Its successor does not wait for the period.
    stores = [create_store(server, grace_s) for grace_s in (GRACE_S, HANG_S, GRACE_S, HANG_S)]
    loss: Loss = LOSSES[kind](server, stores, stack)
    stack.enter_context(bounded_footprint(*loss.servers, processes=len(WORKERS) + 5))
    ledgers = [
        stack.enter_context(contextlib.closing(Ledger(tmp_path / f"{name}.db")))
        for name in ("staged", "control", "busy")
    ]
    staged = Staged(ledgers[0], stores[0], loss, "", stack)
    control = Staged(ledgers[1], stores[1], loss, WITHOUT_THE_RULES, stack)
    busy = ledgers[2]
    for name in WORKERS:
        stack.enter_context(busy.process("work", role_url(stores[2], *loss.ports), name, HANG_S))
    await_rows_of_all_workers(busy)

    loss.begin()
    await_rows_of_all_workers(busy)
    control.hold_and_lose_contact()
    staged.hold_and_lose_contact()
    loss.strike()

    assert staged.succeed() == Damage()
    assert ledgers[0].writers_since(0) == {"successor"}
    assert control.succeed() == Damage(overlapping_holds=1, repeated_tokens=1, doubled_rows=1)
    with (
        Client(role_url(stores[3], *loss.ports), timeout=HANG_S / 2) as client,
        pytest.raises(Unavailable, match="cannot tell"),
    ):
        client.lock("ledger").acquire(timeout=1)
    await_rows_of_all_workers(busy)
    assert busy.damage() == Damage()
    check_logs(tmp_path)
