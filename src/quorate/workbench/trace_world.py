"""Builds the world that the header of a trace names."""

from collections.abc import Sequence
from functools import reduce
from operator import or_
from pathlib import Path
from typing import Any

import msgspec

from quorate._util.type_preparation import prepared
from quorate.kernel import Header, Network, Trace, World
from quorate.kernel.process import messages_of
from quorate.kernel.values import decode_hook
from quorate.protocols import allowed_file
from quorate.workbench.adversary import with_adversaries
from quorate.workbench.adversary.arbitrary_sender import with_traitors
from quorate.workbench.mutants import build_world
from quorate.workbench.traces.reader import read_header, read_trace


def world_of(header: Header) -> World:
    """Return the world of a trace, including its traitors."""
    world = build_world(header.protocol, header.world, header.settings, header.mutant)
    world = msgspec.structs.replace(world, **overrides_of(header))
    if header.lies:
        kinds: Any = reduce(or_, messages_of(world.processes))
        lies = {
            name: tuple(
                (to, msgspec.convert(raw, prepared(kinds), dec_hook=decode_hook))
                for to, raw in lies
            )
            for name, lies in header.lies.items()
        }
        world = msgspec.structs.replace(world, byzantine=lies, symmetry=())
    return with_traitors(with_adversaries(world, header.adversaries))


def overrides_of(header: Header) -> dict[str, Any]:
    """Return the fields of the world that a trace has replaced, such as by `--crashes`."""
    fields = {name: getattr(header, name) for name in ("network", "crashes", "synchronous")}
    return {name: value for name, value in fields.items() if value is not None}


def as_checked(header: Header, world: World) -> Header:
    """Return the header of a run of the checker, which keeps to synchrony only in rounds."""
    is_ignored = world.synchronous and world.network is not Network.ROUNDS
    return msgspec.structs.replace(header, synchronous=False) if is_ignored else header


def open_trace(path: Path, imports: Sequence[str] = ()) -> tuple[World, Trace]:
    """Return the trace in a file, and its world.

    Raises UsageError unless its protocol is in the catalogue, or is one of the files in `imports`.
    """
    header = read_header(path)
    if header.protocol.endswith(".py"):
        header = msgspec.structs.replace(header, protocol=allowed_file(header.protocol, imports))
    world = world_of(header)
    # A traitor has no handlers, but it receives the messages of the role that it replaces.
    loyal = build_world(header.protocol, header.world, header.settings, header.mutant)
    trace = read_trace(path, messages_of((*world.processes, *loyal.processes)))
    return world, msgspec.structs.replace(trace, header=header)
