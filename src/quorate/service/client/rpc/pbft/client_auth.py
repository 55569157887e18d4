"""How a client and the replicas of a Byzantine cluster recognize each other."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence

from msgspec.structs import replace

from quorate._util import tls
from quorate.kernel import NodeId
from quorate.runtime.transport import Transport
from quorate.service.addresses import Address, address
from quorate.service.api.pbft.credentials import Keyring, client_name
from quorate.service.client.rpc import tls_verification
from quorate.service.client.rpc.cluster_pin import ClusterPin
from quorate.service.client.rpc.pbft.config_fetch import fetch_config
from quorate.service.config import Members
from quorate.service.connection_string import NO_CREDENTIALS


class ClientAuth:
    """A client's credentials, and the latest roster that it knows. It outlives links.

    Args:
        members: The roster from a file. With None, it is fetched from `endpoints`.
        endpoints: The addresses of replicas for clients.
        pin: The cluster and the credentials.
    """

    def __init__(
        self, members: Members | None, endpoints: Sequence[str] = (), pin: ClusterPin | None = None
    ) -> None:
        self._members = members
        self._endpoints = endpoints
        self._pin = pin or ClusterPin()
        self._credentials = NO_CREDENTIALS

    @property
    def members(self) -> Members:
        """The latest roster, once there is one."""
        assert self._members is not None
        return self._members

    @property
    def peers(self) -> dict[NodeId, Address]:
        """The address of each replica for messages of the protocol."""
        return {node: address(replica.peer) for node, replica in self.members.replicas.items()}

    async def renew(self) -> None:
        """Read the credentials again, and fetch the roster and the CA if they are missing.

        A roster that is out of date does no harm: a link needs all replicas but f, and any correct
        one among them shows a later roster in its handshake.

        Raises:
            TlsError: If the replicas do not match the credentials.
            Unavailable: If none answers.
            WrongCluster: If the cluster has another name than the one that is expected.
        """
        credentials = self._credentials = self._pin.credentials()
        known = self._members
        is_current = known is not None and known.epoch >= credentials.epoch
        if is_current and credentials.operator in ("", self.members.operator):
            if tls_verification.lacks_authority(credentials):
                await fetch_config(self._endpoints, replace(credentials, epoch=0))
            return
        roster = await fetch_config(self._endpoints, credentials)
        self._pin.check(self._endpoints[0], roster.cluster)
        self._members = roster

    def name(self, private_key: bytes) -> NodeId:
        """The name under which the client with this key acts for the token."""
        return client_name(private_key, self.members.cluster, self._credentials.token)

    def secure(
        self, protocol: asyncio.Protocol, dialled: str | None, reject: Callable[[str], None]
    ) -> asyncio.Protocol:
        """Put TLS under a link to a replica, if the cluster has TLS."""
        credentials = self._credentials
        if not credentials.uses_tls:
            return protocol
        return tls.TlsLayer(
            protocol,
            tls_verification.client_context(credentials),
            tls_verification.expected_name(credentials, dialled or ""),
            on_error=lambda error: reject(f"a link to {dialled}: {tls.describe(error)}"),
        )

    def follow(self, transport: Transport, on_change: Callable[[], object]) -> None:
        """Keep each later roster that a replica shows on these links, and call `on_change`."""

        def keep(roster: Members) -> None:
            self._members = roster
            on_change()

        Keyring(self.members, transport, keep)
