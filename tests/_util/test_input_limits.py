"""Brackets and dots count as nesting only outside strings and comments."""

import json
import tomllib

import pytest

from quorate._util.input_limits import check_json_depth, check_toml_depth

DEEP = "[{." * 20


@pytest.mark.parametrize("text", [DEEP, f'"{DEEP}', f"\\{DEEP}\\", "]" * 20])
def test_a_json_string_neither_adds_nor_hides_levels(text: str) -> None:
    document = json.dumps([text, [[text]]])
    for given in document, document.encode():
        check_json_depth(given, 3)
        with pytest.raises(ValueError, match="2 levels"):
            check_json_depth(given, 2)


@pytest.mark.parametrize(
    "line",
    [
        f'a = "\\"{DEEP}"',
        f"a = '{DEEP}\\'",
        f'a = """\n"{DEEP}"" \\""" """"',
        f"a = '''\n'{DEEP}'' ''''",
        f"# it's {DEEP}",
        f"a = [{'1.5, ' * 20}]",
    ],
)
def test_a_toml_string_or_comment_neither_adds_nor_hides_levels(line: str) -> None:
    tomllib.loads(line)
    check_toml_depth(line)
    with pytest.raises(ValueError, match="12 levels"):
        check_toml_depth(f"{line}\nb = {'[' * 13}{']' * 13}")
