"""The specification that a command was given: its file, its mutant and its constants."""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from quorate._util import terminal
from quorate.errors import UsageError
from quorate.protocols import configured, load_module, unknown
from quorate.workbench.spec import Spec, broken_property
lazy from quorate.workbench.modelcheck.specs.result import SpecVerdict
lazy from quorate.workbench.modelcheck.specs.steps import Step
lazy from quorate.workbench.modelcheck.specs.trace import SpecTrace, write_spec_trace

ONLY_FOR_ACTORS = "applies only to actors, not to specifications"


class SpecTarget:
    """A specification in the file that `target` names, as FILE.py or FILE.py:Name."""

    def __init__(
        self, target: str, spec: type[Spec], settings: Mapping[str, str], mutant: str | None = None
    ) -> None:
        self.path = target.removesuffix(f":{spec.__name__}")
        self.spec = spec
        self.settings = dict(settings)
        self.mutant = mutant

    @property
    def title(self) -> str:
        """The first line of a report."""
        parts = [f"{self.path}, {self.spec.__name__}"]
        parts += [f"mutant {self.mutant}"] if self.mutant else []
        return "; ".join(parts + [f"{name}={value}" for name, value in self.settings.items()])

    def mutants(self) -> dict[str, type[Spec]]:
        """Return the specification's mutants by name. Raises UsageError if there are none."""
        found = {
            re.sub(r"(?<!^)(?=[A-Z])", "_", name).lower(): kind
            for name, kind in vars(load_module(Path(self.path).resolve())).items()
            if isinstance(kind, type) and issubclass(kind, self.spec) and broken_property(kind)
        }
        if not found:
            raise UsageError(
                f"{self.spec.__name__} has no mutants; in {self.path}, decorate a "
                "deliberately broken subclass with @mutant(breaks=…)"
            )
        return found

    def state(self) -> Any:
        """Return an instance of the specification or of its mutant, with the constants set."""
        kind: Any = self.spec
        if self.mutant is not None:
            mutants = self.mutants()
            if self.mutant not in mutants:
                raise unknown("mutant", self.mutant, mutants)
            kind = mutants[self.mutant]
        return configured(kind, self.settings)

    def write_trace(
        self, path: Path, violation: SpecVerdict | None, run: Sequence[Step] = ()
    ) -> None:
        """Write the steps of `violation` to a trace file, or those of `run` if there is none.

        If there are no steps to write, this prints a warning instead.
        """
        steps = violation.steps if violation else run
        if not steps:
            return terminal.warn(
                f"quorate: {path} was not written, because no counterexample was found"
            )
        trace = SpecTrace(
            specification=f"{Path(self.path).resolve()}:{self.spec.__name__}",
            mutant=self.mutant,
            settings=self.settings,
            violated=violation.name if violation else None,
            loop=violation.loop if violation else None,
            stutters=violation.stutters if violation else False,
        )
        write_spec_trace(trace, steps, path)
