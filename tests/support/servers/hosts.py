"""Three hosts on one switch, made of Linux namespaces. They need no privileges."""

import os
import subprocess
import sys
from pathlib import Path

from support.prerequisites import NAMESPACES, path_with, program, require_namespaces

HOSTS = {"host1": "10.7.0.1", "host2": "10.7.0.2", "host3": "10.7.0.3"}


def run_in_namespaces(
    directory: Path, script: Path, *arguments: object, timeout_s: float = 300
) -> str:
    """Run a program as root in new namespaces, which nothing outlives. Return what it printed."""
    require_namespaces()
    environment = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith("QUORATE") or name == "QUORATE_TEST_POSTGRES"
    }
    done = subprocess.run(
        [program("unshare"), *NAMESPACES, sys.executable, "-P", script, *map(str, arguments)],
        cwd=directory,
        env=environment
        | {"PATH": path_with("ip", "unshare"), "PYTHONPATH": str(Path(__file__).parents[2])},
        capture_output=True,
        text=True,
        timeout=timeout_s,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def shell(command: str) -> str:
    return subprocess.check_output(command, shell=True, text=True)


def create_hosts(hosts: dict[str, str] = HOSTS) -> None:
    """Give each host a network namespace and a directory. Call this inside `run_in_namespaces`."""
    names = {"localhost": "127.0.0.1", **hosts}
    Path("hosts").write_text("".join(f"{ip} {name}\n" for name, ip in names.items()))
    shell("mount --bind hosts /etc/hosts && mount -t tmpfs tmpfs /run")
    shell("ip link add name switch up type bridge && ip address add 10.7.0.9/24 dev switch")
    for host, ip in hosts.items():
        shell(f"""set -e
            mkdir {host}
            ip netns add {host}
            ip link add name {host} up master switch type veth peer name eth0 netns {host}
            ip -n {host} address add {ip}/24 dev eth0
            ip -n {host} link set eth0 up
            ip -n {host} link set lo up""")
