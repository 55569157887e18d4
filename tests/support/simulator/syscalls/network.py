"""Replacements for sockets, name resolution and host names."""

import asyncio
import errno
import os
import platform
import socket
from collections.abc import Iterator
from functools import partial
from typing import Any, NoReturn

from quorate.errors import UsageError
from support.simulator.process import Process
from support.simulator.run_state import Simulation
from support.simulator.sockets import Socket
from support.simulator.syscalls.patches import ASYNCIO_ONLY, Patch, dispatch, stand_in


def network_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that connect programs to the simulated network."""
    yield socket, "socket", _socket_class(simulation)
    # Reject a new event loop before it has opened any real sockets.
    for module in (asyncio, asyncio.events):
        yield (
            module,
            "new_event_loop",
            dispatch(simulation, module.new_event_loop, _reject_event_loop),
        )

    resolve = simulation.network.resolve
    names = {"getaddrinfo": simulation.network.addresses, "gethostbyname": resolve}
    names["gethostbyaddr"] = lambda name: (name, [], [resolve(name)])  # for socket.getfqdn
    for name, answer in names.items():
        of_host = partial(lambda answer, _, *args, **options: answer(*args, **options), answer)
        yield socket, name, dispatch(simulation, getattr(socket, name), of_host)
    yield (
        socket,
        "gethostname",
        dispatch(simulation, socket.gethostname, lambda process: process.name),
    )
    yield platform, "node", dispatch(simulation, platform.node, lambda process: process.name)
    if hasattr(os, "uname"):  # Windows has none
        yield os, "uname", dispatch(simulation, os.uname, partial(_uname, os.uname()))


def _reject_event_loop(*_: object) -> NoReturn:
    raise UsageError(
        "cannot start a second event loop on a simulated host, as Client and `run_app` do; "
        + ASYNCIO_ONLY
    )


def _uname(real: Any, process: Process) -> Any:
    return type(real)((real.sysname, process.name, *real[2:]))


def _socket_class(simulation: Simulation) -> Any:
    """Return the class that programs see as `socket.socket`."""

    def new(
        process: Process,
        family: int = -1,
        type: int = -1,
        proto: int = -1,
        fileno: int | None = None,
    ) -> Socket:
        if fileno is not None:  # a real event loop wraps a socket pair in order to wake itself
            _reject_event_loop()
        if family not in (-1, socket.AF_INET) or type not in (-1, socket.SOCK_STREAM):
            raise OSError(errno.EAFNOSUPPORT, "a simulated host supports only TCP over IPv4")
        return Socket(process.machine, simulation.network)

    return stand_in(simulation, socket.socket, new, Socket)
