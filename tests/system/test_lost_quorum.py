"""The error of a cluster of real processes that has lost its quorum."""

from pathlib import Path
from typing import Any

import pytest

from quorate import LocalCluster, Unavailable
from support.waiting import wait_until


@pytest.mark.parametrize(("protocol", "size"), [("multi_paxos", 3), ("pbft", 4)])
def test_the_error_names_the_replicas_that_are_down(
    protocol: Any, size: int, tmp_path: Path
) -> None:
    with (
        LocalCluster(tmp_path, size, port=0, protocol=protocol) as cluster,
        cluster.client() as client,
    ):
        client.put("key", "value", timeout=60)
        cluster.crash("n1")
        cluster.crash("n2")

        def is_explained() -> bool:
            with pytest.raises(Unavailable) as raised:
                client.get("key", timeout=1)
            error = str(raised.value)
            named = [name for name, address in cluster.addresses.items() if f"({address})" in error]
            return error.startswith(("no majority", "no quorum")) and named == ["n1", "n2"]

        wait_until(is_explained)
