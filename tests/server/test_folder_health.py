"""A folder's server is killed if it hangs, but not if it is only slow.

Each server here holds the interpreter's lock, as a sort of millions of keys does, so that its
health thread cannot respond. Both its supervisor and the process that a client starts may kill it.
"""

import contextlib
import ctypes
import mmap
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from quorate._platform import process_info
from quorate.server import folder_daemon, folder_health
from quorate.store.api.folder_layout import LOCK_FILE
from support.prerequisites import require_linux
from support.waiting import HANG_S

HANG_SAMPLES = 3
"""After how many samples an idle server counts as hung in these tests."""


@pytest.fixture(autouse=True)
def in_folder(tmp_path, monkeypatch):
    require_linux()
    monkeypatch.chdir(tmp_path)
    hang_s = (HANG_SAMPLES - 0.5) * folder_health.SAMPLE_INTERVAL_S
    monkeypatch.setattr(folder_health, "HANG_TIMEOUT_S", hang_s)
    monkeypatch.setattr(folder_health, "SPIN_TIMEOUT_S", HANG_S)


@pytest.fixture(params=["supervisor", "successor"])
def judge(request, monkeypatch):
    """Return a function that runs a server, and returns whether it was killed, and the samples.

    The server calls `stall` with a spin lock, which is released after `release_after` samples.
    """
    libc = ctypes.PyDLL(None)  # its functions keep the interpreter's lock
    memory = mmap.mmap(-1, mmap.PAGESIZE)
    spin_lock = ctypes.byref(ctypes.c_int.from_buffer(memory))
    libc.pthread_spin_init(spin_lock, 1)
    libc.pthread_spin_lock(spin_lock)
    is_runnable = process_info.is_runnable

    def run(stall, release_after=None, prepare=lambda pid: None):
        lock = os.open(LOCK_FILE, os.O_RDWR | os.O_CREAT)
        ended, held = os.pipe()
        if not (server := os.fork()):
            folder_daemon.acquire_folder(Path(), lock)
            folder_health.start_health_thread(Path())
            libc.write(held, b"!", 1)
            stall(libc, spin_lock)
            os._exit(0)
        os.close(held)
        os.read(ended, 1)
        prepare(server)
        samples = []

        def sample(pid):
            samples.append(is_runnable(pid))
            if len(samples) == release_after:
                # From here on, only the server's end is awaited.
                monkeypatch.setattr(folder_health, "HANG_TIMEOUT_S", HANG_S)
                libc.pthread_spin_unlock(spin_lock)
            return samples[-1]

        monkeypatch.setattr(process_info, "is_runnable", sample)
        if request.param == "supervisor":
            status = folder_daemon.supervise(server, Path(), lock, ended)
        else:
            assert folder_daemon.acquire_folder(Path(), lock)
            status = os.waitpid(server, 0)[1]
        os.close(ended)
        os.close(lock)
        return os.WIFSIGNALED(status), samples

    return run


def spin(libc, spin_lock):
    libc.pthread_spin_lock(spin_lock)


def test_a_server_that_uses_a_core_is_not_killed(judge):
    """It computes three times as long as an idle server may be silent."""
    is_killed, samples = judge(spin, release_after=3 * HANG_SAMPLES)
    assert not is_killed
    assert len(samples) >= 3 * HANG_SAMPLES


def test_a_server_that_waits_for_a_core_is_not_killed(judge):
    """With the lowest priority beside a busy loop, it gets 0.3 % of a core. Its CPU time therefore
    stands still, like that of a deadlocked process."""
    core = {min(os.sched_getaffinity(0))}
    loop = subprocess.Popen([sys.executable, "-Sc", "while True: pass"])

    def starve(server):
        for pid in loop.pid, server:
            os.sched_setaffinity(pid, core)
        os.sched_setscheduler(server, os.SCHED_IDLE, os.sched_param(0))

    with contextlib.ExitStack() as stack:
        stack.callback(loop.wait)
        stack.callback(loop.kill)
        is_killed, samples = judge(spin, release_after=3 * HANG_SAMPLES, prepare=starve)
    assert not is_killed
    assert len(samples) >= 3 * HANG_SAMPLES


@pytest.mark.parametrize(
    "stall",
    [lambda libc, _: libc.pause(), lambda libc, _: libc.kill(os.getpid(), signal.SIGSTOP)],
    ids=["deadlocked", "stopped"],
)
def test_a_server_that_needs_no_core_is_killed_after_the_short_limit(judge, stall):
    """Further samples are taken while it ends, but far fewer than the long limit would allow."""
    is_killed, samples = judge(stall)
    assert is_killed
    assert HANG_SAMPLES <= samples.count(False) < 10 * HANG_SAMPLES


def test_a_server_that_spins_forever_is_killed_after_the_long_limit(judge, monkeypatch):
    monkeypatch.setattr(folder_health, "SPIN_TIMEOUT_S", 9.5 * folder_health.SAMPLE_INTERVAL_S)
    is_killed, samples = judge(spin)
    assert is_killed
    assert samples[:10] == [True] * 10
