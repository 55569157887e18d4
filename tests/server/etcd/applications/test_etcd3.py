"""Node's client etcd3."""

import subprocess

import pytest

from quorate import LocalCluster
from support.meta.source import ROOT
from support.waiting import HANG_S

pytestmark = [pytest.mark.external, pytest.mark.nightly]

PROGRAM = ROOT / "build/etcd-clients/put_and_close.js"
ATTEMPTS = 20


def test_a_put_succeeds_although_its_client_is_closed(open_store: LocalCluster) -> None:
    assert PROGRAM.exists(), f"{PROGRAM} is missing: bash scripts/etcd-clients"
    command = ["node", str(PROGRAM), open_store.etcd_endpoints[0], str(ATTEMPTS)]
    output = subprocess.check_output(command, text=True, timeout=HANG_S)
    assert output.splitlines() == ["ok"] * ATTEMPTS
    with open_store.client(timeout=HANG_S) as client:
        written = [client.get(f"closing/{attempt}") for attempt in range(ATTEMPTS)]
    assert [item and item.value for item in written] == [b"written"] * ATTEMPTS
