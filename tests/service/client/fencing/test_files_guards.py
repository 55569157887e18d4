"""The fence for files remembers a token before it lets the holder write."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from quorate import fence_file
from service.client.helpers import Held


def test_the_token_is_on_disk_before_the_block_begins(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise, a power loss could keep the new holder's data and readmit the old holder."""
    synced: list[bytes] = []
    monkeypatch.setattr(os, "fsync", lambda descriptor: synced.append(os.pread(descriptor, 99, 0)))
    with fence_file(tmp_path / "report", Held(7)):
        assert list(map(int, synced)) == [7]
