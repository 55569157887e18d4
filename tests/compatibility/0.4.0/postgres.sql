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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -3110565688487736222, 377, 191, 1799513331102, 744, '1799513330592954/base/16384/', 'run 7728850898711892341/00000001/16384/1799513329489099', 929778760559671304, 929778760295834132, 2, 20060, 0, 287357154056848046, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 199, 8769617883680114714, 35601, 4204, 1799513335378, 1163, '1799513330592954/base/16384/', 'run 7728850898711892341/00000001/16384/1799513329489099', 929778761397445054, 0, 0, 0, 120, 4470906541866206105, 5, 22997);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 4100287596916186046, 78, 27, 1799513330938, '\x970093000400cf0ce73cdb3722e214009196a177cf018efbe61798b9350101ce00d85b359291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -8061504497221654245, 97, 60, 1799513330971, '\x970193000400000090cf0ce73cdb46dcb80800', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 213505889665859319, 178, 126, 1799513331037, '\x970093000400d3901fc85f17e3a91bce148f51439196a177cf3fb60d0623dac7ec0101ce00d85ba09291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -3760154524561758108, 219, 135, 1799513331046, '\x970093000400cf02f68679b6fcbef7ce28cac46e9196a177cf3fb60d0623dac7ec0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -2370032210505367476, 336, 183, 1799513331094, '\x970093000400d3cbd13f61ceeb2864ce28cac46e9196a177cf29dd72e82cce0ecf0101ce00d85bd8929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -3110565688487736222, 377, 191, 1799513331102, '\x970093000400d3df1bf442f298004cce9e2c857e9196a177cf29dd72e82cce0ecf0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 894309926981687246, 71, 20, 1799513331194, '\x970093000400cf0ce73cdb78cc21be009196a177cf05185f3d792a3cde0101ce00d85c3b9291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -2308296867003490569, 146, 28, 1799513331202, '\x970093000400cf0c693a23ecd957cececba453189196a177cf05185f3d792a3cde0303ce00d85c44919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -7028530469340768146, 218, 36, 1799513331210, '\x970093000400d3dff7483ab61c1ef7ce4cf0febf9196a177cf05185f3d792a3cde0404ce00d85c4c919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 7622645918983789904, 279, 43, 1799513331217, '\x970093000400d39e75a4c6e1ef186ecef65a1d149196a177cf05185f3d792a3cde0505ce00d85c53919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 140529600216581630, 407, 48, 1799513331222, '\x970093000400cf69c91413a99c1d50cebc3a74ed9196a177cf05185f3d792a3cde0606ce00d85c5891950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 487707419531376196, 488, 51, 1799513331225, '\x970093000400cf01f342ed455645fece02bdc2489196a177cf05185f3d792a3cde0707ce00d85c5c919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -6565908162966547264, 538, 55, 1799513331229, '\x970093000400cf06c4af50677d7644cecce3003f9196a177cf05185f3d792a3cde0808ce00d85c6091940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 2168992237129635006, 695, 73, 1799513331247, '\x970093000400d3a4e135503e8a94c0cecce3003f9196a177cf05185f3d792a3cde0909ce00d85c71919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e323436343336342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -5339503751874000833, 971, 80, 1799513331254, '\x970093000400cf1e19cef2a6b114bece16f13a099196a177cf05185f3d792a3cde0a0ace00d85c7891950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0ce73cdb78cc21c0c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e323436343336342c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0ce73cdb78cc21c000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 2551827022882467733, 1133, 90, 1799513331264, '\x970093000400d3b5e645a0a8af483fce91b7e3e09196a177cf05185f3d792a3cde0b0bce00d85c80919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e323631313931342c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -145022705811963943, 1308, 94, 1799513331268, '\x970093000400cf2369e9283b26ef95cef24a91a99196a177cf05185f3d792a3cde0c0cce00d85c86919c01c42471756f726174652f6c6f636b732f66697273742532307368617265642532306c6f636b2fc44d7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e323637353338352c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -1722890723472617580, 1497, 100, 1799513331274, '\x970093000400d3fdfcc69e0fb63fd9cef55010309196a177cf05185f3d792a3cde0d0dce00d85c8c91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, -456157854741472284, 1680, 109, 1799513331283, '\x970093000400d3e8171003e8994f94cebf63b6d29196a177cf05185f3d792a3cde0e0ece00d85c9691950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 9206255954975347307, 1876, 116, 1799513331290, '\x970093000400d3f9ab66d912a15be4ce5ce481229196a177cf05185f3d792a3cde0f0fce00d85c9d91950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, -4985065232551659921, 2019, 167, 1799513331341, '\x970093000400cf7fc33103a3a1526bce01656c5c9196a177cf3e5f70a0f98c64e40101ce00d85ccc9291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f613365313162396463376435313164302f623735313236333966646663313863652fc40e22636c69656e743a32383938332200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -2033721629230112852, 3416, 178, 1799513331352, '\x970093000400d3bad17d953f9bb66fce0e23e0689196a177cf3e5f70a0f98c64e40303ce00d85cdb91950b9495c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f61336531316239646337643531316430020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c095c43571756f726174652f6a6f62732f66697273742532307368617264732f76657273696f6e732f61336531316239646337643531316430020000c095c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020000c0949c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f61336531316239646337643531316430c5012f7b2270726f6772616d223a2261336531316239646337643531316430222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393330372c2273747265616b5f7374617274223a313739393531333333312e333530393330377d0000c2c200c2c2c2009c01c43571756f726174652f6a6f62732f66697273742532307368617264732f76657273696f6e732f61336531316239646337643531316430c4f57b2270726f6772616d223a2261336531316239646337643531316430222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c49e7b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393532362c2273747265616b5f7374617274223a313739393531333333312e333530393532367d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -3352595325383980729, 3582, 185, 1799513331359, '\x970093000400d3e3c6c4f40db5dfacce996333e29196a177cf3e5f70a0f98c64e40404ce00d85ce2919c01c41d71756f726174652f6c6f636b732f66697273742532307368617264732fc44d7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e333538333431372c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 4960974621430261695, 3912, 193, 1799513331367, '\x970093000400d3d17930507ada4947ce91aa3cc29196a177cf3e5f70a0f98c64e40505ce00d85cea91950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f737461746502000fc0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4b97b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393532362c2273747265616b5f7374617274223a313739393531333333312e333530393532362c2261646d6974746564223a3930373938373037313637363433327d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 3680662472860169602, 4286, 220, 1799513331394, '\x970093000400cf44d8ec22421427bfcee8f0b46b9196a177cf3e5f70a0f98c64e40606ce00d85d05929c01c42c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246302fc4697b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e333933313139362c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2262373531323633396664666331386365227d7d00cd2710c2c300c2c2c2009c01c42c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246312fc4687b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e3339333231372c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2262373531323633396664666331386365227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 1671655599975462613, 5033, 231, 1799513331405, '\x970093000400cf33145704a0f0f582ce31adb6319196a177cf3e5f70a0f98c64e40808ce00d85d1092950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020011c0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4fa7b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393532362c2273747265616b5f7374617274223a313739393531333333312e333530393532362c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363433347d2c2261646d6974746564223a3930373938373037313637363433327d0000c2c200c2c2c20090cf0ce73cdb78cc21be950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020011c0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4fa7b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393532362c2273747265616b5f7374617274223a313739393531333333312e333530393532362c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363433357d2c2261646d6974746564223a3930373938373037313637363433327d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -2909666870325941442, 5365, 238, 1799513331412, '\x970093000400cf1732e9e94f5476d5ce59e53aec9196a177cf3e5f70a0f98c64e40a0ace00d85d1791950b9195c43c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246302f303030303030303030303030303031320400cf0ce73cdb78cc21c6c0919c01c43c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246302f30303030303030303030303030303132c47d7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e333933313139362c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2262373531323633396664666331386365222c226861735f72657475726e6564223a747275657d7dcf0ce73cdb78cc21c600c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -5486223666917951402, 10998, 562, 1799513331736, '\x970093000400d39a2b569835572931ce6ccee2c59196a177cf05185f3d792a3cde2424ce00d85e5a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 4984833447791511499, 5696, 247, 1799513331421, '\x970093000400d3d79ec965c37feb3ece7bb442929196a177cf3e5f70a0f98c64e40b0bce00d85d1b91950b9195c43c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246312f303030303030303030303030303031330400cf0ce73cdb78cc21c7c0919c01c43c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246312f30303030303030303030303030303133c47c7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e3339333231372c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2262373531323633396664666331386365222c226861735f72657475726e6564223a747275657d7dcf0ce73cdb78cc21c700c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 7588095624461427612, 6423, 256, 1799513331430, '\x970093000400cf452daf9c281947cbced4b504ff9196a177cf3e5f70a0f98c64e40c0bce00d85d2091950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020014c0929c01c41d71756f726174652f72756e732f66697273742532307368617264732f30c501117b226964223a226669727374207368617264732f7368617264732d322f302f323032372d30312d30395431363a34383a35312e3430395a222c227363686564756c6564223a22323032372d30312d30395431363a34383a35312e3430393131345a222c2273746172746564223a22323032372d30312d30395431363a34383a35312e3430393131345a222c22656e646564223a22323032372d30312d30395431363a34383a35312e3431303739335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c501077b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393532362c2273747265616b5f7374617274223a313739393531333333312e333530393532362c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363433347d2c2261646d6974746564223a3930373938373037313637363433327d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -1301490492863800087, 6873, 287, 1799513331461, '\x970093000400cf694e54c459b8239cce316219c59196a177cf05185f3d792a3cde1010ce00d85d4891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393330372c2273747265616b5f7374617274223a313739393531333333312e333530393330372c2272756e73223a5b7b227363686564756c6564223a313739393531333333312e302c2274726967676572223a226d616e75616c2d3065323637626631227d5d2c226c6173745f74726967676572223a226d616e75616c2d3065323637626631227d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -4272359025478219656, 7027, 294, 1799513331468, '\x970093000400d3edf02d4ad64e1ce9ce98456d409196a177cf3e5f70a0f98c64e40d0dce00d85d4f919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333312e343635363430352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 487087982508161285, 7650, 306, 1799513331480, '\x970093000400d3c4b5881a2d6fc878cec47779db9196a177cf3e5f70a0f98c64e40e0ece00d85d5a91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020018c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393330372c2273747265616b5f7374617274223a313739393531333333312e333530393330372c2272756e73223a5b7b227363686564756c6564223a313739393531333333312e302c2274726967676572223a226d616e75616c2d3065323637626631222c2273746172746564223a313739393531333333312e343738343232322c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930373938373037313637363434312c22776f726b6572223a22636c69656e743a3238393833222c2273746172746564223a313739393531333333312e343738343232327d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3065323637626631222c226f776e6572223a2262373531323633396664666331386365222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 8946700979317809842, 8416, 311, 1799513331485, '\x970093000400cf06c27bf07bc2b905cee22451009196a177cf3e5f70a0f98c64e40f0fce00d85d6091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502001ac0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30395431363a34383a35315a2f6d616e75616c2d3065323637626631222c227363686564756c6564223a22323032372d30312d30395431363a34383a35315a222c2273746172746564223a22323032372d30312d30395431363a34383a35312e3437383432325a222c22656e646564223a22323032372d30312d30395431363a34383a35312e3438323634345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393330372c2273747265616b5f7374617274223a313739393531333333312e333530393330372c226c6173745f74726967676572223a226d616e75616c2d3065323637626631222c227265636f72646564223a312c226c6173745f73756363657373223a313739393531333333312e302c226f776e6572223a2262373531323633396664666331386365222c226c6173745f656e646564223a313739393531333333312e343832363434337d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 6050756225013570480, 8471, 319, 1799513331493, '\x970093000400cf7c29112397e0a2b2ce9b9bafb29196a177cf3e5f70a0f98c64e41010ce00d85d68919327cf0ce73cdb78cc21c8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 918216201724149975, 8570, 418, 1799513331592, '\x970093000400cf53f89aba766adbb0ce7406e2ec9296a177cf3e5f70a0f98c64e41111ce00d85dc8919327cf0ce73cdb78cc21c4c296a177cf3e5f70a0f98c64e41211ce00d85dc8929327cf0ce73cdb78cc21c6c29327cf0ce73cdb78cc21c7c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -4119174760046397314, 8625, 423, 1799513331597, '\x970093000400cf0cbe28c542c6c0d7cebb329cbe9196a177cf3e5f70a0f98c64e41411ce00d85dcc919327cf0ce73cdb78cc21c5c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -1958749130064108812, 9352, 432, 1799513331606, '\x970093000400d3c6d5c0614badf87ece5a9c784f9196a177cf3e5f70a0f98c64e41515ce00d85dd791950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020017c0929c01c41d71756f726174652f72756e732f66697273742532307368617264732f31c501117b226964223a226669727374207368617264732f7368617264732d322f312f323032372d30312d30395431363a34383a35312e3431305a222c227363686564756c6564223a22323032372d30312d30395431363a34383a35312e3431303539375a222c2273746172746564223a22323032372d30312d30395431363a34383a35312e3431303539375a222c22656e646564223a22323032372d30312d30395431363a34383a35312e3431333530365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420313a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c501077b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393532362c2273747265616b5f7374617274223a313739393531333333312e333530393532362c227265636f72646564223a322c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363433347d2c2261646d6974746564223a3930373938373037313637363433327d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 3044793442912085433, 9393, 439, 1799513331613, '\x970093000400d3e4d1200b4a6c62f4ce8198e1609196a177cf3e5f70a0f98c64e41616009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 350592008211000544, 9896, 448, 1799513331622, '\x970093000400cf2a4147811b36a5b9ce8198e1609196a177cf05185f3d792a3cde1111ce00d85de891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502001bc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333312e333530393330372c2273747265616b5f7374617274223a313739393531333333312e333530393330372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3065323637626631222c227265636f72646564223a312c226c6173745f73756363657373223a313739393531333333312e302c226f776e6572223a2262373531323633396664666331386365222c226c6173745f656e646564223a313739393531333333312e343832363434337d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -4484680344934576722, 9954, 454, 1799513331628, '\x970093000400cf04dd8d92ee81ece0ce6ccee2c59196a177cf05185f3d792a3cde1212ce00d85dec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 4196632776635912130, 10012, 459, 1799513331633, '\x970093000400d3c1c336fcb4ff8daece6ccee2c59196a177cf05185f3d792a3cde1313ce00d85df4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 5213559226922276981, 10070, 463, 1799513331637, '\x970093000400cf3a3d6f4690250fc2ce6ccee2c59196a177cf05185f3d792a3cde1414ce00d85df8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 6082868742250340702, 10128, 474, 1799513331648, '\x970093000400cf485a487e88299875ce6ccee2c59196a177cf05185f3d792a3cde1515ce00d85e01919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 6093171443039967196, 10186, 479, 1799513331653, '\x970093000400cf546ab0e48528a15ece6ccee2c59196a177cf05185f3d792a3cde1616ce00d85e08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, -80654404249871424, 10244, 483, 1799513331657, '\x970093000400cf548f4b24f9f397dcce6ccee2c59196a177cf05185f3d792a3cde1717ce00d85e0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 4662830793050459378, 10302, 486, 1799513331660, '\x970093000400d3fee1753f251d9bc0ce6ccee2c59196a177cf05185f3d792a3cde1818ce00d85e0e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 1121442688552164152, 10360, 498, 1799513331672, '\x970093000400cf40b5b3e6cb868cf2ce6ccee2c59196a177cf05185f3d792a3cde1919ce00d85e17919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 6604854071892916441, 10418, 507, 1799513331681, '\x970093000400cf0f902a2eff1c5b38ce6ccee2c59196a177cf05185f3d792a3cde1a1ace00d85e23919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 3304108713487591466, 10476, 511, 1799513331685, '\x970093000400cf5ba927c8cc7838d9ce6ccee2c59196a177cf05185f3d792a3cde1b1bce00d85e28919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 8619473824175261405, 10534, 515, 1799513331689, '\x970093000400cf2dda8d5e76b3682ace6ccee2c59196a177cf05185f3d792a3cde1c1cce00d85e2c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 505517459448821034, 10592, 519, 1799513331693, '\x970093000400cf779e85c670be86ddce6ccee2c59196a177cf05185f3d792a3cde1d1dce00d85e30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -2631385407553594257, 10650, 527, 1799513331701, '\x970093000400cf0703f5737634752ace6ccee2c59196a177cf05185f3d792a3cde1e1ece00d85e37919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 8461132772371452400, 10708, 533, 1799513331707, '\x970093000400d3db7b70e9db9f1c6fce6ccee2c59196a177cf05185f3d792a3cde1f1fce00d85e3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -6953891870872390567, 10766, 538, 1799513331712, '\x970093000400cf756bfb6d6e9dd1f0ce6ccee2c59196a177cf05185f3d792a3cde2020ce00d85e41919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -7970269871083378844, 10824, 542, 1799513331716, '\x970093000400d39f7ed02fce2cb459ce6ccee2c59196a177cf05185f3d792a3cde2121ce00d85e46919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 2071931389952303646, 10882, 551, 1799513331725, '\x970093000400d39163e9c7d213a764ce6ccee2c59196a177cf05185f3d792a3cde2222ce00d85e4f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -7337675956140168911, 10940, 559, 1799513331733, '\x970093000400cf1cc0fa9f2116a21ece6ccee2c59196a177cf05185f3d792a3cde2323ce00d85e57919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -473232234046443152, 11056, 565, 1799513331739, '\x970093000400d3b3dd04a46703b856ce6ccee2c59196a177cf05185f3d792a3cde2525ce00d85e5e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -5221386633706788363, 11114, 572, 1799513331746, '\x970093000400d3f96ebdca5965b170ce6ccee2c59196a177cf05185f3d792a3cde2626ce00d85e62919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 7449281248041434155, 11172, 578, 1799513331752, '\x970093000400d3b789e8854eef29f5ce6ccee2c59196a177cf05185f3d792a3cde2727ce00d85e6a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -7356126222575761236, 11230, 583, 1799513331757, '\x970093000400cf676129d3bd7cfc2bce6ccee2c59196a177cf05185f3d792a3cde2828ce00d85e6e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 4217053348726385283, 11288, 592, 1799513331766, '\x970093000400d399e9ca2ccc6f88acce6ccee2c59196a177cf05185f3d792a3cde2929ce00d85e78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -3080023789844363625, 11346, 603, 1799513331777, '\x970093000400cf3a85fbad81b52a83ce6ccee2c59196a177cf05185f3d792a3cde2a2ace00d85e80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -7601347812272229394, 11404, 612, 1799513331786, '\x970093000400d3d5418eae8a930697ce6ccee2c59196a177cf05185f3d792a3cde2b2bce00d85e8c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -5515479776262713017, 11462, 619, 1799513331793, '\x970093000400d3968296703b5233eece6ccee2c59196a177cf05185f3d792a3cde2c2cce00d85e92919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -1699033060587504157, 11520, 626, 1799513331800, '\x970093000400d3b375145da2029147ce6ccee2c59196a177cf05185f3d792a3cde2d2dce00d85e96919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -7202148718610293142, 11578, 631, 1799513331805, '\x970093000400d3e86bd26eea097de3ce6ccee2c59196a177cf05185f3d792a3cde2e2ece00d85e9f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -3138757645856705962, 11636, 635, 1799513331809, '\x970093000400d39c0cd3e627b2de6ace6ccee2c59196a177cf05185f3d792a3cde2f2fce00d85ea3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -2746207898861192655, 11694, 640, 1799513331814, '\x970093000400d3d470e48d0aab7256ce6ccee2c59196a177cf05185f3d792a3cde3030ce00d85ea6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -4380716819065188049, 11752, 654, 1799513331828, '\x970093000400d3d9e382774d01ba31ce6ccee2c59196a177cf05185f3d792a3cde3131ce00d85ead919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 2794523657088776302, 11810, 669, 1799513331843, '\x970093000400d3c33491435a0a512fce6ccee2c59196a177cf05185f3d792a3cde3232ce00d85ec1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -2984248736778110619, 11868, 679, 1799513331853, '\x970093000400cf26c82475c933b86ece6ccee2c59196a177cf05185f3d792a3cde3333ce00d85ecd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -4897135280299089058, 11926, 686, 1799513331860, '\x970093000400d3d695d195caeeb965ce6ccee2c59196a177cf05185f3d792a3cde3434ce00d85ed3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 5565438655211517673, 11984, 694, 1799513331868, '\x970093000400d3bc09e168a0bd635ece6ccee2c59196a177cf05185f3d792a3cde3535ce00d85edc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -2499454003170531364, 12042, 698, 1799513331872, '\x970093000400cf4d3c68f84f1c36e9ce6ccee2c59196a177cf05185f3d792a3cde3636ce00d85ee2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -8560609363903806558, 12100, 703, 1799513331877, '\x970093000400d3dd5027d3a897a7dcce6ccee2c59196a177cf05185f3d792a3cde3737ce00d85ee8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 4163394378472772675, 12158, 718, 1799513331892, '\x970093000400d389329b23bba183a2ce6ccee2c59196a177cf05185f3d792a3cde3838ce00d85ef3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 9025547027021091871, 12216, 722, 1799513331896, '\x970093000400cf39c75920ecba5443ce6ccee2c59196a177cf05185f3d792a3cde3939ce00d85efa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 4205260229085338118, 12274, 734, 1799513331908, '\x970093000400cf7d412f33a12cd41fce6ccee2c59196a177cf05185f3d792a3cde3a3ace00d85f04919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -5805714554968807964, 12332, 739, 1799513331913, '\x970093000400cf3a5c15e5deb59a06ce6ccee2c59196a177cf05185f3d792a3cde3b3bce00d85f0a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 1467898721516573317, 12390, 749, 1799513331923, '\x970093000400d3af6df55f4bc4e5e4ce6ccee2c59196a177cf05185f3d792a3cde3c3cce00d85f13919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -3742994528835574781, 12448, 756, 1799513331930, '\x970093000400cf145f061c263ed285ce6ccee2c59196a177cf05185f3d792a3cde3d3dce00d85f1c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -6815136184488012755, 12506, 766, 1799513331940, '\x970093000400d3cc0e364ea8866403ce6ccee2c59196a177cf05185f3d792a3cde3e3ece00d85f23919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -5426286295772242242, 12564, 773, 1799513331947, '\x970093000400d3a16bc5bf93ae542dce6ccee2c59196a177cf05185f3d792a3cde3f3fce00d85f2d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -1319082604545159525, 12622, 778, 1799513331952, '\x970093000400d3b4b1f55d1aecdebece6ccee2c59196a177cf05185f3d792a3cde4040ce00d85f30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 1976674305495889988, 12680, 781, 1799513331955, '\x970093000400d3edb1ad5c26b04e9bce6ccee2c59196a177cf05185f3d792a3cde4141ce00d85f35919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -7770970210616215143, 12738, 794, 1799513331968, '\x970093000400cf1b6e8eced7b97844ce6ccee2c59196a177cf05185f3d792a3cde4242ce00d85f42919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 7108904331562906655, 12796, 805, 1799513331979, '\x970093000400d39427f7c40c13f999ce6ccee2c59196a177cf05185f3d792a3cde4343ce00d85f45919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 9010920264398753287, 12870, 1816, 1799513332990, '\x970093000400cf62a7e6d3310af41fce6ccee2c59196a177cf05185f3d792a3cde4444ce00d86340919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 5708012253445525894, 12946, 1822, 1799513332996, '\x970093000400cf7d0d383d12db4e07ce39f910609196a177cf05185f3d792a3cde4545ce00d86346919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 7068966615745237488, 13019, 1830, 1799513333004, '\x970093000400cf4f36eee6f4329186ce9ce3fa5d9196a177cf05185f3d792a3cde4646ce00d8634c919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 3292535040294430894, 13081, 1837, 1799513333011, '\x970093000400cf621a03af1c9711f0cecc8054449196a177cf05185f3d792a3cde4747ce00d86355919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -1604293739225510128, 13212, 1844, 1799513333018, '\x970093000400cf2db16f2caf46a8aecee23f09479196a177cf05185f3d792a3cde4848ce00d8635b91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -3526504456501139320, 13294, 1857, 1799513333031, '\x970093000400d3e9bc675816148f10ce70057f269196a177cf05185f3d792a3cde4949ce00d86363919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -4237661893514329846, 13344, 1872, 1799513333046, '\x970093000400d3cf0f56e18b6ae888ce3d3d484b9196a177cf05185f3d792a3cde4a4ace00d8637291940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -4541068264742742522, 13502, 1882, 1799513333056, '\x970093000400d3c530ccf5bede810ace3d3d484b9196a177cf05185f3d792a3cde4b4bce00d86382919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e303535323230342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -6265378674386030098, 13780, 1897, 1799513333071, '\x970093000400d3c0fae2790b359606ced9630bde9196a177cf05185f3d792a3cde4c4cce00d8638b91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303032390400cf0ce73cdb78cc21cac0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303239c4677b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e303535323230342c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0ce73cdb78cc21ca00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -7446591749759471281, 13943, 1908, 1799513333082, '\x970093000400d3a90ce74a81e9b1eecec449c0109196a177cf05185f3d792a3cde4d4dce00d8639c919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e303830373132362c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -3813558574818947815, 14119, 1916, 1799513333090, '\x970093000400d398a86441e03b714fceb68b291a9196a177cf05185f3d792a3cde4e4ece00d863a2919c01c42571756f726174652f6c6f636b732f7365636f6e642532307368617265642532306c6f636b2fc44d7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e303837303835352c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 2882692885862634385, 14309, 1923, 1799513333097, '\x970093000400d3cb1384ae69c58d19ceb5188df29196a177cf05185f3d792a3cde4f4fce00d863ab91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -5638639710658433044, 14494, 1933, 1799513333107, '\x970093000400cf280161e812635391ce7a6c4d8c9196a177cf05185f3d792a3cde5050ce00d863b691950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 5303356705317398629, 14692, 1947, 1799513333121, '\x970093000400d3b1bf870ed5caefecce3f71c3ba9196a177cf05185f3d792a3cde5151ce00d863c291950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -3740416793931744058, 14836, 1970, 1799513333144, '\x970093000400cf49994ed339a12865ce370c46dc9196a177cf3245f2be412ff2ad0101ce00d863d59291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f306337383830663962396234356166612f363532393433623638643134363130622fc40e22636c69656e743a32383938332200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 2930496916105162513, 25557, 2704, 1799513333878, '\x970093000400cf1977537316a65806ce8ea478899196a177cf05185f3d792a3cdecc83cc83ce00d866b8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 5783666212628536255, 25617, 2707, 1799513333881, '\x970093000400cf28ab376b33d36f11ce8ea478899196a177cf05185f3d792a3cdecc84cc84ce00d866bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 711718396087685509, 25677, 2715, 1799513333889, '\x970093000400cf5043b5c6f7271bbfce8ea478899196a177cf05185f3d792a3cdecc85cc85ce00d866c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -7066992849085579860, 16245, 1982, 1799513333156, '\x970093000400d3cc175ebe55cafcc6ce170e39a99196a177cf3245f2be412ff2ad0303ce00d863e791950b9495c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f30633738383066396239623435616661020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c095c43671756f726174652f6a6f62732f7365636f6e642532307368617264732f76657273696f6e732f30633738383066396239623435616661020000c095c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020000c0949c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f30633738383066396239623435616661c501307b2270726f6772616d223a2230633738383066396239623435616661222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534373934352c2273747265616b5f7374617274223a313739393531333333332e313534373934357d0000c2c200c2c2c2009c01c43671756f726174652f6a6f62732f7365636f6e642532307368617264732f76657273696f6e732f30633738383066396239623435616661c4f67b2270726f6772616d223a2230633738383066396239623435616661222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c49f7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534383139372c2273747265616b5f7374617274223a313739393531333333332e313534383139377d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -2332691739888901268, 16412, 2002, 1799513333176, '\x970093000400d39decff7240073dacce3566dcf49196a177cf3245f2be412ff2ad0404ce00d863fa919c01c41e71756f726174652f6c6f636b732f7365636f6e642532307368617264732fc44d7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e313733383838322c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 6167670334610901057, 16745, 2030, 1799513333204, '\x970093000400d3dfa09d38c16f236cce779082cd9196a177cf3245f2be412ff2ad0505ce00d8641491950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020031c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4ba7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534383139372c2273747265616b5f7374617274223a313739393531333333332e313534383139372c2261646d6974746564223a3930373938373037313637363436367d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 614724352798614727, 17121, 2072, 1799513333246, '\x970093000400cf5597f77dda328841ce43dbc4d89196a177cf3245f2be412ff2ad0606ce00d86440929c01c42d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246302fc4697b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e323434323333342c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2236353239343362363864313436313062227d7d00cd2710c2c300c2c2c2009c01c42d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246312fc4687b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e3234343338372c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2236353239343362363864313436313062227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -7640821728477835513, 17874, 2098, 1799513333272, '\x970093000400cf0887f08abb57e4c7ce1334ad189196a177cf3245f2be412ff2ad0808ce00d8645992950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020033c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4fb7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534383139372c2273747265616b5f7374617274223a313739393531333333332e313534383139372c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363436387d2c2261646d6974746564223a3930373938373037313637363436367d0000c2c200c2c2c20090cf0ce73cdb78cc21be950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020033c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4fb7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534383139372c2273747265616b5f7374617274223a313739393531333333332e313534383139372c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363436397d2c2261646d6974746564223a3930373938373037313637363436367d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -7123672201895873398, 18208, 2112, 1799513333286, '\x970093000400d395f6591ee9fe0f07ceb9cb8f059196a177cf3245f2be412ff2ad0a0ace00d8646691950b9195c43d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246302f303030303030303030303030303033340400cf0ce73cdb78cc21d0c0919c01c43d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246302f30303030303030303030303030303334c47d7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e323434323333342c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2236353239343362363864313436313062222c226861735f72657475726e6564223a747275657d7dcf0ce73cdb78cc21d000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 8984616778299168875, 18541, 2127, 1799513333301, '\x970093000400d39d23a1e00dabf48ace5dbaee899196a177cf3245f2be412ff2ad0b0ace00d8647091950b9195c43d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246312f303030303030303030303030303033350400cf0ce73cdb78cc21d1c0919c01c43d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246312f30303030303030303030303030303335c47c7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e3234343338372c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2236353239343362363864313436313062222c226861735f72657475726e6564223a747275657d7dcf0ce73cdb78cc21d100c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 6331834844763119861, 19273, 2143, 1799513333317, '\x970093000400cf7cafc55b7989586bceb7ea6f579196a177cf3245f2be412ff2ad0c0bce00d8647691950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020036c0929c01c41e71756f726174652f72756e732f7365636f6e642532307368617264732f30c501127b226964223a227365636f6e64207368617264732f7368617264732d322f302f323032372d30312d30395431363a34383a35332e3238305a222c227363686564756c6564223a22323032372d30312d30395431363a34383a35332e3238303032395a222c2273746172746564223a22323032372d30312d30395431363a34383a35332e3238303032395a222c22656e646564223a22323032372d30312d30395431363a34383a35332e3238313632395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c501087b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534383139372c2273747265616b5f7374617274223a313739393531333333332e313534383139372c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363436387d2c2261646d6974746564223a3930373938373037313637363436367d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 6896792890013235014, 19726, 2165, 1799513333339, '\x970093000400cf57df323e6a8be0f5cef81c43779196a177cf05185f3d792a3cde5252ce00d8649b91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020031c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534373934352c2273747265616b5f7374617274223a313739393531333333332e313534373934352c2272756e73223a5b7b227363686564756c6564223a313739393531333333332e302c2274726967676572223a226d616e75616c2d6166353134643965227d5d2c226c6173745f74726967676572223a226d616e75616c2d6166353134643965227d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 5197406572863603171, 19880, 2174, 1799513333348, '\x970093000400cf5fb65497baadb746ce12daff019196a177cf3245f2be412ff2ad0d0dce00d864a7919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333332e3334363834352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 142261865498986049, 20506, 2194, 1799513333368, '\x970093000400cf4820e5bdb0d0c1e3ce43e6c7ed9196a177cf3245f2be412ff2ad0e0ece00d864b391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f737461746502003ac0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534373934352c2273747265616b5f7374617274223a313739393531333333332e313534373934352c2272756e73223a5b7b227363686564756c6564223a313739393531333333332e302c2274726967676572223a226d616e75616c2d6166353134643965222c2273746172746564223a313739393531333333332e333536333532382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930373938373037313637363437352c22776f726b6572223a22636c69656e743a3238393833222c2273746172746564223a313739393531333333332e333536333532387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6166353134643965222c226f776e6572223a2236353239343362363864313436313062222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 7954540599001669272, 21277, 2206, 1799513333380, '\x970093000400cf01f96a69b626c641ce35b428ec9196a177cf3245f2be412ff2ad0f0fce00d864c591950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f737461746502003cc0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30395431363a34383a35335a2f6d616e75616c2d6166353134643965222c227363686564756c6564223a22323032372d30312d30395431363a34383a35335a222c2273746172746564223a22323032372d30312d30395431363a34383a35332e3335363335335a222c22656e646564223a22323032372d30312d30395431363a34383a35332e3337343331365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534373934352c2273747265616b5f7374617274223a313739393531333333332e313534373934352c226c6173745f74726967676572223a226d616e75616c2d6166353134643965222c227265636f72646564223a312c226c6173745f73756363657373223a313739393531333333332e302c226f776e6572223a2236353239343362363864313436313062222c226c6173745f656e646564223a313739393531333333332e333734333136357d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 350768531707222003, 21332, 2222, 1799513333396, '\x970093000400cf6e643487a2eade98ceebb574fe9196a177cf3245f2be412ff2ad1010ce00d864d5919327cf0ce73cdb78cc21d2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -7654234307622016541, 21431, 2330, 1799513333504, '\x970093000400cf04de2e1f02cb57f3cec23790c49296a177cf3245f2be412ff2ad1111ce00d86540919327cf0ce73cdb78cc21cec296a177cf3245f2be412ff2ad1211ce00d86540929327cf0ce73cdb78cc21d0c29327cf0ce73cdb78cc21d1c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 5408529637143445229, 21486, 2338, 1799513333512, '\x970093000400d395c6b2737a94e9e3ce8a18f4e99196a177cf3245f2be412ff2ad1411ce00d86546919327cf0ce73cdb78cc21cfc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -5780234268373249019, 25752, 3722, 1799513334896, '\x970093000400cf09e0881c42ead185ce8ea478899196a177cf05185f3d792a3cdecc86cc86ce00d86ab1919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -5549761676657695966, 22218, 2350, 1799513333524, '\x970093000400cf4b0ef50ca31b7eedced5a1ab579196a177cf3245f2be412ff2ad1515ce00d8655591950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020039c0929c01c41e71756f726174652f72756e732f7365636f6e642532307368617264732f31c501127b226964223a227365636f6e64207368617264732f7368617264732d322f312f323032372d30312d30395431363a34383a35332e3239315a222c227363686564756c6564223a22323032372d30312d30395431363a34383a35332e3239313938345a222c2273746172746564223a22323032372d30312d30395431363a34383a35332e3239313938345a222c22656e646564223a22323032372d30312d30395431363a34383a35332e3239323336335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420313a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c501087b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534383139372c2273747265616b5f7374617274223a313739393531333333332e313534383139372c227265636f72646564223a322c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363436387d2c2261646d6974746564223a3930373938373037313637363436367d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 8969792003925210975, 22259, 2357, 1799513333531, '\x970093000400d3b2fb4928b2bde322ce52450d9a9196a177cf3245f2be412ff2ad1616009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -1765199710505730135, 22765, 2376, 1799513333550, '\x970093000400cf7c7b1a4db719f75fce52450d9a9196a177cf05185f3d792a3cde5353ce00d8657191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f737461746502003dc0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333332e313534373934352c2273747265616b5f7374617274223a313739393531333333332e313534373934352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6166353134643965222c227265636f72646564223a312c226c6173745f73756363657373223a313739393531333333332e302c226f776e6572223a2236353239343362363864313436313062222c226c6173745f656e646564223a313739393531333333332e333734333136357d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 3034794665029522654, 22823, 2384, 1799513333558, '\x970093000400d3e780c03739aeffa9ce8ea478899196a177cf05185f3d792a3cde5454ce00d86578919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -2807163751442212704, 22881, 2394, 1799513333568, '\x970093000400cf2a1dc1ab3755d4dece8ea478899196a177cf05185f3d792a3cde5555ce00d86583919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -4473494137233916708, 22939, 2399, 1799513333573, '\x970093000400d3d90af370e8ef18a0ce8ea478899196a177cf05185f3d792a3cde5656ce00d86588919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 3995560070289203065, 22997, 2407, 1799513333581, '\x970093000400d3c1eaf4c8a5613cdcce8ea478899196a177cf05185f3d792a3cde5757ce00d8658f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -904628511840918663, 23055, 2418, 1799513333592, '\x970093000400cf377314b6ec529f79ce8ea478899196a177cf05185f3d792a3cde5858ce00d86599919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -8135471739996990313, 23113, 2426, 1799513333600, '\x970093000400d3f3721d2952082379ce8ea478899196a177cf05185f3d792a3cde5959ce00d865a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 6922495919751754506, 23171, 2432, 1799513333606, '\x970093000400d38f18ff8e59401497ce8ea478899196a177cf05185f3d792a3cde5a5ace00d865a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 6801384548342706176, 23229, 2454, 1799513333628, '\x970093000400cf6011a55cafe4f30ace8ea478899196a177cf05185f3d792a3cde5b5bce00d865ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -5611021022444341185, 23287, 2467, 1799513333641, '\x970093000400cf5e635f3620cc3000ce8ea478899196a177cf05185f3d792a3cde5c5cce00d865cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 5504964714633036394, 23345, 2478, 1799513333652, '\x970093000400d3b221a61bc9f4b83fce8ea478899196a177cf05185f3d792a3cde5d5dce00d865d3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 8070490801455867955, 23403, 2483, 1799513333657, '\x970093000400cf4c65903dccc3026ace8ea478899196a177cf05185f3d792a3cde5e5ece00d865dc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -8506472341728573814, 23461, 2494, 1799513333668, '\x970093000400cf7000249fe7d5a833ce8ea478899196a177cf05185f3d792a3cde5f5fce00d865e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 7543379963337205080, 23519, 2499, 1799513333673, '\x970093000400d389f2f0797395468ace8ea478899196a177cf05185f3d792a3cde6060ce00d865eb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 2699870142133122071, 23577, 2503, 1799513333677, '\x970093000400cf68af781c30836558ce8ea478899196a177cf05185f3d792a3cde6161ce00d865f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -5289762534228321679, 23635, 2510, 1799513333684, '\x970093000400cf2577dd96f9873417ce8ea478899196a177cf05185f3d792a3cde6262ce00d865f4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -2322268687214940080, 23693, 2519, 1799513333693, '\x970093000400d3b696fd0061269a71ce8ea478899196a177cf05185f3d792a3cde6363ce00d865ff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 3921633917986781977, 23751, 2523, 1799513333697, '\x970093000400d3dfc5a4eed18a7050ce8ea478899196a177cf05185f3d792a3cde6464ce00d86604919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 4217561149561723647, 23809, 2526, 1799513333700, '\x970093000400cf366c71454cb9bb19ce8ea478899196a177cf05185f3d792a3cde6565ce00d86606919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -8647953839299867909, 23867, 2534, 1799513333708, '\x970093000400cf3a87c9851a1d5affce8ea478899196a177cf05185f3d792a3cde6666ce00d8660d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -7745978412863647712, 23925, 2546, 1799513333720, '\x970093000400d387fc4bcd4e8e4afbce8ea478899196a177cf05185f3d792a3cde6767ce00d86617919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -4035246113092112848, 23983, 2551, 1799513333725, '\x970093000400d39480c1ac676b1020ce8ea478899196a177cf05185f3d792a3cde6868ce00d8661f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 1178581346962663231, 24041, 2555, 1799513333729, '\x970093000400d3c7ffed0a2fde6e30ce8ea478899196a177cf05185f3d792a3cde6969ce00d86623919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -6856192227797903980, 24099, 2559, 1799513333733, '\x970093000400cf105b297d9c9c673fce8ea478899196a177cf05185f3d792a3cde6a6ace00d86627919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -3618359493845746628, 24157, 2571, 1799513333745, '\x970093000400d3a0d9e97e964fd594ce8ea478899196a177cf05185f3d792a3cde6b6bce00d86633919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 1845392058597906296, 24215, 2575, 1799513333749, '\x970093000400d3cdc9013613a97c3cce8ea478899196a177cf05185f3d792a3cde6c6cce00d86637919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -6601436403055015268, 24273, 2579, 1799513333753, '\x970093000400cf199c264ccc0e1778ce8ea478899196a177cf05185f3d792a3cde6d6dce00d8663c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 3985705407541050213, 24331, 2590, 1799513333764, '\x970093000400d3a462fc913c92ca9cce8ea478899196a177cf05185f3d792a3cde6e6ece00d86642919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 8168843588577357197, 24389, 2593, 1799513333767, '\x970093000400cf375011f373d67b65ce8ea478899196a177cf05185f3d792a3cde6f6fce00d86649919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 2428128326499413230, 24447, 2602, 1799513333776, '\x970093000400cf715d8ff6a2e16d8dce8ea478899196a177cf05185f3d792a3cde7070ce00d8664f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -6413500929560458056, 24505, 2606, 1799513333780, '\x970093000400cf21b271d9220faceece8ea478899196a177cf05185f3d792a3cde7171ce00d86656919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 5895555650017141580, 24563, 2608, 1799513333782, '\x970093000400d3a6feaae27ee94cb8ce8ea478899196a177cf05185f3d792a3cde7272ce00d86659919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -6574187218440386339, 24621, 2612, 1799513333786, '\x970093000400cf51d138a0b0d1a34cce8ea478899196a177cf05185f3d792a3cde7373ce00d8665d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 3637148629356231246, 24679, 2617, 1799513333791, '\x970093000400d3a4c3cb8e6df288ddce8ea478899196a177cf05185f3d792a3cde7474ce00d86660919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 5242336385546272541, 24737, 2622, 1799513333796, '\x970093000400cf3279bf687013ba4ece8ea478899196a177cf05185f3d792a3cde7575ce00d86667919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -7143477814712609655, 24795, 2625, 1799513333799, '\x970093000400cf48c0852ae5973f1dce8ea478899196a177cf05185f3d792a3cde7676ce00d86669919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 8800401257882774694, 24853, 2628, 1799513333802, '\x970093000400d39cdd44c6792bd489ce8ea478899196a177cf05185f3d792a3cde7777ce00d8666c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -4473617913079760598, 24911, 2630, 1799513333804, '\x970093000400cf7a214e514900eca6ce8ea478899196a177cf05185f3d792a3cde7878ce00d8666f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 5194533584139394376, 24969, 2640, 1799513333814, '\x970093000400d3c1ea8435d60e792ace8ea478899196a177cf05185f3d792a3cde7979ce00d86677919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -3473294853157208904, 25027, 2644, 1799513333818, '\x970093000400cf4816b0c5e0771d48ce8ea478899196a177cf05185f3d792a3cde7a7ace00d8667c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -1449409569112224675, 25085, 2651, 1799513333825, '\x970093000400d3cfcc60bbbd5f3cb8ce8ea478899196a177cf05185f3d792a3cde7b7bce00d86682919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -4080110125913375385, 25143, 2654, 1799513333828, '\x970093000400d3ebe2a9ad1b038c5dce8ea478899196a177cf05185f3d792a3cde7c7cce00d86686919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 1658592538469567324, 25201, 2673, 1799513333847, '\x970093000400d3c760897534757d67ce8ea478899196a177cf05185f3d792a3cde7d7dce00d86697919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -1602513722320797302, 25259, 2680, 1799513333854, '\x970093000400cf170481204a978b5cce8ea478899196a177cf05185f3d792a3cde7e7ece00d866a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -526592337013517789, 25317, 2683, 1799513333857, '\x970093000400d3e9c2ba429161418ace8ea478899196a177cf05185f3d792a3cde7f7fce00d866a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 979332113361808238, 25377, 2687, 1799513333861, '\x970093000400d3f8b12b0f3addd223ce8ea478899196a177cf05185f3d792a3cdecc80cc80ce00d866a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 5070413362920684918, 25437, 2691, 1799513333865, '\x970093000400cf0d97495e4e102b6ece8ea478899196a177cf05185f3d792a3cdecc81cc81ce00d866ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 1835027126943111174, 25497, 2699, 1799513333873, '\x970093000400cf465dba16e147fd76ce8ea478899196a177cf05185f3d792a3cdecc82cc82ce00d866b3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, -4345797978149266894, 25829, 3734, 1799513334908, '\x970093000400d3afc87b8ed3129405ce64ce2b2e9196a177cf05185f3d792a3cdecc87cc87ce00d86abe919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 2437564473622639073, 25903, 3740, 1799513334914, '\x970093000400d3c3b09fc38ecd5a32ce9d6a33699196a177cf05185f3d792a3cdecc88cc88ce00d86ac3919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 170, -8930134215411668651, 25966, 3744, 1799513334918, '\x970093000400cf21d3f7f95763b1e1cec934ed2b9196a177cf05185f3d792a3cdecc89cc89ce00d86ac8919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 171, -6214536102818907548, 26096, 3751, 1799513334925, '\x970093000400d38411ca3eb5d36955ce982e68349196a177cf05185f3d792a3cdecc8acc8ace00d86acf91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 172, 3169827204701635475, 26179, 3758, 1799513334932, '\x970093000400d3a9c188572ba37a64ce4c604fd59196a177cf05185f3d792a3cdecc8bcc8bce00d86ad2919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 173, 2875889540969819077, 26231, 3766, 1799513334940, '\x970093000400cf2bfd7d0c579c4393ce1de6c03a9196a177cf05185f3d792a3cdecc8ccc8cce00d86ade91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 174, -7859904892129467720, 26390, 3773, 1799513334947, '\x970093000400cf27e9364ce6c46bc5ce1de6c03a9196a177cf05185f3d792a3cdecc8dcc8dce00d86ae5919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333342e393436343838342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 175, 5077495556916073073, 26668, 3781, 1799513334955, '\x970093000400d392ec0224e844a2b8cec4281e2b9196a177cf05185f3d792a3cdecc8ecc8ece00d86aed91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303034620400cf0ce73cdb78cc21d4c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303462c4677b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333342e393436343838342c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0ce73cdb78cc21d400c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 176, 4894407018001556749, 26832, 3792, 1799513334966, '\x970093000400cf4676e34eaa9b5271ce1e54b7919196a177cf05185f3d792a3cdecc8fcc8fce00d86af8919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333342e393635333432332c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 177, 5052134117446936654, 27008, 3807, 1799513334981, '\x970093000400cf43ec6d404e29650dced8fb7a089196a177cf05185f3d792a3cdecc90cc90ce00d86b07919c01c42471756f726174652f6c6f636b732f74686972642532307368617265642532306c6f636b2fc44c7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333342e3938303138332c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 178, -7448048954074160153, 27199, 3814, 1799513334988, '\x970093000400cf461cc936640e684ececca433c09196a177cf05185f3d792a3cdecc91cc91ce00d86b0e91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 179, -3843925921876725282, 27384, 3824, 1799513334998, '\x970093000400d398a336f00eb0a3e7cee4f0f7b49196a177cf05185f3d792a3cdecc92cc92ce00d86b1891950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 180, 5649192485611281148, 27582, 3839, 1799513335013, '\x970093000400d3caa7a1bd739f31decedc1b718f9196a177cf05185f3d792a3cdecc93cc93ce00d86b2891950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 181, -8631000515504987528, 27725, 3867, 1799513335041, '\x970093000400cf4e65f6a28caa9afcce10ce74079196a177cf1f8cf5916d15775f0101ce00d86b439291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f376266373539373834326264653239352f626535646334356235613363653863322fc40e22636c69656e743a32383938332200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 182, 3065084749007264793, 29122, 3886, 1799513335060, '\x970093000400d3883886c2991ca278ce636fd02a9196a177cf1f8cf5916d15775f0303ce00d86b5691950b9495c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f37626637353937383432626465323935020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c095c43571756f726174652f6a6f62732f74686972642532307368617264732f76657273696f6e732f37626637353937383432626465323935020000c095c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020000c0949c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f37626637353937383432626465323935c5012f7b2270726f6772616d223a2237626637353937383432626465323935222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343732342c2273747265616b5f7374617274223a313739393531333333352e303538343732347d0000c2c200c2c2c2009c01c43571756f726174652f6a6f62732f74686972642532307368617264732f76657273696f6e732f37626637353937383432626465323935c4f57b2270726f6772616d223a2237626637353937383432626465323935222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c49e7b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343933392c2273747265616b5f7374617274223a313739393531333333352e303538343933397d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 183, -3250449368206387793, 29288, 3894, 1799513335068, '\x970093000400cf2a895e56f70b9c19cefa14fa989196a177cf1f8cf5916d15775f0404ce00d86b5d919c01c41d71756f726174652f6c6f636b732f74686972642532307368617264732fc44d7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333352e303635373132352c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 184, -4435217226924064169, 29618, 3902, 1799513335076, '\x970093000400d3d2e415856faa55afceff1627459196a177cf1f8cf5916d15775f0505ce00d86b6691950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020053c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4b97b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343933392c2273747265616b5f7374617274223a313739393531333333352e303538343933392c2261646d6974746564223a3930373938373037313637363530307d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 185, -4124603243445500649, 29992, 3925, 1799513335099, '\x970093000400d3c272f16e4f7f8257ce4cde656d9196a177cf1f8cf5916d15775f0606ce00d86b7d929c01c42c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246302fc4687b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333352e3039383032372c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2262653564633435623561336365386332227d7d00cd2710c2c300c2c2c2009c01c42c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246312fc4697b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333352e303938313137382c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2262653564633435623561336365386332227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 186, -7882081599027436685, 30739, 3938, 1799513335112, '\x970093000400d3c6c277340301c517ce1987945c9196a177cf1f8cf5916d15775f0808ce00d86b8892950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020055c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4fa7b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343933392c2273747265616b5f7374617274223a313739393531333333352e303538343933392c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363530327d2c2261646d6974746564223a3930373938373037313637363530307d0000c2c200c2c2c20090cf0ce73cdb78cc21be950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020055c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4fa7b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343933392c2273747265616b5f7374617274223a313739393531333333352e303538343933392c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363530337d2c2261646d6974746564223a3930373938373037313637363530307d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 187, 3325621481611426290, 31379, 3952, 1799513335126, '\x970093000400d3929d388bf753a373cef935994f9296a177cf1f8cf5916d15775f0a0ace00d86b9791950b9195c43c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246302f303030303030303030303030303035360400cf0ce73cdb78cc21dac0919c01c43c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246302f30303030303030303030303030303536c47c7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333352e3039383032372c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2262653564633435623561336365386332222c226861735f72657475726e6564223a747275657d7dcf0ce73cdb78cc21da00c2c200c2c2c200900096a177cf1f8cf5916d15775f0b0ace00d86b9891950b9195c43c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246312f303030303030303030303030303035370400cf0ce73cdb78cc21dbc0919c01c43c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246312f30303030303030303030303030303537c47d7b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333352e303938313137382c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2262653564633435623561336365386332222c226861735f72657475726e6564223a747275657d7dcf0ce73cdb78cc21db00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 188, -5930193019450735393, 32106, 3959, 1799513335133, '\x970093000400cf2e26fb1e1cdb79f2ce0b541e429196a177cf1f8cf5916d15775f0c0ace00d86b9991950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020058c0929c01c41d71756f726174652f72756e732f74686972642532307368617264732f30c501117b226964223a227468697264207368617264732f7368617264732d322f302f323032372d30312d30395431363a34383a35352e3131365a222c227363686564756c6564223a22323032372d30312d30395431363a34383a35352e3131363932385a222c2273746172746564223a22323032372d30312d30395431363a34383a35352e3131363932385a222c22656e646564223a22323032372d30312d30395431363a34383a35352e3131373437305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c501077b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343933392c2273747265616b5f7374617274223a313739393531333333352e303538343933392c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363530327d2c2261646d6974746564223a3930373938373037313637363530307d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 189, 4513918222170340589, 32558, 4004, 1799513335178, '\x970093000400d3adb3b8de4a2344dfce9ef06eaa9196a177cf05185f3d792a3cdecc94cc94ce00d86bcc91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020053c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343732342c2273747265616b5f7374617274223a313739393531333333352e303538343732342c2272756e73223a5b7b227363686564756c6564223a313739393531333333352e302c2274726967676572223a226d616e75616c2d3863393432333461227d5d2c226c6173745f74726967676572223a226d616e75616c2d3863393432333461227d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 190, 8326289880328149048, 32711, 4024, 1799513335198, '\x970093000400cf3ea4a8b511a03cedce699c1ea69196a177cf1f8cf5916d15775f0d0dce00d86bdf919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a32383938332c2273696e6365223a313739393531333333352e3139303631312c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 191, 5440878168464315988, 33332, 4033, 1799513335207, '\x970093000400cf738cec8815e39838cead07c8a59196a177cf1f8cf5916d15775f0e0ece00d86be891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502005cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343732342c2273747265616b5f7374617274223a313739393531333333352e303538343732342c2272756e73223a5b7b227363686564756c6564223a313739393531333333352e302c2274726967676572223a226d616e75616c2d3863393432333461222c2273746172746564223a313739393531333333352e3230353038382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930373938373037313637363530392c22776f726b6572223a22636c69656e743a3238393833222c2273746172746564223a313739393531333333352e3230353038387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3863393432333461222c226f776e6572223a2262653564633435623561336365386332222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 192, -5630320004886916997, 34097, 4040, 1799513335214, '\x970093000400cf4b81e1de017e5654cecaabe9a49196a177cf1f8cf5916d15775f0f0fce00d86bf191950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502005ec0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30395431363a34383a35355a2f6d616e75616c2d3863393432333461222c227363686564756c6564223a22323032372d30312d30395431363a34383a35355a222c2273746172746564223a22323032372d30312d30395431363a34383a35352e3230353038385a222c22656e646564223a22323032372d30312d30395431363a34383a35352e3231323530365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501597b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343732342c2273747265616b5f7374617274223a313739393531333333352e303538343732342c226c6173745f74726967676572223a226d616e75616c2d3863393432333461222c227265636f72646564223a312c226c6173745f73756363657373223a313739393531333333352e302c226f776e6572223a2262653564633435623561336365386332222c226c6173745f656e646564223a313739393531333333352e3231323530367d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 193, -2089355601746681986, 34152, 4048, 1799513335222, '\x970093000400d3b1dd15c948f0907bce89fc62b29196a177cf1f8cf5916d15775f1010ce00d86bf8919327cf0ce73cdb78cc21dcc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 194, 115685731222576178, 34207, 4146, 1799513335320, '\x970093000400d3e3011e266c6a9f7ece7ee069589196a177cf1f8cf5916d15775f1111ce00d86c58919327cf0ce73cdb78cc21d8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 195, 7856933766532928903, 34274, 4148, 1799513335322, '\x970093000400d3e3011e266c6a9f7ece7ee069589196a177cf1f8cf5916d15775f1211ce00d86c5c929327cf0ce73cdb78cc21dac29327cf0ce73cdb78cc21dbc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 196, -4680507888597175665, 34329, 4158, 1799513335332, '\x970093000400cf6d096fa201f79587cebd00d0999196a177cf1f8cf5916d15775f1414ce00d86c65919327cf0ce73cdb78cc21d9c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 197, -5413790029415425747, 35056, 4172, 1799513335346, '\x970093000400d3bf0b7edfabc0728fcef832484d9196a177cf1f8cf5916d15775f1515ce00d86c7591950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f737461746502005bc0929c01c41d71756f726174652f72756e732f74686972642532307368617264732f31c501117b226964223a227468697264207368617264732f7368617264732d322f312f323032372d30312d30395431363a34383a35352e3132335a222c227363686564756c6564223a22323032372d30312d30395431363a34383a35352e3132333933385a222c2273746172746564223a22323032372d30312d30395431363a34383a35352e3132333933385a222c22656e646564223a22323032372d30312d30395431363a34383a35352e3132343236355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393833222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420313a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c501077b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343933392c2273747265616b5f7374617274223a313739393531333333352e303538343933392c227265636f72646564223a322c226c61796f7574223a7b2273746f72655f6964223a3932393737383736313339373434353035342c22746f6b656e223a3930373938373037313637363530327d2c2261646d6974746564223a3930373938373037313637363530307d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 198, 1536359247081870898, 35097, 4185, 1799513335359, '\x970093000400d3b4de5aa6d824592dce9fe4370c9196a177cf1f8cf5916d15775f1616009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 199, 8769617883680114714, 35601, 4204, 1799513335378, '\x970093000400cf15523e9861b39632ce9fe4370c9196a177cf05185f3d792a3cdecc95cc95ce00d86c9291950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502005fc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393531333333352e303538343732342c2273747265616b5f7374617274223a313739393531333333352e303538343732342c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3863393432333461222c227265636f72646564223a312c226c6173745f73756363657373223a313739393531333333352e302c226f776e6572223a2262653564633435623561336365386332222c226c6173745f656e646564223a313739393531333333352e3231323530367d0000c2c200c2c2c20090cf0ce73cdb78cc21be0001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 287357154056848046, 0, '\x78019b7c9ee7b9cd6d73a5472270c61d0661062038c200178133268324ce310189b3c21de7181c18180e314e6840289c0000caf11d4b');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 287357154056848046, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1302712168278753669, 0, '\x78019b7c7973a948ec22a689eee7799edbdcae38a3b8ef0e83b08dd259a6ec7339e71e1d3dc200133f0163ec9b6cc3c0c0708e09489c15ee3dc7e0c0c070887142035ce1be0900a9ab25ed');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1302712168278753669, 1, '\x7801014100beff97909090909292cf3e5f70a0f98c64e494cd01b71780a092cf05185f3d792a3cde94cd026b2c812c9d02c222cf0ce73cdb78cc21be00009090c2000000c2a090901a201df6');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1302712168278753669, 2, '\x7801cd565b6fe344146e2b7597dd7629fbb412ab45e9080482349ef1258e2378402a12122c20b44f45289ad893c48de3f1ce8c7b21f27f4091227e0e37f386c40f80771e79e219ced8759216f7b2ab9596f4a1f2cc99996fbef39defcc777facdd9fe55b83504865f44f1593f37c63ed9fcdcdf5b559be5d0efb3ce2a998e79b43c158bcbeb10153672bd82451a7f37cad8c7fb58c67274928c278082b22aa98b8756bfdb7ed3fdffffde4d7ddef67f9db4f532e60d8180a9e26d238e662cc8434f0f95f7f9ebf3645319d30d445c5be28dbda5a6cf4f32c7fa3dae890f7a55184bc6562f830a482fde7bfac8fcf6fd08039d444011b8471a8421ea3ee148dc3388013a43f62411a3198f7859e41b8613508fcbd0b43ea1b18f828153c61c617548412c6a852faf612753b4dd4a7fe980f063df8222ddc448721cc0afd895b386ba2218b195cba3893c011a9905c40aceb790eb12c8bb42c077b16769b482ac1e8b8077710aa3e2294bd84a692016e2552d6441195aaa744381c32d8144d689cd2680f33b3edf60704b00ae67311e8057078112d53df6752c35d4200dcfc1870c2167dd72166dbf206c1c0271d5fd3522c6371b9cb7291dd31dbb66d653b681364615e9a9323c8315c5f1ad46284f4bdc07703879000439e8c294a041f0a3a81a32fcec3d123be54c1ff2789135e0806b493260917aae5f3490239ee8751a84e5b25e7805e42f1f8ac0702f3c732852b1213b2ee986de01b52794c418bf1107507349290cc01171390ceaa62201026232d32ada86c674757e76e2dd772444520172570fb420994d380aabe0a0048c414e81f344a953feaa5091c08772876455df3c65a86fb5da3e52262a94c534bec94a720fa29140117ac1782603dd373dd8edb2696e7dab6831d1bca918f1994a8875dafe36297b4ddb66dd9008d06135d787ad9b93933dbd9d5f274aea2ec7285e67fbf28813e07bf2f5b66ef559c451ce4b7f059fd75d1b3dd793e9c42b54ac821f2a390c50a8494e8349a1daf638120c218cc64d5744c1b72d786a4264c40f2b42335d1118d52edfbf4e32fb1bfcf8f3e350f123ffe0c7f7e383c7ebcffe10728bbfdca46d5537e98e5b81ea364139a8c404917817af37cff9981b609f1c82a5033bb7367d1907e9ce5f62528a0765800ada98e323acf1f3f3b12d7b13ace0a6526b15dbb0334bad9ddbb0b483fcdf2d72b482205eb5ded91789eff35453a356577d5be6a98d874f730d9c3de13d2eeda9dae430e8cffb693aa59eac5754bb4e9e9f6a50bb12ea065bb1ddb340f20eeaca1d44715ad45472d7b2d88a37c30c0cea5c24a694110580738b0964dc063ddb1ce3a62d527b3870fb56d3eaaa5e4cc367537ba7f8e96ca4f0b03dc330d5c4752cbc69ec6790d313a8c10bb88bc9a9f45dc95fc103039ebf9f98177862c9e3ac51d1bb8db5023d618a4b1af1f2a0dc1542a62602f7bf0e05ae2c8b5c4917ae208be1171043b9e7b03e21671571307afadf60b238e5c4adceeae26ee9d4a71fa5d9a2ecb30a08af6a9644618ef053cedab79fe648ad469a2355c8d81aa561fc18d6a118cfb3c0583d57ec9a38069d335316e812f8401d8e85788c60da8efafb37bf7348a372f410165d3e72746f96f9e7fb240508e5c3c7f31aa5f231187770b34eeea7c529e1f300a954fb2ededf5b56f8bdfbf3248e7c0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1302712168278753669, 3, '\x78019b3e61eab4f33ccf6d6e579c51dc7f8e552d860144181f5e70082e7c002eec892c7c102e1c852c7c082e1c872c7c182e9c02149e0002001b2d3a19');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1302712168278753669, 4, '\x7801ed584d6f1b45188ee340a00d719ab44d93d0928ca880b2c9eeec87d76bf508dc9090b88190b5de1ddb5b3b3b6666962684fd0f91a21537fe07370e5be080c48913dc38f01f38f18ebf626f623b765429aa700ec98c9ff97ae7799fe79d7c7f7afad7c20767e94a2d605ca81e6dd188e57eca742c26699e113f97cb2d9ca5b7bad03a0d491e8043cda5245de29486f9bcc4ddeee2c8615b1cbf06c05ebb7a2c0897edd5def747ed800561fd75e8faf0eb88325710b545bd26573b80c7ba265baa36fab19767c4bf91a41f9da006e5029591d70a48289082da818fca7ac929190ae241e81154c6b6e358d8300c7ca09b45d3289a0023ec30101cbe8c979773bfaffcf3f4cfa3dff66007dae53be6e4d06d372823d96d3b6fc22073cca0860b411e735ef7160c7caf3fb0ce68d4e6ea73ca9a84f1ec22d5db807db78fe5c215d179306924aaf448edfe5a01e0fb6380be2bdcaacb891a84fb3e8daae22d007fde073fa3d5f339a131d88b6b108cab8eefd9be85b1afa955dbc27ad1706a7ecdc325ef4248c82accab8f9df71b38604043ae66272ec0b0476387c9531309b12e857088b5cfd58993ef4d1a39987fbf8f1ae56c6f8151d2626d0d76347dde3b49fac3090add43a023ea64c16e773e60ac4f6a41180808092a9fa0661002812575eb2d22a04f419e2bbc46256aa3b2069cee9c13281e2ba84e4202d9d519890117314ed908df0d4b732cbd08c304236eb3028764902e4319d143c485824cf1a793cefe58ffa4bbfabe0e7f6a1992627d1d4231c304383b81b171a558de4dd21f6f742c15e4fa202e82c0453a9aed946ccdc6451b94478f0b7716af1be67b491accaa7b866360ec000fce754f41211540c713d4151d205d36b1511cafaf0fc4f1e76bdeeefd246dccb16f1ddbb36f7b6363b0ed5fced2877d56b30864a76f42fd84debc12eb3693f4df1bceba967b0c26206f940b70aa8a744247776cbb6417b1e1d8a6696916789fa04d025a334a4d13f464026defe681b653c4f94192fe910911f8c85885f31ac48f5a440a1c93da87b45d6317c3cf13e812df42c7c711a36da27ee6b280439f0b2905b5079876494155d76bd25aad222dfc0074f1994c38269bda8176656d343420d7446d04444f1b9ff45934ea0bd22a33a6e06c01a5a6046b3b79912bbe8ad15290cc3254fe1268d8bb62e0e190e3c0650916d4eb04ac0a1dba61e4b6f635a217ed6a0da3f82b05b55c2e2a132085075243b7fbd73192d49ddbd8991efe1d08ffdfff873f1b7e990c502148e71aba31d32e99baae0f6720941bbd74947a7399a2980019384bb73cefd6e590c9131689afc00005d1e750f95ce6580a0a78a5415a7000c1221217b6a570cd90ba6fcff1aa308b56d1d4ac619b8ab7b6060ef4ebcba9b21f26e96aefddd30beceaea60cd7426b3be58cb3d4ad2780eb39ea7c85050c3e5154644c44249bccebdc5ebf716fbafb2eb161eef24e977739c658ec2e3f2a36cdc1f1c058a91d99e17bb49fae9cc7bb74a86395235e9d8b4cd123c7ced786d6dc09117532a232cdfc3d3df367b20a5cb1929bd598f1bb024e251e677644dfacbcbab933697406ea6583f82807d9109d82b51284db5ee0b170146cf23cf235c9671e7ffa681126182c277ea031276aff37c9059d28ba669c4859da58553f8fc074732139e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4470906541866206105, 0, '\x78019b7cdebc5864db9ba0f995e7799edbdcae38a3b8ef0e837085cb59cef4737d4b2a3a8f30c0c42fc118fb26573030309c6302126785fbce313830301c629cd00057b86f0200d9862698');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4470906541866206105, 1, '\x78019b3e0108264f3a6f175fb0e0674fca93296719b78b372c9874dec8f5d33e47fd4f6ba79ce534050bb04ac4db566ad9dc030aa4873786cf653ae4729ee7b9cded8a338afb1818264c38c4c0c07068c1840900af8126df');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4470906541866206105, 2, '\x7801d5595b6fdc44146e22a5d794002f95a880cdd0aab7cd7a667c5fd107d42021d11684ca034128f2dab31b375e7bf1a56988fc1fd04a2b7e0e37f30014f103e09d477881573863afbdced6dedd848896cd43e499333367bef39d9bfdc5afa7d030b9d0b5fd20143afb210b46c9f2a9bf5756964e0d93d56cd8f41c2ff247c94acf67cc5d5a5e86a9f10ad61f84fba3e45426ff4226cf1e0f6cdf767bb0c23142e69f3ebdf4f3ea6f6ffef2f8c9fa97c3e4daa791e7c3b0d0f3bd6810087b9ebfcbfc40c0877f9d51f2e201728d3e436d94ee8be20b178a8dbe5d74236a8d92978a8d02667aae85e28d8d62a79f86c96bb94a0fbd4e20a4875da5181e8420044d47df2ded163ba4b30d98434d64b1aeeddaa1edb9a87d80766dd8b98d0273875991c360def4f90cc20db141e0ef260c859fc1c0db91ef0d98f0bee1db018c1961c8710c505b6ba28e61ee7addee363c91166ea28736ccfafc11b770dc443de632802f3d93c011911f783ec8aaba2e135114494b94b12e62b58982d067c6ee36dcc10fab25ec607b60440103bd433f624de41841b81dfa76afc76053d437dcc8703630a38adae912d0d507007d8b2f80c353e920324d167075272a80dede1ee8095b7454995045d4bb56d7249ac96149973137db65b248d2a8224962bc86568060b4d6268f802d70fd403044464847b74cd59209b130d849384003dfebf9461f8e9e9e87a377bc099f9e1f23f6bd9430c09d6830f0fcb0657afd01d8b8633b76b8dfca3007ed037043936d03c1ccdd20822b120a5697a902788329f70ce0a2db43edaee10460ccaee7f7813a65c680204c3a9c649c51f1da1af7f3f54aac831dc3b782c205ce4cb940360d5a557b0128e2b010f80f1c354273673b1ac08170877457d4a60b7319ee3787cba9c4849994536cdf8b80f407e0049ecfb66d20ac4e7555d5548588ba2a4932962570476f97818bea58d53515ab44511549944035c3ea73c7e3cb0ecdd1786d9dd3539e05593d43933f4f8aa0c7c0f759d3ecf5439865a1782ace3a05c9b2e9e7c7479f0ab4628bc892aa4b722d394b120b065aa32b13c9d279909cd0b93ed08a3c41e4815691a92e891d45b388a410ccf35365a0155ba22a89449163b2c9992cd65ba5e03136554dc35dbda37724d9e81a10697199c8d3f370f638d23e6f667c763e40080fb5a81aeda9587b76da0dfe83609bb255237a7de1509298b0f35f065b45ab0fb68a12933b9ca2ca4cd0ea599afc756224fd5f85db8c6ab772d41c0fb27d51d6f2a7e9625b1d25bd0370d9005226321d9bb921b8f080674daae99a0821ce76a1762bd778548254a9400e1d301f72252f009be891e144bc6037def9009b9bdea3bb746b60baf7f17b0f7b7bf736dfba8de2336797f366e0ab6182ab750c58df18ec40e29e56541f259b4756542144276545697cee5c51ff7f3d4ca41a2da054611664a82ac88c5172efe89aa8b2a841c22820a34452250d6054e3f3e70b95be1926cdc32a15c9b242150aa01cd17a9038a06ca4b80c4a95f5c4fbce47548fb6363d09acb787e21b370bebfd304c488d9275e6a3d0d41dd17ca0a90675192f0127a0c5b76e1558fd58aac532a21758f1a059673f6a1ed97e5c15156b728dfd9acd42a727c3e4951c1a3f824ea5dc52e251f2fb01e2ae95b5b5bcc41128a6ea06261b587f4094b6a4b565b2253cdd7de5bd255f5cb5049c36edf678dd5a25d092544da2740be4c6fd57b554da8971a9496b0af4c83a75d8398b1059680021a8b4a161e16e6f792eaf5dc60d64de56c6972ff3d4f76a2524e3ccc79b3768d34bb0e42931ed1736a880ab406a4958e77ace01868b1122a592bc1baec7a7909b890f819e403c3e3ed09607e99b81f48e0ddc6e843bacd18d5c93f7f50d9f8591ef828ef1a54b738123738123d5c011bc107004cbbaba007085dc6ce0e0e5847262c0915ae0d6d73970970f31ae880bdce1c00bff18d36d52a2560025166e58aacd67b32d25c62c37840a5c56443995ab472bafd38f8fd6b41bdebecd41295e76a591a900a5e4872f1f06661147145b545b804fa918a699cbce70c4b2dc2c84a846946cb7e305aa851d51d7e743c73d710e7455ae0877d5c97c574cc5746d6e0c2bcbcd844ea7a2727231acde15efdce1d05dcf5d91bf518d2619d13242a363044cb0dd0dcb8b3ae128797080c2fd014f27f91804f8f28be046be08c64d2f825a95979e9e63315ebf528c5b90a26d0b2ad28f91e13620a77c125fbcc8b5b852a30564b08ef758c8fe8d92770b0db291e9f38b51fe1ecdf1e08d1b7441f9f9243bdf6206246112afaef2836f4c1d5cb85d7e95d2fd3f2c4e7ffafee35895af3a020082c0f5b85aa7c71402770b1d8abb8e2d30d6a0185e0082568b1fbd9aad2c7d64b8768d8f5f1c8f1ffecaf0c615fe95215f937f66c856ac8d574c7f67b87ebda8c0beff3cfdfd030072d859');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4470906541866206105, 3, '\x78019b3e61d6b4f33ccf6d6e579c51dc7f8e552d860144181f5e70082e7c002eec892c7c102e1c852c7c082e1c872c7c182e9c822c7c12269cec882c7c0a2e8c62f669b87009b2ea3370e11a64e1b370e166a0f0041000005f1f7075');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4470906541866206105, 4, '\x7801ed5add6fdb54145fd742c7d6355bbbefb2adf356b66e69e2eb7bfd95757c6df08684802710aa1cfba6c99ac6c576d846f1ff30a9b27883bf039e78f00021c400095ee00d24fe0778e1dcc47612c74ee2944d55b5eea1f3cdb9d7e79e8fdf39e7977ef6f0e11f07ded9f1672a35cb768aba59379bd6c4d7b185839e3f6951636262e2c08e7fb82dba6e36e82408763d4e79fe946d9a8dc9492677a42d4737b79c07cf8160f05c7ee0509b3dcf069fdfdfaa59b5c6faf3b074e3a3a669690e2dd64d7dc32eb60496049e3d15f9de1f793aa3fc21cfbfb3cd554ddbe14a9c5eafd186c3e5b9ad9ac195044555709eb36b0d9d722524abaa8830c6a820108960898018b5366b8e0d1fbad3d3138f67fe5efdfdfe0f9740033e59639b6e6a5b55d3a271b5d517601349d954d5c0c829f7d50ec3c6abe1c675cb6c6ed9c57ba6b5412d3bfe92f21190bd12cada8ee6343bc6349b4ed9bc5f6cff9a01c16b298286e66865cda6c55a63c5309b65e72808bf1b0adf35cb9d33e121d245c314a1b26ae8b2212264f0c5b22c2241c26ac5a8e848d1fb4c4267e15c21f5dc8fe18235b36117e307e760db85d46decd6948988892236d8dab08b030fbf34686774fe4a28d51bb3c10b7a8316f1c740a3e1e71ef7fccfb7b986b609e1c8b5b260b17d1e44ac412bb546cd019370a56d6ea3d6800066a1bb5ea70eace5395d73f4ea5a738b2bf110d3ad7b4288bb796e9d362864576b2702b9a6659b564fbc6391574541826d8e45b58d35b8a405e9d2951181849bcbb1145f1d74f725e1cdf6db5704f82f1f0b5224cc8129321c80e207e0f9916c79c2f3bfdcd3b6cc739a01e0e25070a4cacbaa22f3329264401ec1cd1d3fb85b339ff4fc5a56dcc32a46488538e8e05e9e6b980e84e336d7061d08ba786273ae3b371781e337bbf4ee29cfaf8ea1b780e4ec6acfcf476a7fbbe39f0fa3da6a02ec8445284ce8d32345dd69cfff678f475d5d7b00458079d476a052adb14aa80aaa2c2bb284b02a1322f222d43ec7dca08035bda149004f0684ed894908db21e07cc6f37f8d9908ea482ac2e9556a34eb94019cc5b08fe317f122827fd761c9f90416de685ae6162dbead59351bd6344829e83da0682b79aeace91b66a5b2c64a780170f12e4b388b3df2057e646cc43c04d7406c0489001baf8751d45b1758a98c1505f52c84d410639df31e4d48fbd15a798e651957fa00c2307031c46157c5016739566d7d9d42a9e236b54653abaff05490e4720571ee8779aeaed9ceda0091dc1986a1e74277f42475cb1b0bc3cdbf00e6fff399f9e3e667c9001d02ab5c5d1e23b2420441e8ce406837827464789384280444a2cad26ecfdb7d3964f28097b82344409e33ef41e79354b1f25ccd5eabd23a5cc0b19ad4cd9d63c09521755f1c63aa209228115eec2e53eed9b35105faeec974d9e73d7f36987b02c3cece46eff43315ebfe5eee82e7bb6314eb719a8c3c57d5ec358b3a4dabc102afe53777eee4c1702adb6de371d1f33f1de32e63341ec957993f155d059a916ce3c5a2e7bf95597751c1a4a76b121091890283afec1e3b16c5c8a3219d1162f3f0f0d9e61240e9740c4af7d670032589eaa665b4608dd59727d7279d9e02b81952fa3930d8fb3183ed8b466968e9ee7304147abba9ebd4666d5c87a681166100c2b7fa03da68bbb3b3892882440876730bcc07476d7079c30808b0cb10c9bd2b57da0cd8e5cb2d662b106614d812881ee97a7e29e0c0969698e44cf0498b04bb0aa2e1428b05630bb95022a0c1aec15a3eec55daad635b22991712d4e5ac1bae672e59b8c08ba220f0bd44d8f272040ddfeff82845e734264c28df00c523722676530608695498a0e761e768549860ac80ec52a81b236d800a8b0cdac385154072394db28f0c2b82f47ba134a463d7a9aca98c98395d5614bea296d53211b58a5694444125b82c29062212e2e3c300e6793818a71f1c31567cec6404fb2ea6ef6357a74c464a9609c6db81c77303b7466f288462094e05cead77fac182004a8d7032f6fc2f22146c7bf0699062b88044a220357df08b245c8458cedf1a78fdc1ac182604ac91e584382d864571347b4a9effd5deb6672ac320492ec26ca8cb62a878d38a899c9919c3f08d001130ee01c204662c9ee4c08c1112a1e54fd914eff7b092991a6b298e9561d45882dea218e9fd7357abd29aa2231c0db93175b4d0533dffdfbd1e7abbe9fa24259d1d63b12bb121731856973cffb7b891f66edbd70241592530d5a6f06391440093b1effaa25862d5335622ca3721ae86d96b15da64795f1a6c084506dd590245a65544440c950ea0c83a22a8c4d074212c5cbdc9dd72c8ad113c700b3cf0d7330f84246564de24020b17b0286151006abac3530f67c964c8afd159b2e8250358b22e2dc319aaaf0ac45932b4ca002c4b02bfecf9b7b3f112a03b911486279defa0dc9b37a362f4cb136abf5fe9a3c9783e7ae98fd92a777fcbf16a669e6cec9623995c2272442eedba0d792d3351366e1b927c175189ee02ad49c6a9e3f5cc4c191430192b8a02c47614925d4c99204461f27858a3846e039c8e30f3dc06443d1447d4a740964523cde06ade1e8bfe37b26c58dba432a266581b70074c06df25057f3b11cc89fba26f4aa3cbba103ce68a44baacd52e0c80fa44ba0cd058261849a28b6e4d1d78083fff01b7ab38d9');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
