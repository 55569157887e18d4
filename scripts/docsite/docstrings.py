"""Converts signatures, and docstrings in Google's style, to Markdown."""

import inspect
import re
import textwrap
from annotationlib import Format, get_annotations
from typing import Any

from docsite.markup import block, escape

SECTION = re.compile(
    r"^(Args|Attributes|Returns|Yields|Raises|Examples?):\n((?:(?:    .*)?(?:\n|\Z))+)",
    re.MULTILINE,
)
"""A section of a docstring in Google's style: its title, and its indented text."""
LITERALS = (type(None), bool, int, float, str, bytes)


class _Omitted:
    """Stands for a default value that is not a literal."""

    def __repr__(self) -> str:
        return "..."


def signature(name: str, function: Any) -> str:
    """Show the parameters and their defaults. The types are left to the source.

    The exception is an asyncio result, which tells the reader to use `async with` or `async for`.
    """
    parameters = []
    for index, parameter in enumerate(inspect.signature(function).parameters.values()):
        default = parameter.default
        if default is not parameter.empty and type(default) not in LITERALS:
            default = _Omitted()
        if index > 0 or parameter.name not in ("self", "cls"):
            parameters.append(parameter.replace(annotation=parameter.empty, default=default))
    keyword = "async def" if inspect.iscoroutinefunction(function) else "def"
    result = get_annotations(function, format=Format.STRING).get("return", "")
    arrow = f" -> {result}" if re.search("Async|Awaitable", result) else ""
    return block(f"{keyword} {name}{inspect.Signature(parameters)}{arrow}", "python")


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
