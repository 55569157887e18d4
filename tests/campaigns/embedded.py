"""Follows the guide to embedded replicas with a web service on three hosts, and injects faults.

    python -m campaigns.embedded [ROUNDS]

Each host is a network namespace, in which gunicorn runs several workers that sell tickets. Buyers
send requests to all hosts throughout. The history of the sales must be linearizable, and each
working host must sell tickets during and after each fault. The result is printed as JSON.
"""

import http.client
import itertools
import os
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from campaigns.counting import server_of
from quorate.store.config.embedded import node_name
from quorate.workbench.history import UNKNOWN, Counter, RecordedOperation, check_history, report
from support.meta.source import ROOT
from support.servers.hosts import HOSTS, create_hosts, run_in_namespaces, shell
from support.servers.ports import free_port
from support.servers.process import Process, ProcessFault
from support.system.embedded import kill_replicas
from support.waiting import HANG_S, wait_until

INSIDE = "--inside"
SALES_MIN = 10
"""How many tickets each working host must sell after each step."""
PROGRAM = """
import dataclasses, quorate

@dataclasses.dataclass
class Tickets:
    sold: int = 0

    @quorate.command
    def sell(self) -> int:
        self.sold += 1
        return self.sold

client = quorate.Client()
tickets = None

def application(environ, respond):
    global tickets
    try:
        if tickets is None:
            tickets = client.replicated("tickets", Tickets)
        status, body = "200 OK", tickets.call(Tickets.sell)
    except quorate.RequestFailed as error:
        status, body = "503 Service Unavailable", error
    except quorate.OutcomeUnknown as error:
        status, body = "504 Gateway Timeout", error
    body = str(body).encode()
    respond(status, [("Content-Length", str(len(body)))])
    return [body]
"""


class Host:
    """One machine: a network namespace if `endpoint` is a name, or else a port on loopback."""

    def __init__(self, home: Path, endpoint: str, workers: int) -> None:
        self.endpoint = endpoint
        self.node = node_name(endpoint)
        self.home = home / self.node
        self.state = home / "state/shop" / self.node
        self.program: Process | None = None
        self._workers = workers
        self._releases = itertools.count(1)
        self._has_namespace = ":" not in endpoint
        self.address = (endpoint, 8000) if self._has_namespace else ("127.0.0.1", free_port())

    def deploy(self, string: str) -> None:
        """Kill the program if it runs, and start it in a new directory."""
        self.kill_program()
        release = next(self._releases)
        directory = self.home / f"release-{release}"
        directory.mkdir(parents=True)
        (directory / "shop.py").write_text(PROGRAM)

        environment = os.environ | {"QUORATE": string}
        command = [sys.executable, "-m", "gunicorn", "shop", f"--workers={self._workers}"]
        command += ["--bind={}:{}".format(*self.address), f"--timeout={HANG_S:.0f}"]
        command += ["--preload"] if release % 2 == 0 else []
        if self._has_namespace:
            command = ["ip", "netns", "exec", self.endpoint, *command]
        else:
            environment["QUORATE_NODE"] = self.endpoint
        self.program = Process(
            command, self.home / "log", cwd=directory, env=environment, start_new_session=True
        )
        self.program.start()

    def kill_program(self) -> None:
        if self.program is not None:
            self.program.kill()
            self.program = None

    def replica(self) -> int:
        """Wait until the host has a replica, and return its process id."""
        return wait_until(lambda: server_of(self.state))

    def crash(self) -> None:
        """Kill all processes of the host."""
        self.kill_program()
        kill_replicas(self.state)


