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
CREATE FUNCTION quorate.quorate_publish(_store text, _slot bigint, _chain bigint, _writer bigint, _parts integer) RETURNS boolean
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
    DELETE FROM "quorate".quorate_log WHERE store = _store AND slot <= head.snapshot_slot;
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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -8713839832715668334, 374, 519, 1798704210054, 740, '1798704208553462/base/16384/', '7725375716249206294/00000001/16384', 926385059984277208, 926385059202435682, 2, 20180, 0, 3199091500885030290, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 167, 4387741226265376026, 20727, 8497, 1798704219018, 1092, '1798704208553462/base/16384/', '7725375716249206294/00000001/16384', 926385063087631031, 0, 0, 0, 120, 1500649010171896938, 5, 14269);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 2930639556638800186, 77, 70, 1798704209605, '\x970093000100cf0cdb2e4d9afd8a62009196a177cf33405147b509a2540101ce005ec35b9291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 4107826456387185334, 96, 180, 1798704209715, '\x970193000100000090cf0cdb2e4dc9977ed800', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 2701088288840643681, 176, 274, 1798704209809, '\x970093000100cf3901ee65dbe8eab6ce148f51439196a177cf1f7a7bfa068937e30101ce005ec42c9291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 2350998067238712448, 217, 306, 1798704209841, '\x970093000100cf257c317cdb507461ce28cac46e9196a177cf1f7a7bfa068937e30303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 5934825272854198456, 333, 488, 1798704210023, '\x970093000100cf20a06c493964b480ce28cac46e9196a177cf2241179c9da5b2ed0101ce005ec500929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -8713839832715668334, 374, 519, 1798704210054, '\x970093000100cf525cbc24407c38b8ce9e2c857e9196a177cf2241179c9da5b2ed0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 8768427705855172484, 7168, 2652, 1798704213173, '\x970093000100d3d950e202de3a637dce6ad13ee79196a177cf29e8ea50791e9a843636ce005ed147919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 7370292764499030053, 7226, 2684, 1798704213205, '\x970093000100cf79afb68a9630df84ce6ad13ee79196a177cf29e8ea50791e9a843737ce005ed16f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 3895891457113652564, 7284, 2720, 1798704213241, '\x970093000100cf66488a384698b025ce6ad13ee79196a177cf29e8ea50791e9a843838ce005ed188919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 6775728956297806230, 7342, 2748, 1798704213269, '\x970093000100cf3610fca390bcfd54ce6ad13ee79196a177cf29e8ea50791e9a843939ce005ed1a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -3864264083169293922, 7400, 2796, 1798704213317, '\x970093000100cf5e0839961e758196ce6ad13ee79196a177cf29e8ea50791e9a843a3ace005ed1d4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -4789869984392902687, 7458, 2840, 1798704213361, '\x970093000100d3ca5f604a4464c99ece6ad13ee79196a177cf29e8ea50791e9a843b3bce005ed204919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -2990980760678890232, 7516, 2884, 1798704213405, '\x970093000100d3bd86f6a083f487e1ce6ad13ee79196a177cf29e8ea50791e9a843c3cce005ed22b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 6090429142425105497, 7574, 2900, 1798704213421, '\x970093000100d3d67de6d855b50508ce6ad13ee79196a177cf29e8ea50791e9a843d3dce005ed246919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 7039873655518388343, 7632, 2933, 1798704213454, '\x970093000100cf54858d095bef7459ce6ad13ee79196a177cf29e8ea50791e9a843e3ece005ed264919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 7768325108790227795, 7690, 2956, 1798704213477, '\x970093000100cf61b2a7ca74cde077ce6ad13ee79196a177cf29e8ea50791e9a843f3fce005ed280919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -6714076088968236882, 7748, 2992, 1798704213513, '\x970093000100cf6bcea28731307353ce6ad13ee79196a177cf29e8ea50791e9a844040ce005ed2a5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 1152612222795845437, 7806, 3040, 1798704213561, '\x970093000100d3a2d2cf5eaa1ab0aece6ad13ee79196a177cf29e8ea50791e9a844141ce005ed2c8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -1286869431944428549, 7879, 4070, 1798704214591, '\x970093000100cf0ffee6b5b7850f3dce6ad13ee79196a177cf29e8ea50791e9a844242ce005ed6dc919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -8140565992551069437, 7954, 4098, 1798704214619, '\x970093000100d3ee241f11dca4c3fbcee221e10e9196a177cf29e8ea50791e9a844343ce005ed6f8919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 4172013216249619909, 8026, 4140, 1798704214661, '\x970093000100d38f06e65c3f5e4903ce1d16cf179196a177cf29e8ea50791e9a844444ce005ed720919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 4775320093719724797, 8088, 4160, 1798704214681, '\x970093000100cf39e5f7ea78cb25c5ceb2d2b1f99196a177cf29e8ea50791e9a844545ce005ed730919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 4897067146649634011, 8217, 4200, 1798704214721, '\x970093000100cf4245585312f302fdce429516a49196a177cf29e8ea50791e9a844646ce005ed75991950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -7669277640068806915, 8298, 4226, 1798704214747, '\x970093000100cf43f5e09fc54984dbce43a4a64c9196a177cf29e8ea50791e9a844747ce005ed778919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -1737390509353176125, 8348, 4256, 1798704214777, '\x970093000100d39591409eb3da46fdce5c3fac439196a177cf29e8ea50791e9a844848ce005ed77d91940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 2687059743097372849, 8505, 4270, 1798704214791, '\x970093000100d3e7e38c896dde73c3ce5c3fac439196a177cf29e8ea50791e9a844949ce005ed7a4919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393633332c2273696e6365223a313739383730343231342e373839383831322c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -8382222388919714351, 8667, 4280, 1798704214801, '\x970093000100cf254a5a99859240b1ce312b536c9196a177cf29e8ea50791e9a844a4ace005ed7a9919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31393633332c2273696e6365223a313739383730343231342e373934333439372c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -4921317972600065947, 8855, 4330, 1798704214851, '\x970093000100d38bac5d25f01d3dd1cef272ee269196a177cf29e8ea50791e9a844b4bce005ed7e091950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -2393698124908616154, 9039, 4380, 1798704214901, '\x970093000100d3bbb3f760d06d7065ce1646b6bd9196a177cf29e8ea50791e9a844c4cce005ed80a91950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 3118498117746627016, 9236, 4424, 1798704214945, '\x970093000100d3dec7e03cdd4da626ce651f75079196a177cf29e8ea50791e9a844d4dce005ed82891950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 4424518607512680654, 9379, 4499, 1798704215020, '\x970093000100cf2b472183fd0311c8ce5ed66f809196a177cf32e02bc9e55769db0101ce005ed88a9291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f316537373962633938353732356238622f346163383766653563306438656363392fc40e22636c69656e743a31393633332200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -3911632488133556676, 10106, 4556, 1798704215077, '\x970093000100cf3d670c3b3ee638cecef7a29eb49196a177cf32e02bc9e55769db0303ce005ed8c091950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862c4fa7b2270726f6772616d223a2231653737396263393835373235623862222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231352e303733323431372c2273747265616b5f7374617274223a313739383730343231352e303733323431377d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 3799033557528221769, 10558, 4770, 1798704215291, '\x970093000100d3c9b716fa0cec063ccefbdc52ba9196a177cf29e8ea50791e9a844e4ece005ed99891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231352e303733323431372c2273747265616b5f7374617274223a313739383730343231352e303733323431372c2272756e73223a5b7b227363686564756c6564223a313739383730343231352e302c2274726967676572223a226d616e75616c2d3361326666343831227d5d2c226c6173745f74726967676572223a226d616e75616c2d3361326666343831227d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 6953503947823929473, 10711, 4800, 1798704215321, '\x970093000100cf34b8e0e476421849ce02daedbd9196a177cf32e02bc9e55769db0404ce005ed9a8919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a31393633332c2273696e6365223a313739383730343231352e3330353936362c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -17586175683948969, 11336, 4896, 1798704215417, '\x970093000100cf607fceffd2525881ce22e9d1829196a177cf32e02bc9e55769db0505ce005eda0491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231352e303733323431372c2273747265616b5f7374617274223a313739383730343231352e303733323431372c2272756e73223a5b7b227363686564756c6564223a313739383730343231352e302c2274726967676572223a226d616e75616c2d3361326666343831222c2273746172746564223a313739383730343231352e333938303336372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343637323931333137303436372c22776f726b6572223a22636c69656e743a3139363333222c2273746172746564223a313739383730343231352e333938303336377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3361326666343831222c226f776e6572223a2234616338376665356330643865636339222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 7390586321983968959, 12105, 4949, 1798704215470, '\x970093000100d3ffc1857765668e57ce1dd942dd9196a177cf32e02bc9e55769db0606ce005eda3891950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032362d31322d33315430383a30333a33355a2f6d616e75616c2d3361326666343831222c227363686564756c6564223a22323032362d31322d33315430383a30333a33355a222c2273746172746564223a22323032362d31322d33315430383a30333a33352e3339383033375a222c22656e646564223a22323032362d31322d33315430383a30333a33352e3434313933375a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139363333222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231352e303733323431372c2273747265616b5f7374617274223a313739383730343231352e303733323431372c226c6173745f74726967676572223a226d616e75616c2d3361326666343831222c227265636f72646564223a312c226c6173745f73756363657373223a313739383730343231352e302c226f776e6572223a2234616338376665356330643865636339222c226c6173745f656e646564223a313739383730343231352e343431393336377d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -6520923214554469562, 12160, 4982, 1798704215503, '\x970093000100cf6690a31a53b716bfcea9fdb44d9196a177cf32e02bc9e55769db0707ce005eda6c919327cf0cdb2e4e8290eac3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 8676122685754245111, 12215, 5028, 1798704215549, '\x970093000100d3a58106e2bce1eb46ced39324d69196a177cf32e02bc9e55769db0808ce005eda8d919327cf0cdb2e4e8290eac2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -6880314689115235280, 12256, 5064, 1798704215585, '\x970093000100cf7867c79d5816fff7ce33a5af2a9196a177cf32e02bc9e55769db0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 1176297506336617234, 12761, 5095, 1798704215616, '\x970093000100d3a084363e64625c30ce33a5af2a9196a177cf29e8ea50791e9a844f4fce005edadc91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231352e303733323431372c2273747265616b5f7374617274223a313739383730343231352e303733323431372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3361326666343831222c227265636f72646564223a312c226c6173745f73756363657373223a313739383730343231352e302c226f776e6572223a2234616338376665356330643865636339222c226c6173745f656e646564223a313739383730343231352e343431393336377d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 4451680459235259669, 12819, 5108, 1798704215629, '\x970093000100cf10530c59875f3312ce0df57d809196a177cf29e8ea50791e9a845050ce005edae9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 6925578613535763961, 12877, 5145, 1798704215666, '\x970093000100cf3dc78bcaaa43f515ce0df57d809196a177cf29e8ea50791e9a845151ce005edb10919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -7850981537796675210, 12935, 5168, 1798704215689, '\x970093000100cf601c990e43d76df9ce0df57d809196a177cf29e8ea50791e9a845252ce005edb24919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 6772813141822970250, 12993, 5194, 1798704215715, '\x970093000100d3930bb5e33d7aa976ce0df57d809196a177cf29e8ea50791e9a845353ce005edb3f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, -4131100133815614953, 13051, 5213, 1798704215734, '\x970093000100cf5dfdddab2874998ace0df57d809196a177cf29e8ea50791e9a845454ce005edb54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -6379101312261654870, 13109, 5232, 1798704215753, '\x970093000100d3c6ab6250d85a0217ce0df57d809196a177cf29e8ea50791e9a845555ce005edb64919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 1519109937265232415, 13167, 5293, 1798704215814, '\x970093000100d3a778e127886a76aace0df57d809196a177cf29e8ea50791e9a845656ce005edb90919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 1854748681503578695, 13225, 5336, 1798704215857, '\x970093000100cf1514f6707975ca1fce0df57d809196a177cf29e8ea50791e9a845757ce005edbc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -6482858226682262544, 13283, 5360, 1798704215881, '\x970093000100cf19bd641954a51a47ce0df57d809196a177cf29e8ea50791e9a845858ce005edbe0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -3176242734301823228, 13341, 5369, 1798704215890, '\x970093000100d3a60842ca5d628bf0ce0df57d809196a177cf29e8ea50791e9a845959ce005edbf0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -1998121569571545081, 13399, 5400, 1798704215921, '\x970093000100d3d3ebb80fc5863f04ce0df57d809196a177cf29e8ea50791e9a845a5ace005edc0b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -6066047628267161138, 13457, 5428, 1798704215949, '\x970093000100d3e4453f04dba46007ce0df57d809196a177cf29e8ea50791e9a845b5bce005edc1a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 6174636105958160599, 13515, 5495, 1798704216016, '\x970093000100d3abd111d24688f9cece0df57d809196a177cf29e8ea50791e9a845c5cce005edc6d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 7937230841272912564, 13573, 5517, 1798704216038, '\x970093000100cf55b0b6d2e0eff8d7ce0df57d809196a177cf29e8ea50791e9a845d5dce005edc80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 1332264291906927041, 13631, 5544, 1798704216065, '\x970093000100cf6e26b5659a58cab4ce0df57d809196a177cf29e8ea50791e9a845e5ece005edc92919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 5570468584047467238, 13689, 5576, 1798704216097, '\x970093000100cf127d27509a0cb9c1ce0df57d809196a177cf29e8ea50791e9a845f5fce005edcab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -1295582985909713475, 13747, 5628, 1798704216149, '\x970093000100cf4d4e47a9e09f5ae6ce0df57d809196a177cf29e8ea50791e9a846060ce005edcd9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -5816421478297510510, 13805, 5654, 1798704216175, '\x970093000100d3ee052a237bcfc5bdce0df57d809196a177cf29e8ea50791e9a846161ce005edd0c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -764113489430739561, 13863, 5684, 1798704216205, '\x970093000100d3af47eb7b721fdd92ce0df57d809196a177cf29e8ea50791e9a846262ce005edd1b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -4201857540121854090, 13921, 5717, 1798704216238, '\x970093000100d3f56552d46e658597ce0df57d809196a177cf29e8ea50791e9a846363ce005edd47919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 2473167658390598392, 13979, 5760, 1798704216281, '\x970093000100d3c5b000d4643d7f76ce0df57d809196a177cf29e8ea50791e9a846464ce005edd5c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -2999311511783558826, 14037, 5784, 1798704216305, '\x970093000100cf225274e1c45b32f8ce0df57d809196a177cf29e8ea50791e9a846565ce005edd85919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 2345664525621286791, 14095, 5798, 1798704216319, '\x970093000100d3d6604e123166b156ce0df57d809196a177cf29e8ea50791e9a846666ce005edd9c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -5896486032597100642, 14153, 5845, 1798704216366, '\x970093000100cf208d79754be45787ce0df57d809196a177cf29e8ea50791e9a846767ce005eddbb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 2932848927731672402, 14211, 5868, 1798704216389, '\x970093000100d3ae2b7931bbff579ece0df57d809196a177cf29e8ea50791e9a846868ce005eddd8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -1968259538568682025, 14269, 5916, 1798704216437, '\x970093000100cf28b3928f9554e552ce0df57d809196a177cf29e8ea50791e9a846969ce005eddfb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -5771454794107451325, 14327, 5964, 1798704216485, '\x970093000100d3e4af5660c1d6e5d7ce0df57d809196a177cf29e8ea50791e9a846a6ace005ede2b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 5754905274729109200, 14385, 6004, 1798704216525, '\x970093000100d3afe7ac7178000843ce0df57d809196a177cf29e8ea50791e9a846b6bce005ede5e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -1521604919199225451, 14443, 6052, 1798704216573, '\x970093000100cf4fdd87db484016d0ce0df57d809196a177cf29e8ea50791e9a846c6cce005ede8c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -4535293801346289606, 14501, 6102, 1798704216623, '\x970093000100d3eae22c6346a4a995ce0df57d809196a177cf29e8ea50791e9a846d6dce005edec0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 4130973144741156432, 14559, 6136, 1798704216657, '\x970093000100d3c10f665112b9303ace0df57d809196a177cf29e8ea50791e9a846e6ece005edee4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 7630971300049044985, 14617, 6189, 1798704216710, '\x970093000100cf39542a3034f99650ce0df57d809196a177cf29e8ea50791e9a846f6fce005edf14919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -8478892415311586717, 14675, 6208, 1798704216729, '\x970093000100cf69e6a7f77e9fc5f9ce0df57d809196a177cf29e8ea50791e9a847070ce005edf2f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 7290980191971386536, 14733, 6257, 1798704216778, '\x970093000100d38a54ec4578995a63ce0df57d809196a177cf29e8ea50791e9a847171ce005edf53919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -6885741751331028893, 14791, 6285, 1798704216806, '\x970093000100cf652ec3daf6dd24a8ce0df57d809196a177cf29e8ea50791e9a847272ce005edf80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 3170914155003980901, 14849, 6334, 1798704216855, '\x970093000100d3a070ee5c00d68063ce0df57d809196a177cf29e8ea50791e9a847373ce005edfa7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -715479487005514191, 14907, 6379, 1798704216900, '\x970093000100cf2c01599fae452c65ce0df57d809196a177cf29e8ea50791e9a847474ce005edfda919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -8704472022309306452, 14965, 6404, 1798704216925, '\x970093000100d3f6121b3284f52631ce0df57d809196a177cf29e8ea50791e9a847575ce005edff9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -8841111988619112604, 15023, 6434, 1798704216955, '\x970093000100d3873380d060ed7facce0df57d809196a177cf29e8ea50791e9a847676ce005ee018919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 1967723571131852291, 15081, 6469, 1798704216990, '\x970093000100d3854e0f7d12e90f64ce0df57d809196a177cf29e8ea50791e9a847777ce005ee031919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -2034481852547183432, 15139, 6494, 1798704217015, '\x970093000100cf1b4ec229997a2603ce0df57d809196a177cf29e8ea50791e9a847878ce005ee054919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -8673540780550701444, 15197, 6504, 1798704217025, '\x970093000100d3e3c41188c4f24cb8ce0df57d809196a177cf29e8ea50791e9a847979ce005ee05c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -2046367156889400227, 15255, 6549, 1798704217070, '\x970093000100d387a1649d4e693e7cce0df57d809196a177cf29e8ea50791e9a847a7ace005ee08a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -5001315506408186931, 15313, 6568, 1798704217089, '\x970093000100d3e399d7e9b594cc5dce0df57d809196a177cf29e8ea50791e9a847b7bce005ee097919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 6078055004894013722, 15371, 6584, 1798704217105, '\x970093000100d3ba97c20b86e31bcdce0df57d809196a177cf29e8ea50791e9a847c7cce005ee0ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -6366878378801156354, 15429, 6617, 1798704217138, '\x970093000100cf545996d2f3fe291ace0df57d809196a177cf29e8ea50791e9a847d7dce005ee0cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 5845155869212575607, 15487, 6637, 1798704217158, '\x970093000100d3a7a44dd8ff712efece0df57d809196a177cf29e8ea50791e9a847e7ece005ee0d9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -95884975738968092, 15545, 6673, 1798704217194, '\x970093000100cf511e2a4b49348777ce0df57d809196a177cf29e8ea50791e9a847f7fce005ee0f4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -8361678859702405150, 15605, 6693, 1798704217214, '\x970093000100d3feab591f61c827e4ce0df57d809196a177cf29e8ea50791e9a84cc80cc80ce005ee11a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -3384091341199781163, 15665, 6741, 1798704217262, '\x970093000100d38bf55961118b77e2ce0df57d809196a177cf29e8ea50791e9a84cc81cc81ce005ee12f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 4877514001778721233, 15782, 7101, 1798704217622, '\x970093000100d3d1094adad84fd2d5ce0df57d809196a177cf29e8ea50791e9a84cc82cc82ce005ee2b0969308cf0cdb2e4e8290eac1c29308cf0cdb2e4e8290eac0c29308cf0cdb2e4e8290eabfc29308cf0cdb2e4e8290eabbc29308cf0cdb2e4e8290eabac29308cf0cdb2e4e8290eab9c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 2845248741831584324, 15856, 7762, 1798704218283, '\x970093000100cf43b069247703c1d1ce0df57d809196a177cf29e8ea50791e9a84cc88cc88ce005ee548919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -7173670674643705013, 15932, 7789, 1798704218310, '\x970093000100cf277c5aa7ea7faa44ce51d77d7a9196a177cf29e8ea50791e9a84cc89cc89ce005ee55a919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 778973799102675920, 16005, 7808, 1798704218329, '\x970093000100d39c7200877639a34bce5818b8369196a177cf29e8ea50791e9a84cc8acc8ace005ee571919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -6429177735441168935, 16068, 7829, 1798704218350, '\x970093000100cf0acf788b08d9fbd0cee78797ad9196a177cf29e8ea50791e9a84cc8bcc8bce005ee58b919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 1118508459863847230, 16196, 7853, 1798704218374, '\x970093000100d3a6c6f8e9b12dc5d9ced143cbbc9196a177cf29e8ea50791e9a84cc8ccc8cce005ee59e91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 8276544490982123580, 16278, 7865, 1798704218386, '\x970093000100cf0f85bd84a474313ecea42d5e429196a177cf29e8ea50791e9a84cc8dcc8dce005ee5ac919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 1773999500221764673, 16330, 7877, 1798704218398, '\x970093000100cf72dc315d10b4a83ccea260b6f89196a177cf29e8ea50791e9a84cc8ecc8ece005ee5bc91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 5326488730945029274, 16488, 7887, 1798704218408, '\x970093000100cf189e83257a705441cea260b6f89196a177cf29e8ea50791e9a84cc8fcc8fce005ee5c6919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31393633332c2273696e6365223a313739383730343231382e343037323039322c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 8324243288483749809, 16650, 7897, 1798704218418, '\x970093000100cf49eb7d47a419849acec9ed65ed9196a177cf29e8ea50791e9a84cc90cc90ce005ee5cd919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a31393633332c2273696e6365223a313739383730343231382e3431343932372c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -1117261677726803019, 16839, 7912, 1798704218433, '\x970093000100cf7385a72aca00dfb1ce7549962c9196a177cf29e8ea50791e9a84cc91cc91ce005ee5d891950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 3898632640441038628, 17023, 7928, 1798704218449, '\x970093000100d3f07eb06c71efdbb5ced157a5bd9196a177cf29e8ea50791e9a84cc92cc92ce005ee5ed91950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 7169868213684621792, 17220, 7948, 1798704218469, '\x970093000100cf361ab9bb0b3b3724ce4ba3bddd9196a177cf29e8ea50791e9a84cc93cc93ce005ee60091950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 7680034948614115674, 17362, 8006, 1798704218527, '\x970093000100cf63807d271b0951e0ce4d2373ce9196a177cf2192512ab247abc40101ce005ee63c9291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f666365646534616561306337623766382f613266336339386161316537333162642fc40e22636c69656e743a31393633332200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -1175662404256660591, 18083, 8033, 1798704218554, '\x970093000100cf6a94f7185ebad15acedf440b5a9196a177cf2192512ab247abc40303ce005ee65591950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638c4f97b2270726f6772616d223a2266636564653461656130633762376638222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231382e353530313534372c2273747265616b5f7374617274223a313739383730343231382e353530313534377d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 8122761396374970711, 18534, 8178, 1798704218699, '\x970093000100d3efaf3545b2800391ce18155c7c9196a177cf29e8ea50791e9a84cc94cc94ce005ee6e891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231382e353530313534372c2273747265616b5f7374617274223a313739383730343231382e353530313534372c2272756e73223a5b7b227363686564756c6564223a313739383730343231382e302c2274726967676572223a226d616e75616c2d3561663962663663227d5d2c226c6173745f74726967676572223a226d616e75616c2d3561663962663663227d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 4363916967543652798, 18686, 8214, 1798704218735, '\x970093000100cf70b9d8742a2fa157ce56a1ee5d9196a177cf2192512ab247abc40404ce005ee704919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a31393633332c2273696e6365223a313739383730343231382e3732353439362c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -3765793202645976022, 19308, 8248, 1798704218769, '\x970093000100cf3c8fbf5c67bd41bece5d780ca39196a177cf2192512ab247abc40505ce005ee72a91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231382e353530313534372c2273747265616b5f7374617274223a313739383730343231382e353530313534372c2272756e73223a5b7b227363686564756c6564223a313739383730343231382e302c2274726967676572223a226d616e75616c2d3561663962663663222c2273746172746564223a313739383730343231382e373633313738362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343637323931333137303438372c22776f726b6572223a22636c69656e743a3139363333222c2273746172746564223a313739383730343231382e373633313738367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3561663962663663222c226f776e6572223a2261326633633938616131653733316264222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 1408297670504621865, 20072, 8301, 1798704218822, '\x970093000100d3cbbd3708c2b4bc2aceaf487d219196a177cf2192512ab247abc40606ce005ee75391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032362d31322d33315430383a30333a33385a2f6d616e75616c2d3561663962663663222c227363686564756c6564223a22323032362d31322d33315430383a30333a33385a222c2273746172746564223a22323032362d31322d33315430383a30333a33382e3736333137395a222c22656e646564223a22323032362d31322d33315430383a30333a33382e3739353630395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3139363333222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231382e353530313534372c2273747265616b5f7374617274223a313739383730343231382e353530313534372c226c6173745f74726967676572223a226d616e75616c2d3561663962663663222c227265636f72646564223a312c226c6173745f73756363657373223a313739383730343231382e302c226f776e6572223a2261326633633938616131653733316264222c226c6173745f656e646564223a313739383730343231382e373935363038387d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -5301467617147243968, 20127, 8325, 1798704218846, '\x970093000100cf138b474514702729ce4aa5cde39196a177cf2192512ab247abc40707ce005ee774919327cf0cdb2e4e8290eac9c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 5802191145778937604, 20182, 8436, 1798704218957, '\x970093000100d3b66d674a63b3b240ceec50945d9196a177cf2192512ab247abc40808ce005ee7e8919327cf0cdb2e4e8290eac8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -4525512047646621138, 20223, 8458, 1798704218979, '\x970093000100cf5085861b1311ff04ce51231bcc9196a177cf2192512ab247abc40909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 4387741226265376026, 20727, 8497, 1798704219018, '\x970093000100d3c13226c51545c22ece51231bcc9196a177cf29e8ea50791e9a84cc95cc95ce005ee82591950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383730343231382e353530313534372c2273747265616b5f7374617274223a313739383730343231382e353530313534372c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3561663962663663222c227265636f72646564223a312c226c6173745f73756363657373223a313739383730343231382e302c226f776e6572223a2261326633633938616131653733316264222c226c6173745f656e646564223a313739383730343231382e373935363038387d0000c2c200c2c2c290cf0cdb2e4e8290eab70001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3199091500885030290, 0, '\x78019b7c9ee7b69eefacbf5d4970c61d0641062038c200178133268324ce310189b3c21de7181c18180e314e68600000143e1ac1');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3199091500885030290, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3390286434564928692, 0, '\x78019b7cf966c023a67b56c9b5e7796eebf9354d78b5fd0e83a08dc8592eab735917ed9e1f618089ef8531b64fb661606038c70424ce0af79e6370606038c438a18101005557204e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3390286434564928692, 1, '\x7801014000bfff97909090909292cf1f9a244ce20f056c94cd07350a80a092cf29e8ea50791e9a8494cd0a3a3581359c02c214cf0cdb2e4e8290eab700009090c2000000a09090b4131c09');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3390286434564928692, 2, '\x7801cd544b8fd348109e8c34bc86592dd29e38a0a8050241c66ebf623b57e08484387002a1a86d77324d1cb7b71fc010f9c22f40912c2efc101e5773e607f00fb8ec794fbbd5f138198670d8db3a87a8ebf955d557f5eefdb2d99f3021959d1c2b2aeb6677e79fbdbddeceb2b9dc8a539e732dea666f2a282d7abbbba03af1a0f3521dd7cd4e6bff5b6b4f5f954cb0620a1e3951549c3bd7fb7af99bf5f0cddbef1f96cdcd3f351720b6a782eb52da2fb99851216dfce317d7cdef0b5490394523b48a8baa8b17d7813e2f9b6b5da0e73c91f6cae4868be1614b05f1eb2f3df663803ee8d0006574c20aa6182fd0688166acc820834c8f68a6730afa54180dc27dafefc0ef3688d46b10dcd78297d47e44049320234a99ea251a4503949074c6279331bc1c0b0fd073065a619ed8c2d5004d6941a1e8554e07526821b900db308e42ecbb8e63857110b8f100492528998da104a1b61a30392e899614502ba1e900e544aab1126c3aa51012cd49a1497e982513ecb97e0048054db9c88c03a45e594b9da6541ab01d00d7a0e62f01258408c3308b822c1e3a998f5dec438c951b2dda281b27d789c2301e56077fec0129dc5f4ee4054c188a977694255e344c23cf9b8441924475f3f70295824f059943e6b36ac87cc43714f8ff4c70ce576c01e2e8b2e44259299f9730e084e54c1d5b6dcb01bd84cd49e918d895cea486129dc8737cec3951501d1c9825bbd3352de760b2e6b1799ddd89b06eee2da021129881d29cd142418a9299c9c643cf8374ac486161d663c556ec07beef83aaa462ce0c5d9deafcf9f51e7d5c36783b0049e7a43ce2829e450133bbfb9f514471100e4f8170ab0b17d6203e2d9bab1d08a18125a79719d7cd5f0b646a6ccf80e180ed627778e8b8879ef3184723ec8d3cf789fd33f3bbad36cedb5ccc80cca299ddd8666039c3d8f1c2276077c2fdad56660b226cac36470156adbd6ceb51b5330223ae15b0c5dcb58c17e6e29c2c6fb7d2d5952b8618b7ba969873a6374dc988220991d466c561c675a2eae6f102a9e3d244ec6410f5f4edec774e204fb906de985bc0f38c1a2eb9185bc1007a0cec788a48d1876e3fabf6f70d8aebbf40014524fc95ddfed5cd833582567236ff5a6a2e65cea7907493df69f36794182657972ef576deaebe7f01f8c41ee0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3390286434564928692, 3, '\x78019b3e61cab4f33cb7f5fc9a26bcda718e552d860148c4061e5e70082ebc132e7c105978175cf82eb2f06e98701c2750780208000073292fbb');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 3390286434564928692, 4, '\x7801ed55bb6e1341148de3f04a6c270124240a148d4020d8789ff6eeba861621d1202164ed63d69e78bd6366664982b50d5f6029b2f8199028969a82121a5abe823b7e25b692381434117661dd99731f73cfbdc71f07839f2b778ef2524418176a40639ab2c2978583d5615e64382c140a2b47f9fa18daa2092e02f084b936ccd738a549b128711b631ceef6c4e115004e6cff50602eedcae4fea04718495a57e1e8c9db94324f6035a64187ab23c003439396aacd7fec6b80d74ec773dcf57a6dcaf0a293731d9c1e4e9d5a8ca63daeee53d6c18c2f62dd1b80bd3fc572e189f4b8229a0a9f1ea8e39f75003e3a03187ac2f33d8e5592ec8634f5c506805f4ec17bd43f8e09c6ac1627f44da71e38a619d935df7754dbb643a716ba753db43443b316ab0d4a10d73833ee3b7820a10957170397c1edde996ef2d5f80290ca30ffde4789d7c5a88146acedc06b9082421c918408488d1a7dd4214908001eb47198c618ee03266f90b663eee8f07d0c47e23d1c3c4b19ed61f585c70887334f0839461c351c05f95ed0a151d4044baf6a0ada2370cba4a955b54c412d9c6018a2514e1d52a48c530658db756ccd3274bd6abbb59ae12a880b86bd4e135ec9c42980ac5c9673fc78da9ef9a19474cd8fa4166d2eefe6d6f06bc1ba7cbd52104b13a0e0757f462f503debb92189128cb45a18a8405d2f49bd7837f423cd34ac1acade2828f6b8689e03295756818cbb533264ba99408cb8d85edefc6d68feafffcd9f6fbedc0358003ccf975e7775d3ae9ddc3d58a6c922ca6516b48361775dcdaadb066075582ecb56d0584e81e4202638110dddad9b26ecf03949b20bf0af20ba0f7b0d7117a5106213de6ce3181e20588ab3f256f1efd6f6e6307fda476dca4105266543d01e911d91d543f1240940db4eceb30d6a621a00c3ac4ba434e9d9e666e15be947f5f987c1efcfff46e56f0df3ca7c634ba559ce4f4ba5fc36ccffabcb38ff4bc403d409079485a3199f480d4f830073c9dbf48f612452e74cd928094ec6518e9d0cddb16db79e95b7d75606f0f90310cefae8');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1500649010171896938, 0, '\x78019b7cf9c9fab08483d79e5e3fcf735bcfaf69c2abed7718042b34ce8acb9ce3fd5adb708401267e18c6d83eb9828181e11c1390382bdc778ec18181e110e384060600c2f02206');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1500649010171896938, 1, '\x78019b3e0108264f3a2f3f4bc5e7113f6bce94b3eca65c0d0b269d377aa07df26978e6ed2967854f8005345fbc0aa8949bd532e5acb84c6663e61ca6431ae7796eebf9354d78b59d8161c284430c0c0c0b264c00003f7b25c2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1500649010171896938, 2, '\x7801cd57cb6ee444144d46cabc9200910031c94c1e252206e8d8557eb4ed6c811508b118368350e44775c7936e97a9b299092d6ff882514b16bfc243e22199351f005fc006b6b0815bed7675a7d33d246816e92c22dfbab7eea953a7eeadfaeab7a5d786d56a27e622d383d38c8ab2bab6f4cfcacaf2d2b05aabcd21ebb19c97d54a97539a2c5fbb0643e308da4fb3d3b25aaafd5fa8fde99334e671d285889e9f517efdfaf22f6bbf6a1f7ef9f4f7af87d51b9fe58c8359ef7296a7427fccf809e542c7677f5e59bd344089dfa7e8108de645c5ad5b6aa2ef2e3a1189ca6a434d2468c8920815f7eea9997e1a56db0da4472c10fa28d9be81e1431719202d7f5e8ed50ca3d15d18432d14d14e9cc459cc127438402731cc7c8844784ca3bc47613ce47204e15d7397c0df5b60cabe00c37b396729d53ff2792cc0e66799e451a043b785023f3c619dce117c110db7d0a31846b9fcc41a2e5aa84b130af48d7212489173c138f83a9eeb60cb2044733cdb36bc161219a7fec9112c8167731d627194fab9a0803ae3396da19e2fb2a38cc7dd2e852951df4f72bf7710051d6c1a960d4839d0c7231900a947de220f432a24d806802151b3c78012a6701c2772edc86b93c8c206b6608e51184dea59264106711dc76b17eb2faf80bc8c853bf2396805162f74370a4cb71dbaa6d971ec2070cbeaaf014a39eb72bf0f99678721f3319b88e9eaec609f8dd402c2c9d394f14c0b593f850d0ee25e9c9d6a35e5805ec0190ce911a82b3c11392c91b826b1b0495cbb585f97c775e70c69b5d46774dc533aae87af0e0de7846c6bd801d91167a192a73c2e2865d3373a1dcb25179432249848d9f243d7e9503bc4914bc3d05b24655bb32ce2996da7d8bb2fa56c2ede15a5654241fb41e8b9b663d8811b94d5dfd35a9e1d9e68f9aaede2f310f3de9e14f3db0d6d3d067a5745597ecdb60aa7acde1dc0e91650e650d88b69920143692ccb94d7364d10509c84d047548dc29a67d99665c1504a793f96b59714376ea8a6f0cdb0c2f30108daf7d363c6e92c0a2840ef5c1a85ebd94e7b0a8451dcbca9407c3bac5a6741a8333d870602aab9240d96e6b89eeb12630a0129b6b614821f8615598060110f24fc3f303ccbb43c38e96a378ce2ee5d05e3c761b5d9c0e039d4fee9168dcbea8f01929b5d5f136449d30d6cb40f8871609207d83dc4e6a1693cd4cff7b3a657cbe0792120a351fb941d6f9e8346da1e319d87e037ee6873bd646f73b1f49ab47a68a0f5cd4769b6162b38b13c831e20ef3d114be43d62dc929b465d6c6cc813b2758612250db97ce0e4cf3127930a3187145b913255199f4d8a2d97f12c526ccdf45cfc5fa48cabe488bae743cafebe24e57e438abcb9e513a5447ee607bea07a9c1c442c0fb2b27a3040d9692a696e6cb0b2e90be76e1304f690e55055e4b587f5222a2b8d81b166b74078503b3e417eb20b12fcb4585d95285e5f80027636604ff4fa5f59bdaf10d496d9fcca2a2f853dd685a493fca4ce1f515fd6b9e2f66d99f8cd99c44a15cd52a6d6ffb1ca7e7efd63d534519720606747e2d85f846386810f1406b5d6f10e8c1128f30528d8de96a9d7eac8a9c7cc9d3bd2be3eb69f7dcdbcf2aa7ccd3431cd73a68e78711c31fb9ed9dc5495e9fba7a3dfbf5e65431c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1500649010171896938, 3, '\x78019b3e61c6b4f33cb7f5fc9a26bcda718e552d860148c4061e5e70082ebc132e7c105978175cf82eb2f06e98701c27b2f03e98704e13b2f07eb8f03a64e10370e11dc8c207e1c2af80c21340000078105c1b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1500649010171896938, 4, '\x7801ed574d6f1b45188eebf0d5d8490384400bad3d8969295befb7773757e08a2ac10109a1683f669daded1d33b34b5b225ff805912a8b3f03120273e680c4052e489cf815bcb3dedd781dafed1c2aa1a8ce219a99e77d67e6fd78e6d9efcfcefeda683f9bd4fc80b24874499fc4b4f2d3dcc4b5f1a44ab157a954369e4dae4fa15d12e22a0067869be3c9262324ac56396e6b8ac38361f4f42500a663e76984191f6fa7eb4f86010dc2eecb30f5e1d731a17684c53e717b4c4c002d45e223512afe8c57002f2dc6333cb0872784e27923f35530ba9b19752989874c7c4c680f53368fb55e03ec618665911dc5e7272271e49027e2f4df7500de2b017a76643b36c362103ef048ec445b00fe2c033f22ceb94f18e467313d47353baea9aabea13b8e291a86e199ba6775644f9314499b3fad5b03bf4aa9df6fe08201099938efb80e66b74bcdf8adf11a90edf1e4f75314da038c8e5092b506dc0609c8c37e1006116c8d8e4e512f083d0030f7047b711fc3ba4bf90a921a6a4386bffb30157d0b139fc4940cb1f8d0a60183393b8a78193174640ac8b1dd1ef1fd6318c96d49408f0258a57c28b5a59180ba38c45044c99e326c11534628600dcb34244d91e5b661e9ba6209884514dbbd63b8258d160046f53aafe3fb59788a45c9d3552c49c9df591dcd1be35f2bdad58b9580681c420abe3ccdd30ba9ce63aef0444534e87631a4020dec30b6fb0f3cc7975445d3d1e82b01f56d161d2f81d4b7af41326e66c9e0dbe50491e4627775f07721f87fbf087e31f8bc0fa00170315f72c79255439fed3d68a6b411793347a487a1772d49eb180a6065682ecd10d0944e21c96e3fc06174245b1d55851e5eb2c9688dfc0b883c86be06bff35408be03767c82fb708188c67854bf51bd5cdbbe3e9e7c7c8a4e080316488f0d4e87018f083f3d1c3e085de0b6d97a36804d540560980e024e4df26867a7f25bedcff6a7df9dfdfbe3f361f937c693ed62606bb57ccf1f5652f99b50ff5f5cc5fa5f411ec04ed825d44b6a3ca51a16bb2e663c6fd9c39090d4922a4b36c1e1d4cbb991229b86617546f5dd4d28bb3a839d422f55527bc049c599b7a6526a6f2f914829986ba97d806ecd8cdf4ec5d4fe3e47d6d295444dbd03d06c2291537c622743a47aea26cc09195b4e9fae2962b1a0929d5b6020971894292ad97d17acd65354b2f71e605bd90e5c5b80a2cacf549054b701f94119f282a6ba03e8cf3334bc05335ef9cb90093c19439e1cd7327543d11dd31135db350d1febaee499d875adb9f75c911ae0582d779cabaa79cf4db0bb536ec7af8ed7c1a0f1e48fbc5da791fa1f0b2bbd2d19f09ccbf0089428ab1c316a367955cfe9fdbc162e6a2b453d5823a687c06fc6950cd80a7d05815da0af545bf17dcd9497e8ab734813717d752babda445f1513d25a23032dc8c03f2f329029dc3cbc8bf48fde562d53523bd02fe71f38ab4516c7af2fb2f24d9688ac995366cfdf3c355e1059cd432eb22ed3c0ef8f271f5d4e65c1d925ddea740a22ebe020173cbf3c27dabf7b4165351af9a63fafa6f67bd004f021947e0f5f25de2efb4c9ba9a075945642574b4a6da1d2d2db9a265bd02ea3666b73e30c7eff01f12c01db');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
