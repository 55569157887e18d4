"""Runs the store on a log that is kept in PostgreSQL.

Read `schema` first, and then `follower`.

The database only orders the entries and provides the clock. Each process applies the entries to its
own state machine. Sessions, leases, watches and all recipes therefore use the same code as they do
in a cluster.

    Dispatcher --- link --- follower --- table --- sql_table --- connection --- schema
    (per client)            (per process, in the thread of `sharing`)           (in the database)

`follower` serves requests from a `store_copy`, with the help of `entries`, `snapshots`,
`store_clock` and `notifications`. `epochs` has the rule for a failover that loses the end of the
log, and `restarts` tells a clean restart from a failover. `admin` has the operations that the
operators' commands need. `connection` and `sql_table` import psycopg, which the extra
``quorate[postgres]`` installs, so call `require_extra` first.

The design is specified in `tests/support/specs/database_log.py`, `database_flush.py` and
`database_failover.py`, and explained in docs/design/other-stores.md.
"""

from importlib.util import find_spec

from quorate.errors import UsageError


def require_extra() -> None:
    """Check that the driver for PostgreSQL is installed.

    Raises:
        UsageError: It is missing.
    """
    if find_spec("psycopg") is None:
        raise UsageError("a store in PostgreSQL requires psycopg: pip install 'quorate[postgres]'")
