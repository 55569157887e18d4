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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 784746295955881888, 377, 161, 1798990495867, 740, '1798990495446111/base/16384/', '7726605338902116055/00000001/16384', 927585830624497803, 927585830509466295, 2, 20027, 0, 4226644576018323699, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -4362034599735213949, 21518, 3864, 1798990499785, 1098, '1798990495446111/base/16384/', '7726605338902116055/00000001/16384', 927585831400064936, 0, 0, 0, 120, 896537820693470845, 5, 14757);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -3156958427294637822, 78, 7, 1798990495713, '\x970093000100cf0cdf7265f633d2b7009196a177cf0bc93bb8f2b6d33c0101ce000f55d89291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -2875232264273687530, 97, 27, 1798990495733, '\x970193000100000090cf0cdf7265fd0f108b00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 5763998753405736865, 178, 94, 1798990495800, '\x970093000100d3d8191f7d41398c16ce148f51439196a177cf06fc85e3d73d80a70101ce000f56309291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -4161275900916699004, 219, 99, 1798990495805, '\x970093000100cf4ffdd653c68b17a1ce28cac46e9196a177cf06fc85e3d73d80a70303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 7780866195967532314, 336, 150, 1798990495856, '\x970093000100d3c6402d9d91777084ce28cac46e9196a177cf0a68efa4d17f259f0101ce000f5664929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 784746295955881888, 377, 161, 1798990495867, '\x970093000100cf6bfb3094977d5d1ace9e2c857e9196a177cf0a68efa4d17f259f0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -7674687026835638857, 71, 7, 1798990495928, '\x970093000100cf0cdf72662b4947a8009196a177cf20086a2f360bf8940101ce000f56ae9291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -4449254764932032056, 146, 16, 1798990495937, '\x970093000100d3957e08cfb329b5b7cecba453189196a177cf20086a2f360bf8940303ce000f56b8919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, 3068495168219763214, 218, 19, 1798990495940, '\x970093000100d3c241125d4d0319c8ce4cf0febf9196a177cf20086a2f360bf8940404ce000f56bc919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -1660125508485402464, 279, 23, 1798990495944, '\x970093000100cf2a957c1910bdd20ecef65a1d149196a177cf20086a2f360bf8940505ce000f56c0919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 7094301247512462052, 407, 27, 1798990495948, '\x970093000100d3e8f60ca55029b0a0cebc3a74ed9196a177cf20086a2f360bf8940606ce000f56c491950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -3135007716048948011, 488, 35, 1798990495956, '\x970093000100cf62740565bb9742e4ce02bdc2489196a177cf20086a2f360bf8940707ce000f56cc919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 7540050432574471428, 538, 39, 1798990495960, '\x970093000100d3d47e37179ccb34d5ce9f6666299196a177cf20086a2f360bf8940808ce000f56cf91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 8441988475158400291, 694, 44, 1798990495965, '\x970093000100cf68a3a3eb6621bd04ce9f6666299196a177cf20086a2f360bf8940909ce000f56d4919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439352e3936343138382c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -7250197769645672963, 969, 46, 1798990495967, '\x970093000100cf7527f7ca63c20d23ce987218839196a177cf20086a2f360bf8940a0ace000f56d791950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdf72662b4947aac0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439352e3936343138382c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdf72662b4947aa00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 3811903158199970898, 1131, 51, 1798990495972, '\x970093000100d39b621f8aacf0b5fdceece1d7699196a177cf20086a2f360bf8940b0bce000f56d8919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439352e393638303339352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 4223831466504781541, 1320, 55, 1798990495976, '\x970093000100cf34e699b9deb2ec52ceced3cf319196a177cf20086a2f360bf8940c0cce000f56e091950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 9134079990706194008, 1503, 60, 1798990495981, '\x970093000100cf3a9e105708227ee5ced40684bf9196a177cf20086a2f360bf8940d0dce000f56e591950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 2675360249714590863, 1699, 64, 1798990495985, '\x970093000100cf7ec2c55b6c0bc658cefecae12b9196a177cf20086a2f360bf8940e0ece000f56e891950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 3454770125724158991, 1842, 89, 1798990496010, '\x970093000100cf2520c9f8f270448fce095e748b9196a177cf068d6a35735aeed70101ce000f57019291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f663034333638303836356533656535392fc40e22636c69656e743a32323139302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 5443570438239873489, 2565, 96, 1798990496017, '\x970093000100cf2ff1cf200c6b8c0fce969844379196a177cf068d6a35735aeed70303ce000f570891950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439362e303136393031352c2273747265616b5f7374617274223a313739383939303439362e303136393031357d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 1071982490430733395, 3015, 199, 1798990496120, '\x970093000100cf4b8b7278e91ae9d1ce9eaf425f9196a177cf20086a2f360bf8940f0fce000f576f91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439362e303136393031352c2273747265616b5f7374617274223a313739383939303439362e303136393031352c2272756e73223a5b7b227363686564756c6564223a313739383939303439362e302c2274726967676572223a226d616e75616c2d3633313263393333227d5d2c226c6173745f74726967676572223a226d616e75616c2d3633313263393333227d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 2918253474002355755, 3169, 208, 1798990496129, '\x970093000100cf0ee072653b8ffc53ceeb319e1e9196a177cf068d6a35735aeed70404ce000f5778919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439362e313238343431362c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 2966432279873238728, 3792, 216, 1798990496137, '\x970093000100cf287fb812b275c62bce99d842db9196a177cf068d6a35735aeed70505ce000f578091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439362e303136393031352c2273747265616b5f7374617274223a313739383939303439362e303136393031352c2272756e73223a5b7b227363686564756c6564223a313739383939303439362e302c2274726967676572223a226d616e75616c2d3633313263393333222c2273746172746564223a313739383939303439362e313336333933352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353834353533383437363034382c22776f726b6572223a22636c69656e743a3232313930222c2273746172746564223a313739383939303439362e313336333933357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3633313263393333222c226f776e6572223a2266303433363830383635653365653539222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 7032664264160553974, 4558, 225, 1798990496146, '\x970093000100cf292ae2711418b6c8cedd9bfe559196a177cf068d6a35735aeed70606ce000f578991950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30335431353a33343a35365a2f6d616e75616c2d3633313263393333222c227363686564756c6564223a22323032372d30312d30335431353a33343a35365a222c2273746172746564223a22323032372d30312d30335431353a33343a35362e3133363339345a222c22656e646564223a22323032372d30312d30335431353a33343a35362e3134343737345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3232313930222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439362e303136393031352c2273747265616b5f7374617274223a313739383939303439362e303136393031352c226c6173745f74726967676572223a226d616e75616c2d3633313263393333222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939303439362e302c226f776e6572223a2266303433363830383635653365653539222c226c6173745f656e646564223a313739383939303439362e313434373734347d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 4703570151131851944, 4613, 227, 1798990496148, '\x970093000100cf61990ae339dfabf6ce0fc870dc9196a177cf068d6a35735aeed70707ce000f578c919327cf0cdf72662b4947aec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 3671484239625466862, 4668, 333, 1798990496254, '\x970093000100cf41467021c2582ca8ceb95237e19196a177cf068d6a35735aeed70808ce000f57f5919327cf0cdf72662b4947adc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 3241648777100359400, 4709, 339, 1798990496260, '\x970093000100cf32f3bb76ad5233eece893827879196a177cf068d6a35735aeed70909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 1099785853514803969, 5212, 359, 1798990496280, '\x970093000100cf2cfca66345a576e8ce893827879196a177cf20086a2f360bf8941010ce000f581091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439362e303136393031352c2273747265616b5f7374617274223a313739383939303439362e303136393031352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3633313263393333222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939303439362e302c226f776e6572223a2266303433363830383635653365653539222c226c6173745f656e646564223a313739383939303439362e313434373734347d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -680276177438895362, 5270, 364, 1798990496285, '\x970093000100cf0f43396827bfeb01ce3e9661999196a177cf20086a2f360bf8941111ce000f5814919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 7641891346341358651, 5328, 375, 1798990496296, '\x970093000100d3f68f2c6bbe9812fece3e9661999196a177cf20086a2f360bf8941212ce000f581b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 2378791855779481153, 5386, 379, 1798990496300, '\x970093000100cf6a0d73b0e6ceec3bce3e9661999196a177cf20086a2f360bf8941313ce000f5824919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 4677951207906578685, 5444, 387, 1798990496308, '\x970093000100cf21032a96e6540641ce3e9661999196a177cf20086a2f360bf8941414ce000f582b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -9047061261937638250, 5502, 389, 1798990496310, '\x970093000100cf40eb6bd6b7e190fdce3e9661999196a177cf20086a2f360bf8941515ce000f582e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 2613497637794699514, 5560, 403, 1798990496324, '\x970093000100d3827261b735028496ce3e9661999196a177cf20086a2f360bf8941616ce000f5837919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 5002114175745875283, 5618, 407, 1798990496328, '\x970093000100cf24450241321358face3e9661999196a177cf20086a2f360bf8941717ce000f5840919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -5994413280681263614, 5676, 419, 1798990496340, '\x970093000100cf456b14572b475d53ce3e9661999196a177cf20086a2f360bf8941818ce000f584c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -6782812515672223462, 5734, 427, 1798990496348, '\x970093000100d3accf90e1881bfe02ce3e9661999196a177cf20086a2f360bf8941919ce000f5850919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 4252219139612854622, 5792, 431, 1798990496352, '\x970093000100d3a1de9bf43148911ace3e9661999196a177cf20086a2f360bf8941a1ace000f5858919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 1385075637874477554, 5850, 439, 1798990496360, '\x970093000100cf3b02eac73bbdc95ece3e9661999196a177cf20086a2f360bf8941b1bce000f5859919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -2331237472489555245, 5908, 444, 1798990496365, '\x970093000100cf1338c6f4468e49f2ce3e9661999196a177cf20086a2f360bf8941c1cce000f5864919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 3838868652021512403, 5966, 447, 1798990496368, '\x970093000100d3dfa5c7dec52e3ad3ce3e9661999196a177cf20086a2f360bf8941d1dce000f5867919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -4793909611528772426, 6024, 455, 1798990496376, '\x970093000100cf354666b3271ff8d3ce3e9661999196a177cf20086a2f360bf8941e1ece000f5870919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, -4496866102661028473, 6082, 463, 1798990496384, '\x970093000100d3bd789c9b877f24b6ce3e9661999196a177cf20086a2f360bf8941f1fce000f5878919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, -3601687314498213436, 6140, 467, 1798990496388, '\x970093000100d3c197ec1ae464e587ce3e9661999196a177cf20086a2f360bf8942020ce000f587c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 8970098161617352213, 6198, 471, 1798990496392, '\x970093000100d3ce043c78534da9c4ce3e9661999196a177cf20086a2f360bf8942121ce000f5880919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -4336749944990431743, 6256, 475, 1798990496396, '\x970093000100cf7c7c30c09b963615ce3e9661999196a177cf20086a2f360bf8942222ce000f5884919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 4063060485921346770, 6314, 479, 1798990496400, '\x970093000100d3c3d0c4e6f1268601ce3e9661999196a177cf20086a2f360bf8942323ce000f5888919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -7721667177478998971, 6372, 483, 1798990496404, '\x970093000100cf3862e3fc244494d2ce3e9661999196a177cf20086a2f360bf8942424ce000f588c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -86601794104928283, 6430, 487, 1798990496408, '\x970093000100d394d7209cfc923445ce3e9661999196a177cf20086a2f360bf8942525ce000f5890919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 4563591193034484982, 6488, 489, 1798990496410, '\x970093000100d3fecc54208976d7e5ce3e9661999196a177cf20086a2f360bf8942626ce000f5892919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -7327329664870901050, 6546, 495, 1798990496416, '\x970093000100cf3f552202d8ebecf6ce3e9661999196a177cf20086a2f360bf8942727ce000f5898919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -3978304652558384810, 6604, 497, 1798990496418, '\x970093000100d39a50187ddd301ac6ce3e9661999196a177cf20086a2f360bf8942828ce000f5899919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 306529399907880843, 6662, 507, 1798990496428, '\x970093000100d3c8ca38ff17f94156ce3e9661999196a177cf20086a2f360bf8942929ce000f58a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -6721857166492535700, 6720, 511, 1798990496432, '\x970093000100cf044102dd7ab90f8bce3e9661999196a177cf20086a2f360bf8942a2ace000f58a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 1304908237185414958, 6778, 515, 1798990496436, '\x970093000100d3a2b72a85604c746cce3e9661999196a177cf20086a2f360bf8942b2bce000f58ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -6320996451643918754, 6836, 523, 1798990496444, '\x970093000100cf121bf720c5eaf72ece3e9661999196a177cf20086a2f360bf8942c2cce000f58b4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 5090430448820807057, 6894, 527, 1798990496448, '\x970093000100d3a8474f37a142765ece3e9661999196a177cf20086a2f360bf8942d2dce000f58b8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -8013214479515704430, 6952, 543, 1798990496464, '\x970093000100cf46a4d785dfcbe591ce3e9661999196a177cf20086a2f360bf8942e2ece000f58c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 8544535491683040612, 7010, 547, 1798990496468, '\x970093000100d390cb57e2ff732392ce3e9661999196a177cf20086a2f360bf8942f2fce000f58cc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 1891154828982072096, 7068, 560, 1798990496481, '\x970093000100cf769449c2407c3d64ce3e9661999196a177cf20086a2f360bf8943030ce000f58d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -836244135243113458, 7126, 567, 1798990496488, '\x970093000100cf1a3ebb4c14bdb320ce3e9661999196a177cf20086a2f360bf8943131ce000f58df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -368187750815709485, 7184, 569, 1798990496490, '\x970093000100d3f4651063bd549c0ece3e9661999196a177cf20086a2f360bf8943232ce000f58e1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 2288032518627681751, 7242, 583, 1798990496504, '\x970093000100d3fae3ef30fdfac6d3ce3e9661999196a177cf20086a2f360bf8943333ce000f58ef919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, -5255750999768973497, 7300, 585, 1798990496506, '\x970093000100cf1fc0b974035865d7ce3e9661999196a177cf20086a2f360bf8943434ce000f58f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -4800573255651807469, 7358, 591, 1798990496512, '\x970093000100d3b70fd24fd6ddbf47ce3e9661999196a177cf20086a2f360bf8943535ce000f58f7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -1777354126483588020, 7416, 599, 1798990496520, '\x970093000100d3bd60f00efaa22f13ce3e9661999196a177cf20086a2f360bf8943636ce000f58fd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 6590536336502648794, 7474, 611, 1798990496532, '\x970093000100d3e75591d6badefc4cce3e9661999196a177cf20086a2f360bf8943737ce000f5907919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -8538721528292622264, 7532, 619, 1798990496540, '\x970093000100cf5b7649e1408b6fdace3e9661999196a177cf20086a2f360bf8943838ce000f590c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 9137223784238067829, 7590, 623, 1798990496544, '\x970093000100d389805e0296234048ce3e9661999196a177cf20086a2f360bf8943939ce000f5914919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 7326308059001453260, 7648, 639, 1798990496560, '\x970093000100cf7ecdf09ee4c2b075ce3e9661999196a177cf20086a2f360bf8943a3ace000f591f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -2823914870400766378, 7706, 644, 1798990496565, '\x970093000100cf65ac465cfbdcfaccce3e9661999196a177cf20086a2f360bf8943b3bce000f592b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -665436382772523616, 7764, 663, 1798990496584, '\x970093000100d3d8cf706319d1ae56ce3e9661999196a177cf20086a2f360bf8943c3cce000f593f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 7164996777445718671, 7822, 667, 1798990496588, '\x970093000100d3f6c3e522b0390da0ce3e9661999196a177cf20086a2f360bf8943d3dce000f5943919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -6771853128077850430, 7880, 689, 1798990496610, '\x970093000100cf636f2e9b78787a8fce3e9661999196a177cf20086a2f360bf8943e3ece000f5953919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -5691884461568461979, 7938, 697, 1798990496618, '\x970093000100d3a2058b7575cd48c2ce3e9661999196a177cf20086a2f360bf8943f3fce000f595f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 6075318638113623131, 7996, 699, 1798990496620, '\x970093000100d3b1025d3d35a57365ce3e9661999196a177cf20086a2f360bf8944040ce000f5963919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 6530842890497474233, 8054, 707, 1798990496628, '\x970093000100cf544fde1cea128c5bce3e9661999196a177cf20086a2f360bf8944141ce000f5967919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 1539064419593029785, 8112, 711, 1798990496632, '\x970093000100cf5aa23701cbfcbeb9ce3e9661999196a177cf20086a2f360bf8944242ce000f596f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 3649060052024856564, 8186, 1719, 1798990497640, '\x970093000100cf155bdaef70490899ce3e9661999196a177cf20086a2f360bf8944343ce000f5d5a919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -4319397576813316959, 8262, 1732, 1798990497653, '\x970093000100cf32a410c8a5028ff4ce74fcc69f9196a177cf20086a2f360bf8944444ce000f5d6c919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 1432489917434768059, 8335, 1735, 1798990497656, '\x970093000100d3c40e6ac9fe5bf4a1ce767cef709196a177cf20086a2f360bf8944545ce000f5d70919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -7348061402815651028, 8397, 1743, 1798990497664, '\x970093000100cf13e139fd81072abbcecbe5f7a69196a177cf20086a2f360bf8944646ce000f5d78919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -1173183045699495321, 8528, 1746, 1798990497667, '\x970093000100d39a067115f96a232ccec3386f019196a177cf20086a2f360bf8944747ce000f5d7a91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -1596039105218689013, 8610, 1755, 1798990497676, '\x970093000100d3efb8043c58921a67ce7161cf8e9196a177cf20086a2f360bf8944848ce000f5d7c919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -4290307701474416474, 8660, 1759, 1798990497680, '\x970093000100d3e9d9bae3d5cec80bce3cbcfa839196a177cf20086a2f360bf8944949ce000f5d8891940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -7180301767728687272, 14293, 2221, 1798990498142, '\x970093000100cf3c746ed3e5b50f78ce4d0aa8a29196a177cf20086a2f360bf8946161ce000f5f54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 2878802292220308935, 8817, 1775, 1798990497696, '\x970093000100d3c475c3e0647ea8a6ce3cbcfa839196a177cf20086a2f360bf8944a4ace000f5d93919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439372e3639313735322c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 5480062839192842597, 9094, 1784, 1798990497705, '\x970093000100cf27f38f6ea65f2dc7cea3995da39196a177cf20086a2f360bf8944b4bce000f5da091950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdf72662b4947b0c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4667b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439372e3639313735322c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdf72662b4947b000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 7925582041663858881, 9257, 1788, 1798990497709, '\x970093000100cf4c0d181e1ce87165ce56032cc29196a177cf20086a2f360bf8944c4cce000f5da4919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439372e373038323235372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -2750461137231353526, 9447, 1803, 1798990497724, '\x970093000100cf6dfd52e01796e8c1ceb1c3d5b09196a177cf20086a2f360bf8944d4dce000f5daf91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 6929301572331983377, 9632, 1812, 1798990497733, '\x970093000100d3d9d4662b12cee94ace59e01c339196a177cf20086a2f360bf8944e4ece000f5dbc91950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -1608645279049114282, 9830, 1816, 1798990497737, '\x970093000100cf6029d31128675211ce3ce88d759196a177cf20086a2f360bf8944f4fce000f5dc091950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 3350118961208028525, 9974, 1824, 1798990497745, '\x970093000100d3e9acf1a444ab1d56ceac478cb09196a177cf3e3ee65e27d96ba30101ce000f5dc99291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f613365616638626566613330376436382fc40e22636c69656e743a32323139302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -5434598291715255564, 10703, 1836, 1798990497757, '\x970093000100cf2e7e03720e1aed6dce92d95a069196a177cf3e3ee65e27d96ba30303ce000f5dd591950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439372e373536383436322c2273747265616b5f7374617274223a313739383939303439372e373536383436327d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 1347836117899515596, 11156, 1960, 1798990497881, '\x970093000100d3b4946da5bd5e12f4cee293720d9196a177cf20086a2f360bf8945050ce000f5e5091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439372e373536383436322c2273747265616b5f7374617274223a313739383939303439372e373536383436322c2272756e73223a5b7b227363686564756c6564223a313739383939303439372e302c2274726967676572223a226d616e75616c2d6132346238326234227d5d2c226c6173745f74726967676572223a226d616e75616c2d6132346238326234227d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -2012674745969195011, 11311, 1964, 1798990497885, '\x970093000100cf12b479ceded796ccce2d1a5f009196a177cf3e3ee65e27d96ba30404ce000f5e55919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439372e383834363430372c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 3823583692119506011, 11937, 1969, 1798990497890, '\x970093000100d3e4118afb6e1b47fdce9fa4faa09196a177cf3e3ee65e27d96ba30505ce000f5e5991950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439372e373536383436322c2273747265616b5f7374617274223a313739383939303439372e373536383436322c2272756e73223a5b7b227363686564756c6564223a313739383939303439372e302c2274726967676572223a226d616e75616c2d6132346238326234222c2273746172746564223a313739383939303439372e383839343034332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353834353533383437363036392c22776f726b6572223a22636c69656e743a3232313930222c2273746172746564223a313739383939303439372e383839343034337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6132346238326234222c226f776e6572223a2261336561663862656661333037643638222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -7828005382570720104, 12708, 1972, 1798990497893, '\x970093000100cf3510191c19c27c5bce3c907a019196a177cf3e3ee65e27d96ba30606ce000f5e5c91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30335431353a33343a35375a2f6d616e75616c2d6132346238326234222c227363686564756c6564223a22323032372d30312d30335431353a33343a35375a222c2273746172746564223a22323032372d30312d30335431353a33343a35372e3838393430345a222c22656e646564223a22323032372d30312d30335431353a33343a35372e3839313337395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3232313930222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439372e373536383436322c2273747265616b5f7374617274223a313739383939303439372e373536383436322c226c6173745f74726967676572223a226d616e75616c2d6132346238326234222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939303439372e302c226f776e6572223a2261336561663862656661333037643638222c226c6173745f656e646564223a313739383939303439372e383931333738367d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -3732023554191468994, 12763, 1991, 1798990497912, '\x970093000100d3935d56944006c498ce05752d559196a177cf3e3ee65e27d96ba30707ce000f5e70919327cf0cdf72662b4947b4c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 5085358473031710717, 12818, 2087, 1798990498008, '\x970093000100d3cc353059bf06d63ece221147ef9196a177cf3e3ee65e27d96ba30808ce000f5ecc919327cf0cdf72662b4947b3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 5073630184086932373, 12859, 2088, 1798990498009, '\x970093000100cf4692d2967c93f7fdce0ed1d21f9196a177cf3e3ee65e27d96ba30909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 3864021175061775572, 13365, 2100, 1798990498021, '\x970093000100cf466927c56c338b95ce0ed1d21f9196a177cf20086a2f360bf8945151ce000f5edc91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439372e373536383436322c2273747265616b5f7374617274223a313739383939303439372e373536383436322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6132346238326234222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939303439372e302c226f776e6572223a2261336561663862656661333037643638222c226c6173745f656e646564223a313739383939303439372e383931333738367d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -2985314010482635850, 13423, 2111, 1798990498032, '\x970093000100cf359fc2c9482504d4ce4d0aa8a29196a177cf20086a2f360bf8945252ce000f5ede919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -6713824343341844979, 13481, 2127, 1798990498048, '\x970093000100d3d69208b96e2f8bb6ce4d0aa8a29196a177cf20086a2f360bf8945353ce000f5ef4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -6224123110044648126, 13539, 2128, 1798990498049, '\x970093000100d3a2d3b454c2bd360dce4d0aa8a29196a177cf20086a2f360bf8945454ce000f5ef9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -9129700322385300531, 13597, 2139, 1798990498060, '\x970093000100d3a99f79021b7d3d42ce4d0aa8a29196a177cf20086a2f360bf8945555ce000f5f00919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 4206544619036348490, 13655, 2143, 1798990498064, '\x970093000100d3814cc9ed927473cdce4d0aa8a29196a177cf20086a2f360bf8945656ce000f5f08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 7350842045398390983, 13713, 2147, 1798990498068, '\x970093000100cf3a60a60b357e104ace4d0aa8a29196a177cf20086a2f360bf8945757ce000f5f0b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 1578394931247390458, 13771, 2151, 1798990498072, '\x970093000100cf66036fe4d3fa18c7ce4d0aa8a29196a177cf20086a2f360bf8945858ce000f5f10919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 8812072787955657084, 13829, 2167, 1798990498088, '\x970093000100cf15e795d3c8471eface4d0aa8a29196a177cf20086a2f360bf8945959ce000f5f1c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 2947012742788766244, 13887, 2171, 1798990498092, '\x970093000100cf7a4ac58324fba97cce4d0aa8a29196a177cf20086a2f360bf8945a5ace000f5f24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 8067156397283896432, 13945, 2175, 1798990498096, '\x970093000100cf28e5e479c2795a24ce4d0aa8a29196a177cf20086a2f360bf8945b5bce000f5f28919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -6894021236820894525, 14003, 2183, 1798990498104, '\x970093000100cf6ff44c006fa06c70ce4d0aa8a29196a177cf20086a2f360bf8945c5cce000f5f30919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 3801107307525166461, 14061, 2191, 1798990498112, '\x970093000100d3a0538436114a9cc3ce4d0aa8a29196a177cf20086a2f360bf8945d5dce000f5f34919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 3598791763324276464, 14119, 2197, 1798990498118, '\x970093000100cf34c03ef5022dd57dce4d0aa8a29196a177cf20086a2f360bf8945e5ece000f5f3d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 6295075196753123838, 14177, 2199, 1798990498120, '\x970093000100cf31f17a0aa18b8ef0ce4d0aa8a29196a177cf20086a2f360bf8945f5fce000f5f3e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 4356228595945115512, 14235, 2215, 1798990498136, '\x970093000100cf575c9989e8d799fece4d0aa8a29196a177cf20086a2f360bf8946060ce000f5f4c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 6296432905871164988, 14351, 2228, 1798990498149, '\x970093000100d39c5a7195ca6c1758ce4d0aa8a29196a177cf20086a2f360bf8946262ce000f5f5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -3113705611009861149, 14409, 2229, 1798990498150, '\x970093000100cf57616c5e3288063cce4d0aa8a29196a177cf20086a2f360bf8946363ce000f5f5d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 8400146253004354663, 14467, 2239, 1798990498160, '\x970093000100d3d4c9e53e709dd9e3ce4d0aa8a29196a177cf20086a2f360bf8946464ce000f5f68919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -3498857648050074961, 14525, 2242, 1798990498163, '\x970093000100cf74935082dfa73467ce4d0aa8a29196a177cf20086a2f360bf8946565ce000f5f6b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 8458861994635442366, 14583, 2249, 1798990498170, '\x970093000100d3cf718f81c0510aafce4d0aa8a29196a177cf20086a2f360bf8946666ce000f5f72919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -1018898386597294845, 14641, 2267, 1798990498188, '\x970093000100cf7563ea2aca4c38bece4d0aa8a29196a177cf20086a2f360bf8946767ce000f5f80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 7672785766918068049, 14699, 2275, 1798990498196, '\x970093000100d3f1dc2550d4a64d03ce4d0aa8a29196a177cf20086a2f360bf8946868ce000f5f8c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 4419924036753306370, 14757, 2283, 1798990498204, '\x970093000100cf6a7b3600bad31751ce4d0aa8a29196a177cf20086a2f360bf8946969ce000f5f90919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -8621306114738389159, 14815, 2287, 1798990498208, '\x970093000100cf3d56b97e60e43302ce4d0aa8a29196a177cf20086a2f360bf8946a6ace000f5f95919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 8465539584219946481, 14873, 2295, 1798990498216, '\x970093000100d3885af7c42b1d7f59ce4d0aa8a29196a177cf20086a2f360bf8946b6bce000f5f9d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 9204979605056388534, 14931, 2304, 1798990498225, '\x970093000100cf757ba36645701df1ce4d0aa8a29196a177cf20086a2f360bf8946c6cce000f5fa8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 8958195464239888576, 14989, 2312, 1798990498233, '\x970093000100cf7fbea82e4419fdb6ce4d0aa8a29196a177cf20086a2f360bf8946d6dce000f5fb0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 7667031153551101584, 15047, 2319, 1798990498240, '\x970093000100cf7c51e74fea88b8c0ce4d0aa8a29196a177cf20086a2f360bf8946e6ece000f5fb4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -8642488406603049651, 15105, 2327, 1798990498248, '\x970093000100cf6a66c43665444e90ce4d0aa8a29196a177cf20086a2f360bf8946f6fce000f5fbb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 4724466817395250987, 15163, 2332, 1798990498253, '\x970093000100d3880fb69584fe554dce4d0aa8a29196a177cf20086a2f360bf8947070ce000f5fc4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 3223019782694982629, 15221, 2341, 1798990498262, '\x970093000100cf4190ad8a03f6d72bce4d0aa8a29196a177cf20086a2f360bf8947171ce000f5fc8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -3871742486249052902, 15279, 2349, 1798990498270, '\x970093000100cf2cba776a839753e5ce4d0aa8a29196a177cf20086a2f360bf8947272ce000f5fd4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 8092515088660016478, 15337, 2355, 1798990498276, '\x970093000100d3ca44ceb8dd56651ace4d0aa8a29196a177cf20086a2f360bf8947373ce000f5fd7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 4177881745957534726, 15395, 2376, 1798990498297, '\x970093000100cf704e6398df11ad5ece4d0aa8a29196a177cf20086a2f360bf8947474ce000f5fec919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -795920449261308745, 15453, 2383, 1798990498304, '\x970093000100cf39fad15005633c06ce4d0aa8a29196a177cf20086a2f360bf8947575ce000f5ff4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -4052363793590779534, 15511, 2391, 1798990498312, '\x970093000100d3f4f45291804f74b7ce4d0aa8a29196a177cf20086a2f360bf8947676ce000f5ffc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 825382590754170195, 15569, 2392, 1798990498313, '\x970093000100d3c7c31c999e5e0172ce4d0aa8a29196a177cf20086a2f360bf8947777ce000f6001919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -2339491358268833620, 15627, 2403, 1798990498324, '\x970093000100cf0b745917ddb1a553ce4d0aa8a29196a177cf20086a2f360bf8947878ce000f6008919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -5845335230996794579, 15685, 2404, 1798990498325, '\x970093000100d3df8875013b4a40acce4d0aa8a29196a177cf20086a2f360bf8947979ce000f600d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -961643047874962564, 15743, 2411, 1798990498332, '\x970093000100d3aee13293cb5c332dce4d0aa8a29196a177cf20086a2f360bf8947a7ace000f600e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -7194331913226373281, 15801, 2419, 1798990498340, '\x970093000100d3f2a78ebe32b05b7cce4d0aa8a29196a177cf20086a2f360bf8947b7bce000f6018919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -581750823417146971, 15859, 2427, 1798990498348, '\x970093000100d39c28993dfbe2b75fce4d0aa8a29196a177cf20086a2f360bf8947c7cce000f6024919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 1033275770280694177, 15917, 2443, 1798990498364, '\x970093000100d3f7ed34b5566e11a5ce4d0aa8a29196a177cf20086a2f360bf8947d7dce000f6030919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 5998558129649103596, 15975, 2450, 1798990498371, '\x970093000100cf0e56eed6aa9951a1ce4d0aa8a29196a177cf20086a2f360bf8947e7ece000f603a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 2229536520230195294, 16033, 2459, 1798990498380, '\x970093000100cf533f28d6524432ecce4d0aa8a29196a177cf20086a2f360bf8947f7fce000f6040919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -3999935556283252815, 16093, 2463, 1798990498384, '\x970093000100cf1ef0e7a70e14d05ece4d0aa8a29196a177cf20086a2f360bf894cc80cc80ce000f6048919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -4279580571972366714, 16153, 2471, 1798990498392, '\x970093000100d3c87d5fcddb483fb1ce4d0aa8a29196a177cf20086a2f360bf894cc81cc81ce000f604c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 2045966902872528751, 16213, 2479, 1798990498400, '\x970093000100d3c49be024dbec8e86ce4d0aa8a29196a177cf20086a2f360bf894cc82cc82ce000f6058919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -1149507255373139575, 16273, 2487, 1798990498408, '\x970093000100cf1c64bc0ee3ec576fce4d0aa8a29196a177cf20086a2f360bf894cc83cc83ce000f6059919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -7804775969296905944, 16348, 3493, 1798990499414, '\x970093000100d3f00c213dd8bff189ce4d0aa8a29196a177cf20086a2f360bf894cc84cc84ce000f644d919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 1976510723728267394, 16425, 3500, 1798990499421, '\x970093000100d393afdd9b7e8d8928ce584fff839196a177cf20086a2f360bf894cc85cc85ce000f6454919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 7138753838766294430, 16499, 3515, 1798990499436, '\x970093000100cf1b6dfa07fe92d882ce2d31feb49196a177cf20086a2f360bf894cc86cc86ce000f6460919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -8727257308589156728, 16562, 3523, 1798990499444, '\x970093000100cf6311f2cb2a9f059ece921fed4c9196a177cf20086a2f360bf894cc87cc87ce000f646b919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 1787981098538740762, 16692, 3532, 1798990499453, '\x970093000100d386e28db7821c9688ce2edbb4709196a177cf20086a2f360bf894cc88cc88ce000f647491950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 7423817488315809568, 16775, 3539, 1798990499460, '\x970093000100cf18d02f560383ac1ace0d2cfed69196a177cf20086a2f360bf894cc89cc89ce000f6475919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 8024891677285281641, 16827, 3547, 1798990499468, '\x970093000100cf6706b2ac2c657f20ce368046f59196a177cf20086a2f360bf894cc8acc8ace000f648091940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 8795889937221039973, 16986, 3552, 1798990499473, '\x970093000100cf6f5e24767993ef69ce368046f59196a177cf20086a2f360bf894cc8bcc8bce000f6488919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439392e343732313639362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -5666199149683168437, 17264, 3553, 1798990499474, '\x970093000100cf7a11474b977e3765ce2297d21d9196a177cf20086a2f360bf894cc8ccc8cce000f648991950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdf72662b4947b6c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4677b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439392e343732313639362c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdf72662b4947b600c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 6622183029986837820, 17427, 3563, 1798990499484, '\x970093000100d3b15d9de4e883ab4bce72b13aa79196a177cf20086a2f360bf894cc8dcc8dce000f6490919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439392e3438303139392c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -2664518829918436958, 17618, 3568, 1798990499489, '\x970093000100cf5be6b86143fc453cce7f7d0bc79196a177cf20086a2f360bf894cc8ecc8ece000f649891950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 4874577056916805655, 17803, 3571, 1798990499492, '\x970093000100d3db05ba3dcd5f41a2cec52415d99196a177cf20086a2f360bf894cc8fcc8fce000f649c91950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 3522104755064572776, 18001, 3580, 1798990499501, '\x970093000100cf43a5fa01b3cb9817ce93768cc19196a177cf20086a2f360bf894cc90cc90ce000f64a491950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 795194027501199394, 18144, 3587, 1798990499508, '\x970093000100cf30e1079d23568b68ceb461e4ab9196a177cf3b8836904f8682cd0101ce000f64ab9291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f623361316432626532656138616533652fc40e22636c69656e743a32323139302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -4836076780695524308, 18867, 3596, 1798990499517, '\x970093000100cf0b0918c140b8a022ced4cad2829196a177cf3b8836904f8682cd0303ce000f64b491950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439392e353136383731372c2273747265616b5f7374617274223a313739383939303439392e353136383731377d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 6180486177382021674, 19319, 3712, 1798990499633, '\x970093000100d3bce2cdca6420ec2cce530cafe89196a177cf20086a2f360bf894cc91cc91ce000f652891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439392e353136383731372c2273747265616b5f7374617274223a313739383939303439392e353136383731372c2272756e73223a5b7b227363686564756c6564223a313739383939303439392e302c2274726967676572223a226d616e75616c2d6561353037333038227d5d2c226c6173745f74726967676572223a226d616e75616c2d6561353037333038227d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 1045615680097159636, 19473, 3715, 1798990499636, '\x970093000100cf55c57f6ec6113a2ace3311e0bd9196a177cf3b8836904f8682cd0404ce000f652a919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32323139302c2273696e6365223a313739383939303439392e363334363934382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -244357917033561786, 20096, 3721, 1798990499642, '\x970093000100cf0e82c5ebcfc509d4ceb0878fd09196a177cf3b8836904f8682cd0505ce000f653191950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439392e353136383731372c2273747265616b5f7374617274223a313739383939303439392e353136383731372c2272756e73223a5b7b227363686564756c6564223a313739383939303439392e302c2274726967676572223a226d616e75616c2d6561353037333038222c2273746172746564223a313739383939303439392e363431353830362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353834353533383437363039302c22776f726b6572223a22636c69656e743a3232313930222c2273746172746564223a313739383939303439392e363431353830367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6561353037333038222c226f776e6572223a2262336131643262653265613861653365222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 8275380096480696693, 20862, 3737, 1798990499658, '\x970093000100d3fc9bddc4e5290146ce5519473a9196a177cf3b8836904f8682cd0606ce000f654191950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30335431353a33343a35395a2f6d616e75616c2d6561353037333038222c227363686564756c6564223a22323032372d30312d30335431353a33343a35395a222c2273746172746564223a22323032372d30312d30335431353a33343a35392e3634313538315a222c22656e646564223a22323032372d30312d30335431353a33343a35392e3635363133345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3232313930222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439392e353136383731372c2273747265616b5f7374617274223a313739383939303439392e353136383731372c226c6173745f74726967676572223a226d616e75616c2d6561353037333038222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939303439392e302c226f776e6572223a2262336131643262653265613861653365222c226c6173745f656e646564223a313739383939303439392e363536313333377d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 6894638828811062063, 20917, 3740, 1798990499661, '\x970093000100cf72d80e5a5811d975ce2828d4fb9196a177cf3b8836904f8682cd0707ce000f6544919327cf0cdf72662b4947bac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 1120016454849636849, 20972, 3845, 1798990499766, '\x970093000100cf5faead7c45e60b2fce1084aa459196a177cf3b8836904f8682cd0808ce000f65ac919327cf0cdf72662b4947b9c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, -2429542495027047027, 21013, 3849, 1798990499770, '\x970093000100cf0f8b190815e7a9f1ce2e4079cf9196a177cf3b8836904f8682cd0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -4362034599735213949, 21518, 3864, 1798990499785, '\x970093000100d3de4887f91932558dce2e4079cf9196a177cf20086a2f360bf894cc92cc92ce000f65c091950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383939303439392e353136383731372c2273747265616b5f7374617274223a313739383939303439392e353136383731372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6561353037333038222c227265636f72646564223a312c226c6173745f73756363657373223a313739383939303439392e302c226f776e6572223a2262336131643262653265613861653365222c226c6173745f656e646564223a313739383939303439392e363536313333377d0000c2c200c2c2c20090cf0cdf72662b4947a80001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 4226644576018323699, 0, '\x78019b7c9ee77e51ea37e34bdbe18c3b0cc20c407084012e02674c06499c63021267853bce313830301c629cd08050380100b9cf22d2');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 4226644576018323699, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1542689409626840518, 0, '\x78019b7c796fc207be5f8bf485cff3dc2f4ad3f6745f718741d846f42c93ff39bb6989338f30c0c4d7c1182b26db3030309c63021267857bcf313830301c629cd00057b86202000b642175');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1542689409626840518, 1, '\x7801014100beff97909090909292cf068d6a35735aeed794cd01530a80a092cf20086a2f360bf89494cd024f3581359d02c215cf0cdf72662b4947a800009090c2000000c2a09090cf471bc9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1542689409626840518, 2, '\x7801cd54cb6edb4614b50c386d62c32802749345200c5ab448647186a428514017011cb4451f098aac5c14c2881cd263511c661e761c81ff500820b2c90fa4ed67b0eb7e423ea1ebaeda3ba22939aeb2e8aed442983bf771e6de73eeabd7cb7a3fe15269677aa999aaeadd9dbff7f63a3bcbfaa0314722134656f55e2a19cb3bbbbb707515c1e685beacea9dc6ffb0f1672f0a2e799e4244463593b76e75fe38782b93875f7ff966597ff6dc0809662795c214cab91072c6a472f0bb1fadea8f1628a77386c66895179577eeac13fdb6acefb789cec454392b974f5d0c074769c85ffdde99bd9ba00b77a8876296f09c6b2e72345ea019cf63a8a0a253169b8cc17d24ed0dc25daf4be0f7004cfa25181e1b290ae63ca5922bb051adedeb151a8f7a684aa3994892099c481ff7d019875b698fb88fcb1e4a59cee0d1ab9a044a18a98404df61380a43ec87411f9320c464d0434a4b4667137883d4db3db89a14d42806b8b534ac8732aaf4444b9ea60c92a239cd0dcd8e028fb851e8798055b248c8d80640f195b73251c494857b0d420f890bc0092912ec7bc1088f8201f3181b84906315c6f226cb2688f8fe70e8fbe5e1c77b400bf7bd33398719c3f395e30d310e462ef6938490e920aaeabf16a8902295740e956f5e43e553b121c1ff678673b1e20b50c7148590ba1f897901239ef28cebcb7ed37240af403b119b00bfa29932f044cf0bbd704408c1e5e1a195d9c3b6699900973593ede9a62a86559d2ca0210aa881a28cb35c438982c3645d9784c03cc5f30824b31eeba01f063e1901470b26e7dcf21538704e33638545bffa0147c7e2fc5bf7a488f2eff193b3f4e2bbe3475fa0f2830f775bd1feb2acf176888acd69712a24bb8933aceae3ff8e7384bd1014b006ea96b76faf15ffebb2bed7a2900688745df1b8aaff5c20db866657589a382e768747981c61ef19198c3d7f3c084e9c7f8ba395be0dde16626768c568e5b3cda14fbcc00bfd13f0bb92c776af9550acd76673c0249af507999b6936630427613410cace2816b95d4b57fa6e555fdebd6bb9f379db12bbf3cca62931d5744a1573787e140b33d555fd6c81f4656133b636c87a7dc176db20b047c200b52c554416334b3717e33e0c87c7c0a01f11cdbbd0ed9fca83038be293f7a080474cc50ba7f9abea6fd6081acbcdfa6bab5da79948a1e8a63e69eac78cc21c48b9bfdfd9f979f5fd03443b25c9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1542689409626840518, 3, '\x78019b3e61cab4f33cf78bd2b43ddd579e63558b610011ca87171c820baf820beb200baf860b1b230baf810b9b038527800000666d2ab7');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 1542689409626840518, 4, '\x7801ed56cb6e1331146d9a42a18ff401488805aa2c10a84d339ecc2333d90242ec90d881503599b993b849c6c1f6d09628ff50a98af80724f80616c39a153b2416fc0877f26c22dab40b3615c922b27d7caf7dcf39d7f9787cfc73eeee49b212322195e6f3068f45e6ebd4c47c37c90a083299ccdc49b2d48756790459049e1a2e749305c97994cda6b8e53e0e9a2d75740d818371e548814cc7b9c1fa618b091655afe3d4cebb980b4f81d6e07e5d6a3dc0c3224d471a9dfc94162f89bfd14d9eb4498d4b45cac46f308814c993160b48b958d45d9a2792453e90b25e721dd7a5a66b155cdbd41d0751209a4c495ceb2c2e66beaffc12e1ce8be79f4e12faf7034b687aad1a17307d6af7269efad1705355f0b825b5032eea20e434d65b42ec8321562a4fc5e392f05855f8a1d6ff5946e0e3338081a7bc8a274163d16ec0e38a5a41f0ab21789f57c63171303a8b51a2d4768ad40c435daf58be1652d3b01dead8161800963b7dda6015e316cf8cfb1e2fc87824b5e9c039dc76ffcc6de9ade10290b56ef2a34d22af89fc919e6cb6f036c86f00218b98c2d4a4dc26751621dd44fa3508e206e0ba2fd21542b78c2d1dbfdb38a53ee0c4b358f016682f3dc124ce794aa53a4605a01a2a9e5fe761b897eaa180bad967b82ad2212dd04e9e54210254712fa78e296221b938a52bbb4075dba5ba85925302bcfa1e5e53a02c47ca1b213ab95c6aa5ed6181267d911236e90a9daecfaee746f75bc6be8ad5ca13114748c39bf68862a4fb7455915dc1aa55403a48d38b62afb16b1b7ad1770d8374dee649c3936aef1c486e6d1ee9b837a4234d37ea523d363667977f13cbfffb7ff9a7cb9f9a015d00938ce9866db8063a65ec40b4d460905a5af13aa0835d6a39a665198e59b2a98926ed3755a4b9dfeafb3d1e9d7c4e92ce05149027fc00dd8d71a71b22c66672af060dbc80123174721bd9cb59f75637797ab917ca2ee845c734757be2895a5f1f3d515ffe4dafbfdd4d7293855d5d1de5fc3cb3a1df4107bcbe9a0e98d140b04381cf45d053f9a0ddc8d8f741a68fc9f08f07b6ff7375d64b02513fca78936e9aa5926976729b0b73c7f8f9030a17200c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 896537820693470845, 0, '\x78019b7cde366c675dc21363a6f33cf78bd2b43ddd57dc6110aed03acbf1fa9c2fd78a45471860e25b608c15932b181818ce310189b3c27de7181c18180e314e68802b5c310100076221c4');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 896537820693470845, 1, '\x78019b3e0108264f3acfd69b655a1cf5eefa94b38cc15c0d0b269db7b37b16a77e337bf194b31c1a6001058e2c7d33ee1f538002af331b33e7321dd23acf73bf284ddbd37d0503c38409871818180e2d9830010049b924d3');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 896537820693470845, 2, '\x7801cd57dd6ee344146e2b7561b7a5c04afca885363bcbaab09b2633b6e39f4a5c20150162d94568b9a00855137b9cba713c666cb75b22bf038a64f10cfc48fc3c83b9e605907804b8851b3813c74e9a264b2bed45d38bca67e69cf3cd37df9c33f3cdef0baf0ef215d71351dc6c9fc62ccaf2a5857f9797171706f96a61b6b9cf1391e5cb1dc158b0b8b40443230fd60be3d32c5f28e6af15f3d9e3d0135ed0010f9fc64c5cbbb6f8dbea1fc2bdf7c17bdf0ef2ed2f132ec0dcec089e8451f3848b2e1351139ffdd12c7fa18f02da6368170de3a2f4c68d2ad00f170d44dc2c7fb10a14319b070e4ab7b6aa48bf0cf2cd12d2116f47cd61b23b0a868f661403d2ecd7c56e1561385a833154470e73bdc08b3d1ea0dd3eea7a10791745f62173129fc1b82de408c235b546e0ef2e98e2afc0f06e2278c89a1f53e14560a3712c798cd0ae59476d6a77b9eb1ec01769e03a3af26054c84fdcc0691d7558c080be614e022912117101730dcbb42cac597a0313ddc2a45547512c18ed1ec01a443c7b86171d84348918e08e45c2eac8a7517c100bafd3611014f56890507f475789625baa0a580510281ce900c987b3a3c4b65924e14e40a8237e023821848b355537b1a9b798ca58cb82184337161451c64e44d30c43d3d2b597964160cadc3d3906b5c0f2a3a66a60ac9b0ad65c979076cbcef2bffb2814bc23680f324f0f43e6433e96d3d5d9c31e1fea05a49384211771c3e6bd10b6b8edf95e7cda282807f4119c429b1d80beec6e94c01255d5522d931082d3b5357960b7ce9056887d4ac97ea5e462f8ead0704eca46c368e9a6a62b73a53c31e38252a68ad63695b67641291bf2089652a62aa3aed9662e55b1e1e8e63c291b0dd322aa61eae9edbb52caeafc5da9b4dc625453317115a662b5e5e859fecfa496a787c75abe6abbf834c47cfbb614f3bd92369f83deabb22cbfa69b8591e56e1f4e7704750ed9bec78218180a3d28538a422cd8c3c80b6ce824558d6a352c5d232614dc90899e278b2f14b463ea27b2dfd0f73fc1f61e3fbeafec8776f0003f3cea9c7cb4f7cedb287de6d9a5b2977d37c8f16c8811ebd1f0900b368dd3caf2bdcbe334b16a4139af802ae9f5eb55fbfa7e90d7cfa2a88efd0ca60814c94b326534748b182d38841580594ca90ffccf142bd9dfe31a307582d2d75eaf98fa6990933918e75145d8a5a98262804d4569191348957473b3a2eae741be5ec210093490c94e8fb3fccf3e928a296e1bb22e3615ac183b98ec60f51169edaada6e4bdf6f9e6f8a65cb97ceb35c408bc3262cdbe6ac090da2eaaaa5edc3bc515b9c3d6bd820e5acf18d01b6a2b84041e442f885e261124f62682452ce0e0fe47564d4d7cb6e9fdebc298fd9c6194a2af1c8e503277f8d3819979919a418152913e5f5c9a41872194f22058aa86969f87f4819955aebe991b2bd2d4979b324455e0093b1521c1ad3368d58d30b761c9eb4e32c7fd447f16928692e6db0b2c97b6bad7402bbcd13284db2d470df61b25c291837e0707b0e54a0cf110d6a20c12fd2d55589e28d39286067dbfc71b3f897e51f56080acb74feca2aef963eef40d2717e52e47718057192746545267e6b2a71a58a722913ebffb4ca7e7efd23d5945e9720e0d62d89e3ce3c1c530cdcaf30546b1dedc0084165be0005b59a4cbd5a784ebc89d6d7a5fdb991fdeca3e8e557e4a3a8f4295f4585c7f3238fe967d1c64655997efc7af8fb0fe002515b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 896537820693470845, 3, '\x78019b3e61c6b4f33cf78bd2b43ddd579e63558b610011ca87171c820baf820beb200baf860b1b230baf810b9b230baf870927dd4616de00177e8f2cbc112efc075978134c38991b283c010400f643532f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 896537820693470845, 4, '\x7801ed574f6fdc4414cf368140936cd20021b4a10db3d9a64db7ebf17f3b5740a83724388150e4b5c71b77379e656cd39668bf43a468c577400221c107e060ce9ce084c4013e086fecb5b376b2ff0e9550d4cd219a99dfbc37f3deefbdf9f9bbb3b3bf16f079bcea7a2c08059b7669c42abf96266e0ce245469c4aa5b2701edf4ca16dea9345008e0c9706f15240a9bfb8c8712b298e9cf4c217af0170386ebd0849c0c7d5e1faf39ec73cbffd3a4c3dfa3aa2cc0a89d0a576271012405dc27c24e0e24f5f9e13ffc620fef0141dd3204487c8ee7ac40f5103f53c071d4a9268e2060a3cdf26e850d44dc334b162aa4d535344c3001461275e18c05a7f79b9f2fbeadfcc7df4e493efcf637cf581037262f58e2923e5539b6fc2a9f7b34d6d46a35e203ca3ac435850c65a3701bb976183d00aa38b90d0286cd1e742fa6f05800fc6001d2bb45a564004cf7fecd0a815ae02f8b30cfc94b62e6cc2203f8bac63ac1912565c57145baa2db8589135031b9a4a644254b37c5a670dec4a63ed7e0317f4a81f0865c355d87677ec367e6b3203647d10ff718a7ceb04f28712daecc26d20bf0e713ddf0bc1353a3c451dcf8774a3c03e264ed425b06e33be82f0aebc2bc2df014c85dfc2c4c711a33d227c6a312f80392b0c398f8101c086966577a8eb1e713e3481374f3d58657c889bb8df406de2136071e2530417110b281be195d6c4a266625105ca858c589d23b826035ae6cccb11fd6a9597d24116a0625df08415ab42c41bd3e3796bf05b45bb8ed16a2016f990862f4ff31443ba47a30ad9655ebb4d201de8c4f223abfb589345c9366519f5bf6aa0ae1584471320d5f51b908edb593ab8bbbc4b25d9d89c1efe4d08ff3fafc25f0e3f2f06a80252cc98286bb22943a55c542094d470c04b3aa41d02156c62d550545536145dc30a1469da5421cd69ab4f7b3c54f20427fd1918d040f4195437d82d3744b0ed0547c7a40b17085944fad55b8bf395ee5b83f8a3f95e28ad294a86a2885ae189dad8c89fa81f5f4eaf7f7b10578b815d5bcb7dfe30b5a1bf0315f0c5f5ac80290d043a14b1297312960fdb4d10d93609f86392090f68ff13799638217e6ae56293a828baae28fdeae612106f2d004fbe3394745bd0978a33efa69a6e6b2bd16a43301775db005d1919bf375475dbdb1cb93a5c4964dd6d80661389aee313eb196228eceec05c23eb98e9039622ae5676a2bd33ef86f7e796767a5333455d950a75b3b39373f8a7f3581c73e471da4e2477e1dcb3693bd1bd07d87ae681ab1cd07679540ae26e17900fc7212fa9bb0f00fd7986861769c42a7f9f32a9a9124b91b1e84a44c6b2ea68822513cb355ac4b564ac3b9a51d2159284c0b03cde70aeefca966bb0efdef87dfcea6416ccde20fe336f1969a4fec7124f6feaaa66281a106c8cc4cb11fd5a8dd755e9d327e7c2658d27a9f519627a1f7aac7e2d033645e5e9bc795e927096a4b40ca9a54c50791790da1e57797732d6262aaf9890fd1932b00f19f8f75506329d9d87f72a0da6370dc354e01333d776fc3dcc07e3849e66ce23f472271384dec82933a1576e8d97845eed3e177af314f083b9951e3fbba229582fbc58f57afe62fdf292fafec34b520fa1dce9cfd37bfb0154017c8f0d3fcdaf53e31ef7b53842a159c45ed2af2670ed4ab1077430455937b47e6d7f69e10c7eff01c86d4e8c');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
