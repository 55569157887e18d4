SET check_function_bodies = false;
SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA quorate;
CREATE FUNCTION quorate.quorate_append(_store text, _format integer, _epoch bigint, _entry bytea, _new_epoch bigint, _only_after bigint, _deadline_ms bigint, _now_max_ms bigint, _channels text[]) RETURNS bigint
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    tail record;
    clock bigint;
    channel text;
    ignored text; -- unlike PERFORM, an assignment does not start the executor
BEGIN
    -- When a lease expires, all processes try to append after the same slot. Those that come too
    -- late must not queue for the lock, where they would delay other renewals.
    IF _only_after IS NOT NULL THEN
        PERFORM FROM "quorate".quorate_log WHERE store = _store AND slot = _only_after + 1;
        IF FOUND THEN
            RETURN 0;
        END IF;
    END IF;
    ignored := "quorate".quorate_lock(_store, 'append');
    SELECT head.xmin, format, epoch, txid, instance, timeline,
        coalesce(last.slot, head.slot) AS slot, coalesce(last.chain, head.chain) AS chain,
        coalesce(last.log_bytes, head.log_bytes) AS log_bytes,
        coalesce(last.now_ms, head.now_ms) AS now_ms,
        coalesce(last.clock_ms, head.clock_ms) AS clock_ms
    INTO tail FROM "quorate".quorate_head head LEFT JOIN LATERAL (
        SELECT * FROM "quorate".quorate_log
        WHERE store = _store AND slot > head.slot ORDER BY slot DESC LIMIT 1
    ) last ON true WHERE head.store = _store;
    clock := "quorate".quorate_clock();
    IF NOT FOUND OR tail.format > _format OR tail.epoch <> _epoch OR tail.slot <> _only_after
        OR clock > _deadline_ms
    THEN
        RETURN 0;
    END IF;
    IF _new_epoch IS NULL
        AND NOT "quorate".quorate_is_intact(tail.xmin, tail.txid, tail.instance, tail.timeline)
    THEN
        RETURN 0;
    END IF;
    tail.slot := tail.slot + 1;
    tail.log_bytes := tail.log_bytes + length(_entry);
    tail.now_ms := greatest(tail.now_ms, least(tail.now_ms + clock - tail.clock_ms, _now_max_ms));
    tail.chain := ('x' || left(encode(
        sha256(int8send(tail.chain) || int8send(tail.now_ms) || _entry), 'hex'
    ), 16))::bit(64)::bigint;
    INSERT INTO "quorate".quorate_log
    VALUES (_store, tail.slot, tail.chain, tail.log_bytes, tail.now_ms, clock, _entry);
    IF _new_epoch IS NULL THEN
        ignored := set_config('synchronous_commit', 'off', true);
    ELSE
        ignored := "quorate".quorate_begin();
        UPDATE "quorate".quorate_head
        SET slot = tail.slot, chain = tail.chain, log_bytes = tail.log_bytes, now_ms = tail.now_ms,
            clock_ms = clock, txid = txid_current(), instance = "quorate".quorate_instance(),
            timeline = "quorate".quorate_timeline(), epoch = _new_epoch, previous_epoch = epoch,
            epoch_slot = tail.slot, grace_until_ms = tail.now_ms + grace_ms
        WHERE store = _store;
    END IF;
    FOREACH channel IN ARRAY _channels LOOP
        ignored := pg_notify(channel, tail.slot::text);
    END LOOP;
    -- To notify, the commit takes a lock that all databases of the server share.
    ignored := set_config('lock_timeout', '100', true);
    RETURN tail.slot;
