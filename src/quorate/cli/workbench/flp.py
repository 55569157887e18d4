"""The command `quorate flp`."""

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Annotated, Any, Protocol

from quorate._platform import shell
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.errors import UsageError
from quorate.kernel import Header, Network, Trace, World
from quorate.protocols import build_world, worlds_of
from quorate.workbench import display
from quorate.workbench.studies.flp import adversary, trilemma
from quorate.workbench.studies.flp.trilemma import STATES_MAX
lazy from quorate.workbench.studies.flp import point_of_no_return

ONE = "this one"
STAGES = 30


WorldName = Annotated[
    str | None,
    Option(
        metavar="NAME",
        help="The world to analyze. Default: the first of duel, small and main that exists.",
    ),
]
Inputs = Annotated[
    str | None,
    Option(
        metavar="NAME=A,B,…",
        help="Analyze one initial configuration for each value of this setting.",
    ),
]
Stages = Annotated[
    int,
    Option(min=0, help="Run the FLP adversary, which prevents a decision for this many stages."),
]
Point = Annotated[
    bool,
    Option("--point-of-no-return", help="Show the step after which only one decision is possible."),
]


def flp_command(
    protocol: display.ProtocolName,
    world: WorldName = None,
    settings: display.Settings = [],  # noqa: B006 - the parser copies it
    inputs: Inputs = None,
    network: display.NetworkModel = None,
    states_max: display.StatesMax = STATES_MAX,
    stages: Stages = 0,
    point: Point = False,
    trace: display.TraceFile = None,
    json: Json = False,
) -> int:
    """Show which property a consensus protocol sacrifices: safety, fault tolerance or termination.

    Fischer, Lynch and Paterson proved that every deterministic consensus protocol has one of three
    kinds of run: nodes disagree; a live node waits forever after another has crashed; or no node
    ever decides, although none crashes and every message is delivered. This command searches for
    such a run. The exit code is 2 if none is found.

    --stages runs the adversary from the proof. Each stage delivers the oldest pending message of
    the next node in round-robin order, after any other steps that are needed to keep the
    configuration bivalent, which means that both decisions are still possible.
    """
    if world is None:
        # The world "duel" has few settings and infinitely many states, but the search for the
        # point of no return must explore every state.
        preferred = ("small",) if point or settings or inputs else ("duel", "small")
        world = next((name for name in preferred if name in worlds_of(protocol)), "main")
    headers = _headers(protocol, world, display.parse_settings(settings), inputs)
    worlds = {
        name: build_world(header.protocol, header.world, header.settings)
        for name, header in headers.items()
    }

    if point:
        return _point_of_no_return(worlds, headers, network, states_max, trace, json)

    if stages:
        name, first = next(iter(worlds.items()))
        stalled = adversary.stall(first, stages, header=headers[name])
        _print(stalled, adversary.show, stalled.trace, trace, json)
        return 2 if stalled.stuck else 0

    result = trilemma.flp(worlds, network=network, states_max=states_max, headers=headers)
    run = result.given_up.trace if result.given_up else None
    _print(result, trilemma.show, run, trace, json)
    if not json:
        _advise(result, protocol, world)
    return 0 if result.given_up else 2


def _advise(result: trilemma.FlpResult, protocol: str, world: str) -> None:
    """Print which world was searched, and which other worlds the protocol has.

    If the search reached a limit without finding a violation, also suggest --stages.
    """
    print()
    others = ", ".join(name for name in worlds_of(protocol) if name != world)
    terminal.say(f"This is the world {world}." + (f" For --world: {others}." if others else ""))
    if result.given_up is None and result.limits:
        terminal.say("To look for a run that never decides, beyond the bounds of this search:")
        print(f"  quorate flp {shell.quote(protocol)} --world main --stages {STAGES}")


def _point_of_no_return(
    worlds: Mapping[str, World],
    headers: Mapping[str, Header],
    network: Network | None,
    states_max: int,
    trace: Path | None,
    json: bool,
) -> int:
    if ONE not in worlds:
        raise UsageError(
            "--point-of-no-return requires a single world; use --set instead of --inputs"
        )
    found = point_of_no_return.points_of_no_return(
        worlds[ONE], network=network, states_max=states_max, header=headers[ONE]
    )
    run = found.points[0].trace if found.points else None
    _print(found, point_of_no_return.show, run, trace, json)
    return 0 if found.points else 2


class _Jsonable(Protocol):
    def to_json(self) -> dict[str, Any]: ...


def _print[Result: _Jsonable](
    result: Result, show: Callable[[Result], None], run: Trace | None, path: Path | None, json: bool
) -> None:
    if path is not None and run is not None:
        display.write_trace(run, path)
    if json:
        terminal.print_json(result.to_json())
    else:
        show(result)


def _headers(
    protocol: str, world: str, settings: Mapping[str, str], inputs: str | None
) -> dict[str, Header]:
    """Return the trace header of each initial configuration, by the configuration's name."""
    base = dict(settings)
    given = {ONE: base}
    if inputs is not None:
        name, equals, values = inputs.partition("=")
        if not (name and equals and values):
            raise UsageError(f"--inputs must be NAME=A,B,…, got {inputs!r}")
        given = {value: {**base, name: value} for value in values.split(",")}
    return {
        name: Header(protocol=protocol, world=world, settings=dict(settings), executor="check")
        for name, settings in given.items()
    }
