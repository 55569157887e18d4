"""Data from before 0.1.0 reaches today's version through `quorate backup` and `quorate restore`.

The folder `earlier` has a folder store of commit 555d634a, a Paxos cluster of commit a557f78a, and
the backup of a cluster of commit 555d634a. Each JSON file says what its store held.
"""

import itertools
import re
import shlex
import shutil
import subprocess
import sys

import pytest

from campaigns.counting import stop_server
from quorate import Client, Compacted, QuorateError
from quorate.cli import run
from support.compatibility.versions import RECORDINGS, changes, meaning, recorded
from support.waiting import HANG_S, wait_until

EARLIER = RECORDINGS / "earlier"


def assert_restored(backup, description, folder):
    """Restore a backup, and compare its keys with the recorded ones, including their revisions."""
    expected = recorded("earlier", description)["keys"]
    assert expected
    assert run(["restore", str(backup), str(folder)]) == 0
    try:
        with Client(folder, timeout=HANG_S) as client:
            found = [client.get(item["key"]) for item in expected]
            # A watch that resumes where the original stopped must not skip the writes from now on.
            latest = max(item["mod_revision"] for item in expected)
            for _ in range(10):
                client.put("after", "the restore")
            with pytest.raises(Compacted), client.watch(since=latest + 5) as watch:
                next(watch)
    finally:
        stop_server(folder, HANG_S)
    assert [*changes(expected, meaning(found))] == []


def command_in(error):
    """Return the arguments of the backup command that an error names."""
    found = re.search(r"`quorate (backup FILE --survivor [^`]+)`", " ".join(error.split()))
    assert found, error
    assert "`quorate restore" in error
    return shlex.split(found[1])


def test_a_folder_names_the_commands_that_bring_its_data_over(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.unpack_archive(EARLIER / "folder.zip", "old")
    timeouts = (2**attempt for attempt in itertools.count())

    def explanation():  # a call may time out before the folder's server has started, and failed
        with (
            pytest.raises(QuorateError) as raised,
            Client("./old", timeout=next(timeouts)) as client,
        ):
            client.get("first/colour")
        return "--survivor" in str(raised.value) and str(raised.value)

    command = command_in(wait_until(explanation))
    wait_until(lambda: run(command) == 0)  # the last server may still have the folder's lock
    assert_restored("FILE", "folder.json", tmp_path / "new")


def test_a_replica_names_the_commands_that_bring_its_cluster_over(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("QUORATE_INSECURE", "true")
    shutil.unpack_archive(EARLIER / "paxos.zip", "old")
    serve = [sys.executable, "-m", "quorate", "serve", "--config", "old/n1/n1.toml"]
    stopped = subprocess.run(serve, capture_output=True, text=True, timeout=HANG_S)
    others = [f"--survivor=old/{node}/{node}" for node in ("n2", "n3")]
    assert run([*command_in(stopped.stderr), *others]) == 0
    assert_restored("FILE", "paxos.json", tmp_path / "new")


def test_an_old_backup_is_restored(tmp_path):
    assert_restored(EARLIER / "oldest.backup", "oldest.json", tmp_path / "new")
