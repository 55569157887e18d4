"""Every page works as plain Markdown in the repository, and its links work on the site too."""

import re
from collections import Counter
from collections.abc import Container, Iterator
from functools import cache
from importlib import import_module
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest

from docsite import DOCS, api, generated, lecture, measurements
from docsite.markup import notice
from docsite.staging import stage
from lint_docstrings import PUBLIC_MODULES, public_members
from quorate import Client
from render_pages import stale_files, update
from support.meta.pages import generated_pages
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


def text_of(page: Path) -> str:
    return page.read_text() if page.exists() else generated_pages()[page]


@cache
def repository() -> set[Path]:
    """Collect the files and folders of a fresh clone."""
    files = [path for path in tracked() if path.exists()]
    return {*files, *(folder for path in files for folder in path.parents)}


@cache
def anchors(page: Path) -> set[str]:
    """Collect the explicit anchors of a page, and those that GitHub gives to its headings."""
    text = CODE_BLOCK.sub("", text_of(page))
    found = set(re.findall(r'<a (?:id|name)="([^"]+)"', text))
    if page.parent == DOCS / api.FOLDER:
        found |= {name for name, entry in api.entries().items() if entry.page == page.stem}
    repeats = Counter[str]()
    for heading in re.findall(r"^#+ (.+)", text, re.MULTILINE):
        words = re.sub(r"\]\([^)]*\)", "", heading).lower()
        slug = re.sub(r"[^\w -]", "", words).replace(" ", "-")
        found.add(f"{slug}-{repeats[slug]}" if repeats[slug] else slug)
        repeats[slug] += 1
    return found


def dead_links(page: Path, existing: Container[Path]) -> Iterator[str]:
    for link in map("".join, LINK.findall(prose(text_of(page)))):
        url = urlsplit(link)
        if url.scheme:
            continue
        target = (page.parent / unquote(url.path)).resolve() if url.path else page
        has_anchor = url.fragment and target.suffix == ".md"
        if target not in existing or (has_anchor and url.fragment not in anchors(target)):
            yield link


def test_the_pages_of_measurements_are_up_to_date() -> None:
    """A committed copy of any other generated page counts as stale too."""
    assert stale_files(measurements.pages(), DOCS) == [], "run `make pages`, and commit the result"


def test_no_page_has_a_template_field_or_markup_that_only_the_site_renders() -> None:
    found = [
        f"{page.relative_to(ROOT)}: {markup}"
        for page in PAGES
        for markup in UNRENDERED.findall(prose(page.read_text()))
    ]
    assert found == []


def test_every_link_leads_to_a_file_and_an_anchor_in_the_repository() -> None:
    """A page that only the site has does not count. Link to its source instead."""
    found = [
        f"{page.relative_to(ROOT)}: {link}"
        for page in PAGES
        for link in dead_links(page, repository())
    ]
    assert found == []


def test_no_generated_page_is_committed_or_has_a_dead_link() -> None:
    assert repository() & generated_pages().keys() == set()
    existing = {*repository(), *generated_pages(), DOCS / "playground/index.html"}
    found = [
        f"{page.relative_to(DOCS)}: {link}"
        for page in generated_pages()
        for link in dead_links(page, existing)
    ]
    assert found == []


@pytest.mark.parametrize(
    ("label", "source", "page"),
    [
        ("Paxos", "src/quorate/protocols/paxos/paxos.py", "protocols/paxos.md"),
        ("PBFT", "src/quorate/protocols/byzantine/pbft", "protocols/pbft.md"),
        ("protocols", "src/quorate/protocols", "protocols/index.md"),
        ("properties", "src/quorate/properties", "reference/properties.md"),
        ("commands", "src/quorate/cli", "reference/cli.md"),
        ("API", "docs/reference/public-names.md", "reference/api/index.md"),
        (
            "`Client.lock`",
            "src/quorate/client/blocking/client.py",
            "reference/api/locks.md#quorate.Client.lock",
        ),
        ("`Client`", "src/quorate/_version.py", None),  # a public name, but not of this file
        ("the client", "src/quorate/client/blocking/client.py", None),
    ],
)
def test_on_the_site_a_link_to_a_source_leads_to_the_page_that_is_made_from_it(
    label: str, source: str, page: str | None, tmp_path: Path
) -> None:
    stage("guides/a.md", f"[{label}](../../{source})", DOCS / "guides/a.md", tmp_path)
    expected = f"[{label}](../{page})" if page else f'<span title="{source}">{label}</span>'
    assert (tmp_path / "guides/a.md").read_text() == expected


def test_the_page_of_the_lecture_has_the_systems_of_the_readme() -> None:
    """Other tests compare the README's table with what the commands do."""
    row = re.compile(r"^\| \[(.*?)\]\([./]*(src/\S+)\) \| (`quorate lecture \S+`)", re.MULTILINE)
    page = (DOCS / lecture.INDEX).read_text()
    assert row.findall(page) == row.findall((ROOT / "README.md").read_text()) != []


def test_on_the_site_the_page_of_the_lecture_links_to_all_chapters(tmp_path: Path) -> None:
    """In the repository, where the chapters are only templates, the page lists their titles."""
    source = DOCS / lecture.INDEX
    stage(lecture.INDEX, source.read_text(), source, tmp_path)
    chapters = re.findall(r"(?m)^\d+\. \[(.*)\]\((.*)\)$", (tmp_path / lecture.INDEX).read_text())
    assert [(f"lecture/{file}", title) for title, file in chapters] == [
        *lecture.chapter_pages().items()
    ]


def test_the_page_of_conventions_lists_the_public_modules() -> None:
    paragraphs = (DOCS / "reference/conventions.md").read_text().split("\n\n")
    (listing,) = [each for each in paragraphs if "`__all__`" in each]
    assert re.findall(r"`(quorate[\w.]*)`", listing) == list(PUBLIC_MODULES)


def test_the_page_of_public_names_has_each_public_name_and_no_other() -> None:
    """Each module has a section, in which code is a name of that module, or `.method` of `Client`.
    So a new, renamed or removed name fails here until the page has followed."""
    _, *parts = re.split(r"(?m)^## (.*)\n", generated.PUBLIC_NAMES.read_text())
    listed = {
        f"{module}: {name}"
        for module, text in zip(parts[::2], parts[1::2], strict=True)
        for name in re.findall(r"`([^`]+)`", text)
    }
    public = {f"{it}: {name}" for it in PUBLIC_MODULES for name in import_module(it).__all__}
    public |= {f"quorate: .{name}" for name, _ in public_members(Client)}
    assert (sorted(public - listed), sorted(listed - public)) == ([], [])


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
    old = dict.fromkeys(("same.md", "edited.md", "removed.md"), notice("a template"))
    update(old, tmp_path)
    (tmp_path / "edited.md").write_text("edited by hand")
    (tmp_path / "guide.md").write_text("written by hand")
    new = dict.fromkeys(("same.md", "edited.md", "folder/new.md"), notice("a template"))
    assert update(new, tmp_path) == ["edited.md", "folder/new.md", "removed.md"]
    assert stale_files(new, tmp_path) == []
    assert (tmp_path / "guide.md").exists()
