"""The description of a run, and its encoding in the fragment of a link (the part after "#")."""

import base64
import zlib
from urllib.parse import parse_qsl

import msgspec

from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.kernel import Header
from quorate.kernel.values import encode_hook
from quorate.workbench.playground.moves import Move

EXECUTOR = "play"
RUN_MAX_BYTES = 2_000_000


class Playthrough(msgspec.Struct, frozen=True, omit_defaults=True):
    """Everything that determines what the page shows.

    Attributes:
        header: The protocol, world, mutant and settings of the run.
        moves: The moves, including those that were taken back. None starts every node.
        at: How many of the moves have been made. None means all.
        title: What the run shows, in words.
    """

    header: Header
    moves: tuple[Move, ...] | None = None
    at: int | None = None
    title: str = ""


def fragment_of(run: Playthrough) -> str:
    """Encode a run as the fragment of a link."""
    packed = zlib.compress(msgspec.json.encode(run, enc_hook=encode_hook), 9)
    return "run=" + base64.urlsafe_b64encode(packed).decode().rstrip("=")


def run_in(fragment: str) -> Playthrough:
    """Decode the run in the fragment of a link.

    The fragment comes from `fragment_of`, or has the form "protocol=NAME&world=NAME&mutant=NAME".
    Raises UsageError if it is invalid.
    """
    fields = dict(parse_qsl(fragment))
    try:
        if "run" not in fields:
            return Playthrough(msgspec.convert({**fields, "executor": EXECUTOR}, prepared(Header)))
        packed = base64.urlsafe_b64decode(fields["run"] + "==")
        text = zlib.decompressobj().decompress(packed, RUN_MAX_BYTES)
        return msgspec.json.decode(text, type=prepared(Playthrough))
    except (ValueError, zlib.error, msgspec.DecodeError) as error:
        raise UsageError(
            "this link does not describe a run; check that it was copied completely"
        ) from error
