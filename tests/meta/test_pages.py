"""Every page works as plain Markdown in the repository, and the generated pages are up to date."""

import re
from collections import Counter
from collections.abc import Container, Iterator
from functools import cache
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest

from docsite import DOCS
from docsite.markup import notice
from render_pages import generated_files, stale_files, update
from support.meta.source import PACKAGE, ROOT, tracked

PAGES = [path for path in tracked() if path.suffix == ".md" and path.exists()]
CODE_BLOCK = re.compile(r"^ *(`{3,}).*?^ *\1$", re.MULTILINE | re.DOTALL)
CODE_SPAN = re.compile(r"`[^`]+`")
LINK = re.compile(r'(?<!\\)\]\(([^)\s]+)|\b(?:href|src|srcset)="([^"]+)"|^\[[^]]+\]: (\S+)$', re.M)
UNRENDERED = re.compile(
    r"\{\{|\{%"  # template fields
    r"|^ *(?:!!!|\?\?\?|///|:::|===) "  # admonitions, blocks, tabs and mkdocstrings
    r"|\{:? [.#]\w"  # attribute lists
    r'|<\w+ [^>]*\b(?:class="|markdown\b)',  # HTML that needs the site's styles or parser
    re.MULTILINE,
)


def prose(text: str) -> str:
    return CODE_SPAN.sub("code", CODE_BLOCK.sub("", text))


@cache
def anchors(page: Path) -> set[str]:
    """Collect the explicit anchors of a page, and those that GitHub gives to its headings."""
    text = CODE_BLOCK.sub("", page.read_text())
    found = set(re.findall(r'<a (?:id|name)="([^"]+)"', text))
    repeats = Counter[str]()
    for heading in re.findall(r"^#+ (.+)", text, re.MULTILINE):
        words = re.sub(r"\]\([^)]*\)", "", heading).lower()
        slug = re.sub(r"[^\w -]", "", words).replace(" ", "-")
        found.add(f"{slug}-{repeats[slug]}" if repeats[slug] else slug)
        repeats[slug] += 1
    return found


def dead_links(page: Path, repository: Container[Path]) -> Iterator[str]:
    for link in map("".join, LINK.findall(prose(page.read_text()))):
        url = urlsplit(link)
        if url.scheme:
            continue
        target = (page.parent / unquote(url.path)).resolve() if url.path else page
        has_anchor = url.fragment and target.suffix == ".md"
        if target not in repository or (has_anchor and url.fragment not in anchors(target)):
            yield link


@pytest.mark.slow
def test_the_generated_pages_are_up_to_date() -> None:
    assert stale_files(generated_files(), DOCS) == [], "run `make pages`, and commit the result"


def test_each_argument_in_the_table_of_properties_has_its_own_line() -> None:
    page = (DOCS / "reference/properties.md").read_text()
    assert "<br>`model`: " in page
    assert re.findall("Args:|Attributes:", page) == []


def test_no_page_has_a_template_field_or_markup_that_only_the_site_renders() -> None:
    found = [
        f"{page.relative_to(ROOT)}: {markup}"
        for page in PAGES
        for markup in UNRENDERED.findall(prose(page.read_text()))
    ]
    assert found == []


@pytest.mark.slow
def test_every_link_leads_to_a_file_and_an_anchor_in_the_repository() -> None:
    files = [path for path in tracked() if path.exists()]
    repository = {*files, *(folder for path in files for folder in path.parents)}
    found = [
        f"{page.relative_to(ROOT)}: {link}"
        for page in PAGES
        for link in dead_links(page, repository)
    ]
    assert found == []


def test_every_section_of_the_design_that_the_source_names_exists() -> None:
    """Docstrings name sections by their anchors, which change whenever a heading is reworded."""
    source = "".join(path.read_text() for path in PACKAGE.rglob("*.py"))
    named = set(re.findall(r"(docs/design/[\w-]+\.md)#([\w-]+)", source))
    assert named
    assert {(page, anchor) for page, anchor in named if anchor not in anchors(ROOT / page)} == set()


def test_missing_files_and_anchors_count_as_dead_links(tmp_path: Path) -> None:
    page = tmp_path.resolve() / "page.md"
    page.write_text(
        "# The `ttl`, again\n# The `ttl`, again\n```sh\n# comment\n```\n"
        "[a](#the-ttl-again) [b](page.md#the-ttl-again-1) [c](https://example.org) `[d](code)`\n"
        '[e](#comment) ![f](gone.svg) <a href="site.html">g</a>\n'
    )
    assert list(dead_links(page, {page})) == ["#comment", "gone.svg", "site.html"]


def test_rendering_replaces_edited_pages_and_deletes_only_generated_ones(tmp_path: Path) -> None:
    old = dict.fromkeys(("same.md", "edited.md", "removed.svg"), notice("a template"))
    update(old, tmp_path)
    (tmp_path / "edited.md").write_text("edited by hand")
    (tmp_path / "guide.md").write_text("written by hand")
    new = dict.fromkeys(("same.md", "edited.md", "folder/new.md"), notice("a template"))
    assert update(new, tmp_path) == ["edited.md", "folder/new.md", "removed.svg"]
    assert stale_files(new, tmp_path) == []
    assert (tmp_path / "guide.md").exists()
