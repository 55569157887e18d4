"""The SQL that notices each start of the server, and recognizes a clean restart.

A base backup starts like a crashed server, and a copy of a stopped server's disk starts like the
original. Both are on the original's timeline, and may lack the end of the log. So a head is intact
only in the run of the server that has written it.

The functions in `schema` also accept a later run, if the head's `timeline` is the server's. They
cannot be replaced: the application's role need not own them, and earlier releases call them, too.
Instead, a process *marks* the head, by storing a text in that column which is no timeline. The
programs of every release then notice the next start.

The mark then gets a *name*: the timeline, and the time at which the statistics of the archiver were
reset. The server discards its statistics after a crash, and when it starts from a backup. If they
are reset for another reason, or cannot be read, the next clean restart merely counts as a failover.

These are plain statements, because a role may be denied the use of DO.
"""

from quorate.store.api.store_format import FORMAT
from quorate.store.transports.postgres.table import Append

STATISTICS_TIMEOUT_MS = 2_500
"""Before version 15, the statistics come from a collector, for which a query may wait for 10 s.
That would exceed `connection.SILENCE_S` at each attempt, and so keep the store from opening."""

RUN = "timestamptz_send(pg_postmaster_start_time())"
"""Bytes that identify the run of the server. The server plans this expression for each request,
and `date_part` with arithmetic would take several times as long."""

_UNNAMED = "'run unknown'"
_KEPT_COLUMNS = {
    "timeline": "text",
    "previous_epoch": "bigint",
    "epoch_slot": "bigint",
    "grace_until_ms": "bigint",
}


class RestartSql:
    """The statements for one store.

    Args:
        schema: The quoted name of the schema.
        store: The name of the store.

    Attributes:
        marking: A WITH clause that marks an unmarked head. If the server has started since that
            head was written, the start counts as a failover.
        marked_epoch: For a query with that clause, the head's epoch if it had a mark already.
        naming: Statements that give the mark its present name. They may be denied, or time out.
        check: Statements that select the server's instance if only clean restarts have happened to
            the head, and otherwise nothing. They may fail like `naming`.
    """

    def __init__(self, schema: str, store: str) -> None:
        self._schema = schema
        self._store = store
        self._head = head = f"{schema}.quorate_head"
        self._instance = instance = f"{schema}.quorate_instance()"
        # A row that another transaction has copied must not be updated, or it would look intact.
        self._own = own = f"store = '{store}' AND xmin::text::bigint = txid % 4294967296"
        is_marked = "coalesce(timeline, '') LIKE 'run %'"
        name = (
            f"(SELECT 'run ' || {schema}.quorate_timeline() || '/' "
            "|| (date_part('epoch', stats_reset) * 1000000)::bigint FROM pg_stat_archiver)"
        )
        # The commit does not wait for a standby, which may be down. The next flush does, before any
        # later entry is read.
        update = f"UPDATE {head} SET txid = txid_current(), timeline ="
        locally = "RETURNING set_config('synchronous_commit', 'local', true)"
        timeout = f"SET LOCAL statement_timeout = {STATISTICS_TIMEOUT_MS};"
        self.marking = (
            f"WITH marked AS ({update} {_UNNAMED} WHERE {own} AND NOT {is_marked} {locally}) "
        )
        self.marked_epoch = f"(SELECT epoch FROM {head} WHERE store = '{store}' AND {is_marked})"
        self.naming = (
            f"{timeout}{update} {name} "
            f"WHERE {own} AND instance = {instance} AND timeline <> {name} {locally}"
        )
        # A standby that was made from the files of a stopped primary keeps that primary's
        # statistics. It may lack any number of entries when it is started without a promotion.
        self.check = (
            f"{timeout}SELECT {instance} FROM {head} WHERE {own} AND instance <> {instance} "
            f"AND pg_last_wal_replay_lsn() IS NULL AND timeline = {name}"
        )

    def resumption(self, append: Append, chain: int, instance: str, run: bytes) -> str:
        """Return the statements of `LogTable.resume`, for the `instance` that `check` selected."""
        # Only an epoch change can be appended to a head that is not intact. So the entry is sent as
        # a change to the present epoch, and the columns which that overwrites are put back.
        saved = ", ".join(f"set_config('quorate.{it}', {it}::text, true)" for it in _KEPT_COLUMNS)
        restored = ", ".join(
            f"{column} = current_setting('quorate.{column}')::{kind}"
            for column, kind in _KEPT_COLUMNS.items()
        )
        now_max_ms = "NULL" if append.now_max_ms is None else f"'{append.now_max_ms}'"
        # The entry's id comes from the clock of `run`. A pooler may since have moved to a copy of
        # the stopped server, which would then repeat the tokens of its original.
        # The lock comes first, so that of several processes only one finds the former instance.
        return (
            f"SELECT {self._schema}.quorate_lock('{self._store}', 'append');"
            f"SELECT {saved}, {self._schema}.quorate_append(store, {FORMAT}, epoch, "
            f"decode('{append.entry.hex()}', 'hex'), epoch, NULL, NULL, {now_max_ms}, '{{}}') "
            f"FROM {self._head} WHERE {self._own} AND chain = '{chain}' "
            f"AND {RUN} = decode('{run.hex()}', 'hex') "
            f"AND instance <> '{instance}' AND {self._instance} = '{instance}';"
            f"UPDATE {self._head} SET {restored} "
            f"WHERE {self._own} AND txid = txid_current_if_assigned()"
        )
