"""`quorate schema`: the SQL that prepares a PostgreSQL database for stores."""

from __future__ import annotations

from typing import Annotated

from quorate._util import terminal
from quorate._util.parameters import Option
from quorate.service.client.postgres.schema import SCHEMA_SQL, grant_sql


def schema_command(
    grant: Annotated[
        list[str] | None,
        Option(
            metavar="ROLE",
            help="Also grant this role the permissions that programs need. Can be repeated.",
        ),
    ] = None,
    json: terminal.Json = False,
) -> None:
    """Print the SQL that creates the tables and functions of a store in PostgreSQL.

    Programs run it themselves on first use, if their role may create tables. Otherwise, pipe it to
    psql, or put it into a migration. It can be run again, and keeps the data. This command does not
    connect to any database.
    """
    sql = "\n".join(part.strip() for part in (SCHEMA_SQL, *map(grant_sql, grant or ())))
    if json:
        terminal.print_json({"sql": sql})
    else:
        print(sql)
