"""The command line on etcd, and the import from it."""

import json
import re
from pathlib import Path
from unittest import mock

import pytest

import quorate
from quorate import cli
from quorate.admin.backups import etcd_import
from quorate.store.api.limits import KEY_BYTES_MAX
from quorate.store.health import problems
from quorate.store.transports.etcd.target import EtcdCluster
from quorate.store.transports.etcd.url import EtcdUrl
from support.recipes.bank import Bank
from support.servers.etcd import Etcd
from support.store.transports.etcd.tools import connect, run


@pytest.mark.external
def test_commands_show_etcd_or_reject_it(
    etcd: Etcd, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("QUORATE", etcd.url)
    monkeypatch.setattr("quorate.admin.status.ETCD_TIMEOUT_S", 60)
    assert cli.run(["status", "--json"]) == 0
    (member,) = json.loads(capsys.readouterr().out).values()
    assert member["member"] == member["leader"]
    assert cli.run(["status"]) == 0
    assert " leader " in capsys.readouterr().out
    with quorate.Client(timeout=60) as client, client.lock("invoices", ttl=600):
        assert cli.run(["locks", "--timeout", "60"]) == 0
    assert "invoices" in capsys.readouterr().out
    for command in (
        ["backup", f"{tmp_path}/b"],
        ["raise-format", "1"],
        ["ui"],
        ["whoami"],
    ):
        assert cli.run(command) != 0
        assert "etcd" in capsys.readouterr().err


@pytest.mark.external
def test_the_doctor_names_a_damaged_object(etcd: Etcd, capsys: pytest.CaptureFixture[str]) -> None:
    doctor = ["doctor", "--endpoints", etcd.url, "--timeout", "60"]
    with quorate.Client(etcd.url, timeout=60) as client:
        with client.replicated("savings", Bank) as bank:
            bank.call(Bank.deposit, "ada", 1)
        assert cli.run(doctor) == 0
        assert "its own tools" in capsys.readouterr().out
        client.delete("quorate/objects/savings/snapshots/manifest")
    assert cli.run(doctor) == 1
    assert "'savings'" in capsys.readouterr().out


def test_no_remedy_names_a_command_that_is_unsupported_on_etcd() -> None:
    for _, reason, usual in problems._DIAGNOSES:
        remedy = EtcdCluster.remedies.get(reason, usual)
        assert not re.search(r"quorate (doctor|limits|role)", remedy), reason


@pytest.mark.external
def test_an_import_names_the_keys_that_it_cannot_copy(
    etcd: Etcd, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with quorate.Client(etcd.url, timeout=60) as source:
        for name in ("new", "same", "other"):
            source.put(name, "1")
        source.put("leased", "1", ttl=600)
    etcd.ctl("put", "x" * (KEY_BYTES_MAX + 1), "1")
    capsys.readouterr()  # `source` has announced its new store
    command = ["import", etcd.url, "--endpoints", str(tmp_path)]
    with quorate.Client(tmp_path, timeout=60) as target:
        target.put("same", "1")
        target.put("other", "2", ttl=600)

        assert cli.run(command) == 1
        out, err = capsys.readouterr()
        assert out.splitlines()[1:] == [
            "skipped 1 key with the same value here",
            "skipped 1 key with a lease",
            "skipped 1 key under quorate/",
        ]
        assert [line.split()[1][:6] for line in err.splitlines()] == ["'other", "'xxxxx"]
        values = {item.key: item.value for item in target.range()}
        assert values == {b"new": b"1", b"same": b"1", b"other": b"2"}

        assert cli.run(["import", etcd.url, "--endpoints", etcd.url]) != 0
        assert "--endpoints" in capsys.readouterr().err

        assert cli.run([*command, "ot", "--overwrite"]) == 0
        assert [(item.value, item.lease) for item in target.range()] == [(b"1", 0)] * 3

        etcd.ctl("put", "n" * KEY_BYTES_MAX, "fits only without a namespace")
        assert cli.run([*command, "n", "--namespace", "billing"]) == 1
        assert [item.key for item in target.range(prefix="billing/")] == [b"billing/new"]


@pytest.mark.external
@run
async def test_an_import_reads_all_pages_at_one_revision(etcd: Etcd) -> None:
    async with connect(etcd.url) as source:
        for n in range(5):
            await source.put(f"k/{n}", "old")
        copied = {}

        async def write(key: bytes, _: None, value: bytes) -> bool:
            copied[key] = value
            return bool(await source.put("k/4", "new"))

        target = mock.Mock(compare_and_set=write, namespace="")
        copy = etcd_import.EtcdImport(
            EtcdUrl.parse(etcd.url), target, overwrite=False, timeout_s=60
        )
        with mock.patch.object(etcd_import, "PAGE_KEYS", 2):
            await copy.run(b"k/")
        assert copied == {b"k/%d" % n: b"old" for n in range(5)}
