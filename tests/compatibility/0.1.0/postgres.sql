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
        ELSIF abs("quorate".quorate_clock() - moved_ms) > 2.5 * timeout_ms THEN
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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -382942098166355785, 374, 180, 1798637381794, 740, '1798637381119364/base/16384/', '7725088718365974631/00000001/16384', 926104762877466572, 926104762647648779, 2, 20056, 0, 2535734598830580131, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 166, -394886012391141618, 20155, 4779, 1798637386700, 1087, '1798637381119364/base/16384/', '7725088718365974631/00000001/16384', 926104763919150968, 0, 0, 0, 120, 2125915726586294676, 5, 13963);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -4843583285111669765, 77, 21, 1798637381635, '\x970093000100cf0cda2f5ffa691a0b009196a177cf2c7f010074c4d95c0101ce00202c879291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 2576497993890755419, 96, 56, 1798637381670, '\x970193000100000090cf0cda2f60081bd7cc00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 3927365879403790321, 176, 109, 1798637381723, '\x970093000100cf23c18f464a5d735bce148f51439196a177cf380d46cf315f13430101ce00202ce19291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 2125171220519761979, 217, 112, 1798637381726, '\x970093000100cf3680ce7590da3ff1ce28cac46e9196a177cf380d46cf315f13430303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -2670374098164988504, 333, 170, 1798637381784, '\x970093000100cf1d7e1ff725f6b83bce28cac46e9196a177cf005b28efd69bf5150101ce00202d1d929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -382942098166355785, 374, 180, 1798637381794, '\x970093000100d3daf0ece7ed78c5a8ce9e2c857e9196a177cf005b28efd69bf5150303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 2382016752675721841, 7025, 813, 1798637382734, '\x970093000100d3fa15e2ab6e197b50ce7ed2b8899196a177cf153298ac39dcf3ce3636ce002030d3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -5707487884344842860, 7083, 820, 1798637382741, '\x970093000100cf210e9f9db8441271ce7ed2b8899196a177cf153298ac39dcf3ce3737ce002030d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -6616555636408848976, 7141, 827, 1798637382748, '\x970093000100d3b0caee023dc7a594ce7ed2b8899196a177cf153298ac39dcf3ce3838ce002030e1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 1038985577254678399, 7199, 832, 1798637382753, '\x970093000100d3a42d45b4673dedb0ce7ed2b8899196a177cf153298ac39dcf3ce3939ce002030e6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 703891787830931275, 7257, 838, 1798637382759, '\x970093000100cf0e6b37e0b304ef7fce7ed2b8899196a177cf153298ac39dcf3ce3a3ace002030ed919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -4147775727155241606, 7315, 847, 1798637382768, '\x970093000100cf09c4b9da05fa2f4bce7ed2b8899196a177cf153298ac39dcf3ce3b3bce002030f2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -2734262079352049373, 7373, 856, 1798637382777, '\x970093000100d3c67023f3b6ec9d7ace7ed2b8899196a177cf153298ac39dcf3ce3c3cce002030fe919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -3534705322513602845, 7431, 880, 1798637382801, '\x970093000100d3da0df32025667123ce7ed2b8899196a177cf153298ac39dcf3ce3d3dce00203113919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, 3806927053925690896, 7489, 891, 1798637382812, '\x970093000100d3cef2343ca1e4e6e3ce7ed2b8899196a177cf153298ac39dcf3ce3e3ece00203121919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -5671148044704810215, 7547, 901, 1798637382822, '\x970093000100cf34d4ebfc4f10ae10ce7ed2b8899196a177cf153298ac39dcf3ce3f3fce0020312c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -941593678320366442, 7605, 913, 1798637382834, '\x970093000100d3b14c08e67eb7fb19ce7ed2b8899196a177cf153298ac39dcf3ce4040ce00203138919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 7556744521935050697, 7663, 928, 1798637382849, '\x970093000100d3f2eec989d0f60c96ce7ed2b8899196a177cf153298ac39dcf3ce4141ce00203145919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 3798730033643747651, 7736, 1956, 1798637383877, '\x970093000100cf68def31af85157c9ce7ed2b8899196a177cf153298ac39dcf3ce4242ce0020353b919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -2556993763187782261, 7811, 1968, 1798637383889, '\x970093000100cf34b7ccd6ccf17943cec12f12a69196a177cf153298ac39dcf3ce4343ce00203554919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -1663699496748375031, 7883, 1974, 1798637383895, '\x970093000100d3dc83bbb84c4d8d8bcecdf2c3f99196a177cf153298ac39dcf3ce4444ce0020355c919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -3477477645870312616, 7945, 1979, 1798637383900, '\x970093000100d3e8e95a1f53512409ce4b712dca9196a177cf153298ac39dcf3ce4545ce00203562919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -6707923556952281410, 8074, 2000, 1798637383921, '\x970093000100d3cfbd84816b89d358ce1587e2969196a177cf153298ac39dcf3ce4646ce0020356d91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -148001735195351194, 8155, 2013, 1798637383934, '\x970093000100d3a2e8ab10a7626ebece43d5ffa49196a177cf153298ac39dcf3ce4747ce00203583919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -4976599737364526107, 8205, 2034, 1798637383955, '\x970093000100d3fdf23134bb8a2766ce68c012f79196a177cf153298ac39dcf3ce4848ce0020359891940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 3571080929447537624, 8361, 2046, 1798637383967, '\x970093000100d3baef90e7f115cbe5ce68c012f79196a177cf153298ac39dcf3ce4949ce002035a5919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a31363239382c2273696e6365223a313739383633373338332e3936363132332c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -2760862384047701580, 8523, 2066, 1798637383987, '\x970093000100cf318f072f57e46bd8ce9923a2de9196a177cf153298ac39dcf3ce4a4ace002035b9919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31363239382c2273696e6365223a313739383633373338332e393836353932352c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 2141789047316844117, 8624, 2082, 1798637384003, '\x970093000100d3d9af724a151941b4ce1a3163c49196a177cf153298ac39dcf3ce4b4bce002035c4919b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 384355454554980062, 8808, 2099, 1798637384020, '\x970093000100cf1db929ca75248e55ce043d94ff9196a177cf153298ac39dcf3ce4c4cce002035da91950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -4262703451969501727, 9005, 2123, 1798637384044, '\x970093000100cf0555813fe03bbedece022660bd9196a177cf153298ac39dcf3ce4d4dce002035f291950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -3323001131796756999, 9148, 2169, 1798637384090, '\x970093000100d3c4d7d5cb9286c5e1ce9db1bba39196a177cf3101d92e1ab3fd750101ce0020361b9291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f393335396561363932336638643430372f303530326634616638663333333437662fc40e22636c69656e743a31363239382200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 4084591715483726042, 9873, 2201, 1798637384122, '\x970093000100d3d1e254139f0885f9ce2f29ead99196a177cf3101d92e1ab3fd750303ce0020363f91950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f39333539656136393233663864343037020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f39333539656136393233663864343037c4fa7b2270726f6772616d223a2239333539656136393233663864343037222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a343038363731343339357d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338342e3132303534312c2273747265616b5f7374617274223a313739383633373338342e3132303534317d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 4122086917529433921, 10323, 2316, 1798637384237, '\x970093000100cf38af62862de930dacec182728a9196a177cf153298ac39dcf3ce4e4ece002036ad91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501357b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338342e3132303534312c2273747265616b5f7374617274223a313739383633373338342e3132303534312c2272756e73223a5b7b227363686564756c6564223a313739383633373338342e302c2274726967676572223a226d616e75616c2d6533363034643239227d5d2c226c6173745f74726967676572223a226d616e75616c2d6533363034643239227d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -3272232232055913982, 10477, 2336, 1798637384257, '\x970093000100cf3934983634a07741ceb545cff09196a177cf3101d92e1ab3fd750404ce002036c6919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31363239382c2273696e6365223a313739383633373338342e323535363235322c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -5672936581176317662, 11098, 2356, 1798637384277, '\x970093000100d3d296b21f39b94202ce93d755599196a177cf3101d92e1ab3fd750505ce002036d791950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e07b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338342e3132303534312c2273747265616b5f7374617274223a313739383633373338342e3132303534312c2272756e73223a5b7b227363686564756c6564223a313739383633373338342e302c2274726967676572223a226d616e75616c2d6533363034643239222c2273746172746564223a313739383633373338342e3237323936352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343339393138333531313538372c22776f726b6572223a22636c69656e743a3136323938222c2273746172746564223a313739383633373338342e3237323936357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6533363034643239222c226f776e6572223a2230353032663461663866333333343766222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 4154509472623088790, 11833, 2378, 1798637384299, '\x970093000100d3b145ae3c65aaa922ce54628eb59196a177cf3101d92e1ab3fd750606ce002036f091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032362d31322d33305431333a32393a34345a2f6d616e75616c2d6533363034643239222c227363686564756c6564223a22323032362d31322d33305431333a32393a34345a222c2273746172746564223a22323032362d31322d33305431333a32393a34342e3237323936355a222c22656e646564223a22323032362d31322d33305431333a32393a34342e3239353030395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3136323938222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501397b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338342e3132303534312c2273747265616b5f7374617274223a313739383633373338342e3132303534312c226c6173745f74726967676572223a226d616e75616c2d6533363034643239222c227265636f72646564223a312c226c6173745f73756363657373223a313739383633373338342e302c226f776e6572223a2230353032663461663866333333343766227d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 1202565600753723175, 11888, 2390, 1798637384311, '\x970093000100cf39a7c85a93b1d496ce6e9ee8cd9196a177cf3101d92e1ab3fd750707ce002036fc919327cf0cda2f604632af84c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -2533592771063142146, 11943, 2476, 1798637384397, '\x970093000100cf10b05f0adc07a727ce8fafd0d19196a177cf3101d92e1ab3fd750808ce00203750919327cf0cda2f604632af83c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -4980963289216070913, 11984, 2492, 1798637384413, '\x970093000100d3dcd6decc5b48a8fecec38964eb9196a177cf3101d92e1ab3fd750909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 2242181578616599863, 12455, 2512, 1798637384433, '\x970093000100d3bae010475b03caffcec38964eb9196a177cf153298ac39dcf3ce4f4fce0020377391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5014a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338342e3132303534312c2273747265616b5f7374617274223a313739383633373338342e3132303534312c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6533363034643239222c227265636f72646564223a312c226c6173745f73756363657373223a313739383633373338342e302c226f776e6572223a2230353032663461663866333333343766227d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -8766665055117762604, 12513, 2528, 1798637384449, '\x970093000100cf1f1dd444235df537ce80eee0ae9196a177cf153298ac39dcf3ce5050ce00203787919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -4020801637329450742, 12571, 2544, 1798637384465, '\x970093000100d386568c9484e01fd4ce80eee0ae9196a177cf153298ac39dcf3ce5151ce00203793919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -263190184500499054, 12629, 2565, 1798637384486, '\x970093000100d3c8333e36c6ab490ace80eee0ae9196a177cf153298ac39dcf3ce5252ce002037ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 3108252206095821344, 12687, 2576, 1798637384497, '\x970093000100d3fc58f5ebf07a6d92ce80eee0ae9196a177cf153298ac39dcf3ce5353ce002037b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 6953740643037624475, 12745, 2600, 1798637384521, '\x970093000100cf2b22bae9c8aa6a20ce80eee0ae9196a177cf153298ac39dcf3ce5454ce002037cd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 2015594440010281740, 12803, 2617, 1798637384538, '\x970093000100cf6080a645b874389bce80eee0ae9196a177cf153298ac39dcf3ce5555ce002037e0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 3548330746829829514, 12861, 2632, 1798637384553, '\x970093000100cf1bf8d476d010b30cce80eee0ae9196a177cf153298ac39dcf3ce5656ce002037eb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -1852381339092167088, 12919, 2640, 1798637384561, '\x970093000100cf313e3403ae63758ace80eee0ae9196a177cf153298ac39dcf3ce5757ce002037f6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 3806631337492640194, 12977, 2652, 1798637384573, '\x970093000100d3e64b04fc86d95650ce80eee0ae9196a177cf153298ac39dcf3ce5858ce00203801919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 4508029896054931608, 13035, 2660, 1798637384581, '\x970093000100cf34d3df08761e71c2ce80eee0ae9196a177cf153298ac39dcf3ce5959ce0020380b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 1997685710427423027, 13093, 2680, 1798637384601, '\x970093000100cf3e8fbd4e4f320098ce80eee0ae9196a177cf153298ac39dcf3ce5a5ace0020381c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 6901531211554590071, 13151, 2691, 1798637384612, '\x970093000100cf1bb93491c6e68133ce80eee0ae9196a177cf153298ac39dcf3ce5b5bce0020382a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -3599400742160887273, 13209, 2707, 1798637384628, '\x970093000100cf5fc72a122efb8d77ce80eee0ae9196a177cf153298ac39dcf3ce5c5cce0020383a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 1873730331641971156, 13267, 2724, 1798637384645, '\x970093000100d3ce0c5c186f391217ce80eee0ae9196a177cf153298ac39dcf3ce5d5dce00203843919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -6069330199448765218, 13325, 2732, 1798637384653, '\x970093000100cf1a00d3cf266501d4ce80eee0ae9196a177cf153298ac39dcf3ce5e5ece00203852919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 1477931825536343998, 13383, 2746, 1798637384667, '\x970093000100d3abc568571d4e3cdece80eee0ae9196a177cf153298ac39dcf3ce5f5fce0020385b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -8969892303776960305, 13441, 2764, 1798637384685, '\x970093000100cf1482ab2a37569fbece80eee0ae9196a177cf153298ac39dcf3ce6060ce0020386e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 2812448782897997255, 13499, 2780, 1798637384701, '\x970093000100d383848a7967dd30cfce80eee0ae9196a177cf153298ac39dcf3ce6161ce0020387d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -3961565031878844886, 13557, 2791, 1798637384712, '\x970093000100cf2707d3445d9d65c7ce80eee0ae9196a177cf153298ac39dcf3ce6262ce0020388d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -8309849498522532394, 13615, 2795, 1798637384716, '\x970093000100d3c905b197c0409e2ace80eee0ae9196a177cf153298ac39dcf3ce6363ce00203892919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 3679166539471413819, 13673, 2813, 1798637384734, '\x970093000100d38cad7be8979b45d6ce80eee0ae9196a177cf153298ac39dcf3ce6464ce002038a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 8007832481195979532, 13731, 2817, 1798637384738, '\x970093000100cf330f06797eb2623bce80eee0ae9196a177cf153298ac39dcf3ce6565ce002038a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 8765665406011575683, 13789, 2828, 1798637384749, '\x970093000100cf6f218936de85730cce80eee0ae9196a177cf153298ac39dcf3ce6666ce002038ae919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 1667568767432705443, 13847, 2842, 1798637384763, '\x970093000100cf79a5e63e89400d83ce80eee0ae9196a177cf153298ac39dcf3ce6767ce002038bf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 5510932231229977995, 13905, 2852, 1798637384773, '\x970093000100cf172464f5755cc5a3ce80eee0ae9196a177cf153298ac39dcf3ce6868ce002038c8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -6304415345188604405, 13963, 2860, 1798637384781, '\x970093000100cf4c7ac3aa87b6b58bce80eee0ae9196a177cf153298ac39dcf3ce6969ce002038d1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 947680306667627177, 14021, 2872, 1798637384793, '\x970093000100d3a88237a55182f60bce80eee0ae9196a177cf153298ac39dcf3ce6a6ace002038dc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 7310138624032633092, 14079, 2886, 1798637384807, '\x970093000100cf0d26d637c78ea2a9ce80eee0ae9196a177cf153298ac39dcf3ce6b6bce002038ed919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 6883998018119266132, 14137, 2898, 1798637384819, '\x970093000100cf6572d4590853f104ce80eee0ae9196a177cf153298ac39dcf3ce6c6cce002038f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -5511064394644956087, 14195, 2920, 1798637384841, '\x970093000100cf5f88dfb9787def54ce80eee0ae9196a177cf153298ac39dcf3ce6d6dce0020390a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -4806599431312223679, 14253, 2927, 1798637384848, '\x970093000100d3b384c421c6e25c49ce80eee0ae9196a177cf153298ac39dcf3ce6e6ece00203916919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -5523005882036202369, 14311, 2944, 1798637384865, '\x970093000100d3bd4b87489f0a5241ce80eee0ae9196a177cf153298ac39dcf3ce6f6fce00203924919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -7775258559226809548, 14369, 2955, 1798637384876, '\x970093000100d3b35a576994d6d47fce80eee0ae9196a177cf153298ac39dcf3ce7070ce00203930919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 2214769733755850211, 14427, 2969, 1798637384890, '\x970093000100d39418bb8914787334ce80eee0ae9196a177cf153298ac39dcf3ce7171ce00203940919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -1357964670562204144, 14485, 2977, 1798637384898, '\x970093000100cf1ebc7156a7cdcde3ce80eee0ae9196a177cf153298ac39dcf3ce7272ce00203948919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 559702604637104815, 14543, 2988, 1798637384909, '\x970093000100d3ed278a53b19c0610ce80eee0ae9196a177cf153298ac39dcf3ce7373ce00203950919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -7342033393560042324, 14601, 2999, 1798637384920, '\x970093000100cf07c4768db1416aafce80eee0ae9196a177cf153298ac39dcf3ce7474ce0020395a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 1557255665697155195, 14659, 3015, 1798637384936, '\x970093000100d39a1bdb873fcc44acce80eee0ae9196a177cf153298ac39dcf3ce7575ce0020396b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 1670995738792742671, 14717, 3029, 1798637384950, '\x970093000100cf159c7bc6fa57e87bce80eee0ae9196a177cf153298ac39dcf3ce7676ce0020397c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -2635136215686106708, 14775, 3044, 1798637384965, '\x970093000100cf173091c567eecf0fce80eee0ae9196a177cf153298ac39dcf3ce7777ce0020397f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 8439310193256360690, 14833, 3058, 1798637384979, '\x970093000100d3db6e1d92c94331acce80eee0ae9196a177cf153298ac39dcf3ce7878ce0020399a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 5769034020877017392, 14891, 3076, 1798637384997, '\x970093000100cf751e73e84a60eaf2ce80eee0ae9196a177cf153298ac39dcf3ce7979ce002039a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 4836523411792108602, 14949, 3090, 1798637385011, '\x970093000100cf500fb9e05784a130ce80eee0ae9196a177cf153298ac39dcf3ce7a7ace002039b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 7610383902217940763, 15007, 3103, 1798637385024, '\x970093000100cf431ec86b03ba9c3ace80eee0ae9196a177cf153298ac39dcf3ce7b7bce002039c4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -7662497891363690274, 15065, 3110, 1798637385031, '\x970093000100cf699d83d6680d2f1bce80eee0ae9196a177cf153298ac39dcf3ce7c7cce002039cd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -4429071944575896609, 15123, 3123, 1798637385044, '\x970093000100d395a956c3f51668dece80eee0ae9196a177cf153298ac39dcf3ce7d7dce002039d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -7810117454041697615, 15181, 3134, 1798637385055, '\x970093000100d3c288c6885ae7b3dfce80eee0ae9196a177cf153298ac39dcf3ce7e7ece002039e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 7296309006554347575, 15239, 3152, 1798637385073, '\x970093000100d3939ce38e29c432b1ce80eee0ae9196a177cf153298ac39dcf3ce7f7fce002039f4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -8514458228870996774, 15299, 3163, 1798637385084, '\x970093000100cf6541b2624b27b837ce80eee0ae9196a177cf153298ac39dcf3cecc80cc80ce00203a03919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -5266747640445998353, 15359, 3182, 1798637385103, '\x970093000100d389d6915a353e1cdace80eee0ae9196a177cf153298ac39dcf3cecc81cc81ce00203a0f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -407456212669902156, 15433, 4204, 1798637386125, '\x970093000100d3b6e8c0ece996eaefce80eee0ae9196a177cf153298ac39dcf3cecc82cc82ce00203e0c919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 446047743893506296, 15509, 4222, 1798637386143, '\x970093000100d3fa586cbbbe48d2b4ceccf527ef9196a177cf153298ac39dcf3cecc83cc83ce00203e20919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 793355168754703450, 15582, 4228, 1798637386149, '\x970093000100cf0630ae0f4fa308f8ce4ff958bd9196a177cf153298ac39dcf3cecc84cc84ce00203e2a919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -3829668605930803647, 15645, 4248, 1798637386169, '\x970093000100cf0b02905296581c5aced1a822249196a177cf153298ac39dcf3cecc85cc85ce00203e38919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 8868440413372777879, 15773, 4253, 1798637386174, '\x970093000100d3cada48b180076e41ce22458c379196a177cf153298ac39dcf3cecc86cc86ce00203e4291950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -6719208628130142972, 15855, 4264, 1798637386185, '\x970093000100cf7b130791a6cd8597ce152d57979196a177cf153298ac39dcf3cecc87cc87ce00203e4b919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 2764499738431077225, 15907, 4269, 1798637386190, '\x970093000100d3a2c0935a44902504cee8dda5ba9196a177cf153298ac39dcf3cecc88cc88ce00203e5491940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -7553846342021844015, 16065, 4288, 1798637386209, '\x970093000100cf265d79dd7ad83b69cee8dda5ba9196a177cf153298ac39dcf3cecc89cc89ce00203e5e919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31363239382c2273696e6365223a313739383633373338362e313938363137352c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -7976734827045056346, 16228, 4308, 1798637386229, '\x970093000100d3972b58c61fe773d1ce7f4bf2db9196a177cf153298ac39dcf3cecc8acc8ace00203e71919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31363239382c2273696e6365223a313739383633373338362e323137393033312c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -2799900776311539408, 16330, 4321, 1798637386242, '\x970093000100d3914cf1eff67e10a6ceeaa906a29196a177cf153298ac39dcf3cecc8bcc8bce00203e88919b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 8497171956934736640, 16514, 4339, 1798637386260, '\x970093000100d3d924c114159c3930ced77981729196a177cf153298ac39dcf3cecc8ccc8cce00203e9a91950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 3798156453111669871, 16711, 4360, 1798637386281, '\x970093000100cf75ec04dff8817b00ce55e326b69196a177cf153298ac39dcf3cecc8dcc8dce00203ea891950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -8430708150839977998, 16853, 4412, 1798637386333, '\x970093000100cf34b5c32bad14246fce57e103169196a177cf1ac5e39c86b2a0a30101ce00203ee19291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f303662333232343266393366373834652f346664663932323236373363653637612fc40e22636c69656e743a31363239382200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -69810456246927441, 17574, 4444, 1798637386365, '\x970093000100d38b001b9ac83157f2cec34f913b9196a177cf1ac5e39c86b2a0a30303ce00203efb91950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f30366233323234326639336637383465020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f30366233323234326639336637383465c4f97b2270726f6772616d223a2230366233323234326639336637383465222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a343038363731343339357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338362e333536353436362c2273747265616b5f7374617274223a313739383633373338362e333536353436367d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -3324422029827091140, 18025, 4564, 1798637386485, '\x970093000100d3ff07fbc289cb3fafce94c138f79196a177cf153298ac39dcf3cecc8ecc8ece00203f7391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338362e333536353436362c2273747265616b5f7374617274223a313739383633373338362e333536353436362c2272756e73223a5b7b227363686564756c6564223a313739383633373338362e302c2274726967676572223a226d616e75616c2d3139363531313166227d5d2c226c6173745f74726967676572223a226d616e75616c2d3139363531313166227d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -8067758023911355054, 18178, 4576, 1798637386497, '\x970093000100d3d1dd47c704ac553cce189741079196a177cf1ac5e39c86b2a0a30404ce00203f82919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31363239382c2273696e6365223a313739383633373338362e343931313533322c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -3390331426492851612, 18800, 4606, 1798637386527, '\x970093000100d3900990d272f4cd52ce1bb1e3779196a177cf1ac5e39c86b2a0a30505ce00203f9e91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338362e333536353436362c2273747265616b5f7374617274223a313739383633373338362e333536353436362c2272756e73223a5b7b227363686564756c6564223a313739383633373338362e302c2274726967676572223a226d616e75616c2d3139363531313166222c2273746172746564223a313739383633373338362e353139313435372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343339393138333531313630372c22776f726b6572223a22636c69656e743a3136323938222c2273746172746564223a313739383633373338362e353139313435377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3139363531313166222c226f776e6572223a2234666466393232323637336365363761222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -6005435756367011930, 19532, 4637, 1798637386558, '\x970093000100d3d0f31f87c50cda64cee8c1e1d79196a177cf1ac5e39c86b2a0a30606ce00203fc491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032362d31322d33305431333a32393a34365a2f6d616e75616c2d3139363531313166222c227363686564756c6564223a22323032362d31322d33305431333a32393a34365a222c2273746172746564223a22323032362d31322d33305431333a32393a34362e3531393134365a222c22656e646564223a22323032362d31322d33305431333a32393a34362e3534303935355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3136323938222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5013a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338362e333536353436362c2273747265616b5f7374617274223a313739383633373338362e333536353436362c226c6173745f74726967676572223a226d616e75616c2d3139363531313166222c227265636f72646564223a312c226c6173745f73756363657373223a313739383633373338362e302c226f776e6572223a2234666466393232323637336365363761227d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 5790507222048320874, 19587, 4648, 1798637386569, '\x970093000100d3aca867ff6c509fa6cea50ae11c9196a177cf1ac5e39c86b2a0a30707ce00203fce919327cf0cda2f604632af8ac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -5789158167799321290, 19642, 4735, 1798637386656, '\x970093000100cf505c03a397862d6acee6f84f539196a177cf1ac5e39c86b2a0a30808ce00204021919327cf0cda2f604632af89c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 5350848902591155186, 19683, 4748, 1798637386669, '\x970093000100d3afa8c75193c52d36ce161ecc1b9196a177cf1ac5e39c86b2a0a30909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -394886012391141618, 20155, 4779, 1798637386700, '\x970093000100cf4a4208ba15bc0bf2ce161ecc1b9196a177cf153298ac39dcf3cecc8fcc8fce0020404d91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5014b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383633373338362e333536353436362c2273747265616b5f7374617274223a313739383633373338362e333536353436362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3139363531313166222c227265636f72646564223a312c226c6173745f73756363657373223a313739383633373338362e302c226f776e6572223a2234666466393232323637336365363761227d0000c2c200c2c2c290cf0cda2f604632af780001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2535734598830580131, 0, '\x78019b7c9ee7967efcaf4c296e38e30e832003101c61808bc019934112e79880c459e18e730c0e0c0c871827343000007a83171d');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2535734598830580131, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2403039878545706054, 0, '\x78019b7cf997e8a3d57992d501e7796ee927b819adafb8c3206823729659ed5cdda51d9d471860e2753046c5641b060686734c40e2ac70ef3906070686438c131a1800dceb1d47');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2403039878545706054, 1, '\x7801014000bfff97909090909292cf0596f13670a5350e94cd02080a80a092cf153298ac39dcf3ce94cd03263581359c02c214cf0cda2f604632af7800009090c2000000a09090c1481baa');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2403039878545706054, 2, '\x7801cd54bd8edb46103e1d70fe3b5f1003ae5204c2c241824427924b8a3f6a13a74993c2958340592d47bab5282eb33fb16599ef600820d2e41dfc12749d3e2f913a55322b9e24fb2217e94215c2cecece7c33f37df3eb6f9bf67c269436de74654037ede9c9df6767bd934d7bbf33735948ab9af66cae00cadee9295e5dbf806565564d7bd2f97fd4f9c38b4a2851cef145c10ca85bb77abfdfffc3fbe95bfa66b5693fffd94a85666faea4adb4f75caa0528edf9ef7f59d37ebc26255b0219936d5c52dfbdbb0ff46ad37eba0bf44c4eb5b775f98cfa78f0b4c1f8cddbde77ef07e8e31d19901c66a21446c8928cd76421ca1c33687e05b92d00efb97237c4ef87fd007f5fa2c9bc44c363ab6405def74c098d36668cab5e93713a2053c61772369be02918fa03f24ce0ad72477fe8d703328712b0e86dce005358a5a542df244be33009533a0c92118d52bcd346015b4cb006658e7b083da998d580b88db2302005d366629498cf018392252b2d2b2e671001e37182581570a972f700136cbdb5e51cb4837b8080b8e573c489214690c53c8cc06771c6d3594cea8b87673876fac19eff8233c4f2b4c753ca531646a37844291de11cff5a934ac9b9624b8c7cf31ad15dc9c390ff3f335aca2d1f901ab6aaa432432e97158e702a0a6156c3aea5885ea336384c903f7ca12d9618f9699c0451988dea8b0b27a3af764d2b24baec99ea4e37599f34edd76b6c88c6d1135e08280da6a8849b5c4c33649a16254749ecc7160cb3384b228a5ea096c2f131a86fdfde0be5e5a6f58fe7d7b064d59554701344dab4dffc6710499ca509e2dba3a0f59d3b7b14eb4dfbc90e85b2c89277e5ea37ed9f6be26aec84ee38e0519fc69701bd0cfd274138a6d938a24fbd7f337ba75bf7f8d8133720a724c7fd630ec3304868163d453f28b70a39ee45e328a5ceeb207b9452b7bbf6a3ea66844ed21a648bdb5cb92cdd4eb916e74eb2f583078e185fec5ae216963d342567864d99064f9497b9b453d3b44fd6c4ac2a177167c3a8ef6ec7feee11dab9b4c81ba77559e4e0b8447d7f381a608f911e3f1056f6b1db3fd6e7e70ec5a30fa0c022a6f285d7fd352d2ed36b049de566febdd5edc242ce31e9217fd0e5cf813926d7f7eef54e5e6fbf7f0034e9134f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2403039878545706054, 3, '\x78019b3e61cab4f33cb7f413dc8cd6579e63558b6100119a87171c820b57c1850d9185abe1c20ec8c23570611fa0f00410000058bd2a9c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2403039878545706054, 4, '\x7801ed55cd6ed340106e9af2d726690b48481c50b502818a5bffc58e9d337046e28850d86c26899bc41b76d7b42532cf50a98a780c5e81433873e282b8f026cca6499a440d29072e15f6c19add6f6766e79bf9fce9e4e4e7cabdd341ae1e09a94cc6db3c11992f730babfd4156402d93c9ac9c0ed6cfa00d1e43168153e65a7fb026398fb3598ddb38c341a7ab8eaf217064578f15486d1746fb47dd484471e33a2e3d7d97704115986dce5ad21c021e3996b64c6bf629dd40bc75315e4287769b5cc0fca1e0261e7a3c3ed4103ce94af3908b1608398f0d6f21f6e1182b1555c979463c51557e649e7dd611f86401b04615ad52096614efd57852551b087e35061ff0eab94f3426b9b0c06101758b9eef398ee385a607a1cfdc2258d40f5950f7e7b36539f4eb2cf4fb1e2f18f1589af38ef378ecc1c263fad6700948a13ff8de2331ed002993216b3b781b62901ad4a33852189a947ba415c5350448d6845ad206dc6742ef106bc7ddb1f1ddc525f501179e278277c17c494524718d2aa5db48927260902a652d5eaf57d0b2f72d831c44b82bb469ed5ba9411a100336d130a68d211221b9406c290c7cb7e406cebe5df29c62807b5209a0ad0a5e53a88b10693eaf3b79775ca0d9b6d484cd36a555df5c5ecfadfed78c7f15ab651091c448c3ebde8462a47baaee48961251a3014807e9d038a1edbd3a148132bf44d237066953a92a7f80e40bab48c7fd311d3adc4424866c6c2f2fff3696ffd7fff2cf975f0f034e01cc32e6da25272c4e0f204ecd681af5442bde021ce0d02aba616807ae67db9e5f32c899a622cbac1d41accab6ef84010ef2e218e925f837083fc4d946b7f37288ae235969421bd357228134bf95fdbbc1bddd1f3ceb9126972804a3acd16937d2f5d0c963ee51cc50dfa6fad9b5acd0f23c8481e8445a9eec747333f32df7c37cfbc2f9fcf1df28fd9dfea0305bd75c6e12335d2ae777b1ff91b9ab27d64be503f5091817b5618f8fd032610ca466eefcf78032b5b0cfd2fcf6daca093ebf0170fbf49b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2125915726586294676, 0, '\x78019b7c794593f9d2c0a66fdce7796ee927b819adafb8c32058a171965be75cc3bb07eb8e30c0c45b608c8ac9150c0c0ce79880c459e1be730c0e0c0c87182734300000019e1e3f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2125915726586294676, 1, '\x78019b3e0108264f3acf3aeda359c15253be29679938b81a164c3a6fc878534f6af3dfd2296739f78005448d66acb1bcf3f9dc94b3dc3a998d9973980e699ce7b9a59fe066b4be828161c284430c0c0c0b264c0000194a245e');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2125915726586294676, 2, '\x7801cd575b6fe344146e2b756f6d814a80d876b74d47542c90c6f6f89e572e0fc0030fcbcb22141c7b9c7a9378cc8ccd6e37585c7e018a64f133f813e69977c47f8057788133713c49d3a46aa57d68fa50f9cc3973bef9e69b73667ef973edad71b915468ca74af72c25bc2837d6fedbdc5c5f1b97db95d9a7039ab1a2dcec3142e2f58d0d189a469061929e15e55ae5ff4ae54f9e27118be21e440cbc94b05bb7d67fdffe43f9fa63fcebd9b87ce79b8c32302b3d46b3842bcf28eb13c615f5fccf2dcad74628f68604b5d1645e94dfbd2b27faeeaa13694151eeca8938f1691ca0fce14339d34fe3f2a086f49476b93249768c55f850780a488bdfd63f95334c461b30869a2820611447694463d41ea17e0433b711f74f49900d088cfb4c8c20b5a13734f87b0f4ce90b307c94319a10e5738f451c6c5e9a0a1e396a3b4dd4f5fc3e0dc30e7c692db5899e4630cac4a7da52f326ea9198007d939c1aa4c818a70c7c6dd7b1745b77704bb34d6c3830c65346bc7e07d6c0d2e51e11ef245ec609e04e59469a68e0f1b493b2a8d72330291a7a71e60d4e426210cfb76cc0ca80401688004830f1e699ef132ee0ce20006efa0c70c21426712d5f3788ea59aeef8416ca775edf0401e1959c7f0b6a80e571c577b0ef78ba615a26c6d80445fc334209a33de60d61e6c56140774a6772b9397b34a4133d8034b224a12c6df97498c01676a341949eb52a4a013d8753e6930ee8c7eff30c9668a88e656b86ee9af9ce8e389087e748abc4bca0d44fa452abe19b43c305a91a2d0daba6b15aa933872b0a95e8966a04d8bda2500d71c06aa1aaa68a43c30b9d50d775c30e517ef44808555fcdb954aaab9b2e0181633d740243b58bf2df79a52e0ecf947ad3f6e86548f5e84848f5fd9ab6010535cba22abe164b3dd0f5c108ce2e872a85fc4144e214184a2251642cec4251e451ec431f9015466bb9966b1b18bc081b46a2746af9eddbb2a6bf1897eaf2fc9c0cbde49432b208c229ca0faf0dc2b65cc7067c1205ceefdc912846e3b2791e853cb14b68d0bad7a641071a2c0deb7300b47c7f5f02f8615c6a2b00ace241f3afcd03a0702cd3c5e61c0c9c3f782061fc382ef76a182c83c23edf61d5a2fc6b84c45e575d5ed42b05abd83ad1f089ae3ed6f43676db067ea25c6c4675ab15c1cb42444d15cd4fb4ab650e2d5db3b16b3c013f124f9ada722f6c190e165eb34e0d45abbab848c9565a05279aa550e0c5b525a0b1b8064cfb69dd65f3dd5d7140f6cf51229521960f9cfc3de56456209690624852e60adfe5a44c167b1929460b032796793929e0e59aaaeabe3c528e8f05298f6a52c4c52b9b2925f052afeb71a244f14940b36e5a948f47283d4b04cdb50da89ebf2f36ea20b0fb3483a222ee2c7410105168b0aab640b15100b5e34be4c50d90e057f9d69640f1f60a14b0b35dfa5ca9fe15255c0aa7082acb627e691577ba01ed41d2597eadca1f104f94b9fcde3d91f8dd85c45215f552e6d6ff85cc7e71fd53d5d451d720e0f050e0385e85638181cf2406b9d6e90e4c1148f31528383810a9b7abc8b9b7c8fdfbc2be33b59f7f8cbcf1a6788cd431f56ba48a78751ab1f81cd9db9395e9fb9f27bfff0152cf2919');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2125915726586294676, 3, '\x78019b3e61c6b4f33cb7f413dc8cd6579e63558b6100119a87171c820b57c1850d9185abe1c20ec8c23570611f64e17a9870f25d64e106b8f03f64e14698708a10b270135c5809283c010400b422520f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2125915726586294676, 4, '\x7801ed974d73db4418c7e33abc3576d20021d0426b6f625a8a6b49ab174b39036766e0c6304196568e6a5b6b7625da923117f80099e978f8187c050ee6cc052e0c07f8263c2b4bb22d5bb173e80c93a97df0ecee7f9f5d3d6ffaf9e78b8bbfb75acf2715cf673c941cdaa7112bfd9a9bb8319e9419714ba5d2d6f3c9cda9b44b035206e1dc707b3cd9e69406e5b2d0ed4c7564300c9fbd02c264dc7916122ec6bbc9fad3a1cffca0fb2a4c7dfc6d44991d12a94f9d1e97624103cb6224c98b9ff66ba09757eb3919d8c333ca487e93f93a6cba9f6eea321a0db9f484b21e613cafb5de00ed71aae5a11d46b31bd128ecd0a7d2f4e726081f14085d3bb43b3627921f3c7269d4097740fc452a7e4c3b339b30c8eee298d8316d55d30d1d63ac5b924e2cc3513522db86e5989e91bfad5301bbb8d0ee77f0803e0db894375c856d770bb789a7261b4876c7933fcf51600f083a4171d46af034a8895ce2f9811fc2d1e8e41cf5fcc0050177ce881bf509ac3b4cac20b9a6d614f83e84a9f07b98f834627448a4cf6de67398b3c350a41147276613756ca7473def14464a4b6ea2c73eac3231945bf2a889ba24209044f1990a1c11314e1968db9669a86dd5c42da5ad63cd84351e3262f74ee13159b84a31aa5645263f4c1db4989622608b49297b7bebfd796bfc5bc9b88ede6a2216051086afceb31043b8e7fc0ec10a99dfed1208071ad84164f71f794423b663b4d1e8eb26eadb3c3cbd4452ddbd01e1b89d86431c973589381afbebddbf0feefff7a5fbf3ee17c50055401623a62a6d6c69f30508559354a3a8e890f60814b0256baa6529a6aa2b8a6eb49b68da5321ca4edf274178a218d832a1908bcf186d10ff26a24fa0b6c16cbe1d82699f9f9e913e5c3f641119556f95af56b86f8e279f9ca333caa11124b706a3435ff8435c1eeeee070ef4b7b97c5665d992751d64840d7cd19e94d1de5ee9f7ca5fd2379fe15f7e78319dfeadf16477d1af954a76e6686d3b7f1bf21f2277fd9af5daf601fd893894b9718e276a1e390ee12272b3d703b4a9c23c1b55f7b721b1aa1c2c056ec24b07d0751667de9902d3c1410c42895810d3214877e6c6ef26c87478289495642566a6f7409a4ec4d02426f65245424db761ae99f6c3e9eb69aa588d4d4ae70e6c500a36147193e2bc0fbb36e326c5fd00b48df4044110c04dd99d16c0e92e283f2a522e91d33d507f99aaa1dbcf5915bd3fc5384bd52d02948455cf7435b92dc9ba8c3dcdf64c4f5555adede5ded958ae8161b5d870c64e79cb75d877af789f7874b289068d277f640539f5d4ff189fb49682655d2ba6a75430aad7454ee7983ecb84657ac2ead1061e3d86fea55f4377ada1274da0ee121a11d59035175b97d0d34c5247829eeea4191bd3d362381a1bf8bf01feffe7a5ffa7f49a397715da682d0cf464001fccfebfacc727f34af8949e71093ecddd317dade55be2123ed58f053e5da5743fbc323fc1d575ddc03a5ee0a7a3a38c657e7a41fdfefe1240d56ad9a13faeefe90fa002ac6b5901abff7fcd25d026001577aac24c1bd51bdb5b17f0f90fd0afeaef');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
