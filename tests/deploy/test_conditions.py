"""Each condition reaches the doctor, the metrics and an alert."""

import asyncio
import json
import re
import subprocess
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from msgspec.structs import replace

from quorate import AsyncClient, StoreFull
from quorate.admin.doctor.cluster import diagnose_each_replica
from quorate.admin.doctor.jobs import diagnose_statuses
from quorate.admin.doctor.objects import examine_objects
from quorate.recipes.state_machines.snapshotter import Snapshotter
from quorate.server.conditions import OBJECT_CONDITIONS, REPLICA_CONDITIONS, STATUS_CONDITIONS
from quorate.server.metrics import ReplicaCollector
from quorate.sql.status import InDoubtStatus, OutboxStatus
from quorate.store.api.messages import Put, SetUser
from quorate.store.api.status_report import ReplicaRole, Report, ScrubStatus
from quorate.store.api.users import Token, User
from quorate.store.config.files import Tls
from quorate.store.config.trust import Trust, to_pem
from support.meta.source import ROOT
from support.prerequisites import program
from support.recipes.bank import Bank
from support.server.monitored import monitored_replica
from support.store.state.machines import run

HEALTHY = {"role": "leader", "disk_free": 1 << 40, "clients_max": 60_000}
SMALL = {"memory_bytes": 512 << 20}
CAUSES: dict[str, tuple[dict[str, Any], list[Any]]] = {
    "": ({}, [InDoubtStatus("bank"), OutboxStatus("mail")]),
    "damaged_file": ({"scrub": ScrubStatus(damaged=["1.wal"])}, []),
    "repaired_file": ({"scrub": ScrubStatus(repaired=["1.wal"])}, []),
    "store_full": ({"used_bytes": 101, "quota_bytes": 100}, []),
    "store_nearly_full": ({"used_bytes": 100, "quota_bytes": 100}, []),
    "low_memory": ({"capacity_bytes": 99 << 20, "quota_bytes": 100 << 20, **SMALL}, []),
    "quota_lowered": ({"capacity_bytes": 99 << 20, "quota_bytes": 99 << 20, **SMALL}, []),
    "user_at_quota": ({"users_at_quota": ["web"]}, []),
    "user_near_quota": ({"users_near_quota": ["web"]}, []),
    "low_disk_space": ({"used_bytes": 1 << 30, "disk_free": 2 << 30}, []),
    "connection_limit": ({"clients": 50_000}, []),
    "token_expiry": ({"clock": 1e9, "expiring_tokens": [Token("1", "web", 1e9 + 29 * 86_400)]}, []),
    "certificate_expiry": ({"clock": 1e9, "certificate_expires": 1e9 + 29 * 86_400}, []),
    "transaction_in_doubt": ({}, [InDoubtStatus("bank", 1, 1e9)]),
    "outbox_late": ({}, [OutboxStatus("mail", 1, 1e9)]),
    "outbox_dead_messages": ({}, [OutboxStatus("mail", dead=1)]),
}


@pytest.mark.external
def test_each_condition_reaches_the_doctor_the_metrics_and_an_alert(tmp_path: Path) -> None:
    assert CAUSES.keys() == {"", *(it.name for it in (*REPLICA_CONDITIONS, *STATUS_CONDITIONS))}
    tests = []

    async def scrape() -> None:
        async with monitored_replica(tmp_path / "c") as replica:
            healthy = replace(replica.server.report(), **HEALTHY)
            for name, (fields, statuses) in CAUSES.items():
                report = replace(healthy, **fields)
                findings = [*diagnose_each_replica([report, report]), *diagnose_statuses(statuses)]
                assert [finding.code for finding in findings] == [name] * bool(name)
                records = [(status, None) for status in statuses]
                with (
                    mock.patch.object(replica.server, "report", return_value=report),
                    mock.patch.object(ReplicaCollector, "_statuses", return_value=records),
                ):
                    metrics = await replica.metrics()
                series = [
                    {"series": key, "values": f"{value:g}x10"}
                    for key, value in metrics.items()
                    if key.startswith("quorate_condition")
                ]
                firing = {
                    "expr": 'count(ALERTS{alertstate="firing"}) or vector(0)',
                    "eval_time": "10m",
                    "exp_samples": [{"labels": "{}", "value": int(bool(name))}],
                }
                tests.append(
                    {
                        "name": name,
                        "interval": "1m",
                        "input_series": series,
                        "promql_expr_test": [firing],
                    }
                )

    asyncio.run(scrape())
    check_rules(tmp_path, tests)


