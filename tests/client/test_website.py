"""Four uvicorn workers that share a folder, while the one that runs the singleton fails."""

from pathlib import Path

from campaigns.website import FAULTS, Website
from support.servers.ports import free_port


def test_a_website_keeps_its_orders_and_its_singleton_when_workers_die_or_hang(
    tmp_path: Path,
) -> None:
    website = Website(tmp_path, free_port(1))
    with website.running():
        for fault in FAULTS:
            website.strike(fault)  # and wait until the website recovers
    website.judge()
