"""All that the guide lists as not supported by a Byzantine cluster raises Unsupported."""

import asyncio
import re
from collections.abc import Callable
from pathlib import Path

import pytest

from quorate import AsyncClient, Unsupported
from quorate.admin.credentials.pbft_rekey import OperatorFiles
from quorate.admin.members.reconfigure import reconfigure
from quorate.admin.setup.cluster_init import init_cluster
from quorate.cli.service.certs import issue_command
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.api.pbft.signed_config import is_genuine
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import load_config

GUIDE = Path(__file__).parents[2] / "docs/guides/byzantine-cluster.md"
HOSTS = ["host1", "host2", "host3", "host4"]


def change_members(directory: Path) -> None:
    asyncio.run(reconfigure(str(directory), Reconfigure(MemberAction.REMOVE, "n4")))


def choose_primary(directory: Path) -> None:
    asyncio.run(reconfigure(str(directory), Reconfigure(MemberAction.LEAD, "n4")))


def serve_etcd(directory: Path) -> None:
    init_cluster(directory / "other", HOSTS, protocol="pbft", etcd=True)


def issue_certificate(directory: Path) -> None:
    issue_command("user", directory / "user.pem", directory)


def use_certificate(directory: Path) -> None:
    AsyncClient((directory / "connection").read_text().strip() + "&cert=user.pem")


ATTEMPTS: dict[str, list[Callable[[Path], None]]] = {
    "Adding and removing members": [change_members],
    "Choosing the primary": [choose_primary],
    "etcd's API": [serve_etcd],
    "Client certificates": [issue_certificate, use_certificate],
}


def test_each_row_of_the_table_raises_unsupported(tmp_path: Path) -> None:
    section = GUIDE.read_text().partition("## What is not supported")[2]
    assert re.findall(r"^\| ([^|]+) \|", section, re.MULTILINE)[2:] == list(ATTEMPTS)
    init_cluster(tmp_path, HOSTS, protocol="pbft")
    for attempts in ATTEMPTS.values():
        for attempt in attempts:
            with pytest.raises(Unsupported):
                attempt(tmp_path)


def test_only_a_byzantine_cluster_is_recovered(tmp_path: Path) -> None:
    init_cluster(tmp_path, HOSTS)
    with pytest.raises(Unsupported, match="member replace"):
        OperatorFiles(tmp_path)


def test_edited_settings_reach_all_files_once_they_are_signed(tmp_path: Path) -> None:
    operator = init_cluster(tmp_path, HOSTS, protocol="pbft").credentials.operator
    with (tmp_path / "cluster.toml").open("a") as file:
        file.write("[clocks]\nmax_skew = 2.0\n")
    files = OperatorFiles(tmp_path)
    assert not is_genuine(files.members, operator)
    files.sign()
    config = load_config(tmp_path / "n3.toml")
    assert config.clocks.max_skew == 2.0
    assert is_genuine(config, operator)
    connection = ConnectionString.parse((tmp_path / "connection").read_text().strip())
    assert connection.credentials.epoch == config.epoch == 2
