"""Inspects a user's code: which modules are theirs, and what a function's bytecode does."""

import dis
import functools
import traceback
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from types import CodeType

from quorate.kernel import World
from quorate.kernel.process import roles_of

LOOKUPS = ("LOAD_ATTR", "LOAD_METHOD")


@functools.cache
def operations(code: CodeType) -> tuple[tuple[str, object], ...]:
    """Return the bytecode operations of a function and its nested functions, with arguments."""
    found = [(instruction.opname, instruction.argval) for instruction in dis.get_instructions(code)]
    for constant in code.co_consts:
        found += operations(constant) if isinstance(constant, CodeType) else ()
    return tuple(operation for operation in found if operation[0] != "EXTENDED_ARG")


def looked_up(code: CodeType, *kinds: str) -> dict[str, None]:
    """Return the names that bytecode operations of these kinds look up, in order."""
    return {str(name): None for kind, name in operations(code) if kind in kinds}


def first_arguments(code: CodeType, method: str) -> Iterator[str | None]:
    """Yield the first argument of each call of `method`, or None if it is no string constant."""
    for (kind, name), (next_kind, value) in pairwise(operations(code)):
        if kind in LOOKUPS and name == method:
            first = value[0] if isinstance(value, tuple) and value else value
            yield first if next_kind == "LOAD_CONST" and isinstance(first, str) else None


def is_user_module(module: str | None) -> bool:
    """Return whether a module is the user's own.

    Files are loaded under names with a colon. Worlds of this package are not judged for mistakes,
    because they leave out parts of some protocols on purpose.
    """
    return module is not None and (not module.startswith("quorate.") or ":" in module)


def has_user_roles(world: World) -> bool:
    """Return whether any role of a world is of a class that the user wrote."""
    roles = (role for process in world.processes for role in roles_of(process))
    return any(is_user_module(type(role).__module__) for role in roles)


def error_location(error: BaseException) -> str:
    """Return where an error was raised in the user's file, such as " in bank.py, line 7".

    The result is empty if the traceback contains none of the user's code.
    """
    lines = [
        (frame.f_code.co_filename, number)
        for frame, number in traceback.walk_tb(error.__traceback__)
        if is_user_module(frame.f_globals.get("__name__"))
    ]
    lines = [(file, number) for file, number in lines if file == lines[0][0]]
    return f" in {Path(lines[-1][0]).name}, line {lines[-1][1]}" if lines else ""


@functools.cache
def returns_nothing(code: CodeType | None) -> bool:
    """Return whether a function never returns a value, for example because it only asserts."""
    for before, end in pairwise(dis.get_instructions(code) if code else ()):
        nothing = before.opname.startswith("LOAD_CO") and before.argrepr == "None"
        if end.opname == "RETURN_VALUE" and (end.is_jump_target or not nothing):
            return False  # a jump target, as in `return found or None`
        if end.opname == "RETURN_CONST" and end.argval is not None:
            return False
    return code is not None
