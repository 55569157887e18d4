"""Reads the settings `QUORATE` and `QUORATE_COORDINATOR`: constructor arguments, in upper case."""

import contextlib
import difflib
import functools
import os
import re
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import connections

from quorate._util.introspection import signature_of
from quorate.client.async_client import core_of
from quorate.client.blocking.client import Client, async_client_of, loop_of
from quorate.contrib.django.database_url import url_of_alias
from quorate.errors import InvalidValue, UsageError
from quorate.recipes.keys.core import TEST_STORE_VARIABLE
from quorate.store.config.default_folder import check_default_folder
from quorate.store.config.location import default_location, locate
from quorate.store.transports.namespaces import NAMESPACE_VARIABLE
lazy from quorate.sql.two_phase.coordinator import Coordinator

_GUESSED_STORE_SETTING = re.compile(
    r"QUORATE_(\w+_)?(UR[LI]|DSN|STORE|ENDPOINT|HOST|SERVER|CONNECTION(_STRING)?|LOCATION|DB)S?"
)


def create_client() -> Client:
    """Return the client that the settings describe. Raises ImproperlyConfigured."""

    def create(
        endpoints: Any = None, database: Any = None, schema: Any = None, **options: Any
    ) -> Client:
        return Client(_store(endpoints, database, schema), **options)

    known = ["database", "schema", *signature_of(Client).parameters]
    return _create("QUORATE", create, known, '{"DATABASE": "default"}')


def reconfigure(client: Client) -> None:
    """Close a client, and let it continue with the present settings. It keeps its jobs."""
    wanted = core_of(async_client_of(create_client()))
    client.close()
    core_of(async_client_of(client)).adopt_settings(wanted)
    loop_of(client).reopen()


def _store(endpoints: Any, database: Any, schema: Any) -> Any:
    """Return the client's `endpoints`, given the keys ENDPOINTS, DATABASE and SCHEMA."""
    if database is None:
        if schema is not None:
            raise InvalidValue("SCHEMA requires DATABASE; in a URL, write ?schema=NAME instead")
        return _within_project(endpoints)
    if endpoints is not None:
        raise InvalidValue("ENDPOINTS and DATABASE both name the store; remove one of them")
    # Tests use a temporary store, and their settings often replace the database with SQLite.
    return None if TEST_STORE_VARIABLE in os.environ else url_of_alias(database, schema)


def _within_project(endpoints: Any) -> Any:
    """Let a relative path begin at BASE_DIR, unless it is the value of $QUORATE."""
    # Otherwise a command that cron starts in the home directory would get a store of its own.
    base_dir = getattr(settings, "BASE_DIR", None)
    is_single = isinstance(endpoints, str | os.PathLike)
    if base_dir is None or not is_single or endpoints == os.environ.get("QUORATE"):
        return endpoints
    try:
        here, there = locate(endpoints), locate(endpoints, os.fspath(base_dir))
    except UsageError:  # a URL, or a mistake that the client explains
        return endpoints
    if not (isinstance(here, str) and isinstance(there, str)) or here == there:
        return endpoints
    if os.path.exists(here) and os.path.realpath(here) != os.path.realpath(there):
        raise InvalidValue(
            f"ENDPOINTS is a relative path, which may mean {there} in BASE_DIR, or {here} in the "
            "working directory; write the full path"
        )
    return there


def store_is_in_database() -> bool:
    """Whether the settings name a database alias as the store."""
    options = getattr(settings, "QUORATE", {})
    return isinstance(options, Mapping) and options.get("DATABASE") is not None


