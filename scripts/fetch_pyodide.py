"""Downloads what runs the playground on the documentation site, once, into .venv.

Pyodide comes from the npm registry, and the WebAssembly wheels come from the package index. Both
are pinned by their hashes. pip reads its own configuration, and so does npm if it is installed.
Without npm, the registry and its certificates are read from npm's variables and files.

To upgrade, change all pins together: the wheels must be built for Pyodide's Python and platform.
"""

import hashlib
import os
import shutil
import ssl
import subprocess
import sys
import tempfile
import urllib.request
from collections.abc import Iterable
from pathlib import Path

PYODIDE = "314.0.8"
PYODIDE_SHA256 = "9a52704e0ae5b07aaacb8e4fed9f1658e8024694a078695ea45ac79dee4cefcb"
PLATFORM = ("--python-version", "3.14", "--platform", "pyemscripten_2026_0_wasm32")
WHEELS = {
    "msgspec": ("0.22.0", "a66b1766311e42371e509c996c3933b161c7ae0eabdf361af5316dec197e1022"),
    # No final release of numpy has a wheel for this platform yet.
    "numpy": ("2.6.0rc1", "e716de8a724cf127b8a0accf200d13cc1f985021dfa99894085ea60c16755da8"),
}

CACHE = Path(sys.prefix) / "share" / "pyodide"
REGISTRY = "https://registry.npmjs.org/"
NPMRC_FILES = (Path(".npmrc"), Path.home() / ".npmrc", Path("/etc/npmrc"))


def pyodide() -> Path:
    """The npm package of Pyodide, a gzipped tar file."""
    path = CACHE / f"pyodide-{PYODIDE}.tgz"
    if not path.exists():
        with tempfile.TemporaryDirectory() as folder:
            if npm := shutil.which("npm"):
                _run(npm, "pack", f"pyodide@{PYODIDE}", "--pack-destination", folder)
                content = Path(folder, path.name).read_bytes()
            else:
                content = _from_registry(f"pyodide/-/{path.name}")
        _keep(path, content, PYODIDE_SHA256)
    return path


def wheel(name: str) -> Path:
    """The wheel of one of WHEELS."""
    version, sha256 = WHEELS[name]
    path = CACHE / f"{name}-{sha256[:16]}.whl"
    if not path.exists():
        with tempfile.TemporaryDirectory() as folder:
            options = ("--no-deps", "--only-binary=:all:", "--dest", folder, *PLATFORM)
            _run(sys.executable, "-m", "pip", "download", *options, f"{name}=={version}")
            _keep(path, next(Path(folder).iterdir()).read_bytes(), sha256)
    return path


def fetch_all() -> None:
    """Download whatever the cache lacks. Raises SystemExit if that fails."""
    pyodide()
    for name in WHEELS:
        wheel(name)


def npm_setting(name: str, files: Iterable[Path] = NPMRC_FILES) -> str | None:
    """A setting of npm, from the environment or else from the first file that has it."""
    for variable, value in os.environ.items():
        if variable.lower() == f"npm_config_{name}":
            return value
    for file in filter(Path.is_file, files):
        for line in file.read_text().splitlines():
            key, _, value = line.partition("=")
            if key.strip() == name:
                return os.path.expandvars(value.strip().strip("\"'"))
    return None


def _from_registry(file: str) -> bytes:
    url = f"{(npm_setting('registry') or REGISTRY).rstrip('/')}/{file}"
    context = ssl.create_default_context(cafile=npm_setting("cafile"))
    try:
        with urllib.request.urlopen(url, timeout=180, context=context) as response:
            return bytes(response.read())
    except OSError as error:
        raise SystemExit(
            f"Cannot download {file}: {error}. Set NPM_CONFIG_REGISTRY, or install npm."
        ) from error


def _run(*command: str) -> None:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"{' '.join(command)} failed:\n{done.stderr}")


def _keep(path: Path, content: bytes, sha256: str) -> None:
    found = hashlib.sha256(content).hexdigest()
    if found != sha256:
        raise SystemExit(f"The download of {path.name} has the SHA-256 {found}, not {sha256}.")
    path.parent.mkdir(parents=True, exist_ok=True)
    partial = path.with_suffix(f".{os.getpid()}")  # so that the cache never holds half a file
    partial.write_bytes(content)
    partial.replace(path)


if __name__ == "__main__":
    try:
        fetch_all()
    except SystemExit as error:
        print(error, file=sys.stderr)
        print(
            "Only the site and its tests need this download. They will retry it.", file=sys.stderr
        )
