"""What each format of a store includes. `python -m support.compatibility.shapes` records today's.

A shape describes each struct, field and member of an enum that can be in a log, in a snapshot, or
in a response on which PBFT's replicas must agree.
"""

import json
import subprocess
import sys
from collections.abc import Iterator, Mapping
from typing import Any, get_args

from msgspec import inspect

from quorate.store.api import messages, users
from quorate.store.api.pbft.credentials import OrderedRequest, Responses
from quorate.store.api.results import RangeResult, StoreInfo
from quorate.store.api.store_format import FORMAT
from quorate.store.state.log_entry import Entry
from quorate.store.state.state_machine import Header, SnapshotChunk
from quorate.store.transports.postgres.entries import DatabaseEntry
from support.paths import TESTS

SHAPES = TESTS / "compatibility/formats"
RECORD = "PYTHONPATH=tests .venv/bin/python -m support.compatibility.shapes"

_GATED = {"command": messages.Command, "read": messages.Read, "request": OrderedRequest}
"""The unions whose members the gate checks. No other union may grow."""
_READ_RESULTS = (
    RangeResult,
    StoreInfo,
    users.Identity,
    users.Directory,
    users.Usage,
    users.LeaseInfo,
)
_ROOTS = OrderedRequest, Entry, DatabaseEntry, Header, SnapshotChunk, Responses, *_READ_RESULTS

Shape = dict[str, str]
"""A description for each `Class` and each `Class.name`."""


def shape_of(*roots: Any) -> Shape:
    """The shape of all that some types contain."""
    shape: Shape = {}

    def describe(info: inspect.Type) -> str:
        if isinstance(info, inspect.UnionType):
            names = " | ".join(map(describe, info.types))
            kinds = {getattr(each, "cls", None) for each in info.types}
            return next((it for it in _GATED if kinds == {*get_args(_GATED[it])}), names)
        if not isinstance(info, inspect.StructType | inspect.NamedTupleType | inspect.EnumType):
            name = type(info).__name__.removesuffix("Type").lower()
            nested = [getattr(info, it, None) for it in ("item_type", "key_type", "value_type")]
            parts = [*filter(None, nested), *getattr(info, "item_types", ())]
            return f"{name}[{', '.join(map(describe, parts))}]" if parts else name
        name = info.cls.__name__
        if name not in shape:
            roles = [role for role, union in _GATED.items() if info.cls in get_args(union)]
            tag = getattr(info, "tag", None)
            shape[name] = ", ".join([*roles, "no tag" if tag is None else f"tag {tag}"])
            if isinstance(info, inspect.EnumType):
                shape.update({f"{name}.{it.name}": repr(it.value) for it in info.cls})
            for index, field in enumerate(getattr(info, "fields", ())):
                shape[f"{name}.{field.name}"] = f"field {index}, {describe(field.type)}"
        return name

    for info in inspect.multi_type_info(roots):
        describe(info)
    return dict(sorted(shape.items()))


def current_shape() -> Shape:
    """The shape of all that this release can write."""
    return shape_of(*_ROOTS)


def recorded_shapes() -> dict[int, Shape]:
    """The shape of each format."""
    return {int(file.stem): json.loads(file.read_text()) for file in SHAPES.glob("*.json")}


def differences(old: Shape, new: Shape) -> list[str]:
    """The names that were added, removed or changed."""
    return sorted(name for name in old | new if old.get(name) != new.get(name))


def violations(shapes: Mapping[int, Shape], added_in: Mapping[str, int]) -> Iterator[str]:
    """Describe how formats break the rules of the gate, whose table is `added_in`."""
    in_requests = shape_of(OrderedRequest)
    for format in sorted(shapes)[1:]:
        old, new = shapes[format - 1], shapes[format]
        for name in differences(old, new):
            owner = name.partition(".")[0]
            is_gated = new.get(name, "").startswith(tuple(_GATED))
            if name in old:
                yield f"{name} of format {format - 1} must not change"
            elif owner in old and owner in in_requests:
                yield f"{name} must be part of a new kind: the gate sees only the tags of requests"
            elif (owner in old or is_gated) and added_in.get(name) != format:
                yield f"ADDED_IN must have {name!r}: {format}"


def main() -> None:
    file = SHAPES / f"{FORMAT}.json"
    # A commit that has added the file, and that a release's tag contains, has been published.
    git = ["git", "log", "--tags=v[0-9]*", "--format=%h", "--ignore-missing", "--", file.name]
    if subprocess.run(git, cwd=SHAPES, capture_output=True, check=True).stdout:
        sys.exit(f"format {FORMAT} has been released, and never changes: raise FORMAT first")
    file.write_text(json.dumps(current_shape(), indent=0) + "\n")


if __name__ == "__main__":
    main()
