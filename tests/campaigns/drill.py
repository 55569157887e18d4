"""Follows the guides on three hosts: rotates the credentials, loses all disks, and restores.

This program must be root in new user, network, mount and PID namespaces, so nothing outlives it.
It plays the operator, and a program that holds a lock. Its arguments are the directory of the
guides and the protocol. It prints what the program has seen, as JSON.
"""

import json
import re
import shlex
import shutil
import subprocess
import sys
import time
from pathlib import Path

from quorate import Client, LockLost, WritesLost
from support.servers.hosts import HOSTS, create_hosts, shell
from support.waiting import HANG_S

TTL_S = 20
REPLICA = re.compile(r"(\w+):70\d1 +(\S+) +(quorate serve .*)")
"""A line in which `init` and `restore` name a replica's host, files and command."""


def from_guide(name: str, pattern: str) -> str:
    """Return the first command in a guide that matches a pattern."""
    guide = Path(sys.argv[1], f"{name}.md").read_text()
    return re.findall(rf"^ *(?:\$ )?(quorate {pattern})$", guide, re.MULTILINE)[0]


def start_replicas(printed: str) -> list[subprocess.Popen[bytes]]:
    """Do what a command has told the operator to do."""
    replicas = []
    for host, files, command in REPLICA.findall(printed):
        shell(f"cp {files} {host}/")
        on_host = ["ip", "netns", "exec", host, *shlex.split(command)]
        replicas.append(subprocess.Popen(on_host, cwd=host, stdout=subprocess.DEVNULL))
    return replicas


def count_while(client: Client, command: str) -> int:
    """Increment a counter while a command runs, and return it. A failed write ends the drill."""
    count = 0
    with subprocess.Popen(command, shell=True, stdout=sys.stderr) as process:
        while process.poll() is None:
            client.update("count", lambda old: old + 1, 0)
            count += 1
            time.sleep(0.05)
    assert process.returncode == 0
    return count


def main() -> None:
    create_hosts()
    init = from_guide("run-a-cluster", "init .*")
    rotate = from_guide("tls", "rotate .*")
    if sys.argv[2] == "pbft":
        init += " host3:7011 --protocol pbft"
        rotate = rotate.replace(" secret", "")
    printed = shell(init)
    copies = (
        f"cp {files[:-1]}toml {files[:-1]}pem {host}/\n"
        for host, files, _ in REPLICA.findall(printed)
    )
    Path("copy.sh").write_text("#!/bin/sh -e\n" + "".join(copies))
    Path("copy.sh").chmod(0o700)
    connection = Path("cluster/connection").read_text().strip()
    authority = Path("cluster/ca.pem").read_text()
    replicas = start_replicas(printed)
    shell(f"quorate bootstrap --endpoints ./cluster --wait {HANG_S}")
    seen: dict[str, object] = {}

    with Client(connection, timeout=HANG_S) as client:
        try:
            with client.lock("report", ttl=TTL_S) as lock:
                seen["old_token"] = lock.token
                seen["writes"] = count_while(client, rotate)
                seen["held_after_rotation"] = lock.held
                seen["new_ca"] = Path("cluster/ca.pem").read_text() != authority
                shell(f"QUORATE=./cluster {from_guide('backup-and-restore', 'backup .*')}")
                client.put("count", "after the backup")
                for replica in replicas:
                    replica.kill()
                    replica.wait()
                for host in HOSTS:
                    shutil.rmtree(host)
                    Path(host).mkdir()
                restore = from_guide("backup-and-restore", r"restore \S+ \./cluster")
                printed = shell(f"{restore} --wait {TTL_S}")
                seen["held_after_restore"] = lock.held
        except LockLost:
            seen["lost"] = True
        start_replicas(printed)
        try:
            client.get("count")
        except WritesLost:
            seen["told_of_lost_writes"] = True
        seen["restored_count"] = int(client.get("count").value)
        with client.lock("report", ttl=TTL_S) as lock:
            seen["new_token"] = lock.token
    shell(f"quorate put colour green --timeout {HANG_S} --endpoints {shlex.quote(connection)}")
    print(json.dumps(seen))


if __name__ == "__main__":
    main()
