"""Idempotency keys, and what `Coordinator.retrying(key=…)` tells its callers.

Two calls with the same key make up to two attempts each. An attempt inserts the key into each
database that it uses, in any order, and all attempts that commit use the ledger. The response to a
commit may be lost, and the commit may arrive very late, or never.

    quorate check tests/support/specs/idempotency_keys.py
    quorate check tests/support/specs/idempotency_keys.py --mutants

An attempt commits in all of its databases or in none, as decision_counters.py shows. The model
leaves out the deletion of keys after `idempotency_ttl`.
"""

from typing import NamedTuple

from quorate.workbench.spec import Map, Spec, States, action, always, mutant, sometimes

DBS = ("ledger", "audit")
CALLS = (0, 1)
Attempt = tuple[int, int]  # the call, and the number of the attempt
Databases = frozenset[str]
ATTEMPTS = [(c, n) for c in CALLS for n in (1, 2)]


class Call(NamedTuple):
    """The state of one call of the decorated function."""

    n: int = 1
    at: str = "working"
    doubts: frozenset[Databases] = frozenset()  # for each doubt, where its transaction has the key
    told: str = ""
    has_waited: bool = False  # in vain, for a response or for a lock; only for a property


class IdempotencyKeys(Spec):
    """Two calls with one key, and the row of that key in two databases."""

    allows_deadlock = True

    # An attempt is "open", then "sent" once its commit is on its way, then "commit" or "abort".
    fate: Map[Attempt, str] = Map.fromkeys(ATTEMPTS, "open")
    inserted: Map[Attempt, Databases] = Map.fromkeys(ATTEMPTS, frozenset())
    call: Map[int, Call] = Map.fromkeys(CALLS, Call())

    # The rules. Each has a mutant below that lacks it.

    def is_duplicate(self, db: str) -> bool:
        return "commit" in self.holders(db)

    def is_locked(self, db: str) -> bool:
        return bool(self.holders(db) & {"open", "sent"})

    def after_lock_timeout(self, c: int, db: str) -> IdempotencyKeys:
        return self.rolled_back(c).in_doubt(c, frozenset({db}))

    def after_rejected_insert(self, c: int) -> IdempotencyKeys:
        return self.rolled_back(c).go(c, at="failed")

    def ends_doubt(self, doubt: Databases, db: str) -> bool:
        return db in doubt

    def doubts_for_retry(self, c: int) -> frozenset[Databases]:
        return self.call[c].doubts

    def sees_own_key(self, c: int) -> bool:
        """A one-phase commit also inserts a key that no other attempt uses."""
        return self.fate[self.current(c)] == "commit"

    def is_key_of_another(self, c: int) -> bool:
        return not self.sees_own_key(c)

    def without_evidence(self, c: int) -> IdempotencyKeys:
        return self.in_doubt(c, self.inserted[self.current(c)])

    # Helpers

    def current(self, c: int) -> Attempt:
        return c, self.call[c].n

    def holders(self, db: str) -> set[str]:
        """The fates of the attempts that have inserted the key in a database."""
        return {self.fate[attempt] for attempt in ATTEMPTS if db in self.inserted[attempt]}

    def go(self, c: int, **changes: object) -> IdempotencyKeys:
        changed = self.call[c]._replace(**changes)  # type: ignore[arg-type]
        return self.replace(call=self.call.put(c, changed))

    def tell(self, c: int, what: str) -> IdempotencyKeys:
        return self.go(c, at="done", told=what, doubts=frozenset())

    def rolled_back(self, c: int) -> IdempotencyKeys:
        attempt = self.current(c)
        return self.replace(
            fate=self.fate.put(attempt, "abort"), inserted=self.inserted.put(attempt, frozenset())
        )

    def in_doubt(self, c: int, where: Databases) -> IdempotencyKeys:
        doubts = self.call[c].doubts
        is_new = not any(doubt & where for doubt in doubts)
        return self.go(c, at="failed", doubts=doubts | {where} if is_new else doubts)

    # The databases

    @action(attempt=ATTEMPTS, how=("commit", "abort"))
    def commit_arrives_or_is_lost(self, attempt: Attempt, how: str) -> States:
        if self.fate[attempt] == "sent":
            return self.replace(fate=self.fate.put(attempt, how))

    # One attempt

    @action(c=CALLS, db=DBS)
    def insert_key(self, c: int, db: str) -> States:
        attempt = self.current(c)
        if self.call[c].at == "working" and db not in self.inserted[attempt]:
            if self.is_duplicate(db):
                return self.rolled_back(c).tell(c, "None")
            if self.is_locked(db):
                return self.go(c, has_waited=True).after_lock_timeout(c, db)
            doubts = frozenset(
                doubt for doubt in self.call[c].doubts if not self.ends_doubt(doubt, db)
            )
            inserted = self.inserted.put(attempt, self.inserted[attempt] | {db})
            return self.replace(inserted=inserted).go(c, doubts=doubts)

    @action(c=CALLS)
    def insert_is_rejected(self, c: int) -> States:
        """A privilege is missing, for example, or the connection is broken."""
        if self.call[c].at == "working":
            return self.after_rejected_insert(c)

    @action(c=CALLS)
    def function_raises(self, c: int) -> States:
        if self.call[c].at == "working":
            return self.rolled_back(c).go(c, at="failed")

    @action(c=CALLS)
    def send_commit(self, c: int) -> States:
        attempt = self.current(c)
        if self.call[c].at == "working" and "ledger" in self.inserted[attempt]:
            return self.replace(fate=self.fate.put(attempt, "sent")).go(c, at="waiting")

    @action(c=CALLS)
    def response_arrives(self, c: int) -> States:
        fate = self.fate[self.current(c)]
        if self.call[c].at == "waiting" and fate != "sent":
            return self.tell(c, "result") if fate == "commit" else self.go(c, at="failed")

    @action(c=CALLS)
    def no_response(self, c: int) -> States:
        if self.call[c].at == "waiting":
            is_one_phase = len(self.inserted[self.current(c)]) == 1
            waited = self.go(c, has_waited=True)
            return waited.go(c, at="own key") if is_one_phase else waited.without_evidence(c)

    @action(c=CALLS)
    def look_up(self, c: int) -> States:
        """After a one-phase commit without a response, each of three queries may fail."""
        at = self.call[c].at
        if at in ("own key", "shared key", "own key again"):
            yield self.without_evidence(c)
        if at == "own key":
            yield self.go(c, at="shared key")
            if self.sees_own_key(c):
                yield self.tell(c, "result")
        if at == "shared key" and self.is_duplicate("ledger"):
            yield self.go(c, at="own key again")
        if at == "own key again" and self.is_key_of_another(c):
            yield self.tell(c, "None")

    # The retries

    @action(c=CALLS)
    def retry(self, c: int) -> States:
        if self.call[c].at == "failed" and self.call[c].n == 1:
            return self.go(c, at="working", n=2, doubts=self.doubts_for_retry(c))

    @action(c=CALLS)
    def give_up(self, c: int) -> States:
        if self.call[c].at == "failed":
            return self.tell(c, "InDoubt" if self.call[c].doubts else "Aborted")

    # Properties

    def those_told(self, what: str) -> list[int]:
        return [c for c in CALLS if self.call[c].told == what]

    def committed(self) -> set[Attempt]:
        return {attempt for attempt in ATTEMPTS if self.fate[attempt] == "commit"}

    @always
    def at_most_once(self) -> bool:
        return len(self.committed()) <= 1

    @always
    def aborted_holds_for_all_attempts(self) -> bool:
        return not any(c in self.those_told("Aborted") for c, _ in self.committed())

    @always
    def a_result_is_committed(self) -> bool:
        return all(self.current(c) in self.committed() for c in self.those_told("result"))

    @always
    def repeated_means_that_another_has_committed(self) -> bool:
        return all(self.committed() - {self.current(c)} for c in self.those_told("None"))

    @always
    def a_doubt_has_a_cause(self) -> bool:
        return all(self.call[c].has_waited for c in self.those_told("InDoubt"))

    @sometimes
    def a_retry_ends_a_doubt(self) -> bool:
        return any(self.call[c].has_waited for c in self.those_told("Aborted"))

    @sometimes
    def a_lost_response_still_gives_a_result(self) -> bool:
        return any(
            self.call[c].has_waited and self.call[c].n == 1 for c in self.those_told("result")
        )


