"""Files and a PostgreSQL row, with the coordinator killed at every step. This process recovers.

PYTHONPATH=tests python -m campaigns.two_phase.uploads
"""

import enum
import os
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import quorate
from campaigns.two_phase import uploader
from campaigns.two_phase.uploader import CONTENTS, STEPS, UploadStyle
from quorate.sql import Coordinator, FileDirectory
from support.paths import ROOT
from support.servers.postgres import Postgres
from support.servers.server import Database
from support.waiting import HANG_S, seconds_until, wait_until

OTHER_SESSIONS = (
    "SELECT 1 FROM pg_stat_activity WHERE datname = current_database()"
    " AND application_name = 'uploader'"
)


class Visible(enum.StrEnum):
    """What a reader finds of the files and the row."""

    NEITHER = "neither"
    PART = "a part"
    BOTH = "both"


class UploadTrial(NamedTuple):
    """What was visible before and after recovery, which took `recovery_s`, or never ended."""

    step: str
    style: UploadStyle
    before: Visible
    after: Visible
    recovery_s: float | None

    @property
    def has_passed(self) -> bool:
        steps = list(STEPS)
        is_decided = steps.index(self.step) >= steps.index("the decision is written")
        expected = Visible.BOTH if is_decided else Visible.NEITHER
        return self.after is expected and self.recovery_s is not None


def audit(database: Database, path: Path) -> Visible:
    found = {name: (path / name).read_bytes() for name in CONTENTS if (path / name).exists()}
    rows = database.sql("SELECT name FROM uploads")
    if found == CONTENTS and len(rows) == 1:
        return Visible.BOTH
    return Visible.PART if found or rows else Visible.NEITHER


def run_trial(
    store: quorate.LocalCluster, database: Database, path: Path, step: str, style: UploadStyle
) -> UploadTrial:
    """Kill one upload. Recovery starts afterwards, so that it cannot abort a slow one."""
    database.sql("CREATE TABLE IF NOT EXISTS uploads (name TEXT)", "DELETE FROM uploads")
    endpoints = ",".join(store.endpoints)
    resources = {
        "databases": {"shop": database.url()},
        "participants": {"uploads": FileDirectory(path)},
    }
    with (
        quorate.Client(endpoints, timeout=HANG_S) as client,
        Coordinator(client, **resources, recover=False) as observer,
    ):
        observer.install()
        ended = subprocess.run(
            [sys.executable, "-m", uploader.__name__, endpoints, database.url(), path, step, style],
            env=os.environ | {"PYTHONPATH": str(ROOT / "tests"), "PGAPPNAME": "uploader"},
            timeout=HANG_S,
        )
        assert ended.returncode == -signal.SIGKILL
        wait_until(lambda: not database.sql(OTHER_SESSIONS))  # a statement may still be running
        before = audit(database, path)
        with Coordinator(client, **resources):
            recovery_s = seconds_until(lambda: not observer.in_doubt())
    rounded = recovery_s and round(recovery_s, 2)
    return UploadTrial(step, style, before, audit(database, path), rounded)


def main() -> int:
    trials: list[UploadTrial] = []
    with (
        tempfile.TemporaryDirectory() as folder,
        Postgres() as server,
        quorate.LocalCluster(Path(folder, "store"), nodes=3, port=0) as store,
    ):
        database = server.create_database()
        for step in STEPS:
            for style in UploadStyle:
                path = Path(folder, str(len(trials)))
                trials.append(run_trial(store, database, path, step, style))
                print(*trials[-1], sep="; ", flush=True)
    return 0 if all(trial.has_passed for trial in trials) else 1


if __name__ == "__main__":
    sys.exit(main())
