"""Three replicas as real processes lose no acknowledged write."""

import asyncio
import json
import random
import re
import socket
import threading
from collections.abc import Iterator
from pathlib import Path

import msgspec
import pytest

from quorate import InvalidArgument
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.cli import run as quorate
from quorate.client.async_client import AsyncClient
from quorate.client.blocking.client import Client
from quorate.store.api import limits
from quorate.store.api.errors import OutcomeUnknown, ServiceError, Unavailable
from quorate.store.config.addresses import address
from quorate.store.config.files import save_config
from support.servers.ports import free_port
from support.system.reports import wait_for_report
from support.waiting import HANG_S
from workbench.traces.test_export import check_clocks, shiviz_log

KILLS = 8


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[LocalCluster]:
    with LocalCluster(tmp_path / "data", 3, port=0) as running:
        yield running


def test_put_get_range_compare_and_delete(cluster: LocalCluster) -> None:
    with Client(cluster.endpoints, timeout=HANG_S) as client:
        assert client.put("k", "v") == 1
        item = client.get("k")
        assert item is not None
        assert (item.value, item.create_revision, item.mod_revision, item.version) == (
            b"v",
            1,
            1,
            1,
        )
        assert client.compare_and_set("k", "other", "w") == 0
        assert client.compare_and_set("k", "v", "w") == 2
        assert client.put("l", b"\x00\xff") == 3
        assert [(i.key, i.value) for i in client.range("k", "m")] == [
            (b"k", b"w"),
            (b"l", b"\x00\xff"),
        ]
        assert client.delete("k") == 4
        assert client.delete("k") == 0
        assert client.get("k") is None


def test_many_callers_share_one_client(cluster: LocalCluster) -> None:
    async def work() -> list[int]:
        async with AsyncClient(cluster.endpoints, timeout=HANG_S) as client:
            return list(await asyncio.gather(*(client.put(f"k{i}", "v") for i in range(2000))))

    assert sorted(asyncio.run(work())) == list(range(1, 2001))


def test_kills_at_random_moments_lose_no_acknowledged_write(cluster: LocalCluster) -> None:
    """A replica, the leader, or all replicas are killed repeatedly during concurrent writes."""
    draw = random.Random(7)
    acknowledged: dict[str, int] = {}
    attempted = [0]
    done = threading.Event()

    def write() -> None:
        with Client(cluster.endpoints, timeout=HANG_S) as client:
            while not done.is_set():
                number = attempted[0] = attempted[0] + 1
                try:
                    client.put(f"key-{number % 50}", str(number))
                except ServiceError:
                    continue
                acknowledged[f"key-{number % 50}"] = number

    writer = threading.Thread(target=write)
    writer.start()
    try:
        for round in range(KILLS):
            before = len(acknowledged), attempted[0]
            done.wait(draw.uniform(0.05, 0.4))
            nodes = sorted(cluster.processes)
            victims = nodes if round % 5 == 4 else [draw.choice([cluster.leader(), *nodes])]
            for node in victims:
                cluster.crash(node)
            cluster.start()
            while (len(acknowledged), attempted[0]) <= before:
                assert writer.is_alive()
                done.wait(0.01)
    finally:
        done.set()
        writer.join()
    assert acknowledged
    with Client(cluster.endpoints, timeout=HANG_S) as client:
        for key, number in acknowledged.items():
            item = client.get(key)
            assert item is not None
            # A later write without an answer may have overwritten it, but an earlier one must not.
            assert int(item.value) >= number


def test_the_cluster_goes_on_without_its_leader(cluster: LocalCluster) -> None:
    with Client(cluster.endpoints, timeout=HANG_S) as client:
        assert client.put("k", "1") == 1
        old = cluster.leader()
        cluster.crash(old)
        assert client.put("k", "2") == 2
        item = client.get("k")
    assert item is not None
    assert item.value == b"2"
    assert cluster.leader() != old


def test_everything_is_there_after_all_were_killed_and_restarted(cluster: LocalCluster) -> None:
    with Client(cluster.endpoints, timeout=HANG_S) as client:
        for number in range(100):
            client.put(f"k{number:02}", str(number))
    for node in sorted(cluster.processes):
        cluster.crash(node)
    cluster.start()
    with Client(cluster.endpoints, timeout=HANG_S) as client:
        assert [int(item.value) for item in client.range(start="k")] == list(range(100))


def test_without_a_majority_the_outcome_of_a_write_is_unknown_until_there_is_one(
    cluster: LocalCluster,
) -> None:
    with Client(cluster.endpoints, timeout=HANG_S) as client:
        unknown = None
        while unknown is None:
            revision = client.put("k", "1")
            for node in cluster.processes.keys() - {cluster.leader()}:
                cluster.crash(node)
            # On a slow machine, the write may not reach the leader while it still leads.
            with pytest.raises((OutcomeUnknown, Unavailable)) as caught:
                client.put("k", "2", timeout=1.0)
            if isinstance(caught.value, OutcomeUnknown):
                unknown = caught.value
            cluster.start()
        happened = client.resolve(unknown, timeout=HANG_S)
        item = client.get("k")
    assert item is not None
    assert (item.value, happened and happened.revision) in [(b"1", None), (b"2", revision + 1)]


