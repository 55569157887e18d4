"""The client through which a command uses the store."""

import contextlib
from collections.abc import Iterator

from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.options import Store, WholeStore, require_store
from quorate.client.blocking.client import Client
from quorate.store.transports.target import StoreAccess


@contextlib.contextmanager
def connect(
    store: Store | WholeStore, *, may_create: bool = False, writes: bool = True
) -> Iterator[Client]:
    """Yield a client. If a request fails, exit with the matching exit code.

    With `may_create`, the endpoints may be a folder that has no store yet. A command that only
    reads passes `writes=False`, and then leaves the store as it is.
    """
    endpoints = store.endpoints
    namespace = store.namespace if isinstance(store, Store) else ""
    access = StoreAccess.FULL if writes else StoreAccess.INSPECT
    where = require_store(endpoints, may_create).with_access(endpoints, access)
    with (
        exit_on_service_error(endpoints),
        Client(where, namespace=namespace, timeout=store.timeout) as client,
    ):
        yield client
