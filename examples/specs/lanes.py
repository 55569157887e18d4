"""The protocol of `quorate.sql.Coordinator`: two-phase commit, decided in a replicated store.

A lane is a counter in the store that one coordinator advances. Transaction n of a lane is committed
if and only if the counter reaches n. Recovery aborts a transaction by closing its lane. No step of
the coordinator is fair, so it may pause or die anywhere. Its requests may arrive very late.

    quorate check examples/specs/lanes.py
    quorate check examples/specs/lanes.py --mutants
    quorate check examples/specs/lanes.py --set transactions=2 --set agents=2

The model leaves out commits in one phase, idempotency keys and `resolve(adopt=True)`.
key_per_transaction.py shows why the obvious design does not work.
"""

from typing import Any

from quorate.workbench.spec import Map, Spec, States, action, always, leads_to, mutant, sometimes

DBS = ("pg", "maria")
GONE = (-1, True)  # a lane is (counter, is_closed)
IDLE: tuple[Any, ...] = ("idle",)


def numbers(s: "Lanes") -> range:
    return range(1, s.transactions + 1)


def each_agent(s: "Lanes") -> range:
    return range(s.agents)


class Lanes(Spec):
    """One lane, its coordinator, two databases, recovery, and the collector that forgets."""

    transactions: int = 1  # 1 or 2
    agents: int = 1  # processes that run recovery: 1 or 2
    restores: bool = True  # the store may be restored from a backup
    hides: bool = False  # MariaDB may answer OK, and hide the branch until it restarts

    # The store. A restore replaces it by an older copy, which has another store number.
    lane: tuple[int, bool] = (0, False)
    backup: tuple[int, bool] | None = None
    is_restored: bool = False
    # The databases. A branch writes n into its lane's receipt row; that shows once it commits.
    branch: Map[tuple[int, str], str] = Map.fromkeys(
        [(n, db) for n in (1, 2) for db in DBS], "active"
    )
    receipt: Map[str, int] = Map.fromkeys(DBS, 0)
    attached: frozenset[int] = frozenset()  # MariaDB lets only the owner finish these
    sent: frozenset[tuple[int, str]] = (
        frozenset()
    )  # requests on their way, which may arrive very late
    hidden: frozenset[int] = frozenset()
    # The coordinator.
    n: int = 1
    at: str = "voting"
    asked: frozenset[str] = frozenset()
    told: Map[int, str] = Map.fromkeys((1, 2), "")
    # Recovery agents, and the collector.
    agent: Map[int, tuple[Any, ...]] = Map.fromkeys((0, 1), IDLE)
    collector: tuple[Any, ...] = IDLE
    is_forgotten: bool = False

    # The guards. Each has a mutant below that lacks it.

    def is_foreign(self) -> bool:
        """Whether the store's number differs from that in the names of the branches."""
        return self.is_restored

    def has_votes(self, votes: list[bool]) -> bool:
        return all(votes)

    def lane_accepts(self, n: int) -> bool:
        return self.lane == (n - 1, False)

    def store_refuses_decision(self) -> bool:
        return self.is_foreign()

    def without_answer(self) -> "Lanes":
        return self.replace(at="unsure")

    def without_lane(self) -> "Lanes":
        return self.replace(at="forgotten")

    def closed_by_coordinator(self) -> tuple[int, bool]:
        return self.lane[0], True

    def coordinator_distrusts_store(self) -> bool:
        return self.is_foreign()

    def store_confirms_commit(self) -> bool:
        return self.lane[0] >= self.n and not self.is_foreign()

    def may_reuse_lane(self) -> bool:
        return self.at == "commit"

    def agent_may_abort(self) -> bool:
        return self.lane[1]

    def is_unchanged(self, count: int) -> bool:
        return self.lane == (count, False)

    def agent_distrusts_store(self) -> bool:
        return self.is_foreign()

    def with_owner_killed(self, a: int, n: int) -> "Lanes":
        return self.replace(attached=self.attached - {n})

    def closed_by_collector(self) -> tuple[int, bool]:
        return self.lane[0], True

    def is_done(self, db: str, count: int) -> bool:
        return self.receipt[db] >= count

    def may_forget(self, done: frozenset[str]) -> bool:
        return len(done) == len(DBS)

    # Helpers

    def is_listed(self, n: int, db: str) -> bool:
        return self.branch[n, db] == "prepared" and not (db == "maria" and n in self.hidden)

    def finished(self, n: int, db: str, how: str) -> "Lanes":
        if not self.is_listed(n, db):
            return self  # "does not exist"
        receipt = self.receipt.put(db, n) if how == "commit" else self.receipt
        attached = self.attached - {n} if db == "maria" else self.attached
        return self.replace(
            branch=self.branch.put((n, db), how), receipt=receipt, attached=attached
        )

    def tell(self, what: str, at: str) -> "Lanes":
        return self.replace(told=self.told.put(self.n, what), at=at)

    # The world

    @action
    def back_up(self) -> States:
        if self.restores and not self.backup:
            return self.replace(backup=self.lane)

    @action
    def restore(self) -> States:
        if self.backup and not self.is_restored:
            return self.replace(lane=self.backup, is_restored=True)

    @action(n=numbers, db=DBS)
    def prepare_arrives(self, n: int, db: str) -> States:
        is_locked = any(self.branch[m, db] == "prepared" for m in numbers(self))  # the receipt row
        if (n, db) in self.sent and not is_locked:
            attached = self.attached | {n} if db == "maria" else self.attached
            branch = self.branch.put((n, db), "prepared")
            return self.replace(branch=branch, attached=attached, sent=self.sent - {(n, db)})

    @action(n=numbers)
    def connection_ends(self, n: int) -> States:
        return self.replace(attached=self.attached - {n})

    @action(fair=True)
    def maria_restarts(self) -> States:
        if self.hidden:
            return self.replace(hidden=frozenset(), attached=frozenset())

    @action(n=numbers)
    def decision_arrives(self, n: int) -> States:
        if (n, "store") in self.sent:
            fits = self.lane_accepts(n) and not self.store_refuses_decision()
            at = self.at
            if (self.at, self.n) == ("deciding", n):
                at = "commit" if fits else "unsure"
            lane = (n, False) if fits else self.lane
            told = self.told.put(n, "commit") if at == "commit" != self.at else self.told
            return self.replace(lane=lane, at=at, told=told, sent=self.sent - {(n, "store")})

    # The coordinator

    @action(db=DBS)
    def ask_to_prepare(self, db: str) -> States:
        if self.at == "voting" and db not in self.asked:
            return self.replace(asked=self.asked | {db}, sent=self.sent | {(self.n, db)})

    @action
    def give_up(self) -> States:
        if self.at == "voting":
            return self.tell("abort", "abort")

    @action
    def decide(self) -> States:
        voted = [db in self.asked and (self.n, db) not in self.sent for db in DBS]
        if self.at == "voting" and self.has_votes(voted):
            return self.replace(at="deciding", sent=self.sent | {(self.n, "store")})

    @action
    def no_answer(self) -> States:
        if self.at == "deciding":
            return self.without_answer()

    @action
    def coordinator_closes(self) -> States:
        if self.at == "unsure":
            if self.lane == GONE:
                return self.without_lane()
            if self.lane[0] >= self.n:
                return self.replace(at="won")
            return self.replace(lane=self.closed_by_coordinator(), at="lost")

    @action
    def coordinator_checks_store(self) -> States:
        if self.at in ("won", "lost", "forgotten"):
            if max(self.receipt.values()) >= self.n:  # unless that database does not answer
                yield self.tell("commit", "commit")
            if self.at == "forgotten" or self.coordinator_distrusts_store():
                yield self.tell("unknown", "gone")
            else:
                how = "commit" if self.at == "won" else "abort"
                yield self.tell(how, how)

    @action(db=DBS)
    def coordinator_finishes(self, db: str) -> States:
        if self.at in ("commit", "abort"):
            return self.finished(self.n, db, self.at)

    @action(db=DBS)
    def coordinator_misses_its_branch(self, db: str) -> States:
        """After "does not exist": is it neither prepared nor committed?"""
        if self.at == "commit" and not self.is_listed(self.n, db) and self.receipt[db] < self.n:
            return self.replace(at="worried")

    @action
    def coordinator_raises_alarm(self) -> States:
        if self.at == "worried":
            return self.replace(at="alarm" if self.store_confirms_commit() else "gone")

    @action
    def begin_next(self) -> States:
        if self.may_reuse_lane() and self.n < self.transactions:
            return self.replace(n=self.n + 1, at="voting", asked=frozenset())

    # Recovery

    def go(self, a: int, *to: object) -> "Lanes":
        return self.replace(agent=self.agent.put(a, to))

    @action(a=each_agent, fair=True)
    def agent_lists(self, a: int) -> States:
        if self.agent[a] == IDLE:
            found = [(n, db) for n in numbers(self) for db in DBS if self.is_listed(n, db)]
            for n, db in found:
                yield self.go(a, "read", n, db)

    @action(a=each_agent, fair=True)
    def agent_reads(self, a: int) -> States:
        if self.agent[a][0] == "read":
            _, n, db = self.agent[a]
            count = self.lane[0]
            if count >= n:
                return self.go(a, "check", n, db, "commit")
            if self.agent_may_abort():
                return self.go(a, "check", n, db, "abort")
            return self.go(a, "close", n, db, count)

    @action(a=each_agent, fair=True)
    def agent_closes(self, a: int) -> States:
        if self.agent[a][0] == "close":
            _, n, db, count = self.agent[a]
            if self.is_unchanged(count):
                return self.replace(lane=(count, True)).go(a, "check", n, db, "abort")
            return self.go(a, "read", n, db)

    @action(a=each_agent, fair=True)
    def agent_checks_store(self, a: int) -> States:
        if self.agent[a][0] == "check":
            _, n, db, how = self.agent[a]
            if max(self.receipt.values()) >= n:  # unless that database does not answer
                yield self.go(a, "finish", n, db, "commit")
            if self.agent_distrusts_store():
                yield self.go(a, *IDLE)
            else:
                yield self.go(a, "finish", n, db, how)

    @action(a=each_agent, fair=True)
    def agent_finishes(self, a: int) -> States:
        if self.agent[a][0] == "finish":
            _, n, db, how = self.agent[a]
            if db == "maria" and n in self.attached:  # "does not exist", although it does
                return self.with_owner_killed(a, n)
            return self.finished(n, db, how).go(a, *IDLE)

    @action(a=each_agent)
    def maria_says_ok_and_hides(self, a: int) -> States:
        if self.hides and self.agent[a][0] == "finish" and self.agent[a][2] == "maria":
            n = self.agent[a][1]
            if self.is_listed(n, "maria") and n not in self.attached:
                return self.replace(hidden=self.hidden | {n}).go(a, *IDLE)

    # Forgetting

    @action
    def collector_closes(self) -> States:
        if self.collector == IDLE and self.lane != GONE and not self.is_foreign():
            collector = (self.lane[0], frozenset[str]())
            return self.replace(lane=self.closed_by_collector(), collector=collector)

    @action(db=DBS)
    def collector_sees_receipt(self, db: str) -> States:
        if self.collector != IDLE:
            count, seen = self.collector
            if self.is_done(db, count):
                return self.replace(collector=(count, seen | {db}))

    @action
    def collector_forgets(self) -> States:
        if self.collector != IDLE and self.may_forget(self.collector[1]):
            return self.replace(lane=GONE, collector=IDLE, is_forgotten=True)

    @action(db=DBS)
    def collector_deletes_receipt(self, db: str) -> States:
        if self.is_forgotten and all(self.branch[n, db] != "prepared" for n in numbers(self)):
            return self.replace(receipt=self.receipt.put(db, 0))

    # Properties

    def states(self, n: int) -> set[str]:
        return {self.branch[n, db] for db in DBS}

    @always
    def all_or_nothing(self) -> bool:
        never_prepared = {"abort", "active"}
        return not any(
            "commit" in self.states(n) and self.states(n) & never_prepared for n in (1, 2)
        )

    @always
    def the_caller_is_told_the_truth(self) -> bool:
        other = {"commit": "abort", "abort": "commit"}
        return not any(other.get(self.told[n]) in self.states(n) for n in (1, 2))

    @always
    def no_false_alarm(self) -> bool:
        return self.at != "alarm" or self.hides

    @sometimes
    def recovery_commits_for_a_dead_coordinator(self) -> bool:
        return self.states(self.transactions) == {"commit"} and self.at == "won"

    @sometimes
    def a_prepare_arrives_after_the_lane_is_forgotten(self) -> bool:
        return self.lane == GONE and "prepared" in self.states(1)

    nothing_stays_in_doubt = leads_to(
        lambda s: "prepared" in s.branch.values(),
        lambda s: "prepared" not in s.branch.values() or s.is_restored or bool(s.hidden),
    )


