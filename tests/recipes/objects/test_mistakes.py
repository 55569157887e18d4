"""What the author of a real program sees after each of the usual mistakes."""

import copy
import os
import pickle
import re
import sys
from pathlib import Path
from unittest import mock

import pytest

import quorate
from support.recipes.bank import Bank, Counter
from support.servers.process import Process
from support.waiting import HANG_S

PROGRAM = """
import dataclasses, os, time, quorate

@dataclasses.dataclass
class Raffle:
    winners: list[str] = dataclasses.field(default_factory=list)

    {decorator}
    def draw(self, names: set[str]) -> None:
        self.winners += {winners}

with quorate.Client({where!r}, timeout={timeout}).replicated({name!r}, Raffle) as raffle:
    {body}
"""
DRAW = "raffle.call(Raffle.draw, set('abcdefgh'))"
CORRECT = {"decorator": "@quorate.command", "winners": "sorted(names)", "body": DRAW}


class Author:
    """Edits and runs the program. Each process has another order of sets."""

    def __init__(self, folder: Path, where: str) -> None:
        self._folder = folder
        self._setting = {"where": where, "name": folder.name, "timeout": HANG_S}
        self._runs = 0

    def process(self, **edits: str) -> Process:
        self._runs += 1
        file = self._folder / f"raffle{self._runs}.py"
        file.write_text(PROGRAM.format_map(CORRECT | self._setting | edits))
        variables = os.environ | {"PYTHONHASHSEED": str(self._runs)}
        return Process([sys.executable, "-u", str(file)], file.with_suffix(".log"), env=variables)

    def last_line(self, **edits: str) -> str:
        with self.process(**edits) as process:
            process.wait()
        return process.output.strip().rpartition("\n")[2]


@pytest.fixture
def author(tmp_path: Path, endpoints: str) -> Author:
    return Author(tmp_path, endpoints)


def test_a_forgotten_decorator(author: Author) -> None:
    assert "@quorate.command" in author.last_line(decorator="")


def test_a_read_that_changes_the_state(author: Author) -> None:
    assert "@quorate.command" in author.last_line(decorator="", body=DRAW.replace("call", "read"))


def test_using_a_member_of_the_class_directly(endpoints: str) -> None:
    class Branch(Bank):
        total = property(lambda self: sum(self.balances.values()))

    endings = {
        "total": "; use .read(lambda state: state.total)",
        "deposit": "; use .call(Branch.deposit, ...)",
        "balance": "; use .read(Branch.balance, ...)",
        "balances": "; use .read(lambda state: state.balances)",
        "withdraw": "",
        "_hidden": "",
    }
    with quorate.Client(endpoints) as client:
        bank = client.replicated("bank", Branch)
        for name, ending in endings.items():
            with pytest.raises(AttributeError, match=re.escape(f"{name!r}{ending}") + "$"):
                getattr(bank, name)


def test_the_advice_on_members_does_not_break_copying(endpoints: str) -> None:
    with quorate.Client(endpoints) as client:
        bank = client.replicated("bank", Bank)
        for handle in bank, bank._async:
            assert repr(copy.copy(handle)) == "<replicated Bank 'bank'>"


def test_pickling_a_handle_says_to_pass_its_name(endpoints: str) -> None:
    """`multiprocessing` pickles the arguments of a process in this way."""
    with quorate.Client(endpoints) as client:
        bank, visits = client.replicated("bank", Bank), client.state_machine("visits", Counter())
        for handle in bank, bank._async, visits, visits._async:
            with pytest.raises(quorate.InvalidType, match=re.escape(repr(handle))):
                pickle.dumps(handle)


def test_a_clock_the_order_of_a_set_and_an_edit_are_no_mistakes(author: Author) -> None:
    show = "print(raffle.read(lambda state: state.winners), flush=True)"
    told = author.last_line(
        winners="[*names, str(time.time())]", body=f"{DRAW}; {show}; os._exit(1)"
    )
    assert told.count(",") == 8
    assert author.last_line(body=show) == told


def test_assigning_to_a_handle(endpoints: str) -> None:
    with quorate.Client(endpoints) as client:
        bank, visits = client.replicated("bank", Bank), client.state_machine("visits", Counter())
        for handle in bank, bank._async, visits, visits._async:
            for name in "balances", "_count", "read":
                with pytest.raises(AttributeError, match=name):
                    setattr(handle, name, 0)
            with pytest.raises(AttributeError, match=r"balances.*(call|submit)\(\)"):
                del handle.balances
            with mock.patch.object(handle, "read") as read:
                assert handle.read is read
            assert handle.read.__self__ is handle


def test_a_command_of_a_class_that_was_defined_again(endpoints: str) -> None:
    def run_cell() -> type[Bank]:
        class Branch(Bank):
            @quorate.command
            def deposit(self) -> None: ...

        return Branch

    with quorate.Client(endpoints) as client:
        bank = client.replicated("bank", run_cell())
        with pytest.raises(quorate.InvalidType, match=r"client\.replicated"):
            bank.call(run_cell().deposit)
        with pytest.raises(quorate.InvalidType, match=r"Branch\.\w+, got"):
            bank.call(Bank.deposit, "ada", 5)
