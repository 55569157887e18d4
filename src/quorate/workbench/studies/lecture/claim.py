"""Claims of the lecture, and the findings that support them.

A claim holds if each of its findings is as the lecture says. If the lecture says that something
goes wrong, the expected finding is a violation.
"""

from collections.abc import Callable

import msgspec

from quorate.kernel import Trace

EXAMPLES_MAX = 2


class Example(msgspec.Struct, frozen=True):
    """A run that illustrates a finding. `caption` says which run it is, such as "seed 3"."""

    trace: Trace
    caption: str


class Finding(msgspec.Struct, frozen=True, kw_only=True):
    """An observed result, such as a verdict or a count, together with the expected result.

    `command` reproduces the result, and `detail` adds figures that do not depend on the machine.
    `trace` is a run that can be played. If that run is only an illustration, `caption` says which
    run it is. A finding that summarizes many runs has an `example` instead, which produces one of
    them on demand. `rows` are lines of evidence, such as the state of each node.
    """

    what: str
    expected: str
    found: str
    detail: str = ""
    rows: tuple[str, ...] = ()
    command: str = ""
    trace: Trace | None = None
    caption: str = ""
    example: Callable[[], Example] | None = None

    @property
    def title(self) -> str:
        """The title of the finding's run in the playground."""
        return f"{self.what} ({self.caption})" if self.caption else self.what

    @property
    def agrees(self) -> bool:
        """Return whether the outcome is the expected one."""
        return self.expected == self.found


class Claim(msgspec.Struct, frozen=True, kw_only=True):
    """A statement of the lecture, and the runs that demonstrate it.

    `says` is the statement in our words, `section` is the heading of its slide, and `source` is the
    paper that it comes from. `show` performs the runs. `example` names the folder of the
    repository, if any, that demonstrates the claim on real systems. If the claim has no run to
    play, `no_run` says why.
    """

    name: str
    section: str
    says: str
    source: str
    protocols: tuple[str, ...]
    show: Callable[[], tuple[Finding, ...]]
    example: str = ""
    no_run: str = ""

    def findings(self) -> tuple[Finding, ...]:
        """Check the claim, and return its findings.

        If no finding has a trace to open in the playground, example runs are generated for the
        first few findings. Violations are preferred, because they show why an assumption or a rule
        is needed.
        """
        found = list(self.show())
        if any(finding.trace for finding in found):
            return tuple(found)

        offers = {index: finding.example for index, finding in enumerate(found) if finding.example}
        violations = [index for index in offers if found[index].found == "violated"]
        for index in (violations or list(offers))[:EXAMPLES_MAX]:
            example = offers[index]()
            found[index] = msgspec.structs.replace(
                found[index], trace=example.trace, caption=example.caption
            )
        return tuple(found)


def verdict_of(findings: tuple[Finding, ...]) -> str:
    """Return "holds" if all findings are as expected, otherwise "violated"."""
    return "holds" if all(finding.agrees for finding in findings) else "violated"
