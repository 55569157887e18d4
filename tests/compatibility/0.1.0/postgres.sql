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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 4447977746548758681, 377, 404, 1798847642048, 740, '1798847640427913/base/16384/', '7725991722864941675/00000001/16384', 926986657752245941, 926986657028811924, 2, 20159, 0, 3989253871871507045, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 170, 4703503465806449624, 21627, 8195, 1798847650504, 1100, '1798847640427913/base/16384/', '7725991722864941675/00000001/16384', 926986659900142417, 0, 0, 0, 120, 2691475447112476156, 5, 14758);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -1577161506629385078, 78, 55, 1798847641699, '\x970093000100cf0cdd517403baac94009196a177cf257110f4c63c018c0101ce00466b809291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 7561659596613243673, 97, 159, 1798847641803, '\x970193000100000090cf0cdd51742ed966b500', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -2309384738688732673, 178, 224, 1798847641868, '\x970093000100cf68f06956f88e5319ce148f51439196a177cf21ae809792c3f75d0101ce00466c2a9291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, 363790070601141356, 219, 246, 1798847641890, '\x970093000100d3dff36ad0d8bff1ffce28cac46e9196a177cf21ae809792c3f75d0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -8270350788261965788, 336, 376, 1798847642020, '\x970093000100cf050c71244afecc6cce28cac46e9196a177cf0c8d9706880308770101ce00466cc0929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 4447977746548758681, 377, 404, 1798847642048, '\x970093000100d38d39cfc6b9c61024ce9e2c857e9196a177cf0c8d9706880308770303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 4888727588193382273, 71, 90, 1798847642399, '\x970093000100cf0cdd5174aedfb351009196a177cf0988400b3e42369d0101ce00466e299291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, 2000237268086363931, 146, 136, 1798847642445, '\x970093000100cf43d83fd701eb2f81cecba453189196a177cf0988400b3e42369d0303ce00466e6d919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -8222296733763839672, 218, 156, 1798847642465, '\x970093000100cf1bc2453296c9171bce4cf0febf9196a177cf0988400b3e42369d0404ce00466e80919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 3698628764662687151, 279, 167, 1798847642476, '\x970093000100d38de488af2a26d948cef65a1d149196a177cf0988400b3e42369d0505ce00466e8c919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -8370534711579855181, 407, 185, 1798847642494, '\x970093000100cf33542b43e9c2e5afcebc3a74ed9196a177cf0988400b3e42369d0606ce00466e9891950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -4830430013622911542, 488, 192, 1798847642501, '\x970093000100d38bd5e3076034b6b3ce02bdc2489196a177cf0988400b3e42369d0707ce00466ea6919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 8374436048310276602, 538, 203, 1798847642512, '\x970093000100d3bcf6dd7ecd9efdcace1af092d29196a177cf0988400b3e42369d0808ce00466eb091940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, 5861824806367383337, 694, 221, 1798847642530, '\x970093000100cf7437f9375dc291face1af092d29196a177cf0988400b3e42369d0909ce00466eba919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634322e3531393135362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -7217256812274889781, 969, 236, 1798847642545, '\x970093000100cf5159629aa719cf29ce4abb1d929196a177cf0988400b3e42369d0a0ace00466ed191950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdd5174aedfb353c0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4667b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634322e3531393135362c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdd5174aedfb35300c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, 8716500070472641384, 1131, 255, 1798847642564, '\x970093000100d39bd7272afb964bcbce6f7a259d9196a177cf0988400b3e42369d0b0bce00466ee5919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634322e353631383539312c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -8544501691877931256, 1320, 276, 1798847642585, '\x970093000100cf78f73aa1d1306b68ce11f5aaf89196a177cf0988400b3e42369d0c0cce00466ef391950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 7342636236196114134, 1503, 311, 1798847642620, '\x970093000100d3896bd4fb60e44708cebb59cf429196a177cf0988400b3e42369d0d0dce00466f1b91950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 6486244680505304028, 1699, 330, 1798847642639, '\x970093000100cf65e648c0fd616ed6ce5402c08e9196a177cf0988400b3e42369d0e0ece00466f2e91950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 2528250053880526239, 1842, 612, 1798847642921, '\x970093000100cf5a03c52bdbc923dccea710eac39196a177cf0e22d1e224464cb10101ce004670429291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f376135363062613830663833663335652fc40e22636c69656e743a32363431382200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, -3785790637018205345, 2565, 724, 1798847643033, '\x970093000100cf231626075ce9359fce0c41cfa39196a177cf0e22d1e224464cb10303ce004670af91950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634332e303139353539312c2273747265616b5f7374617274223a313739383834373634332e303139353539317d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 8246833141852578451, 3015, 889, 1798847643198, '\x970093000100d3cb762b793e87b35fcef0eaadb49196a177cf0988400b3e42369d0f0fce0046715c91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634332e303139353539312c2273747265616b5f7374617274223a313739383834373634332e303139353539312c2272756e73223a5b7b227363686564756c6564223a313739383834373634332e302c2274726967676572223a226d616e75616c2d3930383562666561227d5d2c226c6173745f74726967676572223a226d616e75616c2d3930383562666561227d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 2466377780146722112, 3168, 923, 1798847643232, '\x970093000100cf7272a30c860aa293ce996efaf89196a177cf0e22d1e224464cb10404ce00467183919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634332e3233303935382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 8455541496433966551, 3791, 991, 1798847643300, '\x970093000100cf223a55860b8fd540ce56242beb9196a177cf0e22d1e224464cb10505ce004671a891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634332e303139353539312c2273747265616b5f7374617274223a313739383834373634332e303139353539312c2272756e73223a5b7b227363686564756c6564223a313739383834373634332e302c2274726967676572223a226d616e75616c2d3930383562666561222c2273746172746564223a313739383834373634332e323637393332322c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353236303431303035363732302c22776f726b6572223a22636c69656e743a3236343138222c2273746172746564223a313739383834373634332e323637393332327d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3930383562666561222c226f776e6572223a2237613536306261383066383366333565222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 8350081460313944893, 4557, 1052, 1798847643361, '\x970093000100cf75581e310e857dd7ce5835051e9196a177cf0e22d1e224464cb10606ce004671fd91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30315432333a35343a30335a2f6d616e75616c2d3930383562666561222c227363686564756c6564223a22323032372d30312d30315432333a35343a30335a222c2273746172746564223a22323032372d30312d30315432333a35343a30332e3236373933325a222c22656e646564223a22323032372d30312d30315432333a35343a30332e3332363236365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3236343138222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634332e303139353539312c2273747265616b5f7374617274223a313739383834373634332e303139353539312c226c6173745f74726967676572223a226d616e75616c2d3930383562666561222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834373634332e302c226f776e6572223a2237613536306261383066383366333565222c226c6173745f656e646564223a313739383834373634332e333236323635367d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 2777229850986055592, 4612, 1089, 1798847643398, '\x970093000100cf73e172d8f796733dce1d5714759196a177cf0e22d1e224464cb10707ce00467220919327cf0cdd5174aedfb357c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, -3022827537429935231, 4667, 1151, 1798847643460, '\x970093000100cf268ab3d5c7a287a8cead3509e59196a177cf0e22d1e224464cb10808ce0046725c919327cf0cdd5174aedfb356c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 5943008684825852923, 4708, 1167, 1798847643476, '\x970093000100d3d60cc25ece384b81ce88c318639196a177cf0e22d1e224464cb10909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, 8773232165957343085, 5211, 1185, 1798847643494, '\x970093000100cf5279cee9541b3bfbce88c318639196a177cf0988400b3e42369d1010ce0046728591950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634332e303139353539312c2273747265616b5f7374617274223a313739383834373634332e303139353539312c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3930383562666561222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834373634332e302c226f776e6572223a2237613536306261383066383366333565222c226c6173745f656e646564223a313739383834373634332e333236323635367d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 2377738474671310732, 5269, 1205, 1798847643514, '\x970093000100cf79c0c82c1feb176dcea73104df9196a177cf0988400b3e42369d1111ce0046729b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -7126001314453987459, 5327, 1220, 1798847643529, '\x970093000100cf20ff6c8b7f90078ccea73104df9196a177cf0988400b3e42369d1212ce004672aa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, 246202079513524476, 5385, 1259, 1798847643568, '\x970093000100d39d1b5b8f4700df7dcea73104df9196a177cf0988400b3e42369d1313ce004672bd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 3686012143896683992, 5443, 1269, 1798847643578, '\x970093000100cf036aaf7ca45db8fccea73104df9196a177cf0988400b3e42369d1414ce004672dc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 4753264376651721040, 5501, 1298, 1798847643607, '\x970093000100cf33275883fabce5d8cea73104df9196a177cf0988400b3e42369d1515ce004672f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 6450249230813095095, 5559, 1310, 1798847643619, '\x970093000100cf41f6fcc445d82950cea73104df9196a177cf0988400b3e42369d1616ce00467304919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 2423299260315516211, 5617, 1334, 1798847643643, '\x970093000100cf5983e3802359e4b7cea73104df9196a177cf0988400b3e42369d1717ce0046731b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -8726763395754599695, 5675, 1349, 1798847643658, '\x970093000100cf21a149d68b92bd33cea73104df9196a177cf0988400b3e42369d1818ce0046732d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 8380803910955951808, 5733, 1396, 1798847643705, '\x970093000100d386e44eed8d2a5af1cea73104df9196a177cf0988400b3e42369d1919ce0046735b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 3900502323542112362, 5791, 1405, 1798847643714, '\x970093000100cf744e98c0ecbbe6c0cea73104df9196a177cf0988400b3e42369d1a1ace00467364919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -2545100804196562691, 5849, 1435, 1798847643744, '\x970093000100cf36215e329050386acea73104df9196a177cf0988400b3e42369d1b1bce00467378919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, 3351886574821039847, 5907, 1465, 1798847643774, '\x970093000100d3dcadfc4d984d88fdcea73104df9196a177cf0988400b3e42369d1c1cce00467393919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, 2122305980886370217, 5965, 1498, 1798847643807, '\x970093000100cf2e844b14ab9bdee7cea73104df9196a177cf0988400b3e42369d1d1dce004673b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -8182578114688868763, 6023, 1522, 1798847643831, '\x970093000100cf1d73f20b8f6b47a9cea73104df9196a177cf0988400b3e42369d1e1ece004673da919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 1735771097631108136, 6081, 1552, 1798847643861, '\x970093000100d38e71a48ecf159e65cea73104df9196a177cf0988400b3e42369d1f1fce004673f3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 1012591849218894142, 6139, 1586, 1798847643895, '\x970093000100cf1816b29de5b12c28cea73104df9196a177cf0988400b3e42369d2020ce0046740e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -3148841357790698483, 6197, 1603, 1798847643912, '\x970093000100cf0e0d72ec0325e93ecea73104df9196a177cf0988400b3e42369d2121ce00467427919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 13880869713674923, 6255, 1621, 1798847643930, '\x970093000100d3d44d1177e6d3a40dcea73104df9196a177cf0988400b3e42369d2222ce0046743b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -2317134787491184889, 6313, 1642, 1798847643951, '\x970093000100cf00315093d47502abcea73104df9196a177cf0988400b3e42369d2323ce00467449919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -7560012075261771632, 6371, 1661, 1798847643970, '\x970093000100d3dfd7e22ffee33f07cea73104df9196a177cf0988400b3e42369d2424ce00467463919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, -8752799324401502373, 6429, 1686, 1798847643995, '\x970093000100d3971571127c5bc090cea73104df9196a177cf0988400b3e42369d2525ce0046747c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, -4309577285044140152, 6487, 1711, 1798847644020, '\x970093000100d38687cf6386c4f75bcea73104df9196a177cf0988400b3e42369d2626ce0046748c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -6498519321294035318, 6545, 1739, 1798847644048, '\x970093000100d3c4314e4ad8da0788cea73104df9196a177cf0988400b3e42369d2727ce004674ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, 6567122340454002929, 6603, 1772, 1798847644081, '\x970093000100d3a5d09f1ba041a68acea73104df9196a177cf0988400b3e42369d2828ce004674c3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 8999746177163048528, 6661, 1795, 1798847644104, '\x970093000100cf5b231af97b4af0f1cea73104df9196a177cf0988400b3e42369d2929ce004674e6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -3731392130452433269, 6719, 1818, 1798847644127, '\x970093000100cf7ce58577267bb650cea73104df9196a177cf0988400b3e42369d2a2ace00467500919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, -8128526484347537050, 6777, 1853, 1798847644162, '\x970093000100d3cc376ea08ab1d68bcea73104df9196a177cf0988400b3e42369d2b2bce00467520919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -3463719865625846560, 6835, 1880, 1798847644189, '\x970093000100d38f31ac3ab11c3966cea73104df9196a177cf0988400b3e42369d2c2cce0046753d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, 4056576259111803030, 6893, 1904, 1798847644213, '\x970093000100d3cfee65223fe85ce0cea73104df9196a177cf0988400b3e42369d2d2dce00467556919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 8691039870832805811, 6951, 1929, 1798847644238, '\x970093000100cf384bda9d70a45896cea73104df9196a177cf0988400b3e42369d2e2ece00467570919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -921417024019474425, 7009, 1966, 1798847644275, '\x970093000100cf789cc6b725bf07b3cea73104df9196a177cf0988400b3e42369d2f2fce00467594919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 2800437052966645209, 7067, 1985, 1798847644294, '\x970093000100d3f336781939525807cea73104df9196a177cf0988400b3e42369d3030ce004675a5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, -8710535146144967345, 7125, 2019, 1798847644328, '\x970093000100cf26dd26a98deb2dd9cea73104df9196a177cf0988400b3e42369d3131ce004675c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -7402625596350050528, 7183, 2034, 1798847644343, '\x970093000100d3871df66f5a79554fcea73104df9196a177cf0988400b3e42369d3232ce004675d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -6545004412554541278, 7241, 2057, 1798847644366, '\x970093000100d39944973dac574f20cea73104df9196a177cf0988400b3e42369d3333ce004675f1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 3955230697164557990, 7299, 2087, 1798847644396, '\x970093000100d3a52b7929e8528722cea73104df9196a177cf0988400b3e42369d3434ce00467602919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 2672496914156090624, 7357, 2116, 1798847644425, '\x970093000100cf36e3cd5d0536cea6cea73104df9196a177cf0988400b3e42369d3535ce00467620919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 4435262890055598988, 7415, 2157, 1798847644466, '\x970093000100cf25169dc8af99f500cea73104df9196a177cf0988400b3e42369d3636ce0046764d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -4065691551075213228, 7473, 2199, 1798847644508, '\x970093000100cf3d8d3819773c838ccea73104df9196a177cf0988400b3e42369d3737ce0046766a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -8772587483965014889, 7531, 2242, 1798847644551, '\x970093000100d3c793c31343dae054cea73104df9196a177cf0988400b3e42369d3838ce00467690919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 3772943248598385877, 7589, 2265, 1798847644574, '\x970093000100d386418229993a3c97cea73104df9196a177cf0988400b3e42369d3939ce004676be919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 1704890151160747094, 7647, 2271, 1798847644580, '\x970093000100cf345c2fe50a6a44d5cea73104df9196a177cf0988400b3e42369d3a3ace004676c4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 1661410297448254174, 7705, 2278, 1798847644587, '\x970093000100cf17a8fc8f40ff9456cea73104df9196a177cf0988400b3e42369d3b3bce004676cc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -4227976764386410910, 7763, 2289, 1798847644598, '\x970093000100cf170e83dced944adecea73104df9196a177cf0988400b3e42369d3c3cce004676d8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, -3149013299946357350, 7821, 2300, 1798847644609, '\x970093000100d3c553358898247e62cea73104df9196a177cf0988400b3e42369d3d3dce004676e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -6858676401846446867, 7879, 2308, 1798847644617, '\x970093000100d3d44c75167fb77d9acea73104df9196a177cf0988400b3e42369d3e3ece004676ea919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, -7135182072495898245, 7937, 2318, 1798847644627, '\x970093000100d3a0d11626be9694edcea73104df9196a177cf0988400b3e42369d3f3fce004676f5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, -2666047040356966215, 7995, 2326, 1798847644635, '\x970093000100d39cfabdb57925817bcea73104df9196a177cf0988400b3e42369d4040ce004676fd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -5515219597242063864, 8053, 2338, 1798847644647, '\x970093000100d3db004c57950aa0b9cea73104df9196a177cf0988400b3e42369d4141ce0046770a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -6643332630172635551, 8111, 2345, 1798847644654, '\x970093000100d3b37600ff481d2408cea73104df9196a177cf0988400b3e42369d4242ce00467710919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 7205455773861863311, 8185, 3378, 1798847645687, '\x970093000100d3a3ce242bb5cc6e61cea73104df9196a177cf0988400b3e42369d4343ce00467b0f919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 4914159489570057896, 8261, 3407, 1798847645716, '\x970093000100cf63feebd9a5d2df8fcec08816369196a177cf0988400b3e42369d4444ce00467b2c919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 4318599750944494639, 8334, 3433, 1798847645742, '\x970093000100cf44329a04f9702ea8cebeb21e1b9196a177cf0988400b3e42369d4545ce00467b4d919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, 7267085972200281531, 8396, 3446, 1798847645755, '\x970093000100cf3beebf97b223142fceb89c77039196a177cf0988400b3e42369d4646ce00467b5c919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, -6796273776503749825, 8527, 3467, 1798847645776, '\x970093000100cf64d9e0306538d5bbcedbc893f79196a177cf0988400b3e42369d4747ce00467b6b91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 4181506382039973400, 8609, 3484, 1798847645793, '\x970093000100d3a1aec9022b31033fce11dc5d1e9196a177cf0988400b3e42369d4848ce00467b83919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, -4537965789929191917, 8659, 3506, 1798847645815, '\x970093000100cf3a07b1e65f857e18cee8fac9fa9196a177cf0988400b3e42369d4949ce00467b9691940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 5672564137534023537, 14294, 4766, 1798847647075, '\x970093000100cf2b7b57d686a3c4ddce6a1fef279196a177cf0988400b3e42369d6161ce00468085919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, -4383608353147246592, 8817, 3523, 1798847645832, '\x970093000100d3c105e82840654613cee8fac9fa9196a177cf0988400b3e42369d4a4ace00467ba9919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634352e383239353237392c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 2730605327844902536, 9095, 3544, 1798847645853, '\x970093000100d3c32a4b6d9c392800ce9d0b7df79196a177cf0988400b3e42369d4b4bce00467bbc91950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdd5174aedfb359c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4677b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634352e383239353237392c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdd5174aedfb35900c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 6507387055173734038, 9258, 3566, 1798847645875, '\x970093000100cf25e50f140bfc0688ce954059ad9196a177cf0988400b3e42369d4c4cce00467bd1919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634352e383730353230382c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 5300332272394872805, 9448, 3580, 1798847645889, '\x970093000100cf5a4ee20c8f9b0e96ce646ce5199196a177cf0988400b3e42369d4d4dce00467bdf91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 5881339995972505586, 9633, 3612, 1798847645921, '\x970093000100cf498e901e8fa2a7e5ce6ab393cd9196a177cf0988400b3e42369d4e4ece00467bf891950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -514574337698053303, 9831, 3628, 1798847645937, '\x970093000100cf519eb790cf3d0ff2ceea33cdfa9196a177cf0988400b3e42369d4f4fce00467c0f91950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -3301775593420906130, 9975, 3707, 1798847646016, '\x970093000100d3f8dbdd5dbef9c349ce7f5e6ee39196a177cf062d60e05df36ff80101ce00467c609291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f336164383265316337333461393064312fc40e22636c69656e743a32363431382200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, -7947744011934852714, 10704, 3754, 1798847646063, '\x970093000100d3d22dbc976217a16ece7c8f84089196a177cf062d60e05df36ff80303ce00467c9291950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634362e303632323236382c2273747265616b5f7374617274223a313739383834373634362e303632323236387d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 3402248925361125532, 11157, 4003, 1798847646312, '\x970093000100d391b3f0ee1ae29996ce7db238619196a177cf0988400b3e42369d5050ce00467d7391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634362e303632323236382c2273747265616b5f7374617274223a313739383834373634362e303632323236382c2272756e73223a5b7b227363686564756c6564223a313739383834373634362e302c2274726967676572223a226d616e75616c2d3931646263363637227d5d2c226c6173745f74726967676572223a226d616e75616c2d3931646263363637227d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -3146443947974862035, 11312, 4044, 1798847646353, '\x970093000100cf2f37375f299ab89ccebae2d2c09196a177cf062d60e05df36ff80404ce00467dab919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634362e333434303634352c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -1090317005013630805, 11938, 4071, 1798847646380, '\x970093000100d3d45595e65f47db2dce94326bb89196a177cf062d60e05df36ff80505ce00467dcd91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634362e303632323236382c2273747265616b5f7374617274223a313739383834373634362e303632323236382c2272756e73223a5b7b227363686564756c6564223a313739383834373634362e302c2274726967676572223a226d616e75616c2d3931646263363637222c2273746172746564223a313739383834373634362e333737383438362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353236303431303035363734312c22776f726b6572223a22636c69656e743a3236343138222c2273746172746564223a313739383834373634362e333737383438367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3931646263363637222c226f776e6572223a2233616438326531633733346139306431222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -5875433359008015756, 12709, 4128, 1798847646437, '\x970093000100d3f0de6a75ef9840abced8130b939196a177cf062d60e05df36ff80606ce00467dfc91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30315432333a35343a30365a2f6d616e75616c2d3931646263363637222c227363686564756c6564223a22323032372d30312d30315432333a35343a30365a222c2273746172746564223a22323032372d30312d30315432333a35343a30362e3337373834395a222c22656e646564223a22323032372d30312d30315432333a35343a30362e3430333330335a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3236343138222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634362e303632323236382c2273747265616b5f7374617274223a313739383834373634362e303632323236382c226c6173745f74726967676572223a226d616e75616c2d3931646263363637222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834373634362e302c226f776e6572223a2233616438326531633733346139306431222c226c6173745f656e646564223a313739383834373634362e343033333033317d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -7710289625806902399, 12764, 4159, 1798847646468, '\x970093000100d3ae76447d46d8da74ced618dbe19196a177cf062d60e05df36ff80707ce00467e1c919327cf0cdd5174aedfb35dc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, -6678818183395438615, 12819, 4236, 1798847646545, '\x970093000100d394ff8c6faa666b81cea7f3f1f09196a177cf062d60e05df36ff80808ce00467e6e919327cf0cdd5174aedfb35cc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 8303819299639373443, 12860, 4268, 1798847646577, '\x970093000100d3a350123f834b8fe9ce68f892229196a177cf062d60e05df36ff80909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, -1718451006025125531, 13366, 4335, 1798847646644, '\x970093000100cf733d17a85209ae83ce68f892229196a177cf0988400b3e42369d5151ce00467ecd91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634362e303632323236382c2273747265616b5f7374617274223a313739383834373634362e303632323236382c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3931646263363637222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834373634362e302c226f776e6572223a2233616438326531633733346139306431222c226c6173745f656e646564223a313739383834373634362e343033333033317d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 2792280993929403956, 13424, 4356, 1798847646665, '\x970093000100d3e826d5ea2df5b165ce6a1fef279196a177cf0988400b3e42369d5252ce00467eeb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, -2017137945258809772, 13482, 4387, 1798847646696, '\x970093000100cf26c02cc5143c9e34ce6a1fef279196a177cf0988400b3e42369d5353ce00467efe919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 8838211757840323885, 13540, 4420, 1798847646729, '\x970093000100d3e401afb9dde32654ce6a1fef279196a177cf0988400b3e42369d5454ce00467f2b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -8009123215596670958, 13598, 4451, 1798847646760, '\x970093000100cf7aa7a2c453c0d52dce6a1fef279196a177cf0988400b3e42369d5555ce00467f44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 5748377275745492980, 13656, 4462, 1798847646771, '\x970093000100d390d9e0de9c06b012ce6a1fef279196a177cf0988400b3e42369d5656ce00467f53919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 291607985817969445, 13714, 4497, 1798847646806, '\x970093000100cf4fc656ad13bcdff4ce6a1fef279196a177cf0988400b3e42369d5757ce00467f6c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, -7533862690820459721, 13772, 4507, 1798847646816, '\x970093000100cf040bffeb0858e325ce6a1fef279196a177cf0988400b3e42369d5858ce00467f80919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 142456724123043186, 13830, 4522, 1798847646831, '\x970093000100d3977257cc7f13f337ce6a1fef279196a177cf0988400b3e42369d5959ce00467f8f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, -5536155127806710124, 13888, 4543, 1798847646852, '\x970093000100cf01fa1ba2c5384572ce6a1fef279196a177cf0988400b3e42369d5a5ace00467fa4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -5893750274208210325, 13946, 4591, 1798847646900, '\x970093000100d3b32ba03e399fae94ce6a1fef279196a177cf0988400b3e42369d5b5bce00467fc7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -3312542786143757599, 14004, 4615, 1798847646924, '\x970093000100d3ae35315a1ef5626bce6a1fef279196a177cf0988400b3e42369d5c5cce00467fe7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -3652166294910158880, 14062, 4651, 1798847646960, '\x970093000100d3d2077be2f89e5ae1ce6a1fef279196a177cf0988400b3e42369d5d5dce00467ffd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -5084456414398388861, 14120, 4669, 1798847646978, '\x970093000100d3cd50e61ad339b7e0ce6a1fef279196a177cf0988400b3e42369d5e5ece00468025919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -7390349953755490741, 14178, 4694, 1798847647003, '\x970093000100d3b97061d467d3e583ce6a1fef279196a177cf0988400b3e42369d5f5fce00468030919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, 3133194544659809501, 14236, 4735, 1798847647044, '\x970093000100d3997033df7094564bce6a1fef279196a177cf0988400b3e42369d6060ce0046805c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, -224510388089775587, 14352, 4818, 1798847647127, '\x970093000100cf4eb8ff074f55e771ce6a1fef279196a177cf0988400b3e42369d6262ce004680ae919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -8647727795652423737, 14410, 4841, 1798847647150, '\x970093000100d3fce260fdd5861a1dce6a1fef279196a177cf0988400b3e42369d6363ce004680cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, -981162272987368021, 14468, 4862, 1798847647171, '\x970093000100d387fd196331dd8fc7ce6a1fef279196a177cf0988400b3e42369d6464ce004680e5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -6335833746764877152, 14526, 4902, 1798847647211, '\x970093000100d3f262361c7392b5abce6a1fef279196a177cf0988400b3e42369d6565ce00468108919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -6301170608630243777, 14584, 4931, 1798847647240, '\x970093000100d3a81298c6a825b2a0ce6a1fef279196a177cf0988400b3e42369d6666ce0046811d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, 1447491759765818929, 14642, 4963, 1798847647272, '\x970093000100d3a88dbeb76b765e3fce6a1fef279196a177cf0988400b3e42369d6767ce0046813d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, -5596040642870574141, 14700, 4989, 1798847647298, '\x970093000100cf141686161c258e31ce6a1fef279196a177cf0988400b3e42369d6868ce00468164919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, -3860528982435692234, 14758, 5024, 1798847647333, '\x970093000100d3b256deaf350d03c3ce6a1fef279196a177cf0988400b3e42369d6969ce00468181919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, -1858038978634414466, 14816, 5055, 1798847647364, '\x970093000100d3ca6ca5582cd20136ce6a1fef279196a177cf0988400b3e42369d6a6ace0046819d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -3164317761708030783, 14874, 5087, 1798847647396, '\x970093000100d3e636eb64abaa867ece6a1fef279196a177cf0988400b3e42369d6b6bce004681c1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 8693855370384297946, 14932, 5115, 1798847647424, '\x970093000100d3d41615c2d0ef04c1ce6a1fef279196a177cf0988400b3e42369d6c6cce004681dd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 206943766987911495, 14990, 5154, 1798847647463, '\x970093000100cf78a6c765b860cfdace6a1fef279196a177cf0988400b3e42369d6d6dce00468205919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 8826514994549003793, 15048, 5194, 1798847647503, '\x970093000100cf02df364277cbb147ce6a1fef279196a177cf0988400b3e42369d6e6ece0046822c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -473768335069617835, 15106, 5247, 1798847647556, '\x970093000100cf7a7e149f66c09611ce6a1fef279196a177cf0988400b3e42369d6f6fce00468251919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -7633963713147880345, 15164, 5264, 1798847647573, '\x970093000100d3f96cd6359a58e155ce6a1fef279196a177cf0988400b3e42369d7070ce00468277919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, -7877610005515781483, 15222, 5323, 1798847647632, '\x970093000100d3960eb67309993c67ce6a1fef279196a177cf0988400b3e42369d7171ce0046829d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 656258180489838844, 15280, 5345, 1798847647654, '\x970093000100d392ad1b6ff62b3a95ce6a1fef279196a177cf0988400b3e42369d7272ce004682bf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -8085942082073885646, 15338, 5363, 1798847647672, '\x970093000100cf091b7f56910a80fcce6a1fef279196a177cf0988400b3e42369d7373ce004682d6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -4792471845527105077, 15396, 5396, 1798847647705, '\x970093000100d38fc8f6847b9a8432ce6a1fef279196a177cf0988400b3e42369d7474ce004682fc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -5767267123125041543, 15454, 5427, 1798847647736, '\x970093000100d3bd7db83f834bd1cbce6a1fef279196a177cf0988400b3e42369d7575ce00468314919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, -5265882317324199367, 15512, 5447, 1798847647756, '\x970093000100d3aff68d1b9957c679ce6a1fef279196a177cf0988400b3e42369d7676ce0046832c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 5132063476490683323, 15570, 5465, 1798847647774, '\x970093000100d3b6ebd3eea6e15a39ce6a1fef279196a177cf0988400b3e42369d7777ce00468341919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, -5844909465412985363, 15628, 5495, 1798847647804, '\x970093000100cf4738c08a80fbc3bbce6a1fef279196a177cf0988400b3e42369d7878ce00468359919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 6521956983205000838, 15686, 5521, 1798847647830, '\x970093000100d3aee2b5cf11bd9dedce6a1fef279196a177cf0988400b3e42369d7979ce00468370919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 3060983357983882542, 15744, 5539, 1798847647848, '\x970093000100cf5a82a552484ff686ce6a1fef279196a177cf0988400b3e42369d7a7ace0046838b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 3114183928372695887, 15802, 5563, 1798847647872, '\x970093000100cf2a7acc257402fd2ece6a1fef279196a177cf0988400b3e42369d7b7bce0046839b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 1428538725827459308, 15860, 5598, 1798847647907, '\x970093000100cf2b37cdc87fe2934fce6a1fef279196a177cf0988400b3e42369d7c7cce004683c5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, -8111996321912457514, 15918, 5628, 1798847647937, '\x970093000100cf13d3306704d5b8ecce6a1fef279196a177cf0988400b3e42369d7d7dce004683e0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -3694220246883116378, 15976, 5654, 1798847647963, '\x970093000100d38f6c66530d21f6d6ce6a1fef279196a177cf0988400b3e42369d7e7ece004683f7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 3904850774382101464, 16034, 5698, 1798847648007, '\x970093000100d3ccbb7e421e79daa6ce6a1fef279196a177cf0988400b3e42369d7f7fce00468422919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, 4483440566391526533, 16094, 5734, 1798847648043, '\x970093000100cf3630d1172bf443d8ce6a1fef279196a177cf0988400b3e42369dcc80cc80ce00468441919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, -3464262980867456607, 16154, 5808, 1798847648117, '\x970093000100cf3e386170db57d485ce6a1fef279196a177cf0988400b3e42369dcc81cc81ce00468495919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -345885199936237956, 16214, 5836, 1798847648145, '\x970093000100d3cfec772c60dc01a1ce6a1fef279196a177cf0988400b3e42369dcc82cc82ce004684ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 2867972363067924576, 16274, 5874, 1798847648183, '\x970093000100d3fb332b3e44bc4e7cce6a1fef279196a177cf0988400b3e42369dcc83cc83ce004684d5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, 1228402368707197087, 16391, 6883, 1798847649192, '\x970093000100cf27cd15ab464d2060ce6a1fef279196a177cf0988400b3e42369dcc84cc84ce004688c7969308cf0cdd5174aedfb35bc29308cf0cdd5174aedfb35ac29308cf0cdd5174aedfb359c29308cf0cdd5174aedfb355c29308cf0cdd5174aedfb354c29308cf0cdd5174aedfb353c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -6969087876596896670, 16466, 6910, 1798847649219, '\x970093000100cf110c29722c0a789fce6a1fef279196a177cf0988400b3e42369dcc8acc8ace004688e4919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -6665691294174366901, 16543, 6947, 1798847649256, '\x970093000100d39f48d38002f5ec62cec4bacb3c9196a177cf0988400b3e42369dcc8bcc8bce00468902919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, -2752362196850489446, 16617, 6970, 1798847649279, '\x970093000100d3a37eb5159452b34bcef98c72559196a177cf0988400b3e42369dcc8ccc8cce00468920919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -8882035074605936034, 16680, 7006, 1798847649315, '\x970093000100d3d9cda52a2383479ace6fa9332e9196a177cf0988400b3e42369dcc8dcc8dce0046893f919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 7458704537179124029, 16810, 7023, 1798847649332, '\x970093000100d384bcac289f8d925ece323c7eaf9196a177cf0988400b3e42369dcc8ecc8ece0046895091950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 1094034957388324527, 16893, 7055, 1798847649364, '\x970093000100cf6782a4423727f13dce27c180a69196a177cf0988400b3e42369dcc8fcc8fce00468961919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -6389079119078404934, 16945, 7093, 1798847649402, '\x970093000100cf0f2ecaff4efd9eafce13b6208d9196a177cf0988400b3e42369dcc90cc90ce0046899391940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -4694240950987472265, 17104, 7109, 1798847649418, '\x970093000100d3a7556e6459774cbace13b6208d9196a177cf0988400b3e42369dcc91cc91ce004689a8919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634392e343132313034312c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 1557348529011827909, 17382, 7130, 1798847649439, '\x970093000100d3bedab4b9ea4cc277ce19a265059196a177cf0988400b3e42369dcc92cc92ce004689bd91950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdd5174aedfb35fc0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4677b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634392e343132313034312c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdd5174aedfb35f00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 5417737420530878152, 17546, 7163, 1798847649472, '\x970093000100cf159cd03c673a24c5ceb5af136e9196a177cf0988400b3e42369dcc93cc93ce004689de919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373634392e343636353636332c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 3439552678859309525, 17737, 7215, 1798847649524, '\x970093000100cf4b2fab7ac51586c8ced548ad199196a177cf0988400b3e42369dcc94cc94ce00468a1191950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -6702498759654887895, 17922, 7244, 1798847649553, '\x970093000100cf2fbbbef019a701d5cef6e5ccca9196a177cf0988400b3e42369dcc95cc95ce00468a2f91950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 4398700206118087089, 18120, 7297, 1798847649606, '\x970093000100d3a2fbf0e3b3462e29ceb98e558e9196a177cf0988400b3e42369dcc96cc96ce00468a5e91950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, -3510608068190086617, 18263, 7373, 1798847649682, '\x970093000100cf3d0b52883b1b29b1ce45c10f089196a177cf374c7e98a7b2185a0101ce00468ab29291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f356261623830303231323765313930322fc40e22636c69656e743a32363431382200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -5280234027533424895, 18984, 7426, 1798847649735, '\x970093000100d3cf47d08fdde8da27ce94f5305f9196a177cf374c7e98a7b2185a0303ce00468ae991950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634392e3733323435322c2273747265616b5f7374617274223a313739383834373634392e3733323435327d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 1862255152796331331, 19434, 7702, 1798847650011, '\x970093000100d3b6b8d720b9f0a701ce5d9ee77a9196a177cf0988400b3e42369dcc97cc97ce00468bf791950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501347b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634392e3733323435322c2273747265616b5f7374617274223a313739383834373634392e3733323435322c2272756e73223a5b7b227363686564756c6564223a313739383834373635302e302c2274726967676572223a226d616e75616c2d3963356131376366227d5d2c226c6173745f74726967676572223a226d616e75616c2d3963356131376366227d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 7348220787508528142, 19588, 7794, 1798847650103, '\x970093000100cf19d80f31df90ed43ceb4028f2c9196a177cf374c7e98a7b2185a0404ce00468c27919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32363431382c2273696e6365223a313739383834373635302e303531323135322c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, -7283741968796091151, 20209, 7849, 1798847650158, '\x970093000100cf65fa1fdfaa96440ece85d13aa59196a177cf374c7e98a7b2185a0505ce00468c8d91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e17b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634392e3733323435322c2273747265616b5f7374617274223a313739383834373634392e3733323435322c2272756e73223a5b7b227363686564756c6564223a313739383834373635302e302c2274726967676572223a226d616e75616c2d3963356131376366222c2273746172746564223a313739383834373635302e313532393135352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353236303431303035363736322c22776f726b6572223a22636c69656e743a3236343138222c2273746172746564223a313739383834373635302e313532393135357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3963356131376366222c226f776e6572223a2235626162383030323132376531393032222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -7269943802825730517, 20973, 7939, 1798847650248, '\x970093000100d39aeaf345324dfcf1ce306f3eb99196a177cf374c7e98a7b2185a0606ce00468ce391950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30315432333a35343a31305a2f6d616e75616c2d3963356131376366222c227363686564756c6564223a22323032372d30312d30315432333a35343a31305a222c2273746172746564223a22323032372d30312d30315432333a35343a31302e3135323931355a222c22656e646564223a22323032372d30312d30315432333a35343a31302e3231363239345a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3236343138222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501587b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634392e3733323435322c2273747265616b5f7374617274223a313739383834373634392e3733323435322c226c6173745f74726967676572223a226d616e75616c2d3963356131376366222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834373635302e302c226f776e6572223a2235626162383030323132376531393032222c226c6173745f656e646564223a313739383834373635302e323136323934337d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, 2211079509315041541, 21028, 7968, 1798847650277, '\x970093000100d39b1bf8a10f85162bce4655a2499196a177cf374c7e98a7b2185a0707ce00468cfc919327cf0cdd5174aedfb363c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 7085498392902115844, 21083, 8049, 1798847650358, '\x970093000100cf1eaf551952de3905ce0d9049009196a177cf374c7e98a7b2185a0808ce00468d56919327cf0cdd5174aedfb362c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 1871402699250403254, 21124, 8100, 1798847650409, '\x970093000100cf6254bf3f6d882204ce960d3c689196a177cf374c7e98a7b2185a0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 170, 4703503465806449624, 21627, 8195, 1798847650504, '\x970093000100cf19f88ed7008707b6ce960d3c689196a177cf0988400b3e42369dcc98cc98ce00468dd491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501697b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383834373634392e3733323435322c2273747265616b5f7374617274223a313739383834373634392e3733323435322c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3963356131376366222c227265636f72646564223a312c226c6173745f73756363657373223a313739383834373635302e302c226f776e6572223a2235626162383030323132376531393032222c226c6173745f656e646564223a313739383834373635302e323136323934337d0000c2c200c2c2c20090cf0cdd5174aedfb3510001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3989253871871507045, 0, '\x78019b7c9ee76e6009f3ae3553e08c3b0cc20c407084012e02674c06499c63021267853bce313830301c629cd0805038010008ef1ee5');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3989253871871507045, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2653276383575916324, 0, '\x78019b7c5e556cee89f533bf329ce7b91b58b2eefee6c03b0cc236a267395cce2d3764b97f042e1e0e5730d9868181e11c1390382bdc7b8ec18181e110e38406b8c2c00900a2cf25a1');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2653276383575916324, 1, '\x7801014100beff97909090909292cf0e22d1e224464cb194cd048f0a80a092cf0988400b3e42369d94cd08443581359d02c215cf0cdd5174aedfb35100009090c2000000c2a09090c8621c43');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2653276383575916324, 2, '\x7801cd544d6fe344186e2a7561b7558556e2b207148d1681208dc776ecd891f680542424be97722942d1d81ebbd3381e331fed96c8ff0145b2b8f01bb8f017cc995f80f8099c39c13b769d744bf6c08d245234efe733effb3cf3e34febe63065422a2bba5154d6cdfededf070783bd7573d499639e732deae62013941683fd7d70dd66d065a96eea66af8b3feee2e98b9209566490911345c5830783df8e7eff52fdfcc72fcfd7cd3bdf692ec06c6582eb525ad75c2ca890167ef943eae68d152ac892a2196aeba2ead1a34da1afd7cd5b7da14b1e49ab0d79dbc170b0a482faf5af83c5cb0586e0432394d094154c315ea0d90a2d58914007195fd044e714fcb1301e8487eed086ef7b6052df83e1432d7849ad2f8860126c4429737b8966c10845245ef0349dc3c91ee311ba64e015e688c7b81aa18c16142eddf6b4a18516920b889d86413099fa13778cedd0f342f049252859cce10e42ed8e60725e122d29e05642d311ca89547325589651288a96a4d0243f0971e04529258055d0988bc4244083365aea38a6d2c0bd036184f835e0841253e2f93822014e0337753d3396368d165d956d92ebf88eeff9d5f19b07400be7953bb9821dc3f5a5e54e31f603074fd2d4b6232fae9bbf56a8143c1364099defbba1f305df92e0ffb3c3256ff902d4d165c9851ac77c59c28a2396337533ee460ee8256827a673e057bc901aaee8baa11b06b66de3eaf8d8c8ecfd7e683987900d93cde9be2aa67593ae602012a881e29cd142418b92c1661d7f620313252b6290cc66adced8b343dbf3218a8a25337c050e5c915c1b61918f9ee3f8945f7de29c9771f119fefc32bbfef4f48367a87aedf5fd5eb45fad1bbc1ba2a44b525e7041efe30cebe6f43fe3f4eda055c006a8533d7cb851fcd9ba79d2a3101a887457f1b86efe5c213386eead3034b11cec4c4fb00dbf33c79d79931976cfad7f8ba397be49de95627668c468e4b32b60ecf8d3d075ce21ee561e3ba35aa1f8266afb72c026bae70f2a77dbecd608415c2b2094d951c20ba3bf5b7df7aaaf1e3f36dc79b71f8979f3f4762809512422925aac3849b88e54dd9cad90ba294dc5de0655ef3eb0c33e09ec31d7402d43159e27d4d0cdc178ec8d60c6c0a06f10298630ed6faba32383e2e92b50c02522fec2eafeeae6e30d82ce72bfffc66a9ed39c67d074dbdfeefa2794c01eeceaf070b0f743fbf90722552b82');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2653276383575916324, 3, '\x78019b3e61cab4f33c77034bd6dddf1c748e552d8601441c38bce0105c38182e7c175938042efc1f593814261c2b02149e000200ca2e3113');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2653276383575916324, 4, '\x7801ed56cd6ed340106e9a42a13fee0f20210ea85a81406d1aafedd8897345dc41954002a1686daf936d126fd85dd39628ef50a98a780b2ebc000773e6c40dc48117619cbf268136ed814b45728866f7db999df9e69bcd87e3e3ef73774f92959009a9749f37782c329fa716e6bb4956d02093c9cc9d244b7d689547340bc03173a19b2c48cea36c36c52df771b4d95247d70038b0bd2345656a6b83fdc316132caa5e87a59db731174451bdc1fdbad47b8087264e2d1d4f7e8a8b97c4dfe8264fdaa8c6a54265e437188d14caa1160b50d9740a462987248b7c8aca46d12d950a45a760e66dc3356c075054349992b0d7595ccc7c5df9f15c7dfcf969ef24c17fbfb0a44dd2aa7141a76fedde845b3f1a1eaa0a1eb7a47ec0459d0a398d254b807d30c44a45547c5a121e2b8f1feafd9f65003e3e031810453c22a9cea2dd80c79e5a01f0de10bccfbd539f608cee621531764a262e84a16178b6af1789ed608f947058b242cbfe23b36015fc9a67fa7d0709321e497ddab106c7ee9f792ccd9a5e00b2d64dbeb551449ac01feab5cd166403fc0634641153101a95dba8ce22a01b49bf4683b84161df17e90ec25bd69601df6d5852ef61e1692c788beacf886012d68852691f4307409f78c4aff330aca4fd90c739b4cf6057a426cee34e0e556944a18b7b310d08110bc9c5585f59796cb8b6edc29e5482927a05d214d096a3ce1b213a9a964a697b58a0495da4844daac2c0ebb3ebb9d1fd9271ae62b57248c411d0f0ba3da218e81eaf2ab02b58b54a810ed424514c1abb2e2ed95e4809eabcc9a10691aa720e445b9b073aee0de948c38da6548f8dcdd9e5df84f2fffa5ffee9f2a7620015d049c64ca7e85aa639ae4090cd408ea9a415af5350b08b6dd3c1050363db299a20cafe50059afba3be3fe341c9e704e95ca00372881f80bac1eff44004df4c566ab401092811d38eb691bd9c746f5dfa85b2f2a6855d1b66d2d80bb5be3e7aa15efe9b517fbb9b6893755d5d1dc57c31739edf0101bcba9a0298313f6040519f8ba0d7e483692363dfa7327d4b86ff3b60fa9fdb66bd2034ea7b393d64998ee9d84e47db5c983b86cf6f8e02274c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2691475447112476156, 0, '\x78019b7cf954ced2089d4b8c66e779ee0696acbbbf39f00e837085d659e105e7b2e4dfab1f618089c7c21881932b181818ce310189b3c27de7181c18180e314e68802b0c9c0000b2a8260f');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2691475447112476156, 1, '\x78019b3e0108264f3acfa774f1918a9bcfc6296759fab91a164c3acfa69bf020f673fe8f296705d68005383b1cb8ed9ccce64e392bbc20b331732ed321adf33c77034bd6dddf1cc8c03061c221060686430b264c000061bd25fa');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2691475447112476156, 2, '\x7801cd57dd6ee344146e2b7561b7a5c04afca885363b655558d264c68eed381217484542625960e94a6c57a89ad8e3d48de33163bbdd12f91d50248bb7e0865730d7bc008847805bb8813371eca469525a692f9a448a7ce69c39df7cf3cd39e31f7f5b787b90ad38ae08a37afb2c62619a2d2dfcbbbcbcb830c85673b3c53d1e8b345bee08c6fcc5a525181a45b05e109da5d942eebf96fbb3e7812b5cbf03111e8d98b8756bf1d7d5dfbf8a7efae3e7c7836ce7bb980b30d73b82c741583fe5a2cb4458c7e73f34cd5eeb239ff6186aa1e1bc28b973a79ce8c95527224e9abd5e4e14328bfb364ab6b6ca999e0db2cd02d2316f87f561b2fb0a86877a1801d2f497c56e39c370b40263a88a6ce6b8be1bb9dc47ad3eeaba30730b85d611b3638fc1b825e408c215b542e0fb004cd1f760f824163c60f52fa97043b0d128923c86a8d5aca236b5badc710ee189d470151dbb302ae423aee1a48a3acc6740df30278114b108b9005fc36c361b86de506b98989a66c258180946bb87b00611cdf670c3c380c62103dc9188591579348c0e23e1763a0c26453deac7d4db3571536b3b8c025601040a5b064082a177185b160b25dc090855c44f01274c61504dc76ddac44e5375544dd2320c637e3ecb3848557445d7f464ed8d65109832774f4e402db0fcb0ae1a18eb4d05371c8790b666a5d9df7d1408de11b40799a78721f3111fcbe9e6ec618f0ff502d28983808ba866f15e005bdc763d373aabe59403fa104ea1c50e415f56378c6189aa6aaa6693108293b5357960b7ce91968b7d4ac95ea9e47cf8e6d07041ca7a0deb8aa2e8702ae64879c2e3aa522676dbd275e38a5286046329abd46e2a8c5886daa026b6c93c29ebb5065655ac9264fb8194b23a7f574a2d6b8c36544c1c8541a066eb69f6cfa496a787c75abe69bbf822c4bcbd2dc5fc61419bc741ef6559964fd3cdc24833a70fa73b843a872ccf657e040c052e9429456f102920d7b7a09394354aa969c4249a0e5e4cf45c597ca1a09d502f96fd867efa185b7bfce4a1721058fe23fcc571e7f4f3bd8f3f42c94b2f2f15bdeceb418667430c598f06475cb0699c669aed5d1ba74e9ac3725e025592dbb7cbf6b53fc8aae75194c77e0653048a64e77a08b45a533135c530ff872af591f75431e3833dde00aa4e51f2cebb25554f07199903721e57845d9b2b406a604dc1b0dd135c6d6e965c1d0cb2f5028688a1834cb67a9c667ff691944c7edd9085b1ae60c5d8c5047efb8adad21a2dac1ed42f76c5a2e7cbe0592120c66117967d7396434dd10d53550ec06fd417677a0d3ba42ebdc65706506d7e83829973e5e79207271e47d049a49e6deecbc63b6aec45bb4feede95e76ce31c25a57ae4f28193bf469c8cebcc0c52f43129e3fa7a3929c3655c468a5e530da3d9302f27a5a8b52f8e949d1d49cafb0529f206188f9562d388b669c8eaaebf6bf3b81da5d97e1f456781a4b9b001d59317d74a1104768bc7509b64ade19ecd64bd5230ae6955101e94a06788fa1590e0b7c9eaaa44f1de1c14b0b36dfebc9effa5d9672582dc329dbfb4cacba5c73b90749c9fe4f96d46419c24595991893f984a5caaa258cac4fa9f94d92fae7fa49a22ea1a04dcbb2771dc9f87638a8187258672ada31d182128cd57a0a05291a957f3c88997a2f575697f65643fff56f4e65bf2ada888295e8bf288574711d3ef451b1b6565fae687e1e73f38ea5ad2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2691475447112476156, 3, '\x78019b3e61c6b4f33c77034bd6dddf1c748e552d8601441c38bce0105c38182e7c175938042efc1f593814261c2b822c1c0113ce9c832c1c09173e8c2c1c05177e872c1c0d17fe03149e00020087bd5e82');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 2691475447112476156, 4, '\x7801ed574d73db44188eeb40a0499c3440086d68c33a69dae05aabd577aec01da60c0c1f9d8c2cad1cd58e647625da92f17fc84cc6c3bfe0c21fe060ce9ce004c3017e08ef4a96fc117f1e3ac3642a1f3cbbfbecfbeebe9fcffe7871f1e712beecae793ee391e484cd3066855f46266e74ba4546dd42a1b074d9bd9942eb61408b001c182e77bacb3c0c836251e056531c3d6b452f5e03606f5c7b11512ec6a5defaf396cffca0fe3a4c7df85d1c323ba25233741a5c4a0007048b9184873f636541fc1b9dee47e7e834e4113a464ed3a741842aa8e5bbe898e8aa6c5610f70387a263d9b04c533574955435d992351d50949df91187b5f6ca4ae1b7b5bf3e8b7efafbe7c7975d3cfec09c9ed9add390d1d1535b6fc2a90fb34d7516c62d2e3d0b5983323e8ab56f02763fc3f2c88ee2be49c238aa85cfa5f46f15800f26005d3bb26b36a7921f3c72c3b816ad01f871067e1ad6fa3261909f453130d64d8255cf93e59ae64886ade9b8669bd833154fd1aedccc5d07b964a2dcefe1827e187069547009b6dd9db84ddc9ace01d9e8747f3f47817d06fe4349d8ecc16dc0bf2ef5fcc08f40353a3e470d3f007723ee9c52376e525877985841784fd993e1770453d10f30f149ccc216953eb599cf61ce8e2211c71001102735db69849e7722e2a18a2be8a90fab4c0c7115b72ba84e030a519ce8944145cc78c806e24aa962d9d2340bd678c4a8dd38816b3208cb3cf27244bb5412a974941968382f84c386b342c69bb3ed79abf36b41bf8ed6aa201607e0866fce731783bb07ad0ade657ebd4ec11de8cc0e62bbf9c8c2a656f3a88dda4f2aa869f3e8640aa4b47103dc713b7387509757a9c41b5bb3cdbf05e6ffe795f947cd2f9201b2800e7b8ce886a5103298819036bd7414291d850d0a196c618de8589531d674834052a64515dc9c96fab4c643264f51d29e23022a287c06d90d72470b22c8f6f9c9296dc2052216d376e95671b1d47d6be10ea55489822d0d6ad24087dadccc3bd4972fa7d4bfdde99686edbabe9eebfc62663d7f0712e0ebeb990033ea071428ea84cc4d82bc576d78ec38948b5e92f10ea8fe53c32c514283544a7f934274a26b7abbb4b50c71b7ce4153e0f618dd3694a5e19977534ab7bd9d50b51e5870ba1d80ae0e8cdfeb91ba9d1d815cebad24acee3640b38984d689898d0cd1e3757760ae9215ccb47fa588f1c44e767617ddf07ea7fbf162cc4eab9ac4d288610d25ceee6e1ec45f5d76e509679ec4ed647a170e3e1fb793bd7b803dc834089603dc2e37cb10b9db03e4c349c82becee03407f9ea1a1230d4815fd29a39a1ab55505cb1ea10a5634579714db3509951d43516d0bbbf208af2004816065b2e09cdf8d4a2ec3be7b93f789abd37930fb9dee1f79cd482df53fa6787a15eb84105dbc2ac653bc1cd12e9745628d3c7df258b8caf1887630874def439135aea5c166b03c30ec389627bb3547d78d692c2f8794f705cbbb93456dc2f2861d723887070ec103ffbef240ceb333f38ee3607a55310c5335e1addd7f6acd267a2a40e6277ab9926944af7fca8ce88d96c62b44af7c5f10bd4512f8c1c21d0bceaeaa5857b5a18e75709077ac272fa9ee3fbcc2f510ca957e3bbbb61f4116c07bacf734bf4e857be26bb11f42f3b0bda45e4d89b5b16c4fafaa5881d62db7cb87cb4b17f0fd07ba8f5682');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
