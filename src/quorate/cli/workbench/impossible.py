"""The command `quorate impossible`."""

from collections.abc import Mapping
from typing import Annotated, Any

from quorate._util import terminal
from quorate._util.parameters import Argument, Json, Option
from quorate.errors import UsageError
from quorate.kernel import Header
from quorate.kernel.formatting import brief
from quorate.protocols import build_world, settings_of, worlds_of
from quorate.workbench import display, listing
from quorate.workbench.studies.lockstep import TraitorRun
from quorate.workbench.studies.three_generals.census import Census, census
from quorate.workbench.studies.three_generals.hexagon import Scene, hexagon, refuted

INPUTS = "order=attack,retreat"
THREE = "three"


def impossible_command(
    protocol: Annotated[
        str | None,
        Argument(metavar="PROTOCOL", help="A protocol for three nodes, or FILE.py."),
    ] = None,
    world: Annotated[
        str | None,
        Option(
            metavar="NAME", help=f"The world to use. Default: {THREE} if it exists, otherwise main."
        ),
    ] = None,
    settings: display.Settings = [],  # noqa: B006 - the parser copies it
    inputs: Annotated[
        str | None,
        Option(
            metavar="NAME=A,B", help=f"The input setting and its two values. Default: {INPUTS}."
        ),
    ] = None,
    trace: display.TraceFile = None,
    json: Json = False,
) -> int:
    """Find a counterexample to a protocol for Byzantine agreement among three nodes.

    The command uses the construction of Fischer, Lynch and Merritt to find messages with which one
    traitor makes the protocol violate a property, and shows the run. The exit code is 2 if no such
    run is found. Without PROTOCOL, the command checks every deterministic two-round protocol, and
    counts those that tolerate a traitor.
    """
    if protocol is None:
        if world or settings or inputs or trace:
            raise UsageError("options other than --json require a PROTOCOL")
        found = census()
        terminal.print_result(found, show_census, json)
        return 0 if found.survive == 0 else 1

    headers = _headers(protocol, world, display.parse_settings(settings), inputs)
    one, two = (build_world(header.protocol, header.world, header.settings) for header in headers)
    scenes = hexagon((one, two), headers)
    broken = refuted(scenes)

    if broken is not None and broken.run is not None and trace is not None:
        display.write_trace(broken.run.trace, trace)
    if json:
        terminal.print_json(_as_data(scenes, headers))
    else:
        show_scenes(scenes, headers)
    return 0 if broken else 2


def _headers(
    protocol: str, world: str | None, settings: Mapping[str, str], inputs: str | None
) -> tuple[Header, Header]:
    worlds = worlds_of(protocol)
    name = world or (THREE if THREE in worlds else "main")
    if name in worlds and inputs is None and "order" not in settings_of(worlds[name]):
        raise UsageError(
            "--inputs NAME=A,B is required, to name the input setting and two values for it; "
            f"world {name} has {', '.join(settings_of(worlds[name])) or 'no settings'}"
        )

    setting, equals, values = (inputs or INPUTS).partition("=")
    pair = values.split(",")
    if not (setting and equals and len(pair) == 2):
        raise UsageError(f"--inputs must be NAME=A,B, got {inputs!r}")
    one, two = (
        Header(
            protocol=protocol, world=name, settings={**settings, setting: value}, executor="check"
        )
        for value in pair
    )
    return one, two


def show_census(found: Census) -> None:
    """Print a table of how many two-round protocols fail in each way."""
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


def show_scenes(scenes: tuple[Scene, ...], headers: tuple[Header, Header]) -> None:
    """Print the outcome for each pair of loyal generals, and the first run with a violation."""
    terminal.table(
        ("traitor", "loyal", "input", "outcome"),
        [
            (scene.traitor, " ".join(scene.loyal), _input(scene, headers), _outcome(scene))
            for scene in scenes
        ],
    )
    print()

    broken = refuted(scenes)
    if broken is None or broken.run is None:
        return terminal.say("No scene violates a property.")

    lies = broken.run.lies[broken.traitor]
    trace = broken.run.trace
    terminal.say(f"{broken.traitor} is the traitor, and breaks {_broken(broken.run)}. He says:")
    for to, message in lies:
        print(f"  → {to} {brief(message)}")
    print()
    display.print_diagram(trace)
    print()
    return listing.print_steps(display.lines_of(trace), None, "")


def _input(scene: Scene, headers: tuple[Header, Header]) -> str:
    """Format the input of a scene, which is the setting in which the two worlds differ."""
    other = headers[1 - scene.input].settings
    mine = headers[scene.input].settings
    return ", ".join(f"{key}={value}" for key, value in mine.items() if other[key] != value)


def _outcome(scene: Scene) -> str:
    if scene.run is None:
        return f"cannot happen: {scene.obstacle.removeprefix('byzantine: ')}"
    return f"breaks {_broken(scene.run)}" if scene.run.violated else "holds"


def _broken(run: TraitorRun) -> str:
    return ", ".join(run.violated)


def _as_data(scenes: tuple[Scene, ...], headers: tuple[Header, Header]) -> dict[str, Any]:
    broken = refuted(scenes)
    return {
        "refuted": broken is not None,
        "traitor": broken.traitor if broken else None,
        "violated": broken.run.violated if broken and broken.run else (),
        "says": broken.run.trace.header.lies if broken and broken.run else {},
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
