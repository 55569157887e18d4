"""Follows the README on three hosts, and then runs programs there as several users.

    python -m campaigns.embedded_users [SECONDS_BETWEEN_HOSTS]

Each host is a network namespace with its own home directories. The campaign needs sudo, because a
user namespace has only one user. The users exist only in the campaign's mount namespace. A reboot
kills all processes of a host, and keeps its files. The result is printed as JSON.
"""

import collections
import contextlib
import http.client
import os
import re
import shutil
import signal
import stat
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from campaigns.embedded import INSIDE, PROGRAM, SALES_MIN
from support.meta.source import ROOT
from support.prerequisites import Missing, path_with, program
from support.servers.hosts import HOSTS, create_hosts, shell
from support.servers.process import Process
from support.waiting import HANG_S, wait_until

USERS = {"root": 0, "app": 61001, "worker": 61002}
README = (ROOT / "README.md").read_text()
TICKETS = README.split("```python\n")[1].partition("```")[0]
INIT, SELL, BOOTSTRAP = re.findall(r"^((?:quorate (?:init|boot)|python tick).*?) +#", README, re.M)
SUDO = f"sudo --preserve-env=QUORATE {sys.executable}"
CHECK = f"{SUDO} -c 'import quorate, time; client = quorate.Client(); time.sleep(2)'"
GUNICORN = f"gunicorn shop --preload -u app -g {USERS['app']} -w 2 -b :8000 -t {HANG_S:.0f}"


def create_users() -> None:
    """Replace the users in this mount namespace, and let them run this installation."""
    homes = Path.cwd() / "home"
    homes.mkdir()
    Path("passwd").write_text(
        "".join(f"{name}:*:{uid}:{uid}::{homes / name}:/bin/sh\n" for name, uid in USERS.items())
    )
    Path("sudoers").write_text("Defaults !fqdn\napp ALL=(ALL) NOPASSWD:SETENV: ALL\n")
    shell("mount --bind passwd /etc/passwd && mount --bind sudoers /etc/sudoers")
    shell("hostname localhost")
    for host in HOSTS:
        for name, uid in USERS.items():
            shell(f"install -d -m 700 -o {uid} -g {uid} {host}/{name}")

    # Python or the clone may be in a private home. Cover that, and mount only those two again.
    needed = sorted({Path(sys.base_prefix), Path(sys.base_prefix).resolve(), ROOT})
    for number, path in enumerate(needed):
        shell(f"mkdir /run/{number} && mount --bind {path} /run/{number}")
    for number, path in enumerate(needed):
        for parent in reversed(path.parents):
            if parent.exists() and not parent.stat().st_mode & stat.S_IXOTH:
                shell(f"mount -t tmpfs -o mode=755 tmpfs {parent}")
        shell(f"mkdir -p {path} && mount --bind /run/{number} {path}")


def tickets_of(seller: Process) -> list[int]:
    return [int(number) for number in re.findall(r"sold ticket (\d+)\n", seller.output)]


