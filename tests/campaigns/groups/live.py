"""A group of five real processes on Paxos, while members and the leader are killed and paused.

The first member is never struck. Every other stream must be a part of its stream, without a gap.

To run it: `PYTHONPATH=tests python -m campaigns.groups.live MESSAGES [SEED]`.
"""

import contextlib
import itertools
import random
import sys
import time
from collections import Counter
from pathlib import Path
from typing import Any

import psutil

from campaigns.groups.member import BURST, GROUP, Entry
from campaigns.live_faults import check_logs, check_processes, main
from quorate import Client, LocalCluster
from support.servers.process import Process
from support.system.workload.setting import Violated
from support.waiting import HANG_S, wait_until

TTLS_S = 3600, 4, 4, 4, 4
PAUSE_S = 1.5
HISTORY_BYTES = 4 << 20
GROWTH_KB_MAX = 100
"""The store keeps only the latest messages. If it kept them all, it would grow by megabytes."""
GROWTH_MB_MAX = 5
"""For the first member. One that kept 100,000 messages would grow by over 20 MB."""


class LiveGroup:
    """The running members, and their faults."""

    def __init__(
        self, directory: Path, cluster: LocalCluster, client: Client, members: list[Process]
    ) -> None:
        self._directory = directory
        self._cluster = cluster
        self._client = client
        self._members = members

    def journal(self, member: Process) -> str:
        return (self._directory / f"{member.pid}.journal").read_text()

    def delivered(self) -> int:
        return self.journal(self._members[0]).count(Entry.MESSAGE)

    def await_members(self, absent: Process | None = None) -> None:
        pids = sorted(member.pid for member in self._members if member is not absent)
        wait_until(lambda: sorted(self._client.members(GROUP)) == pids)

    def kill_member(self, member: Process) -> None:
        member.restart()

    def pause_member(self, member: Process) -> None:
        member.pause()
        time.sleep(PAUSE_S)
        member.resume()

    def pause_member_until_excluded(self, member: Process) -> None:
        member.pause()
        self.await_members(absent=member)
        member.resume()

    def kill_leader(self, _: Process) -> None:
        self._cluster.crash(self._cluster.leader())
        self._cluster.start()

    def pause_leader(self, _: Process) -> None:
        with self._cluster.pause(self._cluster.leader()):
            time.sleep(PAUSE_S)

    def sample(self) -> dict[str, float]:
        return {
            "messages": self.delivered(),
            "store_kb": self._client.info().used_bytes // 1000,
            "member_mb": psutil.Process(self._members[0].pid).memory_info().rss / 1e6,
        }

    def finish(self) -> None:
        """Stop the senders, and wait until all members have read one further view."""
        (self._directory / "stop").touch()
        for member in self._members:
            wait_until((self._directory / f"{member.pid}.stopped").exists)
        with self._client.join_group(GROUP, "last", ttl=HANG_S):
            wait_until(lambda: all("last" in self.journal(member) for member in self._members))


def run(directory: Path, messages: float, seed: int) -> dict[str, Any]:
    """Cause each fault twice, and more until so many messages were delivered. Raises Violated."""
    draw = random.Random(seed)
    struck = Counter[str]()
    members: list[Process] = []
    samples = []
    with contextlib.ExitStack() as stack:
        cluster = stack.enter_context(LocalCluster(directory, port=0))
        client = stack.enter_context(cluster.client(timeout=HANG_S))
        client.set_limits(history_bytes=HISTORY_BYTES)
        group = LiveGroup(directory, cluster, client, members)
        command = sys.executable, "-m", "campaigns.groups.member", cluster.cluster_file, directory
        for number, ttl_s in enumerate(TTLS_S):
            member = Process([*command, str(ttl_s)], directory / f"member{number}.out")
            members.append(stack.enter_context(member))
            if number in (0, len(TTLS_S) - 1):
                group.await_members()
        faults = (
            group.kill_member, group.pause_member, group.kill_leader,
            group.pause_member_until_excluded, group.pause_leader,
        )  # fmt: skip
        for fault in itertools.cycle(faults):
            fault(draw.choice(members[1:]))
            struck[fault.__name__] += 1
            group.await_members()
            samples.append(group.sample())
            if len(samples) >= 2 * len(faults) and group.delivered() >= messages:
                break
        group.finish()
        check_processes(cluster)
    check_logs(directory)
    if samples[-1]["member_mb"] > samples[0]["member_mb"] + GROWTH_MB_MAX:
        raise Violated("level memory", str(samples))
    if samples[-1]["store_kb"] > samples[0]["store_kb"] + GROWTH_KB_MAX:
        raise Violated("level store", str(samples))
    journals = [path.read_text() for path in directory.glob("*.journal")]
    return {"struck": struck, **judge(group.journal(members[0]), journals)}


def _streams(journal: str) -> list[list[str]]:
    """What each incarnation has read before the last view. A kill may cut off the last line."""
    return [
        [line for line in part.split("\n")[:-1] if line.startswith((Entry.VIEW, Entry.MESSAGE))]
        for part in journal.partition("last")[0].split(Entry.EXCLUDED)
    ]


def judge(first: str, journals: list[str]) -> dict[str, int]:
    """Compare all journals with that of the first member. Returns counts. Raises Violated."""
    (order,) = _streams(first)
    positions = {line: position for position, line in enumerate(order)}
    latest: dict[str, int] = {}
    view: list[str] = []
    for kind, sender, *rest in map(str.split, order):
        if kind == Entry.VIEW:
            view = rest
        elif sender in view and int(rest[0]) > latest.get(sender, -1):
            latest[sender] = int(rest[0])
        else:
            raise Violated("once, in order and in the sender's view", f"{sender} {rest}")
    counts = Counter[str]()
    for journal in journals:
        for stream in filter(None, _streams(journal)):
            if order[positions[stream[0]] :][: len(stream)] != stream:
                raise Violated("one order without a gap", f"after {stream[0]}")
        for kind, *words in map(str.split, journal.split("\n")[:-1]):
            counts[kind] += 1
            if kind in (Entry.SENT, Entry.REJECTED):
                lines = (f"{Entry.MESSAGE} {words[0]} {int(words[1]) + n}" for n in range(BURST))
                if any((line in positions) != (kind == Entry.SENT) for line in lines):
                    raise Violated("true outcomes", f"{kind} {words}")
    return {kind: counts[kind] for kind in Entry} | {"delivered": first.count(Entry.MESSAGE)}


if __name__ == "__main__":
    main(run)
