"""Connection strings, and that their tokens stay hidden."""

import os
import pickle
from urllib.parse import quote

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


FILE = quote(os.path.abspath("a file.pem"))
OPERATOR = f"3:{'b' * 64}"


@pytest.mark.parametrize(
    "rest",
    ["", "/orders?insecure", f"?operator={OPERATOR}", f"?ca_file={FILE}&cert={FILE}&key={FILE}"],
    ids=["nothing", "namespace", "operator", "files"],
)
def test_each_option_is_written_as_it_was_read(rest: str) -> None:
    text = f"quorate://host1:7001{rest}"
    assert ConnectionString.parse(text).reveal() == text


@pytest.mark.parametrize(
    "option",
    [
        "insecure=false",
        "secure",
        "ca_file=",
        "ca_file=%00",
        "operator=3",
        f"owner={OPERATOR}",
        f"pin=sha256:{'a' * 64}",
    ],
)
def test_an_invalid_option_is_not_taken_for_another(option: str) -> None:
    with pytest.raises(UsageError, match="invalid option"):
        ConnectionString.parse(f"quorate://host1?{option}")


def test_an_invalid_port_is_rejected() -> None:
    with pytest.raises(UsageError, match="host2:port"):
        ConnectionString.parse("quorate://host1,host2:port")