def reject_other_store(default_folder: Path) -> None:
    """Raise UsageError if the settings name a store, but a client would use the default folder."""
    # The folder is private to each machine, so all machines would get the same lock at once.
    options = getattr(settings, "QUORATE", {})
    options = options if isinstance(options, Mapping) else {}
    endpoints = _within_project(options.get("ENDPOINTS"))
    if isinstance(endpoints, str | os.PathLike) and default_folder == Path(endpoints).absolute():
        return
    if endpoints is not None or store_is_in_database():
        raise UsageError(
            "this client does not read settings.QUORATE, and would use a store of its own; write "
            "`from quorate.contrib.django import client`. If you want a second store, pass "
            f"{str(default_folder)!r} to the client"
        )
    # On a developer's machine, the variable is unset on purpose.
    if not settings.DEBUG and (keys := options.keys() & {"ENDPOINTS", "DATABASE"}):
        raise UsageError(
            f'settings.QUORATE["{max(keys)}"] is None, perhaps because an environment variable is '
            f"not set; name the store, or remove the key to use the folder {default_folder}"
        )
    for name in filter(_GUESSED_STORE_SETTING.fullmatch, dir(settings)):
        if getattr(settings, name):
            raise UsageError(
                f'settings.{name} has no effect; write QUORATE = {{"ENDPOINTS": {name}}}'
            )


def export_settings() -> None:
    """Put the project's store and namespace into the environment variables that commands read."""
    options = getattr(settings, "QUORATE", {})
    endpoints = _store(options.get("ENDPOINTS"), options.get("DATABASE"), options.get("SCHEMA"))
    if callable(endpoints):
        endpoints = endpoints()
    elif endpoints is None and hasattr(settings, "BASE_DIR"):
        with contextlib.suppress(UsageError):  # a command that needs the store raises this again
            check_default_folder()
            endpoints = default_location()
    namespace = options.get("NAMESPACE")
    if isinstance(endpoints, str | os.PathLike):
        os.environ["QUORATE"] = os.fspath(endpoints)
    elif endpoints is not None:
        os.environ["QUORATE"] = ",".join(endpoints)
    if namespace:
        os.environ[NAMESPACE_VARIABLE] = namespace
    elif namespace is not None:
        os.environ.pop(NAMESPACE_VARIABLE, None)


def create_coordinator(client: Client) -> Coordinator:
    """Return the coordinator that the settings describe. Raises ImproperlyConfigured."""

    @functools.wraps(functools.partial(Coordinator, client))
    def create(databases: list[str] | None = None, **options: Any) -> Coordinator:
        if databases is None:
            databases = [
                connection.alias
                for connection in connections.all()
                if connection.vendor != "sqlite"
            ]
        if unknown := set(databases) - set(connections):
            raise InvalidValue(f"alias {min(unknown)!r} is not in Django's DATABASES setting")
        return Coordinator(client, {alias: alias for alias in databases}, **options)

    known = signature_of(create).parameters
    return _create("QUORATE_COORDINATOR", create, known, '{"DATABASES": ["default", "ledger"]}')


def _create[T](setting: str, create: Callable[..., T], arguments: Iterable[str], example: str) -> T:
    options = getattr(settings, setting, {})
    if not isinstance(options, Mapping):
        raise ImproperlyConfigured(
            f"settings.{setting} must be a dict such as {example}, got {type(options).__name__}"
        )
    known = [name.upper() for name in arguments]
    for key in options:
        if key not in known:
            raise ImproperlyConfigured(
                f"settings.{setting} has an unknown key {key!r}; valid keys are {', '.join(known)}"
            )
    # Django accepts any setting. If QUORATE_NAMESPACE = "staging" were ignored, the workers of
    # staging would join the jobs and locks of production.
    for key in known:
        if key not in options and hasattr(settings, f"{setting}_{key}"):
            raise ImproperlyConfigured(
                f'settings.{setting}_{key} has no effect; write {setting} = {{"{key}": ...}}'
            )
    for name in () if hasattr(settings, setting) else _names_like(setting):
        if isinstance(value := getattr(settings, name), Mapping) and value.keys() & known:
            raise ImproperlyConfigured(f"settings.{name} has no effect; rename it to {setting}")
    try:
        return create(**{key.lower(): value for key, value in options.items()})
    except (UsageError, TypeError, ValueError) as error:
        if not hasattr(settings, setting):  # so the bad value is from the environment
            raise ImproperlyConfigured(str(error)) from error
        raise ImproperlyConfigured(f"settings.{setting} is invalid: {error}") from error


def _names_like(setting: str) -> list[str]:
    """Return the names of the settings that may be misspellings of this one."""
    names = [name for name in dir(settings) if name != "QUORATE"]
    longer = [name for name in names if name.startswith(setting)]
    return longer + difflib.get_close_matches(setting, names, cutoff=0.8)
