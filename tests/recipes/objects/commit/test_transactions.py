"""Fingerprints of items, and the parts of an object that a transaction reads and changes."""

from quorate.recipes.objects.commit.transactions import (
    DIGEST_BYTES,
    WHOLE_OBJECT,
    FieldRead,
    UpdateTable,
    fingerprint,
    first_overlap,
    read_footprint,
    write_footprint,
)


def test_only_an_item_that_is_shorter_than_a_digest_is_its_own_fingerprint() -> None:
    digest = fingerprint(b"1" * 100)
    assert fingerprint(digest) != digest
    assert fingerprint(b"1" * (DIGEST_BYTES - 1)) == b"1" * (DIGEST_BYTES - 1)


def test_a_footprint_has_single_items_unless_the_whole_table_matters() -> None:
    reads = {
        "whole": FieldRead(1),
        "length": FieldRead(length=1),
        "one": FieldRead(items={"a": b""}),
    }
    assert read_footprint(reads) == {"whole": None, "length": None, "one": {"a"}}
    writes = {"cleared": UpdateTable({}, clears=True), "two": UpdateTable({"a": b"1"}, ["b"])}
    assert write_footprint(writes) == {"cleared": None, "two": {"a", "b"}}


def test_footprints_overlap_in_a_common_item_a_whole_field_or_the_whole_object() -> None:
    assert first_overlap({WHOLE_OBJECT: None}, {"items": {"a"}}) == "items"
    assert first_overlap({"items": {"a"}}, {"items": None}) == "items"
    assert first_overlap({"items": {"a"}}, {"other": None, "items": {"b"}}) is None
