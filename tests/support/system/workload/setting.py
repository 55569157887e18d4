"""The setting in which the clients of the workload run, simulated or live."""

import asyncio
import math
import random
from collections import Counter
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field

from quorate import AsyncClient, ServiceError
from quorate.errors import UsageError
from quorate.store.config.files import Members
from quorate.store.config.location import Where
from quorate.store.transports.etcd.url import EtcdUrl


class Violated(AssertionError):
    """The service broke a promise."""

    def __init__(self, promise: str, text: str) -> None:
        super().__init__(f"{promise}: {text}")
        self.promise = promise


@dataclass
class Setting:
    """A cluster, and how it is used.

    Attributes:
        user: The connection string of the clients.
        admin: The one for backups and changes of members.
        now: The true time in seconds.
        counts: How often each thing has happened. The clients add to it.
        timeout_s: The timeout of the clients.
        wait_max_s: How long they may have to wait while there are no faults.
        think_s: The mean pause of a busy client between two requests.
        backup_s: The mean pause between two backups.
        sizes: The sizes of values in bytes, from which one is drawn for each write.
        ballast_bytes: The size of values that are there to fill pages.
        until_s: When the last fault ends.
        calm: Whether there are no faults, and no process is ever slow.
        etcd: Where the replicas serve etcd's API, with the clients' token as the password. If it is
            set, there are clients of that API, too.
        successes: When each client has completed a step.
    """

    user: Where | Members
    admin: Where
    now: Callable[[], float]
    counts: Counter[str]
    timeout_s: float
    wait_max_s: float
    think_s: float
    backup_s: float
    sizes: Sequence[int] = (0,)
    ballast_bytes: int = 0
    until_s: float = math.inf
    calm: bool = False
    etcd: EtcdUrl | None = None
    successes: dict[str, list[float]] = field(default_factory=dict)

    def client(self) -> AsyncClient:
        """A new client."""
        return AsyncClient(self.user, timeout=self.timeout_s)

    async def repeat(
        self, name: str, step: Callable[[AsyncClient], Awaitable[object]], pause_s: float
    ) -> None:
        """Repeat a step, with pauses of about `pause_s`, until it succeeds after the last fault."""
        successes = self.successes.setdefault(name, [])
        async with self.client() as client:
            while True:
                try:
                    await step(client)
                except UsageError:
                    raise
                except (ServiceError, TimeoutError) as error:
                    self.check_patience(name, error)
                else:
                    successes.append(self.now())
                    if self.now() > self.until_s:
                        return
                left_s = max(self.until_s - self.now(), self.think_s)
                await asyncio.sleep(min(random.uniform(0, 2 * pause_s), left_s))

    def check_patience(self, name: str, problem: object) -> None:
        """Raise Violated if the last fault is too long ago to explain a client's problem."""
        if self.now() > self.until_s + 2 * self.wait_max_s:
            raise Violated("progress", f"{name} still fails: {problem!r}")
