"""Adapts pages that are written to be read in the repository to the site generator."""

import os
import re
import shutil
import textwrap
from pathlib import Path

from docsite import DOCS, ROOT, generated, lecture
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
LEXERS = {"edn": "clojure"}


def stage(page: str, text: str, source: Path, folder: Path) -> None:
    """Write the text of the file `source` as `page` of the generator's input in `folder`."""
    destination = folder / page

    def relink(link: re.Match[str]) -> str:
        image, label, path, anchor = link.groups("")
        target = (source.parent / path).resolve()
        if image and target.suffix == ".svg" and THEME in (svg := target.read_text()):
            return inline(NOTICE.sub("", svg))
        if target.is_relative_to(DOCS) and target != generated.PUBLIC_NAMES:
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

    if page == lecture.INDEX:
        text = lecture.with_chapter_links(text)
    destination.parent.mkdir(parents=True, exist_ok=True)
    text = ALERT.sub(_admonition, NOTICE.sub("", text)).replace("<details>", "<details markdown>")
    destination.write_text(_with_short_title(FILE_BLOCK.sub(_titled, LINK.sub(relink, text))))


def _with_short_title(text: str) -> str:
    """Leave out the package from the title of a module's page, in the narrow navigation."""
    module = re.match(r"# quorate\.(\S+)\n", text)
    return f"---\ntitle: {module[1]}\n---\n\n{text}" if module else text


def _admonition(alert: re.Match[str]) -> str:
    kind, quoted = alert.groups()
    return f"!!! {kind.lower()}\n\n" + textwrap.indent(re.sub(r"(?m)^> ?", "", quoted), "    ")


def _titled(fence: re.Match[str]) -> str:
    """Guides name the file of a code block after its language (see tests/meta/test_guides.py)."""
    language, file, replaced = fence.groups()
    title = f"{file}: replace {replaced}" if replaced else file
    return f'```{LEXERS.get(language, language)} title="{title}"'
