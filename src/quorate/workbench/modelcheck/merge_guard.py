"""Verifies that the checker may merge the equal states of a user's world.

Suppose that a desk keeps its waiting clients in a frozenset, and serves `next(iter(waiting))`.
If client 0 asks before client 8, the set iterates as (0, 8), and otherwise as (8, 0). The two
states are equal, so the search explores only the first, and would report that client 8 is never
served first. The guard rejects such a handler instead.

See docs/design/workbench.md#equal-states-must-behave-equally.
"""

from collections.abc import Callable, Iterator
from functools import cache, partial
from typing import Any, ClassVar

from quorate._util.comparison import first_difference
from quorate.errors import UsageError
from quorate.kernel import Actor, CancelTimer, Choose, Effect, Emit, Event, Send, SetTimer
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.kernel.process import unwrapped
from quorate.kernel.records import field_names
from quorate.workbench.equal_values import SortedSet, with_sets_as

Step = tuple[Actor, tuple[Effect, ...]]
ADVICE = "iterate over sorted(…), pick with min(…), or let ctx.choose try each member"


class _ProbeSet(SortedSet):
    """A set with an adjustable iteration order, for detecting code that depends on that order.

    With `order` 0 the set iterates in ascending order, with 1 in descending order, and with higher
    values in a rotated order. For a set of n members, the first n orders put each member first
    once, and each pair in both orders. `largest` records the size of the largest set that was
    iterated over.
    """

    __slots__ = ()
    order: ClassVar[int]
    largest: ClassVar[int] = 0

    def __iter__(self) -> Iterator[Any]:
        members: list[Any] = [*super().__iter__()]
        _ProbeSet.largest = max(_ProbeSet.largest, len(members))
        if self.order == 1:
            return iter(members[::-1])
        start = max(self.order - 1, 0)
        return iter(members[start:] + members[:start])


@cache
def _probe_class(order: int) -> type[_ProbeSet]:
    return type("frozenset", (_ProbeSet,), {"__slots__": (), "order": order})


class MergeGuard:
    """Detects code that behaves differently for equal values, and raises UsageError for it.

    The checker merges equal states, so a handler must not depend on the iteration order of a set,
    or on the difference between values such as 1 and True.
    """

    def __init__(self) -> None:
        self._first: dict[Any, Any] = {}
        # Maps an order and the id of a value to that value and its copy with probing sets. Holding
        # the value keeps Python from reusing the id.
        self._probed: dict[tuple[int, int], tuple[Any, Any]] = {}

    def check_step(self, actor: Actor, event: Event, step: Step, sends_in_order: bool) -> None:
        """Verify that a handler's result does not depend on differences between equal values.

        `sends_in_order` says whether the order of sends to different receivers matters. It does if
        the node may crash between two of them.
        """
        self.check_contents(step[0])
        for effect in map(unwrapped, step[1]):
            if type(effect) is Send:
                self.check_contents(effect.msg)
            elif type(effect) is Emit:
                self.check_contents(effect.output)

        observable = partial(_observable, sends_in_order)
        for result in self._in_each_order(lambda a, e: observable(a.step(e)), actor, event):
            if result != observable(step):
                raise UsageError(
                    f"a handler must not depend on the order of a frozenset, but "
                    f"{type(actor).__name__} {actor.me} does when it handles "
                    f"{brief(core(event))}: {ADVICE}"
                )

    def check_result[T](
        self, name: str, result: T, function: Callable[..., T], *values: Any
    ) -> None:
        """Verify that a property or observer gives the same result for other orders of its sets."""
        if any(other != result for other in self._in_each_order(function, *values)):
            raise UsageError(
                f"{name!r} must not depend on the order of a frozenset, but it does: iterate over "
                "sorted(…), or use all(…) or any(…)"
            )

    def check_contents(self, value: Any) -> None:
        """Verify that `value` is indistinguishable from any equal value that was seen earlier.

        `value` is a state, a message or an output. For example, 1 and True are equal, but a handler
        can distinguish them.
        """
        # The search numbers values by `==`, and from then on uses only the first value that got a
        # number. If Vote(1, "forged") equals Vote(1, "valid"), because votes are compared by their
        # ballot, then no handler and no property would ever see the forged vote.
        first = self._first.setdefault(value, value)
        if found := first_difference(first, value):
            fields = field_names(value) if type(first) is type(value) else ()
            place = type(value).__name__
            for field in fields:
                if part := first_difference(getattr(first, field), getattr(value, field)):
                    place, found = f"{place}.{field}", part
                    break
            one, other = (f"{part!r} ({type(part).__name__})" for part in found[:2])
            raise UsageError(
                f"equal values must not differ, but {place} holds {one} in one run and {other} in "
                "another: use only one type, and let __eq__ compare all fields"
            )

    def _in_each_order(self, function: Callable[..., Any], *values: Any) -> Iterator[Any]:
        """Call `function` with the sets in `values` in various orders, and yield each result.

        If a call raises an exception, the exception is yielded. Nothing is yielded if `values`
        contains no set.
        """
        order = 0
        _ProbeSet.largest = 0
        while order < max(_ProbeSet.largest, 1):
            probed = [self._with_order(order, value) for value in values]
            if all(new is old for new, old in zip(probed, values, strict=True)):
                return
            try:
                yield function(*probed)
            except Exception as error:  # it did not raise in the original order
                yield error
            order += 1

    def _with_order(self, order: int, value: Any) -> Any:
        if not isinstance(value, Actor):  # only actors are seen often enough to be worth keeping
            return with_sets_as(_probe_class(order), value)
        key = (order, id(value))
        if key not in self._probed:
            self._probed[key] = value, with_sets_as(_probe_class(order), value)
        return self._probed[key][1]


def _observable(sends_in_order: bool, step: Step) -> tuple[Actor, dict[Any, list[Effect]]]:
    """Return a step's new actor and its effects, in a form that ignores irrelevant ordering.

    Effects whose order matters, such as the sends to one receiver, share a list. If
    `sends_in_order` is true, all sends and outputs share one list.
    """
    groups: dict[Any, list[Effect]] = {}
    for effect in step[1]:
        inner = unwrapped(effect)
        if type(inner) is Emit or (type(inner) is Send and sends_in_order):
            groups.setdefault(Emit, []).append(effect)
        elif type(inner) is Send:
            groups.setdefault((Send, inner.to), []).append(effect)
        elif type(inner) is SetTimer or type(inner) is CancelTimer:
            groups.setdefault((SetTimer, inner.timer), []).append(effect)
        elif type(inner) is Choose:
            groups.setdefault((Choose, inner.key), []).append(effect)
    return step[0], groups
