"""Compares the checker with TLC and Stateright: processor time and memory, as JSON.

Usage: python -m benchmarks.specifications --tlc COMMAND --examples DIR --stateright DIR
       [--only FILE ...]

COMMAND runs TLC, for example "java -XX:+UseParallelGC -cp tla2tools.jar tlc2.TLC". The first DIR is
a clone of tlaplus/Examples, the second the folder of Stateright's examples, built by `cargo build
--release --examples`. Each search has a process of its own and one worker. All checkers must find
the same number of states. A summary goes to stderr. `--only` names files of the gallery.
To record the result, put `python -m benchmarks.recording specifications` before the command.
"""

import argparse
import compileall
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks.machine import describe_machine
from quorate._util import terminal

GALLERY = Path(__file__).parents[1] / "examples" / "gallery"


class Model(NamedTuple):
    """A specification of the gallery with its settings, and the same model for other checkers: a
    module and configuration for TLC, and arguments for Stateright. Either may be absent."""

    name: str
    settings: tuple[str, ...] = ()
    module: str = ""
    config: str = ""
    stateright: tuple[str, ...] = ()


def two_phase(n: int, tlc: bool) -> Model:
    """Two-phase commit with `n` participants."""
    participants = ", ".join(f"r{i}" for i in range(n))
    return Model(
        "two_phase_commit.py",
        (f"participants={n}",),
        "transaction_commit/TwoPhase" if tlc else "",
        f"CONSTANT RM = {{{participants}}}\nINIT TPInit\nNEXT TPNext\nINVARIANT TPTypeOK",
        ("2pc", "check", str(n)),
    )


def natural_paxos(ballots: int) -> Model:
    """Paxos in the natural style, in which actions loop over the set of messages."""
    return Model(
        "paxos_natural.py",
        (f"ballots={ballots}",),
        "PaxosHowToWinATuringAward/MCPaxos",
        f"CONSTANTS MaxBallot = {ballots - 1} a1 = a1 a2 = a2 a3 = a3 v1 = v1 v2 = v2 None = None\n"
        "Acceptor = {a1, a2, a3} Value = {v1, v2} Quorum = {{a1, a2}, {a1, a3}, {a2, a3}}\n"
        "Ballot <- def_ov_1560336937634609000\nINIT Init\nNEXT Next\nINVARIANT TypeOK",
    )


MODELS = (
    two_phase(7, tlc=True),
    two_phase(8, tlc=True),
    two_phase(9, tlc=False),
    two_phase(10, tlc=False),
    Model(
        "teaching_concurrency.py:Regular",
        ("n=8",),
        "TeachingConcurrency/SimpleRegular",
        "CONSTANT N = 8\nINIT Init\nNEXT Next\nINVARIANT PCorrect",
    ),
    Model(
        "lamport_mutex.py",
        (),
        "lamport_mutex/MCLamportMutex",
        "CONSTANTS N = 3 MaxNat = 7 maxClock = 6 Nat <- NatOverride\nINIT Init\nNEXT Next\n"
        "INVARIANT Mutex\nCONSTRAINT ClockConstraint",
    ),
    Model(
        "paxos_commit.py",
        (),
        "transaction_commit/PaxosCommit",
        "CONSTANTS RM = {r1, r2} Acceptor = {a1, a2, a3} Ballot = {0, 1}\n"
        "Majority = {{a1, a2}, {a1, a3}, {a2, a3}}\nINIT PCInit\nNEXT PCNext\nINVARIANT PCTypeOK",
    ),
    natural_paxos(2),
    natural_paxos(3),
)


PROOF_MODULES = {
    "TLAPS": "PTL == TRUE\nZ3 == TRUE",
    "FiniteSetTheorems": "FS_EmptySet == TRUE\nFS_Singleton == TRUE",
}
"""Replace modules of the proof system that some specifications extend, but TLC does not have."""


def measured(command: list[str], count: str, cwd: Path | None = None) -> dict[str, Any]:
    """Processor time and memory of a command. `count` matches the number of states it prints."""
    with tempfile.TemporaryFile("w+") as output:
        process = subprocess.Popen(command, stdout=output, stderr=subprocess.STDOUT, cwd=cwd)
        _, _, used = os.wait4(process.pid, 0)
        output.seek(0)
        text = output.read()
    found = re.findall(count, text)
    if not found:
        sys.exit(f"{shlex.join(command)} printed no number of states:\n{text[-2000:]}")
    return {
        "states": int(found[-1].replace(",", "")),
        "cpu_s": round(used.ru_utime + used.ru_stime, 2),
        "peak_mb": used.ru_maxrss // 1_000,
    }


def quorate(model: Model) -> dict[str, Any]:
    """Check a model with Quorate."""
    settings = [word for setting in model.settings for word in ("--set", setting)]
    command = [sys.executable, "-m", "quorate", "check", str(GALLERY / model.name), *settings]
    command += ["--states-max", "100000000", "--memory-max", "0"]
    return measured(command, r"([\d,]+) distinct states")


def tlc(model: Model, command: str, examples: Path) -> dict[str, Any]:
    """Check a model with TLC."""
    module = examples / "specifications" / f"{model.module}.tla"
    with tempfile.TemporaryDirectory() as scratch:
        config = Path(scratch) / "model.cfg"
        config.write_text(model.config)
        for name, text in PROOF_MODULES.items():
            (Path(scratch) / f"{name}.tla").write_text(f"---- MODULE {name} ----\n{text}\n====\n")
        os.environ["JAVA_TOOL_OPTIONS"] = f"-DTLA-Library={scratch}"
        options = ["-workers", "1", "-deadlock", "-metadir", scratch, "-config", str(config)]
        words = [*shlex.split(command), *options, module.name]
        return measured(words, r"([\d,]+) distinct states found", module.parent)


def main() -> None:
    """Measure every model with every checker that is given."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tlc")
    parser.add_argument("--examples", type=Path)
    parser.add_argument("--stateright", type=Path)
    parser.add_argument("--only", nargs="+", metavar="FILE")
    given = parser.parse_args()
    compileall.compile_dir(Path(terminal.__file__).parent, quiet=1)  # as pip does when it installs
    if hasattr(os, "sched_setaffinity"):
        os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})  # one core for each
    rows = []
    for model in MODELS:
        if given.only and model.name not in given.only:
            continue
        row: dict[str, Any] = {"model": " ".join((model.name, *model.settings))}
        row["quorate"] = quorate(model)
        if given.tlc and model.module:
            row["tlc"] = tlc(model, given.tlc, given.examples.resolve())
        if given.stateright and model.stateright:
            program, *words = model.stateright
            path = str(given.stateright.resolve() / program)
            row["stateright"] = measured([path, *words], r"unique=(\d+)")
        counts = {row[name]["states"] for name in ("quorate", "tlc", "stateright") if name in row}
        if len(counts) > 1:
            sys.exit(f"{row['model']}: different numbers of states: {row}")
        rows.append(row)
        shown = (f"{k} {v['cpu_s']} s {v['peak_mb']} MB" for k, v in row.items() if k != "model")
        print(row["model"], f"{counts.pop():,} states:", ", ".join(shown), file=sys.stderr)
    note = "All in one run of `benchmarks/specifications.py`."
    print(json.dumps({"machine": describe_machine(), "note": note, "rows": rows}, indent=2))


if __name__ == "__main__":
    main()
