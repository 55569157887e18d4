"""A signed login is bound to its TLS connection, or fails."""

import ssl
from types import SimpleNamespace
from typing import Any

import pytest

from quorate._util.tls import channel_binding


def transport_with(link: object) -> Any:
    return SimpleNamespace(get_extra_info={"ssl_object": link}.get)


def test_only_a_connection_without_tls_may_lack_a_binding() -> None:
    """With an empty binding on both ends, a login would be valid on any other connection."""
    assert channel_binding(transport_with(None)) == b""
    bound = SimpleNamespace(get_channel_binding=lambda _: b"finished")
    assert channel_binding(transport_with(bound)) == b"finished"
    with pytest.raises(ssl.SSLError, match="tls-unique"):
        channel_binding(transport_with(SimpleNamespace(get_channel_binding=lambda _: None)))
