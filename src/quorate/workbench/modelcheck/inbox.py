"""Inboxes: immutable values that hold the messages on their way to one process.

There is a class for each kind of network.
"""

import operator
from collections.abc import Iterable, Iterator
from functools import reduce
from typing import Any, Protocol

from quorate.kernel import Network, NodeId
from quorate.workbench.modelcheck.world_model import Model

COPIES_MAX = 128


class CapacityExceeded(Exception):
    """A search has hit a limit of its data structures; the text says which."""


class Inbox(Protocol):
    """The operations on the inboxes of one kind of network."""

    empty: Any

    def __init__(self, model: Model) -> None: ...

    def deliverable(self, inbox: Any) -> Iterator[int]:
        """Yield the envelopes that can be delivered next."""
        ...

    def take(self, inbox: Any, envelope: int) -> Any:
        """Return the inbox after `envelope` has been delivered."""
        ...

    def bits(self, inbox: Any) -> int:
        """Return the envelopes in the inbox as a bit set."""
        ...

    def drop(self, inbox: Any, bits: int) -> Any:
        """Return the inbox without the envelopes in the bit set `bits`."""
        ...

    def put(self, inbox: Any, sent: tuple[int, ...]) -> Any:
        """Return the inbox after the envelopes `sent` have been added in order."""
        ...

    def in_flight(self, inbox: Any) -> Iterator[int]:
        """Yield every copy of every envelope in the inbox, in order within each FIFO link."""
        ...

    def canonical_order(self, sent: tuple[int, ...]) -> tuple[int, ...]:
        """Sort the envelopes of one step, so that equivalent orders of sending become equal."""
        ...


class SetInbox:
    """An inbox that is a bit set of all envelopes that were ever sent.

    A delivery clears no bit, so a message may arrive at any time and any number of times. This
    models loss, duplication and reordering.
    """

    empty = 0

    def __init__(self, model: Model) -> None:
        pass

    def deliverable(self, inbox: int) -> Iterator[int]:
        """Yield all envelopes in the inbox, since any of them can arrive next."""
        return bits_of(inbox)

    def take(self, inbox: int, envelope: int) -> int:
        """Return the inbox unchanged, because a delivered message may arrive again."""
        return inbox

    def bits(self, inbox: int) -> int:
        """Return the inbox itself, which is already a bit set."""
        return inbox

    def drop(self, inbox: int, bits: int) -> int:
        """Return the inbox without the envelopes in the bit set `bits`."""
        return inbox & ~bits

    def put(self, inbox: int, sent: tuple[int, ...]) -> int:
        """Return the inbox with the bit of each envelope in `sent` set."""
        for envelope in sent:
            inbox |= 1 << envelope
        return inbox

    def in_flight(self, inbox: int) -> Iterator[int]:
        """Yield each envelope in the inbox, whether or not it has been delivered."""
        return self.deliverable(inbox)

    def canonical_order(self, sent: tuple[int, ...]) -> tuple[int, ...]:
        """Sort the envelopes and remove duplicates, since neither order nor copies matter."""
        return tuple(sorted(set(sent)))


Copies = tuple[tuple[int, int], ...]
"""Envelopes, sorted, each with its number of copies."""


