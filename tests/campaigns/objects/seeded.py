"""Both layers on simulated hosts, while programs of two releases and replicas fail, or one lies.

To find failing seeds: `PYTHONPATH=tests python -m campaigns.objects.seeded FROM TO`.
"""

import asyncio
import gc
import itertools
import random
import sys
from functools import partial
from typing import Any, NamedTuple
from unittest import mock

from campaigns.objects.oracle import Record, Subject, check
from campaigns.objects.workload import HISTORY_CHANGES, Program, small_scale
from campaigns.verdict import conclude, summary
from quorate import AsyncClient, OutcomeUnknown
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import (
    FieldRead,
    ObjectTransaction,
    write_footprint,
)
from quorate.recipes.objects.object_copy import ObjectCopy
from quorate.recipes.state_machines import log
from quorate.recipes.state_machines.follower import MachineFollower
from quorate.recipes.state_machines.head_reader import HeadReader
from quorate.server.etcd import kv
from support.recipes.simulated_stores import simulated_store
from support.simulator import FaultKind, World, run_seed
from support.system.liars import adversaries, forgery, reads, watches
from support.system.patches import Patch, nothing, patched
from support.system.simulated_pbft import NAMES, Liar
from support.system.workload.setting import Violated
from support.waiting import HANG_S

STORES = (
    "one replica",
    "paxos",
    "etcd's API",
    "one replica",
    "paxos",
    "pbft",
    "postgres",
)
"""Seeds take these and the subjects in turn. Through etcd's API, a retry has no session."""
LIARS = adversaries.LIARS | watches.LIARS | reads.LIARS
PROGRAMS = ("app1", "app2")
KINDS = (
    FaultKind.CRASH,
    FaultKind.POWER_LOSS,
    FaultKind.PAUSE,
    FaultKind.ISOLATION,
    FaultKind.ONE_WAY_PARTITION,
    FaultKind.CONNECTION_DROP,
    FaultKind.DELAY,
    FaultKind.SLOW_DISK,
)
DISK_KINDS = (FaultKind.POWER_LOSS, FaultKind.SLOW_DISK)
BUSY_S = 3.0
THINK_S = 0.35
LASTS_S = (0.1, 0.7, 2.0)
TIMEOUTS_S = (1.0, 3.0)
QUEUE_TIMEOUT_SHARE = 1 / 8
"""So small that a call of the queue has time for only a few round trips."""
LATENCY_S = 0.03
THREAD_S = 0.05
LOST_RESPONSE_SHARE = 0.5
"""The share of appends and deletions through etcd's API after which one program is disconnected."""
ENTRIES = b"/entries/"
"""The key of each log entry contains this text."""
HEAD = b"/log/head"
"""A deletion begins with the key that ends in this text."""
CONTROL_SHARE = 10
"""Each control runs one seed for this many."""

VALUE_BYTES = (200, 4000)
"""With the smaller limit, most transactions and snapshots have several parts."""


def _checking_only_what_is_written(may_commit: Any) -> Any:
    def patched_check(document: Document, writer: int, transaction: ObjectTransaction) -> bool:
        reads = dict(transaction.reads)
        for name, keys in write_footprint(transaction.writes).items():
            if keys is not None and reads[name].version is None:
                reads[name] = FieldRead(items={key: reads[name].items[key] for key in keys})
        return may_commit(document, writer, ObjectTransaction(0, reads, transaction.writes))

    return patched_check


def _skipped_while_paced(catch_up: Any) -> Any:
    async def patched_catch_up(copy: ObjectCopy) -> None:
        if not copy.follower.pacing.is_paced:
            await catch_up(copy)

    return patched_catch_up


def _joining_a_request_in_flight(_read: Any) -> Any:
    async def patched_read(reader: Any) -> Any:
        request = vars(reader).get("in_flight")
        if request is None or request.done():
            request = reader.in_flight = asyncio.create_task(reader._log.read_head())
        return await asyncio.shield(request)

    return patched_read


