"""The generated reference prints each thing once, and leaves out nothing that differs."""

import re

import click
import pytest

from docsite import api, catalogue, command_line, reference, repeats
from docsite.repeats import Entry
from quorate.cli.commands import all_commands, load
from quorate.protocols import all_protocols, paragraphs


def section(page: str, heading: str) -> str:
    """Return the text of a page between a heading and the next one."""
    _, text = re.split(rf"(?m)^#+ {re.escape(heading)}\n", page)
    return re.split(r"(?m)^##+ ", text)[0]


def entry(label: str, docstring: str) -> Entry:
    def method() -> None: ...

    method.__doc__ = docstring
    return Entry("page", "quorate", label, method)


def test_an_asyncio_method_names_its_twin() -> None:
    text = api.site_docstrings()["AsyncClient.put"]
    assert text == "The same as [`Client.put`][quorate.Client.put].\n"


def test_a_twin_whose_text_differs_keeps_its_docstring() -> None:
    """A task can be cancelled and a thread cannot, so the two `acquire` methods differ."""
    replaced = api.site_docstrings()
    assert "AsyncClient.get" in replaced
    assert "AsyncLock.acquire" not in replaced


@pytest.mark.parametrize(
    ("docstring", "is_twin"),
    [
        ("Wait for a\nvalue.\n\n>>> await box.get()", True),  # other line breaks, and `await`
        ("Wait for no value.\n\n>>> await box.get()", False),
        ("Wait for a value.\n\n>>> await box.get(1)", False),
    ],
)
def test_one_other_word_in_the_text_or_the_example_is_a_difference(
    docstring: str, is_twin: bool
) -> None:
    blocking = entry("Box.get", "Wait for a value.\n\n>>> box.get()")
    found = repeats.twins([blocking, entry("AsyncBox.get", docstring)])
    assert found == ({"quorate.AsyncBox.get": blocking} if is_twin else {})


def test_a_twin_says_what_the_translation_to_the_blocking_api_hides() -> None:
    """`AsyncClient` has no `start`, which the text of `Client.cron` recommends."""
    assert "`lifespan` in place of `start`" in api.site_docstrings()["AsyncClient.cron"]


def test_an_inherited_member_is_described_with_the_class_that_defines_it() -> None:
    """`CasRegister` comes before `Model` on the page, and overrides `step` without a docstring."""
    module = "quorate.workbench.history"
    link = f'<a id="{module}.CasRegister.step"></a>[`step`](#{module}.Model.step)'
    assert link in api.pages()[f"reference/api/{module}.md"]
    assert "Args:" in api.site_docstrings()["Model.step"]


def test_a_function_that_two_modules_export_is_described_once() -> None:
    """Both `quorate.workbench` and `quorate.workbench.modelcheck` export `check`."""
    text = "\n".join(api.pages().values())
    assert len(re.findall(r"(?m)^::: quorate\.workbench\.(modelcheck\.)?check$", text)) == 1


def test_each_argument_in_the_table_of_properties_has_its_own_line() -> None:
    page = reference.pages()[reference.PROPERTIES]
    assert "<br>`model`: " in page
    assert re.findall("Args:|Attributes:", page) == []


def test_each_option_of_each_command_is_described_in_place_or_named_as_shared() -> None:
    """An option with its own default or text, as `--timeout` of `backup`, must stay in place."""

    def squeezed(text: str) -> str:  # lines also break at hyphens
        return "".join(text.split())

    page = command_line.page()
    shared = squeezed(section(page, "Shared options"))
    for name in all_commands():
        command = load(name)
        own, _, names = section(page, f"quorate {name}").partition("[Shared options]")
        for option in command.params:
            if record := option.get_help_record(click.Context(command)):
                is_shared = f"`{option.opts[-1]}`" in names
                description = squeezed("".join(record))
                assert (description in squeezed(own)) != is_shared, (name, record)
                assert not is_shared or description in shared, (name, record)
    assert page.count("The store to use.") == 1


def test_each_role_and_message_is_described_on_the_page_of_its_protocol_or_behind_a_link() -> None:
    pages = catalogue.pages()
    for protocol in all_protocols():
        for title, classes in (("Roles", protocol.roles), ("Messages", protocol.messages)):
            for each in classes:
                text = section(pages[f"protocols/{protocol.name}.md"], title)
                row = f"| `{each.__name__}` | {paragraphs(each)[0].split()[0]}"
                if row not in text:
                    (page,) = re.findall(rf"\((\w+\.md)#.*`{each.__name__}`", text)
                    assert row in section(pages[f"protocols/{page}"], title)
    assert "| `Wedge` |" not in section(pages["protocols/primary_backup.md"], "Messages")
