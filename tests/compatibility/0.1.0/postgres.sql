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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -7883244856700029731, 374, 233, 1798736258686, 740, '1798736257850507/base/16384/', '7725513387367450363/00000001/16384', 926519482446806768, 926519482173477326, 2, 20063, 0, 2113979152556086549, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 166, -8755311949694313993, 20617, 5374, 1798736264265, 1092, '1798736257850507/base/16384/', '7725513387367450363/00000001/16384', 926519483975046631, 0, 0, 0, 120, 192425952274698765, 5, 14276);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -7112734746167455725, 77, 31, 1798736258484, '\x970093000100cf0cdba88f646dd1ce009196a177cf219ece08d797efe70101ce0043d6489291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 769307072216258129, 96, 63, 1798736258516, '\x970193000100000090cf0cdba88f74b87ef000', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -6870952182272795831, 176, 120, 1798736258573, '\x970093000100cf0aad20b4caa55651ce148f51439196a177cf07fdb935631ffa250101ce0043d6a09291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 4592593166353918442, 217, 144, 1798736258597, '\x970093000100d3a0a57964e2ef5b49ce28cac46e9196a177cf07fdb935631ffa250303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -8451551548983362654, 333, 221, 1798736258674, '\x970093000100cf3fbc2b26f66969eace28cac46e9196a177cf38c457a80b7290db0101ce0043d704929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -7883244856700029731, 374, 233, 1798736258686, '\x970093000100d38ab60ea4f9f1bba2ce9e2c857e9196a177cf38c457a80b7290db0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -127312406162851429, 70, 24, 1798736258915, '\x970093000100cf0cdba88fcfcf95e7009196a177cf2be7a1152943a1ab0101ce0043d7f89291049b01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 4422541310536023497, 144, 42, 1798736258933, '\x970093000100d3fe3bb20a8729b99bcecba453189196a177cf2be7a1152943a1ab0303ce0043d807919b01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -7021418486216024453, 215, 53, 1798736258944, '\x970093000100cf3d6005e3eafd7dc9ce4cf0febf9196a177cf2be7a1152943a1ab0404ce0043d815919b01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -2094272258200306510, 276, 68, 1798736258959, '\x970093000100d39e8ee9167dbb9e7bcef65a1d149196a177cf2be7a1152943a1ab0505ce0043d825919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 481923697290567023, 402, 72, 1798736258963, '\x970093000100d3e2efa67a2303fcb2cebc3a74ed9196a177cf2be7a1152943a1ab0606ce0043d82891950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929b01c40b66697273742f656d707479c4000000c2c200c2c2c29b01c40b66697273742f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 8392315423809877636, 482, 90, 1798736258981, '\x970093000100cf06b0230ca1d8dd6fce02bdc2489196a177cf2be7a1152943a1ab0707ce0043d82e919b01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -8767942065562650625, 532, 106, 1798736258997, '\x970093000100cf74777e69df383684ce7be0b4689196a177cf2be7a1152943a1ab0808ce0043d84491940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -7376232323142146012, 686, 127, 1798736259018, '\x970093000100d3865203255aeef7ffce7be0b4689196a177cf2be7a1152943a1ab0909ce0043d860919b01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363235392e30313738362c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 2311336317037888229, 847, 143, 1798736259034, '\x970093000100d399a25bc8765ba824cee8f0f6bd9196a177cf2be7a1152943a1ab0a0ace0043d86d919b01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363235392e303330323034352c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -2516846070166673385, 1034, 157, 1798736259048, '\x970093000100cf201384226580c2e5ce8276c7189196a177cf2be7a1152943a1ab0b0bce0043d87e91950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 552659480552496401, 1216, 177, 1798736259068, '\x970093000100d3dd125dd58160a817ce156305eb9196a177cf2be7a1152943a1ab0c0cce0043d88f91950b90919b01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -1974546495219864075, 1411, 188, 1798736259079, '\x970093000100cf07ab70de94155d11ce1076ddbb9196a177cf2be7a1152943a1ab0d0dce0043d89791950b90919b01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 370388775032852655, 1553, 485, 1798736259376, '\x970093000100d3e499006c97ed6df5ce126d032d9196a177cf133a25fd60b74a2f0101ce0043d9c09291049b01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f386462333836633833336637356262382f653638656433633232333937646636642fc40e22636c69656e743a31333831362200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -1814363080770216662, 2274, 522, 1798736259413, '\x970093000100cf0523e2a0e4a010afce0cd02dd69196a177cf133a25fd60b74a2f0303ce0043d9e991950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f38646233383663383333663735626238020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f38646233383663383333663735626238c4f97b2270726f6772616d223a2238646233383663383333663735626238222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363235392e343130343131312c2273747265616b5f7374617274223a313739383733363235392e343130343131317d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 5311906768015317811, 2723, 641, 1798736259532, '\x970093000100d3e6d21664151b9d2ace9fc367b79196a177cf2be7a1152943a1ab0e0ece0043da6191950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000dc0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363235392e343130343131312c2273747265616b5f7374617274223a313739383733363235392e343130343131312c2272756e73223a5b7b227363686564756c6564223a313739383733363235392e302c2274726967676572223a226d616e75616c2d3530623862346365227d5d2c226c6173745f74726967676572223a226d616e75616c2d3530623862346365227d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -6826625353186766770, 2875, 656, 1798736259547, '\x970093000100cf49b7af0fd38bdb33ce804f121e9196a177cf133a25fd60b74a2f0404ce0043da6d919b01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363235392e3534323439382c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -5543807649423351602, 3497, 679, 1798736259570, '\x970093000100d3a142f46908a0904ecebfc1846e9196a177cf133a25fd60b74a2f0505ce0043da8491950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363235392e343130343131312c2273747265616b5f7374617274223a313739383733363235392e343130343131312c2272756e73223a5b7b227363686564756c6564223a313739383733363235392e302c2274726967676572223a226d616e75616c2d3530623862346365222c2273746172746564223a313739383733363235392e353636313132352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343830343138333536383339392c22776f726b6572223a22636c69656e743a3133383136222c2273746172746564223a313739383733363235392e353636313132357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3530623862346365222c226f776e6572223a2265363865643363323233393764663664222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -4823071174652784026, 4261, 727, 1798736259618, '\x970093000100d3b3107050b10720cecee1cb061f9196a177cf133a25fd60b74a2f0606ce0043daaf91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020010c0929b01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032362d31322d33315431363a35373a33395a2f6d616e75616c2d3530623862346365222c227363686564756c6564223a22323032362d31322d33315431363a35373a33395a222c2273746172746564223a22323032362d31322d33315431363a35373a33392e3536363131335a222c22656e646564223a22323032362d31322d33315431363a35373a33392e3538303132395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3133383136222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363235392e343130343131312c2273747265616b5f7374617274223a313739383733363235392e343130343131312c226c6173745f74726967676572223a226d616e75616c2d3530623862346365222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733363235392e302c226f776e6572223a2265363865643363323233393764663664222c226c6173745f656e646564223a313739383733363235392e353830313238377d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 7002551257665608167, 4316, 740, 1798736259631, '\x970093000100d3bd11025204651266cebd19ea9a9196a177cf133a25fd60b74a2f0707ce0043dac4919327cf0cdba88fcfcf95edc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 6366828474071387032, 4371, 811, 1798736259702, '\x970093000100cf612e0f448a9f99e7cea30e04859196a177cf133a25fd60b74a2f0808ce0043db09919327cf0cdba88fcfcf95ecc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 944688272462839416, 4412, 827, 1798736259718, '\x970093000100cf585b84c3a6de0b98ce999aa54f9196a177cf133a25fd60b74a2f0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 5291658397690846312, 4914, 863, 1798736259754, '\x970093000100cf0d1c34fa879ffe78ce999aa54f9196a177cf2be7a1152943a1ab0f0fce0043db3f91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363235392e343130343131312c2273747265616b5f7374617274223a313739383733363235392e343130343131312c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3530623862346365222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733363235392e302c226f776e6572223a2265363865643363323233393764663664222c226c6173745f656e646564223a313739383733363235392e353830313238377d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -5707804044538756319, 4972, 876, 1798736259767, '\x970093000100cf496fbf46bb135c68cece7e38da9196a177cf2be7a1152943a1ab1010ce0043db4c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -1600975443176386076, 5030, 881, 1798736259772, '\x970093000100d3b0c9ce7675bac321cece7e38da9196a177cf2be7a1152943a1ab1111ce0043db4f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 8716292024046336742, 5088, 889, 1798736259780, '\x970093000100d3e9c83151175911e4cece7e38da9196a177cf2be7a1152943a1ab1212ce0043db5a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 1616014325886114089, 5146, 899, 1798736259790, '\x970093000100cf78f67d6a3bda3ae6cece7e38da9196a177cf2be7a1152943a1ab1313ce0043db64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -2117499379697148485, 5204, 907, 1798736259798, '\x970093000100cf166d3c77a6625929cece7e38da9196a177cf2be7a1152943a1ab1414ce0043db6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 5458238784749218169, 5262, 918, 1798736259809, '\x970093000100d3e29d21887d0a9dbbcece7e38da9196a177cf2be7a1152943a1ab1515ce0043db74919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -3431979826522048903, 5320, 921, 1798736259812, '\x970093000100cf4bbf8f41783ca979cece7e38da9196a177cf2be7a1152943a1ab1616ce0043db79919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -5082583602814889110, 5378, 924, 1798736259815, '\x970093000100d3d05f2887fbd8b679cece7e38da9196a177cf2be7a1152943a1ab1717ce0043db7d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 3097385699519479387, 5436, 935, 1798736259826, '\x970093000100d3b977092454fe536acece7e38da9196a177cf2be7a1152943a1ab1818ce0043db84919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -6139474813066012188, 5494, 943, 1798736259834, '\x970093000100cf2afc1fe2103bbe5bcece7e38da9196a177cf2be7a1152943a1ab1919ce0043db8c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -1521379328397283649, 5552, 956, 1798736259847, '\x970093000100d3aacc342f93be19e4cece7e38da9196a177cf2be7a1152943a1ab1a1ace0043db9d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 9120425006289615057, 5610, 963, 1798736259854, '\x970093000100d3eae2f98fba41eebfcece7e38da9196a177cf2be7a1152943a1ab1b1bce0043dba3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -4563161726746899770, 5668, 966, 1798736259857, '\x970093000100cf7e9242389c7b78d1cece7e38da9196a177cf2be7a1152943a1ab1c1cce0043dba6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -2925102422586093007, 5726, 975, 1798736259866, '\x970093000100d3c0ac64961097cac6cece7e38da9196a177cf2be7a1152943a1ab1d1dce0043dbaf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 6337281736902274845, 5784, 979, 1798736259870, '\x970093000100d3d767f2d8321f1231cece7e38da9196a177cf2be7a1152943a1ab1e1ece0043dbb4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, -1169880009462945145, 5842, 999, 1798736259890, '\x970093000100cf57f28c29d1a16f1dcece7e38da9196a177cf2be7a1152943a1ab1f1fce0043dbc4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 9082262320196860340, 5900, 1005, 1798736259896, '\x970093000100d3efc3c05466216a87cece7e38da9196a177cf2be7a1152943a1ab2020ce0043dbcd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -8359142762514285814, 5958, 1007, 1798736259898, '\x970093000100cf7e0aad75d83fb9b4cece7e38da9196a177cf2be7a1152943a1ab2121ce0043dbd0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -9019113914297815411, 6016, 1015, 1798736259906, '\x970093000100d38bfe5bf2358efb0acece7e38da9196a177cf2be7a1152943a1ab2222ce0043dbd2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 4121814248543571235, 6074, 1031, 1798736259922, '\x970093000100d382d5abae257eee8dcece7e38da9196a177cf2be7a1152943a1ab2323ce0043dbe4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 7289454765005450029, 6132, 1039, 1798736259930, '\x970093000100cf3933a03882954d23cece7e38da9196a177cf2be7a1152943a1ab2424ce0043dbed919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -4740547669758689846, 6190, 1043, 1798736259934, '\x970093000100cf6529587cd26dab2dcece7e38da9196a177cf2be7a1152943a1ab2525ce0043dbf4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -2069102768069691996, 6248, 1056, 1798736259947, '\x970093000100d3be363102c73a3dcacece7e38da9196a177cf2be7a1152943a1ab2626ce0043dbff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -759277605789751225, 6306, 1071, 1798736259962, '\x970093000100d3e34911feb96db5a4cece7e38da9196a177cf2be7a1152943a1ab2727ce0043dc0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 4574889372501454833, 6364, 1083, 1798736259974, '\x970093000100d3f576810a54fe2847cece7e38da9196a177cf2be7a1152943a1ab2828ce0043dc19919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 8615571696422468292, 6422, 1103, 1798736259994, '\x970093000100cf3f7d45a53ea8aff1cece7e38da9196a177cf2be7a1152943a1ab2929ce0043dc2c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -3826016940667578309, 6480, 1108, 1798736259999, '\x970093000100cf7790a8cf862bbac4cece7e38da9196a177cf2be7a1152943a1ab2a2ace0043dc35919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 3083688319781798678, 6538, 1121, 1798736260012, '\x970093000100d3cae741dd12e1d83bcece7e38da9196a177cf2be7a1152943a1ab2b2bce0043dc41919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, 5177574996558208440, 6596, 1128, 1798736260019, '\x970093000100cf2acb7630529d8316cece7e38da9196a177cf2be7a1152943a1ab2c2cce0043dc48919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -5978091942308694301, 6654, 1138, 1798736260029, '\x970093000100cf47da710703cbddb8cece7e38da9196a177cf2be7a1152943a1ab2d2dce0043dc51919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 8582898967420553158, 6712, 1154, 1798736260045, '\x970093000100d3ad098d0d4010b6e3cece7e38da9196a177cf2be7a1152943a1ab2e2ece0043dc5b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 3271319555781859413, 6770, 1174, 1798736260065, '\x970093000100cf771c9523002b47c6cece7e38da9196a177cf2be7a1152943a1ab2f2fce0043dc6d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -6565021526284129269, 6828, 1182, 1798736260073, '\x970093000100cf2d660fcdc52a9855cece7e38da9196a177cf2be7a1152943a1ab3030ce0043dc7d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -1978353364601633625, 6886, 1202, 1798736260093, '\x970093000100d3a4e45bb46f0aac0bcece7e38da9196a177cf2be7a1152943a1ab3131ce0043dc8f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -2000022164506545619, 6944, 1226, 1798736260117, '\x970093000100d3e48b7a18beb884a7cece7e38da9196a177cf2be7a1152943a1ab3232ce0043dca4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 1779295047198891816, 7002, 1248, 1798736260139, '\x970093000100d3e43e7e701dadf22dcece7e38da9196a177cf2be7a1152943a1ab3333ce0043dcc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -2253695434727110900, 7060, 1271, 1798736260162, '\x970093000100cf18b1536b16e6df28cece7e38da9196a177cf2be7a1152943a1ab3434ce0043dcd7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 2511132209632394454, 7118, 1282, 1798736260173, '\x970093000100d3e0b943f1552bc70ccece7e38da9196a177cf2be7a1152943a1ab3535ce0043dcdc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -1812325193939839336, 7176, 1302, 1798736260193, '\x970093000100cf22d95570ab2e3cd6cece7e38da9196a177cf2be7a1152943a1ab3636ce0043dcf4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 8751502981878265692, 7234, 1320, 1798736260211, '\x970093000100d3e6d953d695b99698cece7e38da9196a177cf2be7a1152943a1ab3737ce0043dd07919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -4412478307890917348, 7292, 1336, 1798736260227, '\x970093000100cf7973959835a0375ccece7e38da9196a177cf2be7a1152943a1ab3838ce0043dd18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -5527431448333420371, 7350, 1350, 1798736260241, '\x970093000100d3c2c3ba5b770b901ccece7e38da9196a177cf2be7a1152943a1ab3939ce0043dd20919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -6371659910745631723, 7408, 1364, 1798736260255, '\x970093000100d3b34a9e6221c378adcece7e38da9196a177cf2be7a1152943a1ab3a3ace0043dd34919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -3887812057436433366, 7466, 1394, 1798736260285, '\x970093000100d3a7935111d668d415cece7e38da9196a177cf2be7a1152943a1ab3b3bce0043dd47919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 3253280595929000025, 7524, 1400, 1798736260291, '\x970093000100d3ca0bb7884305542acece7e38da9196a177cf2be7a1152943a1ab3c3cce0043dd58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 3731735202328802075, 7582, 1415, 1798736260306, '\x970093000100cf2d25f9772304e859cece7e38da9196a177cf2be7a1152943a1ab3d3dce0043dd5f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -5784272679286688778, 7640, 1432, 1798736260323, '\x970093000100cf33c9c9651aa0f31bcece7e38da9196a177cf2be7a1152943a1ab3e3ece0043dd78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 872379644023026162, 7698, 1438, 1798736260329, '\x970093000100d3afba22a5031eb3f6cece7e38da9196a177cf2be7a1152943a1ab3f3fce0043dd7f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 3385516727121440913, 7756, 1449, 1798736260340, '\x970093000100cf0c1b50aa074631f2cece7e38da9196a177cf2be7a1152943a1ab4040ce0043dd89919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 5057333208274513701, 7814, 1465, 1798736260356, '\x970093000100cf2efbc586ad377091cece7e38da9196a177cf2be7a1152943a1ab4141ce0043dd96919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -3020196203776804327, 7887, 2494, 1798736261385, '\x970093000100cf462f41c20dfd2f25cece7e38da9196a177cf2be7a1152943a1ab4242ce0043e19b919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -4011548253054504476, 7962, 2510, 1798736261401, '\x970093000100d3d6161b8de9e67a19cea9452c169196a177cf2be7a1152943a1ab4343ce0043e1a9919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 6198010171193249964, 8034, 2532, 1798736261423, '\x970093000100d3c8541e1e3158f1e4ce28ef2c8e9196a177cf2be7a1152943a1ab4444ce0043e1c3919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -8902895560627040333, 8096, 2540, 1798736261431, '\x970093000100cf5603c169883b50acce060256969196a177cf2be7a1152943a1ab4545ce0043e1cc919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 4994713613661526116, 8225, 2556, 1798736261447, '\x970093000100d384728fa83c6c4fb3ce123cfb369196a177cf2be7a1152943a1ab4646ce0043e1da91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 65283894845456850, 8306, 2579, 1798736261470, '\x970093000100cf4550c991891a5864ceb508f3e49196a177cf2be7a1152943a1ab4747ce0043e1e7919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 2562173807181524654, 8356, 2592, 1798736261483, '\x970093000100cf00e7ef5b41d141d2ce84ee2f969196a177cf2be7a1152943a1ab4848ce0043e20091940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 7708987632730364194, 8513, 2605, 1798736261496, '\x970093000100cf238eab80addd6eaece84ee2f969196a177cf2be7a1152943a1ab4949ce0043e209919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363236312e343931313238372c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -8411757725675028087, 8675, 2618, 1798736261509, '\x970093000100cf6afbd36872c5d922cee2194b079196a177cf2be7a1152943a1ab4a4ace0043e213919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363236312e353031353032352c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 6737413214181246963, 8863, 2633, 1798736261524, '\x970093000100d38b436eea787e0189ce330ad65d9196a177cf2be7a1152943a1ab4b4bce0043e22991950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -4352051015020271235, 9047, 2644, 1798736261535, '\x970093000100cf5d80199f384bc7f3ced7c73efc9196a177cf2be7a1152943a1ab4c4cce0043e23091950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -1049011008974196883, 9244, 2655, 1798736261546, '\x970093000100d3c39a68a8f556a97dce9f9ec65a9196a177cf2be7a1152943a1ab4d4dce0043e23f91950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -8233057287802778072, 9387, 2701, 1798736261592, '\x970093000100d3f1712a0b949e6f6dced9dda6659196a177cf267ef687d31fea480101ce0043e26a9291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f316537373962633938353732356238622f383062623937643236383561616463382fc40e22636c69656e743a31333831362200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -5921473647025300127, 10114, 2719, 1798736261610, '\x970093000100d38dbe4e0471130e28ce7998ee879196a177cf267ef687d31fea480303ce0043e27d91950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862c4fa7b2270726f6772616d223a2231653737396263393835373235623862222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236312e363037323131382c2273747265616b5f7374617274223a313739383733363236312e363037323131387d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 4436842573862872897, 10566, 2827, 1798736261718, '\x970093000100d3add2b31762385d61ce2dc93d2a9196a177cf2be7a1152943a1ab4e4ece0043e2eb91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236312e363037323131382c2273747265616b5f7374617274223a313739383733363236312e363037323131382c2272756e73223a5b7b227363686564756c6564223a313739383733363236312e302c2274726967676572223a226d616e75616c2d3833336439383162227d5d2c226c6173745f74726967676572223a226d616e75616c2d3833336439383162227d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 8140217930475884175, 10720, 2847, 1798736261738, '\x970093000100cf3d92d4d0436d2741ce3b86d76a9196a177cf267ef687d31fea480404ce0043e2fb919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363236312e373331383931362c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -5141904733411100227, 11343, 2866, 1798736261757, '\x970093000100cf70f7dd143c47ce8fce330b5b9a9196a177cf267ef687d31fea480505ce0043e31291950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e27b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236312e363037323131382c2273747265616b5f7374617274223a313739383733363236312e363037323131382c2272756e73223a5b7b227363686564756c6564223a313739383733363236312e302c2274726967676572223a226d616e75616c2d3833336439383162222c2273746172746564223a313739383733363236312e3735353938382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343830343138333536383431392c22776f726b6572223a22636c69656e743a3133383136222c2273746172746564223a313739383733363236312e3735353938387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3833336439383162222c226f776e6572223a2238306262393764323638356161646338222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -5040731499344612692, 12112, 2883, 1798736261774, '\x970093000100d3b8a448e35021b9bdce6d0fb94e9196a177cf267ef687d31fea480606ce0043e32191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032362d31322d33315431363a35373a34315a2f6d616e75616c2d3833336439383162222c227363686564756c6564223a22323032362d31322d33315431363a35373a34315a222c2273746172746564223a22323032362d31322d33315431363a35373a34312e3735353938385a222c22656e646564223a22323032362d31322d33315431363a35373a34312e3736353536395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3133383136222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236312e363037323131382c2273747265616b5f7374617274223a313739383733363236312e363037323131382c226c6173745f74726967676572223a226d616e75616c2d3833336439383162222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733363236312e302c226f776e6572223a2238306262393764323638356161646338222c226c6173745f656e646564223a313739383733363236312e373635353638377d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 9192562439125319178, 12167, 2900, 1798736261791, '\x970093000100d3ba0bb968857132acce443aea599196a177cf267ef687d31fea480707ce0043e335919327cf0cdba88fcfcf95f3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 6785419568904709785, 12222, 2980, 1798736261871, '\x970093000100cf7f928ad587a9be0aceff66ec189196a177cf267ef687d31fea480808ce0043e380919327cf0cdba88fcfcf95f2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 2027335478499317061, 12263, 2994, 1798736261885, '\x970093000100cf5e2aa725b08ca699ce4f9271049196a177cf267ef687d31fea480909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 2717298984067493310, 12768, 3019, 1798736261910, '\x970093000100cf1c228ae05c7f9545ce4f9271049196a177cf2be7a1152943a1ab4f4fce0043e3ab91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236312e363037323131382c2273747265616b5f7374617274223a313739383733363236312e363037323131382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3833336439383162222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733363236312e302c226f776e6572223a2238306262393764323638356161646338222c226c6173745f656e646564223a313739383733363236312e373635353638377d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 3830693041338878928, 12826, 3028, 1798736261919, '\x970093000100cf25b5c90775df6dbece9b7a357f9196a177cf2be7a1152943a1ab5050ce0043e3b5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -3151441474930923587, 12884, 3040, 1798736261931, '\x970093000100cf35295b0674908bd0ce9b7a357f9196a177cf2be7a1152943a1ab5151ce0043e3c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 6390851714316985850, 12942, 3061, 1798736261952, '\x970093000100d3d443d4acf44f27bdce9b7a357f9196a177cf2be7a1152943a1ab5252ce0043e3d6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 1794574789546265565, 13000, 3075, 1798736261966, '\x970093000100cf58b0ddc6240f65face9b7a357f9196a177cf2be7a1152943a1ab5353ce0043e3e2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -7149924973450817525, 13058, 3086, 1798736261977, '\x970093000100cf18e79c4355c6cbddce9b7a357f9196a177cf2be7a1152943a1ab5454ce0043e3ec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -6397674222404624101, 13116, 3100, 1798736261991, '\x970093000100d39cc65d1e5ac5100bce9b7a357f9196a177cf2be7a1152943a1ab5555ce0043e3fc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -1235691731804740693, 13174, 3116, 1798736262007, '\x970093000100d3a736e530e8e6211bce9b7a357f9196a177cf2be7a1152943a1ab5656ce0043e40c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 7766160218229195090, 13232, 3135, 1798736262026, '\x970093000100d3eed9f0eab9e423abce9b7a357f9196a177cf2be7a1152943a1ab5757ce0043e41d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 2875102969046630732, 13290, 3147, 1798736262038, '\x970093000100cf6bc6f19254524152ce9b7a357f9196a177cf2be7a1152943a1ab5858ce0043e42b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 7179224691796591974, 13348, 3164, 1798736262055, '\x970093000100cf27e66aeadab2014cce9b7a357f9196a177cf2be7a1152943a1ab5959ce0043e43c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 9049620517587381364, 13406, 3178, 1798736262069, '\x970093000100cf63a1bad1ed3fc566ce9b7a357f9196a177cf2be7a1152943a1ab5a5ace0043e449919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -2024766368212128287, 13464, 3193, 1798736262084, '\x970093000100cf7d96b5e9eee1ec74ce9b7a357f9196a177cf2be7a1152943a1ab5b5bce0043e459919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -8843051551954410424, 13522, 3211, 1798736262102, '\x970093000100d3e3e695b73d8eede1ce9b7a357f9196a177cf2be7a1152943a1ab5c5cce0043e46b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 7552320863353193462, 13580, 3219, 1798736262110, '\x970093000100d385472b774b4a6448ce9b7a357f9196a177cf2be7a1152943a1ab5d5dce0043e470919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -2970118863748214530, 13638, 3234, 1798736262125, '\x970093000100cf68cf3bcfb1f043f6ce9b7a357f9196a177cf2be7a1152943a1ab5e5ece0043e480919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 2676909123425779910, 13696, 3243, 1798736262134, '\x970093000100d3d6c804a13999d0fece9b7a357f9196a177cf2be7a1152943a1ab5f5fce0043e486919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 7506394132619017216, 13754, 3256, 1798736262147, '\x970093000100cf25264aaa35cbc0c6ce9b7a357f9196a177cf2be7a1152943a1ab6060ce0043e495919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -5995541826356805854, 13812, 3270, 1798736262161, '\x970093000100cf682c11b16ad53c00ce9b7a357f9196a177cf2be7a1152943a1ab6161ce0043e4a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -8175086849305652122, 13870, 3275, 1798736262166, '\x970093000100d3accb8e7984017f22ce9b7a357f9196a177cf2be7a1152943a1ab6262ce0043e4aa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 3527906793725458395, 13928, 3282, 1798736262173, '\x970093000100d38e8c41d2f32b5466ce9b7a357f9196a177cf2be7a1152943a1ab6363ce0043e4b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 7979335630434575582, 13986, 3297, 1798736262188, '\x970093000100cf30f5a48988b177dbce9b7a357f9196a177cf2be7a1152943a1ab6464ce0043e4c2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -795761185508057089, 14044, 3311, 1798736262202, '\x970093000100cf6ebc4b7ac3aba4dece9b7a357f9196a177cf2be7a1152943a1ab6565ce0043e4cd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -6630322015650143281, 14102, 3321, 1798736262212, '\x970093000100d3f4f4e36afbbf9fffce9b7a357f9196a177cf2be7a1152943a1ab6666ce0043e4d9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -5679733299508443424, 14160, 3342, 1798736262233, '\x970093000100d3a3fc5d4176b8a3cfce9b7a357f9196a177cf2be7a1152943a1ab6767ce0043e4ee919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -1830427577009226014, 14218, 3354, 1798736262245, '\x970093000100d3b12d88a817d786e0ce9b7a357f9196a177cf2be7a1152943a1ab6868ce0043e4f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -401215057942590154, 14276, 3367, 1798736262258, '\x970093000100d3e69903d115493ee2ce9b7a357f9196a177cf2be7a1152943a1ab6969ce0043e503919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -7786048050607818602, 14334, 3379, 1798736262270, '\x970093000100d3fa6e9907d0cb4d36ce9b7a357f9196a177cf2be7a1152943a1ab6a6ace0043e511919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -2709909804951776954, 14392, 3392, 1798736262283, '\x970093000100d393f2668cdb65f896ce9b7a357f9196a177cf2be7a1152943a1ab6b6bce0043e51a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -942337582230652211, 14450, 3399, 1798736262290, '\x970093000100d3da647763de805146ce9b7a357f9196a177cf2be7a1152943a1ab6c6cce0043e527919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -1709091306083888794, 14508, 3413, 1798736262304, '\x970093000100d3f2ec24f630a43acdce9b7a357f9196a177cf2be7a1152943a1ab6d6dce0043e535919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 8585005213083887183, 14566, 3434, 1798736262325, '\x970093000100d3e848168324295166ce9b7a357f9196a177cf2be7a1152943a1ab6e6ece0043e54a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -4399311579388649484, 14624, 3445, 1798736262336, '\x970093000100cf772410c188bde64fce9b7a357f9196a177cf2be7a1152943a1ab6f6fce0043e555919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 975238865772967460, 14682, 3458, 1798736262349, '\x970093000100d3c2f2816d5646dff4ce9b7a357f9196a177cf2be7a1152943a1ab7070ce0043e562919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -2276086116281963964, 14740, 3476, 1798736262367, '\x970093000100cf0d88be94d58d7624ce9b7a357f9196a177cf2be7a1152943a1ab7171ce0043e574919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -1239097041365292328, 14798, 3489, 1798736262380, '\x970093000100d3e069b7bc88d0aa44ce9b7a357f9196a177cf2be7a1152943a1ab7272ce0043e581919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 8948213627351359887, 14856, 3504, 1798736262395, '\x970093000100d3eecdd7ce4f2f2ad8ce9b7a357f9196a177cf2be7a1152943a1ab7373ce0043e58d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -4060652470661400452, 14914, 3522, 1798736262413, '\x970093000100cf7c2e70e26896618fce9b7a357f9196a177cf2be7a1152943a1ab7474ce0043e5a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 5913467815687143436, 14972, 3533, 1798736262424, '\x970093000100d3c7a5aa1799ea387cce9b7a357f9196a177cf2be7a1152943a1ab7575ce0043e5ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 8748227807929733315, 15030, 3548, 1798736262439, '\x970093000100cf5210dba5c0bcc00cce9b7a357f9196a177cf2be7a1152943a1ab7676ce0043e5bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 4944941086962687547, 15088, 3575, 1798736262466, '\x970093000100cf7967f2d759d890c3ce9b7a357f9196a177cf2be7a1152943a1ab7777ce0043e5d0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 1498147380482184422, 15146, 3596, 1798736262487, '\x970093000100cf449ff5b81ba51e3bce9b7a357f9196a177cf2be7a1152943a1ab7878ce0043e5e7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 7888291278661698065, 15204, 3615, 1798736262506, '\x970093000100cf14ca7d1ae2d294e6ce9b7a357f9196a177cf2be7a1152943a1ab7979ce0043e5f7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -8904511019020652851, 15262, 3630, 1798736262521, '\x970093000100cf6d78d71fbd714211ce9b7a357f9196a177cf2be7a1152943a1ab7a7ace0043e606919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 8487323389944710956, 15320, 3641, 1798736262532, '\x970093000100d3846cd26804b8eecdce9b7a357f9196a177cf2be7a1152943a1ab7b7bce0043e61a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 590422582439816137, 15378, 3659, 1798736262550, '\x970093000100cf75c907a7c784c72cce9b7a357f9196a177cf2be7a1152943a1ab7c7cce0043e627919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -5531085746911621779, 15436, 3679, 1798736262570, '\x970093000100cf08319a35e5b1abc9ce9b7a357f9196a177cf2be7a1152943a1ab7d7dce0043e63b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -8159880780925627266, 15494, 3699, 1798736262590, '\x970093000100d3b33da2d1711b4d6dce9b7a357f9196a177cf2be7a1152943a1ab7e7ece0043e650919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 4951727082802352766, 15552, 3716, 1798736262607, '\x970093000100d38ec247a9a364147ece9b7a357f9196a177cf2be7a1152943a1ab7f7fce0043e660919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 4479256515791777783, 15612, 3728, 1798736262619, '\x970093000100cf44b8118be31d927ece9b7a357f9196a177cf2be7a1152943a1abcc80cc80ce0043e670919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -6021864395343648057, 15672, 3735, 1798736262626, '\x970093000100cf3e298411a99f6ff7ce9b7a357f9196a177cf2be7a1152943a1abcc81cc81ce0043e676919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 7946297080278741165, 15746, 4762, 1798736263653, '\x970093000100d3ac6e0a3cd5f82ac7ce9b7a357f9196a177cf2be7a1152943a1abcc82cc82ce0043ea71919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -6705562874303380361, 15822, 4781, 1798736263672, '\x970093000100cf6e46eb17ddbcf0adce3f11d65b9196a177cf2be7a1152943a1abcc83cc83ce0043ea87919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -6336549432483855799, 15895, 4800, 1798736263691, '\x970093000100d3a2f10e17ea198477ce7b042a469196a177cf2be7a1152943a1abcc84cc84ce0043ea9b919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -983198230469446707, 15958, 4807, 1798736263698, '\x970093000100d3a8100ddd1718c249cec5bc934e9196a177cf2be7a1152943a1abcc85cc85ce0043eaa6919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 2081507442723883182, 16086, 4826, 1798736263717, '\x970093000100d3f25afa6b291373cdced0ff4b5c9196a177cf2be7a1152943a1abcc86cc86ce0043eab091950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -3392878271108603835, 16168, 4846, 1798736263737, '\x970093000100cf1ce2fffda8e388aecea88f12369196a177cf2be7a1152943a1abcc87cc87ce0043eaca919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 8449167281106532682, 16220, 4863, 1798736263754, '\x970093000100d3d0ea13304c6e2045ce3fdcd66b9196a177cf2be7a1152943a1abcc88cc88ce0043eadb91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -649787569646107570, 16378, 4878, 1798736263769, '\x970093000100cf754178e06635394ace3fdcd66b9196a177cf2be7a1152943a1abcc89cc89ce0043eaed919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363236332e373636383139352c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 646922024010023679, 16541, 4904, 1798736263795, '\x970093000100d3f6fb7da5ebc7844eceea3cd2829196a177cf2be7a1152943a1abcc8acc8ace0043eb01919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363236332e373836363131382c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 7301692245209841858, 16730, 4921, 1798736263812, '\x970093000100cf08fa54273e7e82ffce57f6b8399196a177cf2be7a1152943a1abcc8bcc8bce0043eb1591950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -5557665369887515972, 16914, 4943, 1798736263834, '\x970093000100cf6554d26936f500c2ce268737de9196a177cf2be7a1152943a1abcc8ccc8cce0043eb2f91950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -6228584650346516041, 17111, 4965, 1798736263856, '\x970093000100d3b2df34cab75d5abcce2d7c77269196a177cf2be7a1152943a1abcc8dcc8dce0043eb4591950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -5235833019316458827, 17253, 5010, 1798736263901, '\x970093000100d3a98f9f42cea531b7cec04c6ff99196a177cf2bad5df0f93c81290101ce0043eb719291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f666365646534616561306337623766382f396263643665383830653934306539612fc40e22636c69656e743a31333831362200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 2971915550048807000, 17974, 5040, 1798736263931, '\x970093000100d3b756959c0c61aab5ce3bd7972d9196a177cf2bad5df0f93c81290303ce0043eb8c91950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638c4f97b2270726f6772616d223a2266636564653461656130633762376638222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236332e393235333836322c2273747265616b5f7374617274223a313739383733363236332e393235333836327d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 3651525065196118025, 18425, 5173, 1798736264064, '\x970093000100cf293e5d72671e6858ce038c05599196a177cf2be7a1152943a1abcc8ecc8ece0043ec1391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236332e393235333836322c2273747265616b5f7374617274223a313739383733363236332e393235333836322c2272756e73223a5b7b227363686564756c6564223a313739383733363236342e302c2274726967676572223a226d616e75616c2d3061333263633932227d5d2c226c6173745f74726967676572223a226d616e75616c2d3061333263633932227d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -3935993500588581291, 18578, 5193, 1798736264084, '\x970093000100cf32acd2b33f732009cecad7d9f09196a177cf2bad5df0f93c81290404ce0043ec29919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31333831362c2273696e6365223a313739383733363236342e303832383331392c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -4642425234127517896, 19198, 5214, 1798736264105, '\x970093000100d3c9608ac3d72bde55ce3683db309196a177cf2bad5df0f93c81290505ce0043ec3991950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236332e393235333836322c2273747265616b5f7374617274223a313739383733363236332e393235333836322c2272756e73223a5b7b227363686564756c6564223a313739383733363236342e302c2274726967676572223a226d616e75616c2d3061333263633932222c2273746172746564223a313739383733363236342e3039383430322c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343830343138333536383433392c22776f726b6572223a22636c69656e743a3133383136222c2273746172746564223a313739383733363236342e3039383430327d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3061333263633932222c226f776e6572223a2239626364366538383065393430653961222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 3911280014212769722, 19962, 5235, 1798736264126, '\x970093000100d3bf92cad89f850738cef84cea079196a177cf2bad5df0f93c81290606ce0043ec5391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032362d31322d33315431363a35373a34345a2f6d616e75616c2d3061333263633932222c227363686564756c6564223a22323032362d31322d33315431363a35373a34345a222c2273746172746564223a22323032362d31322d33315431363a35373a34342e3039383430325a222c22656e646564223a22323032362d31322d33315431363a35373a34342e3131373534305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3133383136222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236332e393235333836322c2273747265616b5f7374617274223a313739383733363236332e393235333836322c226c6173745f74726967676572223a226d616e75616c2d3061333263633932222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733363236342e302c226f776e6572223a2239626364366538383065393430653961222c226c6173745f656e646564223a313739383733363236342e313137353430317d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 5406796285870981413, 20017, 5256, 1798736264147, '\x970093000100cf3647a873383ca7bace8a54e6209196a177cf2bad5df0f93c81290707ce0043ec66919327cf0cdba88fcfcf95f9c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 3721220700590962973, 20072, 5339, 1798736264230, '\x970093000100cf4b08cc93583dc125ce3452fd5b9196a177cf2bad5df0f93c81290808ce0043ecba919327cf0cdba88fcfcf95f8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 9205497030106051649, 20113, 5349, 1798736264240, '\x970093000100cf33a46e82e58df91dce05c7fb5f9196a177cf2bad5df0f93c81290909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -8755311949694313993, 20617, 5374, 1798736264265, '\x970093000100cf7fc07ec6ac627441ce05c7fb5f9196a177cf2be7a1152943a1abcc8fcc8fce0043ecd491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733363236332e393235333836322c2273747265616b5f7374617274223a313739383733363236332e393235333836322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3061333263633932222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733363236342e302c226f776e6572223a2239626364366538383065393430653961222c226c6173745f656e646564223a313739383733363236342e313137353430317d0000c2c200c2c2c290cf0cdba88fcfcf95e70001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2113979152556086549, 0, '\x78019b7c9ee7f68afe94dc8be7e08c3b0c820c407084012e02674c06499c63021267853bce313830301c629cd0c000008ae21d65');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2113979152556086549, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 896452176564037247, 0, '\x78019b7c5ee96668c16a3d9b6be7796eafe83f7f7eeaf33b0c823622675999ce9dabb3b875840126fe16c6783ed9868181e11c1390382bdc7b8ec18181e110e384060600bc4b2317');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 896452176564037247, 1, '\x7801014000bfff97909090909292cf133a25fd60b74a2f94cd033b0a80a092cf2be7a1152943a1ab94cd05023581359c02c214cf0cdba88fcfcf95e700009090c2000000a09090c34e1ce4');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 896452176564037247, 2, '\x7801cd54cd6ed340106e2a155ada2290387140d10a048234deb513c7c911c1890b879e40285adb9b741bc76bf68752223f032892c58507e041ccb90fc00bf073e0cc0966e326694b3870c339443bbfdfcc7c33ef3f4ccbed01974a3be1b166aa28d7d77e6d6cd4d6a6e54e258e44228c2cca8da1642cadadaf83ead4838d337d5c946b95fdd5ca9ebdceb8e4e9103c12aa99bc74a976b2f3f9e3db9393e2cbb4bcfbd2080962672885c9947324e48849e5e0f35fb728af4d504ac70cf5d02c2ecab7b61681be4fcb5bf340872254cecce48e8be1e1280df18b4fb5d1f90075d0a1068ad980a75c7391a2de048d781a4306151db0d8240cf491b41a84eb5e9dc0ef3e88f41b103c365264cc794a255720a35adbea15ea050d14d2682406833ebc481337d02107adb44fdcc479030d59caa0e8594e02298c5442826da71b743cdf6d779b2d825b84804e69c9e8a80f3548bdda82ab7e468d62805b4bc31a28a14af7b5e4c32183a0684c534393bd360e83b015d992248b848cad032498592b13454c59b84b08805b1c014e08c1fc80c55ee4ba5eb7130ffc1862ccdc585a45593ab5034cdca093efded8005ab87f9dc92b983194af9c200ebdc08f02cf1b74da611814e5cf09caa4184a3a86cc17d590f9402c49f0ffcc702c667c01ea982c1352372331ce60c4214fb83e6e562d07f40a7627627de0573452064a2481475ad823413bdfddb56bf660deb44480c982c9f675712b3a45f970020d51400d14259ca51a5264dc4ed60b880fe9780a233f3756d20940913139e696ae24bf7c79b1475fa7255e9d5eb131cd0e84641731c0c41efd33060fbbb8d53e83c2cd37371728be4dcb9b7314d20049ce6e332eca1f13644bacee80a580e362d7df23ee9e47f689df6b777a5ef799f327f1e76b6d9d57b9d8f9d845b3abb1caa0d9f67d42bc6760774afdd5567609bad66a791560d3aad3b6985435223012460359ec618b456af7f37477e71b9d5fbf6e79716fde127bcfccb22931d534a48a393cdd8b85097551ee4f903ece6cc4b90ca29e3d9ef5b913c823618036f614882466964a2ec64d180e8f811ecf114debd0ed17f9f6b64571fb2f28a08850bc76aabfa27cb24050492ee65f48eda94cc410922ef3932a7fcca825727ee54a6dedddecfb0d781e24f3');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 896452176564037247, 3, '\x78019b3e61cab4f33cb757f49f3f3ff5c53956b5180610117578c121b8f04bb8703db2f02bb8703fb2f06bb8f05ca0f00410000066c4344b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 896452176564037247, 4, '\x7801ed55bb6e1341148de3f04a6c270124240a148d4020d8645fdef5ae5b448f440742d63eaeed89ed1d33334b122c7f0391228b5fe033284c9d8a0a3a5af807eef86d2b894341136117d69d39f731f7dc73fde9f8f8c7cabd937eae4ab9907ac49a2ce5992f0b07abbd7e96439cc964564efaeb43688d259045e08cb9d6ebaf09c6926c56e136863868b5e5d135048eecf04882507661747fd8a69c26b5eb78f4ec5dca7820416fb2a821f401e09165284b37e63fa51b8837cec60b6805ed3ae3b0e8e4dd44a7c763a71a67695be8078c37808b45ac7f0bb10fc7582103994e2b62a90cd9a13efc5947e09373807120833010a0d364376669283710fc6a0cde67e134261a935abc38b43d37f26cbb5a72c2d0d3c1f520b623cbb2fd525c75e3c56aa31cc6b5ce8dfb1e1f485922f4c5c079747b70ae9b7a355c0252e8f5bf754812b48094c980b51d7c0dd1480c559a5089a949b9431a34891120a23ac46913f03ee2ea86183bf68e89dfa778243fe0c18b94b336e82f034e059e0552aa3112a4ec69240ca206ab562b68997b8646f629de72651a7b465723354800876890d3c41429178c23b6e47b25dbb51c7faf681a45d3c43b2139048d0a3e93cbb310dd7c5e4df2d37183e6c75211363f94467573793fb77a5f33ee55ec9646789a200d6f3a138a91ee99be235992d35a0d900ed20a923468ee3a46e885c50848f7ad469a8190950b20f9c22ad2717f4c874a3759120336b697b77f1bdbfff37ffb17dbafc4802a8079c61cd7354dcb995520ca6624472569c91a800af68da2879af26cc7f56cdfd7c870a922cd51934222cba6ed992e2af98224dd4b4c8046d801aa1be32e2e448c4d45a50e4d7c80e42974f35bd9bf93eeed5eff7987d499c055302a1b83b6a9ea88aa1e8ba7090eeaec443b45abe8e34e6a036f51b59fcceee666e634f7fdf3c7d3d3deef7fb3eaeff4fa85f9bee672939cbf96eef3bb2880d75753004bf6072e2888188f07433eda36228d22108ab9e9ff03eea90bc66c9004926194a993e319a6e595baf9edb59563fcfc0147a702c9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 192425952274698765, 0, '\x78019b7cf957de4cf60ba77dcdcef3dc5ed17ffefcd4e77718042b34cef2aa9f9b5d655a7f840126fe19c6783eb9828181e11c1390382bdc778ec18181e110e384060600e6d323c1');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 192425952274698765, 1, '\x78019b3e0108264f3a2f6ca5fa3761bb97fe94b3ccd65c0d0b269d57abfbd67e59fe95c794b3dc9bc002dacf178a6a3a2f5c3de52caf7a6663e61ca6431ae7796eafe83f7f7eea73068609130e3130302c983001004bba267c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 192425952274698765, 2, '\x7801cd57cb6ee444144d22655e498048809864268f12110374da2ebbfdea2582152c580c9b4128f2a3bae369b7cb54d9cc8496bf01d492c52ff021669d0f800fe02131c3123670abddae7ea43b4ad02cd25944be756fdd53a74edd5bf5c32f2bef0ccb8d4ec878aa786729e145b9b6f2effafaeacab0dcaccc3e8d68c68a72bdcb088957d7d660681c41fa497a56942b95ff6b953f799e842c8cbb1011b92961b76ead9e6ffefce377e7e7c5afc3f2bdaf33cac0ac7419cd12ae3ca3ac471857d4d99f53946f0c50ecf6096aa3d1bc28bf7b574ef4c75527c241516ecb8938f1691ca0fce14339d35fc372af86f4947a5c19253bd254f850780a488b9f567b7286d1e8018ca1060a48278cc334a4316a0f502f8499db88fba724c82202e33e1323483dd00f30fc7d00a6f45b307c92319a10e57397851c6c6e9a0a1e396adb0de4b97e8f763a27f0859b6a033d0d6194894fb5a9e60dd4253101fa463931a4c818a70c7c2dc7b67453339c660bab2d8c618ca78cb8bd1358034b177b84fc2471334e0077ca32d24091cbd3939485dd2e814951df8d33373a3654cff65abe5812030259200220c1c89b67be4fb8803b8100b8e933c0095310d32681ee6b9aee5841c70c608e511889ab59264186ad62cdb6f2ad37d74160dad23df906d402cbe78a1d78ba6dfab6ae772cc3f3eca2fc7b801246bbcced43e6f961c87c4a2772ba397bd8a723bd8074b224a12c6dfab49fc0167b6114a667cd8a7240cfe114fae404f4e5f778064bc4b68e5baa8e6d23dfda1207767f86b44aec734a8ea492abe19b43c3bc944ddc34554bc3184ec562294f7b5c51ca2096c0b1b138bd579032249892b2ad7a1e8858336dc37503df5e226508b24cc33041ca878f8494f5e5bb22b58c8965399eefd886a51970da8af29f692dcf0f4fb47cd376f15588f9f05088f9c39ab68882de6559165ff3cdc22aca8f0670ba39d439e4472189536028094599d26d6c8280c218ead74c8dc2960d030961fd50d45e9cdfbe2d9bc26fc3525d9c9e93be9b9c5246e63140f9f9f8da187455535bc6140a2dbf7347a2f87d58366651c823bd80050ca2b91e02506acbc1a2e84e21c0f9eeae44f06258e22508961181fdff01c350b1a16ab3443c782061bc1c963b350c9641e99feed16a51be1820b1d7d53d415434455335f3186bc73a7e8ccdb661b575e78972b19dd5cd5a042f0a01158ddaa768788b1c9a866962ac3f01bf71435bec255a9b23bc26bd1efa6775f59192adb40a4e344ba105888b4f4063d175c71db9eed3f9f6b63820bb3394486988e503272fc79c4c0ac445525a58923255182f25054200d025a4b4a0fc198663db979222bc44917c85a41c1d09521ed5a488ab5b36514ae0a6aee772a284f17140332f2dcac703949e2582e6da062b9bbe711ed44160f769064545dc7a681410516834556d8262c3008ac797c88d0f40825fe51b1b02c5bb4b50c0ce7af4b952fd2bca4f2582ca329f5f5ac5ad30a25d483ac98fabfc01714599cbefdd1389df9f4b2c55512f656afd5fc8ec17d73f564d1d750d02f6f7058ea36538e618f84c62906b1defc01881345f8182bd3d917ab38a9c7acddcbf2fec5b63fbec73e6adb7c573a68ea9df3355c4ebe388f907cdce8eac4c7f7e3ffafd075b794d30');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 192425952274698765, 3, '\x78019b3e61c6b4f33cb757f49f3f3ff5c53956b5180610117578c121b8f04bb8703db2f02bb8703fb2f06bb8f05c64e17730e1346164e1f770615d64e10f70612b64e18f70614fa0f004100000bcaf630c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 192425952274698765, 4, '\x7801ed574d73db44188e9b40a1b193060881165a7b93d0525c4b2b59d22a57e0ce4c39c130197dac1dd5b6d6ec4ab425e3df40663a1efe023f838339e7041738c1152ef00778d796645bf1570e9de9642a1f3cbbfbbcefbbfb7eedb33f9e9dfdb1567b3e2836022e22c5636d16f3c2cfb9896bfdc13aa77ea150587b3eb83182365948d7013831dce80f360463e1fabac46d8e70b4d38d9ebd06c064ec3e8ba890e3ad64fd6937e041d87c1da63ef93666dc89a8d2665e4b2843c0a1a6ca91a24e7fd675c0abb3f182769cee09e3342f44de00a17ba95093b3b82b94278cb7281779acfd26600f52ac889c281eef88c591cb9e2aa3bf1b00bc3f07e83b91e33a822a41f8d067b11b6d02f8510a7eccdcb14e18647b21beab13d323badeb00cd7250a3509f5754fd374dbf21ba69fdfad5704bdda5cbddfc10103160a25afb8046277e68ac953d315205bfdc1afa728743a141da161d4ca701a54453e6d046110816974748a5a41e803407827d48fdb14d63d2e57905ad6cb187e0f602afa1e263e8f39eb52e50b870702e69c28926924d011a922d7f15aacd1388611aea955f43880552e876a4ded5551938614926868138389980bc6016bd9c4d24dcdb06b75acd63186351171eab48ee1983c9a85e8954a32931fa40e9a4e4b19b0e9a4541bdbcbfd79b3ff4bc1bc8adeaa221e871086af4fb31043b827fc0ec18a78d06c520807ea3861ecb41f1aaa4bdcba4751ef9b2a6a3b223a5e00296d5d8370dc4ac321cd654d62188d9de5eedf01f7fff5cafd79f7cb62802aa0d311334c1363cd98ac40289ba41c654947ac45a1826db54ea0a6886e9844b7ed2a1a355508b3d70e68181d619d60132a798191de0a195045ec095437e8cd3744d01d88e313da8603443ca6bdd2cdf5cb95ee5bfdc1a7a7e884096805c9b6416937901e91bb87cd072124ea64461b75ad6e434fea52de09647fc2bdededc279f1f79f7e383feffff3625afddbfdc1d6b45f8bc5cce6df4bfbf93b50005f5dcd0258d23fa041518f717f98e449b711b1e751212337be1fa04f2d48b3a1111a8eb48c850ca2628d58bdd2ce06e45d4980a5d04f08d52eb4a5e99977478c6a7777c89412b0a4547b00dd9c18bf9770aabd3d892c262b4352f53e40d38921ab9213db2922a155b760ae9a36ccd1fd3542cce655d8bd0d02788ec03c6285bd0f406a356285fd0f017b985a9014038855b6a729667507901fcf435ea0567701fd658a86eb6042abbc1c529e87a965d9ae6713c3d20cb87c14a2ba2eb02acd2486e3f81ec95dea9a5a06c5fa7cc519b9ca6bae80dcddf972f2e874150cea0f7ecb0a76e4a997975f99b866aa968631b4c5d9fc6a8ce8552a32ab73b43fcb858b044bd3f757f0e9017438eb4a3a6c31c502c7cea258f08af06d82dd05146b0ca92049b16ea7593ba458d301395c21028710813f5f452025b9997b671020089a6518368172193f739692ac3abe0cc9ca6c2ce058137b4c2fbf7c63bcc0b12a0792635da67c3fea0f3ebb14c9925bd731b125ff9a6059fbfb19e3f9ef0575fd7b176856b99c19fd777967bf0f35004fa1e4557c95daf6bc87da440aad40b446dd6a41aecd225a321d4c035e1956af72b8b17606dfff48de09dc');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
