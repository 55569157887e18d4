"""Five philosophers share five forks, hand over dirty ones and keep clean ones until they have
eaten: Chandy and Misra, The Drinking Philosophers Problem, 1984.
"""

from quorate.workbench.spec import Map, Spec, States, action, always, leads_to

N = 5


class Philosophers(Spec):
    forks: Map[int, tuple[int, bool]] = Map(  # who has the fork, and whether it is clean
        (fork, (0 if fork == 1 else fork, False)) for fork in range(N)
    )
    hungry: Map[int, bool] = Map.fromkeys(range(N), True)
    doing: Map[int, str] = Map.fromkeys(range(N), "loop")

    @action(p=range(N), fair=True)
    def advance(self, p: int) -> States:
        left = p
        right = (p + 1) % N
        if self.doing[p] == "think":
            return self.replace(hungry=self.hungry.put(p, True), doing=self.doing.put(p, "loop"))
        if self.doing[p] == "eat":
            dirty = {fork: (self.forks[fork][0], False) for fork in (left, right)}
            return self.replace(
                forks=self.forks.update(dirty),
                hungry=self.hungry.put(p, False),
                doing=self.doing.put(p, "loop"),
            )
        forks = self.forks
        if forks[left] == (p, False):
            forks = forks.put(left, ((p - 1) % N, True))
        elif forks[right] == (p, False):
            forks = forks.put(right, (right, True))
        eats = self.forks[left] == self.forks[right] == (p, True)
        then = "think" if not self.hungry[p] else "eat" if eats else "loop"
        return self.replace(forks=forks, doing=self.doing.put(p, then))

    @always
    def neighbours_do_not_eat_together(self) -> bool:
        return not any(self.doing[p] == self.doing[(p + 1) % N] == "eat" for p in range(N))

    first_one_eats = leads_to(lambda self: self.hungry[0], lambda self: not self.hungry[0])
