"""The plugin that leaves out tests whose prerequisites are missing, and forbids other skips."""

from collections import Counter
from collections.abc import Generator

import pytest

from support.prerequisites import Missing, is_strict

CATEGORY = "left out"


class LeftOutTests:
    """Reports each test that raises `Missing` as left out, unless the run is strict."""

    def __init__(self) -> None:
        self._is_strict = is_strict()  # read once, because tests change the environment

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(
        self, call: pytest.CallInfo[None]
    ) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        if self._is_strict or not call.excinfo or not call.excinfo.errisinstance(Missing):
            return (yield)
        reason = str(call.excinfo.value)
        skip = pytest.skip.Exception(reason).with_traceback(call.excinfo.tb)
        call.excinfo = pytest.ExceptionInfo.from_exception(skip)
        report = yield
        report.missing = reason  # a worker sends all attributes to the main process
        return report

    @pytest.hookimpl(tryfirst=True)
    def pytest_report_teststatus(self, report: pytest.TestReport) -> tuple[str, str, str] | None:
        return (CATEGORY, "-", CATEGORY.upper()) if hasattr(report, "missing") else None

    @pytest.hookimpl(wrapper=True, tryfirst=True)  # so that these lines follow the failures
    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> Generator[None]:
        yield
        reasons = Counter(report.missing for report in terminalreporter.stats.get(CATEGORY, ()))
        if reasons:
            terminalreporter.section(f"tests left out: {reasons.total()}", yellow=True)
        for reason, count in reasons.most_common():
            terminalreporter.line(f"{count:4} because " + reason.replace("\n", "\n       "))

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        """A skipped test fails the run: nobody reads the number of skipped tests."""
        reporter = session.config.pluginmanager.get_plugin("terminalreporter")
        if reporter and reporter.stats.get("skipped") and not session.exitstatus:
            session.exitstatus = pytest.ExitCode.TESTS_FAILED
