"""Node's client etcd3. It also competes for a lock in test_shared_locks.py."""

from __future__ import annotations

import subprocess

import pytest

from quorate import LocalCluster
from support.server.etcd_clients import node
from support.waiting import HANG_S

pytestmark = [pytest.mark.slow, pytest.mark.nightly]

ATTEMPTS = 20


def test_a_put_succeeds_although_its_client_is_closed(open_store: LocalCluster) -> None:
    command = [*node("put_and_close.js"), open_store.etcd_endpoints[0], str(ATTEMPTS)]
    output = subprocess.check_output(command, text=True, timeout=HANG_S)
    assert output.splitlines() == ["ok"] * ATTEMPTS
    with open_store.client(timeout=HANG_S) as client:
        written = [client.get(f"closing/{attempt}") for attempt in range(ATTEMPTS)]
    assert [item and item.value for item in written] == [b"written"] * ATTEMPTS
