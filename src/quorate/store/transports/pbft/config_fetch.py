"""Fetches the configuration of a PBFT cluster, which the operator has signed, from its replicas."""

import asyncio
from collections.abc import Sequence

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.store.api.errors import TlsError, Unavailable
from quorate.store.config.addresses import client_address
from quorate.store.config.connection_string import Credentials
from quorate.store.config.files import Members
from quorate.store.transports.native.connection import CONNECT_ERRORS, connect

TIMEOUT_S = 2.0


async def fetch_config(
    endpoints: Sequence[str], credentials: Credentials, *, ask_all: bool = False
) -> Members:
    """Return the first configuration that a replica presents, or with `ask_all`, the latest.

    The operator's signature is verified, but the configuration may be outdated.

    Raises:
        TlsError: If most replicas do not match the credentials.
        Unavailable: If no configuration was received for another reason.
    """
    anonymous = replace(credentials, token="")
    tasks = [asyncio.create_task(_ask(endpoint, anonymous)) for endpoint in endpoints]
    configs: list[Members] = []
    errors: list[Exception] = []
    try:
        for completed in asyncio.as_completed(tasks):
            response = await completed
            if isinstance(response, Exception):
                errors.append(response)
                continue
            configs.append(response)
            if not ask_all:
                break
    finally:
        for task in tasks:
            task.cancel()
    if configs:
        return max(configs, key=lambda members: members.epoch)
    tls_errors = [error for error in errors if isinstance(error, TlsError)]
    if 2 * len(tls_errors) > len(endpoints):
        raise tls_errors[0]
    raise Unavailable(f"no replica of this cluster responded at {', '.join(endpoints)}")


async def _ask(endpoint: str, credentials: Credentials) -> Members | Exception:
    try:
        address = client_address(endpoint)
        link = await connect(lambda *_: None, address, TIMEOUT_S, credentials=credentials)
    except (*CONNECT_ERRORS, TlsError, UsageError) as error:
        return error
    link.abort()
    assert link.members is not None
    return link.members
