"""The SQL that makes each start of the server an epoch change, and recognizes a clean restart.

A base backup starts like a crashed server, and a copy of a stopped server's disk starts like the
original. Both are on the original's timeline, and may lack the end of the log. So a head is intact
only in the run of the server that has written it.

The functions in `schema` also accept a later run, if the head's `timeline` is the server's. They
cannot be replaced: the application's role need not own them, and earlier releases call them, too.
Instead, a process *marks* the head, by storing the name of the server's run in that column. No
timeline equals such a name, so the programs of every release then notice the next start.

The name consists of the timeline, and of the time at which the statistics of the archiver were
reset. The server keeps its statistics only across a clean shutdown. If they are reset for another
reason, or the role may not read them, the next clean restart merely counts as a failover.
"""

from quorate.store.transports.postgres.table import Append

_UNKNOWN = "'run unknown'"
_NAME_RUN = """
    BEGIN
        SELECT 'run ' || {schema}.quorate_timeline() || '/'
            || (date_part('epoch', stats_reset) * 1000000)::bigint
        INTO run FROM pg_stat_archiver;
    EXCEPTION WHEN insufficient_privilege THEN
    END
"""
# A row that another transaction has copied must not be updated, which would make it look intact.
_OWN_HEAD = "store = '{store}' AND xmin::text::bigint = txid % 4294967296"
_UNMARKED = f"{_OWN_HEAD} AND coalesce(timeline, '') NOT LIKE 'run %'"
_MARK = f"""DO $$ DECLARE run text; BEGIN
    IF EXISTS (SELECT FROM {{schema}}.quorate_head WHERE {_UNMARKED}) THEN
        {_NAME_RUN};
        PERFORM set_config('synchronous_commit', 'off', true);
        UPDATE {{schema}}.quorate_head SET txid = txid_current(), timeline = coalesce(
            CASE WHEN instance = {{schema}}.quorate_instance() THEN run END, {_UNKNOWN}
        ) WHERE {_UNMARKED};
    END IF;
END $$"""
_FIND_RESTARTED = f"""
    {_NAME_RUN};
    SELECT * INTO head FROM {{schema}}.quorate_head
    WHERE {_OWN_HEAD} AND timeline = run AND instance <> {{schema}}.quorate_instance()
"""
_CHECK = f"""DO $$ DECLARE run text; head record; BEGIN
    {_FIND_RESTARTED};
    PERFORM set_config('quorate.is_restarted', FOUND::text, true);
END $$;SELECT current_setting('quorate.is_restarted')"""
# The values are settings, so that pg_stat_statements sees the same block after each restart.
_RESUME = f"""SELECT set_config('quorate.entry', '{{entry}}', true),
    set_config('quorate.epoch', '{{epoch}}', true), set_config('quorate.next', '{{next}}', true);
DO $$ DECLARE run text; head record; BEGIN
    {_FIND_RESTARTED};
    IF NOT FOUND THEN
        RETURN;
    ELSIF {{schema}}.quorate_append(
        head.store, {{format}}, current_setting('quorate.epoch')::bigint,
        decode(current_setting('quorate.entry'), 'hex'), current_setting('quorate.next')::bigint,
        NULL, NULL, NULL, ARRAY[]::text[]
    ) > 0 THEN
        UPDATE {{schema}}.quorate_head SET timeline = run, grace_until_ms = head.grace_until_ms
        WHERE store = head.store;
    END IF;
END $$"""


def mark_sql(schema: str, store: str) -> str:
    """Return the statement that marks a head, unless it has a mark. `schema` must be quoted.

    If the server has started since an unmarked head was written, that counts as a failover.
    The commit does not wait, because the next flush covers it before any later entry is read.
    """
    return _MARK.format(schema=schema, store=store)


def check_sql(schema: str, store: str) -> str:
    """Return statements that select 'true' if only clean restarts have happened to a head."""
    return _CHECK.format(schema=schema, store=store)


def resume_sql(schema: str, store: str, format: int, change: Append) -> str:
    """Return statements that append an epoch change without a grace period, if `check_sql` holds.

    A grace period that an earlier failover has begun continues.
    """
    values = {"entry": change.entry.hex(), "epoch": change.epoch, "next": change.new_epoch}
    return _RESUME.format(schema=schema, store=store, format=format, **values)
