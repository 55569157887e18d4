"""Solutions of the labs that consist of the catalogue's protocols, or of their mutants.

Each actor of the catalogue gets a subclass that translates between its own messages and outputs and
those of the lab. A mutant is a subclass of such an actor, so it is adapted in the same way.
"""

import functools
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import msgspec

from quorate.kernel import (
    Actor,
    Byzantine,
    Context,
    Flexible,
    Majority,
    Map,
    NodeId,
    Output,
    Threshold,
    Weighted,
    WorldMaker,
)
from quorate.properties import delivery, detection, link
from quorate.protocols.byzantine import byzantine_generals, pbft_normal_case
from quorate.protocols.commit import two_phase_commit
from quorate.protocols.detectors import heartbeat
from quorate.protocols.detectors.failure_detector import Patience
from quorate.protocols.groups import causal_multicast, views
from quorate.protocols.groups.views.messages import MODEL_TIMEOUT_MS
from quorate.protocols.leases import lease
from quorate.protocols.links import reliable_link
from quorate.protocols.paxos import multi_paxos, paxos
from quorate.workbench.labs import find_lab
from quorate.workbench.labs.causal_multicast import Deliver as DeliverText
from quorate.workbench.labs.causal_multicast import Multicast
from quorate.workbench.labs.failure_detector import Suspect, Trust
from quorate.workbench.labs.reliable_link import Deliver, Submit
from quorate.workbench.labs.replicated_store import ClientRequest, ClientResponse
from quorate.workbench.mutants import find_mutants
from quorate.workbench.mutants.links.reliable_link import ReusesSequenceNumbers
from quorate.workbench.mutants.paxos.paxos import QuorumTooSmall

Choose = Callable[[type], Any]
"""Returns a class of the catalogue, or the mutant that replaces it."""


def write_solution(folder: Path, lab: str, mutant: str | None = None) -> str:
    """Write a file that solves a lab with the catalogue's protocol, and return its path."""
    path = folder / f"{mutant or lab}.py"
    path.write_text(f"from {__name__} import solve\n\nWORLDS = solve({lab!r}, {mutant!r})\n")
    return str(path)


def solve(name: str, mutant: str | None) -> Mapping[str, WorldMaker]:
    lab = find_lab(name)
    broken = [each.replacement for each in find_mutants(lab.protocol) if each.name == mutant]
    assert mutant is None or broken

    def choose(role: type) -> type:
        return next((each for each in broken if issubclass(each, role)), role)

    if QuorumTooSmall in broken:  # a mutant by its settings
        return lab.solution(**paxos_roles(choose, quorum_size=1))
    return lab.solution(**ROLES[name](choose))


class Translated:
    """A context that translates outputs, and drops those for which `translate` returns None."""

    def __init__(self, ctx: Context, translate: Callable[[Output], Output | None]) -> None:
        self._ctx = ctx
        self._translate = translate

    def __getattr__(self, name: str) -> Any:
        return getattr(self._ctx, name)

    def output(self, output: Output) -> None:
        if (translated := self._translate(output)) is not None:
            self._ctx.output(translated)


def translating(base: Any, translate: Callable[[Output], Output | None]) -> Any:
    """A subclass in which every handler gets a `Translated` context."""

    def wrap(handler: Callable[..., None]) -> Callable[..., None]:
        @functools.wraps(handler)
        def wrapped(self: Actor, ctx: Any, *arguments: Any) -> None:
            handler(self, Translated(ctx, translate) if type(ctx) is Context else ctx, *arguments)

        return wrapped

    handlers = {name: wrap(getattr(base, name)) for name in dir(base) if name.startswith("on_")}
    return type(base)(base.__name__, (base,), handlers | {"__module__": base.__module__})


def link_roles(choose: Choose) -> dict[str, Any]:
    class Sender(choose(reliable_link.Sender)):
        def on_submit(self, ctx: Context, src: NodeId, m: Submit) -> None:
            self.on_give(ctx, src, reliable_link.Give(m.item))

    receiver = choose(reliable_link.Receiver)
    window = 1 if receiver is ReusesSequenceNumbers else 2  # the alternating bit protocol

    def translate(output: Output) -> Output | None:
        return Deliver(output.src, output.item) if isinstance(output, link.Delivered) else None

    return {
        "sender": lambda me, receiver: Sender(me, receiver, (), window=window, compares=False),
        "receiver": translating(receiver, translate),
    }


