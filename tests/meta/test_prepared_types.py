"""Each type reaches msgspec through `prepared`, without which two threads can crash Python."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

import quorate

PACKAGE = Path(quorate.__file__).parent
TYPED_FUNCTION = re.compile(
    r"msgspec\.(convert|\w+\.(decode|Decoder|schema|schema_components|(multi_)?type_info))"
)
WITHOUT_FIELDS = {"Any", "Raw", "bytes", "dict", "int", "list", "msgspec", "str", "tuple"}


def unprepared_types(source: str) -> Iterator[ast.expr]:
    """Yield each type that bypasses `prepared`, and each function of msgspec that is passed on."""
    nodes = list(ast.walk(ast.parse(source)))
    imported = {}
    for node in nodes:
        if isinstance(node, ast.Import | ast.ImportFrom):
            module = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            imported |= {alias.asname or alias.name: module + alias.name for alias in node.names}

    def full_name(node: ast.AST) -> str:
        if isinstance(node, ast.Attribute):
            return f"{full_name(node.value)}.{node.attr}"
        return imported.get(node.id, node.id) if isinstance(node, ast.Name) else ""

    calls = {node.func: node for node in nodes if isinstance(node, ast.Call)}
    annotations = {node.value for node in nodes if isinstance(node, ast.Subscript)}
    for node in nodes:
        name = full_name(node)
        if not TYPED_FUNCTION.fullmatch(name) or (node in annotations and node not in calls):
            continue
        if node not in calls:
            yield node
            continue
        call = calls[node]
        kinds = call.args[1:] if name.endswith(("convert", "decode")) else call.args
        for kind in [*kinds, *(word.value for word in call.keywords if word.arg == "type")]:
            text = ast.unparse(kind)
            if not text.startswith("prepared(") and set(re.findall(r"\w+", text)) - WITHOUT_FIELDS:
                yield kind


def test_each_type_is_prepared_before_msgspec_uses_it() -> None:
    violations = [
        f"{file.relative_to(PACKAGE)}:{node.lineno}: {ast.unparse(node)}"
        for file in PACKAGE.rglob("*.py")
        if file.name != "type_preparation.py" and "msgspec" in (source := file.read_text("utf-8"))
        for node in unprepared_types(source)
    ]
    assert not violations, "call msgspec directly, with quorate._util.type_preparation.prepared"


@pytest.mark.parametrize(
    "source",
    [
        "msgspec.convert(value, Entry)",
        "msgspec.json.decode(raw, type=list[Entry])",
        "from msgspec import msgpack; msgpack.Decoder(Entry)",
        "from msgspec.json import decode as load; load(raw, type=Entry)",
        "partial(msgspec.convert, type=Entry)",
    ],
)
def test_an_unprepared_type_is_found(source: str) -> None:
    assert len(list(unprepared_types(source))) == 1


def hidden_types(source):
    """Yield each name in a field's annotation that is also a method or a field of its class."""
    for cls in ast.walk(ast.parse(source)):
        if isinstance(cls, ast.ClassDef):
            fields = [node for node in cls.body if isinstance(node, ast.AnnAssign)]
            members = {ast.unparse(field.target) for field in fields}
            members |= {node.name for node in cls.body if isinstance(node, ast.FunctionDef)}
            used = [node for field in fields for node in ast.walk(field.annotation)]
            names = {node.id for node in used if isinstance(node, ast.Name)}
            yield from (f"{cls.name}.{name}" for name in names & members)


def test_no_member_of_our_own_classes_hides_the_type_of_a_field():
    """`prepared` repairs that only in the classes of users."""
    assert [*hidden_types("class A:\n  data: bytes\n  bytes: int = 0")] == ["A.bytes"]
    assert [it for path in PACKAGE.rglob("*.py") for it in hidden_types(path.read_text())] == []
