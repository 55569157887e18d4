"""What is mutated, which tests may catch a mutant, and which mutants may survive."""

import tomllib
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from campaigns.mutation.mutants import Mutant

ROOT = next(each for each in Path(__file__).parents if (each / "pyproject.toml").exists())
PACKAGE = "quorate"
SOURCE_ROOT = ROOT / "src/quorate"
TESTS_ROOT = ROOT / "tests"
ACCEPTED = Path(__file__).with_name("accepted")
WHOLE_FUNCTION = "*"


class Part(NamedTuple):
    """Source that is mutated in one run, with its own journal and its own accepted survivors.

    Attributes:
        sources: Folders or files below `src/quorate`. A folder includes its subfolders,
            except those that another part names.
        tests: Folders, files or patterns below `tests`. Tests that are marked `nightly`
            are left out, because `make test-all` must notice a missing guard.
        budget_s: The time for the tests of one mutant. Only a survivor uses all of it.
        counts_hangs: Whether a test that takes much longer than usual has caught its mutant.
    """

    sources: tuple[str, ...]
    tests: tuple[str, ...]
    budget_s: float = 20.0
    counts_hangs: bool = True


PARTS = {
    "store": Part(
        ("store/state",),
        (
            "store/state",
            "store/transports/native/test_session*.py",
            "store/replication/paxos/test_lease_clock.py",
            "server/test_rights.py",
            "server/test_auth*.py",
            "server/etcd/test_kv.py",
            "server/etcd/test_users.py",
        ),
    ),
    "replication": Part(
        ("store/replication", "_util/transfer_window.py"),
        (
            "store/replication",
            "_util/test_transfer_window.py",
            "system/test_audit_log.py",
            "system/test_wrong_state.py",
        ),
    ),
    "paxos": Part(
        ("store/replication/paxos",),
        (
            "store/replication/paxos",
            "store/replication/test_memory_limit.py",
            "store/replication/test_*_check.py",
            "store/api/test_published_revision.py",
            "admin/setup/test_bootstrap.py",
            "system/test_failover.py",
            "system/test_slow_leader.py",
            "system/test_transfers.py",
            "system/test_wrong_*.py",
        ),
    ),
    "pbft": Part(
        ("store/replication/pbft",),
        (
            "store/replication/pbft",
            "store/replication/test_memory_limit.py",
            "system/test_pbft_rejoining.py",
            "system/test_pbft_scopes.py",
            "system/test_pbft_volumes.py",
            "system/test_wrong_state.py",
        ),
    ),
    # The replicas that the checker explores. A mutant that only adds states to a world, or even
    # makes the world infinite, has violated no property.
    "worlds": Part(
        (
            "protocols/paxos/multi_paxos/replica.py",
            "protocols/paxos/reconfigurable_paxos/replica.py",
            "protocols/paxos/reconfigurable_paxos/admission.py",
            "protocols/paxos/reconfigurable_paxos/copies.py",
            "protocols/paxos/reconfigurable_paxos/disk.py",
            "protocols/paxos/reconfigurable_paxos/election_timeout.py",
            "protocols/paxos/reconfigurable_paxos/first_start.py",
        ),
        ("campaigns/mutation/world_properties.py",),
        budget_s=60.0,  # enough for the histories, and for all worlds but the two largest
        counts_hangs=False,
    ),
    "recipes": Part(("recipes",), ("recipes/keys", "recipes/locks/test_*.py", "recipes/groups")),
    "objects": Part(
        (
            "recipes/objects",
            "recipes/state_machines",
            "recipes/codec",
            "recipes/keys/consensus.py",
            "store/api/published_revision.py",
        ),
        (
            "recipes/objects",
            "recipes/state_machines",
            "recipes/codec",
            "recipes/jobs/test_closing.py",
            "recipes/keys/test_consensus.py",
            "recipes/keys/test_lock_fence.py",
            "admin/objects/test_field_removal.py",
            "admin/objects/test_object_check.py",
            "client/test_housekeeping.py",
            "store/api/test_published_revision.py",
            "testing/test_frozen_time.py",
        ),
        # About 600 tests reach the main loop of a copy, and few of them observe its pacing.
        budget_s=60.0,
    ),
    # What programs and operators use to reach replicated objects.
    "object-tools": Part(
        (
            "admin/doctor/objects.py",
            "admin/objects/field_removal.py",
            "admin/objects/object_check.py",
            "admin/objects/object_export.py",
            "admin/objects/object_import.py",
            "recipes/codec/schema_changes.py",
            "recipes/objects/single_transaction.py",
            "client/assignment_guard.py",
            "client/async_replicated.py",
            "client/async_state_machine.py",
            "client/timeout_guard.py",
            "server/object_scan.py",
        ),
        (
            "admin/objects/test_field_removal.py",
            "admin/objects/test_object_*.py",
            "recipes/codec/test_schema_changes.py",
            "client/test_object_handles.py",
            "recipes/objects/maintenance/test_examination.py",
            "recipes/objects/test_blocking.py",
            "recipes/objects/test_creation.py",
            "recipes/objects/test_deletion.py",
            "recipes/objects/test_mistakes.py",
            "server/test_object_scan.py",
            "cli/service/test_object*.py",
        ),
    ),
    "jobs": Part(("recipes/jobs",), ("recipes/jobs",)),
    "postgres": Part(
        ("store/transports/postgres", "store/transports/native/loss_notice.py"),
        (
            "store/transports/postgres",
            "store/transports/native/test_loss_notice.py",
            "recipes/state_machines/test_pacer.py",
            "system/test_overload.py",
            "system/test_store_changes.py",
        ),
    ),
    "two-phase": Part(("sql/two_phase",), ("sql/two_phase", "platforms/test_file_directory.py")),
    "outbox": Part(("sql/outbox",), ("sql/outbox",)),
    # Embedded replicas, and how a client finds the members of its cluster.
    "embedded": Part(
        (
            "admin/members/connection_update.py",
            "server/attached_programs.py",
            "server/embedded_replica.py",
            "store/config/connection_string.py",
            "store/config/embedded.py",
            "store/transports/native/embedded.py",
            "store/transports/native/member_addresses.py",
        ),
        # A mutant does not reach other processes, so tests that start replicas are left out.
        (
            "admin/members/test_connection_update.py",
            "server/test_embedded_replica_decisions.py",
            "store/config/test_cluster_secret.py",
            "store/config/test_connection_string.py",
            "store/transports/native/test_local_replicas.py",
            "store/transports/native/test_member_addresses.py",
            "store/transports/native/test_server_start.py",
        ),
    ),
    # How an operator creates a store, and how PBFT replicas and their clients recognize it.
    "bootstrap": Part(
        (
            "admin/setup/bootstrap.py",
            "store/api/pbft/labels.py",
            "store/transports/pbft/store_choice.py",
        ),
        (
            "admin/setup/test_bootstrap.py",
            "store/replication/pbft/test_store_check.py",
            "store/transports/pbft/test_store_choice.py",
            "system/test_pbft_volumes.py",
        ),
    ),
    # How the blocking client deals with interrupts and forks, and when a client reclaims space.
    "client": Part(
        (
            "_util/final_cleanup.py",
            "client/blocking/lock.py",
            "client/blocking/loop_block.py",
            "client/blocking/loop_thread.py",
            "_util/with_statement.py",
            "client/housekeeping.py",
        ),
        (
            "client/blocking",
            "client/test_housekeeping.py",
            "_util/test_with_statement.py",
            "recipes/keys/test_lock_fence.py",
        ),
    ),
    # How a client confirms its reads, and chooses the followers for that.
    "reads": Part(
        ("store/transports/native/followers.py", "store/transports/native/reads.py"),
        (
            "store/transports/native/test_dispatcher.py",
            "store/transports/native/test_followers.py",
            "store/transports/native/test_reads.py",
            "system/test_reads.py",
        ),
    ),
    # How a client suspects its leader, and finds another one.
    "search": Part(
        (
            "_util/attempts.py",
            "_util/name_cache.py",
            "server/uploads.py",
            "store/transports/failure_detector.py",
            "store/transports/native/connection_manager.py",
            "store/transports/native/connection_pool.py",
            "store/transports/native/leader_search.py",
            "store/transports/native/replica_records.py",
        ),
        (
            "_util/test_attempts.py",
            "_util/test_name_cache.py",
            "recipes/keys/test_core.py",
            "server/test_uploads.py",
            "store/transports/test_failure_detector.py",
            "store/transports/native/test_connection_manager.py",
            "store/transports/native/test_connection_pool.py",
            "store/transports/native/test_followers.py",
            "system/test_healthy_stores.py",
            "store/transports/native/test_connection.py",
            "store/transports/native/test_dispatcher.py",
            "store/transports/native/test_leader_search.py",
            "store/transports/native/test_member_addresses.py",
            "system/test_connections.py",
            "system/test_failover.py",
            "system/test_slow_links.py",
        ),
    ),
    # How a client keeps its backlog while the store is overloaded.
    "backlog": Part(
        (
            "_util/load_monitor.py",
            "store/transports/backlog.py",
        ),
        (
            "_util/test_load_monitor.py",
            "store/transports/test_backlog.py",
            "store/transports/native/test_session.py",
            "system/test_overload.py",
        ),
    ),
    # The client's side of sessions, authentication, and the fences.
    "rest": Part(
        (
            "store/transports/native/session.py",
            "server/auth.py",
            "recipes/locks/fencing",
            "sql/fence.py",
            "sql/former_holders.py",
        ),
        (
            "store/transports/native/test_session*.py",
            "store/transports/native/test_dispatcher.py",
            "recipes/locks/fencing",
            "sql/test_fence*.py",
            "sql/test_former_holders.py",
            "sql/test_restricted_servers.py",
            "server/test_rights.py",
            "server/test_auth*.py",
            "server/etcd/test_users.py",
            "system/test_overload.py",
        ),
    ),
}


