"""Threads that read a counter and write it back plus one lose updates, unless they take a lock.

After increment.rs and increment_lock.rs in Stateright.
"""

from quorate.workbench.spec import Map, Spec, States, action, always


class Increment(Spec):
    allows_deadlock = True
    threads: int = 2
    counter: int = 0
    read: Map[int, int] = Map()
    wrote: frozenset[int] = frozenset()

    def every_thread(self) -> range:
        return range(self.threads)

    @action(i=every_thread)
    def load(self, i: int) -> States:
        if i not in self.read:
            return self.replace(read=self.read.put(i, self.counter))

    @action(i=every_thread)
    def store(self, i: int) -> States:
        if i in self.read and i not in self.wrote:
            return self.replace(counter=self.read[i] + 1, wrote=self.wrote | {i})

    @always
    def every_increment_counts(self) -> bool:
        return len(self.wrote) == self.counter
