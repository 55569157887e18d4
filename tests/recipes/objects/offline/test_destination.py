"""Pending calls go only to the store that they were made for."""

import contextlib
import socket
import sqlite3

import pytest

import quorate
from campaigns.counting import stop_server
from quorate.cli import run
from quorate.recipes.objects.offline.destination import DESTINATION_FILE
from quorate.recipes.objects.offline.journal import DATABASE_FILE, CallJournal, JournaledCall
from quorate.recipes.state_machines.log import LogPosition, Manifest, ObjectKind
from quorate.store.transports.kinds import find_target
from support.recipes.bank import Bank
from support.recipes.objects import on_site
from support.waiting import HANG_S

MANIFEST = Manifest("object", ObjectKind.OBJECT, "Bank", LogPosition.first())


async def start(directory, address, store_id=None, *, calls=False):
    """Run a program that reaches the store with this id, or else is offline."""
    with contextlib.closing(CallJournal(directory, "bank", address)) as journal:
        if store_id is not None:
            journal.arrive(store_id)
            journal.bind(store_id, MANIFEST)
        if calls:
            journal.add_call(JournaledCall(journal.last_number + 1, "deposit", b"{}", b""))
        await journal.flush()


async def is_accepted(directory, address, store_id):
    try:
        await start(directory, address, store_id)
    except quorate.UsageError:
        return False
    return True


@on_site
async def test_a_store_may_change_its_id_or_its_address_but_not_both(site):
    """Production has the id 1, and 3 after a restore. It then moves to a new host."""
    laptop = site.world.host("app").directory / "laptop"
    await start(laptop, "production", 1, calls=True)
    assert not await is_accepted(laptop, "staging", 2)
    assert await is_accepted(laptop, "production", 3)
    assert await is_accepted(laptop, "new host", 3)
    assert not await is_accepted(laptop, "staging", 2)
    assert await is_accepted(laptop, "production", 4)  # the old address, after a failover


@on_site
async def test_calls_are_made_for_the_store_at_the_address_of_their_client(site):
    """Without pending calls, the laptop may visit staging. An offline start with the address of
    staging does not redirect the calls that it has made for production since."""
    laptop = site.world.host("app").directory / "laptop"
    await start(laptop, "production", 1)
    await start(laptop, "staging", 2)
    await start(laptop, "production", calls=True)
    await start(laptop, "staging")
    assert not await is_accepted(laptop, "staging", 2)
    assert await is_accepted(laptop, "production", 1)


@on_site
async def test_stores_whose_ids_are_hidden_are_told_apart_by_their_addresses(site):
    """A user of etcd may lack the permission to read the id, which is then 0."""
    laptop = site.world.host("app").directory / "laptop"
    await start(laptop, "production", 0, calls=True)
    assert not await is_accepted(laptop, "staging", 0)
    assert await is_accepted(laptop, "production", 0)


@on_site
async def test_a_directory_of_0_2_0_knows_its_store_by_the_id_alone(site):
    laptop = site.world.host("app").directory / "laptop"
    await start(laptop, "production", 1, calls=True)
    (laptop / DESTINATION_FILE).unlink()
    with contextlib.closing(sqlite3.connect(laptop / DATABASE_FILE)) as database:
        database.execute("PRAGMA user_version = 0")
    assert not await is_accepted(laptop, "staging", 2)
    assert await is_accepted(laptop, "production", 1)


def test_a_damaged_file_is_named(tmp_path):
    (tmp_path / DESTINATION_FILE).write_text("[")
    with pytest.raises(quorate.StorageError, match=DESTINATION_FILE):
        CallJournal(tmp_path, "bank", "production")


@pytest.mark.external
def test_an_address_includes_the_database_but_no_password_or_order_of_hosts():
    production, *others = (
        find_target(f"postgresql://{rest}").address
        for rest in ("a,b/shop", "ada:secret@b,a/shop", "a,b/staging", "a,b/shop?store=staging")
    )
    assert [address == production for address in others] == [True, False, False]


@pytest.mark.parametrize("has_moved", [False, True])
def test_a_restored_copy_gets_pending_calls_only_after_a_confirmation(tmp_path, has_moved):
    laptop, backup = tmp_path / "laptop", str(tmp_path / "backup")

    def balance_at(where, **options):
        with (
            quorate.Client(where, timeout=HANG_S) as client,
            client.replicated("bank", Bank, **options) as bank,
        ):
            with contextlib.suppress(quorate.WritesLost):
                bank.read(Bank.balance, "ada")
            return bank.read(Bank.balance, "ada")

    with quorate.LocalCluster(tmp_path / "production", nodes=1, port=0) as cluster:
        production, copy = ",".join(cluster.endpoints), tmp_path / "copy"
        assert balance_at(production, offline_directory=laptop) == 0
        assert run(["backup", backup, "--endpoints", production]) == 0
        assert run(["restore", backup, str(copy)]) == 0
        with socket.socket() as closed_port:
            closed_port.bind(("127.0.0.1", 0))
            with quorate.Client(f"127.0.0.1:{closed_port.getsockname()[1]}") as offline:
                bank = offline.replicated("bank", Bank, offline_directory=laptop)
                bank.call_tentative(Bank.deposit, "ada", 5)
        try:
            with pytest.raises(quorate.UsageError, match="1 pending call"):
                balance_at(copy, offline_directory=laptop)
            if has_moved:
                (laptop / DESTINATION_FILE).unlink()
            assert balance_at(copy if has_moved else production, offline_directory=laptop) == 5
            assert balance_at(production if has_moved else copy) == 0
        finally:
            stop_server(copy, HANG_S)
