"""The demonstration of `make run`."""

import os
import re
import signal
import socket
import sys
from pathlib import Path

import pytest

from bank_demo import choose_cluster, verify
from examples.replicated_bank import Bank
from quorate.service.admin.local_cluster_configs import prepare
from quorate.service.config.addresses import DEFAULT_PORT, address
from support.meta.source import ROOT
from support.servers.process import Process
from support.waiting import wait_until


def banks_shown(folder: Path, start: int) -> list[str]:
    command = [sys.executable, str(ROOT / "scripts/bank_demo.py"), str(folder / "data")]
    environment = os.environ | {"PYTHONPATH": str(ROOT)}
    with Process(command, folder / f"log{start}", env=environment) as demo:
        wait_until(lambda: re.search("Ctrl-C|Wrong|quorate:|Traceback|failed", demo.output))
        demo.stop(signal.SIGINT)
    assert re.search("(?s)Killed.*agree.*3 replicas are up.*Dashboard: http", demo.output)
    return re.findall(r"ada \d+.* transfers", demo.output)


@pytest.mark.slow
@pytest.mark.nightly("2")
@pytest.mark.parametrize("starts", [1, 2])
@pytest.mark.essential
def test_each_start_resumes_the_bank_and_survives_a_failover(tmp_path: Path, starts: int) -> None:
    prepare(tmp_path / "data", 0, 0, None, signed=False)
    last = "ada 1000, grace 1000, leslie 1000 after 0 transfers"
    for start in range(starts):
        first, *copies = banks_shown(tmp_path, start)
        assert first == last
        last = copies[0]
        assert copies == [last] * 3 != [first] * 3


@pytest.mark.parametrize("listener", ["peer", "client", "http"])
def test_a_cluster_is_resumed_unless_one_of_its_ports_is_taken(
    tmp_path: Path, listener: str
) -> None:
    config = choose_cluster(tmp_path / "data").configs[0]
    replica = config.replicas[config.node]
    assert address(replica.client)[1] != DEFAULT_PORT
    listeners = {"peer": replica.peer, "client": replica.client, "http": config.listen.http}
    with socket.create_server(address(listeners[listener])):
        assert choose_cluster(tmp_path / "data").directory == tmp_path / "data-2"
    assert choose_cluster(tmp_path / "data").configs[0] == config


@pytest.mark.parametrize("wrong", [Bank({"a": 5, "b": 5}, 1), Bank({"a": 4, "b": 6}, 2)])
def test_a_wrong_copy_fails_the_command(wrong: Bank) -> None:
    before, right = Bank({"a": 5, "b": 5}), Bank({"a": 4, "b": 6}, 1)
    reports = [{"moved": {"a": -1, "b": 1}, "transfers": 1}]
    verify(before, reports, [right, right])
    with pytest.raises(SystemExit, match="a 4, b 6"):
        verify(before, reports, [right, wrong])
