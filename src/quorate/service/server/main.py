"""The main program of a replica process."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import shlex
import signal
import sys
from collections.abc import Callable
from pathlib import Path

from quorate.errors import DataLost
from quorate.kernel import Actor
from quorate.runtime.event_loop import run
from quorate.service.config import Config, load_config
from quorate.service.server.replica import Server, as_it_is


def run_replica(
    file: Path,
    record: Path | None = None,
    arm: Callable[[Actor], Actor] = as_it_is,
    with_parent: bool = False,
) -> None:
    """Run the replica that a TOML file describes until the process is told to end; see `serve`."""
    logging.basicConfig(format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    config = load_config(file)
    where = config.replicas[config.node].client

    def ready() -> None:
        with contextlib.suppress(OSError):  # the disk may be full, or the terminal gone
            print(f"{config.node} serves {where}", flush=True)

    try:
        run(serve(config, record, ready, arm, with_parent))
    except DataLost as error:
        there = shlex.join((config.node, "--dir", str(file.parent)))
        raise DataLost(error.problem, there) from error


async def serve(
    config: Config,
    record: Path | None = None,
    ready: Callable[[], None] | None = None,
    arm: Callable[[Actor], Actor] = as_it_is,
    with_parent: bool = False,
) -> None:
    """Run one replica until SIGTERM or SIGINT, or, `with_parent`, until stdin is closed. Raises the
    error if the replica fails."""
    loop = asyncio.get_running_loop()
    ended: asyncio.Future[None] = loop.create_future()
    ended.add_done_callback(lambda _: ended.cancelled() or ended.exception())  # if start fails

    def stopped(error: BaseException | None) -> None:
        if not ended.done():
            if error is None:
                ended.set_result(None)
            else:
                ended.set_exception(error)

    server = Server(config, stopped, record, arm)
    await server.start()
    for name in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(name, stopped, None)
    if with_parent:
        loop.add_reader(sys.stdin.fileno(), stopped, None)  # readable only at its end
    if ready is not None:
        ready()
    try:
        await ended
    finally:
        await server.stop()
