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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 641382553261176877, 374, 499, 1798735222468, 740, '1798735221248545/base/16384/', '7725508921967538525/00000001/16384', 926515135437423243, 926515134781865620, 2, 20155, 0, 1844578436139409198, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 166, 2065143272107452958, 20696, 7566, 1798735230433, 1092, '1798735221248545/base/16384/', '7725508921967538525/00000001/16384', 926515138516969959, 0, 0, 0, 120, 1118224702246622899, 5, 14265);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -5194141074870164698, 77, 44, 1798735222013, '\x970093000100cf0cdba49b2fb23e94009196a177cf1b869f78a2371b080101ce003405909291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -283942051363344161, 96, 155, 1798735222124, '\x970193000100000090cf0cdba49b56c5428b00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -2671811500938737263, 176, 214, 1798735222183, '\x970093000100d3fc0f3c356bb130dfce148f51439196a177cf2fc66799121510060101ce0034063c9291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 156562625643082891, 217, 231, 1798735222200, '\x970093000100d3daebd19883be4991ce28cac46e9196a177cf2fc66799121510060303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 9197795210305099713, 333, 452, 1798735222421, '\x970093000100cf022c38e0e68ef48bce28cac46e9196a177cf23d82e06aa8ddfa20101ce00340728929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 641382553261176877, 374, 499, 1798735222468, '\x970093000100cf7fa52203030657c1ce9e2c857e9196a177cf23d82e06aa8ddfa20303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -3121723253903958631, 70, 47, 1798735222914, '\x970093000100cf0cdba49c0e5369e7009196a177cf1a809b25a1b95bb10101ce003409109291049b01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 2809270443981382542, 144, 66, 1798735222933, '\x970093000100d3d4ad693d7bfa5d99cecba453189196a177cf1a809b25a1b95bb10303ce00340928919b01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -3417362815522902011, 215, 79, 1798735222946, '\x970093000100cf26fc8895ab83a38ece4cf0febf9196a177cf1a809b25a1b95bb10404ce00340934919b01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 3802515331309814609, 276, 108, 1798735222975, '\x970093000100d3d09316a01020f005cef65a1d149196a177cf1a809b25a1b95bb10505ce00340954919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -4349916612614287897, 402, 131, 1798735222998, '\x970093000100cf34c53f8c17b2c351cebc3a74ed9196a177cf1a809b25a1b95bb10606ce0034096c91950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929b01c40b66697273742f656d707479c4000000c2c200c2c2c29b01c40b66697273742f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 2761788399435942474, 482, 142, 1798735223009, '\x970093000100d3c3a1fde33e8e0de7ce02bdc2489196a177cf1a809b25a1b95bb10707ce00340974919b01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 4990273901940999117, 532, 158, 1798735223025, '\x970093000100cf2653d7eaad2c8a4aceba7c48689196a177cf1a809b25a1b95bb10808ce0034098091940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 477187111922816662, 687, 197, 1798735223064, '\x970093000100cf454103ac991883cdceba7c48689196a177cf1a809b25a1b95bb10909ce00340998919b01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353232332e303431343030372c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -5860561561428860992, 847, 208, 1798735223075, '\x970093000100cf069f4f26698dd696ce0dd6859c9196a177cf1a809b25a1b95bb10a0ace003409b9919b01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353232332e303734333533322c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 1218083895334714347, 1034, 226, 1798735223093, '\x970093000100d3aeab1a4f7ab95fc0ce781def639196a177cf1a809b25a1b95bb10b0bce003409c491950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 7513666170428373651, 1216, 259, 1798735223126, '\x970093000100cf10e780d9600cbbebce7bf780239196a177cf1a809b25a1b95bb10c0cce003409ec91950b90919b01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -6122025584538529434, 1411, 276, 1798735223143, '\x970093000100cf6845e792a940ba93ce7c00789d9196a177cf1a809b25a1b95bb10d0dce003409fc91950b90919b01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, -8829245099327852152, 1552, 465, 1798735223332, '\x970093000100d3ab0a322aafba5166ce102d3a829196a177cf10532c34136374720101ce00340aba9291049b01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f386462333836633833336637356262382f333135613338663434313231303332322fc40d22636c69656e743a383135342200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 7640284583792560484, 2273, 513, 1798735223380, '\x970093000100d38578385c8bb47188cea72945b29196a177cf10532c34136374720303ce00340ae891950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f38646233383663383333663735626238020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f38646233383663383333663735626238c4f97b2270726f6772616d223a2238646233383663383333663735626238222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232332e333737313837332c2273747265616b5f7374617274223a313739383733353232332e333737313837337d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 6010154359770866587, 2722, 658, 1798735223525, '\x970093000100cf6a07be5957d94964ced91644719196a177cf1a809b25a1b95bb10e0ece00340b7091950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000dc0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232332e333737313837332c2273747265616b5f7374617274223a313739383733353232332e333737313837332c2272756e73223a5b7b227363686564756c6564223a313739383733353232332e302c2274726967676572223a226d616e75616c2d6334393537303366227d5d2c226c6173745f74726967676572223a226d616e75616c2d6334393537303366227d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -5157481431430238845, 2874, 665, 1798735223532, '\x970093000100cf53685b8c0b68639bce409ee1749196a177cf10532c34136374720404ce00340b81919b01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353232332e353330343331332c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -5378993239058380908, 3495, 703, 1798735223570, '\x970093000100d3b86cf1f6afed6d83ce8c0e603d9196a177cf10532c34136374720505ce00340ba491950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e27b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232332e333737313837332c2273747265616b5f7374617274223a313739383733353232332e333737313837332c2272756e73223a5b7b227363686564756c6564223a313739383733353232332e302c2274726967676572223a226d616e75616c2d6334393537303366222c2273746172746564223a313739383733353232332e353635393132372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343739393933393935363735312c22776f726b6572223a22636c69656e743a38313534222c2273746172746564223a313739383733353232332e353635393132377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6334393537303366222c226f776e6572223a2233313561333866343431323130333232222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 5953237752104239719, 4257, 738, 1798735223605, '\x970093000100d3b559fa25f0b28794ce31a2e4d49196a177cf10532c34136374720606ce00340bc591950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020010c0929b01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ee7b226964223a226669727374206a6f622f323032362d31322d33315431363a34303a32335a2f6d616e75616c2d6334393537303366222c227363686564756c6564223a22323032362d31322d33315431363a34303a32335a222c2273746172746564223a22323032362d31322d33315431363a34303a32332e3536353931335a222c22656e646564223a22323032362d31322d33315431363a34303a32332e3538333037325a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a38313534222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501597b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232332e333737313837332c2273747265616b5f7374617274223a313739383733353232332e333737313837332c226c6173745f74726967676572223a226d616e75616c2d6334393537303366222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733353232332e302c226f776e6572223a2233313561333866343431323130333232222c226c6173745f656e646564223a313739383733353232332e3538333037327d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 5294388371836279392, 4312, 766, 1798735223633, '\x970093000100cf529e2631a59e4267ce1b0031b69196a177cf10532c34136374720707ce00340be1919327cf0cdba49c0e5369edc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 89429515773634861, 4367, 845, 1798735223712, '\x970093000100cf4979722c5e429a60ce87ddcb2d9196a177cf10532c34136374720808ce00340c34919327cf0cdba49c0e5369ecc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -6584347004720438602, 4408, 869, 1798735223736, '\x970093000100cf013db7abb81f692dce4bf5f99c9196a177cf10532c34136374720909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -8702138456050479734, 4909, 902, 1798735223769, '\x970093000100d3a49fb348d9bb22b6ce4bf5f99c9196a177cf1a809b25a1b95bb10f0fce00340c6691950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232332e333737313837332c2273747265616b5f7374617274223a313739383733353232332e333737313837332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6334393537303366222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733353232332e302c226f776e6572223a2233313561333866343431323130333232222c226c6173745f656e646564223a313739383733353232332e3538333037327d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 2749074667324649174, 4967, 926, 1798735223793, '\x970093000100d3873bcb2e1cd84d8ace0aaa53239196a177cf1a809b25a1b95bb11010ce00340c85919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 3755166579353494612, 5025, 939, 1798735223806, '\x970093000100cf2626acd83ee92ed6ce0aaa53239196a177cf1a809b25a1b95bb11111ce00340c94919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 3549537811483502916, 5083, 964, 1798735223831, '\x970093000100cf341d081bb2c8a454ce0aaa53239196a177cf1a809b25a1b95bb11212ce00340cac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 7360529061288222344, 5141, 987, 1798735223854, '\x970093000100cf31427dd5524aa944ce0aaa53239196a177cf1a809b25a1b95bb11313ce00340cc4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 3174776920914827176, 5199, 1000, 1798735223867, '\x970093000100cf6625da2ef9061e88ce0aaa53239196a177cf1a809b25a1b95bb11414ce00340cd0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 5086251884515021406, 5257, 1017, 1798735223884, '\x970093000100cf2c0f12c9f43c97a8ce0aaa53239196a177cf1a809b25a1b95bb11515ce00340cdd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 6062253771532043320, 5315, 1040, 1798735223907, '\x970093000100cf4695ff240eadd25ece0aaa53239196a177cf1a809b25a1b95bb11616ce00340cf8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, -5829998203532255827, 5373, 1057, 1798735223924, '\x970093000100cf542173af9e708438ce0aaa53239196a177cf1a809b25a1b95bb11717ce00340d08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -4232629424014169546, 5431, 1074, 1798735223941, '\x970093000100d3af17af85c54b5dadce0aaa53239196a177cf1a809b25a1b95bb11818ce00340d18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 4708149415850798079, 5489, 1110, 1798735223977, '\x970093000100d3c542adf6dbc4ea36ce0aaa53239196a177cf1a809b25a1b95bb11919ce00340d2c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 4889671856506162275, 5547, 1157, 1798735224024, '\x970093000100cf4156b4f2e93febffce0aaa53239196a177cf1a809b25a1b95bb11a1ace00340d6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -1653626198136856774, 5605, 1194, 1798735224061, '\x970093000100cf43db9aa59b464c63ce0aaa53239196a177cf1a809b25a1b95bb11b1bce00340d88919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 6497830813194711639, 5663, 1214, 1798735224081, '\x970093000100d3e90d23bbecc5df3ace0aaa53239196a177cf1a809b25a1b95bb11c1cce00340da7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -7933834480482630481, 5721, 1272, 1798735224139, '\x970093000100cf5a2ceeb2970ef257ce0aaa53239196a177cf1a809b25a1b95bb11d1dce00340dd0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 1026801179827715810, 5779, 1358, 1798735224225, '\x970093000100d391e55b93441644afce0aaa53239196a177cf1a809b25a1b95bb11e1ece00340e08919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 5411936561952182262, 5837, 1396, 1798735224263, '\x970093000100cf0e3fee3b9a953ee2ce0aaa53239196a177cf1a809b25a1b95bb11f1fce00340e54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 206148370068857593, 5895, 1416, 1798735224283, '\x970093000100cf4b1b0fa1221bcff6ce0aaa53239196a177cf1a809b25a1b95bb12020ce00340e70919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -4886098422932431965, 5953, 1449, 1798735224316, '\x970093000100cf02dc62d9b0fae2f9ce0aaa53239196a177cf1a809b25a1b95bb12121ce00340e8d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 1281517730856316565, 6011, 1490, 1798735224357, '\x970093000100d3bc31175f3b841ba3ce0aaa53239196a177cf1a809b25a1b95bb12222ce00340ebb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 8801817518351224159, 6069, 1527, 1798735224394, '\x970093000100cf11c8dd96210e2e95ce0aaa53239196a177cf1a809b25a1b95bb12323ce00340ee0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 392996889629343837, 6127, 1552, 1798735224419, '\x970093000100cf7a2656661f228d5fce0aaa53239196a177cf1a809b25a1b95bb12424ce00340ef4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -7799714603659242786, 6185, 1582, 1798735224449, '\x970093000100cf05743496c430c05dce0aaa53239196a177cf1a809b25a1b95bb12525ce00340f15919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -5344256626287658445, 6243, 1597, 1798735224464, '\x970093000100d393c1d8e48376d2dece0aaa53239196a177cf1a809b25a1b95bb12626ce00340f20919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 1918644642571364645, 6301, 1629, 1798735224496, '\x970093000100d3b5d562e9d998ba33ce0aaa53239196a177cf1a809b25a1b95bb12727ce00340f3c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 6321105199443920171, 6359, 1679, 1798735224546, '\x970093000100cf1aa0652312ac2925ce0aaa53239196a177cf1a809b25a1b95bb12828ce00340f75919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 5028136150314452017, 6417, 1702, 1798735224569, '\x970093000100cf57b913b030bac52bce0aaa53239196a177cf1a809b25a1b95bb12929ce00340f85919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 6601332451626814145, 6475, 1726, 1798735224593, '\x970093000100cf45c7873041cb0431ce0aaa53239196a177cf1a809b25a1b95bb12a2ace00340f9c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 1617392797251985343, 6533, 1748, 1798735224615, '\x970093000100cf5b9ca4e3af798ac1ce0aaa53239196a177cf1a809b25a1b95bb12b2bce00340fb0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -2309349317580037696, 6591, 1777, 1798735224644, '\x970093000100cf1672222e067adfbfce0aaa53239196a177cf1a809b25a1b95bb12c2cce00340fd2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -6387079745598132347, 6649, 1820, 1798735224687, '\x970093000100d3dff38b07f759e1c0ce0aaa53239196a177cf1a809b25a1b95bb12d2dce00341004919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -1748140270165838104, 6707, 1854, 1798735224721, '\x970093000100d3a75c88cfc387ef85ce0aaa53239196a177cf1a809b25a1b95bb12e2ece00341026919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -4223413464436232406, 6765, 1900, 1798735224767, '\x970093000100d3e7bd5bafb335b6e8ce0aaa53239196a177cf1a809b25a1b95bb12f2fce00341031919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, -6107665171105336401, 6823, 1945, 1798735224812, '\x970093000100d3c5636bd4a8ad2f2ace0aaa53239196a177cf1a809b25a1b95bb13030ce00341078919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -4373873226488122450, 6881, 1971, 1798735224838, '\x970093000100d3ab3d36e2fd3db3afce0aaa53239196a177cf1a809b25a1b95bb13131ce0034109a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 909076113784356053, 6939, 1994, 1798735224861, '\x970093000100d3c34ce1796a9573aece0aaa53239196a177cf1a809b25a1b95bb13232ce003410ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -1430175170288738162, 6997, 2038, 1798735224905, '\x970093000100cf0c9dafe8b3e8bcd5ce0aaa53239196a177cf1a809b25a1b95bb13333ce003410dc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 1708639225255756136, 7055, 2075, 1798735224942, '\x970093000100d3ec26ff42905b208ece0aaa53239196a177cf1a809b25a1b95bb13434ce003410fb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 7944971724412046802, 7113, 2108, 1798735224975, '\x970093000100cf17b64e5296ab0168ce0aaa53239196a177cf1a809b25a1b95bb13535ce0034111d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 2562020228525596368, 7171, 2151, 1798735225018, '\x970093000100cf6e4235b0681a4dd2ce0aaa53239196a177cf1a809b25a1b95bb13636ce0034114c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -4933116700996440102, 7229, 2187, 1798735225054, '\x970093000100cf238e1fd2dca21ed0ce0aaa53239196a177cf1a809b25a1b95bb13737ce0034116c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 2303072631220032949, 7287, 2240, 1798735225107, '\x970093000100d3bb8a0c7f498f6fdace0aaa53239196a177cf1a809b25a1b95bb13838ce0034118f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, -5176026169194814480, 7345, 2300, 1798735225167, '\x970093000100cf1ff6285b1bcb55b5ce0aaa53239196a177cf1a809b25a1b95bb13939ce003411dd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 6878744102002112914, 7403, 2348, 1798735225215, '\x970093000100d3b82b0f9f750463f0ce0aaa53239196a177cf1a809b25a1b95bb13a3ace0034120b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 2677168413125948877, 7461, 2364, 1798735225231, '\x970093000100cf5f763550cca63992ce0aaa53239196a177cf1a809b25a1b95bb13b3bce00341222919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, 3546283702082190609, 7519, 2382, 1798735225249, '\x970093000100cf2527367ccc44b5cdce0aaa53239196a177cf1a809b25a1b95bb13c3cce00341233919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -9051355601916388640, 7577, 2430, 1798735225297, '\x970093000100cf3136ee3cef5dbd11ce0aaa53239196a177cf1a809b25a1b95bb13d3dce00341250919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -3958262324390672532, 7635, 2471, 1798735225338, '\x970093000100d38263200944081ae0ce0aaa53239196a177cf1a809b25a1b95bb13e3ece0034127f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 5141354550985333603, 7693, 2510, 1798735225377, '\x970093000100d3c9116d6342e1c76cce0aaa53239196a177cf1a809b25a1b95bb13f3fce003412a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 243871906599847614, 7751, 2524, 1798735225391, '\x970093000100cf4759c2b95bd19b63ce0aaa53239196a177cf1a809b25a1b95bb14040ce003412c4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 5362586089891242105, 7809, 2586, 1798735225453, '\x970093000100cf03626834fb94c6bece0aaa53239196a177cf1a809b25a1b95bb14141ce003412ef919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -5556900696471695987, 7882, 3630, 1798735226497, '\x970093000100cf4a6bbba2f56b2079ce0aaa53239196a177cf1a809b25a1b95bb14242ce00341705919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -2237776324064593060, 7957, 3719, 1798735226586, '\x970093000100d3b2e1ec421eaf0d8dce0f6896c49196a177cf1a809b25a1b95bb14343ce0034175b919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -3503520596621247670, 8029, 3757, 1798735226624, '\x970093000100d3e0f1d24a1d59bb5cce5ce111319196a177cf1a809b25a1b95bb14444ce0034178f919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 518701776033375450, 8091, 3794, 1798735226661, '\x970093000100d3cf60fe946f203b4acebb258e3e9196a177cf1a809b25a1b95bb14545ce003417a7919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 5531162077216672111, 8220, 3849, 1798735226716, '\x970093000100cf0732cc8460d564dacebe27439a9196a177cf1a809b25a1b95bb14646ce003417d491950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 385168749616962390, 8301, 3875, 1798735226742, '\x970093000100cf4cc2a29a979c896fce8251cd609196a177cf1a809b25a1b95bb14747ce003417fd919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 3525922790799087056, 8351, 3910, 1798735226777, '\x970093000100cf055864efe3801b56ceb498c0329196a177cf1a809b25a1b95bb14848ce0034182491940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 7583764363591480582, 8505, 3954, 1798735226821, '\x970093000100cf30ee9818db0895d0ceb498c0329196a177cf1a809b25a1b95bb14949ce0034184d919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4417b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353232362e38303634312c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -5801441024998834113, 8666, 4003, 1798735226870, '\x970093000100cf693ef1821822f506ced9d6ec269196a177cf1a809b25a1b95bb14a4ace00341874919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353232362e383435353337342c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -6870513726539897985, 8854, 4020, 1798735226887, '\x970093000100d3af7d24200791003fcea86bef7d9196a177cf1a809b25a1b95bb14b4bce0034189891950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 1438282745055616971, 9038, 4102, 1798735226969, '\x970093000100d3a0a7082ad124e37fceeba999879196a177cf1a809b25a1b95bb14c4cce003418e591950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 5552288056690286591, 9235, 4169, 1798735227036, '\x970093000100cf13f5ce89499d1fcbce181199b99196a177cf1a809b25a1b95bb14d4dce0034192f91950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -6888304619550300586, 9377, 4354, 1798735227221, '\x970093000100cf4d0db091fdab1fffce03e8e33a9196a177cf35c5d3cb3ea0b03b0101ce003419e49291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f316537373962633938353732356238622f306264323563336239663737626236622fc40d22636c69656e743a383135342200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -8104562384910641777, 10104, 4438, 1798735227305, '\x970093000100d3a067d371bf05a656ceb640c02f9196a177cf35c5d3cb3ea0b03b0303ce00341a1f91950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f31653737396263393835373235623862c4fa7b2270726f6772616d223a2231653737396263393835373235623862222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232372e323733313733362c2273747265616b5f7374617274223a313739383733353232372e323733313733367d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -4373647522359934015, 10556, 4675, 1798735227542, '\x970093000100d38f86cf736368958fcebdd63e419196a177cf1a809b25a1b95bb14e4ece00341b2c91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020021c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232372e323733313733362c2273747265616b5f7374617274223a313739383733353232372e323733313733362c2272756e73223a5b7b227363686564756c6564223a313739383733353232372e302c2274726967676572223a226d616e75616c2d3833363132363865227d5d2c226c6173745f74726967676572223a226d616e75616c2d3833363132363865227d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 4069901222513579609, 10709, 4691, 1798735227558, '\x970093000100d3c34daec040f803c1ce2ce3b9869196a177cf35c5d3cb3ea0b03b0404ce00341b38919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353232372e353534303836342c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -1293480562627503922, 11333, 4730, 1798735227597, '\x970093000100cf387b31993ed99659ce74a9b9d39196a177cf35c5d3cb3ea0b03b0505ce00341b5f91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020022c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e37b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232372e323733313733362c2273747265616b5f7374617274223a313739383733353232372e323733313733362c2272756e73223a5b7b227363686564756c6564223a313739383733353232372e302c2274726967676572223a226d616e75616c2d3833363132363865222c2273746172746564223a313739383733353232372e353831373836392c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343739393933393935363737312c22776f726b6572223a22636c69656e743a38313534222c2273746172746564223a313739383733353232372e353831373836397d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3833363132363865222c226f776e6572223a2230626432356333623966373762623662222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -2924661965364500097, 12101, 4756, 1798735227623, '\x970093000100d3ee0ca2480cb718cece0b0121589196a177cf35c5d3cb3ea0b03b0606ce00341b7b91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ef7b226964223a227365636f6e64206a6f622f323032362d31322d33315431363a34303a32375a2f6d616e75616c2d3833363132363865222c227363686564756c6564223a22323032362d31322d33315431363a34303a32375a222c2273746172746564223a22323032362d31322d33315431363a34303a32372e3538313738375a222c22656e646564223a22323032362d31322d33315431363a34303a32372e3630393835395a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a38313534222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232372e323733313733362c2273747265616b5f7374617274223a313739383733353232372e323733313733362c226c6173745f74726967676572223a226d616e75616c2d3833363132363865222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733353232372e302c226f776e6572223a2230626432356333623966373762623662222c226c6173745f656e646564223a313739383733353232372e363039383538357d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -842560668811455244, 12156, 4768, 1798735227635, '\x970093000100d3d7698370225a697fce23db4ed29196a177cf35c5d3cb3ea0b03b0707ce00341b89919327cf0cdba49c0e5369f3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 2074741319318862948, 12211, 4852, 1798735227719, '\x970093000100d3f44e9f8929c714f4ce9fce358d9196a177cf35c5d3cb3ea0b03b0808ce00341bd4919327cf0cdba49c0e5369f2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -4959051568307433943, 12252, 4877, 1798735227744, '\x970093000100cf1ccaf63ccad37c64cedfd998079196a177cf35c5d3cb3ea0b03b0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -4376675830143400056, 12757, 4913, 1798735227780, '\x970093000100d3bb2de8df70310e29cedfd998079196a177cf1a809b25a1b95bb14f4fce00341c1191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020025c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232372e323733313733362c2273747265616b5f7374617274223a313739383733353232372e323733313733362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3833363132363865222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733353232372e302c226f776e6572223a2230626432356333623966373762623662222c226c6173745f656e646564223a313739383733353232372e363039383538357d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 9139341982285658368, 12815, 4925, 1798735227792, '\x970093000100d3c342ec856743c788ce5734e5b49196a177cf1a809b25a1b95bb15050ce00341c25919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 3338025145284117291, 12873, 4946, 1798735227813, '\x970093000100cf7ed5771c4ef37900ce5734e5b49196a177cf1a809b25a1b95bb15151ce00341c38919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -5855080181776446965, 12931, 4956, 1798735227823, '\x970093000100cf2e530c2f1bfb432bce5734e5b49196a177cf1a809b25a1b95bb15252ce00341c44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -6181323516115449099, 12989, 4973, 1798735227840, '\x970093000100d3aebe9398a1c90a0bce5734e5b49196a177cf1a809b25a1b95bb15353ce00341c54919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 5499899337698246374, 13047, 4989, 1798735227856, '\x970093000100d3aa3787031c2b8af5ce5734e5b49196a177cf1a809b25a1b95bb15454ce00341c65919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -5298578346620084861, 13105, 5007, 1798735227874, '\x970093000100cf4c53914ed3e8fee6ce5734e5b49196a177cf1a809b25a1b95bb15555ce00341c78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -4345748305697898728, 13163, 5029, 1798735227896, '\x970093000100d3b677ab111b221d83ce5734e5b49196a177cf1a809b25a1b95bb15656ce00341c8d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, -9010491367824193118, 13221, 5049, 1798735227916, '\x970093000100d3c3b0ccf0d39eff18ce5734e5b49196a177cf1a809b25a1b95bb15757ce00341ca0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -5239293527568309854, 13279, 5058, 1798735227925, '\x970093000100d382f44dd7311d89a2ce5734e5b49196a177cf1a809b25a1b95bb15858ce00341ca8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 4893991869155420551, 13337, 5071, 1798735227938, '\x970093000100d3b74a4a4baf49a1a2ce5734e5b49196a177cf1a809b25a1b95bb15959ce00341cb1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 6583428080931005683, 13395, 5090, 1798735227957, '\x970093000100cf43eaf3aceea8a987ce5734e5b49196a177cf1a809b25a1b95bb15a5ace00341cc4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, 5882835214338278133, 13453, 5103, 1798735227970, '\x970093000100cf5b5d08f5883964f3ce5734e5b49196a177cf1a809b25a1b95bb15b5bce00341cd8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, 7200356955848476997, 13511, 5119, 1798735227986, '\x970093000100cf51a4077576cac2f5ce5734e5b49196a177cf1a809b25a1b95bb15c5cce00341ce4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 1250150602217590066, 13569, 5131, 1798735227998, '\x970093000100cf63ecce80915c8945ce5734e5b49196a177cf1a809b25a1b95bb15d5dce00341cf3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 3924856720700275046, 13627, 5148, 1798735228015, '\x970093000100cf11596d5960eb8d32ce5734e5b49196a177cf1a809b25a1b95bb15e5ece00341d04919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 9167500594849275332, 13685, 5158, 1798735228025, '\x970093000100cf3677e46487a4f966ce5734e5b49196a177cf1a809b25a1b95bb15f5fce00341d0e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -8669820712190612664, 13743, 5186, 1798735228053, '\x970093000100cf7f398138322c5dc4ce5734e5b49196a177cf1a809b25a1b95bb16060ce00341d17919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 4564826873516234953, 13801, 5199, 1798735228066, '\x970093000100d387ae9bff378deb48ce5734e5b49196a177cf1a809b25a1b95bb16161ce00341d37919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -6537027118071461409, 13859, 5207, 1798735228074, '\x970093000100cf3f5985db211798c9ce5734e5b49196a177cf1a809b25a1b95bb16262ce00341d40919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 315868891929076652, 13917, 5227, 1798735228094, '\x970093000100d3a547d078844149dfce5734e5b49196a177cf1a809b25a1b95bb16363ce00341d4f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 6023527406757325739, 13975, 5243, 1798735228110, '\x970093000100cf046231156b0763acce5734e5b49196a177cf1a809b25a1b95bb16464ce00341d63919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 6735291896522969878, 14033, 5257, 1798735228124, '\x970093000100cf5397de432e99ababce5734e5b49196a177cf1a809b25a1b95bb16565ce00341d6f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -5196928776811188501, 14091, 5282, 1798735228149, '\x970093000100cf5d78904b76d19316ce5734e5b49196a177cf1a809b25a1b95bb16666ce00341d84919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 6523021107750433281, 14149, 5302, 1798735228169, '\x970093000100d3b7e0cccfdf29eeebce5734e5b49196a177cf1a809b25a1b95bb16767ce00341d97919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -6157318292374851320, 14207, 5306, 1798735228173, '\x970093000100cf5a866d2315d6f201ce5734e5b49196a177cf1a809b25a1b95bb16868ce00341da3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 4108163273051766572, 14265, 5325, 1798735228192, '\x970093000100d3aa8ccfa2cdfb7108ce5734e5b49196a177cf1a809b25a1b95bb16969ce00341db3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -6969113976627579371, 14323, 5338, 1798735228205, '\x970093000100cf390320bb198e7f2cce5734e5b49196a177cf1a809b25a1b95bb16a6ace00341dc0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -1591916449668891357, 14381, 5352, 1798735228219, '\x970093000100d39f48bbc31fe73615ce5734e5b49196a177cf1a809b25a1b95bb16b6bce00341dcb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 8773042710583453727, 14439, 5363, 1798735228230, '\x970093000100d3e9e8606c61627d23ce5734e5b49196a177cf1a809b25a1b95bb16c6cce00341ddb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -7403074750977443054, 14497, 5385, 1798735228252, '\x970093000100cf79c01bdd1ba8281fce5734e5b49196a177cf1a809b25a1b95bb16d6dce00341de9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 2808125153382825083, 14555, 5404, 1798735228271, '\x970093000100d39942febcb6537b12ce5734e5b49196a177cf1a809b25a1b95bb16e6ece00341e04919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 3097698523088387283, 14613, 5414, 1798735228281, '\x970093000100cf26f876f2ec38fc7bce5734e5b49196a177cf1a809b25a1b95bb16f6fce00341e0e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 1334686905762259801, 14671, 5426, 1798735228293, '\x970093000100cf2afd3c64f9ef7cd3ce5734e5b49196a177cf1a809b25a1b95bb17070ce00341e19919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -3315063695722584388, 14729, 5451, 1798735228318, '\x970093000100cf1285c2ab58532359ce5734e5b49196a177cf1a809b25a1b95bb17171ce00341e27919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 6476545919097964340, 14787, 5464, 1798735228331, '\x970093000100d3d1fe8721f8a966bcce5734e5b49196a177cf1a809b25a1b95bb17272ce00341e3f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -7112747925069711168, 14845, 5478, 1798735228345, '\x970093000100cf59e15032ff570734ce5734e5b49196a177cf1a809b25a1b95bb17373ce00341e4b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 5147213766763874475, 14903, 5499, 1798735228366, '\x970093000100d39d4a71727552b8c0ce5734e5b49196a177cf1a809b25a1b95bb17474ce00341e63919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -7494186040847047760, 14961, 5508, 1798735228375, '\x970093000100cf476e93a656f608abce5734e5b49196a177cf1a809b25a1b95bb17575ce00341e6a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 5793729423877861068, 15019, 5528, 1798735228395, '\x970093000100d397ff4d80729ee3b0ce5734e5b49196a177cf1a809b25a1b95bb17676ce00341e80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -4667166766881181724, 15077, 5537, 1798735228404, '\x970093000100cf50677636eaf7eeccce5734e5b49196a177cf1a809b25a1b95bb17777ce00341e87919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 11220263588268040, 15135, 5552, 1798735228419, '\x970093000100d3bf3ae48da089efe4ce5734e5b49196a177cf1a809b25a1b95bb17878ce00341e98919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -6011367770026995079, 15193, 5558, 1798735228425, '\x970093000100cf0027dcc531770808ce5734e5b49196a177cf1a809b25a1b95bb17979ce00341e9d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -1029697232284489258, 15251, 5586, 1798735228453, '\x970093000100d3ac9354dcdd4f1279ce5734e5b49196a177cf1a809b25a1b95bb17a7ace00341eb7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -5572664924771064658, 15309, 5600, 1798735228467, '\x970093000100d3f1b5c7d2a37ae9d6ce5734e5b49196a177cf1a809b25a1b95bb17b7bce00341ec7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -554665661508930214, 15367, 5616, 1798735228483, '\x970093000100d3b2a9eac6b2bde4aece5734e5b49196a177cf1a809b25a1b95bb17c7cce00341ed8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -6258793925836470502, 15425, 5638, 1798735228505, '\x970093000100d3f84d6e8504a7355ace5734e5b49196a177cf1a809b25a1b95bb17d7dce00341eeb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 1204805162747098214, 15483, 5656, 1798735228523, '\x970093000100d3a9244c15c025071ace5734e5b49196a177cf1a809b25a1b95bb17e7ece00341f00919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 638451796835014718, 15541, 5672, 1798735228539, '\x970093000100cf10b853e98518f466ce5734e5b49196a177cf1a809b25a1b95bb17f7fce00341f0b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 1083676699098144833, 15601, 5681, 1798735228548, '\x970093000100cf08dc3c86cc8f983ece5734e5b49196a177cf1a809b25a1b95bb1cc80cc80ce00341f19919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -5524836697163300703, 15661, 5702, 1798735228569, '\x970093000100cf0f09fe375d1ce041ce5734e5b49196a177cf1a809b25a1b95bb1cc81cc81ce00341f27919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -1429918948416638452, 15735, 6721, 1798735229588, '\x970093000100d3b353d64bb78a00a1ce5734e5b49196a177cf1a809b25a1b95bb1cc82cc82ce00342329919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -7172890273762360116, 15811, 6733, 1798735229600, '\x970093000100d3ec27e84ade06b20cced324d7969196a177cf1a809b25a1b95bb1cc83cc83ce00342334919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -3362238036082560266, 15884, 6753, 1798735229620, '\x970093000100d39c74c64cb38a44ccce4553e6049196a177cf1a809b25a1b95bb1cc84cc84ce00342349919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 2817701381902155085, 15947, 6762, 1798735229629, '\x970093000100d3d156ee51f0fdf2f6ce7ac0b6479196a177cf1a809b25a1b95bb1cc85cc85ce0034234f919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 2673288842698075388, 16075, 6779, 1798735229646, '\x970093000100cf271a7c7a5f67bd4dcec94e1cec9196a177cf1a809b25a1b95bb1cc86cc86ce0034236091950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 6075693810856788938, 16157, 6796, 1798735229663, '\x970093000100cf25196e09eb08acfcceee6c5c799196a177cf1a809b25a1b95bb1cc87cc87ce00342374919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -5354795306328618176, 16209, 6818, 1798735229685, '\x970093000100cf54513354a02883caceb46b6a189196a177cf1a809b25a1b95bb1cc88cc88ce0034238791940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 1487244433300489997, 16366, 6833, 1798735229700, '\x970093000100d3b5aff20a315a8b40ceb46b6a189196a177cf1a809b25a1b95bb1cc89cc89ce00342397919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353232392e363937333132342c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 1566285397268291161, 16622, 6858, 1798735229725, '\x970093000100cf14a3c0eead0d870dce1869211a9296a177cf1a809b25a1b95bb1cc8acc8ace003423b0969308cf0cdba49c0e5369f1c29308cf0cdba49c0e5369f0c29308cf0cdba49c0e5369efc29308cf0cdba49c0e5369ebc29308cf0cdba49c0e5369eac29308cf0cdba49c0e5369e9c296a177cf1a809b25a1b95bb1cc90cc8ace003423b0919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353232392e373232363434332c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -4061871930803653263, 16811, 6873, 1798735229740, '\x970093000100cf15bc9045310ede59ceedd0a3ce9196a177cf1a809b25a1b95bb1cc91cc91ce003423bc91950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 565198679030881725, 16995, 6888, 1798735229755, '\x970093000100d3c7a154ffe9517571ce7baabf1c9196a177cf1a809b25a1b95bb1cc92cc92ce003423cf91950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 5983785859665543722, 17192, 6911, 1798735229778, '\x970093000100cf07d7fd343b27ddbdceb99b30189196a177cf1a809b25a1b95bb1cc93cc93ce003423e491950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 5897101967138665423, 17333, 6968, 1798735229835, '\x970093000100cf530aad89315ec22ace3a10b7219196a177cf00cbc5165b688d3e0101ce003424219291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f666365646534616561306337623766382f356632663563613566663530636161392fc40d22636c69656e743a383135342200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 4348703697995134599, 18054, 7003, 1798735229870, '\x970093000100cf51d6b6feb38eb3cfcee2ffeeb79196a177cf00cbc5165b688d3e0303ce0034244191950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66636564653461656130633762376638c4f97b2270726f6772616d223a2266636564653461656130633762376638222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a313833313430333138357d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232392e383636313430362c2273747265616b5f7374617274223a313739383733353232392e383636313430367d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -994024228735220876, 18505, 7233, 1798735230100, '\x970093000100cf3c59b2f9106d7687cebe2261a19196a177cf1a809b25a1b95bb1cc94cc94ce0034252091950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020035c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232392e383636313430362c2273747265616b5f7374617274223a313739383733353232392e383636313430362c2272756e73223a5b7b227363686564756c6564223a313739383733353233302e302c2274726967676572223a226d616e75616c2d3935616361616232227d5d2c226c6173745f74726967676572223a226d616e75616c2d3935616361616232227d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -1281076745783983209, 18657, 7276, 1798735230143, '\x970093000100d3f234843b041b0374ceceadbd6b9196a177cf00cbc5165b688d3e0404ce0034254c919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a383135342c2273696e6365223a313739383733353233302e313333373237382c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 3104282803109246522, 19278, 7310, 1798735230177, '\x970093000100d3ee38b37cb5884397ced30dcef89196a177cf00cbc5165b688d3e0505ce0034257491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020036c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e27b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232392e383636313430362c2273747265616b5f7374617274223a313739383733353232392e383636313430362c2272756e73223a5b7b227363686564756c6564223a313739383733353233302e302c2274726967676572223a226d616e75616c2d3935616361616232222c2273746172746564223a313739383733353233302e313733363833322c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930343739393933393935363739312c22776f726b6572223a22636c69656e743a38313534222c2273746172746564223a313739383733353233302e313733363833327d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3935616361616232222c226f776e6572223a2235663266356361356666353063616139222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -5272577858725632858, 20041, 7364, 1798735230231, '\x970093000100cf2b14a0c321ae363acefd69a8c49196a177cf00cbc5165b688d3e0606ce003425ac91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ee7b226964223a227468697264206a6f622f323032362d31322d33315431363a34303a33305a2f6d616e75616c2d3935616361616232222c227363686564756c6564223a22323032362d31322d33315431363a34303a33305a222c2273746172746564223a22323032362d31322d33315431363a34303a33302e3137333638335a222c22656e646564223a22323032362d31322d33315431363a34303a33302e3231343736315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a38313534222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232392e383636313430362c2273747265616b5f7374617274223a313739383733353232392e383636313430362c226c6173745f74726967676572223a226d616e75616c2d3935616361616232222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733353233302e302c226f776e6572223a2235663266356361356666353063616139222c226c6173745f656e646564223a313739383733353233302e323134373631357d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -2870256203522179123, 20096, 7384, 1798735230251, '\x970093000100d3b6d40a5f7011a4a6ceb4efb9c39196a177cf00cbc5165b688d3e0707ce003425bf919327cf0cdba49c0e5369f9c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -7798968540652790609, 20151, 7486, 1798735230353, '\x970093000100d3d82acd30aeb2ffcdcea08a5d6b9196a177cf00cbc5165b688d3e0808ce00342624919327cf0cdba49c0e5369f8c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 1482501960825136573, 20192, 7526, 1798735230393, '\x970093000100d393c47f6ed7f19cafce5c8a98659196a177cf00cbc5165b688d3e0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 2065143272107452958, 20696, 7566, 1798735230433, '\x970093000100cf1492e7adc1cd65bdce5c8a98659196a177cf1a809b25a1b95bb1cc95cc95ce0034267491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383733353232392e383636313430362c2273747265616b5f7374617274223a313739383733353232392e383636313430362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3935616361616232222c227265636f72646564223a312c226c6173745f73756363657373223a313739383733353233302e302c226f776e6572223a2235663266356361356666353063616139222c226c6173745f656e646564223a313739383733353233302e323134373631357d0000c2c200c2c2c290cf0cdba49c0e5369e70001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1844578436139409198, 0, '\x78019b7c9ee7f692d9fa9beca6c0197718041980e008035c04ce980c9238c70424ce0a779c6370606038c438a181010011ea1a91');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 1844578436139409198, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4418022231387766656, 0, '\x78019b7c3ecfc974438694efa5f33cb797cce10bce7c7e8741d046e42c87cd39ae55c1ca471860e26f618ce7936d181818ce310189b3c2bde7181c18180e314e68600000ca6e1d8b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4418022231387766656, 1, '\x7801014000bfff97909090909292cf10532c341363747294cd03650a80a092cf1a809b25a1b95bb194cd083c3581359c02c214cf0cdba49c0e5369e700009090c2000000a0909096221b4b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4418022231387766656, 2, '\x7801cd54cd8ed348109e8c34fc0d8340e2c46115b540ac201377bbe3b12757c4890b129c40aba86d77323d71dca67f166623bfc32a92c585238f62ce3c002fc08fc49d1354db9364980d87bd911c92aeaeaaefabaeafeaf59b45bd3b164a1b2f3e315c57f5f6d6f79d9dced6a2beda9a139949abaa7a67a238cf3bdbdb70751ac1678539a9eaadd6ff5aebcf5f1542897c021119335c5db8d0797ff5c3db37d79e888f8bfaee0b2b1598bd8992b6d0de4ba9a65c690ffffc39aceaeb7394b3194743d4e445e5e5cbab445f16f51fcb44c732d65ee372c7c770f0b481fcd5bbcef1cf09ba70877a28e563910b23648e86733415790a083a39e2a9cd38dc27cadd20dca55d02df7b6032ff80e1a155b2e0de63a684061b33c655afd130eaa1982553391e8fe044fab8878e05dc2a77c47d5cf6d084e71c8a6e30094058a5a502dff0300a69e0fbb44fc390c0ff1ed24671361d410dca6cf6107a5430ab39f036caf21eca983623a3c464c221299ab1dcb26c3f191c0621a663e0aa782255ea0200bcf1d63649b87674d71480b77c093c21052501a3d17830203ec1d4f7214713c6f336cb3a2888280efd72efe60ea8c2ff654bfe861643f5da8bd29846074944e9380ce238aaea6f73542839516c06c0e7af01f848ae35f0fbb470261bb980726c514865fa899c15d0e15864c29cf4db1707f61a4627e123905732d5164a241125034c4914947b7b6ecaee2f1f2d93e0b212b23b9d1f8ab0aa1fcce1413428032599e0b9018842406323120c004de4090cccd9a60e000d87e0c5d54c38b992f2e2c5d51c7d5ad47833bee633561c49c5cf938096fd6f12e18006d43f43c22f2f5d5a91f8bca86f2d49280b22393bccb8aabfce912bb15d034e029e8ffd837de2ef53f2941c0c0778e8d367de7f75bf9c6a17bc29c4f5c7cd999b8c4d0efde0203824f419f89d2a7fb3573303ce6bbd1460d0dacdb6ea54d322f091d68056dc5a4b65ee16cee9e42ee7b9bc71c3c9e2cfe58bb86d66d76f9232c362a6b927f2fd54dad854f5d339322785cbb8b441d6b3abb3bb0c027b222da8c62d0299a5dc29c9c7b81ff4e089411ccf11cbbbf0d87f95bbbb8ec5ed5fb0802262f9ca6b7faafad18a416b398fbfb2ba4599c90980aef1498b9f72066d20e5952b9dad7f9bcf0f4b311d0c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4418022231387766656, 3, '\x78019b3e61cab4f33cb797cce10bce7c718e552d860144f41d5e70082efc122e7c1459f8155cf802b2f06bb8f023a0f0041000005cc82fcb');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 4418022231387766656, 4, '\x7801ed553b6f1341108ee3f04a6c270124240a14ad4020b8e41eebf3ddb945f448a91042d63df6ec8deddb63778f2458fe0f91228b86921f42616a2a2aa8a8e13f30ebb7ad240e054dc45d719edd6f6766e79bf9fce1e4e4c7cabdd37e21a65c483d642d96f1dce78585d55e3fcf4994cbe5564efbeb43689d25240fc01973add75f138c25f9bcc26d0c71a49dcae36b001cd9c1b12442d9a5d1fe514a394dead761e9d9db8c715f12bdc5c2a6d007804796a12cdd987f9c1b8037cec60bd2f6d306e364f1907b130e3d1e1faa7396a5423f64bc49b858c47ab700fb708c15d297d9342396c9801de9c3cf3a009f9c038c7ce907be203a4d762396057203c0fb63f0010ba63ec198e4e24601762ba18b71ecd841e0ead8b47decc6e5b2699906b6acc56cc302f8b5cef5fb0e2e485922f445c74538f6e0dc63ead6e4129052afffad8312bf4d50150d58db81db200d4524a60995101a553ba849930800226c90286b11d80fb9da41c60ede31e17d0a4bf23d2cbcc8384b89fed2e754c09a2fa56a2381aaae86023f6cb238ae8165ee191a3aa0b0cb9569ec195d0dd54942a08906314d089171c138601dcf75b06d59780f3b8e09bf352424277eb306d7e4f22c44b758549dfc745ca0f9b65484cd37a5116f2eafe756ef4bae7215aba5219e2540c3ebce8462a07ba6ee4096e4b45e2740076afb49e6b776c3b2673b068e51f78d865abe90b50b20c5d22ad0717f4c870a371189011bdbcbcbbf0de5fff9bffc8be557c3005340e619b32bb6675aceec04c2488dc6518db4644d0213ec1965c7f33cec7976c5b101321455a0396c5192c8aa6bda6518e40b62742fd1001a628730dce076510fc13715b5066941fe9267a45bdccaffdde4deeef59f77508309508251d6e034a5e050250fb9d324047d9be9671b1b656c828ea484b7a99227b3bbb999fb5af8fee963699ffefe374a7fa7d72fce95b5509884fcb554cdef42fbbfba9aedbf443d409e48c8783468f191d6882c0c8950c44dff1d40a52ee8b24110920cbd4c0fd92e361cab5bdc5e5b3981e70fe6e1f9a8');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1118224702246622899, 0, '\x78019b7cde925961b7645fbdce799edb4be6f005673ebfc32058a17156e4ecb97093a75b8e30c0c43fc318cf27573030309c6302126785fbce313830301c629cd0c00000f2aa1ee8');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1118224702246622899, 1, '\x78019b3e0108264f3a2f10ac63229c5c5234e52c732a57c38249e74d8f5e3e6db76083f594b3c2bc6001a986d9aa0b77466f9c7256e46c6663e61ca6431ae7796e2f99c3179cf99c8161c284430c0c0c0b264c00000a0424d2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1118224702246622899, 2, '\x7801cd57cb6e2345144d22655e490622016292993c4a440c338ebbabcbed6a7b87102b5820316c06a1a81f65a713bbaba9ea662658fe0764a9c586259fd2acf900f8001ed20c2c6103b7badd65c7b14789348bd80bbb6fdd5bf7d4a953f7567fffebd2bba37cad130a9918de59c26496af2cfdb7bababc34cad74bb3cf7b3c1559beda158c45cb2b2b30348e60fd3839cbf2a5d2ff6ee9cf9ec7a108a32e44f4dc84891b37967f5effe5c71fee7e1efe36cadfff3ae502cc4657f03496c6332e4e99908679fed3caf237072872fb0cb551312f1adebead27faf3b213e120cb37f54492f93c0ad0f0c1033dd3dfa37ca78274c23d6914c90e2c131e0c9900d2eca7e5133d4331ba0763a88602d609a330097984da03741ac2cc6d24fd6316a43d06e3be5023c8dc237b18be8fc0947c0b868f53c163667ce68a5082cd4d12c5a3446da7863cd73fe59dce113ce1ba594327218c0af568d6cd610d7559c480be22278614a9905c802f6d3994d89645ea84520cff6b482682b9a747b00691ccf708e551eca69201ee44a4ac867aae4c8e121176bb0c26457d374adddea1df68d9d4241dc02a804011a800485e78cbd4f7995470271000377f0638610a826d97389d46035bd82496057314612c2a679904d90e31a935dc786b15f4652ddc926f402cb07a693881479ca6ef10d2a1b6e73959fecf00c5827785db87c4b3c390f8984fd4747db6b0cf0bb98072d238e622a9fbbc1fc30e7b612f4cceea25e3805ec221f4d911c8cb3f95292c113b04374c821d7bb8b1a1ceebee39d24aadcf08b9a7855c0e5f1f1a2e2899d62d4a3025cd854a9ef2b8a4921dd2c456d35187f3324aa6ea04564a36bdc0b27de2b53a947a5e531580b94aa6f5a6d9726cd895fd874aca64f1ae682d634669cbf3218c5ab6e77859feefb4966787275abe6ebbf83ac4bcbfafc4fcb8a2adc741efba2aaba7d95e41b3fca3019c6e09650ef9bd90450930148750a51c6c37403f61e4431f99ae500d383a26052f26faa1aabd7878f3a66e0abf8f72737e7ec9fa6e7ccc059b0501f5e7ca206883d8c49a02610d6fddd220fe18e5b5f320f4919ec30206d17c7825169a75c76c36a08e4f71b0bdadd3bf1ce57841fa452460ffaa240086866d130a9ba45158c3fbf7358abf46f9568542a450f6a7dbb399e52f0648ed73794550d5ccb04cab7988ad43829fe066bb61b62df2d4b8d8c9aa3ead82e78580828acea97add3c87baddb45b983c05bf712f9bef557435e53569f3407979ebd1722d740a3e3c4da0faab2b4fc02355a5c6bdb8ead0c3cd4d7536b6cf31a255a1560f94bc1c5332a90d7338a19a93a99af86a4ea85ac5ab38a175dbc1d429fc167332ae8fadd7c6c9c181e2e461c589bab3a5139d046ee27aae6446181d063cf5922c7f3240c959ac58ae6cb0b0e9abe65e1504769fa7504ed47587f702a64a8c659a75bb06b283aaf12572a33d10e057c3b53585e2bd052860633dfedc287fb2fc138da0b4cce6d756751decf12e249de4c765fe80b9204d3cbc734725fe6026b11645b594a9f57fa1b35f5cff583455d41508d8dd55380e16e19861e0538d41af75bc036304da7c090a767654eaf53272ea35e6de3d65df18dbcfbfc7bcfd8e7a8fa962aa179932e28d71c4ec9bccd696ae4b2fbe2b3eff03fea73e92');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1118224702246622899, 3, '\x78019b3e61c6b4f33cb797cce10bce7c718e552d860144f41d5e70082efc122e7c1459f8155cf802b2f06bb8f02364e17730e16c6564e1f770e12264e10f70e1c5c8c21fe1c25b80c21340000009495a49');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1118224702246622899, 4, '\x7801ed574d73db44188eebf0d5d849530881165a7b13b7a5b8b6a4b5b452ae0c7766ca8561988c3ed68e6a476b7625da92f17fc84cc7c385233f84833973820b9ce00a17f803bc2b4b8aad44b673e80c93a9738877f5bcefbb7a3f9e7dfcdde9e9ef6bad17934ad7e7226cbb6cc0225efa31b7716d3c2973ea954aa5b51793eb53688f05b40cc099e5fa78b22e180bca6589db98e2e8f1307cfe1a0093b5f33ca442ae3793e7cf863ef783deebb0f5f1d711e37648db03e6f6453b06343445aedacafc87bc0178e562bca0c7f6f088719a3732df04a3fba9518fb36828da4f19ef532ef258eb2dc0eea75811da6174762216850e7bd69efebb0ec0070540cf0e6dc716b4ed078f3c1639e106801fa7e027cc39f3098bec2ca6e760d3704d8cbb44771cb38d55ddc666b7d3513555c19a963fad5b01bf5aa1df6fe0057d168876de7115ccee149ac9b7a62b4036c7935f4e50601f537480e2aad5e06d501379b4eb077e08a1d1c109eafb810700e11e512f1a5078ee72f90429355c53e1ef216c85dfc2c6a7116743dafecce6be803d3b0c651b097460369163bb7dd6ed1ec24a6d294df4c487a75c2e9596326aa21e0d2834511c53851011178c03965826c1baa6e116264485ef4d24424eedfe21bc260f2f428caa55d9c90fd304cdb7a52cd87c532addade5f9bc31fea9645cc56c35118f0228c397275989a1dc3379876285dceff52894031ddb41640f1eb91d4b270aeea2d1574d34b04578b80052ddbc06e5b895964386cb4822aec6f6f2f46f43faff7895fe7cfae530c014d0f98ae9866ea91a999d4018a9641ce54887ac4f61822da5432ccbc296a51b4407c89454a1cceec0a7417860aa7a070679418cd10a0dd044ec290c37b8cdf321f8f6c5e1111dc0f9431ed151f546f972937b733cf9e4041d31014c909c1a9c0e7d70280f0f67f70317f86da69f75ac74b00a3c32a4fcd897f4a48eb6b64a3f577efbe1fbcdc7fedf2f87e9df1e4faa7369ad54b2907f2d65f377a0fdbfb89aedbf843d809ea8cbb817b778c23522725d2a64e1ce6e0760a9055d1607a1c1d4cb99916e628568a3eaf63a745d5540a0c04bd4d40e70d2fccebb5339b5b313cba4042cf5d42e403766d6ef25826a7757222bc9935851bd0fd07423965472632b45249aea16ec3553b69c5e5e53c4c5a24a756e83815a6050a4aa54f703b05a4d55a9de87806da411a4be0055959d694e56dd01e44745c873baea2ea03f4fd17017cc789537432af2544a88e5b896a9134d774cb8c01d4fd35dec585d421cc7c8dfe89a5203c7b8d871a6acf29eeb6077b7d84ebe3a5d0583c6935fb3799d66ea7f2cae484b235825d8281457196254afcbaece69feac17ceab2b0defad90d37d2038722513b6445f112986cf8927131baa66987481be3a83d491d457b7d3ae8df5d57c411a2b54a00115f8f3550552859ba5f722f9435abaa912d3b03255252fa36c5124b1c8652456166381c49a39647af9e599f19cc4aaef4b897599f9bd77598d0547d73b8a6980fc9ad1587b7b99e0f9f725b1fefdbcc8aad5b298ff2c27f6073002f03328f9457c9558bbe847da4c03ad22b362b25ad06917ca2cd23214b8b94d7d546facaf9dc2e73faafffdc1');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
