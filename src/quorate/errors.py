"""The kinds of errors, by what is at fault: the caller, a peer, a protocol or the disk."""

from __future__ import annotations


class QuorateError(Exception):
    """Base of every error that Quorate raises on purpose."""


class UsageError(QuorateError):
    """The caller made a mistake: the message says what is wrong and what to do."""


class BadMessage(QuorateError):
    """A peer or client sent invalid bytes: they are dropped and counted, without a crash."""


class ProtocolBug(QuorateError):
    """An invariant of a protocol is broken: the actor stops for good."""


class StorageError(QuorateError):
    """The disk failed, or its contents cannot be trusted: the node stops."""


class DataLost(StorageError):
    """A node has lost data that it had on disk; other members may have copies.

    Attributes:
        problem: What was lost, without the advice.
    """

    def __init__(self, problem: str, node: str) -> None:
        advice = f"`quorate member replace {node}` rebuilds this node from them"
        super().__init__(f"{problem}. If the other members are healthy, {advice}")
        self.problem = problem
