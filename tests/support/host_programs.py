"""Small programs for simulated hosts."""

import asyncio
import os
from collections.abc import Callable
from typing import Any

from support.simulator import Host, World, run_seed

PORT = 8080


async def echo() -> None:
    """Answer every line with the same line in capitals."""

    async def handle(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while line := await reader.readline():
                writer.write(line.upper())
                await writer.drain()
        except OSError:
            pass
        finally:
            writer.close()

    server = await asyncio.start_server(handle, port=PORT)
    await server.serve_forever()


async def ask(host: str, lines: int, pause_s: float = 0.0) -> list[bytes]:
    """Send some lines over one connection, and return the answers."""
    reader, writer = await asyncio.open_connection(host, PORT)
    answers = []
    for number in range(lines):
        writer.write(b"line %d\n" % number)
        answers.append(await reader.readline())
        await asyncio.sleep(pause_s)
    writer.close()
    return answers


def append(host: Host, name: str, *records: bytes, force: bool = True) -> None:
    """Append records to a file, and force each one."""
    fd = os.open(host.directory / name, os.O_RDWR | os.O_CREAT | os.O_APPEND)
    for record in records:
        os.write(fd, record)
        if force:
            os.fsync(fd)
    os.close(fd)


async def here(world: World, name: str, call: Callable[[], object]) -> object:
    """Call a function within a program on a host."""

    async def program() -> object:
        return call()

    return await world.host(name).run(program)


def run(scenario: Any, seed: int = 1) -> Any:
    """The result of a scenario."""
    done = run_seed(scenario, seed)
    if done.error is not None:
        raise done.error
    return done.result
