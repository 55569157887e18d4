"""The tables and functions that hold the stores of one database.

The statements are functions because the server caches their plans. Prepared statements would do
that too, but they belong to a session, which a pooler in transaction mode does not preserve.
`table.LogTable` describes what the functions do.
"""

from __future__ import annotations

TABLES = "quorate_head", "quorate_log", "quorate_snapshot"
PRIVILEGES = "SELECT", "INSERT", "UPDATE", "DELETE"
"""What a role needs on each table. TRUNCATE is optional: see `quorate_reclaim`."""

SCHEMA_SQL = """\
-- One row for each store. Locking the row orders the store's entries.
CREATE TABLE IF NOT EXISTS quorate_head (
    store text PRIMARY KEY,
    format integer NOT NULL,
    grace_ms bigint NOT NULL,
    -- The latest entry.
    slot bigint NOT NULL DEFAULT 0,
    chain bigint NOT NULL,
    log_bytes bigint NOT NULL DEFAULT 0,
    now_ms bigint NOT NULL,
    clock_ms bigint NOT NULL,
    -- Where this row was last written.
    txid bigint NOT NULL,
    instance text NOT NULL,
    timeline text,
    -- The latest break: a failover or restore that may have lost entries.
    epoch bigint NOT NULL,
    previous_epoch bigint NOT NULL DEFAULT 0,
    break_slot bigint NOT NULL DEFAULT 0,
    grace_until_ms bigint NOT NULL DEFAULT 0,
    -- The latest snapshot.
    snapshot_slot bigint NOT NULL DEFAULT 0,
    snapshot_writer bigint NOT NULL,
    snapshot_parts integer NOT NULL,
    snapshot_log_bytes bigint NOT NULL DEFAULT 0
);

CREATE TABLE IF NOT EXISTS quorate_log (
    store text,
    slot bigint,
    chain bigint NOT NULL,
    log_bytes bigint NOT NULL,
    now_ms bigint NOT NULL,
    entry bytea NOT NULL,
    PRIMARY KEY (store, slot)
);

CREATE TABLE IF NOT EXISTS quorate_snapshot (
    store text,
    slot bigint,
    writer bigint,
    part integer,
    data bytea NOT NULL,
    PRIMARY KEY (store, slot, writer, part)
);

CREATE OR REPLACE FUNCTION quorate_clock() RETURNS bigint LANGUAGE sql AS $$
    SELECT (date_part('epoch', clock_timestamp()) * 1000)::bigint
$$;

-- Identifies this database in this run of this server. Each request calls it, so it runs no query:
-- the folder of any catalog is named after the OID of its database.
CREATE OR REPLACE FUNCTION quorate_instance() RETURNS text LANGUAGE sql STABLE AS $$
    SELECT (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint::text || '/'
        || rtrim(pg_relation_filepath('pg_catalog.pg_am'), '0123456789')
$$;

-- Identifies this database across restarts, but not across the promotion of a standby.
-- NULL if the server denies that information: then each restart counts as a failover.
CREATE OR REPLACE FUNCTION quorate_timeline() RETURNS text LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN (SELECT system_identifier FROM pg_control_system()) || '/'
        || left(pg_walfile_name(pg_current_wal_lsn()), 8) || '/'
        || (SELECT oid FROM pg_database WHERE datname = current_database());
EXCEPTION WHEN OTHERS THEN
    RETURN NULL;
END $$;

-- Whether a head row is where it was written. A row that pg_restore or logical replication has
-- copied was inserted by another transaction than the one that it names.
CREATE OR REPLACE FUNCTION quorate_is_intact(
    _xmin xid, _txid bigint, _instance text, _timeline text
) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    IF _xmin::text::bigint <> _txid % 4294967296 THEN
        RETURN false;
    ELSIF _instance = quorate_instance() THEN
        RETURN true;
    END IF;
    RETURN coalesce(_timeline = quorate_timeline(), false);
END $$;

-- Settings for one transaction. A commit that the server acknowledged before it was durable could
-- be lost in a plain crash, which nobody would recognize as a break.
CREATE OR REPLACE FUNCTION quorate_begin() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    ignored text := set_config('lock_timeout', '2s', true);
BEGIN
    IF current_setting('synchronous_commit') NOT IN ('on', 'remote_apply') THEN
        ignored := set_config('synchronous_commit', 'on', true);
    END IF;
END $$;

-- Returns the slot of the new entry, or 0 if a condition does not hold.
CREATE OR REPLACE FUNCTION quorate_append(
    _store text, _format integer, _epoch bigint, _entry bytea, _new_epoch bigint,
    _only_after bigint, _deadline_ms bigint, _now_max_ms bigint, _channels text[]
) RETURNS bigint LANGUAGE plpgsql
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    head record;
    clock bigint;
    here text := quorate_instance();
    channel text;
    ignored text := quorate_begin(); -- PERFORM would start the executor, and an assignment does not
BEGIN
    -- When a lease expires, all processes try to append after the same slot. Those that come too
    -- late must not lock the row: each would commit a write, and delay other renewals.
    SELECT xmin, * INTO head FROM quorate_head
    WHERE store = _store AND slot = coalesce(_only_after, slot) FOR UPDATE;
    clock := quorate_clock();
    IF NOT FOUND OR head.format > _format OR head.epoch <> _epoch OR clock > _deadline_ms THEN
        RETURN 0;
    END IF;
    IF _new_epoch IS NULL
        AND NOT quorate_is_intact(head.xmin, head.txid, head.instance, head.timeline)
    THEN
        RETURN 0;
    END IF;
    head.slot := head.slot + 1;
    head.log_bytes := head.log_bytes + length(_entry);
    head.now_ms := greatest(head.now_ms, least(head.now_ms + clock - head.clock_ms, _now_max_ms));
    head.chain := ('x' || left(encode(
        sha256(int8send(head.chain) || int8send(head.now_ms) || _entry), 'hex'
    ), 16))::bit(64)::bigint;
    UPDATE quorate_head
    SET slot = head.slot, chain = head.chain, log_bytes = head.log_bytes, now_ms = head.now_ms,
        clock_ms = clock, txid = txid_current(), instance = here
    WHERE store = _store;
    IF _new_epoch IS NOT NULL THEN
        UPDATE quorate_head
        SET epoch = _new_epoch, previous_epoch = epoch, break_slot = slot,
            grace_until_ms = now_ms + grace_ms, timeline = quorate_timeline()
        WHERE store = _store;
    END IF;
    INSERT INTO quorate_log
    VALUES (_store, head.slot, head.chain, head.log_bytes, head.now_ms, _entry);
    FOREACH channel IN ARRAY _channels LOOP
        ignored := pg_notify(channel, head.slot::text);
    END LOOP;
    RETURN head.slot;
END $$;

-- Returns the head and the next entries as JSON, or NULL if there is no such store.
-- The function is STABLE, so all of its queries see the same snapshot.
-- It rejects a standby, whose log may lack acknowledged writes. A client checks the server when it
-- connects, but a pooler can move that connection to a standby later.
CREATE OR REPLACE FUNCTION quorate_read(_store text, _after bigint) RETURNS text
LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    head record;
    entries bytea;
BEGIN
    IF pg_is_in_recovery() THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby';
    END IF;
    SELECT xmin, * INTO head FROM quorate_head WHERE store = _store;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    IF head.slot > _after THEN
        SELECT string_agg(
            int8send(chain) || int8send(now_ms) || int4send(length(entry)) || entry,
            '' ORDER BY slot
        ) INTO entries FROM quorate_log
        WHERE store = _store AND slot BETWEEN _after + 1 AND _after + 500
            AND log_bytes < 1048576 + (
                SELECT log_bytes FROM quorate_log WHERE store = _store AND slot = _after + 1
            );
    END IF;
    RETURN '[[' || concat_ws(',',
        head.format, head.grace_ms, head.slot, head.chain, head.log_bytes, head.now_ms,
        head.clock_ms, quorate_clock(),
        quorate_is_intact(head.xmin, head.txid, head.instance, head.timeline)::text,
        head.epoch, head.previous_epoch, head.break_slot, head.grace_until_ms,
        head.snapshot_slot, head.snapshot_writer, head.snapshot_parts, head.snapshot_log_bytes
    ) || '],"' || coalesce(encode(entries, 'hex'), '') || '"]';
END $$;

-- Creates a store from the parts of a snapshot at slot 0. Returns false if the store exists.
CREATE OR REPLACE FUNCTION quorate_create(
    _store text, _format integer, _grace_ms bigint, _epoch bigint, _now_ms bigint,
    _writer bigint, _parts integer
) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    PERFORM quorate_begin();
    INSERT INTO quorate_head (
        store, format, grace_ms, chain, now_ms, clock_ms, txid, instance, timeline, epoch,
        snapshot_writer, snapshot_parts
    ) SELECT
        _store, _format, _grace_ms, _epoch, _now_ms, quorate_clock(), txid_current(),
        quorate_instance(), quorate_timeline(), _epoch, _writer, _parts
    WHERE _parts = (
        SELECT count(*) FROM quorate_snapshot WHERE (store, slot, writer) = (_store, 0, _writer)
    ) ON CONFLICT (store) DO NOTHING;
    IF NOT FOUND THEN
        DELETE FROM quorate_snapshot WHERE (store, slot, writer) = (_store, 0, _writer);
        RETURN false;
    END IF;
    -- The rest of an earlier store whose head row was deleted.
    DELETE FROM quorate_log WHERE store = _store;
    DELETE FROM quorate_snapshot WHERE store = _store AND writer <> _writer;
    RETURN true;
END $$;

-- Makes a complete snapshot the current one. The previous snapshot and the entries after it are
-- kept, for processes that are still reading them.
CREATE OR REPLACE FUNCTION quorate_publish(
    _store text, _slot bigint, _chain bigint, _writer bigint, _parts integer
) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    head record;
    covered_bytes bigint;
BEGIN
    PERFORM quorate_begin();
    SELECT xmin, * INTO head FROM quorate_head WHERE store = _store FOR UPDATE;
    SELECT log_bytes INTO covered_bytes FROM quorate_log
    WHERE (store, slot, chain) = (_store, _slot, _chain);
    IF covered_bytes IS NULL OR _slot <= head.snapshot_slot
        OR NOT quorate_is_intact(head.xmin, head.txid, head.instance, head.timeline)
        OR _parts <> (
            SELECT count(*) FROM quorate_snapshot
            WHERE (store, slot, writer) = (_store, _slot, _writer)
        )
    THEN
        DELETE FROM quorate_snapshot WHERE (store, slot, writer) = (_store, _slot, _writer);
        RETURN false;
    END IF;
    UPDATE quorate_head
    SET snapshot_slot = _slot, snapshot_writer = _writer, snapshot_parts = _parts,
        snapshot_log_bytes = covered_bytes, txid = txid_current()
    WHERE store = _store;
    DELETE FROM quorate_log WHERE store = _store AND slot <= head.snapshot_slot;
    DELETE FROM quorate_snapshot
    WHERE store = _store AND slot <= _slot AND writer NOT IN (_writer, head.snapshot_writer);
    RETURN true;
END $$;

-- Rewrites the tables if they consist mostly of dead rows. While any transaction in the database
-- stays open, VACUUM cannot remove those; only TRUNCATE can. Returns whether that was done.
CREATE OR REPLACE FUNCTION quorate_reclaim() RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    head_bytes bigint := pg_total_relation_size('quorate_head');
    other_bytes bigint :=
        pg_total_relation_size('quorate_log') + pg_total_relation_size('quorate_snapshot');
    live_bytes bigint := (SELECT coalesce(sum(length(entry) + 100), 0) FROM quorate_log)
        + (SELECT coalesce(sum(length(data)), 0) FROM quorate_snapshot);
    heads quorate_head[];
    intact text[];
    entries quorate_log[];
    parts quorate_snapshot[];
BEGIN
    -- A small store is cheap to rewrite, and each dead version of a head row slows its appends.
    IF NOT (head_bytes > 262144 + live_bytes / 4 OR other_bytes > 8388608 + 4 * live_bytes)
        OR live_bytes > 268435456
        OR NOT has_table_privilege('quorate_head', 'TRUNCATE')
        OR NOT has_table_privilege('quorate_log', 'TRUNCATE')
        OR NOT has_table_privilege('quorate_snapshot', 'TRUNCATE')
    THEN
        RETURN false;
    END IF;
    PERFORM quorate_begin(), set_config('lock_timeout', '50ms', true);
    BEGIN
        LOCK TABLE quorate_head, quorate_log, quorate_snapshot;
    EXCEPTION WHEN lock_not_available THEN
        RETURN false;
    END;
    -- pg_dump takes its snapshot before it locks the tables. If they were truncated in between,
    -- it would dump them as empty.
    IF EXISTS (
        SELECT FROM pg_stat_activity
        WHERE datname = current_database() AND application_name = 'pg_dump'
    ) THEN
        RETURN false;
    END IF;
    intact := ARRAY(SELECT store FROM quorate_head WHERE xmin::text::bigint = txid % 4294967296);
    heads := ARRAY(SELECT it FROM quorate_head it);
    entries := ARRAY(SELECT it FROM quorate_log it);
    parts := ARRAY(SELECT it FROM quorate_snapshot it);
    TRUNCATE quorate_head, quorate_log, quorate_snapshot;
    INSERT INTO quorate_head SELECT * FROM unnest(heads);
    UPDATE quorate_head SET txid = txid_current() WHERE store = ANY (intact);
    INSERT INTO quorate_log SELECT * FROM unnest(entries);
    INSERT INTO quorate_snapshot SELECT * FROM unnest(parts);
    RETURN true;
END $$;
"""
"""Creates the tables and functions, but no store. Running it again changes nothing."""

DROP_SQL = """\
DROP TABLE IF EXISTS quorate_head, quorate_log, quorate_snapshot;
DROP FUNCTION IF EXISTS
    quorate_clock, quorate_instance, quorate_timeline, quorate_is_intact, quorate_begin,
    quorate_append, quorate_read, quorate_create, quorate_publish, quorate_reclaim;
"""
"""Removes all stores of a database, with their tables and functions."""


def grant_sql(role: str) -> str:
    """Return the statement that lets a role use tables which another role has created."""
    quoted = role.replace('"', '""')
    return f'GRANT {", ".join(PRIVILEGES)}, TRUNCATE ON {", ".join(TABLES)} TO "{quoted}";'
