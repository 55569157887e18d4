"""Parses the database URLs that commands accept, and keeps their passwords out of messages."""

import contextlib
import os
import re
from collections.abc import Iterable, Iterator
from typing import Annotated
from urllib.parse import unquote

from click.exceptions import Exit

from quorate._util.parameters import Option
from quorate._util.variables import check_variable
from quorate.cli.service.failures import UNAVAILABLE, fail
from quorate.errors import InvalidValue, UsageError
from quorate.sql.drivers import Dialect
from quorate.sql.sources import is_alias, source_dialect
from quorate.sql.urls import parse_sqlite_url

OUTBOX_VARIABLE = "QUORATE_OUTBOX_DATABASE"
DRIVERS = {"psycopg", "pymysql", "sqlite3", "django"}
_NAMED = re.compile(r"([\w.-]+)=(.*)", re.DOTALL)
_PASSWORD = re.compile(r"://[^:/]*:(.*)@|[?&]\w*(?:password|passwd)=([^&]*)", re.DOTALL)

NamedUrls = Annotated[
    list[str] | None,
    Option(
        "--database",
        envvar="QUORATE_DATABASES",
        metavar="NAME=URL",
        help="The URL of a database. Repeat the option for each database. Use env:VARIABLE in "
        "place of the URL to read it from the environment, which keeps the password out "
        "of the process list.",
    ),
]


def read_url(argument: str) -> str:
    """Return the URL in an argument, or in the variable that env:VARIABLE names."""
    if argument == os.environ.get(OUTBOX_VARIABLE):
        argument = _from_variable(OUTBOX_VARIABLE)
    return (
        _from_variable(argument.removeprefix("env:")) if argument.startswith("env:") else argument
    )


def _from_variable(variable: str) -> str:
    """Return the URL in a variable, without quotes or white space around it. Raises UsageError."""
    text = os.environ.get(variable, "").strip()
    if quoted := re.fullmatch(r"""(["'])(.*)\1""", text):  # a password may end with one quote
        text = quoted[2]
    if not text:
        raise InvalidValue(f"environment variable {variable} is not set; set it to a database URL")
    check_variable(variable, text)
    return text


def read_source(argument: str) -> str:
    """Return the URL or Django alias in an argument, after checking that it can name a database."""
    source = read_url(argument)
    dialect = source_dialect(source)  # rejects what is neither a URL nor an alias
    if dialect is Dialect.SQLITE and not is_alias(source):
        path, options = parse_sqlite_url(source)
        if not (options.get("uri") or os.path.exists(path)):  # connecting would create it
            raise UsageError(f"no such SQLite file: {path}")
    return source


def read_named_urls(arguments: Iterable[str] | None) -> dict[str, str]:
    """Return the URLs of the --database options by name. Errors never quote a URL."""
    urls = {}
    for argument in arguments or ():
        match = _NAMED.fullmatch(argument)
        if match is None or match[1] in urls:
            raise InvalidValue("each database must have a unique name, as in --database orders=URL")
        urls[match[1]] = read_url(match[2])
    return urls


@contextlib.contextmanager
def exit_on_database_error(urls: Iterable[str]) -> Iterator[None]:
    """Exit with a message if a driver raises an error, or cannot parse a URL."""
    try:
        yield
    except UsageError, Exit:
        raise
    except Exception as error:
        is_of_driver = type(error).__module__.partition(".")[0] in DRIVERS
        # PyMySQL raises RuntimeError if a login needs the package cryptography, and it is missing.
        is_expected = isinstance(error, ValueError | TypeError | TimeoutError | RuntimeError)
        if not (is_of_driver or is_expected):
            raise
        reason = _without_passwords(" ".join(str(error).split()), urls)
        raise Exit(fail(f"cannot use the database: {reason}", UNAVAILABLE)) from None


def _without_passwords(text: str, urls: Iterable[str]) -> str:
    """Mask the passwords of `urls` in `text`, and also each part of those passwords.

    If an unescaped @ or / makes a driver misparse a URL, its error may quote part of the password.
    """
    passwords = [match[1] or match[2] or "" for url in urls for match in _PASSWORD.finditer(url)]
    parts = {part for password in passwords for part in re.split(r"[@/?#:,&=\s]", password)}
    for secret in sorted({*parts, *map(unquote, parts)} - {""}, key=len, reverse=True):
        text = text.replace(secret, "***")
    return text
