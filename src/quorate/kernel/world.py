"""Worlds: processes, the network between them, what may fail, and what must hold."""

import enum
from collections.abc import Callable

import msgspec

from quorate._util.introspection import annotations_of
from quorate.errors import UsageError
from quorate.kernel.actor import Actor
from quorate.kernel.process import roles_of, runner_of
from quorate.kernel.property import GlobalState, Observer, Property
from quorate.kernel.values import Message, NodeId, refuse_mutable

PPM = 1_000_000


class Network(enum.Enum):
    """What the network may do to messages.

    The checker explores all of these faults, and the simulator chooses among them at random.

    In the checker, these faults also affect the messages that a node sends to itself. A simulated
    or real node receives its own messages exactly once, unless it crashes.
    """

    SET = "set"  # messages stay forever: loss, duplication and reordering
    MULTISET = "multiset"  # each copy is delivered at most once, in any order
    FIFO = "fifo"  # each link delivers in order; nothing is lost
    ROUNDS = "rounds"  # fifo in lock-step: every message arrives before the round's timers expire


class Clocks(msgspec.Struct, frozen=True, kw_only=True):
    """How time passes in the checker: for all nodes at once, in a bounded number of ticks.

    Attributes:
        tick_ms: The length of a tick, in milliseconds.
        ticks: The most ticks in a run.
        drift_ppm: Each clock is always too fast, or always too slow, by this many parts per
            million.
        assumed_ppm: The drift for which the actors are configured, if they have such a setting. It
            has no effect on a run; a counterexample shows this value next to the actual drift.
    """

    tick_ms: int
    ticks: int
    drift_ppm: int
    assumed_ppm: int | None = None

    def __post_init__(self) -> None:
        if self.tick_ms < 1 or self.ticks < 0 or not 0 <= self.drift_ppm < PPM:
            raise UsageError(
                "clocks must have tick_ms >= 1, ticks >= 0 and 0 <= drift_ppm < 1,000,000, got "
                f"{self!r}"
            )
        if self.tick_ms * self.drift_ppm % PPM:
            raise UsageError(
                "the drift in one tick must be a whole number of milliseconds, got "
                f"{self.tick_ms * self.drift_ppm / PPM:g}: change tick_ms or drift_ppm"
            )

    @property
    def paces_ms(self) -> tuple[int, ...]:
        """The smallest and largest number of milliseconds by which a clock advances per tick."""
        off_ms = self.tick_ms * self.drift_ppm // PPM
        return tuple(sorted({self.tick_ms - off_ms, self.tick_ms + off_ms}))


