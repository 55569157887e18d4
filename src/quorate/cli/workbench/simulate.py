"""Seeded runs in virtual time: `quorate simulate`."""

from pathlib import Path
from typing import Annotated, Any

import msgspec

from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.cli.conflicts import reject_options, reject_together
from quorate.cli.hang_detector import watch
from quorate.cli.workbench.campaign_report import run_and_report, run_as_data, warnings_in
from quorate.cli.workbench.check_spec import spec_in
from quorate.cli.workbench.determinism import checking_determinism
from quorate.cli.workbench.shrink_report import print_shrunk, shrunk_as_data, try_to_shrink
from quorate.cli.workbench.simulate_scenario import LIST, list_scenarios, play
from quorate.cli.workbench.spec_target import ONLY_FOR_ACTORS, SpecTarget
from quorate.errors import UsageError
from quorate.kernel import Network
from quorate.kernel.handler_coverage import noted
from quorate.protocols import full_name, names, settings_of, unknown
from quorate.workbench import display, listing
from quorate.workbench.adversary import STRATEGIES
from quorate.workbench.bounded_runs import bound_reason, left_open
from quorate.workbench.mutants import with_mutants, world_maker
from quorate.workbench.sim import Faults
from quorate.workbench.sim.campaigns import WALKS_MAX, Task, has_walks
from quorate.workbench.sim.fault_options import format_setting
from quorate.workbench.sim.parallel import executor_for
from quorate.workbench.sim.walk_schedulers import guess_roles
from quorate.workbench.studies.mutant_search import find_all, searches
lazy from quorate.cli.workbench.simulate_spec import simulate_spec_file
lazy from quorate.cli.workbench.spec_mutants import simulate_spec_mutants
lazy from quorate.workbench.modelcheck.specs.walks import STEPS_MAX

SEEDS = 100
STEPS_SHOWN = 20
LINES_DRAWN = 40
MUTANT_SEEDS = 1_000


Everything = Annotated[
    bool, Option("--all", help="Simulate all protocols, and divide the seeds among them.")
]
WorldName = Annotated[str, Option(metavar="NAME", help="The world to run.")]
Seed = Annotated[int | None, Option(help="Run only this seed.")]
Seeds = Annotated[int | None, Option(min=1, help=f"Run seeds 0 to N-1. [default: {SEEDS}]")]
KeepGoing = Annotated[
    bool, Option("--keep-going", help="Run the remaining seeds after the first violation.")
]
Calm = Annotated[bool, Option("--calm", help="Inject only the faults given with --set.")]
Waves = Annotated[
    bool,
    Option(
        "--waves",
        help=f"Take {WALKS_MAX} walks for each seed, in which each wave of messages reaches a new "
        "bare quorum, old responses arrive late, and other quorums try to contradict each "
        "decision. Prints the leaders and voters that it has guessed.",
    ),
]
Jobs = Annotated[int, Option(min=1, help="The number of worker processes.")]
Dask = Annotated[str | None, Option(metavar="ADDRESS", help="Run the seeds on a Dask cluster.")]
Mutants = Annotated[
    bool,
    Option("--mutants", help=f"Count how many of {MUTANT_SEEDS:,} seeds detect each mutant."),
]
Adversaries = Annotated[
    list[str],
    Option(
        "--adversary",
        metavar="NODE=NAME",
        help=f"Give a node a Byzantine strategy: {', '.join(STRATEGIES)}. Can be repeated.",
    ),
]
ScenarioName = Annotated[
    str | None,
    Option(
        metavar="NAME", help="Run a scenario, given by name or as a file; 'list' prints the names."
    ),
]
Shrinking = Annotated[
    bool | None,
    Option(
        "--shrink/--no-shrink",
        help="Shrink a failing trace to a small one with the same violation. [default: with "
        "--seeds]",
    ),
]
StepsMax = Annotated[
    int | None,
    Option(min=1, help="The maximum length of a walk through a specification. [default: 100]"),
]


