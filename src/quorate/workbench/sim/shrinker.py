"""Shrinks a failing trace to a small one that fails in the same way.

Oracle       The same property must be violated; the run itself may differ.
Steps        Chunks of steps are dropped, then single steps, until no step can go. Steps that depend
             on a dropped one change accordingly, or are dropped with it.
Crashes      A crash within a step is replaced by the step alone, or else moved before or after that
             step, and it loses no writes, as far as the failure allows.
Delays       A message that was overtaken on its link arrives in order, if the failure allows it.
Settings     Each number among the world's settings is lowered as far as the failure allows.
At rest      The run must end at rest: no pending timer or message may change anything.
Eventually   After the remaining steps, faults cease. The world goes on under a fair schedule, as in
             the simulator, with every message that the first run did not lose. The property must
             still not come to hold forever. These further steps end the trace, up to the first
             state that recurs, if there is one, because the run may then repeat itself forever.
             In the end, lost messages arrive there too, if the failure allows it.
Synchronous  No step is dropped. In that model no message is late, so a run with fewer steps might
             not be possible.
Links        If the original run had only the faults of links that its world allows, so has the
             result. Likewise, a run that is stuck only at a bound of the world does not count.
Source       Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input, IEEE TSE
             28(2) 2002; Scott et al., Minimizing Faulty Executions, NSDI 2016
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.kernel import At, Crash, Kind, Property, Record, Trace, World
from quorate.protocols import settings_of
from quorate.workbench.mutants import world_maker
from quorate.workbench.sim.editable_trace import (
    CausalEntry,
    CausalRun,
    CausalTrace,
    causal_trace_of,
    is_timed,
    perform,
    recorded,
    violation_kind,
)
from quorate.workbench.sim.fair_suffix import Lost, fair_suffix, may_hold
from quorate.workbench.sim.link_rules import keeps_to_links, lost_in
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.sim.trace_executor import Impossible
from quorate.workbench.trace_world import as_checked, world_of
from quorate.workbench.traces.step_descriptions import handled

Build = Callable[[Mapping[str, Any]], World]
Progress = Callable[[int, int], None]
SHORT = 20  # steps: few enough for a person to follow, so there is no need to go on
PAIRS_MAX = 60


class Shrunk(msgspec.Struct, frozen=True, kw_only=True):
    """The result of shrinking.

    Attributes:
        trace: The small trace.
        before: The number of steps of the original trace.
        after: The number of steps that are left, without those that follow once faults have ceased.
        runs: How many candidates were tried.
        is_minimal: Whether the search has tried to do without each fault that is left. That is not
            so in a synchronous world, or if the search ended early.
    """

    trace: Trace
    before: int
    after: int
    runs: int
    is_minimal: bool


def shrink(trace: Trace, progress: Progress | None = None, steps_max: int = 0) -> Shrunk:
    """Find a small trace that violates the same property in the same world.

    An interruption (Ctrl-C) ends the search early, with the best result so far.

    Args:
        trace: A failing trace of any executor. Its header names the world.
        progress: Called after each improvement, with the numbers of runs and of remaining steps.
        steps_max: End the search early once its candidates have taken this many steps in all; 0
            for no limit. Unlike a time limit, this gives the same result on every machine.

    Returns:
        The small trace, with the figures of the search.

    Raises:
        UsageError: If the trace violates nothing, or does not replay.
    """
    header = trace.header
    taken = settings_of(world_maker(header.protocol, header.world, header.mutant))
    numbers = {
        name: int(header.settings.get(name, value))
        for name, value in taken.items()
        if type(value) is int
    }

    def build(changed: Mapping[str, Any]) -> World:
        return world_of(msgspec.structs.replace(header, settings={**header.settings, **changed}))

    return shrink_in(build, trace, numbers, progress, steps_max)


def shrink_in(
    build: Build,
    trace: Trace,
    numbers: Mapping[str, int] = {},
    progress: Progress | None = None,
    steps_max: int = 0,
) -> Shrunk:
    """Shrink a trace of a world that is made by the function `build`.

    `numbers` holds the integer settings with which the trace was recorded. The search tries to
    lower them, and passes the changed settings to `build`.
    """
    return _Search(build, trace, numbers, progress, steps_max).run()


class _OutOfSteps(Exception):
    """Raised when the shrinker has executed its maximum number of steps."""


class _Search:
    """One search for a smaller trace. `_best` is the smallest failing run found so far."""

    def __init__(
        self,
        build: Build,
        trace: Trace,
        numbers: Mapping[str, int],
        progress: Progress | None,
        steps_max: int,
    ) -> None:
        name = trace.header.violated
        if name is None:
            raise UsageError("cannot shrink a trace that violates no property")
        if name.startswith(NO_DEADLOCK):
            raise UsageError(
                "cannot shrink a deadlock of links: a trace does not record the state of the "
                "network"
            )
        if trace.header.loop is not None:
            raise UsageError(
                "cannot shrink a trace that ends in a loop; use `quorate replay` to see the whole "
                "trace"
            )

        self._build = build
        self._trace = trace
        self._progress = progress
        self._integer_settings = dict(numbers)
        self._changed: dict[str, int] = {}
        self._world = build({})
        self._name = violation_kind(name)
        of_kind = {prop.name: prop.kind for prop in self._world.properties}
        self._kind = of_kind.get(name, Kind.ALWAYS)
        self._timed = is_timed(self._world)

        self._runs = 0
        self._steps = 0
        self._steps_max = steps_max
        self._is_shrinking = False  # the whole trace is tried regardless of `steps_max`
        self._best: CausalRun
        self._lost = Lost()
        self._keeps_to_links = False
        self._is_minimal = False

    def run(self) -> Shrunk:
        try:
            entries = causal_trace_of(self._world, self._trace)
        except Impossible as problem:
            raise UsageError(f"cannot replay the trace: {problem}") from None

        whole = perform(self._world, entries, self._name)
        self._lost = lost_in(self._world, self._trace, whole)
        self._keeps_to_links = self._is_allowed(whole, self._world)

        if not self._try_whole_trace(entries):
            raise UsageError(f"cannot reproduce the violation of {self._name} from the trace")
        if self._world.synchronous:
            return self._result()

        self._is_shrinking = True
        with suppress(KeyboardInterrupt, _OutOfSteps):  # the best result so far counts
            self._drop_nodes()
            self._drop_chunks()
            ways = (
                self._drop_single_steps,
                self._simplify_crashes,
                self._remove_delays,
                self._lower_settings,
                self._drop_pairs,
            )
            while any(way() for way in ways):
                pass
            self._remove_losses()
            self._is_minimal = True
            self._reorder()
        return self._result()

    def _result(self) -> Shrunk:
        # A safety property is violated after finitely many steps, so no message has to be lost.
        lost = self._lost.messages if self._kind is Kind.EVENTUALLY else frozenset()
        records = recorded(self._best, self._timed, lost)
        kept = len(records)
        if self._kind is Kind.EVENTUALLY:
            tail = fair_suffix(
                self._world, self._best, self._lost, self._eventually_property(self._world)
            )
            records += _with_continued_times(records, tail, self._timed)

        header = self._trace.header
        if header.executor == "check":  # the new header no longer says so
            header = as_checked(header, self._world)
        named = msgspec.structs.replace(
            header,
            executor="shrink",
            settings={**header.settings, **self._changed},
            violated=self._violated(),
        )
        return Shrunk(
            trace=Trace(named, records),
            before=len(self._trace.records),
            after=kept,
            runs=self._runs,
            is_minimal=self._is_minimal,
        )

    def _violated(self) -> str:
        """Return the full name of the violation in the run that was found."""
        broken = self._best.execution.monitor.broken
        return next(
            (name for name in sorted(broken) if violation_kind(name) == self._name), self._name
        )

    # The oracle.

    def _try(
        self,
        entries: Iterable[CausalEntry],
        world: World | None = None,
        changed: dict[str, int] | None = None,
    ) -> bool:
        """Return whether a causal trace still fails in the same way, and keep it if it does.

        To try lower settings, pass them as `changed`, and pass the world built from them as
        `world`.
        """
        if self._is_shrinking and 0 < self._steps_max <= self._steps:
            raise _OutOfSteps

        self._runs += 1
        world = world or self._world
        changed = changed or self._changed
        performed = perform(world, tuple(entries), self._name)
        self._steps += len(performed.entries)
        if self._keeps_to_links and not self._is_allowed(performed, world):
            return False
        if not self._fails(performed, world):
            return False

        self._best = performed
        self._world = world
        self._changed = changed
        if self._progress is not None:
            self._progress(self._runs, len(performed.entries))
        return True

    def _try_whole_trace(self, entries: CausalTrace) -> bool:
        """Return whether the original trace reproduces the violation.

        A node that is down at the end of the trace may have stopped permanently, or may have been
        about to restart. Both cases are tried, and the run that fails later is kept.
        """
        returning = tuple(entry._replace(final=False) for entry in entries)
        found = [
            self._best for candidate in dict.fromkeys((entries, returning)) if self._try(candidate)
        ]
        if found:
            self._best = max(found, key=lambda performed: len(performed.entries))
        return bool(found)

    def _is_allowed(self, performed: CausalRun, world: World) -> bool:
        # Only an Eventually property depends on which messages never arrive.
        return keeps_to_links(
            world, performed, self._lost if self._kind is Kind.EVENTUALLY else None
        )

    def _fails(self, performed: CausalRun, world: World) -> bool:
        execution = performed.execution
        if self._kind is Kind.EVENTUALLY:
            holds, steps = may_hold(world, performed, self._lost, self._eventually_property(world))
            self._steps += steps
            return not holds
        if self._kind is Kind.AT_REST and execution.at_rest():
            execution.monitor.check_at_rest()
        else:
            execution.monitor.check_all()
        return self._name in map(violation_kind, execution.monitor.broken)

    def _eventually_property(self, world: World) -> Property:
        """Return the Eventually property of `world` that the trace being shrunk violates."""
        return next(prop for prop in world.properties if prop.name == self._name)

    # Ways to make a causal trace smaller. Most return whether they did.

    @property
    def _entries(self) -> list[CausalEntry]:
        return self._best.entries

    def _drop_nodes(self) -> None:
        """Try to drop all steps of each node in turn."""
        for node in sorted({entry.node for entry in self._entries}):
            self._try(entry for entry in self._entries if entry.node != node)

    def _drop_chunks(self) -> None:
        """Try to drop runs of consecutive steps, and halve their length after each pass."""
        size = len(self._entries) // 2
        while size > 1:
            end = len(self._entries)
            while end > 0:
                self._try((*self._entries[: max(end - size, 0)], *self._entries[end:]))
                end = min(end - size, len(self._entries))
            size //= 2

    def _drop_single_steps(self) -> bool:
        """Drop steps one by one, the last first."""
        before = len(self._entries)
        end = len(self._entries)
        while end > 0:
            kept = self._try((*self._entries[: end - 1], *self._entries[end:]))
            end = len(self._entries) if kept else end - 1
        return len(self._entries) < before

    def _drop_pairs(self) -> bool:
        """Try to remove two steps at once, and return whether the trace became shorter.

        This finds pairs in which neither step can be removed alone.
        """
        if not SHORT < len(self._entries) <= PAIRS_MAX:
            return False
        for late in range(len(self._entries) - 1, 0, -1):
            for early in range(late):
                some = self._entries
                if self._try((*some[:early], *some[early + 1 : late], *some[late + 1 :])):
                    return True
        return False

    def _at_each_step(self, simplify: Callable[[int], bool]) -> bool:
        changed = False
        at = 0
        while at < len(self._entries):
            changed |= simplify(at)
            at += 1
        return changed

    def _simplify_crashes(self) -> bool:
        return self._at_each_step(self._simplify_crash)

    def _remove_delays(self) -> bool:
        return self._at_each_step(self._deliver_in_order)

    def _simplify_crash(self, at: int) -> bool:
        spare = min(entry.number for entry in self._entries) - 1
        replacements = _simpler_than(self._entries[at], spare)
        return any(self._try(self._with_crash_replaced(at, new)) for new in replacements)

    def _with_crash_replaced(self, at: int, new: CausalTrace) -> CausalTrace:
        """Return the trace with the crash at index `at` replaced by the entries `new`.

        Earlier steps that lost their sends and outputs in that crash get them back.
        """
        earlier = self._entries[:at]
        for index in reversed(range(at)):
            if earlier[index].node == self._entries[at].node:
                if earlier[index].heard:
                    break
                earlier[index] = earlier[index]._replace(heard=True)
        return (*earlier, *new, *self._entries[at + 1 :])

    def _deliver_in_order(self, at: int) -> bool:
        """Let a message arrive just before the first one that overtook it, if any did."""
        entries = self._entries
        late = entries[at]
        first = _first_to_overtake(entries, at)
        if first is None or isinstance(late.event, Crash):
            return False
        event = late.event
        if isinstance(event, At) and isinstance(then := handled(entries[first].event), At):
            event = At(then.at_ms, event.event)  # a clock never runs backwards
        timely = late._replace(at_us=entries[first].at_us, event=event)
        return self._try((*entries[:first], timely, *entries[first:at], *entries[at + 1 :]))

    def _remove_losses(self) -> None:
        """Try to deliver each lost message after the faults end, so that fewer losses remain."""
        if self._kind is not Kind.EVENTUALLY:
            return
        for ref in sorted(self._lost.messages & self._best.refs.keys()):
            lost = self._lost
            self._lost = lost._replace(messages=lost.messages - {ref})
            try:
                lost = self._lost if self._try(self._entries) else lost
            finally:  # the search may end within the attempt
                self._lost = lost

    def _lower_settings(self) -> bool:
        """Try smaller values for the world's integer settings, and keep those that still fail.

        Returns whether any setting was lowered.
        """
        changed = False
        for name, value in sorted(self._integer_settings.items()):
            for lower in sorted({*range(1, min(value, 4)), value // 2, value - 1}):
                if 0 < lower < value and self._try_setting(name, lower):
                    changed = True
                    break
        return changed

    def _try_setting(self, name: str, value: int) -> bool:
        changed = {**self._changed, name: value}
        try:
            world = self._build(changed)
        except Exception:  # a world may not support every number
            return False
        if not self._try(self._entries, world, changed):
            return False
        self._integer_settings[name] = value
        return True

    # The most readable order: causes first, each close to its effects.

    def _reorder(self) -> None:
        if self._timed:
            return
        left = list(self._entries)
        order = list[CausalEntry]()
        while left:
            entry = next((e for e in left if order and _follows(e, order[-1], left)), left[0])
            left.remove(entry)
            order.append(entry)
        best = self._best
        if self._try(order) and len(self._entries) > len(best.entries):
            self._best = best


def _simpler_than(entry: CausalEntry, spare: int) -> Iterator[CausalTrace]:
    """Yield simpler replacements for a crash, the simplest first.

    `spare` is an unused entry number, for the replacement that consists of two entries.
    """
    crash = entry.event
    if not isinstance(crash, Crash) or crash == Crash():
        return
    plain = entry._replace(event=Crash(), cause=None)
    if crash.during is None:
        yield (plain,)
        return
    # The step itself may be what matters, such as a timeout that aborts. Without the crash, the
    # restart that follows is impossible, and is skipped.
    step = entry._replace(event=crash.during, final=False)
    yield (step,)
    yield (plain,)
    yield (step, plain._replace(number=spare))
    if crash.forgets or crash.undone:
        yield (entry._replace(event=Crash(crash.during, crash.sent)),)


def _first_to_overtake(entries: list[CausalEntry], at: int) -> int | None:
    """Find the first step before `at` that received a later message from the same node."""
    cause = entries[at].cause
    numbers = [entry.number for entry in entries[:at]]
    if cause is None or cause[0] not in numbers:
        return None
    sender, *rest = entries[numbers.index(cause[0]) : at]
    later = {entry.number for entry in rest if entry.node == sender.node}
    for step, entry in enumerate(entries[:at]):
        if entry.node == entries[at].node and entry.cause and entry.cause[0] in later:
            return step
    return None


def _with_continued_times(
    records: tuple[Record, ...], tail: tuple[Record, ...], timed: bool
) -> tuple[Record, ...]:
    """Return `tail`, with times that continue those of `records`."""
    last = records[-1].at_us if records else -1
    return tuple(
        msgspec.structs.replace(record, at_us=last + (record.at_us if timed else number))
        for number, record in enumerate(tail, start=1)
    )


def _follows(entry: CausalEntry, last: CausalEntry, left: list[CausalEntry]) -> bool:
    """Return whether `last` caused `entry`, and `entry` is the next step of its node."""
    caused = entry.cause is not None and entry.cause[0] == last.number
    return caused and next(e for e in left if e.node == entry.node) is entry
