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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 5601333747555326101, 377, 234, 1798868206504, 740, '1798868205928271/base/16384/', '7726080105572007178/00000001/16384', 927072911674066219, 927072911414532418, 2, 20057, 0, 3128078224335386204, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, 1757482337007154729, 21509, 4141, 1798868210802, 1098, '1798868205928271/base/16384/', '7726080105572007178/00000001/16384', 927072913032154833, 0, 0, 0, 120, 4432197760894820458, 5, 14747);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 6279586583009220793, 78, 13, 1798868206283, '\x970093000100cf0cdd9fe6adc01942009196a177cf3da9375285b1439c0101ce018035eb9291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -6415161856340963978, 97, 57, 1798868206327, '\x970193000100000090cf0cdd9fe6bd38452b00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -3847916072900431786, 178, 112, 1798868206382, '\x970093000100d3a6f8c447d8294d76ce148f51439196a177cf2763851edb66d4a80101ce018036509291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -2523928066740122874, 219, 121, 1798868206391, '\x970093000100d3ca9974b80540f056ce28cac46e9196a177cf2763851edb66d4a80303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -4699318918810753133, 336, 212, 1798868206482, '\x970093000100d3dcf934cbaf510b06ce28cac46e9196a177cf2e92803040ee0e810101ce018036b4929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 5601333747555326101, 377, 234, 1798868206504, '\x970093000100d3bec8aa5766032793ce9e2c857e9196a177cf2e92803040ee0e810303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 374823564886152990, 71, 12, 1798868206673, '\x970093000100cf0cdd9fe70e2b0ed1009196a177cf2fd8ba6e9adf39090101ce018037749291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 2051433471907653526, 146, 31, 1798868206692, '\x970093000100cf0533a40bde7c171ececba453189196a177cf2fd8ba6e9adf39090303ce01803784919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, 5904736437585391376, 218, 42, 1798868206703, '\x970093000100cf1c7827dfad66e796ce4cf0febf9196a177cf2fd8ba6e9adf39090404ce01803793919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -4495486791874673413, 279, 51, 1798868206712, '\x970093000100cf51f1d6815e952f10cef65a1d149196a177cf2fd8ba6e9adf39090505ce01803799919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 2442385788298487712, 407, 59, 1798868206720, '\x970093000100d3c19cd294b5d984fbcebc3a74ed9196a177cf2fd8ba6e9adf39090606ce018037a091950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -6806819035378251554, 488, 69, 1798868206730, '\x970093000100cf21e518ef23fe67a0ce02bdc2489196a177cf2fd8ba6e9adf39090707ce018037ad919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -22848538358165586, 538, 90, 1798868206751, '\x970093000100d3a1895226c1e988deceba042f529196a177cf2fd8ba6e9adf39090808ce018037c391940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 9015245373018865385, 695, 112, 1798868206773, '\x970093000100d3ffaed3601b864faeceba042f529196a177cf2fd8ba6e9adf39090909ce018037d8919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383230362e373732303138342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -7905807633590438746, 971, 116, 1798868206777, '\x970093000100cf7d1c95e6e5c5fee9ce227abfea9196a177cf2fd8ba6e9adf39090a0ace018037dc91950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdd9fe70e2b0ed3c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383230362e373732303138342c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdd9fe70e2b0ed300c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 7493641304667578899, 1133, 123, 1798868206784, '\x970093000100d39248edd8114534a6ce4e5d92119196a177cf2fd8ba6e9adf39090b0bce018037e3919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383230362e373833313135392c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 1514587309902029226, 1322, 130, 1798868206791, '\x970093000100cf67fec31046e7e213cec8470d139196a177cf2fd8ba6e9adf39090c0cce018037ea91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 1035642546233200451, 1505, 138, 1798868206799, '\x970093000100cf1504e5223c0661aacec7bf35f79196a177cf2fd8ba6e9adf39090d0dce018037f291950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, -8533577027096154951, 1701, 153, 1798868206814, '\x970093000100cf0e5f5768a282cf43ce6cb61f759196a177cf2fd8ba6e9adf39090e0ece0180380091950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -6778985749783873231, 1844, 243, 1798868206904, '\x970093000100d38992a4e81c7fecb9ce4787df9e9196a177cf24b1ea4e81de112c0101ce018038579291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f613261343332343834313061393132612fc40e22636c69656e743a31393534362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 8943976359011835092, 2567, 252, 1798868206913, '\x970093000100d3a1ec34608eb27931cef5ea280a9196a177cf24b1ea4e81de112c0303ce0180386391950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230362e393131393232322c2273747265616b5f7374617274223a313739383836383230362e393131393232327d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -9007130498736993208, 3017, 353, 1798868207014, '\x970093000100cf7c1f631c7e645cd4ce0c04887e9196a177cf2fd8ba6e9adf39090f0fce018038c991950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230362e393131393232322c2273747265616b5f7374617274223a313739383836383230362e393131393232322c2272756e73223a5b7b227363686564756c6564223a313739383836383230372e302c2274726967676572223a226d616e75616c2d6235383665383631227d5d2c226c6173745f74726967676572223a226d616e75616c2d6235383665383631227d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 8979894518814140877, 3171, 364, 1798868207025, '\x970093000100d383003e888131cc48ce272dffae9196a177cf24b1ea4e81de112c0404ce018038d4919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383230372e303234353739332c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -895018759297929992, 3792, 379, 1798868207040, '\x970093000100cf7c9efe7cc264e9cdcedd56e1a59196a177cf24b1ea4e81de112c0505ce018038de91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e17b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230362e393131393232322c2273747265616b5f7374617274223a313739383836383230362e393131393232322c2272756e73223a5b7b227363686564756c6564223a313739383836383230372e302c2274726967676572223a226d616e75616c2d6235383665383631222c2273746172746564223a313739383836383230372e3033343438382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353334343634313633303232342c22776f726b6572223a22636c69656e743a3139353436222c2273746172746564223a313739383836383230372e3033343438387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6235383665383631222c226f776e6572223a2261326134333234383431306139313261222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 6594715467444091571, 4558, 399, 1798868207060, '\x970093000100d3f394412e30bc6cf8ce4023fcf39196a177cf24b1ea4e81de112c0606ce018038f491950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30325430353a33363a34375a2f6d616e75616c2d6235383665383631222c227363686564756c6564223a22323032372d30312d30325430353a33363a34375a222c2273746172746564223a22323032372d30312d30325430353a33363a34372e3033343438385a222c22656e646564223a22323032372d30312d30325430353a33363a34372e3035313838335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139353436222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230362e393131393232322c2273747265616b5f7374617274223a313739383836383230362e393131393232322c226c6173745f74726967676572223a226d616e75616c2d6235383665383631222c227265636f72646564223a312c226c6173745f73756363657373223a313739383836383230372e302c226f776e6572223a2261326134333234383431306139313261222c226c6173745f656e646564223a313739383836383230372e303531383832357d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, -9015453565377000864, 4613, 412, 1798868207073, '\x970093000100cf5b8522c6ffc77ab3ceaa4b09ed9196a177cf24b1ea4e81de112c0707ce01803904919327cf0cdd9fe70e2b0ed7c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 8748225460314811489, 4668, 503, 1798868207164, '\x970093000100d382e2acbf8aacca60ced9cd1ff49196a177cf24b1ea4e81de112c0808ce0180395b919327cf0cdd9fe70e2b0ed6c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 8063407931267899907, 4709, 517, 1798868207178, '\x970093000100cf7967f0b4c117ac61cee256926a9196a177cf24b1ea4e81de112c0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 5964147135449053146, 5212, 533, 1798868207194, '\x970093000100cf6fe6facaae4a6203cee256926a9196a177cf2fd8ba6e9adf39091010ce0180397c91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230362e393131393232322c2273747265616b5f7374617274223a313739383836383230362e393131393232322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6235383665383631222c227265636f72646564223a312c226c6173745f73756363657373223a313739383836383230372e302c226f776e6572223a2261326134333234383431306139313261222c226c6173745f656e646564223a313739383836383230372e303531383832357d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 748250951693874388, 5270, 544, 1798868207205, '\x970093000100cf52c4e838649ab7dace25cd5ca39196a177cf2fd8ba6e9adf39091111ce01803989919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 4005999835733825489, 5328, 546, 1798868207207, '\x970093000100cf0a625246b28fb4d4ce25cd5ca39196a177cf2fd8ba6e9adf39091212ce0180398b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 7561375229527380340, 5386, 560, 1798868207221, '\x970093000100cf37982ba03b3017d1ce25cd5ca39196a177cf2fd8ba6e9adf39091313ce01803998919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 7349218439400481007, 5444, 570, 1798868207231, '\x970093000100cf68ef66b5996ad174ce25cd5ca39196a177cf2fd8ba6e9adf39091414ce018039a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -1424042904932657638, 5502, 575, 1798868207236, '\x970093000100cf65fdab3b993760efce25cd5ca39196a177cf2fd8ba6e9adf39091515ce018039a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 942751877937694835, 5560, 582, 1798868207243, '\x970093000100d3ec3cc885da92d61ace25cd5ca39196a177cf2fd8ba6e9adf39091616ce018039ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 1170865500762267834, 5618, 592, 1798868207253, '\x970093000100cf0d1553d68bcf0873ce25cd5ca39196a177cf2fd8ba6e9adf39091717ce018039b8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 5500323866656029414, 5676, 603, 1798868207264, '\x970093000100cf103fbff82cb1e0bace25cd5ca39196a177cf2fd8ba6e9adf39091818ce018039c1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 1092835788873391624, 5734, 611, 1798868207272, '\x970093000100cf4c55136a2da2bae6ce25cd5ca39196a177cf2fd8ba6e9adf39091919ce018039c9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -5943532595245721866, 5792, 631, 1798868207292, '\x970093000100cf0f2a885c21a1de08ce25cd5ca39196a177cf2fd8ba6e9adf39091a1ace018039d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 2206819828881083553, 5850, 649, 1798868207310, '\x970093000100d3ad845498456c56f6ce25cd5ca39196a177cf2fd8ba6e9adf39091b1bce018039f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 2481028006905007602, 5908, 660, 1798868207321, '\x970093000100cf1ea032f12fbecca1ce25cd5ca39196a177cf2fd8ba6e9adf39091c1cce018039fd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -2142069852278691943, 5966, 668, 1798868207329, '\x970093000100cf226e61d3c55e4df2ce25cd5ca39196a177cf2fd8ba6e9adf39091d1dce01803a04919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 3173150583809878277, 6024, 672, 1798868207333, '\x970093000100d3e245d6d18adae799ce25cd5ca39196a177cf2fd8ba6e9adf39091e1ece01803a08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 6866896513501225681, 6082, 676, 1798868207337, '\x970093000100cf2c094ba4d6cfa905ce25cd5ca39196a177cf2fd8ba6e9adf39091f1fce01803a0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, -4609266944075946055, 6140, 680, 1798868207341, '\x970093000100cf5f4c1dff249be2d1ce25cd5ca39196a177cf2fd8ba6e9adf39092020ce01803a10919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -8417681017024139084, 6198, 684, 1798868207345, '\x970093000100d3c0089822a36727b9ce25cd5ca39196a177cf2fd8ba6e9adf39092121ce01803a14919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 7469521034056764650, 6256, 688, 1798868207349, '\x970093000100d38b2e63b6bbba30b4ce25cd5ca39196a177cf2fd8ba6e9adf39092222ce01803a18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 6896713414058903865, 6314, 692, 1798868207353, '\x970093000100cf67a911ce25430ceace25cd5ca39196a177cf2fd8ba6e9adf39092323ce01803a1c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 8510990142388722772, 6372, 696, 1798868207357, '\x970093000100cf5fb60c4f4aa70939ce25cd5ca39196a177cf2fd8ba6e9adf39092424ce01803a20919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 4650902685165551167, 6430, 700, 1798868207361, '\x970093000100cf761d1c70fbee5c54ce25cd5ca39196a177cf2fd8ba6e9adf39092525ce01803a24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 6545798798222918610, 6488, 704, 1798868207365, '\x970093000100cf408b5359c233fe3fce25cd5ca39196a177cf2fd8ba6e9adf39092626ce01803a28919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 5338716294964409769, 6546, 708, 1798868207369, '\x970093000100cf5ad759536b4183d2ce25cd5ca39196a177cf2fd8ba6e9adf39092727ce01803a2c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 3126755069459067361, 6604, 712, 1798868207373, '\x970093000100cf4a16ee2f3df175a9ce25cd5ca39196a177cf2fd8ba6e9adf39092828ce01803a30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -1433845659490086593, 6662, 716, 1798868207377, '\x970093000100cf2b64772b5ec271e1ce25cd5ca39196a177cf2fd8ba6e9adf39092929ce01803a34919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -8780641128470988883, 6720, 720, 1798868207381, '\x970093000100d3ec19f4f8335b913fce25cd5ca39196a177cf2fd8ba6e9adf39092a2ace01803a38919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 4127933772879935096, 6778, 724, 1798868207385, '\x970093000100d38624e56a5d4d37adce25cd5ca39196a177cf2fd8ba6e9adf39092b2bce01803a3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -1578157436935153607, 6836, 728, 1798868207389, '\x970093000100cf39495de54cd8b678ce25cd5ca39196a177cf2fd8ba6e9adf39092c2cce01803a40919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 312775945415737393, 6894, 732, 1798868207393, '\x970093000100d3ea19422c2bd6d839ce25cd5ca39196a177cf2fd8ba6e9adf39092d2dce01803a44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -1159496368850743800, 6952, 736, 1798868207397, '\x970093000100cf04573410b0cac031ce25cd5ca39196a177cf2fd8ba6e9adf39092e2ece01803a48919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 1211394859084243807, 7010, 744, 1798868207405, '\x970093000100d3efe8a432204bce08ce25cd5ca39196a177cf2fd8ba6e9adf39092f2fce01803a50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 2406932495406345136, 7068, 748, 1798868207409, '\x970093000100cf10cfbd34c273635fce25cd5ca39196a177cf2fd8ba6e9adf39093030ce01803a54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 723738002710213044, 7126, 752, 1798868207413, '\x970093000100cf2167245a230a2bb0ce25cd5ca39196a177cf2fd8ba6e9adf39093131ce01803a58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -2617755911073607824, 7184, 756, 1798868207417, '\x970093000100cf0a0b3be101fe31b4ce25cd5ca39196a177cf2fd8ba6e9adf39093232ce01803a5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -3761519459516693130, 7242, 760, 1798868207421, '\x970093000100d3dbabdcde4bc74f70ce25cd5ca39196a177cf2fd8ba6e9adf39093333ce01803a60919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -5661960533873467584, 7300, 764, 1798868207425, '\x970093000100d3cbcc65fb1fc9c576ce25cd5ca39196a177cf2fd8ba6e9adf39093434ce01803a64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -8947388018553282071, 7358, 768, 1798868207429, '\x970093000100d3b16cace48e30df40ce25cd5ca39196a177cf2fd8ba6e9adf39093535ce01803a68919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 9128679854630524293, 7416, 772, 1798868207433, '\x970093000100d383d47e009e8ba1e9ce25cd5ca39196a177cf2fd8ba6e9adf39093636ce01803a6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -7851892301040310381, 7474, 776, 1798868207437, '\x970093000100cf7eaf95f643845585ce25cd5ca39196a177cf2fd8ba6e9adf39093737ce01803a70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -6987118303691282892, 7532, 780, 1798868207441, '\x970093000100d39308798da5de2793ce25cd5ca39196a177cf2fd8ba6e9adf39093838ce01803a75919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 1127637096191937919, 7590, 787, 1798868207448, '\x970093000100d39f08c4ec10d9e634ce25cd5ca39196a177cf2fd8ba6e9adf39093939ce01803a7a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 7447175318164012616, 7648, 800, 1798868207461, '\x970093000100cf0fa62bf6ea12cd7fce25cd5ca39196a177cf2fd8ba6e9adf39093a3ace01803a89919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -5965161048139753337, 7706, 804, 1798868207465, '\x970093000100cf6759ae7ebb38fe48ce25cd5ca39196a177cf2fd8ba6e9adf39093b3bce01803a8c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -3626776449936977656, 7764, 808, 1798868207469, '\x970093000100d3ad377da1a9a21887ce25cd5ca39196a177cf2fd8ba6e9adf39093c3cce01803a90919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -6761508050460908765, 7822, 812, 1798868207473, '\x970093000100d3cdab1a08c5c11108ce25cd5ca39196a177cf2fd8ba6e9adf39093d3dce01803a94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 2764588972921855723, 7880, 816, 1798868207477, '\x970093000100d3a22a4c408a556323ce25cd5ca39196a177cf2fd8ba6e9adf39093e3ece01803a98919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 5086987101011609147, 7938, 820, 1798868207481, '\x970093000100cf265dcb0600f81eebce25cd5ca39196a177cf2fd8ba6e9adf39093f3fce01803a9c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 1723694809743075167, 7996, 824, 1798868207485, '\x970093000100cf46989bd0fcca863bce25cd5ca39196a177cf2fd8ba6e9adf39094040ce01803aa0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -1877718273213250553, 8054, 828, 1798868207489, '\x970093000100cf17ebcb4c03eba75fce25cd5ca39196a177cf2fd8ba6e9adf39094141ce01803aa4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -4032041361888013599, 8112, 832, 1798868207493, '\x970093000100d3e5f1012dd8dd4407ce25cd5ca39196a177cf2fd8ba6e9adf39094242ce01803aa8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 9128722749044991307, 8186, 1843, 1798868208504, '\x970093000100d3c80b4fbe78fb92e1ce25cd5ca39196a177cf2fd8ba6e9adf39094343ce01803e9a919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -4643329148674120184, 8262, 1852, 1798868208513, '\x970093000100cf7eafbcf965daa54bce7a0303849196a177cf2fd8ba6e9adf39094444ce01803ea3919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 7965964814795900161, 8335, 1858, 1798868208519, '\x970093000100d3bf8f94bd9e0fe608ce566ea3349196a177cf2fd8ba6e9adf39094545ce01803eaa919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -1764163292272209604, 8397, 1864, 1798868208525, '\x970093000100cf6e8ccacb272b8501ce2c44470d9196a177cf2fd8ba6e9adf39094646ce01803eaf919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -2879031362096912677, 8528, 1871, 1798868208532, '\x970093000100d3e7846ed52654d13ccee55863e39196a177cf2fd8ba6e9adf39094747ce01803eb391950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -5931902687837579240, 8610, 1879, 1798868208540, '\x970093000100d3d80ba03add0126dbce64df0f179196a177cf2fd8ba6e9adf39094848ce01803ebd919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -5891330234532939946, 8660, 1889, 1798868208550, '\x970093000100d3adada5ef19419818ce9a10e4a09196a177cf2fd8ba6e9adf39094949ce01803ec291940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 7089768131256772683, 14283, 2465, 1798868209126, '\x970093000100cf73919b096c23fd7cceab937a989196a177cf2fd8ba6e9adf39096161ce01804108919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 4866713741800585352, 8818, 1909, 1798868208570, '\x970093000100d3ae3dca5d84253756ce9a10e4a09196a177cf2fd8ba6e9adf39094a4ace01803edd919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383230382e353639333032332c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -3451352801989303808, 9096, 1917, 1798868208578, '\x970093000100cf438a0a5cfb893888cec00d76049196a177cf2fd8ba6e9adf39094b4bce01803ee591950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdd9fe70e2b0ed9c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4677b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383230382e353639333032332c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdd9fe70e2b0ed900c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 5268710541007618653, 9259, 1924, 1798868208585, '\x970093000100d3d01a54e9a2e0e200cecc3f7d479196a177cf2fd8ba6e9adf39094c4cce01803eea919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383230382e353832393732382c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 4412836777572046507, 9449, 1933, 1798868208594, '\x970093000100cf491e38527d1d825dce255f06999196a177cf2fd8ba6e9adf39094d4dce01803ef291950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 8921529401306238498, 9634, 1957, 1798868208618, '\x970093000100cf3d3d8bab42f616abce215b618a9196a177cf2fd8ba6e9adf39094e4ece01803f0c91950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 8621819405820182432, 9832, 1976, 1798868208637, '\x970093000100cf7bcfa3b8e20fce22cef8b7aa1e9196a177cf2fd8ba6e9adf39094f4fce01803f1f91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -8151604007402142947, 9976, 2017, 1798868208678, '\x970093000100cf77a6db11b97b3fa0ce15740b929196a177cf144eebf0bb19e7c10101ce01803f489291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f636536373966343733363935306134632fc40e22636c69656e743a31393534362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -3226375634800096819, 10703, 2035, 1798868208696, '\x970093000100d38edfaf582525031dce542a35d29196a177cf144eebf0bb19e7c10303ce01803f5b91950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230382e3639353436312c2273747265616b5f7374617274223a313739383836383230382e3639353436317d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 4645119939822035198, 11154, 2155, 1798868208816, '\x970093000100d3d3399c7447c3c9cdce791e63639196a177cf2fd8ba6e9adf39095050ce01803fd091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501357b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230382e3639353436312c2273747265616b5f7374617274223a313739383836383230382e3639353436312c2272756e73223a5b7b227363686564756c6564223a313739383836383230382e302c2274726967676572223a226d616e75616c2d3366353036646130227d5d2c226c6173745f74726967676572223a226d616e75616c2d3366353036646130227d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 5647649050466296484, 11309, 2164, 1798868208825, '\x970093000100cf4076c7f9702d20fecedf1c8c219196a177cf144eebf0bb19e7c10404ce01803fd8919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383230382e383230383334392c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 3437660832247823071, 11931, 2180, 1798868208841, '\x970093000100cf4e607ae38d1da2a4ce695d50039196a177cf144eebf0bb19e7c10505ce01803fec91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e07b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230382e3639353436312c2273747265616b5f7374617274223a313739383836383230382e3639353436312c2272756e73223a5b7b227363686564756c6564223a313739383836383230382e302c2274726967676572223a226d616e75616c2d3366353036646130222c2273746172746564223a313739383836383230382e3834303037362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353334343634313633303234352c22776f726b6572223a22636c69656e743a3139353436222c2273746172746564223a313739383836383230382e3834303037367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3366353036646130222c226f776e6572223a2263653637396634373336393530613463222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -7747539875013573767, 12700, 2193, 1798868208854, '\x970093000100cf2fb506503c67badfce02e9260d9196a177cf144eebf0bb19e7c10606ce01803ff991950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30325430353a33363a34385a2f6d616e75616c2d3366353036646130222c227363686564756c6564223a22323032372d30312d30325430353a33363a34385a222c2273746172746564223a22323032372d30312d30325430353a33363a34382e3834303037365a222c22656e646564223a22323032372d30312d30325430353a33363a34382e3835313131325a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139353436222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501597b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230382e3639353436312c2273747265616b5f7374617274223a313739383836383230382e3639353436312c226c6173745f74726967676572223a226d616e75616c2d3366353036646130222c227265636f72646564223a312c226c6173745f73756363657373223a313739383836383230382e302c226f776e6572223a2263653637396634373336393530613463222c226c6173745f656e646564223a313739383836383230382e383531313132317d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -3363121033238835745, 12755, 2197, 1798868208858, '\x970093000100d3947b35882aa44379cecaf42a2f9196a177cf144eebf0bb19e7c10707ce01803ffd919327cf0cdd9fe70e2b0eddc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -8644467398978844607, 12810, 2299, 1798868208960, '\x970093000100d3d153cb3d25278ddfceb519c28e9196a177cf144eebf0bb19e7c10808ce01804061919327cf0cdd9fe70e2b0edcc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -8584605015099071914, 12851, 2304, 1798868208965, '\x970093000100d38808aeb3736bc841ce8174827a9196a177cf144eebf0bb19e7c10909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 915099488162325190, 13355, 2317, 1798868208978, '\x970093000100d388dd5b38d1fba256ce8174827a9196a177cf2fd8ba6e9adf39095151ce0180407491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383230382e3639353436312c2273747265616b5f7374617274223a313739383836383230382e3639353436312c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3366353036646130222c227265636f72646564223a312c226c6173745f73756363657373223a313739383836383230382e302c226f776e6572223a2263653637396634373336393530613463222c226c6173745f656e646564223a313739383836383230382e383531313132317d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 2437293214997753378, 13413, 2332, 1798868208993, '\x970093000100cf0cb31622d60ea2c6ceab937a989196a177cf2fd8ba6e9adf39095252ce0180407a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -1815967694047787131, 13471, 2347, 1798868209008, '\x970093000100cf21d3014405692e22ceab937a989196a177cf2fd8ba6e9adf39095353ce01804089919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -4196342247753945670, 13529, 2355, 1798868209016, '\x970093000100d3e6cc6300f0b24785ceab937a989196a177cf2fd8ba6e9adf39095454ce0180409a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 4185384254140940674, 13587, 2357, 1798868209018, '\x970093000100d3c5c398f576a96dbaceab937a989196a177cf2fd8ba6e9adf39095555ce0180409d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -1832196001552621096, 13645, 2364, 1798868209025, '\x970093000100cf3a1578cdd4958182ceab937a989196a177cf2fd8ba6e9adf39095656ce018040a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -2665046073951676675, 13703, 2371, 1798868209032, '\x970093000100d3e692bb71a890a1d8ceab937a989196a177cf2fd8ba6e9adf39095757ce018040a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -2748145393702054771, 13761, 2377, 1798868209038, '\x970093000100d3db03dab73c0f96fdceab937a989196a177cf2fd8ba6e9adf39095858ce018040b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 5662907951491684418, 13819, 2386, 1798868209047, '\x970093000100d3d9dca0532143548dceab937a989196a177cf2fd8ba6e9adf39095959ce018040b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 5696038022767150485, 13877, 2396, 1798868209057, '\x970093000100cf4e96b0c74c659842ceab937a989196a177cf2fd8ba6e9adf39095a5ace018040c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -5804013466795514981, 13935, 2405, 1798868209066, '\x970093000100cf4f0c64671e278595ceab937a989196a177cf2fd8ba6e9adf39095b5bce018040cc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 6085198028122541156, 13993, 2411, 1798868209072, '\x970093000100d3af740080c011e39bceab937a989196a177cf2fd8ba6e9adf39095c5cce018040d3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -4150313677345321869, 14051, 2419, 1798868209080, '\x970093000100cf5472f75da626cc64ceab937a989196a177cf2fd8ba6e9adf39095d5dce018040da919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -2992113955130728235, 14109, 2431, 1798868209092, '\x970093000100d3c6671fb323630c73ceab937a989196a177cf2fd8ba6e9adf39095e5ece018040e5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -9166320337350923576, 14167, 2452, 1798868209113, '\x970093000100d3d679e035f0f1a0d5ceab937a989196a177cf2fd8ba6e9adf39095f5fce018040fb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 8327607650756066684, 14225, 2458, 1798868209119, '\x970093000100d380cab037eac26ac8ceab937a989196a177cf2fd8ba6e9adf39096060ce01804101919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -5432624185634692453, 14341, 2468, 1798868209129, '\x970093000100cf6263ea8d5b71e84bceab937a989196a177cf2fd8ba6e9adf39096262ce0180410b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -6309688149219424665, 14399, 2471, 1798868209132, '\x970093000100d3b49b7116210c629bceab937a989196a177cf2fd8ba6e9adf39096363ce0180410e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -2205388807474917353, 14457, 2475, 1798868209136, '\x970093000100d3a86f7c0ef648c667ceab937a989196a177cf2fd8ba6e9adf39096464ce01804110919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -7152813763653302537, 14515, 2485, 1798868209146, '\x970093000100d3e164e29072d5d017ceab937a989196a177cf2fd8ba6e9adf39096565ce0180411c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -1041089318228369410, 14573, 2488, 1798868209149, '\x970093000100d39cbc19c778eb86f7ceab937a989196a177cf2fd8ba6e9adf39096666ce01804120919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -3996376996276559946, 14631, 2491, 1798868209152, '\x970093000100d3f18d4ec7ef8b5ffeceab937a989196a177cf2fd8ba6e9adf39096767ce01804123919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -8605308205348519804, 14689, 2500, 1798868209161, '\x970093000100d3c88a044bac649fb6ceab937a989196a177cf2fd8ba6e9adf39096868ce0180412c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 1070596677503544527, 14747, 2508, 1798868209169, '\x970093000100d38893cdc7b5728084ceab937a989196a177cf2fd8ba6e9adf39096969ce01804133919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -3155639931072794381, 14805, 2516, 1798868209177, '\x970093000100cf0edb8601844feccfceab937a989196a177cf2fd8ba6e9adf39096a6ace01804139919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 788069335400494047, 14863, 2518, 1798868209179, '\x970093000100d3d434ea33b55e30f3ceab937a989196a177cf2fd8ba6e9adf39096b6bce0180413e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -158208836977507239, 14921, 2522, 1798868209183, '\x970093000100cf0aefc8e29aecb3dfceab937a989196a177cf2fd8ba6e9adf39096c6cce01804141919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -4439045902765702136, 14979, 2527, 1798868209188, '\x970093000100d3fdcdede6a7a0c459ceab937a989196a177cf2fd8ba6e9adf39096d6dce01804147919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 7039617551447769625, 15037, 2532, 1798868209193, '\x970093000100d3c26557453fff4408ceab937a989196a177cf2fd8ba6e9adf39096e6ece0180414b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 4497881061715142612, 15095, 2536, 1798868209197, '\x970093000100cf61b1bedd94a64219ceab937a989196a177cf2fd8ba6e9adf39096f6fce01804150919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -3945155795933846550, 15153, 2540, 1798868209201, '\x970093000100cf3e6baefead7ce7d4ceab937a989196a177cf2fd8ba6e9adf39097070ce01804153919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -8822483258867690343, 15211, 2549, 1798868209210, '\x970093000100d3c93ffdb4b7ca23eaceab937a989196a177cf2fd8ba6e9adf39097171ce0180415d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -1741158915921193020, 15269, 2555, 1798868209216, '\x970093000100d385903e38365c5499ceab937a989196a177cf2fd8ba6e9adf39097272ce01804160919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 4448253234989187240, 15327, 2560, 1798868209221, '\x970093000100d3e7d62930e70357c4ceab937a989196a177cf2fd8ba6e9adf39097373ce01804168919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -1194415896804958150, 15385, 2576, 1798868209237, '\x970093000100cf3dbb5ebfd68340a8ceab937a989196a177cf2fd8ba6e9adf39097474ce01804171919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 3218986411907588275, 15443, 2584, 1798868209245, '\x970093000100d3ef6c9511f4dc603aceab937a989196a177cf2fd8ba6e9adf39097575ce0180417b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -8317131537040334607, 15501, 2592, 1798868209253, '\x970093000100cf2cac2316328fa0b3ceab937a989196a177cf2fd8ba6e9adf39097676ce01804188919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 2889517431481667169, 15559, 2600, 1798868209261, '\x970093000100d38c939ceee08320f1ceab937a989196a177cf2fd8ba6e9adf39097777ce0180418f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -1610660119727017079, 15617, 2611, 1798868209272, '\x970093000100cf2819a0cb6bc38e61ceab937a989196a177cf2fd8ba6e9adf39097878ce0180419b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 4180354852792400604, 15675, 2617, 1798868209278, '\x970093000100d3e9a5c9279dc87389ceab937a989196a177cf2fd8ba6e9adf39097979ce0180419e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -6688242591916738281, 15733, 2634, 1798868209295, '\x970093000100cf3a039a9713c57adcceab937a989196a177cf2fd8ba6e9adf39097a7ace018041af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 4942178470057113543, 15791, 2642, 1798868209303, '\x970093000100d3a32e96cc692a3917ceab937a989196a177cf2fd8ba6e9adf39097b7bce018041b9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 2980260079239722204, 15849, 2657, 1798868209318, '\x970093000100cf449625223c5677c7ceab937a989196a177cf2fd8ba6e9adf39097c7cce018041c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 3020387131973493083, 15907, 2663, 1798868209324, '\x970093000100cf295c02c0815c74dcceab937a989196a177cf2fd8ba6e9adf39097d7dce018041cd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -9202550138176796493, 15965, 2671, 1798868209332, '\x970093000100cf29ea92180570e15bceab937a989196a177cf2fd8ba6e9adf39097e7ece018041d6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 8773865223978755560, 16023, 2679, 1798868209340, '\x970093000100d38049f968124008b3ceab937a989196a177cf2fd8ba6e9adf39097f7fce018041db919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -4227243829097212588, 16083, 2682, 1798868209343, '\x970093000100cf79c307ef6e6825e8ceab937a989196a177cf2fd8ba6e9adf3909cc80cc80ce018041e1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -1381908143856901548, 16143, 2691, 1798868209352, '\x970093000100d3c555d02263b2d554ceab937a989196a177cf2fd8ba6e9adf3909cc81cc81ce018041e5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -1498372983550152773, 16203, 2705, 1798868209366, '\x970093000100d3ecd279dd6530a254ceab937a989196a177cf2fd8ba6e9adf3909cc82cc82ce018041f7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -1438695499680310708, 16263, 2711, 1798868209372, '\x970093000100d3eb34b5b5ce736fbbceab937a989196a177cf2fd8ba6e9adf3909cc83cc83ce018041fd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -9098470292641444433, 16338, 3729, 1798868210390, '\x970093000100d3ec08ba10c99a1a4cceab937a989196a177cf2fd8ba6e9adf3909cc84cc84ce018045f9919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -7456566832641013402, 16415, 3733, 1798868210394, '\x970093000100d381bbbd797fa98dafce862c90099196a177cf2fd8ba6e9adf3909cc85cc85ce018045fd919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -3721162078931076874, 16489, 3740, 1798868210401, '\x970093000100d39884f3f8e8790966cea1daab7d9196a177cf2fd8ba6e9adf3909cc86cc86ce01804604919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 1866593540611897019, 16552, 3744, 1798868210405, '\x970093000100d3cc5bc6ce05a8b8f6ce4e05f9f09196a177cf2fd8ba6e9adf3909cc87cc87ce01804606919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 7727270343725968173, 16682, 3748, 1798868210409, '\x970093000100cf19e778ef8035f6bbceca2588689196a177cf2fd8ba6e9adf3909cc88cc88ce0180460c91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 8251212123197716637, 16765, 3757, 1798868210418, '\x970093000100cf6b3cc76fd1326b2dce239e49399196a177cf2fd8ba6e9adf3909cc89cc89ce01804615919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -4843581233967280524, 16817, 3759, 1798868210420, '\x970093000100cf728231b59198b89dce428f10ee9196a177cf2fd8ba6e9adf3909cc8acc8ace0180461791940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 6396758533664407458, 16976, 3770, 1798868210431, '\x970093000100d3bcc82487b4a1ce74ce428f10ee9196a177cf2fd8ba6e9adf3909cc8bcc8bce01804622919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383231302e343330323034362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -306815765755921392, 17254, 3780, 1798868210441, '\x970093000100cf58c5d9feb103ffa2ce2aa55d599196a177cf2fd8ba6e9adf3909cc8ccc8cce0180462b91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdd9fe70e2b0edfc0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4677b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383231302e343330323034362c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdd9fe70e2b0edf00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 3677342681747513394, 17418, 3785, 1798868210446, '\x970093000100d3fbbdf8afc6a0fc10ceb7b324159196a177cf2fd8ba6e9adf3909cc8dcc8dce01804631919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383231302e343435343835382c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 7052869543092381187, 17609, 3792, 1798868210453, '\x970093000100cf33088baf86f16032cec5895b6e9196a177cf2fd8ba6e9adf3909cc8ecc8ece0180463891950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 7529859023457157101, 17794, 3810, 1798868210471, '\x970093000100cf61e0d37b53316603cef2edcfc79196a177cf2fd8ba6e9adf3909cc8fcc8fce0180464891950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 1608738059791339035, 17992, 3824, 1798868210485, '\x970093000100cf687f6ee30deeffedce46eea1e59196a177cf2fd8ba6e9adf3909cc90cc90ce0180465891950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 787130812461365783, 18135, 3861, 1798868210522, '\x970093000100cf165362bdee838e1bce88f03fd89196a177cf09d4785c734c67eb0101ce0180467c9291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f643530376336356139376466346337392fc40e22636c69656e743a31393534362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 1960173779071594192, 18858, 3876, 1798868210537, '\x970093000100cf0aec734db4863a17ceb9e84fed9196a177cf09d4785c734c67eb0303ce0180468b91950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383231302e353335393038372c2273747265616b5f7374617274223a313739383836383231302e353335393038377d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 237378058708508039, 19310, 3990, 1798868210651, '\x970093000100cf1b33efaaa798eed0ced1490f039196a177cf2fd8ba6e9adf3909cc91cc91ce018046fe91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383231302e353335393038372c2273747265616b5f7374617274223a313739383836383231302e353335393038372c2272756e73223a5b7b227363686564756c6564223a313739383836383231302e302c2274726967676572223a226d616e75616c2d3934353039616439227d5d2c226c6173745f74726967676572223a226d616e75616c2d3934353039616439227d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 4239471129676240770, 19464, 3998, 1798868210659, '\x970093000100cf034b561632cadd87ce30b896d09196a177cf09d4785c734c67eb0404ce01804703919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31393534362c2273696e6365223a313739383836383231302e363536303536342c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -7546885816424609136, 20087, 4014, 1798868210675, '\x970093000100cf3ad5a087dfe05782ce02bf23ed9196a177cf09d4785c734c67eb0505ce0180471491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383231302e353335393038372c2273747265616b5f7374617274223a313739383836383231302e353335393038372c2272756e73223a5b7b227363686564756c6564223a313739383836383231302e302c2274726967676572223a226d616e75616c2d3934353039616439222c2273746172746564223a313739383836383231302e363732373434352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353334343634313633303236362c22776f726b6572223a22636c69656e743a3139353436222c2273746172746564223a313739383836383231302e363732373434357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3934353039616439222c226f776e6572223a2264353037633635613937646634633739222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 4436509264433632975, 20853, 4034, 1798868210695, '\x970093000100d397441355c793ca90ce544d2de29196a177cf09d4785c734c67eb0606ce0180472891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30325430353a33363a35305a2f6d616e75616c2d3934353039616439222c227363686564756c6564223a22323032372d30312d30325430353a33363a35305a222c2273746172746564223a22323032372d30312d30325430353a33363a35302e3637323734355a222c22656e646564223a22323032372d30312d30325430353a33363a35302e3638333334385a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139353436222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383231302e353335393038372c2273747265616b5f7374617274223a313739383836383231302e353335393038372c226c6173745f74726967676572223a226d616e75616c2d3934353039616439222c227265636f72646564223a312c226c6173745f73756363657373223a313739383836383231302e302c226f776e6572223a2264353037633635613937646634633739222c226c6173745f656e646564223a313739383836383231302e363833333438347d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -1438721812939090375, 20908, 4045, 1798868210706, '\x970093000100cf3d91a5ab9d4bd6cfced2776b619196a177cf09d4785c734c67eb0707ce01804733919327cf0cdd9fe70e2b0ee3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -1196568596589384872, 20963, 4122, 1798868210783, '\x970093000100d3ec08a2224128d639cecec755949196a177cf09d4785c734c67eb0808ce01804781919327cf0cdd9fe70e2b0ee2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, -1259306727248054996, 21004, 4132, 1798868210793, '\x970093000100d3ef64ef337ae6eb58ce9865051c9196a177cf09d4785c734c67eb0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 1757482337007154729, 21509, 4141, 1798868210802, '\x970093000100d3ee860b34231eb52cce9865051c9196a177cf2fd8ba6e9adf3909cc92cc92ce0180479491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383836383231302e353335393038372c2273747265616b5f7374617274223a313739383836383231302e353335393038372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3934353039616439222c227265636f72646564223a312c226c6173745f73756363657373223a313739383836383231302e302c226f776e6572223a2264353037633635613937646634633739222c226c6173745f656e646564223a313739383836383231302e363833333438347d0000c2c200c2c2c20090cf0cdd9fe70e2b0ed10001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3128078224335386204, 0, '\x78019b7c9ee7eefc676b0f483ac1197718841980e008035c04ce980c9238c70424ce0a779c6370606038c438a101a170020092ce219c');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3128078224335386204, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2530258373104872465, 0, '\x78019b7cb9f94a1dc3bcee852fcff3dc9dff9c4f9befe21d06611bd1b3cc0ce754cfc62c3ec20013bf0e635c9c6cc3c0c0708e09489c15ee3dc7e0c0c070887142035ce1c5090068c5235d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2530258373104872465, 1, '\x7801014100beff97909090909292cf24b1ea4e81de112c94cd02050a80a092cf2fd8ba6e9adf390994cd03003581359d02c215cf0cdd9fe70e2b0ed100009090c2000000c2a09090f5fa1cd0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2530258373104872465, 2, '\x7801cd54cf8bdb46145e2f6cd264171302bde450cc90d0d078ad1949b625430f810d149ab4a5e4b4a5989134d6ce5ad6a8f363375ba3ff2118442e85fe33eab9d036c79e7becb9a7f68db5f26eb6cea1b7ca07336fde8f6fdefbbef7e68755bd3fe3526927bad04c55f5eecedf7b7b9d9d557dd09863910923ab7a2f958ce59ddd5db8ba8c608b425f54f54ee3df6dfcd9ab824b9ea7109151cde4ad5b9d9f0f7efff18fee93ee2fabfae3ef8c90607652294ca19c7321e74c2a07bffbd1aabeb744395d303441ebbca8bc7b7793e8edaafea84d742a22e5ac5d1eb9180e8ed290bffaa9337f37410fee501f256cc673aeb9c8d16489e63c4fa0828a4f58623206f7b1b43708f7bc1e81df2760d2df83e19991a260ce5754720536aab57dbd4293a08f221acfc56c36851319e03e3ae5702bed110f70d94729cb193c7a5d934009239590e03b0e836014b878340809095dd7ed23a525a3f329bc41eaed1e5c4d0b6a1403dc5a1ad64719557aaa254f530649d182e6866687d13018b1604400ab64b190890d80e26b6f65e298290bb78530b6b8c539e08414d4a5bee7fa814f300d894b21c73a8ce54d966b41431204eeb0ec7eb807b470df3b933398313c5f39de1863fb647f3623241ac655fdd7121552a4922ea0f2cd6ba87c22ae48f0ff99e142acf902d4314521a41ec46251c088239e717d31685a0ee81568276653e0573c57069ee879a1170684105c76bb56664fdaa665025c364cb6a79baa185775ba848628a0068a33ce720d250a6e271b0efd1194e3790c92d98c7534188f5d4c021fdc985c704b5820c119cd8c5516fdec6b1c1f89b3e7ee7111e75fe02f4fd3f317474f3f45e5ed0f765bd5febaaaf1768c8a2d68712224bb0934aceaa3ff0c34f0081986d780bae59d3b1bc9ffb6aa1fb428a401265d973caeea3f97c8f6a1591696278e8bddf1212687d87d8987136f34f1c7c7cebfd5d16adf066f0bb143b46ab4fad9e630c09eef07c131f85dea63bb97558a67bdae56074ca2d97f90b91967334770124603a3ec8c1291dbbd7429f056f6e5fdfb963c8fdb96d8a567ae9a92504d23aa98c3f3c344984857f5cb25d21785cdd8da20ebf50ddb6b83c01e0b03dcb2541159c22cdf5c8c07c33ef41818f40da2790fbafd6d797060513c7c0f0a7844245e39cd5f557fbe41d0586ed6df58ed3ecd440a45afea93a67ec2a8657bb9bfdfd979bdfefe0128c527c5');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2530258373104872465, 3, '\x78019b3e61cab4f33c77e73fe7d3e6bb748e552d860144b81e5e70082e7c192e5c802c7c052e5c8d2c7c152edc04149e000200e4522d34');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2530258373104872465, 4, '\x7801ed55cb6ed340146d48a1d087fb0024c402552310a875eb471cc7ee1af648ec40281adb93641ac71366c6b425ca3f54aa2296fc0a0bb36681800d2c58f11bdcc9ab8d459a76c1a6c2594477e6cc9d997bceb9f3fef8f8c7dcbd936cb946b99046c86296f2c2c7dcc0b55e56e4242a140a7327d9e2005a67092902f04c38dfcbe6056349b1a8704b031c69b5e5d175000ee3e04812a1626d387fd8a69c26f51b30b4fd26651c4b62c42c6c0aa30f78649b2a32ccc9afb27049fccd5ef6b4831a4c48b487c2989244221db56984f62cbfecb83a123409094415dff35ccf36dddd4ac5362dcf0118e12d2a054c7617160a9f977f7ef8ad6d6b5f4e32f3ef2716a485db0dc649fed8fe2d38f6e3d1a23a67695b18078c370917792c5e04ecc31156482cd3d39ab05406ecd018fc2d01f0c9146084250eb020064d762296067219c02f46e07d169ce684607c9652c53455119c5acdb2827268601b3b25dbf11ccbc4be65e3fc69a315c86b4fcdfb162e4859228c7c620d963d98ba4cdd9a5c00b2dacbbe7650825b4020eaeb66136e030447a446132a616bb4d7414d9a00df48840d12a53181f990ab19646e96362df86dc1907c0703cf52cedac4788e39153086a554420605783a0a70d864b55a55e961d7d4d13e8559ae4273d7eceaa84e120232eeef69c11629178c4f08cbb72cdfb66dd09ce40437ab704d0eba3c23bd21a2ab69ca4b5ba3024d1a431136690bcb5c9b5dcff5dea7827b15aba5239e2640c3abce986265ef91a12b8a2cc969bd4e800ed4c2498ae39da0ecb9c4732dd47dada3180b593d07a2ad5e033aee8fe850db8ddb549f8d8dd9e5df80f2fffa5ffe7cf99519c00524c758c9713cf0dca901c151c340395ab2260103fb661980ae63b925d3b6a1630f7a2ab03c68f5831e0f469ebe47f702fceb881d80b7216dbe1d426a2aaa0d12c3f1254f49575b2f5eceb8b72ffd40819e6da75cf14b130fd4dadaf881fafe6f3afd9d5ea64dd6756565bce7b799edfc2ee8ffe5d5d4ff8cf601fd89848c477d8d0f9b8d48c39008f5944cb4a97374d6df8424832c6716952dcfb3cb5d6d637eee18be3f61e3215f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4432197760894820458, 0, '\x78019b7c9eef761b638bff9bf3e779eece7fcea7cd77f10e837085d659ce33e7564fae9a718401267e17c6b838b9828181e11c1390382bdc778ec18181e110e38406b8c28b13009d482494');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4432197760894820458, 1, '\x78019b3e0108264f3aafb2f1955fe33d419d29679958b91a164c3a2fe2f7fac36ec9e707a79ce564000be8dfd89537ebbe252750e04c6663e65ca6435ae779eece7fcea7cd77918161c284430c0c0c87164c980000982c26ce');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4432197760894820458, 2, '\x7801cd575b6fe344146e2b7561b725c04a5cd4429b9d6555d84de319df1d8907a42221b12c082d0f14a16ae24c523789c78ced764be4ff8022593cf267cc33121789eb338ff00a2f70268e9d344daa56da87a60f95cf9ccb37df7c3e67fcf5ef4baf0eb3b5b627c248699e462c4cb395a5ff5657979786d97a6e76798fc722cd563b82317f79650596c611ac1f44a769b694fb57727ff624f084e77720a24723266edc58fe6efd8f6ffeac3ca87c3fcc76be88b900b3d2113c0e42e5848b2e13a182cffe689abd30403eed33d440a3bc28b975ab4cf4d3651391769abd58260a99cbfd164ab6b7cb4cbf0db3ad02d2116f86caa8d83d15c38312468034fd76b95b6618ad56610dd5508bb53ddf8b3ceea3c600753dc8dc40a17bc85a718fc1ba2be40ac255ad4ae0ef3e98a22fc1f06e2c78c0948fa8f042b0d128923c86a861d75093ba5dde6e1fc013a9e31a3af26055c8475cc7490d7598cf80be514d022562117201be9663dba6ad62b3ee10e2a8aa5a43612418ed1ec01e4434dfc30b0f021a870c7047226635d4a361741009afd3619014f5a91fd3de6ed3b04d669b04b00a2050b46400141f7987b1ebb250c22d205812373f019c9082aa54d754ddd609a60e5129e41885313fcf32156410db568da4f2d22a084c5d7826c7a016d87ea86816c672cb7abb4d48d370d3ec9f010a04ef08da87cab3cb50f9904fe4747dceb0cf477a01e9c441c0455477793f80236e7a3d2f3aade79403fa10de42971d80bedc6e18c31635cdd11c9b1082934a45beb0db6748cbc53ea3e4a352c9f9f2f5a1e19c94edbae918ba09425ba0e489c32585acb50d6cb628bea490ed6921bbccb49cb66e69000a53dd5d2464bb6e1b70242a49eede9742d6169f49a96483c14b82495b651ad68c969966ff4e2b797679a2e4eb76864f43ca77ef4a293f2868eb71507bd994e5d3eca8b0d2ac3380773b842e87dc9ec7fc08180a3cd9a4a480403f9eefc21c293b9459b72c15135b073726fa9eecbd20b363da8be5b8a1ef7d8cdd3d7efc50dd0f5cff11fef0a873f2c1de3b6fa3e49967578a51f6c330c3f33186ac4f83432ed82c5027cdf6ae0cd4d608319c29a06a72f36639bd7e1c66b5b328cab77e0e55047ae415a9b2eb86e96858d5a610cca34a7bd4fb5475e2fd3dae0355272879edf592aa5f86195900721157845d992b406aab8ea5c2102d0f554db6b64aae7e1d661b050c11c300999ef438cdfe1a20a999fcb621fba2a262d5dac56417ab8fb1d1d0cc866eed2be7876231f265f0bc1050e36808cbb139cfa18e355db7ed7df01b8fc5f95e72406ad26b726380a3c82f509039977eae7970e271048344eab9c57d791d19cff562da27b76fcb176df30c25a57ae4f68193bfc79c4c1acd1c52ec9294a9067b3129a3cd5e440ab4511d63cbbc9894a2d93e3d52767624296f16a4c80b603c514a8b46b44943a678fe6e8bc7cd28cd1e0f50741a489a0b1b503d7d6fad16416077790ccd49f61ade6b31d9b0548ceb460d84072de83344fd2a48f0f3647d5da27863010a38d9267fa2e4ffd2ecfd12416e99ad5f5ae5ddb2c73b5074529fe4f55b8cca7699acadc9c26fcd142e55516c656aff9f94d5cfef7fac9a22ea0a04dcb92371dc5b8463868187258672afe313182328cd97a0a05a95a5d7f3c8a96fa28d0d697f6e6c3ffb51f4f22bf2a3a88829be8af288e7c711b39f459b9b6567faf9abd1ef7f20ab53bb');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4432197760894820458, 3, '\x78019b3e61c6b4f33c77e73fe7d3e6bb748e552d860144b81e5e70082e7c192e5c802c7c052e5c8d2c7c152edc842c7c03269c1c8e2c7c132e5c8a2c7c0b2edc822c7c1b2edc0b149e0002006648563f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4432197760894820458, 4, '\x7801ed57cf6f1b45148eeb40a0499c3440086d68c3386edad4f5ceec2fefe60c7724b80042d17a77ec6c6def98d95dda12f97f8814591cf957389833077e09a995e0c4bfc19b5defc6bbb1631ba9128aea1ca299f9e6cdcc7bdf7befdbefcfce5e2ce1f3e15ad3e57e20d9acc3425ef831377163302c72ea140a85a5f3e1cd18da621e2d02706cb83c182efb8c79c5a2c0adc638daed05cfdf00e068dc781e505f8c4ba3f5673d97bb5eeb4d987af44dc8b81550a9c3ecb62f45808a8cc548c2d95f7d6541fc5b83e1c7a7e884f9013a4276c7a55e80aaa8e73ae888989aaa5791ef7a368551dd340cdd90b15eabd7654c0c15609477ddc087c5feca4ae1e7b5973ffc537a54fae57c8827dfd8a75dab77c238cd5fdb7c1bae7d906c6a7116f67ce929e36dcafd3cd6ba09d8fd04eb0756105ef8848541833d93e27fab007c3005e85881d5b07c2ab9de6387858d600dc09f25e027ac71611306e95d943ac6c2096ab3494843b3254bb65445560d9560cb24b295bfadb30e76e5a976bf8507baccf3a5bce1126cbb3b759b78359d03b23118fe768a3cab0b0144116ff6e035106087365dcf0de06874748adaae07f146be7d429db04361dde66205e13d658fc0df214c05dfc1c42721673d2a7d6a71d787392b08049181014615352cbbcd9acd63c1871aaea2272eac7231c435dcafa216f528d0383a93c01121f719cf10cb24c49465193817706ab58fe1991c783946bd11a25f2a895c3a4c1c944d0c11b06c5a10bc39db9fb7063f15f4ebe8ad2ae2a10761f8ea340db148ef24a1eb225801775b2d0ae1405dcb0badcee38666e8d4d009ea7f5d451dcb0f8eaf8094366e40386e27e110c7a5652a8ac6d66cf76f81fbff7eedfebcfb45324016d05cc414553520e72e1210326a3410191db036850436b106405d25ba8265192a765c5321ca71a98f6b3c24f2f433fa73c4bf8ad853c86d309b2f8760daf58f4f6807ae1ff090f64bb78a8b25ee3b0b3728e0b3ac6a7553c934a8cdcdb441fdf16a2afdbb836129ebd7f5f5f4ccdf6796f3f780ff5f5e4ffecf281f509fa8cdb813717c546cfcd0b6a92f5a49a64c5dc1b3e810eac556c63669c43064ad5fda5a06e2adfb7092e78c14dd3654a5ecccfbb1a4dbde8ea4da082c34dd0e4057c7c61f8c44ddce8e40ae8d562255771ba0c94424ebc4c4468218e9ba3b30574dea65dcbe62c4646147ecdd45377cb870e218354d37a150641367773725f19fe74332e5ced3a41da177e1e2f3493bd2bc07d84a7282103920ed52b764b4dd1e201f4e435e12771f01faf3040d0d69ccaa684f89d2d42888394c9a3255b0a239ba6453bd6e36d5baa29b1ab6543b272b6419816165bae154dee52d9761dfbde9fbc4d3e93c98fdc1f0d7b466c49efa1f2b3ca3067e5475685553045e02e897cb22ad721f3e29132e0b3c59abcce1d1fb5062b56be8ae1902cf9828f094a68675c7c25708bc0b48795f08bc3b09632381970dc7c11cfe3f00fffff5daffb1c04e9d3b497d193543c5b80e9fdf8b283c555b44e125675ca1f0c6ee9874de7c49bca4f0caf785c25b24751ffc874e05dfe086a29a198957a9a49deae52baaf70f2f693c84d2435fccaee98790015f5ccb0c98acf1c608348fc68b2ad5154c9ba8f180c71a214426fdf2c1f2d219fcfe058ab64bc4');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
