"""The four session guarantees of a client that uses several replicas.

They are judged by the outputs of replicas and sessions, not by the protocol's version vectors.

Source: Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994.
"""

from collections.abc import Iterable, Sequence
from typing import Self

import msgspec

from quorate.kernel import NodeId, Output, Property, sometimes
from quorate.properties.convergence import Dot, Held, Replicas, State, unbroken
from quorate.properties.linearizable import Returned


class Read(Returned, frozen=True):
    """This session has completed a read.

    Attributes:
        result: The value that was read.
        number: The number of the operation within the session.
        replica: The replica that served the read.
        held: The number of writes that the replica held at that time.
        committed: The number of those writes that were committed.
    """

    number: int = 0
    replica: NodeId = ""
    held: int = 0
    committed: int = 0


class Wrote(Returned, frozen=True):
    """This session has completed a write.

    `number` is the number of the operation within the session, and `dot` is the stamp that the
    accepting replica gave to the write.
    """

    number: int = 0
    dot: Dot = (0, "")


class Past(msgspec.Struct, frozen=True, cache_hash=True):
    """The history of one session.

    `read` contains the writes that its reads have reflected, and `wrote` contains its own writes.
    """

    session: NodeId
    read: frozenset[Dot] = frozenset()
    wrote: frozenset[Dot] = frozenset()


class Rule(msgspec.Struct, frozen=True, cache_hash=True):
    """A constraint that a session guarantee places on the order of writes.

    Every replica that holds the write `dot` must also hold all writes in `before`, and must order
    them before `dot`. Otherwise, the guarantee whose name is `guarantee` is violated.
    """

    guarantee: str
    dot: Dot
    before: frozenset[Dot]

    def holds(self, state: State) -> bool:
        """Return whether a replica's state satisfies the rule."""
        if self.dot not in state.writes:
            return True
        return self.before.issubset(state.order[: state.order.index(self.dot)])


class Sessions(Replicas, frozen=True):
    """An observer that extends `Replicas` to check the four session guarantees.

    It records the reads and writes of each session in `pasts`. For each write, it adds constraints
    to `rules`, and checks them against every state of every replica.
    """

    pasts: tuple[Past, ...] = ()
    rules: tuple[Rule, ...] = ()

    def see(self, node: NodeId, output: Output) -> Self:
        """Record and check a `Held`, `Read` or `Wrote` output. Ignore all other outputs."""
        if isinstance(output, Held):
            seen = super().see(node, output)
            return seen._judged(seen.rules, [s for s in seen.states if s.replica == node][-1:])
        past = next((known for known in self.pasts if known.session == node), Past(node))
        if isinstance(output, Read):
            return self._read(past, output)
        return self._wrote(past, output.dot) if isinstance(output, Wrote) else self

    def _read(self, past: Past, output: Read) -> Self:
        at = (output.replica, output.held, output.committed)
        states = (s for s in self.states if (s.replica, len(s.order), s.committed) == at)
        *_, writes = (state.writes for state in states)
        found = {READ_YOUR_WRITES: past.wrote <= writes, MONOTONIC_READS: past.read <= writes}
        broken = self.broken | {name for name, holds in found.items() if not holds}
        after = msgspec.structs.replace(past, read=past.read | writes)
        return msgspec.structs.replace(self, broken=broken, pasts=self._with(after))

    def _wrote(self, past: Past, dot: Dot) -> Self:
        rules = (Rule(WRITES_FOLLOW_READS, dot, past.read), Rule(MONOTONIC_WRITES, dot, past.wrote))
        after = msgspec.structs.replace(past, wrote=past.wrote | {dot})
        inorder = sorted({*self.rules, *rules}, key=lambda rule: (rule.dot, rule.guarantee))
        new = msgspec.structs.replace(self, pasts=self._with(after), rules=tuple(inorder))
        return new._judged(rules, self.states)

    def _with(self, past: Past) -> tuple[Past, ...]:
        others = (known for known in self.pasts if known.session != past.session)
        return tuple(sorted((*others, past), key=lambda known: known.session))

    def _judged(self, rules: Iterable[Rule], states: Sequence[State]) -> Self:
        broken = {r.guarantee for r in rules if not all(r.holds(state) for state in states)}
        return msgspec.structs.replace(self, broken=self.broken | broken)


READ_YOUR_WRITES = "read your writes"
MONOTONIC_READS = "monotonic reads"
WRITES_FOLLOW_READS = "writes follow reads"
MONOTONIC_WRITES = "monotonic writes"

read_your_writes = unbroken(READ_YOUR_WRITES)
"""A read reflects all earlier writes of its session."""

monotonic_reads = unbroken(MONOTONIC_READS)
"""A read reflects all writes that earlier reads of its session reflected."""

writes_follow_reads = unbroken(WRITES_FOLLOW_READS)
"""A write is ordered, at every replica, after all writes that its session had read."""

monotonic_writes = unbroken(MONOTONIC_WRITES)
"""A write is ordered, at every replica, after all earlier writes of its session."""


def anomaly(guarantee: Property) -> Property:
    """Make the property that `guarantee` is violated in some run.

    Use it in a world whose sessions do not request that guarantee.
    """
    return sometimes(
        f"not {guarantee.name}",
        lambda state: any(guarantee.name in seen.broken for seen in state.roles(Replicas)),
        reads_actors=True,
    )