def _ignoring_ended_calls(confirm_reads: Any) -> Any:
    async def patched_confirm(committer: Committer, batch: Any) -> bool:
        is_confirmed = await confirm_reads(committer, batch)
        if not batch.transaction.writes:
            for call in [call for call in batch.outcomes if call.outcome.done()]:
                del batch.outcomes[call]
        return is_confirmed

    return patched_confirm


def _repeated_for_an_ended_call(commit: Any) -> Any:
    async def patched_commit(committer: Committer, batch: Any) -> bool:
        return await commit(committer, batch) and not batch.has_ended_call()

    return patched_commit


def _whatever_has_changed(delete: Any) -> Any:
    return lambda machine_log, origin, _, *fences: delete(machine_log, origin, 1 << 62, *fences)


def _retrying_a_lost_response(delete: Any) -> Any:
    async def patched_delete(*args: Any) -> bool:
        try:
            return await delete(*args)
        except OutcomeUnknown:
            return False

    return patched_delete


def _taking_time(in_thread: Any) -> Any:
    """Let other tasks run while a state is encoded or decoded, as they do beside a real thread."""

    async def slow(follower: MachineFollower, work: Any) -> Any:
        with follower.waiters.paused():
            await asyncio.sleep(random.uniform(0, 2 * THREAD_S))
        return await in_thread(follower, work)

    return slow


def _losing_responses(world: World, end_s: float, fill_txn: Any) -> Any:
    """Until `end_s`, sometimes reset a program's connections between a write and its response."""

    # A reset at a random time hardly ever makes a program retry an entry that is already in the
    # log. The other program stays connected, because only a watch shows that a key was put twice.
    async def respond(writer: Any, request: Any, *args: Any) -> Any:
        is_append = any(ENTRIES in operation.request_put.key for operation in request.success)
        is_deletion = any(it.request_delete_range.key.endswith(HEAD) for it in request.success)
        if (
            (is_append or is_deletion)
            and world.now < end_s
            and random.random() < LOST_RESPONSE_SHARE
        ):
            world.counts[FaultKind.CONNECTION_RESET.value] += 1
            world.link("app1", "n1").reset_connections()
        return await fill_txn(writer, request, *args)

    return respond


class Control(NamedTuple):
    """A guard that is removed, and a run in which nothing else stands in for that guard."""

    patch: Patch
    store: str
    subject: Subject
    think_s: float = THINK_S

    def run(self, seed: int) -> Any:
        """Run this control's scenario with the guard, unless the caller has removed it."""
        options = {"store": self.store, "subject": self.subject, "think_s": self.think_s}
        return run_seed(partial(scenario, **options), seed)

    def fails(self, seed: int) -> bool:
        """Check whether the oracle rejects this seed without the guard."""
        with patched(self.patch):
            run = self.run(seed)
        return isinstance(run.error, Violated)


CONTROLS = {
    "conflicts": Control((Document, "first_conflict", nothing), "one replica", Subject.BANK),
    "write skew": Control(
        (Document, "_may_commit", _checking_only_what_is_written), "one replica", Subject.BANK
    ),
    "stale reads": Control(
        (ObjectCopy, "catch_up", _skipped_while_paced), "one replica", Subject.LIST
    ),
    # A whole call and the start of a read must fit into the time of one response on its way.
    "shared reads": Control(
        (HeadReader, "read", _joining_a_request_in_flight), "one replica", Subject.MACHINE, 0.01
    ),
    "retries": Control(
        (
            log,
            "_absent",
            lambda absent: lambda key: absent(key + b"-never" if ENTRIES in key else key),
        ),
        "etcd's API",
        Subject.MACHINE,
    ),
    "ended calls": Control(
        (Committer, "_confirm_reads", _ignoring_ended_calls), "one replica", Subject.QUEUE
    ),
    "committed batches": Control(
        (Committer, "_commit", _repeated_for_an_ended_call), "one replica", Subject.QUEUE
    ),
    "deletions": Control(
        (log.MachineLog, "delete_if_unchanged", _whatever_has_changed), "one replica", Subject.ROOM
    ),
    "unknown deletions": Control(
        (log.MachineLog, "delete_if_unchanged", _retrying_a_lost_response),
        "etcd's API",
        Subject.ROOM,
    ),
}


