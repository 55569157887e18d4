"""Runs many seeds of the protocols and of the service, on all cores.

    PYTHONPATH=tests python -m campaigns.many_seeds NAME...

A campaign fails if a seed violates a property. It also fails if an event that it is meant to test
has never occurred, because the seeds would then pass without showing anything.
"""

import argparse
import json
import os
import subprocess
import sys
from collections import Counter
from collections.abc import Iterable
from itertools import pairwise, product

from campaigns.seeded_liars import LIARS, LIED
from quorate.protocols import all_protocols, build_world, names
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.parallel import executor_for, spread
from quorate.workbench.sim.walk import is_walkable
from quorate.workbench.sim.walk_schedulers import take_walk
from support.simulator import FaultKind

CORES = os.cpu_count() or 1
PROTOCOL_SEEDS = 2_000
TRAITOR_SEEDS = 5_000
WALKS = int(os.environ.get("QUORATE_WALKS", "10000"))
SERVICE_SEEDS = int(os.environ.get("QUORATE_SERVICE_SEEDS", "1000"))
"""How many seeds of the service run with one fault at a time; as many run with two."""
POSTGRES_SEEDS = int(os.environ.get("QUORATE_POSTGRES_SEEDS", "1000"))
LIAR_SEEDS = range(*map(int, os.environ.get("QUORATE_BYZANTINE_SEEDS", "0:2000").split(":")))
"""The variable has the first seed of the service on PBFT, and the one after the last."""
LIED_MIN = 0.9
"""The share of seeds in which the faulty replica must lie. It needs an opportunity to do so."""
ENOUGH_SEEDS = 50
"""A shorter run may miss an event by chance, and is not blamed for that."""


def protocols() -> None:
    """Seeds of each protocol."""
    for name in names():
        simulate(name, "--seeds", str(PROTOCOL_SEEDS), "--set", "unsafe_ms=5000")


def traitors() -> None:
    """Seeds of PBFT, each with one replica that has a twin, or that changes messages."""
    settings = "--seeds", str(TRAITOR_SEEDS), "--set", "operations=1", "--set", "unsafe_ms=600"
    for node, strategy in product(("r1", "r2", "r3", "r4"), ("twins", "mutator")):
        simulate("pbft", "--adversary", f"{node}={strategy}", *settings)


def walks() -> None:
    """Walks of each protocol in its world "main", or in "small" if only that one allows walks."""
    tasks: list[Task] = []
    for protocol in all_protocols():
        worlds = (name for name in ("main", "small") if name in protocol.worlds)
        walkable = [name for name in worlds if is_walkable(build_world(protocol.name, name))]
        tasks += (Task(protocol=protocol.name, world=name) for name in walkable[:1])
    with executor_for(CORES) as executor:
        violations = [text for text in spread(_first_violation, tasks, executor) if text]
    if violations:
        sys.exit("\n".join(violations))
    print(f"{WALKS} walks of each of {len(tasks)} protocols passed")


def _first_violation(task: Task) -> str:
    world = task.build()
    for seed in range(WALKS):
        if violated := take_walk(world, seed, task.allowance(world)).violated:
            return f"walk {seed} of {task.protocol}, in the world {task.world}, violates {violated}"
    return ""


def paxos() -> None:
    """Seeds of the shipped service on simulated hosts, with one and with two faults at a time."""
    for at_once in ("1", "2"):
        run_seeds("seeded_faults", range(SERVICE_SEEDS), at_once, events=FaultKind)


def liars() -> None:
    """Seeds of the shipped service on PBFT, each with a liar, and of each of its guards removed."""
    run_together([["pbft_guards"]])
    events = (
        "view changes",
        "state transfers",
        "leases",
        "locks",
        "fast reads",
        "repeated operations",
    )
    counts = run_seeds("seeded_liars", LIAR_SEEDS, events=events)
    lied = sum(counts[LIED + name] for name in LIARS)
    if len(LIAR_SEEDS) >= ENOUGH_SEEDS and lied < LIED_MIN * len(LIAR_SEEDS):
        sys.exit(f"the faulty replica lied in only {lied} of {len(LIAR_SEEDS)} seeds")


