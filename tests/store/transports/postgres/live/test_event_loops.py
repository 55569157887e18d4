"""A store in PostgreSQL works on an event loop without `add_reader`, as on Windows."""

import asyncio

import pytest

from quorate import Client
from quorate.admin.store_admin import admin_of
from quorate.store.transports.kinds import find_target
from support.servers.postgres import Postgres, role_url
from support.waiting import HANG_S

pytestmark = pytest.mark.external


class LikeProactor(asyncio.SelectorEventLoop):
    def add_reader(self, fd: int, *arguments: object) -> None:
        if fd != self._ssock.fileno():  # a client replaces this reader only in a selector loop
            raise NotImplementedError
        super().add_reader(fd, *arguments)

    def add_writer(self, *_: object) -> None:
        raise NotImplementedError


def test_clients_and_commands_do_not_need_the_default_loop(
    postgres_server: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(asyncio, "new_event_loop", LikeProactor)
    url = role_url(postgres_server.create_role_database())
    with Client(url, timeout=HANG_S) as client, client.lock("report") as lock:
        assert lock.held
    with asyncio.Runner(loop_factory=LikeProactor) as runner:
        assert runner.run(admin_of(find_target(url)).examine()).is_available
