"""Binds a client to one cluster, even if another cluster later listens at the same addresses."""

from __future__ import annotations

import contextlib

from quorate.errors import UsageError
from quorate.store.config.connection_string import NO_CREDENTIALS, Credentials
from quorate.store.config.location import NativeWhere, resolve
from quorate.store.transports.native.member_addresses import MemberAddresses


class WrongCluster(UsageError):
    """A replica belongs to another cluster than the one that was expected."""

    def __init__(self, endpoint: str, found: str, expected: str) -> None:
        super().__init__(f"expected cluster {expected} at {endpoint}, got {found}")


class ClusterPin:
    """The cluster that a client is bound to: the one that its location names, or the first reached.

    Without the pin, a client that holds a lock in one cluster could reconnect to a new cluster on
    the same ports, in which its lease ids and revisions refer to something else.

    A `cluster.toml` is read again at each check, so a client follows its file to a new cluster.

    Args:
        location: The endpoints, file or folder that the user has given.
        cluster: The name of the cluster, if it is known in another way.

    Attributes:
        cluster: The name of the cluster; "" until the first check.
        members: The members of that cluster, which outlast an event loop and a fork.
    """

    def __init__(self, location: NativeWhere = (), cluster: str = "") -> None:
        self.cluster = cluster
        self.members = MemberAddresses()
        self._generation = 0
        self._location = location
        self._credentials = NO_CREDENTIALS

    def credentials(self) -> Credentials:
        """Return the location's credentials. A file is reread, so that its token can be rotated."""
        with contextlib.suppress(UsageError):  # the file is being replaced
            self._credentials = resolve(self._location).credentials
        return self._credentials

    def check(self, endpoint: str, cluster: str, generation: int = 0) -> None:
        """Raise WrongCluster unless the replica at `endpoint`, of `cluster`, may be used."""
        known = self.cluster, self._generation
        with contextlib.suppress(UsageError):  # the file is gone, but the cluster may still run
            self.cluster = resolve(self._location).cluster or self.cluster
        self.cluster = self.cluster or cluster
        if cluster != self.cluster:
            raise WrongCluster(endpoint, cluster, self.cluster)
        # Two replicas from before a restore may still be running, and have a leader. A client that
        # went back to them would take locks that the restored cluster knows nothing about.
        if cluster == known[0] and generation < known[1]:
            raise WrongCluster(endpoint, "a replica from before its restore", self.cluster)
        self._generation = generation
