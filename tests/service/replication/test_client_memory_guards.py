"""The limits of the memory that a replica keeps for a user, and the refunds."""

from __future__ import annotations

from unittest import mock

import pytest

from quorate.service.replication.client_memory import RESERVE_BYTES, Charges, ClientMemory
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import FakeClient


@pytest.mark.parametrize(
    ("user_quota", "store_quota", "limit"),
    [
        (0, 0, RESERVE_BYTES),
        (None, 2 * RESERVE_BYTES, 2 * RESERVE_BYTES),
        (3 * RESERVE_BYTES, 2 * RESERVE_BYTES, 3 * RESERVE_BYTES - 100),
    ],
)
def test_a_user_has_room_up_to_its_reserve_or_its_quota(
    user_quota: int | None, store_quota: int, limit: int
) -> None:
    store = mock.Mock(
        quota_of=lambda _: user_quota, used_bytes_of=lambda _: 100, active_quota_bytes=store_quota
    )
    memory = ClientMemory(store)
    memory.charge("", limit)
    assert memory.has_room(FakeClient())
    memory.charge("", 1)
    assert not memory.has_room(FakeClient())


def test_a_charge_replaces_an_earlier_one_and_is_refunded_once() -> None:
    memory = ClientMemory(StateMachine())
    charges = Charges(memory)
    client = FakeClient()
    for key, size in (("a", 1), ("a", 10), ("b", 100)):
        charges.add(client, key, size)
    assert memory.by_user == {"": 110}
    for _ in range(2):
        charges.refund(client, "a")
    assert (memory.by_user, client in charges) == ({"": 100}, True)
    charges.refund(client, "b")
    assert (memory.by_user, client in charges) == ({}, False)
