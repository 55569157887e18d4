"""Options that take a duration, such as 90s, or a size, such as 2GiB."""

import re
from collections.abc import Mapping
from typing import Any

import click

from quorate._util.parameters import Option

SECONDS = {"": 1, "ms": 0.001, "s": 1, "m": 60, "h": 3_600, "d": 86_400}
BYTES = {
    "": 1,
    "b": 1,
    "kb": 10**3,
    "mb": 10**6,
    "gb": 10**9,
    "kib": 2**10,
    "mib": 2**20,
    "gib": 2**30,
}


def parse_time(text: object) -> float:
    """Return the seconds of a duration such as 90 or 2m. Raises click.BadParameter."""
    if str(text).endswith("M"):
        raise click.BadParameter(
            f"M could mean minutes or months, got {text!r}; write minutes as 30m, or days as 30d"
        )
    return _parse(text, SECONDS, "expected seconds, or a duration such as 30m, 12h or 90d")


def time_option(help: str, *, least_s: float = 0.0, show_default: bool | str = True) -> Any:
    """Declare an option whose value is a float of seconds."""

    def parse(text: object) -> float:
        time_s = parse_time(text)
        if time_s < least_s:
            raise click.BadParameter(f"must be at least {least_s:g} seconds, got {text!r}")
        return time_s

    return Option(parser=parse, metavar="TIME", help=help, show_default=show_default)


def size_option(help: str, *, show_default: bool | str = True) -> Any:
    """Declare an option whose value is an int of bytes."""

    def parse(text: object) -> int:
        return int(_parse(text, BYTES, "expected bytes, or a size such as 500MB or 2GiB"))

    return Option(parser=parse, metavar="SIZE", help=help, show_default=show_default)


def _parse(text: object, units: Mapping[str, float], rule: str) -> float:
    """Parse a number with a unit, and return the number multiplied by that unit's factor.

    `text` need not be a string, because an option's default is parsed too. Invalid input raises
    click.BadParameter with `rule` in its message.
    """
    match = re.fullmatch(r"(\d{1,18}(?:\.\d+)?|\.\d+) ?([a-z]*)", str(text).lower())
    if match is None or match[2] not in units:
        raise click.BadParameter(f"{rule}, got {text!r}")
    return float(match[1]) * units[match[2]]
