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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 8088043028719944305, 377, 174, 1798843946958, 740, '1798843946404662/base/16384/', '7725975914504311324/00000001/16384', 926971160007080797, 926971159753598991, 2, 20054, 0, 1759908893350829576, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -1817570599933545810, 21501, 3929, 1798843950989, 1098, '1798843946404662/base/16384/', '7725975914504311324/00000001/16384', 926971160913053717, 0, 0, 0, 120, 4089209432314579470, 5, 14752);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -604024462956734509, 78, 13, 1798843946797, '\x970093000100cf0cdd435bc625280f009196a177cf2ce7a3c1ee905bb20101ce000e0a4d9291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 6406812818246126775, 97, 54, 1798843946838, '\x970193000100000090cf0cdd435bd540fb5d00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -5568896966985319477, 178, 105, 1798843946889, '\x970093000100cf58e992503dfaccb7ce148f51439196a177cf0475bfae3e93c8df0101ce000e0aac9291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -8880781441551001602, 219, 110, 1798843946894, '\x970093000100d3b2b74db6bc16fbcbce28cac46e9196a177cf0475bfae3e93c8df0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 2766080806840103029, 336, 161, 1798843946945, '\x970093000100d384c12054d07897fece28cac46e9196a177cf2c7b9663e7df9a6b0101ce000e0ae3929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 8088043028719944305, 377, 174, 1798843946958, '\x970093000100cf266317d6a7baf075ce9e2c857e9196a177cf2c7b9663e7df9a6b0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -7078422683050542070, 71, 9, 1798843947069, '\x970093000100cf0cdd435c0b410815009196a177cf0f4e44fb935201c10101ce000e0b5f9291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 1608056525003618877, 146, 22, 1798843947082, '\x970093000100d39dc46412a6b47c0acecba453189196a177cf0f4e44fb935201c10303ce000e0b6d919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -4959095028385856398, 218, 25, 1798843947085, '\x970093000100cf1650f6e3bf96fa3dce4cf0febf9196a177cf0f4e44fb935201c10404ce000e0b70919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -1681473881989103166, 279, 30, 1798843947090, '\x970093000100d3bb2dc15899a7c472cef65a1d149196a177cf0f4e44fb935201c10505ce000e0b76919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 9141266093449745634, 407, 34, 1798843947094, '\x970093000100d3e8aa3469c4f141c2cebc3a74ed9196a177cf0f4e44fb935201c10606ce000e0b7991950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -7844256143726371564, 488, 42, 1798843947102, '\x970093000100cf7edc4d14596514e2ce02bdc2489196a177cf0f4e44fb935201c10707ce000e0b80919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -1261624732576009105, 538, 47, 1798843947107, '\x970093000100d393239a9912039d14cebf6e29969196a177cf0f4e44fb935201c10808ce000e0b8691940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -7484570585512854013, 695, 54, 1798843947114, '\x970093000100d3ee7dcefd76f5b46fcebf6e29969196a177cf0f4e44fb935201c10909ce000e0b8d919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333934372e313133313134342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 8880734454185367824, 971, 62, 1798843947122, '\x970093000100d3982176b51a2b3e03ceabad30f79196a177cf0f4e44fb935201c10a0ace000e0b9591950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdd435c0b410817c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333934372e313133313134342c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdd435c0b41081700c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 8527014628613328516, 1133, 70, 1798843947130, '\x970093000100cf7b3eb4ef164a9910ce137c24be9196a177cf0f4e44fb935201c10b0bce000e0b9d919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333934372e313239333238352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -2846070843472101514, 1322, 78, 1798843947138, '\x970093000100cf76560aa06d0e8e84ce01908dc59196a177cf0f4e44fb935201c10c0cce000e0ba591950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -3705418643605157657, 1505, 88, 1798843947148, '\x970093000100d3d880b9a5a13fbf76ceddc27c109196a177cf0f4e44fb935201c10d0dce000e0baf91950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 2853489701812703877, 1701, 94, 1798843947154, '\x970093000100d3cc93b56033ce08e7ce014e9cb69196a177cf0f4e44fb935201c10e0ece000e0bb691950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 5718634644239462236, 1844, 141, 1798843947201, '\x970093000100cf2799a1c3eec81285ce731788789196a177cf12c38cdd619f6ae40101ce000e0be59291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f663935383566363863646363666461322f383038393063343966663463343133642fc40e22636c69656e743a31323735302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 6600066513033053068, 2566, 148, 1798843947208, '\x970093000100cf4f5cabe90a22af5cce0fa5db529196a177cf12c38cdd619f6ae40303ce000e0bea91950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f66393538356636386364636366646132020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f66393538356636386364636366646132c4f87b2270726f6772616d223a2266393538356636386364636366646132222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3933303432363931317d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934372e323035373334332c2273747265616b5f7374617274223a313739383834333934372e323035373334337d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -7864736428635625892, 3016, 252, 1798843947312, '\x970093000100cf5b9825866349438cce8a72b06f9196a177cf0f4e44fb935201c10f0fce000e0c5391950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934372e323035373334332c2273747265616b5f7374617274223a313739383834333934372e323035373334332c2272756e73223a5b7b227363686564756c6564223a313739383834333934372e302c2274726967676572223a226d616e75616c2d6535383366656239227d5d2c226c6173745f74726967676572223a226d616e75616c2d6535383366656239227d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 1134464412006237865, 3170, 256, 1798843947316, '\x970093000100d392dad7e32719665cceb1b59f4c9196a177cf12c38cdd619f6ae40404ce000e0c58919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333934372e333135303331352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 4437364061625810257, 3791, 267, 1798843947327, '\x970093000100cf0fbe6d5f3ff446a9ce520a9d9d9196a177cf12c38cdd619f6ae40505ce000e0c6291950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e17b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934372e323035373334332c2273747265616b5f7374617274223a313739383834333934372e323035373334332c2272756e73223a5b7b227363686564756c6564223a313739383834333934372e302c2274726967676572223a226d616e75616c2d6535383366656239222c2273746172746564223a313739383834333934372e3332353932332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234353237343332393130342c22776f726b6572223a22636c69656e743a3132373530222c2273746172746564223a313739383834333934372e3332353932337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6535383366656239222c226f776e6572223a2238303839306334396666346334313364222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -914014687260808116, 4556, 278, 1798843947338, '\x970093000100cf3d94af1a984a7d51cea79160cb9196a177cf12c38cdd619f6ae40606ce000e0c6e91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30315432323a35323a32375a2f6d616e75616c2d6535383366656239222c227363686564756c6564223a22323032372d30312d30315432323a35323a32375a222c2273746172746564223a22323032372d30312d30315432323a35323a32372e3332353932335a222c22656e646564223a22323032372d30312d30315432323a35323a32372e3333343234345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3132373530222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501597b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934372e323035373334332c2273747265616b5f7374617274223a313739383834333934372e323035373334332c226c6173745f74726967676572223a226d616e75616c2d6535383366656239222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333934372e302c226f776e6572223a2238303839306334396666346334313364222c226c6173745f656e646564223a313739383834333934372e3333343234347d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 6078638687733343604, 4611, 284, 1798843947344, '\x970093000100d3f350c47c0e546c4cce0db6a6a99196a177cf12c38cdd619f6ae40707ce000e0c74919327cf0cdd435c0b41081bc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -2671017246656904872, 4666, 380, 1798843947440, '\x970093000100cf545ba9ae344ae574ced41f3fc59196a177cf12c38cdd619f6ae40808ce000e0cd3919327cf0cdd435c0b41081ac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -339007703229390535, 4707, 383, 1798843947443, '\x970093000100d3daeea3f74012c158ce2b8859149196a177cf12c38cdd619f6ae40909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -8094893168510412662, 5209, 391, 1798843947451, '\x970093000100d3fb4b9a4a40e42139ce2b8859149196a177cf0f4e44fb935201c11010ce000e0cde91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934372e323035373334332c2273747265616b5f7374617274223a313739383834333934372e323035373334332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6535383366656239222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333934372e302c226f776e6572223a2238303839306334396666346334313364222c226c6173745f656e646564223a313739383834333934372e3333343234347d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -4625146912761057611, 5267, 395, 1798843947455, '\x970093000100d38fa9298d4433588ace70e1cae09196a177cf0f4e44fb935201c11111ce000e0ce2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 4732913700689482557, 5325, 402, 1798843947462, '\x970093000100d3bfd02d634ee1eeb5ce70e1cae09196a177cf0f4e44fb935201c11212ce000e0ce9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 4051401634158480392, 5383, 409, 1798843947469, '\x970093000100cf41aeafef4a2d133dce70e1cae09196a177cf0f4e44fb935201c11313ce000e0cf0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -6322015157194003561, 5441, 416, 1798843947476, '\x970093000100cf383978522e740c08ce70e1cae09196a177cf0f4e44fb935201c11414ce000e0cf7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -7638449793668605409, 5499, 422, 1798843947482, '\x970093000100d3a843b0b5c2d0eb97ce70e1cae09196a177cf0f4e44fb935201c11515ce000e0cfb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -987394437466740429, 5557, 428, 1798843947488, '\x970093000100d395fec66205ba1a1fce70e1cae09196a177cf0f4e44fb935201c11616ce000e0d03919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -8086631510101527769, 5615, 434, 1798843947494, '\x970093000100d3f24c11fd95992933ce70e1cae09196a177cf0f4e44fb935201c11717ce000e0d09919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 7247357572808466966, 5673, 439, 1798843947499, '\x970093000100d38fc6837c82eaf327ce70e1cae09196a177cf0f4e44fb935201c11818ce000e0d0e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -2080369613456960189, 5731, 445, 1798843947505, '\x970093000100cf6493c950777c6216ce70e1cae09196a177cf0f4e44fb935201c11919ce000e0d14919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 2944812305389474388, 5789, 449, 1798843947509, '\x970093000100d3e3210adbdc619543ce70e1cae09196a177cf0f4e44fb935201c11a1ace000e0d18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -1977513547261518625, 5847, 457, 1798843947517, '\x970093000100cf28de133080f05254ce70e1cae09196a177cf0f4e44fb935201c11b1bce000e0d20919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -8765490020608397900, 5905, 461, 1798843947521, '\x970093000100d3e48e75e7f4f45cdfce70e1cae09196a177cf0f4e44fb935201c11c1cce000e0d24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 8570662930126710863, 5963, 465, 1798843947525, '\x970093000100d3865ab9448f67adb4ce70e1cae09196a177cf0f4e44fb935201c11d1dce000e0d28919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 2273480262626672804, 6021, 469, 1798843947529, '\x970093000100cf76f11c868fcfa84fce70e1cae09196a177cf0f4e44fb935201c11e1ece000e0d2c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 4503526529793530432, 6079, 477, 1798843947537, '\x970093000100cf1f8d0640e1b980a4ce70e1cae09196a177cf0f4e44fb935201c11f1fce000e0d34919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 2777559650660901089, 6137, 484, 1798843947544, '\x970093000100cf3e7fbd84a4e41a40ce70e1cae09196a177cf0f4e44fb935201c12020ce000e0d3b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 2924701081607249327, 6195, 494, 1798843947554, '\x970093000100cf268bdfc94019e0e1ce70e1cae09196a177cf0f4e44fb935201c12121ce000e0d45919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -604473040908344418, 6253, 498, 1798843947558, '\x970093000100cf2896a02353669dafce70e1cae09196a177cf0f4e44fb935201c12222ce000e0d47919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 2659969497882790793, 6311, 503, 1798843947563, '\x970093000100d3f79c7af8d05ba39ece70e1cae09196a177cf0f4e44fb935201c12323ce000e0d4e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 3324538121970867272, 6369, 509, 1798843947569, '\x970093000100cf24ea1c2a4aad8b89ce70e1cae09196a177cf0f4e44fb935201c12424ce000e0d54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -3633876669883391888, 6427, 520, 1798843947580, '\x970093000100cf2e2321ceca515c48ce70e1cae09196a177cf0f4e44fb935201c12525ce000e0d5b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 6190467173112241749, 6485, 523, 1798843947583, '\x970093000100d3cd91e06bfe056070ce70e1cae09196a177cf0f4e44fb935201c12626ce000e0d62919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -2250452915551654102, 6543, 533, 1798843947593, '\x970093000100cf55e8f5186f125e55ce70e1cae09196a177cf0f4e44fb935201c12727ce000e0d6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 3064078252536483408, 6601, 537, 1798843947597, '\x970093000100d3e0c4c8ff28cd2f2ace70e1cae09196a177cf0f4e44fb935201c12828ce000e0d70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -7339170452445499251, 6659, 541, 1798843947601, '\x970093000100cf2a85caefbe6fce50ce70e1cae09196a177cf0f4e44fb935201c12929ce000e0d74919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -2334697431070513052, 6717, 545, 1798843947605, '\x970093000100d39a26075babf1708dce70e1cae09196a177cf0f4e44fb935201c12a2ace000e0d78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 74268506391795412, 6775, 549, 1798843947609, '\x970093000100d3df997d0e63066864ce70e1cae09196a177cf0f4e44fb935201c12b2bce000e0d7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, 1253297700519348776, 6833, 554, 1798843947614, '\x970093000100cf0107dad0257b56d4ce70e1cae09196a177cf0f4e44fb935201c12c2cce000e0d81919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -1235470141911272439, 6891, 557, 1798843947617, '\x970093000100cf11649b9e4d450a28ce70e1cae09196a177cf0f4e44fb935201c12d2dce000e0d84919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -6495979071855429152, 6949, 569, 1798843947629, '\x970093000100d3eedaba73a4c6f409ce70e1cae09196a177cf0f4e44fb935201c12e2ece000e0d8b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -2927892984635913172, 7007, 572, 1798843947632, '\x970093000100d3a5d9a57389af79e0ce70e1cae09196a177cf0f4e44fb935201c12f2fce000e0d93919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -5310424742768220049, 7065, 580, 1798843947640, '\x970093000100d3d75e08d7d66b0c2cce70e1cae09196a177cf0f4e44fb935201c13030ce000e0d9a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 4755102319260458170, 7123, 593, 1798843947653, '\x970093000100d3b64d94d510dae86fce70e1cae09196a177cf0f4e44fb935201c13131ce000e0da7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -4407512196386924632, 7181, 601, 1798843947661, '\x970093000100cf41fd845da227dcbace70e1cae09196a177cf0f4e44fb935201c13232ce000e0db0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 4902977561859133702, 7239, 605, 1798843947665, '\x970093000100d3c2d55f026727d7a8ce70e1cae09196a177cf0f4e44fb935201c13333ce000e0db4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 7724804430118308326, 7297, 616, 1798843947676, '\x970093000100cf440ae01d8c531106ce70e1cae09196a177cf0f4e44fb935201c13434ce000e0dbf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 8233033291318098018, 7355, 624, 1798843947684, '\x970093000100cf6b3404b39090c9e6ce70e1cae09196a177cf0f4e44fb935201c13535ce000e0dc4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -3283203691737466301, 7413, 629, 1798843947689, '\x970093000100cf72419c2870faf862ce70e1cae09196a177cf0f4e44fb935201c13636ce000e0dcc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 7079246813454231491, 7471, 640, 1798843947700, '\x970093000100d3d26fb7a334bcba43ce70e1cae09196a177cf0f4e44fb935201c13737ce000e0dd5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -2741255987754911551, 7529, 646, 1798843947706, '\x970093000100cf623e8978294167c3ce70e1cae09196a177cf0f4e44fb935201c13838ce000e0ddd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 3131442978051740602, 7587, 655, 1798843947715, '\x970093000100d3d9f51a33f374b8c1ce70e1cae09196a177cf0f4e44fb935201c13939ce000e0de5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -5256806438966665684, 7645, 661, 1798843947721, '\x970093000100cf2b751ecc252a53bace70e1cae09196a177cf0f4e44fb935201c13a3ace000e0dec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -1859641333696978470, 7703, 665, 1798843947725, '\x970093000100d3b70c12654067de2cce70e1cae09196a177cf0f4e44fb935201c13b3bce000e0df0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -7467693636645148498, 7761, 669, 1798843947729, '\x970093000100d3e6313a0f4f5ba1dace70e1cae09196a177cf0f4e44fb935201c13c3cce000e0df4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -8480133720607724605, 7819, 673, 1798843947733, '\x970093000100d3985d6c33f85228aece70e1cae09196a177cf0f4e44fb935201c13d3dce000e0df8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 4039761827542666569, 7877, 677, 1798843947737, '\x970093000100d38a50834f8f5d6bc3ce70e1cae09196a177cf0f4e44fb935201c13e3ece000e0dfc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 6390309359776894758, 7935, 681, 1798843947741, '\x970093000100cf38101dfa83dd0d49ce70e1cae09196a177cf0f4e44fb935201c13f3fce000e0e00919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -8500129263201671186, 7993, 685, 1798843947745, '\x970093000100cf58aef081625b0f26ce70e1cae09196a177cf0f4e44fb935201c14040ce000e0e04919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -4445709489082247303, 8051, 689, 1798843947749, '\x970093000100d38a09797881f627eece70e1cae09196a177cf0f4e44fb935201c14141ce000e0e08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 728092928899160897, 8109, 693, 1798843947753, '\x970093000100d3c24daac628ab5779ce70e1cae09196a177cf0f4e44fb935201c14242ce000e0e0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 5511875061351490221, 8183, 1700, 1798843948760, '\x970093000100cf0a1ab4a946821b41ce70e1cae09196a177cf0f4e44fb935201c14343ce000e11fa919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -2483378330113220557, 8259, 1706, 1798843948766, '\x970093000100cf4c7e1d2a4630a2adcea51a43739196a177cf0f4e44fb935201c14444ce000e1200919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 3480868269770556135, 8332, 1709, 1798843948769, '\x970093000100d3dd894490f6b2e033ce9dffe7589196a177cf0f4e44fb935201c14545ce000e1203919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -4573641136606543449, 8394, 1716, 1798843948776, '\x970093000100cf304e873fb99a42e7ce315e3d3d9196a177cf0f4e44fb935201c14646ce000e1207919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 5951747723901894841, 8525, 1721, 1798843948781, '\x970093000100d3c087299e527401a7cef209d1bb9196a177cf0f4e44fb935201c14747ce000e120f91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -1529637391039439025, 8607, 1736, 1798843948796, '\x970093000100cf5298db056be980b9ce0fa70fcc9196a177cf0f4e44fb935201c14848ce000e121b919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 963202028148322112, 8657, 1742, 1798843948802, '\x970093000100d3eac5a2e5aff05f4fce0b914b539196a177cf0f4e44fb935201c14949ce000e122491940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -7086360308499624584, 14288, 2188, 1798843949248, '\x970093000100d3ba35bb399f590a99ce75ccb8589196a177cf0f4e44fb935201c16161ce000e13de919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 8913814902501278235, 8815, 1748, 1798843948808, '\x970093000100cf0d5dfb242eb76f40ce0b914b539196a177cf0f4e44fb935201c14a4ace000e1227919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333934382e383034363132362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 6592724429051355544, 9093, 1753, 1798843948813, '\x970093000100cf7bb43b6d292c021bcee227b2359196a177cf0f4e44fb935201c14b4bce000e122f91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdd435c0b41081dc0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4677b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333934382e383034363132362c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdd435c0b41081d00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -9080551886180063454, 9255, 1758, 1798843948818, '\x970093000100cf5b7e0ff03fa56198cecc7c1db19196a177cf0f4e44fb935201c14c4cce000e1234919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333934382e3831373331372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -999265915215365118, 9445, 1763, 1798843948823, '\x970093000100d381fb662b9bbbe722ce0f3254419196a177cf0f4e44fb935201c14d4dce000e123991950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -3448462607839475169, 9630, 1780, 1798843948840, '\x970093000100d3f221e4f1c76ebc02ce84b779f69196a177cf0f4e44fb935201c14e4ece000e124a91950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -4165519142809014004, 9828, 1788, 1798843948848, '\x970093000100d3d02499876682ca1fce0f1521ed9196a177cf0f4e44fb935201c14f4fce000e125191950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -1271403948145819916, 9972, 1807, 1798843948867, '\x970093000100d3c6311a68d3c7710cce12e127d09196a177cf205f2feeea3454d70101ce000e12659291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f323334303535663938663037336162372f333761373138643632623236336465332fc40e22636c69656e743a31323735302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -1551778104446464644, 10700, 1821, 1798843948881, '\x970093000100d3ee5b10d868bd3ef4cec95f6c949196a177cf205f2feeea3454d70303ce000e127391950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f32333430353566393866303733616237020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f32333430353566393866303733616237c4f97b2270726f6772616d223a2232333430353566393866303733616237222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3933303432363931317d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934382e383735373036322c2273747265616b5f7374617274223a313739383834333934382e383735373036327d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -9075280168578243992, 11153, 1929, 1798843948989, '\x970093000100d3ea76fa09223d4d7cce34204e0a9196a177cf0f4e44fb935201c15050ce000e12df91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934382e383735373036322c2273747265616b5f7374617274223a313739383834333934382e383735373036322c2272756e73223a5b7b227363686564756c6564223a313739383834333934382e302c2274726967676572223a226d616e75616c2d3131363838353861227d5d2c226c6173745f74726967676572223a226d616e75616c2d3131363838353861227d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -5415310791370077327, 11308, 1940, 1798843949000, '\x970093000100d3820e20c502bf2268ce1847642a9196a177cf205f2feeea3454d70404ce000e12ea919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333934382e393938363434382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 1070040163396948076, 11934, 1951, 1798843949011, '\x970093000100d3b4d8f386dc0c0b71ce7f5f7bd19196a177cf205f2feeea3454d70505ce000e12f591950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934382e383735373036322c2273747265616b5f7374617274223a313739383834333934382e383735373036322c2272756e73223a5b7b227363686564756c6564223a313739383834333934382e302c2274726967676572223a226d616e75616c2d3131363838353861222c2273746172746564223a313739383834333934392e303039303132372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234353237343332393132352c22776f726b6572223a22636c69656e743a3132373530222c2273746172746564223a313739383834333934392e303039303132377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3131363838353861222c226f776e6572223a2233376137313864363262323633646533222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 5086893581100434968, 12704, 1968, 1798843949028, '\x970093000100cf0ed98bdbfaad106ccee66b6c639196a177cf205f2feeea3454d70606ce000e130591950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30315432323a35323a32385a2f6d616e75616c2d3131363838353861222c227363686564756c6564223a22323032372d30312d30315432323a35323a32385a222c2273746172746564223a22323032372d30312d30315432323a35323a32392e3030393031335a222c22656e646564223a22323032372d30312d30315432323a35323a32392e3032333035385a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3132373530222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934382e383735373036322c2273747265616b5f7374617274223a313739383834333934382e383735373036322c226c6173745f74726967676572223a226d616e75616c2d3131363838353861222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333934382e302c226f776e6572223a2233376137313864363262323633646533222c226c6173745f656e646564223a313739383834333934392e3032333035387d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -4823075040292351975, 12759, 1976, 1798843949036, '\x970093000100cf469846c2afb4c618ce506d22e79196a177cf205f2feeea3454d70707ce000e130c919327cf0cdd435c0b410821c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -5361513874462983104, 12814, 2064, 1798843949124, '\x970093000100d3bd10fecdfa525019ce98f033c29196a177cf205f2feeea3454d70808ce000e1366919327cf0cdd435c0b410820c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -6304731448794584319, 12855, 2070, 1798843949130, '\x970093000100d3b5981389a64e3c40ce7cc45c789196a177cf205f2feeea3454d70909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -5754463375639772906, 13360, 2082, 1798843949142, '\x970093000100d3a8811826b65d6b01ce7cc45c789196a177cf0f4e44fb935201c15151ce000e137791950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333934382e383735373036322c2273747265616b5f7374617274223a313739383834333934382e383735373036322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3131363838353861222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333934382e302c226f776e6572223a2233376137313864363262323633646533222c226c6173745f656e646564223a313739383834333934392e3032333035387d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -5764694674371006140, 13418, 2091, 1798843949151, '\x970093000100d3b0240a0c5dff0116ce75ccb8589196a177cf0f4e44fb935201c15252ce000e1381919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 9189926118082610577, 13476, 2098, 1798843949158, '\x970093000100d3afffb0bc7f87b144ce75ccb8589196a177cf0f4e44fb935201c15353ce000e1388919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -5859328831059302007, 13534, 2109, 1798843949169, '\x970093000100cf7f892d1d34660591ce75ccb8589196a177cf0f4e44fb935201c15454ce000e1393919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 7625279861884865827, 13592, 2114, 1798843949174, '\x970093000100d3aeaf7b78e2816989ce75ccb8589196a177cf0f4e44fb935201c15555ce000e1398919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 2478891182636667281, 13650, 2121, 1798843949181, '\x970093000100cf69d26fa248964d23ce75ccb8589196a177cf0f4e44fb935201c15656ce000e139e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 7490036710478466218, 13708, 2126, 1798843949186, '\x970093000100cf2266ca6599e81191ce75ccb8589196a177cf0f4e44fb935201c15757ce000e13a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 1023916825594329293, 13766, 2129, 1798843949189, '\x970093000100cf67f1f4b44ab44caace75ccb8589196a177cf0f4e44fb935201c15858ce000e13a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -5417766308970632381, 13824, 2134, 1798843949194, '\x970093000100cf0e35aeed8d1878cdce75ccb8589196a177cf0f4e44fb935201c15959ce000e13ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -1774968368028535259, 13882, 2137, 1798843949197, '\x970093000100d3b4d03a3f1db9eb43ce75ccb8589196a177cf0f4e44fb935201c15a5ace000e13af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -203584297101321617, 13940, 2140, 1798843949200, '\x970093000100d3e75e0bac681ab625ce75ccb8589196a177cf0f4e44fb935201c15b5bce000e13b2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 7599683001355430279, 13998, 2150, 1798843949210, '\x970093000100d3fd2cb929116d9a6fce75ccb8589196a177cf0f4e44fb935201c15c5cce000e13bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -8993954025011989159, 14056, 2161, 1798843949221, '\x970093000100cf69777f6cc55d6987ce75ccb8589196a177cf0f4e44fb935201c15d5dce000e13c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -6245014719877867859, 14114, 2166, 1798843949226, '\x970093000100d3832f0e775cf73559ce75ccb8589196a177cf0f4e44fb935201c15e5ece000e13cc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 5946908528859776215, 14172, 2169, 1798843949229, '\x970093000100d3a9554033249816adce75ccb8589196a177cf0f4e44fb935201c15f5fce000e13ce919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -5028907552728348007, 14230, 2178, 1798843949238, '\x970093000100cf5287a9cc866d84d7ce75ccb8589196a177cf0f4e44fb935201c16060ce000e13d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 5923067534081574009, 14346, 2194, 1798843949254, '\x970093000100d39da830d83573cd78ce75ccb8589196a177cf0f4e44fb935201c16262ce000e13e8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -2725615269364033546, 14404, 2205, 1798843949265, '\x970093000100cf5232f68a5d94c479ce75ccb8589196a177cf0f4e44fb935201c16363ce000e13f2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 7084190710729018680, 14462, 2210, 1798843949270, '\x970093000100d3da2cab5a7b2d17f6ce75ccb8589196a177cf0f4e44fb935201c16464ce000e13f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -5503650816624194377, 14520, 2216, 1798843949276, '\x970093000100cf625019eaf2200d38ce75ccb8589196a177cf0f4e44fb935201c16565ce000e13fb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -7572292882362000240, 14578, 2224, 1798843949284, '\x970093000100d3b39f1abdeb538cb7ce75ccb8589196a177cf0f4e44fb935201c16666ce000e1405919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -8375875123862720709, 14636, 2233, 1798843949293, '\x970093000100d396e9cfbe43981c90ce75ccb8589196a177cf0f4e44fb935201c16767ce000e140e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -484768463770274214, 14694, 2238, 1798843949298, '\x970093000100d38bc2e9f3bf21af3bce75ccb8589196a177cf0f4e44fb935201c16868ce000e1414919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -2074536807603722340, 14752, 2246, 1798843949306, '\x970093000100d3f945c1a68ea9365ace75ccb8589196a177cf0f4e44fb935201c16969ce000e141c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -1134046209902293806, 14810, 2256, 1798843949316, '\x970093000100d3e335c3c3cd4ea79cce75ccb8589196a177cf0f4e44fb935201c16a6ace000e1425919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 2756720834196308310, 14868, 2266, 1798843949326, '\x970093000100d3f0430efb03e54cd2ce75ccb8589196a177cf0f4e44fb935201c16b6bce000e1430919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -3128985718842383339, 14926, 2272, 1798843949332, '\x970093000100cf2641d6fe33308156ce75ccb8589196a177cf0f4e44fb935201c16c6cce000e1434919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 6687626880191769650, 14984, 2283, 1798843949343, '\x970093000100d3d4939c1119212415ce75ccb8589196a177cf0f4e44fb935201c16d6dce000e1440919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -7099917427586655455, 15042, 2291, 1798843949351, '\x970093000100cf5ccf3937082f2c32ce75ccb8589196a177cf0f4e44fb935201c16e6ece000e1448919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -8109183498210628250, 15100, 2299, 1798843949359, '\x970093000100d39d7806b772179b21ce75ccb8589196a177cf0f4e44fb935201c16f6fce000e1450919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -9183918639885923342, 15158, 2308, 1798843949368, '\x970093000100d38f7664929ab22d66ce75ccb8589196a177cf0f4e44fb935201c17070ce000e1457919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 169896312909609900, 15216, 2315, 1798843949375, '\x970093000100d3808c2aa7cf82cbf2ce75ccb8589196a177cf0f4e44fb935201c17171ce000e1461919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 5641728396165435244, 15274, 2322, 1798843949382, '\x970093000100cf025b97cbe3a03bacce75ccb8589196a177cf0f4e44fb935201c17272ce000e1468919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -8068146727473876608, 15332, 2330, 1798843949390, '\x970093000100cf4e4b7215ccaccf6cce75ccb8589196a177cf0f4e44fb935201c17373ce000e1470919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 8709760442214951949, 15390, 2338, 1798843949398, '\x970093000100d390082f4c59307180ce75ccb8589196a177cf0f4e44fb935201c17474ce000e1478919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -4794107135788333819, 15448, 2348, 1798843949408, '\x970093000100cf78df48f9d4f8ac0dce75ccb8589196a177cf0f4e44fb935201c17575ce000e1480919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 3166780043843142235, 15506, 2354, 1798843949414, '\x970093000100d3bd77e8f5d42bc505ce75ccb8589196a177cf0f4e44fb935201c17676ce000e1488919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 5160525259014465548, 15564, 2362, 1798843949422, '\x970093000100cf2bf2a9abeb11025bce75ccb8589196a177cf0f4e44fb935201c17777ce000e1490919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 5745581070689843784, 15622, 2372, 1798843949432, '\x970093000100cf479dde61a5fce80cce75ccb8589196a177cf0f4e44fb935201c17878ce000e149a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 7575256593467979342, 15680, 2378, 1798843949438, '\x970093000100cf4fbc678adaad3a48ce75ccb8589196a177cf0f4e44fb935201c17979ce000e14a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -4306379868836194275, 15738, 2384, 1798843949444, '\x970093000100cf6920b7bc8018364ece75ccb8589196a177cf0f4e44fb935201c17a7ace000e14a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -1934643163979484041, 15796, 2390, 1798843949450, '\x970093000100d3c43caa535220181dce75ccb8589196a177cf0f4e44fb935201c17b7bce000e14ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -365544378330928280, 15854, 2396, 1798843949456, '\x970093000100d3e526c44ae3dd7477ce75ccb8589196a177cf0f4e44fb935201c17c7cce000e14af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 4689431382461067793, 15912, 2405, 1798843949465, '\x970093000100d3faed53531bf1ab68ce75ccb8589196a177cf0f4e44fb935201c17d7dce000e14bb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -69242664945886594, 15970, 2410, 1798843949470, '\x970093000100cf411434ff26293211ce75ccb8589196a177cf0f4e44fb935201c17e7ece000e14c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -7017355315771303385, 16028, 2418, 1798843949478, '\x970093000100d3ff0a0029c0995a7ece75ccb8589196a177cf0f4e44fb935201c17f7fce000e14c8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 2263737270865764626, 16088, 2424, 1798843949484, '\x970093000100d39e9d588514c09a27ce75ccb8589196a177cf0f4e44fb935201c1cc80cc80ce000e14cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 8035598391705564265, 16148, 2433, 1798843949493, '\x970093000100cf1f6a690dd6c42112ce75ccb8589196a177cf0f4e44fb935201c1cc81cc81ce000e14d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 5931190822182125190, 16208, 2436, 1798843949496, '\x970093000100cf6f842e29af4f7469ce75ccb8589196a177cf0f4e44fb935201c1cc82cc82ce000e14da919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 7023991453690506944, 16268, 2442, 1798843949502, '\x970093000100cf524fd2a0c338fe86ce75ccb8589196a177cf0f4e44fb935201c1cc83cc83ce000e14e0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 6275138958493689133, 16343, 3449, 1798843950509, '\x970093000100cf617a3b032e9a2ec0ce75ccb8589196a177cf0f4e44fb935201c1cc84cc84ce000e18ce919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 8103701629217392839, 16420, 3463, 1798843950523, '\x970093000100cf5715c5a2b93b252dcebe0ebf759196a177cf0f4e44fb935201c1cc85cc85ce000e18db919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 2277745048167369707, 16494, 3473, 1798843950533, '\x970093000100cf707621b24f41c8c7cefe2f31359196a177cf0f4e44fb935201c1cc86cc86ce000e18e3919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 3507097652368164070, 16557, 3484, 1798843950544, '\x970093000100cf1f9c2d0da4ebcbebcee00b6dd59196a177cf0f4e44fb935201c1cc87cc87ce000e18f2919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 1776810402212034937, 16687, 3497, 1798843950557, '\x970093000100cf30abb6bbc202c4e6cef636e9cf9196a177cf0f4e44fb935201c1cc88cc88ce000e18f991950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -2545772349223327417, 16770, 3508, 1798843950568, '\x970093000100cf18a87fa599113979ceeaa1fcec9196a177cf0f4e44fb935201c1cc89cc89ce000e190a919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 1983340653350254808, 16822, 3511, 1798843950571, '\x970093000100d3dcab998955882947ceae0829769196a177cf0f4e44fb935201c1cc8acc8ace000e190d91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -4588636566938652302, 16980, 3530, 1798843950590, '\x970093000100cf1b863dd0e78878d8ceae0829769196a177cf0f4e44fb935201c1cc8bcc8bce000e1920919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333935302e3538383738362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 8888933283954066535, 17257, 3538, 1798843950598, '\x970093000100d3c051e35aa040f172cef319cd579196a177cf0f4e44fb935201c1cc8ccc8cce000e192591950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdd435c0b410823c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4667b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333935302e3538383738362c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdd435c0b41082300c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 3929177356500109129, 17421, 3546, 1798843950606, '\x970093000100cf7b5bd5b9e63a8467ced67f53c19196a177cf0f4e44fb935201c1cc8dcc8dce000e192f919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333935302e363034343136362c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -487540375890709704, 17612, 3556, 1798843950616, '\x970093000100cf36873dfcf1b28749ce190bc07a9196a177cf0f4e44fb935201c1cc8ecc8ece000e193891950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 1682284490468768855, 17797, 3578, 1798843950638, '\x970093000100d3f93be89c795fb338ce5e7215999196a177cf0f4e44fb935201c1cc8fcc8fce000e195091950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -8620983578540385269, 17995, 3584, 1798843950644, '\x970093000100cf1758acd4b98a3c57ce95325e6b9196a177cf0f4e44fb935201c1cc90cc90ce000e195591950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 6809128908126585175, 18138, 3623, 1798843950683, '\x970093000100d3885c1d1c7a9fdc0bce3da508209196a177cf2c4f327a5b89faf90101ce000e197e9291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f356365663864653438306365626361312f386334373962663135626334343733652fc40e22636c69656e743a31323735302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -4797152636579296155, 18858, 3634, 1798843950694, '\x970093000100cf5e7ee2aa66ba8157ce91866b389196a177cf2c4f327a5b89faf90303ce000e198891950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f35636566386465343830636562636131020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f35636566386465343830636562636131c4f87b2270726f6772616d223a2235636566386465343830636562636131222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3933303432363931317d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333935302e3639323639392c2273747265616b5f7374617274223a313739383834333935302e3639323639397d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 8961517633567640756, 19308, 3752, 1798843950812, '\x970093000100d3bd6d1717eb5ccc65ce2bbbc65c9196a177cf0f4e44fb935201c1cc91cc91ce000e19fc91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501347b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333935302e3639323639392c2273747265616b5f7374617274223a313739383834333935302e3639323639392c2272756e73223a5b7b227363686564756c6564223a313739383834333935302e302c2274726967676572223a226d616e75616c2d3831636631306533227d5d2c226c6173745f74726967676572223a226d616e75616c2d3831636631306533227d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 7318994135551457221, 19462, 3765, 1798843950825, '\x970093000100cf7c5db4cebd32ccb4cef056db809196a177cf2c4f327a5b89faf90404ce000e1a08919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31323735302c2273696e6365223a313739383834333935302e383230343433342c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 4204930020653014962, 20083, 3781, 1798843950841, '\x970093000100cf65924a637ab637c5ce0bfd57e49196a177cf2c4f327a5b89faf90505ce000e1a1b91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333935302e3639323639392c2273747265616b5f7374617274223a313739383834333935302e3639323639392c2272756e73223a5b7b227363686564756c6564223a313739383834333935302e302c2274726967676572223a226d616e75616c2d3831636631306533222c2273746172746564223a313739383834333935302e383339303732352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234353237343332393134362c22776f726b6572223a22636c69656e743a3132373530222c2273746172746564223a313739383834333935302e383339303732357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3831636631306533222c226f776e6572223a2238633437396266313562633434373365222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -2396453669827879392, 20847, 3798, 1798843950858, '\x970093000100cf3a5ae9933a661fb2ceb97444819196a177cf2c4f327a5b89faf90606ce000e1a2d91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30315432323a35323a33305a2f6d616e75616c2d3831636631306533222c227363686564756c6564223a22323032372d30312d30315432323a35323a33305a222c2273746172746564223a22323032372d30312d30315432323a35323a33302e3833393037325a222c22656e646564223a22323032372d30312d30315432323a35323a33302e3835323934355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3132373530222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501587b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333935302e3639323639392c2273747265616b5f7374617274223a313739383834333935302e3639323639392c226c6173745f74726967676572223a226d616e75616c2d3831636631306533222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333935302e302c226f776e6572223a2238633437396266313562633434373365222c226c6173745f656e646564223a313739383834333935302e383532393434397d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -5796055532523822348, 20902, 3825, 1798843950885, '\x970093000100d3debe1615913a5e20ce7fe6fe389196a177cf2c4f327a5b89faf90707ce000e1a44919327cf0cdd435c0b410827c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 1573520207878873535, 20957, 3905, 1798843950965, '\x970093000100d3af904633b57ae2f4ce213bc6f09196a177cf2c4f327a5b89faf90808ce000e1a93919327cf0cdd435c0b410826c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 7069470126343078908, 20998, 3909, 1798843950969, '\x970093000100cf15d6444acd84e1bfce5b1fc2259196a177cf2c4f327a5b89faf90909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -1817570599933545810, 21501, 3929, 1798843950989, '\x970093000100cf621bcd9fceea43fcce5b1fc2259196a177cf0f4e44fb935201c1cc92cc92ce000e1ab091950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501697b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333935302e3639323639392c2273747265616b5f7374617274223a313739383834333935302e3639323639392c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3831636631306533222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333935302e302c226f776e6572223a2238633437396266313562633434373365222c226c6173745f656e646564223a313739383834333935302e383532393434397d0000c2c200c2c2c20090cf0cdd435c0b4108150001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1759908893350829576, 0, '\x78019b7c9ee7ae73f431550d7e38e30e832003101c61808bc019934112e79880c459e18e730c0e0c0c87182734300000414b15d1');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1759908893350829576, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2011943129866340081, 0, '\x78019b7cbec8718e46c1af1f49e779ee3ac7703b7288de6110b4113dcb5470aee0e1a907471860e2d23086e8641b060686734c40e2ac70ef3906070686438c131a180088201adb');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2011943129866340081, 1, '\x7801014100beff97909090909292cf12c38cdd619f6ae494cd017f0a80a092cf0f4e44fb935201c194cd02703581359d02c215cf0cdd435c0b41081500009090c2000000c2a0909010e01c5e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2011943129866340081, 2, '\x7801cd545b6fe344146e2a75d9dd56155a89db3ea0680402411a8fc7cec68ec4c38a22217115daa7028a26e3b13b8de3f1cea5dd12f93fa048162ffc1cf3cc2fe037f0ca1b9c89eba45bb20fbc91448ae6ccb97c73cef79d5f7e5d3587a950da78b36bc375ddeceffd7d70d0db5b3547ad99c95c5a55370799e2bce8edefc3d54d045f94e6ba6ef65affe3d69fbf28851245061139355cddbbd7fbfde88f4f7f387c7affcd55f3c1732b1598bd4c495b6aef4aaa3957dac32f7f68ddbcbe44055d703441ebbca87af87093e89d55f36e97e842ceb4b776799f603878da40fefab7dec5cb09fa70870628e1a9288411b24093259a8b22810a9a9df3c4e61cee99723708f783be0fdf8fc0647e02c36756c9927bdf522534d8a831eef51a4da2019a513697693a85933fc4037421e056b9231ee26a80325e7078f4baa60f25acd25281ef388ea23088c3f190e0d138088301d246713a9fc21b94d9ed21f4b4a45673c06d94e50394536da646892ce390142d6861697ec2475190f2590c58156752252e008aafbdb5658c6b07770b0170cb2bc00929221cc59885719a862cf4830472acc378d166d906054148c2b03a7ee30058415e39924b1831bc1ee6148fa251fa24620963694249ddfcb544a59299a20b287cf71a0a9fcb2d07fe3f235cc8355d8039b62ca532432617254c78267261ae876dc701bd06e9303e057ab1b9b6f0c438c0217912fb7e757cec44f671d7b35c82c786c7ee745713e3bac996d00f0dc4402c17bc3050a1146eae643c82f969513010ccada1fa7ee0fb61086e5c2d84a32b50e092e6d6e98a7efe1d66a7f2f24b7256b2e26bfccd4576f5d5e9d34f50f5dafdfd4eb36fad1abc1ba3e60b5a9e4bc5ef028debe6f43f03257140a2d12da0a47af06023f8b757cde30e85b28e486e65dd081ed7cd9f4be4fad0ae0a47138f60323ec13efc9e1132199109199f79ffd646a77c17bc2bc4cdd069d1a96797c33020a3980467e077a38edd5e6b9d38afede28049b4db0f32b7e36ce7084ed21a20949b51220bb7956ee4dd89be7af4c891e7c3ae256ee5d96d53126ae88c6aee89e224917666eae6d91299ebd265ec6c90f5f67eed77416067d202b71c55649e70c73782f11086231260d0f788167de8f68fd5d19143f1de2b50c02366f285d7fed5cd171b04ade56efd8dd56dd35c6650745bdf6feb279c3ab6578787bdbd9fd79f7f00d77323e9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2011943129866340081, 3, '\x78019b3e61cab4f33c779d63b81d39c4ceb1aac5308008adc30b0ec185c5e1c266c8c212706137646149b8b01f507802080000644f261e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2011943129866340081, 4, '\x7801ed55cb6e1331146d9a424b1fd3072050915065818a4ada793733dd21608fc40a018a1c8f2771938c83eda12d51fea15215f13b2c86352b76b0e04fb8936727224d8bc4a62251145dfbd8d7bee79cebcfa7a73f66ee9f25cb211352e984d7792c725fc606663b495ed02097cbcd9c258b3d688547340fc073e15c2799939c47f97c8a5beae168a3a94e6e00b01f974f149569acf5e78f9b4cb0a87213869e7e88b9c08aea754e6a52ef021e5b461ae946f6539cbf227ea193bc68a12a970a1d2052673452a8809a2c4007a655748d02922c2214a2a2ef798eed3bc53dd3b44dd37100464583290993edf9f9dcb7e59fcfdf2d3d5bb87796187f3eb1a40ddcac7241c78feddf82636f0f1655048f9b523fe2a246851cc7e245c03e1a60a5c22a1ed584c7aacc8ff5dedf12009f4c000658e132965467d16ec0e3b25a06f0eb01f89097477b42303c4be8bb9e1bee7b2420240cb0a57b86e71bc4f1c3d0218e6907e3a70d56605f6be2be1fe1828c47906c6c630d963d9cb82cbd35bd0464b5937c6fa108378040d4d5cd16dc06080e68c822a620353a68a11a8b806f24499506719dc23c11e90c32b6ec2d13be3b30a43ec1c0cb58f026d55f61c1248c61a552218302bc022a6352e361584af5b007c23964302bd2d0d833da0554a111051977739a902216928b8cb02cc32dda8e0d9a5382e25a09ae294097e7a4d747b4352df5d2cea0405963a484656d611a6bd3ebb9def99adbbf8ed52a20114740c3dbd690e2d4de234303594ab04a85021da881a318d777a9ebd9212dfba8fdbe80ea58aad205106d7516e8d81cd091a61bb6a92e1b1bd3cbbf01e5fff5bffce3e54fcd002ea059c66ccbf52d30cac880e0a87e903a5af11a0503fb866b39ae55746ccb370de8d8bd9e0a2cf75a7dafc7839127e7685f82ff02e247e06dd876bc1dc2d64c96aab40ec75722a66d6d3d7f35e3defe8b07ca365d037e99076a6d6df8403df8379dfe4e27d1b2755d5919e6dc9cdaceef82fedf5c4ffd4f691fd09f28e122e86abcdf6c644c0895e95392695317e8ac9b8446bd5d468b6cdbb11ca7ad6dcccd9cc2e737c5f7228d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4089209432314579470, 0, '\x78019b7cf9b1e9e1c367fd96cf39cf73d73986db9143f40e836085d6598e63e74acfec8838c200135784314427573030309c6302126785fbce313830301c629cd0c00000cb5c1be6');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4089209432314579470, 1, '\x78019b3e0108264f3a2f74b8e76ee2fcac2753ce32d673352c98745e215effdd2b9390eb53ce72888105f8fd5c7e4f0e623c08143896d9983997e990d6799ebbce31dc8e1ca20c0c13261c62606038b460c2040094542527');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4089209432314579470, 2, '\x7801cd57d16ee344146d2b75d9dd96022bb10bed6e9b9db22a2c69321edbb15d8987d516098965416879a080aa893d4edd381e33b6db2d91ff0145b2f821f3cc0fc037c0233cc19d3876d234595a691f9a448a7c67eebd67ce9cb977fccbef0bef0df215d71351dc6c9fc52ccaf2a5857f9797171706f96a61b6b9cf1391e5cb1dc158b0b8b40443230fd60be3b32c5f28e6af15f3d9cbd0135ed0010f9fc64cdcb8b1f8dbea1f4fbf5f7972f3ee20dff931e102cccd8ee04918354fb9e8321135f1f90fcdf2b7fb28a03d86f6d0302e4a6fdfae02bd7fd9408a9be5ef54812266f3c041e9d65615696b906f96908e793b6a0e933d22181e9a510c48b35f178fab08c3d11a8ca13a7298eb055eecf100edf551d783c87b28b28f9893f80cc66d214710aea93505be8fc114ff04864f13c143d6fc8a0a2f021b8d63c96384f6cc3a6a53bbcb5df7109e9406aea3630f46857cc40d9cd65187050ce81be654204522222e60ae6199a6a65a9ad1205837544dada328168c760f610d229e3dc38b0e439a440c70c7226175e4d3283e8c85d7e930088a7a3448a8bfcb74537559db02ac0208148e7480e4c3d95162db2c9270c71000373f059c10c2c4a6856dcd725dcdd614d581184337161451c64eaaaa114d4bd7de5d067d91b95b72026281d5c33e59baa9bb2dd3766cdb7528c9f2bffb2814bc23680f124f0f43e2233e56d3f5d9c21e1fca05949384211771c3e6bd1076b8edf95e7cd6281807f4111c429b1d82bcec6e94c0122d156ba465294abab6268febd639ce0aa94fe9b85be9b818be3e2c5c10b2d9300dddc02d3257c813332e2964456999a66ed24b0ad99407b014b26a5043319d16699396ea30759e90ad06262ad6cd74fbb114b23a7f532a251355c3baee5aa68b0d95b68d2cff6752c9d3c363255fb74d7c0d52dede9652feb864cde720f6aa24cba7e946016c75fa70b423a871c8f63d16c44050e8c912450c1d7630f2021bbac8447d52145551340da631d1f364e5856a7642fd44361bfad9d7d8dee727cfc8416807cff197c79dd32ff69f7c82d2376e2e958decde20c7b33146ac47c3232ed834502bcbf7af0c94582a31f509a024bd75abea5dd0baebe75154a77e06558a7d65aae08861ada590d604825954a9cffd6f89951cec730da83a45e9fd0715550f06b93207e43cae1496e54fafc61520550c55312680927473b3a26a7390af97284422db87bcf28cca23cef23ffb484aa6b86ac8b2d8249818bb5881df0b42f674b2478c83e6c58e58f67be93ccb05c438ecc0b267ce9ad050896e11f500e68d7ae2ec59c3ee28678daf0bb013c5ed092217ca2f240f937812431b9172767820ef22a3a65eb6faf4ce1d79ce36ce515289472e1f38f96bc4c9b8cccc20c5ac4899a8aeaf26c594cb7815295043b18595ff21a5acb4af8f949d1d49ca872529f2f6978c95e2d098b669c49a5eb0ebf0a41d67f98b3e8acf4249736983954d5e5a6ba513d86d9e406d92a586fb0e93f58a60dc80c3ed395081be4334a881047f485757258a0fe6a0809d6df397cde22fcb3faf101496e9fc95555e2c7dde81a4e3fc4a91df615456cb74654526fe682a71a58a722913ebffa6ca7e71fd23d5945e5720e0e14389e3d13c1c530c3cab30546b1dedc0084165be0405b59a4cbd5a784ebc10adaf4bfb9b23fbf937a2bbf7e41b51e953be12151e6f8d3ca6df893636aaca74ffe7e1e73fbc13482e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4089209432314579470, 3, '\x78019b3e61c6b4f33c779d63b81d39c4ceb1aac5308008adc30b0ec185c5e1c266c8c212706137646149b8b01fb2b00c4c38e904b2b02c5cf80ab2b01c5cf81eb2b03c5cf8315078020800003bbc4a4d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4089209432314579470, 4, '\x7801ed584d6fdb4610b562b74e635b76dcd6716d277156769cb88ab5fc1249df8ab6f700eda55f302872293392b8ea72d92435f41f0c1842ff4e0feab9a7f6d41e0af4877496142991162d394080c28804c1d8ddb73bcb9937338ffee5fcfcaf397c3158763d16f09a4ddb3464a55f7313b7fa8379469c52a9347731b813439bd427f3001c1b2ef4070b01a5fefcbcc02dc538d2e9f2d7ef0170386ebce62410e3f270fd55d7639edf7c1fa63efd31a4cce2a4d6a6762ba845807d198b510d673ffae235f1b7fb832fced0290d383a4676db233e4755d4f51c742cc9ba86ab28f07c9bc048370d43554c553f9224459254156084753c1ec0626f71b1f4fbf2df9f7fbff4d9ed7b17033cf9c601e958dd53ca48fedae60770ed83645393d1b01bd45e52d6222cc863ad3b80dd4bb001b77838f2090d7983beaac57f9600f8a400e858dc6a5801a979fe3387860dbe0ce0af12f00bda189d0983f42eaea9199a5b376cc7b65dc7926b06364c6caba6ebaab62a294efeb6ce0a9c2b179efb133ca0477d30963bb80cdb1e146e134f4d6680acf6077f9c21dfea400051c49b5d781a08b0435ccff7389846c767a8e5f9106f14d8a7c409db04d66d265610de557625f81ec214ff1926be0c19ed92da738b7901cc599c0b2203038c2a6a58768bbaee89e0c31110e78507ab4c0cf111ee555193f804681cd994c044c802ca32c492b1a62baa029ce38c58ad13784c06bc1ca3de10d12b97452e1d260eca26860858362d24bc36dd9f77fbbf95ea37d15b55c4421fc2f0dd591a6291dea384866071e6359b04c2813a961f5aed6744331497344cd4fba18ada56c04fae8094576f4138b69270087369998aa2b13eddfdebe0fe7fdeb93fef7e910c9005241b3145d64c19126594809051c381c8684e5b0412d8c49aac6ab2ae2ab22961a8d8714d8528c7a53eaef190c8c5367a33c4bf8ae84bc86d38365f0ee1682f3839256db83e6721e995efce5f2f713f7c8306a5481a865fa641adada50d6afbed54fa8ffa8372d6af2b2ba9cdada9e5fc63e0ff373793ff53ca07d4276253e6441c1f169b20b46d12885692295357f02c3242fcf894d12645516555ed95d71780772b0118f29da1a0db80a2949db9172bba8d8d48a90dc142d26d0274696cfcc950d36d6e0ae4f2702512755b004d26225527265613c450d66dc35c35299771f78a1193759d64ef5c77c3fd6be78d716460b52ec9f54cdeececa41cbe7f31900aee5ca4ec24f2002e3e9bb293dc8780dd4f2c088d03ca2e754b46daed02f26911f292b67b04e8af1334f4a3b15345774a84a6aca858d35cd370b1ae580dbda6e8962e194e5d6ec875c5214a4e55c832828395e2835375973fb902fb1e16ef138f4e66c1ecf5077fa62523f6d4ff58e001c1744dc775b950e0a5885ea522122bf7e69372e1b2c293b5fd197cfa186aac7e231d3645e31942905f12709254370ccdb0aed0782348654f68bced84b591c6cb06e46086081c4004fe7d17814465a7ee9d24c1cc238c4d0cafe1a9b413fd301d14e93c1984cfec3a2f357285d01bbb65d280f3a5f192d0ab3c1642ef3a09fce40d3a96691a75558597cfb17f45ecefa71debd15baafb4f2f493d8452a3bbd36bfb2164c1b737340b268bbd310acd22f6a27a7505d7268a3da0b2ac60cde8550e16e6cee1f31f430b47ee');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
