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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, -3065819825167889621, 377, 112, 1798958211590, 740, '1798958211280591/base/16384/', '7726466681089528686/00000001/16384', 927450420729212116, 927450420635418905, 2, 20023, 0, 2095276281183091653, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -6938442479873722202, 21502, 3195, 1798958214837, 1098, '1798958211280591/base/16384/', '7726466681089528686/00000001/16384', 927450421324447773, 0, 0, 0, 120, 4444864734577239427, 5, 14742);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 5554999743737040878, 78, 7, 1798958211485, '\x970093000100cf0cdef73e64c2c119009196a177cf16d4068cfe5a6e0c0101ce0032dfc69291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -2804777639669242752, 97, 23, 1798958211501, '\x970193000100000090cf0cdef73e6a59ecd400', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -3123847544302951539, 178, 79, 1798958211557, '\x970093000100d3d9136d98d98e6480ce148f51439196a177cf07fe5a69ce7220530101ce0032e00f9291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -2412392960095039182, 219, 82, 1798958211560, '\x970093000100d3d4a5dd359558a38dce28cac46e9196a177cf07fe5a69ce7220530303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 465104089172488185, 336, 107, 1798958211585, '\x970093000100d3de8575625ae1d132ce28cac46e9196a177cf32ac0df63f1025720101ce0032e02a929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, -3065819825167889621, 377, 112, 1798958211590, '\x970093000100cf067461b472b52ff9ce9e2c857e9196a177cf32ac0df63f1025720303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 6736548228209937935, 71, 7, 1798958211649, '\x970093000100cf0cdef73e8dd4801d009196a177cf178c93080bc1dcac0101ce0032e06a9291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -4748689411594039119, 146, 11, 1798958211653, '\x970093000100cf5d7d06ebfabd8e0fcecba453189196a177cf178c93080bc1dcac0303ce0032e06f919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -7424009881559559654, 218, 13, 1798958211655, '\x970093000100d3be194423c94750b1ce4cf0febf9196a177cf178c93080bc1dcac0404ce0032e071919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -7804584528309319109, 279, 15, 1798958211657, '\x970093000100d398f89e58c8a7121acef65a1d149196a177cf178c93080bc1dcac0505ce0032e072919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 1207085524144950659, 407, 16, 1798958211658, '\x970093000100d393b08bb8d29d0a3bcebc3a74ed9196a177cf178c93080bc1dcac0606ce0032e07491950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 804483890690225978, 488, 18, 1798958211660, '\x970093000100cf10c06de3882d0d83ce02bdc2489196a177cf178c93080bc1dcac0707ce0032e076919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -6849170963619356059, 538, 20, 1798958211662, '\x970093000100cf0b2a19d6141d773ace39fba19e9196a177cf178c93080bc1dcac0808ce0032e07891940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -5017499675067987228, 694, 22, 1798958211664, '\x970093000100d3a0f2db4c0b8c6265ce39fba19e9196a177cf178c93080bc1dcac0909ce0032e07a919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231312e3636333331342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, 6040835460620871988, 969, 24, 1798958211666, '\x970093000100d3ba5e42a11eef4ae4ce91d69ba29196a177cf178c93080bc1dcac0a0ace0032e07c91950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdef73e8dd4801fc0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231312e3636333331342c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdef73e8dd4801f00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 3066908908336374246, 1131, 26, 1798958211668, '\x970093000100cf53d55bd880e3e934cecbd0ed2f9196a177cf178c93080bc1dcac0b0bce0032e07d919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231312e363637333031322c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -8730317827341363007, 1320, 28, 1798958211670, '\x970093000100cf2a8fd96727dee1e6ceeada0aed9196a177cf178c93080bc1dcac0c0cce0032e07f91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -3910250273766395051, 1503, 31, 1798958211673, '\x970093000100d386d7ae30f50ed8c1cebc37fcff9196a177cf178c93080bc1dcac0d0dce0032e08291950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, -5899759398919166471, 1699, 33, 1798958211675, '\x970093000100d3c9bc0017e947b355ce0b7922499196a177cf178c93080bc1dcac0e0ece0032e08591950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, -6203564808072199160, 1842, 52, 1798958211694, '\x970093000100d3ae1fd815bf26a5f9cefeeec6669196a177cf395c672e156acf3e0101ce0032e0989291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f373332316331656638363033376132312fc40e22636c69656e743a31333132342200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 2683242426579422192, 2563, 56, 1798958211698, '\x970093000100d3a9e882acc9be0408ceec79078c9196a177cf395c672e156acf3e0303ce0032e09c91950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231312e3639373134332c2273747265616b5f7374617274223a313739383935383231312e3639373134337d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, -2125656417355596180, 3011, 165, 1798958211807, '\x970093000100cf253ccac542860bf0ce71f78c769196a177cf178c93080bc1dcac0f0fce0032e10991950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501347b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231312e3639373134332c2273747265616b5f7374617274223a313739383935383231312e3639373134332c2272756e73223a5b7b227363686564756c6564223a313739383935383231312e302c2274726967676572223a226d616e75616c2d3336623635623365227d5d2c226c6173745f74726967676572223a226d616e75616c2d3336623635623365227d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -4482419876985466067, 3165, 170, 1798958211812, '\x970093000100d3e28026c028fd7e6cce3c066c0a9196a177cf395c672e156acf3e0404ce0032e10e919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231312e383130373731352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 5696461984096410135, 3786, 179, 1798958211821, '\x970093000100d3c1cb3edeea21932dced1cc6d9c9196a177cf395c672e156acf3e0505ce0032e11691950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e17b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231312e3639373134332c2273747265616b5f7374617274223a313739383935383231312e3639373134332c2272756e73223a5b7b227363686564756c6564223a313739383935383231312e302c2274726967676572223a226d616e75616c2d3336623635623365222c2273746172746564223a313739383935383231312e383139353139382c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353731333330323037333336302c22776f726b6572223a22636c69656e743a3133313234222c2273746172746564223a313739383935383231312e383139353139387d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3336623635623365222c226f776e6572223a2237333231633165663836303337613231222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 64990285650237801, 4549, 188, 1798958211830, '\x970093000100cf4f0de5fe4e955a17ceff0b34649196a177cf395c672e156acf3e0606ce0032e11f91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30335430363a33363a35315a2f6d616e75616c2d3336623635623365222c227363686564756c6564223a22323032372d30312d30335430363a33363a35315a222c2273746172746564223a22323032372d30312d30335430363a33363a35312e3831393532305a222c22656e646564223a22323032372d30312d30335430363a33363a35312e3832363034335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3133313234222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501577b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231312e3639373134332c2273747265616b5f7374617274223a313739383935383231312e3639373134332c226c6173745f74726967676572223a226d616e75616c2d3336623635623365222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935383231312e302c226f776e6572223a2237333231633165663836303337613231222c226c6173745f656e646564223a313739383935383231312e3832363034337d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 1057668609525877325, 4604, 192, 1798958211834, '\x970093000100cf00e6e4520a089969ceefd0a43f9196a177cf395c672e156acf3e0707ce0032e123919327cf0cdef73e8dd48023c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -3256607058080718873, 4659, 284, 1798958211926, '\x970093000100cf0ead97ff20df0a4dce556ac43e9196a177cf395c672e156acf3e0808ce0032e180919327cf0cdef73e8dd48022c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, -1148237152193188924, 4700, 290, 1798958211932, '\x970093000100d3d2ce35228a119fe7ce8e9650919196a177cf395c672e156acf3e0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -3706680002904666339, 5200, 295, 1798958211937, '\x970093000100d3f010a464c99e6bc4ce8e9650919196a177cf178c93080bc1dcac1010ce0032e18b91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501687b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231312e3639373134332c2273747265616b5f7374617274223a313739383935383231312e3639373134332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3336623635623365222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935383231312e302c226f776e6572223a2237333231633165663836303337613231222c226c6173745f656e646564223a313739383935383231312e3832363034337d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 3428011671882240760, 5258, 299, 1798958211941, '\x970093000100d3cc8f3a2d1ad2cf1dce36ac61829196a177cf178c93080bc1dcac1111ce0032e18e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 7336184889578861981, 5316, 302, 1798958211944, '\x970093000100cf2f92be74046f12f8ce36ac61829196a177cf178c93080bc1dcac1212ce0032e191919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 5492116663322154445, 5374, 306, 1798958211948, '\x970093000100cf65cf5d49cdefb59dce36ac61829196a177cf178c93080bc1dcac1313ce0032e195919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -5283216345444863592, 5432, 309, 1798958211951, '\x970093000100cf4c37eb01be5215cdce36ac61829196a177cf178c93080bc1dcac1414ce0032e198919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -8514352459462034961, 5490, 312, 1798958211954, '\x970093000100d3b6ae3eb9ba38b198ce36ac61829196a177cf178c93080bc1dcac1515ce0032e19b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 8749643012400490001, 5548, 315, 1798958211957, '\x970093000100d389d6f18c914ab9efce36ac61829196a177cf178c93080bc1dcac1616ce0032e19e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 5262891162912609944, 5606, 318, 1798958211960, '\x970093000100cf796cf9f6519c2611ce36ac61829196a177cf178c93080bc1dcac1717ce0032e1a1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 2459295251397454296, 5664, 321, 1798958211963, '\x970093000100cf49098ba0f0f2d698ce36ac61829196a177cf178c93080bc1dcac1818ce0032e1a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -8276970520861729710, 5722, 324, 1798958211966, '\x970093000100cf22212c005159a9d8ce36ac61829196a177cf178c93080bc1dcac1919ce0032e1a7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 8784882018797491259, 5780, 327, 1798958211969, '\x970093000100d38d224b2a1fa81c52ce36ac61829196a177cf178c93080bc1dcac1a1ace0032e1aa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -4642035962604721895, 5838, 330, 1798958211972, '\x970093000100cf79ea2ba6dc24143bce36ac61829196a177cf178c93080bc1dcac1b1bce0032e1ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 9086255468243884658, 5896, 332, 1798958211974, '\x970093000100d3bf942ce2f65b6919ce36ac61829196a177cf178c93080bc1dcac1c1cce0032e1b0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 6164633006361104630, 5954, 335, 1798958211977, '\x970093000100cf7e18dd3513209a72ce36ac61829196a177cf178c93080bc1dcac1d1dce0032e1b3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -4722981150527853552, 6012, 338, 1798958211980, '\x970093000100cf558d2d0ec2cd50f6ce36ac61829196a177cf178c93080bc1dcac1e1ece0032e1b5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 932427479233837649, 6070, 341, 1798958211983, '\x970093000100d3be7499aac1ebec10ce36ac61829196a177cf178c93080bc1dcac1f1fce0032e1b8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 2139014500135602322, 6128, 343, 1798958211985, '\x970093000100cf0cf0a5da268bba51ce36ac61829196a177cf178c93080bc1dcac2020ce0032e1bb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 3874981039781165038, 6186, 346, 1798958211988, '\x970093000100cf1daf4e5ad9fe0892ce36ac61829196a177cf178c93080bc1dcac2121ce0032e1be919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 8443857630543309769, 6244, 349, 1798958211991, '\x970093000100cf35c6b2b9a387b7eece36ac61829196a177cf178c93080bc1dcac2222ce0032e1c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -4183183308391334085, 6302, 352, 1798958211994, '\x970093000100cf752e9bc70a816bc9ce36ac61829196a177cf178c93080bc1dcac2323ce0032e1c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, 6544994497521373729, 6360, 355, 1798958211997, '\x970093000100d3c5f258f1c8fdbf3bce36ac61829196a177cf178c93080bc1dcac2424ce0032e1c6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 8082176185636070668, 6418, 358, 1798958212000, '\x970093000100cf5ad47dd191a5d221ce36ac61829196a177cf178c93080bc1dcac2525ce0032e1c9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -1052239964027837985, 6476, 360, 1798958212002, '\x970093000100cf7029a86b6cf5a50cce36ac61829196a177cf178c93080bc1dcac2626ce0032e1cc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 6573944310048551052, 6534, 363, 1798958212005, '\x970093000100d3f165b153e5a6a1dfce36ac61829196a177cf178c93080bc1dcac2727ce0032e1cf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 1037645221599235252, 6592, 366, 1798958212008, '\x970093000100cf5b3b57850da4f08cce36ac61829196a177cf178c93080bc1dcac2828ce0032e1d1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 8609262685711093821, 6650, 369, 1798958212011, '\x970093000100cf0e6674d4d44dccb4ce36ac61829196a177cf178c93080bc1dcac2929ce0032e1d4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -7245359570310899327, 6708, 371, 1798958212013, '\x970093000100cf777a3ecc7fd5d03dce36ac61829196a177cf178c93080bc1dcac2a2ace0032e1d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 7970150276418531820, 6766, 374, 1798958212016, '\x970093000100d39b734fdbbda45981ce36ac61829196a177cf178c93080bc1dcac2b2bce0032e1da919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -7698103752904859823, 6824, 377, 1798958212019, '\x970093000100cf6e9ba972e06871ecce36ac61829196a177cf178c93080bc1dcac2c2cce0032e1dd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -5223190428343085538, 6882, 380, 1798958212022, '\x970093000100d3952ad76c4c011f51ce36ac61829196a177cf178c93080bc1dcac2d2dce0032e1df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 3887682696757278907, 6940, 383, 1798958212025, '\x970093000100d3b7837ffaa463d61ece36ac61829196a177cf178c93080bc1dcac2e2ece0032e1e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -2189080229796506489, 6998, 386, 1798958212028, '\x970093000100cf35f3d2d09ba678bbce36ac61829196a177cf178c93080bc1dcac2f2fce0032e1e5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 5332642633304750015, 7056, 389, 1798958212031, '\x970093000100d3e19ed32116261487ce36ac61829196a177cf178c93080bc1dcac3030ce0032e1e8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 9101944719786941152, 7114, 392, 1798958212034, '\x970093000100cf4a015a38b03bb7bfce36ac61829196a177cf178c93080bc1dcac3131ce0032e1eb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -6390450173604744827, 7172, 394, 1798958212036, '\x970093000100cf7e509a7f9c249ae0ce36ac61829196a177cf178c93080bc1dcac3232ce0032e1ee919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -7414104220052426684, 7230, 397, 1798958212039, '\x970093000100d3a7508f6cd774b185ce36ac61829196a177cf178c93080bc1dcac3333ce0032e1f1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 4115749867003534845, 7288, 400, 1798958212042, '\x970093000100d3991bcf7e540cf044ce36ac61829196a177cf178c93080bc1dcac3434ce0032e1f4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -7725939996562333748, 7346, 403, 1798958212045, '\x970093000100cf391e14b2a71b5dfdce36ac61829196a177cf178c93080bc1dcac3535ce0032e1f6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 642018750935029150, 7404, 410, 1798958212052, '\x970093000100d394c7f281c4eb5fccce36ac61829196a177cf178c93080bc1dcac3636ce0032e1fb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -510577127239907768, 7462, 415, 1798958212057, '\x970093000100cf08e8e8a7049f559ece36ac61829196a177cf178c93080bc1dcac3737ce0032e203919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 5629459231270930092, 7520, 419, 1798958212061, '\x970093000100d3f8ea10ced46d0648ce36ac61829196a177cf178c93080bc1dcac3838ce0032e206919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 433002770809695541, 7578, 422, 1798958212064, '\x970093000100cf4e1fdb583d7286acce36ac61829196a177cf178c93080bc1dcac3939ce0032e20a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -5003765188402803686, 7636, 429, 1798958212071, '\x970093000100cf060255b9d4df2d35ce36ac61829196a177cf178c93080bc1dcac3a3ace0032e20f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -6832097354323336825, 7694, 432, 1798958212074, '\x970093000100d3ba8f0e127dc90c1ace36ac61829196a177cf178c93080bc1dcac3b3bce0032e213919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -3336678903180321601, 7752, 435, 1798958212077, '\x970093000100d3a12f83a77cabe187ce36ac61829196a177cf178c93080bc1dcac3c3cce0032e216919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -3502809987720943344, 7810, 438, 1798958212080, '\x970093000100d3d1b1bc374e659cbfce36ac61829196a177cf178c93080bc1dcac3d3dce0032e219919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -2733084482916670498, 7868, 441, 1798958212083, '\x970093000100d3cf6384dff633e910ce36ac61829196a177cf178c93080bc1dcac3e3ece0032e21c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 5478459403213351714, 7926, 444, 1798958212086, '\x970093000100d3da122224ae9ea3dece36ac61829196a177cf178c93080bc1dcac3f3fce0032e21f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 9218417602514922928, 7984, 447, 1798958212089, '\x970093000100cf4c0765cd14ee2b22ce36ac61829196a177cf178c93080bc1dcac4040ce0032e222919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 2884972848077369569, 8042, 450, 1798958212092, '\x970093000100cf7fee65f7dd1c2db0ce36ac61829196a177cf178c93080bc1dcac4141ce0032e225919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 476215033570468208, 8100, 452, 1798958212094, '\x970093000100cf28097b85244c70e1ce36ac61829196a177cf178c93080bc1dcac4242ce0032e228919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -6176412879610774859, 8174, 1458, 1798958213100, '\x970093000100cf069bdb0cc8ab2170ce36ac61829196a177cf178c93080bc1dcac4343ce0032e615919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 6365306965391773059, 8250, 1462, 1798958213104, '\x970093000100d3aa48f935c4a6fab5cee8664a909196a177cf178c93080bc1dcac4444ce0032e619919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 6638885842751739398, 8323, 1465, 1798958213107, '\x970093000100cf58561cf5ce7f0d83ce11def9969196a177cf178c93080bc1dcac4545ce0032e61d919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 1747518238924709892, 8385, 1468, 1798958213110, '\x970093000100cf5c220f7fe9965606cefe5d77739196a177cf178c93080bc1dcac4646ce0032e620919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -7634188422439189068, 8516, 1471, 1798958213113, '\x970093000100cf18406e945d9fa004ce65a41d659196a177cf178c93080bc1dcac4747ce0032e62391950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 1374645351666483062, 8598, 1474, 1798958213116, '\x970093000100d3960dea13d41cc5b4ce125f71ec9196a177cf178c93080bc1dcac4848ce0032e626919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -5462186509490711661, 8648, 1477, 1798958213119, '\x970093000100cf1313b8aa0638ff76ce7436910a9196a177cf178c93080bc1dcac4949ce0032e62991940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 8289128186797490362, 14278, 1805, 1798958213447, '\x970093000100cf4663b6ad39e9a573ce43dd47c69196a177cf178c93080bc1dcac6161ce0032e770919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 5489270009969675565, 8805, 1480, 1798958213122, '\x970093000100d3b4326a4f3ce01393ce7436910a9196a177cf178c93080bc1dcac4a4ace0032e62c919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231332e3132313335362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -9191621537258336643, 9082, 1484, 1798958213126, '\x970093000100cf4c2dcdfd9c728d2dce4824338b9196a177cf178c93080bc1dcac4b4bce0032e63091950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdef73e8dd48025c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4667b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231332e3132313335362c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdef73e8dd4802500c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 2675836662882088459, 9244, 1487, 1798958213129, '\x970093000100d38070cce941e30e7dcea84f9ab09196a177cf178c93080bc1dcac4c4cce0032e633919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231332e3132383438372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 1060816724300630740, 9434, 1491, 1798958213133, '\x970093000100cf25227b44880db60bce2f0a3eb69196a177cf178c93080bc1dcac4d4dce0032e63791950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 4523054805623742014, 9619, 1496, 1798958213138, '\x970093000100cf0eb8c730b7bb8ad4cecea6b98b9196a177cf178c93080bc1dcac4e4ece0032e63c91950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 6745328137646285434, 9817, 1501, 1798958213143, '\x970093000100cf3ec51e61acd39e3ece2a4d2c449196a177cf178c93080bc1dcac4f4fce0032e64191950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, 1974642387661892389, 9961, 1518, 1798958213160, '\x970093000100cf5d9c3833f1daa27ace6466cb2f9196a177cf07a822a6846a67ac0101ce0032e6519291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f383230623633333437616666626634362fc40e22636c69656e743a31333132342200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 8805305775053624705, 10690, 1523, 1798958213165, '\x970093000100cf1b6756ca1b042b25ce09d640509196a177cf07a822a6846a67ac0303ce0032e65691950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231332e313634313838362c2273747265616b5f7374617274223a313739383935383231332e313634313838367d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -4939278668615570740, 11143, 1628, 1798958213270, '\x970093000100cf7a32baf32cc45581ce24e18b589196a177cf178c93080bc1dcac5050ce0032e6c091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231332e313634313838362c2273747265616b5f7374617274223a313739383935383231332e313634313838362c2272756e73223a5b7b227363686564756c6564223a313739383935383231332e302c2274726967676572223a226d616e75616c2d6335663166376130227d5d2c226c6173745f74726967676572223a226d616e75616c2d6335663166376130227d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 2767308256756807747, 11298, 1634, 1798958213276, '\x970093000100d3bb74283866812accce4d12eda39196a177cf07a822a6846a67ac0404ce0032e6c5919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231332e323734393736352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -7440501357266546410, 11924, 1642, 1798958213284, '\x970093000100cf266774329bfeb843ceb51ed7f79196a177cf07a822a6846a67ac0505ce0032e6cd91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231332e313634313838362c2273747265616b5f7374617274223a313739383935383231332e313634313838362c2272756e73223a5b7b227363686564756c6564223a313739383935383231332e302c2274726967676572223a226d616e75616c2d6335663166376130222c2273746172746564223a313739383935383231332e323833313436342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353731333330323037333338312c22776f726b6572223a22636c69656e743a3133313234222c2273746172746564223a313739383935383231332e323833313436347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6335663166376130222c226f776e6572223a2238323062363333343761666662663436222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 6059603643296160610, 12694, 1650, 1798958213292, '\x970093000100d398be076fe150d116ce7d155ba19196a177cf07a822a6846a67ac0606ce0032e6d691950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30335430363a33363a35335a2f6d616e75616c2d6335663166376130222c227363686564756c6564223a22323032372d30312d30335430363a33363a35335a222c2273746172746564223a22323032372d30312d30335430363a33363a35332e3238333134365a222c22656e646564223a22323032372d30312d30335430363a33363a35332e3238383731315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3133313234222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015a7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231332e313634313838362c2273747265616b5f7374617274223a313739383935383231332e313634313838362c226c6173745f74726967676572223a226d616e75616c2d6335663166376130222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935383231332e302c226f776e6572223a2238323062363333343761666662663436222c226c6173745f656e646564223a313739383935383231332e3238383731317d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, 5784428654628871757, 12749, 1654, 1798958213296, '\x970093000100cf541809688e549b62cef21d14cf9196a177cf07a822a6846a67ac0707ce0032e6da919327cf0cdef73e8dd48029c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 1274755415797953821, 12804, 1748, 1798958213390, '\x970093000100cf50466b36d3be9e4dce258f5a2f9196a177cf07a822a6846a67ac0808ce0032e737919327cf0cdef73e8dd48028c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -3204700788735230937, 12845, 1753, 1798958213395, '\x970093000100cf11b0d74bf624751dce26e01bdc9196a177cf07a822a6846a67ac0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 8066620581446484680, 13350, 1758, 1798958213400, '\x970093000100d3d3869d9ca405bc27ce26e01bdc9196a177cf178c93080bc1dcac5151ce0032e74291950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231332e313634313838362c2273747265616b5f7374617274223a313739383935383231332e313634313838362c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6335663166376130222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935383231332e302c226f776e6572223a2238323062363333343761666662663436222c226c6173745f656e646564223a313739383935383231332e3238383731317d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 4960617106404980633, 13408, 1762, 1798958213404, '\x970093000100cf6ff264ae16f902c8ce43dd47c69196a177cf178c93080bc1dcac5252ce0032e746919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -4515651977559560163, 13466, 1765, 1798958213407, '\x970093000100cf44d7a6f9cdfeb799ce43dd47c69196a177cf178c93080bc1dcac5353ce0032e748919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 2014037776387388417, 13524, 1768, 1798958213410, '\x970093000100d3c1552e738c45b01dce43dd47c69196a177cf178c93080bc1dcac5454ce0032e74b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 2188904038238538634, 13582, 1770, 1798958213412, '\x970093000100cf1bf34cafd1c9b401ce43dd47c69196a177cf178c93080bc1dcac5555ce0032e74e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 1404909331569201804, 13640, 1773, 1798958213415, '\x970093000100cf1e608ca01ea04b8ace43dd47c69196a177cf178c93080bc1dcac5656ce0032e751919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 8167940783286690377, 13698, 1776, 1798958213418, '\x970093000100cf137f3d97f1d0528cce43dd47c69196a177cf178c93080bc1dcac5757ce0032e754919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -8461566905366884445, 13756, 1779, 1798958213421, '\x970093000100cf715a5adde63aa249ce43dd47c69196a177cf178c93080bc1dcac5858ce0032e757919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -3291079701597107083, 13814, 1782, 1798958213424, '\x970093000100d38a9279bb1a67cfa3ce43dd47c69196a177cf178c93080bc1dcac5959ce0032e759919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -5791820991047953224, 13872, 1785, 1798958213427, '\x970093000100d3d253bc72c2ce4c75ce43dd47c69196a177cf178c93080bc1dcac5a5ace0032e75c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -2506676763344815316, 13930, 1787, 1798958213429, '\x970093000100d3af9f517eb9ef94b8ce43dd47c69196a177cf178c93080bc1dcac5b5bce0032e75f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -1111515897270007373, 13988, 1790, 1798958213432, '\x970093000100d3dd367ec3c21b3b2cce43dd47c69196a177cf178c93080bc1dcac5c5cce0032e762919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -3458412394029259023, 14046, 1793, 1798958213435, '\x970093000100d3f0931a2e350589b3ce43dd47c69196a177cf178c93080bc1dcac5d5dce0032e765919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, 5752708024465621917, 14104, 1796, 1798958213438, '\x970093000100d3d00140404713e6f1ce43dd47c69196a177cf178c93080bc1dcac5e5ece0032e768919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -8801270853544983512, 14162, 1799, 1798958213441, '\x970093000100cf4fd5b97816d0039dce43dd47c69196a177cf178c93080bc1dcac5f5fce0032e76b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 5072098460466521459, 14220, 1802, 1798958213444, '\x970093000100d385db9aca3273c428ce43dd47c69196a177cf178c93080bc1dcac6060ce0032e76e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 1748609058864653873, 14336, 1808, 1798958213450, '\x970093000100cf7308e62b0fbe00bace43dd47c69196a177cf178c93080bc1dcac6262ce0032e773919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -6600393274308820652, 14394, 1811, 1798958213453, '\x970093000100cf18444eacaca86631ce43dd47c69196a177cf178c93080bc1dcac6363ce0032e776919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 7149023360263881226, 14452, 1814, 1798958213456, '\x970093000100d3a466b14992f20154ce43dd47c69196a177cf178c93080bc1dcac6464ce0032e779919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 2663959330112714572, 14510, 1817, 1798958213459, '\x970093000100cf63366ede777f820ace43dd47c69196a177cf178c93080bc1dcac6565ce0032e77c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -5936108035588210630, 14568, 1819, 1798958213461, '\x970093000100cf24f848e57f74b74cce43dd47c69196a177cf178c93080bc1dcac6666ce0032e77f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -5310471945704035045, 14626, 1822, 1798958213464, '\x970093000100d3ad9eb531466c403ace43dd47c69196a177cf178c93080bc1dcac6767ce0032e782919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 6842887123706148157, 14684, 1825, 1798958213467, '\x970093000100d3b64d69e6c6a22d1bce43dd47c69196a177cf178c93080bc1dcac6868ce0032e784919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -5199516665079806402, 14742, 1828, 1798958213470, '\x970093000100cf5ef6d1957699753dce43dd47c69196a177cf178c93080bc1dcac6969ce0032e787919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -1848535165149233891, 14800, 1831, 1798958213473, '\x970093000100d3b7d79b242e31c63ece43dd47c69196a177cf178c93080bc1dcac6a6ace0032e78b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -7779809057523530151, 14858, 1835, 1798958213477, '\x970093000100d3e658af0fae763d1dce43dd47c69196a177cf178c93080bc1dcac6b6bce0032e78f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 4313398130085683642, 14916, 1838, 1798958213480, '\x970093000100d3940890e1a1f18659ce43dd47c69196a177cf178c93080bc1dcac6c6cce0032e792919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 4395694986529987387, 14974, 1842, 1798958213484, '\x970093000100cf3bdc44bef69761bace43dd47c69196a177cf178c93080bc1dcac6d6dce0032e795919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 7712301136299751035, 15032, 1847, 1798958213489, '\x970093000100cf3d00a54d0515db3bce43dd47c69196a177cf178c93080bc1dcac6e6ece0032e79a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 8175712951162234125, 15090, 1850, 1798958213492, '\x970093000100cf6b0799059dfcf67bce43dd47c69196a177cf178c93080bc1dcac6f6fce0032e79d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -3384697597052169488, 15148, 1853, 1798958213495, '\x970093000100cf7175f79cbf95e50dce43dd47c69196a177cf178c93080bc1dcac7070ce0032e7a0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -273653743221326188, 15206, 1855, 1798958213497, '\x970093000100d3d1072377e79652f0ce43dd47c69196a177cf178c93080bc1dcac7171ce0032e7a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 4313731201605619962, 15264, 1858, 1798958213500, '\x970093000100d3fc33c95ed3d63e94ce43dd47c69196a177cf178c93080bc1dcac7272ce0032e7a6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 759707382391452622, 15322, 1861, 1798958213503, '\x970093000100cf3bdd73ac3838d0face43dd47c69196a177cf178c93080bc1dcac7373ce0032e7a9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 454779190317105215, 15380, 1864, 1798958213506, '\x970093000100cf0a8b05d6d4af33cece43dd47c69196a177cf178c93080bc1dcac7474ce0032e7ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 461404299818135183, 15438, 1867, 1798958213509, '\x970093000100cf064fb3439a17403fce43dd47c69196a177cf178c93080bc1dcac7575ce0032e7ae919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -5914907312090481305, 15496, 1870, 1798958213512, '\x970093000100cf06673cc41c7f6e8fce43dd47c69196a177cf178c93080bc1dcac7676ce0032e7b1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -4941832694794843431, 15554, 1872, 1798958213514, '\x970093000100d3adea07235f7c7d67ce43dd47c69196a177cf178c93080bc1dcac7777ce0032e7b4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -7343674305482411017, 15612, 1875, 1798958213517, '\x970093000100d3bb6b1558d7578ad9ce43dd47c69196a177cf178c93080bc1dcac7878ce0032e7b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 8197581258882899695, 15670, 1878, 1798958213520, '\x970093000100d39a160720ab8eb3f7ce43dd47c69196a177cf178c93080bc1dcac7979ce0032e7ba919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -5824704924338409797, 15728, 1881, 1798958213523, '\x970093000100cf71c3a8b8e91d5eefce43dd47c69196a177cf178c93080bc1dcac7a7ace0032e7bd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 7112408717987136493, 15786, 1884, 1798958213526, '\x970093000100d3af2a7dbb5f572ebbce43dd47c69196a177cf178c93080bc1dcac7b7bce0032e7c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -1103903737100408864, 15844, 1887, 1798958213529, '\x970093000100cf62b45a0bbd03c3edce43dd47c69196a177cf178c93080bc1dcac7c7cce0032e7c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -7983372079648918, 15902, 1892, 1798958213534, '\x970093000100d3f0ae25665be767e0ce43dd47c69196a177cf178c93080bc1dcac7d7dce0032e7c8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 7477045736039869098, 15960, 1895, 1798958213537, '\x970093000100d3ffe3a32a57152f6ace43dd47c69196a177cf178c93080bc1dcac7e7ece0032e7cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 5895331897460290837, 16018, 1898, 1798958213540, '\x970093000100cf67c3cd7b5a016aaace43dd47c69196a177cf178c93080bc1dcac7f7fce0032e7ce919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 4446595784137825021, 16078, 1901, 1798958213543, '\x970093000100cf51d06d203d267515ce43dd47c69196a177cf178c93080bc1dcaccc80cc80ce0032e7d1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 8706218061096754573, 16138, 1904, 1798958213546, '\x970093000100cf3db57b4e7d48dafdce43dd47c69196a177cf178c93080bc1dcaccc81cc81ce0032e7d3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -4727273165019745683, 16198, 1907, 1798958213549, '\x970093000100cf78d2b332f4c31d8dce43dd47c69196a177cf178c93080bc1dcaccc82cc82ce0032e7d6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 4226010831950829231, 16258, 1910, 1798958213552, '\x970093000100d3be655a1a42c2f26dce43dd47c69196a177cf178c93080bc1dcaccc83cc83ce0032e7d9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 596150433332298056, 16333, 2915, 1798958214557, '\x970093000100cf3aa5ce761761d6afce43dd47c69196a177cf178c93080bc1dcaccc84cc84ce0032ebc7919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 1896683706169451340, 16410, 2918, 1798958214560, '\x970093000100cf0845f3a91b778148cef495cc1e9196a177cf178c93080bc1dcaccc85cc85ce0032ebca919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -6045570765943775792, 16484, 2921, 1798958214563, '\x970093000100cf1a525fc81d80634cce0631640a9196a177cf178c93080bc1dcaccc86cc86ce0032ebcc919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -1932078747282260027, 16547, 2923, 1798958214565, '\x970093000100d3ac19d16b4f6f5dd0cefaaefee29196a177cf178c93080bc1dcaccc87cc87ce0032ebcf919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -7542808218728425486, 16677, 2925, 1798958214567, '\x970093000100d3e52fe09dae28bfc5ceae02241d9196a177cf178c93080bc1dcaccc88cc88ce0032ebd191950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -332129128629103174, 16760, 2928, 1798958214570, '\x970093000100d397528fe379cb97f2ce55627ed99196a177cf178c93080bc1dcaccc89cc89ce0032ebd3919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 4429865089775688657, 16812, 2930, 1798958214572, '\x970093000100d3fb640a51348095bace1f31d66d9196a177cf178c93080bc1dcaccc8acc8ace0032ebd691940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 3438595232395516438, 16971, 2932, 1798958214574, '\x970093000100cf3d7a0ad426fbdbd1ce1f31d66d9196a177cf178c93080bc1dcaccc8bcc8bce0032ebd8919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231342e353733353233352c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -2112032247003521229, 17249, 2935, 1798958214577, '\x970093000100cf2fb8582539495a16ce1ec0a4ab9196a177cf178c93080bc1dcaccc8ccc8cce0032ebda91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdef73e8dd4802bc0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4677b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231342e353733353233352c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdef73e8dd4802b00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 3460092588536774729, 17412, 2937, 1798958214579, '\x970093000100d3e2b08ddc832f5f33cecca004639196a177cf178c93080bc1dcaccc8dcc8dce0032ebdd919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231342e3537383433362c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 5904266796060842652, 17603, 2940, 1798958214582, '\x970093000100cf3004b7e07db24049ce3bf11a4f9196a177cf178c93080bc1dcaccc8ecc8ece0032ebdf91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -7871779802390980635, 17788, 2943, 1798958214585, '\x970093000100cf51f02b5e6e571a9cce8caaffac9196a177cf178c93080bc1dcaccc8fcc8fce0032ebe391950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 2066163166107152873, 17986, 2947, 1798958214589, '\x970093000100d392c1d1f9e86417e5ce1331d19e9196a177cf178c93080bc1dcaccc90cc90ce0032ebe691950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 3283093576963952220, 18129, 2958, 1798958214600, '\x970093000100cf1cac7c73dbd031e9ceb23420f69196a177cf264749d7295b3ef50101ce0032ebf29291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f303664643830376331353138346330302fc40e22636c69656e743a31333132342200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -669586189894016758, 18852, 2962, 1798958214604, '\x970093000100cf2d8fe436b34d8e5cce2a2822259196a177cf264749d7295b3ef50303ce0032ebf691950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231342e363033363037322c2273747265616b5f7374617274223a313739383935383231342e363033363037327d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 8986791800028023236, 19304, 3067, 1798958214709, '\x970093000100d3f6b526e86cdc210acea44e7fa49196a177cf178c93080bc1dcaccc91cc91ce0032ec5f91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231342e363033363037322c2273747265616b5f7374617274223a313739383935383231342e363033363037322c2272756e73223a5b7b227363686564756c6564223a313739383935383231342e302c2274726967676572223a226d616e75616c2d3164353633386231227d5d2c226c6173745f74726967676572223a226d616e75616c2d3164353633386231227d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -7154378674926212884, 19457, 3073, 1798958214715, '\x970093000100cf7cb77f872f1049c4ce6204ce409196a177cf264749d7295b3ef50404ce0032ec65919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a31333132342c2273696e6365223a313739383935383231342e3731323736392c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -3407283918198204413, 20080, 3078, 1798958214720, '\x970093000100d39cb68a802c64a8eccee1fc245b9196a177cf264749d7295b3ef50505ce0032ec6991950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231342e363033363037322c2273747265616b5f7374617274223a313739383935383231342e363033363037322c2272756e73223a5b7b227363686564756c6564223a313739383935383231342e302c2274726967676572223a226d616e75616c2d3164353633386231222c2273746172746564223a313739383935383231342e373138373830332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353731333330323037333430322c22776f726b6572223a22636c69656e743a3133313234222c2273746172746564223a313739383935383231342e373138373830337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3164353633386231222c226f776e6572223a2230366464383037633135313834633030222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 5751781013912362481, 20846, 3083, 1798958214725, '\x970093000100d3d0b6e55436e51803cedbc796769196a177cf264749d7295b3ef50606ce0032ec6f91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30335430363a33363a35345a2f6d616e75616c2d3164353633386231222c227363686564756c6564223a22323032372d30312d30335430363a33363a35345a222c2273746172746564223a22323032372d30312d30335430363a33363a35342e3731383738305a222c22656e646564223a22323032372d30312d30335430363a33363a35342e3732323439315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3133313234222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231342e363033363037322c2273747265616b5f7374617274223a313739383935383231342e363033363037322c226c6173745f74726967676572223a226d616e75616c2d3164353633386231222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935383231342e302c226f776e6572223a2230366464383037633135313834633030222c226c6173745f656e646564223a313739383935383231342e373232343930357d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -5590719229358130060, 20901, 3086, 1798958214728, '\x970093000100cf4fd26e5ba0151df1ce07cc624d9196a177cf264749d7295b3ef50707ce0032ec72919327cf0cdef73e8dd4802fc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -8611529033637032262, 20956, 3183, 1798958214825, '\x970093000100d3b269c67b5729bc74ce8535dd1a9196a177cf264749d7295b3ef50808ce0032ecd3919327cf0cdef73e8dd4802ec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 7274277686795298081, 20997, 3188, 1798958214830, '\x970093000100d3887db3f8411a0ebaceec76ee599196a177cf264749d7295b3ef50909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -6938442479873722202, 21502, 3195, 1798958214837, '\x970093000100cf64f36d03eefbe521ceec76ee599196a177cf178c93080bc1dcaccc92cc92ce0032ecdf91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935383231342e363033363037322c2273747265616b5f7374617274223a313739383935383231342e363033363037322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3164353633386231222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935383231342e302c226f776e6572223a2230366464383037633135313834633030222c226c6173745f656e646564223a313739383935383231342e373232343930357d0000c2c200c2c2c20090cf0cdef73e8dd4801d0001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2095276281183091653, 0, '\x78019b7c9ee7de77bb94430725e18c3b0cc20c407084012e02674c06499c63021267853bce313830301c629cd080503801007a9b2129');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2095276281183091653, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2727613001647913167, 0, '\x78019b7c79caf14f8d475ec79f39cf73efbb5def9506d93b0cc236a26719279f335b93d874840126ae0c63c84eb661606038c70424ce0af79e6370606038c438a101ae507602003ac4273a');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2727613001647913167, 1, '\x78019b3e0108264d3a6f1993ae279a75de6eca594625ae860593ce8bf74ce6e03e78670d5060b269a3e95ca643a2e779ee7db7ebbdd220cbc03061c221060686430b264c0000ce9e1cc8');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2727613001647913167, 2, '\x7801cd544b8b2b45149e0cccd57b6718e4821b17d758288a66d2555d93ce03148411049fc85d8d48a8aeaef4d4a4d3d5d663e68ea1c13f2048a071e3cf69d76e5cfb175c8a2b3d959e4ee68eb90b777616a14e9dc777cef9befae9e7557d3893dad820beb1c254f5fededf07079dbd557dd498b9ca94d3557d906a21f2cefe3e5cdd468845616faa7aaff13f6efcc5b3426a99a71091312bf483079d5f8f7efff3831f7efbfec9aa7efb5ba7349883542b5798e05ae9b9d026c0cf7facaa5f59a29c2d049aa0755e543e7ab449f4c6aa7ed226ba54b109d62e6f85180e81b190bffaa573f17c822edca11e4ac44ce6d24a95a3c912cd659e4005c32f44e23201f75cfb1b84bbb44be0f72e98ec7760f8c8695588e04ba6a5011bb3d6776fd064d44331e373359b4de144fab8872e25dc6a7fc47d5cf6502a72014daf6b1228e1b4511a7c87e3d178300a09e947e32139a53d64ac166c3e8516b4dde920cdb460ce08406db5133d943163a756cb341590122d58ee587642a3381ac4d437a405573af101507aed6d1ce7c278b05b00805a5d034a4831a421e144cc4611a6431612c8b10e137993651b340a237c4acbe3570f8013e10b1772050b86de4d40871847a3109fce6684c4035ed57f2d51a155aad9020adfbf86c2176acb80ffcf02176a4d16e08d2b0aa56d9fab4501fb8d6526ed4dbf9938a037201c2ea6402e3e370e5aa4744cc72342082e8f8fbdc6de6b87962970d9d0d89fee4b6258d5b3250cc4003110cfa4c82d9428a45f2c25e12994933907bddcd96a14514ae0a6107a213d598102572c735e55ece3af303f53579f86e705cf3fc75f5ca6d79f9d7df83e2a5f7a79bf55ecebab1aef8668c48215174a8bfb38c7557df6df710e2926e11da061f9f0e146eedd55fd5a8b423b20d25db9e3aafe6389fc189a87c2d3240871383cc1e404d3a7389ad0683220e7c1bfb5d1eade07ef0af13bf452f4ead9e5d01f91f120c4e7e077ab8edd5e6b9d78afedb3019b68de3ec8dc6cb3592338296781507e4789cabd846fe5dd8abe7cfcd873e79d7624fec173dba124ccb2981911c8fc24512eb655fd7489ec4de133b636c87af775edb64160e7ca01b53c555496084fb710e3fea0073306067d8d58de85697f531e1d79146fbe00053411ab6741f357d59f6c103496fbf53756ff96662a85a2dbfaa4a99f08e6c95e1e1e76f67e5c7fff00fe822952');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2727613001647913167, 3, '\x78019b3e61cab4f33cf7bedbf55e69903bc7aa16c30022840e2f38041796870b8b210b2bc085a5908515e1c23240e109200000389b2e38');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2727613001647913167, 4, '\x7801ed554b6fd340106e48a1d047fa0024c401aa05042a6ebd6b27b6d30317e08ec4810342d5dade24db24deb0bba62d5124fe0052a52ae2ef7030670e704448fc0aae8cf3ac23dab4072e15ce219a9d6f6776e79b6ff6d3e1e18f995b47c962854ba5cd4034442c739f27162e7593bc64612e979b394ae6fbd0aa88581e80c7ccd96e32ab8488f2f914b7d0c7b1664b1f5c06e0c0f60f3453a95d18f8f75b5cf2a87a05961ebf8d85a49a990d11d495d9033cb0706a9938fbb973e7c45fed264fdba8269446db286870166964a0160fd136b189553490e251c0c072cb5eb9e459846c398e6d13f0b4986c72adc0d7999bcb7d5dfcf9fbc9c7ef1fee1e25f8ef0756ac495b3521d9e4a9cbd7e0d40f879baa52c42d65ee095967524d62e93c60ef0fb14a531d8f4b2262ed8b7db3ffb700c047270043aaa94f153379b4198ad8d78b007e3904ef0a7f1c138cd1596c1763c7b370b15221c42f05a66b5b2420ace239d876a945264f1b2e415cebc4b8efe0825c44ca9c0c5c806d774edc96de9a9d01b2dc4dbeb551449bc01feab5cd3adc06f80d5985475c436ab4dd46751e01dd48053516c60d06fe40a61e84d7ed7502bf0d58d2ef61e1792c458b992fa8e40ad6a8d6691f43077806f269501795ca4eda0f5bd840bb1cbc3235f116ee18a8ca22065ddccb4920452c9590d9be2abba46843c769c9687d076e29a12b8f375e0fd0291452216d0ccb9355454a57561304af4cafe66af74bae78f16a6520194740c1ebf688de54d9632d03515af26a950115a849a39836366dc7774abecd50e78d811a54e99d532085e54b40c6ed211969bad184ea71b136bdf86b50fc5fff8b9f2d7eaa031000cbf2e591728994416e63ed819806462a662dea0cb45bc62597d836b6b06bdb0eb0dc1fa740727fc8f7a73b68f894249d33f06f20b107ba86b893a3106273b553630db8809631eb1456f3e793edf56ef2ecbc6f9347b0eb9252e6715a59193d4ef7fecd94bfd14d0ad9c22e2d8d72a2a9a3fc26f4ffab8bd8ff5386074c27160819f67a7c306a541c044ca58f4866489dd265bd242cea47196ff22c0717ed4e616d76e610be3f177a2238');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4444864734577239427, 0, '\x78019b7c79fbf5d92a7a86c7eccef3dcfb6ed77ba541f60e837085d659769573ce77dd8f1d6180896bc218b2932b181818ce310189b3c27de7181c18180e314e68802b949d0000bb1725d5');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4444864734577239427, 1, '\x78019b3e0108264f3a6f1993ae279a75de6eca594625ae860593ceb3af505ad69295be66ca59b69b6001f19ec91cdc07ef0005d855321b33e7321dd23acf73efbb5def950659068609130e3130301c5a3061020022c22520');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4444864734577239427, 2, '\x7801cd57cf6fe344146e2b7561b7a5c04afc500b6d3add5258d278c693d84e2490104542627741683950842adb19a76e1c8f19dbed96c812ff00128a64f10f9933178e887f016e082ef0268e9d344daa56da43d343e537f3defbe69b6fde9bf9f9f7853707d98ae38a3052acf3888569b6b4f0dff2f2e2c2205bcdcd36f7782cd26cb92318f31797966068e4c17a41749e660bf9fcb57c3e7b16b8c2f53be0e199111377ee2cfebafac7df1ffef8db0f9b836cefbb980b302b1dc1e32054ceb8e832112af8e2cf4cb357fac8377b0cb5d0302e4aeedd2b036d5f371071d2ecd53250c86ceeb751b2b55546da1b649b05a4136e85ca30d9ae8ae1430923409afeb2785c46188e56600c55519b39aeef462ef751ab8fba2e446ea1d03e66edd863306e0b398270855608fc3d0453f43d183e89050f98f28529dc106c6614491e43d432aac832ed2e779c23f822355c45272e8c0af9896b38a9a20ef319d037cc4920452c422e60aede349a0d4325a4a6357552a75514468299dd23588288664e70c3a3c08c4306a82311b32af2cc303a8a84dbe93008897aa61f9bde3ed52cad6151b92001f489b67480d4c3d9616cdb2c9460c70000353f03941042a72ab109730c0d53dd5409c418ba313f8f327632540dd769b2f6da32a84b9dbb21a72015587ba8501d63cd5071dd7108b11a769afdd34781e01d61f620f1f430243ee6632ddd9e0decf1a158403771107011d56cde0b607f2dd773a3f35ace38a00fe108daec08c46577c31896486993360d42084ed6d6e469ddba405aaef42919774b19e7c3b787864b3aa635a2d589616873853c31e39a4ab61b0e7174135f53c9549ebf42c920354ba3b4ae9b8e6339756d9e92694d350c9d9064e7a154329dbf29a5941bccac534c1c95514c1b6d2dcdfe9d94f2f4f058cab76d139f87967776a496df2f68f338c8bd2cc9f26bba51e869e6f4e1708750e490edb9cc8f80a1c095458a12b50efa717d1bbac84485d26027098c044cf45c5978a19c9d9a5e2c7b8df9e997d83ee0a78fd4c3c0f69fe0cf4f3a678f0f3efa00252fbcb854f4b1ad418667430c59cf0c8eb960d3389b697670739c3a08439d00aa2677ef96adab32c8aa175194a77e0653046ae40d998223a612da8033782553f489f7b5da8c0f0f781d983a43c95b6f974ced0e323207e33caa084bb38f6f4695046ad40d7d02a89a6c6e964cbd33c8d60b142286f631d9e4719afdd9475230f94543564545c5aabe8fc93ea64fb1d6a25aab410e95cb1db1e8f6d279960b4871d88065cf9c35a166906643c587306fd41367cf1a7647396b7c5900cde67727889ceb3e173c4ce271046d44aab9cd7dd9b8474dbd68f5c9fdfbf2946d5ca0a4d48e5c3e70f2d78893719599410a2d499928ae579342e532ae22459650389edad5a41485f6f991b2b7274979b72045defde2b152da66645a66c814d7df6ff3d88ad2ec691f45e781a4b9b0c1ca26afac95c209ec368fa132c94ac3bd3693d54ac5b8d6a882f0a0007d834cbf0212fc36595d95281ecc41013b6bf1674afe2fcd3e2b11e496e9fca5555e2b3dde81a4e3fc24cfdf66a6ac95c9ca8a4cfcde54e25215c55226d6ff5599fdf2fa47aa29bc6e40c0f6b6c4b13b0fc714038f4a0ce55a473b3042509aaf4141a52253afe69e13cfa1f575697f6964bff81e7afd0df91e2a7c8a0751eef1f2c863fa45b4b15156a6073f0d7fff03e05457b2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4444864734577239427, 3, '\x78019b3e61c6b4f33cf7bedbf55e69903bc7aa16c30022840e2f38041796870b8b210b2bc085a5908515e1c232c8c22a30e1c443c8c2aa70e113c8c26a70e1f3c8c2ea70e1cb40e109200000dbb25ae2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 4444864734577239427, 4, '\x7801ed57cd6fe344146fb685c2b64dbb054ad92ddbeea4d97e90ad3d9ef8233d7001ee482021b14295ed8c536f524f18dbec2e5524fe01a44a55c4bfc3c19c398038212424fe07aebcb163274ef3795809559b1eaa99f9cd7b33effdde9b9f7fbabafa7341be8e561d97fb8164b3160b79e1e7a1893bdd6891d37aa15058b88eee26d006f3e8220007864bdd68c967cc5b5c14b89504472fdac1cb3700d81b5b2f03ea8b71b1b7fea2ed72d76bbc09531f7d1b326e06546a31bbe94b31a0acc86224c9f99fbe3c27fead6ef4c9253a677e804e91dd72a917a00a6abb75748a0956aa15e4bb9e4d61a4d78c9a6a28189f681a211856da945fb8810f6b9de5e5c2afab7ffdfbf18fbfffb07b1dc9a30fecd30bb37dce381d3e75ed6d38f541baa9c159d8f6a5e78c3729f787b1e65dc0eea7583f3083b01f121606167b2125ff5600783806583703d3327d2ab9de933a0bad6015c05fa4e067cceadb84417616a2cbb2662872d57130b6545bd289826d4c1d4393896e2a78f8b4f535b0ab8cb5fb1d5cd0659e2f0d1b2ec2b68763b7895bd31920ebdde8b74be49917903f14d3660f6e03f9ad53c7f5dc005ca3d34bd4743d4837f2ed735a0f5b14d66d2e5690bc47f630fc1dc354f03d4c7c1672d6a6d2e726777d98338340f0181860549065da4de63867820f2772053d7361958ba17c22772aa8413d0a2c8e7d627011729ff13caf6a3aae12605cc0a9d93c835b7260e520f16240a7581485749c86275f15225df99ac0f2c6f468deebfe52a8debe5855100f3d48c1d3cb2cbda2b2fbb50c890ab8db68504805ba30bdd06c3d219aa5a916a1a8f34d05b54c3f389b0029aedf8164dc4f9321dc651d2acec5e6f4e06f42f0ff7e1dfc7cf0451d4001d07cbe0c5c53710dcaad5f7b504cbd8128e6803529d46e4d56754c88acc83a211a643969a790e4a4c927dd1d6a788293ce0cf9af20f61cea1aec0eb742b0edfa67e7b405170878483bc57b8bf395ed3bdde8d379df2603cbba8ed5dce3b4b1913d4ea557d3e5dfed46c57c60d7d6329f686a2b7f0ff8ffd56de4ff94e601dd89da8cd7638ef75a8d1fda36f5c523926b521358163ba15e62a5bfc95034b94a3ac5cd2560dd9a0f8ebc7a4fc96d414bcacfbc9f48b9adad58a2f5c042cb6d03746560fc414fcc6d6f0be46a6f255673f7019a4ec4724e4caca7889e9e7b007395b459262f5782182de8b0bd33ef860fe75674e4042b98a85aae687676320297af233ce6c8e3241da60fe1dcb3493aecec02b69c7a10e206245d16959ca6db03e4d138e40d51f708d05fa668788c06ac8aa72955982a35ab44c68e42894cd4ba2681c2b340e35675d3712ca7aa0d090a454160988c379cc9ba61cb25d8b73b7e9fb83a9d05b3df8dfec8fa4512a9ffb1b2037e69556c1840b031d22e43744a255157435f3c19176e8a3b452dcf10d3c7d060f55b19b029028f08257e43bdd9aa831ddd942708bc3ea4b42f04de8394b5b1c0cb27e460860c1c4006fe799d81546267e11d25c0c88962c007b6069fd8f3a83c0384e0ec2a2f733241e50d9c327d7f875be30d95577a2c54de3c057c38b7cc83b3ebd59aaee5655eb99cbd5847afa8ef1fddd07908654e0fa7f7f663a882af6f69158cd67a03149a45ebc5fd6a02d7466a3d416543c7b8533a585ab882df7f5f715121');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
