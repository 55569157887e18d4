"""Runs tests/platforms under Wine, with a PostgreSQL server on Linux: `make nightly PART=windows`.

The arguments are passed to pytest, and name the tests.
"""

import os
import subprocess
import sys

from support.paths import ROOT
from support.servers.postgres import Postgres, role_url

PYTEST = ("bash", "scripts/wine", "python", "-m", "pytest", "--confcutdir", "tests/platforms")
OPTIONS = ("--verbose", "-raP", "--show-capture=stdout", "-o", "faulthandler_timeout=2700")


def main() -> int:
    with Postgres() as server:
        url = role_url(server.create_role_database())
        environment = os.environ | {"QUORATE_TEST_POSTGRES_URL": url}
        return subprocess.call([*PYTEST, *OPTIONS, *sys.argv[1:]], cwd=ROOT, env=environment)


if __name__ == "__main__":
    sys.exit(main())
