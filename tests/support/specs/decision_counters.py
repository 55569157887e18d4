"""The protocol of `quorate.sql.Coordinator`: two-phase commit, decided in a replicated store.

A decision counter is a key in the store that one coordinator advances. Transaction n of a counter
is committed if and only if the counter reaches n. Recovery aborts a transaction by closing its
counter. No step of the coordinator is fair, so the coordinator may pause or die anywhere, and its
requests may arrive very late.

    quorate check tests/support/specs/decision_counters.py
    quorate check tests/support/specs/decision_counters.py --mutants
    quorate check tests/support/specs/decision_counters.py --set transactions=2 --set agents=2
    quorate check tests/support/specs/decision_counters.py --set participants=1

A `quorate.sql.Participant` can take the place of either database. A participant has no commit
marker. It confirms a commit by no longer listing the branch, and the decision is kept until then.

The model leaves out `resolve(adopt=True)`. idempotency_keys.py adds keys and one-phase commits.
key_per_transaction.py shows why the obvious design does not work.
"""

from typing import Any

from quorate.workbench.spec import Map, Spec, States, action, always, leads_to, mutant, sometimes

DBS = ("pg", "maria")
GONE = (-1, True)  # a counter is (count, is_closed)
IDLE: tuple[Any, ...] = ("idle",)


def numbers(s: DecisionCounters) -> range:
    return range(1, s.transactions + 1)


def each_agent(s: DecisionCounters) -> range:
    return range(s.agents)


