"""The command `quorate lecture`."""

import sys
from collections.abc import Iterator
from difflib import SequenceMatcher
from itertools import count
from typing import Annotated, Any

from quorate._util import progress_display, terminal
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.workbench.lecture_cap import Live, Plot, Runs, cap
from quorate.errors import UsageError
from quorate.protocols import unknown
from quorate.workbench import display
from quorate.workbench.studies.lecture import (
    Claim,
    Finding,
    claims,
    find_claim,
    normalized,
    verdict_of,
)
from quorate.workbench.studies.lecture.outline import chapter_of
from quorate.workbench.studies.lecture.systems import SYSTEMS, SYSTEMS_BY_NAME, System, find_system

LINES_MAX = 48
"""The maximum number of lines of a diagram. The command that is printed with it shows the rest."""
SIMILARITY_MIN = 0.75
"""How similar a name must be to be suggested. A typo passes, but raft is not taken for pbft."""


def lecture_command(
    words: Annotated[
        list[str] | None,
        Argument(
            metavar="NAME",
            help="A system such as paxos, 2pc or flp, a name from `quorate protocols`, or a claim.",
        ),
    ] = None,
    listed: Annotated[bool, Option("--list", help="List the claims without running them.")] = False,
    run_all: Annotated[
        bool,
        Option(
            "--all", help="Check the system's claims. Without NAME, check all, which takes minutes."
        ),
    ] = False,
    live: Live = False,
    runs: Runs = None,
    plot: Plot = None,
    json: Json = False,
) -> int:
    """Show the systems of a university lecture on consensus at work, and check its claims.

    Without arguments, this lists the systems. For a system, it explains what the system does,
    draws one run, and lists what the lecture claims about it. For a claim, it performs the runs
    that demonstrate the claim.

    For the system cap, --live, --runs or --plot runs an experiment that compares four stores
    during a partition.
    """
    name = " ".join(words) if words else None
    if listed and (run_all or name is not None):
        raise UsageError("--list cannot be combined with NAME or --all")
    found = None if name is None else _find(name)
    if live or runs or plot:
        if run_all or found is None or found.name != "cap":
            raise UsageError(
                "--live, --runs and --plot apply only to `quorate lecture cap`, without --all"
            )
        return cap(runs, live, plot, json)

    if isinstance(found, Claim):
        return _check((found,), in_short=False, json=json)
    if run_all:
        chosen = claims() if found is None else found.claims()
        if not chosen:
            raise UsageError(f"the lecture makes no claim about {name}, so --all checks nothing")
        return _check(chosen, in_short=True, json=json)
    if found is not None:
        return _show_system(found, json)
    return _list(json) if listed else _list_systems(json)


def _find(name: str) -> System | Claim:
    """Look up a system, a protocol or a claim. Raises UsageError if there is none."""
    if system := find_system(name):
        return system
    wanted = normalized(name)
    claim_names = [claim.name for claim in claims()]
    if wanted in claim_names:
        return find_claim(name)
    similar = [
        known
        for known in (*SYSTEMS_BY_NAME, *claim_names)
        if f"-{wanted}" in f"-{known}"  # a word of the known name begins like this
        or SequenceMatcher(None, wanted, known).ratio() >= SIMILARITY_MIN
    ]
    raise unknown("system or claim", name, similar, listed_by="quorate lecture")


def _show_system(system: System, json: bool) -> int:
    trace = system.run(system.protocol)
    world = "" if trace.header.world == "main" else f" --world {trace.header.world}"
    about = system.claims()
    next_steps = {
        "Check": f"quorate lecture {system.name} --all" if about else "",
        "Experiment": "quorate lecture cap --runs 10" if system.name == "cap" else "",
        "Playground": f"quorate play {system.protocol}{world}",
        "Source": f"quorate show {system.protocol} --source",
        "Program": system.call,
        "Guide": system.guide and f"docs/guides/{system.guide}",
    }
    next_steps = {label: text for label, text in next_steps.items() if text}
    if json:
        terminal.print_json(
            {
                "name": system.name,
                "title": system.title,
                "description": system.description,
                "protocol": system.protocol,
                "caption": system.caption,
                "run": display.lines_of(trace),
                "claims": [_listed(claim) for claim in about],
                "next": {label.lower(): text for label, text in next_steps.items()},
            }
        )
        return 0

    print(f"{system.title}\n")
    terminal.say(system.description)
    print("\nOne run (time runs downwards; ● is an output, and ◷ a timer)\n")
    terminal.say(system.caption)
    print()
    display.print_diagram(trace, LINES_MAX, system.detailed, system.hidden)
    terminal.say("The numbers skip steps that are hidden or have nothing to draw.")
    if about:
        print("\nWhat the lecture claims (to see the runs of one: quorate lecture CLAIM)")
        for claim in about:
            _line(claim.name, claim)
    print("\nWhere to go next")
    terminal.entries(next_steps)
    return 0


def _check(chosen: tuple[Claim, ...], in_short: bool, json: bool) -> int:
    """Check claims, and return the exit code. If `in_short`, only their verdicts are printed."""
    if not json:
        subject = "claims" if in_short else "claim"
        print(f"Checking the {subject}, which may take a while.", flush=True)
    with progress_display.ticker() as tick:
        rows = list(_run(chosen, in_short, tick, json))

    failed = [row["name"] for row in rows if row["verdict"] != "holds"]
    if json:
        terminal.print_json(rows)
    elif in_short:
        what = f"These do not hold: {', '.join(failed)}" if failed else f"All {len(rows)} hold"
        print()
        terminal.say(f"{what}. To see the runs of one: quorate lecture CLAIM")
    return 1 if failed else 0


def _run(
    chosen: tuple[Claim, ...], in_short: bool, tick: progress_display.Ticker, quiet: bool
) -> Iterator[dict[str, Any]]:
    """Check claims one after the other, and report each."""
    chapter = ""
    for number, claim in enumerate(chosen, start=1):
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
    commands = {system.title: f"quorate lecture {system.name}" for system in SYSTEMS}
    if json:
        terminal.print_json([{"system": name, "command": text} for name, text in commands.items()])
        return 0

    terminal.table(("system", "see it run"), list(commands.items()))
    print()
    terminal.say("To list all claims of the lecture, add --list. To run them, add --all.")
    return 0


def _list(json: bool) -> int:
    if json:
        terminal.print_json([_listed(claim) for claim in claims()])
        return 0

    section = ""
    for claim in claims():
        if claim.section != section:
            section = claim.section
            print(f"\n{section}")
        _line(claim.name, claim)
    return 0


def _listed(claim: Claim) -> dict[str, str]:
    return {"name": claim.name, "section": claim.section, "says": claim.says}


def _mark(agrees: bool) -> str:
    return "✓" if agrees else "✗"


def _line(name: str, claim: Claim) -> None:
    print(f"  {name}")
    print(terminal.wrapped(f"      {claim.says}", "      "))


def _show(claim: Claim, findings: tuple[Finding, ...]) -> None:
    print()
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
