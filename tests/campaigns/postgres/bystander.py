"""A program that relies on the identity of its store, and so notices if a restart changes it."""

import contextlib
import time
from collections.abc import Iterator
from dataclasses import dataclass

import quorate
from support.system.workload.setting import Violated
from support.waiting import HANG_S


@dataclass
class Visits:
    count: int = 0

    @quorate.command
    def add(self) -> int:
        self.count += 1
        return self.count


@contextlib.contextmanager
def unharmed(url: str) -> Iterator[None]:
    """Raise Violated unless the program's lease, hold, group and watch outlast the block.

    The grace period of the store must outlast the block, because it limits how long a hold lasts.
    """
    with (
        quorate.Client(url, timeout=HANG_S) as client,
        client.lock("held", ttl=HANG_S) as lock,
        client.join_group("members", "bystander", messages=str, ttl=HANG_S) as group,
        client.replicated("visits", Visits) as visits,
        client.watch("watched") as changes,
    ):
        next(group), next(changes)  # the first view, and the snapshot
        visits.call(Visits.add)
        lease = client.lease(10 * HANG_S)
        lease.grant()
        left_s, began_s = lease.time_to_live(), time.monotonic()
        store_id = client.info().store_id
        yield
        passed_s = 0.9 * (time.monotonic() - began_s)  # the database has a clock of its own
        try:
            facts = {"a ttl runs on": lease.time_to_live() < left_s - passed_s}
            facts["others see the token"] = client.lock("held").state().token == lock.token
            client.put("named", "", store_id=store_id)
            with lock.fenced():
                client.put("watched", "")
                facts["an object continues"] = visits.call(Visits.add) == 2
            facts["a watch continues"] = not next(changes).is_snapshot
            group.send("hello")
            facts["a member stays"] = isinstance(next(group), quorate.GroupMessage)
            with client.lock("free", wait=0) as free:
                facts["the tokens rise"] = free.token > lock.token
        except quorate.QuorateError as error:
            raise Violated("unharmed", repr(error)) from None
        if broken := [fact for fact, is_true in facts.items() if not is_true]:
            raise Violated("unharmed", f"these are false: {broken}")
