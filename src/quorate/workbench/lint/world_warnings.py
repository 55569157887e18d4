"""Finds likely mistakes in a world that violate no property.

Examples are a message to an unknown node, a handler that is never called, and a property that reads
nothing. A warning suggests the name that was probably meant.
"""

import difflib
import inspect
import time
from collections.abc import Collection, Iterable, Iterator
from datetime import date, datetime
from itertools import combinations
from pathlib import Path
from types import BuiltinFunctionType, CodeType, FunctionType, ModuleType
from typing import Any, cast

from quorate._util.introspection import methods_of
from quorate.kernel import Actor, GlobalState, Kind, NodeId, Observer, Output, Property, World
from quorate.kernel.actor import plan_of
from quorate.kernel.handler_coverage import Noted, noted
from quorate.kernel.process import roles_of
from quorate.kernel.property import truth
from quorate.workbench.lint.introspection import (
    LOOKUPS,
    first_arguments,
    is_user_module,
    looked_up,
    operations,
)
from quorate.workbench.lint.shared_state import shared_state_warnings

_CLOCKS = (
    time.time, time.time_ns, time.monotonic, time.monotonic_ns, time.perf_counter,
    time.perf_counter_ns, datetime.now, datetime.utcnow, datetime.today, date.today,  # noqa: TID251
)  # fmt: skip


def find_warnings(world: World, noted: Collection[Noted], complete: bool) -> tuple[str, ...]:
    """Return warnings about a world, based on what was noted while it ran.

    `complete` says whether enough runs were explored to warn about things that never happen. Raises
    UsageError if a property returns no result.
    """
    roles = {type(role) for process in world.processes for role in roles_of(process)}
    own = sorted((r for r in roles if is_user_module(r.__module__)), key=lambda role: role.__name__)

    found = [
        *_unknown_receivers(world, noted),
        *_missing_handlers(own, noted),
        *_counted_outputs(world, noted),
    ]
    found += [*shared_state_warnings(world), *_duplicate_predicates(world), *_clock_reads(own)]
    if not world.properties and own:
        found.append("the world has no properties: the only check is that no step fails")

    # This runs even if `complete` is false, because it also rejects properties without a result.
    vacuous = [*_vacuous_properties(world, noted)]
    if complete:
        found += [*_unused_handlers(own, noted), *_timer_mistakes(own, noted), *vacuous]
    return tuple(dict.fromkeys(found))


def add_output(
    world: World, outputs: tuple[tuple[NodeId, Output], ...], new: tuple[NodeId, Output]
) -> tuple[tuple[NodeId, Output], ...]:
    """Add an output to those of a node, unless it is among them already."""
    if new not in outputs:
        return (*outputs, new)
    note_repeated_output(world, new)
    return outputs


def note_repeated_output(world: World, output: tuple[NodeId, Output]) -> None:
    """Note the invariants that would be violated if they saw this output twice.

    Properties see a repeated output only once, so such an invariant probably checks less than its
    author intended.
    """
    kind = type(output[1]).__name__
    if ("again", kind) in noted:
        return
    noted.add(("again", kind))
    actors = {role.me: role for process in world.processes for role in roles_of(process)}
    for prop in (prop for prop in world.properties if prop.kind is Kind.ALWAYS):
        once, twice = (_result(prop, GlobalState(actors, (output,) * times)) for times in (1, 2))
        if once and twice is False:
            noted.add(("counts", prop.name, kind))


def _counted_outputs(world: World, noted: Collection[Noted]) -> Iterator[str]:
    own = {
        prop.name
        for prop in world.properties
        if is_user_module(getattr(prop.holds, "__module__", ""))
    }
    for _, name, kind in sorted(note for note in noted if note[0] == "counts"):
        if name in own:
            yield (
                f"{name!r} counts {kind}, but an output that a node repeats is seen only once: "
                "if that matters, count in a field of the node"
            )


def _clock_reads(roles: Iterable[type[Actor]]) -> Iterator[str]:
    for role in roles:
        methods = methods_of(role)
        called = [name for name in methods if name.startswith("on_")]
        for name in called:  # others may be for the program that runs the actor
            names = looked_up(methods[name].__code__, *LOOKUPS)
            called += [
                candidate for candidate in names if candidate in methods and candidate not in called
            ]
            if _reads_clock(methods[name]):
                yield (
                    f"{role.__name__}.{name} reads the clock of this machine, which does not show "
                    "virtual time: set a timer, or make the actor Timed and read ctx.at_ms"
                )


