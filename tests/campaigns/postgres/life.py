"""The life of a database: programs keep working while it is restarted, failed over and restored.

`deployment` has the servers and the events, and `programs` has the locks, fences, objects, readers,
outboxes and atomic commits that run throughout. These promises are checked after each event:

tokens      no fencing token is issued twice, even if the write that issued it was lost
exclusion   no two clients rely on a lock at once, and a fence rejects a former holder
stale       a read of a key or an object shows each earlier write that the database has kept
once        no call of an object is applied twice
hidden      a list of the transactions in doubt has each of them
recovery    each coordinator finishes an abandoned transaction
transfer    a transaction is in both databases or in neither, as its caller was told
outbox      each message that the database has kept is delivered, and none ahead of an earlier one
unharmed    a clean restart leaves TTLs, fenced holds, groups, watches and named ids as they are
progress    all programs succeed again, without having been restarted

To run it: `PYTHONPATH=tests python -m campaigns.postgres.life SECONDS [SEED]`. It runs all events
at least once. The seed decides their order.
"""

import contextlib
import itertools
import logging
import random
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

import psycopg

import quorate
from campaigns.live_faults import logging_to, main
from campaigns.postgres import bystander
from campaigns.postgres.deployment import DATABASES, EVENTS, GRACE_S, ROUTES, Deployment
from campaigns.postgres.programs import Programs
from quorate.sql import Coordinator
from quorate.sql.two_phase.ids import TransactionId, log_tag
from support.servers.postgres import role_url
from support.servers.wire import Wire
from support.system.workload.setting import Violated
from support.waiting import HANG_S, StillFalse, wait_until

log = logging.getLogger(__name__)

NEED_NO_OPERATOR = "clean_restart", "name_leads_to_standby"
"""After the other events, a decision may be lost, so an operator has to adopt what is undecided."""


