"""Quorate's own connections have the application's role and TLS settings, or are refused."""

import contextlib
import ssl
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Any
from urllib.parse import quote

import django
import psycopg
import pymysql
import pytest
import sqlalchemy as sa
from django.conf import settings
from django.db import OperationalError
from django.db.utils import ConnectionHandler
from sqlalchemy.ext.asyncio import create_async_engine

from quorate import UsageError
from quorate.errors import InvalidValue
from quorate.sql.sources import connector
from quorate.sql.two_phase.databases import Database as OwnDatabase
from quorate.store.config.certificates import Authority
from support.servers.mariadb import MariaDB
from support.servers.pgbouncer import PgBouncer
from support.servers.ports import HOST
from support.servers.postgres import PASSWORD, ROLE, Postgres, role_url
from support.servers.server import Database

SESSION = "SELECT current_user::text"
Source = Callable[[Database, Path, pytest.MonkeyPatch], Any]


def query_as_recovery(source: Any, query: str) -> list[tuple[Any, ...]]:
    with closing(OwnDatabase("orders", source)) as database, database._connection() as dialect:
        return dialect.sql.execute_raw(query)


def with_driver(url: str, driver: str) -> str:
    return url.replace("://", f"+{driver}://")


@pytest.fixture(scope="module")
def secured() -> Iterator[tuple[Database, Path]]:
    """A database whose user may assume the role `owner`, and the certificate of its server."""
    with Postgres() as server:
        database = server.create_role_database()
        database.sql(f"CREATE ROLE owner ROLE {ROLE}")
        yield database, server.require_tls()


def from_url(database: Database, ca: Path, _: object) -> str:
    return f"{role_url(database)}?sslmode=verify-full&sslrootcert={ca}&options=-c%20role%3Downer"


def from_factory(database: Database, ca: Path, _: object) -> Any:
    def connect() -> Any:
        connection = psycopg.connect(role_url(database), sslmode="verify-full", sslrootcert=ca)
        connection.execute("SET ROLE owner")  # without a commit
        return connection

    return connect


def from_engine(database: Database, ca: Path, _: object) -> Any:
    def assume_role(connection: Any, _: object) -> None:
        connection.execute("SET ROLE owner")
        connection.commit()

    arguments = {"sslmode": "verify-full", "sslrootcert": str(ca)}
    engine = sa.create_engine(with_driver(role_url(database), "psycopg"), connect_args=arguments)
    sa.event.listen(engine, "connect", assume_role)
    return engine


def from_async_url(database: Database, ca: Path, _: object) -> Any:
    return create_async_engine(with_driver(from_url(database, ca, None), "psycopg"))


def from_async_psycopg(database: Database, ca: Path, _: object) -> Any:
    arguments = {"sslmode": "verify-full", "sslrootcert": ca, "options": "-c role=owner"}
    return create_async_engine(with_driver(role_url(database), "psycopg"), connect_args=arguments)


