"""Workers in real processes, while they are killed, paused, stopped and replaced by other versions.

Each scheduled time must get exactly one outcome, a run is done only if a call has completed, no
attempt starts twice, and all jobs get going again after the last fault. No check depends on the
speed of the machine.

To run it on a folder, PostgreSQL and a cluster, each for some seconds:
`PYTHONPATH=tests python -m campaigns.live_jobs SECONDS [SEED]`.
"""

import contextlib
import json
import random
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path

import quorate
from quorate import RunOutcome, RunRecord
from support.recipes.jobs.office import assert_one_outcome_each
from support.servers.postgres import Postgres
from support.waiting import HANG_S, wait_until

JOBS = [f"job-{number}" for number in range(6)]
PERIOD_S = 2
TTL_S = 3
WORKERS = 3
PROGRAM = f"""
import faulthandler, os, sys, time, quorate

faulthandler.enable()
client = quorate.Client(sys.argv[1], timeout={HANG_S})

def job(run):
    os.write(1, f"start {{run.id}} {{run.token}}\\n".encode())
    time.sleep(0.3)
    os.write(1, f"end {{run.id}} {{run.token}}\\n".encode())

attempts = int(sys.argv[2])
for name in {JOBS}:
    client.every({PERIOD_S}, name=name, ttl={TTL_S}, jitter={PERIOD_S}, attempts=attempts)(job)
client.run(grace=0.1)
"""


class LiveFleet:
    """The processes, and the records that their jobs have had so far."""

    def __init__(self, store: str, folder: Path, client: quorate.Client) -> None:
        self.records: dict[str, dict[str, RunRecord]] = {name: {} for name in JOBS}
        self.calls, self.log = folder / "calls", folder / "log"
        self._store = store
        self._client = client
        self._attempts = 3  # a new version has another number
        self.processes = [self._start() for _ in range(WORKERS)]

    def _start(self) -> subprocess.Popen[bytes]:
        command = [sys.executable, "-c", PROGRAM, self._store, str(self._attempts)]
        with self.calls.open("a") as calls, self.log.open("a") as log:
            return subprocess.Popen(command, stdout=calls, stderr=log)

    def _replace(self, index: int, number: signal.Signals) -> None:
        process = self.processes[index]
        process.send_signal(number)
        try:
            process.wait(HANG_S)
        except subprocess.TimeoutExpired:
            process.send_signal(signal.SIGABRT)  # faulthandler logs the stacks of all threads
            process.wait()
            raise AssertionError(f"a worker did not exit:\n{self.log.read_text()}") from None
        self.processes[index] = self._start()

    def kill(self, index: int) -> None:
        self._replace(index, signal.SIGKILL)

    def pause(self, index: int) -> None:
        self.processes[index].send_signal(signal.SIGSTOP)
        time.sleep(TTL_S + 1)
        self.processes[index].send_signal(signal.SIGCONT)

    def deploy(self, index: int) -> None:
        """Replace one worker by a new version. A later fault may roll that back, or go on."""
        self._attempts = 7 - self._attempts
        self._replace(index, signal.SIGTERM)

    def are_done_after(self, moment: float) -> bool:
        """Collect the records, and tell whether each job has done a run that was due later."""
        for name, records in self.records.items():
            with contextlib.suppress(quorate.UsageError):  # the job does not exist yet
                records.update((it.id, it) for it in self._client.jobs.runs(name) if it.count)
        return all(
            any(it.outcome is RunOutcome.DONE and it.scheduled.timestamp() > moment for it in each)
            for each in map(dict.values, self.records.values())
        )

    def check(self) -> Counter[str]:
        """Raise AssertionError unless the promises were kept. Returns counts of the outcomes."""
        calls = Counter(tuple(line.split()) for line in self.calls.read_text().splitlines())
        assert set(calls.values()) == {1}, "an attempt has started twice"
        ended = {call[1] for call in calls if call[0] == "end"}
        outcomes = Counter[str]()
        for records in self.records.values():
            # A run that is being retried ends after the times that were skipped behind it.
            done = max(it.scheduled for it in records.values() if it.outcome is RunOutcome.DONE)
            assert_one_outcome_each(
                [it for it in records.values() if it.scheduled <= done], PERIOD_S
            )
            for record in records.values():
                assert record.outcome is not RunOutcome.DONE or record.id in ended, record
                outcomes[record.outcome.value] += record.count
        assert "Traceback" not in self.log.read_text(), self.log.read_text()
        return outcomes


def run(
    store: str, folder: Path, faults: Iterator[str], seed: int, outage: Callable[[], None]
) -> dict[str, int]:
    """Strike a fleet with faults, of which "outage" strikes the store. Returns counts."""
    draw = random.Random(seed)
    counts = Counter[str]()
    with quorate.Client(store, timeout=HANG_S) as client:
        fleet = LiveFleet(store, folder, client)
        try:
            wait_until(lambda: fleet.are_done_after(0))
            for fault in faults:
                counts[fault] += 1
                outage() if fault == "outage" else getattr(fleet, fault)(draw.randrange(WORKERS))
                time.sleep(draw.uniform(0, 1))
                fleet.are_done_after(0)
            calm = time.time()
            wait_until(lambda: fleet.are_done_after(calm))
        finally:
            for process in fleet.processes:
                process.kill()
                process.wait()
    return dict(counts + fleet.check())


def random_faults(kinds: Sequence[str], seconds: float, seed: int) -> Iterator[str]:
    draw, end = random.Random(seed), time.monotonic() + seconds
    while time.monotonic() < end:
        yield draw.choice(kinds)
        time.sleep(draw.uniform(0, 3))


def restart_leader(cluster: quorate.LocalCluster) -> None:
    cluster.crash("leader")
    cluster.start()


def main(seconds: float, seed: int) -> None:
    kinds = ["kill", "pause", "deploy", "deploy"]
    for kind in "folder", "PostgreSQL", "cluster":
        with contextlib.ExitStack() as stack:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            store, outage = str(folder / "store"), None
            if kind == "PostgreSQL":
                server = stack.enter_context(Postgres())
                store, outage = server.create_database().url(), server.outages()
            elif kind == "cluster":
                cluster = stack.enter_context(quorate.LocalCluster(store, port=0))
                store, outage = cluster.connection_string, partial(restart_leader, cluster)
            faults = random_faults(kinds + ["outage"] * bool(outage), seconds, seed)
            counts = run(store, folder, faults, seed, outage or (lambda: None))
            print(json.dumps({"store": kind, "seed": seed, **counts}), flush=True)


if __name__ == "__main__":
    main(float(sys.argv[1]), int(sys.argv[2]) if sys.argv[2:] else random.randrange(10**6))
