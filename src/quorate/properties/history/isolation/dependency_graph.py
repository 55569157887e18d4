"""The graph of which transactions must have come before others, and its cycles."""

from __future__ import annotations

import heapq
import math
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from quorate.properties.history.isolation.transactions import Transaction
from quorate.properties.history.values import format_value

WW = "ww"
WR = "wr"
RW = "rw"
PROCESS = "process"
REALTIME = "realtime"
STARTS_MAX = 64
"""The most transactions of a component from which to search for its simplest cycle."""


class Edge(NamedTuple):
    """`before` precedes `after`, for a reason of this kind.

    It wrote what `after` overwrote (ww) or read (wr), or it read what `after` overwrote (rw). Or it
    ended before `after` began, in the same process (process) or in any (realtime).
    """

    before: int
    after: int
    kind: str
    key: Any = None
    old: Any = None
    new: Any = None

    @property
    def why(self) -> str:
        """The reason, for people."""
        if self.kind == WW:
            return (
                f"{format_value(self.old)} came before {format_value(self.new)} in "
                f"{format_value(self.key)}"
            )
        if self.kind in (WR, RW):
            seen = "was read" if self.kind == WR else "was not read yet"
            return f"{format_value(self.new)} in {format_value(self.key)} {seen}"
        where = ", in the same process" if self.kind == PROCESS else ""
        return f"it ended before the other began{where}"


class Graph:
    """The edges between transactions, by their numbers."""

    def __init__(self) -> None:
        self.edges: dict[tuple[int, int, str], Edge] = {}

    def add(self, edge: Edge) -> None:
        """Add an edge, unless it leads from a transaction to itself."""
        if edge.before != edge.after:
            self.edges.setdefault(edge[:3], edge)

    def cycles(self, kinds: Iterable[str], apart: bool = False) -> Iterator[list[Edge]]:
        """A cycle of edges of these kinds for each strongly connected component.

        It has the fewest rw edges found. `apart`: no rw edge may follow another one.
        """
        kinds = frozenset(kinds)
        follow: dict[int, list[tuple[int, Edge]]] = {}
        for edge in self.edges.values():
            if edge.kind not in kinds:
                continue
            # A node is a transaction; if `apart`, twice its number, and 1 more after an rw edge.
            if not apart:
                follow.setdefault(edge.before, []).append((edge.after, edge))
            elif edge.kind == RW:
                follow.setdefault(2 * edge.before, []).append((2 * edge.after + 1, edge))
            else:
                for node in (2 * edge.before, 2 * edge.before + 1):
                    follow.setdefault(node, []).append((2 * edge.after, edge))
        for component in components(follow):
            # Each cycle goes back somewhere; the simplest one usually goes back furthest.
            back = {
                node: min(after for after, _ in follow[node] if after in component) - node
                for node in component
            }
            starts = sorted((far, node) for node, far in back.items() if far < 0)
            best: list[Edge] = []
            for _, start in starts[:STARTS_MAX]:
                best = _shortest(follow, start, component, best)
            first = min(range(len(best)), key=lambda at: best[at].before)
            yield best[first:] + best[:first]


def _weight(cycle: Sequence[Edge]) -> tuple[int, int]:
    return sum(edge.kind == RW for edge in cycle), len(cycle)


def _shortest(
    follow: dict[int, list[tuple[int, Edge]]],
    start: int,
    within: frozenset[int],
    known: list[Edge],
) -> list[Edge]:
    """The lowest-weight cycle through a node of a component (Dijkstra).

    Returns the `known` cycle if its weight is no higher.
    """
    limit = _weight(known) if known else (math.inf, 0)
    parents: dict[int, tuple[int, Edge]] = {}
    best = {start: (0, 0)}
    heap = [((0, 0), start)]
    while start not in parents or heap[0][1] != start:
        weight, node = heapq.heappop(heap)
        if weight >= limit:
            return known
        if weight > best[node]:
            continue
        for after, edge in follow[node]:
            total = weight[0] + (edge.kind == RW), weight[1] + 1
            if after in within and (after not in parents or total < best[after]):
                best[after] = total
                parents[after] = (node, edge)
                heapq.heappush(heap, (total, after))
    cycle: deque[Edge] = deque()
    node = start
    while not cycle or node != start:
        node, edge = parents[node]
        cycle.appendleft(edge)
    return list(cycle) if not known or best[start] < limit else known


def components(follow: dict[int, list[tuple[int, Edge]]]) -> Iterator[frozenset[int]]:
    """The strongly connected components of more than one node (Tarjan, SIAM J. Comput. 1, 1972)."""
    index: dict[int, int] = {}
    low: dict[int, int] = {}
    stack: list[int] = []
    placed: set[int] = set()
    for root in follow:
        if root in index:
            continue
        index[root] = low[root] = len(index)
        stack.append(root)
        path = [(root, iter(follow[root]))]
        while path:
            node, rest = path[-1]
            for after, _ in rest:
                if after not in index:
                    index[after] = low[after] = len(index)
                    stack.append(after)
                    path.append((after, iter(follow.get(after, ()))))
                    break
                if after not in placed:
                    low[node] = min(low[node], index[after])
            else:
                path.pop()
                if path:
                    low[path[-1][0]] = min(low[path[-1][0]], low[node])
                if low[node] == index[node]:
                    at = len(stack) - 1
                    while stack[at] != node:
                        at -= 1
                    component = frozenset(stack[at:])
                    del stack[at:]
                    placed |= component
                    if len(component) > 1:
                        yield component


def precedes(before: Transaction, after: Transaction, kind: str) -> bool:
    """Whether `before` returned before `after` was called; for kind process, in one process."""
    if before.returned is None:
        return False
    if before.process == after.process:
        return before.number < after.number  # it may have returned just at the time of the call
    return kind == REALTIME and before.returned < after.called


def precedence(
    transactions: Iterable[Transaction], kinds: Iterable[str]
) -> Iterator[tuple[Transaction, Transaction]]:
    """Pairs of transactions of which the first returned before the second was called.

    Both are in one process, or in any for the kind realtime. Pairs that follow from others are left
    out.
    """
    if REALTIME not in kinds and PROCESS not in kinds:
        return
    marks = [(t.called, 0, t.number, t) for t in transactions]
    marks += [(t.returned, 1, t.number, t) for t in transactions if t.returned is not None]
    latest: dict[int, Transaction] = {}
    former: dict[Any, Transaction] = {}  # by process: it may return just at the time of the call
    before: dict[int, list[Transaction]] = {}
    for _, ends, _, each in sorted(marks, key=lambda mark: mark[:3]):
        if not ends:
            kind = REALTIME if REALTIME in kinds else PROCESS
            known = {t.number: t for t in (*latest.values(), former.get(each.process, each))}
            before[each.number] = [t for t in known.values() if precedes(t, each, kind)]
            former[each.process] = each
            yield from ((other, each) for other in before[each.number])
        else:
            for other in before.pop(each.number):
                latest.pop(other.number, None)
            latest[each.number] = each
