"""The smallest initiator on a ring is elected: Chang and Roberts, 1979."""

from itertools import product

from quorate.workbench.spec import Map, Spec, States, action, always

N = 3


class ChangRoberts(Spec):
    allows_deadlock = True
    initiates: tuple[bool, ...] = ()
    begun: frozenset[int] = frozenset()
    status: Map[int, str] = Map()
    inbox: frozenset[tuple[int, int]] = frozenset()  # receiver, and the identity that is passed on

    def initial(self) -> States:
        for initiates in product((False, True), repeat=N):
            status = Map((i, "candidate" if initiates[i] else "lost") for i in range(N))
            yield self.replace(initiates=initiates, status=status)

    @action(i=range(N))
    def begin(self, i: int) -> States:
        if i not in self.begun:
            sent = {((i + 1) % N, i)} if self.initiates[i] else set()
            return self.replace(begun=self.begun | {i}, inbox=self.inbox | sent)

    @action(i=range(N), who=range(N))
    def receive(self, i: int, who: int) -> States:
        if i not in self.begun or (i, who) not in self.inbox:
            return None
        taken = self.inbox - {(i, who)}
        passed = {((i + 1) % N, who)}
        if self.status[i] == "lost" or who < i:
            return self.replace(status=self.status.put(i, "lost"), inbox=taken | passed)
        won = self.status.put(i, "won") if who == i else self.status
        return self.replace(status=won, inbox=taken)

    @always
    def only_the_smallest_wins(self) -> bool:
        winners = [i for i in range(N) if self.status[i] == "won"]
        return winners in ([], [self.initiates.index(True)] if any(self.initiates) else [])
