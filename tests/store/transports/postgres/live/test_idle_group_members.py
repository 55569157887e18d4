"""An idle member of a group, while another program writes more than the store's history holds."""

import os
import signal
import subprocess
import sys

import pytest

from quorate import Client
from quorate.store.transports.postgres import snapshots
from support.servers.postgres import Postgres, role_url
from support.waiting import HANG_S

pytestmark = pytest.mark.external

MEMBER = f"""
import sys, threading, quorate
from quorate.recipes.groups.incarnation import Incarnation

check, has_snapshot = Incarnation._require_no_gap, threading.Event()
Incarnation._require_no_gap = lambda *arguments: (has_snapshot.set(), check(*arguments))
with (
    quorate.Client(sys.argv[1], timeout={HANG_S}) as client,
    client.join_group("quiet", "me", messages=str, ttl=3600) as group,
):
    group.receive()
    group.send("before")
    print(group.receive().body, flush=True)
    keeps_log = input() == "True"
    client.get("document")
    assert keeps_log or has_snapshot.wait({HANG_S}), "the member has kept up"
    try:
        group.send("after")
    except (quorate.LeaseExpired, quorate.OutcomeUnknown):
        pass
    while isinstance(event := group.receive(wait={HANG_S}), quorate.GroupView):
        pass
    print(type(event.cause).__name__ if isinstance(event, quorate.Excluded) else event.body)
"""


@pytest.mark.parametrize(
    ("keeps_log", "has_visitor", "expected"),
    [(False, False, "after"), (False, True, "Compacted"), (True, True, "missed")],
)
def test_a_member_is_excluded_only_if_it_has_missed_something(
    postgres_server: Postgres,
    monkeypatch: pytest.MonkeyPatch,
    keeps_log: bool,
    has_visitor: bool,
    expected: str,
) -> None:
    monkeypatch.setattr(snapshots, "KEPT_LOG_MS", 10**9 if keeps_log else 0)
    url = role_url(postgres_server.create_role_database()) + "?failover_grace=600"
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([sys.executable, "-c", MEMBER, url], text=True, **pipes) as member:
        try:
            assert member.stdout.readline() == "before\n"
            member.send_signal(signal.SIGSTOP)
            with Client(url, timeout=HANG_S) as client:
                if has_visitor:
                    with client.join_group("quiet", "visitor", messages=str, ttl=HANG_S) as group:
                        group.send("missed")
                for _ in range(45):
                    client.put("document", os.urandom(200_000))
            member.send_signal(signal.SIGCONT)
            assert member.communicate(f"{keeps_log}\n", HANG_S)[0].strip() == expected
        finally:
            member.kill()
