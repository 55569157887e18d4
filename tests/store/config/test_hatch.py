"""A new default store stays out of what hatch publishes, and changes no other project."""

from pathlib import Path

import pytest
from hatchling.builders.sdist import SdistBuilder

from quorate import Client
from quorate.store.config.hatch import hide_from_hatch
from support.waiting import HANG_S

PROJECT = '[project]\nname = "shop"\nversion = "1"\n[build-system]\nbuild-backend = "{}"\n'


def project(directory: Path, backend: str = "hatchling.build") -> Path:
    directory.mkdir(exist_ok=True)
    (directory / "pyproject.toml").write_text(PROJECT.format(backend))
    return directory


def published(directory: Path) -> set[str]:
    files = SdistBuilder(str(directory)).recurse_included_files()
    return {Path(file.path).name for file in files} - {".gitignore"}


def test_a_new_store_is_not_published(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """The program runs in a subdirectory, and the last line of .gitignore has no line break."""
    (project(tmp_path) / ".gitignore").write_text("dist")
    (tmp_path / "src").mkdir()
    monkeypatch.chdir(tmp_path / "src")
    monkeypatch.delenv("QUORATE", raising=False)
    with Client(timeout=HANG_S) as client:
        client.put("api-key", "sesame")
    assert published(tmp_path) == {"pyproject.toml"}
    assert str(tmp_path / ".gitignore") in capsys.readouterr().err
    assert not hide_from_hatch(tmp_path / ".quorate")  # one line is enough for all stores
    assert (tmp_path / ".gitignore").read_text() == "dist\n.quorate/\n"


def test_the_file_of_a_larger_repository_keeps_its_effect(tmp_path: Path) -> None:
    """A new .gitignore in the project would make hatch publish .env."""
    (tmp_path / ".git").mkdir()
    (tmp_path / ".gitignore").write_text(".env\n")
    shop = project(tmp_path / "shop")
    (shop / ".quorate").mkdir()
    for name in ".env", ".quorate/log":
        (shop / name).touch()
    assert hide_from_hatch(shop / ".quorate")
    assert published(shop) == {"pyproject.toml"}


@pytest.mark.parametrize(
    ("backend", "folder"),
    [("setuptools.build_meta", ".quorate"), ('not" TOML', ".quorate"), ("hatchling.build", "data")],
)
def test_other_projects_and_named_folders_are_left_alone(
    tmp_path: Path, backend: str, folder: str
) -> None:
    """Quorate edits a file of the user only where its own default would cause a leak."""
    assert not hide_from_hatch(project(tmp_path, backend) / folder)
    assert not (tmp_path / ".gitignore").exists()


def test_an_anchored_line_covers_only_the_store_at_its_own_path(tmp_path: Path) -> None:
    """The project ignores the store in its top directory, but not one in `src`."""
    (project(tmp_path) / ".gitignore").write_text("/.quorate/\n")
    assert not hide_from_hatch(tmp_path / ".quorate")
    assert hide_from_hatch(tmp_path / "src/.quorate")
