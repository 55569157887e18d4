"""One etcd of one member for the tests that do it no harm."""

from collections.abc import Iterator

import pytest

from support.servers.etcd import Etcd


@pytest.fixture(scope="session")
def shared_etcd() -> Iterator[Etcd]:
    with Etcd() as etcd:
        yield etcd


@pytest.fixture
def etcd(shared_etcd: Etcd) -> Etcd:
    """The shared etcd, without keys."""
    shared_etcd.ctl("del", "--prefix", "")
    return shared_etcd
