"""Real signals interrupt blocking calls and locks: `python -m campaigns.signals [SIGNALS]`.

A timer raises an exception at a random moment of each operation. After each one, another thread
must get the lock and complete a call. A lease lasts far longer than that thread waits, so only a
release can free the lock.
"""

import random
import signal
import sys
import time
import warnings
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import quorate
from campaigns.verdict import conclude
from quorate.testing import temporary_store
from support.interrupts import TimeLimit, raise_time_limit
from support.recipes.bank import Bank
from support.waiting import HANG_S

TTL_S = 100 * HANG_S


def interrupt(operation: Callable[[], object], after_s: float) -> bool:
    """Repeat an operation until a signal has arrived. Returns whether the signal ended it.

    Python ignores an exception in a finalizer, which the garbage collector may run at any time.
    """
    try:
        signal.setitimer(signal.ITIMER_REAL, after_s)
        while signal.getitimer(signal.ITIMER_REAL)[0]:
            operation()
        time.sleep(0.001)  # the timer has expired, and its signal may still be on its way
    except TimeLimit:
        return True
    return False


def campaign(signals: int = 10_000) -> dict[str, Any]:
    """Interrupt that many operations, and check the client after each."""

    def hold() -> None:
        with lock:
            pass

    def hold_and_write() -> None:
        with lock, lock.fenced():
            client.put("fenced", "")

    def is_usable() -> bool:
        other = client.lock("signals", ttl=TTL_S)
        if not other.acquire(timeout=HANG_S):
            return False
        other.release()
        bank.call(Bank.deposit, "checks", 1)
        return True

    counts, failures = Counter[str](), []
    with (
        temporary_store(),
        quorate.Client(timeout=HANG_S) as client,
        client.replicated("bank", Bank) as bank,
        ThreadPoolExecutor(1) as pool,
    ):
        lock = client.lock("signals", ttl=TTL_S, wait=HANG_S)
        operations = {
            "lock": hold,
            "fenced write": hold_and_write,
            "put": lambda: client.put("key", "value"),
            "call": lambda: bank.call(Bank.deposit, "a", 1),
            "read": lambda: bank.read(Bank.balance, "a"),
        }
        seconds = {}
        for name, operation in 2 * [*operations.items()]:  # the first round imports modules
            began = time.perf_counter()
            operation()
            seconds[name] = time.perf_counter() - began

        former = signal.signal(signal.SIGALRM, raise_time_limit)
        try:
            for _ in range(signals):
                name = random.choice([*operations])
                was_raised = interrupt(operations[name], random.uniform(1e-6, 2 * seconds[name]))
                counts[name if was_raised else "ignored in a finalizer"] += 1
                if lock.held or not pool.submit(is_usable).result(2 * HANG_S):
                    failures.append(f"the lock is still held after an interrupted {name}")
                    break
        finally:
            signal.signal(signal.SIGALRM, former)
    return {"counts": dict(counts), "failures": failures}


if __name__ == "__main__":
    warnings.filterwarnings("ignore", "coroutine .* was never awaited")
    conclude(campaign(*map(int, sys.argv[1:])))
