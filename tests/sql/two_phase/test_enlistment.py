"""SQLAlchemy is kept in step with a transaction. The commit is a mock, and the database SQLite."""

from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest
import sqlalchemy as sa
from sqlalchemy.orm import Session, scoped_session, sessionmaker

from quorate.sql import DatabaseUnsuitable
from quorate.sql.two_phase.enlistment import Resource, resource_for

QUERY = sa.text("SELECT 1")


@pytest.fixture
def engine() -> Iterator[sa.Engine]:
    yield (engine := sa.create_engine("sqlite://"))
    engine.dispose()


@pytest.fixture
def session(engine: sa.Engine) -> Iterator[Session]:
    with Session(engine) as session:
        yield session


def joined(target: Any) -> tuple[Resource, Any]:
    """The resource for a target, and the commit that it has joined."""
    resource = resource_for(commit := mock.Mock(), target)
    resource.join()
    return resource, commit


def events_of(target: Any, *names: str) -> list[str]:
    """A list to which each of these events appends its name."""
    events: list[str] = []
    for name in names:
        sa.event.listen(target, name, lambda *_, name=name: events.append(name))
    return events


@pytest.mark.parametrize(
    ("committed", "is_broken", "expected"),
    [(True, False, ["commit"]), (False, False, ["rollback"]), (True, True, ["rollback"])],
)
def test_a_connection_is_told_the_outcome_and_is_then_free(
    engine: sa.Engine, committed: bool, is_broken: bool, expected: list[str]
) -> None:
    with engine.connect() as connection:
        resource, commit = joined(connection)
        assert connection.in_transaction()
        commit.begin.assert_called_once_with(commit.add.return_value)
        events = events_of(connection, "commit", "rollback")
        if is_broken:
            connection.invalidate()
        resource.leave(committed=committed)
        assert (events, connection.in_transaction()) == (expected, False)
        connection.execute(QUERY)
    commit.add.return_value.roll_back.assert_not_called()


def test_a_rollback_within_the_block_ends_the_branch(engine: sa.Engine) -> None:
    with engine.connect() as connection:
        _, commit = joined(connection)
        connection.rollback()
    commit.add.return_value.roll_back.assert_called_once()


def test_an_asynchronous_connection_begins_its_branch_with_its_first_statement(
    engine: sa.Engine,
) -> None:
    with engine.connect() as connection:
        with mock.patch.object(engine.dialect, "is_async", True):
            _, commit = joined(connection)
        commit.begin.assert_not_called()
        for _ in range(2):
            connection.execute(QUERY)
    commit.begin.assert_called_once()


def test_the_commit_runs_after_the_hooks_of_a_session_and_before_its_own(session: Session) -> None:
    resource, commit = joined(session)
    with session.begin_nested():
        session.execute(QUERY)
    commit.begin.assert_called_once()
    events = events_of(session, "before_commit", "after_commit", "after_rollback")
    resource.around_commit(lambda: events.append("commit"))
    resource.leave(committed=True)
    assert events == ["before_commit", "commit", "after_commit"]


def test_a_session_without_statements_does_not_skip_the_commit(session: Session) -> None:
    resource, commit = joined(session)
    resource.around_commit(commit.run)
    commit.run.assert_called_once()


@pytest.mark.parametrize("committed", [False, True])
def test_a_session_is_free_after_the_block(session: Session, committed: bool) -> None:
    """With `committed`, the session's own commit was interrupted after the decision."""
    resource, commit = joined(session)
    session.execute(QUERY)
    events = events_of(session, "after_soft_rollback")
    with mock.patch.object(session, "expire_all") as expire_all:
        resource.leave(committed=committed)
    assert (session.in_transaction(), bool(events)) == (False, not committed)
    assert expire_all.called is committed
    session.execute(QUERY)
    session.commit()
    commit.begin.assert_called_once()


def test_a_session_that_has_committed_keeps_its_objects(session: Session) -> None:
    resource, commit = joined(session)
    resource.around_commit(commit.run)
    with mock.patch.object(session, "close") as close:
        resource.leave(committed=True)
    close.assert_not_called()


def test_a_session_that_cannot_roll_back_is_closed(session: Session) -> None:
    resource, _ = joined(session)
    session.execute(QUERY)
    with mock.patch.object(session, "rollback", side_effect=ConnectionResetError):
        resource.leave(committed=False)
    assert not session.in_transaction()


def test_a_scoped_session_stands_for_its_current_session(engine: sa.Engine) -> None:
    scoped = scoped_session(sessionmaker(engine))
    _, commit = joined(scoped)
    scoped.execute(QUERY)
    scoped.remove()
    commit.begin.assert_called_once()


def test_an_engine_or_an_object_of_another_library_cannot_be_enlisted(engine: sa.Engine) -> None:
    for target in engine, mock.Mock():
        with pytest.raises(DatabaseUnsuitable, match=f"got {type(target).__name__}"):
            resource_for(mock.Mock(), target)
