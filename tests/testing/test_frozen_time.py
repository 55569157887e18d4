"""A program's tests can use freezegun, and a frozen test does not affect later ones."""

import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

from freezegun.api import FakeDatetime

from quorate.recipes.codec import leaves

# The annotations are strings, so that they are resolved when the classes are first used.
PROGRAM = """
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from threading import Event
from time import sleep
from typing import Any

from freezegun import freeze_time

import quorate
from quorate.testing import temporary_store


@dataclass
class Stamp:
    at: datetime | None = None
    on: date | None = None


@dataclass
class Room:
    at: datetime = field(default_factory=lambda: datetime.now(UTC))
    visits: MutableMapping[date, Stamp] = field(default_factory=dict)
    anything: Any = None

    @quorate.command
    def visit(self, at: datetime) -> datetime:
        self.at = self.anything = at
        self.visits[at.date()] = Stamp(at, at.date())
        return at


def use_times(directory):
    now = datetime.now(UTC)
    stamp = Stamp(now, now.date())
    with temporary_store(), quorate.Client(timeout=60) as client:
        with client.replicated("room", Room, offline_directory=directory) as room:
            assert room.call_idempotent("key", Room.visit, now) == now
            assert room.wait_committed(room.call_tentative(Room.visit, now).number).result() == now
            assert room.read(lambda state: state) == Room(now, {now.date(): stamp}, now)
        client.update("stamp", lambda _: stamp, default=Stamp())
        assert client.update("stamp", lambda stored: stored, default=Stamp()) == stamp

        worker, has_run = quorate.Client(timeout=60), Event()
        worker.every(3600, run_at_start=True, name="job")(lambda: has_run.set())
        worker.start()
        has_run.wait()
        while not client.jobs.runs("job"):
            sleep(0.01)
        worker.close()
    print(type(now).__name__)


with freeze_time("2024-01-01"):
    use_times("frozen")
use_times("real")
"""


def test_times_can_be_stored_under_freezegun_and_after_it(tmp_path: Path) -> None:
    """A new process first imports the codec, and first decodes each class, while time is frozen."""
    ran = subprocess.run(
        [sys.executable, "-c", PROGRAM], capture_output=True, text=True, cwd=tmp_path, timeout=120
    )
    assert ran.stdout.split() == ["FakeDatetime", "datetime"], ran.stderr


def test_a_time_of_freezegun_is_stored_like_a_real_one() -> None:
    converter = leaves.BUILT_IN[datetime]
    fake, real = (cls(2024, 1, 1, tzinfo=UTC) for cls in (FakeDatetime, datetime))
    assert converter.dump(fake, None, 0) == converter.dump(real, None, 0)
