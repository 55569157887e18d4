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
CREATE FUNCTION quorate.quorate_publish(_store text, _slot bigint, _chain bigint, _writer bigint, _parts integer, _kept_ms bigint, _kept_bytes bigint) RETURNS boolean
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
    DELETE FROM "quorate".quorate_log WHERE store = _store AND slot <= head.snapshot_slot
        AND (now_ms <= head.now_ms - _kept_ms OR log_bytes <= head.log_bytes - _kept_bytes);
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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 6016753448933757245, 374, 835, 1798793415782, 740, '1798793411660522/base/16384/', '7725758783462229495/00000001/16384', 926759215437504342, 926759213602020249, 2, 20384, 0, 1478592527957964910, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 167, 1415369213556540033, 20848, 13916, 1798793430328, 1093, '1798793411660522/base/16384/', '7725758783462229495/00000001/16384', 926759219905842837, 0, 0, 0, 120, 2957450576238863529, 5, 14342);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -9117724435382777715, 77, 156, 1798793415103, '\x970093000100cf0cdc829837119b99009196a177cf1dd0610665c535b10101ce0034f7d49291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 564400963292971150, 96, 384, 1798793415331, '\x970193000100000090cf0cdc8298a478df5600', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -1159227593160896437, 176, 438, 1798793415385, '\x970093000100cf07d527af8ff7408ece148f51439196a177cf10774059646bd33d0101ce0034f8f09291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 8109020570184311518, 217, 498, 1798793415445, '\x970093000100d3efe998a557d0504bce28cac46e9196a177cf10774059646bd33d0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -1238117440467168011, 333, 777, 1798793415724, '\x970093000100cf7089073ec22be2dece28cac46e9196a177cf35a1fa52d22bd0ea0101ce0034fa40929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 6016753448933757245, 374, 835, 1798793415782, '\x970093000100d3eed152bf6abd14f5ce9e2c857e9196a177cf35a1fa52d22bd0ea0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 4513203454945374326, 70, 113, 1798793416525, '\x970093000100cf0cdc8299aece4e95009196a177cf1500d8b62212a53b0101ce0034fd499291049b01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -932390899530256737, 144, 153, 1798793416565, '\x970093000100cf3ea21ea15b15b076cecba453189196a177cf1500d8b62212a53b0303ce0034fd84919b01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -1796072551385743362, 215, 166, 1798793416578, '\x970093000100d3f30f7b6ab9b12e9fce4cf0febf9196a177cf1500d8b62212a53b0404ce0034fd9c919b01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -1242556885165266922, 276, 190, 1798793416602, '\x970093000100d3e7131187cfd2bffecef65a1d149196a177cf1500d8b62212a53b0505ce0034fdb0919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 2836776995540014162, 402, 215, 1798793416627, '\x970093000100d3eec18d18a6822816cebc3a74ed9196a177cf1500d8b62212a53b0606ce0034fdcc91950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929b01c40b66697273742f656d707479c4000000c2c200c2c2c29b01c40b66697273742f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -9125013801285808000, 482, 261, 1798793416673, '\x970093000100cf275e41a5c6299452ce02bdc2489196a177cf1500d8b62212a53b0707ce0034fdf7919b01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 2560015039790256091, 532, 299, 1798793416711, '\x970093000100d3815d704b4bd29080ce1ae16f169196a177cf1500d8b62212a53b0808ce0034fe0791940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 4047361464277810610, 688, 339, 1798793416751, '\x970093000100cf2387001d7a5b0fdbce1ae16f169196a177cf1500d8b62212a53b0909ce0034fe40919b01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333431362e373430383230362c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -7441069685989424409, 849, 371, 1798793416783, '\x970093000100cf382b1dced3e23db2ced2bc7b3e9196a177cf1500d8b62212a53b0a0ace0034fe66919b01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333431362e373738393234372c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -4603476451644633175, 1036, 427, 1798793416839, '\x970093000100d398bc028b89ac42e7ce2169de6a9196a177cf1500d8b62212a53b0b0bce0034fe9091950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 7571119763574978834, 1218, 510, 1798793416922, '\x970093000100d3c01d2a8eb7d88fa9ce188ba71b9196a177cf1500d8b62212a53b0c0cce0034fee891950b90919b01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -2717788036685211827, 1413, 570, 1798793416982, '\x970093000100cf6912054fbbd37912ce7b4e51d89196a177cf1500d8b62212a53b0d0dce0034ff2891950b90919b01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 8750665939606569329, 1555, 1236, 1798793417648, '\x970093000100d3da487a2e1a92574dce8b533c739196a177cf0e9457e29e70a0b10101ce003501bc9291049b01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f386462333836633833336637356262382f303933343862373531636633303033312fc40e22636c69656e743a32373933372200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 1042105557007462061, 2274, 1296, 1798793417708, '\x970093000100cf79709c4f1e5c0171cee8f037599196a177cf0e9457e29e70a0b10303ce003501f691950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f38646233383663383333663735626238020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f38646233383663383333663735626238c4f97b2270726f6772616d223a2238646233383663383333663735626238222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333431372e3638393439392c2273747265616b5f7374617274223a313739383739333431372e3638393439397d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 8357840646220045366, 2721, 1576, 1798793417988, '\x970093000100cf0e764d7b97e3eeadce83d9bbba9196a177cf1500d8b62212a53b0e0ece0035024791950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000dc0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501347b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333431372e3638393439392c2273747265616b5f7374617274223a313739383739333431372e3638393439392c2272756e73223a5b7b227363686564756c6564223a313739383739333431372e302c2274726967676572223a226d616e75616c2d6662333835653832227d5d2c226c6173745f74726967676572223a226d616e75616c2d6662333835653832227d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -6111849503277561266, 2873, 1740, 1798793418152, '\x970093000100cf73fd03c937445c36ce69505d519196a177cf0e9457e29e70a0b10404ce003503b0919b01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333431382e3133333235372c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -7664182245430662510, 3493, 1859, 1798793418271, '\x970093000100d3ab2e59423c7e4a4ece689519339196a177cf0e9457e29e70a0b10505ce0035043491950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e17b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333431372e3638393439392c2273747265616b5f7374617274223a313739383739333431372e3638393439392c2272756e73223a5b7b227363686564756c6564223a313739383739333431372e302c2274726967676572223a226d616e75616c2d6662333835653832222c2273746172746564223a313739383739333431382e323634353337382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353033383330303638383339392c22776f726b6572223a22636c69656e743a3237393337222c2273746172746564223a313739383739333431382e323634353337387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6662333835653832222c226f776e6572223a2230393334386237353163663330303331222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -942177264443812199, 4255, 1998, 1798793418410, '\x970093000100d395a35adab73fea92cef1e055de9196a177cf0e9457e29e70a0b10606ce003504b591950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020010c0929b01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30315430383a35303a31375a2f6d616e75616c2d6662333835653832222c227363686564756c6564223a22323032372d30312d30315430383a35303a31375a222c2273746172746564223a22323032372d30312d30315430383a35303a31382e3236343533385a222c22656e646564223a22323032372d30312d30315430383a35303a31382e3332363530305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3237393337222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501587b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333431372e3638393439392c2273747265616b5f7374617274223a313739383739333431372e3638393439392c226c6173745f74726967676572223a226d616e75616c2d6662333835653832222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739333431372e302c226f776e6572223a2230393334386237353163663330303331222c226c6173745f656e646564223a313739383739333431382e333236353030327d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 3485141196902115532, 4310, 2063, 1798793418475, '\x970093000100d3f2ecb6c515609699cea235de4e9196a177cf0e9457e29e70a0b10707ce003504f0919327cf0cdc8299aece4e9bc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, -9051493716527035315, 4365, 2215, 1798793418627, '\x970093000100cf305db574196e28cccef56693689196a177cf0e9457e29e70a0b10808ce0035059c919327cf0cdc8299aece4e9ac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -2860924274951189867, 4406, 2279, 1798793418691, '\x970093000100d38262a26bf3b9cc4dce53f8bd959196a177cf0e9457e29e70a0b10909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 2411089580346391626, 4906, 2422, 1798793418834, '\x970093000100d3d84bf4879e3e0a95ce53f8bd959196a177cf1500d8b62212a53b0f0fce0035066091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501697b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333431372e3638393439392c2273747265616b5f7374617274223a313739383739333431372e3638393439392c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6662333835653832222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739333431372e302c226f776e6572223a2230393334386237353163663330303331222c226c6173745f656e646564223a313739383739333431382e333236353030327d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -557515360894835428, 4964, 2492, 1798793418904, '\x970093000100cf2175e932e6313c4ace8330a2869196a177cf1500d8b62212a53b1010ce003506b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 1419892798103591430, 5022, 2538, 1798793418950, '\x970093000100d3f8434ebbad0a251cce8330a2869196a177cf1500d8b62212a53b1111ce003506d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -3407879385144645739, 5080, 2588, 1798793419000, '\x970093000100cf13b478fa1a199a06ce8330a2869196a177cf1500d8b62212a53b1212ce003506f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -900345626276541697, 5138, 2648, 1798793419060, '\x970093000100d3d0b4c7c14313a795ce8330a2869196a177cf1500d8b62212a53b1313ce00350737919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 3940284506815339181, 5196, 2697, 1798793419109, '\x970093000100d3f381546c52b5caffce8330a2869196a177cf1500d8b62212a53b1414ce00350779919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 7629479938139912147, 5254, 2772, 1798793419184, '\x970093000100cf36aeb3e1e6b41aadce8330a2869196a177cf1500d8b62212a53b1515ce003507c5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 2835522802943907881, 5312, 2845, 1798793419257, '\x970093000100cf69e15b94bdcc77d3ce8330a2869196a177cf1500d8b62212a53b1616ce003507e7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -6380829360761391582, 5370, 2881, 1798793419293, '\x970093000100cf2759ccf74dfdd829ce8330a2869196a177cf1500d8b62212a53b1717ce0035082d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -9030691421575818359, 5428, 2933, 1798793419345, '\x970093000100d3a772bd80e36f3622ce8330a2869196a177cf1500d8b62212a53b1818ce00350864919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -3167306348267858049, 5486, 2961, 1798793419373, '\x970093000100d382ac89ffacce5389ce8330a2869196a177cf1500d8b62212a53b1919ce00350885919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 6968676045466686616, 5544, 3018, 1798793419430, '\x970093000100d3d40b77a848a7977fce8330a2869196a177cf1500d8b62212a53b1a1ace003508b0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -5681648969175258207, 5602, 3052, 1798793419464, '\x970093000100cf60b5b5f114d0d498ce8330a2869196a177cf1500d8b62212a53b1b1bce003508d0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -3820325255768903961, 5660, 3118, 1798793419530, '\x970093000100d3b126ba5d7dd82ba1ce8330a2869196a177cf1500d8b62212a53b1c1cce0035090e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 8847539816208935431, 5718, 3192, 1798793419604, '\x970093000100d3cafb7a6bbb70eee7ce8330a2869196a177cf1500d8b62212a53b1d1dce0035095b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -7238431866478362440, 5776, 3250, 1798793419662, '\x970093000100cf7ac8c69629422a07ce8330a2869196a177cf1500d8b62212a53b1e1ece00350997919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 1211739531526684076, 5834, 3308, 1798793419720, '\x970093000100d39b8bec917bb080b8ce8330a2869196a177cf1500d8b62212a53b1f1fce003509df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, -3349037966244575071, 5892, 3389, 1798793419801, '\x970093000100cf10d0f6af10f23dacce8330a2869196a177cf1500d8b62212a53b2020ce00350a0d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 1937700633367387778, 5950, 3448, 1798793419860, '\x970093000100d3d185d3b6b2b208a1ce8330a2869196a177cf1500d8b62212a53b2121ce00350a55919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -8031820155751580758, 6008, 3488, 1798793419900, '\x970093000100cf1ae41875ace99e82ce8330a2869196a177cf1500d8b62212a53b2222ce00350a7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -5966900572340044689, 6066, 3568, 1798793419980, '\x970093000100d390893e1f6c9abbaace8330a2869196a177cf1500d8b62212a53b2323ce00350ace919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -3861403184700460412, 6124, 3623, 1798793420035, '\x970093000100d3ad314f8b1f98bc6fce8330a2869196a177cf1500d8b62212a53b2424ce00350b14919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 3770306786701969591, 6182, 3681, 1798793420093, '\x970093000100d3ca698a43195df284ce8330a2869196a177cf1500d8b62212a53b2525ce00350b54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -2208011307119850859, 6240, 3731, 1798793420143, '\x970093000100cf3452d20beb9d88b7ce8330a2869196a177cf1500d8b62212a53b2626ce00350b80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -36656310928242014, 6298, 3792, 1798793420204, '\x970093000100d3e15b916a2b134a95ce8330a2869196a177cf1500d8b62212a53b2727ce00350bbc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 967578957018697391, 6356, 3833, 1798793420245, '\x970093000100d3ff7dc54788588aa2ce8330a2869196a177cf1500d8b62212a53b2828ce00350be8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -6346152071571871351, 6414, 3884, 1798793420296, '\x970093000100cf0d6d87ef593e0eafce8330a2869196a177cf1500d8b62212a53b2929ce00350c0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 172821180265691401, 6472, 3958, 1798793420370, '\x970093000100d3a7edf05073596989ce8330a2869196a177cf1500d8b62212a53b2a2ace00350c68919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 9153805026383761473, 6530, 3982, 1798793420394, '\x970093000100cf0265fbf2a3667909ce8330a2869196a177cf1500d8b62212a53b2b2bce00350c7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -1057948707557590694, 6588, 4060, 1798793420472, '\x970093000100cf7f08d92c2cca1041ce8330a2869196a177cf1500d8b62212a53b2c2cce00350cc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 4584440819278545544, 6646, 4103, 1798793420515, '\x970093000100d3f15169417772395ace8330a2869196a177cf1500d8b62212a53b2d2dce00350cf4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -4987606254233401350, 6704, 4145, 1798793420557, '\x970093000100cf3f9f34a2bee60288ce8330a2869196a177cf1500d8b62212a53b2e2ece00350d1c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -4139867698362604072, 6762, 4192, 1798793420604, '\x970093000100d3bac8768988e6c7face8330a2869196a177cf1500d8b62212a53b2f2fce00350d54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 4549718881664431505, 6820, 4248, 1798793420660, '\x970093000100d3c68c3c4325fba5d8ce8330a2869196a177cf1500d8b62212a53b3030ce00350d77919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 4511227530223964597, 6878, 4332, 1798793420744, '\x970093000100cf3f23d937a97ef591ce8330a2869196a177cf1500d8b62212a53b3131ce00350dca919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -7253089597761399956, 6936, 4396, 1798793420808, '\x970093000100cf3e9b198987f651b5ce8330a2869196a177cf1500d8b62212a53b3232ce00350e08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -6617961333565752406, 6994, 4417, 1798793420829, '\x970093000100d39b57d9707959d36cce8330a2869196a177cf1500d8b62212a53b3333ce00350e30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -2985566972546506290, 7052, 4520, 1798793420932, '\x970093000100d3a428473b078afbaace8330a2869196a177cf1500d8b62212a53b3434ce00350e82919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -8455949678534933069, 7110, 4580, 1798793420992, '\x970093000100d3d69122a81c3a21cece8330a2869196a177cf1500d8b62212a53b3535ce00350ecf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -1945831414836566087, 7168, 4615, 1798793421027, '\x970093000100d38aa66e91a458c5b3ce8330a2869196a177cf1500d8b62212a53b3636ce00350ef7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 6463339622971560321, 7226, 4680, 1798793421092, '\x970093000100d3e4ff04a33ddee7b9ce8330a2869196a177cf1500d8b62212a53b3737ce00350f30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 4179307846545230113, 7284, 4766, 1798793421178, '\x970093000100cf59b2652491ed5181ce8330a2869196a177cf1500d8b62212a53b3838ce00350f63919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 5748663102318794099, 7342, 4808, 1798793421220, '\x970093000100cf39ffe257f054c921ce8330a2869196a177cf1500d8b62212a53b3939ce00350fa4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -6390603856101619026, 7400, 4869, 1798793421281, '\x970093000100cf4fc75aa2431b5573ce8330a2869196a177cf1500d8b62212a53b3a3ace00350ff7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 1440918252970964787, 7458, 4929, 1798793421341, '\x970093000100d3a75003a6d8d24aaece8330a2869196a177cf1500d8b62212a53b3b3bce00351028919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 397648920711214847, 7516, 4996, 1798793421408, '\x970093000100cf13ff2b844ab5f733ce8330a2869196a177cf1500d8b62212a53b3c3cce00351066919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -7828802216181307222, 7574, 5133, 1798793421545, '\x970093000100cf0584bb96284f36ffce8330a2869196a177cf1500d8b62212a53b3d3dce003510f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -5747081384252247959, 7632, 5214, 1798793421626, '\x970093000100d3935a81dcf7b8e8aace8330a2869196a177cf1500d8b62212a53b3e3ece00351148919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 7295311465427405546, 7690, 5262, 1798793421674, '\x970093000100d3b03e43ee2c627069ce8330a2869196a177cf1500d8b62212a53b3f3fce00351171919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -6329337733836931488, 7748, 5299, 1798793421711, '\x970093000100cf653e272026a28aeace8330a2869196a177cf1500d8b62212a53b4040ce003511a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 6795220556129320572, 7806, 5356, 1798793421768, '\x970093000100d3a829acdd872c7e60ce8330a2869196a177cf1500d8b62212a53b4141ce003511e2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 1780626438471737024, 7879, 6404, 1798793422816, '\x970093000100cf5e4d7917da853e7cce8330a2869196a177cf1500d8b62212a53b4242ce003515ee919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 320811186953990647, 7954, 6466, 1798793422878, '\x970093000100cf18b60e4fc6c6dec0cedc5ede209196a177cf1500d8b62212a53b4343ce0035161f919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 1941980045771530499, 8026, 6500, 1798793422912, '\x970093000100cf0473c013265d31f7ced655907b9196a177cf1500d8b62212a53b4444ce00351657919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 956323323903247852, 8088, 6566, 1798793422978, '\x970093000100cf1af34c90051be103cec09cfc329196a177cf1500d8b62212a53b4545ce00351690919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -5419454199962449501, 8217, 6594, 1798793423006, '\x970093000100cf0d458aff0bac85ecce537c7ff89196a177cf1500d8b62212a53b4646ce003516b091950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -4576748796150110848, 8298, 6640, 1798793423052, '\x970093000100d3b4ca3b1e5ebd49a3ce5fd095629196a177cf1500d8b62212a53b4747ce003516e0919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -1991071076202440466, 8348, 6690, 1798793423102, '\x970093000100d3c07c1f37f346a580ce2a3c9f789196a177cf1500d8b62212a53b4848ce0035171891940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 4704077117054204926, 8505, 6759, 1798793423171, '\x970093000100d3e45e4b67c46618eece2a3c9f789196a177cf1500d8b62212a53b4949ce00351748919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333432332e313438323535382c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 4681522994307462929, 8667, 6824, 1798793423236, '\x970093000100cf41483d36f60f3bfeceed9a8cdd9196a177cf1500d8b62212a53b4a4ace00351791919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333432332e323231363833372c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -4451465407458403707, 8855, 6885, 1798793423297, '\x970093000100cf40f81c5c0b84f711ce3082912a9196a177cf1500d8b62212a53b4b4bce003517d891950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -5845520445229738544, 9039, 6949, 1798793423361, '\x970093000100d3c23937cbfa809a85ce63ba19a99196a177cf1500d8b62212a53b4c4cce0035181891950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 5173876845184839550, 9308, 7034, 1798793423446, '\x970093000100d3aee08a203ecc55d0ce20bb23e59196a177cf1500d8b62212a53b4d4dce00351865979308cf0cdc8299aece4e9fc29308cf0cdc8299aece4e9ec29308cf0cdc8299aece4e9dc29308cf0cdc8299aece4e99c29308cf0cdc8299aece4e98c29308cf0cdc8299aece4e97c2950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 3488599466019862213, 9451, 7180, 1798793423592, '\x970093000100cf47cd4d940cdc6f7eced0f191d19196a177cf1494ffb97a1b07bf0101ce003518e79291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f316537373962633938353732356238622f613764613031303137373637363464652fc40e22636c69656e743a32373933372200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 8630723514972446975, 10178, 7266, 1798793423678, '\x970093000100cf3069febb1fbb36c5ce080d2f569196a177cf1494ffb97a1b07bf0303ce0035195491950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862c4fa7b2270726f6772616d223a2231653737396263393835373235623862222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432332e363733323332382c2273747265616b5f7374617274223a313739383739333432332e363733323332387d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -1550100534398487074, 10630, 7558, 1798793423970, '\x970093000100cf77c67d4f308b20ffce87614a569196a177cf1500d8b62212a53b5454ce00351a6d91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432332e363733323332382c2273747265616b5f7374617274223a313739383739333432332e363733323332382c2272756e73223a5b7b227363686564756c6564223a313739383739333432332e302c2274726967676572223a226d616e75616c2d3838356361623532227d5d2c226c6173745f74726967676572223a226d616e75616c2d3838356361623532227d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -8788074838759018221, 10784, 7592, 1798793424004, '\x970093000100d3ea7cefc6d908f5dece200a447d9196a177cf1494ffb97a1b07bf0404ce00351a95919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333432332e393933353737372c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 4251248411190622899, 11409, 7668, 1798793424080, '\x970093000100d3860a7c7ed0387113ce8973ad219196a177cf1494ffb97a1b07bf0505ce00351ada91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432332e363733323332382c2273747265616b5f7374617274223a313739383739333432332e363733323332382c2272756e73223a5b7b227363686564756c6564223a313739383739333432332e302c2274726967676572223a226d616e75616c2d3838356361623532222c2273746172746564223a313739383739333432342e303632373436332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353033383330303638383431392c22776f726b6572223a22636c69656e743a3237393337222c2273746172746564223a313739383739333432342e303632373436337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3838356361623532222c226f776e6572223a2261376461303130313737363736346465222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 5202510835238141510, 12178, 7787, 1798793424199, '\x970093000100cf3aff77e7e8f5fab3ce1f15bc4f9196a177cf1494ffb97a1b07bf0606ce00351b4491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30315430383a35303a32335a2f6d616e75616c2d3838356361623532222c227363686564756c6564223a22323032372d30312d30315430383a35303a32335a222c2273746172746564223a22323032372d30312d30315430383a35303a32342e3036323734365a222c22656e646564223a22323032372d30312d30315430383a35303a32342e3133373636365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3237393337222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432332e363733323332382c2273747265616b5f7374617274223a313739383739333432332e363733323332382c226c6173745f74726967676572223a226d616e75616c2d3838356361623532222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739333432332e302c226f776e6572223a2261376461303130313737363736346465222c226c6173745f656e646564223a313739383739333432342e313337363636327d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 4497958917029712791, 12233, 7826, 1798793424238, '\x970093000100cf4833080a627d7e46cef257212a9196a177cf1494ffb97a1b07bf0707ce00351b7c919327cf0cdc8299aece4ea1c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -1659511100110336390, 12288, 7910, 1798793424322, '\x970093000100cf3e6bf5cdc7db5397cebd6d7d049196a177cf1494ffb97a1b07bf0808ce00351bd8919327cf0cdc8299aece4ea0c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 4809587386855914405, 12329, 7964, 1798793424376, '\x970093000100d3e8f83b72691b0e7acefe3ff4279196a177cf1494ffb97a1b07bf0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 3545812803693852571, 12834, 8006, 1798793424418, '\x970093000100cf42bf163efdbefba5cefe3ff4279196a177cf1500d8b62212a53b5555ce00351c3791950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432332e363733323332382c2273747265616b5f7374617274223a313739383739333432332e363733323332382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3838356361623532222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739333432332e302c226f776e6572223a2261376461303130313737363736346465222c226c6173745f656e646564223a313739383739333432342e313337363636327d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 3426257053318662162, 12892, 8036, 1798793424448, '\x970093000100cf313541f55c34379bced58341be9196a177cf1500d8b62212a53b5656ce00351c58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 4073876703127089539, 12950, 8073, 1798793424485, '\x970093000100cf2f8c82a30c3c4812ced58341be9196a177cf1500d8b62212a53b5757ce00351c76919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 7094322425153959650, 13008, 8100, 1798793424512, '\x970093000100cf38895146f4a13183ced58341be9196a177cf1500d8b62212a53b5858ce00351c99919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -7418264284306642197, 13066, 8147, 1798793424559, '\x970093000100cf627418a88963b6e2ced58341be9196a177cf1500d8b62212a53b5959ce00351cc8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -7617441782031387492, 13124, 8162, 1798793424574, '\x970093000100d3990d07efe3ef6aebced58341be9196a177cf1500d8b62212a53b5a5ace00351cd8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -3596961674063888961, 13182, 8189, 1798793424601, '\x970093000100d39649690ee4ccf49cced58341be9196a177cf1500d8b62212a53b5b5bce00351cef919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 3192315539236184221, 13240, 8223, 1798793424635, '\x970093000100d3ce15066a3aba3dbfced58341be9196a177cf1500d8b62212a53b5c5cce00351cff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 6382967648154072608, 13298, 8257, 1798793424669, '\x970093000100cf2c4d6211bf21e09dced58341be9196a177cf1500d8b62212a53b5d5dce00351d2e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 7148470518820722527, 13356, 8286, 1798793424698, '\x970093000100cf5894db41f108b620ced58341be9196a177cf1500d8b62212a53b5e5ece00351d54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 5474134501503163769, 13414, 8299, 1798793424711, '\x970093000100cf6334781009a9575fced58341be9196a177cf1500d8b62212a53b5f5fce00351d5e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 1630646844625194228, 13472, 8364, 1798793424776, '\x970093000100cf4bf808536ece5d79ced58341be9196a177cf1500d8b62212a53b6060ce00351d92919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -8257333067062052319, 13530, 8394, 1798793424806, '\x970093000100cf16a138aa67ff0cf4ced58341be9196a177cf1500d8b62212a53b6161ce00351dbf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -3295301381274426305, 13588, 8448, 1798793424860, '\x970093000100d38d680f5321adfa21ced58341be9196a177cf1500d8b62212a53b6262ce00351de6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 9028269168064627769, 13646, 8530, 1798793424942, '\x970093000100d3d244bcda5d48a43fced58341be9196a177cf1500d8b62212a53b6363ce00351e29919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -131098826364988470, 13704, 8570, 1798793424982, '\x970093000100cf7d4adaf97b1a8439ced58341be9196a177cf1500d8b62212a53b6464ce00351e5b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -5968997668988217125, 13762, 8612, 1798793425024, '\x970093000100d3fe2e3e4fe00b53caced58341be9196a177cf1500d8b62212a53b6565ce00351e92919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -8023437637812140746, 13820, 8665, 1798793425077, '\x970093000100d3ad29dc3ec2d298dbced58341be9196a177cf1500d8b62212a53b6666ce00351ebe919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 137899806255827458, 13878, 8720, 1798793425132, '\x970093000100d390a705fa78b54536ced58341be9196a177cf1500d8b62212a53b6767ce00351ef1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -6689403462199404516, 13936, 8770, 1798793425182, '\x970093000100cf01e9eb24a6794a02ced58341be9196a177cf1500d8b62212a53b6868ce00351f24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 9204012193169636028, 13994, 8812, 1798793425224, '\x970093000100d3a32a76fe3c56181cced58341be9196a177cf1500d8b62212a53b6969ce00351f5b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 4336776400612105902, 14052, 8880, 1798793425292, '\x970093000100cf7fbb3853223d7abcced58341be9196a177cf1500d8b62212a53b6a6ace00351f8f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 5077519932056749749, 14110, 8905, 1798793425317, '\x970093000100cf3c2f5328bcc81eaeced58341be9196a177cf1500d8b62212a53b6b6bce00351fb9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -4124121444518743290, 14168, 8946, 1798793425358, '\x970093000100cf4676f979f23546b5ced58341be9196a177cf1500d8b62212a53b6c6cce00351fdc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 3564955273122124954, 14226, 9004, 1798793425416, '\x970093000100d3c6c42d6590e3b306ced58341be9196a177cf1500d8b62212a53b6d6dce00352011919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -6421474809811953916, 14284, 9031, 1798793425443, '\x970093000100cf317943eed699949aced58341be9196a177cf1500d8b62212a53b6e6ece0035203d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 1191080662659226996, 14342, 9069, 1798793425481, '\x970093000100d3a6e256aed30a1704ced58341be9196a177cf1500d8b62212a53b6f6fce00352047919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 4285593818589392491, 14400, 9133, 1798793425545, '\x970093000100cf1087918d54a3dd74ced58341be9196a177cf1500d8b62212a53b7070ce0035209b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -2230468593145787083, 14458, 9175, 1798793425587, '\x970093000100cf3b797cdf38a16e6bced58341be9196a177cf1500d8b62212a53b7171ce003520c5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 9122967616691854873, 14516, 9254, 1798793425666, '\x970093000100d3e10bc8a1cee14d35ced58341be9196a177cf1500d8b62212a53b7272ce00352104919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 4216287322653646965, 14574, 9287, 1798793425699, '\x970093000100cf7e9b4ab63a4f5e19ced58341be9196a177cf1500d8b62212a53b7373ce00352139919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -3876196234150580838, 14632, 9348, 1798793425760, '\x970093000100cf3a8342fb29c0e075ced58341be9196a177cf1500d8b62212a53b7474ce00352174919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -1759569951305188688, 14690, 9427, 1798793425839, '\x970093000100d3ca34fc0fdfbf6d9aced58341be9196a177cf1500d8b62212a53b7575ce003521c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 9188302890603293660, 14748, 9462, 1798793425874, '\x970093000100d3e794c073af00bab0ced58341be9196a177cf1500d8b62212a53b7676ce003521e6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 8430045946125294657, 14806, 9511, 1798793425923, '\x970093000100cf7f8368cc1b1aabdcced58341be9196a177cf1500d8b62212a53b7777ce0035221d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -7431042661740249506, 14864, 9601, 1798793426013, '\x970093000100cf74fd8a1fab051c41ced58341be9196a177cf1500d8b62212a53b7878ce00352261919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 5144968132862518194, 14922, 9656, 1798793426068, '\x970093000100d398dfa2120c32fe5eced58341be9196a177cf1500d8b62212a53b7979ce003522ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -3159798814872907517, 14980, 9697, 1798793426109, '\x970093000100cf47669941f3f9a3b2ced58341be9196a177cf1500d8b62212a53b7a7ace003522bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 8823211018198275917, 15038, 9734, 1798793426146, '\x970093000100d3d42623b81dccd103ced58341be9196a177cf1500d8b62212a53b7b7bce003522fa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -87324920077004780, 15096, 9775, 1798793426187, '\x970093000100cf7a7257ac7605574dced58341be9196a177cf1500d8b62212a53b7c7cce0035231c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 735463592354368008, 15154, 9828, 1798793426240, '\x970093000100d3fec9c272a6c55014ced58341be9196a177cf1500d8b62212a53b7d7dce0035235b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 8168730167449362791, 15212, 9846, 1798793426258, '\x970093000100cf0a34e43d9783ca08ced58341be9196a177cf1500d8b62212a53b7e7ece00352368919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -7535542504481750713, 15270, 9860, 1798793426272, '\x970093000100cf715d28ceb8d62167ced58341be9196a177cf1500d8b62212a53b7f7fce00352375919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 4818088667963927073, 15330, 9906, 1798793426318, '\x970093000100d3976c600466820147ced58341be9196a177cf1500d8b62212a53bcc80cc80ce003523a1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 5307029708869176334, 15390, 9936, 1798793426348, '\x970093000100cf42dd4a1dbe532a21ced58341be9196a177cf1500d8b62212a53bcc81cc81ce003523c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 3155265725807743870, 15450, 9967, 1798793426379, '\x970093000100cf49a65b6701978c0eced58341be9196a177cf1500d8b62212a53bcc82cc82ce003523dc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 4313951019071411688, 15510, 10036, 1798793426448, '\x970093000100cf2bc9c175d6bc537eced58341be9196a177cf1500d8b62212a53bcc83cc83ce00352418919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -7540973066070341378, 15570, 10069, 1798793426481, '\x970093000100cf3bde3b98762f95e8ced58341be9196a177cf1500d8b62212a53bcc84cc84ce0035244b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 8534281213423934080, 15630, 10110, 1798793426522, '\x970093000100d3975914f34016c8feced58341be9196a177cf1500d8b62212a53bcc85cc85ce00352469919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -8731368162867530708, 15690, 10207, 1798793426619, '\x970093000100cf766fdb8c0b6c5a80ced58341be9196a177cf1500d8b62212a53bcc86cc86ce003524d3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 7554368217531196731, 15750, 10220, 1798793426632, '\x970093000100d386d3f2eaa920342cced58341be9196a177cf1500d8b62212a53bcc87cc87ce003524e1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 6485215399124052928, 15824, 11298, 1798793427710, '\x970093000100cf68d681de7c72a53bced58341be9196a177cf1500d8b62212a53bcc88cc88ce003528ee919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -5497178287649988207, 15900, 11326, 1798793427738, '\x970093000100cf5a001d0b9caeabc0ceb50c8dbe9196a177cf1500d8b62212a53bcc89cc89ce0035292e919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -8721593912036428568, 15973, 11350, 1798793427762, '\x970093000100d3b3b6197901a1e191ceb229946f9196a177cf1500d8b62212a53bcc8acc8ace00352949919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 6020111577984503699, 16036, 11391, 1798793427803, '\x970093000100d386f6ac8bc5dbf4e8ce28638fea9196a177cf1500d8b62212a53bcc8bcc8bce00352971919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 7094255813921958574, 16164, 11462, 1798793427874, '\x970093000100cf538bbb9591fb8f93ce87f2f3f59196a177cf1500d8b62212a53bcc8ccc8cce003529ad91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -9014145430870741859, 16246, 11508, 1798793427920, '\x970093000100cf6273dc1366916aaece7ce85a7e9196a177cf1500d8b62212a53bcc8dcc8dce003529d7919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -3526287203918327276, 16298, 11564, 1798793427976, '\x970093000100d382e7527d573d2c9dce2b0a950e9196a177cf1500d8b62212a53bcc8ecc8ece00352a1291940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -654883634499056379, 16454, 11618, 1798793428030, '\x970093000100d3cf101c789a715214ce2b0a950e9196a177cf1500d8b62212a53bcc8fcc8fce00352a41919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333432382e30303536312c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -6331174415771384643, 16617, 11726, 1798793428138, '\x970093000100d3f6e962cddc778d05ceb792c7bb9196a177cf1500d8b62212a53bcc90cc90ce00352a81919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333432382e303730303139322c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 5170081194919812693, 16806, 11882, 1798793428294, '\x970093000100d3a8232669b0e7c4bdce507c80d09196a177cf1500d8b62212a53bcc91cc91ce00352afc91950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -1031461600564017595, 16990, 12006, 1798793428418, '\x970093000100cf47bfd1745b1f5e55cede07af729196a177cf1500d8b62212a53bcc92cc92ce00352bd891950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -8380377108201179613, 17187, 12132, 1798793428544, '\x970093000100d3f1af8323a2ed0645ced14bf52d9196a177cf1500d8b62212a53bcc93cc93ce00352c4c91950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 1873641191202951866, 17329, 12516, 1798793428928, '\x970093000100d38bb2eb6bd5da7623ce669ee7199196a177cf0321979fa4717f4d0101ce00352db89291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f666365646534616561306337623766382f333531383930386236363636663837392fc40e22636c69656e743a32373933372200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -1789536185532736804, 18050, 12651, 1798793429063, '\x970093000100cf1a0082bc863112bace97dbbd769196a177cf0321979fa4717f4d0303ce00352e4b91950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638c4f97b2270726f6772616d223a2266636564653461656130633762376638222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432392e303339313231362c2273747265616b5f7374617274223a313739383739333432392e303339313231367d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 789537541083244820, 18501, 13110, 1798793429522, '\x970093000100d3e72a4a52149d1adcce505ebbf39196a177cf1500d8b62212a53bcc94cc94ce0035300e91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432392e303339313231362c2273747265616b5f7374617274223a313739383739333432392e303339313231362c2272756e73223a5b7b227363686564756c6564223a313739383739333432392e302c2274726967676572223a226d616e75616c2d6531666363306332227d5d2c226c6173745f74726967676572223a226d616e75616c2d6531666363306332227d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 2803049016776877342, 18654, 13231, 1798793429643, '\x970093000100cf0af50035e11a2914ce163b479f9196a177cf0321979fa4717f4d0404ce00353089919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32373933372c2273696e6365223a313739383739333432392e363133333737362c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 8738079894011417033, 19276, 13325, 1798793429737, '\x970093000100cf26e66e3ac4fe651ece87dc8c109196a177cf0321979fa4717f4d0505ce003530f491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432392e303339313231362c2273747265616b5f7374617274223a313739383739333432392e303339313231362c2272756e73223a5b7b227363686564756c6564223a313739383739333432392e302c2274726967676572223a226d616e75616c2d6531666363306332222c2273746172746564223a313739383739333432392e373230373738372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353033383330303638383433392c22776f726b6572223a22636c69656e743a3237393337222c2273746172746564223a313739383739333432392e373230373738377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6531666363306332222c226f776e6572223a2233353138393038623636363666383739222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -1007904249821372825, 20040, 13456, 1798793429868, '\x970093000100cf7943e55e058891c9cee4cd11609196a177cf0321979fa4717f4d0606ce0035315e91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30315430383a35303a32395a2f6d616e75616c2d6531666363306332222c227363686564756c6564223a22323032372d30312d30315430383a35303a32395a222c2273746172746564223a22323032372d30312d30315430383a35303a32392e3732303737395a222c22656e646564223a22323032372d30312d30315430383a35303a32392e3738393238305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3237393337222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432392e303339313231362c2273747265616b5f7374617274223a313739383739333432392e303339313231362c226c6173745f74726967676572223a226d616e75616c2d6531666363306332222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739333432392e302c226f776e6572223a2233353138393038623636363666383739222c226c6173745f656e646564223a313739383739333432392e373839323739377d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 3693632630136047167, 20095, 13569, 1798793429981, '\x970093000100d3f203346cc5ca5e67ce275bf0ff9196a177cf0321979fa4717f4d0707ce003531d0919327cf0cdc8299aece4ea7c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 6355253990199643980, 20150, 13599, 1798793430011, '\x970093000100d3f203346cc5ca5e67ce275bf0ff9196a177cf0321979fa4717f4d0807ce003531fa919327cf0cdc8299aece4ea6c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 5725066990334100393, 20191, 13688, 1798793430100, '\x970093000100cf583265d51f3bcf4ccecb3c700d9196a177cf0321979fa4717f4d0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -5622848654511262189, 20344, 13754, 1798793430166, '\x970093000100cf4f738618522dc3a9cecb3c700d9196a177cf1500d8b62212a53bcc95cc95ce003532a5999308cf0cdc8299aece4ea5c29308cf0cdc8299aece4ea4c29308cf0cdc8299aece4ea3c29308cf0cdc8299aece4e9fc29308cf0cdc8299aece4e9ec29308cf0cdc8299aece4e9dc29308cf0cdc8299aece4e99c29308cf0cdc8299aece4e98c29308cf0cdc8299aece4e97c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 1415369213556540033, 20848, 13916, 1798793430328, '\x970093000100d3b1f7a0f09a12b613cecb3c700d9196a177cf1500d8b62212a53bcc9ecc9ece0035333791950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739333432392e303339313231362c2273747265616b5f7374617274223a313739383739333432392e303339313231362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6531666363306332222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739333432392e302c226f776e6572223a2233353138393038623636363666383739222c226c6173745f656e646564223a313739383739333432392e373839323739377d0000c2c200c2c2c290cf0cdc8299aece4e950001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1478592527957964910, 0, '\x78019b7c9ee74ed30c73c1d933e18c3b0c820c407084012e02674c06499c63021267853bce313830301c629cd0c00000d02f1925');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1478592527957964910, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2409459552265104643, 0, '\x78019b7cb96b59dec4251147379fe7b9d33473dd39bfa97718046d44ce0a3e39d76cb0a8ed08034c7c368c3175b20d0303c33926207156b8f71c830303c321c6090d0c00b3d521fc');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2409459552265104643, 1, '\x7801014100beff97909090909292cf0e9457e29e70a0b194cd08e70a80a092cf1500d8b62212a53b94cd11e43581359d02c214cf0cdc8299aece4e9500009090c2000000c2a0909034231ee2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2409459552265104643, 2, '\x7801cd54cd8ed348109e8c34c0cc30ab45da130714b540ac2063b7ed24eecc194e4888032756286adb9d4c13c7eded1f60887ce10950243320f10c3c85b9c20bf00e9c3941753c76600887bd6d1229eafafdaaeaab3a7db7acf6275c2aed46279aa9b2dadefab6b3d3d95a56976b712c52616459ed4c256359677b1b54671e6c9eeb93b2daaaedffa8edd9f39c4b9e4dc123a59ac90b173a9f2e7f7ef9f6fdc7fbaf97d5cd7f8d902076a752985cb9cf849c31a95cfcf36754567f2e5046e70c1da1555c54eceeb681de2eab6b4da0272252eecae4868fe1e12a0df1cb0f1dfe73802ee8500f256cc233aeb9c8d0d102cd78964006151fb3c4a40cf4b1b41a84bb41d783ef2d10e91720b86ba4c899fb804aae4046b5b6d52b74447a28a2f14c4c266378790eeea1271cb4d23eb1838b1e9ab28c41d1ab9c1ea430520909b6e18884a3a0ef85ce908cfaa3510f292d199d8da104a9371a7035cea9510c506b69580fa554e9b1967c3a651012cd6966687a3889023260c407a492c54226d60152afac958963a62cd83500402d9e014a5b3a40225138f0e2498071e0418c951bcbea288d1371027f38c0d82f0efeda0152f8bf9dc853983014af5c9200ae614c8260120ea28894d5d705caa5984a3a87cce7d590f958ac29f0ff99e05cacd802c431792ea4766231cf61c0114fb93e71ea96037a059b13b331b02b9e2903257a24f0fad05332280e0eec92dd6e9a960a3069796c5fe777222cab3b0b68880266a038e52cd39022e730591f6814423a9ec5b030ed58874ed8c7c4c743306372ce2d5dbde2e2c5768f4e9715de0c40b139cd8f8564e751c0ccfe3b8a908cfc3e006c51f8c5a54b2d8a37cbea6a83421aa0c98fdb8ccbeacb02d922eb3b6049e0fad80f0fb107bf87981c0d3094fcc8fd95facd5a5be74d2e764276d3ec726c30208e3fec0f02f208eccec8bfd1aa5e036bb5be0ab06bf5696b67550f098c84d140177bd81291d99373b6bdcd4e1757ae5866fcddb4c4de33b36e4a42358da8622ecf0e1361225d560f17489fe436622383a83f1ecf6ee304f25818208e3d06224d9825938fb133e8418f811eff209a75a1db8f8bfd7d8be2fa6f5040119178eed67f6575af45504bcee76fa5f654a6620a49d7f9bd3a7fc228ccc12bf6f63a5baf569fef614820ac');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2409459552265104643, 3, '\x78019b3e61cab4f33c779a66ae3be737ed1cab5a0c039088653dbce0105c783a5c38185978065cb8185978265c783550780208000089373068');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2409459552265104643, 4, '\x7801ed55cb6e1331146d9af26a93b405242416a8b240a0769af1cc2419275bc41621b14142289a872771938c83eda12d51367c41a52a42c03ff00d2cc216166cbbe14fb8ceb389daa62cd854248be8dae73e7ccfbd271f8f8e4e96ee1df73311135299016ff244a4becd1d2cf7fa6941c3542ab574dc5f1d426b3ca669009e32577afd15c9799c4e6bdcda10475b6d75780d8023db3f54546a3b37ba3f6833c1e2da7538da799b70e1296a3679d090e600f0c8c6da32f1ecc7bd01787c365ed296d7ae7341e79dc84d707a3c76aa099eb4a5b9cf45830a398f2ddf02ecc331562a4f25d38a78a27c7e600e7f5601f8e41c60e829cff7243559bc1bf2c4576b007e3906ef717f1a138c492d24f41d520a88e3446ed1f78989cb4e81f86ed10a220763c79aaf36c8405cfbdcb8efe0818cc7d29c0f9c05b707e7bae957d34b4072bdfeaf0e8abd16451534606d0b5e830c14d288c54c416a54e9a0068b4300c8a04ec3a449e13e10fa06e12d67cb82ef361ca9f770f02c11bc4dcd179e6012ce3ca5f41849542106f2bda0c1a3a80a9695c706da63702bb489f3b86ba01a8d290cd120a705291221b900ac5b262e74d172f325522e94cb06924a50af5185570a7506a09bcdea39de1eb7677628355db32389a3f5c5dddce87d4f15ae5eaf0c2492182878dd99d00b549fea3910a504abd52850815a5e9c78cddd0886bc48898dba6f0cd4f4a4aa5e00c9e696818cfb633274ba89400cb8d85cdcfc4d68feefffcd9f6dbede0358007a9a2f92b74b85a2e3c2ba4d770f966964e86556bc416177cbb8881d029a5422c4d14b359453203968321aab8a0d4be7c20e5f90a47b09fe0dc4f761afb558cc4921c466b25aa74d78801209ed6637d27fb7b6b77bfda71d54e71254605436046d330838a81e8a677100da36996792b71cc72eba80a2a2c5b43259ddf5f5d4cfccc9874f5f7f3cfff26f44fe4eaf9f9bed6b2633c9f979a192df85f17f7515c77f81768038d1808b7030e223a591491050a9799bfe2f80465d30648324341e46193b91bc63978a18dbddece6cad2117cfe009a33fc7c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2957450576238863529, 0, '\x78019b7c5ea07d626fc8e2bb25e779ee34cd5c77ce6fea1d06c10a8db3cab9e7ae363bee3bc200135f08634c9d5cc1c0c0708e09489c15ee3bc7e0c0c0708871420303009deb21fc');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2957450576238863529, 1, '\x78019b3e0108264f3acf3725fcd1bc82051ba79ce578ced5b060d2799129ff775649b3ef9f72565e062c20ca70639b92d052eb29679573f31bf3e7321dd238cf73a769e6ba737e531918264c38c4c0c07068c1840900a45126e8');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2957450576238863529, 2, '\x7801cd57dd6ee344146e2b75ffda029500b1ed6e7f46542c90c633e3d89ef41aae40888be56611aafc3349bd4d3c666cb35b22dff00428925956e2e70d780a730b2fb0ef00b7700367e27892a669d5aef6a249a4c867ce99f3cd37df9c337ef662e19d61b9d20965921ade49ca93a25c5af86f7979716158ae56665ff444268b72b92b398f16979660681cc1fb717a52940b95ff6b953f7f1a87328cba10d173532e6fdc58fc73f5c577cf7ffbe3b31f86e57b5f674282d9e84a91c589f144c8632e13039ffeb48bf28d018adc3e470768342fca6fdfd6133dbfec442428ca753d51c27d110528bf7f5fcff4ebb0dcaa213d165e628c92ed510c0f469202d2e2f7c550cf301add8131d44001ef8451988622420703741cc2cc0728f18f7890f5388cfb528d20bc63ee10f87e00a6f45b307c9c491173e373578609d8dc34553c26e8803590e7fac7a2d3398427d2c40df4388451a91e7113e70dd4e51107fa463909a4c8642224f83a6de6b4cd16719a366bb7daed064a52c9dde34358824ce73a84c961ec660907d4a9cc7803f5dc243d4c65d8ed729812f5dd28737bfb1dcf64166714904aa04f062a00528fbc93ccf779a2c04e00006af10450aaa50324e63916f13b26c626813946613caa66a98358d3a4b68531cdd7de5c0679d17377e41bd00a2c3e315800b86c9f9966c7b13c8f15e53f03144bd1956e1f32cf0e43e6233111d3f5d9c1be18a9058493c5b19069d317fd1836d80b7b617ad2ac2807f4099c419f1f82bafce32483251266921670caac7c6d4d1dd7ed53a455529fd1714febb81abe3e34cc0a999a4ddb31a949e14ccc57f2b4c725a5cc98e5bb9e75492943822929bb4ee0628289e3d88edd0ad4f99e2765da6a12d3b16d9be6bb0f9494cdf377456b9970c7697b7e9b590eb53ce615e5bfd35a9e1d9e68f9baede2ab10f3eeae12f387356d3d017ad745593dcdb60aa7283f1ac0e94ea0cc21bf17f2280586e210ca14859ae88080c2c8873ea26b94dd745a98516c831b97fd50d55e92dfbca99bc2b36189e7034878df8d8f84e4b328a0005d1d85c3dab40500350a9adfbaa551fc382c1ba751e8433d870702b2b91a02103869316a5970c63402926f6e6a043f0f4b720e82f38820fe4bc0a094d84ced948641f37bf7348c5f86e5460d436650fca77b342ecabf0648ed76754f5035cda0983afb98c0ef2166071686bd7f649c6d6875b356c1f34254dd55fd53b5bc390eac49ed9665b247e0376e6973bdaae6a6bc26bd1e3a6875f5d1a2add40a4e224ba109a88b4f20225568c63db9eed4f9faba3a229ba728d1d250cb074efe1e733229116749a1a62665aa345e480a8400a00b488102886deab4ec0b49d165f2d591b2b7a748795093a2ae6ed94429819bba9e9b70238cf603917969513e1ca0f4245634d73658d9f48d73a70e02bb2f32282beade237a0157a58662dcb41a203c281e5f2237da01097e95afac2814ef9e830276d6134f8deaaf283fd1082acb6c7e6d55b7c29ee842d2497e52e50fb80be224f99d3b2af1fb3389b52aeaa54cadff0b9dfdecfac7aaa9a3ae40c0f6b6c2b1771e8e19063ed518f45ac73b3046a0cd97a0606b4ba55ead22a7de66eede55f6b5b1fdf4ebcc5b6fabd7993aa67e9fa9225e1f47ccbed06c6ce8caf4d3f7a3cfff57f54579');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2957450576238863529, 3, '\x78019b3e61c6b4f33c779a66ae3be737ed1cab5a0c039088653dbce0105c783a4cb8bc0a59780676e199d885e7c0844b3f201b3217268c6af63cecc2f351842780000057035df9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2957450576238863529, 4, '\x7801ed574d6f1b45188e9bf0d5d8490384400bad3d496829aef763bc3bbbb9025754090e48a88af663ec6c6def98995dda12f9c22f88545908b8c01fe037703057382071ea05891fc23bebddf547fc9543a52aaa738866e679df99793f9e79f687b3b3676bb5a7836223e022523cd666312ffc3e3571a53f58e7d42f140a6b4f075787d0260be93a00c7861bfdc186602c5c5f97b8cd218e76bad1935700988edd27111572bc95ae3fee063c089bafc2d4c7dfc48c3b1155dacc6b0925011ceaaa1c29eae48fbc067875365ed08ed33d619c4e1b59af83d1edcca8c959dc15ca23c65b948b69acfd06600f32ac889c281e9d88c591cb1e2bc37f570178670ed07722c775045582f09ecf6237da04f01719f82173473e61909fc5f25d6c999e85718318ae6b29aa8deb964b0ccd6b6055c5daf469bd22f8d5e7fafd162e18b05028d38e4b607673ae99bc355d01b2d51ffc7d8a42a743d1114ab25686dba02af26923088308b64647a7a815843e00847742fdb84d61dde37205a9655cd6e0ef2e4c45dfc1c46731675daadc77782060ce89225946021d5955e43a5e8b351ac730d26a6a153d0c6095cba15a537b55d4a42185224af6d4608b980bc6014b6c8b40143552332dbb6edb5524224e9dd631dc92473300bd5249d6f1dd2c3c934529d33559926a637b7934aff5ff28d42f5facaa88c721a4e0ebd33cbd90eab19843a2221e349b1452813a4e183bed7b0d2872835a3aea3da8a2b623a2e30590d2d61548c6f52c1972bb9c20925cec2c0ffe0e04ffdf97c19f0cbeec0368003a9e2faba69b75031368b751ef4133a503d9cc116b51e85d5b35546c012799968565530de91492ecb5031a46473a341d811e5eb0496f85fc57117b047d2dc9628a0ac177208e4f681b2e10f198f64ad7d62fd6b66ff6079f9ca213268005d26383d36e000e93d3c3e183d0036ecbebd9aa6918eb060114e59d403293d6dbde2efc557cf6fd8fbffdf9f9cfcf87e4dfea0fb626e35a2ce67bfeb494c9df86f2ffea3296ff12ee0072a21ee37e52e229d388d8f3a890791bbd0bc0510b8a2cd98486432f999155c3ba69a8aade2bed6c40d59504ec14faa990da054a9a9c7967a8a4767713859482a594da03e8e6d8f8dd544beded4964315d49c4d47b00cd2612352527b633442aa7aec35c3523cbe1cb3544ccd6539a7b030cb43906f30495e6bd0f56ab092acdff00b087d90e525a80a0cacf34a1a86e02f2a379c87392ea16a0bfccd0f0148c79950f43a6ef344a88ed7ab66510dd702d577188efa89aaa116212b3ee4fab455d2d83633cdf712eaaa63d57c0eed67c3b7975ba0a06f507ffe4ed3a8cd48babab745c3309d6b10e6fc66c613542f42a1559d553723faf85f3d24ac7fb2bc4f400f88d5cca802d965710d859f2cab20ccf718d45f26a04a92029af6e64559bc8abc9841cae908143c8c07f2f339009dc3cbc33e48f5eafa9a64eea26ce65957c8df2c11c8d55d72ea2b1469b2cd05863a7cc9ebf696a3ca7b12a0752635da4813fec0f3ebd90c882aab66d6c1032a9b2f6f773c5f3eb73e2fddbe76456b99c6ffacb726ebf035d001f42e9f7f06522ee799f696325b482d41af2d5825a9b25b5a094354c4cd3d47b95c38db533f8fd0f39f801e4');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
