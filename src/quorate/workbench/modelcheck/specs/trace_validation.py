"""Follows the log of a running system to check whether a specification allows its behaviour.

All states that the system may be in are carried from line to line. If none is left, the system did
something that the specification does not allow.
"""

from collections.abc import Iterable, Iterator, Mapping
from enum import Enum
from typing import Any, NamedTuple

from quorate.errors import UsageError
from quorate.kernel.formatting import brief
from quorate.kernel.maps import Map
from quorate.kernel.property import truth
from quorate.workbench.spec import (
    Action,
    PropertyKind,
    Spec,
    declared,
    initial_states,
    properties_of,
)

STATES_MAX = 100_000
Line = dict[str, Any]


class Move(NamedTuple):
    """A possible step: its name, the next state, and how that state differs from the log."""

    name: str
    state: Spec
    unlike: tuple[str, ...] = ()


class Validation(NamedTuple):
    """The result of checking a log against a specification.

    Attributes:
        lines: How many lines were checked.
        line: The number of the first line that the specification does not allow, or that violates
            an invariant; 0 if there is none.
        broken: The name of the violated invariant, if any.
        before: A state in which the system may have been at that line.
        moves: The steps that are possible from `before`.
        stop_reason: What ended the check early, if anything.
        unread: The keys in the log that the specification does not know.
        unchecked: If no line is wrong, the properties that were not judged. Only invariants are
            judged.
    """

    lines: int
    line: int = 0
    broken: str = ""
    before: Spec | None = None
    moves: tuple[Move, ...] = ()
    stop_reason: str = ""
    unread: tuple[str, ...] = ()
    unchecked: tuple[str, ...] = ()

    @property
    def exit_code(self) -> int:
        """The exit code: 0 if the whole log is allowed, 1 if it is not, 2 if that is unknown."""
        return 1 if self.line else 2 if self.stop_reason else 0


def validate_log(
    spec: Spec,
    log: Iterable[tuple[int, Line]],
    *,
    unlogged: Iterable[str] = (),
    states_max: int = STATES_MAX,
) -> Validation:
    """Follow a log, given as numbered lines, from the initial states of `spec` on.

    `Spec.from_log` says what a line means. A line may name an action, or a name given by `next`,
    with its arguments; otherwise it describes a state. Its other entries are the values of
    variables or properties after the step; for a Map, only the entries that it names count. Values
    in `before` apply before the step. `unlogged` actions may happen between any two lines.
    """
    reader = _Reader(type(spec), frozenset(unlogged))
    states = dict.fromkeys(initial_states(spec))
    properties = properties_of(type(spec), next(iter(states), spec))
    invariants = [prop for prop in properties if prop.kind is PropertyKind.ALWAYS]

    count = 0
    for number, raw in log:
        line = type(spec).from_log(spec, raw)
        if line is None:
            continue
        reader.note(line)
        count += 1

        before = reader.with_unlogged_steps(states, states_max)
        if len(before) > states_max:
            return Validation(count, stop_reason=f"{states_max:,} possible states at line {number}")
        states = {move.state: None for state in before for move in reader.explain(state, line)}
        if not states:
            state, moves = reader.nearest(before, line)
            return Validation(count, number, before=state, moves=moves, unread=reader.unread)

        for prop in invariants:
            broken = next(iter(states))
            states = {s: None for s in states if truth(prop.name, prop.holds(s))}
            if not states:
                return Validation(count, number, prop.name, broken)

    if not count or not reader.read:
        raise UsageError(
            "the log must mention an action or a variable of the specification: override "
            "Spec.from_log to translate its lines"
        )
    unchecked = tuple(prop.name for prop in properties if prop not in invariants)
    return Validation(count, unread=reader.unread, unchecked=unchecked)


