"""Can three generals agree if one of them may be a traitor?

No, whatever deterministic protocol they follow. Two experiments show it. `census` counts all
protocols of two rounds for a commander and two lieutenants, with orders of one bit: none withstands
every traitor. `hexagon` refutes a given protocol of any length by the lies of one traitor.

To find the lies, two copies of each general run in a ring, A0 B0 C0 A1 B1 C1: the first three with
one input, the others with the other. Each has neighbours of the right names, so it cannot tell the
ring from a group of three. Any two neighbours see what they could see in a group whose third
general is a traitor, so they must satisfy the protocol's properties. Not all six pairs can: the
first copies must obey one input, the second copies the other, and neighbours must agree.

Sources: Lamport, Shostak and Pease, The Byzantine Generals Problem, TOPLAS 4(3) 1982, section 2;
Fischer, Lynch and Merritt, Easy Impossibility Proofs for Distributed Consensus Problems,
Distributed Computing 1(1) 1986, section 3. Command: `quorate impossible`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import product
from typing import Annotated, Any

import msgspec
import typer

from quorate._util import terminal
from quorate.errors import UsageError
from quorate.kernel import Header, Network, NodeId, World, brief
from quorate.protocols import build_world, settings_of, worlds_of
from quorate.workbench import display
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.studies.lockstep import Lockstep, Seat, Staged, staged

# All protocols of two rounds.

BITS = (0, 1)
Relay = tuple[int, ...]
"""What a lieutenant tells the other one: two bits, indexed by the commander's order."""
Rule = tuple[int, ...]
"""What a lieutenant does: four bits, indexed by twice the commander's order plus the other's word.
"""


class ShortProtocol(msgspec.Struct, frozen=True):
    """The rules of both lieutenants. The commander sends orders, then each relays and decides."""

    relays: tuple[Relay, Relay]
    rules: tuple[Rule, Rule]


class Census(msgspec.Struct, frozen=True):
    """How many protocols there are, how many withstand any one traitor, and how many fail only to
    agree, only to obey a loyal commander, or both."""

    protocols: int
    survive: int
    disagree: int
    disobey: int
    both: int


def protocols() -> Iterator[ShortProtocol]:
    """All protocols of two rounds."""
    relays = tuple(product(BITS, repeat=2))
    rules = tuple(product(BITS, repeat=4))
    for left, right, one, two in product(relays, relays, rules, rules):
        yield ShortProtocol((left, right), (one, two))


def agrees(protocol: ShortProtocol) -> bool:
    """IC1 with a traitor as commander: whatever he tells each lieutenant, they do the same."""
    (left, right), (one, two) = protocol.relays, protocol.rules
    return all(one[2 * a + right[b]] == two[2 * b + left[a]] for a, b in product(BITS, BITS))


def obeys(protocol: ShortProtocol) -> bool:
    """IC2 with a traitor as lieutenant: whatever he says, the other one obeys the commander."""
    return all(
        rule[2 * order + lie] == order
        for rule in protocol.rules
        for order, lie in product(BITS, BITS)
    )


def census() -> Census:
    """Check all protocols of two rounds."""
    found = [(agrees(each), obeys(each)) for each in protocols()]
    return Census(
        protocols=len(found),
        survive=found.count((True, True)),
        disagree=found.count((False, True)),
        disobey=found.count((True, False)),
        both=found.count((False, False)),
    )


def show_census(found: Census) -> None:
    """Print the counts as a table."""
    terminal.say(
        "Deterministic protocols of two rounds for a commander and two lieutenants, one of whom "
        "may be a traitor, with orders of one bit:"
    )
    print()
    rows = {
        "all": found.protocols,
        "withstand any one traitor": found.survive,
        "let loyal lieutenants disagree, only": found.disagree,
        "disobey a loyal commander, only": found.disobey,
        "do both": found.both,
    }
    terminal.table(("", "protocols"), [(name, f"{n:,}") for name, n in rows.items()])
    print()
    terminal.say("For a protocol of any length: quorate impossible PROTOCOL")


# Any protocol for three.

SIZE = 3


class Scene(msgspec.Struct, frozen=True):
    """Two neighbours in the ring as loyal nodes of a group of three, whose third is the traitor.

    `input` is the number of the input they begin with. `staged` is None, and `obstacle` the reason,
    if the protocol keeps the traitor from saying what he has to, for instance by signatures.
    """

    traitor: NodeId
    loyal: tuple[NodeId, NodeId]
    input: int
    staged: Staged | None
    obstacle: str = ""


def hexagon(worlds: tuple[World, World], headers: tuple[Header, Header]) -> tuple[Scene, ...]:
    """Run the ring, and check each pair of neighbours that begins with one of two inputs.

    The worlds differ in the input only; `headers` are those of their traces. Raises UsageError
    unless they have the same three processes, and for protocols that flip coins.
    """
    for world in worlds:
        if len(world.processes) != SIZE:
            raise UsageError(
                f"the hexagon is for {SIZE} processes, and this world has {len(world.processes)}"
            )
    models = [Model(msgspec.structs.replace(w, byzantine={}), Network.FIFO, 0) for w in worlds]
    if worlds[0].hosts() != worlds[1].hosts():
        raise UsageError("the two inputs must leave the names of nodes as they are")
    hosts = worlds[0].hosts()
    seats = [Seat(model, process) for model in models for process in range(SIZE)]

    def route(seat: int, to: NodeId) -> int | None:
        process = hosts[to]
        near = (seat, (seat - 1) % len(seats), (seat + 1) % len(seats))
        return next(each for each in near if each % SIZE == process)

    return tuple(_scenes(worlds, headers, Lockstep(seats, route)))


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
            found = staged(world, run, nodes, traitors, headers[which])
        except UsageError as obstacle:
            yield Scene(name, loyal, which, None, str(obstacle))
        else:
            yield Scene(name, loyal, which, found)


