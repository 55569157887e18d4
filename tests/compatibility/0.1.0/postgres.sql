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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -3101099018725873355, 374, 219, 1798734931929, 740, '1798734931290769/base/16384/', '7725507695908653519/00000001/16384', 926513917729414562, 926513917393470655, 2, 20074, 0, 80379323924795163, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 166, -4573643547888340738, 20609, 4750, 1798734936802, 1092, '1798734931290769/base/16384/', '7725507695908653519/00000001/16384', 926513918841447006, 0, 0, 0, 120, 1253892651888797595, 5, 14268);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 5423574215836274895, 77, 23, 1798734931733, '\x970093000100cf0cdba37fbdb184bf009196a177cf30dad4d4093c2f5d0101ce002f97a99291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -276052270429503360, 96, 74, 1798734931784, '\x970193000100000090cf0cdba37fd1b79da200', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -540471005286557527, 176, 130, 1798734931840, '\x970093000100d3fc2b43ec319c0080ce148f51439196a177cf1578be1bf54d663b0101ce002f98139291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 4593585236076550284, 217, 140, 1798734931850, '\x970093000100d3f87fdc7bf67f18a9ce28cac46e9196a177cf1578be1bf54d663b0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -6789800172099060525, 333, 205, 1798734931915, '\x970093000100cf3fbfb16f31d2588cce28cac46e9196a177cf322dfff4a48b47400101ce002f985c929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -3101099018725873355, 374, 219, 1798734931929, '\x970093000100d3a1c5c8b7a6263cd3ce9e2c857e9196a177cf322dfff4a48b47400303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 7699312816981051440, 70, 23, 1798734932075, '\x970093000100cf0cdba38013ffe25e009196a177cf23d825e4449eb2e50101ce002f98fb9291049b01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -769570788150005117, 144, 36, 1798734932088, '\x970093000100cf6ad97436dec48830cecba453189196a177cf23d825e4449eb2e50303ce002f9908919b01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -4210972236638038955, 215, 44, 1798734932096, '\x970093000100d3f551ef720ecd3283ce4cf0febf9196a177cf23d825e4449eb2e50404ce002f9914919b01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 7528321793963379093, 276, 55, 1798734932107, '\x970093000100d3c58f9f0fbc285455cef65a1d149196a177cf23d825e4449eb2e50505ce002f9920919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -4725596181867137656, 402, 63, 1798734932115, '\x970093000100cf6879f8c8ec04c995cebc3a74ed9196a177cf23d825e4449eb2e50606ce002f992791950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929b01c40b66697273742f656d707479c4000000c2c200c2c2c29b01c40b66697273742f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 6879993370265136324, 482, 75, 1798734932127, '\x970093000100d3be6b4f4f53ddf588ce02bdc2489196a177cf23d825e4449eb2e50707ce002f9933919b01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 3951296686485292735, 532, 82, 1798734932134, '\x970093000100cf5f7aa584bbb22cc4cea7d0c3df9196a177cf23d825e4449eb2e50808ce002f993b91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 9222932105845894762, 688, 92, 1798734932144, '\x970093000100cf36d5d366c82246bfcea7d0c3df9196a177cf23d825e4449eb2e50909ce002f9944919b01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933322e313432303938372c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 2235827645018028916, 848, 100, 1798734932152, '\x970093000100cf7ffe6fe2947d6e6aced84f8ee29196a177cf23d825e4449eb2e50a0ace002f994b919b01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933322e3134393035372c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -1367567674591365703, 1035, 117, 1798734932169, '\x970093000100cf1f074165b04c3b74cebc1963e59196a177cf23d825e4449eb2e50b0bce002f995691950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 7361711235619854761, 1217, 130, 1798734932182, '\x970093000100d3ed056c7215acb5b9ce0ef2f0f49196a177cf23d825e4449eb2e50c0cce002f996a91950b90919b01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 3574646602303030463, 1412, 140, 1798734932192, '\x970093000100cf662a0d5d621f99a9cee26666b69196a177cf23d825e4449eb2e50d0dce002f997491950b90919b01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, -736829665250638297, 1554, 310, 1798734932362, '\x970093000100cf319bb2253fd444bfce81595a269196a177cf059ceb513323c9fd0101ce002f9a199291049b01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f386462333836633833336637356262382f396333353065336665663936616464372fc40e22636c69656e743a33303932392200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -4577463437292364237, 2275, 322, 1798734932374, '\x970093000100d3f5c64152c6c40627ce441171099196a177cf059ceb513323c9fd0303ce002f9a2a91950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f38646233383663383333663735626238020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f38646233383663383333663735626238c4f97b2270726f6772616d223a2238646233383663383333663735626238222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933322e333731393935342c2273747265616b5f7374617274223a313739383733343933322e333731393935347d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 981030442182748103, 2724, 447, 1798734932499, '\x970093000100d3c079954197d99e33ce130597bb9196a177cf23d825e4449eb2e50e0ece002f9aa791950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000dc0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933322e333731393935342c2273747265616b5f7374617274223a313739383733343933322e333731393935342c2272756e73223a5b7b227363686564756c6564223a313739383733343933322e302c2274726967676572223a226d616e75616c2d3534623266303839227d5d2c226c6173745f74726967676572223a226d616e75616c2d3534623266303839227d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 6388484309464465405, 2877, 469, 1798734932521, '\x970093000100cf0d9d51fd4c25a7c7cef5ab7bd59196a177cf059ceb513323c9fd0404ce002f9aba919b01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933322e353130343735392c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 3225660280155716518, 3497, 490, 1798734932542, '\x970093000100cf58a874a1bec93ffdce918919f09196a177cf059ceb513323c9fd0505ce002f9acf91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e17b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933322e333731393935342c2273747265616b5f7374617274223a313739383733343933322e333731393935342c2272756e73223a5b7b227363686564756c6564223a313739383733343933322e302c2274726967676572223a226d616e75616c2d3534623266303839222c2273746172746564223a313739383733343933322e3533373032332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343739383734383836343532372c22776f726b6572223a22636c69656e743a3330393239222c2273746172746564223a313739383733343933322e3533373032337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3534623266303839222c226f776e6572223a2239633335306533666566393661646437222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 1512969019296937164, 4261, 506, 1798734932558, '\x970093000100cf2cc3d8ef3cc4bba6cec52e55749196a177cf059ceb513323c9fd0606ce002f9ae091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020010c0929b01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032362d31322d33315431363a33353a33325a2f6d616e75616c2d3534623266303839222c227363686564756c6564223a22323032362d31322d33315431363a33353a33325a222c2273746172746564223a22323032362d31322d33315431363a33353a33322e3533373032335a222c22656e646564223a22323032362d31322d33315431363a33353a33322e3534373639375a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3330393239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933322e333731393935342c2273747265616b5f7374617274223a313739383733343933322e333731393935342c226c6173745f74726967676572223a226d616e75616c2d3534623266303839222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733343933322e302c226f776e6572223a2239633335306533666566393661646437222c226c6173745f656e646564223a313739383733343933322e353437363936387d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -4792160269268709910, 4316, 518, 1798734932570, '\x970093000100cf14ff254e975d74ccceed4373e99196a177cf059ceb513323c9fd0707ce002f9aee919327cf0cdba38013ffe264c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, -6371926142168298531, 4371, 581, 1798734932633, '\x970093000100d3bd7ed3a0037f8deace544cdfb09196a177cf059ceb513323c9fd0808ce002f9b2d919327cf0cdba38013ffe263c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 4696102875416909381, 4412, 591, 1798734932643, '\x970093000100d3a7925eef01088bddcefeb3aee49196a177cf059ceb513323c9fd0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 593290743789833240, 4914, 607, 1798734932659, '\x970093000100cf412be8af25ea5645cefeb3aee49196a177cf23d825e4449eb2e50f0fce002f9b4791950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933322e333731393935342c2273747265616b5f7374617274223a313739383733343933322e333731393935342c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3534623266303839222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733343933322e302c226f776e6572223a2239633335306533666566393661646437222c226c6173745f656e646564223a313739383733343933322e353437363936387d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -606526570530525227, 4972, 620, 1798734932672, '\x970093000100cf083bcac9c01ecc18cebabddb359196a177cf23d825e4449eb2e51010ce002f9b50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -5087245062763387644, 5030, 626, 1798734932678, '\x970093000100d3f7952f4c30b12fd5cebabddb359196a177cf23d825e4449eb2e51111ce002f9b59919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -9197989408584649532, 5088, 640, 1798734932692, '\x970093000100d3b96679919ca0e504cebabddb359196a177cf23d825e4449eb2e51212ce002f9b68919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -8926282708198805403, 5146, 647, 1798734932699, '\x970093000100d3805a2d5dad81b4c4cebabddb359196a177cf23d825e4449eb2e51313ce002f9b6f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -6406665441874725679, 5204, 659, 1798734932711, '\x970093000100d3841f792b9d193065cebabddb359196a177cf23d825e4449eb2e51414ce002f9b7b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -1902842127112564374, 5262, 667, 1798734932719, '\x970093000100d3a716f3b97e4934d1cebabddb359196a177cf23d825e4449eb2e51515ce002f9b83919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 6791183635432262553, 5320, 674, 1798734932726, '\x970093000100d3e597bf2ac5ce916acebabddb359196a177cf23d825e4449eb2e51616ce002f9b8b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -592140821739746422, 5378, 680, 1798734932732, '\x970093000100cf5e3f21890262cb99cebabddb359196a177cf23d825e4449eb2e51717ce002f9b90919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -3553908938393157778, 5436, 688, 1798734932740, '\x970093000100d3f7c84b0f5731cb8acebabddb359196a177cf23d825e4449eb2e51818ce002f9b97919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -2468355562594459354, 5494, 690, 1798734932742, '\x970093000100d3ceadfaa662fd7f6ecebabddb359196a177cf23d825e4449eb2e51919ce002f9b9c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -7712918947949724437, 5552, 699, 1798734932751, '\x970093000100d3ddbea3b19832a126cebabddb359196a177cf23d825e4449eb2e51a1ace002f9ba3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 8521888095478232447, 5610, 703, 1798734932755, '\x970093000100d394f63514e613bcebcebabddb359196a177cf23d825e4449eb2e51b1bce002f9ba8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -6293542146355115026, 5668, 714, 1798734932766, '\x970093000100cf7643d4126a9c357fcebabddb359196a177cf23d825e4449eb2e51c1cce002f9baf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 1906568767976090813, 5726, 722, 1798734932774, '\x970093000100d3a8a8d8c3338dcbeecebabddb359196a177cf23d825e4449eb2e51d1dce002f9bba919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -3717936669002585105, 5784, 729, 1798734932781, '\x970093000100cf1a757e316b11acbdcebabddb359196a177cf23d825e4449eb2e51e1ece002f9bc2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 1813286867227347614, 5842, 741, 1798734932793, '\x970093000100d3cc673c4c4ab3abefcebabddb359196a177cf23d825e4449eb2e51f1fce002f9bcd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 3819738625498356731, 5900, 750, 1798734932802, '\x970093000100cf192a16cc6cf78a9ecebabddb359196a177cf23d825e4449eb2e52020ce002f9bd6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 8157429876658016210, 5958, 756, 1798734932808, '\x970093000100cf3502700ac3ab1bfbcebabddb359196a177cf23d825e4449eb2e52121ce002f9bdc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 2442370298624070847, 6016, 762, 1798734932814, '\x970093000100cf71350340be5c0fd2cebabddb359196a177cf23d825e4449eb2e52222ce002f9be4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 8241518606984517845, 6074, 766, 1798734932818, '\x970093000100cf21e50ad8ab73d4bfcebabddb359196a177cf23d825e4449eb2e52323ce002f9be6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -4619052373342049386, 6132, 771, 1798734932823, '\x970093000100cf725fc181f31598d5cebabddb359196a177cf23d825e4449eb2e52424ce002f9beb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -823202040269199501, 6190, 779, 1798734932831, '\x970093000100d3bfe5d456d805ab96cebabddb359196a177cf23d825e4449eb2e52525ce002f9bf2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 922073839638210867, 6248, 784, 1798734932836, '\x970093000100d3f493661b1b60a773cebabddb359196a177cf23d825e4449eb2e52626ce002f9bf8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 1764828324874309333, 6306, 794, 1798734932846, '\x970093000100cf0ccbdd459450e933cebabddb359196a177cf23d825e4449eb2e52727ce002f9c03919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -4403620615132803426, 6364, 801, 1798734932853, '\x970093000100cf187dee02d1ae4ed5cebabddb359196a177cf23d825e4449eb2e52828ce002f9c0a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 7069160352512574514, 6422, 811, 1798734932863, '\x970093000100d3c2e33261c56c0e9ecebabddb359196a177cf23d825e4449eb2e52929ce002f9c12919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -6550038291892844218, 6480, 817, 1798734932869, '\x970093000100cf621ab3e2f7c98432cebabddb359196a177cf23d825e4449eb2e52a2ace002f9c19919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, -3515695353950224459, 6538, 827, 1798734932879, '\x970093000100d3a51996e08a854946cebabddb359196a177cf23d825e4449eb2e52b2bce002f9c22919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -5769487956698372929, 6596, 839, 1798734932891, '\x970093000100d3cf35bdb3d94e3fb5cebabddb359196a177cf23d825e4449eb2e52c2cce002f9c30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -2762489484555774446, 6654, 845, 1798734932897, '\x970093000100d3afeea9457d1964bfcebabddb359196a177cf23d825e4449eb2e52d2dce002f9c35919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 7933321112112518063, 6712, 852, 1798734932904, '\x970093000100d3d9a9aa73394d1612cebabddb359196a177cf23d825e4449eb2e52e2ece002f9c3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 231817041186725015, 6770, 860, 1798734932912, '\x970093000100cf6e18d184d892d3afcebabddb359196a177cf23d825e4449eb2e52f2fce002f9c45919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 6331841833225684723, 6828, 867, 1798734932919, '\x970093000100cf0337945ee8d11c97cebabddb359196a177cf23d825e4449eb2e53030ce002f9c4b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -3922460853428607267, 6886, 876, 1798734932928, '\x970093000100cf57df38998b6006f3cebabddb359196a177cf23d825e4449eb2e53131ce002f9c53919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -3100774115238851082, 6944, 885, 1798734932937, '\x970093000100d3c9909ea2ca0326ddcebabddb359196a177cf23d825e4449eb2e53232ce002f9c5d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 3051722096097955158, 7002, 893, 1798734932945, '\x970093000100d3d4f7d65eec764df6cebabddb359196a177cf23d825e4449eb2e53333ce002f9c64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 5287330121496037600, 7060, 902, 1798734932954, '\x970093000100cf2a59e513e3210d56cebabddb359196a177cf23d825e4449eb2e53434ce002f9c6e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 3667854089634100135, 7118, 911, 1798734932963, '\x970093000100cf49605ebb65fe88e0cebabddb359196a177cf23d825e4449eb2e53535ce002f9c77919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 6553710218556108994, 7176, 921, 1798734932973, '\x970093000100cf32e6d5dc849ab3a7cebabddb359196a177cf23d825e4449eb2e53636ce002f9c81919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 7085919461503049118, 7234, 938, 1798734932990, '\x970093000100cf5af374b881e270c2cebabddb359196a177cf23d825e4449eb2e53737ce002f9c90919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 1620536758362579838, 7292, 944, 1798734932996, '\x970093000100cf62563e3519ea9d9ecebabddb359196a177cf23d825e4449eb2e53838ce002f9c98919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -2061346689502220642, 7350, 953, 1798734933005, '\x970093000100cf167d4d9883aa237ecebabddb359196a177cf23d825e4449eb2e53939ce002f9ca2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 2923687652392579907, 7408, 966, 1798734933018, '\x970093000100d3e364a01b7d4aee9ecebabddb359196a177cf23d825e4449eb2e53a3ace002f9cad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 3198672853229550204, 7466, 972, 1798734933024, '\x970093000100cf2893066df30e3343cebabddb359196a177cf23d825e4449eb2e53b3bce002f9cb5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -4582016902285402065, 7524, 981, 1798734933033, '\x970093000100cf2c63f803416eba7ccebabddb359196a177cf23d825e4449eb2e53c3cce002f9cbd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 6738719854940985190, 7582, 988, 1798734933040, '\x970093000100d3c06967e76871602fcebabddb359196a177cf23d825e4449eb2e53d3dce002f9cc5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 2351559394631335009, 7640, 996, 1798734933048, '\x970093000100cf5d84be013aa11766cebabddb359196a177cf23d825e4449eb2e53e3ece002f9ccc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -3903368203367803653, 7698, 1002, 1798734933054, '\x970093000100cf20a26acf713bbc61cebabddb359196a177cf23d825e4449eb2e53f3fce002f9cd3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -4324691353088220525, 7756, 1006, 1798734933058, '\x970093000100d3c9d4734ccab514fbcebabddb359196a177cf23d825e4449eb2e54040ce002f9cd7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 5022140596675429271, 7814, 1010, 1798734933062, '\x970093000100d3c3fb9c20a7f92293cebabddb359196a177cf23d825e4449eb2e54141ce002f9cdb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -3541883801894952722, 7887, 2022, 1798734934074, '\x970093000100cf45b23a43a4e84397cebabddb359196a177cf23d825e4449eb2e54242ce002fa0cf919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -8477489554069047441, 7962, 2035, 1798734934087, '\x970093000100d3ced8b372a85760eece9fbca3169196a177cf23d825e4449eb2e54343ce002fa0d9919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -3527323020476072556, 8034, 2046, 1798734934098, '\x970093000100d38a59e82a8ea1376fce9e9ca2c39196a177cf23d825e4449eb2e54444ce002fa0e3919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -5454947641497136467, 8096, 2058, 1798734934110, '\x970093000100d3cf0c6e66c4773d94ce6b909e9c9196a177cf23d825e4449eb2e54545ce002fa0f0919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -2740847006247410255, 8225, 2070, 1798734934122, '\x970093000100d3b44c2205883552adce347632359196a177cf23d825e4449eb2e54646ce002fa0fc91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 4667297959782590346, 8306, 2083, 1798734934135, '\x970093000100d3d9f68e2b60ee25b1ced0e9ea3d9196a177cf23d825e4449eb2e54747ce002fa10b919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -5089383797140359008, 8356, 2097, 1798734934149, '\x970093000100cf40c592c419bf278acef2157b939196a177cf23d825e4449eb2e54848ce002fa11a91940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -6841799181142464471, 8513, 2112, 1798734934164, '\x970093000100d3b95ee066b5d1f8a0cef2157b939196a177cf23d825e4449eb2e54949ce002fa126919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933342e313630343734352c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -850995980180105500, 13920, 2790, 1798734934842, '\x970093000100cf647e21f6591b756fce72ec79759196a177cf23d825e4449eb2e56363ce002fa3ce919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 6661766592366392946, 8675, 2137, 1798734934189, '\x970093000100d3a10d0be4e771e829ced25bd8f59196a177cf23d825e4449eb2e54a4ace002fa134919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933342e313733373033342c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 7825972603510551573, 8863, 2150, 1798734934202, '\x970093000100cf5c73596b92903672ce7cabcff59196a177cf23d825e4449eb2e54b4bce002fa14d91950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 7308968782135859594, 9047, 2179, 1798734934231, '\x970093000100cf6c9b709e7e2f7415ceead35d0b9196a177cf23d825e4449eb2e54c4cce002fa16891950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 1610498018107795038, 9244, 2192, 1798734934244, '\x970093000100cf656eac61fda0998acefd8880989196a177cf23d825e4449eb2e54d4dce002fa17a91950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 1987488806444683822, 9387, 2246, 1798734934298, '\x970093000100cf1659a36a28c9265eceba8994149196a177cf26c4b236d354fc260101ce002fa1ad9291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f316537373962633938353732356238622f326632663439653564323761396232612fc40e22636c69656e743a33303932392200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 6064365963196066131, 10112, 2270, 1798734934322, '\x970093000100cf1b94fa8a0f33522ece31b0981e9196a177cf26c4b236d354fc260303ce002fa1c791950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862c4fa7b2270726f6772616d223a2231653737396263393835373235623862222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933342e3332303635352c2273747265616b5f7374617274223a313739383733343933342e3332303635357d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -6288218209097133165, 10562, 2377, 1798734934429, '\x970093000100cf5428f4b690456953ceedbdb0519196a177cf23d825e4449eb2e54e4ece002fa23091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501357b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933342e3332303635352c2273747265616b5f7374617274223a313739383733343933342e3332303635352c2272756e73223a5b7b227363686564756c6564223a313739383733343933342e302c2274726967676572223a226d616e75616c2d3037366334316265227d5d2c226c6173745f74726967676572223a226d616e75616c2d3037366334316265227d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 7330108794492241061, 10716, 2390, 1798734934442, '\x970093000100d3a8bbc2daf09f5393ce1605ce1a9196a177cf26c4b236d354fc260404ce002fa23d919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933342e343339313030372c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -5355872600374219119, 11339, 2419, 1798734934471, '\x970093000100cf65b9c71cacad44a5cef941cca99196a177cf26c4b236d354fc260505ce002fa25991950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e27b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933342e3332303635352c2273747265616b5f7374617274223a313739383733343933342e3332303635352c2272756e73223a5b7b227363686564756c6564223a313739383733343933342e302c2274726967676572223a226d616e75616c2d3037366334316265222c2273746172746564223a313739383733343933342e343637303334332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343739383734383836343534372c22776f726b6572223a22636c69656e743a3330393239222c2273746172746564223a313739383733343933342e343637303334337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3037366334316265222c226f776e6572223a2232663266343965356432376139623261222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 6794358518142190610, 12106, 2439, 1798734934491, '\x970093000100d3b5ac1e3f20726e91ce90296cae9196a177cf26c4b236d354fc260606ce002fa26f91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032362d31322d33315431363a33353a33345a2f6d616e75616c2d3037366334316265222c227363686564756c6564223a22323032362d31322d33315431363a33353a33345a222c2273746172746564223a22323032362d31322d33315431363a33353a33342e3436373033345a222c22656e646564223a22323032362d31322d33315431363a33353a33342e3437363635345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3330393239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501597b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933342e3332303635352c2273747265616b5f7374617274223a313739383733343933342e3332303635352c226c6173745f74726967676572223a226d616e75616c2d3037366334316265222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733343933342e302c226f776e6572223a2232663266343965356432376139623261222c226c6173745f656e646564223a313739383733343933342e343736363533367d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -4146430451937003158, 12161, 2454, 1798734934506, '\x970093000100cf5e4a6912fe83c412ce30cc105a9196a177cf26c4b236d354fc260707ce002fa27c919327cf0cdba38013ffe26ac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 5240411002472147622, 12216, 2536, 1798734934588, '\x970093000100d3c674eb79026eb96acecd02d6ac9196a177cf26c4b236d354fc260808ce002fa2ca919327cf0cdba38013ffe269c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 418849420728566681, 12257, 2553, 1798734934605, '\x970093000100cf48b9ae0ab766aaa6ce1ec3c96d9196a177cf26c4b236d354fc260909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -910422153823079052, 12760, 2571, 1798734934623, '\x970093000100cf05d00d5438e78399ce1ec3c96d9196a177cf23d825e4449eb2e54f4fce002fa2f291950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933342e3332303635352c2273747265616b5f7374617274223a313739383733343933342e3332303635352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3037366334316265222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733343933342e302c226f776e6572223a2232663266343965356432376139623261222c226c6173745f656e646564223a313739383733343933342e343736363533367d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -4446582125375350058, 12818, 2585, 1798734934637, '\x970093000100d3f35d87dfedbab574ce72ec79759196a177cf23d825e4449eb2e55050ce002fa301919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -9047204335249222131, 12876, 2596, 1798734934648, '\x970093000100d3c24a911db0669ad6ce72ec79759196a177cf23d825e4449eb2e55151ce002fa30b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -2707506429343568078, 12934, 2601, 1798734934653, '\x970093000100d38271df975b18960dce72ec79759196a177cf23d825e4449eb2e55252ce002fa312919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 1545376646596787063, 12992, 2608, 1798734934660, '\x970093000100d3da6d013f5be3ef32ce72ec79759196a177cf23d825e4449eb2e55353ce002fa319919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 762290284404632521, 13050, 2611, 1798734934663, '\x970093000100cf157247df5095fb77ce72ec79759196a177cf23d825e4449eb2e55454ce002fa31d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -7303608202061276071, 13108, 2621, 1798734934673, '\x970093000100cf0a9432f991ab6bc9ce72ec79759196a177cf23d825e4449eb2e55555ce002fa324919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -8593644199419811042, 13166, 2636, 1798734934688, '\x970093000100d39aa45f0951821c59ce72ec79759196a177cf23d825e4449eb2e55656ce002fa330919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 2629158016906717124, 13224, 2654, 1798734934706, '\x970093000100d388bd3e21b77c6b1ece72ec79759196a177cf23d825e4449eb2e55757ce002fa33f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -8988172735478670760, 13282, 2663, 1798734934715, '\x970093000100cf247ca549581867c4ce72ec79759196a177cf23d825e4449eb2e55858ce002fa350919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 8634052132848746748, 13340, 2676, 1798734934728, '\x970093000100d383439884b9f15a58ce72ec79759196a177cf23d825e4449eb2e55959ce002fa35d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -4347183756830140390, 13398, 2683, 1798734934735, '\x970093000100cf77d250ab6ea740fcce72ec79759196a177cf23d825e4449eb2e55a5ace002fa365919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -2311130374250159684, 13456, 2701, 1798734934753, '\x970093000100d3c3abb367d0ca981ace72ec79759196a177cf23d825e4449eb2e55b5bce002fa377919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 7396758595186921089, 13514, 2709, 1798734934761, '\x970093000100d3dfed372b653421bcce72ec79759196a177cf23d825e4449eb2e55c5cce002fa37c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -3058237158748534649, 13572, 2725, 1798734934777, '\x970093000100cf66a690c0ab6f0e81ce72ec79759196a177cf23d825e4449eb2e55d5dce002fa38e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 2281886702134474692, 13630, 2739, 1798734934791, '\x970093000100d3d58ef581e1e4c887ce72ec79759196a177cf23d825e4449eb2e55e5ece002fa39d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 9091087626694784927, 13688, 2749, 1798734934801, '\x970093000100cf1faae3dd9a69b7c4ce72ec79759196a177cf23d825e4449eb2e55f5fce002fa3a5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 4332354754974608678, 13746, 2759, 1798734934811, '\x970093000100cf7e2a0807a317779fce72ec79759196a177cf23d825e4449eb2e56060ce002fa3b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -1959643455624579805, 13804, 2771, 1798734934823, '\x970093000100cf3c1f9db2233c6d26ce72ec79759196a177cf23d825e4449eb2e56161ce002fa3bd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 7241262592798979439, 13862, 2781, 1798734934833, '\x970093000100d3e4cdf2a8e513f523ce72ec79759196a177cf23d825e4449eb2e56262ce002fa3c1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 8765636469327389704, 13978, 2802, 1798734934854, '\x970093000100d3f430a7aa301456e4ce72ec79759196a177cf23d825e4449eb2e56464ce002fa3dc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -4539972648562122618, 14036, 2817, 1798734934869, '\x970093000100cf79a5cbed3077e408ce72ec79759196a177cf23d825e4449eb2e56565ce002fa3e8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 5920721069357408960, 14094, 2838, 1798734934890, '\x970093000100d3c0fec6ee10772086ce72ec79759196a177cf23d825e4449eb2e56666ce002fa400919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -8067199930778280219, 14152, 2845, 1798734934897, '\x970093000100cf522aa071793822c0ce72ec79759196a177cf23d825e4449eb2e56767ce002fa403919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -2140783867646513073, 14210, 2861, 1798734934913, '\x970093000100d3900b8c67a1e79ee5ce72ec79759196a177cf23d825e4449eb2e56868ce002fa414919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 6152722179558841809, 14268, 2863, 1798734934915, '\x970093000100d3e24a686a2c0af04fce72ec79759196a177cf23d825e4449eb2e56969ce002fa419919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -6397078245326705341, 14326, 2871, 1798734934923, '\x970093000100cf5562dc394a459dd1ce72ec79759196a177cf23d825e4449eb2e56a6ace002fa41f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 1173596905744888443, 14384, 2880, 1798734934932, '\x970093000100d3a739033aa2ec2d43ce72ec79759196a177cf23d825e4449eb2e56b6bce002fa429919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 1953364930005223060, 14442, 2897, 1798734934949, '\x970093000100cf1049742af46bf27bce72ec79759196a177cf23d825e4449eb2e56c6cce002fa42e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 7557545413220312524, 14500, 2911, 1798734934963, '\x970093000100cf1b1bbf0df1aac694ce72ec79759196a177cf23d825e4449eb2e56d6dce002fa449919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 8953115710293973672, 14558, 2938, 1798734934990, '\x970093000100cf68e1cb8300e125ccce72ec79759196a177cf23d825e4449eb2e56e6ece002fa453919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -3264259944155039598, 14616, 2947, 1798734934999, '\x970093000100cf7c3fdb4d890a9aa8ce72ec79759196a177cf23d825e4449eb2e56f6fce002fa46d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 3431914347863184040, 14674, 2961, 1798734935013, '\x970093000100d3d2b304e0261a3892ce72ec79759196a177cf23d825e4449eb2e57070ce002fa479919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -7228485044465448876, 14732, 2970, 1798734935022, '\x970093000100cf2fa09bea93f392a8ce72ec79759196a177cf23d825e4449eb2e57171ce002fa483919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 6787760184406309481, 14790, 2981, 1798734935033, '\x970093000100d39baf43267469c854ce72ec79759196a177cf23d825e4449eb2e57272ce002fa48e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 2139202043852276702, 14848, 3009, 1798734935061, '\x970093000100cf5e32f7ecb413fa69ce72ec79759196a177cf23d825e4449eb2e57373ce002fa4a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -8527716198528145478, 14906, 3014, 1798734935066, '\x970093000100cf1daff8ecc69ac3dece72ec79759196a177cf23d825e4449eb2e57474ce002fa4b0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 4911672033141359898, 14964, 3027, 1798734935079, '\x970093000100d389a7774c9962a7bace72ec79759196a177cf23d825e4449eb2e57575ce002fa4bd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 8709063889602404690, 15022, 3039, 1798734935091, '\x970093000100cf4429c3b0e49c851ace72ec79759196a177cf23d825e4449eb2e57676ce002fa4c9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 8677895680590379651, 15080, 3059, 1798734935111, '\x970093000100cf78dccf7709eee152ce72ec79759196a177cf23d825e4449eb2e57777ce002fa4dc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 7798743301233913397, 15138, 3065, 1798734935117, '\x970093000100cf786e1424df7c7a83ce72ec79759196a177cf23d825e4449eb2e57878ce002fa4e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -7744065382870499515, 15196, 3074, 1798734935126, '\x970093000100cf6c3ab3b684812e35ce72ec79759196a177cf23d825e4449eb2e57979ce002fa4ec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -3093068283002602843, 15254, 3087, 1798734935139, '\x970093000100d394878d90689abf45ce72ec79759196a177cf23d825e4449eb2e57a7ace002fa4f9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -8739347039427573313, 15312, 3104, 1798734935156, '\x970093000100d3d51336c8cd9a3aa5ce72ec79759196a177cf23d825e4449eb2e57b7bce002fa500919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -4823428242649571938, 15370, 3111, 1798734935163, '\x970093000100d386b79a2bb20ec9bfce72ec79759196a177cf23d825e4449eb2e57c7cce002fa510919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -92152502029658011, 15428, 3123, 1798734935175, '\x970093000100d3bd0fbd91a5491d9ece72ec79759196a177cf23d825e4449eb2e57d7dce002fa519919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -7924167995865693432, 15486, 3144, 1798734935196, '\x970093000100d3feb89bc9a35bd865ce72ec79759196a177cf23d825e4449eb2e57e7ece002fa530919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 5700127753605602738, 15544, 3157, 1798734935209, '\x970093000100d39207b33119e80308ce72ec79759196a177cf23d825e4449eb2e57f7fce002fa53f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -914105294180343390, 15604, 3166, 1798734935218, '\x970093000100cf4f1aebfdc801ddb2ce72ec79759196a177cf23d825e4449eb2e5cc80cc80ce002fa548919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 2293296834138529823, 15664, 3177, 1798734935229, '\x970093000100d3f3507213fd13a1a2ce72ec79759196a177cf23d825e4449eb2e5cc81cc81ce002fa552919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -3329358673214661847, 15738, 4187, 1798734936239, '\x970093000100cf1fd36d51fb5ae01fce72ec79759196a177cf23d825e4449eb2e5cc82cc82ce002fa944919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 3197690782496253608, 15814, 4193, 1798734936245, '\x970093000100d3d1cbbded292c9b29ce566bd44a9196a177cf23d825e4449eb2e5cc83cc83ce002fa94b919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 4882822061362586762, 15887, 4201, 1798734936253, '\x970093000100cf2c607ad3183ae6a8ce2f8b8ac89196a177cf23d825e4449eb2e5cc84cc84ce002fa952919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -3370458838110088906, 15950, 4222, 1798734936274, '\x970093000100cf43c344cb64f5248ace447419f99196a177cf23d825e4449eb2e5cc85cc85ce002fa963919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 8464760969694113962, 16078, 4229, 1798734936281, '\x970093000100d3d139b98b505f5136cec88cec099196a177cf23d825e4449eb2e5cc86cc86ce002fa96d91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 7893958329516636028, 16160, 4249, 1798734936301, '\x970093000100cf7578df40f33570aacef5a4fef99196a177cf23d825e4449eb2e5cc87cc87ce002fa97f919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -2805750622068750341, 16212, 4257, 1798734936309, '\x970093000100cf6d8cf946d693377cce7809f8449196a177cf23d825e4449eb2e5cc88cc88ce002fa98791940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -6764045288574492863, 16370, 4267, 1798734936319, '\x970093000100d3d90ff8acbb42c7fbce7809f8449196a177cf23d825e4449eb2e5cc89cc89ce002fa993919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933362e333136383231362c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 398824066407319453, 16533, 4285, 1798734936337, '\x970093000100d3a22148a5c1dcdf41ceabf922479196a177cf23d825e4449eb2e5cc8acc8ace002fa9a0919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933362e333239373138382c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 4521344631262164394, 16722, 4301, 1798734936353, '\x970093000100cf0588e8601615c79dce867516829196a177cf23d825e4449eb2e5cc8bcc8bce002fa9af91950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 2718488241608023041, 16906, 4320, 1798734936372, '\x970093000100cf3ebf0afcad8035aace16aca17a9196a177cf23d825e4449eb2e5cc8ccc8cce002fa9c991950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -7790171212370741967, 17103, 4337, 1798734936389, '\x970093000100cf25ba02a70f1f5c01ce748439899196a177cf23d825e4449eb2e5cc8dcc8dce002fa9d291950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -393840662430244167, 17245, 4390, 1798734936442, '\x970093000100d393e3c08e732af531cebbe47c299196a177cf389dfc1942aa69af0101ce002faa089291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f666365646534616561306337623766382f323937393663613062313062373865632fc40e22636c69656e743a33303932392200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -6241664069006373742, 17966, 4417, 1798734936469, '\x970093000100d3fa88cc0111bda2b9ce60ef99e99196a177cf389dfc1942aa69af0303ce002faa2991950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638c4f97b2270726f6772616d223a2266636564653461656130633762376638222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933362e343637313033322c2273747265616b5f7374617274223a313739383733343933362e343637313033327d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -6032300413789855970, 18417, 4546, 1798734936598, '\x970093000100d3a9612799578e4c92ce8a56e5999196a177cf23d825e4449eb2e5cc8ecc8ece002faaa891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933362e343637313033322c2273747265616b5f7374617274223a313739383733343933362e343637313033322c2272756e73223a5b7b227363686564756c6564223a313739383733343933362e302c2274726967676572223a226d616e75616c2d3439393563326562227d5d2c226c6173745f74726967676572223a226d616e75616c2d3439393563326562227d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -3725046276719254990, 18570, 4566, 1798734936618, '\x970093000100d3ac48f6bbf19d1f1ece941c5aee9196a177cf389dfc1942aa69af0404ce002faabc919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a33303932392c2273696e6365223a313739383733343933362e363134313633322c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 6812897808797560154, 19192, 4594, 1798734936646, '\x970093000100d3cc4dfa25c041e232ce621ad4c19196a177cf389dfc1942aa69af0505ce002faad791950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933362e343637313033322c2273747265616b5f7374617274223a313739383733343933362e343637313033322c2272756e73223a5b7b227363686564756c6564223a313739383733343933362e302c2274726967676572223a226d616e75616c2d3439393563326562222c2273746172746564223a313739383733343933362e363337363030322c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343739383734383836343536372c22776f726b6572223a22636c69656e743a3330393239222c2273746172746564223a313739383733343933362e363337363030327d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3439393563326562222c226f776e6572223a2232393739366361306231306237386563222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 3508406129800012600, 19955, 4621, 1798734936673, '\x970093000100cf5e8c4675f86a6d5ace451f444b9196a177cf389dfc1942aa69af0606ce002faaec91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032362d31322d33315431363a33353a33365a2f6d616e75616c2d3439393563326562222c227363686564756c6564223a22323032362d31322d33315431363a33353a33365a222c2273746172746564223a22323032362d31322d33315431363a33353a33362e3633373630305a222c22656e646564223a22323032362d31322d33315431363a33353a33362e3635353131315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3330393239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501597b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933362e343637313033322c2273747265616b5f7374617274223a313739383733343933362e343637313033322c226c6173745f74726967676572223a226d616e75616c2d3439393563326562222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733343933362e302c226f776e6572223a2232393739366361306231306237386563222c226c6173745f656e646564223a313739383733343933362e3635353131317d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -8737920852154356512, 20010, 4629, 1798734936681, '\x970093000100cf30b05cc966886338ce5480a6689196a177cf389dfc1942aa69af0707ce002faafd919327cf0cdba38013ffe270c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 697880331524753066, 20065, 4711, 1798734936763, '\x970093000100d386bcab47cbdc6ce0ce9475ca599196a177cf389dfc1942aa69af0808ce002fab4c919327cf0cdba38013ffe26fc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -15757322993690756, 20106, 4729, 1798734936781, '\x970093000100cf09af5e76c843c6aacec5ca05409196a177cf389dfc1942aa69af0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -4573643547888340738, 20609, 4750, 1798734936802, '\x970093000100d3ffc804cc5859977ccec5ca05409196a177cf23d825e4449eb2e5cc8fcc8fce002fab7691950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733343933362e343637313033322c2273747265616b5f7374617274223a313739383733343933362e343637313033322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3439393563326562222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733343933362e302c226f776e6572223a2232393739366361306231306237386563222c226c6173745f656e646564223a313739383733343933362e3635353131317d0000c2c200c2c2c290cf0cdba38013ffe25e0001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 80379323924795163, 0, '\x78019b7c9ee7f6e2fabd1b5bf6c3197718041980e008035c04ce980c9238c70424ce0a779c6370606038c438a1810100ab761e15');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 80379323924795163, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3560086579619479500, 0, '\x78019b7cdee8d9d53b2db3362f3fcf737b7183f0ff47717718046d44ce32f79fdbb5f7b6e9110698780a8c1137d9868181e11c1390382bdc7b8ec18181e110e384060600e5bd22cd');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3560086579619479500, 1, '\x7801014000bfff97909090909292cf059ceb513323c9fd94cd024f0a80a092cf23d825e4449eb2e594cd038f3581359c02c214cf0cdba38013ffe25e00009090c2000000a090901c711e9d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3560086579619479500, 2, '\x7801cd54bd8ed34010be9c74c0711c02414581a2150804b978ed8d633b2d50d15050815058db9bdc12c76bf60738224b3c028a64d1d0f12aa6e601e878016a2a988d2fc97184820ea788767ebf99f9663e7c9cd77b232e9576e223cd54556f6ffddcd9696dcdeb0b8d38119930b2aa77c692b1bcb5bd0daa630f362df451556f35f6171b7bf6a6e092e763f0c8a866f2cc99d6970b5f3fbdbbf2f3db705edf7a698404b13396c214ca792de48449e5e0dfbfa8aa2fcd504ea70c0dd0222e2a77775781e2797d7d19e8858895b330b9e96178384a43fcea736bf27b8036e85007a56cc473aeb9c8d16086263c4f21834a0e596a3206fa445a0dc26dd276e1770744fa2d081e18290ae63ca2922b9051ad6df50a0dc20e8a693211a3d1105e6e1777d00b0e5a699fb88bcb0e1ab39c41d18b9c2ea430520909b6411406a41711af4b02378afc5e07292d199d0ca106a9375b70352ca8510c706b6958076554e9a1967c3c6610144d696e6876e0f7626f84c308b04a9608995a0748beb056264998b270d71000b7780d38214494101f333262a3a84fd33480180b37963751d64e7e2fe847fdb0dcbfba03b4f0fe3a93573063285f39611a93b09f84848c023f8ec3aafe314385146349a790f9b41a321f8a3509fe9f194ec5822f401d531442ea6e22a6058c38e619d747dda6e5805ec1ee246c08fc4a26ca40896e48dc1e266ee897fbfb76cdee2e9b9609305931d9be4e6f4550d5f767d01005d44049c659ae2145c161b204475e04e9789ec0ca9c18abdbf330d00ccc989c724b58b73c7b76b549cfe735de0c40b1292d0e8564a751c0cceefd3b8a08fb274178e5b9732b10745e5f5b8290065872729d71557f9f215b6373082c071c0f7bfd03d73b20ee63b73f20fe80784f9c3f99bfdc6bebbcc9c50ec86e9add8d4d065d9f04d8234fc0ee98fb9badec1604d66a7d1660d59adbb61a553323301246035bec654b456e6fcef1f22e57babc7cd912e3f6b225f6a099755352aa694c1573787e900a13ebaa7e3c43faa8b0119732887af27ab6974e204f8401ded85b20b294592e791877fd0ef418d8f114d1bc0ddd7e56eeed591437fe82028a88c51ba7f9abea872b048de474fe95d4deca4c8c21e93abfdbe44f198539b8e5f9f3adadf78bef173ba5215b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3560086579619479500, 3, '\x78019b3e61cab4f33cb7173708ff7f147f8e552d860144781f5e70082e9c00178e41164e840ba7200b27c1854b81c213400000947e3056');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3560086579619479500, 4, '\x7801ed554b6f1251142ea5be5aa0ad353171619a1b8da69d760686616658ebdec49dc690799c815b602ede7bc7b612127f429386f803fc232e70edca956ef48fe8b9bc21a5d4859b46589073ef771ef77ce77c7c3c3bfbb172ffbc97892817520f5883253cf579ee60b5db4b730853a9d4ca796f7d00adb218d2089c32d7babd35c1589c4e2bdcc60007cd963cbd81c0a1ed9f4a10cace0def4f5a94d3b87a138ff6df268c7b12f4060bea42ef031e170c65e9c6ecc7be8578e362bc80a6d7aa310ef34ece6d747a3272aa7296b4847ecc781db898c7ba7710fb688415d293c9a42296489f9de8839f75043e5d000c3de9f99e009dc607214b7cb981e09723f011f32731d118d7e284bee99402c73423dbf27d477703d332c08c20724b5e18daf3d506198c5b5818f71d3e90b258e8f381b3e8f670a19b7a355c0192ebf6beb549ec358194499fb55d7c0dd14808118da9c4d4a4dc26751a870810410dc2a401781f7075438c5d73378fdf3d3c92eff1e079c2590bf4171ea702cf3c29d51809527634e27b419d455105adfca1a191238ab75c99c6a1d1d1481562c021eae7cc638a840bc6116bbb8e6d165db37068da79d7b58a1a11928357afe033b9bc08d1c966d524ef8d1a343b968ab0d9a134a2cde5fddcea7e4995ae63b734c293186978dd1e538c744ff51dc9929c56ab807490a617275ee3c02afa85c8705cd279a391862764e5124836b78a743c18d1a1d28d45a2cfc6f6f2f66f63fb7ffe6fff7cfbd532e016c02c6396691b05737a0171a386dba8365ab23ae002bb46516d57d1714a45ab606b64a0a9c872d0a010cbb269b805171779718ece15f8d7083bc6ddc6b0f37288a1a9a8d4a081e54b9e4027bb95febbc5bddbed3d6b931a132804c3aa31688b62c07ef1583b8d03d4b7a979b6f2f86ecb4518f02655f294ef6c6ea6be66be7ffab0f3fb57f86f947ea7dbcbcdf6359319e70c96caf93d9cff57d773fe97c807ea13048c87fd191f8a8d48820084626ef2f7803275c99cf593403c883271b28a76c92d399decf6daca197efe00e0ce008b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1253892651888797595, 0, '\x78019b7c3e34e98ea597ebdc8be7796e2f6e10feff28ee0e836085c6596efd73456f2a4b8f30c0c4b3608cb8c9150c0c0ce79880c459e1be730c0e0c0c8718273430000079782155');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1253892651888797595, 1, '\x78019b3e0108264f3acf3ae775a0b1f2c9bf53ce32f973352c98745eedc826b3cb217fd4a69ce5fc091650bea1fac465dea6a753ce72eb673666ce613aa4719ee7f6e206e1ff8fe21818264c38c4c0c0b060c20400abbc27cb');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1253892651888797595, 2, '\x7801cd57cb6ee444144d22655e498088879864268f12110374daef576f81152c580c9b41a3c68f72c7e96e97a9b299092d4b7c026ac9e203f815b3e60360c50fc01636c3adb65dfd487794a059a4b3887cebdebaa74e9dbab7eae73fd6de1f975b6144592a7917296645b9b1f66a73737d6d5c6e57669f0c48468b72b347318ed7373660a88ec0c324bd28cab5caff8dca1fbf4c221ac53d8818b829a677eeacffb6fdfb2f3fbefdeacfeeb8fcf0bb8c50304b3d4ab284492f08ed63ca2479fee714e55b2314bb438c3a68322fcaefdf171379d79d48098a72574cc4b04fe200e58f1f8b99cec6e54103e99c784c9a243b5165f890580a488b5fd7fb6286c9e8118ca1160a7018c5511a91187546a81fc1cc1dc4fc331c64030ce33ee523483ed28e14f8fb184ce90f60f83ca324c1d2572e8d18d8dc34e53c32d4b15bc873fd3e09c32e7c296db985ce2318a5fc536ecb790bf5708c81be494e05526494110abe96635b9aee686a5bb314c731f4166229c56ebf0b6ba0e9728f88751337631870a734c32d347059da4d69d4eb6198140ddd387307a786eea9a16c3b8095028134e001907ce2cd32dfc78cc39d4200dce405e084291c5f3364ac8538744c37082c98631286e36a966990a15ba663daf9ce3b9b203075e59e7c0f6a81e533c90e3ccd367d5bd342cbf03cbb28ff19a184921e758790797118329f91a99c6ecf1e0ec9442f209d2c49084ddb3e1926b0c55e3488d28b764539a067700a7ddc057df97d96c112155b537459536c23dfd9e107f6708eb44aec0b4a3e174aae866f0f0d97a4acb73555360d63a592a70ed714b26c99beae78fc6c5e47c83a3f808d90d5500d75071b816ab98ea7baab84acb741c7a6a199f9f1132e646df59e08252bd8b21ccf776cc3520dcff68af2df59252f0e4f957cdbf6f07548f9f8984bf99386b60101b58ba2ccbf165b8555949f8de06c33a872c81f44384e81a1248222a5c98eea807ea2d8873e3253a1145d95a162821ba6c388d75e25bf7b5734856fc7a5bc1c00c343373923142fa280f2f3e9cd5138b2310b42cdefdd1320dc71d99a07214ef4121a1450cd0d69d0db8a29eb960e276c8686fd7d81201c97ca0a04ab7850fcff03c3d22c5983962560a8f9a34702466f5cee35306806957fb645cb45f9d708f1cdaeae09bca049aaac9aa78a7aaa294f15b3a3191d4d7d265dee664dafe6c1cb42404693eec9fbdd3287b601b855ed19f8d5fd6cb917ef6c16f79ab67a689fd5cd4768b6122b38912c850ec0ef3d018979adaa1b72d3a6f3dd5d7e42f6e72811d2e0cb074efeae3999568825a4e8829499ca7835293a5fc655a440fd33f9665e4d4a5d25275eaf879493134eca9386147e73cba64a09dcd4f55c86a5283e0d48e6a545f97484d28b84d3dcd86065b317cea32608ec3ec9a0aaf04b0f190498571a5596db7070a2006ac737c88d8f4082cff3ad2d8ee283152860673df252aafe15e51702416559cc2facfc5238203d483acdaf54f903ec823895fcc1039ef8a385c44215cd5266d6ffb5c87e79fdb56a9aa81b107078c8719cacc2b1c0c0970283586bbd03350261be060507073cf5761539f39879f890db776afbfc6be6ddf7f86ba689699e3355c49b75c4e27b666f4f5426fcd3e4f71f01a8460c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1253892651888797595, 3, '\x78019b3e61c6b4f33cb7173708ff7f147f8e552d860144781f5e70082e9c00178e41164e840ba7200b27c1854b91855361c229cac8c26970610764e174b87024b270065c380d283c010400cb5d5bfe');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1253892651888797595, 4, '\x7801ed564b6f1b451c8febf06aeca4a184400bad3d896929aef7fdca19ee48f4020845fb987536b677cccc2e6d892cf1112255161f802fc2c19cb9c0092ef48bc07fd6bb6b7be3e7a1128aba3e5833f3fb3fe6ff9adfcf97977f6fb55e8c2a7e405924b8a44b625afab5b07163382a53ec954aa5ad17a39b63689b84b80cc0a9e5f670b4cd0809cb658edb19e370af1f3d7f0380e9da791e61c6d7bbe9f9b37e4083b0fd266c7df67d4ca81d61a14bdc0e1312404316f94a10673fe32dc08bf3f10cf7ecfe19a1b82864be0d420f32a13625719f094f09ed60ca8a58eb1dc01e675816d9513cf188c491439e09e3bf9b007cb800e8d991edd80c0b41f8d823b113ed00f8ab0c7c4e9c894e58e4be989ea398ba6b2a8a6f688e630a96ab6822567cec5bbaed7946d15bb7027ae5857a7f800b06246442517115c4ee2d14e3b7c66b407687a33f2f5068f7303a4149d66a701bd4441ef6833088c0343ab9409d20f400c0dc33ecc55d0ce72ee52748ac2935097e8f602bfa1136be8829e963e14b9b060cf6ec28e265c4d089d9448eed7688ef9fc24a6a894d741ec029e54bb1250e9aa88d430c4594d894c0444c19a180352cd350544b915b8a215996a636118b28b63ba7704d1acd430caa555ec98fb200cd96254fd86c518afedeea78de1afe56d2af63b49a88c621a4e1db8b3cc590eea9b843b2221ab4db18d2817a7618dbddc79aeac8be685a68f05d13756d169d2e8154776f403aee64e9e0e6f2219164637f75f8f721fcffbc0e7f31fcbc19a00bf06cc634c5106565ba01a1a3d26ee41d1d910e8606b6449577976a9abaaac946138d672a64d9ed06388c4e14d1922d68e4c536066be4bf89c853e86d505b1c87a03a60a767b80bee4734c683eaadf2668dfbee70f4f9053a230c0641ea3528ed07a030711e7c0f4217e6db543d6b12dc5bb30086692fe0e3491aeced957eaffcf5cb4fb7ff7de9bd9a497f7b38da9d8d6ba592db74578ef3f7a0febfb99ef5bf627cc07cc22ea15e52e3e9b061b1eb62c63337791e604c2da9b3c4080ec75a26429a6ae8966e0eaafbdb5078550696422fe5530730956677de1f13aa83838428a560cea80e01ba33b5fe20a55487871c59494f124ef52140b38d8454f18dbd0c91b2aa3bb0d7cce6e5f8f91a23e6d32ac9b90b02d2028145bc4a723f02a9f57895e47d0cd8466681330ce055b94f33c4ea1e203f5d84bcc2acee03fa498686d7604a2b7f1b329a2761c3b01cd7323543d61cd311645ff6550b6b9e6cd89623db85375d166ba05859ac38e75645cd7590bbbf588e5f1daf8341c3d11f79c38e23f53fa6576a4b91455dd316b2ab0c30a8d7794d17387f5e0957d995ac1cad11d163986fda350cd70a76a5722a7c853a8986eeaa928397b0ab09a48e38bbba9b556cc2ae66d3d15823fe0d88ffcbd7f11fb3db3cb8f3a88fda52754354d40df995ba11bfca8d2c2158535e660f5f71285e2158f5634eb03669de4f366658e0bb6249a208179e6258474739db397f4513ffc1158a55abe54683d553fd21f4c0d7d7b207e653aca9025a876225b36a49a5cda558500c86ae6b8a3ea837b6b72ee1fb0f1daa058d');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