class Buyers:
    """Two threads for each host, which buy tickets and record the history."""

    def __init__(self, hosts: Iterable[Host]) -> None:
        self.history: list[RecordedOperation] = []
        self.rejected = 0
        self.errors: list[bytes] = []
        self._sales: dict[Host, list[RecordedOperation]] = {host: [] for host in hosts}
        self._stopping = threading.Event()
        self._threads = [threading.Thread(target=self._run, args=[h]) for h in [*self._sales] * 2]
        for thread in self._threads:
            thread.start()

    def wait_for_sales(self, hosts: list[Host]) -> None:
        """Wait until all these hosts sell tickets."""
        since = time.monotonic_ns()

        def sold(host: Host) -> int:
            return sum(sale.called > since for sale in self._sales[host])

        wait_until(lambda: all(sold(host) >= SALES_MIN for host in hosts))

    def stop(self) -> None:
        self._stopping.set()
        for thread in self._threads:
            thread.join()

    def _run(self, host: Host) -> None:
        while not self._stopping.wait(0.1):
            connection = http.client.HTTPConnection(*host.address, timeout=15)
            try:
                connection.connect()
            except OSError:
                continue
            self._buy(host, connection)
            connection.close()

    def _buy(self, host: Host, connection: http.client.HTTPConnection) -> None:
        call = {"process": threading.get_ident(), "name": "add", "called": time.monotonic_ns()}
        try:
            connection.request("POST", "/")
            response = connection.getresponse()
            status, body = response.status, response.read()
        except OSError, http.client.HTTPException:
            status, body = http.client.GATEWAY_TIMEOUT, b""

        if status == http.client.OK:
            sale = RecordedOperation(**call, result=int(body), returned=time.monotonic_ns())
            self.history.append(sale)
            self._sales[host].append(sale)
        elif status == http.client.GATEWAY_TIMEOUT:
            self.history.append(RecordedOperation(**call, result=UNKNOWN, returned=None))
        elif status == http.client.SERVICE_UNAVAILABLE:
            self.rejected += 1
        else:
            self.errors.append(body)


