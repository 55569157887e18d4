"""Measures how long a round of the protocol would take with each voter as the leader.

Each replica pings the others twice a second. A response carries the sender's figures, so every
replica knows those of all others. The pings do not wait for the log, and so a replica whose disk
hangs can still say so.
"""

import asyncio
import math
import random
import time
from collections import defaultdict, deque
from collections.abc import Callable
from statistics import fmean, median

from msgspec.structs import replace

from quorate.kernel import NodeId
from quorate.protocols.paxos.reconfigurable_paxos import Replica
from quorate.protocols.paxos.reconfigurable_paxos.replica import BEHIND_MAX
from quorate.runtime import Node
from quorate.store.replication.paxos.member_probe import HealthPing, HealthPong

SURVEY = 0
"""The number of the survey's pings. Even a replica that cannot vote responds to them."""
INTERVAL_S = (0.4, 0.5)
"""The interval varies, so that it does not keep step with a host that is throttled periodically."""
SAMPLES = 16
OUTLIERS = 2
"""The usual round trip is the mean of the latest SAMPLES, without the OUTLIERS longest."""
RECOVERY_SAMPLES = 5
"""After this many prompt responses in a row, the earlier delays of a link no longer count."""
BASELINE_SAMPLES = 3
"""The median of fewer round trips is only a provisional baseline."""
SILENT_ROUNDS = 4
"""After how many pings without a response a replica's figures no longer count."""
PADDING = bytes(10_000)
"""More than a jumbo frame, so that a padded ping needs a packet of the full size."""


class _RoundTrips:
    """The recent round trips to one replica.

    Attributes:
        baseline_s: The lowest median that the round trips have had, which stands for the distance.
    """

    def __init__(self) -> None:
        self.baseline_s = 0.0
        self._samples_s = deque[float](maxlen=SAMPLES)
        self._sampled_at = -math.inf

    def add(self, sent_at: float) -> None:
        # One long hiccup delays several pings, but must count as only one outlier.
        if sent_at > self._sampled_at:
            self._sampled_at = time.monotonic()
            self._samples_s.append(self._sampled_at - sent_at)
            median_s = median(self._samples_s)
            if median_s < self.baseline_s or len(self._samples_s) <= BASELINE_SAMPLES:
                self.baseline_s = median_s

    def usual_s(self) -> float:
        # A median would miss a lossy link, on which most packets are prompt and the others wait
        # for 200 ms. A plain mean would move the leader after a single hiccup.
        mean_s = fmean(sorted(self._samples_s)[:-OUTLIERS] or [0.0])
        # Two seconds of congestion stay in that mean for longer than a slow leader waits.
        return min(mean_s, max([*self._samples_s][-RECOVERY_SAMPLES:], default=0.0))


