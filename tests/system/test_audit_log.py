"""The audit log, on real processes and in virtual time."""

import asyncio
import contextlib
import http.client
import json
import socket
import ssl
from pathlib import Path
from typing import Any

import pytest

from quorate import Client, LocalCluster, Unauthenticated
from quorate.cli import run
from quorate.store.api import key_layout, messages
from quorate.store.api.auth_tokens import hash_token
from quorate.store.replication import audit_log
from quorate.store.replication.audit_log import AuditLog, LoginPort, Origin
from support.prerequisites import require_linux
from support.recipes.bank import Bank
from support.server.secured import ROOT, SecuredReplica
from support.simulator import World, run_seed
from support.store.audit_events import AuditEvents
from support.waiting import HANG_S, wait_until

HOST = "127.0.0.1"


def events(cluster: LocalCluster, node: str, **wanted: Any) -> list[dict[str, Any]]:
    lines = (cluster.directory / f"{node}.log").read_text().split("\n")[:-1]
    found = [json.loads(line) for line in lines if line.startswith("{")]
    return [event for event in found if wanted.items() <= event.items()]


def with_token(cluster: LocalCluster, token: str) -> Client:
    return Client(
        f"quorate://{token}@{cluster.connection_string.partition('@')[2]}", timeout=HANG_S
    )


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_each_change_is_written_once_with_its_origin(tmp_path: Path, protocol: Any) -> None:
    nodes = 4 if protocol == "pbft" else 1
    with LocalCluster(tmp_path / "c", nodes, 0, protocol=protocol, secure=True) as cluster:
        with cluster.client(timeout=HANG_S) as root:
            root.users.set_role("web", lock=["shop"])
            root.users.set_quota("web", 1 << 20)
            root.users.set("web", roles=["web"])
            token = root.users.create_token("web")
            with root.lock("released"):
                root.users.remove("nobody")
            with contextlib.suppress(Exception), root.lock("own\x1b\n", ttl=60):
                root.break_lock("own\x1b\n")
            with with_token(cluster, token.secret) as web:
                with contextlib.suppress(Exception), web.lock("shop", ttl=60):
                    root.delete(root.range(prefix="quorate/locks/shop/")[0].key)
                with contextlib.suppress(Exception), web.lease(60) as lease:
                    root.users.revoke_lease(lease.id)
            root.set_limits(quota_bytes=1 << 30)
            assert (
                run(["backup", str(tmp_path / "b"), "--endpoints", cluster.connection_string]) == 0
            )
            root.users.revoke_token(token.id)
            root.users.remove("web")
            root.users.remove_role("web")
            # Under PBFT, n1 may lag, and it knows the address only while the client is connected.
            wait_until(lambda: events(cluster, "n1", audit="role.removed"))
        with with_token(cluster, token.secret) as stale, pytest.raises(Unauthenticated):
            stale.put("colour", "green")
        wait_until(
            lambda: events(cluster, "n1", audit="login.rejected", token=token.id, address=HOST)
        )
        written = events(cluster, "n1", user="root", address=HOST)
        # A PBFT replica records each attempt of the bootstrap that has reached it.
        assert written[0]["audit"] == "store.created"
        written = [event for event in written if event["audit"] != "store.created"]
        assert [event["audit"] for event in written] == [
            *("role.set", "quota.set", "user.set", "token.created"),
            *("lock.broken", "lock.broken", "lease.revoked", "limits.set", "backup.started"),
            *("token.revoked", "user.removed", "role.removed"),
        ]
        assert [(it["locks"], it["owner"]) for it in written[4:6]] == [
            (["own\x1b\n"], "root"),
            (["shop"], "web"),
        ]
        assert events(cluster, "n1", audit="certificates.loaded")
        log = (cluster.directory / "n1.log").read_text()
        for secret in ("qrt_", hash_token(token.secret), cluster.configs[0].secret, "\x1b"):
            assert secret not in log

        cluster.crash("n1")
        cluster.start()

        def has_written_a_later_change() -> bool:
            # Under PBFT, n1 may still be starting, and then skips the change by catching up.
            root.users.set("later")
            root.users.remove("later")
            return bool(events(cluster, "n1", name="later"))

        with cluster.client(timeout=HANG_S) as root:
            wait_until(has_written_a_later_change)
        assert len(events(cluster, "n1", audit="user.removed", name="web")) == 1


