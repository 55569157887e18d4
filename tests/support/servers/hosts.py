"""Three hosts on one switch, made of Linux namespaces. They need no privileges."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

HOSTS = {"host1": "10.7.0.1", "host2": "10.7.0.2", "host3": "10.7.0.3"}
NAMESPACES = "--user --map-root-user --net --mount --pid --fork --kill-child"


def run_in_namespaces(directory: Path, program: Path, *arguments: object) -> str:
    """Run a program as root in new namespaces, which nothing outlives. Return what it printed."""
    path = [str(Path(sys.executable).parent), os.environ["PATH"], "/usr/sbin"]
    environment = {name: it for name, it in os.environ.items() if not name.startswith("QUORATE")}
    done = subprocess.run(
        ["unshare", *NAMESPACES.split(), sys.executable, "-P", program, *map(str, arguments)],
        cwd=directory,
        env=environment
        | {"PATH": os.pathsep.join(path), "PYTHONPATH": str(Path(__file__).parents[2])},
        capture_output=True,
        text=True,
        timeout=300,
        check=False,
    )
    assert not done.stderr.startswith("unshare:"), f"user namespaces are needed: {done.stderr}"
    assert done.returncode == 0, done.stderr
    return done.stdout


def shell(command: str) -> str:
    return subprocess.check_output(command, shell=True, text=True)


def create_hosts() -> None:
    """Give each host a network namespace and a directory. Call this inside `run_in_namespaces`."""
    names = {"localhost": "127.0.0.1", **HOSTS}
    Path("hosts").write_text("".join(f"{ip} {name}\n" for name, ip in names.items()))
    shell("mount --bind hosts /etc/hosts && mount -t tmpfs tmpfs /run")
    shell("ip link add name switch up type bridge && ip address add 10.7.0.9/24 dev switch")
    for host, ip in HOSTS.items():
        shell(f"""set -e
            mkdir {host}
            ip netns add {host}
            ip link add name {host} up master switch type veth peer name eth0 netns {host}
            ip -n {host} address add {ip}/24 dev eth0
            ip -n {host} link set eth0 up
            ip -n {host} link set lo up""")
