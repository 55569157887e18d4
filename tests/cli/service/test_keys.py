"""`quorate put`, `get`, `del` and `watch` with a real cluster."""

import io
import json
import os
import signal
from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest

from quorate import AsyncClient, Key
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.cli import BAD_ARGUMENTS, run
from quorate.cli.service.keys import UpdateFilter, item_to_json
from quorate.client.blocking.client import Client
from quorate.store.api.items import Change, Item, KeyEvent
from support.cli.service.processes import Spawn, first_line
from support.waiting import HANG_S

pytestmark = pytest.mark.usefixtures("endpoints")


def test_a_value_can_be_read_from_stdin_and_written_to_stdout_unchanged(
    client: Client, monkeypatch: pytest.MonkeyPatch, capfdbinary: pytest.CaptureFixture[bytes]
) -> None:
    value = b"\xff\n" + 300_000 * b"x"  # more than fits in an argument
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(value)))
    assert run(["put", "blob", "-"]) == 0
    item = client.get("blob")
    assert item is not None
    assert item.value == value
    capfdbinary.readouterr()
    assert run(["get", "blob", "--raw"]) == 0
    assert capfdbinary.readouterr().out == value


def test_keys_and_values_may_be_any_bytes(capfdbinary: pytest.CaptureFixture[bytes]) -> None:
    key, value = map(os.fsdecode, (b"key \xff", b"\xfe"))
    assert run(["put", key, value]) == run(["get", key]) == run(["del", key]) == 0
    assert capfdbinary.readouterr().out.splitlines()[1] == b"\xfe"


def test_a_watch_ends_with_its_reader_even_without_changes(client: Client, spawn: Spawn) -> None:
    """Otherwise, `quorate watch config | head -1` would block a script."""
    client.put("config", "1")
    process = spawn("watch", "config")
    assert process.stdout is not None
    assert first_line(process).endswith("config\t1")
    process.stdout.close()
    assert process.wait(timeout=HANG_S) == 141


def test_a_watch_shows_each_change_once_although_the_leader_is_killed(
    cluster: LocalCluster, client: Client, spawn: Spawn
) -> None:
    client.put("w/old", "1")
    process = spawn("watch", "w/")
    assert first_line(process).split("\t")[1:] == ["w/old", "1"]
    told = []
    for number in range(3):
        client.put("w/k", str(number))
        client.delete("w/k")
        told += [first_line(process).split("\t")[1:] for _ in range(2)]
        if number < 2:
            cluster.crash("n1" if number else "n2")
            cluster.start()
    assert told == [part for n in range(3) for part in (["w/k", str(n)], ["w/k"])]
    process.send_signal(signal.SIGINT)
    assert process.wait() == 0
    assert process.communicate() == ("", "")


def test_a_watch_marks_the_end_of_a_revision(client: Client, spawn: Spawn) -> None:
    before = client.put("other", "")
    client.txn(then=[Key("marked/a").put("1"), Key("marked/b").put("2")])
    process = spawn("watch", "marked/", "--since", str(before), "--json")
    assert process.stdout is not None
    lines = [json.loads(first_line(process)), json.loads(process.stdout.readline())]
    assert [(line["revision"] - before, line["last"]) for line in lines] == [(1, False), (1, True)]


def test_a_watch_says_that_changes_are_gone(client: Client, spawn: Spawn) -> None:
    client.compact(client.put("gone", ""))
    process = spawn("watch", "gone", "--since", "0")
    output, errors = process.communicate(timeout=HANG_S)
    assert (process.returncode, output) == (4, "")
    assert "changes were missed" in errors


