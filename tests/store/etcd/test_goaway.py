"""Connections work with a version of h2 that has renamed its private names."""

import inspect
import re
import runpy
from typing import Any

import h2.connection
import pytest
from h2.config import H2Configuration
from h2.errors import ErrorCodes
from h2.events import StreamEnded

from quorate.store.etcd import goaway

REQUEST = [(":method", "GET"), (":scheme", "http"), (":authority", "a"), (":path", "/")]


@pytest.mark.parametrize(
    ("renamed", "code"),
    [
        ("no_such_name", ErrorCodes.NO_ERROR),
        ("_receive_goaway_frame", ErrorCodes.CANCEL),
        ("_data_to_send", ErrorCodes.CANCEL),
        ("state_machine", ErrorCodes.CANCEL),
    ],
)
def test_without_a_private_name_calls_complete_and_goaway_ends_the_connection(
    monkeypatch: pytest.MonkeyPatch, renamed: str, code: ErrorCodes
) -> None:
    source = re.sub(rf"(self\.|def ){renamed}\b", r"\1renamed", inspect.getsource(h2.connection))
    module: dict[str, Any] = {"__name__": "h2.connection", "__package__": "h2"}
    exec(source, module)
    monkeypatch.setattr(h2.connection, "H2Connection", module["H2Connection"])
    connection = runpy.run_path(goaway.__file__)["DrainingH2Connection"]
    client, server = connection(), connection(H2Configuration(client_side=False))
    client.initiate_connection()
    server.initiate_connection()

    client.send_headers(1, REQUEST, end_stream=True)
    server.receive_data(client.data_to_send())
    server.send_goaway(1)
    server.send_headers(1, [(":status", "200")], end_stream=True)
    assert isinstance(client.receive_data(server.data_to_send())[-1], StreamEnded)

    server.close_connection()
    assert client.receive_data(server.data_to_send())[-1].error_code == code
