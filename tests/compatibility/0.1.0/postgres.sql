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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 2768055299926064715, 377, 135, 1799082999426, 740, '1799082999031163/base/16384/', '7727002640380123501/00000001/16384', 927973818792199996, 927973818663969748, 2, 20028, 0, 798509260334574717, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, 6842350341280234996, 21506, 3627, 1799083003152, 1098, '1799082999031163/base/16384/', '7727002640380123501/00000001/16384', 927973819641954228, 0, 0, 0, 120, 3797907811499008816, 5, 14750);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 4908699627098115584, 78, 11, 1799082999302, '\x970093000100cf0ce0d3457e5423d4009196a177cf291a55fa191ab4680101ce0058388f9291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 1785719867414451495, 97, 28, 1799082999319, '\x970193000100000090cf0ce0d34585f8c73c00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -3061585674226377855, 178, 65, 1799082999356, '\x970093000100cf18c826c21d989527ce148f51439196a177cf17016f986ad5188f0101ce005838c59291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -8638146150048756678, 219, 71, 1799082999362, '\x970093000100d3d583100cde4fdb81ce28cac46e9196a177cf17016f986ad5188f0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -8864536963899278248, 336, 123, 1799082999414, '\x970093000100d3881f23d7e86f8c3ace28cac46e9196a177cf15e35f96af5376040101ce005838fb929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 2768055299926064715, 377, 135, 1799082999426, '\x970093000100d384fad6990076bc58ce9e2c857e9196a177cf15e35f96af5376040303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 1886879118384870040, 71, 20, 1799082999545, '\x970093000100cf0ce0d345b89effb4009196a177cf29731748e89d2be20101ce005839819291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -3636071602999860585, 146, 30, 1799082999555, '\x970093000100cf1a2f8a8fa16eb298cecba453189196a177cf29731748e89d2be20303ce0058398c919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -8254992001322714465, 218, 34, 1799082999559, '\x970093000100d3cd8a14244d4ee297ce4cf0febf9196a177cf29731748e89d2be20404ce00583990919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 9201665846181944143, 279, 38, 1799082999563, '\x970093000100d38d706082f977fa9fcef65a1d149196a177cf29731748e89d2be20505ce00583993919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 2387254545778175767, 407, 44, 1799082999569, '\x970093000100cf7fb2e255a784db4fcebc3a74ed9196a177cf29731748e89d2be20606ce0058399a91950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -8573364776961853945, 488, 46, 1799082999571, '\x970093000100cf21213b5c758b6f17ce02bdc2489196a177cf29731748e89d2be20707ce0058399c919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -2467843765188919144, 538, 50, 1799082999575, '\x970093000100d389054a28b357b607ce0cb1de359196a177cf29731748e89d2be20808ce0058399f91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 595018357099396446, 695, 55, 1799082999580, '\x970093000100d3ddc0752bb6c08098ce0cb1de359196a177cf29731748e89d2be20909ce005839a4919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038323939392e353738393230362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 1284317748499098477, 971, 61, 1799082999586, '\x970093000100cf0841ee0b11befd5ece2d9728b09196a177cf29731748e89d2be20a0ace005839aa91950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0ce0d345b89effb6c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038323939392e353738393230362c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0ce0d345b89effb600c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 6072997437848316869, 1133, 67, 1799082999592, '\x970093000100cf11d2d0300a04ab6dce7c303c619196a177cf29731748e89d2be20b0bce005839b0919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038323939392e353931333030322c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -8831228572328171642, 1322, 75, 1799082999600, '\x970093000100cf54479efe5cce6bc5ce802eb67a9196a177cf29731748e89d2be20c0cce005839b891950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 5986283833031223480, 1505, 81, 1799082999606, '\x970093000100d385712c6740196786cec5cd58c59196a177cf29731748e89d2be20d0dce005839be91950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 2821026350462536361, 1701, 87, 1799082999612, '\x970093000100cf53138d6df07d68b8ce29bf982e9196a177cf29731748e89d2be20e0ece005839c491950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 183351678234706918, 1844, 109, 1799082999634, '\x970093000100cf27264c84f1560aa9ce4a95d8219196a177cf04f0011111228d700101ce005839db9291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f333139373663643664373366373463322fc40e22636c69656e743a31303432392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 8508252688791016253, 2567, 116, 1799082999641, '\x970093000100cf028b65614226c3e6ce43b183a89196a177cf04f0011111228d700303ce005839e291950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038323939392e363430313732372c2273747265616b5f7374617274223a313739393038323939392e363430313732377d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 2069782229576876123, 3017, 214, 1799082999739, '\x970093000100cf761362bde6a6933dce8152a01e9196a177cf29731748e89d2be20f0fce00583a4491950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038323939392e363430313732372c2273747265616b5f7374617274223a313739393038323939392e363430313732372c2272756e73223a5b7b227363686564756c6564223a313739393038323939392e302c2274726967676572223a226d616e75616c2d6532666565323430227d5d2c226c6173745f74726967676572223a226d616e75616c2d6532666565323430227d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -3996452022380233871, 3170, 220, 1799082999745, '\x970093000100cf1cb957f8bc58805bceb0387d539196a177cf04f0011111228d700404ce00583a49919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038323939392e3734313231312c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -1166709175088097872, 3791, 228, 1799082999753, '\x970093000100d3c889c00f4c227b71ce56583a139196a177cf04f0011111228d700505ce00583a5291950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e17b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038323939392e363430313732372c2273747265616b5f7374617274223a313739393038323939392e363430313732372c2272756e73223a5b7b227363686564756c6564223a313739393038323939392e302c2274726967676572223a226d616e75616c2d6532666565323430222c2273746172746564223a313739393038323939392e3735323233332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363232343433333234323132382c22776f726b6572223a22636c69656e743a3130343239222c2273746172746564223a313739393038323939392e3735323233337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6532666565323430222c226f776e6572223a2233313937366364366437336637346332222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 1210047020573017279, 4556, 239, 1799082999764, '\x970093000100d3efcf042fceaf55b0ce22039ae79196a177cf04f0011111228d700606ce00583a5c91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30345431373a31363a33395a2f6d616e75616c2d6532666565323430222c227363686564756c6564223a22323032372d30312d30345431373a31363a33395a222c2273746172746564223a22323032372d30312d30345431373a31363a33392e3735323233335a222c22656e646564223a22323032372d30312d30345431373a31363a33392e3735393535335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3130343239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501597b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038323939392e363430313732372c2273747265616b5f7374617274223a313739393038323939392e363430313732372c226c6173745f74726967676572223a226d616e75616c2d6532666565323430222c227265636f72646564223a312c226c6173745f73756363657373223a313739393038323939392e302c226f776e6572223a2233313937366364366437336637346332222c226c6173745f656e646564223a313739393038323939392e3735393535337d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, -5003988821902739432, 4611, 245, 1799082999770, '\x970093000100cf10caf35aa6c644bfce1d43657b9196a177cf04f0011111228d700707ce00583a60919327cf0ce0d345b89effbac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 6104690418057588809, 4666, 330, 1799082999855, '\x970093000100d3ba8e42adc2763818ce470e553d9196a177cf04f0011111228d700808ce00583ab8919327cf0ce0d345b89effb9c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 4894998312648453249, 4707, 342, 1799082999867, '\x970093000100cf54b83797580db049ce967f072b9196a177cf04f0011111228d700909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -1179567982348257855, 5209, 347, 1799082999872, '\x970093000100cf43ee8707d18c2c81ce967f072b9196a177cf29731748e89d2be21010ce00583ac991950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038323939392e363430313732372c2273747265616b5f7374617274223a313739393038323939392e363430313732372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6532666565323430222c227265636f72646564223a312c226c6173745f73756363657373223a313739393038323939392e302c226f776e6572223a2233313937366364366437336637346332222c226c6173745f656e646564223a313739393038323939392e3735393535337d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 2331516171766504387, 5267, 354, 1799082999879, '\x970093000100d3efa1552b6fb535c1ceab5af8049196a177cf29731748e89d2be21111ce00583ad1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -6048207565312498758, 5325, 359, 1799082999884, '\x970093000100cf205b359af6389bc3ceab5af8049196a177cf29731748e89d2be21212ce00583ad6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -5301631875415767353, 5383, 367, 1799082999892, '\x970093000100d3ac1073439db7e3baceab5af8049196a177cf29731748e89d2be21313ce00583add919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 1179600007051710704, 5441, 378, 1799082999903, '\x970093000100d3b66cd1e607f486c7ceab5af8049196a177cf29731748e89d2be21414ce00583ae9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -7790534698811288650, 5499, 386, 1799082999911, '\x970093000100cf105ec7f4e55d90f0ceab5af8049196a177cf29731748e89d2be21515ce00583af1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -2162634614553143212, 5557, 390, 1799082999915, '\x970093000100d393e275f7aaff93b6ceab5af8049196a177cf29731748e89d2be21616ce00583af4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 920235244467835587, 5615, 397, 1799082999922, '\x970093000100d3e1fcc746b4989854ceab5af8049196a177cf29731748e89d2be21717ce00583afb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 4690198304911402914, 5673, 402, 1799082999927, '\x970093000100cf0cc55514484cd2c3ceab5af8049196a177cf29731748e89d2be21818ce00583b00919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -5113260456497776453, 5731, 406, 1799082999931, '\x970093000100cf4116ee82326227a2ceab5af8049196a177cf29731748e89d2be21919ce00583b04919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -5903302903200979219, 5789, 410, 1799082999935, '\x970093000100d3b90a0cb4be65f8bbceab5af8049196a177cf29731748e89d2be21a1ace00583b08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -8016267813004968607, 5847, 418, 1799082999943, '\x970093000100d3ae1341495d2c66edceab5af8049196a177cf29731748e89d2be21b1bce00583b10919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -4627429297615543705, 5905, 420, 1799082999945, '\x970093000100d390c07ee56570fd61ceab5af8049196a177cf29731748e89d2be21c1cce00583b12919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 1962396811179861047, 5963, 430, 1799082999955, '\x970093000100d3bfc811922c63e267ceab5af8049196a177cf29731748e89d2be21d1dce00583b1c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -2210660737791892503, 6021, 434, 1799082999959, '\x970093000100cf1b3bd580a6bc2437ceab5af8049196a177cf29731748e89d2be21e1ece00583b20919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 43141511173473842, 6079, 438, 1799082999963, '\x970093000100d3e15227c58502e3e9ceab5af8049196a177cf29731748e89d2be21f1fce00583b24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, -9160998961149775141, 6137, 446, 1799082999971, '\x970093000100cf009944f9d0918632ceab5af8049196a177cf29731748e89d2be22020ce00583b2c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 915420453631020561, 6195, 450, 1799082999975, '\x970093000100d380dd97fb5cf1f2dbceab5af8049196a177cf29731748e89d2be22121ce00583b30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -6366183520750917809, 6253, 459, 1799082999984, '\x970093000100cf0cb43a0d6ecdce11ceab5af8049196a177cf29731748e89d2be22222ce00583b39919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -8836375239737044492, 6311, 464, 1799082999989, '\x970093000100d3a7a6c5d13eb2274fceab5af8049196a177cf29731748e89d2be22323ce00583b3e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -242460585199837127, 6369, 470, 1799082999995, '\x970093000100d3855ee3895d6a91f4ceab5af8049196a177cf29731748e89d2be22424ce00583b44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 8999090671594278039, 6427, 474, 1799082999999, '\x970093000100d3fca29b61e3216039ceab5af8049196a177cf29731748e89d2be22525ce00583b48919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 1313404379256801561, 6485, 482, 1799083000007, '\x970093000100cf7ce331495de88c97ceab5af8049196a177cf29731748e89d2be22626ce00583b50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -4655241906692118809, 6543, 486, 1799083000011, '\x970093000100cf123a2653000b4919ceab5af8049196a177cf29731748e89d2be22727ce00583b54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 8995121151577296799, 6601, 490, 1799083000015, '\x970093000100d3bf654226801aa6e7ceab5af8049196a177cf29731748e89d2be22828ce00583b58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -2098884341224951438, 6659, 494, 1799083000019, '\x970093000100cf7cd51707775e0f9fceab5af8049196a177cf29731748e89d2be22929ce00583b5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 3020805483170776191, 6717, 502, 1799083000027, '\x970093000100d3e2df43cfe0a83172ceab5af8049196a177cf29731748e89d2be22a2ace00583b64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 7435732684954692208, 6775, 506, 1799083000031, '\x970093000100cf29ec0e94fff2447fceab5af8049196a177cf29731748e89d2be22b2bce00583b68919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, 1144295967003578610, 6833, 510, 1799083000035, '\x970093000100cf6731077b137c6a70ceab5af8049196a177cf29731748e89d2be22c2cce00583b6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -4837086217710396870, 6891, 514, 1799083000039, '\x970093000100cf0fe15b1e872910f2ceab5af8049196a177cf29731748e89d2be22d2dce00583b70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -8203452373451664001, 6949, 518, 1799083000043, '\x970093000100d3bcdf37b6856f1a3aceab5af8049196a177cf29731748e89d2be22e2ece00583b74919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 5867857070271713665, 7007, 526, 1799083000051, '\x970093000100d38e277b87b494157fceab5af8049196a177cf29731748e89d2be22f2fce00583b7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 1326050205818182399, 7065, 530, 1799083000055, '\x970093000100cf516ed0ea8a4f5181ceab5af8049196a177cf29731748e89d2be23030ce00583b80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -2903017110736947314, 7123, 533, 1799083000058, '\x970093000100cf126713a2f0205affceab5af8049196a177cf29731748e89d2be23131ce00583b82919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 5710692303920850584, 7181, 546, 1799083000071, '\x970093000100d3d7b6695191a4b78eceab5af8049196a177cf29731748e89d2be23232ce00583b90919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -5280139171861373546, 7239, 550, 1799083000075, '\x970093000100cf4f407464d4c26698ceab5af8049196a177cf29731748e89d2be23333ce00583b94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -1851728422767779149, 7297, 554, 1799083000079, '\x970093000100d3b6b92d660893dd96ceab5af8049196a177cf29731748e89d2be23434ce00583b98919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 5432150626216904118, 7355, 557, 1799083000082, '\x970093000100d3e64d56cf746ea2b3ceab5af8049196a177cf29731748e89d2be23535ce00583b9a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 1776256808048498082, 7413, 565, 1799083000090, '\x970093000100cf4b62e036ba1305b6ceab5af8049196a177cf29731748e89d2be23636ce00583ba3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -4894941383909768643, 7471, 571, 1799083000096, '\x970093000100cf18a68827e99995a2ceab5af8049196a177cf29731748e89d2be23737ce00583ba8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 579281154903963805, 7529, 574, 1799083000099, '\x970093000100d3bc11acbeefb3023dceab5af8049196a177cf29731748e89d2be23838ce00583bac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 7820804176757213751, 7587, 578, 1799083000103, '\x970093000100cf080a05242720f89dceab5af8049196a177cf29731748e89d2be23939ce00583bb0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 1886279029313134915, 7645, 582, 1799083000107, '\x970093000100cf6c8913f65d814a37ceab5af8049196a177cf29731748e89d2be23a3ace00583bb4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -5405459909607380282, 7703, 592, 1799083000117, '\x970093000100cf1a2d68c8817a6143ceab5af8049196a177cf29731748e89d2be23b3bce00583bbc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 730990190486697490, 7761, 602, 1799083000127, '\x970093000100d3b4fbf2da003caac6ceab5af8049196a177cf29731748e89d2be23c3cce00583bc8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -380439180551802932, 7819, 606, 1799083000131, '\x970093000100cf0a24ffb48e413612ceab5af8049196a177cf29731748e89d2be23d3dce00583bcc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -2731776518174166691, 7877, 614, 1799083000139, '\x970093000100d3fab86894b891afccceab5af8049196a177cf29731748e89d2be23e3ece00583bd4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -3748607132217994842, 7935, 618, 1799083000143, '\x970093000100d3da16c7baf479b15dceab5af8049196a177cf29731748e89d2be23f3fce00583bd8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 7094812141898597756, 7993, 626, 1799083000151, '\x970093000100d3cbfa45ac99a691a6ceab5af8049196a177cf29731748e89d2be24040ce00583be0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -2984099815794848771, 8051, 630, 1799083000155, '\x970093000100cf6275d60d99fe857cceab5af8049196a177cf29731748e89d2be24141ce00583be4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 1036187920880331794, 8109, 638, 1799083000163, '\x970093000100d3d6965907293d4bfdceab5af8049196a177cf29731748e89d2be24242ce00583bec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 4511686270403284087, 8183, 1643, 1799083001168, '\x970093000100cf0e61476c909f6c12ceab5af8049196a177cf29731748e89d2be24343ce00583fd9919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 3013928735134509491, 8259, 1647, 1799083001172, '\x970093000100cf3e9cbac24d650c77ce5a8696d79196a177cf29731748e89d2be24444ce00583fdd919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 2147822898641644987, 8332, 1651, 1799083001176, '\x970093000100cf29d3a0375408e9b3ce1a240f4a9196a177cf29731748e89d2be24545ce00583fe0919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -3858100463064679037, 8394, 1653, 1799083001178, '\x970093000100cf1dce998bf1fc2dbbcebb3b46b49196a177cf29731748e89d2be24646ce00583fe3919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 302644744324862392, 8525, 1662, 1799083001187, '\x970093000100d3ca754611e7427d83ce2403f9379196a177cf29731748e89d2be24747ce00583fec91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -7966564345287113811, 8607, 1666, 1799083001191, '\x970093000100cf043335ca9e9f51b8ceb6444ab89196a177cf29731748e89d2be24848ce00583ff0919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -6831068209398620545, 8657, 1670, 1799083001195, '\x970093000100d3917113efc6de83adce71cd29669196a177cf29731748e89d2be24949ce00583ff491940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 3648541962721017290, 14286, 2068, 1799083001593, '\x970093000100cf5532b5bbc4d90d1bce4fabb4829196a177cf29731748e89d2be26161ce00584181919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 339764963920511219, 8814, 1674, 1799083001199, '\x970093000100d3a1332ba7f654de7fce71cd29669196a177cf29731748e89d2be24a4ace00583ff8919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038333030312e3139383633342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -4201573751374256154, 9091, 1679, 1799083001204, '\x970093000100cf04b7166f3d9b00f3ce223164e19196a177cf29731748e89d2be24b4bce00583ffc91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0ce0d345b89effbcc0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4667b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038333030312e3139383633342c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0ce0d345b89effbc00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 3680054325674566340, 9254, 1681, 1799083001206, '\x970093000100d3c5b102ef1bbb67e6ce4740c57b9196a177cf29731748e89d2be24c4cce00583fff919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038333030312e323035323835332c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -5438110474115323950, 9444, 1685, 1799083001210, '\x970093000100cf33122de953f8e2c4ceb575d85b9196a177cf29731748e89d2be24d4dce0058400391950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -3086004644395019270, 9629, 1689, 1799083001214, '\x970093000100d3b487f3560d0667d2cea575e8109196a177cf29731748e89d2be24e4ece0058400791950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -4384428574027926799, 9827, 1692, 1799083001217, '\x970093000100d3d52c4f2053a113face853b01469196a177cf29731748e89d2be24f4fce0058400991950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 3629539557995946870, 9971, 1697, 1799083001222, '\x970093000100d3c32761710dfe32f1ceec9e38d89196a177cf1e04c73a6f190ea50101ce0058400e9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f656664343434326333306233353966332fc40e22636c69656e743a31303432392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -3087705108289161420, 10700, 1716, 1799083001241, '\x970093000100cf325eb6ff7493a376ce9c15eeec9196a177cf1e04c73a6f190ea50303ce0058402091950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030312e323338363130352c2273747265616b5f7374617274223a313739393038333030312e323338363130357d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -3528450625265193399, 11153, 1817, 1799083001342, '\x970093000100d3d52644903943f734ce9f60b9b89196a177cf29731748e89d2be25050ce0058408791950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030312e323338363130352c2273747265616b5f7374617274223a313739393038333030312e323338363130352c2272756e73223a5b7b227363686564756c6564223a313739393038333030312e302c2274726967676572223a226d616e75616c2d6634383236316437227d5d2c226c6173745f74726967676572223a226d616e75616c2d6634383236316437227d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -3498824767615059970, 11308, 1829, 1799083001354, '\x970093000100d3cf086cd9d1902e49cea5c2cd429196a177cf1e04c73a6f190ea50404ce0058408f919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038333030312e333530353637382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 7056337229043670378, 11932, 1839, 1799083001364, '\x970093000100d3cf71ad6952f737feceba04551c9196a177cf1e04c73a6f190ea50505ce0058409c91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e27b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030312e323338363130352c2273747265616b5f7374617274223a313739393038333030312e323338363130352c2272756e73223a5b7b227363686564756c6564223a313739393038333030312e302c2274726967676572223a226d616e75616c2d6634383236316437222c2273746172746564223a313739393038333030312e3336333432372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363232343433333234323134392c22776f726b6572223a22636c69656e743a3130343239222c2273746172746564223a313739393038333030312e3336333432377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6634383236316437222c226f776e6572223a2265666434343432633330623335396633222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 6283395097760112208, 12702, 1849, 1799083001374, '\x970093000100cf61ed2552e0831d6ace6d01465e9196a177cf1e04c73a6f190ea50606ce005840a691950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30345431373a31363a34315a2f6d616e75616c2d6634383236316437222c227363686564756c6564223a22323032372d30312d30345431373a31363a34315a222c2273746172746564223a22323032372d30312d30345431373a31363a34312e3336333432375a222c22656e646564223a22323032372d30312d30345431373a31363a34312e3337313630365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3130343239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030312e323338363130352c2273747265616b5f7374617274223a313739393038333030312e323338363130352c226c6173745f74726967676572223a226d616e75616c2d6634383236316437222c227265636f72646564223a312c226c6173745f73756363657373223a313739393038333030312e302c226f776e6572223a2265666434343432633330623335396633222c226c6173745f656e646564223a313739393038333030312e3337313630367d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 841831531745379091, 12757, 1854, 1799083001379, '\x970093000100cf57331a8cf16c1e50ce20ae5df89196a177cf1e04c73a6f190ea50707ce005840ab919327cf0ce0d345b89effc0c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -3271359277067821909, 12812, 1952, 1799083001477, '\x970093000100cf0baec95162680313ce827910439196a177cf1e04c73a6f190ea50808ce0058410b919327cf0ce0d345b89effbfc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -2235435696053405277, 12853, 1955, 1799083001480, '\x970093000100d3d299cc11e5b19cabce227cc26b9196a177cf1e04c73a6f190ea50909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 4460759189979717109, 13358, 1966, 1799083001491, '\x970093000100d3e0fa23140a8239a3ce227cc26b9196a177cf29731748e89d2be25151ce0058411b91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030312e323338363130352c2273747265616b5f7374617274223a313739393038333030312e323338363130352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6634383236316437222c227265636f72646564223a312c226c6173745f73756363657373223a313739393038333030312e302c226f776e6572223a2265666434343432633330623335396633222c226c6173745f656e646564223a313739393038333030312e3337313630367d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 6119484511405319998, 13416, 1968, 1799083001493, '\x970093000100cf3de7ccd9634cddf5ce4fabb4829196a177cf29731748e89d2be25252ce0058411d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 7895362000494692894, 13474, 1981, 1799083001506, '\x970093000100cf54ecc6bd9ed1a73ece4fabb4829196a177cf29731748e89d2be25353ce00584127919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -3558419383061702912, 13532, 1985, 1799083001510, '\x970093000100cf6d91f5e8749a8a1ece4fabb4829196a177cf29731748e89d2be25454ce0058412e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 2925513794266088947, 13590, 1992, 1799083001517, '\x970093000100d3ce9df46ca6be1700ce4fabb4829196a177cf29731748e89d2be25555ce00584135919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 2433773646335126718, 13648, 1998, 1799083001523, '\x970093000100cf2899834bbcbc45f3ce4fabb4829196a177cf29731748e89d2be25656ce0058413b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 7423682422795195973, 13706, 2002, 1799083001527, '\x970093000100cf21c6803c95832cbece4fabb4829196a177cf29731748e89d2be25757ce0058413f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -3317921361215925305, 13764, 2008, 1799083001533, '\x970093000100cf670637d4c804d645ce4fabb4829196a177cf29731748e89d2be25858ce00584146919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -344413624742456133, 13822, 2025, 1799083001550, '\x970093000100d3d1f46019e00b53c7ce4fabb4829196a177cf29731748e89d2be25959ce00584156919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -8685446846645698636, 13880, 2032, 1799083001557, '\x970093000100d3fb3865a2116bd4bbce4fabb4829196a177cf29731748e89d2be25a5ace0058415c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -7610429999820814199, 13938, 2039, 1799083001564, '\x970093000100d38777181c46257fb4ce4fabb4829196a177cf29731748e89d2be25b5bce00584165919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 6344242486916098787, 13996, 2043, 1799083001568, '\x970093000100d39662523ca8b44889ce4fabb4829196a177cf29731748e89d2be25c5cce00584168919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 1476903048513918714, 14054, 2046, 1799083001571, '\x970093000100cf580b46edb9932ae3ce4fabb4829196a177cf29731748e89d2be25d5dce0058416b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 2159230543865892668, 14112, 2052, 1799083001577, '\x970093000100cf147f037f665d16face4fabb4829196a177cf29731748e89d2be25e5ece00584171919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -2878873307136639545, 14170, 2054, 1799083001579, '\x970093000100cf1df720bd534ccf3cce4fabb4829196a177cf29731748e89d2be25f5fce00584173919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 6139169060125478171, 14228, 2056, 1799083001581, '\x970093000100d3d80c2ffae6c43dc7ce4fabb4829196a177cf29731748e89d2be26060ce00584175919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 4870657379843145640, 14344, 2081, 1799083001606, '\x970093000100cf32a239959417bdcace4fabb4829196a177cf29731748e89d2be26262ce0058418a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 4511938670493343466, 14402, 2089, 1799083001614, '\x970093000100cf43980d14c42f7fa8ce4fabb4829196a177cf29731748e89d2be26363ce00584193919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 4422960794773961290, 14460, 2098, 1799083001623, '\x970093000100cf3e9da050c71a9eeace4fabb4829196a177cf29731748e89d2be26464ce005841a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 9211326952498831223, 14518, 2102, 1799083001627, '\x970093000100cf3d618368b3fb3a4ace4fabb4829196a177cf29731748e89d2be26565ce005841a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -7840049463856984485, 14576, 2113, 1799083001638, '\x970093000100cf7fd5350f41ac9f77ce4fabb4829196a177cf29731748e89d2be26666ce005841af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 1487234390845931342, 14634, 2123, 1799083001648, '\x970093000100d393328c8d0d500e5bce4fabb4829196a177cf29731748e89d2be26767ce005841b6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -7057339255379985160, 14692, 2127, 1799083001652, '\x970093000100cf14a3b7cc7c1dbf4ece4fabb4829196a177cf29731748e89d2be26868ce005841bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 9007851282813893601, 14750, 2138, 1799083001663, '\x970093000100d39e0f4b56afa7fcf8ce4fabb4829196a177cf29731748e89d2be26969ce005841c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 8737825806061738752, 14808, 2146, 1799083001671, '\x970093000100cf7d0251041dab3be1ce4fabb4829196a177cf29731748e89d2be26a6ace005841cf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -4874555424150644891, 14866, 2153, 1799083001678, '\x970093000100cf7942fe468f8d1b00ce4fabb4829196a177cf29731748e89d2be26b6bce005841d3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 3398994456160481861, 14924, 2159, 1799083001684, '\x970093000100d3bc5a19ab118c1765ce4fabb4829196a177cf29731748e89d2be26c6cce005841dd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -8217583574618860977, 14982, 2166, 1799083001691, '\x970093000100cf2f2ba77300f7b245ce4fabb4829196a177cf29731748e89d2be26d6dce005841e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -6747436844128869332, 15040, 2173, 1799083001698, '\x970093000100d38df547470ac2124fce4fabb4829196a177cf29731748e89d2be26e6ece005841e7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 7616319905378153641, 15098, 2182, 1799083001707, '\x970093000100d3a25c49f09150e42cce4fabb4829196a177cf29731748e89d2be26f6fce005841f3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -1799906471530536720, 15156, 2190, 1799083001715, '\x970093000100cf69b29a99d7cd34a9ce4fabb4829196a177cf29731748e89d2be27070ce005841fb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 3764774191531718606, 15214, 2198, 1799083001723, '\x970093000100d3e7057299b77ee0f0ce4fabb4829196a177cf29731748e89d2be27171ce00584203919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -476275268425277911, 15272, 2202, 1799083001727, '\x970093000100cf343f2a2e39ce77cece4fabb4829196a177cf29731748e89d2be27272ce00584207919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 5976887507961675950, 15330, 2204, 1799083001729, '\x970093000100d3f963ee2ab2351e29ce4fabb4829196a177cf29731748e89d2be27373ce00584209919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -8962058216441652810, 15388, 2209, 1799083001734, '\x970093000100cf52f22b85868680aece4fabb4829196a177cf29731748e89d2be27474ce0058420e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 4942043863966595470, 15446, 2217, 1799083001742, '\x970093000100d383a05f89009fd9b6ce4fabb4829196a177cf29731748e89d2be27575ce00584216919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 3835786795012294516, 15504, 2219, 1799083001744, '\x970093000100cf4495aab5d020b98ece4fabb4829196a177cf29731748e89d2be27676ce00584218919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -3711677680637692014, 15562, 2224, 1799083001749, '\x970093000100cf353b73c466d78774ce4fabb4829196a177cf29731748e89d2be27777ce0058421d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 5134734003738546291, 15620, 2226, 1799083001751, '\x970093000100d3cc7d78d094d83792ce4fabb4829196a177cf29731748e89d2be27878ce0058421f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 742564575533565348, 15678, 2233, 1799083001758, '\x970093000100cf47423d5f14f49073ce4fabb4829196a177cf29731748e89d2be27979ce00584226919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 1235373649018077612, 15736, 2237, 1799083001762, '\x970093000100cf0a4e1e8c137785a4ce4fabb4829196a177cf29731748e89d2be27a7ace0058422b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -5713463716247633886, 15794, 2241, 1799083001766, '\x970093000100cf1124edc9da99c1acce4fabb4829196a177cf29731748e89d2be27b7bce0058422c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -2180856434203820362, 15852, 2254, 1799083001779, '\x970093000100d3b0b5b30573fa0022ce4fabb4829196a177cf29731748e89d2be27c7cce0058423c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -4823244005143260894, 15910, 2259, 1799083001784, '\x970093000100d3e1bc0aa0b527feb6ce4fabb4829196a177cf29731748e89d2be27d7dce0058423f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -3947976407672053183, 15968, 2264, 1799083001789, '\x970093000100d3bd106521c8675122ce4fabb4829196a177cf29731748e89d2be27e7ece00584243919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -2581023429133051354, 16026, 2267, 1799083001792, '\x970093000100d3c935f85fdf15a241ce4fabb4829196a177cf29731748e89d2be27f7fce00584248919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -3787100501647340622, 16086, 2270, 1799083001795, '\x970093000100d3dc2e5cddb5905a26ce4fabb4829196a177cf29731748e89d2be2cc80cc80ce0058424b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 7571960227087318359, 16146, 2273, 1799083001798, '\x970093000100d3cb7184289e9b4bb2ce4fabb4829196a177cf29731748e89d2be2cc81cc81ce0058424f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 4274471527569201237, 16206, 2276, 1799083001801, '\x970093000100cf691501b564ecfd57ce4fabb4829196a177cf29731748e89d2be2cc82cc82ce00584252919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -2731688237672485754, 16266, 2278, 1799083001803, '\x970093000100cf3b51f9350b489855ce4fabb4829196a177cf29731748e89d2be2cc83cc83ce00584253919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -3768376890903632627, 16341, 3288, 1799083002813, '\x970093000100d3da1718055c6b2c86ce4fabb4829196a177cf29731748e89d2be2cc84cc84ce00584645919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -4076563302515766486, 16418, 3290, 1799083002815, '\x970093000100d3cbb4092ef5e5e50dcebaf939169196a177cf29731748e89d2be2cc85cc85ce00584648919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -7852464912276056753, 16492, 3298, 1799083002823, '\x970093000100d3c76d234661278b2ace1b4a13b99196a177cf29731748e89d2be2cc86cc86ce00584650919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -6913168233146935455, 16555, 3302, 1799083002827, '\x970093000100d3930670c43491154fce5957a6859196a177cf29731748e89d2be2cc87cc87ce00584654919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 7259045570719195741, 16685, 3306, 1799083002831, '\x970093000100d3a00f7e1e96c31761cec2d41ee89196a177cf29731748e89d2be2cc88cc88ce0058465891950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 7492791626130618819, 16768, 3309, 1799083002834, '\x970093000100cf64bd4f7c8b17225dce7b7f8c079196a177cf29731748e89d2be2cc89cc89ce0058465b919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 501521529807867079, 16820, 3314, 1799083002839, '\x970093000100cf67fbbe49138979c3ce2ad81e919196a177cf29731748e89d2be2cc8acc8ace0058466091940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -1437569290622870634, 16978, 3320, 1799083002845, '\x970093000100cf06f5c32c97688cc7ce2ad81e919196a177cf29731748e89d2be2cc8bcc8bce00584666919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038333030322e3834343733332c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -6978352079272221945, 17255, 3326, 1799083002851, '\x970093000100d3ec0cba58c469db96ceb088992e9196a177cf29731748e89d2be2cc8ccc8cce0058466c91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0ce0d345b89effc2c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4667b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038333030322e3834343733332c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0ce0d345b89effc200c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 5461132533231366651, 17419, 3330, 1799083002855, '\x970093000100d39f27e9c1bd5ee307ce582f8e439196a177cf29731748e89d2be2cc8dcc8dce00584670919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038333030322e383534383235332c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 8653696617478305713, 17610, 3334, 1799083002859, '\x970093000100cf4bc9d71aca95b1fbcecbc750f89196a177cf29731748e89d2be2cc8ecc8ece0058467491950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 6682465166620963883, 17795, 3339, 1799083002864, '\x970093000100cf78181b396ecb37b1ce6c9c79ab9196a177cf29731748e89d2be2cc8fcc8fce0058467991950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 9033516933219226129, 17993, 3342, 1799083002867, '\x970093000100cf5cbce2a9f05d342bce7757b85e9196a177cf29731748e89d2be2cc90cc90ce0058467c91950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -8070074256072241934, 18136, 3359, 1799083002884, '\x970093000100cf7d5d7fca05021211cedf84dd599196a177cf351954727d9dace50101ce0058468b9291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f396361643132646135346365343537352fc40e22636c69656e743a31303432392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -3792719475093669243, 18859, 3368, 1799083002893, '\x970093000100d3900156389fca0cf2ce9f96fdf09196a177cf351954727d9dace50303ce0058469691950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030322e383932373339352c2273747265616b5f7374617274223a313739393038333030322e383932373339357d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -8868169814689358942, 19311, 3488, 1799083003013, '\x970093000100d3cb5d8dbb6a55fa85ce9c67d8de9196a177cf29731748e89d2be2cc91cc91ce0058470d91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030322e383932373339352c2273747265616b5f7374617274223a313739393038333030322e383932373339352c2272756e73223a5b7b227363686564756c6564223a313739393038333030332e302c2274726967676572223a226d616e75616c2d3132373866383136227d5d2c226c6173745f74726967676572223a226d616e75616c2d3132373866383136227d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 8139417918918664568, 19465, 3491, 1799083003016, '\x970093000100d384edee8a03995ba2cec04f6fc79196a177cf351954727d9dace50404ce00584711919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31303432392c2273696e6365223a313739393038333030332e303135363131362c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 4485408951127532102, 20086, 3504, 1799083003029, '\x970093000100cf70f505790798a178ce58e9da1b9196a177cf351954727d9dace50505ce0058471d91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030322e383932373339352c2273747265616b5f7374617274223a313739393038333030322e383932373339352c2272756e73223a5b7b227363686564756c6564223a313739393038333030332e302c2274726967676572223a226d616e75616c2d3132373866383136222c2273746172746564223a313739393038333030332e3032383532382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363232343433333234323137302c22776f726b6572223a22636c69656e743a3130343239222c2273746172746564223a313739393038333030332e3032383532387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3132373866383136222c226f776e6572223a2239636164313264613534636534353735222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -9143713217558122524, 20851, 3512, 1799083003037, '\x970093000100cf3e3f5fad24506246ce9bd3fe6c9196a177cf351954727d9dace50606ce0058472691950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30345431373a31363a34335a2f6d616e75616c2d3132373866383136222c227363686564756c6564223a22323032372d30312d30345431373a31363a34335a222c2273746172746564223a22323032372d30312d30345431373a31363a34332e3032383532385a222c22656e646564223a22323032372d30312d30345431373a31363a34332e3033353338375a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3130343239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501597b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030322e383932373339352c2273747265616b5f7374617274223a313739393038333030322e383932373339352c226c6173745f74726967676572223a226d616e75616c2d3132373866383136222c227265636f72646564223a312c226c6173745f73756363657373223a313739393038333030332e302c226f776e6572223a2239636164313264613534636534353735222c226c6173745f656e646564223a313739393038333030332e3033353338377d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 6365576871686609572, 20906, 3518, 1799083003043, '\x970093000100d3811b01462b676fe4ce4080fdf59196a177cf351954727d9dace50707ce0058472c919327cf0ce0d345b89effc6c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -178668748594018762, 20961, 3612, 1799083003137, '\x970093000100cf5857127043529aa4ce2bb9c7c09196a177cf351954727d9dace50808ce0058478a919327cf0ce0d345b89effc5c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 99825970983625825, 21002, 3617, 1799083003142, '\x970093000100d3fd853db843970636ce07245a6d9196a177cf351954727d9dace50909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 6842350341280234996, 21506, 3627, 1799083003152, '\x970093000100cf0162a73113d66461ce07245a6d9196a177cf29731748e89d2be2cc92cc92ce0058479991950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393038333030322e383932373339352c2273747265616b5f7374617274223a313739393038333030322e383932373339352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3132373866383136222c227265636f72646564223a312c226c6173745f73756363657373223a313739393038333030332e302c226f776e6572223a2239636164313264613534636534353735222c226c6173745f656e646564223a313739393038333030332e3033353338377d0000c2c200c2c2c20090cf0ce0d345b89effb40001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 798509260334574717, 0, '\x78019b7c9ee7c165d7ba10e52b70c61d0661062038c200178133268324ce310189b3c21de7181c18180e314e6840289c00002ebf1f8f');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 798509260334574717, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3976949991193150506, 0, '\x78019b7cde3be981d92e61d66de7791e5c76dd31efff963b0cc236a2679974cfad8efac172840126be0bc6d832d9868181e11c1390382bdc7b8ec18181e110e38406b8c22d1300fd722870');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3976949991193150506, 1, '\x7801014100beff97909090909292cf04f0011111228d7094cd01560a80a092cf29731748e89d2be294cd022d3581359d02c215cf0ce0d345b89effb400009090c2000000c2a09090bde81d02');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3976949991193150506, 2, '\x7801cd54cb6edb4614b50c382f1b4610209b2c0a61d0a0452b8bc3a1248a02ba28e00005fa4491958b40180d47f45814879d871d57e03f0402886c82fe45db7c00bbeea23fd03fe8baabf48e684a8e632fb20bb510e6ce7d9cb9f79cfbf2d5b2da9d0aa58d3739375c97d5f6d69b9d9dd6d6b2daabcd4ca6d2aab2da4914e7596b7b1bae2e22f83c37e765b555fbefd7fefc792e94c8128848a9e1ead6add65f7bfffcfde4f5af6f7e5b569ffc6ca502b397286973ed9d4935e34a7bf8ed8f96d5fd05cae89ca3115ae545c5bd7beb44af97d5474da21339d1decae531c170f0b481fce59fad93b713b4e10e7550cca7221346c80c8d166826b2182a6876cc639b72b867cadd20dc0eda3efc3e0393f9050c4fac9239f77ea04a68b05163dceb351a0d3b6842d94c4ea76338f95ddc4127026e953be22e2e3a28e1198747af6afa50c22a2d15f886518487248aa2eea087fd90841da48de2743686372873bd87d0e39c5acd01b7519677504ab5191b259284435234a799a5e9012753ce490f0356c59954b10b80e22b6f6d19e3dac1dd4000dcf20c70428ac08fc2018b0771184cc31e23906315c6b33acb2628ec47fd7e50ec3fdc0156901b47720a2386d76b2f08311e0c09ee4da7be3fe9b3b2fa6f8172251345e7aef0956b287c2c371cf8704638972bba00736c9e4b65ba4cce7398f044a4c29c77eb8e037a0dd2617c0cf462336de189411005d1d0f77d5cecef3b957dde342d95e0b226b23b5d15455856c9021aa2811988a58267064ae4c20d16f74804e544c6403197a6da0f8711c10370e36a2e1c5f8103a734b54e58f4ab1f313b94a7df90a39c65dfe1ef4f92b36f0fbffc0215b7ef6c37a2fd7d59e1eb316a3ea7f9b154fc2ad0a8ac0edf1b68e40718934b404971f7ee5af17f2cab470d0a65814997158fcbeadf05727da87785e3894730090fb07f807b4ffd70e40f464174e4bd2b8e46fa2ef8ba1037442746279feb1cba619f90203802bf0b79dce0e584e2bc369b032651af3fc85c8fb39e2338496b80516e46b1ccdc5abad077a3fae2c103479e4f9b96b89d67374d89a9a113aab927b28358da8929aba70b64ce7397b1b141d6cb0bb6dd04819d490bdc72549169cc1ddf08c6dd7e077a0c0cfa09d1ac0ddd7e56eced39141fdf80021e3191cfbdfaafacbe5e23a82d57ebafad6e9da63281a29bfa7e5d3fe6d4b1bdd8dd6d6dbd587dff03f9f22ecb');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3976949991193150506, 3, '\x78019b3e61cab4f33c0f2ebbee98f77feb3956b5180610a17778c121b8f036b8b039b2f076b8b033b2f00eb8b03750780208000017d0328d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3976949991193150506, 4, '\x7801ed554b6fd340106e9a42a10ff701488803aa56205071ebf5da89e35ea177244e08a1c8b1d7c9368937ecae694b94ff50a98ab8f1331070e260ce1c10370ef04b609c7722d2b4072e15ce219add6f6766e79b6ff6edc9c98fb9dba7c94ac8845486cf6b3c1699cf130bf3ed242b6890c964e64e93a52eb4cc239a05e088b9d04e1624e751369be296bb385a6fa8e32b00ecd9a56345656a6bbdfda306132c2a5f85a547af622e3c458d1af7abd2e800ee139c5a061eff9cc50be2afb593274d54e152a13de4d7188d14d251830568cfc43671752459e453b01cd7c505e2baee6ece29b804e70146459d29099badc5c5ccd7959fdff63fbcfbfdfe34c17fcf58d2bad7a8704127d376af43da0ffa87ca82c70d691c7251a5424e62bd25c0deeb63a5f2543cac098f55891f19ddbf65003e9c020c3ce5953c490d16ed043c2ea915003feb830f7869e8138c412e968371be40b01d86a659caf98665ba4ede0ff28163858eed93c96c8355f04ba6fa7d0d17643c92c6a4630d8edd9d7a2cbd353d0764ad9d7c6fa2c8ab0381a8d3375b701b2038a0218b9882d068af89aa2c02be91f42b34886b14f67d91ee20bc656d99f0db8625f50616f663c11bd478ea092661cd532a6d64e880828e4a9e5fe561584cfb6117ebe880c1ae484dbc8b5b3a2ad388421b77629a102216928bb1c6cadbd87488033da704f5aa45b8a680be1c69bd1ea2a569a996b6fb051a17464ad8b82c4cbc3ebb9e1bed2f99fc65ac968e441c010d2f9a038a53790f050d6429c1ca650a74a0ba17c55e6d879290526263d47aa9a39a2755f10c88b6360f74dce9d391861b8ca90e1b9bb3cbbf09e5fff5bffc93e54fc5002aa0e38c3939422c6b5480a0a89e1a53452b5ea5206017e709b16dcb2236310968b43b5381e5eea8efce7810f2f418ad73f0af237e08da06b793e3105c3359acd01aa4af444c5bda46f662c2bdd14e1e5ff481726c9398509091f7697d7df03e7dfa3783fe663bd1c6cbbaba3a88f971e634bf05edfffc72b6ff8ce901e389fa5c049d16efcd1a19fb3e95e94b3236a5ce68b34e101a75bd0c0f39393797b35adae6c2dc097c7f002be128c0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3797907811499008816, 0, '\x78019b7cbe9629904576b5f5c3f33c0f2ebbee98f77fcb1d06e10aadb31c51e7fc576f693ac200133f00636c995cc1c0c0708e09489c15ee3bc7e0c0c070887142035ce1960900fe5428d3');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3797907811499008816, 1, '\x78019b3e0108264f3acff281515050a9b760ca59c630ae860593cecbb11cb7ca97e45b3ae52cfb62b08066b1b8c78bb9da8fa69ce588ca6ccc9ccb7448eb3ccf83cbae3be6fddfc2c03061c221060686430b264c0000db1c24a7');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3797907811499008816, 2, '\x7801cd574b6fe354146e2b7560a6a5c0483cd4429bb9655418d2e43e9c38aec402a92321310c080d0b8a50e5d8d7a9dbc4d75cdbed94caff0145b2d8f12f809178accc9a055b16fc03d8c26638d78e9d4793aa9566d17451f9dcf3f8ee773f9f73fded9f73aff7d325c79541586f9f863c48d285b9a78b8bf373fd7439375ba22b2299a48b1dc9b937bfb0004b8308def3c3d3249dcbfd57727ffed877a5eb7520a26b865cdeb831fffbf25f7fdc7ff2ddd3effbe9d657919060ae77a488fca07e22e41197411d8fffcc247de90c79668fa31d94e545f1ad5b65a227974d449c247db94c14704b78368a3736ca4cbff6d3f502d2a16807f5acd85d8ae1a11e848034f96dfeb0cc90ad56600d5591cd1dd77343577868e70c1db990790705d601b7a32e87754baa15842bac42e0ef1e98c2afc1703f92c2e7f54f4ce9066033c350f118a09d5615b54deb4838ce3e3c911aaea2431756a57ac4351c5751877b1ce8cb6a122811c94048f0d50d03b7a86118b5a686894ef52a0a42c9cda37dd8830ca77bb8c1be6f460107dca18c781575cd20dc0fa5dbe970488a7aa61799dd6d4e1dcea98601ab0402a5ad02a078e61d4496c50305770801708b13c009291831f4a665376d9d39ba6651c89185712fcf320cd21b46a3c1e2955716415f74e6911c835860f7419de918375b146b8e4348bb6125e9bf67c897a223cd9e2a3cb10c850fc4504dd7e7087b22930b2827f27d21c39a257a3e9c70dbedbae1692d671cd007f0125a7c1fe4651d05116c913183192d42088e5756d4fbba31465aaef509211f9542ce97af0f0de34a6618931a65ad26c18de94a1ef7b8a4921dad459bc4d62fa3e4acc08892b9636b9a462d86dbac61386caa92b320a693266ec69bf79492d9ec4329a5dce0a6c6307128679835ec6692fe372ae5c9e5a194afdb213e0b2d6f6e2a2dbf5bd0d61520f7b229aba7c951a12769e70c5eee00ba1cb2ba2ef74260c8775593c21a35403fae67c11c19e9500dbd6550dc04372e7baeeabdd0cf8ecd6ea4c68df9c1a7d8da15c70fe89e6f790ff1c7879d938f76df7f0fc5cf3dbf508cb21ffa299e8e31e03dd33f10924f02359274f7ca400d029aa22340697cf36639bd7eeca7d57114e56b3f852a024dd2b902824ccdc46835993602601a53ec61f7736a447bbb4203a64e50fcc69b25533ff7533203e32caa08bf1a5519508a1bb4d560234869bcbe5e52f54b3f5d2d60c80806c8e8a0c749faf7195292c92f1baa2fd629a6fa3626db587b44f41dd2dc61c65efdfc4c2c26be0a9e160262cc66b09a9ad31c6a7a8352c6f6c06f30156778a9f9a8bc861706388afcfe049973e5e792072711853048949c6de1a9dbc860ac17c33ebe7d5bbd676b639494e251db074efe197032ec33e749d14849ca487bbd90140801401790a2911a03d151fd42529457d66a9f1d295b5b8a94b70b52d4fd2f1a2ac53643b36d06bcee7adbb688da61923e3a43e1a9af682e6cb0b3d16b6ba50802bb2522e84daad588aecd55bfa218d760c0b93674a02f90e95540825fc6cbcb0ac55b3350c0c9b6c5e37afe2f493f2c11e496c9faa5555d2dbba2034587f5495edfe6a6ea96f1d2922afcce44e15215c55646f6ff5959fdfcfe07aa29a2ae40c09d3b0ac7dd5938261878506228f73a38810182d27c090a2a15557a398f1cf9245a5d55f61706f6f16fa2575f53df44454cf1519447bc388898fc2a5a5b2b3bd34fdf64bfff011a046007');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3797907811499008816, 3, '\x78019b3e61c6b4f33c0f2ebbee98f77feb3956b5180610a17778c121b8f036b8b039b2f076b8b033b2f00eb8b037b2f06e98705213b2f01eb87017b2f05eb8f04464e17d70e1a940e109200000e8436201');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3797907811499008816, 4, '\x7801ed58cd73db4414af9b40a0499c3440086d68c33a69dae046abd597952bf4ce4cb900c3646469e5a876b4461fb425e3ff2133190f37fe0c061866e020ce1c18387100fe11782b59b224c75f87ce3099da07cfeefef6bdd57bbff7f6277f7d7efee7357c11add88ee70782c93a2cf42a3f9726aef7a3058f5a954ae5da45742381b6984b1700981b2ef6a3459f31776181e396131c3ded06cf5f01e060dc7c1e509f8fab83f5675dc773dcd6ab30f5fe1721f38c800a1d66b67d2106ec11cc47022e7eb4a539f1aff5a30fcfd009f3037484cc8e43dd00d551d7b1d0918865a2d791efb8268591a6ebb841745d3f54b4864eb00a30ea9d3a810f8bbda5a5caaf2b7ffdf6e8bb6ffefdf622c2979fd8a7a746f78479b47c6cfd7538f67ebaa9e5b1b0eb0b4f99d7a69e5fc61a3700bb9b62fdc008c2614c581834d93321f95906e0fd3140cb088ca6e153c1711f5a2c6c062b007e9c829fb0e6d0260cb2b3481ac66a8360d9b645b1a9988224ea9a6a5aaaa549b6269ba47c5a6b15ec92b176bf84077498eb0b65c355d87667ec36fed47406c85a3ffafd0cb9c6292410c5bcd981a781045bd4765c2700d7e8e80cb51d17f28d7cf3845a6187c2bae9f1158477a41d11be0730157c05138f428f75a9f091e1393ecc1941c0890c0c68d451d330dbccb68f391f0e711d3d7160d5e3437c887b75d4a22e051ac73e4570117a3ef30ac452652c6a4403ce051e35dac7f0981ef03247bd01a257adf25a3a4803542c0c9eb0625988787d7a3c6ff67fa9a857315a75e4852ea4e1b3b32cc5bcbc87050dc90a3ca7d5a2900e746ab8a1d17948894d299131ea7d5e471dc30f8e2740aa6bd7211db7d2747077599b8ab3b1313dfc1b10febf5f86bf1c7e5e0c5005b498314d214492f205081535a8465ed1016b5328601dab84c8b224119988046a34e9a990e5a4d5273d1e0a79bc8fde0cf9af23f6146a1bcc96db219876fce313da81e3075e487bd59b0bf315ee1bfde883792f284d16890801c9dd4febebd9fdf4c38b69f46ff6a36a31acabab99cfefa776f3b780fe9f5c4dfa4fe91ed09ea8c93c2ba6f8a0d7f8a169529fdf24852e358166b113ea2656869b34455714a957dd5804daadfae0c8b5067a6e137a5271e6ed44d06d6ec6426d00e68a6e0ba0cbb9f13b0349b7b5c5912b839558d3dd02683a118b3a3eb1962206aaee36ccd5d36e995c5e09e27259279adbf36e7877beb29130160f45bda14a72a16cb6b7330aff781189638e3c4ed789f40e9c7b365d27da7701bb977ae00a07745d169582b0db01e48371c81165f71ea03f4ed1701be5acf2bb2995990a3564098b36a11296144b15a86dc9b24c4c09372545b7a592a62004816169bce14cdb952dd760dfddf1fbf8a3d35930bbfde88fac632491fabfcabb985f446aa822562e97777944af56e375557aefc9b830aaef88b237434cef418bd5ae64c02629bc38b097293c5b6e1055b4b4090a6f08a9ed7285773b656dacf08a09d99f2103fb90817f5e6620d5d859784704589c3409ba317f1b1abe654d177932bcb1cf28f2723e2688bcdc19d3dbb7dc1847445eed1e1779f394effdf9fe86488eae6045d540d4e664dede5e765f011d5f48d77f30a2f310ca9cfe34bdb31f400d7c7a456be072a597a3d054a59776ab095c1b557a091d3451c56aafb6bf78ed1c3eff01629a5734');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
