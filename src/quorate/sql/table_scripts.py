"""The SQL with which an administrator creates the tables of the fence, the outbox and the inbox."""

from collections.abc import Iterable, Sequence

from quorate.errors import InvalidValue
from quorate.sql import fence
from quorate.sql.connection import MYSQL_TABLE_OPTIONS
from quorate.sql.drivers import Dialect
from quorate.sql.outbox import schema

TABLES = {
    "fence": (fence.TABLE,),
    "outbox": (fence.TABLE, schema.MESSAGES, schema.KEYS, schema.SCHEDULED),
    "inbox": (schema.INBOX,),
}
"""The tables that each feature needs."""


def script(features: Iterable[str], dialect: Dialect, roles: Sequence[str]) -> str:
    """Return the statements that create the tables of some features, and grant them to roles."""
    if roles and dialect is Dialect.SQLITE:
        raise InvalidValue("SQLite has no roles; leave out --grant")
    statements = []
    for table in dict.fromkeys(table for feature in features for table in TABLES[feature]):
        is_fence = table == fence.TABLE
        create = fence.CREATE_TABLE if is_fence else schema.create_table_sql(dialect, table)
        statements.append(create + (MYSQL_TABLE_OPTIONS if dialect is Dialect.MYSQL else ""))
        if table == schema.MESSAGES and dialect is not Dialect.MYSQL:
            statements.append(schema.CREATE_KEY_INDEX)
        # Only in MySQL does the fence delete rows, which are the marks of `former_holders`.
        may_delete = not is_fence or dialect is Dialect.MYSQL
        privileges = "SELECT, INSERT, UPDATE" + (", DELETE" if may_delete else "")
        statements += [f"GRANT {privileges} ON {table} TO {_grantee(dialect, it)}" for it in roles]
    return "\n".join(f"{statement};" for statement in statements)


def _grantee(dialect: Dialect, role: str) -> str:
    """Quote a role. In MySQL, it may have a host, as in shop@localhost."""
    if dialect is Dialect.POSTGRESQL:
        return '"' + role.replace('"', '""') + '"'
    return "@".join(f"`{part.replace('`', '``')}`" for part in role.rsplit("@", 1))
