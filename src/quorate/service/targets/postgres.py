"""A PostgreSQL database as a store."""

from __future__ import annotations

import functools

from quorate.service.api.errors import RequestFailed
from quorate.service.client.health.problems import HealthReason
from quorate.service.client.postgres import require_extra
from quorate.service.client.rpc.dispatcher import Dispatcher
from quorate.service.postgres_url import PostgresUrl
from quorate.service.targets.base import StatusTable, StoreTarget

HEADINGS = ("endpoint", "role", "version", "slot")


class PostgresDatabase(StoreTarget):
    """A store whose log is in PostgreSQL. Using it requires the extra ``quorate[postgres]``.

    Args:
        url: The URL of the database.
        file: The absolute path of the file from which the URL was read, if there is one.

    Attributes:
        url: The parsed URL.
    """

    aligns_renewals = True
    remedies = {  # noqa: RUF012 (the base class declares it read-only)
        HealthReason.UNAUTHENTICATED: "then restart this program",
        HealthReason.PERMISSION_DENIED: "then restart this program",
        HealthReason.TLS_FAILED: "`quorate doctor` tests the connection",
        HealthReason.INCOMPATIBLE_VERSION: "this program cannot use the store until then",
    }

    def __init__(self, url: str | PostgresUrl, file: str | None = None) -> None:
        self.url = PostgresUrl.parse(url) if isinstance(url, str) else url
        self.name = str(self.url)
        self.endpoints = self.url.endpoints
        self._file = file

    def location(self) -> str | PostgresUrl:
        return self._file or self.url

    def check_client(self) -> None:
        require_extra()

    def transport(self) -> Dispatcher:
        from quorate.service.client.postgres import sharing
        from quorate.service.client.postgres.link import DatabaseConnector

        acquire = functools.partial(sharing.acquire, self.url)
        return Dispatcher(DatabaseConnector(acquire, self._set_grace))

    def _set_grace(self, grace_s: float) -> None:
        self.renewal_validity_s = grace_s

    async def clocks(self, timeout_s: float) -> list[float]:
        from quorate.service.client.postgres import sharing

        reading = sharing.database_clock(self.url)
        return [] if reading is None else [reading]

    def unavailable_hint(self) -> str:
        return ""

    async def status(self) -> StatusTable:
        require_extra()
        from quorate.service.client.postgres.admin import describe

        try:
            facts = await describe(self.url)
        except RequestFailed as error:
            rows = [(endpoint, "no response", "", "") for endpoint in self.endpoints]
            return StatusTable(HEADINGS, rows, dict.fromkeys(self.endpoints), [str(error)], False)
        slot = "" if facts.head is None else str(facts.head.slot)
        row = facts.endpoint, "primary", facts.server_version, slot
        return StatusTable(HEADINGS, [row], {facts.endpoint: facts}, [], is_available=True)
