"""Keeps tables that Quorate creates on first use from stopping logical replication.

A publication of all tables, or of a schema, includes each new table. But CREATE TABLE is not
replicated. At the first row of a table that it lacks, a subscriber stops applying any change, also
those of the application's tables, and the publisher keeps its WAL until its disk is full.
"""


def publications_sql(schema: str) -> str:
    """A query for the publications that would include a new table, as one text or NULL.

    `schema` is an SQL expression for the name of the table's schema.
    """
    # The catalog of published schemas exists only since version 15, but pg_depend has them, too.
    return (
        "SELECT string_agg(pubname, ', ' ORDER BY pubname) FROM pg_publication "
        "WHERE puballtables OR oid IN ("
        "SELECT publication.refobjid FROM pg_depend publication "
        "JOIN pg_depend member USING (classid, objid) "
        "WHERE classid = to_regclass('pg_catalog.pg_publication_namespace') "
        "AND publication.refclassid = 'pg_publication'::regclass "
        "AND member.refclassid = 'pg_namespace'::regclass "
        f"AND member.refobjid = (SELECT oid FROM pg_namespace WHERE nspname = {schema}))"
    )


def explain_publications(names: str, sql: str) -> tuple[str, str]:
    """Why the tables were not created, and the remedy. `sql` says which statements create them."""
    return (
        f"Quorate's tables were not created, because the publication {names} would include them, "
        "and a subscriber that lacks them would stop replicating",
        f"first on each subscriber and then in this database, run {sql}. Then run ALTER "
        "SUBSCRIPTION ... REFRESH PUBLICATION on each subscriber",
    )
