"""What a function gets in a temporary instance, and what is checked afterwards."""

import inspect
from collections import defaultdict
from typing import Any

import pytest

from quorate import InvalidType
from support.interrupts import TimeLimit, raise_time_limit
from support.recipes.boards import COUNT, Process, warm
from support.recipes.releases import shop


def test_a_command_gets_even_the_fields_that_its_bytecode_does_not_name() -> None:
    def board_of_caller() -> Any:
        return inspect.currentframe().f_back.f_locals["board"]

    assert warm(list).call(lambda board: len(board_of_caller().tasks)) == COUNT


def test_a_command_must_not_add_an_attribute() -> None:
    with pytest.raises(InvalidType, match="vaule"):
        Process(shop(int, 0)).call(lambda it: setattr(it, "vaule", 1))


def test_a_command_must_not_store_a_part_of_an_unchanged_field_again() -> None:
    with pytest.raises(InvalidType, match=r"Board\.tasks"):
        warm(list).call(lambda board: setattr(board, "spare", board.tasks[0]))


def test_a_field_that_has_become_small_loses_its_cache() -> None:
    process = warm(list)
    process.call(lambda board: board.tasks.clear())
    process.read(id)
    assert not process.runner._caches.by_name


def test_a_read_that_has_changed_no_cached_item_runs_once() -> None:
    process, runs = Process(shop(defaultdict[str, int], defaultdict(int))), []
    process.read(lambda it: runs.append(it.value["nobody"]))
    assert runs == [0]


def test_a_read_does_not_change_its_callers_arguments() -> None:
    process, names = Process(shop(int, 0)), ["ada"]
    for arguments in ((names,), {}), ((), {"names": names}):
        assert (
            process.runner.read(process.document, lambda _, names: names.pop(), *arguments) == "ada"
        )
    assert names == ["ada"]


def test_an_interrupt_is_not_lost_while_an_error_is_copied() -> None:
    class Detail:
        __deepcopy__ = raise_time_limit

    with pytest.raises(TimeLimit):
        Process(shop(int, 0)).call(lambda _: {}[Detail()])


def test_an_interrupt_is_not_replaced_by_the_error_about_a_changed_state() -> None:
    with pytest.raises(TimeLimit):
        Process(shop(list[int], [1])).read(lambda it: raise_time_limit(it.value.pop()))
