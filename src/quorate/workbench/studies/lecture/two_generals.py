"""Claims on two generals, and on the bank and its cash machine."""

import msgspec

from quorate.kernel import Header, Trace
from quorate.properties.generals import Attacks, Waits
from quorate.protocols import build_world
from quorate.workbench.sim.fault_script import Delivery, run_scripted
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import POSSIBLE, checked, simulated
from quorate.workbench.trace_world import world_of

BALANCE = "cash issued = money deducted"


def _last_letter_lost() -> Finding:
    """Run the two generals, and lose the last of their four letters."""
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


def _unbalanced(what: str, first: str, lost: str) -> Finding:
    """Run a withdrawal without a commit protocol, and lose one message.

    A crash has the same effect, but a restarted node repeats its total, which looks like a second
    payment.
    """
    header = Header(protocol="bank", world="naive", settings={"first": first}, executor="sim")
    run = run_scripted(world_of(header), (Delivery(arrives_ms=(), message=lost),), header=header)
    unmet = run.monitor.unmet_eventually()
    return Finding(
        what=f"{what}: {BALANCE}",
        expected="violated",
        found="violated" if unmet == BALANCE else "holds",
        trace=Trace(msgspec.structs.replace(header, violated=unmet), run.trace.records),
    )


CLAIMS = (
    Claim(
        name="two-generals-cannot-be-certain",
        section="Two Generals in practice",
        says="If letters may be lost, two generals always act alike only if they never act.",
        source="Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3.3.1",
        protocols=("two_generals",),
        show=lambda: (
            _last_letter_lost(),
            checked("some pattern of lost letters", "two_generals", "one attacks alone", POSSIBLE),
            checked(
                "generals who do nothing unless they are certain",
                "two_generals",
                "both decide",
                "violated",
                mutant="waits_for_certainty",
            ),
        ),
    ),
    Claim(
        name="bank-withdrawals-need-atomic-commit",
        section="Two Generals in practice",
        says="Deducting $300 here and issuing it there takes a commit, not just a request.",
        source="Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3.3",
        protocols=("bank", "two_phase_commit"),
        show=lambda: (
            _unbalanced("the bank deducts, and its response is lost", "deduct", lost="Done"),
            _unbalanced("cash is issued, and the request is lost", "issue", lost="Deduct"),
            checked(
                "the bank is asked again",
                "bank",
                "charged once",
                "violated",
                world="naive",
                settings={"tries": 2},
                crashes=0,
            ),
            checked("two-phase commit, every schedule with a crash", "bank", BALANCE, "holds"),
            checked("the same", "bank", "charged once", "holds"),
            checked("the same", "bank", "issued once", "holds"),
            simulated("random crashes, partitions and message loss", "bank", 100),
        ),
    ),
)
