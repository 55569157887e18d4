"""The settings of a replica: that they are validated, documented, and take effect."""

import asyncio
import functools
import json
import re
from pathlib import Path

import pytest
from msgspec.structs import replace

from quorate.admin.setup.cluster_init import init_cluster
from quorate.errors import UsageError
from quorate.store.config import environment
from quorate.store.config.files import Config, Limits, Timing, load_config, save_config
from quorate.store.transports.native.admin import status
from support.meta.source import ROOT
from support.simulator import World, simulate
from support.store.fakes import config_of
from support.system.bootstrap import serve_on

NAMES = ("n1", "n2", "n3")


def test_the_reference_has_each_setting_with_its_default() -> None:
    page = (ROOT / "docs" / "reference" / "settings.md").read_text()
    rows = dict(re.findall(r"^\| `[\w.]+` \| `(QUORATE_\w+)` \| (.*?) ?\|", page, re.MULTILINE))
    variables = environment.variables(Config)
    assert rows.keys() == variables.keys()
    for variable, (path, _) in variables.items():
        if path[0] in ("timing", "limits", "log"):
            default = functools.reduce(getattr, path, config_of())
            assert rows[variable] == f"`{json.dumps(default)}`"


@pytest.mark.parametrize(
    ("variable", "value", "message"),
    [
        ("TIMING_HEARTBEAT_INTERVAL", "0.1", "election_timeout.*heartbeat_interval.*0.5"),
        ("TIMING_HEARTBEAT_INTERVAL", "0", "HEARTBEAT_INTERVAL: .* >= 0.005"),
        ("TIMING_ELECTION_TIMEOUT", "1000", "ELECTION_TIMEOUT: .* <= 60"),
        ("LIMITS_CONNECTIONS", "0", "CONNECTIONS: .* >= 8"),
        ("LIMITS_BUFFERED_BYTES", "256", "BUFFERED_BYTES: .* >= 16777216"),
        ("LOG_FORMAT", "xml", "QUORATE_LOG_FORMAT"),
    ],
)
def test_a_bad_value_is_rejected(tmp_path: Path, variable: str, value: str, message: str) -> None:
    save_config(config_of(), tmp_path / "n1.toml")
    with pytest.raises(UsageError, match=message):
        load_config(tmp_path / "n1.toml", {f"QUORATE_{variable}": value})


def test_init_sets_the_http_port_200_above_the_one_for_clients(tmp_path: Path) -> None:
    init_cluster(tmp_path, ["host1", "localhost:8001"])
    assert load_config(tmp_path / "n1.toml").http_listener() == ("", 7201)
    assert load_config(tmp_path / "n2.toml").http_listener() == ("localhost", 8201)
    assert config_of().http_listener() is None


def start(world: World, **settings: object) -> None:
    for name in NAMES:
        host = world.host(name)
        config = replace(config_of("n2", "n3"), node=name, directory=str(host.directory / "data"))
        host.run(serve_on, host, replace(config, **settings))


@simulate(seeds=2)
async def test_longer_times_mean_fewer_heartbeats_and_a_later_election(world: World) -> None:
    """The leader sends two heartbeats per second to each follower. It is then paused and not
    killed, because the followers would not wait 5 s for a leader whose connections have closed."""
    start(world, timing=Timing(heartbeat_interval=0.5, election_timeout=5))
    await asyncio.sleep(40)
    leader = (await status("n1:2", 1)).leader
    before = (await status(f"{leader}:2", 1)).sent["Heartbeat"]
    await asyncio.sleep(10)
    sent = (await status(f"{leader}:2", 1)).sent["Heartbeat"] - before
    assert sent == pytest.approx(2 * 10 / 0.5, abs=4)

    follower = max(set(NAMES) - {leader})
    world.host(leader).pause()
    await asyncio.sleep(4)
    assert (await status(f"{follower}:2", 1)).leader == leader
    await asyncio.sleep(40)
    assert (await status(f"{follower}:2", 1)).leader not in ("", leader)


@simulate(seeds=1)
async def test_the_limit_of_connections_is_a_setting(world: World) -> None:
    start(world, limits=Limits(connections=8))
    await asyncio.sleep(1)
    connections = [await asyncio.open_connection("n1", 2) for _ in range(20)]
    report = await status("n1:2", 1)
    assert (report.clients, report.clients_max) == (8, 8)
    for _, writer in connections:
        writer.close()
