"""One fault at a chosen step of one transfer."""

from dataclasses import dataclass

from campaigns.two_phase.bank import Audit
from campaigns.two_phase.faults import AT_A_STEP, Fault
from campaigns.two_phase.site import LIMIT_S, Site
from campaigns.two_phase.steps import Step
from campaigns.two_phase.transfers import Style
from support.waiting import seconds_until


@dataclass(frozen=True)
class Trial:
    """The result of a fault at a step.

    Attributes:
        free_s: Seconds until the transfer's rows were unlocked, from the fault or, if a database
            was killed, from its restart. None if they stayed locked.
        audit: The state of the bank at the end, when a paused coordinator has continued.
    """

    fault: Fault
    step: Step
    free_s: float | None
    audit: Audit

    @property
    def problems(self) -> list[str]:
        """What is wrong; empty if nothing is."""
        return self.audit.problems + (["rows stay locked"] if self.free_s is None else [])


def run_trial(site: Site, fault: Fault, step: Step, style: Style | None = None) -> Trial:
    """Strike one transfer. Another process runs recovery; a killed coordinator never returns."""
    assert fault in AT_A_STEP
    site.reset()
    survivor = site.survivor(hold=[Step.SWEEPING])  # so that it cannot abort the transfer early
    teller = site.teller_at(step, style)
    is_killed = fault in (Fault.KILL, Fault.KILL_WITH_LEADER)
    if fault in (Fault.KILL_LEADER, Fault.KILL_WITH_LEADER):
        site.store.crash("leader")
    if is_killed:
        teller.kill()
    elif fault is Fault.PAUSE:
        teller.pause()
    elif fault is Fault.KILL_LEADER:
        teller.release(step)
    else:
        server = site.servers.postgres if fault is Fault.KILL_POSTGRES else site.servers.xa
        server.kill()
        teller.release(step)
        seconds_until(teller.has_answer, LIMIT_S)
        server.start()
    survivor.release(Step.SWEEPING)
    free_s = site.seconds_until_free()
    if fault is Fault.PAUSE:
        teller.resume()
        teller.release(step)
    if not is_killed:
        teller.answer()
    site.store.start()
    return Trial(fault, step, free_s, site.audit())
