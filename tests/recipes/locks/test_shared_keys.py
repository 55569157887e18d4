"""Exactly the last user of a key revokes its lease, within a process and across commands."""

import os

import pytest

from quorate.recipes.locks import shared_keys
from quorate.recipes.locks.shared_keys import HeldKey, KeyUsers, holds_of_commands

KEY = HeldKey("catalog", b"queue/7", 7, 10.0, 1.0, 1, 99, 3)
OUTER, INNER = object(), object()


@pytest.fixture
def command(tmp_path, monkeypatch):
    """The users in a `quorate lock`, and its hold as the command that it has started sees it."""
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    monkeypatch.setenv(shared_keys.VARIABLE, str(tmp_path / "of a command that has ended"))
    users = KeyUsers(OUTER)
    monkeypatch.setenv(*shared_keys.environment_with(users.file_for(KEY).path).popitem())
    (hold,) = holds_of_commands.__wrapped__()["catalog"]
    return users, hold


def test_only_the_last_user_revokes_and_only_once():
    users = KeyUsers(OUTER)
    users.add(INNER)
    assert [users.leave(it) for it in (OUTER, OUTER, INNER, INNER)] == [False, False, True, False]


@pytest.mark.parametrize("outer_is_last", [True, False])
def test_the_last_process_revokes(command, outer_is_last, tmp_path):
    users, hold = command
    assert (hold.held, hold.held_key) == (True, KEY)
    leavers = [(hold.users_with(INNER), INNER), (users, OUTER)][:: 1 if outer_is_last else -1]
    assert [each.leave(user) for each, user in leavers] == [False, True]
    assert (hold.held, hold.users_with(INNER), list(tmp_path.iterdir())) == (False, None, [])


def test_a_process_that_arrives_while_the_command_ends_does_not_rely_on_its_key(
    command, monkeypatch
):
    """The command has found that it is the last user, but has not deleted its file yet."""
    users, hold = command
    monkeypatch.setattr(os, "unlink", lambda _: None)
    assert users.leave(OUTER)
    late = hold.users_with(INNER)
    assert not hold.held
    late.leave(INNER)


def test_a_holder_that_is_asked_again_waits_for_the_users_of_its_first_offer(command):
    users, hold = command
    inner = hold.users_with(INNER)
    assert users.file_for(KEY).path == hold.path
    assert [users.leave(OUTER), inner.leave(INNER)] == [False, True]
