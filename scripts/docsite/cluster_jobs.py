"""The tables, sentences and chart that compare a cluster with other replicated systems."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from statistics import median

from docsite.bar_chart import bar_chart
from docsite.markup import notice, table
from docsite.object_jobs import Result, verdict

OURS = "Quorate"
CHARTED_LOADS = {
    "1 × change any record": "1 process, any record",
    "12 × change any record": "12 processes, any record",
    "12 × change the same record": "12 processes, one record",
}
FAULTS = {"killed": "pause if killed, s", "silent": "pause if silent, s"}
RELATIONS = {"faster": "faster than", "similar": "level with", "slower": "slower than"}

Samples = dict[str, list[float]]
"""The value of each round, by system."""


class ClusterComparison:
    """The results of both parts of benchmarks/clusters."""

    def __init__(self, rates: Result, faults: Result) -> None:
        self.rates, self.faults = rates, faults
        self._per_s = _samples(rates, "load", "per_s")
        self._pauses_s = _samples(faults, "fault", "pause_s")
        self._systems = list(dict.fromkeys(row["system"] for row in rates["rows"]))

    def rate_table(self) -> str:
        """Tabulate the median and the range of each rate."""
        rows = [
            (load, *(_summary(rates.get(system), "{:,.0f}".format) for system in self._systems))
            for load, rates in self._per_s.items()
        ]
        return table(("processes × operations", *self._systems), rows)

    def verdict_table(self) -> str:
        """Tabulate how Quorate compares, under each load that the peers have run too."""
        peers = (f"against {system}" for system in self._systems if system != OURS)
        rows = [(load, *found.values()) for load in self._per_s if (found := self._verdicts(load))]
        return table(("processes × operations", *peers), rows)

    def fault_table(self) -> str:
        """Tabulate the pauses, and the sums of exceptions and of changes that counted twice."""
        doubled = self.totals("doubled")
        rows = []
        for system, errors in self.totals("errors").items():
            pauses = (_summary(self._pauses_s[fault][system], "{:.1f}".format) for fault in FAULTS)
            rows.append((system, *pauses, errors, doubled[system]))
        return table(("", *FAULTS.values(), "exceptions", "changes applied twice"), rows)

    def standing(self, load: str) -> str:
        """Complete the sentence "Quorate is …" for one load."""
        peers = defaultdict(list)
        for peer, text in self._verdicts(load).items():
            peers[text.split()[-1]].append(peer)
        parts = [f"{text} {_listed(peers[key])}" for key, text in RELATIONS.items() if peers[key]]
        return _listed(parts, ", and ")

    def ratio(self, load: str, peer: str) -> float:
        """Divide Quorate's median rate by that of a peer."""
        return median(self._per_s[load][OURS]) / median(self._per_s[load][peer])

    def pauses(self, fault: str) -> dict[str, float]:
        """Return each system's median pause in seconds."""
        return {system: round(median(each), 1) for system, each in self._pauses_s[fault].items()}

    def totals(self, quantity: str) -> dict[str, int]:
        """Sum a count over all faults of each system."""
        totals: dict[str, int] = defaultdict(int)
        for row in self.faults["rows"]:
            totals[row["system"]] += row[quantity]
        return dict(totals)

    def chart(self) -> str:
        """Draw the rates of changes, and what callers see when the leader fails."""
        rates = {
            heading: {system: round(median(each)) for system, each in self._per_s[load].items()}
            for load, heading in CHARTED_LOADS.items()
        }
        faults = {
            **{heading: self.pauses(fault) for fault, heading in FAULTS.items()},
            f"exceptions in {len(FAULTS) * self.faults['rounds']} faults": self.totals("errors"),
        }
        rows = {
            "Changes per second (longer is better)": rates,
            "When the leader fails (shorter is better)": faults,
        }
        title = "Three replicas of each system. Each panel has its own scale."
        return notice("benchmarks/results") + bar_chart(title, rows, OURS)

    def _verdicts(self, load: str) -> dict[str, str]:
        return {peer: verdict(self.ratio(load, peer)) for peer in self._per_s[load] if peer != OURS}


def _samples(result: Result, group: str, quantity: str) -> dict[str, Samples]:
    samples: dict[str, Samples] = {}
    for row in result["rows"]:
        samples.setdefault(row[group], {}).setdefault(row["system"], []).append(row[quantity])
    return samples


def _summary(values: list[float] | None, show: Callable[[float], str]) -> str:
    if values is None:
        return "–"
    return f"{show(median(values))} ({show(min(values))}–{show(max(values))})"


def _listed(words: list[str], conjunction: str = " and ") -> str:
    *others, last = words
    return ", ".join(others) + conjunction + last if others else last
