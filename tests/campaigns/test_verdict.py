"""A campaign of seeds reports its verdict through its exit status."""

import json

import pytest

from campaigns import many_seeds
from campaigns.verdict import conclude, summary
from support.simulator import World, run_seed


async def passing(world: World) -> None:
    pass


async def failing(world: World) -> None:
    raise AssertionError("a write was lost")


def test_one_failed_seed_fails_the_campaign(capsys: pytest.CaptureFixture[str]) -> None:
    for scenarios, status in ([passing, passing], 0), ([passing, failing], 1):
        with pytest.raises(SystemExit) as ended:
            conclude(summary(run_seed(it, seed) for seed, it in enumerate(scenarios)))
        assert ended.value.code == status
    assert "seed 1: AssertionError: a write was lost" in capsys.readouterr().err


def test_a_part_that_fails_on_one_core_fails_the_campaign() -> None:
    """A module that does not exist stands for any process whose status is not 0."""
    with pytest.raises(SystemExit, match=r"failed: python -m campaigns\.missing 0 1"):
        many_seeds.run_together([["missing", "0", "1"]])


def test_a_long_campaign_fails_if_an_event_has_never_occurred(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """One core has seen a crash, and the other a pause. Neither has seen a power loss."""
    printed = [json.dumps({"counts": {event: 1}}) for event in ("crash", "pause")]
    monkeypatch.setattr(many_seeds, "run_together", lambda commands: printed)
    enough = range(many_seeds.ENOUGH_SEEDS)
    assert many_seeds.run_seeds("faults", enough, events=["crash", "pause"]).total() == 2
    assert many_seeds.run_seeds("faults", enough[1:], events=["power loss"]).total() == 2
    with pytest.raises(SystemExit, match="no seed had these events: power loss"):
        many_seeds.run_seeds("faults", enough, events=["crash", "power loss"])
