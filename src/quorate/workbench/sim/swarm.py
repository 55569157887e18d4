"""Swarm testing: each seed draws its own mix of faults.

The order of the draws is part of what a seed means: changing it changes every run.
Source: Groce et al., Swarm Testing, ISSTA 2012.
"""

import random
from collections.abc import Callable
from typing import Any

from quorate.kernel import Kind, Network, World
from quorate.workbench.sim.fault_options import (
    Timing,
    WhenFull,
    compatible_with,
)
from quorate.workbench.sim.partitions import Shape
from quorate.workbench.sim.topology import FULL

CRASHES = (
    "crash_rate", "stop_rate", "disk_full_rate", "disk_error_rate", "torn", "bit_rot", "misdirected"
)  # fmt: skip
"""Faults that can take a node down, or damage its disk, any number of times."""
GROUPS = (
    ("drop", "duplicate"),
    ("delay",),
    ("timing",),
    ("topology", "link_buffer", "link_full"),
    ("slow_nodes",),
    ("disk_us",),
    ("disk_full_rate", "disk_error_rate", "torn", "bit_rot", "misdirected"),
    ("crash_rate", "crash_points"),
    ("stop_rate",),
    ("pause_rate",),
    ("partition_rate",),
)
"""Groups of faults that a swarm leaves out together."""


def draw_settings(
    seed: int, world: World | None, as_declared: bool, fixed: dict[str, Any]
) -> dict[str, Any]:
    """Return the settings of `Faults` for a seed. `Faults.swarm` describes the arguments."""
    draw = random.Random(f"{seed}/swarm")
    is_limited = world is not None and as_declared and not world.unlimited_faults
    if world is not None and world.synchronous:
        synchronous = _draw_synchronous(draw, world, is_limited)
        return synchronous | compatible_with(fixed, True) | fixed
    if world is not None and as_declared and world.has_reliable_links:
        return _draw_reliable(draw, world) | compatible_with(fixed) | fixed

    def maybe(most: float) -> float:
        return most * draw.random() ** 2 if draw.random() < 0.7 else 0.0

    drawn: dict[str, Any] = {
        "drop": maybe(0.3),
        "duplicate": maybe(0.3),
        "delay": 1.0 if draw.random() < 0.2 else maybe(0.3),
        "extra_delay_us": draw.choice((20_000, 200_000, 2_000_000)),
        "disk_us": draw.choice((0, 200, 5_000, 50_000)),
        "crash_rate": maybe(4.0),
        "mid_step": draw.random(),
        "down_ms": draw.choice(((1, 60), (50, 2_000))),
        "pause_rate": maybe(3.0),
        "pause_ms": draw.choice(((10, 200), (50, 1_500))),
        "partition_rate": maybe(3.0),
        "partition_shapes": tuple(draw.sample(list(Shape), draw.randint(1, len(Shape)))),
        "partition_ms": draw.choice(((50, 500), (100, 3_000), (1_000, 10_000))),
        "drift_ppm": draw.choice((0, 200, 20_000)),
        "skew_ms": draw.choice((0, 5_000)),
        "timing": draw.choice((*[Timing.UNIFORM] * 4, Timing.PARTIAL, Timing.ASYNCHRONOUS)),
        "gst_ms": draw.choice((1_000, 10_000)),
        "slow_nodes": draw.choice((0, 0, 0, 1, 2)),
        "lag_us": draw.choice(((1_000, 10_000), (20_000, 200_000))),
        "topology": draw.choice((*[FULL] * 5, "star", "line", "ring", "tree")),
    }

    if (drawn | fixed)["topology"] != FULL:
        drawn["link_buffer"] = draw.choice((0, 0, 4, 16))
        drawn["link_full"] = WhenFull.DROP  # blocking can last forever
    drawn |= _draw_node_faults(draw, maybe)
    if world is not None and is_limited:
        drawn |= _draw_lossy(draw, world)

    return _without_some_groups(draw, drawn) | compatible_with(fixed) | fixed


def _draw_node_faults(draw: random.Random, maybe: Callable[[float], float]) -> dict[str, Any]:
    """Draw the settings of the faults that take nodes down or damage their disks."""
    return {
        "disk_full_rate": maybe(0.5),
        "disk_error_rate": maybe(1.0),
        "torn": draw.random(),
        "stop_rate": maybe(0.3),
        "bit_rot": maybe(0.1),
        "misdirected": maybe(0.1),
        "crash_points": draw.choice((0, 0, 1, 2, 3)),
        "crash_within": draw.choice((4, 12, 40)),
    }


