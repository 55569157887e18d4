"""A replicated object, a state machine and a decision, with both clients."""

import random
from dataclasses import dataclass
from datetime import datetime
from typing import Any, assert_type

import quorate


def rename_count(data: dict[str, Any]) -> None:
    data["sold"] = data.pop("count")


@quorate.schema_changes(migrations=[rename_count], removed_fields=["note"])
@dataclass
class Tickets:
    sold: int = 0

    @quorate.command
    def sell(self, count: int) -> int:
        self.sold += count
        return self.sold

    @quorate.command
    def draw(self) -> tuple[datetime, int]:
        return datetime.now(), random.randrange(self.sold)

    def exceeds(self, limit: int) -> bool:
        return self.sold > limit


class Counter:
    total = 0

    def apply(self, command: bytes) -> bytes:
        self.total += int(command)
        return self.snapshot()

    def snapshot(self) -> bytes:
        return b"%d" % self.total

    def restore(self, snapshot: bytes) -> None:
        self.total = int(snapshot)


def machine(client: quorate.Client) -> None:
    with client.state_machine("visits", Counter()) as visits:
        assert_type(visits.submit(b"1"), bytes)
        assert_type(visits.read(lambda counter: counter.total), int)
        visits.submit("1")  # rejected
    client.state_machine("tickets", Tickets())  # rejected


def blocking(client: quorate.Client) -> None:
    assert_type(Tickets().sell(1), int)
    assert_type(client.propose("draw", Tickets()), Tickets)
    with client.replicated("tickets", Tickets) as tickets:
        assert_type(tickets, quorate.Replicated[Tickets])
        assert_type(tickets.call(Tickets.sell, count=2), int)
        assert_type(tickets.call(Tickets.draw), tuple[datetime, int])
        assert_type(tickets.read(Tickets.exceeds, 5), bool)
        assert_type(tickets.read_local(lambda state: state.sold), int)
        assert_type(tickets.wait_until(lambda state: state.sold, wait=1), int)
        try:
            assert_type(tickets.call_idempotent("order-1", Tickets.sell, count=2), int)
        except quorate.KeyReused as error:
            assert_type(error, quorate.KeyReused)
        with tickets.changes() as changes:
            assert_type(changes, quorate.ObjectChanges[Tickets])
            assert_type(changes.poll(1), quorate.ObjectChange[Tickets] | None)
            assert_type(next(changes).state, Tickets | None)
        tickets.call_idempotent("order-1", Tickets.sell, "2")  # rejected
        tickets.call(Tickets.sell, "2")  # rejected
        tickets.read(Tickets.exceeds)  # rejected
        tickets.call(int.bit_length)  # rejected
        assert_type(tickets.delete(when=lambda state: state.sold == 0), bool)
        tickets.delete(when=Tickets.exceeds)  # rejected


async def asynchronous(client: quorate.AsyncClient) -> None:
    assert_type(await client.propose("draw", [1]), list[int])
    async with client.replicated("tickets", Tickets) as tickets:
        assert_type(tickets, quorate.AsyncReplicated[Tickets])
        assert_type(await tickets.call(Tickets.sell, 2), int)
        assert_type(await tickets.read(Tickets.exceeds, limit=5), bool)
        assert_type(await tickets.call_idempotent("order-1", Tickets.sell, 2), int)
        async for change in tickets.changes():
            assert_type(change, quorate.ObjectChange[Tickets])
        assert_type(await tickets.delete(when=lambda state: state.sold == 0), bool)
        await tickets.call(Tickets.sell, amount=2)  # rejected
        await tickets.call_idempotent(1, Tickets.sell, 2)  # rejected


def lobby(client: quorate.Client) -> None:
    assert_type(client.create_object("rooms/1", Tickets()), bool)
    try:
        client.replicated("rooms/1", Tickets, create=False).call(Tickets.sell, 1)
    except quorate.ObjectNotFound as error:
        assert_type(error.retryable, bool)
    assert_type(client.object_exists("rooms/1"), bool)
    assert_type(client.list_objects("rooms/"), list[str])
    assert_type(client.delete_object("rooms/1"), bool)
