"""Counts the elements of a msgpack value without decoding it.

The cost of decoding depends on the number of elements, and not on the number of bytes. A value of
4 MB may be one string, which takes a millisecond, or a million nested lists, which take over a
second and 200 MB. msgspec has no limit for that, so large untrusted values are scanned first.
"""

from typing import NamedTuple

from quorate.errors import BadMessage

CONTAINER_S = 1.5e-6
"""An estimate of the processor time for decoding, checking and applying one array or map. Each
command and each read is an array, and the scalars within it cost little."""

_BIN_8 = 0xC4
_FIXED_SIZES = {
    **dict.fromkeys((*range(0x80), 0xC0, 0xC1, 0xC2, 0xC3, *range(0xE0, 0x100)), 1),
    **{0xA0 + length: 1 + length for length in range(32)},  # short strings
    **dict(zip(range(0xCA, 0xD4), (5, 9, 2, 3, 5, 9, 2, 3, 5, 9), strict=True)),  # numbers
    **dict(zip(range(0xD4, 0xD9), (3, 4, 6, 10, 18), strict=True)),  # short extensions
}
_SIZES = [_FIXED_SIZES.get(first, 0) for first in range(256)]
"""The size of a value with each first byte; 0 if it depends on what follows."""
_LENGTH_BYTES = {
    0xC4: 1, 0xC5: 2, 0xC6: 4,  # bytes
    0xC7: 1, 0xC8: 2, 0xC9: 4,  # extensions, whose length is followed by one byte for their type
    0xD9: 1, 0xDA: 2, 0xDB: 4,  # strings
    0xDC: 2, 0xDD: 4,  # arrays
    0xDE: 2, 0xDF: 4,  # maps
}  # fmt: skip
_NOT_HEADERS = bytes(set(range(256)) - {*range(0x80, 0xA0), *range(0xDC, 0xE0)})
_TRUNCATED = "msgpack value is truncated"


class TooManyElements(BadMessage):
    """A value has more elements than the limit allows."""


class Extent(NamedTuple):
    """The offset after a value, its number of elements at all depths including itself, and how many
    of those are arrays or maps."""

    end: int
    elements: int
    containers: int


def scan(data: bytes | memoryview, elements_max: int, at: int = 0) -> Extent:
    """Measure the value that starts at the offset `at`, in at most `elements_max` steps.

    Raises:
        TooManyElements: If the value announces more than `elements_max` elements.
        BadMessage: If the value is truncated.
    """
    sizes = _SIZES
    elements = 1
    containers = 0
    scanned = 0
    try:
        while scanned < elements:
            announced = elements
            for _ in range(announced - scanned):
                first = data[at]
                if size := sizes[first]:
                    at += size
                elif first < 0xA0:  # a short map or array
                    elements += first - 0x90 if first >= 0x90 else 2 * (first - 0x80)
                    containers += 1
                    at += 1
                elif first == _BIN_8:
                    at += 2 + data[at + 1]
                else:
                    start = at + 1 + _LENGTH_BYTES[first]
                    length = int.from_bytes(data[at + 1 : start])
                    if first >= 0xDC:
                        elements += length if first <= 0xDD else 2 * length
                        containers += 1
                        at = start
                    else:
                        at = start + length + (0xC7 <= first <= 0xC9)
            scanned = announced
            if elements > elements_max:
                raise TooManyElements(f"message must have at most {elements_max:,} elements")
    except IndexError:
        raise BadMessage(_TRUNCATED) from None
    if at > len(data):
        raise BadMessage(_TRUNCATED)
    return Extent(at, elements, containers)


def containers_at_most(data: bytes) -> int:
    """An upper bound for the arrays and maps in a value, which is far cheaper than a scan."""
    return len(data.translate(None, _NOT_HEADERS))


def array_header(data: bytes | memoryview, at: int = 0) -> tuple[int, int]:
    """The length of the array at the offset `at`, and the offset of its first element.

    Raises:
        BadMessage: If no array starts there.
    """
    first = data[at] if at < len(data) else 0
    if 0x90 <= first < 0xA0:
        return first - 0x90, at + 1
    if first not in (0xDC, 0xDD):
        raise BadMessage("expected a msgpack array")
    start = at + 1 + _LENGTH_BYTES[first]
    return int.from_bytes(data[at + 1 : start]), start
