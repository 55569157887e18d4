"""Converts docstrings in Google's style to Markdown."""

import inspect
import re
import textwrap

from docsite.markup import block, escape

SECTION = re.compile(
    r"^(Args|Attributes|Returns|Yields|Raises|Examples?):\n((?:(?:    .*)?(?:\n|\Z))+)",
    re.MULTILINE,
)
"""A section of a docstring in Google's style: its title, and its indented text."""


def markdown(thing: object) -> str:
    """Convert a docstring in Google's style to Markdown."""
    pieces = SECTION.split(inspect.cleandoc(thing.__doc__ or ""))
    parts = [_prose(pieces[0])]
    for title, indented, prose in zip(pieces[1::3], pieces[2::3], pieces[3::3], strict=True):
        parts += [_section(title, textwrap.dedent(indented).strip()), _prose(prose)]
    return "\n".join(filter(None, parts))


def _section(title: str, text: str) -> str:
    if title.startswith("Example"):
        return f"**{title}:**\n\n{block(text, 'pycon' if '>>>' in text else 'python')}"
    if title in ("Returns", "Yields"):
        return f"**{title}:** {escape(' '.join(text.split()))}\n"
    return f"**{title}:**\n\n" + "".join(map(_entry, re.split(r"\n(?=\S)", text)))


def _entry(text: str) -> str:
    """Convert the description of one parameter, which may contain a list, to an item of a list."""
    name, _, description = text.partition(":")
    lines = [escape(line.strip()) for line in description.strip().split("\n")]
    return f"- `{name}`: " + "\n".join(f"  {line}".rstrip() for line in lines).lstrip() + "\n"


def _prose(text: str) -> str:
    """Convert paragraphs, of which the indented ones and the doctests are code."""
    parts = []
    for paragraph in filter(str.strip, text.strip("\n").split("\n\n")):
        if paragraph.startswith(("    ", ">>>")):
            parts.append(block(textwrap.dedent(paragraph), "python"))
        else:
            parts.append(f"{paragraph}\n")
    return "\n".join(parts)
