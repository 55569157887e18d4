"""Participants commit together or not at all, and their decisions are kept until they confirm."""

import asyncio
import contextlib
import json
import random
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from campaigns.two_phase.uploader import UploadStyle
from campaigns.two_phase.uploads import Visible, run_trial
from examples import uploads as example
from quorate import Client, LocalCluster, UsageError
from quorate._platform.confined_tree import ConfinedTree
from quorate.cli import run
from quorate.cli.service.failures import UNAVAILABLE
from quorate.sql import (
    Aborted,
    AsyncParticipant,
    Coordinator,
    DatabaseUnsuitable,
    FileDirectory,
    GlobalTransaction,
    InDoubt,
    Outcome,
    Participant,
    ParticipantError,
)
from quorate.sql.two_phase.databases import in_background
from quorate.sql.two_phase.decision_log import Decision, DecisionLog, log_prefix
from quorate.sql.two_phase.garbage_collector import GarbageCollector
from quorate.sql.two_phase.recovery import Recovery
from support.servers.server import Database
from support.sql.two_phase.accounts import after
from support.sql.two_phase.store_ids import change_store_id
from support.waiting import HANG_S, eventually, wait_until

Create = Callable[..., Coordinator]


class Ledger(Participant[list[int]]):
    """Keeps numbers in memory. `fails` says which calls raise, before or after their effect."""

    def __init__(self, *failing: str) -> None:
        self.prepared: dict[str, list[int]] = {}
        self.committed: list[int] = []
        self.xids: list[str] = []
        self.failing = set(failing)
        self.fails: Callable[[str], bool] = self.failing.__contains__

    @contextlib.contextmanager
    def _request(self, method: str) -> Iterator[None]:
        if self.fails(method):
            raise ConnectionError("the request is lost")
        yield
        if self.fails(method):
            raise ConnectionError("the response is lost")

    def identity(self) -> str:
        return str(id(self))

    def begin(self, xid: str) -> list[int]:
        self.xids.append(xid)
        return []

    def prepare(self, xid: str, changes: list[int]) -> None:
        with self._request("prepare"):
            self.prepared[xid] = changes

    def commit(self, xid: str) -> None:
        with self._request("commit"):
            self.committed.extend(self.prepared.pop(xid, []))

    def rollback(self, xid: str) -> None:
        with self._request("rollback"):
            self.prepared.pop(xid, None)

    def recover(self) -> list[str]:
        with self._request("recover"):
            return [*self.prepared, "of other software"]


class AsyncLedger(AsyncParticipant[list[int]]):
    def __init__(self, ledger: Ledger) -> None:
        self.ledger = ledger

    async def identity(self) -> str:
        return self.ledger.identity()

    def begin(self, xid: str) -> list[int]:
        return self.ledger.begin(xid)

    async def prepare(self, xid: str, changes: list[int]) -> None:
        await asyncio.to_thread(self.ledger.prepare, xid, changes)

    async def commit(self, xid: str) -> None:
        self.ledger.commit(xid)

    async def rollback(self, xid: str) -> None:
        self.ledger.rollback(xid)

    async def recover(self) -> list[str]:
        return self.ledger.recover()


@pytest.fixture
def client(store: LocalCluster, monkeypatch: pytest.MonkeyPatch) -> Iterator[Client]:
    monkeypatch.setenv("QUORATE", store.endpoints[0])
    with Client(timeout=HANG_S) as client:
        client.delete_range(prefix="quorate/")
        yield client


@pytest.fixture
def create(client: Client) -> Iterator[Create]:
    """Creates a coordinator, whose participants are named p0, p1 and so on."""

    def create(*participants: Any, recover: bool = False, **options: Any) -> Coordinator:
        named = {f"p{index}": participant for index, participant in enumerate(participants)}
        return stack.enter_context(
            Coordinator(client, participants=named, recover=recover, **options)
        )

    with contextlib.ExitStack() as stack:
        yield create


def record(
    coordinator: Coordinator, *ledgers: Any, number: int = 7, key: str | None = None
) -> GlobalTransaction:
    with coordinator.transaction(key=key) as tx:
        for ledger in ledgers:
            tx.enlist(ledger).append(number)
    return tx


def collect(coordinator: Coordinator) -> None:
    services = coordinator._services()
    collector = GarbageCollector(services.decisions, services.databases, 0, services.participants)
    collector.collect()
    collector.collect()


