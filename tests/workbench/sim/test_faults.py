"""Fault settings: which values are valid, and what each seed draws."""

from typing import Any

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.protocols import build_world
from quorate.workbench.sim import Faults
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.fault_options import format_setting
from quorate.workbench.sim.partitions import Shape


def test_settings_may_be_text() -> None:
    faults = Faults().with_settings({"drop": "0.25", "disk_us": "10", "delay_us": "5,70"})
    assert (faults.drop, faults.disk_us, faults.delay_us) == (0.25, 10, (5, 70))


@pytest.mark.parametrize(
    ("settings", "text"),
    [
        ({"los": 0.1}, "'los'.*drop, duplicate"),
        ({"drop": 1.5}, r"drop .*1\.5"),
        ({"crash_rate": -1}, r"crash_rate .*-1\.0"),
        ({"down_ms": "9,3"}, "down_ms .*9,3"),
        ({"down_ms": "9"}, "down_ms .*'9'"),
        ({"drop": "much"}, "drop .*float.*'much'"),
        ({"drift_ppm": 1_000_000}, "drift_ppm .*1000000"),
        ({"timing": "soon"}, "timing .*uniform, synchronous, partial.*soon"),
        ({"partition_shapes": "ring,heap"}, "partition_shapes .*full.*heap"),
        ({"partition_shapes": ()}, "partition_shapes .*full"),
        ({"timing": "synchronous", "delay": 0.1}, "^delay .*timing=synchronous"),
        ({"timing": "synchronous", "pause_rate": 1}, "^pause_rate .*timing=synchronous"),
        ({"timing": "synchronous", "strobe_ms": 2}, "^strobe_ms .*2000.* 2$"),
        ({"strobe_ms": 9, "skew_ms": 1}, "skew_ms .*strobe_ms"),
    ],
)
def test_an_invalid_setting_is_rejected(settings: dict[str, Any], text: str) -> None:
    with pytest.raises(UsageError, match=text):
        Faults().with_settings(settings)


def test_a_list_may_have_spaces() -> None:
    shapes = Faults().with_settings({"partition_shapes": "full, ring"}).partition_shapes
    assert shapes == (Shape.FULL, Shape.RING)


def test_each_seed_has_its_own_faults() -> None:
    drawn = [Faults.swarm(seed) for seed in range(100)]
    assert drawn == [Faults.swarm(seed) for seed in range(100)]
    assert len(set(drawn)) == 100
    calm = Faults()
    for name in ("drop", "duplicate", "delay", "disk_us", "crash_rate", "pause_rate"):
        values = [getattr(faults, name) for faults in drawn]
        assert 10 < values.count(getattr(calm, name)) < 90


def test_fixed_settings_are_not_drawn() -> None:
    fixed = Faults.swarm(7, drop=0.5)
    assert fixed == msgspec.structs.replace(Faults.swarm(7), drop=0.5)


@pytest.mark.parametrize(
    "settings",
    [{"timing": "synchronous"}, {"topology": "full"}, {"strobe_ms": "50"}],
    ids=str,
)
@pytest.mark.parametrize("protocol", ["paxos", "signed_generals"])
def test_drawn_settings_never_contradict_fixed_ones(
    protocol: str, settings: dict[str, Any]
) -> None:
    task, world = Task(protocol=protocol, fault_settings=settings), build_world(protocol)
    ((name, value),) = settings.items()
    for seed in range(100):
        assert format_setting(getattr(task.faults(seed, world), name)) == value