class DecisionCounters(Spec):
    """One decision counter, its coordinator, two databases, recovery, and the garbage collector."""

    transactions: int = 1  # 1 or 2
    agents: int = 1  # processes that run recovery: 1 or 2
    restores: bool = True  # the store may be restored from a backup
    hides: bool = False  # MariaDB may respond OK, and hide the branch until it restarts
    participants: int = 0  # how many of the databases are replaced by a participant: 0, 1 or 2

    # The store. A restore replaces it by an older copy, which has another store id.
    counter: tuple[int, bool] = (0, False)
    backup: tuple[int, bool] | None = None
    is_restored: bool = False
    # The databases. A branch writes n into its counter's commit marker; that shows once it commits.
    branch: Map[tuple[int, str], str] = Map.fromkeys(
        [(n, db) for n in (1, 2) for db in DBS], "active"
    )
    marker: Map[str, int] = Map.fromkeys(DBS, 0)
    attached: frozenset[int] = frozenset()  # MariaDB lets only the owner finish these
    sent: frozenset[tuple[int, str]] = frozenset()  # requests in flight, which may arrive very late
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
        """Whether the store's id differs from that in the names of the branches."""
        return self.is_restored

    def has_votes(self, votes: list[bool]) -> bool:
        return all(votes)

    def counter_accepts(self, n: int) -> bool:
        return self.counter == (n - 1, False)

    def store_rejects_decision(self) -> bool:
        return self.is_foreign()

    def without_response(self) -> DecisionCounters:
        return self.replace(at="unsure")

    def without_counter(self) -> DecisionCounters:
        return self.replace(at="forgotten")

    def closed_by_coordinator(self) -> tuple[int, bool]:
        return self.counter[0], True

    def coordinator_distrusts_store(self) -> bool:
        return self.is_foreign()

    def store_confirms_commit(self) -> bool:
        return self.counter[0] >= self.n and not self.is_foreign()

    def may_reuse_counter(self) -> bool:
        return self.at == "commit"

    def agent_may_abort(self) -> bool:
        return self.counter[1]

    def is_unchanged(self, count: int) -> bool:
        return self.counter == (count, False)

    def agent_distrusts_store(self) -> bool:
        return self.is_foreign()

    def with_owner_killed(self, a: int, n: int) -> DecisionCounters:
        return self.replace(attached=self.attached - {n})

    def closed_by_collector(self) -> tuple[int, bool]:
        return self.counter[0], True

    def is_done(self, db: str, count: int) -> bool:
        return self.marker[db] >= count

    def has_confirmed(self, participant: str) -> bool:
        return not any(self.is_listed(n, participant) for n in numbers(self))

    def checks_identity(self) -> bool:
        return True

    def can_finish(self, n: int, db: str) -> bool:
        return self.is_listed(n, db)

    def may_forget(self, done: frozenset[str]) -> bool:
        return len(done) == len(DBS)

    # Helpers

    def is_participant(self, db: str) -> bool:
        return db in DBS[: self.participants]

    def is_listed(self, n: int, db: str) -> bool:
        return self.branch[n, db] == "prepared" and not (db == "maria" and n in self.hidden)

    def finished(self, n: int, db: str, how: str) -> DecisionCounters:
        if not self.can_finish(n, db):
            return self  # "does not exist"
        if self.is_participant(db):
            return self.replace(branch=self.branch.put((n, db), how))
        marker = self.marker.put(db, n) if how == "commit" else self.marker
        attached = self.attached - {n} if db == "maria" else self.attached
        return self.replace(branch=self.branch.put((n, db), how), marker=marker, attached=attached)

    def tell(self, what: str, at: str) -> DecisionCounters:
        return self.replace(told=self.told.put(self.n, what), at=at)

    # The world

    @action
    def back_up(self) -> States:
        if self.restores and not self.backup:
            return self.replace(backup=self.counter)

    @action
    def restore(self) -> States:
        if self.backup and not self.is_restored:
            return self.replace(counter=self.backup, is_restored=True)

    @action(n=numbers, db=DBS)
    def prepare_arrives(self, n: int, db: str) -> States:
        if (n, db) in self.sent and self.is_participant(db):
            branch = self.branch.put((n, db), "prepared")
            return self.replace(branch=branch, sent=self.sent - {(n, db)})
        is_locked = any(
            self.branch[m, db] == "prepared" for m in numbers(self)
        )  # the commit marker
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
            fits = self.counter_accepts(n) and not self.store_rejects_decision()
            at = self.at
            if (self.at, self.n) == ("deciding", n):
                at = "commit" if fits else "unsure"
            counter = (n, False) if fits else self.counter
            told = self.told.put(n, "commit") if at == "commit" != self.at else self.told
            return self.replace(counter=counter, at=at, told=told, sent=self.sent - {(n, "store")})

    # The coordinator

    @action(db=DBS)
    def ask_to_prepare(self, db: str) -> States:
        if self.at == "voting" and db not in self.asked:
            return self.replace(asked=self.asked | {db}, sent=self.sent | {(self.n, db)})

    @action
    def abort_before_deciding(self) -> States:
        if self.at == "voting":
            return self.tell("abort", "abort")

    @action
    def decide(self) -> States:
        voted = [db in self.asked and (self.n, db) not in self.sent for db in DBS]
        if self.at == "voting" and self.has_votes(voted):
            return self.replace(at="deciding", sent=self.sent | {(self.n, "store")})

    @action
    def no_response(self) -> States:
        if self.at == "deciding":
            return self.without_response()

    @action
    def coordinator_closes(self) -> States:
        if self.at == "unsure":
            if self.counter == GONE:
                return self.without_counter()
            if self.counter[0] >= self.n:
                return self.replace(at="won")
            return self.replace(counter=self.closed_by_coordinator(), at="lost")

    @action
    def coordinator_checks_store(self) -> States:
        if self.at in ("won", "lost", "forgotten"):
            if max(self.marker.values()) >= self.n:  # unless that database does not respond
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
        if self.is_participant(db):
            return None
        if self.at == "commit" and not self.is_listed(self.n, db) and self.marker[db] < self.n:
            return self.replace(at="worried")

    @action
    def coordinator_raises_alarm(self) -> States:
        if self.at == "worried":
            return self.replace(at="alarm" if self.store_confirms_commit() else "gone")

    @action
    def begin_next(self) -> States:
        if self.may_reuse_counter() and self.n < self.transactions:
            return self.replace(n=self.n + 1, at="voting", asked=frozenset())

    # Recovery

    def go(self, a: int, *to: object) -> DecisionCounters:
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
            count = self.counter[0]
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
                return self.replace(counter=(count, True)).go(a, "check", n, db, "abort")
            return self.go(a, "read", n, db)

    @action(a=each_agent, fair=True)
    def agent_checks_store(self, a: int) -> States:
        if self.agent[a][0] == "check":
            _, n, db, how = self.agent[a]
            if max(self.marker.values()) >= n:  # unless that database does not respond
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
            is_detached = n not in self.attached and not self.is_participant("maria")
            if self.is_listed(n, "maria") and is_detached:
                return self.replace(hidden=self.hidden | {n}).go(a, *IDLE)

    # Forgetting

    @action
    def collector_closes(self) -> States:
        if self.collector == IDLE and self.counter != GONE and not self.is_foreign():
            collector = (self.counter[0], frozenset[str]())
            return self.replace(counter=self.closed_by_collector(), collector=collector)

    @action(db=DBS)
    def collector_sees_marker(self, db: str) -> States:
        if self.collector != IDLE and not self.is_participant(db):
            count, seen = self.collector
            if self.is_done(db, count):
                return self.replace(collector=(count, seen | {db}))

    @action(db=DBS)
    def participant_confirms(self, db: str) -> States:
        if self.collector != IDLE and self.is_participant(db) and self.has_confirmed(db):
            count, seen = self.collector
            return self.replace(collector=(count, seen | {db}))

    @action(db=DBS)
    def another_resource_confirms(self, db: str) -> States:
        """The collector's machine has another directory of the same name, which lists nothing."""
        if self.collector != IDLE and self.is_participant(db) and not self.checks_identity():
            count, seen = self.collector
            return self.replace(collector=(count, seen | {db}))

    @action
    def collector_forgets(self) -> States:
        if self.collector != IDLE and self.may_forget(self.collector[1]):
            return self.replace(counter=GONE, collector=IDLE, is_forgotten=True)

    @action(db=DBS)
    def collector_deletes_marker(self, db: str) -> States:
        if self.is_forgotten and all(self.branch[n, db] != "prepared" for n in numbers(self)):
            return self.replace(marker=self.marker.put(db, 0))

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
    def a_prepare_arrives_after_the_counter_is_forgotten(self) -> bool:
        return self.counter == GONE and "prepared" in self.states(1)

    nothing_stays_in_doubt = leads_to(
        lambda s: "prepared" in s.branch.values(),
        lambda s: "prepared" not in s.branch.values() or s.is_restored or bool(s.hidden),
    )


