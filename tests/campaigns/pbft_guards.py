"""Guards of the shipped service on PBFT. Removing any of them lets some liar succeed.

Most are missed by a seed of `seeded_liars`. The others have `by_test`: they limit a cost, or need
an attack that the workload does not meet by chance, and a test of their own removes them.

See `guard_search` for how to run this module.
"""

import contextlib
from functools import partial
from typing import Any

from campaigns.guard_search import Guard, main
from campaigns.seeded_liars import scenario
from quorate.protocols.byzantine import pbft
from quorate.protocols.byzantine.pbft.clock import Clock
from quorate.protocols.byzantine.pbft.forwarding import Decisions
from quorate.protocols.byzantine.pbft.pending import Pending
from quorate.protocols.byzantine.pbft.reading import Reading
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.runtime.transport import Transport
from quorate.store.api import messages
from quorate.store.api.pbft import credentials, signed_config
from quorate.store.replication.pbft.checkpoints import Checkpoints
from quorate.store.replication.pbft.execution import Executor
from quorate.store.replication.pbft.fetcher import Fetcher
from quorate.store.replication.pbft.reads import FastReads
from quorate.store.replication.pbft.state_chunks import PieceServer
from quorate.store.replication.pbft.ticker import Ticker
from quorate.store.transports import untrusted_status
from quorate.store.transports.native.connection import ReplicaConnection
from quorate.store.transports.pbft.watch_quorum import WatchQuorum
from quorate.store.transports.pbft.watches import QuorumWatches
from support.system.patches import Patch, patched, replaced_by, returns


def by_seed(patch: Patch, liar: str, seed: int = 0, **plan: Any) -> Guard:
    """A guard that this liar overcomes in a seed, with these changes of the seed's plan."""
    return Guard(patch, partial(scenario, liar=liar, **plan), seed)


def by_test(patch: Patch) -> Guard:
    """A guard that no seed misses."""
    return Guard(patch)


def weak_quorum(self: Reading, group: Any, agreeing: frozenset[str]) -> bool:
    return bool(group.weak.won(agreeing))


def believes_n1(self: pbft.Client, same: dict[str, Any]) -> bool:
    return "n1" in same


def believes_refusal(self: QuorumWatches, replica: str, refusal: messages.ErrorResponse) -> None:
    self.on_response(refusal)


def believes_the_claim_of_n1(self: Replica, claim: tuple[int, bytes]) -> bool:
    return self.state.seq < claim[0] and self.holders(claim) == {"n1"}


async def writes_nothing(self: Checkpoints, tree: object) -> tuple[int, int]:
    return 0, 0


CALM: dict[str, Any] = {"seat": "n1", "faults": "none"}
LEASES = CALM | {"parts": ("leases",)}
REGISTERS = CALM | {"parts": ("registers",)}
RETURN: dict[str, Any] = {"seat": "n1", "busy_s": 2.5}

