"""Builds the documentation site in build/site: `make docs`.

The pages of docs/ are collected in build/docs, and Zensical builds the site from there. The site
adds the playground, and the generated pages for the API, the commands, the properties, the
protocols and the lecture's chapters. Nothing outside build/ is written.
Any warning, dead link or dead anchor fails the build.

Zensical succeeds Material for MkDocs, whose end of life is announced. It is young, so its version
is pinned. Sphinx would need extensions for both Markdown and Google-style docstrings.
"""

import json
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any

from docsite import DOCS, ROOT, api, generated, playground
from docsite.staging import PROJECT_PAGES, stage


def build(folder: Path) -> Path:
    """Build the site below `folder`, and return the directory that holds it."""
    committed = sorted(DOCS.rglob("*.md"))
    pages = {path.relative_to(DOCS).as_posix(): path.read_text() for path in committed}
    pages |= generated.pages()

    staged = folder / "docs"
    shutil.rmtree(staged, ignore_errors=True)
    shutil.copytree(DOCS / "assets", staged / "assets")
    playground.install(staged / "playground")
    for page, text in pages.items():
        stage(page, text, DOCS / page, staged)
    for source, page in PROJECT_PAGES.items():
        stage(page, source.read_text(), source, staged)

    settings = tomllib.loads((DOCS / "site.toml").read_text())
    settings["nav"] = expand(settings["nav"], [*pages, *PROJECT_PAGES.values()])
    python = settings["plugins"]["mkdocstrings"]["handlers"]["python"]
    python["paths"] = [str(ROOT / "src")]
    extension = str(ROOT / "scripts/docsite/griffe_docstrings.py")
    python["options"]["extensions"] = [{extension: {"replacements": api.site_docstrings()}}]
    (folder / "mkdocs.yml").write_text(json.dumps(settings))  # JSON is YAML
    run_zensical(folder)
    rank_guides_first(folder / "site" / "search.json")
    return folder / "site"


def expand(nav: Any, pages: list[str]) -> Any:
    """The navigation, with each "folder/" replaced by the pages in that folder."""
    if isinstance(nav, dict):
        return {title: expand(entry, pages) for title, entry in nav.items()}
    if isinstance(nav, list):
        return [expand(entry, pages) for entry in nav]
    return [page for page in pages if page.startswith(nav)] if nav.endswith("/") else nav


def run_zensical(folder: Path) -> None:
    """Build the staged pages. Strict mode ignores the warnings of plugins, so check stderr."""
    command = [sys.executable, "-m", "zensical", "build", "--clean", "--strict"]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode or done.stderr.replace("No issues found", "").strip():
        raise SystemExit(done.stdout + done.stderr)


def rank_guides_first(index: Path) -> None:
    """In the search index, begin each heading outside the guides with the name of its section.

    Zensical's search has no boosts. It prefers a match in a heading, and then the heading in which
    the words come earliest. Without the prefix, "two-phase commit" would find the protocol first.
    """
    search = json.loads(index.read_bytes())
    for item in search["items"]:
        if not item["location"].startswith("guides/"):
            item["title"] = f"{item['path'][0]}: {item['title']}"
    index.write_text(json.dumps(search))


if __name__ == "__main__":
    site = build(ROOT / "build")
    print(f"To read it: python3 -m http.server -b 127.0.0.1 -d {site.relative_to(ROOT)}")
