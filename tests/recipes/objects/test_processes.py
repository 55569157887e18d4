"""Replicated objects with real threads, processes and stores."""

import contextlib
import os
import re
import runpy
import subprocess
import sys
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import pytest

from quorate import Client, LocalCluster, PermissionDenied, StoreFull, WritesLost
from quorate.cli import run
from quorate.client.async_client import core_of
from quorate.client.blocking.client import async_client_of
from quorate.recipes.state_machines import snapshotter
from quorate.recipes.state_machines.snapshotter import Snapshotter
from support.meta.source import BLOCK, ROOT
from support.paths import TESTS
from support.recipes.bank import Bank, Counter
from support.servers.etcd import Etcd
from support.servers.postgres import Postgres, dump, restore, role_url
from support.system.conformance.services import running
from support.waiting import HANG_S, wait_until

MODULE = f"""
import os, quorate
from support.recipes.bank import Bank

bank = quorate.Client(timeout={HANG_S}).replicated("module", Bank)
"""
FORKING = """
with bank:
    bank.call(Bank.deposit, "ada", 1)
    for _ in range(2):
        if os.fork() == 0:
            bank.call(Bank.deposit, "ada", 10)
            raise SystemExit
    print(os.wait()[1], os.wait()[1], bank.call(Bank.deposit, "ada", 100))
"""
TWO_TESTS = """
def test_one(quorate_store):
    assert bank.call(Bank.deposit, "ada", 1) == 1

def test_other(quorate_store):
    assert bank.read_local(Bank.balance, "ada") == 0
    assert bank.call(Bank.deposit, "ada", 2) == 2
"""


