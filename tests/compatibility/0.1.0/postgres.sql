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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -5116401191670159572, 377, 112, 1798993758017, 740, '1798993757791167/base/16384/', '7726619353411068283/00000001/16384', 927599513222753254, 927599513158689180, 2, 20012, 0, 3129755269694620550, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -936771251894990491, 21501, 2839, 1798993760882, 1098, '1798993757791167/base/16384/', '7726619353411068283/00000001/16384', 927599513739362563, 0, 0, 0, 120, 4433091626702664728, 5, 14746);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -5840108750965282365, 78, 4, 1798993757909, '\x970093000100cf0cdf7ed7b3a6219c009196a177cf25d1eea1e8b4134f0101ce00411ccb9291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -4023144841546970357, 97, 12, 1798993757917, '\x970193000100000090cf0cdf7ed7b777abe600', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 1509629180929240055, 178, 89, 1798993757994, '\x970093000100d3c82aeb1507a5cb0bce148f51439196a177cf04cbd515ba4676bf0101ce00411d219291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -1653575705015618432, 219, 95, 1798993758000, '\x970093000100cf14f347bddfd9ebf7ce28cac46e9196a177cf04cbd515ba4676bf0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -1781292164622312874, 336, 109, 1798993758014, '\x970093000100d3e90d51a84553f480ce28cac46e9196a177cf1a04bc1cf2315f010101ce00411d35929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -5116401191670159572, 377, 112, 1798993758017, '\x970093000100d3e7479436c6801a56ce9e2c857e9196a177cf1a04bc1cf2315f010303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 7160263060234593501, 71, 4, 1798993758047, '\x970093000100cf0cdf7ed7d6428103009196a177cf254e7dfadba034e00101ce00411d559291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 3903898760553682215, 146, 7, 1798993758050, '\x970093000100cf635e5d510ba264ddcecba453189196a177cf254e7dfadba034e00303ce00411d59919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -6975920308133058903, 218, 8, 1798993758051, '\x970093000100cf362d6f3d2de3d527ce4cf0febf9196a177cf254e7dfadba034e00404ce00411d5a919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 8532070571559405745, 279, 9, 1798993758052, '\x970093000100d39f308d70944ba6a9cef65a1d149196a177cf254e7dfadba034e00505ce00411d5b919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -1013362388359398220, 407, 10, 1798993758053, '\x970093000100cf766800fae05cc8b1cebc3a74ed9196a177cf254e7dfadba034e00606ce00411d5c91950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 481578563949563598, 488, 11, 1798993758054, '\x970093000100d3f1efd046dd18bcb4ce02bdc2489196a177cf254e7dfadba034e00707ce00411d5d919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 3871463784421066837, 538, 12, 1798993758055, '\x970093000100cf06aee92703a80ecece626da0849196a177cf254e7dfadba034e00808ce00411d5e91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 984225764769909583, 694, 13, 1798993758056, '\x970093000100cf35ba33cccf350855ce626da0849196a177cf254e7dfadba034e00909ce00411d5f919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333735382e303535393937312c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 864937614900469443, 969, 15, 1798993758058, '\x970093000100cf0da8ac1e4fe5cb4fce9e842bf69196a177cf254e7dfadba034e00a0ace00411d6191950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdf7ed7d6428105c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333735382e303535393937312c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdf7ed7d642810500c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 2480828466372351092, 1130, 16, 1798993758059, '\x970093000100cf0c00e02d99041ec3ce8de8ccb39196a177cf254e7dfadba034e00b0bce00411d62919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333735382e303538353236382c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 2452440815659575757, 1319, 17, 1798993758060, '\x970093000100cf226dac589ecd1474ce454492869196a177cf254e7dfadba034e00c0cce00411d6391950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 7509615369079182913, 1502, 19, 1798993758062, '\x970093000100cf2208d1eda20ee9cdce581f92649196a177cf254e7dfadba034e00d0dce00411d6591950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, -8446113920945566694, 1698, 21, 1798993758064, '\x970093000100cf68378363f9c75641cee9351d289196a177cf254e7dfadba034e00e0ece00411d6791950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 4107663317055805357, 1840, 34, 1798993758077, '\x970093000100d38ac96023698ecc1acee4f4f6a29196a177cf38a38b8f2aefddef0101ce00411d749291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f353638656261376262373339343835392fc40d22636c69656e743a343433362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 8418979967367829948, 2563, 36, 1798993758079, '\x970093000100cf39015a06060397adce91fc34a39196a177cf38a38b8f2aefddef0303ce00411d7691950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735382e303738353936382c2273747265616b5f7374617274223a313739383939333735382e303738353936387d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 2625560449427021400, 3013, 140, 1798993758183, '\x970093000100cf74d639acb616d9bcce1d47e9679196a177cf254e7dfadba034e00f0fce00411dde91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735382e303738353936382c2273747265616b5f7374617274223a313739383939333735382e303738353936382c2272756e73223a5b7b227363686564756c6564223a313739383939333735382e302c2274726967676572223a226d616e75616c2d6438626631666137227d5d2c226c6173745f74726967676572223a226d616e75616c2d6438626631666137227d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 6331658458095153328, 3166, 143, 1798993758186, '\x970093000100cf246fdd5164699e58ce1baa66869196a177cf38a38b8f2aefddef0404ce00411de1919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333735382e313835313135362c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -4256209771134859585, 3788, 145, 1798993758188, '\x970093000100cf57de91d231dbf0b0cec0bb5ba69196a177cf38a38b8f2aefddef0505ce00411de391950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e27b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735382e303738353936382c2273747265616b5f7374617274223a313739383939333735382e303738353936382c2272756e73223a5b7b227363686564756c6564223a313739383939333735382e302c2274726967676572223a226d616e75616c2d6438626631666137222c2273746172746564223a313739383939333735382e313837363930372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353835383930303133353935322c22776f726b6572223a22636c69656e743a34343336222c2273746172746564223a313739383939333735382e313837363930377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6438626631666137222c226f776e6572223a2235363865626137626237333934383539222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -6419242219720075477, 4553, 148, 1798993758191, '\x970093000100d3c4eee7c375f5c6bfce2b2e6c6f9196a177cf38a38b8f2aefddef0606ce00411de691950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ee7b226964223a226669727374206a6f622f323032372d30312d30335431363a32393a31385a2f6d616e75616c2d6438626631666137222c227363686564756c6564223a22323032372d30312d30335431363a32393a31385a222c2273746172746564223a22323032372d30312d30335431363a32393a31382e3138373639315a222c22656e646564223a22323032372d30312d30335431363a32393a31382e3139303034375a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a34343336222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735382e303738353936382c2273747265616b5f7374617274223a313739383939333735382e303738353936382c226c6173745f74726967676572223a226d616e75616c2d6438626631666137222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939333735382e302c226f776e6572223a2235363865626137626237333934383539222c226c6173745f656e646564223a313739383939333735382e313930303437337d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, -7300483294247225174, 4608, 150, 1798993758193, '\x970093000100d3a6ea45363665172bcedb02d7f89196a177cf38a38b8f2aefddef0707ce00411de8919327cf0cdf7ed7d6428109c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -6392368635190401113, 4663, 249, 1798993758292, '\x970093000100d39aaf791f9db878aace86b25c359196a177cf38a38b8f2aefddef0808ce00411e4b919327cf0cdf7ed7d6428108c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -4603113121338305853, 4704, 251, 1798993758294, '\x970093000100d3a749be983220a7a7ce34d2f6359196a177cf38a38b8f2aefddef0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -2693202263961845197, 5207, 253, 1798993758296, '\x970093000100d3c01e750125b0d2c3ce34d2f6359196a177cf254e7dfadba034e01010ce00411e4f91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735382e303738353936382c2273747265616b5f7374617274223a313739383939333735382e303738353936382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6438626631666137222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939333735382e302c226f776e6572223a2235363865626137626237333934383539222c226c6173745f656e646564223a313739383939333735382e313930303437337d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 8927286411406522495, 5265, 254, 1798993758297, '\x970093000100d3da9fd2cf6446c233ce6652d2d59196a177cf254e7dfadba034e01111ce00411e50919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 4840460678391268940, 5323, 255, 1798993758298, '\x970093000100cf7be417b1400eb87fce6652d2d59196a177cf254e7dfadba034e01212ce00411e51919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 5008854493355199301, 5381, 256, 1798993758299, '\x970093000100cf432cc55754c2064cce6652d2d59196a177cf254e7dfadba034e01313ce00411e53919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -5731337313723898888, 5439, 257, 1798993758300, '\x970093000100cf4583069fa80e4b45ce6652d2d59196a177cf254e7dfadba034e01414ce00411e54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -5420944696899767056, 5497, 258, 1798993758301, '\x970093000100d3b07633143f8ba3f8ce6652d2d59196a177cf254e7dfadba034e01515ce00411e54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -6227619350265039460, 5555, 259, 1798993758302, '\x970093000100d3b4c4ef85024074f0ce6652d2d59196a177cf254e7dfadba034e01616ce00411e55919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 2576472686400645416, 5613, 260, 1798993758303, '\x970093000100d3a9930d323f1a759cce6652d2d59196a177cf254e7dfadba034e01717ce00411e56919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -726252743155898959, 5671, 261, 1798993758304, '\x970093000100cf23c17841ee682928ce6652d2d59196a177cf254e7dfadba034e01818ce00411e57919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -8164483829682026291, 5729, 262, 1798993758305, '\x970093000100d3f5ebd4fa5b0a25b1ce6652d2d59196a177cf254e7dfadba034e01919ce00411e58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 4199248377808630302, 5787, 263, 1798993758306, '\x970093000100d38eb1ed36d561c8cdce6652d2d59196a177cf254e7dfadba034e01a1ace00411e59919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 6411270757731742637, 5845, 264, 1798993758307, '\x970093000100cf3a46ba26aaeb321ece6652d2d59196a177cf254e7dfadba034e01b1bce00411e5a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -6378949900907001426, 5903, 265, 1798993758308, '\x970093000100cf58f968c9297333adce6652d2d59196a177cf254e7dfadba034e01c1cce00411e5b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -2312801953007377664, 5961, 266, 1798993758309, '\x970093000100d3a7796adcbc6cc9aece6652d2d59196a177cf254e7dfadba034e01d1dce00411e5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -4768882219151974919, 6019, 267, 1798993758310, '\x970093000100d3dfe746e0a32a6300ce6652d2d59196a177cf254e7dfadba034e01e1ece00411e5d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 6033020653032306417, 6077, 268, 1798993758311, '\x970093000100d3bdd186e367c51df9ce6652d2d59196a177cf254e7dfadba034e01f1fce00411e5e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 681186724134196658, 6135, 269, 1798993758312, '\x970093000100cf53b99851d295f6f1ce6652d2d59196a177cf254e7dfadba034e02020ce00411e5f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 1134234778826597521, 6193, 270, 1798993758313, '\x970093000100cf09740fb76dbb15b2ce6652d2d59196a177cf254e7dfadba034e02121ce00411e60919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 1988913452454607356, 6251, 271, 1798993758314, '\x970093000100cf0fbd9c859bda6491ce6652d2d59196a177cf254e7dfadba034e02222ce00411e61919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 6309349201424037952, 6309, 271, 1798993758314, '\x970093000100cf1b9a0a3f4e8d79fcce6652d2d59196a177cf254e7dfadba034e02323ce00411e62919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 2643423721179080816, 6367, 272, 1798993758315, '\x970093000100cf578f4fab9ac63840ce6652d2d59196a177cf254e7dfadba034e02424ce00411e62919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -7866779707333644747, 6425, 273, 1798993758316, '\x970093000100cf24af53de73b86870ce6652d2d59196a177cf254e7dfadba034e02525ce00411e63919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 2393845280932438394, 6483, 274, 1798993758317, '\x970093000100d392d3958942206e35ce6652d2d59196a177cf254e7dfadba034e02626ce00411e64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 7395100663118837367, 6541, 275, 1798993758318, '\x970093000100cf2138a5999139217ace6652d2d59196a177cf254e7dfadba034e02727ce00411e65919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 3465983132728297644, 6599, 276, 1798993758319, '\x970093000100cf66a0acdf47743677ce6652d2d59196a177cf254e7dfadba034e02828ce00411e66919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 2529389518669502593, 6657, 277, 1798993758320, '\x970093000100cf3019a54bafc408acce6652d2d59196a177cf254e7dfadba034e02929ce00411e67919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 6927102291879509138, 6715, 278, 1798993758321, '\x970093000100cf231a325daee45881ce6652d2d59196a177cf254e7dfadba034e02a2ace00411e68919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 4008310323172196791, 6773, 279, 1798993758322, '\x970093000100cf602202d54645bc92ce6652d2d59196a177cf254e7dfadba034e02b2bce00411e69919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -476211328183346230, 6831, 280, 1798993758323, '\x970093000100cf37a061008235c1b7ce6652d2d59196a177cf254e7dfadba034e02c2cce00411e6a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 1963527471832870072, 6889, 281, 1798993758324, '\x970093000100d3f9642851f19d5bcace6652d2d59196a177cf254e7dfadba034e02d2dce00411e6b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -8113598335911793152, 6947, 282, 1798993758325, '\x970093000100cf1b3fd9d51951acb8ce6652d2d59196a177cf254e7dfadba034e02e2ece00411e6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 4165052003611437668, 7005, 282, 1798993758325, '\x970093000100d38f66b54d19c6ee00ce6652d2d59196a177cf254e7dfadba034e02f2fce00411e6d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 516450514856455367, 7063, 283, 1798993758326, '\x970093000100cf39cd3cbada49ea64ce6652d2d59196a177cf254e7dfadba034e03030ce00411e6e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 73509754628445213, 7121, 284, 1798993758327, '\x970093000100cf072acd01ca162cc7ce6652d2d59196a177cf254e7dfadba034e03131ce00411e6e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 1220009559763305608, 7179, 285, 1798993758328, '\x970093000100cf010528bb7c27941dce6652d2d59196a177cf254e7dfadba034e03232ce00411e6f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -6563054845730354491, 7237, 286, 1798993758329, '\x970093000100cf10ee583b1045c488ce6652d2d59196a177cf254e7dfadba034e03333ce00411e70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -5706274283575073607, 7295, 287, 1798993758330, '\x970093000100d3a4eb5863eed60ac5ce6652d2d59196a177cf254e7dfadba034e03434ce00411e71919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -248919090071306193, 7353, 288, 1798993758331, '\x970093000100d3b0cf3dc5b08fa4b9ce6652d2d59196a177cf254e7dfadba034e03535ce00411e72919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 3429960636187587533, 7411, 289, 1798993758332, '\x970093000100d3fc8ba9680a7c802fce6652d2d59196a177cf254e7dfadba034e03636ce00411e73919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 186673973038133170, 7469, 290, 1798993758333, '\x970093000100cf2f99ab06a188b3cdce6652d2d59196a177cf254e7dfadba034e03737ce00411e74919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 4101544819847245807, 7527, 292, 1798993758335, '\x970093000100cf029732fd4bbfafb2ce6652d2d59196a177cf254e7dfadba034e03838ce00411e76919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 8050743409827547891, 7585, 293, 1798993758336, '\x970093000100cf38eb9d486156afefce6652d2d59196a177cf254e7dfadba034e03939ce00411e77919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 793461762506959695, 7643, 294, 1798993758337, '\x970093000100cf6fb9fc7a00968af3ce6652d2d59196a177cf254e7dfadba034e03a3ace00411e78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 1261003991881174545, 7701, 296, 1798993758339, '\x970093000100cf0b02f144e1152b4fce6652d2d59196a177cf254e7dfadba034e03b3bce00411e79919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -1053920067371539956, 7759, 297, 1798993758340, '\x970093000100cf117ffc73146d4e11ce6652d2d59196a177cf254e7dfadba034e03c3cce00411e7b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -7639100088375721373, 7817, 298, 1798993758341, '\x970093000100d3f15fb9485aa9e20cce6652d2d59196a177cf254e7dfadba034e03d3dce00411e7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -4484858750715515577, 7875, 299, 1798993758342, '\x970093000100d395fc76f17cb5c263ce6652d2d59196a177cf254e7dfadba034e03e3ece00411e7d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -6454969854838069370, 7933, 300, 1798993758343, '\x970093000100d3c1c294ba5fccad47ce6652d2d59196a177cf254e7dfadba034e03f3fce00411e7e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 106790092291211155, 7991, 301, 1798993758344, '\x970093000100d3a66b571dee85a786ce6652d2d59196a177cf254e7dfadba034e04040ce00411e7f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -6037113617196809182, 8049, 302, 1798993758345, '\x970093000100cf017b6505ec8c7f93ce6652d2d59196a177cf254e7dfadba034e04141ce00411e80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 5361929916539123102, 8107, 303, 1798993758346, '\x970093000100d3ac37dd26b24f8422ce6652d2d59196a177cf254e7dfadba034e04242ce00411e81919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -4822567178211964439, 8181, 1307, 1798993759350, '\x970093000100cf4a6966d9b1dab59ece6652d2d59196a177cf254e7dfadba034e04343ce0041226c919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 5330354789896399539, 8257, 1309, 1798993759352, '\x970093000100d3bd12ccb3d537c9e9cee612abaa9196a177cf254e7dfadba034e04444ce0041226f919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 6886875187803093051, 8330, 1310, 1798993759353, '\x970093000100cf49f93970a293aab3ced855687f9196a177cf254e7dfadba034e04545ce00412270919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -5155491803329745793, 8392, 1311, 1798993759354, '\x970093000100cf5f93187ebd74783bcedcff57029196a177cf254e7dfadba034e04646ce00412271919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -2942764529177190325, 8523, 1312, 1798993759355, '\x970093000100d3b87403851417ac7fce64545cc79196a177cf254e7dfadba034e04747ce0041227291950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -7721671309291643109, 8605, 1313, 1798993759356, '\x970093000100d3d72933408cc6204bce2b8b00009196a177cf254e7dfadba034e04848ce00412273919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 3315696123494982715, 8655, 1314, 1798993759357, '\x970093000100d394d71cdaf9589f1bce7ee60e359196a177cf254e7dfadba034e04949ce0041227591940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -8727290107597225758, 14282, 1562, 1798993759605, '\x970093000100d3925072b6999ae890ce1969942e9196a177cf254e7dfadba034e06161ce0041236c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -6247705748558204450, 8812, 1315, 1798993759358, '\x970093000100cf2e03b80e980ee43bce7ee60e359196a177cf254e7dfadba034e04a4ace00412276919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333735392e333537393834382c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -5076267799735604995, 9089, 1317, 1798993759360, '\x970093000100d3a94bb0b93405b1dece1638fc109196a177cf254e7dfadba034e04b4bce0041227791950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdf7ed7d642810bc0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4667b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333735392e333537393834382c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdf7ed7d642810b00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 2237300470384890484, 9250, 1318, 1798993759361, '\x970093000100d3b98d7954d40168fdce9a222c349196a177cf254e7dfadba034e04c4cce00412278919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4427b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333735392e3336303735362c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 5421904252380418244, 9440, 1319, 1798993759362, '\x970093000100cf1f0c7cec911b1274ce4a406b8e9196a177cf254e7dfadba034e04d4dce0041227a91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -4914118139788454328, 9625, 1321, 1798993759364, '\x970093000100cf4b3e7930e95090c4ce2f3710f19196a177cf254e7dfadba034e04e4ece0041227b91950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 6556127540702452754, 9823, 1323, 1798993759366, '\x970093000100d3bbcd8b96859b1648ce9d1a8d699196a177cf254e7dfadba034e04f4fce0041227d91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -3595169718128976851, 9966, 1327, 1798993759370, '\x970093000100cf5afc0b432db99c12ce3da4f6979196a177cf2b4df16b6cd1fe340101ce004122819291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f656631366535626566306436363839652fc40d22636c69656e743a343433362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 7153249241154489930, 10695, 1329, 1798993759372, '\x970093000100d3ce1b64307bae5c2dce4d754f669196a177cf2b4df16b6cd1fe340303ce0041228391950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735392e333731383134332c2273747265616b5f7374617274223a313739383939333735392e333731383134337d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -2731686961376621812, 11148, 1434, 1798993759477, '\x970093000100cf6345724908d88e4ace31704df79196a177cf254e7dfadba034e05050ce004122ed91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735392e333731383134332c2273747265616b5f7374617274223a313739383939333735392e333731383134332c2272756e73223a5b7b227363686564756c6564223a313739383939333735392e302c2274726967676572223a226d616e75616c2d3838646361646333227d5d2c226c6173745f74726967676572223a226d616e75616c2d3838646361646333227d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -2161580874094319377, 11302, 1436, 1798993759479, '\x970093000100d3da17192e85948b0cceb7dfcdd19196a177cf2b4df16b6cd1fe340404ce004122ef919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333735392e343739303436332c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -2853487506863560691, 11927, 1439, 1798993759482, '\x970093000100d3e20085a5c65468efce5e9af8aa9196a177cf2b4df16b6cd1fe340505ce004122f191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e37b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735392e333731383134332c2273747265616b5f7374617274223a313739383939333735392e333731383134332c2272756e73223a5b7b227363686564756c6564223a313739383939333735392e302c2274726967676572223a226d616e75616c2d3838646361646333222c2273746172746564223a313739383939333735392e343831343438342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353835383930303133353937332c22776f726b6572223a22636c69656e743a34343336222c2273746172746564223a313739383939333735392e343831343438347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3838646361646333222c226f776e6572223a2265663136653562656630643636383965222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 2587739313775934049, 12697, 1441, 1798993759484, '\x970093000100d3d866603b1e61e80dce6bd8854f9196a177cf2b4df16b6cd1fe340606ce004122f491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ef7b226964223a227365636f6e64206a6f622f323032372d30312d30335431363a32393a31395a2f6d616e75616c2d3838646361646333222c227363686564756c6564223a22323032372d30312d30335431363a32393a31395a222c2273746172746564223a22323032372d30312d30335431363a32393a31392e3438313434385a222c22656e646564223a22323032372d30312d30335431363a32393a31392e3438333234355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a34343336222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735392e333731383134332c2273747265616b5f7374617274223a313739383939333735392e333731383134332c226c6173745f74726967676572223a226d616e75616c2d3838646361646333222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939333735392e302c226f776e6572223a2265663136653562656630643636383965222c226c6173745f656e646564223a313739383939333735392e343833323435347d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -4026991918675774728, 12752, 1443, 1798993759486, '\x970093000100cf23e97f3208ed7a61ce3db1b29f9196a177cf2b4df16b6cd1fe340707ce004122f5919327cf0cdf7ed7d642810fc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 3083732098086956010, 12807, 1543, 1798993759586, '\x970093000100d3c81d402f95f632f8ce9e3852579196a177cf2b4df16b6cd1fe340808ce00412359919327cf0cdf7ed7d642810ec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 4921824124731473320, 12848, 1544, 1798993759587, '\x970093000100cf2acb9e0140f16beace91ff56f69196a177cf2b4df16b6cd1fe340909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 4439516779975658629, 13354, 1546, 1798993759589, '\x970093000100cf444dd4f6e9913da8ce91ff56f69196a177cf254e7dfadba034e05151ce0041235d91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333735392e333731383134332c2273747265616b5f7374617274223a313739383939333735392e333731383134332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3838646361646333222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939333735392e302c226f776e6572223a2265663136653562656630643636383965222c226c6173745f656e646564223a313739383939333735392e343833323435347d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 7509687126539883024, 13412, 1547, 1798993759590, '\x970093000100cf3d9c54fd64d5cc85ce1969942e9196a177cf254e7dfadba034e05252ce0041235e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -93548668265452668, 13470, 1548, 1798993759591, '\x970093000100cf6837c4a74fbbd210ce1969942e9196a177cf254e7dfadba034e05353ce0041235f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -5475093870228029964, 13528, 1549, 1798993759592, '\x970093000100d3feb3a5fb5ad3ab84ce1969942e9196a177cf254e7dfadba034e05454ce00412360919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -7433025998616341990, 13586, 1550, 1798993759593, '\x970093000100d3b4048f222123bdf4ce1969942e9196a177cf254e7dfadba034e05555ce00412361919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -8957501984738985517, 13644, 1551, 1798993759594, '\x970093000100d398d8963c723ad21ace1969942e9196a177cf254e7dfadba034e05656ce00412362919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -2819863085840478225, 13702, 1552, 1798993759595, '\x970093000100d383b08f675cc6b9d3ce1969942e9196a177cf254e7dfadba034e05757ce00412363919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 542914219855639049, 13760, 1553, 1798993759596, '\x970093000100d3d8ddd576b53dcfefce1969942e9196a177cf254e7dfadba034e05858ce00412364919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 572853702214679774, 13818, 1554, 1798993759597, '\x970093000100cf0788d19b4200f209ce1969942e9196a177cf254e7dfadba034e05959ce00412365919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 5794929421219286799, 13876, 1555, 1798993759598, '\x970093000100cf07f32f6834c5fcdece1969942e9196a177cf254e7dfadba034e05a5ace00412365919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -7909242643704659860, 13934, 1556, 1798993759599, '\x970093000100cf506bb99b123c4f0fce1969942e9196a177cf254e7dfadba034e05b5bce00412366919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -1779301934755463548, 13992, 1557, 1798993759600, '\x970093000100d3923cb9b8739cc06cce1969942e9196a177cf254e7dfadba034e05c5cce00412367919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -4903245432120459313, 14050, 1558, 1798993759601, '\x970093000100d3e74ea65146bc3e84ce1969942e9196a177cf254e7dfadba034e05d5dce00412368919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 2857453796674996364, 14108, 1559, 1798993759602, '\x970093000100d3bbf42c420be73fcfce1969942e9196a177cf254e7dfadba034e05e5ece00412369919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -8209482010066977825, 14166, 1560, 1798993759603, '\x970093000100cf27a7b716b0e7888cce1969942e9196a177cf254e7dfadba034e05f5fce0041236a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -7903691217448540016, 14224, 1561, 1798993759604, '\x970093000100d38e120f9b87ff7bdfce1969942e9196a177cf254e7dfadba034e06060ce0041236b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -6370484069396243989, 14340, 1563, 1798993759606, '\x970093000100d386e26fe2e4e300e2ce1969942e9196a177cf254e7dfadba034e06262ce0041236d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -4239967006896507904, 14398, 1564, 1798993759607, '\x970093000100d3a7977e7dbc5a19ebce1969942e9196a177cf254e7dfadba034e06363ce0041236e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 8883231722470421867, 14456, 1565, 1798993759608, '\x970093000100d3c5289c78b68eb400ce1969942e9196a177cf254e7dfadba034e06464ce0041236f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 5280709153630310427, 14514, 1566, 1798993759609, '\x970093000100cf7b47942fab54b56bce1969942e9196a177cf254e7dfadba034e06565ce00412370919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -3869305122307426335, 14572, 1567, 1798993759610, '\x970093000100cf4948d8ff3049d01bce1969942e9196a177cf254e7dfadba034e06666ce00412371919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 2347578737818154750, 14630, 1568, 1798993759611, '\x970093000100d3ca4d777de14437e1ce1969942e9196a177cf254e7dfadba034e06767ce00412372919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -41800638716315043, 14688, 1568, 1798993759611, '\x970093000100cf2094466c8de936fece1969942e9196a177cf254e7dfadba034e06868ce00412373919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 4090671066493166768, 14746, 1569, 1798993759612, '\x970093000100d3ff6b7e8a61edfa5dce1969942e9196a177cf254e7dfadba034e06969ce00412374919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -2542820814845962467, 14804, 1571, 1798993759614, '\x970093000100cf38c4fba9634b24b0ce1969942e9196a177cf254e7dfadba034e06a6ace00412375919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -6591522856149692637, 14862, 1572, 1798993759615, '\x970093000100d3dcb615f0fba3171dce1969942e9196a177cf254e7dfadba034e06b6bce00412376919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 2953835727496271905, 14920, 1573, 1798993759616, '\x970093000100d3a48634e2be544f23ce1969942e9196a177cf254e7dfadba034e06c6cce00412377919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -1869395194390974554, 14978, 1574, 1798993759617, '\x970093000100cf28fe21f1ae45d821ce1969942e9196a177cf254e7dfadba034e06d6dce00412378919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -722628097866207585, 15036, 1575, 1798993759618, '\x970093000100d3e60e92f9a580efa6ce1969942e9196a177cf254e7dfadba034e06e6ece0041237a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 2842669637730148377, 15094, 1577, 1798993759620, '\x970093000100d3f5f8b592d9f7ee9fce1969942e9196a177cf254e7dfadba034e06f6fce0041237b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -6520802718613146258, 15152, 1578, 1798993759621, '\x970093000100cf277330f972b1a019ce1969942e9196a177cf254e7dfadba034e07070ce0041237c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 7321441280360465968, 15210, 1579, 1798993759622, '\x970093000100d3a5817479e2a9756ece1969942e9196a177cf254e7dfadba034e07171ce0041237d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 9189338458155396496, 15268, 1580, 1798993759623, '\x970093000100cf659afc0dc7c44630ce1969942e9196a177cf254e7dfadba034e07272ce0041237e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 5907411156876000192, 15326, 1581, 1798993759624, '\x970093000100cf7f8716a3f7302d90ce1969942e9196a177cf254e7dfadba034e07373ce0041237f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -4128285503731357856, 15384, 1582, 1798993759625, '\x970093000100cf51fb5725fbc5fbc0ce1969942e9196a177cf254e7dfadba034e07474ce00412380919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -817432198381973065, 15442, 1583, 1798993759626, '\x970093000100d3c6b56234fab2a760ce1969942e9196a177cf254e7dfadba034e07575ce00412381919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 7951452141803998342, 15500, 1584, 1798993759627, '\x970093000100d3f4a7e5bf1b79d1b7ce1969942e9196a177cf254e7dfadba034e07676ce00412382919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -8769416777370474425, 15558, 1585, 1798993759628, '\x970093000100cf6e593b9828bf0c86ce1969942e9196a177cf254e7dfadba034e07777ce00412383919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -6677766581857444092, 15616, 1586, 1798993759629, '\x970093000100d3864cc5e7417b6847ce1969942e9196a177cf254e7dfadba034e07878ce00412384919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 3001507634220705746, 15674, 1587, 1798993759630, '\x970093000100d3a353ceac93699f04ce1969942e9196a177cf254e7dfadba034e07979ce00412385919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 1139683261039186064, 15732, 1588, 1798993759631, '\x970093000100cf29a77f4a685927d2ce1969942e9196a177cf254e7dfadba034e07a7ace00412386919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 213510497039086233, 15790, 1589, 1798993759632, '\x970093000100cf0fd0f7e33ab31090ce1969942e9196a177cf254e7dfadba034e07b7bce00412387919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 5557275664918905591, 15848, 1590, 1798993759633, '\x970093000100cf02f68aaa73d4f299ce1969942e9196a177cf254e7dfadba034e07c7cce00412388919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 8628981895730130923, 15906, 1591, 1798993759634, '\x970093000100cf4d1f68c6066a02f7ce1969942e9196a177cf254e7dfadba034e07d7dce00412389919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -4609093037060100265, 15964, 1592, 1798993759635, '\x970093000100cf77c04d50dc456febce1969942e9196a177cf254e7dfadba034e07e7ece0041238a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 2723793153215038392, 16022, 1593, 1798993759636, '\x970093000100d3c009364d854e6f57ce1969942e9196a177cf254e7dfadba034e07f7fce0041238b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -9030565651636529556, 16082, 1594, 1798993759637, '\x970093000100cf25ccdb710b0603b8ce1969942e9196a177cf254e7dfadba034e0cc80cc80ce0041238c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 9208198475180994381, 16142, 1595, 1798993759638, '\x970093000100d382acfc62c55c566cce1969942e9196a177cf254e7dfadba034e0cc81cc81ce0041238d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 7130033949388292686, 16202, 1596, 1798993759639, '\x970093000100cf7fca17b9de74ef4dce1969942e9196a177cf254e7dfadba034e0cc82cc82ce0041238e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 904836431701315956, 16262, 1597, 1798993759640, '\x970093000100cf62f2f819b5c3c24ece1969942e9196a177cf254e7dfadba034e0cc83cc83ce0041238f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -6187476041804993176, 16337, 2600, 1798993760643, '\x970093000100cf0c8e9ff0cb639174ce1969942e9196a177cf254e7dfadba034e0cc84cc84ce00412779919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 4331721491240996792, 16414, 2602, 1798993760645, '\x970093000100d3aa21ab5297f92d68ce5dde70c89196a177cf254e7dfadba034e0cc85cc85ce0041277c919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -1392393298592618704, 16488, 2603, 1798993760646, '\x970093000100cf3c1d5dbeef584fb8ceaf172a459196a177cf254e7dfadba034e0cc86cc86ce0041277d919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -5158006880542174912, 16551, 2604, 1798993760647, '\x970093000100d3ecad39ac11c0a730ced7d4da2b9196a177cf254e7dfadba034e0cc87cc87ce0041277e919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 6790257205170619034, 16681, 2605, 1798993760648, '\x970093000100d3b86b141208435140ce664f07dd9196a177cf254e7dfadba034e0cc88cc88ce0041277f91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -872400267483868531, 16764, 2606, 1798993760649, '\x970093000100cf5e3bd6f3a7bb429ace55aa75599196a177cf254e7dfadba034e0cc89cc89ce00412780919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -4506100955961297633, 16816, 2607, 1798993760650, '\x970093000100d3f3e49c9432ab128dce587bce8b9196a177cf254e7dfadba034e0cc8acc8ace0041278291940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 3371748725431639665, 16974, 2608, 1798993760651, '\x970093000100d3c1771d0e0de0f51fce587bce8b9196a177cf254e7dfadba034e0cc8bcc8bce00412783919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333736302e363531303231322c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 608009080143542352, 17251, 2610, 1798993760653, '\x970093000100cf2ecadb99fb3a9e71ce20908c529196a177cf254e7dfadba034e0cc8ccc8cce0041278491950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdf7ed7d6428111c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4667b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333736302e363531303231322c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdf7ed7d642811100c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -7665398703458867372, 17414, 2611, 1798993760654, '\x970093000100cf087015097a2af850ce3b86baf29196a177cf254e7dfadba034e0cc8dcc8dce00412785919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333736302e363533343636322c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 4871785793667717146, 17605, 2612, 1798993760655, '\x970093000100d3959f087e02982754ce4b9fec1f9196a177cf254e7dfadba034e0cc8ecc8ece0041278691950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 6982480857487735954, 17790, 2614, 1798993760657, '\x970093000100cf439c0f5e155bd81ace1a68b7d49196a177cf254e7dfadba034e0cc8fcc8fce0041278891950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 7438132215487275472, 17988, 2615, 1798993760658, '\x970093000100cf60e6c15859857c92ceb0527f609196a177cf254e7dfadba034e0cc90cc90ce0041278a91950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 8448934930833169564, 18130, 2620, 1798993760663, '\x970093000100cf67398dd7508221d0ce6fab7b589196a177cf2f90a15bf756df690101ce0041278e9291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f643962303665356532363565343033362fc40d22636c69656e743a343433362200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 2526059235003551359, 18853, 2622, 1798993760665, '\x970093000100cf7540a58e22b35c9cce8c2a60e09196a177cf2f90a15bf756df690303ce0041279191950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333736302e363634373939352c2273747265616b5f7374617274223a313739383939333736302e363634373939357d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -2484684373147895334, 19305, 2727, 1798993760770, '\x970093000100cf230e5d7d97fb4e7fce2f22f6819196a177cf254e7dfadba034e0cc91cc91ce004127fa91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333736302e363634373939352c2273747265616b5f7374617274223a313739383939333736302e363634373939352c2272756e73223a5b7b227363686564756c6564223a313739383939333736302e302c2274726967676572223a226d616e75616c2d6162373035616437227d5d2c226c6173745f74726967676572223a226d616e75616c2d6162373035616437227d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 8358864812443953904, 19458, 2729, 1798993760772, '\x970093000100d3dd84a0ba1f8e39dace57cf203c9196a177cf2f90a15bf756df690404ce004127fc919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a343433362c2273696e6365223a313739383939333736302e373732303036382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -6325015168014965081, 20080, 2732, 1798993760775, '\x970093000100cf7400a7427f3beaf0ced27450859196a177cf2f90a15bf756df690505ce004127fe91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e27b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333736302e363634373939352c2273747265616b5f7374617274223a313739383939333736302e363634373939352c2272756e73223a5b7b227363686564756c6564223a313739383939333736302e302c2274726967676572223a226d616e75616c2d6162373035616437222c2273746172746564223a313739383939333736302e373734343130352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353835383930303133353939342c22776f726b6572223a22636c69656e743a34343336222c2273746172746564223a313739383939333736302e373734343130357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6162373035616437222c226f776e6572223a2264396230366535653236356534303336222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -1339516675843614562, 20845, 2734, 1798993760777, '\x970093000100d3a83908374f82a6a7cefc54075c9196a177cf2f90a15bf756df690606ce0041280191950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ee7b226964223a227468697264206a6f622f323032372d30312d30335431363a32393a32305a2f6d616e75616c2d6162373035616437222c227363686564756c6564223a22323032372d30312d30335431363a32393a32305a222c2273746172746564223a22323032372d30312d30335431363a32393a32302e3737343431305a222c22656e646564223a22323032372d30312d30335431363a32393a32302e3737363236385a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a34343336222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333736302e363634373939352c2273747265616b5f7374617274223a313739383939333736302e363634373939352c226c6173745f74726967676572223a226d616e75616c2d6162373035616437222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939333736302e302c226f776e6572223a2264396230366535653236356534303336222c226c6173745f656e646564223a313739383939333736302e373736323637387d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -6750088244600284072, 20900, 2736, 1798993760779, '\x970093000100d3ed6914ae2da1189ece2c0e700b9196a177cf2f90a15bf756df690707ce00412802919327cf0cdf7ed7d6428115c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -9162322099785924184, 20955, 2836, 1798993760879, '\x970093000100d3a252de814a0f5c58ce6f6343429196a177cf2f90a15bf756df690808ce00412866919327cf0cdf7ed7d6428114c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 3789788943547847939, 20996, 2837, 1798993760880, '\x970093000100d380d8e498248c81a8ce7ba4baaf9196a177cf2f90a15bf756df690909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -936771251894990491, 21501, 2839, 1798993760882, '\x970093000100cf349808f709df5503ce7ba4baaf9196a177cf254e7dfadba034e0cc92cc92ce0041286a91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939333736302e363634373939352c2273747265616b5f7374617274223a313739383939333736302e363634373939352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6162373035616437222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939333736302e302c226f776e6572223a2264396230366535653236356534303336222c226c6173745f656e646564223a313739383939333736302e373736323637387d0000c2c200c2c2c20090cf0cdf7ed7d64281030001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3129755269694620550, 0, '\x78019b7c9ee77eddf5cdcb14e7c0197718841980e008035c04ce980c9238c70424ce0a779c6370606038c438a101a1700200a863223c');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3129755269694620550, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3958610161716265415, 0, '\x78019b7cf94ff7ca0cae9a06fdf33cf7ebae5f736a64bec3206c237a9651e15c5ad0a5ab471860e29c3006f3641b060686734c40e2ac70ef3906070686438c131ae00a992700008aaf2482');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3958610161716265415, 1, '\x7801014000bfff97909090909292cf38a38b8f2aefddef94ccfb0a80a092cf254e7dfadba034e094cd01203581359d02c215cf0cdf7ed7d642810300009090c2000000c2a090906b871ff6');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3958610161716265415, 2, '\x7801cd544d8fdb4418deacc89676572b54890b07148da88a201b8fed24b6237180b61212e543a8a745281adb63ef6c1c8f998fdd2e9191f8072892c5859f63cedce8b1ffa0774ef08ebd4eb64b7ae0467248e69df7e399f77d9ef7d7dfd6f561c284545678a5a8aceafdbdbffbfddedeba3e6acd11cfb81655dd4f05a5796f7f1faeae23e8b2505755bdd7fa1fb7fef479c104cb5388c888a2e2e0a0f7c7d1cb9f5efcf9d9cf6fadeb873f682ec06ca582eb425a975c2ca890167efd43aafa9d15cac992a2196af2a2f2debd4da23bebfafd2ed1390fa5d5b83c70301c2ca9207ff57b6ff17a8201dca1218a69c272a618cfd16c85162c8fa1828cce68ac330af7913037080fdc810ddf8fc0a47e04c3132d7841ad6f8860126c4429f37a8966fe1085245af02499c3c91ee1213a67702bcc118f70394429cd293cbaa96943092d2417e0eb057e10b8dec41f61cf9f0453482595a06431873708b5db83c97941b4a4805b094d87282352cd9560694a21295a925c93ec24f6c3c44e880758058db8884d00146fbca58e222a0ddc1b1086885f024e483199fa34245e187a6e30066090a309a3799b651b6407188f3db73c7eb70fb470de38930b98313c5f5aae87f1d477f038496c3b9c4455fdd70a1582a7822ca1f2ed6ba87cc6b724f8ffcc70c91bbe0075745170a146115f1630e290654c5d8dda96037a09da89e81cf8152da48627ba6ee006be6ddbb83c3e3632fbb86b5ac6c165c36473baad0aafaa9315344402355094319a2b28513098ec78ec4ea11acb2350cccda94e2641e0c1dc0b2a96ccf015fe5f904c1b6191cfbfc5d1637ef1d4392da2fc2bfcf5797af9e5e34f3f41e59db7f73bd1f6d735de0d51d22529ceb8a0b7710655fde83fe3f4278e11c006a753debdbb11fcc1ba7eaf032134f0e8a6e07155bf5a21d38576551896580e76bc136c9f60f7993d9d39c1ccf64fad7f6ba353be09de15624668b468d4b3cb6164fbde34b04fc1ef5a1dbbbd1a9d18afede28041b4db0f32b7c36ca6083e5c2ba0939950cc73b394aed5dd69bebc7fdf30e7c3ae2366e3e96d4f62a2484824b5587e12731daaaa7eb642eaaa30193b1b64bdb95e075d10d823ae815886283c8ba9219b83f168328416037fbe43241f40b3bf2f8f8e0c8a0fde80021e11f2e756fb53d55f6c10b496dbf53756b34c339e42d16d7dbbad1f530263b0cbc3c3dede2fcde71ff3672a4a');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3958610161716265415, 3, '\x78019b3e61cab4f33cf7ebae5f736a6439c7aa16c30022b80f2f38041766850bf3220bb3c185059085d9e1c28240e109200000fb962d0f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3958610161716265415, 4, '\x7801ed564d6fd330185ed78d7db6fb0024c4014d1608b4658bd3364dd223883b123710aa9cc469bda671b11db65115897f3069aaf83b1cc29913704142e297f0a65f6b2bb66e072e13eda1b2fdf87dedf7799ed7fd747afa73eede59b21e302195eef190c722f3796a62be9b6405f53399ccdc59b2da87d67844b3001c1b2e749305c97994cda6b8b53e8e365bea64118083b17ba2a84cc7f9c1fa718b0916d56ec1d4dedb980ba2a81e72af21f51ee05101a7231d4f7eaca56be297bbc9b336aa73a950057921a391421a6a311f554aa562594392451e4515c3726cc7295aa67d804dd3712c035054349992b0d8595aca7c5dfff5e1c7f7a71f17cf12fcf7034bda24ad3a1774fad4ce0a9cfaf170534df0b825f5232e1a54c8692c5905ecc321562aa2e2f392f058b9fc58efffac01f0c905409f28e212497516edfb3c76d53a805f0ec187dc3d8f0983d1598a16c665bb804b416018aee9e966d9a62eb15cd72a3a25db74a64febe7206ee1c2b8efe0828c47529f0e9c876d0f2edc96de9a5e01b2d14dbeb551449a4020eac966076e03fcfa34601153901a55daa8c122a01b49af4efd38a4b0ee897405e19de28e01df5d9852ef61e2792c788bea2f886012e68852a98e4101b6865ce235781054533d1c600d1d325815e9101fe08e866a34a2a0e25e4e108f170bc9c5a4b02ca86019424925286954e19a0264392ebd3ea293cfa756da1d1668d217296193ae30f0e6ec7a6e75bf64ca37b15a1a12710434bc6e8f2806bac7ab0aec0a56ab51a0033549149370dfb7ddc00888853a6f341412a9aa9740f21bf340c7fd211d69ba5197eab1b13dbbfcdb50fedfffcb3f5dfed40ce0023ac998615b65075be30e044b0dec985a5af10605073bd8b44ddbc1d8289a8e59d050bfa902cdfd56dfebf160e44b7274ae20000df1233037849dee87109bc96a9d86707e2562dac96f65afe7dcdbd77fa00cdb340c13deaeb1076a7373f440adfc9b4e7fa79be426ca9acb8d522ecfece67741feaf6ea6fc67740f684fd4e3c2ef497cd06b64ec7954a62fc9d8df8e4b55d64b42a37e94f34d0668bf64153bf9ed85b953f8fc01c4682740');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4433091626702664728, 0, '\x78019b7cdee2c8ef95c9de2a1bcef3dcafbb7ecda991f90e837085d65936c573929953f48e30c0c4f9610ce6c9150c0c0ce79880c459e1be730c0e0c0c87182734c015324f000082af2452');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4433091626702664728, 1, '\x78019b3e0108264f3a6fb1b8bb5febfdddf753cefce66a5830e9bcb6efc7ec9c8bff4ca69c65e3000ba8fad5febabdc0e401504031b331732ed321adf33cf7ebae5f736a6466609830e1100303c3a10513260000041528b7');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4433091626702664728, 2, '\x7801cd575b6fe344146e2bda65db6e8195b8a885363b655558d264c697d88ec4034b9190d85d105a1e2842952fe3d48de33163bbdd1219897f802259fc21f3cc1bbc20f10fe0195ee04c1c3b6936a95a691f9a3c243e33e79c6fbef9e69cf1cf7f2cbc35c8d75c8f4771d33a8f6994e54b0bff2d2f2f2e0cf2f5c26c339f253ccb973b9cd26071690986461eb417c6e759be50ccdf28e6d367a1c7bda0031ebe1953beb2b2f8ebfa9f3ffcfedbc31f5f1ae47bdf258c83b9d9e12c09a3e619e35dcaa326bef831b3fcd53e0acc1e456d348c8bd2d5d52ad0adab06226e96bf56058aa8cd0207a53b3b55a43b837cbb8474c2aca8394c765fc2f0d08c62409afdb2d8ad220c476b3086eac8a1ae1778b1c702d4eea3ae0791db28b28fa993f814c66d2e4610aec93502df07608abf07c3270967216d7e61722f029b19c782c708b5f53ab24cbbcb5cf7089e4803d7d18907a35c3ce2064eeba843030af40d73124891f0887198ab19ba61c89aaa37b0a6ab460b424531a766f708d6c0e3d933bce82834938802ee9827b48e7c338a8f62ee753a1482a29e1924a6bfefe8964b5c5303ac1c08e48e7080e4c3d95162db3412702720d4113b039c10426de9d43235cbd2644301601063e8468322cad88918182b9a9c6ebcbe0c0293e6eec929a805961f35650de3962e61c57509b1543bcbffe9a390b30e377b90797a18321fb3b19c6ece1ef6d8502f209d240c198f1b36eb85b0c596e77bf179a3a01cd047700a6d7a04fab2bb51024b946543367442084e3736c481ddb9405a21f62925fb95928be19b43c37352361ab24674a2c873a53c31e38a52d675c7361d5bbea2940d71044b295397b4a86a51173bad966e88133e53ca4643d16549519574f78190b23c7f572a2dabd454644c5c89ca58569d5696ff3ba9e5e9e1b1966fda2ebe0831efee0a317f50d2e633d07b5596c5d374b3d0b2dcedc3e98ea0ce21dbf768100343a107654a51e416e8c70b6c682493254a550d4383221652def344f185ffa7a69f887e637efa25b60fd8e923e930b48327f8f393ced9e3838f3e44e9ad9797ca5eb63cc8f16c8811ed99e131e3741aa791e51f5f1ba7ae4aa29a5738a5f4f6edaa7bad0cf2fa4510d5a99f4114811a793da2e084a950a2954900b388929ff85f4b467278c01420ea0ca56fbf5311b536c8c91c8cf3982234cb1f5e8b2900dac29a0a7b3d41d4f67645d4fa20df2c41f004bac7649bc759fe571f09b914570d51149b1296b47d4cf6b1fc94b4da92d126fa61f3f98e58f67be13ccb058438ecc0a267ce9ad020bad632c821cc1bf5c4d9b386dd51cc1a5f1760238adb13442e543f943bcc61490c4d4448d961812854a39e5e76faf4ee5d71c4b62e30522947ac1e28f97b44c9b8c4cce0c4a8389928ad97736288555cc68928a04451f4cb3929cbec0be3646f4f70f25ec989b8fb25639d38666c5a66449b5eb0efb0c48ab3fc691fc5e7a160b9b4c1c226afacb5d209ec364ba02a892ac37c878a4a2561dc50eb203b283edf2033a88100bf4dd7d7058a77e7a0808db5d8b366f193e59f55080acb74feca2aae953eeb40d2717e52e477a809d224e9da9a48fcfe54e24a14e55226d6ff5595fdf9f58f44537a5d83807bf7048efbf3704c31f0a8c250ad75b403230495f90a14d46a22f57ae139f13ab4b929ec7746f68bef436fbc29de874a9ff285a8f07865e431fd46b4b555d5a5d59f869fff01fba358d6');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4433091626702664728, 3, '\x78019b3e61c6b4f33cf7ebae5f736a6439c7aa16c30022b80f2f38041766850bf3220bb3c185059085d9e1c282c8c25c30e1444564616eb8b032b2300f5c580d5998172eac0e149e0002008d02561a');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4433091626702664728, 4, '\x7801ed574b6fdb4610b662a74e624b76dcd67513377156769cb88a488a6f1f5bf45e203db5080c3e96322399abee924d524305fa0f0c1842ff4e0feab9a7a6970205da3fd25952a429dad4e310a030221f8cddfd767677e69b998fbf9c9dfdb5209e0f573d9fb25070489744b4f26b61e2c660b848b15ba95416ce877712689b04781180b9e1d260b8c408091617396e25c1e1935ef8e626004763fb4d88191fd746ebaf7b3ef583f60730f5f9f711a15688852e713a4c88017b2d918f0471fca72fcf89bf35187e798a8e090bd12172ba3e0e42d4403ddf45878a226b0dc4fcc0c1e850d24dc334655d359aa2aa9aa62e010ad3133f64b0d85f5eaefcbefaf74f7fbefde2e79be743f1ea0b337c62f58e09c5c55b9bb7e1d6fbe9a63625518f09af08ed60ca8a58eb0e6077532c0bad30ba700989429bbc16927f2b007c520274add0b22d86053f78e692c80e5701fc3c05bf24f6854d186477917551d48c96a8789e24d9aa23a89a816d4bb76d5d361543358bb775ab60b7556af70778a04f0226140dd760db83d26dfcd57806c8da60f8c7290aac1308208a69b303af81f8bad8f3033f84a3d1e129eaf801841b31e718bb5117c3ba43f90a1277e41d09fe0e602afc1126be8a28e961e16b8bfa0ce6ac30e43c0606180d645b4e8778de11e743536ca0973eac523e149b62bf81da38c0c0e2f84c208f135146e838b174f0a006a65848b1d539826752a0659e7a09a25fabf1543a481d349e173c60e3592189ebd3fd7977f05b45bb8ede6a201a051086ef4eb31043b8f35e85e852bfddc6100e74620591d57de61ab62779968efa2f1aa86bb1f06802a4b67603c2712f0d073f2eab52713436a6bb7f03dcffcf7bf717ddcf9301b2008f474c3274cd14f57c06424a8dd291a774483a1832d8145543354c519464d5545b0d941455087352eae31a0f893ce18cfe0c046820f20a921bcc16eb21d8f6d9d131eec2fd431ae17eedeee27c99fbe1fc0d4a32544952a177e51ad4fa7ad6a06ebf9b4affd160581d736bb59a1d796b6a35ff18e8ffedf5a4ff94ea01e5093b84ba31c547b586458e8319ef2439d9319165f1213848ac5c6c9280fb8a2ef76b1b4b40bb2a83930277a4e736a1288dcf7c9208bacdcd58a88dc05cd16d01742537fe7424e9b6b6387275b4126bba7b004d276251c727d652c448d5dd87b9465a2e93ee9520ae967592b33def86cfe64d1bb329abe03705da6f2e6db6b7330eaf9c0fa5922b97093b093f807bcf26ec24ef2160f7d213b8c401619779654cd9ed00f26919f292b47b04e86f5234b4a39c55de9c529da9624b9145c96b615994555713b0276958b5b127ba9a669845d5da6a21302c971bcec45dd1721df63d2cdfc79f8e67c1ec0e866fb3929178ea7facef8060ba64488a5caaef3244bf5ee77955f8eec9b87059e0b5d4bd197cfa186aac7e2d1d3645e2995c8f5fd26f86e13a96ebc81324de05a4becb25defd94b5b1c41b0fc8fe0c11d88708fcfb3e02a9c8cedc7b9502339b0a648b622899b0e3fd301b94a93c1df26b6695979d3141e5e52e99aabc6265bca4f2ea8fb9ca9b277f9fccdfaf14dd14150d9e9beb577b7b59bf5a7b4755ff6951e721949d599b5ed80f2005e04b6cf4517e9daa76d977628e40b328bdb8584d60da954a8f13596e29aad2afef2f2d9cc1ef3f723958b5');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
