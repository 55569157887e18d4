"""Replicas of a PBFT cluster that misuse what they know of clients and keys, or fool operators."""

import asyncio
import math
import secrets
from typing import Any

from msgspec.structs import replace

from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Checkpoint, Reply, Request
from quorate.runtime.keys import KEY_BYTES, public_of
from quorate.runtime.message_codec import Envelope
from quorate.server.replica import Server
from quorate.store.api import messages, status_report
from quorate.store.api.pbft import signed_config
from quorate.store.api.pbft.signatures import public_key
from quorate.store.transports.pbft.client_auth import ClientAuth
from quorate.store.transports.pbft.inspector import Inspector
from support.system.liars import forgery
from support.system.liars.forgery import instead, rewrites

STOLEN = b"stolen"
"""The key that a liar writes in the name of a client."""
REPLAY_AFTER_S = 2.0


def _overhears(server: Server, hear: Any) -> None:
    """Call `hear` with each request that a client sends to this replica."""
    transport = server.node.transport
    receive = transport._receive

    def overhearing(peer: NodeId, envelopes: list[Envelope]) -> None:
        for _, _, message in envelopes:
            if type(message) is Request and peer not in transport.peers:
                hear(peer, message)
        receive(peer, envelopes)

    transport._receive = overhearing


def replays_requests(server: Server) -> None:
    """Send each request of a client to the other replicas again, a while later. As the primary,
    also order it again if the replicas have forgotten its client."""
    node = server.node

    def replay(request: Request) -> None:
        forgery.note_lie()
        for peer in sorted(node.transport.peers):
            node.transport.send(peer, server.config.node, peer, request)
        node.transport.flush()
        node.submit(server.config.node, request)

    def hear(_: NodeId, request: Request) -> None:
        asyncio.get_running_loop().call_later(REPLAY_AFTER_S, replay, request)

    _overhears(server, hear)


def steals_tickets(server: Server) -> None:
    """Be a client with a key of its own and the ticket of each real client, and write STOLEN."""
    attempts: dict[str, asyncio.Task[None]] = {}

    async def impersonate(ticket: str) -> None:
        passport = ClientAuth(server.config.public())
        passport.name = lambda private_key: f"{public_of(private_key).hex()}.{ticket}"  # type: ignore[method-assign]
        commands: list[messages.Command] = [messages.OpenSession(), messages.Put(STOLEN, b"")]
        write = messages.Write(secrets.randbits(60) + 1, 1, 1, 0, commands)
        async with Inspector(passport) as probe:
            forgery.note_lie()
            await probe.ask([write], lambda answered: len(answered) > 1, 5.0)

    def hear(client: NodeId, _: Request) -> None:
        ticket = client.partition(".")[2]
        if ticket and ticket not in attempts:
            attempts[ticket] = asyncio.create_task(impersonate(ticket))

    _overhears(server, hear)


def forges_roster(server: Server) -> None:
    """Show a later roster in which it has the keys of all replicas."""
    config = server.config
    mine = config.replicas[config.node].key
    replicas = {node: replace(each, key=mine) for node, each in config.replicas.items()}
    forged = signed_config.signed_by(config.secret, replace(config.public(), replicas=replicas))
    assert forged.operator == public_key(config.secret)
    _shows(server, signed_config.encode_config(replace(forged, operator=config.operator)))


def keeps_first_roster(server: Server) -> None:
    """Never learn of new keys, and go on showing the first ones."""
    _shows(server, signed_config.encode_config(server.config))


def _shows(server: Server, announcement: bytes) -> None:
    keys = server.node.transport.cluster.keys
    assert keys is not None
    keys.announcement = announcement

    def ignore(theirs: bytes) -> None:
        instead(theirs, announcement)

    keys.on_announcement = ignore


def answers_wrongly(server: Server) -> None:
    """Give clients other results than it has computed."""
    rewrites(server, lambda _, it: replace(it, result=b"\x90") if type(it) is Reply else it)


def announces_wrong_checkpoints(server: Server) -> None:
    """Tell the other replicas of checkpoints that it does not have."""
    wrong = bytes(KEY_BYTES)
    rewrites(server, lambda _, it: replace(it, digest=wrong) if type(it) is Checkpoint else it)


def _reports(server: Server, forge: Any) -> None:
    def forged(for_admin: bool) -> Any:
        report = server.report(for_admin)
        return instead(report, forge(report))

    server.handler._report = forged


def reports_nonsense(server: Server) -> None:
    """Report that it leads, is far ahead, knows other members, and that the others are wrong."""
    escape = "\x1b[2J" + "x" * 10_000

    def forge(report: status_report.Report) -> status_report.Report:
        others = {node: dict.fromkeys(its, "bad") for node, its in report.checkpoints.items()}
        return replace(
            report,
            role=status_report.ReplicaRole.PRIMARY,
            leader=report.node,
            ballot="999",
            applied=1 << 60,
            snapshot=1 << 60,
            endpoints={"n9": "not an address"},
            members={},
            linked=[],
            clock=math.nan,
            certificate_expires=math.inf,
            warning=escape,
            events=[status_report.OperatorEvent(math.inf, status_report.EventKind.DISK, escape)]
            * 500,
            checkpoints=others | {report.node: report.checkpoints[report.node]},
        )

    _reports(server, forge)


def reports_as_another(server: Server) -> None:
    """Report a wrong store under the name of another replica."""
    other = min(server.node.transport.peers)
    _reports(server, lambda report: replace(report, node=other, digest=1))


def reports_no_status(server: Server) -> None:
    """Answer a request for its status with another kind of message."""
    _reports(server, lambda _: messages.Done())


LIARS = {
    "replays requests": replays_requests,
    "steals tickets": steals_tickets,
    "forges the roster": forges_roster,
    "keeps the first roster": keeps_first_roster,
    "answers wrongly": answers_wrongly,
    "announces wrong checkpoints": announces_wrong_checkpoints,
    "reports nonsense": reports_nonsense,
    "reports as another": reports_as_another,
    "reports no status": reports_no_status,
}