def _draw_crashes(draw: random.Random, world: World) -> dict[str, Any]:
    """Draw settings for at most as many crashes as the world allows.

    If the world has an AtRest property, the crashes are permanent in half of the seeds.
    """
    points = draw.randint(0, world.crashes)
    if world.has_reliable_links:  # crashes are the only faults, so most seeds have all of them
        points = max(points, draw.choice((0, world.crashes)))
    if any(prop.kind is Kind.AT_REST for prop in world.properties) and draw.random() < 0.5:
        within = draw.choice((1, 4))
        mid_step = draw.choice((0.0, 1.0))
        stops = {"stop_points": points, "stop_within": within, "mid_step": mid_step}
        return stops | {"survivable": False, "crash_points": 0}
    return {"crash_points": points, "crash_again": False}


def _draw_lossy(draw: random.Random, world: World) -> dict[str, Any]:
    """Draw settings for lossy links, and for at most as many crashes as the world allows."""
    often = {name: draw.choice((0.0, 0.1, 0.5)) for name in ("drop", "duplicate")}
    return often | dict.fromkeys(CRASHES, 0) | _draw_crashes(draw, world) | _clock_errors(world)


def _clock_errors(world: World) -> dict[str, Any]:
    """Return the settings that keep clocks as exact as the world declares them, if it does."""
    return {} if world.clocks is None else {"drift_ppm": world.clocks.drift_ppm, "skew_ms": 0}


def _draw_reliable(draw: random.Random, world: World) -> dict[str, Any]:
    """Draw the settings for a world whose links lose no messages."""
    least, most = draw.choice(((500, 2_000), (500, 50_000), (500, 2_000_000)))
    crashes = _draw_crashes(draw, world)
    drawn = {
        "crash_within": draw.choice((1, 4, 12)),
        "mid_step": draw.random(),
        "down_ms": draw.choice(((1, 60), (50, 2_000))),
        "waits_for_restart": True,
    } | crashes

    if world.network is Network.ROUNDS:
        return drawn | {"delay_us": (500, 500), "timing": Timing.SYNCHRONOUS, "strobe_ms": 2}
    drawn |= _clock_errors(world) | {
        "delay_us": (least, most),
        "duplicate": draw.choice((0.0, 0.3)) if world.network is Network.SET else 0.0,
        "slow_nodes": draw.choice((0, 1, 2)),
        "lag_us": (1_000, 50_000),
        "disk_us": draw.choice((0, 200, 50_000)),
        # For a while, a very late message has the same effect as a lost one.
        "delay": draw.choice((0.0, 0.1, 0.3, 0.5)),
        "extra_delay_us": draw.choice((200_000, 2_000_000, 20_000_000)),
    }
    # A crash undoes all steps that wait for a slow disk, and so loses all of their messages.
    return drawn | {"disk_us": 0} if world.crashes else drawn


def _without_some_groups(draw: random.Random, drawn: dict[str, Any]) -> dict[str, Any]:
    """Return the drawn settings, from which most seeds remove some groups of faults.

    With all faults at once, a protocol rarely gets to a state in which one of them would matter.
    """
    gone: set[str] = set()
    if draw.random() < 0.6:
        gone.update(name for group in GROUPS if draw.random() < 0.6 for name in group)
    return {name: value for name, value in drawn.items() if name not in gone}


def _draw_synchronous(draw: random.Random, world: World, is_limited: bool) -> dict[str, Any]:
    """Draw the settings for a synchronous world, in which nodes may stop.

    If the world's nodes return, they crash and restart instead in half of the seeds. `is_limited`
    says whether there may only be as many crashes as the world declares.
    """
    drawn: dict[str, Any] = {
        "timing": Timing.SYNCHRONOUS,
        "delay_us": draw.choice(((500, 2_000), (1_000, 1_000), (0, 90_000), (50_000, 90_000))),
        "disk_us": draw.choice((0, 200, 5_000)),
        "stop_points": draw.choice((0, 1, 1, 2, 2, 3)),
        "survivable": False,
    }
    if world.returning and draw.random() < 0.5:
        drawn |= {
            "stop_points": 0,
            "crash_points": draw.randint(1, 5),
            "crash_within": draw.choice((4, 12)),
            "mid_step": draw.random(),
            "down_ms": draw.choice(((1, 60), (50, 2_000), (1, 6_000))),
        }
    if is_limited:
        for name in ("stop_points", "crash_points"):
            drawn[name] = min(drawn.get(name, 0), world.crashes)
        drawn["crash_again"] = False
    return drawn
