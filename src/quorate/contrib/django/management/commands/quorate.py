"""`manage.py quorate`: the `quorate` command, with the project's store and namespace."""

import argparse
import os
import sys
from typing import Any

from django.core.management.base import BaseCommand
from django.db import connection

from quorate import cli
from quorate.contrib.django.conf import export_settings
from quorate.sql.drivers import DIALECT_NAMES


class Command(BaseCommand):
    """Runs a command line of `quorate`, and exits with its exit code."""

    help = (
        "Run a quorate command with the store and the namespace of the setting QUORATE, as in "
        "`manage.py quorate jobs trigger nightly`. Without a command, list the commands."
    )
    # The checks import the views. One of them may fail on the very key that is to be corrected.
    requires_system_checks = ()

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("command", nargs=argparse.REMAINDER, help="A command and its options.")

    def handle(self, *, command: list[str], **options: Any) -> None:
        export_settings()
        if connection.vendor in DIALECT_NAMES:
            os.environ.setdefault("QUORATE_OUTBOX_DATABASE", "default")
        if code := cli.run(command):
            sys.exit(code)