class World(msgspec.Struct, frozen=True, kw_only=True):
    """A system to check or simulate: its nodes, what may fail, and the properties that must hold.

    Attributes:
        processes: The initial state of each node.
        properties: What must hold.
        observers: The initial states of the observers that properties read.
        network: What the network may do to messages.
        crashes: The most crashes in a run.
        crashable: The nodes that may crash. None means all.
        bounds: Descriptions of the limits that the actors themselves put on a run. The verdict
            mentions these limits.
        synchronous: Whether the properties assume synchrony: no message is lost or takes more than
            100 ms, forced writes included. Simulation campaigns then inject only faults that
            respect this assumption. The checker respects it only on the network `ROUNDS`.
        returning: Whether crashed nodes restart in a synchronous world. Otherwise they stay down.
        symmetry: Groups of interchangeable blocks. A block holds nodes or values that belong
            together: `((("a1",), ("a2",)), (("p1", "v1"), ("p2", "v2")))`.
        byzantine: For each Byzantine node, the (receiver, message) pairs that it may send at
            any time, in place of what its process would send.
        bounded: Says whether, in a given state, one of the `bounds` keeps a role from going on.
        within: Says whether the checker explores a state. TLC calls this a state constraint. Use it
            to keep a search finite, as in `lambda state: state.actors["n1"].term <= 2`. A state
            just beyond the bound is counted and judged, but its successors are not, and the
            verdicts say so. The simulator ignores the bound.
        rounds: The integer fields, besides those of ballots, that hold round numbers. Name these
            fields if the protocol never depends on the absolute value of a round. The checker can
            then find runs that repeat with ever higher ballots.
        clocks: How time passes in the checker. Needed for `Timed` actors.
        delivers: Whether `eventually` may assume that every message arrives in the end. Otherwise a
            message that is sent once may be lost permanently, if `network` loses messages.
        unlimited_faults: Whether the simulator may go beyond `crashes` and `delivers`, which then
            only keep the checker's search small. On the network `SET`, it then loses messages
            permanently, crashes the `crashable` nodes any number of times, and damages their disks.

    Raises:
        UsageError: If two roles or properties share a name, or a field names an unknown node.

    Example:
        Two nodes that each decide the first value they hear do not agree:

        >>> from quorate.workbench import Actor, Context, Message, NodeId, Output, World
        >>> from quorate.workbench import always, check
        >>> class Value(Message, frozen=True):
        ...     value: str
        >>> class Decided(Output, frozen=True):
        ...     value: str
        >>> class Hasty(Actor):
        ...     done: bool = False
        ...
        ...     def on_start(self, ctx: Context, recovered: bool) -> None:
        ...         ctx.broadcast(("a", "b"), Value(self.me))
        ...
        ...     def on_value(self, ctx: Context, src: NodeId, m: Value) -> None:
        ...         if not self.done:
        ...             self.done = True
        ...             ctx.output(Decided(m.value))
        >>> def agree(state):
        ...     return len({decided.value for _, decided in state.outputs(Decided)}) <= 1
        >>> world = World(
        ...     processes=(Hasty("a"), Hasty("b")), properties=(always("agreement", agree),)
        ... )
        >>> check(world).exit_code
        1
    """

    processes: tuple[Actor, ...]
    properties: tuple[Property, ...]
    observers: tuple[Observer, ...] = ()
    network: Network = Network.SET
    crashes: int = 0
    crashable: frozenset[NodeId] | None = None
    bounds: tuple[str, ...] = ()
    synchronous: bool = False
    returning: bool = False
    symmetry: tuple[tuple[tuple[str, ...], ...], ...] = ()
    byzantine: dict[NodeId, tuple[tuple[NodeId, Message], ...]] = {}
    bounded: Callable[[GlobalState], bool] | None = None
    within: Callable[[GlobalState], bool] | None = None
    rounds: frozenset[str] = frozenset()
    clocks: Clocks | None = None
    delivers: bool = False
    unlimited_faults: bool = False

    def __post_init__(self) -> None:
        _check_fields(self)
        _check_names(self)
        for cls in {type(observer) for observer in self.observers}:
            for field, hint in annotations_of(cls, include_extras=True).items():
                refuse_mutable(cls, field, hint)

    def hosts(self) -> dict[NodeId, int]:
        """Find out where each role runs.

        Returns:
            For the name of each role, the index of its node in `processes`.
        """
        return {role.me: i for i, node in enumerate(self.processes) for role in roles_of(node)}

    @property
    def has_reliable_links(self) -> bool:
        """Whether `eventually` may rely on the network to deliver each message that is sent."""
        return self.network is not Network.SET or (self.delivers and not self.unlimited_faults)

    def may_crash(self, process: Actor) -> bool:
        """Tell whether `crashable` allows a node to crash.

        Args:
            process: One of `processes`.

        Returns:
            Whether faults may affect it.
        """
        return self.crashable is None or process.me in self.crashable


def _check_names(world: World) -> None:
    """Raise UsageError if a name is used twice, or if a protocol instance is on the wrong node.

    An instance must be on the same node as the role that runs it.
    """
    hosts = world.hosts()
    names = [role.me for process in world.processes for role in roles_of(process)]
    # A node may have the name of one of its own roles, but not that of a role elsewhere.
    names += [node.me for index, node in enumerate(world.processes) if hosts.get(node.me) != index]
    names += [observer.me for observer in world.observers]
    twice = sorted({name for name in names if names.count(name) > 1})
    if twice:
        raise UsageError(f"roles must have unique names, got {twice[0]!r} twice")
    for name, host in hosts.items():
        if hosts.get(runner_of(name), host) != host:
            raise UsageError(
                f"{name!r} must run in the same process as {runner_of(name)!r}, because the "
                "dot makes it an instance of that role: rename it"
            )


def _check_fields(world: World) -> None:
    """Raise UsageError for common slips: a missing comma, an unknown node, a duplicate name."""
    for name in ("processes", "properties", "observers"):
        if not isinstance(getattr(world, name), tuple | list):
            raise UsageError(
                f"{name} must be a tuple, got {type(getattr(world, name)).__name__}: write (one,) "
                "with a comma"
            )
    if not isinstance(world.network, Network):
        names = ", ".join(map(str, Network))
        raise UsageError(f"network must be one of {names}, got {world.network!r}")
    if not isinstance(world.crashes, int):
        raise UsageError(f"crashes must be an int, got {world.crashes!r}")
    if world.within is not None and not callable(world.within):
        raise UsageError(f"within must be a function of a GlobalState, got {world.within!r}")
    for prop in world.properties:
        if not (isinstance(prop, Property) and prop.name and callable(prop.holds)):
            raise UsageError(
                f"properties must be Property objects, such as always(name, function), got {prop!r}"
            )
    for process in world.processes:
        if not isinstance(process.me, str):
            raise UsageError(f"the name of a node must be a str, got {process.me!r}")
    nodes = {process.me for process in world.processes}
    for field, known in (("crashable", nodes), ("byzantine", {*world.hosts()})):
        for name in sorted({*(getattr(world, field) or ())} - known):
            raise UsageError(f"{field} must name nodes of this world, got {name!r}")
    names = [prop.name for prop in world.properties]
    if twice := sorted({name for name in names if names.count(name) > 1}):
        raise UsageError(f"properties must have unique names, got {twice[0]!r} twice")


WorldMaker = Callable[..., World]
