"""How a guard is removed from the shipped code, to show that a test misses it."""

import inspect
from collections.abc import Callable
from typing import Any
from unittest import mock

Make = Callable[[Any], Any]
"""Makes the replacement of a function or value, given the original."""
Patch = tuple[Any, str, Make]
"""A class or module, a name in it, and what makes its replacement."""


def patched(patch: Patch) -> Any:
    """A context in which the patch is applied. Raises AttributeError if its name is gone."""
    where, name, make = patch
    return mock.patch.object(where, name, make(inspect.getattr_static(where, name)))


def replaced_by(replacement: Any) -> Make:
    return lambda _: replacement


def returns(result: Any) -> Make:
    return replaced_by(lambda *_, **__: result)


nothing = returns(None)