def _reads_clock(function: FunctionType) -> bool:
    found: Any = None
    for kind, name in operations(function.__code__):
        if kind == "LOAD_GLOBAL":
            found = function.__globals__.get(str(name))
        elif kind in LOOKUPS and isinstance(found, ModuleType | type):
            found = getattr(found, str(name), None)
        else:
            found = None
        if isinstance(found, BuiltinFunctionType) and found in _CLOCKS:
            return True
    return False


def _duplicate_predicates(world: World) -> Iterator[str]:
    """Yield a warning if two properties of the same kind have the same predicate.

    This usually means that the predicates were defined in a loop, so that all of them see the last
    value of the loop variable.
    """
    for one, other in combinations(world.properties, 2):
        if one.kind is other.kind and _fingerprint(one) == _fingerprint(other) is not None:
            yield (
                f"{one.name!r} and {other.name!r} have the same predicate: a function defined in a "
                "loop sees the last value of the loop variable; bind it, as in "
                "lambda state, node=node: …"
            )
            return  # one warning is enough


def _fingerprint(prop: Property) -> tuple[object, ...] | None:
    """Return the code and the bound variables of a predicate, for comparing it with others.

    Returns None if the predicate is not a function of the user.
    """
    holds: Any = inspect.unwrap(
        prop.holds,
        stop=lambda wrapper: is_user_module(getattr(wrapper, "__globals__", {}).get("__name__")),
    )
    if not (is_user_module(getattr(holds, "__module__", "")) and hasattr(holds, "__code__")):
        return None
    around = *(holds.__closure__ or ()), *(holds.__defaults__ or ()), holds.__kwdefaults__
    # Compared by identity, because a function's variables may not support comparison.
    return holds.__code__, *map(id, (*around, getattr(holds, "__self__", None), prop.per))


def _did_you_mean(name: str | None, known: Iterable[str]) -> str:
    others = [candidate for candidate in known if candidate != name]
    near = difflib.get_close_matches(name, others, 1, 0.5) if isinstance(name, str) else ()
    return f"; did you mean {near[0]}?" if near else ""


def _unknown_receivers(world: World, noted: Collection[Noted]) -> Iterator[str]:
    nodes = {*world.hosts(), *(process.me for process in world.processes)}
    for _, sender, to, message in sorted((n for n in noted if n[0] == "lost"), key=str):
        if to not in nodes:  # messages to traitors are also noted as lost
            yield (
                f"{sender} sends {message} to {to!r}, which does not "
                f"exist{_did_you_mean(to, nodes)}"
            )


def _missing_handlers(roles: Iterable[type[Actor]], noted: Collection[Noted]) -> Iterator[str]:
    for role in roles:
        handled = {cls.__name__ for cls in plan_of(role).handlers}
        for kind, owner, message in sorted(note for note in noted if len(note) == 3):
            if kind == "refused" and owner == role.__name__:
                unused = {name for name in handled if ("took", owner, name) not in noted}
                meant = _did_you_mean(message, unused)
                yield f"{owner} has no handler for {message}, which it receives{meant}"


def _unused_handlers(roles: Iterable[type[Actor]], noted: Collection[Noted]) -> Iterator[str]:
    misaddressed = {note[-1] for note in noted if note[0] == "lost"}
    for role in roles:
        for cls, function in plan_of(role).handlers.items():
            name = cls.__name__
            if name not in misaddressed and ("took", role.__name__, name) not in noted:
                yield f"{role.__name__}.{function.__name__} is never called: no {name} arrives"


def _timer_mistakes(roles: Iterable[type[Actor]], noted: Collection[Noted]) -> Iterator[str]:
    for role in roles:
        yield from _misspelled_cancels(role)
        fired = {note[2] for note in noted if note[:2] == ("rang", role.__name__)}
        if role.on_timer is Actor.on_timer:
            yield from (
                f"{role.__name__} has no on_timer for its timer {n!r}" for n in sorted(fired)
            )
            continue
        on_timer = cast("Any", role.on_timer)
        if not fired and on_timer not in plan_of(role).handlers.values():
            yield f"{role.__name__}.on_timer is never called: no timer expires"
            continue
        words = _string_constants(on_timer.__code__)
        for name in sorted(fired - words):
            near = difflib.get_close_matches(name, words - fired, 1, 0.7)
            if near:
                handler = f"{role.__name__}.on_timer"
                yield f"{handler} tests for {near[0]!r}, but the timer is called {name!r}"