def test_one_vote_against_aborts_all(create: Create) -> None:
    one, other = Ledger(), Ledger("prepare")
    with pytest.raises(Aborted, match="p1"):
        record(create(one, other), one, other)
    assert (one.prepared, one.committed) == ({}, [])


def test_each_transaction_has_one_branch_with_a_new_xid(create: Create) -> None:
    ledger = Ledger()
    coordinator = create(ledger)
    with pytest.raises(IndexError), coordinator.transaction() as tx:
        tx.enlist(ledger).pop()
    assert record(coordinator, ledger, ledger).pending == []
    assert (ledger.committed, len(set(ledger.xids))) == ([7, 7], 2)


def test_a_block_that_fails_has_an_id_is_rolled_back_and_leaves_nothing_pending(
    create: Create,
) -> None:
    ledger = Ledger()
    with (
        mock.patch.object(ledger, "rollback", side_effect=ConnectionError) as rollback,
        pytest.raises(IndexError),
        create(ledger).transaction() as tx,
    ):
        tx.enlist(ledger).pop()
    rollback.assert_called_once_with(f"{tx.id}.0")
    assert tx.pending == []


def test_a_commit_that_fails_is_left_to_recovery_and_not_repeated(create: Create) -> None:
    ledger = Ledger()
    with mock.patch.object(ledger, "commit", side_effect=TimeoutError) as commit:
        assert record(create(ledger), ledger).pending == ["p0"]
    commit.assert_called_once()


def test_maintenance_fails_only_for_a_participant_without_an_identity(create: Create) -> None:
    ledger = Ledger()
    coordinator = create(ledger)
    [adapter] = coordinator._services().participants
    coordinator._maintain(adapter)
    with (
        mock.patch.object(ledger, "identity", side_effect=ConnectionError),
        pytest.raises(ParticipantError, match="identity"),
    ):
        coordinator._maintain(adapter)


def test_a_decision_is_kept_until_the_participant_that_voted_confirms(
    create: Create, client: Client
) -> None:
    ledger = Ledger("commit")
    coordinator = create(ledger)
    tx = record(coordinator, ledger)
    assert (tx.outcome, tx.pending) == (Outcome.COMMITTED, ["p0"])
    ledger.failing.clear()
    record(coordinator, ledger, number=8)  # a later commit confirms nothing about the first
    for collector in coordinator, create(), create(Ledger()):
        collect(collector)
    ledger.failing.add("recover")
    collect(coordinator)
    assert coordinator.outcome(tx.id) is Outcome.COMMITTED
    ledger.failing.clear()
    with mock.patch.object(ledger, "clean_up") as clean_up:
        create(ledger, recover=True, recovery_delay=0.1, retention=0.1)
        wait_until(lambda: clean_up.called and not client.range(prefix=log_prefix()))
    assert ledger.committed == [8, 7]


def test_a_participant_stays_prepared_while_the_outcome_is_unknown(create: Create) -> None:
    ledger = Ledger()
    coordinator = create(ledger)
    with (
        after("decide", mock.Mock(side_effect=TimeoutError), DecisionLog),
        mock.patch.object(DecisionLog, "settle", side_effect=TimeoutError),
        pytest.raises(InDoubt) as doubt,
    ):
        record(coordinator, ledger)
    assert ledger.committed == []
    assert (coordinator.resolve(doubt.value.id), ledger.committed) == (Outcome.COMMITTED, [7])


@pytest.mark.parametrize("seed", range(3))
def test_callers_are_told_the_truth_whichever_calls_fail(create: Create, seed: int) -> None:
    chance = random.Random(seed)
    one, other = ledgers = Ledger(), Ledger()
    one.fails = other.fails = lambda _: chance.random() < 0.2
    coordinator = create(*ledgers)
    acknowledged = []
    for number in range(20):
        with contextlib.suppress(Aborted):
            record(coordinator, *ledgers, number=number)
            acknowledged.append(number)
    while one.prepared or other.prepared:
        collect(coordinator)
        with contextlib.suppress(ParticipantError):
            for branch in coordinator.in_doubt():
                coordinator.resolve(branch.id)
    assert sorted(one.committed) == sorted(other.committed) == acknowledged != []


