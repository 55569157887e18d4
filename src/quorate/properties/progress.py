"""The output by which a node says that it cannot make progress."""

from __future__ import annotations

from quorate.kernel import Output


class Blocked(Output, frozen=True):
    """This node has waited for other nodes for long, and keeps trying. `reason` is for people."""

    reason: str
