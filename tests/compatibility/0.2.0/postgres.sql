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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -773455356049189740, 377, 89, 1799170385908, 740, '1799170385575926/base/16384/', '7727377963930459782/00000001/16384', 928340344408915741, 928340344326551989, 2, 20020, 0, 1718266311797223147, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 200, 7831247544516315947, 32705, 2997, 1799170388933, 1155, '1799170385575926/base/16384/', '7727377963930459782/00000001/16384', 928340344820010793, 0, 0, 0, 120, 870112453109878265, 5, 21016);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -6361660130695469340, 78, 9, 1799170385828, '\x970093000200cf0ce2209fe63f79b5009196a177cf2698e5bc91e840ae0101ce00dae4e99291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 3217162295846061551, 97, 20, 1799170385839, '\x970193000200000090cf0ce2209feb283f1d00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -8785887501494914838, 178, 68, 1799170385887, '\x970093000200cf2ca5a81014af45efce148f51439196a177cf22bb1c1b321ea0de0101ce00dae5279291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 4113100464008195876, 219, 70, 1799170385889, '\x970093000200d3861241ddf4d9f0eace28cac46e9196a177cf22bb1c1b321ea0de0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 8554039617651902482, 336, 86, 1799170385905, '\x970093000200cf3914ab1472b3ef24ce28cac46e9196a177cf051a627c4390ac850101ce00dae538929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -773455356049189740, 377, 89, 1799170385908, '\x970093000200cf76b60db604c28812ce9e2c857e9196a177cf051a627c4390ac850303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 2147964737058244644, 71, 4, 1799170385940, '\x970093000200cf0ce220a003a90f29009196a177cf3b715643e237c2540101ce00dae55b9291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -5167549677171941843, 146, 6, 1799170385942, '\x970093000200cf1dcf1a8c466c0824cecba453189196a177cf3b715643e237c2540303ce00dae55e919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -8657414107818206883, 218, 8, 1799170385944, '\x970093000200d3b8492cf28cfb5e2dce4cf0febf9196a177cf3b715643e237c2540404ce00dae55f919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 5178986187551248608, 279, 9, 1799170385945, '\x970093000200d387daafbce60a595dcef65a1d149196a177cf3b715643e237c2540505ce00dae560919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -2470008026920461309, 407, 10, 1799170385946, '\x970093000200cf47df747f85a590e0cebc3a74ed9196a177cf3b715643e237c2540606ce00dae56291950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 5063426613425670717, 488, 12, 1799170385948, '\x970093000200d3ddb8c4c9430adc03ce02bdc2489196a177cf3b715643e237c2540707ce00dae563919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -468326141461778987, 538, 13, 1799170385949, '\x970093000200cf4644e7ad7f7f0a3dceb7862eaa9196a177cf3b715643e237c2540808ce00dae56591940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -3050229118814988175, 695, 15, 1799170385951, '\x970093000200d3f9802bdb0b242dd5ceb7862eaa9196a177cf3b715643e237c2540909ce00dae566919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338352e393530323134362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -7790805537236473716, 971, 16, 1799170385952, '\x970093000200d3d5ab68c6f97ad871cef720fc4c9196a177cf3b715643e237c2540a0ace00dae56891950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0ce220a003a90f2bc0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338352e393530323134362c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0ce220a003a90f2b00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -1141053135834751592, 1132, 18, 1799170385954, '\x970093000200d393e17fa42edfa88cce534b15759196a177cf3b715643e237c2540b0bce00dae569919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338352e3935333330352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -387670530457385453, 1305, 19, 1799170385955, '\x970093000200d3f02a2a37f0b95d98ce6fe198459196a177cf3b715643e237c2540c0cce00dae56b919c01c42471756f726174652f6c6f636b732f66697273742532307368617265642532306c6f636b2fc44b7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338352e39353439372c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 7769385315115071311, 1494, 21, 1799170385957, '\x970093000200d3fa9eb7b4de334613ce8d731e449196a177cf3b715643e237c2540d0dce00dae56c91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 5099498818020830052, 1677, 23, 1799170385959, '\x970093000200cf6bd266c7b691f74fce08b657d89196a177cf3b715643e237c2540e0ece00dae56f91950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 5457859787304113066, 1873, 25, 1799170385961, '\x970093000200cf46c50f281ca7eb64cee2be92f19196a177cf3b715643e237c2540f0fce00dae57191950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, -193120630601089180, 2016, 42, 1799170385978, '\x970093000200cf4bbe368f402693aace6cf82a9f9196a177cf189214ba8cbad2bf0101ce00dae5819291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f656261646137316561616233643335612f333662633461623232623562343133612fc40e22636c69656e743a31393932322200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 2830718713698260805, 3302, 45, 1799170385981, '\x970093000200d3fd51e5cf4638ff64ce292f53039196a177cf189214ba8cbad2bf0303ce00dae58491950b9495c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f65626164613731656161623364333561020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c095c43571756f726174652f6a6f62732f66697273742532307368617264732f76657273696f6e732f65626164613731656161623364333561020000c095c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020000c0949c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f65626164613731656161623364333561c4f97b2270726f6772616d223a2265626164613731656161623364333561222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333031373833303830357d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e393830323531382c2273747265616b5f7374617274223a313739393137303338352e393830323531387d0000c2c200c2c2c2009c01c43571756f726174652f6a6f62732f66697273742532307368617264732f76657273696f6e732f65626164613731656161623364333561c4bf7b2270726f6772616d223a2265626164613731656161623364333561222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333031373833303830357d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c49c7b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e3938303236362c2273747265616b5f7374617274223a313739393137303338352e3938303236367d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -7897705539242358871, 3468, 48, 1799170385984, '\x970093000200cf2748bbac1d091745cedf17146f9196a177cf189214ba8cbad2bf0404ce00dae587919c01c41d71756f726174652f6c6f636b732f66697273742532307368617264732fc44d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338352e393833313436342c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 1258418753353654477, 3796, 50, 1799170385986, '\x970093000200d39265b6a7e8d307a9ce5986389b9196a177cf189214ba8cbad2bf0505ce00dae58a91950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f737461746502000fc0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4b77b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e3938303236362c2273747265616b5f7374617274223a313739393137303338352e3938303236362c2261646d6974746564223a3930363538323336373938353638307d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 6267932300596702931, 4171, 96, 1799170386032, '\x970093000200cf1176cd305455a0cdcedef40a5c9196a177cf189214ba8cbad2bf0606ce00dae5b7929c01c42c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246302fc4697b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338362e303331353732332c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2233366263346162323262356234313361227d7d00cd2710c2c300c2c2c2009c01c42c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246312fc4697b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338362e303331363431322c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2233366263346162323262356234313361227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 8250248225012944786, 4914, 99, 1799170386035, '\x970093000200cf56fc2b37ed436ed3ce28d3ab1c9196a177cf189214ba8cbad2bf0808ce00dae5bb92950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020011c0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4f87b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e3938303236362c2273747265616b5f7374617274223a313739393137303338352e3938303236362c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353638327d2c2261646d6974746564223a3930363538323336373938353638307d0000c2c200c2c2c20090cf0ce220a003a90f29950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020011c0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4f87b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e3938303236362c2273747265616b5f7374617274223a313739393137303338352e3938303236362c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353638337d2c2261646d6974746564223a3930363538323336373938353638307d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -7823392533976610680, 5142, 101, 1799170386037, '\x970093000200cf727ec50c88b18f92ce5094dae59196a177cf189214ba8cbad2bf0a0ace00dae5bd919c01c42c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246302fc47c7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338362e3033363936352c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2233366263346162323262356234313361222c226861735f72657475726e6564223a747275657d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 7546437507520262560, 10359, 298, 1799170386234, '\x970093000200d38ae4bc895391abb7ce277ff73a9196a177cf3b715643e237c2542a2ace00dae681919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -2677445363237460361, 10417, 299, 1799170386235, '\x970093000200cf68ba54ee2b6df1a0ce277ff73a9196a177cf3b715643e237c2542b2bce00dae683919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -8020315259051532872, 6085, 104, 1799170386040, '\x970093000200d3936db9f0c1e18888ce42f922559296a177cf189214ba8cbad2bf0b0bce00dae5bf91950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020014c0929c01c41d71756f726174652f72756e732f66697273742532307368617264732f30c501117b226964223a226669727374207368617264732f7368617264732d322f302f323032372d30312d30355431373a33333a30362e3033365a222c227363686564756c6564223a22323032372d30312d30355431373a33333a30362e3033363538305a222c2273746172746564223a22323032372d30312d30355431373a33333a30362e3033363538305a222c22656e646564223a22323032372d30312d30355431373a33333a30362e3033363831395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139393232222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c501057b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e3938303236362c2273747265616b5f7374617274223a313739393137303338352e3938303236362c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353638327d2c2261646d6974746564223a3930363538323336373938353638307d0000c2c200c2c2c20090cf0ce220a003a90f2996a177cf189214ba8cbad2bf0c0bce00dae5bf929327cf0ce220a003a90f31c29c01c42c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246312fc47d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338362e303339363030312c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2233366263346162323262356234313361222c226861735f72657475726e6564223a747275657d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -7446890867682382846, 6140, 107, 1799170386043, '\x970093000200d390b21dc3ed969db8ce9e29d6939196a177cf189214ba8cbad2bf0e0ece00dae5c2919327cf0ce220a003a90f32c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 7623671994742190906, 6590, 150, 1799170386086, '\x970093000200d398a754360eb0ec02ce403dace49196a177cf3b715643e237c2541010ce00dae5ee91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e393830323531382c2273747265616b5f7374617274223a313739393137303338352e393830323531382c2272756e73223a5b7b227363686564756c6564223a313739393137303338362e302c2274726967676572223a226d616e75616c2d3238653335323033227d5d2c226c6173745f74726967676572223a226d616e75616c2d3238653335323033227d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -6105874277123722943, 6744, 153, 1799170386089, '\x970093000200cf69ccb9498ab3b33ace225ad1869196a177cf189214ba8cbad2bf0f0fce00dae5f1919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338362e303838323135362c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -4750299298095248692, 7367, 156, 1799170386092, '\x970093000200d3ab4393b1fcd87141ce1b998e829196a177cf189214ba8cbad2bf1010ce00dae5f491950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502001ac0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e393830323531382c2273747265616b5f7374617274223a313739393137303338352e393830323531382c2272756e73223a5b7b227363686564756c6564223a313739393137303338362e302c2274726967676572223a226d616e75616c2d3238653335323033222c2273746172746564223a313739393137303338362e303932303234382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363538323336373938353639312c22776f726b6572223a22636c69656e743a3139393232222c2273746172746564223a313739393137303338362e303932303234387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3238653335323033222c226f776e6572223a2233366263346162323262356234313361222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 6069593101686660272, 8133, 159, 1799170386095, '\x970093000200d3be138bf4e03ecaccce1f5b41af9196a177cf189214ba8cbad2bf1111ce00dae5f791950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502001cc0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30355431373a33333a30365a2f6d616e75616c2d3238653335323033222c227363686564756c6564223a22323032372d30312d30355431373a33333a30365a222c2273746172746564223a22323032372d30312d30355431373a33333a30362e3039323032355a222c22656e646564223a22323032372d30312d30355431373a33333a30362e3039343130355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139393232222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e393830323531382c2273747265616b5f7374617274223a313739393137303338352e393830323531382c226c6173745f74726967676572223a226d616e75616c2d3238653335323033222c227265636f72646564223a312c226c6173745f73756363657373223a313739393137303338362e302c226f776e6572223a2233366263346162323262356234313361222c226c6173745f656e646564223a313739393137303338362e303934313035327d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -6957229863185075079, 8188, 161, 1799170386097, '\x970093000200cf543b86c49531dcb0ce91cd19e29196a177cf189214ba8cbad2bf1212ce00dae5f8919327cf0ce220a003a90f35c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 5697833162543978591, 8243, 260, 1799170386196, '\x970093000200d39f72f44ce81d3479cedf926c259196a177cf189214ba8cbad2bf1313ce00dae65c919327cf0ce220a003a90f2fc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 4598251575761914699, 8310, 261, 1799170386197, '\x970093000200d39f72f44ce81d3479cedf926c259196a177cf189214ba8cbad2bf1413ce00dae65c929327cf0ce220a003a90f33c29327cf0ce220a003a90f34c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -5864855739233844363, 8365, 263, 1799170386199, '\x970093000200cf3fd04572112b4b4bce10c0d4b99196a177cf189214ba8cbad2bf1616ce00dae65e919327cf0ce220a003a90f30c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 1389650751171681348, 8406, 264, 1799170386200, '\x970093000200cf3fd04572112b4b4bce10c0d4b99196a177cf189214ba8cbad2bf1717009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 2119445921124614818, 8909, 266, 1799170386202, '\x970093000200cf134907fed9715c44ce3664349f9196a177cf3b715643e237c2541111ce00dae66291950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502001dc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338352e393830323531382c2273747265616b5f7374617274223a313739393137303338352e393830323531382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3238653335323033222c227265636f72646564223a312c226c6173745f73756363657373223a313739393137303338362e302c226f776e6572223a2233366263346162323262356234313361222c226c6173745f656e646564223a313739393137303338362e303934313035327d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 8093337026215454778, 8967, 268, 1799170386204, '\x970093000200cf1d69c8d6014882a2ce277ff73a9196a177cf3b715643e237c2541212ce00dae663919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -6510747695890979024, 9025, 269, 1799170386205, '\x970093000200cf70514f251f16a83ace277ff73a9196a177cf3b715643e237c2541313ce00dae665919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 7043041769085017888, 9083, 270, 1799170386206, '\x970093000200d3a5a52d774c39a730ce277ff73a9196a177cf3b715643e237c2541414ce00dae666919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 4029897169929272097, 9141, 272, 1799170386208, '\x970093000200cf61bde92c608d1f20ce277ff73a9196a177cf3b715643e237c2541515ce00dae667919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 8211805507580220847, 9199, 273, 1799170386209, '\x970093000200cf37ed121feefc7b21ce277ff73a9196a177cf3b715643e237c2541616ce00dae668919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 5415506152261765041, 9257, 274, 1799170386210, '\x970093000200cf71f63199e3ea55afce277ff73a9196a177cf3b715643e237c2541717ce00dae66a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -4243418094165403942, 9315, 275, 1799170386211, '\x970093000200cf4b27be27248147b1ce277ff73a9196a177cf3b715643e237c2541818ce00dae66b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 3612958783874783355, 9373, 277, 1799170386213, '\x970093000200d3c51c59b9d7ce56dace277ff73a9196a177cf3b715643e237c2541919ce00dae66c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -3784451479696179579, 9431, 278, 1799170386214, '\x970093000200cf3223cedf24fbd87bce277ff73a9196a177cf3b715643e237c2541a1ace00dae66d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 2003476699679084965, 9489, 279, 1799170386215, '\x970093000200d3cb7aed6e1b01fe85ce277ff73a9196a177cf3b715643e237c2541b1bce00dae66f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 170291253969770993, 9547, 280, 1799170386216, '\x970093000200cf1bcdc7718824d1a5ce277ff73a9196a177cf3b715643e237c2541c1cce00dae670919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 1259794976452836392, 9605, 282, 1799170386218, '\x970093000200cf025cfefe453959f1ce277ff73a9196a177cf3b715643e237c2541d1dce00dae671919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -7007745336445177988, 9663, 283, 1799170386219, '\x970093000200cf117bb0db3d4afc28ce277ff73a9196a177cf3b715643e237c2541e1ece00dae672919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -7612941351730416504, 9721, 284, 1799170386220, '\x970093000200d39ebf7cbec0c8ef7cce277ff73a9196a177cf3b715643e237c2541f1fce00dae674919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 2289430151012279311, 9779, 285, 1799170386221, '\x970093000200d39659662cfa39f488ce277ff73a9196a177cf3b715643e237c2542020ce00dae675919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -6617315557497153797, 9837, 287, 1799170386223, '\x970093000200cf1fc5b097a927e40fce277ff73a9196a177cf3b715643e237c2542121ce00dae676919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, -6063702579791833604, 9895, 288, 1799170386224, '\x970093000200d3a42a928f7cb756fbce277ff73a9196a177cf3b715643e237c2542222ce00dae677919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, 6124553259979649184, 9953, 289, 1799170386225, '\x970093000200d3abd966a16be355fcce277ff73a9196a177cf3b715643e237c2542323ce00dae679919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 1141840228589281309, 10011, 290, 1799170386226, '\x970093000200cf54fec8bd9d0c30a0ce277ff73a9196a177cf3b715643e237c2542424ce00dae67a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -4010781728914438327, 10069, 292, 1799170386228, '\x970093000200cf0fd8a1a35f50a01dce277ff73a9196a177cf3b715643e237c2542525ce00dae67b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -4675615924508210092, 10127, 293, 1799170386229, '\x970093000200d3c856d744806d8749ce277ff73a9196a177cf3b715643e237c2542626ce00dae67c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -4133155167695987984, 10185, 294, 1799170386230, '\x970093000200d3bf1ce016d1874c54ce277ff73a9196a177cf3b715643e237c2542727ce00dae67e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -4174287922924391975, 10243, 295, 1799170386231, '\x970093000200d3c6a41545fbe91af0ce277ff73a9196a177cf3b715643e237c2542828ce00dae67f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -8438412503786869833, 10301, 297, 1799170386233, '\x970093000200d3c611f3401be371d9ce277ff73a9196a177cf3b715643e237c2542929ce00dae680919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -4925459785499226378, 10475, 300, 1799170386236, '\x970093000200d3dad7cda0bab6e677ce277ff73a9196a177cf3b715643e237c2542c2cce00dae684919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 1992163359155594327, 10533, 302, 1799170386238, '\x970093000200d3bba5406bd9d8cef6ce277ff73a9196a177cf3b715643e237c2542d2dce00dae685919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 6068866412125276235, 10591, 303, 1799170386239, '\x970093000200cf1ba596052d04a457ce277ff73a9196a177cf3b715643e237c2542e2ece00dae687919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -2930712195727330229, 10649, 305, 1799170386241, '\x970093000200cf5438f1d8fc06c84bce277ff73a9196a177cf3b715643e237c2542f2fce00dae688919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 1832123654943528992, 10707, 306, 1799170386242, '\x970093000200d3d75404c91ac4744bce277ff73a9196a177cf3b715643e237c2543030ce00dae68a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -220707540372532115, 10765, 308, 1799170386244, '\x970093000200cf196d02c1d57fd820ce277ff73a9196a177cf3b715643e237c2543131ce00dae68b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 4111912962047116717, 10823, 310, 1799170386246, '\x970093000200d3fcefe3a950d8546dce277ff73a9196a177cf3b715643e237c2543232ce00dae68d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -6328189371568044649, 10881, 312, 1799170386248, '\x970093000200cf3910730d9a2485adce277ff73a9196a177cf3b715643e237c2543333ce00dae68f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 3532074872776945079, 10939, 313, 1799170386249, '\x970093000200d3a82dc14b7448c597ce277ff73a9196a177cf3b715643e237c2543434ce00dae690919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 9171422363424826007, 10997, 314, 1799170386250, '\x970093000200cf310473620ff3edb7ce277ff73a9196a177cf3b715643e237c2543535ce00dae692919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -3515836985818197245, 11055, 316, 1799170386252, '\x970093000200cf7f47700c1902a297ce277ff73a9196a177cf3b715643e237c2543636ce00dae693919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 8686387793340531417, 11113, 317, 1799170386253, '\x970093000200d3cf353ce39c205303ce277ff73a9196a177cf3b715643e237c2543737ce00dae694919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 7002634662233884230, 11171, 318, 1799170386254, '\x970093000200cf788c3facf35a02d9ce277ff73a9196a177cf3b715643e237c2543838ce00dae696919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -1567242037181221741, 11229, 320, 1799170386256, '\x970093000200cf612e5b1fae49c646ce277ff73a9196a177cf3b715643e237c2543939ce00dae697919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 4639835275164158134, 11287, 321, 1799170386257, '\x970093000200d3ea4009abb8c0f493ce277ff73a9196a177cf3b715643e237c2543a3ace00dae698919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 2537752997753399463, 11345, 322, 1799170386258, '\x970093000200cf40640199907c88b6ce277ff73a9196a177cf3b715643e237c2543b3bce00dae69a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -6845989752532389677, 11403, 323, 1799170386259, '\x970093000200cf2337e8e7e6c628a7ce277ff73a9196a177cf3b715643e237c2543c3cce00dae69b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 4206063950666470908, 11461, 325, 1799170386261, '\x970093000200d3a0fe28977857b0d3ce277ff73a9196a177cf3b715643e237c2543d3dce00dae69c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 770468670074313462, 11519, 326, 1799170386262, '\x970093000200cf3a5ef0e0e20d15fcce277ff73a9196a177cf3b715643e237c2543e3ece00dae69e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -8837655003887608871, 11577, 327, 1799170386263, '\x970093000200cf0ab1412c5e58daf6ce277ff73a9196a177cf3b715643e237c2543f3fce00dae69f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 7009637839793992150, 11635, 329, 1799170386265, '\x970093000200d3855a57990dd35bd9ce277ff73a9196a177cf3b715643e237c2544040ce00dae6a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -7215205257262483217, 11693, 330, 1799170386266, '\x970093000200cf61473c7a050eb1d6ce277ff73a9196a177cf3b715643e237c2544141ce00dae6a1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 5914090415157081429, 11751, 331, 1799170386267, '\x970093000200d39bde710bdb56b8efce277ff73a9196a177cf3b715643e237c2544242ce00dae6a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 2152602482079444813, 11809, 333, 1799170386269, '\x970093000200cf521311e5fcfaf555ce277ff73a9196a177cf3b715643e237c2544343ce00dae6a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -7128649098318439609, 11883, 1336, 1799170387272, '\x970093000200cf1ddf948d6ef82f4dce277ff73a9196a177cf3b715643e237c2544444ce00daea8f919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 5085751867393463901, 11959, 1342, 1799170387278, '\x970093000200d39d11f36a0e521b47ceac836c5b9196a177cf3b715643e237c2544545ce00daea96919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -7574046777883041454, 12032, 1344, 1799170387280, '\x970093000200cf46943860bfc4565dce2e1a3a909196a177cf3b715643e237c2544646ce00daea98919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -4693338912613347008, 12094, 1345, 1799170387281, '\x970093000200d396e39495a416e152ced9efe9169196a177cf3b715643e237c2544747ce00daea99919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -1980558542786612016, 12225, 1347, 1799170387283, '\x970093000200d3bedde9201729d140ce0e641c119196a177cf3b715643e237c2544848ce00daea9b91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -8045778169465682022, 12307, 1348, 1799170387284, '\x970093000200d3e483a47fb056b4d0ce2bd0101b9196a177cf3b715643e237c2544949ce00daea9c919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -1121738443188705177, 12357, 1350, 1799170387286, '\x970093000200d39057a7621b67c79ace1d13d2af9196a177cf3b715643e237c2544a4ace00daea9e91940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 5979618927879104924, 12515, 1351, 1799170387287, '\x970093000200d3f06ec8d442d66867ce1d13d2af9196a177cf3b715643e237c2544b4bce00daea9f919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e323837313236332c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 4668056250021583019, 12793, 1353, 1799170387289, '\x970093000200cf52fbdfbbc86fa99ccec66c76299196a177cf3b715643e237c2544c4cce00daeaa191950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303032610400cf0ce220a003a90f37c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303261c4677b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e323837313236332c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0ce220a003a90f3700c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -2876566042074792238, 12956, 1355, 1799170387291, '\x970093000200cf40c8446d4e1418abcea78b4b799196a177cf3b715643e237c2544d4dce00daeaa3919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e323930333236362c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 9153101842568391432, 13132, 1356, 1799170387292, '\x970093000200d3d814626ce92e3ed2ce5c65e1859196a177cf3b715643e237c2544e4ece00daeaa4919c01c42571756f726174652f6c6f636b732f7365636f6e642532307368617265642532306c6f636b2fc44d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e323931393537312c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 7273181506612019672, 13322, 1358, 1799170387294, '\x970093000200cf7f0659a16f432b08ce0af901819196a177cf3b715643e237c2544f4fce00daeaa691950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -949360317709514917, 13507, 1360, 1799170387296, '\x970093000200cf64ef880b988cc1d8ce3ccccb649196a177cf3b715643e237c2545050ce00daeaa891950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -4562071699318522067, 13705, 1362, 1799170387298, '\x970093000200d3f2d331d22b12875bceb98c548f9196a177cf3b715643e237c2545151ce00daeaaa91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -7301215416739203367, 13849, 1370, 1799170387306, '\x970093000200d3c0b043f5da41bf2dce0dfae6439196a177cf386cc6fd2d522d5d0101ce00daeab29291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f303465316536636634313863623661312f306164653965666463613565306535312fc40e22636c69656e743a31393932322200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 5712964819524824095, 15149, 1372, 1799170387308, '\x970093000200d39aacdf4310a776d9ce975378289196a177cf386cc6fd2d522d5d0303ce00daeab491950b9495c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f30346531653663663431386362366131020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c095c43671756f726174652f6a6f62732f7365636f6e642532307368617264732f76657273696f6e732f30346531653663663431386362366131020000c095c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020000c0949c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f30346531653663663431386362366131c4fa7b2270726f6772616d223a2230346531653663663431386362366131222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333031373833303830357d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037373936322c2273747265616b5f7374617274223a313739393137303338372e333037373936327d0000c2c200c2c2c2009c01c43671756f726174652f6a6f62732f7365636f6e642532307368617264732f76657273696f6e732f30346531653663663431386362366131c4c07b2270726f6772616d223a2230346531653663663431386362366131222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333031373833303830357d0000c2c200c2c2c2009c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c49f7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037383038342c2273747265616b5f7374617274223a313739393137303338372e333037383038347d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -1688192751177440478, 15316, 1375, 1799170387311, '\x970093000200cf4f48873c1a14ac1fce2adb3b179196a177cf386cc6fd2d522d5d0404ce00daeab7919c01c41e71756f726174652f6c6f636b732f7365636f6e642532307368617264732fc44d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e333130333039362c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -8832928188785695628, 15649, 1377, 1799170387313, '\x970093000200d3e89255a321ade322ce25931c2c9196a177cf386cc6fd2d522d5d0505ce00daeab991950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020032c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4ba7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037383038342c2273747265616b5f7374617274223a313739393137303338372e333037383038342c2261646d6974746564223a3930363538323336373938353731357d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -2474223793161068923, 16026, 1422, 1799170387358, '\x970093000200d3856b229c74e4e474ce836898ff9196a177cf386cc6fd2d522d5d0606ce00daeae6929c01c42d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246302fc4697b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e333537323636322c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2230616465396566646361356530653531227d7d00cd2710c2c300c2c2c2009c01c42d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246312fc4697b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e333537333531382c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2230616465396566646361356530653531227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -4340154723114050413, 16779, 1425, 1799170387361, '\x970093000200d3dda9ca91b1d09e85ce9cea1d6d9196a177cf386cc6fd2d522d5d0808ce00daeae992950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020034c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4fb7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037383038342c2273747265616b5f7374617274223a313739393137303338372e333037383038342c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353731377d2c2261646d6974746564223a3930363538323336373938353731357d0000c2c200c2c2c20090cf0ce220a003a90f29950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020034c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4fb7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037383038342c2273747265616b5f7374617274223a313739393137303338372e333037383038342c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353731387d2c2261646d6974746564223a3930363538323336373938353731357d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -2974379143482772648, 17009, 1428, 1799170387364, '\x970093000200d3c3c4ac46428d9c93ce7ae5b9479196a177cf386cc6fd2d522d5d0a0ace00daeaec919c01c42d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246302fc47d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e333633363136352c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2230616465396566646361356530653531222c226861735f72657475726e6564223a747275657d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -2333704507146059220, 17239, 1430, 1799170387366, '\x970093000200d3d6b8e1ed8d60f358ce202c702e9196a177cf386cc6fd2d522d5d0b0ace00daeaed919c01c42d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246312fc47d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e333634383634362c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2230616465396566646361356530653531222c226861735f72657475726e6564223a747275657d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 1694722440927433049, 18003, 1432, 1799170387368, '\x970093000200d3df9d041d80d4c22cced8264d169296a177cf386cc6fd2d522d5d0c0bce00daeaf091950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020037c0929c01c41e71756f726174652f72756e732f7365636f6e642532307368617264732f30c501127b226964223a227365636f6e64207368617264732f7368617264732d322f302f323032372d30312d30355431373a33333a30372e3336325a222c227363686564756c6564223a22323032372d30312d30355431373a33333a30372e3336323835395a222c2273746172746564223a22323032372d30312d30355431373a33333a30372e3336323835395a222c22656e646564223a22323032372d30312d30355431373a33333a30372e3336333436335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139393232222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c501087b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037383038342c2273747265616b5f7374617274223a313739393137303338372e333037383038342c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353731377d2c2261646d6974746564223a3930363538323336373938353731357d0000c2c200c2c2c20090cf0ce220a003a90f2996a177cf386cc6fd2d522d5d0d0bce00daeaf0919327cf0ce220a003a90f3dc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -3871953828173504787, 18058, 1434, 1799170387370, '\x970093000200cf1784dd14bc5cd159cec22905b89196a177cf386cc6fd2d522d5d0e0cce00daeaf1919327cf0ce220a003a90f3ec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -6924347916695807631, 18511, 1480, 1799170387416, '\x970093000200d3ca440e81fd011eedce28de5f139196a177cf3b715643e237c2545252ce00daeb2091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020032c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037373936322c2273747265616b5f7374617274223a313739393137303338372e333037373936322c2272756e73223a5b7b227363686564756c6564223a313739393137303338372e302c2274726967676572223a226d616e75616c2d3938653762633565227d5d2c226c6173745f74726967676572223a226d616e75616c2d3938653762633565227d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 6748440391782717730, 18666, 1484, 1799170387420, '\x970093000200d39fe7c641ac215971ce450ab2459196a177cf386cc6fd2d522d5d0f0fce00daeb24919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338372e343138353835382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 2755798543069285591, 19292, 1487, 1799170387423, '\x970093000200cf5da746c8141b5922ce07b4cb8f9196a177cf386cc6fd2d522d5d1010ce00daeb2791950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f737461746502003dc0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037373936322c2273747265616b5f7374617274223a313739393137303338372e333037373936322c2272756e73223a5b7b227363686564756c6564223a313739393137303338372e302c2274726967676572223a226d616e75616c2d3938653762633565222c2273746172746564223a313739393137303338372e343232343137392c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363538323336373938353732362c22776f726b6572223a22636c69656e743a3139393232222c2273746172746564223a313739393137303338372e343232343137397d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3938653762633565222c226f776e6572223a2230616465396566646361356530653531222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -8466301309202864216, 20063, 1490, 1799170387426, '\x970093000200cf263e902c902f0cd7cee9bbf8679196a177cf386cc6fd2d522d5d1111ce00daeb2a91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f737461746502003fc0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30355431373a33333a30375a2f6d616e75616c2d3938653762633565222c227363686564756c6564223a22323032372d30312d30355431373a33333a30375a222c2273746172746564223a22323032372d30312d30355431373a33333a30372e3432323431385a222c22656e646564223a22323032372d30312d30355431373a33333a30372e3432343830345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139393232222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037373936322c2273747265616b5f7374617274223a313739393137303338372e333037373936322c226c6173745f74726967676572223a226d616e75616c2d3938653762633565222c227265636f72646564223a312c226c6173745f73756363657373223a313739393137303338372e302c226f776e6572223a2230616465396566646361356530653531222c226c6173745f656e646564223a313739393137303338372e343234383034327d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -2731384753831985060, 20118, 1492, 1799170387428, '\x970093000200d38a81a7d0cf89e7a8ce420ecb8b9196a177cf386cc6fd2d522d5d1212ce00daeb2c919327cf0ce220a003a90f41c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 4356777327847668333, 20173, 1594, 1799170387530, '\x970093000200d3da182c09b2ed405ccefea2af389196a177cf386cc6fd2d522d5d1313ce00daeb92919327cf0ce220a003a90f3bc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -77081233992317241, 20240, 1595, 1799170387531, '\x970093000200d3da182c09b2ed405ccefea2af389196a177cf386cc6fd2d522d5d1413ce00daeb93929327cf0ce220a003a90f3fc29327cf0ce220a003a90f40c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -6498943600655946170, 20295, 1598, 1799170387534, '\x970093000200d3feee2706ad0a06c7ce48ebd2ce9196a177cf386cc6fd2d522d5d1616ce00daeb96919327cf0ce220a003a90f3cc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -3582900167803868212, 20336, 1599, 1799170387535, '\x970093000200d3feee2706ad0a06c7ce48ebd2ce9196a177cf386cc6fd2d522d5d1717009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 3621519068044022272, 20842, 1602, 1799170387538, '\x970093000200d3ce46fb47c85cebccce588af3ed9196a177cf3b715643e237c2545353ce00daeb9a91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020040c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338372e333037373936322c2273747265616b5f7374617274223a313739393137303338372e333037373936322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3938653762633565222c227265636f72646564223a312c226c6173745f73756363657373223a313739393137303338372e302c226f776e6572223a2230616465396566646361356530653531222c226c6173745f656e646564223a313739393137303338372e343234383034327d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 4196112585783071260, 20900, 1604, 1799170387540, '\x970093000200cf324238679e115200cea5b3dcd59196a177cf3b715643e237c2545454ce00daeb9c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 847457957696050044, 20958, 1605, 1799170387541, '\x970093000200cf3a3b962a3125521ccea5b3dcd59196a177cf3b715643e237c2545555ce00daeb9d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -821554723561486751, 21016, 1607, 1799170387543, '\x970093000200cf0bc2c685c28d137ccea5b3dcd59196a177cf3b715643e237c2545656ce00daeb9e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 4983152786079275862, 21074, 1608, 1799170387544, '\x970093000200d3f4994054ea92c661cea5b3dcd59196a177cf3b715643e237c2545757ce00daeba0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 7344878714711327426, 21132, 1610, 1799170387546, '\x970093000200cf4527b70e9bc0db56cea5b3dcd59196a177cf3b715643e237c2545858ce00daeba2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -8989392433335062956, 21190, 1611, 1799170387547, '\x970093000200cf65ee4046b4b242c2cea5b3dcd59196a177cf3b715643e237c2545959ce00daeba3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -75481040346657061, 21248, 1613, 1799170387549, '\x970093000200d3833f4335b07aae54cea5b3dcd59196a177cf3b715643e237c2545a5ace00daeba5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 2402969918982557881, 21306, 1615, 1799170387551, '\x970093000200d3fef3d664cadc4edbcea5b3dcd59196a177cf3b715643e237c2545b5bce00daeba6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -8992126120024564307, 21364, 1617, 1799170387553, '\x970093000200cf21591068eae790b9cea5b3dcd59196a177cf3b715643e237c2545c5cce00daeba8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -2489635979177745972, 21422, 1618, 1799170387554, '\x970093000200d383358cefa86c9dadcea5b3dcd59196a177cf3b715643e237c2545d5dce00daebaa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 4602504520824332460, 21480, 1619, 1799170387555, '\x970093000200d3dd730944811421cccea5b3dcd59196a177cf3b715643e237c2545e5ece00daebab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 5102806381942993479, 21538, 1621, 1799170387557, '\x970093000200cf3fdf617a00dd20accea5b3dcd59196a177cf3b715643e237c2545f5fce00daebad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -7490389090450730875, 21596, 1622, 1799170387558, '\x970093000200cf46d0cf5e594ef247cea5b3dcd59196a177cf3b715643e237c2546060ce00daebae919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 1971587532027327667, 21654, 1623, 1799170387559, '\x970093000200d3980ccaceda391085cea5b3dcd59196a177cf3b715643e237c2546161ce00daebaf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 467133897185953269, 21712, 1625, 1799170387561, '\x970093000200cf1b5c7c6a1a13f4b3cea5b3dcd59196a177cf3b715643e237c2546262ce00daebb1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 2457783635328278851, 21770, 1626, 1799170387562, '\x970093000200cf067b97cdf45005f5cea5b3dcd59196a177cf3b715643e237c2546363ce00daebb2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 7041356149434499980, 21828, 1627, 1799170387563, '\x970093000200cf221bcd31c682a143cea5b3dcd59196a177cf3b715643e237c2546464ce00daebb3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 7797827935828979558, 21886, 1629, 1799170387565, '\x970093000200cf61b7ec1c780e438ccea5b3dcd59196a177cf3b715643e237c2546565ce00daebb4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 7566476299476970928, 21944, 1630, 1799170387566, '\x970093000200cf6c37733166b42f66cea5b3dcd59196a177cf3b715643e237c2546666ce00daebb6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 9142888874362467637, 22002, 1631, 1799170387567, '\x970093000200cf6901861affbcadb0cea5b3dcd59196a177cf3b715643e237c2546767ce00daebb7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -1321333157115310779, 22060, 1632, 1799170387568, '\x970093000200cf7ee210fd793ef535cea5b3dcd59196a177cf3b715643e237c2546868ce00daebb8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 5050850568715424625, 22118, 1634, 1799170387570, '\x970093000200d3eda9ae7e8c324d45cea5b3dcd59196a177cf3b715643e237c2546969ce00daebba919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 9155231928701242211, 22176, 1635, 1799170387571, '\x970093000200cf461839d4e9dcd371cea5b3dcd59196a177cf3b715643e237c2546a6ace00daebbb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 466076764824737179, 22234, 1636, 1799170387572, '\x970093000200cf7f0deaeec28d4b63cea5b3dcd59196a177cf3b715643e237c2546b6bce00daebbc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -4491755845275990916, 22292, 1638, 1799170387574, '\x970093000200cf0677d6592571159bcea5b3dcd59196a177cf3b715643e237c2546c6cce00daebbe919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -6505791884439579855, 22350, 1639, 1799170387575, '\x970093000200d3c1aa13db688a447ccea5b3dcd59196a177cf3b715643e237c2546d6dce00daebbf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 497786284782496748, 22408, 1640, 1799170387576, '\x970093000200d3a5b6c8c0115c1331cea5b3dcd59196a177cf3b715643e237c2546e6ece00daebc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -3197339497713732710, 22466, 1642, 1799170387578, '\x970093000200cf06e87dfd1685abeccea5b3dcd59196a177cf3b715643e237c2546f6fce00daebc2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 2535573160824078925, 22524, 1643, 1799170387579, '\x970093000200d3d3a0c4aac472739acea5b3dcd59196a177cf3b715643e237c2547070ce00daebc3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 1247908057780687408, 22582, 1644, 1799170387580, '\x970093000200cf23302a5b10ef024dcea5b3dcd59196a177cf3b715643e237c2547171ce00daebc4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 2709048909136941455, 22640, 1646, 1799170387582, '\x970093000200cf115175c4505d9230cea5b3dcd59196a177cf3b715643e237c2547272ce00daebc5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -1507933611431385473, 22698, 1647, 1799170387583, '\x970093000200cf259879a13444518fcea5b3dcd59196a177cf3b715643e237c2547373ce00daebc7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -1149368814565435742, 22756, 1648, 1799170387584, '\x970093000200d3eb12be5ea9c2a67fcea5b3dcd59196a177cf3b715643e237c2547474ce00daebc8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 6422149323058084955, 22814, 1649, 1799170387585, '\x970093000200d3f00c9f271bea56a2cea5b3dcd59196a177cf3b715643e237c2547575ce00daebc9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -9219910617075349423, 22872, 1651, 1799170387587, '\x970093000200cf59200ec887647c5bcea5b3dcd59196a177cf3b715643e237c2547676ce00daebcb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 1599362697029669647, 22930, 1652, 1799170387588, '\x970093000200d3800c4c24985f0851cea5b3dcd59196a177cf3b715643e237c2547777ce00daebcc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -2690113728438675810, 22988, 1654, 1799170387590, '\x970093000200cf163213e62f76d30fcea5b3dcd59196a177cf3b715643e237c2547878ce00daebcd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 2668800631473494632, 23046, 1655, 1799170387591, '\x970093000200d3daaacbd11b02d69ecea5b3dcd59196a177cf3b715643e237c2547979ce00daebcf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -7645910555143512870, 23104, 1656, 1799170387592, '\x970093000200cf25097c08cf50da68cea5b3dcd59196a177cf3b715643e237c2547a7ace00daebd0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -4471140140421152756, 23162, 1658, 1799170387594, '\x970093000200d395e444dc2042dcdacea5b3dcd59196a177cf3b715643e237c2547b7bce00daebd1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -7877490872721271248, 23220, 1659, 1799170387595, '\x970093000200d3c1f351bb3d35000ccea5b3dcd59196a177cf3b715643e237c2547c7cce00daebd3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 61935275936833701, 23278, 1660, 1799170387596, '\x970093000200d392ad87c9ba111630cea5b3dcd59196a177cf3b715643e237c2547d7dce00daebd4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 3804233272320492391, 23336, 1661, 1799170387597, '\x970093000200cf00dc09ce2947e0a5cea5b3dcd59196a177cf3b715643e237c2547e7ece00daebd5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -2252197621401493167, 23394, 1663, 1799170387599, '\x970093000200cf34cb5a0167628367cea5b3dcd59196a177cf3b715643e237c2547f7fce00daebd7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 4319518637582536692, 23454, 1664, 1799170387600, '\x970093000200d3e0be96322c626151cea5b3dcd59196a177cf3b715643e237c254cc80cc80ce00daebd8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -7629676307242310847, 23514, 1665, 1799170387601, '\x970093000200cf3bf20350a9c94ff4cea5b3dcd59196a177cf3b715643e237c254cc81cc81ce00daebd9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -7060536062799573284, 23574, 1667, 1799170387603, '\x970093000200d3961df1d2839ba341cea5b3dcd59196a177cf3b715643e237c254cc82cc82ce00daebda919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -2290200789911797878, 23634, 1668, 1799170387604, '\x970093000200d39e03efdbf4ff0edccea5b3dcd59196a177cf3b715643e237c254cc83cc83ce00daebdc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -5083360525567170686, 23694, 1669, 1799170387605, '\x970093000200d3e0379283fcfcff8acea5b3dcd59196a177cf3b715643e237c254cc84cc84ce00daebdd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -7392618011083310928, 23754, 1672, 1799170387608, '\x970093000200d3b9744688e8536782cea5b3dcd59196a177cf3b715643e237c254cc85cc85ce00daebe0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 7617679860055968609, 23829, 2680, 1799170388616, '\x970093000200d399682516313978b0cea5b3dcd59196a177cf3b715643e237c254cc86cc86ce00daefd0919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 4165816762805701495, 23906, 2684, 1799170388620, '\x970093000200cf69b76f78f7488b61ce58cea1ad9196a177cf3b715643e237c254cc87cc87ce00daefd4919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 170, 4660322788688821762, 23980, 2688, 1799170388624, '\x970093000200cf39cff4463a66cb77cee2219f259196a177cf3b715643e237c254cc88cc88ce00daefd8919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 171, 8326294126736407730, 24043, 2690, 1799170388626, '\x970093000200cf40accae286747e02ceadf421ae9196a177cf3b715643e237c254cc89cc89ce00daefdb919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 172, -4289658968416578439, 24173, 2692, 1799170388628, '\x970093000200cf738cf064c78b7cb2cec3ae75ec9196a177cf3b715643e237c254cc8acc8ace00daefdd91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 173, -442618647868941595, 24256, 2700, 1799170388636, '\x970093000200d3c47811e553f61479ce2c50a5bc9196a177cf3b715643e237c254cc8bcc8bce00daefe4919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 174, 1554561320153390519, 24308, 2701, 1799170388637, '\x970093000200d3f9db80af52cedae5ceec0b71939196a177cf3b715643e237c254cc8ccc8cce00daefe691940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 175, 1619071298820126896, 24467, 2708, 1799170388644, '\x970093000200cf1592e948c54e1db7ceec0b71939196a177cf3b715643e237c254cc8dcc8dce00daefec919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e363433323039372c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 176, 3931197876494890832, 24745, 2712, 1799170388648, '\x970093000200cf167818c4a03438b0ce0d9ec1a79196a177cf3b715643e237c254cc8ecc8ece00daeff091950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303034640400cf0ce220a003a90f43c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303464c4677b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e363433323039372c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0ce220a003a90f4300c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 177, -3608673657749288022, 24907, 2716, 1799170388652, '\x970093000200cf368e6ba3ea3f7750ceab346c239196a177cf3b715643e237c254cc8fcc8fce00daeff4919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4427b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e36353135352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 178, -5625437360321060293, 25083, 2720, 1799170388656, '\x970093000200d3cdeb6a6d878b4baace126094e29196a177cf3b715643e237c254cc90cc90ce00daeff8919c01c42471756f726174652f6c6f636b732f74686972642532307368617265642532306c6f636b2fc44c7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e3635353535372c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 179, 7731568540130612098, 25274, 2724, 1799170388660, '\x970093000200d3b1ee6e868fda223bce2e25c8ea9196a177cf3b715643e237c254cc91cc91ce00daeffc91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 180, 2440397808535260218, 25459, 2735, 1799170388671, '\x970093000200cf6b4c0c9fa7121382ce12ed67a29196a177cf3b715643e237c254cc92cc92ce00daf00891950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 181, -499505527893343942, 25657, 2740, 1799170388676, '\x970093000200cf21de08e08862cc3ace9f6f3f339196a177cf3b715643e237c254cc93cc93ce00daf00c91950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 182, -2442550085207186763, 25800, 2751, 1799170388687, '\x970093000200d3f911665e6e92c13ace443769b39196a177cf2ab07b7220a32b380101ce00daf0169291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f353263303864313363653763363830362f646466643338363033303466373037332fc40e22636c69656e743a31393932322200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 183, -7035994560377338312, 27088, 2757, 1799170388693, '\x970093000200d3de1a51a3812022b5ce6c24159c9196a177cf2ab07b7220a32b380303ce00daf01c91950b9495c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f35326330386431336365376336383036020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c095c43571756f726174652f6a6f62732f74686972642532307368617264732f76657273696f6e732f35326330386431336365376336383036020000c095c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020000c0949c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f35326330386431336365376336383036c4f97b2270726f6772616d223a2235326330386431336365376336383036222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333031373833303830357d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333134362c2273747265616b5f7374617274223a313739393137303338382e363932333134367d0000c2c200c2c2c2009c01c43571756f726174652f6a6f62732f74686972642532307368617264732f76657273696f6e732f35326330386431336365376336383036c4bf7b2270726f6772616d223a2235326330386431336365376336383036222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333031373833303830357d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c49e7b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333237332c2273747265616b5f7374617274223a313739393137303338382e363932333237337d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 184, 4450844058204321067, 27254, 2761, 1799170388697, '\x970093000200d39e5b2039c320c638ce6b892d699196a177cf2ab07b7220a32b380404ce00daf020919c01c41d71756f726174652f6c6f636b732f74686972642532307368617264732fc44d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e363935393533312c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 185, -2793909861684170635, 27584, 2770, 1799170388706, '\x970093000200cf3dc49316dfed352bce0329592c9196a177cf2ab07b7220a32b380505ce00daf02a91950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020055c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4b97b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333237332c2273747265616b5f7374617274223a313739393137303338382e363932333237332c2261646d6974746564223a3930363538323336373938353735307d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 186, 8536369800827513606, 27958, 2802, 1799170388738, '\x970093000200d3d93a09c897dab075ce81157a0a9196a177cf2ab07b7220a32b380606ce00daf04a929c01c42c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246302fc4687b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e3733373535332c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2264646664333836303330346637303733227d7d00cd2710c2c300c2c2c2009c01c42c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246312fc4697b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e373337363436382c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2264646664333836303330346637303733227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 187, -3248941450389619063, 28705, 2810, 1799170388746, '\x970093000200cf7677471b31b22b06ce1ca77f719196a177cf2ab07b7220a32b380808ce00daf05192950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020057c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4fa7b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333237332c2273747265616b5f7374617274223a313739393137303338382e363932333237332c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353735327d2c2261646d6974746564223a3930363538323336373938353735307d0000c2c200c2c2c20090cf0ce220a003a90f29950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020057c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4fa7b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333237332c2273747265616b5f7374617274223a313739393137303338382e363932333237332c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353735337d2c2261646d6974746564223a3930363538323336373938353735307d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 188, -3204178063742089984, 28934, 2812, 1799170388748, '\x970093000200d3d2e970f6e97bfe89ce5c4396d69196a177cf2ab07b7220a32b380a0ace00daf054919c01c42c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246302fc47d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e373437363530312c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2264646664333836303330346637303733222c226861735f72657475726e6564223a747275657d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 189, -4579156508854948409, 29661, 2816, 1799170388752, '\x970093000200d3d3887907098dc500ce9cfbf9449196a177cf2ab07b7220a32b380b0bce00daf05791950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f737461746502005ac0929c01c41d71756f726174652f72756e732f74686972642532307368617264732f30c501117b226964223a227468697264207368617264732f7368617264732d322f302f323032372d30312d30355431373a33333a30382e3734375a222c227363686564756c6564223a22323032372d30312d30355431373a33333a30382e3734373234345a222c2273746172746564223a22323032372d30312d30355431373a33333a30382e3734373234345a222c22656e646564223a22323032372d30312d30355431373a33333a30382e3734373439305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139393232222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c501077b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333237332c2273747265616b5f7374617274223a313739393137303338382e363932333237332c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932383334303334343832303031303739332c22746f6b656e223a3930363538323336373938353735327d2c2261646d6974746564223a3930363538323336373938353735307d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 190, -2352289363047601353, 29902, 2820, 1799170388756, '\x970093000200d3c073916aa6c86dc7ce6c0ffe4f9196a177cf2ab07b7220a32b380c0bce00daf058929327cf0ce220a003a90f49c29c01c42c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246312fc47d7b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e373532313332322c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2264646664333836303330346637303733222c226861735f72657475726e6564223a747275657d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 191, 2984797111703641029, 29957, 2824, 1799170388760, '\x970093000200d3df5afd498a9e2b37cece2b7f869196a177cf2ab07b7220a32b380e0ece00daf060919327cf0ce220a003a90f4ac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 192, -7131142199594247181, 30409, 2867, 1799170388803, '\x970093000200cf296c2128b1b51bc5ce6b51d2f19196a177cf3b715643e237c254cc94cc94ce00daf08b91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020055c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333134362c2273747265616b5f7374617274223a313739393137303338382e363932333134362c2272756e73223a5b7b227363686564756c6564223a313739393137303338382e302c2274726967676572223a226d616e75616c2d3164356231373964227d5d2c226c6173745f74726967676572223a226d616e75616c2d3164356231373964227d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 193, 2972633635354285007, 30563, 2872, 1799170388808, '\x970093000200d39d0917f3ae631bf3ce0b191e519196a177cf2ab07b7220a32b380f0fce00daf090919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31393932322c2273696e6365223a313739393137303338382e383037373536372c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 194, -20749654933410327, 31184, 2877, 1799170388813, '\x970093000200cf2940ea8aaaab93cfceb7654f669196a177cf2ab07b7220a32b381010ce00daf09491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020060c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333134362c2273747265616b5f7374617274223a313739393137303338382e363932333134362c2272756e73223a5b7b227363686564756c6564223a313739393137303338382e302c2274726967676572223a226d616e75616c2d3164356231373964222c2273746172746564223a313739393137303338382e3831323433352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363538323336373938353736312c22776f726b6572223a22636c69656e743a3139393232222c2273746172746564223a313739393137303338382e3831323433357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3164356231373964222c226f776e6572223a2264646664333836303330346637303733222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 195, -6233645672244641959, 31950, 2883, 1799170388819, '\x970093000200d3ffb6484c7c7b6de9cef646c2799196a177cf2ab07b7220a32b381111ce00daf09a91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020062c0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30355431373a33333a30385a2f6d616e75616c2d3164356231373964222c227363686564756c6564223a22323032372d30312d30355431373a33333a30385a222c2273746172746564223a22323032372d30312d30355431373a33333a30382e3831323433355a222c22656e646564223a22323032372d30312d30355431373a33333a30382e3831373233315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139393232222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333134362c2273747265616b5f7374617274223a313739393137303338382e363932333134362c226c6173745f74726967676572223a226d616e75616c2d3164356231373964222c227265636f72646564223a312c226c6173745f73756363657373223a313739393137303338382e302c226f776e6572223a2264646664333836303330346637303733222c226c6173745f656e646564223a313739393137303338382e383137323330377d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 196, 726148566218638810, 32005, 2884, 1799170388820, '\x970093000200d3a97da449d234ff59ce0054a55a9196a177cf2ab07b7220a32b381212ce00daf09c919327cf0ce220a003a90f4dc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 197, -3603054881618419803, 32104, 2988, 1799170388924, '\x970093000200cf0a13cc460f9f05daced8ade6a09296a177cf2ab07b7220a32b381313ce00daf103919327cf0ce220a003a90f47c296a177cf2ab07b7220a32b381413ce00daf104929327cf0ce220a003a90f4bc29327cf0ce220a003a90f4cc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 198, 9167365730857381255, 32159, 2990, 1799170388926, '\x970093000200d3cdff60accae59fa5ce4e8b270a9196a177cf2ab07b7220a32b381613ce00daf105919327cf0ce220a003a90f48c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 199, -5315249427068762881, 32200, 2991, 1799170388927, '\x970093000200d3cdff60accae59fa5ce4e8b270a9196a177cf2ab07b7220a32b381717009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 200, 7831247544516315947, 32705, 2997, 1799170388933, '\x970093000200d3b63c70ceb6f7c4ffce09892ffa9196a177cf3b715643e237c254cc95cc95ce00daf10d91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020063c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393137303338382e363932333134362c2273747265616b5f7374617274223a313739393137303338382e363932333134362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3164356231373964222c227265636f72646564223a312c226c6173745f73756363657373223a313739393137303338382e302c226f776e6572223a2264646664333836303330346637303733222c226c6173745f656e646564223a313739393137303338382e383137323330377d0000c2c200c2c2c20090cf0ce220a003a90f290001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1718266311797223147, 0, '\x78019b7c9ee791c2fc67f6955be18c3b0cc20c407084012e02674c06499c63021267853bce313830301c629cd080503801005552208e');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1718266311797223147, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4302169574296810489, 0, '\x78019b7c79f75287ec9b37ce7d3bcff3486101f34a7ecd3b0cc236ca671975cea9d77fb73ac200133785313427db3030309c63021267857bcf313830301c629cd00057a8390100272e20a5');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4302169574296810489, 1, '\x78019b3e0108264d3a2f31496457cfae4bfba79c65e490685830e9bc756198f323f3432140011d9d469db94c8794cff33c5258c0bc925f938161c284430c0c0c87164c980000f76a1c41');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4302169574296810489, 2, '\x7801cd56cd6e2345104eb264d9dd64c972c90129c83420d0aeede9f99fb1c401b14848fc0aed2908593d331d7be2f1f4d03fc9066bde0159b2b872e529b80c675e80132fc0991354cf649cc4385976b5079c4334dd55d55f577df555fff8fbc68379b5739472218de84c52b1a8b636fededededc9857bbcd72cc32a6f8a2da1e714af3cdad2dd83af7a0d3429e2daa8dc6feb5c69e3e2d529ee623f0c888a4fcf6edcddf76ffe8fc74ebe7bd87f3eabdef14e3b06c8c385385304e199f502e0c7cf5172daa0733949329450354c745e5cece32507f5ebdd9063a6691306a93772d0c1f8690107ff1ebe6e46a800eeca12e4ae8519aa73265391accd024cd133841c4639aa88cc27eccf50ec21dbb63c2df435892dfc3c2c78ab3821a5f119e0a582352eadb0b3408ba2822f1841d1d0de1cbece32e3a4e6197eb4fdcc765178d684ee1d2f599261ca1b8601c6cfd30347d6c076e3f0cb0e59a104a484ec9640877e072bd452a86055182026ec915eda28c0839943c1d8d28044553922b92f5ac80daae856dc0ca69cc78a21de0f0da5aa838a642c36d21781a373b059c10c2f6a2d8219165456ee498368118b51bcd9b28979c42c7c4ae55eebdbd0db4b0aeadc909d418ae2f0c1a9184f8262524b213db258beaaf192a381b7132859357b7e1e431bb20c1ffa7865356f305a8a38a8271d98fd9b48012476996cab37e9372402fa077623a047ec513a1e08a3636fdc0c60176cbbd3ddd666fad4d9a18139e882597b757b8dc6c43fcf57486f6cba8042203d9888cc743550017014d1d150dacff4c4acf7b0627b5c10ac1ce9802eece80cb8cd3610abc0badc076b0ed388185b189fdd086ae62130a9d1662cf0d2cdbf3c3c0f5020d8c2453dd3fdaedca1e2ef7f65f8184b93725ec06a2fdf2b288f602d97d797479d4de3e63c0a8a5f0e9af5511f517d56806fd23a01a28ce529a4b2044a10b6286a1654165d33c06855daa0008918b2dd3819a16944319b44474d109c9941662f2c9d7387ecc4e3eb30e8b38ff027f793c3afdfcf1871fa0f2d53b5badc83f9a57783d4641a7a41803275681868beaa3e7076adbd8bd84d32aefde5d0e88eebc72ae01012d40131815eb320672f4e9f3037142ff320ed3f19dc0f61cbfbc776f09a837afde6801710542787962e145f5e70ce9ba34b34ecb9c6161cbef61b387dd27a63fb0ed01f60e8d7f8b7b3bbab4f33a17ad417a98e87e5a67d0c721b8b98760772eefd75869a1d75617930f98d18c6f88dcd0abe11518810280206ace242cd763f57c3eb553ab3c38d0da77b03625e7da876186bf7e252dad28d62ad6b30cbc2e497d6c7b1ae73312a3cddc00d79637e7676977637e6c2f30c317cf0f4c7d513f3cea3b76f0a023c7b473a4f2583f1b3a9c4ac573c85eb9bfaf13f77e9b38fdd851176c4a88241111d448f35ec2542417d593199267852e45bb06c9b9fcb2eab44eb01e330522a17b9e6509d5c20182dd87364b1390826f10c93b40d36fcbfbf7358a77ae4101d58fd853a3f957b7d439826665f5fce5aa7e47656c04875e9c6f36e7279468d92a777737377ea87fff00cb1360c2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4302169574296810489, 3, '\x78019b3e61eab4f33c8f141630afe4d73ac7aa16c30022780e2f380417d6860bf3230bebc08585908575e1c2c2c8c27a706151a0f004100000c40a30cf');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4302169574296810489, 4, '\x7801ed574d6f1b45188eeb40a00d719a3425244d49072aa0dd6477673fbc6b71046e4895b8812a6b763db1b77676cccc2c6d08fb1f22452b2e1cb8f20bb87258ce9cb871823fc19177fc95d88ded2ca15255e11ce2193ff3cefbf9bcef7c7f72f2c7c247a7f9f241c485d443d661092ffd32b1712dcbcb9c364aa5d2c2697ebd0f6db2989601786eb998e58b82b1b85c56b81b7d1c3deccaa3d70038580747920ab55e19fcfeac1bf1286ebe0e5b0fbf4e182792ea1d16b685de03dcc7865ae9c6f8a7ba5410ff46967f728c5a4c4854436127a2b1441aea460d54337d1f630d89280e29acaabe6f560dcb73f67dc7c0a6ed028cf2c3480af8315d5a2afdb6fce7ee8fe59f2a0f4f73e3628d053d24dd16e374526dff4d50db9e72a845c0c953ec25d7e1e007c3834dce92aed09f32dea65c4c5e12dc00ecfb43ac90442667ce64890cd833bdff6f19801f4e013688240111548fe2bd064b02f91680bf18829fb0e04c262c46bad0803448d5a4840456c372886eb941689300e3c0096cd32293dad215908ba7cafd060c8c582cf449c115387677ea3165355510e74288005f37843e53f8bd592747f2f786a8f19c1d5c309eb4a6b10a1acd977b33cb7f38463139847444bd2ad8edcb838c6dd083288e24b804d58e513b8a218155ea363b54c29e864222c3563de9a29a0139ddb313d570aaa1268d295457efa409b8840bc6c7f3dd33b00be92e24a7a45d071b3954cbf982e801d24a4515f8c7b32cbf8f3febdfbd87e1ab31117413af81230a0830270558eb97f2e4ad2cfff925f6a486480388455208a26fb88e872db7ea7b8eeb1969e5e6b52b3ad9d9001fed0ca3c41328a221a50ed3f3f6a5bc783bcbff7ea9bdd821474068aa208404d6ad2b56f7b167d98665db1e360cd3a8fa9686246b53a89b7157abda9811865be52b8601bf9de551b1d6e3ee1b96e95431a87cd67a341433098c708cfabc0f753fc9ad284dd7d646fdc9bc5a89799b901c57aad177fe9de1ae6d423b2e6af8fafac8703cb7336c65f9ef13190d4d6c2abd862dda483a54b12b57c48b8c5d6bd784bf07b025bf858d4f13ceba547f447824608f404dc3e0031383a7a180846d76705057f3c33e90f21355f15c2d8d7de3d2c4ec98206a2633036240cd0f86453fde94549f9ee848c13604794e1bbd93fd5a725f456f69489122aa7d05bc3108b11a078703205421449747cd26853e890e499c90ce1ef6a8e560c342e9630d758890f51990ca9622f1ad6138c638b8178d9df9eedf01f7fff5bffb27ddaf8a01e613d53acf47ccc706b6a152ce2a10669dc14271e7452dc007c88853fb6f83fea3002a79c625e925324043ec298c5d1771b58622516fd10e18207942d3ca1dd5690a94eeddc24f1ac868cfc3a633fea4d9de1e31a7f36246fc77b37c65f0e81a3876656574a75ea8cb3c374a3abb59fe5df1f6eafaae53b4c968a845449d5399f058e55d2f6ce9c6c6c814ab9029cf0db5debd2c4f8b9be2bb30e0fc37b66c6e8e6cb14ff3626f1b94e59f17531e5ed89e050f6cfb9cf2f0e0aeda9ee5dad5747575a48c31b749bd072cf9e5abc992739a0c74311a32dee831e1a02589240ca95003c758339bc145bd4b68dc9772ee906f9b8683d3cacee2c2097cfe010629c590');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 870112453109878265, 0, '\x78019b7cf9cb4c879057938e259ee779a4b0807925bfe61d06e10ab7b36ceee7966ebe73f508034cdc11c6d09c5cc1c0c0708e09489c15ee3bc7e0c0c070887142035ca1e604005a7721e3');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 870112453109878265, 1, '\x78019b3e0108264f3a2f31496457cfae4bfba79c65e490685830e9bc45ceb1bfba41bab153ceb2d98305ac0bc39c1f991f0a010ab8873586cd653ae4769ee791c202e695fc9a0c0c13261c62606038b460c204005cd12488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 870112453109878265, 2, '\x7801cd584f6fdc44144f0229fd9312e0d003a8b09856a4edee7a3cfebf1252110121d11684ca8120148dedc9c6cdaec78ceda661e5ef80565a71e5caa7808339f30538f105e00a177863af1dafbbbb4da208ba39449e7933f39bdffcde9bf7e6fbdf565ae3ecca9ecfa358768e621a4db2b5957fd6d75757c6d946d1ecb2014bf8245bef734a83d5b535e89a8ea0c3303e9a642b85fdcb853d7d12fadc0ffa30624062ca2f5c58fd75e3f7d60f2ffcb8797b9cbdfb4dc23834cb7dce9230920f193fa03c92d1eccf9964af8ca4800ca9d493f279a5f4ca956aa2ee4927c27492bd5a4d145197059e9476bbd54cbd71f66609e9117322395fec2646f0214731209dfcb27a50cd90f7b6a04f6a4b1eddf3033ff65920f546d2810f33f7a4c8dda75e32a0d0ef72d123a196da52e0ef3634c5df42c387096721953f23dc8fa08dc4b1e031927a565b72887bc0f6f676e14be9a2b6f4c8875e2e3e5117a56da94f030af4e56b2ab044c223c6c1d6b46dc544aaa5776d0b615d81a9a2985372b00b7be0f17c0b3fda0d491251c01df384b6a50189e2dd98fbfd3e8549a521091232e8608baa3a462a60e54020f7c400583cb78e12d7a591805b4230046e760838610ad5705c8d38183bbaa3292a8139f261342866a90db23505e938dd7c671d0486179ec963500b6c3f92a9433c622a941047f5549d4cb2bf4652c8599f9321acdcec8695f7d9b19c9e9f331cb25c2f209d240c198fbb2e1b8670c48e3ff0e3a36e4139a08fc00b5dba0bfa720fa204b6a822c5b45464213ddddc140efbf65cd2a27dc2bda8d2f27a43cb4537cc3f5fcee0c8031a8390416c2476f7779310b40868f259a51e3eb1280de3199a14060d811db104b43b022d334e777dd09d8d2d5543aaa65918210599b60a5ec50e28789a8d0cddc2aa61da966e580218f186c27fc4b0993e946e5e7b1108d39711b644683f9d97d0cec0eef9c9e5ad99dd17b1b111f80695588aeee7c76b9e8a7c665745a6691b78a1ca6a16278c7cb6454dc7d545306f0813e2e4d391cfac473e443c6ad33dcf253a455457608eb991cfec6a58b3908653fc91887ceae253a9148934aa50c3ddd314cb750ca24cb2bfeb8a6c76c3d2d3d0f7bc9de27988196311fba4f9b43582dfc5a69eff83e897cbce4296b65c9885454366678e7fa6622e8c7fa6a2a7b827e29fb194b42572fbf9dce4f63f45c0423477cafd0f18dca955ea27be9a09a939c9fa2370a308ee23c91df83488c1ad42712529b68d45d4f10317b2d52a0f82544c4758d1e0560b29878b4824496de931192422a9251f7f8edc6df6f81ede09dde001faf451fff0fef6fbef49e94b17d7ca84f9ce3843f331467448c27db8159b40ed49f6c1e981aa2ad26b38717ae9529522b7c799b600042401d4833b631e6390907d727a209a6dd671289aa959aaa199e9e5cb15a0ce386bcf02aa2eaf3940300039e5d1995d6c990a3620b7587a74ea83c197d84e76b69906477728a5b7ef5447678e336501c8456787dd49b67d3aca00a98d542c52a70a29643eed8a2bab96e5142aafb812b16fd1e9616f92dd3f3d14c5d64dd0f83194e3f3eb742a4cf6387bbda4862790cad76b2e34c9fe1849c2af8aba4fa41c3246d8ec20a583f4878ad953d51e3276e4a7cb93b2f81283e70d018fcdcb219111ce33e8221b86e93b60372d501658895245581dd76eb0eba29485998bf050c40530821c16527ae1f31e0b442e31adb0caba2bbd7e5ddc60d7e75232bdc01054a150c7d668296fb63c0fef6019cd23a98b5443e07c0631c24cb7506e29cac5c5fc54764bf9510d4bb1cfce0fd4ad515e3ae77b6ca15e2bdea7adbd247045e1dbe2344e780018d36bd704716fcc1057c95be806c4f4e794b5e3d4670e5166a5a65acab79c34f3596c89c40e438626ec16b355a67f6767aba9a6bb770529d5a346ee6015293539bd364bcc49f404a98c81f37d4f5f39e6fb516e66e9b90296f95bdd6e1943aaa16a867a76864eaca75e4f50b755ea493cff24c7d1c92331714844653fe8782c71e249f67024c547a170edb20d0ebbfe6ad52a0741bbcb12481a440ec0061e15890494b05db8767d0f5283af2412b4c0bfbf4eaf5e15286e2c4001d1c4614fe4e25f7ec54e11142dcdf5ab56f1b234607d58f4787da558dfa3040e52493736c4c2b71a0b57da29b752dbff174bf63f75b872d429084048e0b8b9084783817b15866aafd3139822a89a4f40812c8ba5378a91b517d1ad2dd17e75da3efb247ae3a678122dc7946fa2c588cde988e6a3e8ad5bd56d687c97fffe05823dc99f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 870112453109878265, 3, '\x78019b3e61d6b4f33c8f141630afe4d73ac7aa16c30022780e2f380417d6860bf3230bebc08585908575e1c2c2c8c27a7061516461339870a20bb2b0395cd81d59d8022eec8d2c6c0917f64116b6820bfb018527800000ac2f5e86');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 870112453109878265, 4, '\x7801ed5a4b73dc44108e63432071bc7913e29838839d87b3de9546ef4d9c3890e44615059ca02897a41ddb8ad72b23694982d17f48954bc5852ab8f20ba8e2c4419c39c18913f023a8e2428f561aafb42bedca26e072c53ec433dbf3e8eee9afbbbfcd57cf9fff76e4839d7072d5725caf6eda2dbbe38cfd9899381a84e30e698e8d8d1dd9098f7745d7ec361907c19ee144104eb8b6dd1e1fa77227ba726473cb7bf60a08c663e399475c3a9e8a3f7fba6539567bed5598baf559c776748fd45bb6b9e1d6238179ccd1519d4bff28c74acabf16840fb6d1baed7aa881cc9645da1eaaa22dab891abca6615c45aed536098c144de3154e50a59a26719817651023cea6e5b9f0a17fecd8d8cf93bfcf7e3bfe5de5d64ec80dbeb14b36f5ad75db21d96b6bafc3b5c59c45eb3a1839475ffd382cbc9e2c5c73ecce965b7f623b1bc471b387182740762e91753dddebec1ad3ee7886fdb4defd6712046fe40836754f377497d4adf662d3ee18de4910fe30117e6c1bbb7bc280dd85187a535778a2eb86d01424bd2ec88629ea06c6866488bca0676f4ba6605f9cbbefe7a0a065b7dd7a76e30a2c7b2b7719d59a501169a0880bb66ebaf5c2cdaf16ad64fb2f2652e9371b1f907eb43c770a6e347cdfd341f8f5366aeb9bf01c511405b3ddfde0c536c9aad5b63c30096a6ca30dab0d0f983eddb516f160ae8a4cdd33d7573a5ba8c1c19b8ef4440dec57d11a691388ae68250f721dc7b59df47b57392cc373773d87e81b2ba0a303d1d21b1091805fa9d000bf53a4f93c7ed43d7b11c39f5cc6e93c3e038628b1019fdd40383b9225cf05e1f707d89255a43701583c024ed4385952b1202b9a2ac92ae7574e1fdda791a5f360a399c44b4e07822881d4e4795e18c98a1782f0af036dc596fe0c008d0684eb01eaae5054d7b02a889c208a2ae6389e5334a18a3c7b8340dca44d4d63a3c00de7c6f7e906fc46105ae5528f5ce3045e52305c7937f55451dbf60011b65117f721eeb3d88a7cffcc19969ff8fd85987a111ec7be62f4cdbd292e8b3ca4e3b28a9f3dcb14c74333c3a520fc25f3a22189e5c2abb94e9a9d16a1e8ea50e045dcac30cbc3ef024c795fc0c4c38e636f91fafbba63b930a7434c43e10315835a45866e6ed8abab2bb47ea801283fa611efd02157e34606668987ad0a91192462685e48823e9d94689ece6424631a9c3c248d5e0e7e1a930fa3b5aa8882226a7c02b811bb9896834901085108de75acb5350279126deaed8ede5ac42a1124cc09c8ffb48a5abaebad1488542e5110bf94b82385c1913766869b7f06ccffc74bf367cd4f8301ea139a3a7b3da6610e8b1029bb1108b54e3ca0d83928056820c230b5db1b749b0288e48243fc115e4015d94fa0ec1a84d55564b92beba4050a784e87f895cb34d39408ddb74ab734f0a25515f352baa5999e66c829bd9812ff4a104ec54d576cd8a9297666bd5496e92b25a5d920fcb27c7a9535592a9b64aa685d77571ce2759c367d7791dbfcf3e7992a422955fa8a5af56a10fae555d1642870fe1d5d2e5e64ba883b61b9de0605e17be52e0f1db62a40832df65c1e1a6e4554055954fc53a7d865b8a149ea6d40c98f0f274a0e493290c588693bcd0809e394e4764c93b8b4e04825b3022c8a0e21edee2e3d8b3491e724ec576626009c4eba7052bb19f3447390bbd233f35da2686e2e22806261ca145d03d1133de3eb315574ed1a959c8c3f89b8a21b209a4c4464119da82412315b7413e6aa4956ed16395d89c1f409d617ca2eb8551a5c951a56151ecba9a2dd5f58608f58d909f99c3be71146d8acc2c5198791d1947671798c116e2ec2cad118234c6a203b9fdc8d721bc0183183a628a33a48decc93ece38c3890fe28918682a767575afe30024b243c91cd5591574d43d60118f526d1c86ad3d425c211298b9402cfc3c642fec68cd8e1323b635877257f1d559d501979b04cdc37176e8f0a97b2136a89d800a7023595aed30541804b8db0b31884df3014ec7af0bfe08e949ac0292aa70292e7b4284cc2c798c6fc52a1fac5f4912049608d323bf43d20591ecd9e4a10fe70b0ed99475e28bce46391b61f650c952daf0455ddafa9350d76602d66d40231684978a8c668de6804e1df07dd1bfbe0a2145ec9e5a222772ab443d8973ba5dba53919885ca0a26479182793c56c20a3248925bfa57217ef0fd83b7bbbb810f1268564d2808bcb32bbf8dde1096329087fcd3e4b486fd03d0e66ebff5f3a29426245a3fe2cc26a2a116375e67b3916bd1183914a5402b90b913c2cc1de835a5d3994061bc228290319254d258a614aa48051da15c14b14d2a793ec9986d3c821cb237860193cf0e74b0f249c1e33ef20be47a989188bd048311e89f6556c90432a0162962195d82105a452cf2d9346ae0fbab2a412be4753469900bebf87c607ea76097e7bda78debf7b9741e8fd17d404bcd3472bf13c3bf476b984d35ff8bc5b9a8c01649505991f4a2c0df0da206249559932f7ca29d3973db5077b524654e5f47f7f18f01dd488ca681a536679272cd9fc3c2c4d2d812b784ee0b45ea6b3875a1204769b3bc3f3d523404bf88e20fe423eeeaa0e4582cffb06a3076a462197a2bc56804903c9250a79a2ca8950652c4f1c790e3fff00e54ea7f5');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
