"""Builds the sdist and the wheel of a release in dist/.

It refuses a tag that differs from the version of the package or from the changelog.

PyPI shows the README without the files around it, so its links must be absolute there. The address
of the project is known only to the workflow that publishes it. This script therefore builds from a
copy of the repository, in which it has completed the README and pyproject.toml. That README
installs the package by its name, even if the one in the repository still installs a clone.
"""

import argparse
import re
import runpy
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).parents[1]
RELATIVE_LINK = re.compile(r"(?<=\]\()(?!\w+:|#)[^)#\s]+")
"""The path in a link or picture of Markdown, without its anchor."""
PICTURES = (".gif", ".jpg", ".png", ".svg")
BY_NAME = {
    r"Quorate is not on PyPI yet, so install it from your clone": "Install Quorate from PyPI",
    r"Quorate is not on PyPI yet, so run": "Run",
    r"(pip install [^`]+`) in (?:the clone|a clone of (?:the|Quorate's) repository)": r"\1",
    r"(pip install '?)\.(?=[\s`\[])": r"\1quorate",
}
"""Patterns for the instructions to install a clone, and their replacements."""


@dataclass(frozen=True)
class Release:
    """A tag, such as v1.2.3, in a repository on GitHub, named OWNER/NAME."""

    tag: str
    repository: str

    @property
    def site(self) -> str:
        """The address on GitHub Pages. If the site has its own domain, GitHub redirects to that."""
        owner, name = self.repository.split("/")
        return f"https://{owner.lower()}.github.io/{name}/"

    def url(self, path: str) -> str:
        """The address at which a file of the repository is best read."""
        if path.endswith(PICTURES):
            return f"https://raw.githubusercontent.com/{self.repository}/{self.tag}/{path}"
        if page := re.fullmatch(r"docs/(.+)\.md", path):
            return f"{self.site}{page[1]}.html"
        return f"https://github.com/{self.repository}/blob/{self.tag}/{path}"

    def check(self, version: str, changelog: str) -> None:
        """Exit with a message unless the tag, the version and the changelog agree."""
        if self.tag != f"v{version}":
            sys.exit(f"The tag is {self.tag}, but src/quorate/_version.py says {version}.")
        newest = re.search(r"^## (\S+)", changelog, re.MULTILINE)
        if newest is None or newest[1] != version:
            sys.exit(f"The first section of CHANGELOG.md must be `## {version}`.")

    def build(self, output: Path) -> None:
        """Build the sdist, and the wheel from the sdist, each in an environment of its own."""
        with tempfile.TemporaryDirectory() as folder:
            copy_repository(Path(folder))
            self._adapt_to_pypi(Path(folder))
            command = [sys.executable, "-m", "uv", "build", "--quiet", "--no-create-gitignore"]
            locked = ["--build-constraint", "requirements/demo.lock", "--require-hashes"]
            subprocess.run([*command, *locked, "--out-dir", output], cwd=folder, check=True)

    def _adapt_to_pypi(self, source: Path) -> None:
        readme = source / "README.md"
        text = install_by_name(readme.read_text())
        readme.write_text(RELATIVE_LINK.sub(lambda link: self.url(link[0]), text))
        urls = {
            "Documentation": self.site,
            "Source": f"https://github.com/{self.repository}",
            "Issues": f"https://github.com/{self.repository}/issues",
            "Changelog": self.url("CHANGELOG.md"),
        }
        with (source / "pyproject.toml").open("a") as project:
            project.write("\n[project.urls]\n")
            project.writelines(f'{name} = "{url}"\n' for name, url in urls.items())


def install_by_name(page: str) -> str:
    """Change a page so that it installs the package from PyPI, and not from a clone."""
    for pattern, replacement in BY_NAME.items():
        # A line may be wrapped at any space.
        page = re.sub(pattern.replace(" ", r"\s+"), replacement, page)
    return page


def pages() -> list[Path]:
    """List the pages that may have installation instructions."""
    return [ROOT / "README.md", *ROOT.glob("docs/**/*.md"), *ROOT.glob("examples/**/*.md")]


def copy_repository(destination: Path) -> None:
    """Copy the working tree, without the files that git ignores."""
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard", "-z"]
    names = subprocess.check_output(command, cwd=ROOT, text=True).split("\0")
    for name in names:
        if (ROOT / name).is_file():
            (destination / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, destination / name)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tag", help="such as v1.2.3")
    parser.add_argument("repository", help="OWNER/NAME on GitHub")
    parser.add_argument(
        "--update-pages",
        action="store_true",
        help="also change the README and the guides in the repository to install from PyPI",
    )
    arguments = parser.parse_args()
    release = Release(arguments.tag, arguments.repository)
    version = runpy.run_path(str(ROOT / "src/quorate/_version.py"))["__version__"]
    release.check(version, (ROOT / "CHANGELOG.md").read_text())
    if arguments.update_pages:
        for path in pages():
            path.write_text(install_by_name(path.read_text()))
    release.build(ROOT / "dist")
