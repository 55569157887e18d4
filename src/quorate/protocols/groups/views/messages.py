"""The messages of view-synchronous multicast, and the configuration of a group."""

from collections.abc import Iterable

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Ballot, Message, NodeId, Weighted
from quorate.kernel.parameters import require_at_least
from quorate.properties.views import View

TIMEOUT_MS = 5_000
"""The default timeout of a group. A real process can pause for a second without having failed."""
MODEL_TIMEOUT_MS = 400
"""The timeout in the worlds of the catalogue, where a short run should include view changes."""
TIMEOUT_MS_MIN = 100
"""The minimum timeout. Below it, members would suspect each other between two heartbeats."""


class Group(msgspec.Struct, frozen=True):
    """The configuration of a group.

    Attributes:
        quorum: The nodes of the group, and the number of votes that each has.
        members: How many of the nodes, counted from the first, form the first view.
        uniform: Whether a multicast is delivered only once all members have received it.
        direct: Whether members acknowledge a multicast to each other, and not only to its sender.
        beats: Whether members send heartbeats and resend lost messages.
        views: The number of the last view. 0 means no limit.
        rounds: The maximum number of rounds in each view change. 0 means no limit.
        primary: Whether only the side of a partition that has a majority of the votes continues.
            Otherwise each side continues, until the sides merge.
        timeout_ms: How long a member may be silent before the others suspect it.
    """

    quorum: Weighted
    members: int
    uniform: bool = False
    direct: bool = False
    beats: bool = True
    views: int = 0
    rounds: int = 0
    primary: bool = True
    timeout_ms: int = TIMEOUT_MS

    def __post_init__(self) -> None:
        require_at_least(0, views=self.views, rounds=self.rounds)
        require_at_least(TIMEOUT_MS_MIN, timeout_ms=self.timeout_ms)
        if not 1 <= self.members <= len(self.nodes):
            raise UsageError(
                f"members must be between 1 and the number of nodes ({len(self.nodes)}), "
                f"got {self.members}"
            )

    @classmethod
    def of(
        cls, nodes: Iterable[NodeId], *, uniform: bool = False, timeout_ms: int = TIMEOUT_MS
    ) -> Group:
        """Return a group in which all nodes are members from the start, with one vote each.

        Args:
            nodes: The names of the nodes, in the same order at every node.
            uniform: Whether a multicast is delivered only once all members have received it.
            timeout_ms: How long a member may be silent before the others remove it, in
                milliseconds. A removed member misses multicasts until it has joined again.

        Raises:
            UsageError: If `timeout_ms` is less than 100.

        Example:
            >>> Group.of(["n1", "n2", "n3"], timeout_ms=10_000).silence_ms
            (10000, 15000)
        """
        names = tuple(nodes)
        quorum = Weighted(names, (1,) * len(names), len(names) // 2 + 1)
        return cls(quorum, len(names), uniform, timeout_ms=timeout_ms)

    @property
    def silence_ms(self) -> tuple[int, int]:
        """The shortest and the longest time for which a member waits before it suspects another.

        Members draw random delays from this range, so that they rarely begin view changes at the
        same moment.
        """
        return self.timeout_ms, self.timeout_ms * 3 // 2

    @property
    def nodes(self) -> tuple[NodeId, ...]:
        return self.quorum.nodes

    def first(self) -> View:
        """Return the view in which the group starts."""
        count = self.members
        return View(1, self.nodes[:count], (0,) * count, self.quorum.weights[:count])

    def next(self, view: View, leader: NodeId, incarnations: dict[NodeId, int]) -> View:
        """Return the view that follows `view`. Its members are the keys of `incarnations`.

        The order of the keys is the rank of the members. If each side of a partition may continue,
        the view gets a number that only `leader` can use.
        """
        number = view.number + 1
        count = len(self.nodes)
        if not self.primary:
            number = (view.number // count + 1) * count + self.nodes.index(leader)
        weights = dict(zip(view.members, view.weights, strict=True))  # some may be new to this node
        weights |= dict(zip(self.nodes, self.quorum.weights, strict=True))
        members = tuple(incarnations)
        return View(
            number, members, tuple(incarnations.values()), tuple(weights[m] for m in members)
        )

    def after_total_failure(self, reached: int, incarnations: tuple[int, ...]) -> View:
        """Return a view of all nodes, later than any that was installed.

        `reached` is the latest view whose change any node remembers. That change may have installed
        one more view, so the result skips a view.
        """
        everyone = dict(zip(self.nodes, incarnations, strict=True))
        last = self.next(View(reached, (), (), ()), self.nodes[0], everyone)
        return self.next(last, self.nodes[0], everyone)


class Held[P: Message](msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The multicasts that a member has received from one sender in the current view.

    The first `base` of them are stable, and have been dropped. `messages` has the later ones.
    """

    base: int = 0
    messages: tuple[P, ...] = ()

    @property
    def count(self) -> int:
        return self.base + len(self.messages)

    def without(self, count: int) -> Held[P]:
        """Return the held multicasts without the sender's first `count`."""
        return Held(count, self.messages[count - self.base :]) if count > self.base else self

    def union(self, other: Held[P]) -> Held[P]:
        """Combine the multicasts that two members hold of the same sender.

        A member drops only multicasts that all members have received. So there is no gap between
        the two, unless one member has restarted with an empty disk. Its multicasts are then left
        out.
        """
        if other.base < self.base:
            return other.union(self)
        # n2 has dropped multicast 1 and holds 2, while n3 has lost both. If 2 were appended to what
        # n3 holds, it would get the number 1, and n1, which has delivered 1, would skip it.
        if self.count < other.base:
            return other
        return Held(self.base, (*self.messages, *other.without(self.count).messages))


class Change[P: Message](msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The end of a view: the remaining multicasts of each member, in the order of the members, and
    the next view."""

    rest: tuple[Held[P], ...]
    view: View


class Vote[P: Message](msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """A proposed view change that a member has accepted, and the ballot of that proposal."""

    ballot: Ballot
    change: Change[P]


class Pledge[P: Message](msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """A node's promised ballot and its vote in the latest view change that it took part in."""

    view: int = 0
    ballot: Ballot = Ballot()
    vote: Vote[P] | None = None


class Data[P: Message](Message, frozen=True):
    """Member → members: a multicast, with its number in this view."""

    view: int
    number: int
    payload: P


class Ack(Message, frozen=True):
    """Member → sender, or members: it has received the multicasts of `sender` up to this number."""

    view: int
    sender: NodeId
    number: int


class Settled(Message, frozen=True):
    """Sender → members: its multicasts up to this number are stable: all members have them."""

    view: int
    number: int


class Alive(Message, frozen=True):
    """Member → nodes: a heartbeat, with the number of multicasts it has received of each member."""

    view: int
    counts: tuple[int, ...]


class Wedge(Message, frozen=True):
    """Leader → members: stops the view, to change it at this ballot (phase 1a)."""

    view: int
    ballot: Ballot


class Report[P: Message](Message, frozen=True):
    """Member → leader: the member has stopped, and reports its multicasts and vote (phase 1b)."""

    view: int
    ballot: Ballot
    incarnation: int
    held: tuple[Held[P], ...] | None
    vote: Vote[P] | None
    leaves: bool


class Propose[P: Message](Message, frozen=True):
    """Leader → members: the last multicasts of the view, and the next view (phase 2a)."""

    view: int
    ballot: Ballot
    change: Change[P]


class Agree(Message, frozen=True):
    """Member → leader: it has accepted the change (phase 2b)."""

    view: int
    ballot: Ballot


class Install[P: Message](Message, frozen=True):
    """Leader → members: the change is chosen."""

    view: int
    change: Change[P]


class Join(Message, frozen=True):
    """Node → nodes: asks to join, with its incarnation and the last view that it knows."""

    incarnation: int
    after: int


class Stateless(Message, frozen=True):
    """Node → first node: it is in no view, and all nodes have asked to join, with these
    incarnations. `after`: the last view that it knows."""

    incarnations: tuple[int, ...]
    after: int


class Welcome[S: Message](Message, frozen=True):
    """Member → node: admits it to the view, with the state at the start of that view."""

    view: View
    state: S
