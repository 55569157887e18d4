"""The projects in examples/, run as their READMEs and the tutorial for Django say."""

import contextlib
import json
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.error import HTTPError
from zoneinfo import ZoneInfo

import pytest

from campaigns.objects import deployment
from support.frameworks.processes import Project, request
from support.meta.source import BLOCK, ROOT
from support.paths import SUPPORT
from support.prerequisites import program
from support.servers.hosts import run_in_namespaces
from support.servers.ports import free_port
from support.waiting import wait_until

SHOP = ROOT / "examples/django_shop"


class Shop:
    """The Django example, with its web server running."""

    def __init__(self, project: Project, server: str) -> None:
        shutil.copytree(SHOP, project.folder, dirs_exist_ok=True)
        subprocess.run([sys.executable, "manage.py", "migrate"], cwd=project.folder, check=True)
        self.port = free_port(1)
        self.server = project.start(f"{server} 127.0.0.1:{self.port}")

    def add_invoice(self) -> list[int]:
        """Add an invoice, wait until it has a number, and return the numbers of all."""
        wait_for_port(self.port)
        request(self.port, "POST", "/invoices", "amount=30")
        wait_until(lambda: all(self._numbers()))
        return self._numbers()

    def _numbers(self) -> list[int]:
        invoices = json.loads(request(self.port, "GET", "/invoices"))["invoices"]
        return [invoice["number"] for invoice in invoices]


def is_listening(port: int) -> bool:
    with socket.socket() as connection:
        return connection.connect_ex(("127.0.0.1", port)) == 0


def wait_for_port(port: int) -> None:
    wait_until(lambda: is_listening(port))


def test_the_tutorial_shows_the_files_of_the_django_example() -> None:
    blocks = BLOCK.findall((ROOT / "docs/tutorials/django.md").read_text())
    shown = {name.strip(): text for kind, name, text in blocks if kind == "python"}
    assert "billing/jobs.py" in shown
    assert shown == {name: (SHOP / name).read_text() for name in shown}


def test_the_workers_of_the_tutorial_number_invoices_and_hand_over(project: Project) -> None:
    shop = Shop(project, "manage.py runserver --noreload")
    started = [project.start("manage.py quorate_worker") for _ in range(2)]
    workers = {worker.pid: worker for worker in started}
    project.wait_for_workers("numbering", len(workers))
    assert shop.add_invoice() == [1]

    active = workers.pop(project.holder("numbering"))
    assert "numbering" in active.output
    active.stop(signal.SIGINT)
    assert shop.add_invoice() == [1, 2]
    assert project.holder("numbering") in workers

    project.client.jobs.trigger("nightly_report")
    (run,) = wait_until(lambda: project.client.jobs.runs("nightly_report"))
    with contextlib.closing(sqlite3.connect(project.folder / "db.sqlite3")) as database:
        reports = database.execute("SELECT day, total FROM billing_report").fetchall()
    assert reports == [(str(run.scheduled.astimezone(ZoneInfo("Europe/Berlin")).date()), 60)]


@pytest.mark.external
@pytest.mark.parametrize(
    "options",
    [
        "-k gevent",
        pytest.param("-k sync --preload", marks=pytest.mark.nightly),
        pytest.param("-k gthread", marks=pytest.mark.nightly),
    ],
)
def test_under_gunicorn_queries_work_beside_locks_and_jobs(project: Project, options: str) -> None:
    """Django refuses queries if it sees an event loop, which under gevent it easily could."""
    shop = Shop(project, f"-m gunicorn shop.wsgi {options} --bind")
    assert shop.add_invoice() == [1]
    assert json.loads(request(shop.port, "POST", "/export")) == {"exported": 1}
    assert (project.folder / "invoices.csv").read_text() == "1,30\n"
    assert shop.add_invoice() == [1, 2]
    shop.server.stop()
    assert project.client.locks() == []


@pytest.mark.external
@pytest.mark.nightly("unplug")
@pytest.mark.parametrize("fault", ["stop", "unplug"])
def test_the_shop_runs_on_two_hosts_with_nothing_but_postgresql(fault: str, tmp_path: Path) -> None:
    program("postgres")  # the script needs it
    script = SUPPORT / "frameworks/shop_on_two_hosts.py"
    seen = json.loads(run_in_namespaces(tmp_path, script, SHOP, fault))
    assert sorted(seen["holders"]) == ["host1", "host2"]
    assert seen["numbers"] == [1, 2, 3, 4, 5]
    assert seen["exported"] == 5
    assert list(tmp_path.rglob(".quorate")) == []


def test_the_guide_shows_and_therefore_runs_the_busy_counter() -> None:
    _, code = (ROOT / "examples/busy_counter.py").read_text().split('"""\n\n', 1)
    assert code in (ROOT / "docs/guides/state-machines.md").read_text()


def test_a_deployment_a_kill_and_a_rollback_lose_and_repeat_no_order(tmp_path: Path) -> None:
    counts = deployment.run(tmp_path, seconds=0, seed=1, delay_s=0.2)
    assert 0 < counts["seats sold by the new release"] < counts["seats sold"]
    assert counts["confirmed orders repeated"]
    assert counts["feed events 'sold'"]


def test_one_host_gets_a_game_room_and_no_guest_creates_one(project: Project) -> None:
    def send(method: str, path: str, **body: object) -> object:
        try:
            return json.loads(
                request(port, method, f"/rooms{path}", json.dumps(body) if body else "") or "null"
            )
        except HTTPError as error:
            error.close()
            return error.code

    def create(password: str) -> object:
        return send("PUT", "/chess", password=password, seats=1)

    def join(guest: str, password: str) -> object:
        return send("POST", "/chess/guests", guest=guest, password=password)

    shutil.copytree(ROOT / "examples/game_rooms", project.folder, dirs_exist_ok=True)
    port = free_port(1)
    server = project.start(f"-m uvicorn lobby:app --port {port} --workers 2")
    wait_for_port(port)
    wait_until(lambda: send("GET", "") == [])
    assert join("eve", "") == 404
    with ThreadPoolExecutor(4) as pool:
        responses = list(pool.map(create, "abcd"))
    assert responses.count(409) == 3
    password = "abcd"[responses.index(None)]
    assert [join("eve", ""), join("ada", password), join("bob", password)] == [403, ["ada"], 403]
    assert (send("GET", ""), send("GET", "/chess/guests")) == (["chess"], ["ada"])
    send("DELETE", "/chess")
    assert (join("ada", password), send("GET", "")) == (404, [])
    server.stop()
