"""Other processes do not notice when one rewrites the tables to get rid of their dead rows."""

from __future__ import annotations

import asyncio
from concurrent.futures import ThreadPoolExecutor

from quorate import Client
from quorate.service.client.postgres.admin import load_store
from quorate.service.postgres_url import PostgresUrl
from support.servers.postgres import Postgres, role_url
from support.waiting import HANG_S, wait_until

# Each update leaves a dead row, which this transaction's own snapshot keeps.
BLOAT = """
DO $$ BEGIN
    FOR i IN 1..2500 LOOP UPDATE quorate_head SET txid = txid_current(); END LOOP;
END $$
"""


def test_a_read_that_waits_for_a_rewrite_finds_the_store(postgres_server: Postgres) -> None:
    database = postgres_server.create_role_database()
    with Client(role_url(database), timeout=HANG_S) as client:
        revision = client.put("colour", "green")
    with ThreadPoolExecutor() as pool, database.connect() as rewriter:
        rewriter.execute(BLOAT)
        wait_until(lambda: rewriter.execute("SELECT quorate_reclaim()").fetchone() == (True,))
        loading = pool.submit(asyncio.run, load_store(PostgresUrl.parse(role_url(database))))
        waiters = "SELECT 1 FROM pg_locks WHERE relation = 'quorate_head'::regclass AND NOT granted"
        wait_until(lambda: loading.done() or rewriter.execute(waiters).fetchall())
        rewriter.commit()
        assert loading.result().revision == revision
