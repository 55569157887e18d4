"""URLs of PostgreSQL, and the channels of notifications."""

import itertools
import pickle
from unittest import mock

import pydantic
import pytest
import sqlalchemy
from psycopg.conninfo import conninfo_to_dict

import quorate
from quorate.store.config.addresses import redact
from quorate.store.transports import postgres
from quorate.store.transports.kinds import find_target
from quorate.store.transports.postgres.notifications import channel_of_range, channels_of_keys
from quorate.store.transports.postgres.url import PostgresUrl


@pytest.mark.parametrize(
    "text",
    [
        "postgresql://",
        "postgres://db.example.com/shop",
        "postgresql://ann:s%40cret@a:5433,b,[::1]:6432/shop?sslmode=verify-full",
        "postgresql:///shop?host=/run/postgresql&user=ann@example.com",
        "postgresql://%2Frun%2Fpostgresql/shop?options=-c%20search_path%3Dapp",
    ],
)
def test_a_url_means_what_it_means_to_libpq(text: str) -> None:
    assert dict(PostgresUrl.parse(text).parameters) == conninfo_to_dict(text)


def test_quorates_parameters_and_sqlalchemys_driver_are_not_passed_on() -> None:
    url = PostgresUrl.parse("postgresql+psycopg://a,b:6432/shop?store=eu&failover_grace=5")
    assert url == PostgresUrl((("host", "a,b"), ("port", ",6432"), ("dbname", "shop")), "eu", 5.0)
    assert str(url) == "postgresql://a:5432,b:6432/shop?store=eu"
    assert pickle.loads(pickle.dumps(url)) == url


@pytest.mark.parametrize(
    ("text", "for_libpq"),
    [
        ("+asyncpg://db/shop?ssl=require", "://db/shop?sslmode=require"),
        ("+asyncpg://db/shop?ssl=true&timeout=9", "://db/shop?sslmode=require&connect_timeout=9"),
        ("+asyncpg://db/shop?prepared_statement_cache_size=0", "://db/shop"),
        ("+psycopg://ann@/shop?host=a:1&host=b:2", "://ann@a:1,b:2/shop"),
        ("+psycopg://db/shop?options=-c+role%3Dapp", "://db/shop?options=-c%20role%3Dapp"),
        ("://db:1/shop?host=::1&password=a+b", "://:a+b@[::1]:1/shop"),
    ],
)
def test_the_urls_of_sqlalchemy_and_asyncpg_are_translated(text: str, for_libpq: str) -> None:
    found = dict(PostgresUrl.parse(f"postgresql{text}").parameters)
    assert found == conninfo_to_dict(f"postgresql{for_libpq}")


def test_urls_from_one_source_are_equal_whatever_their_tokens() -> None:
    source = (f"postgresql://ann:{token}@db/shop?schema=app" for token in range(3)).__next__
    url = PostgresUrl.from_source(source)
    assert url == PostgresUrl.from_source(source)
    assert dict(url.refreshed().parameters)["password"] == "2"
    assert str(url) == "postgresql://db:5432/shop?schema=app"


@pytest.mark.parametrize(
    "url",
    [
        pydantic.PostgresDsn("postgresql+asyncpg://ann:a%40%2Bb@db/shop?options=-c%20a%3D%2B1"),
        sqlalchemy.URL.create(
            "postgresql", "ann", "a@+b", "db", None, "shop", {"options": "-c a=+1"}
        ),
    ],
)
def test_a_url_object_keeps_its_password_and_its_spaces(url) -> None:
    """The `str` of SQLAlchemy's URL has *** for the password, and + for a space."""
    expected = {"user": "ann", "password": "a@+b", "host": "db", "dbname": "shop"}
    for parsed in find_target(url).url, find_target(lambda: url).url.refreshed():
        assert dict(parsed.parameters) == {**expected, "options": "-c a=+1"}


def test_the_error_for_an_engine_names_its_url_and_hides_its_password() -> None:
    with pytest.raises(quorate.InvalidType, match=r"engine\.url") as caught:
        quorate.Client(sqlalchemy.create_engine("postgresql+psycopg://ann:secret@db/shop"))
    assert "secret" not in str(caught.value)


@pytest.mark.parametrize("returned", [None, "./folder"])
def test_a_callable_must_return_a_url(returned: str) -> None:
    with pytest.raises(quorate.UsageError, match="must return a postgresql:// URL"):
        quorate.Client(lambda: returned)


@pytest.mark.parametrize(
    "text",
    [
        "postgresql://ann:secret@db/shop?schema=a'b",
        "postgresql://ann:secret@db/shop",
        "postgresql://ann:x@secret/y@db/shop",
        "postgresql://db/shop?password=secret&sslpassword=secret",
        "postgresql://ann:x?secret@db/shop",
        "postgresql://ann:secret/shop",
        "postgresql://db/shop&password=secret",
        "postgresql://db/shop?store=eu?password=secret",
        "postgresql://ann:secret@db:port/shop",
        "postgresql://ann:secret@db/shop?store=a'b",
        "postgresql://ann:secret@db/shop?failover_grace=0",
        "postgresql://ann:secret@db/shop?failover_grace=soon",
    ],
)
def test_a_password_is_never_shown(text: str) -> None:
    try:
        shown = f"{PostgresUrl.parse(text)!r} {quorate.AsyncClient(text)!r} {redact(text)}"
    except quorate.UsageError as error:
        shown = str(error)
    assert "secret" not in shown


@pytest.mark.parametrize(
    "text",
    [
        "host=/run/postgresql password=secret",
        "user=ann password=secret sslrootcert=/etc/ca.pem",
        "postgresql//ann:secret@db/shop",
        "ann:secret@db:5432/shop",
    ],
)
def test_a_mistyped_database_does_not_become_a_private_folder(text: str) -> None:
    with pytest.raises(quorate.UsageError, match="postgresql://") as caught:
        quorate.AsyncClient(text)
    assert "secret" not in str(caught.value)


def test_a_name_that_could_end_a_literal_is_rejected() -> None:
    with pytest.raises(quorate.UsageError, match="store"):
        PostgresUrl((), "x'; DROP TABLE orders; --")


def test_the_missing_extra_is_named() -> None:
    with (
        mock.patch.object(postgres, "find_spec", return_value=None),
        pytest.raises(quorate.UsageError, match=r"quorate\[postgres\]"),
    ):
        quorate.Client("postgresql://db/shop")


def test_each_change_in_a_range_notifies_the_channel_of_that_range() -> None:
    keys = [
        bytes(key) for size in range(1, 4) for key in itertools.product(b"\0/0\xff", repeat=size)
    ]
    keys += [b"/" * 6, b"/" * 6 + b"\0"]
    channels = {key: channels_of_keys([key]) for key in keys}
    for start, end in itertools.product([b"", *keys], repeat=2):
        channel = channel_of_range(start, end)
        assert all(
            channel in channels[key] for key in keys if start <= key and (key < end or not end)
        )