@mutant(breaks="the_caller_is_told_the_truth")
class RestoreKeepsNumber(Lanes):
    """A restored store has the number of the original."""

    def is_foreign(self) -> bool:
        return False


@mutant(breaks="all_or_nothing")
class OneVoteIsEnough(Lanes):
    """The coordinator decides before all branches are prepared."""

    def has_votes(self, votes: list[bool]) -> bool:
        return any(votes)


@mutant(breaks="the_caller_is_told_the_truth")
class DecisionCreatesLane(Lanes):
    """The decision is also accepted if its lane has been deleted."""

    def lane_accepts(self, n: int) -> bool:
        return self.lane in ((n - 1, False), GONE)


@mutant(breaks="the_caller_is_told_the_truth")
class DecisionInAnyStore(Lanes):
    """The decision does not name the store that it is meant for."""

    def store_refuses_decision(self) -> bool:
        return False


@mutant(breaks="the_caller_is_told_the_truth")
class NoAnswerMeansAbort(Lanes):
    """The coordinator rolls back when the store does not answer."""

    def without_answer(self) -> Lanes:
        return self.tell("abort", "abort")


@mutant(breaks="the_caller_is_told_the_truth")
class ForgottenMeansAbort(Lanes):
    """The caller is told "aborted" if the lane has been deleted."""

    def without_lane(self) -> Lanes:
        return self.replace(at="lost")


