"""The generated reference prints each thing once, and leaves out nothing that differs."""

import inspect
import re

import click
import pytest

import quorate
import quorate.workbench
from docsite import DOCS, command_line, repeats
from docsite.docstrings import markdown
from docsite.repeats import Entry
from quorate.cli.commands import all_commands, load
from quorate.protocols import all_protocols, paragraphs


def section(page: str, heading: str) -> str:
    """Return the text of a page of docs/ between a heading and the next one."""
    _, text = re.split(rf"(?m)^#+ {re.escape(heading)}\n", (DOCS / page).read_text())
    return re.split(r"(?m)^##+ ", text)[0]


def entry(label: str, docstring: str) -> Entry:
    def method() -> None: ...

    method.__doc__ = docstring
    return Entry("page", "quorate", label, method)


def test_an_asyncio_method_names_its_twin_and_keeps_its_signature() -> None:
    text = section("reference/api/keys.md", "`AsyncClient.put`")
    assert "async def put(key, value" in text
    assert "The same as [`Client.put`](#quorate.Client.put)." in text
    assert "**Args:**" not in text


def test_a_twin_whose_text_differs_is_printed_in_full() -> None:
    """A task can be cancelled and a thread cannot, so the two `acquire` methods differ."""
    page = "reference/api/locks.md"
    assert markdown(quorate.AsyncLock.acquire) in section(page, "`AsyncLock.acquire`")
    assert markdown(quorate.Lock.acquire) in section(page, "`Lock.acquire`")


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
    cron = section("reference/api/jobs.md", "`AsyncClient.cron`")
    assert "`lifespan` in place of `start`" in cron
    assert "-> AsyncChangeStream" in section("reference/api/watches.md", "`AsyncClient.watch`")


def test_an_inherited_member_is_described_with_the_class_that_defines_it() -> None:
    """`CasRegister` comes before `Model` on the page, and overrides `step` without a docstring."""
    page = "reference/api/quorate.workbench.history.md"
    assert "**Args:**" in section(page, "`Model.step`")
    link = '<a id="casregisterstep"></a>[`step`](#quorate.workbench.history.Model.step)'
    assert link in section(page, "`CasRegister`")


@pytest.mark.parametrize("label", ["- `ttl`: ", "**Returns:** ", "**Raises:**\n\n- `Error`: "])
def test_only_a_long_and_identical_part_refers_to_an_earlier_one(label: str) -> None:
    """The long text has 20 words on two lines, and the short one has 2."""
    long, short = f"{label}{'word ' * 19}\n  end.\n", f"{label}Two words.\n"
    other = long.replace("end", "tail")
    earlier: dict[str, str] = {}

    def printed(name: str, text: str) -> str:
        return repeats.without_repeated_parts(entry(name, ""), text, earlier)

    assert [printed("first", text) for text in (long, short)] == [long, short]
    assert [printed("second", text) for text in (other, short)] == [other, short]
    assert printed("AsyncBox.get", long) == long
    assert printed("third", long).endswith(" As for `first`.\n")


def test_a_function_that_two_modules_export_is_described_once() -> None:
    summary = (inspect.getdoc(quorate.workbench.check) or "").splitlines()[0]
    assert sum(page.read_text().count(summary) for page in DOCS.glob("reference/api/*.md")) == 1


@pytest.mark.slow
def test_each_option_of_each_command_is_described_in_place_or_named_as_shared() -> None:
    """An option with its own default or text, as `--timeout` of `backup`, must stay in place."""

    def squeezed(text: str) -> str:  # lines also break at hyphens
        return "".join(text.split())

    shared = squeezed(section(command_line.PAGE, "Shared options"))
    for name in all_commands():
        command = load(name)
        own, _, names = section(command_line.PAGE, f"quorate {name}").partition("[Shared options]")
        for option in command.params:
            if record := option.get_help_record(click.Context(command)):
                is_shared = f"`{option.opts[-1]}`" in names
                description = squeezed("".join(record))
                assert (description in squeezed(own)) != is_shared, (name, record)
                assert not is_shared or description in shared, (name, record)
    assert (DOCS / command_line.PAGE).read_text().count("The store to use.") == 1


def test_each_role_and_message_is_described_on_the_page_of_its_protocol_or_behind_a_link() -> None:
    for protocol in all_protocols():
        for title, classes in (("Roles", protocol.roles), ("Messages", protocol.messages)):
            for each in classes:
                text = section(f"protocols/{protocol.name}.md", title)
                row = f"| `{each.__name__}` | {paragraphs(each)[0].split()[0]}"
                if row not in text:
                    (page,) = re.findall(rf"\((\w+\.md)#.*`{each.__name__}`", text)
                    assert row in section(f"protocols/{page}", title)
    assert "| `Wedge` |" not in section("protocols/primary_backup.md", "Messages")
