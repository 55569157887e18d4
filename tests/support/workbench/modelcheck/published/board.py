"""Specifications over shared variables, as a single actor. Its choices are the actions."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from quorate.kernel import Actor, Context, Property, World
from quorate.workbench.modelcheck import Result, check
from support.pins import counts

Way = tuple[str, dict[str, Any]]
"""An action by name, with the new values of the variables that it changes."""


class Board(Actor):
    """An actor whose fields are the variables. Subclasses define how they may change.

    An action that changes nothing is not a step here, and two actions with the same result are one.
    TLC includes both in the states generated, but not in the distinct states.
    """

    begun: bool = False

    def initial(self) -> Iterator[Way]:
        """The initial states, if there are others than the present values of the fields."""
        return iter(())

    def actions(self) -> Iterator[Way]:
        """The actions that are enabled."""
        raise NotImplementedError

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.begun = not any(self.initial())
        self.offer(ctx)

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        changes = ways(self)[str(value)]
        self.begun = True
        for variable, new in changes.items():
            setattr(self, variable, new)
        self.offer(ctx)

    def offer(self, ctx: Context) -> None:
        names = tuple(ways(self))
        if names:
            ctx.choose("action", names)


def ways(board: Board) -> dict[str, dict[str, Any]]:
    """The actions of a board."""
    return _ways(board.__copy__())  # type: ignore[attr-defined,no-any-return]


@lru_cache(maxsize=1_000_000)
def _ways(board: Board) -> dict[str, dict[str, Any]]:
    found = list(board.actions() if board.begun else board.initial())
    named = dict(found)
    assert len(named) == len(found), "two actions share a name"
    return named


def look(board: Board, *properties: Property) -> Result:
    """Check a specification."""
    return check(World(processes=(board,), properties=properties))


def explore(board: Board, *properties: Property) -> tuple[Result, dict[str, int]]:
    """Check a specification completely. If there are several initial states, the state in which one
    of them is chosen does not count."""
    result = look(board, *properties)
    found = counts(result)
    if any(board.initial()):
        found = {name: count - 1 for name, count in found.items()}
    return result, found


def put(row: tuple[Any, ...], index: int, value: Any) -> tuple[Any, ...]:
    """A row with one entry replaced."""
    return (*row[:index], value, *row[index + 1 :])
