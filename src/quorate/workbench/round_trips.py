"""Decides which nodes of a world have their values tested against the runtime's codecs."""

from quorate.kernel import NodeId, World
from quorate.runtime.round_trip import RoundTrip
from quorate.workbench.adversary.strategy import is_faithful
from quorate.workbench.lint.introspection import has_user_roles


def round_trips(world: World) -> dict[NodeId, RoundTrip]:
    """Return, for each correct node, a check that its values survive encoding and decoding.

    The result is empty unless the world contains a user's own actors, because the test suite
    already checks the values of the catalogue's protocols.
    """
    if not has_user_roles(world):
        return {}
    return {
        node.me: RoundTrip(node, world.processes) for node in world.processes if is_faithful(node)
    }
