"""Guards of the shipped service. Removing any of them makes some seed fail.

To find the first seed that detects a missing guard:
`PYTHONPATH=tests python -m service.guards [SEEDS [NAME…]]`.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import sys
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import Any, NamedTuple
from unittest import mock

from msgspec.structs import replace

from quorate.kernel import Context, Emit, Send
from quorate.protocols import reconfigurable_paxos
from quorate.protocols.multi_paxos import CatchUp, Learn
from quorate.runtime import disk, node, wal
from quorate.service.api import messages
from quorate.service.client.recipes import lease, lock_queue
from quorate.service.client.rpc import connection, dispatcher, session
from quorate.service.client.rpc import watch as watching
from quorate.service.replication import lease_clock, watchers
from quorate.service.store import cursor, keyspace, sessions, state_machine, transaction
from quorate.testing import Run, SimulationError, run_seed
from service.seeded_faults import scenario
from service.workload.setting import Violated

SEEDS = 1_000
DEFAULTS: dict[str, Any] = {"parts": ("registers", "locks"), "faults_s": 10.0}
Patch = tuple[Any, str, Callable[[Any], Any]]
"""A class or module, the name of a function in it, and what makes its replacement."""


class Guard(NamedTuple):
    """A guard: how to remove it, the faults and parts of the workload that reveal its absence (as
    arguments of `scenario`), and a seed that does."""

    patch: Patch
    faults: dict[str, Any]
    seed: int = 0
    scenario: Callable[..., Any] = partial(scenario, **DEFAULTS)


# Log and disk.


def leaves_at_once(perform: Any) -> Any:
    def mutant(self: node.Node, role: str, effect: Any) -> None:
        if isinstance(effect, Send | Emit):
            return self._release(role, effect)
        perform(self, role, effect)

    return mutant


def forgets_what_came_meanwhile(switch_to: Any) -> Any:
    def mutant(self: wal.Wal, *args: Any) -> None:
        self._synced_during_rewrite = []
        switch_to(self, *args)

    return mutant


# Leaders and votes.


def never(_: Any) -> Any:
    return property(lambda self: False)


def always_ready(_: Any) -> Any:
    def mutant(self: Any) -> None:
        self.ready = True

    return mutant


def asks_again(replica: Any) -> Any:
    class Mutant(replica):  # type: ignore[misc]
        def on_learn(self, ctx: Context, src: str, m: Learn) -> None:
            before = self.decided
            replica.on_learn(self, ctx, src, m)
            if m.values and self.decided == before < m.decided:
                ctx.send(src, CatchUp(self.decided))

    return Mutant


# Sessions.


def applies_again(execute_once: Any) -> Any:
    def mutant(self: sessions.Sessions, batch: messages.Write, *args: Any) -> Any:
        if (known := self._sessions.get(batch.session)) is not None:
            known.results.clear()
        return execute_once(self, batch, *args)

    return mutant


def may_happen_later(give_up: Any) -> Any:
    def mutant(self: session.Call, *args: Any) -> None:
        command = self.command
        give_up(self, *args)
        self.command = command

    return mutant


def leads_nowhere(_: Any) -> Any:
    async def mutant(*_: Any) -> bool:
        return False

    return mutant


# Leases and locks.


def never_renews(_: Any) -> Any:
    async def mutant(self: lease.Renewal) -> None:
        await asyncio.sleep(self.remaining_s)

    return mutant


def with_two_permits(begin: Any) -> Any:
    return lambda self, *args: begin(self, *args[:4], 2)


def numbered_by_lease(queue: Any) -> Any:
    async def mutant(self: lock_queue.Contender, *args: Any) -> bool:
        held = await queue(self, *args)
        self.token = self.lease.id if held and self.lease else 0
        return bool(held)

    return mutant


def key_by_key(delete: Any) -> Any:
    def mutant(self: keyspace.Keyspace, key: bytes) -> Any:
        self.commit()
        return delete(self, key)

    return mutant


# Transactions and ranges.


def commits_each_put(put: Any) -> Any:
    def mutant(self: transaction.Transaction, command: messages.Put) -> Any:
        self._keyspace.commit()
        return put(self, command)

    return mutant


def later_pages_of_the_present(page: Any) -> Any:
    def mutant(self: keyspace.Keyspace, query: messages.Range, *args: Any) -> Any:
        is_later = query.start.endswith(b"\0")
        return page(self, replace(query, revision=None) if is_later else query, *args)

    return mutant


# Watches.


def drops_one_event(send_news: Any) -> Any:
    def mutant(self: Any, watch: Any, changes: list[Any], before: int) -> None:
        send_news(self, watch, changes[1:] if before == 20 else changes, before)

    return mutant


def delivers_fragments(take: Any) -> Any:
    def mutant(self: watching.Watch, message: messages.Changes) -> None:
        if message.events and not message.is_snapshot:
            message = replace(message, revision=max(message.revision, message.events[-1][2]))
        take(self, message)

    return mutant


def begins_now(add: Any) -> Any:
    def mutant(self: Any, requester: Any, watch: messages.Watch) -> None:
        since = watch.since if watch.since < 0 else self._machine.revision
        add(self, requester, replace(watch, since=since))

    return mutant


def stays_behind(take: Any) -> Any:
    def mutant(self: watching.Watch, message: messages.Changes) -> None:
        position = self._position
        take(self, message)
        if not message.is_snapshot:
            self._position = position
            self.is_catching_up = True  # so that progress does not help either

    return mutant


def nothing(_: Any) -> Any:
    return lambda *_: None


def returns(result: Any) -> Callable[[Any], Any]:
    return lambda _: lambda *_: result


BANK: dict[str, Any] = {"kinds": (), "parts": ("bank",), "faults_s": 2.0, "think_s": 0.05}
LEASES: dict[str, Any] = {"parts": ("leases",)}
OUTAGES: dict[str, Any] = {"kinds": ("outages",), "at_once": 3}
SILENT: dict[str, Any] = {"kinds": ("pause", "isolation", "connection drop")}
LONG: dict[str, Any] = {"kinds": ("isolation",), "lasts_s": (8.0,)}
RESTARTS: dict[str, Any] = {"kinds": ("crash", "connection reset"), "pause_s": 0.3}
LOST: dict[str, Any] = {
    "kinds": ("disk loss", "connection drop", "isolation", "out of files"),
    "at_once": 2,
    "faults_s": 6.0,
    "lasts_s": (3.0,),
}

GUARDS = {
    "messages and answers wait until what they promise is forced to disk": Guard(
        (node.Node, "_perform", leaves_at_once), OUTAGES, seed=1
    ),
    "the disk is told to write": Guard(
        (disk.Disk, "sync", nothing), OUTAGES
    ),
    "a replica whose disk was emptied does not vote": Guard(
        (reconfigurable_paxos.Replica, "update_ready", always_ready),
        {"kinds": ("emptied",), "at_once": 2}
    ),
    "a new segment of the log takes over what was forced while it was written": Guard(
        (wal.Wal, "_switch_to", forgets_what_came_meanwhile), OUTAGES, seed=3
    ),
    "a copy of a disk does not vote while the original may": Guard(
        (reconfigurable_paxos.Replica, "copied", never), {"kinds": ("older",), "at_once": 2}
    ),
    "a replica that cannot use what it is told waits before it asks again": Guard(
        (reconfigurable_paxos, "Replica", asks_again), LOST, seed=82
    ),
    "a write that is sent again takes effect once": Guard(
        (sessions.Sessions, "execute_once", applies_again), OUTAGES, seed=2
    ),
    "a write that was given up takes no effect afterwards": Guard(
        (session.Call, "give_up", may_happen_later), SILENT, seed=13
    ),
    "a client leaves a replica that is silent": Guard(
        (dispatcher, "SILENCE_S", lambda _: 1e9), LONG, seed=3
    ),
    "a client cut off from the leader is carried on by another replica": Guard(
        (connection.Connection, "request_relay", leads_nowhere),
        {"kinds": ("unreachable",), "parts": ("registers",), "faults_s": 15.0}, seed=6
    ),
    "a holder renews its lease": Guard(
        (lease.Renewal, "_renew", never_renews), {"kinds": ()}
    ),
    "the oldest place in the queue has the lock": Guard(
        (lock_queue.LockSpec, "__init__", with_two_permits), {"kinds": ()}
    ),
    "the token of a lock is the revision of its place": Guard(
        (lock_queue.Contender, "_queue", numbered_by_lease), {"kinds": ()}
    ),
    "a replica counts from a reading of a boot clock only if that is its own": Guard(
        (lease_clock, "_clock_id", returns(1)), LEASES | {"kinds": ("crash",), "lasts_s": (1.5,)}
    ),
    "the time is written into the log while there are leases": Guard(
        (lease_clock, "CHECKPOINT_MS", lambda _: 1 << 40), LEASES | OUTAGES | {"faults_s": 30.0}
    ),
    "the keys of a lease end in one revision": Guard(
        (keyspace.Keyspace, "delete", key_by_key), LEASES | {"kinds": (), "faults_s": 1.0}
    ),
    "a transaction is one revision": Guard(
        (transaction.Transaction, "_put", commits_each_put), BANK
    ),
    "a transaction writes only if its comparisons hold": Guard(
        (transaction.Transaction, "_holds", returns(True)), BANK
    ),
    "a read of the past undoes the changes since": Guard(
        (keyspace.Keyspace, "_undone", returns({})), BANK
    ),
    "the pages of a range are of one revision": Guard(
        (keyspace.Keyspace, "page", later_pages_of_the_present), BANK
    ),
    "the history is part of a snapshot": Guard(
        (state_machine, "_undo_chunks", returns(())), OUTAGES | {"parts": ("bank",)}
    ),
    "a backup keeps the items that change while it is read": Guard(
        (cursor.Cursor, "preserve", nothing), BANK | {"parts": ("bank", "backups"), "think_s": 0.01}
    ),
    "a watch gets every event": Guard(
        (watchers.Watchers, "_send_news", drops_one_event), BANK
    ),
    "a client holds back a revision until it is whole": Guard(
        (watching.Watch, "take", delivers_fragments), OUTAGES | {"parts": ("bank",)}
    ),
    "a watch is told when its changes are gone": Guard(
        (watchers.Watchers, "_is_compacted", returns(False)),
        {"kinds": ("unreachable",), "parts": ("registers",), "think_s": 0.05}, seed=3
    ),
    "a quiet watch is told how far it has come": Guard(
        (watchers.Watchers, "_report_progress", nothing),
        {"kinds": (), "parts": ("registers",), "think_s": 0.05}, seed=2
    ),
    "a watch goes on from the revision that it names": Guard(
        (watchers.Watchers, "add", begins_now), RESTARTS
    ),
    "a client names the latest revision that it was told": Guard(
        (watching.Watch, "take", stays_behind), RESTARTS
    ),
}  # fmt: skip


@contextlib.contextmanager
def removed(guard: Guard) -> Iterator[None]:
    """The service without this guard."""
    where, name, make = guard.patch
    present = vars(where).get(name)
    with mock.patch.object(where, name, make(present), create=present is None):
        yield


def run(guard: Guard, seed: int) -> Run[int]:
    """Run one seed of the world in which the guard is needed."""
    return run_seed(partial(guard.scenario, **guard.faults), seed)


def finds(guard: Guard, seed: int) -> str:
    """The promise that this seed breaks, or an empty string. Any other error is raised."""
    error = run(guard, seed).error
    if isinstance(error, SimulationError):
        error = error.__cause__ or error  # of a program on some host
    if isinstance(error, Violated):
        return error.promise
    if error is not None:
        raise error
    return ""


def search(guard: Guard, seeds: range) -> tuple[int, str]:
    """The first of these seeds that reveals the missing guard, and the promise that it breaks.
    Raises LookupError if no seed does."""
    with removed(guard):
        for seed in seeds:
            if promise := finds(guard, seed):
                return seed, promise
    raise LookupError(f"{seeds} show nothing")


def main(guards: Mapping[str, Guard]) -> None:
    """Print how many seeds it takes to miss each guard that the command line names."""
    most = int(sys.argv[1]) if len(sys.argv) > 1 else SEEDS
    for name, guard in guards.items():
        if len(sys.argv) < 3 or any(word in name for word in sys.argv[2:]):
            seed, promise = search(guard, range(most))
            print(json.dumps({"guard": name, "broken": promise, "seeds": seed + 1}), flush=True)


if __name__ == "__main__":
    main(GUARDS)
