"""The mutants of a source file: each lacks one check or one step.

A mutant is identified by its file, its function and its change, never by a line number. Messages,
logging, assertions and the validation of arguments are not mutated.
"""

import ast
import enum
import hashlib
import re
from collections import Counter
from collections.abc import Iterator
from typing import Any, NamedTuple

Function = ast.FunctionDef | ast.AsyncFunctionDef

SKIPPED_FUNCTIONS = {"__init__", "__repr__", "__str__", "check_invariants"}
VALIDATION = re.compile(r"raise (TypeError|ValueError|UsageError|InvalidValue|InvalidType)\b")
REPORTING = re.compile(
    r"(log\.\w+|_log_\w+|warnings\.warn|[\w.]*health\.[\w.]+|(\w+\.)*require)\(|"
    r"assert |raise violation"
)
SECONDS = re.compile(r"_s\b|now\b|deadline|monotonic|time\(|_at\b")
"""Two readings of a clock are practically never equal, so `<` and `<=` do not differ for them."""
CLOCK_READINGS = {"clock.now()", "time.monotonic()"}
FLIPPED: dict[type[ast.cmpop], type[ast.cmpop]] = {
    ast.Lt: ast.LtE,
    ast.LtE: ast.Lt,
    ast.Gt: ast.GtE,
    ast.GtE: ast.Gt,
}


class Kind(enum.Enum):
    """The ways in which a node of the syntax tree is changed."""

    TRUE = "true"
    FALSE = "false"
    BOUNDARY = "boundary"
    """`<` becomes `<=`, and so on."""
    DELETE = "delete"
    LATE = "late"
    """A clock is read again where an earlier reading was meant."""


class Mutant(NamedTuple):
    """One change to one function.

    Attributes:
        file: The path of the source file below `src/quorate`.
        function: The qualified name of the outermost function.
        change: The kind and the code that is changed, such as `false: tag == self._tag`.
        kind: How the node is changed.
        node: The position of the node in `ast.walk` of the module.
        line: The node's line, for reports only.
        digest: A digest of the function's code.
        replacement: The clock reading that a LATE mutant inserts.
    """

    file: str
    function: str
    change: str
    kind: Kind
    node: int
    line: int
    digest: str
    replacement: str = ""

    @property
    def key(self) -> str:
        """The identity of the mutant, which survives changes to other code."""
        return f"{self.file} | {self.function} | {self.change}"

    @property
    def version(self) -> str:
        """The identity in a journal, which changes with the code of the function."""
        return f"{self.key} @{self.digest}"


def mutants_of(file: str, source: str) -> list[Mutant]:
    """All mutants of a module, in the order of its source."""
    tree = ast.parse(source)
    positions = {node: position for position, node in enumerate(ast.walk(tree))}
    mutants = []
    seen = Counter[tuple[str, str]]()
    for name, function in _functions(tree):
        sites = [(kind, node, "") for kind, node in _sites(function)]
        sites += _late_readings(function)
        code = digest(ast.dump(function))
        for kind, node, replacement in dict.fromkeys(sites):
            change = f"{kind.value}: {_summary(node)}"
            seen[name, change] += 1
            if seen[name, change] > 1:
                change += f" #{seen[name, change]}"
            place = positions[node], node.lineno
            mutants.append(Mutant(file, name, change, kind, *place, code, replacement))
    return mutants


def digest(code: str) -> str:
    """A short name for this version of some code."""
    return hashlib.sha256(code.encode()).hexdigest()[:8]


def mutated(node: Any, mutant: Mutant) -> ast.AST:
    """The node that takes the place of `node` in a mutant.

    Removed code stays in the function, where it never runs. Without its only `super()`, a method
    would have other free variables, and its code could not replace that of the live function.
    """
    if mutant.kind is Kind.DELETE:
        return ast.If(ast.Constant(False), [node], [])
    if mutant.kind is Kind.LATE:
        return ast.parse(mutant.replacement, mode="eval").body
    if mutant.kind is Kind.BOUNDARY:
        assert isinstance(node, ast.Compare)
        return ast.Compare(node.left, [FLIPPED[type(node.ops[0])]()], node.comparators)
    is_true = mutant.kind is Kind.TRUE
    return ast.BoolOp(ast.Or() if is_true else ast.And(), [ast.Constant(is_true), node])


def _functions(
    scope: ast.Module | ast.ClassDef | ast.If, prefix: str = ""
) -> Iterator[tuple[str, Function]]:
    for node in scope.body:
        if isinstance(node, ast.ClassDef):
            yield from _functions(node, f"{prefix}{node.name}.")
        elif isinstance(node, ast.If) and ast.unparse(node.test) == "not TYPE_CHECKING":
            yield from _functions(node, prefix)
        elif isinstance(node, Function) and node.name not in SKIPPED_FUNCTIONS:
            yield prefix + node.name, node


