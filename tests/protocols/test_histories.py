"""Long histories of the Paxos and PBFT that clusters run are safe, and expose unsafe mistakes."""

import itertools
from types import ModuleType
from typing import Any

import pytest

from campaigns.histories import paxos, pbft, pbft_disks
from campaigns.mutation.injection import edited
from quorate.protocols.byzantine.pbft import Replica as PbftReplica
from quorate.protocols.byzantine.pbft import new_view, rejoining
from quorate.protocols.byzantine.pbft.state import Snapshot
from quorate.protocols.paxos.reconfigurable_paxos import Replica as PaxosReplica
from quorate.protocols.paxos.reconfigurable_paxos.disk import PeerStart

SEEDS = range(150)
"""About one seed in thirty reaches the rarest of the situations below."""
SEEDS_PER_TEST = 30
"""A seed takes up to 0.5 s of CPU time, so all of them could exceed the time limit of a test."""
SITUATIONS = {
    paxos: {
        "reads",
        "elections with several undecided changes",
        "snapshots with other members",
        "emptied disks",
        "restored disks",
        "disks that were rolled back",
        "pauses",
        "replaced machines that keep running",
        "volumes that return",
        "volumes that return after many restarts",
        "second stores",
        "moves",
        "copies that know different members",
        "copies of copies that follow",
        "stores that work in the end",
    },
    pbft: {
        "results",
        "committed batches that outlast several views",
        "views that start from a missing checkpoint",
        "state transfers",
    },
    pbft_disks: {"results", "emptied disks", "copied disks", "disks that vote again"},
}
MISTAKES = {
    "a node without a vote takes over": (
        paxos,
        PaxosReplica.on_timeout_now,
        "not self.ready or m.ballot",
        "m.ballot",
    ),
    "a leader inherits the last change": (
        paxos,
        PaxosReplica.lead_if_promised,
        "min(changes)",
        "max(changes)",
    ),
    "two disks share a ballot": (
        paxos,
        PaxosReplica.start_election,
        "Ballot(round, self.acceptor)",
        "Ballot(round, self.me)",
    ),
    "a replica votes before its host has identified its files": (
        paxos,
        PaxosReplica.on_start,
        "awaits_begin=True",
        "awaits_begin=False",
    ),
    "later members arrive without the log": (
        paxos,
        PaxosReplica.welcome,
        "not m.version and self.members.version == 1",
        "not m.version",
    ),
    "a new disk is promoted without the ballot": (
        paxos,
        PaxosReplica.on_check_progress,
        " or self.promised < m.ballot",
        "",
    ),
    "a copy of a listed copy votes": (
        paxos,
        PaxosReplica.follow_copies,
        "storage=storage, peers",
        "storage=self.admission.storage, peers",
    ),
    "an old disk deposes its peers": (
        paxos,
        PeerStart.is_missing_from,
        " or self.number < m.omitted",
        "",
    ),
    "a new view forgets what was prepared": (
        pbft,
        PbftReplica.enter_view,
        "self.leaving = None",
        "self.leaving = None; self.prepared = Map()",
    ),
    "a request runs twice in one batch": (
        pbft,
        Snapshot.fresh,
        "latest[operation.client] = operation.timestamp",
        "pass",
    ),
    "a view starts from any state": (
        pbft,
        PbftReplica.lacks,
        "checkpoint == (self.view_start.seq, self.view_start.checkpoint)",
        "seq == self.view_start.seq",
    ),
    "the view change of a lost disk counts": (
        pbft_disks,
        new_view.is_recent,
        "not group.served or start <= body.stable + group.window",
        "True",
    ),
    "a new disk votes as soon as it has caught up": (
        pbft_disks,
        rejoining.voting_checkpoint,
        " + 2 * group.window",
        " - group.interval",
    ),
}
"""Mistakes that no finite world catches: a scenario, a function, and an edit of its source."""


each_scenario = pytest.mark.parametrize("scenario", SITUATIONS, ids=["paxos", "pbft", "pbft-disks"])


@each_scenario
@pytest.mark.parametrize(
    "numbers",
    [
        *(
            pytest.param(batch, id=f"from-{batch[0]}")
            for batch in itertools.batched(SEEDS, SEEDS_PER_TEST, strict=True)
        ),
        pytest.param(range(SEEDS.stop, 2_000), id="further", marks=pytest.mark.nightly),
    ],
)
def test_histories_are_safe(scenario, numbers):
    for seed in numbers:
        assert scenario.run(seed).violated is None, f"seed {seed}"


@each_scenario
def test_histories_reach_the_rare_paths(scenario):
    """A scenario whose clusters stalled early would be safe too, but would reach little."""
    missing = set(SITUATIONS[scenario])
    for seed in SEEDS:
        missing -= set(+scenario.run(seed).reached)
        if not missing:
            break
    assert missing == set()


@pytest.mark.parametrize(("scenario", "function", "old", "new"), MISTAKES.values(), ids=MISTAKES)
def test_a_mistake_violates_a_property(
    scenario: ModuleType, function: Any, old: str, new: str
) -> None:
    """The same seeds are safe without the mistake. A handler's exception does not count. The search
    ends at the first violation, which about one seed in 150 has for the rarest mistake."""
    with edited(function, old, new):
        violations = (scenario.run(seed).violated for seed in range(600))
        assert any(name and not name.startswith("no step fails") for name in violations)
