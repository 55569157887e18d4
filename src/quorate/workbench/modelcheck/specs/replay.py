"""Runs the trace of a specification again, and judges it by the specification as it is now."""

from typing import NamedTuple

from quorate.workbench.modelcheck.specs.monitor import Monitor, Rules
from quorate.workbench.modelcheck.specs.result import SpecVerdict
from quorate.workbench.modelcheck.specs.steps import Step
from quorate.workbench.modelcheck.specs.trace import RecordedStep, SpecTrace, exact_state
from quorate.workbench.spec import Spec


class Replay(NamedTuple):
    """The result of replaying the trace of a specification.

    Attributes:
        steps: The recorded steps that could be taken.
        difference: Why the next recorded step could not be taken, or None if all could.
        violation: The verdict on the property that the steps violate, if any.
    """

    steps: tuple[Step, ...]
    difference: str | None
    violation: SpecVerdict | None


def replay_spec(spec: Spec, trace: SpecTrace) -> Replay:
    """Take the recorded steps, as long as the specification allows them."""
    rules = Rules(spec)
    run = Monitor(rules)
    options = [("", state) for state in rules.relation.initials]
    for number, step in enumerate(trace.steps):
        named = [state for name, state in options if name == step.action]
        state = next(
            (candidate for candidate in named if exact_state(candidate) == step.state), None
        )
        if state is None:
            return Replay(tuple(run.steps), f"step {number}: {_difference(step, named)}", None)
        run.take(step.action, state)
        options = [(label.name, after) for label, after in run.moves]

    if trace.loop is not None or trace.stutters:
        run.repeat_forever(trace.loop)
    first = next(iter(run.violations.values()), None)
    return Replay(tuple(run.steps), None, run.violations.get(trace.violated or "", first))


def _difference(step: RecordedStep, results: list[Spec]) -> str:
    if not results:
        return f"{step.action} is not possible"
    unlike = [
        [
            f"{name} is {found.get(name, 'missing')}, not {step.state.get(name, 'missing')}"
            for name in found | step.state
            if found.get(name) != step.state.get(name)
        ]
        for found in map(exact_state, results)
    ]
    nearest = min(unlike, key=len)
    where = f"after {step.action}" if step.action else "at first"
    return f"{where}, {'; '.join(nearest)}"
