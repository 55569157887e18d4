"""The guide's relay to Celery, with a real worker."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from quorate.sql import Outbox, create_outbox
from support.frameworks.processes import Project
from support.frameworks.servers import write_programs
from support.meta.source import BLOCK, ROOT
from support.waiting import wait_until

pytestmark = pytest.mark.external


def test_a_message_becomes_a_task_with_the_same_id(tmp_path: Path) -> None:
    write_programs(tmp_path)  # for the folders of the broker
    blocks = BLOCK.findall((ROOT / "docs/guides/outbox.md").read_text())
    [program] = [text for _, name, text in blocks if name.strip() == "invoices.py"]
    (tmp_path / "invoices.py").write_text(program)
    with closing(sqlite3.connect(tmp_path / "shop.db")) as database, database:
        create_outbox(database)
        id = Outbox("invoices").send(database, {"order": 7})
    with Project(tmp_path) as project:
        project.start("invoices.py")
        worker = project.start("-m celery -A invoices worker --pool solo --loglevel info")
        wait_until(lambda: f"[{id}] succeeded" in worker.output)
        assert "the invoice for order 7" in worker.output