@mutant(breaks="the_caller_is_told_the_truth")
class RestoreKeepsId(DecisionCounters):
    """A restored store has the id of the original."""

    def is_foreign(self) -> bool:
        return False


@mutant(breaks="all_or_nothing")
class OneVoteIsEnough(DecisionCounters):
    """The coordinator decides before all branches are prepared."""

    def has_votes(self, votes: list[bool]) -> bool:
        return any(votes)


@mutant(breaks="the_caller_is_told_the_truth")
class DecisionCreatesCounter(DecisionCounters):
    """The decision is also accepted if its counter has been deleted."""

    def counter_accepts(self, n: int) -> bool:
        return self.counter in ((n - 1, False), GONE)


@mutant(breaks="the_caller_is_told_the_truth")
class DecisionInAnyStore(DecisionCounters):
    """The decision does not name the store that it is meant for."""

    def store_rejects_decision(self) -> bool:
        return False


@mutant(breaks="the_caller_is_told_the_truth")
class NoResponseMeansAbort(DecisionCounters):
    """The coordinator rolls back when the store does not respond."""

    def without_response(self) -> DecisionCounters:
        return self.tell("abort", "abort")


@mutant(breaks="the_caller_is_told_the_truth")
class ForgottenMeansAbort(DecisionCounters):
    """The caller is told "aborted" if the counter has been deleted."""

    def without_counter(self) -> DecisionCounters:
        return self.replace(at="lost")