class Life:
    """Carries out events, and checks the promises. It is the deployment's `Observer`.

    Attributes:
        counts: How often each thing has happened.
    """

    def __init__(self, directory: Path, stack: contextlib.ExitStack, patience_s: float) -> None:
        self.counts = Counter[str]()
        self._patience_s = patience_s
        self._site = Deployment(stack)
        self._site.observer = self
        self._programs = Programs(self._site, directory, stack)
        self._history = self._programs.history
        self._numbers = itertools.count(1)
        self._former = stack.enter_context(contextlib.ExitStack())
        self._torn_by_dumps = set[str]()
        self._in_doubt = ""
        self._replace_transaction_in_doubt()
        self._programs.await_progress(patience_s)

    def undergo(self, event: str) -> None:
        """Carry out one of EVENTS, and check all promises. Raises Violated."""
        log.warning("%s", event)
        if event.startswith("dump"):  # a dump has no prepared transactions
            self._history.withdraw(self._in_doubt)
        with self._new_client() as client:
            former_id = client.info().store_id
        getattr(self._site, event)()
        with self._new_client() as client:
            self._check(client, former_id if event in NEED_NO_OPERATOR else None)
        self.counts[event.replace("_", " ")] += 1

    def summary(self) -> Counter[str]:
        """Return `counts`, with the holds of the lock and the errors that programs have got."""
        errors = {f"raised {name}": count for name, count in self._programs.errors.items()}
        return self.counts + Counter(errors, holds=self._programs.check_locks())

    # For the deployment.

    @contextlib.contextmanager
    def losing(self) -> Iterator[None]:
        losses = self._history.losses
        losses.append((began_s := time.monotonic(), float("inf")))
        yield
        losses[-1] = began_s, self._lost_until_s

    @contextlib.contextmanager
    def unharmed(self) -> Iterator[None]:
        with contextlib.ExitStack() as stack:
            for route in ROUTES:
                options = f"failover_grace={HANG_S}&store=bystander{next(self._numbers)}"
                stack.enter_context(bystander.unharmed(f"{self._site.url(route)}?{options}"))
            yield

    def before_loss(self) -> None:
        """Let all programs write, and let a holder take a lock and never hear of the loss."""
        self._programs.await_progress(self._patience_s)
        wire = self._former.enter_context(Wire(self._site.primary.port))
        client = self._former.enter_context(self._new_client(wire.port))
        self._lost_lock = client.lock("lost", ttl=HANG_S)
        self._lost_lock.acquire()
        self._lost_token = self._lost_lock.token
        wire.is_down = True
        wire.cut_all()

    def after_loss(self) -> None:
        """Let a new program take the same lock, which only the database can tell of the loss."""
        self._lost_until_s = time.monotonic()
        with self._new_client() as client, client.lock("lost") as lock:
            if lock.token <= self._lost_token:
                raise Violated("tokens", f"the token {lock.token} follows {self._lost_token}")
            if self._lost_lock.held:
                raise Violated("exclusion", "the holder of a lost lock still relies on it")
        self._former.close()

    @contextlib.contextmanager
    def idle_relays(self) -> Iterator[None]:
        with self._programs.paused("sender"):
            self._await_empty_outboxes()
            yield

    def await_new_sessions(self) -> None:
        # One step may be in progress, and one fails on the old connection to each database.
        self._programs.await_attempts("auditor", 2 + len(DATABASES))

    def after_dump(self) -> None:
        shop, bank = self._transfers()
        self._torn_by_dumps |= shop ^ bank

    # Checks.

    def _check(self, client: quorate.Client, complete_id: int | None) -> None:
        """Check all promises. With the id of a store that has lost nothing, no operator helps."""
        self._replace_transaction_in_doubt()
        self._abandon_transactions(complete_id or client.info().store_id)
        for _ in range(2):  # the reads of the second round follow the writes of the first
            self._programs.await_progress(self._patience_s)
        self._check_messages()
        with self._programs.paused("teller"):
            if complete_id is None:
                self._adopt(client)
            self._await("recovery", lambda: self._prepared() <= {self._in_doubt}, self._prepared)
            self._check_transfers()
        self.counts["checked facts"] = self._history.check_all()
        self._programs.check_locks()

    def _replace_transaction_in_doubt(self) -> None:
        """Prepare a branch of an unknown store, which stays in doubt until after the next event."""
        self._history.withdraw(self._in_doubt)
        for name in self._prepared():
            if name.startswith("q1.1."):
                self._site.database().sql(f"ROLLBACK PREPARED '{name}'")
        self._in_doubt = TransactionId(1, "a", next(self._numbers)).branch_name(0)
        with self._history.doing("hidden", self._in_doubt):
            self._prepare(self._in_doubt)

    def _abandon_transactions(self, store_id: int) -> None:
        """Leave a branch to each coordinator, as a program would that died before it decided."""
        for route in ROUTES:
            counter = f"{next(self._numbers):x}{log_tag(route)}"
            self._prepare(TransactionId(store_id, counter, 1).branch_name(0))

    def _adopt(self, client: quorate.Client) -> None:
        urls = {name: role_url(self._site.database(name)) for name in DATABASES}
        for route in ROUTES:
            with Coordinator(client, urls, decision_log=route, recover=False) as operator:
                for id in {branch.id for branch in operator.in_doubt() if branch.foreign}:
                    if log_tag(route) in id:
                        operator.resolve(id, adopt=True)
                        self.counts["adopted transactions"] += 1

    def _check_transfers(self) -> None:
        began_s = time.monotonic()
        shop, bank = self._transfers()
        if wrong := ((shop ^ bank) - self._torn_by_dumps) | (
            (shop | bank) & self._programs.aborted
        ):
            raise Violated("transfer", f"{wrong} are in one database only, or were aborted")
        self._history.saw("transfer", (shop & bank | self._torn_by_dumps).__contains__, began_s)
        self.counts["transfers"] = len(shop)

    def _check_messages(self) -> None:
        with self.idle_relays():
            began_s = time.monotonic()
            for route, numbers in self._programs.delivered.items():
                firsts = list(dict.fromkeys(numbers))
                if firsts != sorted(firsts):
                    raise Violated("outbox", f"{route} has delivered {numbers}")
                self._history.saw(f"outbox {route}", set(firsts).__contains__, began_s)
            self.counts["messages"] = sum(map(len, self._programs.delivered.values()))

    def _await_empty_outboxes(self) -> None:
        def waiting() -> list[tuple[object, ...]]:
            return self._site.database().sql("SELECT DISTINCT outbox FROM quorate_outbox")

        self._await("outbox", lambda: not waiting(), waiting)

    def _await(self, promise: str, is_kept: Callable[[], bool], left: Callable[[], object]) -> None:
        try:
            wait_until(is_kept, self._patience_s)
        except StillFalse:
            raise Violated(promise, f"these are left: {left()}") from None

    def _new_client(self, *port: int) -> quorate.Client:
        """A client that shares nothing with earlier ones, like that of a new process."""
        options = f"failover_grace={GRACE_S}&application_name=new{next(self._numbers)}"
        return quorate.Client(f"{role_url(self._site.database(), *port)}?{options}", timeout=HANG_S)

    def _prepare(self, name: str) -> None:
        with psycopg.connect(role_url(self._site.database()), autocommit=True) as connection:
            connection.execute(f"BEGIN; PREPARE TRANSACTION '{name}'")

    def _prepared(self) -> set[str]:
        return {name for (name,) in self._site.database().sql("SELECT gid FROM pg_prepared_xacts")}

    def _transfers(self) -> list[set[str]]:
        rows = (self._site.database(name).sql("SELECT id FROM transfers") for name in DATABASES)
        return [{id for (id,) in each} for each in rows]


def live(directory: Path, events: Iterable[str], patience_s: float = HANG_S) -> Counter[str]:
    """Undergo events on new servers. Returns how often each thing has happened."""
    with logging_to(directory / "clients.log"), contextlib.ExitStack() as stack:
        life = Life(directory, stack, patience_s)
        for event in events:
            life.undergo(event)
        return life.summary()


def run(directory: Path, seconds: float, seed: int) -> Counter[str]:
    """Undergo all events in a random order, again and again until the time is over."""
    draw, end_s = random.Random(seed), time.monotonic() + seconds

    def events() -> Iterator[str]:
        yield from draw.sample(EVENTS, len(EVENTS))
        while time.monotonic() < end_s:
            yield draw.choice(EVENTS)

    return live(directory, events())


if __name__ == "__main__":
    main(run)