END $$;
CREATE FUNCTION quorate.quorate_await_confirmation(_store text, _slot bigint, _chain bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    next_slot bigint;
BEGIN
    -- Since the client has read that slot, a pooler may have moved it to a server with another log.
    PERFORM FROM "quorate".quorate_log WHERE store = _store AND slot = _slot AND chain = _chain;
    IF NOT FOUND THEN
        RAISE 'the log has changed since it was read';
    END IF;
    FOR attempt IN 1..3 LOOP
        FOR poll IN 1..25 LOOP
            PERFORM FROM "quorate".quorate_log
            WHERE store = _store AND slot >= _slot AND is_confirmed LIMIT 1;
            IF FOUND THEN
                RETURN true;
            END IF;
            PERFORM pg_sleep(poll / 1000.0);
        END LOOP;
        SELECT slot + 1 INTO next_slot FROM "quorate".quorate_head WHERE store = _store;
        IF "quorate".quorate_await_flush(_store, next_slot) THEN
            PERFORM FROM "quorate".quorate_log
            WHERE store = _store AND slot >= _slot AND is_confirmed LIMIT 1;
            IF FOUND THEN
                RETURN true;
            END IF;
            PERFORM "quorate".quorate_begin();
            UPDATE "quorate".quorate_head head SET txid = txid_current() WHERE store = _store
                AND "quorate".quorate_is_intact(head.xmin, txid, instance, timeline);
            EXIT WHEN NOT FOUND;
            RETURN false;
        END IF;
    END LOOP;
    RAISE lock_not_available USING MESSAGE = 'timed out waiting for the synchronous standby';
END $$;
CREATE FUNCTION quorate.quorate_await_flush(_store text, _slot bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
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
        ignored := "quorate".quorate_lock(_store, 'flush');
        ignored := set_config('lock_timeout', timeout, true);
        RETURN true;
    EXCEPTION WHEN lock_not_available THEN
    END;
    LOOP
        SELECT slot INTO flushed FROM "quorate".quorate_head WHERE store = _store;
        IF NOT FOUND OR flushed >= _slot THEN
            RETURN false;
        ELSIF pg_try_advisory_xact_lock(hashtext('"quorate".flush'), hashtext(_store)) THEN
            RAISE INFO 'flushing';
            RETURN true;
        ELSIF flushed IS DISTINCT FROM seen THEN
            seen := flushed;
            moved_ms := "quorate".quorate_clock();
        ELSIF abs("quorate".quorate_clock() - moved_ms) > 4.5 * timeout_ms THEN
            RAISE lock_not_available USING MESSAGE = 'timed out waiting for another commit';
        END IF;
        polls := polls + 1;
        IF polls % 25 = 0 THEN
            RAISE INFO 'waiting for another commit';
        END IF;
        ignored := pg_sleep(0.02);
    END LOOP;
END $$;
CREATE FUNCTION quorate.quorate_begin() RETURNS void
    LANGUAGE plpgsql
    AS $$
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
CREATE FUNCTION quorate.quorate_clock() RETURNS bigint
    LANGUAGE sql
    AS $$
    SELECT (date_part('epoch', clock_timestamp()) * 1000)::bigint
$$;
CREATE FUNCTION quorate.quorate_confirm(_store text, _slot bigint, _chain bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    ignored text := set_config('synchronous_commit', 'off', true);
BEGIN
    UPDATE "quorate".quorate_log SET is_confirmed = true
    WHERE store = _store AND slot = _slot AND chain = _chain;
END $$;
CREATE FUNCTION quorate.quorate_create(_store text, _format integer, _grace_ms bigint, _epoch bigint, _now_ms bigint, _writer bigint, _parts integer) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
    -- The lock keeps a late append to an earlier store of this name out of the new log.
    PERFORM "quorate".quorate_begin(), "quorate".quorate_lock(_store, 'append');
    INSERT INTO "quorate".quorate_head (
        store, format, grace_ms, chain, now_ms, clock_ms, txid, instance, timeline, epoch,
        snapshot_writer, snapshot_parts
    ) SELECT
        _store, _format, _grace_ms, _epoch, _now_ms, "quorate".quorate_clock(), txid_current(),
        "quorate".quorate_instance(), "quorate".quorate_timeline(), _epoch, _writer, _parts
    WHERE _parts = (
        SELECT count(*) FROM "quorate".quorate_snapshot
        WHERE (store, slot, writer) = (_store, 0, _writer)
    ) ON CONFLICT (store) DO NOTHING;
    IF NOT FOUND THEN
        DELETE FROM "quorate".quorate_snapshot WHERE (store, slot, writer) = (_store, 0, _writer);
        RETURN false;
    END IF;
    -- The rest of an earlier store whose head row was deleted.
    DELETE FROM "quorate".quorate_log WHERE store = _store;
    DELETE FROM "quorate".quorate_snapshot WHERE store = _store AND writer <> _writer;
    RETURN true;
END $$;
CREATE FUNCTION quorate.quorate_flush(_store text, _delay_ms integer) RETURNS bigint
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    awaited bigint;
    flushed_chain bigint;
    ignored text;
BEGIN
    SELECT slot INTO awaited FROM "quorate".quorate_log
    WHERE store = _store AND slot > (SELECT slot FROM "quorate".quorate_head WHERE store = _store)
    ORDER BY slot DESC LIMIT 1;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    IF NOT pg_try_advisory_xact_lock(hashtext('"quorate".flush'), hashtext(_store)) THEN
        IF NOT "quorate".quorate_await_flush(_store, awaited) THEN
            RETURN NULL;
        END IF;
    END IF;
    IF _delay_ms > 0 THEN
        PERFORM pg_sleep(_delay_ms / 1000.0) FROM "quorate".quorate_head
        WHERE store = _store AND slot < awaited;
    END IF;
    ignored := "quorate".quorate_begin();
    -- A moved log is left to the epoch change. This update would make it look intact, and
    -- nobody would wait for the holders whose locks the failover has lost.
    UPDATE "quorate".quorate_head head
    SET (slot, chain, log_bytes, now_ms, clock_ms) = (
            SELECT slot, chain, log_bytes, now_ms, clock_ms FROM "quorate".quorate_log
            WHERE store = _store ORDER BY slot DESC LIMIT 1
        ), txid = txid_current(), instance = "quorate".quorate_instance()
    WHERE store = _store AND slot < awaited
        AND "quorate".quorate_is_intact(head.xmin, txid, instance, timeline)
    RETURNING chain INTO flushed_chain;
    RETURN flushed_chain;
END $$;
CREATE FUNCTION quorate.quorate_instance() RETURNS text
    LANGUAGE sql STABLE
    AS $$
    SELECT (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint::text || '/'
        || rtrim(pg_relation_filepath('pg_catalog.pg_am'), '0123456789')
$$;
CREATE FUNCTION quorate.quorate_is_intact(_xmin xid, _txid bigint, _instance text, _timeline text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    IF _xmin::text::bigint <> _txid % 4294967296 THEN
        RETURN false;
    ELSIF _instance = "quorate".quorate_instance() THEN
        RETURN true;
    END IF;
    RETURN coalesce(_timeline = "quorate".quorate_timeline(), false);
END $$;
CREATE FUNCTION quorate.quorate_listen(_added text[], _removed text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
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
CREATE FUNCTION quorate.quorate_lock(_store text, _purpose text) RETURNS void
    LANGUAGE sql
    AS $$
    SELECT pg_advisory_xact_lock(hashtext('"quorate".' || _purpose), hashtext(_store))
$$;
CREATE FUNCTION quorate.quorate_publish(_store text, _slot bigint, _chain bigint, _writer bigint, _parts integer) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    head record;
    covered_bytes bigint;
BEGIN
    PERFORM set_config('synchronous_commit', 'off', true);
    SELECT xmin, * INTO head FROM "quorate".quorate_head WHERE store = _store FOR UPDATE;
    SELECT log_bytes INTO covered_bytes FROM "quorate".quorate_log
    WHERE (store, slot, chain) = (_store, _slot, _chain);
    IF covered_bytes IS NULL OR _slot <= head.snapshot_slot
        OR NOT "quorate".quorate_is_intact(head.xmin, head.txid, head.instance, head.timeline)
        OR _parts <> (
            SELECT count(*) FROM "quorate".quorate_snapshot
            WHERE (store, slot, writer) = (_store, _slot, _writer)
        )
    THEN
        DELETE FROM "quorate".quorate_snapshot
        WHERE (store, slot, writer) = (_store, _slot, _writer);
        RETURN false;
    END IF;
    UPDATE "quorate".quorate_head
    SET snapshot_slot = _slot, snapshot_writer = _writer, snapshot_parts = _parts,
        snapshot_log_bytes = covered_bytes, txid = txid_current()
    WHERE store = _store;
    DELETE FROM "quorate".quorate_log WHERE store = _store AND slot <= head.snapshot_slot;
    DELETE FROM "quorate".quorate_snapshot
    WHERE store = _store AND slot <= _slot AND writer NOT IN (_writer, head.snapshot_writer);
    RETURN true;
END $$;
CREATE FUNCTION quorate.quorate_read(_store text, _after bigint, _bytes_max bigint) RETURNS bytea
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    head record;
    entries bytea;
    confirmed boolean := true;
BEGIN
    IF pg_is_in_recovery() THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby';
    END IF;
    SELECT xmin, * INTO head FROM "quorate".quorate_head WHERE store = _store;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    IF head.slot > _after THEN
        SELECT string_agg(
            int8send(chain) || int8send(now_ms) || int4send(length(entry)) || entry,
            '' ORDER BY slot
        ) INTO entries FROM "quorate".quorate_log
        WHERE store = _store AND slot BETWEEN _after + 1 AND least(_after + 500, head.slot)
            AND log_bytes < coalesce(_bytes_max, 1048576) + (
                SELECT log_bytes FROM "quorate".quorate_log
                WHERE store = _store AND slot = _after + 1
            );
    END IF;
    IF length(entries) > _bytes_max THEN
        RETURN '';
    END IF;
    IF head.slot > 0 AND current_setting('synchronous_standby_names') <> '' THEN
        SELECT is_confirmed INTO confirmed FROM "quorate".quorate_log
        WHERE store = _store AND slot = head.slot;
    END IF;
    RETURN convert_to('[' || concat_ws(',',
        head.format, head.grace_ms, head.slot, head.chain, head.log_bytes, head.now_ms,
        head.clock_ms, "quorate".quorate_clock(),
        "quorate".quorate_is_intact(head.xmin, head.txid, head.instance, head.timeline)::text,
        head.epoch, head.previous_epoch, head.epoch_slot, head.grace_until_ms,
        head.snapshot_slot, head.snapshot_writer, head.snapshot_parts, head.snapshot_log_bytes,
        confirmed::text
    ) || ']', 'SQL_ASCII') || coalesce(entries, '');
END $$;
CREATE FUNCTION quorate.quorate_timeline() RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN (SELECT system_identifier FROM pg_control_system()) || '/'
        || left(pg_walfile_name(pg_current_wal_lsn()), 8) || '/'
        || (SELECT oid FROM pg_database WHERE datname = current_database());
EXCEPTION WHEN OTHERS THEN
    RETURN NULL;
END $$;
CREATE FUNCTION quorate.quorate_try_write(_store text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    PERFORM "quorate".quorate_begin();
    LOCK TABLE "quorate".quorate_head, "quorate".quorate_log, "quorate".quorate_snapshot
    IN ROW EXCLUSIVE MODE;
    BEGIN -- the rollback releases this lock, so that appends do not wait for a slow commit
        PERFORM "quorate".quorate_lock(_store, 'append');
        RAISE raise_exception;
    EXCEPTION WHEN raise_exception THEN
    END;
    PERFORM "quorate".quorate_lock(_store, 'flush');
    PERFORM FROM "quorate".quorate_head WHERE store = _store FOR UPDATE;
    INSERT INTO "quorate".quorate_log
    SELECT _store, -1, 0, 0, 0, 0, string_agg(sha256(int4send(n)), '')
    FROM generate_series(1, 1024) n;
    DELETE FROM "quorate".quorate_log WHERE store = _store AND slot = -1;
END $$;
CREATE FUNCTION quorate.quorate_write_part(_store text, _slot bigint, _writer bigint, _part integer, _data bytea, _lock_timeout text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    PERFORM set_config('synchronous_commit', 'off', true),
        set_config('lock_timeout', _lock_timeout, true);
    INSERT INTO "quorate".quorate_snapshot VALUES (_store, _slot, _writer, _part, _data);
END $$;
CREATE TABLE quorate.quorate_head (
    store text NOT NULL,
    format integer NOT NULL,
    grace_ms bigint NOT NULL,
    slot bigint DEFAULT 0 NOT NULL,
    chain bigint NOT NULL,
    log_bytes bigint DEFAULT 0 NOT NULL,
    now_ms bigint NOT NULL,
    clock_ms bigint NOT NULL,
    txid bigint NOT NULL,
    instance text NOT NULL,
    timeline text,
    epoch bigint NOT NULL,
    previous_epoch bigint DEFAULT 0 NOT NULL,
    epoch_slot bigint DEFAULT 0 NOT NULL,
    grace_until_ms bigint DEFAULT 0 NOT NULL,
    snapshot_slot bigint DEFAULT 0 NOT NULL,
    snapshot_writer bigint NOT NULL,
    snapshot_parts integer NOT NULL,
    snapshot_log_bytes bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate=off, toast.vacuum_truncate=off);
CREATE TABLE quorate.quorate_log (
    store text NOT NULL,
    slot bigint NOT NULL,
    chain bigint NOT NULL,
    log_bytes bigint NOT NULL,
    now_ms bigint NOT NULL,
    clock_ms bigint NOT NULL,
    entry bytea NOT NULL,
    is_confirmed boolean DEFAULT false NOT NULL
)
WITH (vacuum_truncate=off, toast.vacuum_truncate=off);
CREATE TABLE quorate.quorate_snapshot (
    store text NOT NULL,
    slot bigint NOT NULL,
    writer bigint NOT NULL,
    part integer NOT NULL,
    data bytea NOT NULL
)
WITH (vacuum_truncate=off, toast.vacuum_truncate=off);
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -6626579368479216938, 374, 98, 1798718222344, 740, '1798718222124942/base/16384/', '7725435936889930239/00000001/16384', 926443832931979946, 926443832841696182, 2, 20020, 0, 1800280431271448001, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 166, -1711031551278667508, 20588, 2947, 1798718225327, 1090, '1798718222124942/base/16384/', '7725435936889930239/00000001/16384', 926443833408291877, 0, 0, 0, 120, 1591020993297566705, 5, 14252);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -7714074239922755569, 77, 6, 1798718222252, '\x970093000100cf0cdb63c1e8e173b6009196a177cf2905484d2b0fff670101ce013494499291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 7630303639830903640, 96, 20, 1798718222266, '\x970193000100000090cf0cdb63c1ee4312aa00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -1474398027830111024, 176, 72, 1798718222318, '\x970093000100cf69e448bbbc7dbb58ce148f51439196a177cf0e5432ee330886550101ce0134948b9291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 1583267930040668202, 217, 76, 1798718222322, '\x970093000100d3eb89e2ce2da654d0ce28cac46e9196a177cf0e5432ee330886550303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 2587545173448742009, 333, 94, 1798718222340, '\x970093000100cf15f8e5cb3a57902ace28cac46e9196a177cf2e99b61dc4fa372b0101ce013494a1929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -6626579368479216938, 374, 98, 1798718222344, '\x970093000100cf23e8cea037b05479ce9e2c857e9196a177cf2e99b61dc4fa372b0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -6641713083187276711, 7166, 330, 1798718222710, '\x970093000100cf2b7b4fa1fe0263f6cea319bca19196a177cf0cc9ea92fc0377c53636ce01349614919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -490801573538252679, 7224, 331, 1798718222711, '\x970093000100d3a3d3e523e08ed459cea319bca19196a177cf0cc9ea92fc0377c53737ce01349616919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 432185983989217271, 7282, 332, 1798718222712, '\x970093000100d3f9305291ba0cb879cea319bca19196a177cf0cc9ea92fc0377c53838ce01349617919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -4519629237470041670, 7340, 334, 1798718222714, '\x970093000100cf05ff6edcd49477f7cea319bca19196a177cf0cc9ea92fc0377c53939ce01349618919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 6078417855735204411, 7398, 335, 1798718222715, '\x970093000100d3c1470d279020e9bacea319bca19196a177cf0cc9ea92fc0377c53a3ace01349619919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 6161680568013980152, 7456, 337, 1798718222717, '\x970093000100cf545ae0d5bf7d0a3bcea319bca19196a177cf0cc9ea92fc0377c53b3bce0134961a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -4045839573341583300, 7514, 339, 1798718222719, '\x970093000100cf5582afd4a3e681f8cea319bca19196a177cf0cc9ea92fc0377c53c3cce0134961d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -855067439925540341, 7572, 340, 1798718222720, '\x970093000100d3c7da4a5804c1c83ccea319bca19196a177cf0cc9ea92fc0377c53d3dce0134961e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -9097024958396618686, 7630, 341, 1798718222721, '\x970093000100d3f42230b1983c4a0bcea319bca19196a177cf0cc9ea92fc0377c53e3ece0134961f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -2984887395663707459, 7688, 343, 1798718222723, '\x970093000100d381c0dfff99e82842cea319bca19196a177cf0cc9ea92fc0377c53f3fce01349621919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -3653098273451523499, 7746, 344, 1798718222724, '\x970093000100d3d6938cba6eec82bdcea319bca19196a177cf0cc9ea92fc0377c54040ce01349622919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -2649226467781746628, 7804, 345, 1798718222725, '\x970093000100d3cd4d9679a9544255cea319bca19196a177cf0cc9ea92fc0377c54141ce01349623919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -8031608873290049933, 7877, 1348, 1798718223728, '\x970093000100d3db3c0e90524e603ccea319bca19196a177cf0cc9ea92fc0377c54242ce01349a0e919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -6315698683634966853, 7952, 1351, 1798718223731, '\x970093000100d39089fe4874abd673ce4c41c2119196a177cf0cc9ea92fc0377c54343ce01349a11919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -3017762524720755215, 8024, 1353, 1798718223733, '\x970093000100d3a85a21825d891ebbce15b3bbaf9196a177cf0cc9ea92fc0377c54444ce01349a13919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 1292088291720407581, 8086, 1354, 1798718223734, '\x970093000100d3d61ec0f8f9888df1ce048fbb459196a177cf0cc9ea92fc0377c54545ce01349a14919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 5656853559558790751, 8215, 1355, 1798718223735, '\x970093000100cf11ee6b749e6faa1dce93a213289196a177cf0cc9ea92fc0377c54646ce01349a1691950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -8672113600200865992, 8296, 1357, 1798718223737, '\x970093000100cf4e812e5753e7de5fceb8a5b1289196a177cf0cc9ea92fc0377c54747ce01349a17919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 3018706820644507965, 8346, 1358, 1798718223738, '\x970093000100d387a676a0a0318738cee73dbb149196a177cf0cc9ea92fc0377c54848ce01349a1891940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 7829165792967348403, 8502, 1360, 1798718223740, '\x970093000100cf29e499dc0d90913dcee73dbb149196a177cf0cc9ea92fc0377c54949ce01349a1a919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a343536392c2273696e6365223a313739383731383232332e373339323136332c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 4768624070820666982, 8663, 1362, 1798718223742, '\x970093000100cf6ca6c8ced97550b3ce727ab1869196a177cf0cc9ea92fc0377c54a4ace01349a1c919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a343536392c2273696e6365223a313739383731383232332e373431313530312c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 58679665335063672, 8851, 1363, 1798718223743, '\x970093000100cf422d8e53c0a49e66ce1f02cb9e9196a177cf0cc9ea92fc0377c54b4bce01349a1d91950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -270931530293859693, 9035, 1365, 1798718223745, '\x970093000100cf00d078d83fd5d478ceb7ae4c539196a177cf0cc9ea92fc0377c54c4cce01349a1f91950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -2569719901687029035, 9232, 1367, 1798718223747, '\x970093000100d3fc3d75356a61aa93ce80955c989196a177cf0cc9ea92fc0377c54d4dce01349a2191950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -6553856108063706040, 9374, 1372, 1798718223752, '\x970093000100d3dc56855d47b162d5cef6d8d90b9196a177cf0398bafe0751589c0101ce01349a269291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f316537373962633938353732356238622f646333373431653330306339616664322fc40d22636c69656e743a343536392200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -4471788620222504939, 10099, 1375, 1798718223755, '\x970093000100d3a50c0697f1d6b448cefeec0e349196a177cf0398bafe0751589c0303ce01349a2991950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862c4fa7b2270726f6772616d223a2231653737396263393835373235623862222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232332e3735343632332c2273747265616b5f7374617274223a313739383731383232332e3735343632337d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -2644941742032066197, 10549, 1484, 1798718223864, '\x970093000100d3c1f103f14500e015cef7271c459196a177cf0cc9ea92fc0377c54e4ece01349a9691950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501357b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232332e3735343632332c2273747265616b5f7374617274223a313739383731383232332e3735343632332c2272756e73223a5b7b227363686564756c6564223a313739383731383232332e302c2274726967676572223a226d616e75616c2d6461613637343064227d5d2c226c6173745f74726967676572223a226d616e75616c2d6461613637343064227d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 7778640823031874796, 10702, 1487, 1798718223867, '\x970093000100d3db4b477fc693696bce8e89ba3c9196a177cf0398bafe0751589c0404ce01349a98919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a343536392c2273696e6365223a313739383731383232332e383636323035352c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -1632413630505358590, 11324, 1490, 1798718223870, '\x970093000100cf6bf3489d942ac4ecce57f7f2be9196a177cf0398bafe0751589c0505ce01349a9c91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e17b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232332e3735343632332c2273747265616b5f7374617274223a313739383731383232332e3735343632332c2272756e73223a5b7b227363686564756c6564223a313739383731383232332e302c2274726967676572223a226d616e75616c2d6461613637343064222c2273746172746564223a313739383731383232332e383639373634382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343733303330363036303332332c22776f726b6572223a22636c69656e743a34353639222c2273746172746564223a313739383731383232332e383639373634387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6461613637343064222c226f776e6572223a2264633337343165333030633961666432222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -311797565453052681, 12090, 1494, 1798718223874, '\x970093000100d3e9588073b338eb02ce3f8b56cb9196a177cf0398bafe0751589c0606ce01349aa091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ef7b226964223a227365636f6e64206a6f622f323032362d31322d33315431313a35373a30335a2f6d616e75616c2d6461613637343064222c227363686564756c6564223a22323032362d31322d33315431313a35373a30335a222c2273746172746564223a22323032362d31322d33315431313a35373a30332e3836393736355a222c22656e646564223a22323032362d31322d33315431313a35373a30332e3837323436355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a34353639222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501597b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232332e3735343632332c2273747265616b5f7374617274223a313739383731383232332e3735343632332c226c6173745f74726967676572223a226d616e75616c2d6461613637343064222c227265636f72646564223a312c226c6173745f73756363657373223a313739383731383232332e302c226f776e6572223a2264633337343165333030633961666432222c226c6173745f656e646564223a313739383731383232332e383732343635347d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 2820420678706366857, 12145, 1496, 1798718223876, '\x970093000100d3fbac45c42556d4f7cef52cad339196a177cf0398bafe0751589c0707ce01349aa2919327cf0cdb63c20aa70431c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -8167583388232515036, 12200, 1597, 1798718223977, '\x970093000100cf272425a9ff758989ce179c5c9e9196a177cf0398bafe0751589c0808ce01349b06919327cf0cdb63c20aa70430c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 7206338472429495794, 12241, 1598, 1798718223978, '\x970093000100d38ea6ea2e9f050224ce20a4c6eb9196a177cf0398bafe0751589c0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -8337774843403527270, 12744, 1600, 1798718223980, '\x970093000100cf64020ea8ec6425f2ce20a4c6eb9196a177cf0cc9ea92fc0377c54f4fce01349b0a91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232332e3735343632332c2273747265616b5f7374617274223a313739383731383232332e3735343632332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6461613637343064222c227265636f72646564223a312c226c6173745f73756363657373223a313739383731383232332e302c226f776e6572223a2264633337343165333030633961666432222c226c6173745f656e646564223a313739383731383232332e383732343635347d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 3090617022926408514, 12802, 1602, 1798718223982, '\x970093000100d38c4a45f491be9b9ace49d753f99196a177cf0cc9ea92fc0377c55050ce01349b0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 3822348284208532335, 12860, 1603, 1798718223983, '\x970093000100cf2ae413cebc4dcb42ce49d753f99196a177cf0cc9ea92fc0377c55151ce01349b0d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 155455324974056579, 12918, 1604, 1798718223984, '\x970093000100cf350bb5834812cb6fce49d753f99196a177cf0cc9ea92fc0377c55252ce01349b0e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -3735217662990516052, 12976, 1605, 1798718223985, '\x970093000100cf022849cb5f858483ce49d753f99196a177cf0cc9ea92fc0377c55353ce01349b0f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 7027484942337653641, 13034, 1606, 1798718223986, '\x970093000100d3cc29d75356af80acce49d753f99196a177cf0cc9ea92fc0377c55454ce01349b10919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -2342742977933778657, 13092, 1608, 1798718223988, '\x970093000100cf6186a45264713b89ce49d753f99196a177cf0cc9ea92fc0377c55555ce01349b11919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -8607409619788786404, 13150, 1609, 1798718223989, '\x970093000100d3df7ce7ac8837611fce49d753f99196a177cf0cc9ea92fc0377c55656ce01349b13919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -149288176134045489, 13208, 1611, 1798718223991, '\x970093000100d3888c568e0835951cce49d753f99196a177cf0cc9ea92fc0377c55757ce01349b15919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -5759446195154574082, 13266, 1613, 1798718223993, '\x970093000100d3fded9f31dc5d40cfce49d753f99196a177cf0cc9ea92fc0377c55858ce01349b17919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 1577804154179574145, 13324, 1614, 1798718223994, '\x970093000100d3b01256334ad624fece49d753f99196a177cf0cc9ea92fc0377c55959ce01349b18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -7458466649623806697, 13382, 1615, 1798718223995, '\x970093000100cf15e57c84c7025981ce49d753f99196a177cf0cc9ea92fc0377c55a5ace01349b19919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 6753754897958047860, 13440, 1616, 1798718223996, '\x970093000100d3987e34194c133d17ce49d753f99196a177cf0cc9ea92fc0377c55b5bce01349b1a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -7315576239716788062, 13498, 1618, 1798718223998, '\x970093000100cf5dba284bf8d81074ce49d753f99196a177cf0cc9ea92fc0377c55c5cce01349b1c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -2561055952737449994, 13556, 1619, 1798718223999, '\x970093000100d39a79da2b686498a2ce49d753f99196a177cf0cc9ea92fc0377c55d5dce01349b1d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 3409016013630025263, 13614, 1621, 1798718224001, '\x970093000100d3dc754d2e172f47f6ce49d753f99196a177cf0cc9ea92fc0377c55e5ece01349b1e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 725684013296199812, 13672, 1622, 1798718224002, '\x970093000100cf2f4f4200ae092e2fce49d753f99196a177cf0cc9ea92fc0377c55f5fce01349b20919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -2754258393522028519, 13730, 1624, 1798718224004, '\x970093000100cf0a1225c3e7b32884ce49d753f99196a177cf0cc9ea92fc0377c56060ce01349b22919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -105957838147790066, 13788, 1625, 1798718224005, '\x970093000100d3d9c6e895727b4019ce49d753f99196a177cf0cc9ea92fc0377c56161ce01349b23919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -2507266434981224191, 13846, 1627, 1798718224007, '\x970093000100d3fe878fe858085b0ece49d753f99196a177cf0cc9ea92fc0377c56262ce01349b24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 2423135992447389948, 13904, 1628, 1798718224008, '\x970093000100d3dd34667621af2101ce49d753f99196a177cf0cc9ea92fc0377c56363ce01349b26919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 7516843138016087717, 13962, 1629, 1798718224009, '\x970093000100cf21a0b558c84a50fcce49d753f99196a177cf0cc9ea92fc0377c56464ce01349b27919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 6531005044052656475, 14020, 1633, 1798718224013, '\x970093000100cf6851310211c80ea5ce49d753f99196a177cf0cc9ea92fc0377c56565ce01349b2b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 445319979922979077, 14078, 1639, 1798718224019, '\x970093000100cf5aa2ca7c1d0b015bce49d753f99196a177cf0cc9ea92fc0377c56666ce01349b30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -9197185276016464288, 14136, 1641, 1798718224021, '\x970093000100cf062e18298eb17905ce49d753f99196a177cf0cc9ea92fc0377c56767ce01349b32919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 8138921581911899789, 14194, 1643, 1798718224023, '\x970093000100d3805d08b86195ee60ce49d753f99196a177cf0cc9ea92fc0377c56868ce01349b35919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -6564785106707876271, 14252, 1644, 1798718224024, '\x970093000100cf70f3420e909e7e8dce49d753f99196a177cf0cc9ea92fc0377c56969ce01349b36919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 6333084919118076922, 14310, 1646, 1798718224026, '\x970093000100d3a4e532ba27e6f651ce49d753f99196a177cf0cc9ea92fc0377c56a6ace01349b38919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 1788179682290898497, 14368, 1647, 1798718224027, '\x970093000100cf57e3a32e086a9bface49d753f99196a177cf0cc9ea92fc0377c56b6bce01349b39919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -1334041301064692018, 14426, 1648, 1798718224028, '\x970093000100cf18d0e3f265851641ce49d753f99196a177cf0cc9ea92fc0377c56c6cce01349b3a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -2685865457936209118, 14484, 1650, 1798718224030, '\x970093000100d3ed7c88813656cecece49d753f99196a177cf0cc9ea92fc0377c56d6dce01349b3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -1049216303491393940, 14542, 1651, 1798718224031, '\x970093000100d3dab9e398a9386b22ce49d753f99196a177cf0cc9ea92fc0377c56e6ece01349b3d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 9044852539712007200, 14600, 1652, 1798718224032, '\x970093000100d3f1706f54b9d8d66cce49d753f99196a177cf0cc9ea92fc0377c56f6fce01349b3e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -6026057348578271561, 14658, 1654, 1798718224034, '\x970093000100cf7d85c5769352ec20ce49d753f99196a177cf0cc9ea92fc0377c57070ce01349b40919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 8651897158266829284, 14716, 1655, 1798718224035, '\x970093000100d3ac5f24c4d5dc1eb7ce49d753f99196a177cf0cc9ea92fc0377c57171ce01349b41919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 842938546936002686, 14774, 1657, 1798718224037, '\x970093000100cf7811b6a02fb4b9e4ce49d753f99196a177cf0cc9ea92fc0377c57272ce01349b43919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 7899554562347101364, 14832, 1658, 1798718224038, '\x970093000100cf0bb2b824719ab87ece49d753f99196a177cf0cc9ea92fc0377c57373ce01349b44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -3668096991322744293, 14890, 1659, 1798718224039, '\x970093000100cf6da0db055483ecb4ce49d753f99196a177cf0cc9ea92fc0377c57474ce01349b45919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -2554672938418822570, 14948, 1660, 1798718224040, '\x970093000100d3cd184d3886875a1bce49d753f99196a177cf0cc9ea92fc0377c57575ce01349b46919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -6993256645405354595, 15006, 1661, 1798718224041, '\x970093000100d3dc8bfa7f6c3e2256ce49d753f99196a177cf0cc9ea92fc0377c57676ce01349b47919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -6234925189695057750, 15064, 1663, 1798718224043, '\x970093000100d39ef2f6220379559dce49d753f99196a177cf0cc9ea92fc0377c57777ce01349b49919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 791134155647050640, 15122, 1664, 1798718224044, '\x970093000100d3a9791892f31750aace49d753f99196a177cf0cc9ea92fc0377c57878ce01349b4a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -4037446567687978999, 15180, 1665, 1798718224045, '\x970093000100cf0afaac52ad056390ce49d753f99196a177cf0cc9ea92fc0377c57979ce01349b4b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -7017562799840596757, 15238, 1666, 1798718224046, '\x970093000100d3c7f81bbced568009ce49d753f99196a177cf0cc9ea92fc0377c57a7ace01349b4c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -6090278882474509655, 15296, 1667, 1798718224047, '\x970093000100d39e9c9bd06e816cebce49d753f99196a177cf0cc9ea92fc0377c57b7bce01349b4d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -4083530143336821533, 15354, 1668, 1798718224048, '\x970093000100d3ab7afb9fc30b3aa9ce49d753f99196a177cf0cc9ea92fc0377c57c7cce01349b4e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 2877203466883078075, 15412, 1670, 1798718224050, '\x970093000100d3c75462f858cf0ce3ce49d753f99196a177cf0cc9ea92fc0377c57d7dce01349b4f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 8978675698889659800, 15470, 1671, 1798718224051, '\x970093000100cf27ede14f1e1697bbce49d753f99196a177cf0cc9ea92fc0377c57e7ece01349b51919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 2197999535374906911, 15528, 1672, 1798718224052, '\x970093000100cf7c9aa9fa21c01598ce49d753f99196a177cf0cc9ea92fc0377c57f7fce01349b52919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -6215775613198291123, 15588, 1673, 1798718224053, '\x970093000100cf1e80dcee927eb61fce49d753f99196a177cf0cc9ea92fc0377c5cc80cc80ce01349b53919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 5065040156372165680, 15648, 1674, 1798718224054, '\x970093000100d3a9bd21032bc7af4dce49d753f99196a177cf0cc9ea92fc0377c5cc81cc81ce01349b54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 2302432815917028237, 15722, 2679, 1798718225059, '\x970093000100cf464aa32fbda6e430ce49d753f99196a177cf0cc9ea92fc0377c5cc82cc82ce01349f40919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -266737368105564290, 15798, 2684, 1798718225064, '\x970093000100cf1ff3e2727fefd38dcec048470c9196a177cf0cc9ea92fc0377c5cc83cc83ce01349f45919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 7595597391927167130, 15871, 2687, 1798718225067, '\x970093000100d3fc4c5bc6e5bec77ecec250f3739196a177cf0cc9ea92fc0377c5cc84cc84ce01349f48919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 748847473137664897, 15934, 2689, 1798718225069, '\x970093000100cf6968fb95b2b3c89ace750e48e79196a177cf0cc9ea92fc0377c5cc85cc85ce01349f4a919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -5810115950337451343, 16062, 2691, 1798718225071, '\x970093000100cf0a6470cf2b51c381cea7462bd99196a177cf0cc9ea92fc0377c5cc86cc86ce01349f4c91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 7669616676689213151, 16144, 2693, 1798718225073, '\x970093000100d3af5e5253944e1ab1ce3bc01c339196a177cf0cc9ea92fc0377c5cc87cc87ce01349f4e919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -4812596432218664494, 16196, 2695, 1798718225075, '\x970093000100cf6a6ff3bb6978f6dfceaf05ba479196a177cf0cc9ea92fc0377c5cc88cc88ce01349f5091940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 242492402851625012, 16352, 2697, 1798718225077, '\x970093000100d3bd36390b0a4b51d2ceaf05ba479196a177cf0cc9ea92fc0377c5cc89cc89ce01349f52919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a343536392c2273696e6365223a313739383731383232352e3037363635332c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -2617977548931168475, 16514, 2700, 1798718225080, '\x970093000100cf035d818e3cb3b834cea936517d9196a177cf0cc9ea92fc0377c5cc8acc8ace01349f55919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a343536392c2273696e6365223a313739383731383232352e303739333434332c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -8817185365072174984, 16703, 2702, 1798718225082, '\x970093000100d3dbab134a36028725ced39571789196a177cf0cc9ea92fc0377c5cc8bcc8bce01349f5791950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 8913013193966847514, 16887, 2704, 1798718225084, '\x970093000100d385a310a03c19a078cedc6715019196a177cf0cc9ea92fc0377c5cc8ccc8cce01349f5a91950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -4744418321966005505, 17084, 2707, 1798718225087, '\x970093000100cf7bb16246d8c3861ace8ea46a579196a177cf0cc9ea92fc0377c5cc8dcc8dce01349f5c91950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 8230818211998988209, 17225, 2714, 1798718225094, '\x970093000100d3be2870ac555c82ffcedfd4b8299196a177cf14a8e507b41faa140101ce01349f639291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f666365646534616561306337623766382f326332653338663236643263333463352fc40d22636c69656e743a343536392200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -181472600792677315, 17946, 2718, 1798718225098, '\x970093000100cf7239bd8e1903f7b1ceec350e979196a177cf14a8e507b41faa140303ce01349f6791950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638c4f97b2270726f6772616d223a2266636564653461656130633762376638222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232352e303937353037322c2273747265616b5f7374617274223a313739383731383232352e303937353037327d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 698544939636051908, 18397, 2827, 1798718225207, '\x970093000100d3fd7b47a18d49443dcefc7aa7f59196a177cf0cc9ea92fc0377c5cc8ecc8ece01349fd591950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232352e303937353037322c2273747265616b5f7374617274223a313739383731383232352e303937353037322c2272756e73223a5b7b227363686564756c6564223a313739383731383232352e302c2274726967676572223a226d616e75616c2d3735303933303665227d5d2c226c6173745f74726967676572223a226d616e75616c2d3735303933303665227d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 3965297360881950282, 18549, 2830, 1798718225210, '\x970093000100cf09b1baebeaa74fc4ce850966259196a177cf14a8e507b41faa140404ce01349fd8919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a343536392c2273696e6365223a313739383731383232352e323039363637372c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 2471385119328895177, 19170, 2834, 1798718225214, '\x970093000100cf370790f0d0299e4acef1bd7d4e9196a177cf14a8e507b41faa140505ce01349fdb91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e27b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232352e303937353037322c2273747265616b5f7374617274223a313739383731383232352e303937353037322c2272756e73223a5b7b227363686564756c6564223a313739383731383232352e302c2274726967676572223a226d616e75616c2d3735303933303665222c2273746172746564223a313739383731383232352e323133333235372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343733303330363036303334332c22776f726b6572223a22636c69656e743a34353639222c2273746172746564223a313739383731383232352e323133333235377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3735303933303665222c226f776e6572223a2232633265333866323664326333346335222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 5807431434317829223, 19933, 2837, 1798718225217, '\x970093000100cf224c1fac0cc900c9cebcf854779196a177cf14a8e507b41faa140606ce01349fdf91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ee7b226964223a227468697264206a6f622f323032362d31322d33315431313a35373a30355a2f6d616e75616c2d3735303933303665222c227363686564756c6564223a22323032362d31322d33315431313a35373a30355a222c2273746172746564223a22323032362d31322d33315431313a35373a30352e3231333332365a222c22656e646564223a22323032362d31322d33315431313a35373a30352e3231353830345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a34353639222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232352e303937353037322c2273747265616b5f7374617274223a313739383731383232352e303937353037322c226c6173745f74726967676572223a226d616e75616c2d3735303933303665222c227265636f72646564223a312c226c6173745f73756363657373223a313739383731383232352e302c226f776e6572223a2232633265333866323664326333346335222c226c6173745f656e646564223a313739383731383232352e323135383033367d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 8389127916807759582, 19988, 2839, 1798718225219, '\x970093000100cf5098241ed3f39467ce2c0a9b2d9196a177cf14a8e507b41faa140707ce01349fe1919327cf0cdb63c20aa70437c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 5270448298971101286, 20043, 2942, 1798718225322, '\x970093000100cf746c2b6490a3a6dece1a8d47da9196a177cf14a8e507b41faa140808ce0134a047919327cf0cdb63c20aa70436c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 4340431973952363805, 20084, 2944, 1798718225324, '\x970093000100cf492464cdcb3bf866ce966296389196a177cf14a8e507b41faa140909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -1711031551278667508, 20588, 2947, 1798718225327, '\x970093000100cf3c3c4fe23b2d9d1dce966296389196a177cf0cc9ea92fc0377c5cc8fcc8fce0134a04c91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383731383232352e303937353037322c2273747265616b5f7374617274223a313739383731383232352e303937353037322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3735303933303665222c227265636f72646564223a312c226c6173745f73756363657373223a313739383731383232352e302c226f776e6572223a2232633265333866323664326333346335222c226c6173745f656e646564223a313739383731383232352e323135383033367d0000c2c200c2c2c290cf0cdb63c20aa704250001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1800280431271448001, 0, '\x78019b7c9ee776f2c1170f8bb7c1197718041980e008035c04ce980c9238c70424ce0a779c6370606038c438a1810100d9ce1f21');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1800280431271448001, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2683533997649105348, 0, '\x78019b7c5ebbda7fe13fa6e46fe7796e271fe25acea27a8741d046e42ca3c7b9c5927b161e6180896bc318aa936d181818ce310189b3c2bde7181c18180e314e68600000b97d1c62');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2683533997649105348, 1, '\x78019b3e0108264d3aaf637cf2eb66ae7a8529671985b91a164c3acf73f2d5a43fcce54781021ea68da673980e899ce7b99d7c886b398b2a03c3840987181818164c980000e3731c30');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2683533997649105348, 2, '\x7801cd54cb6ed340146d2a5afa445462c5024523a005d2f815c74e9620566c58745584a2b13d49a7713c661eb421f23fa048161bf6fc07326b3e807f60cf0aeed8cda3a55db0c3594473e73ece9d7bcefdf4795a6cf72917d208c69288bc585df9bdb6565b99163b95396431533c2fd6069c90a4b6ba0a5717116494ca715eac54fe772a7f729e524e930144c45812bebe5efbbef323fcbaf5e5d6e369b1ff4e310e6663c0994a8571c6f89070619897bf4e5edc9da0048f08eaa2322fca3637e7899e4c8b07b344a72c1046e9f2c836e1600809f9f36fb5d3cb09ea70871a28227d9a50495982ba1334a4490415447842221513b80fb9be4166dda95bf07b0a26f9010c2f156729315e634e05d8b094ba7b81ba7e0305381cb27ebf0727ab6936d029855bae8f66d3cc1a684012024d97352d28a1b8601c7cbd8eef59be6ddbcd9663fbb6e53690909ce0610f7ae0f27a0f2a7a295682006ec91569a0180bd9939c0e060492a2114e148e0fb1db6e9ba6e700564e42c6231d00c54b6fa1c290080d77010170b333c009297014764cbb1dd9bee7f9ae6b418e328c2455964590dbeab45c3bdbbdb706acb06f1cc97b1831742f0c3f0a1cbf1dfa8ed3f7dc20f0f3e2d704a59c0d381e41e1abd750f8842d38f0ff8c70c44aba0073549a322e9b211ba530e180c6548e9bd58b037a01d209490fe8150e8582162ddfb15aa663f96eb6bbab55f66cf6683103973991f5e9aa28bcbc7831810711c00c14c69424124aa41406db72db1da846931004b33454a7e3f99e0b144d091f514d572bbb7d7baea3fd69615e5f5f90114e4f18275741c0c89eff33888ee7b59730d8d9c6c61cc3c1b4b83fc3c015706459cb665efc9c20dd61b50534030c1bb87968d9878e7564595dd7eb9af6b1f137ed67a2d6c1d785e8f1689969615ce7d0745b6dbf6d1e83df05f16ff0d212d05e8b9d003aab16db7c50e584c087290954d15b2d6289de3717c29dc939dbdbd3ac3898bd885e666af126119638c0821834398c980a645e1c4d901ca73ae3cc06599737677d1604f69029208dde032c8e8826926d9a4dd83b34026ebc4138a9c363bfcdb6b7358a8737a0802602766e547f79f16a8ea0b25cad3fb7ea3d19b301145dd4b7aafa11c130062bdbdaaaad7c2cbf3f9328194f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2683533997649105348, 3, '\x78019b3e61cab4f33cb7930f712d67513bc7aa16c30022f80f2f38041756870b0b210b6bc08545908535e1c26240e10920000024c22949');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2683533997649105348, 4, '\x7801ed554b6fd340106e4878b5491f8084c401552b10a875eb57fc48ae883b12278450b4b637c9368e37ecae694be4ff50a98af809fc0d84c299132710bf85d9bc13354d3970a9b00fd6ec7e3b333bdfcce74f6767bfd61e9ef78b75ca85d44316b394e7be2c2cdce8f5f39c44b95c6eedbcbf3e84365842f2009c310bbd7e413096e4f30ab731c49176479ede04e0c80e4e2511cade1ced9f7428a749e3162cedbf4f19c792e8310b5b421f009e5a86b27463fef16e03deb8182f481b779a8c93c543fe1d38f46c7ca8c159da11fa31e32dc2c522b67217b04fc65821b14ca719b15406ec441f7ed601f87c0930c2120758109d2607114b03b901e0d763f0110ba63ec198e4e24781edbba16fdb75cf09025fc75158312c37b27ccff31dc75ccc362c825f6ba9df0f7041ca12a12f3a2ec1b1c74b8fa95b932b40367bfd1f5d94e036415534606d176e833414913a4da884d0a8da452d9a440010619344694c603fe46a0719bbf6ae09ef1e2cc98fb0f032e5ac43f4579853016b584ad54602557d0d05386cb17abd0696796868e888c22e57a67168641a6a908440130d629a1022e58271c07a15df337dcbb20ecbb6e55ba6a3212139c1ad1a5c93cb8b1059a9a43a796f5ca0f9b65484cd37a551df5a5dcfeddeb79c7b1daba5219e2640c3dbee8462a07ba6ee4096e4b4d12040076ae324c5f101765cd7303c1b65ef341463216b97404a9b37808e47633a54b889480cd8d8595dfe1d28ffefffe55f2cbf1a06980232cf9853767d7776fe60a046c3a8065ab21681f9ad1865cf366cc38517be1a1a4a2a901cc69424b25a76dc0a8cf1d208d915c8d7103b86c106a78b5a089ea9a835490cb94b9e92acb49dffbba9bdd7ebbfe8a22613a002a39cc169878243953a644e9310b46da6979db2e53b960528c2db544993996d6de5be177f865fd73f17f6ff8dcadfeff54b73452d162721f7562af90368fd37d7b3f5572807481309198f06ed3dd219918621118ab8e99f0114ea922e1b0421c9d0cbf49053ae941d2b2bed14d6cee0f9037c90f756');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1591020993297566705, 0, '\x78019b7c79c953a35deacfbe059ee7b99d7c886b398bea1d06c10a8db36c39e73caf07ff3cc200133784315427573030309c6302126785fbce313830301c629cd0c0000024f81e4f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1591020993297566705, 1, '\x78019b3e0108264f3aaf637cf2eb66ae7a8529671985b91a164c3acf3c63d73ff6c0883953ceb2d98105784ebe9af487b9fc28502027b331730ed3218df33cb7930f712d675165609830e1100303c382091300397124a5');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1591020993297566705, 2, '\x7801cd57dd6ee344146e2bba3ffd012a0162dbddfe8c28db8534f6d8f15f2e415cc10517cbcdae5035b627a9dbc463666c764be47740912c1e81f740e69a078067806bb88133713c49d3a46ad15e34bda87c66ce9cef7cf3cd39333ffdb1f4e1b05cef445ca49a7f915251942b4bffaeae2e2f0dcb8dca1cb01ecb7851ae7639a5f1f2ca0a0c8d3d683f492f8a72a99aff76359fbe4e221ec55df0e89194f27bf7967fdbf83df865ede7b73e1e964fbfcb1807b3d6e52c4b84f68af173ca85a65ffe7945f9ee00c5a44f511b8dd645f9c3876aa167375d088745b9a5161234607188f2274fd44adab0dcad219d315f68a36087860e1f9a480169f1ebf2995a6134ba0f63a88142da89e2288d588cda03741ec1ca6d2482531a663d0ae301972348df37f731fc7d02a6f407307c91719650ed6bc223013692a6924781da6e03f92438679dce097ce1a6de4067118c72f9a937f5bc81ba34a640df2826861019178cc35cc7731dec1a86d16c99866b60ab8144ca29393f811c783a7f46244e1292090ab8539ed106ea11919ea43cea76292c8afa24ce48ef9858b6adeb8e09583910c843e900c147b34516045448b81308809bbd029cb00409034f37ecd0701dc7b52c0c6b8cdc685cad3271b25a5ecb32f2cdf756415fc6c22df91ec402d90bcd0d7dd3b503d7343b8ee5fb6e51fe3d4009675d4efa10787618029fb2899aeece16f6d9482ea09c2c49184f9b01eb27b0c37ed48bd28b66c538a0177008037a02f20ace45062962d7c42dddc4ae956f6ecaf3ba7789b44aeb0b855c0ddf1d1aae28d96c3a56cb36cc85429e4cb8a18e43426ca7a58737d4b129cf5fade330309d16a6a6ae071ee984c6221d9b4dd7315ab6d5ca0f8ea490cdc57ba2948ca9e3787ee0b9966358beeb17e53fd34a9e1d9e28f9aeede19b90f2c18194f2a7356d3d066a5735597ecd760aa7283f1fc0d91650e450d08b689c0243490435aa65d91ec8278a03e82253f5c9f41cd7b1a0da2694f7235979717effbe6a094f87a53e3fbea07d929c324e674140f5f9ecd6203cc7b1a73018f983070ac3d1b06c5cc6a0cef31c123068e67624c0e1313d03db70bca648d8d951008e87255e0060110b38f81f285a185b3a341385c2c81f3f56289ac372bb46c133a8fad3dd592fca3f07486e74754390c54c33a0db1c63e3d8c4cf316e5b4e5b375e68571b59dda6a5f33c1790d0a871ca56376f42136a936beb2f60deb8952d98259b9a9c35e9f2906c75e9517a1d0915e6b02c85e22f6f3c218be50d62dc8aeb069d6f6dc9c3b1738911a50b993d50f2d79892497198c389a938992a8ad77362ca2caee3044a9fed39b6753d2775817c639c1c1e4a4e8e6a4ee4952d9be8242429f189a05a141f872cf3d3a27c3e40e9452259ae6d90d8f44d73bf76027bc032a827f2b6c37a219535c6d0f526dcaea210cac64b44e27d10e0b7f9faba44f1d10214b0b13e7bad55ff8af24b85a0b2ccc65756791becb12e049dc4c755fc90129026ced7d664e06733819528ea54a6f2ff4645bf9aff5834b5d72d08d8db93380e17e19861e02b8541e53ade81310265be0105bbbb32f446e539f58a79f448da37c7f6cbcf98f73f90cf98daa77ec7541eef8c3d661f32dbdbaa2e357e1cfdfe03666837c6');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1591020993297566705, 3, '\x78019b3e61c6b4f33cb7930f712d67513bc7aa16c30022f80f2f38041756870b0b210b6bc08545908535e1c262c8c23a30e1445f64615db87000b2b01e5c380859581f2e1c0c149e0002009f2c4f2d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1591020993297566705, 4, '\x7801ed57db6e1b45188e6b734aeca42984400bad3d89db926ebde7536e11f7487083108af63076b6b677cccc2e6d89fc0e912a8b47e0351032d7dcc015088937e19fb5776d6fbcb673510945f55e5833fbfd87f94ff3ed4f97977f6fb55e8dabed80b248f4488fc4b4f44b6ee3d6685ca6d82f954a5bafc6db13688784b80cc0b9656534ae3042c27299e3762638dc1f442fdf02e074edbe8c30e3ebdde9fb1783800661e76dd87af27d4ca81361b147bc2e1313405391f84a94167fe63b809796e319ee3b837342715ec87a17841ea5421d4ae201139f13dac594e5b1f67b803d4eb12c72a278e611892397bc10277fdb007c5c00f49dc8711d86c5207cea93d88d7600fc550a7e46dc994e5864be58beab5a8667a96adbd45dd7121ddfb325c5f015cb342d5d97f3de7a55d0ab14eafd010e1890908979c53510bb5f28c64f8d3780ec8ec67f5ea0d0e963748a92acd5e13448403e6e0761108169747a81ba41e8038079e7d88f7b18de7b94bf41525dadcbf09cc056f4236c7c115332c0e2970e0d18ec3951c4cb88a1534b40aee37549bb7d062bb92509e859006f295f4a2d6928a00e0e3114516253061331658402d6b42d53b614456969aa6229b22e201651ec74cfe098345a8618d66abc924fd2002d96254fd862514aedbdf5f1bc3dfaad64dcc4680988c621a4e1db8b2cc590eeb9b843b2221a743a18d281fa4e183bbda78e6e189264aa68f89d807a0e8bce56406abbb7201d77d3747073d99048b2b1bf3efcfb10fe7fde843f1f7ede0cd005783163ba6658c67cff41434d9b91377444ba18fad79634539554c98007fe053419a99064af17e0303ad574c386362eb430dc20f90222cfa1b141697e1682e6809d9de31ef81ed1180f6bb7cbd7ebda3ba3f1e717e89c309802539f41e9200085dc75f03c083d986d73b5ac6b8aa52b0aa030ed077c34c9c3bdbdd2efd5bfbc5fb77fae3c793d53fefdd1b8b610d46a353379b276927f00a5ffcdcd2cfd3593034613f608f593f29ece19167b1e663c71b39b0126d48a2a4b8ce070a26526a46bb6a62bc3da7e05aaaec6c050e84f99d401cca3c59d0f2754eae020a1485330e7528700dd995b7f34255387871c599dbe49d8d4c7004d37123ac537f652c4944fdd853d219d94938b6b82584ea864f71e08c80502458c4af63e01a9cd1895ec7f0ad8666a81730b6054994f0b94ea3e203f2b425ee1540f00fd758a867b604e2bbf1552822763d3b45dcfb67453d15dcb157d4f353519ab92e4d94edb5772b7b922d541b15aac38635579cd0d907b502cc78f8e37c1a0d1f88fac5f2791fa1f132bb565c27da1c0fc2fe0552960d868f09aceb1fdac12aef22a453dda20a2c730def41b18ae35bc4ae524f80a69f21dc73035c95fc1ab669006e2bcea5e5ab109af5a4c477383f83721feffbe89ff84d766c15d467bd49665d8a6a1c1d7ccecd3663db5e2adb531b5ca6cac2057734ea6d75e7e265e21578d634eaeaed3bb0fafcbaeb8eb8622e9f08536c7ae8e8e32aa23bfa679ff284fafeaf5cca6b47ea43f5ee05737675e177d98cd95cf26f42a19542bea6c29bd825a3015cdd0b561a359d9ba84df7f61fcf963');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
