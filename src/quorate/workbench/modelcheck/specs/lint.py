"""Finds likely mistakes in a specification that break none of its properties."""

import ast
import difflib
import inspect
import sys
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path

from quorate.errors import UsageError
from quorate.workbench.lint.introspection import returns_nothing
from quorate.workbench.spec import Action, Property, Spec, declarations_in, declared


def require_all_declared(spec: type[Spec]) -> None:
    """Raise UsageError for an action or property that the checker would silently leave out.

    That happens if it is declared outside every class of its file, or if a loop has made several
    properties that all see the last value of the loop variable.
    """
    for parent in spec.__mro__[: spec.__mro__.index(Spec)]:
        names = getattr(sys.modules.get(parent.__module__), "__dict__", {})
        classes = [
            candidate
            for candidate in (*spec.__mro__, *names.values())
            if isinstance(candidate, type)
        ]
        outside = {
            declaration: at for name in names for at, declaration in _globals(name, names[name])
        }
        if outside:
            inside = {
                declaration
                for kind in classes
                for _, declaration in declarations_in("", vars(kind))
            }
            for declaration, name in outside.items():
                if declaration not in inside:
                    raise UsageError(
                        f"{name} must be declared in a specification, or it is ignored: move it "
                        f"into {spec.__name__}"
                    )

    seen: dict[tuple[object, ...], str] = {}
    for prop in declared(spec, Property):
        if prop.name.endswith("]"):
            other = seen.setdefault((prop.name.partition("[")[0], *_fingerprint(prop)), prop.name)
            if other != prop.name:
                raise UsageError(
                    f"{other!r} and {prop.name!r} have the same predicate, because a function "
                    "defined in a loop sees the last value of the loop variable: use an "
                    "argument, as in always(lambda self, node: …, node=NODES)"
                )


def _globals(name: str, value: object) -> Iterable[tuple[str, object]]:
    """Return the declarations in a global variable, ignoring names such as __builtins__."""
    return () if name.startswith("__") else declarations_in(name, value)


def _fingerprint(prop: Property) -> Iterator[object]:
    """Yield the code of a property, and the identity of everything that is bound to it."""
    yield prop.kind
    yield id(prop.abstract)
    yield from map(id, prop.domains.values())
    for function in (prop.holds, prop.source):
        if inspect.isfunction(function):
            yield function.__code__
            yield from map(id, (*(function.__closure__ or ()), *(function.__defaults__ or ())))
            yield id(function.__kwdefaults__)
        else:
            yield id(function)


def find_warnings(
    spec: type[Spec], taken: Collection[str], vacuous: Iterable[str]
) -> Iterator[str]:
    """Yield warnings about a specification after a complete search.

    `taken` holds the names of the steps that happened, with their arguments. `vacuous` holds the
    names of the properties that read no variable.
    """
    actions = {action.name: action.function for action in declared(spec, Action)}
    for name in sorted(actions.keys() - {step.partition("(")[0] for step in taken}):
        function = actions[name]
        why = "it is not enabled in any state"
        if returns_nothing(getattr(function, "__code__", None)) and not inspect.isgeneratorfunction(
            function
        ):
            why = "it never returns a state"
        yield f"{name} is never taken: {why}"

    for name in (*spec.fair, *spec.strongly_fair):
        if name in actions:
            yield f"`fair` applies only to steps from `next`: give {name} @action(fair=True)"
        elif name not in taken:
            near = difflib.get_close_matches(name, sorted(taken), 1, 0.5)
            yield f"{name!r} is declared fair, but no step has that name" + "".join(
                f"; did you mean {suggestion}?" for suggestion in near
            )

    for name in vacuous:
        yield f"{name!r} reads no variable, so it checks nothing"
    if not declared(spec, Property):
        yield f"{spec.__name__} has no properties: only deadlocks and exceptions are found"
    for name in _unused(spec):
        yield f"{name} is never called: add @action or @always, or remove it"


def _unused(spec: type[Spec]) -> list[str]:
    """Return the methods that the files of the specification and its parents never mention."""
    own: dict[str, None] = {}
    mentioned: set[str] = set()
    for kind in spec.__mro__[: spec.__mro__.index(Spec)]:
        own |= dict.fromkeys(
            name for name, member in vars(kind).items() if inspect.isfunction(member)
        )
        file = getattr(sys.modules.get(kind.__module__), "__file__", None)
        if file is None:
            return []
        mentioned |= _mentions(file)
    mentioned.add("__annotate_func__")  # a class with annotations has one
    return [name for name in own if not hasattr(Spec, name) and name not in mentioned]


def _mentions(file: str) -> set[str]:
    """Return all identifiers and all string constants in a Python file."""
    found: set[str] = set()
    for node in ast.walk(ast.parse(Path(file).read_bytes())):
        if isinstance(node, ast.Attribute):
            found.add(node.attr)
        elif isinstance(node, ast.Name):
            found.add(node.id)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            found.add(node.value)
    return found
