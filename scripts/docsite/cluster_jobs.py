"""The tables, sentences and chart that compare a cluster with other replicated systems."""

from __future__ import annotations

from statistics import median

from docsite.bar_chart import Bar, Panel, bar_chart
from docsite.markup import notice, table
from docsite.object_jobs import Result, verdict
from docsite.results import grouped

OURS = "Quorate"
PROCESSES = {1: "One process", 12: "Twelve processes"}
MIXES = "change any record", "change the same record", "95 % up-to-date reads"
"""The mixes that all systems run."""
LOADS = [f"{processes} × {mix}" for processes in PROCESSES for mix in MIXES]
MACHINE, UPDATE = "state machine", "one UPDATE"
"""These send the change to the data, instead of reading the data first. They are compared only with
each other and with Quorate's object."""
FAULTS = {"killed": "the leader is killed", "silent": "the leader falls silent"}
NOTES = (
    "Bars show medians, and lines show the range of all runs. Each panel has its own scale.",
    "All systems wait for the disk, and only Quorate uses TLS. Django's database has no failover.",
    "The reads of ZooKeeper and NATS are not linearizable. Tuned systems have short timeouts.",
    "For each change, etcd, ZooKeeper and NATS make two requests, Django four, and Quorate one.",
    "The delay costs CPU time for each packet, which favours a system that sends few packets.",
)


class ClusterComparison:
    """The parts `rates` and `faults` of benchmarks/clusters, in one setting of the network."""

    def __init__(self, rates: Result, faults: Result) -> None:
        self.rates, self.faults = rates, faults
        self._per_s = _panels(rates, "load", "per_s", decimals=0)
        self.pauses_s = _panels(faults, "fault", "pause_s", decimals=2)
        self._systems = [system for system in rates["systems"] if system not in (MACHINE, UPDATE)]

    @property
    def round_trip(self) -> str:
        """The measured round-trip time of each link, with its unit."""
        return f"{round(self.rates['round_trip_ms'], 1):g} ms"

    def rate_table(self) -> str:
        """Tabulate the median and the range of each rate."""
        rows = [
            (load, *(rates.get(system, "–") for system in self._systems))
            for load, rates in self._per_s.items()
        ]
        return table(("processes × operations", *self._systems), rows)

    def verdict_table(self) -> str:
        """Tabulate how Quorate compares, under each load that the peers have run too."""
        peers = (f"against {system}" for system in self._systems if system != OURS)
        rows = [(load, *map(verdict, self._ratios(load))) for load in LOADS]
        return table(("processes × operations", *peers), rows)

    def machine_table(self) -> str:
        """Tabulate the state machine beside the object, and beside its counterpart in SQL."""
        rows = []
        for load in LOADS:
            ours, machine, update = (self._per_s[load][name] for name in (OURS, MACHINE, UPDATE))
            ratios = (median(machine.values) / median(other.values) for other in (ours, update))
            rows.append((load, ours, machine, update, *map(verdict, ratios)))
        against = f"{MACHINE} against the object", f"against {UPDATE}"
        return table(("processes × operations", "object", MACHINE, UPDATE, *against), rows)

    def fault_table(self) -> str:
        """Tabulate the pauses, and the sums of exceptions and of changes that counted twice."""
        errors, doubled = self.totals("errors"), self.totals("doubled")
        rows = [
            (name, *(self.pauses_s[fault][name] for fault in FAULTS), errors[name], doubled[name])
            for name in self.pauses_s["killed"]
        ]
        pauses = (f"pause if {fault}, s" for fault in FAULTS)
        return table(("", *pauses, "exceptions", "changes applied twice"), rows)

    def totals(self, quantity: str) -> dict[str, int]:
        """Sum a count over all faults of each system."""
        by_system = grouped(self.faults["rows"], "system")
        return {system: sum(row[quantity] for row in rows) for system, rows in by_system.items()}

    def chart(self) -> str:
        """Draw the rates, and the pauses of callers when the leader fails."""
        rows = {
            f"{heading}: operations per second (longer is better)": {
                mix: {name: self._per_s[f"{processes} × {mix}"][name] for name in self._systems}
                for mix in MIXES
            }
            for processes, heading in PROCESSES.items()
        }
        pauses = f"Pause of callers in seconds, {self.faults['rounds']} runs (shorter is better)"
        rows[pauses] = {heading: self.pauses_s[fault] for fault, heading in FAULTS.items()}
        title = f"Three replicas, with a round trip of {self.round_trip} on every link"
        return notice("benchmarks/results") + bar_chart(title, rows, OURS, NOTES)

    def _ratios(self, load: str) -> list[float]:
        """Divide Quorate's median rate by that of each peer."""
        medians = {system: median(bar.values) for system, bar in self._per_s[load].items()}
        peers = set(self._systems) - {OURS}
        return [medians[OURS] / rate for system, rate in medians.items() if system in peers]


def with_tasks(result: Result) -> Result:
    """Add the tables of the rates and of the verdicts to a result of the part `tasks`."""
    per_s = _panels(result, "load", "per_s", decimals=0)
    peers = [system for system in result["systems"] if system != OURS]
    rates, verdicts = [], []
    for load, bars in per_s.items():
        rates.append((load, *bars.values()))
        ratios = (median(bars[OURS].values) / median(bars[peer].values) for peer in peers)
        verdicts.append((load, *map(verdict, ratios)))
    heading = "processes × tasks × operations"
    return result | {
        "rate_table": table((heading, *result["systems"]), rates),
        "verdict_table": table((heading, *(f"against {peer}" for peer in peers)), verdicts),
    }


def _panels(result: Result, group: str, quantity: str, decimals: int) -> dict[str, Panel]:
    """Collect the values of all rounds. Each group lists its systems in the same order."""
    rounds = grouped(result["rows"], group, "system")
    return {
        name: {
            system: Bar([row[quantity] for row in rounds[name, system]], decimals)
            for system in result["systems"]
            if (name, system) in rounds
        }
        for name in grouped(result["rows"], group)
    }