@mutant(breaks="the_caller_is_told_the_truth")
class CoordinatorOnlyReads(DecisionCounters):
    """After a lost response, the coordinator reads the counter without closing it."""

    def closed_by_coordinator(self) -> tuple[int, bool]:
        return self.counter


@mutant(breaks="the_caller_is_told_the_truth")
class CoordinatorTrustsAnyStore(DecisionCounters):
    """The coordinator does not check which store has responded."""

    def coordinator_distrusts_store(self) -> bool:
        return False


@mutant(breaks="no_false_alarm")
class MissingMarkerRaisesAlarm(DecisionCounters):
    """A missing commit marker raises the alarm, although it may have been deleted."""

    def store_confirms_commit(self) -> bool:
        return True


@mutant(breaks="the_caller_is_told_the_truth")
class AbortKeepsCounter(DecisionCounters):
    """A counter serves the next transaction after an abort, and skips a number."""

    transactions = 2
    restores = False

    def may_reuse_counter(self) -> bool:
        return self.at in ("commit", "abort")

    @action
    def skip_number(self) -> States:
        if self.at == "voting" and not self.counter[1]:
            return self.replace(counter=(self.n - 1, False))


@mutant(breaks="the_caller_is_told_the_truth")
class AbortWithoutClosing(DecisionCounters):
    """Recovery rolls back an undecided transaction without closing its counter."""

    def agent_may_abort(self) -> bool:
        return True


@mutant(breaks="the_caller_is_told_the_truth")
class CloseWithoutComparing(DecisionCounters):
    """Recovery closes a counter with a plain write."""

    def is_unchanged(self, count: int) -> bool:
        return True


@mutant(breaks="the_caller_is_told_the_truth")
class AgentTrustsAnyStore(DecisionCounters):
    """Recovery does not check which store has responded."""

    def agent_distrusts_store(self) -> bool:
        return False


@mutant(breaks="nothing_stays_in_doubt")
class OwnerStaysConnected(DecisionCounters):
    """Recovery does not kill the connection that owns a branch in MariaDB."""

    def with_owner_killed(self, a: int, n: int) -> DecisionCounters:
        return self.go(a, *IDLE)


@mutant(breaks="the_caller_is_told_the_truth")
class ForgetWithoutClosing(DecisionCounters):
    """The collector deletes a counter that is still open."""

    def closed_by_collector(self) -> tuple[int, bool]:
        return self.counter


@mutant(breaks="the_caller_is_told_the_truth")
class UnlistedBranchMeansCommit(DecisionCounters):
    """A database that lists no prepared branch is taken to have committed."""

    hides = True

    def is_done(self, db: str, count: int) -> bool:
        return not any(self.is_listed(n, db) for n in numbers(self))


@mutant(breaks="the_caller_is_told_the_truth")
class ForgetOnOneMarker(DecisionCounters):
    """The commit marker of one database is enough to delete a counter."""

    def may_forget(self, done: frozenset[str]) -> bool:
        return bool(done)


@mutant(breaks="the_caller_is_told_the_truth")
class ForgetWithoutConfirmation(DecisionCounters):
    """The collector waits for the databases, but not for a participant."""

    participants = 1
    restores = False

    def has_confirmed(self, participant: str) -> bool:
        return True


@mutant(breaks="the_caller_is_told_the_truth")
class AnyResourceConfirms(DecisionCounters):
    """The collector knows a participant by its name, and not by its identity."""

    participants = 1
    restores = False

    def checks_identity(self) -> bool:
        return False


@mutant(breaks="the_caller_is_told_the_truth")
class RollbackUndoesCommit(DecisionCounters):
    """A participant obeys the late rollback of a branch that it has committed."""

    participants = 1
    restores = False

    def can_finish(self, n: int, db: str) -> bool:
        is_committed = self.is_participant(db) and self.branch[n, db] == "commit"
        return self.is_listed(n, db) or is_committed
