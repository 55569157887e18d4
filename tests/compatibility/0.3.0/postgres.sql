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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -6063458343684937312, 377, 135, 1799422350405, 744, '1799422350032845/base/16384/', 'run 7728460141278650751/00000001/16384/1799422349179385', 929397160010805437, 929397159824027436, 2, 20042, 0, 801034842497141929, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 199, -3705185417593261291, 35545, 3316, 1799422353782, 1163, '1799422350032845/base/16384/', 'run 7728460141278650751/00000001/16384/1799422349179385', 929397160652181213, 0, 0, 0, 120, 231791222643867562, 5, 22959);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -7760495215407390519, 78, 15, 1799422350285, '\x970093000300cf0ce5e1caee916f2c009196a177cf1929b98455f620b60101ce00e56d499291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -293829861621413921, 97, 42, 1799422350312, '\x970193000300000090cf0ce5e1caf9b370bd00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -21142692625079320, 178, 95, 1799422350365, '\x970093000300d3fbec1b4c31a747dfce148f51439196a177cf3df9750ea2b500550101ce00e56d999291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 5508856725268375033, 219, 98, 1799422350368, '\x970093000300d3ffb4e2d5447ca3e8ce28cac46e9196a177cf3df9750ea2b500550303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 5553081302441700216, 336, 129, 1799422350399, '\x970093000300cf4c7364012424a5f9ce28cac46e9196a177cf24a1f164ba80d8800101ce00e56dbb929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -6063458343684937312, 377, 135, 1799422350405, '\x970093000300cf4d108205e8e6ab78ce9e2c857e9196a177cf24a1f164ba80d8800303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 2461849088295083169, 71, 21, 1799422350487, '\x970093000300cf0ce5e1cb1fee0edd009196a177cf0cd1f3237eec9c030101ce00e56e129291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -6425429285214597404, 146, 27, 1799422350493, '\x970093000300cf222a3eb3ce729ca1cecba453189196a177cf0cd1f3237eec9c030303ce00e56e19919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, 2865963832276846483, 218, 29, 1799422350495, '\x970093000300d3a6d44a1bc5644ee4ce4cf0febf9196a177cf0cd1f3237eec9c030404ce00e56e1c919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -2947675697936592617, 279, 31, 1799422350497, '\x970093000300cf27c5f2ebc1fa8793cef65a1d149196a177cf0cd1f3237eec9c030505ce00e56e1e919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 8459146228791728329, 407, 34, 1799422350500, '\x970093000300d3d717c091f7701117cebc3a74ed9196a177cf0cd1f3237eec9c030606ce00e56e2091950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -8087719727803281519, 488, 36, 1799422350502, '\x970093000300cf7564ecad363758c9ce02bdc2489196a177cf0cd1f3237eec9c030707ce00e56e22919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 1063280713032508627, 538, 37, 1799422350503, '\x970093000300d38fc2a5c2155dcf91ceabc12f5e9196a177cf0cd1f3237eec9c030808ce00e56e2491940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 3729663693852060929, 695, 45, 1799422350511, '\x970093000300cf0ec1882cccd3a4d3ceabc12f5e9196a177cf0cd1f3237eec9c030909ce00e56e2b919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e353130313233332c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 3242980645073409577, 971, 50, 1799422350516, '\x970093000300cf33c26d5e73b92d01cef2adc3969196a177cf0cd1f3237eec9c030a0ace00e56e3191950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0ce5e1cb1fee0edfc0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e353130313233332c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0ce5e1cb1fee0edf00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 6152683163254636226, 1132, 54, 1799422350520, '\x970093000300cf2d0161b6f3115629ce4b5fde589196a177cf0cd1f3237eec9c030b0bce00e56e34919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e3531383838352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -5126472953690714932, 1306, 59, 1799422350525, '\x970093000300cf5562b8bd1951bec2cedfb68a369196a177cf0cd1f3237eec9c030c0cce00e56e38919c01c42471756f726174652f6c6f636b732f66697273742532307368617265642532306c6f636b2fc44c7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e3532333135372c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 619058925612900470, 1495, 67, 1799422350533, '\x970093000300d3b8db1c02849e0cccce1f4ca5409196a177cf0cd1f3237eec9c030d0dce00e56e4191950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 661767237418066943, 1678, 72, 1799422350538, '\x970093000300cf089756d01c312076cea6be3e899196a177cf0cd1f3237eec9c030e0ece00e56e4791950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -5568185463219426291, 1874, 75, 1799422350541, '\x970093000300cf092f11cbd64ba3ffcea542616e9196a177cf0cd1f3237eec9c030f0fce00e56e4a91950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 1534119057295491479, 2017, 110, 1799422350576, '\x970093000300d3b2b9d4d29d4fec0dce927423389196a177cf08e09059f40f87820101ce00e56e6c9291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f613365313162396463376435313164302f636161663366333836633030633033612fc40e22636c69656e743a32383933312200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -7079790122645500100, 3410, 115, 1799422350581, '\x970093000300cf154a49278d414197ce885abf879196a177cf08e09059f40f87820303ce00e56e7191950b9495c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f61336531316239646337643531316430020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c095c43571756f726174652f6a6f62732f66697273742532307368617264732f76657273696f6e732f61336531316239646337643531316430020000c095c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020000c0949c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f61336531316239646337643531316430c5012f7b2270726f6772616d223a2261336531316239646337643531316430222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303134392c2273747265616b5f7374617274223a313739393432323335302e3538303134397d0000c2c200c2c2c2009c01c43571756f726174652f6a6f62732f66697273742532307368617264732f76657273696f6e732f61336531316239646337643531316430c4f57b2270726f6772616d223a2261336531316239646337643531316430222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c49c7b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303137312c2273747265616b5f7374617274223a313739393432323335302e3538303137317d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 8254016791552887656, 3576, 119, 1799422350585, '\x970093000300d39dbf8864cf654f3ccea5a846439196a177cf08e09059f40f87820404ce00e56e75919c01c41d71756f726174652f6c6f636b732f66697273742532307368617264732fc44d7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e353834313031322c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 1493655432135675159, 3904, 123, 1799422350589, '\x970093000300cf728c288a4e9e8b68ce34e222e29196a177cf08e09059f40f87820505ce00e56e7991950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f737461746502000fc0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4b77b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303137312c2273747265616b5f7374617274223a313739393432323335302e3538303137312c2261646d6974746564223a3930373631343431343639363436347d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -418539840730410730, 4279, 166, 1799422350632, '\x970093000300cf14ba87b3a9478d17ce3f27ad1c9196a177cf08e09059f40f87820606ce00e56ea4929c01c42c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246302fc4697b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e363330353736312c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2263616166336633383663303063303361227d7d00cd2710c2c300c2c2c2009c01c42c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246312fc4697b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e363330383033332c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2263616166336633383663303063303361227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 131766731155460803, 5022, 177, 1799422350643, '\x970093000300d3fa310c3b7cea5116cefb8c10ad9196a177cf08e09059f40f87820808ce00e56eae92950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020011c0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4f87b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303137312c2273747265616b5f7374617274223a313739393432323335302e3538303137312c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363436367d2c2261646d6974746564223a3930373631343431343639363436347d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020011c0919c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c4f87b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303137312c2273747265616b5f7374617274223a313739393432323335302e3538303137312c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363436377d2c2261646d6974746564223a3930373631343431343639363436347d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -1621406044989781517, 5354, 182, 1799422350648, '\x970093000300cf01d42124d3bc52c3ce378eebcd9196a177cf08e09059f40f87820a0ace00e56eb491950b9195c43c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246302f303030303030303030303030303031320400cf0ce5e1cb1fee0ee5c0919c01c43c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246302f30303030303030303030303030303132c47d7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e363330353736312c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2263616166336633383663303063303361222c226861735f72657475726e6564223a747275657d7dcf0ce5e1cb1fee0ee500c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -3424544827300946950, 10970, 417, 1799422350883, '\x970093000300d3e5011a0eca512feeceeadaba449196a177cf0cd1f3237eec9c032424ce00e56f9f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 1052175662104377609, 6388, 188, 1799422350654, '\x970093000300d3e97f9bcaebb689f3ce88d0aab39296a177cf08e09059f40f87820b0bce00e56eb891950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020014c0929c01c41d71756f726174652f72756e732f66697273742532307368617264732f30c501117b226964223a226669727374207368617264732f7368617264732d322f302f323032372d30312d30385431353a33323a33302e3634355a222c227363686564756c6564223a22323032372d30312d30385431353a33323a33302e3634353931365a222c2273746172746564223a22323032372d30312d30385431353a33323a33302e3634353931365a222c22656e646564223a22323032372d30312d30385431353a33323a33302e3634373235335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c501057b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303137312c2273747265616b5f7374617274223a313739393432323335302e3538303137312c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363436367d2c2261646d6974746564223a3930373631343431343639363436347d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd96a177cf08e09059f40f87820c0bce00e56eb991950b9195c43c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246312f303030303030303030303030303031330400cf0ce5e1cb1fee0ee6c0919c01c43c71756f726174652f6c6f636b732f66697273742532307368617264732532467368617264732d32253246312f30303030303030303030303030303133c47d7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e363330383033332c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2263616166336633383663303063303361222c226861735f72657475726e6564223a747275657d7dcf0ce5e1cb1fee0ee600c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -5787666385682850000, 6836, 225, 1799422350691, '\x970093000300cf0e9a1430a50af909cee1339b499196a177cf0cd1f3237eec9c031010ce00e56edf91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501347b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303134392c2273747265616b5f7374617274223a313739393432323335302e3538303134392c2272756e73223a5b7b227363686564756c6564223a313739393432323335302e302c2274726967676572223a226d616e75616c2d3162356239333231227d5d2c226c6173745f74726967676572223a226d616e75616c2d3162356239333231227d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -1659881510665455672, 6990, 231, 1799422350697, '\x970093000300d3afae14162ae79f30cea1c0b4a09196a177cf08e09059f40f87820d0dce00e56ee4919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335302e363935323633392c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 8990804759257795756, 7607, 242, 1799422350708, '\x970093000300d3e8f6ea8f7b8bf7c8ce45a7a0c89196a177cf08e09059f40f87820e0ece00e56eed91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020018c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501dd7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303134392c2273747265616b5f7374617274223a313739393432323335302e3538303134392c2272756e73223a5b7b227363686564756c6564223a313739393432323335302e302c2274726967676572223a226d616e75616c2d3162356239333231222c2273746172746564223a313739393432323335302e37303430362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930373631343431343639363437332c22776f726b6572223a22636c69656e743a3238393331222c2273746172746564223a313739393432323335302e37303430367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3162356239333231222c226f776e6572223a2263616166336633383663303063303361222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 2213254599361142413, 8370, 247, 1799422350713, '\x970093000300cf7cc5c14b1073ccacce8dc24dc59196a177cf08e09059f40f87820f0fce00e56ef591950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502001ac0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30385431353a33323a33305a2f6d616e75616c2d3162356239333231222c227363686564756c6564223a22323032372d30312d30385431353a33323a33305a222c2273746172746564223a22323032372d30312d30385431353a33323a33302e3730343036305a222c22656e646564223a22323032372d30312d30385431353a33323a33302e3731313134395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501577b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303134392c2273747265616b5f7374617274223a313739393432323335302e3538303134392c226c6173745f74726967676572223a226d616e75616c2d3162356239333231222c227265636f72646564223a312c226c6173745f73756363657373223a313739393432323335302e302c226f776e6572223a2263616166336633383663303063303361222c226c6173745f656e646564223a313739393432323335302e3731313134397d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 1505097438065331951, 8425, 250, 1799422350716, '\x970093000300cf1eb70f54f06b9e8dce9b8f85a79196a177cf08e09059f40f87821010ce00e56ef8919327cf0ce5e1cb1fee0ee7c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 432271906271670190, 8480, 353, 1799422350819, '\x970093000300cf14e32e25443c0eefce98de9d099196a177cf08e09059f40f87821111ce00e56f60919327cf0ce5e1cb1fee0ee3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -635537016392455989, 8547, 357, 1799422350823, '\x970093000300cf05ffbd022bb42faecec85e15339196a177cf08e09059f40f87821211ce00e56f61929327cf0ce5e1cb1fee0ee5c29327cf0ce5e1cb1fee0ee6c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 1575939486544844313, 8602, 358, 1799422350824, '\x970093000300cf05ffbd022bb42faecec85e15339196a177cf08e09059f40f87821412ce00e56f64919327cf0ce5e1cb1fee0ee4c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -7319944163388623478, 9327, 361, 1799422350827, '\x970093000300cf15dedc9d03045619ce293c4e259196a177cf08e09059f40f87821515ce00e56f6791950b9195c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465020016c0929c01c41d71756f726174652f72756e732f66697273742532307368617264732f31c501117b226964223a226669727374207368617264732f7368617264732d322f312f323032372d30312d30385431353a33323a33302e3635315a222c227363686564756c6564223a22323032372d30312d30385431353a33323a33302e3635313032305a222c2273746172746564223a22323032372d30312d30385431353a33323a33302e3635313032305a222c22656e646564223a22323032372d30312d30385431353a33323a33302e3635313638395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420313a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f66697273742532307368617264732f7374617465c501057b226e616d65223a22666972737420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303137312c2273747265616b5f7374617274223a313739393432323335302e3538303137312c227265636f72646564223a322c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363436367d2c2261646d6974746564223a3930373631343431343639363436347d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 6505914997291861635, 9368, 363, 1799422350829, '\x970093000300d39a6a5590ed86f58ace85c1ceaf9196a177cf08e09059f40f87821616009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -8510966352247425260, 9868, 367, 1799422350833, '\x970093000300cf5a49a7386077c683ce85c1ceaf9196a177cf0cd1f3237eec9c031111ce00e56f6e91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502001bc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501687b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335302e3538303134392c2273747265616b5f7374617274223a313739393432323335302e3538303134392c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3162356239333231222c227265636f72646564223a312c226c6173745f73756363657373223a313739393432323335302e302c226f776e6572223a2263616166336633383663303063303361222c226c6173745f656e646564223a313739393432323335302e3731313134397d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -7460452691130271408, 9926, 374, 1799422350840, '\x970093000300d389e2f93216fd7714ceeadaba449196a177cf0cd1f3237eec9c031212ce00e56f74919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 2292994417029858318, 9984, 379, 1799422350845, '\x970093000300d3987725cdf992b950ceeadaba449196a177cf0cd1f3237eec9c031313ce00e56f78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -704164340250929309, 10042, 382, 1799422350848, '\x970093000300cf1fd25a460304c40eceeadaba449196a177cf0cd1f3237eec9c031414ce00e56f7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 1058871635584635619, 10100, 383, 1799422350849, '\x970093000300d3f63a4e436bd89763ceeadaba449196a177cf0cd1f3237eec9c031515ce00e56f7e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 1218524048843109266, 10158, 385, 1799422350851, '\x970093000300cf0eb1de2475c252e3ceeadaba449196a177cf0cd1f3237eec9c031616ce00e56f7f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 2675656139508792115, 10216, 386, 1799422350852, '\x970093000300cf10e9112a99907392ceeadaba449196a177cf0cd1f3237eec9c031717ce00e56f81919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 2214126791671559888, 10274, 388, 1799422350854, '\x970093000300cf2521d7152883bb33ceeadaba449196a177cf0cd1f3237eec9c031818ce00e56f83919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -1992630677089358520, 10332, 390, 1799422350856, '\x970093000300cf1eba2896094236d0ceeadaba449196a177cf0cd1f3237eec9c031919ce00e56f84919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -5194620152226309152, 10390, 391, 1799422350857, '\x970093000300d3e458c0f4e38aed48ceeadaba449196a177cf0cd1f3237eec9c031a1ace00e56f86919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -486934553210075769, 10448, 394, 1799422350860, '\x970093000300d3b7e9007e6b771be0ceeadaba449196a177cf0cd1f3237eec9c031b1bce00e56f88919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 4286763766210004629, 10506, 395, 1799422350861, '\x970093000300d3f93e0f9a8f0cc587ceeadaba449196a177cf0cd1f3237eec9c031c1cce00e56f8a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -1341677830805692097, 10564, 398, 1799422350864, '\x970093000300cf3b7da4eee0f68695ceeadaba449196a177cf0cd1f3237eec9c031d1dce00e56f8c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 6263908144758102553, 10622, 404, 1799422350870, '\x970093000300d3ed61671f13cf613fceeadaba449196a177cf0cd1f3237eec9c031e1ece00e56f8e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -5260392110521962393, 10680, 406, 1799422350872, '\x970093000300cf56eddf4521fb9a19ceeadaba449196a177cf0cd1f3237eec9c031f1fce00e56f94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 4243425860494643332, 10738, 408, 1799422350874, '\x970093000300d3b6ff553f09123067ceeadaba449196a177cf0cd1f3237eec9c032020ce00e56f96919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 3961117864234690615, 10796, 409, 1799422350875, '\x970093000300cf3ae3ad56657d5084ceeadaba449196a177cf0cd1f3237eec9c032121ce00e56f98919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 2122919121394235076, 10854, 411, 1799422350877, '\x970093000300cf36f8b7b5eb29a837ceeadaba449196a177cf0cd1f3237eec9c032222ce00e56f99919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -1945244913221160978, 10912, 414, 1799422350880, '\x970093000300cf1d761fb1759676c4ceeadaba449196a177cf0cd1f3237eec9c032323ce00e56f9c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -6742746395441481177, 11028, 421, 1799422350887, '\x970093000300d3d079929fa3535bfaceeadaba449196a177cf0cd1f3237eec9c032525ce00e56fa3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -6310285427492681372, 11086, 425, 1799422350891, '\x970093000300d3a26cf3e0c12a3a27ceeadaba449196a177cf0cd1f3237eec9c032626ce00e56fa6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -3421741662153314310, 11144, 428, 1799422350894, '\x970093000300d3a86d5cd646f98964ceeadaba449196a177cf0cd1f3237eec9c032727ce00e56faa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 5716559170567097871, 11202, 431, 1799422350897, '\x970093000300d3d083881662326ffaceeadaba449196a177cf0cd1f3237eec9c032828ce00e56fad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 5960119780481285624, 11260, 433, 1799422350899, '\x970093000300cf4f554c472b274e0fceeadaba449196a177cf0cd1f3237eec9c032929ce00e56faf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 4926188913421207895, 11318, 435, 1799422350901, '\x970093000300cf52b6995cbe5dbdf8ceeadaba449196a177cf0cd1f3237eec9c032a2ace00e56fb2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 1511118570936078951, 11376, 437, 1799422350903, '\x970093000300cf445d56b778f04957ceeadaba449196a177cf0cd1f3237eec9c032b2bce00e56fb4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 5182267250477462115, 11434, 438, 1799422350904, '\x970093000300cf14f8925582241267ceeadaba449196a177cf0cd1f3237eec9c032c2cce00e56fb5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -8051572546966204123, 11492, 441, 1799422350907, '\x970093000300cf47eb1c9b83d97263ceeadaba449196a177cf0cd1f3237eec9c032d2dce00e56fb7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -1689237914170135177, 11550, 444, 1799422350910, '\x970093000300d39043116d76cad125ceeadaba449196a177cf0cd1f3237eec9c032e2ece00e56fba919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 8649182642910229641, 11608, 448, 1799422350914, '\x970093000300d3e88e9f1128c46d77ceeadaba449196a177cf0cd1f3237eec9c032f2fce00e56fbe919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 398754440587388531, 11666, 450, 1799422350916, '\x970093000300cf780811c9d4237489ceeadaba449196a177cf0cd1f3237eec9c033030ce00e56fc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -8741164186262880974, 11724, 453, 1799422350919, '\x970093000300cf0588a90d0fd22673ceeadaba449196a177cf0cd1f3237eec9c033131ce00e56fc3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 148786577981534906, 11782, 458, 1799422350924, '\x970093000300d386b1257c3a6f3d32ceeadaba449196a177cf0cd1f3237eec9c033232ce00e56fc5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 1697951496832874545, 11840, 460, 1799422350926, '\x970093000300cf0210989ab7ef72baceeadaba449196a177cf0cd1f3237eec9c033333ce00e56fcb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 1933413813894625702, 11898, 462, 1799422350928, '\x970093000300cf179055e3e690f831ceeadaba449196a177cf0cd1f3237eec9c033434ce00e56fcd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 6028700056164534241, 11956, 464, 1799422350930, '\x970093000300cf1ad4dd9ebd05b9a6ceeadaba449196a177cf0cd1f3237eec9c033535ce00e56fce919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 262940055422709753, 12014, 465, 1799422350931, '\x970093000300cf53aa3ec2791087e1ceeadaba449196a177cf0cd1f3237eec9c033636ce00e56fd0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -8374266085031794056, 12072, 467, 1799422350933, '\x970093000300cf03a6269658b12ff9ceeadaba449196a177cf0cd1f3237eec9c033737ce00e56fd2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -6830793559827144013, 12130, 469, 1799422350935, '\x970093000300d38bc8a15d4b142a78ceeadaba449196a177cf0cd1f3237eec9c033838ce00e56fd3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 2477759442479248153, 12188, 470, 1799422350936, '\x970093000300d3a1342572cc7a22b3ceeadaba449196a177cf0cd1f3237eec9c033939ce00e56fd5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 6934916514977854339, 12246, 472, 1799422350938, '\x970093000300cf2262c515cfd87319ceeadaba449196a177cf0cd1f3237eec9c033a3ace00e56fd6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 8249196979871489251, 12304, 473, 1799422350939, '\x970093000300cf603dc5d3de3eb383ceeadaba449196a177cf0cd1f3237eec9c033b3bce00e56fd8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -7994642001692248154, 12362, 474, 1799422350940, '\x970093000300cf727b08f273771ce3ceeadaba449196a177cf0cd1f3237eec9c033c3cce00e56fd9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 1099386613628288116, 12420, 476, 1799422350942, '\x970093000300d3910d5374f6b737a6ceeadaba449196a177cf0cd1f3237eec9c033d3dce00e56fda919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -5540886945321838592, 12478, 477, 1799422350943, '\x970093000300cf0f41ce4ce0223c74ceeadaba449196a177cf0cd1f3237eec9c033e3ece00e56fdc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -7096427135759398734, 12536, 480, 1799422350946, '\x970093000300d3b31ad0ae1b7e1800ceeadaba449196a177cf0cd1f3237eec9c033f3fce00e56fdd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 7409003003677895684, 12594, 481, 1799422350947, '\x970093000300d39d846d1e569e48b2ceeadaba449196a177cf0cd1f3237eec9c034040ce00e56fe0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -8903902204942595844, 12652, 485, 1799422350951, '\x970093000300cf66d210fa2e05ec04ceeadaba449196a177cf0cd1f3237eec9c034141ce00e56fe4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 7292383830901528478, 12710, 489, 1799422350955, '\x970093000300d3846efc1e979448fcceeadaba449196a177cf0cd1f3237eec9c034242ce00e56fe8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 4949093978744278171, 12768, 492, 1799422350958, '\x970093000300cf6533c0751eb0179eceeadaba449196a177cf0cd1f3237eec9c034343ce00e56fea919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -8820256518828593064, 12842, 1496, 1799422351962, '\x970093000300cf44aeb6c09313cc9bceeadaba449196a177cf0cd1f3237eec9c034444ce00e573d6919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -2652891629786299943, 12918, 1498, 1799422351964, '\x970093000300d38598276d8765f058cef669d9639196a177cf0cd1f3237eec9c034545ce00e573d9919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 2668890346598753411, 12991, 1500, 1799422351966, '\x970093000300d3db2f091e4afb01d9ce45e7bf2c9196a177cf0cd1f3237eec9c034646ce00e573da919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 388341958955891585, 13053, 1502, 1799422351968, '\x970093000300cf2509cda13d7ce483ceb791a9779196a177cf0cd1f3237eec9c034747ce00e573dc919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 8111663624738983075, 13184, 1508, 1799422351974, '\x970093000300cf0563aaf442f1fb81cefc84f8879196a177cf0cd1f3237eec9c034848ce00e573de91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -466047875268088074, 13266, 1511, 1799422351977, '\x970093000300cf70926b16da064ca3cec4e173709196a177cf0cd1f3237eec9c034949ce00e573e5919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 1386808579136436659, 13316, 1514, 1799422351980, '\x970093000300d3f98843ed3a51eef6ced6f5aa3c9196a177cf0cd1f3237eec9c034a4ace00e573e891940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -7135365969259121820, 13474, 1516, 1799422351982, '\x970093000300cf133eef0e1ae439b3ced6f5aa3c9196a177cf0cd1f3237eec9c034b4bce00e573ea919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335312e393831363037372c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 9218999242621760814, 13752, 1518, 1799422351984, '\x970093000300d39cfa1674abe63364ce9f5815619196a177cf0cd1f3237eec9c034c4cce00e573ed91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303032390400cf0ce5e1cb1fee0ee9c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303239c4677b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335312e393831363037372c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0ce5e1cb1fee0ee900c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -5142399030901116322, 13914, 1521, 1799422351987, '\x970093000300cf7ff076f78110b52ece36ce03d79196a177cf0cd1f3237eec9c034d4dce00e573ef919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335312e3938363230342c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -4700541525105499932, 14089, 1523, 1799422351989, '\x970093000300d3b8a28753b5d3725ece36f0a4819196a177cf0cd1f3237eec9c034e4ece00e573f2919c01c42571756f726174652f6c6f636b732f7365636f6e642532307368617265642532306c6f636b2fc44c7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335312e3938383837362c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -5228069715058655864, 14279, 1526, 1799422351992, '\x970093000300d3bec45263301d20e4ce50d1cb429196a177cf0cd1f3237eec9c034f4fce00e573f491950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 4268799894596844401, 14464, 1529, 1799422351995, '\x970093000300d3b7722a4b2cf37d88cefa614eee9196a177cf0cd1f3237eec9c035050ce00e573f891950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 3538229171780253401, 14662, 1533, 1799422351999, '\x970093000300cf3b3dd2e316ab7b71ce067b604a9196a177cf0cd1f3237eec9c035151ce00e573fc91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -586836510409296504, 14806, 1546, 1799422352012, '\x970093000300cf311a50af75e2f6d9ce766760ff9196a177cf35d0e3b5a6c5e96e0101ce00e574089291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f306337383830663962396234356166612f666535663132313063306639306362622fc40e22636c69656e743a32383933312200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -7888833068672172171, 25519, 1968, 1799422352434, '\x970093000300d3fa3acd2c1bd4e382ce2e09663b9196a177cf0cd1f3237eec9c03cc83cc83ce00e575ae919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 4860198041011467733, 25579, 1969, 1799422352435, '\x970093000300d392853c1ef170bf75ce2e09663b9196a177cf0cd1f3237eec9c03cc84cc84ce00e575af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -6109386373258811032, 25639, 1970, 1799422352436, '\x970093000300cf4372e45e2c89b5d5ce2e09663b9196a177cf0cd1f3237eec9c03cc85cc85ce00e575b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 7449665368068346225, 16213, 1564, 1799422352030, '\x970093000300d3f7db234d8fd2f588ce7d9265d59196a177cf35d0e3b5a6c5e96e0303ce00e5741a91950b9495c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f30633738383066396239623435616661020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c095c43671756f726174652f6a6f62732f7365636f6e642532307368617264732f76657273696f6e732f30633738383066396239623435616661020000c095c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020000c0949c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f30633738383066396239623435616661c501307b2270726f6772616d223a2230633738383066396239623435616661222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e3032393138312c2273747265616b5f7374617274223a313739393432323335322e3032393138317d0000c2c200c2c2c2009c01c43671756f726174652f6a6f62732f7365636f6e642532307368617264732f76657273696f6e732f30633738383066396239623435616661c4f67b2270726f6772616d223a2230633738383066396239623435616661222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c49f7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e303239323130332c2273747265616b5f7374617274223a313739393432323335322e303239323130337d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 5987390108027065239, 16379, 1575, 1799422352041, '\x970093000300cf6762872ea73e5171ce6639d89f9196a177cf35d0e3b5a6c5e96e0404ce00e57423919c01c41e71756f726174652f6c6f636b732f7365636f6e642532307368617264732fc44c7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335322e3033373534392c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -2468374443466085017, 16712, 1588, 1799422352054, '\x970093000300cf53177b94a8a41397ce7bb303569196a177cf35d0e3b5a6c5e96e0505ce00e5743391950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020031c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4ba7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e303239323130332c2273747265616b5f7374617274223a313739393432323335322e303239323130332c2261646d6974746564223a3930373631343431343639363439387d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -4990174293941844646, 17089, 1603, 1799422352069, '\x970093000300d3ddbe92858c8d2d67cedc251c369196a177cf35d0e3b5a6c5e96e0606ce00e57440929c01c42d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246302fc4697b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335322e303636323936362c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2266653566313231306330663930636262227d7d00cd2710c2c300c2c2c2009c01c42d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246312fc4697b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335322e303636333937322c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2266653566313231306330663930636262227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -9091361395532094460, 17842, 1611, 1799422352077, '\x970093000300d3babf56eb324f855ace38aba5aa9196a177cf35d0e3b5a6c5e96e0808ce00e5744992950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020033c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4fb7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e303239323130332c2273747265616b5f7374617274223a313739393432323335322e303239323130332c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363530307d2c2261646d6974746564223a3930373631343431343639363439387d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020033c0919c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c4fb7b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e303239323130332c2273747265616b5f7374617274223a313739393432323335322e303239323130332c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363530317d2c2261646d6974746564223a3930373631343431343639363439387d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -714790230936598473, 18176, 1618, 1799422352084, '\x970093000300d381d4fefa969c2404cea626f5c49196a177cf35d0e3b5a6c5e96e0a0ace00e5745091950b9195c43d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246302f303030303030303030303030303033340400cf0ce5e1cb1fee0eefc0919c01c43d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246302f30303030303030303030303030303334c47d7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335322e303636323936362c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2266653566313231306330663930636262222c226861735f72657475726e6564223a747275657d7dcf0ce5e1cb1fee0eef00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 5204416508751352143, 18510, 1625, 1799422352091, '\x970093000300d3f6148e12741ac837ce26e6ee9c9196a177cf35d0e3b5a6c5e96e0b0ace00e5745291950b9195c43d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246312f303030303030303030303030303033350400cf0ce5e1cb1fee0ef0c0919c01c43d71756f726174652f6c6f636b732f7365636f6e642532307368617264732532467368617264732d32253246312f30303030303030303030303030303335c47d7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335322e303636333937322c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2266653566313231306330663930636262222c226861735f72657475726e6564223a747275657d7dcf0ce5e1cb1fee0ef000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -1564396833880120227, 19242, 1632, 1799422352098, '\x970093000300cf4839cd3d934d914fce0c6329e59196a177cf35d0e3b5a6c5e96e0c0cce00e5745d91950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020036c0929c01c41e71756f726174652f72756e732f7365636f6e642532307368617264732f30c501127b226964223a227365636f6e64207368617264732f7368617264732d322f302f323032372d30312d30385431353a33323a33322e3037395a222c227363686564756c6564223a22323032372d30312d30385431353a33323a33322e3037393739335a222c2273746172746564223a22323032372d30312d30385431353a33323a33322e3037393739335a222c22656e646564223a22323032372d30312d30385431353a33323a33322e3038313439325a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c501087b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e303239323130332c2273747265616b5f7374617274223a313739393432323335322e303239323130332c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363530307d2c2261646d6974746564223a3930373631343431343639363439387d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -680001158920086286, 19693, 1676, 1799422352142, '\x970093000300d3ea4a255e3cd4645dce03d74a9d9196a177cf0cd1f3237eec9c035252ce00e5748a91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020031c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501357b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e3032393138312c2273747265616b5f7374617274223a313739393432323335322e3032393138312c2272756e73223a5b7b227363686564756c6564223a313739393432323335322e302c2274726967676572223a226d616e75616c2d6461626461303938227d5d2c226c6173745f74726967676572223a226d616e75616c2d6461626461303938227d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -5917963378064126122, 19848, 1681, 1799422352147, '\x970093000300d3f690268c7bb6dcf2ce8e3117b09196a177cf35d0e3b5a6c5e96e0d0dce00e5748f919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335322e313435353432392c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -5343540844921431506, 20472, 1690, 1799422352156, '\x970093000300d3addf2ba990b78f56ce947a21ab9196a177cf35d0e3b5a6c5e96e0e0ece00e5749891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f737461746502003ac0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e27b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e3032393138312c2273747265616b5f7374617274223a313739393432323335322e3032393138312c2272756e73223a5b7b227363686564756c6564223a313739393432323335322e302c2274726967676572223a226d616e75616c2d6461626461303938222c2273746172746564223a313739393432323335322e313534333137312c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930373631343431343639363530372c22776f726b6572223a22636c69656e743a3238393331222c2273746172746564223a313739393432323335322e313534333137317d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6461626461303938222c226f776e6572223a2266653566313231306330663930636262222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -3436109958624613445, 21241, 1695, 1799422352161, '\x970093000300d3b5d7ede9afaada2ecee4e29a8e9196a177cf35d0e3b5a6c5e96e0f0fce00e5749e91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f737461746502003cc0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30385431353a33323a33325a2f6d616e75616c2d6461626461303938222c227363686564756c6564223a22323032372d30312d30385431353a33323a33325a222c2273746172746564223a22323032372d30312d30385431353a33323a33322e3135343331375a222c22656e646564223a22323032372d30312d30385431353a33323a33322e3135393436305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501597b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e3032393138312c2273747265616b5f7374617274223a313739393432323335322e3032393138312c226c6173745f74726967676572223a226d616e75616c2d6461626461303938222c227265636f72646564223a312c226c6173745f73756363657373223a313739393432323335322e302c226f776e6572223a2266653566313231306330663930636262222c226c6173745f656e646564223a313739393432323335322e313539343539387d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -8948418913930131685, 21296, 1699, 1799422352165, '\x970093000300d3d0507c32aaff6bbbce7a8c69809196a177cf35d0e3b5a6c5e96e1010ce00e574a1919327cf0ce5e1cb1fee0ef1c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 5175464583635318423, 21395, 1813, 1799422352279, '\x970093000300d383d0d46895cec71bced74c64009296a177cf35d0e3b5a6c5e96e1111ce00e57513919327cf0ce5e1cb1fee0eedc296a177cf35d0e3b5a6c5e96e1211ce00e57513929327cf0ce5e1cb1fee0eefc29327cf0ce5e1cb1fee0ef0c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -7531682546641536190, 21450, 1816, 1799422352282, '\x970093000300cf47d2f19e3732b697cec6c235a09196a177cf35d0e3b5a6c5e96e1411ce00e57516919327cf0ce5e1cb1fee0eeec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 3280264261660491329, 25714, 2976, 1799422353442, '\x970093000300d3ab371976624be968ce2e09663b9196a177cf0cd1f3237eec9c03cc86cc86ce00e5799d919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -3842117027669853273, 22182, 1822, 1799422352288, '\x970093000300d3977a16a0de6bfb42ce99b62f009196a177cf35d0e3b5a6c5e96e1515ce00e5751c91950b9195c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465020039c0929c01c41e71756f726174652f72756e732f7365636f6e642532307368617264732f31c501127b226964223a227365636f6e64207368617264732f7368617264732d322f312f323032372d30312d30385431353a33323a33322e3038325a222c227363686564756c6564223a22323032372d30312d30385431353a33323a33322e3038323136385a222c2273746172746564223a22323032372d30312d30385431353a33323a33322e3038323136385a222c22656e646564223a22323032372d30312d30385431353a33323a33322e3038343334385a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420313a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42271756f726174652f6a6f62732f7365636f6e642532307368617264732f7374617465c501087b226e616d65223a227365636f6e6420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e303239323130332c2273747265616b5f7374617274223a313739393432323335322e303239323130332c227265636f72646564223a322c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363530307d2c2261646d6974746564223a3930373631343431343639363439387d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -3957263223457671881, 22223, 1826, 1799422352292, '\x970093000300d3caae0eeb74423ba7ceb5a6cc689196a177cf35d0e3b5a6c5e96e1616009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 6892147354889615287, 22727, 1833, 1799422352299, '\x970093000300d3c914fa1093169537ceb5a6cc689196a177cf0cd1f3237eec9c035353ce00e5752691950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f737461746502003dc0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335322e3032393138312c2273747265616b5f7374617274223a313739393432323335322e3032393138312c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6461626461303938222c227265636f72646564223a312c226c6173745f73756363657373223a313739393432323335322e302c226f776e6572223a2266653566313231306330663930636262222c226c6173745f656e646564223a313739393432323335322e313539343539387d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -868226342061355571, 22785, 1838, 1799422352304, '\x970093000300cf5fa5d380cbd7f7b7ce2e09663b9196a177cf0cd1f3237eec9c035454ce00e5752b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -4770132324826207726, 22843, 1850, 1799422352316, '\x970093000300d3f3f370bdf0cbcdcdce2e09663b9196a177cf0cd1f3237eec9c035555ce00e57538919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -1995175160473771378, 22901, 1854, 1799422352320, '\x970093000300d3bdcd15ec7f202a12ce2e09663b9196a177cf0cd1f3237eec9c035656ce00e5753c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -3747959466830178359, 22959, 1857, 1799422352323, '\x970093000300d3e44fb6c32f47228ece2e09663b9196a177cf0cd1f3237eec9c035757ce00e57540919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -9043326990641978436, 23017, 1862, 1799422352328, '\x970093000300d3cbfc92b8f30657c9ce2e09663b9196a177cf0cd1f3237eec9c035858ce00e57544919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 1829716860129556341, 23075, 1864, 1799422352330, '\x970093000300d3827fa603ff1523bcce2e09663b9196a177cf0cd1f3237eec9c035959ce00e57546919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -8100639043583540178, 23133, 1868, 1799422352334, '\x970093000300cf196475ca3f90b775ce2e09663b9196a177cf0cd1f3237eec9c035a5ace00e57548919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 7179020447671999780, 23191, 1871, 1799422352337, '\x970093000300d38f94bfb5798b042ece2e09663b9196a177cf0cd1f3237eec9c035b5bce00e5754d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 1761084302889756531, 23249, 1874, 1799422352340, '\x970093000300cf63a1010fa2c15d24ce2e09663b9196a177cf0cd1f3237eec9c035c5cce00e57550919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 8239851134836812147, 23307, 1876, 1799422352342, '\x970093000300cf1870a0d7c542a773ce2e09663b9196a177cf0cd1f3237eec9c035d5dce00e57552919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 4795276736892448464, 23365, 1878, 1799422352344, '\x970093000300cf7259d4f3560c2973ce2e09663b9196a177cf0cd1f3237eec9c035e5ece00e57554919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 7577064123236095015, 23423, 1882, 1799422352348, '\x970093000300cf428c3ec9262b2ed0ce2e09663b9196a177cf0cd1f3237eec9c035f5fce00e57558919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -4002785679534809913, 23481, 1884, 1799422352350, '\x970093000300cf692723acd1d81427ce2e09663b9196a177cf0cd1f3237eec9c036060ce00e5755a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -2806248895362404001, 23539, 1888, 1799422352354, '\x970093000300d3c8733fa1d34e9cc7ce2e09663b9196a177cf0cd1f3237eec9c036161ce00e5755e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -5871374018598594345, 23597, 1891, 1799422352357, '\x970093000300d3d90e337f7097715fce2e09663b9196a177cf0cd1f3237eec9c036262ce00e57561919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 4711966595856096137, 23655, 1893, 1799422352359, '\x970093000300d3ae84b0701df918d7ce2e09663b9196a177cf0cd1f3237eec9c036363ce00e57563919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -6518572910994865717, 23713, 1894, 1799422352360, '\x970093000300cf416444a763825b89ce2e09663b9196a177cf0cd1f3237eec9c036464ce00e57565919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -2090621081593860700, 23771, 1897, 1799422352363, '\x970093000300d3a58960796daac1cbce2e09663b9196a177cf0cd1f3237eec9c036565ce00e57567919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -273484133227077461, 23829, 1899, 1799422352365, '\x970093000300d3e2fc9f33efa7ada4ce2e09663b9196a177cf0cd1f3237eec9c036666ce00e57569919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -3132521583220481299, 23887, 1903, 1799422352369, '\x970093000300d3fc3463a13b4b60abce2e09663b9196a177cf0cd1f3237eec9c036767ce00e5756d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 4998468150740731492, 23945, 1908, 1799422352374, '\x970093000300d3d4870c3784e622edce2e09663b9196a177cf0cd1f3237eec9c036868ce00e57571919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 1955990108504552460, 24003, 1911, 1799422352377, '\x970093000300cf455e204cd2014664ce2e09663b9196a177cf0cd1f3237eec9c036969ce00e57575919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -3719731400895033261, 24061, 1914, 1799422352380, '\x970093000300cf1b2512a3f197740cce2e09663b9196a177cf0cd1f3237eec9c036a6ace00e57578919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 1572163761879698236, 24119, 1917, 1799422352383, '\x970093000300d3cc60dbffb5c91053ce2e09663b9196a177cf0cd1f3237eec9c036b6bce00e5757b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 7352608996911916527, 24177, 1922, 1799422352388, '\x970093000300cf15d1729c9b94cb3cce2e09663b9196a177cf0cd1f3237eec9c036c6cce00e57581919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 2801079343450055659, 24235, 1928, 1799422352394, '\x970093000300cf6609b6ed4946a5efce2e09663b9196a177cf0cd1f3237eec9c036d6dce00e57586919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 8869276529541494851, 24293, 1930, 1799422352396, '\x970093000300cf26df6ed2760663ebce2e09663b9196a177cf0cd1f3237eec9c036e6ece00e57588919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -3604552959310625657, 24351, 1931, 1799422352397, '\x970093000300cf7b1600031e07b843ce2e09663b9196a177cf0cd1f3237eec9c036f6fce00e5758a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -7942139288396691454, 24409, 1933, 1799422352399, '\x970093000300d3cdfa0e2e66350487ce2e09663b9196a177cf0cd1f3237eec9c037070ce00e5758c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 8829799189174440006, 24467, 1936, 1799422352402, '\x970093000300d391c7da657e710802ce2e09663b9196a177cf0cd1f3237eec9c037171ce00e5758e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -5296796552456455982, 24525, 1938, 1799422352404, '\x970093000300cf7a89bf948cc65046ce2e09663b9196a177cf0cd1f3237eec9c037272ce00e57590919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -5592036726214060971, 24583, 1940, 1799422352406, '\x970093000300d3b67dff996351b8d2ce2e09663b9196a177cf0cd1f3237eec9c037373ce00e57592919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 3110243211320499745, 24641, 1942, 1799422352408, '\x970093000300d3b2651839b3129455ce2e09663b9196a177cf0cd1f3237eec9c037474ce00e57594919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 2391967802562309764, 24699, 1945, 1799422352411, '\x970093000300cf2b29cdb8cfd41e21ce2e09663b9196a177cf0cd1f3237eec9c037575ce00e57597919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -7190296884943112859, 24757, 1946, 1799422352412, '\x970093000300cf2131fa0b11e5ee84ce2e09663b9196a177cf0cd1f3237eec9c037676ce00e57599919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -4424898635829238588, 24815, 1948, 1799422352414, '\x970093000300d39c36ef14375e3565ce2e09663b9196a177cf0cd1f3237eec9c037777ce00e5759a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 8833291968242811870, 24873, 1950, 1799422352416, '\x970093000300d3c2979a228449a4c4ce2e09663b9196a177cf0cd1f3237eec9c037878ce00e5759d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 1350367164865549069, 24931, 1952, 1799422352418, '\x970093000300cf7a96283e8c6c83dece2e09663b9196a177cf0cd1f3237eec9c037979ce00e5759e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -2517116028027476769, 24989, 1953, 1799422352419, '\x970093000300cf12bd77c82a29930dce2e09663b9196a177cf0cd1f3237eec9c037a7ace00e575a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -2573836371201270130, 25047, 1955, 1799422352421, '\x970093000300d3dd11684f0afae4dfce2e09663b9196a177cf0cd1f3237eec9c037b7bce00e575a1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 2009555932762446783, 25105, 1956, 1799422352422, '\x970093000300d3dc47e57508915e8ece2e09663b9196a177cf0cd1f3237eec9c037c7cce00e575a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 22336883162671751, 25163, 1958, 1799422352424, '\x970093000300cf1be3607948959bbfce2e09663b9196a177cf0cd1f3237eec9c037d7dce00e575a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -2133517320148341229, 25221, 1959, 1799422352425, '\x970093000300cf004f5b46e24cea87ce2e09663b9196a177cf0cd1f3237eec9c037e7ece00e575a6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 4628418715612666642, 25279, 1961, 1799422352427, '\x970093000300d3e264394d1a6a2e13ce2e09663b9196a177cf0cd1f3237eec9c037f7fce00e575a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -3277312946662412763, 25339, 1963, 1799422352429, '\x970093000300cf403b724ca7dcdb12ce2e09663b9196a177cf0cd1f3237eec9c03cc80cc80ce00e575a9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 2298576866293698177, 25399, 1964, 1799422352430, '\x970093000300d3d284a53d2c65ee25ce2e09663b9196a177cf0cd1f3237eec9c03cc81cc81ce00e575ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -415794426249157758, 25459, 1966, 1799422352432, '\x970093000300cf1fe62f7b445dce81ce2e09663b9196a177cf0cd1f3237eec9c03cc82cc82ce00e575ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 6879708082985734594, 25791, 2979, 1799422353445, '\x970093000300cf2d85d6f765aebe41ced93796c79196a177cf0cd1f3237eec9c03cc87cc87ce00e579a2919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -4212360893206870053, 25865, 2985, 1799422353451, '\x970093000300cf5f79a20d1cbf91c2ce30ec27699196a177cf0cd1f3237eec9c03cc88cc88ce00e579a6919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 170, 3657649704135818712, 25928, 2989, 1799422353455, '\x970093000300d3c58ab015eea847dbce08991c289196a177cf0cd1f3237eec9c03cc89cc89ce00e579ab919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 171, 1455986351663415012, 26058, 2993, 1799422353459, '\x970093000300cf32c29506dfd3fdd8cea9b6628c9196a177cf0cd1f3237eec9c03cc8acc8ace00e579af91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 172, -333809459580241615, 26141, 2997, 1799422353463, '\x970093000300cf1434b3df68b6fee4ce350ac3bd9196a177cf0cd1f3237eec9c03cc8bcc8bce00e579b4919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 173, 2176511276079814466, 26193, 3001, 1799422353467, '\x970093000300d3fb5e1210ab0df931ce78fe31fe9196a177cf0cd1f3237eec9c03cc8ccc8cce00e579b791940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 174, -3429425253843669365, 26352, 3006, 1799422353472, '\x970093000300cf1e348579545e9742ce78fe31fe9196a177cf0cd1f3237eec9c03cc8dcc8dce00e579ba919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e343639323635322c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 175, 2930781149814467626, 26630, 3010, 1799422353476, '\x970093000300d3d0683be6c8e4ee8bcecdfdd0899196a177cf0cd1f3237eec9c03cc8ecc8ece00e579c091950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303034620400cf0ce5e1cb1fee0ef3c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303462c4677b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e343639323635322c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0ce5e1cb1fee0ef300c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 176, 4507848504618583582, 26794, 3017, 1799422353483, '\x970093000300cf28ac39ed851a2c2ace055a9afa9196a177cf0cd1f3237eec9c03cc8fcc8fce00e579c4919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e343738343938322c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 177, 5638862438397824785, 26971, 3019, 1799422353485, '\x970093000300cf3e8f1854d311061eced189744d9196a177cf0cd1f3237eec9c03cc90cc90ce00e579ca919c01c42471756f726174652f6c6f636b732f74686972642532307368617265642532306c6f636b2fc44d7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e343834333435322c227065726d697473223a323134373438333634377d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 178, 7992181273747595580, 27162, 3022, 1799422353488, '\x970093000300cf4e41438301fecf11ce84d18ad09196a177cf0cd1f3237eec9c03cc91cc91ce00e579cc91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 179, -3367650557147529039, 27347, 3026, 1799422353492, '\x970093000300cf6ee9ee862a41213cce81c3eec79196a177cf0cd1f3237eec9c03cc92cc92ce00e579d191950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 180, 1715076361042604755, 27545, 3032, 1799422353498, '\x970093000300d3d143b3a92d9340b1cee7ac70959196a177cf0cd1f3237eec9c03cc93cc93ce00e579d691950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 181, -5392336107634742487, 27688, 3044, 1799422353510, '\x970093000300cf17cd2cdd0e9d32d3ce7ef8751f9196a177cf21cbd647d0efb36a0101ce00e579e29291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f376266373539373834326264653239352f356161626334626663346665333639382fc40e22636c69656e743a32383933312200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 182, -4506938509522305636, 29081, 3051, 1799422353517, '\x970093000300d3b52a92e142eb2b29cede676f179196a177cf21cbd647d0efb36a0303ce00e579e991950b9495c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f37626637353937383432626465323935020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c095c43571756f726174652f6a6f62732f74686972642532307368617264732f76657273696f6e732f37626637353937383432626465323935020000c095c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020000c0949c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f37626637353937383432626465323935c5012f7b2270726f6772616d223a2237626637353937383432626465323935222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363031332c2273747265616b5f7374617274223a313739393432323335332e3531363031337d0000c2c200c2c2c2009c01c43571756f726174652f6a6f62732f74686972642532307368617264732f76657273696f6e732f37626637353937383432626465323935c4f57b2270726f6772616d223a2237626637353937383432626465323935222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a3132393935353236302c2269735f77616974696e67223a66616c73652c22666f726d65725f67656e65726174696f6e223a302c2266616c6c6261636b73223a307d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c49c7b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363032392c2273747265616b5f7374617274223a313739393432323335332e3531363032397d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 183, 3934584229127007739, 29246, 3059, 1799422353525, '\x970093000300d3c174234deb64fd9cce9107551a9196a177cf21cbd647d0efb36a0404ce00e579f1919c01c41d71756f726174652f6c6f636b732f74686972642532307368617264732fc44c7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e3532333631342c227065726d697473223a323134373438333634377d00cd4e20c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 184, -8086493927210924366, 29574, 3067, 1799422353533, '\x970093000300cf369a738293f82dfbcef837a3a49196a177cf21cbd647d0efb36a0505ce00e579f991950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020053c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4b77b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363032392c2273747265616b5f7374617274223a313739393432323335332e3531363032392c2261646d6974746564223a3930373631343431343639363533327d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 185, 9157154996054757310, 29948, 3097, 1799422353563, '\x970093000300d38fc7009e063d46b2ce20aac6a59196a177cf21cbd647d0efb36a0606ce00e57a17929c01c42c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246302fc4687b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e3536323334392c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2235616162633462666334666533363938227d7d00cd2710c2c300c2c2c2009c01c42c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246312fc4697b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e353632343331382c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2235616162633462666334666533363938227d7d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 186, -4049363722678703792, 30691, 3105, 1799422353571, '\x970093000300cf7f14bff3c5098fbececffd18739196a177cf21cbd647d0efb36a0808ce00e57a1f92950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020055c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4f87b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363032392c2273747265616b5f7374617274223a313739393432323335332e3531363032392c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363533347d2c2261646d6974746564223a3930373631343431343639363533327d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020055c0919c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c4f87b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363032392c2273747265616b5f7374617274223a313739393432323335332e3531363032392c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363533357d2c2261646d6974746564223a3930373631343431343639363533327d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 187, 3411342484467495006, 31022, 3111, 1799422353577, '\x970093000300d3c7cdc5260f61e950ce954b353e9196a177cf21cbd647d0efb36a0a0ace00e57a2491950b9195c43c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246302f303030303030303030303030303035360400cf0ce5e1cb1fee0ef9c0919c01c43c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246302f30303030303030303030303030303536c47c7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e3536323334392c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2235616162633462666334666533363938222c226861735f72657475726e6564223a747275657d7dcf0ce5e1cb1fee0ef900c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 188, -38284525551654545, 31747, 3119, 1799422353585, '\x970093000300cf2f5785ea61e2305eceecd4dd3b9196a177cf21cbd647d0efb36a0b0bce00e57a2991950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465020058c0929c01c41d71756f726174652f72756e732f74686972642532307368617264732f30c501117b226964223a227468697264207368617264732f7368617264732d322f302f323032372d30312d30385431353a33323a33332e3537345a222c227363686564756c6564223a22323032372d30312d30385431353a33323a33332e3537343638305a222c2273746172746564223a22323032372d30312d30385431353a33323a33332e3537343638305a222c22656e646564223a22323032372d30312d30385431353a33323a33332e3537353437305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420303a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c501057b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363032392c2273747265616b5f7374617274223a313739393432323335332e3531363032392c227265636f72646564223a312c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363533347d2c2261646d6974746564223a3930373631343431343639363533327d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 189, 251738112416665617, 32079, 3125, 1799422353591, '\x970093000300d3ff77fc6d4619696fcea53d777c9196a177cf21cbd647d0efb36a0c0bce00e57a2b91950b9195c43c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246312f303030303030303030303030303035370400cf0ce5e1cb1fee0efac0919c01c43c71756f726174652f6c6f636b732f74686972642532307368617264732532467368617264732d32253246312f30303030303030303030303030303537c47d7b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e353632343331382c227065726d697473223a312c226e6f7465223a7b22776f726b6572223a2235616162633462666334666533363938222c226861735f72657475726e6564223a747275657d7dcf0ce5e1cb1fee0efa00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 190, 7026302492823575046, 32529, 3170, 1799422353636, '\x970093000300cf037e5a7abf05d011ce72f22db69196a177cf0cd1f3237eec9c03cc94cc94ce00e57a6091950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020053c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501347b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363031332c2273747265616b5f7374617274223a313739393432323335332e3531363031332c2272756e73223a5b7b227363686564756c6564223a313739393432323335332e302c2274726967676572223a226d616e75616c2d3765623337653263227d5d2c226c6173745f74726967676572223a226d616e75616c2d3765623337653263227d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 191, 7945253734973360704, 32682, 3174, 1799422353640, '\x970093000300cf618270e3e930da06ce06aa6ac39196a177cf21cbd647d0efb36a0d0dce00e57a63919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a32383933312c2273696e6365223a313739393432323335332e3633383235352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 192, -7104553392211480440, 33303, 3184, 1799422353650, '\x970093000300cf6e43362d1b6eca40ce73145af79196a177cf21cbd647d0efb36a0e0ece00e57a6e91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502005cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363031332c2273747265616b5f7374617274223a313739393432323335332e3531363031332c2272756e73223a5b7b227363686564756c6564223a313739393432323335332e302c2274726967676572223a226d616e75616c2d3765623337653263222c2273746172746564223a313739393432323335332e363438383231382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930373631343431343639363534312c22776f726b6572223a22636c69656e743a3238393331222c2273746172746564223a313739393432323335332e363438383231387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3765623337653263222c226f776e6572223a2235616162633462666334666533363938222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 193, -4404636289986264939, 34067, 3193, 1799422353659, '\x970093000300d39d678e54d1703088ce4b87898c9196a177cf21cbd647d0efb36a0f0fce00e57a7691950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502005ec0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30385431353a33323a33335a2f6d616e75616c2d3765623337653263222c227363686564756c6564223a22323032372d30312d30385431353a33323a33335a222c2273746172746564223a22323032372d30312d30385431353a33323a33332e3634383832325a222c22656e646564223a22323032372d30312d30385431353a33323a33332e3635343833305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501587b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363031332c2273747265616b5f7374617274223a313739393432323335332e3531363031332c226c6173745f74726967676572223a226d616e75616c2d3765623337653263222c227265636f72646564223a312c226c6173745f73756363657373223a313739393432323335332e302c226f776e6572223a2235616162633462666334666533363938222c226c6173745f656e646564223a313739393432323335332e363534383239357d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 194, 6691042000978228269, 34122, 3204, 1799422353670, '\x970093000300d3c2df96a18a930095ce403826eb9196a177cf21cbd647d0efb36a1010ce00e57a7e919327cf0ce5e1cb1fee0efbc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 195, -8038787378491212616, 34221, 3299, 1799422353765, '\x970093000300cf5cdb5b3fcd86b42dce8feb652a9296a177cf21cbd647d0efb36a1111ce00e57ae1919327cf0ce5e1cb1fee0ef7c296a177cf21cbd647d0efb36a1211ce00e57ae1929327cf0ce5e1cb1fee0ef9c29327cf0ce5e1cb1fee0efac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 196, 7028604868370517633, 34276, 3303, 1799422353769, '\x970093000300d390707d7878233cb8ce5059ae8d9196a177cf21cbd647d0efb36a1411ce00e57ae4919327cf0ce5e1cb1fee0ef8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 197, 3749182381229422937, 35001, 3308, 1799422353774, '\x970093000300cf618a9ee37dce4e81ce9b34fe7c9196a177cf21cbd647d0efb36a1515ce00e57aea91950b9195c42171756f726174652f6a6f62732f74686972642532307368617264732f737461746502005ac0929c01c41d71756f726174652f72756e732f74686972642532307368617264732f31c501117b226964223a227468697264207368617264732f7368617264732d322f312f323032372d30312d30385431353a33323a33332e3538305a222c227363686564756c6564223a22323032372d30312d30385431353a33323a33332e3538303133355a222c2273746172746564223a22323032372d30312d30385431353a33323a33332e3538303133355a222c22656e646564223a22323032372d30312d30385431353a33323a33332e3538323338345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3238393331222c226f7574636f6d65223a22646f6e65222c22726561736f6e223a22736861726420313a207468652066756e6374696f6e2072657475726e6564227d0000c2c200c2c2c2009c01c42171756f726174652f6a6f62732f74686972642532307368617264732f7374617465c501057b226e616d65223a22746869726420736861726473222c22646566696e6974696f6e223a7b226b696e64223a2273696e676c65746f6e222c2263617463685f7570223a302c22736861726473223a327d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363032392c2273747265616b5f7374617274223a313739393432323335332e3531363032392c227265636f72646564223a322c226c61796f7574223a7b2273746f72655f6964223a3932393339373136303635323138313231332c22746f6b656e223a3930373631343431343639363533347d2c2261646d6974746564223a3930373631343431343639363533327d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 198, -4187600607694472210, 35042, 3311, 1799422353777, '\x970093000300cf3407c582ff553959ce7330abdc9196a177cf21cbd647d0efb36a1616009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 199, -3705185417593261291, 35545, 3316, 1799422353782, '\x970093000300d3c5e2a76f25293beece7330abdc9196a177cf0cd1f3237eec9c03cc95cc95ce00e57af391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502005fc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501697b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393432323335332e3531363031332c2273747265616b5f7374617274223a313739393432323335332e3531363031332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3765623337653263222c227265636f72646564223a312c226c6173745f73756363657373223a313739393432323335332e302c226f776e6572223a2235616162633462666334666533363938222c226c6173745f656e646564223a313739393432323335332e363534383239357d0000c2c200c2c2c20090cf0ce5e1cb1fee0edd0001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 801034842497141929, 0, '\x78019b7c9ee7e9c353ef26e6ebc0197718841980e008035c04ce980c9238c70424ce0a779c6370606038c438a101a170020004b6241c');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 801034842497141929, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1210813857993579613, 0, '\x78019b7cdefdb5ccece69b45c9e7799e3e3c2dff8eefee1d06611ba5b38cdbcebdbab5cbe508034cfc398c7177b20d0303c33926207156b8f71c830303c321c6090d708577270000479128b9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1210813857993579613, 1, '\x78019b3e0108264d3acff16042e417fef6a6296719b3c51b164c3acf73f1b372dd9b39cc40816d3a8d3a73990e299de779faf0b4fc3bbebb0c0c13261c62606038b460c2040038f01f45');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1210813857993579613, 2, '\x7801cd56cd6f1b45144f22a5d0266de8a5072ac0198140e0786766bfbc9638208a8444f910eaa90859e3ddb1bdf17a6799994d1aacfd1f90258b7f683971e01f404091b8c28933bcd98d3f129ca4ad2a15e710edcc7b6f7ef37bbff7de7cfff3c6ed69b9d38fa5d256ef4473352bb736fed9dededc9896bbf572281291cb59b93d909ca79b5b5bb075eac1c7993e99951bb5fdadda9e3fca6219a703f04898e6f2dab5cd9f76ff78fce31b7fdefa655abefd4d2e242c5b0329f24c59c7428eb854163efbebcdca57262865638e3aa88a8b8a9d9d45a0dfa7e5ebf34087a2a7accae42d8ae1c3521ae2cf7ed81c9e0dd0803dd44411efc769ac6391a2ce048de23482135438e4519e70d80fa5d941b8613708fcbd0b4bfa5b58f8289722e3d6174cc60ad698d6e6f60a75da4dd463e148f4fb5df8222ddc448731ec4af3895bb868a2014f395cba3a93c011b9544282ad1f040ea5b68b5b6e1b13276822a52567a32e5c41eab506b1ea662c571c506b99f3264a98d25d2de3c1804348346669ce9203d2737b814d0920953c1432320e707465adf230e4ca805d0200d4e21850428890b1beddb7db5e8871886d06312a379ed651964e3e2180bad843dba0097a61428e20c1707765319b13d20ba2d08f5c42220c49b22628936220d9184e3ebf0f270fc55202ff9f0c8e45a516104e9e6542ea5628c61924b81727b13e69d594037a059513f22ea82b1ca91cae486810b82ef5806ec8e4310321a603d4e9b344412efb428e4137ab720143d84c8cc28c9c8abd3d539afb6bb956432623b5d0fff639fdd7db806a7d090090846b103f0894e970d8cd333810ee5045451dfac442f64168970ad9182c65498dbe4e440e829f809f90bc1b835a031ad8814f3cecb994b409253654a21871a8ce00fb1e711ce27881e7781e0063d1d8d49c713bb3e7147bfb469cee65845daccff2efe725cf6760f7458becbd39678900f12d5aacf93adfaefd59399840ad2ac8210a9398a71a64949934d276601b3dc46908bd7ca5e3b804136a4352332e2179a61d35d1114b72d3f2d9c75fe2f09e38ba4f1f6661fa19fefc7070fce9bd0fde47c54b2f6fcdc7c9afd312afc7a8f898654350d279a0c1acfcf0e981b6db6d7705272dae5f5f8ca2dfa6a5730108281c1ec1505ac7189b95f79f1a08b589ebaf02218eefb46dcff18b1b3716881e4fcb57e788640e6d777538e259f9d70499c4d463d5f4548b62ea1f607280db0f88dbb169c7c60fadff4e92f99434ceeb5c4cc33383cb94e13a83968f1dece18760773a4bd65b5553c5582d872c48a37e2940e45a5fb5b0c0081a07745f239a48a466829f0ec3f9882ceede352df3b5b5949cb64c33896e9fa165de4babe677402dbc8ea496e7b806e715c418b3807895e5a5fc2ced2ee307d24d5dfbd9f9811786aade38d51d1bb8d3d043dee8e769685e280dc9752e5360afb873e74ae2c895c491f5c4b9e489888326412bc15c2e2c6f617729712ef1dac173238e5c48dcfebe21ee9db9e2cc83345f9661c434eb31c5ad383d8844ded3b3f2c104e993cc6878be06aa5a7dfd36e64eb01e8a1cdaabe9962289b869b914c30b125e141134d1af104b1b50df5f17376f1a146f5e8002caa6271e59f5bf59f9c90241bd72fefcc5aa79892402de2c30b6e7e793fafc8833a87c52ecee6e6e7c57fdfe0521e4e72a');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1210813857993579613, 3, '\x78019b3e61eab4f33c4f1f9e967fc777ef1cab5a0c03885039bce0105cf83e5c581759f8015cd80c59f8215cd81a59f8115cd819283c0104008ddc3b8e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1210813857993579613, 4, '\x7801ed58cf6f1b45148e9394401bec3469d326a16d32a202ca26ded95dafbd1647e08684c4810342d678776c6fedec989959da10edff10295a71e1ffe0ca613971e0c0158410146e9c39f2c6bf626fe25fa98aa20ae790ccf8cd9b99f7def77d6ff2f5c9c9cf0bef9c26ab359f0b9977598b853cf35d6a62314e9638f53299ccc26972bd6b5a67015d02c3a1e1729c2c0bc682a5256577a36b470fdbf2e81a18f6c6d52349851a677bdf3f6dfbdc0feaafc0d4bb5f848c1349f32de63645be63f0d0d0d528af8f7e8a2b73dabf1a27ef1fa30613129591dbf269209186dabe87ca46c931b186841fb8149571d1712cc3300bfa4101ebd8304d30a3fcd09702be8c5656323fae3efbed87077f677f3d4df48b4f2ce821693718a7e9633bafc1b1ad318b1a04823ce6bee43a2c7cabbfb0ce59d816f9278c372917e94daa37c0f6cdbead90448667c164a1acb2a7f9eeaf55307c7b8ca14724a91241f37eb0efb1b02a5f07e34ffac68f59f5cc270c06672126c5b8ea786ed12b60ece97997909a59334bb6abebae6e92f4696916fc1a63fd7e0917f45920f269c73958767fec32756baa4c0a179a0888b527f2139def4d5a39f0bfdfb71aadd9de06a3458bf53538d174bf37e3e49b631490432847d441c16ed71f54ac476b7ee04b08092a1fa3a61f4001abd2adb7a884390db944ba8d4ad846651d6aba734f28f14843751a504057672594bb1b72c1f868bd97745c5448909c926605eec8012dc380e81844b99c02f87b936efed0f8b0bbf7be017feaa9a463631d023187039c76606ecc14c95b71f2ed158ea4868807c4222924d1d18b36b62c6cd98e6dd95694bbb9f8bc41be1d27febc9c679b7a010e32cc791a0a9884523c465dc251049a02358aa2f5f501313e3b4deef58b838780dd3e93f751b13953f236e3e49f2b9dbc1639021e55811112c8bea2c4c4311cd329625bb70b062e6103837c48d6a400d7d10cdb00c909d9bfb5345ff6cf23e4cee5b25fd247156fb6ec6f6c0cb2ffe7545ebe1b273fa5120b123296dcdc06f5c21655dcc615ed217dd7dcc5f0f308a6e45730f141c8599be63f26dc1730470051d076805e973454256e93d56a15a5de0740898f15deb81aea07faccb468395368d1727ab4f8a85ff9a382a03432a506ce16c0608a846dc7df67ac972f561a52bc80ca9f01747ae905ec0c290d244a72bf5ea7a050e890042169ede36aa1ea980646d1e71a6a11212b134c7277157d6ef7933142439d5cec4c0ffe0e04ff97ff833f1a7c8503e80b94640de5aba85bba3d8c3c50901e0c153f5ec4804560c63341e974e4dd561c103c768b6886dc6b883d8156e72299d2902f2a0dda82c34b1ed228b7ad68760ec8be71896784ed140cdb0402197a466c6d0df8f2af17d356df8b936cefa1d30b6b363bd8f3f7b9baaff3eddbfd3889fea3ce42430d222a9cca9007aae83a798bd66f2ff69f61d06d3c5727f9e07277b98c4e5e7c978d3b83bb8076cef7a0d88d938fe64d44a164a987ed503d1ad82a5a25d3b68ad1dadaa048fe98d2c6e13da0d0e9af993d60d16b2916bd4acf19d022ea32ee75184d09cb8b6bea3697816da6283e82707d9a0ad74bd01d4d55ec7369007d17a1eb52a13ab7b37fca40673081de3b6d010dbac93c5b54c418ab0e6d6779e1043eff02be1511f3');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 231791222643867562, 0, '\x78019b7cf9f49f493b3eb3859f3ccff3f4e169f9777c77ef300857b89c65773ca7c799667d840126fe11c6b83bb9828181e11c1390382bdc778ec18181e110e38406b8c2bb13003b222819');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 231791222643867562, 1, '\x78019b3e0108264f3acff16042e417fef6a6296719b3c51b164c3a6f7ae1f1d665475fe64d39cbae0416e0b9f859b9eecd1c66a080637863f85ca6432ee7799e3e3c2dff8eef2e03c38409871818180e2d98300100ed6128d0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 231791222643867562, 2, '\x7801d5595b6f1b45144e22a5f49236c0431fa8a0ced0aa37c73b337bb7d407942021510a42e58120148d77c7ce26f6aed94bd310ed7f40962cfed0f2c4037f00014542e226e0055ee1ccaebddeb8bb7652225ad287ca3367ce9cf9ce77ce9c33fbf9d70b68905c683b7e104aad839007c36469e1efe5e5c58541b2920d5b5ed78bfc61b2dcf13977179796606ab482f7fae1c13059c8e42f65f2fc51dff11db7032bba2ce4fe99338b5fadfcf0f8cbabbf5dfa6690dcf824f27c18963abe17f50369dff3f7b81f48f8e85f6b98bc78885cd6e3a88952bd28be702157f4fd7115517b98bc942b0ab8e5b9368ad7d7734dbf0e92d7c626ed7aad404a37bb4e31fc9082102c1d7eb1b8936b48676b3087eac8e66dc77542c77351f310ed39a0b989026b87db5197c3bce58b19846b728dc0bfdb30147e0a036f46bed7e7d27bcc770218636128700c50d3a8a316b3f6bc767b1b7e9106aea35d07667df11337705c471dee72802fdd93c016911f783ec8eaa6a9502aabb8a11a9828661d05a1cfd9de361cc10f4b059c60bbcfa28083d5a11ff13aeab220dc0e7da7d3e1a012f5981bb1ee3a69a92d53a6042cf5013edf160b60eb543a882c8b07c2d8890160b5b70f56820a8bb1b6dc960dcdc2d8c232031de932ee665a268b7442c0ea78152d03bb68a5431e0255e0ec81c4644e48cbb42ddd5609b13138493a447ddfebf8ac073b4fcfc3ce3bde844ccf8f077b5eca16204ed4ef7b7ed8b0bc5e1f1cdc72ba4e78d0c82007eb0388418b6f03bbacbd208223126a9aaa4a35801b3cb9cf80886e0735dbac1b802fdb9edf03de14e9028230d9150c13748a57574590af95621dec30df0e72fe2f4ff13f9b06abca43000ce9f210c80f0465a1b5b31df561433843aa1535e9b189ac03d1661259084c684905bf0ebc08087f08eb3c9f6f3bc056939ab2a9130d6b2a2506a1448648f4f63844a789758d280a51345353340d0c63764fc49c5876644e8957d70439d5598055f333f9f3b4e8f914e83e6b925d3d82599685a752ec6e4eb16cfaf989d027722c6d606a028f2aa9391138668eb559cb66d83420602664aeceb1a07f9263db5c6d03a521bfb64d6cb5c4c5549a636983a8a6a29a464c36058fe56a9fe42cc6966e18a0b765b61495b51964595ca4f1f43cec3dcab2cf9b139f5d041022d22c2a477b2acf9e9d0e82ff20d1a66405fe404eacc8b40589093bff5daa55b128662a52ada0e886a0a83613b46a96267f9d1a49ff57c936a3da9d316a5d0f6efabc9e15bfa6ab6c7d98740e216403b83091d575b81b4208f7c59d490d531619ce712d28c10be59d4a30a132b0a5cf7db82945ed57470f593712953a7beb7d6c6d7a0fefd1adbee5dec7efee76f6dfd97ce32e8a5f38bb34ee02be1d24b8dcc680f7587f07aeed6943cd61b27172430dc3500b76d2f8dcb9bceeff6e902815464095c26db89eca1063c3e4de890da13251f5a22144d11543d6143d3e7f3eb7e8f120a91fb528bf284b2ca100c9097d471aa60145905e34a5cc77f2fdee87d48cb6363d057cb78fe25bb773dffd344848859155cea3d0cb9dd079c2528d62a588597ce74e0ed5cf85322c63790e95c89855dea3d689bd272c310c5d2b5a32f15ebd9e9bf4cb2079650c8c1f418752ec23f130f9fd1089b0ca7a5951dc4814537d1d93756c3c206a53a64d196f494f365de386522c2e5b02019bf678a2622d1368e858c11ade02b951db552e953660426ad28f0239b2f61c3467d9214b0b20043536342a22e46dcf15cdeea86f1c7793f1952be2da7bb51492d1ad279a36e8cd0bb08cafc3b44f58a7122e03a9a129aab0730e3042cc245a2a297ae04a7c2672b3f08160a5aafcf4f840331ea4cf01e9196bb8590b7778ad1db99668e66b3e0f23df051be3cb97e70247e60247ca8153c9b18083144f53c2cc269696cbcd044e259a619e1a70a412b8b53501dc95238ccbd382083888c23f46749b94a72540d13c0c0b75f96cb6d1793413d5b722135dc855a395d5e859b09e4e18debd2b40c95fb8d2cc94835288c3978f02739c4084b2504ffd3a071a21a69b69e8cce253aa6e24370b216cc043518af7d32174ec4034cdf9d089489c035d5928c2598d8c32a3d7c2f2dc9d8a41f4cc2717a81bc9cd864e919554dba940571d8a1b1b02ba9be35004b787d1e446b459c85a2ce092e3aedb5ed40a87c98343141ef4c575321e833829befed6c68b60dcf222a85345d9e9756d2e6a578ae1dd13dec16ca8463f42ccadc19df2717cf1a2b0e25a85157083b5bc4752f6df30793bb7201b99de3f1f15ef675d0f5edaa0031aef4fb2fd6dcec091245e59111bdf9ada380fbbf1510ae7ff20dffdc9f38f72d578d50900902461c7f52a3ba61080ba76e483fcac230f8c2cc8878f0141a321b65ec95616be2cdcb821c62f8ec68f7e5a78fd9af8b4305e33feb690ad581dad98feb870f3665e81fdf859faf70ff672d94d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 231791222643867562, 3, '\x78019b3e61d6b4f33c4f1f9e967fc777ef1cab5a0c03885039bce0105cf83e5c581759f8015cd80c59f8215cd81a59f8115cd81959f8054c38f139b2f04bb8f01b64e15770e18fc8c2afe1c29f9185dfc085bf018527800000a1727687');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 231791222643867562, 4, '\x7801ed594b6fdc54146e9a9496364ddaa4efd036751bdab493997bfd1c4f5b5e2dac404280841042911f771237133bd81eda12cd7fa814596c90f81948ac5898150b16b004211e05b1a0c00e890de77ac61e8fc71e8f276a15456d17ad9d73afef3d8fef7ce7cb270f1e7cbfe7ad2d7fb26ed88e5bd1ac86d5b4c7be4cbcd8ebf9e336d1c7c6c6f66cf907dba62b9649c6c130f638e1f9138e6599e3e3d4ee50db8eac6fb8f7f78161e759bdef12873e4f757e7e6fc3b00d73e5197875edc3a6652b2ea9342c6dcda904060b2ca24f15d4fb47da5fd0fe80e7dfde64562dc7656a8cd63088e9322566c3d0991a5b95395c621cc3d40853c3922cf32ccb09a82c6084598e033362af1bae033f6ceddf3ff6cde4c39fbe3eff68eac72d1fa59fd821ebcac6aa6593e4b1e567e1d87cc6a255059c9c715fe5202cbc1c2e5cb1ade68653b96bd96bc476921f510f81eda5d0d67115b7d975a6d57455eb5ea5fdcf24185ec930d41557511587540c7349b79aaa7b188cdf0e8def586a774f7888cea270046355d635491730d6514553943a57e7aaa28690863825795a3205fbb299fb7e0417342cd3a924379e8665e73297d15b136a22a49a38e06bdda90cdcfcc2a095d1fe4ba1556fce763ed09bb4181d8113e5ef7bd4f33fdd644c651dd29109aa60bebd1f64ac4eea8669b8e012a6b6c9ac192624304ddd950671e15d89d114575b5d6e6e303504391ddc1352bc5562568849a0ba829590ee5ad3762cbb37dfab084bb4125c9b286bcb70471baa255e1081416b7a9a16f88d41375f605f6b7f7b8985ffa244d0313b038e28b0014e6ec0cd0ee5c9639efff90ef664895174001697401065248998e7312fca222ff2ade9a37bb7ebe4e39e6f14c53c9143021c248e7925c6b45c48c54da60d3814401345cdb45a333311303edcf2cf86c96137a17643240fabe2c450c13be1f9ffeee8e03594fb80a3d4318e0b60bf4c9b89ccca9c2c611189028bab98c5d03e5c6b8d40b9f6465884921c10fd63e3c5a2df5f2127478b7e15f576bce1a23f3b1b45ffb75c5c3ee5f9df26020b2d2413dcb455a2371b84629b4d618f41f3dc3c86bf57e195fb31bc78b5695b1ba4f2a6621b0ebc53a0a2807640bfae961855d1d6ac7a7d9976ef3240e21d5a6f367d446534342cf2720e2cf2720716af8699dfdb10688f4c7403f93494414e0b3be37d35c6ef3e5f95188a0b4ced7d289d4e78a176629d0602e5dac6ca0a810ec5ac2b6653692c615550658ec54ceb8312d3501c777980c9f4290a9f67c260f4c050108bb97ce7cf81f37f78eafc5ee7d33a005e405b562c5e12e29118af3ce8209d32a4f8988680122063b7a1048cbc4dc5a182333fd11a22f625c6ba0b5427ad4d9518c3595e250d38bc6b37496bfa0c85d90225fbdc086384280bacc80180c4c688d3a723bcfcfdf1d0eab39e3fd519743a6e9d9a8abef94b21f6d54fdfce797eeb09318b12b3aa38cb36719bb649932e885b6be6f8de700c03b6b12d26797eb4bb8cd227d3ef327b32ba0bf4ce6203c5bce7bf5134104295a7836d2c1f59cc4b7c951379a975e4489424bfe6d0387c0120347f9ab90028ba2f81a23b699c815e4434cbd60344a38de5f191ba13138036391d9f0177bd9b70d72e6047b91dbb2f0cd0df9da6a6118732b7ae2803cc6000bc07b48098ed607617491863cad0e668000e3b106f53efa85d1721897bdf5c6acb5d172f063256c798ea5d0b607a28f6fc7c47f05a58a096939d9f048ad765300d5f0492177d311d5a7434af2bf0ae143294365d6c5ba48b40acbc5874c1d5c2ed0a97e52a4c2f92148307dc5a5c8c50e18f2d1f679c394bf662d56b70f0488949dc94624196eec56a2558399ceec5ea4b60bb109e8d2a34a07b450eed11beca60b99865d9a77c55c0fa9dd01a6a31b62ba592910ca749d52aaacbaaacf28252572a7522d4610204d9ab2e234d4d0e001c42b03197bd71244fa1c4ce18d69dcf5e47af4ea88d986ed319c3076ecf0c5c1a7da11c9aa5041504b6de8987635938d4103b739eff590481ed083e09058c2d235686780131cd90c0228b16c6b4e66f0ebcfe60118ce379f046911d92333e2708c3f953f4fc2f76b63f33b510b9dac21c1de58a382a4958395e2a2c8640a845919545986ababc3d450c49163948613c1fa1e55fc50ede1fe1ea6807070d2a4ef0601aebd3f0520e2e08d1c1ff8e119560788e803414f1e4e1724ff6fcff767aee6d83f309888a4819421e4d5e914e9879605df3fcef924edab9a42f4041103707c32418745032f17bbd289368f34c7408f53a64559eb76e00451676a1bb725431707b8a2aa62baaae20b93a4015eb9ae01a85d2b9b06bf51676108e9b43f8ff26f8ffe7a7fe6fab929173d3542bb68c059e0b7ea9d615a573a5310101fb1e5e1a8b3e32401c8b9d329c9efaf03f298ee11b14ba8a14ef0b85c70d383b2f083cdbab8e5dbf1ef5a17f1e13f57eb14f1e4328fae89fc5ba763fdd78a9b0a63432dd48d7947829d294b64d415e1eed32a35090f4cb08d5e832404b0a8e1caf78feebc5143208052709f4373e11f18b09642c1ba5c9a33c8e846f019a0e31efdc02403d9004d427a091058d7cb881a74f9e195925cb654c321569f238c06d70d97b4997ed02ca94a593c5003c2157a6ea6401571880f4a93a196d24322f50d67a7362cf03f8f33f6d8e3faa');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
