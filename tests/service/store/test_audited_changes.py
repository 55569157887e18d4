"""Which commands the store reports as breaking a lock."""

from __future__ import annotations

import pytest

from quorate.service.api import messages as m
from quorate.service.api.users import User
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import first_write

LEASE = 7


@pytest.mark.parametrize("user", ["ada", "root"])
@pytest.mark.parametrize("how", ["Dequeue", "Revoke", "ForceRevoke", "Delete"])
def test_only_the_holders_own_release_is_not_reported(user: str, how: str) -> None:
    machine = StateMachine()
    machine.users.apply(m.SetUser(User("root", ("admin",))))
    holding = first_write(m.Grant(60_000, id=LEASE), m.Enqueue(b"quorate/locks/a/", LEASE, b""))
    machine.write(holding, caller=machine.users.caller("ada"))
    [key] = machine.leases.keys(LEASE)
    command = getattr(m, how)(LEASE if "Revoke" in how else key)
    reported: list[str] = []
    for _ in range(2):  # a retry is not reported again
        machine.write(
            first_write(command, session=99),
            caller=machine.users.caller(user),
            on_change=lambda user, _: reported.append(user),
        )
    assert machine.keyspace.get(key) is None
    assert reported == ([] if user == "ada" and how in ("Dequeue", "Revoke") else [user])
