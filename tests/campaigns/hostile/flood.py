"""Floods all ports of a leader with the fuzzer's corpus, while a client holds a lock and writes:

    PYTHONPATH=tests python -m campaigns.hostile.flood [SECONDS]

It prints the cost of the requests on each port, and fails if the client lost its lock or a write,
if there was an election, or if a replica exceeded its share of time or memory.
"""

import asyncio
import contextlib
import itertools
import statistics
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path

import msgspec

from campaigns.hostile.attacker import Attacker, Target, attacked_cluster, cpu_s, peak_mib
from campaigns.hostile.fuzzer import Corpus, load_corpus, pause, per_byte
from campaigns.hostile.payloads import HANDSHAKE, Attack, Wire
from quorate import Client, LocalCluster
from quorate.store.config.connection_string import ConnectionString
from quorate.store.transports.native.admin import status
from support.waiting import HANG_S, wait_until

CPU_SHARE_MAX = 0.35
"""The most of one core for a leader that unauthenticated clients flood. That includes its ordinary
work, the healthy client's writes, and accepting connections."""
GROWTH_MIB_MAX = 256
"""The most by which a replica may grow, which is the default limit of the buffers for clients."""


class Outcome(msgspec.Struct):
    """What happened during one flood."""

    protocol: str
    has_token: bool
    connections: int
    sent_mib: float
    cpu_share: float
    pause_ms: float
    growth_mib: int
    writes: int
    median_write_ms: float
    slowest_write_ms: float
    kept_lock: bool
    kept_leader: bool

    @property
    def is_good(self) -> bool:
        is_within_share = self.has_token or self.cpu_share < CPU_SHARE_MAX
        is_bounded = is_within_share and self.growth_mib < GROWTH_MIB_MAX
        return self.kept_lock and self.kept_leader and is_bounded


class PortCost(msgspec.Struct):
    """The highest processor times on one port, and the attacks that caused them."""

    target: Target
    byte_us: float
    byte_attack: Attack
    pause_ms: float
    pause_attack: Attack


def ballots(cluster: LocalCluster) -> list[str]:
    """The ballot or view of each replica."""
    credentials = ConnectionString.parse(cluster.connection_string).credentials
    reports = (status(at, HANG_S, credentials=credentials) for at in cluster.endpoints)
    return [asyncio.run(report).ballot for report in reports]


@contextlib.contextmanager
def flooding(attacker: Attacker, corpus: Corpus, sent: list[int]) -> Iterator[None]:
    """Repeat each attack, and a bare handshake on each port, in a thread of its own."""
    stopping = threading.Event()

    def repeat(target: Target, attack: Attack) -> None:
        while not stopping.is_set():
            with contextlib.suppress(OSError):
                sent.append(attacker.send(target, attack))
            stopping.wait(0.01)

    threads = [
        threading.Thread(target=repeat, args=(target, attack))
        for target, attacks in corpus
        for attack in {*attacks, Attack(HANDSHAKE)}
    ]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        stopping.set()
        for thread in threads:
            while thread.is_alive():
                attacker.hang_up()
                thread.join(0.1)


def flood(attacker: Attacker, corpus: Corpus, seconds: float, lock_ttl_s: float) -> Outcome:
    """Send all attacks at once. A write of the healthy client that fails raises its error."""
    cluster = attacker.cluster
    pids = [process.pid for process in cluster.processes.values()]
    sent: list[int] = []
    latencies_ms = []
    with Client(cluster.connection_string, timeout=HANG_S) as client:
        lock = client.lock("report", ttl=lock_ttl_s)
        lock.acquire()
        wait_until(lambda: len(set(ballots(cluster))) == 1)  # a follower may have joined late
        ballots_before = ballots(cluster)
        peaks = list(map(peak_mib, pids))
        for pid in pids:
            attacker.take_pause_s(pid)
        began_s = time.monotonic()
        began_cpu_s = cpu_s(attacker.pid())
        with flooding(attacker, corpus, sent):
            for number in itertools.count():
                sent_s = time.monotonic()
                if sent_s > began_s + seconds:
                    break
                client.put("progress", str(number))
                latencies_ms.append(1000 * (time.monotonic() - sent_s))
                time.sleep(0.1)
            cpu_share = (cpu_s(attacker.pid()) - began_cpu_s) / (time.monotonic() - began_s)
        kept_lock = lock.held
        if kept_lock:
            lock.release()
    return Outcome(
        protocol=corpus[0][0].protocol,
        has_token=any(target.has_token for target, _ in corpus),
        connections=len(sent),
        sent_mib=sum(sent) / (1 << 20),
        cpu_share=cpu_share,
        pause_ms=1000 * max(map(attacker.take_pause_s, pids)),
        growth_mib=max(peak_mib(pid) - peak for pid, peak in zip(pids, peaks, strict=True)),
        writes=len(latencies_ms),
        median_write_ms=statistics.median(latencies_ms),
        slowest_write_ms=max(latencies_ms),
        kept_lock=kept_lock,
        kept_leader=ballots(cluster) == ballots_before,
    )


def cost_of(attacker: Attacker, target: Target, attacks: list[Attack]) -> PortCost:
    costs = {attack: attacker.measure(target, attack) for attack in attacks}
    by_byte = max(attacks, key=lambda it: per_byte(costs[it]))
    by_pause = max(attacks, key=lambda it: pause(costs[it]))
    byte_us = 1e6 * per_byte(costs[by_byte])
    return PortCost(target, byte_us, by_byte, 1e3 * pause(costs[by_pause]), by_pause)


def main(seconds: float) -> None:
    outcomes = []
    for protocol in ("multi_paxos", "pbft"):
        corpus = [entry for entry in load_corpus() if entry[0].protocol == protocol]
        dashboard = any(target.wire is Wire.DASHBOARD for target, _ in corpus)
        with (
            tempfile.TemporaryDirectory() as directory,
            attacked_cluster(Path(directory), protocol, dashboard=dashboard) as attacker,
        ):
            for entry in corpus:
                print(cost_of(attacker, *entry), file=sys.stderr)
            without_token = [entry for entry in corpus if not entry[0].has_token]
            for part in (without_token, corpus):
                outcomes.append(flood(attacker, part, seconds, lock_ttl_s=5))
                print(outcomes[-1], file=sys.stderr)
                if not outcomes[-1].is_good:
                    for log in sorted(Path(directory).glob("*.log")):
                        print(*log.read_text().splitlines()[-8:], sep="\n", file=sys.stderr)
    if failed := [outcome for outcome in outcomes if not outcome.is_good]:
        sys.exit("\n".join(map(str, failed)))


if __name__ == "__main__":
    main(float(sys.argv[1]) if sys.argv[1:] else 20)
