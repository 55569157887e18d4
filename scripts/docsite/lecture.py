"""A page for each chapter of the lecture, with its claims and the runs that show them."""

from __future__ import annotations

import re
from collections.abc import Callable

from docsite.diagrams import sequence
from docsite.markup import block, escape, figure, fill, table
from docsite.playground import play_link
from quorate.protocols import find
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.labs import all_labs
from quorate.workbench.playground.links import fragment_of
from quorate.workbench.playground.trace_import import run_of
from quorate.workbench.studies.lecture import Claim, Finding, claims, find_claim
from quorate.workbench.studies.lecture.outline import CHAPTERS, SHOWN_BY, chapter_of
from quorate.workbench.traces.text_explanation import explanation_text

TEXT_WIDTH = 88
LAB_OF = {"Consistent, available, partitioned": "replicated_store"}
"""Chapters without a lab of their own, with the lab of another chapter that applies their idea."""


def pages(should_run: Callable[[Claim], bool]) -> dict[str, str]:
    """The index and the chapters, by their paths in the site. Running all claims takes minutes."""
    contents = []
    chapters = {}
    for number, (chapter, headings) in enumerate(CHAPTERS.items(), start=1):
        count = sum(claim.section in headings for claim in claims())
        contents.append(f"{number}. [{chapter}]({_file(chapter)}): {count} claims\n")
        sections = [_section(heading, should_run) for heading in headings]
        page = f"lecture/{_file(chapter)}"
        chapters[page] = fill(
            page, number=number, evidence="\n".join(sections), labs=_labs(chapter)
        )
    return {"lecture/index.md": fill("lecture/index.md", chapters="".join(contents))} | chapters


def link_to(claim: Claim, folder: str = "") -> str:
    """A link to a claim, from a page that reaches the lecture's pages through `folder`."""
    return f"[{escape(claim.section)}]({folder}{_file(chapter_of(claim.section))}#{claim.name})"


def _file(chapter: str) -> str:
    return re.sub(r"\W+", "-", chapter.lower()) + ".md"


def _labs(chapter: str) -> str:
    """The end of a chapter: its labs or, if it has none, those that come closest."""
    labs = [lab for lab in all_labs() if lab.chapter == chapter or lab.name == LAB_OF.get(chapter)]
    rows = [(escape(lab.title), f"`quorate lab start {lab.name}`") for lab in labs]
    return (
        f"## {'Labs' if len(labs) > 1 else 'Lab'}\n\n"
        "Now write it yourself. [Quorate grades your solution](../guides/solve-a-lab.md), and "
        "[explains each failure](../guides/use-the-playground.md#read-a-failure).\n\n"
        + table(("task", "to begin"), rows)
    )


def _section(heading: str, should_run: Callable[[Claim], bool]) -> str:
    parts = [_claim(claim, should_run(claim)) for claim in claims() if claim.section == heading]
    if not parts and heading in SHOWN_BY:
        parts = [f"See {link_to(find_claim(SHOWN_BY[heading]))}.\n"]
    return "\n".join([f"## {escape(heading)}\n", *parts]) if parts else ""


def _claim(claim: Claim, run: bool) -> str:
    protocols = [f"[{find(name).title}](../protocols/{name}.md)" for name in claim.protocols]
    about = [escape(claim.source), *protocols, f"`quorate lecture {claim.name}`"]
    if claim.example:
        about.append(f"on real systems: `{claim.example}`")
    parts = [
        f"{escape(claim.says)}\n{{ .claim #{claim.name} }}\n",
        f"{' · '.join(about)}\n{{ .source }}\n",
    ]
    if claim.no_run:
        parts.append(f"{escape(claim.no_run)}\n{{ .source }}\n")
    for finding in claim.findings() if run else ():
        if not finding.agrees:
            raise AssertionError(f"{claim.name}: {finding.what}: {finding.found}")
        parts.append(_finding(finding))
        if finding.trace is not None:
            fragment = fragment_of(run_of(finding.trace, finding.title))
            parts.append(f"{play_link('Open this run in the playground', fragment)}\n")
    return "\n".join(parts)


def _finding(finding: Finding) -> str:
    """A line with the outcome, which unfolds to the command and the diagram."""
    outcome = "violated, as predicted" if finding.found == "violated" else finding.found
    title = f"{escape(finding.what)} → **{escape(outcome)}**"
    if finding.detail:
        title += f" ({escape(finding.detail)})"
    body = [block("\n".join(finding.rows), "text")] if finding.rows else []
    if finding.command:
        body.append(block(finding.command, "sh"))
    if finding.trace is not None:
        run = explained_diagram(finding.trace)
        if finding.caption:
            body.append(f"Shown: {escape(finding.caption)}.\n")
        if run.explanation is not None:
            body.append(block(explanation_text(run, TEXT_WIDTH, with_source=False), "text"))
        body.append(figure(sequence(run)))
    if not body:
        return f"{title}\n{{ .finding }}\n"
    kind = {"holds": "success", "violated": "failure"}.get(finding.found, "info")
    return f"/// details | {title}\n    type: {kind}\n\n" + "\n".join(body) + "///\n"
