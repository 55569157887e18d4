"""The help of `quorate` itself and of its groups. Typer writes that of each command."""

from __future__ import annotations

from quorate._util import terminal
from quorate.cli.commands import GROUPS, SECTIONS, all_commands, format_examples

OPTIONS = {
    "--version": "Print the version and exit.",
    "--debug": "Show the traceback of an unexpected error.",
    "-h, --help": "Show this message and exit.",
}
EXAMPLES = [
    "quorate put colour green",
    "quorate lock migrate -- python manage.py migrate",
    "quorate check paxos --mutant quorum_too_small",
]


def print_main_help() -> None:
    """List all commands."""
    print("Usage: quorate COMMAND [ARGUMENTS]\n")
    terminal.say("Agreement you can run, watch and prove.")
    print()
    _print_list("Options", OPTIONS)
    for heading, commands in SECTIONS.items():
        _print_list(heading, {name: command.summary for name, command in commands.items()})
    print(format_examples(EXAMPLES), end="\n\n")
    terminal.say("For more, see: quorate COMMAND --help")
    terminal.say(
        "Exit codes: 0 holds or done, 1 violated or not found, 2 unknown, 3 no leader, "
        "254 bad arguments, 255 crash. TIME is in seconds, or like 500ms, 30m, 12h or 90d."
    )


def print_group_help(group: str) -> None:
    """List the commands of a group, such as `member`."""
    commands = {name: each for name, each in all_commands().items() if name.startswith(f"{group} ")}
    print(f"Usage: quorate {group} COMMAND [ARGUMENTS]\n")
    terminal.say(GROUPS[group])
    print()
    _print_list("Commands", {name: command.summary for name, command in commands.items()})
    print(format_examples([command.examples[0] for command in commands.values()]), end="\n\n")
    terminal.say(f"For more, see: quorate {group} COMMAND --help")


def _print_list(heading: str, entries: dict[str, str]) -> None:
    print(f"{heading}:")
    for name, summary in entries.items():
        terminal.entry(name, summary, max(map(len, entries)))
    print()
