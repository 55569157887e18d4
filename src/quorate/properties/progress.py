"""The output by which a node says that it cannot make progress."""

from quorate.kernel import Output


class Blocked(Output, frozen=True):
    """This node has been waiting for other nodes for a long time, and is still trying.

    `reason` is a human-readable explanation.
    """

    reason: str
