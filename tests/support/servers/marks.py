"""Cases of parametrized tests, with the marks that their database servers require."""

from collections.abc import Iterable
from typing import Any

import pytest

from support.servers.drivers import DRIVERS

MARKS = {
    "sqlite": (),
    "postgres": (pytest.mark.external,),
    "mariadb": (pytest.mark.external,),
    "mysql": (pytest.mark.external, pytest.mark.nightly),  # only `make nightly` installs it
}


def database_cases(kinds: Iterable[str]) -> list[Any]:
    """Return a case for each kind of database, such as "postgres"."""
    return [pytest.param(kind, marks=MARKS[kind]) for kind in kinds]


def driver_cases(names: Iterable[str]) -> list[Any]:
    """Return a case for each name in `DRIVERS`."""
    return [pytest.param(name, marks=MARKS[DRIVERS[name].database]) for name in names]