@mutant(breaks="at_most_once")
class KeyIsNotUnique(IdempotencyKeys):
    """An attempt goes on although the key is committed."""

    def is_duplicate(self, db: str) -> bool:
        return False


@mutant(breaks="at_most_once")
class KeyIsOnlyRead(IdempotencyKeys):
    """An attempt looks for a committed key, and does not wait for one that is uncommitted."""

    def is_locked(self, db: str) -> bool:
        return False


@mutant(breaks="at_most_once")
class BlockSwallowsTheError(IdempotencyKeys):
    """The block catches the failure to insert its key, and commits without the key."""

    def after_rejected_insert(self, c: int) -> IdempotencyKeys:
        return self.replace(fate=self.fate.put(self.current(c), "sent")).go(c, at="waiting")


@mutant(breaks="repeated_means_that_another_has_committed")
class LockedMeansRepeated(IdempotencyKeys):
    """A key that another transaction holds is taken to be committed."""

    def after_lock_timeout(self, c: int, db: str) -> IdempotencyKeys:
        return self.rolled_back(c).tell(c, "None")


@mutant(breaks="a_doubt_has_a_cause")
class EveryFailedInsertIsADoubt(IdempotencyKeys):
    """A missing privilege is reported as InDoubt."""

    def after_rejected_insert(self, c: int) -> IdempotencyKeys:
        return self.rolled_back(c).in_doubt(c, frozenset({"ledger"}))


@mutant(breaks="aborted_holds_for_all_attempts")
class AnyDatabaseEndsADoubt(IdempotencyKeys):
    """A doubt ends when a later attempt inserts the key, in whichever database."""

    def ends_doubt(self, doubt: Databases, db: str) -> bool:
        return True


@mutant(breaks="aborted_holds_for_all_attempts")
class LastErrorIsRaised(IdempotencyKeys):
    """The error of the last attempt hides an earlier doubt."""

    def doubts_for_retry(self, c: int) -> frozenset[Databases]:
        return frozenset()


@mutant(breaks="aborted_holds_for_all_attempts")
class MissingKeyMeansAbort(IdempotencyKeys):
    """A commit without a response is taken to have failed if its key does not show."""

    def without_evidence(self, c: int) -> IdempotencyKeys:
        return self.go(c, at="failed")


@mutant(breaks="a_result_is_committed")
class MistakesSharedKeyForOwn(IdempotencyKeys):
    """After a lost response, an attempt takes the committed idempotency key for its own."""

    def sees_own_key(self, c: int) -> bool:
        return self.is_duplicate("ledger")


@mutant(breaks="repeated_means_that_another_has_committed")
class DoesNotRecheckOwnKey(IdempotencyKeys):
    """The attempt does not look for its own key again after it has seen the shared one."""

    def is_key_of_another(self, c: int) -> bool:
        return True
