"""All that a trial needs: a bank, a store, the wires to them, and tellers."""

from __future__ import annotations

import contextlib
import tempfile
from collections.abc import Collection, Iterator
from pathlib import Path
from typing import NamedTuple, Self

import quorate
import quorate.sql
from quorate.service.sql.two_phase.decision_log import PREFIX
from servers.mariadb import MariaDB
from servers.ports import HOST
from servers.postgres import Postgres
from servers.server import Server
from servers.wire import Wire
from service.sql.two_phase.harness.bank import ACCOUNTS, Audit, Bank, Told
from service.sql.two_phase.harness.steps import Step
from service.sql.two_phase.harness.teller import Addresses, Answer, Method, Settings, Teller
from waiting import seconds_until, wait_until

LIMIT_S = 60.0
"""How long to wait for what must happen."""
STUCK_S = 5.0
"""How long to wait for what is expected never to happen."""
ACCOUNT = 0
"""The account of the transfer that a trial disturbs."""
DECISION = b'"owed"'
"""Occurs in each write to a counter."""


class Servers(NamedTuple):
    """The database servers. They are killed, so other tests cannot share them."""

    postgres: Server
    mariadb: Server


@contextlib.contextmanager
def start_servers() -> Iterator[Servers]:
    """Run both servers during a `with` block."""
    with Postgres() as postgres, MariaDB() as mariadb:
        yield Servers(postgres, mariadb)


class Site:
    """A new bank and a new store, during a `with` block.

    Attributes:
        answers: What the caller of each transfer was told.
        limit_s: How long rows may stay locked before they count as locked for good.
    """

    def __init__(
        self, servers: Servers, settings: Settings, *, replicas: int = 1, limit_s: float = LIMIT_S
    ) -> None:
        self.servers = servers
        self.settings = settings
        self.limit_s = limit_s
        self.answers: dict[str, Told] = {}
        self._replicas = replicas
        self._tellers: list[Teller] = []
        self._in_doubt: list[Answer] = []

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as stack:
            enter = stack.enter_context
            self.bank = Bank(*(server.create_database() for server in self.servers))
            self.directory = Path(enter(tempfile.TemporaryDirectory()))
            self.store = enter(quorate.LocalCluster(self.directory / "store", self._replicas, 0))
            self._client = enter(self.store.client(timeout=LIMIT_S))
            self.postgres_wire = enter(Wire(self.servers.postgres.port))
            self.mariadb_wire = enter(Wire(self.servers.mariadb.port))
            self.store_wires = [
                enter(Wire(int(each.rpartition(":")[2]))) for each in self.store.endpoints
            ]
            with self._coordinator() as coordinator:
                coordinator.install()
            stack.callback(self.dismiss_tellers)
            self._cleanup = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    def teller(self, *, recover: bool = False) -> Teller:
        """Start a process that reaches everything through the wires."""
        store = [f"{HOST}:{wire.port}" for wire in self.store_wires]
        addresses = self._addresses(store, self.postgres_wire.port, self.mariadb_wire.port)
        return self._hire(addresses, recover=recover)

    def survivor(self, *, hold: Collection[Step] = (), store: list[str] | None = None) -> Teller:
        """Start a process that only runs recovery, and whose connections are never cut."""
        ports = (server.port for server in self.servers)
        addresses = self._addresses(store or self.store.endpoints, *ports)
        return self._hire(addresses, recover=True, hold=hold)

    def teller_at(self, step: Step) -> Teller:
        """Start a process, and hold it at a step of a transfer. One has committed before."""
        teller = self.teller()
        wait_until(lambda: self.transfer(teller) is Told.COMMITTED)
        while True:
            teller.hold(step)
            teller.begin(ACCOUNT)
            wait_until(lambda: teller.has_reached(step) or teller.has_answer())
            if not teller.has_answer():
                teller.wait_at(step)
                return teller
            # On a busy machine, a timeout may abort the transfer before it gets there.
            assert teller.answer() is not Told.COMMITTED, f"a commit went past: {step}"

    def transfer(self, teller: Teller) -> Told:
        """Make a transfer on an account that no trial disturbs."""
        teller.begin(ACCOUNTS - 1)
        return teller.answer()

    def seconds_until_free(self, limit_s: float | None = None) -> float | None:
        """Wait until `ACCOUNT` is unlocked in both databases."""
        return seconds_until(lambda: self.bank.is_free(ACCOUNT), limit_s or self.limit_s)

    def wait_until_forgotten(self) -> None:
        """Wait until all counters and commit markers have been deleted."""

        def is_forgotten() -> bool:
            return not self._client.count(prefix=PREFIX) and not self.bank.has_commit_markers()

        wait_until(is_forgotten)

    def ask_about_doubts(self) -> None:
        """Ask for the outcomes of transfers in doubt, so that the audit checks those, too."""
        if not self._in_doubt:
            return
        with self._coordinator() as coordinator:
            while self._in_doubt:
                answer = self._in_doubt.pop()
                outcome = coordinator.outcome(answer.transaction)
                if outcome is not quorate.sql.Outcome.UNKNOWN:
                    self.answers[answer.transfer] = Told(outcome.value)

    def audit(self) -> Audit:
        """Give recovery time to finish, and audit the bank. No transfer may be running."""
        has_recovery = self.settings.method is Method.QUORATE
        seconds_until(lambda: not self.bank.prepared(), self.limit_s if has_recovery else 0)
        self.ask_about_doubts()
        return self.bank.audit(self.answers)

    def dismiss_tellers(self) -> None:
        """Kill all tellers, and roll back what they have left."""
        while self._tellers:
            self._tellers.pop().kill()
        wait_until(self.bank.roll_back_branches)

    def reset(self) -> None:
        """Prepare for another trial."""
        self.dismiss_tellers()
        self.bank.reset()
        self.answers.clear()

    def _coordinator(self) -> quorate.sql.Coordinator:
        databases = {"postgres": self.bank.postgres.connect, "mariadb": self.bank.mariadb.connect}
        return quorate.sql.Coordinator(self._client, databases, recover=False)

    def _addresses(self, store: list[str], postgres: int, mariadb: int) -> Addresses:
        # A proxy can only recognize requests that are not encrypted.
        return Addresses(
            store,
            f"postgresql+psycopg://postgres@{HOST}:{postgres}/{self.bank.postgres.name}",
            f"mariadb+pymysql://root@{HOST}:{mariadb}/{self.bank.mariadb.name}?ssl_disabled=true",
        )

    def _hire(self, addresses: Addresses, *, recover: bool, hold: Collection[Step] = ()) -> Teller:
        teller = Teller(addresses, self.settings, self._record, recover=recover, hold=hold)
        self._tellers.append(teller)
        return teller

    def _record(self, answer: Answer) -> None:
        self.answers[answer.transfer] = answer.told
        if answer.told is Told.IN_DOUBT:
            self._in_doubt.append(answer)
