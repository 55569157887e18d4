"""Generates arguments from descriptions of their data, for the property test of the digest.

A description is a nested tuple, and two are equal exactly if they describe the same data. `build`
chooses one of the many Python values with that data. As a program, this module prints the digests.
"""

import dataclasses
import json
import random
import sys
from collections import deque
from datetime import UTC, date, datetime, timedelta, timezone
from decimal import Decimal
from fractions import Fraction
from typing import Any, NamedTuple
from uuid import UUID, uuid4

import attrs
import msgspec
import pydantic

from support.recipes.retries import digest

type Description = tuple[str, Any]

# There are few scalars, so that many descriptions differ only slightly. The strings imitate the
# other values, and the punctuation of the text from which the digest is computed.
_STRINGS = "", "0", "0x0", "None", "a", "a','a", "{}", "[]", "2027-01-01", str(UUID(int=0)), "é"
_SCALARS: list[Description] = [
    ("none", None),
    *(("string", it) for it in _STRINGS),
    *(("halves", it) for it in (-2, 0, 1, 2)),
    *((kind, it) for kind in ("bytes", "uuid", "date", "instant") for it in (0, 1)),
]
_DEFAULT: Description = "halves", 0


@dataclasses.dataclass
class Dataclass:
    a: Any
    b: Any = 0
    id: UUID = dataclasses.field(default_factory=uuid4, compare=False)

    def __post_init__(self) -> None: ...


@attrs.define
class Attrs:
    a: Any
    b: Any = 0
    id: UUID = attrs.field(factory=uuid4, eq=False)


class Model(pydantic.BaseModel):
    a: Any
    b: Any = 0
    id: UUID = pydantic.Field(default_factory=uuid4)


class Struct(msgspec.Struct):
    a: Any
    b: Any = 0


class Pair(NamedTuple):
    a: Any
    b: Any = 0


class Plain:
    def __init__(self, a: Any, b: Any = 0) -> None:
        self.first, self.second = a, b


_CLASSES = {cls.__name__: cls for cls in (Dataclass, Attrs, Model, Struct, Pair, Plain)}


def descriptions(seed: int, count: int) -> list[Description]:
    """Return descriptions of up to three levels, which are the same in every process."""
    rng = random.Random(seed)
    return [_describe(rng, rng.randrange(4)) for _ in range(count)]


def _describe(rng: random.Random, depth: int) -> Description:
    if depth == 0:
        return rng.choice(_SCALARS)
    kind = rng.choice(["list", "set", "dict", *_CLASSES])
    parts = [_describe(rng, rng.randrange(depth)) for _ in range(3)]
    keys = sorted(rng.sample(_SCALARS, rng.randrange(4)), key=repr)
    match kind:
        case "list":
            return kind, tuple(parts[: len(keys)])
        case "set":
            return kind, tuple(keys)
        case "dict":
            return kind, tuple(zip(keys, parts, strict=False))
        case _:
            return kind, (parts[0], rng.choice([parts[1], _DEFAULT]))


def build(description: Description, rng: random.Random) -> Any:
    """Return a value with the data, with a random choice of types, orders and omitted defaults."""
    kind, data = description
    match kind:
        case "none" | "string":
            return data
        case "halves":
            forms = [data / 2, Fraction(data, 2), Decimal(data) / 2, Decimal(f"{data / 2:.3f}")]
            return rng.choice(forms if data % 2 else [*forms, data // 2])
        case "bytes":
            return b"a" * data
        case "uuid":
            return UUID(int=data)
        case "date":
            return date(2027, 1, 1 + data)
        case "instant":
            zone = timezone(timedelta(hours=rng.randrange(-3, 4)))
            return datetime(2027, 1, 1 + data, tzinfo=UTC).astimezone(zone)
        case "list":
            return rng.choice([list, tuple, deque])(build(it, rng) for it in data)
        case "set":
            return rng.choice([set, frozenset])(
                build(it, rng) for it in rng.sample(data, len(data))
            )
        case "dict":
            items = [(build(key, rng), build(it, rng)) for key, it in rng.sample(data, len(data))]
            return rng.choice([dict, frozendict])(items)
        case _:
            fields = {"a": build(data[0], rng), "b": build(data[1], rng)}
            if data[1] == _DEFAULT and rng.random() < 0.5:
                del fields["b"]
            return _CLASSES[kind](**fields)


if __name__ == "__main__":
    seed, count, variant = map(int, sys.argv[1:])
    choices = random.Random(variant)
    print(json.dumps([digest(build(it, choices)).values for it in descriptions(seed, count)]))
