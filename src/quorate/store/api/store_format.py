"""The version gate: a store has a format, and nothing is written that the format does not include.

During an upgrade, two releases apply the same log. A release stops at an entry that it cannot
decode, because its state would diverge if it skipped the entry. So if an upgraded leader wrote one
new command, all older replicas would exit, and exit again after each restart. A newer release
therefore acts like the release of the store's format, until an operator raises that format.

See docs/design/store.md#formats-are-recorded-and-an-operator-enables-new-ones.
"""

import enum
import functools
import re
from collections.abc import Mapping
from types import UnionType
from typing import get_args

import msgspec

from quorate._util.msgpack_scan import array_header, scan
from quorate._util.type_preparation import prepared
from quorate._version import __version__
from quorate.errors import BadMessage
from quorate.store.api import framing, limits, messages
from quorate.store.api.errors import IncompatibleVersion

FIRST_FORMAT = 1
"""The format of an empty store. A replica may replay its log from there, so this never changes."""
FORMAT = 1
"""The newest format that this release can apply."""
ADDED_IN: dict[str, int] = {}
"""The format that has introduced each name which the first format lacks: that of a command, a read
or a request, or `Class.name` for a field or for a member of an enum, such as a kind of entry."""
RELEASE = tuple(int(number) for number in re.findall(r"\d+", __version__)[:3])
"""This version of Quorate, in a form that can be compared."""

_PARTS = {
    framing.encode_body("w"): (4, messages.Command),
    framing.encode_body("q"): (1, messages.Read),
    framing.encode_body("d"): (1, messages.Read),
}
"""For the tags of writes and queries: the number of fields before their parts, and those parts."""


def includes(format: int, kind: type | enum.Enum) -> bool:
    """Whether a format has a kind of command, read, request or entry."""
    name = f"{type(kind).__name__}.{kind.name}" if isinstance(kind, enum.Enum) else kind.__name__
    return ADDED_IN.get(name, FIRST_FORMAT) <= format


def is_within(format: int, request: messages.Request) -> bool:
    """Whether a format includes a request, and each of its commands or reads."""
    if format == FORMAT:
        return True
    parts = (*getattr(request, "commands", ()), *getattr(request, "reads", ()))
    return all(includes(format, kind) for kind in {*map(type, (request, *parts))})


def restricted(format: int, request: bytes, kinds: UnionType = messages.Request) -> bytes:
    """Replace what a format lacks in an encoded request by `Unknown` or `UnknownRequest`.

    Only the tags are read, and all other bytes are kept. A release that can decode a new command
    thus gets the same result as one that cannot, even if the command is malformed. Otherwise a
    faulty client could make an old replica of PBFT execute a write that a new one rejects.

    Args:
        format: The format.
        request: A request of any release.
        kinds: The requests that the receiver accepts.

    Raises:
        BadMessage: If this is not a request of any release. It may also be one of DECODE_ERRORS.
    """
    tag, at = _tag_at(request, 0)
    if tag not in _tags(format, kinds):
        msgspec.msgpack.decode(tag, type=str)  # as the tag of each request is
        id = msgspec.msgpack.decode(request[at : scan(request, 1, at).end], type=int)
        return framing.encode_body(messages.UnknownRequest(id))
    if tag not in _PARTS:
        return request
    fields, part_kinds = _PARTS[tag]
    for _ in range(fields):
        at = scan(request, 1, at).end
    count, at = array_header(request, at)
    if count > limits.OPERATIONS_MAX:
        raise BadMessage(f"request must have at most {limits.OPERATIONS_MAX:,} parts")
    known = _tags(format, part_kinds)
    unknown = framing.encode_body(messages.Unknown(format))
    pieces = [request[:at]]
    for _ in range(count):
        end = scan(request, limits.ELEMENTS_MAX, at).end
        pieces.append(request[at:end] if _tag_at(request, at)[0] in known else unknown)
        at = end
    return b"".join((*pieces, request[at:]))


def restricted_request(format: int, request: messages.Request) -> messages.Request:
    """Like `restricted`, for a request that this release has decoded or made."""
    encoded = restricted(format, framing.encode_body(request))
    decoded: messages.Request = msgspec.msgpack.decode(encoded, type=prepared(messages.Request))
    return decoded


def _tag_at(data: bytes, at: int) -> tuple[bytes, int]:
    """The encoded tag of the struct at an offset, and the offset after the tag."""
    length, start = array_header(data, at)
    if not length:
        raise BadMessage("expected a tag, got an empty array")
    end = scan(data, 1, start).end
    return data[start:end], end


@functools.cache
def _tags(format: int, kinds: UnionType) -> frozenset[bytes]:
    included = (kind for kind in get_args(kinds) if includes(format, kind))
    return frozenset(framing.encode_body(kind.__struct_config__.tag) for kind in included)


def requested_format(write: messages.Write) -> int:
    """The highest format to which a write raises the store; 0 if it has no such command."""
    if messages.RaiseFormat not in map(type, write.commands):
        return 0
    return max(
        command.format for command in write.commands if type(command) is messages.RaiseFormat
    )


def check_members(format: int, announced: Mapping[str, int]) -> None:
    """Raise IncompatibleVersion unless each member has announced this format or a newer one.

    `announced` has 0 for a member that has not responded.
    """
    # The text is part of a response on which PBFT's replicas of different versions must agree.
    obstacles = [
        f"{name} knows only format {known}" if known else f"{name} is not responding"
        for name, known in sorted(announced.items())
        if known < format
    ]
    if obstacles:
        raise IncompatibleVersion(
            f"format {format} requires that all members can apply it, but {', '.join(obstacles)}",
            "upgrade and start each member first",
        )
