"""Reads the signatures and the annotations of functions and classes.

An annotation may use a name that exists only for type checkers, under `if TYPE_CHECKING:`. Since
Python 3.14, such an annotation needs no quotes, and even `inspect.signature` then raises NameError.
The functions here fail only if the caller needs the value of that very annotation. Ruff rejects
the functions of `inspect` and `typing` that they replace.
"""

from __future__ import annotations

import inspect
import re
import sys
import typing
from collections.abc import Callable, Container
from types import FunctionType, SimpleNamespace
from typing import Any, ClassVar

from quorate.errors import InvalidType

if sys.version_info >= (3, 14):
    from annotationlib import Format

    _AS_TEXT: dict[str, Any] = {"annotation_format": Format.STRING}
    _AS_REFERENCES: dict[str, Any] = {"format": Format.FORWARDREF}
else:
    _AS_TEXT: dict[str, Any] = {}
    _AS_REFERENCES: dict[str, Any] = {}

_EVALUATION_ERRORS = NameError, AttributeError, TypeError
"""A submodule may be imported only for type checkers, and a class may be generic only for them."""


def signature_of(function: Callable[..., object]) -> inspect.Signature:
    """Return a function's signature. Its annotations are text if one cannot be evaluated."""
    try:
        return inspect.signature(function)
    except _EVALUATION_ERRORS:
        return inspect.signature(function, **_AS_TEXT)


def methods_of(cls: type) -> dict[str, FunctionType]:
    """Return the functions of a class, including inherited ones, in the order of their names."""
    # Reading the attribute `__annotations__`, as `inspect.getmembers` does, evaluates them all.
    members = {name: getattr(cls, name, None) for name in dir(cls) if name != "__annotations__"}
    return {name: member for name, member in members.items() if inspect.isfunction(member)}


def declared_annotations(owner: Any) -> dict[str, Any]:
    """Return the annotations that are not inherited. They may be text or forward references."""
    return dict(inspect.get_annotations(owner, **_AS_REFERENCES))


def annotations_of(
    owner: Any, only: Container[str] | None = None, *, include_extras: bool = False
) -> dict[str, Any]:
    """Evaluate the annotations of a class or function, like `typing.get_type_hints`.

    If `only` is given, the other annotations are left out. Raises InvalidType.
    """
    try:
        hints = typing.get_type_hints(owner, include_extras=include_extras)
    except _EVALUATION_ERRORS:
        scopes = reversed(getattr(owner, "__mro__", [owner]))
        declarers = {name: scope for scope in scopes for name in declared_annotations(scope)}
        return {
            name: _evaluate(declarer, name, include_extras)
            for name, declarer in declarers.items()
            if only is None or name in only
        }
    return {name: hint for name, hint in hints.items() if only is None or name in only}


def _evaluate(owner: Any, name: str, include_extras: bool) -> Any:
    """Evaluate one annotation, by giving `typing` a substitute that has no other annotation."""
    annotation = declared_annotations(owner)[name]
    attributes = {
        "__annotations__": {name: annotation},
        "__type_params__": getattr(owner, "__type_params__", ()),
    }
    substitute: object
    if isinstance(owner, type):
        substitute = type(owner.__name__, (), attributes | {"__module__": owner.__module__})
        # As in `typing`, the module's names come first, so that in `date: date = None` the default
        # does not hide the type. A class that is defined in a function may also refer to itself.
        module = getattr(sys.modules.get(owner.__module__), "__dict__", {})
        names = {**vars(owner), **module, owner.__name__: owner}
    else:
        substitute = SimpleNamespace(__wrapped__=owner, **attributes)
        names = None
    try:
        return typing.get_type_hints(substitute, None, names, include_extras)[name]
    except _EVALUATION_ERRORS as error:
        if re.search(r"\bClassVar\[", str(annotation)):  # not a field, so its type does not matter
            return ClassVar
        raise InvalidType(
            f"cannot evaluate the annotation of {name!r} in {owner.__qualname__}: {error}; define "
            "or import its type at the top level of the module, outside of `if TYPE_CHECKING:`"
        ) from None
