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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 6684193675198064650, 374, 137, 1798700900122, 740, '1798700899757269/base/16384/', '7725361536616930340/00000001/16384', 926371178171329812, 926371178006036821, 2, 20036, 0, 1592769997466793020, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 166, 6498398009061545714, 20333, 3254, 1798700903452, 1087, '1798700899757269/base/16384/', '7725361536616930340/00000001/16384', 926371178912452141, 0, 0, 0, 120, 2638723844350697648, 5, 14083);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 5773712482134425317, 77, 13, 1798700899998, '\x970093000100cf0cdb21ada335c155009196a177cf2f5dfc25087a2a780101ce002c433c9291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -2972168318190751548, 96, 36, 1798700900021, '\x970193000100000090cf0cdb21adad0fed1400', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 8051001708775387224, 176, 87, 1798700900072, '\x970093000100d3d6c0bca96d91f0c4ce148f51439196a177cf316458967a0e43f50101ce002c43869291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -2400209629771754282, 217, 93, 1798700900078, '\x970093000100cf6fbae765e99eb058ce28cac46e9196a177cf316458967a0e43f50303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -3316007309513350561, 333, 128, 1798700900113, '\x970093000100d3deb0be0efefb94d6ce28cac46e9196a177cf0d15ce28b60ad6a60101ce002c43ae929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 6684193675198064650, 374, 137, 1798700900122, '\x970093000100d3d1fb2cebc3dba25fce9e2c857e9196a177cf0d15ce28b60ad6a60303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 9199192945090274908, 7074, 421, 1798700900619, '\x970093000100cf36ae6bb82f1f7bf0ce67ff77c09196a177cf0f2e33f5ab7a7e1a3636ce002c45a9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -3316903332081115341, 7132, 422, 1798700900620, '\x970093000100cf7faa193e8062a65cce67ff77c09196a177cf0f2e33f5ab7a7e1a3737ce002c45aa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 8077646445862512397, 7190, 428, 1798700900626, '\x970093000100d3d1f7fdfe40fedf33ce67ff77c09196a177cf0f2e33f5ab7a7e1a3838ce002c45af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 5866767325763425560, 7248, 430, 1798700900628, '\x970093000100cf701990a532d4e70dce67ff77c09196a177cf0f2e33f5ab7a7e1a3939ce002c45b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 3624407202787326846, 7306, 433, 1798700900631, '\x970093000100cf516af1cc9fff5518ce67ff77c09196a177cf0f2e33f5ab7a7e1a3a3ace002c45b4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -4503425897539877318, 7364, 439, 1798700900637, '\x970093000100cf324c7b25e3817b7ece67ff77c09196a177cf0f2e33f5ab7a7e1a3b3bce002c45b6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 5205521097606290828, 7422, 440, 1798700900638, '\x970093000100d3c1809e01a0d7463ace67ff77c09196a177cf0f2e33f5ab7a7e1a3c3cce002c45bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -6364936579420271788, 7480, 444, 1798700900642, '\x970093000100cf483db9dbb59fdd8cce67ff77c09196a177cf0f2e33f5ab7a7e1a3d3dce002c45bf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 963465198625337047, 7538, 448, 1798700900646, '\x970093000100d3a7ab33e765c3cb54ce67ff77c09196a177cf0f2e33f5ab7a7e1a3e3ece002c45c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 3197954355133780290, 7596, 452, 1798700900650, '\x970093000100cf0d5eea7e5583aed7ce67ff77c09196a177cf0f2e33f5ab7a7e1a3f3fce002c45c8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -321028695572057169, 7654, 453, 1798700900651, '\x970093000100cf2c616a8ae1a99142ce67ff77c09196a177cf0f2e33f5ab7a7e1a4040ce002c45c9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 2160426149965751179, 7712, 454, 1798700900652, '\x970093000100d3fb8b7a1a2db873afce67ff77c09196a177cf0f2e33f5ab7a7e1a4141ce002c45ca919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -1596472877797459308, 7785, 1460, 1798700901658, '\x970093000100cf1dfb6023102c638bce67ff77c09196a177cf0f2e33f5ab7a7e1a4242ce002c49b6919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 914886567371446850, 7860, 1468, 1798700901666, '\x970093000100d3e9d8306049563a94ceabd206689196a177cf0f2e33f5ab7a7e1a4343ce002c49c0919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 5508435700746870303, 7932, 1471, 1798700901669, '\x970093000100cf0cb2547c59f39a42ce71408e029196a177cf0f2e33f5ab7a7e1a4444ce002c49c2919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 8690411328754260662, 7994, 1476, 1798700901674, '\x970093000100cf4c71e515bb18de1fce37bf87149196a177cf0f2e33f5ab7a7e1a4545ce002c49c8919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 2617574969015376759, 8123, 1479, 1798700901677, '\x970093000100cf789a8b0f4a6d9ab6ce7d2ee7369196a177cf0f2e33f5ab7a7e1a4646ce002c49ca91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 5953189128652147308, 8204, 1484, 1798700901682, '\x970093000100cf24537e90d91d9b77cee1c995c39196a177cf0f2e33f5ab7a7e1a4747ce002c49d0919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -4853118931378788591, 8254, 1491, 1798700901689, '\x970093000100cf529df9f89e074a6cce279efbdd9196a177cf0f2e33f5ab7a7e1a4848ce002c49d291940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -3714175234795983814, 8410, 1493, 1798700901691, '\x970093000100d3bca6420b7a71a711ce279efbdd9196a177cf0f2e33f5ab7a7e1a4949ce002c49d9919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a323539382c2273696e6365223a313739383730303930312e363930373530342c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -8463625974505553520, 8571, 1499, 1798700901697, '\x970093000100d3cc74994d706eac3aceb72fa9d69196a177cf0f2e33f5ab7a7e1a4a4ace002c49db919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a323539382c2273696e6365223a313739383730303930312e363933313938342c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 7121416427813703087, 8672, 1501, 1798700901699, '\x970093000100d38a8b2904b5d3c190cef3b13b5b9196a177cf0f2e33f5ab7a7e1a4b4bce002c49e1919b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -8853171729018519076, 8856, 1506, 1798700901704, '\x970093000100cf62d45a829d778dafcedd71a4369196a177cf0f2e33f5ab7a7e1a4c4cce002c49e591950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 7233779917227051289, 9053, 1510, 1798700901708, '\x970093000100d385233737f45201dccec320ac859196a177cf0f2e33f5ab7a7e1a4d4dce002c49e991950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 6223109530190831758, 9195, 1521, 1798700901719, '\x970093000100cf64638c822dac4919ce8f1cbcc99196a177cf38c7017c42c496480101ce002c49f59291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f353230643138383764626363616533382f346266356166643361343131393432312fc40d22636c69656e743a323539382200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -7259732991390236344, 9922, 1529, 1798700901727, '\x970093000100cf565ced25715f608ecea9e8bfe49196a177cf38c7017c42c496480303ce002c49fd91950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35323064313838376462636361653338020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35323064313838376462636361653338c4fa7b2270726f6772616d223a2235323064313838376462636361653338222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333935333335373630397d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930312e373236373431382c2273747265616b5f7374617274223a313739383730303930312e373236373431387d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 970463379942160253, 10374, 1640, 1798700901838, '\x970093000100d39b403f4edc004148ce0f70728f9196a177cf0f2e33f5ab7a7e1a4e4ece002c4a6c91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930312e373236373431382c2273747265616b5f7374617274223a313739383730303930312e373236373431382c2272756e73223a5b7b227363686564756c6564223a313739383730303930312e302c2274726967676572223a226d616e75616c2d3064626264656130227d5d2c226c6173745f74726967676572223a226d616e75616c2d3064626264656130227d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 6860674924695976806, 10527, 1649, 1798700901847, '\x970093000100cf0d77c74d64fa377dce4c7bcb1e9196a177cf38c7017c42c496480404ce002c4a74919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a323539382c2273696e6365223a313739383730303930312e383435353635362c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 508315339513699783, 11151, 1656, 1798700901854, '\x970093000100cf5f36037e9deefb66ce5b6908cd9196a177cf38c7017c42c496480505ce002c4a7b91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e37b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930312e373236373431382c2273747265616b5f7374617274223a313739383730303930312e373236373431382c2272756e73223a5b7b227363686564756c6564223a313739383730303930312e302c2274726967676572223a226d616e75616c2d3064626264656130222c2273746172746564223a313739383730303930312e383533343731352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343635393335343430323835312c22776f726b6572223a22636c69656e743a32353938222c2273746172746564223a313739383730303930312e383533343731357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3064626264656130222c226f776e6572223a2234626635616664336134313139343231222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 3891767139190565489, 11919, 1662, 1798700901860, '\x970093000100cf070de61bad989dc7cef9e75f5a9196a177cf38c7017c42c496480606ce002c4a8091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ef7b226964223a227365636f6e64206a6f622f323032362d31322d33315430373a30383a32315a2f6d616e75616c2d3064626264656130222c227363686564756c6564223a22323032362d31322d33315430373a30383a32315a222c2273746172746564223a22323032362d31322d33315430373a30383a32312e3835333437325a222c22656e646564223a22323032362d31322d33315430373a30383a32312e3835363333355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a32353938222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930312e373236373431382c2273747265616b5f7374617274223a313739383730303930312e373236373431382c226c6173745f74726967676572223a226d616e75616c2d3064626264656130222c227265636f72646564223a312c226c6173745f73756363657373223a313739383730303930312e302c226f776e6572223a2234626635616664336134313139343231222c226c6173745f656e646564223a313739383730303930312e383536333335347d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -7324149046255897694, 11974, 1665, 1798700901863, '\x970093000100cf36025597f7fdea71cebc9238339196a177cf38c7017c42c496480707ce002c4a84919327cf0cdb21add93c8e39c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -7552081455569465139, 12029, 1767, 1798700901965, '\x970093000100d39a5b653f57e6b3a2ce008f84f59196a177cf38c7017c42c496480808ce002c4ae9919327cf0cdb21add93c8e38c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -736943483707044703, 12070, 1770, 1798700901968, '\x970093000100d397319dedc5f790cdce34d4ebfd9196a177cf38c7017c42c496480909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -6658829339473468942, 12575, 1776, 1798700901974, '\x970093000100d3f5c5d9ce5a1a4ca1ce34d4ebfd9196a177cf0f2e33f5ab7a7e1a4f4fce002c4af291950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930312e373236373431382c2273747265616b5f7374617274223a313739383730303930312e373236373431382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3064626264656130222c227265636f72646564223a312c226c6173745f73756363657373223a313739383730303930312e302c226f776e6572223a2234626635616664336134313139343231222c226c6173745f656e646564223a313739383730303930312e383536333335347d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 5600800426356417793, 12633, 1780, 1798700901978, '\x970093000100d3a39715fee8bc21f2cee6156b3b9196a177cf0f2e33f5ab7a7e1a5050ce002c4af7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 5490576369791883340, 12691, 1783, 1798700901981, '\x970093000100cf4dba0a503ed4a501cee6156b3b9196a177cf0f2e33f5ab7a7e1a5151ce002c4afb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 2036633342874174769, 12749, 1787, 1798700901985, '\x970093000100cf4c32721e3599584ccee6156b3b9196a177cf0f2e33f5ab7a7e1a5252ce002c4aff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 7569447068038116553, 12807, 1792, 1798700901990, '\x970093000100cf1c43933c1bbb4531cee6156b3b9196a177cf0f2e33f5ab7a7e1a5353ce002c4b04919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 148811834851836366, 12865, 1794, 1798700901992, '\x970093000100cf690c1400f488b4c9cee6156b3b9196a177cf0f2e33f5ab7a7e1a5454ce002c4b05919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -475225811821973394, 12923, 1804, 1798700902002, '\x970093000100cf0210af934ab7c1cecee6156b3b9196a177cf0f2e33f5ab7a7e1a5555ce002c4b0f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -2924123849538547721, 12981, 1808, 1798700902006, '\x970093000100d3f967a8a45a41306ecee6156b3b9196a177cf0f2e33f5ab7a7e1a5656ce002c4b14919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -7122742573743543497, 13039, 1810, 1798700902008, '\x970093000100d3d76b6cd9fd01cff7cee6156b3b9196a177cf0f2e33f5ab7a7e1a5757ce002c4b16919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -2139279278404012695, 13097, 1812, 1798700902010, '\x970093000100d39d26ef5df976eb37cee6156b3b9196a177cf0f2e33f5ab7a7e1a5858ce002c4b17919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 25454455036960164, 13155, 1820, 1798700902018, '\x970093000100d3e24fc0d4a75ff569cee6156b3b9196a177cf0f2e33f5ab7a7e1a5959ce002c4b20919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -3450903086623568477, 13213, 1823, 1798700902021, '\x970093000100cf005a6eb1266ddda4cee6156b3b9196a177cf0f2e33f5ab7a7e1a5a5ace002c4b23919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 5068028859911162283, 13271, 1827, 1798700902025, '\x970093000100d3d01beded2780cda3cee6156b3b9196a177cf0f2e33f5ab7a7e1a5b5bce002c4b27919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 5346289115504675669, 13329, 1834, 1798700902032, '\x970093000100cf46554165826ec9abcee6156b3b9196a177cf0f2e33f5ab7a7e1a5c5cce002c4b2c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -4901994261926505236, 13387, 1849, 1798700902047, '\x970093000100cf4a31d59fec318b55cee6156b3b9196a177cf0f2e33f5ab7a7e1a5d5dce002c4b38919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -3038651780405403401, 13445, 1852, 1798700902050, '\x970093000100d3bbf89e30cede14eccee6156b3b9196a177cf0f2e33f5ab7a7e1a5e5ece002c4b40919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -4010963667250132528, 13503, 1856, 1798700902054, '\x970093000100d3d5d48a4e20d3e0f7cee6156b3b9196a177cf0f2e33f5ab7a7e1a5f5fce002c4b44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -7813220052741695838, 13561, 1857, 1798700902055, '\x970093000100d3c85631cbae8ec9d0cee6156b3b9196a177cf0f2e33f5ab7a7e1a6060ce002c4b45919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 1038002361557722185, 13619, 1859, 1798700902057, '\x970093000100d39391ddc21c5f56a2cee6156b3b9196a177cf0f2e33f5ab7a7e1a6161ce002c4b46919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 7516147037237258846, 13677, 1864, 1798700902062, '\x970093000100cf0e67b9a5f4aa2449cee6156b3b9196a177cf0f2e33f5ab7a7e1a6262ce002c4b4c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -8190274088022418502, 13735, 1868, 1798700902066, '\x970093000100cf684eb7e87a21aa5ecee6156b3b9196a177cf0f2e33f5ab7a7e1a6363ce002c4b4f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -577632570175723376, 13793, 1872, 1798700902070, '\x970093000100d38e564d1c62565bbacee6156b3b9196a177cf0f2e33f5ab7a7e1a6464ce002c4b54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -918627449896098400, 13851, 1873, 1798700902071, '\x970093000100d3f7fbd63ce3fae890cee6156b3b9196a177cf0f2e33f5ab7a7e1a6565ce002c4b55919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -1078189014626698209, 13909, 1876, 1798700902074, '\x970093000100d3f3406133900525a0cee6156b3b9196a177cf0f2e33f5ab7a7e1a6666ce002c4b58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -3153566497791490420, 13967, 1879, 1798700902077, '\x970093000100d3f10980cdbe727c1fcee6156b3b9196a177cf0f2e33f5ab7a7e1a6767ce002c4b5a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -4140402655081333001, 14025, 1883, 1798700902081, '\x970093000100d3d43c47fa8390c68ccee6156b3b9196a177cf0f2e33f5ab7a7e1a6868ce002c4b5f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -6264520329230825429, 14083, 1887, 1798700902085, '\x970093000100d3c68a55b8d4cafef7cee6156b3b9196a177cf0f2e33f5ab7a7e1a6969ce002c4b63919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -2134133446902573961, 14141, 1892, 1798700902090, '\x970093000100d3a90ff3f38ffbc82bcee6156b3b9196a177cf0f2e33f5ab7a7e1a6a6ace002c4b64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -6224581472628834813, 14199, 1896, 1798700902094, '\x970093000100d3e26208efea179477cee6156b3b9196a177cf0f2e33f5ab7a7e1a6b6bce002c4b6b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -4349786189377250554, 14257, 1900, 1798700902098, '\x970093000100d3a99dd821407afe03cee6156b3b9196a177cf0f2e33f5ab7a7e1a6c6cce002c4b70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 658604739456078297, 14315, 1903, 1798700902101, '\x970093000100d3c3a27481c544db06cee6156b3b9196a177cf0f2e33f5ab7a7e1a6d6dce002c4b72919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 8594382997702002138, 14373, 1906, 1798700902104, '\x970093000100cf0923d58566ab11d9cee6156b3b9196a177cf0f2e33f5ab7a7e1a6e6ece002c4b75919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -4176359115432089851, 14431, 1908, 1798700902106, '\x970093000100cf774561cd29af45dacee6156b3b9196a177cf0f2e33f5ab7a7e1a6f6fce002c4b77919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -3545951259233023778, 14489, 1912, 1798700902110, '\x970093000100d3c60a97830634a705cee6156b3b9196a177cf0f2e33f5ab7a7e1a7070ce002c4b7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 3139006391833719192, 14547, 1915, 1798700902113, '\x970093000100d3ceca401df29108decee6156b3b9196a177cf0f2e33f5ab7a7e1a7171ce002c4b7e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -6635055732722749428, 14605, 1920, 1798700902118, '\x970093000100cf2b8ffdaea4edf198cee6156b3b9196a177cf0f2e33f5ab7a7e1a7272ce002c4b83919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -696291136097517227, 14663, 1922, 1798700902120, '\x970093000100d3a3eb8bf71224300ccee6156b3b9196a177cf0f2e33f5ab7a7e1a7373ce002c4b86919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -1062027914325664318, 14721, 1923, 1798700902121, '\x970093000100d3f65646e69ca78155cee6156b3b9196a177cf0f2e33f5ab7a7e1a7474ce002c4b87919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 7972658647985820200, 14779, 1927, 1798700902125, '\x970093000100d3f142eb3d2111ddc2cee6156b3b9196a177cf0f2e33f5ab7a7e1a7575ce002c4b8b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -3301018791764674939, 14837, 1932, 1798700902130, '\x970093000100cf6ea492cca4a41228cee6156b3b9196a177cf0f2e33f5ab7a7e1a7676ce002c4b90919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 6832752248872480464, 14895, 1933, 1798700902131, '\x970093000100d3d2306ce5fffa3685cee6156b3b9196a177cf0f2e33f5ab7a7e1a7777ce002c4b91919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -5075013286263077307, 14953, 1940, 1798700902138, '\x970093000100cf5ed2cff8084baed0cee6156b3b9196a177cf0f2e33f5ab7a7e1a7878ce002c4b97919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 677778488024433401, 15011, 1943, 1798700902141, '\x970093000100d3b991ee4e01e6c645cee6156b3b9196a177cf0f2e33f5ab7a7e1a7979ce002c4b99919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -2245173684257930547, 15069, 1948, 1798700902146, '\x970093000100cf0967f3f19f1902f9cee6156b3b9196a177cf0f2e33f5ab7a7e1a7a7ace002c4b9f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 1851324638100004190, 15127, 1951, 1798700902149, '\x970093000100d3e0d78a6dfac042cdcee6156b3b9196a177cf0f2e33f5ab7a7e1a7b7bce002c4ba1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 1793261577654353650, 15185, 1953, 1798700902151, '\x970093000100cf19b139f319e11d5ecee6156b3b9196a177cf0f2e33f5ab7a7e1a7c7cce002c4ba4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 6406257892933970096, 15243, 1956, 1798700902154, '\x970093000100cf18e2f1e75d71bef2cee6156b3b9196a177cf0f2e33f5ab7a7e1a7d7dce002c4ba8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 2128115555907953795, 15301, 1964, 1798700902162, '\x970093000100cf58e7999c9fdf28b0cee6156b3b9196a177cf0f2e33f5ab7a7e1a7e7ece002c4bb0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 6193290270364702658, 15359, 1967, 1798700902165, '\x970093000100cf1d8895d2a6e06483cee6156b3b9196a177cf0f2e33f5ab7a7e1a7f7fce002c4bb1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -3127043912079902689, 15419, 1971, 1798700902169, '\x970093000100cf55f2fcaffbf897c2cee6156b3b9196a177cf0f2e33f5ab7a7e1acc80cc80ce002c4bb4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -1374712424366568547, 15479, 1972, 1798700902170, '\x970093000100d3d49a8221376df81fcee6156b3b9196a177cf0f2e33f5ab7a7e1acc81cc81ce002c4bb8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -1899953909827608771, 15553, 2978, 1798700903176, '\x970093000100d3ecec0a5565508b9dcee6156b3b9196a177cf0f2e33f5ab7a7e1acc82cc82ce002c4fa5919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -8150435720722502103, 15629, 2981, 1798700903179, '\x970093000100d3e5a201fc431c5f3dce0060d9299196a177cf0f2e33f5ab7a7e1acc83cc83ce002c4fa8919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 7418577875527452131, 15702, 2984, 1798700903182, '\x970093000100d38ee3d5e515ae2e29ce0783e2ce9196a177cf0f2e33f5ab7a7e1acc84cc84ce002c4fac919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -8504000542917367280, 15765, 2987, 1798700903185, '\x970093000100cf66f41545c162c5e3ce781c8b9b9196a177cf0f2e33f5ab7a7e1acc85cc85ce002c4fad919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -194563287549596706, 15893, 2991, 1798700903189, '\x970093000100d389fbb88ff5ae6a10ce953026d49196a177cf0f2e33f5ab7a7e1acc86cc86ce002c4fb091950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -6903832152897381345, 15975, 2993, 1798700903191, '\x970093000100d3fd4cc5b887462bdecea5c469969196a177cf0f2e33f5ab7a7e1acc87cc87ce002c4fb4919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -6441765969571069651, 16027, 2997, 1798700903195, '\x970093000100d3a030a93c29a19c1fce4083b7709196a177cf0f2e33f5ab7a7e1acc88cc88ce002c4fb791940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 4446110315500854377, 16184, 3000, 1798700903198, '\x970093000100d3a69a3ffb0984412dce4083b7709196a177cf0f2e33f5ab7a7e1acc89cc89ce002c4fbc919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a323539382c2273696e6365223a313739383730303930332e313937353235332c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -8372807617723615962, 16346, 3004, 1798700903202, '\x970093000100cf3db3c1c683a0dc69ce0d31acca9196a177cf0f2e33f5ab7a7e1acc8acc8ace002c4fbf919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a323539382c2273696e6365223a313739383730303930332e323031323132322c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 2772112971993212465, 16448, 3005, 1798700903203, '\x970093000100d38bcdcfd52ce63526ce04f062729196a177cf0f2e33f5ab7a7e1acc8bcc8bce002c4fc1919b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -6762902585928126121, 16632, 3012, 1798700903210, '\x970093000100cf2678860f8ce86631ceef18f3029196a177cf0f2e33f5ab7a7e1acc8ccc8cce002c4fc891950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -4676170615681451897, 16829, 3016, 1798700903214, '\x970093000100d3a22557edf32ef157ceaa8ba9f59196a177cf0f2e33f5ab7a7e1acc8dcc8dce002c4fcc91950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -4945414423313919589, 16970, 3024, 1798700903222, '\x970093000100d3bf1ae799b72ff887ce46f5a02b9196a177cf1f9680acb86fbf510101ce002c4fd49291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f336531643130653166643435386166632f666232353964646631643738353661362fc40d22636c69656e743a323539382200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 3910883308865372832, 17691, 3033, 1798700903231, '\x970093000100d3bb5e5bc8af47d19bce2f9b8f859196a177cf1f9680acb86fbf510303ce002c4fdc91950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f33653164313065316664343538616663020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f33653164313065316664343538616663c4f97b2270726f6772616d223a2233653164313065316664343538616663222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333935333335373630397d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930332e323330323334362c2273747265616b5f7374617274223a313739383730303930332e323330323334367d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -200012521040616547, 18142, 3131, 1798700903329, '\x970093000100cf36463fa60eecc2a0ceb3f641fc9196a177cf0f2e33f5ab7a7e1acc8ecc8ece002c503f91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930332e323330323334362c2273747265616b5f7374617274223a313739383730303930332e323330323334362c2272756e73223a5b7b227363686564756c6564223a313739383730303930332e302c2274726967676572223a226d616e75616c2d3065656466643530227d5d2c226c6173745f74726967676572223a226d616e75616c2d3065656466643530227d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 2231143296333049185, 18294, 3136, 1798700903334, '\x970093000100d3fd3969abfcbe639dce82a0b3b49196a177cf1f9680acb86fbf510404ce002c5044919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a323539382c2273696e6365223a313739383730303930332e333333343939342c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -4711270966016711915, 18915, 3140, 1798700903338, '\x970093000100cf1ef69d01c4eced61cebcd182af9196a177cf1f9680acb86fbf510505ce002c504891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e27b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930332e323330323334362c2273747265616b5f7374617274223a313739383730303930332e323330323334362c2272756e73223a5b7b227363686564756c6564223a313739383730303930332e302c2274726967676572223a226d616e75616c2d3065656466643530222c2273746172746564223a313739383730303930332e333337393331392c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343635393335343430323837312c22776f726b6572223a22636c69656e743a32353938222c2273746172746564223a313739383730303930332e333337393331397d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3065656466643530222c226f776e6572223a2266623235396464663164373835366136222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -5576731554752877330, 19678, 3147, 1798700903345, '\x970093000100d3be9e34048df66315cecab170429196a177cf1f9680acb86fbf510606ce002c504c91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ee7b226964223a227468697264206a6f622f323032362d31322d33315430373a30383a32335a2f6d616e75616c2d3065656466643530222c227363686564756c6564223a22323032362d31322d33315430373a30383a32335a222c2273746172746564223a22323032362d31322d33315430373a30383a32332e3333373933325a222c22656e646564223a22323032362d31322d33315430373a30383a32332e3334303431365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a32353938222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930332e323330323334362c2273747265616b5f7374617274223a313739383730303930332e323330323334362c226c6173745f74726967676572223a226d616e75616c2d3065656466643530222c227265636f72646564223a312c226c6173745f73756363657373223a313739383730303930332e302c226f776e6572223a2266623235396464663164373835366136222c226c6173745f656e646564223a313739383730303930332e333430343136347d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -4298092419142288348, 19733, 3149, 1798700903347, '\x970093000100d3b29b78329f3e2ceece0e8826259196a177cf1f9680acb86fbf510707ce002c5051919327cf0cdb21add93c8e3fc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 1863343744226814025, 19788, 3247, 1798700903445, '\x970093000100d3c45a1bb791397c24ce20b7dea89196a177cf1f9680acb86fbf510808ce002c50b1919327cf0cdb21add93c8e3ec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -2339998459645348336, 19829, 3250, 1798700903448, '\x970093000100cf19dbed435115e849ce9baa7fc99196a177cf1f9680acb86fbf510909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 6498398009061545714, 20333, 3254, 1798700903452, '\x970093000100d3df86a7cc7de0b610ce9baa7fc99196a177cf0f2e33f5ab7a7e1acc8fcc8fce002c50b991950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730303930332e323330323334362c2273747265616b5f7374617274223a313739383730303930332e323330323334362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3065656466643530222c227265636f72646564223a312c226c6173745f73756363657373223a313739383730303930332e302c226f776e6572223a2266623235396464663164373835366136222c226c6173745f656e646564223a313739383730303930332e333430343136347d0000c2c200c2c2c290cf0cdb21add93c8e2d0001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1592769997466793020, 0, '\x78019b7c9ee7b6e2dac5a60743e18c3b0c820c407084012e02674c06499c63021267853bce313830301c629cd0c00000e8e319b9');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1592769997466793020, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2413888535996207659, 0, '\x78019b7cde6c5df60e7df9ea0fe7796e2baebd69d3a77b8741d046e42ce39273e9ffcb0f1c6180891bc318ba936d181818ce310189b3c2bde7181c18180e314e686000001f301ef0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2413888535996207659, 1, '\x78019b3e0108264d3acff5f5e719db9f09e653ce323a71352c98749e5fcff8ebeaaa3a29a0c012d346d3394c8744cef3dc565c7bd3a64f978161c284430c0c0c0b264c000004d91d08');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2413888535996207659, 2, '\x7801cd54bd6e1341108e2385104210485414c8ac4020707cbb6b9f7d675181a86828a840c8dabbdb388bcfb7c7fe9004eb5e01214b271a5e81b7386a6ac43bd053c1ac2fb649480a3ace85b5f3fbcdcc37f3f1d3acdade134a1b2f3a325c97d5fadaaf8d8dc6daacba5c8b63994aabca6a63a438cf1aebeba03af6e093dc1c95d55a6d7fa5b6e787b950221b8147ca0c57172e34be5efe7eebf3b787efdbb3eaee1b2b1588bd919236d7de815463aeb4874f7e61595d9da28c4d381aa0795c546c6d2d039159757311e8b58cb43737b943313c3c6d207ef9a5214e0668820eb550c2f744268c90191a4cd158640964d0f13e4f6cca411f2ba741b8d96912f8dd07917907822756c99c7bcf98121a64cc1857bd4683a08522168fe5dede105ea48d5be8b500ad724fdcc6450b8d78c6a1e8794e0229acd252816d3f0cfa188718b76918500a91b4519c8d87508232671a083dcc99d51c501b65790ba54c9ba1516234e210124d586659baeb53e607bd840052c563a912e700a9e7d6dac631d70eec0a00a096078012420451c0bb314d8288f8bd887621c6dc8d6775949553977449e0778a9deb1b400a7aee44dec284a1781853bf1f51dcedd228c4bd0e2565f5738a7225478a4d20f3693564de972b0afc3f139cc8395b803836cfa532ed584e7218702452618eda75cb01bd86cd89f910d8158fb585123ba1dfe9f8fd1e0e8b9d1db7640f164d4b25982c79ec5ea777a25f568fa6d0100dcc40712a786620452e60b2d40f1d794416c3befc31550ac9fc108cb89a084756526c6e2eb7c89b55f8ecf49a4f58be2f153f8d2128abc7ff8ca11ff804b8b704418b8b179720f0acbab100a1ace3883b46c7ab8ccbeac714b90aeb23e018e0514c7bbb84ee76c873dc1fe06040f10bef6fde2f76da399fe5e2c6e3d6cc6dc65906ed2e2134f45f80dd31f3cfb1723be0ac5627018aadefda7250f309818db406a8e28e5a2233776e8e3777b1cfc5b56b8e15f7161d71b7ccae7a9230c322a6b927b2dd44dac894d5f3293247b98bb89041d43f0f6773e104f2585a208d3b04324db8231285e3e3b7a0c5408e9788654d68f6ab627bdba1b87d0e0a282292875efd57564f97086ac9e9fc4ba93b93a91c41d2557e52e74f38833190e2d2a5c6da87f9f71bb7e51adc');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2413888535996207659, 3, '\x78019b3e61cab4f33cb715d7deb4e9d33bc7aa16c30022640f2f380417d6870bab200b1bc0853590850de1c25a40e109200000b70e2c0d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2413888535996207659, 4, '\x7801ed55cb6e1331146d9af26a933e000989052a1608d4a61d8f3393cc44ac90d823b1414228f2cc38899b641c6c0f6d89f20ba85215f115fc038bb066c10ac1824fe13aef446d53166c2a924574ed731fbee7de934f2727bf96ee9df632152e95b642d110894c7d993b58eef6d29245a9546ae9b4b73a805645ccd2009c3257babd1525449c4e1bdcda00c79a2d7d7c0d80433b38d64c197b7d787fd4e292c7d5eb70b4fb2e11926a6635445857561ff09860635978f653bc01787c365eb1266dd58464f34ede4d707a3272aa4a91b4947528649d49358ff56f01f6d108ab34d5c9a42291e8401c59839f55003e3d0718514d03aa98c5e3bd4824815e03f0ab11f840049398608c6ba9148b01c18e43021f17f2c4b6bcc0634e48222fb0dd42409cf96ac30cc425e7c67d0f0fe42286647381b3e0f6e05c37f36a7609c87ab7f7bd8d62da64a884faac6dc36b500e45acc263ae21352ab5519dc7110054586351d260701f4a7383f0767edb86ef0e1ce90f70f02291a2c5ac9754720567546b33460a95bc1c0a685817954a192c7b1fe7d001875b694cbc8f3b395465318321eae7b42145229590802dfa5e11631fe37de27b844024a525a3f532bc52ea33009d6cd6ccf1cea83db34369e89a1d495cd958dccdcdeed79473f57a95433289818237ed31bd40f554cf81282d79b5ca800ad4a471421b7b2ea1ae57886cd4799b430daa74f90248767d19c8b83f22c3a41b0b449f8badc5cddf82e6fffedffcd9e69b3d800560b37c39b64d7c974cef1e2cd37011cd326b5167b0bb3e760aae9f771d07132f0f90819c02c96183b3589788eb7bb0c217e4e85c82fe1c1287b0d610765e09213657e51a6b40fd5a26ac93dd4cffddd6deeef69eb7514d28108161d510b4c521a0291e6ae77108ca3635cd0e7689530010934d6e74c9ee6c6ca4be657e3efcfce3d9c7fcbf91f83bdd5e76a6ab99cc38255928e37761f65f5fc5d95f201ca04c2c1432eacff750665412864c19da267f0a2050178c583f098b0751264e8eedd89e9bef64b756964ee0f3077428f822');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2638723844350697648, 0, '\x78019b7c7925ffe7cffdbf4f689fe7b9adb8f6a64d9fee1d06c10a8db3ecf1e79e89665b1f6180895bc218ba932b181818ce310189b3c27de7181c18180e314e686000005eab1fa7');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2638723844350697648, 1, '\x78019b3e0108264f3acff5f5e719db9f09e653ce323a71352c9874dee238638dd391691e53ceb2bd020bf0eb197f5d5d552735e52c7b7c6663e61ca6431ae7796e2baebd69d3a7cbc03061c2210606860513260000760a2582');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2638723844350697648, 2, '\x7801cd57cd6ee444104e2265ff92009100b1c96e7e2c2216988cbbdbf6d81e710271820387e5b20845fee9997833e336dd36bb61e4574068248ba7e02dcc9933826780335ca0da1ef74c263351b2da432687c8d55d5d5f7ff57555f7cf7faebc372e377a1117a9ee9fa75414e5daca7febebab2be372b336076cc0325e94eb7d4e69bcbab60643130f3a4cd2f3a25ca9e7bf51cfa72f938847711f3c065e4af99d3babbf6dfe71f8cbef9ffcd81e971f7c97310e66bdcf599608fd05e367940b1d5dfcb945f9d6488bbd21d5ba5ab5ae96dfbfaf16c2d75d088745b9ad1612346071a8e58f1fab95ec71b9d7407ace7ca157c18e08820f5da480b4f87535522b54a30730a6b5b490f6a2384a23166bdd917616c1ca5d4d04a734cc0614c6032e473474601c60f8fb084ce90f60f83ce32ca1fa571e8f04d8bc34953c0aadebb434df0bce58af77025fb88d5adaf30846b9fc446d94b7b43e8d29d057c5c41022e38271986bbb8e8d908b509bb80e21b0924839f5ce4e600b3c5d382112278997090aa8539ed19636f0447a92f2a8dfa7b0a436f4e2cc1b1c5bc4b39c4e88012907fa78281d2074355b64414085043b0500a8d90b40094b38be43cd80848e8fad8e4f4c58a372a371bdcad4c9c426762c23df7a7b1de4459666e47bd00a6c1ed264db3e41a6497c17750c828bf29f919670d6e7de1022cf0f43e4533615d3edc9e090556a01e16449c278da0ed8308104fbd1204acfdb35e5805ec0190ce809a82b3813196cd1702dc3b0ec0e72f3ad2d795cf72f90564b7d4ec703a5e37af8f6d07049c8b86d938e0da258aae49919d794320a7d3fa41ebaa694ab03d848d9f47b96d70b0dcfc4d835893c0e0ba58cdb8ed581c498f9e113296563795694962d8242ec3876e80781470da728ff9dd5f2fcf054cbb72d8baf43cc878752cc1f37b40d18e85d1565f935df2aeca2fc7404a75b4099d3824144e314184a222853c472a57ea23880363253a20824c8726112e5c348565e9cdfbdab5a823e2ed1e2f0820ebde494713a8f0152f6d98d31d88e85a1902a1024bf774f8140e3b27511843ad10b48c0fe4d01e076c745b685cc190038dfdd5500ac718997005846030e5e0585815d671605c91f3d52283ae372a741c13359f7e5556552d65051fe35d264a2eb2b822c673a41a4738cc9b1819f22bb8b9c2e41cff4cbbdace9d3d279910b48a86a9db2db2d9ad0863a405ceb19cc9b74b325b3645f93b3a66d1e725edf7a945e2ba1c21c96a550fee5952764b1bc424cba71d3a3f3ed6d7938762f30a27421770f94fc3da1645a1c16708215273345f16a4eb0dcc5559cc8d2679836b99a93a640be364e8e8e24274f1a4ee49d2d9bea24f452cff704d5a3f83864999f16e5d391969e2792e5c6061b9bbd6a1e344e600f5806f5445e78d820a4b2c610b864592d901dd48d6f342f3e00017e9b6f6c4814ef2f410189f5d94bbdfe57945f2804b5653ebeb2caebe080f521e8343eaee343230369e2fcc10319f8c3b9c04a14cd5666f6ffb58a7e79ff13d1345e3720607f5fe2385a86638e812f1506b5d74906260894f91a14ecedc9d09bb5e7cc33e6e14369df9ad82fbe63de7957be631a9fe621537bbc39f1987fc9ececa8ba64fe54fdfe073bd73d4f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2638723844350697648, 3, '\x78019b3e61c6b4f33cb715d7deb4e9d33bc7aa16c30022640f2f380417d6870bab200b1bc0853590850de1c25ac8c22630e1c433c8c2a670e1abc8c26670e1dbc8c2e670e1bb40e109200000104a5684');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2638723844350697648, 4, '\x7801ed57dd6ee344146e36e56f9bb45ba014766137711b7659b2f1786cc776c515887b24b84042a8f2cf24f526f184f198dda5ca2ba04aab88a7e01db808d75c202121b840e24538e3d84e9cc6497ab112aa36bda866fc9d73c6e7e79bcf3f5d5cfcbdd57a3ea9747c1672d9a57d1ab1d22f0b1b37c69332235ea954da7a3eb93985766940ca009c5b6e8f27db21a541b92c703b531c190cf9b3570098ac9d679c8462bd9b3c7f3af4991f745f85ad8fbf8b28b33991fbd4ed85720c6860245632caff8cd7008f96e34332b0876794914523f37530ba9f1a75198d86a1fc84b21e61e122d67a03b0c72936e4368f6627a21177e85379faef26001f14003d9bdb8e1d12d90f1e793472f80e80bf4cc18fa933f3098bec2c1dc37030d234ec58a8ad6245361d93682ef64c47d1db0ed6164feb56c02f2ef4fb3dbca04f0308b6e0b80a66770bcdc45b930d20bbe3c9efe752600f887422c555abc1db484dc9231d3ff03984964ecea59e1f780008dd33e2457d02cf5d269e48a8a6d614f87b085bfc07d8f83c627448e42f6ce687b067732eda28944ecca6e4d86e8f763aa7b0525aa8293df6e129134bd442a3a6d4250181268a632a102262216580352cd340c842a8852d1363f0147246ecde29bc25e34b00a36a55f4f1c3343df9a614e5cab724eaecadcfe6adf1af25edfae5aa29b12880127c739e95174a3d97732814677eb74ba014d2c00e22bbff48c7b66eb63d451a7ddb94fa76c84f5740aabb37a018b7d36288701941c4b5d85f9ffc7d48fe3f2f939f4fbe9803180092af97a628d8d2f1fcecc1302583288699d31e81d9b590d6d62d55d734844d1520533a8522bb7d9f04fc04eb960923bc22c66883f23725fa04c61adc2e3221f8f6c3d333d287f373169151f556f96a53fbe678f2e9b97446432081e4d4e074e88343717838bb1fb8c06c73ddac211d6b6d001136f0052f29a3bdbdd26f95bfea3ffff9c98fea8ba1f8b7c6936a2eab954a1612afa5f1b7a1f7bfbe8ebdbf86388099884b9917f777423361e4ba2414659b5d0a40502b5a2c0e4282a9979991a6688aa9aba3eafe36f45c3584488197a8a803e0a3fcce3b5319757010cba3042c74d4214077e6d6ef2642eaf050202bc9935849bd07d07423965262632f45245aea36ec3553a69c5e5b53c47231a53877c04029302852538afb3e586da6a614ef03c036d2084257809acace9493537701f95111f2929eba07e8af5234dc03735ec5ad908a3b1d234f314dc3735cd726aa296b4e47b73b9e6a03d1591a28acfc5d8e510d1cabc58e3345b5e8b90e76f78aedc4ab934d30d278f24736aed34cfd8f4595d23270db8061285455196254af8bae5ed0fa592f5cd655583dda20a7c7c06fc6b54cd81a6d158be04bc209798ee3111badd05633485d12daea4edab5b1b6ca17a4b141051a50817f5f562055b7597a97891fa505d78666287aa6a9c46d942d8a04967e158195c55821b0e60e99de7e8bcc784960d58f85c0bacafc7e389e7c7625850547d774bdade725d6d151a677ac17c4faf7173556ad96c534d713fb031801f8044abe84af136b177da0cd35d0263a2b26ab159db6546789466eabf08d31aa37b6b72ee0f71f6093feae');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