def simulate_command(
    protocol: display.AnyProtocol = None,
    everything: Everything = False,
    world: WorldName = "main",
    seed: Seed = None,
    seeds: Seeds = None,
    keep_going: KeepGoing = False,
    settings: display.Settings = [],  # noqa: B006 - the parser copies it
    calm: Calm = False,
    waves: Waves = False,
    jobs: Jobs = 1,
    dask: Dask = None,
    mutant: display.MutantName = None,
    mutants: Mutants = False,
    adversaries: Adversaries = [],  # noqa: B006
    scenario: ScenarioName = None,
    shrinking: Shrinking = None,
    steps_max: StepsMax = None,
    trace: display.TraceFile = None,
    json: Json = False,
) -> int:
    """Simulate a protocol in virtual time, with random faults that a seed determines.

    A run has only the faults that its world allows, unless --set asks for more. At the end of each
    run, the faults stop and the command checks liveness. If a bound of the world has ended the run,
    the verdict is unknown, which the exit code does not count.

    For each seed, the command also takes a few walks. A walk is a short run that ignores time, and
    can find violations of invariants that need many steps. For a protocol with quorums, --waves
    finds more of these violations. With --calm or a fault setting, the command takes no walks. It
    stops at the first seed that violates a property, unless you pass --keep-going.

    --set accepts both fault settings and settings of the world. PROTOCOL may be a built-in protocol
    or your own FILE.py.

    If the file contains a specification, each seed is a random walk through its states.
    """
    if (protocol is None) != everything:
        raise UsageError("exactly one of PROTOCOL and --all is required")
    for flag in "--seeds", "--jobs", "--dask":
        reject_together(flag, "--seed --scenario", "those make a single run")
    reject_together("--shrink", "--mutants --scenario")
    reject_together("--jobs", "--dask", "start more Dask workers instead")
    reject_together("--waves", "--all --mutants --scenario")

    protocol = protocol and full_name(protocol)
    given = display.parse_settings(settings)
    if protocol is not None and (spec := spec_in(protocol)) is not None:
        for_actors = "--world --calm --waves --keep-going --jobs --dask --adversary --scenario"
        reject_options(for_actors, ONLY_FOR_ACTORS)
        reject_together("--mutants", "--mutant --trace")
        target = SpecTarget(protocol, spec, given, mutant)
        count = seeds or (MUTANT_SEEDS if mutants else SEEDS)
        walks = range(count) if seed is None else range(seed, seed + 1)
        if mutants:
            return simulate_spec_mutants(target, walks, steps_max or STEPS_MAX, json)
        return simulate_spec_file(target, walks, steps_max, shrinking is not False, trace, json)

    reject_options("--steps-max", "applies only to specifications, not to actors")
    of_one_world = "--mutant --world --seed --scenario --adversary"
    reject_together(
        "--mutants", f"{of_one_world} --set --calm --trace", "each mutant has its world"
    )
    reject_together("--all", of_one_world, "it runs the main world of each protocol")

    if mutants:
        some = names() if protocol is None else (with_mutants(protocol),)
        work = searches(some, seeds or MUTANT_SEEDS)
        with executor_for(jobs, dask, watch) as running:
            return find_all(work, running, json)
    if scenario == LIST and protocol is not None:
        return list_scenarios(protocol, json)

    some = names() if protocol is None else (protocol,)
    tasks = [
        _task(name, world, mutant, _parse_adversaries(adversaries), given, calm) for name in some
    ]
    if waves:
        tasks = [_with_waves(task) for task in tasks]
        (terminal.warn if json else terminal.say)(_wave_assumptions(tasks[0]))
    if scenario is not None:
        return play(tasks[0], scenario, seed, trace, json)
    if seed is not None:
        return _run_one_seed(tasks[0], seed, bool(shrinking), trace, json)
    with executor_for(jobs, dask, watch) as running, checking_determinism(tasks[0]):
        return run_and_report(
            tasks, seeds or SEEDS, running, keep_going, shrinking is not False, trace, json
        )


def _task(
    protocol: str,
    world: str,
    mutant: str | None,
    adversaries: tuple[tuple[str, str], ...],
    given: dict[str, str],
    calm: bool,
) -> Task:
    world_settings, fault_settings = _split_settings(protocol, world, mutant, given)
    return Task(
        protocol=protocol,
        world=world,
        settings=world_settings,
        mutant=mutant,
        adversaries=adversaries,
        fault_settings=fault_settings,
        swarm=not calm,
    )


