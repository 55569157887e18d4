"""Decides which worker should have which shard. This module does no I/O.

Every worker computes the same plan from the same owners, so no worker has to lead. A plan only
spreads work. If two workers disagree, both queue for a shard's lock, and the lock decides.

A shard that keeps failing tries one worker after another, but still counts as a shard of the worker
in which that began, its *home*. Otherwise each of its moves would upset the balance, and a healthy
shard would be interrupted to restore that, only to fail in the broken worker.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence

from quorate.recipes.jobs.shards.shard_locks import ShardNote

NOBODY = ""
"""The owner of a shard for whose lock no live worker has queued."""


def homes(holders: Sequence[ShardNote], workers: Collection[str]) -> list[str]:
    """Return the worker for which each shard counts, given the note of its owner."""
    return [note.home if note.home in workers else note.worker for note in holders]


def planned(holders: Sequence[ShardNote], workers: Collection[str]) -> list[str]:
    """Return a worker for each shard, given the note of its owner."""
    counted = homes(holders, workers)
    plan = balanced(counted, workers)
    ordered = sorted(workers)
    for shard, (note, home) in enumerate(zip(holders, counted, strict=True)):
        if note.is_leaving:
            # Each shard begins with another worker, so that those of a broken worker spread.
            others = [worker for worker in ordered if worker != home]
            start = shard % max(len(others), 1)
            ring = [home, *others[start:], *others[:start]]
            skip = ring[note.moves % len(ring)] == note.worker  # as when a worker has just come
            plan[shard] = ring[(note.moves + skip) % len(ring)]
        elif home != note.worker:
            plan[shard] = note.worker
    return plan


def fails_everywhere(holders: Sequence[ShardNote], workers: int) -> bool:
    """Return whether all shards keep failing, and between them have tried all workers."""
    moves = max(2, workers - len(holders) + 1)
    return all(note.failures and note.moves >= moves for note in holders)


def balanced(owners: Sequence[str], workers: Collection[str]) -> list[str]:
    """Return a worker for each shard, such that loads differ by at most one and the fewest move.

    The plan stays the same while its moves happen, in whichever order. Otherwise a worker that
    saw some of the moves would start other ones.
    """
    kept: dict[str, list[int]] = {worker: [] for worker in sorted(workers)}
    moving: list[int] = []
    for shard, owner in enumerate(owners):
        kept.get(owner, moving).append(shard)
    share, extra = divmod(len(owners), len(kept))
    # The workers that may have one shard more are first of all those that already have it.
    larger = set(sorted(kept, key=lambda worker: len(kept[worker]) <= share)[:extra])
    vacancies = []
    for worker, shards in kept.items():
        quota = share + (worker in larger)
        moving += shards[quota:]
        vacancies += [worker] * (quota - len(shards))
    plan = list(owners)
    for shard, worker in zip(sorted(moving), vacancies, strict=True):
        plan[shard] = worker
    return plan


class StandIns:
    """Gives the free shards to other workers if the workers of the plan do not take them.

    A worker that has crashed can stay registered for a few seconds after its locks have expired.

    Args:
        wait_s: How long a worker may leave a free shard untaken.
    """

    def __init__(self, wait_s: float) -> None:
        self._wait_s = wait_s
        self._late: set[str] = set()
        self._expected: dict[int, tuple[str, float]] = {}  # by shard: the worker, and since when

    @property
    def next_deadline(self) -> float | None:
        """When a worker will be late unless it takes a shard; None if no shard is free."""
        return min((since + self._wait_s for _, since in self._expected.values()), default=None)

    def reset(self) -> None:
        """Count no worker as late, because none had a reason to take a shard until now."""
        self._late.clear()
        self._expected.clear()

    def note_progress(self, workers: Collection[str], now: float) -> None:
        """Give more time to workers that have just queued for a lock, and so are merely busy."""
        self._late.difference_update(workers)
        for shard, (worker, _) in self._expected.items():
            if worker in workers:
                self._expected[shard] = worker, now

    def assign(
        self, owners: Sequence[str], plan: Sequence[str], workers: Iterable[str], now: float
    ) -> dict[int, str]:
        """Return the worker that should take each free shard now."""
        free = [shard for shard, owner in enumerate(owners) if owner == NOBODY]
        for shard, (worker, since) in self._expected.items():
            if owners[shard] == NOBODY and now >= since + self._wait_s:
                self._late.add(worker)
        prompt = sorted(set(workers) - self._late)
        if not (free and prompt):
            self.reset()
        assigned = {shard: plan[shard] for shard in free if plan[shard] not in self._late}
        loads = Counter([*owners, *assigned.values()])
        for shard in free:
            if shard not in assigned:
                worker = assigned[shard] = min(prompt, key=loads.__getitem__)
                loads[worker] += 1
        former, self._expected = self._expected, {}
        for shard, worker in assigned.items():
            is_same = shard in former and former[shard][0] == worker
            self._expected[shard] = former[shard] if is_same else (worker, now)
        return assigned