GUARDS = {
    # Time.
    "a stamp is not ahead of a backup's clock": by_seed(
        (Clock, "is_ahead", returns(False)), "time ahead", **LEASES
    ),
    "a stamp is not older than its requests": by_seed(
        (Clock, "is_behind", returns(False)), "time behind", **LEASES
    ),
    "leases end a margin late": by_seed(
        (Clock, "margin_ms", replaced_by(0)), "time at the edges", **LEASES
    ),
    "backups ask for a tick that is overdue": by_seed(
        (Ticker, "grace_ms", returns(10**9)), "no ticks", seed=1, **LEASES
    ),
    "a primary that starves one client is replaced": by_test(
        (Pending, "is_starving", returns(False))
    ),
    "a backup times only signed requests": by_test((Replica, "may_time", returns(True))),
    "a write is refused once its session may be forgotten": by_test(
        (Executor, "may_be_replayed", returns(False))
    ),
    # Reads.
    "a read needs more than one reply": by_seed(
        (Reading, "is_quorum", returns(True)), "reads_falsely", **REGISTERS
    ),
    "a read needs 2f + 1 equal replies": by_test((Reading, "is_quorum", replaced_by(weak_quorum))),
    "the revision of a read is one that a correct replica has": by_seed(
        (Reading, "is_true", returns(True)), "reads_at_false_revisions",
        **CALM, parts=("bank",)
    ),
    "a read is ordered while a lease is due": by_test((FastReads, "is_current", returns(True))),
    "a replica that is left out asks for decisions": by_seed(
        (Replica, "ask_if_stalled", returns(None)), "isolates_a_replica", **REGISTERS
    ),
    "a decision needs f + 1 reports": by_seed(
        (Decisions, "is_convincing", returns(True)), "forwards_false_decisions", **REGISTERS
    ),
    # Watches.
    "a change needs f + 1 reports": by_seed(
        (WatchQuorum, "is_agreed", replaced_by(lambda _, count: count > 0)),
        "invents_events",
        **REGISTERS,
    ),
    "one replica cannot move a watch ahead": by_seed(
        (WatchQuorum, "agreed_revision", replaced_by(lambda _, claims: max(claims))),
        "claims_false_progress", seed=2, **REGISTERS
    ),
    "one replica cannot hold a watch back": by_seed(
        (WatchQuorum, "agreed_revision", replaced_by(lambda _, claims: min(claims))),
        "delays_events", **REGISTERS
    ),
    "only an ordered answer ends a watch": by_seed(
        (QuorumWatches, "on_error_from", replaced_by(believes_refusal)),
        "refuses_falsely", **REGISTERS
    ),
    "events that nobody confirms are dropped": by_test(
        (QuorumWatches, "is_flooding", returns(False))
    ),
    "a read waits for the watches": by_test((QuorumWatches, "must_wait", returns(False))),
    # State.
    "each piece of a state is checked": by_seed(
        (Fetcher, "are_valid", returns(True)), "corrupts pieces"
    ),
    "a slow source of pieces is left": by_seed(
        (Fetcher, "choose_source", returns("n1")), "withholds pieces", **RETURN
    ),
    "f + 1 replicas vouch for a state": by_seed(
        (Replica, "lacks", replaced_by(believes_the_claim_of_n1)), "claims a false state",
        seed=3, **RETURN
    ),
    "f + 1 replicas name the digest of a backup": by_seed(
        (pbft.Client, "is_enough", replaced_by(believes_n1)), "offers a false backup",
        **CALM, parts=("backups", "registers"), busy_s=3.0
    ),
    "checkpoints are written": by_test((Checkpoints, "make_durable", replaced_by(writes_nothing))),
    "a replica gets the store only a few times": by_test((PieceServer, "may_send", returns(True))),
    "a replica gets only its allowance of the log": by_test((Replica, "may_send", returns(True))),
    # Credentials.
    "a ticket is bound to the client's key": by_seed(
        (credentials, "is_signed", returns(True)), "steals tickets", **REGISTERS
    ),
    "only the operator signs a roster": by_test((signed_config, "is_genuine", returns(True))),
    "an earlier roster is ignored": by_test((credentials.Keyring, "is_later", returns(True))),
    "a login is for one replica": by_test((signed_config, "_scope", returns(()))),
    "a client answers only the replica that it has dialled": by_test(
        (ReplicaConnection, "_check_address", returns(None))
    ),
    "strangers give their places to users": by_test((Transport, "_evict_for", returns(False))),
    "strangers get few requests ordered": by_test(
        (Transport, "_is_within_rate_limit", returns(True))
    ),
    "reports are sanitized": by_test(
        (untrusted_status, "sanitized", replaced_by(lambda report, _: report))
    ),
}  # fmt: skip


def without(name: str) -> contextlib.AbstractContextManager[Any]:
    """The service without the guard of this name."""
    return patched(GUARDS[name].patch)


if __name__ == "__main__":
    main(GUARDS)
