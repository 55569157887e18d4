"""Finds the sentence that says what a property requires."""

import ast
import functools
import inspect
import sys
from collections.abc import Iterator
from itertools import pairwise
from types import ModuleType

from quorate.kernel import Kind, Property
from quorate.workbench.traces.handler_source import source_lines

_WHEN = {
    Kind.ALWAYS: "in every state",
    Kind.SOMETIMES: "in some state",
    Kind.AT_REST: "when nothing more can happen",
    Kind.EVENTUALLY: "from some point on",
}


def statement_of(prop: Property) -> str:
    """Return the documentation of a property or, if it has none, the source of its predicate."""
    if sentence := documentation_of(prop):
        return sentence
    code = getattr(inspect.unwrap(prop.holds), "__code__", None)
    lines = source_lines(code)[1] if code else ()
    source = " ".join(line.strip() for line in lines)
    if code and code.co_name == "<lambda>":
        source = _lambda_body(source)
    return f"This must be true {_WHEN[prop.kind]}: {source or prop.name}"


def documentation_of(prop: Property) -> str:
    """Return the first paragraph of a property's documentation, or "" if it has none.

    The documentation is the string below the assignment of the property or, failing that, the
    docstring of its predicate.
    """
    predicate = prop.holds
    while isinstance(predicate, functools.partial):
        predicate = predicate.func
    docstring = (inspect.isroutine(predicate) and predicate.__doc__) or ""
    text = next(_attribute_docstrings(prop), docstring)
    return " ".join(inspect.cleandoc(text).split("\n\n")[0].split())


def _attribute_docstrings(prop: Property) -> Iterator[str]:
    """Yield the docstring of each global variable that holds this property.

    All modules are searched, because a property may be assigned in another module than the one that
    defines its predicate.
    """
    for module in list(sys.modules.values()):
        if type(module) is not ModuleType or Property not in map(type, list(vars(module).values())):
            continue  # much faster than the loop below, and true of nearly all modules
        for variable, value in list(vars(module).items()):
            is_same = type(value) is Property and (value.name, value.holds) == (
                prop.name,
                prop.holds,
            )
            if is_same and (text := _documented_variables(module).get(variable)):
                yield text


@functools.cache
def _documented_variables(module: ModuleType) -> dict[str, str]:
    try:
        body = ast.parse(inspect.getsource(module)).body
    except OSError, TypeError, SyntaxError:
        return {}
    found = {}
    for pair in pairwise(body):
        match pair:
            case (
                ast.Assign(targets=[ast.Name(name)]) | ast.AnnAssign(target=ast.Name(name)),
                ast.Expr(ast.Constant(str(text))),
            ):
                found[name] = text
    return found


def _lambda_body(source: str) -> str:
    """Cut the body of a lambda out of the lines around it; "" if they contain several lambdas."""
    if source.count("lambda ") != 1:
        return ""
    text = source[source.index("lambda ") :]
    for end in range(len(text), 0, -1):
        try:
            parsed = ast.parse(text[:end], mode="eval").body
        except SyntaxError:
            continue
        if isinstance(parsed, ast.Lambda):
            return ast.unparse(parsed.body)
    return ""
