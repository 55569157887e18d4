"""The tables and functions that hold the stores of one schema.

The statements are functions because the server caches their plans. Prepared statements would do
that too, but they belong to a session, which a pooler in transaction mode does not preserve.
`table.LogTable` describes what the functions do.

Every name is qualified. If the `search_path` chose the tables, two roles with different paths would
have a store each, and would both acquire the same lock.
"""

import re

TABLES = "quorate_head", "quorate_log", "quorate_snapshot"
PRIVILEGES = "SELECT", "INSERT", "UPDATE", "DELETE"
"""What a role needs on each table."""
NOTIFY_TIMEOUT_MS = 100
"""How long a commit with notifications waits for those of other sessions."""

_OBJECTS = """\
-- CREATE SCHEMA IF NOT EXISTS would require the privilege to create one even if it exists.
DO $$ BEGIN
    IF to_regnamespace('{schema}') IS NULL THEN
        CREATE SCHEMA {schema};
    END IF;
END $$;

-- To shorten a table, VACUUM takes an exclusive lock. A standby replays that lock, and cancels a
-- dump that is reading the table. So vacuum_truncate is off, and new rows reuse the space instead.

-- One row for each store. Processes read the log only up to the slot in this row.
CREATE TABLE IF NOT EXISTS {schema}.quorate_head (
    store text PRIMARY KEY,
    format integer NOT NULL,
    grace_ms bigint NOT NULL,
    -- The latest entry that has been flushed.
    slot bigint NOT NULL DEFAULT 0,
    chain bigint NOT NULL,
    log_bytes bigint NOT NULL DEFAULT 0,
    now_ms bigint NOT NULL,
    clock_ms bigint NOT NULL,
    -- Where this row was last written.
    txid bigint NOT NULL,
    instance text NOT NULL,
    timeline text,
    -- The latest epoch change, after a failover or restore that may have lost entries.
    epoch bigint NOT NULL,
    previous_epoch bigint NOT NULL DEFAULT 0,
    epoch_slot bigint NOT NULL DEFAULT 0,
    grace_until_ms bigint NOT NULL DEFAULT 0,
    -- The latest snapshot.
    snapshot_slot bigint NOT NULL DEFAULT 0,
    snapshot_writer bigint NOT NULL,
    snapshot_parts integer NOT NULL,
    snapshot_log_bytes bigint NOT NULL DEFAULT 0
) WITH (vacuum_truncate = off, toast.vacuum_truncate = off);

CREATE TABLE IF NOT EXISTS {schema}.quorate_log (
    store text,
    slot bigint,
    chain bigint NOT NULL,
    log_bytes bigint NOT NULL,
    now_ms bigint NOT NULL,
    clock_ms bigint NOT NULL,
    entry bytea NOT NULL,
    -- Whether the log up to here is known to be on the synchronous standby; see quorate_confirm.
    is_confirmed boolean NOT NULL DEFAULT false,
    PRIMARY KEY (store, slot)
) WITH (vacuum_truncate = off, toast.vacuum_truncate = off);

CREATE TABLE IF NOT EXISTS {schema}.quorate_snapshot (
    store text,
    slot bigint,
    writer bigint,
    part integer,
    data bytea NOT NULL,
    PRIMARY KEY (store, slot, writer, part)
) WITH (vacuum_truncate = off, toast.vacuum_truncate = off);

CREATE OR REPLACE FUNCTION {schema}.quorate_clock() RETURNS bigint LANGUAGE sql AS $$
    SELECT (date_part('epoch', clock_timestamp()) * 1000)::bigint
$$;

-- Identifies this database in this run of this server. Each request calls it, so it runs no query:
-- the folder of any catalog is named after the OID of its database.
CREATE OR REPLACE FUNCTION {schema}.quorate_instance() RETURNS text LANGUAGE sql STABLE AS $$
    SELECT (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint::text || '/'
        || rtrim(pg_relation_filepath('pg_catalog.pg_am'), '0123456789')
$$;

-- Identifies this database across restarts, but not across the promotion of a standby.
-- NULL if the server denies that information. A backup of the server's files has the same value,
-- so clients replace it in the head row by a mark of their own.
CREATE OR REPLACE FUNCTION {schema}.quorate_timeline() RETURNS text LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN (SELECT system_identifier FROM pg_control_system()) || '/'
        || left(pg_walfile_name(pg_current_wal_lsn()), 8) || '/'
        || (SELECT oid FROM pg_database WHERE datname = current_database());
EXCEPTION WHEN OTHERS THEN
    RETURN NULL;
END $$;

-- Whether a head row is where it was written. A row that pg_restore or logical replication has
-- copied was inserted by another transaction than the one that it names.
CREATE OR REPLACE FUNCTION {schema}.quorate_is_intact(
    _xmin xid, _txid bigint, _instance text, _timeline text
) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    IF _xmin::text::bigint <> _txid % 4294967296 THEN
        RETURN false;
    ELSIF _instance = {schema}.quorate_instance() THEN
        RETURN true;
    END IF;
    RETURN coalesce(_timeline = {schema}.quorate_timeline(), false);
END $$;

-- Makes this transaction durable, and so all that was committed before it. A commit that the server
-- acknowledged before it was durable could be lost in a plain crash, which nobody would recognize
-- as an epoch change.
CREATE OR REPLACE FUNCTION {schema}.quorate_begin() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    ignored text;
BEGIN
    IF current_setting('synchronous_commit') NOT IN ('on', 'remote_apply') THEN
        ignored := set_config('synchronous_commit', 'on', true);
    END IF;
    -- Only a warning tells the client that the wait for a standby was cancelled.
    IF current_setting('client_min_messages') = 'error' THEN
        ignored := set_config('client_min_messages', 'warning', true);
    END IF;
END $$;

-- Takes a store's lock for appends or for flushes, until the end of the transaction. Unlike a row
-- lock, an advisory lock is granted in order and writes nothing.
CREATE OR REPLACE FUNCTION {schema}.quorate_lock(_store text, _purpose text) RETURNS void
LANGUAGE sql AS $$
    SELECT pg_advisory_xact_lock(hashtext('{schema}.' || _purpose), hashtext(_store))
$$;

-- Returns the slot of the new entry, or 0 if a condition does not hold. Only the commit of an epoch
-- change waits for the disk, so other writers can append until one flush covers them all.
CREATE OR REPLACE FUNCTION {schema}.quorate_append(
    _store text, _format integer, _epoch bigint, _entry bytea, _new_epoch bigint,
    _only_after bigint, _deadline_ms bigint, _now_max_ms bigint, _channels text[]
) RETURNS bigint LANGUAGE plpgsql
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    tail record;
    clock bigint;
    channel text;
    ignored text; -- unlike PERFORM, an assignment does not start the executor
BEGIN
    -- When a lease expires, all processes try to append after the same slot. Those that come too
    -- late must not queue for the lock, where they would delay other renewals.
    IF _only_after IS NOT NULL THEN
        PERFORM FROM {schema}.quorate_log WHERE store = _store AND slot = _only_after + 1;
        IF FOUND THEN
            RETURN 0;
        END IF;
    END IF;
    ignored := {schema}.quorate_lock(_store, 'append');
    SELECT head.xmin, format, epoch, txid, instance, timeline,
        coalesce(last.slot, head.slot) AS slot, coalesce(last.chain, head.chain) AS chain,
        coalesce(last.log_bytes, head.log_bytes) AS log_bytes,
        coalesce(last.now_ms, head.now_ms) AS now_ms,
        coalesce(last.clock_ms, head.clock_ms) AS clock_ms
    INTO tail FROM {schema}.quorate_head head LEFT JOIN LATERAL (
        SELECT * FROM {schema}.quorate_log
        WHERE store = _store AND slot > head.slot ORDER BY slot DESC LIMIT 1
    ) last ON true WHERE head.store = _store;
    clock := {schema}.quorate_clock();
    IF NOT FOUND OR tail.format > _format OR tail.epoch <> _epoch OR tail.slot <> _only_after
        OR clock > _deadline_ms
    THEN
        RETURN 0;
    END IF;
    IF _new_epoch IS NULL
        AND NOT {schema}.quorate_is_intact(tail.xmin, tail.txid, tail.instance, tail.timeline)
    THEN
        RETURN 0;
    END IF;
    tail.slot := tail.slot + 1;
    tail.log_bytes := tail.log_bytes + length(_entry);
    tail.now_ms := greatest(tail.now_ms, least(tail.now_ms + clock - tail.clock_ms, _now_max_ms));
    tail.chain := ('x' || left(encode(
        sha256(int8send(tail.chain) || int8send(tail.now_ms) || _entry), 'hex'
    ), 16))::bit(64)::bigint;
    INSERT INTO {schema}.quorate_log
    VALUES (_store, tail.slot, tail.chain, tail.log_bytes, tail.now_ms, clock, _entry);
    IF _new_epoch IS NULL THEN
        ignored := set_config('synchronous_commit', 'off', true);
    ELSE
        ignored := {schema}.quorate_begin();
        UPDATE {schema}.quorate_head
        SET slot = tail.slot, chain = tail.chain, log_bytes = tail.log_bytes, now_ms = tail.now_ms,
            clock_ms = clock, txid = txid_current(), instance = {schema}.quorate_instance(),
            timeline = {schema}.quorate_timeline(), epoch = _new_epoch, previous_epoch = epoch,
            epoch_slot = tail.slot, grace_until_ms = tail.now_ms + grace_ms
        WHERE store = _store;
    END IF;
    FOREACH channel IN ARRAY _channels LOOP
        ignored := pg_notify(channel, tail.slot::text);
    END LOOP;
    -- To notify, the commit takes a lock that all databases of the server share.
    ignored := set_config('lock_timeout', '{notify_timeout_ms}', true);
    RETURN tail.slot;
END $$;

-- Waits until this session has the lock for flushes (true), or the head has reached a slot (false).
-- A writer may need two flushes, the one in progress and the next, so a plain lock timeout would
-- fail on a server that is only slow. This fails once the head has not moved for 4.5 lock timeouts.
-- Its messages show the client that the connection is alive.
CREATE OR REPLACE FUNCTION {schema}.quorate_await_flush(_store text, _slot bigint) RETURNS boolean
LANGUAGE plpgsql AS $$
DECLARE
    timeout text := current_setting('lock_timeout');
    timeout_ms bigint := date_part('epoch', timeout::interval) * 1000;
    flushed bigint;
    seen bigint;
    moved_ms bigint;
    polls integer := 0;
    ignored text;
BEGIN
    BEGIN
        ignored := set_config('lock_timeout', (timeout_ms / 20)::text, true);
        ignored := {schema}.quorate_lock(_store, 'flush');
        ignored := set_config('lock_timeout', timeout, true);
        RETURN true;
    EXCEPTION WHEN lock_not_available THEN
    END;
    LOOP
        SELECT slot INTO flushed FROM {schema}.quorate_head WHERE store = _store;
        IF NOT FOUND OR flushed >= _slot THEN
            RETURN false;
        ELSIF pg_try_advisory_xact_lock(hashtext('{schema}.flush'), hashtext(_store)) THEN
            RAISE INFO 'flushing';
            RETURN true;
        ELSIF flushed IS DISTINCT FROM seen THEN
            seen := flushed;
            moved_ms := {schema}.quorate_clock();
        ELSIF abs({schema}.quorate_clock() - moved_ms) > 4.5 * timeout_ms THEN
            RAISE lock_not_available USING MESSAGE = 'timed out waiting for another commit';
        END IF;
        polls := polls + 1;
        IF polls % 25 = 0 THEN
            RAISE INFO 'waiting for another commit';
        END IF;
        ignored := pg_sleep(0.02);
    END LOOP;
END $$;

-- Moves the head past all entries that were appended before the call. The server writes its WAL in
-- order, and shows the new head only once this commit is on the disk and on a synchronous standby.
-- So the entries up to a visible head are there, too, with the exception in quorate_confirm.
-- One session flushes at a time, and the sessions that queue in the meantime share the next flush.
-- If each committed for itself, each would wait without a timeout while a standby is down.
-- Returns the hash of the log up to the new head, or NULL if this call has not moved the head.
CREATE OR REPLACE FUNCTION {schema}.quorate_flush(_store text, _delay_ms integer) RETURNS bigint
LANGUAGE plpgsql
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    awaited bigint;
    flushed_chain bigint;
    ignored text;
BEGIN
    SELECT slot INTO awaited FROM {schema}.quorate_log
    WHERE store = _store AND slot > (SELECT slot FROM {schema}.quorate_head WHERE store = _store)
    ORDER BY slot DESC LIMIT 1;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    IF NOT pg_try_advisory_xact_lock(hashtext('{schema}.flush'), hashtext(_store)) THEN
        IF NOT {schema}.quorate_await_flush(_store, awaited) THEN
            RETURN NULL;
        END IF;
    END IF;
    IF _delay_ms > 0 THEN
        PERFORM pg_sleep(_delay_ms / 1000.0) FROM {schema}.quorate_head
        WHERE store = _store AND slot < awaited;
    END IF;
    ignored := {schema}.quorate_begin();
    -- A moved log is left to the epoch change. This update would make it look intact, and
    -- nobody would wait for the holders whose locks the failover has lost.
    UPDATE {schema}.quorate_head head
    SET (slot, chain, log_bytes, now_ms, clock_ms) = (
            SELECT slot, chain, log_bytes, now_ms, clock_ms FROM {schema}.quorate_log
            WHERE store = _store ORDER BY slot DESC LIMIT 1
        ), txid = txid_current(), instance = {schema}.quorate_instance()
    WHERE store = _store AND slot < awaited
        AND {schema}.quorate_is_intact(head.xmin, txid, instance, timeline)
    RETURNING chain INTO flushed_chain;
    RETURN flushed_chain;
END $$;

-- Records that the synchronous standby has the log up to a slot. A visible head does not prove
-- that: if the wait of its commit is cancelled, its session is terminated or the server restarts,
-- the commit becomes visible anyway. A process that acknowledged a write on seeing that head would
-- lose the write in a failover. Only the client of the commit learns that the wait has succeeded,
-- so that client calls this, and the others wait for it. A lost record only costs another commit.
CREATE OR REPLACE FUNCTION {schema}.quorate_confirm(_store text, _slot bigint, _chain bigint)
RETURNS void LANGUAGE plpgsql
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    ignored text := set_config('synchronous_commit', 'off', true);
BEGIN
    UPDATE {schema}.quorate_log SET is_confirmed = true
    WHERE store = _store AND slot = _slot AND chain = _chain;
END $$;

-- Returns true once the log is confirmed up to a slot. If no client confirms it within 0.3 s, this
-- transaction becomes a flush and returns false, and its own client confirms the slot afterwards.
CREATE OR REPLACE FUNCTION {schema}.quorate_await_confirmation(
    _store text, _slot bigint, _chain bigint
) RETURNS boolean LANGUAGE plpgsql
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    next_slot bigint;
BEGIN
    -- Since the client has read that slot, a pooler may have moved it to a server with another log.
    PERFORM FROM {schema}.quorate_log WHERE store = _store AND slot = _slot AND chain = _chain;
    IF NOT FOUND THEN
        RAISE 'the log has changed since it was read';
    END IF;
    FOR attempt IN 1..3 LOOP
        FOR poll IN 1..25 LOOP
            PERFORM FROM {schema}.quorate_log
            WHERE store = _store AND slot >= _slot AND is_confirmed LIMIT 1;
            IF FOUND THEN
                RETURN true;
            END IF;
            PERFORM pg_sleep(poll / 1000.0);
        END LOOP;
        SELECT slot + 1 INTO next_slot FROM {schema}.quorate_head WHERE store = _store;
        IF {schema}.quorate_await_flush(_store, next_slot) THEN
            PERFORM FROM {schema}.quorate_log
            WHERE store = _store AND slot >= _slot AND is_confirmed LIMIT 1;
            IF FOUND THEN
                RETURN true;
            END IF;
            PERFORM {schema}.quorate_begin();
            UPDATE {schema}.quorate_head head SET txid = txid_current() WHERE store = _store
                AND {schema}.quorate_is_intact(head.xmin, txid, instance, timeline);
            EXIT WHEN NOT FOUND;
            RETURN false;
        END IF;
    END LOOP;
    RAISE lock_not_available USING MESSAGE = 'timed out waiting for the synchronous standby';
END $$;

-- Changes the channels of this session. As statements of the client, LISTEN and UNLISTEN would have
-- an entry in pg_stat_statements for each channel.
CREATE OR REPLACE FUNCTION {schema}.quorate_listen(_added text[], _removed text[]) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
    channel text;
BEGIN
    FOREACH channel IN ARRAY _removed LOOP
        EXECUTE format('UNLISTEN %I', channel);
    END LOOP;
    FOREACH channel IN ARRAY _added LOOP
        EXECUTE format('LISTEN %I', channel);
    END LOOP;
END $$;

-- Returns the head as a JSON array, followed by the next entries; NULL if there is no such store.
-- Entries after the head are left out. A crash could lose one that grants a lock to A, after A has
-- read it, and the same slot would then grant that lock to B.
-- The result is empty if the entries exceed _bytes_max. Without that limit, they take about 1 MiB.
-- The function is STABLE, so all of its queries see the same snapshot.
-- It rejects a standby, whose log may lack acknowledged writes. A client checks the server when it
-- connects, but a pooler can move that connection to a standby later.
CREATE OR REPLACE FUNCTION {schema}.quorate_read(_store text, _after bigint, _bytes_max bigint)
RETURNS bytea LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    head record;
    entries bytea;
    confirmed boolean := true;
BEGIN
    IF pg_is_in_recovery() THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby';
    END IF;
    SELECT xmin, * INTO head FROM {schema}.quorate_head WHERE store = _store;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    IF head.slot > _after THEN
        SELECT string_agg(
            int8send(chain) || int8send(now_ms) || int4send(length(entry)) || entry,
            '' ORDER BY slot
        ) INTO entries FROM {schema}.quorate_log
        WHERE store = _store AND slot BETWEEN _after + 1 AND least(_after + 500, head.slot)
            AND log_bytes < coalesce(_bytes_max, 1048576) + (
                SELECT log_bytes FROM {schema}.quorate_log
                WHERE store = _store AND slot = _after + 1
            );
    END IF;
    IF length(entries) > _bytes_max THEN
        RETURN '';
    END IF;
    IF head.slot > 0 AND current_setting('synchronous_standby_names') <> '' THEN
        SELECT is_confirmed INTO confirmed FROM {schema}.quorate_log
        WHERE store = _store AND slot = head.slot;
    END IF;
    RETURN convert_to('[' || concat_ws(',',
        head.format, head.grace_ms, head.slot, head.chain, head.log_bytes, head.now_ms,
        head.clock_ms, {schema}.quorate_clock(),
        {schema}.quorate_is_intact(head.xmin, head.txid, head.instance, head.timeline)::text,
        head.epoch, head.previous_epoch, head.epoch_slot, head.grace_until_ms,
        head.snapshot_slot, head.snapshot_writer, head.snapshot_parts, head.snapshot_log_bytes,
        confirmed::text
    ) || ']', 'SQL_ASCII') || coalesce(entries, '');
END $$;

-- Saves a part of a snapshot. The commit waits for neither the disk nor a standby: while a standby
-- is down, each attempt would leave a waiting session. If the commit that publishes the snapshot
-- survives a crash, so does all that precedes it.
CREATE OR REPLACE FUNCTION {schema}.quorate_write_part(
    _store text, _slot bigint, _writer bigint, _part integer, _data bytea, _lock_timeout text
) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    PERFORM set_config('synchronous_commit', 'off', true),
        set_config('lock_timeout', _lock_timeout, true);
    INSERT INTO {schema}.quorate_snapshot VALUES (_store, _slot, _writer, _part, _data);
END $$;

-- Creates a store from the parts of a snapshot at slot 0. Returns false if the store exists.
CREATE OR REPLACE FUNCTION {schema}.quorate_create(
    _store text, _format integer, _grace_ms bigint, _epoch bigint, _now_ms bigint,
    _writer bigint, _parts integer
) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    -- The lock keeps a late append to an earlier store of this name out of the new log.
    PERFORM {schema}.quorate_begin(), {schema}.quorate_lock(_store, 'append');
    INSERT INTO {schema}.quorate_head (
        store, format, grace_ms, chain, now_ms, clock_ms, txid, instance, timeline, epoch,
        snapshot_writer, snapshot_parts
    ) SELECT
        _store, _format, _grace_ms, _epoch, _now_ms, {schema}.quorate_clock(), txid_current(),
        {schema}.quorate_instance(), {schema}.quorate_timeline(), _epoch, _writer, _parts
    WHERE _parts = (
        SELECT count(*) FROM {schema}.quorate_snapshot
        WHERE (store, slot, writer) = (_store, 0, _writer)
    ) ON CONFLICT (store) DO NOTHING;
    IF NOT FOUND THEN
        DELETE FROM {schema}.quorate_snapshot WHERE (store, slot, writer) = (_store, 0, _writer);
        RETURN false;
    END IF;
    -- The rest of an earlier store whose head row was deleted.
    DELETE FROM {schema}.quorate_log WHERE store = _store;
    DELETE FROM {schema}.quorate_snapshot WHERE store = _store AND writer <> _writer;
    RETURN true;
END $$;

-- Makes a complete snapshot the current one. The previous snapshot and the entries after it are
-- kept, for processes that are still reading them. The commit does not wait, because flushes need
-- the head row. A crash that loses the commit also brings back the entries that it has deleted.
-- An older entry is also kept if it is within both _kept_ms and _kept_bytes of the head.
CREATE OR REPLACE FUNCTION {schema}.quorate_publish(
    _store text, _slot bigint, _chain bigint, _writer bigint, _parts integer,
    _kept_ms bigint, _kept_bytes bigint
) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    head record;
    covered_bytes bigint;
BEGIN
    PERFORM set_config('synchronous_commit', 'off', true);
    SELECT xmin, * INTO head FROM {schema}.quorate_head WHERE store = _store FOR UPDATE;
    SELECT log_bytes INTO covered_bytes FROM {schema}.quorate_log
    WHERE (store, slot, chain) = (_store, _slot, _chain);
    IF covered_bytes IS NULL OR _slot <= head.snapshot_slot
        OR NOT {schema}.quorate_is_intact(head.xmin, head.txid, head.instance, head.timeline)
        OR _parts <> (
            SELECT count(*) FROM {schema}.quorate_snapshot
            WHERE (store, slot, writer) = (_store, _slot, _writer)
        )
    THEN
        DELETE FROM {schema}.quorate_snapshot
        WHERE (store, slot, writer) = (_store, _slot, _writer);
        RETURN false;
    END IF;
    UPDATE {schema}.quorate_head
    SET snapshot_slot = _slot, snapshot_writer = _writer, snapshot_parts = _parts,
        snapshot_log_bytes = covered_bytes, txid = txid_current()
    WHERE store = _store;
    DELETE FROM {schema}.quorate_log WHERE store = _store AND slot <= head.snapshot_slot
        AND (now_ms <= head.now_ms - _kept_ms OR log_bytes <= head.log_bytes - _kept_bytes);
    DELETE FROM {schema}.quorate_snapshot
    WHERE store = _store AND slot <= _slot AND writer NOT IN (_writer, head.snapshot_writer);
    RETURN true;
END $$;

-- Takes the locks that a write takes, needs disk space, and commits durably, but changes nothing.
CREATE OR REPLACE FUNCTION {schema}.quorate_try_write(_store text) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
    PERFORM {schema}.quorate_begin();
    LOCK TABLE {schema}.quorate_head, {schema}.quorate_log, {schema}.quorate_snapshot
    IN ROW EXCLUSIVE MODE;
    BEGIN -- the rollback releases this lock, so that appends do not wait for a slow commit
        PERFORM {schema}.quorate_lock(_store, 'append');
        RAISE raise_exception;
    EXCEPTION WHEN raise_exception THEN
    END;
    PERFORM {schema}.quorate_lock(_store, 'flush');
    PERFORM FROM {schema}.quorate_head WHERE store = _store FOR UPDATE;
    INSERT INTO {schema}.quorate_log
    SELECT _store, -1, 0, 0, 0, 0, string_agg(sha256(int4send(n)), '')
    FROM generate_series(1, 1024) n;
    DELETE FROM {schema}.quorate_log WHERE store = _store AND slot = -1;
END $$;
"""
FUNCTIONS = tuple(re.findall(r"FUNCTION \{schema\}\.(\w+)", _OBJECTS))


def create_sql(schema: str) -> str:
    """Return the statements that create the schema, the tables and the functions, but no store.

    Running them again changes nothing.
    """
    objects = _OBJECTS.format(schema=quoted(schema), notify_timeout_ms=NOTIFY_TIMEOUT_MS)
    return f"{objects}\nREVOKE ALL ON FUNCTION{_listed(schema, FUNCTIONS)}FROM PUBLIC;"


def grant_sql(schema: str, role: str) -> str:
    """Return the statements that let a role use the objects which another role has created."""
    return (
        f"GRANT USAGE ON SCHEMA {quoted(schema)} TO {quoted(role)};\n"
        f"GRANT {', '.join(PRIVILEGES)} ON{_listed(schema, TABLES)}TO {quoted(role)};\n"
        f"GRANT EXECUTE ON FUNCTION{_listed(schema, FUNCTIONS)}TO {quoted(role)};"
    )


def quoted(name: str) -> str:
    """Return a name as an identifier of SQL."""
    escaped = name.replace('"', '""')
    return f'"{escaped}"'


def _listed(schema: str, names: tuple[str, ...]) -> str:
    return ",".join(f"\n    {quoted(schema)}.{name}" for name in names) + "\n"
