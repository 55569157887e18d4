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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -1998942524935336406, 377, 67, 1799094595184, 740, '1799094595017940/base/16384/', '7727052446601850226/00000001/16384', 928022455136137753, 928022455087665024, 2, 20010, 0, 1872996615953383293, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, 6450477369698959954, 21516, 2799, 1799094598004, 1098, '1799094595017940/base/16384/', '7727052446601850226/00000001/16384', 928022455454533975, 0, 0, 0, 120, 2042618258632706318, 5, 14758);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 4242339537328619388, 78, 4, 1799094595121, '\x970093000100cf0ce0ff818b160f80009196a177cf2e0386816360ced50101ce0044cfe19291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 8802631167943814529, 97, 10, 1799094595127, '\x970193000100000090cf0ce0ff818df9b21900', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 3471981135163535823, 178, 51, 1799094595168, '\x970093000100cf7a293a68ae12ad81ce148f51439196a177cf37228c417a4b018b0101ce0044d0109291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 3093759133858234225, 219, 53, 1799094595170, '\x970093000100cf302ef4727447b1cfce28cac46e9196a177cf37228c417a4b018b0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -5077271035398409457, 336, 65, 1799094595182, '\x970093000100cf2aef3d8a723d7f71ce28cac46e9196a177cf2f08d6fb4cbc5f860101ce0044d01e929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -1998942524935336406, 377, 67, 1799094595184, '\x970093000100d3b989e8e4d2b2b30fce9e2c857e9196a177cf2f08d6fb4cbc5f860303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -5218314977164942937, 71, 3, 1799094595208, '\x970093000100cf0ce0ff81a0f40957009196a177cf1054bd16b3810b550101ce0044d0399291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 4430600898274120388, 146, 5, 1799094595210, '\x970093000100d3b794d22d13fba1a7cecba453189196a177cf1054bd16b3810b550303ce0044d03b919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -1313914917937222054, 218, 6, 1799094595211, '\x970093000100cf3d7ca80aeb27d2c4ce4cf0febf9196a177cf1054bd16b3810b550404ce0044d03c919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -6532236954574722503, 279, 7, 1799094595212, '\x970093000100d3edc40957f343ee5acef65a1d149196a177cf1054bd16b3810b550505ce0044d03d919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -2324479040001614156, 407, 8, 1799094595213, '\x970093000100d3a558d5195de4ea39cebc3a74ed9196a177cf1054bd16b3810b550606ce0044d03e91950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 35947524364715094, 488, 9, 1799094595214, '\x970093000100d3dfbdcaa0f4dcdeb4ce02bdc2489196a177cf1054bd16b3810b550707ce0044d03f919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -5961331121534997819, 538, 10, 1799094595215, '\x970093000100cf007fb6153c504456ce14db28d89196a177cf1054bd16b3810b550808ce0044d04091940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 4958365003301535858, 695, 11, 1799094595216, '\x970093000100d3ad4518edf06ceac5ce14db28d89196a177cf1054bd16b3810b550909ce0044d041919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539352e323135333937342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 6422947870002890198, 971, 12, 1799094595217, '\x970093000100cf44cfa6b330844072ce6a2f22b29196a177cf1054bd16b3810b550a0ace0044d04291950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0ce0ff81a0f40959c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539352e323135333937342c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0ce0ff81a0f4095900c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 3925820049549900486, 1133, 13, 1799094595218, '\x970093000100cf5922e50eba5fc5d6ceb425dc939196a177cf1054bd16b3810b550b0bce0044d043919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539352e323137333231362c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -489903421224404415, 1322, 14, 1799094595219, '\x970093000100cf367b508901873ac6ceee9308289196a177cf1054bd16b3810b550c0cce0044d04491950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 4490296380431720457, 1505, 15, 1799094595220, '\x970093000100d3f933836f1babba41ce7ce0f7619196a177cf1054bd16b3810b550d0dce0044d04591950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 7471448653924654528, 1701, 16, 1799094595221, '\x970093000100cf3e50bcc473dae009cee3cc75309196a177cf1054bd16b3810b550e0ece0044d04691950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -7546537944200809993, 1844, 25, 1799094595230, '\x970093000100cf67afeaf71ebfddc0cecc3b34a39196a177cf0bc5a6850561c20c0101ce0044d04f9291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f363462303563366166376233316236382fc40e22636c69656e743a31393738372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, -9066415131517197218, 2567, 27, 1799094595232, '\x970093000100d397454fb917e771f7cef46fd6c59196a177cf0bc5a6850561c20c0303ce0044d05191950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539352e323332313235332c2273747265616b5f7374617274223a313739393039343539352e323332313235337d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -575421669314291698, 3017, 132, 1799094595337, '\x970093000100d3822d9f794bb0e45ece82f4f38e9196a177cf1054bd16b3810b550f0fce0044d0ba91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539352e323332313235332c2273747265616b5f7374617274223a313739393039343539352e323332313235332c2272756e73223a5b7b227363686564756c6564223a313739393039343539352e302c2274726967676572223a226d616e75616c2d6437343761623937227d5d2c226c6173745f74726967676572223a226d616e75616c2d6437343761623937227d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 6927124338734587296, 3171, 134, 1799094595339, '\x970093000100d3f803b10a5c75980ecece7093fe9196a177cf0bc5a6850561c20c0404ce0044d0bc919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539352e333338323936322c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 5596966275098532430, 3794, 136, 1799094595341, '\x970093000100cf602216e2753cdda0cecc580bf39196a177cf0bc5a6850561c20c0505ce0044d0be91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539352e323332313235332c2273747265616b5f7374617274223a313739393039343539352e323332313235332c2272756e73223a5b7b227363686564756c6564223a313739393039343539352e302c2274726967676572223a226d616e75616c2d6437343761623937222c2273746172746564223a313739393039343539352e333430333636362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363237313932393135313530342c22776f726b6572223a22636c69656e743a3139373837222c2273746172746564223a313739393039343539352e333430333636367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6437343761623937222c226f776e6572223a2236346230356336616637623331623638222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -4030654850986981895, 4560, 138, 1799094595343, '\x970093000100cf4dac6b2c5716da4ece610c0d239196a177cf0bc5a6850561c20c0606ce0044d0c091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30345432303a32393a35355a2f6d616e75616c2d6437343761623937222c227363686564756c6564223a22323032372d30312d30345432303a32393a35355a222c2273746172746564223a22323032372d30312d30345432303a32393a35352e3334303336375a222c22656e646564223a22323032372d30312d30345432303a32393a35352e3334323231365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139373837222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539352e323332313235332c2273747265616b5f7374617274223a313739393039343539352e323332313235332c226c6173745f74726967676572223a226d616e75616c2d6437343761623937222c227265636f72646564223a312c226c6173745f73756363657373223a313739393039343539352e302c226f776e6572223a2236346230356336616637623331623638222c226c6173745f656e646564223a313739393039343539352e333432323135357d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 3207493103878337972, 4615, 139, 1799094595344, '\x970093000100d3c8103cc4b2b745f9ce8728008c9196a177cf0bc5a6850561c20c0707ce0044d0c1919327cf0ce0ff81a0f4095dc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 1840004110395259545, 4670, 240, 1799094595445, '\x970093000100cf2c834dfbe42ef5b4ce7b3978779196a177cf0bc5a6850561c20c0808ce0044d126919327cf0ce0ff81a0f4095cc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -9168555428267852267, 4711, 241, 1799094595446, '\x970093000100cf198901fd595e3a99ce48757fdf9196a177cf0bc5a6850561c20c0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 8917593228039586875, 5214, 243, 1799094595448, '\x970093000100d380c2bf6a429d7e15ce48757fdf9196a177cf1054bd16b3810b551010ce0044d12991950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539352e323332313235332c2273747265616b5f7374617274223a313739393039343539352e323332313235332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6437343761623937222c227265636f72646564223a312c226c6173745f73756363657373223a313739393039343539352e302c226f776e6572223a2236346230356336616637623331623638222c226c6173745f656e646564223a313739393039343539352e333432323135357d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 5746569797811562316, 5272, 244, 1799094595449, '\x970093000100cf7bc1a7cb20ba843bce579d003f9196a177cf1054bd16b3810b551111ce0044d12a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -8983470613795931543, 5330, 245, 1799094595450, '\x970093000100cf4fbfeac8d38be74cce579d003f9196a177cf1054bd16b3810b551212ce0044d12b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 7676196917924543154, 5388, 246, 1799094595451, '\x970093000100d383544d12be887a69ce579d003f9196a177cf1054bd16b3810b551313ce0044d12c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 6757932504884207524, 5446, 247, 1799094595452, '\x970093000100cf6a87546d36d73ab2ce579d003f9196a177cf1054bd16b3810b551414ce0044d12d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -9181835971763251888, 5504, 248, 1799094595453, '\x970093000100cf5dc8ffcee1b05fa4ce579d003f9196a177cf1054bd16b3810b551515ce0044d12e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -1323404900148270510, 5562, 248, 1799094595453, '\x970093000100d3809390d4c525d550ce579d003f9196a177cf1054bd16b3810b551616ce0044d12e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -5073788004486865197, 5620, 249, 1799094595454, '\x970093000100d3eda2524148a6aa52ce579d003f9196a177cf1054bd16b3810b551717ce0044d12f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -1585392053433088577, 5678, 250, 1799094595455, '\x970093000100d3b99648b126ec1ed3ce579d003f9196a177cf1054bd16b3810b551818ce0044d130919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 3749598035019310460, 5736, 250, 1799094595455, '\x970093000100d3e9ff8e53c164c5bfce579d003f9196a177cf1054bd16b3810b551919ce0044d130919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -4072848126559310792, 5794, 251, 1799094595456, '\x970093000100cf34093f8befd4257cce579d003f9196a177cf1054bd16b3810b551a1ace0044d131919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 7491285689701348319, 5852, 252, 1799094595457, '\x970093000100d3c77a563530512c38ce579d003f9196a177cf1054bd16b3810b551b1bce0044d132919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -6974921449435293825, 5910, 252, 1799094595457, '\x970093000100cf67f664a4ed9db3dfce579d003f9196a177cf1054bd16b3810b551c1cce0044d132919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -8685724557248549589, 5968, 253, 1799094595458, '\x970093000100d39f3419e57e28177fce579d003f9196a177cf1054bd16b3810b551d1dce0044d133919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -1878846829003686482, 6026, 254, 1799094595459, '\x970093000100d387761b88bc502d2bce579d003f9196a177cf1054bd16b3810b551e1ece0044d134919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, -4699914484385031803, 6084, 257, 1799094595462, '\x970093000100d3e5ecfec379ddbdaece579d003f9196a177cf1054bd16b3810b551f1fce0044d137919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 4004471412360115878, 6142, 258, 1799094595463, '\x970093000100d3bec68cad7b845985ce579d003f9196a177cf1054bd16b3810b552020ce0044d138919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -1912841968645824358, 6200, 259, 1799094595464, '\x970093000100cf3792bd886eee76a6ce579d003f9196a177cf1054bd16b3810b552121ce0044d139919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -6296447591915962660, 6258, 259, 1799094595464, '\x970093000100d3e574385d3b68209ace579d003f9196a177cf1054bd16b3810b552222ce0044d139919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -9205337355463033627, 6316, 260, 1799094595465, '\x970093000100d3a89e864670fc3edcce579d003f9196a177cf1054bd16b3810b552323ce0044d13a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -3549120537801742080, 6374, 261, 1799094595466, '\x970093000100d38040127279fdfce5ce579d003f9196a177cf1054bd16b3810b552424ce0044d13b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 257453747597781016, 6432, 261, 1799094595466, '\x970093000100d3cebefdacc748a900ce579d003f9196a177cf1054bd16b3810b552525ce0044d13b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 4376395026224939961, 6490, 262, 1799094595467, '\x970093000100cf0392a8d1c3a8a818ce579d003f9196a177cf1054bd16b3810b552626ce0044d13c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -769816986984141252, 6548, 263, 1799094595468, '\x970093000100cf3cbc1416d6ec83b9ce579d003f9196a177cf1054bd16b3810b552727ce0044d13d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -6039972955634303666, 6606, 263, 1799094595468, '\x970093000100d3f5510f876cbfae3cce579d003f9196a177cf1054bd16b3810b552828ce0044d13d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -271305663369698951, 6664, 264, 1799094595469, '\x970093000100d3ac2db49916737d4ece579d003f9196a177cf1054bd16b3810b552929ce0044d13e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 5209157468403151981, 6722, 264, 1799094595469, '\x970093000100d3fc3c20efc54c2179ce579d003f9196a177cf1054bd16b3810b552a2ace0044d13e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 7521303620420439808, 6780, 265, 1799094595470, '\x970093000100cf484aa51e433e346dce579d003f9196a177cf1054bd16b3810b552b2bce0044d13f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -5834253539687678272, 6838, 266, 1799094595471, '\x970093000100cf686109cb0f050f00ce579d003f9196a177cf1054bd16b3810b552c2cce0044d140919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 3924724135616591980, 6896, 266, 1799094595471, '\x970093000100d3af0891511d59bec0ce579d003f9196a177cf1054bd16b3810b552d2dce0044d140919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 2462668607246692308, 6954, 267, 1799094595472, '\x970093000100cf36776bcea8d4386cce579d003f9196a177cf1054bd16b3810b552e2ece0044d141919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -9069475555723460341, 7012, 268, 1799094595473, '\x970093000100cf222d280cee71efd4ce579d003f9196a177cf1054bd16b3810b552f2fce0044d142919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 1958903260995846525, 7070, 268, 1799094595473, '\x970093000100d38222c008c203c10bce579d003f9196a177cf1054bd16b3810b553030ce0044d142919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 8618891303705196492, 7128, 269, 1799094595474, '\x970093000100cf1b2f6c231d03017dce579d003f9196a177cf1054bd16b3810b553131ce0044d143919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -7138794269922022751, 7186, 270, 1799094595475, '\x970093000100cf779c73f9d30d37ccce579d003f9196a177cf1054bd16b3810b553232ce0044d144919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 6281111756324702003, 7244, 270, 1799094595475, '\x970093000100d39cede86f38b42aa1ce579d003f9196a177cf1054bd16b3810b553333ce0044d144919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -6310733542671424654, 7302, 271, 1799094595476, '\x970093000100cf572afddd16438733ce579d003f9196a177cf1054bd16b3810b553434ce0044d145919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -4650946077462900940, 7360, 272, 1799094595477, '\x970093000100d3a86bc54754ed6372ce579d003f9196a177cf1054bd16b3810b553535ce0044d146919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -6323500744303346153, 7418, 272, 1799094595477, '\x970093000100d3bf74852f2f53cf34ce579d003f9196a177cf1054bd16b3810b553636ce0044d146919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 128359328972087788, 7476, 273, 1799094595478, '\x970093000100d3a83e69938ee17e17ce579d003f9196a177cf1054bd16b3810b553737ce0044d147919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -6929595963606480518, 7534, 274, 1799094595479, '\x970093000100cf01c806212efd21ecce579d003f9196a177cf1054bd16b3810b553838ce0044d148919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -1032972850674293369, 7592, 274, 1799094595479, '\x970093000100d39fd5212f8841497ace579d003f9196a177cf1054bd16b3810b553939ce0044d148919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -6449172270667856292, 7650, 275, 1799094595480, '\x970093000100d3f1aa24aa4cefa587ce579d003f9196a177cf1054bd16b3810b553a3ace0044d149919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 451777257681303602, 7708, 277, 1799094595482, '\x970093000100d3a67feffd2f8b065cce579d003f9196a177cf1054bd16b3810b553b3bce0044d14a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 4624036849151550600, 7766, 277, 1799094595482, '\x970093000100cf06450905b1b1b832ce579d003f9196a177cf1054bd16b3810b553c3cce0044d14b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 5809887576185980325, 7824, 278, 1799094595483, '\x970093000100cf402be103ddfea488ce579d003f9196a177cf1054bd16b3810b553d3dce0044d14c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 5863937271327720163, 7882, 279, 1799094595484, '\x970093000100cf50a0ddf7eb8545a5ce579d003f9196a177cf1054bd16b3810b553e3ece0044d14d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -448289701436480223, 7940, 279, 1799094595484, '\x970093000100cf5160e3e13aa982e3ce579d003f9196a177cf1054bd16b3810b553f3fce0044d14d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -678188693170277219, 7998, 280, 1799094595485, '\x970093000100d3f9c75ae44569a521ce579d003f9196a177cf1054bd16b3810b554040ce0044d14e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 5406259349880462810, 8056, 280, 1799094595485, '\x970093000100d3f69696fa0ce6349dce579d003f9196a177cf1054bd16b3810b554141ce0044d14e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 4911243106969546335, 8114, 281, 1799094595486, '\x970093000100cf4b06e43c31425ddace579d003f9196a177cf1054bd16b3810b554242ce0044d14f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -1929719556718862024, 8188, 1284, 1799094596489, '\x970093000100cf44283d95bc816e5fce579d003f9196a177cf1054bd16b3810b554343ce0044d53a919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -1925052895152838511, 8264, 1286, 1799094596491, '\x970093000100d3e538424989a5e138ce51344ca29196a177cf1054bd16b3810b554444ce0044d53c919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 521975179490185311, 8337, 1287, 1799094596492, '\x970093000100d3e548d6975a93e891ce7b706a379196a177cf1054bd16b3810b554545ce0044d53d919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 4894093046556303029, 8399, 1287, 1799094596492, '\x970093000100cf073e6da90315505fce99daba5b9196a177cf1054bd16b3810b554646ce0044d53e919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -3684752925391378813, 8530, 1288, 1799094596493, '\x970093000100cf43eb4fb221b29eb5ce0ca032c29196a177cf1054bd16b3810b554747ce0044d53e91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -7837320576043654774, 8612, 1289, 1799094596494, '\x970093000100d3ccdd20bcacf72683cecff798999196a177cf1054bd16b3810b554848ce0044d53f919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -3688201170583960122, 8662, 1290, 1799094596495, '\x970093000100d3933c3e75c20ee18ace1b99dd889196a177cf1054bd16b3810b554949ce0044d54091940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 7286095464875091690, 14294, 1529, 1799094596734, '\x970093000100cf2087b937e574124ccecd3fccd19196a177cf1054bd16b3810b556161ce0044d62f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 5954508511107430502, 8820, 1291, 1799094596496, '\x970093000100d3ccd0e0938729c5c6ce1b99dd889196a177cf1054bd16b3810b554a4ace0044d541919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539362e343935353633352c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -6591654540892433792, 9098, 1292, 1799094596497, '\x970093000100cf52a2a9f148993866cecf6c5e1c9196a177cf1054bd16b3810b554b4bce0044d54291950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0ce0ff81a0f4095fc0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4677b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539362e343935353633352c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0ce0ff81a0f4095f00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 278982160494052976, 9261, 1293, 1799094596498, '\x970093000100d3a485bd1e80041280ce367895dc9196a177cf1054bd16b3810b554c4cce0044d543919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539362e343937393539342c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 5444836262195163472, 9451, 1294, 1799094596499, '\x970093000100cf03df24cbfeeb4670ce2b9a02ef9196a177cf1054bd16b3810b554d4dce0044d54491950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 5730126942266035778, 9636, 1296, 1799094596501, '\x970093000100cf4b8ff1bb844ef150ceb12063719196a177cf1054bd16b3810b554e4ece0044d54691950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 4801856894875506395, 9834, 1297, 1799094596502, '\x970093000100cf4f8580182fa98e42ce286fb9969196a177cf1054bd16b3810b554f4fce0044d54791950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 6758775290244461293, 9978, 1301, 1799094596506, '\x970093000100cf42a39f67915096dbce7828664e9196a177cf2af638c9404ebc110101ce0044d54b9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f346334376662376136313263623164332fc40e22636c69656e743a31393738372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 2771474902501634352, 10707, 1305, 1799094596510, '\x970093000100cf5dcbfe5123b572edcea9263f489196a177cf2af638c9404ebc110303ce0044d54f91950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539362e353039333235372c2273747265616b5f7374617274223a313739393039343539362e353039333235377d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 683544040484616406, 11160, 1407, 1799094596612, '\x970093000100cf267641bd6b853130ceb98321a99196a177cf1054bd16b3810b555050ce0044d5b591950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539362e353039333235372c2273747265616b5f7374617274223a313739393039343539362e353039333235372c2272756e73223a5b7b227363686564756c6564223a313739393039343539362e302c2274726967676572223a226d616e75616c2d6536393863383161227d5d2c226c6173745f74726967676572223a226d616e75616c2d6536393863383161227d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 6255659687658249689, 11312, 1409, 1799094596614, '\x970093000100cf097c6faee96bb8d6ce94279aab9196a177cf2af638c9404ebc110404ce0044d5b7919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4417b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539362e363133342c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -6641851636815703153, 11938, 1411, 1799094596616, '\x970093000100cf56d091578e99ddd9ce98ba3d4f9196a177cf2af638c9404ebc110505ce0044d5b991950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539362e353039333235372c2273747265616b5f7374617274223a313739393039343539362e353039333235372c2272756e73223a5b7b227363686564756c6564223a313739393039343539362e302c2274726967676572223a226d616e75616c2d6536393863383161222c2273746172746564223a313739393039343539362e363135333437342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363237313932393135313532352c22776f726b6572223a22636c69656e743a3139373837222c2273746172746564223a313739393039343539362e363135333437347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6536393863383161222c226f776e6572223a2234633437666237613631326362316433222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -6141014546734123890, 12709, 1413, 1799094596618, '\x970093000100d3a3d3672058c0d38fce50581a2e9196a177cf2af638c9404ebc110606ce0044d5bb91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30345432303a32393a35365a2f6d616e75616c2d6536393863383161222c227363686564756c6564223a22323032372d30312d30345432303a32393a35365a222c2273746172746564223a22323032372d30312d30345432303a32393a35362e3631353334375a222c22656e646564223a22323032372d30312d30345432303a32393a35362e3631363739385a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139373837222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539362e353039333235372c2273747265616b5f7374617274223a313739393039343539362e353039333235372c226c6173745f74726967676572223a226d616e75616c2d6536393863383161222c227265636f72646564223a312c226c6173745f73756363657373223a313739393039343539362e302c226f776e6572223a2234633437666237613631326362316433222c226c6173745f656e646564223a313739393039343539362e363136373937377d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 6955931037429353426, 12764, 1414, 1799094596619, '\x970093000100d3aac6bbce6567f48ecef381d24a9196a177cf2af638c9404ebc110707ce0044d5bc919327cf0ce0ff81a0f40963c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -3772827067674761373, 12819, 1515, 1799094596720, '\x970093000100cf60886e6ca8174bd2ce2448f9769196a177cf2af638c9404ebc110808ce0044d621919327cf0ce0ff81a0f40962c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 4414080129263932848, 12860, 1516, 1799094596721, '\x970093000100d3cba439c570446763ce2cc19c4f9196a177cf2af638c9404ebc110909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -2594974973312923639, 13366, 1517, 1799094596722, '\x970093000100cf3d41f67da2e315b0ce2cc19c4f9196a177cf1054bd16b3810b555151ce0044d62491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539362e353039333235372c2273747265616b5f7374617274223a313739393039343539362e353039333235372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6536393863383161222c227265636f72646564223a312c226c6173745f73756363657373223a313739393039343539362e302c226f776e6572223a2234633437666237613631326362316433222c226c6173745f656e646564223a313739393039343539362e363136373937377d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 1656122686801376409, 13424, 1518, 1799094596723, '\x970093000100d3dbfccc02b2a78809cecd3fccd19196a177cf1054bd16b3810b555252ce0044d625919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -5311297529438497642, 13482, 1519, 1799094596724, '\x970093000100cf16fbbacf2342f499cecd3fccd19196a177cf1054bd16b3810b555353ce0044d625919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -1838401159404802699, 13540, 1520, 1799094596725, '\x970093000100d3b64a7b0995689496cecd3fccd19196a177cf1054bd16b3810b555454ce0044d626919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -3219831323378530166, 13598, 1521, 1799094596726, '\x970093000100d3e67cafe2c302ad75cecd3fccd19196a177cf1054bd16b3810b555555ce0044d627919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -7106739934868515377, 13656, 1521, 1799094596726, '\x970093000100d3d350dc788558c88acecd3fccd19196a177cf1054bd16b3810b555656ce0044d627919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 2533544835907021967, 13714, 1522, 1799094596727, '\x970093000100d39d5fc9aeaf1455cfcecd3fccd19196a177cf1054bd16b3810b555757ce0044d628919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 3209845519148449113, 13772, 1523, 1799094596728, '\x970093000100cf2328f59adec36c8fcecd3fccd19196a177cf1054bd16b3810b555858ce0044d629919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -1163632184092260480, 13830, 1523, 1799094596728, '\x970093000100cf2c8ba97e40b8fd59cecd3fccd19196a177cf1054bd16b3810b555959ce0044d629919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 8806128852756323364, 13888, 1524, 1799094596729, '\x970093000100d3efd9f2b199f80780cecd3fccd19196a177cf1054bd16b3810b555a5ace0044d62a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -4167441507304738015, 13946, 1524, 1799094596729, '\x970093000100cf7a35a788e2dbdc24cecd3fccd19196a177cf1054bd16b3810b555b5bce0044d62b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -1774827824337326245, 14004, 1525, 1799094596730, '\x970093000100d3c62a460776e1f321cecd3fccd19196a177cf1054bd16b3810b555c5cce0044d62b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 5833467613952391446, 14062, 1526, 1799094596731, '\x970093000100d3e75e8b7f48e4ef5bcecd3fccd19196a177cf1054bd16b3810b555d5dce0044d62c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 4064244976035270705, 14120, 1527, 1799094596732, '\x970093000100cf50f4a3e34a60b916cecd3fccd19196a177cf1054bd16b3810b555e5ece0044d62d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -6431087593038481346, 14178, 1527, 1799094596732, '\x970093000100cf38671945bcbf9031cecd3fccd19196a177cf1054bd16b3810b555f5fce0044d62d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 2344045780793561676, 14236, 1528, 1799094596733, '\x970093000100d3a6c02fe85184f83ececd3fccd19196a177cf1054bd16b3810b556060ce0044d62e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 2963621127484726562, 14352, 1529, 1799094596734, '\x970093000100cf651d6938cf76e6eacecd3fccd19196a177cf1054bd16b3810b556262ce0044d630919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -4949365431093710454, 14410, 1530, 1799094596735, '\x970093000100cf2920e5b6a891dd22cecd3fccd19196a177cf1054bd16b3810b556363ce0044d630919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -5194113804393812912, 14468, 1531, 1799094596736, '\x970093000100d3bb50525d000fb18acecd3fccd19196a177cf1054bd16b3810b556464ce0044d631919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 6462541812298297547, 14526, 1532, 1799094596737, '\x970093000100d3b7eacd03b6276c50cecd3fccd19196a177cf1054bd16b3810b556565ce0044d632919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 5329971419575156250, 14584, 1532, 1799094596737, '\x970093000100cf59af8f89cc2630cbcecd3fccd19196a177cf1054bd16b3810b556666ce0044d632919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 6382950720960837586, 14642, 1533, 1799094596738, '\x970093000100cf49f7dcc446c2fe1acecd3fccd19196a177cf1054bd16b3810b556767ce0044d633919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 4266609456740059841, 14700, 1534, 1799094596739, '\x970093000100cf5894cbdcc5b1b7d2cecd3fccd19196a177cf1054bd16b3810b556868ce0044d634919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 6608466386320425458, 14758, 1534, 1799094596739, '\x970093000100cf3b360ab208504ac1cecd3fccd19196a177cf1054bd16b3810b556969ce0044d634919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 9491258051580769, 14816, 1535, 1799094596740, '\x970093000100cf5bb5fd2a4abd01f2cecd3fccd19196a177cf1054bd16b3810b556a6ace0044d635919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 331011366121303255, 14874, 1536, 1799094596741, '\x970093000100cf0021b83fb8a2d361cecd3fccd19196a177cf1054bd16b3810b556b6bce0044d636919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 7646657884460441845, 14932, 1537, 1799094596742, '\x970093000100cf0497fd156e46ecd7cecd3fccd19196a177cf1054bd16b3810b556c6cce0044d637919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -83845750441549856, 14990, 1537, 1799094596742, '\x970093000100cf6a1e62d50a3460f5cecd3fccd19196a177cf1054bd16b3810b556d6dce0044d638919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 4416173735263219763, 15048, 1538, 1799094596743, '\x970093000100d3fed61ebbf5015fe0cecd3fccd19196a177cf1054bd16b3810b556e6ece0044d638919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 906842113489064909, 15106, 1539, 1799094596744, '\x970093000100cf3d49669d44c63033cecd3fccd19196a177cf1054bd16b3810b556f6fce0044d639919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -7110498425693259857, 15164, 1540, 1799094596745, '\x970093000100cf0c95c018f9e153cdcecd3fccd19196a177cf1054bd16b3810b557070ce0044d63a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 3488026999327737854, 15222, 1541, 1799094596746, '\x970093000100d39d526f5ad89437afcecd3fccd19196a177cf1054bd16b3810b557171ce0044d63b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -9126926168455371289, 15280, 1541, 1799094596746, '\x970093000100cf3067f61355e6c7fececd3fccd19196a177cf1054bd16b3810b557272ce0044d63c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -9107696496920320503, 15338, 1542, 1799094596747, '\x970093000100d38156a5019e0025e7cecd3fccd19196a177cf1054bd16b3810b557373ce0044d63c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 3231040144176102382, 15396, 1543, 1799094596748, '\x970093000100d3819af64a6afea609cecd3fccd19196a177cf1054bd16b3810b557474ce0044d63d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -4403564004029093087, 15454, 1544, 1799094596749, '\x970093000100cf2cd6f5e470a4bbeececd3fccd19196a177cf1054bd16b3810b557575ce0044d63e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -6497924115033367465, 15512, 1544, 1799094596749, '\x970093000100d3c2e365de92262b21cecd3fccd19196a177cf1054bd16b3810b557676ce0044d63e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -1014962034234474925, 15570, 1545, 1799094596750, '\x970093000100d3a5d2bc71e1fddc57cecd3fccd19196a177cf1054bd16b3810b557777ce0044d63f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -7847204634606635064, 15628, 1546, 1799094596751, '\x970093000100d3f1ea216848f23e53cecd3fccd19196a177cf1054bd16b3810b557878ce0044d640919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -4096527926365812957, 15686, 1546, 1799094596751, '\x970093000100d3931920f60a78f7c8cecd3fccd19196a177cf1054bd16b3810b557979ce0044d641919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -7111348515935758261, 15744, 1547, 1799094596752, '\x970093000100d3c726358e287f8723cecd3fccd19196a177cf1054bd16b3810b557a7ace0044d641919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -5307848585967597893, 15802, 1548, 1799094596753, '\x970093000100d39d4f6a33c9a5d84bcecd3fccd19196a177cf1054bd16b3810b557b7bce0044d642919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 3135486784683086276, 15860, 1548, 1799094596753, '\x970093000100d3b656bbd54fd786bbcecd3fccd19196a177cf1054bd16b3810b557c7cce0044d642919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 444346196451242174, 15918, 1549, 1799094596754, '\x970093000100cf2b837c9e3ef791c4cecd3fccd19196a177cf1054bd16b3810b557d7dce0044d643919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 5993486599816828184, 15976, 1550, 1799094596755, '\x970093000100cf062aa282ecc5b0bececd3fccd19196a177cf1054bd16b3810b557e7ece0044d644919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 2803847860974066780, 16034, 1550, 1799094596755, '\x970093000100cf532d244ec4255518cecd3fccd19196a177cf1054bd16b3810b557f7fce0044d644919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -844801701410183687, 16094, 1551, 1799094596756, '\x970093000100cf26e944c62d991c5ccecd3fccd19196a177cf1054bd16b3810b55cc80cc80ce0044d645919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -2846783054650425698, 16154, 1552, 1799094596757, '\x970093000100d3f446a95419cce5f9cecd3fccd19196a177cf1054bd16b3810b55cc81cc81ce0044d646919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -5520199266573779005, 16214, 1552, 1799094596757, '\x970093000100d3d87e31e50af5be9ececd3fccd19196a177cf1054bd16b3810b55cc82cc82ce0044d646919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -676184456483834494, 16274, 1553, 1799094596758, '\x970093000100d3b3645003aa7f7fc3cecd3fccd19196a177cf1054bd16b3810b55cc83cc83ce0044d647919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -5662557179538149344, 16349, 2557, 1799094597762, '\x970093000100d3f69db5d1c4a3f582cecd3fccd19196a177cf1054bd16b3810b55cc84cc84ce0044da33919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -1216904070953636720, 16426, 2560, 1799094597765, '\x970093000100d3b16a8e3f294a7020cea403020a9196a177cf1054bd16b3810b55cc85cc85ce0044da35919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 1998740648943961203, 16500, 2561, 1799094597766, '\x970093000100d3ef1cb031e514ec90ceb03db2269196a177cf1054bd16b3810b55cc86cc86ce0044da37919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -4128522020356385553, 16563, 2562, 1799094597767, '\x970093000100cf1bbcf407ca704473cea60e23ed9196a177cf1054bd16b3810b55cc87cc87ce0044da38919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 4383446354294425261, 16693, 2564, 1799094597769, '\x970093000100d3c6b48b18a94794efcef479bdb19196a177cf1054bd16b3810b55cc88cc88ce0044da3a91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 837685854989788852, 16776, 2565, 1799094597770, '\x970093000100cf3cd5213c17b346adce8f5e4a639196a177cf1054bd16b3810b55cc89cc89ce0044da3b919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 2705797601300082860, 16828, 2566, 1799094597771, '\x970093000100cf0ba00ed8cc0926b4ce9193535c9196a177cf1054bd16b3810b55cc8acc8ace0044da3c91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -1487980708863894944, 16986, 2567, 1799094597772, '\x970093000100cf258cec951b9870acce9193535c9196a177cf1054bd16b3810b55cc8bcc8bce0044da3d919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539372e3737313936322c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 8788713993676952629, 17263, 2568, 1799094597773, '\x970093000100d3eb59a16dcf889a60ce0387f51d9196a177cf1054bd16b3810b55cc8ccc8cce0044da3e91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0ce0ff81a0f40965c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4667b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539372e3737313936322c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0ce0ff81a0f4096500c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -5047752788051117950, 17427, 2569, 1799094597774, '\x970093000100cf79f7c8d0099e9435ce8df1c0429196a177cf1054bd16b3810b55cc8dcc8dce0044da40919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539372e373734313438352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 2279551517883040801, 17618, 2571, 1799094597776, '\x970093000100d3b9f2c7955a39b882cee293237b9196a177cf1054bd16b3810b55cc8ecc8ece0044da4191950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 3706811918037405336, 17803, 2572, 1799094597777, '\x970093000100cf1fa29807269f0421ce7e8649bd9196a177cf1054bd16b3810b55cc8fcc8fce0044da4291950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -7001625398532112110, 18001, 2574, 1799094597779, '\x970093000100cf33713dccc7cdce98cecf987d069196a177cf1054bd16b3810b55cc90cc90ce0044da4491950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 7093821763150486290, 18144, 2577, 1799094597782, '\x970093000100d39ed53acbd6240112ce2350009c9196a177cf25546beb3456c27c0101ce0044da479291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f383030623365333530633031663630352fc40e22636c69656e743a31393738372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -4768676505962931535, 18867, 2580, 1799094597785, '\x970093000100cf6272514f14851b12ce827476139196a177cf25546beb3456c27c0303ce0044da4a91950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539372e373834373436362c2273747265616b5f7374617274223a313739393039343539372e373834373436367d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 2093259331022783136, 19319, 2686, 1799094597891, '\x970093000100d3bdd241fbbd541ab1ced9fc7fbb9196a177cf1054bd16b3810b55cc91cc91ce0044dab491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539372e373834373436362c2273747265616b5f7374617274223a313739393039343539372e373834373436362c2272756e73223a5b7b227363686564756c6564223a313739393039343539372e302c2274726967676572223a226d616e75616c2d3738346239306339227d5d2c226c6173745f74726967676572223a226d616e75616c2d3738346239306339227d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 8913914851078772710, 19473, 2688, 1799094597893, '\x970093000100cf1d0cc045606282a0ce9ef7081d9196a177cf25546beb3456c27c0404ce0044dab6919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31393738372c2273696e6365223a313739393039343539372e383932353435352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -7267807217066070163, 20094, 2690, 1799094597895, '\x970093000100cf7bb4965440a117e6ce86b566329196a177cf25546beb3456c27c0505ce0044dab891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539372e373834373436362c2273747265616b5f7374617274223a313739393039343539372e373834373436362c2272756e73223a5b7b227363686564756c6564223a313739393039343539372e302c2274726967676572223a226d616e75616c2d3738346239306339222c2273746172746564223a313739393039343539372e3839343638342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363237313932393135313534362c22776f726b6572223a22636c69656e743a3139373837222c2273746172746564223a313739393039343539372e3839343638347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3738346239306339222c226f776e6572223a2238303062336533353063303166363035222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 5919359177668801305, 20860, 2693, 1799094597898, '\x970093000100d39b238fd7b2c1af6dce6f969bb49196a177cf25546beb3456c27c0606ce0044daba91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30345432303a32393a35375a2f6d616e75616c2d3738346239306339222c227363686564756c6564223a22323032372d30312d30345432303a32393a35375a222c2273746172746564223a22323032372d30312d30345432303a32393a35372e3839343638345a222c22656e646564223a22323032372d30312d30345432303a32393a35372e3839363631385a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139373837222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539372e373834373436362c2273747265616b5f7374617274223a313739393039343539372e373834373436362c226c6173745f74726967676572223a226d616e75616c2d3738346239306339222c227265636f72646564223a312c226c6173745f73756363657373223a313739393039343539372e302c226f776e6572223a2238303062336533353063303166363035222c226c6173745f656e646564223a313739393039343539372e383936363137377d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 1971872198248167748, 20915, 2694, 1799094597899, '\x970093000100cf5225c9cf5ae5b319ce6940960b9196a177cf25546beb3456c27c0707ce0044dabc919327cf0ce0ff81a0f40969c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 4012627679204868087, 20970, 2795, 1799094598000, '\x970093000100cf1b5d7f511f0cf944cee6be0ad49196a177cf25546beb3456c27c0808ce0044db20919327cf0ce0ff81a0f40968c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, -985541934290491721, 21011, 2796, 1799094598001, '\x970093000100cf37afb79d4ae7fff7ce94a374d59196a177cf25546beb3456c27c0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 6450477369698959954, 21516, 2799, 1799094598004, '\x970093000100d3f252a6d5175d26b7ce94a374d59196a177cf1054bd16b3810b55cc92cc92ce0044db2591950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393039343539372e373834373436362c2273747265616b5f7374617274223a313739393039343539372e373834373436362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3738346239306339222c227265636f72646564223a312c226c6173745f73756363657373223a313739393039343539372e302c226f776e6572223a2238303062336533353063303166363035222c226c6173745f656e646564223a313739393039343539372e383936363137377d0000c2c200c2c2c20090cf0ce0ff81a0f409570001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1872996615953383293, 0, '\x78019b7c9ee7c1ffc66e31fe0638e30e833003101c61808bc019934112e79880c459e18e730c0e0c0c8718273420144e00000d7c1e9a');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1872996615953383293, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 32692666333036270, 0, '\x78019b7c797f49abbe7ef07993f33c0ffe372ef8c2197e8741d846f42ca3c0b9f0b90cf6471860e2b13046f8641b060686734c40e2ac70ef3906070686438c131ae00ac3270000785d24f5');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 32692666333036270, 1, '\x7801014000bfff97909090909292cf0bc5a6850561c20c94ccf10a80a092cf1054bd16b3810b5594cd01103581359d02c215cf0ce0ff81a0f4095700009090c2000000c2a09090e1901d07');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 32692666333036270, 2, '\x7801cd54cb6edb4614b50c38ad63c32802749345200c1ab4686571488aa228a08b020e50207da1c8a2755008c3e1881e8be230f3b0e30a5ce40f0201443659e46398757ea17fd04d375da5774453725c7bd15da9853077eee3ccbde7dc57af97f5de944ba59df8423355d5db5bef77763a5bcb7abf3153910923ab7a27958ce59ded6db8ba8c60f3425f54f556e37fd0f8b3e705973c4f2122239ac93b773aeff6ff78ffe2cd5fbbbf2cebcf9f1921c1eca452984239e742ce98540efef02355fdc902e564ced018adf2a2f2eedd75a2a7cbfa419be854c4ca59b93cf4301c1ca5217ff5b633fb304117ee500f256cca73aeb9c8d17881663c4fa082a2272c3119837b2aed0dc25dbfebc2ef4b30e9dfc1f0c8485130e72722b9021bd1dabe5ea1f1a887624267623a9dc0c9ede31e3ae5702bed11f771d94329cb193c7a55d38512462a21c1378c221c0d8228e87bbee77a81df434a4b4666137883d4377b70352988510c706b69580f6544e989963c4d19244573921b921d26e1202471140256c9a890890d80e22b6f652865cac2dd4000dce21c70428ae120c6011d926918fb6e3c1c418e5518cb9b2c9b207fe0796e1094079fee002dbc5b6772063386e72bc70f311e8e3c3c984e5d370e6855ffbd408514a92473a87cfd1a2a9f880d09fe3f339c8b155f803aa62884d47d2ae6058c38e619d717fda6e5805e8176289b00bfe84c1978a2ef477e34725d1797070756665fb54dcb04b8ac996c4fd755115675ba808628a006a21967b9861205b7938dc25108e5784e413257c60ae3f1a370006e4cceb9252c90e08c64c62a8b7cfb33a647e2ec3befb8a0f90ff8c7d3f4fcfba36fbe46e5471f6fb7aafd7559e39b312a3627c58990ec3ad0a8aa8ffe3bd0104430bc02d42b7777d7923f5ed6f75b14d20093ae4a1e57f59f0b64fbd02c0bcb13c7c35e7888dd433c78e2e1b1178d83e0d8f9b73a5aeddbe09b42ec10ad1aad7e6e72e8fb03ec0fc363f0bbd4c72d5ea094a1f5daac0e9844b3ff207333ce668ee0248c0646d9192522b77be952e0adeccb7bf72c79be685b62979ed93425219ac4443187e7878930b1aeea270ba42f0a9bb1b541d6ab1bb6db06819d0a03dcb2541159c22cdf3c8cfb410f7a0c0c7a8a48de856eff56eeef5b149fdd82021e118be74ef357d58fd7081acbf5fa6babdda79948a1e8a6bedbd44f18b16c2ff7f63a5b2f57df3fdef32bf4');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 32692666333036270, 3, '\x78019b3e61cab4f33c0ffe372ef8c219718e552d860144701e5e70082e1c0917e646168e820bf3220b47c385f980c2134000006e6c2f15');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 32692666333036270, 4, '\x7801ed564b6fd340106e9a42e9cb7d0012e280aa150854dc7a6dc776dc33dc9138f1a8a2b5bd49dc24deb0bba62d510efc834a55c4959fc2c19c3971e380c45fe00ee3388f3aa24d8bc4a5c23e58b3fbedccee7cf3cdfac3f1f1b7993b27c97235e4426a3e6bb298173e4d0cccf69222a741a1509839491633688d45b408c053e65c2f99138c45c5628a5bca70b4d59647d70038b0bd2349456a2b83f9c376c8c3a8761d861ebf891927926a4de63784d6073c30706a6938ff38f397c4dfe8254f3aa8ce8444bbc86f8634924845ed3040bbbaeb941d158930f229588eeb62b764b9d68ea15ba6eb940046792b940226bbf3f3852fcbdf7fbdfff873e1c54982ffbc63415ba45d679c4e6edb5d806d3f1c2eaa7116b78576c07883723189258b80bd3fc40a49643cce098ba5c70eb5ecb304c04767000322894704d5c2683b60b1279701fc7c08de67ded82718a3bd980ec676d9c0a56a55d73dcbd7ec92872ddf2655c73375cf2e4fee365801bfc6997edfc2014316096dd2b102cbee9db92c3d35bd0064b5977ceda088b48040d4af9b4d380d101cd06a18851242a3dd0e6a8411f08d845fa741dca430eff37406e14d735387770b86e43b18781a73d6a6da33c243016344cab490a102ca2af288df60d56a25ad871daca2fd1066796ae21ddc55518d4614cab81f53871031178ce70bcb3474c332a1e624a7a451816372a8cbd3a59721ba8a926a696b98a0bc3052c2f2b2d0f1daf47caef73e17ecab982d15f138021a5e754614a7f21e0b1ac8923cacd528d0815a248a49733b704a0ef15c0775f754d4244256ce8128abb340c7dd211d69b8519beab3b1313dfd1b90fe1fffd33f99fe540ca0029a67cc2c61d3b6edd30a04490de4984a5ab2060505bbd8361cdd355cddd22d0c2d3b6baa4073d6ebb3260f4a3e2748f70215a0227600ea06bf930d117c87a252a74d3880e431ed2aebc5cb49f7e65f5c51a659365cdbc85d516b6ba32b6aefdff4fa5bbd44c92776656514f3f5d4867e1b14f0f26a2a604a03810e457dc6837e950fda8d887d9f8af432c935aa73eaac1f84469997f122b364c01f8bd55536e6668ee1f90d023a2711');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2042618258632706318, 0, '\x78019b7c3e7aeb5f2dafbd8c9fcef33cf8dfb8e00b67f81d06e10aadb3acffce9db53f73f108034c3c19c6089f5cc1c0c0708e09489c15ee3bc7e0c0c070887142035c61f80400578e28b2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2042618258632706318, 1, '\x78019b3e0108264f3acf7d74592b6be2219e29673e72352c98745eeb9bc54907bf3d8253ceb2be010b0884ec15dbdcc81d0a14f897d9983997e990d6799e07ff1b177ce10c67609830e1100303c3a1051326000079bd26d0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2042618258632706318, 2, '\x7801cd574f6fe344146f2b75a1db526025fea885363bcbaab0a4f1f87f1c89035291905896155a24b62b08637b92ba713c666cb75b221ff8062892c5950f63ce7c010e7c03387081cbf2268e9d344d9656da43d343e537f3defbcd6f7ef3decccfbf2fbd3dccd73b1e8f62c93e8b6994e52b4bcf5657979786f946617698cf129ee5ab5d4e69b0bcb20243630fda0fe3b32c5f2ae66f16f3e9d3d0e35ed0050f9fc494dfb8b1fcdbc61fcf7efce5efb5af87f9def709e36096ba9c2561249d32dea33c92f0f91fc9f2d70628207d8a5a681417a5376f56819e5c3690dcc9f2d7ab40117558e0a27477b78a4486f94e09e998d991344a7657c1f021453120cd7e5dee551146a335184375e4d28e1778b1c702d41aa09e07915b28728ea89bf814c61d2e4610aea93519feee8129fe010c9f249c85547a48b817818dc4b1e03142ad661dd9c4e9b14ea70d5f7203d7d1b107a35c7ce2064eeba84b030af48d72ca9022e111e330d7b42c6c69baa537145591155dada328e694f4dab0061ecf9fe145ed90241105dc314f681df9248adb31f7ba5d0a41519f0409f1f75d5333896d9980950381dc150e907c343b4a1c874602ee0402e066a7801342189a8d75c7201dd35665db68428c911b0d8a28132755531459d7d3cd37564160cac23d3901b5c0f223493531369a0ad63a1d59b67527cbff19a090b32e277dc83c3b0c998fd8444ed7670ffb6ca417904e12868cc70d87f543d862dbf3bdf8ac51500ee82338850e6d83be9c5e94c01255d552ada62ccb38dddc140776f71c6985d86794ec574a2e86af0f0d17a46c34746ca98a6e2e94f2d48c4b4a991a56d369cae4925236c4112ca5ac399ad9b14d62c88a63cbaeba48ca46c3900dd332cdf4ce3d216575f1ae545ad629d1542c7714aa6255778d2cff775acbb3c3132d5fb75d7c1162be734788f9c392369f81deabb22cbe669b8599e5dd019cee08ea1c727c8f063130147aa24c59665308c80b1ce82453350a6a8d6a991a4ca3bcef89ea0b15ed84f8896838e4d32fb173c04eee2b87a1133cc05f1c774f3f3ff8f82394bef4f24ad9cc1e0f733c1f6344fb243c629cce02b5b2fce0ea404da8e8c61450255d5babfad7e130af9f47519dfb3954c95025af4895d1d02c5d37547d0ac13caad407fe63c54a0e0f9806549da2f49d772baadac35c5e0072115732bd325702a969e9d6f4a62ae9ce4ec5d577c37cab84c1136821d3bd1e67f99f03243453dc3744659414ac98fb58dec7da2305b714aba5eb87d2c5b658367de13ccf05d4386ac3a271ce9bd05035ac1ae621cc1b37c605b3a0451a62d6e4ce005b515ca1207221fd42f330892531b412a1679705e24232eeec65bf4f6fdd12076dfb1c25957ac4f28193bfc69c4c0acd1c528c8a94a902fb7c5246cb781e29a28ceaaaf63fa48c8b6df3c591b2b7274879bf24455c019389525c12139b4454f2827d9725769ce58f06283e0b05cda50da89ebeb9d64a27b03b2c81e2246a0df35d2a0a96827103ce96e742097a82485003097e936e6c0814ef2d40013b6bb3a752f12fcb3fab101496d9fc9555dc2e7dd685a493fc7291dfa54494cb747d5d24fe602671a58a722953ebffaaca7e71fd63d5945e5720e0f66d81e3ee221c330cdcaf30546b1defc0184165be0405b59a48bd51784ebd8ab6b684fd95b1fdfcb3e8cdb7c4b3a8f429df4585c7ab638fd987d1f6765599befd69f4fb0f9bcb5c76');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2042618258632706318, 3, '\x78019b3e61c6b4f33c0ffe372ef8c219718e552d860144701e5e70082e1c0917e646168e820bf3220b47c385f99085e360c2892866c7c38551cc4e800ba3989d081706993d0104001de259ce');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2042618258632706318, 4, '\x7801ed584d6f1b45188e9b40689338698010dad08671d2b4c1f57eef7a7343823b52b9f05145fb3176b6b677ccec2c6d897ce01f448a2caefc140ecb99139c3820c14fe00eefec7ad7de75fc85540945b50fd6cc3c33efccfbbecf3bcff8878b8bdf97c4cb68bde1d180090e699390967e2a74dce847cb14bba55269e932ba95409bc4c7cb001c69aef4a39580107f7999e3d6121cee74d9cb37003868db2f190e78bb3c187fd1f5a8e737df84ae8fbe0909b51816dac46905420c389445de12c4fcc7585d10ff563ffae41c9d9180a113e4b43dec3354455dcf45279269d48d2a0a3cdfc1d0324c533455cdd46ab2a429a6a1020cd38ec70218ecadae967e59ffe39fef7ffcfbe617979178f58e03dcb1ba6784e2e2b6cd9bb0eda374529392b01b08cf096d611a14b1d62dc01ea4d880592c1cfa8484cc262f84e4670d800f27005d8b59b61560c1f31fbb24b4d93a809fa4e067c41eae098d6c2f8a218a7a5d16d54643926ccd1174d5163547b71a86ad48b65e2feed6dd8075e589eb7e0b07f4881f08c585cb30eddec469fcd4780ec8663ffaf51cf956070288e2bcd987d340805ddcf07c8f816974728e5a9e0ff146817386ddb08d61dca17c0489fbcabe04df63e862df41c7a721255d2c7c66512f803e8b319ec89001f52ab22da7451a8d539e0f35b18a9e79304a7953ac89bd2a6a621f431ac736253011d280d07c6229b2246b0ae41ca3d86a9dc23129e4e568ea25885eb9ccb9749c3a284f0c1eb03c2d24716bb63f6ff77f2ee9d7d15b5544431fc2f0d57916624eef21a121588c7acd268670a08ee58756fbb16ba886659b06ea3dada2b615b0d32990f2e60d08c79d341cdc5c56a6e2686ccf76ff36b8ffcfd7ee2fba9f93015880f311535451d1757d948140a9011d39a519696160b029eab22199b22969922642c94e8a2a8439a9f5499107264f31d29b2303aa883c0776c3bac582086b7bc1e9196ec301180d71af7c7b7931eabefd1fae2845a9cba62ee7aea8adadec8a7afa6a6afd3bfda89c77ecc64666f3eb9905fd5d60c097d79301330a085428ec10eac6593e283741e83838e09749ae504dc9b3d808f693558693145506c5a2f5cadb2b90781b0158f2dd81a6db81ba94ef792f11753b3bb1581b80b9aadb05e8da48fbfd81acdbdde5c8f5c148acebee0034ed88851defd84c1103657717faaa69c54c2eb00471b5b4939cbd45277cb03071f49a6a6a9aae6839e2eced65497c7a194913f63c49dc49f81e6c7c3e712735ee03f630b5c0650e88bbcc2d3975b70fc847939063f2ee43407f9ea2e14a1a59955f50a9d6d4b0a52aa2d490b1222a9aab0baaa31a0ddbb07449766cc9550ac24296112cac4c5e381378c5952b30effee479fce8781ecc413ffa2dab1989a7fec71a4faf69a2a9c81a7f575cadf13244af52e1c42a3c7eb25c181779b27638874f1f409135aea5c366c83c9d6bf2310d8775b3eed4256b8acc1b422a075ce6dd4db3369679f9801ccd11812388c05faf23900aedccbd578930bda6c3635be58fede15b6bb6d293a180cfaff432235394dec82ed31bb8581ac7945ee501577a8b10f8613ffa78b17f23f8de95fc5f118787d975e5bca2a2ff684ce8219419b56717f663a000bcc6060ff3eb54b527bd1547f2671ea91717ab298976a5d4e3b9a01ba661f42a472b4b17f0f9176bb4572b');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
