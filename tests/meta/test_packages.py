"""The package as a user gets it: its files, and each extra alone on each Python.

The tests that build or install it need the package index. `make nightly PART=package` runs them
all.
"""

import ast
import contextlib
import email
import importlib
import os
import re
import shutil
import signal
import subprocess
import sys
import tarfile
import tomllib
import zipfile
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.version import Version

from quorate import __version__
from quorate.cli.commands import EXTRAS
from release import Release, install_by_name, pages
from support.meta.source import BLOCK, PACKAGE, ROOT, tracked
from support.paths import SUPPORT
from support.prerequisites import program
from support.servers.etcd import Etcd
from support.servers.ports import free_port
from support.servers.postgres import Postgres, role_url

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
PYTHONS = re.findall(r"Python :: (3\.\d+)", " ".join(PROJECT["classifiers"]))
OLDEST, NEWEST = PYTHONS[0], PYTHONS[-1]
FROM_A_CLONE = re.compile(r"""not\s(?:yet\s)?on\sPyPI|pip install ['"]?\.|pip install.*\bclone""")
RELEASE = Release(f"v{__version__}", "Owner/name")
UV = (sys.executable, "-m", "uv", "--quiet")
HANG_S = 900


def test_the_metadata_agrees_with_the_readme_and_itself() -> None:
    assert f"**{PROJECT['description']}**" in (ROOT / "README.md").read_text()
    assert PROJECT["requires-python"] == f">={OLDEST}"
    assert (ROOT / ".python-version").read_text() == f"{NEWEST}\n"


def test_each_dependency_has_a_lower_bound_and_no_other() -> None:
    extras = PROJECT["optional-dependencies"].values()
    needed = [*PROJECT["dependencies"], *(text for extra in extras for text in extra)]
    operators = {text: [bound.operator for bound in Requirement(text).specifier] for text in needed}
    assert [text for text in needed if operators[text] != [">="]] == []


def test_each_extra_brings_the_packages_that_commands_name() -> None:
    for package, extra in EXTRAS.items():
        brought = " ".join(PROJECT["optional-dependencies"][extra])
        assert package in brought
        assert package not in " ".join(PROJECT["dependencies"])


def test_pytest_finds_the_fixture() -> None:
    for name, module in PROJECT["entry-points"]["pytest11"].items():
        assert name == module  # otherwise, `-p` would load it twice
        assert importlib.import_module(module).quorate_cluster


def test_the_changelog_and_the_deployments_name_this_version() -> None:
    assert re.search(rf"^## {re.escape(__version__)}\b", (ROOT / "CHANGELOG.md").read_text(), re.M)
    manifests = "".join(file.read_text() for file in ROOT.glob("deploy/kubernetes*.yaml"))
    assert re.findall(r"image: \S+/quorate:(\S+)", manifests) == 2 * [__version__]


def test_a_release_needs_tag_version_and_changelog_to_agree() -> None:
    release = Release("v1.2.0", "Owner/name")
    release.check("1.2.0", "# Changelog\n\n## 1.2.0\n\n## 1.1.0\n")
    with pytest.raises(SystemExit, match="tag"):
        release.check("1.2.1", "## 1.2.1\n")
    for changelog in ("", "## 1.1.0\n", "## 1.2.0rc1\n", "## Unreleased\n\n## 1.2.0\n"):
        with pytest.raises(SystemExit, match="section"):
            release.check("1.2.0", changelog)


def run(*command: str | Path, cwd: Path = ROOT) -> str:
    """Return the output of a command that succeeds. None of its processes outlives it."""
    with subprocess.Popen(
        command,
        cwd=cwd,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        start_new_session=True,
    ) as process:
        try:
            output, _ = process.communicate(timeout=HANG_S)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
    assert process.returncode == 0, output
    return output


@pytest.fixture(scope="module")
def _environment() -> Iterator[None]:
    """uv reaches the index as pip does, and programs see nothing of this installation."""
    listed = run(sys.executable, "-m", "pip", "config", "list")
    with pytest.MonkeyPatch.context() as patch:
        for setting, variable in {"index-url": "UV_DEFAULT_INDEX", "cert": "SSL_CERT_FILE"}.items():
            for value in re.findall(rf"\.{setting}=(.*)", listed):
                patch.setenv(variable, ast.literal_eval(value))
        patch.delenv("PYTHONPATH", raising=False)
        patch.delenv("QUORATE", raising=False)
        yield


