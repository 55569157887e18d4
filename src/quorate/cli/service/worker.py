"""`quorate worker`: runs the singletons and scheduled jobs of a module."""

import asyncio
import logging
import os
import sys
from typing import Annotated, Literal

from quorate._util.escaping import stderr_handler
from quorate._util.parameters import Argument, Option
from quorate.cli.service.failures import UNAVAILABLE, fail
from quorate.cli.service.user_modules import import_target
from quorate.cli.units import time_option
from quorate.client.async_client import AsyncClient, scheduler_of
from quorate.client.blocking.client import Client, async_client_of
from quorate.errors import UsageError
from quorate.recipes.jobs.shutdown import GRACE_S
from quorate.store.api.errors import ServiceError
from quorate.store.transports.namespaces import NAMESPACE_VARIABLE, checked_namespace

LOG_FORMAT = "%(asctime)s %(levelname)s %(name)s: %(message)s"
IN_DJANGO = "in a Django project, run `python manage.py quorate_worker`, which sets Django up"
EXAMPLE = "for `client = quorate.Client()` in app.py, use app:client"


def worker_command(
    target: Annotated[
        str, Argument(metavar="MODULE:CLIENT", help="The client that defines the jobs.")
    ],
    namespace: Annotated[
        str | None,
        Option(metavar="NAME", help="Set $QUORATE_NAMESPACE before importing the module."),
    ] = None,
    grace: Annotated[
        float, time_option("How long running jobs may take to finish after a signal.")
    ] = GRACE_S,
    log_level: Annotated[
        Literal["debug", "info", "warning", "error"], Option(help="The minimum log level.")
    ] = "info",
) -> int:
    """Run the singletons and scheduled jobs of a Client or AsyncClient, until SIGTERM or Ctrl-C.

    The command looks for the module in the current directory first. The module's client determines
    which store is used. You can start any number of workers: each job runs in one of them at a
    time.

    Job starts, completions and failures are logged to stderr, unless the module configures logging.
    """
    if namespace:
        os.environ[NAMESPACE_VARIABLE] = checked_namespace(namespace, "--namespace")
    client = _import_client(target)
    if namespace not in (None, client.namespace):
        raise UsageError(
            f"--namespace {namespace!r} conflicts with the namespace {client.namespace!r} of "
            f"{target}; remove one of the two settings"
        )

    if scheduler_of(async_client_of(client)).is_empty:
        raise UsageError(
            f"no jobs found in {target}; register one with its singleton(), cron() or every() "
            "decorator, or specify the module that does"
        )

    logging.basicConfig(level=log_level.upper(), handlers=[stderr_handler(LOG_FORMAT)])
    try:
        if isinstance(client, Client):
            with client:
                client.run(grace=grace)
        else:
            asyncio.run(_run(client, grace))
    except UsageError:
        raise
    except ServiceError as error:
        return fail(str(error), UNAVAILABLE)
    return 0


async def _run(client: AsyncClient, grace_s: float) -> None:
    async with client:
        await client.run(grace=grace_s)


def _import_client(target: str) -> Client | AsyncClient:
    """Import and return the client that MODULE:NAME refers to. Raises UsageError."""
    module, name = import_target(
        target, metavar="MODULE:CLIENT", example=EXAMPLE, django_advice=IN_DJANGO
    )
    clients = {
        attribute: value
        for attribute, value in vars(module).items()
        if issubclass(type(value), Client | AsyncClient)  # isinstance would evaluate lazy proxies
    }
    if not clients and "quorate.contrib.django" in sys.modules:
        raise UsageError(IN_DJANGO)
    if name not in clients:
        found = " or ".join(f"{module.__name__}:{attribute}" for attribute in clients)
        advice = f"try {found}" if found else "create one at the top level of the module"
        raise UsageError(f"{target} must be a quorate.Client or AsyncClient; {advice}")
    client: Client | AsyncClient = clients[name]
    return client
