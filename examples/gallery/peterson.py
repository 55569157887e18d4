"""Mutual exclusion for two processes: Peterson, Myths about the Mutual Exclusion Problem,
1981.
"""

from quorate.workbench.spec import Map, Spec, States, action, always, leads_to


class Peterson(Spec):
    at: Map[int, str] = Map.fromkeys((1, 2), "rest")
    wants: frozenset[int] = frozenset()
    turn: int = 1

    @action(p=(1, 2))
    def start(self, p: int) -> States:
        if self.at[p] == "rest":
            return self.replace(at=self.at.put(p, "ask"))

    @action(p=(1, 2), fair=True)
    def advance(self, p: int) -> States:
        at = self.at
        other = 3 - p
        if at[p] == "ask":
            return self.replace(at=at.put(p, "yield"), wants=self.wants | {p})
        if at[p] == "yield":
            return self.replace(at=at.put(p, "wait"), turn=other)
        if at[p] == "wait" and (other not in self.wants or self.turn == p):
            return self.replace(at=at.put(p, "critical"))
        if at[p] == "critical":
            return self.replace(at=at.put(p, "leave"))
        if at[p] == "leave":
            return self.replace(at=at.put(p, "rest"), wants=self.wants - {p})

    @always
    def one_at_a_time(self) -> bool:
        return not self.at[1] == self.at[2] == "critical"

    no_starvation = leads_to(
        lambda self: self.at[1] == "ask", lambda self: self.at[1] == "critical"
    )
