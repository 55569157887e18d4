"""A replicated object in three real processes, while they and the leader are killed and paused.

This runs on Paxos, and then on PBFT with a replica that corrupts its messages.

To run it: `PYTHONPATH=tests python -m campaigns.objects.live SECONDS [SEED]`.
"""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import random
import sys
import time
from collections import Counter
from pathlib import Path

import msgspec

from campaigns.live_faults import check_logs, check_processes, main
from campaigns.objects.workload import HISTORY_CHANGES, NAME, Numbers, Record, check
from quorate import AsyncClient, LocalCluster
from quorate.cli.service.serve import ALLOW_BYZANTINE
from quorate.service.config.files import Protocol
from support.servers.process import Process, ProcessFault
from support.service.workload.setting import Violated
from support.waiting import HANG_S

PROGRAMS = 3
LASTS_S = (0.5, 2.0, 4.0)
CALLS_BETWEEN_FAULTS = 40
FAULTY = {"n4": ("--adversary", "corruptor", ALLOW_BYZANTINE)}
KILL, PAUSE = ProcessFault.KILL, ProcessFault.PAUSE
FAULTS = [(KILL, None), (PAUSE, None), (None, KILL), (None, PAUSE), (PAUSE, KILL), (KILL, PAUSE)]
"""What happens to a program, and to the leader at the same time."""


def run(directory: Path, protocol: Protocol, seconds: float, seed: int) -> Counter[str]:
    """Cause faults for so long, and at least one of each kind. Returns counts. Raises Violated."""
    options = FAULTY if protocol == "pbft" else None
    journal, stop_file = directory / "journal", directory / "stop"
    with contextlib.ExitStack() as stack:
        cluster = stack.enter_context(
            LocalCluster(directory, port=0, protocol=protocol, options=options)
        )
        where = str(cluster.cluster_file)
        command = sys.executable, "-m", "campaigns.objects.program", where, journal, stop_file
        programs = [
            stack.enter_context(Process(command, directory / f"program{number}.log"))
            for number in range(PROGRAMS)
        ]
        counts = _strike(cluster, programs, seconds, random.Random(seed))
        stop_file.touch()
        for program in programs:
            if program.wait() != 0:
                raise Violated("crash", program.output[-2_000:])
        counts += asyncio.run(_judge(where, journal))
        check_processes(cluster)
    check_logs(directory)
    return counts


def _strike(
    cluster: LocalCluster, programs: list[Process], seconds: float, draw: random.Random
) -> Counter[str]:
    counts = Counter[str]()
    end_s = time.monotonic() + seconds
    with cluster.client(timeout=HANG_S) as client, client.replicated(NAME, Numbers) as numbers:
        client.set_limits(history_changes=HISTORY_CHANGES)

        def await_progress() -> None:
            goal = numbers.read(Numbers.summary)[0] + CALLS_BETWEEN_FAULTS
            numbers.wait_until(lambda state: len(state.numbers) >= goal, wait=HANG_S)

        for done, (of_program, of_leader) in enumerate(itertools.cycle(FAULTS)):
            await_progress()
            if done >= len(FAULTS) and time.monotonic() > end_s:
                break
            program, leader = draw.choice(programs), cluster.leader()
            with contextlib.ExitStack() as faults:
                if of_program is KILL:
                    program.kill()
                    faults.callback(program.start)
                elif of_program is PAUSE:
                    program.pause()
                    faults.callback(program.resume)
                if of_leader is KILL:
                    cluster.crash(leader)
                    cluster.start(wait=False)
                elif of_leader is PAUSE:
                    faults.enter_context(cluster.pause(leader))
                time.sleep(draw.choice(LASTS_S))
                if of_program and of_leader is KILL:
                    await_progress()  # so that the program must load a snapshot
            victims = {"program": of_program, "leader": of_leader}
            counts.update(f"{victim} {fault}" for victim, fault in victims.items() if fault)
    return counts


async def _judge(where: str, journal: Path) -> Counter[str]:
    lines = msgspec.json.Decoder(Record | str).decode_lines(journal.read_bytes())
    records = [line for line in lines if isinstance(line, Record)]
    async with AsyncClient(where, timeout=HANG_S) as client:
        outcomes = await check(client, records, time.monotonic_ns())
    return outcomes + Counter(line for line in lines if isinstance(line, str))


if __name__ == "__main__":
    main(
        lambda directory, *rest: {
            protocol: run(directory / protocol, protocol, *rest)
            for protocol in ("multi_paxos", "pbft")
        }
    )
