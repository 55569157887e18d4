"""The line that shows the progress of `quorate check`."""

import time

from quorate._platform.process_info import resident_bytes
from quorate._util import progress_display
from quorate.workbench.modelcheck.search import Progress


def progress_on(tick: progress_display.Ticker) -> Progress:
    """Return a function that shows the progress of a search."""
    began = time.monotonic()

    def progress(distinct: int, transitions: int, depth: int, frontier: int) -> None:
        rate = transitions / (time.monotonic() - began + 1e-9)
        tick.show(
            f"{distinct:,} states, {rate:,.0f} transitions/s, depth {depth} with {frontier:,}, "
            f"{resident_bytes() / 1e6:,.0f} MB"
        )

    return progress
