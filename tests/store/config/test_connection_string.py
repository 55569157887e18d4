"""Connection strings, and that their tokens stay hidden."""

from __future__ import annotations

import pickle

import pytest

from quorate import AsyncClient
from quorate.cli import run
from quorate.client.async_client import core_of
from quorate.errors import UsageError
from quorate.store.config.connection_string import ConnectionString

TEXT = f"quorate://s3cret@127.0.0.1:1,[::1]:2/orders?ca=sha256:{'a' * 64}"


def test_only_reveal_shows_the_token() -> None:
    parsed = ConnectionString.parse(TEXT)
    assert (parsed.cluster, parsed.credentials.token) == ("orders", "s3cret")
    assert parsed.reveal() == TEXT
    client = pickle.loads(pickle.dumps(AsyncClient(TEXT)))
    assert core_of(client).location() == parsed
    shown = f"{parsed} {parsed!r} {parsed.credentials} {client!r} {core_of(client).name}"
    assert "s3cret" not in shown


@pytest.mark.parametrize(
    "text", [TEXT[:-1], f"{TEXT}&insecure", TEXT[10:], f"x{TEXT}", "quorate://s3cret@"]
)
def test_a_malformed_string_is_rejected_without_its_token(text: str) -> None:
    with pytest.raises(UsageError) as caught:
        AsyncClient(text)
    assert "s3cret" not in str(caught.value)


@pytest.mark.parametrize(
    "text", ["qrt_s3cret", "qrt_s3cret@host:1", "quorate://qrt_s3cret", "quorate://qrt_s3cret.a:1"]
)
def test_a_token_is_not_taken_for_the_name_of_a_host_or_cluster(text: str) -> None:
    with pytest.raises(UsageError, match="quorate://TOKEN@") as caught:
        AsyncClient(text)
    assert "s3cret" not in str(caught.value)


def test_a_string_in_bytes_is_rejected_without_its_token() -> None:
    with pytest.raises(TypeError, match="endpoints") as caught:
        AsyncClient(TEXT.encode())  # type: ignore[arg-type]
    assert "s3cret" not in str(caught.value)


def test_a_token_on_the_command_line_gets_a_warning(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["get", "key", "--endpoints", TEXT, "--timeout", "0.1"]) == 3
    errors = capsys.readouterr().err
    assert "QUORATE" in errors
    assert "s3cret" not in errors
