"""Judges what the members of a group have sent and read, by the properties of the catalogue."""

import itertools
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator

from quorate import AsyncGroup, Excluded, GroupMessage, GroupView, OutcomeUnknown, RequestFailed
from quorate.kernel import GlobalState, Output
from quorate.properties import delivery, views

WITNESS = "witness"
"""A member that is there throughout. What it has read before a view is the history of a joiner."""
SAFETY = (
    delivery.no_duplication, delivery.no_creation, delivery.fifo_order, delivery.causal_order,
    delivery.agreement, delivery.total_order, delivery.uniform_agreement,
    delivery.uniform_total_order, views.view_agreement, views.self_inclusion,
)  # fmt: skip
LIVENESS = delivery.delivery, delivery.uniform_delivery


class GroupHistory:
    """Each host's sends and events, in order. None marks the start of a stream."""

    def __init__(self, counts: Counter[str]) -> None:
        self.steps = defaultdict[str, list[str | GroupMessage | GroupView | None]](list)
        self._counts = counts
        self._acknowledged: set[str] = set()
        self._rejected: set[str] = set()

    async def send(self, host: str, group: AsyncGroup[str]) -> None:
        """Send a unique message, and record the outcome."""
        body = f"{host}-{len(self.steps[host])}"
        self.steps[host].append(body)
        try:
            await group.send(body)
        except RequestFailed:
            self._rejected.add(body)
            self._counts["rejected"] += 1
        except OutcomeUnknown:
            self._counts["unknown"] += 1
        else:
            self._acknowledged.add(body)
            self._counts["sent"] += 1

    async def read(self, host: str, group: AsyncGroup[str]) -> None:
        """Record all events."""
        self.steps[host].append(None)
        async for event in group:
            if isinstance(event, Excluded):
                self._counts[f"excluded: {type(event.cause).__name__}"] += 1
            self.steps[host].append(None if isinstance(event, Excluded) else event)

    def is_complete(self) -> bool:
        """Whether all hosts have read up to the same event."""
        last = [
            next(step for step in reversed(steps) if not isinstance(step, str))
            for steps in self.steps.values()
        ]
        return all(event == last[0] for event in last)

    def violations(self) -> set[str]:
        """The names of the properties that the finished run violates."""
        order: list[str] = []
        before: dict[int, list[str]] = {}
        for step in self.steps[WITNESS]:
            if isinstance(step, GroupView):
                before[step.id] = order.copy()
            elif isinstance(step, GroupMessage):
                order.append(step.body)
        # A rejected message was not multicast, and one with an unknown outcome may have been.
        multicast = self._acknowledged | (set(order) - self._rejected)
        emitted = [pair for host in self.steps for pair in self._outputs(host, before, multicast)]
        state = GlobalState(dict.fromkeys(self.steps), tuple(emitted))
        # `delivery` is false without a multicast, and an outage may leave no time for one.
        rules = (*SAFETY, *LIVENESS) if multicast else SAFETY
        violated = {rule.name for rule in rules if not rule.holds_in(state)}
        if views.self_inclusion.name not in violated and not views.rising.holds_in(state):
            violated.add(views.rising.name)
        if not self._acknowledged <= set(order):
            violated.add("acknowledged messages are delivered")
        if any(map(self._has_silent_gap, self.steps.values())):
            violated.add("a member that misses an event is told")
        return violated.union(*map(_view_violations, self.steps.values()))

    def _has_silent_gap(self, steps: Iterable[object]) -> bool:
        """Check whether two consecutive events of a stream are not consecutive at the witness."""
        complete = [step for step in self.steps[WITNESS] if step is not None]
        successors = dict(itertools.pairwise(map(_identity, complete)))
        stream = [_identity(step) for step in steps if not isinstance(step, str)]
        return any(
            event is not None and successors.get(previous, event) != event
            for previous, event in itertools.pairwise(stream)
        )

    def _outputs(
        self, host: str, before: dict[int, list[str]], multicast: set[str]
    ) -> Iterator[tuple[str, Output]]:
        me = view_id = 0
        log: list[str] = []
        for step in self.steps[host]:
            match step:
                case None:
                    me = 0
                case str() if step in multicast:
                    yield host, delivery.Multicast(step)
                case GroupMessage(_, body):
                    log.append(body)
                    yield host, delivery.Delivered(view_id, len(log), body)
                case GroupView(members, id=view_id):
                    if has_joined := not me:
                        me, log = view_id, before.get(view_id, []).copy()
                    yield host, delivery.Entered(view_id, tuple(log), has_joined)
                    ids = tuple(member.id for member in members)
                    view = views.View(view_id, tuple(map(str, ids)), ids, (1,) * len(ids))
                    yield str(me), views.Installed(view)


def _identity(step: object) -> object:
    if isinstance(step, GroupMessage):
        return step.body
    return step.id if isinstance(step, GroupView) else None


def _view_violations(steps: Iterable[object]) -> Iterator[str]:
    members = None
    for step in steps:
        if step is None:
            members = None
        elif isinstance(step, GroupMessage) and step.sender not in (members or ()):
            yield "senders are in the view"
        elif isinstance(step, GroupView):
            stayed = [member for member in members or () if member not in step.left]
            if members and step.members != (*stayed, *step.joined):
                yield "a view names its changes"
            members = step.members
