"""Adapts pages that are written to be read in the repository to the site generator."""

import json
import os
import re
import shutil
import textwrap
from pathlib import Path

from docsite import DOCS, ROOT, generated
from docsite.diagrams import THEME, inline
from docsite.markup import NOTICE_START

PROJECT_PAGES = {
    ROOT / "CONTRIBUTING.md": "project/contributing.md",
    ROOT / "SECURITY.md": "project/security.md",
    ROOT / "CHANGELOG.md": "project/changelog.md",
}
"""Files outside docs/ that are also pages of the site."""

LINK = re.compile(r"(!?)\[([^]]*)\]\((?!https?:|mailto:|#)([^)#\s]+)(#[^)]*)?\)")
FILE_BLOCK = re.compile(r"^```(\w+) (\S+)(?: (\w+))?$", re.MULTILINE)
NOTICE = re.compile(rf"\A{NOTICE_START}.*-->\n+")
ALERT = re.compile(r"^> \[!([A-Z]+)\]\n((?:>.*\n)+)", re.MULTILINE)
"""A note or a warning in GitHub's syntax."""
SECTIONS = {"reference/api": "Python API", "measurements": "Measurements", "design": "Design"}
"""The folders whose pages have the same subjects as the guides, and what precedes their titles."""
LEXERS = {"edn": "clojure"}


def stage(page: str, text: str, source: Path, folder: Path) -> None:
    """Write the text of the file `source` as `page` of the generator's input in `folder`."""
    destination = folder / page

    def relink(link: re.Match[str]) -> str:
        image, label, path, anchor = link.groups("")
        target = (source.parent / path).resolve()
        if image and target.suffix == ".svg" and THEME in (svg := target.read_text()):
            return inline(NOTICE.sub("", svg))
        if target.is_relative_to(DOCS):
            staged = folder / target.relative_to(DOCS)
        elif target in PROJECT_PAGES:
            staged = folder / PROJECT_PAGES[target]
        elif image:
            staged = Path(shutil.copy(target, folder / "assets"))
        elif (address := generated.page_for(target, label)) and address != page:
            staged, anchor = folder / address, ""
        else:  # Source code has no public address yet.
            return f'<span title="{target.relative_to(ROOT)}">{label}</span>'
        return f"{image}[{label}]({os.path.relpath(staged, destination.parent)}{anchor})"

    destination.parent.mkdir(parents=True, exist_ok=True)
    text = ALERT.sub(_admonition, NOTICE.sub("", text)).replace("<details>", "<details markdown>")
    destination.write_text(_with_section(page, FILE_BLOCK.sub(_titled, LINK.sub(relink, text))))


def _with_section(page: str, text: str) -> str:
    """Begin a page's title with its section, so that a search for its subject prefers the guide.

    The navigation shows the section anyway, so it keeps the short title.
    """
    folder, _, name = page.rpartition("/")
    if folder not in SECTIONS or name == "index.md":
        return text
    title, _, body = text.removeprefix("# ").partition("\n")
    short_title = json.dumps(title.removeprefix("quorate."))
    return f"---\ntitle: {short_title}\n---\n\n# {SECTIONS[folder]}: {title}\n{body}"


def _admonition(alert: re.Match[str]) -> str:
    kind, quoted = alert.groups()
    return f"!!! {kind.lower()}\n\n" + textwrap.indent(re.sub(r"(?m)^> ?", "", quoted), "    ")


def _titled(fence: re.Match[str]) -> str:
    """Guides name the file of a code block after its language (see tests/meta/test_guides.py)."""
    language, file, replaced = fence.groups()
    title = f"{file}: replace {replaced}" if replaced else file
    return f'```{LEXERS.get(language, language)} title="{title}"'
