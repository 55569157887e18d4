"""Plots of measurements. The same data always produces the same file."""

import io
from collections.abc import Iterator
from contextlib import contextmanager
from importlib.util import find_spec
from pathlib import Path
from typing import Any

lazy import matplotlib as mpl
lazy from matplotlib.figure import Figure

from quorate._platform.files import write_output
from quorate._util.parameters import Option
from quorate.errors import UsageError


def plot_option(summary: str) -> Any:
    """Declare `--plot`. Without matplotlib, it fails before a long measurement begins."""

    def check(path: Path | None) -> Path | None:
        if path is not None and find_spec("matplotlib") is None:
            raise UsageError("--plot requires matplotlib; run: pip install 'quorate[lab]'")
        return path

    return Option(metavar="FILE", help=f"{summary}, as .svg, .png or .pdf.", callback=check)


@contextmanager
def log_log(path: Path, x_label: str, y_label: str) -> Iterator[Any]:
    """Yield logarithmic axes with the given labels, and then save the plot to `path`."""
    with picture(path, (7, 5)) as figure:
        axes = figure.add_subplot(xscale="log", yscale="log")
        yield axes
        axes.set_xlabel(x_label)
        axes.set_ylabel(y_label)
        axes.grid(alpha=0.3)
        axes.legend()


@contextmanager
def picture(path: Path, inches: tuple[float, float]) -> Iterator[Any]:
    """Yield a figure to draw on, and then save it in the format that `path`'s suffix names."""
    figure = Figure(figsize=inches, layout="constrained")
    yield figure
    content, metadata = io.BytesIO(), {"Date": None} if path.suffix == ".svg" else None
    with mpl.rc_context({"svg.hashsalt": "quorate", "svg.fonttype": "none"}):
        figure.savefig(content, format=path.suffix[1:] or None, metadata=metadata)
    write_output(path, content.getvalue())
