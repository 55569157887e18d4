"""Reads just enough of a request to reject it, from the first bytes of its frame."""

import msgspec

from quorate._util.msgpack_scan import array_header, scan
from quorate.errors import BadMessage
from quorate.store.api import limits, messages

HEAD_BYTES = 64
"""Enough for the tag of any request, the numbers after it, and the length of a write's commands."""


def tag_of(head: bytes) -> str:
    """The tag of the message that starts with `head`. Raises BadMessage or one of DECODE_ERRORS."""
    _, at = array_header(head)
    return msgspec.msgpack.decode(head[at : scan(head, 1, at).end], type=str)


def placeholder(head: bytes) -> messages.Request:
    """A request without content, whose ErrorResponse is that of the request starting with `head`.

    Raises:
        BadMessage: If `head` is not the start of a request. It may also be one of DECODE_ERRORS.
    """
    match tag := tag_of(head):
        case "w":
            (_, first, _, _), at = _numbers(head, 4)
            count, _ = array_header(head, at)
            if count > limits.OPERATIONS_MAX:
                raise BadMessage(f"write must have at most {limits.OPERATIONS_MAX:,} commands")
            return messages.Write(0, first, 0, 0, [messages.NoOp()] * count)
        case "q" | "d" | "g":
            return messages.Query(_numbers(head, 1)[0][0], [])
        case "v" | "k" | "u" | "c":
            return messages.Unwatch(_numbers(head, 1)[0][0])
        case "n":
            return messages.Bootstrap(0)
        case "m":
            return messages.Reconfigure(messages.MemberAction.LEAD, "")
        case "s":
            return messages.Status()
        case "b":
            return messages.ReadSnapshot()
        case "h" | "p":
            raise BadMessage(f"expected the tag of a request, got {tag!r}")
    return messages.UnknownRequest(_numbers(head, 1)[0][0])


def _numbers(head: bytes, count: int) -> tuple[list[int], int]:
    """The integers that follow the tag, and the offset after them."""
    at = scan(head, 1, array_header(head)[1]).end
    numbers = []
    for _ in range(count):
        end = scan(head, 1, at).end
        numbers.append(msgspec.msgpack.decode(head[at:end], type=int))
        at = end
    return numbers, at
