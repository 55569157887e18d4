"""The index of the design decisions, by topic."""

from __future__ import annotations

import re
from pathlib import Path
from typing import NamedTuple

from docsite import DOCS
from docsite.markup import fill

INDEX = "adr/index.md"
DEFAULT_TOPIC = "Other decisions"
"""The heading for records that name no topic. It comes last."""


class _Record(NamedTuple):
    link: str
    topic: str


def pages() -> dict[str, str]:
    """Render the index, by its path in docs/."""
    links_by_topic: dict[str, list[str]] = {}
    for record in map(_read, sorted(DOCS.glob("adr/[0-9]*.md"))):
        links_by_topic.setdefault(record.topic, []).append(record.link)
    topics = sorted(links_by_topic, key=lambda topic: (topic == DEFAULT_TOPIC, topic.lower()))
    current = "\n\n".join(_section(topic, links_by_topic[topic]) for topic in topics)
    return {INDEX: fill(INDEX, current=current)}


def _section(topic: str, links: list[str]) -> str:
    return f"### {topic}\n\n" + "\n".join(f"- {link}" for link in links)


def _read(path: Path) -> _Record:
    text = path.read_text()
    heading = text.partition("\n")[0].removeprefix("# ")
    number, _, title = heading.partition(". ")
    return _Record(
        link=f"[ADR {number}: {title}]({path.name})",
        topic=_paragraph(text, "Topic") or DEFAULT_TOPIC,
    )


def _paragraph(text: str, label: str) -> str | None:
    """Return the paragraph that begins with a bold label, as one line without that label."""
    found = re.search(rf"^\*\*{label}\.\*\* (.+?)\.?\n\n", text, re.MULTILINE | re.DOTALL)
    if found is None:
        return None
    return " ".join(found[1].split())
