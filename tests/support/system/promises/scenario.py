"""A scenario is plain data: a program, its first workers, and what then happens to them."""

import random
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Literal, get_args

JOB = "work"
"""The name of the job or of the lock."""
ITEMS = range(12)
"""The pieces of work. Item N belongs to the shard `N % shards`."""
TTL_S = 4.0
PERIOD_S = 3.0

type Kind = Literal["continuous", "scheduled", "lock"]
type Mode = Literal["exclusive", "shared", "semaphore"]
type Behaviour = Literal[
    "works",
    "returns",
    "leaves a task",
    "raises sometimes",
    "raises in shard 0",
    "raises while it stops",
    "hangs once",
]
type Mishap = Literal[
    "raises and leaves a task", "raises behind a loss", "raises long after a stop"
]
type Oddity = Literal["", "no text", "false", "GeneratorExit", "SystemExit"]
type Cleanup = Literal["", "slow", "raises"]
type Callback = Literal["", "slow", "hangs at a shutdown"]
type Opening = Literal[
    "", "run", "lifespan, object", "object, lifespan", "lifespan, client, object", "object; run"
]
type Nesting = Literal["", "exclusive", "shared", "shared in a task", "in on_failure"]
type Action = Literal[
    "pause",
    "resume",
    "trigger",
    "break",
    "break a shard",
    "take the lock",
    "deploy",
    "roll back",
    "stop",
    "kill",
    "stall",
    "freeze",
    "freeze forever",
    "partition",
    "settle",
    "await an error",
]


@dataclass(frozen=True)
class Worker:
    """How one process differs from the others.

    Attributes:
        shards: The number of shards of a continuous job. With 0, the job is a singleton.
        is_broken: Whether the function always raises, as with a wrong password.
        module: The module of a scheduled job's function, whose name is the name of the job.
        mode: How the process takes the lock, if the scenario has no job.
        period_s: The interval of a scheduled job.
        may_hang: Whether the call that "hangs once" may be one of this process.
    """

    shards: int = 0
    is_broken: bool = False
    module: str = "shop"
    mode: Mode = "exclusive"
    period_s: float = PERIOD_S
    may_hang: bool = True


@dataclass(frozen=True)
class Step:
    """What an operator does, or a fault.

    Attributes:
        action: What happens. A stall is a freeze that a lease outlasts. Only a table has
            "settle", which waits until the work runs or is reported, and "await an error".
        target: Selects one of the live workers or of the held shards, modulo their number.
        after_s: The delay since the previous step.
        worker: The process that "deploy" starts.
    """

    action: Action
    target: int = 0
    after_s: float = 3.0
    worker: Worker | None = None


@dataclass(frozen=True)
class Scenario:
    """A program, and what happens to it.

    Attributes:
        kind: A singleton or sharded job, a scheduled job, or processes that take turns at a lock.
        workers: The processes at the start.
        behaviour: What the function does, unless its worker is broken.
        nesting: How the function asks for the lock that it already holds.
        steps: What then happens, in order.
        oddity: What is odd about the exceptions that the function raises.
        cleanup: What the function does in a `finally`. This and the rest are only simulated.
        callback: How long `on_failure` takes.
        opening: The blocks around the jobs, outermost first. With any, the function uses an object,
            in a block of the client. The default is `run` in a block of the client.
        exits: Whether a worker stops as after `sys.exit`, which cancels all its tasks.
    """

    kind: Kind
    workers: tuple[Worker, ...]
    behaviour: Behaviour | Mishap = "works"
    nesting: Nesting | Literal["exclusive in a task"] = ""
    steps: tuple[Step, ...] = ()
    oddity: Oddity = ""
    cleanup: Cleanup = ""
    callback: Callback = ""
    opening: Opening = ""
    exits: bool = False

    @property
    def extras(self) -> dict[str, object]:
        """The fields after `steps` that do not have their defaults."""
        names = "oddity", "cleanup", "callback", "opening", "exits"
        return {name: value for name in names if (value := getattr(self, name))}

    def __str__(self) -> str:
        lines = [f"{self.kind}: {self.behaviour}; nested lock: {self.nesting or 'none'}"]
        lines += [f"{name}: {value}" for name, value in self.extras.items()]
        lines += [f"start {worker}" for worker in self.workers]
        lines += [
            f"after {step.after_s:g} s: {step.action} {step.worker or step.target}"
            for step in self.steps
        ]
        return "\n".join(lines)