def check_rules(tmp_path: Path, tests: list[dict[str, Any]]) -> None:
    file = tmp_path / "test.yml"
    rules = [str(ROOT / "deploy/monitoring/alerts.yml")]
    file.write_text(json.dumps({"rule_files": rules, "tests": tests}))
    done = subprocess.run(
        [program("promtool"), "test", "rules", file], capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.external
@pytest.mark.parametrize("condition", [it.name for it in OBJECT_CONDITIONS])
def test_an_object_raises_an_alert_and_only_the_doctor_names_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, condition: str
) -> None:
    """One of two objects has the problem. The metrics need no token, so they only count it."""

    async def scrape() -> dict[str, float]:
        async with (
            monitored_replica(tmp_path / "c") as replica,
            AsyncClient(replica.connection_string, timeout=60) as client,
        ):
            if condition == "object_not_compacted":
                monkeypatch.setattr(Snapshotter, "_reclaimable_bytes", lambda _: 0)
            for name, accounts in (("healthy", 1), ("savings", 6)):
                async with client.replicated(name, Bank) as bank:
                    for account in range(accounts):
                        await bank.call(Bank.deposit, str(account) * 200_000, 1)
            if condition == "object_damaged":
                await client.delete("quorate/objects/savings/snapshots/manifest")
            if condition == "object_near_limit":
                await client.set_limits(quota_bytes=2800 << 10)
            (finding,) = await examine_objects(client, verifies=True)
            assert (finding.code, "'savings'" in finding.problem) == (condition, True)
            return await replica.metrics()

    metrics = asyncio.run(scrape())
    assert metrics[f'quorate_condition{{condition="{condition}"}}'] == 1
    assert not [key for key in metrics if "savings" in key or "healthy" in key]
    series = f'quorate_object_condition{{condition="{condition}"}}'
    assert metrics[series] == 1
    firing = {
        "expr": 'count(ALERTS{alertstate="firing"})',
        "eval_time": "10m",
        "exp_samples": [{"labels": "{}", "value": 1}],
    }
    inputs = [{"series": series, "values": "1x10"}]
    check_rules(
        tmp_path, [{"interval": "1m", "input_series": inputs, "promql_expr_test": [firing]}]
    )


def test_a_store_that_rejects_writes_is_reported(tmp_path: Path) -> None:
    async def body() -> None:
        async with (
            monitored_replica(tmp_path) as replica,
            AsyncClient(replica.connection_string, timeout=60) as client,
        ):
            await client.set_limits(quota_bytes=1 << 20)
            for number in range(3):
                await client.put(f"{number}", bytes(400_000))
            with pytest.raises(StoreFull):
                await client.put("colour", "green")
            assert (await replica.metrics())['quorate_condition{condition="store_full"}'] == 1

    asyncio.run(body())


def test_a_token_is_reported_during_its_last_thirty_days(tmp_path: Path) -> None:
    """The replica warns about the token with 29 days. Its client waits for the last third."""
    condition = 'quorate_condition{condition="token_expiry"}'
    file = tmp_path / "connection of web"

    async def deploy(root: AsyncClient, connection: str, days: int) -> str:
        token = await root.users.create_token("web", ttl=days * 86_400)
        file.write_text(re.sub(r"qrt_\w+", token.secret, connection))
        return token.id

    async def body() -> None:
        async with (
            monitored_replica(tmp_path / "c") as replica,
            AsyncClient(replica.connection_string, timeout=60) as root,
        ):
            await root.users.set("web")
            await deploy(root, replica.connection_string, 31)
            metrics = await replica.metrics()
            left_s = metrics["quorate_auth_token_expiry_timestamp_seconds"] - time.time()
            assert (metrics[condition], round(left_s / 86_400)) == (0, 31)

            id = await deploy(root, replica.connection_string, 29)
            assert (await replica.metrics())[condition] == 1
            reports = [replica.server.report(for_admin) for for_admin in (True, False)]
            assert [id in str(list(diagnose_each_replica([it]))) for it in reports] == [True, False]
            async with AsyncClient(str(file), timeout=60) as web:
                await web.users.whoami()
                assert web.health().problems == ()
                with mock.patch("quorate.store.transports.native.cluster_pin.time") as clock:
                    clock.time.return_value = time.time() + 20 * 86_400
                    (problem,) = web.health().problems
                    assert (problem.reason, web.health().ok) == ("token_expiring", True)
                    await deploy(root, replica.connection_string, 31)
                    assert web.health().problems == root.health().problems == ()
            await root.users.revoke_token(id)
            assert (await replica.metrics())[condition] == 0

    asyncio.run(body())