def _with_waves(task: Task) -> Task:
    """Return a copy of a task whose walks use the wave scheduler.

    Raises UsageError if the task takes no walks.
    """
    if not has_walks(task, task.build()):
        raise UsageError(
            "--waves requires walks, and there are none with --calm or a fault setting, in a "
            "synchronous world without rounds, or with Timed actors in a world without clocks"
        )
    return msgspec.structs.replace(task, waves=True)


def _wave_assumptions(task: Task) -> str:
    """Describe what the wave scheduler guesses about a world, and what to do if it is wrong."""
    world = task.build()
    if world.network is Network.ROUNDS:
        return "This world runs in rounds, so its walks follow those rounds instead of waves."
    roles = guess_roles(world, task.allowance(world), WALKS_MAX)
    return (
        f"--waves has guessed the leaders ({', '.join(roles.leaders)}) and the voters "
        f"({', '.join(roles.voters) or 'none'}), and assumes that a majority of the voters is a "
        "quorum. If that is wrong, the walks can miss even simple bugs. `quorate check --reduce` "
        "explores a small world without guessing."
    )


def _split_settings(
    protocol: str, world: str, mutant: str | None, settings: dict[str, str]
) -> tuple[dict[str, Any], dict[str, Any]]:
    """Split the values of --set into the settings of the world and the settings of the faults."""
    world_settings = settings_of(world_maker(protocol, world, mutant))
    fault_settings = msgspec.structs.asdict(Faults())
    for name in settings:
        if name not in world_settings | fault_settings:
            known = [
                f"{key}={format_setting(value)}"
                for key, value in (world_settings | fault_settings).items()
            ]
            raise unknown("setting", name, known)
    return (
        {name: value for name, value in settings.items() if name in world_settings},
        {name: value for name, value in settings.items() if name not in world_settings},
    )


def _parse_adversaries(pairs: list[str]) -> tuple[tuple[str, str], ...]:
    """Parse the NODE=NAME values of --adversary into pairs of (node, strategy)."""
    found = []
    for pair in pairs:
        node, equals, name = pair.partition("=")
        if not (name and equals and node):
            raise UsageError(f"--adversary must be NODE=NAME, such as n1=silent, got {pair!r}")
        found.append((node, name))
    return tuple(found)


def _run_one_seed(task: Task, seed: int, shrinking: bool, path: Path | None, json: bool) -> int:
    with checking_determinism(task, seed):
        run, trace = task.traced(seed)
    shrunk = try_to_shrink(trace) if shrinking and run.violated else None
    if path is not None:
        display.write_trace(shrunk.trace if shrunk else trace, path)

    if json:
        data = {**run_as_data(task, run), "bounds": task.build().bounds}
        terminal.print_json({**data, "shrunk": shrunk and shrunk_as_data(shrunk)})
    else:
        if shrunk is not None:
            print_shrunk(shrunk, path)
        elif run.violated:
            display.print_run(trace, LINES_DRAWN, STEPS_SHOWN, "--trace FILE keeps them all")
            print()
        elif path is not None:
            display.print_diagram(trace, LINES_DRAWN)
            print()
        verdict = f"violates {run.violated}" if run.violated else "holds"
        if run.bounded:
            verdict = f"is undecided after {run.steps:,} steps"
        elif run.undecided:
            verdict = f"is unknown, because {bound_reason(task.build())}"
        extent = f"{run.virtual_ms / 1000:.1f} virtual seconds"
        if run.walks:
            extent = "in a walk" if run.violated else f"{extent}, {run.walks} walks"
        terminal.say(
            f"Seed {seed} {verdict}: {run.steps:,} steps, {run.deliveries:,} deliveries, "
            f"{extent}, trace {run.trace_hash}"
        )
        if run.violated:
            display.offer_command("Run it again", task.command(seed))
        if run.undecided:
            terminal.say(left_open(run.undecided))
        listing.print_warnings(warnings_in(task, noted))
    return 1 if run.violated else 2 if run.bounded else 0
