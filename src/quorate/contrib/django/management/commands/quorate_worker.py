"""`manage.py quorate_worker`: a process that runs the project's jobs."""

import logging
from argparse import ArgumentParser, ArgumentTypeError
from typing import Any

import click
from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from quorate._util.escaping import stderr_handler
from quorate.cli.units import parse_time
from quorate.contrib.django import client, coordinator
from quorate.errors import QuorateError
from quorate.recipes.jobs.shutdown import GRACE_S


class Command(BaseCommand):
    """Calls `client.run()`."""

    help = (
        "Run the jobs of all installed apps until SIGTERM or Ctrl-C. Start as many workers as you "
        "like: each job runs in one of them at a time."
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument(
            "--grace",
            type=_parse_grace,
            default=GRACE_S,
            metavar="TIME",
            help="How long running jobs may take to finish after a signal: seconds, or a duration "
            "such as 2m (default: %(default)g).",
        )

    def handle(self, *, grace: float, verbosity: int, **options: Any) -> None:
        logger = logging.getLogger("quorate")
        if verbosity > 0 and not logger.hasHandlers():  # otherwise LOGGING decides
            logger.addHandler(stderr_handler("%(asctime)s %(levelname)s %(message)s"))
            logger.setLevel(logging.INFO)
        try:
            if hasattr(settings, "QUORATE_COORDINATOR"):
                coordinator.start()
            client.run(grace=grace)
        except QuorateError as error:
            raise CommandError(error) from error


def _parse_grace(text: str) -> float:
    try:
        return parse_time(text)
    except click.BadParameter as error:
        raise ArgumentTypeError(error.message) from None
