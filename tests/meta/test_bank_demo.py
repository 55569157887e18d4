"""The demonstration of `make run`."""

import contextlib
import os
import re
import signal
import socket
import sys
import termios
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

from bank_demo import choose_cluster, verify
from examples.replicated_bank import Bank
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.store.config.addresses import DEFAULT_PORT, address
from support.meta.source import ROOT
from support.servers.process import Process
from support.waiting import HANG_S, wait_until

if TYPE_CHECKING:
    from playwright.sync_api import Browser


def demo_in(folder: Path, start: int = 0, *installer: str, **options: Any) -> Process:
    command = [sys.executable, str(ROOT / "scripts/bank_demo.py"), str(folder / "data")]
    environment = os.environ | {"PYTHONPATH": str(ROOT), "COLUMNS": "80"}
    return Process([*command, *installer], folder / f"log{start}", env=environment, **options)


@contextlib.contextmanager
def demo_in_terminal(folder: Path, start: int = 0) -> Iterator[tuple[Process, int]]:
    """Yield the demo and its keyboard, and check that the demo restores the terminal."""
    keyboard, terminal = os.openpty()
    try:
        settings = termios.tcgetattr(terminal)
        with demo_in(folder, start, stdin=terminal) as demo:
            yield demo, keyboard
        assert termios.tcgetattr(terminal) == settings
    finally:
        os.close(keyboard)
        os.close(terminal)


def await_output(demo: Process, pattern: str) -> re.Match[str]:
    def search() -> re.Match[str] | None:
        return re.search(pattern, " ".join(demo.output.split()))

    def await_change(output: str) -> None:
        wait_until(lambda: search() or demo.output != output or not demo.is_running)

    while not search() and demo.is_running:  # a busy machine gets a timeout for each line
        await_change(demo.output)
    match = search()
    assert match, demo.output
    return match


def banks_shown(folder: Path, start: int) -> list[str]:
    """Run the demo, kill two replicas with Enter, and press q while they are down."""
    with demo_in_terminal(folder, start) as (demo, keyboard):
        await_output(demo, "^Dashboard: http.*Killed.*agree.*kill -9")
        os.write(keyboard, b"\n\n")
        await_output(demo, "2 of 3.*1 of 3")
        os.write(keyboard, b"q")
        assert demo.wait() == 0, demo.output
    assert demo.output.count("All copies agree") == 2
    assert max(map(len, demo.output.splitlines())) <= 80
    return re.findall(r"ada \d+.* transfers", demo.output)


@pytest.mark.nightly("2")
@pytest.mark.parametrize("starts", [1, 2])
def test_each_start_resumes_the_bank_and_survives_a_failover(tmp_path: Path, starts: int) -> None:
    prepare(tmp_path / "data", 0, 0, None, signed=False)
    last = "ada 1000, grace 1000, leslie 1000 after 0 transfers"
    for start in range(starts):
        first, *copies = banks_shown(tmp_path, start)
        assert first == last
        last = copies[-1]
        assert copies == [copies[0]] * 3 + [last] * 3
        assert first != copies[0]


def test_without_a_terminal_the_demo_exits_after_its_result(tmp_path: Path) -> None:
    with demo_in(tmp_path, 0, "echo", "Installed") as demo:
        await_output(demo, "state machine.*Multi-Paxos.*All copies agree.*Installed.*PBFT")
        assert demo.wait() == 0, demo.output
    commands = re.findall(r"bin/(quorate .*?) +#", demo.output)
    readme = (ROOT / "README.md").read_text()
    assert [f"`{command}`" in readme for command in commands] == [True] * 3


@pytest.mark.external
def test_the_dashboard_follows_the_running_demo(browser: Browser, tmp_path: Path) -> None:
    from playwright.sync_api import expect  # the quick tests run without Playwright

    with browser.new_page() as page, demo_in_terminal(tmp_path) as (demo, _):
        page.set_viewport_size({"width": 1366, "height": 800})
        page.set_default_timeout(1000 * HANG_S)
        leader, pid = await_output(demo, r"\((\w+)\), press Enter.* kill -9 (\d+)").groups()
        page.goto(await_output(demo, r"http\S+")[0])
        bank = page.locator("#objects .state")
        expect(bank).to_contain_text("transfers")
        expect(bank).to_be_in_viewport(ratio=0.99)
        expect(page.locator("#throughput .legend")).to_contain_text(re.compile("writes[1-9]"))
        expect(page.locator(".folded h2")).to_contain_text(["Jobs", "Outboxes"])
        top = "section => section.offsetTop"
        assert page.locator("#jobs").evaluate(top) > page.locator("#events").evaluate(top)

        os.kill(int(pid), signal.SIGKILL)
        await_output(demo, f"2 of 3.*Restarting {leader}.*kill -9")
        expect(page.locator("#health")).to_have_text("Healthy")
        expect(bank).not_to_have_text(bank.inner_text())
        assert demo.stop(signal.SIGINT) == 0, demo.output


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
