"""The task that keeps a client connected to the leader. It does not keep the client alive."""

from __future__ import annotations

import asyncio
import contextlib
import weakref
from collections.abc import AsyncIterator, Callable
from contextvars import Context
from typing import Any

from quorate.service.client.rpc.connection import Link


def begin_linking(client: Any) -> asyncio.Task[None]:
    """Start the task. It has a weak reference to its client, and an empty context, because the
    caller's context variables might keep the client alive."""
    linking = type(client)._keep_linked(weakref.proxy(client))
    task: asyncio.Task[None] = Context().run(asyncio.create_task, linking)
    task._log_destroy_pending = False  # type: ignore[attr-defined]  # it may end with the client
    return task


async def stay(client: Any) -> AsyncIterator[None]:
    """A generator that closes the connection when the event loop ends. The loop closes generators
    only after all tasks have ended, so these can still release locks."""
    linking = asyncio.current_task()
    try:
        yield
    finally:
        with contextlib.suppress(ReferenceError):  # the client was garbage-collected
            if linking is not None and linking is client._linking:
                linking.cancel()
                if client._link is not None:
                    client._session.leave(client._link)


def receiver(client: Any) -> Callable[[Link, Any], None]:
    """A function that passes answers on to a client, without keeping it alive."""
    reference = weakref.ref(client)

    def received(link: Link, message: Any) -> None:
        if (known := reference()) is not None:
            known.received(link, message)

    return received
