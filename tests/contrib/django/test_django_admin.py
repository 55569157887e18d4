"""The pages of jobs in Django's admin: their permissions, and their use in a browser."""

import contextlib
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

import quorate
from support.contrib.django_project import manage, write_project
from support.servers.ports import free_port
from support.servers.process import Process
from support.servers.server import HOST, Database
from support.waiting import HANG_S, wait_until

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

PICTURE = Path(__file__).parents[3] / "docs" / "assets" / "django-admin.png"
SETTINGS = """
INSTALLED_APPS += [
    f"django.contrib.{name}"
    for name in ("admin", "auth", "contenttypes", "sessions", "messages", "staticfiles")
]
MIDDLEWARE = [  # without CsrfViewMiddleware: the pages must protect themselves
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
]
TEMPLATES = [{
    "BACKEND": "django.template.backends.django.DjangoTemplates",
    "APP_DIRS": True,
    "OPTIONS": {"context_processors": [
        "django.template.context_processors.request",
        "django.contrib.auth.context_processors.auth",
        "django.contrib.messages.context_processors.messages",
    ]},
}]
PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
STATIC_URL = "static/"
TIME_ZONE = "Europe/Berlin"
DEBUG = True
"""
URLS = """
from django.contrib import admin
from django.urls import path

urlpatterns = [path("admin/", admin.site.urls)]
"""
TESTS = """
import io
import urllib.parse
from unittest import mock

from msgspec.structs import replace
from django.contrib.admin.models import LogEntry
from django.contrib.admin.utils import quote
from django.contrib.auth.models import Permission, User
from django.contrib.messages import ERROR, WARNING, get_messages
from django.core.management import CommandError, call_command
from django.test import Client, TestCase

import quorate
from quorate.contrib.django import client

LIST = "/admin/quorate/job/"
NAME = "eu/<b>_2F?"
PAUSE = {"action": "pause", "job": quote(NAME)}

@client.cron("0 0 29 2 *", name=NAME)
def job():
    raise quorate.GiveUp

class Pages(TestCase):
    def setUp(self):
        client.start()
        while not client.jobs.list():
            pass

    def log_in(self, *permissions, **options):
        user = User.objects.create(username=f"user{User.objects.count()}", is_staff=True)
        user.user_permissions.set(Permission.objects.filter(codename__in=permissions))
        browser = Client(**options)
        browser.force_login(user)
        return browser

    def assert_unchanged(self):
        assert not client.jobs.list()[0].paused
        assert not LogEntry.objects.exists()

    def test_without_permission(self):
        for browser, status in (Client(), 302), (self.log_in(), 403):
            for url in LIST, f"{LIST}x/change/":
                assert browser.get(url).status_code == status
                assert browser.post(url, PAUSE).status_code == status
        self.assert_unchanged()

    def test_a_viewer_cannot_change(self):
        browser = self.log_in("view_job")
        page = browser.get(LIST)
        self.assertContains(page, "eu/&lt;b&gt;")
        self.assertNotContains(page, 'name="action"')
        assert browser.get(LIST, {"trigger": quote(NAME)}).status_code == 403
        for action in "pause", "retry":
            assert browser.post(LIST, {**PAUSE, "action": action}).status_code == 403
        self.assert_unchanged()

    def test_trigger_asks_first_and_retry_logs_the_run(self):
        browser = self.log_in("change_job")
        page = f"{LIST}{urllib.parse.quote(quote(NAME))}/change/"
        question = browser.get(page, {"trigger": quote(NAME)})
        self.assertContains(question, f'action="{page}"')
        self.assertNotContains(question, "<b>")
        assert browser.get(LIST, {"trigger": "x"}).status_code == 404
        response = browser.post(LIST, {**PAUSE, "action": "retry"})
        assert [each.level for each in get_messages(response.wsgi_request)] == [ERROR]
        self.assert_unchanged()

        browser.post(page, {**PAUSE, "action": "trigger"})
        while not (runs := client.jobs.runs(NAME)):
            pass
        self.assertContains(browser.get(page), f'value="{quote(runs[0].id)}"')
        self.assertNotContains(self.log_in("view_job").get(page), 'value="retry"')
        browser.post(page, {**PAUSE, "action": "retry", "run": quote(runs[0].id)})
        assert runs[0].id in LogEntry.objects.latest("id").change_message
        while len(client.jobs.runs(NAME)) < 2:
            pass
        self.assertContains(browser.get(page), 'name="run"', count=1)  # at its newest record

    def test_a_row_says_that_a_job_is_retried_and_that_it_has_no_worker(self):
        retried = {"retrying": True, "attempt": 3, "error": "OSError: <full>"}
        job = replace(client.jobs.list()[0], state="no worker", **retried)
        with mock.patch.object(quorate.Jobs, "list", return_value=[job]):
            page = self.log_in("view_job").get(LIST)
        for text in "attempt 3 of 8 failed", "OSError: &lt;full&gt;", "no worker":
            self.assertContains(page, text)
        self.assertNotContains(page, "idle")

    def test_a_sharded_job_is_one_row_and_its_page_lists_the_owners(self):
        owner = quorate.Holder("web1", 7, 0.0)
        shards = [quorate.ShardStatus(shard=number, holder=owner) for number in range(3)]
        shards.append(quorate.ShardStatus(shard=3, state="not running"))
        job = replace(client.jobs.list()[0], shards=tuple(shards))
        with mock.patch.object(quorate.Jobs, "list", return_value=[job]):
            browser = self.log_in("view_job")
            self.assertContains(browser.get(LIST), "4 shards", count=1)
            page = browser.get(f"{LIST}{urllib.parse.quote(quote(NAME))}/change/")
        for text in "web1:7", "0-2", "not running":
            self.assertContains(page, text)

    def test_a_change_needs_post_a_csrf_token_and_a_known_action(self):
        forger = self.log_in("change_job", enforce_csrf_checks=True)
        assert forger.post(LIST, PAUSE).status_code == 403
        browser = self.log_in("change_job")
        browser.get(LIST, PAUSE)
        assert browser.post(LIST, {**PAUSE, "action": "forget"}).status_code == 400
        self.assert_unchanged()

    def test_a_change_is_logged_with_a_link_to_the_job(self):
        browser = self.log_in("change_job")
        self.assertRedirects(browser.post(LIST, PAUSE), LIST)
        assert client.jobs.list()[0].paused
        entry = LogEntry.objects.get()
        assert (entry.user.username, entry.object_id) == ("user0", NAME)
        self.assertContains(browser.get(entry.get_admin_url()), 'value="resume"')

    def test_an_unknown_job(self):
        browser = self.log_in("change_job")
        assert browser.get(f"{LIST}x/change/").status_code == 404
        response = browser.post(LIST, {**PAUSE, "job": "x"})
        assert [each.level for each in get_messages(response.wsgi_request)] == [ERROR]
        self.assert_unchanged()

    def test_an_unreachable_store_is_named(self):
        browser = self.log_in("change_job")
        with mock.patch.dict("os.environ", QUORATE_TEST_STORE="127.0.0.1:1"):
            unreachable = quorate.Client(timeout=0.2)
            with mock.patch("quorate.contrib.django.admin.client", unreachable):
                for url in LIST, f"{LIST}x/change/":
                    self.assertContains(browser.get(url), "127.0.0.1:1", status_code=503)
                assert browser.get("/admin/").status_code == 200

    def test_a_change_with_an_unknown_outcome_is_logged(self):
        with mock.patch.object(type(client.jobs), "pause", side_effect=quorate.OutcomeUnknown("")):
            response = self.log_in("change_job").post(LIST, PAUSE)
        assert [each.level for each in get_messages(response.wsgi_request)] == [WARNING]
        assert LogEntry.objects.get().object_id == NAME

    def test_the_holder_of_the_lock_of_a_singleton_that_does_not_run_is_named(self):
        idle = replace(client.jobs.list()[0], kind="singleton", schedule="", running_since=None)
        browser = self.log_in("view_job")
        for holder, count in ("web-7:4242", 1), (None, 0):
            jobs = [replace(idle, holder=holder)]
            with mock.patch.object(type(client.jobs), "list", return_value=jobs):
                self.assertContains(browser.get(LIST), str(holder), count=count)

    def test_the_grace_period_of_a_worker_takes_units(self):
        with mock.patch.object(quorate.Client, "run") as run:
            call_command("quorate_worker", "--grace", "2m", verbosity=0)
            with self.assertRaisesMessage(CommandError, "'2x'"):
                call_command("quorate_worker", "--grace", "2x", verbosity=0)
        run.assert_called_once_with(grace=120)

    def test_the_model_needs_no_table_and_no_further_migration(self):
        call_command("dumpdata", "--all", stdout=io.StringIO())
        call_command("makemigrations", "quorate", "--check", "--dry-run")
"""
JOBS = """
from quorate.contrib.django import client

@client.cron("0 3 * * *", tz="Europe/Berlin")
def send_invoices():
    pass

@client.cron("30 6 1 1 *", attempts=1)
def import_prices():
    raise ConnectionError("the supplier did not respond")

@client.every(86400)
def clear_sessions():
    pass

@client.singleton("mailer")
def mailer(run):
    while run.sleep(60):
        pass
"""
BILLING = """
from pathlib import Path

from django.db import connection, transaction

import quorate
from quorate.contrib.django import client

@client.cron("0 0 29 2 *", tz="Europe/Berlin", attempts=2, backoff=0)
def invoices(run):
    month = f"{run.scheduled:%Y-%m}"
    for customer in 1, 2, 3, 4:
        if customer == 3 and Path("outage").exists():
            raise ConnectionError("the tax service is down")
        with transaction.atomic(), connection.cursor() as cursor:
            if quorate.sql.record_once(connection, f"invoice/{month}/{customer}"):
                cursor.execute("INSERT INTO invoices VALUES (%s, %s)", [customer, run.scheduled])
"""
SERVE = """
from django.contrib.auth.models import User
from django.core.management import call_command
from quorate.contrib.django import client

call_command("migrate", verbosity=0)
User.objects.create_superuser("ada", password="secret")
client.start()
call_command("runserver", "{port}", "--noreload")
"""


