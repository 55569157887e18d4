"""The commands: their modules and summaries, so that `--help` can list them without importing."""

from __future__ import annotations

import importlib
from typing import Any

SERVICE, MEMBERS = "quorate.cli.service.cluster", "quorate.cli.service.members"
LOCKS, DOCTOR = "quorate.cli.service.locks", "quorate.cli.service.doctor"
CLI, STUDIES = "quorate.cli", "quorate.workbench.studies"
COMMANDS: dict[str, dict[str, tuple[str, str]]] = {
    "Service": {
        "up": (f"{SERVICE}:up_command", "Run a cluster on this machine, until Ctrl-C."),
        "serve": (f"{SERVICE}:serve_command", "Run one replica until SIGTERM or Ctrl-C."),
        "status": (f"{SERVICE}:status_command", "Show the status of each replica."),
        "put": (f"{SERVICE}:put_command", "Set a key to a value."),
        "get": (f"{SERVICE}:get_command", "Print the value of a key."),
        "del": (f"{SERVICE}:del_command", "Remove a key."),
        "range": (f"{SERVICE}:range_command", "Print keys and values in key order."),
        "lock": ("quorate.cli.service.lock:lock_command", "Run a command while holding a lock."),
        "locks": (f"{LOCKS}:locks_command", "List locks, their holders, and who waits for them."),
        "watch": (f"{LOCKS}:watch_command", "Print each change to keys."),
        "doctor": (f"{DOCTOR}:doctor_command", "Find out what is wrong with a cluster."),
        "grow": (f"{CLI}.service.backup:grow_command", "Turn a folder into a cluster."),
        "backup": (f"{CLI}.service.backup:backup_command", "Copy a store into a new folder."),
        "member list": (f"{MEMBERS}:list_command", "List the members of a cluster."),
        "member add": (f"{MEMBERS}:add_command", "Add a node to a cluster."),
        "member remove": (f"{MEMBERS}:remove_command", "Remove a member."),
        "member lead": (f"{MEMBERS}:lead_command", "Let a member take over as leader."),
        "member replace": (f"{MEMBERS}:replace_command", "Rebuild a damaged member's data."),
    },
    "Workbench": {
        "protocols": (f"{CLI}.workbench.protocols:protocols", "List the protocols."),
        "show": (
            f"{CLI}.workbench.protocols:show",
            "Describe a protocol: messages, properties, cost.",
        ),
        "check": (f"{CLI}.workbench.check:check_command", "Explore every schedule of a protocol."),
        "simulate": (
            f"{CLI}.workbench.simulate:simulate_command",
            "Run a protocol under seeded faults.",
        ),
        "replay": (f"{CLI}.workbench.replay:replay_command", "Run a recorded trace again."),
        "check-history": (
            f"{CLI}.workbench.check_history:history_command",
            "Check a recorded history for linearizability or isolation.",
        ),
    },
    "Studies": {
        "lecture": (f"{STUDIES}.lecture.command:lecture_command", "Show claims of the lecture."),
        "flp": (f"{STUDIES}.flp.command:flp_command", "Show what a protocol gives up under FLP."),
        "impossible": (
            f"{STUDIES}.three_generals.command:impossible_command",
            "Show that no three can agree if one may lie.",
        ),
        "bench cost": (f"{STUDIES}.cost:cost_command", "Measure messages and forced writes."),
        "bench detectors": (
            f"{STUDIES}.detectors.command:detectors_command",
            "Compare the failure detectors.",
        ),
        "bench timeouts": (
            f"{STUDIES}.paxos_timeouts:timeouts_command",
            "Measure how timeouts slow Paxos down.",
        ),
        "bench uniformity": (
            f"{STUDIES}.uniformity_cost:uniformity_command",
            "Measure the cost of uniform delivery.",
        ),
    },
}
"""The function of each command, as module:function, and its summary, by group and name."""

EXTRAS = {
    "numpy": "lab",
    "scipy": "lab",
    "matplotlib": "lab",
    "cryptography": "byzantine",
    "dask": "dask",
    "distributed": "dask",
}
"""Optional packages, and the extra that installs each."""


def all_commands() -> dict[str, tuple[str, str]]:
    """Every command by its name."""
    return {name: entry for group in COMMANDS.values() for name, entry in group.items()}


def load(name: str) -> Any:
    """The command of that name, ready to run; only its own modules are imported."""
    import typer

    where, function = all_commands()[name][0].split(":")
    app = typer.Typer(
        add_completion=False,
        pretty_exceptions_enable=False,
        rich_markup_mode=None,
        context_settings={"help_option_names": ["-h", "--help"]},
    )
    app.command()(getattr(importlib.import_module(where), function))
    return typer.main.get_command(app)
