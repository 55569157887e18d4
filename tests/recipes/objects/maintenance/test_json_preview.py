"""A preview is the beginning of the indented document."""

import msgspec

from quorate.recipes.objects.maintenance.json_preview import json_preview


def test_a_preview_may_end_anywhere() -> None:
    json = msgspec.json.encode({'a "[, :\\': [1.5, {}, [], {"é": [None, " x "]}], "": True})
    whole = msgspec.json.format(json)
    for size in range(len(whole) + 2):
        expected = whole[:size].decode(errors="ignore"), size < len(whole)
        assert json_preview(json, size) == expected
