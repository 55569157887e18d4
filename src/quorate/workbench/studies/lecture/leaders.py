"""Claims on who leads in Paxos, and on how many must follow."""

from __future__ import annotations

from quorate.protocols import build_world
from quorate.workbench.sim.scripted import Crash, Moment, run_scripted
from quorate.workbench.studies.lecture.claim import Claim, Finding, checked, simulated
from quorate.workbench.studies.paxos_timeouts import DELAY_MS, sweep

PAXOS = "paxos"
SIMPLE = "Lamport, Paxos Made Simple, 2001"
ACCEPTORS, SEEDS = 5, 10
EAGER_MS, FAIR_MS, SLOW_MS = 20, 120, 5_120


def _without(stopped: int, expected: str) -> Finding:
    """Paxos with five acceptors, of which `stopped` stop at once and for good."""
    world = build_world(PAXOS, settings={"acceptors": ACCEPTORS})
    down = [Crash(at=Moment(node=f"a{number}", event="start")) for number in range(1, stopped + 1)]
    monitor = run_scripted(world, down, until_ms=10_000).monitor
    return Finding(
        what=f"{stopped} of {ACCEPTORS} acceptors have stopped: decided within 10 s",
        expected=expected,
        found="no" if monitor.settled() else "yes",
    )


def _paced(what: str, timeout_ms: int, expected: str) -> Finding:
    """When three rivals decide, if one of them stops in the middle of its round."""
    (row,) = sweep(SEEDS, (timeout_ms,))
    half = "within a second" if row.median_ms < 1_000 else "after a second or more"
    return Finding(
        what=f"{what}, {timeout_ms:,} ms: half of the runs have decided",
        expected=expected,
        found="never" if not row.decided else half,
        detail=f"{row.decided} of {SEEDS} within 10 s; a message takes {DELAY_MS:g} ms",
        command="quorate bench timeouts",
    )


CLAIMS = (
    Claim(
        name="a-minority-may-fail",
        section="Paxos: the Players",
        says="Paxos needs a majority of agents, so it tolerates the failure of a minority.",
        source=f"{SIMPLE}, section 2",
        protocols=(PAXOS,),
        show=lambda: (_without(2, "yes"), _without(3, "no")),
    ),
    Claim(
        name="anyone-may-lead",
        section="Paxos: Leader Election",
        says="No prior agreement on a leader is needed: anyone can take over safely.",
        source=f"{SIMPLE}, section 2.4",
        protocols=(PAXOS,),
        show=lambda: (
            simulated("five proposers that all try to lead", PAXOS, 50, settings={"proposers": 5}),
            checked(
                "leaders that ignore accepted values",
                PAXOS,
                "agreement",
                "violated",
                mutant="ignores_votes",
            ),
        ),
    ),
    Claim(
        name="neither-eager-nor-slow",
        section="Leaders and Liveness",
        says="Leaders that are too eager may never decide; those that are not eager enough stall.",
        source="Lampson, How to Build a Highly Available System Using Consensus, 1996",
        protocols=(PAXOS,),
        show=lambda: (
            _paced("timeouts shorter than a round", EAGER_MS, "never"),
            _paced("timeouts long enough for a round", FAIR_MS, "within a second"),
            _paced("long timeouts", SLOW_MS, "after a second or more"),
        ),
    ),
)
