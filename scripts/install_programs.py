"""Installs the servers and tools that the tests need and this machine lacks: `make setup`.

Root on Debian gets system packages. Any other user gets what conda-forge has, in the build folder.
"""

import os
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path

from support.prerequisites import GATE_PACKAGES, Package, is_strict

ETC = Path("/etc")
CONDA_FORGE = ("bash", str(Path(__file__).with_name("conda-forge")))


def missing() -> list[Package]:
    """The packages of which a program cannot be found."""
    return [package for package in GATE_PACKAGES if not all(map(package.find, package.programs))]


def say(text: str) -> None:
    """Print a paragraph, ahead of the output of any later command."""
    print(textwrap.fill(text, 80, break_on_hyphens=False), flush=True)


def enabled_units() -> set[str]:
    """What systemd starts at boot."""
    return {link.name for link in ETC.glob("systemd/system/*.wants/*")}


def enabled_init_scripts() -> set[str]:
    """What a system without systemd starts at boot."""
    return {link.name[len("S01") :] for link in ETC.glob("rc[2-5].d/S*")}


def install_from_debian(names: list[str]) -> None:
    """Install system packages. Stop and disable the services that this adds, and no others."""
    say(
        f"Installing system packages for the tests with apt-get: {', '.join(names)}. With their "
        "dependencies, they take up to 1.3 GB. Their services will be stopped and disabled."
    )
    units, init_scripts = enabled_units(), enabled_init_scripts()
    try:
        subprocess.run(["apt-get", "update", "-q"], check=False)
        install = ["apt-get", "install", "-y", "-q", "--no-install-recommends", *names]
        subprocess.run(install, env=os.environ | {"DEBIAN_FRONTEND": "noninteractive"}, check=False)
    finally:
        for name in sorted(enabled_init_scripts() - init_scripts):
            subprocess.run(["invoke-rc.d", "--quiet", name, "stop"], check=False)
            subprocess.run(["update-rc.d", name, "disable"], check=True)
        if added := sorted(enabled_units() - units):
            now = ["--now"] if Path("/run/systemd/system").exists() else []
            subprocess.run(["systemctl", "disable", *now, *added], check=True)


def install_from_conda_forge(packages: list[Package]) -> None:
    """Give each package its own folder, so that one that fails does not prevent the others."""
    prefixes = {package.conda: package.prefix for package in packages if package.conda}
    if not prefixes or subprocess.run([*CONDA_FORGE, "check"], check=False).returncode:
        return
    for name, prefix in prefixes.items():
        say(f"Installing {name} from conda-forge into {os.path.relpath(prefix)}")
        if subprocess.run([*CONDA_FORGE, "create", prefix, name], check=False).returncode:
            shutil.rmtree(prefix, ignore_errors=True)


def main() -> int:
    """Install what can be installed, and name the rest."""
    if missing() and os.geteuid() == 0 and shutil.which("apt-get"):
        install_from_debian([package.debian for package in missing() if package.debian])
    install_from_conda_forge(missing())
    if not (names := ", ".join(package.name for package in missing())):
        return 0
    result = "A strict run needs them." if is_strict() else "Tests that need them are left out."
    say(f"Not installed: {names}. {result}")
    return int(is_strict())


if __name__ == "__main__":
    sys.exit(main())
