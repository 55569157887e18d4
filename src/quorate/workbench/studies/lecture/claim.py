"""Claims of the lecture, and the findings that support them.

A claim holds if each of its findings is as the lecture says. If the lecture says that something
goes wrong, the expected finding is a violation.
"""

from __future__ import annotations

from collections.abc import Callable

import msgspec

from quorate.kernel import Trace


class Finding(msgspec.Struct, frozen=True, kw_only=True):
    """The outcome of one run, such as a verdict or a count, with the expected one.

    `command` repeats the run; `detail` does not depend on the machine.
    """

    what: str
    expected: str
    found: str
    detail: str = ""
    command: str = ""
    trace: Trace | None = None

    @property
    def agrees(self) -> bool:
        """Return whether the outcome is the expected one."""
        return self.expected == self.found


class Claim(msgspec.Struct, frozen=True, kw_only=True):
    """A statement of the lecture under the heading `section`, in our words, with the paper that it
    goes back to, the protocols that it is about, and the runs that show it. `example` is
    the folder of the repository, if any, that shows it on real systems."""

    name: str
    section: str
    says: str
    source: str
    protocols: tuple[str, ...]
    show: Callable[[], tuple[Finding, ...]]
    example: str = ""


def verdict_of(findings: tuple[Finding, ...]) -> str:
    """Return "holds" if all findings are as expected, otherwise "violated"."""
    return "holds" if all(finding.agrees for finding in findings) else "violated"
