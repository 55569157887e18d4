"""A memory that processes read and write, one request at a time: Lamport, Specifying Systems,
chapter 5.
"""

from itertools import product
from typing import Any

from quorate.workbench.spec import Map, Spec, States, action, always

PROCESSES = ("p1", "p2")
ADDRESSES = ("a1", "a2", "a3")
VALUES = ("v1", "v2")
REQUESTS = (
    *(("read", a, "") for a in ADDRESSES),
    *(("write", a, v) for a in ADDRESSES for v in VALUES),
)


class Memory(Spec):
    memory: Map[str, str] = Map()
    doing: Map[str, str] = Map.fromkeys(PROCESSES, "ready")
    buffer: Map[str, Any] = Map.fromkeys(PROCESSES, None)
    seen: tuple[str, object] = ("p1", None)  # on the interface

    def initial(self) -> States:
        for values in product(VALUES, repeat=len(ADDRESSES)):
            yield self.replace(memory=Map(zip(ADDRESSES, values, strict=True)))

    @action(p=PROCESSES, request=REQUESTS)
    def ask(self, p: str, request: tuple[str, str, str]) -> States:
        if self.doing[p] == "ready":
            buffer = self.buffer.put(p, request)
            doing = self.doing.put(p, "busy")
            return self.replace(seen=(p, request), buffer=buffer, doing=doing)

    @action(p=PROCESSES)
    def do(self, p: str) -> States:
        if self.doing[p] == "busy":
            what, address, value = self.buffer[p]
            done = self.replace(doing=self.doing.put(p, "done"))
            if what == "write":
                memory = self.memory.put(address, value)
                return done.replace(memory=memory, buffer=self.buffer.put(p, None))
            return done.replace(buffer=self.buffer.put(p, self.memory[address]))

    @action(p=PROCESSES)
    def answer(self, p: str) -> States:
        if self.doing[p] == "done":
            return self.replace(seen=(p, self.buffer[p]), doing=self.doing.put(p, "ready"))

    @always
    def every_address_has_a_value(self) -> bool:
        return all(self.memory[address] in VALUES for address in ADDRESSES)
