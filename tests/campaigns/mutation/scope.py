"""What is mutated, which tests may catch a mutant, and which mutants may survive."""

from __future__ import annotations

import tomllib
from pathlib import Path

from campaigns.mutation.mutants import Mutant

PACKAGE = "quorate.service"
FILES = (
    # Leases, on both sides.
    "client/recipes/lease.py",
    "store/leases.py",
    "replication/paxos/lease_clock.py",
    # Locks.
    "client/recipes/lock_queue.py",
    # Jobs.
    "client/jobs/worker.py",
    "client/jobs/repository.py",
    "client/jobs/state.py",
    "client/jobs/scheduled_job.py",
    # Sessions, on both sides.
    "client/rpc/session.py",
    "store/sessions.py",
    # Reads and permissions.
    "replication/paxos/read_index.py",
    "store/permissions.py",
    "server/auth.py",
    # Fences.
    "client/fencing/tokens.py",
    "client/fencing/files.py",
    "sql/fence.py",
    "client/fencing/middleware.py",
    # Atomic commit.
    "sql/two_phase/decision_log.py",
    "sql/two_phase/commit.py",
    "sql/two_phase/recovery.py",
    "sql/two_phase/garbage_collector.py",
)

TESTS = (
    "client/recipes/test_l*.py",
    "client/recipes/test_group.py",
    "client/jobs/test_[crw]*.py",
    "client/jobs/test_s[cit]*.py",
    "client/rpc/test_session*.py",
    "client/rpc/test_dispatcher.py",
    "client/fencing/test_files*.py",
    "client/fencing/test_middleware.py",
    "sql/test_fence*.py",
    "store/test_*.py",
    "replication/paxos/test_lease_clock*.py",
    "replication/paxos/test_re*.py",
    "server/test_rights.py",
    "server/test_auth*.py",
    "server/etcd/test_users.py",
    "sql/two_phase/test_[cdr]*.py",
)
"""Patterns below `tests/service`. Tests that are marked `nightly` are left out. So are those that
run the code in other processes only, where no mutant is active."""

ACCEPTED = Path(__file__).with_name("accepted.toml")
WHOLE_FUNCTION = "*"


class AcceptedSurvivors:
    """The mutants that no test has to catch, each with its reason."""

    def __init__(self, path: Path = ACCEPTED) -> None:
        self._reasons: dict[str, str] = {
            f"{file} | {function} | {change}": reason
            for file, functions in tomllib.loads(path.read_text()).items()
            for function, changes in functions.items()
            for change, reason in changes.items()
        }

    def reason(self, mutant: Mutant) -> str | None:
        """Why a mutant may survive; None if it must be caught."""
        return self._reasons.get(mutant.key) or self._reasons.get(_function_key(mutant))

    def stale(self, mutants: list[Mutant]) -> list[str]:
        """The entries that match none of these mutants."""
        known = {mutant.key for mutant in mutants} | set(map(_function_key, mutants))
        return [key for key in self._reasons if key not in known]


def _function_key(mutant: Mutant) -> str:
    return mutant._replace(change=WHOLE_FUNCTION).key
