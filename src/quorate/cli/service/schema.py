"""`quorate schema`: the SQL that prepares a PostgreSQL database for stores."""

from typing import Annotated

from quorate._util import terminal
from quorate._util.parameters import Argument, Json, Option
from quorate.store.transports.postgres.schema import create_sql, grant_sql
from quorate.store.transports.postgres.url import DEFAULT_SCHEMA, check_name


def schema_command(
    name: Annotated[
        str, Argument(help="The name of the schema, if the URL has ?schema=NAME.")
    ] = DEFAULT_SCHEMA,
    grant: Annotated[
        list[str] | None,
        Option(
            metavar="ROLE",
            help="Also grant this role the permissions that programs need. Can be repeated.",
        ),
    ] = None,
    json: Json = False,
) -> None:
    """Print the SQL that creates the schema, tables and functions of a store in PostgreSQL.

    Programs run this SQL themselves on first use, if their role may create a schema and no
    publication would include the tables. Otherwise, pipe the output to psql, or put it into a
    migration. Running the SQL again is safe, and keeps the data. This command does not connect to
    any database.
    """
    check_name("schema", name)
    sql = "\n".join((create_sql(name), *(grant_sql(name, role) for role in grant or ())))
    if json:
        terminal.print_json({"sql": sql})
    else:
        print(sql)
