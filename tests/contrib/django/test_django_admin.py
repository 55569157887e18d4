"""The pages of jobs in Django's admin: their permissions, and their use in a browser."""

import sys
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

import quorate
from support.contrib.django_project import manage, write_project
from support.servers.ports import free_port
from support.servers.process import Process
from support.waiting import HANG_S, wait_until

if TYPE_CHECKING:
    from playwright.sync_api import Browser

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
client.cron("0 3 * * *", name=NAME)(lambda: None)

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
        assert browser.post(LIST, PAUSE).status_code == 403
        self.assert_unchanged()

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
SERVE = """
from django.contrib.auth.models import User
from django.core.management import call_command
from quorate.contrib.django import client

call_command("migrate", verbosity=0)
User.objects.create_superuser("ada", password="secret")
client.start()
call_command("runserver", "{port}", "--noreload")
"""


# This test is slow, but `make test` runs it, because it covers a whole feature.
def test_permissions_logging_and_failures(tmp_path: Path) -> None:
    write_project(tmp_path, SETTINGS, urls=URLS, tests=TESTS)
    assert "Ran 12 tests" in manage(tmp_path, "test")


@pytest.mark.external
def test_an_operator_runs_pauses_and_resumes_jobs(
    browser: Browser, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    """With --rewrite, this also takes the picture for the guide."""
    from playwright.sync_api import expect  # the quick tier imports this file without it

    write_project(tmp_path, SETTINGS, urls=URLS, jobs=JOBS)
    port = free_port()
    command = [sys.executable, "-u", "manage.py", "shell", "-c", SERVE.format(port=port)]
    with (
        Process(command, tmp_path / "log", cwd=tmp_path) as server,
        quorate.Client(tmp_path / "store", timeout=HANG_S) as client,
        browser.new_page(viewport={"width": 1480, "height": 520}) as page,
    ):
        wait_until(lambda: f":{port}/" in server.output or not server.is_running)
        assert server.is_running, server.output
        wait_until(lambda: len(client.jobs.list()) == 4)
        page.goto(f"http://127.0.0.1:{port}/admin/")
        page.fill("#id_username", "ada")
        page.fill("#id_password", "secret")
        page.click("[type=submit]")
        page.get_by_role("link", name="Jobs", exact=True).click()

        def press(job: str, action: str) -> None:
            page.locator("#jobs tr", has_text=job).locator(f"[value={action}]").click()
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
