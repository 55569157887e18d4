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
INSERT INTO quorate.quorate_head VALUES ('retired', 1, 20000, 6, 2567441842871793551, 377, 210, 1798950590431, 740, '1798950589816402/base/16384/', '7726433945387304307/00000001/16384', 927418454994931217, 927418454763806680, 2, 20052, 0, 2830185226741926079, 2, 0);
INSERT INTO quorate.quorate_head VALUES ('default', 1, 20000, 169, -2292610073568458024, 21520, 3986, 1798950594557, 1098, '1798950589816402/base/16384/', '7726433945387304307/00000001/16384', 927418456218876700, 0, 0, 0, 120, 826892993796448234, 5, 14760);
INSERT INTO quorate.quorate_log VALUES ('retired', 1, -4217383122500263981, 78, 19, 1798950590240, '\x970093000100cf0cdeda2bc2569fd8009196a177cf28e320eaee07926b0101ce00325c799291049c01c4066265666f7265c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 2, 1116479496396445855, 97, 52, 1798950590273, '\x970193000100000090cf0cdeda2bd01d4e1100', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 3, -2810728735748320415, 178, 95, 1798950590316, '\x970093000100cf0f7e882fc5b7989fce148f51439196a177cf37119ee9487a7e5b0101ce00325cc79291049c01c4056166746572c4107468652065706f6368206368616e67650000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 4, -9076446265643579317, 219, 101, 1798950590322, '\x970093000100d3d8fe491b51bd1361ce28cac46e9196a177cf37119ee9487a7e5b0303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 5, 6395663257143712259, 336, 197, 1798950590418, '\x970093000100d38209fc35e164c84bce28cac46e9196a177cf39bb107ef00b70650101ce00325d2c929104950b9195c40e71756f726174652f6c6f636b732f030000c40e71756f726174652f6c6f636b7330919c01c40f71756f726174652f72657469726564c4000000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('retired', 6, 2567441842871793551, 377, 210, 1798950590431, '\x970093000100cf58c1f5d8c1119a03ce9e2c857e9196a177cf39bb107ef00b70650303009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 1, 8154057506051925575, 71, 21, 1798950590592, '\x970093000100cf0cdeda2c19113b1c009196a177cf2df9c0e45fc4a06e0101ce00325dda9291049c01c40c66697273742f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 2, -3027977079633766174, 146, 36, 1798950590607, '\x970093000100cf7129081986552647cecba453189196a177cf2df9c0e45fc4a06e0303ce00325dea919c01c40c66697273742f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 3, 5055442705163299826, 218, 43, 1798950590614, '\x970093000100d3d5fa76e3946798e2ce4cf0febf9196a177cf2df9c0e45fc4a06e0404ce00325df1919c01c40a66697273742f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 4, 2832551286738497195, 279, 51, 1798950590622, '\x970093000100cf46288a5aff992bf2cef65a1d149196a177cf2df9c0e45fc4a06e0505ce00325df9919602c40a66697273742f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 5, -9066037039189782613, 407, 59, 1798950590630, '\x970093000100cf274f3e63461faeabcebc3a74ed9196a177cf2df9c0e45fc4a06e0606ce00325e0191950b9195c40c66697273742f636f6c6f75720000c405677265656ec0929c01c40b66697273742f656d707479c4000000c2c200c2c2c2009c01c40b66697273742f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 6, 659309342841675799, 488, 67, 1798950590638, '\x970093000100d3822ef758c68f0fabce02bdc2489196a177cf2df9c0e45fc4a06e0707ce00325e09919c01c40e66697273742f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 7, 117289484938383108, 538, 72, 1798950590643, '\x970093000100cf0926565aa92ca017cead3e1a9d9196a177cf2df9c0e45fc4a06e0808ce00325e0e91940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 8, -5070348315620010735, 695, 84, 1798950590655, '\x970093000100cf01a0b22a45a40f04cead3e1a9d9196a177cf2df9c0e45fc4a06e0909ce00325e19919c01c41b71756f726174652f6c6f636b732f66697273742532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539302e363533353739322c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 9, -7760477969313912057, 971, 91, 1798950590662, '\x970093000100d3b9a281121ff81511ce31f077149196a177cf2df9c0e45fc4a06e0a0ace00325e2191950b9195c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f303030303030303030303030303030370400cf0cdeda2c19113b1ec0919c01c42b71756f726174652f6c6f636b732f66697273742532306c6f636b2f30303030303030303030303030303037c4677b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539302e363533353739322c227065726d697473223a312c2276616c7565223a226148523063446f764c325a70636e4e304f6a67774d44413d227dcf0cdeda2c19113b1e00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 10, -3652051265154921582, 1133, 97, 1798950590668, '\x970093000100d3944d3e6757ccab07ce057fc4659196a177cf2df9c0e45fc4a06e0b0bce00325e26919c01c42071756f726174652f6c6f636b732f666972737425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539302e363635313239322c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 11, 7601053111124569784, 1322, 103, 1798950590674, '\x970093000100d3cd514eb946eccb92ceba3caebd9196a177cf2df9c0e45fc4a06e0c0cce00325e2d91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a226669727374227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 12, 2824380609313985834, 1505, 114, 1798950590685, '\x970093000100cf697c5d884f752eb8ce585167b29196a177cf2df9c0e45fc4a06e0d0dce00325e3891950b90919c01c42471756f726174652f7374617475732f66697273742532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a226669727374206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 13, -6870584828707476585, 1701, 120, 1798950590691, '\x970093000100cf2732373330a9552acee129368e9196a177cf2df9c0e45fc4a06e0e0ece00325e3e91950b90919c01c42871756f726174652f7374617475732f666972737425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a226669727374206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 14, 5352470086345623200, 1844, 169, 1798950590740, '\x970093000100d3a0a6c7800db3eb97ce62e17efa9196a177cf154ad3a48f1b2a0a0101ce00325e6e9291049c01c44371756f726174652f6a6f62732f66697273742532306a6f622f776f726b6572732f333730303638323034666631316235632f326235303061396262663164323332392fc40e22636c69656e743a32353932392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 15, -1799726336001695757, 2567, 178, 1798950590749, '\x970093000100cf4a47cb2f578906a0ced7347c2f9196a177cf154ad3a48f1b2a0a0303ce00325e7791950b9295c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563020000c095c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f66697273742532306a6f622f76657273696f6e732f33373030363832303466663131623563c4f97b2270726f6772616d223a2233373030363832303466663131623563222c22686f6d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c4d57b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539302e373437353138332c2273747265616b5f7374617274223a313739383935303539302e373437353138337d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 16, 9106267507221418539, 3017, 286, 1798950590857, '\x970093000100d3e706166ec9b41ff3ce66e53cb79196a177cf2df9c0e45fc4a06e0f0fce00325ee491950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000ec0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501367b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539302e373437353138332c2273747265616b5f7374617274223a313739383935303539302e373437353138332c2272756e73223a5b7b227363686564756c6564223a313739383935303539302e302c2274726967676572223a226d616e75616c2d6261663433353730227d5d2c226c6173745f74726967676572223a226d616e75616c2d6261663433353730227d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 17, 8220846828516697995, 3171, 298, 1798950590869, '\x970093000100cf7e5ff60cfd9d522bce4f0e2e1a9196a177cf154ad3a48f1b2a0a0404ce00325ee9919c01c41a71756f726174652f6c6f636b732f66697273742532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539302e383632323830312c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 18, -5665688979477120594, 3794, 310, 1798950590881, '\x970093000100cf721650a276a2678bcec17c67d19196a177cf154ad3a48f1b2a0a0505ce00325ef891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f737461746502000fc0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c501e37b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539302e373437353138332c2273747265616b5f7374617274223a313739383935303539302e373437353138332c2272756e73223a5b7b227363686564756c6564223a313739383935303539302e302c2274726967676572223a226d616e75616c2d6261663433353730222c2273746172746564223a313739383935303539302e383737313532372c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353638323038363135303136302c22776f726b6572223a22636c69656e743a3235393239222c2273746172746564223a313739383935303539302e383737313532377d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6261663433353730222c226f776e6572223a2232623530306139626266316432333239222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 19, -3359290479811535932, 4560, 325, 1798950590896, '\x970093000100d3b15f6de42a6bb9aececdd9db379196a177cf154ad3a48f1b2a0a0606ce00325f0891950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020011c0929c01c41a71756f726174652f72756e732f66697273742532306a6f622f30c4ef7b226964223a226669727374206a6f622f323032372d30312d30335430343a32393a35305a2f6d616e75616c2d6261663433353730222c227363686564756c6564223a22323032372d30312d30335430343a32393a35305a222c2273746172746564223a22323032372d30312d30335430343a32393a35302e3837373135335a222c22656e646564223a22323032372d30312d30335430343a32393a35302e3839303632315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3235393239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5015a7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539302e373437353138332c2273747265616b5f7374617274223a313739383935303539302e373437353138332c226c6173745f74726967676572223a226d616e75616c2d6261663433353730222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935303539302e302c226f776e6572223a2232623530306139626266316432333239222c226c6173745f656e646564223a313739383935303539302e383930363231327d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 20, 1231935014461650890, 4615, 331, 1798950590902, '\x970093000100d3d161671b5d7b5bc4ce8e25a7e79196a177cf154ad3a48f1b2a0a0707ce00325f11919327cf0cdeda2c19113b22c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 21, 267646552213570686, 4670, 418, 1798950590989, '\x970093000100cf1118b65e5b5a37cace88c5ff059196a177cf154ad3a48f1b2a0a0808ce00325f67919327cf0cdeda2c19113b21c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 22, 7299162384229508957, 4711, 427, 1798950590998, '\x970093000100cf03b6df1f060c447ece26eab8129196a177cf154ad3a48f1b2a0a0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 23, -4116804659689074558, 5214, 437, 1798950591008, '\x970093000100cf654bd5840de4a75dce26eab8129196a177cf2df9c0e45fc4a06e1010ce00325f7b91950b9195c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465020012c0919c01c41e71756f726174652f6a6f62732f66697273742532306a6f622f7374617465c5016b7b226e616d65223a226669727374206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539302e373437353138332c2273747265616b5f7374617274223a313739383935303539302e373437353138332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6261663433353730222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935303539302e302c226f776e6572223a2232623530306139626266316432333239222c226c6173745f656e646564223a313739383935303539302e383930363231327d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 24, 6620352152466759373, 5272, 443, 1798950591014, '\x970093000100d3c6de2bf9498f5082cec19b6c989196a177cf2df9c0e45fc4a06e1111ce00325f81919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 25, 4845561435931172454, 5330, 455, 1798950591026, '\x970093000100cf5be03734dfc61ecdcec19b6c989196a177cf2df9c0e45fc4a06e1212ce00325f8d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 26, -3218400131353948226, 5388, 463, 1798950591034, '\x970093000100cf433ee473fe025e66cec19b6c989196a177cf2df9c0e45fc4a06e1313ce00325f95919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 27, -5602873161743345198, 5446, 468, 1798950591039, '\x970093000100d3d355f221e193cfbecec19b6c989196a177cf2df9c0e45fc4a06e1414ce00325f9a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 28, 4665975471075246961, 5504, 475, 1798950591046, '\x970093000100d3b23e988b70b7d9d2cec19b6c989196a177cf2df9c0e45fc4a06e1515ce00325fa1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 29, 157576254826698098, 5562, 487, 1798950591058, '\x970093000100cf40c0dff834204371cec19b6c989196a177cf2df9c0e45fc4a06e1616ce00325fad919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 30, 3732542895222364959, 5620, 495, 1798950591066, '\x970093000100cf022fd2c4d5fb5572cec19b6c989196a177cf2df9c0e45fc4a06e1717ce00325fb5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 31, -2165056941663347250, 5678, 503, 1798950591074, '\x970093000100cf33cca7fcc2a31b1fcec19b6c989196a177cf2df9c0e45fc4a06e1818ce00325fbd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 32, 5095640904593837254, 5736, 511, 1798950591082, '\x970093000100d3e1f42c2eb9a99dcecec19b6c989196a177cf2df9c0e45fc4a06e1919ce00325fc5919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 33, 8699234384338846676, 5794, 519, 1798950591090, '\x970093000100cf46b75a67a5440cc6cec19b6c989196a177cf2df9c0e45fc4a06e1a1ace00325fcd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 34, -2754965613791433679, 5852, 525, 1798950591096, '\x970093000100cf78b9e395006183d4cec19b6c989196a177cf2df9c0e45fc4a06e1b1bce00325fd1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 35, -3069385291180696730, 5910, 531, 1798950591102, '\x970093000100d3d9c4655ee58bac31cec19b6c989196a177cf2df9c0e45fc4a06e1c1cce00325fd9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 36, -3470955729230367152, 5968, 538, 1798950591109, '\x970093000100d3d5675a57085d9b66cec19b6c989196a177cf2df9c0e45fc4a06e1d1dce00325fdc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 37, -6081730026891946728, 6026, 550, 1798950591121, '\x970093000100d3cfd4b027781df650cec19b6c989196a177cf2df9c0e45fc4a06e1e1ece00325fe9919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 38, -6176776985862336245, 6084, 559, 1798950591130, '\x970093000100d3ab995ac34f475518cec19b6c989196a177cf2df9c0e45fc4a06e1f1fce00325ff4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 39, -2455170234330097297, 6142, 565, 1798950591136, '\x970093000100d3aa47ae0eacde110bcec19b6c989196a177cf2df9c0e45fc4a06e2020ce00325ff8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 40, -977142223279769887, 6200, 572, 1798950591143, '\x970093000100d3dded7bae0fa4596fcec19b6c989196a177cf2df9c0e45fc4a06e2121ce00326001919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 41, -8957870816200431263, 6258, 586, 1798950591157, '\x970093000100d3f2707e53365fb6e1cec19b6c989196a177cf2df9c0e45fc4a06e2222ce0032600f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 42, -7802363538938108437, 6316, 591, 1798950591162, '\x970093000100d383af3ff41888e961cec19b6c989196a177cf2df9c0e45fc4a06e2323ce00326015919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 43, -4825929654691280146, 6374, 595, 1798950591166, '\x970093000100d393b86fb3352265ebcec19b6c989196a177cf2df9c0e45fc4a06e2424ce00326018919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 44, 1230709246623676618, 6432, 608, 1798950591179, '\x970093000100d3bd06da8c451a4aeecec19b6c989196a177cf2df9c0e45fc4a06e2525ce00326025919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 45, 8835157103532604950, 6490, 619, 1798950591190, '\x970093000100cf11145b8a0acaf8cacec19b6c989196a177cf2df9c0e45fc4a06e2626ce00326031919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 46, -8164185542249680696, 6548, 625, 1798950591196, '\x970093000100cf7a9cc89332d47e16cec19b6c989196a177cf2df9c0e45fc4a06e2727ce00326035919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 47, -7315418298252305395, 6606, 634, 1798950591205, '\x970093000100d38eb2fc8149d3f0c8cec19b6c989196a177cf2df9c0e45fc4a06e2828ce0032603f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 48, -2514546198485159226, 6664, 643, 1798950591214, '\x970093000100d39a7a69d105475c0dcec19b6c989196a177cf2df9c0e45fc4a06e2929ce00326049919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 49, -7146264659608215650, 6722, 655, 1798950591226, '\x970093000100d3dd1a898e1bfbb2c6cec19b6c989196a177cf2df9c0e45fc4a06e2a2ace00326054919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 50, -3111359689867197535, 6780, 666, 1798950591237, '\x970093000100d39cd35e27951fdf9ecec19b6c989196a177cf2df9c0e45fc4a06e2b2bce00326060919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 51, -3514416613791173845, 6838, 678, 1798950591249, '\x970093000100d3d4d23ad8c4ff03a1cec19b6c989196a177cf2df9c0e45fc4a06e2c2cce0032606b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 52, -6171653455050493440, 6896, 688, 1798950591259, '\x970093000100d3cf3a48b5be3ef32bcec19b6c989196a177cf2df9c0e45fc4a06e2d2dce00326075919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 53, -5769531140705111480, 6954, 705, 1798950591276, '\x970093000100d3aa59e1e1a6e73200cec19b6c989196a177cf2df9c0e45fc4a06e2e2ece00326081919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 54, -5931825381361792348, 7012, 711, 1798950591282, '\x970093000100d3afee81feedb7b248cec19b6c989196a177cf2df9c0e45fc4a06e2f2fce0032608d919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 55, 7499474400560660072, 7070, 723, 1798950591294, '\x970093000100d3adadec3e6a48caa4cec19b6c989196a177cf2df9c0e45fc4a06e3030ce00326099919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 56, 2553930269122410575, 7128, 731, 1798950591302, '\x970093000100cf68137c3bbf8dbe68cec19b6c989196a177cf2df9c0e45fc4a06e3131ce003260a1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 57, 1799994824287412098, 7186, 742, 1798950591313, '\x970093000100cf2371620c6828b84fcec19b6c989196a177cf2df9c0e45fc4a06e3232ce003260ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 58, -7466568553494750097, 7244, 750, 1798950591321, '\x970093000100cf18faddc183315f82cec19b6c989196a177cf2df9c0e45fc4a06e3333ce003260b3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 59, 3532509775340110844, 7302, 759, 1798950591330, '\x970093000100d398616b75cdd7dc6fcec19b6c989196a177cf2df9c0e45fc4a06e3434ce003260bc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 60, -98108614418762057, 7360, 762, 1798950591333, '\x970093000100cf3105feecb4be03fccec19b6c989196a177cf2df9c0e45fc4a06e3535ce003260c0919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 61, 7566857349141081478, 7418, 770, 1798950591341, '\x970093000100d3fea372bc2829f6b7cec19b6c989196a177cf2df9c0e45fc4a06e3636ce003260c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 62, -1531177952993835721, 7476, 776, 1798950591347, '\x970093000100cf6902e0ab099bad86cec19b6c989196a177cf2df9c0e45fc4a06e3737ce003260ca919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 63, 4004024609695779105, 7534, 785, 1798950591356, '\x970093000100d3eac029c3a7e48537cec19b6c989196a177cf2df9c0e45fc4a06e3838ce003260d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 64, 4050527354467645199, 7592, 791, 1798950591362, '\x970093000100cf3791272b14d6c921cec19b6c989196a177cf2df9c0e45fc4a06e3939ce003260dd919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 65, 565170220286206713, 7650, 798, 1798950591369, '\x970093000100cf38365d2b140bf70fcec19b6c989196a177cf2df9c0e45fc4a06e3a3ace003260e4919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 66, 7792208915017217173, 7708, 802, 1798950591373, '\x970093000100cf07d7e35229c9e2f9cec19b6c989196a177cf2df9c0e45fc4a06e3b3bce003260e8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 67, -7768068341519485272, 7766, 811, 1798950591382, '\x970093000100cf6c237cb92b3bb495cec19b6c989196a177cf2df9c0e45fc4a06e3c3cce003260f1919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 68, 5759879666306838033, 7824, 818, 1798950591389, '\x970093000100d39432470018c5f6a8cec19b6c989196a177cf2df9c0e45fc4a06e3d3dce003260f8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 69, -548926470254702305, 7882, 822, 1798950591393, '\x970093000100cf4fef340a1336ee11cec19b6c989196a177cf2df9c0e45fc4a06e3e3ece003260fc919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 70, 258114105976369124, 7940, 830, 1798950591401, '\x970093000100d3f861d2489ca8d11fcec19b6c989196a177cf2df9c0e45fc4a06e3f3fce00326103919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 71, 4273344795959068593, 7998, 840, 1798950591411, '\x970093000100cf039501696e3d2fe4cec19b6c989196a177cf2df9c0e45fc4a06e4040ce0032610e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 72, -6593789170210538440, 8056, 850, 1798950591421, '\x970093000100cf3b4df87365e787b1cec19b6c989196a177cf2df9c0e45fc4a06e4141ce00326118919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 73, -5442416550678499467, 8114, 854, 1798950591425, '\x970093000100d3a47e27af61c87c38cec19b6c989196a177cf2df9c0e45fc4a06e4242ce0032611c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 74, 6283946308895855409, 8188, 1864, 1798950592435, '\x970093000100d3b478a6fb7919ef75cec19b6c989196a177cf2df9c0e45fc4a06e4343ce0032650b919c01c40d7365636f6e642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 75, -8722053559960183716, 8264, 1875, 1798950592446, '\x970093000100cf57350fdfc95d5331ceac8ed9ff9196a177cf2df9c0e45fc4a06e4444ce00326519919c01c40d7365636f6e642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 76, 8274829696528918400, 8337, 1886, 1798950592457, '\x970093000100d386f50a7fa6a45c5cce2745883d9196a177cf2df9c0e45fc4a06e4545ce00326524919c01c40b7365636f6e642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 77, -3609806923782664178, 8399, 1894, 1798950592465, '\x970093000100cf72d619c45e75a780ce33322a9a9196a177cf2df9c0e45fc4a06e4646ce0032652c919602c40b7365636f6e642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 78, 4095277565669750218, 8530, 1899, 1798950592470, '\x970093000100d3cde763ba7830500ece174f912c9196a177cf2df9c0e45fc4a06e4747ce0032653191950b9195c40d7365636f6e642f636f6c6f75720000c405677265656ec0929c01c40c7365636f6e642f656d707479c4000000c2c200c2c2c2009c01c40c7365636f6e642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 79, 7448150932702602245, 8612, 1907, 1798950592478, '\x970093000100cf38d5593f8e5f35cace46f31e299196a177cf2df9c0e45fc4a06e4848ce00326539919c01c40f7365636f6e642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 80, 7887335828544600346, 8662, 1916, 1798950592487, '\x970093000100cf675d25cfb13ba405ce6ba8ea279196a177cf2df9c0e45fc4a06e4949ce0032654191940ec0cd138ec00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 112, 1430169608731596421, 14296, 2374, 1798950592945, '\x970093000100d3df6c900b60b19fedcebf4f73d79196a177cf2df9c0e45fc4a06e6161ce0032670b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 81, 3071244719500218479, 8820, 1921, 1798950592492, '\x970093000100cf6d757225ac9cb91ace6ba8ea279196a177cf2df9c0e45fc4a06e4a4ace00326547919c01c41c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2fc4447b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539322e343931333939382c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 82, -1544872465075765677, 9098, 1931, 1798950592502, '\x970093000100cf2a9f40ccdc1ad06fce23b3afd99196a177cf2df9c0e45fc4a06e4b4bce0032655091950b9195c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f303030303030303030303030303031630400cf0cdeda2c19113b24c0919c01c42c71756f726174652f6c6f636b732f7365636f6e642532306c6f636b2f30303030303030303030303030303163c4677b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539322e343931333939382c227065726d697473223a312c2276616c7565223a226148523063446f764c334e6c593239755a446f344d444177227dcf0cdeda2c19113b2400c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 83, 6961912300073061095, 9261, 1935, 1798950592506, '\x970093000100d3ea8f82ad97e07e53ce6d8645679196a177cf2df9c0e45fc4a06e4c4cce00326555919c01c42171756f726174652f6c6f636b732f7365636f6e6425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539322e353035333437372c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 84, -8049360094066494684, 9451, 1943, 1798950592514, '\x970093000100cf609dae59e3470ae7ce06b6acf59196a177cf2df9c0e45fc4a06e4d4dce0032655d91950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4117b226e616d65223a227365636f6e64227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 85, 1969801085318116836, 9636, 1956, 1798950592527, '\x970093000100d3904aeda44bf63324cefaa9a4349196a177cf2df9c0e45fc4a06e4e4ece0032656a91950b90919c01c42571756f726174652f7374617475732f7365636f6e642532306f7574626f782f6f7574626f78c44c7b2274797065223a226f7574626f78222c226e616d65223a227365636f6e64206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 86, -490259733681623306, 9834, 1963, 1798950592534, '\x970093000100cf1b5623a69090b5e4ceaae0ef059196a177cf2df9c0e45fc4a06e4f4fce0032657191950b90919c01c42971756f726174652f7374617475732f7365636f6e6425323064617461626173652f696e2d646f756274c4557b2274797065223a22696e2d646f756274222c226e616d65223a227365636f6e64206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 87, -1913063099485617784, 9978, 1977, 1798950592548, '\x970093000100d3f9323f5ea63aaef6ce5dac283b9196a177cf39b0c802d126b7400101ce0032657e9291049c01c44471756f726174652f6a6f62732f7365636f6e642532306a6f622f776f726b6572732f356561343330316632653330333564362f353032356533616633366461366538372fc40e22636c69656e743a32353932392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 88, 3657266052808630127, 10707, 1988, 1798950592559, '\x970093000100d3e5736f3f32408188ce5fa780a29196a177cf39b0c802d126b7400303ce0032658991950b9295c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436020000c095c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020000c0929c01c43371756f726174652f6a6f62732f7365636f6e642532306a6f622f76657273696f6e732f35656134333031663265333033356436c4fa7b2270726f6772616d223a2235656134333031663265333033356436222c22686f6d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c4d67b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539322e353537393132332c2273747265616b5f7374617274223a313739383935303539322e353537393132337d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 89, -7834630989549119779, 11160, 2095, 1798950592666, '\x970093000100cf32c1381916c0df6fce5c9d597c9196a177cf2df9c0e45fc4a06e5050ce003265f591950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020023c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501377b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539322e353537393132332c2273747265616b5f7374617274223a313739383935303539322e353537393132332c2272756e73223a5b7b227363686564756c6564223a313739383935303539322e302c2274726967676572223a226d616e75616c2d3139303533623239227d5d2c226c6173745f74726967676572223a226d616e75616c2d3139303533623239227d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 90, 7504872632336661077, 11314, 2102, 1798950592673, '\x970093000100d39345cc9fe9a856ddce17165f5d9196a177cf39b0c802d126b7400404ce003265fb919c01c41b71756f726174652f6c6f636b732f7365636f6e642532306a6f622fc4437b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539322e3637323132322c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 91, 810430632276714835, 11940, 2110, 1798950592681, '\x970093000100cf6826a9e586fa3a55ce07c3fdbb9196a177cf39b0c802d126b7400505ce0032660491950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020024c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c501e47b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539322e353537393132332c2273747265616b5f7374617274223a313739383935303539322e353537393132332c2272756e73223a5b7b227363686564756c6564223a313739383935303539322e302c2274726967676572223a226d616e75616c2d3139303533623239222c2273746172746564223a313739383935303539322e363830323833352c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353638323038363135303138312c22776f726b6572223a22636c69656e743a3235393239222c2273746172746564223a313739383935303539322e363830323833357d7d5d2c226c6173745f74726967676572223a226d616e75616c2d3139303533623239222c226f776e6572223a2235303235653361663336646136653837222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 92, 8016228029819455482, 12711, 2123, 1798950592694, '\x970093000100cf0b3f3a5dbff2e553ce1ecebb0c9196a177cf39b0c802d126b7400606ce0032661191950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020026c0929c01c41b71756f726174652f72756e732f7365636f6e642532306a6f622f30c4f07b226964223a227365636f6e64206a6f622f323032372d30312d30335430343a32393a35325a2f6d616e75616c2d3139303533623239222c227363686564756c6564223a22323032372d30312d30335430343a32393a35325a222c2273746172746564223a22323032372d30312d30335430343a32393a35322e3638303238345a222c22656e646564223a22323032372d30312d30335430343a32393a35322e3639303532355a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3235393239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5015b7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539322e353537393132332c2273747265616b5f7374617274223a313739383935303539322e353537393132332c226c6173745f74726967676572223a226d616e75616c2d3139303533623239222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935303539322e302c226f776e6572223a2235303235653361663336646136653837222c226c6173745f656e646564223a313739383935303539322e363930353234387d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 93, -3728463373028895424, 12766, 2127, 1798950592698, '\x970093000100cf6f3f5cebdbeb07facee11109ac9196a177cf39b0c802d126b7400707ce00326615919327cf0cdeda2c19113b28c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 94, 598166291886729205, 12821, 2225, 1798950592796, '\x970093000100d3cc41d651048ed540ce1170f0249196a177cf39b0c802d126b7400808ce00326677919327cf0cdeda2c19113b27c20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 95, 75234074964291783, 12862, 2239, 1798950592810, '\x970093000100cf084d1d12c08567f5ce6a6caa6a9196a177cf39b0c802d126b7400909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 96, 4051112438081061076, 13368, 2257, 1798950592828, '\x970093000100cf010b48fe194070c7ce6a6caa6a9196a177cf2df9c0e45fc4a06e5151ce0032669391950b9195c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465020027c0919c01c41f71756f726174652f6a6f62732f7365636f6e642532306a6f622f7374617465c5016c7b226e616d65223a227365636f6e64206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539322e353537393132332c2273747265616b5f7374617274223a313739383935303539322e353537393132332c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d3139303533623239222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935303539322e302c226f776e6572223a2235303235653361663336646136653837222c226c6173745f656e646564223a313739383935303539322e363930353234387d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 97, 6202067917743644913, 13426, 2263, 1798950592834, '\x970093000100cf3838714c78fd00d4cebf4f73d79196a177cf2df9c0e45fc4a06e5252ce0032669c919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 98, 354525561954386407, 13484, 2270, 1798950592841, '\x970093000100cf56122be945f4e0f1cebf4f73d79196a177cf2df9c0e45fc4a06e5353ce003266a2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 99, 6833921090035039914, 13542, 2279, 1798950592850, '\x970093000100cf04eb871ec81641e7cebf4f73d79196a177cf2df9c0e45fc4a06e5454ce003266ab919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 100, -1819622026075153658, 13600, 2282, 1798950592853, '\x970093000100cf5ed6f7061296beaacebf4f73d79196a177cf2df9c0e45fc4a06e5555ce003266af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 101, -3025528257830047179, 13658, 2291, 1798950592862, '\x970093000100d3e6bf676876505b06cebf4f73d79196a177cf2df9c0e45fc4a06e5656ce003266b7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 102, 783170534420005700, 13716, 2298, 1798950592869, '\x970093000100d3d6032a1456223235cebf4f73d79196a177cf2df9c0e45fc4a06e5757ce003266bf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 103, 768524725071433138, 13774, 2307, 1798950592878, '\x970093000100cf0ade61739ea84344cebf4f73d79196a177cf2df9c0e45fc4a06e5858ce003266c7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 104, -7366047409030690479, 13832, 2310, 1798950592881, '\x970093000100cf0aaa592a66fccdb2cebf4f73d79196a177cf2df9c0e45fc4a06e5959ce003266cb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 105, 3109819065360293429, 13890, 2319, 1798950592890, '\x970093000100d399c68ae8920a0951cebf4f73d79196a177cf2df9c0e45fc4a06e5a5ace003266d3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 106, -3710552342171920400, 13948, 2323, 1798950592894, '\x970093000100cf2b284bf6a2899e35cebf4f73d79196a177cf2df9c0e45fc4a06e5b5bce003266d7919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 107, -7477630889536300653, 14006, 2338, 1798950592909, '\x970093000100d3cc81784ddc5957f0cebf4f73d79196a177cf2df9c0e45fc4a06e5c5cce003266e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 108, 107260964043481397, 14064, 2342, 1798950592913, '\x970093000100d3983a1e52fbb35993cebf4f73d79196a177cf2df9c0e45fc4a06e5d5dce003266eb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 109, -6149089485222284893, 14122, 2361, 1798950592932, '\x970093000100cf017d11474c13e135cebf4f73d79196a177cf2df9c0e45fc4a06e5e5ece003266fb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 110, -6280502918555525880, 14180, 2366, 1798950592937, '\x970093000100d3aaaa0bb1453c71a3cebf4f73d79196a177cf2df9c0e45fc4a06e5f5fce00326703919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 111, -2347342927225577491, 14238, 2370, 1798950592941, '\x970093000100d3a8d72bdf00b19d08cebf4f73d79196a177cf2df9c0e45fc4a06e6060ce00326707919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 113, 8786696423594586763, 14354, 2378, 1798950592949, '\x970093000100cf13d8fbae89019685cebf4f73d79196a177cf2df9c0e45fc4a06e6262ce0032670f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 114, -89058675529414697, 14412, 2385, 1798950592956, '\x970093000100cf79f09dd7e58cf28bcebf4f73d79196a177cf2df9c0e45fc4a06e6363ce00326712919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 115, 4958466444486425357, 14470, 2391, 1798950592962, '\x970093000100d3fec3999b40e707d7cebf4f73d79196a177cf2df9c0e45fc4a06e6464ce0032671b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 116, 3856997244447135510, 14528, 2399, 1798950592970, '\x970093000100cf44d002f5ce4ebb0dcebf4f73d79196a177cf2df9c0e45fc4a06e6565ce00326723919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 117, 6694528161848258844, 14586, 2406, 1798950592977, '\x970093000100cf3586ce8efeee9716cebf4f73d79196a177cf2df9c0e45fc4a06e6666ce0032672b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 118, -5978744369031848175, 14644, 2410, 1798950592981, '\x970093000100cf5ce7bde4e1d0711ccebf4f73d79196a177cf2df9c0e45fc4a06e6767ce0032672f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 119, 8895486646886753541, 14702, 2418, 1798950592989, '\x970093000100d3ad073bac50fd5f11cebf4f73d79196a177cf2df9c0e45fc4a06e6868ce00326737919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 120, 7472604086860406083, 14760, 2422, 1798950592993, '\x970093000100cf7b731df99bea6505cebf4f73d79196a177cf2df9c0e45fc4a06e6969ce0032673b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 121, 2226807889534809827, 14818, 2427, 1798950592998, '\x970093000100cf67b405d350725d43cebf4f73d79196a177cf2df9c0e45fc4a06e6a6ace0032673f919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 122, 6846982710457138488, 14876, 2432, 1798950593003, '\x970093000100cf1ee735fa36c276e3cebf4f73d79196a177cf2df9c0e45fc4a06e6b6bce00326744919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 123, -1923842507250974968, 14934, 2442, 1798950593013, '\x970093000100cf5f055e7f9009fd38cebf4f73d79196a177cf2df9c0e45fc4a06e6c6cce00326747919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 124, 4207928796344796087, 14992, 2449, 1798950593020, '\x970093000100d3e54d236ebf823f08cebf4f73d79196a177cf2df9c0e45fc4a06e6d6dce00326751919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 125, 6333627350505999847, 15050, 2461, 1798950593032, '\x970093000100cf3a6590f21a44c3b7cebf4f73d79196a177cf2df9c0e45fc4a06e6e6ece0032675b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 126, 6197134901100381177, 15108, 2473, 1798950593044, '\x970093000100cf57e59084ae9bcde7cebf4f73d79196a177cf2df9c0e45fc4a06e6f6fce0032676b919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 127, 256904386838595095, 15166, 2485, 1798950593056, '\x970093000100cf5600a55bd54383f9cebf4f73d79196a177cf2df9c0e45fc4a06e7070ce00326772919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 128, 5063989474276616612, 15224, 2490, 1798950593061, '\x970093000100cf0390b52dbec10617cebf4f73d79196a177cf2df9c0e45fc4a06e7171ce0032677e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 129, 4784528173805475298, 15282, 2501, 1798950593072, '\x970093000100cf4646e798c09329a4cebf4f73d79196a177cf2df9c0e45fc4a06e7272ce0032678a919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 130, -530018766480559145, 15340, 2508, 1798950593079, '\x970093000100cf42660f06498615e2cebf4f73d79196a177cf2df9c0e45fc4a06e7373ce00326790919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 131, -3572451036560761684, 15398, 2522, 1798950593093, '\x970093000100d3f8a4febd73a2b3d7cebf4f73d79196a177cf2df9c0e45fc4a06e7474ce0032679e919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 132, -225183188851789492, 15456, 2527, 1798950593098, '\x970093000100d3ce6c1ab5bc51dcaccebf4f73d79196a177cf2df9c0e45fc4a06e7575ce003267a3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 133, 7638855701831628888, 15514, 2531, 1798950593102, '\x970093000100d3fcdffd153319714ccebf4f73d79196a177cf2df9c0e45fc4a06e7676ce003267a8919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 134, 8963710757092433460, 15572, 2539, 1798950593110, '\x970093000100cf6a02aac9d6243858cebf4f73d79196a177cf2df9c0e45fc4a06e7777ce003267af919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 135, 4870715276256396934, 15630, 2542, 1798950593113, '\x970093000100cf7c657f7119d79e34cebf4f73d79196a177cf2df9c0e45fc4a06e7878ce003267b3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 136, -367898974768845171, 15688, 2554, 1798950593125, '\x970093000100cf439841bcd354c686cebf4f73d79196a177cf2df9c0e45fc4a06e7979ce003267be919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 137, 7170535206635000561, 15746, 2566, 1798950593137, '\x970093000100d3fae4f5d4e7ac2e8dcebf4f73d79196a177cf2df9c0e45fc4a06e7a7ace003267ca919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 138, 2117276665622600612, 15804, 2571, 1798950593142, '\x970093000100cf6382dbc780e952f1cebf4f73d79196a177cf2df9c0e45fc4a06e7b7bce003267cf919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 139, 1618692376762992026, 15862, 2578, 1798950593149, '\x970093000100cf1d6213e8d9a89ba4cebf4f73d79196a177cf2df9c0e45fc4a06e7c7cce003267d6919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 140, 6720777133870504627, 15920, 2587, 1798950593158, '\x970093000100cf1676c023f597459acebf4f73d79196a177cf2df9c0e45fc4a06e7d7dce003267df919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 141, 7181535927195498349, 15978, 2590, 1798950593161, '\x970093000100cf5d44ff31eeeb5ab3cebf4f73d79196a177cf2df9c0e45fc4a06e7e7ece003267e3919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 142, -6770155976001139802, 16036, 2599, 1798950593170, '\x970093000100cf63a9f0e05a31776dcebf4f73d79196a177cf2df9c0e45fc4a06e7f7fce003267eb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 143, -3942943572148436806, 16096, 2609, 1798950593180, '\x970093000100d3a20b93027876cba6cebf4f73d79196a177cf2df9c0e45fc4a06ecc80cc80ce003267f2919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 144, 5974133910183464374, 16156, 2615, 1798950593186, '\x970093000100d3c947d9b634aec0bacebf4f73d79196a177cf2df9c0e45fc4a06ecc81cc81ce003267fb919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 145, 4867052515169418545, 16216, 2618, 1798950593189, '\x970093000100cf52e863239519cdb6cebf4f73d79196a177cf2df9c0e45fc4a06ecc82cc82ce003267fe919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 146, -5144061329674569131, 16276, 2627, 1798950593198, '\x970093000100cf438b3e79cdd83d31cebf4f73d79196a177cf2df9c0e45fc4a06ecc83cc83ce00326807919602c4076e6f7468696e67c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 147, -4387095389468599641, 16351, 3633, 1798950594204, '\x970093000100d3b89c9f799dec7a55cebf4f73d79196a177cf2df9c0e45fc4a06ecc84cc84ce00326bf7919c01c40c74686972642f636f6c6f7572c4037265640000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 148, 847366548523133351, 16428, 3640, 1798950594211, '\x970093000100d3c31de7fcb2f85aa7ce8d44026b9196a177cf2df9c0e45fc4a06ecc85cc85ce00326bfe919c01c40c74686972642f636f6c6f7572c405677265656e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 149, -2583021309532018455, 16502, 3646, 1798950594217, '\x970093000100cf0bc27362e74529a7ce76b6dd949196a177cf2df9c0e45fc4a06ecc86cc86ce00326c04919c01c40a74686972642f676f6e65c404736f6f6e0000c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 150, 4455956764670175297, 16565, 3650, 1798950594221, '\x970093000100d3dc2743cdee1468e9ce1e0f6ea09196a177cf2df9c0e45fc4a06ecc87cc87ce00326c08919602c40a74686972642f676f6e65c0c200000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 151, 2217548949991768514, 16695, 3654, 1798950594225, '\x970093000100cf3dd6bd119caa2841ce6fd0d4a89196a177cf2df9c0e45fc4a06ecc88cc88ce00326c0c91950b9195c40c74686972642f636f6c6f75720000c405677265656ec0929c01c40b74686972642f656d707479c4000000c2c200c2c2c2009c01c40b74686972642f6279746573c40200ff0000c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 152, 2211006361238513577, 16778, 3662, 1798950594233, '\x970093000100cf1ec651055c4cc1c2ce2700e20d9196a177cf2df9c0e45fc4a06ecc89cc89ce00326c14919c01c40e74686972642f6578706972696e67c4056c6174657200ce05265c00c2c200c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 153, 3724950673237300622, 16830, 3666, 1798950594237, '\x970093000100cf1eaf129235c027a9cebf29aebe9196a177cf2df9c0e45fc4a06ecc8acc8ace00326c1891940ec0cd138dc00001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 154, -7633496948979638150, 16988, 3670, 1798950594241, '\x970093000100cf33b1aee6d429558ecebf29aebe9196a177cf2df9c0e45fc4a06ecc8bcc8bce00326c1c919c01c41b71756f726174652f6c6f636b732f74686972642532306c6f636b2fc4437b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539342e3234303633362c227065726d697473223a317d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 155, -1176480848604049848, 17265, 3674, 1798950594245, '\x970093000100d396105ef80a0a607ace312ca62a9196a177cf2df9c0e45fc4a06ecc8ccc8cce00326c2091950b9195c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f303030303030303030303030303033310400cf0cdeda2c19113b2ac0919c01c42b71756f726174652f6c6f636b732f74686972642532306c6f636b2f30303030303030303030303030303331c4667b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539342e3234303633362c227065726d697473223a312c2276616c7565223a226148523063446f764c33526f61584a6b4f6a67774d44413d227dcf0cdeda2c19113b2a00c2c200c2c2c20090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 156, 8898278065817935232, 17429, 3677, 1798950594248, '\x970093000100d3efac4ce6c5e7ce48ce0ad09efd9196a177cf2df9c0e45fc4a06ecc8dcc8dce00326c23919c01c42071756f726174652f6c6f636b732f746869726425323073656d6170686f72652fc4447b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539342e323437313235342c227065726d697473223a327d00ce05265c00c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 157, -5943614000517265410, 17620, 3683, 1798950594254, '\x970093000100cf7b7d08c179ba5d80ce7b6f3bfb9196a177cf2df9c0e45fc4a06ecc8ecc8ece00326c2991950b90929c01c41771756f726174652f67726f7570732f776f726b6572732fc4107b226e616d65223a227468697264227d00ce05265c00c2c300c2c2c200950b9195c41b71756f726174652f67726f7570732f776f726b6572732f76696577030300c0919c01c41b71756f726174652f67726f7570732f776f726b6572732f76696577c4000000c2c200c2c3c200900090000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 158, -2672290579971718729, 17805, 3691, 1798950594262, '\x970093000100d3ad840a8ea12147fece6d37a7619196a177cf2df9c0e45fc4a06ecc8fcc8fce00326c3191950b90919c01c42471756f726174652f7374617475732f74686972642532306f7574626f782f6f7574626f78c44b7b2274797065223a226f7574626f78222c226e616d65223a227468697264206f7574626f78222c226261636b6c6f67223a322c226f6c64657374223a3130302e352c2264656164223a317d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 159, -6563156519698874292, 18003, 3699, 1798950594270, '\x970093000100d3daea1de03c29c1b7ce4ff83a5a9196a177cf2df9c0e45fc4a06ecc90cc90ce00326c3891950b90919c01c42871756f726174652f7374617475732f746869726425323064617461626173652f696e2d646f756274c4547b2274797065223a22696e2d646f756274222c226e616d65223a227468697264206461746162617365222c22636f756e74223a312c226f6c64657374223a3230302e352c22696473223a5b22616e206964225d7d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 160, 2112654581209776455, 18146, 3712, 1798950594283, '\x970093000100d3a4eafbeb1e0f404cce5da11e789196a177cf3b5d647bc33f050a0101ce00326c459291049c01c44371756f726174652f6a6f62732f74686972642532306a6f622f776f726b6572732f663734393231393161623031646237322f333538353161666632663733323665382fc40e22636c69656e743a32353932392200cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 161, 714072512160183601, 18869, 3728, 1798950594299, '\x970093000100cf1d51a825f61c4147ce6b4957a89196a177cf3b5d647bc33f050a0303ce00326c5591950b9295c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732020000c095c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020000c0929c01c43271756f726174652f6a6f62732f74686972642532306a6f622f76657273696f6e732f66373439323139316162303164623732c4f97b2270726f6772616d223a2266373439323139316162303164623732222c22686f6d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c226d6f64756c65223a22737570706f72742e636f6d7061746962696c6974792e7265636f7264222c22736f757263655f636865636b73756d223a333339333938313131307d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c4d57b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539342e323937383535312c2273747265616b5f7374617274223a313739383935303539342e323937383535317d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 162, -2946882175945525474, 19321, 3825, 1798950594396, '\x970093000100cf09e8e52a9f2db531ce52337f779196a177cf2df9c0e45fc4a06ecc91cc91ce00326cb791950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020038c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501367b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539342e323937383535312c2273747265616b5f7374617274223a313739383935303539342e323937383535312c2272756e73223a5b7b227363686564756c6564223a313739383935303539342e302c2274726967676572223a226d616e75616c2d6632386138633261227d5d2c226c6173745f74726967676572223a226d616e75616c2d6632386138633261227d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 163, -2917956259308806418, 19475, 3834, 1798950594405, '\x970093000100d3d71a924633d6371ece3b337dfe9196a177cf3b5d647bc33f050a0404ce00326cc0919c01c41a71756f726174652f6c6f636b732f74686972642532306a6f622fc4447b22686f7374223a22636c69656e74222c22706964223a32353932392c2273696e6365223a313739383935303539342e343034343934382c227065726d697473223a317d00cd2710c2c300c2c2c2000001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 164, 1513057030272279731, 20098, 3854, 1798950594425, '\x970093000100d3d781563dfdc55eeece974c1dac9196a177cf3b5d647bc33f050a0505ce00326cd491950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465020039c0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c501e37b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539342e323937383535312c2273747265616b5f7374617274223a313739383935303539342e323937383535312c2272756e73223a5b7b227363686564756c6564223a313739383935303539342e302c2274726967676572223a226d616e75616c2d6632386138633261222c2273746172746564223a313739383935303539342e343234323636332c22617474656d707473223a312c22617474656d7074223a7b22746f6b656e223a3930353638323038363135303230322c22776f726b6572223a22636c69656e743a3235393239222c2273746172746564223a313739383935303539342e343234323636337d7d5d2c226c6173745f74726967676572223a226d616e75616c2d6632386138633261222c226f776e6572223a2233353835316166663266373332366538222c2269735f68656c64223a747275657d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 165, 3153867658844260998, 20864, 3865, 1798950594436, '\x970093000100cf14ff755a3e4964b3ce4a487f169196a177cf3b5d647bc33f050a0606ce00326cdf91950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003bc0929c01c41a71756f726174652f72756e732f74686972642532306a6f622f30c4ef7b226964223a227468697264206a6f622f323032372d30312d30335430343a32393a35345a2f6d616e75616c2d6632386138633261222c227363686564756c6564223a22323032372d30312d30335430343a32393a35345a222c2273746172746564223a22323032372d30312d30335430343a32393a35342e3432343236365a222c22656e646564223a22323032372d30312d30335430343a32393a35342e3433333930315a222c22617474656d707473223a312c22776f726b6572223a22636c69656e743a3235393239222c226f7574636f6d65223a22646f6e65222c22747269676765726564223a747275657d0000c2c200c2c2c2009c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5015a7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539342e323937383535312c2273747265616b5f7374617274223a313739383935303539342e323937383535312c226c6173745f74726967676572223a226d616e75616c2d6632386138633261222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935303539342e302c226f776e6572223a2233353835316166663266373332366538222c226c6173745f656e646564223a313739383935303539342e343333393030367d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 166, 8443846020442801141, 20919, 3877, 1798950594448, '\x970093000100cf2bc4c9ed02014a86ce334c09109196a177cf3b5d647bc33f050a0707ce00326ce9919327cf0cdeda2c19113b2ec20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 167, -1333083249978437005, 20974, 3974, 1798950594545, '\x970093000100cf752e9137da96c3f5ce2f19da7a9196a177cf3b5d647bc33f050a0808ce00326d4c919327cf0cdeda2c19113b2dc20001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 168, 7120978257966595970, 21015, 3979, 1798950594550, '\x970093000100d3ed7fefd8dd031273ce9ee2bb169196a177cf3b5d647bc33f050a0909009191050001', false);
INSERT INTO quorate.quorate_log VALUES ('default', 169, -2292610073568458024, 21520, 3986, 1798950594557, '\x970093000100cf62d2cbff3f60ff82ce9ee2bb169196a177cf2df9c0e45fc4a06ecc92cc92ce00326d5891950b9195c41e71756f726174652f6a6f62732f74686972642532306a6f622f737461746502003cc0919c01c41e71756f726174652f6a6f62732f74686972642532306a6f622f7374617465c5016b7b226e616d65223a227468697264206a6f62222c22646566696e6974696f6e223a7b226b696e64223a227363686564756c65222c2263726f6e223a2230203320312031202a222c22747a223a224575726f70652f5061726973222c22617474656d707473223a382c226261636b6f66665f73223a312e302c226a69747465725f73223a302e307d2c2267656e65726174696f6e223a312c22637572736f72223a313739383935303539342e323937383535312c2273747265616b5f7374617274223a313739383935303539342e323937383535312c2269735f706175736564223a747275652c226c6173745f74726967676572223a226d616e75616c2d6632386138633261222c227265636f72646564223a312c226c6173745f73756363657373223a313739383935303539342e302c226f776e6572223a2233353835316166663266373332366538222c226c6173745f656e646564223a313739383935303539342e343333393030367d0000c2c200c2c2c20090cf0cdeda2c19113b1c0001', false);
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2830185226741926079, 0, '\x78019b7c9ee7de2ded4361f36fc0197718841980e008035c04ce980c9238c70424ce0a779c6370606038c438a101a1700200c4d82304');
INSERT INTO quorate.quorate_snapshot VALUES ('retired', 0, 2830185226741926079, 1, '\x78019b3e01020014800488');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2978103713121827461, 0, '\x78019b7cf9dfe2a23d1a9adfb69fe7b9774b4752d05ae60e83b08de859a65fe70ecece9971840126ae0463c84cb661606038c70424ce0af79e6370606038c438a101ae506602002d8720b2');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2978103713121827461, 1, '\x7801014100beff97909090909292cf154ad3a48f1b2a0a94cd01ab0a80a092cf2df9c0e45fc4a06e94cd02fa3581359d02c215cf0cdeda2c19113b1c00009090c2000000c2a0909012731d74');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2978103713121827461, 2, '\x7801cd54cb6edb4614b50cd86962c3680264d1024985418a16892c0e87a629aae8a280031468da0641562e0a61488ee8b1280e330f3f2af01f0a014437fd1c76dd7d16f985aebb6aee88a664bbcaa2bb520b61eedcc7997bcfb9bffd3eaf77c65c2aed44979aa9aadedcf8676babb331af771b732c326164556fa592b1bcb3b9095757116c5ae8cbaade68fcf71a7f765170c9f3142232aa99dcdeeefcb9fbee6def93fb5f3d9ad75fbc314282d949a5308572ce859c30a91c7cf3a355fdf10ce574cad0102df2a2f2debd65a2eebc7edc263a159172162e9f130c074769c85ffdd199dc4cd0853bd443091bf39c6b2e72349ca109cf13a8a0e21396988cc17d2ced0dc25dafebc2ef2998f42f60786ea42898f3924aaec046b5b6af576838e8a188c613311e8fe0e4f6710f9d72b895f688fbb8eca194e50c1ebda8e94209239590e01b8483d0c77e88fbc141e0bb03af8794968c4e46f006a9d77b70352aa8510c706b69580f6554e991963c4d192445539a1b9aed47747ce0f90106ac92c5422636008a2fbc958963a62cdc1504c02dce0127a420918f310da368ec26c42321e45884b1bcc9b20a1a84f890b8a4dc7bb805b4201f9cc919cc189eaf1c2fc0f87040f0c178ecba911f57f5df335448914a3a85cab7afa1f2895891e0ff33c3a958f005a8638a4248dd8fc5b48011473ce3fab2dfb41cd02bd04ecc46c0af78a20c3cd1f3422f1cb8ae8bcbbd3d2bb3676dd332012e4b26dbd36d5504559dcea0210aa881e28cb35c438982c364891f9210caf13c06c95c1beba10f2c0809b83139e596b04082339a19ab2cfaed2b1c1f89b317e4b888f31ff08fa7e9f9f747df7c8dca3b1f6db6aa7d3caff17a8c8a4d69712224bb0d34aceaa3ff0cf4d077c90da0a4bc7b7729f9cfe6f5a72d0a698049d7258fabfaaf19b27d689685e589433009f6b1bb8fbdd7f86048c2a18f8f9d7faba3d5be0d5e17628768d568f5b3cea13f0802d7f78ec1ef4a1febbd164ab15eabd5019368f61f646ec6d9cc119c84d1c0283ba344e4762f5d09bc957df9e08125cf976d4becd233aba62454d3882ae6f07c3f1126d255fd7a86f4656133b636c87a7dc376db20b0c7c200b72c55449630cb378271dfef418f81413f219a77a1db3f97bbbb16c5930fa0804744e2c269feaafabb2582c672bbfed26af769265228baaaef36f51346610e6eb9b3d3d9f875f1bd077ea6241c');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2978103713121827461, 3, '\x78019b3e61cab4f33cf76ee9480a5acb9e63558b610011ce87171c820bcbc185439085e5e1c289c8c20a70e174a0f004100000ea782889');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 60, 2978103713121827461, 4, '\x7801ed564d6fd330185ed7c1601fd9072001876958a0a1912d4eba3449b9c21d891b08554ee2b45edbb8d80edba8fa1f264d157f87433873e2821017fe086ffadd8aad1b129789f650d97efcbef6fb3ccfeb7e3a3dfd3177ff2c5d899890ca08789d2722f7796a62be93e6050d73b9dcdc59bad48356784cf3001c1b2e74d205c9799ccf67b8e51e8e369aeae40600fb63ff4451998db5fefa71930916576ec2d4b3f709174451a3ce839a34ba802716ce46069efc388b57c4dfeaa42f5aa8caa5422514d4198d15d2519385a864d99ee5e948b238a0a8643a9eebd9d8f6f07ed12ed88e67018c8a06531216db8b8bb9af2b3fbfeb0f369e6f9da5f8cf2796b4419a552ee8f4b1bddb70ec9dc1a68ae049531a475cd4a890d358b204d8c703ac544425a39af044f9fcd8e8fd2c03f0e939c09028e213490d16ef853cf1d50a805f0fc087dc1fc584c1f02c0507e3a26be18328324ddf0e0ccbb731269eef476668152c6ffab4e12ac4b5ce8dfb012ec8782c8de9c01a6cdb3a775b766b7a09c85a27fdd64231690081a8ab9b6db80d101cd288c54c416a546aa11a8b816f24832a0d933a85f540642b086f17b64df8eec294fa08132f13c19bd478450493304794ca840c0a7075e493a0c6a3a89ce9611febe890c1aac886781fb77554a131051977739a902211928b096139078e6dba05d09c1294d4ca704d01ba1c935e1fd1d6b4cc4bbb83024d1a23236cd216265e9f5dcf8dce975cf13a564b4722898186b7ad21c540f75855812c2558a542810ed4207142ea7b3e890ec0e618b5dfe9a84ea42a5f00d1d6e6818e87033ab274c336d565637376f937a1fcbffe977fbafc9919c005749231d7714cdb72c61d0896eadb31b3b4e2350a0ef6b09db52bb768dad82c02cfbda60a34f77a7dafc983932f48d2be840274c48fc0dd1077ba21426c26cb555a870b2891d0b6b691bf9a75effcc513e5162dcbc55092b1276a7d7df844a17fd3ebef76526db2b0ababc39c8f6636f47be08037d7d301331a0874281a70117655de6f373209022ab3c764f4cf03047c81ceba4968dc8b32dae47ab86899565bdb5c983b85cf6f17e9210b');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 826892993796448234, 0, '\x78019b7c3e7d0bebe580a258e7f33cf76ee9480a5acbdc6110aed03acb59766ebf7ff1f5230c30710d18436672050303c33926207156b8ef1c830303c321c6090d7085321300b4db1f45');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 826892993796448234, 1, '\x78019b3e0108264f3a2fea757949bfb416d794b38cabb91a164c3a6fb9e104d345b5ed0e53ce72ec070be8fe3cf024fec882bc296739cb321b33e7321dd23acf73ef968ea4a0b50c03c38409871818180e2d9830010073db25c9');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 826892993796448234, 2, '\x7801cd575d6fe344146d2b7561b7a5b02bf1d5b26d76baa5b0a4f1781cc771100f4845426259105a1e2842d5d89ea46e1c8f19dbed96c8ff0145b2f843e6997784f80bf00a2f70278e9d8f26552bed43d387ca77e6de7be6cc997b677ef963e99d41b6d676451829d645c4c2345b59fa6f7575796990ade7669b7b3c1669b6da118cf9cb2b2b3034f260bd20ba48b3a57cfe463e9fbd085ce1fa1df0f068c4c49d3bcbbfadfff97bf5ddfb1f3f1c64fb3fc65c8059e9081e07a172ce45978950c1d33f9a666ff4914f7b0cb5d0302e4aeedd2b0355ae1b486da7d9fd3250c86cee3b28d9d92923bd3fc8b60b48a7dc0a9561b23d82e1430923409afebadc2d230c472b3086aac8616dd7772397fba8d5475d1722b750689f3027f6188cdb428e205cd12a2afc3d0153f413183e8b050f98f235156e08361a4592c710b59a556451bbcbdbed63f8526bb88a4e5d1815f213d77052451de633a06f98538514b108b980b986d93475ac9bb866d40d5d6d6a55144682d1ee31ac4144f367b8e17140e39001ee48c4ac8a3c1a46c791703b1d0641518ffa31f50e2cdaae6bba8101ab000285231d20f9707618db360b25dc3104c0cdcf01278420968e31352dabad3a442326c418ba313f8f32766a9ab84154926cbcb90a02230bf7e40cd402cb0f15cdc0b8d124b8de6eabaaa5db69f64f1f05827704ed41e6d961c87cc2c772ba3d7bd8e343bd8074e220e022aad9bc17c0165baee74617b59c72401fc229b4d931e8cbee86312c51d34ccd6caaaa8a938d0d796077a648cbc53ea364af54723e7c7b68b8246552d375c354c962294fccb8a6945513eb9a3594e175a44ce4112ca4ac63a2338db6b586431bac692c9232a935200ba93793dd2752cadae25d29b5ac335ad7b0da264cc39aee34d2ecdf492dcf0e8fb57cdb76f165887977578af9a382368f83decbb22cbf669b8591669d3e9cee10ea1cb23d97f9113014b850a6886e1213ce8eebdbd049266a54438792661298c644cf95d5172ada19f562d970e8e7df60fb909f3d254781ed3fc35f9d76cebf3cfcf41394bcf2ea4ad1ccb607199e8f31643d1a9c70c166819a69767863a00d5d2553404972f76ed9bf760659751a4579eee750a54295bc2155a4563755cd34a1395d4995f6ccfb8e98f1d121af0355e72879ef6149d5e341a62e00b9882b95dd982b280770baeb8631819424dbdb25577b836cb3802162682193bd1ea7d95f7d243593df376465540826c601560fb0f61cd75bc46ce9f848b9dc168ba62f9de7b9c8ea2ddbb06c9cf326d49a86a1eada11cc1b35c6f9b3862d52ce1adf1940b5f9150a22e7d2cf350f93781c412b917a76b82f2f24a3ce5ef4fbe4c10379d0b6a62829d523970f9cfc3de2645c68e690424a52260aecd5a410b98cab488132dac4a459bf9a9451b1d55f1e29fbfb92940f0a52e415301e2bc5a111b568c814d73f70786c4569f6bc8fa28b40d25cd860659337d74ae104769bc7509c64ade19ec364c12218d7f42a080f4ad0f788fa1590e00fc9faba44f178010ad8598bbf50f27f69f6458920b7cce62fadf276e9f10e241de757f3fc0ea3204e35595b93893f9c495caaa258cac4fabf2db35f5eff483585d70d0878f448e2d85b84638681a7258672ada31d182128cdd7a0a05291a9d773cf8957d1e6a6b4bf36b24f3f8bde7a5b3e8b0a9fe25d947bbc3ef2987d186d6d959569f7e7e1ef7f3cd04b9d');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 826892993796448234, 3, '\x78019b3e61c6b4f33cf76ee9480a5acb9e63558b610011ce87171c820bcbc185439085e5e1c289c8c20a70e17464616598707231b2b00a5cb8115958152edc8f2cac06179e0e149e000200dcab4d79');
INSERT INTO quorate.quorate_snapshot VALUES ('default', 120, 826892993796448234, 4, '\x7801ed585b6fe344146eb685c2b64d2f40e9ee966e77d26ebb251b8fc7f1ad3c02ef2bc113ab55e5cb38f526b5c3d86677a9f21f2a55117f8707f3cc133c20c40bfc10ced8b19bb8752e482ba16a93876866be3967e65cbfc94f17177fcee1cb78d97159100a96dff12356f9b93071a71fcf336a572a95b9cbf86e0a6df91e9d07e0d070a11f2f04beefcdcf73dc528aa367ddf0cd7b001c8ccd37210df8b83a587fdd7599ebb5de87a9cfbf8f7c668454e8f8563b1012c03ec17c24e0d18fba3823fe837efcd5393af583101d23abe3522f4475d4756d744c649de87514b89e45d1b1a8ea9a2e6359c70d459664552700a3eccc0d0358ec2d2e567e5dfeeb8ffabdf52f762e637cf389037a66744f7d468bc7d63f84631f649b5acc8fba81f0ca676dca8222d6b80bd8bd0c1b8446185dd9c48f42d37f2da43f4b003c2c01da466898464005d77b6afb91192e03f89b0cfcd237af64c2203f8ba462ac6804371d47144dd9128829636ce8a6e9883691885e3cadbd027249a9dc1fe082aeef0542517015b6ed946ee3b7a6534056fbf16fe7c833cec08128899b5db80d38d8a68eebb921a846c7e7a8ed7ae06f1458a7d48e3a14d62dc65710de957645f81ec154f8234c7c1d31bf4b85670673039833c290073244805647a661b57dc739e1f1d0c075f4d28555c687b8817b75d4a21e85304e748aa0226281cf46024b6daab2a849107321a346fb04aec9202e87426f80e855ab3c978e32038d260677d8685a88786db23dd7fbbf5494db68ad3a6291076e787e9ebb18dc3d64557056c8dc568b823bd099e14546e7a969384d48738c7a2feaa86304e1c9184875f50eb8e37ee60eae2e2f53893736269b7f03ccfff73bf317cdcf9301b2808e7a4c53555126ea7006424a0dd291a774e8b72964b08e655eae344594b1a8809fd3a20a6e4e6b7d5ae42193c728e94d110175e4bf82ec06b9c58208b2dde0e49476e002218b68afba3e3f5bea7ef41f5a94a610a26130c9508b5a5bcb5b147a3bb5fee37e5c1d35ecca4aaef3d1c482fe0964c077b73303261410a850d4f2999d44f9a0dc049165d18037932be601013c26ce1225d44ba55c6dd274ac1091f4aa1b0b10782b0168f2ec01a7db84ba343af3694aea363713b236007356b705d0a5a1f1bd01addbdae2c8e5c14ac2ebee03349b48881d9f58cd100366f700e6ea59c54c1b588ab899da89d6f6ac1b3e9b397148a3a98b92ae43371f4a9ceded3c88f72e63b1e4cc65e44ea43b70f0e9c89de83c04ec7ea681d31c2077b95946d8dd2e209f9421afd1bb4780fe3643434b1a92ca1b54c635656a34252c3a844a58926d45903191a9643892621b0ad5d402b120048160a95c704ef08a926bb0ef61f93e7e753a0d66af1fff9ed78cd452ff638e471a323c1d4452cef17244af56e3895578fce4b1709de411797f0a9b3e8622abde4a834da0798473f26b1c4e04862099441f43f3ae20b53d4ef31e64519bd0bc51871c4ce18103f0c03fef3c9011eddcbc379130d250344c3449cec91d6f88f9a08ce96900999ee9e54ac630bda153661db8581aaf31bdda63cef46649e0c37efce56cff46c0d95568eea37f46ecefe70debf02d95fd27d7a81e42b9d283c9a5fd089200de6383a7f96daadb65afc5a1089a86ec25e56a4ca8dd48f6201aa09e91a6d6ab1d2ccc5dc0e75fdb5c48cb');
ALTER TABLE ONLY quorate.quorate_head
    ADD CONSTRAINT quorate_head_pkey PRIMARY KEY (store);
ALTER TABLE ONLY quorate.quorate_log
    ADD CONSTRAINT quorate_log_pkey PRIMARY KEY (store, slot);
ALTER TABLE ONLY quorate.quorate_snapshot
    ADD CONSTRAINT quorate_snapshot_pkey PRIMARY KEY (store, slot, writer, part);
