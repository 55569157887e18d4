"""All scenarios, and their run on one service."""

import asyncio
import inspect
import os
import re
from pathlib import Path
from types import ModuleType

from support.servers.process import ProcessFault
from support.system.conformance.backends import Backend
from support.system.conformance.scenarios import (
    blocking,
    commands,
    databases,
    groups,
    jobs,
    keys,
    locks,
    namespaces,
    objects,
    tentative,
    watches,
    whole_store,
)
from support.system.conformance.stage import Scenario, perform


def scenarios_of(*modules: ModuleType) -> list[Scenario]:
    return [
        function
        for module in modules
        for name, function in inspect.getmembers(module, inspect.iscoroutinefunction)
        if function.__module__ == module.__name__
        and not name.startswith("_")
        and re.search(os.environ.get("QUORATE_SCENARIO", ""), name)
    ]


def run_suite(backend: Backend, fault: ProcessFault | None, directory: Path) -> None:
    """Run the scenarios through one fault, and then those that need the whole store."""
    together = scenarios_of(
        keys,
        watches,
        locks,
        jobs,
        databases,
        blocking,
        commands,
        namespaces,
        objects,
        groups,
        tentative,
    )
    afterwards = scenarios_of(whole_store)
    assert together or afterwards
    asyncio.run(perform(together, backend, fault, directory))
    asyncio.run(perform(afterwards, backend, None, directory))
