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


def edited(changes: dict[str, str]) -> str:
    source = SOURCE
    for old, new in changes.items():
        source = source.replace(old, new)
    return source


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


def test_source_that_is_deleted_after_the_import_still_counts(version: Version) -> None:
    assert version(SOURCE) != version(SOURCE, on_disk="")


def test_other_edits_keep_the_version(version: Version) -> None:
    edits = {"18": "99", "Pay.": "Pays.", "t: int": "t: float", "15,": "(\n15),", "False": "True"}
    versions = {version(SOURCE.replace(old, new)) for old, new in edits.items()}
    assert versions == {version(SOURCE)}


def test_a_new_method_with_the_name_of_a_containers_keeps_the_version(version: Version) -> None:
    assert version(SOURCE.replace("unrelated", "add")) == version(SOURCE)


FOREIGN = """
class Foreign:
    __module__ = "other"
    def __post_init__(self): return 20
    def pop(self): return 21
"""
LEDGER = """
@dataclasses.dataclass
class Ledger:
    account: Account | None = None
    previous: "Ledger | None" = None
"""
INDIRECT = {
    "instance": ({"tax": "pop"}, "17"),
    "class": ({"self.tax": "Shop.tax", "tax": "pop"}, "17"),
    "type": ({"self.tax": "type(self).tax", "tax": "pop"}, "17"),
    "alias": ({"self.tax": "[self][0].tax"}, "17"),
    "closure": ({"self.tax()": "(lambda: self.pop())()", "tax": "pop"}, "17"),
    "base": (
        {"verbose = False": FOREIGN, "Shop:": "Shop(Foreign):", "self.tax()": "Foreign.pop(self)"},
        "21",
    ),
    "bare-decorator": ({"@functools.wraps(method)": ""}, "15"),
    "wrapped": ({"method(*args)": "wrapper.__wrapped__(*args)"}, "15"),
    "decorator-argument": ({"(method):": "(method, fee=20):", "d(*args)": "d(fee)"}, "20"),
    "cached": ({"def rounded": "@functools.cache\ndef rounded"}, "12"),
    "recursion": ({"amount // 12": "rounded(amount // 12)"}, "12"),
    "default": ({"verbose = False": "UNIT = 20", "(amount):": "(amount, unit=UNIT):"}, "20"),
    "keyword": ({"verbose = False": "UNIT = 20", "(amount):": "(amount, *, unit=UNIT):"}, "20"),
    "argument": ({"str, Account": "str, int", "amount: int": "amount: Account"}, "13"),
    "nested": ({"str, Account": "str, Ledger", "* 13": f"* 13{LEDGER}"}, "13"),
    "constructed": ({"str, Account": "str, int", 'self.accounts["a"]': "Account()"}, "13"),
}
"""Changes to the source, and a number that the command then reaches only indirectly."""


@pytest.mark.parametrize(("changes", "number"), INDIRECT.values(), ids=INDIRECT)
def test_code_that_is_reached_indirectly_counts(
    version: Version, changes: dict[str, str], number: str
) -> None:
    source = edited(changes)
    assert version(source) != version(source.replace(number, "99"))


def test_the_order_of_a_constant_counts_unless_it_is_a_set(version: Version) -> None:
    def versions(*constants: str) -> set[str]:
        return {version(SOURCE.replace("{11}", constant)) for constant in constants}

    assert len(versions("[0, 8]", "[8, 0]")) == 2
    assert len(versions("{0, 8}", "set([8, 0])")) == 1  # these collide, so their order differs


@pytest.mark.parametrize(
    ("changes", "old", "new"),
    [
        ({"{11}": "object()"}, "object()", "range(1)"),
        ({'{"small": {11}}': "object()"}, "object()", "len"),
        ({"self.tax()": "[part.pop() for part in []]"}, "unrelated", "pop"),
        (
            {"(method):": "(method, cache=[20]):", "method(*args)": "method(cache)"},
            "20",
            "9",
        ),
    ],
    ids=["nested-object", "object", "local-variable", "cache"],
)
def test_what_is_neither_a_constant_nor_reached_keeps_the_version(
    version: Version, changes: dict[str, str], old: str, new: str
) -> None:
    source = edited(changes)
    assert version(source) == version(source.replace(old, new))


def test_the_code_of_another_module_does_not_count(version: Version) -> None:
    changes = {"verbose = False": FOREIGN, "verbose": "Foreign", "Account:": "Account(Foreign):"}
    source = edited(changes | {".add(": ".pop("})
    assert version(source) == version(source.replace("20", "99").replace("21", "99"))


def test_a_clock_is_found_in_a_function_with_hundreds_of_names(version: Version) -> None:
    names = "".join(f"amount.part{number}, " for number in range(300))
    with pytest.raises(quorate.UsageError, match="command_time"):
        version(SOURCE.replace("12", f"({names}time.time())"))


def test_a_string_after_a_module_is_not_taken_for_a_clock(version: Version) -> None:
    assert version(SOURCE.replace("12", 'hasattr(time, "time")'))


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


def test_a_keyword_is_not_passed_by_position_or_ignored() -> None:
    class Keywords(Bank):
        @quorate.command
        def scale(self, *, factor: int) -> int:
            return factor

    commands = definition_of(Keywords).commands
    method, arguments = commands["scale"].decode([2])
    assert method(Keywords(), *arguments) == 2
    with pytest.raises(quorate.InvalidType, match="fee"):
        commands["deposit"].encode(("a", 1), {"fee": 1})


def test_a_stored_result_has_the_type_of_its_command_if_that_still_exists() -> None:
    class Opening(Bank):
        @quorate.command
        def open_branch(self) -> Bank:
            return Bank()

    call = object_log.Call("open_branch", "0" * 10, [])
    codec = definition_of(Opening).result_codec(call)
    assert codec.decode(codec.encode(Bank())) == Bank()
    codec = definition_of(Bank).result_codec(call)
    assert codec.decode(codec.encode([1])) == [1]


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
