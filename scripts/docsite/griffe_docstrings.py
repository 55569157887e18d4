"""A griffe extension that adapts our docstrings to the site."""

import re
from typing import Any

import griffe


class SiteDocstrings(griffe.Extension):
    """Edits each docstring that griffe loads. `replacements` has new texts by qualified name."""

    def __init__(self, replacements: dict[str, str]) -> None:
        self._replacements = replacements

    def on_instance(
        self, *, obj: griffe.Object, agent: griffe.Visitor | griffe.Inspector, **_: Any
    ) -> None:
        if text := self._replacements.get(obj.path.removeprefix(f"{obj.module.path}.")):
            obj.docstring = griffe.Docstring(
                text,
                parent=obj,
                parser=agent.docstring_parser,
                parser_options=agent.docstring_options,
            )
        if obj.docstring:
            # griffe highlights doctests only under "Examples:", and we write "Example:".
            obj.docstring.value = re.sub(r"(?m)^Example:$", "Examples:", obj.docstring.value)
