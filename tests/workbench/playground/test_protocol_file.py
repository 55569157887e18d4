"""The playground loads a user's file again after each edit."""

import os
import sys

from quorate import protocols
from quorate.workbench.playground.protocol_file import ProtocolFile


def test_an_edit_that_keeps_the_size_and_the_time_of_a_file_is_loaded(tmp_path, monkeypatch):
    """Python compares only these two with its cached bytecode, and the time in whole seconds."""
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    monkeypatch.setattr(sys, "path", sys.path.copy())
    path = tmp_path / "edited.py"
    file = ProtocolFile(str(path))
    for nodes in 3, 5:
        path.write_text(f"NODES = {nodes}")
        os.utime(path, (1_000_000, 1_000_000))
        file.refresh()
        assert nodes == protocols.load_module(path).NODES
