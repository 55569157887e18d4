"""Stores files in the directory `uploads`, each together with its row in PostgreSQL.

    DATABASE_URL=postgresql://localhost/shop python examples/uploads.py cat.jpg dog.jpg

If a name is taken, the database rejects the row, and the stored file stays as it was. If the
program is killed during a commit, any running coordinator finishes that upload, or `quorate tx
resolve` does.
"""

import os
import sys
from pathlib import Path

import psycopg

import quorate
from quorate.sql import Coordinator, FileDirectory, GlobalTransaction

uploads = FileDirectory("uploads")


def upload(tx: GlobalTransaction, connection: psycopg.Connection, path: Path) -> None:
    # The file comes first, so that the database holds no lock during a long copy.
    with path.open("rb") as content:
        tx.enlist(uploads).write(path.name, content)
        size = content.tell()
    tx.enlist(connection).execute("INSERT INTO uploads VALUES (%s, %s)", (path.name, size))


def main(url: str, paths: list[Path]) -> None:
    with (
        quorate.Client() as client,
        Coordinator(client, {"shop": url}, participants={"uploads": uploads}) as coordinator,
        psycopg.connect(url) as connection,
    ):
        coordinator.install()
        connection.execute(
            "CREATE TABLE IF NOT EXISTS uploads (name TEXT PRIMARY KEY, size BIGINT)"
        )
        connection.commit()
        upload_with_retries = coordinator.retrying()(upload)
        for path in paths:
            try:
                upload_with_retries(connection, path)
            except psycopg.errors.UniqueViolation:
                print(f"{path.name}: the name is taken")
            else:
                print(f"{path.name}: stored")


if __name__ == "__main__":
    main(os.environ["DATABASE_URL"], [Path(name) for name in sys.argv[1:]])
