"""The service in examples/seats. `campaigns.seats` runs it under traffic and faults."""

import asyncio
import importlib
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from unittest import mock
from uuid import uuid4

import pytest

from campaigns.seats import OLD, Service, bookings_in, check_agreement, send, state_of
from quorate import ResultDiscarded
from quorate.testing import shard_run, temporary_store
from support.frameworks.processes import Project
from support.meta.source import BLOCK, ROOT
from support.servers.ports import free_port
from support.servers.postgres import Postgres
from support.waiting import wait_until

pytestmark = pytest.mark.external  # PostgreSQL, and the package httpx2

SEATS = ROOT / "examples/seats"
TUTORIAL = {
    name.strip(): text
    for _, name, text in BLOCK.findall((ROOT / "docs/tutorials/seat-reservations.md").read_text())
}
"""The text of each code block, by the name of its file."""
MODULES = "hall", "bookings", "jobs", "web"


def install(folder: Path) -> None:
    """Copy the example, and create its tables in SQLite."""
    shutil.copytree(SEATS, folder, ignore=shutil.ignore_patterns("*.db", ".*"), dirs_exist_ok=True)
    subprocess.run([sys.executable, "-m", "alembic", "upgrade", "head"], cwd=folder, check=True)


@pytest.fixture(autouse=True)
def _no_database_of_the_developer(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("DATABASE_URL", raising=False)


@pytest.fixture
def seats(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[SimpleNamespace]:
    """The example's modules. No job runs, so a test takes each step itself, and each hold is
    overdue at once."""
    install(tmp_path)
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    with temporary_store():
        modules = SimpleNamespace({name: importlib.import_module(name) for name in MODULES})
        modules.hall.TIME_TO_PAY = timedelta(0)
        yield modules
    for name in MODULES:
        del sys.modules[name]


def test_the_tutorial_shows_each_file_of_the_example() -> None:
    shown = {name: text for name, text in TUTORIAL.items() if name.endswith((".py", ".ini"))}
    files = [*SEATS.glob("*.py"), *SEATS.glob("migrations/**/*.py"), SEATS / "pytest.ini"]
    assert shown == {str(file.relative_to(SEATS)): file.read_text() for file in files}


def test_its_own_tests_pass_and_its_migrations_match_its_models(tmp_path: Path) -> None:
    install(tmp_path)
    for command in (["pytest", "-W", "error"], ["alembic", "check"]):
        subprocess.run([sys.executable, "-m", *command], cwd=tmp_path, check=True)


def test_a_crash_between_two_steps_sells_no_seat_twice_and_holds_none_forever(
    seats: SimpleNamespace,
) -> None:
    """Three workers have crashed: after Ada's payment, after the row that expires Alan's hold, and
    after Grace's order. Ada's message is delivered only after the expiry has run, and twice."""
    web, jobs, bookings = seats.web, seats.jobs, seats.bookings

    async def scenario() -> None:
        ada, alan, grace = [
            await web.reserve(seats.hall.Order(guest=guest, row=1, count=1), guest)
            for guest in ("ada", "alan", "grace")
        ]
        assert await web.pay(ada.id) == ["1A"]
        await bookings.book(alan, is_paid=False)
        with pytest.raises(web.HTTPException, match="410"):  # although the hall has his hold
            await web.pay(alan.id)

        # The job asks whether to stop before its round, and before each of the three holds.
        await jobs.expire(shard_run(stop_after=4))
        assert await web.free_seats(1) == ["1B", "1C", "1D", "1E"]
        await jobs.hall.call(seats.hall.Hall.release, grace.id)  # a paused owner of her shard

        async with bookings.sessions() as session:
            (message,) = await bookings.outbox.waiting(session)  # Alan's was rolled back
        for _ in range(2):
            await jobs.confirm(message)
        hall = await jobs.hall.read(lambda it: (dict(it.taken), dict(it.holds)))
        assert hall == ({"1A": ada.id}, {})

    async def run() -> None:
        try:
            async with jobs.client:
                await scenario()
        finally:
            await bookings.engine.dispose()

    asyncio.run(run())


def test_a_late_duplicate_whose_result_is_gone_is_no_failure(seats: SimpleNamespace) -> None:
    """In a store that is short of room, the guest gets 410, and the message counts as delivered."""
    seats.jobs.hall = seats.web.hall = hall = mock.AsyncMock()
    hall.call_idempotent.side_effect = ResultDiscarded("the result is gone")

    async def scenario() -> None:
        async with seats.jobs.client:
            with pytest.raises(seats.web.HTTPException, match="410"):
                await seats.web.reserve(seats.hall.Order(guest="ada", row=1, count=1), "1")
            await seats.jobs.confirm(mock.Mock(payload=str(uuid4())))

    asyncio.run(scenario())
    assert hall.call_idempotent.await_count == 2


def test_three_workers_sell_no_seat_twice_and_their_death_loses_none(project: Project) -> None:
    """Of 24 guests who want two of a row's five seats, two get them. After a restart, each gets the
    same response again, and an operator closes and opens the sales as the tutorial says."""

    def post(path: str, body: object = None, key: str = "") -> tuple[int, object]:
        response = send(port, "POST", path, body, key)
        return post(path, body, key) if response[0] == 503 else response

    def buy(guest: int) -> object:
        status, hold = post("/orders", {"guest": str(guest), "row": 1, "count": 2}, str(guest))
        assert status in (200, 409), hold
        return post(f"/holds/{hold['id']}/payment")[1] if status == 200 else None

    install(project.folder)
    source = project.folder / "hall.py"  # no hold may expire on a slow machine
    source.write_text(source.read_text().replace("minutes=1", "days=1"))
    port = free_port(1)
    server = project.start(f"-m uvicorn web:app --port {port} --workers 3")
    wait_until(lambda: server.output.count("startup complete") >= 3)
    with ThreadPoolExecutor(12) as pool:
        tickets = list(pool.map(buy, range(24)))
    assert sorted(filter(None, tickets)) == [["1A", "1B"], ["1C", "1D"]]
    server.kill()

    port = free_port(1)
    server = project.start(f"-m uvicorn web:app --port {port}")
    wait_until(lambda: send(port, "GET", "/rows/1") == (200, ["1E"]))
    assert list(map(buy, range(24))) == tickets
    # PostgreSQL rejects a NUL, so this guest's hold could neither be paid nor expire.
    assert post("/orders", {"guest": "a\0", "row": 2, "count": 1}, "nul")[0] == 422

    for script, status in (("close.sh", 403), ("open.sh", 200)):
        assert project.start(f"-m {TUTORIAL[script]} --timeout 60").wait() == 0
        assert post("/orders", {"guest": "ada", "row": 2, "count": 1}, "flag")[0] == status
    server.stop()


def test_it_starts_during_an_outage_responds_with_503_and_recovers(tmp_path: Path) -> None:
    """Afterwards, an unpaid hold expires, which shows that the jobs have started too."""
    with Postgres() as server:
        database = server.create_database()
        service = Service(tmp_path, database, servers=1)
        (port,) = service.ports
        server.stop(signal.SIGINT)
        try:
            service.start(OLD, port)
            assert send(port, "GET", "/rows/1")[0] == 503
            server.start()
            order = {"guest": "ada", "row": 1, "count": 5}
            wait_until(lambda: send(port, "GET", "/rows/1")[0] == 200)
            wait_until(lambda: send(port, "POST", "/orders", order, "1")[0] == 200)
            wait_until(lambda: not state_of(service.url, "holds"))
            bookings = bookings_in(database)
            assert [booking.is_paid for booking in bookings.values()] == [False]
            check_agreement(service.url, bookings)
        finally:
            service.kill()
