"""The faults that the simulator can cause to nodes and messages."""

from __future__ import annotations

import enum
import random
import typing
from collections.abc import Callable
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Kind, Network, World
from quorate.kernel.parameters import typed
from quorate.workbench.sim.partitions import Shape
from quorate.workbench.sim.topology import FULL, GRAPHS, is_topology

CHANCES = ("drop", "duplicate", "delay", "mid_step", "torn", "bit_rot", "misdirected")
CRASHES = (
    "crash_rate", "stop_rate", "disk_full_rate", "disk_error_rate", "torn", "bit_rot", "misdirected"
)  # fmt: skip
"""Faults that can take a node down, or damage its disk, any number of times."""
LOSSLESS = (Network.MULTISET, Network.FIFO, Network.ROUNDS)
RANGES = ("delay_us", "lag_us", "full_ms", "down_ms", "pause_ms", "partition_ms")


GROUPS = (
    ("drop", "duplicate"),
    ("delay",),
    ("timing",),
    ("topology", "link_buffer", "link_full"),
    ("slow_nodes",),
    ("disk_us",),
    ("disk_full_rate", "disk_error_rate", "torn", "bit_rot", "misdirected"),
    ("crash_rate", "crash_points"),
    ("stop_rate",),
    ("pause_rate",),
    ("partition_rate",),
)
"""Groups of faults that a swarm leaves out together."""


class Timing(enum.Enum):
    """What nodes may assume about message delays."""

    UNIFORM = "uniform"  # evenly spread over `delay_us`, except for `delay`; no guarantee to nodes
    SYNCHRONOUS = "synchronous"  # always within `delay_us`, so nodes may rely on it
    PARTIAL = "partial"  # asynchronous until `gst_ms`, then synchronous
    ASYNCHRONOUS = "asynchronous"  # finite, but without a bound


class WhenFull(enum.Enum):
    """What happens to a message when a bounded link is full."""

    BLOCK = "block"  # its sender waits: nothing is lost, but a deadlock is possible
    DROP = "drop"  # it is lost, but its sender can go on and send it again


class Scheduler(enum.Enum):
    """How the order of messages is drawn."""

    RANDOM = "random"  # each message has its own random delay
    PCT = "pct"  # chains of messages have priorities, which change at a few points


WORDS: dict[str, type[enum.Enum]] = {
    "scheduler": Scheduler,
    "timing": Timing,
    "link_full": WhenFull,
    "partition_shapes": Shape,
}


