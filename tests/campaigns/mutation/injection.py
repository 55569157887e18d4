"""Puts a mutant, or probes for all mutants, into functions that have already been imported.

The changed source is compiled, and its code objects replace those of the live functions. That is
equivalent to editing the file, except that other processes still run the original.
"""

import ast
import builtins
import contextlib
import gc
import importlib
import operator
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from types import CodeType, FunctionType
from typing import Any
from unittest import mock

from campaigns.mutation.mutants import Kind, Mutant, mutants_of, mutated

Rewrite = Callable[[Any], ast.AST]
Codes = dict[FunctionType, CodeType]


class SourceFile:
    """A module, its mutants and its live functions.

    The module's functions must not be frozen by `gc.freeze`, which hides them from the search.

    Args:
        package: The name of the package that `file` is relative to.
        file: The path of the module in that package.
    """

    def __init__(self, package: str, file: str) -> None:
        name = file.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
        module = importlib.import_module(f"{package}.{name}")
        self.path = str(module.__file__)
        self._source = Path(self.path).read_text()
        self.mutants = mutants_of(file, self._source)
        self._functions = [
            each
            for each in gc.get_referrers(vars(module))
            if isinstance(each, FunctionType) and each.__code__.co_filename == self.path
        ]
        self._caches = [each for each in vars(module).values() if hasattr(each, "cache_clear")]
        self._with_probes = self._compiled_with_probes()  # once, and not in each worker

    def with_mutant(self, mutant: Mutant) -> contextlib.AbstractContextManager[None]:
        """A context in which the module behaves as if its source had this one change."""
        return self._replaced(self._compiled({mutant.node: [lambda node: mutated(node, mutant)]}))

    def with_probes(self) -> contextlib.AbstractContextManager[None]:
        """A context in which the module behaves as usual, and reports to the active `Probes`."""
        return self._replaced(self._with_probes)

    def _compiled_with_probes(self) -> Codes:
        rewrites: dict[int, list[Rewrite]] = defaultdict(list)
        # A boundary needs the bare comparison, so its probe is the innermost.
        for mutant in sorted(self.mutants, key=lambda each: each.kind is not Kind.BOUNDARY):
            rewrites[mutant.node].append(_probe_for(mutant))
        return self._compiled(rewrites)

    def _compiled(self, rewrites: dict[int, list[Rewrite]]) -> Codes:
        """The new code of each live function, after the nodes at these positions are rewritten."""
        tree = ast.parse(self._source)
        nodes = list(ast.walk(tree))
        tree = _Rewriter({nodes[position]: each for position, each in rewrites.items()}).visit(tree)
        module = compile(ast.fix_missing_locations(tree), self.path, "exec", dont_inherit=True)
        codes = {_location(code): code for code in _codes_in(module)}
        return {
            function: codes[_location(function.__code__)]
            for function in self._functions
            if "<" not in function.__code__.co_qualname  # inner functions are part of the outer
        }

    @contextlib.contextmanager
    def _replaced(self, codes: Codes) -> Iterator[None]:
        originals = {function: function.__code__ for function in codes}
        self._install(codes)
        try:
            yield
        finally:
            self._install(originals)

    def _install(self, codes: Codes) -> None:
        for function, code in codes.items():
            function.__code__ = code
        for cache in self._caches:
            cache.cache_clear()


@contextlib.contextmanager
def edited(function: Any, old: str, new: str) -> Iterator[None]:
    """A context in which a function behaves as if its source had `new` in place of `old`."""
    original = function.__code__
    source = Path(original.co_filename).read_text()
    assert source.count(old) == 1, f"{original.co_filename} must contain {old!r} once"
    module = compile(source.replace(old, new), original.co_filename, "exec", dont_inherit=True)
    (function.__code__,) = (c for c in _codes_in(module) if _location(c) == _location(original))
    try:
        yield
    finally:
        function.__code__ = original


class Probes:
    """Records the mutants that would have made a difference to a test.

    A condition that is forced to be true can fail only a test in which it was false at some time,
    and a boundary only one in which both sides were equal. This selects far fewer tests than the
    coverage of lines would.

    Attributes:
        reached: The versions of those mutants.
    """

    def __init__(self) -> None:
        self.reached: set[str] = set()

    @contextlib.contextmanager
    def installed(self, files: Sequence[SourceFile]) -> Iterator[None]:
        """A context in which these files report to this object."""
        with contextlib.ExitStack() as stack:
            stack.enter_context(mock.patch.object(builtins, "__probes__", self, create=True))
            for file in files:
                stack.enter_context(file.with_probes())
            yield

    def passed(self, key: str, value: object = None) -> object:
        self.reached.add(key)
        return value

    def condition(self, key: str, forced: bool, value: object) -> object:
        if not isinstance(value, bool | None) and not hasattr(value, "__len__"):
            self.reached.add(key)  # such as `Key.value == ...`, which has no truth value
        elif bool(value) != forced:
            self.reached.add(key)
        return value

    def boundary(self, key: str, comparison: str, left: object, right: object) -> object:
        if left == right:
            self.reached.add(key)
        return getattr(operator, comparison)(left, right)


def _probe_for(mutant: Mutant) -> Rewrite:
    def call(method: str, *arguments: ast.expr) -> ast.Call:
        function = ast.Attribute(ast.Name("__probes__", ast.Load()), method, ast.Load())
        return ast.Call(function, [ast.Constant(mutant.version), *arguments], [])

    def rewrite(node: Any) -> ast.AST:
        if mutant.kind is Kind.DELETE:
            return ast.If(ast.Constant(True), [ast.Expr(call("passed")), node], [])
        if mutant.kind is Kind.LATE:
            return call("passed", node)
        if mutant.kind is Kind.BOUNDARY:
            comparison = type(node.ops[0]).__name__.lower().replace("te", "e")  # LtE is `le`
            return call("boundary", ast.Constant(comparison), node.left, node.comparators[0])
        return call("condition", ast.Constant(mutant.kind is Kind.TRUE), node)

    return rewrite


class _Rewriter(ast.NodeTransformer):
    def __init__(self, rewrites: dict[ast.AST, list[Rewrite]]) -> None:
        self._rewrites = rewrites

    def visit(self, node: ast.AST) -> Any:
        result = self.generic_visit(node)
        for rewrite in self._rewrites.get(node, ()):
            result = ast.copy_location(rewrite(result), node)
        return result


def _codes_in(code: CodeType) -> Iterator[CodeType]:
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield constant
            yield from _codes_in(constant)


def _location(code: CodeType) -> tuple[str, int]:
    return code.co_qualname, code.co_firstlineno