@pytest.fixture(scope="module")
def wheel(_environment: None, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The wheel of a release. Its sdist is in the same directory."""
    dist = tmp_path_factory.mktemp("dist")
    RELEASE.build(dist)
    return dist / f"quorate-{__version__}-py3-none-any.whl"


def check_files(wheel: Path) -> None:
    """The archives have every file of the package, and nothing else but its description."""
    package = {
        str(path.relative_to(PACKAGE.parent)) for path in tracked() if PACKAGE in path.parents
    }
    assert {"quorate/py.typed", "quorate/admin/dashboard/static/index.html"} < package
    name = f"quorate-{__version__}"
    metadata = ("METADATA", "RECORD", "WHEEL", "entry_points.txt", "licenses/LICENSE")
    with zipfile.ZipFile(wheel) as archive:
        assert set(archive.namelist()) == package | {f"{name}.dist-info/{it}" for it in metadata}
    beside = {".gitignore", "CHANGELOG.md", "LICENSE", "PKG-INFO", "README.md", "pyproject.toml"}
    with tarfile.open(wheel.with_name(f"{name}.tar.gz")) as archive:
        found = {member.removeprefix(f"{name}/") for member in archive.getnames()}
    assert found == {f"src/{file}" for file in package} | beside


def check_links(wheel: Path) -> None:
    """The links of the README are absolute, so that they work on PyPI."""
    with zipfile.ZipFile(wheel) as archive:
        text = archive.read(f"quorate-{__version__}.dist-info/METADATA").decode()
    metadata = email.message_from_string(text)
    assert "Documentation, https://owner.github.io/name/" in metadata.get_all("Project-URL")
    links = re.findall(r'(?:\]\(|src="|href="|^\[.*\]: )([^)"\s]+)', text, re.MULTILINE)
    assert [link for link in links if not link.startswith(("https://", "#"))] == []
    assert {
        "https://owner.github.io/name/reference/limits.html",
        f"https://github.com/Owner/name/blob/{RELEASE.tag}/LICENSE",
        f"https://raw.githubusercontent.com/Owner/name/{RELEASE.tag}/docs/assets/tickets.svg",
    } < set(links)


def check_instructions(wheel: Path) -> None:
    """The description on PyPI installs the package from there."""
    with zipfile.ZipFile(wheel) as archive:
        text = archive.read(f"quorate-{__version__}.dist-info/METADATA").decode()
    assert "\npip install quorate\n" in text
    assert FROM_A_CLONE.findall(text) == []


def test_no_page_installs_a_clone_after_a_release() -> None:
    remains = {page: FROM_A_CLONE.findall(install_by_name(page.read_text())) for page in pages()}
    assert {page: found for page, found in remains.items() if found} == {}


def test_no_page_installs_the_package_by_name_before_it_is_published() -> None:
    """By name, pip could only fail, or install somebody else's package."""
    by_name = re.compile(r"[Ii]nstall\s+['`]?quorate(?!\S*==)")
    found = [page for page in pages() if by_name.search(page.read_text())]
    is_published = not FROM_A_CLONE.search((ROOT / "README.md").read_text())
    assert bool(found) == is_published, found


def check_guide_to_testing(python: Path, directory: Path) -> None:
    """The tests in the guide pass with only the package, pytest and freezegun installed."""
    locked = "--constraint", ROOT / "requirements/dev.lock"
    run(*UV, "pip", "install", "--python", python, *locked, "pytest", "freezegun")
    directory.mkdir()
    guide = (ROOT / "docs/guides/test-your-application.md").read_text()
    for _, file, text in BLOCK.findall(guide):
        (directory / file.strip()).write_text(text)
    assert f" {guide.count('def test_')} passed" in run(python, "-m", "pytest", cwd=directory)


def check_old_pytest(python: Path, directory: Path) -> None:
    """Our plugin does not stop the pytest and pluggy of Debian 12."""
    run(*UV, "pip", "install", "--python", python, "pytest==7.2.1", "pluggy==1.0.0")
    (directory / "test_sum.py").write_text("def test_sum():\n    assert 1 + 1 == 2\n")
    # This pytest cannot rewrite assertions on newer versions of Python.
    output = run(python, "-m", "pytest", "--assert=plain", "test_sum.py", cwd=directory)
    assert "plugins: quorate" in output


def install(python: str, directory: Path, *arguments: str | Path) -> Path:
    """Create a virtual environment, install into it without a compiler, and return its Python."""
    run(*UV, "venv", "--python", python, directory / "venv")
    inside = directory / "venv" / "bin" / "python"
    run(*UV, "pip", "install", "--python", inside, "--only-binary=:all:", *arguments)
    return inside


def use(python: Path, directory: Path, part: str, *arguments: str | Path) -> None:
    """Run a part of installed.py."""
    run(python, "-I", SUPPORT / "meta/installed.py", part, *arguments, cwd=directory)


@pytest.mark.external
def test_the_package_is_complete_and_works_alone(wheel: Path, tmp_path: Path) -> None:
    """One test, because each worker of pytest-xdist would build the package again. It uses the
    locked versions, so that a release of another project cannot fail a change of ours."""
    check_files(wheel)
    check_links(wheel)
    check_instructions(wheel)
    python = install(
        sys.executable, tmp_path, "--constraint", ROOT / "requirements/dev.lock", wheel
    )
    use(python, tmp_path, "basics")
    check_guide_to_testing(python, tmp_path / "application")
    check_old_pytest(python, tmp_path)


@pytest.mark.nightly
def test_twine_accepts_the_archives(wheel: Path, tmp_path: Path) -> None:
    python = install(sys.executable, tmp_path, "twine")
    run(python, "-m", "twine", "check", "--strict", *wheel.parent.iterdir())


@pytest.fixture(scope="module")
def find_python(tmp_path_factory: pytest.TempPathFactory) -> Callable[[str], str]:
    """Returns the Python of a version, such as 3.15: from the PATH, or else from conda-forge."""

    @cache
    def find(version: str) -> str:
        name = f"python{version}"
        found = shutil.which(name)  # may be a shim of pyenv, for a version that is not active
        if found and subprocess.run([found, "--version"], capture_output=True).returncode == 0:
            return found
        assert shutil.which("micromamba"), f"put {name} or micromamba on the PATH"
        prefix = tmp_path_factory.mktemp("conda") / name
        run("micromamba", "create", "-yq", "-p", prefix, "-c", "conda-forge", f"python={version}")
        return str(prefix / "bin" / name)

    return find


def check_lower_bounds(requirements: list[str], frozen: str) -> None:
    """Each lower bound is the version that was installed, and that is therefore tested.

    uv skips a release that has no wheel for this Python. A user's pip would build it from source.
    """
    installed = dict(re.findall(r"^(\S+)==(\S+)$", frozen, re.M))
    untested = {
        str(needed): installed[needed.name]
        for needed in map(Requirement, requirements)
        if needed.marker is None or needed.marker.evaluate()
        for bound in needed.specifier
        if Version(bound.version) < Version(installed[needed.name])
    }
    assert untested == {}, "raise these bounds in pyproject.toml"


MATRIX = [
    (extra, version, resolution)
    for extra in ("plain", *PROJECT["optional-dependencies"])
    for version, resolution in [(OLDEST, "lowest-direct"), *((it, "highest") for it in PYTHONS)]
]


@pytest.mark.nightly
@pytest.mark.parametrize(("extra", "version", "resolution"), MATRIX)
def test_each_extra_works_alone(
    extra: str,
    version: str,
    resolution: str,
    wheel: Path,
    find_python: Callable[[str], str],
    tmp_path: Path,
) -> None:
    # Only the requirements on the command line count as direct, and those of the wheel do not.
    direct = [*PROJECT["dependencies"], *PROJECT["optional-dependencies"].get(extra, [])]
    package = wheel if extra == "plain" else f"{wheel}[{extra}]"
    python = install(find_python(version), tmp_path, "--resolution", resolution, package, *direct)
    assert run(python, "--version").startswith(f"Python {version}.")
    frozen = run(*UV[:-1], "pip", "freeze", "--python", python)
    print(frozen)  # shown if the test fails
    if resolution == "lowest-direct":
        check_lower_bounds(direct, frozen)
    match extra:
        case "server":
            first = free_port(3)
            use(python, tmp_path, extra, *map(str, range(first, first + 3)))
        case "etcd":
            with Etcd() as etcd, pytest.MonkeyPatch.context() as patch:
                patch.setenv("PATH", os.path.dirname(program("etcdctl")), prepend=os.pathsep)
                use(python, tmp_path, extra, etcd.url)
        case "postgres":
            with Postgres() as server:
                use(python, tmp_path, extra, role_url(server.create_role_database()))
        case "lab":
            use(python, tmp_path, extra, ROOT / "examples" / "gallery" / "allocator.py")
        case _:
            use(python, tmp_path, extra)
