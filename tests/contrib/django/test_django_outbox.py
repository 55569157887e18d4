"""The outbox in a Django project: its tests, its check and the admin."""

from pathlib import Path

from contrib.django.test_django_admin import SETTINGS, URLS
from support.contrib.django_project import manage, write_project

JOBS = """
from quorate.contrib.django import client
from quorate.sql import Outbox

outbox = Outbox("shop.mail")
outbox.relay(client, "default")(lambda message: None)
"""
TESTS = """
import re
from unittest import mock

from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import Permission, User
from django.core.checks import run_checks
from django.db import connection, transaction
from django.test import TestCase, TransactionTestCase

from quorate.sql import record_once
from shop.jobs import outbox

PAGE = "/admin/quorate/deadmessage/"

class Isolation(TransactionTestCase):
    @transaction.atomic
    def test_one(self):
        ids = [outbox.send(connection, "now"), outbox.send(connection, "later", delay=60)]
        found = outbox.waiting(connection) + outbox.scheduled(connection)
        assert [message.id for message in found] == ids
        assert record_once(connection, "id")

    test_two = test_one

class Check(TestCase):
    def test_the_setting_is_named_until_it_is_set(self):
        assert ["transaction_mode" in warning.hint for warning in run_checks()] == [True]
        with mock.patch.dict(connection.settings_dict["OPTIONS"], transaction_mode="IMMEDIATE"):
            assert run_checks() == []

class Admin(TestCase):
    def setUp(self):
        outbox.send(connection, {"to": "ada"})
        connection.cursor().execute(f"UPDATE quorate_outbox SET due = {2**62}, error = '<full>'")
        self.user = User.objects.create(username="staff", is_staff=True)
        self.client.force_login(self.user)
        assert self.client.get(PAGE).status_code == 403
        self.allow("view")
        page = self.client.get(PAGE)
        for text in "shop.mail", "ada", "&lt;full&gt;":
            self.assertContains(page, text)

    def allow(self, verb):
        self.user.user_permissions.add(Permission.objects.get(codename=f"{verb}_deadmessage"))
        page = self.client.get(PAGE).content.decode()
        self.form = dict(re.findall('hidden" name="(.*?)" value="(.*?)"', page))

    def press(self, action):
        return self.client.post(PAGE, {**self.form, "action": action}).status_code

    def counts(self):
        states = outbox.dead(connection), outbox.waiting(connection), LogEntry.objects.all()
        return [len(state) for state in states]

    def test_retry(self):
        self.allow("change")
        assert [self.press("discard"), self.press("retry"), self.press("retry")] == [403, 302, 302]
        assert self.counts() == [0, 1, 1]

    def test_discard(self):
        self.allow("delete")
        assert [self.press("retry"), self.press("other"), self.press("discard")] == [403, 400, 302]
        assert self.counts() == [0, 0, 1]

    def test_a_cancelled_time_is_not_retried(self):
        connection.cursor().execute("UPDATE quorate_outbox SET repeat_name = 'tick'")
        self.allow("change")
        assert (self.press("retry"), self.counts()) == (302, [1, 0, 0])
"""


def test_the_admin_the_check_and_the_isolation_of_tests(tmp_path: Path) -> None:
    write_project(tmp_path, SETTINGS, jobs=JOBS, tests=TESTS, urls=URLS)
    assert "Ran 6 tests" in manage(tmp_path, "test")


def test_tests_without_migrations_have_an_outbox(tmp_path: Path) -> None:
    settings = SETTINGS + 'DATABASES["default"]["TEST"] = {"MIGRATE": False}'
    write_project(tmp_path, settings, jobs=JOBS, tests=TESTS)
    assert "Ran 2 tests" in manage(tmp_path, "test", "shop.tests.Isolation")
