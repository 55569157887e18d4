"""The state of a branch after each response and failure. The dialect is a mock."""

from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock

import pytest
from psycopg import errors

from quorate.sql.two_phase import branch as branch_module
from quorate.sql.two_phase.branch import Branch, KeyLocked, State
from quorate.sql.two_phase.dialects import PostgreSql, Timeouts
from quorate.sql.two_phase.errors import Aborted, DatabaseUnsuitable
from quorate.sql.two_phase.ids import TransactionId

LOST = ConnectionResetError()
STEPS: dict[str, Callable[[Branch], object]] = {
    "begin": lambda branch: branch.begin(Timeouts(1, 1)),
    "insert_key": lambda branch: branch.insert_key("INSERT"),
    "verify": Branch.verify,
    "prepare": lambda branch: branch.prepare(TransactionId(1, "a", 1)),
    "wait_for_vote": Branch.wait_for_vote,
    "commit": Branch.commit,
    "wait_for_commit": Branch.wait_for_commit,
    "roll_back": Branch.roll_back,
    "abandon": Branch.abandon,
}


@pytest.fixture(autouse=True)
def _mock_dialects() -> Iterator[None]:
    with mock.patch.object(branch_module, "dialect_of", lambda dialect: dialect):
        yield


def branch_in(state: State, *, has_rolled_back: bool = False) -> Any:
    dialect = mock.Mock(
        missing_table=PostgreSql.missing_table,
        duplicate_key=PostgreSql.duplicate_key,
        has_rolled_back=lambda _: has_rolled_back,
    )
    dialect.sql.driver_connection = mock.Mock(["closed"], closed=False)
    branch = Branch(dialect, "branch")
    branch.state = state
    return branch


def calls(branch: Any) -> list[str]:
    """The calls of the dialect. Those that end the branch are named for their statements."""
    found = []
    for name, _, options in branch.dialect.method_calls:
        if "commit" in options:
            verb = "COMMIT" if options["commit"] else "ROLLBACK"
            found.append(f"{verb} PREPARED" if name == "end_prepared" else verb)
        else:
            found.append(name.removeprefix("sql."))
    return found


@pytest.mark.parametrize(
    ("before", "step", "expected", "after"),
    [
        (State.NEW, "begin", ["begin"], State.ACTIVE),
        (State.NEW, "roll_back", ["discard"], State.ABANDONED),
        (State.ACTIVE, "verify", ["verify"], State.ACTIVE),
        (State.ACTIVE, "prepare", ["prepare"], State.PREPARING),
        (State.ACTIVE, "commit", ["COMMIT"], State.ENDED),
        (State.ACTIVE, "roll_back", ["ROLLBACK"], State.ENDED),
        (State.PREPARING, "wait_for_vote", ["wait_for_response"], State.PREPARED),
        (
            State.PREPARING,
            "roll_back",
            ["wait_for_response", "ROLLBACK PREPARED", "wait_for_response"],
            State.ENDED,
        ),
        (State.PREPARED, "commit", ["COMMIT PREPARED"], State.COMMITTING),
        (State.PREPARED, "abandon", ["discard"], State.ABANDONED),
        (State.COMMITTING, "wait_for_commit", ["wait_for_response"], State.ENDED),
        (State.ENDED, "roll_back", [], State.ENDED),
        (State.ABANDONED, "wait_for_commit", [], State.ABANDONED),
        (State.ABANDONED, "roll_back", [], State.ABANDONED),
    ],
)
def test_a_successful_step(before: State, step: str, expected: list[str], after: State) -> None:
    STEPS[step](branch := branch_in(before))
    assert (calls(branch), branch.state) == (expected, after)


@pytest.mark.parametrize(
    ("error", "raised", "expected", "after"),
    [
        (DatabaseUnsuitable(), DatabaseUnsuitable, [], State.ENDED),
        (LOST, ConnectionResetError, ["report_if_closed", "discard"], State.ABANDONED),
        (
            errors.UndefinedTable(),
            DatabaseUnsuitable,
            ["report_if_closed", "discard"],
            State.ABANDONED,
        ),
        (KeyboardInterrupt(), KeyboardInterrupt, ["discard"], State.ABANDONED),
    ],
)
def test_a_failure_to_begin_closes_the_connection_unless_it_is_untouched(
    error: BaseException, raised: type[BaseException], expected: list[str], after: State
) -> None:
    branch = branch_in(State.NEW)
    branch.dialect.begin.side_effect = error
    with pytest.raises(raised):
        STEPS["begin"](branch)
    assert (calls(branch), branch.state) == (["begin", *expected], after)


