"""Decides which nodes of a world have their values tested against the runtime's codecs."""

from __future__ import annotations

from quorate.kernel import NodeId, World
from quorate.runtime.round_trip import RoundTrip
from quorate.workbench.adversary.strategy import is_faithful
from quorate.workbench.lint.introspection import has_user_roles


def round_trips(world: World) -> dict[NodeId, RoundTrip]:
    """Return a codec check for each correct node of a user's world.

    The worlds of the catalogue get none, because the test suite already checks their values.
    """
    if not has_user_roles(world):
        return {}
    return {
        node.me: RoundTrip(node, world.processes) for node in world.processes if is_faithful(node)
    }
