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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 1474261617440943697, 377, 151, 1798912130436, 740, '1798912129977509/base/16384/', '7726268761417172345/00000001/16384', 927257142336739283, 927257142101590850, 2, 20054, 0, 3686468796228027202, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, 633850823125661994, 21482, 4012, 1798912134520, 1098, '1798912129977509/base/16384/', '7726268761417172345/00000001/16384', 927257143030457769, 0, 0, 0, 120, 1290804223302166348, 5, 14733);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -4251968390469640641, 78, 22, 1798912130307, '\x970093000100cf0cde47753a68c342009196a177cf161f026d7507035d0101ce00d57dbd9291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, -9138868659602812415, 97, 54, 1798912130339, '\x970193000100000090cf0cde4775486cd7d300', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -7807142944849026329, 178, 109, 1798912130394, '\x970093000100d3812c375fb76c9201ce148f51439196a177cf28b352673024a35c0101ce00d57e169291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 2126758031870255681, 219, 120, 1798912130405, '\x970093000100d393a774db0d93a2e7ce28cac46e9196a177cf28b352673024a35c0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 9042280892897880145, 336, 146, 1798912130431, '\x970093000100cf1d83c32974d5e241ce28cac46e9196a177cf2606574331b640d90101ce00d57e3a929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 1474261617440943697, 377, 151, 1798912130436, '\x970093000100cf7d7ca290647ae851ce9e2c857e9196a177cf2606574331b640d90303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, -2064319842502836003, 71, 10, 1798912130518, '\x970093000100cf0cde477571c625a9009196a177cf0874c7e1c59a328d0101ce00d57e909291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 1256642128066527306, 146, 17, 1798912130525, '\x970093000100d3e35a100a5cd400ddcecba453189196a177cf0874c7e1c59a328d0303ce00d57e98919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, 1380132797735044023, 218, 25, 1798912130533, '\x970093000100cf11707d5b8532404ace4cf0febf9196a177cf0874c7e1c59a328d0404ce00d57ea0919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 5502193797541645685, 279, 37, 1798912130545, '\x970093000100cf132737779fdd03b7cef65a1d149196a177cf0874c7e1c59a328d0505ce00d57eac919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, 1210858831751841800, 407, 55, 1798912130563, '\x970093000100cf4c5bb81b63d3cd75cebc3a74ed9196a177cf0874c7e1c59a328d0606ce00d57ebe91950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 6632414787089350963, 488, 57, 1798912130565, '\x970093000100cf10cdd5b12bb68808ce02bdc2489196a177cf0874c7e1c59a328d0707ce00d57ec1919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, -7607162344244630758, 538, 61, 1798912130569, '\x970093000100cf5c0b121bdb824133cec5e9042a9196a177cf0874c7e1c59a328d0808ce00d57ec491940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 8254915768459681731, 694, 63, 1798912130571, '\x970093000100d3966dee2702922b1acec5e9042a9196a177cf0874c7e1c59a328d0909ce00d57ec7919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133302e353730353336362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -709951618654289684, 969, 66, 1798912130574, '\x970093000100cf728f5a27adcf5fc3ce0cb56fea9196a177cf0874c7e1c59a328d0a0ace00d57eca91950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cde477571c625abc0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133302e353730353336362c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cde477571c625ab00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -946367911278877626, 1130, 70, 1798912130578, '\x970093000100d3f625bec3aa65c0ecce50d66fbb9196a177cf0874c7e1c59a328d0b0bce00d57ece919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133302e353737323132362c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 5198689055215847814, 1319, 73, 1798912130581, '\x970093000100d3f2ddd3661564e446ce58559b299196a177cf0874c7e1c59a328d0c0cce00d57ed091950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -8396554952475291400, 1502, 77, 1798912130585, '\x970093000100cf48257426e1da0986ced333b1be9196a177cf0874c7e1c59a328d0d0dce00d57ed491950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 3090019816197043393, 1698, 81, 1798912130589, '\x970093000100d38b7971c1f0a9d0f8cee1f475079196a177cf0874c7e1c59a328d0e0ece00d57ed991950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 887167552419223797, 1840, 113, 1798912130621, '\x970093000100cf2ae1f4a6b557b4c1ce14679cb99196a177cf1c493c15f4df3cf60101ce00d57ef89291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f323130393834333162333038393836312fc40d22636c69656e743a393532372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, 4230750617952581277, 2561, 120, 1798912130628, '\x970093000100cf0c4fda30423358f5cef6f3dd3f9196a177cf1c493c15f4df3cf60303ce00d57eff91950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133302e3632363536322c2273747265616b5f7374617274223a313739383931323133302e3632363536327d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 8065123961339042406, 3009, 221, 1798912130729, '\x970093000100cf3ab6a5458453f69dceee15ac4b9196a177cf0874c7e1c59a328d0f0fce00d57f6591950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501347b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133302e3632363536322c2273747265616b5f7374617274223a313739383931323133302e3632363536322c2272756e73223a5b7b227363686564756c6564223a313739383931323133302e302c2274726967676572223a226d616e75616c2d3365393338323563227d5d2c226c6173745f74726967676572223a226d616e75616c2d3365393338323563227d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -1827265338909545601, 3162, 226, 1798912130734, '\x970093000100cf6fed1383111ada66ceeaf7bf369196a177cf1c493c15f4df3cf60404ce00d57f69919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133302e373332363532342c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -1588261533821284460, 3782, 240, 1798912130748, '\x970093000100d3e6a43fdb03e9ab7fceada1666f9196a177cf1c493c15f4df3cf60505ce00d57f7691950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e07b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133302e3632363536322c2273747265616b5f7374617274223a313739383931323133302e3632363536322c2272756e73223a5b7b227363686564756c6564223a313739383931323133302e302c2274726967676572223a226d616e75616c2d3365393338323563222c2273746172746564223a313739383931323133302e373436323039362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353532343535333734303330342c22776f726b6572223a22636c69656e743a39353237222c2273746172746564223a313739383931323133302e373436323039367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3365393338323563222c226f776e6572223a2232313039383433316233303839383631222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -4537795560511564454, 4544, 247, 1798912130755, '\x970093000100d3e9f55c8cca2a4f94ce9416b8299196a177cf1c493c15f4df3cf60606ce00d57f7f91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ee7b226964223a226669727374206a6f622f323032372d30312d30325431373a34383a35305a2f6d616e75616c2d3365393338323563222c227363686564756c6564223a22323032372d30312d30325431373a34383a35305a222c2273746172746564223a22323032372d30312d30325431373a34383a35302e3734363231305a222c22656e646564223a22323032372d30312d30325431373a34383a35302e3735323136365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a39353237222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501577b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133302e3632363536322c2273747265616b5f7374617274223a313739383931323133302e3632363536322c226c6173745f74726967676572223a226d616e75616c2d3365393338323563222c227265636f72646564223a312c226c6173745f73756363657373223a313739383931323133302e302c226f776e6572223a2232313039383433316233303839383631222c226c6173745f656e646564223a313739383931323133302e3735323136367d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, -1900023372864223621, 4599, 250, 1798912130758, '\x970093000100d3c10682fae05d155ace31fe9c8c9196a177cf1c493c15f4df3cf60707ce00d57f82919327cf0cde477571c625afc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 8408701956637510829, 4654, 349, 1798912130857, '\x970093000100d3e5a1c2cf237d067bcec0528f7a9196a177cf1c493c15f4df3cf60808ce00d57fe4919327cf0cde477571c625aec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 4423914757789814350, 4695, 353, 1798912130861, '\x970093000100cf74b1b5e0db82ccadce2e5611ac9196a177cf1c493c15f4df3cf60909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 6140502474715779404, 5195, 358, 1798912130866, '\x970093000100cf3d64e70886ab8e4ece2e5611ac9196a177cf0874c7e1c59a328d1010ce00d57fee91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501687b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133302e3632363536322c2273747265616b5f7374617274223a313739383931323133302e3632363536322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3365393338323563222c227265636f72646564223a312c226c6173745f73756363657373223a313739383931323133302e302c226f776e6572223a2232313039383433316233303839383631222c226c6173745f656e646564223a313739383931323133302e3735323136367d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 4876391395987389357, 5253, 361, 1798912130869, '\x970093000100cf553772778bd7514cce82b549ee9196a177cf0874c7e1c59a328d1111ce00d57ff1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -7075047070812684786, 5311, 363, 1798912130871, '\x970093000100cf43ac6c236f997badce82b549ee9196a177cf0874c7e1c59a328d1212ce00d57ff3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 4944730639366174085, 5369, 366, 1798912130874, '\x970093000100d39dd0622c9f0abe0ece82b549ee9196a177cf0874c7e1c59a328d1313ce00d57ff6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -6571700433121945905, 5427, 368, 1798912130876, '\x970093000100cf449f365175693585ce82b549ee9196a177cf0874c7e1c59a328d1414ce00d57ff8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -2032178702138631535, 5485, 370, 1798912130878, '\x970093000100d3a4cca146417c56cfce82b549ee9196a177cf0874c7e1c59a328d1515ce00d57ffa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 4514913267233124508, 5543, 373, 1798912130881, '\x970093000100d3e3cc403cc2e99a91ce82b549ee9196a177cf0874c7e1c59a328d1616ce00d57ffc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 3122839145553825726, 5601, 375, 1798912130883, '\x970093000100cf3ea831b20d20f09cce82b549ee9196a177cf0874c7e1c59a328d1717ce00d57fff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, 4853768333546401254, 5659, 380, 1798912130888, '\x970093000100cf2b568da8496b8fbece82b549ee9196a177cf0874c7e1c59a328d1818ce00d58004919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 7025179106434882921, 5717, 388, 1798912130896, '\x970093000100cf435c0c953f12ade6ce82b549ee9196a177cf0874c7e1c59a328d1919ce00d5800b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, -7442786209655312845, 5775, 393, 1798912130901, '\x970093000100cf617e732d228c1d69ce82b549ee9196a177cf0874c7e1c59a328d1a1ace00d58010919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, 5757790354271067216, 5833, 399, 1798912130907, '\x970093000100d398b5e9603a51ae33ce82b549ee9196a177cf0874c7e1c59a328d1b1bce00d58015919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 5594156963912006048, 5891, 404, 1798912130912, '\x970093000100cf4fe7c7d2357f5c50ce82b549ee9196a177cf0874c7e1c59a328d1c1cce00d58019919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -2038553183529176425, 5949, 412, 1798912130920, '\x970093000100cf4da2701e9bc0b9a0ce82b549ee9196a177cf0874c7e1c59a328d1d1dce00d58023919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -1284992321987004681, 6007, 415, 1798912130923, '\x970093000100d3e3b59aae28007297ce82b549ee9196a177cf0874c7e1c59a328d1e1ece00d58027919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 7820893470596934557, 6065, 427, 1798912130935, '\x970093000100d3ee2aca4a94dc36f7ce82b549ee9196a177cf0874c7e1c59a328d1f1fce00d5802a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, -8873263173441505288, 6123, 430, 1798912130938, '\x970093000100cf6c89652cb51a2b9dce82b549ee9196a177cf0874c7e1c59a328d2020ce00d58036919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, 162764621712853983, 6181, 437, 1798912130945, '\x970093000100d384dbd6280476b7f8ce82b549ee9196a177cf0874c7e1c59a328d2121ce00d5803c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -1897450450095714492, 6239, 440, 1798912130948, '\x970093000100cf0242418fa3320bdfce82b549ee9196a177cf0874c7e1c59a328d2222ce00d5803f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, 3272441436721539805, 6297, 448, 1798912130956, '\x970093000100d3e5aae6de6723cf44ce82b549ee9196a177cf0874c7e1c59a328d2323ce00d58045919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -928362355475571276, 6355, 453, 1798912130961, '\x970093000100cf2d6a0c26080e6addce82b549ee9196a177cf0874c7e1c59a328d2424ce00d5804c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -8067778949909654163, 6413, 455, 1798912130963, '\x970093000100d3f31dcb5b3b089db4ce82b549ee9196a177cf0874c7e1c59a328d2525ce00d5804f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 767480817587085131, 6471, 464, 1798912130972, '\x970093000100d390097dca3c42d56dce82b549ee9196a177cf0874c7e1c59a328d2626ce00d58058919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -1094089687122290742, 6529, 467, 1798912130975, '\x970093000100cf0aa6a3bcc0345f4bce82b549ee9196a177cf0874c7e1c59a328d2727ce00d5805b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 3807815687419629919, 6587, 473, 1798912130981, '\x970093000100d3f0d10339eea857cace82b549ee9196a177cf0874c7e1c59a328d2828ce00d58060919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 1234153419192905342, 6645, 480, 1798912130988, '\x970093000100cf34d814316ace915fce82b549ee9196a177cf0874c7e1c59a328d2929ce00d58067919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 6980279030119080515, 6703, 485, 1798912130993, '\x970093000100cf112097fef553ae7ece82b549ee9196a177cf0874c7e1c59a328d2a2ace00d5806c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, -5213558027393586581, 6761, 492, 1798912131000, '\x970093000100cf60deeecb775b2243ce82b549ee9196a177cf0874c7e1c59a328d2b2bce00d5806f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -7674367479055730681, 6819, 501, 1798912131009, '\x970093000100d3b7a5b898c151aa6bce82b549ee9196a177cf0874c7e1c59a328d2c2cce00d5807d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 4120933450922197429, 6877, 504, 1798912131012, '\x970093000100d3957f2b703712b807ce82b549ee9196a177cf0874c7e1c59a328d2d2dce00d5807f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -3877489128702288502, 6935, 513, 1798912131021, '\x970093000100cf39307f23d53e01b5ce82b549ee9196a177cf0874c7e1c59a328d2e2ece00d58089919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 5114462248999113686, 6993, 523, 1798912131031, '\x970093000100d3ca30642e6742dd8ace82b549ee9196a177cf0874c7e1c59a328d2f2fce00d5808f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 842291613708328506, 7051, 529, 1798912131037, '\x970093000100cf46fa385160bcd3d6ce82b549ee9196a177cf0874c7e1c59a328d3030ce00d58098919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -3590977806749554831, 7109, 532, 1798912131040, '\x970093000100cf0bb06bc290601e3ace82b549ee9196a177cf0874c7e1c59a328d3131ce00d5809b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -1433449765132235453, 7167, 536, 1798912131044, '\x970093000100d3ce2a48b5e861a771ce82b549ee9196a177cf0874c7e1c59a328d3232ce00d5809f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -7852967809151104136, 7225, 545, 1798912131053, '\x970093000100d3ec1b5d0889ed0d43ce82b549ee9196a177cf0874c7e1c59a328d3333ce00d580a9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 211722632478928047, 7283, 552, 1798912131060, '\x970093000100d39304a76266f88b78ce82b549ee9196a177cf0874c7e1c59a328d3434ce00d580af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -3921730528337192247, 7341, 557, 1798912131065, '\x970093000100cf02f0309ccbd12cafce82b549ee9196a177cf0874c7e1c59a328d3535ce00d580b4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 3087082954388434233, 7399, 564, 1798912131072, '\x970093000100d3c99336dcd9a81ac9ce82b549ee9196a177cf0874c7e1c59a328d3636ce00d580bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 1083020310461056945, 7457, 575, 1798912131083, '\x970093000100cf2ad78597487c6d39ce82b549ee9196a177cf0874c7e1c59a328d3737ce00d580c6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 731029594678245476, 7515, 587, 1798912131095, '\x970093000100cf0f07a93bf99087b1ce82b549ee9196a177cf0874c7e1c59a328d3838ce00d580d2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 4174753342918446778, 7573, 596, 1798912131104, '\x970093000100cf0a25238b0f183864ce82b549ee9196a177cf0874c7e1c59a328d3939ce00d580d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, -3824653254873666593, 7631, 601, 1798912131109, '\x970093000100cf39efb40bed874ebace82b549ee9196a177cf0874c7e1c59a328d3a3ace00d580e0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, -6579512079298349676, 7689, 604, 1798912131112, '\x970093000100d3caec1a20ea36abdfce82b549ee9196a177cf0874c7e1c59a328d3b3bce00d580e4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -3589408844495243313, 7747, 616, 1798912131124, '\x970093000100d3a4b0e09fa607b594ce82b549ee9196a177cf0874c7e1c59a328d3c3cce00d580f0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -5688413861268936841, 7805, 619, 1798912131127, '\x970093000100d3ce2fdbac663737cfce82b549ee9196a177cf0874c7e1c59a328d3d3dce00d580f3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -2336638637639553500, 7863, 629, 1798912131137, '\x970093000100d3b10eb1bb4fa82777ce82b549ee9196a177cf0874c7e1c59a328d3e3ece00d580fc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 3577084215857403437, 7921, 632, 1798912131140, '\x970093000100d3df92978a030aae24ce82b549ee9196a177cf0874c7e1c59a328d3f3fce00d58100919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -1510157992944220758, 7979, 644, 1798912131152, '\x970093000100cf31a45b2461d6562dce82b549ee9196a177cf0874c7e1c59a328d4040ce00d5810c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, 3689448132326071714, 8037, 649, 1798912131157, '\x970093000100d3eb0ad74e7bd7c5aace82b549ee9196a177cf0874c7e1c59a328d4141ce00d58110919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 9008696742734007125, 8095, 653, 1798912131161, '\x970093000100cf33338d8760861da2ce82b549ee9196a177cf0874c7e1c59a328d4242ce00d58114919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, -5646503305219436234, 8169, 1659, 1798912132167, '\x970093000100cf7d0551f517e10b55ce82b549ee9196a177cf0874c7e1c59a328d4343ce00d58502919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -4222893997928171124, 8245, 1665, 1798912132173, '\x970093000100d3b1a397290d539136ce990e2f989196a177cf0874c7e1c59a328d4444ce00d58508919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, -2621616458470516740, 8318, 1669, 1798912132177, '\x970093000100d3c5654448615cb98cce7431ff949196a177cf0874c7e1c59a328d4545ce00d5850c919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -8862260648870230639, 8380, 1676, 1798912132184, '\x970093000100d3db9e25b88f8c17fcce3d0874bb9196a177cf0874c7e1c59a328d4646ce00d58510919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -5354659541702594681, 8511, 1685, 1798912132193, '\x970093000100d38502ece4e52ac591ce59152fbe9196a177cf0874c7e1c59a328d4747ce00d5851c91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -3769572341464667689, 8593, 1696, 1798912132204, '\x970093000100d3b5b06d845ba92f87ce21e35efe9196a177cf0874c7e1c59a328d4848ce00d58527919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -29911930609470580, 8643, 1703, 1798912132211, '\x970093000100d3cbafc9ed6fdc69d7ce16e8d12d9196a177cf0874c7e1c59a328d4949ce00d5852d91940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -304959780786843315, 14269, 2146, 1798912132654, '\x970093000100cf2e02815daf17aeefcef4ac793b9196a177cf0874c7e1c59a328d6161ce00d586e9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -3146251297873417555, 8800, 1712, 1798912132220, '\x970093000100d3ff95bb41f179f38cce16e8d12d9196a177cf0874c7e1c59a328d4a4ace00d58534919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133322e323136343238352c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 397247851552081103, 9077, 1717, 1798912132225, '\x970093000100d3d456451d3824aaadceb50968339196a177cf0874c7e1c59a328d4b4bce00d5853c91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cde477571c625b1c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4667b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133322e323136343238352c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cde477571c625b100c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, -7723340381570610380, 9239, 1728, 1798912132236, '\x970093000100cf05834ed0f78c84cfce1899fe479196a177cf0874c7e1c59a328d4c4cce00d58544919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133322e323332363136372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 6122565674719174024, 9429, 1735, 1798912132243, '\x970093000100d394d12ed7cd0dcb34ce522a7afe9196a177cf0874c7e1c59a328d4d4dce00d5854e91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, -1846208209386746118, 9614, 1744, 1798912132252, '\x970093000100cf54f7b90adba2dd88cedd1dfc019196a177cf0874c7e1c59a328d4e4ece00d5855791950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 549415883307007888, 9812, 1753, 1798912132261, '\x970093000100d3e660f36a4a17cefacea2d9b7a29196a177cf0874c7e1c59a328d4f4fce00d5855d91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -8116220584138719126, 9955, 1764, 1798912132272, '\x970093000100cf079fead5be78bf90cec7f827579196a177cf14c71a11dc1a5fc90101ce00d5856b9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f653234613631363534616239383336362fc40d22636c69656e743a393532372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 6180737448725202766, 10684, 1771, 1798912132279, '\x970093000100d38f5d64615bb2c06acec67211029196a177cf14c71a11dc1a5fc90303ce00d5857291950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133322e323738313936382c2273747265616b5f7374617274223a313739383931323133322e323738313936387d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 3804571935948585317, 11137, 1916, 1798912132424, '\x970093000100cf55c663f67138474ecef6c1e9319196a177cf0874c7e1c59a328d5050ce00d5860091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133322e323738313936382c2273747265616b5f7374617274223a313739383931323133322e323738313936382c2272756e73223a5b7b227363686564756c6564223a313739383931323133322e302c2274726967676572223a226d616e75616c2d3662373966303034227d5d2c226c6173745f74726967676572223a226d616e75616c2d3662373966303034227d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -8451758797087521654, 11291, 1924, 1798912132432, '\x970093000100cf34cc8e04aca2b965ceaa1c99f79196a177cf14c71a11dc1a5fc90404ce00d5860b919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133322e343330323533332c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 5463318757586176182, 11914, 1932, 1798912132440, '\x970093000100d38ab552274450c48acebae9afb29196a177cf14c71a11dc1a5fc90505ce00d5861391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e17b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133322e323738313936382c2273747265616b5f7374617274223a313739383931323133322e323738313936382c2272756e73223a5b7b227363686564756c6564223a313739383931323133322e302c2274726967676572223a226d616e75616c2d3662373966303034222c2273746172746564223a313739383931323133322e3433393235332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353532343535333734303332352c22776f726b6572223a22636c69656e743a39353237222c2273746172746564223a313739383931323133322e3433393235337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3662373966303034222c226f776e6572223a2265323461363136353461623938333636222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 8808936635319951418, 12684, 1949, 1798912132457, '\x970093000100cf4bd19b76d0a708b6ceadf597599196a177cf14c71a11dc1a5fc90606ce00d5862491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4ef7b226964223a227365636f6e64206a6f622f323032372d30312d30325431373a34383a35325a2f6d616e75616c2d3662373966303034222c227363686564756c6564223a22323032372d30312d30325431373a34383a35325a222c2273746172746564223a22323032372d30312d30325431373a34383a35322e3433393235335a222c22656e646564223a22323032372d30312d30325431373a34383a35322e3434393534305a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a39353237222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133322e323738313936382c2273747265616b5f7374617274223a313739383931323133322e323738313936382c226c6173745f74726967676572223a226d616e75616c2d3662373966303034222c227265636f72646564223a312c226c6173745f73756363657373223a313739383931323133322e302c226f776e6572223a2265323461363136353461623938333636222c226c6173745f656e646564223a313739383931323133322e343439353430317d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -2540959566619184038, 12739, 1954, 1798912132462, '\x970093000100cf7a3fa132b52ba03aced6ca96929196a177cf14c71a11dc1a5fc90707ce00d58629919327cf0cde477571c625b5c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 114283105787826489, 12794, 2035, 1798912132543, '\x970093000100d3dcbcb2bc9b08745aced865bf5e9196a177cf14c71a11dc1a5fc90808ce00d5867a919327cf0cde477571c625b4c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -8106391199900842595, 12835, 2039, 1798912132547, '\x970093000100cf019603e1144fd139ce8e98ba169196a177cf14c71a11dc1a5fc90909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 90355299345883050, 13341, 2048, 1798912132556, '\x970093000100d38f805027378ec59dce8e98ba169196a177cf0874c7e1c59a328d5151ce00d5868691950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133322e323738313936382c2273747265616b5f7374617274223a313739383931323133322e323738313936382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3662373966303034222c227265636f72646564223a312c226c6173745f73756363657373223a313739383931323133322e302c226f776e6572223a2265323461363136353461623938333636222c226c6173745f656e646564223a313739383931323133322e343439353430317d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 8169663875826452012, 13399, 2052, 1798912132560, '\x970093000100cf014101aa8115dfaacef4ac793b9196a177cf0874c7e1c59a328d5252ce00d5868b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -2974554843811742951, 13457, 2060, 1798912132568, '\x970093000100cf71607a02a4fa062ccef4ac793b9196a177cf0874c7e1c59a328d5353ce00d58692919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 961714975733245816, 13515, 2064, 1798912132572, '\x970093000100d3d6b8422121aefb19cef4ac793b9196a177cf0874c7e1c59a328d5454ce00d58697919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, 6663772755198012897, 13573, 2074, 1798912132582, '\x970093000100cf0d58b2accfc0e778cef4ac793b9196a177cf0874c7e1c59a328d5555ce00d586a1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -8014799651268015487, 13631, 2081, 1798912132589, '\x970093000100cf5c7a7a03c180ede1cef4ac793b9196a177cf0874c7e1c59a328d5656ce00d586a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 7979774932072337107, 13689, 2086, 1798912132594, '\x970093000100d390c5b62e703eca81cef4ac793b9196a177cf0874c7e1c59a328d5757ce00d586ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -5784916314004713056, 13747, 2096, 1798912132604, '\x970093000100cf6ebddb05a5bd0ed3cef4ac793b9196a177cf0874c7e1c59a328d5858ce00d586b3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 3699409130534116629, 13805, 2102, 1798912132610, '\x970093000100d3afb7d943206311a0cef4ac793b9196a177cf0874c7e1c59a328d5959ce00d586bd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 4752001338752014370, 13863, 2106, 1798912132614, '\x970093000100cf3356f10100529d15cef4ac793b9196a177cf0874c7e1c59a328d5a5ace00d586c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -837153179409165237, 13921, 2111, 1798912132619, '\x970093000100cf41f2800a587e9822cef4ac793b9196a177cf0874c7e1c59a328d5b5bce00d586c4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -1305420749181061097, 13979, 2116, 1798912132624, '\x970093000100d3f461d59e66ba544bcef4ac793b9196a177cf0874c7e1c59a328d5c5cce00d586cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -9187641662823011872, 14037, 2125, 1798912132633, '\x970093000100d3ede236bebaa37817cef4ac793b9196a177cf0874c7e1c59a328d5d5dce00d586d4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -1458860968871935068, 14095, 2129, 1798912132637, '\x970093000100d3807ef095fbdae9e0cef4ac793b9196a177cf0874c7e1c59a328d5e5ece00d586d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -4266758910383808114, 14153, 2137, 1798912132645, '\x970093000100d3ebc115ad9db4c3a4cef4ac793b9196a177cf0874c7e1c59a328d5f5fce00d586df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 3315354515067612911, 14211, 2142, 1798912132650, '\x970093000100d3c4c96d609457218ecef4ac793b9196a177cf0874c7e1c59a328d6060ce00d586e5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 7250439251286332094, 14327, 2158, 1798912132666, '\x970093000100d3fbc490b1f36b514dcef4ac793b9196a177cf0874c7e1c59a328d6262ce00d586f3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 1142959186772797162, 14385, 2162, 1798912132670, '\x970093000100cf649ebc15a67892becef4ac793b9196a177cf0874c7e1c59a328d6363ce00d586f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -3577938166137666548, 14443, 2170, 1798912132678, '\x970093000100cf0fdc9b53205ca6eacef4ac793b9196a177cf0874c7e1c59a328d6464ce00d586ff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -4346329353286522761, 14501, 2180, 1798912132688, '\x970093000100d3ce589c31d30d440ccef4ac793b9196a177cf0874c7e1c59a328d6565ce00d5870b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 3711701163344122449, 14559, 2185, 1798912132693, '\x970093000100d3c3aebc7b2480e877cef4ac793b9196a177cf0874c7e1c59a328d6666ce00d5870f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -6190349838061189229, 14617, 2189, 1798912132697, '\x970093000100cf33829c8ae987d251cef4ac793b9196a177cf0874c7e1c59a328d6767ce00d58713919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 6622800095323878261, 14675, 2200, 1798912132708, '\x970093000100d3aa17759ec2f74793cef4ac793b9196a177cf0874c7e1c59a328d6868ce00d5871a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -6454152029886584358, 14733, 2209, 1798912132717, '\x970093000100cf5be8e998fc33f375cef4ac793b9196a177cf0874c7e1c59a328d6969ce00d58726919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 1727184821145564693, 14791, 2220, 1798912132728, '\x970093000100d3a66e3eeca43e69dacef4ac793b9196a177cf0874c7e1c59a328d6a6ace00d58730919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -82864342479690040, 14849, 2226, 1798912132734, '\x970093000100cf17f831719dd3f615cef4ac793b9196a177cf0874c7e1c59a328d6b6bce00d58737919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 5185396418147769379, 14907, 2232, 1798912132740, '\x970093000100d3fed99b51cdf3a6c8cef4ac793b9196a177cf0874c7e1c59a328d6c6cce00d5873d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, -1771346842341954332, 14965, 2244, 1798912132752, '\x970093000100cf47f63a91a347dc23cef4ac793b9196a177cf0874c7e1c59a328d6d6dce00d5874a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, -8572759864449848870, 15023, 2264, 1798912132772, '\x970093000100d3e76ae96e9032ace4cef4ac793b9196a177cf0874c7e1c59a328d6e6ece00d58758919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -3415560934502491197, 15081, 2282, 1798912132790, '\x970093000100d389077052debda9dacef4ac793b9196a177cf0874c7e1c59a328d6f6fce00d5876d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 6335259878479308789, 15139, 2290, 1798912132798, '\x970093000100d3d0997d6d2e471bc3cef4ac793b9196a177cf0874c7e1c59a328d7070ce00d58779919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -4627949691277563506, 15197, 2302, 1798912132810, '\x970093000100cf57eb5d4b388b27f5cef4ac793b9196a177cf0874c7e1c59a328d7171ce00d58780919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -5980345979256120733, 15255, 2309, 1798912132817, '\x970093000100d3bfc638469505a98ecef4ac793b9196a177cf0874c7e1c59a328d7272ce00d5878c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, 3392065950217198151, 15313, 2324, 1798912132832, '\x970093000100d3ad018b046080da63cef4ac793b9196a177cf0874c7e1c59a328d7373ce00d58791919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -7291183820855563458, 15371, 2335, 1798912132843, '\x970093000100cf2f130a028164da47cef4ac793b9196a177cf0874c7e1c59a328d7474ce00d587a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -803783711041587902, 15429, 2349, 1798912132857, '\x970093000100d39ad082f1fdd42b3ecef4ac793b9196a177cf0874c7e1c59a328d7575ce00d587ad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 851362782721921105, 15487, 2359, 1798912132867, '\x970093000100d3f4d862f9331ef542cef4ac793b9196a177cf0874c7e1c59a328d7676ce00d587be919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -4872008855024624873, 15545, 2369, 1798912132877, '\x970093000100cf0bd0a5f0af20d051cef4ac793b9196a177cf0874c7e1c59a328d7777ce00d587c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 5162996182073721500, 15603, 2388, 1798912132896, '\x970093000100d3bc6325c265b31b17cef4ac793b9196a177cf0874c7e1c59a328d7878ce00d587db919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -5263001088779143974, 15661, 2395, 1798912132903, '\x970093000100cf47a6a5ac4133c29ccef4ac793b9196a177cf0874c7e1c59a328d7979ce00d587e1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 593577090189358358, 15719, 2412, 1798912132920, '\x970093000100d3b6f61064f2d334dacef4ac793b9196a177cf0874c7e1c59a328d7a7ace00d587ef919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, -2594988282791592054, 15777, 2432, 1798912132940, '\x970093000100cf083ccf37f78bf516cef4ac793b9196a177cf0874c7e1c59a328d7b7bce00d587ff919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 4094993746811517803, 15835, 2440, 1798912132948, '\x970093000100d3dbfcbfe7d7e7ff8acef4ac793b9196a177cf0874c7e1c59a328d7c7cce00d5880e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -2046705231569064638, 15893, 2448, 1798912132956, '\x970093000100cf38d4571dd4257b6bcef4ac793b9196a177cf0874c7e1c59a328d7d7dce00d58817919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -9119056027340504736, 15951, 2453, 1798912132961, '\x970093000100d3e398a46f90646d42cef4ac793b9196a177cf0874c7e1c59a328d7e7ece00d5881c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 4575422597798300783, 16009, 2461, 1798912132969, '\x970093000100d381729adba37c0160cef4ac793b9196a177cf0874c7e1c59a328d7f7fce00d58823919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 858640401552557538, 16069, 2469, 1798912132977, '\x970093000100cf3f7f2a9c6f100c6fcef4ac793b9196a177cf0874c7e1c59a328dcc80cc80ce00d5882c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 8211769498954211170, 16129, 2485, 1798912132993, '\x970093000100cf0bea80e55c56c5e2cef4ac793b9196a177cf0874c7e1c59a328dcc81cc81ce00d5883b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -697328336800549131, 16189, 2497, 1798912133005, '\x970093000100cf71f610d9fa8d9f62cef4ac793b9196a177cf0874c7e1c59a328dcc82cc82ce00d58847919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -1776352529518373631, 16249, 2503, 1798912133011, '\x970093000100d3f6529792813076f5cef4ac793b9196a177cf0874c7e1c59a328dcc83cc83ce00d5884e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 1137661292699015084, 16324, 3520, 1798912134028, '\x970093000100d3e75920c93230d501cef4ac793b9196a177cf0874c7e1c59a328dcc84cc84ce00d58c47919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -207056383722764387, 16401, 3528, 1798912134036, '\x970093000100cf0fc9c8eb0a0957acce4719905b9196a177cf0874c7e1c59a328dcc85cc85ce00d58c4f919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, 8422011120304418906, 16475, 3533, 1798912134041, '\x970093000100d3fd206350e7ba479dce0e45d24b9196a177cf0874c7e1c59a328dcc86cc86ce00d58c53919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -6969878778608117042, 16538, 3542, 1798912134050, '\x970093000100cf74e0fe7e0022705acebc61a44e9196a177cf0874c7e1c59a328dcc87cc87ce00d58c5c919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -8433879468791277794, 16668, 3557, 1798912134065, '\x970093000100d39f46042dc9879acece7e4710729196a177cf0874c7e1c59a328dcc88cc88ce00d58c6c91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 2895403766439905392, 16751, 3564, 1798912134072, '\x970093000100d38af4d74ec83c571ece61c74c219196a177cf0874c7e1c59a328dcc89cc89ce00d58c72919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 2423939751430800414, 16803, 3573, 1798912134081, '\x970093000100cf282e8a6293fa8870ce4104d7239196a177cf0874c7e1c59a328dcc8acc8ace00d58c7c91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 2120128383312503267, 16960, 3580, 1798912134088, '\x970093000100cf21a3905c80fb441ece4104d7239196a177cf0874c7e1c59a328dcc8bcc8bce00d58c83919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4427b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133342e3038363535342c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 2241045063493523883, 17236, 3596, 1798912134104, '\x970093000100cf1d6c35881d90a1e3cee24809919196a177cf0874c7e1c59a328dcc8ccc8cce00d58c9391950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cde477571c625b7c0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4657b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133342e3038363535342c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cde477571c625b700c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 7008551452511196848, 17399, 3602, 1798912134110, '\x970093000100cf1f19ca9c972c99abce9c9496e59196a177cf0874c7e1c59a328dcc8dcc8dce00d58c99919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133342e313038363236312c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 4269405966348855412, 17590, 3628, 1798912134136, '\x970093000100cf61436069c4fa56b0ce3066c4b29196a177cf0874c7e1c59a328dcc8ecc8ece00d58cb091950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -738625949722368280, 17775, 3644, 1798912134152, '\x970093000100cf3b3ffa1b2a282874ce681c29339196a177cf0874c7e1c59a328dcc8fcc8fce00d58cc391950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 3069255677561812669, 17971, 3652, 1798912134160, '\x970093000100d3f5bfdf9cb4e9a6e8cd44349196a177cf0874c7e1c59a328dcc90cc90ce00d58ccb91950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 6477667019269213377, 18113, 3701, 1798912134209, '\x970093000100cf2a982fc6f1ec36bdce610620379196a177cf34a962b262493f550101ce00d58cfc9291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f623139353434623061323238393334352fc40d22636c69656e743a393532372200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 5760829464331999001, 18836, 3732, 1798912134240, '\x970093000100cf59e54bd578ce0cc1ce945cfb4f9196a177cf34a962b262493f550303ce00d58d1491950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133342e323331363934322c2273747265616b5f7374617274223a313739383931323133342e323331363934327d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -2206500424529410083, 19288, 3850, 1798912134358, '\x970093000100cf4ff293e0291cd719ce94aa99d39196a177cf0874c7e1c59a328dcc91cc91ce00d58d9191950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133342e323331363934322c2273747265616b5f7374617274223a313739383931323133342e323331363934322c2272756e73223a5b7b227363686564756c6564223a313739383931323133342e302c2274726967676572223a226d616e75616c2d3334643633363361227d5d2c226c6173745f74726967676572223a226d616e75616c2d3334643633363361227d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -2353257544347432337, 19441, 3854, 1798912134362, '\x970093000100d3e160ef8def2d07ddcedb793b279196a177cf34a962b262493f550404ce00d58d95919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a393532372c2273696e6365223a313739383931323133342e333631323439342c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -4857150125956084707, 20061, 3878, 1798912134386, '\x970093000100d3df578cbb4429ca6fcef0740b2c9196a177cf34a962b262493f550505ce00d58da891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e07b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133342e323331363934322c2273747265616b5f7374617274223a313739383931323133342e323331363934322c2272756e73223a5b7b227363686564756c6564223a313739383931323133342e302c2274726967676572223a226d616e75616c2d3334643633363361222c2273746172746564223a313739383931323133342e3337393835392c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353532343535333734303334362c22776f726b6572223a22636c69656e743a39353237222c2273746172746564223a313739383931323133342e3337393835397d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3334643633363361222c226f776e6572223a2262313935343462306132323839333435222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 3439042865586595668, 20826, 3910, 1798912134418, '\x970093000100d3bc97efb1d9a4cc1dce4f9530079196a177cf34a962b262493f550606ce00d58dcd91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ee7b226964223a227468697264206a6f622f323032372d30312d30325431373a34383a35345a2f6d616e75616c2d3334643633363361222c227363686564756c6564223a22323032372d30312d30325431373a34383a35345a222c2273746172746564223a22323032372d30312d30325431373a34383a35342e3337393835395a222c22656e646564223a22323032372d30312d30325431373a34383a35342e3430323135315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a39353237222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133342e323331363934322c2273747265616b5f7374617274223a313739383931323133342e323331363934322c226c6173745f74726967676572223a226d616e75616c2d3334643633363361222c227265636f72646564223a312c226c6173745f73756363657373223a313739383931323133342e302c226f776e6572223a2262313935343462306132323839333435222c226c6173745f656e646564223a313739383931323133342e343032313531337d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 4269746696216360616, 20881, 3921, 1798912134429, '\x970093000100cf2fb9ef43f2a16754cef19a932d9196a177cf34a962b262493f550707ce00d58dd8919327cf0cde477571c625bbc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -2117648586009481356, 20936, 3993, 1798912134501, '\x970093000100cf3b412fff84dfb6a8ce864933659196a177cf34a962b262493f550808ce00d58e21919327cf0cde477571c625bac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 4369620196256092278, 20977, 3999, 1798912134507, '\x970093000100d3e29c99d4afcbef74ce2c803ebc9196a177cf34a962b262493f550909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 633850823125661994, 21482, 4012, 1798912134520, '\x970093000100cf3ca4026ad1379076ce2c803ebc9196a177cf0874c7e1c59a328dcc92cc92ce00d58e3191950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383931323133342e323331363934322c2273747265616b5f7374617274223a313739383931323133342e323331363934322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3334643633363361222c227265636f72646564223a312c226c6173745f73756363657373223a313739383931323133342e302c226f776e6572223a2262313935343462306132323839333435222c226c6173745f656e646564223a313739383931323133342e343032313531337d0000c2c200c2c2c20090cf0cde477571c625a90001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3686468796228027202, 0, '\x78019b7c9ee79e7ba955c6612738e30e833003101c61808bc019934112e79880c459e18e730c0e0c0c8718273420144e0000bb741d0f');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3686468796228027202, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2392576404205900738, 0, '\x78019b7cf9e464b33b3757489d3ccf73cfbdb4f098eaca3b0cc236a2679974cf356df57c77840126be1ec65839d9868181e11c1390382bdc7b8ec18181e110e38406b8c2951300b75a24e0');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2392576404205900738, 1, '\x7801014100beff97909090909292cf1c493c15f4df3cf694cd01610a80a092cf0874c7e1c59a328d94cd022d3581359d02c215cf0cde477571c625a900009090c2000000c2a0909014311de5');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2392576404205900738, 2, '\x7801cd54cb8ee34414edb4d40333dd6aa191d8cc024525462048c75576fb1589056210483c8566d5084565a7e2ae8ee3f2d4a37b9ac8ff8022596cf8021e7f61d8f2077c027b5670cb6e273d4d66c10e6711d5adfb3875ef39f7fb1fd6cde19c4ba59de45a335537fb7b7f1f1c0cf6d6cd51674e452e8cac9b834c32560cf6f7e1ea26822d4b7d5d377b9dff71e7cf9e975cf22283889c6a26efdd1bfc7ef4c747e6d96f8f7f5c376f3d334282d9c9a430a572ae845c30a91cfce247ebe6b5152ae892a1096af3a2eac1834da25fd6cd1b7da20b9128a77579ec6238384a43fefad7c1f98b098670874668c6e6bce09a8b024d5668c18b195450e9399b999cc17d2aed0dc2436f48e0f70e98f4b760f8d0485132e74b2ab9021bd5dabe5ea1493442094d17623e9fc2898cf1085d70b895f688c7b81aa18c150c1eddd62450c2482524f8867114139778781cb8811fb823a4b4647431852748bdd381ab69498d62805a4bc34628a74a4fb5e459c620255ad2c2d0fcc463b117b97e0a48254b859cd90028dd7a2b93a64c59b05b00805a5c014a48e1121c47a71e493c1cc5514020471bc68a2ecb3628f45d1204d5f1eb07c009f7a503b98401c3db95e3851807918b4fe77342123fad9bbf56a8942293740985ef5e43e173b165c0ff67804bd192057863ca52483d4ec5b284f9263ce7fa7adc751cd02b104ecaa640ae74a10c3cd1f3622f8e0821b83a3eb61a7bb76f5a2ec06543637bba2b89b06ee62b68880262a034e7acd050a2e430d8d87743a8c68b14e4726ba87e887d2f08c08bc925b764050a5cd2dc5855d18fbfc2e91371f9a97b56a6c5e7f88b8beceab327efbf87aa575eddef15fbd3bac1bb212ab6a4e5b990ec2eceb86e3ef8cf384397b8b771bad5fdfb1bb5ffbc6e1ef520a4011edd563bae9b3f57c876a1db1396258e8bddf0049313ec3e25e1e4349af8f8ccf9b7347ad9dbe05d2176845689563cbb1cc6e169006a3903bf1b71ecf66a6562bdb65b0306d1ad3ec8dc0db39d22f808a3814e76423351d88d7423ee5ef2d5c38796396ff71db1ebce6c7b32a39a2654318717273361125d374f57485f9736636f83acb777ebb00f027b2a0c10cb1245e43366c9e6623cf647d062e0cfd788164368f637d5d19145f1e64b50c02312f1dce9feeae6930d82ce72b7fec66a37692e3228baad4fbafa3346610ca43a3c1cec7dd77eff007317264c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2392576404205900738, 3, '\x78019b3e61cab4f33cf7dc4b0b8fa9ae3ac7aa16c300222c0f2f3804175e0d17b647165e03177643165e0b17f6040a4f000100e78a2d19');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2392576404205900738, 4, '\x7801ed56cd6ed340106e9a42a16dd21f40421c50b5a20215b75edbb11de78a1057240e1c108ad6f626d926f1a6bb6bda12e51d2a55110f8104afc0c170e5c015211e8571fe13d1a63d70a9480ed1ec7e3b333bdf37b3f9707afa73e1fe59b25661422a3de00d1e8bcc979985c56e921534cc64320b67c94a1f5ae511cd0270c25cea264b92f3289b4d71ab7d1c6db6d4c90d000e6cff445199daf9c1fe718b0916556fc2d2d3c3980ba2a8dee0415dea3dc08e89534bc7d31f77f98af85bdde4591bd5b854a8848206a391421a6ab110953cdb74352459145054325cafe819a661e17ddbc5b6e53880a2a2c99484cdcef272e6fbdaaf17f1e1b79d8f6709fe7bc2923649abc6059dcddabb0d593f1e1eaa0a1eb7a47ec4459d0a398b252b807d34c44a45543c2e098f95cf8ff5fecf2a009f9c030c89223e915467d15ec8635fad01f8d5107cc0fdb14f3046b9582ec64ed1c4854ac5307c3bd04d037bc58265f8162e7a45c798cd36cc815ff35cbfefe0828c47529f759c87630fcf3d96de9a5e02b2de4d7eb451449a4020eac9661b6e03fc86b4c222a620342ab5519d45403792418d867183c27e20d21d84b7ad6d03bebbb0a4dec3c2f358f016d55f12c124ac11a5521d83028a1af24950e7954a39d5c33ed6d001835d919a781f773454a5110515f7621a102216928b296139a6633b26484e094aea65b8a500554e28af0fe8e4f36923ed0ecb33dd15295dd33d61e08df9d5dcec7ecd14ae5fad3424e2082878d31ed10b544f941488528255ab14a8404d12c5a4b16751cf2a9a76803a6f35d42052952f80e4d717818c074332d270a309d5e3626b7ef1b7a0f8bfff177fbaf8691f4003d069bedc8263620f86efb8f7a0990646dacc8ad729f4ae876ddb2cd8b6e516b0850b1aea8f5320b93fe47bd31d5af882189d4bd0af217e046d0d6e672721f866b25ca30dc85f899876f29bd9ab75ed9dab3f4dae0523c484db4e3c4d1b1ba3a7e9f3bf99f177bb496eaaacb9dc28e4a7b973fc1e88fff57514ff9cc901a389065c843d810fe68c8c8380caf40519ffdd80097581c67a4168d4f7323ee4daa6e1389dfcd6d2c2297cfe0062191cdf');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1290804223302166348, 0, '\x78019b7c79599edd9b257699b7cef3dc732f2d3ca6baf20e837085d6598e85e7beaca9b43ec20013df0a63ac9c5cc1c0c0708e09489c15ee3bc7e0c0c070887142035ce1ca0900c8642565');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1290804223302166348, 1, '\x78019b3e0108264f3a2fe36923fae5becdb729671913b91a164c3a2f725c4af08e54fcc92967d9bf8305384a8e3f3c3acba877ca598e85998d9973990e699de7b9e75e5a784c752503c38409871818180e2d983001008ba526eb');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1290804223302166348, 2, '\x7801cd57dd6ee344146e2b7561b7a5c04afca885363ba52a2c693c33feafc405a208249605a1e582225439ce2475eb78bc63bbdd12f91d50248b77e047e2e7150cb7bc00e211e01a6ee04c1c3b699a2cadb4174d2f2a9f9973ce37df7c73ceccd7bfcfbddccf97da9e8862a57916b328cb17e6fe5d5c9c9febe7cb85d9e53e4f44962f760463c1fcc2020c0d3d58378ccfb27cae98bf52cc678f424f7841073c7c2766e2c68df9df96ff782f79f8ebd637fd7cfb61c20598958ee0491829a75c1c331129f8fccfc9f2e77a2870ba0ceda2415c94deba5505fafeb281483bcb9faf0245cce5410ba51b1b55a49ffbf97a09e988372365906c8b62f850a2189066bfcc1f561106a335184375d4626d2ff0628f0768b7878e3d88bc8b22f790b5129fc1b82be408c235b546e0ef2e98e22fc1f06e2278c8948f1de1456073e258f218a15dab8e9a8e7bccdbed03f8220d5c47471e8c0af9891b38ada30e0b18d037c849204522222e60ae695b36a144c50d831aba41eb288a05738e0f6009229e3ac18b0e42278918a08e45c2eac877a2f820165ea7c32024ea3a41e2f83b2ab3558bea2e2015409f684907483d981d25aecb220976040050f35340092128c1b6a5a9a4a962cbb60c0231066e2c28a28c9c4c9d12c348575e580475d1991b72025281b5478a6a626c58146bed36214dddcdf2bf7b2814bc239c2e249e1c86c4877ca4a5ebb3815d3e100be82609432ee286cbbb21ec6fd3f3bdf8ac51300ee82338822e3b0071b9c751024b54555bb52d42084e5756e469dd38475aa1f40919fb958c8be1eb43c3051dd306352d621b70246608796cc625956c344dbb8db17649255379fe4a2533aa39063174cd69da966a18b3944c1b9a66eb1a26e9e65d296575f6ae545ad699a3a998b42953b1aab78c2cff675ccb93c3232d5fb75d7c1262dedc94627eb3a4cde7a0f7aa26cbafc94e616679bb07a73b822a875cdf63410c0c851e54295ba726e8c70b5ce82263154a37b10e7b08b398e87ab2f2423d3b71fc44361be7fd4fb0bbc74feed1fdd00deee38f8e3aa71feebdfd164a9f7a7aa16c64dff6733c1d62c4ba4e78c8059bc46967f93b57c6695242c771d2f4e6cdaa757dd7cfebe74154a77e0a51046ae4d5888213460c8d5afaff10a5def73fa376b2bfc73520ea14a5afbc5a11f5633f273330ce628ab0ab320540550aa71336bbda519aaeaf574cfdd4cf574b142281f631dee47196ffd943522fc54543564585626aee60b283e90362ee6ad6ae8ef7958b1db1ecf6d2799a0b2871d08065cf9c36a1616a0634c97d9837ec89d3670dbaa39c35ba2c80648bbb13442e643fd03bcce1490c5d446ab9c503791119f6f4b2d3a7b76fcb33b6768e914a3a72f540c95f434a4635660a27b4e264acb63e9e132a57f1384ea082aa36d5d5c77352d6d927c6c9f6b6e4e4f5921379f34b463a6939b1d37422a678c14e8b27cd38cb1ff4507c164a964b1b2c6cfcc25a2b9dc0eef204ca922c33dc6f3159aa28c60d38585e0baacfe7c8096a20c02fd2e56589e2b5192860639bfc9152fccbf20f2a048565327f6595974a9f7720e9283f29f2b79803d224e9d2924cfcc644e24a14e552c6d6ff6995fde2fa87a229bdae40c09d3b12c7d62c1c130cdcab30546b1deec0104165be0405b59a4cbd5c788e3d865657a5fd99a1fdfc6be8c597e46ba8f4299f4385c7b3438fc9f7d0da5a55977ef86af0fb0fcf6651db');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1290804223302166348, 3, '\x78019b3e61c6b4f33cf7dc4b0b8fa9ae3ac7aa16c300222c0f2f3804175e0d17b647165e03177643165e0b17f64416de00134e5a802cbc112ebc015978135cf800b2f066b8f071a0f004100000a59757aa');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 1290804223302166348, 4, '\x7801ed574d6f1b45188e9b404a133b698010dad0a6e3b86983eb9d9dfdf2e68a10572490382014add763676b67c79ddda52d91ff43a4c8e247208190e0cec170e580c40921f827bcb3eb5d7b37597f1c2aa1a8ce219a9967de99793f9ef7d96fcfcfff5ac217c3f596c33d5fb2599705bcf04b66e2c660b8cc69b350282c5d0c6f45d03673e9320027862b83e18ac798bbbc2c706b118e9ef6fc976f0070346ebcf4a927c6a5d1fa8b9ec31db7fd264c7df82c60dcf2a9d46576c79342408560319270fa67ac2e88bf39187e74864e98e7a32364771deafaa88a7a4e131d991a31aac8735c9ba223d930eba64c6405d734036b8aae038af253c7f760b1bfba5af87dfdef4f8267bf55bebb18e2ab2fecd153ab77c238cddeda7c0b6e7d106f6a7316f43ce939e31dcabd2cd6ba05d8fd18ebf9961f8c5dc202bfc15e48d1bf35003eca01362ddf6a581e951cf74993050d7f1dc09fc5e0a7ac31b60983e42e8a81b15e27586db564b9a1d91291b1595715b9a1e0ba59d7e5ec6d9b45b04b72ed7e0d0f7498eb4959c325d8762f779b78359d03b23118fe71865ceb140288c2b4d983d7407c9bb4e5b88e0f47a3a333d4715c0837f2ec13da0cba14d66d2e5610de53f664f83b8429ff1b98f838e0ac47a54f2dee783067f9bec863c8807a15352cbbc35aad63910f355c454f1d58e562886bb85f456dea52c8e2f04c198e08b8c7782ab174a26b3a8194f339b53ac7f04a0e5939917911a05f2a89423a8cdd93ae0a11ae744dc87873b6376f0f7e2da8d7cf5755c4031742f0e559125e08f5844b21503e77da6d0aa140a7961b58dd270a35953ad16cd4ffaa8aba96e71f4f8194366e4030eec4c110c7250c15c6626bb6f3b7c0f9ffbc767edaf9a20ea000683a5e86aa136c02f98e6b0f8a693410c5ecb30e85da35b1a61155d31443c50a56ab28a253087244f221bb43094f39a33f47f8ab883d87b206b3592604db8e777c42bb707f9f07b45fbabdbc58d5bebd786b3214a01002af9d684d9b9b496bfae1d570fc3b836131e5d6623139f2fb993cfe2e24ff17d731f96730075013b5196f86093ee2192fb06dea890e32961bc05053722c3c84ba9195f1264323b2aef74b5b2b9073450f0e729b2319b70d7c949e792fd271dbdba13e1b818590db01e8dac4f8fd9192dbd911c8f5d14a28e5ee00349e08b59c98d8881123317717e6aa3153466d2b425cade6647b77d10d1f2c5a33a4068e52495d4bd5ccee6e92c03f5e0ce59c2be7e93999de837bcfa7e7e4d67dc056e21384b2013d97782525e8f600f9380f7949d13d00f4e7311a3ad18455d1976279a9514b55b0dc2254c18ad6d4254a544b97754db51a661d746e464d1082c0b0926f38d17459cb65d8773f7f9f783a9d07b33f18fe99f045e4a9ffb1ac830433eab2a98342ccd17509a25f2e8bbaca7cee24b97059d911ad32874f1f02c11ad7d26133d41d1132fc9274d31b86d9c2589da2eec690f2be507777e3ac0dd55d3a20077344e00022f0efeb08c4fa3a71ef55f28bd454c5249a92883ad10d93419ec223c0df732bbcf88829026fe28a71f3cdf2e22581577e2804de22d5fb68f16e055c0dce01ef4c28bc4a25e9563fbf22ce7f9c9578082567fe349bd60fa100e0136cf4257e9d383bef03712281e6917921554dc9b42b651ee4b16a6a2a96fbe58395a573f8fd07e21f4634');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
