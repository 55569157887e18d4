"""Faults at random moments, while three tellers make transfers, one in each `Style`.

A seed chooses the faults and the accounts. The timing is that of real processes, and differs.
"""

import random
import time
from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import dataclass

from campaigns.two_phase.bank import BOTH, Answer, Audit, Told
from campaigns.two_phase.faults import Fault
from campaigns.two_phase.site import DECISION, Site
from campaigns.two_phase.teller import Method, Teller
from campaigns.two_phase.transfers import Style
from support.servers.wire import Wire
from support.waiting import seconds_until, wait_until

TELLERS = len(Style)
CUT_WAIT_S = 20.0


@dataclass(frozen=True)
class RandomFaultsResult:
    """The result of a run.

    Attributes:
        struck: How often each fault has struck.
        told: How often callers got each answer. Doubts that were cleared up count as their outcome.
        styles: How many of the transfers that count towards the goal each style has made.
        free_s: For each fault, the seconds from its end until no branch was left that was prepared
            then. None if some stayed.
    """

    struck: Counter[Fault]
    told: Counter[Told]
    styles: Counter[Style]
    free_s: list[float | None]
    audit: Audit

    @property
    def problems(self) -> list[str]:
        """What is wrong; empty if nothing is."""
        return self.audit.problems + (["rows stay locked"] if None in self.free_s else [])


class RandomFaults:
    """One run on a site."""

    def __init__(self, site: Site, seed: int) -> None:
        self._site = site
        self._chance = random.Random(seed)
        self._tellers: list[Teller] = []
        self._free_s: list[float | None] = []

    def run(self, faults: Collection[Fault], *, transfers: int, gap: int) -> RandomFaultsResult:
        """Strike after every `gap` commits, until `transfers` have committed and each kind of
        fault has struck. The run ends early if rows stay locked."""
        site = self._site
        site.survivor()
        self._tellers = [self._hire(index) for index in range(TELLERS)]
        struck: Counter[Fault] = Counter()
        for fault in self._shuffled(faults):
            self._wait_for_commits(gap)
            if len(self._committed()) >= transfers and struck.keys() == set(faults):
                break
            if self._strike(fault):
                struck[fault] += 1
            site.ask_about_doubts()
            if None in self._free_s:
                break
        for teller in self._tellers:
            teller.kill()
        seconds_until(site.bank.is_free, site.limit_s)  # a last PREPARE may be on its way
        audit = site.audit()
        told = Counter(answer.told for answer in site.answers.values())
        styles = Counter(answer.style for answer in self._committed())
        return RandomFaultsResult(struck, told, styles, self._free_s, audit)

    def _shuffled(self, faults: Collection[Fault]) -> Iterator[Fault]:
        while True:
            yield from self._chance.sample(list(faults), len(faults))

    def _hire(self, index: int) -> Teller:
        has_styles = self._site.settings.method is Method.QUORATE
        teller = self._site.teller(recover=True, style=list(Style)[index] if has_styles else None)
        teller.work(self._chance.getrandbits(32))
        return teller

    def _committed(self) -> list[Answer]:
        """The commits across both databases; if the site uses keys, only those with a key."""
        return [
            answer
            for answer in list(self._site.answers.values())
            if answer.told is Told.COMMITTED
            and answer.order.databases == BOTH
            and bool(answer.order.key) == self._site.settings.keys
        ]

    def _wait_for_commits(self, count: int) -> None:
        goal = len(self._committed()) + count
        wait_until(lambda: len(self._committed()) >= goal)

    def _strike(self, fault: Fault) -> bool:
        """Cause a fault, repair it, and return whether it has struck."""
        site = self._site
        index = self._chance.randrange(TELLERS)
        has_struck = True
        match fault:
            case Fault.KILL:
                self._tellers[index].kill()
                self._tellers[index] = self._hire(index)
            case Fault.PAUSE:
                self._tellers[index].pause()
                self._measure()
                time.sleep(self._chance.uniform(0, 2 * site.settings.recovery_delay))
                self._tellers[index].resume()
            case Fault.CUT_ALL:
                self._chance.choice(self._requests())[0].cut_all()
            case Fault.LOSE_REQUEST:
                has_struck = self._cut(None)
            case Fault.LOSE_ANSWER:
                has_struck = self._cut(0)
            case Fault.DELAY_REQUEST:
                has_struck = self._cut(self._chance.uniform(0, 3 * site.settings.recovery_delay))
            case Fault.STORE_OUTAGE:
                for replica in list(site.store.processes):
                    site.store.crash(replica)
                time.sleep(2 * site.settings.store_timeout)
                site.store.start()
            case Fault.KILL_LEADER:
                site.store.crash("leader")
                site.store.start()
            case Fault.KILL_POSTGRES:
                site.servers.postgres.restart()
            case Fault.KILL_XA:
                site.servers.xa.restart()
        self._measure()
        return has_struck

    def _requests(self) -> list[tuple[Wire, bytes]]:
        site = self._site
        requests = [
            (site.postgres_wire, b"PREPARE TRANSACTION"),
            (site.postgres_wire, b"COMMIT PREPARED"),
            (site.xa_wire, b"XA PREPARE"),
            (site.xa_wire, b"XA COMMIT"),
        ]
        if site.settings.keys:  # a transfer within one database commits in one phase
            requests += [(site.postgres_wire, b"COMMIT\0"), (site.xa_wire, b"ONE PHASE")]
        # With several replicas, a follower tells the client the leader's own address.
        if site.settings.method is Method.QUORATE and len(site.store_wires) == 1:
            requests += 2 * [(site.store_wires[0], DECISION)]
        return requests

    def _cut(self, arrives_s: float | None) -> bool:
        wire, request = self._chance.choice(self._requests())
        cut = wire.cut_at(request, arrives_s=arrives_s)
        has_struck = cut.ended.wait(CUT_WAIT_S)
        wire.repair()
        return has_struck

    def _measure(self) -> None:
        bank = self._site.bank
        left = bank.prepared()
        self._free_s.append(seconds_until(lambda: not left & bank.prepared(), self._site.limit_s))
