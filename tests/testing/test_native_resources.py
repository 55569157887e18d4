"""Only a thread that Python has not started is blamed on a C library."""

from types import SimpleNamespace
from unittest import mock

import pytest

from quorate.testing import native_resources


@pytest.mark.parametrize(
    ("before", "of_python", "after", "is_blamed"),
    [
        pytest.param({1}, [], {1}, True, id="of a C library"),
        pytest.param({1}, [1], {1}, False, id="running"),
        pytest.param({1}, [None], {1}, False, id="starting"),
        pytest.param({1, 2}, [None], {1, 2}, True, id="of a C library, beside a starting one"),
        pytest.param(set(), [], {1}, False, id="started during the check"),
        pytest.param({1}, [], set(), False, id="ended during the check"),
    ],
)
def test_a_new_thread(
    before: set[int], of_python: list[int | None], after: set[int], is_blamed: bool
) -> None:
    """`before` and `after` are the system's threads around the moment when Python lists its own."""
    of_system = mock.Mock(return_value=set())

    def enumerate_threads() -> list[SimpleNamespace]:
        of_system.return_value = after
        return [SimpleNamespace(native_id=number) for number in of_python]

    threading = SimpleNamespace(enumerate=enumerate_threads)
    with mock.patch.multiple(
        native_resources, _numbers=of_system, _sockets=set, threading=threading
    ):
        resources = native_resources.NativeResources()
        of_system.return_value = before
        assert any(resources.bypasses()) == is_blamed
