"""The workflows in .github agree with the project. `bash scripts/actionlint` lints them."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys

import pytest
import yaml

from campaigns.mutation.scope import PARTS
from support.paths import ROOT
from support.tiers import Tier


def test_ci_runs_the_oldest_and_the_newest_python() -> None:
    oldest, *_, newest = re.findall(r"Python :: (3\.\d+)", (ROOT / "pyproject.toml").read_text())
    jobs = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())["jobs"]
    assert jobs["test"]["strategy"]["matrix"]["python"] == [oldest, newest]


def test_the_jobs_of_ci_run_every_tier_strictly() -> None:
    job = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())["jobs"]["test"]
    assert job["steps"][-1]["env"]["QUORATE_TEST_STRICT"]
    for targets in (job["strategy"]["matrix"]["target"], ["test-all"]):
        command = ["make", "--dry-run", *targets]
        environment = {"PATH": os.environ["PATH"]}  # without the ARGS of the make that runs us
        printed = subprocess.check_output(command, cwd=ROOT, env=environment, text=True)
        assert re.findall(r"--tier (\w+)", printed) == list(Tier)


@pytest.mark.external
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