@mutant(breaks="the_caller_is_told_the_truth")
class CoordinatorOnlyReads(Lanes):
    """After a lost answer, the coordinator reads the lane without closing it."""

    def closed_by_coordinator(self) -> tuple[int, bool]:
        return self.lane


@mutant(breaks="the_caller_is_told_the_truth")
class CoordinatorTrustsAnyStore(Lanes):
    """The coordinator does not check which store has answered."""

    def coordinator_distrusts_store(self) -> bool:
        return False


@mutant(breaks="no_false_alarm")
class AlarmWithoutStore(Lanes):
    """A missing receipt raises the alarm, although it may have been deleted."""

    def store_confirms_commit(self) -> bool:
        return True


@mutant(breaks="the_caller_is_told_the_truth")
class AbortKeepsLane(Lanes):
    """A lane serves the next transaction after an abort, and skips a number."""

    transactions = 2
    restores = False

    def may_reuse_lane(self) -> bool:
        return self.at in ("commit", "abort")

    @action
    def skip_number(self) -> States:
        if self.at == "voting" and not self.lane[1]:
            return self.replace(lane=(self.n - 1, False))


@mutant(breaks="the_caller_is_told_the_truth")
class AbortWithoutClosing(Lanes):
    """Recovery rolls back an undecided transaction without closing its lane."""

    def agent_may_abort(self) -> bool:
        return True


