"""The client through which a command uses the store."""

import contextlib
from collections.abc import Iterator

from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.options import require_store
from quorate.client.blocking.client import Client
from quorate.store.transports.target import StoreAccess


@contextlib.contextmanager
def connect(
    endpoints: str,
    timeout: float,
    namespace: str | None = "",
    *,
    may_create: bool = False,
    writes: bool = True,
) -> Iterator[Client]:
    """Yield a client. If a request fails, exit with the matching exit code.

    A `namespace` of None means $QUORATE_NAMESPACE. Commands on the whole store leave it out.
    With `may_create`, `endpoints` may be a folder that has no store yet. A command that only
    reads passes `writes=False`, and then leaves the store as it is.
    """
    access = StoreAccess.FULL if writes else StoreAccess.INSPECT
    where = require_store(endpoints, may_create).with_access(endpoints, access)
    with (
        exit_on_service_error(endpoints),
        Client(where, namespace=namespace, timeout=timeout) as client,
    ):
        yield client
