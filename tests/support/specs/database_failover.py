"""A lock in Quorate's store on PostgreSQL, across a failover that loses the end of the log.

The standby has the queue of the lock as it was at some earlier time. After its promotion, the first
process that notices appends an *epoch change*. The old primary has stopped by then. Time passes in
ticks, and all timers count down.

    quorate check tests/support/specs/database_failover.py
    quorate check tests/support/specs/database_failover.py --mutants

database_log.py shows how the failover is noticed, and that the epoch change is appended first.
"""

from typing import NamedTuple

from quorate.workbench.spec import Map, Spec, States, action, always, mutant, sometimes

PROCESSES = ("a", "b")


class Key(NamedTuple):
    """A place in the queue, with the ticks until its lease expires."""

    owner: str
    revision: int
    lease: int


class Store(NamedTuple):
    id: int = 0
    revision: int = 0
    queue: tuple[Key, ...] = ()


class Contender(NamedTuple):
    """`relies` and `delay` are the ticks left of its latest renewal and of the grace period."""

    phase: str = "idle"
    relies: int = 0
    delay: int = 0


def later(store: Store) -> Store:
    queue = tuple(key._replace(lease=max(key.lease - 1, 0)) for key in store.queue)
    return store._replace(queue=queue)


class DatabaseFailover(Spec):
    """Two contenders that each queue once, a primary, and an asynchronous standby."""

    ttl: int = 3
    grace: int = 2

    store: Store = Store()
    standby: Store | None = Store()  # None once it has been promoted
    grace_left: int = 0
    contender: Map[str, Contender] = Map.fromkeys(PROCESSES, Contender())
    tokens: tuple[tuple[int, int], ...] = ()  # in the order of the acquisitions

    # The guards. Each has a mutant below that lacks it.

    def validity(self) -> int:
        """For how long a contender relies on one renewal."""
        return min(self.ttl, self.grace)

    def id_after_epoch_change(self, id: int) -> int:
        return id + 1

    def lease_after_epoch_change(self, key: Key) -> int:
        return min(self.ttl, self.grace)

    def delay_of_new_contender(self) -> int:
        return self.grace_left

    def may_renew(self, p: str) -> bool:
        """A lease that has once lapsed for its holder is never relied on again."""
        return self.contender[p].relies > 0

    # Helpers

    def key_of(self, p: str) -> Key | None:
        return next((key for key in self.store.queue if key.owner == p), None)

    def holds(self, p: str) -> bool:
        return self.contender[p].phase == "holding" and self.contender[p].relies > 0

    def without(self, p: str) -> Store:
        return self.store._replace(queue=tuple(key for key in self.store.queue if key.owner != p))

    # The contenders

    @action(p=PROCESSES)
    def enqueue(self, p: str) -> States:
        if self.contender[p].phase == "idle":
            revision = self.store.revision + 1
            store = Store(self.store.id, revision, (*self.store.queue, Key(p, revision, self.ttl)))
            waiting = Contender("waiting", self.validity(), self.delay_of_new_contender())
            return self.replace(store=store, contender=self.contender.put(p, waiting))

    @action(p=PROCESSES)
    def acquire(self, p: str) -> States:
        me = self.contender[p]
        is_first = self.store.queue and self.store.queue[0].owner == p
        if me.phase == "waiting" and me.relies and not me.delay and is_first:
            token = self.store.id, self.store.queue[0].revision
            contender = self.contender.put(p, me._replace(phase="holding"))
            return self.replace(contender=contender, tokens=(*self.tokens, token))

    @action(p=PROCESSES)
    def renew(self, p: str) -> States:
        me = self.contender[p]
        if me.phase != "done" and self.key_of(p) and self.may_renew(p):
            queue = tuple(
                key._replace(lease=self.ttl) if key.owner == p else key for key in self.store.queue
            )
            contender = self.contender.put(p, me._replace(relies=self.validity()))
            return self.replace(store=self.store._replace(queue=queue), contender=contender)

    @action(p=PROCESSES)
    def release(self, p: str) -> States:
        if self.contender[p].phase in ("waiting", "holding"):
            done = self.contender.put(p, Contender("done"))
            return self.replace(store=self.without(p), contender=done)

    # The world

    @action
    def tick(self) -> States:
        contender = self.contender
        for p, rival in self.contender.items():
            counted = Contender(rival.phase, max(rival.relies - 1, 0), max(rival.delay - 1, 0))
            contender = contender.put(p, counted)
        return self.replace(
            store=later(self.store),
            standby=self.standby and later(self.standby),
            grace_left=max(self.grace_left - 1, 0),
            contender=contender,
        )

    @action(p=PROCESSES)
    def expire(self, p: str) -> States:
        if (key := self.key_of(p)) and not key.lease:
            return self.replace(store=self.without(p))

    @action
    def replicate(self) -> States:
        if self.standby is not None:
            return self.replace(standby=self.store)

    @action
    def fail_over(self) -> States:
        if (old := self.standby) is not None:
            queue = tuple(
                key._replace(lease=self.lease_after_epoch_change(key)) for key in old.queue
            )
            store = Store(self.id_after_epoch_change(old.id), old.revision, queue)
            return self.replace(store=store, standby=None, grace_left=self.grace)

    # Properties

    @always
    def at_most_one_holder(self) -> bool:
        return sum(map(self.holds, PROCESSES)) <= 1

    @always
    def tokens_rise(self) -> bool:
        return list(self.tokens) == sorted(set(self.tokens))

    @sometimes
    def a_holder_keeps_its_lock_through_the_failover(self) -> bool:
        is_over = self.standby is None and not self.grace_left
        return is_over and self.holds("a") and self.tokens[-1][0] == 0

    @sometimes
    def a_waiter_acquires_during_the_grace_period(self) -> bool:
        return self.grace_left > 0 and self.holds("b") and self.tokens[-1][0] == 1


@mutant(breaks="at_most_one_holder")
class NoGracePeriod(DatabaseFailover):
    """A new contender takes a lock as soon as its queue looks empty."""

    def delay_of_new_contender(self) -> int:
        return 0


@mutant(breaks="at_most_one_holder")
class ReliesOnWholeTtl(DatabaseFailover):
    """A holder relies on a renewal for its TTL, which the standby may never have seen."""

    def validity(self) -> int:
        return self.ttl


@mutant(breaks="tokens_rise")
class EpochChangeKeepsId(DatabaseFailover):
    """The store keeps its id, although its revisions start again from an earlier one."""

    def id_after_epoch_change(self, id: int) -> int:
        return id


@mutant(breaks="at_most_one_holder")
class EpochChangeKeepsExpiry(DatabaseFailover):
    """Leases expire by the last renewal that the standby has seen."""

    def lease_after_epoch_change(self, key: Key) -> int:
        return key.lease


@mutant(breaks="at_most_one_holder")
class LateRenewalCounts(DatabaseFailover):
    """A holder whose lease had lapsed relies on it again if a renewal succeeds."""

    def may_renew(self, p: str) -> bool:
        return True