def _sites(node: ast.AST, may_delete: bool = True) -> Iterator[tuple[Kind, ast.expr | ast.stmt]]:
    """The changes to a node and to the nodes below it."""
    if isinstance(node, ast.stmt):
        if _is_exempt(node):
            return
        if may_delete and _is_step(node):
            yield Kind.DELETE, node
    if isinstance(node, ast.If | ast.IfExp) or (
        isinstance(node, ast.While) and not isinstance(node.test, ast.Constant)
    ):
        yield from _forced(node.test, Kind.FALSE, Kind.TRUE)
    elif isinstance(node, ast.comprehension):
        for condition in node.ifs:
            yield from _forced(condition, Kind.TRUE)
    elif isinstance(node, ast.Return | ast.Assign) and node.value and _is_condition(node.value):
        yield from _forced(node.value, Kind.FALSE, Kind.TRUE)
    elif isinstance(node, ast.Compare) and _has_boundary(node):
        yield Kind.BOUNDARY, node
    if isinstance(node, ast.Raise):
        return
    for child in ast.iter_child_nodes(node):
        # Deleting the only statement of an `if` is the same as forcing its condition.
        is_whole_branch = isinstance(node, ast.If) and [child] in (node.body, node.orelse)
        yield from _sites(child, may_delete=not is_whole_branch)


def _forced(condition: ast.expr, *kinds: Kind) -> Iterator[tuple[Kind, ast.expr]]:
    """Force a condition. Where dropping one operand is the subtler change, do that instead."""
    for kind in kinds:
        neutral = ast.And if kind is Kind.TRUE else ast.Or
        if isinstance(condition, ast.BoolOp) and isinstance(condition.op, neutral):
            for operand in condition.values:
                yield from _forced(operand, kind)
        elif isinstance(condition, ast.UnaryOp) and isinstance(condition.operand, ast.BoolOp):
            yield from _forced(condition.operand, Kind.FALSE if kind is Kind.TRUE else Kind.TRUE)
        else:
            yield kind, condition


def _late_readings(function: Function) -> Iterator[tuple[Kind, ast.expr, str]]:
    """The uses of a clock reading after an `await`, during which time has passed."""
    nodes = list(ast.walk(function))
    awaits = [node.lineno for node in nodes if isinstance(node, ast.Await)]
    uses = [node for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load)]
    for node in nodes:
        if isinstance(node, ast.Assign) and ast.unparse(node.value) in CLOCK_READINGS:
            for use in uses:
                is_later = any(node.lineno < line < use.lineno for line in awaits)
                if is_later and use.id == ast.unparse(node.targets[0]):
                    yield Kind.LATE, use, ast.unparse(node.value)


def _is_exempt(statement: ast.stmt) -> bool:
    """Whether a statement only reports something, or only validates an argument."""
    if isinstance(statement, ast.If):
        *preparations, last = statement.body
        only_prepares = all(_is_exempt(each) or _sets_locals(each) for each in preparations)
        return only_prepares and all(map(_is_exempt, [last, *statement.orelse]))
    text = ast.unparse(statement)
    return bool(REPORTING.match(text) or VALIDATION.match(text))


def _sets_locals(statement: ast.stmt) -> bool:
    return isinstance(statement, ast.Assign) and not any(
        isinstance(node, ast.Attribute | ast.Subscript)
        for target in statement.targets
        for node in ast.walk(target)
    )


def _is_step(statement: ast.stmt) -> bool:
    """Whether deleting a statement leaves code that runs, rather than an undefined name."""
    if isinstance(statement, ast.Expr):
        return isinstance(statement.value, ast.Call | ast.Await)
    if isinstance(statement, ast.Assign):
        return not _sets_locals(statement)
    if isinstance(statement, ast.Return):
        return statement.value is None
    return isinstance(statement, ast.AugAssign | ast.Delete | ast.Raise | ast.Break | ast.Continue)


def _is_condition(value: ast.expr) -> bool:
    if isinstance(value, ast.BoolOp):
        return isinstance(value.op, ast.And) or any(map(_is_condition, value.values))
    is_negation = isinstance(value, ast.UnaryOp) and isinstance(value.op, ast.Not)
    return is_negation or isinstance(value, ast.Compare)


def _has_boundary(compare: ast.Compare) -> bool:
    is_ordering = len(compare.ops) == 1 and type(compare.ops[0]) in FLIPPED
    return is_ordering and not SECONDS.search(ast.unparse(compare))


def _summary(node: ast.AST) -> str:
    """The code of a node without messages, so that rewording one does not rename a mutant."""
    if isinstance(node, ast.Raise):
        return ast.unparse(node).partition("(")[0]
    return re.sub(r"""f?('[^']*'|"[^"]*")""", _elide_message, ast.unparse(node))


def _elide_message(literal: re.Match[str]) -> str:
    return "…" if " " in literal[0] else literal[0]
