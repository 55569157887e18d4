"""The workflows in .github agree with the project. `bash scripts/actionlint` lints them."""

from __future__ import annotations

import json
import re
import subprocess
import sys

import yaml

from campaigns.mutation.scope import PARTS
from support.paths import ROOT


def test_ci_runs_the_oldest_and_the_newest_python() -> None:
    oldest, *_, newest = re.findall(r"Python :: (3\.\d+)", (ROOT / "pyproject.toml").read_text())
    jobs = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())["jobs"]
    assert jobs["test"]["strategy"]["matrix"]["python"] == [oldest, newest]


def test_each_part_that_is_named_exists_and_says_when_to_run_it() -> None:
    command = [sys.executable, "-m", "nox", "--list", "--json", "--tags", "nightly", "bench"]
    sessions = json.loads(subprocess.check_output(command, cwd=ROOT))
    pages = [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")]
    text = "".join(page.read_text() for page in pages)
    shown = re.findall(r'make (nightly|bench) PART=([a-z-]+\b(?<!-)(?!-)|"[a-z -]+")', text)
    named = {f"{target}-{part}" for target, parts in shown for part in parts.strip('"').split()}
    assert named
    named |= {f"nightly-mutation-{part}" for part in PARTS}
    assert named - {session["session"] for session in sessions} == set()
    assert [session["session"] for session in sessions if not session["description"]] == []
