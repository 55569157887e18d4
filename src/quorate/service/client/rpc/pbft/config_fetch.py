"""Asks the replicas of a Byzantine cluster for its roster, which the operator has signed."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.service.addresses import client_address
from quorate.service.api.errors import TlsError, Unavailable
from quorate.service.client.rpc.connection import CONNECT_ERRORS, connect
from quorate.service.config import Members
from quorate.service.connection_string import Credentials

TIMEOUT_S = 2.0


async def fetch_config(
    endpoints: Sequence[str], credentials: Credentials, *, ask_all: bool = False
) -> Members:
    """Return the first roster that a replica shows, or with `ask_all`, the latest of all.

    It is genuine, but may be out of date.

    Raises:
        TlsError: If most replicas do not match the credentials.
        Unavailable: If there is no roster for another reason.
    """
    anonymous = replace(credentials, token="")
    tasks = [asyncio.create_task(_ask(endpoint, anonymous)) for endpoint in endpoints]
    rosters: list[Members] = []
    errors: list[Exception] = []
    try:
        for task in asyncio.as_completed(tasks):
            answer = await task
            if isinstance(answer, Exception):
                errors.append(answer)
                continue
            rosters.append(answer)
            if not ask_all:
                break
    finally:
        for each in tasks:
            each.cancel()
    if rosters:
        return max(rosters, key=lambda roster: roster.epoch)
    refusals = [error for error in errors if isinstance(error, TlsError)]
    if 2 * len(refusals) > len(endpoints):
        raise refusals[0]
    raise Unavailable(f"none of {', '.join(endpoints)} answers as a replica of this cluster")


async def _ask(endpoint: str, credentials: Credentials) -> Members | Exception:
    try:
        address = client_address(endpoint)
        link = await connect(lambda *_: None, address, TIMEOUT_S, credentials=credentials)
    except (*CONNECT_ERRORS, TlsError, UsageError) as error:
        return error
    link.abort()
    assert link.roster is not None
    return link.roster