class Campaign:
    """Three hosts and a spare one. Each public method but `run` is a fault with its repair."""

    def __init__(self, home: Path, endpoints: list[str], workers: int) -> None:
        self._home = home
        self._all = [Host(home, endpoint, workers) for endpoint in endpoints]
        *self._hosts, self._spare = self._all
        self._string = ""

        guide = (ROOT / "docs/guides/embedded-replicas.md").read_text()
        (init,) = re.findall(r"^\$ quorate (init .*--embedded.*)", guide, re.MULTILINE)
        init = init.replace("/var/lib/quorate", str(home / "state"))
        self._take_string(init.replace(" ".join(HOSTS), " ".join(endpoints[:3])))

    def run(self, faults: Iterable[Callable[[Campaign], None]]) -> dict[str, Any]:
        """Start the hosts, inject these faults, and check the history."""
        self._buyers = buyers = Buyers(self._all)
        try:
            for host in self._hosts:
                host.deploy(self._string)
            assert self._quorate(f"bootstrap --wait {HANG_S}").returncode == 0
            self._expect_sales("the store is created")
            for fault in faults:
                fault(self)
                wait_until(self._all_vote)
        finally:
            for host in self._all:
                host.crash()
            buyers.stop()

        logs = "".join(file.read_text() for file in self._home.rglob("log"))
        assert not buyers.errors, logs
        assert re.findall(r"qrt_(\w{32})", self._string)[0] not in logs
        result = check_history(buyers.history, Counter())
        assert result.verdict == "holds", report(result)
        unknown = sum(operation.result is UNKNOWN for operation in buyers.history)
        return {
            "sold": len(buyers.history) - unknown,
            "unknown": unknown,
            "rejected": buyers.rejected,
        }

    def kill_each_replica(self) -> None:
        for host in self._hosts:
            ProcessFault.KILL.strike(host.replica())
            self._expect_sales("a replica is killed")
            wait_until(self._all_vote)

    def kill_all_replicas(self) -> None:
        kill_replicas(self._home)
        self._expect_sales("all replicas and their supervisors are killed")

    def kill_each_program(self) -> None:
        for host in self._hosts:
            self._deploy("a program is killed, and deployed to a new directory", [host])

    def kill_all_programs(self) -> None:
        self._deploy("all programs are killed, and deployed to new directories", self._hosts)

    def crash_all_hosts(self) -> None:
        for host in self._hosts:
            host.crash()
        self._deploy("all hosts crash, and start in new directories", self._hosts)

    def cut_off_each_host(self) -> None:
        for host in self._hosts:
            for other in self._all:  # the buyers still reach the host
                if other is not host:
                    shell(f"ip -n {host.endpoint} route add blackhole {ADDRESSES[other.endpoint]}")
            self._expect_sales("a host is cut off", without=host)
            time.sleep(6)  # until calls on that host have timed out
            shell(f"ip -n {host.endpoint} route flush type blackhole")
            self._expect_sales("that host is connected again")

    def wipe_a_disk(self) -> None:
        host = min(self._hosts, key=lambda host: host.node)  # the one that has created the store
        host.crash()
        shutil.rmtree(host.state)
        self._expect_sales("a host crashes", without=host)
        self._deploy("that host starts with an empty disk", [host])

    def replace_a_host(self) -> None:
        old, new = self._hosts.pop(), self._spare
        old.crash()
        shutil.rmtree(old.state)
        self._expect_sales("a host crashes")
        self._take_string(f"member add {new.endpoint}")
        self._hosts.insert(0, new)
        self._spare = old
        self._deploy("another host replaces it", [new])
        wait_until(self._all_vote)
        self._take_string(f"member remove {old.node}")

        # The cluster must now depend on the new host, which the other programs were not given.
        victim = self._hosts[-1]
        victim.crash()
        self._expect_sales("a host crashes", without=victim)
        victim.deploy(self._string)

    def _deploy(self, step: str, hosts: list[Host]) -> None:
        for host in hosts:
            host.deploy(self._string)
        self._expect_sales(step)

    def _expect_sales(self, step: str, without: Host | None = None) -> None:
        print(step, file=sys.stderr)
        self._buyers.wait_for_sales([host for host in self._hosts if host is not without])

    def _all_vote(self) -> bool:
        roles = re.findall(r'"role": ?"(leader|follower)"', self._quorate("status --json").stdout)
        return len(roles) == len(self._hosts) and "leader" in roles

    def _take_string(self, arguments: str) -> None:
        done = self._quorate(arguments)
        assert done.returncode == 0, done.stderr
        (self._string,) = re.findall(r"quorate\+embedded://[^\s']+", done.stdout)

    def _quorate(self, arguments: str) -> subprocess.CompletedProcess[str]:
        command = [sys.executable, "-m", "quorate", *arguments.split()]
        environment = os.environ | {"QUORATE": self._string}
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


ADDRESSES = HOSTS | {"host4": "10.7.0.4"}
FAULTS = (
    Campaign.kill_each_replica,
    Campaign.kill_all_replicas,
    Campaign.kill_each_program,
    Campaign.kill_all_programs,
    Campaign.cut_off_each_host,
    Campaign.wipe_a_disk,
    Campaign.replace_a_host,
    Campaign.crash_all_hosts,
)


def main(rounds: str = "1", where: str = "") -> None:
    if where == INSIDE:
        shell("mount -t proc proc /proc")  # so that it lists the process ids of this namespace
        create_hosts(ADDRESSES)
        result = Campaign(Path.cwd(), list(ADDRESSES), workers=3).run(FAULTS * int(rounds))
        print(result)
        return
    home = Path(tempfile.mkdtemp(prefix="quorate-embedded-"))
    print(f"If this run fails, its logs stay in {home}", file=sys.stderr)
    timeout_s = 600 * int(rounds)
    print(run_in_namespaces(home, Path(__file__), rounds, INSIDE, timeout_s=timeout_s), end="")
    shutil.rmtree(home)


if __name__ == "__main__":
    main(*sys.argv[1:])
