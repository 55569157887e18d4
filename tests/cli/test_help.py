"""Every `--help` has an example, and every example is a valid command line."""

import re
import shlex

import click

from quorate.cli.commands import GROUPS, all_commands, load, split_command
from support.cli.runner import Quorate
from support.meta.source import ROOT

PAGES = ["", *GROUPS, *all_commands()]


def examples_in(help_text: str) -> list[str]:
    section = re.search(r"^Examples?:\n((?:  .*\n)+)", help_text, re.MULTILINE)
    return [line.strip() for line in section[1].splitlines()] if section else []


def test_every_help_fits_80_columns_and_has_an_example_of_its_command(quorate: Quorate) -> None:
    offenders = []
    for page in PAGES:
        _, out, _ = quorate(*page.split(), "--help")
        examples = examples_in(out)
        if not examples or not all(each.startswith(f"quorate {page}") for each in examples):
            offenders.append(f"quorate {page} --help has these examples: {examples}")
        offenders += [f"{page}: {line}" for line in out.splitlines() if len(line) > 80]
    assert offenders == []


def test_every_example_parses(quorate: Quorate) -> None:
    offenders = []
    for page in PAGES:
        for example in examples_in(quorate(*page.split(), "--help")[1]):
            without_redirection = re.split(r" [<>]", example)[0]
            name, arguments = split_command(shlex.split(without_redirection)[1:])
            try:
                load(name).make_context(name, arguments)
            except click.ClickException as error:
                offenders.append(f"{example}: {error.format_message()}")
    assert offenders == []


def test_every_command_has_a_summary_and_a_description() -> None:
    commands = all_commands().items()
    assert [
        name for name, it in commands if not (it.summary.endswith(".") and load(name).help)
    ] == []


def test_the_first_screen_is_short_and_names_each_command_or_group_once(quorate: Quorate) -> None:
    _, out, _ = quorate("--help")
    assert len(out.splitlines()) <= 42
    _, summary, application, protocols, more, *_ = out.split("\n\n")
    assert f"**{' '.join(summary.split())}**" in (ROOT / "README.md").read_text()
    described = re.findall(r"^  (\S+)", f"{application}\n{protocols}", re.MULTILINE)
    named = re.findall(r"(?:(?<=\s\s)|(?<=, ))[a-z][a-z-]*", more)
    assert sorted(described + named) == sorted({name.split()[0] for name in all_commands()})


def test_the_help_describes_each_command_that_the_readme_uses(quorate: Quorate) -> None:
    """A user who has followed the README finds its commands with a summary, and not only named."""
    used = set(re.findall(r"(?:^|`)quorate ([a-z]+)", (ROOT / "README.md").read_text(), re.M))
    assert {"init", "bootstrap", "lecture"} <= used
    out = quorate("--help")[1]
    assert [name for name in used if all_commands()[name].summary not in out] == []


def test_checking_raft_points_to_the_example(quorate: Quorate) -> None:
    exit_code, _, error = quorate("check", "raft")
    assert exit_code == 254
    (example,) = re.findall(r"examples/\S+\.py", error)
    assert (ROOT / example).is_file()
