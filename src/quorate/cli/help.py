"""The help texts of `quorate` itself and of its groups. click generates each command's help."""

from quorate._util import terminal
from quorate.cli.commands import FEATURED, GROUPS, SECTIONS, all_commands, format_examples

SUMMARY = "Consensus for Python programs: replicated objects, groups, locks and jobs."
OPTIONS = {
    "--version": "Print the version and exit.",
    "--debug": "Show the traceback of an unexpected error.",
    "-h, --help": "Show this message and exit.",
}
"""The options of `quorate` itself, for completion. The help has them in its usage line."""
EXAMPLES = [
    "quorate objects show tickets",
    "quorate init host1 host2 host3 --embedded",
    "quorate lecture paxos",
    "quorate check paxos --mutant ignores_votes",
]


def print_main_help() -> None:
    """Print `quorate --help`: the main commands with summaries, then the names of the others."""
    print("Usage: quorate [--version] [--debug] COMMAND [ARGUMENTS]\n")
    terminal.say(SUMMARY)
    print()
    summaries = GROUPS | {name: command.summary for name, command in all_commands().items()}
    for heading, names in FEATURED.items():
        terminal.section(f"{heading}:", {name: summaries[name] for name in names})
    terminal.section("More commands:", _other_commands())
    print(format_examples(EXAMPLES), end="\n\n")
    terminal.say(
        "Run quorate COMMAND --help for details. Exit codes: 0 success, 1 not found or "
        "property violated, 2 outcome unknown, 3 no leader, 254 invalid arguments, 255 "
        "crash (--debug shows the traceback)."
    )


def print_group_help(group: str) -> None:
    """List the commands of a group, such as `member`."""
    commands = {
        name: command for name, command in all_commands().items() if name.startswith(f"{group} ")
    }
    print(f"Usage: quorate {group} COMMAND [ARGUMENTS]\n")
    terminal.say(GROUPS[group])
    print()
    terminal.section("Commands:", {name: command.summary for name, command in commands.items()})
    print(format_examples([command.examples[0] for command in commands.values()]), end="\n\n")
    terminal.say(f"For more, see: quorate {group} COMMAND --help")


def _other_commands() -> dict[str, str]:
    """Return the names of the commands and groups that are not in `FEATURED`, by section."""
    featured = {name for names in FEATURED.values() for name in names}
    lines = {}
    for heading, commands in SECTIONS.items():
        first_words = dict.fromkeys(name.split()[0] for name in commands)
        others = [word for word in first_words if word not in featured]
        if others:
            lines[heading] = ", ".join(others)
    return lines
