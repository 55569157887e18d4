"""Whatever step of a commit fails, the caller is told the truth and no branch contradicts it.

The databases and the store are mocks here, so that each combination of failures is cheap to set up.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

from quorate import PermissionDenied, Unavailable
from quorate.service.sql.two_phase import branch as branch_module
from quorate.service.sql.two_phase import commit as commit_module
from quorate.service.sql.two_phase.branch import Branch, KeyLocked, State
from quorate.service.sql.two_phase.commit import Commit, Repeated, Services
from quorate.service.sql.two_phase.decision_log import CounterRecord, Decision, DecisionCounter
from quorate.service.sql.two_phase.errors import (
    Aborted,
    DatabaseUnsuitable,
    HeuristicMixed,
    InDoubt,
)
from quorate.service.sql.two_phase.recovery import Outcome

LOST = ConnectionResetError()


@pytest.fixture(autouse=True)
def _mock_dialects() -> Iterator[None]:
    with (
        mock.patch.object(branch_module, "dialect_of", lambda link: link.dialect),
        mock.patch.object(branch_module, "is_closed", return_value=False),
        mock.patch.object(commit_module, "RETRY_S", 0),
    ):
        yield


class Transaction:
    """A commit in which each step succeeds, until the test changes a mock.

    Attributes:
        database: Any database, as seen through the coordinator's own connection.
        links: The connections of the branches.
    """

    def __init__(self, *writes: bool, key: str | None = None, committed_before: int = 0) -> None:
        self.counter = DecisionCounter(1, record=CounterRecord(committed_before))
        self.decisions = mock.Mock(take=lambda: self.counter)
        self.decisions.decide.side_effect = self._decide
        self.recovery = mock.Mock(delay_s=0)
        self.database = mock.Mock()
        self.databases = mock.Mock(known=self._known)
        services = Services(self.decisions, self.databases, self.recovery)
        self.commit = Commit(services, mock.Mock(), key, lambda call, *args: call(*args))
        self.links: list[Any] = [mock.Mock() for _ in writes]
        for index, (link, has_written) in enumerate(zip(self.links, writes, strict=True)):
            link.dialect.examine.return_value = f"db{index}", has_written
            link.dialect.database_id.return_value = f"db{index}"
            link.dialect.has_rolled_back.return_value = False
        self.branches: list[Branch] = [self.commit.add(link) for link in self.links]

    def _known(self, id: str) -> Any:
        database = mock.Mock(wraps=self.database, id=id)
        database.name = id
        return database

    def _decide(self, *_: object) -> bool:
        self.counter.record = CounterRecord(self.counter.record.count + 1)
        return True

    def run(self) -> None:
        try:
            for branch in self.branches:
                self.commit.begin(branch)
            self.commit.run()
        finally:
            self.commit.release_counter()

    def fails_with(self, kind: type[Exception]) -> None:
        with pytest.raises(kind) as caught:
            self.run()
        assert type(caught.value) is kind

    @property
    def ends(self) -> list[list[bool]]:
        """What the connection of each branch was told: True for a commit, False for a rollback."""
        return [
            [options["commit"] for name, _, options in link.dialect.method_calls if "end_" in name]
            for link in self.links
        ]


@pytest.mark.parametrize("committed_before", [0, 1])
def test_a_commit_ends_each_branch_once_and_frees_its_counter(committed_before: int) -> None:
    tx = Transaction(True, True, False, committed_before=committed_before)
    id = str(tx.counter.next_id)
    tx.run()
    assert (tx.commit.outcome, tx.commit.id, tx.commit.pending) == (Outcome.COMMITTED, id, [])
    assert tx.ends == [[True]] * 3
    assert [link.dialect.prepare.call_count for link in tx.links] == [1, 1, 0]
    assert tx.decisions.create.call_count == (committed_before == 0)
    tx.decisions.release.assert_called_once()
    tx.database.prepared.assert_not_called()


def test_a_no_vote_rolls_back_and_retires_the_counter() -> None:
    tx = Transaction(True, True)
    tx.links[1].dialect.prepare.side_effect = LOST
    tx.links[1].dialect.has_rolled_back.return_value = True
    tx.fails_with(Aborted)
    assert isinstance(tx.commit.error, Aborted)
    assert tx.ends == [[False]] * 2
    tx.decisions.decide.assert_not_called()
    tx.decisions.release.assert_not_called()


def test_a_vote_that_is_lost_prevents_the_decision() -> None:
    tx = Transaction(True, True)
    tx.links[0].dialect.wait_for_response.side_effect = LOST
    tx.fails_with(Aborted)
    assert (tx.ends, tx.branches[0].state) == ([[], [False]], State.ABANDONED)
    tx.decisions.decide.assert_not_called()


def test_branches_prepare_and_commit_at_the_same_time() -> None:
    tx = Transaction(True, True)
    tx.links[0].dialect.overlaps = False
    calls = mock.Mock()
    for name, link in zip(("blocking", "overlapping"), tx.links, strict=True):
        for step in "prepare", "end_prepared", "wait_for_response":
            setattr(link.dialect, step, getattr(calls, f"{name} {step}"))
    tx.run()
    assert [name for name, _, _ in calls.mock_calls] == [
        f"{name} {step}"
        for step in ("prepare", "wait_for_response", "end_prepared", "wait_for_response")
        for name in ("overlapping", "blocking")
    ]


def test_a_commit_whose_response_is_lost_is_not_taken_for_confirmed() -> None:
    tx = Transaction(True, True)
    tx.links[0].dialect.wait_for_response.side_effect = [None, LOST]
    tx.database.prepared.side_effect = LOST
    tx.run()
    assert tx.commit.pending == ["db0"]
    tx.decisions.release.assert_not_called()


def test_an_interrupt_between_two_commits_still_commits_both() -> None:
    tx = Transaction(True, True, True)
    tx.links[1].dialect.end_prepared.side_effect = KeyboardInterrupt
    with pytest.raises(KeyboardInterrupt):
        tx.run()
    assert (tx.ends, tx.commit.pending) == ([[True]] * 3, ["db1"])


def test_a_connection_that_broke_before_a_one_phase_commit_is_no_doubt() -> None:
    tx = Transaction(True)
    tx.links[0].dialect.verify.side_effect = LOST
    tx.fails_with(Aborted)


@pytest.mark.parametrize(
    ("response", "read_back", "error", "ends"),
    [
        (False, None, Aborted, [False]),
        (Unavailable("not sent"), None, Aborted, [False]),
        (PermissionDenied("revoked"), None, DatabaseUnsuitable, [False]),
        (LOST, Outcome.ABORTED, Aborted, [False]),
        (LOST, Outcome.UNKNOWN, InDoubt, []),
        (LOST, LOST, InDoubt, []),
    ],
)
def test_only_a_certain_abort_rolls_prepared_branches_back(
    response: object, read_back: object, error: type[Exception], ends: list[bool]
) -> None:
    tx = Transaction(True, True, False)
    tx.decisions.decide.side_effect = [response]
    tx.recovery.outcome.side_effect = [read_back]
    tx.fails_with(error)
    assert type(tx.commit.error) is error
    assert tx.ends == [ends, ends, [False]]
    assert tx.branches[0].state is (State.ENDED if ends else State.ABANDONED)
    tx.decisions.release.assert_not_called()


def test_an_interrupt_during_the_decision_leaves_the_branches_to_recovery() -> None:
    tx = Transaction(True, True)
    tx.decisions.decide.side_effect = KeyboardInterrupt
    with pytest.raises(KeyboardInterrupt):
        tx.run()
    assert (tx.commit.outcome, tx.ends) == (Outcome.UNKNOWN, [[], []])


def test_an_error_after_the_decision_is_not_reported_as_an_abort() -> None:
    tx = Transaction(True, True)
    tx.links[0].dialect.end_prepared.side_effect = LOST
    with mock.patch.object(commit_module, "in_background", side_effect=RuntimeError):
        tx.fails_with(RuntimeError)
    assert tx.commit.pending == ["db0"]


def after_a_failed_commit_of_one_branch(*, is_listed: bool) -> Transaction:
    tx = Transaction(True, True)
    tx.links[0].dialect.end_prepared.side_effect = LOST
    tx.database.prepared.return_value = {tx.branches[0].name: None} if is_listed else {}
    tx.database.has_commit_marker.return_value = False
    return tx


def test_a_branch_whose_connection_fails_is_committed_on_another() -> None:
    tx = after_a_failed_commit_of_one_branch(is_listed=True)
    tx.recovery.delay_s = 60
    tx.database.has_commit_marker.side_effect = [False, True]
    tx.run()
    tx.database.take_over.assert_called_once_with({tx.branches[0].name: True})
    assert (tx.commit.pending, tx.ends) == ([], [[True], [True]])
    tx.decisions.release.assert_not_called()


@pytest.mark.parametrize("is_reachable", [True, False])
def test_a_branch_that_stays_prepared_is_reported_as_pending(is_reachable: bool) -> None:
    tx = after_a_failed_commit_of_one_branch(is_listed=True)
    tx.database.prepared.side_effect = None if is_reachable else LOST
    tx.run()
    assert tx.commit.pending == ["db0"]


def test_a_branch_that_has_vanished_is_an_alarm_unless_the_commit_was_forgotten() -> None:
    tx = after_a_failed_commit_of_one_branch(is_listed=False)
    tx.decisions.read.return_value = Decision.COMMITTED
    tx.fails_with(HeuristicMixed)
    assert tx.commit.pending == []
    tx = after_a_failed_commit_of_one_branch(is_listed=False)
    tx.decisions.read.return_value = Decision.FORGOTTEN
    tx.run()
    assert tx.commit.pending == []


def test_one_writer_commits_without_the_store() -> None:
    tx = Transaction(True, False)
    tx.run()
    assert (tx.commit.outcome, tx.ends) == (Outcome.COMMITTED, [[True], [True]])
    tx.decisions.decide.assert_not_called()
    tx.decisions.release.assert_called_once()


def test_a_rejected_one_phase_commit_is_aborted_and_has_no_id() -> None:
    tx = Transaction(True, key="k1")
    tx.links[0].dialect.end_unprepared.side_effect = [LOST, None]
    tx.links[0].dialect.has_rolled_back.return_value = True
    tx.fails_with(Aborted)
    assert (tx.commit.outcome, tx.commit.id) == (Outcome.ABORTED, None)


@pytest.mark.parametrize(("key", "lookup"), [(None, True), ("k1", False), ("k1", LOST)])
def test_a_lost_one_phase_commit_is_in_doubt_unless_its_key_is_found(
    key: str | None, lookup: object
) -> None:
    tx = Transaction(True, key=key)
    tx.links[0].dialect.end_unprepared.side_effect = LOST
    tx.databases.any_confirms.side_effect = [lookup, lookup]
    tx.fails_with(InDoubt)
    assert tx.commit.outcome is Outcome.UNKNOWN


@pytest.mark.parametrize(
    ("claim", "error"),
    [
        (False, Repeated),
        (KeyLocked(), InDoubt),
        (LOST, Aborted),
        (DatabaseUnsuitable("no"), DatabaseUnsuitable),
    ],
)
def test_a_block_that_swallows_the_failure_to_claim_its_key_commits_nothing(
    claim: object, error: type[Exception]
) -> None:
    tx = Transaction(True, key="k1")
    with mock.patch.object(Branch, "claim", side_effect=[claim]), pytest.raises(error):
        tx.commit.begin(tx.branches[0])
    with pytest.raises(error):
        tx.commit.run()
    assert (tx.ends, tx.commit.claimed) == ([[False]], set())


def test_a_call_owns_its_key_once_it_has_claimed_it() -> None:
    tx = Transaction(True, key="k1")
    tx.run()
    assert tx.commit.claimed == {"db0"}


def test_a_failure_to_begin_is_raised() -> None:
    for failure, error in (LOST, Aborted), (DatabaseUnsuitable("no"), DatabaseUnsuitable):
        tx = Transaction(True)
        tx.links[0].dialect.begin.side_effect = failure
        with pytest.raises(error):
            tx.commit.begin(tx.branches[0])
    tx = Transaction(True, key="k1")
    unsuitable = mock.patch.object(Branch, "claim", side_effect=DatabaseUnsuitable("no table"))
    with unsuitable, pytest.raises(DatabaseUnsuitable):
        tx.commit.begin(tx.branches[0])


def test_two_writers_in_one_database_are_rejected() -> None:
    tx = Transaction(True, True)
    tx.databases.known = lambda _: tx.database
    tx.fails_with(DatabaseUnsuitable)


def test_a_lost_one_phase_commit_whose_key_is_found_has_committed() -> None:
    tx = Transaction(True, key="k1")
    tx.links[0].dialect.end_unprepared.side_effect = LOST
    tx.databases.any_confirms.return_value = True
    tx.run()
    assert (tx.commit.outcome, tx.commit.id) == (Outcome.COMMITTED, "k1")


def test_a_lost_one_phase_commit_is_repeated_if_only_the_shared_key_is_found() -> None:
    tx = Transaction(True, key="k1")
    tx.links[0].dialect.end_unprepared.side_effect = LOST
    tx.databases.known = lambda _: tx.database
    tx.databases.any_confirms = lambda query, _: query(tx.database)
    tx.database.has_key = lambda id: id == "k1"
    tx.fails_with(Repeated)
    assert (tx.commit.outcome, tx.commit.repeated) == (Outcome.ABORTED, True)


def test_a_one_phase_commit_that_arrives_between_two_lookups_is_not_taken_for_another() -> None:
    for lookups_before in 1, 2:
        tx = Transaction(True, key="k1")
        tx.links[0].dialect.end_unprepared.side_effect = LOST
        tx.databases.known = lambda _, tx=tx: tx.database
        tx.databases.any_confirms = lambda query, _, tx=tx: query(tx.database)
        tx.database.has_key.side_effect = [False] * lookups_before + [True] * 2
        tx.fails_with(InDoubt)


def test_a_transaction_without_a_key_owns_none() -> None:
    tx = Transaction(True)
    tx.run()
    assert not tx.commit.claimed


def test_a_branch_that_is_not_listed_is_waited_for_but_not_taken_over() -> None:
    """Its own connection may still be committing it."""
    tx = after_a_failed_commit_of_one_branch(is_listed=False)
    tx.recovery.delay_s = 60
    tx.database.has_commit_marker.side_effect = [False, True]
    tx.run()
    assert (tx.commit.pending, tx.database.take_over.called) == ([], False)


def test_a_locked_key_is_in_doubt_in_the_database_that_holds_it() -> None:
    tx = Transaction(True, True, key="k1")
    with mock.patch.object(Branch, "claim", side_effect=[True, KeyLocked()]):
        tx.fails_with(InDoubt)
    assert (tx.commit.claimed, tx.commit.in_doubt_at) == ({"db0"}, {"db1"})


@pytest.mark.parametrize(("key", "count"), [(None, 0), ("k1", 2)])
def test_a_one_phase_commit_with_a_key_also_inserts_a_unique_one(
    key: str | None, count: int
) -> None:
    with mock.patch.object(Branch, "claim") as claim:
        Transaction(True, key=key).run()
    assert len({call.args for call in claim.call_args_list}) == count
