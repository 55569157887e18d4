"""What a directory keeps, and when its changes are durable."""

import asyncio
import contextlib
import errno
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from quorate import UsageError
from quorate._platform import file_locks
from quorate.recipes.objects.offline.journal import CallJournal, JournaledCall
from quorate.recipes.objects.schema.outcomes import StoredOutcome
from quorate.recipes.state_machines.log import (
    LogPosition,
    Manifest,
    ObjectKind,
    StoredEntry,
    decode,
)
from support.client.helpers import spy
from support.recipes.objects import Site, on_site
from support.waiting import HANG_S


def open_journal(site: Site) -> CallJournal:
    journal = CallJournal(site.world.host("app").directory / "journal", "bank", "n1:7001")
    site.stack.callback(journal.close)
    return journal


@on_site
async def test_a_committed_call_is_read_with_its_final_outcome(site: Site) -> None:
    journal = open_journal(site)
    journal.add_call(JournaledCall(1, "deposit", b"{}", b"tentative"))
    await journal.flush()
    journal.add_attempt("rejected", [StoredOutcome(b"other")])
    journal.add_attempt("accepted", [StoredOutcome(b"final")])
    journal.commit_attempt("accepted")
    assert not journal.attempts
    [call] = await journal.committed_calls(1, 1)
    assert decode(call.outcome, StoredOutcome) == StoredOutcome(b"final")


@on_site
async def test_a_new_log_has_its_store_and_no_entry_of_the_old_one(
    site: Site,
) -> None:
    manifest = Manifest("object", ObjectKind.OBJECT, "Bank", LogPosition.first())
    journal = open_journal(site)
    journal.save_snapshot(manifest, [b"lost"])
    journal.save_entry(StoredEntry(0, "lost", b""))
    journal.bind(7, manifest)
    with pytest.raises(UsageError, match="right store"):
        journal.bind(8, None)
    journal.save_snapshot(manifest, [b"sta", b"te"])
    await journal.flush()
    journal.close()
    assert open_journal(site).saved_log() == (7, manifest, b"state", [])


@on_site
async def test_writes_do_not_overlap_and_a_flush_without_changes_writes_nothing(site: Site) -> None:
    journal = open_journal(site)
    in_thread, steps = journal._in_thread, []

    async def slowly(work: Any) -> None:
        steps.append("begin")
        await asyncio.sleep(1)
        await in_thread(work)
        steps.append("end")

    async def change_and_flush() -> None:
        journal.forget(0)
        await journal.flush()

    async def change_when_the_write_ends() -> None:
        await asyncio.shield(journal._flushing)
        await change_and_flush()

    site.patch(journal, "_in_thread", lambda work: asyncio.create_task(slowly(work)))
    await asyncio.gather(
        change_and_flush(), change_and_flush(), change_when_the_write_ends(), change_and_flush()
    )
    assert steps == ["begin", "end"] * 3
    with spy(CallJournal, "_write") as write:
        await journal.flush()
    assert write.call_count == 0


def test_closing_releases_the_directory_although_a_child_has_its_descriptor(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    open_lock = file_locks.open_directory_lock

    def open_and_inherit(directory: Path) -> int:
        descriptor = open_lock(directory)
        inherited.callback(os.close, os.dup(descriptor))
        return descriptor

    monkeypatch.setattr(file_locks, "open_directory_lock", open_and_inherit)
    with contextlib.ExitStack() as inherited:
        with contextlib.closing(CallJournal(tmp_path, "bank", "n1:7001")) as first:
            pass
        with contextlib.closing(CallJournal(tmp_path, "bank", "n1:7001")) as second:
            assert second.id == first.id


@on_site
async def test_a_discarded_attempt_is_gone_after_a_restart(site: Site) -> None:
    journal = open_journal(site)
    for attempt in ("in doubt", "rejected"):
        journal.add_attempt(attempt, [])
    journal.discard_attempt("rejected")
    await journal.flush()
    journal.close()
    assert list(open_journal(site).attempts) == ["in doubt"]


def test_only_the_owner_can_read_a_new_or_an_existing_database(tmp_path: Path) -> None:
    for _ in range(2):
        with contextlib.closing(CallJournal(tmp_path, "bank", "n1:7001")):
            assert {file.stat().st_mode & 0o077 for file in tmp_path.glob("calls.*")} == {0}
        (tmp_path / "calls.sqlite3").chmod(0o644)


def test_neither_a_closed_nor_a_rejected_directory_keeps_a_descriptor(tmp_path: Path) -> None:
    with spy(file_locks, "try_lock") as try_lock:
        journal = CallJournal(tmp_path, "bank", "n1:7001")
        with pytest.raises(UsageError):
            CallJournal(tmp_path, "bank", "n1:7001")
        journal.close()
    assert try_lock.call_count == 2
    for call in try_lock.call_args_list:
        with pytest.raises(OSError, match=os.strerror(errno.EBADF)):
            os.fstat(call.args[0])


FORKING = """
import contextlib, os, pathlib, sys
from quorate import UsageError
from quorate.recipes.objects.offline.journal import CallJournal

def fork(function):
    reader, writer = os.pipe()
    if not (pid := os.fork()):
        os.read(reader, 1)
        sys.exit(function())
    return lambda: (os.write(writer, b"."), os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))[1]

def save_and_die():
    journal = CallJournal(directory, "bank", "n1:7001")
    journal._write([("INSERT INTO calls VALUES (1, 'deposit', '', '')", ())])
    os._exit(0)

def try_to_open():
    with contextlib.suppress(UsageError):
        CallJournal(directory, "bank", "n1:7001")
        return 0
    return 7

directory = pathlib.Path(sys.argv[1])
journal = CallJournal(directory, "bank", "n1:7001")
run_early_child = fork(try_to_open)
journal.close()
print(fork(save_and_die)(), run_early_child(), len(CallJournal(directory, "bank", "").pending))
"""


def test_a_child_neither_uses_nor_closes_a_directory_that_was_open_at_its_fork(
    tmp_path: Path,
) -> None:
    """One child is forked while the directory is open, and another after it was closed. The second
    saves a call and dies. The first is then refused (7), and its exit must keep that call."""
    command = [sys.executable, "-c", FORKING, str(tmp_path)]
    assert subprocess.check_output(command, text=True, timeout=HANG_S).split() == ["0", "7", "1"]
