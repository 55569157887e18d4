"""All that a trial needs: a bank, a store, the wires to them, and tellers."""

import contextlib
import secrets
import tempfile
from collections.abc import Collection, Iterator
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple, Self

import quorate
import quorate.sql
from campaigns.two_phase.bank import ACCOUNTS, Answer, Audit, Bank, Order, Told
from campaigns.two_phase.steps import Step
from campaigns.two_phase.teller import Addresses, Method, Settings, Teller
from campaigns.two_phase.transfers import Style, Urls
from quorate.sql.two_phase.decision_log import log_prefix
from quorate.sql.two_phase.ids import is_key_id
from support.servers.mariadb import MariaDB
from support.servers.ports import HOST
from support.servers.postgres import Postgres
from support.servers.server import Server
from support.servers.wire import Wire
from support.waiting import seconds_until, wait_until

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
    xa: Server
    """MariaDB or MySQL."""


@contextlib.contextmanager
def start_servers(kind: type[Server] = MariaDB) -> Iterator[Servers]:
    """Run both servers during a `with` block."""
    with Postgres() as postgres, kind() as xa:
        try:
            yield Servers(postgres, xa)
        except Exception as error:
            error.add_note(f"The log of {xa.scheme} ends with:\n{xa.output[-5000:]}")
            raise


class Site:
    """A new bank and a new store, during a `with` block.

    Attributes:
        answers: What each caller was told, by `Order.call`.
        limit_s: How long rows may stay locked before they count as locked permanently.
    """

    def __init__(
        self, servers: Servers, settings: Settings, *, replicas: int = 1, limit_s: float = LIMIT_S
    ) -> None:
        self.servers = servers
        self.settings = settings
        self.limit_s = limit_s
        self.answers: dict[str, Answer] = {}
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
            self.xa_wire = enter(Wire(self.servers.xa.port))
            self.store_wires = [
                enter(Wire(int(each.rpartition(":")[2]))) for each in self.store.endpoints
            ]
            with self._coordinator() as coordinator:
                coordinator.install()
            stack.callback(self.dismiss_tellers)
            self._cleanup = stack.pop_all()
        return self

    def __exit__(self, *error: object) -> None:
        self._cleanup.__exit__(*error)  # if the cleanup fails, too, both errors are shown

    def teller(self, *, recover: bool = False, style: Style | None = None) -> Teller:
        """Start a process that reaches everything through the wires."""
        store = [f"{HOST}:{wire.port}" for wire in self.store_wires]
        addresses = self._addresses(store, self.postgres_wire.port, self.xa_wire.port)
        settings = replace(self.settings, style=style or self.settings.style)
        return self._hire(addresses, settings, recover=recover)

    def survivor(self, *, hold: Collection[Step] = (), store: list[str] | None = None) -> Teller:
        """Start a process that only runs recovery, and whose connections are never cut."""
        ports = (server.port for server in self.servers)
        addresses = self._addresses(store or self.store.endpoints, *ports)
        return self._hire(addresses, self.settings, recover=True, hold=hold)

    def teller_at(self, step: Step, style: Style | None = None) -> Teller:
        """Start a process, and hold it at a step of a transfer. One has committed before."""
        teller = self.teller(style=style)
        wait_until(lambda: self.transfer(teller) is Told.COMMITTED)
        while True:
            teller.hold(step)
            teller.begin(self._order(ACCOUNT))
            wait_until(lambda: teller.has_reached(step) or teller.has_answer())
            if not teller.has_answer():
                teller.wait_at(step)
                return teller
            # On a busy machine, a timeout may abort the transfer before it gets there.
            assert teller.answer() is not Told.COMMITTED, f"a commit went past: {step}"

    def transfer(self, teller: Teller) -> Told:
        """Make a transfer on an account that no trial disturbs."""
        teller.begin(self._order(ACCOUNTS - 1))
        return teller.answer()

    def seconds_until_free(self, limit_s: float | None = None) -> float | None:
        """Wait until `ACCOUNT` is unlocked in both databases."""
        return seconds_until(lambda: self.bank.is_free(ACCOUNT), limit_s or self.limit_s)

    def wait_until_forgotten(self) -> None:
        """Wait until all counters and commit markers have been deleted."""

        def is_forgotten() -> bool:
            return (
                not self._client.count(prefix=log_prefix()) and not self.bank.has_commit_markers()
            )

        wait_until(is_forgotten)

    def ask_about_doubts(self) -> None:
        """Ask for the outcomes of transfers in doubt, so that the audit checks those, too."""
        if not self._in_doubt:
            return
        with self._coordinator() as coordinator:
            while self._in_doubt:
                answer = self._in_doubt.pop()
                outcome = coordinator.outcome(answer.transaction)
                if outcome is quorate.sql.Outcome.UNKNOWN:
                    continue
                told = Told(outcome.value)
                if told is Told.COMMITTED and is_key_id(answer.transaction):
                    told = Told.REPEATED  # the outcome is that of the key, whichever call it was
                self.answers[answer.order.call] = answer._replace(told=told)

    def audit(self) -> Audit:
        """Give recovery time to finish, and audit the bank. No transfer may be running."""
        has_recovery = self.settings.method is Method.QUORATE
        seconds_until(lambda: not self.bank.prepared(), self.limit_s if has_recovery else 0)
        self.ask_about_doubts()
        return self.bank.audit(list(self.answers.values()))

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

    def _order(self, account: int) -> Order:
        return Order(account, secrets.token_hex(8) if self.settings.keys else None)

    def _coordinator(self) -> quorate.sql.Coordinator:
        databases = {"postgres": self.bank.postgres.connect, "xa": self.bank.xa.connect}
        return quorate.sql.Coordinator(self._client, databases, recover=False)

    def _addresses(self, store: list[str], *ports: int) -> Addresses:
        urls = (
            database.url().replace(f":{database.server.port}/", f":{port}/")
            for database, port in zip(self.bank.databases, ports, strict=True)
        )
        return Addresses(store, Urls(*urls))

    def _hire(
        self,
        addresses: Addresses,
        settings: Settings,
        *,
        recover: bool,
        hold: Collection[Step] = (),
    ) -> Teller:
        teller = Teller(addresses, settings, self._record, recover=recover, hold=hold)
        self._tellers.append(teller)
        return teller

    def _record(self, answer: Answer) -> None:
        self.answers[answer.order.call] = answer
        if answer.told is Told.IN_DOUBT:
            self._in_doubt.append(answer)
