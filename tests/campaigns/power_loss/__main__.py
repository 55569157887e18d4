"""Cuts the power under a folder, Paxos and PBFT, on ext4 and xfs: `make nightly PART=power-loss`.

The arguments are the number of cuts for each of these six combinations, and optionally a seed. The
control runs each combination with an fsync that does nothing, and must lose acknowledged writes.
"""

import contextlib
import itertools
import os
import random
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Literal

import msgspec
import psutil

from campaigns.power_loss.disks import TOOLS, Disk, tool
from campaigns.power_loss.ledger import Contents, Event, Ledger
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.store.config.files import Protocol
from support.system.embedded import bootstrap
from support.waiting import wait_until

Kind = Protocol | Literal["folder"]
REPLICAS: dict[Kind, int] = {"folder": 1, "multi_paxos": 3, "pbft": 4}
FILE_SYSTEMS = "ext4", "xfs"
CUTS_PER_STORE = 10
"""After this many cuts, a new store begins, because the first files of a store are at risk too."""
EVENTS_MAX = 800
CONTROL_RUNS_MAX = 10


class ProcessExited(Exception):
    """A replica or the program has exited by itself."""


class Store:
    """A store with one disk for each replica, and the program that uses it."""

    def __init__(self, root: Path, kind: Kind, file_system: str, *, is_control: bool) -> None:
        self._root = root
        self._is_control = is_control
        self._disks = [Disk(root / f"disk{n}", file_system) for n in range(REPLICAS[kind])]
        self._processes: list[subprocess.Popen[bytes]] = []
        self._output = root / "output"
        self.is_cluster = kind != "folder"
        self._needs_bootstrap = self.is_cluster
        if kind != "folder":
            self._files = prepare(root / "cluster", REPLICAS[kind], 7001, kind, signed=False)
            self._address = root / "cluster"
        else:
            self._files = []
            self._address = self._disks[0].path / "store"

    def _spawn(self, output: Path, *arguments: object, **variables: str) -> None:
        if self._is_control:
            variables["LD_PRELOAD"] = str(tool("libeatmydata.so"))
        with output.open("wb") as stdout, (self._root / "errors").open("ab") as stderr:
            command = [sys.executable, "-m", *map(str, arguments)]
            self._processes.append(
                subprocess.Popen(
                    command,
                    env=os.environ | variables,
                    stdin=subprocess.PIPE,
                    stdout=stdout,
                    stderr=stderr,
                )
            )

    def start(self, seed: float) -> Contents:
        """Start the replicas and the program, and return what the program has found."""
        for file, disk in zip(self._files, self._disks, strict=False):
            data = str(disk.path / "data")
            self._spawn(Path(os.devnull), "quorate.server", file, QUORATE_DIRECTORY=data)
        if self._needs_bootstrap:  # only once, because a cut must not lose the store's creation
            self._needs_bootstrap = False
            bootstrap(str(self._address))
        self._spawn(self._output, "campaigns.power_loss.program", self._address, seed)
        contents = msgspec.json.decode(wait_until(self._lines)[0], type=Contents)
        if self._is_control:  # so that the store loses writes, and not its very existence
            for disk in self._disks:
                disk.sync()
        return contents

    def wait_for_events(self, count: int) -> None:
        """Wait until the program has taken at least this many steps, however slowly."""
        while (seen := len(self._lines())) <= count:
            wait_until(lambda seen=seen: len(self._lines()) > seen)  # type: ignore[misc]

    def _lines(self) -> list[bytes]:
        self._check_running()
        return self._output.read_bytes().split(b"\n")[:-1]

    def _check_running(self) -> None:
        if any(process.poll() is not None for process in self._processes):
            raise ProcessExited((self._root / "errors").read_text())

    def cut_power(self) -> list[Event]:
        """Cut the power of all disks and processes at once. Return what the program has done."""
        self._check_running()
        # This process is PID 1 of its namespace, so the server of a folder is among its children.
        processes = psutil.Process().children(recursive=True)
        # Freeze first. A process that saw its disk fail could react, as none can without power.
        for process in processes:
            process.suspend()
        for disk in self._disks:
            disk.cut_power()
        for process in processes:
            process.kill()
        for child in self._processes:
            child.communicate()
        self._processes.clear()
        psutil.wait_procs(processes)
        for disk in self._disks:
            disk.unmount()
            disk.mount()
        return [msgspec.json.decode(line, type=Event) for line in self._lines()[1:]]

    def remove(self) -> None:
        """End the processes, and unmount the disks."""
        processes = psutil.Process().children(recursive=True)
        for process in processes:
            with contextlib.suppress(psutil.NoSuchProcess):
                process.kill()
        psutil.wait_procs(processes)
        for disk in self._disks:
            disk.unmount()


def run_cuts(
    kind: Kind, file_system: str, cuts: int, totals: Counter[str], *, is_control: bool = False
) -> list[str]:
    """Cut the power of a new store several times. Return the violations of the first bad cut."""
    with tempfile.TemporaryDirectory(dir=TOOLS.parent) as root, contextlib.ExitStack() as stack:
        store = Store(Path(root), kind, file_system, is_control=is_control)
        stack.callback(store.remove)
        contents = store.start(random.random())
        last_token, in_doubt = 0, {}
        for _ in range(cuts):
            store.wait_for_events(random.randrange(EVENTS_MAX))
            ledger = Ledger(
                contents, store.cut_power(), waits_for_releases=store.is_cluster, in_doubt=in_doubt
            )
            contents = store.start(random.random())
            in_doubt = ledger.in_doubt(contents)
            totals.update(
                cuts=1,
                writes=ledger.writes,
                locks=len(ledger.tokens),
            )
            violations = list(ledger.violations(contents))
            if any(token <= last_token for token in ledger.tokens):
                violations.append(f"a token up to {last_token} was issued again after a cut")
            if violations:
                return violations
            last_token = max([last_token, *ledger.tokens])
    return []


def run_control(kind: Kind, file_system: str) -> int:
    """How many keys lose an acknowledged write in one cut if fsync does nothing."""
    for _ in range(CONTROL_RUNS_MAX):  # some runs have no writers
        try:
            violations = run_cuts(kind, file_system, 1, Counter(), is_control=True)
        except ProcessExited:  # a replica has noticed that its log is shorter than it should be
            continue
        if lost := sum(violation.startswith("key/") for violation in violations):
            return lost
    sys.exit(f"{kind} on {file_system} lost nothing without fsync, so the cuts test nothing")


def main(cuts: int, seed: int | None = None) -> None:
    if os.getpid() != 1:
        sys.exit("this program needs namespaces of its own: run scripts/power-loss")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    seed = random.randrange(10**6) if seed is None else seed
    print(f"seed {seed}", file=sys.stderr)
    random.seed(seed)
    for kind, file_system in itertools.product(REPLICAS, FILE_SYSTEMS):
        totals = Counter[str]()
        while left := cuts - totals["cuts"]:
            if violations := run_cuts(kind, file_system, min(left, CUTS_PER_STORE), totals):
                sys.exit("\n".join([f"{kind} on {file_system}:", *violations]))
        lost = run_control(kind, file_system)
        print(f"{kind} on {file_system}: {dict(totals)}; the control lost {lost} keys", flush=True)


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
