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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 8940990557571786152, 374, 143, 1798796165669, 740, '1798796165160940/base/16384/', '7725770694037373510/00000001/16384', 926770750828614685, 926770750638695334, 2, 20040, 0, 3548224007935860001, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, 1565233670729187184, 21440, 4032, 1798796169767, 1098, '1798796165160940/base/16384/', '7725770694037373510/00000001/16384', 926770751523478680, 0, 0, 0, 120, 3435000988119473208, 5, 14703);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, 6953945080473522319, 77, 15, 1798796165541, '\x970093000100cf0cdc8d16640aa3a6009196a177cf3f53a868b555c3430101ce005eefbe9291049b01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 6894890130845414305, 96, 40, 1798796165566, '\x970193000100000090cf0cdc8d166f5c941d00', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, 6607511847858714838, 176, 93, 1798796165619, '\x970093000100cf5faf920b166333a1ce148f51439196a177cf08af17fd12da1acd0101ce005ef00d9291049b01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -6174351635985264872, 217, 100, 1798796165626, '\x970093000100cf5bb299047ccdb8d6ce28cac46e9196a177cf08af17fd12da1acd0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, -5776875700002138475, 333, 137, 1798796165663, '\x970093000100d3aa504be672bf0f18ce28cac46e9196a177cf3749cc7d6b08ac500101ce005ef039929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919b01c40f71756f726174652f72657469726564c4000000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 8940990557571786152, 374, 143, 1798796165669, '\x970093000100d3afd46a2875c95695ce9e2c857e9196a177cf3749cc7d6b08ac500303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 1147810098154767356, 70, 25, 1798796165760, '\x970093000100cf0cdc8d1698c75c98009196a177cf242df95835cc6e6d0101ce005ef0979291049b01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -2948373321974281907, 144, 68, 1798796165803, '\x970093000100cf0fedd733f21f03fccecba453189196a177cf242df95835cc6e6d0303ce005ef0c5919b01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, -239689002212245186, 215, 212, 1798796165947, '\x970093000100d3d7154615b67c094dce4cf0febf9196a177cf242df95835cc6e6d0404ce005ef155919b01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, -2090000570071618221, 276, 263, 1798796165998, '\x970093000100d3fcac741f5692413ecef65a1d149196a177cf242df95835cc6e6d0505ce005ef188919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -2900139376452339749, 402, 306, 1798796166041, '\x970093000100d3e2fed38e08846d53cebc3a74ed9196a177cf242df95835cc6e6d0606ce005ef1b391950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929b01c40b66697273742f656d707479c4000000c2c200c2c2c29b01c40b66697273742f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, -1321042440264163014, 482, 321, 1798796166056, '\x970093000100d3d7c0a29a4b6f77dbce02bdc2489196a177cf242df95835cc6e6d0707ce005ef1c3919b01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 7766951769060682016, 532, 335, 1798796166070, '\x970093000100d3edaab6e656d6e13ace2ce87d199196a177cf242df95835cc6e6d0808ce005ef1cb91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -4219846723620003879, 688, 343, 1798796166078, '\x970093000100cf6bc9c17b9e742920ce2ce87d199196a177cf242df95835cc6e6d0909ce005ef1d9919b01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136362e303737323237342c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -1517906945349798600, 963, 351, 1798796166086, '\x970093000100d3c57017c338089fd9cedddcdc5e9196a177cf242df95835cc6e6d0a0ace005ef1e091950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdc8d1698c75c9ac0919b01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136362e303737323237342c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdc8d1698c75c9a00c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -2751229934809342648, 1124, 364, 1798796166099, '\x970093000100d3eaef4face853b538ce3ea23d999196a177cf242df95835cc6e6d0b0bce005ef1e8919b01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136362e303932313537342c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, -4601585117102708742, 1311, 371, 1798796166106, '\x970093000100d3d9d1aaf370449d48cea0431e2f9196a177cf242df95835cc6e6d0c0cce005ef1f491950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, -2524928725137557798, 1493, 382, 1798796166117, '\x970093000100d3c023e2b75b5e67facef9f5f2119196a177cf242df95835cc6e6d0d0dce005ef20091950b90919b01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, 4052416878677358589, 1688, 391, 1798796166126, '\x970093000100d3dcf5a6b3befef6dace540fed3e9196a177cf242df95835cc6e6d0e0ece005ef20991950b90919b01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 6564478097611864452, 1830, 477, 1798796166212, '\x970093000100cf383d13ae375c77fdce97ac0dae9196a177cf1ded5538c1d49fe70101ce005ef2569291049b01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f663663383563383166363864616133352f303463316231326536626534646361312fc40e22636c69656e743a32313030362200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, -2433288096770038364, 2551, 487, 1798796166222, '\x970093000100cf5b19b60cb7fcb984ced5125e5b9196a177cf1ded5538c1d49fe70303ce005ef26891950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f66366338356338316636386461613335020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f66366338356338316636386461613335c4f97b2270726f6772616d223a2266366338356338316636386461613335222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333930333731353832367d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136362e323231313436332c2273747265616b5f7374617274223a313739383739363136362e323231313436337d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 842029067722748349, 3000, 586, 1798796166321, '\x970093000100d3de3b395e3bd5e5a4ce8361fe479196a177cf242df95835cc6e6d0f0fce005ef2cc91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136362e323231313436332c2273747265616b5f7374617274223a313739383739363136362e323231313436332c2272756e73223a5b7b227363686564756c6564223a313739383739363136362e302c2274726967676572223a226d616e75616c2d3430393430353832227d5d2c226c6173745f74726967676572223a226d616e75616c2d3430393430353832227d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, -6397409277486336814, 3153, 606, 1798796166341, '\x970093000100cf0baf7cf9d02af1bdceb97cf7d39196a177cf1ded5538c1d49fe70404ce005ef2dc919b01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136362e333336333532382c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, 7308242449978471864, 3775, 622, 1798796166357, '\x970093000100d3a737d62834a374d2ce641e8a379196a177cf1ded5538c1d49fe70505ce005ef2ec91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136362e323231313436332c2273747265616b5f7374617274223a313739383739363136362e323231313436332c2272756e73223a5b7b227363686564756c6564223a313739383739363136362e302c2274726967676572223a226d616e75616c2d3430393430353832222c2273746172746564223a313739383739363136362e333532393733352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353034393536323033343139322c22776f726b6572223a22636c69656e743a3231303036222c2273746172746564223a313739383739363136362e333532393733357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3430393430353832222c226f776e6572223a2230346331623132653662653464636131222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, 616552406301452128, 4539, 630, 1798796166365, '\x970093000100cf656c17c99b65b5b8cecb8887309196a177cf1ded5538c1d49fe70606ce005ef2f891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929b01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30315430393a33363a30365a2f6d616e75616c2d3430393430353832222c227363686564756c6564223a22323032372d30312d30315430393a33363a30365a222c2273746172746564223a22323032372d30312d30315430393a33363a30362e3335323937335a222c22656e646564223a22323032372d30312d30315430393a33363a30362e3336333136385a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3231303036222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136362e323231313436332c2273747265616b5f7374617274223a313739383739363136362e323231313436332c226c6173745f74726967676572223a226d616e75616c2d3430393430353832222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739363136362e302c226f776e6572223a2230346331623132653662653464636131222c226c6173745f656e646564223a313739383739363136362e333633313638357d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, -672108955475167517, 4594, 637, 1798796166372, '\x970093000100cf088e6f259b02a760cefb5605179196a177cf1ded5538c1d49fe70707ce005ef2fe919327cf0cdc8d1698c75c9ec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 4005383455450079224, 4649, 716, 1798796166451, '\x970093000100d3f6ac30774a8b36e3ced014e8d09196a177cf1ded5538c1d49fe70808ce005ef34e919327cf0cdc8d1698c75c9dc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 2100549412870956979, 4690, 722, 1798796166457, '\x970093000100cf3795fb0803541ff8ce13d4d5d69196a177cf1ded5538c1d49fe70909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -7579918225110046706, 5192, 730, 1798796166465, '\x970093000100cf1d26a68fd35427b3ce13d4d5d69196a177cf242df95835cc6e6d1010ce005ef35c91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919b01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136362e323231313436332c2273747265616b5f7374617274223a313739383739363136362e323231313436332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3430393430353832222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739363136362e302c226f776e6572223a2230346331623132653662653464636131222c226c6173745f656e646564223a313739383739363136362e333633313638357d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 8957689256492575022, 5250, 734, 1798796166469, '\x970093000100d396ceb888cdce680ecef8e81e7d9196a177cf242df95835cc6e6d1111ce005ef360919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, -872815501940830032, 5308, 738, 1798796166473, '\x970093000100cf7c501aeb3d92a92ecef8e81e7d9196a177cf242df95835cc6e6d1212ce005ef364919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -2163852235738487778, 5366, 742, 1798796166477, '\x970093000100d3f3e322ece45cd0b0cef8e81e7d9196a177cf242df95835cc6e6d1313ce005ef368919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, 7848657284512405149, 5424, 746, 1798796166481, '\x970093000100d3e1f873db2e5f641ecef8e81e7d9196a177cf242df95835cc6e6d1414ce005ef36c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, -8044765177696579788, 5482, 751, 1798796166486, '\x970093000100cf6cec08375f24d69dcef8e81e7d9196a177cf242df95835cc6e6d1515ce005ef370919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 7075779152193923434, 5540, 754, 1798796166489, '\x970093000100d3905b40b1a1f68f34cef8e81e7d9196a177cf242df95835cc6e6d1616ce005ef374919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 6586053264005531338, 5598, 758, 1798796166493, '\x970093000100cf623237a65ba2296acef8e81e7d9196a177cf242df95835cc6e6d1717ce005ef378919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -5445425695886160400, 5656, 762, 1798796166497, '\x970093000100cf5b665c8c98da06cacef8e81e7d9196a177cf242df95835cc6e6d1818ce005ef37c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, -7076632860975359171, 5714, 766, 1798796166501, '\x970093000100d3b46df62e41ebcdf0cef8e81e7d9196a177cf242df95835cc6e6d1919ce005ef380919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 6975516035185610095, 5772, 769, 1798796166504, '\x970093000100d39dcabfe813b51b3dcef8e81e7d9196a177cf242df95835cc6e6d1a1ace005ef383919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -5622357994504280551, 5830, 775, 1798796166510, '\x970093000100cf60ce02e04a478d6fcef8e81e7d9196a177cf242df95835cc6e6d1b1bce005ef389919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -8224482976183581291, 5888, 778, 1798796166513, '\x970093000100d3b1f95f31497ea619cef8e81e7d9196a177cf242df95835cc6e6d1c1cce005ef38c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -3340847458196585674, 5946, 782, 1798796166517, '\x970093000100d38ddcc44eef548595cef8e81e7d9196a177cf242df95835cc6e6d1d1dce005ef390919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, 2268938671541230816, 6004, 786, 1798796166521, '\x970093000100d3d1a2eceff56d0336cef8e81e7d9196a177cf242df95835cc6e6d1e1ece005ef394919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, 4785918245031047387, 6062, 790, 1798796166525, '\x970093000100cf1f7ce3b34e5c9ce0cef8e81e7d9196a177cf242df95835cc6e6d1f1fce005ef398919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, 5278769531995376522, 6120, 794, 1798796166529, '\x970093000100cf426aff497722f0dbcef8e81e7d9196a177cf242df95835cc6e6d2020ce005ef39c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -615766121217031098, 6178, 797, 1798796166532, '\x970093000100cf4941f4ebd5bd4b8acef8e81e7d9196a177cf242df95835cc6e6d2121ce005ef39f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, 8511554763540918010, 6236, 802, 1798796166537, '\x970093000100d3f7745bf9a8238446cef8e81e7d9196a177cf242df95835cc6e6d2222ce005ef3a4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -5457028597233305539, 6294, 806, 1798796166541, '\x970093000100cf761f1df61723eefacef8e81e7d9196a177cf242df95835cc6e6d2323ce005ef3a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -7706623206601217413, 6352, 810, 1798796166545, '\x970093000100d3b444bd6744c2b83dcef8e81e7d9196a177cf242df95835cc6e6d2424ce005ef3ac919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 8108380859521815467, 6410, 814, 1798796166549, '\x970093000100d3950c930668c0aa7bcef8e81e7d9196a177cf242df95835cc6e6d2525ce005ef3b0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 5265799704689496787, 6468, 818, 1798796166553, '\x970093000100cf7086c16e835fd3abcef8e81e7d9196a177cf242df95835cc6e6d2626ce005ef3b4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, 7120715427441923120, 6526, 821, 1798796166556, '\x970093000100cf4913e0ee985fd2d3cef8e81e7d9196a177cf242df95835cc6e6d2727ce005ef3b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -3724302168758111992, 6584, 825, 1798796166560, '\x970093000100cf62d1dcf43f51d430cef8e81e7d9196a177cf242df95835cc6e6d2828ce005ef3b9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, 6303004525820297972, 6642, 829, 1798796166564, '\x970093000100d3cc509ee8e2f4b108cef8e81e7d9196a177cf242df95835cc6e6d2929ce005ef3be919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, 3044660542253918503, 6700, 833, 1798796166568, '\x970093000100cf5778c538b332c2f4cef8e81e7d9196a177cf242df95835cc6e6d2a2ace005ef3c2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, 5588252203023572513, 6758, 835, 1798796166570, '\x970093000100cf2a40cea1c2b16927cef8e81e7d9196a177cf242df95835cc6e6d2b2bce005ef3c5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -1693125645190678500, 6816, 842, 1798796166577, '\x970093000100cf4d8d75c554839e21cef8e81e7d9196a177cf242df95835cc6e6d2c2cce005ef3cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -7048662969343180542, 6874, 846, 1798796166581, '\x970093000100d3e880cf323e4e381ccef8e81e7d9196a177cf242df95835cc6e6d2d2dce005ef3ce919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, 7316699787518515664, 6932, 849, 1798796166584, '\x970093000100d39e2e1e5ff2d98102cef8e81e7d9196a177cf242df95835cc6e6d2e2ece005ef3d2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, 4017095367577623189, 6990, 854, 1798796166589, '\x970093000100cf658a23b0f33799d0cef8e81e7d9196a177cf242df95835cc6e6d2f2fce005ef3d6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 8651080430596580299, 7048, 857, 1798796166592, '\x970093000100cf37bf96f40d54da95cef8e81e7d9196a177cf242df95835cc6e6d3030ce005ef3da919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 1048873693214069307, 7106, 861, 1798796166596, '\x970093000100cf780ecfd0f50ae3cbcef8e81e7d9196a177cf242df95835cc6e6d3131ce005ef3dd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, -6073840484234032033, 7164, 864, 1798796166599, '\x970093000100cf0e8e59111a46d23bcef8e81e7d9196a177cf242df95835cc6e6d3232ce005ef3e2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, 948809911328408595, 7222, 870, 1798796166605, '\x970093000100d3abb562429ad80c5fcef8e81e7d9196a177cf242df95835cc6e6d3333ce005ef3e6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 2054302010472354918, 7280, 877, 1798796166612, '\x970093000100cf0d2ad9965c198413cef8e81e7d9196a177cf242df95835cc6e6d3434ce005ef3ee919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, 24512925975538966, 7338, 882, 1798796166617, '\x970093000100cf1c8258cb5b935466cef8e81e7d9196a177cf242df95835cc6e6d3535ce005ef3f4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, -73576057273721922, 7396, 888, 1798796166623, '\x970093000100cf00571660552d6d16cef8e81e7d9196a177cf242df95835cc6e6d3636ce005ef3f7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, 199801586434097018, 7454, 892, 1798796166627, '\x970093000100d3fefa9af73a39dbbecef8e81e7d9196a177cf242df95835cc6e6d3737ce005ef3fc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, -6994446264324627777, 7512, 896, 1798796166631, '\x970093000100cf02c5d67bf8f6bf7acef8e81e7d9196a177cf242df95835cc6e6d3838ce005ef400919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 4226932806984338500, 7570, 899, 1798796166634, '\x970093000100d39eeebc2e465f62bfcef8e81e7d9196a177cf242df95835cc6e6d3939ce005ef404919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 141934236891375688, 7628, 902, 1798796166637, '\x970093000100cf3aa914fe21bf0c44cef8e81e7d9196a177cf242df95835cc6e6d3a3ace005ef407919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 4779718247073204567, 7686, 908, 1798796166643, '\x970093000100cf01f8406fbb606848cef8e81e7d9196a177cf242df95835cc6e6d3b3bce005ef40d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -8509401219149956929, 7744, 914, 1798796166649, '\x970093000100cf4254f86bf3404957cef8e81e7d9196a177cf242df95835cc6e6d3c3cce005ef414919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 7214965755521348148, 7802, 919, 1798796166654, '\x970093000100d389e888ad094a78bfcef8e81e7d9196a177cf242df95835cc6e6d3d3dce005ef418919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -7288495319093021187, 7860, 922, 1798796166657, '\x970093000100cf6420b520cc753234cef8e81e7d9196a177cf242df95835cc6e6d3e3ece005ef41c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 4702788338051103098, 7918, 926, 1798796166661, '\x970093000100d39ada101f965cf5fdcef8e81e7d9196a177cf242df95835cc6e6d3f3fce005ef420919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 7587421009159368531, 7976, 929, 1798796166664, '\x970093000100cf4143a913b762b97acef8e81e7d9196a177cf242df95835cc6e6d4040ce005ef422919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -8155237252341184759, 8034, 934, 1798796166669, '\x970093000100cf694bef353c47af53cef8e81e7d9196a177cf242df95835cc6e6d4141ce005ef427919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, 1605334408455968156, 8092, 938, 1798796166673, '\x970093000100d38ed2c6ed632bc709cef8e81e7d9196a177cf242df95835cc6e6d4242ce005ef42c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 8482984978447878255, 8165, 1944, 1798796167679, '\x970093000100cf16474b2399bad59ccef8e81e7d9196a177cf242df95835cc6e6d4343ce005ef81a919b01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, 1484750381236737015, 8240, 1950, 1798796167685, '\x970093000100cf75b99de4a35c486fce08d7aa909196a177cf242df95835cc6e6d4444ce005ef820919b01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 2444221417179466966, 8312, 1954, 1798796167689, '\x970093000100cf149ae49aedbdd3f7ced783e9ae9196a177cf242df95835cc6e6d4545ce005ef824919b01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -7030686755191637796, 8374, 1958, 1798796167693, '\x970093000100cf21eb9e6dcb624cd6ce6afe0cb69196a177cf242df95835cc6e6d4646ce005ef828919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 5075629177005198598, 8503, 1965, 1798796167700, '\x970093000100d39e6dfba575c238dccecd10e71a9196a177cf242df95835cc6e6d4747ce005ef82d91950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929b01c40c7365636f6e642f656d707479c4000000c2c200c2c2c29b01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, -3791864304503692425, 8584, 1971, 1798796167706, '\x970093000100cf467041d83b00cd06ce90714a229196a177cf242df95835cc6e6d4848ce005ef835919b01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 7703124494068079257, 8634, 1981, 1798796167716, '\x970093000100d3cb6097815592e377ce933ec1489196a177cf242df95835cc6e6d4949ce005ef83b91940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, -8883453626920893256, 14239, 2455, 1798796168190, '\x970093000100d3b5fae9f2afdac29ece740cc9839196a177cf242df95835cc6e6d6161ce005efa18919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 4577946830749866318, 8791, 1987, 1798796167722, '\x970093000100cf6ae6feea1989da99ce933ec1489196a177cf242df95835cc6e6d4a4ace005ef845919b01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136372e373231303733322c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, 7270443575388336950, 9068, 1991, 1798796167726, '\x970093000100cf3f8822633778994ece7d2a73fd9196a177cf242df95835cc6e6d4b4bce005ef84991950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdc8d1698c75ca0c0919b01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4677b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136372e373231303733322c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdc8d1698c75ca000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 7627704454023708515, 9230, 1996, 1798796167731, '\x970093000100cf64e5cde94e8af336cecdbfe2869196a177cf242df95835cc6e6d4c4cce005ef84e919b01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136372e373330343030382c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, 7580454295858947678, 9418, 2003, 1798796167738, '\x970093000100cf69db0cc9a1bf7f63ce06a500699196a177cf242df95835cc6e6d4d4dce005ef85591950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 3865757119565605105, 9602, 2011, 1798796167746, '\x970093000100cf69332f04e4c1a65ece73d2981d9196a177cf242df95835cc6e6d4e4ece005ef85d91950b90919b01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, 6865975580266863131, 9799, 2020, 1798796167755, '\x970093000100cf35a5ed9e5ba528f1ce61db50179196a177cf242df95835cc6e6d4f4fce005ef86591950b90919b01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -5913768930726791200, 9942, 2041, 1798796167776, '\x970093000100cf5f48d869aa501a1bceb623f11c9196a177cf27fb186be3bf29d20101ce005ef87b9291049b01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f646230353137343837666663323631392f666337656139373263353434653338652fc40e22636c69656e743a32313030362200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 1484042275210925227, 10667, 2051, 1798796167786, '\x970093000100d3adee127d7049b7e0cea2404a269196a177cf27fb186be3bf29d20303ce005ef88591950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f64623035313734383766666332363139020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929b01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f64623035313734383766666332363139c4fa7b2270726f6772616d223a2264623035313734383766666332363139222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333930333731353832367d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136372e3738353638342c2273747265616b5f7374617274223a313739383739363136372e3738353638347d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, 2312467700495741518, 11117, 2169, 1798796167904, '\x970093000100cf14986096259c14abce629d01419196a177cf242df95835cc6e6d5050ce005ef8f391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501357b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136372e3738353638342c2273747265616b5f7374617274223a313739383739363136372e3738353638342c2272756e73223a5b7b227363686564756c6564223a313739383739363136372e302c2274726967676572223a226d616e75616c2d3932396662663436227d5d2c226c6173745f74726967676572223a226d616e75616c2d3932396662663436227d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, -48969353302495951, 11271, 2174, 1798796167909, '\x970093000100cf2017891f229cf24ece512c46879196a177cf27fb186be3bf29d20404ce005ef8fe919b01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136372e393036373832342c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, -2549956675173594317, 11892, 2181, 1798796167916, '\x970093000100d3ff5206a1f3862d31ce6ab5675a9196a177cf27fb186be3bf29d20505ce005ef90591950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e07b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136372e3738353638342c2273747265616b5f7374617274223a313739383739363136372e3738353638342c2272756e73223a5b7b227363686564756c6564223a313739383739363136372e302c2274726967676572223a226d616e75616c2d3932396662663436222c2273746172746564223a313739383739363136372e3931333638362c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353034393536323033343231332c22776f726b6572223a22636c69656e743a3231303036222c2273746172746564223a313739383739363136372e3931333638367d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3932396662663436222c226f776e6572223a2266633765613937326335343465333865222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, -2462244128164735561, 12658, 2202, 1798796167937, '\x970093000100d3dc9cbbea07a44b33cea9bcd71b9196a177cf27fb186be3bf29d20606ce005ef91c91950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929b01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30315430393a33363a30375a2f6d616e75616c2d3932396662663436222c227363686564756c6564223a22323032372d30312d30315430393a33363a30375a222c2273746172746564223a22323032372d30312d30315430393a33363a30372e3931333638365a222c22656e646564223a22323032372d30312d30315430393a33363a30372e3933313131365a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3231303036222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501587b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136372e3738353638342c2273747265616b5f7374617274223a313739383739363136372e3738353638342c226c6173745f74726967676572223a226d616e75616c2d3932396662663436222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739363136372e302c226f776e6572223a2266633765613937326335343465333865222c226c6173745f656e646564223a313739383739363136372e3933313131367d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -3379406243968163631, 12713, 2207, 1798796167942, '\x970093000100d3ddd45a02ce7315b7ceac4f5df19196a177cf27fb186be3bf29d20707ce005ef921919327cf0cdc8d1698c75ca4c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 6842059992023157367, 12768, 2299, 1798796168034, '\x970093000100d3d119efed0c8a60d1cea73253c49196a177cf27fb186be3bf29d20808ce005ef97c919327cf0cdc8d1698c75ca3c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, -5250204410896210253, 12809, 2304, 1798796168039, '\x970093000100cf5ef3e14fdc73ca77ce94fd19e29196a177cf27fb186be3bf29d20909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 8406889651865153217, 13311, 2321, 1798796168056, '\x970093000100d3b72386e7b257a6b3ce94fd19e29196a177cf242df95835cc6e6d5151ce005ef99091950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919b01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501697b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136372e3738353638342c2273747265616b5f7374617274223a313739383739363136372e3738353638342c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3932396662663436222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739363136372e302c226f776e6572223a2266633765613937326335343465333865222c226c6173745f656e646564223a313739383739363136372e3933313131367d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, -8032933638352866274, 13369, 2327, 1798796168062, '\x970093000100cf74ab4598c5546ec1ce740cc9839196a177cf242df95835cc6e6d5252ce005ef999919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 6516279044809056182, 13427, 2339, 1798796168074, '\x970093000100d39085496a8db0f41ece740cc9839196a177cf242df95835cc6e6d5353ce005ef9a5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 6495352019155972239, 13485, 2344, 1798796168079, '\x970093000100cf5a6e79443b2a5fb6ce740cc9839196a177cf242df95835cc6e6d5454ce005ef9aa919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -6514272368592594026, 13543, 2352, 1798796168087, '\x970093000100cf5a24203f60e8708fce740cc9839196a177cf242df95835cc6e6d5555ce005ef9b2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, 8905642342461782107, 13601, 2370, 1798796168105, '\x970093000100d3a598a7cb7be55b96ce740cc9839196a177cf242df95835cc6e6d5656ce005ef9bf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 449257419807375060, 13659, 2381, 1798796168116, '\x970093000100cf7b973286bf1cb85bce740cc9839196a177cf242df95835cc6e6d5757ce005ef9ca919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 6420619880449416218, 13717, 2385, 1798796168120, '\x970093000100cf063c153e3853bed4ce740cc9839196a177cf242df95835cc6e6d5858ce005ef9d3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, 6927509106670103335, 13775, 2395, 1798796168130, '\x970093000100cf591a9fc36bff9c1ace740cc9839196a177cf242df95835cc6e6d5959ce005ef9db919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 6595950231730984294, 13833, 2402, 1798796168137, '\x970093000100cf602374d4395aeb27ce740cc9839196a177cf242df95835cc6e6d5a5ace005ef9e4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -5306641366869292021, 13891, 2414, 1798796168149, '\x970093000100cf5b8985c9f67b1566ce740cc9839196a177cf242df95835cc6e6d5b5bce005ef9ed919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -7463213669455123921, 13949, 2421, 1798796168156, '\x970093000100d3b65b05cae95ccc0bce740cc9839196a177cf242df95835cc6e6d5c5cce005ef9f7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, -7212387790534126186, 14007, 2429, 1798796168164, '\x970093000100d3986d56b59d49aa2fce740cc9839196a177cf242df95835cc6e6d5d5dce005ef9fe919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -4570853836047572696, 14065, 2438, 1798796168173, '\x970093000100d39be8738472d95596ce740cc9839196a177cf242df95835cc6e6d5e5ece005efa05919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, 5700587035254064984, 14123, 2442, 1798796168177, '\x970093000100d3c09110a74e272128ce740cc9839196a177cf242df95835cc6e6d5f5fce005efa0b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -5333693580125224290, 14181, 2445, 1798796168180, '\x970093000100cf4f1c8db49f840758ce740cc9839196a177cf242df95835cc6e6d6060ce005efa0f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 7567064755400527600, 14297, 2462, 1798796168197, '\x970093000100d384b7a1fe2cb984b8ce740cc9839196a177cf242df95835cc6e6d6262ce005efa1b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, 1524246762327036110, 14355, 2468, 1798796168203, '\x970093000100cf69039d4d9206cef0ce740cc9839196a177cf242df95835cc6e6d6363ce005efa25919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 6225595094381082834, 14413, 2485, 1798796168220, '\x970093000100cf1527365ac28ad0cece740cc9839196a177cf242df95835cc6e6d6464ce005efa35919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, -1453959131799852126, 14471, 2494, 1798796168229, '\x970093000100cf5665c1c0f3ffb8d2ce740cc9839196a177cf242df95835cc6e6d6565ce005efa3f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, -7697425876879494046, 14529, 2501, 1798796168236, '\x970093000100d3ebd27fdf7f226ba2ce740cc9839196a177cf242df95835cc6e6d6666ce005efa44919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -2305701451717270563, 14587, 2508, 1798796168243, '\x970093000100d3952d3ff29bb2b462ce740cc9839196a177cf242df95835cc6e6d6767ce005efa4e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 2053421767336846980, 14645, 2519, 1798796168254, '\x970093000100d3e00080beec4a23ddce740cc9839196a177cf242df95835cc6e6d6868ce005efa58919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 6129216230179104507, 14703, 2523, 1798796168258, '\x970093000100cf1c7f3837c82ae684ce740cc9839196a177cf242df95835cc6e6d6969ce005efa5d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 1842703345505505481, 14761, 2526, 1798796168261, '\x970093000100cf550f59aff76266fbce740cc9839196a177cf242df95835cc6e6d6a6ace005efa60919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, -762274500651138191, 14819, 2535, 1798796168270, '\x970093000100cf199298edff4790c9ce740cc9839196a177cf242df95835cc6e6d6b6bce005efa68919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, 7789804697530505489, 14877, 2541, 1798796168276, '\x970093000100d3f56bdb615f59c371ce740cc9839196a177cf242df95835cc6e6d6c6cce005efa6e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 339285268021632383, 14935, 2548, 1798796168283, '\x970093000100cf6c1af219a9f99911ce740cc9839196a177cf242df95835cc6e6d6d6dce005efa75919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 9023501051329482723, 14993, 2550, 1798796168285, '\x970093000100cf04b5622755f3dd7fce740cc9839196a177cf242df95835cc6e6d6e6ece005efa78919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, -6539297348464995975, 15051, 2557, 1798796168292, '\x970093000100cf7d39ea65cadb8fe3ce740cc9839196a177cf242df95835cc6e6d6f6fce005efa7e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, -9187415867569277475, 15109, 2563, 1798796168298, '\x970093000100d3a53fbfb550171179ce740cc9839196a177cf242df95835cc6e6d7070ce005efa84919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 586369384833004214, 15167, 2566, 1798796168301, '\x970093000100d3807fbdf209bef5ddce740cc9839196a177cf242df95835cc6e6d7171ce005efa88919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, -7065107355829905051, 15225, 2578, 1798796168313, '\x970093000100cf082333d94a22b2b6ce740cc9839196a177cf242df95835cc6e6d7272ce005efa93919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -59582634612556182, 15283, 2583, 1798796168318, '\x970093000100d39df3b24adbc25965ce740cc9839196a177cf242df95835cc6e6d7373ce005efa99919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, 458660013518383069, 15341, 2586, 1798796168321, '\x970093000100d3ff2c51e8d522fe6ace740cc9839196a177cf242df95835cc6e6d7474ce005efa9c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, 9176706159395783165, 15399, 2590, 1798796168325, '\x970093000100cf065d7cda2a7067ddce740cc9839196a177cf242df95835cc6e6d7575ce005efaa0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 3761463012710385961, 15457, 2594, 1798796168329, '\x970093000100cf7f5a35a1b6ecc1fdce740cc9839196a177cf242df95835cc6e6d7676ce005efaa4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, -2628940922769605046, 15515, 2598, 1798796168333, '\x970093000100cf343366ae545f8929ce740cc9839196a177cf242df95835cc6e6d7777ce005efaa8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 6845009102716341357, 15573, 2605, 1798796168340, '\x970093000100d3db842028d2d47e4ace740cc9839196a177cf242df95835cc6e6d7878ce005efaaf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, 6268156061165494081, 15631, 2611, 1798796168346, '\x970093000100cf5efe5b8333b90c6dce740cc9839196a177cf242df95835cc6e6d7979ce005efab5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, -4311367028460398687, 15689, 2614, 1798796168349, '\x970093000100cf56fcf6ba3e7b1f41ce740cc9839196a177cf242df95835cc6e6d7a7ace005efab8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 2127200187230197019, 15747, 2623, 1798796168358, '\x970093000100d3c42af287bc4957a1ce740cc9839196a177cf242df95835cc6e6d7b7bce005efac0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, -1909103680259507952, 15805, 2626, 1798796168361, '\x970093000100cf1d85554cc600151bce740cc9839196a177cf242df95835cc6e6d7c7cce005efac4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 8934708931455667903, 15863, 2630, 1798796168365, '\x970093000100d3e581805152bdb910ce740cc9839196a177cf242df95835cc6e6d7d7dce005efac8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, -5898605701406223659, 15921, 2634, 1798796168369, '\x970093000100cf7bfe766f5eeccebfce740cc9839196a177cf242df95835cc6e6d7e7ece005efacc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, 7601747744046050553, 15979, 2642, 1798796168377, '\x970093000100d3ae23f15de19692d5ce740cc9839196a177cf242df95835cc6e6d7f7fce005efad3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -3359510629854493628, 16039, 2648, 1798796168383, '\x970093000100cf697ed54c23fdecf9ce740cc9839196a177cf242df95835cc6e6dcc80cc80ce005efad9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 5303088685150285791, 16099, 2655, 1798796168390, '\x970093000100d3d1609ee1b05fc444ce740cc9839196a177cf242df95835cc6e6dcc81cc81ce005efae0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, -5673127253918986581, 16159, 2658, 1798796168393, '\x970093000100cf49985b0feac6afdfce740cc9839196a177cf242df95835cc6e6dcc82cc82ce005efae4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, 5581874341801017868, 16219, 2662, 1798796168397, '\x970093000100d3b14500d1f0924eabce740cc9839196a177cf242df95835cc6e6dcc83cc83ce005efae8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -1648556143389964470, 16293, 3669, 1798796169404, '\x970093000100cf4d76cd23cbeac20cce740cc9839196a177cf242df95835cc6e6dcc84cc84ce005efed6919b01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, -2994323593870490832, 16369, 3678, 1798796169413, '\x970093000100d3e91f26ec08f4074ace5b588ae89196a177cf242df95835cc6e6dcc85cc85ce005efedf919b01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -1527855565251367273, 16442, 3682, 1798796169417, '\x970093000100d3d672068e54c74330ceab81388f9196a177cf242df95835cc6e6dcc86cc86ce005efee4919b01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 6914585152206341621, 16505, 3686, 1798796169421, '\x970093000100d3eacbf7755516ae97ce20495f4c9196a177cf242df95835cc6e6dcc87cc87ce005efee8919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, -5965723910500988336, 16633, 3694, 1798796169429, '\x970093000100cf5ff58a8f967305f5ce6ceaf8a39196a177cf242df95835cc6e6dcc88cc88ce005efeef91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929b01c40b74686972642f656d707479c4000000c2c200c2c2c29b01c40b74686972642f6279746573c40200ff0000c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, -7094065887646934808, 16715, 3699, 1798796169434, '\x970093000100d3ad357db60e88ca50ce54703e9a9196a177cf242df95835cc6e6dcc89cc89ce005efef4919b01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, -8829343659566197953, 16767, 3702, 1798796169437, '\x970093000100d39d8cd0a9419698e8cec6742ee89196a177cf242df95835cc6e6dcc8acc8ace005efef891940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, 3935367813285802231, 16925, 3707, 1798796169442, '\x970093000100d38577deb8b3b5933fcec6742ee89196a177cf242df95835cc6e6dcc8bcc8bce005efefc919b01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136392e343430393032322c227065726d697473223a317d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, 3818895801448994041, 17202, 3711, 1798796169446, '\x970093000100cf369d3c2cfb67f0f7ce050729459196a177cf242df95835cc6e6dcc8ccc8cce005eff0091950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdc8d1698c75ca6c0919b01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4677b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136392e343430393032322c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdc8d1698c75ca600c2c200c2c2c290000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 4581524756815702078, 17364, 3719, 1798796169454, '\x970093000100cf34ff717f7f9914f9ce2e4e92449196a177cf242df95835cc6e6dcc8dcc8dce005eff08919b01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4437b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136392e3435333232372c227065726d697473223a327d00ce05265c00c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, 6863812369680459669, 17553, 3723, 1798796169458, '\x970093000100cf3f94d87e0ba8683ece606c0c0f9196a177cf242df95835cc6e6dcc8ecc8ece005eff0c91950b90929b01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c2950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919b01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c2900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, 5564084423889769355, 17737, 3735, 1798796169470, '\x970093000100cf5f4128fbf3bc6795ce9e406b7f9196a177cf242df95835cc6e6dcc8fcc8fce005eff1891950b90919b01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, 4476905998678631931, 17934, 3739, 1798796169474, '\x970093000100cf4d37994dc23bd38bcef151091a9196a177cf242df95835cc6e6dcc90cc90ce005eff1d91950b90919b01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, -8428185334291133770, 18076, 3762, 1798796169497, '\x970093000100cf3e212a49400e25fbced3a1e2b69196a177cf298e0d2269d672550101ce005eff339291049b01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f306234626234303861316164663861632f313932646238636661343665393761612fc40e22636c69656e743a32313030362200cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 4330116156788603981, 18797, 3771, 1798796169506, '\x970093000100d38b091217c86b8ab6cef0feb49e9196a177cf298e0d2269d672550303ce005eff3d91950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f30623462623430386131616466386163020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929b01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f30623462623430386131616466386163c4f97b2270726f6772616d223a2230623462623430386131616466386163222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333930333731353832367d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136392e353035313932352c2273747265616b5f7374617274223a313739383739363136392e353035313932357d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, 1678136008439959748, 19248, 3883, 1798796169618, '\x970093000100cf3c17a9b3e1907c4dcefa9bafaa9196a177cf242df95835cc6e6dcc91cc91ce005effac91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136392e353035313932352c2273747265616b5f7374617274223a313739383739363136392e353035313932352c2272756e73223a5b7b227363686564756c6564223a313739383739363136392e302c2274726967676572223a226d616e75616c2d3661363435356437227d5d2c226c6173745f74726967676572223a226d616e75616c2d3661363435356437227d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, 6411581708460010810, 19401, 3887, 1798796169622, '\x970093000100cf1749efcefbdb10c4cee3dec8659196a177cf298e0d2269d672550404ce005effb1919b01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32313030362c2273696e6365223a313739383739363136392e363231333036372c227065726d697473223a317d00cd2710c2c300c2c2c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, -5737141773102199975, 20023, 3902, 1798796169637, '\x970093000100cf58fa83980526ad3ace4178bc9d9196a177cf298e0d2269d672550505ce005effc091950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136392e353035313932352c2273747265616b5f7374617274223a313739383739363136392e353035313932352c2272756e73223a5b7b227363686564756c6564223a313739383739363136392e302c2274726967676572223a226d616e75616c2d3661363435356437222c2273746172746564223a313739383739363136392e363336333033342c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353034393536323033343233342c22776f726b6572223a22636c69656e743a3231303036222c2273746172746564223a313739383739363136392e363336333033347d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3661363435356437222c226f776e6572223a2231393264623863666134366539376161222c2269735f68656c64223a747275657d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 9155166364312312986, 20786, 3909, 1798796169644, '\x970093000100d3b06193f43c304b59ce05169c4e9196a177cf298e0d2269d672550606ce005effc691950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929b01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30315430393a33363a30395a2f6d616e75616c2d3661363435356437222c227363686564756c6564223a22323032372d30312d30315430393a33363a30395a222c2273746172746564223a22323032372d30312d30315430393a33363a30392e3633363330335a222c22656e646564223a22323032372d30312d30315430393a33363a30392e3634313531325a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3231303036222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c29b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501597b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136392e353035313932352c2273747265616b5f7374617274223a313739383739363136392e353035313932352c226c6173745f74726967676572223a226d616e75616c2d3661363435356437222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739363136392e302c226f776e6572223a2231393264623863666134366539376161222c226c6173745f656e646564223a313739383739363136392e3634313531327d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, -4960803603091721508, 20841, 3915, 1798796169650, '\x970093000100cf7f0daf4d5c709c9acee90d8a899196a177cf298e0d2269d672550707ce005effcd919327cf0cdc8d1698c75caac20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -5984570357368339925, 20896, 4012, 1798796169747, '\x970093000100d3bb27af680d3d72dccea13689c79196a177cf298e0d2269d672550808ce005f002d919327cf0cdc8d1698c75ca9c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 4721511269837785667, 20937, 4023, 1798796169758, '\x970093000100d3acf288f7b3ba422bceb3df21a89196a177cf298e0d2269d672550909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, 1565233670729187184, 21440, 4032, 1798796169767, '\x970093000100cf41862d7bf9af4a43ceb3df21a89196a177cf242df95835cc6e6dcc92cc92ce005f004191950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919b01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383739363136392e353035313932352c2273747265616b5f7374617274223a313739383739363136392e353035313932352c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3661363435356437222c227265636f72646564223a312c226c6173745f73756363657373223a313739383739363136392e302c226f776e6572223a2231393264623863666134366539376161222c226c6173745f656e646564223a313739383739363136392e3634313531327d0000c2c200c2c2c290cf0cdc8d1698c75c980001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3548224007935860001, 0, '\x78019b7c9ee74eaf580ad7e26570c61d0641062038c200178133268324ce310189b3c21de7181c18180e314e68600000a38f1835');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 3548224007935860001, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2742266141896931911, 0, '\x78019b7c9e215c2c21543757ec3ccf9d5eb119c76366dc6110b4113dcb5c74eec70bb9da230c30f17930c68cc9360c0c0ce79880c459e1de730c0e0c0c87182734300000b3691dbc');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2742266141896931911, 1, '\x7801014100beff97909090909292cf1ded5538c1d49fe794cd02d20a80a092cf242df95835cc6e6d94cd03723581359d02c215cf0cdc8d1698c75c9800009090c2000000c2a090904c2e1f03');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2742266141896931911, 2, '\x7801cd545b8bdb46145e2f6cd264972504da873e043334b4245e6b24d9926de8436103853617429e360966341a6b672d6b94b9ec666bf4130ac5207afd390a7dcc1fe87fe8739f9a33d6cace6e9c87bed5369839732edf9cf37de7e73f16d5ee844ba59de85c335556db5bffeeecb4b616d55e6da622154696d54e2219cb5adbdb707511c166b93e2fabadda7fbff667af732e799640444a3493d7aeb5deeefdf5e367bffcf9e2d745f5e52b2324989d440a932be74cc82993cac1973fa4ac6ecd5146660c8dd0322f2a6ede5c2502d0779a44272252ced2e5ae87e1e0280df9cb37ade9e5046db8431d14b309cfb8e62243a3399af22c860a8a1eb3d8a40ceea9b43708b7fdb60bdf7b60d23f80e181912267ce1322b9021bd1dabe5ea1d1a0832242a7623219c3c9ede20e3ae1702bed117771d14109cb183c7a59d38512462a21c1371c0ec261e00641d7f35cb717f81da4b464643a863748bdd983ab714e8c62805b4bc33a28254a8fb5e449c220299a91cc90f4a087873ddc1f788055322a646c03a0f8d25b194a99b270d71000b738039cf6f13dea46aec78288f5624a5cc8b10c63599d651de407be1b0cfac5fea73b400befa333398519c3f36150011df4e9c09d04839810bf5f56ffcc512e4522c90c2a5fbd86cac7624d82ffcf0c6762c917a08ec9732175978a590e238e78caf579b76e39a057a01dcac6c02f3a55069ee80fb11fba3098a0d8dfb732bbdf342d15e0b262b23d5d55455856c91c1aa2801a88a69c651a4ae41c26ebb91807508e671424f3fe58c3d0f3c21eb83139e396b0408253921aab2cf2ed534c0fc5e9f7de514eb347f8f14972f6f0f09baf5171fd93ed46b5bf2d2abc19a36233921f0bc9ae021d96d5e17f063af4dcfe25a05e71e3c64af2bf2faacf1b14d25826d9a57521795c567fcf91ed43bd2c2c4f1c0f7be10176e1f70c0f477e30c2c191f3a13a1aeddbe04d217688568d563f9b1cba7edf1b86fe11f85de863b3d75229d66bbd3a6012f5fe83ccf538eb398293301a186567148bcceea50b8137b22f6edfb6e4f9aa69895d7a66dd9498681211c51c9e1dc4c244baac9ecd913ecf6dc6c60659dfdfb0ed2608ec5418e096a58a486366f9e661dced77a0c7c0a0e788646de8f6cb626fcfa2f8e22328e0119178edd47f65f5dd0a416db95a7f65b5fb341509145dd7077edbfa31233007b7d8dd6d6dfdb4fcbc03f4e12a34');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2742266141896931911, 3, '\x78019b3e61cab4f33c777ac5661c8f99798e552d860148c43a1e5e70082e3c0b2e1c8e2c3c1b2e9c832c3c072e5c0c149e00020022cf2e59');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2742266141896931911, 4, '\x7801ed56cb6e1331146d9a42a18fe98387100b5459205099763ccf64b2863d123b1e8a3c334ee2261907db435ba27c0252a52a0221c1b7b018c49215bbeef811eee4d524a22f243615c922b27d7caf7dcf39d7f97070703473e7305daa30219511f2064f44eeebd4c46c37cd0b1ae572b999c374a10fadf298e60138369ceba67392f3389fcf708b7d1c6db6d4fe15000ec6c1bea2321b6b83f5bd16132cae5e85a9c76f122e88a24683877569f4000f2c9c8d0c3cf929cc5f107fad9b3e69a31a970a9550d860345648472d16a1926562ece948b238a4a86416fc62c1f74ccfdbc6858265151c8051d1644ac262677e3ef763e9e8fded8fdf5f7d3a4cf19f4f2c6993b46a5cd0e963fbd7e1d80f879baa82272d69ec7251a7424e63c90260ef0fb15211951cd784272ae07b46ff6711808f4e0046449180486ab0782be249a09600fc7c08dee1c1714c188cce52f1c2a21b16cd8a578c08b15d033ba1199816f502ea442131a74f1b2d435cebc4b86fe1828cc7906c2ab006dbee9db82dbb353d0764a59bfe6ca398348140d4d3cd06dc06088e6885c54c416a546aa33a8b816f24c31a8d920685f550642b086fd81b267c37614abd8389a789e02d6a3c23824998234a6542060514751490b0ce2b9572a6876daca31d06ab221be26ddcd15195c61464dccb69428a44482e26846559a6e97836684e094aea65b8a6005d8e496f80e8685ae6a5cd6181268d911136690b13af9e5dcfb5eeb79c7719aba52391c440c3cbf68862a07bacaa409612ac5aa540076a9238218d2d07fb0e768b16eabcd6518348553e05a2adcc021d77877464e9466daac7c6fad9e55f87f2fffa5ffee9f267660017d049c66cd7f20bb63bee40b0d4c08e99a515af5370b08f5decf8ae6761db317d4b47fda60a34f77b7dbfc983934f49d239870274c477c1dd59cb986a88109bc9728d36e0024a24b4a3ade52f66dd1b7ff144d9b6072582a634f644adae8e9ea82fffa6d7dfeca6da6461979747393f9fd9d06f81035e5c4e079cd140a043d1908ba8a7f241bb91491852993d2663ff3c4ed5592f098dfb518e3781144cafe876b4f5b99903f8fc06002a258d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3435000988119473208, 0, '\x78019b7c3e943f72fdf7a4b4dfe779eef48acd381e33e30e836085d659cedbe74a784e361f6180892f8131664cae60606038c70424ce0af79d6370606038c438a18101005dd82064');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3435000988119473208, 1, '\x78019b3e0108264f3a2ffb36d4e2e095f9cfa79c65bac4d5b060d279f5df12d98ff76b5e9a729693012ca0a2fb33c2f44c5e2e50e0766663e65ca6435ae779eef48acd381e33838161c284430c0c0c87164c980000ea782827');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3435000988119473208, 2, '\x7801cd57dd6ee344146e2b7561b7a5c04a2ca885363bcbaab0a4c98cedf827121748454262595668b9a080aa893d49dd381e33b6db2d911f010945b2f895f87916232e79817d07b8851b3813c74e9a26a595f6a249a4c867e69cf3cd37df9c33fee6c9c22b836ca5ed8a30aab74e2216a6d9d2c2bfcbcb8b0b836c3537dbdce3b148b3e58e60cc5f5c5a82a19107eb05d1499a2de4f3d7f2f9ec71e00ad7ef8087472326ae5d5bfc63f5c957b7befdfdb3ef06d9f617311760ae77048f83b07ecc459789b08e4f7f689abdd0473eed31d444c3b828b971a30cf4e3450391769abd58060a99cd7d07255b5b65a45f07d96601e990b7c2fa30d95d05c3433d8c0069fadb62b78c301cadc018aa2287b55ddf8d5ceea3661f755d88dc44a17dc09cd863306e0b39827045ad10f8de0353f42518de8d050f58fd21156e08361a4592c71035cd2a6a51bbcbdbed7d7822355c45872e8c0af9886b38a9a20ef319d037cc4920452c422e60ae619986a5135daf290a219aae5651180946bbfbb00611cd9ee186fb018d4306b82311b32af26818ed47c2ed741804453deac7d4dbd1b0a5e186a9005601040a473a40f2e1ec30b66d164ab86308809b1f034eb978cd262da230bdc534c7a604620cdd989f47193ba9ba4a74b391acbdb40c0253e6eec911a805960f1ba5db66c336495b371d4ad5469afddd4781e01d417b90797a18321ff0b19caece1ef6f8502f209d3808b8886a36ef05b0c52dd773a3935a4e39a00fe114da6c1ff46577c31896a85a5835086c8c9eacadc903bb758ab45cec534a764b25e7c35787863352366a86d9d04d6dae92c7132e28644bb1daadb6a65f50c8863c808590dbb6c1a865287643d3986acaf33d53c846cd5209217a72e79ed4b13a7f4b4a213b2ddc2086661aedb6ade8c44ab37f26853c3d3c16f255dbc2a7a1e43b77a492df2a68f33888bdacc9f269ba531869d6e9c3d10ea1c821db73991f0143810b354a2118eb201fd7b7a18d4c1628c3501403941530d17365e985727644bd58761bfade47d8dee547f795bdc0f61fe00f0f3bc71fecbef3364a9e7976a9e864df0f323c1b63c87a3438e0824d03857dddbd34504b218d534095e4faf5b279fd30c8aaa75194877e0655c4be345570c480444355fe872af581f78962c57bbb5c03aa8e51f2ea6b25553f0f323207e43cae08bb34578054c51ac6d043cb4d5592cdcd92ab5f06d97a0143c4b27fc84bcfa83ce234fbb38fa466f2cb862c8b75052bc60e26f07b84ada6aa37b1be573fdb138b8e2f9d67b9801a873d5876cd59136a6a43b10c750fe68dbae2ec59c3fe28678d2f0ca0dafcfe049173e9e79a87493c8ea08f483d3bdc97d56ad4d68b669fdcbc290fdac6294a4af5c8e503277f8d3819179a19a418252913f5f57c520cb98cf348812a4a54ddd4cf27a5a8b54f8f94ed6d49ca1b0529f2fe178f95e2d088b668c8eaaebfe3f0b815a5d9a33e8a4e0249736183954d5e5b2b8513d86d1e437192b5867b0e93054bc1b8d6a882f0a0047d8aa85f01097e9eacae4a14afcf41013bdbe28febf95f9abd5f22c82dd3f94babbc5a7abc0349c7f9a140cafc0ea3204e92acacc8c46f4e252e55512c6562fd1f97d9cfae7fa49ac2eb1204dcbe2d71dc9d87638a81fb258672ada31d182128cd17a0a05291a95773cf8957a2f575697f6e643ffd4e74eb65f94e54f8142f45b9c7f3238fe9b7a28d8db232fdf4f5f0f31fd04e57e6');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3435000988119473208, 3, '\x78019b3e61c6b4f33c777ac5661c8f99798e552d860148c43a1e5e70082e3c0b2e1c8e2c3c1b2e9c832c3c072e5c8c2c3c1f269cbc195978015cf830b2f042b8f01964e14570e1cb40e1092000008d0b59f8');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 3435000988119473208, 4, '\x7801ed585b6f1b45148e9b40a0499c3440086d68d371d2b4c1b577f6be7986772478405c14ad77679dad9d1d333b4b5b22ff04a4489105420221c10fe1c188475ee0ad0f48fc11ceec7ad7eb4d7c49a54a5554fbc19a996fe6cc9cf39d33dff8fbd3d36773d2597fd9f359c8eb0e6dd388957e2f745cebf5e719714ba5d2dc59ff7a026dd280cc0330d75ce8f517424a83f979815b4a70e4b8c39fbe06c041bbf1949350b4cb83f1271d9ff941f375e8fae0eb88329b937a9b3aadb01e03766549b4ead2e8c758bc24fe8d5effc3137444438e0e90d3f649c05115757c171dc85892f42a0afdc021e8001b9669583ad6f59a6418b26ca80023ecd8e7210c7617174b7f2d3ffb6ee3873fbffcf1ac2f5dbce3901cdb9d23ca4871dbd69bb0edbd745293d1a813d61f53d6222c2c62edeb80dd49b121b77934f4098d78833ea9273f4b00bc3f06e8dadc6ed821a9fbc14397460dbe0ce04f52f023da18ae098d6c2f9eee989a63624f375ddb56b4baa43ab88165a23788ea3a362eeed65d8175e5b1eb7e0307f46900c60a0b9761daedb1d3c4a9c90c90d55eff9f1314d8c7104014f3661b4e03017689e7073e07d3e8e004b5fc00e28d42e788b8519bc0b8c3c40892b6956d0cdf7de8e2df42c74711a31d52ffd8667e087d36e782c8c000b38a1ab6d3a29e7728f85093aae8910fa34c34a59ad4ada2260908d038b689c144c442ca468825cb18abba029ce38cd8ad433826035ee6a8374074cb65914bfba983461343046c342db0b436dd9f377a7f94f4abe8ad2a62510061f8e2240b31843be7550816677eb349201ce8d80e22bbfd50952c55d24c1975bfaaa2b61df2c30990f2ea3508c7cd341cc25c56a6e268ac4f77ff3ab8ffbf57ee2fba5f24036401198d98a2c996a168f90c84941aa4a348694e5b0432d8923449b5345d9614155b7215254515c29cd4faa4c843264f30d29d810155441f43768b92512888b0b61f1e1e91361c80b38874cb37e62f97ba6f3dc715a5283ab8088a52ee8a5a5bcbaea89f5f4cad7fbbd72f8f3a766525b3f9d3d482fe0e64c0e7573303a61410a850c4a1cc8d593e283761e438241497494e794ce4596c8404c92ac3494005ac9b5ab7bcbe00c45b09c152e00e34dd06d4a5d19e771351b7b1118bb50158a8ba4d802ee5daef0d64dde6a6402e0f46625d7713a069472cec44c76a8a1828bb5bd0574d2b66728125888ba51d76b62e3be1fd4b278e513340f5190a148a5ce26c6d6524fee5ac8fc7ec799cb8c3e4366c7c367187bd3b80dd4d2d089903e22e73cb88badb06e48371c873f2ee2ea03f4dd17025e556151754aa35dd86a46143350dcf73641d5b75cf31886d19b2a3a92a51cca2729565040b2be317ce045e71e50accbb337e9e383a9905b3d3ebff9dd58cc4532fb1c60382999a6ec2db618cc44b01dd4a45a455e1e99331e1bcc493b5dd193c7a0f4aac7605dd3545e219428f9fd36f966c790d4fd52748bc21a4b22324dead94b1b1c41b0dc7de0cfedf03fffffbcaff89c4ce9c7b91fc326a165674131ee0c347d654892763783ccd2ef1521b13145e6e8fa9c22b96c4730aaf724f28bccba4eefde7b8a92c49374c79f45f88ddddeca6faed05d5fb07e7341e4299d15fa7d7f47dc880cfae64065cacf172049a45e3c5956a02d32ed478c0630563ac772b7b0b73a7f0f91f026b531a');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
