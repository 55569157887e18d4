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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 1861285923320084711, 377, 197, 1798846846118, 740, '1798846845520400/base/16384/', '7725988366231459696/00000001/16384', 926983319897437898, 926983319597668811, 2, 20063, 0, 1070199662172196241, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, 2614500108997616234, 21507, 3940, 1798846850161, 1098, '1798846845520400/base/16384/', '7725988366231459696/00000001/16384', 926983320888397969, 0, 0, 0, 120, 1770962251072335034, 5, 14751);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 1094196626199184857, 78, 17, 1798846845938, '\x970093000100cf0cdd4e6af554d9cb009196a177cf0d0d84aa6607ed670101ce003a47129291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -5772556671771771477, 97, 63, 1798846845984, '\x970193000100000090cf0cdd4e6b0732f6ca00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 8418293916879748307, 178, 114, 1798846846035, '\x970093000100d3afe3c24a953b7dabce148f51439196a177cf2d531fc72bf93eab0101ce003a47769291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 7247292461065707303, 219, 125, 1798846846046, '\x970093000100cf74d3c9b72272fcd3ce28cac46e9196a177cf2d531fc72bf93eab0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 2881621412675742521, 336, 182, 1798846846103, '\x970093000100cf64938e1875301f27ce28cac46e9196a177cf072a4109355431e60101ce003a47b7929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 1861285923320084711, 377, 197, 1798846846118, '\x970093000100cf27fd936847b26b39ce9e2c857e9196a177cf072a4109355431e60303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -6785756993046399931, 71, 18, 1798846846239, '\x970093000100cf0cdd4e6b4243d091009196a177cf1811ee937a2292100101ce003a48419291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -7141110246601712370, 146, 32, 1798846846253, '\x970093000100d3a1d425f7a158b445cecba453189196a177cf1811ee937a2292100303ce003a484f919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -2796140261567047683, 218, 41, 1798846846262, '\x970093000100d39ce5ae10e1671d0ece4cf0febf9196a177cf1811ee937a2292100404ce003a4858919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 6036226225104666219, 279, 49, 1798846846270, '\x970093000100d3d9321d3f2720d7fdcef65a1d149196a177cf1811ee937a2292100505ce003a4860919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 4002498563325638488, 407, 57, 1798846846278, '\x970093000100cf53c4fbc53b42be6bcebc3a74ed9196a177cf1811ee937a2292100606ce003a486891950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -3969307671697633038, 488, 65, 1798846846286, '\x970093000100cf378bbb3cb9093758ce02bdc2489196a177cf1811ee937a2292100707ce003a4870919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 241273972338747493, 538, 73, 1798846846294, '\x970093000100d3c8ea2fb3f03ad0f2cef66cf1129196a177cf1811ee937a2292100808ce003a487891940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -4256032507096552136, 695, 81, 1798846846302, '\x970093000100cf03592d6646cc6865cef66cf1129196a177cf1811ee937a2292100909ce003a4881919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834362e333031333335382c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -4634709101927473180, 971, 89, 1798846846310, '\x970093000100d3c4ef88fbf5fead38ce12f8585e9196a177cf1811ee937a2292100a0ace003a488991950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdd4e6b4243d093c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834362e333031333335382c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdd4e6b4243d09300c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -6304489520211266944, 1132, 99, 1798846846320, '\x970093000100d3bfae34a0a657dfe4ce74fd018c9196a177cf1811ee937a2292100b0bce003a4892919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834362e3331383537352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 4593702152808314551, 1321, 105, 1798846846326, '\x970093000100d3a881f42f19a27280ce4a22f9b69196a177cf1811ee937a2292100c0cce003a489991950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 241667879774156220, 1504, 115, 1798846846336, '\x970093000100cf3fc01bc4fe1636b7ce9b2abd4f9196a177cf1811ee937a2292100d0dce003a48a391950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 8422457691429596274, 1700, 123, 1798846846344, '\x970093000100cf035a93a7ff8f75bccedc55c38a9196a177cf1811ee937a2292100e0ece003a48a991950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 4799987462485349634, 1843, 196, 1798846846417, '\x970093000100cf74e294a5716aec72ce850c2d309196a177cf28ba3729d799ce610101ce003a48f19291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f623035653961333133663235393339352fc40e22636c69656e743a33303437362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 3603646125620350683, 2566, 213, 1798846846434, '\x970093000100cf429cfb2a6bc49502ceeb4fe4099196a177cf28ba3729d799ce610303ce003a490591950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834362e343333313234332c2273747265616b5f7374617274223a313739383834363834362e343333313234337d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -793451679740287163, 3016, 314, 1798846846535, '\x970093000100cf3202b90eedd04edbce459ac4339196a177cf1811ee937a2292100f0fce003a496a91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834362e343333313234332c2273747265616b5f7374617274223a313739383834363834362e343333313234332c2272756e73223a5b7b227363686564756c6564223a313739383834363834362e302c2274726967676572223a226d616e75616c2d6431646230333231227d5d2c226c6173745f74726967676572223a226d616e75616c2d6431646230333231227d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -3671923257272251984, 3168, 322, 1798846846543, '\x970093000100d3f4fd17e6b2a4a745ce3595b45a9196a177cf28ba3729d799ce610404ce003a4971919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4427b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834362e35343136332c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 6579743201050044698, 3789, 336, 1798846846557, '\x970093000100d3cd0ab5408fcac9b0ce984ede719196a177cf28ba3729d799ce610505ce003a497f91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e17b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834362e343333313234332c2273747265616b5f7374617274223a313739383834363834362e343333313234332c2272756e73223a5b7b227363686564756c6564223a313739383834363834362e302c2274726967676572223a226d616e75616c2d6431646230333231222c2273746172746564223a313739383834363834362e3535353931342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353235373134393330343834382c22776f726b6572223a22636c69656e743a3330343736222c2273746172746564223a313739383834363834362e3535353931347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6431646230333231222c226f776e6572223a2262303565396133313366323539333935222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 8769653503772168931, 4554, 353, 1798846846574, '\x970093000100cf5b4ff19493e1291ace7761b6659196a177cf28ba3729d799ce610606ce003a499191950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30315432333a34303a34365a2f6d616e75616c2d6431646230333231222c227363686564756c6564223a22323032372d30312d30315432333a34303a34365a222c2273746172746564223a22323032372d30312d30315432333a34303a34362e3535353931345a222c22656e646564223a22323032372d30312d30315432333a34303a34362e3536343438345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3330343736222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501597b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834362e343333313234332c2273747265616b5f7374617274223a313739383834363834362e343333313234332c226c6173745f74726967676572223a226d616e75616c2d6431646230333231222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363834362e302c226f776e6572223a2262303565396133313366323539333935222c226c6173745f656e646564223a313739383834363834362e3536343438347d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 4819263340253652455, 4609, 357, 1798846846578, '\x970093000100cf79b41165e79992e3ce267c39349196a177cf28ba3729d799ce610707ce003a4994919327cf0cdd4e6b4243d097c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -4890707803661383245, 4664, 451, 1798846846672, '\x970093000100cf42e1767972e1a5e7ceda0f90a89196a177cf28ba3729d799ce610808ce003a49f3919327cf0cdd4e6b4243d096c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 9067562264359957074, 4705, 456, 1798846846677, '\x970093000100d3bc20b72a268849b3cea98bd40a9196a177cf28ba3729d799ce610909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 4660694263242096468, 5207, 466, 1798846846687, '\x970093000100cf7dd673d661e97252cea98bd40a9196a177cf1811ee937a2292101010ce003a4a0191950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834362e343333313234332c2273747265616b5f7374617274223a313739383834363834362e343333313234332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6431646230333231222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363834362e302c226f776e6572223a2262303565396133313366323539333935222c226c6173745f656e646564223a313739383834363834362e3536343438347d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -6038498612413126009, 5265, 477, 1798846846698, '\x970093000100cf40ae1cbd2f3eff54ce09eb70cc9196a177cf1811ee937a2292101111ce003a4a0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 8048843814012497731, 5323, 491, 1798846846712, '\x970093000100d3ac32f1815e6d2a87ce09eb70cc9196a177cf1811ee937a2292101212ce003a4a13919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -1243833852729094540, 5381, 498, 1798846846719, '\x970093000100cf6fb33ccde2d0af43ce09eb70cc9196a177cf1811ee937a2292101313ce003a4a22919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -2508695201394881120, 5439, 505, 1798846846726, '\x970093000100d3eebd03b3787a0e74ce09eb70cc9196a177cf1811ee937a2292101414ce003a4a28919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -4990161391345876810, 5497, 511, 1798846846732, '\x970093000100d3dd2f530187218da0ce09eb70cc9196a177cf1811ee937a2292101515ce003a4a2c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 5387470323147439539, 5555, 521, 1798846846742, '\x970093000100d3babf62a750f5c0b6ce09eb70cc9196a177cf1811ee937a2292101616ce003a4a38919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -496734533013431142, 5613, 524, 1798846846745, '\x970093000100cf4ac423b701297db3ce09eb70cc9196a177cf1811ee937a2292101717ce003a4a3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -2779954523238259242, 5671, 532, 1798846846753, '\x970093000100d3f91b3e92f4109c9ace09eb70cc9196a177cf1811ee937a2292101818ce003a4a44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -3280091520337962973, 5729, 535, 1798846846756, '\x970093000100d3d96b9e1706a4a5d6ce09eb70cc9196a177cf1811ee937a2292101919ce003a4a46919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -8290139865841817961, 5787, 539, 1798846846760, '\x970093000100d3d27ac624137c1823ce09eb70cc9196a177cf1811ee937a2292101a1ace003a4a4a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -7340455133075263113, 5845, 551, 1798846846772, '\x970093000100d38cf381b70e31a697ce09eb70cc9196a177cf1811ee937a2292101b1bce003a4a53919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 2935395401979526937, 5903, 557, 1798846846778, '\x970093000100d39a2176f2a75b3177ce09eb70cc9196a177cf1811ee937a2292101c1cce003a4a5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -190717699353059835, 5961, 560, 1798846846781, '\x970093000100cf28bc9e90d24dff19ce09eb70cc9196a177cf1811ee937a2292101d1dce003a4a60919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -9090208387639015883, 6019, 564, 1798846846785, '\x970093000100d3fd5a6f434dae5e05ce09eb70cc9196a177cf1811ee937a2292101e1ece003a4a64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 9067595077505411877, 6077, 571, 1798846846792, '\x970093000100d381d917a228800635ce09eb70cc9196a177cf1811ee937a2292101f1fce003a4a68919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 6747416101705916970, 6135, 577, 1798846846798, '\x970093000100cf7dd691ae49ca6b25ce09eb70cc9196a177cf1811ee937a2292102020ce003a4a70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 8354732900618573667, 6193, 580, 1798846846801, '\x970093000100cf5da3a331f5eea22ace09eb70cc9196a177cf1811ee937a2292102121ce003a4a73919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 5960003756390481104, 6251, 587, 1798846846808, '\x970093000100cf73f1f94ecea39763ce09eb70cc9196a177cf1811ee937a2292102222ce003a4a78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 3269485095058662176, 6309, 596, 1798846846817, '\x970093000100cf52b62fd6c7a5fcd0ce09eb70cc9196a177cf1811ee937a2292102323ce003a4a80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -6932341231003333035, 6367, 604, 1798846846825, '\x970093000100cf2d5f8b5f1967e320ce09eb70cc9196a177cf1811ee937a2292102424ce003a4a8c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 3150411657265566477, 6425, 613, 1798846846834, '\x970093000100d39fcb606128408e55ce09eb70cc9196a177cf1811ee937a2292102525ce003a4a94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -2792806608487036647, 6483, 616, 1798846846837, '\x970093000100cf2bb882b5ef90530dce09eb70cc9196a177cf1811ee937a2292102626ce003a4a97919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 2623839535559628404, 6541, 628, 1798846846849, '\x970093000100d3d93df52fbec44919ce09eb70cc9196a177cf1811ee937a2292102727ce003a4aa3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -1667919692213759824, 6599, 631, 1798846846852, '\x970093000100cf2469c027e8a85674ce09eb70cc9196a177cf1811ee937a2292102828ce003a4aa6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -3761908347778419199, 6657, 644, 1798846846865, '\x970093000100d3e8da5be07fb850b0ce09eb70cc9196a177cf1811ee937a2292102929ce003a4ab3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 8612626938253479067, 6715, 648, 1798846846869, '\x970093000100d3cbcb044a05173601ce09eb70cc9196a177cf1811ee937a2292102a2ace003a4ab8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 6435187627047885860, 6773, 659, 1798846846880, '\x970093000100cf77863291958f0c9bce09eb70cc9196a177cf1811ee937a2292102b2bce003a4abf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -7640670390214236280, 6831, 664, 1798846846885, '\x970093000100cf594e610d3d2d9c24ce09eb70cc9196a177cf1811ee937a2292102c2cce003a4ac8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 8305641970496477423, 6889, 667, 1798846846888, '\x970093000100d395f6e2c3196f6788ce09eb70cc9196a177cf1811ee937a2292102d2dce003a4acb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 6329388560578479575, 6947, 677, 1798846846898, '\x970093000100cf7343915df30498efce09eb70cc9196a177cf1811ee937a2292102e2ece003a4ad4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -6710020269528845285, 7005, 679, 1798846846900, '\x970093000100cf57d6815c7eb385d7ce09eb70cc9196a177cf1811ee937a2292102f2fce003a4ad7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -7919860659795649177, 7063, 695, 1798846846916, '\x970093000100d3a2e1381db70ff41bce09eb70cc9196a177cf1811ee937a2292103030ce003a4ae3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 8155843060254086395, 7121, 711, 1798846846932, '\x970093000100d3921700b0ee4a1d67ce09eb70cc9196a177cf1811ee937a2292103131ce003a4af3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -8785469228489503695, 7179, 719, 1798846846940, '\x970093000100cf712f600d424794fbce09eb70cc9196a177cf1811ee937a2292103232ce003a4afd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -7526356769382627085, 7237, 723, 1798846846944, '\x970093000100d38613be48bac20c31ce09eb70cc9196a177cf1811ee937a2292103333ce003a4b01919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -1875826789170069351, 7295, 732, 1798846846953, '\x970093000100d3978d0265041788f3ce09eb70cc9196a177cf1811ee937a2292103434ce003a4b0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -7602594210644128841, 7353, 737, 1798846846958, '\x970093000100d3e5f7b9794b5b4099ce09eb70cc9196a177cf1811ee937a2292103535ce003a4b10919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 2978315634432611721, 7411, 751, 1798846846972, '\x970093000100d3967e28d87f1d8bb7ce09eb70cc9196a177cf1811ee937a2292103636ce003a4b15919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -295453174951286658, 7469, 757, 1798846846978, '\x970093000100cf29551a4a2b591589ce09eb70cc9196a177cf1811ee937a2292103737ce003a4b24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 5383268637799792210, 7527, 764, 1798846846985, '\x970093000100d3fbe656e71b44687ece09eb70cc9196a177cf1811ee937a2292103838ce003a4b28919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 2652065294960857094, 7585, 769, 1798846846990, '\x970093000100cf4ab5364de68ebe52ce09eb70cc9196a177cf1811ee937a2292103939ce003a4b30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -897694743116741552, 7643, 781, 1798846847002, '\x970093000100cf24ce0755a3489006ce09eb70cc9196a177cf1811ee937a2292103a3ace003a4b3b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 1330916142564324985, 7701, 788, 1798846847009, '\x970093000100d3f38abf6327ca8450ce09eb70cc9196a177cf1811ee937a2292103b3bce003a4b44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -5261701529145412894, 7759, 796, 1798846847017, '\x970093000100cf12785d2e1f613679ce09eb70cc9196a177cf1811ee937a2292103c3cce003a4b4b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 8274704954934339124, 7817, 801, 1798846847022, '\x970093000100d3b6faae56412872e2ce09eb70cc9196a177cf1811ee937a2292103d3dce003a4b50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -4053642515703640614, 7875, 816, 1798846847037, '\x970093000100cf72d5a850b406a634ce09eb70cc9196a177cf1811ee937a2292103e3ece003a4b5f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 4646426328162658947, 7933, 823, 1798846847044, '\x970093000100d3c7be919bed104ddace09eb70cc9196a177cf1811ee937a2292103f3fce003a4b64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -5013927057308056727, 7991, 829, 1798846847050, '\x970093000100cf407b6c20ad286a83ce09eb70cc9196a177cf1811ee937a2292104040ce003a4b6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 3218868194926583932, 8049, 835, 1798846847056, '\x970093000100d3ba6af3e8036f0369ce09eb70cc9196a177cf1811ee937a2292104141ce003a4b70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 7482844606696826237, 8107, 841, 1798846847062, '\x970093000100cf2cabb791a966e07cce09eb70cc9196a177cf1811ee937a2292104242ce003a4b78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 2354449567249301732, 8181, 1852, 1798846848073, '\x970093000100cf67d86786239ca57dce09eb70cc9196a177cf1811ee937a2292104343ce003a4f6b919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 322171068905926911, 8257, 1859, 1798846848080, '\x970093000100cf20acaf68317780e4ce1cfabf239196a177cf1811ee937a2292104444ce003a4f70919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 8764112852191035135, 8330, 1865, 1798846848086, '\x970093000100cf047894e1570bb0ffced31f809c9196a177cf1811ee937a2292104545ce003a4f78919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 4626198373837013573, 8392, 1876, 1798846848097, '\x970093000100cf79a062346e483effce0b8ca55d9196a177cf1811ee937a2292104646ce003a4f83919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -7290127913525183165, 8523, 1885, 1798846848106, '\x970093000100cf40338ee90d0b8245ce5e5da9949196a177cf1811ee937a2292104747ce003a4f8c91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -1674267375484656117, 8605, 1892, 1798846848113, '\x970093000100d39ad44349932bfd43ceaacc8b2c9196a177cf1811ee937a2292104848ce003a4f93919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -115219290066476577, 8655, 1897, 1798846848118, '\x970093000100d3e8c3ceb15136260bce0f8258f49196a177cf1811ee937a2292104949ce003a4f9891940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 6346558680668360287, 14287, 2339, 1798846848560, '\x970093000100d3a1e5d07c8a0e01c3cefbfe20d19196a177cf1811ee937a2292106161ce003a514f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -7191543848142036235, 8813, 1905, 1798846848126, '\x970093000100d3fe66a8aa8850a1dfce0f8258f49196a177cf1811ee937a2292104a4ace003a4fa0919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834382e313235303832332c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -5432169730820688638, 9091, 1916, 1798846848137, '\x970093000100d39c3280f8f8d922f5ce8bf9382e9196a177cf1811ee937a2292104b4bce003a4fab91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdd4e6b4243d099c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4677b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834382e313235303832332c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdd4e6b4243d09900c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 507914261175187385, 9253, 1923, 1798846848144, '\x970093000100d3b49d0e6922cdb502ce887c9e779196a177cf1811ee937a2292104c4cce003a4fb0919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834382e3134313135372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -3050865545005231435, 9443, 1929, 1798846848150, '\x970093000100cf070c795459b3b7b9ceae3ea7b79196a177cf1811ee937a2292104d4dce003a4fb891950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 7314159878391327169, 9628, 1945, 1798846848166, '\x970093000100d3d5a925f3747c12b5ce444659f99196a177cf1811ee937a2292104e4ece003a4fc891950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -2572746375436925185, 9826, 1951, 1798846848172, '\x970093000100cf65811da845ede9c1ce8fa52d4a9196a177cf1811ee937a2292104f4fce003a4fcd91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -5535707096397050471, 9970, 1980, 1798846848201, '\x970093000100d3dc4bc4cd72e886ffcea0de5d639196a177cf0ac7ed0e4c73215b0101ce003a4fe69291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f386262323166306637653633373031352fc40e22636c69656e743a33303437362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -5211375249020537424, 10699, 1986, 1798846848207, '\x970093000100d3b32d37b9aaa50d99ce2b4fc3cc9196a177cf0ac7ed0e4c73215b0303ce003a4ff291950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834382e323036323037332c2273747265616b5f7374617274223a313739383834363834382e323036323037337d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 2559246573225283062, 11152, 2104, 1798846848325, '\x970093000100d3b7ad79d272de35b0ceb53661169196a177cf1811ee937a2292105050ce003a506891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834382e323036323037332c2273747265616b5f7374617274223a313739383834363834382e323036323037332c2272756e73223a5b7b227363686564756c6564223a313739383834363834382e302c2274726967676572223a226d616e75616c2d6232643837373464227d5d2c226c6173745f74726967676572223a226d616e75616c2d6232643837373464227d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 4896813518661471586, 11307, 2120, 1798846848341, '\x970093000100cf23844532e9ba8df6ce3db03cae9196a177cf0ac7ed0e4c73215b0404ce003a5078919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834382e333336383138322c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -8484723927468740614, 11933, 2128, 1798846848349, '\x970093000100cf43f4f9f36725cd62cedf251e289196a177cf0ac7ed0e4c73215b0505ce003a508091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834382e323036323037332c2273747265616b5f7374617274223a313739383834363834382e323036323037332c2272756e73223a5b7b227363686564756c6564223a313739383834363834382e302c2274726967676572223a226d616e75616c2d6232643837373464222c2273746172746564223a313739383834363834382e333438333539382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353235373134393330343836392c22776f726b6572223a22636c69656e743a3330343736222c2273746172746564223a313739383834363834382e333438333539387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6232643837373464222c226f776e6572223a2238626232316630663765363337303135222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 4524210181581496858, 12703, 2143, 1798846848364, '\x970093000100d38a40348abdf7effacecbf298f49196a177cf0ac7ed0e4c73215b0606ce003a508d91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30315432333a34303a34385a2f6d616e75616c2d6232643837373464222c227363686564756c6564223a22323032372d30312d30315432333a34303a34385a222c2273746172746564223a22323032372d30312d30315432333a34303a34382e3334383336305a222c22656e646564223a22323032372d30312d30315432333a34303a34382e3335383238355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3330343736222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834382e323036323037332c2273747265616b5f7374617274223a313739383834363834382e323036323037332c226c6173745f74726967676572223a226d616e75616c2d6232643837373464222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363834382e302c226f776e6572223a2238626232316630663765363337303135222c226c6173745f656e646564223a313739383834363834382e3335383238357d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 5820361413725440332, 12758, 2152, 1798846848373, '\x970093000100cf3ec939309a5ee21acea014c9ef9196a177cf0ac7ed0e4c73215b0707ce003a5098919327cf0cdd4e6b4243d09dc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 2870243278114574937, 12813, 2239, 1798846848460, '\x970093000100cf50c613de417ec94ccefc49a8609196a177cf0ac7ed0e4c73215b0808ce003a50e6919327cf0cdd4e6b4243d09cc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -5470094484560547721, 12854, 2242, 1798846848463, '\x970093000100cf27d5270de2f8d259ceca5489669196a177cf0ac7ed0e4c73215b0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 965354262607593050, 13359, 2256, 1798846848477, '\x970093000100d3b416520c4ff1f077ceca5489669196a177cf1811ee937a2292105151ce003a510091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834382e323036323037332c2273747265616b5f7374617274223a313739383834363834382e323036323037332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6232643837373464222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363834382e302c226f776e6572223a2238626232316630663765363337303135222c226c6173745f656e646564223a313739383834363834382e3335383238357d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 5782225366035187080, 13417, 2260, 1798846848481, '\x970093000100cf0d65a09651227e5acefbfe20d19196a177cf1811ee937a2292105252ce003a5104919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -8730388658860661590, 13475, 2267, 1798846848488, '\x970093000100cf503e9755b9c7c588cefbfe20d19196a177cf1811ee937a2292105353ce003a5109919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 7357727504549366220, 13533, 2272, 1798846848493, '\x970093000100d386d76dc53582e4aacefbfe20d19196a177cf1811ee937a2292105454ce003a5110919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -4063554202470352253, 13591, 2276, 1798846848497, '\x970093000100cf661be62eb6c949cccefbfe20d19196a177cf1811ee937a2292105555ce003a5114919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 3779246624449974413, 13649, 2283, 1798846848504, '\x970093000100d3c79b5afb84357a83cefbfe20d19196a177cf1811ee937a2292105656ce003a511b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -5332052430812955269, 13707, 2288, 1798846848509, '\x970093000100cf347294c818ef508dcefbfe20d19196a177cf1811ee937a2292105757ce003a5120919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -7680629983716067652, 13765, 2292, 1798846848513, '\x970093000100d3b600be9089a2bd7bcefbfe20d19196a177cf1811ee937a2292105858ce003a5124919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -3730068809101942593, 13823, 2301, 1798846848522, '\x970093000100d39568ebb93963b6bccefbfe20d19196a177cf1811ee937a2292105959ce003a512c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 1482520613740979033, 13881, 2304, 1798846848525, '\x970093000100d3cc3c222e4db6e0bfcefbfe20d19196a177cf1811ee937a2292105a5ace003a5130919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -274007778987865970, 13939, 2308, 1798846848529, '\x970093000100cf1492f8a4ba39a359cefbfe20d19196a177cf1811ee937a2292105b5bce003a5133919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -6925292901698146927, 13997, 2312, 1798846848533, '\x970093000100d3fc32876073bc088ecefbfe20d19196a177cf1811ee937a2292105c5cce003a5138919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -7519315639050130779, 14055, 2316, 1798846848537, '\x970093000100d39fe46acc34bf6d91cefbfe20d19196a177cf1811ee937a2292105d5dce003a513c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 285893149134948516, 14113, 2320, 1798846848541, '\x970093000100d397a60643ec60aaa5cefbfe20d19196a177cf1811ee937a2292105e5ece003a5140919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -2400925348807758658, 14171, 2323, 1798846848544, '\x970093000100cf03f7b24dede808a4cefbfe20d19196a177cf1811ee937a2292105f5fce003a5142919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -6780784430625717821, 14229, 2331, 1798846848552, '\x970093000100d3deae331dac152cbecefbfe20d19196a177cf1811ee937a2292106060ce003a514b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 988087511241801579, 14345, 2343, 1798846848564, '\x970093000100cf5813817e9b68ce5fcefbfe20d19196a177cf1811ee937a2292106262ce003a5156919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 621370531771118017, 14403, 2345, 1798846848566, '\x970093000100cf0db6645b3a913f6bcefbfe20d19196a177cf1811ee937a2292106363ce003a5159919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -3751095615592166898, 14461, 2353, 1798846848574, '\x970093000100cf089f8d34dc1cf1c1cefbfe20d19196a177cf1811ee937a2292106464ce003a5161919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -2613107435853375988, 14519, 2360, 1798846848581, '\x970093000100d3cbf16e696a1a8a0ecefbfe20d19196a177cf1811ee937a2292106565ce003a5168919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -7928532235665333160, 14577, 2363, 1798846848584, '\x970093000100d3dbbc60a1c607160ccefbfe20d19196a177cf1811ee937a2292106666ce003a516b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -8976867982965524514, 14635, 2368, 1798846848589, '\x970093000100d391f831f056ef2458cefbfe20d19196a177cf1811ee937a2292106767ce003a5170919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 6131809068286076824, 14693, 2372, 1798846848593, '\x970093000100d3836bc22187c337decefbfe20d19196a177cf1811ee937a2292106868ce003a5174919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 4544413496063015172, 14751, 2376, 1798846848597, '\x970093000100cf55188fdc21b5e798cefbfe20d19196a177cf1811ee937a2292106969ce003a5177919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -3983750484435222605, 14809, 2381, 1798846848602, '\x970093000100cf3f10ffff5153b904cefbfe20d19196a177cf1811ee937a2292106a6ace003a517d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -213418018548424911, 14867, 2389, 1798846848610, '\x970093000100d3c8b6e00a8d72bfb3cefbfe20d19196a177cf1811ee937a2292106b6bce003a5185919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 2459112949824100122, 14925, 2398, 1798846848619, '\x970093000100d3fd09c9715fc0df31cefbfe20d19196a177cf1811ee937a2292106c6cce003a5187919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 1171733740092097017, 14983, 2402, 1798846848623, '\x970093000100cf22208632ecd4171acefbfe20d19196a177cf1811ee937a2292106d6dce003a5192919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -4173001852016295682, 15041, 2412, 1798846848633, '\x970093000100cf1042d5a0e58781f9cefbfe20d19196a177cf1811ee937a2292106e6ece003a5198919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 6283193336963546108, 15099, 2416, 1798846848637, '\x970093000100d3c61684ecd38580fecefbfe20d19196a177cf1811ee937a2292106f6fce003a51a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -9003981816544610065, 15157, 2424, 1798846848645, '\x970093000100cf5732630cd8d03bfccefbfe20d19196a177cf1811ee937a2292107070ce003a51a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -7202712866039439948, 15215, 2428, 1798846848649, '\x970093000100d3830b6e3e34c838efcefbfe20d19196a177cf1811ee937a2292107171ce003a51ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -7318780405233857336, 15273, 2432, 1798846848653, '\x970093000100d39c0ad2cf58955db4cefbfe20d19196a177cf1811ee937a2292107272ce003a51b0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 8322619720449300454, 15331, 2434, 1798846848655, '\x970093000100d39a6e77ff7cf24cc8cefbfe20d19196a177cf1811ee937a2292107373ce003a51b2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -3337445473029263805, 15389, 2436, 1798846848657, '\x970093000100cf737fe28a660a97e6cefbfe20d19196a177cf1811ee937a2292107474ce003a51b4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -8541974574354837092, 15447, 2438, 1798846848659, '\x970093000100d3d1af03065adaee43cefbfe20d19196a177cf1811ee937a2292107575ce003a51b6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -8517997044060070394, 15505, 2448, 1798846848669, '\x970093000100d38974cf61c729519ccefbfe20d19196a177cf1811ee937a2292107676ce003a51c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -2239433596822642370, 15563, 2452, 1798846848673, '\x970093000100d389c9fed196f8de06cefbfe20d19196a177cf1811ee937a2292107777ce003a51c4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 5185304960437616025, 15621, 2456, 1798846848677, '\x970093000100d3e0ebef023b4fa13ecefbfe20d19196a177cf1811ee937a2292107878ce003a51c8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -3917370325796924391, 15679, 2460, 1798846848681, '\x970093000100cf47f5e7637af47d99cefbfe20d19196a177cf1811ee937a2292107979ce003a51cc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 4471187778689243728, 15737, 2464, 1798846848685, '\x970093000100d3c9a2b4719d37d419cefbfe20d19196a177cf1811ee937a2292107a7ace003a51d0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -9086759227765735945, 15795, 2468, 1798846848689, '\x970093000100cf3e0cd99868d71a50cefbfe20d19196a177cf1811ee937a2292107b7bce003a51d4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -6347178419407832873, 15853, 2472, 1798846848693, '\x970093000100d381e558a045853df7cefbfe20d19196a177cf1811ee937a2292107c7cce003a51d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 6805373450424595364, 15911, 2476, 1798846848697, '\x970093000100d3a7ea4adb392bb8d7cefbfe20d19196a177cf1811ee937a2292107d7dce003a51dc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 5496229512242594137, 15969, 2480, 1798846848701, '\x970093000100cf5e718b18c46eb3a4cefbfe20d19196a177cf1811ee937a2292107e7ece003a51e0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -4362137503834861865, 16027, 2484, 1798846848705, '\x970093000100cf4c46879f013d0159cefbfe20d19196a177cf1811ee937a2292107f7fce003a51e4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 2484227039181862044, 16087, 2488, 1798846848709, '\x970093000100d3c376930d46838ed7cefbfe20d19196a177cf1811ee937a229210cc80cc80ce003a51e8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 6998922854376827426, 16147, 2492, 1798846848713, '\x970093000100cf2279bf5483daf49ccefbfe20d19196a177cf1811ee937a229210cc81cc81ce003a51ec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -902473447439744647, 16207, 2496, 1798846848717, '\x970093000100cf61212b41117e6a22cefbfe20d19196a177cf1811ee937a229210cc82cc82ce003a51f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 3457720349703675632, 16267, 2500, 1798846848721, '\x970093000100d3f379c52e5a21c179cefbfe20d19196a177cf1811ee937a229210cc83cc83ce003a51f4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -1958084530835068566, 16342, 3513, 1798846849734, '\x970093000100cf2ffc4a5698ba1ef0cefbfe20d19196a177cf1811ee937a229210cc84cc84ce003a55e6919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -4825965255899746765, 16419, 3520, 1798846849741, '\x970093000100d3e4d37c7e5b63696acebeb071839196a177cf1811ee937a229210cc85cc85ce003a55f0919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 737139296773086963, 16493, 3524, 1798846849745, '\x970093000100d3bd06ba2b37b7ee33ceba71271c9196a177cf1811ee937a229210cc86cc86ce003a55f4919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -5856198424364571680, 16556, 3535, 1798846849756, '\x970093000100cf0a3ad848ee241ef3ce016b2fe99196a177cf1811ee937a229210cc87cc87ce003a55fa919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 5417257171993683498, 16686, 3544, 1798846849765, '\x970093000100d3aeba9a8f7d8c23e0ce01a1ade09196a177cf1811ee937a229210cc88cc88ce003a560791950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -2361580311048677111, 16769, 3552, 1798846849773, '\x970093000100cf4b2df6b2319ee62acef4119d579196a177cf1811ee937a229210cc89cc89ce003a5610919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 3919525390653971806, 16821, 3561, 1798846849782, '\x970093000100d3df39fb3823631909ced5a87a239196a177cf1811ee937a229210cc8acc8ace003a561891940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 1338054538079653646, 16979, 3564, 1798846849785, '\x970093000100cf3664f393860ddd5eced5a87a239196a177cf1811ee937a229210cc8bcc8bce003a561c919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834392e3738343635312c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -8340015426348264834, 17256, 3576, 1798846849797, '\x970093000100cf1291b98358564f0ecea55fe6a19196a177cf1811ee937a229210cc8ccc8cce003a562791950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdd4e6b4243d09fc0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4667b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834392e3738343635312c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdd4e6b4243d09f00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 10225319608906542, 17420, 3584, 1798846849805, '\x970093000100d38c425028333bd27ecefab63a379196a177cf1811ee937a229210cc8dcc8dce003a562f919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363834392e383033383436382c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -8860538145084027749, 17611, 3591, 1798846849812, '\x970093000100cf002453dfbf00f32ece354ac7419196a177cf1811ee937a229210cc8ecc8ece003a563491950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 5790154653809562289, 17796, 3601, 1798846849822, '\x970093000100d385090b808f77cc9bceaaddfdcc9196a177cf1811ee937a229210cc8fcc8fce003a564091950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -8048107492169406840, 17994, 3619, 1798846849840, '\x970093000100cf505ac2fae6e4d2b1ce81e4f6d99196a177cf1811ee937a229210cc90cc90ce003a565391950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -8519854952764195462, 18137, 3638, 1798846849859, '\x970093000100d3904f60e067152688ceadb81fc09196a177cf11710d35050687790101ce003a56659291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f303934393564306232643964653333662fc40e22636c69656e743a33303437362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -3187165162162093286, 18860, 3657, 1798846849878, '\x970093000100d389c3650f82a33d7ace357b89229196a177cf11710d35050687790303ce003a567891950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834392e383736383233372c2273747265616b5f7374617274223a313739383834363834392e383736383233377d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -8185680422825923375, 19312, 3782, 1798846850003, '\x970093000100d3d3c4ea2bdcd4031acedda801259196a177cf1811ee937a229210cc91cc91ce003a56f591950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834392e383736383233372c2273747265616b5f7374617274223a313739383834363834392e383736383233372c2272756e73223a5b7b227363686564756c6564223a313739383834363835302e302c2274726967676572223a226d616e75616c2d3235343232643537227d5d2c226c6173745f74726967676572223a226d616e75616c2d3235343232643537227d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 23669103226818472, 19466, 3800, 1798846850021, '\x970093000100d38e669f0668976cd1ce2aef7fff9196a177cf11710d35050687790404ce003a5703919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a33303437362c2273696e6365223a313739383834363835302e303131323539362c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -5149414180804165619, 20085, 3823, 1798846850044, '\x970093000100cf005416ec89fc8fa8ce5a475caa9196a177cf11710d35050687790505ce003a571291950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501df7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834392e383736383233372c2273747265616b5f7374617274223a313739383834363834392e383736383233372c2272756e73223a5b7b227363686564756c6564223a313739383834363835302e302c2274726967676572223a226d616e75616c2d3235343232643537222c2273746172746564223a313739383834363835302e30333131312c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353235373134393330343839302c22776f726b6572223a22636c69656e743a3330343736222c2273746172746564223a313739383834363835302e30333131317d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3235343232643537222c226f776e6572223a2230393439356430623264396465333366222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 2535882883904406043, 20851, 3835, 1798846850056, '\x970093000100d3b8899b15d7cf000dce0babe8db9196a177cf11710d35050687790606ce003a572891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30315432333a34303a35305a2f6d616e75616c2d3235343232643537222c227363686564756c6564223a22323032372d30312d30315432333a34303a35305a222c2273746172746564223a22323032372d30312d30315432333a34303a35302e3033313131305a222c22656e646564223a22323032372d30312d30315432333a34303a35302e3035303039355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3330343736222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834392e383736383233372c2273747265616b5f7374617274223a313739383834363834392e383736383233372c226c6173745f74726967676572223a226d616e75616c2d3235343232643537222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363835302e302c226f776e6572223a2230393439356430623264396465333366222c226c6173745f656e646564223a313739383834363835302e303530303935337d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -3132961405952449595, 20906, 3847, 1798846850068, '\x970093000100cf2331440c171d821bce9546ec409196a177cf11710d35050687790707ce003a5733919327cf0cdd4e6b4243d0a3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 2658841004058848576, 20961, 3919, 1798846850140, '\x970093000100d3d4857c334f3223c5ce937528439196a177cf11710d35050687790808ce003a577b919327cf0cdd4e6b4243d0a2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, -3738775925992949841, 21002, 3926, 1798846850147, '\x970093000100cf24e619ce592bad40cee4688a6c9196a177cf11710d35050687790909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 2614500108997616234, 21507, 3940, 1798846850161, '\x970093000100d3cc1d331aac6877afcee4688a6c9196a177cf1811ee937a229210cc92cc92ce003a579391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834363834392e383736383233372c2273747265616b5f7374617274223a313739383834363834392e383736383233372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3235343232643537222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834363835302e302c226f776e6572223a2230393439356430623264396465333366222c226c6173745f656e646564223a313739383834363835302e303530303935337d0000c2c200c2c2c20090cf0cdd4e6b4243d0910001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1070199662172196241, 0, '\x78019b7c9ee7ae5fd6d7909ba7e18c3b0c820c407084012e02674c06499c63021267853bce313830301c629cd0c0000087de1d65');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1070199662172196241, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1410900601951500763, 0, '\x78019b7c795a9dc68d7ad9eeede779eefa653b395f98788741d046f42cd3c3739caf0bce1c6180894f8731264eb661606038c70424ce0af79e6370606038c438a1810100239d1f01');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1410900601951500763, 1, '\x7801014100beff97909090909292cf28ba3729d799ce6194cd01c80a80a092cf1811ee937a22921094cd02e13581359d02c215cf0cdd4e6b4243d09100009090c2000000c2a0909012471da9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1410900601951500763, 2, '\x7801cd54cb8ed446149d1e692030a31142ca86056a958882484fbbca8f7e492c082021859008b19a286a95ed6a4f4dbb5da61e330c2dff036a62b1e173cc3af9817c036b56c9adf6b87b189a4576715b6af9d67d9cbaf79cfbeefda2da9d70a9b4139e69a6ca6a7beb9f9d9dd6d6a2daabcd9148859165b59348c6b2d6f6361c9d47b059aecfca6aabf6dfaffdd9ab9c4b9e25109152cde4952bad3ff7fe7e36fdf1e15f8b45f5fd4b2324989d440a932be754c82993cac19f3fb4ac6ecc5146670c8dd0322f2aae5f5f252a17d5ed26d1b10895b374f9cec5f0e1280df9cb0fade3cf13b4e10c7550cc263ce39a8b0c8de668cab3182aa8e888c52665701e497b8270db6b13f8dd03937e0d86c7468a9c39bf52c915d8a8d6f6f60a8d061d14d2682a2693317c912eeea0630ea7d27ee22e2e3a286119834b2f6b122861a412127cfbc3c1c0efc1dbf53d8fb8bed7414a4b46a763b883d49b3db81ae7d42806b8b534ac8352aaf4584b9e240c92a219cd0c4d0f621287d8730960952c1232b601507ce9ad4c143165e1ae21006e710a382145880336a41ef1266e30f48601e45886b1acceb20e0a7abe3ff08bfd6f778015ee574772022386db2bc7eb63dc1bb8d89f4c080983a8ac3ecd512e4522e90c0a5f3e86c24762cd81ffcf0867624917608ec97321753712b31c261cf294ebb36edd7140af403a111b03bda2a9327045cf83860e0821b8d8dfb72afba1695a2ac0654564fb755914fdb24ae6d01005cc4051ca59a6a144ce61b01ef6fb3d28c7b308147361aa1e269e170047732667dcf215387042536385459f3cc7d12371f2d43dcca3ec19fee53839fdf9d183fba8b8facd7623dab78b0a6fc6a8d88ce64742b2cb408765f5f03f032583a01f5cc0e916d7aead04ffc7a2bad5809006887451f0b8ac3ece916d43bd2a2c4d1c17bbfd034ce07de17a231f8ffcdea1f3a5361ae5dbe04d217686568b563d9b1cba41100c897f087ee7ead8ecb5d489f55a2f0e1844bdfd20733dcd7a8ce0248c0642d911c522b35be95cde8de88b9b372d77ee362db12bcfac9b12534d43aa98c3b38358985097d58b39d267b9cdd8d820ebc5fdda6e82c01e0903d4b24c1169cc2cdd5c8cbb301c1e03817e43346b43b77f2ff6f62c8a3b5f41019708c52ba7fe2bab9f56086acbe5fa2babdda6a948a0e8ba3ea9ebc78cc21c48b1bbdbda7ab37cfe05bf852799');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1410900601951500763, 3, '\x78019b3e61cab4f33c77fdb29d9c2f4c3ac7aa16c300221c0f2f3804179e0c170e44169e02174e46169e0a17ce040a4f000100d18a2ce4');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1410900601951500763, 4, '\x7801ed56cb6ed340146d9a42a00ff701488805aa46205071eb716c27719605b608891542281adb93649ac41366c6b425ca3f548a427f878559c3861d2cf813aef34e449a76c1a6c28914cdcc997bc7f79c7327e767673f97ee77e2f5321352193eaff348a4becc4c2c77e3b4a0412a955aeac4ab7d688587340dc089e14a375e919c87e974825bebe368a3a94e6f007030f64e1595c9581bac9f34996061e5264c3dfb1071411435eadcaf49a307789cc5c9c8c0d34f3e7345fcad6efca285aa5c2a54447e9dd150211d3559808a16b6f3391d4916fa1415cdbc5b28d839f81e58d8b42ca700302a1a4c49586c6732a96febbf5ed50e9f7fef7462fcf7134bda20cd2a1774f6d8ee6d38f693e1a68ae051531ac75cd4a890b358b20ad84743ac544445e39af04879fcc4e8ffac01f0e91c604014f188a4060bf7031e796a1dc06f86e023ee8d63c26074162b8f71ae90c576b96c9a9ee31b1e76a84b2cd32a671dd7729dd9d3061b10373b37ee477841c64369cc06d660dbc3b9db92b7a697806c76e31f2d14920610887abad985b70182035a662153901a155ba8c642e01b49bf4a83a84e61dd17c90ac2bbd6ae099f3d98529f60e2652478931aaf896012e6885289904101a0068ff8355e2e97123d1c601d1d315815c9101fe0b68e2a34a420e35e4e135244427231252cdbb2ccac6d81e694a0a45682d714a0cb09e90d106d4d4bbcb4372cd0b43112c2a66d61e2adc5f5dcee7e4de5ae63b57424a2106878d71a510c744f5415c85282552a14e8400d1246a4be1f988187adac89daef75542752952e80689bcb40c783211d49ba519beab1b1b3b8fc3b50fedfffcb3f5bfec40ce0023acd98e338ae694f1a101c357063e268c56b140cec6227ebe44ddb855e5eb0c1a3fd9e0a2cf75b7dbfc78391e7e7685f827f1df163f036849d6d87109ac95295d6e1f84a44b4ad6da7af66dc3bddf8f0aa1794639b39e82213d7d3d6d6e87a3aff377dfe6e37d6a6abbab131caf9796133bf07ea7f7b3dd5bfa0794077a23e17414fe183562323dfa732b948c6ff3aa0495da0b25e121af6a38c3739391b84dfd6765696cee0f903593f21c1');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1770962251072335034, 0, '\x78019b7cde5ee0ffffc0e09d2ce779eefa653b395f98788741b042eb2ca7c7b9dfff142e1e618089cf8531264eae60606038c70424ce0af79d6370606038c438a18101002e391f75');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1770962251072335034, 1, '\x78019b3e0108264f3aafb1cb5cf3facc738953ce329ee06a5830e93cd7f1b77c3ec58ad153ce721c020b4808be9b5ca5344960ca594e8fccc6ccb94c87b4cef3dcf5cb7672be30918161c284430c0c0c87164c980000684d2552');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1770962251072335034, 2, '\x7801cd57db6ee344186e2b7561b7a5c04a1cd4429b9db22a2c693ce343e244e202b648482c5d84960b8a50e5c32475e378cc8cdd6e89fc0e2860717a1d730d0f00cf00b77003ffc4b193a649d54a7bd12452e499fff0cd37dffcfff8873f165e1f642b6d8f8b48b1cf222ad26c69e1bfe5e5c58541b69a0f3bcc67314fb3e50ea734585c5a82a99107ed85d1599a2de4f66bb93d7d1a7adc0b3ae0e15b11e5b76e2dfeb6fae77ef78387bf0f06d9ced731e330ac74388b43a19c32dea55c28f8fcc74ab397fa28b07a14b5d0302e4aeedc2903a5570d44da69f67219485087052e4ab6b6ca48bf0cb2cd02d231b385324c765fc5f0a0880890a6bf2e1e971186b315984355e4d2b6177891c702d4eaa3ae07915b483847d48d7d0af30e97330857b40a81ef03188abe81810f63ce42aa7c6a714fc09815459247815a6615d996d365edf6213c911aaea2630f66b97cc4359c5451870614e81be6249022e68271b06d344d53afc3afa66b1a5175ad8a44c4a9d53d8435f068b685270e432b161470473ca655e45b223a8cb8d7e950088a7a56105bfeae4b5c1b6b2a01ac1c08e4ae7480e4436b113b0e1512ee1802e066a7801342d8d8a04d4b235a5b359a5ad3801843371ae451c64e465dd74d3d597b6519f4a5cedd9213100bac5e285a03e3baa962bddd26c4369c34fba78f42ce3adcea41e2e969487cc4c66aba395bd86343b98072e230643caa39ac17c20edb9eef4567b59c71402fe0103af410e4e574450c4bd43420d42484e0646d4d9ed7ad73a4e55a9f1272b714723e7d7368b8a064b3a6e2ba8a1bf3953c61714525dbaa6b361aba7b45259bf204164a366d5b256ddc6ed03a688bcc55b259d30c53358d64fb8154b2367f534a291bd4d2354cda2ad5b066b8f534fb7752cad3d36329dfb44d7c165adede965a7eb7a0cd6720f7b228cba7e956d148b34e1f0eb7802a871cdfa341040c851e14290deb8d3a1c1d2f70a08f4c5428605b836d0233ca7b9eacbd50cf4e2c3f96edc6fae833ececb19347ea41e804fbf8f171e7f493bdf7df43c973cf2f15adecbb4186676314b46785478cd369a0cd347b786da0c4341ac6044e35b97dbb6c5edf0fb2ea7910e5a99fc114811a794da6cc1a510d6caa70082f654adbf7bf509bf1c11ed381a95394bcf166c9d44f838ccc01398f2a42af4d1520d509311a1340d56473b3a4eae741b65ea0e031f48fc93e8fd3ecaf3e928ac9ef1ab22c2a2a561bbb98c0ef89aab574dcd2eb07cac59658347ce93ccb45966ed98265d39c6550330ca349f403b01b35c5d956c3f628adc6f705d06c7e7d82c8b9f073c583118b23e82352cd2e0be46564d4d58b5e9fdcbd2b8fd9c6394a4af1c8e503277f8f3819979919a498252913d5f572524cb98ccb48811aaa9b5a1d5f4e4a51699f1d293b3b9294b70b52e4f52f1e2bc5b522cbb60455bc60d765b11da5d9933e8ace42497331062b9bbcb5560a271877580ca549561ae6bb54962b15e31a1c6ecf8502f425b2820a48f0ab647555a2786b0e0ad8599b3d55f2bf34fbb844908f4ce72f47e5cdd2671d483ace4ff2fc2eb5409c2459599189df994a5caaa258cac4fa3f2fb35f5cff483585d73508b8774fe2b83f0fc714038f4a0ce55a473b3042500e5f81824a45a65ecd3d27de88d6d7e5f80ba3f1f3af44afbe265f890a9fe29d28f77871e431fd52b4b15156a61fbf1d7efe076384537e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1770962251072335034, 3, '\x78019b3e61c6b4f33c77fdb29d9c2f4c3ac7aa16c300221c0f2f3804179e0c170e44169e02174e46169e0a17ce44169e01134e4e41169e09172e44169e05176e46169e0d17ee040a4f000100329055f7');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1770962251072335034, 4, '\x7801ed575d6f1b45148d9b40a0499c3440086d68d371d2b4c1f5ceec97d7792cf05a21c10b4528da8f59676b67c7cceed296c8ff2152642a24f82f3c98677881277840e2877067d7bbf66ee2d846aa84a23a91ac993973efccbde7de397e797afae71c3eeb2fbb1e0f42c9666d16f1d2cf85896bbdfe3ca74ea9549a3beb5f4fa04de6d379008e0c177afd8580317f7e5ee096121c3dee842fde00e0606cbd086920c6e5c1faf38ec73dbff9264c7df44dc4b81952a9cdec5620c5805d198b9184f39ffae28cf8b77afd4f4ed0110b427480ecb647fd105551c773d08182d5ba5e4581e7db141d907ac330541dfe6b0a268aa21900a3fcd80b0358ec2e2e967e5dfeeb71ebd1c7bf9d9df5f1c5270ee8b1d939629c168fdd781b8ebd976e6a72167502e919e32dca8322d6bc0ed89d141b8466180d63c2a2d062cfa5e46b0980f7c7001d33342d33a092e73f74586485cb00fe3c053f65d6d0260cb2b328758c7543c6aaeb126269b664618d364c8528aeac359486563cadb30276e5b176bf850b7acc0fa4a2e1326cbb3d769bb8359d02b2daebff7e827cf318128862de6cc36d20c10e753ddf0bc1353a38412dcf877ca3c03ea24ed4a6b06e73b182f0b6b24de06f1fa6c2ef60e2d388b30e953e33b917c09c198682c8c000608365da2de6ba87820f355c454f3d58e562886bb85b454dea53a071ec93808b88078ce788a52a0a9155053817726ab60ee19a1c783942bd01a25b2e8b5ada4f03942f0c91b07c5910bc36399e377abf94f4ab18ad2ae2910f69f8ea244b31a47b24aa90ac907bcd268574a063d38fccf643873816566482ba5f5751db0cc2c34b20e5d56b908e9b693a84bbac4dc5d9589f1cfe7508ffdfafc35f0cbf2806a8029acf98a6690da28e162054d4a01a454587ac45a1801b5893b53a511bd0cb0d156a34e9a990e5a4d5273d1e0a79bc8fee14f9af22f60c6a1bcc16db2198f682c323da86e3873ca2ddf28df9d90af79d5effd1ac0f94a6121dbac8c8f3b4b6963d4f2f5f4d9f7fb7d72fe7a3bab292f9fc7e62337f0fd8ffe5d564ff84e601dd89da8c3b31c307ad26886c9b06e22119aa0e685297b02c7642fdc4ca7093a6ab40fc6e797d0158b7128023df19c8b90d6849f999f7133db7b111ebb4015808ba4d802e8d8c3f1828bacd4d815c1eacc492ee2640d38958d38989d514311075b760ae9a36cbe4ed4a1017ab3a626fcdbae1c399659d5123b2860d395f375b5b19877f38eb9331671ea7eb08bd0d079f4ed711f70e6077530f42e180aecbc2921376db807c300e794ed9dd05f417291a5ea311abe26d4a65a6464d1594ad2b53052b9aa34b8665c9c4c56e9deaa0ce4851dac93202c3ca78c399b62b5aaec0be3be3f789abd369303bbdfe1f59cb4822f53f9677464dc6ba8cebe3e55d86e8562aa2b00abf7b322e9cd777b2b63b454cef418fad5fc9804d50788690e3e7e49b253b46bdae3a9728bc21a4b22314dead94b5b1c2cb27646f8a0cec4106fe799d81546367e1bd48801935453514ad01aa6df8336bb2cad31bb3a8bcccc925326fe494e9035c6c8de7645ee59e9079b314f0fdfff062298a6e1043ce29bdddddecc5fae915f5fd07e7a41e4299d31f27f7f67da8822757b40a2e167b23149a46ecc5fdea12ae5d28f680ca9a211b5ab7b2b730770a9f7f01c31a4e03');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