class _Reader:
    """Matches the lines of a system's log against the actions and states of a specification."""

    def __init__(self, spec: type[Spec], unlogged: frozenset[str]) -> None:
        self.actions = {action.name: action for action in declared(spec, Action)}
        self.spec = spec
        self.unlogged = unlogged
        self._others: dict[str, None] = {}
        self.read = False
        for name in unlogged - self.actions.keys():
            self._reject(name)

    def _reject(self, name: str) -> None:
        raise UsageError(f"action must be one of {', '.join(self.actions)}; got {name!r}")

    @property
    def unread(self) -> tuple[str, ...]:
        return tuple(self._others)

    def _has(self, name: str) -> bool:
        return name in self.spec.__variables__ or isinstance(
            getattr(self.spec, name, None), property
        )

    def note(self, line: Line) -> None:
        """Record which entries of a line the specification knows.

        Raises UsageError for an unknown action.
        """
        name = str(line.get("action") or "").partition("(")[0]
        action = self.actions.get(name)
        if name and action is None and self.spec.next is Spec.next:
            self._reject(name)
        known = {"action", "before", *(action.domains if action else ())}
        for name in (*line, *line.get("before", ())):
            if name in known or self._has(name):
                self.read = True
            else:
                self._others[name] = None

    def moves(self, state: Spec, line: Line) -> Iterator[Move]:
        """Yield the possible steps in a state that match the action of a line."""
        wanted = line.get("action")
        for action in self.actions.values():
            if wanted is None or wanted.partition("(")[0] == action.name:
                for given in action.choices(state):
                    name = action.label(given).name
                    if wanted in (None, action.name, name) and _agree(line, given):
                        for after in action.successors(state, given):
                            yield Move(name, after)
        if wanted not in self.actions:
            for name, after in self.spec.next(state) or ():
                if wanted in (None, name):
                    yield Move(name, after)

    def with_unlogged_steps(self, states: dict[Spec, None], most: int) -> dict[Spec, None]:
        """Return the states that any number of unlogged steps can reach from `states`.

        The search ends as soon as it has found more than `most` states.
        """
        found = dict(states)
        waiting = list(states) if self.unlogged else []
        while waiting and len(found) <= most:
            state = waiting.pop()
            for name in sorted(self.unlogged):
                for move in self.moves(state, {"action": name}):
                    if move.state not in found:
                        found[move.state] = None
                        waiting.append(move.state)
        return found

    def explain(self, state: Spec, line: Line) -> Iterator[Move]:
        """Yield the steps from `state` that match the action and the values in a log line."""
        if any(self.differences(line.get("before", {}), state)):
            return
        if "action" not in line and not any(self.differences(line, state)):
            yield Move("", state)
        for move in self.moves(state, line):
            if not any(self.differences(line, move.state)):
                yield move

    def nearest(self, states: Iterable[Spec], line: Line) -> tuple[Spec, tuple[Move, ...]]:
        """Return the state that comes closest to matching a log line, with its possible steps."""
        best: tuple[int, Spec, tuple[Move, ...]] | None = None
        for state in states:
            early = tuple(self.differences(line.get("before", {}), state))
            moves = [
                Move(name, after, (*early, *self.differences(line, after)))
                for name, after, _ in self.moves(state, line)
            ] or list(self.moves(state, {k: v for k, v in line.items() if k != "action"}))
            moves.sort(key=lambda move: len(move.unlike))
            distance = len(moves[0].unlike) or len(line) + 1 if moves else len(line) + 2
            if best is None or distance < best[0]:
                best = distance, state, tuple(moves)
        assert best is not None  # there is always a state before a line
        return best[1:]

    def differences(self, line: Line, state: Spec) -> Iterator[str]:
        """Yield the differences between a line and a state."""
        action = self.actions.get(str(line.get("action")))
        for name, logged in line.items():
            if name in ("action", "before") or (action and name in action.domains):
                continue
            if self._has(name):
                yield from mismatches(name, logged, getattr(state, name))


def _agree(line: Line, given: dict[str, Any]) -> bool:
    return all(not any(mismatches("", line[k], value)) for k, value in given.items() if k in line)


def mismatches(name: str, logged: Any, value: Any) -> Iterator[str]:
    """Yield the differences between a value from the log and a value of the specification.

    For a Map or record, only the entries named in the data count. A set is a list in any order.
    """
    if isinstance(logged, Mapping):
        for key, inner in logged.items():
            yield from mismatches(f"{name}[{key}]", inner, _entry(value, key))
    elif isinstance(value, frozenset) and isinstance(logged, list | tuple):
        alike = [[not any(mismatches("", item, member)) for member in value] for item in logged]
        if len(logged) != len(value) or not all(map(any, [*alike, *zip(*alike, strict=True)])):
            yield f"{name} {brief(value)}; the log has {brief(logged)}"
    elif isinstance(value, tuple) and isinstance(logged, list | tuple):
        if len(logged) != len(value):
            yield f"{name} {brief(value)}; the log has {brief(logged)}"
        else:
            for place, pair in enumerate(zip(logged, value, strict=True)):
                yield from mismatches(f"{name}[{place}]", *pair)
    else:
        plain = value.value if isinstance(value, Enum) else value
        if logged != plain or isinstance(logged, bool) != isinstance(plain, bool):
            shown = repr(logged) if brief(logged) == brief(value) else brief(logged)
            yield f"{name} {brief(value)}; the log has {shown}"


def _entry(value: Any, key: str) -> Any:
    """Return the field or Map entry whose name or key is `key` as a string, or else None."""
    if isinstance(value, Map | Mapping):
        return next((item for candidate, item in value.items() if str(candidate) == key), None)
    return getattr(value, key, None)
