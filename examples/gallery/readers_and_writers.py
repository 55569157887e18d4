"""Readers share access, a writer has it alone, and all wait in one queue: Courtois, Heymans and
Parnas, 1971.
"""

from quorate.workbench.spec import Spec, States, action, always

ACTORS = (1, 2, 3)


class ReadersWriters(Spec):
    readers: frozenset[int] = frozenset()
    writers: frozenset[int] = frozenset()
    waiting: tuple[tuple[str, int], ...] = ()

    @action(what=("read", "write"), who=ACTORS)
    def ask(self, what: str, who: int) -> States:
        if (what, who) not in self.waiting:
            return self.replace(waiting=(*self.waiting, (what, who)))

    @action
    def begin(self) -> States:
        if self.waiting and not self.writers:
            (what, who), *rest = self.waiting
            if what == "read":
                return self.replace(readers=self.readers | {who}, waiting=tuple(rest))
            if not self.readers:
                return self.replace(writers=self.writers | {who}, waiting=tuple(rest))

    @action(who=ACTORS)
    def end(self, who: int) -> States:
        if who in self.readers:
            return self.replace(readers=self.readers - {who})
        if who in self.writers:
            return self.replace(writers=self.writers - {who})

    @always
    def a_writer_is_alone(self) -> bool:
        return len(self.writers) + bool(self.readers) <= 1
