"""The check of the history of one subject."""

import contextlib
import enum
from collections import Counter
from collections.abc import Collection, Iterable
from typing import Any

import msgspec

from campaigns.objects.subjects import (
    Bank,
    Machine,
    NewBank,
    NewNumbers,
    Numbers,
    Queue,
    Room,
    View,
    partner_of,
)
from quorate import AsyncClient, ObjectNotFound
from quorate.properties.history.linearizability import check_history
from quorate.properties.history.models import UNKNOWN, Model, RecordedOperation, UnorderedQueue
from support.system.workload.setting import Violated

READS = ("read", "read_local")
WRITES = ("call", "tentative call")


class Subject(enum.StrEnum):
    """What is replicated. The value is also its name in the store."""

    LIST = "list"
    BANK = "bank"
    TENTATIVE_BANK = "bank with tentative calls"
    MACHINE = "state machine"
    ROOM = "room"
    QUEUE = "queue"

    @property
    def is_bank(self) -> bool:
        return self in (Subject.BANK, Subject.TENTATIVE_BANK)


class Record(msgspec.Struct):
    """What is known about an operation. A later record with the same number replaces this one.

    The arguments of a deletion are the id and the numbers of the room that it has tested last. A
    creation or a deletion that has returned False counts as rejected.

    A call of the queue is a put if it has an argument, and a take otherwise. Its result is empty,
    or has the number that was taken, paired with 0.
    """

    subject: Subject
    number: int
    name: str
    called: int
    arguments: tuple[int, ...] = ()
    returned: int | None = None
    result: View | None = None
    is_overdrawn: bool = False
    is_rejected: bool = False
    is_cancelled: bool = False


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


async def _check_rooms(client: AsyncClient, records: Collection[Record]) -> Counter[str]:
    """Check that each acknowledged call is in the last state of its room. Raises Violated.

    That state is either in the store, or one of which a deletion has found its condition true. The
    deletion must not have been told that it had no effect.
    """
    last_states: dict[int, list[int]] = {}
    deletions = [it for it in records if it.name == "deletion" and not it.is_rejected]
    # Of several deletions with unknown outcomes, only the one that has seen most can have worked.
    for deletion in sorted(deletions, key=lambda it: (it.result is not None, len(it.arguments))):
        if deletion.arguments:
            room = Room(deletion.arguments[0], list(deletion.arguments[1:]))
            if room.may_close():
                last_states[room.id] = room.numbers
    deleted = [it.arguments[0] for it in deletions if it.result]
    with contextlib.suppress(ObjectNotFound):
        final = await client.replicated(Subject.ROOM, Room, create=False).read(lambda it: it)
        last_states[final.id] = final.numbers
        if final.id in deleted:
            raise Violated("deletion", f"room {final.id} still exists after its deletion")
    if len(set(deleted)) < len(deleted):
        raise Violated("deletion", "two calls have both been told that they deleted one room")

    kept = {number for numbers in last_states.values() for number in numbers}
    for record in records:
        if record.is_rejected and (record.number in kept or record.number in last_states):
            raise Violated("deletion", f"{record} has taken effect")
        if record.result is not None:
            ((room_id, length),) = record.result
            if room_id not in last_states or len(numbers := last_states[room_id]) < length:
                raise Violated("deletion", f"the state that {record} has seen was lost")
            if record.name == "call" and numbers[length - 1] != record.number:
                raise Violated("deletion", f"{record} was lost")
    counts = Counter(it.name for it in records if it.result)
    counts["unknown deletion"] = sum(bool(it.arguments) and not it.result for it in deletions)
    return counts


async def _check_queue(client: AsyncClient, records: Collection[Record], now: int) -> Counter[str]:
    """Check that the calls are linearizable without those that had no effect. Raises Violated."""
    history = []
    for record in sorted(records, key=lambda record: record.called):
        taken = record.result[0][0] if record.result else None
        operation = RecordedOperation(
            process=record.number,
            name="enqueue" if record.arguments else "dequeue",
            argument=record.number if record.arguments else None,
            result=UNKNOWN if record.result is None else taken,
            called=record.called,
            returned=record.returned,
        )
        if not record.is_rejected:
            history.append(operation)
    async with client.replicated(Subject.QUEUE, Queue) as queue:
        remaining = await queue.read(lambda state: state.numbers)
    for at, number in enumerate([*remaining, None], now):
        history.append(
            RecordedOperation(process=0, name="dequeue", result=number, called=at, returned=at + 1)
        )
    _require_linearizable(history, UnorderedQueue(), Subject.QUEUE)
    return Counter(map(_outcome_of, records))


def _require_linearizable(history: list[RecordedOperation], model: Model, subject: Subject) -> None:
    if (verdict := check_history(history, model).verdict) != "holds":
        raise Violated("linearizable", f"{verdict}, for the {subject}")


def _outcome_of(record: Record) -> str:
    """Return the name under which an operation is counted."""
    if record.result is not None:
        return record.name
    return "rejected" if record.is_rejected else "cancelled" if record.is_cancelled else "unknown"


async def check(
    client: AsyncClient, subject: Subject, records: Iterable[Record], now: int
) -> Counter[str]:
    """Judge the history of a subject. Returns counts of outcomes. Raises Violated."""
    latest = {record.number: record for record in records if record.subject is subject}.values()
    if subject is Subject.ROOM:
        return await _check_rooms(client, latest)
    if subject is Subject.QUEUE:
        return await _check_queue(client, latest, now)
    final, model = await _final_state(client, subject)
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
    _require_linearizable(history, model, subject)
    counts = Counter(map(_outcome_of, latest))
    return counts + Counter(overdrawn=sum(record.is_overdrawn for record in latest))
