"""The moves that a player can make. Messages are numbered in the order in which they appear."""

import msgspec

from quorate.kernel import NodeId, Timer


class _Move(msgspec.Struct, frozen=True, tag=True, omit_defaults=True, forbid_unknown_fields=True):
    pass


class Loss(msgspec.Struct, frozen=True, omit_defaults=True):
    """What a crash loses; see `quorate.kernel.Crash`."""

    sent: int = 0
    forgets: int = 0
    undone: int = 0
    unheard: int = 0


class StepMove(_Move, frozen=True, kw_only=True):
    """A move that runs a handler of a node.

    The attributes are needed only to replay a step of the model checker or the simulator.

    Attributes:
        at_ms: The time on the node's clock, or None for the time of the playground's session.
        heard: Whether the step's messages and outputs leave the node. They do not if the node
            crashes first.
        crash: What is lost if the node crashes within the step.
    """

    at_ms: int | None = None
    heard: bool = True
    crash: Loss | None = None


class StartNode(StepMove, frozen=True):
    """Start a node, or restart it after a crash."""

    node: NodeId


class Deliver(StepMove, frozen=True):
    """Deliver a message in flight."""

    message: int


class Fire(StepMove, frozen=True):
    """Let a timer expire."""

    role: NodeId
    timer: Timer


class Pick(StepMove, frozen=True):
    """A move that sets the outcome of a node's random choice to `value`."""

    role: NodeId
    key: str
    value: bool | int | str


class CrashNode(_Move, frozen=True):
    """Crash a node between two steps."""

    node: NodeId
    loss: Loss = Loss()


class Drop(_Move, frozen=True):
    """Lose a message in flight."""

    message: int


class Duplicate(_Move, frozen=True):
    """Put another copy of a message in flight."""

    message: int


class Lie(_Move, frozen=True):
    """A move that replaces a message in flight with a forgery. The sender, `node`, is a traitor."""

    node: NodeId
    message: int
    forgery: int


class Cut(_Move, frozen=True):
    """Cut the links between a node and some others, in both directions."""

    node: NodeId
    others: tuple[NodeId, ...]


class Heal(_Move, frozen=True):
    """Repair all links."""


Move = StartNode | Deliver | Fire | Pick | CrashNode | Drop | Duplicate | Lie | Cut | Heal
