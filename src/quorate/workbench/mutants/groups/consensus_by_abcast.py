"""Mutants of consensus by atomic broadcast."""

from functools import partial

from quorate.kernel import Context, NodeId, Output
from quorate.properties.delivery import Entered
from quorate.protocols.groups.consensus_by_abcast import Node
from quorate.workbench import mutants

mutant = partial(mutants.mutant, at_large={"nodes": 3})


@mutant(breaks="agreement", uniform=False)
class UsesNonUniformBroadcast:
    """The broadcast is not uniform: what only a crashed node delivered may be lost."""


@mutant(breaks="agreement")
class DecidesOwnValue(Node):
    """A node decides its own value if it proposed one."""

    def decide(self, ctx: Context, value: str) -> None:
        Node.decide(self, ctx, self.initial_value or value)


@mutant(breaks="decision is reachable")
class DoesNotBroadcastProposal(Node):
    """Nodes do not broadcast their values."""

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if not isinstance(output, Entered):
            Node.on_instance_output(self, ctx, role, output)
