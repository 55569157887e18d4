"""Today's code understands the messages and records of each version, and can still write them."""

from typing import Any

import msgspec
import pytest

from quorate.store.api import messages
from quorate.store.config.connection_string import ConnectionString
from support.compatibility import formats, record
from support.compatibility.formats import FORMATS
from support.compatibility.samples import RECEIVER, SENDER
from support.compatibility.versions import VERSIONS, changes, meaning, recorded

each_version = pytest.mark.parametrize("version", VERSIONS)

UNUSED = {"_Notice"}
"""Records that nothing reads any longer. `_Notice` only made a client's health warn."""
RECORDS = {name for name, format in FORMATS.items() if format.parse is msgspec.json.decode}


def problems(rows: list[dict[str, Any]]) -> list[str]:
    """How today's code fails to read these frames as they were meant, or to write them again."""
    found = []
    for row in (it for it in rows if it["format"] not in UNUSED):
        format = FORMATS[row["format"]]
        name = f"{row['format']}: {row['type']}"
        data = bytes.fromhex(row["bytes"])
        try:
            decoded = format.decode(data)
        except Exception as error:
            found.append(f"{name} cannot be read: {error!r}")
            continue
        if type(decoded).__name__ != row["type"]:
            found.append(f"{name} is read as {type(decoded).__name__}")
        found += changes(row["meaning"], meaning(decoded), name)
        written = format.parse(format.encode(decoded))
        found += changes(format.parse(data), written, f"the bytes of {name}", lists_may_grow=True)
    return found


@each_version
def test_each_frame_and_record_has_kept_its_meaning(version: str) -> None:
    assert problems(recorded(version, "frames.json")) == []


def test_the_records_of_recipes_may_get_further_fields() -> None:
    rows = [row for row in recorded(VERSIONS[-1], "frames.json") if row["format"] in RECORDS]
    assert rows
    for row in rows:
        decode = FORMATS[row["format"]].decode
        data = bytes.fromhex(row["bytes"])
        extended = msgspec.json.encode(msgspec.json.decode(data) | {"later": 1})
        assert decode(extended) == decode(data)


def test_the_newest_version_has_a_frame_of_each_type() -> None:
    known = {(row["format"], row["type"]) for row in recorded(VERSIONS[-1], "frames.json")}
    used = {(name, kind.__name__) for name, format in FORMATS.items() for kind in format.kinds}
    assert sorted(used - known) == [], "record this version, as docs/project/formats.md says"


@each_version
def test_names_hashes_and_proofs_are_the_same(version: str) -> None:
    today = formats.derived_values()
    values = recorded(version, "values.json")
    assert {name: today.get(name) for name in values} == values


@each_version
def test_connection_strings_have_kept_their_meaning(version: str) -> None:
    meanings = recorded(version, "strings.json")
    today = {text: meaning(ConnectionString.parse(text)) for text in meanings}
    assert list(changes(meanings, today)) == []


@each_version
@pytest.mark.parametrize("protocol", ["paxos", "pbft"])
@pytest.mark.parametrize(("me", "other"), [(SENDER, RECEIVER), (RECEIVER, SENDER)])
def test_a_node_completes_the_handshake_with_a_recorded_one(
    version: str, protocol: str, me: str, other: str
) -> None:
    sent = recorded(version, "handshakes.json")[protocol]
    with formats.fixed_nonces():
        link = formats.new_link(protocol, me)
        assert [*map(bytes, link.receive(bytes.fromhex(sent[other])))] == [formats.FIRST_FRAME]
    assert (link.take_reply() + link.seal([formats.FIRST_FRAME])).hex() == sent[me]


WATCH = [("id", int), ("start", bytes), ("end", bytes), ("since", int)]
DEFAULTS = [("store_id", int, 0), ("previous", bool, False)]


@pytest.mark.parametrize(
    ("fields", "tag", "is_compatible"),
    [
        pytest.param([*WATCH, *DEFAULTS], "v", True, id="unchanged"),
        pytest.param([*WATCH, *DEFAULTS, ("new", int, 0)], "v", True, id="a field at the end"),
        pytest.param([*WATCH, *DEFAULTS], "x", False, id="another tag"),
        pytest.param([WATCH[3], *WATCH[1:3], WATCH[0], *DEFAULTS], "v", False, id="another order"),
        pytest.param([*WATCH, DEFAULTS[0]], "v", False, id="a field less"),
    ],
)
def test_a_changed_message_is_noticed(
    fields: list[Any], tag: str, is_compatible: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    mutant = msgspec.defstruct("Watch", fields, tag=tag, array_like=True)
    monkeypatch.setitem(FORMATS, "from a client", formats.client_frames(mutant | messages.Ping))
    rows = [row for row in recorded("0.1.0", "frames.json") if row["type"] == "Watch"]
    assert (problems(rows) == []) == is_compatible


def test_a_version_is_not_recorded_twice(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorate.__version__", VERSIONS[0])
    with pytest.raises(SystemExit, match="recorded"):
        record.main()
