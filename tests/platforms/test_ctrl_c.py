"""Ctrl-C stops a worker gracefully, and interrupts a call that waits."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from quorate import Client
from quorate.testing import temporary_store
from support.programs import running
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.nightly
JOB = f"""
import asyncio, sys, quorate
client = quorate.Client() if sys.argv[1] == "blocking" else quorate.AsyncClient()

@client.singleton("mailer", ttl={HANG_S})
def mailer(run):
    print("started")
    while run.sleep(1000):
        pass
    print("finished")

if sys.argv[1] == "blocking":
    client.run()
else:
    factory = asyncio.SelectorEventLoop if sys.argv[1] == "selector" else None
    with asyncio.Runner(loop_factory=factory) as runner:
        runner.run(client.run())
"""


@pytest.fixture
def client() -> Iterator[Client]:
    with temporary_store(), Client(timeout=HANG_S) as client:
        yield client


@pytest.mark.parametrize("loop", ["blocking", "default", "selector"])
def test_a_job_finishes_and_releases_its_lock(loop: str, client: Client, tmp_path: Path) -> None:
    with running(tmp_path, "-c", JOB, loop) as worker:
        worker.wait_for("started")
        assert worker.press_ctrl_c() == 0, worker.output
        assert "finished" in worker.output
    assert client.locks() == []


def test_a_wait_for_a_lock_is_interrupted(client: Client, tmp_path: Path) -> None:
    program = "import quorate; quorate.Client().lock('report').acquire()"
    with client.lock("report", ttl=HANG_S), running(tmp_path, "-c", program) as waiter:
        wait_until(lambda: len(client.locks()) == 2)
        waiter.press_ctrl_c()
        assert "KeyboardInterrupt" in waiter.output