NOT_MUTATED = (
    "recipes/keys/core.py",
    "store/transports/postgres/target.py",
    "store/transports/postgres/url.py",
)
"""Files in these folders that only find a store or pass requests on. Their tests are elsewhere."""


def part_of(file: str) -> str | None:
    """The name of the part that mutates a file below `src/quorate`, if there is one."""
    if file in NOT_MUTATED:
        return None
    owners = {source: name for name, part in PARTS.items() for source in part.sources}
    nearest_first = map(str, (file, *PurePosixPath(file).parents))
    return next((owners[path] for path in nearest_first if path in owners), None)


def files_of(part: str) -> list[str]:
    """The source files of a part, relative to `src/quorate`."""
    files = (path.relative_to(SOURCE_ROOT).as_posix() for path in SOURCE_ROOT.rglob("*.py"))
    return sorted(file for file in files if part_of(file) == part)


def find_tests(patterns: tuple[str, ...] | list[str]) -> list[Path]:
    """The test files that these folders, files or patterns below `tests` stand for.

    Raises:
        FileNotFoundError: A pattern matches no test file.
    """
    files: list[Path] = []
    for pattern in patterns:
        is_folder = (TESTS_ROOT / pattern).is_dir()
        matches = sorted(TESTS_ROOT.glob(f"{pattern}/**/test_*.py" if is_folder else pattern))
        if not matches:
            raise FileNotFoundError(f"no test file in {TESTS_ROOT} matches {pattern!r}")
        files += matches
    return list(dict.fromkeys(files))


class AcceptedSurvivors:
    """The mutants of a part that no test has to catch, each with its reason."""

    def __init__(self, part: str) -> None:
        files = tomllib.loads((ACCEPTED / f"{part}.toml").read_text())
        self._reasons: dict[str, str] = {
            f"{file} | {function} | {change}": reason
            for file, functions in files.items()
            for function, changes in functions.items()
            for change, reason in changes.items()
        }

    def reason(self, mutant: Mutant) -> str | None:
        """Why a mutant may survive; None if it must be caught."""
        return self._reasons.get(mutant.key) or self._reasons.get(_function_key(mutant))

    def stale(self, mutants: list[Mutant]) -> list[str]:
        """The entries that match none of these mutants."""
        known = {name for each in mutants for name in (each.key, _function_key(each))}
        return [entry for entry in self._reasons if entry not in known]


def _function_key(mutant: Mutant) -> str:
    return mutant._replace(change=WHOLE_FUNCTION).key
