"""The correct solutions of each lab, and the reasons why some of their mutants are correct too."""

import tomllib
from pathlib import Path
from typing import NamedTuple

from campaigns.labs.solution_mutants import SolutionMutant, solution_mutants
from quorate.protocols import chapters
from support.paths import ROOT, TESTS

SOLUTIONS = TESTS / "workbench/labs"
REASONS = tomllib.loads((Path(__file__).parent / "correct.toml").read_text())


class Module(NamedTuple):
    """A file that is mutated: a whole solution, or `classes` of a module of the catalogue."""

    lab: str
    name: str
    classes: tuple[str, ...] = ()

    @property
    def is_of_catalogue(self) -> bool:
        return bool(self.classes)

    @property
    def import_name(self) -> str:
        """The full name of a module of the catalogue."""
        return f"quorate.protocols.{chapters()[self.name.partition('.')[0]]}.{self.name}"

    @property
    def path(self) -> Path:
        if self.is_of_catalogue:
            return ROOT / "src" / f"{self.import_name.replace('.', '/')}.py"
        return SOLUTIONS / f"{self.name}.py"

    def mutants(self) -> list[SolutionMutant]:
        return solution_mutants(self.path.read_text(), self.classes)

    def reason(self, mutant: SolutionMutant) -> str | None:
        """Why the mutant still solves the lab, if it does."""
        reasons: dict[str, str] = REASONS.get(self.name, {}).get(mutant.place, {})
        return reasons.get(mutant.change, reasons.get("*"))

    def stale_reasons(self) -> list[str]:
        """The entries of correct.toml that name no mutant."""
        names = {(each.place, change) for each in self.mutants() for change in (each.change, "*")}
        return [
            f"{self.name} | {place} | {change}"
            for place, reasons in REASONS.get(self.name, {}).items()
            for change in reasons
            if (place, change) not in names
        ]


SECOND_DESIGNS = (
    Module("reliable_link", "go_back_n"),
    Module("causal_multicast", "causal_histories"),
    Module("failure_detector", "counted_pings"),
    Module("two_phase_commit", "polled_commit"),
    Module("paxos", "ranked_register"),
    Module("replicated_store", "raft"),
    Module("lease", "expiring_grants"),
    Module("generals", "attack_votes"),
    Module("pbft", "pbft_with_macs"),
)
CATALOGUE = (
    Module("reliable_link", "reliable_link", ("Sender", "Receiver")),
    Module("causal_multicast", "causal_multicast", ("Member",)),
    Module("failure_detector", "heartbeat", ("Node",)),
    Module("failure_detector", "failure_detector", ("Monitor",)),
    Module("two_phase_commit", "two_phase_commit", ("Coordinator", "Participant")),
    Module("paxos", "paxos", ("Acceptor", "Proposer")),
    Module("replicated_store", "multi_paxos.replica", ("Replica",)),
    Module("lease", "lease", ("Client", "Acceptor", "Resource")),
    Module("generals", "byzantine_generals", ("Subordinate", "Lieutenant")),
    Module("pbft", "pbft_normal_case", ("Replica", "Client")),
)
