"""A PostgreSQL database as a store."""

from __future__ import annotations

import asyncio
import functools
import time
from pathlib import Path
from typing import TYPE_CHECKING

from quorate._util.progress import OnProgress, no_progress
from quorate._util.sizes import format_size
from quorate.service.api.errors import RequestFailed, Unavailable, Unsupported
from quorate.service.client.health.problems import HealthReason
from quorate.service.client.postgres import require_extra
from quorate.service.client.rpc.dispatcher import Dispatcher
from quorate.service.postgres_url import PostgresUrl
from quorate.service.targets.base import StatusTable, StoreTarget

if TYPE_CHECKING:
    from quorate.service.admin.backup_file import BackupInfo
    from quorate.service.admin.doctor.findings import Examination

HEADINGS = ("endpoint", "role", "version", "revision", "keys", "memory")
RETRY_S = 0.5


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

    def exists(self, *, may_create: bool = False) -> bool:
        if may_create:
            return True
        require_extra()
        from quorate.service.client.postgres.admin import describe

        try:
            return asyncio.run(describe(self.url)).head is not None
        except RequestFailed:  # the command runs into the same error, and reports it
            return True

    def explain_absence(self, given: str) -> str:
        return (
            f"no store found at {self.name}; check the names of the database and the store. A "
            "store is created by the first program that uses it, or by `quorate restore`"
        )

    def check_dashboard(self) -> None:
        pass

    async def status(self) -> StatusTable:
        require_extra()
        from quorate.service.admin.doctor.postgres import diagnose_database, survey_database

        try:
            survey = await survey_database(self.url)
        except RequestFailed as error:
            rows = [(endpoint, "unavailable", "", "", "", "") for endpoint in self.endpoints]
            return StatusTable(HEADINGS, rows, dict.fromkeys(self.endpoints), [str(error)], False)
        server, store = survey.server, survey.store
        role = "retired" if survey.is_retired else "primary"
        counts = str(store.revision), str(store.keys), format_size(store.used_bytes)
        return StatusTable(
            headings=HEADINGS,
            rows=[(server.endpoint, role, server.server_version, *counts)],
            details={server.endpoint: survey},
            warnings=[finding.problem for finding in diagnose_database(survey)],
            is_available=not survey.is_retired,
        )

    async def examine(self) -> Examination:
        require_extra()
        from quorate.service.admin.doctor import postgres
        from quorate.service.admin.doctor.findings import Examination

        try:
            survey = await postgres.survey_database(self.url)
        except RequestFailed as error:
            return Examination([postgres.diagnose_failure(error)], is_available=False)
        return Examination(list(postgres.diagnose_database(survey)), not survey.is_retired)

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        require_extra()
        from quorate.service.admin.backup import save_store
        from quorate.service.client.postgres.admin import load_store

        deadline = time.monotonic() + timeout_s
        while True:
            try:
                return save_store(await load_store(self.url), self.name, file)
            except Unavailable:
                if time.monotonic() + RETRY_S >= deadline:
                    raise
            await asyncio.sleep(RETRY_S)

    async def restore(self, file: Path, *, on_progress: OnProgress = no_progress) -> BackupInfo:
        require_extra()
        from quorate.service.admin.backup_file import read_backup
        from quorate.service.client.postgres.admin import install_store

        info, store = read_backup(file, on_progress=on_progress)
        await install_store(self.url, store)
        return info

    async def retire(self, timeout_s: float) -> None:
        require_extra()
        from quorate.service.admin.retirement import retire

        await retire(self.transport(), timeout_s)

    def _unsupported(self, action: str) -> Unsupported:
        return Unsupported(
            f"{action} requires a Quorate cluster, got {self.name}; a store in PostgreSQL has no "
            "members or users of its own, so manage its servers and roles in the database"
        )
