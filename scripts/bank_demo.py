"""What `make run` does: `quorate up`, with a failover under a replicated bank at its start.

Usage: python scripts/bank_demo.py DIRECTORY
"""

from __future__ import annotations

import contextlib
import errno
import itertools
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import quorate
from examples import replicated_bank
from examples.replicated_bank import Bank
from quorate._platform.processes import OWN_GROUP
from quorate._platform.servers import check_can_listen
from quorate.cli.service.serve import endpoints_of, stop_signal, supervise
from quorate.service.admin.local_cluster_configs import prepare
from quorate.service.admin.supervisor import Supervisor
from quorate.service.config.addresses import address

TELLERS = 3
TRANSFERS = 100
"""How many transfers are made before the kill, without the killed replica, and after its
restart."""
TIMEOUT_S = 60


def choose_cluster(first: Path) -> Supervisor:
    """Resume the cluster in a directory, or create one there on free ports.

    An existing cluster keeps its ports. If one of them is taken, the next directory is tried.
    """
    directory = first
    numbers = itertools.count(2)
    while True:
        files = prepare(directory, nodes=0, port=0, protocol=None, signed=False, http=True)
        supervisor = Supervisor(directory, files)
        port = taken_port(supervisor)
        if port is None:
            return supervisor
        following = first.with_name(f"{first.name}-{next(numbers)}")
        print(f"Port {port} of the cluster in {directory.name} is taken. Using {following.name}.")
        directory = following


def taken_port(supervisor: Supervisor) -> int | None:
    """Return a port of the cluster on which a program already listens, if there is one."""
    for config in supervisor.configs:
        replica = config.replicas[config.node]
        listeners = (address(replica.peer), address(replica.client), config.http_listener())
        for host, port in filter(None, listeners):
            try:
                check_can_listen(host, port)
            except OSError as error:
                if error.errno == errno.EADDRINUSE:  # the supervisor explains other errors
                    return port
    return None


def demonstrate(supervisor: Supervisor) -> None:
    """Let the tellers work through a failover, and exit unless their copies are right."""
    endpoints = endpoints_of(supervisor)
    with contextlib.ExitStack() as stack:
        client = stack.enter_context(quorate.Client(endpoints, timeout=TIMEOUT_S))
        bank = stack.enter_context(client.replicated("bank", Bank))
        before = bank.read(lambda state: state)
        print(f"The bank has {describe(before)}.")
        tellers = [start_teller(endpoints, stack) for _ in range(TELLERS)]
        for teller in tellers:
            read_line(teller)
        print(f"{TELLERS} processes of examples/replicated_bank.py make transfers on their copies.")

        def await_transfers() -> None:
            goal = bank.read(lambda state: state.transfers) + TRANSFERS
            bank.wait_until(lambda state: state.transfers >= goal, wait=TIMEOUT_S)

        await_transfers()
        leader = supervisor.wait_for_leader()
        supervisor.kill(leader)
        print(f"Killed the leader, {leader}.")
        await_transfers()
        print(
            f"{supervisor.wait_for_leader()} leads now, and transfers go on. Restarting {leader}."
        )
        supervisor.spawn()
        await_transfers()

        reports = press_enter(tellers)
        copies = [Bank(**fields) for fields in press_enter(tellers)]
        for teller, copy in zip(tellers, copies, strict=True):
            print(f"  process {teller.pid}: {describe(copy)}")
            teller.wait()
    verify(before, reports, copies)
    print("All copies agree, and each acknowledged transfer was made exactly once.\n")


def verify(before: Bank, reports: list[dict[str, Any]], copies: list[Bank]) -> None:
    """Exit unless each copy is the initial bank, changed by what the tellers have counted."""
    expected = Bank(
        {
            account: balance + sum(report["moved"][account] for report in reports)
            for account, balance in before.balances.items()
        },
        before.transfers + sum(report["transfers"] for report in reports),
    )
    if any(copy != expected for copy in copies):
        sys.exit(f"Wrong: by the acknowledged transfers, each copy must have {describe(expected)}")


def describe(bank: Bank) -> str:
    balances = ", ".join(f"{account} {balance}" for account, balance in bank.balances.items())
    return f"{balances} after {bank.transfers:,} transfers"


def start_teller(endpoints: str, stack: contextlib.ExitStack) -> subprocess.Popen[str]:
    teller = subprocess.Popen(
        [sys.executable, replicated_bank.__file__],
        env=os.environ | {"QUORATE": endpoints},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        **OWN_GROUP,  # Ctrl-C stops the cluster after the demonstration, and not a teller in it
    )
    stack.enter_context(teller)
    stack.callback(teller.kill)
    return teller


def press_enter(tellers: list[subprocess.Popen[str]]) -> list[dict[str, Any]]:
    for teller in tellers:
        print(file=teller.stdin, flush=True)
    return [json.loads(read_line(teller)) for teller in tellers]


def read_line(teller: subprocess.Popen[str]) -> str:
    return teller.stdout.readline() or sys.exit(f"The teller in process {teller.pid} has failed.")


if __name__ == "__main__":
    sys.stdout.reconfigure(line_buffering=True)
    stopping = stop_signal()
    try:
        cluster = choose_cluster(Path(sys.argv[1]).absolute())
        print(f"Starting a cluster of {len(cluster.configs)} replicas.")
        supervise(cluster, stopping, demonstrate)
    except (quorate.QuorateError, TimeoutError) as error:
        sys.exit(f"quorate: {error}")
