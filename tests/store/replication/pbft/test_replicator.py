"""What a replica of PBFT reports about itself, and whom it informs of changes to its store."""

import asyncio
from pathlib import Path
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate.properties.replication import Prepared
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Ordered,
    Queried,
    Read,
    StateNeeded,
    Tick,
)
from quorate.protocols.byzantine.pbft.state import Operation, own_digest
from quorate.store.api.auth_tokens import hash_token, token_id
from quorate.store.api.messages import Put, ReadSnapshot, SetUser
from quorate.store.api.pbft.busy_notice import ReplicaBusy
from quorate.store.api.status_report import ReplicaRole
from quorate.store.api.users import User
from quorate.store.replication.invariant_checker import InvariantChecker
from quorate.store.replication.pbft.replicator import DIGEST_BYTES_SHOWN
from quorate.store.replication.pbft.ticker import time_of_day_ms
from quorate.store.state.state_machine import StateMachine
from support.store.audit_events import AuditEvents
from support.store.lone_replica import ALICE, ANONYMOUS, PEERS, ROOT, STORE_ID, LoneReplica, tree_of
from support.virtual_time import in_virtual_time


async def restore(replica: LoneReplica, store: StateMachine) -> None:
    """Let a replica restore a checkpoint of this store from its disk."""
    tree = tree_of(store)
    await replica.replicator.checkpoints.make_durable(tree)
    replica.replicator.on_output("n1", StateNeeded(1, store.slot, tree.digest))


@pytest.mark.parametrize(
    ("state", "role", "leader"),
    [
        ({}, ReplicaRole.PRIMARY, "n1"),
        ({"view": 1}, ReplicaRole.BACKUP, "n2"),
        ({"leaving": mock.sentinel.view_change}, ReplicaRole.CHANGING_VIEW, ""),
    ],
)
def test_the_status_names_the_role_and_the_primary(
    state: dict[str, object], role: ReplicaRole, leader: str
) -> None:
    replica = LoneReplica()
    replica.node.actor = replace(replica.node.actor, **state)
    status = replica.replicator.status()
    assert (status.role, status.leader) == (role, leader)
    replica.order()
    assert replica.replicator.statistics.leader_changes == bool(leader)


@pytest.mark.parametrize(("linked", "is_ready"), [(PEERS[:2], True), (PEERS[:1], False)])
def test_a_replica_is_ready_only_if_it_reaches_a_quorum(
    linked: tuple[str, ...], is_ready: bool
) -> None:
    replica = LoneReplica()
    replica.node.transport.linked = {*linked, ROOT}
    assert (replica.replicator.unready_reason() is None) == is_ready


def test_a_replica_shows_its_own_checkpoints_beside_those_of_its_peers() -> None:
    replica = LoneReplica()
    actor = replica.node.actor
    votes = actor.checkpoint_votes.add(actor.group, "n2", Checkpoint(256, b"\xab"))
    replica.node.actor = replace(actor, checkpoint_votes=votes)
    own = own_digest(actor.checkpoints[0])[:DIGEST_BYTES_SHOWN].hex()
    assert replica.replicator.checkpoint_digests() == {"n1": {0: own}, "n2": {256: "ab"}}


@in_virtual_time
async def test_a_change_of_users_is_announced_once_whether_executed_or_restored(
    tmp_path: Path,
) -> None:
    replica = LoneReplica(tmp_path, auth=True)
    replica.replicator.on_users_changed = announce = mock.Mock()
    replica.add_alice()
    assert announce.call_count == 1
    replica.write(Put(b"k", b""))
    assert announce.call_count == 1
    await restore(replica, StateMachine())
    assert announce.call_count == 2


@in_virtual_time
@pytest.mark.parametrize("source", ["executed", "restored", "stopped"])
async def test_a_tick_is_requested_for_a_lease_until_the_replica_stops(
    tmp_path: Path, source: str
) -> None:
    replica = LoneReplica(tmp_path)
    granter = LoneReplica() if source == "restored" else replica
    granter.write(Put(b"k", b"", ttl_ms=1_000))
    if source == "restored":
        await restore(replica, granter.machine)
    if source == "stopped":
        await replica.replicator.stop()
    await asyncio.sleep(5)
    assert bool(replica.submitted(Tick)) == (source != "stopped")


