"""The consequences of the crashes in a trace: steps that had no effect, and nodes that stop."""

from collections import Counter

from quorate.kernel import Crash, NodeId, Record


def unheard_steps(records: tuple[Record, ...]) -> set[int]:
    """Return the indices of the steps whose sends and outputs were lost in a crash of the node."""
    silent: set[int] = set()
    pending: Counter[NodeId] = Counter()
    for index in range(len(records) - 1, -1, -1):
        node = records[index].node
        event = records[index].event
        if isinstance(event, Crash):
            pending[node] = event.unheard
        elif pending[node]:
            pending[node] -= 1
            silent.add(index)
    return silent


def final_crashes(records: tuple[Record, ...]) -> set[int]:
    """Return the indices of the crashes after which the node never restarts."""
    last = {record.node: index for index, record in enumerate(records)}
    return {index for index in last.values() if isinstance(records[index].event, Crash)}