def multicast_roles(choose: Choose) -> dict[str, Any]:
    class Member(choose(causal_multicast.Member)):
        def on_multicast(self, ctx: Context, src: NodeId, m: Multicast) -> None:
            self.say(ctx, m.text)

        def on_timer(self, ctx: Context, timer: Any) -> None:
            if timer == "beat":  # no member is suspected, because the lab has no crashes
                super().on_timer(ctx, timer)

    def translate(output: Output) -> Output | None:
        return DeliverText(output.message) if isinstance(output, delivery.Delivered) else None

    def group(members: tuple[NodeId, ...]) -> views.Group:
        quorum = Weighted(members, (1,) * len(members), len(members))
        return views.Group(quorum, len(members), timeout_ms=MODEL_TIMEOUT_MS)

    member = translating(Member, translate)
    return {"member": lambda me, members: member(me, group(members))}


def detector_roles(choose: Choose) -> dict[str, Any]:
    def translate(output: Output) -> Output | None:
        if isinstance(output, detection.Suspected):
            return Suspect(output.node)
        return Trust(output.node) if isinstance(output, detection.Trusted) else None

    node = translating(choose(heartbeat.Node), translate)
    return {
        "detector": lambda me, peers: node(
            me, Threshold(tuple(sorted((me, *peers))), 1), Patience.GROWS, wait_ms=250
        )
    }


def commit_roles(choose: Choose) -> dict[str, Any]:
    coordinator = choose(two_phase_commit.Coordinator)
    return {
        "coordinator": lambda me, participants: coordinator(me, frozenset(participants)),
        "participant": choose(two_phase_commit.Participant),
    }


def paxos_roles(choose: Choose, quorum_size: int = 2) -> dict[str, Any]:
    def proposer(me: NodeId, acceptors: tuple[NodeId, ...], value: str) -> Any:
        quorum = Threshold(acceptors, quorum_size)
        return choose(paxos.Proposer)(me, Flexible(quorum, quorum), (), value, rounds_max=0)

    return {"proposer": proposer, "acceptor": lambda me, acceptors: choose(paxos.Acceptor)(me)}


def store_roles(choose: Choose) -> dict[str, Any]:
    class Replica(choose(multi_paxos.Replica)):
        values: Map[str, str] = Map()
        latest: Map[NodeId, ClientResponse] = Map()

        def on_request(self, ctx: Context, src: NodeId, m: ClientRequest) -> None:
            self.on_propose(ctx, self.me, multi_paxos.Propose(msgspec.json.encode(m)))

        def deliver(self, ctx: Context, slot: int, value: bytes) -> None:
            super().deliver(ctx, slot, value)
            if not value:
                return
            m = msgspec.json.decode(value, type=ClientRequest)
            if m.number > self.latest.get(m.client, ClientResponse(0)).number:
                self.values = self.values.put(m.key, self.values.get(m.key, "") + m.text)
                response = ClientResponse(m.number, self.values[m.key])
                self.latest = self.latest.put(m.client, response)
            if self.leader == self.me:
                ctx.send(m.client, self.latest[m.client])

    return {"replica": lambda me, replicas: Replica(me, Flexible(*[Majority(replicas)] * 2))}


def lease_roles(choose: Choose) -> dict[str, Any]:
    return {
        "client": lambda me, acceptors, resource, lease_ms: choose(lease.Client)(
            me, Majority(acceptors), resource, lease_ms, renewals=2
        ),
        "acceptor": choose(lease.Acceptor),
        "resource": choose(lease.Resource),
    }


def generals_roles(choose: Choose) -> dict[str, Any]:
    class Lieutenant(choose(byzantine_generals.Lieutenant)):
        round_ms: int = 0

        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.set_timer("round", self.round_ms)

    return {
        "commander": lambda me, lieutenants, order: byzantine_generals.Commander(
            me, frozenset(lieutenants), order
        ),
        "lieutenant": lambda me, commander, lieutenants, round_ms: Lieutenant(
            me, commander, frozenset(lieutenants), faults=1, round_ms=round_ms
        ),
    }


def pbft_roles(choose: Choose) -> dict[str, Any]:
    return {
        "replica": lambda me, replicas, clients: choose(pbft_normal_case.Replica)(
            me, Byzantine(replicas, 1), frozenset(clients)
        ),
        "client": lambda me, replicas, operation: choose(pbft_normal_case.Client)(
            me, Byzantine(replicas, 1), operation
        ),
    }


ROLES: dict[str, Callable[[Choose], dict[str, Any]]] = {
    "reliable_link": link_roles,
    "causal_multicast": multicast_roles,
    "failure_detector": detector_roles,
    "two_phase_commit": commit_roles,
    "paxos": paxos_roles,
    "replicated_store": store_roles,
    "lease": lease_roles,
    "generals": generals_roles,
    "pbft": pbft_roles,
}
