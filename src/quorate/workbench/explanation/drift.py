"""Says how the clocks of a run drift, and how much drift the protocol assumes."""

from quorate.kernel import At, NodeId, Trace
from quorate.workbench.trace_world import world_of


def describe_drift(trace: Trace) -> str:
    """Say which clocks are slow and which are fast in a run of the checker; "" if none drift."""
    clocks = world_of(trace.header).clocks if trace.header.executor == "check" else None
    if clocks is None or not clocks.drift_ppm:
        return ""

    nodes: dict[int, set[NodeId]] = {}
    for record in trace.records:
        if isinstance(record.event, At):
            paces_ms = [pace for pace in clocks.paces_ms if record.event.at_ms % pace == 0]
            if len(paces_ms) == 1:  # a reading such as 0 ms fits a slow and a fast clock
                nodes.setdefault(paces_ms[0], set()).add(record.node)
    if len(nodes) < len(clocks.paces_ms):
        return ""

    slow, fast = (f"{pace} ms at {' and '.join(sorted(nodes[pace]))}" for pace in clocks.paces_ms)
    actual = (
        f"The clocks actually drift by {_rate(clocks.drift_ppm)}: while {clocks.tick_ms} ms pass, "
        f"they advance by {slow}, but by {fast}."
    )
    if clocks.assumed_ppm is None:
        return actual
    return f"The protocol assumes a drift of at most {_rate(clocks.assumed_ppm)}. {actual}"


def _rate(ppm: int) -> str:
    return f"{ppm / 10_000:g}% ({ppm:,} ppm)"
