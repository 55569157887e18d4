"""Replacements for the sources of `random`, `secrets`, `tempfile` and `uuid`."""

import os
import random
import socket
import tempfile
import uuid
from collections.abc import Iterator
from functools import partial
from typing import Any

from support.simulator.process import Process
from support.simulator.run_state import Simulation
from support.simulator.syscalls.patches import Patch, dispatch


def _hardware_address(process: Process) -> int:
    return int.from_bytes(b"\x02\x00" + socket.inet_aton(process.machine.address))


def entropy_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that draw random data from the seeded generator of the calling host."""

    def urandom(process: Process, size: int) -> bytes:
        return process.entropy.randbytes(size)

    call = dispatch(simulation, os.urandom, urandom)
    yield os, "urandom", call
    yield random, "_urandom", call  # SystemRandom uses it, and `secrets` uses SystemRandom
    real = random.Random.seed

    def seed(generator: random.Random, a: Any = None, version: int = 2) -> None:
        process = simulation.caller()
        real(generator, urandom(process, 32) if a is None and process is not None else a, version)

    yield random.Random, "seed", seed
    yield random, "seed", partial(seed, random._inst)
    yield tempfile, "_name_sequence", None  # otherwise names continue from the last run
    yield uuid, "getnode", dispatch(simulation, uuid.getnode, _hardware_address)
    yield uuid, "_generate_time_safe", None  # so that uuid1 asks the clock
    for name in ("_last_timestamp", "_last_timestamp_v6", "_last_timestamp_v7"):
        yield uuid, name, None  # otherwise they continue from the last run