async def scenario(
    world: World, store: str = "", subject: Subject | None = None, think_s: float = THINK_S
) -> int:
    """Run the programs under faults, and judge their history. Returns how many calls returned."""
    store = store or STORES[world.seed % len(STORES)]
    subject = subject or list(Subject)[world.seed % len(Subject)]
    world.counts.update([store, subject.value])
    liars = _liars(world) if store == "pbft" else {}
    records: list[Record] = []
    now = itertools.count().__next__

    def note_lie() -> None:
        world.counts["runs with a lie"] = 1

    with (
        small_scale(world.draw.choice(VALUE_BYTES), lambda event: world.counts.update([event])),
        patched((MachineFollower, "_in_thread", _taking_time)),
        mock.patch.object(forgery, "note_lie", note_lie),
        simulated_store(world, store, liars=liars) as (url, where, hosts, _),
    ):
        replicas = [host for host in hosts if host not in liars]
        async with AsyncClient(where, timeout=HANG_S) as client:
            await client.set_limits(history_changes=HISTORY_CHANGES)
        end_s = world.now + BUSY_S
        # Without latency, a fault would hardly ever strike between a request and its response.
        for name, replica in itertools.product(PROGRAMS, replicas):
            world.link(name, replica).delay(0, 2 * LATENCY_S)
        # The directory of tentative calls is on the real disk, which has no simulated faults.
        spared = DISK_KINDS if subject is Subject.TENTATIVE_BANK else ()
        kinds = [kind for kind in KINDS if kind not in spared]
        world.random_faults([*PROGRAMS, *replicas], BUSY_S, kinds, 0.5, LASTS_S)
        world.random_faults(replicas, BUSY_S, KINDS[:3], 2.0, LASTS_S[:2])
        if store == "etcd's API":
            world.random_faults(["app1", "n1"], BUSY_S, [FaultKind.CONNECTION_RESET], 0.5, [0.1])
        runs = []
        for name in PROGRAMS:
            host = world.host(name)
            program = Program(
                subject,
                is_new=name == PROGRAMS[-1],
                directory=lambda host=host: host.directory / "calls",
                now=now,
                record=records.append,
                think_s=think_s,
                should_stop=lambda: world.now > end_s,
                queue_timeout_share=QUEUE_TIMEOUT_SHARE,
            )
            runs.append(host.run(program.run, url, world.draw.choice(TIMEOUTS_S)))
        with patched((kv._ResponseWriter, "fill_txn", partial(_losing_responses, world, end_s))):
            await asyncio.gather(*runs)
        async with AsyncClient(where, timeout=HANG_S) as client:
            world.counts.update(await check(client, subject, records, now()))
    return world.counts["call"]


def _liars(world: World) -> dict[str, Liar]:
    """Choose the faulty replica of a PBFT cluster, and its lies."""
    faulty = world.draw.choice(("n1", *NAMES))
    return {faulty: list(LIARS.values())[world.seed // len(STORES) % len(LIARS)]}


def campaign(first: int, end: int) -> dict[str, Any]:
    """Run these seeds and the controls. Failures are also printed to standard error."""
    gc.freeze()  # each run ends with a collection
    results = summary(run_seed(scenario, seed) for seed in range(first, end))
    seeds = range(first, end, CONTROL_SHARE)
    blind = [name for name, control in CONTROLS.items() if not any(map(control.fails, seeds))]
    results["failures"] += [f"no seed fails in the control {name}" for name in blind]
    return results


if __name__ == "__main__":
    conclude(campaign(*map(int, sys.argv[1:3])))
