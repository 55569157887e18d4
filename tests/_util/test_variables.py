"""A path or an address from an environment file is what its author meant, or is rejected."""

import contextlib
import os
import sqlite3
from pathlib import Path

import pytest

from quorate import Client, UsageError, cli
from quorate.sql import create_outbox
from quorate.store.config.files import load_config, save_config
from quorate.store.transports.kinds import find_target
from support.store.fakes import config_of

STRAY = ['"{}"', "'{}'", "\u201c{}\u201d", "{}\r", "{}\nNEXT=1", "{} ", "{} # see /docs", '"{}" #']
"""What `docker run --env-file`, a shell or a word processor leaves in a value."""


@pytest.fixture(autouse=True)
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The file of a replica, in a directory below the working directory."""
    monkeypatch.chdir(tmp_path)
    os.mkdir("cluster")
    save_config(config_of(), tmp_path / "cluster/n1.toml")
    return tmp_path / "cluster/n1.toml"


@pytest.mark.parametrize(
    ("variable", "value"),
    [
        ("QUORATE_DIRECTORY", "/volume"),
        ("QUORATE_TLS_CERT", "n1.pem"),
        ("QUORATE_LISTEN_HTTP", "0.0.0.0"),
    ],
)
def test_a_replica_rejects_stray_text(file: Path, variable: str, value: str) -> None:
    load_config(file, {variable: value})
    for form in STRAY:
        with pytest.raises(UsageError, match=variable):
            load_config(file, {variable: form.format(value)})


@pytest.mark.parametrize("path", ["disk #2", "disk #2/n1", "n#1", "Bob's data"])
def test_a_replica_accepts_an_unusual_directory(file: Path, path: str) -> None:
    """Only the directory with ` #` in its name must exist, and it is found beside the file."""
    (file.parent / "disk #2").mkdir()
    assert load_config(file, {"QUORATE_DIRECTORY": path}).directory == str(file.parent / path)
    with pytest.raises(UsageError, match="QUORATE_DIRECTORY"):
        load_config(file, {"QUORATE_DIRECTORY": f"{path} # production"})


def test_secrets_and_json_stay_as_they_are(file: Path) -> None:
    secret = '"a secret # with quotes"'
    variables = {"QUORATE_SECRET": secret, "QUORATE_TLS_CERT": "a", "QUORATE_TLS_REVOKED": "[\n] "}
    assert load_config(file, variables).secret == secret


def test_a_replica_that_has_run_beside_its_volume_is_told_where_its_data_is(file: Path) -> None:
    (data := file.parent / '"/volume"').mkdir(parents=True)
    with pytest.raises(UsageError) as raised:
        load_config(file, {"QUORATE_DIRECTORY": '"/volume"'})
    assert str(data) in str(raised.value)


@pytest.mark.parametrize(
    "value",
    [
        "./store # production",
        '"./store" # production',
        "./store\nNEXT=1",
        "127.0.0.1:1 # production",
        "postgresql://shop:hunter2@127.0.0.1:1/shop # production",
    ],
)
def test_a_store_with_stray_text_is_rejected(
    value: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """Programs, commands, and programs that read the variable themselves create no store."""
    monkeypatch.setenv("QUORATE", value)
    for where in None, value:
        with pytest.raises(UsageError, match="QUORATE"), Client(where) as client:
            client.put("key", "value")
    assert cli.run(["put", "key", "value"]) == cli.BAD_ARGUMENTS
    assert "hunter2" not in capsys.readouterr().err
    assert os.listdir() == ["cluster"]


@pytest.mark.parametrize(
    ("value", "endpoints"),
    [
        ('"a:1,b:2"\r', ("a:1", "b:2")),
        ("a:1,\n\tb:2\n", ("a:1", "b:2")),
        ("postgresql://shop:pass #1@a:1/shop", ("a:1",)),
        ("postgresql://a:1/shop?password=pass #1", ("a:1",)),
        ("'./store #2'\r", ("{}/store #2",)),
    ],
)
def test_a_store_whose_meaning_is_clear_is_found(
    value: str, endpoints: tuple[str, ...], monkeypatch: pytest.MonkeyPatch
) -> None:
    os.mkdir("store #2")
    monkeypatch.setenv("QUORATE", value)
    assert find_target(None).endpoints == tuple(each.format(os.getcwd()) for each in endpoints)


@pytest.mark.parametrize(
    ("variable", "command"),
    [
        ("QUORATE_CONFIG", "serve"),
        ("QUORATE_CONFIG", "member replace n1"),
        ("QUORATE_HEALTH_DIR", "health"),
        ("QUORATE_OUTBOX_DATABASE", "doctor"),
        ("SHOP_URL", "doctor env:SHOP_URL"),
    ],
)
def test_a_command_names_the_variable_with_stray_text(
    variable: str, command: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv(variable, "missing # a comment")
    assert cli.run(command.split()) != 0
    error = capsys.readouterr().err
    assert variable in error
    assert "missing" not in error  # a URL may have a password


@pytest.mark.parametrize("form", ["{}\n", '"{}"\r'])
def test_quotes_and_line_ends_around_a_database_are_ignored(
    form: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A secret of Kubernetes often ends with a line break."""
    with contextlib.closing(sqlite3.connect("shop.db")) as database:
        create_outbox(database)
        database.commit()
    monkeypatch.setenv("QUORATE_OUTBOX_DATABASE", form.format("sqlite:///shop.db"))
    assert cli.run(["outbox", "list", "mail"]) == 0
    assert cli.run(["outbox", "list", "mail", "--database", "env:QUORATE_OUTBOX_DATABASE"]) == 0


def test_no_job_is_defined_if_its_heartbeat_would_go_astray(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    with Client("./store") as client:
        monkeypatch.setenv("QUORATE_HEALTH_DIR", '"health"')
        with pytest.raises(UsageError, match="QUORATE_HEALTH_DIR"):
            client.every(60, name="report")(lambda: None)
        monkeypatch.setenv("QUORATE_HEALTH_DIR", "health")
        client.every(60, name="report")(lambda: None)
