"""The Merkle tree of one table: its shape, and the difference between two trees."""

from unittest import mock

from quorate.store.replication.pbft import merkle
from quorate.store.replication.pbft.merkle import EMPTY, Leaf

RECORDS = {key: Leaf.of(1, key, b"") for key in (b"%d" % number for number in range(200))}
TREE = merkle.updated(EMPTY, RECORDS)


def test_removing_keys_that_are_absent_leaves_no_trace_in_the_digest() -> None:
    absent = dict.fromkeys(b"absent %d" % number for number in range(1_000))
    tree = merkle.updated(EMPTY, {**absent, **RECORDS})
    assert tree.digest == TREE.digest
    assert {record.key for record in merkle.records(tree)} == RECORDS.keys()


def test_a_difference_visits_only_the_bucket_that_has_changed() -> None:
    record = Leaf.of(1, b"7", b"changed")
    changed = merkle.updated(TREE, {record.key: record})
    with mock.patch.object(merkle, "records", wraps=merkle.records) as records:
        assert list(merkle.difference(TREE, changed)) == [(record.key, record)]
    old, new = (call.args[0] for call in records.call_args_list)
    assert old.count == new.count <= merkle.BUCKET_RECORDS
