"""The values of fault settings: enumerations, their text form, and which ones go together."""

import enum
from typing import Any

from quorate.workbench.sim.topology import FULL


class Timing(enum.Enum):
    """What nodes may assume about message delays."""

    UNIFORM = "uniform"  # evenly spread over `delay_us`, except for `delay`; no guarantee to nodes
    SYNCHRONOUS = "synchronous"  # always within `delay_us`, so nodes may rely on it
    PARTIAL = "partial"  # asynchronous until `gst_ms`, then synchronous
    ASYNCHRONOUS = "asynchronous"  # finite, but without a bound


class WhenFull(enum.Enum):
    """What happens to a message when a bounded link is full."""

    BLOCK = "block"  # its sender waits: nothing is lost, but a deadlock is possible
    DROP = "drop"  # it is lost, but its sender can go on and resend it


def compatible_with(settings: dict[str, Any], synchronous: bool = False) -> dict[str, Any]:
    """Return fixed values for the settings that could contradict `settings` if drawn at random.

    `synchronous` says whether the world is synchronous.
    """
    given = {name: format_setting(value) for name, value in settings.items()}
    compatible: dict[str, Any] = {}
    if given.get("topology") == FULL:
        compatible |= {"link_buffer": 0}
    if given.get("timing") == Timing.SYNCHRONOUS.value:
        compatible |= {"delay": 0.0, "slow_nodes": 0, "pause_rate": 0.0}
    if given.get("strobe_ms", "0") != "0":
        compatible |= {"drift_ppm": 0, "skew_ms": 0, "disk_us": 0}
        if synchronous:  # a message must arrive in the round in which it was sent
            compatible |= {"delay_us": (0, 900)}
    return compatible


def format_setting(value: object) -> str:
    """Return a setting as written on the command line."""
    if isinstance(value, tuple):
        return ",".join(map(format_setting, value))
    return str(value.value if isinstance(value, enum.Enum) else value)
