"""Describes steps in words: what happened, what changed, and what was done.

The parameter `show` formats values. It is `brief` for the lines that a trace stores, and a
`Notation` for text that people read.
"""

from collections.abc import Iterable, Iterator
from functools import partial
from itertools import groupby, zip_longest
from typing import Any

import msgspec

from quorate._util.sizes import format_count
from quorate.kernel import (
    Actor,
    At,
    By,
    Choice,
    Choose,
    Crash,
    Effect,
    Emit,
    For,
    Ignore,
    Map,
    Message,
    NodeId,
    Persist,
    Receive,
    Send,
    SetTimer,
    Timeout,
    TraceEvent,
)
from quorate.kernel.actor import plan_of
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.kernel.maps import delta_between
from quorate.kernel.process import roles_of, unwrapped
from quorate.workbench.traces.notation import Show

Link = tuple[NodeId, NodeId, Message]
"""A message with its endpoints, as (sender, receiver, message)."""
WHOLE_MAX = 60
"""The longest change, in characters, that is shown as a whole and not by its parts."""


def describe(before: Actor, event: TraceEvent, after: Actor, effects: Iterable[Effect]) -> str:
    """Describe a step in one line: what happened | what changed | what was done.

    The fields that a crash changes are left out.
    """
    changed = () if isinstance(event, Crash) else changes(before, after)
    return " | ".join((headline(event, after.me), *changed, *describe_effects(effects)))


def describe_effects(effects: Iterable[Effect], show: Show = brief) -> Iterator[str]:
    """Describe effects; a message to several nodes is mentioned once."""
    for _, alike in groupby(effects, key=_broadcast_key):
        some = list(alike)
        line = describe_effect(some[0], show)
        if len(some) > 1 and isinstance(unwrapped(some[0]), Send):
            nodes = [
                effect.to for wrapped in some if isinstance(effect := unwrapped(wrapped), Send)
            ]
            line = line.replace(f"→ {nodes[0]} ", f"→ {' '.join(map(str, nodes))} ", 1)
        if line:
            yield line


def _broadcast_key(effect: Effect) -> Effect:
    """Return a key that is the same for all sends of one message by one role."""
    match effect:
        case Send(_, msg):
            return Send("", msg)
        case By(role, Send(_, msg)):
            return By(role, Send("", msg))
        case _:
            return effect


def role_of(event: TraceEvent, node: NodeId) -> NodeId:
    """Return the role of `node` that an event is for."""
    inner = event.event if isinstance(event, At) else event
    return inner.role if isinstance(inner, For) else node


def handled(event: TraceEvent) -> TraceEvent:
    """Return the event of the interrupted step if `event` is a crash in a step, or else `event`."""
    return event.during if isinstance(event, Crash) and event.during is not None else event


def arrival_of(event: TraceEvent, node: NodeId) -> Link | None:
    """Return the message that an event delivers to `node`, or None if it delivers no message."""
    inner = core(event)
    return (inner.src, role_of(event, node), inner.msg) if isinstance(inner, Receive) else None


def headline(event: TraceEvent, node: NodeId, show: Show = brief) -> str:
    """Describe an event at `node` in one line, with the time if the event has one."""
    if isinstance(event, At):
        return f"{headline(event.event, node, show)} at {event.at_ms} ms"
    inner = core(event)
    role = role_of(event, node)
    match inner:
        case Receive(src, msg):
            return f"{role} ← {src} {show(msg)}"
        case Timeout(timer):
            return f"{role} timeout {show(timer)}"
        case Choice(key, value):
            return f"{role} chose {key}={show(value)}"
        case Crash(during, sent, forgets, undone):
            lost = f", {forgets + undone} writes lost" if forgets + undone else ""
            if during is None:
                return f"{role} crash{lost}"
            sends = format_count(sent, "send")
            return f"{headline(during, node, show)}, crash in mid-step after {sends}{lost}"
        case _:
            return f"{role} {'restart' if inner.recovered else 'start'}"


