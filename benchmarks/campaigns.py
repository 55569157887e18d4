"""Runs many seeds of all protocols and mutants, and of the service; writes benchmarks/results/.

Usage: python -m benchmarks.campaigns [seeds] [walks] [traitors] [ablation] [simulated] [guards]
       [jobs] [postgres_seeds] [liars] [volumes] [deposed_leaders] [healthy_stores]

The exit code is 1 if a seed violates a property of code from which no guard was removed.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections import Counter
from itertools import pairwise, product
from typing import Any

from benchmarks.machine import describe_machine
from benchmarks.recording import Recording
from benchmarks.walks import correct_protocols, mutants
from quorate.protocols import names
from quorate.workbench.sim.parallel import executor_for

PROTOCOL_SEEDS = 2_000
WALKS = int(os.environ.get("QUORATE_WALKS", "10000"))
MUTANT_S = float(os.environ.get("QUORATE_MUTANT_SECONDS", "10"))
TRAITOR_SEEDS = 5_000
SERVICE_SEEDS = int(os.environ.get("QUORATE_SERVICE_SEEDS", "1000"))
"""How many seeds of the service run with one fault at a time; as many run with two."""
JOB_SEEDS = 1_000
POSTGRES_SEEDS = int(os.environ.get("QUORATE_POSTGRES_SEEDS", "1000"))
LIAR_SEEDS = os.environ.get("QUORATE_BYZANTINE_SEEDS", "0:2000")
"""The first seed of the service on PBFT, and the one after the last."""
LIAR_SEEDS_AT_ONCE = 500
LINES_SEEDS = 20
DEPOSED_LEADER_SEEDS = 300
HEALTHY_SEEDS = 500
VOLUME_SEEDS = ("Paxos", "wrong_volumes", 200), ("PBFT", "wrong_volumes_pbft", 60)


def simulate(*arguments: str) -> tuple[str, Any]:
    """Run `quorate simulate`; returns the command and the JSON that it prints."""
    words = ["quorate", "simulate", *arguments, "--keep-going", "--json"]
    words += ["--jobs", str(os.cpu_count() or 1)]
    ran = subprocess.run(
        [sys.executable, "-m", *words], stdout=subprocess.PIPE, text=True, check=False
    )
    if ran.returncode not in (0, 1, 2):
        raise SystemExit(f"{' '.join(words)} ended with {ran.returncode}")
    return " ".join(words), json.loads(ran.stdout)


def seeds() -> dict[str, Any]:
    """Seeds of each protocol."""
    rows = []
    for name in names():
        command, data = simulate(name, "--seeds", str(PROTOCOL_SEEDS), "--set", "unsafe_ms=5000")
        kept = ("protocol", "seeds", "steps", "deliveries", "cpu_seconds", "failures", "bounded")
        rows.append({key: data[key] for key in (*kept, "missed")} | {"command": command})
    return {"machine": describe_machine(), "rows": rows}


def walks() -> dict[str, Any]:
    """Walks of each protocol."""
    with executor_for(os.cpu_count() or 1) as executor:
        return correct_protocols(WALKS, executor)


def traitors() -> dict[str, Any]:
    """Seeds of PBFT, each with one replica that has a twin, or that changes messages."""
    rows = []
    for node, strategy in product(("r1", "r2", "r3", "r4"), ("twins", "mutator")):
        settings = ["--set", "operations=1", "--set", "unsafe_ms=600"]
        attack = ["--adversary", f"{node}={strategy}", "--seeds", str(TRAITOR_SEEDS), *settings]
        command, data = simulate("pbft", *attack)
        kept = ("seeds", "steps", "deliveries", "cpu_seconds", "failures", "bounded")
        rows.append(
            {"adversary": f"{node}={strategy}", "command": command}
            | {name: data[name] for name in kept}
        )
    return {"machine": describe_machine(), "rows": rows}


def ablation() -> dict[str, Any]:
    """How much processor time it takes to find each mutant, without walks and with them."""
    with executor_for(os.cpu_count() or 1) as executor:
        return mutants(MUTANT_S, executor)


def simulated() -> dict[str, Any]:
    """Seeds of the shipped service on simulated hosts, and the lines of it that run."""
    rows = []
    for at_once in (1, 2):
        parts = in_parts("tests/campaigns/seeded_faults.py", SERVICE_SEEDS, str(at_once))
        rows.append({"at_once": at_once} | added(parts))
    [lines] = beside_each_other([["tests/campaigns/lines.py", str(LINES_SEEDS)]])
    return {"machine": describe_machine(), "rows": rows, "lines": json.loads(lines)}


def volumes() -> dict[str, Any]:
    """Seeds in which an operator restarts replicas of Paxos and of PBFT on wrong volumes."""
    rows = [
        {"protocol": protocol} | added(in_parts(f"tests/campaigns/{name}.py", count))
        for protocol, name, count in VOLUME_SEEDS
    ]
    return {"machine": describe_machine(), "rows": rows}


def deposed_leaders() -> dict[str, Any]:
    """Seeds in which busy clients read from a leader that has been deposed without knowing."""
    row = added(in_parts("tests/campaigns/seeded_reads.py", DEPOSED_LEADER_SEEDS))
    return {"machine": describe_machine(), **row}


def healthy_stores() -> dict[str, Any]:
    """Seeds of a light load on an imperfect but healthy store, in which nothing may go wrong."""
    row = added(in_parts("tests/campaigns/seeded_healthy.py", HEALTHY_SEEDS))
    return {"machine": describe_machine(), **row}


def jobs() -> dict[str, Any]:
    """Seeds of a scheduled job under deployments and faults, and of each of its guards removed."""
    row = added(in_parts("tests/campaigns/seeded_jobs.py", JOB_SEEDS))
    [found] = beside_each_other([["tests/campaigns/job_guards.py"]])
    removed = [json.loads(line) for line in found.splitlines()]
    return {"machine": describe_machine(), **row, "guards": removed}


def postgres_seeds() -> dict[str, Any]:
    """Seeds of the store on a model of PostgreSQL's tables, half of them with lossy failovers."""
    row = added(in_parts("tests/campaigns/postgres/seeded.py", POSTGRES_SEEDS))
    return {"machine": describe_machine(), **row}


