"""Quorate in a user's project: the Django tutorial, and the fixtures of pytest."""

import re
from pathlib import Path

import pytest

from support.meta.source import BLOCK
from support.paths import ROOT
from support.programs import output_of, running
from support.waiting import wait_until

pytestmark = pytest.mark.nightly
TESTS = """
import pytest, quorate

client = quorate.Client("production.example.com:7001", timeout=120)

@pytest.mark.parametrize("repetition", range(2))
def test_store(quorate_store, repetition):
    assert client.update("visits", lambda n: n + 1, default=0) == 1

def test_cluster(quorate_cluster):
    with quorate_cluster.client() as client:
        client.put("colour", "green")
        with quorate_cluster.pause("leader"):
            assert client.get("colour").value == b"green"
        quorate_cluster.crash("leader")
        assert client.get("colour").value == b"green"
"""
DJANGO_TEST = """
from django.test import TestCase

class Export(TestCase):
    def test_export(self):
        assert self.client.post("/export").json() == {"exported": 0}
"""
MODELS = "from billing.models import *; "


def test_the_fixtures_give_each_test_a_store(tmp_path: Path) -> None:
    (tmp_path / "test_shop.py").write_text(TESTS)
    assert "3 passed" in output_of(tmp_path, "-m", "pytest", "-p", "no:cacheprovider")


def test_the_django_tutorial(tmp_path: Path) -> None:
    def shell(code: str) -> str:
        return output_of(tmp_path, "manage.py", "shell", "--command", MODELS + code).split()[-1]

    def add_invoice(number: int) -> None:
        shell("print(Invoice.objects.create(amount=30).pk)")
        wait_until(lambda: shell("print(Invoice.objects.last().number)") == str(number))

    for kind, file, text in BLOCK.findall((ROOT / "docs/tutorials/django.md").read_text("utf-8")):
        if kind == "console":
            for command in re.findall(r"^\$ python (.*)$", text, re.MULTILINE):
                output_of(tmp_path, *command.split())
        else:
            (tmp_path / file.strip()).write_text(text, "utf-8")
    with running(tmp_path, "manage.py", "quorate_worker") as first:
        add_invoice(1)
        with running(tmp_path, "manage.py", "quorate_worker") as second:
            assert first.press_ctrl_c() == 0, first.output
            add_invoice(2)
            output_of(tmp_path, "manage.py", "quorate", "jobs", "trigger", "nightly_report")
            wait_until(lambda: shell("print(Report.objects.count())") == "1")
            assert second.press_ctrl_c() == 0, second.output
    (tmp_path / "billing/tests.py").write_text(DJANGO_TEST)
    assert "Ran 1 test" in output_of(tmp_path, "manage.py", "test")