class Faults(msgspec.Struct, frozen=True, kw_only=True):
    """The faults of a run; by default there are none.

    Rates are events per virtual second in the whole world. Ranges are inclusive, and times are
    drawn from them. Raises UsageError for impossible values.
    """

    drop: float = 0.0  # probability that a message is lost
    duplicate: float = 0.0  # probability that a message arrives twice
    scheduler: Scheduler = Scheduler.RANDOM
    depth: int = 3  # for "pct": how often a priority changes, plus one
    timing: Timing = Timing.UNIFORM
    delay_us: tuple[int, int] = (500, 2_000)
    gst_ms: int = 10_000  # global stabilisation time, for timing=partial
    delay: float = 0.0  # probability that a message takes up to `extra_delay_us` longer: reordering
    extra_delay_us: int = 500_000
    strobe_ms: int = 0  # all clocks agree, and timers expire only at multiples of this
    topology: str = FULL  # the graph of links, by name or as a list: n1-n2,n2-n3
    link_buffer: int = 0  # how many messages a link of the graph holds; 0: any number
    link_full: WhenFull = WhenFull.BLOCK
    anonymous: bool = False  # nodes are not told who sent a message
    slow_nodes: int = 0  # how many nodes handle every event late
    lag_us: tuple[int, int] = (20_000, 200_000)  # how late
    disk_us: int = 0  # how long a forced write takes
    disk_full_rate: float = 0.0  # a forced write to a full disk fails, which stops the node
    full_ms: tuple[int, int] = (100, 3_000)  # how long a disk is full
    disk_error_rate: float = 0.0  # failing forced writes; the node stops, and may be restarted
    torn: float = 0.0  # probability that a write cut short by a crash leaves part of its record
    bit_rot: float = 0.0  # probability that one bit of the log is wrong after a crash
    misdirected: float = 0.0  # probability that a record is in the wrong place after a crash
    checksums: bool = True  # False: damage to the log goes unnoticed
    crash_rate: float = 0.0
    crash_points: int = 0  # how many nodes crash around one of their first `crash_within` steps
    crash_within: int = 12
    crash_again: bool = True  # whether such a node may crash as early after its restart
    mid_step: float = 0.3  # probability that a crash happens within the node's next step
    down_ms: tuple[int, int] = (50, 2_000)
    stop_rate: float = 0.0  # crashes without a restart
    stop_points: int = 0  # how many nodes stop for good at one of their first `stop_within` steps
    stop_within: int = 12
    survivable: bool = True  # permanent faults always leave a quorum
    pause_rate: float = 0.0
    pause_ms: tuple[int, int] = (50, 1_500)
    partition_rate: float = 0.0
    partition_shapes: tuple[Shape, ...] = tuple(Shape)
    partition_ms: tuple[int, int] = (100, 3_000)
    drift_ppm: int = 0  # how much faster or slower a node's clock may run
    skew_ms: int = 0  # how far ahead a node's clock may be at the start
    unsafe_ms: int = 20_000  # how long faults go on
    heal_ms: int = 120_000  # how long Eventually properties then have to hold

    def __post_init__(self) -> None:
        for name in self.__struct_fields__:
            value = getattr(self, name)
            if name in RANGES:
                if not 0 <= value[0] <= value[1]:
                    raise UsageError(f"{name}={value[0]},{value[1]} is no range: give least,most")
            elif isinstance(value, (enum.Enum, str, tuple)):
                continue
            elif value < 0 or (name in CHANCES and value > 1):
                most = "from 0 to 1" if name in CHANCES else "0 or more"
                raise UsageError(f"{name}={value} is not possible: it must be {most}")
        if self.drift_ppm >= 1_000_000:
            raise UsageError(f"drift_ppm={self.drift_ppm} would stop clocks: stay below 1000000")
        if not self.partition_shapes:
            raise UsageError("partition_shapes is empty: name one, or set partition_rate=0")
        if not is_topology(self.topology):
            known = ", ".join((FULL, *GRAPHS))
            raise UsageError(
                f"topology={self.topology} is not possible: there is {known}, or a list of links "
                "such as n1-n2,n2-n3"
            )
        self._refuse_contradictions()

    def _refuse_contradictions(self) -> None:
        """Raise UsageError if one setting breaks what another guarantees."""
        if self.timing is Timing.SYNCHRONOUS:
            for name in ("delay", "slow_nodes", "pause_rate"):
                if getattr(self, name):
                    raise UsageError(f"timing=synchronous bounds every delay: leave {name} at 0")
            if self.strobe_ms and self.delay_us[1] + self.disk_us >= self.strobe_ms * 1000:
                raise UsageError(
                    f"strobe_ms={self.strobe_ms} is too short for rounds: a message may take "
                    f"{self.delay_us[1] + self.disk_us} µs, disk_us included"
                )
        if self.scheduler is Scheduler.PCT and self.topology != FULL:
            raise UsageError("scheduler=pct needs a link between all nodes: leave out topology")
        if self.link_buffer and self.topology == FULL:
            raise UsageError("link_buffer bounds the links of a graph: set topology as well")
        if self.strobe_ms and (self.drift_ppm or self.skew_ms):
            raise UsageError("with a strobe all clocks agree: leave drift_ppm and skew_ms at 0")

    @classmethod
    def swarm(
        cls, seed: int, world: World | None = None, as_declared: bool = False, **fixed: Any
    ) -> Faults:
        """Draw the faults for a seed, so that every run tests a different mix.

        If `world` is synchronous, nodes only stop or restart. `as_declared`: links and crashes are
        those that the checker explores.
        Source: Groce et al., Swarm Testing, ISSTA 2012.
        """
        draw = random.Random(f"{seed}/swarm")
        if world is not None and world.synchronous:
            return cls(**(_synchronous(draw, world.returning) | giving_way(fixed, True) | fixed))
        if world is not None and as_declared and (world.delivers or world.network in LOSSLESS):
            return cls(**(_reliable(draw, world) | fixed))

        def maybe(most: float) -> float:
            return most * draw.random() ** 2 if draw.random() < 0.7 else 0.0

        drawn: dict[str, Any] = {
            "drop": maybe(0.3),
            "duplicate": maybe(0.3),
            "delay": 1.0 if draw.random() < 0.2 else maybe(0.3),
            "extra_delay_us": draw.choice((20_000, 200_000, 2_000_000)),
            "disk_us": draw.choice((0, 200, 5_000, 50_000)),
            "crash_rate": maybe(4.0),
            "mid_step": draw.random(),
            "down_ms": draw.choice(((1, 60), (50, 2_000))),
            "pause_rate": maybe(3.0),
            "pause_ms": draw.choice(((10, 200), (50, 1_500))),
            "partition_rate": maybe(3.0),
            "partition_shapes": tuple(draw.sample(list(Shape), draw.randint(1, len(Shape)))),
            "partition_ms": draw.choice(((50, 500), (100, 3_000), (1_000, 10_000))),
            "drift_ppm": draw.choice((0, 200, 20_000)),
            "skew_ms": draw.choice((0, 5_000)),
            "timing": draw.choice((*[Timing.UNIFORM] * 4, Timing.PARTIAL, Timing.ASYNCHRONOUS)),
            "gst_ms": draw.choice((1_000, 10_000)),
            "slow_nodes": draw.choice((0, 0, 0, 1, 2)),
            "lag_us": draw.choice(((1_000, 10_000), (20_000, 200_000))),
            "topology": draw.choice((*[FULL] * 5, "star", "line", "ring", "tree")),
        }
        if (drawn | fixed)["topology"] != FULL:
            drawn["link_buffer"] = draw.choice((0, 0, 4, 16))
            drawn["link_full"] = WhenFull.DROP  # blocking can last forever
        drawn |= _losses(draw, maybe)
        if world is not None and as_declared:
            drawn |= _lossy(draw, world)
        return cls(**(_fewer(draw, drawn) | giving_way(fixed) | fixed))

    @property
    def crashes(self) -> bool:
        """Whether nodes may crash in any way."""
        return any(
            (
                self.crash_rate,
                self.crash_points,
                self.stop_rate,
                self.disk_full_rate,
                self.disk_error_rate,
                self.stop_points,
            )
        )

    @property
    def damages(self) -> bool:
        """Whether the data on disk may differ from what was written."""
        return any((self.torn, self.bit_rot, self.misdirected))

    def healed(self) -> Faults:
        """What remains once faults cease: normal delays, the strobe and the topology."""
        return Faults(delay_us=self.delay_us, strobe_ms=self.strobe_ms, topology=self.topology)

    def with_settings(self, settings: dict[str, Any]) -> Faults:
        """These faults with some settings changed by name; values may be text.

        A range is written least,most. Raises UsageError for an unknown name or a value that does
        not fit.
        """
        given = dict(settings)
        for name, value in settings.items():
            if name not in self.__struct_fields__:
                known = ", ".join(self.__struct_fields__)
                raise UsageError(f"there is no fault setting {name!r}; there are {known}")
            if name in WORDS:
                _refuse_unknown(name, value)
            if isinstance(value, str):
                given[name] = typed(name, value, typing.get_type_hints(Faults)[name])
        try:
            return msgspec.convert(msgspec.structs.asdict(self) | given, Faults, strict=False)
        except msgspec.ValidationError as error:
            raise UsageError(f"fault settings: {error}") from error