class PeerSurvey:
    """Pings the other replicas, and responds to their pings.

    Args:
        node: This replica's node.
        describe: Returns this replica's response, without the figures.
        may_lead: Returns whether this replica votes, and is not stopping.
        on_round: Called before each round of pings, with the seconds by which it is late.
    """

    def __init__(
        self,
        node: Node,
        describe: Callable[[], HealthPong],
        may_lead: Callable[[], bool],
        on_round: Callable[[float], None],
    ) -> None:
        self._node = node
        self._describe = describe
        self._may_lead = may_lead
        self._on_round = on_round
        self._timer: asyncio.TimerHandle | None = None
        self._is_stopped = False
        self._round = 0
        self._responses: dict[NodeId, tuple[int, HealthPong]] = {}  # with the round of each
        self._round_trips = defaultdict[NodeId, _RoundTrips](_RoundTrips)
        self._to_pad: set[NodeId] = set()  # in the next round
        self.awaits_padding: set[NodeId] = set()  # have not responded since a padded ping

    @property
    def _replica(self) -> Replica:
        return self._node.actor  # type: ignore[return-value]

    def start(self) -> None:
        """Ping for as long as there are other replicas, unless that has already begun."""
        if self._timer is None and self._node.transport.peers and not self._is_stopped:
            delay_s = random.uniform(*INTERVAL_S)
            loop = asyncio.get_running_loop()
            self._timer = loop.call_later(delay_s, self._ping, time.monotonic() + delay_s)

    def stop(self) -> None:
        """Stop permanently."""
        self._is_stopped = True
        if self._timer is not None:
            self._timer.cancel()

    def _ping(self, due_at: float) -> None:
        self._timer = None
        self.start()
        self._on_round(time.monotonic() - due_at)
        self._round += 1
        transport = self._node.transport
        for removed in self._round_trips.keys() - transport.peers:
            del self._round_trips[removed]  # the name may return on a machine at another distance
        for peer in sorted(transport.linked & transport.peers):
            padding = b""
            if peer in self._to_pad:
                padding = PADDING
                self.awaits_padding.add(peer)
            self._node.tell(peer, HealthPing(SURVEY, time.monotonic(), padding))
        self._to_pad.clear()

    # A host with a wrong MTU loses large packets. If that host leads, its heartbeats pass, but the
    # requests of clients never arrive, so the leader notices nothing. A padded ping is lost in the
    # same way, and TCP delivers no heartbeat or response behind it, so the followers elect another.
    #
    # That must not happen in a cluster whose links all lose large packets, and which works because
    # its values are small. So pings are padded only when a client cannot reach the leader, and a
    # follower tests the leader only after padding from another follower has arrived.

    def doubt_leader(self) -> None:
        """Test the links with large packets, because a client cannot reach the leader."""
        self._to_pad |= {*self._replica.others} - {self._replica.leader}

    def on_message(self, peer: NodeId, message: HealthPing | HealthPong) -> None:
        """Handle a message from the survey of another replica."""
        if message.padding and peer != self._replica.leader:
            self._to_pad.add(self._replica.leader)
        if isinstance(message, HealthPing):
            can_lead = self._may_lead() and not self._node.disk_is_full
            pong = replace(
                self._describe(),
                sent_at=message.sent_at,
                padding=message.padding,
                sync_s=self._node.usual_sync_s,
                round_trip_s=self._round_trips[peer].usual_s(),
                round_s=self.round_s() if can_lead else math.inf,
                decided=self._replica.decided,
            )
            self._node.tell(peer, pong)
        else:
            self.awaits_padding.discard(peer)
            self._round_trips[peer].add(message.sent_at)
            if self._replica.decided > message.decided + BEHIND_MAX:
                message = replace(message, round_s=math.inf)  # the voters would not elect the peer
            self._responses[peer] = self._round, message

    def voters(self) -> dict[NodeId, HealthPong]:
        """Return the latest response of each other voter that is connected and responds."""
        connected = self._node.transport.linked.intersection(self._replica.others)
        return {
            peer: response
            for peer, (responded_in, response) in self._responses.items()
            if peer in connected and self._round - responded_in < SILENT_ROUNDS
        }

    def rounds_s(self) -> dict[NodeId, float]:
        """Return the round that each other voter would need, if it responds and can lead."""
        responses = self.voters().items()
        return {peer: pong.round_s for peer, pong in responses if math.isfinite(pong.round_s)}

    def round_trips_s(self) -> dict[NodeId, float]:
        """Return the usual round trip to each other voter that responds."""
        # A replica that keeps stalling pings only while it runs, so only its peers see the stalls.
        return {
            peer: max(self._round_trips[peer].usual_s(), response.round_trip_s)
            for peer, response in self.voters().items()
        }

    def baselines_s(self) -> dict[NodeId, float]:
        """Return the round trip that the link to each responding voter had at its best."""
        return {peer: self._round_trips[peer].baseline_s for peer in self.voters()}

    def round_s(self, *, with_links: bool = True) -> float:
        """Estimate a round with this replica as the leader: its fsync, and the votes of a majority.

        The result is infinite if no majority responds.
        """
        trips_s = self.round_trips_s()
        votes_s = sorted(
            response.sync_s + (trips_s[peer] if with_links else 0.0)
            for peer, response in self.voters().items()
        )
        needed = (len(self._replica.others) + 1) // 2
        if len(votes_s) < needed:
            return math.inf
        return self._node.usual_sync_s + max(votes_s[:needed], default=0.0)
