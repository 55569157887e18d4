"""A command imports only what it needs, and names an extra that it lacks."""

import signal
import subprocess
import sys
from pathlib import Path

import pytest

from quorate.cli.commands import EXTRAS
from quorate.cli.hang_detector import watch
from support.servers.ports import free_port


def loaded_by(*arguments: str) -> tuple[int, str, set[str]]:
    """The exit code, the errors, and the modules that a command line has loaded when it ends."""
    code = (
        "import sys; from quorate.cli import run; "
        f"code = run({list(arguments)}); print(); print(*sys.modules); sys.exit(code)"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True)
    return ran.returncode, ran.stderr, set(ran.stdout.splitlines()[-1].split())


HEAVY = {
    *EXTRAS,
    "rich",
    "quorate.kernel",
    "quorate.protocols",
    "quorate.workbench",
}


@pytest.mark.parametrize(
    "command",
    [
        "--version",
        "--help",
        "bench",
        "__complete -- quorate",
        "lock --help",
        "doctor --help",
        "member lead --help",
        "status --endpoints 127.0.0.1:1",
        "get k --timeout 0.1 --endpoints 127.0.0.1:1",
        "put k v --timeout 0.1 --endpoints 127.0.0.1:1",
    ],
)
def test_a_client_command_loads_neither_kernel_nor_workbench(command: str) -> None:
    loaded = loaded_by(*command.split())[2]
    assert not HEAVY & loaded
    of_server = {name for name in loaded if name.startswith("quorate.server.")}
    assert of_server <= {"quorate.server.conditions"}  # the doctor shares those with the metrics


def test_a_server_loads_no_extra() -> None:
    assert not set(EXTRAS) & loaded_by("serve", "--config", "no.such.file")[2]


@pytest.mark.parametrize(
    ("package", "extra", "command"),
    [
        ("numpy", "lab", ["check", "paxos"]),
        ("matplotlib", "lab", ["bench", "timeouts", "--seeds", "1000000", "--plot", "times.svg"]),
        ("aiohttp", "server", ["ui"]),
        ("cryptography", "byzantine", ["up", "--protocol", "pbft", "--dir", "data"]),
    ],
)
def test_a_command_names_the_missing_extra(
    package: str, extra: str, command: list[str], tmp_path: Path
) -> None:
    code = (
        f"import sys; sys.modules[{package!r}] = None; "
        f"from quorate.cli import run; sys.exit(run({command}))"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, cwd=tmp_path)
    assert ran.returncode == 254, ran.stderr
    said = " ".join(ran.stderr.split())
    assert said.startswith("quorate: ")  # and not a traceback
    assert package in said
    assert said.endswith(f"pip install 'quorate[{extra}]'")


def test_the_help_of_every_command_needs_no_extra() -> None:
    missing = [*EXTRAS, "h2", "h11", "google", "psycopg", "uvloop", "prometheus_client"]
    code = (
        "import sys; from quorate.cli import run; from quorate.cli.commands import all_commands; "
        f"sys.modules.update(dict.fromkeys({missing})); "
        "sys.exit(max(run([*name.split(), '--help']) for name in all_commands()))"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True)
    assert ran.returncode == 0, ran.stderr


def test_commands_and_the_test_tools_load_without_the_modules_that_windows_lacks() -> None:
    code = (
        "import subprocess, sys; "
        "sys.modules.update(dict.fromkeys('_posixsubprocess fcntl resource pwd uvloop'.split())); "
        "from quorate.cli.commands import all_commands, load; [*map(load, all_commands())]; "
        "from quorate.testing import *"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True)
    assert ran.returncode == 0, ran.stderr


def test_simulation_processes_can_start_on_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("SIGVTALRM", "ITIMER_VIRTUAL", "setitimer"):
        monkeypatch.delattr(signal, name)
    watch()


def test_a_cluster_without_users_and_a_client_with_a_token_need_no_cryptography() -> None:
    code = """
import sys; sys.modules["cryptography"] = None
import asyncio, tempfile
from msgspec.structs import replace
from quorate import AsyncClient
from quorate.admin.setup.cluster_init import replicas_on, with_keys
from quorate.store.config.files import Members
from quorate.server.replica import Server

async def main(endpoint, directory):
    [config] = with_keys(Members(cluster="c", replicas=replicas_on([endpoint]))).configs
    server = Server(replace(config, directory=directory), print)
    await server.start()
    server.replicator.bootstrap(1)
    async with AsyncClient(f"quorate://qrt_{64 * '0'}@{endpoint}/c", timeout=60) as client:
        await client.put("key", "")
    await server.stop()

with tempfile.TemporaryDirectory() as directory:
    asyncio.run(main(sys.argv[1], directory))
"""
    command = [sys.executable, "-c", code, f"127.0.0.1:{free_port()}"]
    ran = subprocess.run(command, capture_output=True, text=True)
    assert ran.returncode == 0, ran.stderr