def test_adoption_does_not_roll_back_what_a_participant_may_have_committed(create: Create) -> None:
    ledger = Ledger()
    ledger.prepare("q1.1.a.1.1", [7])
    with pytest.raises(DatabaseUnsuitable, match=r"q1\.1\.a\.1"):
        create(ledger).resolve("q1.1.a.1", adopt=True)
    assert ledger.prepared


@pytest.mark.parametrize("has_begun", [False, True])
def test_a_directory_can_be_rolled_back_only_until_its_commit_has_begun(
    create: Create, tmp_path: Path, has_begun: bool
) -> None:
    """A transaction of a lost store has prepared two files. With `has_begun`, its process died
    after the first file had appeared. The rejected rollback must not count as a decision."""
    directory, id, xid = FileDirectory(tmp_path), "q1.1.a.1", "q1.1.a.1.0"
    directory.install()
    staged = directory.begin(xid)
    for name in "cat.jpg", "cat.json":
        staged.write(name, b"new")
    directory.prepare(xid, staged)
    coordinator = create(directory)
    if has_begun:
        with after("replace", sys.exit, ConfinedTree), pytest.raises(SystemExit):
            directory.commit(xid)
        assert len(list(tmp_path.glob("cat.*"))) == 1
        with pytest.raises(UsageError, match=xid):
            directory.rollback(xid)
        with pytest.raises(DatabaseUnsuitable, match="--commit"):
            coordinator.resolve(id, outcome=Outcome.ABORTED)
        assert coordinator.resolve(id, adopt=True) is Outcome.COMMITTED
    else:
        assert coordinator.resolve(id, outcome=Outcome.ABORTED) is Outcome.ABORTED
    assert len(list(tmp_path.glob("cat.*"))) == 2 * has_begun
    assert [path.name for path in tmp_path.glob(".quorate-files/*/*")] == []


@pytest.mark.external
def test_adoption_commits_a_participant_if_a_database_has_committed(
    create: Create, postgres: Database
) -> None:
    ledger = Ledger("commit")
    coordinator = create(ledger, databases={"shop": postgres.url()}, idle_timeout=HANG_S)
    coordinator.install()
    with postgres.connect() as connection, coordinator.transaction() as tx:
        tx.enlist(ledger).append(7)
        tx.enlist(connection).execute("CREATE TABLE orders ()")
    ledger.failing.clear()
    # `settle` waits only briefly for a commit marker, so it may miss that of a slow database.
    with mock.patch.object(Recovery, "settle", return_value=Decision.FOREIGN):
        assert coordinator.resolve(tx.id, adopt=True) is Outcome.COMMITTED
    assert ledger.committed == [7]


def test_mistakes_are_rejected(create: Create) -> None:
    ledger = Ledger()
    coordinator = create(ledger)
    with pytest.raises(DatabaseUnsuitable, match="participants"):
        record(coordinator, Ledger())
    with pytest.raises(DatabaseUnsuitable, match="databases"):
        record(coordinator, "default")
    with pytest.raises(DatabaseUnsuitable, match="key"):
        record(coordinator, ledger, key="order 7")
    for method, wrong in ("prepare", mock.AsyncMock()), ("identity", lambda: ""):
        with (
            mock.patch.object(ledger, method, wrong),
            pytest.raises(DatabaseUnsuitable, match=method),
        ):
            record(coordinator, ledger)
    for participant in object(), AsyncLedger(ledger):
        with pytest.raises(UsageError, match="p0"):
            create(participant)
    with pytest.raises(UsageError, match="p0"):
        create(ledger, databases={"p0": "postgresql://db/shop"})
    assert ledger.committed == []


def test_coroutines_commit_and_recover_without_a_database_library(
    create: Create, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in "sqlalchemy", "sqlalchemy.util", "greenlet", "psycopg", "pymysql":
        monkeypatch.setitem(sys.modules, name, None)
    one, other = Ledger(), AsyncLedger(Ledger("commit"))

    async def main() -> None:
        asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(1))
        coordinator = create(one, other)
        with pytest.raises(DatabaseUnsuitable, match="to_thread"):
            coordinator.install()
        async with coordinator.transaction() as tx:
            tx.enlist(one).append(7)
            tx.enlist(other).append(7)
        assert tx.pending == ["p1"]
        other.ledger.failing.clear()
        async with create(other, recover=True, recovery_delay=0.1):
            await eventually(lambda: other.ledger.committed)

    asyncio.run(main())
    assert one.committed == other.ledger.committed == [7]


