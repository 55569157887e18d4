"""The reference of the Python API: a page for each public module, made from its docstrings.

The committed pages are plain Markdown with links to the source. The site replaces them by pages of
mkdocstrings, which adds types and cross-references. Both have anchors such as `#quorate.Client`.
"""

from __future__ import annotations

import importlib
import inspect
import re
import sys
import textwrap
from collections.abc import Iterator
from pathlib import Path
from types import ModuleType
from typing import Any

from docsite.markup import block, escape, fill, link_to_source, notice, table
from docsite.variables import variables_of
from lint_docstrings import PUBLIC_MODULES, is_ours, public_members
from quorate._util.exports import source_owner
from quorate.protocols import paragraphs

FOLDER = "reference/api"
SECTION = re.compile(
    r"^(Args|Attributes|Returns|Yields|Raises|Examples?):\n((?:(?:    .*)?(?:\n|\Z))+)",
    re.MULTILINE,
)
"""A section of a docstring in Google's style: its title, and its indented text."""
LITERALS = (type(None), bool, int, float, str, bytes)


def pages() -> dict[str, str]:
    """Render the index and the pages of the modules, by their paths in docs/."""
    rows = [
        (f"[`{module.__name__}`]({module.__name__}.md)", escape(paragraphs(module)[0]))
        for module in _modules()
    ]
    index = fill(f"{FOLDER}/index.md", modules=table(("Module", "Contents"), rows))
    return {f"{FOLDER}/index.md": index} | {_path(module): _page(module) for module in _modules()}


def site_pages() -> dict[str, str]:
    """Render the modules' pages for the site, where mkdocstrings expands each `::: name`."""
    pages = {}
    for module in _modules():
        name = module.__name__
        short_title = f"---\ntitle: {name.removeprefix('quorate.')}\n---"
        directives = [f"::: {name}.{member}" for member in _exports(module)]
        parts = [short_title, f"# {name}", module.__doc__ or "", *directives]
        pages[_path(module)] = "\n\n".join(parts)
    return pages


def _modules() -> list[ModuleType]:
    return [importlib.import_module(name) for name in PUBLIC_MODULES]


def _path(module: ModuleType) -> str:
    return f"{FOLDER}/{module.__name__}.md"


def _exports(module: ModuleType) -> list[str]:
    """List the public names of a module, with clients first and exceptions last."""

    def rank(name: str) -> int:
        member = getattr(module, name)
        if not isinstance(member, type):
            return 1
        if issubclass(member, BaseException):
            return 2
        return 0 if name.endswith("Client") else 1

    return sorted(module.__all__, key=rank)


def _page(module: ModuleType) -> str:
    names = _exports(module)
    contents = ", ".join(f"[`{name}`](#{module.__name__}.{name})" for name in names)
    parts = [
        notice(f"the docstrings of {module.__name__} by scripts/docsite/api.py"),
        f"# {module.__name__}\n",
        _markdown(module),
        f"**Contents:** {contents}\n",
    ]
    for name in names:
        parts += _export(module, name)
    return "\n".join(filter(None, parts))


def _export(module: ModuleType, name: str) -> Iterator[str]:
    thing = getattr(module, name)
    yield f'<a id="{module.__name__}.{name}"></a>\n\n## `{name}`\n'
    if not (is_ours(thing) and (inspect.isclass(thing) or inspect.isfunction(thing))):
        yield from _variable(name, thing, _path(module))
        return
    if inspect.isfunction(thing):
        yield _signature(name, thing)
    yield _markdown(thing)
    if inspect.isclass(thing) and issubclass(thing, BaseException):
        yield f"Subclass of {' and '.join(f'`{base.__name__}`' for base in thing.__bases__)}.\n"
    yield _source(source_owner(inspect.unwrap(thing)), _path(module))
    seen = set()
    for attribute, member in public_members(thing):
        if attribute not in seen:  # An override comes before the method of the base class.
            seen.add(attribute)
            yield f"### `{name}.{attribute}`\n"
            if inspect.isfunction(member):
                yield _signature(attribute, member)
            yield _markdown(member)


def _variable(name: str, value: object, page: str) -> Iterator[str]:
    """Describe a constant or a type alias, which does not know the module that defines it."""
    for module_name, module in sorted(sys.modules.copy().items()):
        is_candidate = module_name.startswith("quorate") and vars(module).get(name) is value
        if is_candidate and name in variables_of(module):
            if docstring := variables_of(module)[name]:
                yield f"{escape(docstring)}\n"
            yield _source(module, page)
            return


def _source(definition: Any, page: str) -> str:
    return f"Source: {link_to_source(Path(inspect.getfile(definition)).name, definition, page)}\n"


class _Omitted:
    """Stands for a default value that is not a literal."""

    def __repr__(self) -> str:
        return "..."


def _signature(name: str, function: Any) -> str:
    """Show the parameters and their defaults. The types are left to the source."""
    parameters = []
    for parameter in inspect.signature(function).parameters.values():
        default = parameter.default
        if default is not parameter.empty and type(default) not in LITERALS:
            default = _Omitted()
        if parameter.name not in ("self", "cls"):
            parameters.append(parameter.replace(annotation=parameter.empty, default=default))
    keyword = "async def" if inspect.iscoroutinefunction(function) else "def"
    return block(f"{keyword} {name}{inspect.Signature(parameters)}", "python")


def _markdown(thing: object) -> str:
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
