"""A griffe extension that adapts our docstrings to the site."""

from __future__ import annotations

import re
from typing import Any

import griffe


class SiteDocstrings(griffe.Extension):
    """Edits each docstring that griffe loads. `replacements` has new texts by qualified name."""

    def __init__(self, replacements: dict[str, str]) -> None:
        self._replacements = replacements

    def on_instance(self, *, obj: griffe.Object, **_: Any) -> None:
        if obj.docstring:
            name = obj.path.removeprefix(f"{obj.module.path}.")
            text = self._replacements.get(name, obj.docstring.value)
            # griffe highlights doctests only under "Examples:", and we write "Example:".
            obj.docstring.value = re.sub(r"(?m)^Example:$", "Examples:", text)
