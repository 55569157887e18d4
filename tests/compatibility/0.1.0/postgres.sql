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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 5598829573944026004, 377, 428, 1798844904539, 740, '1798844902988058/base/16384/', '7725979996482253845/00000001/16384', 926975175732222455, 926975175061676361, 2, 20161, 0, 2372309289538247572, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, 8211510475404896919, 21616, 7552, 1798844912323, 1098, '1798844902988058/base/16384/', '7725979996482253845/00000001/16384', 926975177830270626, 0, 0, 0, 120, 4262675486024919027, 5, 14749);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -4961122512842707872, 78, 46, 1798844904157, '\x970093000100cf0cdd4702a9282149009196a177cf0b7ee3bb45dd3f3c0101ce001ca5f99291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -7585431831545833417, 97, 161, 1798844904272, '\x970193000100000090cf0cdd4702d11fd9f700', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 1978891215015667510, 178, 241, 1798844904352, '\x970093000100d396bb21f044c51837ce148f51439196a177cf113bf1dab3f357610101ce001ca6b99291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 6715584939575605148, 219, 264, 1798844904375, '\x970093000100cf1b766f1350266736ce28cac46e9196a177cf113bf1dab3f357610303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -4403071312120877933, 336, 404, 1798844904515, '\x970093000100cf5d328cebfe5df79cce28cac46e9196a177cf1808a9618162561d0101ce001ca765929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 5598829573944026004, 377, 428, 1798844904539, '\x970093000100d3c2e525f858526c93ce9e2c857e9196a177cf1808a9618162561d0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -8347405174131238082, 71, 119, 1798844904890, '\x970093000100cf0cdd47034e2d86a2009196a177cf0a2ce39019d813a00101ce001ca8af9291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -429695573800764685, 146, 320, 1798844905091, '\x970093000100d38c280f3877a65b3ececba453189196a177cf0a2ce39019d813a00303ce001ca9a5919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, 347525252612542337, 218, 361, 1798844905132, '\x970093000100d3fa096a26fa0c3af3ce4cf0febf9196a177cf0a2ce39019d813a00404ce001ca9cf919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 3898117929707225770, 279, 395, 1798844905166, '\x970093000100cf04d2a8604072cf81cef65a1d149196a177cf0a2ce39019d813a00505ce001ca9ec919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 7569385891366778869, 407, 419, 1798844905190, '\x970093000100cf3618e59a9cc7c2aacebc3a74ed9196a177cf0a2ce39019d813a00606ce001caa0891950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -8324623880644177061, 488, 446, 1798844905217, '\x970093000100cf690bdc5d26c537f5ce02bdc2489196a177cf0a2ce39019d813a00707ce001caa24919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -4558412545737336705, 538, 485, 1798844905256, '\x970093000100d38c78feafb178535bcefa02a7239196a177cf0a2ce39019d813a00808ce001caa3b91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -3589394249083250622, 694, 509, 1798844905280, '\x970093000100d3c0bd43f0efa4587fcefa02a7239196a177cf0a2ce39019d813a00909ce001caa60919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343930352e3237363738392c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 3382505862319575384, 969, 561, 1798844905332, '\x970093000100d3ce2fe8f2a8901842ce38be812c9196a177cf0a2ce39019d813a00a0ace001caa7c91950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdd47034e2d86a4c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343930352e3237363738392c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdd47034e2d86a400c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 7518339693362694325, 1131, 589, 1798844905360, '\x970093000100cf2ef11329163c1158ce569dc00f9196a177cf0a2ce39019d813a00b0bce001caaa9919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343930352e333439313631342c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 6922447100174672936, 1320, 629, 1798844905400, '\x970093000100cf6856821e039a48b5ced1f2402a9196a177cf0a2ce39019d813a00c0cce001caad091950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 8105535421972941841, 1503, 681, 1798844905452, '\x970093000100cf601178f5fe582428cebc5c97639196a177cf0a2ce39019d813a00d0dce001cab0b91950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 6716897956236953056, 1699, 699, 1798844905470, '\x970093000100cf707ca585750b0c11ce31ab0fd19196a177cf0a2ce39019d813a00e0ece001cab2091950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 6449798677820267509, 1842, 1239, 1798844906010, '\x970093000100cf5d37371a820d05e0ce2fb5d3df9196a177cf3f35812a11b546d90101ce001cad359291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f636566623832393038643966326631352f333134303935343137633435316166662fc40e22636c69656e743a32393331372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 1782966252582269862, 2565, 1281, 1798844906052, '\x970093000100cf598249b99842dbf5ce8e3bc41c9196a177cf3f35812a11b546d90303ce001cad6491950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f63656662383239303864396632663135020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f63656662383239303864396632663135c4f97b2270726f6772616d223a2263656662383239303864396632663135222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313538333939313934367d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930362e303437383139362c2273747265616b5f7374617274223a313739383834343930362e303437383139367d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 6039466946480520320, 3015, 1430, 1798844906201, '\x970093000100cf18be5e5c33acf3a6ce9d41fafc9196a177cf0a2ce39019d813a00f0fce001cadf391950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930362e303437383139362c2273747265616b5f7374617274223a313739383834343930362e303437383139362c2272756e73223a5b7b227363686564756c6564223a313739383834343930362e302c2274726967676572223a226d616e75616c2d3238643761333031227d5d2c226c6173745f74726967676572223a226d616e75616c2d3238643761333031227d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -5682621668230544828, 3169, 1469, 1798844906240, '\x970093000100cf53d07f3079af3c80ce8a07b2ab9196a177cf3f35812a11b546d90404ce001cae10919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343930362e323230333630332c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 992905663039031746, 3792, 1505, 1798844906276, '\x970093000100d3b12345b3582e4244ce6947a40e9196a177cf3f35812a11b546d90505ce001cae4591950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930362e303437383139362c2273747265616b5f7374617274223a313739383834343930362e303437383139362c2272756e73223a5b7b227363686564756c6564223a313739383834343930362e302c2274726967676572223a226d616e75616c2d3238643761333031222c2273746172746564223a313739383834343930362e323732363837342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234393139373039363937362c22776f726b6572223a22636c69656e743a3239333137222c2273746172746564223a313739383834343930362e323732363837347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3238643761333031222c226f776e6572223a2233313430393534313763343531616666222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -5357320448060869577, 4558, 1553, 1798844906324, '\x970093000100cf0dc782709cea49c2cef826939f9196a177cf3f35812a11b546d90606ce001cae7791950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30315432333a30383a32365a2f6d616e75616c2d3238643761333031222c227363686564756c6564223a22323032372d30312d30315432333a30383a32365a222c2273746172746564223a22323032372d30312d30315432333a30383a32362e3237323638375a222c22656e646564223a22323032372d30312d30315432333a30383a32362e3330313336335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3239333137222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930362e303437383139362c2273747265616b5f7374617274223a313739383834343930362e303437383139362c226c6173745f74726967676572223a226d616e75616c2d3238643761333031222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834343930362e302c226f776e6572223a2233313430393534313763343531616666222c226c6173745f656e646564223a313739383834343930362e333031333633357d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 1952629313361503490, 4613, 1583, 1798844906354, '\x970093000100d3b5a6f96fd1653437cebbbf855f9196a177cf3f35812a11b546d90707ce001cae96919327cf0cdd47034e2d86a8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -4842099642966660222, 4668, 1637, 1798844906408, '\x970093000100cf1b192203d8ed6502cea99c180f9196a177cf3f35812a11b546d90808ce001caec5919327cf0cdd47034e2d86a7c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 7143569126664231777, 4709, 1673, 1798844906444, '\x970093000100d3bccd68077ded2b82ce7eefce2e9196a177cf3f35812a11b546d90909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 5016829767957058278, 5212, 1721, 1798844906492, '\x970093000100cf63230e45bf44db61ce7eefce2e9196a177cf0a2ce39019d813a01010ce001caf1b91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930362e303437383139362c2273747265616b5f7374617274223a313739383834343930362e303437383139362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3238643761333031222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834343930362e302c226f776e6572223a2233313430393534313763343531616666222c226c6173745f656e646564223a313739383834343930362e333031333633357d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -3704796868260782522, 5270, 1740, 1798844906511, '\x970093000100cf459f5c17f9af92e6ce15f9b8039196a177cf0a2ce39019d813a01111ce001caf31919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -8972963265099831555, 5328, 1753, 1798844906524, '\x970093000100d3cc95eae08e561e46ce15f9b8039196a177cf0a2ce39019d813a01212ce001caf37919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -3562108473396637260, 5386, 1772, 1798844906543, '\x970093000100d38379a173811866fdce15f9b8039196a177cf0a2ce39019d813a01313ce001caf51919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -1642305083013025293, 5444, 1794, 1798844906565, '\x970093000100d3ce90d9375fc8d1b4ce15f9b8039196a177cf0a2ce39019d813a01414ce001caf67919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -7901092678367041406, 5502, 1813, 1798844906584, '\x970093000100d3e9355c3a7230b1f3ce15f9b8039196a177cf0a2ce39019d813a01515ce001caf74919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -5437330002453489123, 5560, 1822, 1798844906593, '\x970093000100d39259ae12207e2882ce15f9b8039196a177cf0a2ce39019d813a01616ce001caf83919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -6206920674253378782, 5618, 1839, 1798844906610, '\x970093000100d3b48ab92bc52f9a1dce15f9b8039196a177cf0a2ce39019d813a01717ce001caf94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -8781500183524691653, 5676, 1858, 1798844906629, '\x970093000100d3a9dc96884e196b22ce15f9b8039196a177cf0a2ce39019d813a01818ce001cafa7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -1544996013344978681, 5734, 1872, 1798844906643, '\x970093000100d38621d81c05fbb13bce15f9b8039196a177cf0a2ce39019d813a01919ce001cafb5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 142203565618303943, 5792, 1900, 1798844906671, '\x970093000100d3ea8f124fc52d8907ce15f9b8039196a177cf0a2ce39019d813a01a1ace001cafd1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 8013279505391811239, 5850, 1918, 1798844906689, '\x970093000100cf01f93563b67913c7ce15f9b8039196a177cf0a2ce39019d813a01b1bce001cafe3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -5474660108660700404, 5908, 1945, 1798844906716, '\x970093000100cf6f34e34104cbfaa7ce15f9b8039196a177cf0a2ce39019d813a01c1cce001caffb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -8419147084355685121, 5966, 1977, 1798844906748, '\x970093000100d3b40619a31d470b0cce15f9b8039196a177cf0a2ce39019d813a01d1dce001cb01b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -470228044896772012, 6024, 1988, 1798844906759, '\x970093000100d38b292e555536b4ffce15f9b8039196a177cf0a2ce39019d813a01e1ece001cb027919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, -5064874814955019918, 6082, 2001, 1798844906772, '\x970093000100d3f9796a15a4806054ce15f9b8039196a177cf0a2ce39019d813a01f1fce001cb033919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 8859195811957300528, 6140, 2017, 1798844906788, '\x970093000100d3b9b5f330cec8a172ce15f9b8039196a177cf0a2ce39019d813a02020ce001cb043919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -5166187473295327922, 6198, 2041, 1798844906812, '\x970093000100cf7af22fa72757dd30ce15f9b8039196a177cf0a2ce39019d813a02121ce001cb052919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 1197880734851183916, 6256, 2062, 1798844906833, '\x970093000100d3b84e03dd5b28bd4ece15f9b8039196a177cf0a2ce39019d813a02222ce001cb073919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -3818344774454040731, 6314, 2089, 1798844906860, '\x970093000100cf109fba2e8416b52cce15f9b8039196a177cf0a2ce39019d813a02323ce001cb083919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -4920374310385899385, 6372, 2111, 1798844906882, '\x970093000100d3cb0283a878b2a765ce15f9b8039196a177cf0a2ce39019d813a02424ce001cb0a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -8812552521785206986, 6430, 2139, 1798844906910, '\x970093000100d3bbb751a24b7da887ce15f9b8039196a177cf0a2ce39019d813a02525ce001cb0b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 7495891458823169939, 6488, 2162, 1798844906933, '\x970093000100d385b3862c1e851736ce15f9b8039196a177cf0a2ce39019d813a02626ce001cb0d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 4562370695308976711, 6546, 2203, 1798844906974, '\x970093000100cf6806c1911e0a2793ce15f9b8039196a177cf0a2ce39019d813a02727ce001cb0e7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 2259158066170408199, 6604, 2233, 1798844907004, '\x970093000100cf3f50cbf9938b2247ce15f9b8039196a177cf0a2ce39019d813a02828ce001cb117919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 2266653345948989087, 6662, 2304, 1798844907075, '\x970093000100cf1f5a244aa98bad07ce15f9b8039196a177cf0a2ce39019d813a02929ce001cb14f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 1105256433865692693, 6720, 2333, 1798844907104, '\x970093000100cf1f74c5357a3d769fce15f9b8039196a177cf0a2ce39019d813a02a2ace001cb16f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 7951595733862141650, 6778, 2349, 1798844907120, '\x970093000100cf0f56a8dee6479615ce15f9b8039196a177cf0a2ce39019d813a02b2bce001cb190919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, 4640365970299583400, 6836, 2389, 1798844907160, '\x970093000100cf6e59be30ca5d4ed2ce15f9b8039196a177cf0a2ce39019d813a02c2cce001cb1b3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 6799424079962145780, 6894, 2437, 1798844907208, '\x970093000100cf4065e443a7847ba8ce15f9b8039196a177cf0a2ce39019d813a02d2dce001cb1d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 3551333405591054698, 6952, 2465, 1798844907236, '\x970093000100cf5e5c682d036183f4ce15f9b8039196a177cf0a2ce39019d813a02e2ece001cb1f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -863476196230313365, 7010, 2504, 1798844907275, '\x970093000100cf3148deeaa73ba96ace15f9b8039196a177cf0a2ce39019d813a02f2fce001cb21f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -826592457917167290, 7068, 2541, 1798844907312, '\x970093000100d3f40450f973afca6bce15f9b8039196a177cf0a2ce39019d813a03030ce001cb244919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 9083443171551328315, 7126, 2553, 1798844907324, '\x970093000100d3f4875a89fbd48946ce15f9b8039196a177cf0a2ce39019d813a03131ce001cb25b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -8435127310578357018, 7184, 2593, 1798844907364, '\x970093000100cf7e0edf7039c3b83bce15f9b8039196a177cf0a2ce39019d813a03232ce001cb284919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 4037913132252017051, 7242, 2605, 1798844907376, '\x970093000100d38af06866f9c7ece6ce15f9b8039196a177cf0a2ce39019d813a03333ce001cb293919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -3518639577524549542, 7300, 2621, 1798844907392, '\x970093000100cf38098c9999c4319bce15f9b8039196a177cf0a2ce39019d813a03434ce001cb2a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 2694038967076067521, 7358, 2637, 1798844907408, '\x970093000100d3cf2b47f26104c85ace15f9b8039196a177cf0a2ce39019d813a03535ce001cb2ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -4186605973898280365, 7416, 2653, 1798844907424, '\x970093000100cf2563262abba118c1ce15f9b8039196a177cf0a2ce39019d813a03636ce001cb2bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 4945956770039259500, 7474, 2667, 1798844907438, '\x970093000100d3c5e6300c5f43c253ce15f9b8039196a177cf0a2ce39019d813a03737ce001cb2d1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -7769559128398244736, 7532, 2685, 1798844907456, '\x970093000100cf44a3917a40a0e16cce15f9b8039196a177cf0a2ce39019d813a03838ce001cb2e0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -297005471441416782, 7590, 2733, 1798844907504, '\x970093000100d3942cfb233a6dd480ce15f9b8039196a177cf0a2ce39019d813a03939ce001cb2ef919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -203174847246100668, 7648, 2756, 1798844907527, '\x970093000100d3fbe0d318ea630db2ce15f9b8039196a177cf0a2ce39019d813a03a3ace001cb31d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 3680996090248112968, 7706, 2769, 1798844907540, '\x970093000100d3fd2e2d8d8a9a1744ce15f9b8039196a177cf0a2ce39019d813a03b3bce001cb336919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 5232813550188182381, 7764, 2793, 1798844907564, '\x970093000100cf33158670fad72b48ce15f9b8039196a177cf0a2ce39019d813a03c3cce001cb340919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -5221621406313320318, 7822, 2813, 1798844907584, '\x970093000100cf489eb03302d13b6dce15f9b8039196a177cf0a2ce39019d813a03d3dce001cb357919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -8609582056851663463, 7880, 2825, 1798844907596, '\x970093000100d3b78912ff0d1e7082ce15f9b8039196a177cf0a2ce39019d813a03e3ece001cb36c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -4791345175245613421, 7938, 2845, 1798844907616, '\x970093000100d388849ebc1cc79599ce15f9b8039196a177cf0a2ce39019d813a03f3fce001cb374919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -232205699204477926, 7996, 2853, 1798844907624, '\x970093000100d3bd81b8f2e1341693ce15f9b8039196a177cf0a2ce39019d813a04040ce001cb38c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -8456228534903899772, 8054, 2876, 1798844907647, '\x970093000100d3fcc70a2598188c1ace15f9b8039196a177cf0a2ce39019d813a04141ce001cb3a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 5205122669284390249, 8112, 2884, 1798844907655, '\x970093000100d38aa570f35587f984ce15f9b8039196a177cf0a2ce39019d813a04242ce001cb3aa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -8958611861687837185, 8186, 3905, 1798844908676, '\x970093000100cf483c4f7d63077569ce15f9b8039196a177cf0a2ce39019d813a04343ce001cb7a2919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -1594610482081322449, 8262, 3929, 1798844908700, '\x970093000100d383ac9df9ff7eddffce08994ebc9196a177cf0a2ce39019d813a04444ce001cb7bc919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 7183369446143023110, 8335, 3943, 1798844908714, '\x970093000100d3e9dece37146daa2fce22a193ec9196a177cf0a2ce39019d813a04545ce001cb7cd919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -5375547144913742588, 8397, 3949, 1798844908720, '\x970093000100cf63b07473bfbfd806ce3fd7c83e9196a177cf0a2ce39019d813a04646ce001cb7d3919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 6024138924171632662, 8528, 3985, 1798844908756, '\x970093000100d3b566385a420d1504ce42f254419196a177cf0a2ce39019d813a04747ce001cb7e891950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 4545634579456136351, 8610, 4013, 1798844908784, '\x970093000100cf539a0a6f2cdaa016ce86e6a1a39196a177cf0a2ce39019d813a04848ce001cb810919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -5068497717930534758, 8660, 4022, 1798844908793, '\x970093000100cf3f155690f337149fcec1ab27dc9196a177cf0a2ce39019d813a04949ce001cb81c91940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -8198562122715846305, 14285, 5050, 1798844909821, '\x970093000100cf23fbe9276138d725ce07c097499196a177cf0a2ce39019d813a06161ce001cbc21919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 4953095766297956602, 8818, 4040, 1798844908811, '\x970093000100d3b9a9142df9df589acec1ab27dc9196a177cf0a2ce39019d813a04a4ace001cb82e919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343930382e383130313336382c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -6358077797918778703, 9096, 4081, 1798844908852, '\x970093000100cf44bcee5b58ae50face9514fd9e9196a177cf0a2ce39019d813a04b4bce001cb85491950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdd47034e2d86aac0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4677b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343930382e383130313336382c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdd47034e2d86aa00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -2369421896054110986, 9259, 4097, 1798844908868, '\x970093000100d3a7c391ede8c0dab1ce275a61f39196a177cf0a2ce39019d813a04c4cce001cb861919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343930382e383631313533382c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -7214518602423265337, 9449, 4145, 1798844908916, '\x970093000100d3df1e1f56daa984f6ce64636cae9196a177cf0a2ce39019d813a04d4dce001cb87891950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 2877311199545028536, 9634, 4181, 1798844908952, '\x970093000100d39be0e18e251d17c7ce8a1716749196a177cf0a2ce39019d813a04e4ece001cb8b991950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -1249833080503563211, 9832, 4229, 1798844909000, '\x970093000100cf27ee434a95226fb8cedbf50d309196a177cf0a2ce39019d813a04f4fce001cb8d891950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 1139410804196085937, 9976, 4310, 1798844909081, '\x970093000100d3eea7b36f680d8c35ce1ed0613a9196a177cf2c1ac93899ded2df0101ce001cb92c9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f353036393739306362393665653862352f313934613837613462653535383232312fc40e22636c69656e743a32393331372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 4358953411936245299, 10703, 4354, 1798844909125, '\x970093000100cf0fd00016ed5990b1cef8b829499196a177cf2c1ac93899ded2df0303ce001cb96791950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35303639373930636239366565386235020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35303639373930636239366565386235c4fa7b2270726f6772616d223a2235303639373930636239366565386235222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313538333939313934367d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930392e3132343036322c2273747265616b5f7374617274223a313739383834343930392e3132343036327d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -8636320207768413602, 11154, 4489, 1798844909260, '\x970093000100cf3c7e1d088eefd633cebf17408f9196a177cf0a2ce39019d813a05050ce001cb9ed91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501357b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930392e3132343036322c2273747265616b5f7374617274223a313739383834343930392e3132343036322c2272756e73223a5b7b227363686564756c6564223a313739383834343930392e302c2274726967676572223a226d616e75616c2d3836383739333038227d5d2c226c6173745f74726967676572223a226d616e75616c2d3836383739333038227d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -8721552847570015248, 11309, 4513, 1798844909284, '\x970093000100d38825a087396f9a5ece08af42479196a177cf2c1ac93899ded2df0404ce001cba04919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343930392e323830333032332c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -6665882160606713335, 11933, 4549, 1798844909320, '\x970093000100d386f6d1e4d6caebf0cebab10b209196a177cf2c1ac93899ded2df0505ce001cba2491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e27b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930392e3132343036322c2273747265616b5f7374617274223a313739383834343930392e3132343036322c2272756e73223a5b7b227363686564756c6564223a313739383834343930392e302c2274726967676572223a226d616e75616c2d3836383739333038222c2273746172746564223a313739383834343930392e333132343336382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234393139373039363939372c22776f726b6572223a22636c69656e743a3239333137222c2273746172746564223a313739383834343930392e333132343336387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3836383739333038222c226f776e6572223a2231393461383761346265353538323231222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -7099579642441273708, 12702, 4582, 1798844909353, '\x970093000100d3a37e077e066c6a09ce612ad5379196a177cf2c1ac93899ded2df0606ce001cba4b91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30315432333a30383a32395a2f6d616e75616c2d3836383739333038222c227363686564756c6564223a22323032372d30312d30315432333a30383a32395a222c2273746172746564223a22323032372d30312d30315432333a30383a32392e3331323433375a222c22656e646564223a22323032372d30312d30315432333a30383a32392e3333373133325a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3239333137222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501597b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930392e3132343036322c2273747265616b5f7374617274223a313739383834343930392e3132343036322c226c6173745f74726967676572223a226d616e75616c2d3836383739333038222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834343930392e302c226f776e6572223a2231393461383761346265353538323231222c226c6173745f656e646564223a313739383834343930392e333337313331357d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 2588338004582053071, 12757, 4605, 1798844909376, '\x970093000100d39d7939ee2db16e94ce8fb8141d9196a177cf2c1ac93899ded2df0707ce001cba5d919327cf0cdd47034e2d86aec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 3647827219384273846, 12812, 4647, 1798844909418, '\x970093000100cf23eb9fb399c1b4cfcec318d8499196a177cf2c1ac93899ded2df0808ce001cba85919327cf0cdd47034e2d86adc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -6850124711179340999, 12853, 4676, 1798844909447, '\x970093000100cf329faf876d668bb6cedd13f3659196a177cf2c1ac93899ded2df0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -6803079092655095935, 13357, 4708, 1798844909479, '\x970093000100d3a0ef77de6307b339cedd13f3659196a177cf0a2ce39019d813a05151ce001cbac891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343930392e3132343036322c2273747265616b5f7374617274223a313739383834343930392e3132343036322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3836383739333038222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834343930392e302c226f776e6572223a2231393461383761346265353538323231222c226c6173745f656e646564223a313739383834343930392e333337313331357d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -8522095855957414989, 13415, 4737, 1798844909508, '\x970093000100d3a1969b9c0767ff81ce07c097499196a177cf0a2ce39019d813a05252ce001cbae4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 7569418547631405911, 13473, 4751, 1798844909522, '\x970093000100d389bb6ef893d46bb3ce07c097499196a177cf0a2ce39019d813a05353ce001cbaf3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 616017616403557937, 13531, 4770, 1798844909541, '\x970093000100cf690bfa1087d2bb57ce07c097499196a177cf0a2ce39019d813a05454ce001cbb08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -4448248735291438725, 13589, 4794, 1798844909565, '\x970093000100cf088c88c2211dee31ce07c097499196a177cf0a2ce39019d813a05555ce001cbb20919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 8602022827533112273, 13647, 4808, 1798844909579, '\x970093000100d3c244a557d45f897bce07c097499196a177cf0a2ce39019d813a05656ce001cbb2e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 369497576127599274, 13705, 4842, 1798844909613, '\x970093000100cf7760862fa8e993d1ce07c097499196a177cf0a2ce39019d813a05757ce001cbb50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 8593520299208723447, 13763, 4862, 1798844909633, '\x970093000100cf0520b8167a7412aace07c097499196a177cf0a2ce39019d813a05858ce001cbb64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -736814558582853226, 13821, 4886, 1798844909657, '\x970093000100cf7742512e8471cbf7ce07c097499196a177cf0a2ce39019d813a05959ce001cbb79919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 6776885216088536615, 13879, 4897, 1798844909668, '\x970093000100d3f5c64f1012553196ce07c097499196a177cf0a2ce39019d813a05a5ace001cbb85919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 7414453256429442048, 13937, 4925, 1798844909696, '\x970093000100cf5e0c5532d48db627ce07c097499196a177cf0a2ce39019d813a05b5bce001cbb98919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -532769423556960700, 13995, 4949, 1798844909720, '\x970093000100cf66e56df409371400ce07c097499196a177cf0a2ce39019d813a05c5cce001cbbb8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 6115682796461174083, 14053, 4977, 1798844909748, '\x970093000100d3f89b390831b29e44ce07c097499196a177cf0a2ce39019d813a05d5dce001cbbd4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -2527245854409239381, 14111, 4997, 1798844909768, '\x970093000100cf54df4519e2092d43ce07c097499196a177cf0a2ce39019d813a05e5ece001cbbe8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 3045970891466853637, 14169, 5009, 1798844909780, '\x970093000100d3dced6b490bdbd4abce07c097499196a177cf0a2ce39019d813a05f5fce001cbbf7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 2592922365825963813, 14227, 5037, 1798844909808, '\x970093000100cf2a457663360fcd05ce07c097499196a177cf0a2ce39019d813a06060ce001cbc00919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -1394927877612414418, 14343, 5061, 1798844909832, '\x970093000100d38e38db2fee8ca95fce07c097499196a177cf0a2ce39019d813a06262ce001cbc2b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 4978335523372685102, 14401, 5086, 1798844909857, '\x970093000100d3eca4387c679f5a2ece07c097499196a177cf0a2ce39019d813a06363ce001cbc3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -6678163981752140482, 14459, 5110, 1798844909881, '\x970093000100cf451699c83b56572ece07c097499196a177cf0a2ce39019d813a06464ce001cbc5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 7637119350033688718, 14517, 5130, 1798844909901, '\x970093000100d3a352653db3dafd3ece07c097499196a177cf0a2ce39019d813a06565ce001cbc70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 3511494898760661175, 14575, 5151, 1798844909922, '\x970093000100cf69fc7f95ee05288ece07c097499196a177cf0a2ce39019d813a06666ce001cbc85919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 626608136177470780, 14633, 5169, 1798844909940, '\x970093000100cf30bb56017739b8b7ce07c097499196a177cf0a2ce39019d813a06767ce001cbc95919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -4498158638135336593, 14691, 5201, 1798844909972, '\x970093000100cf08b228c7aa3a4d3cce07c097499196a177cf0a2ce39019d813a06868ce001cbcb6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 2503206369985520577, 14749, 5219, 1798844909990, '\x970093000100d3c193548d0696a16fce07c097499196a177cf0a2ce39019d813a06969ce001cbcc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -2644148991884436818, 14807, 5249, 1798844910020, '\x970093000100cf22bd2cee527b63c1ce07c097499196a177cf0a2ce39019d813a06a6ace001cbcde919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -1135451953530751988, 14865, 5288, 1798844910059, '\x970093000100d3db4e18804d855aaece07c097499196a177cf0a2ce39019d813a06b6bce001cbd00919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -626511182533055189, 14923, 5307, 1798844910078, '\x970093000100d3f03e1076d246b40cce07c097499196a177cf0a2ce39019d813a06c6cce001cbd18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -4061827280920920355, 14981, 5337, 1798844910108, '\x970093000100d3f74e2f661d4ead2bce07c097499196a177cf0a2ce39019d813a06d6dce001cbd34919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 7025482016209753053, 15039, 5369, 1798844910140, '\x970093000100d3c7a17d9bc5b7beddce07c097499196a177cf0a2ce39019d813a06e6ece001cbd57919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -3906721693317874197, 15097, 5389, 1798844910160, '\x970093000100cf617f86abd013d3ddce07c097499196a177cf0a2ce39019d813a06f6fce001cbd73919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -976586839485838309, 15155, 5399, 1798844910170, '\x970093000100d3c9c889519179bdebce07c097499196a177cf0a2ce39019d813a07070ce001cbd7d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 7289167810489711418, 15213, 5461, 1798844910232, '\x970093000100d3f272777194200c1bce07c097499196a177cf0a2ce39019d813a07171ce001cbda0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 5009495417991750085, 15271, 5494, 1798844910265, '\x970093000100cf6528538104737b3ace07c097499196a177cf0a2ce39019d813a07272ce001cbdcb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -6037111335043923640, 15329, 5525, 1798844910296, '\x970093000100cf45854d8a8d5861c5ce07c097499196a177cf0a2ce39019d813a07373ce001cbdef919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -4049050697487916793, 15387, 5549, 1798844910320, '\x970093000100d3ac37df3a0d390148ce07c097499196a177cf0a2ce39019d813a07474ce001cbe11919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 1582255008944561028, 15445, 5569, 1798844910340, '\x970093000100d3c7cee1d7eaaf6107ce07c097499196a177cf0a2ce39019d813a07575ce001cbe23919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 4167664660340990594, 15503, 5609, 1798844910380, '\x970093000100cf15f54c8c28391b84ce07c097499196a177cf0a2ce39019d813a07676ce001cbe44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -966008588667578650, 15561, 5631, 1798844910402, '\x970093000100cf39d684ed6692e282ce07c097499196a177cf0a2ce39019d813a07777ce001cbe63919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -3965741917709764898, 15619, 5668, 1798844910439, '\x970093000100d3f2980c4e867e16e6ce07c097499196a177cf0a2ce39019d813a07878ce001cbe8a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -1785740914879000977, 15677, 5689, 1798844910460, '\x970093000100d3c8f6dabcbc0876dece07c097499196a177cf0a2ce39019d813a07979ce001cbe94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 4739670765732334720, 15735, 5713, 1798844910484, '\x970093000100d3e737c61963c18e6fce07c097499196a177cf0a2ce39019d813a07a7ace001cbeab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 8751179540596480043, 15793, 5745, 1798844910516, '\x970093000100cf41c6b17317c78c80ce07c097499196a177cf0a2ce39019d813a07b7bce001cbecf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -3780989832137072753, 15851, 5773, 1798844910544, '\x970093000100cf79726f6d2aeb582bce07c097499196a177cf0a2ce39019d813a07c7cce001cbeec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 1616746377383330154, 15909, 5791, 1798844910562, '\x970093000100d3cb8739c7bc1b1f8fce07c097499196a177cf0a2ce39019d813a07d7dce001cbefb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 2450068770684578156, 15967, 5825, 1798844910596, '\x970093000100cf166fd643abd5416ace07c097499196a177cf0a2ce39019d813a07e7ece001cbf23919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -3788388209561354204, 16025, 5845, 1798844910616, '\x970093000100cf22006490dfeea96cce07c097499196a177cf0a2ce39019d813a07f7fce001cbf32919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 8831813770012585832, 16085, 5858, 1798844910629, '\x970093000100d3cb6cf0fec1d14024ce07c097499196a177cf0a2ce39019d813a0cc80cc80ce001cbf48919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 6880262385027966792, 16145, 5893, 1798844910664, '\x970093000100cf7a90e7d4b400ef68ce07c097499196a177cf0a2ce39019d813a0cc81cc81ce001cbf5f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 4691493982537974752, 16205, 5901, 1798844910672, '\x970093000100cf5f7b9a2f9d12e748ce07c097499196a177cf0a2ce39019d813a0cc82cc82ce001cbf73919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -31772075374839214, 16265, 5926, 1798844910697, '\x970093000100cf411b88eba70f03e0ce07c097499196a177cf0a2ce39019d813a0cc83cc83ce001cbf8c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 646996566424121069, 16340, 6961, 1798844911732, '\x970093000100d3ff8f1f773d817a52ce07c097499196a177cf0a2ce39019d813a0cc84cc84ce001cc393919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 3952040385600372313, 16417, 6974, 1798844911745, '\x970093000100cf08fa97f3009b6eedce8e21edde9196a177cf0a2ce39019d813a0cc85cc85ce001cc3a4919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 550108519147396350, 16491, 6989, 1798844911760, '\x970093000100cf36d877cab9b53e59cee7e8888d9196a177cf0a2ce39019d813a0cc86cc86ce001cc3ae919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -1306579238290367317, 16554, 7002, 1798844911773, '\x970093000100cf07a260c897b25cfece2af6d1b49196a177cf0a2ce39019d813a0cc87cc87ce001cc3c0919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 7472049822496890408, 16684, 7025, 1798844911796, '\x970093000100d3edde191af6cd5cabce6a4074569196a177cf0a2ce39019d813a0cc88cc88ce001cc3c891950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 8869512613016969246, 16767, 7041, 1798844911812, '\x970093000100cf67b20db995f29e28cefba6a2e59196a177cf0a2ce39019d813a0cc89cc89ce001cc3e3919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -4632256303990963528, 16819, 7048, 1798844911819, '\x970093000100cf7b16d6ba95b9201eceaa3984f39196a177cf0a2ce39019d813a0cc8acc8ace001cc3ee91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 5328495757057902850, 16978, 7070, 1798844911841, '\x970093000100d3bfb6eb6f2c0e02b8ceaa3984f39196a177cf0a2ce39019d813a0cc8bcc8bce001cc404919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343931312e383339383935372c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -8921426543269015309, 17256, 7093, 1798844911864, '\x970093000100cf49f29ea8d29cc902ce584ad0e39196a177cf0a2ce39019d813a0cc8ccc8cce001cc41891950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdd47034e2d86b0c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4677b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343931312e383339383935372c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdd47034e2d86b000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 1463819889291932464, 17419, 7114, 1798844911885, '\x970093000100d38430b9d39eb590f3ce20ebd52f9196a177cf0a2ce39019d813a0cc8dcc8dce001cc430919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343931312e3838333932352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -4501682442899555296, 17610, 7138, 1798844911909, '\x970093000100cf1450886f0465b330cea979a1789196a177cf0a2ce39019d813a0cc8ecc8ece001cc44891950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -9092198199438334744, 17795, 7158, 1798844911929, '\x970093000100d3c186cfab4b5bfc20ce3ff5aae29196a177cf0a2ce39019d813a0cc8fcc8fce001cc45c91950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 4125399136213106784, 18101, 7174, 1798844911945, '\x970093000100d381d205e8ff0824e8ceb238a6e19196a177cf0a2ce39019d813a0cc90cc90ce001cc46c9a9308cf0cdd47034e2d86b2c29308cf0cdd47034e2d86b1c29308cf0cdd47034e2d86b0c29308cf0cdd47034e2d86acc29308cf0cdd47034e2d86abc29308cf0cdd47034e2d86aac29308cf0cdd47034e2d86a6c29308cf0cdd47034e2d86a5c29308cf0cdd47034e2d86a4c2950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 358634253731567713, 18244, 7234, 1798844912005, '\x970093000100cf39405ca836af8060ce826324cf9196a177cf1f643a9ff5e194430101ce001cc4a09291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f366237313932376636333037643139332f346163643863616235303161383831332fc40e22636c69656e743a32393331372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -3572109359436535351, 18967, 7251, 1798844912022, '\x970093000100cf04fa1ff421f51861ceeee8e6fc9196a177cf1f643a9ff5e194430303ce001cc4b991950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f36623731393237663633303764313933020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f36623731393237663633303764313933c4f97b2270726f6772616d223a2236623731393237663633303764313933222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313538333939313934367d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343931322e303231323539382c2273747265616b5f7374617274223a313739383834343931322e303231323539387d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -4735094854474732865, 19419, 7374, 1798844912145, '\x970093000100d3ce6d5176a3efe9c9ceb1c537a79196a177cf0a2ce39019d813a0cc9acc9ace001cc52e91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343931322e303231323539382c2273747265616b5f7374617274223a313739383834343931322e303231323539382c2272756e73223a5b7b227363686564756c6564223a313739383834343931322e302c2274726967676572223a226d616e75616c2d3336333139663737227d5d2c226c6173745f74726967676572223a226d616e75616c2d3336333139663737227d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 1159050698693780450, 19573, 7402, 1798844912173, '\x970093000100d3be4990514540eabfce224f3fe39196a177cf1f643a9ff5e194430404ce001cc548919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32393331372c2273696e6365223a313739383834343931322e313634303232342c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 8390829003507926221, 20194, 7428, 1798844912199, '\x970093000100cf1015c678344fa3e2ce7d67eee79196a177cf1f643a9ff5e194430505ce001cc56391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343931322e303231323539382c2273747265616b5f7374617274223a313739383834343931322e303231323539382c2272756e73223a5b7b227363686564756c6564223a313739383834343931322e302c2274726967676572223a226d616e75616c2d3336333139663737222c2273746172746564223a313739383834343931322e3139303730372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234393139373039373031382c22776f726b6572223a22636c69656e743a3239333137222c2273746172746564223a313739383834343931322e3139303730377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3336333139663737222c226f776e6572223a2234616364386361623530316138383133222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -2201883332285252754, 20960, 7449, 1798844912220, '\x970093000100cf74723685ad2284cdcee0c9fee59196a177cf1f643a9ff5e194430606ce001cc57991950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30315432333a30383a33325a2f6d616e75616c2d3336333139663737222c227363686564756c6564223a22323032372d30312d30315432333a30383a33325a222c2273746172746564223a22323032372d30312d30315432333a30383a33322e3139303730375a222c22656e646564223a22323032372d30312d30315432333a30383a33322e3230353737395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3239333137222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343931322e303231323539382c2273747265616b5f7374617274223a313739383834343931322e303231323539382c226c6173745f74726967676572223a226d616e75616c2d3336333139663737222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834343931322e302c226f776e6572223a2234616364386361623530316138383133222c226c6173745f656e646564223a313739383834343931322e323035373738367d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 6017782556564602265, 21015, 7461, 1798844912232, '\x970093000100d3e17156c67e48bb6eceb418efce9196a177cf1f643a9ff5e194430707ce001cc588919327cf0cdd47034e2d86b4c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -5736104946665508322, 21070, 7525, 1798844912296, '\x970093000100cf5383755a03933d99ce0714432e9196a177cf1f643a9ff5e194430808ce001cc5c4919327cf0cdd47034e2d86b3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, -8035248243879532346, 21111, 7538, 1798844912309, '\x970093000100d3b06542f133a4321ece6262886d9196a177cf1f643a9ff5e194430909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 8211510475404896919, 21616, 7552, 1798844912323, '\x970093000100d3907d104b757aa8c6ce6262886d9196a177cf0a2ce39019d813a0cc9bcc9bce001cc5e091950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834343931322e303231323539382c2273747265616b5f7374617274223a313739383834343931322e303231323539382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3336333139663737222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834343931322e302c226f776e6572223a2234616364386361623530316138383133222c226c6173745f656e646564223a313739383834343931322e323035373738367d0000c2c200c2c2c20090cf0cdd47034e2d86a20001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2372309289538247572, 0, '\x78019b7c9ee7ae3bd34a0d454f38e30e832003101c61808bc019934112e79880c459e18e730c0e0c0c87182734300000134b14e1');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2372309289538247572, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3877329797378924605, 0, '\x78019b7c5e35594d6bf7428983e779eeba33fbe9b62dbac32068237a96cbf79ce8cf1dcc471860e22b608c45936d181818ce310189b3c2bde7181c18180e314e6860000060b71b0f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3877329797378924605, 1, '\x7801014100beff97909090909292cf3f35812a11b546d994cd06890a80a092cf0a2ce39019d813a094cd0a4d3581359d02c215cf0cdd47034e2d86a200009090c2000000c2a09090cad71bb9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3877329797378924605, 2, '\x7801cd54cb6e2345148d83323093284223b16181acd28c40e0b8ab1f76775b6231524620010342b30a4256b9baba5371bbaba94732c1ea2d6b64a9c5861d8f2f69d67c01dfc09a15dc72a7ed4cf02cd8615bb2ead67d9cbaf79cfbc38fabe630e552696776ad99aa9bfdbdbf0f0e7a7babe6a83553910b23ebe620938c15bdfd7db8ba89608b525fd7cd5eeb7fdcfab3172597bcc82022279ac97bf77abf1ffdf1d16bcf4ebefb69d5bcfb8d1112cc4e268529957325e49c49e5e0973fa46ede5ca2822c189aa0755e543d78b049f4ebaa79a74b742166ca59bb3cf6301c1ca5217ffd5b6ffe72823edca1014a58ca0baeb928d06489e6bc48a082a2e72c3139837b2aed0dc27dbfefc2f77d30e96fc1f0d4485132e70b22b9021bd1dabe5ea14934403342e7224da770728778802e38dc4a7bc4435c0d50c60a068f5ed774a184914a48f00de3280a82188f87380823371e0f90d29291f914de20f56e0faea625318a016e2d0d1ba09c283dd592671983a468410a43f2132f4a42e26317b04a46854c6c00145f7b2b43295316ee2d080324ae0027a4f0dd00c7a3c00d693072499a428e75182bda2cdb2028e08ffd5175fcd601d0c27be54c2e61c6f07ce55096ce222fc65112a75eea8eeae6af252aa5c8245940e5bbd750f95c6c49f0ff99e142acf902d4316529a41e52b12861c4339e737d3d6c5b0ee8156887b229f08bce958127baa3c88f63370ec6d5f1b195d9075dd372012e1b26dbd35d558475932ea1210aa88168ce59a1a144c961b25eecbb2194e30505c96cc63a1a7ae1388c62f06272c12d5f81039724375658e4e32f313d15979f7a67252d9ee1cf2fb2abcf4e9f7c88aad7dfd8ef44fbf3aac1bb212ab620e5b990ec2eceb86e4eff2b4e3f88ddb11bdc02ea55f7ef6f14ffcbaa79bb43210d10e9b6e271ddfcb944b60dedaeb034713cec8527d885df73cf9fe068e28dcf9c7f8ba393be0dde15626768c568e5b3cb011aec8da3f00cfc6ee4b1d3ab158af5da6e0e9844bbfe20733bcd768ce0248c0642d91925a2b06be946df9deaab870f2d77deeb5a62779ed93625219acc88620e2f4e126166ba6e9e2f91be2e6dc6ce06596f2fd87e1704762a0c50cb5245e409b374f3301e8e06d06360d05788147de8f6d7d5d19145f1e81528e01133f1c269ffeae6930d82d672b7fec66ad7692e3228baadefb6f51346600e6e7578d8dbfb7efdf90733ae260e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3877329797378924605, 3, '\x78019b3e61cab4f33c77dd99fd74db169f63558b610012b1fb0e2f3804175e0217fe8b2cbc14261ce78b2cbc0c2e5c0a149e0002007dfd2b41');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3877329797378924605, 4, '\x7801ed56cb6e1331146d9a42a18ff401488805aa2c10a84c339e47e6d12d207608891d0845ce8c2771938c83eda12d51b6ac2b55113f80049fc16258b362072b7e843b79358968d32ed854248bc8f6f1bdf63df71ce7e3d1d1cfb9dbc7e94ac484547ac01b3c11b9af5313f3dd342f6898cbe5e68ed3a53eb4ca639a07e0d870a19b2e48cee37c3ec32df771b4d9528757003818570e1595d9b830583f6831c1e2ea55987af436e18228aa377850977a0f70dfc4d948c7931f77f182f86bddf4711bd5b8546817050d46638534d46221da357dcb703524591c50b46bb8bee7d9b68f4b45d3755ccf0714154da624ac75161773df577e3dcb3fdff9f0e938c57f3fb0a44dd2aa7141a74fed5f87533f186eaa0a9eb4a4becf459d0a398d254b80bd37c44a45547252129ea80a3fd0fb3fcb007c780a30248a5488a43a8b77429e54d40a805f0ec17bbc72121306a3b30434aa78a68fbdd08fccc828e9966163bf641b6e60970c1245d3a70d5721ae796adc777041c663a94f072ec0b6bba76ecb6e4dcf0159eba63fda28264de00ff5da660b6e03fc8634623153901aedb6519dc5403792418d864983c27a20b21584b7ac2d03bedb30a5dec3c4d344f016d55f10c124cc11a5b23e860ef0345421419d475139eb8722d6d01e8355910d7111773454a531852eeee5342045222417637de514b1ed7a86ef40cb294149bd0cd714d096a3ce1b213a854226a5ed61812675911136a90a03afcfaee746f75bceb98cd5d2904862a0e1757b4431d03d5e556057b06a95021da849e28434764c2f7489850dd479a3a10691aa7c06a4b0360f74dc19d291a51bb9548f8dcdd9e5df84f2fffe5ffee9f267620015d049c64cd7743cd71e5720486a20c74cd28ad7292818dcdab47dc377b1eff82e28ab6faa4073dfeafb1e0f4a3e2349e71c1da021be0fea86b8d38608b1992cd768032ea044423b858dfcc5a47ba39b3eb9d80be5144d135b0eb6269ea8f5f5d113f5e5df78fdcd6e5a982ceceaea28e7e799867e0b14f0ea722a6086818043d1808bb0d7e503bb91491050993d26c33f1e60ff67f6592f098dfb514e368189598e55ea143617e68ee0f3071c1721cc');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4262675486024919027, 0, '\x78019b7c5e69afcebba0eae483e779eeba33fbe9b62dbac32058a1755624f91cfb81e99e471860e2eb608c45932b181818ce310189b3c27de7181c18180e314e68600000b3e81c7e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4262675486024919027, 1, '\x78019b3e0108264f3a6f6fdaa825b8d5ede694b36c9d5c0d0b269dd7913a6931f3dea5fb53ce0ab98005b8741e4f90bc21bc60ca5991e4ccc6ccb94c87b4cef3dc7567f6d36d5bc4c03061c221060686430b264c000053562508');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4262675486024919027, 2, '\x7801cd575b6fe344146e8bbab0db5260252e6aa1cd4e591596349ef125b623f1805404124b17a1e58122544d9c49eac6f198b1dd6e89fcca338a64f103b8485c7e8679e60fc06f805778813371eca469525a691f368914f9cc9c73bef9e69b73c6dffcbef0ca205b69bb228c94e659c4c2345b5af8777979716190ade666877b3c1669b6dc118cf98b4b4b3034f260bd203a4bb3857cfe5a3e9f3d0a5ce1fa1df0f068c4c48d1b8bbfadfef1de53fbbb5f7d3bc876be88b900b3d2113c0e42e5948b2e13a182cf7f689a3ddf473eed31d440c3b828b975ab0cf4c3550391769abd50060a99c3fd164ab6b6ca48bf0cb2cd02d2316f86ca30d95d15c38312468034fd75b15b46188e56600c55518bb55ddf8d5ceea3461f755d88dc40a173c45ab1c760dc117204e18a5621f0bd07a6e84b30bc1b0b1e30e5232adc106c348a248f216a5855d4a44e97b7db87f0446ab88a8e5d1815f211d77052451de633a06f9893408a58845cc05cd3b62c5db771bd8675d32276bd8ac24830da3d84358868f60c373c0c681c32c01d8998559147c3e830126ea7c32028ea513fa6deae6ab54caa6102580510285ad201920f6787b1e3b050c29d805045fc147042088de8d83674623aba4168bb0d31866ecccfa38c9d208156d78c64edc56510983a774f4e402db0fc507158bb69a936b65a765b6d1323cdfeeea340f08ea03dc83c3d0c998ff8584e4fce1ef6f8502f209d3808b8886a0eef05b0c54dd773a3b35a4e39a00fe1143aec10f4e574c31896480c4bb36d62ebf5646d4d1ed8ad73a4e5629f52f271a9e47cf8c9a1e18294ed1a51755c57e72a793ce18a42b6ea96696bd8baa2906d79000b2103cdd432a9de648661a9aa3c0c33856cd734cd241a3192ed7b52c8dafc3d29956ce0ba6ddad869da75c6ac2628f99f49254f0f8f95fca4ede1e390f2f6b694f25b056d1e07b59745593e4db70a33cdda7d38db215439e4782ef323602870a148a9b6464cd08feb3bd047ca0a65d454b36e5a36cc62a2e7cad20be5ec847ab1ec36f4fd8fb1b3c74feeab0781e3efe307c79dd30ff7de791b254f3fb35474b2ef06199e0d31643d1a1c71c1a671da69b6775d9c9a6e933ad12780aac9cd9b65f3fa7e9055cfa3280ffd0ca68893669deb21b06a169175193ad3a55469fbdea7aa1d1fec711da83a45c9abaf9554fd34c8c81c90f3b822ecda5c01d23a21863689544d36374bae7e1e64eb050c1143ff986cf438cdfeec232999fcb221cba2a262d5dcc5047e0f55ad81ad865a3f502ef6c4a2e34be7592e20c6610f965d73d60410a30a85e900e68dbae2cc59797f94b3c61706506d7e7f82c8b9f273c9c3241e47d047a49e5bdc97b791515b2f9a7d72fbb63c671be72829d523970f9cfc35e2645c6766906297a44cd4d7cb49b1e5322e2305aa28147fed7f4819d55af5f191b2b3234979a32045deffe2b1525a34a24d1a32c5f5775b3c6e4669f6b08fa2b340d25cd8606593d7d64ae1047687c7509b64ade15e8bc97aa5625c33aa203c28419f21ea5740829f27abab12c5eb7350c0ce36f92325ff4bb30f4a04b9653a7f6995574b8f7720e9383fc9f3b718057192646545267e732a71a98a622913ebffa4cc7e71fd23d5145ed720e0ce1d89e3ee3c1c530cdc2f31946b1dedc0084169be0205958a4cbd9a7b4ebc12adaf4bfbb323fbf977a2975e96ef44854ff152947b3c37f2987e2bdad8282bd38f5f0f3fff01a0a04e27');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4262675486024919027, 3, '\x78019b3e61c6b4f33c77dd99fd74db169f63558b610012b1fb0e2f3804175e0217fe8b2cbc14261ce78b2cbc0c2e5c8a2cbc12269cbd165978155cf804b2f06a98700e23b2f01ab8b021507802080000c6835174');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4262675486024919027, 4, '\x7801ed574d6f1b4518aeeb40a0499c3440086d68c33869dae07867f67b7205c40d21c105108ad6bb63676b67c7ec076d897ce51c29b2f803482024f80d1c963317b8c105fe08efec7a37f626fe3a5442519d433433cfbcefccfbf1ccb3df9d9dfd75039fc7cb4dd70f42c9e61d1ef9a55f0b1337fb71d9674ea954ba711edf4aa12deeb1320087860bfd7821e0dc2b97056e29c5b1936ef8ec25000ec68d67210bc4b832587fda757dd76bbd0c53ef7e1571df0a99d4e1763b9012c0ae8cc548c2a33f63714efc2bfdf8bd5374cc83101d22bbe3322f4435d4751d74285385183514b89ecdd02131a869aa2ac55a5d3674c3a48062fe891b06b0d65b5c2cfdbefcf787e58f0ebefdfe3cc6571f38602756f798fbac786afa2a9c7a2fdbd4f279d40da427dc6f333f2862ad5b80ddc9b0416885d14548781436f85329fdb704c08763808e155a0d2b6092eb1d383c6a84cb00fe24033fe68d0b9b30c8cf62b366c39429361dda949b449314a262aaa9c4b0558d58cd66f1b4ce0ad895c7dafd1a2ee8722f908a862bb0edded86de2d66c06c86a3ffef31479d609e40f2565b30db781fc3aace97a6e08aed1e1296abb1ea41b05f63173a20e8375db172b086f2bdb04fef6612afc06263e887cde65d2c796ef06306785a1a863a800b3861a96dde6cde691a8873aaea1c72eacfa6288ebb857432de631a8e2c4270117911f707fa8aef43a560d93501d4a2ef499d53e826bfa509679e5e5885ea5225a693f0bd0685f88848d7605c16bd3e379bbff5b49bf8ed1aa213ff2200d5f9ce62986740f4715b2ebbbad168374a013cb8bacce816c3a86a560827a5fd650c70ac2a30990caea4d48c79d2c1dc25dce524936d6a7877f1dc2ffef8bf017c32f9a01ba808d664c3664dd34d4e10e84961ab4a368e990b7197430b0b5ac52420d4c756a4067a5a40a694ea93ee578e8e4094e7a3354400df127d0dd60b7488860db0d8e8e59072e10fa11eb556e97e76bddd7faf1fbf3bd507a5d96b1a26365e4895a5bcb9fa81f9f0fd7bfde8f2ba3815d59c97dfe3095d0df800ef8fc7a76c0140201866236f79da4ca07741344b6cd02f19864c203e87f629d254e98975ab9d80424a6e88ad6abac2f40e1ad04e0c97306926e03786974e6cd54d36d6c245a6d0016a26e13a04b43e3b706aa6e73532097072b89acbb03d06c22d175626235430c84dd5d98ab658c993e6029e26a6547ecad7937bc3d77e39875938868c16b3ea4edb6b6f222fee93c2663ce3c4edc11760f0e3e9bb823cdfb80ddcd3c089903e22e0fcb88badb06e4a371c84bf2ee1d407f9aa1e1491ab22a1ea84c6b6a18689262bb4175c6cc862611aa5aa661a90da669a62c9382b09065048695f186738157b45c857df7c7ef135767b36076faf11f3967a491fa1f6b3c5a27b28a7579acc4cb00bd6a55b455e1cb27af84cb124fd6766788e803a058ed1a866b8ac4a382392fe93713240455b03941e25d40aa3b42e2ddcd2a369178a3e9d89b21fe7b10ff7f5ec43f95d87970af925fb4ae40ab24547cf195355de351f8609f5de3e54e2668bca153661aaf488a97345ef581d078f334efc3b9df2a5a974dac607954e4edeee66fd52fcf89f11f5d527908e54e7f9eceeafbd0039f5dcb1eb85ae50d15d02c2a2fe1aa099576a5ca8342560ca210ad57dd5bb87106bfff00c8404730');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
