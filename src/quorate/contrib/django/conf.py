"""The setting `QUORATE`: the arguments of `Client`, with upper-case names."""

from __future__ import annotations

import inspect
from collections.abc import Mapping

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

from quorate.errors import UsageError
from quorate.service.client.sync_client import Client


def create_client() -> Client:
    """Return the client that the settings describe. Raises ImproperlyConfigured."""
    options = getattr(settings, "QUORATE", {})
    if not isinstance(options, Mapping):
        raise ImproperlyConfigured(
            'the setting QUORATE must be a dict, such as {"ENDPOINTS": "./.quorate"}'
        )
    known = [name.upper() for name in inspect.signature(Client).parameters]
    for key in options:
        if key not in known:
            raise ImproperlyConfigured(
                f"the setting QUORATE has the unknown key {key!r}; use {', '.join(known)}"
            )
    try:
        return Client(**{key.lower(): value for key, value in options.items()})
    except (UsageError, TypeError, ValueError) as error:
        raise ImproperlyConfigured(f"the setting QUORATE is invalid: {error}") from error
