"""The short form of `campaigns.embedded`, on loopback."""

from pathlib import Path

import pytest

from campaigns.embedded import Campaign
from support.servers.ports import free_port

pytestmark = pytest.mark.external


def test_a_web_service_sells_no_ticket_twice_through_faults(tmp_path: Path) -> None:
    port = free_port(4)
    campaign = Campaign(tmp_path, [f"127.0.0.1:{port + index}" for index in range(4)], workers=2)
    faults = (
        Campaign.kill_all_replicas,
        Campaign.wipe_a_disk,
        Campaign.crash_all_hosts,
        Campaign.replace_a_host,
    )
    assert campaign.run(faults)["sold"] > 200
