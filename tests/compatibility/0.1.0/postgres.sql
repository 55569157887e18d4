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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -4695067090434122534, 377, 338, 1798899509203, 740, '1798899508196013/base/16384/', '7726214539440857963/00000001/16384', 927204204546284976, 927204203998711477, 2, 20120, 0, 3528432237152551027, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -858041686526013942, 21479, 4910, 1798899514320, 1098, '1798899508196013/base/16384/', '7726214539440857963/00000001/16384', 927204206278730978, 0, 0, 0, 120, 3932783131717868380, 5, 14732);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 7223417052217659298, 78, 40, 1798899508905, '\x970093000100cf0cde174f9d978eb5009196a177cf1d77b2ba7796fa8d0101ce0014e75a9291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 6089731597286445890, 97, 120, 1798899508985, '\x970193000100000090cf0cde174fbe3addb000', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 1651653404801956547, 178, 178, 1798899509043, '\x970093000100cf5483129f79bb1342ce148f51439196a177cf2297cd8d0a9d460b0101ce0014e7ec9291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -3905975463815473646, 219, 199, 1798899509064, '\x970093000100cf16ebda055548fac3ce28cac46e9196a177cf2297cd8d0a9d460b0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 7514276983411688156, 336, 309, 1798899509174, '\x970093000100d3c9cb3002a9e31612ce28cac46e9196a177cf1c41ff82344887430101ce0014e870929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -4695067090434122534, 377, 338, 1798899509203, '\x970093000100cf6848131aa425c2dcce9e2c857e9196a177cf1c41ff82344887430303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 4423636859292460215, 71, 43, 1798899509453, '\x970093000100cf0cde1750257de4e2009196a177cf1f21db00fade72d10101ce0014e9819291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -1989109073618791631, 146, 59, 1798899509469, '\x970093000100cf3d63ea493d73a4b7cecba453189196a177cf1f21db00fade72d10303ce0014e999919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -3503541994588267561, 218, 81, 1798899509491, '\x970093000100d3e46543d617721331ce4cf0febf9196a177cf1f21db00fade72d10404ce0014e9ac919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -815900232813294568, 279, 87, 1798899509497, '\x970093000100d3cf60eb1e54e71bd7cef65a1d149196a177cf1f21db00fade72d10505ce0014e9b5919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -1073502051222776877, 407, 103, 1798899509513, '\x970093000100d3f4ad570fa3014c18cebc3a74ed9196a177cf1f21db00fade72d10606ce0014e9c491950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -6166522452566445278, 488, 116, 1798899509526, '\x970093000100d3f11a2792733693d3ce02bdc2489196a177cf1f21db00fade72d10707ce0014e9d1919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -7067703449320513750, 538, 123, 1798899509533, '\x970093000100d3aa6c1c80434e7322ce9152c5639196a177cf1f21db00fade72d10808ce0014e9d991940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -3470183585780724076, 693, 135, 1798899509545, '\x970093000100d39dea7928bd729f2ace9152c5639196a177cf1f21db00fade72d10909ce0014e9e5919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393530392e353434313435382c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 8675909638059045314, 967, 146, 1798899509556, '\x970093000100d3cfd76e6a20260e94ce08fea00a9196a177cf1f21db00fade72d10a0ace0014e9f091950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cde1750257de4e4c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4657b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393530392e353434313435382c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cde1750257de4e400c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -6411142470861523187, 1127, 151, 1798899509561, '\x970093000100cf786705d94fe5b1c2ced55be6a19196a177cf1f21db00fade72d10b0bce0014e9f5919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4427b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393530392e353630303635352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 839933090944998142, 1316, 167, 1798899509577, '\x970093000100d3a7070be3f3e0f70dce11a28ca09196a177cf1f21db00fade72d10c0cce0014ea0591950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -1415682444135393665, 1499, 191, 1798899509601, '\x970093000100cf0ba80ab230df5afece768d0a2f9196a177cf1f21db00fade72d10d0dce0014ea1d91950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 990058006588525366, 1695, 205, 1798899509615, '\x970093000100d3ec5a7c51528d967fcea029aca89196a177cf1f21db00fade72d10e0ece0014ea2b91950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -8247131739338527644, 1836, 317, 1798899509727, '\x970093000100cf0dbd6482edbd8b36ce91e7a5b29196a177cf16c76d7de5fc24aa0101ce0014ea989291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f313238653236363963333862376161612fc40c22636c69656e743a3732352200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 8556370379954225228, 2559, 338, 1798899509748, '\x970093000100d38d8c4d60d4e0ac64ce4315aef69196a177cf16c76d7de5fc24aa0303ce0014eaab91950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393530392e373433313132362c2273747265616b5f7374617274223a313739383839393530392e373433313132367d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -7248510722615771426, 3009, 453, 1798899509863, '\x970093000100cf76be5586e7d8804cce3d9420e29196a177cf1f21db00fade72d10f0fce0014eb1991950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393530392e373433313132362c2273747265616b5f7374617274223a313739383839393530392e373433313132362c2272756e73223a5b7b227363686564756c6564223a313739383839393530392e302c2274726967676572223a226d616e75616c2d6331343632313638227d5d2c226c6173745f74726967676572223a226d616e75616c2d6331343632313638227d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -7463596344722637984, 3161, 466, 1798899509876, '\x970093000100d39b681de6ebe07edecec779e0a99196a177cf16c76d7de5fc24aa0404ce0014eb29919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4427b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393530392e383638373439312c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 7880384733332156386, 3782, 493, 1798899509903, '\x970093000100d3986bfaab15e73b60ce1caad3089196a177cf16c76d7de5fc24aa0505ce0014eb3e91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e17b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393530392e373433313132362c2273747265616b5f7374617274223a313739383839393530392e373433313132362c2272756e73223a5b7b227363686564756c6564223a313739383839393530392e302c2274726967676572223a226d616e75616c2d6331343632313638222c2273746172746564223a313739383839393530392e383930333636382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353437323835373639303132382c22776f726b6572223a22636c69656e743a373235222c2273746172746564223a313739383839393530392e383930333636387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6331343632313638222c226f776e6572223a2231323865323636396333386237616161222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 3484956760247603047, 4546, 521, 1798899509931, '\x970093000100cf6d5cc029b3acafe2cece4fd67d9196a177cf16c76d7de5fc24aa0606ce0014eb5d91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ed7b226964223a226669727374206a6f622f323032372d30312d30325431343a31383a32395a2f6d616e75616c2d6331343632313638222c227363686564756c6564223a22323032372d30312d30325431343a31383a32395a222c2273746172746564223a22323032372d30312d30325431343a31383a32392e3839303336375a222c22656e646564223a22323032372d30312d30325431343a31383a32392e3930383339335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a373235222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393530392e373433313132362c2273747265616b5f7374617274223a313739383839393530392e373433313132362c226c6173745f74726967676572223a226d616e75616c2d6331343632313638222c227265636f72646564223a312c226c6173745f73756363657373223a313739383839393530392e302c226f776e6572223a2231323865323636396333386237616161222c226c6173745f656e646564223a313739383839393530392e393038333932377d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, -4100884695454096011, 4601, 553, 1798899509963, '\x970093000100cf305d0db598278f67cecc447a619196a177cf16c76d7de5fc24aa0707ce0014eb7a919327cf0cde1750257de4e8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 8641775808306806465, 4656, 629, 1798899510039, '\x970093000100d3c716bb18ce9f6575ce49c1cf889196a177cf16c76d7de5fc24aa0808ce0014ebcd919327cf0cde1750257de4e7c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -2451440476918048821, 4697, 662, 1798899510072, '\x970093000100cf77edc14fc2b0fec1ce97156ac89196a177cf16c76d7de5fc24aa0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -1807407741251815658, 5200, 698, 1798899510108, '\x970093000100d3ddfabbdfe14917cbce97156ac89196a177cf1f21db00fade72d11010ce0014ec1291950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393530392e373433313132362c2273747265616b5f7374617274223a313739383839393530392e373433313132362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6331343632313638222c227265636f72646564223a312c226c6173745f73756363657373223a313739383839393530392e302c226f776e6572223a2231323865323636396333386237616161222c226c6173745f656e646564223a313739383839393530392e393038333932377d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 6957346102361870577, 5258, 720, 1798899510130, '\x970093000100d3e6eacc3c4264f716cee0f890a59196a177cf1f21db00fade72d11111ce0014ec28919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -6972507858569201749, 5316, 745, 1798899510155, '\x970093000100cf608d756b22ba50f1cee0f890a59196a177cf1f21db00fade72d11212ce0014ec3b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 3295651925811352566, 5374, 757, 1798899510167, '\x970093000100d39f3cad0b685cf7abcee0f890a59196a177cf1f21db00fade72d11313ce0014ec51919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -5894930222019440075, 5432, 773, 1798899510183, '\x970093000100cf2dbc81f7255153f6cee0f890a59196a177cf1f21db00fade72d11414ce0014ec5d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -6742931358845192869, 5490, 784, 1798899510194, '\x970093000100d3ae3100321cd11235cee0f890a59196a177cf1f21db00fade72d11515ce0014ec6d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 4224322388312025348, 5548, 797, 1798899510207, '\x970093000100d3a26c4ba79b30b55bcee0f890a59196a177cf1f21db00fade72d11616ce0014ec76919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 4142692660735308613, 5606, 807, 1798899510217, '\x970093000100cf3a9fced4ac116904cee0f890a59196a177cf1f21db00fade72d11717ce0014ec84919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -4461033701417407700, 5664, 824, 1798899510234, '\x970093000100cf397dcd06a8bef345cee0f890a59196a177cf1f21db00fade72d11818ce0014ec94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 689789121031989447, 5722, 844, 1798899510254, '\x970093000100d3c217397beff82b2ccee0f890a59196a177cf1f21db00fade72d11919ce0014ecaa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 1673986701604001437, 5780, 855, 1798899510265, '\x970093000100cf09929f8d090a68c7cee0f890a59196a177cf1f21db00fade72d11a1ace0014ecb5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 3133336187951432410, 5838, 864, 1798899510274, '\x970093000100cf173b320933d5969dcee0f890a59196a177cf1f21db00fade72d11b1bce0014ecbd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 7023470488332261279, 5896, 881, 1798899510291, '\x970093000100cf2b7bd8a96cb8c2dacee0f890a59196a177cf1f21db00fade72d11c1cce0014ecce919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 2388626249779789159, 5954, 889, 1798899510299, '\x970093000100cf617861327b7bd79fcee0f890a59196a177cf1f21db00fade72d11d1dce0014ecd2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 374174124480848608, 6012, 894, 1798899510304, '\x970093000100cf21261aeb2f4c3d67cee0f890a59196a177cf1f21db00fade72d11e1ece0014ecdc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 7257604764287692804, 6070, 905, 1798899510315, '\x970093000100cf053155623dd2e2e0cee0f890a59196a177cf1f21db00fade72d11f1fce0014ece4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 4173011419412082860, 6128, 911, 1798899510321, '\x970093000100cf64b83114a78cf004cee0f890a59196a177cf1f21db00fade72d12020ce0014eced919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -3865351321410894202, 6186, 922, 1798899510332, '\x970093000100cf39e983c6c1b4b0accee0f890a59196a177cf1f21db00fade72d12121ce0014ecf5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 4285844159741657341, 6244, 933, 1798899510343, '\x970093000100d3ca5b8373e3378686cee0f890a59196a177cf1f21db00fade72d12222ce0014ed02919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -133487211077440974, 6302, 947, 1798899510357, '\x970093000100cf3b7a608e501580fdcee0f890a59196a177cf1f21db00fade72d12323ce0014ed11919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -6532384361449647774, 6360, 957, 1798899510367, '\x970093000100d3fe25c216b9abea32cee0f890a59196a177cf1f21db00fade72d12424ce0014ed1b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 8489049568638673387, 6418, 970, 1798899510380, '\x970093000100d3a5584f08877a1162cee0f890a59196a177cf1f21db00fade72d12525ce0014ed27919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -1185874887866613115, 6476, 985, 1798899510395, '\x970093000100cf75cf299b136421ebcee0f890a59196a177cf1f21db00fade72d12626ce0014ed36919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 633750010032158653, 6534, 991, 1798899510401, '\x970093000100d3ef8aed1290a78285cee0f890a59196a177cf1f21db00fade72d12727ce0014ed3d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -3608891559687552340, 6592, 1001, 1798899510411, '\x970093000100cf08cb8846c05df7bdcee0f890a59196a177cf1f21db00fade72d12828ce0014ed44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -4108634568503435412, 6650, 1005, 1798899510415, '\x970093000100d3cdeaa43f47eb02accee0f890a59196a177cf1f21db00fade72d12929ce0014ed4a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -4416695033904944938, 6708, 1019, 1798899510429, '\x970093000100d3c6fb32a0e0765f6ccee0f890a59196a177cf1f21db00fade72d12a2ace0014ed59919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 5291927879259447869, 6766, 1035, 1798899510445, '\x970093000100d3c2b4bf446edd28d6cee0f890a59196a177cf1f21db00fade72d12b2bce0014ed69919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -2977640139043651508, 6824, 1047, 1798899510457, '\x970093000100cf4970b45e4c3ee23dcee0f890a59196a177cf1f21db00fade72d12c2cce0014ed75919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -8495870867131399383, 6882, 1055, 1798899510465, '\x970093000100d3d6ad4c11db5bc04ccee0f890a59196a177cf1f21db00fade72d12d2dce0014ed7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 6980353832781118770, 6940, 1067, 1798899510477, '\x970093000100d38a189a759b0b0329cee0f890a59196a177cf1f21db00fade72d12e2ece0014ed88919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -1772916726869575471, 6998, 1079, 1798899510489, '\x970093000100cf60df32d3d1747d32cee0f890a59196a177cf1f21db00fade72d12f2fce0014ed94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 1758218968386721722, 7056, 1095, 1798899510505, '\x970093000100d3e76555a1569738d1cee0f890a59196a177cf1f21db00fade72d13030ce0014eda5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 1466288526489927633, 7114, 1103, 1798899510513, '\x970093000100cf186672d6180b57bacee0f890a59196a177cf1f21db00fade72d13131ce0014edac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 8966661185854193235, 7172, 1111, 1798899510521, '\x970093000100cf14594da567a9bfd1cee0f890a59196a177cf1f21db00fade72d13232ce0014edb4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 6645063871129465034, 7230, 1122, 1798899510532, '\x970093000100cf7c6ffad7541f3e53cee0f890a59196a177cf1f21db00fade72d13333ce0014edbf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -5629089919056097593, 7288, 1131, 1798899510541, '\x970093000100cf5c3802623c7430cacee0f890a59196a177cf1f21db00fade72d13434ce0014edc8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 708205713805299041, 7346, 1143, 1798899510553, '\x970093000100d3b1e1748af5edcec7cee0f890a59196a177cf1f21db00fade72d13535ce0014edd4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -354520057606365844, 7404, 1162, 1798899510572, '\x970093000100cf09d40d582f444d61cee0f890a59196a177cf1f21db00fade72d13636ce0014eddf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 323192576177334344, 7462, 1175, 1798899510585, '\x970093000100d3fb147de2cc9f1d6ccee0f890a59196a177cf1f21db00fade72d13737ce0014edf4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 5436422416071086587, 7520, 1183, 1798899510593, '\x970093000100cf047c35ef8917e848cee0f890a59196a177cf1f21db00fade72d13838ce0014edfc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 699970967973479659, 7578, 1194, 1798899510604, '\x970093000100cf4b720d624ee351fbcee0f890a59196a177cf1f21db00fade72d13939ce0014ee07919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 1032665674969695527, 7636, 1210, 1798899510620, '\x970093000100cf09b6cbe3032544ebcee0f890a59196a177cf1f21db00fade72d13a3ace0014ee0d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -4361676929119137003, 7694, 1225, 1798899510635, '\x970093000100cf0e54c3f5c84ec527cee0f890a59196a177cf1f21db00fade72d13b3bce0014ee23919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -9107732850283781663, 7752, 1235, 1798899510645, '\x970093000100d3c37835f12ed65315cee0f890a59196a177cf1f21db00fade72d13c3cce0014ee30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -148171253945700769, 7810, 1238, 1798899510648, '\x970093000100d3819ad53a3dade1e1cee0f890a59196a177cf1f21db00fade72d13d3dce0014ee34919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 988590182008460259, 7868, 1246, 1798899510656, '\x970093000100d3fdf1970792a46e5fcee0f890a59196a177cf1f21db00fade72d13e3ece0014ee3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -6199944027093726787, 7926, 1258, 1798899510668, '\x970093000100cf0db82d88630d93e3cee0f890a59196a177cf1f21db00fade72d13f3fce0014ee47919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 1263688862632461548, 7984, 1266, 1798899510676, '\x970093000100d3a9f55fc18dc609bdcee0f890a59196a177cf1f21db00fade72d14040ce0014ee50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -3691883354654254875, 8042, 1274, 1798899510684, '\x970093000100cf1189865343d344eccee0f890a59196a177cf1f21db00fade72d14141ce0014ee58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -966380042155680220, 8100, 1293, 1798899510703, '\x970093000100d3ccc3cba63da7d8e5cee0f890a59196a177cf1f21db00fade72d14242ce0014ee64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -1406805339985575717, 8174, 2301, 1798899511711, '\x970093000100d3f296ba78c5489e24cee0f890a59196a177cf1f21db00fade72d14343ce0014f25a919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 5307696988462990494, 8250, 2317, 1798899511727, '\x970093000100d3ec7a05ff320980dbcec32b19869196a177cf1f21db00fade72d14444ce0014f268919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -7230113631412121614, 8323, 2332, 1798899511742, '\x970093000100cf49a8ba4a24bf449ece598992c59196a177cf1f21db00fade72d14545ce0014f274919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -1502961368757652036, 8385, 2342, 1798899511752, '\x970093000100d39ba979f581f88ff2ce4ac375509196a177cf1f21db00fade72d14646ce0014f283919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -3838379774065464604, 8516, 2357, 1798899511767, '\x970093000100d3eb2468992010b5bcce2ec4657f9196a177cf1f21db00fade72d14747ce0014f28f91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -1219682746327247976, 8598, 2377, 1798899511787, '\x970093000100d3cabb55ee9dc8aae4ce789a4ee59196a177cf1f21db00fade72d14848ce0014f2a6919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 7854986987589594312, 8648, 2389, 1798899511799, '\x970093000100d3ef12d1011e7dd398ce996fefd29196a177cf1f21db00fade72d14949ce0014f2b091940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 7576870146901868603, 14268, 2977, 1798899512387, '\x970093000100d3d292c62bad1dc5cbcebb9fbc359196a177cf1f21db00fade72d16161ce0014f4fd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 5384496889777272186, 8804, 2411, 1798899511821, '\x970093000100cf6d02850c3697ecc8ce996fefd29196a177cf1f21db00fade72d14a4ace0014f2c8919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393531312e383139383734382c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 5878658625481303960, 9080, 2418, 1798899511828, '\x970093000100cf4ab99364995eb57acef9d3a28d9196a177cf1f21db00fade72d14b4bce0014f2cb91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cde1750257de4eac0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4657b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393531312e383139383734382c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cde1750257de4ea00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 4115416599860051745, 9241, 2429, 1798899511839, '\x970093000100cf519530df97996798ce37f9b38d9196a177cf1f21db00fade72d14c4cce0014f2d8919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4427b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393531312e383336323433342c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 6988368108996650925, 9431, 2442, 1798899511852, '\x970093000100cf391ce597d9677f21cea48a71d69196a177cf1f21db00fade72d14d4dce0014f2e491950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -8904364305731518099, 9616, 2458, 1798899511868, '\x970093000100cf60fbabc4e869e7adcebe80c1b29196a177cf1f21db00fade72d14e4ece0014f2f891950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -9020405435312362565, 9814, 2466, 1798899511876, '\x970093000100d3846d57d75e34816dce1fc348ae9196a177cf1f21db00fade72d14f4fce0014f30091950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 298242637766940741, 9956, 2502, 1798899511912, '\x970093000100d382d1150c7a342bbbce5df7e97a9196a177cf3a4fee6d53eb88be0101ce0014f31d9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f346164653731316266616265636164332fc40c22636c69656e743a3732352200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -20506011483242403, 10685, 2519, 1798899511929, '\x970093000100cf0423921950f95845ce35b7d6639196a177cf3a4fee6d53eb88be0303ce0014f33591950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531312e393238363539372c2273747265616b5f7374617274223a313739383839393531312e393238363539377d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -3762369994455257633, 11138, 2627, 1798899512037, '\x970093000100d3ffb725e425c8005dced598e7e19196a177cf1f21db00fade72d15050ce0014f3a191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531312e393238363539372c2273747265616b5f7374617274223a313739383839393531312e393238363539372c2272756e73223a5b7b227363686564756c6564223a313739383839393531322e302c2274726967676572223a226d616e75616c2d3665353864373933227d5d2c226c6173745f74726967676572223a226d616e75616c2d3665353864373933227d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -8048784150459977397, 11290, 2658, 1798899512068, '\x970093000100d3cbc9606c86e7eddfce63c1f5f39196a177cf3a4fee6d53eb88be0404ce0014f3b8919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4417b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393531322e3035393538352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -6522406711487758807, 11914, 2682, 1798899512092, '\x970093000100d3904cf9759e09f14bceb113c55c9196a177cf3a4fee6d53eb88be0505ce0014f3d391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e27b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531312e393238363539372c2273747265616b5f7374617274223a313739383839393531312e393238363539372c2272756e73223a5b7b227363686564756c6564223a313739383839393531322e302c2274726967676572223a226d616e75616c2d3665353864373933222c2273746172746564223a313739383839393531322e303837333434342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353437323835373639303134392c22776f726b6572223a22636c69656e743a373235222c2273746172746564223a313739383839393531322e303837333434347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3665353864373933222c226f776e6572223a2234616465373131626661626563616433222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -6312518714306827234, 12683, 2714, 1798899512124, '\x970093000100d3a57bc1a73125fe29ce69e140c19196a177cf3a4fee6d53eb88be0606ce0014f3f791950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ee7b226964223a227365636f6e64206a6f622f323032372d30312d30325431343a31383a33325a2f6d616e75616c2d3665353864373933222c227363686564756c6564223a22323032372d30312d30325431343a31383a33325a222c2273746172746564223a22323032372d30312d30325431343a31383a33322e3038373334345a222c22656e646564223a22323032372d30312d30325431343a31383a33322e3131313031335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a373235222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531312e393238363539372c2273747265616b5f7374617274223a313739383839393531312e393238363539372c226c6173745f74726967676572223a226d616e75616c2d3665353864373933222c227265636f72646564223a312c226c6173745f73756363657373223a313739383839393531322e302c226f776e6572223a2234616465373131626661626563616433222c226c6173745f656e646564223a313739383839393531322e313131303132377d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -187049232428610953, 12738, 2735, 1798899512145, '\x970093000100d3a8656dacabbc6c1ece6e1abdaf9196a177cf3a4fee6d53eb88be0707ce0014f40c919327cf0cde1750257de4eec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 4457324068888341587, 12793, 2776, 1798899512186, '\x970093000100d3fd6777b6d1954a77ce195b5d629196a177cf3a4fee6d53eb88be0808ce0014f436919327cf0cde1750257de4edc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 2795296733778578192, 12834, 2794, 1798899512204, '\x970093000100cf3ddb989feee36c53ce40499c7d9196a177cf3a4fee6d53eb88be0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -8145337158779808787, 13340, 2813, 1798899512223, '\x970093000100cf26cae391baae8b10ce40499c7d9196a177cf1f21db00fade72d15151ce0014f45891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531312e393238363539372c2273747265616b5f7374617274223a313739383839393531312e393238363539372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3665353864373933222c227265636f72646564223a312c226c6173745f73756363657373223a313739383839393531322e302c226f776e6572223a2234616465373131626661626563616433222c226c6173745f656e646564223a313739383839393531322e313131303132377d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 7275029931760262307, 13398, 2819, 1798899512229, '\x970093000100d38ef5f3028b23d3edcebb9fbc359196a177cf1f21db00fade72d15252ce0014f460919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 4269988884162288712, 13456, 2829, 1798899512239, '\x970093000100cf64f6192d9ce79ca3cebb9fbc359196a177cf1f21db00fade72d15353ce0014f46a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -2792048591359001551, 13514, 2845, 1798899512255, '\x970093000100cf3b420c444b5c1c48cebb9fbc359196a177cf1f21db00fade72d15454ce0014f46e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 2434507030509409775, 13572, 2848, 1798899512258, '\x970093000100d3d940a6995c6abc31cebb9fbc359196a177cf1f21db00fade72d15555ce0014f47d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -841792148652475496, 13630, 2854, 1798899512264, '\x970093000100cf21c91b3ee4b455efcebb9fbc359196a177cf1f21db00fade72d15656ce0014f483919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 7532121676098302384, 13688, 2861, 1798899512271, '\x970093000100d3f4515a8034db3b98cebb9fbc359196a177cf1f21db00fade72d15757ce0014f486919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 3328715439355101562, 13746, 2873, 1798899512283, '\x970093000100cf688778c1ecdbf1b0cebb9fbc359196a177cf1f21db00fade72d15858ce0014f494919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 7383171202897953952, 13804, 2876, 1798899512286, '\x970093000100cf2e31f90e491e817acebb9fbc359196a177cf1f21db00fade72d15959ce0014f499919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -3063799915669155952, 13862, 2885, 1798899512295, '\x970093000100cf66764b1760a044a0cebb9fbc359196a177cf1f21db00fade72d15a5ace0014f49f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 5483139091662002358, 13920, 2893, 1798899512303, '\x970093000100d3d57b32359bab0f90cebb9fbc359196a177cf1f21db00fade72d15b5bce0014f4a6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 95586387903782435, 13978, 2907, 1798899512317, '\x970093000100cf4c1805f3f49258b6cebb9fbc359196a177cf1f21db00fade72d15c5cce0014f4b8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 1873303653371661086, 14036, 2928, 1798899512338, '\x970093000100cf01539750385e1e23cebb9fbc359196a177cf1f21db00fade72d15d5dce0014f4c8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -8875919176332224597, 14094, 2942, 1798899512352, '\x970093000100cf19ff4fbf5fa8cb1ecebb9fbc359196a177cf1f21db00fade72d15e5ece0014f4d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 7471574844732565820, 14152, 2954, 1798899512364, '\x970093000100d384d2668927a3d7abcebb9fbc359196a177cf1f21db00fade72d15f5fce0014f4de919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -3273336088254626357, 14210, 2963, 1798899512373, '\x970093000100cf67b05dbc3507693ccebb9fbc359196a177cf1f21db00fade72d16060ce0014f4f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 2171520642390657823, 14326, 2987, 1798899512397, '\x970093000100cf692673412f59003bcebb9fbc359196a177cf1f21db00fade72d16262ce0014f508919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 8137531915913641610, 14384, 2997, 1798899512407, '\x970093000100cf1e22ca84e01f8b1fcebb9fbc359196a177cf1f21db00fade72d16363ce0014f50f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 2450989197171531992, 14442, 3000, 1798899512410, '\x970093000100cf70ee5229bc6fbe8acebb9fbc359196a177cf1f21db00fade72d16464ce0014f515919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 9020209705570817043, 14500, 3009, 1798899512419, '\x970093000100cf2203a9b05dbaa0d8cebb9fbc359196a177cf1f21db00fade72d16565ce0014f51e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -1123801743592260484, 14558, 3020, 1798899512430, '\x970093000100cf7d2e38efa4145413cebb9fbc359196a177cf1f21db00fade72d16666ce0014f529919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -4101500228263688552, 14616, 3026, 1798899512436, '\x970093000100d3f0677444b337fc7ccebb9fbc359196a177cf1f21db00fade72d16767ce0014f52d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 8161367690957343232, 14674, 3034, 1798899512444, '\x970093000100d3c7148b45e828c698cebb9fbc359196a177cf1f21db00fade72d16868ce0014f537919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 4686813499194617247, 14732, 3041, 1798899512451, '\x970093000100cf714300ac94dcca00cebb9fbc359196a177cf1f21db00fade72d16969ce0014f53c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -5930688745100419307, 14790, 3053, 1798899512463, '\x970093000100cf410ae80bb4002d9fcebb9fbc359196a177cf1f21db00fade72d16a6ace0014f547919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 6992661675960773327, 14848, 3059, 1798899512469, '\x970093000100d3adb1f6022ae1df15cebb9fbc359196a177cf1f21db00fade72d16b6bce0014f54d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 7222866933861826469, 14906, 3066, 1798899512476, '\x970093000100cf610aecbede212acfcebb9fbc359196a177cf1f21db00fade72d16c6cce0014f554919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -9011089597786673137, 14964, 3075, 1798899512485, '\x970093000100cf643cc7353cbfbfa5cebb9fbc359196a177cf1f21db00fade72d16d6dce0014f560919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -3539723682896444048, 15022, 3090, 1798899512500, '\x970093000100d382f22dc0ecb5300fcebb9fbc359196a177cf1f21db00fade72d16e6ece0014f56c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 3950077088900945416, 15080, 3110, 1798899512520, '\x970093000100d3cee060108deb8570cebb9fbc359196a177cf1f21db00fade72d16f6fce0014f578919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -6416460521510224215, 15138, 3117, 1798899512527, '\x970093000100cf36d17e2f17599608cebb9fbc359196a177cf1f21db00fade72d17070ce0014f588919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 5737416436585222903, 15196, 3128, 1798899512538, '\x970093000100d3a6f42726cc10bea9cebb9fbc359196a177cf1f21db00fade72d17171ce0014f595919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 5393030010962009457, 15254, 3133, 1798899512543, '\x970093000100cf4f9f65d9d72652f7cebb9fbc359196a177cf1f21db00fade72d17272ce0014f59b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -687362768287848272, 15312, 3149, 1798899512559, '\x970093000100cf4ad7e438b2695d71cebb9fbc359196a177cf1f21db00fade72d17373ce0014f5a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -7468499953968228397, 15370, 3161, 1798899512571, '\x970093000100d3f675ff343c5fa8b0cebb9fbc359196a177cf1f21db00fade72d17474ce0014f5b6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 4821870762683432822, 15428, 3175, 1798899512585, '\x970093000100d3985a8edc96b3d7d3cebb9fbc359196a177cf1f21db00fade72d17575ce0014f5c4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -5017841387391338118, 15486, 3179, 1798899512589, '\x970093000100cf42eab9e94a967f76cebb9fbc359196a177cf1f21db00fade72d17676ce0014f5c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -5531874006128050454, 15544, 3186, 1798899512596, '\x970093000100d3ba5d0bd80549397acebb9fbc359196a177cf1f21db00fade72d17777ce0014f5cf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -5191970654415819914, 15602, 3197, 1798899512607, '\x970093000100d3b33ad5e68a853eeacebb9fbc359196a177cf1f21db00fade72d17878ce0014f5d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 6335829859325548597, 15660, 3200, 1798899512610, '\x970093000100d3b7f26a32b34aeb76cebb9fbc359196a177cf1f21db00fade72d17979ce0014f5dd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 7188473820199933739, 15718, 3215, 1798899512625, '\x970093000100cf57ed63b03a699835cebb9fbc359196a177cf1f21db00fade72d17a7ace0014f5ec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 527575990095889021, 15776, 3227, 1798899512637, '\x970093000100cf63c296da7236572bcebb9fbc359196a177cf1f21db00fade72d17b7bce0014f5f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -4592611446695407160, 15834, 3233, 1798899512643, '\x970093000100cf0752539159b0c27dcebb9fbc359196a177cf1f21db00fade72d17c7cce0014f5fe919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -5842677981487650606, 15892, 3237, 1798899512647, '\x970093000100d3c043c438d053d1c8cebb9fbc359196a177cf1f21db00fade72d17d7dce0014f601919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -4410139288013397004, 15950, 3245, 1798899512655, '\x970093000100d3aeeaa354e86ea8d2cebb9fbc359196a177cf1f21db00fade72d17e7ece0014f607919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -5292616345319183966, 16008, 3250, 1798899512660, '\x970093000100d3c2cc09aef7f7a3f4cebb9fbc359196a177cf1f21db00fade72d17f7fce0014f60f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 6269064568495640223, 16068, 3258, 1798899512668, '\x970093000100d3b68cd979b4d2e9a2cebb9fbc359196a177cf1f21db00fade72d1cc80cc80ce0014f617919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 3979112415930424124, 16128, 3261, 1798899512671, '\x970093000100cf57003102972b8e9fcebb9fbc359196a177cf1f21db00fade72d1cc81cc81ce0014f61a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 5285527330627952403, 16188, 3274, 1798899512684, '\x970093000100cf3738a5a8f8e11b3ccebb9fbc359196a177cf1f21db00fade72d1cc82cc82ce0014f627919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 7259468067804269922, 16248, 3279, 1798899512689, '\x970093000100cf4959f71a70b29f13cebb9fbc359196a177cf1f21db00fade72d1cc83cc83ce0014f62c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 7256086715852215110, 16323, 4289, 1798899513699, '\x970093000100cf64becfbecfc3cd62cebb9fbc359196a177cf1f21db00fade72d1cc84cc84ce0014fa17919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -1833059513412445076, 16400, 4297, 1798899513707, '\x970093000100cf64b2cc6c75cd5346ce17c3835e9196a177cf1f21db00fade72d1cc85cc85ce0014fa26919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -4399196127959532952, 16474, 4319, 1798899513729, '\x970093000100d3e68faa15a2e69c6cce244fe5ee9196a177cf1f21db00fade72d1cc86cc86ce0014fa3c919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 870987251259696851, 16537, 4333, 1798899513743, '\x970093000100d3c2f2ea6df7b2ba68ce82db895c9196a177cf1f21db00fade72d1cc87cc87ce0014fa48919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -334430370242751116, 16667, 4358, 1798899513768, '\x970093000100cf0c165e4a533a66d3ce91c830339196a177cf1f21db00fade72d1cc88cc88ce0014fa5d91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -6043613054847633854, 16750, 4374, 1798899513784, '\x970093000100d3fb5bdd59a3941574ce4a23fc009196a177cf1f21db00fade72d1cc89cc89ce0014fa6f919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 4631911572036537487, 16802, 4387, 1798899513797, '\x970093000100d3ac20c5f271e4b642ceced209769196a177cf1f21db00fade72d1cc8acc8ace0014fa8091940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -1285229158645855904, 16959, 4402, 1798899513812, '\x970093000100cf4047db08aa424c8fceced209769196a177cf1f21db00fade72d1cc8bcc8bce0014fa8d919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393531332e383038363539362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 1347885768645903125, 17235, 4422, 1798899513832, '\x970093000100d3ee29f2e3bff08960ce9d95adb09196a177cf1f21db00fade72d1cc8ccc8cce0014fa9d91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cde1750257de4f0c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4657b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393531332e383038363539362c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cde1750257de4f000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -4551504167025736185, 17396, 4438, 1798899513848, '\x970093000100cf12b4a6f715f18315ce4fb6db349196a177cf1f21db00fade72d1cc8dcc8dce0014fab1919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4417b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393531332e3834343833312c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -2266214790749630892, 17587, 4456, 1798899513866, '\x970093000100d3c0d5cf1332b88607cec64bf7cb9196a177cf1f21db00fade72d1cc8ecc8ece0014fac291950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -9065937823561978953, 17772, 4477, 1798899513887, '\x970093000100d3e08cc9a79ca1ce54cef7fb18519196a177cf1f21db00fade72d1cc8fcc8fce0014fada91950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 908988753787669335, 17970, 4500, 1798899513910, '\x970093000100d3822f519536cf6bb7ce9c45ce519196a177cf1f21db00fade72d1cc90cc90ce0014faf191950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -3000990636472220110, 18111, 4565, 1798899513975, '\x970093000100cf0c9d60749e56cb57ce295b9a2f9196a177cf2929f7cb41bb2a4a0101ce0014fb279291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f623939366331313664323834303136622fc40c22636c69656e743a3732352200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 2380575357698078651, 18834, 4581, 1798899513991, '\x970093000100d3d65a56ea82ccc632ce958f4ee09196a177cf2929f7cb41bb2a4a0303ce0014fb4091950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531332e393837383639332c2273747265616b5f7374617274223a313739383839393531332e393837383639337d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 619311858622383143, 19286, 4705, 1798899514115, '\x970093000100cf210980accca477bbceaa2282969196a177cf1f21db00fade72d1cc91cc91ce0014fbbd91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531332e393837383639332c2273747265616b5f7374617274223a313739383839393531332e393837383639332c2272756e73223a5b7b227363686564756c6564223a313739383839393531342e302c2274726967676572223a226d616e75616c2d6531393237396536227d5d2c226c6173745f74726967676572223a226d616e75616c2d6531393237396536227d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -4616021561554916742, 19438, 4730, 1798899514140, '\x970093000100cf08983cdaaa5fc427ce2326ff2b9196a177cf2929f7cb41bb2a4a0404ce0014fbd0919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4427b22686f7374223a22636c69656e74222c22706964223a3732352c2273696e6365223a313739383839393531342e313331383136362c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 2105250112526393703, 20059, 4761, 1798899514171, '\x970093000100d3bff098d8b3f9aa7ace52df07709196a177cf2929f7cb41bb2a4a0505ce0014fbf391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531332e393837383639332c2273747265616b5f7374617274223a313739383839393531332e393837383639332c2272756e73223a5b7b227363686564756c6564223a313739383839393531342e302c2274726967676572223a226d616e75616c2d6531393237396536222c2273746172746564223a313739383839393531342e313635303233382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353437323835373639303137302c22776f726b6572223a22636c69656e743a373235222c2273746172746564223a313739383839393531342e313635303233387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6531393237396536222c226f776e6572223a2262393936633131366432383430313662222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -3713902644580297797, 20823, 4797, 1798899514207, '\x970093000100cf1d3759d2c07ca167ce51a5e6fb9196a177cf2929f7cb41bb2a4a0606ce0014fc1291950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ed7b226964223a227468697264206a6f622f323032372d30312d30325431343a31383a33345a2f6d616e75616c2d6531393237396536222c227363686564756c6564223a22323032372d30312d30325431343a31383a33345a222c2273746172746564223a22323032372d30312d30325431343a31383a33342e3136353032345a222c22656e646564223a22323032372d30312d30325431343a31383a33342e3138343032315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a373235222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531332e393837383639332c2273747265616b5f7374617274223a313739383839393531332e393837383639332c226c6173745f74726967676572223a226d616e75616c2d6531393237396536222c227265636f72646564223a312c226c6173745f73756363657373223a313739383839393531342e302c226f776e6572223a2262393936633131366432383430313662222c226c6173745f656e646564223a313739383839393531342e313834303231327d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -5704869401881907549, 20878, 4806, 1798899514216, '\x970093000100d3cc759138cb6853bbce9e50978c9196a177cf2929f7cb41bb2a4a0707ce0014fc21919327cf0cde1750257de4f4c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 2962040474892026263, 20933, 4874, 1798899514284, '\x970093000100d3b0d43b8132d56ea3ce5cb8477e9196a177cf2929f7cb41bb2a4a0808ce0014fc64919327cf0cde1750257de4f3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, -7150529593472888413, 20974, 4883, 1798899514293, '\x970093000100cf291b481e4c44c197ced8d8943e9196a177cf2929f7cb41bb2a4a0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -858041686526013942, 21479, 4910, 1798899514320, '\x970093000100d39cc43738492151a3ced8d8943e9196a177cf1f21db00fade72d1cc92cc92ce0014fc8991950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383839393531332e393837383639332c2273747265616b5f7374617274223a313739383839393531332e393837383639332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6531393237396536222c227265636f72646564223a312c226c6173745f73756363657373223a313739383839393531342e302c226f776e6572223a2262393936633131366432383430313662222c226c6173745f656e646564223a313739383839393531342e313834303231327d0000c2c200c2c2c20090cf0cde1750257de4e20001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3528432237152551027, 0, '\x78019b7c9ee79eb8ffdce97d5be18c3b0cc20c407084012e02674c06499c63021267853bce313830301c629cd080503801001e891f71');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3528432237152551027, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2057765359946687248, 0, '\x78019b7c9ef30a6f84be8b6fe2799e7be201aab54f1edd6110b6113dcb527eeec18f094b8f30c0c45fc0188f26db3030309c63021267857bcf313830301c629cd00057f868020027f32390');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2057765359946687248, 1, '\x7801014100beff97909090909292cf16c76d7de5fc24aa94cd02960a80a092cf1f21db00fade72d194cd04773581359d02c215cf0cde1750257de4e200009090c2000000c2a090904a431f24');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2057765359946687248, 2, '\x7801cd544d8fdb4418deacb48576572b540955e280a2512b1064e3193b89ed481ca88a84c457857a5a84a2c978e29d8de331f3b1db25f27fa82259bdf073cc997fc085c28d1fc009de89d7c976490fdc700ed1bcf37e3cefbccff3befc69551fce84d2c69b5e19aeab7a7fefef8383cedeaa3e6acc4c66d2aaaa3e4815e779677f1faeae23f8a2305755bdd7f81f37fefc792194c85388c8a8e1eace9dce2f47bf3e78faa87cf5dbaafee0072b1598bd54495b68ef52aa3957dac3af7fb4aadf59a29c2e381aa3755e54debbb749f4c7aa7ebf4d742ea7da5bbb3cf2311c3c6d207ff57367fe7a822edca11e4af84ce4c20899a3f112cd459e4005cdce7862330ef74cb91b84bb4197c0ef2330991fc1f09955b2e0de53aa84061b35c675afd138eaa1296573399b4de044fab887ce05dc2a77c47d5cf650ca730e4daf6b12286195960a7cc3388ae27888e37e380808f1473da48de2743e811e94d9ed21f4a4a05673c06d94e53d94516d26468934e590142d686e6976c2c860e493510458156752252e008aafbdb5658c6b07770b0170cb4bc00929881f717f348a59104d434a29e45887f1bcc9b20d8a7114c47e581ebf7b00b4f0df38930b9831b4afbd20c47814f978309b11321db2aafe6b890a2553451750f9f635543e935b12fc7f66b8906bbe00756c514865fa4c2e0a18f15464c25cf59b2707f41ab4c3f804f8c5e6da428b411007714408c1e5f1b193d9c7eda365125c364c76a7dbaa08ab9a2fe141345003b14cf0dc408942c064437f08c544ce403037863a1c0cc86008142db85a084757a0c005cdacd315fdfc5bcc9ec88b2ffdd382e55fe36fced3cbaf9e7cfa092adf7a7bbfd5ecab558d7723d47c418b33a9f86d9871553ffe8f3047c08a2174b081e99777ef6ee4fefbaa7eafc5a02cb0e8a6dc7155ffb944ee0d9a45e138e2f9d80f4f3039c1fe3332189368ecc7a7debf95d1eade05ef0a7103744a74dad9e5d08f621c8cc253f0bbd6c64eafb54a02e7b55d1b308766f741e666946e86e022ad012eb9f92432771be95adaade0cbfbf71d6d3e6c1fc4ad3bbb7d92841a3aa59a7b223f49a49d9aaa7eb644e6aa70195b1b64bdb95bbb6d10d899b4c02a47139925dc31cdc7b80fa31109b0e73b44f32ebcf5f7e5d19143f1f00d28a089a97cee357f55fdc5064163b95d7f63759b34932914ddd6274dfd84539802290f0f3b7b2fd6df3f7b4b278e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2057765359946687248, 3, '\x78019b3e61cab4f33cf7c403546b9f3c3ec7aa16c300224a0e2f3804177e02176e47167e0a179e8e2cfc0c2ebc1c283c01040019412e83');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2057765359946687248, 4, '\x7801ed564b6f1331106e9a42a14dd307201007545954a0b2ed7a379b7de488c4bd1237108abc1b277193ac83eda52dd1fe874a55c4dfe1b09c397143484895e067309b7722dab4072e15c9211afbf3cc78be6fc6f9747afa7de1d15992ab3221951ef0268f44e6f3ccc26237c90a5ac964320b67c94a1f5ae321cd0270c25cea264b92f3309b4d71ab7d1c6db5d5c92d000e6cff445199daf9c1fe719b0916d66ec3d28bf711174451bdc98386d47b801d13a7968ea73fcef235f177bac9cb0eaa73a95009054d46438534d466155472cca286240b038a4a86e3b9aee715b1b75fb42cc32aba00a2a2c59484cd787939f335f7e3e1c14e7c7e7e96e0bfe72b698bb4eb5cd0d9a4bdbb90f4b3e1a19ae0515bea475c34a890b358b202d8a743ac544445e38af048f9fc58efffac02f0f905c00a51c42792ea2cdcabf0c8573900bf1e820fb93ff609c628978283b1ed9ad8aa560dc32f06ba61bad4b46d2f28b8be430899cdb6b2067ecd0bfd7e800b321e4a7dd6711e8e3db9f0587a6b7a05c87a37f9d64121690181a8a79a6db80dd05ba155163205a151a9831a2c04b6910ceab4123529ec0722dd4178bbb06dc0771796d44758781509dea6fa01114cc21a512a95312800d4e093a0c1abd572aa877daca14306bb2235f13e8e3554a3210511f7621a102212928b29613956c1304c1b34a704258d325c53802a27a43740c4f97cda49bbc3024db7454ad874531878637e3d37bb5f32f64dac96864414020d6f3b238a81ee89aa02594ab05a8d021da845c28834f702c3b24dc37651fc4e434d2255f912487e7d11e8783ca4230d371a523d36b6e6977f0bcafff37ff967cb9f360374019d66ccf570c1b6a1e9c61d082d3530d29656bc41a1833d5cb41cd32d3ab687615469a83f5481e6fea44f473cf4f12521e22bf0af217e04bd0d5e67c721f866b25ca74d485f8988c6f9cdecf51af7deb59f27d7761dcb83724c3c4f1b1ba3e7e9f7bf99f3f7bb496eb2a86b6ba388bfe68ef207a0fd373753fb734607cc261a7051e9e97b306864140454a6cfc8f83f078ca84b34d60b42c3be97f1210fbb05cf74e2fcd6d2c2297cfe00c9c42224');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3932783131717868380, 0, '\x78019b7cde91eb05f71606ddf9e779ee8907a8d63e79748741b842eb2cf7c373bbe7ef313dc200137f07633c9a5cc1c0c0708e09489c15ee3bc7e0c0c070887142035ce1a30900505f242e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3932783131717868380, 1, '\x78019b3e0108264f3a2f763cb7f6e91f955553ce324de36a5830e9bc95ffbbdce0d71dfba69ce57a05169057bccdf0eb5ed1c52967b91f663666ce653aa4759ee79e78806aed93470c0c13261c62606038b460c204001240295b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3932783131717868380, 2, '\x7801cd57cf6fe344146e2b7561b7a5c04ab0a885363b4b5558d278c676623b12075091905896155a0e14a16a624f52378ec78ced764be4ff0145b2f887cc997f00716141e2e71d2ef0268e9d344d4a2beda1e9a1f29b79ef7df3cd37efcd7cfbc3c26b836ca5ed8a30525aa7110bd36c69e1dfe5e5c58541b69a9b6deef158a4d9724730e62f2e2dc1d0c883f582e834cd16f2f96bf97cf6247085eb77c0c3a31113376e2c7ebffae39d47dbc9d39f06d9ce57311760563a82c741a89c70d1652254f0d91f4db397fac8a73d869a68181725b76e95817eb96c20d24eb397cb4021b3b9efa0646bab8cf4c720db2c201df156a80c936dab183e943002a4e9778bdd32c270b40263a88a1cd6767d3772b98f9a7dd47521721385f62173628fc1b82de408c215ad42e0ef3e98a2afc1f0412c78c0944754b821d86814491e43d434aba845ed2e6fb70fe08bd470151db9302ae427aee1a48a3acc6740df30278114b108b980b986659a9655c756cdd03542d44615859160b47b006b10d1ec196e7810d03864803b1231ab228f86d14124dc4e874150d4a37e4cbd5d9be80d95344cc02a8040e14807483e9c1dc6b6cd4209770c0170f313c00921886a32b5d1b06ccd6c199452883174637e1e65ec646153b35423597b651904a6cedd9363500b2c3f543403e386a962bddd26a455b7d3ecef3e0a04ef08da83ccd3c390f9908fe5747df6b0c7877a01e9c441c04554b3792f802d6eb99e1b9dd672ca017d08a7d06607a02fbb1bc6b0444db334cb2484e0646d4d1ed8ad33a4e5629f52b2572a391fbe3e344c4b99909aa59a8dba65cc93f2e48c4b4ab9c1eaa66358dae5a44c5479040b29ebd4610628ad4d5bcca68e8c314bcae024b7848094efdd9752d6e6ef4aa9e53aa3ba86495b651ad6ea4e23cdfe99d4f2f4f058cbd76d179f8598efdd93627ea7a0cde3a0f7b22ccbafe96661a419ebc3e90ea1ce21db73991f0143810b65ca50eb201fd7b7a18f4c54a8baae13bd0ef53660a2e7cada0bf5ec987ab16c37f4c34fb1bdc78f1fa8fb81ed3fc49f1c754e3ede7bef5d943cf7fc52d1ca9e0e323c1b61c87a3438e4824dc3b4d2ecfd2bc26c4089abc30a4a986a72f366d9bb7e1e64d5b318ca333f83260215f22a34c1f13289651afaffd1a43df43e57ad787f8feb40d3094a5e7fa3a4e9b74146e6409cc7136157e349e2d41aaaaee96778dadc2c79fa7d90ad1720440cad63b2c7e334fbb38fa456f27b86ac888a8a556317935dac3e267a93984dd5da57ceb7c3a2d94be7592ea0c261fb950d73d6849a6961ad61ecc3bc51439c396bd81a35396b7c5700bde65727889c4b5e6a1da6f03882062275ec705f5e4346fdbce8f2c9eddbf2786d9c21a4d48d5c3c30f2d788917179394f89a696944c94d50b290117007401251a545cd3d074fd424a60d6b0c43e334a767624256f1594c86b5f3c56894323daa221535c7fd7e1712b4ab3c77d149d0692e4c206eb9abcad560a27b0db3c8682242b0cf71c268b948a710d4eb5eb40e1f90251bf02f2fb32595d9528de9c8302f6b5c59f28f9bf34fba844905ba6f3975679a3f47807928ef3933cbfc3280893242b2b32f1db53894b4d144b9958ff6765f6f3eb1f69a6f0ba020177ef4a1cdbf3704c31f0a0c450ae75b4032304a5f91214542a32f56aee39f1125a5f97f61746f6b34fa157efc8a750e153bc85728f17471ed38fa18d8db22afdfacdf0f71fbb305437');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3932783131717868380, 3, '\x78019b3e61c6b4f33cf7c403546b9f3c3ec7aa16c300224a0e2f3804177e02176e47167e0a179e8e2cfc0c2ebc1c59f8254c38d51359f8155c381b59f8355cb81659f80d5cb80b283c0104002a6a583c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3932783131717868380, 4, '\x7801ed58cf6f1b45148eeb40a0499c34401adad08671dcb4c1cdeeecefcd0d24ee95ca0984a2f1eed8d9dad931b3bbb425f2ff1029b2f877382c674e704248a04a2024f81b78e3f5aeed4dd6b10f955054fb60cdcc37efcdbef7bd37dffafbb3b35f17e4f378a5e9f120941cd661112ffd909bb8d18fcb9cbaa55269e13cbe99405bcca765008e0d17fbf162c0985f2e0bdc7282a327ddf0e55b001c8e1b2f431a887165b8fea2eb71cf6fbd0d539f7c13314e422a7598d30ea401a0a6c86224c9931f73694efc3bfdf8b35374cc82101d22a7e3513f4475d4f55c74682a7a1d059eef5074884ddbb26c5b97ed035dd3b0a65b00a2fcc40b0358ec2d2d957e5af9edf6935aefd5abf358befcbc013d21dd63c669fed0f6bb70e8bd74538bb3a81b48cf196f531ee4b1e4266077536c1092301a4584456183bd90929f65003e2c00ba24240d1250c9f31fbb2c6a842b007e9a829fb1c6c8260cb2b3a8a62c1b96226bcd26c60ddd91b06251c5306c47b51a2621247f5a7715ec2a8576bf8507f4981f4879c315d876af709b786a3a0364ad1fff7c8a7c7202094403d6ecc0d3407a5ddaf47c2f04d7e8f014b53d1fb28d02e798ba5187c2bac3c50a9277d41d0cdf7d980abf8389cf23ceba547a42b817c01c094341636000b0a1419c366b368f041f0ee43a7ae6c12a1743f940eed5518bfa14483cf089c145c403c62788656a2ac68a019c0b3925ed23784c0eac1ca3de10d1ab544425eda7019a2c0b91b0c9a2c0f2fad5f1bcd5ffb1645cc768d5118f7c48c357a7598a21dd6351856485dc6bb528a4039d103f229dc70ed60c051b16ea7d5d471d128447532095b51b908e3b693a84bbac490db2b17175f83720fcbfbf097f3efca218a00ae864c62c5b560d038a6e54815052c38128e990b52954b02deb9aa958ba69d832b4aa3a4a9a2aa439e9f4a2c5431d4f71d19b21ff75c49e436d83d57c3b04db5e70744c3b70fc9047b457b9559eaf70df9bfb7ab20ccbd46c08c7d8f5b4be9e5d4f7fbd9e3eff7e3f5e190feaea6ae6f1cf2b5bf907c0fd2faf27f7af681dd09ba8c3b83be0f7b0d10491e3d0405c2323cd012d6a0ac7064ea89f58196db2654bb515b357d95804d2ad06e0c977875a6e133ad2e4cced44cc6d6e0e44da102cd4dc164097c7c61f0ee5dcd69640ae0c57067aee0e40d38981a013136b2962a8e8eec25c3ded95c9d595202e9774d8d99e77c347f3150dc60716b6a16a2635ddf67646e1bfcf635c70e2225187e93d38f66ca20e37ef03b6967a10f206445d16940955b703c84745c80bb2ee63407f91a2e12a1ab32a2ea65463ea9468aa8c9b0a556555770d49232e3541e23549833ac455738242511018568b0d67c22e6fb90afbee17ef138f4e67c1ecf6e35fb28e9144eaffabed8060b66219ba6d1669bb11a257ad8ab2cabdf2645cb828ee14bd36434c1f408b35af65c0a6cb3bac082d7e41bb1954b75cd356a7c8bb11a4ba2be4dddd94b50379379990bd1932b00719f8e34d0652819d85f712f925926699aaa66999a813d761362852789a3db3c21bb998a2f0c6ce98debef9c67841e1551f0885374ff93eecc79fcef10f8438b96eeb16fc3731a6f06ab5ecb2faf735b5fc4739898750e6f29fab9bfa3ed01fdec0862fe3d7a96317bd1f8eb16706919734aa2934bb4ce4c1268c31bcda98bdeadee2c2197cfe031ad25168');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
