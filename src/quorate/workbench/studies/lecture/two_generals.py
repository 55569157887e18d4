"""Claims on two generals, and on the bank and its cash machine."""

from __future__ import annotations

from quorate.workbench.studies.lecture.claim import Claim
from quorate.workbench.studies.lecture.evidence import checked, simulated

BALANCE = "cash issued = money deducted"

CLAIMS = (
    Claim(
        name="two-generals",
        section="Two Generals in practice",
        says="If letters may be lost, two generals always act alike only if they never act.",
        source="Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3.3.1",
        protocols=("two_generals",),
        show=lambda: (
            checked("some pattern of lost letters", "two_generals", "one attacks alone", "holds"),
            checked(
                "generals who do nothing unless they are certain",
                "two_generals",
                "both decide",
                "violated",
                mutant="hesitates",
            ),
        ),
    ),
    Claim(
        name="the-bank-and-the-cash-machine",
        section="Two Generals in practice",
        says="Deducting $300 here and issuing it there takes a commit, not just a request.",
        source="Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3.3",
        protocols=("bank", "two_phase_commit"),
        show=lambda: (
            checked("the bank deducts, then responds", "bank", BALANCE, "violated", world="naive"),
            checked(
                "cash is issued, then the bank is asked",
                "bank",
                BALANCE,
                "violated",
                world="naive",
                settings={"first": "issue"},
            ),
            checked(
                "the bank is asked again",
                "bank",
                "charged once",
                "violated",
                world="naive",
                settings={"tries": 2},
            ),
            checked("two-phase commit, every schedule with a crash", "bank", BALANCE, "holds"),
            checked("the same", "bank", "charged once", "holds"),
            checked("the same", "bank", "issued once", "holds"),
            simulated("random crashes, partitions and message loss", "bank", 100),
        ),
    ),
)
