"""`quorate schema`: the SQL that prepares a database for a store, a fence or an outbox."""

from typing import Annotated, Literal

from quorate._util import terminal
from quorate._util.parameters import Argument, Json, Option
from quorate.errors import InvalidValue
from quorate.store.transports.postgres.schema import create_sql, grant_sql
from quorate.store.transports.postgres.url import DEFAULT_SCHEMA, check_name
lazy from quorate.sql.drivers import DIALECT_NAMES
lazy from quorate.sql.table_scripts import script


def schema_command(
    name: Annotated[
        str, Argument(help="The name of the store's schema, if the URL has ?schema=NAME.")
    ] = DEFAULT_SCHEMA,
    grant: Annotated[
        list[str] | None,
        Option(
            metavar="ROLE",
            help="Also grant this role the permissions that programs need. Can be repeated.",
        ),
    ] = None,
    tables: Annotated[
        list[Literal["fence", "outbox", "inbox"]] | None,
        Option(help="Print the tables of this feature instead of a store's. Can be repeated."),
    ] = None,
    dialect: Annotated[
        Literal["postgresql", "mysql", "mariadb", "sqlite"],
        Option(help="The kind of database for --tables."),
    ] = "postgresql",
    json: Json = False,
) -> None:
    """Print the SQL that creates the schema, tables and functions of a store in PostgreSQL.

    Programs run this SQL themselves on first use, if their role may create a schema and no
    publication would include the tables. Otherwise, pipe the output to psql, or put it into a
    migration. Running the SQL again is safe, and keeps the data. This command does not connect to
    any database.

    With --tables, it prints what create_fence, create_outbox or create_inbox would create. Those
    tables go into the current schema of the session that runs the SQL.
    """
    if tables and name != DEFAULT_SCHEMA:
        raise InvalidValue(
            f"--tables takes no schema, got {name}; set the search_path when you run the SQL"
        )
    if tables:
        sql = script(tables, DIALECT_NAMES[dialect], grant or ())
    elif dialect == "postgresql":
        check_name("schema", name)
        sql = "\n".join((create_sql(name), *(grant_sql(name, role) for role in grant or ())))
    else:
        raise InvalidValue(f"a store must be in PostgreSQL, got {dialect}; add --tables")
    if json:
        terminal.print_json({"sql": sql})
    else:
        print(sql)
