"""Grades a solution, or a mutant of it, in a fresh process."""

import signal
import sys
import tempfile
import time
from collections.abc import Iterable, Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import CodeType
from typing import Any, NamedTuple

import msgspec

from campaigns.labs.designs import Module
from campaigns.labs.solution_mutants import SolutionMutant
from quorate.errors import ProtocolBug, UsageError
from quorate.workbench.labs import Exhaustive, OnSockets, Outages, Simulated, Walks, find_lab
from quorate.workbench.labs.stages import Stage

ABRIDGED = 0.05
"""The share of each stage that is run first, which is enough to fail most mutants."""
CPU_S_MAX = 150
"""A solution whose stages take longer than their share of this has an endless loop."""


class Verdict(NamedTuple):
    """The first stage that failed, if any, what it said, and the processor time of all stages."""

    stage: str | None
    detail: str = ""
    cpu_s: float = 0.0


class _Endless(BaseException):
    """Not an Exception, which the simulator would report as the error of a handler."""


def abridged(stage: Stage, share: float) -> Stage:
    """The beginning of a stage. Its seeds are fixed, so what fails here fails the whole stage."""
    if isinstance(stage, Simulated):
        runs = max(len(stage.cases), int(stage.runs * share))
        return msgspec.structs.replace(stage, runs=runs)
    if isinstance(stage, Outages) and share < 1:
        return msgspec.structs.replace(stage, starts_ms=stage.starts_ms[:1], isolated=())
    if isinstance(stage, Walks):
        return msgspec.structs.replace(stage, walks=max(3, int(stage.walks * share)))
    if isinstance(stage, Exhaustive):
        return msgspec.structs.replace(stage, states_max=max(500, int(stage.states_max * share**2)))
    return stage


def repeatable_stages(lab: str) -> list[Stage]:
    """The stages of a lab whose grade does not depend on real time."""
    return [stage for stage in find_lab(lab).stages if not isinstance(stage, OnSockets)]


def first_failure(stages: Iterable[Stage], file: str) -> Verdict:
    """Grade a file until a stage fails."""
    began = time.process_time()
    for stage in stages:
        try:
            grade = stage.grade(file)
        except (ProtocolBug, UsageError, _Endless) as error:
            return Verdict(stage.name, repr(error), time.process_time() - began)
        if not grade.mark.passes:
            return Verdict(stage.name, grade.detail, time.process_time() - began)
    return Verdict(None, "", time.process_time() - began)


def grade(module: Module, mutant: SolutionMutant | None, shares: Sequence[float]) -> Verdict:
    """Grade with each share of the stages in turn. A process can do this only once."""
    source = module.path.read_text()
    source = mutant.applied_to(source) if mutant else source
    if module.is_of_catalogue:
        sys.meta_path.insert(0, _Substitute(module.import_name, source))
        source = "from support.workbench.labs.catalogue import solve\n"
        source += f"WORLDS = solve({module.lab!r}, None)\n"
    signal.signal(signal.SIGPROF, _interrupt)
    signal.setitimer(signal.ITIMER_PROF, CPU_S_MAX * (sum(shares) + ABRIDGED))
    stages = [abridged(each, share) for share in shares for each in repeatable_stages(module.lab)]
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "solution.py")
        file.write_text(source)
        return first_failure(stages, str(file))


def _interrupt(*_: object) -> None:
    raise _Endless


class _Substitute:
    """An import hook that gives one module another source."""

    def __init__(self, name: str, source: str) -> None:
        assert name not in sys.modules
        self._name = name
        self._source = source

    def find_spec(self, name: str, path: Any, target: Any = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name == self._name else None
        if spec is None or spec.origin is None:
            return None
        code = compile(self._source, spec.origin, "exec", dont_inherit=True)

        class Loader(SourceFileLoader):
            def get_code(self, fullname: str) -> CodeType:
                return code

        spec.loader = Loader(name, spec.origin)
        return spec
