"""The fault models of the labs: functions that draw the faults of one simulated run.

Unlike `Faults.swarm`, they leave out what no handout prepares a student for, such as damaged
disks. Their faults are dense and end after a few seconds, because grading has to be quick.
"""

import random
from collections.abc import Callable

import msgspec

from quorate.workbench.sim import Faults

FaultModel = Callable[[random.Random], Faults]

FAULTY_MS = 4_000
"""How long faults go on, in virtual time."""


def no_faults(draw: random.Random) -> Faults:
    """Deliver every message once, within 2 ms.

    Args:
        draw: The random number generator of this run, which this function does not use.

    Returns:
        Settings without any fault.
    """
    return Faults(unsafe_ms=0)


def lossy(draw: random.Random) -> Faults:
    """Lose, duplicate, delay and reorder messages, partition the network, and pause nodes.

    Args:
        draw: The random number generator of this run.

    Returns:
        A different mix of these faults for each run. They end after four seconds.
    """
    return Faults(
        drop=draw.choice((0.0, 0.1, 0.3, 0.5)),
        duplicate=draw.choice((0.0, 0.1, 0.3)),
        delay=draw.choice((0.1, 0.5, 1.0)),
        extra_delay_us=draw.choice((20_000, 200_000, 500_000, 1_500_000)),
        partition_rate=draw.choice((0.0, 1.0, 3.0)),
        partition_ms=draw.choice(((50, 500), (300, 2_000))),
        pause_rate=draw.choice((0.0, 0.0, 1.0)),
        unsafe_ms=FAULTY_MS,
    )


def crashing(draw: random.Random) -> Faults:
    """Crash and restart the nodes that may crash, in addition to the faults of `lossy`.

    Args:
        draw: The random number generator of this run.

    Returns:
        A different mix of these faults for each run. They end after four seconds.
    """
    return msgspec.structs.replace(
        lossy(draw),
        crash_rate=draw.choice((0.0, 2.0, 8.0)),
        crash_points=draw.randint(1, 4),
        crash_within=draw.choice((4, 12)),
        mid_step=draw.random(),
        down_ms=draw.choice(((1, 20), (1, 200), (50, 1_000))),
        disk_us=draw.choice((0, 5_000)),
    )
