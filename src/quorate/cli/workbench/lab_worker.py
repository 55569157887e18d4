"""Grades stages in a child process, so that no mistake in a solution can crash or hang the grader.

The parent never imports the solution. Drawing a failing run executes the student's handlers again,
so the child does that too, and sends back only text.
"""

import contextlib
import io
import logging
import multiprocessing
import os
import signal
import time
from collections.abc import Callable
from multiprocessing.connection import Connection
from multiprocessing.process import BaseProcess
from pathlib import Path
from typing import Any

from quorate._platform.process_info import activity
from quorate._platform.processes import limit_memory
from quorate._util import progress_display, terminal
from quorate.cli.hang_detector import detect_hangs
from quorate.cli.workbench.shrink_report import print_shrunk
from quorate.errors import QuorateError, UsageError
from quorate.kernel import Kind, Trace
from quorate.kernel.handler_coverage import forget, noted
from quorate.workbench import display, listing
from quorate.workbench.labs.lab import lab_of
from quorate.workbench.labs.report import StageReport
from quorate.workbench.labs.stages import Grade, Mark
from quorate.workbench.lint.introspection import error_location
from quorate.workbench.lint.world_warnings import find_warnings
from quorate.workbench.sim.shrinker import Shrunk, shrink
from quorate.workbench.trace_world import world_of
lazy from quorate.cli.workbench.check_world import print_counterexample
lazy from quorate.workbench.modelcheck import Status, Verdict

IMPORT_TIMEOUT_S = 30.0
POLL_S = 0.5
SHRINK_STEPS_MAX = 150_000
MEMORY_MAX_BYTES = 4 << 30
LINES_DRAWN = 40
STEPS_SHOWN = 20
SHRUNK_SHOWN_MAX = 100
"""The most steps of a shrunk run to show in full. A run with many retries can be longer."""
EXPLANATION_MAX = 100_000
"""The most characters of an explanation, which includes what the student's handlers print."""


class SolutionError(Exception):
    """A solution raised an error, ended its process, or did not finish in time."""


class LabWorker:
    """A child process that runs one solution. It is started again after it has died."""

    def __init__(self, file: str, timeout_s: float) -> None:
        self._file = file
        self._timeout_s = timeout_s
        self._child: tuple[BaseProcess, Connection] | None = None

    def load(self) -> tuple[str, tuple[str, ...]]:
        """Return the name of the solution's lab, and those of its stages. Raises SolutionError."""
        names: tuple[str, tuple[str, ...]] = self._call(
            min(IMPORT_TIMEOUT_S, self._timeout_s), _load, self._file
        )
        return names

    def grade(self, stage: str) -> StageReport:
        """Grade one stage in the child process. A crash or a timeout fails the stage."""
        began = time.monotonic()
        try:
            report: StageReport = self._call(self._timeout_s, _grade, self._file, stage)
        except SolutionError as error:
            seconds = round(time.monotonic() - began, 1)
            return StageReport(stage, Mark.FAILED, str(error), seconds=seconds)
        return report

    def close(self) -> None:
        """End the child process."""
        if self._child is not None:
            process, connection = self._child
            process.kill()
            process.join()
            connection.close()
            self._child = None

    def _call(self, timeout_s: float, function: Callable[..., Any], *arguments: str) -> Any:
        process, connection = self._child = self._child or _start_child()
        try:
            assert process.pid is not None  # because it has been started
            stopwatch = Stopwatch(process.pid)
            connection.send((function, arguments))
            if not _wait(connection, stopwatch, timeout_s):
                self.close()
                raise SolutionError(
                    f"timed out after {timeout_s:g} s: look for an endless loop in {self._file}, "
                    "or raise --timeout on a slow machine"
                )
            result = connection.recv()
        except EOFError, OSError:
            process.join(1)
            self.close()
            raise SolutionError(
                f"the process that ran {self._file} exited unexpectedly with code "
                f"{process.exitcode}"
            ) from None

        if isinstance(result, SolutionError):
            raise result
        return result


class Stopwatch:
    """Measures how long a process computes or sleeps, but not how long it waits for a core.

    A limit on real time would fail a correct solution on a busy machine, and a limit on CPU time
    alone would never end a solution that sleeps forever.
    """

    def __init__(self, pid: int) -> None:
        self._pid = pid
        self._last = activity(pid)
        self._used_s = 0.0

    def sample(self) -> float:
        """Return the seconds that the process has used. Call this once every `POLL_S` seconds."""
        last, now = self._last, activity(self._pid)
        self._last = now
        if last is not None and now is not None:
            has_slept = now.is_sleeping and now == last
            self._used_s += POLL_S if has_slept else now.cpu_s - last.cpu_s
        return self._used_s