def changes(before: Actor, after: Actor, show: Show = brief) -> Iterable[str]:
    """Describe each changed field by its old and new value.

    The prefix "log" marks a forced write.
    """
    for old, new in zip(roles_of(before), roles_of(after), strict=True):
        plan = plan_of(type(new))
        for field in new.__struct_fields__:
            name = f"log {field}" if field in plan.stable else field
            yield from _describe_field(name, getattr(old, field), getattr(new, field), show)


def _describe_field(name: str, was: Any, now: Any, show: Show) -> Iterator[str]:
    """Describe the change of a field, if any. A map is described entry by entry, even if nested."""
    if was is now:
        return
    if type(now) is Map and isinstance(was, Map):
        delta = delta_between(was, now)
        for key, item in delta.updated:
            yield from _describe_change(f"{name}[{show(key)}]", was.get(key), item, show, "=")
        yield from (f"{name}[{show(key)}] gone" for key in delta.removed)
    elif type(was) is type(now) and _has_map(now):
        for field, old, new in _parts(was, now):
            yield from _describe_field(f"{name}.{field}", old, new, show)
    elif was != now:
        yield from _describe_change(name, was, now, show)


def _has_map(value: Any) -> bool:
    return isinstance(value, msgspec.Struct) and Map in map(type, msgspec.structs.astuple(value))


def _describe_change(name: str, was: Any, now: Any, show: Show, sign: str = "→") -> Iterator[str]:
    """Describe a change by the old and the new value or, if these are long, by their differences.

    With the sign "=", only the new value is shown.
    """
    whole = partial(_whole, name, was, now, show, sign)
    many = isinstance(now, tuple | frozenset) and len(now) > WHOLE_MAX
    long = type(was) is type(now) and (many or len(whole()) > WHOLE_MAX)
    if long and isinstance(now, frozenset):
        yield from (
            f"{name} with {text}" for text in sorted(map(show, sorted(now - was, key=brief)))
        )
        yield from (f"{name} without {text}" for text in sorted(map(show, was - now)))
        return

    parts = _parts(was, now) if long else []
    changed = [part for part in parts if part[1] != part[2]]
    if not 0 < 2 * len(changed) <= len(parts) + 1:  # no part has changed, or most have
        yield whole()
        return

    for place, old, new in changed:
        part = f"{name}.{place}" if isinstance(place, str) else f"{name}[{place}]"
        if old is None:
            yield f"{part}={show(new)}"
        elif new is None:
            yield f"{part} gone"
        else:
            yield from _describe_change(part, old, new, show)


def _whole(name: str, was: Any, now: Any, show: Show, sign: str) -> str:
    return f"{name}={show(now)}" if sign == "=" else f"{name} {show(was)}→{show(now)}"


def _parts(was: Any, now: Any) -> list[tuple[str | int, Any, Any]]:
    """Pair the items or fields of two values of one type, as (index or name, old, new).

    An item that one of two tuples lacks is given as None.
    """
    if isinstance(now, tuple):
        return [(place, old, new) for place, (old, new) in enumerate(zip_longest(was, now))]
    if isinstance(now, msgspec.Struct):
        fields = now.__struct_fields__
        return [(field, getattr(was, field), getattr(now, field)) for field in fields]
    return []


def describe_effect(effect: Effect, show: Show = brief) -> str:
    """Describe an effect in one line. Returns "" for a write, which `changes` describes."""
    match effect:
        case By(role, inner):
            line = describe_effect(inner, show)
            return f"{role}: {line}" if line else ""
        case Send(to, msg):
            return f"→ {to} {show(msg)}"
        case SetTimer(timer, after_ms):
            return f"timer {show(timer)} {after_ms[0]}–{after_ms[1]} ms"
        case Choose(key, options):
            return f"choose {key} of {show(options)}"
        case Emit(output):
            return f"! {show(output)}"
        case Ignore(reason):
            return f"ignored: {reason}"
        case Persist():
            return ""
        case _:
            return f"cancel timer {show(effect.timer)}"
