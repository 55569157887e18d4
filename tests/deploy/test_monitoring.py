"""The shipped alert rules and Grafana dashboard, with a real Prometheus."""

import asyncio
import contextlib
import json
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import pytest

from quorate import LocalCluster
from quorate.admin.setup.local_cluster_configs import prepare
from support.meta.source import ROOT
from support.prerequisites import program
from support.server.monitored import fetch, monitored_replica
from support.servers.ports import free_port
from support.servers.process import Process
from support.waiting import wait_until

pytestmark = pytest.mark.external

MONITORING = ROOT / "deploy" / "monitoring"
RULES = (MONITORING / "alerts.yml").read_text()
DASHBOARD = (MONITORING / "grafana.json").read_text()
GUIDE = (ROOT / "docs" / "guides" / "monitoring.md").read_text()
REFERENCE = (ROOT / "docs" / "reference" / "metrics.md").read_text()
METRIC = re.compile(r"\b(?:quorate|process)_\w+")


def promtool(*arguments: str | Path, text: str = "") -> None:
    done = subprocess.run(
        [program("promtool"), *arguments], input=text, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout + done.stderr


def test_promtool_accepts_the_configuration_and_the_rules() -> None:
    promtool("check", "config", MONITORING / "prometheus.yml")
    promtool("test", "rules", Path(__file__).with_name("alerts_test.yml"))


def test_each_metric_that_is_named_exists_and_the_pages_have_all(tmp_path: Path) -> None:
    async def scrape() -> str:
        async with monitored_replica(tmp_path) as replica:
            return (await replica.get("/metrics")).text

    page = asyncio.run(scrape())
    promtool("check", "metrics", text=page)
    families = set(re.findall(r"^# TYPE (\w+)", page, re.MULTILINE))
    samples = set(re.findall(r"^\w+", page, re.MULTILINE))
    assert set(METRIC.findall(RULES + DASHBOARD)) <= families | samples
    documented = set(METRIC.findall(REFERENCE))
    assert {name for name in families if name.startswith("quorate_")} <= documented
    assert documented <= families | samples
    alert = re.compile(r"\bQuorate[A-Z]\w+")
    assert set(alert.findall(GUIDE + REFERENCE)) == set(alert.findall(RULES))


@pytest.mark.parametrize("protocol", ["paxos", "pbft"])
def test_grafana_counts_each_request_and_client_once(tmp_path: Path, protocol: str) -> None:
    """Three clients make 10 writes per second. Replica d dies after two minutes, and c after four.

    Under Paxos, a leads, and the clients also ask b for its ballot. Under PBFT, all replicas serve
    the clients, and d claims ten times as many writes.
    """
    is_pbft = protocol == "pbft"
    series = []
    for instance, lifetime in {"a": 24, "b": 24, "c": 16, "d": 8}.items():
        serves = is_pbft or instance == "a"
        growth = (1500 if instance == "d" else 150) * serves  # in each 15 seconds
        values = {
            'quorate_server_requests_total{type="write",': f"0+{growth}",
            'quorate_server_requests_total{type="ballot",': f"0+{150 * (instance == 'b')}",
            "quorate_network_client_connections{": f"{3 * (not is_pbft and instance in 'ab')}+0",
            "quorate_store_watchers{": f"{3 * serves}+0",
            "quorate_server_has_leader{": "1+0",
            "up{": "1+0",
        } | ({"quorate_pbft_view{": "0+0", "quorate_pbft_clients{": "3+0"} if is_pbft else {})
        for name, value in values.items():
            end = "0x20" if name == "up{" else "stale"
            labelled = f'{name}job="quorate",instance="{instance}"}}'
            series.append({"series": labelled, "values": f"{value}x{lifetime} {end}"})

    def shows(title: str, line: int, time: str, value: int, labels: str = "{}") -> dict[str, Any]:
        (panel,) = (it for it in json.loads(DASHBOARD)["panels"] if it["title"] == title)
        samples = [{"labels": labels, "value": value}]
        query = f"round({query_of(panel['targets'][line])}, 0.5)"
        return {"expr": query, "eval_time": time, "exp_samples": samples}

    checks = [shows("Has a leader", 0, "5m", 0)] if is_pbft else []
    for time in "2m", "2m30s", "4m":
        checks += [
            shows("Requests", 0, time, 10, '{type="write"}'),
            shows("Clients", 0, time, 3),
            shows("Clients", 1, time, 3),
            shows("Has a leader", 0, time, 1),
        ]
    test = {"interval": "15s", "input_series": series, "promql_expr_test": checks}
    (tmp_path / "test.json").write_text(json.dumps({"tests": [test]}))
    promtool("test", "rules", tmp_path / "test.json")


def query_of(target: dict[str, str]) -> str:
    """Return the query for a line of a panel, with Grafana's variables filled in."""
    return target["expr"].replace("$job", "quorate").replace("$__rate_interval", "1m")


class Prometheus:
    """The API of a running server."""

    def __init__(self, port: int) -> None:
        self._url = f"http://127.0.0.1:{port}"

    def is_ready(self) -> bool:
        return fetch(f"{self._url}/-/ready").status == 200

    def query(self, expression: str) -> list[Any]:
        response = fetch(f"{self._url}/api/v1/query?{urlencode({'query': expression})}")
        assert response.status == 200, response.text
        return list(json.loads(response.text)["data"]["result"])

    def firing(self, alert: str) -> set[str]:
        """The instances for which an alert fires."""
        results = self.query(f'ALERTS{{alertname="{alert}", alertstate="firing"}}')
        return {result["metric"].get("instance", "") for result in results}


@contextlib.contextmanager
def prometheus(directory: Path, targets: list[str], rules: str) -> Iterator[Prometheus]:
    """Run the shipped configuration with other targets, and with short intervals."""
    config = (MONITORING / "prometheus.yml").read_text().replace("15s", "500ms")
    config = re.sub(r"(?<=targets: ).*", json.dumps(targets), config)
    (directory / "prometheus.yml").write_text(config)
    (directory / "alerts.yml").write_text(rules)
    port = free_port(1)
    command = [
        program("prometheus"),
        "--config.file=prometheus.yml",
        "--storage.tsdb.path=tsdb",
        f"--web.listen-address=127.0.0.1:{port}",
        "--log.level=warn",
    ]
    with Process(command, directory / "prometheus.log", cwd=directory):
        yield Prometheus(port)


@pytest.mark.parametrize(
    "rules",
    [
        pytest.param(re.sub(r"for: \w+", "for: 0s", RULES), id="without waiting"),
        pytest.param(RULES, id="as shipped", marks=pytest.mark.nightly),
    ],
)
def test_prometheus_scrapes_a_cluster_and_alerts_when_it_has_no_leader(
    tmp_path: Path, rules: str
) -> None:
    prepare(tmp_path / "cluster", 3, 0, None, signed=False, secure=True, http=True)
    cluster = LocalCluster(tmp_path / "cluster")
    targets = {config.node: config.listen.http for config in cluster.configs}
    with prometheus(tmp_path, list(targets.values()), rules) as server, cluster:
        with cluster.client(timeout=60) as client:
            client.put("colour", "green")
        wait_until(server.is_ready)
        wait_until(lambda: server.query("sum(quorate_server_has_leader) == 3"))
        wait_until(lambda: not server.firing("QuorateNoLeader"))
        for panel in json.loads(DASHBOARD)["panels"]:
            for target in panel["targets"]:
                query = query_of(target)
                wait_until(lambda query=query: server.query(query))  # type: ignore[misc]

        leader = cluster.leader()
        follower, survivor = targets.keys() - {leader}
        cluster.crash(leader)
        cluster.crash(follower)
        wait_until(lambda: server.firing("QuorateNoLeader") == {targets[survivor]})
        wait_until(lambda: server.firing("QuorateMajorityDown"))
        assert fetch(f"http://{targets[survivor]}/livez").status == 200
        assert fetch(f"http://{targets[survivor]}/readyz") == (
            503,
            "this replica has no known leader\n",
        )
        log = (cluster.directory / f"{survivor}.log").read_text()
        assert re.search(rf"^\d{{4}}-\S+Z INFO {survivor}: lost the leader n\d$", log, re.MULTILINE)

        cluster.start()
        wait_until(lambda: fetch(f"http://{targets[survivor]}/readyz").status == 200)
        wait_until(lambda: not server.firing("QuorateNoLeader"))
