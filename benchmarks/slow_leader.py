"""The time of a write before and during a lasting fault of the leader's host, beside etcd.

Each trial has three replicas in network namespaces, joined by a router that can drop packets. One
caller writes, and rests 50 ms between its calls. The trials of one fault run at the same time.

To run this: `make bench PART=slow-leader`.
"""

import contextlib
import enum
import fcntl
import itertools
import json
import multiprocessing
import os
import random
import select
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from collections import deque
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

sys.path.append(str(Path(__file__).resolve().parents[1]))  # a trial gets only tests/ in its path

import quorate
from benchmarks.clusters.servers import ETCD, retry
from benchmarks.machine import describe_machine
from support.servers.hosts import run_in_namespaces, shell
from support.system.failover import wait_for_settled_leader

ROUNDS = 2
REPLICAS = 1, 2, 3
CALLER = 9
"""The hosts are 10.9.0.N."""
BEFORE_S, EARLY_S, LATE_S = 4, 10, 15
REST_S = 0.05
VALUE = bytes(3000)
SYNC_S = 0.15
LOSS = 0.2
PACKET_BYTES_MAX = 1400
ETCD_TIMEOUT_S = 2.0
TUNSETIFF, IFF_TUN_NO_PI = 0x400454CA, 0x1001


class Fault(enum.StrEnum):
    """What happens to the leader's host."""

    SLOW_DISK = "each fsync takes 150 ms more"
    LOSS = "20 % of its packets are lost"
    WRONG_MTU = "its packets above 1,400 bytes are lost"


class System(enum.StrEnum):
    """The servers, and for etcd, the member to which the caller sends its requests at first."""

    QUORATE = "Quorate"
    ETCD_AT_LEADER = "etcd, called at the leader"
    ETCD_AT_FOLLOWER = "etcd, called at a follower"


class Cluster(NamedTuple):
    """The process of each replica, the number of the leader's host, and a write."""

    processes: dict[int, subprocess.Popen[bytes]]
    leader: int
    write: Callable[[], object]


def start_router(fault: Fault, victim: Any) -> None:
    """Create the hosts, and forward their packets in a child process. Once `victim.value` is the
    number of a host, the fault applies to the packets from and to that host."""
    Path("hosts").write_text("".join(f"10.9.0.{host} h{host}\n" for host in REPLICAS))
    shell("mount --bind hosts /etc/hosts && mount -t tmpfs tmpfs /run && mount -t proc proc /proc")
    devices = {}
    for host in (*REPLICAS, CALLER):
        devices[host] = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(devices[host], TUNSETIFF, struct.pack("16sH", b"t%d" % host, IFF_TUN_NO_PI))
        ip = "ip" if host == CALLER else f"ip -n h{host}"
        if host != CALLER:
            shell(f"ip netns add h{host} && ip link set t{host} netns h{host}")
        shell(f"{ip} link set lo up && {ip} address add 10.9.0.{host}/24 dev t{host}")
        shell(f"{ip} link set t{host} up")

    def is_dropped(packet: bytes) -> bool:
        if fault is Fault.WRONG_MTU:
            return len(packet) > PACKET_BYTES_MAX
        return fault is Fault.LOSS and random.random() < LOSS

    def forward() -> None:
        while True:
            for device in select.select(list(devices.values()), [], [])[0]:
                packet = os.read(device, 2000)
                is_ipv4, source, target = packet[0] >> 4 == 4, packet[15], packet[19]
                is_lost = victim.value in (source, target) and is_dropped(packet)
                if is_ipv4 and target in devices and not is_lost:
                    os.write(devices[target], packet)

    multiprocessing.get_context("fork").Process(target=forward, daemon=True).start()


def spawn(host: int, *command: str | Path) -> subprocess.Popen[bytes]:
    """Start a server on a host. The server ends with the trial's namespaces."""
    quiet = subprocess.DEVNULL
    return subprocess.Popen(
        ["ip", "netns", "exec", f"h{host}", *command], stdout=quiet, stderr=quiet
    )


def start_quorate() -> Cluster:
    """Run a cluster from `quorate init`, which has TLS and authentication."""
    cli = sys.executable, "-m", "quorate"
    subprocess.run([*cli, "init", "h1", "h2", "h3"], check=True, capture_output=True)
    where = os.environ["QUORATE"] = Path("cluster/connection").read_text().strip()
    processes = {n: spawn(n, *cli, "serve", "--config", f"cluster/n{n}.toml") for n in REPLICAS}
    retry(partial(subprocess.run, [*cli, "bootstrap"], check=True, capture_output=True))
    leader = int(wait_for_settled_leader(where).removeprefix("n"))
    return Cluster(processes, leader, partial(quorate.Client(where).put, "key", VALUE))


