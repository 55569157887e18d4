"""Fencing tokens rise from one store to the next."""

from hypothesis import given
from hypothesis import strategies as st

from quorate.store.api.store_ids import (
    RAISED_TOKEN_MAX,
    RANDOM_BITS,
    TOKEN_MARGIN,
    fencing_token,
    id_above,
    id_of_copy,
    lineage_of,
)

IDS = st.integers(0, (1 << 62) - 1)
REVISIONS = st.integers(0, 1 << 44)
DAY_MS = 86_400_000


@given(IDS, REVISIONS, IDS)
def test_a_copy_is_ahead_of_its_backup_whatever_the_clock_says(
    store_id: int, revision: int, origin: int
) -> None:
    copy = id_of_copy(store_id, revision, origin)
    assert fencing_token(store_id, revision) < fencing_token(copy, revision) < 1 << 53
    assert store_id < copy < 1 << 63


def test_an_older_backup_that_is_restored_a_second_later_has_higher_tokens() -> None:
    monday, tuesday = 10**9, 5 * 10**9
    store_id = DAY_MS << RANDOM_BITS
    first = id_of_copy(store_id, tuesday, 3 * DAY_MS << RANDOM_BITS)
    second = id_of_copy(store_id, monday, (3 * DAY_MS + 1000) << RANDOM_BITS)
    assert fencing_token(second, monday) > fencing_token(first, tuesday + 1_000_000)


def test_copies_made_under_a_clock_that_is_behind_have_different_ids() -> None:
    store_id = DAY_MS << RANDOM_BITS
    assert id_of_copy(store_id, 9, 1) != id_of_copy(store_id, 9, 2)


@given(IDS, st.integers(0, RAISED_TOKEN_MAX))
def test_raised_tokens_never_fall_and_fit_63_bits(store_id: int, token: int) -> None:
    raised = id_above(store_id, token)
    assert token + TOKEN_MARGIN < fencing_token(raised, 0) < 1 << 53
    assert store_id <= raised < 1 << 63
    assert id_above(raised, token) == raised


@given(IDS.filter(bool), REVISIONS, IDS, st.integers(0, RAISED_TOKEN_MAX))
def test_copies_and_raised_tokens_keep_the_lineage(
    store_id: int, revision: int, origin: int, token: int
) -> None:
    assert lineage_of(id_of_copy(store_id, revision, origin)) == lineage_of(store_id)
    assert lineage_of(id_above(store_id, token)) == lineage_of(store_id)
    assert lineage_of(id_of_copy(0, revision, origin)) == lineage_of(origin)