class MultisetInbox:
    """An inbox that counts the copies of each envelope, and delivers them in any order."""

    empty: Copies = ()

    def __init__(self, model: Model) -> None:
        self._model = model

    def deliverable(self, inbox: Copies) -> Iterator[int]:
        """Yield each distinct envelope. Raises CapacityExceeded if one has too many copies."""
        for envelope, copies in inbox:
            self._check_copies(copies, envelope)
            yield envelope

    def take(self, inbox: Copies, envelope: int) -> Copies:
        """Return the inbox with one copy of `envelope` removed."""
        counts = dict(inbox)
        counts[envelope] -= 1
        return tuple((which, copies) for which, copies in counts.items() if copies)

    def bits(self, inbox: Copies) -> int:
        """Return the envelopes in the inbox as a bit set."""
        return _bits(self.in_flight(inbox))

    def drop(self, inbox: Copies, bits: int) -> Copies:
        """Return the inbox without any copy of the envelopes in the bit set `bits`."""
        return tuple((envelope, copies) for envelope, copies in inbox if not bits >> envelope & 1)

    def put(self, inbox: Copies, sent: tuple[int, ...]) -> Copies:
        """Return the inbox with one more copy of each envelope in `sent`."""
        counts = dict(inbox)
        for envelope in sent:
            counts[envelope] = counts.get(envelope, 0) + 1
            self._check_copies(sent.count(envelope), envelope)
        return tuple(sorted(counts.items()))

    def in_flight(self, inbox: Copies) -> Iterator[int]:
        """Yield each envelope in the inbox once for each of its copies."""
        return (envelope for envelope, copies in inbox for _ in range(copies))

    def canonical_order(self, sent: tuple[int, ...]) -> tuple[int, ...]:
        """Sort the envelopes, since the order of sending does not matter."""
        return tuple(sorted(sent))

    def _check_copies(self, copies: int, envelope: int) -> None:
        if copies >= COPIES_MAX:
            src, to, _ = self._model.envelopes[envelope]
            raise CapacityExceeded(f"{copies} copies of one message from {src} to {to}")


Queues = tuple[tuple[tuple[NodeId, NodeId], tuple[int, ...]], ...]
"""Links, sorted, each with the envelopes on it; empty links are left out."""


class FifoInbox:
    """An inbox that has a queue for each link from one role to another."""

    empty: Queues = ()

    def __init__(self, model: Model) -> None:
        self._model = model

    def deliverable(self, inbox: Queues) -> Iterator[int]:
        """Yield the oldest envelope of each link."""
        for _, queue in inbox:
            yield queue[0]

    def take(self, inbox: Queues, envelope: int) -> Queues:
        """Return the inbox without `envelope`, which must be the oldest on its link."""
        link = self._model.envelopes[envelope][:2]
        queues = ((other, queue[1:] if other == link else queue) for other, queue in inbox)
        return tuple((other, queue) for other, queue in queues if queue)

    def bits(self, inbox: Queues) -> int:
        """Return the envelopes in the inbox as a bit set."""
        return _bits(self.in_flight(inbox))

    def drop(self, inbox: Queues, bits: int) -> Queues:
        """Return the inbox without the envelopes in `bits`, so that they block no others."""
        queues = ((link, tuple(e for e in queue if not bits >> e & 1)) for link, queue in inbox)
        return tuple((link, queue) for link, queue in queues if queue)

    def put(self, inbox: Queues, sent: tuple[int, ...]) -> Queues:
        """Add each envelope to the end of its queue."""
        queues = dict(inbox)
        for envelope in sent:
            link = self._model.envelopes[envelope][:2]
            queues[link] = (*queues.get(link, ()), envelope)
        return tuple(sorted(queues.items()))

    def in_flight(self, inbox: Queues) -> Iterator[int]:
        """Yield all envelopes in the inbox, queue by queue."""
        return (envelope for _, queue in inbox for envelope in queue)

    def canonical_order(self, sent: tuple[int, ...]) -> tuple[int, ...]:
        """Sort the envelopes by link, and keep their order within each link."""
        return tuple(sorted(sent, key=lambda envelope: self._model.envelopes[envelope][:2]))


def bits_of(number: int) -> Iterator[int]:
    """Yield the positions of the bits that are set."""
    while number:
        lowest = number & -number
        yield lowest.bit_length() - 1
        number ^= lowest


def _bits(envelopes: Iterable[int]) -> int:
    return reduce(operator.or_, (1 << envelope for envelope in envelopes), 0)


INBOXES: dict[Network, type[Inbox]] = {
    Network.SET: SetInbox,
    Network.MULTISET: MultisetInbox,
    Network.FIFO: FifoInbox,
    Network.ROUNDS: FifoInbox,
}
