"""What does a protocol do in a partition, or when its leader crashes at the worst time?

A scenario is a list of acts of the adversary, each at a virtual time or when a message of some kind
arrives. The ones here are made for the protocol that they are run with; others can be read from a
file. Command: `quorate simulate PROTOCOL --scenario NAME`, or `--scenario list`.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate._util import terminal
from quorate.errors import UsageError
from quorate.kernel import NodeId, Trace, World, brief
from quorate.properties.bank import balance
from quorate.properties.register import atomic
from quorate.protocols import build_world
from quorate.protocols.bank import CashMachine
from quorate.protocols.two_generals import General
from quorate.workbench import display
from quorate.workbench.sim import Faults, Run, Task, simulate
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.sim.scenario import RECEIVER, SENDER, Act, Action, Scenario, read_scenario
from quorate.workbench.studies.two_generals import report
from quorate.workbench.traces.spacetime import build_diagram

LEADER: dict[str, tuple[str, str]] = {
    "chandra_toueg": ("Estimate", RECEIVER),
    "multi_paxos": ("Heartbeat", SENDER),
    "paxos": ("Promise", RECEIVER),
    "paxos_commit": ("Accepted", RECEIVER),
    "two_phase_commit": ("Prepared", RECEIVER),
}
"""A message of each protocol that shows who leads or coordinates: its sender or its receiver."""

TAKEOVER = {
    "chandra_toueg": "The others wait until they suspect it, and turn to the next coordinator.",
    "multi_paxos": "The others miss its heartbeats. One of them collects promises, and leads.",
    "paxos": "Its round remains open. Another proposer starts a new one, and completes it.",
    "paxos_commit": "Another leader takes over, with a higher ballot.",
    "two_phase_commit": "Participants that are prepared are blocked, and ask for the outcome.",
}
"""What happens after the leader has crashed."""

DUELS = 6


class Builtin(msgspec.Struct, frozen=True):
    """A scenario that is made for a protocol and its world.

    `protocols` are those that it is for, or all if empty. One that `delays` messages without bound
    is not for synchronous protocols.
    """

    name: str
    shows: str
    protocols: tuple[str, ...]
    delays: bool
    make: Callable[[Scenario, str, World], Scenario]


BUILTINS: list[Builtin] = []


def builtin(
    name: str, shows: str, protocols: Iterable[str] = (), delays: bool = False
) -> Callable[[Callable[[Scenario, str, World], Scenario]], None]:
    """Register a function that fills in the settings and acts of a scenario."""
    return lambda make: BUILTINS.append(Builtin(name, shows, tuple(protocols), delays, make))


@builtin("partition-and-heal", "A partition that is healed: all nodes must catch up.", delays=True)
def _partition(scenario: Scenario, protocol: str, world: World) -> Scenario:
    names = [process.me for process in world.processes]
    few: tuple[NodeId, ...] = tuple(names[::3])  # less than half of each role
    acts = (
        Act(
            do=Action.PARTITION,
            at_ms=1,
            sides=(few, ("rest",)),
            says="The network is partitioned. A node on the other side looks like a slow one.",
        ),
        Act(do=Action.SAY, at_ms=2_000, says="Nodes that need the other side are waiting."),
        Act(do=Action.HEAL, at_ms=3_000, says="The partition is healed, and all catch up."),
    )
    return replace(scenario, settings={"unsafe_ms": 4_000}, acts=acts)


@builtin(
    "leader-crash",
    "The leader crashes in the middle of a round, which must be completed nevertheless.",
    LEADER,
)
def _leader_crash(scenario: Scenario, protocol: str, world: World) -> Scenario:
    message, end = LEADER[protocol]
    acts = (
        Act(
            do=Action.CRASH,
            at_ms=1,
            once=message,
            nodes=(end,),
            says="{nodes} leads, and crashes.",
        ),
        Act(do=Action.SAY, at_ms=100, says=TAKEOVER[protocol]),
        Act(do=Action.SAY, at_ms=4_000, says="It restarts, with the state on its disk."),
    )
    return replace(scenario, settings={"unsafe_ms": 4_000}, acts=acts)


@builtin(
    "duelling-leaders",
    "Two leaders preempt each other again and again, although nothing fails.",
    ("paxos",),
)
def _duel(scenario: Scenario, protocol: str, world: World) -> Scenario:
    acts = [Act(do=Action.PAUSE, nodes=("p2",), says="p1 and p2 both lead. p2 is paused.")]
    for turn in range(DUELS):
        held, free = ("p1", "p2") if turn % 2 == 0 else ("p2", "p1")
        acts += [
            Act(
                do=Action.PAUSE,
                at_ms=100,  # after the first ballots, of which p1 had the lower one
                once="Promise",
                nodes=(held,),
                says=f"{held} gets a promise, but first {free} prepares a higher ballot.",
            ),
            Act(do=Action.RESUME, nodes=(free,)),
        ]
    last = "p2" if DUELS % 2 else "p1"
    acts += [
        Act(
            do=Action.SAY,
            says=f"No node has failed, and nothing is decided. Now {last} may finish.",
        ),
    ]
    settings = {"unsafe_ms": 10_000, "delay_us": "9000,11000"}
    return replace(scenario, settings=settings, acts=tuple(acts))


@builtin(
    "topology-deadlock", "Links with bounded buffers that block may wait for each other in a cycle."
)
def _deadlock(scenario: Scenario, protocol: str, world: World) -> Scenario:
    settings = {"topology": "ring", "link_buffer": 1, "link_full": "block", "unsafe_ms": 10_000}
    return replace(scenario, settings=settings, violates=NO_DEADLOCK, instead={"link_full": "drop"})


@builtin(
    "two-generals",
    "No finite exchange over lossy links gives common knowledge.",
    ("two_generals",),
)
def _two_generals(scenario: Scenario, protocol: str, world: World) -> Scenario:
    general = world.processes[0]
    assert isinstance(general, General)
    waits = max(general.letters - 2, 1)
    acts = [
        Act(do=Action.SAY, once="Letter", says=f"Letter {number} arrives, and is answered.")
        for number in range(1, waits)
    ]
    acts += [
        Act(
            do=Action.PARTITION,
            once="Letter",
            sides=(("a",), ("b",)),
            says="From now on letters are lost. Their writers cannot tell.",
        )
    ]
    settings = {"unsafe_ms": 20_000}
    return replace(scenario, settings=settings, acts=tuple(acts), finds=tuple(report()))


@builtin(
    "cash-machine",
    "$300 are deducted by the bank, and the cash machine loses power before it issues them.",
    ("bank",),
)
def _cash_machine(scenario: Scenario, protocol: str, world: World) -> Scenario:
    naive = any(isinstance(process, CashMachine) for process in world.processes)
    back = (
        "It restarts, but the customer has gone, and the money is lost."
        if naive
        else "It restarts in the prepared state, and asks what was decided."
    )
    acts = (
        Act(
            do=Action.CRASH,
            once="Deduct" if naive else "Prepare",
            nodes=("machine",),
            says="The bank has received the request, and the cash machine loses power.",
        ),
        Act(do=Action.RESTART, at_ms=500, nodes=("machine",), says=back),
    )
    violates = balance.name if naive else ""
    return replace(scenario, settings={"unsafe_ms": 4_000}, acts=acts, violates=violates)


@builtin(
    "split-brain",
    "Both sides of a partition accept writes; with votes=2, only the majority does.",
    ("read_one_write_all",),
)
def _split_brain(scenario: Scenario, protocol: str, world: World) -> Scenario:
    acts = (
        Act(
            do=Action.PARTITION,
            at_ms=200,
            sides=(("c2", "s3"), ("rest",)),
            says="The network is partitioned. Each side suspects the other, and goes on.",
        ),
        Act(
            do=Action.HEAL,
            at_ms=2_000,
            says="The partition is healed. Clients now read two versions.",
        ),
    )
    violates = atomic.name if world.synchronous else ""
    return replace(scenario, settings={"unsafe_ms": 4_000}, acts=acts, violates=violates)


def find_scenario(name: str, protocol: str, world: World) -> Scenario:
    """The scenario of that name for a protocol. Raises UsageError for names that do not fit it."""
    fit = {each.name: each for each in scenarios_of(protocol, world)}
    if name not in fit:
        why = " for this protocol" if any(each.name == name for each in BUILTINS) else ""
        raise UsageError(f"there is no scenario {name!r}{why}. There is: {', '.join(fit)}")
    return fit[name].make(Scenario(name=name, shows=fit[name].shows), protocol, world)


def scenarios_of(protocol: str, world: World) -> tuple[Builtin, ...]:
    """The scenarios that fit a protocol and its world."""
    fit = (each for each in BUILTINS if not each.protocols or protocol in each.protocols)
    return tuple(each for each in fit if not (each.delays and world.synchronous))


# Running one.

LIST = "list"
SEEDS = 100
OUTPUTS_SHOWN = 3
LINES_DRAWN = 60
STEPS_AFTER = 30


def list_scenarios(protocol: str, json: bool) -> int:
    """Print the scenarios that fit a protocol."""
    found = scenarios_of(protocol, build_world(protocol))
    if json:
        terminal.print_json([{"name": each.name, "shows": each.shows} for each in found])
        return 0
    for each in found:
        terminal.entry(each.name, each.shows, max(len(each.name) for each in found))
    return 0


def play(task: Task, name: str, seed: int | None, path: Path | None, json: bool) -> int:
    """Run a scenario, by name or from a file, and print its story and its diagram.

    The exit code is 0 if it shows what it is meant to show.
    """
    world = task.build()
    file = Path(name)
    scenario = read_scenario(file) if file.suffix else find_scenario(name, task.protocol, world)
    run = _played(task, world, scenario, seed)
    assert run.trace is not None  # a scenario is traced
    shown = (run.violated or "").partition(" (")[0] == scenario.violates
    contrast = _contrast(task, world, scenario, run) if scenario.instead and shown else None
    if path is not None:
        display.write_trace(run.trace, path)
    if json:
        terminal.print_json(_data(scenario, run, shown, contrast))
    else:
        _tell(scenario, run, shown, contrast, run.trace)
    if not shown:
        return 2 if run.violated is None else 1
    return 0 if contrast is None or contrast.violated is None else 1


def _played(task: Task, world: World, scenario: Scenario, seed: int | None) -> Run:
    """One run. If the scenario is meant to violate something, it is that of the first seed that
    does."""
    if seed is not None or not scenario.violates:
        return _run(task, world, scenario, seed or 0, {})
    for each in range(SEEDS):
        run = _run(task, world, scenario, each, {})
        if run.violated is not None:
            return run
    return run


def _run(
    task: Task, world: World, scenario: Scenario, seed: int, more: Mapping[str, Any] = {}
) -> Run:
    mine = set(Faults.__struct_fields__)
    unknown = sorted(set(scenario.settings) - mine)
    if unknown:
        raise UsageError(f"the scenario sets {unknown[0]!r}, which is no fault setting")
    settings = {**scenario.settings, **task.fault_settings, **more}
    faults = Faults().with_settings(settings)
    return simulate(world, seed=seed, faults=faults, header=task.header(), acts=scenario.acts)


def _contrast(task: Task, world: World, scenario: Scenario, run: Run) -> Run:
    return _run(task, world, scenario, run.seed, scenario.instead)


def _tell(scenario: Scenario, run: Run, shown: bool, contrast: Run | None, trace: Trace) -> None:
    terminal.say(f"{scenario.name}: {scenario.shows}")
    print()
    for at_us, text in _story(trace):
        print(terminal.wrapped(f"{at_us / 1_000_000:8.3f} s  {text}", " " * 12))
    print()
    _draw(trace)
    print()
    if run.violated:
        terminal.say(f"Seed {run.seed} violates: {run.violated}.")
    else:
        terminal.say(f"Seed {run.seed} holds: no property is violated.")
    if run.reached:
        terminal.say(f"It reached: {', '.join(run.reached)}.")
    if not shown and scenario.violates:
        terminal.say(f"None of {SEEDS} seeds violates: {scenario.violates}.")
    if contrast is not None:
        terms = ", ".join(f"{name}={value}" for name, value in scenario.instead.items())
        verdict = f"violates {contrast.violated}" if contrast.violated else "holds"
        terminal.say(f"With {terms} the same seed {verdict}.")
    if scenario.finds:
        print()
        for line in scenario.finds:
            terminal.say(line)


def _draw(trace: Trace) -> None:
    """Draw the diagram, up to some steps after the last act."""
    times = [record.at_us for record in trace.records]
    ends = [bisect_right(times, note.at_us) for note in trace.notes]
    end = min(ends, default=0) + STEPS_AFTER
    end = max([end, *(each + STEPS_AFTER for each in ends if each < 2 * end)])
    shown = Trace(trace.header, trace.records[:end], trace.notes)
    display.print_diagram(shown, LINES_DRAWN)
    if end < len(times):
        terminal.say(f"… {len(times) - end} steps more; --trace FILE keeps them all")


def _story(trace: Trace) -> list[tuple[int, str]]:
    """The acts, and some of the outputs between them, in the order of time."""
    told = [(note.at_us, note.note) for note in trace.notes]
    diagram = build_diagram(trace, display.world_of(trace.header).processes)
    emitted = [
        (step.at_us, f"{role}: {brief(output)}")
        for step in diagram.steps
        for role, output in step.outputs
    ]
    story: list[tuple[int, str]] = []
    edges = [0, *(at_us for at_us, _ in told), trace.records[-1].at_us + 1]
    for index in range(len(edges) - 1):
        if index:
            story.append(told[index - 1])
        between = [output for output in emitted if edges[index] <= output[0] < edges[index + 1]]
        story += between[:OUTPUTS_SHOWN]
        if len(between) > OUTPUTS_SHOWN:
            at_us, _ = between[-1]
            story.append((at_us, f"… {len(between) - OUTPUTS_SHOWN} more outputs up to here"))
    return story


def _data(scenario: Scenario, run: Run, shown: bool, contrast: Run | None) -> dict[str, Any]:
    assert run.trace is not None
    return {
        "scenario": scenario.name,
        "shows": scenario.shows,
        "shown": shown,
        "seed": run.seed,
        "violated": run.violated,
        "reached": run.reached,
        "steps": run.steps,
        "trace_hash": run.trace_hash,
        "notes": msgspec.to_builtins(run.trace.notes),
        "instead": None
        if contrast is None
        else {**scenario.instead, "violated": contrast.violated},
        "finds": scenario.finds,
    }
