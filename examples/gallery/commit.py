"""What it means to commit a transaction, without any messages: Gray and Lamport, Consensus on
Transaction Commit, 2006, section 2.
"""

from quorate.workbench.spec import Map, Spec, States, action, always


class Commit(Spec):
    allows_deadlock = True
    participants: int = 3
    states: Map[int, str] = Map()

    def initial(self) -> States:
        return [self.replace(states=Map.fromkeys(self.everybody(), "working"))]

    def everybody(self) -> range:
        return range(self.participants)

    @action(p=everybody)
    def prepare(self, p: int) -> States:
        if self.states[p] == "working":
            return self.replace(states=self.states.put(p, "prepared"))

    @action(p=everybody)
    def decide(self, p: int) -> States:
        others = set(self.states.values())
        if self.states[p] == "prepared" and others <= {"prepared", "committed"}:
            yield self.replace(states=self.states.put(p, "committed"))
        if self.states[p] in ("working", "prepared") and "committed" not in others:
            yield self.replace(states=self.states.put(p, "aborted"))

    @always
    def consistent(self) -> bool:
        return not {"committed", "aborted"} <= set(self.states.values())
