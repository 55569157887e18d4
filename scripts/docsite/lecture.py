"""A page for each chapter of the lecture, with its claims and their recorded findings."""

import html
import re

from docsite import findings
from docsite.findings import Record
from docsite.markup import block, escape, fill, relative, table
from docsite.playground import play_link
from quorate.protocols import find
from quorate.workbench.labs import all_labs
from quorate.workbench.studies.lecture import Claim, claims, find_claim
from quorate.workbench.studies.lecture.outline import CHAPTERS, chapter_of

INDEX = "lecture/index.md"
SHOWN_BY = {
    "Consensus": "consensus-decides-a-proposed-value",
    "Committing Distributed Transactions": "2pc-blocks",
    "2PC": "2pc-commits-if-unanimous",
    "2PC: Phase 1": "2pc-logs-before-it-sends",
    "Rounds and Ballots": "paxos-tolerates-message-loss",
    "Phase 2-3: Leading a Round": "majority-acceptance-is-the-point-of-no-return",
    "Success and Failure": "paxos-may-succeed-unnoticed",
    "Safety: Outline": "majorities-intersect",
    "Practical BFT": "pbft-prepares-commits-and-replies",
}
"""Headings whose content is covered by a claim under another heading, with that claim."""
LAB_OF = {"The CAP theorem": "replicated_store"}
"""Chapters without a lab of their own, with the lab of another chapter that applies their idea."""


def pages() -> dict[str, str]:
    """Render the chapters, by their paths on the site. Their index is written by hand."""
    chapters = {}
    for number, (page, chapter) in enumerate(chapter_pages().items(), start=1):
        evidence = "\n".join(filter(None, map(_section, CHAPTERS[chapter])))
        chapters[page] = fill(page, number=number, evidence=evidence, labs=_labs(chapter))
    return chapters


def chapter_pages() -> dict[str, str]:
    """Map the path of each chapter's page to the title of the chapter."""
    return {f"lecture/{_file(chapter)}": chapter for chapter in CHAPTERS}


def with_chapter_links(index: str) -> str:
    """Link the items of the index's numbered list to the chapters, which exist only on the site."""
    return re.sub(r"(?m)^(\d+\.) (.+)", lambda it: f"{it[1]} [{it[2]}]({_file(it[2])})", index)


def link_to(claim: Claim, folder: str = "") -> str:
    """A link to a claim, from a page that reaches the lecture's pages through `folder`."""
    page = folder + _file(chapter_of(claim.section))
    return f"[{escape(claim.section)}]({page}#claim-{claim.name})"


def _file(chapter: str) -> str:
    return re.sub(r"\W+", "-", chapter.lower()) + ".md"


def _labs(chapter: str) -> str:
    """The end of a chapter: its labs or, if it has none, those that come closest."""
    labs = [lab for lab in all_labs() if lab.chapter == chapter or lab.name == LAB_OF.get(chapter)]
    rows = [(escape(lab.title), f"`quorate lab start {lab.name}`") for lab in labs]
    return (
        f"## {'Labs' if len(labs) > 1 else 'Lab'}\n\n"
        "Now write a protocol yourself. "
        "[Quorate grades your solution](../guides/solve-a-lab.md), and "
        "[explains each failure](../guides/use-the-playground.md#read-a-failure).\n\n"
        + table(("Task", "Command to start it"), rows)
    )


def _section(heading: str) -> str:
    parts = [_claim(claim) for claim in claims() if claim.section == heading]
    if not parts and heading in SHOWN_BY:
        parts = [f"See {link_to(find_claim(SHOWN_BY[heading]))}.\n"]
    return "\n".join([f"## {escape(heading)}\n", *parts]) if parts else ""


def _claim(claim: Claim) -> str:
    protocols = [f"[{find(name).title}](../protocols/{name}.md)" for name in claim.protocols]
    about = [escape(claim.source), *protocols, f"`quorate lecture {claim.name}`"]
    if claim.example:
        about.append(f"on real systems: `{claim.example}`")
    parts = [
        f"### Claim: {claim.name}\n",
        f"> **{escape(claim.says)}**\n",
        f"{' · '.join(about)}\n",
    ]
    if claim.no_run:
        parts.append(f"{escape(claim.no_run)}\n")
    for record, run in findings.numbered(findings.load(claim.name)):
        parts.append(_finding(claim, record, run))
        if run:
            parts.append(f"{play_link('Open this run in the playground', record.fragment)}\n")
    return "\n".join(parts)


def _finding(claim: Claim, record: Record, run: int | None) -> str:
    """Write a line with the outcome, which unfolds to the commands and the diagram."""
    outcome = "violated, as predicted" if record.found == "violated" else record.found
    detail = f" ({record.detail})" if record.detail else ""
    body = [block("\n".join(record.rows), "text")] if record.rows else []
    commands = [record.command] if record.command else []
    if run:
        commands.append(f"quorate play --claim {claim.name}:{run}")
    if commands:
        body.append(block("\n".join(commands), "sh"))
    if run:
        if record.caption:
            body.append(f"The diagram shows {escape(record.caption)}.\n")
        if record.explanation:
            body.append(block(record.explanation, "text"))
        picture = relative(findings.diagram_path(claim.name, run), INDEX)
        body.append(f"![The events of the run, from top to bottom]({picture})\n")
    if not body:
        return f"{escape(record.what)} → **{escape(outcome)}**{escape(detail)}\n"
    summary = f"{_html(record.what)} → <b>{_html(outcome)}</b>{_html(detail)}"
    return "\n".join([f"<details>\n<summary>{summary}</summary>\n", *body, "</details>\n"])


def _html(text: str) -> str:
    """Convert plain text to HTML, because GitHub renders no Markdown within `<summary>`."""
    return re.sub(r"`([^`]*)`", r"<code>\1</code>", html.escape(text, quote=False))
