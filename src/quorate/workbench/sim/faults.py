"""The faults that the simulator can cause to nodes and messages."""

import enum
from typing import Any

import msgspec

from quorate._util.introspection import annotations_of
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.kernel import World
from quorate.kernel.parameters import typed
from quorate.workbench.sim.fault_options import Timing, WhenFull, format_setting
from quorate.workbench.sim.partitions import Shape
from quorate.workbench.sim.swarm import draw_settings
from quorate.workbench.sim.topology import FULL, GRAPHS, is_topology

PROBABILITIES = ("drop", "duplicate", "delay", "mid_step", "torn", "bit_rot", "misdirected")
RANGES = ("delay_us", "lag_us", "full_ms", "down_ms", "pause_ms", "partition_ms")


ENUMS: dict[str, type[enum.Enum]] = {
    "timing": Timing,
    "link_full": WhenFull,
    "partition_shapes": Shape,
}


class Faults(msgspec.Struct, frozen=True, kw_only=True):
    """The faults of a run. By default there are none.

    If an attribute has a unit, its name ends in that unit, as in `down_ms`. A rate is the number of
    events per virtual second in the whole world. A pair of numbers is an inclusive range, from
    which each duration is drawn at random.

    Attributes:
        drop: The probability that a message is dropped.
        duplicate: The probability that a message arrives twice.
        fifo: Whether each link delivers in the order of sending, as TCP does. Messages on
            different links still overtake each other. With None, links keep the order if the
            world's network does.
        timing: What nodes may assume about message delays.
        delay_us: The range of the usual delay of a message.
        gst_ms: The global stabilisation time, for the timing "partial".
        delay: The probability that a message is delayed, which reorders messages.
        extra_delay_us: The maximum extra time that a delayed message takes.
        strobe_ms: If set, all clocks agree, and timers expire only at multiples of this interval.
        topology: Which nodes are linked. Give the name of a graph, such as "ring", or a list of
            links, such as "n1-n2,n2-n3".
        link_buffer: How many messages each link of `topology` can hold; 0 for no limit.
        link_full: What happens to a message when its link is full.
        anonymous: Whether the sender of a message is hidden from its receiver.
        slow_nodes: How many nodes handle every event late.
        lag_us: How late a slow node handles each event.
        disk_us: How long an fsync takes.
        disk_full_rate: How often a disk fills up. An fsync then fails, which crashes the node.
        full_ms: How long a disk is full.
        disk_error_rate: How often a disk fails. The next fsync fails, which crashes the node.
        torn: The probability that a write cut short by a crash leaves part of its record.
        bit_rot: The probability that one bit of the log is wrong after a crash.
        misdirected: The probability that a record is in the wrong place after a crash.
        checksums: Whether the log has checksums. Without them, damage goes unnoticed.
        crash_rate: How often a node crashes. Each such crash is followed by a restart.
        crash_points: How many nodes crash during or just after one of their first `crash_within`
            steps.
        crash_within: The number of steps within which the crashes of `crash_points` happen.
        crash_again: Whether a node that `crash_points` has crashed may crash again, within
            `crash_within` steps of its restart.
        mid_step: The probability that a crash interrupts a step of the node, instead of happening
            between two steps.
        down_ms: How long a crashed node is down.
        waits_for_restart: Whether a message to a node that is down arrives after the restart,
            instead of being lost. As in the checker, a crash may still lose the one message that
            the node has just taken from a link that does not duplicate.
        stop_rate: How often a node stops, which means that it crashes and never restarts.
        stop_points: How many nodes stop permanently at one of their first `stop_within` steps.
        stop_within: The number of steps within which the stops of `stop_points` happen.
        survivable: Whether permanent faults always leave a quorum.
        pause_rate: How often a node is paused.
        pause_ms: How long a pause lasts.
        partition_rate: How often the network is partitioned.
        partition_shapes: The shapes that a partition may have.
        partition_ms: How long a partition lasts.
        drift_ppm: How much faster or slower a node's clock may run.
        skew_ms: How far ahead a node's clock may be at the start.
        unsafe_ms: The length of the first phase of the run, in which faults are injected.
        heal_ms: How long the `eventually` properties may take to become true after the faults have
            ended.

    Raises:
        UsageError: If a value is out of range, or contradicts another.

    Example:
        >>> from quorate.workbench import Faults
        >>> Faults(drop=0.1, crash_rate=2.0).crashes
        True
    """

    drop: float = 0.0
    duplicate: float = 0.0
    fifo: bool | None = None
    timing: Timing = Timing.UNIFORM
    delay_us: tuple[int, int] = (500, 2_000)
    gst_ms: int = 10_000
    delay: float = 0.0
    extra_delay_us: int = 500_000
    strobe_ms: int = 0
    topology: str = FULL
    link_buffer: int = 0
    link_full: WhenFull = WhenFull.BLOCK
    anonymous: bool = False
    slow_nodes: int = 0
    lag_us: tuple[int, int] = (20_000, 200_000)
    disk_us: int = 0
    disk_full_rate: float = 0.0
    full_ms: tuple[int, int] = (100, 3_000)
    disk_error_rate: float = 0.0
    torn: float = 0.0
    bit_rot: float = 0.0
    misdirected: float = 0.0
    checksums: bool = True
    crash_rate: float = 0.0
    crash_points: int = 0
    crash_within: int = 12
    crash_again: bool = True
    mid_step: float = 0.3
    down_ms: tuple[int, int] = (50, 2_000)
    waits_for_restart: bool = False
    stop_rate: float = 0.0
    stop_points: int = 0
    stop_within: int = 12
    survivable: bool = True
    pause_rate: float = 0.0
    pause_ms: tuple[int, int] = (50, 1_500)
    partition_rate: float = 0.0
    partition_shapes: tuple[Shape, ...] = tuple(Shape)
    partition_ms: tuple[int, int] = (100, 3_000)
    drift_ppm: int = 0
    skew_ms: int = 0
    unsafe_ms: int = 20_000
    heal_ms: int = 120_000

    def __post_init__(self) -> None:
        for name in self.__struct_fields__:
            value = getattr(self, name)
            if name in RANGES:
                if not 0 <= value[0] <= value[1]:
                    raise UsageError(
                        f"{name} must be a range MIN,MAX with 0 <= MIN <= MAX, got "
                        f"{value[0]},{value[1]}"
                    )
            elif value is None or isinstance(value, (enum.Enum, str, tuple)):
                continue
            elif value < 0 or (name in PROBABILITIES and value > 1):
                most = "between 0 and 1" if name in PROBABILITIES else "at least 0"
                raise UsageError(f"{name} must be {most}, got {value}")

        if self.drift_ppm >= 1_000_000:
            raise UsageError(f"drift_ppm must be below 1000000, got {self.drift_ppm}")
        if not self.partition_shapes:
            raise UsageError(
                "partition_shapes must not be empty: name a shape, or set partition_rate=0"
            )
        if not is_topology(self.topology):
            known = ", ".join((FULL, *GRAPHS))
            raise UsageError(
                f"topology must be one of {known}, or a list of links such as n1-n2,n2-n3; got "
                f"{self.topology}"
            )
        self._reject_contradictions()

    def _reject_contradictions(self) -> None:
        """Raise UsageError if one setting breaks what another guarantees."""
        if self.timing is Timing.SYNCHRONOUS:
            for name in ("delay", "slow_nodes", "pause_rate"):
                if getattr(self, name):
                    raise UsageError(
                        f"{name} must be 0 with timing=synchronous, which bounds every delay; got "
                        f"{getattr(self, name)}"
                    )
            if self.strobe_ms and self.delay_us[1] + self.disk_us >= self.strobe_ms * 1000:
                raise UsageError(
                    "strobe_ms must exceed the longest delay of a message "
                    f"({self.delay_us[1] + self.disk_us} µs, including disk_us), got "
                    f"{self.strobe_ms}"
                )
        if self.link_buffer and self.topology == FULL:
            raise UsageError(
                "link_buffer requires a topology other than full, such as topology=ring"
            )
        if self.strobe_ms and (self.drift_ppm or self.skew_ms):
            raise UsageError(
                "drift_ppm and skew_ms must be 0 with strobe_ms, which makes all clocks agree"
            )

    @classmethod
    def swarm(
        cls, seed: int, world: World | None = None, as_declared: bool = True, **fixed: Any
    ) -> Faults:
        """Draw the faults for a seed, so that every run tests a different mix.

        Args:
            seed: The seed of the random choices. The same seed gives the same faults.
            world: The world to be run. If it is synchronous, the only faults are that nodes stop or
                restart.
            as_declared: Whether to draw only the faults that `world` allows. With False, links lose
                messages and nodes crash, whatever its `network`, `crashes` and `delivers` say.
            **fixed: Values for the settings that must not be drawn at random.

        Returns:
            The faults.
        """
        return cls(**draw_settings(seed, world, as_declared, fixed))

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
        """Return the settings that apply after all faults have ended.

        Returns:
            A `Faults` that keeps only `delay_us`, `strobe_ms` and `topology` from this object.
        """
        return Faults(delay_us=self.delay_us, strobe_ms=self.strobe_ms, topology=self.topology)

    def with_settings(self, settings: dict[str, Any]) -> Faults:
        """Change some settings by name.

        Args:
            settings: The new values by name. A value may be a string in the format of the option
                `--set`, in which a range is written as "MIN,MAX".

        Returns:
            A changed copy.

        Raises:
            UsageError: If a name is unknown, or a value is not valid for its setting.
        """
        given = dict(settings)
        for name, value in settings.items():
            if name not in self.__struct_fields__:
                known = ", ".join(self.__struct_fields__)
                raise UsageError(f"unknown fault setting {name!r}; the settings are {known}")
            if name in ENUMS:
                _reject_unknown(name, value)
            if isinstance(value, str):
                given[name] = typed(name, value, annotations_of(Faults)[name])
        try:
            return msgspec.convert(
                msgspec.structs.asdict(self) | given, prepared(Faults), strict=False
            )
        except msgspec.ValidationError as error:
            raise UsageError(f"invalid fault setting: {error}") from error


def _reject_unknown(name: str, value: object) -> None:
    known = [member.value for member in ENUMS[name]]
    for word in map(str.strip, format_setting(value).split(",")):
        if word not in known:
            raise UsageError(f"{name} must be one of {', '.join(known)}; got {word}")
