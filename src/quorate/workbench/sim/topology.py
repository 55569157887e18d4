"""Networks that are graphs: which nodes are linked, and the shortest routes between them.

Source: the lecture, "The network"; Dally and Towles, Principles and Practices of Interconnection
Networks, 2004, chapters 3 and 5 (torus and hypercube) and 14 (deadlock).
"""

import math
from collections.abc import Callable, Iterable, Sequence

from quorate.errors import UsageError
from quorate.kernel import NodeId

FULL = "full"
Edge = tuple[int, int]


def _star(count: int) -> Iterable[Edge]:
    return ((0, node) for node in range(1, count))


def _line(count: int) -> Iterable[Edge]:
    return ((node, node + 1) for node in range(count - 1))


def _ring(count: int) -> Iterable[Edge]:
    return ((node, (node + 1) % count) for node in range(count))


def _tree(count: int) -> Iterable[Edge]:
    return (((node - 1) // 2, node) for node in range(1, count))


def _hypercube(count: int) -> Iterable[Edge]:
    if count & (count - 1):
        raise UsageError(f"topology=hypercube requires 2, 4, 8, … nodes, got {count}")
    bits = range(count.bit_length() - 1)
    return ((node, node ^ 1 << bit) for node in range(count) for bit in bits)


def _torus(count: int) -> Iterable[Edge]:
    rows = next(divisor for divisor in range(math.isqrt(count), 0, -1) if count % divisor == 0)
    if rows == 1 and count > 3:
        raise UsageError(
            f"topology=torus requires a number of nodes that is not prime, got {count}: use "
            "topology=ring"
        )
    columns = count // rows
    for node in range(count):
        row, column = divmod(node, columns)
        yield node, row * columns + (column + 1) % columns
        yield node, (row + 1) % rows * columns + column


GRAPHS: dict[str, Callable[[int], Iterable[Edge]]] = {
    "star": _star,
    "line": _line,
    "ring": _ring,
    "tree": _tree,
    "hypercube": _hypercube,
    "torus": _torus,
}


def is_topology(name: str) -> bool:
    """Return whether `name` names a graph or lists links, as in n1-n2,n2-n3."""
    return name in GRAPHS or name == FULL or all(_ends(link) for link in name.split(","))


def neighbours(topology: str, names: Sequence[NodeId]) -> tuple[tuple[int, ...], ...]:
    """Return the sorted indices of the neighbours of each node.

    Raises UsageError for a graph that these nodes cannot form, or that does not connect them.
    """
    count = len(names)
    if topology == FULL:
        return tuple(tuple(b for b in range(count) if b != a) for a in range(count))

    linked: list[set[int]] = [set() for _ in range(count)]
    for a, b in GRAPHS[topology](count) if topology in GRAPHS else _listed(topology, names):
        if a != b:
            linked[a].add(b)
            linked[b].add(a)
    graph = tuple(tuple(sorted(neighbours)) for neighbours in linked)

    unreachable = [names[node] for node, hop in enumerate(_next_hops(graph, 0)) if hop is None]
    if unreachable:
        raise UsageError(
            f"topology must connect all nodes, but {topology} has no route from "
            f"{', '.join(unreachable)} to {names[0]}"
        )
    return graph


def routes(graph: tuple[tuple[int, ...], ...]) -> tuple[tuple[int, ...], ...]:
    """Return the routing table, in which `[to][at]` is the next hop from `at` towards `to`.

    Messages take a shortest route; among several, the next node has the lowest number.
    """
    return tuple(tuple(hop or 0 for hop in _next_hops(graph, to)) for to in range(len(graph)))


def _next_hops(graph: tuple[tuple[int, ...], ...], to: int) -> list[int | None]:
    """Return each node's next hop towards `to`, or None for a node that has no route."""
    distances: list[int | None] = [None] * len(graph)
    distances[to] = 0
    reached = [to]
    for node in reached:
        for other in graph[node]:
            if distances[other] is None:
                distances[other] = (distances[node] or 0) + 1
                reached.append(other)

    def hop(node: int) -> int | None:
        if node == to or distances[node] is None:
            return distances[node]
        return min(graph[node], key=lambda other: (distances[other] or 0, other))

    return [hop(node) for node in range(len(graph))]


def _listed(topology: str, names: Sequence[NodeId]) -> Iterable[Edge]:
    for link in topology.split(","):
        readings = _ends(link)
        a, b = next((ends for ends in readings if {*ends} <= {*names}), readings[0])
        for end in (a, b):
            if end not in names:
                known = ", ".join(names)
                raise UsageError(
                    f"topology must name only the nodes {known}; got {end!r} in {topology}"
                )
        yield names.index(a), names.index(b)


def _ends(link: str) -> list[tuple[str, str]]:
    """Return each way to split a link such as "n1-n2" in two, since names may contain hyphens."""
    parts = link.split("-")
    splits = (("-".join(parts[:at]), "-".join(parts[at:])) for at in range(1, len(parts)))
    return [(a.strip(), b.strip()) for a, b in splits if a.strip() and b.strip()]