def start_etcd(*, at_leader: bool) -> Cluster:
    """Run etcd with its default timeouts. The caller moves to the next member after an error."""
    import grpc
    from aetcd import rpc

    members = ",".join(f"n{host}=http://h{host}:2380" for host in REPLICAS)
    processes = {
        host: spawn(
            host,
            ETCD,
            f"--name=n{host}",
            "--listen-client-urls=http://0.0.0.0:2379",
            f"--advertise-client-urls=http://h{host}:2379",
            "--listen-peer-urls=http://0.0.0.0:2380",
            f"--initial-advertise-peer-urls=http://h{host}:2380",
            f"--initial-cluster={members}",
        )
        for host in REPLICAS
    }
    options = [("grpc.enable_http_proxy", 0)]
    channels = {host: grpc.insecure_channel(f"10.9.0.{host}:2379", options) for host in REPLICAS}

    def leads(host: int) -> bool:
        status = rpc.MaintenanceStub(channels[host]).Status(rpc.StatusRequest(), timeout=1)
        return bool(status.leader == status.header.member_id)

    leader = retry(lambda: next(filter(leads, REPLICAS)))
    order = sorted(REPLICAS, key=lambda host: (host == leader) != at_leader)
    stubs = deque(rpc.KVStub(channels[host]) for host in order)

    def write() -> None:
        try:
            stubs[0].Put(rpc.PutRequest(key=b"key", value=VALUE), timeout=ETCD_TIMEOUT_S)
        except grpc.RpcError:
            stubs.rotate(-1)
            raise

    return Cluster(processes, leader, write)


def keep_writing(cluster: Cluster, for_s: float, successes: list[float]) -> float | None:
    """Return the milliseconds in calls per successful write, or None if no write has succeeded."""
    end, spent_s, earlier = time.monotonic() + for_s, 0.0, len(successes)
    while (began := time.monotonic()) < end:
        with contextlib.suppress(Exception):
            cluster.write()
            successes.append(time.monotonic())
        spent_s += time.monotonic() - began
        time.sleep(REST_S)
    count = len(successes) - earlier
    return round(1000 * spent_s / count, 1) if count else None


def trial(system: System, fault: Fault) -> dict[str, float | None]:
    """Run one trial. This process must be root in namespaces of its own."""
    victim = multiprocessing.RawValue("i", 0)
    start_router(fault, victim)
    if system is System.QUORATE:
        cluster = start_quorate()
    else:
        cluster = start_etcd(at_leader=system is System.ETCD_AT_LEADER)
    keep_writing(cluster, 2 * BEFORE_S, [])  # until the other trials have started, too
    before_ms = keep_writing(cluster, BEFORE_S, [])

    victim.value = cluster.leader
    if fault is Fault.SLOW_DISK:
        calls, pid = "fsync,fdatasync", cluster.processes[cluster.leader].pid
        delay = f"--inject={calls}:delay_exit={1e6 * SYNC_S:.0f}"
        spawn(cluster.leader, "strace", "-f", f"--trace={calls}", delay, f"-p{pid}")
    times = [time.monotonic()]
    early_ms, late_ms = (keep_writing(cluster, for_s, times) for for_s in (EARLY_S, LATE_S))
    gap_s = max(after - before for before, after in itertools.pairwise([*times, time.monotonic()]))
    return {
        "before_ms": before_ms,
        "early_ms": early_ms,
        "late_ms": late_ms,
        "gap_s": round(gap_s, 1),
    }


def run_trial(fault: Fault, system: System) -> dict[str, Any]:
    """Run one trial in new namespaces."""
    with tempfile.TemporaryDirectory() as directory:
        printed = run_in_namespaces(Path(directory), Path(__file__).resolve(), system, fault)
    return {"fault": fault, "system": system} | json.loads(printed)


def main() -> dict[str, Any]:
    """Run all trials."""
    rows, loads = [], []
    for _, fault in itertools.product(range(ROUNDS), Fault):
        with ThreadPoolExecutor(len(System)) as threads:
            rows += threads.map(partial(run_trial, fault), System)
        loads.append(os.getloadavg()[0])
        print(*rows[-len(System) :], sep="\n", file=sys.stderr)
    version = subprocess.check_output([ETCD, "--version"], text=True).split()[2]
    load = round(statistics.mean(loads), 1)
    return {"machine": describe_machine(), "load": load, "etcd": version, "rows": rows}


if __name__ == "__main__":
    if sys.argv[1:]:
        print(json.dumps(trial(System(sys.argv[1]), Fault(sys.argv[2]))), flush=True)
        os._exit(0)  # the end of the namespaces' first process ends all servers
    print(json.dumps(main()))
