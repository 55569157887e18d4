"""From nothing to a lock on three hosts, by the guide's commands, and what the network sees."""

import re
from pathlib import Path

import pytest

from support.meta.source import ROOT
from support.paths import CAMPAIGNS
from support.servers.hosts import run_in_namespaces

pytestmark = pytest.mark.external

GUIDE = ROOT / "docs/guides/run-a-cluster.md"
DATA = [b"greeting", b"good-morning", b"nightly-report"]
"""The key, the value and the lock in the guide."""


def follow_guide(directory: Path, *options: str) -> tuple[str, bytes, bytes]:
    """Return what the commands have printed, and the traffic of clients and of peers."""
    program = CAMPAIGNS / "three_hosts.py"
    printed = run_in_namespaces(directory, program, GUIDE, *options)
    assert "locked" in printed.splitlines()
    clients, peers = (directory / f"{port}.capture" for port in (7001, 7101))
    return printed, clients.read_bytes(), peers.read_bytes()


def test_the_guide_leads_to_a_lock_and_the_network_sees_no_secret(tmp_path: Path) -> None:
    printed, *links = follow_guide(tmp_path)
    token = re.findall(r"qrt_\w+", printed)[0].encode()
    for traffic in links:
        assert traffic.count(b"\x17\x03\x03") > 20  # the start of an encrypted record
        assert [secret for secret in (*DATA, token) if secret in traffic] == []


def test_without_tls_the_same_capture_shows_the_data(tmp_path: Path) -> None:
    _, *links = follow_guide(tmp_path, "--insecure")
    for traffic in links:
        assert [secret for secret in DATA if secret in traffic] == DATA
