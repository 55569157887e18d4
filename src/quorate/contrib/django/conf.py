"""The settings `QUORATE` and `QUORATE_COORDINATOR`: arguments, with upper-case names."""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, TypeVar

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

from quorate.errors import UsageError
from quorate.service.client.sync_client import Client

if TYPE_CHECKING:
    from quorate.service.sql.two_phase.coordinator import Coordinator

T = TypeVar("T")


def create_client() -> Client:
    """Return the client that the settings describe. Raises ImproperlyConfigured."""
    return _create("QUORATE", Client, '{"ENDPOINTS": "./.quorate"}')


def create_coordinator(client: Client) -> Coordinator:
    """Return the coordinator that the settings describe. Raises ImproperlyConfigured."""
    from django.db import connections

    from quorate.service.sql.two_phase.coordinator import Coordinator

    @functools.wraps(functools.partial(Coordinator, client))
    def create(databases: list[str] | None = None, **options: Any) -> Coordinator:
        if databases is None:
            databases = [each.alias for each in connections.all() if each.vendor != "sqlite"]
        if unknown := set(databases) - set(connections):
            raise UsageError(f"DATABASES has no alias {min(unknown)!r}")
        sources = {alias: functools.partial(_connect, alias) for alias in databases}
        return Coordinator(client, sources, **options)

    return _create("QUORATE_COORDINATOR", create, '{"DATABASES": ["default", "ledger"]}')


def _connect(alias: str) -> Any:
    """A connection of the driver, from outside of Django's pool."""
    from django.db import connections

    database = connections.create_connection(alias)
    options = {**database.settings_dict["OPTIONS"]}
    options.pop("pool", None)
    database.settings_dict = {**database.settings_dict, "OPTIONS": options}
    return database.get_new_connection(database.get_connection_params())


def _create(setting: str, create: Callable[..., T], example: str) -> T:
    options = getattr(settings, setting, {})
    if not isinstance(options, Mapping):
        raise ImproperlyConfigured(f"the setting {setting} must be a dict, such as {example}")
    known = [name.upper() for name in inspect.signature(create).parameters]
    for key in options:
        if key not in known:
            raise ImproperlyConfigured(
                f"the setting {setting} has the unknown key {key!r}; use {', '.join(known)}"
            )
    try:
        return create(**{key.lower(): value for key, value in options.items()})
    except (UsageError, TypeError, ValueError) as error:
        raise ImproperlyConfigured(f"the setting {setting} is invalid: {error}") from error
