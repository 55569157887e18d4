"""A way to spare a test the walks of a stage that are known to find nothing."""

import pytest

from quorate.workbench.sim.walk_schedulers import take_walk


def begin_with_walk(number: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let each case of a stage begin with a later walk, such as the first that is known to fail.

    If other walks fail instead one day, the test only becomes slower. The nightly tests grade the
    same solutions with the stage's own walks.
    """
    monkeypatch.setattr(
        "quorate.workbench.labs.stages.take_walk",
        lambda world, seed, *rest: take_walk(world, seed + number, *rest),
    )
