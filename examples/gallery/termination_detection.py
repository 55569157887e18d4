"""Has a distributed computation ended? What this means if messages arrive at once, and if they take
time; and an algorithm for a ring: Dijkstra, Feijen and van Gasteren, EWD 840.
"""

from itertools import product

from quorate.workbench.spec import Map, Spec, States, action, always, every_step, leads_to, refines


def subsets(n: int) -> list[frozenset[int]]:
    return [frozenset(i for i in range(n) if bits >> i & 1) for bits in range(1 << n)]


class Synchronous(Spec):
    n: int = 7
    active: frozenset[int] = frozenset()
    detected: bool = False

    def initial(self) -> States:
        for active in subsets(self.n):
            for detected in {False, not active}:
                yield self.replace(active=active, detected=detected)

    def nodes(self) -> range:
        return range(self.n)

    @action(i=nodes)
    def stop(self, i: int) -> States:
        if i in self.active:
            after = self.replace(active=self.active - {i})
            yield after
            if not self.detected and not after.active:
                yield after.replace(detected=True)

    @action(i=nodes, j=nodes)
    def wake(self, i: int, j: int) -> States:
        if i in self.active:
            return self.replace(active=self.active | {j})

    @action(fair=True)
    def detect(self) -> States:
        if not self.active:
            return self.replace(detected=True)

    @always
    def right(self) -> bool:
        return not self.detected or not self.active

    is_detected = leads_to(lambda self: not self.active, lambda self: self.detected)
    the_end_is_final = every_step(lambda self, after: bool(self.active) or not after.active)


class Asynchronous(Spec):
    n: int = 4
    active: frozenset[int] = frozenset()
    pending: Map[int, int] = Map()
    detected: bool = False

    def initial(self) -> States:
        idle = Map.fromkeys(self.nodes(), 0)
        for active in subsets(self.n):
            for detected in {False, not active}:
                yield self.replace(active=active, pending=idle, detected=detected)

    def within(self) -> bool:
        return all(self.pending[i] <= 3 for i in self.nodes())

    def nodes(self) -> range:
        return range(self.n)

    def is_over(self) -> bool:
        return not self.active and not any(self.pending[i] for i in self.nodes())

    @action(i=nodes)
    def stop(self, i: int) -> States:
        if i in self.active:
            after = self.replace(active=self.active - {i})
            yield after
            if not self.detected and after.is_over():
                yield after.replace(detected=True)

    @action(i=nodes, j=nodes)
    def send(self, i: int, j: int) -> States:
        if i in self.active:
            return self.replace(pending=self.pending.put(j, self.pending[j] + 1))

    @action(i=nodes)
    def receive(self, i: int) -> States:
        if self.pending[i]:
            pending = self.pending.put(i, self.pending[i] - 1)
            return self.replace(active=self.active | {i}, pending=pending)

    @action(fair=True)
    def detect(self) -> States:
        if self.is_over():
            return self.replace(detected=True)

    @always
    def right(self) -> bool:
        return not self.detected or self.is_over()

    is_detected = leads_to(is_over, lambda self: self.detected)


class Ring(Spec):
    """A token goes round until it finds all nodes idle, and none has woken another behind it."""

    n: int = 3
    active: frozenset[int] = frozenset()
    black: frozenset[int] = frozenset()
    token: int = 0
    token_black: bool = True

    def initial(self) -> States:
        every = subsets(self.n)
        for active, black, token in product(every, every, self.nodes()):
            yield self.replace(active=active, black=black, token=token)

    def nodes(self) -> range:
        return range(self.n)

    @action(fair=True)
    def move_token(self) -> States:
        i = self.token
        white = self.replace(black=self.black - {i})
        if i == 0 and (self.token_black or 0 in self.black):
            return white.replace(token=self.n - 1, token_black=False)
        if i > 0 and (i not in self.active or i in self.black or self.token_black):
            return white.replace(token=i - 1, token_black=self.token_black or i in self.black)

    @action(i=nodes, j=nodes)
    def wake(self, i: int, j: int) -> States:
        if i in self.active and i != j:
            black = self.black | {i} if j > i else self.black
            return self.replace(active=self.active | {j}, black=black)

    @action(i=nodes)
    def stop(self, i: int) -> States:
        if i in self.active:
            return self.replace(active=self.active - {i})

    def is_detected(self) -> bool:
        return self.token == 0 and not self.token_black and not {0} & (self.black | self.active)

    @always
    def right(self) -> bool:
        return not self.is_detected() or not self.active

    every_end_is_detected = leads_to(lambda self: not self.active, is_detected)

    @refines(lambda self: Synchronous(n=self.n))
    def implements_synchronous(self) -> Synchronous:
        return Synchronous(n=self.n, active=self.active, detected=self.is_detected())
