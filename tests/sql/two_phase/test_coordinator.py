"""How a coordinator starts, connects and stops its parts, which are mocks here."""

import asyncio
from collections.abc import Iterator
from typing import Any
from unittest import mock
from weakref import WeakSet

import pytest

from quorate import AsyncClient, Client, UsageError
from quorate._util.fork import PerProcess
from quorate.sql import Coordinator, Outcome
from quorate.sql.two_phase import coordinator as coordinator_module
from quorate.sql.two_phase.coordinator import reset_coordinators
from quorate.sql.two_phase.ids import key_id

PARTS = "Databases", "Recovery", "BackgroundThreads", "GarbageCollector", "StatusPublisher"


@pytest.fixture
def parts() -> Iterator[Any]:
    """The instance of each part, as an attribute with the name of its class."""
    parts = mock.MagicMock()
    parts.Databases.__iter__.side_effect = lambda: iter([parts.database])
    classes = {name: mock.Mock(return_value=getattr(parts, name)) for name in PARTS}
    with mock.patch.multiple(coordinator_module, _live_coordinators=WeakSet(), **classes):
        yield parts


@pytest.fixture
def client() -> Iterator[Client]:
    with Client("localhost:1") as client:
        yield client


def test_each_background_task_is_started_once_and_does_its_work(parts: Any, client: Client) -> None:
    parts.database.delete_old_keys.side_effect = [True, True, False]
    parts.Recovery.statuses = {"orders": "status"}
    parts.Recovery.swept_at = {"orders": 1.0}
    parts.StatusPublisher.publish = mock.AsyncMock()
    coordinator = Coordinator(client, {})
    coordinator.install()
    for call in parts.BackgroundThreads.repeat.mock_calls:
        call.args[2]()
    coordinator_module.Databases.assert_called_once()
    parts.Databases.install.assert_called_once()
    parts.Recovery.sweep.assert_called_once_with(parts.database)
    parts.database.inspect.assert_called_once()
    assert parts.database.delete_old_keys.call_count == 3
    parts.GarbageCollector.collect.assert_called_once()
    parts.StatusPublisher.publish.assert_awaited_once_with("status", 1.0)


def test_the_background_tasks_know_of_an_installation(parts: Any, client: Client) -> None:
    coordinator = Coordinator(client, {})
    parts.reset_mock()
    coordinator.install()
    steps = [name.rpartition(".")[2] for name, _, _ in parts.mock_calls]
    assert steps == ["installing", "__enter__", "install", "__exit__"]

    parts.reset_mock()
    asyncio.run(coordinator.__aenter__())  # this wait delays an installation within the block
    steps = [name.rpartition(".")[2] for name, _, _ in parts.mock_calls]
    assert steps == ["installing", "__enter__", "wait_for_first_runs", "__exit__"]


def test_no_task_is_started_without_recover(parts: Any, client: Client) -> None:
    Coordinator(client, {}, recover=False)
    parts.BackgroundThreads.repeat.assert_not_called()


def test_only_the_first_of_two_racing_threads_starts_the_tasks(parts: Any, client: Client) -> None:
    coordinator = Coordinator(client, {})
    parts.reset_mock()
    with mock.patch.object(PerProcess, "get", return_value=None):
        coordinator.start()
    parts.BackgroundThreads.repeat.assert_not_called()


def test_leaving_the_block_closes_everything_but_the_client(parts: Any, client: Client) -> None:
    with mock.patch.object(Client, "close") as close, Coordinator(client, {}) as coordinator:
        parts.reset_mock()
    assert [name for name, _, _ in parts.method_calls] == [
        "BackgroundThreads.stop",
        "Recovery.close",
        "database.close",
    ]
    close.assert_not_called()
    with pytest.raises(UsageError, match="closed"):
        coordinator.transaction()


@pytest.mark.usefixtures("parts")
def test_the_blocking_twin_of_an_asynchronous_client_is_closed() -> None:
    async def main() -> None:
        async with AsyncClient("localhost:1") as client, Coordinator(client, {}, recover=False):
            twin().close.assert_not_called()

    with mock.patch.object(coordinator_module, "Client") as twin:
        asyncio.run(main())
    twin().close.assert_called_once()


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_reset_stops_a_coordinator_once_and_lets_it_start_from_scratch(
    parts: Any, client: Client, is_closed: bool
) -> None:
    coordinator = Coordinator(client, {})
    if is_closed:
        coordinator.close()
    for _ in range(2):
        reset_coordinators()
    parts.BackgroundThreads.stop.assert_called_once()
    coordinator_module.BackgroundThreads.return_value = threads = mock.Mock()
    coordinator.start()
    assert threads.repeat.call_count == 4


@pytest.mark.parametrize(
    ("id", "has_key", "outcome"),
    [
        ("q1.1.a.1", True, Outcome.ABORTED),
        (key_id("order 7"), True, Outcome.COMMITTED),
        (key_id("order 7"), False, Outcome.UNKNOWN),
        ("' OR 'a' = 'a", True, Outcome.UNKNOWN),
    ],
)
def test_the_form_of_an_id_says_where_its_outcome_is_looked_up(
    parts: Any, client: Client, id: str, has_key: bool, outcome: Outcome
) -> None:
    parts.Recovery.outcome.return_value = Outcome.ABORTED
    parts.Databases.any_confirms.return_value = has_key
    assert Coordinator(client, {}).outcome(id) is outcome