_FAULTS: tuple[Action, ...] = "kill", "stall", "freeze", "freeze forever", "partition"
_OF_LOCKS: tuple[Action, ...] = *_FAULTS, "break", "take the lock", "deploy", "roll back", "stop"
_OF_JOBS: tuple[Action, ...] = *_OF_LOCKS, "pause", "resume", "trigger", "deploy", "break a shard"
_MAINTENANCE: tuple[Action, ...] = "pause", "take the lock", "stall", "break"
"""What a script does that must work on all items, and finds that a worker does not stop."""


def draw_scenario(seed: int) -> Scenario:
    """Return the scenario of a seed."""
    draw = random.Random(f"{seed} scenario")
    schedules = random.Random(f"{seed} schedules")
    kind: Kind = draw.choice(("continuous", "continuous", "continuous", "scheduled", "lock"))
    usual_shards = draw.choice((0, 0, 2, 3, 4))

    def draw_worker(unusual: float) -> Worker:
        differs = draw.random() < unusual
        if kind == "lock":
            return Worker(mode=draw.choice(("exclusive", "shared", "shared", "semaphore")))
        is_broken = draw.random() < 0.25
        if kind == "scheduled":
            period_s = PERIOD_S + (schedules.random() < unusual)
            return Worker(0, is_broken, "search" if differs else "shop", period_s=period_s)
        return Worker(draw.choice((0, 2, 3)) if differs else usual_shards, is_broken)

    workers = tuple(draw_worker(0.1) for _ in range(draw.choice((1, 2, 2, 3))))
    steps = []
    for _ in range(draw.randint(1, 7)):
        action = draw.choice(_OF_LOCKS if kind == "lock" else _OF_JOBS)
        worker = draw_worker(0.5) if action == "deploy" else None
        steps.append(
            Step(action, draw.randrange(4), draw.choice((0.0, 0.3, 3.0, 3.0, 7.0)), worker)
        )
    if kind == "continuous" and draw.random() < 0.15:
        steps += [Step(action, after_s=draw.choice((0.3, 1.0))) for action in _MAINTENANCE]
    behaviour = "works" if kind == "lock" else draw.choice(get_args(Behaviour.__value__))
    nests = kind == "lock" or draw.random() < 0.3
    nesting = draw.choice(get_args(Nesting.__value__)) if nests else ""
    scenario = Scenario(kind, workers, behaviour, nesting, tuple(steps))
    extras = random.Random(f"{seed} extras")
    return _with_extras(scenario, extras) if kind != "lock" and extras.random() < 0.5 else scenario


def _with_extras(scenario: Scenario, draw: random.Random) -> Scenario:
    """Vary how the program of a scenario fails, cleans up, opens and closes."""
    if draw.random() < 0.4:
        scenario = replace(scenario, behaviour=draw.choice(get_args(Mishap.__value__)))
    if draw.random() < 0.1:
        scenario = replace(scenario, nesting="exclusive in a task")
    return replace(
        scenario,
        oddity=draw.choice(get_args(Oddity.__value__)),
        cleanup=draw.choice(get_args(Cleanup.__value__)),
        callback=draw.choice(get_args(Callback.__value__)),
        opening=draw.choice(get_args(Opening.__value__)),
        exits=draw.random() < 0.3,
    )


def simpler(scenario: Scenario) -> Iterator[Scenario]:
    """Yield the scenarios that lack one step, one worker or one peculiarity of this one."""
    steps, workers = scenario.steps, scenario.workers
    for at in reversed(range(len(steps))):
        yield replace(scenario, steps=steps[:at] + steps[at + 1 :])
    for at, worker in enumerate(workers):
        before, after = workers[:at], workers[at + 1 :]
        if before or after:
            yield replace(scenario, workers=before + after)
        if worker.is_broken:
            yield replace(scenario, workers=(*before, replace(worker, is_broken=False), *after))
    for name, value in scenario.extras.items():
        yield replace(scenario, **{name: type(value)()})
    if scenario.nesting:
        yield replace(scenario, nesting="")
    if scenario.behaviour != "works":
        yield replace(scenario, behaviour="works")
