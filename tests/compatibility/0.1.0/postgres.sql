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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -6695072710863759507, 377, 221, 1798843519730, 740, '1798843519084142/base/16384/', '7725974073310296710/00000001/16384', 926969367950794802, 926969367648886734, 2, 20069, 0, 1504932285674013338, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -8025578833713136229, 21486, 4335, 1798843524209, 1098, '1798843519084142/base/16384/', '7725974073310296710/00000001/16384', 926969369149387798, 0, 0, 0, 120, 568819846882266679, 5, 14733);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 6186901717961114977, 78, 20, 1798843519529, '\x970093000100cf0cdd41ba84615fce009196a177cf224b924801ada2d60101ce000785489291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -4618306800246145727, 97, 69, 1798843519578, '\x970193000100000090cf0cdd41ba9660203200', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 606214703883166952, 178, 124, 1798843519633, '\x970093000100d3bfe87a6f1b8ebd41ce148f51439196a177cf2dd81a81f72737b90101ce000785b09291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 1944191306442525427, 219, 129, 1798843519638, '\x970093000100cf0869b50fb29324e8ce28cac46e9196a177cf2dd81a81f72737b90303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 5488476856929946283, 336, 205, 1798843519714, '\x970093000100cf1afb27b143e8caf3ce28cac46e9196a177cf0f2e2f6f54740dd60101ce00078600929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -6695072710863759507, 377, 221, 1798843519730, '\x970093000100cf4c2afc9f47430aabce9e2c857e9196a177cf0f2e2f6f54740dd60303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -2151617923917927835, 71, 17, 1798843519891, '\x970093000100cf0cdd41baddd13416009196a177cf1f974bcbb24dd0ec0101ce000786b59291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -4566586023814346624, 146, 38, 1798843519912, '\x970093000100d3e223eae5e0822a65cecba453189196a177cf1f974bcbb24dd0ec0303ce000786c9919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -4516990937553840285, 218, 42, 1798843519916, '\x970093000100d3c0a03a34c6484880ce4cf0febf9196a177cf1f974bcbb24dd0ec0404ce000786cf919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -8616040415867175870, 279, 66, 1798843519940, '\x970093000100d3c1506caca171d763cef65a1d149196a177cf1f974bcbb24dd0ec0505ce000786e3919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 3862392949174842553, 407, 78, 1798843519952, '\x970093000100d3886dace439d3fc42cebc3a74ed9196a177cf1f974bcbb24dd0ec0606ce000786f091950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -6476559537139849893, 488, 88, 1798843519962, '\x970093000100cf3599f9ec668a34b9ce02bdc2489196a177cf1f974bcbb24dd0ec0707ce000786fc919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 2296194449608752369, 538, 110, 1798843519984, '\x970093000100d3a61ea36a4e1c655bce69fe15979196a177cf1f974bcbb24dd0ec0808ce0007870d91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 4878748073233801813, 694, 123, 1798843519997, '\x970093000100cf1fddb8afa8273cf1ce69fe15979196a177cf1f974bcbb24dd0ec0909ce00078720919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333531392e393936313932322c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 188323039016726706, 969, 133, 1798843520007, '\x970093000100cf43b4cb861db8e255ce51dd702e9196a177cf1f974bcbb24dd0ec0a0ace0007872991950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdd41baddd13418c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333531392e393936313932322c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdd41baddd1341800c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 4090726767829299890, 1130, 140, 1798843520014, '\x970093000100cf029d0ece639d30b2ce8178471f9196a177cf1f974bcbb24dd0ec0b0bce00078731919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532302e303133333336342c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -2356972190980772101, 1319, 148, 1798843520022, '\x970093000100cf38c52e525da5b2b2ce62da40af9196a177cf1f974bcbb24dd0ec0c0cce0007873991950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -6987228604962666024, 1502, 161, 1798843520035, '\x970093000100d3df4a5a47b31deefbce52caa2f69196a177cf1f974bcbb24dd0ec0d0dce0007874591950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 8590732166222193767, 1698, 172, 1798843520046, '\x970093000100d39f08609a8cc089d8ce937db19e9196a177cf1f974bcbb24dd0ec0e0ece0007875191950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -462986047392301267, 1840, 269, 1798843520143, '\x970093000100cf77386963b8322467ce213719799196a177cf2e585f3cd3e217930101ce000787b29291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f663663383563383166363864616133352f353966643738316436663863363062352fc40d22636c69656e743a363637392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, -9132145028382979525, 2563, 280, 1798843520154, '\x970093000100d3f99324a495383f2dcefc255bd79196a177cf2e585f3cd3e217930303ce000787bb91950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f66366338356338316636386461613335020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f66366338356338316636386461613335c4f97b2270726f6772616d223a2266366338356338316636386461613335222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333930333731353832367d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532302e313530393532382c2273747265616b5f7374617274223a313739383834333532302e313530393532387d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -4035338219967690536, 3013, 381, 1798843520255, '\x970093000100d381441a7b19e20a3bcefc715d469196a177cf1f974bcbb24dd0ec0f0fce0007882291950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532302e313530393532382c2273747265616b5f7374617274223a313739383834333532302e313530393532382c2272756e73223a5b7b227363686564756c6564223a313739383834333532302e302c2274726967676572223a226d616e75616c2d3937643733396431227d5d2c226c6173745f74726967676572223a226d616e75616c2d3937643733396431227d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -6541664682806672087, 3166, 393, 1798843520267, '\x970093000100d3c7ff9944e244c8d8ce1f083abe9196a177cf2e585f3cd3e217930404ce0007882d919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532302e323635373733332c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -6078922232922068534, 3788, 406, 1798843520280, '\x970093000100d3a53756a155970529cebf88c0c29196a177cf2e585f3cd3e217930505ce0007883891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e27b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532302e313530393532382c2273747265616b5f7374617274223a313739383834333532302e313530393532382c2272756e73223a5b7b227363686564756c6564223a313739383834333532302e302c2274726967676572223a226d616e75616c2d3937643733396431222c2273746172746564223a313739383834333532302e323736303736382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234333532343535383836342c22776f726b6572223a22636c69656e743a36363739222c2273746172746564223a313739383834333532302e323736303736387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3937643733396431222c226f776e6572223a2235396664373831643666386336306235222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -4853703805062779281, 4553, 428, 1798843520302, '\x970093000100d3aba3546fc974a9cace224e32709196a177cf2e585f3cd3e217930606ce0007885091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ee7b226964223a226669727374206a6f622f323032372d30312d30315432323a34353a32305a2f6d616e75616c2d3937643733396431222c227363686564756c6564223a22323032372d30312d30315432323a34353a32305a222c2273746172746564223a22323032372d30312d30315432323a34353a32302e3237363037375a222c22656e646564223a22323032372d30312d30315432323a34353a32302e3239353830315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a36363739222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532302e313530393532382c2273747265616b5f7374617274223a313739383834333532302e313530393532382c226c6173745f74726967676572223a226d616e75616c2d3937643733396431222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333532302e302c226f776e6572223a2235396664373831643666386336306235222c226c6173745f656e646564223a313739383834333532302e323935383030377d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 7147375184466007991, 4608, 438, 1798843520312, '\x970093000100d3bca42e1af6456e6fce09bc9b949196a177cf2e585f3cd3e217930707ce00078859919327cf0cdd41baddd1341cc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -4766016023976333270, 4663, 533, 1798843520407, '\x970093000100cf633093dca289d7b7ce828cac039196a177cf2e585f3cd3e217930808ce000788b7919327cf0cdd41baddd1341bc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -2284033271564394311, 4704, 537, 1798843520411, '\x970093000100d3bddbb5ad7912302ace4f76da9e9196a177cf2e585f3cd3e217930909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 6903896372353368842, 5207, 570, 1798843520444, '\x970093000100d3e04d7bd7413b20b9ce4f76da9e9196a177cf1f974bcbb24dd0ec1010ce000788de91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532302e313530393532382c2273747265616b5f7374617274223a313739383834333532302e313530393532382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3937643733396431222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333532302e302c226f776e6572223a2235396664373831643666386336306235222c226c6173745f656e646564223a313739383834333532302e323935383030377d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 2305478302565900008, 5265, 579, 1798843520453, '\x970093000100cf5fcf912c183b030acebab29c559196a177cf1f974bcbb24dd0ec1111ce000788e8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 6905211447436738738, 5323, 588, 1798843520462, '\x970093000100cf1ffeb44d1dcf9ee8cebab29c559196a177cf1f974bcbb24dd0ec1212ce000788f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 8127001880603270247, 5381, 606, 1798843520480, '\x970093000100cf5fd43d39df6d80b2cebab29c559196a177cf1f974bcbb24dd0ec1313ce00078903919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -6770152873155574016, 5439, 616, 1798843520490, '\x970093000100cf70c8e926d64a1c67cebab29c559196a177cf1f974bcbb24dd0ec1414ce0007890d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -7936584181036139491, 5497, 619, 1798843520493, '\x970093000100d3a20b95d4e878c700cebab29c559196a177cf1f974bcbb24dd0ec1515ce00078910919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 1069597372129935938, 5555, 627, 1798843520501, '\x970093000100d391db96bcb75b3c1dcebab29c559196a177cf1f974bcbb24dd0ec1616ce00078918919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -3053486709590551741, 5613, 633, 1798843520507, '\x970093000100cf0ed7f9249a7f0242cebab29c559196a177cf1f974bcbb24dd0ec1717ce0007891e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 7872376491740800932, 5671, 647, 1798843520521, '\x970093000100d3d59fd604047a9343cebab29c559196a177cf1f974bcbb24dd0ec1818ce0007892b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -5519406644856178273, 5729, 656, 1798843520530, '\x970093000100cf6d404cb5a858a7a4cebab29c559196a177cf1f974bcbb24dd0ec1919ce00078935919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -6986343568660025852, 5787, 664, 1798843520538, '\x970093000100d3b36720e64a6ab99fcebab29c559196a177cf1f974bcbb24dd0ec1a1ace0007893c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -8884453315272065024, 5845, 679, 1798843520553, '\x970093000100d39f0b858a1f2f2e04cebab29c559196a177cf1f974bcbb24dd0ec1b1bce0007894b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -8683789455891156162, 5903, 684, 1798843520558, '\x970093000100d384b414c817aac000cebab29c559196a177cf1f974bcbb24dd0ec1c1cce00078951919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 7900039710012512867, 5961, 692, 1798843520566, '\x970093000100d3877cfb7fa153333ecebab29c559196a177cf1f974bcbb24dd0ec1d1dce00078959919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -1262989152148223084, 6019, 703, 1798843520577, '\x970093000100cf6da2944292c69a63cebab29c559196a177cf1f974bcbb24dd0ec1e1ece00078963919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, -8935724399867352789, 6077, 710, 1798843520584, '\x970093000100d3ee78f60ec7088b94cebab29c559196a177cf1f974bcbb24dd0ec1f1fce0007896b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, -4649475779608888166, 6135, 716, 1798843520590, '\x970093000100d383fdee00771da92bcebab29c559196a177cf1f974bcbb24dd0ec2020ce00078971919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 9182271176907145415, 6193, 731, 1798843520605, '\x970093000100d3bf79be6994a13c9acebab29c559196a177cf1f974bcbb24dd0ec2121ce0007897b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 8880430975633502765, 6251, 736, 1798843520610, '\x970093000100cf7f6dfafc52dbc0c7cebab29c559196a177cf1f974bcbb24dd0ec2222ce00078985919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 4154855569967078175, 6309, 748, 1798843520622, '\x970093000100cf7b3da0ebfb02b22dcebab29c559196a177cf1f974bcbb24dd0ec2323ce00078991919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 2105457745753871903, 6367, 759, 1798843520633, '\x970093000100cf39a90320a4f0db1fcebab29c559196a177cf1f974bcbb24dd0ec2424ce0007899b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -802336662518473102, 6425, 768, 1798843520642, '\x970093000100cf1d3816aa2141161fcebab29c559196a177cf1f974bcbb24dd0ec2525ce000789a5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -7735055247096124669, 6483, 776, 1798843520650, '\x970093000100d3f4dd870e70505e72cebab29c559196a177cf1f974bcbb24dd0ec2626ce000789ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 9113727443496367981, 6541, 789, 1798843520663, '\x970093000100d394a7903c1ed06b03cebab29c559196a177cf1f974bcbb24dd0ec2727ce000789b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -2290075888852995572, 6599, 796, 1798843520670, '\x970093000100cf7e7a76d2c154776dcebab29c559196a177cf1f974bcbb24dd0ec2828ce000789c1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -4406890369135595069, 6657, 802, 1798843520676, '\x970093000100d3e038041cc83af20ccebab29c559196a177cf1f974bcbb24dd0ec2929ce000789c4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 8813869217852600839, 6715, 812, 1798843520686, '\x970093000100d3c2d7948ed79531c3cebab29c559196a177cf1f974bcbb24dd0ec2a2ace000789d0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, -861216924424403220, 6773, 818, 1798843520692, '\x970093000100cf7a51275b12dab207cebab29c559196a177cf1f974bcbb24dd0ec2b2bce000789d4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, 4631293679994365727, 6831, 831, 1798843520705, '\x970093000100d3f40c57c5292106eccebab29c559196a177cf1f974bcbb24dd0ec2c2cce000789df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 1479113945187448355, 6889, 835, 1798843520709, '\x970093000100cf4045a9107693671fcebab29c559196a177cf1f974bcbb24dd0ec2d2dce000789e7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -2127282861774723646, 6947, 846, 1798843520720, '\x970093000100cf1486de4be5397623cebab29c559196a177cf1f974bcbb24dd0ec2e2ece000789ed919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 6856004573397363492, 7005, 863, 1798843520737, '\x970093000100d3e27a5f820f2425c2cebab29c559196a177cf1f974bcbb24dd0ec2f2fce000789fb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -6253806356434898056, 7063, 871, 1798843520745, '\x970093000100cf5f256bd5b7cdab24cebab29c559196a177cf1f974bcbb24dd0ec3030ce00078a0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 3229027020182257394, 7121, 884, 1798843520758, '\x970093000100d3a9360440be9e3378cebab29c559196a177cf1f974bcbb24dd0ec3131ce00078a18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 3393686323354155459, 7179, 895, 1798843520769, '\x970093000100cf2ccfcef77c19fef2cebab29c559196a177cf1f974bcbb24dd0ec3232ce00078a24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 6940578453691376665, 7237, 902, 1798843520776, '\x970093000100cf2f18cbbb06a039c3cebab29c559196a177cf1f974bcbb24dd0ec3333ce00078a27919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 6052179859623564977, 7295, 914, 1798843520788, '\x970093000100cf6051e354b4012419cebab29c559196a177cf1f974bcbb24dd0ec3434ce00078a34919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -8973322117016095586, 7353, 920, 1798843520794, '\x970093000100cf53fda98439a2d6b1cebab29c559196a177cf1f974bcbb24dd0ec3535ce00078a3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 2772249162585114993, 7411, 930, 1798843520804, '\x970093000100d383785b13c819749ecebab29c559196a177cf1f974bcbb24dd0ec3636ce00078a44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -2470323300768239361, 7469, 935, 1798843520809, '\x970093000100cf267901ece4c28971cebab29c559196a177cf1f974bcbb24dd0ec3737ce00078a4c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 8096359344184647802, 7527, 940, 1798843520814, '\x970093000100d3ddb7a60bd956b0ffcebab29c559196a177cf1f974bcbb24dd0ec3838ce00078a51919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 4494437264530461427, 7585, 950, 1798843520824, '\x970093000100cf705c0bed5c0a607acebab29c559196a177cf1f974bcbb24dd0ec3939ce00078a59919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -4816472197254419524, 7643, 958, 1798843520832, '\x970093000100cf3e5f72e1299dd2f3cebab29c559196a177cf1f974bcbb24dd0ec3a3ace00078a62919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 8762229517130574497, 7701, 979, 1798843520853, '\x970093000100d3bd28740e2c1aebbccebab29c559196a177cf1f974bcbb24dd0ec3b3bce00078a78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 6921258577109020141, 7759, 983, 1798843520857, '\x970093000100cf7999b1525102aaa1cebab29c559196a177cf1f974bcbb24dd0ec3c3cce00078a7c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 5316300066435567689, 7817, 991, 1798843520865, '\x970093000100cf600d400167356dedcebab29c559196a177cf1f974bcbb24dd0ec3d3dce00078a84919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 1020032474989373128, 7875, 995, 1798843520869, '\x970093000100cf49c74abe53471049cebab29c559196a177cf1f974bcbb24dd0ec3e3ece00078a88919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -6447319038688229735, 7933, 1014, 1798843520888, '\x970093000100cf0e27e221b31aa6c8cebab29c559196a177cf1f974bcbb24dd0ec3f3fce00078a96919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -5521901990945570802, 7991, 1034, 1798843520908, '\x970093000100d3a686857e61600699cebab29c559196a177cf1f974bcbb24dd0ec4040ce00078aaf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -4128371859764864138, 8049, 1046, 1798843520920, '\x970093000100d3b35e4365412ac00ecebab29c559196a177cf1f974bcbb24dd0ec4141ce00078ab7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -1431209817414803318, 8107, 1054, 1798843520928, '\x970093000100d3c6b513aaa5ff1b76cebab29c559196a177cf1f974bcbb24dd0ec4242ce00078abf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -5965117831315023265, 8181, 2069, 1798843521943, '\x970093000100d3ec23524101f0608acebab29c559196a177cf1f974bcbb24dd0ec4343ce00078eb9919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -414398619152356602, 8257, 2076, 1798843521950, '\x970093000100d3ad37a4efdd1e9a5fcea51e92b29196a177cf1f974bcbb24dd0ec4444ce00078ec0919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -5098571343945154788, 8330, 2086, 1798843521960, '\x970093000100d3fa3fc2a6c602eb06cec54777fd9196a177cf1f974bcbb24dd0ec4545ce00078ecb919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 8464438799037293969, 8392, 2091, 1798843521965, '\x970093000100d3b93e3c604629bf1cce4c3461319196a177cf1f974bcbb24dd0ec4646ce00078ed0919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -684459378931413039, 8523, 2098, 1798843521972, '\x970093000100cf7577ba3dbfa6e591cea523aac19196a177cf1f974bcbb24dd0ec4747ce00078ed491950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 4134521083876375169, 8605, 2106, 1798843521980, '\x970093000100d3f6804fd23f9bcfd1ce638a3b439196a177cf1f974bcbb24dd0ec4848ce00078edc919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -6620227166026655488, 8655, 2114, 1798843521988, '\x970093000100cf3960c50528d07a81ce24111c479196a177cf1f974bcbb24dd0ec4949ce00078ee491940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 8471560888416198676, 14269, 2563, 1798843522437, '\x970093000100cf438d996303499fe8ceb455b0849196a177cf1f974bcbb24dd0ec6161ce000790a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -3115414506449631965, 8811, 2123, 1798843521997, '\x970093000100d3a4203a77cc971900ce24111c479196a177cf1f974bcbb24dd0ec4a4ace00078eef919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532312e3939353932392c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -8350071251558979287, 9087, 2134, 1798843522008, '\x970093000100d3d4c3d30336f88523ce8cd64c0e9196a177cf1f974bcbb24dd0ec4b4bce00078ef791950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdd41baddd1341ec0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4657b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532312e3939353932392c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdd41baddd1341e00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -4987519168421720470, 9249, 2140, 1798843522014, '\x970093000100d38c1e966ff1a02929ce683e68d49196a177cf1f974bcbb24dd0ec4c4cce00078f00919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532322e303132383832352c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 8890771307498487639, 9439, 2147, 1798843522021, '\x970093000100d3bac8c5bdc7c58e6acea5da97ff9196a177cf1f974bcbb24dd0ec4d4dce00078f0791950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -1713603697887216994, 9624, 2158, 1798843522032, '\x970093000100cf7b625d661aaebf57ce04e34ca29196a177cf1f974bcbb24dd0ec4e4ece00078f1291950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 145881200818935136, 9822, 2168, 1798843522042, '\x970093000100d3e8380e840da2fa9eceacf39eeb9196a177cf1f974bcbb24dd0ec4f4fce00078f1c91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 6722461260577461782, 9965, 2192, 1798843522066, '\x970093000100cf0206462de2385560cebc7da1b19196a177cf19bd55948af9deb40101ce00078f359291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f646230353137343837666663323631392f326165666234386561323535336162312fc40d22636c69656e743a363637392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 2839991021382707114, 10692, 2206, 1798843522080, '\x970093000100cf5d4afae63d0b5616ce6464e1cb9196a177cf19bd55948af9deb40303ce00078f4391950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f64623035313734383766666332363139020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f64623035313734383766666332363139c4fa7b2270726f6772616d223a2264623035313734383766666332363139222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333930333731353832367d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532322e3037353430372c2273747265616b5f7374617274223a313739383834333532322e3037353430377d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 4701650517075602883, 11143, 2326, 1798843522200, '\x970093000100cf2769acc97ad0a7aace4a5e35059196a177cf1f974bcbb24dd0ec5050ce00078fb891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501357b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532322e3037353430372c2273747265616b5f7374617274223a313739383834333532322e3037353430372c2272756e73223a5b7b227363686564756c6564223a313739383834333532322e302c2274726967676572223a226d616e75616c2d6264666561633834227d5d2c226c6173745f74726967676572223a226d616e75616c2d6264666561633834227d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -4966726122206687674, 11297, 2332, 1798843522206, '\x970093000100cf413f9e3c2052adc3ce2c1f5e5c9196a177cf19bd55948af9deb40404ce00078fc2919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532322e323035353939382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -1989371439178461844, 11918, 2348, 1798843522222, '\x970093000100d3bb12a4e81d378e46cebc9a01009196a177cf19bd55948af9deb40505ce00078fd191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501df7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532322e3037353430372c2273747265616b5f7374617274223a313739383834333532322e3037353430372c2272756e73223a5b7b227363686564756c6564223a313739383834333532322e302c2274726967676572223a226d616e75616c2d6264666561633834222c2273746172746564223a313739383834333532322e3232303739342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234333532343535383838352c22776f726b6572223a22636c69656e743a36363739222c2273746172746564223a313739383834333532322e3232303739347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6264666561633834222c226f776e6572223a2232616566623438656132353533616231222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -2568327477215177882, 12686, 2359, 1798843522233, '\x970093000100d3e46455375975cd6ccee5b99b4d9196a177cf19bd55948af9deb40606ce00078fdc91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ef7b226964223a227365636f6e64206a6f622f323032372d30312d30315432323a34353a32325a2f6d616e75616c2d6264666561633834222c227363686564756c6564223a22323032372d30312d30315432323a34353a32325a222c2273746172746564223a22323032372d30312d30315432323a34353a32322e3232303739345a222c22656e646564223a22323032372d30312d30315432323a34353a32322e3232393737365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a36363739222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501597b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532322e3037353430372c2273747265616b5f7374617274223a313739383834333532322e3037353430372c226c6173745f74726967676572223a226d616e75616c2d6264666561633834222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333532322e302c226f776e6572223a2232616566623438656132353533616231222c226c6173745f656e646564223a313739383834333532322e323239373736317d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -1957173269972030653, 12741, 2364, 1798843522238, '\x970093000100d3dc5b77c45db6d366ce26a867889196a177cf19bd55948af9deb40707ce00078fe1919327cf0cdd41baddd13422c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -7823680501346073847, 12796, 2463, 1798843522337, '\x970093000100d3e4d6b947cf6d6b43ce8f8df2ce9196a177cf19bd55948af9deb40808ce0007903f919327cf0cdd41baddd13421c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 1289035168991239628, 12837, 2475, 1798843522349, '\x970093000100d3936cb409211e0309ce18f3596d9196a177cf19bd55948af9deb40909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 4386655659933134853, 13341, 2484, 1798843522358, '\x970093000100cf11e392a816b55dccce18f3596d9196a177cf1f974bcbb24dd0ec5151ce0007905891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532322e3037353430372c2273747265616b5f7374617274223a313739383834333532322e3037353430372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6264666561633834222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333532322e302c226f776e6572223a2232616566623438656132353533616231222c226c6173745f656e646564223a313739383834333532322e323239373736317d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -8957939938511776196, 13399, 2492, 1798843522366, '\x970093000100cf3ce08814ca457005ceb455b0849196a177cf1f974bcbb24dd0ec5252ce0007905f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 8172085900708175230, 13457, 2499, 1798843522373, '\x970093000100d383af01164db8963cceb455b0849196a177cf1f974bcbb24dd0ec5353ce00079067919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 9038304198362404080, 13515, 2503, 1798843522377, '\x970093000100cf716914d441b05d7eceb455b0849196a177cf1f974bcbb24dd0ec5454ce0007906b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -7747756215744832538, 13573, 2507, 1798843522381, '\x970093000100cf7d6e81c80b5014f0ceb455b0849196a177cf1f974bcbb24dd0ec5555ce0007906f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -7359490964248760847, 13631, 2514, 1798843522388, '\x970093000100d3947a70c56a345be6ceb455b0849196a177cf1f974bcbb24dd0ec5656ce00079073919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 5601581211423944507, 13689, 2519, 1798843522393, '\x970093000100d399ddd5f5d4416df1ceb455b0849196a177cf1f974bcbb24dd0ec5757ce0007907b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 2213125247409417131, 13747, 2523, 1798843522397, '\x970093000100cf4dbcd06eef6d2f3bceb455b0849196a177cf1f974bcbb24dd0ec5858ce0007907f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -1735536917166738197, 13805, 2527, 1798843522401, '\x970093000100cf1eb699afd7496babceb455b0849196a177cf1f974bcbb24dd0ec5959ce00079083919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 7688475321122674765, 13863, 2531, 1798843522405, '\x970093000100d3e7ea225e7db334ebceb455b0849196a177cf1f974bcbb24dd0ec5a5ace00079087919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -6951674281652757056, 13921, 2535, 1798843522409, '\x970093000100cf6ab2f391bbdfd84dceb455b0849196a177cf1f974bcbb24dd0ec5b5bce0007908b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -1921724703613338138, 13979, 2539, 1798843522413, '\x970093000100d39f86b11287de5dc0ceb455b0849196a177cf1f974bcbb24dd0ec5c5cce0007908f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -2941964851702132714, 14037, 2546, 1798843522420, '\x970093000100d3e554a9905508bde6ceb455b0849196a177cf1f974bcbb24dd0ec5d5dce00079093919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 7191129370407593703, 14095, 2551, 1798843522425, '\x970093000100d3d72c0a8df89c1016ceb455b0849196a177cf1f974bcbb24dd0ec5e5ece0007909b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -2543246241240471474, 14153, 2555, 1798843522429, '\x970093000100cf63cc060fe905e6e7ceb455b0849196a177cf1f974bcbb24dd0ec5f5fce0007909f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 4867715422793342952, 14211, 2559, 1798843522433, '\x970093000100d3dcb49304ae83a84eceb455b0849196a177cf1f974bcbb24dd0ec6060ce000790a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 5550776031126839396, 14327, 2567, 1798843522441, '\x970093000100cf759107be6723e014ceb455b0849196a177cf1f974bcbb24dd0ec6262ce000790ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 5105373673555125945, 14385, 2571, 1798843522445, '\x970093000100cf4d0851641b116064ceb455b0849196a177cf1f974bcbb24dd0ec6363ce000790af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -4004608120416388940, 14443, 2578, 1798843522452, '\x970093000100cf46d9ee4e81e266b9ceb455b0849196a177cf1f974bcbb24dd0ec6464ce000790b3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -5841230235870234878, 14501, 2583, 1798843522457, '\x970093000100d3c86cc621bdefb8b4ceb455b0849196a177cf1f974bcbb24dd0ec6565ce000790bb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -881402253248624959, 14559, 2587, 1798843522461, '\x970093000100d3aeefc80c73aef702ceb455b0849196a177cf1f974bcbb24dd0ec6666ce000790bf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -2450469751799359353, 14617, 2591, 1798843522465, '\x970093000100d3f3c4a1520ee306c1ceb455b0849196a177cf1f974bcbb24dd0ec6767ce000790c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 2080308171189489352, 14675, 2595, 1798843522469, '\x970093000100d3ddfe2ebe6f28d887ceb455b0849196a177cf1f974bcbb24dd0ec6868ce000790c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 4912361616771687422, 14733, 2599, 1798843522473, '\x970093000100cf1cdebd427f178ec8ceb455b0849196a177cf1f974bcbb24dd0ec6969ce000790cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 1959734670817912589, 14791, 2614, 1798843522488, '\x970093000100cf442c36dd17f0a3feceb455b0849196a177cf1f974bcbb24dd0ec6a6ace000790d6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -8448336640817095856, 14849, 2619, 1798843522493, '\x970093000100cf1b32604ccc1e670dceb455b0849196a177cf1f974bcbb24dd0ec6b6bce000790df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -5928108212193792660, 14907, 2627, 1798843522501, '\x970093000100d38ac17a961d2e1b50ceb455b0849196a177cf1f974bcbb24dd0ec6c6cce000790e7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -4178860757440138792, 14965, 2638, 1798843522512, '\x970093000100d3adbb20fd4e1ced6cceb455b0849196a177cf1f974bcbb24dd0ec6d6dce000790ee919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 4818337455906826219, 15023, 2644, 1798843522518, '\x970093000100d3c601b4481af5f1d8ceb455b0849196a177cf1f974bcbb24dd0ec6e6ece000790f7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 859936960495022898, 15081, 2652, 1798843522526, '\x970093000100cf42de2c63334927ebceb455b0849196a177cf1f974bcbb24dd0ec6f6fce000790ff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -9042874251947523000, 15139, 2663, 1798843522537, '\x970093000100cf0bef1c1c0388f332ceb455b0849196a177cf1f974bcbb24dd0ec7070ce0007910b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -4918032557146305356, 15197, 2670, 1798843522544, '\x970093000100d3828141c770244448ceb455b0849196a177cf1f974bcbb24dd0ec7171ce0007910f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -812247548776501752, 15255, 2682, 1798843522556, '\x970093000100d3bbbfa372357d0cb4ceb455b0849196a177cf1f974bcbb24dd0ec7272ce0007911a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 542806701197535351, 15313, 2694, 1798843522568, '\x970093000100d3f4ba5128697eae08ceb455b0849196a177cf1f974bcbb24dd0ec7373ce00079123919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 2073824204482439278, 15371, 2709, 1798843522583, '\x970093000100cf07886fd19e94a877ceb455b0849196a177cf1f974bcbb24dd0ec7474ce00079132919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -9215815180820561779, 15429, 2720, 1798843522594, '\x970093000100cf1cc7b4205ac8686eceb455b0849196a177cf1f974bcbb24dd0ec7575ce00079143919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -1263852243607486518, 15487, 2730, 1798843522604, '\x970093000100d3801ad8eba789c08dceb455b0849196a177cf1f974bcbb24dd0ec7676ce0007914b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -8138508275212571238, 15545, 2742, 1798843522616, '\x970093000100d3ee75e514a331ffcaceb455b0849196a177cf1f974bcbb24dd0ec7777ce00079156919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 3480306375861226866, 15603, 2751, 1798843522625, '\x970093000100d38f0e35d7e660ad9aceb455b0849196a177cf1f974bcbb24dd0ec7878ce00079162919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 5443894116604842732, 15661, 2758, 1798843522632, '\x970093000100cf304c88359abc4d72ceb455b0849196a177cf1f974bcbb24dd0ec7979ce00079165919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 3227818907167963128, 15719, 2769, 1798843522643, '\x970093000100cf4b8c98db271212ecceb455b0849196a177cf1f974bcbb24dd0ec7a7ace00079174919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -5638113787489954163, 15777, 2778, 1798843522652, '\x970093000100cf2ccb8431c10937f8ceb455b0849196a177cf1f974bcbb24dd0ec7b7bce0007917b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 4827929339188781019, 15835, 2784, 1798843522658, '\x970093000100d3b1c16561dd6dd68dceb455b0849196a177cf1f974bcbb24dd0ec7c7cce00079183919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -8104342990536872148, 15893, 2794, 1798843522668, '\x970093000100cf430040278f089fdbceb455b0849196a177cf1f974bcbb24dd0ec7d7dce00079186919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -3038038154372838886, 15951, 2803, 1798843522677, '\x970093000100d38f8796fd1f1f6f2cceb455b0849196a177cf1f974bcbb24dd0ec7e7ece00079196919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 4662557238843927683, 16009, 2811, 1798843522685, '\x970093000100d3d5d6b86512860a1aceb455b0849196a177cf1f974bcbb24dd0ec7f7fce0007919f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 5524900924296582650, 16069, 2819, 1798843522693, '\x970093000100cf40b4bb1afe37ec83ceb455b0849196a177cf1f974bcbb24dd0eccc80cc80ce000791a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -9130235602658272610, 16129, 2826, 1798843522700, '\x970093000100cf4cac641e53ecd5faceb455b0849196a177cf1f974bcbb24dd0eccc81cc81ce000791ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 8531874160778433550, 16189, 2831, 1798843522705, '\x970093000100d3814ae317ebedda9eceb455b0849196a177cf1f974bcbb24dd0eccc82cc82ce000791b3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 4179153626139729515, 16249, 2842, 1798843522716, '\x970093000100cf76674e586d88540eceb455b0849196a177cf1f974bcbb24dd0eccc83cc83ce000791b6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -6426454308858964026, 16324, 3855, 1798843523729, '\x970093000100cf39ff5614b3d81e6bceb455b0849196a177cf1f974bcbb24dd0eccc84cc84ce000795af919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -304180600143293305, 16401, 3859, 1798843523733, '\x970093000100d3a6d0a5dadb2ed7c6ce504501749196a177cf1f974bcbb24dd0eccc85cc85ce000795b7919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 1120527627529901081, 16475, 3865, 1798843523739, '\x970093000100d3fbc7555b14e4d487ce24d44c029196a177cf1f974bcbb24dd0eccc86cc86ce000795bd919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 801823838849703867, 16538, 3872, 1798843523746, '\x970093000100cf0f8ce9f0bfee5419cece934d919196a177cf1f974bcbb24dd0eccc87cc87ce000795c4919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -2433088781921930686, 16668, 3884, 1798843523758, '\x970093000100cf0b20a6887f139fbbce807121339196a177cf1f974bcbb24dd0eccc88cc88ce000795d091950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -943334202590029790, 16751, 3898, 1798843523772, '\x970093000100d3de3beea4d68e3242ce324da23c9196a177cf1f974bcbb24dd0eccc89cc89ce000795db919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 8258760511966388511, 16803, 3911, 1798843523785, '\x970093000100d3f2e89a8a6e251822cef0c639fc9196a177cf1f974bcbb24dd0eccc8acc8ace000795eb91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -255882302440640072, 16961, 3918, 1798843523792, '\x970093000100cf729d02edc8c7a11fcef0c639fc9196a177cf1f974bcbb24dd0eccc8bcc8bce000795f2919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532332e373930353030322c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -3406456507332740809, 17238, 3934, 1798843523808, '\x970093000100d3fc72ec66d2b771b8ceef68e0129196a177cf1f974bcbb24dd0eccc8ccc8cce000795fb91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdd41baddd13424c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4667b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532332e373930353030322c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdd41baddd1342400c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, -265872467680018350, 17401, 3944, 1798843523818, '\x970093000100d3d0b9d5dad19d3937ce3e4e0e599196a177cf1f974bcbb24dd0eccc8dcc8dce0007960b919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532332e383136303531372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 570855837807913962, 17592, 3958, 1798843523832, '\x970093000100d3fc4f6e6638604052ce9294bb3e9196a177cf1f974bcbb24dd0eccc8ecc8ece0007961991950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -7650360007250407345, 17777, 3975, 1798843523849, '\x970093000100cf07ec165c267fabeace2aa455459196a177cf1f974bcbb24dd0eccc8fcc8fce0007962b91950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 6771355714880734986, 17975, 3988, 1798843523862, '\x970093000100d395d4761b53fc104fcecb7464d79196a177cf1f974bcbb24dd0eccc90cc90ce0007963891950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 7432142879177980052, 18117, 4032, 1798843523906, '\x970093000100cf5df8b0258147070acec18bea6f9196a177cf0c94ce470f74bf0a0101ce0007965e9291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f306234626234303861316164663861632f633761383334376533653438373064612fc40d22636c69656e743a363637392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 5364978467928842206, 18840, 4051, 1798843523925, '\x970093000100cf67244692495a3894ce7aaaa2f69196a177cf0c94ce470f74bf0a0303ce0007967891950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f30623462623430386131616466386163020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f30623462623430386131616466386163c4f97b2270726f6772616d223a2230623462623430386131616466386163222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333930333731353832367d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532332e393234333338332c2273747265616b5f7374617274223a313739383834333532332e393234333338337d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 4992966842012638866, 19292, 4162, 1798843524036, '\x970093000100cf4a743b7de0849fdece016de76d9196a177cf1f974bcbb24dd0eccc91cc91ce000796e391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532332e393234333338332c2273747265616b5f7374617274223a313739383834333532332e393234333338332c2272756e73223a5b7b227363686564756c6564223a313739383834333532342e302c2274726967676572223a226d616e75616c2d6630306264323832227d5d2c226c6173745f74726967676572223a226d616e75616c2d6630306264323832227d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 826079914211825699, 19445, 4173, 1798843524047, '\x970093000100cf454a94e391779e92ce5211dcc19196a177cf0c94ce470f74bf0a0404ce000796f2919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a363637392c2273696e6365223a313739383834333532342e303436323632372c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -1890617652301962811, 20067, 4198, 1798843524072, '\x970093000100cf0b76d34e22ae5823ce09d1892b9196a177cf0c94ce470f74bf0a0505ce0007970491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e27b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532332e393234333338332c2273747265616b5f7374617274223a313739383834333532332e393234333338332c2272756e73223a5b7b227363686564756c6564223a313739383834333532342e302c2274726967676572223a226d616e75616c2d6630306264323832222c2273746172746564223a313739383834333532342e303634333033362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353234333532343535383930362c22776f726b6572223a22636c69656e743a36363739222c2273746172746564223a313739383834333532342e303634333033367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6630306264323832222c226f776e6572223a2263376138333437653365343837306461222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -1821229171013846815, 20831, 4218, 1798843524092, '\x970093000100d3e5c32d431c7561c5ce1e5a7b039196a177cf0c94ce470f74bf0a0606ce0007971891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ee7b226964223a227468697264206a6f622f323032372d30312d30315432323a34353a32345a2f6d616e75616c2d6630306264323832222c227363686564756c6564223a22323032372d30312d30315432323a34353a32345a222c2273746172746564223a22323032372d30312d30315432323a34353a32342e3036343330345a222c22656e646564223a22323032372d30312d30315432323a34353a32342e3038323439325a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a36363739222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501597b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532332e393234333338332c2273747265616b5f7374617274223a313739383834333532332e393234333338332c226c6173745f74726967676572223a226d616e75616c2d6630306264323832222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333532342e302c226f776e6572223a2263376138333437653365343837306461222c226c6173745f656e646564223a313739383834333532342e3038323439327d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 2172462608933028357, 20886, 4225, 1798843524099, '\x970093000100d3e6b9b1b7df23f8e1ce807286679196a177cf0c94ce470f74bf0a0707ce00079725919327cf0cdd41baddd13428c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -598715125670659865, 20941, 4310, 1798843524184, '\x970093000100cf1e26233b8d458205cecd95884f9196a177cf0c94ce470f74bf0a0808ce00079777919327cf0cdd41baddd13427c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, -1338659651547196829, 20982, 4317, 1798843524191, '\x970093000100d3f7b0efc3ecbf38e7ce37a2ed2a9196a177cf0c94ce470f74bf0a0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -8025578833713136229, 21486, 4335, 1798843524209, '\x970093000100d3ed6c2023b2619263ce37a2ed2a9196a177cf1f974bcbb24dd0eccc92cc92ce0007979391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834333532332e393234333338332c2273747265616b5f7374617274223a313739383834333532332e393234333338332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6630306264323832222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834333532342e302c226f776e6572223a2263376138333437653365343837306461222c226c6173745f656e646564223a313739383834333532342e3038323439327d0000c2c200c2c2c20090cf0cdd41baddd134160001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1504932285674013338, 0, '\x78019b7c9ee7aee3ae96c4f87370c61d0641062038c200178133268324ce310189b3c21de7181c18180e314e68600000214e1b05');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1504932285674013338, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4529120777796717537, 0, '\x78019b7cb9b9225af88464c9bcf33c771d77ddbd6822768741d046f42cf38c73bb36cd093dc20013978131c426db3030309c63021267857bcf313830301c629cd0c0000025fd1f4c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4529120777796717537, 1, '\x7801014100beff97909090909292cf2e585f3cd3e2179394cd02190a80a092cf1f974bcbb24dd0ec94cd03983581359d02c215cf0cdd41baddd1341600009090c2000000c2a0909015fd1e45');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4529120777796717537, 2, '\x7801cd54cb8a1b47141d0d8c137b862118821f8b208a848444a3aeee9e7e09b230b621e03809c1ab094194aa4b3d356a7575ea31e389e87f0882261b7f49d6ed75c807f817bccf2abea59e96ec89bcc82e9240d4adfb3875ef39f7f717cb667fcaa5d2cee452335537bb3bffecedf57696cd416ba6221746d6cd5e26192b7abbbb707515c1e6a5beac9b9dd6ffb0f567cf4b2e799141444e3493376ef4fe3c78f5e08f577f1ddf59369fff628404b39349614ae55c0839635239f8dd0fa99b8f16a82073864668951755b76ead13dd5f369f7489cec444392b97cf3c0c074769c85fbfeccdde4dd0873b3440299bf2826b2e0a345aa0192f52a8a0e8294b4dcee09e4a7b8370dfefbbf0fd124cfa57303c365294ccf98148aec046b4b6af5768140fd084d099984ec77072877880ce38dc4a7bc4435c0d50c60a068f5ed574a184914a48f08d92383ef6030f0fdd00278107a994968cccc6f006a9b77b70352e89510c706b69d800e544e9b1963ccb182445735218921f25511af949ea0256c9a890a90d80e22b6f652865cac2dd4000dce20270428a2099a651eca6e134a6219e04906315c68a36cb26c84b8218e3a83afc780f68e1bd7726e73063783e0c2aa4714063771ac629217e50377f2f50294526c91c2a5fbf86caa7624382ffcf0ce762c517a08e294b21f5908a7909239ef09cebcb61db7240af403b948d815f74a60c3cd14fb01fb941ec85d5e1a195d9575dd372012e6b26dbd375554475335d4043145003d19cb342438992c364c3304aa01a2f2828a69baa9b0c93247413cf032f26e7dcf21538704e72638545bef911d347e2fc5befa4a4c577f8fbb3ece2e9a3075fa3ea830f773bd1de5d36783b44c5e6a43c15925dc799d4cdc3ff821304805ddff7c3e3b7707ad5cd9b6bc1df5b36f73b10d2581ed9957525785c37af17c876a15d1596258e87bde808bbf07be679a3e360e4e113e7dfdae8946f83b785d8115a2d5af56c73187a5188a3e804fcaed4b1ddcbeac4b55e9bc5018368b71f646e87b99a22f808a3814e7642a928ec52ba5277a7f9eaf66dcb9c2fba8ed88d67363d49892613a298c38ba3549889ae9b670ba42f4b9bb1b341d6b7d76bbf0b023b150688658922f29459b279180f8301b418f8f31322451f9afd73757060517cfa1e14f0888978eeb47f75f3648da0b55cafbfb6da659a8b0c8a6eeabb6dfd941118835bedeff7767e5b7dde006fbd2a18');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4529120777796717537, 3, '\x78019b3e61cab4f33c771d77ddbd68227e8e552d860144441c5e70082e2c0117ae461696840bf7200b4bc185a70085278000003bac2ec9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4529120777796717537, 4, '\x7801ed564b6f1331106e9a42a16dd207202140a8b24045659bf56eb2afdc10e28ec40d842267d79bb849d6c1f6d29628ffa15215f15f38710867c4811bbdf04b98cdb359d1a63d70a9480ed1d89f67c6f3cd7ccee7e3e35f0bf74ffa6b211352e93e6ff25864bea616167bfdaca04126935938e9af0ca1351ed12c00cf984bbdfe92e43cca6613dcea10475b6d7574038023bb7aa4a84cecfc68ffb0cd048b6a3761e9f987980ba2a8dee47e43ea03c0531327968e673fcef215f1b77afd971d54e752a132f29b8c460a69a8cd0254b66dc7d39064914f51d9703cd72d152dc32b789e6d78a609282a5a4c49d8ec2e2f67beaf9dbef872faa30465c37f4f58d21669d7b9a0e9acbddb90f5cef8504df0b82df5032e1a54c83496ac00f6c9182b1551f1b4243c56557ea80f7f5601f8ec1c604014a912497516ed053caeaa3500bf1983f77975ea138c492ea1edbb96ef1aa1ed0684142dddf2c2c0718dc00e5ddfc6552b9d6d9003bfe6b97e3fc205198f2058ca711e8e3d3ef758726b7a09c87aafffb38322d20202d1a06db6e136c06f4043163105a151b9831a2c02ba91f4eb34889b14f67d91ec20bc5ddc36e0bb0b4bea132cbc8a056f53fd35114cc21a512ae963e800574355e237781856927e28600ded33d81589890bb8aba11a8d2874f120a601216221b9983696890b86853dcb045752094a1a15b8a680b61cb7de14d1cde79351da1d1768762e12c266a7c2c01bf3ebb9d9fb96b1af63b53424e2086878d799500c749fa92a90a504abd528d0815a248a4973cf7302a7e80506eabed750934855b900925f5f043a1e8ce948c24d546ac0c6d6fcf26f41f97fff2f7fbafcc930c014d059c64cc7c68e0d93329d4018a991918cb4e20d0a13ec61cb04d1364b96e5ba7649434351059a87523fd07818e40b62742fd1001ae20730dce036ad87e09bc94a9d36217f2562dacd6f66af36b977aef840814a98b6e538c5e2cc03b5b13179a01efd1ba5bfdbebe766ca9acb4d423e9cabe6f7a0fddf5ecff69fa31e204fd4e72218b4f8486b64ecfb54262fc9e86f07b00a2a7541970d82d068e8657ac8f42c1763a79bdf5a5a3886cf1f7ea925e5');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 568819846882266679, 0, '\x78019b7cde45c7ecaef887c5ffcef3dc75dc75f7a289d81d06c10aadb35ceae7b6846e6839c20013578231c426573030309c6302126785fbce313830301c629cd0c0000055192021');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 568819846882266679, 1, '\x78019b3e0108264f3aaf17116f73f991f8e429679924b91a164c3a2fb937744ad7cf7b5ba69ce55c0d16909fee7d7a93ef853753ce72a9673666ce653aa4759ee7aee3aebb174dc41818264c38c4c0c07068c1840900b67327cd');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 568819846882266679, 2, '\x7801cd574d6fe344186e2b7561b7a5c04ab0d0b26d76caaab0a4c9781cc776250e2b8a84c4b28bd072a00855637b9cba713c666cb75b22ff0714c9e2bf703667c49dfd0b70860bbc13c74e9a26552beda149a4c833efc733cf3cf3bee35ffe5c786f90afb89e88e2a67516b328cb9716fe5b5e5e5c18e4abc5b0cd7d9e882c5fee08c682c5a525981a79b05e189f65f94261bf56d8b317a127bca0031e3e8d99b8756bf1f7d5978f7f7df947ebde20dff931e102869b1dc193306a9e72d165226ae2f31f9ae56ff551407b0ceda1615c94deb953055abf6a20c5cdf2b7ab4011b379e0a0746bab8a541be49b25a4636e45cd61b28704c343338a0169f6db62b78a309cadc11caa2387b95ee0c51e0fd05e1f753d88bc8722fb883989cf60de167206e19a5a53e0fb0886e29f60e0f344f09035bfa6c28b608cc6b1e431427b461d59d4ee72d73d8427a581ebe8d88359211f7103a775d4610103fa863915489188880bb0d54dc368a91ac10d45c3a6462054140b46bb87b00611cfb6f0a2c390261103dcb148581df9348a0f63e1753a0c82a21e0d12eaef9abaa3aba6a3005601040a473a40f2a17594d8368b24dc3104c0cd4f012784d04cd7d10dc569bb86ddc6960631866e2c28a28c9d88a91918ebe9da3bcb203032774f4e402db07cd8a8b66d68b6a1b86dc3a154d5b2fc9f3e0a05ef08da83ccd3d390f9888fe57473f6b0c7877a01e92461c845dcb0792f842db63cdf8bcf1a05e5803e825368b343d097dd8d1258a26a6255573483b4d3b5357960b7ce9156887d4ac9c795928be99b43c305299306d6b516d6e72a796c7045215b8ecba86db4ae2864883f1632a1ccb55a06a344d3546ac9c33053c8a44188a9eb6d25dd7e2485accedf934ac98e8535456f19baebdaa4ad9859feefa492a7a7c74abe697bf82aa4bcbd2da5fc49499bcf41ed5551964fd3ad42cf72b70f673b822a876cdf63410c0c851e14a9765b37413e5e60431b290b9462364c13582604ac98e879b2f442393ba17e22bb0dfde21b6ceff39327e420b483a7f8d971e7f4abfdc79fa2f4b5d797ca4e065d13cf8618b11e0d8fb860d338615b3fbb0e4ea8e5585155b5dd9ac049d2dbb7abdef5fe20af9f07519df91944297696b36b01508028cd2440e1a53ca94ffdef88991cecf316f0748ad20fee573c6d0e72650ec4794429ecba44c141558861106d02284937372ba2b606f97a894224b277c80bcfa834e22cffab8fa45c8a8b862c894d8289be8b15f83d2764afa5ed117cd0bcd80fcb6e2f9d67b9801087fd5776cc59060da2b7b1ae1f80dda823ceb692bd519156e3cb0228b6b83b41e442f543b9830d4f62682152ca0e0fe44564d4d1cb3e9fdebd2b8fd8c639462ae5c8d503257f8f28199798199c908a9389d27a392744aee2324e6401c5bad9ba9c93b2ccbe324e767624271f959cc89b5f32d68943636ad18835bd60d7e1891567f9f33e8acf42c97239060b9bbcb0d64a2718b7790255495619ee3b4c562a827103f4ea39507cbe4734a881007f485757258a0fe7a0808db5f88b66f197e55f56088a91e9fcd5a8bc54fabc0349c7f99522bfc328485349575664e28fa71257a2289732b1fe6fabec17d73f124de9750d021e3c90381ecec331c5c0930a43b5d6d10e8c1054c357a0a05693a9570bcf8997a1f57539fec668fcfcdbd0bbf7e4db50e953be0e151e6f8e3ca6df873636aaba74ffe7e1e77f0897582c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 568819846882266679, 3, '\x78019b3e61c6b4f33c771d77ddbd68227e8e552d860144441c5e70082e2c0117ae461696840bf7200b4bc185a7200bcbc28453ac9085e5e0c2dec8c2f270e118646105b8703250780208000083ec5893');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 568819846882266679, 4, '\x7801ed974d6fe34418c79b6da1b06dd36e8152b6a5db9d34dbdd924dec49c62fbd01e28e041740a8f2cb38f526f584b1cdee52e53b54aa22be0b270ee68c90e0c60a894fc23376ec246e5e0f2ba16adb433533ff7966fcbccdaf3f5f5dfdbd245d47eb8ecbfda066b1360b79e1d7dcc49d5eb4cca95d281496aea3bb89b4c93cba0cc2a1e14a2f5af119f39697856e2dd1d18b4ef0f22d10f6c7e6cb80fa625cecafbfe8b8dcf59a6fc3d4273f848c1b01adb599d5f26bb1a08c2531aa49a33feaea82fa777ad1e797e89cf9013a4556dba55e802aa8e3dae8545154bd827cd7b3283a95555dd31a7522eb555d57641d6350517ee1063e2c7657570bbfafbffaf497577f3476af2369fc857d7a6174ce19a7f95bebefc2ad8fd34d4dcec28e5f7bce788b723faf35ee82f628d5fa8111840397b03030d98b5af2670d848f27086d23304cc3a735d77b6ab3d00cd641fc552a7ec6cc814d18647771144b2396263b8a661b469dd488eed8aa26db8aa3598a6492fc6ded0db08b27dafd113ed0651e1c96335c846d0713b789afa67348367bd15f97c8332e2080284e9b43f81a88af4d1dd77303381a9d5ea296eb41b8916f9d533b6c5358b7b85841d261fd5086df13980a7e82892f42ce3ab4f6a5c15d1fe68c2010790c19a0559069582de63867221faa52053d7361958ba15495ba15d4a41e852c8ecf94e18890fb8c0f120b4b5599483ac160ca0f38355a67f0991cd2324dbd81a25b2c8a523a491d345a172260a355214b5bb3fd79aff75b41b98ddeaa201e7a1086ef2eb31043b887bc0ac10ab8db6c520807ba30bcd0683fd5555badebb68cbadf5750dbf083b32992e2e61d08c7fd341ce2b8ac4bc5d1d89eedfe6d70ffbf6fdc9f77bf2806a8023a1a31ac2a92aa40a50c2a104aaa3f10251db016850ad62582a169e306219aa6342a2869aa10e6a4d5c73d1e0a79ca19dd3912a082d873286e309bef8760dbf5cfce691bee1ff090768bf79617abdcf7167ca0a04b6085a86abd3ef2406d6d650fd4feebe9f4eff7a28d11b76e6c6447eecdece61f40fa7f7b3bd37f46f780f6442dc6ed38c5fbbdc60f2d8bfae225e963074415bad4942c8b0fa15e6265b009eb449324b55bdc5e81b4dbf0e124cfeef3dc0e34a5d1990f13a0dbd98941ad2f1644b70bd2b5a1f1477da4dbdd15caf5fe4acc74f7419a4ec45027263653459feaf660ae92b6cbe4f54a14e3b14eb6f617ddf0712ffa6c11aec332701dd13110df10d6edef67297c701dc9136e3c89eb647a00d79e8feb64e70168cbe909827080eb32a78c80dd21289f4c52de20bb87a0fe3a55c36b346455bc4d2966daa64464b5a1a98e636100dc1a36a86336346a6042ea8629e79802630486eb930d676c97b75c827d0f26ef139f4ee7d11cf5a23fb38e9178ea7f8c77b82aa9a421a913e92e15744b255154b97f7ab24cb849779894e7f0e82368b0e416ba6b06dd8157c7d09d693bd4b0b4c614ba1b484a4782eef6d28c8de96e341cc773f8ff18fcffcf1bff27749d39771c7ae12ac692aa03ad2d42771a5980eed223a6c0ddd015d36737df116fc05de99180bb452af7f1a27407379708d17560dfa177aa5ccede29f49abafd933cde21949df97076433f81f4ffe656a6ff78bc1b4a9f79f02e6e5353f26c2cde892cd6555591bba5e395a52bf8f90f5fe754da');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