def test_a_watch_that_resynchronizes_warns_and_prints_the_differences(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    async def snapshots(*_: object, since: int | None, resync: bool) -> AsyncIterator[Change]:
        assert resync
        for revision, key in ((1, b"old"), (9, b"new")):
            item = Item(key, b"x", revision, revision, 1)
            yield Change(revision, (KeyEvent(key, item),), is_snapshot=True)

    monkeypatch.setattr(AsyncClient, "watch", snapshots)
    assert run(["watch", "--resync"]) == 0
    output, errors = capfd.readouterr()
    assert output.splitlines() == ["1\told\tx", "9\tnew\tx", "9\told"]
    assert errors.count("changes were missed") == 1


def test_json_names_a_key_the_same_whatever_its_value() -> None:
    text, other = (item_to_json(Item(b"photo", value, 1, 1, 1)) for value in (b"none", b"\x89PNG"))
    assert text["key"] == other["key"] == "photo"
    assert (text["encoding"], other["encoding"]) == ("utf-8", "base64")


def test_a_watch_shows_what_another_store_has_at_the_same_revision() -> None:
    """After removing a folder, running the same program again creates the same revisions."""
    seen = UpdateFilter()
    for value in (b"former", b"new"):
        item = Item(b"key", value, 1, 1, 1)
        present = Change(1, (KeyEvent(b"key", item),), is_snapshot=True)
        assert [*seen.updates(present)] == [(b"key", item, 1)]
        assert [*seen.updates(present)] == []


def test_prefixes_revisions_and_previous_values(
    client: Client, capfd: pytest.CaptureFixture[str]
) -> None:
    def printed(line: str) -> list[str]:
        assert run(line.split()) == 0
        return capfd.readouterr().out.splitlines()

    first = client.put("p/1", "old")
    assert printed("put p/1 new --previous") == [str(first + 1), "p/1\told"]
    printed("put p/2 leased --ttl 600")
    assert client.range(prefix="p/2")[0].lease
    assert printed(f"get p/1 --revision {first}") == ["old"]
    assert printed("get p/ --prefix") == ["p/1\tnew", "p/2\tleased"]
    assert printed("get p/ --prefix --count") == ["2"]
    assert printed("get p/ --count") == ["0"]
    assert printed("range p/ --prefix --reverse --limit 1") == ["p/2\tleased"]
    assert printed("del p/ --prefix --previous") == [str(first + 3), "p/1\tnew", "p/2\tleased"]
    assert run(["del", "p/", "--prefix"]) == 1
    printed(f"compact {first + 1}")
    assert run(["get", "p/1", "--revision", str(first)]) == 3
    assert "compacted" in capfd.readouterr().err
    assert printed("limits --quota 2GiB")[2].endswith("of 2,048.0 MiB")
    assert client.info().quota_bytes == 2 << 30


def test_the_blocking_client_has_transactions_and_leases(client: Client) -> None:
    key = Key("blocking")
    with client.lease(timedelta(minutes=5)) as lease:
        assert client.txn(key.version == 0, then=[key.put("1", lease=lease)]).succeeded
        assert client.txn(key.lease == lease.id).succeeded
        assert 0 < (lease.time_to_live() or 0) <= 300
    assert client.pop("blocking") is None


@pytest.mark.parametrize("kind", ["objects", "proposals", "decisions"])
def test_named_data_is_deleted_only_with_confirmation(
    client: Client, kind: str, capsys: pytest.CaptureFixture[str]
) -> None:
    key = f"quorate/{kind}/shop%2Fbank/log/head"
    client.put(key, "")
    client.put("shop/colour", "")
    for prefix in "", "quorate/", f"quorate/{kind}/", f"quorate/{kind}/shop":
        assert run(["del", "--prefix", prefix]) == BAD_ARGUMENTS
        assert "--yes" in capsys.readouterr().err
    assert run(["del", key]) == BAD_ARGUMENTS
    assert client.get("shop/colour") is not None
    assert run(["del", "--prefix", "", "--namespace", "shop", "--yes"]) == 0  # only plain keys
    assert client.get(key) is not None
    assert run(["del", "--prefix", "quorate/", "--yes"]) == 0
    assert client.get(key) is None


def test_an_empty_prefix_needs_confirmation_and_spares_reserved_keys(client: Client) -> None:
    """`quorate del "$PREFIX" --prefix` with an unset variable must not empty the store."""
    client.put("colour", "green")
    client.propose("leader", "ada")
    assert run(["del", "--prefix", ""]) == BAD_ARGUMENTS
    assert client.get("colour") is not None
    assert run(["del", "--prefix", "", "--yes"]) == 0
    assert (client.get("colour"), client.propose("leader", "bob")) == (None, "ada")


def test_a_range_needs_more_than_one_key(client: Client) -> None:
    """A lone key could be a prefix or a start, and revision 0 is not the latest revision."""
    client.put("colour", "green")
    assert run(["range", "c"]) == run(["get", "colour", "--revision", "0"]) == BAD_ARGUMENTS
    assert run(["range", "c", ""]) == run(["range", "c", "--prefix"]) == run(["range"]) == 0


@pytest.mark.parametrize(("prefix", "before"), [("z", 0), ("", 0), ("", 6000)])
def test_del_accepts_the_limit_that_its_help_advises(
    tmp_path: Path, prefix: str, before: int
) -> None:
    """There are 12,000 keys. An empty prefix takes a transaction if it has keys both before and
    after Quorate's own, and that transaction must not count as one of the 10,000."""
    keys = [f"{'a' if number < before else 'z'}{number}" for number in range(12_000)]
    with LocalCluster(tmp_path, nodes=1, port=0) as own, own.client(timeout=HANG_S) as client:
        for first in range(0, 12_000, 4000):
            client.txn(then=[Key(key).put("") for key in keys[first : first + 4000]])
        command = ["del", prefix, "--prefix", "--yes", "--limit", "10000"]
        command += ["--endpoints", own.connection_string, "--timeout", str(HANG_S)]
        assert run(command) == 0
        assert client.count(prefix="") == 2000
        assert [run(command), run(command)] == [0, 1]
