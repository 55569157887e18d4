"""Checks the claims of a university lecture on consensus and distributed commit.

Each claim is listed under the heading of its slide, with the paper that it comes from and with runs
that demonstrate it. A run is checked exhaustively, simulated with many seeds, or scripted with
faults at chosen moments. A claim holds if every run has the outcome that the lecture predicts. That
outcome may be a violation.

Command: `quorate lecture`.

Read `claim` first. `systems` presents each system of the lecture with one run, and with its claims.
"""

import re

from quorate.protocols import unknown
from quorate.workbench.studies.lecture import (
    atomic_broadcast,
    atomic_commit,
    byzantine_generals,
    cap,
    consensus_variants,
    coordination,
    failure_detectors,
    flp,
    group_membership,
    paxos,
    pbft,
    rational_nodes,
    system_models,
    two_generals,
)
from quorate.workbench.studies.lecture.claim import Claim, Finding, verdict_of
from quorate.workbench.studies.lecture.outline import HEADINGS

PARTS = (
    system_models,
    rational_nodes,
    coordination,
    consensus_variants,
    flp,
    failure_detectors,
    two_generals,
    atomic_commit,
    paxos,
    atomic_broadcast,
    byzantine_generals,
    pbft,
    group_membership,
    cap,
)


def claims() -> tuple[Claim, ...]:
    """Return all claims sorted by the lecture's headings, and then in the order of `PARTS`."""
    every = [claim for part in PARTS for claim in part.CLAIMS]
    return tuple(sorted(every, key=lambda claim: HEADINGS.index(claim.section)))


def normalized(name: str) -> str:
    """Return a name in lower case, with hyphens in place of underscores and spaces."""
    return re.sub("[_ ]", "-", name.lower())


def find_claim(name: str) -> Claim:
    """Look up a claim by name. Raises UsageError, suggesting similar names, if there is none."""
    known = {claim.name: claim for claim in claims()}
    if normalized(name) not in known:
        raise unknown("claim", name, known, listed_by="quorate lecture --list")
    return known[normalized(name)]
