"""A store always keeps an administrator who can log in."""

from typing import Any

import pytest

from quorate.store.api import messages as m
from quorate.store.api.auth_tokens import hash_token, token_id
from quorate.store.api.errors import Code
from quorate.store.api.users import User
from quorate.store.state.log_entry import Entry
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import first_write
from support.store.state.machines import with_users

ROOT = hash_token("root's token")
OTHER = hash_token("another token")
ROUTES = [
    m.SetUser(User("root")),
    m.RemoveUser("root"),
    m.RemoveRole("admin"),
    m.RevokeToken(token_id(ROOT)),
]
ADMIN = m.SetUser(User("ada", ("admin",)))


def last_result(*commands: m.Command) -> Any:
    machine = StateMachine()
    machine.users.apply(m.AdoptRootToken(ROOT))
    callers = [machine.users.caller("root")]
    [results] = machine.apply(Entry(1, 1, 0, [first_write(*commands)], callers=callers))
    assert isinstance(results, list)
    if results[-1] is Code.LAST_ADMINISTRATOR:
        assert any(machine.users.is_admin(token.user) for token in machine.users.tokens.values())
    return results[-1]


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize(
    "before",
    [
        pytest.param([], id="alone"),
        pytest.param([ADMIN], id="the other has no token"),
        pytest.param([ADMIN, m.AddToken(OTHER, "ada", 4e9)], id="the other's token expires"),
        pytest.param([m.SetUser(User("bob")), m.AddToken(OTHER, "bob")], id="no administrator"),
    ],
)
def test_the_last_one_stays(before: list[m.Command], route: m.Command) -> None:
    assert last_result(*before, route) is Code.LAST_ADMINISTRATOR


@pytest.mark.parametrize("route", [*ROUTES[:2], ROUTES[3]])
def test_one_of_two_may_go_but_not_both(route: m.Command) -> None:
    second = [ADMIN, m.AddToken(OTHER, "ada")]
    assert last_result(*second, route).succeeded
    assert last_result(*second, route, m.RemoveUser("ada")) is Code.LAST_ADMINISTRATOR


def test_the_last_administrator_stays_even_without_a_token() -> None:
    """That administrator logs in with a certificate."""
    assert with_users().users.would_lock_out(m.RemoveUser("root"))


def test_a_store_without_administrators_or_their_tokens_has_none_to_keep() -> None:
    users = StateMachine().users
    users.apply(m.SetUser(User("bob")))
    users.apply(m.AddToken(OTHER, "bob"))
    assert not users.would_lock_out(m.RemoveUser("bob"))


def test_the_last_token_stays_even_if_it_expires() -> None:
    users = with_users().users
    users.apply(m.AddToken(ROOT, "root", 4e9))
    assert users.would_lock_out(m.RevokeToken(token_id(ROOT)))
    users.apply(m.AddToken(OTHER, "root", 4e9))
    assert not users.would_lock_out(m.RevokeToken(token_id(ROOT)))
