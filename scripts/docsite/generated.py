"""The pages that exist only on the site, and the sources that stand for them in the repository.

A committed page cannot link to such a page, because the link would be dead in the repository. It
links to the page's source, and the site turns that link into one to the page.
"""

from functools import cache
from pathlib import Path

from docsite import DOCS, ROOT, api, catalogue, command_line, lecture, reference

PACKAGE = ROOT / "src" / "quorate"
PUBLIC_NAMES = DOCS / "reference/public-names.md"
"""A committed page, which stands for the pages of the API."""


def pages() -> dict[str, str]:
    """Render the pages, by their paths on the site, in the order of reading."""
    return {**catalogue.pages(), **lecture.pages(), **api.pages(), **reference.pages()}


def page_for(source: Path, label: str) -> str | None:
    """Return the generated page, with any anchor, for a link to a file or folder of the source.

    A file defines many public names, so the link's label must be one of them, in backticks.
    """
    return _pages_by_source().get(source) or api.address_of(label.strip("`"), source)


@cache
def _pages_by_source() -> dict[Path, str]:
    return {
        PUBLIC_NAMES: api.INDEX,
        PACKAGE / "cli": command_line.PAGE,
        PACKAGE / "properties": reference.PROPERTIES,
        PACKAGE / "protocols": catalogue.INDEX,
        **catalogue.pages_by_source(),
    }
