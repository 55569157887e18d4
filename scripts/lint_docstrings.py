"""Checks the docstrings of the public API: `python scripts/lint_docstrings.py [MODULE…]`.

A function or method documents each parameter under Args, its result under Returns or Yields, and
each exception that its body raises under Raises. A class documents the parameters of its
constructor under Args, or its fields under Attributes. A property needs only a sentence.
"""

import ast
import enum
import importlib
import inspect
import sys
import textwrap
from annotationlib import Format
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property
from typing import Any

import griffe

PUBLIC_MODULES = (
    "quorate",
    "quorate.sql",
    "quorate.testing",
    "quorate.workbench",
    "quorate.workbench.adversary",
    "quorate.workbench.history",
    "quorate.workbench.labs",
    "quorate.workbench.modelcheck",
    "quorate.workbench.modelcheck.specs",
    "quorate.workbench.sim",
    "quorate.workbench.spec",
    "quorate.runtime",
)
"""The modules whose `__all__` is the public API."""

Section = griffe.DocstringSectionKind
NO_RESULT = {"None", "NoReturn", "Iterator[None]", "AsyncIterator[None]"}
NOT_FOR_CALLERS = {"NotImplementedError", "AssertionError"}


def is_ours(thing: object) -> bool:
    """Whether Quorate defines a class or function."""
    return str(getattr(thing, "__module__", "")).startswith("quorate")


def public_objects(modules: Iterable[str] = PUBLIC_MODULES) -> dict[str, Any]:
    """The public classes, functions, methods and properties, by their dotted names."""
    found: dict[Any, str] = {}
    for module in map(importlib.import_module, modules):
        for name in module.__all__:
            thing = getattr(module, name)
            if is_ours(thing) and (inspect.isclass(thing) or inspect.isfunction(thing)):
                found.setdefault(thing, f"{module.__name__}.{name}")
                for attribute, member in public_members(thing):
                    found.setdefault(member, f"{module.__name__}.{name}.{attribute}")
    return {name: thing for thing, name in found.items()}


def public_members(thing: Any) -> Iterator[tuple[str, Any]]:
    """The public methods and properties of a class. An override may inherit its docstring."""
    for base in filter(is_ours, getattr(thing, "__mro__", ())):
        for name, member in vars(base).items():
            member = getattr(member, "__func__", member)
            is_method = inspect.isfunction(member) and is_ours(member)
            if name.startswith("_") or not (is_method or _is_property(member)):
                continue
            if member.__doc__ or not any(hasattr(each, name) for each in base.__mro__[1:]):
                yield name, member


def _is_property(thing: object) -> bool:
    return isinstance(thing, property | cached_property)


def problems(thing: Any) -> Iterator[str]:
    """What the docstring of a public object lacks, or has in excess."""
    if not thing.__doc__:
        yield "has no docstring"
        return
    parsed = griffe.Docstring(inspect.cleandoc(thing.__doc__)).parse("google", warnings=False)
    sections = {section.kind: section.value for section in parsed}
    if inspect.isfunction(thing):
        yield from _parameter_problems(thing, sections)
        yield from _raise_problems(thing, sections)
        result = inspect.signature(thing, annotation_format=Format.STRING).return_annotation
        if result not in NO_RESULT and not sections.keys() & {Section.returns, Section.yields}:
            yield "has no Returns section"
    elif inspect.isclass(thing) and not issubclass(thing, BaseException | enum.Enum):
        yield from _class_problems(thing, sections)


def _class_problems(cls: type, sections: dict[Section, Any]) -> Iterator[str]:
    attributes = {each.name for each in sections.get(Section.attributes, ())}
    if hasattr(cls, "__struct_fields__") or hasattr(cls, "_fields"):
        for field in inspect.get_annotations(cls).keys() - attributes:
            if not field.startswith("_"):
                yield f"does not describe `{field}` under Attributes"
        return
    constructor = vars(cls).get("__init__")
    is_internal = "Created by" in str(cls.__doc__)  # callers get such an object from a method
    if inspect.isfunction(constructor) and is_ours(constructor) and not is_internal:
        yield from _parameter_problems(constructor, sections)


def _parameter_problems(
    function: Callable[..., Any], sections: dict[Section, Any]
) -> Iterator[str]:
    parameters = list(inspect.signature(function).parameters)
    receiver = {"self", "cls"}.intersection(parameters[:1])
    actual = set(parameters) - receiver
    described = {each.name.lstrip("*") for each in sections.get(Section.parameters, ())}
    for name in sorted(actual - described):
        yield f"does not describe `{name}` under Args"
    for name in sorted(described - actual):
        yield f"describes `{name}`, which is not a parameter"


def _raise_problems(function: Callable[..., Any], sections: dict[Section, Any]) -> Iterator[str]:
    described = {str(each.annotation) for each in sections.get(Section.raises, ())}
    raised = {
        node.exc.func.id
        for node in ast.walk(ast.parse(textwrap.dedent(inspect.getsource(function))))
        if isinstance(node, ast.Raise)
        and isinstance(node.exc, ast.Call)
        and isinstance(node.exc.func, ast.Name)
        and node.exc.func.id[0].isupper()
    }
    for name in sorted(raised - described - NOT_FOR_CALLERS):
        yield f"does not describe {name} under Raises"


def offenders(modules: Iterable[str] = PUBLIC_MODULES) -> list[str]:
    """One line for each problem in the docstrings of some public modules."""
    objects = public_objects(modules)
    return [f"{name} {problem}" for name, thing in objects.items() for problem in problems(thing)]


if __name__ == "__main__":
    sys.exit("\n".join(offenders(sys.argv[1:] or PUBLIC_MODULES)) or None)
