"""What tests need beyond Python packages, where to find it, and how to install it.

A test asks for a prerequisite where it uses it, as in `subprocess.run([program("etcdctl")])`. If
the machine lacks it, that raises `Missing`, and `support.left_out` leaves the test out. So a test
must itself ask for whatever its child processes need.
"""

import functools
import glob
import os
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from support.paths import ROOT

BUILD = ROOT / "build"
SYSTEM_FOLDERS = (
    "/usr/local/sbin",
    "/usr/sbin",
    "/sbin",
    "/usr/libexec",
    "/usr/lib/postgresql/*/bin",
    "/usr/pgsql-*/bin",
    "/usr/lib*/docker/cli-plugins",
    "/opt/homebrew/opt/postgresql*/bin",
    "/usr/local/opt/postgresql*/bin",
    "/Applications/*Chrom*.app/Contents/MacOS",
)
"""Where systems keep programs that are not on a user's PATH."""
OTHER_NAMES = {"chromium": ("google-chrome", "chromium-browser", "Chromium", "Google Chrome")}
NAMESPACES = ("--user", "--map-root-user", "--net", "--mount", "--pid", "--fork", "--kill-child")


class Missing(Exception):
    """This machine lacks a prerequisite. The message says which, and how to supply it."""


@dataclass(frozen=True)
class Package:
    """Programs that are installed together.

    Attributes:
        programs: Their names. The first is also that of the package and of its variable.
        debian: The package of Debian, if there is one.
        conda: The package of conda-forge, if there is one, perhaps with a version.
    """

    programs: tuple[str, ...]
    debian: str | None
    conda: str | None = None

    @property
    def name(self) -> str:
        """The name of the main program."""
        return self.programs[0]

    @property
    def variable(self) -> str:
        """The environment variable that may name the main program, or the folder of all."""
        return "QUORATE_TEST_" + self.name.upper().replace("-", "_")

    @property
    def prefix(self) -> Path:
        """The folder into which the package of conda-forge is installed."""
        return BUILD / (self.conda or self.name).partition("=")[0]

    @property
    def advice(self) -> str:
        """The commands that supply the package, each on a line."""
        if not self.debian:
            return f"run: bash scripts/conda-forge create {self.prefix} {self.conda}"
        lines = [f"on Debian: sudo apt-get install {self.debian}"]
        if self.conda:
            lines.append("without root, with micromamba or conda on the PATH: make setup")
        return "\n".join(lines)

    def find(self, name: str) -> str | None:
        """Look for a program in the variable, the build folder, the PATH and the usual places."""
        if chosen := os.environ.get(self.variable):
            main = shutil.which(chosen)
            folder = os.path.dirname(main) if main else chosen
            found = main if main and name == self.name else _find_in(folder, name)
            if not found:
                raise ValueError(f"{self.variable} must name {name} or its folder, got {chosen}")
            return os.path.abspath(found)
        folders = [str(self.prefix / "bin"), *os.get_exec_path(), *_system_folders()]
        folders = [folder for folder in folders if _find_in(folder, name)]
        # Prefer a folder with the whole package. The PATH may begin with only the clients of
        # another version of PostgreSQL, and pg_dump rejects a server that is newer than itself.
        for folder in folders:
            if all(_find_in(folder, sibling) for sibling in self.programs):
                return _find_in(folder, name)
        return _find_in(folders[0], name) if folders else None


POSTGRES_PROGRAMS = (
    *("postgres", "initdb", "pg_isready"),
    *("pg_basebackup", "pg_rewind", "pg_dump", "pg_restore"),
)
GATE_PACKAGES = (
    Package(POSTGRES_PROGRAMS, "postgresql", "postgresql=15"),  # the version that CI has
    Package(("pgbouncer",), "pgbouncer"),
    Package(("mariadbd",), "mariadb-server-core"),
    Package(("etcd",), "etcd-server", "etcd"),
    Package(("etcdctl",), "etcd-client", "etcd"),
    Package(("nginx",), "nginx", "nginx"),
    Package(("chromium",), "chromium"),
    Package(("docker-compose",), "docker-compose", "docker-compose"),
    Package(("prometheus", "promtool"), "prometheus"),
    Package(("systemd-analyze",), "systemd"),
    Package(("ip",), "iproute2"),
    Package(("unshare",), "util-linux"),
    Package(("git",), "git", "git"),
    Package(("openssl",), "openssl", "openssl"),
)
"""What `make test-all` needs, and `make setup` installs."""
MYSQL = Package(("mysqld",), None, "mysql-server=8.4")
REDIS = Package(("redis-server",), None, "redis-server")
EVERY_PACKAGE = (*GATE_PACKAGES, MYSQL, REDIS)
PACKAGE_OF = {name: package for package in EVERY_PACKAGE for name in package.programs}

allowed: tuple[Package, ...] = EVERY_PACKAGE
"""What tests may ask for. `--tier` narrows this to what the tier's `make` target installs."""


def is_strict() -> bool:
    """Whether a missing prerequisite is a failure, as under `.ci/run`."""
    return bool(os.environ.get("QUORATE_TEST_STRICT"))


def program(name: str) -> str:
    """The path of one of the programs in the table above. Raises `Missing`."""
    package = PACKAGE_OF[name]
    mark = "external" if package in GATE_PACKAGES else "nightly"
    assert package in allowed, f"this tier must not need {name}; add @pytest.mark.{mark}"
    if found := package.find(name):
        return found
    raise Missing(f"{package.name} is not installed\n{package.advice}")


def path_with(*names: str) -> str:
    """A PATH on which a shell finds this Python's commands and these programs."""
    folders = [os.path.dirname(path) for path in (sys.executable, *map(program, names))]
    return os.pathsep.join([*folders, *os.get_exec_path()])


def require_linux() -> None:
    """Raise `Missing` on other systems, which lack /proc or loopback addresses beyond the first."""
    if sys.platform != "linux":
        raise Missing("the system is not Linux\nin a Linux container: make test")


@functools.cache
def require_namespaces() -> None:
    """Raise `Missing` unless this user can create namespaces, and mounts and networks in them."""
    require_linux()
    probe = 'mount -t tmpfs tmpfs /run && "$0" link add name switch type bridge'
    command = [program("unshare"), *NAMESPACES, "sh", "-c", probe, program("ip")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise Missing(
            f"user namespaces are restricted\n{done.stderr.strip()}\n"
            "on Ubuntu: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0\n"
            "in a container: docker run --privileged"
        )


def _find_in(folder: str, name: str) -> str | None:
    names = (name, *OTHER_NAMES.get(name, ()))
    paths = (shutil.which(other, path=os.path.abspath(folder)) for other in names)
    return next(filter(None, paths), None)


def _system_folders() -> list[str]:
    """Those of `SYSTEM_FOLDERS` that exist, with the newest version first."""
    folders = [folder for pattern in SYSTEM_FOLDERS for folder in glob.glob(pattern)]
    return sorted(folders, key=lambda folder: [*map(int, re.findall(r"\d+", folder))], reverse=True)
