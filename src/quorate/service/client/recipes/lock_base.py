"""The parts of the asyncio and the blocking lock that do no I/O."""

from __future__ import annotations

import abc
import math
from typing import Self

from quorate.errors import InvalidValue
from quorate.service.api.values import Duration, seconds
from quorate.service.client.recipes.lock_ownership import Hold, Holds, Owner, claim
from quorate.service.client.recipes.lock_queue import Contender, LockSpec


def wait_seconds(blocking: bool, timeout: Duration | None) -> float | None:
    """The wait that the arguments of `threading.Lock.acquire` ask for; None for the default."""
    if not blocking:
        if timeout not in (None, -1):
            raise InvalidValue("a call with blocking=False does not wait: leave out the timeout")
        return 0.0
    if timeout is None:
        return None
    return math.inf if timeout == -1 else max(seconds(timeout), 0.0)


class LockView(abc.ABC):
    """The state of a lock, as a lock object or the run of a job shows it."""

    def __init__(self, spec: LockSpec) -> None:
        self._spec = spec

    @property
    @abc.abstractmethod
    def _contender(self) -> Contender:
        """The party whose hold is shown."""

    @property
    def name(self) -> str:
        """The name of the lock. A job's lock has the name of the job."""
        return self._spec.name

    @property
    def token(self) -> int:
        """The fencing token, which rises from holder to holder; 0 before and after a hold."""
        return self._contender.token

    @property
    def held(self) -> bool:
        """Whether the lock can be relied on now. This does no I/O. A forked child holds no lock."""
        return self._contender.held

    def check(self) -> None:
        """Make sure that the lock is still held. This does no I/O.

        Raises:
            LockLost: If it is not.
        """
        self._contender.check()


class BaseLock(LockView):
    """A lock object, which shows each thread or task its own hold."""

    def __init__(self, spec: LockSpec) -> None:
        super().__init__(spec)
        self._holds = Holds(spec)
        self._viewed: Hold | None = None  # set in the object that `as` gives

    @property
    def expires_in(self) -> float:
        """Seconds for which the lock stays held if its lease is not renewed; 0 if it is not."""
        return self._contender.remaining_s

    @abc.abstractmethod
    def _caller(self) -> Owner:
        """The thread or task that owns what is acquired now."""

    @property
    def _contender(self) -> Contender:
        hold = self._viewed or self._holds.seen_by(self._caller())
        return Contender(self._spec) if hold is None else hold.contender

    def _record(self, hold: Hold) -> Hold:
        self._holds.add(hold)
        claim(hold.contender)
        if self._viewed is not None and not self._viewed.contender.token:
            self._viewed = None  # it is used again after its block, like any other lock object
        return hold

    def _view_of(self, hold: Hold) -> Self:
        """This lock, but with the `token` and `held` of one hold in all threads and tasks."""
        view = object.__new__(type(self))
        view.__dict__ = {**self.__dict__, "_viewed": hold}
        return view
