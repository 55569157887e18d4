"""Two-phase commit without timeouts: Gray and Lamport, Consensus on Transaction Commit, 2006.

After transaction_commit/TwoPhase in tlaplus/Examples, and 2pc.rs in Stateright.
"""

from typing import Any

from quorate.workbench.spec import Map, Spec, States, action, always


class TwoPhase(Spec):
    participants: int = 3
    states: Map[int, str] = Map()
    decision: str = ""
    prepared: frozenset[int] = frozenset()  # as far as the transaction manager knows
    sent: frozenset[Any] = frozenset()  # messages stay, and can be read by anybody at any time

    def initial(self) -> States:
        return [self.replace(states=Map.fromkeys(self.everybody(), "working"))]

    def everybody(self) -> range:
        return range(self.participants)

    @action(p=everybody)
    def prepare(self, p: int) -> States:
        if self.states[p] == "working":
            return self.replace(states=self.states.put(p, "prepared"), sent=self.sent | {p})

    @action(p=everybody)
    def choose_to_abort(self, p: int) -> States:
        if self.states[p] == "working":
            return self.replace(states=self.states.put(p, "aborted"))

    @action(p=everybody)
    def hear_prepared(self, p: int) -> States:
        if not self.decision and p in self.sent:
            return self.replace(prepared=self.prepared | {p})

    @action
    def commit(self) -> States:
        if not self.decision and all(p in self.prepared for p in self.everybody()):
            return self.replace(decision="committed", sent=self.sent | {"committed"})

    @action
    def abort(self) -> States:
        if not self.decision:
            return self.replace(decision="aborted", sent=self.sent | {"aborted"})

    @action(p=everybody, decision=("committed", "aborted"))
    def learn(self, p: int, decision: str) -> States:
        if decision in self.sent:
            return self.replace(states=self.states.put(p, decision))

    @always
    def consistent(self) -> bool:
        return not {"committed", "aborted"} <= set(self.states.values())
