"""The wording of error messages, kept in one golden file.

Other tests match only the data in a message, so this file is where a reviewer sees that a message
was added or reworded. It has no line numbers, and changes only when a message does.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Callable, Iterator

from support.meta.source import files, module, tree


def templates(node: ast.AST) -> Iterator[str]:
    """Yield the string literals in an expression, with `{}` for each field of an f-string."""
    if isinstance(node, ast.JoinedStr):
        yield "".join(
            str(part.value) if isinstance(part, ast.Constant) else "{}" for part in node.values
        )
    elif isinstance(node, ast.Constant) and isinstance(node.value, str):
        yield node.value
    else:
        for child in ast.iter_child_nodes(node):
            yield from templates(child)


def raised_messages(root: ast.AST) -> list[str]:
    """Return `Class: template` for each `raise` statement with a literal message, sorted."""
    found = set()
    for node in ast.walk(root):
        if isinstance(node, ast.Raise) and isinstance(node.exc, ast.Call):
            text = " | ".join(" ".join(each.split()) for each in templates(node.exc))
            if re.search(r"\b[A-Za-z]+\b", text):
                found.add(f"{ast.unparse(node.exc.func)}: {text}")
    return sorted(found)


def test_a_message_is_listed_with_its_class_and_without_its_expressions() -> None:
    program = "raise ValueError(f'ttl must be positive, got {ttl!r}')\nraise Stop(code)\nraise"
    assert raised_messages(ast.parse(program)) == ["ValueError: ttl must be positive, got {}"]


def test_error_messages_match_the_golden_file(golden: Callable[[str, str], None]) -> None:
    sections = [
        "\n    ".join([module(path), *messages]) + "\n"
        for path in files()
        if (messages := raised_messages(tree(path)))
    ]
    golden("error_messages.txt", "\n".join(sections))
