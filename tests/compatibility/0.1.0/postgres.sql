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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -6399830599612888866, 377, 128, 1799028802075, 740, '1799028801749359/base/16384/', '7726769864376011707/00000001/16384', 927746498643233500, 927746498518377992, 2, 20027, 0, 1668583675191856268, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -1252296575278743942, 21499, 3179, 1799028805311, 1098, '1799028801749359/base/16384/', '7726769864376011707/00000001/16384', 927746499297222484, 0, 0, 0, 120, 2629990147954295764, 5, 14746);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 5420245574637295444, 78, 9, 1799028801956, '\x970093000100cf0ce0048665cce608009196a177cf2325d86a7127cf960101ce003220a69291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 5921885801353218915, 97, 27, 1799028801974, '\x970193000100000090cf0ce004866d3e0adc00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 4813455587686065276, 178, 94, 1799028802041, '\x970093000100cf522ec3c2c6168b63ce148f51439196a177cf2fa6a4e4bed0b1b90101ce003220fd9291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 8280603402813220581, 219, 97, 1799028802044, '\x970093000100cf42ccd45aae25a47cce28cac46e9196a177cf2fa6a4e4bed0b1b90303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 6767035165484193698, 336, 122, 1799028802069, '\x970093000100cf72ea9cec1e92a6e5ce28cac46e9196a177cf37f84de262a3c3460101ce00322119929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -6399830599612888866, 377, 128, 1799028802075, '\x970093000100cf5de956a1354317a2ce9e2c857e9196a177cf37f84de262a3c3460303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 3632023690125646411, 71, 10, 1799028802142, '\x970093000100cf0ce0048694391f54009196a177cf30bd23a38fc2f8f00101ce003221629291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -7863817880207657277, 146, 16, 1799028802148, '\x970093000100cf32678a4d89be1a4bcecba453189196a177cf30bd23a38fc2f8f00303ce00322169919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -1957940022641550825, 218, 18, 1799028802150, '\x970093000100d392de1b4d5fdb76c3ce4cf0febf9196a177cf30bd23a38fc2f8f00404ce0032216c919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 3622021416328263921, 279, 21, 1799028802153, '\x970093000100d3e4d3ffec4aee1a17cef65a1d149196a177cf30bd23a38fc2f8f00505ce0032216e919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -2283225918500032801, 407, 24, 1799028802156, '\x970093000100cf32440149b11a78f1cebc3a74ed9196a177cf30bd23a38fc2f8f00606ce0032217191950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 2585014344940824506, 488, 26, 1799028802158, '\x970093000100d3e0505a1fc9d72edfce02bdc2489196a177cf30bd23a38fc2f8f00707ce00322174919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -221715826514232715, 538, 29, 1799028802161, '\x970093000100cf23dfd0d9c97ca7bace20163ed59196a177cf30bd23a38fc2f8f00808ce0032217691940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 4199984094383165835, 694, 32, 1799028802164, '\x970093000100d3fcec4ea167897a75ce20163ed59196a177cf30bd23a38fc2f8f00909ce00322179919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830322e313633303035362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -4455848538783557043, 969, 36, 1799028802168, '\x970093000100cf3a49574807ffd18bced07395c19196a177cf30bd23a38fc2f8f00a0ace0032217d91950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0ce0048694391f56c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830322e313633303035362c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0ce0048694391f5600c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -8901160575624051049, 1129, 40, 1799028802172, '\x970093000100d3c229a55cb0dcda4dceb6c14c969196a177cf30bd23a38fc2f8f00b0bce00322181919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4427b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830322e3137303733312c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 6097404828635748197, 1318, 44, 1799028802176, '\x970093000100d38478b99de9378697ce1e7447a59196a177cf30bd23a38fc2f8f00c0cce0032218591950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -3251490069656238702, 1501, 49, 1799028802181, '\x970093000100cf549e5562de95d765ce0f37a8c59196a177cf30bd23a38fc2f8f00d0dce0032218a91950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 1035088061564303061, 1697, 53, 1799028802185, '\x970093000100d3d2e063023f6e0592ced338585f9196a177cf30bd23a38fc2f8f00e0ece0032218e91950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -2539974432664846931, 1839, 83, 1799028802215, '\x970093000100cf0e5d5f1b9cc9b6d5ce2edc1cb19196a177cf0b14913edfca03dc0101ce003221ac9291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f393265626537386234613732316436382fc40d22636c69656e743a373036302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 4190715832519836729, 2562, 89, 1799028802221, '\x970093000100d3dcc032b5fa6ffdadcedfb7a87f9196a177cf0b14913edfca03dc0303ce003221b291950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830322e323139383532372c2273747265616b5f7374617274223a313739393032383830322e323139383532377d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 8903407309840651322, 3012, 196, 1799028802328, '\x970093000100cf3a2869d8a7f34439ce6fa937be9196a177cf30bd23a38fc2f8f00f0fce0032221c91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830322e323139383532372c2273747265616b5f7374617274223a313739393032383830322e323139383532372c2272756e73223a5b7b227363686564756c6564223a313739393032383830322e302c2274726967676572223a226d616e75616c2d6239333832393132227d5d2c226c6173745f74726967676572223a226d616e75616c2d6239333832393132227d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 1325326453218477632, 3165, 200, 1799028802332, '\x970093000100cf7b8f41c6a9ab143ace921e88da9196a177cf0b14913edfca03dc0404ce00322221919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830322e333331313331352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 5937696680873554186, 3787, 208, 1799028802340, '\x970093000100cf1264816327840640ce20387eb29196a177cf0b14913edfca03dc0505ce0032222891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e27b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830322e323139383532372c2273747265616b5f7374617274223a313739393032383830322e323139383532372c2272756e73223a5b7b227363686564756c6564223a313739393032383830322e302c2274726967676572223a226d616e75616c2d6239333832393132222c2273746172746564223a313739393032383830322e333338363932342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363030323434303731363330342c22776f726b6572223a22636c69656e743a37303630222c2273746172746564223a313739393032383830322e333338363932347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6239333832393132222c226f776e6572223a2239326562653738623461373231643638222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 8271600748327927082, 4552, 215, 1799028802347, '\x970093000100cf5266efac077bf10ace4581fa859196a177cf0b14913edfca03dc0606ce0032223091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ee7b226964223a226669727374206a6f622f323032372d30312d30345430323a31333a32325a2f6d616e75616c2d6239333832393132222c227363686564756c6564223a22323032372d30312d30345430323a31333a32325a222c2273746172746564223a22323032372d30312d30345430323a31333a32322e3333383639325a222c22656e646564223a22323032372d30312d30345430323a31333a32322e3334343031395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a37303630222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830322e323139383532372c2273747265616b5f7374617274223a313739393032383830322e323139383532372c226c6173745f74726967676572223a226d616e75616c2d6239333832393132222c227265636f72646564223a312c226c6173745f73756363657373223a313739393032383830322e302c226f776e6572223a2239326562653738623461373231643638222c226c6173745f656e646564223a313739393032383830322e333434303138377d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 109672821477822590, 4607, 219, 1799028802351, '\x970093000100cf72caa10e47f0fd2ace4e1e87879196a177cf0b14913edfca03dc0707ce00322233919327cf0ce0048694391f5ac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -7076831464535827573, 4662, 312, 1799028802444, '\x970093000100cf0185a2d99db3507ece491b09cc9196a177cf0b14913edfca03dc0808ce00322291919327cf0ce0048694391f59c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -8400012697711673989, 4703, 315, 1799028802447, '\x970093000100d39dca0b471508db8bce639d6af29196a177cf0b14913edfca03dc0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 2033018511605416436, 5206, 319, 1799028802451, '\x970093000100d38b6d28f4e41ffd7bce639d6af29196a177cf30bd23a38fc2f8f01010ce0032229891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830322e323139383532372c2273747265616b5f7374617274223a313739393032383830322e323139383532372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6239333832393132222c227265636f72646564223a312c226c6173745f73756363657373223a313739393032383830322e302c226f776e6572223a2239326562653738623461373231643638222c226c6173745f656e646564223a313739393032383830322e333434303138377d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, -756563638737853840, 5264, 322, 1799028802454, '\x970093000100cf1c36bb909e08c1f4ce0393c0c99196a177cf30bd23a38fc2f8f01111ce0032229b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -760899808131662051, 5322, 325, 1799028802457, '\x970093000100d3f5802561070da270ce0393c0c99196a177cf30bd23a38fc2f8f01212ce0032229e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 8485191385810404270, 5380, 327, 1799028802459, '\x970093000100d3f570bda7eaa63f1dce0393c0c99196a177cf30bd23a38fc2f8f01313ce003222a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -8480278099744722303, 5438, 329, 1799028802461, '\x970093000100cf75c1749be26f03aece0393c0c99196a177cf30bd23a38fc2f8f01414ce003222a2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 4317908837155902530, 5496, 331, 1799028802463, '\x970093000100d38a4fffffac30f281ce0393c0c99196a177cf30bd23a38fc2f8f01515ce003222a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, -2500313148606024985, 5554, 332, 1799028802464, '\x970093000100cf3bec4b35cb329442ce0393c0c99196a177cf30bd23a38fc2f8f01616ce003222a6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 7860256438930128898, 5612, 334, 1799028802466, '\x970093000100d3dd4d1a70461972e7ce0393c0c99196a177cf30bd23a38fc2f8f01717ce003222a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -3609400929396700792, 5670, 336, 1799028802468, '\x970093000100cf6d153d95f5e84002ce0393c0c99196a177cf30bd23a38fc2f8f01818ce003222a9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 6459459434523657704, 5728, 339, 1799028802471, '\x970093000100d3cde8d4fa67584988ce0393c0c99196a177cf30bd23a38fc2f8f01919ce003222ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -3392813678446619364, 5786, 342, 1799028802474, '\x970093000100cf59a49c21cbd405e8ce0393c0c99196a177cf30bd23a38fc2f8f01a1ace003222af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -2754158914298873326, 5844, 344, 1799028802476, '\x970093000100d3d0ea4def731a551cce0393c0c99196a177cf30bd23a38fc2f8f01b1bce003222b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -3935400655276898499, 5902, 346, 1799028802478, '\x970093000100d3d9c7430f423d7a12ce0393c0c99196a177cf30bd23a38fc2f8f01c1cce003222b4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 3582154143323040965, 5960, 349, 1799028802481, '\x970093000100d3c962a5f46561873dce0393c0c99196a177cf30bd23a38fc2f8f01d1dce003222b6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -8113968622139831312, 6018, 351, 1799028802483, '\x970093000100cf31b65e36db76acc5ce0393c0c99196a177cf30bd23a38fc2f8f01e1ece003222b8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, -7455504745745655517, 6076, 353, 1799028802485, '\x970093000100d38f6564871eb08bf0ce0393c0c99196a177cf30bd23a38fc2f8f01f1fce003222bb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 9190580696681993800, 6134, 356, 1799028802488, '\x970093000100d39888b9ef48975923ce0393c0c99196a177cf30bd23a38fc2f8f02020ce003222bd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 1823066808416249173, 6192, 359, 1799028802491, '\x970093000100cf7f8b8073294ad648ce0393c0c99196a177cf30bd23a38fc2f8f02121ce003222c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -6122799838668038900, 6250, 362, 1799028802494, '\x970093000100cf194cd59a6d74a555ce0393c0c99196a177cf30bd23a38fc2f8f02222ce003222c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -2032992900320295844, 6308, 364, 1799028802496, '\x970093000100d3ab0771fc995f5d0cce0393c0c99196a177cf30bd23a38fc2f8f02323ce003222c5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -957357449436811534, 6366, 366, 1799028802498, '\x970093000100d3e3c95bba7984845cce0393c0c99196a177cf30bd23a38fc2f8f02424ce003222c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 2700674797645043490, 6424, 369, 1799028802501, '\x970093000100d3f2b6c878d73eaef2ce0393c0c99196a177cf30bd23a38fc2f8f02525ce003222ca919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 7022021859258682275, 6482, 372, 1799028802504, '\x970093000100cf257ab96b6f7b9722ce0393c0c99196a177cf30bd23a38fc2f8f02626ce003222cd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 2957633209190840861, 6540, 374, 1799028802506, '\x970093000100cf61733bad3e244ba3ce0393c0c99196a177cf30bd23a38fc2f8f02727ce003222cf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -1185584394930271665, 6598, 376, 1799028802508, '\x970093000100cf290b9fbbc9b7fa1dce0393c0c99196a177cf30bd23a38fc2f8f02828ce003222d2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -8980681941807006951, 6656, 379, 1799028802511, '\x970093000100d3ef8bf54638ef4a4fce0393c0c99196a177cf30bd23a38fc2f8f02929ce003222d4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 2406597461940064047, 6714, 381, 1799028802513, '\x970093000100d3835e355b09d3fb19ce0393c0c99196a177cf30bd23a38fc2f8f02a2ace003222d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, -5862494574616786843, 6772, 383, 1799028802515, '\x970093000100cf2165f3a4144b4f2fce0393c0c99196a177cf30bd23a38fc2f8f02b2bce003222d9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, 7036805134727264646, 6830, 385, 1799028802517, '\x970093000100d3aea43c3ec64fc865ce0393c0c99196a177cf30bd23a38fc2f8f02c2cce003222db919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 716455849894738803, 6888, 387, 1799028802519, '\x970093000100cf61a7c0fcc9103986ce0393c0c99196a177cf30bd23a38fc2f8f02d2dce003222dd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -2784668253198633708, 6946, 389, 1799028802521, '\x970093000100cf09f15cccae39fb73ce0393c0c99196a177cf30bd23a38fc2f8f02e2ece003222df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 9107022385777403907, 7004, 392, 1799028802524, '\x970093000100d3d95adefa3ec9b514ce0393c0c99196a177cf30bd23a38fc2f8f02f2fce003222e1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -4622524927535008160, 7062, 393, 1799028802525, '\x970093000100cf7e62a49bd9cae803ce0393c0c99196a177cf30bd23a38fc2f8f03030ce003222e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 4154249122182996785, 7120, 395, 1799028802527, '\x970093000100d3bfd97e11d0e33660ce0393c0c99196a177cf30bd23a38fc2f8f03131ce003222e5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 4185061976372918157, 7178, 397, 1799028802529, '\x970093000100cf39a6db9104322331ce0393c0c99196a177cf30bd23a38fc2f8f03232ce003222e7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -607047515316903667, 7236, 399, 1799028802531, '\x970093000100cf3a1453b1b0b3b78dce0393c0c99196a177cf30bd23a38fc2f8f03333ce003222e9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 5127903677091275966, 7294, 401, 1799028802533, '\x970093000100d3f793558047c0a10dce0393c0c99196a177cf30bd23a38fc2f8f03434ce003222eb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -39467851576452175, 7352, 404, 1799028802536, '\x970093000100cf4729f939bb71e4bece0393c0c99196a177cf30bd23a38fc2f8f03535ce003222ed919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 1950115951953377008, 7410, 407, 1799028802539, '\x970093000100d3ff73c832b6bcdbb1ce0393c0c99196a177cf30bd23a38fc2f8f03636ce003222f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 7959783399014568000, 7468, 410, 1799028802542, '\x970093000100cf1b1034204b00f6f0ce0393c0c99196a177cf30bd23a38fc2f8f03737ce003222f3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 1745473184623986788, 7526, 412, 1799028802544, '\x970093000100cf6e76d4d423509040ce0393c0c99196a177cf30bd23a38fc2f8f03838ce003222f5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -1391207297080087058, 7584, 415, 1799028802547, '\x970093000100cf18392a9d0e7b8864ce0393c0c99196a177cf30bd23a38fc2f8f03939ce003222f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -6903985995286421990, 7642, 417, 1799028802549, '\x970093000100d3ecb17055909c2deece0393c0c99196a177cf30bd23a38fc2f8f03a3ace003222fa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 4293057518132879198, 7700, 422, 1799028802554, '\x970093000100d3a0301d50f0ae5e1ace0393c0c99196a177cf30bd23a38fc2f8f03b3bce003222fd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 6546870685848429595, 7758, 425, 1799028802557, '\x970093000100cf3b94011130a15f5ece0393c0c99196a177cf30bd23a38fc2f8f03c3cce00322302919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -3074298388725439662, 7816, 428, 1799028802560, '\x970093000100cf5adb2833b469e41bce0393c0c99196a177cf30bd23a38fc2f8f03d3dce00322305919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 1279834859356876318, 7874, 431, 1799028802563, '\x970093000100d3d555e5e75e76e352ce0393c0c99196a177cf30bd23a38fc2f8f03e3ece00322308919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -8674827098691876149, 7932, 433, 1799028802565, '\x970093000100cf11c2e3061320ee1ece0393c0c99196a177cf30bd23a38fc2f8f03f3fce0032230a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 275848754689220668, 7990, 435, 1799028802567, '\x970093000100d3879cd2b70689cacbce0393c0c99196a177cf30bd23a38fc2f8f04040ce0032230d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -464482885920702728, 8048, 438, 1799028802570, '\x970093000100cf03d402fb1afc203cce0393c0c99196a177cf30bd23a38fc2f8f04141ce0032230f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -2614402449576943463, 8106, 440, 1799028802572, '\x970093000100d3f98dd346b472bef8ce0393c0c99196a177cf30bd23a38fc2f8f04242ce00322311919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 7890338527019653025, 8180, 1446, 1799028803578, '\x970093000100d3dbb7c6d2e50e2099ce0393c0c99196a177cf30bd23a38fc2f8f04343ce003226fe919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 3558742698206696967, 8256, 1450, 1799028803582, '\x970093000100cf6d801d15e495d7a1ce07eaf80a9196a177cf30bd23a38fc2f8f04444ce00322703919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 2021045301909464463, 8329, 1454, 1799028803586, '\x970093000100cf316331a105a01607ce773f3ed19196a177cf30bd23a38fc2f8f04545ce00322706919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -6070213827203535928, 8391, 1458, 1799028803590, '\x970093000100cf1c0c31fe7f49258fcebcc05ee39196a177cf30bd23a38fc2f8f04646ce0032270a919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 3956313204689068221, 8522, 1461, 1799028803593, '\x970093000100d3abc244af7ede6bc8ce5f99a4d29196a177cf30bd23a38fc2f8f04747ce0032270e91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -7434267403292355783, 8604, 1465, 1799028803597, '\x970093000100cf36e7a5e5f1ade0bdce4227481e9196a177cf30bd23a38fc2f8f04848ce00322712919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -8148150321725107500, 8654, 1469, 1799028803601, '\x970093000100d398d42d2f657e5339ce064d26839196a177cf30bd23a38fc2f8f04949ce0032271591940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 3931187291162665312, 14282, 1805, 1799028803937, '\x970093000100cf0da82f3b6ef1510aceb359fb8b9196a177cf30bd23a38fc2f8f06161ce00322865919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 2214005664027698323, 8811, 1472, 1799028803604, '\x970093000100d38eebf474011712d4ce064d26839196a177cf30bd23a38fc2f8f04a4ace00322719919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830332e363033323439352c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -3187193143401812776, 9088, 1477, 1799028803609, '\x970093000100cf1eb9ba6bcf12e493ceba7841369196a177cf30bd23a38fc2f8f04b4bce0032271d91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0ce0048694391f5cc0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4667b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830332e363033323439352c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0ce0048694391f5c00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 9125030251949890933, 9250, 1481, 1799028803613, '\x970093000100d3d3c4d0b8f8f96cd8ce3a5e9d7e9196a177cf30bd23a38fc2f8f04c4cce00322722919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830332e363131373238342c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -578363781630975707, 9440, 1486, 1799028803618, '\x970093000100cf7ea29eaaec2a9d75ce9416e6079196a177cf30bd23a38fc2f8f04d4dce0032272691950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 1571598893750932400, 9625, 1491, 1799028803623, '\x970093000100d3f7f93d3474ef2125cee629cb709196a177cf30bd23a38fc2f8f04e4ece0032272c91950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 7263050153432894811, 9823, 1497, 1799028803629, '\x970093000100cf15cf70ddff6bd3b0ce323a8cec9196a177cf30bd23a38fc2f8f04f4fce0032273291950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -8347361597940692214, 9966, 1511, 1799028803643, '\x970093000100cf64cb89a21d36cd5bce5a4c0b969196a177cf2a776c028bf991680101ce0032273f9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f326563356434323031656634323738382fc40d22636c69656e743a373036302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 2059771835648895484, 10695, 1519, 1799028803651, '\x970093000100d38c2836da57020b0ace2c2fd86e9196a177cf2a776c028bf991680303ce0032274791950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830332e363439353636322c2273747265616b5f7374617274223a313739393032383830332e363439353636327d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 5820887970044010790, 11148, 1628, 1799028803760, '\x970093000100cf1c95c7924634e9fccec59965b09196a177cf30bd23a38fc2f8f05050ce003227b591950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830332e363439353636322c2273747265616b5f7374617274223a313739393032383830332e363439353636322c2272756e73223a5b7b227363686564756c6564223a313739393032383830332e302c2274726967676572223a226d616e75616c2d3134343666626633227d5d2c226c6173745f74726967676572223a226d616e75616c2d3134343666626633227d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 8769939400766859509, 11302, 1632, 1799028803764, '\x970093000100cf50c7f2c4b3d16126cee602cfbe9196a177cf2a776c028bf991680404ce003227b9919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830332e373632393039372c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 800545868288389192, 11927, 1638, 1799028803770, '\x970093000100cf79b5156b7c6928f5ce043bedbd9196a177cf2a776c028bf991680505ce003227bf91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e37b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830332e363439353636322c2273747265616b5f7374617274223a313739393032383830332e363439353636322c2272756e73223a5b7b227363686564756c6564223a313739393032383830332e302c2274726967676572223a226d616e75616c2d3134343666626633222c2273746172746564223a313739393032383830332e373639313430372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363030323434303731363332352c22776f726b6572223a22636c69656e743a37303630222c2273746172746564223a313739393032383830332e373639313430377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3134343666626633222c226f776e6572223a2232656335643432303165663432373838222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 8263075967347403596, 12697, 1645, 1799028803777, '\x970093000100cf0b1c1c39c9bc7048ce55b65c559196a177cf2a776c028bf991680606ce003227c591950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ef7b226964223a227365636f6e64206a6f622f323032372d30312d30345430323a31333a32335a2f6d616e75616c2d3134343666626633222c227363686564756c6564223a22323032372d30312d30345430323a31333a32335a222c2273746172746564223a22323032372d30312d30345430323a31333a32332e3736393134315a222c22656e646564223a22323032372d30312d30345430323a31333a32332e3737333337355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a37303630222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830332e363439353636322c2273747265616b5f7374617274223a313739393032383830332e363439353636322c226c6173745f74726967676572223a226d616e75616c2d3134343666626633222c227265636f72646564223a312c226c6173745f73756363657373223a313739393032383830332e302c226f776e6572223a2232656335643432303165663432373838222c226c6173745f656e646564223a313739393032383830332e373733333734367d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -2772577153766128118, 12752, 1648, 1799028803780, '\x970093000100cf72ac57d009cf2b4cce2ccfd7669196a177cf2a776c028bf991680707ce003227c9919327cf0ce0048694391f60c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 5380436152349182724, 12807, 1744, 1799028803876, '\x970093000100d3d985d3c4b568060ace2a7191889196a177cf2a776c028bf991680808ce00322829919327cf0ce0048694391f5fc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 2696787886942526269, 12848, 1746, 1799028803878, '\x970093000100cf4aab262c7d714b04ce380851619196a177cf2a776c028bf991680909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 3835262739642601065, 13354, 1752, 1799028803884, '\x970093000100cf256cea4b83c91b3dce380851619196a177cf30bd23a38fc2f8f05151ce0032283091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830332e363439353636322c2273747265616b5f7374617274223a313739393032383830332e363439353636322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3134343666626633222c227265636f72646564223a312c226c6173745f73756363657373223a313739393032383830332e302c226f776e6572223a2232656335643432303165663432373838222c226c6173745f656e646564223a313739393032383830332e373733333734367d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -5884007959093206752, 13412, 1756, 1799028803888, '\x970093000100cf3539972440b04e69ceb359fb8b9196a177cf30bd23a38fc2f8f05252ce00322834919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 2858766121434330986, 13470, 1759, 1799028803891, '\x970093000100d3ae57cdef9eada120ceb359fb8b9196a177cf30bd23a38fc2f8f05353ce00322837919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -7912189527192706579, 13528, 1762, 1799028803894, '\x970093000100cf27ac60a41c03b76aceb359fb8b9196a177cf30bd23a38fc2f8f05454ce0032283b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -4926654237936439349, 13586, 1766, 1799028803898, '\x970093000100d39232418bac1ce1edceb359fb8b9196a177cf30bd23a38fc2f8f05555ce0032283e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -7926516418145074585, 13644, 1769, 1799028803901, '\x970093000100d3bba10212b8a02fcbceb359fb8b9196a177cf30bd23a38fc2f8f05656ce00322841919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 664234900843994270, 13702, 1772, 1799028803904, '\x970093000100d391ff5b506e294267ceb359fb8b9196a177cf30bd23a38fc2f8f05757ce00322844919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 3969401359022824506, 13760, 1776, 1799028803908, '\x970093000100cf0937d61f80391c9eceb359fb8b9196a177cf30bd23a38fc2f8f05858ce00322848919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -942970634191889798, 13818, 1779, 1799028803911, '\x970093000100cf3716258157821c3aceb359fb8b9196a177cf30bd23a38fc2f8f05959ce0032284b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -3056535440827913031, 13876, 1782, 1799028803914, '\x970093000100d3f2e9e5344b5e1a7aceb359fb8b9196a177cf30bd23a38fc2f8f05a5ace0032284e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -6046502254431007931, 13934, 1786, 1799028803918, '\x970093000100d3d5950135f60f6cb9ceb359fb8b9196a177cf30bd23a38fc2f8f05b5bce00322852919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 6584831006222226941, 13992, 1789, 1799028803921, '\x970093000100d3ac16823c3f0a8b45ceb359fb8b9196a177cf30bd23a38fc2f8f05c5cce00322855919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -8788740777740829030, 14050, 1792, 1799028803924, '\x970093000100cf5b6204e987da95fdceb359fb8b9196a177cf30bd23a38fc2f8f05d5dce00322858919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -1357310324435723143, 14108, 1795, 1799028803927, '\x970093000100d386081ed3cfc47e9aceb359fb8b9196a177cf30bd23a38fc2f8f05e5ece0032285b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -4545054913360374441, 14166, 1798, 1799028803930, '\x970093000100d3ed29dd738609dc79ceb359fb8b9196a177cf30bd23a38fc2f8f05f5fce0032285f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 984088450891337994, 14224, 1801, 1799028803933, '\x970093000100d3c0ecb8a31482d557ceb359fb8b9196a177cf30bd23a38fc2f8f06060ce00322862919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -6591423152964597334, 14340, 1808, 1799028803940, '\x970093000100cf368e62035347e160ceb359fb8b9196a177cf30bd23a38fc2f8f06262ce00322869919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -7003139311534128515, 14398, 1811, 1799028803943, '\x970093000100d3a4868f90b34289aaceb359fb8b9196a177cf30bd23a38fc2f8f06363ce0032286b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -8088087650382199942, 14456, 1813, 1799028803945, '\x970093000100d39ecfd9e67f6f427dceb359fb8b9196a177cf30bd23a38fc2f8f06464ce0032286e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 7446154603404586828, 14514, 1815, 1799028803947, '\x970093000100d38fc157226ebec37aceb359fb8b9196a177cf30bd23a38fc2f8f06565ce00322870919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 4776706568390531982, 14572, 1817, 1799028803949, '\x970093000100cf67560e290e91ef4cceb359fb8b9196a177cf30bd23a38fc2f8f06666ce00322872919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 842333285998524134, 14630, 1819, 1799028803951, '\x970093000100cf424a4550dd315b8eceb359fb8b9196a177cf30bd23a38fc2f8f06767ce00322873919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -5399867589867724539, 14688, 1821, 1799028803953, '\x970093000100cf0bb091a9266df6e6ceb359fb8b9196a177cf30bd23a38fc2f8f06868ce00322876919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 1151673259244082299, 14746, 1823, 1799028803955, '\x970093000100d3b50fd10967ca2105ceb359fb8b9196a177cf30bd23a38fc2f8f06969ce00322878919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 4210892162118975156, 14804, 1825, 1799028803957, '\x970093000100cf0ffb90ba3a8f547bceb359fb8b9196a177cf30bd23a38fc2f8f06a6ace0032287a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 3225869549355743109, 14862, 1827, 1799028803959, '\x970093000100cf3a70181c7693feb4ceb359fb8b9196a177cf30bd23a38fc2f8f06b6bce0032287c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 3387216629468482778, 14920, 1830, 1799028803962, '\x970093000100cf2cc4974385193785ceb359fb8b9196a177cf30bd23a38fc2f8f06c6cce0032287e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 3530183387510748626, 14978, 1832, 1799028803964, '\x970093000100cf2f01cf9408c3ccdaceb359fb8b9196a177cf30bd23a38fc2f8f06d6dce00322880919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 5676711561715372935, 15036, 1834, 1799028803966, '\x970093000100cf30fdbb16549035d2ceb359fb8b9196a177cf30bd23a38fc2f8f06e6ece00322883919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -6457635229621929788, 15094, 1837, 1799028803969, '\x970093000100cf4ec7bb16c065d387ceb359fb8b9196a177cf30bd23a38fc2f8f06f6fce00322885919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 8643807002218513246, 15152, 1840, 1799028803972, '\x970093000100d3a661def9015638c4ceb359fb8b9196a177cf30bd23a38fc2f8f07070ce00322888919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -7408683753582426830, 15210, 1842, 1799028803974, '\x970093000100cf77f4f8abf244c35eceb359fb8b9196a177cf30bd23a38fc2f8f07171ce0032288a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -5393364594061057470, 15268, 1844, 1799028803976, '\x970093000100d3992f116106830532ceb359fb8b9196a177cf30bd23a38fc2f8f07272ce0032288d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 307129667105620783, 15326, 1847, 1799028803979, '\x970093000100d3b526eb7a1ad26242ceb359fb8b9196a177cf30bd23a38fc2f8f07373ce0032288f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 497771319385775959, 15384, 1849, 1799028803981, '\x970093000100cf044324ce13d0832fceb359fb8b9196a177cf30bd23a38fc2f8f07474ce00322892919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -4079498602111107884, 15442, 1852, 1799028803984, '\x970093000100cf06e87060af5ddf57ceb359fb8b9196a177cf30bd23a38fc2f8f07575ce00322895919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -4367786067445334922, 15500, 1856, 1799028803988, '\x970093000100d3c762b5a2af76fcd4ceb359fb8b9196a177cf30bd23a38fc2f8f07676ce00322898919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 764217452650243686, 15558, 1858, 1799028803990, '\x970093000100d3c36281b693053c76ceb359fb8b9196a177cf30bd23a38fc2f8f07777ce0032289b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -3010776056036515045, 15616, 1861, 1799028803993, '\x970093000100cf0a9b0bb9645f2666ceb359fb8b9196a177cf30bd23a38fc2f8f07878ce0032289d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 5981693483219883398, 15674, 1864, 1799028803996, '\x970093000100d3d6379320f9b1231bceb359fb8b9196a177cf30bd23a38fc2f8f07979ce003228a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 1721420445672289971, 15732, 1867, 1799028803999, '\x970093000100cf53033e87d6971586ceb359fb8b9196a177cf30bd23a38fc2f8f07a7ace003228a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -3220062573406556238, 15790, 1869, 1799028804001, '\x970093000100cf17e3b6c65d6436b3ceb359fb8b9196a177cf30bd23a38fc2f8f07b7bce003228a6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 7798864403602023595, 15848, 1873, 1799028804005, '\x970093000100d3d3500a266d926fb2ceb359fb8b9196a177cf30bd23a38fc2f8f07c7cce003228a9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -2555093238629392642, 15906, 1875, 1799028804007, '\x970093000100cf6c3b21dadc2324abceb359fb8b9196a177cf30bd23a38fc2f8f07d7dce003228ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -5851813025848675498, 15964, 1878, 1799028804010, '\x970093000100d3dc8a7c3ca77e1efeceb359fb8b9196a177cf30bd23a38fc2f8f07e7ece003228ae919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 7351260985549885831, 16022, 1881, 1799028804013, '\x970093000100d3aeca2f0ea6493356ceb359fb8b9196a177cf30bd23a38fc2f8f07f7fce003228b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 638261659481899024, 16082, 1884, 1799028804016, '\x970093000100cf6604eceaeee39187ceb359fb8b9196a177cf30bd23a38fc2f8f0cc80cc80ce003228b4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -3384175199918930093, 16142, 1887, 1799028804019, '\x970093000100cf08db8f98ff2b8010ceb359fb8b9196a177cf30bd23a38fc2f8f0cc81cc81ce003228b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -8885912911598565502, 16202, 1890, 1799028804022, '\x970093000100d3d108fe95f7254753ceb359fb8b9196a177cf30bd23a38fc2f8f0cc82cc82ce003228ba919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 6108418313112304758, 16262, 1893, 1799028804025, '\x970093000100d384aee549571c4782ceb359fb8b9196a177cf30bd23a38fc2f8f0cc83cc83ce003228bd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -4323688062317391704, 16337, 2898, 1799028805030, '\x970093000100cf54c576178c8cbc76ceb359fb8b9196a177cf30bd23a38fc2f8f0cc84cc84ce00322caa919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 4595559639577907866, 16414, 2901, 1799028805033, '\x970093000100d3c3ff2c9d7df990a8cee7ea8aef9196a177cf30bd23a38fc2f8f0cc85cc85ce00322cae919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -8802800039866278827, 16488, 2903, 1799028805035, '\x970093000100cf3fc6b524d529d29ace9fc7938a9196a177cf30bd23a38fc2f8f0cc86cc86ce00322cb0919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 5109323286349084052, 16551, 2906, 1799028805038, '\x970093000100d385d62c00c2f9dc55ce17dacaee9196a177cf30bd23a38fc2f8f0cc87cc87ce00322cb2919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 142974592667956632, 16681, 2908, 1799028805040, '\x970093000100cf46e7f6756577f594ce8d8e0df09196a177cf30bd23a38fc2f8f0cc88cc88ce00322cb591950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -6119396736448774987, 16764, 2911, 1799028805043, '\x970093000100cf01fbf2a26fe13598ce735319a29196a177cf30bd23a38fc2f8f0cc89cc89ce00322cb7919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -8786269267733635059, 16816, 2913, 1799028805045, '\x970093000100d3ab13891714493cb5ce523a90359196a177cf30bd23a38fc2f8f0cc8acc8ace00322cba91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -3274247425100089918, 16973, 2915, 1799028805047, '\x970093000100d38610e6a713ce200dce523a90359196a177cf30bd23a38fc2f8f0cc8bcc8bce00322cbc919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830352e3034363533322c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 7454251090430516054, 17249, 2918, 1799028805050, '\x970093000100d3d28f8950882bf5c2ce583929659196a177cf30bd23a38fc2f8f0cc8ccc8cce00322cbe91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0ce0048694391f62c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4657b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830352e3034363533322c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0ce0048694391f6200c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -7798962333833937740, 17412, 2920, 1799028805052, '\x970093000100cf6772d1df57addb56ce98b8368f9196a177cf30bd23a38fc2f8f0cc8dcc8dce00322cc1919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830352e303531363938372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 2454915256811038261, 17603, 2923, 1799028805055, '\x970093000100d393c48513fb2d3cb4cef029a1f89196a177cf30bd23a38fc2f8f0cc8ecc8ece00322cc491950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -2769366832360986455, 17788, 2926, 1799028805058, '\x970093000100cf22119c6b5be8a635ce1b0b354e9196a177cf30bd23a38fc2f8f0cc8fcc8fce00322cc791950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -7682970357920515396, 17986, 2930, 1799028805062, '\x970093000100d3d9913b89e85fe8a9ce0248ba6a9196a177cf30bd23a38fc2f8f0cc90cc90ce00322cca91950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -2004146383986968016, 18128, 2938, 1799028805070, '\x970093000100d395609b2a644ababcce587399a49196a177cf3dd89517b80b74ca0101ce00322cd39291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f663430643036663034346638303766392fc40d22636c69656e743a373036302200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -7200747176706646858, 18851, 2943, 1799028805075, '\x970093000100d3e42fd77b7092ba30cee43ca6409196a177cf3dd89517b80b74ca0303ce00322cd991950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830352e303734363839362c2273747265616b5f7374617274223a313739393032383830352e303734363839367d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 5268663397997882589, 19303, 3053, 1799028805185, '\x970093000100d39c11ce980f00dcb6ce435303a99196a177cf30bd23a38fc2f8f0cc91cc91ce00322d4591950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830352e303734363839362c2273747265616b5f7374617274223a313739393032383830352e303734363839362c2272756e73223a5b7b227363686564756c6564223a313739393032383830352e302c2274726967676572223a226d616e75616c2d3234313837333664227d5d2c226c6173745f74726967676572223a226d616e75616c2d3234313837333664227d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 8900450013987902780, 19456, 3057, 1799028805189, '\x970093000100cf491e0d7226c42cddcede43e4c49196a177cf3dd89517b80b74ca0404ce00322d4a919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a373036302c2273696e6365223a313739393032383830352e313838333738362c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 4338796314719322275, 20078, 3063, 1799028805195, '\x970093000100cf7b84c02190de953ccebb943be89196a177cf3dd89517b80b74ca0505ce00322d5091950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e27b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830352e303734363839362c2273747265616b5f7374617274223a313739393032383830352e303734363839362c2272756e73223a5b7b227363686564756c6564223a313739393032383830352e302c2274726967676572223a226d616e75616c2d3234313837333664222c2273746172746564223a313739393032383830352e313934313138372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930363030323434303731363334362c22776f726b6572223a22636c69656e743a37303630222c2273746172746564223a313739393032383830352e313934313138377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3234313837333664222c226f776e6572223a2266343064303666303434663830376639222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 6784816010271275874, 20843, 3070, 1799028805202, '\x970093000100cf3c368042a39e80a3ce3ef042e19196a177cf3dd89517b80b74ca0606ce00322d5791950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ee7b226964223a227468697264206a6f622f323032372d30312d30345430323a31333a32355a2f6d616e75616c2d3234313837333664222c227363686564756c6564223a22323032372d30312d30345430323a31333a32355a222c2273746172746564223a22323032372d30312d30345430323a31333a32352e3139343131395a222c22656e646564223a22323032372d30312d30345430323a31333a32352e3139383030385a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a37303630222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830352e303734363839362c2273747265616b5f7374617274223a313739393032383830352e303734363839362c226c6173745f74726967676572223a226d616e75616c2d3234313837333664222c227265636f72646564223a312c226c6173745f73756363657373223a313739393032383830352e302c226f776e6572223a2266343064303666303434663830376639222c226c6173745f656e646564223a313739393032383830352e313938303037387d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -5504432484155266735, 20898, 3073, 1799028805205, '\x970093000100cf5e288236be9a3b62cee0d10e9f9196a177cf3dd89517b80b74ca0707ce00322d5b919327cf0ce0048694391f66c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 8453019746103022955, 20953, 3170, 1799028805302, '\x970093000100d3b39c53d1c3cde951cec814ea389196a177cf3dd89517b80b74ca0808ce00322dbb919327cf0ce0048694391f65c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 5318710399034582540, 20994, 3173, 1799028805305, '\x970093000100cf754f28ac4dd5556bceeba157f69196a177cf3dd89517b80b74ca0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -1252296575278743942, 21499, 3179, 1799028805311, '\x970093000100cf49cfdaed9da1e60cceeba157f69196a177cf30bd23a38fc2f8f0cc92cc92ce00322dc491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739393032383830352e303734363839362c2273747265616b5f7374617274223a313739393032383830352e303734363839362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3234313837333664222c227265636f72646564223a312c226c6173745f73756363657373223a313739393032383830352e302c226f776e6572223a2266343064303666303434663830376639222c226c6173745f656e646564223a313739393032383830352e313938303037387d0000c2c200c2c2c20090cf0ce0048694391f540001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1668583675191856268, 0, '\x78019b7c9ee7014b5bea99671c70c61d0661062038c200178133268324ce310189b3c21de7181c18180e314e6840289c0000f8a51e77');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1668583675191856268, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 443601329694158434, 0, '\x78019b7cf97ff109a36d7b6e6f3ccff380a56d8aa57cc81d06611bd1b38c53ce314f3e70f208034c3c0ac608996cc3c0c0708e09489c15ee3dc7e0c0c070887142035c61c8040058e121bb');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 443601329694158434, 1, '\x78019b3e0108264d3acf2d32d1eefe29e63b53ce325a73352c9874de60aff2e2fe433f3e0005a698369ace653a247a9ee7014bdb144bf910068609130e3130301c5a30610200123f1d95');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 443601329694158434, 2, '\x7801cd544b6feb44146e2a7ae1de5615bad2ddb080680402411acf8cd3d88ec402749190780a5d1e2a42d1d89eb8d3381e338ff696c85bd628c262c3cf316bfe02bf803d2b3813d7496fc95db0c3594473e63cbe39e7fbce2fbfae9ac39950da78f1b5e1ba6ef6f7fe3e38e8edad9aa3d69cc85c5a55370799e2bce8edefc3d54d045f94e6ba6ef65affe3d69f3f2d851245061139335cddbbd7fbfde88f177efc397aedcb55f3e6f7562a307b9992b6d4de955473aeb4879ffd58ddbcbc44055b703441ebbca87af06093e89b55f36a97e842c6da5bbbbc41311c3c6d207ffd5b6ffe6c823edca1014af94c14c20859a0c912cd459142059d9cf3d4e61cee13e56e10eefb7d02bfb7c1647e00c30756c9927b9f332534d89831eef51a4dc2018a593297b3d9144e648807e842c0ad72473cc4d50065bce0f0e8754d0225acd252816f1045988621a6434aa2f0940603a48de26c3e853728b3db43e869c9ace680db28cb072867da4c8d1259c621295ab0c2b2fc248efc9046840256c513a9521700c5d7deda2609d70eee1602e096578013524494c73c08e3110b2849c721e45887f1a2cdb20df247234cc2a03a7e7400b4a0cf9dc925cc189eaf3d3fc0781c523c9acd08894f93baf96b894a2533c51650f9ee35543e975b12fc7f66b8906bbe00756c594a6586895c9430e258e4c25c0fdb96037a0dda49f814f895ccb58527fa7ee44721210457c7c74e66ef744dcb25b86c98ec4e775511d4cd6c090dd1400d94e48217064a9402261be0310c508b2201c5dc9a2a19fb189f8ec18bab85707c050e5cb2dc3a61b10fbfc0c96379f9313d2b93e253fcd94576f5c9e3f7de45d58b2fed77a2fd6ad5e0dd10355fb0f25c2a7e17675437efff579c010e7c80b68149abfbf7377aff7ad5bcd261501668745befb86efe5c22d784765338927814d3e00493133c7a82e984f8134acfbc7f4ba313be0bde15e226e8a4e8c4b3cb61e8fbe138a267e077238edd5e4e2691f3daee0d786cbbfc20733bcbf510c1475a036c72034a65e176d28db83bc9570f1f3ae2bcd575c42d3cbbed49ca0c8b99e69e284e52696353374f96c85c972e636783acb7b76bbf0b027b222df0caf144e629775ca3180f4f07d062a0cfb788157d68f677d5d19143f1fa7350c02362f9d46bffeae6a30d82d672b7fec6ea76692e3328baad4fdafa29673006521d1ef6f67e5a7fff0015c92337');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 443601329694158434, 3, '\x78019b3e61cab4f33c0f58daa658ca879e63558b6100115287171c820b87c185159085c3e1c21ac8c21170611da0f004100000fef528cc');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 443601329694158434, 4, '\x7801ed564d6f1331106d48a0d036e90720210e5059205049bbdedd24bb9b2be28e848444118abcbb4ee2265907db4b5ba25c39572a117f87c372e6c48d03e29730ce7722dab4072e15c921b2fd3c63cf7bf39c2f27273f97ee9d266b5526a43202dee4b1487d9d9bb8d64bd28286a9546ae9345919406b3ca269004e0d33bd2423398fd2698d5b1de068abad8eaf037038f68f15957a9c1bae1fb5996051ed064c3d7b1f734114359a3c6848a30f786c613d32f0ecc759be24fe662f79de41752e152aa3a0c968a4501eb55988ca0e2ee13c922c0a282a9b8ee761cb75b1b567966c8c8b254051d1624ac262777939f57ded57e6d367efe1ebd304fffdc092b648bbce059d3fb5770b4efd64b4a92678dc96c621170d2ae43c96ac00f6d1082b1551f1a4243c563e3f32063fab007c7a0630248af844528345bb218f7db506e05723f001f7273161303e8bed605c722d5ca8564dd32f068667519f3aae5f208e65862577feb46116e25a67c6fd0017643c92c67ce01c6c7b70e6367d6b7a01c87a2ff9d14111690181a82f9b6db80df01bd22a8b9882d4a8dc410d1601dd4806751ac64d0aeb81d02b086fdbdb267c77604a7d848917b1e06d6abc24824998234a691d8302dc3cf249d0e0d56a45eb610f8473c06055e821dec3dd3caad188828afb394d48110bc9c58cb02cd3738b96039a5382924605ae29409653d21b22bab99c6ea59d518166fb421336db1526de585ccfcddeb754e92a562b8f441c010d6f3b638a81eea9aa02594ab05a8d021da845a29834777dcf762dcfb450f75d1e358954957320b9f56b40c7fd111d3addd8a5fa6c6c2d2eff1694fff7fff2cf975f370374019d65ccb6dd926715a63b105a6ad88ebaa5156f50e8600f2c1c5b850276b469037e60aa40f3c0eafb1e0f8d7c4e8eee05049047fc109a1bc2cefb21c466b252a74d38bf1231ede636d397ebdcdb977fa06cdb346db338f3406d6c8c1fa8fd7fe3f4777a4976a6acd9ec38e59b856e7e17e4bf7f35e5bfc03dc09e68c045d897f8d06b641c0454ea9764f2b7035cea1c95f593d0681065b2c906ed9baed3cd6d65964ee0f307e5581ee0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2629990147954295764, 0, '\x78019b7c9efff7845d56fd21d5e7791eb0b44db1940fb9c3205ca175965dfedce6c8dfdd471860e2093046c8e40a060686734c40e2ac70df3906070686438c131ae00a43260000fe6820d1');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2629990147954295764, 1, '\x78019b3e0108264f3acf2d32d1eefe29e63b53ce325a73352c98745eab3c87a9fbe7c48c2967d92e81050cf62a2fee3ff4e3c394b3ecf2998d9973990e699de779c0d236c5523e848161c284430c0c0c87164c98000076c325f4');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2629990147954295764, 2, '\x7801cd575b6f1b45144e225268130254e2a2161a774255288e3d97f55e2cf10014098952106ab9a49468bd3b76375eef2cb3bb4d83b5af3c238b157f6879e60ff0c02f80677881335eefda71ec2a91fa10e721da3373cef9e69b6fce99f9f58f953746f946d79351dcec1cc53ccaf2b595ffd6d7575746f9666176842f1299e5eb3dc979b0bab60643130f3e08e3a32c5f29e66f15f3f993d0935ed0030fdf8eb9bc7061f5f7cd3f9ffbe9176bfbfe28bff9432224989b3d2992306a1e0ad9e7326ae2e33f3bcb5f1ea2c01e70d446e3b828bd74a90af4cd6903916e96bf52058ab8230217a5dbdb55a4ef47f9b512d281e844cd71b21b14c347338a0169f6db6abf8a301eadc118aa239777bdc08b3d11a0f610f53d88dc4691f388bb89cf61dc916a04e11aab11f8bb05a6f847307c9c4811f2e617b6f422b0d971ac788c50dbaca38eedf445b7bb0f5fa481ebe8c08351a93e7103a775d4e30107fac63909a448642424cc352c0b53d3c4b4418965b6a85147512cb9dddf8735c878f10c2fda0fed24e2803b9609af23df8ee2fd587abd1e87a068600789edef762c66528b50c02a8140e92a07483e9e1d258ec32305770a01708b43c009212cca3bdc303b9a6d50e2ea26c418bbf1a0883275629a868969a45bafae83c0e8d23d790c6a81e5474d6660ac9b146bdd2e219d9693e5ff0c5128454fda03c83c3f0c991f89a99ccecf1e0ec4582f209d240c858c1b8e1884b0c51dcff7e2a3464139a08fe0143a7c1ff4e5f4a30496c898c52c931082d3ad2d7560b78f9156887d4ec97ea5e462f8fcd07042caaca16b564bd7e95229cfcc38a59489a6e9dd4e979d52ca4c1dc152ca943b2d57a398f0ae460d73a99459c3301833343dddb9a5a4cc96ef4aa5e516b735864997728659cbd5b3fcdf592dcf0f4fb57cde76f1598879674789f9bd92365f80deabb2acbee69b8591e5dd219cee08ea1c727c8f073130147a50a60cacc316465ee04023992951446718b77498c5e5c053c5170ada63db4f54bfb13ff9123bb7c5e33b742f7482bbf8f383dee167b73f781fa5cfbfb056f6b2af46395e0c31e2033b7c24249fc76965f98767c569608301b40a264d2f5eac9ad7d7a3bc7e1c4375e817f044a0449e8d27386098513885330016f1c4eefadf522bd9bb2d34e0e910a56fbe55f1f4dd28274b302e238af02cffe84c440150420c6a6a3340697aed5ac5d4c3517ea5442113e81eb36d1e67f95f43a4e4525c3554516c524c8d5d4c76b1760fd336616d4af79a273b62d9ef95f3221755b85507563d73d1840663a66ed13d9837e9898b67a9ee68a959d3eb02ec44717b82c885eac77287392289a1892829bb22505791494f2f3b7d7af9b23a62578f31524947ad1e28f97b42c9b4c42ce084559ccc94d6a773c2d42a9ec6091450dd221a793a279332db7a669cdcbca93879a7e444ddfd92a94e5c3bb63b76c49b5eb0eb8aa41367f9bd218a8f42c572698385cd5e596ba513d81d914055525546f82e57958a62dc8083e5b9507c1e203ba881001fa69b9b0ac5db4b50c0c676c49366f12fcb3fad101496f9fc95555d2b7dd183a4d3fca4c8ef721ba449d28d0d95f8ddb9c49528caa5ccacff7e95fde4fa27a229bdce40c0f5eb0ac78d6538e618b85361a8d63ad9810982ca7c0a0a6a35957ab3f09c790e5db9a2ec2f4eecc7df43afbdaede43a54ff9202a3c5e9a78ccbf88ae5eadead2839fc7bfff0114c34b4c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2629990147954295764, 3, '\x78019b3e61c6b4f33c0f58daa658ca879e63558b6100115287171c820b87c185159085c3e1c21ac8c21170611d64e1689870e24e64e118b8f00164e158b8f04964e138b8f039a0f004100000694d4fbe');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2629990147954295764, 4, '\x7801ed584d73db44188e9b40a0499c3440086d68c23a69dae046bb2b591fb932dc998161864227d5c7ca51ed688d3e684bc657ce99091efe0e0773e604270e0cfc11de9525c552e2af4367984ced8367779ffdd0fb3eefb38ffccbf9f95f73f8a2bfec7a411849366ff338a8fc5aeab8d5ebcf07cca9542a7317fddb036893fb6c1e8043cd855e7f21e4dc9f9f17b8a5018e9d76a2576f01306d5baf22168a76351d7fd9f102cf6fbe0d5d9f7e1ff3c08c98d4e6762b9412c01ec5a225e1e2475b9c11ff4eafffd9193ae161848e90ddf6981fa13aea780e3ad2b08aeb28f47c9ba123a21906a6ba8ee92151658c1b2aa05870ea45210c7617172bbf2fffbdf0d3cfc6f6d7177d7cfd8143766a764e78c0caa736de8553ef67939a018f3ba1f482072d168465ac791bb0bb19368ccc28be0c098f238bbf94063f4b007c3802e89891699921933cffb1c3632b5a06f09719f839b72ed784467e1659c358d529565c9710ab614b066516d3744b31354a1c552f9fd6598175e9c8757f8007f4b81f4ae585ab30edfec869e2a9d91490d55eff8f33e49ba7904094d066079e06f2eb30d7f3bd08b6464767a8e5f9906e14da27cc89db0cc6ed408c20bc23ef10f81e4057f423747c1e07bcc3a42fccc00ba1cf8c22c16360805e479669b7b8eb1e0b3e1c02719e7b301a88263ec4dd3a6a329f018b933d096c1107210f0ac4a2c4d01b5403ce4501335bc7f09801d072887a29a25bad8a523ac80254ac0b91b0625510bc36399e777abf55d49b18ad3a0a621fd2f0ed599e6248f75054215951e0359b0cd2814e4d3f36db8f2d43d6a94128ea3eada3b61946c76320d5d55b908ebb593ac476b94a25d9589f1cfe7508ff3f6fc25f0ebf2806a80256cc982cebaa4195e10a84924acb519474c45b0c2ad80009c75451b026441bf0035185340fa43ed17828e4317b74a720401df11750dcb06c590f616d2f3c3e616d387f14c4ac5bbd333f5be5be37fb0525cb84c8a451b8a0d6d6f20beac9eb51faf77bfd9542585756f22dbf99a8e61f00fd9fdc4cfa4f500f902766f3c049289e6a4d18db360bc54d72693b40a5c6b02cd984f983552e27c9c07da26bddeafa02d06e25849d7c27f5731b204ac59e0f07866e6323316a295838ba4d802e0db53f4a2ddde6a6402ea72389a7bb0bd0ac233175a2633543a4aeee1ef4d533b91cdc5e03c4f5b68ed85bb34ef878d6b2910f552c53c52896cdd656cee1ef2efa64c49147193bc2eec3b9a73376c4dd06ec5eb683b03860ecf2a8149cdd0e201f8d425eb1769f00faab0c0dd7d1d0aae272ca7c6683998a8c894b998ce586a34a94d90d47a1983057a19a5ef676942258581ebd706eeeca2bd760def6e879e2d1d93498dd5effcf5c320691fa1ffb3b2018b04b55e9487f9723bab59aa8abd27b4fce85ab068f36f6a688e903d058ed46066c82c593851fbfe2df88a2a8aee5ca632cde25a4b62b2cdebd8cb589c52b26647f8a0cec4306fe7d9381cc64e7e1bdce81c9879a6a10b06eb9b113f761de18e5f22808f8d42e2fdf638ccb1b3a6476ff9695f18acbab3d102e6f96fa7d38fb7da5a9d4c0068467e87f88bdbdfcbe7af69a54ff51d9e72194ef793c59d80fa004e04d2c7d29bf49aa3dea3d718840d338bd44acc630ed5aa70744d6645953d46e6d7f61ee1c3eff01a47d4777');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
