"""The version of a command: a hash of the code that decides what a call does.

A new process replays the calls since the last snapshot. If `deposit` has been edited to charge a
fee, that process would compute other balances than those that callers were told, and no old process
may be left to contradict it. So each call names the version of its command.

The hash covers the command, and what the command reaches by name in its own module or through its
class: functions, methods, properties and constants. Comments, docstrings, annotations, formatting
and the version of Python do not count. Without source, as in `python -c`, bytecode is hashed.
"""

from __future__ import annotations

import ast
import contextlib
import dis
import functools
import hashlib
import inspect
import linecache
import warnings
from collections import deque
from collections.abc import Hashable, Iterator
from datetime import timedelta
from decimal import Decimal
from itertools import pairwise
from types import CodeType, FunctionType, ModuleType
from typing import Any, get_args

from quorate.errors import UsageError
from quorate.service.recipes.codec import annotations_of
from quorate.service.recipes.replicated.commands import VERSION_DIGITS

_IGNORED_SYNTAX = {"annotation", "returns", "type_comment", "type_params", "kind", "ctx"}
_CONTAINER_METHODS = {*dir(dict), *dir(list), *dir(set), *dir(deque), *dir(str)}
_CLOCK = "quorate.command_time()"
_RANDOM = "quorate.command_random()"
_NONDETERMINISTIC = {
    **dict.fromkeys(("time.time", "time.time_ns", "django.utils.timezone.now"), _CLOCK),
    **dict.fromkeys(("datetime.now", "datetime.utcnow", "datetime.today", "date.today"), _CLOCK),
    **dict.fromkeys(("uuid.uuid1", "uuid.uuid4", "os.urandom", "secrets.token_hex"), _RANDOM),
    **{
        f"random.{name}": _RANDOM
        for name in ("random", "randint", "randrange", "choice", "choices", "sample", "shuffle")
    },
}
"""The usual mistakes, and what to use instead. Digests reveal all others, but only later."""


def version_of(kind: type, method: FunctionType) -> str:
    """Return the version of a command. Raises UsageError if the command reads a clock, say."""
    reached = [method]
    parts = {method.__name__}
    hints = [*annotations_of(kind).values(), *annotations_of(method).values()]
    for function in reached:  # the list grows
        _reject_nondeterminism(function)
        parts.add(_syntax_of(function.__code__) or _bytecode_of(function.__code__))
        for name, value in _references(kind, hints, function):
            if isinstance(value, FunctionType):
                if value not in reached:
                    reached.append(value)
            elif (text := _constant(value)) is not None:
                parts.add(f"{name}={text}")
    return hashlib.sha256(ascii(sorted(parts)).encode()).hexdigest()[:VERSION_DIGITS]


def _references(
    kind: type, hints: list[Any], function: FunctionType
) -> Iterator[tuple[str, object]]:
    """Yield what the names in a function may refer to. `hints` are of fields and arguments."""
    if wrapped := getattr(function, "__wrapped__", None):
        yield "", wrapped
    # The closure of a decorator has the decorated function, and arguments as in `@charging(3)`.
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
        with contextlib.suppress(ValueError):  # the cell is empty
            if isinstance(cell.cell_contents, Hashable):  # a cache differs between processes
                yield name, cell.cell_contents
    # In `def net(amount, fee=FEE)`, the syntax has only the name FEE, and the code never loads it.
    if defaults := [*(function.__defaults__ or ()), *(function.__kwdefaults__ or {}).values()]:
        yield function.__name__, defaults
    module = function.__globals__

    def is_local(value: object) -> bool:
        return getattr(value, "__module__", None) == module.get("__name__")

    classes = [value for value in module.values() if isinstance(value, type) and is_local(value)]
    owners = _classes_in(hints, classes)
    instructions = list(_instructions(function.__code__))
    for name in {step.argval for step in instructions if step.opname == "LOAD_GLOBAL"}:
        value = module.get(name)
        if isinstance(value, type) and is_local(value):
            owners.append(value)
            yield from _member(value, "__post_init__")
        elif is_local(value) or (name.isupper() and not callable(value)):
            yield name, getattr(value, "__wrapped__", value)
    owners = [base for owner in owners for base in owner.__mro__ if is_local(base)]
    for receiver, step in pairwise(instructions):
        if step.opname in ("LOAD_ATTR", "LOAD_METHOD", "LOAD_SUPER_ATTR"):
            # `self.items.pop()` does not call a method `pop` of the replicated class. If that
            # counted, adding such a command would change the versions of the existing ones, and
            # old processes would stop in the middle of a rolling deployment.
            is_own = step.argval not in _CONTAINER_METHODS or _may_be_state(receiver, function)
            for owner in (*owners, *(kind.__mro__[:-1] if is_own else ())):
                yield from _member(owner, step.argval)


