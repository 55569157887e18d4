"""Commands, their arguments and their versions."""

import linecache
import sys
from collections.abc import Callable
from dataclasses import dataclass, make_dataclass
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest

import quorate
from quorate.errors import BadMessage
from quorate.service.recipes.replicated import log as object_log
from quorate.service.recipes.replicated.definition import definition_of
from support.service.recipes.bank import Bank

SOURCE = '''
import dataclasses, datetime, functools, random, time, quorate
from uuid import uuid4
FEES = {"small": {11}}
verbose = False

def logged(method):
    @functools.wraps(method)
    def wrapper(*args):
        return method(*args)
    return wrapper

def rounded(amount):
    return amount // 12

@dataclasses.dataclass
class Receipt:
    def __post_init__(self):
        self.number = 19

@dataclasses.dataclass
class Account:
    total: int = 0
    def add(self, amount):
        self.total += amount * 13

@dataclasses.dataclass
class Shop:
    BONUS = 14
    accounts: dict[str, Account] = dataclasses.field(default_factory=dict)

    @quorate.command
    @logged
    def pay(self, amount: int):
        """Pay."""
        self.accounts["a"].add(rounded(amount) + self.BONUS + self.rate + self.tax())
        return [min(FEES["small"]) for _ in "a"], 15, verbose, Receipt()

    @property
    def rate(self):
        return 16

    @staticmethod
    def tax():
        return 17

    def unrelated(self):
        return 18
'''
Version = Callable[..., str]


@pytest.fixture
def version(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Version:
    def compute(source: str, on_disk: str | None = None) -> str:
        path, module = tmp_path / "shop.py", ModuleType("shop")
        path.write_text(source if on_disk is None else on_disk)
        linecache.cache.pop(str(path), None)
        monkeypatch.setitem(sys.modules, "shop", module)
        exec(compile(source, path, "exec"), vars(module))
        path.unlink()  # as a deployment may
        return definition_of(module.Shop).commands["pay"].version

    return compute


@pytest.mark.parametrize("on_disk", [None, "", "(", SOURCE], ids=["same", "none", "bad", "stale"])
def test_each_edit_that_a_command_reaches_changes_its_version(
    version: Version, on_disk: str
) -> None:
    edits = [SOURCE.replace(str(number), "99") for number in (11, 12, 13, 14, 15, 16, 17, 19)]
    assert len({version(source, on_disk) for source in (SOURCE, *edits)}) == 1 + len(edits)


def test_other_edits_keep_the_version(version: Version) -> None:
    edits = {"18": "99", "Pay.": "Pays.", "t: int": "t: float", "15,": "(\n15),", "False": "True"}
    versions = {version(SOURCE.replace(old, new)) for old, new in edits.items()}
    assert versions == {version(SOURCE)}


def test_a_new_method_with_the_name_of_a_containers_keeps_the_version(version: Version) -> None:
    assert version(SOURCE.replace("unrelated", "add")) == version(SOURCE)


@pytest.mark.parametrize(
    ("changes", "number"),
    [
        ({"tax": "pop"}, "17"),
        ({"self.tax": "Shop.tax", "tax": "pop"}, "17"),
        ({"self.tax": "type(self).tax", "tax": "pop"}, "17"),
        ({"@functools.wraps(method)": ""}, "15"),
        ({"str, Account": "str, int", "amount: int": "amount: Account"}, "13"),
    ],
    ids=["instance", "class", "type", "bare-decorator", "argument"],
)
def test_code_that_is_reached_indirectly_counts(
    version: Version, changes: dict[str, str], number: str
) -> None:
    source = SOURCE
    for old, new in changes.items():
        source = source.replace(old, new)
    assert version(source) != version(source.replace(number, "99"))


def test_a_version_is_the_same_in_every_python_and_release() -> None:
    assert definition_of(Bank).commands["deposit"].version == "425fa95fde"


@pytest.mark.parametrize("call", ["time.time", "datetime.datetime.now", "random.random", "uuid4"])
def test_clocks_and_random_numbers_are_rejected(version: Version, call: str) -> None:
    with pytest.raises(quorate.UsageError, match=r"rounded .*quorate\.command_"):
        version(SOURCE.replace("12", f"{call}()"))


@dataclass
class Echo:
    @quorate.command
    def echo(self, first: int, /, *rest: str, last=None, **options: int) -> Any:
        return first, rest, last, options


def test_all_kinds_of_parameter_arrive() -> None:
    definition = definition_of(Echo)
    call = definition.command_for(Echo.echo).encode((1, "a", "b", "c"), {"size": 2})
    method, arguments = definition.prepare(object_log.decode(call, object_log.Call))
    assert method(Echo(), *arguments) == (1, ("a", "b", "c"), None, {"size": 2})


def test_mistakes_in_a_call_are_found_in_the_caller() -> None:
    definition = definition_of(Bank)
    deposit = definition.command_for(Bank.deposit)
    for args, message in {
        ("a",): "amount",
        ("a", "5"): "amount",
        ("a" * 300_000, 1): "262144",
    }.items():
        with pytest.raises(quorate.UsageError, match=message):
            deposit.encode(args, {})
    with pytest.raises(quorate.UsageError, match=r"@quorate\.command"):
        definition.command_for(Bank.balance)
    with pytest.raises(quorate.InvalidType, match=r"Bank\.deposit"):
        definition.command_for("deposit")
    for arguments in (["a", 1, 2], ["a", "1"]):
        with pytest.raises(BadMessage):
            deposit.decode(arguments)


def test_mistakes_in_a_class_are_rejected() -> None:
    async def waits(self: object) -> None: ...

    class Ambiguous(Bank):
        @quorate.command(replaces="425fa95fde")
        def other(self) -> None: ...

    for kind in (dict, Bank(), make_dataclass("Needs", [("x", int)]), Ambiguous):
        with pytest.raises(quorate.UsageError):
            definition_of(kind)
    for method in (waits, staticmethod(len)):
        with pytest.raises(quorate.InvalidType):
            quorate.command(method)
    with pytest.raises(quorate.InvalidValue):
        quorate.command(replaces="deposit")
