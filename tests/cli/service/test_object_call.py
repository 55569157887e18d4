"""`quorate objects call` runs one command of an object."""

import json
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import Any

import pytest

from quorate import Client, Replicated, command
from quorate.cli import BAD_ARGUMENTS
from quorate.testing import temporary_store
from support.cli.runner import Quorate
from support.waiting import HANG_S


@dataclass
class Quota:
    cpus: int = 1
    until: date | None = None


@dataclass
class Farm:
    quotas: dict[str, Quota] = field(default_factory=dict)

    @command
    def set_quota(self, user: str, quota: Quota) -> Quota:
        print("setting")
        self.quotas[user] = quota
        return quota

    @command
    def add_cpus(self, *users: str, count: int) -> None:
        for user in users:
            self.quotas[user].cpus += count

    @command
    def clear(self) -> Any:
        self.quotas.clear()
        return range(3)

    def all_quotas(self) -> dict[str, Quota]:
        return self.quotas


@pytest.fixture
def farm(monkeypatch: pytest.MonkeyPatch) -> Iterator[Replicated[Farm]]:
    monkeypatch.setattr(sys, "path", sys.path.copy())
    monkeypatch.setitem(sys.modules, "farms", sys.modules[__name__])
    with temporary_store(), Client(timeout=HANG_S) as client:
        client.create_object("farm", Farm({"ada": Quota()}))
        yield client.replicated("farm", Farm)


def call(quorate: Quorate, command: str, *words: str, name: str = "farm") -> tuple[int, str, str]:
    return quorate("objects", "call", name, f"farms:{command}", *words)


def test_arguments_get_their_annotated_types_and_only_the_result_is_on_stdout(
    quorate: Quorate, farm: Replicated[Farm]
) -> None:
    quota = {"cpus": 4, "until": "2030-01-31"}
    code, out, _ = call(quorate, "Farm.set_quota", '"bo=b"', json.dumps(quota))
    assert (code, json.loads(out)) == (0, quota)
    assert call(quorate, "Farm.add_cpus", '"ada"', '"bo=b"', "count=-1", "--json")[:2] == (
        0,
        "null\n",
    )
    assert farm.read(Farm.all_quotas) == {"ada": Quota(0), "bo=b": Quota(3, date(2030, 1, 31))}


def test_a_command_that_raises_changes_nothing(quorate: Quorate, farm: Replicated[Farm]) -> None:
    """The first user exists and is changed, before the second one raises KeyError."""
    code, out, error = call(quorate, "Farm.add_cpus", '"ada"', '"eve"', "count=1")
    assert (code, out, "KeyError('eve')" in error) == (1, "", True)
    assert farm.read(Farm.all_quotas) == {"ada": Quota()}


def test_a_result_without_a_json_form_is_no_failure(
    quorate: Quorate, farm: Replicated[Farm]
) -> None:
    code, out, _ = call(quorate, "Farm.clear")
    assert (code, json.loads(out), farm.read(Farm.all_quotas)) == (0, "range(0, 3)", {})


def test_a_mistake_is_named_and_changes_nothing(quorate: Quorate, farm: Replicated[Farm]) -> None:
    for words, named in (
        (("Farm",), "farms:Farm"),
        (("Farm.all_quotas",), "set_quota"),
        (("Farm.set_quota", "ada", "{}"), "'ada'"),
        (("Farm.set_quota", '"ada"'), "quota"),
        (("Farm.set_quota", "7", "{}"), "user"),
        (("Farm.set_quota", '"ada"', '{"cpu": 4}'), "cpu"),
        (("Farm.add_cpus", '"ada"', "count=1.5"), "1.5"),
        (("Farm.add_cpus", '"ada"', "count=1", "count=2"), "count"),
    ):
        code, _, error = call(quorate, *words)
        assert (code, named in error) == (BAD_ARGUMENTS, True), error
    assert farm.read(Farm.all_quotas) == {"ada": Quota()}


@pytest.mark.usefixtures("farm")
def test_a_mistyped_name_creates_no_object(quorate: Quorate) -> None:
    code, _, error = call(quorate, "Farm.clear", name="fram")
    assert (code, "fram" in error) == (BAD_ARGUMENTS, True)
    assert "fram" not in quorate("objects")[1]


@pytest.mark.usefixtures("farm")
def test_the_first_call_of_an_object_that_is_only_read_needs_create(quorate: Quorate) -> None:
    """A worker reads the defaults of its flags. The error names the option, and with that option
    the worker sees the change. A second call keeps the first one's change."""
    with Client(timeout=HANG_S) as client, client.replicated("new", Farm) as worker:
        assert worker.read(Farm.all_quotas) == {}
        code, _, error = call(quorate, "Farm.set_quota", '"ada"', "{}", name="new")
        assert (code, "--create" in error) == (BAD_ARGUMENTS, True)
        for user in ('"ada"', '"bo"'):
            assert call(quorate, "Farm.set_quota", user, "{}", "--create", name="new")[0] == 0
        assert worker.read(Farm.all_quotas) == {"ada": Quota(), "bo": Quota()}


@pytest.mark.usefixtures("farm")
def test_a_command_that_raises_creates_no_object(quorate: Quorate) -> None:
    assert call(quorate, "Farm.add_cpus", '"eve"', "count=1", "--create", name="new")[0] == 1
    assert "new" not in quorate("objects")[1]