class Campaign:
    """The programs on the three hosts, and the tickets that each step has sold."""

    def __init__(self) -> None:
        self._string = ""
        self._programs: list[Process] = []
        self._bought: list[int] = []

    def run(self, walk_s: float) -> None:
        """Run all steps, and check the tickets, the logs and the owners of the files."""
        (self._string,) = re.findall(r"quorate\+embedded://\S+", self._finish("host1", INIT))
        self._check_with_sudo()
        assert not list(Path().glob("host?/*/.local"))

        self._follow_the_readme(walk_s)
        self._sell("worker", SELL)
        self._sell("app", SELL.replace("python", SUDO))

        self._reboot()
        self._check_with_sudo()
        self._sell("app", SELL)

        for _ in range(2):
            self._reboot()
            self._serve_the_web()
            self._sell("worker", SELL)
        self._reboot()

        assert not [each.output for each in self._programs if "Traceback" in each.output]
        assert {file.lstat().st_uid for file in Path().glob("host?/app/**/*")} == {USERS["app"]}
        assert len(list(Path().glob("host?/**/replica.pem"))) == len(HOSTS)
        sold = collections.Counter(self._bought)
        for seller in self._programs:
            sold.update(tickets_of(seller))
        assert sold.total() == len(sold), sold
        print(f"{len(sold)} tickets were sold, each of them once")

    def _follow_the_readme(self, walk_s: float) -> None:
        sellers: list[Process] = []
        for host in HOSTS:
            time.sleep(walk_s if sellers else 0)
            sellers.append(self._start(host, "app", SELL))
        wait_until(lambda: all("quorate bootstrap" in seller.output for seller in sellers))
        assert "Created" in self._finish("host3", BOOTSTRAP)
        self._expect_sales(sellers)
        assert not any("out of date" in seller.output for seller in sellers)

    def _check_with_sudo(self) -> None:
        """Create a client as root on each host, while the service is stopped."""
        for host in HOSTS:
            output = self._finish(host, CHECK)
            assert "only programs of the user app" in output, output

    def _serve_the_web(self) -> None:
        """Let root start gunicorn. The first host must sell before the others get any request."""
        for host in HOSTS:
            self._start(host, "root", GUNICORN)
        for host in sorted([*HOSTS] * SALES_MIN):
            self._bought.append(wait_until(lambda host=host: self._buy(host)))

    def _buy(self, host: str) -> int | None:
        connection = http.client.HTTPConnection(host, 8000, timeout=HANG_S)
        with contextlib.suppress(ConnectionRefusedError), contextlib.closing(connection):
            connection.request("POST", "/")
            if (response := connection.getresponse()).status == http.client.OK:
                return int(response.read())
        return None

    def _sell(self, user: str, command: str) -> None:
        # On a busy machine, the replicas may start more than the default timeout apart.
        patient = command.replace("tickets.py", "patient.py")
        self._expect_sales([self._start(host, user, patient) for host in HOSTS])

    def _expect_sales(self, sellers: list[Process]) -> None:
        wait_until(lambda: all(len(tickets_of(it)) >= 3 or not it.is_running for it in sellers))
        assert not [seller.output for seller in sellers if not seller.is_running]

    def _reboot(self) -> None:
        while pids := [pid for host in HOSTS for pid in shell(f"ip netns pids {host}").split()]:
            for number in (signal.SIGSTOP, signal.SIGKILL):
                for pid in pids:
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(int(pid), number)

    def _finish(self, host: str, command: str) -> str:
        process = self._start(host, "app", command)
        assert process.wait() == 0, process.output
        return process.output

    def _start(self, host: str, user: str, command: str) -> Process:
        print(f"{user}@{host}: {command}", file=sys.stderr)
        login = f"setpriv --reuid {USERS[user]} --regid {USERS[user]} --clear-groups"
        script = f"mount --bind {host} home && exec {login} {command}"
        environment = {
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
            "HOME": str(Path.cwd() / "home" / user),
            "QUORATE": self._string,
        }
        log = Path(f"{len(self._programs)}-{user}-{host}.log")
        log.touch(0o600)  # `quorate init` prints no secret into a file that others can read
        process = Process(["ip", "netns", "exec", host, "sh", "-c", script], log, env=environment)
        process.start()
        self._programs.append(process)
        return process


def main(walk_s: str = "120", where: str = "") -> None:
    if where == INSIDE:
        os.umask(0o022)
        home = Path(tempfile.mkdtemp(prefix="quorate-users-"))
        print(f"If this run fails, its logs stay in {home}", file=sys.stderr)
        home.chmod(0o755)
        os.chdir(home)
        create_hosts()
        create_users()
        Path("tickets.py").write_text(TICKETS)
        Path("patient.py").write_text(TICKETS.replace("Client()", f"Client(timeout={HANG_S})"))
        Path("shop.py").write_text(PROGRAM)
        Campaign().run(float(walk_s))
        shutil.rmtree(home)
        return

    if shutil.which("sudo") is None:
        raise Missing("this campaign runs programs as several users; install sudo")
    namespaces = "--net", "--mount", "--uts", "--pid", "--mount-proc", "--fork", "--kill-child"
    command = ["sudo"] if os.geteuid() else []
    command += ["env", f"PATH={path_with('ip', 'unshare')}", f"PYTHONPATH={ROOT / 'tests'}"]
    command += [program("unshare"), *namespaces, sys.executable, "-P", __file__, walk_s, INSIDE]
    sys.exit(subprocess.call(command))


if __name__ == "__main__":
    main(*sys.argv[1:])
