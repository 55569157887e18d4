"""Jobs that record where and when they run. Tests add them to the programs of the guide."""

import ctypes
import json
import os
import time
from pathlib import Path
from typing import NamedTuple

import quorate

SHORT_TTL_S = 2
LONG_TTL_S = 600
"""Much longer than any test waits, so that an expired lease cannot explain a hand-over."""
LOG = "events"


class Event(NamedTuple):
    """The start or the end of a job."""

    name: str
    server: int
    """The id of the server's main process."""
    at: float


def add_jobs(client: quorate.Client | quorate.AsyncClient) -> None:
    @client.singleton("loop", ttl=LONG_TTL_S)
    def loop(run: quorate.SingletonRun) -> None:
        record("loop started")
        while run.sleep(LONG_TTL_S):
            pass
        record("loop ended")

    @client.cron("0 0 29 2 *", ttl=SHORT_TTL_S)
    def blocker(run: quorate.JobRun) -> None:
        record("blocker started")
        ctypes.CDLL(None).sleep(3 * SHORT_TTL_S)  # like a driver in C, which gevent cannot patch
        run.check()
        record("blocker ended")


def record(name: str) -> None:
    with open(LOG, "a") as log:
        log.write(json.dumps(Event(name, os.getsid(0), time.monotonic())) + "\n")


def events(folder: Path, prefix: str) -> list[Event]:
    """The events so far whose names have this prefix."""
    log = folder / LOG
    lines = log.read_text().split("\n")[:-1] if log.exists() else []
    recorded = (Event(*json.loads(line)) for line in lines)
    return [event for event in recorded if event.name.startswith(prefix)]
