"""Graded labs: `quorate lab`, `quorate lab start` and `quorate lab grade`."""

import contextlib
from collections.abc import Iterator
from importlib.util import find_spec
from pathlib import Path
from typing import Annotated

from quorate._platform import shell
from quorate._platform.files import create_directories, write_output
from quorate._util import terminal
from quorate._util.files import explain_os_errors
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.units import time_option
from quorate.cli.workbench.lab_worker import LabWorker, SolutionError
from quorate.errors import UsageError
from quorate.protocols import unknown
from quorate.workbench.labs import Lab, all_labs, find_lab
from quorate.workbench.labs.handout import HANDOUT, SOLUTION, starter_files
from quorate.workbench.labs.report import LabReport, StageReport
from quorate.workbench.labs.stages import Mark

STAGE_TIMEOUT_S = 300.0
IMPORT = "import"
"""The name of the stage that is reported as failed if a solution cannot be imported."""

LAB_HELP = "A name from `quorate lab`, or the FILE.py of a custom lab."


def list_command(json: Json = False) -> None:
    """List the graded labs, in the order of the lecture.

    Use `quorate lab start` to create the handout and the skeleton of a lab, and `quorate lab grade`
    to grade a solution.
    """
    labs = all_labs()
    if json:
        return terminal.print_json(
            [
                {
                    "name": lab.name,
                    "title": lab.title,
                    "chapter": lab.chapter,
                    "protocol": lab.protocol,
                    "stages": [stage.name for stage in lab.stages],
                }
                for lab in labs
            ]
        )
    terminal.table(("lab", "task", "chapter"), [(lab.name, lab.title, lab.chapter) for lab in labs])
    print(f"\nStart one: quorate lab start {labs[0].name}")


def start_command(
    name: Annotated[str, Argument(metavar="LAB", help=LAB_HELP)],
    directory: Annotated[
        Path | None, Option("--dir", help="The folder to write to. [default: the lab's name]")
    ] = None,
    json: Json = False,
) -> None:
    """Create the handout of a lab and a skeleton solution. Existing files are not overwritten."""
    lab = find_lab(name)
    folder = directory or Path(lab.name)
    files = {folder / file: text for file, text in starter_files(lab).items()}
    if name.endswith(".py") and Path(name).resolve().parent != folder.resolve():
        files[folder / Path(name).name] = Path(name).read_text("utf-8")  # the skeleton imports it

    for path in files:
        if path.exists():
            raise UsageError(
                f"{path} already exists; move it, or choose another directory with --dir"
            )

    with explain_os_errors(f"cannot write to {folder}"):
        create_directories(folder)
        for path, text in files.items():
            write_output(path, text)

    if json:
        return terminal.print_json({"lab": lab.name, "files": list(map(str, files))})
    print(lab.title)
    print(f"1. Read  {folder / HANDOUT}")
    print(f"2. Edit  {folder / SOLUTION}")
    print(f"3. Run   quorate lab grade {shell.quote(str(folder))}")


def grade_command(
    solution: Annotated[
        Path,
        Argument(
            metavar="SOLUTION",
            help=f"A solution file, or the folder that contains {SOLUTION}. Default: this folder.",
        ),
    ] = Path(),
    stage: Annotated[str | None, Option(metavar="NAME", help="Grade only this stage.")] = None,
    keep_going: Annotated[
        bool,
        Option("--keep-going", help="Continue with the remaining stages after one fails."),
    ] = False,
    lab: Annotated[
        str | None,
        Option(metavar="NAME", help=f"Fail unless the solution is for this lab. {LAB_HELP}"),
    ] = None,
    timeout: Annotated[
        float, time_option("Fail a stage that computes or sleeps for longer.", least_s=1)
    ] = STAGE_TIMEOUT_S,
    junit: Annotated[
        Path | None, Option(metavar="FILE", help="Also write the grades as JUnit XML.")
    ] = None,
    json: Json = False,
) -> int:
    """Grade a solution stage by stage, and show a short counterexample for a failed stage.

    The exit code is 0 if all stages pass, and 1 if a stage fails. A search that reaches its limit
    without finding a violation passes, and is marked "cut short".
    """
    if find_spec("numpy") is None:  # the checker's stage would fail, as if by the student's fault
        raise ModuleNotFoundError(name="numpy")

    file = str(_solution_file(solution))
    expected = None if lab is None else find_lab(lab)
    with contextlib.closing(LabWorker(file, timeout)) as worker:
        name, names, failure = _load(worker, file, expected)
        if stage is not None and names and stage not in names:
            raise unknown("stage", stage, names)
        stages = []
        for grade in _grades(worker, names if stage is None else (stage,), failure, keep_going):
            stages.append(grade)
            if not json:
                _print_stage(grade, max(map(len, (grade.stage, *names))))

    report = LabReport(name, file, tuple(stages))
    if json:
        terminal.print_json(report.to_json())
    else:
        _print_ending(report)
    if junit is not None:
        with explain_os_errors(f"cannot write {junit}"):
            write_output(junit, report.to_junit())
    return 0 if report.passed else 1


def _solution_file(path: Path) -> Path:
    file = path / SOLUTION if path.is_dir() else path
    if file.suffix == ".py" and file.is_file():
        return file
    nearby = sorted(str(solution.parent) for solution in Path().glob(f"*/{SOLUTION}"))
    if nearby:
        advice = (
            f"pass the directory of your lab, as in: quorate lab grade {shell.quote(nearby[0])}"
        )
    else:
        advice = "create one with: quorate lab start LAB"
    raise UsageError(f"solution file not found: {file}; {advice}")


def _load(
    worker: LabWorker, file: str, expected: Lab | None
) -> tuple[str | None, tuple[str, ...], str | None]:
    """Load a solution, and return the name of its lab, the names of the stages, and any failure.

    The failure says why the solution cannot be graded. It is None if grading can proceed.
    """
    try:
        name, stages = worker.load()
    except SolutionError as error:
        failure = str(error)
    else:
        if expected is None or expected.name == name:
            return name, stages, None
        failure = f"{file} must solve the lab {expected.name}, but solves {name}"
    if expected is None:
        return None, (), failure
    return expected.name, tuple(stage.name for stage in expected.stages), failure


def _grades(
    worker: LabWorker, names: tuple[str, ...], failure: str | None, keep_going: bool
) -> Iterator[StageReport]:
    has_failed = False
    for name in names or (IMPORT,):
        if has_failed and not keep_going:
            report = StageReport(name, Mark.SKIPPED)
        elif failure is not None:
            report = StageReport(name, Mark.FAILED, failure)
        else:
            report = worker.grade(name)
        has_failed |= report.mark is Mark.FAILED
        yield report


def _print_stage(report: StageReport, column: int) -> None:
    mark_column = max(map(len, Mark))
    label = f"{report.stage:<{column}}  {report.mark:<{mark_column}}  "
    print(terminal.wrapped(label + report.detail, " " * len(label)), flush=True)


def _print_ending(report: LabReport) -> None:
    for stage in report.stages:
        if stage.explanation:
            print(f"\nStage {stage.stage}:\n{stage.explanation}")
    cut_short = [stage.stage for stage in report.stages if stage.mark is Mark.CUT_SHORT]
    caveat = f" ({', '.join(cut_short)} was cut short)" if cut_short else ""
    print()
    terminal.say(f"Stages passed: {report.score} of {len(report.stages)}{caveat}")
    if report.passed:
        terminal.say("Passing is no proof: only the runs and states named above were tried.")
