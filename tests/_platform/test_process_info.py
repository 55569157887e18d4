"""The memory limit of a process, with folders in the place of Linux's control groups."""

from pathlib import Path

import pytest

from quorate._platform import process_info


@pytest.mark.parametrize(
    ("own", "files"),
    [
        ("0::/", {"memory.max": "1000"}),
        ("0::/a/b", {"a/b/memory.max": "max", "a/memory.max": "1000", "c/memory.max": "1"}),
        ("0::/a/b", {"a/b/memory.max": "1000", "a/memory.max": "2000"}),
        ("4:memory:/a\n1:cpu:/b", {"memory/a/memory.limit_in_bytes": "1000", "b/memory.max": "1"}),
        ("4:memory:/docker/1", {"memory/memory.limit_in_bytes": "1000"}),
    ],
)
def test_the_memory_limit_is_the_lowest_above_the_process(
    own: str, files: dict[str, str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(process_info, "_OWN_CGROUPS", tmp_path / "own")
    monkeypatch.setattr(process_info, "_CGROUPS", tmp_path)
    assert process_info.memory_limit() > 1 << 20  # without control groups, that of the machine
    for name, text in {"own": own, **files}.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(f"{text}\n")
    assert process_info.memory_limit() == 1000
