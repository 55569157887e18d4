"""The result of grading a solution, as JSON and as JUnit XML."""

import re
from typing import Any
from xml.etree import ElementTree

import msgspec

from quorate.workbench.labs.stages import Mark

_NOT_IN_XML = re.compile("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")


class StageReport(msgspec.Struct, frozen=True):
    """The grade of one stage, as plain data.

    `explanation` is the failing run as the terminal shows it, and `trace` the file that holds it.
    """

    stage: str
    mark: Mark
    detail: str = ""
    violated: str | None = None
    explanation: str = ""
    trace: str | None = None
    seconds: float = 0.0


class LabReport(msgspec.Struct, frozen=True):
    """The grades of all stages. `lab` is None if the solution could not be imported."""

    lab: str | None
    file: str
    stages: tuple[StageReport, ...]

    @property
    def score(self) -> int:
        """The number of stages that count as passed."""
        return sum(stage.mark.passes for stage in self.stages)

    @property
    def passed(self) -> bool:
        """Whether all stages count as passed."""
        return self.score == len(self.stages)

    def to_json(self) -> dict[str, Any]:
        """Return the data that `quorate lab grade --json` prints."""
        totals = {"passed": self.passed, "score": self.score, "max_score": len(self.stages)}
        return {"lab": self.lab, "file": self.file, **totals, "stages": self.stages}

    def to_junit(self) -> bytes:
        """Return a JUnit XML document with one test case for each stage."""
        marks = [stage.mark for stage in self.stages]
        name = self.lab or self.file
        root = ElementTree.Element("testsuites")
        suite = ElementTree.SubElement(
            root,
            "testsuite",
            name=name,
            tests=str(len(marks)),
            failures=str(marks.count(Mark.FAILED)),
            errors="0",
            skipped=str(marks.count(Mark.SKIPPED)),
            time=f"{sum(stage.seconds for stage in self.stages):.3f}",
        )

        for stage in self.stages:
            case = ElementTree.SubElement(
                suite, "testcase", classname=name, name=stage.stage, time=f"{stage.seconds:.3f}"
            )
            if stage.mark is Mark.FAILED:
                ElementTree.SubElement(
                    case, "failure", message=stage.detail
                ).text = stage.explanation
            elif stage.mark is Mark.SKIPPED:
                ElementTree.SubElement(case, "skipped", message=stage.detail)
            else:
                ElementTree.SubElement(case, "system-out").text = f"{stage.mark}: {stage.detail}"

        ElementTree.indent(root)
        # A student's messages and exceptions may contain characters that XML 1.0 does not allow.
        text = _NOT_IN_XML.sub("?", ElementTree.tostring(root, encoding="unicode"))
        return f'<?xml version="1.0" encoding="utf-8"?>\n{text}\n'.encode()