def from_asyncpg(database: Database, ca: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    monkeypatch.setenv("PGSSLROOTCERT", str(ca))
    arguments = {"ssl": "verify-full", "server_settings": {"role": "owner"}}
    return create_async_engine(with_driver(role_url(database), "asyncpg"), connect_args=arguments)


def from_system_cas(database: Database, ca: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    monkeypatch.setenv("SSL_CERT_FILE", str(ca))
    arguments = {"ssl": True, "server_settings": {"role": "owner"}}
    return create_async_engine(with_driver(role_url(database), "asyncpg"), connect_args=arguments)


def from_django(database: Database, ca: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    if not settings.configured:
        settings.configure()
        django.setup()
    alias = {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": database.name,
        "HOST": HOST,
        "PORT": database.server.port,
        "USER": ROLE,
        "PASSWORD": PASSWORD,
        "OPTIONS": {"sslmode": "verify-full", "sslrootcert": str(ca), "assume_role": "owner"},
    }
    monkeypatch.setattr("django.db.connections", ConnectionHandler({"default": alias}))
    return "default"


@pytest.mark.external
@pytest.mark.parametrize(
    "make",
    [
        from_url,
        from_factory,
        from_engine,
        from_async_url,
        from_async_psycopg,
        from_asyncpg,
        from_system_cas,
        from_django,
    ],
)
def test_recovery_has_the_role_and_verifies_the_server(
    secured: tuple[Database, Path], make: Source, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """Each source is tried with the server's certificate, and then with that of another CA."""
    database, certificate = secured
    assert query_as_recovery(make(database, certificate, monkeypatch), SESSION) == [("owner",)]
    (other := tmp_path / "other.pem").write_bytes(Authority.create("other").certificate_pem)
    with pytest.raises((psycopg.OperationalError, OperationalError), match="certificate"):
        query_as_recovery(make(database, other, monkeypatch), SESSION)


def with_token(engine: Any) -> Any:
    sa.event.listen(engine.sync_engine, "do_connect", lambda *_: None)
    return engine


@pytest.mark.parametrize(
    ("create", "named"),
    [
        (lambda url: create_async_engine(url, connect_args={"ssl": True}), "ssl"),
        (
            lambda url: create_async_engine(
                url, connect_args={"ssl": ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)}
            ),
            "ssl",
        ),
        (lambda url: create_async_engine(url, connect_args={"password": input}), "password"),
        (lambda url: create_async_engine(url, connect_args={"direct_tls": True}), "direct_tls"),
        (lambda url: create_async_engine(url, async_creator=input), "function"),
        (lambda url: with_token(create_async_engine(url)), "do_connect"),
    ],
)
def test_an_asynchronous_engine_is_rejected_if_recovery_cannot_reuse_a_setting(
    create: Callable[[str], Any], named: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """`ssl=True` is rejected only because this system has no file with its CAs."""
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "missing.pem"))
    with pytest.raises(InvalidValue, match=named) as raised:
        connector(create(f"postgresql+asyncpg://me:hunter2@{HOST}/orders"))
    assert "hunter2" not in str(raised.value)


@pytest.mark.external
def test_the_usual_asynchronous_engines_behind_a_pooler_are_accepted(postgres_server: Any) -> None:
    """These arguments tune the application's driver, and a listener may only count connections.
    PgBouncer would reject the `server_settings` if recovery passed them on as `options`."""
    tuning = {
        "asyncpg": {
            "statement_cache_size": 0,
            "prepared_statement_name_func": str,
            "command_timeout": 5,
            "timeout": 30,
            "ssl": False,
            "server_settings": {
                "application_name": "shop",
                "jit": "off",
                "statement_timeout": "5s",
            },
        },
        "psycopg": {"prepare_threshold": None, "application_name": "shop", "connect_timeout": 30},
    }
    with PgBouncer(postgres_server) as pooler:
        url = role_url(postgres_server.create_role_database(), pooler.port)
        for driver, arguments in tuning.items():
            engine = create_async_engine(
                with_driver(url, driver), connect_args=arguments, poolclass=sa.NullPool
            )
            sa.event.listen(engine.sync_engine, "connect", lambda *_: None)
            assert query_as_recovery(engine, SESSION) == [(ROLE,)]


@pytest.mark.external
def test_the_usual_options_of_mysql_are_applied(mariadb: Database) -> None:
    """The password has only digits, and must stay a string."""
    command = quote("SET @shop = 7")
    query = f"?charset=latin1&connect_timeout=30&init_command={command}&password=1234"
    sources = [
        mariadb.url() + query,
        mariadb.url("mysqldb") + query + "&read_timeout=30&ssl_disabled=True&",
        create_async_engine(mariadb.url("aiomysql") + query),
        create_async_engine(
            mariadb.url("aiomysql"),
            connect_args={
                "charset": "latin1",
                "init_command": "SET @shop = 7",
                "connect_timeout": 30.0,
                "auth_plugin": "mysql_native_password",
            },
        ),
    ]
    for source in sources:
        rows = query_as_recovery(source, "SELECT @shop, @@character_set_client")
        assert rows == [(7, "latin1")]


@pytest.mark.external
def test_a_mysql_url_verifies_what_it_asks_for(tmp_path_factory: pytest.TempPathFactory) -> None:
    """The server's certificate is valid for 127.0.0.1, but not for its other spelling, 127.1."""
    folder = tmp_path_factory.mktemp("tls")
    authority = Authority.create("trusted")
    (trusted := folder / "trusted.pem").write_bytes(authority.certificate_pem)
    (other := folder / "other.pem").write_bytes(Authority.create("other").certificate_pem)
    expected = {
        (HOST, f"ssl_ca={trusted}"): True,
        (HOST, f"ssl_ca={other}"): False,
        (HOST, f"ssl_ca={other}&ssl_check_hostname=false"): False,
        (HOST, f"ssl_ca={other}&ssl_verify_cert=true"): False,
        (HOST, f"ssl_ca={other}&ssl_verify_cert=false"): True,
        (HOST, "ssl_verify_cert=true"): False,
        (HOST, "ssl=true"): False,
        ("127.1", f"ssl_ca={trusted}"): False,
        ("127.1", f"ssl_ca={trusted}&ssl_check_hostname=false"): True,
        ("127.1", f"ssl_ca={trusted}&ssl_verify_cert=true"): True,
        ("127.1", f"ssl_ca={trusted}&ssl_verify_cert=true&ssl_verify_identity=true"): False,
    }
    with MariaDB() as server:
        url = server.create_database().url("pymysql")
        (pem := server.directory / "server.pem").write_bytes(authority.issue_replica("db", []))
        pem.chmod(0o644)
        server.settings |= {"ssl_cert": pem, "ssl_key": pem}
        server.restart()
        accepted = dict.fromkeys(expected, False)
        for host, query in expected:
            with contextlib.suppress(pymysql.OperationalError):
                source = f"{url.replace(HOST, host)}?{query}"
                [(_, cipher)] = query_as_recovery(source, "SHOW STATUS LIKE 'Ssl_cipher'")
                accepted[host, query] = bool(cipher)
    assert accepted == expected


@pytest.mark.parametrize("query", ["timeout=7", "timeout=7&uri=true&mode=rwc"])
def test_a_sqlite_url_with_options_names_the_same_file(query: str, tmp_path: Path) -> None:
    scheme = "file:" if "uri" in query else ""
    with closing(connector(f"sqlite:///{scheme}{tmp_path}/shop.db?{query}")()) as connection:
        connection.execute("CREATE TABLE orders (id INT)")
        assert connection.execute("PRAGMA busy_timeout").fetchone() == (7000,)
    assert [file.name for file in tmp_path.iterdir()] == ["shop.db"]


@pytest.mark.parametrize(
    ("url", "is_async", "named"),
    [
        ("sqlite:///shop.db?mode=ro", False, "mode"),
        ("sqlite:///shop.db?timeout=long", False, "timeout"),
        (f"mysql://me@{HOST}/orders?ssl-mode=VERIFY_CA", False, "ssl-mode"),
        (f"mysql://me@{HOST}/orders?ssl_verify_cert=ture", False, "ssl_verify_cert"),
        (f"mysql://me@{HOST}/orders?ssl_ca=ca.pem", True, "ssl_ca"),
        (f"postgresql://me@{HOST}/orders?sslmod=require", False, "sslmod"),
        (f"postgresql://me@{HOST}/orders?assume_role=owner", False, "assume_role"),
    ],
)
def test_an_option_that_cannot_be_applied_is_rejected(url: str, is_async: bool, named: str) -> None:
    with pytest.raises(InvalidValue, match=named):
        connector(url, is_async=is_async)


@pytest.mark.parametrize(
    "url",
    [
        "mysql://me:hunter/secret@host/orders",
        "mysql://me:1234/secret@host/orders",
        "mysql://me:1234#secret@host/orders",
        *(
            f"{scheme}://{rest}"
            for scheme in ("mysql", "postgresql")
            for rest in (
                "me:hunter?secret@host/orders",
                "me:1234?secret=hunter@host/orders",
                "me@host/orders?password=hunter&secret=1",
                "me@host/orders?password=hunter&secret",
            )
        ),
    ],
)
def test_no_error_quotes_a_part_of_a_password(url: str) -> None:
    """Each password has a character that should have been percent-encoded."""
    with pytest.raises(UsageError) as raised:
        connector(url)
    assert not any(part in str(raised.value) for part in ("hunter", "secret", "1234"))