def test_a_closed_connection_is_discarded_and_not_begun() -> None:
    branch = branch_in(State.NEW)
    branch.dialect.sql.driver_connection.closed = True
    with pytest.raises(ConnectionError):
        STEPS["begin"](branch)
    assert calls(branch) == ["report_if_closed", "discard"]


def test_a_key_is_inserted_unless_it_is_a_duplicate() -> None:
    branch = branch_in(State.ACTIVE)
    branch.dialect.execute.side_effect = [[], errors.UniqueViolation()]
    assert [branch.insert_key("INSERT") for _ in range(2)] == [True, False]


@pytest.mark.parametrize(
    ("error", "raised", "after"),
    [
        (errors.LockNotAvailable(), KeyLocked, State.ACTIVE),
        (errors.UndefinedTable(), DatabaseUnsuitable, State.ACTIVE),
        (errors.InsufficientPrivilege(), DatabaseUnsuitable, State.ACTIVE),
        (errors.ReadOnlySqlTransaction(), DatabaseUnsuitable, State.ACTIVE),
        (LOST, ConnectionResetError, State.ACTIVE),
        (KeyboardInterrupt(), KeyboardInterrupt, State.ABANDONED),
    ],
)
def test_a_failure_to_insert_a_key_is_raised(
    error: BaseException, raised: type[BaseException], after: State
) -> None:
    branch = branch_in(State.ACTIVE)
    branch.dialect.execute.side_effect = error
    with pytest.raises(raised):
        branch.insert_key("INSERT")
    assert branch.state is after


@pytest.mark.parametrize(
    ("state", "raised"),
    [(State.NEW, DatabaseUnsuitable), (State.ENDED, Aborted), (State.ABANDONED, Aborted)],
)
def test_only_an_active_branch_can_vote(state: State, raised: type[Exception]) -> None:
    with pytest.raises(Aborted) as caught:
        branch_in(state).examine()
    assert type(caught.value) is raised


@pytest.mark.parametrize(
    ("error", "has_rolled_back", "raised", "after"),
    [
        (errors.UniqueViolation(), True, errors.UniqueViolation, State.ACTIVE),
        (errors.FeatureNotSupported(), True, DatabaseUnsuitable, State.ACTIVE),
        (errors.InsufficientPrivilege(), True, DatabaseUnsuitable, State.ACTIVE),
        (DatabaseUnsuitable(), False, DatabaseUnsuitable, State.ACTIVE),
        (LOST, False, ConnectionResetError, State.ABANDONED),
    ],
)
def test_a_failed_vote_keeps_the_connection_only_if_the_branch_is_surely_not_prepared(
    error: Exception, has_rolled_back: bool, raised: type[Exception], after: State
) -> None:
    branch = branch_in(State.PREPARING, has_rolled_back=has_rolled_back)
    branch.dialect.wait_for_response.side_effect = error
    with pytest.raises(raised):
        branch.wait_for_vote()
    assert branch.state is after


@pytest.mark.parametrize(
    ("before", "step", "has_rolled_back", "expected"),
    [
        (State.ACTIVE, "commit", True, ["COMMIT", "ROLLBACK"]),
        (State.ACTIVE, "commit", False, ["COMMIT", "discard"]),
        (State.PREPARED, "commit", True, ["COMMIT PREPARED", "discard"]),
        (State.COMMITTING, "wait_for_commit", True, ["wait_for_response", "discard"]),
    ],
)
def test_a_failed_commit_is_raised_and_never_rolls_a_prepared_branch_back(
    before: State, step: str, has_rolled_back: bool, expected: list[str]
) -> None:
    branch = branch_in(before, has_rolled_back=has_rolled_back)
    for name in "end_unprepared", "end_prepared", "wait_for_response":
        getattr(branch.dialect, name).side_effect = [LOST, None]
    with pytest.raises(ConnectionResetError):
        STEPS[step](branch)
    assert calls(branch) == expected


def test_a_failed_rollback_closes_the_connection() -> None:
    branch = branch_in(State.ACTIVE, has_rolled_back=True)
    branch.dialect.end_unprepared.side_effect = [LOST, None]
    branch.roll_back()
    assert calls(branch) == ["ROLLBACK", "discard"]


@pytest.mark.parametrize(
    ("step", "after"), [("commit", State.ENDED), ("roll_back", State.ABANDONED)]
)
def test_a_connection_that_has_closed_puts_only_a_rollback_in_question(
    step: str, after: State
) -> None:
    branch = branch_in(State.ACTIVE)
    branch.dialect.sql.driver_connection.closed = True
    STEPS[step](branch)
    assert branch.state is after
