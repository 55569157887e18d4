"""The plan that spreads shards evenly, and the stand-ins for workers that do not follow it."""

import random
from collections import Counter

from quorate.recipes.jobs.shards.shard_locks import ShardNote
from quorate.recipes.jobs.shards.shard_plan import (
    NOBODY,
    StandIns,
    balanced,
    fails_everywhere,
    planned,
)


def test_the_plan_is_even_moves_the_fewest_shards_and_survives_its_own_moves() -> None:
    """Random owners, of which "gone" is no worker. A move is a release, and then a takeover."""
    draw = random.Random(0)
    for _ in range(300):
        workers = list("abcde"[: draw.randint(1, 5)])
        candidates = [*draw.sample(workers, draw.randint(1, len(workers))), NOBODY, "gone"]
        owners = draw.choices(candidates, k=draw.randint(1, 14))
        plan = balanced(owners, workers)
        share, extra = divmod(len(owners), len(workers))
        quotas = [share + (rank < extra) for rank in range(len(workers))]
        assert sorted((plan.count(worker) for worker in workers), reverse=True) == quotas
        loads = sorted((owners.count(worker) for worker in workers), reverse=True)
        assert sum(map(str.__eq__, owners, plan, strict=False)) == sum(
            map(min, loads, quotas, strict=False)
        )
        while pending := [shard for shard in range(len(plan)) if owners[shard] != plan[shard]]:
            shard = draw.choice(pending)
            owners[shard] = draw.choice([NOBODY, plan[shard]])
            assert balanced(owners, workers) == plan


def test_the_free_shards_of_a_late_worker_are_spread_over_the_others() -> None:
    """The worker "c" has died, but is still registered. It has one second to take its shards."""
    owners, workers = ["a", "a", "b", "b", NOBODY, NOBODY], "abc"
    plan, stand_ins = balanced(owners, workers), StandIns(1)
    for now in 10, 10.9:
        assert stand_ins.assign(owners, plan, workers, now) == {4: "c", 5: "c"}
    assert stand_ins.next_deadline == 11
    assert stand_ins.assign(owners, plan, workers, 11) == {4: "a", 5: "b"}
    owners[4] = "a"  # but "b" has died too
    assert stand_ins.assign(owners, plan, workers, 12) == {5: "a"}


def test_a_worker_that_is_still_taking_shards_is_not_late() -> None:
    owners, workers = ["a", "a", "a", NOBODY, NOBODY, NOBODY], "ab"
    plan, stand_ins = balanced(owners, workers), StandIns(1)
    for shard, now in (3, 10), (4, 10.9), (5, 11.8):
        assigned = stand_ins.assign(owners, plan, workers, now)
        assert Counter(assigned.values()) == {"b": 6 - shard}
        owners[shard] = "b"
        stand_ins.note_progress({"b"}, now)
    assert stand_ins.assign(owners, plan, workers, 20) == {}
    assert stand_ins.next_deadline is None


def test_failing_shards_try_each_worker_in_turn_and_move_no_other_shard() -> None:
    """Shards 0 and 1 of the worker "a" begin with different workers, and come home last."""
    others = [ShardNote(worker) for worker in "bbcc"]
    plans = ["aabbcc"]
    for moves in range(1, 5):
        leaving = [ShardNote(it, home="a", moves=moves, is_leaving=True) for it in plans[-1][:2]]
        plans.append("".join(planned([*leaving, *others], set("abc"))))
    assert plans[1:] == ["bcbbcc", "cbbbcc", "aabbcc", "bcbbcc"]


def test_a_shard_that_has_left_its_home_stays_until_that_worker_is_gone() -> None:
    holders = [ShardNote("b", home="a"), ShardNote("b", home="a"), ShardNote("b"), ShardNote("c")]
    assert "".join(planned(holders, set("abc"))) == "bbbc"
    assert "".join(planned(holders, set("bc"))) == "bbcc"


def test_a_release_fails_everywhere_only_if_all_shards_have_tried_all_workers() -> None:
    failing = ShardNote("a", failures=3, moves=2)
    assert fails_everywhere([failing, failing], workers=3)
    assert not fails_everywhere([failing, failing], workers=4)
    assert not fails_everywhere([failing, ShardNote("a")], workers=1)
    assert not fails_everywhere([failing, ShardNote("a", failures=2, moves=1)], workers=1)
