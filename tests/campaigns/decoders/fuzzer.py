"""Feeds mutated inputs to the decoders of replicated objects and of values:

    PYTHONPATH=tests python -m campaigns.decoders.fuzzer [CPU_SECONDS [SEED]]

It fails if a decoder raises an error that it does
not document, or takes too much time or memory for one input.
"""

import contextlib
import faulthandler
import secrets
import sys
import tempfile
import time
import traceback
import tracemalloc
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from random import Random

import msgspec

from campaigns.decoders.mutations import mutate
from campaigns.decoders.targets import Target, all_targets

INPUT_BYTES_MAX = 64 << 10
MEMORY_BYTES_MAX = 16 << 20
CPU_S_MAX = 1.0
CORPUS_MAX = 200
HANG_S = 120
VALUES_WEIGHT = 5
"""How many times as long as each other decoder the codec of values is fuzzed."""


class Tally(msgspec.Struct):
    """What one decoder has done. `faults` has an input for each kind of undocumented error."""

    inputs: int = 0
    accepted: int = 0
    cpu_s_max: float = 0.0
    memory_bytes_max: int = 0
    faults: dict[str, str] = {}


class Fuzzer:
    """Fuzzes the targets of one decoder. Inputs that it accepts are mutated further."""

    def __init__(self, targets: list[Target], seed: int) -> None:
        self.tally = Tally()
        self._random = Random(seed)
        self._corpora = [(target, [*target.inputs]) for target in targets]
        self._valid_inputs = [data for target in targets for data in target.inputs]
        for target in targets:  # this also imports what the decoders load on first use
            for data in target.inputs:
                with contextlib.suppress(*target.errors):
                    target.decode(data)

    def step(self) -> None:
        """Try one input."""
        random = self._random
        target, corpus = random.choice(self._corpora)
        original = random.choice(random.choice([target.inputs, corpus]))
        data = mutate(random, original, self._valid_inputs)[:INPUT_BYTES_MAX]
        if self._try(target, data) and data not in corpus:
            if len(corpus) == CORPUS_MAX:
                del corpus[random.randrange(CORPUS_MAX)]
            corpus.append(data)

    def _try(self, target: Target, data: bytes) -> bool:
        tally, is_accepted, fault = self.tally, False, None
        tracemalloc.start()
        started_s = time.thread_time()
        try:
            target.decode(data)
            is_accepted = True
        except Exception as error:
            # RecursionError is a RuntimeError, so a subclass does not count as documented.
            fault = None if type(error) in target.errors else error
        tally.cpu_s_max = max(tally.cpu_s_max, time.thread_time() - started_s)
        _, memory_bytes = tracemalloc.get_traced_memory()
        tracemalloc.stop()
        tally.memory_bytes_max = max(tally.memory_bytes_max, memory_bytes)
        if memory_bytes > MEMORY_BYTES_MAX:
            tally.faults.setdefault("too much memory", f"{data!r:.1000}")
        if fault is not None:
            place = traceback.extract_tb(fault.__traceback__)[-1]
            kind = f"{type(fault).__name__} at {Path(place.filename).name}:{place.lineno}"
            tally.faults.setdefault(kind, f"{fault!s:.200} for {data!r:.1000}")
        tally.inputs += 1
        tally.accepted += is_accepted
        return is_accepted


def fuzz(name: str, cpu_s: float, seed: int) -> Tally:
    """Fuzz one decoder for that much CPU time. If it hangs, end the process with a traceback."""
    faulthandler.dump_traceback_later(HANG_S + 10 * cpu_s, exit=True)
    with tempfile.TemporaryDirectory() as directory:
        fuzzer = Fuzzer(all_targets(Path(directory))[name], seed)
        ends_at = time.process_time() + cpu_s
        while time.process_time() < ends_at:
            fuzzer.step()
    faulthandler.cancel_dump_traceback_later()
    return fuzzer.tally


def main(cpu_s: float, seed: int) -> None:
    weights = dict.fromkeys(all_targets(Path()), 1) | {"values": VALUES_WEIGHT}
    share_s = cpu_s / sum(weights.values())
    with ProcessPoolExecutor() as pool:
        runs = {name: pool.submit(fuzz, name, share_s * it, seed) for name, it in weights.items()}
    tallies = {name: run.result() for name, run in runs.items()}
    result = {"seed": seed, "decoders": tallies}
    print(msgspec.json.format(msgspec.json.encode(result), indent=1).decode())
    if failed := [name for name, it in tallies.items() if it.faults or it.cpu_s_max > CPU_S_MAX]:
        sys.exit(f"these decoders have failed: {', '.join(failed)}")


if __name__ == "__main__":
    main(
        float(sys.argv[1]) if sys.argv[1:] else 300,
        int(sys.argv[2]) if sys.argv[2:] else secrets.randbits(32),
    )
