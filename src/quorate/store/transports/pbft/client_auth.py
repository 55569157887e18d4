"""Mutual authentication between a client and the replicas of a PBFT cluster."""

import asyncio
from collections.abc import Callable, Sequence

from msgspec.structs import replace

from quorate._util import tls
from quorate.kernel import NodeId
from quorate.runtime.transport import Transport
from quorate.store.api.pbft.credentials import Keyring, client_name
from quorate.store.config.addresses import Address, address
from quorate.store.config.connection_string import NO_CREDENTIALS
from quorate.store.config.files import Members
from quorate.store.transports.native import tls_verification
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.pbft.config_fetch import fetch_config


class ClientAuth:
    """A client's credentials and the latest known cluster configuration, kept across links.

    Args:
        members: The configuration from a file. If None, it is fetched from `endpoints`.
        endpoints: The client addresses of the replicas.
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
        """The latest known configuration. Call `renew` first if none was given."""
        assert self._members is not None
        return self._members

    @property
    def peers(self) -> dict[NodeId, Address]:
        """The address of each replica for messages of the protocol."""
        return {node: address(replica.peer) for node, replica in self.members.replicas.items()}

    async def renew(self) -> None:
        """Reread the credentials, and fetch the configuration and the CA if they are missing.

        An outdated configuration is harmless: a link needs all but f replicas, and any correct
        one among them presents the newer configuration in its handshake.

        Raises:
            TlsError: If the replicas do not match the credentials.
            Unavailable: If no replica responds.
            WrongCluster: If the cluster's name is not the expected one.
        """
        credentials = self._credentials = self._pin.credentials()
        known = self._members
        is_current = known is not None and known.epoch >= credentials.epoch
        if is_current and credentials.operator in ("", self.members.operator):
            if tls_verification.lacks_authority(credentials):
                await fetch_config(self._endpoints, replace(credentials, epoch=0))
            return
        members = await fetch_config(self._endpoints, credentials)
        self._pin.check(self._endpoints[0], members.cluster)
        self._members = members

    def has_new_token(self) -> bool:
        """Return whether the token in the client's file has changed since `renew`."""
        return self._pin.credentials().token != self._credentials.token

    def name(self, private_key: bytes) -> NodeId:
        """Return the name under which the client with this key acts as the token's user."""
        return client_name(private_key, self.members.cluster, self._credentials.token)

    def secure(
        self, protocol: asyncio.Protocol, dialled: str | None, reject: Callable[[str], None]
    ) -> asyncio.Protocol:
        """Wrap a connection to a replica in TLS, if the cluster uses TLS."""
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
        """Adopt each newer configuration that a replica presents, and then call `on_change`."""

        def keep(members: Members) -> None:
            self._members = members
            on_change()

        Keyring(self.members, transport, keep)
