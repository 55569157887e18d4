"""Exhaustive checking: `quorate check`."""

from typing import Annotated, Any

from quorate._util.parameters import Json, Option
from quorate.cli.conflicts import reject_options, reject_together
from quorate.cli.units import size_option
from quorate.cli.workbench.check_spec import check_spec_file, spec_in
from quorate.cli.workbench.spec_target import ONLY_FOR_ACTORS, SpecTarget
from quorate.errors import UsageError
from quorate.protocols import names
from quorate.workbench import display
from quorate.workbench.modelcheck.search import STATES_MAX
from quorate.workbench.mutants import with_mutants
lazy from quorate.cli.workbench.check_mutants import check_mutants
lazy from quorate.cli.workbench.check_world import check_world, header_of
lazy from quorate.cli.workbench.spec_mutants import check_spec_mutants

MEMORY_MAX_BYTES = 4_000_000_000

WorldName = Annotated[
    str | None,
    Option(metavar="NAME", help="The world to check. Default: small if it exists, otherwise main."),
]
Mutants = Annotated[
    bool,
    Option(
        "--mutants",
        help="Check that each mutant of PROTOCOL, or of all protocols, violates its property.",
    ),
]
DepthMax = Annotated[int, Option(min=0, help="Stop at this depth; 0 means no limit.")]
MemoryMax = Annotated[
    int, size_option("Stop at this much memory; 0: no limit.", show_default="4GB")
]
Reduce = Annotated[
    bool,
    Option(
        "--reduce",
        help="Reduce the state space by merging states that no property can distinguish.",
    ),
]


def check_command(
    protocol: display.AnyProtocol = None,
    world: WorldName = None,
    settings: display.Settings = [],  # noqa: B006 - the parser copies it
    network: display.NetworkModel = None,
    crashes: Annotated[
        int | None,
        Option(
            min=0, help="The maximum number of crashes. Default: the number that the world defines."
        ),
    ] = None,
    symmetry: Annotated[
        bool,
        Option(
            "--symmetry", help="Use symmetry reduction: treat interchangeable nodes as identical."
        ),
    ] = False,
    reduce: Reduce = False,
    mutant: display.MutantName = None,
    mutants: Mutants = False,
    keep_going: Annotated[
        bool, Option("--keep-going", help="Continue after the first violation.")
    ] = False,
    states_max: display.StatesMax = STATES_MAX,
    depth_max: DepthMax = 0,
    memory_max: MemoryMax = MEMORY_MAX_BYTES,
    trace: display.TraceFile = None,
    json: Json = False,
) -> int:
    """Model-check a protocol: explore every schedule, and show a shortest trace of a violation.

    With --mutants, the exit code is 0 if every mutant violates the expected property, 1 if a mutant
    survives or violates another property first, and 2 if a search limit was reached before a
    verdict.
    """
    limits = {
        "states_max": states_max,
        "depth_max": depth_max,
        "memory_max_bytes": memory_max,
    }
    given = display.parse_settings(settings)

    if protocol is not None and (spec := spec_in(protocol)) is not None:
        reject_options("--world --network --crashes --reduce", ONLY_FOR_ACTORS)
        target = SpecTarget(protocol, spec, given, mutant)
        how = {**limits, "keep_going": keep_going, "symmetry": symmetry}
        if not mutants:
            return check_spec_file(target, how, trace, json)
        reject_together("--mutants", "--mutant --trace")
        return check_spec_mutants(target, how, json)

    options: dict[str, Any] = {**limits, "reduce": reduce}
    if mutants:
        others = "--mutant --world --set --trace --network --crashes --keep-going --symmetry"
        reject_together("--mutants", others, "each mutant runs in its own world")
        return check_mutants((with_mutants(protocol),) if protocol else names(), options, json)

    if protocol is None:
        raise UsageError("missing argument PROTOCOL; run `quorate protocols` for the choices")
    options |= {
        "network": network,
        "crashes": crashes,
        "keep_going": keep_going,
        "symmetry": symmetry,
    }
    return check_world(header_of(protocol, world, mutant, given), options, trace, json)