def _misspelled_cancels(role: type[Actor]) -> Iterator[str]:
    """Find timers that are cancelled by a name that no timer has, if all names are known."""
    codes = [method.__code__ for method in methods_of(role).values()]
    armed, cancelled = (
        {name for code in codes for name in first_arguments(code, method)}
        for method in ("set_timer", "cancel_timer")
    )
    names = {name for name in armed - cancelled if name}
    for name in sorted(name for name in cancelled - armed if name and None not in armed):
        if near := difflib.get_close_matches(name, names, 1, 0.7):
            yield f"{role.__name__} cancels {name!r}, but the timer is called {near[0]!r}"


def _string_constants(code: CodeType) -> set[str]:
    """Return the string constants in a function's code."""
    found: set[str] = set()
    for constant in code.co_consts:
        found |= {constant} if isinstance(constant, str) else set()
        found |= (
            {word for word in constant if isinstance(word, str)}
            if type(constant) is tuple
            else set()
        )
    return found


class _Probe:
    """A substitute for GlobalState that records what a predicate reads.

    It contains only the outputs that are passed to the constructor.
    """

    def __init__(self, world: World, *present: tuple[NodeId, Any]) -> None:
        live = {role.me: role for process in world.processes for role in roles_of(process)}
        self.state = GlobalState({**live, **{one.me: one for one in world.observers}}, present)
        self.asked: list[type] = []
        self.reads_state = False
        self._outputs = present

    def __getattr__(self, name: str) -> Any:
        self.reads_state = True
        return getattr(self.state, name)

    def outputs(self, cls: type) -> list[tuple[NodeId, Any]]:
        self.asked.append(cls)
        return [*self._outputs]

    def roles(self, cls: type) -> list[Any]:
        found: list[Any] = [*self.state.roles(cls)]
        self.asked.append(cls)
        self.reads_state |= bool(found)
        return found


def _vacuous_properties(world: World, noted: Collection[Noted]) -> Iterator[str]:
    """Yield warnings about properties that hold only because what they read does not exist.

    There is no warning for a property whose purpose is to forbid such an output.
    """
    roles = {type(role) for process in world.processes for role in roles_of(process)}
    present = {(note[1], note[2]) for note in noted if note[0] == "output"} | {
        *map(_class_name, roles)
    }
    of_user = any(is_user_module(role.__module__) for role in roles)
    for prop in world.properties:
        own = is_user_module(getattr(prop.holds, "__module__", ""))
        if not (of_user or own):
            continue
        if own and prop.per and not prop.reads_actors and ("judged", prop.name) not in noted:
            if not _forbids(prop, world):
                yield f"{prop.name!r} checks nothing: its `per` returns None for all outputs"
            continue

        probe = _Probe(world)
        if prop.kind is Kind.SOMETIMES or _result(prop, probe) is None or probe.reads_state:
            continue

        if not probe.asked:
            yield f"{prop.name!r} reads no output and no actor, so it checks nothing"
        elif not any(_class_names(cls) & present for cls in probe.asked) and (
            not issubclass(probe.asked[0], Output | Actor | Observer)  # such a thing cannot exist
            or not _forbids(prop, world)
        ):
            name, home = _class_name(probe.asked[0])
            known = dict(present)
            if name in known:
                other = Path(known[name]).name
                name = f"{name} of {home}"
                yield f"{prop.name!r} looks for {name}, but there is only that of {other}"
            else:
                yield (
                    f"{prop.name!r} looks for {name}, but there is none{_did_you_mean(name, known)}"
                )


def _forbids(prop: Property, world: World) -> bool:
    """Return whether a property forbids the outputs that it reads.

    This is assumed if a single such output, from any one role, makes the predicate false.
    """
    return all(_result(prop, _Probe(world, (me, None))) is False for me in world.hosts())


def _result(prop: Property, probe: _Probe | GlobalState) -> bool | None:
    """Evaluate a property on a probe, and return None if the predicate raises an exception.

    Raises UsageError if the predicate's result is not a valid truth value.
    """
    try:
        result: object = prop.holds(cast("GlobalState", probe))
    except Exception:
        return None
    return truth(prop.name, result)


def _class_name(cls: type) -> tuple[str, str]:
    return cls.__name__, cls.__module__


def _class_names(cls: type) -> set[tuple[str, str]]:
    """Return the name and the module of a class and of each of its subclasses."""
    return {_class_name(cls)}.union(*map(_class_names, cls.__subclasses__()))
