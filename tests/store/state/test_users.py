"""The table of users: what each command changes, and which writes in flight it rejects."""

import math

import pytest

from quorate import Code, Overloaded, Unauthenticated
from quorate.store.api import messages as m
from quorate.store.api.auth_tokens import token_id
from quorate.store.api.users import Directory, Identity, Role, Token, User
from quorate.store.state import cursor
from quorate.store.state.users import UserTable
from support.store.fakes import first_write
from support.store.state.machines import reloaded, run, with_users

ALICE, BOB, OTHER = "a" * 64, "b" * 64, "c" * 64
"""The hashes of tokens."""
APP = Role("app", read=(b"r",), write=(b"w",), lock=("l",))


def table() -> UserTable:
    """Alice has the role app, and a token that expires at 100 s. Bob has a permanent token."""
    users = UserTable()
    for command in (
        m.SetRole(APP),
        m.SetQuota("app", 7),
        m.SetUser(User("alice", ("app",))),
        m.SetUser(User("bob")),
        m.AddToken(ALICE, "alice", 100.0),
        m.AddToken(BOB, "bob"),
    ):
        assert users.apply(command) is True
    return users


def test_a_token_identifies_its_user_until_it_expires() -> None:
    users = table()
    assert (users.user_of(ALICE, 99), users.user_of(BOB, 1e9)) == ("alice", "bob")
    assert (users.next_expiry(99), users.next_expiry(100)) == (100, math.inf)
    for hash in ALICE, OTHER:
        with pytest.raises(Unauthenticated):
            users.user_of(hash, 100)


def test_a_user_has_the_permissions_of_its_roles() -> None:
    users = table()
    users.apply(m.SetUser(User("root", ("admin",))))
    assert users.identity("alice") == Identity("alice", False, APP.read, APP.write, APP.lock)
    assert users.identity("root") == Identity("root", admin=True)
    assert [users.is_admin(name) for name in ("root", "alice", "nobody")] == [True, False, False]


@pytest.mark.parametrize(
    ("command", "outcome"),
    [
        (m.SetUser(User("bob", ("app", "unknown"))), Code.UNKNOWN_ROLE),
        (m.SetQuota("unknown", 1), Code.UNKNOWN_ROLE),
        (m.AddToken(OTHER, "unknown"), Code.UNKNOWN_USER),
        (m.RemoveUser("unknown"), False),
        (m.RemoveRole("unknown"), False),
        (m.RevokeToken(token_id(OTHER)), False),
    ],
)
def test_a_command_that_names_something_unknown_changes_nothing(
    command: m.UserCommand, outcome: Code | bool
) -> None:
    users = table()
    assert users.apply(command) is outcome
    assert users.directory() == table().directory()
    users.check_invariants()


def test_a_removed_user_loses_its_tokens_and_a_removed_role_its_users_and_quota() -> None:
    users = table()
    users.apply(m.SetUser(User("alice", ("admin", "app"))))
    assert users.apply(m.RemoveUser("bob")) is users.apply(m.RemoveRole("app")) is True
    token = Token(token_id(ALICE), "alice", 100.0)
    assert users.directory() == Directory([User("alice", ("admin",))], [], [token])
    users.check_invariants()


@pytest.mark.parametrize(
    "command",
    [
        m.SetUser(User("alice")),
        m.RemoveUser("alice"),
        m.SetRole(Role("app")),
        m.RemoveRole("app"),
        m.RevokeToken(token_id(ALICE)),
    ],
)
def test_a_change_of_permissions_rejects_only_that_users_writes_in_flight(
    command: m.UserCommand,
) -> None:
    store = with_users()
    store.users = table()
    alice, bob = store.users.caller("alice"), store.users.caller("bob")
    store.users.apply(command)
    with pytest.raises(Overloaded):
        store.write(first_write(m.Put(b"a", b"")), caller=alice)
    store.write(first_write(m.Put(b"b", b"")), caller=bob)
    assert store.revision == 1


def test_a_root_token_is_adopted_once_and_replaces_the_previous_one() -> None:
    users = UserTable()
    adopted = [users.apply(m.AdoptRootToken(hash)) for hash in (ALICE, BOB, ALICE)]
    assert (adopted, list(users.tokens)) == ([True, True, False], [BOB])
    assert users.is_admin(users.user_of(BOB, 0))


def test_users_cannot_be_changed_while_authentication_is_disabled() -> None:
    store = with_users()
    assert run(store, m.AddToken(OTHER, "root")) is Code.AUTHENTICATION_OFF
    assert run(store, m.AddToken(OTHER, "unknown"), user="root") is Code.UNKNOWN_USER
    assert store.users.tokens == {}


def test_changes_to_users_count_in_the_digest_of_the_store() -> None:
    stores = with_users(), with_users()
    for store, name in zip(stores, ("alice", "bob"), strict=True):
        run(store, m.RemoveUser(name), user="root")
    assert stores[0].digest != stores[1].digest


def test_a_snapshot_has_the_whole_table_however_it_is_split(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 1)
    store = with_users()
    store.users = table()
    store.users.apply(m.AdoptRootToken(OTHER))
    assert reloaded(store).users == store.users
    assert max(len(part.users) for part in store.users.parts()) == 1
    assert UserTable().parts() == []
