"""Keeps a default folder out of the source distributions that hatch builds."""

import contextlib
import os
from pathlib import Path
lazy import tomllib

from quorate._platform.files import open_descriptor
from quorate.store.config.default_folder import NAME


def hide_from_hatch(folder: Path) -> str:
    """If hatch would publish a new default folder, add it to the project's `.gitignore`.

    The folder has a `.gitignore` of its own, but hatch reads only that of the project.

    Returns:
        A sentence for the user, or "" if there was nothing to do.
    """
    file = _ignore_file_of_hatch(folder.parent) if folder.name == NAME else None
    if file is None:
        return ""
    anchored = f"/{folder.relative_to(file.parent).as_posix()}"
    patterns = {os.fsencode(pattern) for pattern in (NAME, f"**/{NAME}", anchored)}
    reason = "because hatch would otherwise put its data into a source distribution"
    try:
        with open(file, "a+b", opener=open_descriptor) as ignored:
            ignored.seek(0)
            text = ignored.read()
            if patterns.intersection(line.strip().removesuffix(b"/") for line in text.splitlines()):
                return ""
            ignored.write(b"%s%s/\n" % (b"\n" if text[-1:].strip(b"\n") else b"", NAME.encode()))
    except OSError as error:
        return f"add {NAME}/ to {file}, {reason}; that file cannot be written: {error.strerror}"
    return f"added {NAME}/ to {file}, {reason}"


def _ignore_file_of_hatch(start: Path) -> Path | None:
    """Return the `.gitignore` that hatch reads, if it builds the project around a directory."""
    chain = [start, *start.parents]
    project = next((each for each in chain if os.path.isfile(each / "pyproject.toml")), None)
    backend = None
    if project is not None:
        # hatch cannot build a project whose file is unreadable, is invalid, or names no backend.
        with contextlib.suppress(OSError, ValueError, LookupError, TypeError):
            settings = tomllib.loads((project / "pyproject.toml").read_text("utf-8-sig"))
            backend = settings["build-system"]["build-backend"]
    if project is None or backend != "hatchling.build":
        return None
    # hatch reads only the nearest file in the repository. A new one in the project would hide that
    # of a larger repository, and so publish everything that the latter lists.
    for directory in (project, *project.parents):
        if os.path.isfile(directory / ".gitignore"):
            return directory / ".gitignore"
        if os.path.exists(directory / ".git"):
            break
    return project / ".gitignore"
