"""The reference pages of the command line and of the standard properties."""

import importlib
import inspect
import pkgutil
import re
import textwrap
from types import ModuleType

from docsite import command_line
from docsite.docstrings import SECTION
from docsite.markup import escape, fill, link_to_source, table
from docsite.variables import variables_of
from quorate import properties
from quorate.kernel import Property
from quorate.protocols import paragraphs

PROPERTIES = "reference/properties.md"


def pages() -> dict[str, str]:
    """Render the pages, by their paths on the site."""
    return {command_line.PAGE: command_line.page(), PROPERTIES: _properties()}


def _properties() -> str:
    """Render a section for each module. The package `history` is described with the API."""
    sections = [
        _properties_of(importlib.import_module(f"{properties.__name__}.{module.name}"))
        for module in pkgutil.iter_modules(properties.__path__)
        if not module.ispkg
    ]
    return fill(PROPERTIES, modules="\n".join(sections))


def _properties_of(module: ModuleType) -> str:
    rows = [
        (f"`{name}`", escape(value.name), escape(value.kind.value), escape(sentence))
        for name, sentence in variables_of(module).items()
        if not name.startswith("_") and isinstance(value := getattr(module, name), Property)
    ]
    definitions = [
        (f"`{name}{_parameters(value)}`", _description(value))
        for name, value in vars(module).items()
        if not name.startswith("_")
        and (inspect.isclass(value) or inspect.isfunction(value))
        and value.__module__ == module.__name__
    ]
    parts = [
        f"## {module.__name__.rpartition('.')[2]}\n",
        *(f"{escape(paragraph)}\n" for paragraph in paragraphs(module)),
        f"Module: {link_to_source(f'`{module.__name__}`', module, PROPERTIES)}\n",
    ]
    if rows:
        parts.append(table(("Property", "Name in verdicts", "Must hold", "Meaning"), rows))
    if definitions:
        parts.append(table(("Class or function", "Description"), definitions))
    return "\n".join(parts)


def _description(definition: object) -> str:
    """Convert a docstring to a table cell, with a line for each entry of its sections."""
    docstring = inspect.getdoc(definition) or ""
    lines = [escape(SECTION.sub("", docstring))]
    for title, indented in SECTION.findall(docstring):
        text = textwrap.dedent(indented).strip()
        if title in ("Args", "Attributes"):
            for entry in re.split(r"\n(?=\S)", text):
                name, _, meaning = entry.partition(":")
                lines.append(f"`{name}`: {escape(meaning)}")
        else:
            lines.append(f"**{title}:** {escape(text)}")
    return "<br>".join(" ".join(line.split()) for line in lines)


def _parameters(definition: object) -> str:
    """List the parameters of a function or the fields of a struct, in parentheses."""
    if inspect.isfunction(definition):
        return f"({', '.join(inspect.signature(definition).parameters)})"
    fields = getattr(definition, "__struct_fields__", ())
    return f"({', '.join(fields)})" if fields else ""
