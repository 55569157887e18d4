"""What a release does with requests that it does not know, or that the store's format lacks."""

import asyncio
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate.errors import BadMessage
from quorate.server import native
from quorate.store.api import framing, limits, store_format
from quorate.store.api import messages as m
from quorate.store.api.errors import Code
from quorate.store.api.store_format import FORMAT
from quorate.store.state.log_entry import decode_entry
from support.server.secured import ROOT, SecuredReplica
from support.store.newer_formats import NEWER, act_as_newer_release, write_around

pack = msgspec.msgpack.encode


def responses_to(directory: Path, *requests: Any) -> tuple[list[Any], SecuredReplica]:
    """Send requests over one connection, which must stay open, and wait for each response."""
    responses: list[Any] = []
    transport = mock.Mock(get_extra_info=lambda _: None, get_write_buffer_size=lambda: 0)
    transport.is_closing.return_value = False

    async def main() -> SecuredReplica:
        replica = await SecuredReplica(directory).start()
        link = native.NativeConnection(replica.handler, native.Connections(9, 1 << 30, mock.Mock()))
        link.connection_made(transport)
        link.data_received(framing.encode(m.Hello(token="the token of root")))
        for request in requests:
            client = mock.Mock(received=[], closed=False)
            link.send = client.received.append
            link.data_received(framing.encode(request))
            responses.append(await replica.answer(client))
        await replica.handler.stop()
        return replica

    replica = asyncio.run(main())
    transport.close.assert_not_called()
    return responses, replica


def test_an_unknown_command_or_read_fails_alone_and_in_its_place(tmp_path: Path) -> None:
    write = "w", 99, *write_around((99, {"any": [b"thing"]}))[2:]
    query = "q", 7, [m.Get(b"k"), (99,)]
    (written, read), replica = responses_to(tmp_path, write, query)
    _, first, unknown, second = written.results
    assert unknown is Code.INCOMPATIBLE_VERSION
    assert second.revision == first.revision + 1
    assert (read.results[0][0], read.results[1]) == (b"2", Code.INCOMPATIBLE_VERSION)
    assert decode_entry(replica.log[-1]).batches[0].commands[2] == m.Unknown(FORMAT)


@pytest.mark.parametrize(
    ("request_", "kind", "id"),
    [
        pytest.param(("later", 7, [b"more"]), m.RequestKind.FRAME, 7, id="kind"),
        pytest.param(("m", "promote", "n2"), m.RequestKind.RECONFIGURE, 0, id="action"),
        pytest.param(write_around((6, "field")), m.RequestKind.WRITE, 1, id="field"),
        pytest.param((*write_around(m.NoOp()), [[]]), m.RequestKind.WRITE, 1, id="of a write"),
    ],
)
def test_an_unknown_request_is_rejected_and_the_connection_stays(
    tmp_path: Path, request_: Any, kind: m.RequestKind, id: int
) -> None:
    (rejection, pong), _ = responses_to(tmp_path, request_, m.Ping())
    assert (rejection.kind, rejection.id, rejection.code) == (kind, id, Code.INCOMPATIBLE_VERSION)
    assert isinstance(pong, m.Pong)


@pytest.mark.parametrize(
    "garbage", [[], [1, 2], ["later"], write_around(5), write_around([]), write_around([[1]])]
)
def test_what_no_release_sends_is_not_taken_for_a_newer_request(garbage: Any) -> None:
    with pytest.raises((BadMessage, msgspec.DecodeError)):
        store_format.restricted(FORMAT, pack(garbage))


def test_a_newer_leader_writes_only_what_the_format_includes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    act_as_newer_release(monkeypatch)

    async def main() -> None:
        replica = await SecuredReplica(tmp_path).start()
        assert await replica.write(ROOT, m.RaiseTokens(1)) is Code.INCOMPATIBLE_VERSION
        assert decode_entry(replica.log[-1]).batches[0].commands[-1] == m.Unknown(FORMAT)
        replica.machine.format = NEWER
        assert (await replica.write(ROOT, m.RaiseTokens(1))).succeeded

    asyncio.run(main())


def test_the_number_of_unknown_parts_in_a_request_is_limited() -> None:
    store_format.restricted(FORMAT, pack(("q", 1, [(99,)] * limits.OPERATIONS_MAX)))
    with pytest.raises(BadMessage):
        store_format.restricted(FORMAT, pack(("q", 1, [(99,)] * (limits.OPERATIONS_MAX + 1))))
