"""Compares the state of a replica with that of the others, and stops it if a majority differs.

Every second, each replica sends its digest for its own latest slot, and for the latest slot that
each of the others has named. Busy replicas, which are rarely at the same slot, thus have slots to
compare. A replica only ever stops itself.

See docs/design/store.md#a-replica-with-a-wrong-state-stops-itself.
"""

import asyncio
import contextlib
import logging
from array import array
from collections import deque
from collections.abc import Callable
from pathlib import Path

from quorate._util.files import write_file
from quorate.errors import DataLost
from quorate.kernel import Message, NodeId
from quorate.runtime import Node
from quorate.store.api.status_report import MemberRole
from quorate.store.config.files import Config
from quorate.store.state.state_machine import StateMachine

log = logging.getLogger(__name__)

INTERVAL_S = 1.0
SLOTS_KEPT = 1 << 14
"""For how many of the latest slots a replica remembers its own digest."""
MESSAGES_KEPT = 3
"""How many messages of each replica are compared, because replicas send at different times."""
OUTVOTED_FILE = "outvoted"
"""Exists if the state in the directory has differed from that of a majority."""
UNCONFIRMED_FILE = "unconfirmed"
"""Exists from the copying of one replica's snapshot until a majority has had the same state."""


class Digests(Message, frozen=True):
    """Replica → other replicas: the digests of the sender's store at some slots.

    Attributes:
        store_id: The id of that store.
        slot: The sender's latest slot, for which it wants the digests of the others.
        digests: Pairs of a slot and a digest.
        is_unconfirmed: Whether the sender's state is only a copy of one other replica's.
    """

    store_id: int
    slot: int
    digests: tuple[tuple[int, int], ...]
    is_unconfirmed: bool = False


