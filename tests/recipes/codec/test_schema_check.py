"""A schema alone rejects the edits that a class would fail to load.

`SharedObject` checks the other direction after each call: whatever releases store is accepted.
"""

import enum
import re
from collections import deque
from datetime import date
from pathlib import Path
from typing import Any, Literal
from uuid import UUID

import pytest

from quorate.errors import BadMessage
from quorate.recipes.codec import Codec
from quorate.recipes.codec.description import Description
from quorate.recipes.codec.schema_check import check_fields
from support.recipes.releases import record, recursive

Role = enum.Enum("Role", "ADMIN GUEST")
Access = enum.Flag("Access", "READ WRITE")
Guest = record("Guest", frozen=True, name=str, seats=(int, 1))
Staff = record("Staff", name=str)
ID = "0b0e3a5c-6f1d-4c59-9d55-0f6b7f3a9c21"


@pytest.mark.parametrize(
    ("annotation", "good", "bad", "named"),
    [
        (date, '"2026-03-04"', '"04/03/2026"', '"2026-03-31"'),
        (date | None, "null", '"04/03/2026"', '"2026-03-31"'),
        (int, "1", "1.5", "int"),
        (int, "9" * 4000, "9" * 4001, "digits"),
        (Path, '"a/b"', "7", "Path"),
        (Role, '"ADMIN"', '"admin"', "ADMIN, GUEST"),
        (Access, '"READ|WRITE"', '"READ,WRITE"', "READ, WRITE"),
        (Literal["a", 1], "1", '"b"', "'a'"),
        (Literal[Role.ADMIN], '"ADMIN"', '"GUEST"', "ADMIN"),
        (tuple[int, str], '[1,"a"]', "[1]", "2 items"),
        (set[Guest], '[{"name":"a"},{"name":"b"}]', '[{"name":"a"},{"name":"a"}]', "two members"),
        (deque[int], '{"items":[1],"maxlen":1}', '{"items":[1,2],"maxlen":1}', "deque"),
        (dict[int, str], '{"1":"a"}', '{"one":"a"}', "key"),
        (dict[UUID, int], f'{{"{ID}":1}}', f'{{"{ID.upper()}":1}}', ID),
        (list[Guest], '[{"name":"a"}]', '[{"seats":1}]', "value[0].name"),
        (Guest, '{"name":"a","seats":2}', '{"name":"a","seets":2}', "value.seets"),
        (Guest | Staff, '{"$type":"Staff","name":"a"}', '{"name":"a"}', "$type"),
        (Any, '{"$date":"2026-03-04"}', '{"$date":"04/03/2026"}', "date"),
        (Any, "[" * 100 + "]" * 100, "[" * 101 + "]" * 101, "100 levels"),
        (recursive(lambda tree: list[tree] | int), "[[1],2]", '[["a"]]', "value[0][0]"),
    ],
    ids=lambda value: f"{value!s:.24}",
)
def test_an_edit_is_checked_without_the_class(
    annotation: Any, good: str, bad: str, named: str
) -> None:
    """The error names the place of the mistake, or the form that the value needs."""
    codec = Codec(annotation, "value")
    schema = Description("Shop", {"value": codec}).schema
    codec.decode(good.encode())
    check_fields(schema, {"value": good.encode()})
    with pytest.raises(BadMessage, match=re.escape(named)):
        check_fields(schema, {"value": bad.encode()})
