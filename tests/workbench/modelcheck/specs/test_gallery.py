"""The gallery: well-known specifications, each with the size that its source publishes.

The manifests of tlaplus/Examples have distinct states, states generated and depth. Stateright
asserts distinct states. Every count must be equal, with two exceptions that are omitted here:

- `generated`, if TLC counts a successor once for each quorum, car or disjunct that allows it.
- `depth`, if the manifest has one more, from several workers, than `-workers 1` finds.

The verdicts are the published ones too: every property holds, unless `violates` names it.
"""

from pathlib import Path
from typing import Any

import msgspec
import pytest

from quorate.cli.workbench.check_spec import spec_in
from quorate.protocols import configured
from quorate.workbench.modelcheck.specs.checker import check_spec
from support.meta.source import ROOT
from support.pins import pin

GALLERY = ROOT / "examples" / "gallery"


class Published(msgspec.Struct, frozen=True):
    """The published counts of one model, and their source."""

    name: str
    source: str
    distinct: int
    generated: int | None = None
    depth: int | None = None
    settings: dict[str, Any] = {}
    violates: str | None = None


MODELS = (
    Published("allocator:Allocator", "allocator/SimpleAllocator", 400, 1_633, 6),
    Published(
        "alternating_bit:AlternatingBit", "SpecifyingSystems/TLC/MCAlternatingBit", 240, 1_392, 10
    ),
    Published("barrier:Barrier", "barriers/Barrier", 64, 194, 7),
    Published("cat_in_boxes:Cat", "Moving_Cat_Puzzle/CatEvenBoxes", 48, 128, 1),
    Published("cat_in_boxes:Cat", "Moving_Cat_Puzzle/CatOddBoxes", 30, 78, 1, {"boxes": 5}),
    Published("chameneos:Chameneos", "Chameneos/Chameneos", 34_534, 104_697, 13),
    Published("channel:Channel", "SpecifyingSystems/AsynchronousInterface/Channel", 12, 30, 2),
    Published("channel:Queue", "SpecifyingSystems/FIFO/MCInnerFIFO", 3_864, 9_660, 11),
    Published("cigarette_smokers:Smokers", "CigaretteSmokers/CigaretteSmokers", 6, 15, 2),
    Published("coffee_can:CoffeeCan", "CoffeeCan/CoffeeCan100Beans", 5_150, 20_002, 1),
    Published("commit:Commit", "transaction_commit/TCommit", 34, 94, 7),
    Published("consensus:Consensus", "PaxosHowToWinATuringAward/MCConsensus", 4, 4, 2),
    Published("consensus:Voting", "PaxosHowToWinATuringAward/MCVoting", 6_752, None, 16),
    Published(
        "dining_philosophers:Philosophers", "DiningPhilosophers/DiningPhilosophers", 67, 336, 29
    ),
    Published("handshake:Handshake", "TwoPhase/MCTwoPhase", 4, 5, 4),
    Published("hanoi:Hanoi", "tower_of_hanoi/Hanoi.toolbox/Model_1", 243, None, 32),
    Published("hour_clock:HourClock", "SpecifyingSystems/Liveness/LiveHourClock", 12, 24, 1),
    Published(
        "increment:Increment", "Stateright, increment.rs", 13, violates="every increment counts"
    ),
    Published("majority_vote:Majority", "Majority/MCMajority", 2_733, 3_459, 6),
    Published(
        "memory:Memory", "SpecifyingSystems/CachingMemory/MCInternalMemory", 4_408, 21_400, 10
    ),
    Published("paxos:Paxos", "PaxosHowToWinATuringAward/MCPaxosTiny", 3_921, None, 17),
    Published(
        "paxos_refinement:PaxosImplementsVoting",
        "PaxosHowToWinATuringAward/MCPaxosTiny",
        3_921,
        None,
        17,
    ),
    Published(
        "paxos_refinement:VotingImplementsConsensus",
        "PaxosHowToWinATuringAward/MCVoting",
        6_752,
        None,
        16,
    ),
    Published("paxos_natural:Paxos", "PaxosHowToWinATuringAward/MCPaxosTiny", 3_921, None, 17),
    Published("peterson:Peterson", "locks_auxiliary_vars/Peterson", 42, 77, 11),
    Published("prisoners:Prisoners", "Prisoners/Prisoners", 214, 860, 14),
    Published("prisoners_and_a_lamp:Lamp", "Prisoners_Single_Switch/Prisoner", 16, 49, 5),
    Published(
        "prisoners_and_a_lamp:Lamp",
        "Prisoners_Single_Switch/PrisonerLightUnknown",
        62,
        188,
        settings={"unknown": True},
    ),
    Published("readers_and_writers:ReadersWriters", "ReadersWriters/MC", 21_527, 59_674, 13),
    Published("ring_election:ChangRoberts", "chang_roberts/MCChangRoberts", 137, 227, 10),
    Published(
        "scheduling_allocator:SchedulingAllocator", "allocator/AllocatorRefinement", 1_690, 5_854, 7
    ),
    Published("single_lane_bridge:Bridge", "SingleLaneBridge/MC", 3_605, None, 29),
    Published("spanning_tree:SpanningTree", "SpanningTree/SpanTree", 1_236, 10_278),
    Published("teaching_concurrency:Simple", "TeachingConcurrency/Simple", 723, 1_842, 11),
    Published(
        "termination_detection:Asynchronous",
        "ewd998/AsyncTerminationDetection",
        4_097,
        53_271,
        14,
    ),
    Published("termination_detection:Ring", "ewd840/EWD840", 302),
    Published(
        "termination_detection:Synchronous", "ewd840/SyncTerminationDetection", 129, 3_722, 1
    ),
    Published("two_phase_commit:TwoPhase", "transaction_commit/TwoPhase", 288, 1_146, 11),
    Published(
        "two_phase_commit:TwoPhase", "Stateright, 2pc.rs", 8_832, settings={"participants": 5}
    ),
)
LARGE = (
    Published("token_ring:TokenRing", "ewd426/TokenRing", 46_656, 248_832, 1),
    Published(
        "teaching_concurrency:Regular",
        "TeachingConcurrency/SimpleRegular",
        277_726,
        1_454_776,
        25,
        {"n": 8},
    ),
    Published("lamport_mutex:Mutex", "lamport_mutex/MCLamportMutex", 724_274, 2_729_079, 61),
    Published("paxos_commit:PaxosCommit", "transaction_commit/PaxosCommit", 1_321_761, None, 28),
)


