"""The pages of the documentation as text, for the tests that read them."""

from functools import cache
from pathlib import Path

from docsite import DOCS, api, generated
from docsite.docstrings import markdown


@cache
def generated_pages() -> dict[Path, str]:
    """Render the pages that only the site has, by the paths that they would have in docs/.

    Each page of the API is followed by the docstrings that the site's generator would insert.
    """
    pages = generated.pages()
    for entry in api.documented():
        pages[f"{api.FOLDER}/{entry.page}.md"] += f"\n\n{markdown(entry.thing)}"
    return {DOCS / name: text for name, text in pages.items()}