def _wait(connection: Connection, stopwatch: Stopwatch, timeout_s: float) -> bool:
    """Wait for the child's result, and show the time on a terminal. Returns False on a timeout."""
    began = time.monotonic()
    with progress_display.ticker() as tick:
        while not connection.poll(POLL_S):
            if stopwatch.sample() > timeout_s:
                return False
            tick.show(f"grading for {time.monotonic() - began:.0f} s")
    return True


def _start_child() -> tuple[BaseProcess, Connection]:
    context = multiprocessing.get_context("spawn")
    ours, theirs = context.Pipe()
    process = context.Process(target=_serve, args=(theirs, terminal.width()), daemon=True)
    process.start()
    theirs.close()
    return process, ours


def _serve(connection: Connection, columns: int) -> None:
    """Run the functions that the parent sends. This is the main function of the child process."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # on Ctrl-C, the parent ends this process
    os.environ["COLUMNS"] = str(columns)
    nowhere = os.open(os.devnull, os.O_WRONLY)
    for stream in (1, 2):  # a print in a handler would run a million times, and corrupt --json
        os.dup2(nowhere, stream)
    logging.disable()
    limit_memory(MEMORY_MAX_BYTES)

    while True:
        function, arguments = connection.recv()
        try:
            with detect_hangs():
                result = function(*arguments)
        except BaseException as error:  # also SystemExit, which a handler may raise
            result = SolutionError(_describe(error))
        connection.send(result)


def _describe(error: BaseException) -> str:
    is_ours = isinstance(error, QuorateError)
    text = str(error) if is_ours else f"{type(error).__name__}: {error}"
    text = text.replace(f"{Path.cwd()}{os.sep}", "")
    return text if "line " in text else text + error_location(error.__cause__ or error)


def _load(file: str) -> tuple[str, tuple[str, ...]]:
    lab = lab_of(file)
    return lab.name, tuple(stage.name for stage in lab.stages)


def _grade(file: str, name: str) -> StageReport:
    began = time.monotonic()
    forget()
    grade = next(stage for stage in lab_of(file).stages if stage.name == name).grade(file)

    explanation = io.StringIO()
    path = Path(file).with_name(f"failed-{name}.json")
    saved = False
    with contextlib.suppress(OSError):
        path.unlink(missing_ok=True)  # from an earlier version of the solution

    if grade.trace is not None:
        shrunk = _shrink(grade.trace)
        with contextlib.suppress(OSError):  # a read-only folder must not change the grade
            display.write_trace(shrunk.trace if shrunk else grade.trace, path)
            saved = True
        with contextlib.redirect_stdout(explanation):
            _explain(grade, grade.trace, shrunk, path if saved else None)

    return StageReport(
        name,
        grade.mark,
        grade.detail,
        grade.violated,
        explanation.getvalue()[-EXPLANATION_MAX:].strip("\n"),
        str(path) if saved else None,
        round(time.monotonic() - began, 1),
    )


def _shrink(trace: Trace) -> Shrunk | None:
    """Shrink the trace of a simulated violation, or return None if it cannot be shrunk.

    Traces from the model checker are skipped, because they are already as short as possible.
    """
    if trace.header.executor == "check" or trace.header.violated is None:
        return None
    try:
        return shrink(trace, steps_max=SHRINK_STEPS_MAX)
    except UsageError:  # for example, if the failure needs long delays
        return None


def _explain(grade: Grade, trace: Trace, shrunk: Shrunk | None, path: Path | None) -> None:
    """Print a failing run as `quorate check` and `quorate simulate` do."""
    if shrunk is not None and shrunk.after > SHRUNK_SHOWN_MAX:
        display.print_run(shrunk.trace, LINES_DRAWN, STEPS_SHOWN, "the playground has them all")
    elif shrunk is not None:
        print_shrunk(shrunk, path)
    elif trace.header.executor == "check":
        kinds = {prop.name: prop.kind for prop in world_of(trace.header).properties}
        name = str(grade.violated)
        verdict = Verdict(name, kinds.get(name, Kind.ALWAYS).value, Status.VIOLATED, trace=trace)
        print_counterexample(verdict, trace, path, reduced=True)
    else:
        display.print_run(trace, LINES_DRAWN, STEPS_SHOWN, "the playground has them all")

    if path is not None:
        print(
            f"Open it in the playground: quorate play {display.trace_arguments(path, trace.header)}"
        )
    listing.print_warnings(find_warnings(world_of(trace.header), noted, complete=False))
