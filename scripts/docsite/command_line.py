"""The reference of the command line: the help of each command, with shared options printed once."""

from collections import Counter
from collections.abc import Container

import click

from docsite.markup import block, fill
from quorate.cli.commands import SECTIONS, all_commands, load

PAGE = "reference/cli.md"
WIDTH = 78
"""The width of the help on a terminal of 80 columns."""
SHARED_BY_MIN = 3
"""The number of commands that must describe an option alike for it to count as shared."""

Option = tuple[str, str]
"""How an option is written, and its description with its default."""


def page() -> str:
    """Render the page."""
    contexts = {name: _context(name) for name in all_commands()}
    shared = shared_options(list(contexts.values()))
    parts = []
    for group, commands in SECTIONS.items():
        parts.append(f"## {group}\n")
        for name in commands:
            parts += [f"### quorate {name}\n", describe(contexts[name], shared)]

    formatter = click.HelpFormatter(width=WIDTH)
    formatter.write_dl(shared)
    return fill(PAGE, shared=block(formatter.getvalue()), commands="\n".join(parts))


def shared_options(contexts: list[click.Context]) -> list[Option]:
    """List the options that several commands describe in the same words, with the same default.

    Commands refer to a shared option by its name alone. So of several options with one name, such
    as `--timeout` with different defaults, only the most common one is shared.
    """
    counts = Counter(option for context in contexts for option in _options(context).values())
    by_name: dict[str, Option] = {}
    for option, count in counts.most_common():
        if count >= SHARED_BY_MIN:
            by_name.setdefault(_name(option), option)
    return sorted(by_name.values())


def describe(context: click.Context, shared: Container[Option]) -> str:
    """Render the help of a command, and remove its shared options from it to name them below."""
    names = []
    for parameter, option in _options(context).items():
        if option in shared:
            parameter.hidden = True
            names.append(f"`{_name(option)}`")
    context.command.add_help_option = False
    text = block(context.get_help())
    return f"{text}\n[Shared options](#shared-options): {', '.join(names)}\n" if names else text


def _context(name: str) -> click.Context:
    return click.Context(load(name), info_name=f"quorate {name}", terminal_width=WIDTH)


def _options(context: click.Context) -> dict[click.Option, Option]:
    return {
        parameter: option
        for parameter in context.command.params
        if isinstance(parameter, click.Option) and (option := parameter.get_help_record(context))
    }


def _name(option: Option) -> str:
    return next(word for word in option[0].split() if word.startswith("--"))
