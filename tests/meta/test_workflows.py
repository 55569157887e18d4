"""The workflows in .github agree with the project. `bash scripts/actionlint` lints them."""

import os
import re
import subprocess

import yaml

from support.paths import ROOT
from support.tiers import Tier


def test_ci_runs_each_supported_python() -> None:
    versions = re.findall(r"Python :: (3\.\d+)", (ROOT / "pyproject.toml").read_text())
    jobs = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())["jobs"]
    assert jobs["test"]["strategy"]["matrix"]["python"] == versions


def test_the_jobs_of_ci_run_every_tier_strictly() -> None:
    job = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())["jobs"]["test"]
    assert job["steps"][-1]["env"]["QUORATE_TEST_STRICT"]
    for targets in (job["strategy"]["matrix"]["target"], ["test-all"]):
        command = ["make", "--dry-run", *targets]
        environment = {"PATH": os.environ["PATH"]}  # without the ARGS of the make that runs us
        printed = subprocess.check_output(command, cwd=ROOT, env=environment, text=True)
        assert re.findall(r"--tier (\w+)", printed) == list(Tier)
