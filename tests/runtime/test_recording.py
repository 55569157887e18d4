"""Actors are stored completely, and can be restored without their configuration."""

import json
import sys
from pathlib import Path

import pytest

from quorate.protocols import all_protocols, class_at
from quorate.runtime import recording


def test_every_actor_of_every_world_can_be_stored_and_restored() -> None:
    count = 0
    for protocol in all_protocols():
        for maker in protocol.worlds.values():
            for process in maker().processes:
                text = json.dumps(recording.to_plain(process))
                assert recording.from_plain(json.loads(text), class_at) == process
                count += 1
    assert count > 200


def test_actors_in_the_current_directory_or_in_a_file_that_has_moved_are_found(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "elected").mkdir()
    (tmp_path / "elected" / "actors.py").write_text(
        "import msgspec\nclass Voter(msgspec.Struct): ..."
    )
    (tmp_path / "ring.py").write_text("from elected.actors import Voter")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [*sys.path])
    assert class_at("elected.actors:Voter", ["elected.actors"]).__name__ == "Voter"
    monkeypatch.setattr(sys, "path", [each for each in sys.path if each != str(tmp_path)])
    assert class_at("/srv/app/ring.py:Voter", ["ring.py"]) is class_at("elected.actors:Voter")
