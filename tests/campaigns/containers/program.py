"""Takes a lock, and increments a counter five times a second while it holds that lock.

It prints a line of JSON for each event. Any error but the loss of the lock ends it.
"""

import contextlib
import json
import time

from quorate import Client, LockLost, OutcomeUnknown, WritesLost

TTL_S = 30
TIMEOUT_S = 600


def emit(event: str, number: int = 0) -> None:
    print(json.dumps([time.monotonic(), event, number]), flush=True)


def main() -> None:
    with Client(timeout=TIMEOUT_S) as client:
        while True:
            try:
                with client.lock("report", ttl=TTL_S) as lock:
                    emit("acquired", lock.token)
                    while True:
                        lock.check()
                        with contextlib.suppress(WritesLost):  # once, after the restore
                            emit("counted", client.update("count", lambda old: old + 1, 0))
                        time.sleep(0.2)
            except LockLost, OutcomeUnknown:
                emit("lost")


if __name__ == "__main__":
    main()
