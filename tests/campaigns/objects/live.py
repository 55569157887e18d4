"""Both layers in three real processes of two releases, while they and the store's leader fail.

This runs on each kind of store in turn. PBFT has a replica that corrupts its messages.

To run it: `PYTHONPATH=tests python -m campaigns.objects.live SECONDS [SEED]`.
"""

import asyncio
import contextlib
import itertools
import random
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from pathlib import Path
from typing import NamedTuple

import msgspec

from campaigns.live_faults import check_logs, check_processes, main
from campaigns.objects.oracle import Record, Subject, check
from campaigns.objects.program import JOURNAL_FILE, STOP_FILE
from campaigns.objects.workload import HISTORY_CHANGES
from quorate import AsyncClient, Client, LocalCluster
from quorate.cli.service.serve import ALLOW_BYZANTINE
from support.servers.etcd import Etcd
from support.servers.postgres import Postgres, role_url
from support.servers.process import Process, ProcessFault
from support.system.conformance.services import running
from support.system.workload.setting import Violated
from support.waiting import HANG_S, seconds_until

STORES = ("folder", "multi_paxos", "pbft", "postgres", "etcd")
PROGRAMS = 3
LASTS_S = (0.5, 2.0, 4.0)
CALLS_BETWEEN_FAULTS = 10
"""How many calls of each subject must return."""
FAULTY = {"n4": ("--adversary", "corruptor", ALLOW_BYZANTINE)}
KILL, PAUSE = ProcessFault.KILL, ProcessFault.PAUSE
FAULTS = [(KILL, None), (PAUSE, None), (None, KILL), (None, PAUSE), (PAUSE, KILL), (KILL, PAUSE)]
"""What happens to a program, and to the leader at the same time."""


class Store(NamedTuple):
    """A running store. A leader that is killed comes back at once."""

    where: str
    kill_leader: Callable[[], None]
    pause_leader: Callable[[], AbstractContextManager[object]]


@contextlib.contextmanager
def _started(name: str, directory: Path) -> Iterator[Store]:
    if name == "folder":
        with running(name, directory) as backend:
            find = backend.find_leader
            yield Store(backend.where, lambda: KILL.strike(find()), lambda: _stopped(find()))
    elif name == "postgres":
        with Postgres(max_connections=200) as server:
            url = role_url(server.create_role_database(), server.port)
            yield Store(url, server.outages(), lambda: _paused(server))
    elif name == "etcd":
        with Etcd(3) as etcd:
            yield Store(etcd.url, lambda: etcd.leader().restart(), lambda: _paused(etcd.leader()))
    else:
        options = FAULTY if name == "pbft" else None
        with LocalCluster(directory, port=0, protocol=name, options=options) as cluster:

            def kill_leader() -> None:
                cluster.crash(cluster.leader())
                cluster.start(wait=False)

            yield Store(
                str(cluster.cluster_file), kill_leader, lambda: cluster.pause(cluster.leader())
            )
            check_processes(cluster)


@contextlib.contextmanager
def _paused(process: Process) -> Iterator[None]:
    process.pause()
    try:
        yield
    finally:
        process.resume()


@contextlib.contextmanager
def _stopped(pid: int) -> Iterator[None]:
    PAUSE.strike(pid)
    try:
        yield
    finally:
        PAUSE.end(pid)


class Journal:
    """Reads the lines that the programs append."""

    def __init__(self, path: Path) -> None:
        self.records: list[Record] = []
        self.events = Counter[str]()
        self.calls = Counter[Subject]()
        self._path = path
        self._offset = 0
        path.touch()

    def read(self) -> None:
        """Add the lines that are new and complete."""
        data = self._path.read_bytes()
        start, self._offset = self._offset, data.rfind(b"\n") + 1
        for line in msgspec.json.Decoder(Record | str).decode_lines(data[start : self._offset]):
            if isinstance(line, str):
                self.events[line] += 1
            else:
                self.records.append(line)
                self.calls[line.subject] += line.name == "call" and line.result is not None

    def await_progress(self, programs: list[Process]) -> None:
        """Wait until more calls of each subject have returned. Raises Violated."""
        self.read()
        goal = self.calls + Counter(dict.fromkeys(Subject, CALLS_BETWEEN_FAULTS))

        def is_reached() -> bool:
            self.read()
            return self.calls >= goal

        if seconds_until(is_reached, HANG_S) is None:
            outputs = "\n".join(program.output[-2_000:] for program in programs)
            raise Violated("progress", f"missing calls: {goal - self.calls}\n{outputs}")


def run(directory: Path, name: str, seconds: float, seed: int) -> Counter[str]:
    """Cause faults for so long, and at least one of each kind. Returns counts. Raises Violated."""
    directory.mkdir(exist_ok=True)
    journal = Journal(directory / JOURNAL_FILE)
    with contextlib.ExitStack() as stack:
        store = stack.enter_context(_started(name, directory / "store"))
        if name != "etcd":
            with Client(store.where, timeout=HANG_S) as client:
                client.set_limits(history_changes=HISTORY_CHANGES)
        command = sys.executable, "-m", "campaigns.objects.program", store.where, str(directory)
        tests = Path(__file__).parents[2]
        programs = [
            stack.enter_context(
                Process([*command, str(number)], directory / f"program{number}.log", cwd=tests)
            )
            for number in range(PROGRAMS)
        ]
        counts = _strike(store, programs, journal, seconds, random.Random(seed))
        (directory / STOP_FILE).touch()
        for program in programs:
            if program.wait() != 0:
                raise Violated("crash", program.output[-2_000:])
        counts += asyncio.run(_judge(store.where, journal))
    check_logs(directory)
    return counts


def _strike(
    store: Store, programs: list[Process], journal: Journal, seconds: float, draw: random.Random
) -> Counter[str]:
    counts = Counter[str]()
    end_s = time.monotonic() + seconds
    for done, (of_program, of_leader) in enumerate(itertools.cycle(FAULTS)):
        journal.await_progress(programs)
        if done >= len(FAULTS) and time.monotonic() > end_s:
            break
        program = draw.choice(programs)
        with contextlib.ExitStack() as faults:
            if of_program is KILL:
                program.kill()
                faults.callback(program.start)
            elif of_program is PAUSE:
                faults.enter_context(_paused(program))
            if of_leader is KILL:
                store.kill_leader()
            elif of_leader is PAUSE:
                faults.enter_context(store.pause_leader())
            time.sleep(draw.choice(LASTS_S))
            if of_program and of_leader is KILL:
                journal.await_progress(programs)  # so that the program must load a snapshot
        victims = {"program": of_program, "leader": of_leader}
        counts.update(f"{victim} {fault}" for victim, fault in victims.items() if fault)
    return counts


async def _judge(where: str, journal: Journal) -> Counter[str]:
    journal.read()
    counts = journal.events.copy()
    async with AsyncClient(where, timeout=HANG_S) as client:
        for subject in Subject:
            counts += await check(client, subject, journal.records, time.monotonic_ns())
    return counts


if __name__ == "__main__":
    main(lambda directory, *rest: {name: run(directory / name, name, *rest) for name in STORES})