@in_virtual_time
async def test_a_simulation_checks_the_store_after_each_batch_and_each_restore(
    tmp_path: Path,
) -> None:
    replica = LoneReplica(tmp_path)
    replica.replicator.invariants = InvariantChecker(replica.machine)
    with mock.patch.object(StateMachine, "check_invariants") as check:
        replica.order()
        await restore(replica, StateMachine())
    assert check.call_count == 2


@pytest.mark.parametrize("is_busy", [False, True])
def test_a_busy_replica_tells_the_clients_that_write_or_read_but_not_its_peers(
    is_busy: bool,
) -> None:
    """Root has an operation in the batch, and so has the replica n2. Alice only reads."""
    replica = LoneReplica()
    replica.node.transport.scheduler.load.note_response.return_value = is_busy
    replica.order(Operation(ROOT, 1, b""), Operation("n2", 1, b""))
    replica.replicator.on_output("n1", Queried(ALICE, Read(1, b"")))
    told = [node for node, message in replica.node.told if isinstance(message, ReplicaBusy)]
    assert told == ([ROOT, ALICE] if is_busy else [])


def test_an_output_that_only_serves_the_properties_is_ignored() -> None:
    replica = LoneReplica()
    replica.replicator.on_output("n1", Prepared(0, 1, b"digest"))
    assert not replica.replicator.checkpoints.is_restoring


def test_a_message_of_the_protocol_that_a_faulty_peer_addresses_to_the_host_is_ignored() -> None:
    replica = LoneReplica()
    replica.replicator.on_message("n2", Checkpoint(256, b"digest"))
    assert (replica.node.told, replica.node.submitted) == ([], [])


# The audit log.


def test_changes_and_backups_are_audited_with_their_user_token_and_slot(
    audit_events: AuditEvents,
) -> None:
    replica = LoneReplica(auth=True)
    replica.write(SetUser(User("bob")))
    replica.request(ReadSnapshot())
    origin = {"token": token_id(hash_token("root")), "address": "10.0.0.1"}
    assert len(audit_events.find("token.created", name="root", slot=1, **origin)) == 1
    assert len(audit_events.find("user.set", name="bob", user="root", slot=1, **origin)) == 1
    assert len(audit_events.find("backup.started", user="root", slot=2, **origin)) == 1


@pytest.mark.parametrize(("after_start_ms", "count"), [(0, 1), (-1, 0)])
def test_a_batch_that_is_replayed_after_a_restart_is_not_audited_again(
    audit_events: AuditEvents, after_start_ms: int, count: int
) -> None:
    started_ms = time_of_day_ms()
    with mock.patch("time.time", return_value=(started_ms + 0.5) / 1_000):
        replica = LoneReplica()
    replica.request(ReadSnapshot(), stamp=replica.clock.stamp(started_ms + after_start_ms))
    assert len(audit_events.find("backup.started")) == count


def test_the_empty_batch_of_a_view_change_can_be_the_first() -> None:
    replica = LoneReplica()
    replica.replicator.on_output("n1", Ordered(1, 1, (), False))
    assert (replica.machine.slot, replica.machine.store_id) == (1, STORE_ID)


@in_virtual_time
async def test_a_failed_login_is_reported_with_the_id_of_its_token() -> None:
    replica = LoneReplica(auth=True)
    replica.replicator.start()
    for client in (ALICE, ANONYMOUS):
        replica.node.transport.on_unknown_client(client)
    with_token, without = (event.text for event in replica.replicator.events.recent())
    assert token_id(hash_token("alice")) in with_token
    assert "id" not in without


def test_the_watches_hear_of_each_batch_with_its_clients() -> None:
    replica = LoneReplica()
    with mock.patch.object(replica.replicator.feeds, "notify") as notify:
        replica.write(Put(b"a", b""))
    assert list(notify.call_args.args[0]) == [ROOT]
