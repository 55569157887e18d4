"""Claims on two generals, and on the bank and its cash machine."""

from __future__ import annotations

from quorate.kernel import Header
from quorate.properties.generals import Attacks, Waits
from quorate.protocols import build_world
from quorate.workbench.sim.fault_script import Delivery, run_scripted
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, simulated

BALANCE = "cash issued = money deducted"


def _last_letter_lost() -> Finding:
    """The run in which the second letter to a, the last of all four, does not arrive."""
    header = Header(protocol="two_generals", executor="sim")
    lost = Delivery(arrives_ms=(), to="a", nth=2)
    run = run_scripted(build_world(header.protocol), (lost,), header=header)
    state = run.monitor.global_state()
    decisions = (
        f"{node} {kind.__name__.lower()}"
        for kind in (Attacks, Waits)
        for node, _ in state.outputs(kind)
    )
    return Finding(
        what="the last of four letters is lost (✗)",
        expected="b attacks, a waits",
        found=", ".join(decisions),
        detail="b cannot tell this run from the one in which its letter arrives",
        trace=run.trace,
    )


CLAIMS = (
    Claim(
        name="two-generals",
        section="Two Generals in practice",
        says="If letters may be lost, two generals always act alike only if they never act.",
        source="Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3.3.1",
        protocols=("two_generals",),
        show=lambda: (
            _last_letter_lost(),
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