def test_every_port_and_a_proxied_call_name_the_client(tmp_path: Path) -> None:
    require_linux()
    source = "127.0.0.9"
    with LocalCluster(tmp_path / "c", 2, 0, secure=True, etcd=True) as cluster:
        leader = cluster.leader()
        follower = "n1" if leader == "n2" else "n2"
        config = cluster.configs[follower == "n2"]
        context = ssl.create_default_context(cafile=cluster.directory / "ca.pem")

        def call(path: str, body: dict[str, str], token: str) -> int:
            at = cluster.etcd_endpoints[follower == "n2"].removeprefix("https://")
            web = http.client.HTTPSConnection(at, context=context, source_address=(source, 0))
            with contextlib.closing(web):
                web.request("POST", path, json.dumps(body), {"Authorization": token})
                return web.getresponse().status

        with cluster.client(timeout=HANG_S) as root:
            root.users.set("ada", roles=["admin"])
            token = root.users.create_token("ada")
            with contextlib.suppress(Exception), root.lease(60) as lease:
                wait_until(
                    lambda: call("/v3/lease/revoke", {"ID": str(lease.id)}, token.secret) == 200
                )
            assert events(
                cluster, leader, audit="lease.revoked", user="ada", token=token.id, address=source
            )
            root.users.revoke_token(token.id)
        # Until the follower has applied the revocation, it forwards the call, and the leader is the
        # one that rejects and logs it.
        rejected = {"audit": "login.rejected", "port": "etcd", "token": token.id}
        wait_until(
            lambda: (
                call("/v3/kv/range", {"key": "YQ=="}, token.secret) == 401
                and events(cluster, follower, address=source, **rejected)
            )
        )
        assert not events(cluster, follower, audit="user.set")

        # A replica's certificate without the cluster's secret.
        context.load_cert_chain(cluster.directory / f"{leader}.pem")
        port = int(config.replicas[follower].peer.rpartition(":")[2])
        plain = socket.create_connection((HOST, port), HANG_S, (source, 0))
        with context.wrap_socket(plain, server_hostname=HOST) as link:
            link.sendall(b"\0\0\0\1x" * 100)
            wait_until(lambda: events(cluster, follower, port="peer", address=source))

        assert run(["member", "lead", follower, "--endpoints", cluster.connection_string]) == 0
        assert events(cluster, leader, audit="members.changed", user="root", name=follower)


def test_a_flood_of_failed_logins_takes_few_lines_and_is_counted(
    audit_events: AuditEvents,
) -> None:
    async def scenario(world: World) -> None:
        log = AuditLog("orders", "n1")
        for number in range(3000):
            origin = Origin(token_id=f"{number}", address=f"10.0.0.{number % 200}")
            log.login_rejected(LoginPort.CLIENT, origin, "unknown token")
        await asyncio.sleep(2 * audit_log.WINDOW_S)

    assert run_seed(scenario, 0).error is None
    written = audit_events.find("login.rejected")
    assert len(written) <= 3 * audit_log.SOURCES_MAX + 1
    assert sum(event["count"] for event in written) == 3000
    assert sum(event["token"] is not None for event in written) == audit_log.SOURCES_MAX
    counted = {it["address"]: it["count"] for it in written if it["token"] is None}
    assert counted.pop(None) > 0
    assert len(counted) == 2 * audit_log.SOURCES_MAX
    assert min(counted.values()) >= 3000 // 200 - 1


def test_repeats_are_counted_in_each_window_and_at_the_end(audit_events: AuditEvents) -> None:
    async def scenario(world: World) -> None:
        log = AuditLog("orders", "n1")
        for repeats, wait_s in ((3, audit_log.WINDOW_S + 1), (4, audit_log.WINDOW_S + 1), (5, 0)):
            for _ in range(repeats):
                log.connection_relayed("10.0.0.9")
                await asyncio.sleep(1)
            await asyncio.sleep(wait_s)
        log.flush()
        log.flush()

    assert run_seed(scenario, 0).error is None
    written = audit_events.find("connection.relayed", address="10.0.0.9")
    assert [event["count"] for event in written] == [1, 2, 1, 3, 1, 4]


def test_a_user_without_permissions_cannot_write_to_the_audit_log(
    tmp_path: Path, audit_events: AuditEvents
) -> None:
    async def main() -> None:
        replica = await SecuredReplica(tmp_path).start()
        alice = await replica.add_user("alice", lock=("shop",))
        key = key_layout.LOCKS_PREFIX + b"shop/"
        for user, is_lock in ((alice, False), (ROOT, False), (alice, True)):
            lease = (await replica.write(user, messages.Grant(60_000))).lease
            if is_lock:
                await replica.write(user, messages.Put(key, b"", lease=lease, sequential=True))
            assert (await replica.write(user, messages.ForceRevoke(lease))).succeeded

    asyncio.run(main())
    assert [event["user"] for event in audit_events.find("lease.revoked")] == ["root"]
    assert [event["user"] for event in audit_events.find("lock.broken")] == ["alice"]


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_deleting_and_importing_an_object_are_written(tmp_path: Path, protocol: Any) -> None:
    nodes = 4 if protocol == "pbft" else 1
    with LocalCluster(tmp_path / "c", nodes, 0, protocol=protocol, secure=True) as cluster:
        name, file = "shop/50%", str(tmp_path / "export.json")

        def quorate(*arguments: str) -> None:
            assert run([*arguments, "--endpoints", cluster.connection_string]) == 0

        with cluster.client(timeout=HANG_S) as root, root.replicated(name, Bank) as bank:
            bank.call(Bank.deposit, "ada", 1)
            quorate("objects", "export", name, file)
            quorate("objects", "import", name, file)  # changes nothing
            bank.call(Bank.deposit, "ada", 1)
        quorate("objects", "import", name, file, "--force")
        quorate("objects", "delete", name, "--yes")
        quorate("objects", "import", name, file)
        quorate("del", "--prefix", "quorate/", "--yes")
        expected = ["object.imported", "object.deleted"] * 2
        wait_until(lambda: len(events(cluster, "n1", name=name)) >= len(expected))
        assert [
            event["audit"] for event in events(cluster, "n1", name=name, user="root")
        ] == expected