def test_permissions_logging_and_failures(tmp_path: Path) -> None:
    write_project(tmp_path, SETTINGS, urls=URLS, tests=TESTS)
    assert "Ran 13 tests" in manage(tmp_path, "test")


@contextlib.contextmanager
def admin_page(browser: Browser, project: Path) -> Iterator[Page]:
    """Serve a project, run its jobs, and log in to its admin site."""
    port = free_port()
    command = [sys.executable, "-u", "manage.py", "shell", "-c", SERVE.format(port=port)]
    with (
        Process(command, project / "log", cwd=project) as server,
        browser.new_page(viewport={"width": 1480, "height": 520}) as page,
    ):
        wait_until(lambda: f":{port}/" in server.output or not server.is_running)
        assert server.is_running, server.output
        page.goto(f"http://127.0.0.1:{port}/admin/")
        page.fill("#id_username", "ada")
        page.fill("#id_password", "secret")
        page.click("[type=submit]")
        yield page


@pytest.mark.external
def test_an_operator_runs_pauses_and_resumes_jobs(
    browser: Browser, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    """With --rewrite, this also takes the picture for the guide."""
    from playwright.sync_api import expect  # the quick tier imports this file without it

    write_project(tmp_path, SETTINGS, urls=URLS, jobs=JOBS)
    with (
        admin_page(browser, tmp_path) as page,
        quorate.Client(tmp_path / "store", timeout=HANG_S) as client,
    ):
        wait_until(lambda: len(client.jobs.list()) == 4)
        page.get_by_role("link", name="Jobs", exact=True).click()

        def press(job: str, action: str) -> None:
            page.locator("#jobs tr", has_text=job).get_by_role("button", name=action).click()
            if action == "trigger":
                page.click("[value=trigger]")
            expect(page.locator(".messagelist .success")).to_contain_text(job)

        press("send_invoices", "trigger")
        press("import_prices", "trigger")
        wait_until(lambda: client.jobs.runs("import_prices") and client.jobs.runs("send_invoices"))
        press("clear_sessions", "pause")
        assert [job.name for job in client.jobs.list() if job.paused] == ["clear_sessions"]
        expect(page.locator("#jobs .failed")).to_have_count(1)
        if request.config.getoption("--rewrite"):
            page.screenshot(path=PICTURE)

        page.get_by_role("link", name="import_prices").click()
        expect(page.locator("#runs")).to_contain_text("ConnectionError")
        page.go_back()
        press("clear_sessions", "resume")
        wait_until(lambda: not any(job.paused for job in client.jobs.list()))


@pytest.mark.external
def test_a_billing_run_that_has_failed_halfway_is_finished_and_bills_nobody_twice(
    browser: Browser, postgres: Database, tmp_path: Path
) -> None:
    """The job is that of the guide. The store and the invoices are in one PostgreSQL database."""
    from playwright.sync_api import expect

    default = {
        "ENGINE": "django.db.backends.postgresql", "NAME": postgres.name, "HOST": HOST,
        "PORT": postgres.server.port, "USER": postgres.server.user,
    }  # fmt: skip
    database = f"DATABASES = {{'default': {default!r}}}\n"
    store = f"QUORATE = {{'DATABASE': 'default', 'TIMEOUT': {HANG_S}}}\n"
    write_project(tmp_path, SETTINGS + database + store, urls=URLS, jobs=BILLING)
    postgres.sql("CREATE TABLE invoices (customer int, scheduled timestamptz)")
    (tmp_path / "outage").touch()

    def invoices() -> list[tuple[object, ...]]:
        return postgres.sql("SELECT * FROM invoices ORDER BY customer")

    with (
        admin_page(browser, tmp_path) as page,
        quorate.Client(postgres.url(), timeout=HANG_S) as client,
    ):
        wait_until(client.jobs.list)
        page.get_by_role("link", name="Jobs", exact=True).click()
        expect(page.locator("[value=retry]")).to_have_count(0)
        page.get_by_role("button", name="Trigger").click()
        page.click("[value=trigger]")
        [failed] = wait_until(lambda: client.jobs.runs("invoices"))
        assert invoices() == [(customer, failed.scheduled) for customer in (1, 2)]

        (tmp_path / "outage").unlink()
        page.get_by_role("button", name="Trigger").click()  # the wrong button, which only asks
        expect(page.locator("[value=retry]")).to_be_visible()
        page.get_by_role("link", name="Cancel").click()
        page.locator("#jobs").get_by_role("link", name="invoices").click()
        page.locator("#runs").get_by_role("button", name="Retry").click()
        expect(page.locator(".messagelist .success")).to_contain_text(failed.id)
        wait_until(lambda: len(client.jobs.runs("invoices")) == 2)

        page.reload()
        expect(page.locator("#jobs .failed, #jobs .bad, [value=retry]")).to_have_count(0)
        runs = client.jobs.runs("invoices")
        assert [(run.id, run.outcome) for run in runs] == [
            (failed.id, "done"),
            (failed.id, "failed"),
        ]
    assert invoices() == [(customer, failed.scheduled) for customer in (1, 2, 3, 4)]