def volumes() -> None:
    """Seeds in which an operator restarts replicas of Paxos and of PBFT on wrong volumes."""
    run_seeds("wrong_volumes", range(200), events=["WritesLost"])
    run_seeds("wrong_volumes_pbft", range(60), events=["WritesLost"])


def reads() -> None:
    """Seeds in which busy clients read from a leader that has been deposed without knowing."""
    events = "reads confirmed by clients", "reads confirmed by leaders"
    run_seeds("seeded_reads", range(300), events=events)


def healthy() -> None:
    """Seeds of a light load on an imperfect but healthy store, in which nothing may go wrong."""
    run_seeds("seeded_healthy", range(500), events=("Paxos", "one replica", "PBFT", "etcd's API"))


def jobs() -> None:
    """Seeds of a scheduled job under deployments and faults, and of each of its guards removed."""
    events = "done", "failed", "skipped", "trigger", "rollback", "call killed", "call interrupted"
    retries = "retry", "give up", "retry after", "responses lost"
    run_seeds("seeded_jobs", range(1_000), events=(*events, *retries))
    run_together([["job_guards"]])


def postgres() -> None:
    """Seeds of the store on a model of PostgreSQL's tables, half of them with lossy failovers."""
    run_seeds("postgres.seeded", range(POSTGRES_SEEDS))


def simulate(*arguments: str) -> None:
    """Run `quorate simulate`, and exit if a seed violates a property."""
    words = ["quorate", "simulate", *arguments, "--keep-going", "--jobs", str(CORES)]
    command = [sys.executable, "-m", *words, "--json"]
    ran = subprocess.run(command, stdout=subprocess.PIPE, check=False)
    # The status 2 means that a seed has reached a bound, which violates nothing.
    if ran.returncode not in (0, 2) or json.loads(ran.stdout)["failures"]:
        sys.exit(f"failed: {' '.join(words)}")
    print(f"passed: {' '.join(words)}", flush=True)


def run_seeds(
    module: str, seeds: range, *arguments: str, events: Iterable[str] = ()
) -> Counter[str]:
    """Run seeds of a campaign on all cores, and return how often each event has occurred.

    Exits if a seed fails, or if one of `events` has never occurred.
    """
    bounds = [seeds.start + len(seeds) * part // CORES for part in range(CORES + 1)]
    commands = [[module, str(first), str(end), *arguments] for first, end in pairwise(bounds)]
    counts = Counter[str]()
    for printed in run_together(commands):
        counts.update(json.loads(printed)["counts"])
    missing = [str(event) for event in events if not counts[event]]
    if missing and len(seeds) >= ENOUGH_SEEDS:
        sys.exit(f"{module}: no seed had these events: {', '.join(missing)}")
    print(f"{module}: {len(seeds)} seeds passed", flush=True)
    return counts


def run_together(commands: list[list[str]]) -> list[str]:
    """Run modules of this package at once, and return what each prints. Exits if one fails."""
    processes = [
        subprocess.Popen(
            [sys.executable, "-m", f"campaigns.{module}", *arguments],
            stdout=subprocess.PIPE,
            text=True,
        )
        for module, *arguments in commands
    ]
    printed = [process.communicate()[0] for process in processes]
    for command, process in zip(commands, processes, strict=True):
        if process.returncode:
            sys.exit(f"failed: python -m campaigns.{' '.join(command)}")
    return printed


CAMPAIGNS = {
    campaign.__name__: campaign
    for campaign in (
        *(protocols, walks, traitors),
        *(paxos, liars, volumes, reads, healthy, jobs, postgres),
    )
}

if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m campaigns.many_seeds")
    parser.add_argument("names", nargs="+", choices=CAMPAIGNS)
    for name in parser.parse_args().names:
        CAMPAIGNS[name]()