def look(model: Published) -> None:
    file, name = model.name.split(":")
    spec = spec_in(f"{GALLERY / file}.py:{name}")
    assert spec is not None
    result = check_spec(configured(spec, model.settings), keep_going=True)  # type: ignore[arg-type]
    violated = {verdict.name for verdict in result.verdicts if verdict.verdict != "holds"}
    assert violated == ({model.violates} if model.violates else set())
    found = {"distinct": result.distinct, "generated": result.generated, "depth": result.depth}
    published = {name: count for name in found if (count := getattr(model, name)) is not None}
    pin(f"{model.name}, published for {model.source}", found, **published)


@pytest.mark.nightly(
    "Chameneos/Chameneos",
    "PaxosHowToWinATuringAward/MCVoting1",
    "ReadersWriters/MC",
    "PaxosHowToWinATuringAward/MCVoting0",
    "PaxosHowToWinATuringAward/MCPaxosTiny1",
    "PaxosHowToWinATuringAward/MCPaxosTiny2",
    "CoffeeCan/CoffeeCan100Beans",
)
@pytest.mark.parametrize("model", MODELS, ids=lambda model: model.source)
def test_a_specification_has_the_published_size(model: Published) -> None:
    look(model)


@pytest.mark.nightly
@pytest.mark.parametrize("model", LARGE, ids=lambda model: model.source)
def test_a_large_specification_has_the_published_size(model: Published) -> None:
    look(model)


@pytest.mark.parametrize(
    ("name", "old", "new", "violates"),
    [
        ("allocator.py", 'fair="strong"', "fair=True", "clients obtain(c1, r1)"),
        ("alternating_bit.py:AlternatingBit", 'fair="strong"', "fair=True", "implements transfer"),
        ("barrier.py", "if len(self.waiting) == self.n", "if self.waiting", "nobody leaves early"),
    ],
)
def test_a_published_verdict_depends_on_the_model(
    name: str, old: str, new: str, violates: str, tmp_path: Path
) -> None:
    file = name.partition(":")[0]
    (tmp_path / file).write_text((GALLERY / file).read_text().replace(old, new))
    spec: Any = spec_in(str(tmp_path / name))
    verdicts = {v.name: v.verdict for v in check_spec(spec(), keep_going=True).verdicts}
    assert verdicts[violates] == "violated"


def test_paxos_does_not_implement_voting_if_proposers_ignore_earlier_votes() -> None:
    paxos: Any = spec_in(f"{GALLERY / 'paxos_refinement.py'}:PaxosImplementsVoting")

    def heard(self: Any, a: str, ballot: int) -> Any:
        return paxos.heard(self, a, ballot) and (-1, "")

    violation = check_spec(type("Forgetful", (paxos,), {"heard": heard})()).violation
    assert violation is not None
    assert violation.name == "implements voting"


def test_every_specification_of_the_gallery_is_tested() -> None:
    measured = {model.name.split(":")[0] for model in (*MODELS, *LARGE)}
    puzzles = {"die_hard", "missionaries_and_cannibals"}  # published only up to the solution
    followed = {"raft"}  # tested by test_trace_validation.py
    assert {path.stem for path in GALLERY.glob("*.py")} == measured | puzzles | followed
