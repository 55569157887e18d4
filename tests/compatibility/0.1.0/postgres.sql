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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -7948322751138549537, 377, 270, 1798846963219, 740, '1798846962487242/base/16384/', '7725988856537378071/00000001/16384', 926983810832269927, 926983810475715487, 2, 20081, 0, 3171764525174155888, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -8907615702714230961, 21497, 4582, 1798846967964, 1098, '1798846962487242/base/16384/', '7725988856537378071/00000001/16384', 926983812289465270, 0, 0, 0, 120, 4169664105560839263, 5, 14742);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 4854147350943147438, 78, 27, 1798846962976, '\x970093000100cf0cdd4edd3ff16b9f009196a177cf105605e98e1fbc020101ce003c10389291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 7603497723704140631, 97, 81, 1798846963030, '\x970193000100000090cf0cdd4edd5532026700', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 3448171766608031597, 178, 138, 1798846963087, '\x970093000100cf69850ce507e06357ce148f51439196a177cf0da3ce70da31df260101ce003c10b29291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -1384097109184860381, 219, 151, 1798846963100, '\x970093000100cf2fda5df3d933ef6dce28cac46e9196a177cf0da3ce70da31df260303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -6248707676676612260, 336, 252, 1798846963201, '\x970093000100d3eccab30330642f23ce28cac46e9196a177cf1af11d7dc23d5e430101ce003c1120929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -7948322751138549537, 377, 270, 1798846963219, '\x970093000100d3a9482179a26f1f5cce9e2c857e9196a177cf1af11d7dc23d5e430303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -800278941206250071, 71, 27, 1798846963409, '\x970093000100cf0cdd4eddac0d0bb6009196a177cf33171312550962c70101ce003c11f29291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 927756905430100152, 146, 46, 1798846963428, '\x970093000100d3f4e4d68b042cfda9cecba453189196a177cf33171312550962c70303ce003c1205919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, 1846062773875162526, 218, 59, 1798846963441, '\x970093000100cf0ce00dfd7213a8b8ce4cf0febf9196a177cf33171312550962c70404ce003c1210919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -2085870085513418600, 279, 64, 1798846963446, '\x970093000100cf199e884fdde6bd9ecef65a1d149196a177cf33171312550962c70505ce003c121a919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -2892155591575816578, 407, 75, 1798846963457, '\x970093000100d3e30d8035695be898cebc3a74ed9196a177cf33171312550962c70606ce003c122591950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 3793406161558181489, 488, 80, 1798846963462, '\x970093000100d3d7dcffd010f6b67ece02bdc2489196a177cf33171312550962c70707ce003c1228919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -5822967598689012497, 538, 92, 1798846963474, '\x970093000100cf34a4e2ce3c741671ce18222a379196a177cf33171312550962c70808ce003c123591940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -2823474669047257734, 693, 101, 1798846963483, '\x970093000100d3af30a9d2058834efce18222a379196a177cf33171312550962c70909ce003c123e919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936332e3438313438342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 6026701907814222695, 967, 115, 1798846963497, '\x970093000100d3d8d100bf771fe57aced715cbf49196a177cf33171312550962c70a0ace003c124c91950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdd4eddac0d0bb8c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4657b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936332e3438313438342c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdd4eddac0d0bb800c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 4578400259770287479, 1128, 124, 1798846963506, '\x970093000100cf53a325744e6f8b67ce1c36eca69196a177cf33171312550962c70b0bce003c1255919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936332e353034393132392c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -792822182034682614, 1317, 136, 1798846963518, '\x970093000100cf3f89bec7632a0577ce49aa18d69196a177cf33171312550962c70c0cce003c126191950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -5608159096351131007, 1500, 153, 1798846963535, '\x970093000100d3f4ff546d0dc5cd0ace29c783859196a177cf33171312550962c70d0dce003c127191950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, -2554288934674376790, 1696, 164, 1798846963546, '\x970093000100d3b22bd103e21d7a81ce27a62f4b9196a177cf33171312550962c70e0ece003c127d91950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 3305727793540344238, 1838, 262, 1798846963644, '\x970093000100d3dc8d57bf4305d7aaceb18508a69196a177cf1d9ca3366b1528050101ce003c12de9291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f633361353238366664386331306635302fc40d22636c69656e743a323938392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, -5803033903824741660, 2561, 282, 1798846963664, '\x970093000100cf2de04de9ea1ba9aece153649cc9196a177cf1d9ca3366b1528050303ce003c12f391950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936332e363633363430352c2273747265616b5f7374617274223a313739383834363936332e363633363430357d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -7133764019342841741, 3011, 410, 1798846963792, '\x970093000100d3af777b6906fa5ae4ce0809bde09196a177cf33171312550962c70f0fce003c136c91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936332e363633363430352c2273747265616b5f7374617274223a313739383834363936332e363633363430352c2272756e73223a5b7b227363686564756c6564223a313739383834363936332e302c2274726967676572223a226d616e75616c2d3466303464396336227d5d2c226c6173745f74726967676572223a226d616e75616c2d3466303464396336227d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -6645495898600027259, 3164, 432, 1798846963814, '\x970093000100d39cffc76bb39b6873ce743390969196a177cf1d9ca3366b1528050404ce003c1384919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936332e383038323136382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -4257327321534609904, 3784, 455, 1798846963837, '\x970093000100d3a3c674b087a14b85cebc922bc89196a177cf1d9ca3366b1528050505ce003c139c91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e07b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936332e363633363430352c2273747265616b5f7374617274223a313739383834363936332e363633363430352c2272756e73223a5b7b227363686564756c6564223a313739383834363936332e302c2274726967676572223a226d616e75616c2d3466303464396336222c2273746172746564223a313739383834363936332e3833323536372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353235373632393138383131322c22776f726b6572223a22636c69656e743a32393839222c2273746172746564223a313739383834363936332e3833323536377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3466303464396336222c226f776e6572223a2263336135323836666438633130663530222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 3158393945748810964, 4549, 482, 1798846963864, '\x970093000100d3c4eaef5b7b5d4610ceb06ea63a9196a177cf1d9ca3366b1528050606ce003c13b091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ee7b226964223a226669727374206a6f622f323032372d30312d30315432333a34323a34335a2f6d616e75616c2d3466303464396336222c227363686564756c6564223a22323032372d30312d30315432333a34323a34335a222c2273746172746564223a22323032372d30312d30315432333a34323a34332e3833323536375a222c22656e646564223a22323032372d30312d30315432333a34323a34332e3834353639315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a32393839222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936332e363633363430352c2273747265616b5f7374617274223a313739383834363936332e363633363430352c226c6173745f74726967676572223a226d616e75616c2d3466303464396336222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363936332e302c226f776e6572223a2263336135323836666438633130663530222c226c6173745f656e646564223a313739383834363936332e383435363931347d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 1471323730080380433, 4604, 498, 1798846963880, '\x970093000100cf2bd4de8f4d1a2cd4cea72b71e39196a177cf1d9ca3366b1528050707ce003c13c6919327cf0cdd4eddac0d0bbcc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -1034918356803447556, 4659, 570, 1798846963952, '\x970093000100cf146b3123190b3611ce333979a09196a177cf1d9ca3366b1528050808ce003c1412919327cf0cdd4eddac0d0bbbc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -2657350476451902586, 4700, 583, 1798846963965, '\x970093000100d3f1a33b3cdb3314fccecef3ba409196a177cf1d9ca3366b1528050909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -8244275593495615869, 5203, 602, 1798846963984, '\x970093000100d3db1f31d2275e8b86cecef3ba409196a177cf33171312550962c71010ce003c143091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936332e363633363430352c2273747265616b5f7374617274223a313739383834363936332e363633363430352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3466303464396336222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363936332e302c226f776e6572223a2263336135323836666438633130663530222c226c6173745f656e646564223a313739383834363936332e383435363931347d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -4597765108845550504, 5261, 611, 1798846963993, '\x970093000100d38d9673071b456683cece8116b69196a177cf33171312550962c71111ce003c143c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -7678059229447213734, 5319, 618, 1798846964000, '\x970093000100d3c03174fe56936458cece8116b69196a177cf33171312550962c71212ce003c1441919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 1355229932197862720, 5377, 631, 1798846964013, '\x970093000100d395720dcf9863ad5acece8116b69196a177cf33171312550962c71313ce003c1451919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 696956277593093727, 5435, 642, 1798846964024, '\x970093000100cf12cebe7169a15d40cece8116b69196a177cf33171312550962c71414ce003c1457919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 7868243636234054845, 5493, 654, 1798846964036, '\x970093000100cf09ac160ab5ea365fcece8116b69196a177cf33171312550962c71515ce003c1462919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -3664090106199856420, 5551, 666, 1798846964048, '\x970093000100cf6d319de63ff56cbdcece8116b69196a177cf33171312550962c71616ce003c146c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 5336311959829236681, 5609, 671, 1798846964053, '\x970093000100d3cd2689762aef2adccece8116b69196a177cf33171312550962c71717ce003c1479919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 8840696771615078073, 5667, 682, 1798846964064, '\x970093000100cf4a0e6374584a4bc9cece8116b69196a177cf33171312550962c71818ce003c1480919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -5425807336992689609, 5725, 694, 1798846964076, '\x970093000100cf7ab076dfaf0f36b9cece8116b69196a177cf33171312550962c71919ce003c1490919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 1648330907852721940, 5783, 701, 1798846964083, '\x970093000100d3b4b3a8f962d7b237cece8116b69196a177cf33171312550962c71a1ace003c1496919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -117178765166983626, 5841, 714, 1798846964096, '\x970093000100cf16e00c3a3adbcf14cece8116b69196a177cf33171312550962c71b1bce003c14a1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -7115662731439979541, 5899, 723, 1798846964105, '\x970093000100d3fe5fb288af00c636cece8116b69196a177cf33171312550962c71c1cce003c14ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -2206278778797019800, 5957, 727, 1798846964109, '\x970093000100d39d4016723708c3ebcece8116b69196a177cf33171312550962c71d1dce003c14b0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -3574994629604031775, 6015, 735, 1798846964117, '\x970093000100d3e161b923da522d68cece8116b69196a177cf33171312550962c71e1ece003c14b9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, -1694562881924924001, 6073, 743, 1798846964125, '\x970093000100d3ce6311535485c2e1cece8116b69196a177cf33171312550962c71f1fce003c14c1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 8870155903827764371, 6131, 754, 1798846964136, '\x970093000100d3e87bb4097d4d7d9fcece8116b69196a177cf33171312550962c72020ce003c14c5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 8349943624275101336, 6189, 762, 1798846964144, '\x970093000100cf7b191fcc65fce493cece8116b69196a177cf33171312550962c72121ce003c14d4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 7316415721762593811, 6247, 766, 1798846964148, '\x970093000100cf73e0f57c83748698cece8116b69196a177cf33171312550962c72222ce003c14d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 8132666455576248696, 6305, 774, 1798846964156, '\x970093000100cf65892155bcbe1c13cece8116b69196a177cf33171312550962c72323ce003c14df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 8145982256832688718, 6363, 782, 1798846964164, '\x970093000100cf70dd090d795b8178cece8116b69196a177cf33171312550962c72424ce003c14e8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 5111802942819118660, 6421, 791, 1798846964173, '\x970093000100cf710c57b40d25b24ecece8116b69196a177cf33171312550962c72525ce003c14f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 6927703024976012783, 6479, 803, 1798846964185, '\x970093000100cf46f0c5b16887ae44cece8116b69196a177cf33171312550962c72626ce003c14fd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 7308180558978402945, 6537, 807, 1798846964189, '\x970093000100cf60242532591825efcece8116b69196a177cf33171312550962c72727ce003c1500919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -3036551619558339332, 6595, 822, 1798846964204, '\x970093000100cf656bdf7f7c52ca81cece8116b69196a177cf33171312550962c72828ce003c150c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -8900504815765561216, 6653, 838, 1798846964220, '\x970093000100d3d5dc0063ee168cfccece8116b69196a177cf33171312550962c72929ce003c151c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 6661874878877219632, 6711, 849, 1798846964231, '\x970093000100d3847b0e06e6a3e080cece8116b69196a177cf33171312550962c72a2ace003c152a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 5443005212463534038, 6769, 866, 1798846964248, '\x970093000100cf5c73bbe7fd933b30cece8116b69196a177cf33171312550962c72b2bce003c1534919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -7650593953952174235, 6827, 877, 1798846964259, '\x970093000100cf4b897067077d0fd6cece8116b69196a177cf33171312550962c72c2cce003c1541919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -2146856395459539532, 6885, 894, 1798846964276, '\x970093000100d395d3a1555dedef65cece8116b69196a177cf33171312550962c72d2dce003c1557919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 5501060953047598411, 6943, 904, 1798846964286, '\x970093000100d3e234d57b9cdbcdb4cece8116b69196a177cf33171312550962c72e2ece003c1561919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -6559563058917599153, 7001, 918, 1798846964300, '\x970093000100cf4c57b1ca7a2c854bcece8116b69196a177cf33171312550962c72f2fce003c156d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -9146202546525297949, 7059, 931, 1798846964313, '\x970093000100d3a4f7c026e771184fcece8116b69196a177cf33171312550962c73030ce003c157c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 9197591956735471797, 7117, 954, 1798846964336, '\x970093000100d38112293e1a9622e3cece8116b69196a177cf33171312550962c73131ce003c1590919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 2955514336622379844, 7175, 974, 1798846964356, '\x970093000100cf7fa469275a3530b5cece8116b69196a177cf33171312550962c73232ce003c15a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -7627466071184770941, 7233, 988, 1798846964370, '\x970093000100cf290418a152f38344cece8116b69196a177cf33171312550962c73333ce003c15b5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 5805021762440443010, 7291, 1005, 1798846964387, '\x970093000100d39625cc0532aff883cece8116b69196a177cf33171312550962c73434ce003c15c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -6356473294173286061, 7349, 1013, 1798846964395, '\x970093000100cf508f94895facb482cece8116b69196a177cf33171312550962c73535ce003c15cf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -3378076057229388015, 7407, 1030, 1798846964412, '\x970093000100d3a7c945378c8b5153cece8116b69196a177cf33171312550962c73636ce003c15d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -1484722667043327131, 7465, 1040, 1798846964422, '\x970093000100d3d11ea9b948971711cece8116b69196a177cf33171312550962c73737ce003c15e6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 7259949216403818212, 7523, 1066, 1798846964448, '\x970093000100d3eb653499c8e97365cece8116b69196a177cf33171312550962c73838ce003c15fc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -3008091927860920125, 7581, 1080, 1798846964462, '\x970093000100cf64c08558f32006e4cece8116b69196a177cf33171312550962c73939ce003c160d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 3743407985114252245, 7639, 1109, 1798846964491, '\x970093000100d3d6411c54442140c3cece8116b69196a177cf33171312550962c73a3ace003c1626919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -3615562328895913155, 7697, 1117, 1798846964499, '\x970093000100cf33f341baa21883d5cece8116b69196a177cf33171312550962c73b3bce003c1633919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -2716160278869123004, 7755, 1127, 1798846964509, '\x970093000100d3cdd2f137cae0033dcece8116b69196a177cf33171312550962c73c3cce003c1640919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 4803307931581058190, 7813, 1143, 1798846964525, '\x970093000100d3da4e429e00fae044cece8116b69196a177cf33171312550962c73d3dce003c164e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 7554386354115770690, 7871, 1152, 1798846964534, '\x970093000100cf42a8c71d60b48c8ecece8116b69196a177cf33171312550962c73e3ece003c1659919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -4961546682161102674, 7929, 1161, 1798846964543, '\x970093000100cf68d6925d3d20f942cece8116b69196a177cf33171312550962c73f3fce003c1662919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -1532299497415236640, 7987, 1167, 1798846964549, '\x970093000100d3bb250b94794500aecece8116b69196a177cf33171312550962c74040ce003c1667919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 3334633900043600851, 8045, 1172, 1798846964554, '\x970093000100d3eabc2db9bf0e23e0cece8116b69196a177cf33171312550962c74141ce003c166d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -2632165517253782259, 8103, 1176, 1798846964558, '\x970093000100cf2e46ffdd4c1303d3cece8116b69196a177cf33171312550962c74242ce003c1671919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 9170772007387822193, 8177, 2183, 1798846965565, '\x970093000100d3db78ab686a0e550dcece8116b69196a177cf33171312550962c74343ce003c1a5f919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 5935957196803627912, 8253, 2196, 1798846965578, '\x970093000100cf7f45208d48727871ce6995c0519196a177cf33171312550962c74444ce003c1a6c919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -5743117864185039604, 8326, 2208, 1798846965590, '\x970093000100cf5260c19ed5675b88ce3fe50c6b9196a177cf33171312550962c74545ce003c1a79919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 4477717639461418444, 8388, 2213, 1798846965595, '\x970093000100d3b04c58bb1a0cf50cce1c8e8f439196a177cf33171312550962c74646ce003c1a7e919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 296563568878107469, 8519, 2224, 1798846965606, '\x970093000100cf3e240c78189935cccea22ac5f49196a177cf33171312550962c74747ce003c1a8991950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 363823633395280017, 8601, 2240, 1798846965622, '\x970093000100cf041d9afea04d3b4dcea6235f639196a177cf33171312550962c74848ce003c1a99919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -479336156951326454, 8651, 2251, 1798846965633, '\x970093000100cf050c8faabd6ae891ced59fe0fe9196a177cf33171312550962c74949ce003c1aa291940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 6117252672750706746, 14278, 2779, 1798846966161, '\x970093000100cf62437f09ea8fa589ce2c1c70549196a177cf33171312550962c76161ce003c1cb2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -3641282672612030126, 8808, 2255, 1798846965637, '\x970093000100d3f9590e4e0cea510aced59fe0fe9196a177cf33171312550962c74a4ace003c1aa8919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936352e363336363037342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 9142555474737448515, 9085, 2267, 1798846965649, '\x970093000100d3cd7790b39c2cc952ced45da3c09196a177cf33171312550962c74b4bce003c1ab491950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdd4eddac0d0bbec0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4667b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936352e363336363037342c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdd4eddac0d0bbe00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 5201279316899867530, 9246, 2275, 1798846965657, '\x970093000100cf7ee0e1c3d3074643ce5ef6c13f9196a177cf33171312550962c74c4cce003c1abc919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4427b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936352e3635353834372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -4258937861838198899, 9436, 2280, 1798846965662, '\x970093000100cf482ea7fb2d672b8ace5b29e3479196a177cf33171312550962c74d4dce003c1ac191950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 1350967264705854760, 9621, 2296, 1798846965678, '\x970093000100d3c4e5369458ac278dce989e82809196a177cf33171312550962c74e4ece003c1ad191950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 6581829672164336831, 9819, 2308, 1798846965690, '\x970093000100cf12bf9991cbf93d28ce194dad3f9196a177cf33171312550962c74f4fce003c1add91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 2024340796483992320, 9962, 2347, 1798846965729, '\x970093000100cf5b575b36fd7b24bfce7ad437419196a177cf2bf6133671add60c0101ce003c1afc9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f646333366235323934393034653037312fc40d22636c69656e743a323938392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -7558143335762941199, 10691, 2363, 1798846965745, '\x970093000100cf1c17e73a9ec27b00ce5ae2480d9196a177cf2bf6133671add60c0303ce003c1b1491950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936352e373433383331362c2273747265616b5f7374617274223a313739383834363936352e373433383331367d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -8185559093947912269, 11144, 2477, 1798846965859, '\x970093000100d3971c14ae4e5d2af1ce3aa610b09196a177cf33171312550962c75050ce003c1b7f91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936352e373433383331362c2273747265616b5f7374617274223a313739383834363936352e373433383331362c2272756e73223a5b7b227363686564756c6564223a313739383834363936352e302c2274726967676572223a226d616e75616c2d6664396336653061227d5d2c226c6173745f74726967676572223a226d616e75616c2d6664396336653061227d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -5968567050669047839, 11298, 2489, 1798846965871, '\x970093000100d38e670d5f7d442fb3cefd3c30bd9196a177cf2bf6133671add60c0404ce003c1b91919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936352e383639323333312c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -1619434879847356335, 11923, 2530, 1798846965912, '\x970093000100d3ad2b63e3e6c53fe1cec9b0aee89196a177cf2bf6133671add60c0505ce003c1bb191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e37b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936352e373433383331362c2273747265616b5f7374617274223a313739383834363936352e373433383331362c2272756e73223a5b7b227363686564756c6564223a313739383834363936352e302c2274726967676572223a226d616e75616c2d6664396336653061222c2273746172746564223a313739383834363936352e393031313130322c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353235373632393138383133332c22776f726b6572223a22636c69656e743a32393839222c2273746172746564223a313739383834363936352e393031313130327d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6664396336653061222c226f776e6572223a2264633336623532393439303465303731222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -2998868623129968760, 12693, 2562, 1798846965944, '\x970093000100d3e9869c8e91d22851ce77b5af759196a177cf2bf6133671add60c0606ce003c1bd691950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ef7b226964223a227365636f6e64206a6f622f323032372d30312d30315432333a34323a34355a2f6d616e75616c2d6664396336653061222c227363686564756c6564223a22323032372d30312d30315432333a34323a34355a222c2273746172746564223a22323032372d30312d30315432333a34323a34352e3930313131305a222c22656e646564223a22323032372d30312d30315432333a34323a34352e3932363630305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a32393839222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936352e373433383331362c2273747265616b5f7374617274223a313739383834363936352e373433383331362c226c6173745f74726967676572223a226d616e75616c2d6664396336653061222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363936352e302c226f776e6572223a2264633336623532393439303465303731222c226c6173745f656e646564223a313739383834363936352e393236353939377d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -7827688855016217084, 12748, 2571, 1798846965953, '\x970093000100d3d661e0e03e45ff88ce1516b9d79196a177cf2bf6133671add60c0707ce003c1be4919327cf0cdd4eddac0d0bc2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 3459071097231312392, 12803, 2640, 1798846966022, '\x970093000100d3935e767590796604ce8da371469196a177cf2bf6133671add60c0808ce003c1c29919327cf0cdd4eddac0d0bc1c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 4137004624648060587, 12844, 2649, 1798846966031, '\x970093000100cf300116d6034b0608ce18261a409196a177cf2bf6133671add60c0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 1964575186200244880, 13350, 2664, 1798846966046, '\x970093000100cf396997c98e4bbeabce18261a409196a177cf33171312550962c75151ce003c1c3f91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936352e373433383331362c2273747265616b5f7374617274223a313739383834363936352e373433383331362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6664396336653061222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363936352e302c226f776e6572223a2264633336623532393439303465303731222c226c6173745f656e646564223a313739383834363936352e393236353939377d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -4112990610324196495, 13408, 2679, 1798846966061, '\x970093000100cf1b4392b91c033290ce2c1c70549196a177cf33171312550962c75252ce003c1c50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -4732135160467739527, 13466, 2693, 1798846966075, '\x970093000100d3c6ebb8d4db1bf371ce2c1c70549196a177cf33171312550962c75353ce003c1c5a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 5283313210357348253, 13524, 2699, 1798846966081, '\x970093000100d3be541424bb2f2c79ce2c1c70549196a177cf33171312550962c75454ce003c1c64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -3235155361278609166, 13582, 2707, 1798846966089, '\x970093000100cf4952195f647a779dce2c1c70549196a177cf33171312550962c75555ce003c1c6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -630821949297580774, 13640, 2713, 1798846966095, '\x970093000100d3d31a6b56e9c9b8f2ce2c1c70549196a177cf33171312550962c75656ce003c1c71919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -5043350883016170749, 13698, 2715, 1798846966097, '\x970093000100d3f73edec78399251ace2c1c70549196a177cf33171312550962c75757ce003c1c74919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 574257568551302825, 13756, 2723, 1798846966105, '\x970093000100d3ba026b17bc2b2303ce2c1c70549196a177cf33171312550962c75858ce003c1c7b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -4214820801528188898, 13814, 2727, 1798846966109, '\x970093000100cf07f82c374f1476a9ce2c1c70549196a177cf33171312550962c75959ce003c1c80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 3190326465266591910, 13872, 2730, 1798846966112, '\x970093000100d3c581f2cfe4fc301ece2c1c70549196a177cf33171312550962c75a5ace003c1c83919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -4079854141148800155, 13930, 2735, 1798846966117, '\x970093000100cf2c4651045fbe28a6ce2c1c70549196a177cf33171312550962c75b5bce003c1c88919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -6765977974664359296, 13988, 2744, 1798846966126, '\x970093000100d3c76172464d6b5b65ce2c1c70549196a177cf33171312550962c75c5cce003c1c90919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 6316348761130514218, 14046, 2750, 1798846966132, '\x970093000100d3a21a6ae136039280ce2c1c70549196a177cf33171312550962c75d5dce003c1c96919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -8643609116786530523, 14104, 2755, 1798846966137, '\x970093000100cf57a82dbb98a9b72ace2c1c70549196a177cf33171312550962c75e5ece003c1c9c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -4760045584750184110, 14162, 2757, 1798846966139, '\x970093000100d3880bbb4dd89c6725ce2c1c70549196a177cf33171312550962c75f5fce003c1c9e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 7080642719723267465, 14220, 2767, 1798846966149, '\x970093000100d3bdf0ebc2ae4c7952ce2c1c70549196a177cf33171312550962c76060ce003c1ca6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 705389421212967264, 14336, 2788, 1798846966170, '\x970093000100cf54e4d8e5309d603ace2c1c70549196a177cf33171312550962c76262ce003c1cbc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -7668408062968456664, 14394, 2800, 1798846966182, '\x970093000100cf09ca0bf0f7b7a160ce2c1c70549196a177cf33171312550962c76363ce003c1cc8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 2645426250936041130, 14452, 2806, 1798846966188, '\x970093000100d39594577ee6061a28ce2c1c70549196a177cf33171312550962c76464ce003c1ccf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 3361416051716327724, 14510, 2813, 1798846966195, '\x970093000100cf24b67128be893eaace2c1c70549196a177cf33171312550962c76565ce003c1cd5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 1288949026944083639, 14568, 2823, 1798846966205, '\x970093000100cf2ea62616e8d9092cce2c1c70549196a177cf33171312550962c76666ce003c1cdf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -2342366863289365245, 14626, 2827, 1798846966209, '\x970093000100cf11e3444f949666b7ce2c1c70549196a177cf33171312550962c76767ce003c1ce4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -6352518249449493096, 14684, 2835, 1798846966217, '\x970093000100d3df7e3dbf8bfdcd03ce2c1c70549196a177cf33171312550962c76868ce003c1cec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -486766043502643262, 14742, 2840, 1798846966222, '\x970093000100d3a7d7524f28606d98ce2c1c70549196a177cf33171312550962c76969ce003c1cf0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -3071323712785008187, 14800, 2851, 1798846966233, '\x970093000100d3f93ea8dcc84d77c2ce2c1c70549196a177cf33171312550962c76a6ace003c1cfb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 1538201510630703949, 14858, 2855, 1798846966237, '\x970093000100d3d560775b153739c5ce2c1c70549196a177cf33171312550962c76b6bce003c1d00919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 3059926463992808385, 14916, 2862, 1798846966244, '\x970093000100cf1558ca1fca1cc34dce2c1c70549196a177cf33171312550962c76c6cce003c1d06919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 6991694250115405046, 14974, 2867, 1798846966249, '\x970093000100cf2a770ae8251bc3c1ce2c1c70549196a177cf33171312550962c76d6dce003c1d0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -3084679400229252515, 15032, 2875, 1798846966257, '\x970093000100cf61077ce07c4514f6ce2c1c70549196a177cf33171312550962c76e6ece003c1d14919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -6732599188384301951, 15090, 2880, 1798846966262, '\x970093000100d3d531046dc75ed25dce2c1c70549196a177cf33171312550962c76f6fce003c1d18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -5557753940861187048, 15148, 2909, 1798846966291, '\x970093000100d3a29100b581453c81ce2c1c70549196a177cf33171312550962c77070ce003c1d35919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 3457589750296178735, 15206, 2918, 1798846966300, '\x970093000100d3b2dee43cadf10c18ce2c1c70549196a177cf33171312550962c77171ce003c1d3a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -2656833270527917262, 15264, 2935, 1798846966317, '\x970093000100cf2ffbd38f0d6f702fce2c1c70549196a177cf33171312550962c77272ce003c1d50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 3642559001152291354, 15322, 2947, 1798846966329, '\x970093000100d3db2108378abe8332ce2c1c70549196a177cf33171312550962c77373ce003c1d5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -2471528608472324094, 15380, 2951, 1798846966333, '\x970093000100cf328cf81cc915821ace2c1c70549196a177cf33171312550962c77474ce003c1d60919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -1115022260501581133, 15438, 2964, 1798846966346, '\x970093000100d3ddb35dd347caa802ce2c1c70549196a177cf33171312550962c77575ce003c1d6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 2451761735889357350, 15496, 2975, 1798846966357, '\x970093000100d3f086a529662672b3ce2c1c70549196a177cf33171312550962c77676ce003c1d78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 5397182188768115076, 15554, 2986, 1798846966368, '\x970093000100cf2206684f0d948a26ce2c1c70549196a177cf33171312550962c77777ce003c1d80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 2568590586923146190, 15612, 2997, 1798846966379, '\x970093000100cf4ae6a49aed96b984ce2c1c70549196a177cf33171312550962c77878ce003c1d8e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 3793295771872278175, 15670, 3003, 1798846966385, '\x970093000100cf23a57787a2f75bcece2c1c70549196a177cf33171312550962c77979ce003c1d94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 1742102304052777954, 15728, 3012, 1798846966394, '\x970093000100cf34a47e682270369fce2c1c70549196a177cf33171312550962c77a7ace003c1d97919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 2234133018375283696, 15786, 3022, 1798846966404, '\x970093000100cf182d30d0c37493e2ce2c1c70549196a177cf33171312550962c77b7bce003c1da1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 7112427650209860800, 15844, 3036, 1798846966418, '\x970093000100cf1f013c24ad3ae3f0ce2c1c70549196a177cf33171312550962c77c7cce003c1db4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 3318112426320727502, 15902, 3048, 1798846966430, '\x970093000100cf62b46b43bd6cccc0ce2c1c70549196a177cf33171312550962c77d7dce003c1dc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 2207037299267550171, 15960, 3063, 1798846966445, '\x970093000100cf2e0c4dabefa80dcece2c1c70549196a177cf33171312550962c77e7ece003c1dce919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -1601098565075824879, 16018, 3076, 1798846966458, '\x970093000100cf1ea0f8baf4e13bdbce2c1c70549196a177cf33171312550962c77f7fce003c1ddd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 3586427364605611083, 16078, 3088, 1798846966470, '\x970093000100d3e9c7c1568a448f11ce2c1c70549196a177cf33171312550962c7cc80cc80ce003c1de7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 7710287540959412203, 16138, 3094, 1798846966476, '\x970093000100cf31c58cafb80ecc4bce2c1c70549196a177cf33171312550962c7cc81cc81ce003c1dec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 5336117529822793005, 16198, 3100, 1798846966482, '\x970093000100cf6b0071aaeb017febce2c1c70549196a177cf33171312550962c7cc82cc82ce003c1df4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 270032821376562414, 16258, 3112, 1798846966494, '\x970093000100cf4a0db29f14d28d2dce2c1c70549196a177cf33171312550962c7cc83cc83ce003c1e00919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -2719423667381974811, 16333, 4123, 1798846967505, '\x970093000100cf03bf596b9bd8b4eece2c1c70549196a177cf33171312550962c7cc84cc84ce003c21f3919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -4499486831343062346, 16410, 4135, 1798846967517, '\x970093000100d3da42aa9527e848e5ce025a624f9196a177cf33171312550962c7cc85cc85ce003c2200919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -5392961000621431377, 16484, 4147, 1798846967529, '\x970093000100d3c18e9c90f23fb2b6ce6eaa99089196a177cf33171312550962c7cc86cc86ce003c220c919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -5357866230947310445, 16547, 4159, 1798846967541, '\x970093000100d3b5285a8b066ca5afce1b219a469196a177cf33171312550962c7cc87cc87ce003c2217919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 1430537198978309442, 16677, 4164, 1798846967546, '\x970093000100d3b5a5090cd6531493ce20f264cb9196a177cf33171312550962c7cc88cc88ce003c221b91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -7909829935969471217, 16760, 4174, 1798846967556, '\x970093000100cf13da4a00cf159d42ced540abc69196a177cf33171312550962c7cc89cc89ce003c2224919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -4842224271560867182, 16812, 4178, 1798846967560, '\x970093000100d3923aa394d0c9f50fce6c2847f79196a177cf33171312550962c7cc8acc8ace003c222a91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 4733833214654117213, 16970, 4188, 1798846967570, '\x970093000100d3bcccf6ae22d70292ce6c2847f79196a177cf33171312550962c7cc8bcc8bce003c2233919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936372e353638313234382c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -887115959849175345, 17247, 4199, 1798846967581, '\x970093000100cf41b1f43a5167755dce0c3985529196a177cf33171312550962c7cc8ccc8cce003c224091950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdd4eddac0d0bc4c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4667b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936372e353638313234382c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdd4eddac0d0bc400c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 3153591852342330917, 17410, 4202, 1798846967584, '\x970093000100d3f3b054bc129c36cfcecb7627589196a177cf33171312550962c7cc8dcc8dce003c2243919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936372e353833383034312c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 1475787618389958259, 17601, 4211, 1798846967593, '\x970093000100cf2bc3cf14cd6e4625ceee3432d29196a177cf33171312550962c7cc8ecc8ece003c224c91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -8003970015543734910, 17786, 4228, 1798846967610, '\x970093000100cf147b0d05160d9e73ce9943e8d89196a177cf33171312550962c7cc8fcc8fce003c225c91950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 837945780502310459, 17984, 4240, 1798846967622, '\x970093000100d390ec2fad7ea34d82ce33847aeb9196a177cf33171312550962c7cc90cc90ce003c226791950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 5281329093684671862, 18126, 4270, 1798846967652, '\x970093000100cf0ba0fb3f6be0ae3bce4c15badb9196a177cf325627c7a007c17b0101ce003c22819291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f306337303931633638386564356238352fc40d22636c69656e743a323938392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -4300752858111716801, 18849, 4284, 1798846967666, '\x970093000100cf494b0cd43b02b576ce474dba119196a177cf325627c7a007c17b0303ce003c229591950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936372e363635303231322c2273747265616b5f7374617274223a313739383834363936372e363635303231327d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 2988047493137244055, 19301, 4407, 1798846967789, '\x970093000100d3c450a80fd981523fcea26957559196a177cf33171312550962c7cc91cc91ce003c230e91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936372e363635303231322c2273747265616b5f7374617274223a313739383834363936372e363635303231322c2272756e73223a5b7b227363686564756c6564223a313739383834363936372e302c2274726967676572223a226d616e75616c2d3937313231646166227d5d2c226c6173745f74726967676572223a226d616e75616c2d3937313231646166227d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -5316904820353650939, 19454, 4420, 1798846967802, '\x970093000100cf2977ad5d18711f97ceb3c9fa549196a177cf325627c7a007c17b0404ce003c2318919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a323938392c2273696e6365223a313739383834363936372e373936303138312c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 861010762114524218, 20076, 4435, 1798846967817, '\x970093000100d3b6368f3c6e422f05ce873645559196a177cf325627c7a007c17b0505ce003c232a91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e27b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936372e363635303231322c2273747265616b5f7374617274223a313739383834363936372e363635303231322c2272756e73223a5b7b227363686564756c6564223a313739383834363936372e302c2274726967676572223a226d616e75616c2d3937313231646166222c2273746172746564223a313739383834363936372e383134373936372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353235373632393138383135342c22776f726b6572223a22636c69656e743a32393839222c2273746172746564223a313739383834363936372e383134373936377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3937313231646166222c226f776e6572223a2230633730393163363838656435623835222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -6806648817796424604, 20841, 4466, 1798846967848, '\x970093000100cf0bf2ecb9ef9fe43ace27427db09196a177cf325627c7a007c17b0606ce003c234a91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ee7b226964223a227468697264206a6f622f323032372d30312d30315432333a34323a34375a2f6d616e75616c2d3937313231646166222c227363686564756c6564223a22323032372d30312d30315432333a34323a34375a222c2273746172746564223a22323032372d30312d30315432333a34323a34372e3831343739375a222c22656e646564223a22323032372d30312d30315432333a34323a34372e3832393538335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a32393839222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936372e363635303231322c2273747265616b5f7374617274223a313739383834363936372e363635303231322c226c6173745f74726967676572223a226d616e75616c2d3937313231646166222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363936372e302c226f776e6572223a2230633730393163363838656435623835222c226c6173745f656e646564223a313739383834363936372e383239353832377d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 6547760834543162240, 20896, 4484, 1798846967866, '\x970093000100d3a189ecf6a0695c64cee919c91f9196a177cf325627c7a007c17b0707ce003c2355919327cf0cdd4eddac0d0bc8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 5577883875126050487, 20951, 4562, 1798846967944, '\x970093000100cf5ade51c999291380ce2c5eac9d9196a177cf325627c7a007c17b0808ce003c23a3919327cf0cdd4eddac0d0bc7c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 8968054703193676693, 20992, 4572, 1798846967954, '\x970093000100cf4d689fd4df447eb7ce6b42ffc79196a177cf325627c7a007c17b0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -8907615702714230961, 21497, 4582, 1798846967964, '\x970093000100cf7c74ee3cde215b95ce6b42ffc79196a177cf33171312550962c7cc92cc92ce003c23bc91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363936372e363635303231322c2273747265616b5f7374617274223a313739383834363936372e363635303231322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3937313231646166222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363936372e302c226f776e6572223a2230633730393163363838656435623835222c226c6173745f656e646564223a313739383834363936372e383239353832377d0000c2c200c2c2c20090cf0cdd4eddac0d0bb60001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3171764525174155888, 0, '\x78019b7c9ee7aedf5dfb8fd9f3e18c3b0cc20c407084012e02674c06499c63021267853bce313830301c629cd080503801009af32214');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3171764525174155888, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4045117493967792519, 0, '\x78019b7c79f94957f39eeec0e0f33c77fdeeaee1e5de768741d846f42cf3d773e71ac5b61d618089ef8131b64db661606038c70424ce0af79e6370606038c438a101ae70db04006bd223b7');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4045117493967792519, 1, '\x7801014100beff97909090909292cf1d9ca3366b15280594cd02470a80a092cf33171312550962c794cd03f53581359d02c215cf0cdd4eddac0d0bb600009090c2000000c2a09090870a1ab0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4045117493967792519, 2, '\x7801cd54cb8e1b45141d8f34816486118a940d0b64958240e071573fdceeb6c402254848404028ab41c82a5757f7d4b8ddd5d4632683d5ff10596a65c327b0e7b16ed67c417e813d2bb8e59eb62783b360876dc9aa5bf7716edd73ee8b1f57cd61caa5d2ceec4a335537fb7b7f1f1cf4f656cd516ba6221746d6cd4126192b7afbfb70751dc116a5beaa9bbdd6ffb8f567cf4a2e799141444e349377eef4fe387af9e4e54f6f1dfebc6adeffde0809662793c294cab91472cea472f0ab1f52376f2f5141160c4dd03a2faaeedddb24fa6dd5bcdb253a1733e5ac5ddef3301c1ca5217ffd7b6ffe6a823edca1014a58ca0baeb928d06489e6bc48a082a2672c3139837b2aed0dc27dbfefc2f74330e91fc0f0a991a264ced744720536a2b5ed5ea14934403342e7224da77072877880ce39dc4a7bc4435c0d50c60a064daf6bba50c2482524f88ee3280ac238f48761e887011e0d90d29291f9147a907ab70757d39218c500b796860d504e949e6ac9b38c4152b4208521f94990e2208969085825a3422636008aafbd95a194290b770b01708b4bc00929a84f465e14a649445d9c8e30e45887b1a2cdb20d8a825118bb4175fce00068e1bd7626173063685f39fe18e330f27090a6ae3b1bd1baf96b894a2932491650f9f635543e135b12fc7f66b8106bbe00754c590aa987542c4a18f18ce75c5f0ddb2707f40ab443d914f845e7ca408bbe1ffb71e4ba2eae8e8fadcc3eea1e2d17e0b261b23ddd56c5b86ed8121e44013510cd392b349428394cd68ba318aaf18282626e4c3588dc200ac089c905b774050a5c90dc585d91cfbec1f4b1b8f8c23b2d69f1047f759e5d7ef9f8938f51f5c69bfb9d667f5935783742c516a43c1392dd8619d7cda3ff08738483d8f5a0830d4eafba7b77a3f75f57cd3b1d0869804637f58eebe6cf25b28fd06e0a4b12c7c3def804bbf07beaf993c09b04fea9f36f6974c2b7c1bb42ec04ad14ad7876390c23df1b85e353f0bb16c76eafb54cacd7766fc020dae50799db59ae87083ec26860939d50220abb93aec5dd49beba7fdf12e783ee45ecc233db3749882633a298c38b93449899ae9ba74ba4af4a9bb1b341d69bdbb5df05819d0a03bcb2441179c22cd73c8c87b09b7802fcf91691a20f8ffd5d757464513c7c0d0a6862269e39ed5fdd7cbe41d05a6ed7df58ed2ecd450645b7f5ddb67ec2088cc1ad0e0f7b7bcfd79f7f0013c32807');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4045117493967792519, 3, '\x78019b3e61cab4f33c77fdeeaee1e5de7e8e552d860144041c5e70082ebc032e9c8a2cbc132e5c832cbc0b2edc01149e000200eaf72d57');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4045117493967792519, 4, '\x7801ed56cb6ed340146d9a42a16dd207202116a81a8140c5adc78eedd85982d822247620144dec71324de2093363da12e51f2a55113fc10720c1828559b36247253e85ebbc13913e166c2a9245343367ee9db9e79c3bf9787cfc6be1ee49b216322195eef3068f45e6dbccc46237c90a1a643299859364a50fadf288660138315cea264b92f3289b4d71ab7d1c6db6d4d135000ec6952345653ace0fd60f5b4cb0a87a1da69ebc8bb9208aea0deed7a5de033c34713ad2f1f4a7b87c49fc8d6ef2b48d6a5c2a54427e83d148210db558804aa6e77a1a922cf2292a1945cf752dc7730a7b966b58ae05202a9a4c4958eb2c2f677eac9dbe38fd945bfd7c92e0bf9f57d22669d5b8a0b387f66ec2a11f0d3755058f5b523fe0a24e859cc59215c03e1862a5222a1e5784c7aac20ff5fecf2a001fcf010644910a915467d16ec0e38a5a03f0ab21789f57c63161303a4ba188b1e39ad80a43c3a8d8beee17886dba4e18b8be81431bcf9e36c8415c736edcf77041c623a9cf06cec3b6fb73b7a5b7a61780ac77939f6d149126f0877aaad986db00bd010d59c414a446a536aab308d846d2afd1206e5058f745ba82f07661db80ef0e4ca90f30f13c16bc45f5974430097344a954c6a000574315e2d7791896533dec610ded335815e910efe18e86aa34a220e25e4e0352c4427231a52bc7293816b641724a50522fc33505a87242790344279f4f9db4332cd0b42d52c2a64d61e08df3ebb9d9fd9e71ae62b53424e2086878d31e510c744f5415c8528255ab14e8404d12c5a4b16b85d80a3cdf419db71a6a10a9ca6740f2eb8b40c7bd211d69ba5193eab1b1757ef9b7a0fcbfff977fb6fca919c005749a31b760da4e71d280e0a8811b53472b5ea760600fdba65d744ccf705dc33035d4efa9c072bfd1f73a3cf8787e8ace05e8d7103f006ba75167ba218466b25ca30d38bd1231ede437b397f3edad6ef2ec92af938b5dd370a0214d3c4f1b1ba3e7e9ebbfe9f3b7bb496eaaaab9dc28e597737bf91d10ffebab29fe737a073427ea7311f4043ee83432f67d2ad37764fc9f037ad4192aeb25a1513fca78936bd98e67589dfcd6d2c2317cfe003c4423bf');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4169664105560839263, 0, '\x78019b7cf9a7dd8a3b277ccb0f9de7b9eb77770d2ff7b63b0cc2155a67b925cee9c814841c61808923144cae60606038c70424ce0af79d6370606038c438a101ae70db040088a923c9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4169664105560839263, 1, '\x78019b3e0108264f3a2f3b67b159b6a806eb94b34cee5c0d0b269dd7fe266c56b8f61acf94b35c916001637161a150cea4e353ce724b643666ce653aa4759ee7aedfdd35bcdcdb1818264c38c4c0c07068c1840900b2052212');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4169664105560839263, 2, '\x7801cd57cb6ee444144d22656026990023f15002494f855160e8b4cbcfb65b62010409892183d0b02008456ebbdc71daed32653b99d0f23fa0962c7e823d0f89c7c2acf901e617600d1bb865b7dd8f7487449a459248916fddc7a953c7f796bff963e19541b6e2b82c8c84f65944c2345b5af8777979716190ad16668b7a346669b6dc6184f88b4b4bb0348c20bd203a4bb385c27fadf0278f0397b97e07223c3322ecc68dc5df579fec3ff9f6f6ca77836ce7cb9832300b1d46e320144e29eb12160a78f2c74cb3e7fbc8377b04b5509e1725b76e55897ebc6c22d149b317aa4421b1a86fa3646babcaf4eb20db2c211dd37628e4c5ee49181e843002a4e96f8bdd2a43be5a8335544736715cdf8d5ceaa3561f755dc8dc42a17544ecd823b06e31be82704dae89f07b1f4cd15760783f663420c2c7267343b09951c4790c514bafa3b66975a9e31cc293d8c07574ecc22ae38fb881933aea109f007d794d114ac42ca40c7c9b86ae2b9aa1c90d4d933505ab7514468c98dd43d8038b667bb8e16160c62101dc118b491d7966181d46cced740824453dd38f4d6f5771b0621b9606581910c86c1e00c573ef30b62c1272b82308809b9e024e4861c9a62ae99a63eb96881d15438e3c8cf845965190aea89a212ac9da8bcb203069ee999c805a60fba1203731d674092b8e238a6dd54ab3bffb2860b4c3cc1e549e5e86ca477424a7eb73863d9aeb05a41307016551c3a2bd008eb8ed7a6e74d6282807f421bc851639047d59dd30862dcab2211bba288a38595be32fecd6046985d8a794ec554a2e96af0f0de7a4ac369a8aaccba23657ca631e9794b2c3754cb0794929abfc152ca56c5bb2d656254331b04270539c2765b561489a6a18cd64fb3e97b23cff542a2dabc454642c3a1291b1acda5a9afd33aee5e9e59196afdb293e0d316f6f7331bf55d2e651d07bd596f9d3f4b068a619e9c3db1d429f4396e7123f02860217da9464e806e8c7f52d1824632d4ad1454557c089b09ecb7b2ff4b313d38bf9b8313ff8045b7bf4e481741058fe3e7e78dc39fd68ef9db751f2ccb34be528fb7e90e1d90843d2338323cac8344c23cddebb224c152b8628c10e2a9c5272f36635bc7e1864f54910d54b3f8327115aa47325006a038689869bff4794bcef7d2619f1c11e5580a85394bcfa5a45d4cf834c9c83711e532249b377af0a545575a53941d4e66645d42f836cbd04c162181ee3531ea7d99f7dc4d552dc34784f14242c3577b1087f8f24b9a5482d453e10ce0fc472dcf3e05921a0c37c00f39139cba1a1cb92aa350fc06f3812677be5c3917b8d6e0ba0d8e2f204990bd1e76a071f1a473043b8946deaf39bc870a497833eb97387bf611b138c54cae1bb074afe1a5232ea303338512b4ec63aebc59ca87c17177102fd13f3a17631277997d570eef55438d9d9e19cbc5172c2af7ef14827b619996d332482ebefda346e4769f6a88fa2b380b35cda6063e337d65a1904768bc6d0947897a19e4d78a392306ec02dcdb5a1f97c8e4cbf0602fc22595de5285e9f83020eb64d1f0bc5bf34fbb0425058a6eb57567eabf468078a8eea8b457d9b98204d315959e185df9c2a5c89a2dccad8fe3fadaa9fdfff503465d41508b87b97e3b8370fc714030f2a0cd55e8727304450992f4141adc64baf1691635f43ebebdc7e7b689ffc1c7ae965fe3954c694df4345c473c388e90fa28d8daa2ffdf475fef31fb0ea5470');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4169664105560839263, 3, '\x78019b3e61c6b4f33c77fdeeaee1e5de7e8e552d860144041c5e70082ebc032e9c8a2cbc132e5c832cbc0b2edc812cbc17269c720059781f5cf83cb2f07eb8f06364e10370e11740e109200000c1ec57ff');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4169664105560839263, 4, '\x7801ed57dd6ee344146eb685c2b649bb054ad92dbb65d26e774b369ef15fec5e82b8452bc11508558e3d4ebd493d616cb3bb5479874a55c44bf000482004c85c730557ac84c48b70c6899dc4ad9be46225546d7a51cdcc37e78ccfcf37df7c7776f6f7023e8f575d8f07a164b30e8b78e997dcc48d7ebcc8a9532a9516cee39b03688bf974118063c3a57ebc1430e62f2e0adcca00474fbae1f3d700381c379f873410e3ca70fd59d7e39edf7a1da63efc3a62dc0aa9d461763b9012c09e8cc548c293bfc6f29cf837faf147a7e89805213a4476c7a37e886aa8eb39e850360db38602cfb7293a240dd33054ddd495ba6a10d5500144f9891706b0d65b5e2efdb1fae2d317df97577e388ff1e5e70de889d53d669ce60f6dbe0987de4f37b5388bba81f494f136e5411e6bdd04ec6e8a0d422b8c46116151d864cfa4c1bf15003e28003a566835ad804a9effc86151335c05f06729f8096b8e6cc2203b8bd2c0583764acba2e214dcd966cc5d26443771dc326d8d570feb44e19ecca8576bf810ff4981f4879c315d876b7709bf86a3a0364ad1fff798a7ceb04f28792aad981af81f43ad4f57c2f04d7e8f014b53d1fb28d02fb983a5187c2bacdc50ac23bca0e81bf03980abf85894f22ceba547a6c712f80392b0c451943051835d4b4ec3673dd23510f755c434f3c58e56288ebb857432dea5328e2c4270117110f189fa82b5d5774156b507221a756fb083e9343558e55de10d1ab5444271da4019a6c0b91b0c9a620787d7a3c6ff57f2fe9d7315a35c4231fd2f0e569966248f75854215921f75a2d0ae94027961f599d47aa8b55c7b475d4fbaa863a56101e5d01a9acdd8074dc4ed321dc6524956463637af83720fcffbc0a7f3efca219a00be864c60c45d6f4c6780342470dbb517474c8da141ad8c49aac3574d9248641885c43034e852c0f883e6178e8e36217bd19d25f43ec29b4b6b09a634330ed0547c7b403a70f79447b955b8bf3f5ed5bfdf8e3396f27031b32d18190c6aea7f5f5ec7afae9e5f0fcdbfdb83c11d5723973f9e3542e7f078aff8beb59fc53b803c889da8c3b49810f9926886c9b06e21e19690ee0a82baa2c7142fd8195d12643d57493a8bdcac612945d39004fbe3314739b40499333ef0ed4dce666a2d2866021e7b600ba32367e6fa8e7b6b6047275b89208badb004d2712452726d652c450d2dd81b95a4a9683bb6b80b85cd3117b7bde0defcfdb365a1dee5e1d372655ddf67656c33f9fc7a4e0c845b28ed0bb70eed9641d71ef01762ff520040ec8ba2c2a13ba6e07900f8b901784dd0780fe3c45c3653466555c4da9cad4a8a52a98b83255b0a239bae4d88aded4645335b14a7183e424852c2330ac141bcea45dde7215f6dd2bde273e9dce82d9edc77f65943188d4ff58dd69f586aa180ad10bd55d86e855aba2af728f9eac162eca3b59db9b21a6f781631bd7326053049e26d4f805f5e60a7547b17585c01b41aabb42e0dd49ab3611789309d99f2103fb90817f5f652095d859782f13605addc484100ca26df4ca9a2ef214650e9197f9b842e58d1d32bd7ff3cc7841e555ef0b95374fff3e98ffbe327453561488c898ccdbdbcbeeabdf5e12eb3fcceb3c84329fbf4e27f603680178870d9fe4d789b58b5e896305348bd24bc8ea8a4abb54e94121cbba669a8d5e757f69e10c7eff01018650fd');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
