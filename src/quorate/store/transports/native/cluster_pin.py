"""Binds a client to one cluster, and notices if that cluster later serves another store."""

import contextlib
import time

from quorate.errors import UsageError
from quorate.store.config.connection_string import NO_CREDENTIALS, Credentials
from quorate.store.config.location import NativeWhere, resolve
from quorate.store.config.token_format import warning_for
from quorate.store.transports.native.loss_notice import LossNotice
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
        store_id: The `Hello.store_id` of the store that the client uses; None until its first link.
        loss_notice: Rejects one request after that id has changed.
    """

    def __init__(self, location: NativeWhere = (), cluster: str = "") -> None:
        self.cluster = cluster
        self.members = MemberAddresses()
        self.store_id: int | None = None
        self.loss_notice = LossNotice("the cluster's store was restored or replaced")
        self._generation = 0
        self._location = location
        self._credentials = NO_CREDENTIALS

    def credentials(self) -> Credentials:
        """Return the location's credentials. A file is reread, so that its token can be rotated."""
        with contextlib.suppress(UsageError):  # the file is being replaced
            self._credentials = resolve(self._location).credentials
        return self._credentials

    def token_warning(self) -> str:
        """Return when the token expires, in words, if that is soon and no new token is ready."""
        now = time.time()
        is_due = warning_for(self._credentials.token, now)
        return is_due and warning_for(self.credentials().token, now)

    def check(self, endpoint: str, cluster: str, generation: int = 0) -> None:
        """Raise WrongCluster unless the replica at `endpoint`, of `cluster`, may be used."""
        known = self.cluster, self._generation
        with contextlib.suppress(UsageError):  # the file is gone, but the cluster may still run
            self.cluster = resolve(self._location).cluster or self.cluster
        self.cluster = self.cluster or cluster
        if cluster != self.cluster:
            raise WrongCluster(endpoint, cluster, self.cluster)
        # Two replicas from before a restore may still be running, and have a leader. A client that
        # went back to them would take locks that the restored cluster knows nothing about. Store
        # ids cannot decide this: after a rehearsal on copies, the right store has the lower id.
        if cluster == known[0] and generation < known[1]:
            raise WrongCluster(endpoint, "a replica from before its restore", self.cluster)
        self._generation = generation

    def note_store(self, store_id: int) -> None:
        """Record the store that the client uses from now on, and report a change."""
        # The replicas restart on the volumes of a trial, or `git clean` deletes a folder. Without
        # this check, a counter would start from 0 again, and the program would never learn why.
        if self.store_id not in (None, store_id):
            self.loss_notice.log_loss()
            self.loss_notice.note_loss()
        self.store_id = store_id
