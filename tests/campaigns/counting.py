"""Processes that count in a folder, while the process that serves it is killed or paused:

PYTHONPATH=tests python -m campaigns.counting kill|pause|blink ROUNDS DIRECTORY
"""

import itertools
import os
import random
import sys
import time
from collections import Counter
from pathlib import Path

from quorate._platform.file_locks import holder
from quorate.client.blocking.client import Client
from quorate.store.api.folder_layout import HEALTH_SOCKET, SOCKET
from support.servers.process import Process, ProcessFault
from support.waiting import HANG_S, seconds_until, wait_until


def count(folder: str, log: str) -> None:
    """Count until killed, and log each acknowledged number."""
    written = os.open(log, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    client = Client(folder, timeout=HANG_S)
    while True:
        number = client.update("n", lambda n: n + 1, default=0)
        os.write(written, f"{number} {time.monotonic()}\n".encode())


def server_of(folder: Path) -> int:
    """The process that serves a folder or is about to, or 0 if there is none."""
    if not (folder / "lock").exists():
        return 0
    with (folder / "lock").open("r+") as lock:
        return holder(lock.fileno())


def stop_server(folder: Path, timeout_s: float) -> None:
    """Make the server of a folder stop cleanly, and wait for that up to `timeout_s` seconds."""
    for name in (SOCKET, HEALTH_SOCKET):  # the server notices this within a second
        (folder / name).unlink(missing_ok=True)
    seconds_until(lambda: server_of(folder) <= 0, timeout_s)


class Workers:
    """Processes that count in the same folder."""

    def __init__(self, home: Path, count: int = 4) -> None:
        self.home = home.absolute()
        self.folder = self.home / "folder"
        self.running: list[Process] = []
        self._started = 0
        for _ in range(count):
            self.start()

    def start(self) -> None:
        """Start one more."""
        self._started += 1
        log = self.home / f"{self._started}.log"
        command = [sys.executable, "-m", "campaigns.counting", str(self.folder), str(log)]
        self.running.append(
            Process(command, log.with_suffix(".out"), cwd=Path(__file__).parents[1])
        )
        self.running[-1].start()

    def replace(self) -> None:
        """Kill the oldest process, and start another in its place."""
        self.running.pop(0).kill()
        self.start()

    def stop(self) -> None:
        """Kill them all."""
        for worker in self.running:
            worker.kill()

    def strike(self, fault: ProcessFault) -> None:
        """Kill or pause the process that serves the folder, and wait until counting resumes."""
        server = wait_until(lambda: server_of(self.folder))
        fault.strike(server)
        if fault is ProcessFault.BLINK:
            time.sleep(random.uniform(0.5, 3))
            fault.end(server)
        self.wait_for_more()

    def acknowledged(self) -> list[tuple[int, float]]:
        """Each acknowledged number, and when it was acknowledged."""
        logs = self.home.glob("*.log")
        lines = [line.split() for log in logs for line in log.read_text().splitlines()]
        return sorted((int(number), float(at)) for number, at in lines)

    def wait_for_more(self) -> None:
        """Wait until counting has resumed."""
        before = len(self.acknowledged())
        wait_until(lambda: len(self.acknowledged()) >= before + 20)

    def judge(self) -> int:
        """Check that no acknowledged number was lost or counted twice. Returns how many there
        are."""
        numbers = Counter(number for number, _ in self.acknowledged())
        with Client(self.folder, timeout=HANG_S) as client:
            final = client.update("n", lambda n: n + 1, default=0) - 1
        assert max(numbers.values()) == 1, "a number was acknowledged twice"
        assert max(numbers) <= final, "acknowledged numbers were lost"
        assert final - len(numbers) <= self._started, "something was counted again"
        return final


def main(fault: ProcessFault, rounds: int, home: Path) -> None:
    """Print how long no process could count."""
    workers = Workers(home)
    workers.wait_for_more()
    hits = []
    for _ in range(rounds):
        hits.append(time.monotonic())
        workers.strike(fault)
        time.sleep(1)
    workers.stop()
    times = sorted(at for _, at in workers.acknowledged())
    gaps = []
    for hit in hits:
        near = [hit, *(at for at in times if hit < at)][:10]
        gaps.append(max(after - before for before, after in itertools.pairwise(near)))
    print(f"{workers.judge()} counted; longest gaps: {' '.join(f'{g:.2f}' for g in sorted(gaps))}")


if __name__ == "__main__":
    if len(sys.argv) == 3:
        count(*sys.argv[1:])
    else:
        main(ProcessFault(sys.argv[1]), int(sys.argv[2]), Path(sys.argv[3]))
