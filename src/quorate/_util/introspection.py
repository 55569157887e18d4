"""Reads the signatures and the annotations of functions and classes.

Python evaluates an annotation on first use, in the scope of the finished class. Two things follow:

- An annotation may use a name that exists only for type checkers, under `if TYPE_CHECKING:`, and
  even `inspect.signature` then raises NameError. The functions here fail only if the caller needs
  the value of that very annotation.
- A method `list` would hide the type in `items: list[str]`, and a field `date` the type in
  `due: date`. Here, only a type hides a type.

Ruff rejects the functions of `inspect` and `typing` that these functions replace.
"""

import annotationlib
import builtins
import contextlib
import inspect
import re
import sys
import typing
from annotationlib import Format
from collections import ChainMap
from collections.abc import Callable, Container, Iterable, Mapping
from types import CellType, FunctionType, ModuleType, SimpleNamespace
from typing import Any, ClassVar

from quorate.errors import InvalidType

_EVALUATION_ERRORS = NameError, AttributeError, TypeError
"""A submodule may be imported only for type checkers, and a class may be generic only for them."""


def signature_of(function: Callable[..., object]) -> inspect.Signature:
    """Return a function's signature. Its annotations are text if one cannot be evaluated."""
    try:
        return inspect.signature(function)
    except _EVALUATION_ERRORS:
        return inspect.signature(function, annotation_format=Format.STRING)


def methods_of(cls: type) -> dict[str, FunctionType]:
    """Return the functions of a class, including inherited ones, in the order of their names."""
    # Reading the attribute `__annotations__`, as `inspect.getmembers` does, evaluates them all.
    members = {name: getattr(cls, name, None) for name in dir(cls) if name != "__annotations__"}
    return {name: member for name, member in members.items() if inspect.isfunction(member)}


def declared_annotations(owner: Any) -> dict[str, Any]:
    """Return the annotations that are not inherited. They may be text or forward references."""
    _reveal_hidden_types(owner)
    return annotationlib.get_annotations(owner, format=Format.FORWARDREF)


def annotations_of(
    owner: Any, only: Container[str] | None = None, *, include_extras: bool = False
) -> dict[str, Any]:
    """Evaluate the annotations of a class or function, like `typing.get_type_hints`.

    If `only` is given, the other annotations are left out. Raises InvalidType.
    """
    scopes = getattr(owner, "__mro__", [owner])[::-1]
    for scope in scopes:
        _reveal_hidden_types(scope)
    try:
        hints = typing.get_type_hints(owner, include_extras=include_extras)
    except _EVALUATION_ERRORS:
        declarers = {name: scope for scope in scopes for name in declared_annotations(scope)}
        return {
            name: _evaluate(declarer, name, include_extras)
            for name, declarer in declarers.items()
            if only is None or name in only
        }
    return {name: hint for name, hint in hints.items() if only is None or name in only}


def reveal_types_within(annotation: Any) -> None:
    """Reveal the hidden types of each class in a type, for a library that evaluates them."""
    pending, seen = [annotation], {}
    while pending:
        if id(part := pending.pop()) in seen:
            continue
        seen[id(part)] = part  # the reference keeps another object from getting the same id
        pending += [*typing.get_args(part), typing.get_origin(part)]
        with contextlib.suppress(InvalidType, *_EVALUATION_ERRORS):  # the library reports these
            if isinstance(part, typing.TypeAliasType):
                pending.append(part.__value__)
            elif isinstance(part, typing.NewType):
                pending.append(part.__supertype__)
            # Quorate's own classes hide no type, and reading them would slow down each start.
            elif isinstance(part, type) and not part.__module__.startswith("quorate."):
                pending += annotations_of(part).values()


def _reveal_hidden_types(owner: Any) -> None:
    """Make the annotations of a class or method use the outer types that its members hide.

    This replaces `__annotate__`, because msgspec evaluates the annotations itself. An owner whose
    annotations use no hidden type stays unchanged.
    """
    annotate = getattr(owner, "__annotate__", None)
    if not isinstance(annotate, FunctionType):
        return
    code = annotate.__code__
    cells = dict(zip(code.co_freevars, annotate.__closure__ or (), strict=True))
    if "__classdict__" not in cells:
        return
    members = cells["__classdict__"].cell_contents
    if hidden := _hidden_types(members, annotate.__globals__, code.co_names):
        cells["__classdict__"] = CellType({**members, **hidden})
        revealed = FunctionType(code, annotate.__globals__, closure=tuple(cells.values()))
        getattr(owner, "__func__", owner).__annotate__ = revealed


def _hidden_types(
    members: Mapping[str, Any], module: dict[str, Any], names: Iterable[str]
) -> dict[str, Any]:
    """Return the global and built-in types among `names` whose member is not a type."""
    outer = ChainMap(module, vars(builtins))
    return {
        name: outer[name]
        for name in names
        if name in members and _is_type(outer.get(name)) and not _is_type(members[name])
    }


def _is_type(value: object) -> bool:
    """Check whether a value can begin a type, as a class, an alias or a module can."""
    return (
        isinstance(value, type | ModuleType)
        or typing.get_origin(value) is not None
        or type(value).__module__ == "typing"
    )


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
        hidden = _hidden_types(vars(owner), module, vars(owner))
        names = {**vars(owner), **hidden, **module, owner.__name__: owner}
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
