"""What a script has written before it exits is there for the next holder of its lock."""

import subprocess
import sys

import pytest

from quorate import Client

SCRIPT = """
import atexit, gc, gzip, os, sys, threading, zipfile
atexit.register(lambda: (os.write(1, b"ending\\n"), os.read(0, 1), os._exit(0)))
import quorate
quorate.Client("./store", timeout=30).lock("journal", ttl=600).acquire()
"""
"""The handler runs after Quorate's, and keeps Python from flushing anything itself."""

BLOCKED_PIPE = """
reading, writing = os.pipe()
pipe = open(writing, "wb")
threading.Thread(target=pipe.write, args=[bytes(1 << 24)], daemon=True).start()
os.read(reading, 1)
"""
JOURNAL = "journal = open('journal', 'a'); journal.write('entry')\n"


@pytest.mark.parametrize(
    ("work", "found"),
    [
        pytest.param(JOURNAL + BLOCKED_PIPE + "gc.freeze()", "entry", id="beside a full pipe"),
        pytest.param(
            JOURNAL + "gzip.open('a.gz', 'w').close(); old = gzip.open('a.gz')",
            "entry",
            id="beside an archive that is read",
        ),
        pytest.param("it = gzip.open('journal', 'at')", None, id="gzip"),
        pytest.param("it = zipfile.ZipFile('a', 'w')", None, id="zip"),
        pytest.param(
            JOURNAL + "os.dup2(os.open('journal', os.O_RDONLY), journal.fileno())",
            None,
            id="a flush that fails",
        ),
    ],
)
def test_a_lock_is_released_at_exit_only_once_its_files_are_complete(tmp_path, work, found):
    """None means that the lock must stay taken until it expires."""
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with (
        Client(tmp_path / "store", timeout=30) as client,
        subprocess.Popen([sys.executable, "-c", SCRIPT + work], cwd=tmp_path, **pipes) as script,
    ):
        assert script.stdout.readline() == b"ending\n"
        is_free = not client.lock("journal").locked()
        assert ((tmp_path / "journal").read_text() if is_free else None) == found
