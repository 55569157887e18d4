"""`quorate simulate` for specifications: random walks."""

from pathlib import Path

from quorate._platform import shell
from quorate._util import progress_display, terminal
from quorate._util.sizes import format_count
from quorate.cli.workbench.spec_target import SpecTarget
from quorate.workbench import display
from quorate.workbench.modelcheck.report import print_verdicts
from quorate.workbench.modelcheck.specs.result import print_spec_counterexample
from quorate.workbench.modelcheck.specs.trace import check_spec_trace_name
from quorate.workbench.modelcheck.specs.walks import STEPS_MAX, SpecWalks, simulate_spec


def simulate_spec_file(
    target: SpecTarget,
    seeds: range,
    steps_max: int | None,
    shrink: bool,
    trace: Path | None,
    json: bool,
) -> int:
    """Take a random walk for each seed, and print the result.

    Returns the exit code: 1 if a walk violates a property, and otherwise 0.
    """
    if trace is not None:
        check_spec_trace_name(trace)
    with progress_display.ticker() as tick:
        walks = simulate_spec(
            target.state(),
            seeds,
            steps_max=steps_max or STEPS_MAX,
            shrink=shrink,
            progress=lambda done: tick.show(f"{done:,} of {len(seeds):,} walks"),
        )
    violation = walks.violation
    if trace is not None:
        target.write_trace(trace, violation, walks.last if len(seeds) == 1 else ())

    if json:
        counts = {name: getattr(walks, name) for name in ("walks", "steps", "ended", "cut")}
        seed = walks.seed if violation else None
        properties = [verdict.to_json() for verdict in walks.verdicts]
        terminal.print_json({**counts, "seed": seed, "properties": properties})
    else:
        _report(target, walks, steps_max)
    return 1 if violation else 0


def _report(target: SpecTarget, walks: SpecWalks, steps_max: int | None) -> None:
    terminal.say(target.title)
    terminal.say(f"{format_count(walks.walks, 'random walk')}, {walks.steps:,} steps")
    print_verdicts(walks.verdicts)
    if walks.violation is None:
        print()
        terminal.say(
            f"No walk found a violation, which does not prove that there is none. Of the walks, "
            f"{walks.ended:,} came to rest, {walks.cut:,} left the bound, and "
            f"{walks.walks - walks.ended - walks.cut:,} were cut off after "
            f"{steps_max or STEPS_MAX:,} steps (--steps-max)."
        )
        return

    print_spec_counterexample(walks.violation, is_shortest=False)
    words = ["quorate", "simulate", f"{target.path}:{target.spec.__name__}"]
    words += ["--mutant", target.mutant] if target.mutant else []
    words += [
        word for name, value in target.settings.items() for word in ("--set", f"{name}={value}")
    ]
    words += ["--steps-max", str(steps_max)] if steps_max else []
    print()
    display.offer_command("Run it again", f"{shell.join(words)} --seed {walks.seed}")
