"""The stored form of the keys that have lost their results."""

import pytest

from quorate.recipes.objects.calls import idempotency, key_hashes
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import ObjectTransaction, new_version
from quorate.recipes.objects.commit.workspace import Workspace

NOON = 1_800_000_000
EXPIRY = NOON + 86_400
STORED = {
    "$hashes/1800086400": b'{"81":"alYrhOLHm49t"}',
    "$hashes": b'{"1800086400":[1800000000,1]}',
}


@pytest.fixture
def document():
    """An object with the hash of "invoice-17", whose call ran just now."""
    change(
        document := Document(), lambda it: key_hashes.add(it, [("invoice-17", NOON)], 86_400, NOON)
    )
    return document


def change(document, work):
    work(workspace := Workspace(document))
    document.commit(ObjectTransaction(new_version(), {}, workspace.writes()[0]))


def test_the_stored_form_does_not_change(document):
    """A later release must find these hashes. A sweep finds their expiry in the manifest."""
    assert {name: document.json(name) for name in document.fields} == STORED
    assert [expiry.at for expiry in document.expiries()] == [EXPIRY]


def test_a_hash_counts_until_it_expires(document):
    for now, is_found in (EXPIRY - 1, True), (EXPIRY, False):
        assert key_hashes.contains(Workspace(document), "invoice-17", now) is is_found
        assert not key_hashes.contains(Workspace(document), "invoice-18", now)


def test_a_hash_that_has_already_expired_is_not_stored(document):
    change(document, lambda it: key_hashes.add(it, [("invoice-1", NOON - 86_400)], 86_400, NOON))
    assert {name: document.json(name) for name in document.fields} == STORED


def test_a_result_that_another_process_has_discarded_is_skipped(document):
    """Both processes have chosen "invoice-17", whose record is now gone."""
    keys = [(f"$keys/{EXPIRY + 1}", "invoice-17")]
    change(document, lambda it: idempotency.discard_results(keys, it, NOON))
    assert {name: document.json(name) for name in document.fields} == STORED


def test_a_call_that_has_found_no_hash_conflicts_with_a_new_one(document):
    """The new hash goes to the same table, and has the same time as the one that is there."""
    assert not key_hashes.contains(call := Workspace(document), "invoice-18", NOON)
    change(document, lambda it: key_hashes.add(it, [("invoice-18", NOON)], 86_400, NOON))
    assert document.first_conflict(call.reads) is not None


def test_a_call_sees_the_hashes_that_its_own_batch_has_added(document):
    key_hashes.add(batch := Workspace(document), [("invoice-18", NOON)], 86_400, NOON)
    assert key_hashes.contains(batch, "invoice-18", NOON)


def test_the_halves_of_two_hashes_are_not_taken_for_a_third(document):
    shifted = b'{"81":"AAAAAAalYrhOLHm49tAAAAAA"}'
    change(document, lambda it: it.set_field(f"$hashes/{EXPIRY}", shifted))
    assert not key_hashes.contains(Workspace(document), "invoice-17", NOON)
