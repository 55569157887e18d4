"""The nodes of a graph find a spanning tree by telling each other their distance to the root."""

from quorate.workbench.spec import Map, Spec, States, action, at_rest

NODES = range(1, 6)
ROOT = 1
FAR = 6
EDGES = ((1, 2), (1, 3), (2, 3), (2, 4), (3, 4), (3, 5), (4, 5))


class SpanningTree(Spec):
    parent: Map[int, int] = Map((node, node) for node in NODES)
    distance: Map[int, int] = Map((node, 0 if node == ROOT else FAR) for node in NODES)

    @action(edge=(*EDGES, *(edge[::-1] for edge in EDGES)))
    def hear(self, edge: tuple[int, int]) -> States:
        node, neighbour = edge
        for distance in range(self.distance[neighbour] + 1, self.distance[node]):
            yield self.replace(
                parent=self.parent.put(node, neighbour),
                distance=self.distance.put(node, distance),
            )

    @at_rest
    def is_a_tree(self) -> bool:
        return all(
            self.distance[node] == self.distance[self.parent[node]] + 1
            for node in NODES
            if node != ROOT
        )
