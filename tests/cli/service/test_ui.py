"""`quorate ui`, and the dashboard of `quorate up`."""

import contextlib
import json
import os
import signal
import stat
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import IO

from support.cli.runner import Quorate
from support.servers.ports import free_port


@contextlib.contextmanager
def running(*arguments: str | Path, **environment: str) -> Iterator[IO[str]]:
    """The output of a command, which must end in good order at Ctrl-C."""
    with subprocess.Popen(
        [sys.executable, "-m", "quorate", *arguments],
        stdout=subprocess.PIPE,
        text=True,
        env=os.environ | environment,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as process:
        assert process.stdout is not None
        try:
            yield process.stdout
        finally:
            process.send_signal(signal.SIGINT)
    assert process.returncode == 0


def leader_at(url: str) -> str:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"{url}api/cluster", timeout=60) as response:
        return str(json.load(response)["data"]["leader"])


def test_up_and_ui_serve_the_dashboard_and_keep_its_secret(tmp_path: Path) -> None:
    data = tmp_path / "data"
    with running("up", "--nodes", "1", "--port", str(free_port()), "--dir", data) as output:
        assert f"{data}/" in (created := output.readline())
        assert not created[0].isdigit()  # it precedes the number of replicas that are up
        first = next(line.split()[1] for line in output if line.startswith("Dashboard: "))
        assert leader_at(first) == "n1"
        with running("ui", "--endpoints", data, BROWSER="echo") as output:
            second = output.readline().strip()
            assert leader_at(second) == "n1"
            # Every user can see the arguments of the browser.
            redirect = Path(output.readline().strip().removeprefix("file://"))
            assert stat.S_IMODE(redirect.stat().st_mode) == 0o600
            assert second in redirect.read_text()
    assert not redirect.exists()
    assert first.split("/")[3] != second.split("/")[3]


def test_ui_creates_no_store(quorate: Quorate, tmp_path: Path) -> None:
    code, _, error = quorate("ui", "--endpoints", str(tmp_path / "typo"))
    assert (code, "--endpoints" in error) == (254, True)
    assert not (tmp_path / "typo").exists()