def giving_way(settings: dict[str, Any], synchronous: bool = False) -> dict[str, Any]:
    """Values for settings that would contradict the given ones if they were drawn.

    `synchronous`: whether the world is.
    """
    given = {name: written(value) for name, value in settings.items()}
    way: dict[str, Any] = {}
    if given.get("scheduler") == Scheduler.PCT.value:
        way |= {"topology": FULL, "link_buffer": 0}
    if given.get("topology") == FULL:
        way |= {"link_buffer": 0}
    if given.get("timing") == Timing.SYNCHRONOUS.value:
        way |= {"delay": 0.0, "slow_nodes": 0, "pause_rate": 0.0}
    if given.get("strobe_ms", "0") != "0":
        way |= {"drift_ppm": 0, "skew_ms": 0, "disk_us": 0}
        if synchronous:  # what is sent in a round arrives in it
            way |= {"delay_us": (0, 900)}
    return way


def _refuse_unknown(name: str, value: object) -> None:
    known = [each.value for each in WORDS[name]]
    for word in map(str.strip, written(value).split(",")):
        if word not in known:
            raise UsageError(f"{name}={word} is not possible: there is {', '.join(known)}")


def written(value: object) -> str:
    """A setting as written on the command line."""
    if isinstance(value, tuple):
        return ",".join(map(written, value))
    return str(value.value if isinstance(value, enum.Enum) else value)


