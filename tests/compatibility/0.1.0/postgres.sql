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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -2795979648499493664, 377, 179, 1798948717760, 740, '1798948717172195/base/16384/', '7726425896317496070/00000001/16384', 927410600592092182, 927410600334826540, 2, 20056, 0, 401228215043423792, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -7740290670538724914, 21515, 4097, 1798948721997, 1098, '1798948717172195/base/16384/', '7726425896317496070/00000001/16384', 927410601679192344, 0, 0, 0, 120, 804979311845297679, 5, 14754);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -2739399400994728802, 78, 20, 1798948717601, '\x970093000100cf0cded30701e39c2c009196a177cf2e9ee576ab52cdcb0101ce0015c97b9291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -5841834936837511836, 97, 56, 1798948717637, '\x970193000100000090cf0cded30711392c1600', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 2581973600028110578, 178, 109, 1798948717690, '\x970093000100d3aeeda21389556564ce148f51439196a177cf27c768e8c32065510101ce0015c9d49291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -7015746325330150822, 219, 112, 1798948717693, '\x970093000100cf23d5034f311caef2ce28cac46e9196a177cf27c768e8c32065510303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 4685255418594929100, 336, 168, 1798948717749, '\x970093000100d39ea30fe35c71ba5ace28cac46e9196a177cf3605eb65049937900101ce0015ca0f929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -2795979648499493664, 377, 179, 1798948717760, '\x970093000100cf41055efacb5329ccce9e2c857e9196a177cf3605eb65049937900303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 3208505474918964619, 71, 9, 1798948717909, '\x970093000100cf0cded30752050118009196a177cf15034b3baa3de26f0101ce0015cab09291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -4559887563638615194, 146, 16, 1798948717916, '\x970093000100cf2c86e6bae470dd8bcecba453189196a177cf15034b3baa3de26f0303ce0015cab5919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, 3815782669593295372, 218, 21, 1798948717921, '\x970093000100d3c0b8066b91995366ce4cf0febf9196a177cf15034b3baa3de26f0404ce0015cabc919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -1994205867903679046, 279, 25, 1798948717925, '\x970093000100cf34f4621f01333a0ccef65a1d149196a177cf15034b3baa3de26f0505ce0015cac0919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -1507970220096782102, 407, 28, 1798948717928, '\x970093000100d3e4532854329a05bacebc3a74ed9196a177cf15034b3baa3de26f0606ce0015cac391950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -2521984874594532476, 488, 33, 1798948717933, '\x970093000100d3eb129d130b4380eace02bdc2489196a177cf15034b3baa3de26f0707ce0015cac8919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 9041421885805938196, 538, 37, 1798948717937, '\x970093000100d3dd001c1e5ce28384cee62a20999196a177cf15034b3baa3de26f0808ce0015cacc91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -7593555223100281193, 694, 41, 1798948717941, '\x970093000100cf7d79954d37e7c614cee62a20999196a177cf15034b3baa3de26f0909ce0015cad1919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383731372e3934303732372c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 2017847451785212883, 969, 45, 1798948717945, '\x970093000100d3969e45c1c8cbae97ced6e3b3ea9196a177cf15034b3baa3de26f0a0ace0015cad591950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cded3075205011ac0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383731372e3934303732372c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cded3075205011a00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -3604833999038162167, 1131, 52, 1798948717952, '\x970093000100cf1c00d590fe95b3d3ce338851bc9196a177cf15034b3baa3de26f0b0bce0015cad8919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383731372e393438353834382c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 3055975790203262768, 1320, 62, 1798948717962, '\x970093000100d3cdf90e93bd145b09ce21dce3209196a177cf15034b3baa3de26f0c0cce0015cae591950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -6451339301998462265, 1503, 80, 1798948717980, '\x970093000100cf2a6901ca39425730ce55992b679196a177cf15034b3baa3de26f0d0dce0015caf591950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 1741055261550378358, 1699, 93, 1798948717993, '\x970093000100d3a6783d15e2dd7ac7cef307813b9196a177cf15034b3baa3de26f0e0ece0015cb0491950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -6414816085745366732, 1842, 143, 1798948718043, '\x970093000100cf182978892f08fd76ceadd96c4c9196a177cf2f7eaead8c28a0d90101ce0015cb369291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f666232643332663732623339313865312fc40e22636c69656e743a32333234392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 466319701520388126, 2565, 158, 1798948718058, '\x970093000100d3a6f9fec1d5af8934ce8b86b31b9196a177cf2f7eaead8c28a0d90303ce0015cb4491950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731382e303536373231372c2273747265616b5f7374617274223a313739383934383731382e303536373231377d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 1607446772273550064, 3015, 273, 1798948718173, '\x970093000100cf0678b34c40e3901ece7c946bd29196a177cf15034b3baa3de26f0f0fce0015cbb891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731382e303536373231372c2273747265616b5f7374617274223a313739383934383731382e303536373231372c2272756e73223a5b7b227363686564756c6564223a313739383934383731382e302c2274726967676572223a226d616e75616c2d6632343236306265227d5d2c226c6173745f74726967676572223a226d616e75616c2d6632343236306265227d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -818395451022808450, 3169, 280, 1798948718180, '\x970093000100cf164ecc52a0b692f0ce8dde85289196a177cf2f7eaead8c28a0d90404ce0015cbbe919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383731382e313738373033382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -4852328230381291679, 3792, 296, 1798948718196, '\x970093000100d3f4a479ac5ffd6a7ecec5729bfd9196a177cf2f7eaead8c28a0d90505ce0015cbcf91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731382e303536373231372c2273747265616b5f7374617274223a313739383934383731382e303536373231372c2272756e73223a5b7b227363686564756c6564223a313739383934383731382e302c2274726967676572223a226d616e75616c2d6632343236306265222c2273746172746564223a313739383934383731382e313935353339322c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353637343431353730323033322c22776f726b6572223a22636c69656e743a3233323439222c2273746172746564223a313739383934383731382e313935353339327d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6632343236306265222c226f776e6572223a2266623264333266373262333931386531222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -2726157524631541277, 4558, 310, 1798948718210, '\x970093000100d3bca9112ee685f761cea117b5929196a177cf2f7eaead8c28a0d90606ce0015cbdd91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30335430333a35383a33385a2f6d616e75616c2d6632343236306265222c227363686564756c6564223a22323032372d30312d30335430333a35383a33385a222c2273746172746564223a22323032372d30312d30335430333a35383a33382e3139353533395a222c22656e646564223a22323032372d30312d30335430333a35383a33382e3230353839375a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3233323439222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731382e303536373231372c2273747265616b5f7374617274223a313739383934383731382e303536373231372c226c6173745f74726967676572223a226d616e75616c2d6632343236306265222c227265636f72646564223a312c226c6173745f73756363657373223a313739383934383731382e302c226f776e6572223a2266623264333266373262333931386531222c226c6173745f656e646564223a313739383934383731382e323035383936397d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 2731197291220302298, 4613, 324, 1798948718224, '\x970093000100d3da2abe2cd69429e3cebbd0260d9196a177cf2f7eaead8c28a0d90707ce0015cbe8919327cf0cded3075205011ec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 5263018298931257866, 4668, 422, 1798948718322, '\x970093000100cf25e7297742b1f9dace544fa6ba9196a177cf2f7eaead8c28a0d90808ce0015cc4d919327cf0cded3075205011dc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -4249124521834174457, 4709, 432, 1798948718332, '\x970093000100cf4909ff421a2da20ace37977fe69196a177cf2f7eaead8c28a0d90909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 589631876930661566, 5212, 446, 1798948718346, '\x970093000100d3c50813c29dac2807ce37977fe69196a177cf15034b3baa3de26f1010ce0015cc6591950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731382e303536373231372c2273747265616b5f7374617274223a313739383934383731382e303536373231372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6632343236306265222c227265636f72646564223a312c226c6173745f73756363657373223a313739383934383731382e302c226f776e6572223a2266623264333266373262333931386531222c226c6173745f656e646564223a313739383934383731382e323035383936397d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -5725348292786065425, 5270, 460, 1798948718360, '\x970093000100cf082ecb116cb2ecbece6c97fb329196a177cf15034b3baa3de26f1111ce0015cc70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -4665999177921505358, 5328, 472, 1798948718372, '\x970093000100d3b08b7a0fd918efefce6c97fb329196a177cf15034b3baa3de26f1212ce0015cc7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -5221653486148868412, 5386, 479, 1798948718379, '\x970093000100d3bf3f0a781db957b2ce6c97fb329196a177cf15034b3baa3de26f1313ce0015cc87919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -3900972794681912783, 5444, 493, 1798948718393, '\x970093000100d3b788f5d1e1eaa6c4ce6c97fb329196a177cf15034b3baa3de26f1414ce0015cc95919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 7420894416448402576, 5502, 508, 1798948718408, '\x970093000100d3c9dcf5e956859231ce6c97fb329196a177cf15034b3baa3de26f1515ce0015cca0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 4404069928979784950, 5560, 514, 1798948718414, '\x970093000100cf66fc502778163490ce6c97fb329196a177cf15034b3baa3de26f1616ce0015cca9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 6658399854585935741, 5618, 524, 1798948718424, '\x970093000100cf3d1e664442d1e4f6ce6c97fb329196a177cf15034b3baa3de26f1717ce0015ccb0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 8901476522025644235, 5676, 529, 1798948718429, '\x970093000100cf5c676363d91b777dce6c97fb329196a177cf15034b3baa3de26f1818ce0015ccb8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 5357611278777327583, 5734, 540, 1798948718440, '\x970093000100cf7b8865bc17d170cbce6c97fb329196a177cf15034b3baa3de26f1919ce0015ccc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -5920642181217877895, 5792, 560, 1798948718460, '\x970093000100cf4a5a0f127c261fdfce6c97fb329196a177cf15034b3baa3de26f1a1ace0015cccc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 6938817268753260698, 5850, 566, 1798948718466, '\x970093000100d3add5a74e1a508079ce6c97fb329196a177cf15034b3baa3de26f1b1bce0015ccde919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 1769307783614833732, 5908, 576, 1798948718476, '\x970093000100cf604ba18ae162609ace6c97fb329196a177cf15034b3baa3de26f1c1cce0015cce6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 6455191262408599545, 5966, 585, 1798948718485, '\x970093000100cf188dd80e14b22444ce6c97fb329196a177cf15034b3baa3de26f1d1dce0015ccf1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 8419156973087887795, 6024, 589, 1798948718489, '\x970093000100cf599572408911e7f9ce6c97fb329196a177cf15034b3baa3de26f1e1ece0015ccf5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 2179204712511152524, 6082, 597, 1798948718497, '\x970093000100cf74d6daa9112811b3ce6c97fb329196a177cf15034b3baa3de26f1f1fce0015ccfd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 3941798946295338418, 6140, 603, 1798948718503, '\x970093000100cf1e3e1723de15a18cce6c97fb329196a177cf15034b3baa3de26f2020ce0015cd02919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 3669155744497702965, 6198, 609, 1798948718509, '\x970093000100cf36b41541d1f155b2ce6c97fb329196a177cf15034b3baa3de26f2121ce0015cd08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -2405999775693282103, 6256, 616, 1798948718516, '\x970093000100cf32eb75b5a85e9835ce6c97fb329196a177cf15034b3baa3de26f2222ce0015cd0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -7690973445036369492, 6314, 621, 1798948718521, '\x970093000100d3de9c2bf39821e4c9ce6c97fb329196a177cf15034b3baa3de26f2323ce0015cd14919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 7619187219820585757, 6372, 625, 1798948718525, '\x970093000100d395442c6677a519acce6c97fb329196a177cf15034b3baa3de26f2424ce0015cd18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 7756486056145450753, 6430, 629, 1798948718529, '\x970093000100cf69bcca68829a231dce6c97fb329196a177cf15034b3baa3de26f2525ce0015cd1c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -830203961878530449, 6488, 636, 1798948718536, '\x970093000100cf6ba492f8f1d1f701ce6c97fb329196a177cf15034b3baa3de26f2626ce0015cd21919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -3296517873306876501, 6546, 641, 1798948718541, '\x970093000100d3f47a85e5311bb66fce6c97fb329196a177cf15034b3baa3de26f2727ce0015cd28919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -2127629190168450374, 6604, 646, 1798948718546, '\x970093000100d3d2406a75bdd145abce6c97fb329196a177cf15034b3baa3de26f2828ce0015cd2d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 4135202426333215615, 6662, 653, 1798948718553, '\x970093000100d3e27924863241eabace6c97fb329196a177cf15034b3baa3de26f2929ce0015cd35919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 1431249929401927966, 6720, 660, 1798948718560, '\x970093000100cf396330b28fecbb7fce6c97fb329196a177cf15034b3baa3de26f2a2ace0015cd38919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, -8303293153680375294, 6778, 664, 1798948718564, '\x970093000100cf13dcd23a4ace091ece6c97fb329196a177cf15034b3baa3de26f2b2bce0015cd3e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -4841048906775145994, 6836, 672, 1798948718572, '\x970093000100d38cc4c6de94f2c202ce6c97fb329196a177cf15034b3baa3de26f2c2cce0015cd45919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 6768621795076198496, 6894, 677, 1798948718577, '\x970093000100d3bcd123ab135fd1f6ce6c97fb329196a177cf15034b3baa3de26f2d2dce0015cd4d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -2835037614361416132, 6952, 685, 1798948718585, '\x970093000100cf5deef9a9327bd060ce6c97fb329196a177cf15034b3baa3de26f2e2ece0015cd55919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 6299381085841126772, 7010, 689, 1798948718589, '\x970093000100d3d8a7ec4f771dee3cce6c97fb329196a177cf15034b3baa3de26f2f2fce0015cd58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 7487431823547471683, 7068, 693, 1798948718593, '\x970093000100cf576be5b8d65ff574ce6c97fb329196a177cf15034b3baa3de26f3030ce0015cd5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -5272061026030226222, 7126, 697, 1798948718597, '\x970093000100cf67e8b392ca809743ce6c97fb329196a177cf15034b3baa3de26f3131ce0015cd60919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -3826605947731053476, 7184, 703, 1798948718603, '\x970093000100d3b6d5e06ded4974d2ce6c97fb329196a177cf15034b3baa3de26f3232ce0015cd66919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -4261332062809703812, 7242, 709, 1798948718609, '\x970093000100d3cae52a2a2e17f45cce6c97fb329196a177cf15034b3baa3de26f3333ce0015cd6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -5416863308869076569, 7300, 713, 1798948718613, '\x970093000100d3c4dcb510fe3eba7cce6c97fb329196a177cf15034b3baa3de26f3434ce0015cd70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -9205025416186142157, 7358, 720, 1798948718620, '\x970093000100d3b4d36f853602f9a7ce6c97fb329196a177cf15034b3baa3de26f3535ce0015cd74919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -6893390677884999835, 7416, 730, 1798948718630, '\x970093000100d380412e277fc86233ce6c97fb329196a177cf15034b3baa3de26f3636ce0015cd81919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 1885624218142429455, 7474, 737, 1798948718637, '\x970093000100d3a055c1b382ace765ce6c97fb329196a177cf15034b3baa3de26f3737ce0015cd88919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -8832700054966754887, 7532, 739, 1798948718639, '\x970093000100cf1a2b153c6640d10fce6c97fb329196a177cf15034b3baa3de26f3838ce0015cd8b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -1250871700569415167, 7590, 745, 1798948718645, '\x970093000100d3856bf219002221b9ce6c97fb329196a177cf15034b3baa3de26f3939ce0015cd91919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -964611633514888171, 7648, 748, 1798948718648, '\x970093000100d3eea402d0d3f8a201ce6c97fb329196a177cf15034b3baa3de26f3a3ace0015cd94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 8881190109666151082, 7706, 756, 1798948718656, '\x970093000100d3f29d02d47e22c415ce6c97fb329196a177cf15034b3baa3de26f3b3bce0015cd9b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 4622375839090917156, 7764, 760, 1798948718660, '\x970093000100cf7b405359a55d0aaace6c97fb329196a177cf15034b3baa3de26f3c3cce0015cd9e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -2517135648705210434, 7822, 770, 1798948718670, '\x970093000100cf4025fa55d35cbf24ce6c97fb329196a177cf15034b3baa3de26f3d3dce0015cda9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -5366706931832031557, 7880, 773, 1798948718673, '\x970093000100d3dd115676bf7417bece6c97fb329196a177cf15034b3baa3de26f3e3ece0015cdad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -8654314931334888548, 7938, 784, 1798948718684, '\x970093000100d3b585a07ac28676bbce6c97fb329196a177cf15034b3baa3de26f3f3fce0015cdb3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -883339388944711093, 7996, 789, 1798948718689, '\x970093000100d387e5b26c276cc39cce6c97fb329196a177cf15034b3baa3de26f4040ce0015cdbd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -120950359845525243, 8054, 793, 1798948718693, '\x970093000100d3f3bdbf8181d7024bce6c97fb329196a177cf15034b3baa3de26f4141ce0015cdc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -6245963690201466435, 8112, 797, 1798948718697, '\x970093000100d3fe524c49ddf3a905ce6c97fb329196a177cf15034b3baa3de26f4242ce0015cdc4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 3958527198622526730, 8186, 1808, 1798948719708, '\x970093000100d3a951e11dc58db9bdce6c97fb329196a177cf15034b3baa3de26f4343ce0015d1b4919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -8172598912739588074, 8262, 1814, 1798948719714, '\x970093000100cf36ef8383939e2d0aceff52de6b9196a177cf15034b3baa3de26f4444ce0015d1bc919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 2970813896320884880, 8335, 1821, 1798948719721, '\x970093000100d38e951896d269c816ceaf95145a9196a177cf15034b3baa3de26f4545ce0015d1c4919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 6020205958980170233, 8397, 1829, 1798948719729, '\x970093000100cf293a737fa8002090ceea1229b89196a177cf15034b3baa3de26f4646ce0015d1cc919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 2877084588333004719, 8528, 1836, 1798948719736, '\x970093000100cf538c116c5bb3f1f9ceb92bf3ad9196a177cf15034b3baa3de26f4747ce0015d1d091950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 1871151063394605698, 8610, 1841, 1798948719741, '\x970093000100cf27ed75308c56f7afce0f7674779196a177cf15034b3baa3de26f4848ce0015d1d8919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -8968506479294875591, 8660, 1845, 1798948719745, '\x970093000100cf19f7a9fa76bada82ce8c8277489196a177cf15034b3baa3de26f4949ce0015d1dc91940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -8442565126924991933, 14290, 2356, 1798948720256, '\x970093000100d3b67e583f8a77c26cce92d1fd999196a177cf15034b3baa3de26f6161ce0015d3d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -8962250429000503600, 8817, 1852, 1798948719752, '\x970093000100d3838976dfcfd6f839ce8c8277489196a177cf15034b3baa3de26f4a4ace0015d1e0919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383731392e3734383636352c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -5457107137081641729, 9094, 1858, 1798948719758, '\x970093000100d3839fb0b807552ed0ce8a15b6289196a177cf15034b3baa3de26f4b4bce0015d1e891950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cded30752050120c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4667b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383731392e3734383636352c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cded3075205012000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 1809472137315694578, 9256, 1864, 1798948719764, '\x970093000100d3b44475f8c8fff4ffce2e41cdc39196a177cf15034b3baa3de26f4c4cce0015d1ef919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383731392e3736333532392c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 5520389241580526653, 9446, 1870, 1798948719770, '\x970093000100cf191c895267ab37f2ceb646305e9196a177cf15034b3baa3de26f4d4dce0015d1f491950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -3393099487942431366, 9631, 1878, 1798948719778, '\x970093000100cf4c9c5cc4564b9c3dce3678196f9196a177cf15034b3baa3de26f4e4ece0015d1fc91950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 7191058244265902898, 9829, 1884, 1798948719784, '\x970093000100d3d0e949fe3da1ad7ace61ce9f029196a177cf15034b3baa3de26f4f4fce0015d20391950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 8762626299497612241, 9973, 1896, 1798948719796, '\x970093000100cf63cbc55f909d0332ce78598c8f9196a177cf2f465e7230590d470101ce0015d20e9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f616562373363656261623334633762322fc40e22636c69656e743a32333234392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 8450121508376785220, 10702, 1912, 1798948719812, '\x970093000100cf799b1a31690d03d1ceef26a8fa9196a177cf2f465e7230590d470303ce0015d21e91950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731392e383130353739332c2273747265616b5f7374617274223a313739383934383731392e383130353739337d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -3734033275609148852, 11155, 2029, 1798948719929, '\x970093000100cf7544dcbdbfafb144ce13f13df09196a177cf15034b3baa3de26f5050ce0015d29491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731392e383130353739332c2273747265616b5f7374617274223a313739383934383731392e383130353739332c2272756e73223a5b7b227363686564756c6564223a313739383934383731392e302c2274726967676572223a226d616e75616c2d3466313234616137227d5d2c226c6173745f74726967676572223a226d616e75616c2d3466313234616137227d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 7180246999431161392, 11310, 2036, 1798948719936, '\x970093000100d3cc2e0c8503d4124cce2fdfe1079196a177cf2f465e7230590d470404ce0015d29b919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383731392e393333333831332c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -1485395724861698572, 11934, 2056, 1798948719956, '\x970093000100cf63a55c9a78a8a630ce76468e889196a177cf2f465e7230590d470505ce0015d2ad91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e27b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731392e383130353739332c2273747265616b5f7374617274223a313739383934383731392e383130353739332c2272756e73223a5b7b227363686564756c6564223a313739383934383731392e302c2274726967676572223a226d616e75616c2d3466313234616137222c2273746172746564223a313739383934383731392e3935333430352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353637343431353730323035332c22776f726b6572223a22636c69656e743a3233323439222c2273746172746564223a313739383934383731392e3935333430357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3466313234616137222c226f776e6572223a2261656237336365626162333463376232222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 4375298337510535541, 12705, 2066, 1798948719966, '\x970093000100d3eb62d0754cbc0df4ce5199b5a39196a177cf2f465e7230590d470606ce0015d2b891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30335430333a35383a33395a2f6d616e75616c2d3466313234616137222c227363686564756c6564223a22323032372d30312d30335430333a35383a33395a222c2273746172746564223a22323032372d30312d30335430333a35383a33392e3935333430355a222c22656e646564223a22323032372d30312d30335430333a35383a33392e3936313034315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3233323439222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731392e383130353739332c2273747265616b5f7374617274223a313739383934383731392e383130353739332c226c6173745f74726967676572223a226d616e75616c2d3466313234616137222c227265636f72646564223a312c226c6173745f73756363657373223a313739383934383731392e302c226f776e6572223a2261656237336365626162333463376232222c226c6173745f656e646564223a313739383934383731392e393631303431327d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 6126563664964617985, 12760, 2081, 1798948719981, '\x970093000100cf3cb82ea819ac3175ce51e142499196a177cf2f465e7230590d470707ce0015d2c8919327cf0cded30752050124c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 7967873262782317576, 12815, 2171, 1798948720071, '\x970093000100cf5505ed3180080701ce1f1573f29196a177cf2f465e7230590d470808ce0015d321919327cf0cded30752050123c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 4776028234431585284, 12856, 2175, 1798948720075, '\x970093000100cf6e93928453790408ce59ac19629196a177cf2f465e7230590d470909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -5965522914254665722, 13362, 2194, 1798948720094, '\x970093000100cf4247dc5fee87dc04ce59ac19629196a177cf15034b3baa3de26f5151ce0015d33891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383731392e383130353739332c2273747265616b5f7374617274223a313739383934383731392e383130353739332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3466313234616137222c227265636f72646564223a312c226c6173745f73756363657373223a313739383934383731392e302c226f776e6572223a2261656237336365626162333463376232222c226c6173745f656e646564223a313739383934383731392e393631303431327d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -1559567479552969475, 13420, 2205, 1798948720105, '\x970093000100d3ad3634842465c806ce92d1fd999196a177cf15034b3baa3de26f5252ce0015d344919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -9036532201199792129, 13478, 2207, 1798948720107, '\x970093000100d3ea5b4da3e9fe74fdce92d1fd999196a177cf15034b3baa3de26f5353ce0015d346919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 7729677105028960974, 13536, 2224, 1798948720124, '\x970093000100d38297c9d7321b8fffce92d1fd999196a177cf15034b3baa3de26f5454ce0015d354919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -6367355616788709064, 13594, 2226, 1798948720126, '\x970093000100cf6b45545f99b892cece92d1fd999196a177cf15034b3baa3de26f5555ce0015d359919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -1060285569366873690, 13652, 2244, 1798948720144, '\x970093000100d3a7a29bcd5eb88138ce92d1fd999196a177cf15034b3baa3de26f5656ce0015d368919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -9099467870831420256, 13710, 2246, 1798948720146, '\x970093000100d3f1491be46d6a29a6ce92d1fd999196a177cf15034b3baa3de26f5757ce0015d36d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -5759682464863738711, 13768, 2260, 1798948720160, '\x970093000100d381b8322eba035ca0ce92d1fd999196a177cf15034b3baa3de26f5858ce0015d378919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 2441552821021884601, 13826, 2273, 1798948720173, '\x970093000100d3b0117f5076c024a9ce92d1fd999196a177cf15034b3baa3de26f5959ce0015d388919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 6783749105029000057, 13884, 2277, 1798948720177, '\x970093000100cf21e2235ad55cc0b9ce92d1fd999196a177cf15034b3baa3de26f5a5ace0015d38c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -8067930004050896060, 13942, 2293, 1798948720193, '\x970093000100cf5e24b7de82a0ab79ce92d1fd999196a177cf15034b3baa3de26f5b5bce0015d39c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -3447325332879115387, 14000, 2303, 1798948720203, '\x970093000100d39008f46833d49b44ce92d1fd999196a177cf15034b3baa3de26f5c5cce0015d3a6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -890297103064002230, 14058, 2308, 1798948720208, '\x970093000100d3d028a3dfdc88fb85ce92d1fd999196a177cf15034b3baa3de26f5d5dce0015d3ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 3753625695092448001, 14116, 2319, 1798948720219, '\x970093000100d3f3a50780734f914ace92d1fd999196a177cf15034b3baa3de26f5e5ece0015d3b6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 3165208167395886417, 14174, 2336, 1798948720236, '\x970093000100cf34178eae9fc39b01ce92d1fd999196a177cf15034b3baa3de26f5f5fce0015d3c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -5296699081811836308, 14232, 2341, 1798948720241, '\x970093000100cf2bed140ee9cc0551ce92d1fd999196a177cf15034b3baa3de26f6060ce0015d3cc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -4054556431123977785, 14348, 2368, 1798948720268, '\x970093000100d38ad5fbbf68890243ce92d1fd999196a177cf15034b3baa3de26f6262ce0015d3e0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 2116308992528937287, 14406, 2380, 1798948720280, '\x970093000100d3c7bb5268691469c7ce92d1fd999196a177cf15034b3baa3de26f6363ce0015d3ec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 1557534683274023810, 14464, 2383, 1798948720283, '\x970093000100cf1d5ea3d0e6a6f147ce92d1fd999196a177cf15034b3baa3de26f6464ce0015d3f6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -3203589781842364574, 14522, 2397, 1798948720297, '\x970093000100cf159d798ad1e61382ce92d1fd999196a177cf15034b3baa3de26f6565ce0015d404919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 5859009023220911307, 14580, 2412, 1798948720312, '\x970093000100d3d38a90111736f762ce92d1fd999196a177cf15034b3baa3de26f6666ce0015d40b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 8054241423183671469, 14638, 2415, 1798948720315, '\x970093000100cf514f61aa0ce40ccbce92d1fd999196a177cf15034b3baa3de26f6767ce0015d416919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 7333212935554333172, 14696, 2432, 1798948720332, '\x970093000100cf6fc669e6b41970adce92d1fd999196a177cf15034b3baa3de26f6868ce0015d427919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 1902263565229689237, 14754, 2444, 1798948720344, '\x970093000100cf65c4ce4fd603f9f4ce92d1fd999196a177cf15034b3baa3de26f6969ce0015d430919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -4326132922772650516, 14812, 2456, 1798948720356, '\x970093000100cf1a6632a24aaf0995ce92d1fd999196a177cf15034b3baa3de26f6a6ace0015d43c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -4710100903232963528, 14870, 2464, 1798948720364, '\x970093000100d3c3f67d070f0385ecce92d1fd999196a177cf15034b3baa3de26f6b6bce0015d442919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -5025399469101070962, 14928, 2474, 1798948720374, '\x970093000100d3bea25c2f068d7c38ce92d1fd999196a177cf15034b3baa3de26f6c6cce0015d450919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 8455312844222330188, 14986, 2484, 1798948720384, '\x970093000100d3ba4231cefdcb458ece92d1fd999196a177cf15034b3baa3de26f6d6dce0015d453919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -5540902999813069226, 15044, 2502, 1798948720402, '\x970093000100cf75574e3bd0ab754cce92d1fd999196a177cf15034b3baa3de26f6e6ece0015d464919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -6481327480219710713, 15102, 2520, 1798948720420, '\x970093000100d3b31ac214213ee656ce92d1fd999196a177cf15034b3baa3de26f6f6fce0015d472919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -4397107905641067655, 15160, 2525, 1798948720425, '\x970093000100d3a60db2ff0c86cb07ce92d1fd999196a177cf15034b3baa3de26f7070ce0015d484919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -3453513383135442919, 15218, 2536, 1798948720436, '\x970093000100d3c2fa55a81d33cb79ce92d1fd999196a177cf15034b3baa3de26f7171ce0015d48c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -6215340504778241897, 15276, 2548, 1798948720448, '\x970093000100d3d012a7e023278819ce92d1fd999196a177cf15034b3baa3de26f7272ce0015d498919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 4023586842705628306, 15334, 2550, 1798948720450, '\x970093000100d3a9beacbdbe988897ce92d1fd999196a177cf15034b3baa3de26f7373ce0015d49d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 8105042032373864167, 15392, 2565, 1798948720465, '\x970093000100cf37d6a6ea62678c92ce92d1fd999196a177cf15034b3baa3de26f7474ce0015d4ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -3975742186884528720, 15450, 2567, 1798948720467, '\x970093000100cf707ae4c93d4116e7ce92d1fd999196a177cf15034b3baa3de26f7575ce0015d4ae919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -853167214312358449, 15508, 2577, 1798948720477, '\x970093000100d3c8d3538ba03685b0ce92d1fd999196a177cf15034b3baa3de26f7676ce0015d4b8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 8053355712799173621, 15566, 2589, 1798948720489, '\x970093000100d3f428f0f058e6fdcfce92d1fd999196a177cf15034b3baa3de26f7777ce0015d4c4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -2370805180868807302, 15624, 2602, 1798948720502, '\x970093000100cf6fc3445a2f41ebf5ce92d1fd999196a177cf15034b3baa3de26f7878ce0015d4d0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -2109102462458032100, 15682, 2609, 1798948720509, '\x970093000100d3df19353fc2a8b57ace92d1fd999196a177cf15034b3baa3de26f7979ce0015d4d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 6918598849744514295, 15740, 2624, 1798948720524, '\x970093000100d3e2baf67c2249901cce92d1fd999196a177cf15034b3baa3de26f7a7ace0015d4e4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 6096042492965445958, 15798, 2629, 1798948720529, '\x970093000100cf6003ccff5e72acf7ce92d1fd999196a177cf15034b3baa3de26f7b7bce0015d4ec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -5805665506881675212, 15856, 2640, 1798948720540, '\x970093000100cf54997e5960e46146ce92d1fd999196a177cf15034b3baa3de26f7c7cce0015d4ef919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 7882135541430203828, 15914, 2645, 1798948720545, '\x970093000100d3af6e21fb31946034ce92d1fd999196a177cf15034b3baa3de26f7d7dce0015d4fc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 1162312792991670130, 15972, 2656, 1798948720556, '\x970093000100cf6d62f8837a6db5b4ce92d1fd999196a177cf15034b3baa3de26f7e7ece0015d504919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 7450849676712605978, 16030, 2659, 1798948720559, '\x970093000100cf10215d53b8291f72ce92d1fd999196a177cf15034b3baa3de26f7f7fce0015d50a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 2180364004268371589, 16090, 2668, 1798948720568, '\x970093000100cf6766bc4dff49f91ace92d1fd999196a177cf15034b3baa3de26fcc80cc80ce0015d511919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -4842349156932043493, 16150, 2680, 1798948720580, '\x970093000100cf1e4235828376ee85ce92d1fd999196a177cf15034b3baa3de26fcc81cc81ce0015d51c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 4347306444562881559, 16210, 2688, 1798948720588, '\x970093000100d3bccc8518fea73d1bce92d1fd999196a177cf15034b3baa3de26fcc82cc82ce0015d524919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -2178976529243658637, 16270, 2690, 1798948720590, '\x970093000100cf3c54bc2da5efdc17ce92d1fd999196a177cf15034b3baa3de26fcc83cc83ce0015d529919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -160711529222551031, 16345, 3705, 1798948721605, '\x970093000100d3e1c2b8643084a673ce92d1fd999196a177cf15034b3baa3de26fcc84cc84ce0015d920919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -7829081856380811051, 16422, 3709, 1798948721609, '\x970093000100d3fdc509b735614a09ce89b55a049196a177cf15034b3baa3de26fcc85cc85ce0015d924919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 8386653965351695224, 16496, 3717, 1798948721617, '\x970093000100d39359838828f748d5ce1f5765209196a177cf15034b3baa3de26fcc86cc86ce0015d92b919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -1223045044362978582, 16559, 3721, 1798948721621, '\x970093000100cf74636158dae8b378ce0fd4e95e9196a177cf15034b3baa3de26fcc87cc87ce0015d930919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 604943442334490894, 16689, 3729, 1798948721629, '\x970093000100d3ef06df031a715aeacef9bff8349196a177cf15034b3baa3de26fcc88cc88ce0015d93791950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 2405290543847589303, 16772, 3735, 1798948721635, '\x970093000100cf086530db0d8ca10eced994c25f9196a177cf15034b3baa3de26fcc89cc89ce0015d93e919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -1090422418512992679, 16824, 3744, 1798948721644, '\x970093000100cf21614f017fa445b7cefe49204d9196a177cf15034b3baa3de26fcc8acc8ace0015d94691940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -4069870028223674444, 16983, 3748, 1798948721648, '\x970093000100d3f0de0a9671692659cefe49204d9196a177cf15034b3baa3de26fcc8bcc8bce0015d949919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383732312e363435373030352c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -4551177676781588180, 17261, 3753, 1798948721653, '\x970093000100d3c784eac5bdb807b4ce20c2deb69196a177cf15034b3baa3de26fcc8ccc8cce0015d94f91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cded30752050126c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4677b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383732312e363435373030352c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cded3075205012600c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -2507092853758467171, 17424, 3764, 1798948721664, '\x970093000100d3c0d6f80421bef12cce2b5776279196a177cf15034b3baa3de26fcc8dcc8dce0015d95a919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383732312e3636323931352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 9167164746126337653, 17615, 3772, 1798948721672, '\x970093000100d3dd35045528ce639dced9cb258b9196a177cf15034b3baa3de26fcc8ecc8ece0015d96391950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 7791294172770934935, 17800, 3786, 1798948721686, '\x970093000100cf7f384fc452582675ce85eb73129196a177cf15034b3baa3de26fcc8fcc8fce0015d97091950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 3282845323198423319, 17998, 3796, 1798948721696, '\x970093000100cf6c203cc524952097ce5829379d9196a177cf15034b3baa3de26fcc90cc90ce0015d97991950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -5007033854534909418, 18141, 3821, 1798948721721, '\x970093000100cf2d8f026d9dcb6117ceb6bfffe49196a177cf2a9e2890609a592f0101ce0015d9939291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f363033343337623037303732383566372fc40e22636c69656e743a32333234392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 7203390578901030301, 18864, 3836, 1798948721736, '\x970093000100d3ba83713cda178216ced3e591a79196a177cf2a9e2890609a592f0303ce0015d9a091950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383732312e373332323735372c2273747265616b5f7374617274223a313739383934383732312e373332323735377d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -1726043619752470845, 19316, 3949, 1798948721849, '\x970093000100cf63f79590f9ca959dceb07dfc499196a177cf15034b3baa3de26fcc91cc91ce0015da1491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383732312e373332323735372c2273747265616b5f7374617274223a313739383934383732312e373332323735372c2272756e73223a5b7b227363686564756c6564223a313739383934383732312e302c2274726967676572223a226d616e75616c2d3964363064333730227d5d2c226c6173745f74726967676572223a226d616e75616c2d3964363064333730227d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -5948411489709624404, 19470, 3956, 1798948721856, '\x970093000100d3e80bdc7909d316c3ceb7b85e9a9196a177cf2a9e2890609a592f0404ce0015da19919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32333234392c2273696e6365223a313739383934383732312e383534303430392c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 2683985722870536364, 20093, 3964, 1798948721864, '\x970093000100d3ad72ff44220173accef8e0ef3c9196a177cf2a9e2890609a592f0505ce0015da2291950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383732312e373332323735372c2273747265616b5f7374617274223a313739383934383732312e373332323735372c2272756e73223a5b7b227363686564756c6564223a313739383934383732312e302c2274726967676572223a226d616e75616c2d3964363064333730222c2273746172746564223a313739383934383732312e383632373131372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353637343431353730323037342c22776f726b6572223a22636c69656e743a3233323439222c2273746172746564223a313739383934383732312e383632373131377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3964363064333730222c226f776e6572223a2236303334333762303730373238356637222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -8487725954635390275, 20859, 3977, 1798948721877, '\x970093000100cf253f6ecb69eb18acceaac400589196a177cf2a9e2890609a592f0606ce0015da2f91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30335430333a35383a34315a2f6d616e75616c2d3964363064333730222c227363686564756c6564223a22323032372d30312d30335430333a35383a34315a222c2273746172746564223a22323032372d30312d30335430333a35383a34312e3836323731325a222c22656e646564223a22323032372d30312d30335430333a35383a34312e3837333132305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3233323439222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383732312e373332323735372c2273747265616b5f7374617274223a313739383934383732312e373332323735372c226c6173745f74726967676572223a226d616e75616c2d3964363064333730222c227265636f72646564223a312c226c6173745f73756363657373223a313739383934383732312e302c226f776e6572223a2236303334333762303730373238356637222c226c6173745f656e646564223a313739383934383732312e383733313139387d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -4523849630839104444, 20914, 3982, 1798948721882, '\x970093000100d38a358a36d31822bdceaa3194c29196a177cf2a9e2890609a592f0707ce0015da34919327cf0cded3075205012ac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -7370891110228477613, 20969, 4074, 1798948721974, '\x970093000100d3c1380ebaa88d9c44cec7cf3e6a9196a177cf2a9e2890609a592f0808ce0015da90919327cf0cded30752050129c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 4114194174651846724, 21010, 4089, 1798948721989, '\x970093000100d399b5559680bf3953ce6aecaddc9196a177cf2a9e2890609a592f0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -7740290670538724914, 21515, 4097, 1798948721997, '\x970093000100cf39188dcdcd1ad044ce6aecaddc9196a177cf15034b3baa3de26fcc92cc92ce0015daa791950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383934383732312e373332323735372c2273747265616b5f7374617274223a313739383934383732312e373332323735372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3964363064333730222c227265636f72646564223a312c226c6173745f73756363657373223a313739383934383732312e302c226f776e6572223a2236303334333762303730373238356637222c226c6173745f656e646564223a313739383934383732312e383733313139387d0000c2c200c2c2c20090cf0cded307520501180001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 401228215043423792, 0, '\x78019b7c9ee7de6576c6c77374e08c3b0cc20c407084012e02674c06499c63021267853bce313830301c629cd08050380100ddf21dbe');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 401228215043423792, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1650037614994888823, 0, '\x78019b7cb9c1514fbdfe4492f1799e7b97d983581925ee3008db889e65ba702e67fa6fa3230c307139184362b20d0303c33926207156b8f71c830303c321c6090d708512130060351d89');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1650037614994888823, 1, '\x7801014100beff97909090909292cf2f7eaead8c28a0d994cd01b00a80a092cf15034b3baa3de26f94cd02d03581359d02c215cf0cded3075205011800009090c2000000c2a0909006291c6e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1650037614994888823, 2, '\x7801cd54cf6fe344146e2a6597dd56155a89c32e0845231008d2783c4e6a3bd21e562a1212b08b567b2a42d1d81ebbd3381e333fda2d91ff0714c9e2c29f63ce1cb8f32f70e6046fe23ae996ec811bce219a37efc7f7defbbef9f99755739072a9b4135d6ba6ea667fefef7ebfb7b76a0e5b732c726164ddf433c958d1dbdf87ab9b08b628f575ddecb5fe47ad3f7b5d72c98b0c2272aa99bc77aff7dbe11fbfdf7fd9ef3d5e359ffc608404b39349614ae55c0939675239f8cd8fd6cdbb4b54d0054353b4ce8baa870f37893e58351f76892e44a49cb5cbc704c3c1511af2d7bff6e66f2618c01d1aa284a5bce09a8b024d9768ce8b042aa8f89c252667701f4b7b83f0c01bb8f0fb0c4cfa47307c61a42899f32d955c818d6a6dbb57681a0c5144e3b948d3199cdc111ea20b0eb7d21ef108574394b18241d3eb9a2e9430520909be7e1884e3c07783119e9cf8c4f5874869c9e87c063d48bddb83ab59498d62805b4bc38628a74acfb4e459c620295ad0c2d0fc382563728223db9264b190890d80e26b6f65e298290bf71684211257801352a411493c92fa24f24237602ee45887b1a2cdb20d22781284276175f45e1f6841deba934bd831b4af1ccfc7f82420789ca6ae1b4de2baf96b894a2932491750f9ee35543e175b12fc7f76b8106bbe00754c590aa947b15894b0e288e75c5f8fda91037a05da89d90cf815cf9581163d2ff4c2c0755d5c1d1d59997dde0d2d17e0b261b23ddd55855f37e91206a2801a28ce392b349428396c9678641c42395ec42099cd5afd5138c63e0162954c2eb8e52b70e092e6c60a8b7ef912c7a7e2f26b7256c6c573fce222bbfae6f4d95354dd7f67bf13ed9355837743546c41cb7321d95d9c61dd9cfe779cc124188398364049f5e0c146f1efaf9a271d0a698048b7158febe6cf25b26368df0a4b138760e21f63f7187bafb0379d04532f3873fe2d8e4efa36785788dda115a395cf2e87911b4e265e78067e37f2d8e9b5168a6fbdb62f076ca27dfe2073bbcd768de0248c0642d91d25a2b01abed177a7faead123cb9d4fbb91d837cf6c8792504d23aa98c38be3449848d7cdab25d2d7a5cdd8d920ebed0776d005813d1606a865a922f28459ba118c479321cc1818f41da2c500a6fd7d757868517cf41614d044245e3bed5fdd7cb541d05aeed6df58ed739a8b0c8a6eebbb6dfd8451d8835b1d1cf4f67e5a7fff00a5d42347');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1650037614994888823, 3, '\x78019b3e61cab4f33cf72eb307b1324a9e63558b6100118a87171c820b4bc185359185a5e1c226c8c23270613ba0f0041000009b5826f2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1650037614994888823, 4, '\x7801ed56cb6ed340146d9a96401fee03905025aa6a040215371edb496c670bec11ec4028f2639c4ce378c2cc98b644f9874a55c4efb0306b16881d62c38f709d57938836ed824d45b28866e6ccbd33f7dc73269f4f4f7f2e3c384bd742ca85d47c16b184e7becc4c2cf6d23c27412e975b384b5706d03a8b491e8013c3a55eba24188bf3f90cb73ac091565b9e2c037038f64e2411d95819ae1fb729a771fd164c3dfb9030ee4aa245cc6f0aad0f786ce06ca4e1e98f55b826fe762f7dde410d2624aa223fa2249648456d1aa0aa611a25474582c63e4155dd726ca7645bba55744ad8322c4011dea252c05ab750c87d5bfbf5bdf07a39b77396e2bf1f589096db6e304e664feddc81533f196daa7396b48576c4789370318b755700fb688415d295c9794958223d76ac0d7e5601f8f40260e04ad77305d1687c10b0c4936b007e33021f32ef3c260cc667312d8c2bb6814b61a8eb5ed9d742cf084c23b40ccf74749be8b3a70dd621ae7161dc8f7041ca62a1cd065660dbee85dbb25b932b40367ae98f0e8add16f087fa6db307b7017e0312d2984a488daa1dd4a431d08d84df2041121158f779b682f09eb9a7c3771fa6e42798789970d626da2b97530173ae94591f4307d82af25cbfc9c2b096f54311abe890c22acf86b888bb2aaa93984017f773ea9022e182f189beb28bb85cb10c1d1a4b484edc660daec9a12dc79d374674152593d2fea840d3bac8089b56858e37e7d773abf73557b989d552114f62a0e15d674c31d03d59556097d37a9d001da8e5c6891b1d8446c9a8608fa0ee7b1545ae90b54b20cac622d0b133a2234b3776a93e1bdbf3cbbf0de5fffdbffcb3e5cfc4002a20d38ce94eb96c3ac6a40241524339669296ac4940c14e26a952492f5bd8c026e007a60a340fac7ee0f1a0e44b9274afd0012a6247a06e883b6b88109b8a5a83447001c913d255b6f2d793eedd5efae27a2f945dd42ddbc22698d2c413b5b9397ea276ff8dd7dfeba5ca7461d7d7c7391fce35f4fba080b7375301730c041c8af88c07fd2e1fda8d487c9f88ec3119fdf100fbbfb4cffa49483c8872bec9c065dba9385d657b69e1143e7f001072208f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 804979311845297679, 0, '\x78019b7c5e2acd6891d77acea9e779ee5d660f626594b8c3205ca17596b3e7dca48b7f671e618089abc01812932b181818ce310189b3c27de7181c18180e314e68802b9498000095721e9e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 804979311845297679, 1, '\x78019b3e0108264f3aaf5fb76e6d8fc6829b53ce326ee06a580014708b2b3288e4759f7296a31e2c20caec6dbdcaf651fe94b39c3d998d9973990e699de7b977993d889551828161c284430c0c0c87164c9800002d2e2344');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 804979311845297679, 2, '\x7801cd57cf6fe344146e2b7597dd96022bf1ab5dda74caaab0a4c98c7fc476250e882221b1eca2d572a00855637b9cba713c666cb75ba2fc0f2892c53f64ce1cb822fe05b8c205dec4b193a649d54a7b687aa8fc66de7bdf7cf3cd7b33bffcb1f0de205ff17c11274dfb3c6171962f2dfcb7bcbcb830c8570bb3c3039e8a2c5f6e0bc6c2c5a525181a79b06e949c67f942317fad98cf5e46bef0c33678043461e2ce9dc5df56fffcfdeef3e5c5f707f9ee8f2917606eb6054fa3b879c6458789b8892ffe6896bfd94321ed32b48f867151fffefd2ad0c3eb06225e96bf55058a99c34317f5b7b6aa4868906f96904eb81d3787c91e29183e9a710248b35f173b5584e1680dc6501db9ccf3433ff17988f67ba8e343e47d143bc7cc4d0306e38e902308d7d41a81bfc7604a7e02c317a9e0116b7e43851f838d2689e43146fb661dd9d4e970cf3b822fd2c07574e2c3a8909fb881fb75d4662103fa863909a44845cc05cc352cd3d24c83980dacb70c851875142782d1ce11ac4124b367f8f15144d39801ee44a4ac8e021a274789f0db6d0641519786290df63c45535ad8964b1240a070a503241fce8e53c761b1843b01a18ef819e084109eadb8aae2198aad5ac46404620cdd585844193b295837ad96d55f7b7b1904a6ccdd9353500b2c3f6eaa06c62d53c19ae71162eb4e96ffd34391e06d41bb90797a18321ff3b19c6ecf1e76f9502f209d348ab8481a0eef46b0c5b61ff8c979a3a01cd0c7700a1d7604fa723a710a4b54554bb54c4208eeafadc903bb7581b442ec534a0e2a2517c3b787864b52b61a26c1ba61a973a53c31e39a52d63ca268941ad794b2258f602965ca6c4375984d6d55730c5b992765ab61b508d688d2df792ca5accedf954acb3aa39a8a89a73015abbadbcaf27f27b53c3d3cd6f26ddbc55721e69d1d29e64f4ada020e7aafcab2fc9a6e1646967b3d38dd31d439e4043e0b136028f2a14c29aaa25920203f74a0935435ca68581a3614a89211135d5f165f2868a7344865bfa15f3ec7ce013f7da21c464ef8143f3b699f7d7df0d9a7a87ff7b5a5b297ad0f723c1b62ccba343ae6824de3b4b2fce0e6384dddd4a033544095febd7b55fbda18e4f58b28aa633f83290245f2864c590d43335b2d7d02c02ca6d4a7c1778a951e1e700d983a43fd871f544cd506399983711e558465f9e737a30a80b6545d81cd9e606a73b3626a7b90af9728440afd63b2d1e32cffab87a4608acb862c8b4d052bc61e267b587d81d57ddddc57cdc3e6e59e58767ce93ccb05a438ecc1b26bce9ad02096aeabd621cc1b75c599b386fdd190b3c61706d889e2fe04910bdd178287493c4da08f4835bb3c94ad7bd4d6cb66df7ff0409eb28d0b9454da91cb074efe1e7132ae323348b12a5226aaebd5a40c177b152950437555c3fad5a49495f6d591b2bb2b49f9a82445deffd2b1525c9a509bc6ace9877b2e4fed24cb5ff450721e499a4b1b503d796dad954e6077780a9549561a1eb84c562b05e3061c2ddf8502f43da2610d24f8437f7555a2f8700e0ad8599bbf6c16ffb2fcab0a416199ce5f59e5d532e06d483ace4f8afc2ea3204ed25f5991893f9e4a5ca9a25ccac4fabfadb25f5eff4835a5d70d08d8de96381ecdc331c5c0930a43b5d6d10e8c1054e66b5050abc9d4ab85e7c493687d5dda5f1fd92fbe89de7957be894a9ff2515478bc31f2987e156d6c549569ebe7e1ef7f67a44af5');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 804979311845297679, 3, '\x78019b3e61c6b4f33cf72eb307b1324a9e63558b6100118a87171c820b4bc185359185a5e1c226c8c23270613b6461799870b221b2b0025cd8065958112eec812cac0417f6030a4f000100986249d7');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 804979311845297679, 4, '\x7801ed574d73db44188e9b94409338698010d2b40deba469836bedeac3927205ee0c70826132fa5839aa1dadd14ab425e3ff90998c87bfc3419c3930706238c01fe15dc9526c25fe3a7486c9d4396476f7d9f7dd7d3f9e7df4f3c5c55f0bf83259f5fc904792c33a2c0e2bbf9426eef493c590ba954a65e132b997415b2ca08b001c1a2ef59325ce58b0b828702b198e9e75a3d777013818dbaf23cac5b83a587fd5f5433f68bd03539ffe10b3d08aa8d4614e9b4b29e040c66224e1d19fbe3c27fedd7ef2d9393a653c42c7c8e9f83488501d757d171dcb8aac9a75c4fdc0a1e898e8a661aa864ef486a9625dd60145c3333fe2b0d65b5eaefcb6faf7efcb5fddadec5c26f8e603737a66754f5948cba736df83531fe69b5a218bbb5c7ac9c2360d79196bdd03ec7e8ee59115c55721617164b35752f66f05804fc7005d2bb26c8b53c90f9ebb2cb6a355007f9d835f30fbca260c8ab3283ac64d43c6aae711626b8ee4d9b2abc89e2edb8a490c4acaa775d7c0ae3cd6ee8f70419f055c2a1baec2b64763b7895bd31920ebfde48f73145867903f9496cd1edc06f2eb52cf0ffc085ca3e373d4f6034837e2ce2975e30e857527142b08ef297b04fe8e602afa0926be8843d6a5d29756e87398b3a248d43154805147b6e5b499e79d887a68e03a7ae1c36a2886b8817b75d4a201852a4e7d127011879c8543756534b0d6d4650285c5a3905aed13b866086559545e81e855aba2958ef2008df68548d8685710bc313d9ef7fbbf569ab7315a7514c601a4e1bbf322c590eee1a8427643bfd5a2900e746605b1d579eec9aadcc43645bdefeba863f1e86402a4ba7e07d2b193a743b82b582acdc6e6f4f06f42f8ff7d1bfe72f845334017d0d18c1153d314531eee4068a9413b8a968e589b42079ba2a55495683a96b102f88c5421cd19d5671c0f9d3cc1496f860aa823f612ba1bec9609116cfbfce49476e0025118d35ef5fee27cadfb7e3ff97cbe17ca6810ddd0b102a434f4446d6c144fd4a337c3f51ff493ea6860d7d60a9f0fa712fa87d001dfdece0e984220c050d461a19b56f9806e78ec38948bc724171e40ff13eb2c754283cccad526196b86d9347bd5cd2528bc350e9e027720e9b6809746673eca34ddd656aad5066021eab601ba3234fe78a0eab6b7057275b092caba1d80e613a9ae1313eb396220ec1ec05c3d67ccec01cb10372b3be2eccebbe1e1dcd2ce6ce8aad16c6a237db3bb5bd4f0de6542c61c799cb623f4119c7b366d47bcc7803dc83d089503daae88ca88b8db03e4b371c86beaee13407f93a3e1451ab22adea75c6a6ad452154c3c992a58d1dca664515b571c6a5bb6a23aba2d9774852c2330ac8c375ce8bbb2e51aec7b3c7e9fb83a9d05b3df4ffe2c28238bd4ff58e2990d83604d3795b112af40f46a35d157a54f9fa216ae6b3c593b9821a64f8063f55b19b0292acf14e4794dc2a91e9155cbd227a8bc2b486d5fa8bc0779d5a62a6f3421873364e01032f0cfdb0ce43abb08ef4d1acc6c989aa262e0e3ab2fade93a4f83f69a5de7e53e26c8bca133e632af4c8cd7645eed899079f3b4efd3b9751e1c5d511483c07d8774dec141f15eedbf21d67f764de8215438ad4d67f623e801f81a1b7c98df26da1ef7ad385442b348bd94ad26d4da8d520fcaa149b04ae45eed7069e1027eff017bf94c17');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
