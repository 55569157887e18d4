"""The programs in `typed_programs` pass the strict modes of mypy and pyright. They are never run.

Each checker must find an error in each line that ends with `# rejected`, and in no other. It sees
Quorate as an installed package, without the settings of this project.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from support.meta.source import ROOT
from support.paths import SUPPORT

pytestmark = pytest.mark.external

Errors = dict[tuple[str, int], str]
"""The message for each name of a file and number of a line."""


def output_of(folder: Path, *command: str) -> str:
    environment = os.environ | {"PYRIGHT_PYTHON_IGNORE_WARNINGS": "1"}  # or it asks PyPI for news
    ran = subprocess.run(
        [sys.executable, "-m", *command],
        cwd=folder,
        env=environment,
        capture_output=True,
        text=True,
    )
    assert ran.returncode == 1, ran.stdout + ran.stderr
    assert ran.stdout, ran.stderr
    return ran.stdout


def mypy(folder: Path) -> Errors:
    cache = ROOT / ".mypy_cache" / "typed_programs"
    output = output_of(folder, "mypy", "--strict", "--config-file=", f"--cache-dir={cache}", ".")
    found = re.findall(r"^(.+?):(\d+): error: (.*)", output, re.MULTILINE)
    return {(file, int(line)): message for file, line, message in found}


def pyright(folder: Path) -> Errors:
    (folder / "pyrightconfig.json").write_text(json.dumps({"typeCheckingMode": "strict"}))
    output = output_of(folder, "pyright", "--outputjson", "--pythonpath", sys.executable)
    return {
        (Path(each["file"]).name, each["range"]["start"]["line"] + 1): each["message"]
        for each in json.loads(output)["generalDiagnostics"]
    }


@pytest.mark.nightly("mypy")  # without its cache, it takes twice as long as pyright
@pytest.mark.parametrize("checker", [mypy, pyright])
def test_a_type_checker_rejects_the_mistakes_and_nothing_else(
    checker: Callable[[Path], Errors], tmp_path: Path
) -> None:
    folder = shutil.copytree(SUPPORT / "meta/typed_programs", tmp_path / "programs")
    mistakes = {
        (file.name, number)
        for file in folder.glob("*.py")
        for number, line in enumerate(file.read_text().splitlines(), 1)
        if line.endswith("# rejected")
    }
    errors = checker(folder)
    assert [f"{at}: {message}" for at, message in errors.items() if at not in mistakes] == []
    assert mistakes - errors.keys() == set()
