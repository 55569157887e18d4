"""A client tells from the text of its token when to warn about the expiry."""

import re

import pytest

from quorate.store.api.auth_tokens import new_token
from quorate.store.config.token_format import warning_for, with_expiry, with_lifetime

EXPIRES = 1_800_000_000
DAY_S = 86_400


@pytest.mark.parametrize(
    ("lifetime_s", "notice_s"),
    [(12 * 3600, 4 * 3600), (365 * DAY_S, 30 * DAY_S), (None, 30 * DAY_S)],
)
def test_a_token_warns_in_its_last_third_and_for_at_most_thirty_days(
    lifetime_s: int | None, notice_s: int
) -> None:
    """A token that 0.2.0 has issued has no lifetime. The expiry is the last part of each token."""
    token = with_expiry(with_lifetime(new_token(), lifetime_s), EXPIRES)
    assert warning_for(token, EXPIRES - notice_s - 1) == ""
    assert warning_for(token, EXPIRES - notice_s + 1) == "expires at 2027-01-15 08:00 UTC"
    assert re.fullmatch(f"qrt_[0-9a-f]+_{EXPIRES}", token)


def test_a_token_without_an_expiry_never_warns() -> None:
    assert warning_for(new_token(), EXPIRES) == ""
