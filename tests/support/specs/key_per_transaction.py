"""The obvious design, which is wrong: one key for each transaction, first writer wins.

The coordinator sets the key from nothing to "commit"; recovery sets it from nothing to "abort".
The key is deleted once no database lists a prepared branch. `--set forgets=…` says which
decisions are deleted: "all", "commits" or "none".

With "all", one database commits and the other rolls back. With "commits", a caller is told that a
committed transaction was aborted. "none" is correct, but fills the store. The design that
Quorate uses is in decision_counters.py.
"""

from quorate.workbench.spec import Map, Spec, States, action, always

DBS = ("pg", "maria")


class KeyPerTransaction(Spec):
    """One transaction, its coordinator, recovery, and the collector that forgets."""

    allows_deadlock = True

    forgets: str = "all"
    key: str = ""
    branch: Map[str, str] = Map.fromkeys(DBS, "active")
    knows: str = ""  # the coordinator
    saw: frozenset[str] = frozenset()  # recovery: where it saw the branch prepared
    verdict: str = ""  # recovery
    clean: frozenset[str] = frozenset()  # the collector: where it saw nothing prepared

    def finish(self, db: str, how: str) -> Map[str, str]:
        return self.branch.put(db, how) if self.branch[db] == "prepared" else self.branch

    @action(db=DBS)
    def prepare(self, db: str) -> States:
        if self.branch[db] == "active":
            return self.replace(branch=self.branch.put(db, "prepared"))

    @action
    def decide(self) -> States:
        if not self.knows and "active" not in self.branch.values():
            return self.replace(key=self.key or "commit", knows=self.key or "commit")

    @action
    def decide_but_lose_the_response(self) -> States:
        if not self.knows and "active" not in self.branch.values():
            return self.replace(key=self.key or "commit")

    @action
    def ask_again(self) -> States:
        """What a coordinator does after OutcomeUnknown: abort, unless it is decided."""
        if not self.knows and "active" not in self.branch.values():
            return self.replace(key=self.key or "abort", knows=self.key or "abort")

    @action(db=DBS)
    def coordinator_finishes(self, db: str) -> States:
        if self.knows:
            return self.replace(branch=self.finish(db, self.knows))

    @action(db=DBS)
    def recovery_lists(self, db: str) -> States:
        if self.branch[db] == "prepared" and not self.verdict:
            return self.replace(saw=self.saw | {db})

    @action
    def recovery_decides(self) -> States:
        if self.saw and not self.verdict:
            return self.replace(key=self.key or "abort", verdict=self.key or "abort")

    @action(db=DBS)
    def recovery_finishes(self, db: str) -> States:
        if self.verdict and db in self.saw:
            saw = self.saw - {db}
            verdict = self.verdict if saw else ""
            return self.replace(branch=self.finish(db, self.verdict), saw=saw, verdict=verdict)

    @action(db=DBS)
    def collector_lists(self, db: str) -> States:
        wanted = {"all": ("commit", "abort"), "commits": ("commit",), "none": ()}[self.forgets]
        if self.key in wanted and self.branch[db] != "prepared":
            return self.replace(clean=self.clean | {db})

    @action
    def collector_forgets(self) -> States:
        if len(self.clean) == len(DBS):
            return self.replace(key="", clean=frozenset())

    @always
    def all_or_nothing(self) -> bool:
        return not {"commit", "abort"} <= set(self.branch.values())

    @always
    def the_caller_is_told_the_truth(self) -> bool:
        return not self.knows or {self.knows, *self.branch.values()} <= {self.knows, "prepared"}
