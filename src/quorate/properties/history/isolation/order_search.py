"""The search for an order of transactions that explains all reads.

A graph without cycles proves nothing by itself if reads leave the order of some writes open. This
search settles that order. It begins and commits one transaction after another, as a database would,
and backtracks when it is stuck. The set of events taken decides what can follow, so no set is
explored twice. The problem is NP-complete, and the search may run out of budget.

Source: Biswas and Enea, On the Complexity of Checking Transactional Consistency, OOPSLA 2019.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from quorate.properties.history.isolation.anomalies import Anomaly, Findings, Key
from quorate.properties.history.isolation.dependency_graph import PROCESS, REALTIME, RW, precedence
from quorate.properties.history.isolation.levels import Level
from quorate.properties.history.isolation.transactions import Transaction
from quorate.properties.history.values import format_value
from quorate.properties.history.wgl import Budget

NO_VALID_ORDER = "no-valid-order"
SHOWN_MAX = 4
"""The most transactions of which an anomaly says why they cannot come next."""

Event = int
"""The beginning or the commit of a transaction. Events are numbered in the order of real time."""


def search_order(
    transactions: Sequence[Transaction], findings: Findings, level: Level, budget: Budget
) -> Anomaly | None:
    """The anomaly if no order explains the reads. Raises BudgetExceeded.

    The graph of `findings` must be free of the cycles that `level` forbids.
    """
    # A transaction with an unknown outcome need not have happened, unless somebody saw it.
    seen = {edge.before for edge in findings.graph.edges.values()}
    happened = [each for each in transactions if each.end == "ok" or each.number in seen]
    # Most databases keep to real time or to sessions, even if they do not promise it. An order that
    # does so is as good as any, and far fewer of those have to be tried.
    for hint in (REALTIME, PROCESS):
        if hint not in level.kinds:
            steps_max = budget.steps + (budget.steps_max - budget.steps) // 3
            if _Search(happened, findings, level, hint).run(budget, steps_max):
                return None
    search = _Search(happened, findings, level, None)
    return None if search.run(budget, None) else search.anomaly()


class _Search:
    """A depth-first search over events.

    Under snapshot isolation a transaction reads when it begins, and from then until it commits no
    other one that writes the same key may be open. Otherwise it begins and commits in one event.
    """

    def __init__(
        self, happened: Sequence[Transaction], findings: Findings, level: Level, hint: str | None
    ) -> None:
        self._findings = findings
        self._owners: list[Transaction] = []  # by event
        self._begins: dict[int, Event] = {}
        self._commits: dict[int, Event] = {}
        self._number_events(happened, level)
        self._successors: list[list[Event]] = [[] for _ in self._owners]
        self._missing = [0] * len(self._owners)  # how many predecessors are not taken yet
        self._connect(happened, hint)
        self._ready = {event for event, count in enumerate(self._missing) if not count}
        self._taken = 0  # a bit for each event
        self._path: list[Event] = []
        self._longest: list[Event] = []
        # By key: the transactions that have yet to read its current value, the open transaction
        # that writes it, and how many have yet to commit a write.
        self._readers: defaultdict[Key, set[int]] = defaultdict(set)
        self._holders: dict[Key, int] = {}
        self._writers_left: Counter[Key] = Counter()
        self._reads: defaultdict[int, list[Key]] = defaultdict(list)
        for (key, writer), readers in findings.readers.items():
            if writer is None:
                self._readers[key].update(readers)
            for reader in readers:
                self._reads[reader].append(key)
        for each in happened:
            self._writers_left.update(self._writes(each.number))

    def _number_events(self, happened: Sequence[Transaction], level: Level) -> None:
        marks = [(each.returned or each.called, 1, each.number, each) for each in happened]
        if level.apart:
            marks += [(each.called, 0, each.number, each) for each in happened]
        for event, (_, _, number, each) in enumerate(sorted(marks, key=lambda mark: mark[:3])):
            self._owners.append(each)
            self._begins.setdefault(number, event)
            self._commits[number] = event

    def _connect(self, happened: Sequence[Transaction], hint: str | None) -> None:
        begins = self._begins
        commits = self._commits
        pairs = {(begins[number], commit) for number, commit in commits.items()}
        for edge in self._findings.graph.edges.values():
            if edge.before in begins and edge.after in begins:
                if edge.kind == RW:
                    pairs.add((begins[edge.before], commits[edge.after]))
                else:
                    pairs.add((commits[edge.before], begins[edge.after]))
        for before, after in precedence(happened, [hint] if hint else []):
            pairs.add((commits[before.number], begins[after.number]))
        for first, second in pairs:
            if first != second:
                self._successors[first].append(second)
                self._missing[second] += 1

    def _writes(self, number: int) -> Sequence[Key]:
        return self._findings.unordered_writes.get(number, ())

    def run(self, budget: Budget, steps_max: int | None) -> bool:
        """Whether an order is found before `budget` has counted `steps_max` steps."""
        dead_ends: set[tuple[int, int]] = set()
        untried = [self._choices(budget)]
        while untried and len(self._path) < len(self._owners):
            if steps_max is not None and budget.steps >= steps_max:
                return False
            if untried[-1]:
                self._take(untried[-1].pop())
                untried.append([] if self._state() in dead_ends else self._choices(budget))
                continue
            untried.pop()
            dead_ends.add(self._state())
            if len(self._path) > len(self._longest):
                self._longest = self._path.copy()
            if self._path:
                self._undo()
        return bool(untried)

    def _state(self) -> tuple[int, int]:
        """The events taken, in little space: the first that is missing, and the bits from there."""
        first = (~self._taken & (self._taken + 1)).bit_length() - 1
        return first, self._taken >> first

    def _choices(self, budget: Budget) -> list[Event]:
        """The events to try next, the most likely one last."""
        possible = []
        for event in sorted(self._ready):
            budget.spend()
            if next(self._obstacles(event), None) is None:
                if self._is_harmless(event):
                    return [event]
                possible.append(event)
        return possible[::-1]

    def _obstacles(self, event: Event) -> Iterator[tuple[Key, int]]:
        """Each key and transaction that keeps an event from being next."""
        number = self._owners[event].number
        for key in self._writes(number):
            if self._holders.get(key, number) != number:
                yield key, self._holders[key]
            if event == self._commits[number]:
                yield from ((key, reader) for reader in self._readers[key] if reader != number)

    def _is_harmless(self, event: Event) -> bool:
        """Whether taking a possible event now rules out no order, so that it is the only choice."""
        number = self._owners[event].number
        if event != self._begins[number]:
            return True  # it has kept all other writers out anyway
        at_once = event == self._commits[number]
        return all(
            self._writers_left[key] == 1
            or (at_once and (key, number) not in self._findings.readers)
            for key in self._writes(number)
        )

    def _take(self, event: Event) -> None:
        number = self._owners[event].number
        if event == self._begins[number]:
            for key in self._reads[number]:
                self._readers[key].discard(number)
            for key in self._writes(number):
                self._holders[key] = number
        if event == self._commits[number]:
            for key in self._writes(number):
                del self._holders[key]
                self._writers_left[key] -= 1
                self._readers[key].update(self._findings.readers.get((key, number), ()))
        self._ready.remove(event)
        for later in self._successors[event]:
            self._missing[later] -= 1
            if not self._missing[later]:
                self._ready.add(later)
        self._taken ^= 1 << event
        self._path.append(event)

    def _undo(self) -> None:
        event = self._path.pop()
        self._taken ^= 1 << event
        for later in self._successors[event]:
            self._missing[later] += 1
            self._ready.discard(later)
        self._ready.add(event)
        number = self._owners[event].number
        if event == self._commits[number]:
            for key in self._writes(number):
                self._readers[key].clear()
                self._writers_left[key] += 1
                self._holders[key] = number
        if event == self._begins[number]:
            for key in self._writes(number):
                del self._holders[key]
            for key in self._reads[number]:
                self._readers[key].add(number)

    def anomaly(self) -> Anomaly:
        """After a search that failed: why the longest order found cannot be continued."""
        for event in self._longest:
            self._take(event)
        committed = sum(self._taken >> event & 1 for event in self._commits.values())
        why = [f"the longest order found has {committed:,} of {len(self._commits):,} transactions"]
        places: dict[int, int] = {}
        for event in sorted(self._ready)[:SHOWN_MAX]:
            key, other = next(self._obstacles(event))
            place = places.setdefault(self._owners[event].number, len(places) + 1)
            other_place = places.setdefault(other, len(places) + 1)
            is_open = self._holders.get(key) == other
            does = "is open and writes it, too" if is_open else "has yet to read its current value"
            why.append(
                f"T{place} cannot come next: it writes {format_value(key)}, "
                f"but T{other_place} {does}"
            )
        shown = tuple(self._owners[self._begins[number]] for number in places)
        return Anomaly(NO_VALID_ORDER, tuple(why), shown)
