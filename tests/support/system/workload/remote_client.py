"""A client in a process of its own, which can be killed or paused in the middle of a call.

The history of its calls is recorded by the parent, and so survives a kill.
"""

import asyncio
import contextlib
import pickle
import sys
from functools import partialmethod
from pathlib import Path
from typing import Any

from quorate import AsyncClient, RequestFailed, ServiceError, Unavailable
from quorate.errors import UsageError
from support.system.workload.setting import Violated

LINE_BYTES = 4 << 20


class RemoteClient:
    """Has the methods of `AsyncClient` that the registers use, for one call at a time.

    A call starts the process if that is not running.

    Attributes:
        process: The process, unless it has yet to start.
        is_busy: Set while a call is under way.
    """

    def __init__(self, where: str, timeout_s: float, log: Path) -> None:
        self.process: asyncio.subprocess.Process | None = None
        self.is_busy = asyncio.Event()
        self._command = [sys.executable, "-m", __name__, where, str(timeout_s)]
        self._log = log

    async def _call(self, method: str, *args: object) -> Any:
        if self.process is None:
            self.process = await self._start()
        process = self.process
        process.stdin.write(_encode((method, args)))
        self.is_busy.set()
        line = await process.stdout.readline()
        self.is_busy.clear()
        if not line.endswith(b"\n"):
            self.process = None
            if (code := await process.wait()) >= 0:
                raise Violated("crash", f"a client has exited with {code}; see {self._log}")
            raise ServiceError("the client was killed")
        error, result = _decode(line)
        if error is not None:
            raise error(result)
        return result

    get = partialmethod(_call, "get")
    put = partialmethod(_call, "put")
    delete = partialmethod(_call, "delete")
    compare_and_set = partialmethod(_call, "compare_and_set")

    async def close(self) -> None:
        """Kill the process."""
        if self.process is not None:
            with contextlib.suppress(ProcessLookupError):
                self.process.kill()
            await self.process.wait()

    async def _start(self) -> asyncio.subprocess.Process:
        pipe, tests = asyncio.subprocess.PIPE, Path(__file__).parents[3]
        with self._log.open("a") as log:
            process = await asyncio.create_subprocess_exec(
                *self._command, stdin=pipe, stdout=pipe, stderr=log, cwd=tests, limit=LINE_BYTES
            )
        await process.stdout.readline()
        return process


def _encode(message: object) -> bytes:
    return pickle.dumps(message).hex().encode() + b"\n"


def _decode(line: bytes) -> Any:
    return pickle.loads(bytes.fromhex(line.decode()))


async def _serve(where: str, timeout_s: float) -> None:
    async with AsyncClient(where, timeout=timeout_s) as client:
        print("ready", flush=True)
        while line := await asyncio.to_thread(sys.stdin.buffer.readline):
            method, args = _decode(line)
            try:
                response = None, await getattr(client, method)(*args)
            except UsageError:
                raise
            except ServiceError as error:
                kind = Unavailable if isinstance(error, RequestFailed) else ServiceError
                response = kind, repr(error)
            sys.stdout.buffer.write(_encode(response))
            sys.stdout.buffer.flush()


if __name__ == "__main__":
    asyncio.run(_serve(sys.argv[1], float(sys.argv[2])))
