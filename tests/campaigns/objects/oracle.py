"""The check of the history of one subject."""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Iterable
from typing import Any

import msgspec

from campaigns.objects.subjects import (
    Bank,
    Machine,
    NewBank,
    NewNumbers,
    Numbers,
    View,
    partner_of,
)
from quorate import AsyncClient
from quorate.properties.history.linearizability import check_history
from quorate.properties.history.models import UNKNOWN, Model, RecordedOperation
from support.system.workload.setting import Violated

READS = ("read", "read_local")
WRITES = ("call", "tentative call")


class Subject(enum.StrEnum):
    """What is replicated. The value is also its name in the store."""

    LIST = "list"
    BANK = "bank"
    TENTATIVE_BANK = "bank with tentative calls"
    MACHINE = "state machine"

    @property
    def is_bank(self) -> bool:
        return self in (Subject.BANK, Subject.TENTATIVE_BANK)


class Record(msgspec.Struct):
    """What is known about an operation. A later record with the same number replaces this one."""

    subject: Subject
    number: int
    name: str
    called: int
    arguments: tuple[int, ...] = ()
    returned: int | None = None
    result: View | None = None
    is_overdrawn: bool = False
    is_rejected: bool = False


class ListEndingAs(Model):
    """A list whose final value is known, which spares the search all other orders of the calls.

    The state is the length of the list.
    """

    name = "list"
    operations = (*WRITES, *READS)
    initial = 0

    def __init__(self, final: list[int]) -> None:
        plain = Numbers()
        self._final = final
        self._views = [plain.view(), *map(plain.append, final)]

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name in READS

    def step(self, state: int, name: str, argument: Any, result: Any) -> int | None:
        if name in WRITES:
            if self._final[state : state + 1] != [argument[0]]:
                return None
            state += 1
        return state if result in (UNKNOWN, (self._views[state], False)) else None


class BankEndingAs(Model):
    """A bank in which the final order of each account's transfers is known. The state is a view."""

    name = "bank"
    operations = (*WRITES, *READS)
    initial = Bank().view()

    def __init__(self, final: NewBank) -> None:
        self._final = {key: account.numbers for key, account in final.accounts.items()}

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name in READS or (result is not UNKNOWN and result[1])

    def step(self, state: View, name: str, argument: Any, result: Any) -> View | None:
        if name in READS:
            return state if result in (UNKNOWN, (state, False)) else None
        number, source, target, amount = argument
        seen = state[source], state[partner_of(source)], state[target]
        after = list(state)
        for key, change in ((source, -amount), (target, amount)):
            after[key] = state[key][0] + change, state[key][1] + 1
        is_overdrawn = after[source][0] + after[partner_of(source)][0] < 0
        if result not in (UNKNOWN, (seen, is_overdrawn)):
            return None
        if is_overdrawn:
            return None if result is UNKNOWN else state  # it may as well never have run
        is_next = all(
            self._final.get(key, [])[state[key][1] :][:1] == [number] for key in (source, target)
        )
        return tuple(after) if is_next else None


async def _final_state(client: AsyncClient, subject: Subject) -> tuple[View, Model]:
    """Load a new copy. Raises Violated if the old release has dropped data of the new one."""
    if subject is Subject.MACHINE:
        async with client.state_machine(subject, Machine()) as machine:
            state = await machine.read(lambda it: it.state)
        return state.view(), ListEndingAs(state.numbers)
    async with client.replicated(subject, NewBank if subject.is_bank else NewNumbers) as copy:
        final = await copy.read(lambda it: it)
    for part in final.accounts.values() if subject.is_bank else [final]:
        if part.signed != [number for number in part.numbers if number % 2]:
            raise Violated("two releases", f"{subject} has lost data of the new release")
    return final.view(), BankEndingAs(final) if subject.is_bank else ListEndingAs(final.numbers)


async def check(
    client: AsyncClient, subject: Subject, records: Iterable[Record], now: int
) -> Counter[str]:
    """Judge the history of a subject. Returns counts of outcomes. Raises Violated."""
    final, model = await _final_state(client, subject)
    latest = {record.number: record for record in records if record.subject is subject}.values()
    history = [
        RecordedOperation(
            process=record.number,
            name=record.name,
            argument=(record.number, *record.arguments),
            result=UNKNOWN if record.result is None else (record.result, record.is_overdrawn),
            called=record.called,
            returned=record.returned,
        )
        for record in (*latest, Record(subject, 0, "read", now, (), now + 1, final))
        if not record.is_rejected
    ]
    history.sort(key=lambda operation: operation.called)
    if (verdict := check_history(history, model).verdict) != "holds":
        raise Violated("linearizable", f"{verdict}, for the {subject}")
    counts = Counter(
        "rejected" if record.is_rejected else record.name if record.result else "unknown"
        for record in latest
    )
    return counts + Counter(overdrawn=sum(record.is_overdrawn for record in latest))
