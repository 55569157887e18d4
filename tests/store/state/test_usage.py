"""The lists of the users' usage and of the leases."""

from typing import Any

import pytest

from quorate import Code
from quorate.store.api import limits
from quorate.store.api import messages as m
from quorate.store.api.users import LeaseInfo
from support.store.state.machines import advance, run, with_users


def test_usage_is_listed_in_pages_by_name(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "LISTED_PAGE_MAX", 2)
    pages: list[Any] = [with_users().read(m.ListUsage(after)) for after in (None, "alice")]
    assert [[it.user for it in page] for page in pages] == [["", "alice"], ["bob", "root"]]


def test_leases_are_described_by_user_and_after_an_id() -> None:
    store = with_users()
    run(store, m.Grant(2_000), m.Put(b"a", b"", 1), m.Grant(2_000), user="alice")
    run(store, m.Grant(2_000), user="bob")
    advance(store, 500)
    first = LeaseInfo(1, "alice", 2.0, 1.5, 1, b"a", False)
    second, third = (LeaseInfo(*it, 2.0, 1.5, 0, b"", False) for it in ((2, "alice"), (3, "bob")))
    assert store.read(m.DescribeLeases("alice")) == [first, second]
    assert store.read(m.DescribeLeases(after=1)) == [second, third]


def test_the_ids_of_leases_are_listed_up_to_a_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "LISTED_LEASES_MAX", 2)
    store = with_users()
    run(store, m.Grant(200), m.Grant(100))
    assert store.read(m.ListLeases()) == [2, 1]
    run(store, m.Grant(100))
    assert store.read(m.ListLeases()) is Code.TOO_MANY_KEYS


def test_the_space_for_an_empty_prefix_describes_no_keys() -> None:
    """A prefix that the user may not read is replaced by an empty one."""
    store = with_users()
    run(store, m.Put(b"a", b"secret"), user="alice")
    space: Any = store.read(m.GetSpace(b"", "bob"))
    assert (space.size_bytes, space.is_own) == (0, False)
