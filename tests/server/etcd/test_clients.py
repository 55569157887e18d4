"""Programs that were written for etcd, and their own tests, against a cluster of three."""

import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import threading
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest

import quorate
from quorate.store.config.certificates import CA_FILE, Authority
from support.prerequisites import program

HANG_S = 600
TOOZ = "tooz.tests.test_coordination"
TOOZ_SKIPS = (
    "test_connection_error_bad_host",
    "test_get_leader",
    "test_get_lock_locking_exclusive_and_shared",
    "test_get_lock_locking_shared_and_exclusive",
    "test_get_member_info",
    "test_get_member_info_complex",
    "test_get_member_info_nonexistent_group",
    "test_get_member_info_nonjoined_member",
    "test_get_members_str_member_id",
    "test_get_shared_lock",
    "test_get_shared_lock_locking_same_lock_twice",
    "test_get_shared_lock_locking_two_lock",
    "test_run_for_election",
    "test_run_for_election_multiple_clients",
    "test_run_for_election_multiple_clients_stand_down",
    "test_timeout",
    "test_unwatch_elected_as_leader",
    "test_unwatch_elected_as_leader_callback_not_found",
)
"""These skip themselves with tooz's driver for etcd, whatever the server is."""
TOOZ_EXPIRY = "test_watch_join_group_disappear"
"""It polls until a member's lease has ended, which takes 30 seconds by default."""


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[quorate.LocalCluster]:
    with quorate.LocalCluster(tmp_path_factory.mktemp("cluster"), port=0, etcd=True) as cluster:
        yield cluster


def urls(cluster: quorate.LocalCluster) -> list[str]:
    """The URLs of the followers, and then that of the leader."""
    by_name = dict(zip(cluster.addresses, cluster.etcd_endpoints, strict=True))
    leader = by_name.pop(cluster.leader())
    return [*by_name.values(), leader]


def run_suite(directory: Path, *arguments: str, **variables: str) -> dict[str, int]:
    """Run the tests of an installed package, and count their outcomes."""
    # tooz's tests import its driver for System V IPC, but do not use it. The real module would need
    # a C compiler on the newest Python.
    (directory / "sysv_ipc.py").write_text("KEY_MIN = KEY_MAX = 0\n")
    command = [sys.executable, "-m", "pytest", "-q", "--assert=plain", "--pyargs", *arguments]
    environment = os.environ | variables | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    result = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=HANG_S
    )
    assert result.returncode == 0, result.stdout + result.stderr
    counts = re.findall(r"(\d+) (\w+)", result.stdout.splitlines()[-1].partition(" in ")[0])
    return {outcome: int(count) for count, outcome in counts if not outcome.startswith("warning")}


@pytest.mark.nightly
def test_groups_and_locks_of_tooz(cluster: quorate.LocalCluster, tmp_path: Path) -> None:
    names = "test_join_group", "test_watch_leave_group", "test_get_lock_multiple_coords"
    tests = [f"{TOOZ}::TestAPI::{name}" for name in names]
    assert run_suite(tmp_path, *tests, TOOZ_TEST_URL=f"etcd3+{urls(cluster)[0]}") == {"passed": 3}


@pytest.mark.nightly
def test_the_suite_of_tooz(cluster: quorate.LocalCluster, tmp_path: Path) -> None:
    url = f"etcd3+{urls(cluster)[0]}"
    names = f"not ({' or '.join((*TOOZ_SKIPS, TOOZ_EXPIRY))})"
    counts = run_suite(tmp_path, TOOZ, "-k", names, TOOZ_TEST_URL=url)
    assert counts == {"passed": 64, "deselected": 19}
    url += "?membership_timeout=8"
    assert run_suite(tmp_path, f"{TOOZ}::TestAPI::{TOOZ_EXPIRY}", TOOZ_TEST_URL=url) == {
        "passed": 1
    }


@pytest.mark.external
def test_the_suite_of_etcd3gw(cluster: quorate.LocalCluster, tmp_path: Path) -> None:
    url = urls(cluster)[1]
    variables = {"TOOZ_TEST_HTTP_URL": url, "TOOZ_TEST_ETCD_PORT": str(urlsplit(url).port)}
    assert run_suite(tmp_path, "etcd3gw.tests.test_etcd3gw", **variables) == {"passed": 23}


class Etcdctl:
    """etcdctl with one replica, and further options."""

    def __init__(self, url: str, *options: str) -> None:
        timeouts = "--dial-timeout=60s", "--command-timeout=60s", "--keepalive-timeout=60s"
        self._command = [program("etcdctl"), f"--endpoints={url}", *timeouts, *options]

    def __call__(self, *arguments: str, stdin: str = "") -> list[str]:
        """The lines that a command prints. Raises AssertionError with its message if it fails."""
        command = [*self._command, *arguments]
        result = subprocess.run(
            command, input=stdin, capture_output=True, text=True, timeout=HANG_S
        )
        assert result.returncode == 0, result.stderr
        return [line for line in result.stdout.splitlines() if line]

    def revision(self) -> int:
        (answer,) = self("get", "nothing", "--write-out=json")
        return int(json.loads(answer)["header"]["revision"])

    def start(self, *arguments: str) -> subprocess.Popen[str]:
        return subprocess.Popen([*self._command, *arguments], stdout=subprocess.PIPE, text=True)

    @contextlib.contextmanager
    def running(self, *arguments: str) -> Iterator[Iterator[str]]:
        """Yield the lines of a command as it prints them, and then press Ctrl-C."""
        with self.start(*arguments) as process:
            deadline = threading.Timer(HANG_S, process.kill)
            deadline.start()
            try:
                yield (line.rstrip("\n") for line in process.stdout)
            finally:
                process.send_signal(signal.SIGINT)
                process.wait()
                deadline.cancel()


