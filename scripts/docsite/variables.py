"""The docstrings of variables, which exist only in the source, and not at run time."""

import ast
import inspect
from functools import cache
from itertools import pairwise
from types import ModuleType


@cache
def variables_of(module: ModuleType) -> dict[str, str]:
    """Map each variable that a module assigns to its docstring on one line, or else to ""."""
    found = {}
    statements = ast.parse(inspect.getsource(module)).body
    for statement, following in pairwise([*statements, None]):
        match statement:
            case (
                ast.Assign([ast.Name(name)])
                | ast.AnnAssign(ast.Name(name))
                | ast.TypeAlias(ast.Name(name))
            ):
                found[name] = " ".join(_string_in(following).split())
    return found


def _string_in(statement: ast.stmt | None) -> str:
    match statement:
        case ast.Expr(ast.Constant(str(text))):
            return text
    return ""
