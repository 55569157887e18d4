"""The recorded findings of the lecture's claims, from which its pages are rendered.

Running all claims takes minutes, so their findings are committed, like the results of benchmarks.
Each claim has a folder in benchmarks/results/lecture, with a JSON file and its diagrams.
"""

import shutil
from collections.abc import Container, Iterable, Iterator
from pathlib import Path

import msgspec

from docsite import RESULTS
from docsite.diagrams import sequence, standalone
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.playground.links import fragment_of
from quorate.workbench.playground.trace_import import run_of
from quorate.workbench.studies.lecture import Finding
from quorate.workbench.traces.text_explanation import explanation_text

FOLDER = RESULTS / "lecture"
FILE_NAME = "findings.json"
TEXT_WIDTH = 88


class Record(msgspec.Struct, frozen=True, omit_defaults=True):
    """What a page shows of a `Finding`.

    A finding with a run also has the `fragment` of a link into the playground, and a `diagram` in
    SVG. If the run is a counterexample, the finding has an `explanation`.
    """

    what: str
    found: str
    detail: str = ""
    rows: tuple[str, ...] = ()
    command: str = ""
    caption: str = ""
    explanation: str = ""
    fragment: str = ""
    diagram: str = ""


def records_of(findings: Iterable[Finding]) -> list[Record]:
    """Draw and explain the findings of a claim. Raises AssertionError if the claim is false."""
    return [_record_of(finding) for finding in findings]


def _record_of(finding: Finding) -> Record:
    if not finding.agrees:
        raise AssertionError(f"{finding.what}: expected {finding.expected}, got {finding.found}")
    record = Record(
        finding.what, finding.found, finding.detail, finding.rows, finding.command, finding.caption
    )
    if finding.trace is None:
        return record
    run = explained_diagram(finding.trace)
    is_explained = run.explanation is not None
    return msgspec.structs.replace(
        record,
        explanation=explanation_text(run, TEXT_WIDTH, with_source=False) if is_explained else "",
        fragment=fragment_of(run_of(finding.trace, finding.title)),
        diagram=standalone(sequence(run)),
    )


def numbered(records: Iterable[Record]) -> Iterator[tuple[Record, int | None]]:
    """Pair each record with the number of its run, if any, as in `quorate play --claim NAME:1`."""
    runs = 0
    for record in records:
        runs += bool(record.fragment)
        yield record, runs if record.fragment else None


def diagram_path(claim: str, run: int) -> Path:
    """Return the file with the diagram of one run of a claim."""
    return FOLDER / claim / f"run-{run}.svg"


def save(claim: str, records: list[Record]) -> None:
    """Replace the records of a claim. Each diagram gets a file, so that a page can show it."""
    shutil.rmtree(FOLDER / claim, ignore_errors=True)
    (FOLDER / claim).mkdir(parents=True)
    for record, run in numbered(records):
        if run:
            diagram_path(claim, run).write_text(record.diagram)
    encoded = msgspec.json.encode([msgspec.structs.replace(each, diagram="") for each in records])
    (FOLDER / claim / FILE_NAME).write_bytes(msgspec.json.format(encoded, indent=1) + b"\n")


def load(claim: str) -> list[Record]:
    """Read the records of a claim. Raises FileNotFoundError if the claim was never recorded."""
    path = FOLDER / claim / FILE_NAME
    if not path.exists():
        raise FileNotFoundError(f"{path} is missing; run `make bench PART=lecture ARGS={claim}`")
    return [
        msgspec.structs.replace(record, diagram=diagram_path(claim, run).read_text() if run else "")
        for record, run in numbered(msgspec.json.decode(path.read_bytes(), type=list[Record]))
    ]


def recorded_claims() -> set[str]:
    """Return the names of the claims that have records."""
    return {path.parent.name for path in FOLDER.glob(f"*/{FILE_NAME}")}


def keep_only(claims: Container[str]) -> None:
    """Delete the records of all other claims, which have been removed or renamed."""
    for claim in recorded_claims():
        if claim not in claims:
            shutil.rmtree(FOLDER / claim)
