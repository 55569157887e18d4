"""Keeps jobs out of the watcher process of Flask's and Django's development servers.

With a reloader, the program runs twice. The first process imports the application, and from then on
only starts a child, and starts it again after each change to a file. If that first process ran
jobs, it would keep their locks, and the developer's edits to a job would never take effect.
"""

import asyncio
import logging
import os
import signal
import sys

from quorate.recipes.jobs.shutdown import GracefulShutdown

log = logging.getLogger("quorate")

STARTUP_S = 1.0
"""How long a process that may become a watcher waits before it starts any job."""
POLL_S = 0.25

_CHILD_VARIABLES = "WERKZEUG_RUN_MAIN", "RUN_MAIN"
_RELOADERS = "werkzeug._reloader", "django.utils.autoreload"


def may_become_watcher() -> bool:
    """Whether this process can be a development server that has not started its child yet."""
    if any(os.environ.get(name) == "true" for name in _CHILD_VARIABLES):
        return False
    if "gunicorn" in sys.modules or "uwsgi" in sys.modules:
        return False
    return "werkzeug" in sys.modules or any(word.startswith("runserver") for word in sys.argv)


async def run_unless_watcher(shutdown: GracefulShutdown) -> None:
    """Run the jobs, but leave them to the child if this process turns out to run a reloader."""

    async def stop_in_watcher() -> None:
        waited_s = 0.0
        while not _is_watcher():
            await asyncio.sleep(delay_s := max(POLL_S, waited_s / 10))
            waited_s += delay_s
        log.info("not starting jobs in the autoreloader process; they run in the server")
        shutdown.stop()

    # Wait before the first run, because a thread that has started cannot be stopped by force. The
    # check goes on, ever less often, for a program that takes longer to reach its reloader.
    detection = asyncio.create_task(stop_in_watcher())
    try:
        await asyncio.wait({detection}, timeout=STARTUP_S)
        if not detection.done():
            await shutdown.run()
    finally:
        detection.cancel()


def _is_watcher() -> bool:
    """Return whether a reloader has started in this process."""
    # Both frameworks set their variable only in the child, and `app.run(debug=True)` decides to
    # reload after the module has called `client.start()`. Both reloaders begin by handling SIGTERM.
    return getattr(signal.getsignal(signal.SIGTERM), "__module__", None) in _RELOADERS