@pytest.fixture
def follower(cluster: quorate.LocalCluster) -> Etcdctl:
    return Etcdctl(urls(cluster)[0])


@pytest.fixture
def leader(cluster: quorate.LocalCluster) -> Etcdctl:
    return Etcdctl(urls(cluster)[-1])


@pytest.mark.external
def test_etcdctl_put_and_get(follower: Etcdctl, leader: Etcdctl) -> None:
    assert follower("put", "get/a", "1") == ["OK"]
    first = leader.revision()
    assert leader("put", "get/a", "2", "--prev-kv") == ["OK", "get/a", "1"]
    assert leader("put", "get/b", "3") == ["OK"]
    assert follower("get", "get/", "--prefix", "--order=DESCEND") == ["get/b", "3", "get/a", "2"]
    assert follower("get", "get/", "--prefix", f"--rev={first}") == ["get/a", "1"]
    assert follower("del", "get/", "--prefix") == ["2"]


@pytest.mark.external
def test_etcdctl_txn(follower: Etcdctl) -> None:
    script = 'create("txn") = "0"\n\nput txn first\n\nget txn\n\n'
    assert follower("txn", stdin=script) == ["SUCCESS", "OK"]
    assert follower("txn", stdin=script) == ["FAILURE", "txn", "first"]


@pytest.mark.external
def test_etcdctl_watch(follower: Etcdctl, leader: Etcdctl) -> None:
    leader("put", "watch/a", "1")
    with follower.running("watch", "watch/", "--prefix", f"--rev={leader.revision()}") as lines:
        assert [next(lines) for _ in range(3)] == ["PUT", "watch/a", "1"]
        leader("put", "elsewhere", "2")
        leader("del", "watch/a")
        assert [next(lines) for _ in range(2)] == ["DELETE", "watch/a"]


@pytest.mark.external
def test_etcdctl_lease(follower: Etcdctl, leader: Etcdctl) -> None:
    id = follower("lease", "grant", "3600")[0].split()[1]
    follower("put", "leased", "1", f"--lease={id}")
    assert follower("lease", "keep-alive", "--once", id) == [
        f"lease {id} keepalived with TTL(3600)"
    ]
    (state,) = leader("lease", "timetolive", "--keys", id)
    assert re.search(r"TTL\(3600s\), remaining\(3\d{3}s\), attached keys\(\[leased\]\)", state)
    assert id in follower("lease", "list")
    assert follower("lease", "revoke", id) == [f"lease {id} revoked"]
    assert leader("get", "leased") == []
    assert follower("lease", "timetolive", id) == [f"lease {id} already expired"]


@pytest.mark.external
@pytest.mark.parametrize("command", [("lock", "mutex", "--ttl=60"), ("elect", "office", "me")])
def test_etcdctl_hands_over(follower: Etcdctl, leader: Etcdctl, command: tuple[str, ...]) -> None:
    prefix = f"{command[1]}/"
    watch = "watch", prefix, "--prefix", f"--rev={leader.revision() + 1}"
    with leader.running(*watch) as events, contextlib.ExitStack() as first:
        candidates = (line for line in events if line.startswith(prefix))
        assert next(first.enter_context(leader.running(*command))) == next(candidates)
        with follower.running(*command) as second:
            waiting = next(candidates)
            assert len(leader("get", prefix, "--prefix", "--keys-only")) == 2
            first.close()
            assert next(second) == waiting
            assert leader("get", prefix, "--prefix", "--keys-only") == [waiting]


@pytest.mark.external
def test_etcdctl_does_not_wait_for_a_python_lock_of_the_same_name(
    cluster: quorate.LocalCluster, follower: Etcdctl
) -> None:
    with cluster.client(timeout=60) as client, client.lock("deploy", ttl=HANG_S) as lock:
        assert follower("lock", "deploy", "--ttl=60", "echo", "acquired") == ["acquired"]
        assert lock.held


@pytest.mark.parametrize("path", ["/v3/lock/lock", "/v3/election/campaign"])
def test_a_call_of_a_missing_service_names_an_alternative(
    cluster: quorate.LocalCluster, path: str
) -> None:
    with pytest.raises(urllib.error.HTTPError, match="501") as raised:
        urllib.request.urlopen(urls(cluster)[0] + path, b"{}", timeout=HANG_S)
    with raised.value as response:
        message = json.load(response)["message"]
    assert message.startswith(f"Quorate does not implement {path}; use a client that")


@pytest.mark.external
def test_etcdctl_with_tls_and_a_user(tmp_path: Path) -> None:
    with quorate.LocalCluster(tmp_path, port=0, secure=True, etcd=True) as cluster:
        with cluster.client(timeout=60) as client:
            client.users.set_role("shop", read=["shop/*"], write=["shop/*"])
            client.users.set("web", roles=["shop"])
            password = client.users.create_token("web").secret
        pem = tmp_path / "web.pem"
        pem.write_bytes(Authority.load(tmp_path).issue_client("web"))
        tls = urls(cluster)[0], f"--cacert={tmp_path / CA_FILE}"
        for login in ([f"--user=web:{password}"], [f"--cert={pem}", f"--key={pem}"]):
            web = Etcdctl(*tls, *login)
            assert web("put", "shop/login", str(len(login))) == ["OK"]
            assert web("get", "shop/login") == ["shop/login", str(len(login))]
            with pytest.raises(AssertionError, match="etcdserver: permission denied"):
                web("get", "bank/balance")
        with pytest.raises(AssertionError, match="etcdserver: authentication failed"):
            Etcdctl(*tls, "--user=web:guessed")("get", "shop/login")
        with pytest.raises(AssertionError, match="etcdserver: user name is empty"):
            Etcdctl(*tls)("get", "shop/login")