def test_only_an_administrator_is_told_which_user_is_at_its_quota(tmp_path: Path) -> None:
    async def body() -> None:
        async with monitored_replica(tmp_path) as replica:
            machine = replica.server.replicator.machine
            machine.users.apply(SetUser(User("web")))
            run(machine, Put(b"k", bytes(2 << 20)), user="web")
            machine.quota_bytes = 4 << 20
            reports = [replica.server.report(for_admin) for for_admin in (True, False)]
            assert [report.users_at_quota for report in reports] == [["web"], [""]]
            assert not reports[0].users_near_quota
            machine.quota_bytes = 9 << 20
            reports = [replica.server.report(for_admin) for for_admin in (True, False)]
            assert [report.users_near_quota for report in reports] == [["web"], [""]]

    asyncio.run(body())


@pytest.mark.parametrize(
    ("quota_gib", "memory_gib", "codes"),
    [(4, 8, []), (4, 3, ["quota_lowered"]), (5, 8, ["quota_lowered"])],
)
def test_the_default_quota_is_lowered_quietly_on_a_large_machine(
    quota_gib: int, memory_gib: int, codes: list[str]
) -> None:
    report = Report("n1", "c", ReplicaRole.LEADER, "n1", "", 0, 0, 0, 0, 0, {})
    sizes = {"configured_quota_bytes": quota_gib << 30, "memory_bytes": memory_gib << 30}
    report = replace(report, quota_bytes=1 << 30, capacity_bytes=1 << 30, **sizes, **HEALTHY)
    findings = [(it.code, it.is_warning) for it in diagnose_each_replica([report])]
    assert findings == [(code, True) for code in codes]


@pytest.mark.parametrize("soonest", ["leaf", "intermediate", "root", "unrelated", "former root"])
def test_the_expiry_is_that_of_the_whole_chain(tmp_path: Path, soonest: str) -> None:
    now = datetime.now(UTC).replace(microsecond=0)
    keys = {
        name: ec.generate_private_key(ec.SECP256R1())
        for name in ("leaf", "intermediate", "root", "unrelated")
    }

    def issue(name: str, issuer: str) -> x509.Certificate:
        subject = name.removeprefix("former ")
        names = [x509.Name.from_rfc4514_string(f"CN={each}") for each in (issuer, subject)]
        until = now + timedelta(2 if soonest in (name, subject) else 365)
        builder = x509.CertificateBuilder(*names, keys[subject].public_key(), 1, now, until)
        builder = builder.add_extension(x509.BasicConstraints(name != "leaf", None), True)
        return builder.sign(keys[issuer], hashes.SHA256())

    (tmp_path / "cert").write_bytes(to_pem([issue("leaf", "intermediate")]))
    bundle = [
        ("unrelated", "unrelated"),
        ("former root", "root"),
        ("root", "root"),
        ("intermediate", "root"),
    ]
    (tmp_path / "ca").write_bytes(to_pem(issue(*each) for each in bundle))
    expiry = Trust(Tls(cert=str(tmp_path / "cert"), ca=str(tmp_path / "ca"))).expiry()
    assert (expiry - now).days == (365 if soonest in ("unrelated", "former root") else 2)


def test_a_snapshot_in_the_reserve_of_a_full_store_is_no_lack_of_memory(tmp_path: Path) -> None:
    async def body() -> None:
        async with monitored_replica(tmp_path) as replica:
            sizes = {"capacity_bytes": 100 << 20, "quota_bytes": 100 << 20}
            full = replace(replica.server.report(), **HEALTHY | SMALL | sizes)
            for used_mib, is_low in ((170, False), (171, True)):
                findings = diagnose_each_replica([replace(full, used_bytes=used_mib << 20)])
                assert ("low_memory" in [finding.code for finding in findings]) == is_low

    asyncio.run(body())
