"""Changes the id of a running store."""

from quorate import Client, LocalCluster
from quorate.cli import run
from quorate.store.api.store_ids import fencing_token
from support.waiting import HANG_S


def change_store_id(store: LocalCluster) -> None:
    """Give the store a new id and keep its keys, as a promotion of PostgreSQL does."""
    # Tests share the store, which keeps its id unless the token is above its present ones.
    with Client(store.endpoints, timeout=HANG_S) as client:
        token = fencing_token(client.info().store_id, 1 << 31)
    assert run(["raise-tokens", str(token), "--endpoints", store.endpoints[0]]) == 0
