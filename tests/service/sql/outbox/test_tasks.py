"""Functions that are called through an outbox."""

from __future__ import annotations

import asyncio
import inspect
import sqlite3
import warnings
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any
from unittest import mock

import pytest

from quorate import InvalidType, InvalidValue
from quorate.service.sql.connection import adapt, run_blocking
from quorate.service.sql.outbox.table import MessageTable
from quorate.service.sql.outbox.tasks import UnknownTask
from quorate.sql import Outbox, OutboxMessage, create_outbox


@dataclass
class Line:
    price: Decimal


@pytest.fixture
def database() -> Iterator[sqlite3.Connection]:
    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        yield database


def due(database: sqlite3.Connection) -> list[OutboxMessage]:
    return run_blocking(MessageTable(adapt(database), "mail").due(10))


def test_a_task_gets_its_arguments_with_their_types(database: sqlite3.Connection) -> None:
    outbox, calls = Outbox("mail"), []

    @outbox.task
    def bill(day: date, lines: dict[int, Line], *, note: str = "thanks") -> None:
        calls.append((day, lines, note))

    arguments = date(2027, 1, 1), {1: Line(Decimal("9.90"))}
    id = bill.later(database, key="customer-7")(*arguments)
    [message] = due(database)
    assert (message.id, message.key, calls) == (id, "customer-7", [])
    outbox._tasks.handler()(message)
    bill(*arguments)
    assert calls == [(*arguments, "thanks")] * 2
    assert bill.__name__ == "bill"  # type: ignore[attr-defined]


def test_a_coroutine_is_awaited_under_its_given_name(database: sqlite3.Connection) -> None:
    outbox, calls = Outbox("mail"), []

    @outbox.task(name="former")
    async def greet(name: str) -> None:
        calls.append(name)

    greet.later(database)("Ada")
    [message] = due(database)
    handler: Any = outbox._tasks.handler()
    asyncio.run(handler(message))
    assert (message.payload["task"], calls) == ("former", ["Ada"])
    with pytest.raises(UnknownTask, match="no task 'former'"):
        Outbox("mail")._tasks.handler()(message)


def test_the_relay_sees_the_coroutine_that_a_plain_task_returns(
    database: sqlite3.Connection,
) -> None:
    outbox = Outbox("mail")
    with closing(asyncio.sleep(0)) as coroutine:
        outbox.task(name="wrapped")(lambda: coroutine).later(database)()
        assert outbox._tasks.handler()(*due(database)) is coroutine


@pytest.mark.parametrize("arguments", [(), (1, 2), ("7",), (object(),)])
def test_wrong_arguments_fail_in_the_caller(database: sqlite3.Connection, arguments: Any) -> None:
    @Outbox("mail").task
    def survey(customer: int) -> None:
        pass

    with pytest.raises(InvalidType, match="for task 'survey'"):
        survey.later(database)(*arguments)
    assert due(database) == []


def test_an_argument_in_place_of_the_connection_is_rejected() -> None:
    survey = Outbox("mail").task(name="survey")(lambda customer: None)
    with pytest.raises(InvalidType, match="got int"):
        survey.later(7)


def test_a_call_without_its_second_parentheses_warns(database: sqlite3.Connection) -> None:
    clean_up = Outbox("mail").task(name="clean_up")(lambda: None)
    with pytest.warns(RuntimeWarning, match="'clean_up' was never scheduled") as caught:
        clean_up.later(database)
    with warnings.catch_warnings(record=True, action="always") as unexpected:
        clean_up.later(database)()
    assert unexpected == []
    assert [warning.filename for warning in caught] == [__file__]


def test_a_task_that_could_not_be_called_is_rejected() -> None:
    async def waits() -> None:
        pass

    outbox = Outbox("mail")
    outbox.task(name="a")(lambda: None)
    with pytest.raises(InvalidValue, match="already exists"):
        outbox.task(name="a")(lambda: None)
    with pytest.raises(InvalidType, match="function must be"):
        outbox.task("b")  # type: ignore[call-overload]
    with pytest.raises(InvalidValue, match="name"):
        outbox.task(name="")(lambda: None)
    with pytest.raises(InvalidType, match="by name"):
        outbox.task(name="b")(lambda *values: None)
    with pytest.raises(InvalidType, match="plain `def`"):
        outbox.task(waits)
    served = Outbox("served")
    served._tasks.handler()
    with pytest.raises(InvalidType, match="before serve"):
        served.task(waits)


def test_coroutines_are_served_by_a_relay_that_awaits_them() -> None:
    outbox, client = Outbox("mail"), mock.Mock()

    @outbox.task
    async def greet() -> None:
        pass

    with mock.patch.object(Outbox, "relay") as relay:
        outbox.serve(client, "default", attempts=3)
    relay.assert_called_once_with(client, "default", attempts=3)
    assert inspect.iscoroutinefunction(*relay.return_value.call_args.args)
