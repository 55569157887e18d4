"""jetcd's election client competes with a singleton in Python."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorate import Client, LocalCluster, SingletonRun
from support.server.etcd_clients import java
from support.waiting import HANG_S, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.nightly]

NAME = "mailer"


class Candidate:
    """Controls programs/Candidate.java."""

    def __init__(self, process: subprocess.Popen[bytes], log: Path) -> None:
        self._process = process
        self._log = log

    def printed(self, word: str) -> list[str]:
        """The rest of each complete line that begins with `word`."""
        assert self._process.poll() is None, self._log.read_text()
        lines = [line.partition(" ") for line in self._log.read_text().split("\n")[:-1]]
        return [rest for first, _, rest in lines if first == word]

    def send(self, call: str, value: str = "") -> None:
        """Begin a call."""
        assert self._process.stdin
        self._process.stdin.write(f"{call} {value}\n".encode())

    def call(self, call: str, value: str = "") -> str:
        """Make a call, and return its result or the class of its error."""
        earlier = len(self.printed(call))
        self.send(call, value)
        return wait_until(lambda: self.printed(call)[earlier:])[0]

    def observed(self, count: int) -> list[str]:
        """Wait until so many values of leaders have been observed, and return all."""
        wait_until(lambda: len(self.printed("observed")) >= count)
        return self.printed("observed")


@pytest.fixture
def candidate(open_store: LocalCluster, tmp_path: Path) -> Iterator[Candidate]:
    command = [*java("Candidate"), NAME, ",".join(open_store.etcd_endpoints)]
    log = tmp_path / "candidate.log"
    with (
        log.open("w") as output,
        subprocess.Popen(command, 0, stdin=subprocess.PIPE, stdout=output, stderr=output) as jvm,
    ):
        yield Candidate(jvm, log)
        jvm.kill()
    print(log.read_text())  # shown if the test has failed


def start_singleton(client: Client) -> list[int]:
    """Returns a list to which each run appends its token."""
    tokens: list[int] = []

    @client.singleton(NAME, ttl=HANG_S)
    def mailer(run: SingletonRun) -> None:
        tokens.append(run.token)
        run.sleep(10 * HANG_S)

    client.start(grace=0)
    return tokens


def test_a_candidate_and_a_singleton_succeed_each_other(
    open_store: LocalCluster, candidate: Candidate
) -> None:
    with (
        open_store.client(timeout=HANG_S) as operator,
        open_store.client(timeout=HANG_S) as first,
        open_store.client(timeout=HANG_S) as second,
    ):
        assert candidate.call("leader") == "NoLeaderException"
        assert candidate.call("observe") == "ok"

        # Python leads, and Java waits.
        first_runs = start_singleton(first)
        wait_until(lambda: first_runs)
        first_value = candidate.call("leader")
        assert json.loads(first_value)["pid"] == os.getpid()
        assert candidate.observed(1) == [first_value]
        candidate.send("campaign", "java-1")
        wait_until(lambda: len(operator.locks()) == 2)
        holder, waiter = operator.locks()
        assert ([holder.token], waiter.holds) == (first_runs, False)
        assert candidate.printed("campaign") == []

        # Java leads, and Python waits.
        first.close()
        assert wait_until(lambda: candidate.printed("campaign")) == ["ok"]
        assert json.loads(candidate.call("token"))["token"] == waiter.token > holder.token
        assert candidate.call("leader") == "java-1"
        assert candidate.observed(2)[1:] == ["java-1"]
        second_runs = start_singleton(second)
        wait_until(lambda: len(operator.locks()) == 2)
        assert candidate.call("proclaim", "java-2") == "ok"
        assert candidate.call("leader") == "java-2"
        assert candidate.observed(3)[2:] == ["java-2"]
        assert second_runs == []

        # Python leads again.
        assert candidate.call("resign") == "ok"
        assert wait_until(lambda: second_runs)[0] > waiter.token
        second_value = candidate.call("leader")
        assert json.loads(second_value)["pid"] == os.getpid()
        assert candidate.observed(4) == [first_value, "java-1", "java-2", second_value]
        assert candidate.call("token") == "null"
        assert candidate.call("proclaim", "java-3") == "NotLeaderException"
