"""Evaluates annotations, and removes what does not affect a value: aliases, metadata, variables."""

import typing
from collections.abc import Iterator
from types import NoneType, UnionType
from typing import Any, get_args, get_origin

from quorate._util.introspection import annotations_of, declared_annotations

_QUALIFIERS = typing.Annotated, typing.Final, typing.Required, typing.NotRequired


def class_of(annotation: Any) -> Any:
    """Return an annotation without its type arguments: `list` for `list[int]`."""
    return get_origin(annotation) or annotation


def is_alias(annotation: Any) -> bool:
    """Return whether an annotation was defined by a `type` statement, and so may be recursive."""
    return type(class_of(annotation)).__name__ == "TypeAliasType"


def options_of(annotation: Any) -> Iterator[Any]:
    """Yield the members of a union, or else the annotation itself, without aliases or metadata."""
    origin, arguments = class_of(annotation), get_args(annotation)
    if origin in (typing.Union, UnionType):
        for argument in arguments:
            yield from options_of(argument)
    elif origin in _QUALIFIERS and arguments:
        yield from options_of(arguments[0])
    elif isinstance(origin, typing.NewType):
        yield from options_of(origin.__supertype__)
    elif is_alias(origin):
        variables = dict(zip(origin.__type_params__, arguments, strict=False))
        yield from options_of(substitute(origin.__value__, variables))
    else:
        yield NoneType if annotation is None else annotation


def is_pydantic_url(cls: type) -> bool:
    """Check whether a class is one of pydantic's URLs, such as `HttpUrl` or `PostgresDsn`."""
    return cls.__name__.endswith(("Url", "Dsn")) and cls.__module__.startswith("pydantic")


def stable_name(annotation: Any) -> str:
    """Return the name of a type, which is the same with each version of Python and of pydantic."""
    # pydantic makes a class for `Page[int | None]`, and names it as the running Python prints that.
    names = []
    for option in options_of(annotation):
        generic = getattr(option, "__pydantic_generic_metadata__", {})
        origin = generic.get("origin") or class_of(option)
        name = getattr(origin, "__name__", None) or repr(origin)
        if arguments := generic.get("args") or get_args(option):
            name += f"[{', '.join(map(stable_name, arguments))}]"
        names.append(name)
    return " | ".join(sorted(names))


def substitute(annotation: Any, variables: dict[Any, Any]) -> Any:
    """Replace the type variables in an annotation. One without a value becomes `Any`."""
    if isinstance(annotation, typing.TypeVar):
        return variables.get(annotation, Any)
    if get_origin(annotation) and (parameters := getattr(annotation, "__parameters__", ())):
        return annotation[tuple(variables.get(parameter, Any) for parameter in parameters)]
    return annotation


def class_annotations(annotation: Any) -> dict[str, Any]:
    """Return the annotations of a class such as `Box[int]`, with its type arguments filled in."""
    cls = class_of(annotation)
    variables = dict(_variables_by_class(annotation))
    resolved = {}
    for name, hint in annotations_of(cls).items():
        # A base and its subclass may use the same variable for different types. The annotations of
        # a TypedDict include those of its bases, so the most basic class that has the name counts.
        owners = [base for base in variables if name in declared_annotations(base)]
        if not owners:
            owner = cls
        elif is_typed_dict(cls):
            owner = owners[-1]
        else:
            owner = owners[0]
        resolved[name] = substitute(hint, variables[owner])
    return resolved


def is_typed_dict(cls: Any) -> bool:
    """Return whether a class is a TypedDict, of `typing` or of `typing_extensions`."""
    return hasattr(cls, "__required_keys__")


def _variables_by_class(annotation: Any) -> Iterator[tuple[Any, dict[Any, Any]]]:
    cls = class_of(annotation)
    variables = dict(zip(getattr(cls, "__parameters__", ()), get_args(annotation), strict=False))
    yield cls, variables
    for base in vars(cls).get("__orig_bases__", cls.__bases__):
        if isinstance(class_of(base), type) and class_of(base) is not typing.Generic:
            yield from _variables_by_class(substitute(base, variables))
