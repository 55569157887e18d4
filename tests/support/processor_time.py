"""A pytest plugin that lowers the fixed costs of tests, and lists those above their budget.

Processor time depends on the machine, so it never fails a test. It includes fixtures and child
processes, but not daemons that have left their parent. The first user of a shared server pays for
its start.
"""

import contextlib
import gc
import os
import sys
from collections.abc import Generator
from pathlib import Path

import psutil
import pytest

BUDGET_S = 1.0
SHOWN = 15
PROPERTY = "processor_s"
"""The name under which reports, and the file of `--junitxml`, have the time of a test."""

# Many container images forbid bytecode. Each of the hundreds of Pythons that the tests start would
# then compile all that it imports, which takes several times as long as the rest of its start.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(ProcessorTimes())


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Nearly all that is imported stays alive, so searching it for garbage wastes seconds."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


class ProcessorTimes:
    """Measures each test in the process that runs it, and reports in the one that prints."""

    def __init__(self) -> None:
        self._used_s: float | None = None
        self._seconds: dict[str, float] = {}

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self) -> None:
        if self._used_s is None:
            self._used_s = seconds_of_tree(os.getpid())

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_teardown(self, item: pytest.Item) -> Generator[None]:
        try:
            return (yield)
        finally:
            before_s, self._used_s = self._used_s or 0.0, seconds_of_tree(os.getpid())
            # The sum falls if a process is killed before it has waited for its children.
            item.user_properties.append((PROPERTY, round(max(0.0, self._used_s - before_s), 2)))

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if seconds := dict(report.user_properties).get(PROPERTY):
            self._seconds[report.nodeid] = seconds

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        above = {test: seconds for test, seconds in self._seconds.items() if seconds > BUDGET_S}
        if not above:
            return
        terminalreporter.section(f"tests above {BUDGET_S:g} s of processor time: {len(above)}")
        limit = None if terminalreporter.verbosity > 0 else SHOWN
        shown = sorted(above, key=above.__getitem__, reverse=True)[:limit]
        for test in shown:
            terminalreporter.line(f"{above[test]:5.1f} s  {test}")
        share = f"{sum(above.values()):.0f} of {sum(self._seconds.values()):.0f} s"
        hint = "; -v lists them all" if len(shown) < len(above) else ""
        terminalreporter.line(f"These tests used {share}{hint}.")
        terminalreporter.line("To keep a test out of `make test`, add @pytest.mark.slow.")


def seconds_of_tree(pid: int) -> float:
    """The processor time of a process and its descendants. Only Linux includes all ended ones."""
    with contextlib.suppress(psutil.Error):  # the process has just ended
        process = psutil.Process(pid)
        times = process.cpu_times()
        own_s = times.user + times.system + times.children_user + times.children_system
        return own_s + sum(map(seconds_of_tree, _children(process)))
    return 0.0


def _children(process: psutil.Process) -> list[int]:
    # psutil reads the state of every process of the machine, which takes longer than most tests.
    threads = Path(f"/proc/{process.pid}/task")
    try:
        lists = [(thread / "children").read_bytes() for thread in threads.iterdir()]
    except OSError:
        return [child.pid for child in process.children()]
    return [int(pid) for pids in lists for pid in pids.split()]
