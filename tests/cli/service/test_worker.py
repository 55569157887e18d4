"""`quorate worker` in real processes."""

import re
import sys
from pathlib import Path

import pytest

from quorate.cli import BAD_ARGUMENTS
from support.cli.runner import Quorate
from support.cli.service.processes import Spawn, first_line
from support.waiting import HANG_S

MODULE = """
import time, quorate

client = quorate.{kind}(timeout={patience})

@client.singleton("mailer", ttl={patience})
def mailer(run):
    print("started", flush=True)
    run.sleep(3600)
    time.sleep(0.2)
    print("tidied up", flush=True)
"""


@pytest.fixture(autouse=True)
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("QUORATE", str(tmp_path / "store"))
    monkeypatch.setenv("PYTHONSAFEPATH", "1")  # like the script `quorate`, unlike `python -m`
    monkeypatch.setattr(sys, "path", sys.path.copy())


@pytest.mark.parametrize("kind", ["Client", "AsyncClient"])
def test_a_worker_runs_jobs_logs_with_times_and_stops_in_order(kind: str, spawn: Spawn) -> None:
    Path("app.py").write_text(MODULE.format(kind=kind, patience=HANG_S))
    worker = spawn("worker", "app:client", "--grace", str(HANG_S))
    assert first_line(worker) == "started"
    worker.terminate()
    out, log = worker.communicate(timeout=HANG_S)
    assert (worker.returncode, out) == (0, "tidied up\n"), log
    assert re.search(r"^\d{4}-\d\d-\d\d \d\d:\d\d:\S+ INFO .*'mailer': starting", log, re.MULTILINE)
    assert "Traceback" not in log


@pytest.mark.parametrize(
    ("target", "message"),
    [
        ("jobless", "MODULE:CLIENT"),
        ("jobless.py:q", "MODULE:CLIENT"),
        ("absent.jobs:q", "'absent.jobs' in"),
        ("broken:q", "'broken': No module named 'absent'"),
        ("jobless:client", "jobless:q"),
        ("jobless:q", "cron()"),
    ],
)
def test_a_wrong_target_is_explained(
    quorate: Quorate, target: str, message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delitem(sys.modules, "quorate.contrib.django", raising=False)  # of other tests
    Path("jobless.py").write_text("import quorate\nq = quorate.AsyncClient()")
    Path("broken.py").write_text("import absent")
    code, _, err = quorate("worker", target)
    sys.modules.pop("jobless", None)
    assert code == BAD_ARGUMENTS
    assert message in " ".join(err.split())


@pytest.mark.parametrize(
    ("argument", "message"), [("", "cron()"), ("namespace='a'", "--namespace")]
)
def test_the_namespace_reaches_the_client_or_is_rejected(
    quorate: Quorate, argument: str, message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORATE_NAMESPACE", "overridden")
    Path("spaced.py").write_text(f"import quorate\nq = quorate.AsyncClient({argument})")
    code, _, err = quorate("worker", "spaced:q", "--namespace", "b")
    sys.modules.pop("spaced", None)
    assert code == BAD_ARGUMENTS
    assert message in " ".join(err.split())