@mutant(breaks="the_caller_is_told_the_truth")
class CloseWithoutComparing(Lanes):
    """Recovery closes a lane with a plain write."""

    def is_unchanged(self, count: int) -> bool:
        return True


@mutant(breaks="the_caller_is_told_the_truth")
class AgentTrustsAnyStore(Lanes):
    """Recovery does not check which store has answered."""

    def agent_distrusts_store(self) -> bool:
        return False


@mutant(breaks="nothing_stays_in_doubt")
class OwnerStaysConnected(Lanes):
    """Recovery does not kill the connection that owns a branch in MariaDB."""

    def with_owner_killed(self, a: int, n: int) -> Lanes:
        return self.go(a, *IDLE)


@mutant(breaks="the_caller_is_told_the_truth")
class ForgetWithoutClosing(Lanes):
    """The collector deletes a lane that is still open."""

    def closed_by_collector(self) -> tuple[int, bool]:
        return self.lane


@mutant(breaks="the_caller_is_told_the_truth")
class ForgetWhatIsNotListed(Lanes):
    """A database that lists no prepared branch is taken to have committed."""

    hides = True

    def is_done(self, db: str, count: int) -> bool:
        return not any(self.is_listed(n, db) for n in numbers(self))


@mutant(breaks="the_caller_is_told_the_truth")
class ForgetOnOneReceipt(Lanes):
    """The receipt of one database is enough to delete a lane."""

    def may_forget(self, done: frozenset[str]) -> bool:
        return bool(done)
