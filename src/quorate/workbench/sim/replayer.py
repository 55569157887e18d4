"""Runs a recorded trace again, step by step, and tests whether every step is the same."""

import base64
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, Crash, Header, Kind, Record, Trace, World
from quorate.kernel.ballot_cycles import repeats
from quorate.kernel.process import messages_of
from quorate.protocols import class_at
from quorate.runtime import recording
from quorate.runtime.state_codec import Image
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.sim.trace_executor import Execution, Impossible
from quorate.workbench.traces.crash_effects import final_crashes, unheard_steps
from quorate.workbench.traces.reader import read_header, read_trace


class Replay(msgspec.Struct, frozen=True):
    """The result of a replay.

    Attributes:
        violated: The name of the violated property, if any.
        steps: How many steps were replayed.
        difference: Where and how the replay first differs from the trace, or None.
        lines: A line of text for each step.
    """

    violated: str | None
    steps: int
    difference: str | None
    lines: tuple[str, ...]

    @property
    def verdict(self) -> str:
        """The outcome: "differs" if the replay and trace differ, else "holds" or "violated"."""
        return "differs" if self.difference else "violated" if self.violated else "holds"


def _replay_step(execution: Execution, record: Record, heard: bool) -> str:
    """Repeat a recorded step, and return its line. Raises Impossible if the step differs."""
    step = execution.happen(record.node, record.event, heard)
    again = step.record(record.at_us, record.cause)
    has_effects = step.error is None and not isinstance(record.event, Crash)
    if has_effects and again.digest != record.digest:
        raise Impossible("the step's effects differ from those recorded")
    return again.line


def _check_end(world: World, execution: Execution, header: Header) -> str | None:
    """Judge the end of the run. Returns how it differs from the header, if it does.

    If several properties broke, the one that the header names counts.
    """
    monitor = execution.monitor
    name = header.violated
    monitor.check_all()

    kinds = {prop.name: prop.kind for prop in world.properties}
    if monitor.violated is None and (
        kinds.get(name or "") is not Kind.AT_REST or execution.at_rest()
    ):
        monitor.check_at_end(name)

    if name is not None and name not in monitor.broken:
        execution.gone.clear()  # the recording may end before a node that was down returned
        monitor.check_all()
    if name in monitor.broken:
        monitor.violated = name

    if (name or "").startswith(NO_DEADLOCK):
        return None  # what happens within the network is not recorded
    if name not in (None, monitor.violated):
        return f"the end: {name} is not violated here, but it is in the trace"
    return None


def replay(world: World, trace: Trace) -> Replay:
    """Run a trace again, and compare the effects of each step, up to the first that differs.

    A trace with a loop must end in the state in which the loop began, except that the round numbers
    may be higher.

    Args:
        world: The world in which to run the trace.
        trace: A trace of the simulator, the checker or the shrinker.

    Returns:
        The first difference, if any, and the violated property.

    Example:
        >>> from quorate.workbench import Actor, World, always, check
        >>> from quorate.workbench.sim import replay
        >>> class Light(Actor):
        ...     on: bool = False
        ...
        ...     def on_start(self, ctx, recovered):
        ...         self.on = True
        >>> dark = always("dark", lambda state: not state.actors["light"].on)
        >>> world = World(processes=(Light("light"),), properties=(dark,))
        >>> result = replay(world, check(world).violation.trace)
        >>> result.verdict, result.violated
        ('violated', 'dark')
    """
    loop = -1 if trace.header.loop is None else trace.header.loop
    loop_state: Any = None
    execution = Execution(world)
    silent = unheard_steps(trace.records)
    stops = final_crashes(trace.records)
    lines: list[str] = []

    for index, record in enumerate(trace.records):
        loop_state = execution.state() if index == loop else loop_state
        if index in stops:
            execution.gone.add(record.node)
        try:
            lines.append(_replay_step(execution, record, index not in silent))
        except (Impossible, UsageError) as problem:
            where = f"record {index + 1}, {record.node}: {problem}"
            return Replay(execution.monitor.violated, index + 1, where, tuple(lines))

    difference = _check_end(world, execution, trace.header)
    if loop_state is not None and not repeats(loop_state, execution.state(), world.rounds):
        difference = difference or f"the end: it is not as it was before record {loop + 1}"
    return Replay(execution.monitor.violated, len(lines), difference, tuple(lines))


def load_recording(path: Path, imports: Sequence[str] = ()) -> tuple[Actor, Trace]:
    """Load a real node's recording, and return the actor at its start and the trace.

    `imports` are the files and modules that may be imported for actors outside the catalogue.

    Raises UsageError if the file is not such a recording, or if its actors are not found.
    """
    settings = read_header(path).settings
    if "nodes" in settings:  # see traces.merge
        raise UsageError(
            f"expected the recording of one node, but {path} was merged from {settings['nodes']} "
            "recordings: replay the original files"
        )
    if not {"initial", "durable"} <= settings.keys():
        raise UsageError(
            f"expected the recording of a node, got {path}: record one with Node(record=…) or "
            "`quorate serve --record`"
        )

    try:
        image = Image(recording.from_plain(settings["initial"], partial(class_at, imports=imports)))
    except (TypeError, KeyError) as error:
        raise UsageError(
            f"{path} was recorded by another version of Quorate or of this protocol ({error}): "
            "replay it with that version"
        ) from error
    image.apply(base64.b64decode(settings["durable"]))
    actor = image.restore()
    return actor, read_trace(path, messages_of((actor,)))
