"""Replacements for libraries that have threads or sockets of their own."""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Collection, Iterator
from typing import Any

from quorate.testing.run_state import Simulation
from quorate.testing.syscalls.patches import Patch, refusal

_GRPC = ("server", "insecure_channel", "secure_channel")
_SOCKETS_IN_C = {
    "grpc": _GRPC,
    "grpc.aio": _GRPC,
    "psycopg": ("connect",),
    "psycopg2": ("connect",),
}
"""The functions that open sockets in C, by module.

Calls are rejected before any C code runs, because grpcio crashes the interpreter if it cannot start
its thread.
"""


def library_patches(simulation: Simulation, modules: Collection[str]) -> Iterator[Patch]:
    """Yield patches for the libraries in `modules` that have their own threads or sockets."""
    if "anyio" in modules:
        yield _anyio_patch(simulation, sys.modules["anyio"])
    for name, functions in _SOCKETS_IN_C.items():
        module = sys.modules[name] if name in modules else None
        for function in functions:
            if hasattr(module, function):
                why = f"{name}.{function} cannot be simulated: its sockets are in a C library"
                yield module, function, refusal(simulation, getattr(module, function), why)


def _anyio_patch(simulation: Simulation, anyio: Any) -> Patch:
    """Return a patch that runs `anyio.to_thread` calls in asyncio's simulated threads.

    Starlette and FastAPI make such calls.
    """
    real = anyio.to_thread.run_sync

    async def run_sync(
        func: Any, *args: Any, abandon_on_cancel: bool = False, limiter: Any = None, **options: Any
    ) -> Any:
        options |= {"abandon_on_cancel": abandon_on_cancel, "limiter": limiter}
        if simulation.caller() is None:
            return await real(func, *args, **options)
        async with limiter or anyio.to_thread.current_default_thread_limiter():
            with anyio.CancelScope(shield=not abandon_on_cancel):
                return await asyncio.to_thread(func, *args)

    return anyio.to_thread, "run_sync", run_sync
