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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 7437817202825592081, 374, 144, 1798670825148, 740, '1798670824732527/base/16384/', '7725232361953997184/00000001/16384', 926245034535112335, 926245034385427533, 2, 20030, 0, 1778460544376880582, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 166, 8735677429249142493, 20347, 3520, 1798670828735, 1087, '1798670824732527/base/16384/', '7725232361953997184/00000001/16384', 926245035280623366, 0, 0, 0, 120, 2465551354620565823, 5, 14103);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -3068735083116625565, 77, 12, 1798670825016, '\x970093000100cf0cdaaef389834c4d009196a177cf1df7157be17e78620101ce004845b99291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 5412883620384120425, 96, 30, 1798670825034, '\x970193000100000090cf0cdaaef3926f4e8f00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -8972467609131982686, 176, 88, 1798670825092, '\x970093000100cf4b1e6cf95b869e69ce148f51439196a177cf153e60a0c5dc06e80101ce004846069291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -4553576953578927153, 217, 93, 1798670825097, '\x970093000100d3837b643f66fd60a2ce28cac46e9196a177cf153e60a0c5dc06e80303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 8847238763288132356, 333, 134, 1798670825138, '\x970093000100d3c0ce71e2f885cbcfce28cac46e9196a177cf2d14aa00b219e3c90101ce00484632929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 7437817202825592081, 374, 144, 1798670825148, '\x970093000100cf7ac7b4c7d0dafb04ce9e2c857e9196a177cf2d14aa00b219e3c90303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 8170727409201010809, 7089, 513, 1798670825728, '\x970093000100cf211397820aaa59d7ce7724603e9196a177cf08e732bcd3d8fff63636ce00484882919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -1195949668456189627, 7147, 516, 1798670825731, '\x970093000100cf71644149cdf95879ce7724603e9196a177cf08e732bcd3d8fff63737ce00484886919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 7589415235511650669, 7205, 520, 1798670825735, '\x970093000100d3ef67221cea6c3145ce7724603e9196a177cf08e732bcd3d8fff63838ce0048488a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -8414435811302696388, 7263, 524, 1798670825739, '\x970093000100cf695304f23d9c096dce7724603e9196a177cf08e732bcd3d8fff63939ce0048488d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -3107029542658866877, 7321, 527, 1798670825742, '\x970093000100d38b39eb3611fa1a3cce7724603e9196a177cf08e732bcd3d8fff63a3ace00484891919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 649281648089580859, 7379, 532, 1798670825747, '\x970093000100d3d4e19d17bb2c8143ce7724603e9196a177cf08e732bcd3d8fff63b3bce00484894919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 1465585297450088596, 7437, 536, 1798670825751, '\x970093000100cf0902b638098f453bce7724603e9196a177cf08e732bcd3d8fff63c3cce00484899919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -324155904723210731, 7495, 539, 1798670825754, '\x970093000100cf1456ce10228c3894ce7724603e9196a177cf08e732bcd3d8fff63d3dce0048489d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 8076816212824895845, 7553, 542, 1798670825757, '\x970093000100d3fb805dec0f20ae15ce7724603e9196a177cf08e732bcd3d8fff63e3ece0048489f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -2090438610619209802, 7611, 545, 1798670825760, '\x970093000100cf70169d8d818b3165ce7724603e9196a177cf08e732bcd3d8fff63f3fce004848a2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 6070675643645393766, 7669, 549, 1798670825764, '\x970093000100d3e2fd4528c547e7b6ce7724603e9196a177cf08e732bcd3d8fff64040ce004848a6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -767491941896724659, 7727, 556, 1798670825771, '\x970093000100cf543f5f5586197b66ce7724603e9196a177cf08e732bcd3d8fff64141ce004848ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 5644387812318990485, 7800, 1566, 1798670826781, '\x970093000100d3f55952252b455f4dce7724603e9196a177cf08e732bcd3d8fff64242ce00484c9f919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 7401952120125816774, 7875, 1573, 1798670826788, '\x970093000100cf4e54e4cf5fd15095ce8b6b535d9196a177cf08e732bcd3d8fff64343ce00484ca5919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -6964208391133643007, 7947, 1577, 1798670826792, '\x970093000100cf66b9043c6c8c7fc6ce05adf91c9196a177cf08e732bcd3d8fff64444ce00484caa919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -822364160124877649, 8009, 1581, 1798670826796, '\x970093000100d39f5a295dc0af3f01cec53ad4309196a177cf08e732bcd3d8fff64545ce00484cae919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 4718407487984318673, 8138, 1585, 1798670826800, '\x970093000100d3f496602747be84afce88c4701f9196a177cf08e732bcd3d8fff64646ce00484cb291950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -6779716197008072620, 8219, 1590, 1798670826805, '\x970093000100cf417b269c72d938d1ce1bfb015a9196a177cf08e732bcd3d8fff64747ce00484cb7919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 1894693239546799146, 8269, 1596, 1798670826811, '\x970093000100d3a1e99c0a0f5f2054ceb3297ca89196a177cf08e732bcd3d8fff64848ce00484cbd91940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -7096728741262433044, 8426, 1600, 1798670826815, '\x970093000100cf1a4b4d767d85642aceb3297ca89196a177cf08e732bcd3d8fff64949ce00484cc1919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a33323736362c2273696e6365223a313739383637303832362e383133383436382c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -6040312319377090129, 8587, 1604, 1798670826819, '\x970093000100d39d835acf55bf64ecce287fb0289196a177cf08e732bcd3d8fff64a4ace00484cc5919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a33323736362c2273696e6365223a313739383637303832362e3831383030362c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -2199370407606690461, 8688, 1609, 1798670826824, '\x970093000100d3ac2c7ff2cf1cd9afced050250e9196a177cf08e732bcd3d8fff64b4bce00484cc9919b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -4159665004730064083, 8872, 1616, 1798670826831, '\x970093000100d3e17a44445d18dd63ce47178c519196a177cf08e732bcd3d8fff64c4cce00484cd191950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 1948961355287154554, 9069, 1623, 1798670826838, '\x970093000100d3c645e6b79070e32dce3b8c55a79196a177cf08e732bcd3d8fff64d4dce00484cd891950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 5243803550569204376, 9212, 1640, 1798670826855, '\x970093000100cf1b0c1a06cedacf7acedb66e1f19196a177cf1a20c9eea6a879f00101ce00484ce79291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f353230643138383764626363616533382f643837323564323365656335626562312fc40e22636c69656e743a33323736362200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -3066972880624983693, 9939, 1650, 1798670826865, '\x970093000100cf48c5bb8bdf9c0a98ce2a8ccd3f9196a177cf1a20c9eea6a879f00303ce00484cf491950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35323064313838376462636361653338020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35323064313838376462636361653338c4fa7b2270726f6772616d223a2235323064313838376462636361653338222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333935333335373630397d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832362e383633353334352c2273747265616b5f7374617274223a313739383637303832362e383633353334357d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 4597995679654613394, 10391, 1762, 1798670826977, '\x970093000100d3d56fec6a22976173ce0ac6efc69196a177cf08e732bcd3d8fff64e4ece00484d6391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832362e383633353334352c2273747265616b5f7374617274223a313739383637303832362e383633353334352c2272756e73223a5b7b227363686564756c6564223a313739383637303832362e302c2274726967676572223a226d616e75616c2d6433383630366463227d5d2c226c6173745f74726967676572223a226d616e75616c2d6433383630366463227d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 948936063066404207, 10545, 1768, 1798670826983, '\x970093000100cf3fcf5cb59c981192cecc9d7b2b9196a177cf1a20c9eea6a879f00404ce00484d6a919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a33323736362c2273696e6365223a313739383637303832362e393831343733322c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 8902448376417268752, 11170, 1777, 1798670826992, '\x970093000100cf0d2b4c5259a1756fce9122954a9196a177cf1a20c9eea6a879f00505ce00484d7391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832362e383633353334352c2273747265616b5f7374617274223a313739383637303832362e383633353334352c2272756e73223a5b7b227363686564756c6564223a313739383637303832362e302c2274726967676572223a226d616e75616c2d6433383630366463222c2273746172746564223a313739383637303832362e393930363334342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343533363136373236343239312c22776f726b6572223a22636c69656e743a3332373636222c2273746172746564223a313739383637303832362e393930363334347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6433383630366463222c226f776e6572223a2264383732356432336565633562656231222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -6861744633279377661, 11939, 1787, 1798670827002, '\x970093000100cf7b8bd9a1939ab410ce04e033a29196a177cf1a20c9eea6a879f00606ce00484d7c91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032362d31322d33305432323a34373a30365a2f6d616e75616c2d6433383630366463222c227363686564756c6564223a22323032362d31322d33305432323a34373a30365a222c2273746172746564223a22323032362d31322d33305432323a34373a30362e3939303633345a222c22656e646564223a22323032362d31322d33305432323a34373a30362e3939363839325a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3332373636222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832362e383633353334352c2273747265616b5f7374617274223a313739383637303832362e383633353334352c226c6173745f74726967676572223a226d616e75616c2d6433383630366463222c227265636f72646564223a312c226c6173745f73756363657373223a313739383637303832362e302c226f776e6572223a2264383732356432336565633562656231222c226c6173745f656e646564223a313739383637303832362e393936383932357d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -553527196945091067, 11994, 1792, 1798670827007, '\x970093000100d3a0c62f9c71f08f03cea110ed349196a177cf1a20c9eea6a879f00707ce00484d81919327cf0cdaaef3bedee712c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 8079612231984121369, 12049, 1888, 1798670827103, '\x970093000100d3f85179f27491f605cec080e6ff9196a177cf1a20c9eea6a879f00808ce00484de2919327cf0cdaaef3bedee711c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -3258470147758806632, 12090, 1895, 1798670827110, '\x970093000100cf70208c8472508619ce5a4dd1809196a177cf1a20c9eea6a879f00909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 4463648161005386262, 12595, 1904, 1798670827119, '\x970093000100d3d2c796aa2b9f2998ce5a4dd1809196a177cf08e732bcd3d8fff64f4fce00484df191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832362e383633353334352c2273747265616b5f7374617274223a313739383637303832362e383633353334352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6433383630366463222c227265636f72646564223a312c226c6173745f73756363657373223a313739383637303832362e302c226f776e6572223a2264383732356432336565633562656231222c226c6173745f656e646564223a313739383637303832362e393936383932357d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 4454097091548290398, 12653, 1914, 1798670827129, '\x970093000100cf3df2105a5f0d3a16cef694bee29196a177cf08e732bcd3d8fff65050ce00484df7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -5788234784270274662, 12711, 1918, 1798670827133, '\x970093000100cf3dd021b4b8d61d5ecef694bee29196a177cf08e732bcd3d8fff65151ce00484dff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 8040157061685529133, 12769, 1922, 1798670827137, '\x970093000100d3afac0f218f02af9acef694bee29196a177cf08e732bcd3d8fff65252ce00484e03919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -1062801495366698307, 12827, 1927, 1798670827142, '\x970093000100cf6f94603fc01d4a2dcef694bee29196a177cf08e732bcd3d8fff65353ce00484e08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 6809418734774434103, 12885, 1931, 1798670827146, '\x970093000100d3f1402babc1e9fabdcef694bee29196a177cf08e732bcd3d8fff65454ce00484e0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 8688943817253804466, 12943, 1935, 1798670827150, '\x970093000100cf5e7fea42ed1eb937cef694bee29196a177cf08e732bcd3d8fff65555ce00484e10919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 4661536521995668726, 13001, 1939, 1798670827154, '\x970093000100cf7895545da4bd59b2cef694bee29196a177cf08e732bcd3d8fff65656ce00484e14919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -6025222692620778428, 13059, 1943, 1798670827158, '\x970093000100cf40b11ac4d50fccf6cef694bee29196a177cf08e732bcd3d8fff65757ce00484e18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -4380320595523163604, 13117, 1946, 1798670827161, '\x970093000100d3ac621be251b74444cef694bee29196a177cf08e732bcd3d8fff65858ce00484e1c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -8744553226312804056, 13175, 1950, 1798670827165, '\x970093000100d3c335f9a05583aa2ccef694bee29196a177cf08e732bcd3d8fff65959ce00484e1f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -2333427209731306266, 13233, 1954, 1798670827169, '\x970093000100d386a51b2bda211928cef694bee29196a177cf08e732bcd3d8fff65a5ace00484e23919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -233585612189882876, 13291, 1957, 1798670827172, '\x970093000100d3df9e0050d6bc0ce6cef694bee29196a177cf08e732bcd3d8fff65b5bce00484e26919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -6747020744509478648, 13349, 1963, 1798670827178, '\x970093000100d3fcc2231f90c7a604cef694bee29196a177cf08e732bcd3d8fff65c5cce00484e2d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 2375641070600575873, 13407, 1969, 1798670827184, '\x970093000100d3a25dc4614f522908cef694bee29196a177cf08e732bcd3d8fff65d5dce00484e32919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -3072994076784671405, 13465, 1975, 1798670827190, '\x970093000100cf20f7f8f78ef9db81cef694bee29196a177cf08e732bcd3d8fff65e5ece00484e38919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -7946680115857337468, 13523, 1978, 1798670827193, '\x970093000100d3d55a882b285ec553cef694bee29196a177cf08e732bcd3d8fff65f5fce00484e3b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -5332172439991813237, 13581, 1983, 1798670827198, '\x970093000100d391b7b889b6a9d384cef694bee29196a177cf08e732bcd3d8fff66060ce00484e40919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 827062616542300954, 13639, 1987, 1798670827202, '\x970093000100d3b600516ab928fb8bcef694bee29196a177cf08e732bcd3d8fff66161ce00484e44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -7836072460804279724, 13697, 1991, 1798670827206, '\x970093000100cf0b7a51115a024b1acef694bee29196a177cf08e732bcd3d8fff66262ce00484e48919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 8079594908559202366, 13755, 1995, 1798670827210, '\x970093000100d39340ad9d3b8a3254cef694bee29196a177cf08e732bcd3d8fff66363ce00484e4c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 4988700336744405319, 13813, 1999, 1798670827214, '\x970093000100cf70207cc305b9d83ecef694bee29196a177cf08e732bcd3d8fff66464ce00484e50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -8810915065108281177, 13871, 2003, 1798670827218, '\x970093000100cf453b6c8666859947cef694bee29196a177cf08e732bcd3d8fff66565ce00484e54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -3195085335268883402, 13929, 2006, 1798670827221, '\x970093000100d385b9576e361548a7cef694bee29196a177cf08e732bcd3d8fff66666ce00484e58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 182650216916626208, 13987, 2010, 1798670827225, '\x970093000100d3d3a8c6d0dc3d0436cef694bee29196a177cf08e732bcd3d8fff66767ce00484e5b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -1324701396708798411, 14045, 2014, 1798670827229, '\x970093000100cf0288e7679176ab20cef694bee29196a177cf08e732bcd3d8fff66868ce00484e5f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 7609032142435968520, 14103, 2018, 1798670827233, '\x970093000100d3ed9db71927b55035cef694bee29196a177cf08e732bcd3d8fff66969ce00484e63919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 8055772745716807742, 14161, 2022, 1798670827237, '\x970093000100cf6998b66b4e6ce608cef694bee29196a177cf08e732bcd3d8fff66a6ace00484e67919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -4344935975135279770, 14219, 2027, 1798670827242, '\x970093000100cf6fcbdaa183b9383ecef694bee29196a177cf08e732bcd3d8fff66b6bce00484e6d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 4648375556466820571, 14277, 2032, 1798670827247, '\x970093000100d3c3b3afc0463f0566cef694bee29196a177cf08e732bcd3d8fff66c6cce00484e72919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -8275031026683068227, 14335, 2037, 1798670827252, '\x970093000100cf408258f0c1d045dbcef694bee29196a177cf08e732bcd3d8fff66d6dce00484e76919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -7002465455904915124, 14393, 2040, 1798670827255, '\x970093000100d38d292f1fcd3840bdcef694bee29196a177cf08e732bcd3d8fff66e6ece00484e79919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -9208602538148848829, 14451, 2044, 1798670827259, '\x970093000100d39ed23ec4bcd8014ccef694bee29196a177cf08e732bcd3d8fff66f6fce00484e7d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -4320593965011819840, 14509, 2048, 1798670827263, '\x970093000100d3803478c7e3e09b43cef694bee29196a177cf08e732bcd3d8fff67070ce00484e81919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 4583774466688405669, 14567, 2053, 1798670827268, '\x970093000100d3c40a2aae28c622c0cef694bee29196a177cf08e732bcd3d8fff67171ce00484e86919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 7312071450182642802, 14625, 2061, 1798670827276, '\x970093000100cf3f9cd6977177d0a5cef694bee29196a177cf08e732bcd3d8fff67272ce00484e8d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -1149338505772186378, 14683, 2074, 1798670827289, '\x970093000100cf6579b23e30696c72cef694bee29196a177cf08e732bcd3d8fff67373ce00484e99919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 2806780650674038338, 14741, 2087, 1798670827302, '\x970093000100d3f00cbab7ecc544f6cef694bee29196a177cf08e732bcd3d8fff67474ce00484ea7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 5720886792870783224, 14799, 2092, 1798670827307, '\x970093000100cf26f3b0217ddda642cef694bee29196a177cf08e732bcd3d8fff67575ce00484ead919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 4779709991275922301, 14857, 2097, 1798670827312, '\x970093000100cf4f64ac3a414968f8cef694bee29196a177cf08e732bcd3d8fff67676ce00484eb2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 7691522261330505492, 14915, 2102, 1798670827317, '\x970093000100cf4254f0e9bf63037dcef694bee29196a177cf08e732bcd3d8fff67777ce00484eb6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 8090522280211256977, 14973, 2106, 1798670827321, '\x970093000100cf6abdc6bec89d2f14cef694bee29196a177cf08e732bcd3d8fff67878ce00484ebb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -1287379786090625572, 15031, 2118, 1798670827333, '\x970093000100cf70474f25ff601691cef694bee29196a177cf08e732bcd3d8fff67979ce00484ec2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -4382852775496365312, 15089, 2123, 1798670827338, '\x970093000100d3ee224ee7c70cc5dccef694bee29196a177cf08e732bcd3d8fff67a7ace00484ecc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -185850376676099951, 15147, 2129, 1798670827344, '\x970093000100d3c32cfa9f3db44b00cef694bee29196a177cf08e732bcd3d8fff67b7bce00484ed2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 7893687728935715171, 15205, 2134, 1798670827349, '\x970093000100d3fd6bba112cd93891cef694bee29196a177cf08e732bcd3d8fff67c7cce00484ed7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -3872160284827460123, 15263, 2139, 1798670827354, '\x970093000100cf6d8c032abb12c163cef694bee29196a177cf08e732bcd3d8fff67d7dce00484edc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 1606902074678888155, 15321, 2144, 1798670827359, '\x970093000100d3ca4352bc8d7bdde5cef694bee29196a177cf08e732bcd3d8fff67e7ece00484ee0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -7973605330986123627, 15379, 2149, 1798670827364, '\x970093000100cf164cdcec5612c6dbcef694bee29196a177cf08e732bcd3d8fff67f7fce00484ee5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 1596385832660082246, 15439, 2153, 1798670827368, '\x970093000100d3915810328b693e95cef694bee29196a177cf08e732bcd3d8fff6cc80cc80ce00484eea919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 4481641081889445697, 15499, 2158, 1798670827373, '\x970093000100cf16278074f02b9e46cef694bee29196a177cf08e732bcd3d8fff6cc81cc81ce00484eef919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 2290761910631861344, 15573, 3165, 1798670828380, '\x970093000100cf3e31fcd1b8d15741cef694bee29196a177cf08e732bcd3d8fff6cc82cc82ce004852de919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 2115301028376786276, 15649, 3170, 1798670828385, '\x970093000100cf1fca6bd21c350c60cee73381b39196a177cf08e732bcd3d8fff6cc83cc83ce004852e3919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -3230465137093844450, 15722, 3175, 1798670828390, '\x970093000100cf1d5b0f13f56ab564ce698fc2089196a177cf08e732bcd3d8fff6cc84cc84ce004852e8919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 4449154106115274593, 15785, 3180, 1798670828395, '\x970093000100d3d32b1512d43ce21ecef6c263749196a177cf08e732bcd3d8fff6cc85cc85ce004852ed919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -3087696232737515678, 15913, 3186, 1798670828401, '\x970093000100cf3dbe92163df8b761ce1989a65a9196a177cf08e732bcd3d8fff6cc86cc86ce004852f391950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 4090082317277008973, 15995, 3191, 1798670828406, '\x970093000100d3d5264ca2b95e5762ceec0ab4d29196a177cf08e732bcd3d8fff6cc87cc87ce004852f8919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 7765826610786050442, 16047, 3197, 1798670828412, '\x970093000100cf38c2e4328767144dce1f04942f9196a177cf08e732bcd3d8fff6cc88cc88ce004852fe91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -6162123725865991036, 16205, 3202, 1798670828417, '\x970093000100cf6bc5c2284b2da18ace1f04942f9196a177cf08e732bcd3d8fff6cc89cc89ce00485303919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a33323736362c2273696e6365223a313739383637303832382e343135373737322c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -7185322426663501279, 16367, 3209, 1798670828424, '\x970093000100d3aa7bbd1ea1c04484ce3a1863ea9196a177cf08e732bcd3d8fff6cc8acc8ace00485309919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a33323736362c2273696e6365223a313739383637303832382e3432323033322c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 8379935436173680919, 16469, 3214, 1798670828429, '\x970093000100d39c489b528a130221ce1df203b49196a177cf08e732bcd3d8fff6cc8bcc8bce0048530f919b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -4040129425090792987, 16653, 3222, 1798670828437, '\x970093000100cf744b82e161d72117ceb30850d99196a177cf08e732bcd3d8fff6cc8ccc8cce0048531791950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -26639739460130713, 16850, 3230, 1798670828445, '\x970093000100d3c7ee93b182dc31e5cee5612fdd9196a177cf08e732bcd3d8fff6cc8dcc8dce0048531f91950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -4954139940092487306, 16992, 3250, 1798670828465, '\x970093000100d3ffa15b4c5091e867ce26f92ec59196a177cf31425d5eb44deb070101ce004853349291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f336531643130653166643435386166632f363964633534306563653338383036652fc40e22636c69656e743a33323736362200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -6734453179354652516, 17711, 3259, 1798670828474, '\x970093000100d3bb3f5bf8ff365976cee87691489196a177cf31425d5eb44deb070303ce0048533d91950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f33653164313065316664343538616663020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f33653164313065316664343538616663c4f97b2270726f6772616d223a2233653164313065316664343538616663222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333935333335373630397d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832382e3437323332342c2273747265616b5f7374617274223a313739383637303832382e3437323332347d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 8954049157845877740, 18160, 3373, 1798670828588, '\x970093000100d3a28a6a839810e09ccece3769ed9196a177cf08e732bcd3d8fff6cc8ecc8ece004853ad91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501347b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832382e3437323332342c2273747265616b5f7374617274223a313739383637303832382e3437323332342c2272756e73223a5b7b227363686564756c6564223a313739383637303832382e302c2274726967676572223a226d616e75616c2d6463346532313134227d5d2c226c6173745f74726967676572223a226d616e75616c2d6463346532313134227d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -5747854420576847476, 18312, 3380, 1798670828595, '\x970093000100cf7c432c44baca03ecce4f5cbf6a9196a177cf31425d5eb44deb070404ce004853b6919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a33323736362c2273696e6365223a313739383637303832382e3539333437312c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -3247723621777931171, 18932, 3395, 1798670828610, '\x970093000100d3b03b84dba0dbb98cce97c759849196a177cf31425d5eb44deb070505ce004853c491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832382e3437323332342c2273747265616b5f7374617274223a313739383637303832382e3437323332342c2272756e73223a5b7b227363686564756c6564223a313739383637303832382e302c2274726967676572223a226d616e75616c2d6463346532313134222c2273746172746564223a313739383637303832382e363037363035372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343533363136373236343331312c22776f726b6572223a22636c69656e743a3332373636222c2273746172746564223a313739383637303832382e363037363035377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6463346532313134222c226f776e6572223a2236396463353430656365333838303665222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 7352159539329853617, 19694, 3410, 1798670828625, '\x970093000100d3d2edc492bb48045dce877a6a989196a177cf31425d5eb44deb070606ce004853d391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032362d31322d33305432323a34373a30385a2f6d616e75616c2d6463346532313134222c227363686564756c6564223a22323032362d31322d33305432323a34373a30385a222c2273746172746564223a22323032362d31322d33305432323a34373a30382e3630373630365a222c22656e646564223a22323032362d31322d33305432323a34373a30382e3631373536395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3332373636222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501587b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832382e3437323332342c2273747265616b5f7374617274223a313739383637303832382e3437323332342c226c6173745f74726967676572223a226d616e75616c2d6463346532313134222c227265636f72646564223a312c226c6173745f73756363657373223a313739383637303832382e302c226f776e6572223a2236396463353430656365333838303665222c226c6173745f656e646564223a313739383637303832382e363137353639347d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -4877453330610304627, 19749, 3417, 1798670828632, '\x970093000100cf66081e25c9c168b1ce93f9fc7b9196a177cf31425d5eb44deb070707ce004853da919327cf0cdaaef3bedee718c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 3681963613135076900, 19804, 3503, 1798670828718, '\x970093000100d3bc4fce09a46d498dcebfdba9449196a177cf31425d5eb44deb070808ce00485430919327cf0cdaaef3bedee717c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 4081741663872418401, 19845, 3511, 1798670828726, '\x970093000100cf3318f665f4d47e24ce0cd891ad9196a177cf31425d5eb44deb070909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 8735677429249142493, 20347, 3520, 1798670828735, '\x970093000100cf38a5426ad4070261ce0cd891ad9196a177cf08e732bcd3d8fff6cc8fcc8fce0048544191950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501697b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383637303832382e3437323332342c2273747265616b5f7374617274223a313739383637303832382e3437323332342c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6463346532313134222c227265636f72646564223a312c226c6173745f73756363657373223a313739383637303832382e302c226f776e6572223a2236396463353430656365333838303665222c226c6173745f656e646564223a313739383637303832382e363137353639347d0000c2c200c2c2c290cf0cdaaef3bedee7060001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1778460544376880582, 0, '\x78019b7c9ee7d6bacf9dcd3ebe70c61d0641062038c200178133268324ce310189b3c21de7181c18180e314e68600000518a1bdd');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1778460544376880582, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3655145734539800563, 0, '\x78019b7c5e51787a13d7aac8ebe7796eadfbbcefde73b63b0c8236226719ff9e2b5749b03bc20013e78131d826db3030309c63021267857bcf313830301c629cd0c00000882521f7');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3655145734539800563, 1, '\x78019b3e0108264d3aafd921a67445f499c494b38c455c0d0b269de7786eb4e7f28dffdf80027f4d1b4de7301d1239cf736bdde77df79eb331304c987088818161c184090020bf1fb6');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3655145734539800563, 2, '\x7801cd543b8fd34010be9c74dc1b81444581a2150804b978bd8eed2425888a86e22a108ad6f626b7c4f19a7d0047e4ff80225934fc067e0295a9e929682929a8a86036be247084820ea788769edfcc7c336fdeceaafd21974a3bd1a966aaac36377e6c6d353666d5412d8e452a8c2cabad91642c6b6c6e82eacc834d727d5a561bb5fdc5da9ebdccb9e4d9083c52aa99bc70a1f1f1e0d3bb6fef3f7fd99e55379f192141ec8ca430b9725e0839665239f8f7af575697a628a31386fa681e1715bbbbcb407bb3eada22d0531129676e72836078384a43fcf24363fc7b8026e8500b256cc833aeb9c8507f8ac63c4b20838a4f58625206fa585a0dc24dafe9c2ef3688f42b10dc3752e4cc7948255720a35adbea15ea775b28a2f1580c870378b96ddc424f3968a57de2362e5a68c4320645cf73ba90c2482524d886bd6e10e22ef1db1e7c01eeb490d292d1f1006a907abd0557839c1ac500b79686b5504a951e68c947230641d1846686a647711763ea0d03c02a592c64621d20f9dc5a993866cac25d4100dce205e0841041cf735ddff3fd248c70e07621c6dc8d6575949553a78b038283e2f0ca16d082fc7526cf61c6503e0c2a0c23823b1d12f570e011b7acbe4f512ec548d209643eaf86cc27624582ff67861331e70b50c7e4b990ba1d8b490e238e78caf569bb6e39a057b03b311b00bfe2b13250a2d7f33dcf0f03dc2b0e0fed9add59342d1560b264b27d9ddf8ab0acee4ea1210aa881e294b34c438a9cc3643d120601a4e3590c2bf3cb58891f6050e44c4eb8a5ab5b6c6f2ff7686756e1f5e9159bd0fc4448761e43b7aceefd3306a83604722f4190626767096277565d5d8090c672c49ea3b365c665f5758a6c85f519b00c700826c1914b8e3c7c4c48bf13f6b1ffc8f993f78badb6ceeb5cec78ec9ed9cd5867d0ee842420e411d89d317fbd95dd01d75aad8e022c5a7dd99683aa270446c268e08abd6b89c8ecc5395bddc54217972f5b5adc5ab4c49e33b36a4a42358da8620ecf8e1261225d56c753a44f731b712183a8bfdecee6c209e4b130c01a7b09449a30cb248271db6f418f811d8f11cd9ad0ed27c5febe4571fd2f28a08848bc74eabfb27ab044504bcee75f4aeda54cc50892aef2bb75fe845198835beced35365ecfbf9f1c912167');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3655145734539800563, 3, '\x78019b3e61cab4f33cb7d67dde77ef39fb3956b5180610a17878c121b830075c580b5998132eac8f2ccc051736050a4f000100199f3255');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3655145734539800563, 4, '\x7801ed55cd6e1331106e9af2d726690b48481c50658140edb6ebfd8937c919ee48dc4028f2ee3a899bcd3ad85eda12e51d2a55116fc123200ee1cc890b425c38f000bc00b3f96da2b629072e15ce211afb9b197bbef966df1f1f7f5fba77d2cfd5b854da0c44241299f934b7b1dceb67250b3399ccd2497f7508ad8b98650178ca5ce9f557941071369be2d68638d66aeba36b001cd9fe91662ab50ba3f3c336973cae5f87ad9d3789905433331241539903c0231ba7968967977703f0f86cbc622dda6e08c9e69d4a37c1e9f1d8a92e45d256e681904d26d53cb67c0bb00fc758a5a94ea6371289f6c5a139fc5b05e093738021d5d4a78a993cde0d45e2eb3500bf1883f7853f8d09c6e42e35cff36decbab65fc6c4b12d93941dcb2a3ac562e8f99858a5f9db0639886b9f1bf72d3c908b1892cd05ce83db8373ddd257b34b400abdfed70e8a698ba10a1ab0b605af41060a598dc75c436a54e9a0268f4300a8a0c1c22462701ec8f404e12d67cb82df366ce977b0f12c91a2cdcce75472057b54ebb48d14aa940ce4d3a0296ab52a58d61e36d03e8753999a780f770d54673183261ae4b4204522959080f5ca25e2e1925ddc736011ec1a4869c968b30acf94fa2c44379f4f3b797b5ca0d9b64c099b6d4a5c5b5f5ccf8ddee70cb98ad532904c62a0e155674231d07daaee409696bc5e6740076ad138a1d16e50c2983a3582baaf0d1451a5ab1740f28565a0e3fe988e34dd64480cd8d85c5cfe4d28ffcfffe59f2f7f2a0650019b65ccf56c62dba094a9024152232395b4164d060a2e63b7e8108b00dcb53d800c872ad01c449cc5bae2d81e21a0e40b92742fd101061207a06e883b3f10213657d5068be0015a26ac9bdfc8fe9d746ff7fa4f3ba821148c82d1b521689b43c0c1ede1f23c0e60c29dea689758b6851d8031d9e2e980b2baebeb992fb96f1f7e7ffcf12bf76f66fd9d5ebf305bd85c6e92736de140bf0b0a78793515b06080c084628190e1a0cb47e3462541c054cadcf4030183ea823e1b2461f130cad4c92d616263d2cd6fae2c1dc3fa03d52dfbc9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2465551354620565823, 0, '\x78019b7c3e73c6b66cbf9c671ce7796eadfbbcefde73b63b0c82151a67d91f9dfb3665dfa3230c30712118836d72050303c33926207156b8ef1c830303c321c6090d0c00207524ff');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2465551354620565823, 1, '\x78019b3e0108264f3aafd921a67445f499c494b38c455c0d0b269d975238f96ed98aca0f53ceb2a78305389e1bedb97ce3ff37a0c0a3ccc6cc394c8734cef3dc5af779dfbde76c0c0c13261c6260605830610200a5a12920');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2465551354620565823, 2, '\x7801cd57cd6fe344146f2b75fbbdbb9500b1ed6e3f46542c9026e3713c7672e4e304070ecb65d1aaf2c724f5c6f198b1cd6e89fc3fa04816ff057f022773e68e10578e2071820bbc89e3499a26552beda1ce21f29bf7e6fde637bf796ffcc36f4bef0e8bad8e2fe2a4e15c242cce8b95a5ff5657979786c576697679c0539117ab5dc158b8bcb20243e308d68f928bbc582afdef97feec75e40b3fec424460274cdcbbb7fccbf6af3ffefdd3ef7fac0d8bf7bf49b90073a32b781ac58d575cf498881bf8f2d3ca8b870314da7d86da68342fca3636d4449b379d48f3f262574d143397871eca9e3c51333d1c160715a497dc891ba3642704c34b234e0069fef3724fcd301a3d823154431eebf8a19ff83c44ed01eaf930731bc5ee39f3d280c1b82be408c247fa9106bf0fc1947c0786cf52c123d6f8d2167e0c363b49248f316a5b35e4d86e8f773a67f0a6d5710dbdf46154c8575cc7590d7559c880be514e0d52a422e6027ccd96454d6c11a3aec34371b386e24430bb77066b10c97c0f3f3e8bec3466803b1129aba1c08e93b344f8dd2e834951df0e533b38752d8c6dbd4301ab000285270320f9c83b4e5d97c512ee0402e0e6af00274c415bbaa619ba6178a683a966c11ca3301696b34c829a16a604d36ce7ad55101859b827df825a60f9b051a6e910dc6c12a785a94eb4bcf8678022c1bbc2ee43e6d961c87cce2772ba3b7bd8e723bd8074d228e222a9bbbc1fc1163b7ee02717f59272401fc32974d919e8cbedc5292c516f19ba6e9814b7b29d1d79600f2f91568a7d46c9815272397c7768b822655ab7a86ee84d63a194a73c6e28654fb728a69e7b43295379042b297b96490c8fe88cb986c31c6d919469bdd5a2568b18d9f15329657df1ae282d1b047b9a65999ee3ba36d3adbcf8775acbb3c3132ddfb55d7c13623e3e9662fea8a22de0a0775596e5db6cb330f3e2e3019cee18ea1c72039f85093014f950a67462520a02f243173ac9548d220608019c98e8fbb2f66ad9da9a6a0aebc302cf4f1fb3be1d9d73c16631c0967d726b0c70744da8d40a04c9d6d715888d6151bb0c429de83924684e5e7c7a3b00707c34dd6a52683b0a8196edef2b04f78785b600c1221e34f7d63c4818d061a63783648f1f2b140f86c55e8542a4b2f0cbdbcab8aee1bcf87380e44e97b70459cf1a04137aaa91531d3f23a4dd34dbd878deb8daccaa562d83e785808646cd53b6bb790ef5a6492821cfc16fdccee67bc9c6a649af49a787ee595e7c94604ba582134f136800f2dae3f1505e23c6fdb8ead2d9eeae3c1efb972851ca90cb074efe1a7332290f7348a18a94a9b2783d29542ee33a5264f1836edcbc9e94aa44be39524e4e24294f2b52e4c52d9d28c5b313dbb163d6f0c3538fa74e9217cf0628b98824cd950d56367ddf3caa82c0eef2144a8abcf3f0c063b2cc108cebd0987c0f4ac7d7c80e8f40822fb2ad2d89e2bd052860671dfeba51fee5c5e70a416999cdafacf24e18f02e249de4d7cafc1eb3419c5ab6b929137f309358a9a25acad4fabf52d9afae7fac9a2aea16041c1e4a1c278b70cc30f085c2a0d63ade81310265be0105070732f5761939f52df3e891b4ef8ced973f66de7e477ecc5431d5d74c19f1601c31fb39b3b7a72ad3cef7a3e77fe6984a32');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2465551354620565823, 3, '\x78019b3e61c6b4f33cb7d67dde77ef39fb3956b5180610a17878c121b830075c580b5998132eac8f2ccc0517364516e685092799210bf3c1851d9085f9e1c22ec8c20270614fa0f004100000ae6e60a6');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2465551354620565823, 4, '\x7801ed57dd6e1b45148eeb40a1b193a610022db4f6246e4b71bdb37fb3eb5cc33d12bd02a1687fc6ced6f68e99dda52d91df215265f1163c02e2c25c730517087103120fc00b7066bdbbb6d7f1df452514757d61cdcc77ce99397ff3cdf717177f6c355e8e4a2d8f07a1e4b02e8b78e1a7dcc4b5e1a8c8a95b2814b65e8e6e8ca16de6d32200a786dbc3d176c0985f2c0adcce18477bfdf0c51b004cc6f68b900662bc9bac3fef7bdcf3db6fc2d427df448c5b2195bacce904520ca829588c243cfb19d7018f2fc707b467f5cf18a77921f32d107a900ab5398bfa81f48cf10ee5411edb7c1bb0c7293608ad309aec8845a1cd9e4be3bf1b007cb800e85aa1655b01953cffb1cb223bdc01f01729f829b3273a6190eda56518b682354db19b98a88a2c91a62acbbaaaebae6163229bf9dd3a25d0ab2cd4fb2d1cd0633e18cb292e83d8dd8562e2d4740dc8ee70f4eb39f2ad1e4527288e5a054e83eac8a52dcff742308d4ece51c7f35d0004ce1975a32e8575878b15842b6a4586df23980abf8389cf22cefa54fadce25e007356188a340ad0895947b6e57458ab750a23b981ebe8a907ab5c0c71030feaa84d7d0a4914db94c144c403c6016b344d626053d11b2a7c046b7514849c5a9d5338260f2f430cca6591c98f5207cda6a508d86c52e2d6de6a7fde1cfe5c2057d15b75c4231fc2f0d579166208f794df215821f7da6d0ae1403dcb8facee63c7c4d8525b040dbeaea3ae1584a74b20e5dd6b108edb693884b9ac49c4d1d85fedfe7d70ff5fafdd9f77bf2806a8023a1b31cd5088a240a54c2a104a2a1988920e5987420537b1a6ab442600d7140320e3a60a6176ba1ef5c313553108814a5e6264b04606d4117b06d50d7af30d11747bc1e919edc201421ed141f96671b3d2bd351c7d7a8ece5800ad20d93628ed7ba030de3d6cdef31de8705319ad115991b10a30ca7b9e6850f2606faff04be9f71ffefdf1cf7f4aafa6d7bf331cedce3ab654ca6ceeac6ce8ef42057c79352b604503810e451dc6dd38cb937613448e430311b9c905018d6a499ec546a83fd63211d24c4c144c06e5fd6d48bc7200967c37615407d0976667de1b53aa8383982a2560c1a90e01ba33357e3f2155878702594a566256f50140d38998568989bd1491f0aadb30574f3be6f8021b232e2756b27d0704e405028b9895ec7c0852eb312bd9fd08b0b5d482e018c0acb23dcd50abbb80fc7811728e5bdd03f493140df7c19456713ba4444f57b02b9ba6e1da8e6351d5945cd3507457512975749bda72ee5657700514ab8b1567ec2aafb90a72f716cb89a3d375306838fa2d2bd8b1a7fec7048b344ca2eaaaa62f2458196250ad8aaccef1fe2c17e61996a21eade1d363e870c69574d80a8e4504219e2350ae6a124c5c6709c79a40aa4870ac3b69d6c61c6b3620b53522508308fcfd3a0229cbcddc7b1903228da678e5691bd2ace646342b33b284664ded32bdfef2ad718e66558f05cddaa480ef6fccb360efa6ac19aa32c3b38e8e32ce73eb15f5fd077344ab52c98ceeafeeed0fa10ae035943c8caf52e35ef4569b4aa175a856dcaf96e4daa5544ba432319b8a3ea8d6b6b72ee0fb0ff59105ea');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
