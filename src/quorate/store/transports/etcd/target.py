"""An etcd cluster as a store."""

import time
from typing import TYPE_CHECKING

from quorate.store.api.errors import Unsupported
from quorate.store.api.items import Item
from quorate.store.api.limits import ETCD_USABLE_SHARE
from quorate.store.etcd import require_extra
from quorate.store.health.problems import HealthReason
from quorate.store.transports.etcd.url import EtcdUrl
from quorate.store.transports.target import KeyUsages, StoreTarget
from quorate.store.transports.transport import ClientTransport

if TYPE_CHECKING:
    from quorate.store.transports.etcd.store_id import StoreIdentity


class EtcdCluster(StoreTarget):
    """A store in etcd. Using it requires the extra ``quorate[etcd]``.

    Args:
        url: The URL of the cluster.
        file: The absolute path of the file from which the URL was read, if there is one.

    Attributes:
        url: The parsed URL.
    """

    has_sessions = False
    remedies = {  # noqa: RUF012 (the base class declares it read-only)
        HealthReason.STORE_UNAVAILABLE: "check etcd's members with `quorate status`",
        HealthReason.STORE_FULL: "`quorate status` shows the size and the alarms of each member",
        HealthReason.KEYS_NEAR_QUOTA: (
            "compact and defragment etcd, or raise its quota with --quota-backend-bytes"
        ),
        HealthReason.UNAUTHENTICATED: "then restart this program",
        HealthReason.PERMISSION_DENIED: (
            "grant the permission with `etcdctl role grant-permission`, and restart this program"
        ),
        HealthReason.TLS_FAILED: "check the files in the etcd URL, with `quorate status`",
        HealthReason.REQUEST_REJECTED: "check etcd's members with `quorate status`",
    }
    has_queue_watches = False
    watches_report_id = False
    has_slow_renewals = True
    meters_keys = False
    # etcd has no reserve, and keeps each snapshot in its history. If idempotency keys could take
    # half of the quota, the snapshots that shrink them would raise its alarm.
    low_space_share = 0.2
    key_usages = KeyUsages(short=0.4, exhausted=0.65)
    usable_share = ETCD_USABLE_SHARE

    def __init__(self, url: str | EtcdUrl, file: str | None = None) -> None:
        self.url = EtcdUrl.parse(url) if isinstance(url, str) else url
        self.name = str(self.url)
        self.endpoints = self.url.endpoints
        self._file = file
        self._identity: StoreIdentity | None = None  # it outlasts an event loop and a fork

    def location(self) -> str | EtcdUrl:
        return self._file or self.url

    def check_client(self) -> None:
        require_extra()
        # A blocking client calls `transport` in its background thread, which should not import.
        from quorate.store.transports.etcd import transport  # noqa: F401

    def transport(self) -> ClientTransport:
        from quorate.store.transports.etcd.store_id import StoreIdentity
        from quorate.store.transports.etcd.transport import EtcdTransport

        self._identity = self._identity or StoreIdentity(self.name)
        return EtcdTransport(self.url, self._identity)

    def known_time(self) -> float:
        return time.time()  # etcd reports no clock, so each host goes by its own

    def predates_id(self, item: Item, store_id: int) -> bool:
        return self._identity is None or item.create_revision < self._identity.id_revision

    def check_dashboard(self) -> None:
        raise Unsupported(
            "the dashboard requires a folder, a store in PostgreSQL or a Quorate cluster, got "
            f"{self.name}; use `quorate status`, `quorate jobs` and `quorate locks`"
        )
