"""Runs, and the part of a link after "#" that reproduces one."""

from __future__ import annotations

import base64
import zlib
from urllib.parse import parse_qsl

import msgspec

from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.kernel import Header, encode_hook
from quorate.workbench.playground.moves import Move

EXECUTOR = "play"
RUN_MAX_BYTES = 2_000_000


class Playthrough(msgspec.Struct, frozen=True, omit_defaults=True):
    """Everything that determines what the page shows.

    Attributes:
        header: The world.
        moves: The moves, including those that were taken back. None starts every node.
        at: How many of them have been made. None means all.
        title: What the run shows, in words.
    """

    header: Header
    moves: tuple[Move, ...] | None = None
    at: int | None = None
    title: str = ""


def fragment_of(run: Playthrough) -> str:
    """The run as the fragment of a link."""
    packed = zlib.compress(msgspec.json.encode(run, enc_hook=encode_hook), 9)
    return "run=" + base64.urlsafe_b64encode(packed).decode().rstrip("=")


def run_in(fragment: str) -> Playthrough:
    """The run in a fragment: one from `fragment_of`, or "protocol=NAME&world=NAME&mutant=NAME".

    Raises UsageError if it is neither.
    """
    fields = dict(parse_qsl(fragment))
    try:
        if "run" not in fields:
            return Playthrough(msgspec.convert({**fields, "executor": EXECUTOR}, prepared(Header)))
        packed = base64.urlsafe_b64decode(fields["run"] + "==")
        text = zlib.decompressobj().decompress(packed, RUN_MAX_BYTES)
        return msgspec.json.decode(text, type=prepared(Playthrough))
    except (ValueError, zlib.error, msgspec.DecodeError) as error:
        raise UsageError(f"invalid link ({error}); check that it was copied completely") from error
