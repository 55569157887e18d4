"""`.gitattributes` marks the generated files, and none that is written by hand."""

from pathlib import Path

from pathspec import GitIgnoreSpec

from docsite.markup import NOTICE_START
from generate_blocking import MARKER
from support.meta.source import ROOT, tracked

WITHOUT_NOTICE = GitIgnoreSpec.from_lines(
    [
        "*.lock",
        "package-lock.json",
        "/benchmarks/results/",
        "/docs/assets/*.png",
        "/docs/assets/counterexample.svg",
        "/docs/assets/tickets.svg",
        "/tests/campaigns/hostile/corpus.json",
        "/tests/compatibility/*/",
        "/tests/golden/",
        "/tests/times.json",
        "/tests/workbench/modelcheck/specs/logs/",
    ]
)
"""Generated data and pictures, which are kept exactly as their tools wrote them."""


def marks() -> GitIgnoreSpec:
    """Read the patterns that set or unset the attribute. As in `.gitignore`, the last one wins."""
    patterns = []
    for line in (ROOT / ".gitattributes").read_text().splitlines():
        pattern, *attributes = line.split(" ")
        if "linguist-generated" in attributes:
            patterns.append(pattern)
        elif "-linguist-generated" in attributes:
            patterns.append(f"!{pattern}")
    return GitIgnoreSpec.from_lines(patterns)


def has_notice(path: Path) -> bool:
    """Tell whether a page, a picture or a module says that it is generated."""
    if path.suffix == ".py":
        return f"\n{MARKER}".encode() in path.read_bytes()
    return path.read_bytes().startswith(NOTICE_START.encode())


def test_the_marks_agree_with_the_notices_of_the_files() -> None:
    """A missing mark buries a review in generated lines, and a wrong one hides a real change."""
    files = {path.relative_to(ROOT).as_posix(): path for path in tracked() if path.is_file()}
    generated = {
        name for name, path in files.items() if WITHOUT_NOTICE.match_file(name) or has_notice(path)
    }
    marked = set(marks().match_files(files))
    assert sorted(generated - marked) == [], "mark these files in .gitattributes"
    assert sorted(marked - generated) == [], "these files are marked, but have no notice"