def test_without_any_replica_a_write_certainly_does_not_happen() -> None:
    with Client([f"127.0.0.1:{free_port()}"], timeout=0.3) as client, pytest.raises(Unavailable):
        client.put("k", "3")


def test_a_value_that_is_too_long_is_rejected_before_it_is_sent(cluster: LocalCluster) -> None:
    with (
        Client(cluster.endpoints, timeout=HANG_S) as client,
        pytest.raises(InvalidArgument, match="1572864"),
    ):
        client.put("k", b"x" * (limits.VALUE_BYTES_MAX + 1))


@pytest.mark.parametrize("garbage", [b"GET / HTTP/1.1\r\n\r\n", b"\xff" * 64, b"\0\0\0\x04abcd"])
def test_garbage_on_either_port_ends_only_its_own_connection(
    cluster: LocalCluster, garbage: bytes
) -> None:
    replica = cluster.configs[0].replicas["n1"]
    for text in (replica.client, replica.peer):
        with socket.create_connection(address(text), timeout=HANG_S) as link:
            link.sendall(garbage)
            link.shutdown(socket.SHUT_WR)
            while link.recv(4096):
                pass
    with Client(cluster.endpoints, timeout=HANG_S) as client:
        assert client.put("k", "v") == 1


def test_recordings_of_live_replicas_conform_to_multi_paxos_and_altered_ones_do_not(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with LocalCluster(tmp_path, 3, port=0, record=True) as cluster:
        with Client(cluster.endpoints, timeout=HANG_S) as client:
            for number in range(50):
                client.put(f"k{number}", "v")
                client.get(f"k{number}")
        cluster.stop()
    recordings = {name: tmp_path / f"{name}.trace" for name in ("n1", "n2", "n3")}

    def replay(*more: str) -> tuple[int, str]:
        capsys.readouterr()
        code = quorate(["replay", *map(str, recordings.values()), *more])
        return code, capsys.readouterr().out

    code, out = replay("--trace", str(tmp_path / "run.shiviz"))
    assert code == 0, out
    assert re.search(r"All \d+ steps are what the actors do", out)
    assert "─ Accepted" in out  # followed by its fields, if it comes from the farther column
    check_clocks(shiviz_log((tmp_path / "run.shiviz").read_text()))

    follower, lines, at = next(
        (name, lines, at)
        for name, path in recordings.items()
        for lines in [path.read_text().splitlines(keepends=True)]
        for at, line in enumerate(lines)
        if '"Accept"' in line and f'"src":"{name}"' not in line
    )
    original = "".join(lines)

    def departure(changed: list[str]) -> tuple[str, int, str]:
        recordings[follower].write_text("".join(changed))
        code, out = replay("--json")
        recordings[follower].write_text(original)
        assert code == 1
        said = re.fullmatch(r"(.*), step (\d+): (.*)", json.loads(out)["difference"])
        assert said is not None
        return Path(said[1]).stem, int(said[2]), said[3]

    other = re.sub(r'"slot":\d+', '"slot":99', lines[at])
    found = departure([*lines[:at], other, *lines[at + 1 :]])
    assert found[:2] == (follower, at)  # the header is line 0
    assert found[2].startswith(f"the message to {follower} ")
    # Without the proposal, the follower can neither have accepted the value nor have reported it on
    # hearing that it was chosen. Either may come first.
    accept = json.loads(lines[at])["event"]
    hears = next(
        number
        for number, line in enumerate(lines[at + 1 :], start=at)
        if json.loads(line)["event"].get("msg", {}).get("decided", 0) >= accept["msg"]["slot"]
    )
    answer = {"type": "Accepted", "ballot": accept["msg"]["ballot"], "slot": accept["msg"]["slot"]}
    answer["acceptor"] = follower
    leader = recordings[accept["src"]].read_text().splitlines()
    told = next(
        number
        for number, line in enumerate(leader[1:], start=1)
        if json.loads(line)["event"] == {"type": "Receive", "src": follower, "msg": answer}
    )
    found = departure(lines[:at] + lines[at + 1 :])
    assert found[:2] in ((follower, hears), (accept["src"], told))


def test_a_replica_with_another_secret_is_kept_out(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 3, port=0)
    with cluster:  # all replicas are needed to start
        pass
    stranger = msgspec.structs.replace(cluster.configs[0], secret="x" * 32, directory="n1")
    save_config(stranger, cluster.directory / "n1.toml")
    with cluster, Client(cluster.endpoints, timeout=HANG_S) as client:
        assert client.put("k", "v") == 1
        report = wait_for_report(cluster.endpoints[0])
        assert (report.leads, report.revision) == (False, 0)
