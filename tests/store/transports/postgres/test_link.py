"""What a link checks before a request reaches the follower, and what it tells its client."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate.store.api import messages
from quorate.store.api.errors import (
    Code,
    Unavailable,
)
from quorate.store.api.store_format import FORMAT
from quorate.store.transports.native.loss_notice import LossNotice
from quorate.store.transports.postgres.follower import (
    LinkTerms,
)
from quorate.store.transports.postgres.link import UNDELIVERED_MAX, DatabaseConnector
from support.simulator import World, simulate

GET = messages.Get(b"x")
TERMS = LinkTerms(epoch=1, losses=0, grace_s=20, store_id=1, complete_ids=frozenset())


class Setup:
    """A connector whose follower is a mock."""

    def __init__(self) -> None:
        self.host = mock.Mock(
            call_soon=lambda call, *args: call(*args), wait_if_stopping=mock.AsyncMock()
        )
        self.follower = self.host.follower
        self.connector = DatabaseConnector(lambda _: self.host, lambda _: None)
        self.received: list[Any] = []

    async def connect(self, terms: LinkTerms | None = TERMS) -> Any:
        self.follower.attach.side_effect = lambda link: terms and link.admit(terms)
        return await self.connector.connect(lambda _, message: self.received.append(message))

    async def errors(self, link: Any, request: object) -> list[Code]:
        self.received.clear()
        self.follower.submit.reset_mock()
        link.write(request)
        await asyncio.sleep(0.01)
        assert self.follower.submit.called != bool(self.received)
        return [each.code for each in self.received]


def write_of(command: Any) -> messages.Write:
    return messages.Write(1, 1, 1, 0, [command])


@simulate(seeds=1)
async def test_a_write_that_would_stop_all_processes_is_rejected(world: World) -> None:
    setup = Setup()
    link = await setup.connect()
    for command, code in (
        (messages.Put(b"x", "text"), Code.INVALID_ARGUMENT),
        (messages.RaiseFormat(FORMAT + 1), Code.INCOMPATIBLE_VERSION),
    ):
        assert await setup.errors(link, write_of(command)) == [code]


@simulate(seeds=1)
async def test_a_loss_is_reported_until_a_single_call_has_got_the_error(world: World) -> None:
    setup = Setup()
    link = await setup.connect()
    assert not await setup.errors(link, write_of(messages.Txn([], [messages.Put(b"x", b"")])))
    link = await setup.connect(TERMS._replace(epoch=2, losses=1))
    for reads in [GET, GET], [GET]:
        assert await setup.errors(link, messages.Query(1, reads)) == [Code.WRITES_LOST]
    assert not await setup.errors(link, messages.Query(1, [GET]))


@simulate(seeds=1)
async def test_another_error_that_was_not_delivered_is_no_loss(world: World) -> None:
    setup = Setup()
    link = await setup.connect()
    link.write(write_of(messages.RaiseFormat(FORMAT + 1)))
    link.close()
    assert not await setup.errors(await setup.connect(), messages.Query(1, [GET]))


@simulate(seeds=1)
async def test_neither_a_ping_nor_a_request_on_a_closed_link_reaches_the_follower(
    world: World,
) -> None:
    setup = Setup()
    link = await setup.connect()
    await asyncio.sleep(1)
    link.write(messages.Ping())
    await asyncio.sleep(0.01)
    assert link.heard_at > link.hello_at
    link.close()
    link.write(messages.Query(1, [GET]))
    setup.follower.submit.assert_not_called()


@simulate(seeds=1)
async def test_a_client_is_congested_while_too_many_messages_are_undelivered(world: World) -> None:
    link = await Setup().connect()
    for _ in range(UNDELIVERED_MAX):
        link.send("message")
    assert not link.congested
    link.send("message")
    assert link.congested
    await asyncio.sleep(0.01)
    assert not link.congested


@simulate(seeds=1)
async def test_a_cancelled_attempt_and_a_closed_connector_release_the_follower_once(
    world: World,
) -> None:
    setup = Setup()
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(setup.connect(None), 1)
    (link,) = setup.follower.detach.call_args.args
    link._on_admitted(TERMS)  # either may have been on its way
    link._on_dropped(Unavailable("down"))
    assert setup.connector.problem is setup.follower.problem
    for _ in range(2):
        await setup.connector.close()
    assert setup.connector.problem is None
    assert setup.host.release.call_args_list == [mock.call(link), mock.call(setup.connector)]
    setup.host.wait_if_stopping.assert_awaited_once()


@simulate(seeds=1)
async def test_a_forked_child_does_not_touch_the_follower_of_its_parent(world: World) -> None:
    setup = Setup()
    link = await setup.connect()
    link._process = mock.Mock(is_current=False)
    link.close()
    setup.host.release.assert_not_called()


@simulate(seeds=1)
async def test_the_wait_for_admission_does_not_count_as_silence(world: World) -> None:
    setup = Setup()
    connecting = asyncio.create_task(setup.connect(None))
    await asyncio.sleep(2)
    setup.follower.attach.call_args.args[0].admit(TERMS)
    assert (await connecting).heard_at > asyncio.get_running_loop().time() - 0.1


@simulate(seeds=1)
async def test_each_admission_reports_the_grace_period_of_the_store(world: World) -> None:
    setup, periods_s = Setup(), list[float]()
    setup.connector = DatabaseConnector(
        lambda _: setup.host, lambda it: periods_s.append(it.grace_s)
    )
    await setup.connect()
    await setup.connect(TERMS._replace(grace_s=5))
    assert periods_s == [TERMS.grace_s, 5]


@simulate(seeds=1)
async def test_a_loss_is_reported_over_the_next_link_if_the_first_one_closes(world: World) -> None:
    notice, query = LossNotice("a failover"), messages.Query(1, [GET])
    closed, responses = asyncio.Event(), list[Any]()
    assert not notice.reject_if_due(query, closed, responses.append)
    notice.note_loss()
    assert notice.reject_if_due(query, closed, responses.append)
    closed.set()
    await asyncio.sleep(0.01)
    assert notice.reject_if_due(query, asyncio.Event(), responses.append)
    await asyncio.sleep(0.01)
    assert [response.code for response in responses] == [Code.WRITES_LOST]


def test_an_id_is_not_continued_across_a_gap_in_the_lists() -> None:
    """Restarts lead from 1 to 2 and from 3 to 4. A full store has failed to list 3 as complete."""
    terms = TERMS._replace(store_id=4, complete_ids=frozenset({1}), restart_ids=frozenset({2, 4}))
    assert terms.continued_ids() == set()
    assert terms._replace(complete_ids=frozenset({1, 3})).continued_ids() == {3}
