"""Indents the beginning of a JSON document."""

import re

_TOKEN = re.compile(rb'"(?:[^"\\]|\\.)*+"?|\[\]|\{\}|\S')


def json_preview(json: bytes, bytes_max: int) -> tuple[str, bool]:
    """Return the first bytes of the indented document, and whether more follows."""
    # The document is never indented as a whole. A megabyte of numbers within 900 brackets would
    # take a gigabyte.
    text = bytearray()
    depth = 0
    for token in _TOKEN.findall(json[:bytes_max]):
        if token in (b"]", b"}"):
            depth -= 1
            text += b"\n" + b"  " * depth
        text += token
        if token in (b"[", b"{"):
            depth += 1
        if token in (b"[", b"{", b","):
            text += b"\n" + b"  " * depth
        elif token == b":":
            text += b" "
        if len(text) > bytes_max:
            break
    return text[:bytes_max].decode(errors="ignore"), max(len(text), len(json)) > bytes_max
