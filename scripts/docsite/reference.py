"""The reference pages of the Python API and of the command line."""

from __future__ import annotations

import importlib
import pkgutil

from docsite.markup import block, escape, fill, printed, table
from lint_docstrings import PUBLIC_MODULES
from quorate import properties
from quorate.cli import run
from quorate.cli.commands import SECTIONS
from quorate.protocols import paragraphs


def pages() -> dict[str, str]:
    """The pages, by their paths in the site."""
    return {"reference/cli.md": _command_line(), "reference/properties.md": _properties()} | _api()


def output_of(*arguments: str) -> str:
    """The output of a `quorate` command, which must succeed."""

    def succeed() -> None:
        if code := run(list(arguments)):
            raise RuntimeError(f"quorate {' '.join(arguments)} exited with {code}")

    return printed(succeed)


def _api() -> dict[str, str]:
    """A page for each public module. mkdocstrings replaces each `::: name` by its docstring."""
    rows = []
    modules = {}
    for name in PUBLIC_MODULES:
        module = importlib.import_module(name)
        rows.append((f"[`{name}`]({name}.md)", escape(paragraphs(module)[0])))
        members = sorted(module.__all__, key=lambda member: _rank(getattr(module, member)))
        directives = [f"::: {name}.{member}" for member in members]
        short_title = f"---\ntitle: {name.removeprefix('quorate.')}\n---"
        modules[f"reference/api/{name}.md"] = "\n\n".join(
            [short_title, f"# {name}", module.__doc__ or "", *directives]
        )
    index = fill("reference/api/index.md", modules=table(("Module", "Contents"), rows))
    return {"reference/api/index.md": index} | modules


def _properties() -> str:
    """A section for each module of `quorate.properties`. The package `history` has its own page."""
    directives = [
        f"::: {properties.__name__}.{module.name}\n    options:\n      inherited_members: false"
        for module in pkgutil.iter_modules(properties.__path__)
        if not module.ispkg
    ]
    return fill("reference/properties.md", modules="\n\n".join(directives))


def _rank(member: object) -> int:
    """Clients come first, and exceptions last."""
    if not isinstance(member, type):
        return 1
    if issubclass(member, BaseException):
        return 2
    return 0 if member.__name__.endswith("Client") else 1


def _command_line() -> str:
    parts = []
    for group, commands in SECTIONS.items():
        parts.append(f"## {group}\n")
        for name in commands:
            parts += [f"### quorate {name}\n", block(output_of(*name.split(), "--help"))]
    return fill("reference/cli.md", commands="\n".join(parts))