def liars(recording: Recording) -> dict[str, Any]:
    """Seeds of the shipped service on PBFT, each with a liar.

    The result is recorded as it grows. A range that begins where it ends continues it.
    """
    begin, end = map(int, LIAR_SEEDS.split(":"))
    if begin:
        result = recording.resume()
        if (recorded := result["rows"][0]["seeds"]) != begin:
            raise SystemExit(f"the recorded seeds end at {recorded}: begin there, or at 0")
    else:
        [found] = beside_each_other([["tests/campaigns/pbft_guards.py"]])
        removed = [json.loads(line) for line in found.splitlines()]
        result = {"machine": describe_machine(), "guards": removed, "rows": []}
    for first in range(begin, end, LIAR_SEEDS_AT_ONCE):
        count = min(LIAR_SEEDS_AT_ONCE, end - first)
        parts = in_parts("tests/campaigns/seeded_liars.py", count, first=first)
        result["rows"] = [added(result["rows"] + parts)]
        recording.save(result)
        print(f"the seeds below {first + count} are recorded", file=sys.stderr)
    return result


def failures_of(result: dict[str, Any]) -> list[Any]:
    """The seeds of a campaign in which a property was violated."""
    rows = result.get("rows", [result])
    return [failure for row in rows for failure in row.get("failures", ())]


def in_parts(script: str, count: int, *arguments: str, first: int = 0) -> list[dict[str, Any]]:
    """Run the seeds of a script on all cores; returns the result of each part."""
    parts = os.cpu_count() or 1
    bounds = [first + count * part // parts for part in range(parts + 1)]
    commands = [[script, str(low), str(end), *arguments] for low, end in pairwise(bounds)]
    return [json.loads(text) for text in beside_each_other(commands)]


def added(parts: list[dict[str, Any]]) -> dict[str, Any]:
    """The results of several parts of a campaign, added up in one row."""
    row: dict[str, Any] = {}
    for name, first in parts[0].items():
        if isinstance(first, dict):
            counts = sum((Counter(part[name]) for part in parts), start=Counter[str]())
            row[name] = dict(sorted(counts.items()))
        else:
            row[name] = sum((part[name] for part in parts[1:]), start=first)
    return row


def guards() -> dict[str, Any]:
    """How many seeds it takes to find that a guard of the service is missing."""
    [found] = beside_each_other([["tests/campaigns/guards.py"]])
    return {
        "machine": describe_machine(),
        "rows": [json.loads(line) for line in found.splitlines()],
    }


def beside_each_other(commands: list[list[str]]) -> list[str]:
    """Run scripts at the same time; returns what each prints."""
    paths = {"PYTHONPATH": os.pathsep.join(["src", "tests"])}
    processes = [
        subprocess.Popen(
            [sys.executable, *command], env=os.environ | paths, stdout=subprocess.PIPE, text=True
        )
        for command in commands
    ]
    printed = [process.communicate()[0] for process in processes]
    for command, process in zip(commands, processes, strict=True):
        if process.returncode:
            raise SystemExit(f"{' '.join(command)} ended with {process.returncode}")
    return printed


if __name__ == "__main__":
    made = {
        "seeds": seeds,
        "walks": walks,
        "simulated": simulated,
        "guards": guards,
        "jobs": jobs,
        "postgres_seeds": postgres_seeds,
        "liars": lambda: liars(recording),
        "volumes": volumes,
        "deposed_leaders": deposed_leaders,
        "healthy_stores": healthy_stores,
        "traitors": traitors,
        "ablation": ablation,
    }
    for name in sys.argv[1:] or made:
        recording = Recording(name)
        result = made[name]()
        recording.save(result)
        if failures := failures_of(result):
            raise SystemExit(f"{len(failures)} seeds have failed; see {recording.path}")