class MajorityCheck:
    """Exchanges digests with the other replicas, whose roles `members` returns."""

    def __init__(
        self,
        config: Config,
        node: Node,
        machine: StateMachine,
        members: Callable[[], dict[NodeId, MemberRole]],
    ) -> None:
        self._me = config.node
        self._directory = Path(config.directory)
        self._node = node
        self._machine = machine
        self._members = members
        self._slot = 0
        self._slots = array("Q", [0]) * SLOTS_KEPT  # both are indexed by slot % SLOTS_KEPT
        self._digests = array("Q", [0]) * SLOTS_KEPT
        self._is_unconfirmed = False
        self._received: dict[NodeId, deque[Digests]] = {}
        self._differing: set[NodeId] = set()
        self._outvoted: set[NodeId] = set()
        self._has_sent_early = False  # in this interval
        self._previous_warning: str | None = None
        self._logged_warning: str | None = None
        self._timer: asyncio.TimerHandle | None = None

    def load(self) -> None:
        """Raise DataLost if this replica was outvoted before."""
        # A service manager restarts the replica, and its latest snapshot may hold the wrong state.
        # It would serve that state until the next comparison, or permanently if a peer is down.
        if (self._directory / OUTVOTED_FILE).exists():
            raise self._outvoted_error()
        self._is_unconfirmed = (self._directory / UNCONFIRMED_FILE).exists()

    def start(self) -> None:
        """Send digests regularly."""
        self._timer = asyncio.get_running_loop().call_later(INTERVAL_S, self._on_timer)

    def stop(self) -> None:
        """Stop sending digests."""
        if self._timer is not None:
            self._timer.cancel()

    @property
    def warning(self) -> str | None:
        """Names the members whose states differ, until they agree again or are removed."""
        members = self._members().keys()
        if outvoted := sorted(self._outvoted & members):
            return "; ".join(
                f"the state of {node} differs from that of a majority: "
                f"run `quorate member replace {node}` on its host"
                for node in outvoted
            )
        if differing := self._differing & members:
            names = " and ".join(sorted({self._me, *differing}))
            return f"the states of {names} differ, and no majority shows which is right"
        return None

    def applied(self, slot: int, digest: int) -> None:
        """Remember the digest of this replica's store after a slot."""
        self._slot = self._slots[slot % SLOTS_KEPT] = slot
        self._digests[slot % SLOTS_KEPT] = digest

    def installed(self, *, is_confirmed: bool) -> None:
        """Forget this replica's digests, because a snapshot has replaced its state."""
        self._slots = array("Q", [0]) * SLOTS_KEPT
        if not is_confirmed:
            self._is_unconfirmed = True
            with contextlib.suppress(OSError):
                write_file(self._directory / UNCONFIRMED_FILE, b"")

    def on_digests(self, peer: NodeId, message: Digests) -> None:
        """Compare the digests of another replica with all that are known for the same slots."""
        members = self._members()
        if peer not in members or len(message.digests) > len(members):
            return
        if message.store_id != self._machine.store_id:
            return
        self._received.setdefault(peer, deque(maxlen=MESSAGES_KEPT)).append(message)
        voters = {node for node, role in members.items() if role is MemberRole.VOTER}
        for slot, own in self._own_digests({slot for slot, _ in message.digests}):
            if self._judge(slot, own, voters):
                return self._stop_serving(slot)
        if self._differing - self._outvoted and not self._has_sent_early:
            self._has_sent_early = True
            self._send(self._slot)

    def _own_digests(self, slots: set[int]) -> tuple[tuple[int, int], ...]:
        known = (slot for slot in sorted(slots) if slot and self._slots[slot % SLOTS_KEPT] == slot)
        return tuple((slot, self._digests[slot % SLOTS_KEPT]) for slot in known)

    def _judge(self, slot: int, own: int, voters: set[NodeId]) -> bool:
        """Note which replicas differ at a slot, and return whether this one is outvoted."""
        digests = {self._me: own}
        is_unconfirmed = {self._me: self._is_unconfirmed}
        for peer, received in self._received.items():
            for message in received:
                if (digest := dict(message.digests).get(slot)) is not None:
                    digests[peer] = digest
                    is_unconfirmed[peer] = message.is_unconfirmed
        agreeing = {node for node, digest in digests.items() if digest == own}
        differing = digests.keys() - agreeing
        self._differing = (self._differing | differing) - agreeing
        self._outvoted -= agreeing

        # One replica is never a majority. A sole voter whose state is wrong would otherwise stop
        # each learner that has computed the right state from the log.
        majority = max(len(voters) // 2 + 1, 2)
        if self._is_unconfirmed and len((agreeing & voters) - {self._me}) >= majority:
            self._is_unconfirmed = False
            with contextlib.suppress(OSError):
                (self._directory / UNCONFIRMED_FILE).unlink()
        # A copy is no evidence. Suppose that n1 is wrong, and n2 catches up from its snapshot while
        # n3 is down. If both counted, they would stop n3, the only replica with the right state.
        votes = [digests[node] for node in voters & digests.keys() if not is_unconfirmed[node]]
        if votes.count(own) >= majority:
            self._outvoted |= differing
        return any(digest != own and votes.count(digest) >= majority for digest in votes)

    def _stop_serving(self, slot: int) -> None:
        self._send(slot)  # so that the others can name this replica
        self._node.transport.flush()
        with contextlib.suppress(OSError):
            write_file(self._directory / OUTVOTED_FILE, b"")
        self._node.fail(self._outvoted_error())

    def _outvoted_error(self) -> DataLost:
        problem = f"the state of {self._me} differs from that of a majority, so it does not serve"
        return DataLost(problem, self._me)

    def _send(self, slot: int) -> None:
        peers = sorted(self._members().keys() - {self._me})
        wanted = {self._received[peer][-1].slot for peer in peers if peer in self._received}
        if digests := self._own_digests({slot, *wanted}):
            message = Digests(self._machine.store_id, slot, digests, self._is_unconfirmed)
            for peer in peers:
                self._node.tell(peer, message)

    def _on_timer(self) -> None:
        self.start()
        self._has_sent_early = False
        self._send(self._slot)
        # Until the third replica's digest has arrived, a warning also names a replica that is
        # right. So only a warning that has lasted for an interval is logged.
        warning = self.warning
        if warning == self._previous_warning and warning != self._logged_warning:
            self._logged_warning = warning
            if warning is not None:
                log.critical("%s", warning)
        self._previous_warning = warning
