"""One instance of a class, to which entries are applied without any store."""

import random
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

import msgspec
import pytest

import quorate
from quorate.service.recipes.replicated import machine as machine_module
from quorate.service.recipes.replicated.definition import definition_of
from quorate.service.recipes.replicated.log import ObjectEntry, OriginProgress, Segment
from quorate.service.recipes.replicated.machine import ObjectMachine


@dataclass
class Notes:
    notes: list[str] = field(default_factory=list)

    @quorate.command
    def note(self, text: Any) -> list[str]:
        self.notes.append(text)
        if text == "huge":
            raise MemoryError
        return self.notes


def new_machine() -> ObjectMachine:
    return ObjectMachine(definition_of(Notes), None, {}, 0)


def note(machine: ObjectMachine, *texts: Any) -> list[Any]:
    calls = [msgspec.Raw(machine.definition.commands["note"].encode((text,), {})) for text in texts]
    results = machine.apply("entry", ObjectEntry(0, 0, calls), (), has_callers=True)
    return [result.unwrap() for result in results]


def test_each_call_of_an_entry_gets_the_result_from_its_own_time() -> None:
    assert note(new_machine(), "a", "b") == [["a"], ["a", "b"]]


def test_a_lack_of_memory_is_not_the_result_of_a_command() -> None:
    machine = new_machine()
    with pytest.raises(MemoryError):
        note(machine, "huge", "later")
    assert machine.read(lambda state: state.notes, (), {}) == ["huge"]


def test_outside_a_command_time_and_random_numbers_are_the_usual_ones(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    note(new_machine(), "a")
    assert quorate.command_time() > datetime(2000, 1, 1, tzinfo=UTC)
    monkeypatch.setattr(random, "getrandbits", lambda _: 7)
    assert quorate.command_random().random() == random.Random(7).random()


def test_snapshots_and_clones_know_which_tentative_calls_were_committed() -> None:
    machine = new_machine()
    machine.origins["laptop"] = OriginProgress(3, "nonce")
    loaded = ObjectMachine.from_snapshot(machine.definition, *machine.snapshot("", Segment(1, "")))
    assert loaded.origins == machine.clone().origins == machine.origins


def test_a_state_that_cannot_be_encoded_can_be_read_and_is_not_undone() -> None:
    machine = new_machine()
    note(machine, 7)
    assert machine.read(lambda state: state.notes.pop(), (), {}) == 7


def test_reads_of_a_larger_state_are_checked_less_often(monkeypatch: pytest.MonkeyPatch) -> None:
    def is_noticed(*, changes: bool) -> bool:
        try:
            machine.read(lambda state: changes and state.notes.reverse(), (), {})
        except quorate.UsageError:
            return True
        return False

    machine = new_machine()
    note(machine, "a", "b" * machine_module.CHECKED_BYTES_PER_READ)
    size = len(machine.encode())
    monkeypatch.setattr(machine_module, "CHECKED_BYTES_MAX", size)
    assert not is_noticed(changes=False)
    assert [is_noticed(changes=True) for _ in range(3)] == [False, True, True]
    monkeypatch.setattr(machine_module, "CHECKED_BYTES_MAX", size - 1)
    assert not is_noticed(changes=True)