def _may_be_state(receiver: dis.Instruction, function: FunctionType) -> bool:
    """Whether an instruction may load the replicated instance, as opposed to a part of it."""
    code = function.__code__
    if not {"super", "type", "__class__"}.isdisjoint(code.co_names):
        return True
    if "LOAD_FAST" not in receiver.opname and receiver.opname != "LOAD_DEREF":
        return receiver.opname == "LOAD_GLOBAL"
    # Python 3.13 loads two variables with one instruction.
    name = receiver.argval[-1] if isinstance(receiver.argval, tuple) else receiver.argval
    return name in code.co_varnames[: code.co_argcount + code.co_kwonlyargcount]


def _member(owner: type, name: str) -> Iterator[tuple[str, object]]:
    member = vars(owner).get(name)
    if isinstance(member, property):
        yield name, member.fget
    elif isinstance(member, staticmethod | classmethod):
        yield name, member.__func__
    elif isinstance(member, FunctionType) or (name.isupper() and member is not None):
        yield name, member


def _classes_in(hints: list[Any], candidates: list[type]) -> list[type]:
    """The candidates that values with these annotations can contain, at any depth."""
    found = list(hints)
    for hint in found:  # the list grows
        parts = annotations_of(hint).values() if hint in candidates else get_args(hint)
        found += [part for part in parts if part not in found]
    return [hint for hint in found if hint in candidates]


def _constant(value: object) -> str | None:
    """A text that is the same for equal data in all processes; None for any other object."""
    if isinstance(value, int | float | str | bytes | Decimal | timedelta | None):
        return ascii(value)
    if isinstance(value, dict):
        value = list(value.items())
    if isinstance(value, tuple | list | set | frozenset):
        items = [str(_constant(item)) for item in value]
        return str(sorted(items) if isinstance(value, set | frozenset) else items)
    return None


def _reject_nondeterminism(function: FunctionType) -> None:
    owner: Any = None
    for step in _instructions(function.__code__):
        name = ""
        if step.opname == "LOAD_GLOBAL":
            owner = function.__globals__.get(step.argval)
            if inspect.isroutine(owner):
                name = f"{getattr(owner, '__module__', '')}.{owner.__name__}"
        elif step.opname in ("LOAD_ATTR", "LOAD_METHOD") and isinstance(owner, ModuleType | type):
            name = f"{owner.__name__}.{step.argval}"
            owner = vars(owner).get(step.argval)
        else:
            owner = None
        if name in _NONDETERMINISTIC:
            raise UsageError(
                f"a command must have the same effect in every process, but "
                f"{function.__qualname__} uses {name}(); use {_NONDETERMINISTIC[name]}, or pass "
                "the value as an argument"
            )


def _nested(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _nested(constant)


def _instructions(code: CodeType) -> Iterator[dis.Instruction]:
    for part in _nested(code):
        yield from (step for step in dis.get_instructions(part) if step.opname != "EXTENDED_ARG")


def _bytecode_of(code: CodeType) -> str:
    return ascii([(step.opname, _constant(step.argval)) for step in _instructions(code)])


def _syntax_of(code: CodeType) -> str | None:
    # The file may have been edited since it was imported. The running code would then claim the
    # version of the new text, so the source counts only if it compiles to the code that runs.
    node = _functions_in("".join(linecache.getlines(code.co_filename))).get(code)
    if node is None:
        return None
    has_docstring = ast.get_docstring(node) is not None
    return _dump([node.name, node.args, node.body[has_docstring:]])


@functools.lru_cache(maxsize=4)
def _functions_in(source: str) -> dict[CodeType, ast.FunctionDef | None]:
    try:
        with warnings.catch_warnings(action="ignore"):
            tree = ast.parse(source)
            module = compile(tree, "", "exec", dont_inherit=True)
    except SyntaxError:
        return {}
    nodes = {
        (node.name, (node.decorator_list[0] if node.decorator_list else node).lineno): node
        for node in ast.walk(tree)
        if isinstance(node, ast.FunctionDef)
    }
    return {code: nodes.get((code.co_name, code.co_firstlineno)) for code in _nested(module)}


def _dump(node: object) -> str:
    """Like `ast.dump`, but without the empty fields that each version of Python adds."""
    if isinstance(node, list):
        return f"[{','.join(map(_dump, node))}]"
    if not isinstance(node, ast.AST):
        return ascii(node)
    fields = (
        f"{name}={_dump(value)}"
        for name, value in ast.iter_fields(node)
        if name not in _IGNORED_SYNTAX and value not in (None, [])
    )
    return f"{type(node).__name__}({','.join(fields)})"
