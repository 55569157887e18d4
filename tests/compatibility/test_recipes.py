"""Today's code continues the objects, proposals, groups and prepared files of each version."""

import contextlib
import sqlite3
from collections.abc import Iterator
from pathlib import Path

import pytest

import quorate
from quorate.recipes.objects.offline.destination import DESTINATION_FILE
from quorate.sql import FileDirectory
from support.compatibility.recipes import BRANCH, TEA, UNREACHABLE, Article, Shop, group_keys
from support.compatibility.versions import VERSIONS, recorded
from support.recipes.bank import Counter
from support.waiting import HANG_S

pytestmark = pytest.mark.parametrize("version", VERSIONS)


@pytest.fixture
def client(version: str, tmp_path: Path) -> Iterator[quorate.Client]:
    """A client of a store with the recorded keys, which are written in their original order."""
    with (
        quorate.LocalCluster(tmp_path / "store", nodes=1, port=0) as cluster,
        cluster.client(timeout=HANG_S) as client,
    ):
        for key, value in recorded(version, "recipes.json")["keys"].items():
            client.put(key, bytes.fromhex(value))
        yield client


def test_an_object_and_its_offline_directory_go_on(
    version: str, client: quorate.Client, tmp_path: Path
) -> None:
    expected = recorded(version, "recipes.json")
    assert any("/shop/log/entries/" in key for key in expected["keys"])
    for name, script in expected["directory"].items():
        with contextlib.closing(sqlite3.connect(tmp_path / name)) as database:
            database.executescript(script)

    with client.replicated("shop", Shop) as shop:
        assert shop.read(Shop.summary) == expected["committed state"]
    with (
        quorate.Client(UNREACHABLE) as offline,
        offline.replicated("shop", Shop, offline_directory=tmp_path) as shop,
    ):
        assert shop.read_tentative(Shop.summary) == expected["tentative state"]
    # This store has the recorded keys, but another id, as after a restore.
    with (
        pytest.raises(quorate.UsageError, match="1 pending call"),
        client.replicated("shop", Shop, offline_directory=tmp_path) as shop,
    ):
        shop.read(Shop.summary)
    (tmp_path / DESTINATION_FILE).unlink()
    with client.replicated("shop", Shop, offline_directory=tmp_path) as shop:
        assert shop.read(Shop.summary) == expected["tentative state"]
        first, failed, pending = shop.tentative_calls()
        assert (first.result(), pending.result(), pending.is_committed) == (1, 3, True)
        with pytest.raises(LookupError, match="salt"):
            failed.result()


def test_a_state_machine_goes_on(client: quorate.Client) -> None:
    with client.state_machine("visits", Counter()) as visits:
        assert visits.submit(b"1") == b"8"


def test_a_decision_stands_and_members_write_the_same_keys(
    version: str, client: quorate.Client
) -> None:
    assert client.propose("special offer", Article("rice")) == TEA
    assert group_keys(client) == recorded(version, "recipes.json")["group"]


def test_a_prepared_file_is_committed(version: str, tmp_path: Path) -> None:
    files = recorded(version, "recipes.json")["files"]
    for name, text in files.items():
        if text is None:
            (tmp_path / name).mkdir()
        else:
            (tmp_path / name).write_text(text)
    uploads = FileDirectory(tmp_path)
    assert uploads.identity() == files[".quorate-files/id"]
    assert uploads.recover() == [BRANCH]
    uploads.commit(BRANCH)
    assert (tmp_path / "2020/cat.txt").read_bytes() == b"meow"