def python(folder: Path, where: str, *words: str) -> str:
    variables = {"QUORATE": where, "PYTHONPATH": str(TESTS), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    return subprocess.check_output(
        [sys.executable, *words], cwd=folder, env=os.environ | variables, text=True, timeout=HANG_S
    )


def test_threads_share_a_copy_from_its_first_use(endpoints: str) -> None:
    with Client(endpoints, timeout=HANG_S) as client, ThreadPoolExecutor(8) as pool:
        bank = client.replicated("threads", Bank)

        def deposit(_: int) -> int:
            balance = bank.call(Bank.deposit, "ada", 1)
            assert bank.read_local(Bank.balance, "ada") >= balance
            return balance

        waiter = pool.submit(bank.wait_until, lambda state: state.balance("ada") == 100)
        assert sorted(pool.map(deposit, range(100))) == list(range(1, 101))
        assert waiter.result(HANG_S)


def test_forked_children_have_their_own_copies(endpoints: str, tmp_path: Path) -> None:
    assert python(tmp_path, endpoints, "-c", MODULE + FORKING) == "0 0 121\n"


def test_the_object_of_a_module_is_new_in_each_test(tmp_path: Path) -> None:
    (tmp_path / "test_bank.py").write_text(MODULE + TWO_TESTS)
    words = "-m", "pytest", "-p", "quorate.testing.pytest_plugin"
    assert "2 passed" in python(tmp_path, "production.invalid:7001", *words)


def test_a_user_needs_permission_for_the_name(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with (
        LocalCluster(tmp_path, 1, 0, secure=True) as cluster,
        cluster.client(timeout=HANG_S) as root,
    ):
        for name in ("audited", "vault"):
            with root.replicated(name, Bank) as bank:
                bank.call(Bank.deposit, "ada", 5)
        root.users.set_role("shop", read=["audited", "shop/*"], write=["shop/*"])
        root.users.set("ada", roles=["shop"])
        secret = root.users.create_token("ada").secret
        where = re.sub("//.*@", f"//{secret}@", cluster.connection_string)
        with Client(where, timeout=HANG_S) as ada:
            with ada.replicated("shop/till", Bank) as bank:
                assert bank.call(Bank.deposit, "ada", 1) == ada.propose("shop/till", 1) == 1
            assert root.count(prefix="quorate/objects/shop%2Ftill/log/entries/") == 1
            with ada.replicated("audited", Bank) as bank:
                with pytest.raises(PermissionDenied):
                    bank.call(Bank.deposit, "ada", 1)
                assert bank.read(Bank.balance, "ada") == 5
            with pytest.raises(PermissionDenied):
                ada.replicated("vault", Bank).read_local(Bank.balance, "ada")
            with pytest.raises(PermissionDenied):
                ada.propose("vault", 1)
        assert run(["objects", "delete", "audited", "--yes", "--endpoints", where]) != 0
        assert run(["objects", "--endpoints", where]) == 0
        assert re.findall(r"(\S+) +Bank", capsys.readouterr().out) == ["audited", "shop/till"]
        assert run(["objects", "check", f"{Bank.__module__}:Bank", "--endpoints", where]) == 0
        assert re.findall(r"(\S+): fits", capsys.readouterr().out) == ["audited", "shop/till"]


def test_a_lock_is_renewed_while_a_snapshot_is_encoded(
    endpoints: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The encoding lasts until a lease is renewed. `campaigns.objects.scale` has a large state."""
    has_begun, is_renewed = threading.Event(), threading.Event()

    class Large(Counter):
        def snapshot(self) -> bytes:
            if self.total:
                has_begun.set()
                assert is_renewed.wait(HANG_S)
            return super().snapshot()

    with (
        Client(endpoints, timeout=HANG_S) as client,
        client.state_machine("slow", Large()) as counter,
    ):
        for name in ("LOG_BYTES_MIN", "BUSY_LOG_BYTES_MIN"):
            monkeypatch.setattr(snapshotter, name, 1)
        counter.submit(b"1")
        assert has_begun.wait(HANG_S)
        core = core_of(async_client_of(client))
        with client.lock("slow", ttl=6):
            granted_at = core.renewed_at
            wait_until(lambda: core.renewed_at > granted_at)
        is_renewed.set()
        assert counter.submit(b"1") == b"2"


@pytest.mark.external
def test_an_object_moves_from_etcd_to_a_cluster_to_postgresql_to_a_folder(
    monkeypatch: pytest.MonkeyPatch,
    endpoints: str,
    postgres_server: Postgres,
    folder: Path,
    tmp_path: Path,
) -> None:
    accounts = ["first"]
    monkeypatch.setattr(Snapshotter, "trim", mock.AsyncMock())  # the log itself must move

    def check_and_extend_log(where: str) -> None:
        with Client(where, timeout=HANG_S) as client:
            assert client.propose("moved", where) == etcd.url
            bank = client.replicated("moved", Bank)
            assert bank.read(lambda state: list(state.balances)) == accounts
            for _ in range(6):
                accounts.append(str(len(accounts)))
                bank.call(Bank.deposit, accounts[-1], 1)
            assert client.count(prefix="quorate/objects/moved/log/entries/") == len(accounts)

    with Etcd() as etcd:
        with Client(etcd.url, timeout=HANG_S) as client, client.replicated("moved", Bank) as bank:
            bank.call(Bank.deposit, accounts[0], 1)
        check_and_extend_log(etcd.url)
        for _ in range(2):
            assert run(["import", etcd.url, "--endpoints", endpoints]) == 0
    check_and_extend_log(endpoints)
    url = role_url(postgres_server.create_role_database())
    for name, source, target in (("first", endpoints, url), ("second", url, str(folder))):
        assert run(["backup", str(tmp_path / name), "--endpoints", source]) == 0
        assert run(["restore", str(tmp_path / name), target]) == 0
        check_and_extend_log(target)


@pytest.mark.external
def test_after_lost_writes_copies_and_proposers_say_so_once(postgres_server: Postgres) -> None:
    database = postgres_server.create_role_database()
    with Client(f"{role_url(database)}?failover_grace=3", timeout=HANG_S) as client:
        writer, reader, idle = (client.replicated(name, Bank) for name in ("bank", "bank", "idle"))
        for bank in (writer, idle):
            bank.call(Bank.deposit, "ada", 1)
        file = dump(database)
        assert writer.call(Bank.deposit, "ada", 10) == reader.read(Bank.balance, "ada") == 11
        assert client.propose("lunch", "soup") == "soup"
        restore(file, database)

        with pytest.raises(WritesLost):
            reader.read(Bank.balance, "ada")
        with pytest.raises(WritesLost):
            writer.call(Bank.deposit, "ada", 100)
        with pytest.raises(WritesLost):
            client.propose("lunch", "salad")
        assert writer.call(Bank.deposit, "ada", 1) == reader.read(Bank.balance, "ada") == 2
        assert idle.call(Bank.deposit, "ada", 1) == 2
        assert client.propose("lunch", "cake") == "cake"


def test_the_rooms_of_the_guide_expire_under_two_workers(tmp_path: Path) -> None:
    """Two workers run the guide's job, with an interval of a second instead of ten minutes.

    Each round adds a room that has been idle since 1970. The worker that has deleted the first room
    is then stopped, so that the other one must delete the second. The busy room outlives both.
    """
    guide = (ROOT / "docs/guides/many-objects.md").read_text()
    files = {block[2].strip(): block[3] for block in BLOCK.finditer(guide)}
    (tmp_path / "rooms.py").write_text(files["rooms.py"])
    assert "every(600," in files["expiry.py"]
    (tmp_path / "expiry.py").write_text(files["expiry.py"].replace("every(600,", "every(1,"))
    room = runpy.run_path(str(tmp_path / "rooms.py"))["Room"]
    where, outputs = str(tmp_path / "store"), [tmp_path / "a.log", tmp_path / "b.log"]
    source = "from expiry import client; client.start(); print('started', flush=True); input()"
    with contextlib.ExitStack() as stack:
        client = stack.enter_context(Client(where, timeout=HANG_S))
        client.create_object("games/busy", room())
        workers = {}
        for output in outputs:
            workers[output] = stack.enter_context(
                subprocess.Popen(
                    [sys.executable, "-c", source],
                    cwd=tmp_path,
                    env={**os.environ, "QUORATE": where},
                    stdin=subprocess.PIPE,
                    stdout=stack.enter_context(output.open("w")),
                )
            )
            stack.callback(workers[output].kill)
        wait_until(lambda: all("started" in output.read_text() for output in outputs))
        for name in "games/first", "games/second":

            def deleters(name: str = name) -> list[Path]:
                return [output for output in outputs if name in output.read_text()]

            client.create_object(name, room(used_at=0.0))
            wait_until(deleters)
            (output,) = deleters()
            worker = workers.pop(output)
            worker.communicate(b"\n", timeout=HANG_S)
            assert (worker.returncode, client.list_objects("games/")) == (0, ["games/busy"])


def assert_deletes_in_a_full_store(where: str, fill: Callable[[Client], object]) -> None:
    """A new client, whose calls the full store rejects, can still delete on a condition."""
    with Client(where, timeout=HANG_S) as client:
        client.create_object("bank", Bank({"ada": 1}))
        fill(client)
    with Client(where, timeout=HANG_S) as client, client.replicated("bank", Bank) as bank:
        with pytest.raises(StoreFull):
            bank.call(Bank.deposit, "grace", 1)
        assert not bank.delete(when=lambda state: state.balance("ada") == 0)
        assert bank.delete(when=lambda state: state.balance("ada") == 1)
        assert client.count(prefix="quorate/objects/") == 0


@pytest.mark.external("postgres")
@pytest.mark.parametrize("store", ["folder", "paxos", "pbft", "postgres"])
def test_a_store_beyond_its_quota_accepts_a_deletion(store: str, tmp_path: Path) -> None:
    """The store holds 100 kB of other data, which is twice its quota."""

    def fill(client: Client) -> None:
        client.put("ballast", bytes(100_000))
        client.set_limits(quota_bytes=50_000)

    with running(store, tmp_path / "store") as backend:
        assert_deletes_in_a_full_store(backend.where, fill)


@pytest.mark.external
def test_etcd_accepts_a_deletion_during_its_alarm() -> None:
    """With a quota of 1 MB, etcd raises its alarm within a few puts of 200 kB."""

    def fill(client: Client) -> None:
        with contextlib.suppress(StoreFull):
            for _ in range(100):
                client.put("ballast", bytes(200_000))

    with Etcd(quota_backend_bytes=1_000_000) as etcd:
        assert_deletes_in_a_full_store(etcd.url, fill)
