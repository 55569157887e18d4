"""Quorum systems: values that define which sets of nodes are enough to win a vote.

Sources: Gifford, Weighted Voting for Replicated Data, SOSP 1979; Cheung, Ammar and Ahamad, The Grid
Protocol, 1992; Howard, Malkhi and Spiegelman, Flexible Paxos, OPODIS 2016; Castro and Liskov 2002.
"""

import enum
from itertools import combinations
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.kernel.values import NodeId


class VoteStatus(enum.Enum):
    """Whether a vote is won, lost or still undecided."""

    PENDING = "pending"
    WON = "won"
    LOST = "lost"


class QuorumSystem(msgspec.Struct, frozen=True, tag=True, cache_hash=True):
    """Says which sets of nodes contain a quorum. Subclasses define `holds`.

    Attributes:
        nodes: The members.
    """

    nodes: tuple[NodeId, ...]

    def holds(self, voters: frozenset[NodeId]) -> bool:
        """Return whether `voters` contains a quorum.

        Subclasses override this method. Protocols call `won` instead, which ignores the votes of
        non-members.

        Args:
            voters: Some of the members.

        Returns:
            Whether the voters contain a quorum. If the result is true for a set of voters, it must
            also be true for every superset.
        """
        raise NotImplementedError

    def verdict(self, yes: frozenset[NodeId], no: frozenset[NodeId] = frozenset()) -> VoteStatus:
        """Tell whether a vote is won, lost or still undecided.

        Args:
            yes: The nodes that voted for it.
            no: The nodes that voted against it.

        Returns:
            `WON` if `yes` contains a quorum, `LOST` if the members outside `no` do not contain a
            quorum, and otherwise `PENDING`.
        """
        members = frozenset(self.nodes)
        if self.holds(yes & members):
            return VoteStatus.WON
        return VoteStatus.PENDING if self.holds(members - no) else VoteStatus.LOST

    def won(self, yes: frozenset[NodeId]) -> bool:
        """Return whether the nodes in `yes` are enough to win a vote.

        Args:
            yes: The nodes that voted for something. Those that are not members do not count.

        Returns:
            Whether they contain a quorum.
        """
        # Most votes are settled by the first test: too few voters, whether or not all are members.
        return self.holds(yes) and self.holds(yes.intersection(self.nodes))

    def intersects(self, other: QuorumSystem) -> bool:
        """Compare two quorum systems. This takes exponential time, so use it for small ones only.

        Args:
            other: Another quorum system, or this one.

        Returns:
            Whether every quorum here shares a node with every quorum of `other`.
        """
        members = frozenset(self.nodes) | frozenset(other.nodes)
        for size in range(len(self.nodes) + 1):
            for voters in combinations(self.nodes, size):
                mine = frozenset(voters)
                if self.holds(mine) and other.holds((members - mine) & frozenset(other.nodes)):
                    return False
        return True


class Threshold(QuorumSystem, frozen=True, tag=True):
    """Quorums of a fixed size.

    Attributes:
        count: How many of the nodes form a quorum.
    """

    count: int

    def __post_init__(self) -> None:
        if not 1 <= self.count <= len(self.nodes):
            raise UsageError(
                f"count must be between 1 and the number of nodes ({len(self.nodes)}), got "
                f"{self.count}"
            )

    def holds(self, voters: frozenset[NodeId]) -> bool:
        return len(voters) >= self.count


class Majority(QuorumSystem, frozen=True, tag=True):
    """Quorums of more than half of the nodes.

    Example:
        >>> from quorate.workbench import Majority
        >>> quorum = Majority(("n1", "n2", "n3"))
        >>> quorum.won(frozenset({"n1", "n3"})), quorum.won(frozenset({"n1", "stranger"}))
        (True, False)
    """

    def holds(self, voters: frozenset[NodeId]) -> bool:
        return 2 * len(voters) > len(self.nodes)


class Byzantine(QuorumSystem, frozen=True, tag=True):
    """Quorums of ⌈(n + f + 1)/2⌉ nodes, so that any two share a correct node even if f nodes lie.

    Attributes:
        faults: The number f, which must be less than a third of the nodes.
    """

    faults: int

    def __post_init__(self) -> None:
        if len(self.nodes) < 3 * self.faults + 1:
            raise UsageError(
                f"faults={self.faults} requires at least {3 * self.faults + 1} nodes, got "
                f"{len(self.nodes)}"
            )

    def holds(self, voters: frozenset[NodeId]) -> bool:
        return len(voters) >= (len(self.nodes) + self.faults + 2) // 2


class Weighted(QuorumSystem, frozen=True, tag=True):
    """Quorums of nodes whose weights add up to a threshold.

    Attributes:
        weights: The weight of each node, in the order of `nodes`.
        threshold: The least total weight of a quorum.
    """

    weights: tuple[int, ...]
    threshold: int

    def __post_init__(self) -> None:
        if len(self.weights) != len(self.nodes):
            raise UsageError(
                f"weights must have one entry for each of the {len(self.nodes)} nodes, got "
                f"{len(self.weights)}"
            )

    def holds(self, voters: frozenset[NodeId]) -> bool:
        pairs = zip(self.nodes, self.weights, strict=True)
        return sum(weight for node, weight in pairs if node in voters) >= self.threshold


class Grid(QuorumSystem, frozen=True, tag=True):
    """Nodes arranged in a grid, in which a quorum is a whole row, or a whole column.

    Attributes:
        width: The number of nodes in each row.
        rows: True if quorums are rows, False if they are columns.
    """

    width: int
    rows: bool = True

    def __post_init__(self) -> None:
        if self.width < 1 or len(self.nodes) % self.width:
            raise UsageError(
                f"width must be a divisor of the number of nodes ({len(self.nodes)}), got "
                f"{self.width}"
            )

    def holds(self, voters: frozenset[NodeId]) -> bool:
        starts = range(0, len(self.nodes), self.width)
        rows = [self.nodes[start : start + self.width] for start in starts]
        lines: list[tuple[Any, ...]] = list(rows) if self.rows else list(zip(*rows, strict=True))
        return any(voters.issuperset(line) for line in lines)


class Flexible(msgspec.Struct, frozen=True, tag=True, cache_hash=True):
    """Different quorums for the two phases of Paxos.

    Only quorums of different phases need to intersect.

    Attributes:
        phase1: The quorums of promises.
        phase2: The quorums of acceptances.
    """

    phase1: QuorumSystem
    phase2: QuorumSystem