@pytest.mark.external
def test_with_asyncio_a_participant_commits_just_before_a_database(
    create: Create, postgres: Database
) -> None:
    import psycopg

    postgres.sql("CREATE TABLE orders (number int)")
    participant, rows_at_commit = AsyncLedger(Ledger()), []

    def commit(_: str) -> None:
        rows_at_commit.append(postgres.sql("SELECT * FROM orders"))

    async def main() -> None:
        coordinator = create(participant, databases={"shop": postgres.url()}, idle_timeout=HANG_S)
        await asyncio.to_thread(coordinator.install)
        async with (
            await psycopg.AsyncConnection.connect(postgres.url()) as connection,
            coordinator.transaction() as tx,
        ):
            tx.enlist(participant)
            await (await tx.enlist(connection)).execute("INSERT INTO orders VALUES (7)")

    deciders: list[threading.Thread] = []
    with (
        mock.patch.object(participant.ledger, "commit", commit),
        after("decide", lambda *_: deciders.append(threading.current_thread()), DecisionLog),
    ):
        asyncio.run(main())
    assert deciders[0] is not threading.current_thread()  # the store must not block the loop
    assert (rows_at_commit, postgres.sql("SELECT * FROM orders")) == ([[]], [(7,)])


def test_a_call_in_a_thread_cannot_be_cancelled() -> None:
    may_return = threading.Event()
    call = in_background(may_return.wait, HANG_S)
    is_cancelled = call.cancel()
    may_return.set()
    assert not is_cancelled
    assert call.result(HANG_S)


def test_a_cancelled_commit_is_unknown_until_it_has_ended(create: Create) -> None:
    ledger, is_voting, may_vote = Ledger(), threading.Event(), threading.Event()
    ledger.fails = lambda _: is_voting.set() or not may_vote.wait(HANG_S)
    tx = create(ledger).transaction()

    async def commit() -> None:
        async with tx:
            tx.enlist(ledger).append(7)

    async def main() -> None:
        task = asyncio.create_task(commit())
        await eventually(is_voting.is_set)
        task.cancel()

    asyncio.run(main())
    assert tx.outcome is Outcome.UNKNOWN
    may_vote.set()
    wait_until(lambda: tx.outcome is Outcome.COMMITTED)
    assert ledger.committed == [7]


