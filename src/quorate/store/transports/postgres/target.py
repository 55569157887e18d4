"""A PostgreSQL database as a store."""

import asyncio
import weakref

import msgspec

from quorate._util import clock
from quorate.store.api.errors import RequestFailed, Unsupported
from quorate.store.config.location import Where, read_location_file
from quorate.store.health.problems import HealthReason
from quorate.store.transports.native.dispatcher import Dispatcher
from quorate.store.transports.postgres import require_extra
from quorate.store.transports.postgres.url import PostgresUrl
from quorate.store.transports.target import Failover, StoreAccess, StoreTarget
lazy from quorate.store.transports.postgres.follower import LinkTerms
lazy from quorate.store.transports.postgres.link import FollowerHost
lazy from quorate.store.transports.postgres.log_reader import LogReader


class _UrlFile(msgspec.Struct, frozen=True):
    """A file as the source of a URL. All clients with the same file share a connection."""

    path: str

    def __call__(self) -> str:
        if (text := read_location_file(self.path)) is None:
            raise FileNotFoundError(f"no such file: {self.path}")
        return text


class PostgresDatabase(StoreTarget):
    """A store whose log is in PostgreSQL. Using it requires the extra ``quorate[postgres]``.

    Args:
        url: The URL of the database.
        file: The absolute path of the file from which the URL was read, if there is one.

    Attributes:
        url: The parsed URL.
    """

    job_records_max = 20  # 12 kB, so that 1,000 jobs leave most of the default quota free
    remedies = {  # noqa: RUF012 (the base class declares it read-only)
        HealthReason.UNAUTHENTICATED: "then restart this program",
        HealthReason.PERMISSION_DENIED: "then restart this program",
        HealthReason.TLS_FAILED: "`quorate doctor` tests the connection",
        HealthReason.INCOMPATIBLE_VERSION: "this program cannot use the store until then",
    }

    def __init__(self, url: str | PostgresUrl, file: str | None = None) -> None:
        if isinstance(url, str):
            url = PostgresUrl.parse(url, None if file is None else _UrlFile(file))
        self.url = url
        self.name = str(self.url)
        self.endpoints = self.url.endpoints
        self._file = file
        self._reader: weakref.ref[LogReader] | None = None

    @property
    def address(self) -> str:
        # One server may have the databases of both production and staging.
        return f"{super().address}/{self.name.split('/', 3)[-1]}"

    def location(self) -> str | PostgresUrl:
        return self._file or self.url

    def check_client(self) -> None:
        require_extra()
        # A blocking client calls `transport` in its background thread, which should not import.
        from quorate.store.transports.postgres import link, sharing  # noqa: F401

    def transport(self) -> Dispatcher:
        from quorate.store.transports.postgres import sharing
        from quorate.store.transports.postgres.link import DatabaseConnector

        def acquire(user: object) -> FollowerHost:
            host = sharing.acquire(self.url, user)
            self._reader = weakref.ref(host.follower.reader)  # which has a copy of the whole store
            return host

        return Dispatcher(DatabaseConnector(acquire, self._note_terms))

    def _note_terms(self, terms: LinkTerms) -> None:
        self.renewal_validity_s = terms.grace_s
        self.complete_ids, self.restart_ids = terms.complete_ids, terms.restart_ids

    async def clocks(self, timeout_s: float) -> list[float]:
        reading = self.known_time()
        return [] if reading is None else [reading]

    def known_time(self) -> float | None:
        reader = self._reader and self._reader()  # each response of the database has its clock
        if not reader or reader.head is None:
            return None
        return reader.clock.database_ms(int(1000 * clock.now())) / 1000

    def failover(self) -> Failover | None:
        reader = self._reader and self._reader()
        return reader.failover() if reader else None

    def with_access(self, given: Where, access: StoreAccess) -> PostgresUrl:
        return msgspec.structs.replace(self.url, access=access)

    def unavailable_hint(self) -> str:
        return ""

    def exists(self, *, may_create: bool = False) -> bool:
        if may_create:
            return True
        require_extra()
        from quorate.store.transports.postgres.admin import store_exists

        try:
            return asyncio.run(store_exists(self.url))
        except RequestFailed:  # the command runs into the same error, and reports it
            return True

    def explain_absence(self, given: str) -> str:
        return (
            f"no store found at {self.name}; check the names of the database, the schema and the "
            "store. A store is created by the first program that uses it, or by `quorate restore`"
        )

    def unsupported(self, action: str) -> Unsupported:
        return Unsupported(
            f"{action} requires a Quorate cluster, got {self.name}; a store in PostgreSQL has no "
            "members or users of its own, so manage its servers and roles in the database"
        )
