"""Reports the result of an isolation check as text."""

from __future__ import annotations

from collections.abc import Iterable

from quorate.properties.history.isolation.checker import IsolationResult
from quorate.properties.history.report import wrapped

SHOWN_MAX = 5

COMMON_NAMES = {
    "G0": "write cycle",
    "G1a": "aborted read",
    "G1b": "intermediate read",
    "G1c": "circular information flow",
    "G-single-item": "read skew",
    "G-nonadjacent-item": "long fork",
    "G2-item": "write skew",
}
"""Other names in the literature."""


def report_isolation(result: IsolationResult, width: int = 80, most: int | None = SHOWN_MAX) -> str:
    """Explain the result of `check_transactions`, as `quorate check-history` does.

    Args:
        result: The result to explain.
        width: The most columns of a line, unless a single word is longer.
        most: How many anomalies to show; None for all.

    Returns:
        The verdict and the anomalies, in several lines.
    """
    return wrapped(_lines(result, most), width, 8)


def _lines(result: IsolationResult, most: int | None) -> Iterable[str]:
    count = f"{result.transactions:,} transactions"
    yield f"{result.model}, {result.level}: {result.verdict}; {count}"
    if result.reason:
        yield f"unknown, because {result.reason}"
    if result.verdict == "holds":
        yield f"checked: {'; '.join(result.checked)}"
        if result.not_checked:
            yield f"not checked at this level: {'; '.join(result.not_checked)}"
    for anomaly in result.anomalies[:most]:
        base = anomaly.name.removesuffix("-process").removesuffix("-realtime")
        yield ""
        yield anomaly.name + (f" ({COMMON_NAMES[base]})" if base in COMMON_NAMES else "")
        for number, each in enumerate(anomaly.transactions, start=1):
            yield f"    T{number}  {each}"
        yield from (f"    {why}" for why in anomaly.why)
    if most is not None and len(result.anomalies) > most:
        yield ""
        yield f"… {len(result.anomalies) - most:,} more; --all shows them"
