"""Automatic mutants of a solution of a lab, each with one mistake that a student could make."""

import ast
from collections import Counter
from collections.abc import Collection, Iterator
from typing import NamedTuple

from campaigns.mutation.mutants import FLIPPED

EXITS = (ast.Return, ast.Continue, ast.Break)


class SolutionMutant(NamedTuple):
    """One change to a module.

    Attributes:
        place: The class or the method, such as `Acceptor.on_write`.
        change: The kind of mistake and the code that it changes, without line numbers.
        position: The place of the changed node in `ast.walk` of the module.
        replacement: The node that takes its place.
    """

    place: str
    change: str
    position: int
    replacement: ast.AST

    def applied_to(self, source: str) -> str:
        """The source of the module with this mistake."""
        tree = ast.parse(source)
        old, new = list(ast.walk(tree))[self.position], self.replacement

        class Replacer(ast.NodeTransformer):
            def visit(self, node: ast.AST) -> ast.AST:
                return new if node is old else self.generic_visit(node)

        return ast.unparse(ast.fix_missing_locations(Replacer().visit(tree)))


def solution_mutants(source: str, classes: Collection[str] = ()) -> list[SolutionMutant]:
    """The mutants of some classes of a module, or of all, in the order of the source."""
    tree = ast.parse(source)
    positions = {node: position for position, node in enumerate(ast.walk(tree))}
    roles = [node for node in tree.body if isinstance(node, ast.ClassDef)]
    mutants = []
    seen = Counter[tuple[str, str]]()
    for role in (role for role in roles if not classes or role.name in classes):
        for member in role.body:
            is_method = isinstance(member, ast.FunctionDef)
            place = f"{role.name}.{member.name}" if is_method else role.name
            for change, old, new in _mistakes(member):
                seen[place, change] += 1
                suffix = f" #{seen[place, change]}" if seen[place, change] > 1 else ""
                mutants.append(SolutionMutant(place, change + suffix, positions[old], new))
    return mutants


def _mistakes(node: ast.AST) -> Iterator[tuple[str, ast.AST, ast.AST]]:
    """The changes to a node and to those below it: a name, the old node and the new one."""
    is_assertion = isinstance(node, ast.Assert) or _is_call(node, "require")
    if is_assertion or getattr(node, "name", "") == "__post_init__":
        return
    if isinstance(node, ast.AnnAssign) and ast.unparse(node.annotation).startswith("Stable["):
        assert isinstance(node.annotation, ast.Subscript)
        yield f"volatile: {ast.unparse(node.target)}", node.annotation, node.annotation.slice
    for condition, value in _guards(node):
        yield f"unguarded: {ast.unparse(condition)}", condition, ast.Constant(value)
    if isinstance(node, ast.Compare):
        for index, operator in enumerate(node.ops):
            if type(operator) in FLIPPED:
                operators = [*node.ops[:index], FLIPPED[type(operator)](), *node.ops[index + 1 :]]
                flipped = ast.Compare(node.left, operators, node.comparators)
                yield f"boundary: {ast.unparse(node)}", node, flipped
        votes, members = _size_in(node.left), _size_in(node.comparators[0])
        if votes and members:
            more = ast.BinOp(votes, ast.Add(), ast.Constant(1))
            yield f"smaller quorum: {ast.unparse(node)}", votes, more
    if _is_call(node, "won"):
        quorum, _, voters = ast.unparse(node).partition(".won(")
        more = f"any({quorum}.won({voters[:-1]} | {{extra}}) for extra in {quorum}.nodes)"
        yield f"smaller quorum: {ast.unparse(node)}", node, ast.parse(more, mode="eval").body
    if _is_call(node, "set_timer"):
        assert isinstance(node, ast.Call)
        yield f"no timer: {ast.unparse(node.args[0])}", node, ast.Constant(None)
    for child in ast.iter_child_nodes(node):
        yield from _mistakes(child)


def _guards(node: ast.AST) -> Iterator[tuple[ast.expr, bool]]:
    """The conditions of a node that keep code from running, each with the value that lets it."""
    if isinstance(node, ast.If):
        leaves_early = isinstance(node.body[-1], EXITS) and not node.orelse
        yield from _parts(node.test, not leaves_early)
    elif isinstance(node, ast.comprehension):
        for condition in node.ifs:
            yield from _parts(condition, True)
    elif isinstance(node, ast.While) and isinstance(node.test, ast.BoolOp):
        yield from _parts(node.test, True)
    elif isinstance(node, ast.Return | ast.Assign) and node.value and _is_condition(node.value):
        yield from _parts(node.value, True)


def _parts(condition: ast.expr, value: bool) -> Iterator[tuple[ast.expr, bool]]:
    """Split a condition into the parts that can each be dropped alone."""
    separable = ast.And if value else ast.Or
    if isinstance(condition, ast.BoolOp) and isinstance(condition.op, separable):
        for operand in condition.values:
            yield from _parts(operand, value)
    else:
        yield condition, value


def _is_condition(value: ast.expr) -> bool:
    is_conjunction = isinstance(value, ast.BoolOp) and isinstance(value.op, ast.And)
    is_all = isinstance(value, ast.Call) and ast.unparse(value.func) == "all"
    return is_conjunction or is_all or isinstance(value, ast.Compare)


def _is_call(node: ast.AST, method: str) -> bool:
    return isinstance(node, ast.Call) and getattr(node.func, "attr", "") == method


def _size_in(expression: ast.expr) -> ast.Call | None:
    """The call of `len` in `len(x)`, `2 * len(x)` or `len(x) // 2`."""
    terms = (expression.left, expression.right) if isinstance(expression, ast.BinOp) else ()
    calls = (node for node in (expression, *terms) if isinstance(node, ast.Call))
    return next((call for call in calls if ast.unparse(call.func) == "len"), None)