def _losses(draw: random.Random, maybe: Callable[[float], float]) -> dict[str, Any]:
    """Settings for faults that take nodes down or damage their disks."""
    return {
        "disk_full_rate": maybe(0.5),
        "disk_error_rate": maybe(1.0),
        "torn": draw.random(),
        "stop_rate": maybe(0.3),
        "bit_rot": maybe(0.1),
        "misdirected": maybe(0.1),
        "crash_points": draw.choice((0, 0, 1, 2, 3)),
        "crash_within": draw.choice((4, 12, 40)),
    }


def _crashes(draw: random.Random, world: World) -> dict[str, Any]:
    """Settings for as many crashes as the world allows; with AtRest, some may be for good."""
    points = draw.randint(0, world.crashes)
    if any(prop.kind is Kind.AT_REST for prop in world.properties) and draw.random() < 0.5:
        within, mid_step = draw.choice((1, 4)), draw.choice((0.0, 1.0))
        stops = {"stop_points": points, "stop_within": within, "mid_step": mid_step}
        return stops | {"survivable": False, "crash_points": 0}
    return {"crash_points": points, "crash_again": False}


def _lossy(draw: random.Random, world: World) -> dict[str, Any]:
    """Settings for links that lose messages, and for as many crashes as the world allows."""
    often = {name: draw.choice((0.0, 0.1, 0.5)) for name in ("drop", "duplicate")}
    return often | dict.fromkeys(CRASHES, 0) | _crashes(draw, world)


def _reliable(draw: random.Random, world: World) -> dict[str, Any]:
    """Settings for links that lose nothing, like the world's own."""
    least, most = draw.choice(((500, 2_000), (500, 50_000), (500, 2_000_000)))
    crashes = _crashes(draw, world)
    drawn = {
        "crash_within": draw.choice((4, 12)),
        "mid_step": draw.random(),
        "down_ms": draw.choice(((1, 60), (50, 2_000))),
    } | crashes
    if world.network is Network.ROUNDS:
        return drawn | {"delay_us": (500, 500), "timing": Timing.SYNCHRONOUS, "strobe_ms": 2}
    if world.network is Network.FIFO:  # equal delays keep messages in order
        least = most = draw.randint(least, most)
    return drawn | {
        "delay_us": (least, most),
        "duplicate": draw.choice((0.0, 0.3)) if world.network is Network.SET else 0.0,
        "slow_nodes": draw.choice((0, 1, 2)),
        "lag_us": (1_000, 50_000),
        "disk_us": draw.choice((0, 200, 50_000)),
    }


def _fewer(draw: random.Random, drawn: dict[str, Any]) -> dict[str, Any]:
    """The settings of a swarm, in most seeds without some groups of faults.

    With all faults at once, a protocol rarely gets to a state in which one of them would matter.
    """
    gone: set[str] = set()
    if draw.random() < 0.6:
        gone.update(name for group in GROUPS if draw.random() < 0.6 for name in group)
    return {name: value for name, value in drawn.items() if name not in gone}


def _synchronous(draw: random.Random, returning: bool) -> dict[str, Any]:
    """Settings that the synchronous model allows: nodes stop, or restart in half of the seeds."""
    drawn = {
        "timing": Timing.SYNCHRONOUS,
        "delay_us": draw.choice(((500, 2_000), (1_000, 1_000), (0, 90_000), (50_000, 90_000))),
        "disk_us": draw.choice((0, 200, 5_000)),
        "stop_points": draw.choice((0, 1, 1, 2, 2, 3)),
        "survivable": False,
    }
    if returning and draw.random() < 0.5:
        drawn |= {
            "stop_points": 0,
            "crash_points": draw.randint(1, 5),
            "crash_within": draw.choice((4, 12)),
            "mid_step": draw.random(),
            "down_ms": draw.choice(((1, 60), (50, 2_000), (1, 6_000))),
        }
    return drawn