def _world_of(worlds: tuple[World, World], left: int, right: int) -> int | None:
    """The number of the world in which both of two neighbours begin as they do in the ring."""
    for which, world in enumerate(worlds):
        if all(
            worlds[seat // SIZE].processes[seat % SIZE] == world.processes[seat % SIZE]
            for seat in (left, right)
        ):
            return which
    return None


def refuted(scenes: tuple[Scene, ...]) -> Scene | None:
    """The first scene that violates a property."""
    return next((each for each in scenes if each.staged and each.staged.violated), None)


def show_scenes(scenes: tuple[Scene, ...], headers: tuple[Header, Header]) -> None:
    """Print the outcome of each scene, and the run of the first that violates a property."""
    terminal.table(
        ("traitor", "loyal", "input", "outcome"),
        [
            (scene.traitor, " ".join(scene.loyal), _input(scene, headers), _outcome(scene))
            for scene in scenes
        ],
    )
    print()
    broken = refuted(scenes)
    if broken is None or broken.staged is None:
        return terminal.say("No scene violates a property.")
    lies, trace = broken.staged.lies[broken.traitor], broken.staged.trace
    terminal.say(f"{broken.traitor} is the traitor, and breaks {_broken(broken.staged)}. He says:")
    for to, message in lies:
        print(f"  → {to} {brief(message)}")
    print()
    display.print_diagram(trace)
    print()
    return display.print_steps(display.lines_of(trace), None, "")


def _input(scene: Scene, headers: tuple[Header, Header]) -> str:
    """The setting in which the two inputs differ."""
    other = headers[1 - scene.input].settings
    mine = headers[scene.input].settings
    return ", ".join(f"{key}={value}" for key, value in mine.items() if other[key] != value)


def _outcome(scene: Scene) -> str:
    if scene.staged is None:
        return f"cannot happen: {scene.obstacle.removeprefix('byzantine: ')}"
    return f"breaks {_broken(scene.staged)}" if scene.staged.violated else "holds"


def _broken(staged: Staged) -> str:
    return ", ".join(staged.violated)


def _as_data(scenes: tuple[Scene, ...], headers: tuple[Header, Header]) -> dict[str, Any]:
    broken = refuted(scenes)
    return {
        "refuted": broken is not None,
        "traitor": broken.traitor if broken else None,
        "violated": broken.staged.violated if broken and broken.staged else (),
        "says": broken.staged.trace.header.lies if broken and broken.staged else {},
        "scenes": [
            {
                "traitor": scene.traitor,
                "loyal": scene.loyal,
                "input": _input(scene, headers),
                "outcome": _outcome(scene),
            }
            for scene in scenes
        ],
    }


# The command.

INPUTS = "order=attack,retreat"
THREE = "three"


def impossible_command(
    protocol: Annotated[
        str | None,
        typer.Argument(metavar="PROTOCOL", help="A protocol for three nodes, or FILE.py."),
    ] = None,
    world: Annotated[
        str | None,
        typer.Option(metavar="NAME", help=f"Default: {THREE} if it exists, otherwise main."),
    ] = None,
    settings: display.Settings = [],  # noqa: B006 - Typer copies it
    inputs: Annotated[
        str | None,
        typer.Option(metavar="NAME=A,B", help=f"The two values of a setting; {INPUTS}."),
    ] = None,
    trace: display.TraceFile = None,
    json: terminal.Json = False,
) -> int:
    """Refute a protocol by which three generals are to agree although one may be a traitor.

    After Fischer, Lynch and Merritt: finds lies of one traitor that make the protocol break a
    promise, and shows the run. The exit code is 2 if there are none. Without PROTOCOL, checks every
    deterministic protocol of two rounds, and counts those that withstand a traitor.
    """
    if protocol is None:
        if world or settings or inputs or trace:
            raise UsageError("name a PROTOCOL to refute, or leave out all options but --json")
        found = census()
        terminal.print_json(found) if json else show_census(found)
        return 0 if found.survive == 0 else 1
    headers = _headers(protocol, world, display.parse_settings(settings), inputs)
    one, two = (build_world(each.protocol, each.world, each.settings) for each in headers)
    scenes = hexagon((one, two), headers)
    broken = refuted(scenes)
    if broken is not None and broken.staged is not None and trace is not None:
        display.write_trace(broken.staged.trace, trace)
    terminal.print_json(_as_data(scenes, headers)) if json else show_scenes(scenes, headers)
    return 0 if broken else 2


def _headers(
    protocol: str, world: str | None, settings: Mapping[str, str], inputs: str | None
) -> tuple[Header, Header]:
    worlds = worlds_of(protocol)
    name = world or (THREE if THREE in worlds else "main")
    if name in worlds and inputs is None and "order" not in settings_of(worlds[name]):
        raise UsageError(
            f"say which setting is the input, and two values of it: --inputs NAME=A,B; "
            f"world {name} has {', '.join(settings_of(worlds[name])) or 'no settings'}"
        )
    setting, equals, values = (inputs or INPUTS).partition("=")
    pair = values.split(",")
    if not (setting and equals and len(pair) == 2):
        raise UsageError(f"--inputs takes NAME=A,B, not {inputs!r}")
    one, two = (
        Header(
            protocol=protocol, world=name, settings={**settings, setting: value}, executor="check"
        )
        for value in pair
    )
    return one, two
