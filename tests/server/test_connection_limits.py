"""Which connection is evicted when there are too many."""

import asyncio
import gc
import weakref
from typing import Any
from unittest import mock

import pytest

from quorate.server import connection_limits
from quorate.server.connection_limits import Connections
from quorate.store.api.status_report import EventKind
from quorate.store.replication.operator_events import OperatorEvents


def connect(connections: Connections, host: str = "a", account: str | None = None) -> Any:
    connections.add(connection := mock.Mock(host=host))
    if account is not None:
        connections.admit(connection, account)
    return connection


def aborted(*connections: Any) -> list[bool]:
    return [each.abort.called for each in connections]


def test_silent_connections_are_limited_however_many_sockets_there_are(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(connection_limits, "UNAUTHENTICATED_MAX", 3)
    connections = Connections(100, 0, events := OperatorEvents())
    for _ in range(9):  # connections that have ended or logged in no longer count for their host
        connections.remove(connect(connections, "a"))
        connect(connections, "a", "alice")
    silent = [connect(connections, host) for host in "abb"]
    connections.remove(silent.pop())
    silent += [connect(connections, host) for host in "bc"]
    assert aborted(*silent) == [False, True, False, False]
    assert events.count(EventKind.CLIENT) == 1


@pytest.mark.parametrize(("memory_mib", "kept"), [(256, 256), (4096, 1024)])
def test_unauthenticated_connections_are_fitted_to_the_memory(memory_mib: int, kept: int) -> None:
    connections = Connections(65_536, 0, OperatorEvents(), memory_bytes=memory_mib << 20)
    for _ in range(kept + 5):
        connect(connections)
    assert connections.unauthenticated == kept


def test_unauthenticated_buffers_are_fitted_to_the_memory() -> None:
    connections = Connections(100, 0, OperatorEvents(), memory_bytes=256 << 20)
    for _ in range(10):
        connections.add(mock.Mock(host="a", buffered_bytes=1 << 20))
    connections.count_traffic(connection_limits.MEMORY_CHECK_BYTES)
    assert connections.unauthenticated == 8


def test_connections_that_have_ended_no_longer_count_for_their_account() -> None:
    connections = Connections(4, 0, events := OperatorEvents())
    for _ in range(9):
        connections.remove(connect(connections, account="alice"))
    clients = [connect(connections, account=name) for name in ("alice", "bob", "bob", "carol")]
    assert aborted(*clients) == [False, True, False, False]
    assert events.count(EventKind.CLIENT) == 1


@pytest.mark.parametrize("account", [None, "alice"])
def test_a_relayed_connection_counts_twice_until_it_ends(account: str | None) -> None:
    async def main() -> None:
        connections = Connections(3 if account is None else 4, 0, OperatorEvents())
        first, second, third = (connect(connections, account=account) for _ in range(3))
        connections.start_relay(second, relay := mock.AsyncMock())
        assert aborted(first, second, third) == [True, False, False]
        connections.start_relay(first, relay)  # it has been evicted
        connections.admit(first, "alice")
        assert (relay.call_count, len(connections)) == (1, 2)
        connections.remove(second)
        later = [connect(connections, account=account) for _ in range(2)]
        assert not any(aborted(third, *later))

    asyncio.run(main())


def test_all_connections_are_closed_at_the_end() -> None:
    connections = Connections(10, 0, OperatorEvents())
    both = connect(connections), connect(connections, account="alice")
    connections.close()
    assert all(each.close.called for each in both)


def test_nothing_is_kept_of_a_connection_that_has_ended() -> None:
    class Name:
        """Stands for a host and an account: a string cannot be referenced weakly."""

    name: Any = Name()
    connections = Connections(10, 0, OperatorEvents())
    connections.mark_forwarded(connection := connect(connections, name, name))
    connections.remove(connection)
    kept = weakref.ref(name)
    del name, connection
    gc.collect()
    assert kept() is None
