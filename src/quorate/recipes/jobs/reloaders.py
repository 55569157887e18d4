"""Keeps jobs out of the watcher process of Flask's and Django's development servers.

With a reloader, the program runs twice. The first process imports the application, and from then on
only starts a child, and starts it again after each change to a file. If that first process ran
jobs, it would keep their locks, and the developer's edits to a job would never take effect.
"""

import asyncio
import logging
import os
import sys
import traceback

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
        while not _is_watcher():
            await asyncio.sleep(POLL_S)
        log.info("not starting jobs in the autoreloader process; they run in the server")
        shutdown.stop()

    # Wait before the first run, because a thread that has started cannot be stopped by force. The
    # check goes on after that, for a program that takes longer to reach its reloader.
    detection = asyncio.create_task(stop_in_watcher())
    try:
        await asyncio.wait({detection}, timeout=STARTUP_S)
        if not detection.done():
            await shutdown.run()
    finally:
        detection.cancel()


def _is_watcher() -> bool:
    """Whether a thread of this process is running a reloader's child."""
    # Both frameworks set their variable only in the child, and `app.run(debug=True)` decides to
    # reload after the module has called `client.start()`. Only the stack tells a watcher from a
    # server without a reloader.
    return any(
        frame.f_code.co_name == "restart_with_reloader"
        and frame.f_globals.get("__name__") in _RELOADERS
        for top in sys._current_frames().values()
        for frame, _ in traceback.walk_stack(top)
    )
