"""The hexagon argument, which refutes any given protocol for three generals."""

from collections.abc import Iterator

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Header, Network, NodeId, World
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.studies.lockstep import Lockstep, NodeCopy, TraitorRun, as_traitor_run

SIZE = 3


class Scene(msgspec.Struct, frozen=True):
    """Two neighbours in the ring, seen as the loyal nodes of a group of three with one traitor.

    `input` is the index of the input with which they begin. If the traitor cannot send the
    necessary messages, for example because they are signed, `run` is None and `obstacle` says
    why.
    """

    traitor: NodeId
    loyal: tuple[NodeId, NodeId]
    input: int
    run: TraitorRun | None
    obstacle: str = ""


def hexagon(worlds: tuple[World, World], headers: tuple[Header, Header]) -> tuple[Scene, ...]:
    """Run two copies of each of three generals in a ring, and check the pairs of neighbours.

    Each pair is checked as the loyal generals of a group whose third general is a traitor. The two
    `worlds` must differ only in their input, and `headers` has the trace header for each world.
    Raises UsageError if the worlds do not have the same three processes, or if the protocol makes
    random choices.
    """
    for world in worlds:
        if len(world.processes) != SIZE:
            raise UsageError(f"the world must have {SIZE} processes, got {len(world.processes)}")
    models = [Model(msgspec.structs.replace(w, byzantine={}), Network.FIFO, 0) for w in worlds]
    if worlds[0].hosts() != worlds[1].hosts():
        raise UsageError("the worlds for the two inputs must have the same node names")

    hosts = worlds[0].hosts()
    copies = [NodeCopy(model, process) for model in models for process in range(SIZE)]

    def route(copy: int, to: NodeId) -> int | None:
        process = hosts[to]
        near = (copy, (copy - 1) % len(copies), (copy + 1) % len(copies))
        return next(neighbour for neighbour in near if neighbour % SIZE == process)

    return tuple(_scenes(worlds, headers, Lockstep(copies, route)))


def _scenes(
    worlds: tuple[World, World], headers: tuple[Header, Header], run: Lockstep
) -> Iterator[Scene]:
    for left in range(2 * SIZE):
        right = (left + 1) % (2 * SIZE)
        nodes = {left: left % SIZE, right: right % SIZE}
        which = _world_of(worlds, left, right)
        if which is None:
            continue

        world = worlds[which]
        (third,) = set(range(SIZE)) - set(nodes.values())
        traitors = frozenset(name for name, process in world.hosts().items() if process == third)
        loyal = (world.processes[left % SIZE].me, world.processes[right % SIZE].me)
        name = world.processes[third].me

        try:
            found = as_traitor_run(world, run, nodes, traitors, headers[which])
        except UsageError as obstacle:
            yield Scene(name, loyal, which, None, str(obstacle))
        else:
            yield Scene(name, loyal, which, found)


def _world_of(worlds: tuple[World, World], left: int, right: int) -> int | None:
    """Return the index of a world in which both neighbours start as in the ring, or None."""
    for which, world in enumerate(worlds):
        if all(
            worlds[copy // SIZE].processes[copy % SIZE] == world.processes[copy % SIZE]
            for copy in (left, right)
        ):
            return which
    return None


def refuted(scenes: tuple[Scene, ...]) -> Scene | None:
    """Return the first scene that violates a property, or None."""
    return next((scene for scene in scenes if scene.run and scene.run.violated), None)
