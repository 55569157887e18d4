"""The first programs of the README run unchanged, in a folder and with a cluster."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from meta.source import ROOT
from quorate import LocalCluster

WORKER, STORE = re.findall(r"^```python\n(.*?)^```$", (ROOT / "README.md").read_text(), re.M | re.S)


def test_the_second_worker_takes_over_when_the_first_is_killed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "worker.py").write_text(WORKER)
    monkeypatch.delenv("QUORATE", raising=False)
    reader, writer = os.pipe()
    workers = {}
    for _ in range(2):
        worker = subprocess.Popen([sys.executable, "worker.py"], cwd=tmp_path, stdout=writer)
        workers[worker.pid] = worker
    os.close(writer)
    with os.fdopen(reader) as output:
        try:
            first = int(output.readline().split()[1])
            assert {int(output.readline().split()[1]) for _ in range(3)} == {first}
            workers[first].kill()
            (second,) = workers.keys() - {first}
            assert str(second) in [output.readline().split()[1] for _ in range(2)]
        finally:
            for worker in workers.values():
                worker.kill()
                worker.wait()


@pytest.mark.slow
def test_a_program_runs_in_a_folder_and_with_a_cluster(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("QUORATE", raising=False)
    exec(STORE, {})
    assert (tmp_path / ".quorate").exists()
    shutil.rmtree(".quorate")
    with LocalCluster(tmp_path / "data", port=0) as cluster:
        monkeypatch.setenv("QUORATE", ",".join(cluster.endpoints))
        exec(STORE, {})
    assert not (tmp_path / ".quorate").exists()
    assert capsys.readouterr().out.count("b'green'") == 2
