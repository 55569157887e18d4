"""Pictures of measurements. The same figures give the same bytes."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from quorate.errors import UsageError


def check_can_plot(path: Path | None) -> Path | None:
    """The callback of an option --plot. Without matplotlib, it raises UsageError before the
    measurement has begun."""
    if path is not None and find_spec("matplotlib") is None:
        raise UsageError("--plot requires matplotlib; run: pip install 'quorate[lab]'")
    return path


@contextmanager
def log_log(path: Path, across: str, up: str) -> Iterator[Any]:
    """Axes to draw on, both logarithmic and with these labels; see `picture`."""
    with picture(path, (7, 5)) as figure:
        axes = figure.add_subplot(xscale="log", yscale="log")
        yield axes
        axes.set_xlabel(across)
        axes.set_ylabel(up)
        axes.grid(alpha=0.3)
        axes.legend()


@contextmanager
def picture(path: Path, inches: tuple[float, float]) -> Iterator[Any]:
    """A figure to draw on, which is then written, in the format of its name."""
    import matplotlib as mpl
    from matplotlib.figure import Figure

    figure = Figure(figsize=inches, layout="constrained")
    yield figure
    with mpl.rc_context({"svg.hashsalt": "quorate", "svg.fonttype": "none"}):
        figure.savefig(path, metadata={"Date": None} if path.suffix == ".svg" else None)
