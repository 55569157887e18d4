"""Changes valid inputs at random, as bytes or within their JSON or MessagePack structure."""

import base64
import contextlib
import json
from random import Random
from typing import Any

from msgspec import MsgspecError, Raw, msgpack
from msgspec.json import encode as encode_json

TEXTS = [
    *("", "$", "$keys/", "a" * 300, "\0", "é", "-0", "1e999999999", "1E-999999999", "NaN", "sNaN"),
    *("Infinity", "9" * 5000, "0001-01-01T00:00:00+23:59", "9999-12-31T23:59:59-23:59", "24:00"),
    *("2026-03-29T02:30:00+01:00[Europe/Berlin]", "2026-01-01T00:00:00Z[../../etc/passwd]"),
    *("2026-01-01T00:00:00+00:00[Europe]", f"2026-01-01T00:00:00+00:00[{'a' * 300}]", "[[1]]"),
    *("P999999999999D", "1/0", "====", "{}", "[" * 2000, "builtins", "ExceptionGroup", "OSError"),
    *("SystemExit", "UnicodeDecodeError", "__class__", "__dict__", "::1%", "%ff"),
]
INTEGERS = [0, 1, -1, 255, 1 << 31, 1 << 62, (1 << 63) - 1, -(1 << 63), (1 << 64) - 1]
OTHERS = [None, True, 0.5, -0.0, 1e308, [], {}, [[]], [None] * 3, {"": {}}]
RAW_JSON = [
    *(b"1e999", b"9" * 5000, b'"\\ud800"', b'{"\\ud800":1}', b'"\xff"', b'{"a":1,"a":2}'),
    *(b"[" * depth + b"]" * depth for depth in (90, 300, 900, 5000)),
    *(b'{"a":' * depth + b"1" + b"}" * depth for depth in (90, 900)),
]
RAW_MSGPACK = [
    *(b"\xdd\xff\xff\xff\xff", b"\xdf\xff\xff\xff\xff", b"\xc6\xff\xff\xff\xff", b"\xa1\xff"),
    *(b"\x91" * 5000 + b"\0", b"\x81\x90\0", b"\xd4\1\0", b"\xcb\x7f\xf8" + bytes(6)),
    b"\xc7\x0c\xff" + b"\x7f" * 12,
    b"\xdd\x00\xff\xff\xff" * 50,
]
_PARSE_ERRORS = MsgspecError, ValueError, TypeError, RecursionError, OverflowError, MemoryError


def mutate(random: Random, data: bytes, others: list[bytes]) -> bytes:
    """Return a variant of `data`, which may contain parts of the other inputs."""
    for _ in range(random.choice((1, 1, 1, 2, 4))):
        data = _mutate_once(random, data, random.choice(others))
    return data


def _mutate_once(random: Random, data: bytes, other: bytes) -> bytes:
    if random.random() < 0.75:
        with contextlib.suppress(*_PARSE_ERRORS):
            tree = json.loads(data)
            return encode_json(_change(random, tree, [*_nodes(json.loads(other))], RAW_JSON))
        with contextlib.suppress(*_PARSE_ERRORS):
            tree = msgpack.decode(data)
            donors = [*_nodes(msgpack.decode(other))]
            return msgpack.encode(_change(random, tree, donors, RAW_MSGPACK))
    start = random.randrange(len(data) + 1)
    end = start + random.choice((0, 1, 1, 1, 4, len(data)))
    inserted = random.choice(
        (b"", random.randbytes(1), random.randbytes(1), b"9", other[start:], data[start:end] * 9)
    )
    return data[:start] + inserted + data[end:]


def _nodes(tree: Any) -> list[Any]:
    children = tree.values() if isinstance(tree, dict) else tree if isinstance(tree, list) else ()
    return [tree, *(node for child in children for node in _nodes(child))]


def _change(random: Random, tree: Any, donors: list[Any], raws: list[bytes]) -> Any:
    """Replace, remove, repeat or rename one node of a tree."""
    if isinstance(tree, dict | list) and tree and random.random() < 0.9:
        key: Any = random.choice([*tree] if isinstance(tree, dict) else range(len(tree)))
        if (choice := random.random()) < 0.8:
            tree[key] = _change(random, tree[key], donors, raws)
        elif choice < 0.9:
            del tree[key]
        elif isinstance(tree, dict):
            tree[random.choice([random.choice(TEXTS), _edited(random, str(key))])] = tree.pop(key)
        else:
            tree += [tree[key]] * random.choice((1, 50))
        return tree
    if isinstance(tree, bytes) and random.random() < 0.7:  # it may be an encoded record
        return _mutate_once(random, tree, tree)
    if isinstance(tree, str) and random.random() < 0.7:
        if random.random() < 0.3:
            with contextlib.suppress(ValueError):
                record = base64.b64decode(tree, validate=True)
                return base64.b64encode(_mutate_once(random, record, record)).decode()
        return random.choice([random.choice(TEXTS), _edited(random, tree)])
    if isinstance(tree, int) and random.random() < 0.6:
        return random.choice(INTEGERS)
    return random.choice(random.choice([TEXTS, INTEGERS, OTHERS, donors, [*map(Raw, raws)]]))


def _edited(random: Random, text: str) -> str:
    at = random.randrange(len(text) + 1)
    return text[:at] + random.choice(["", *"09-+:./[]e\0", "9" * 20]) + text[at + 1 :]
