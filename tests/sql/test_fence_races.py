"""On MySQL, a session may change between two of the queries with which a holder examines it."""

from types import SimpleNamespace
from unittest import mock

import pymysql
import pytest

from quorate.sql import former_holders
from quorate.sql.connection import SqlConnection, run_blocking
from quorate.sql.drivers import Dialect
from quorate.sql.former_holders import GRACE_S, POLL_S, Mark, Role, pass_mysql
from support.client.helpers import Held

MARK = Mark(Held(7), Role.WRITER)
FOREVER = 1 << 30


class Server:
    """MySQL, in which the first wait at the fence times out. Only `DO SLEEP` lets time pass.

    Args:
        lasts: For how many queries about its marks the other session stays in its transaction.
        token: The token in that session's mark.
        prepared_s: Until when some transaction is prepared. With None, none has ever been, and the
            user may not list them.
        timeout_s: The session's own lock timeout.
        rolls_back: The setting `innodb_rollback_on_timeout`.
    """

    dialect = Dialect.MYSQL
    attempt = SqlConnection.attempt

    def __init__(self, lasts=FOREVER, token=5, prepared_s=None, timeout_s=1, rolls_back=False):
        self.now_s = 0.0
        self.has_killed = False
        self.timeouts = []
        self._lasts, self._prepared_s = lasts, prepared_s
        self._marks = [former_holders._row(MARK, it) for it in (token, Role.WRITER.value)]
        self._settings = timeout_s, rolls_back
        self._timeout = ""

    def passes(self):
        """Return whether the fence has tried again after its timeout."""

        async def check(_):
            self.timeouts.append(self._timeout)
            if len(self.timeouts) == 1:
                raise pymysql.OperationalError(1205, "lock wait timeout")

        clock = SimpleNamespace(monotonic=lambda: self.now_s)
        with mock.patch.object(former_holders, "time", clock):
            try:
                run_blocking(pass_mysql(self, "fence", [MARK], check))
            except pymysql.OperationalError:
                return False
        return True

    async def mysql_version(self):
        return SimpleNamespace(is_mariadb=False)

    async def in_transaction(self):
        return True

    async def execute(self, statement, *_):
        self.has_killed |= statement.startswith("KILL")
        self.now_s += POLL_S * statement.startswith("DO SLEEP")
        if statement.startswith("SET"):
            self._timeout = statement.rpartition("innodb_lock_wait_timeout = ")[2]

    async def fetch(self, query, *parameters):
        if query.endswith("FOR SHARE NOWAIT"):
            self._lasts -= 1
            if self._lasts >= 0 and parameters[0] in self._marks:
                raise pymysql.OperationalError(3572, "locked")
            return []
        if query.startswith("XA RECOVER"):
            if self._prepared_s is None:
                raise pymysql.OperationalError(1227, "access denied")
            return [("xid",)] * (self.now_s < self._prepared_s)
        return {
            "SELECT @@performance_schema": [(1,)],
            "SELECT id FROM performance_schema.processlist": [(9,)],
            "SHOW GLOBAL STATUS LIKE 'Com_xa_prepare'": [("", self._prepared_s is not None)],
            "SELECT @quorate_timeout, @@innodb_rollback_on_timeout": [self._settings],
        }[query]


def test_a_frozen_holder_is_ended_after_the_grace_and_the_sessions_timeout_applies_again():
    server = Server()
    assert (server.passes(), server.has_killed) == (True, True)
    assert server.now_s == pytest.approx(GRACE_S, abs=2 * POLL_S)
    assert server.timeouts[1] == "@quorate_timeout"


@pytest.mark.parametrize("lasts", [0, 1, 2, FOREVER])
def test_a_session_of_the_holder_is_no_former_holder_whenever_it_commits(lasts):
    """After the first query, it seems to have a role without the holder's token."""
    server = Server(lasts, token=MARK.lock.token)
    assert (server.passes(), server.has_killed) == (False, False)


@pytest.mark.parametrize("grace_s", [GRACE_S, 0])
def test_a_former_holder_that_commits_once_it_has_been_found_keeps_its_session(grace_s):
    """Finding it takes three queries. The holder then goes on at once, whatever is left to wait."""
    server = Server(lasts=3)
    with mock.patch.object(former_holders, "GRACE_S", grace_s):
        assert (server.passes(), server.has_killed, server.now_s) == (True, False, 0)


@pytest.mark.parametrize(("prepared_s", "is_ended"), [(GRACE_S + 0.5, True), (FOREVER, False)])
def test_a_session_is_ended_only_at_a_moment_without_a_prepared_transaction(prepared_s, is_ended):
    """The holder looks for such a moment during the second that follows the grace."""
    server = Server(prepared_s=prepared_s)
    assert (server.passes(), server.has_killed) == (is_ended, is_ended)


@pytest.mark.parametrize("rolls_back", [False, True])
def test_a_fence_waits_again_only_if_its_timeout_has_not_rolled_the_transaction_back(rolls_back):
    """The rest of the transaction would otherwise commit without its earlier statements."""
    server = Server(token=MARK.lock.token, timeout_s=50, rolls_back=rolls_back)
    assert server.passes() is not rolls_back
