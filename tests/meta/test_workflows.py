"""The workflows in .github agree with the project. `make check-workflows` lints them."""

from __future__ import annotations

import re
import subprocess

import yaml

from support.paths import ROOT


def test_ci_runs_the_oldest_and_the_newest_python() -> None:
    oldest, *_, newest = re.findall(r"Python :: (3\.\d+)", (ROOT / "pyproject.toml").read_text())
    jobs = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())["jobs"]
    assert jobs["test"]["strategy"]["matrix"]["python"] == [oldest, newest]


def test_the_scheduled_workflow_is_told_of_every_nightly_part() -> None:
    command = ["make", "--no-print-directory", "nightly-parts"]
    listed = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    rules = re.findall(r"^(nightly-[a-z-]+): \$\(READY\)", (ROOT / "Makefile").read_text(), re.M)
    assert rules
    assert set(rules) - set(listed.split()) == set()
