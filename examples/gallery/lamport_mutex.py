"""Mutual exclusion by messages and logical clocks: Lamport, Time, Clocks, and the Ordering of
Events in a Distributed System, 1978.
"""

from typing import Any

from quorate.workbench.spec import Map, Spec, States, action, always

P = (1, 2, 3)
PAIRS = [(p, q) for p in P for q in P if p != q]


class Mutex(Spec):
    most: int = 6
    clock: Map[int, int] = Map.fromkeys(P, 1)
    asked: Map[tuple[int, int], int] = Map(((p, q), 0) for p in P for q in P)  # what p knows of q
    acks: frozenset[tuple[int, int]] = frozenset()
    links: Map[tuple[int, int], tuple[Any, ...]] = Map.fromkeys(PAIRS, ())
    critical: frozenset[int] = frozenset()

    def within(self) -> bool:
        return all(self.clock[p] <= self.most for p in P)

    def broadcast(self, p: int, message: int | str) -> dict[tuple[int, int], tuple[Any, ...]]:
        return {(p, q): (*self.links[p, q], message) for q in P if q != p}

    @action(p=P)
    def request(self, p: int) -> States:
        if not self.asked[p, p]:
            return self.replace(
                asked=self.asked.put((p, p), self.clock[p]),
                links=self.links.update(self.broadcast(p, self.clock[p])),
                acks=self.acks - {(p, q) for q in P} | {(p, p)},
            )

    @action(link=PAIRS)
    def receive(self, link: tuple[int, int]) -> States:
        q, p = link
        if not self.links[link]:
            return None
        message, *rest = self.links[link]
        taken = self.links.put(link, tuple(rest))
        if message == "ack":
            return self.replace(links=taken, acks=self.acks | {(p, q)})
        if message == "release":
            return self.replace(links=taken, asked=self.asked.put((p, q), 0))
        return self.replace(
            links=taken.put((p, q), (*self.links[p, q], "ack")),
            asked=self.asked.put((p, q), message),
            clock=self.clock.put(p, max(message, self.clock[p]) + 1),
        )

    def is_first(self, p: int, q: int) -> bool:
        mine = self.asked[p, p]
        other = self.asked[p, q]
        return not other or (mine, p) < (other, q)

    @action(p=P)
    def enter(self, p: int) -> States:
        if all((p, q) in self.acks and (q == p or self.is_first(p, q)) for q in P):
            return self.replace(critical=self.critical | {p})

    @action(p=P)
    def leave(self, p: int) -> States:
        if p in self.critical:
            return self.replace(
                critical=self.critical - {p},
                links=self.links.update(self.broadcast(p, "release")),
                asked=self.asked.put((p, p), 0),
                acks=self.acks - {(p, q) for q in P},
            )

    @always
    def one_at_a_time(self) -> bool:
        return sum(p in self.critical for p in P) <= 1