def test_an_operator_sees_and_resolves_a_participant_in_doubt(
    create: Create, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def quorate(*words: str) -> tuple[int, str]:
        return run([*words, "--timeout", str(HANG_S)]), capsys.readouterr().out

    ledger = Ledger("commit")
    id = record(create(ledger), ledger).id
    with create(ledger, recover=True, recovery_delay=0.1):
        wait_until(lambda: id in quorate("tx", "list", "--json")[1])
    monkeypatch.setattr(sys, "path", sys.path.copy())
    monkeypatch.setattr(example, "uploads", AsyncLedger(ledger))
    option = "--participant", "ledger=examples.uploads:uploads"
    [branch] = json.loads(quorate("tx", "list", "--json", *option)[1])
    assert (branch["database"], branch["id"], branch["outcome"]) == ("ledger", id, "committed")
    assert quorate("tx", "resolve", id, *option)[0] == UNAVAILABLE
    ledger.failing.clear()
    assert (quorate("tx", "resolve", id, *option)[0], ledger.committed) == (0, [7])


@pytest.mark.external
def test_a_repeated_key_does_not_commit_a_participant_again(
    create: Create, postgres: Database
) -> None:
    ledger = Ledger()
    coordinator = create(ledger, databases={"shop": postgres.url()}, idle_timeout=HANG_S)
    coordinator.install()
    for _ in range(2):
        with postgres.connect() as connection, coordinator.transaction(key="order 7") as tx:
            tx.enlist(ledger).append(7)
            tx.enlist(connection)
    assert (tx.repeated, ledger.committed) == (True, [7])


@pytest.mark.external
@pytest.mark.parametrize(
    ("step", "style", "expected"),
    [
        ("PostgreSQL is prepared", UploadStyle.BLOCKING, (Visible.NEITHER, Visible.NEITHER)),
        ("one file is in place", UploadStyle.ASYNCIO, (Visible.PART, Visible.BOTH)),
    ],
)
def test_another_process_finishes_an_upload_that_was_killed(
    store: LocalCluster,
    postgres: Database,
    tmp_path: Path,
    step: str,
    style: UploadStyle,
    expected: tuple[Visible, Visible],
) -> None:
    trial = run_trial(store, postgres, tmp_path, step, style)
    assert (trial.before, trial.after) == expected
    assert trial.has_passed


@pytest.mark.external
@pytest.mark.usefixtures("client")
def test_the_example_keeps_the_file_whose_row_was_accepted(
    postgres: Database, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(example, "uploads", FileDirectory(tmp_path / "uploads"))
    for content in "first", "second":
        (tmp_path / "cat").write_text(content)
        example.main(postgres.url(), [tmp_path / "cat"])
    assert (tmp_path / "uploads/cat").read_text() == "first"
    assert postgres.sql("SELECT * FROM uploads") == [("cat", 5)]


def leave_prepared(coordinator: Coordinator, *ledgers: Ledger) -> str:
    """Prepare a transaction whose decision does not reach the store, and return its id."""
    with (
        mock.patch.object(DecisionLog, "decide", side_effect=TimeoutError),
        mock.patch.object(DecisionLog, "settle", side_effect=TimeoutError),
        pytest.raises(InDoubt) as doubt,
    ):
        record(coordinator, *ledgers)
    return doubt.value.id


@pytest.mark.parametrize(
    ("outcome", "opposite"),
    [(Outcome.COMMITTED, Outcome.ABORTED), (Outcome.ABORTED, Outcome.COMMITTED)],
)
def test_the_decision_of_an_operator_outlasts_an_interrupted_command(
    create: Create, store: LocalCluster, outcome: Outcome, opposite: Outcome
) -> None:
    one, other = Ledger(), Ledger("commit", "rollback")
    coordinator = create(one, other)
    id = leave_prepared(coordinator, one, other)
    change_store_id(store)
    with pytest.raises(ParticipantError):
        coordinator.resolve(id, outcome=outcome)
    other.failing.clear()
    with (
        # A concurrent command has read the store before the first one recorded its decision.
        mock.patch.object(Recovery, "settle", return_value=Decision.FOREIGN),
        pytest.raises(DatabaseUnsuitable, match=f"recorded as {outcome.value}"),
    ):
        coordinator.resolve(id, outcome=opposite)
    assert coordinator.resolve(id) is outcome
    assert one.committed == other.committed == [7] * (outcome is Outcome.COMMITTED)
    assert one.prepared == other.prepared == {}


@pytest.mark.parametrize("has_failed_over", [False, True])
def test_an_operator_cannot_contradict_the_store(
    create: Create, store: LocalCluster, has_failed_over: bool
) -> None:
    ledger = Ledger("commit")
    coordinator = create(ledger)
    committed, aborted = record(coordinator, ledger).id, leave_prepared(coordinator, ledger)
    with pytest.raises(DatabaseUnsuitable, match="undecided"):
        coordinator.resolve(aborted, outcome=Outcome.COMMITTED)
    assert coordinator.outcome(aborted) is Outcome.ABORTED
    if has_failed_over:
        change_store_id(store)
    for id, outcome in (committed, Outcome.ABORTED), (aborted, Outcome.COMMITTED):
        with pytest.raises(DatabaseUnsuitable, match="recorded as"):
            coordinator.resolve(id, outcome=outcome)
    with pytest.raises(DatabaseUnsuitable, match="check the id"):
        coordinator.resolve("q1.1.a.1", outcome=Outcome.COMMITTED)
    with pytest.raises(UsageError, match="outcome must be"):
        coordinator.resolve(aborted, outcome=Outcome.UNKNOWN)
    assert len(ledger.prepared) == 2


@pytest.mark.parametrize("vote", [False, True, None])
def test_a_prepare_that_returns_false_votes_no(create: Create, vote: bool | None) -> None:
    """Otherwise the other participant would commit, although this one has prepared nothing."""

    class Voter(Ledger):
        def prepare(self, xid: str, changes: list[int]) -> Any:
            if vote is not False:
                super().prepare(xid, changes)
            return vote

    ledgers = Ledger(), Voter()
    with pytest.raises(Aborted, match="False") if vote is False else contextlib.nullcontext():
        record(create(*ledgers), *ledgers)
    assert [ledger.committed for ledger in ledgers] == [[] if vote is False else [7]] * 2
