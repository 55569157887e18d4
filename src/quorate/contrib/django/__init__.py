"""The Django app. Add `"quorate.contrib.django"` to `INSTALLED_APPS`.

The app provides `client` and `coordinator`, and imports the `jobs` module of each installed app. It
adds a migration for Quorate's tables, pages in Django's admin, and the commands `manage.py
quorate_worker` and `manage.py quorate`. The app also gives each test of `manage.py test` an empty
store.
"""

from typing import NoReturn

from django.utils.functional import SimpleLazyObject

from quorate.client.blocking.client import Client
from quorate.contrib.django.conf import create_client, create_coordinator
from quorate.errors import UsageError
lazy from quorate.sql.two_phase.coordinator import Coordinator

__all__ = ["client", "coordinator"]


class _Shared(SimpleLazyObject):
    """An object that is created on first use, and that all threads of the process share."""

    def __enter__(self, *_: object) -> NoReturn:
        raise UsageError(
            "the client and the coordinator of quorate.contrib.django are shared by the whole "
            "process, and a `with` block would close them; use them without one"
        )

    __exit__ = __aenter__ = __aexit__ = __enter__


client: Client = _Shared(create_client)
"""The project's client, configured by the `QUORATE` setting. It connects on first use."""

coordinator: Coordinator = _Shared(lambda: create_coordinator(client))
"""The coordinator of the project's databases, configured by the `QUORATE_COORDINATOR` setting.
Recovery starts on first use."""
