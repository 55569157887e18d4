"""Builds the world that the header of a trace names."""

from __future__ import annotations

from functools import reduce
from operator import or_
from typing import Any

import msgspec

from quorate.kernel import Header, World, decode_hook, messages_of
from quorate.workbench.adversary import with_adversaries
from quorate.workbench.adversary.arbitrary_sender import with_traitors
from quorate.workbench.mutants import build_world


def world_of(header: Header) -> World:
    """The world of a trace, including its traitors."""
    world = build_world(header.protocol, header.world, header.settings, header.mutant)
    if header.lies:
        kinds: Any = reduce(or_, messages_of(world.processes))
        lies = {
            name: tuple((to, msgspec.convert(raw, kinds, dec_hook=decode_hook)) for to, raw in each)
            for name, each in header.lies.items()
        }
        world = msgspec.structs.replace(world, byzantine=lies, symmetry=())
    return with_traitors(with_adversaries(world, header.adversaries))
