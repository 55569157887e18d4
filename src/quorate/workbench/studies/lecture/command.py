"""The command `quorate lecture`."""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from itertools import count
from typing import Annotated, Any

from quorate._util import terminal
from quorate._util.parameters import Argument, Json, Option
from quorate.errors import UsageError
from quorate.workbench import display
from quorate.workbench.studies.cap.command import Live, Plot, Runs, cap
from quorate.workbench.studies.lecture import Claim, Finding, claims, find_claim, verdict_of
from quorate.workbench.studies.lecture.outline import SYSTEMS, chapter_of

LINES_MAX = 48
"""The maximum number of lines of a diagram. The command that is printed with it shows the rest."""


def lecture_command(
    claim: Annotated[
        str | None,
        Argument(
            metavar="CLAIM",
            help="Name a claim to show its runs. Name a protocol or a system, such as flp, to "
            "check the claims about it. Pass cap to run the CAP experiment.",
        ),
    ] = None,
    listed: Annotated[bool, Option("--list", help="List the claims without running them.")] = False,
    run_all: Annotated[bool, Option("--all", help="Run all claims, which takes minutes.")] = False,
    live: Live = False,
    runs: Runs = None,
    plot: Plot = None,
    json: Json = False,
) -> int:
    """Check the claims of a university lecture on consensus and atomic commit by running them.

    Without arguments, this lists the lecture's systems, with one command for each.
    """
    if run_all and (listed or claim is not None):
        raise UsageError("--all cannot be combined with CLAIM or --list")
    if listed:
        if claim is not None:
            raise UsageError("--list cannot be combined with CLAIM")
        return _list(json)
    if claim == "cap":
        return cap(runs, live, plot, json)
    if live or runs or plot:
        raise UsageError("--live, --runs and --plot apply only to `quorate lecture cap`")
    if claim is None and not run_all:
        return _list_systems(json)

    about = claims() if claim is None else _claims_about(claim)
    chosen = about or (find_claim(claim or ""),)
    with terminal.ticker() as tick:
        rows = list(_run(chosen, bool(about), tick, json))

    failed = [row["name"] for row in rows if row["verdict"] != "holds"]
    if json:
        terminal.print_json(rows)
    elif about:
        what = f"These do not hold: {', '.join(failed)}" if failed else f"All {len(rows)} hold"
        print()
        terminal.say(f"{what}. To see the runs of one: quorate lecture CLAIM")
    return 1 if failed else 0


def _claims_about(name: str) -> tuple[Claim, ...]:
    """Return the claims about a protocol or a system, or none if `name` is that of a claim."""
    if any(claim.name == name for claim in claims()):
        return ()
    if about := tuple(claim for claim in claims() if name in claim.protocols):
        return about
    systems = {_words(title): system.subjects for title, system in SYSTEMS.items()}
    subjects = systems.get(_words(name), set())
    return tuple(claim for claim in claims() if subjects & {claim.section, *claim.protocols})


def _words(name: str) -> tuple[str, ...]:
    return tuple(re.split("[-_ ]", name.lower()))


def _run(
    chosen: tuple[Claim, ...], in_short: bool, tick: terminal.Ticker | None, quiet: bool
) -> Iterator[dict[str, Any]]:
    """Check claims one after the other, and report each."""
    chapter = ""
    for number, claim in enumerate(chosen, start=1):
        if tick:
            tick.show(f"{claim.name}: {number} of {len(chosen)}")
        found = claim.findings()
        if not quiet and in_short:
            if chapter_of(claim.section) != chapter:
                chapter = chapter_of(claim.section)
                print(f"\n{chapter}")
            _line(f"{_mark(verdict_of(found) == 'holds')} {claim.name}", claim)
            sys.stdout.flush()
        elif not quiet:
            _show(claim, found)
        yield _data(claim, found)


def _list_systems(json: bool) -> int:
    commands = {name: f"quorate lecture {system.introduction}" for name, system in SYSTEMS.items()}
    if json:
        terminal.print_json([{"system": name, "command": text} for name, text in commands.items()])
        return 0

    terminal.table(("system", "see it run"), list(commands.items()))
    print()
    terminal.say("To list all claims of the lecture, add --list. To run them, add --all.")
    return 0


def _list(json: bool) -> int:
    if json:
        terminal.print_json(
            [{"name": c.name, "section": c.section, "says": c.says} for c in claims()]
        )
        return 0

    section = ""
    for claim in claims():
        if claim.section != section:
            section = claim.section
            print(f"\n{section}")
        _line(claim.name, claim)
    return 0


def _mark(agrees: bool) -> str:
    return "✓" if agrees else "✗"


def _line(name: str, claim: Claim) -> None:
    print(f"  {name}")
    print(terminal.wrapped(f"      {claim.says}", "      "))


def _show(claim: Claim, findings: tuple[Finding, ...]) -> None:
    terminal.say(claim.says)
    print()
    terminal.entry("Lecture", claim.section, 9)
    terminal.entry("Paper", claim.source, 9)
    terminal.entry(
        "Code", ", ".join(f"quorate show {name} --source" for name in claim.protocols), 9
    )
    if claim.example:
        terminal.entry("Example", f"{claim.example}, on real systems", 9)
    terminal.entry("Verdict", verdict_of(findings), 9)
    if claim.no_run:
        terminal.entry("No run", claim.no_run, 9)

    runs = count(1)
    for finding in findings:
        print()
        print(terminal.wrapped(f"{_mark(finding.agrees)} {finding.what}", "  "))
        detail = f" ({finding.detail})" if finding.detail else ""
        print(terminal.wrapped(f"  {_result(finding)}{detail}", "  "))
        for row in finding.rows:
            print(f"    {row}")
        if finding.command:
            display.print_command(finding.command, "  $ ")

        if finding.trace is not None:
            display.print_command(f"quorate play --claim {claim.name}:{next(runs)}", "  $ ")
            if finding.caption:
                print(terminal.wrapped(f"    which opens {finding.caption}", "    "))
                if finding.trace.header.violated is None:
                    continue  # only an example, whose diagram would be long and show nothing amiss
            print()
            diagram = display.print_diagram(finding.trace, LINES_MAX)
            display.print_explanation(diagram, with_source=False)


def _result(finding: Finding) -> str:
    if not finding.agrees:
        return f"{finding.found}, not {finding.expected}"
    return f"{finding.found}, as expected" if finding.found == "violated" else finding.found


def _data(claim: Claim, findings: tuple[Finding, ...]) -> dict[str, Any]:
    return {
        "name": claim.name,
        "chapter": chapter_of(claim.section),
        "section": claim.section,
        "says": claim.says,
        "source": claim.source,
        "example": claim.example or None,
        "protocols": claim.protocols,
        "verdict": verdict_of(findings),
        "findings": [
            {
                "what": f.what,
                "expected": f.expected,
                "found": f.found,
                "detail": f.detail,
                "rows": f.rows,
                "command": f.command,
                "trace_length": len(f.trace.records) if f.trace else None,
            }
            for f in findings
        ],
    }
