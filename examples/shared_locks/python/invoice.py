"""Writes the next invoice while it holds the lock "invoices"."""

import os

import psycopg

import quorate

with (
    quorate.Client(timeout=60) as client,
    client.lock("invoices", ttl=int(os.environ["LOCK_TTL"])) as lock,
    psycopg.connect(os.environ["DATABASE_URL"]) as db,
):
    quorate.fence(db, lock)
    [(number,)] = db.execute("SELECT count(*) + 1 FROM invoices")
    db.execute("INSERT INTO invoices VALUES (%s, %s)", (number, lock.token))
