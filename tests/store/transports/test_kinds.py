"""Choosing the kind of store, and adding a kind."""

import asyncio
import pickle
from pathlib import Path

import pytest

from quorate import AsyncClient, Unsupported
from quorate.admin.status import StatusTable
from quorate.admin.store_admin import ADMINS, StoreAdmin
from quorate.cli.service.doctor import doctor_command
from quorate.cli.service.status import status_command
from quorate.client.async_client import core_of
from quorate.store.transports.etcd.target import EtcdCluster
from quorate.store.transports.kinds import URL_SCHEMES, find_target
from quorate.store.transports.native.folder import Folder
from quorate.store.transports.native.paxos import PaxosCluster
from quorate.store.transports.pbft.target import PbftCluster
from quorate.store.transports.target import StoreTarget
from quorate.store.transports.transport import ClientTransport

URLS = {
    "quorate://secret@host1,host2/orders": PaxosCluster,
    f"quorate://secret@host1?operator=1:{'a' * 64}": PbftCluster,
    "etcd://user:secret@localhost": EtcdCluster,
}


@pytest.mark.parametrize(("where", "kind"), [("./data", Folder), ("host1,host2", PaxosCluster)])
def test_a_path_is_a_folder_and_addresses_are_a_cluster(
    where: str, kind: type[StoreTarget]
) -> None:
    assert type(find_target(where)) is kind


@pytest.mark.parametrize(("url", "kind"), URLS.items())
def test_a_url_means_the_same_in_a_file_and_in_the_environment(
    url: str, kind: type[StoreTarget], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "url").write_text(f"{url}\n")
    monkeypatch.setenv("QUORATE", url)
    for where in (url, tmp_path / "url", None):
        target = find_target(where)
        assert type(target) is kind
        assert "secret" not in target.name + target.unavailable_hint()
        copy = find_target(pickle.loads(pickle.dumps(target.location())))
        assert (type(copy), copy.endpoints) == (kind, target.endpoints)


class Connected(Exception):
    """The client has asked the target for a transport."""


class NewKind(StoreTarget):
    """A kind with only the required methods."""

    def __init__(self, url: str, file: str | None) -> None:
        self.name = url
        self.endpoints = (url,)

    def location(self) -> str:
        return self.name

    def transport(self) -> ClientTransport:
        raise Connected


class NewAdmin(StoreAdmin[NewKind]):
    async def status(self) -> StatusTable:
        return StatusTable(["server"], [["row-of-the-new-kind"]], {}, [], is_available=True)


def test_a_new_kind_needs_only_an_entry_in_each_table(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setitem(URL_SCHEMES, "new://", NewKind)
    url = "new://host/database"
    client = pickle.loads(pickle.dumps(AsyncClient(url)))
    assert asyncio.run(core_of(client).target.clocks(1)) == []
    with pytest.raises(Connected):
        asyncio.run(client.get("key"))
    with pytest.raises(Unsupported, match=url):
        status_command(url)
    monkeypatch.setitem(ADMINS, NewKind, NewAdmin)
    assert status_command(url) == 0
    assert "row-of-the-new-kind" in capsys.readouterr().out
    with pytest.raises(Unsupported, match=url):
        doctor_command(endpoints=url)
