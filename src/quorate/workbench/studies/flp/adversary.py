"""Can a schedule keep a protocol from ever deciding, although no process fails?

This module implements the adversary from the proof of the theorem. The processes take turns, one in
each stage. In its stage, a process receives its oldest pending message, or a timeout if there is no
message. Before that, the adversary inserts as few other steps as are needed to keep several
decisions reachable (lemma 3). To find the reachable decisions, it tries runs in which one process
is slow. No message is lost and no process starves, but nothing is decided.

Source: Fischer, Lynch and Paterson, Impossibility of Distributed Consensus with One Faulty Process,
JACM 32(2) 1985, section 3; Constable, Effectively Nonblocking Consensus Procedures Can Execute
Forever, 2008, on such an adversary as a program.
"""

from collections.abc import Hashable, Iterator
from typing import Any, NamedTuple

import msgspec

from quorate._util import terminal
from quorate.errors import UsageError
from quorate.kernel import Event, For, Header, Network, Note, Receive, Start, Timeout, Trace, World
from quorate.kernel.events import core
from quorate.kernel.process import address
from quorate.workbench import display, listing
from quorate.workbench.modelcheck.counterexample import records_of_path
from quorate.workbench.modelcheck.local_state import LocalState
from quorate.workbench.modelcheck.world_model import Envelope, Model
from quorate.workbench.studies.flp.trilemma import Decision, decision_of, still_possible

RUN_MAX = 300  # steps of a run that shows a reachable decision
DETOURS_MAX = 400  # states explored in one stage


class Stall(msgspec.Struct, frozen=True):
    """A run in which the adversary of the FLP proof has kept a protocol from deciding.

    `turns` counts the stages of each process. `decisions` lists the decisions that were reachable
    at the start, and `possible` lists those that are still reachable at the end. Both lists may be
    incomplete. If the run ended because a stage could not be completed, `stuck` names that stage's
    process.
    """

    stages: int
    turns: dict[str, int]
    decisions: tuple[Hashable, ...]
    possible: tuple[Hashable, ...]
    stuck: str | None
    trace: Trace

    def to_json(self) -> dict[str, Any]:
        """Return a dict for JSON output, with the number of steps instead of the trace."""
        data = msgspec.structs.asdict(self)
        return data | {"steps": len(data.pop("trace").records)}


class _State(NamedTuple):
    locals: tuple[LocalState, ...]
    flight: tuple[Envelope, ...] = ()  # in the order of sending


Step = tuple[int, Event]


def stall(
    world: World, stages: int, *, decision: Decision = decision_of, header: Header | None = None
) -> Stall:
    """Keep a world from deciding for `stages` stages, or until no suitable schedule is found.

    The search is limited, so it may miss a suitable schedule. Raises UsageError for a protocol that
    flips coins.
    """
    adversary = _Adversary(world, decision)
    state, path = adversary.begin()
    decisions = adversary.reachable(state)
    names = [process.me for process in world.processes]
    turns = dict.fromkeys(names, 0)
    stuck = None if len(decisions) > 1 else names[0]
    completed = 0

    while completed < stages and stuck is None:
        process = completed % len(names)
        if next(adversary.pending(state, process), None) is not None:
            found = adversary.stage(state, process)
            if found is None:
                stuck = names[process]
                break
            state, steps = found
            path += steps
            turns[names[process]] += 1
        completed += 1

    records = records_of_path(adversary.model, [(process, (event,)) for process, event in path])
    possible = tuple(sorted(adversary.reachable(state), key=str))
    notes = (Note(len(records), still_possible(possible)),) if possible else ()
    trace = Trace(header or Header(protocol="", executor="check"), records, notes)
    return Stall(completed, turns, tuple(sorted(decisions, key=str)), possible, stuck, trace)


class _Adversary:
    def __init__(self, world: World, decision: Decision) -> None:
        self.model = Model(world, Network.MULTISET, 0)
        self._decision = decision
        self._known: dict[
            tuple[int, LocalState, Event], tuple[LocalState, tuple[Envelope, ...]]
        ] = {}
        self._reachable: dict[_State, frozenset[Hashable]] = {}

    def begin(self) -> tuple[_State, list[Step]]:
        """Return the state after every process has started, and the steps to it."""
        state = _State(tuple(LocalState(initial) for initial in self.model.initials))
        path: list[Step] = [(process, Start()) for process in range(len(self.model.initials))]
        for step in path:
            state = self.after(state, step)
        return state, path

    def pending(self, state: _State, process: int) -> Iterator[Event]:
        """Yield the pending events of a process: its messages, oldest first, then its timers."""
        initial = self.model.initials[process]
        local = state.locals[process]
        for src, to, msg in state.flight:
            if self.model.hosts[to] == process:
                yield address(initial, to, Receive(src, msg))
        for role, timer in local.armed():
            yield address(initial, role, Timeout(timer))

    def after(self, state: _State, step: Step) -> _State:
        """Return the state after one step."""
        process, event = step
        before = state.locals[process]
        key = (process, before, event)
        if key not in self._known:
            local, _, sent = self.model.apply(process, before, event)
            if local.offers:
                raise UsageError(
                    "the FLP adversary requires a deterministic protocol, but "
                    f"{local.actor.me} calls ctx.choose"
                )
            self._known[key] = local, tuple(sent)
        local, more = self._known[key]

        flight = list(state.flight)
        inner = core(event)
        if type(inner) is Receive:
            to = event.role if isinstance(event, For) else before.actor.me
            flight.remove((inner.src, to, inner.msg))
        locals = (*state.locals[:process], local, *state.locals[process + 1 :])
        return _State(locals, (*flight, *more))

    def decided(self, state: _State) -> Hashable | None:
        """Return the decision that has been made, if any."""
        outputs = (output for local in state.locals for _, output in local.outputs)
        return next((d for d in map(self._decision, outputs) if d is not None), None)

    def reachable(self, state: _State) -> frozenset[Hashable]:
        """Return the decisions that are reached from a state if at most one process is slow."""
        known = self._reachable.get(state)
        if known is None:
            slow = (None, *range(len(state.locals)))
            found = {
                self._run(state, process, heard) for process in slow for heard in (True, False)
            }
            known = frozenset(found - {None})
            self._reachable[state] = known
        return known

    def _run(self, state: _State, slow: int | None, heard: bool) -> Hashable | None:
        """Continue from `state` without the process `slow`, and return the decision, or None.

        Messages that `slow` has already sent are delivered only if `heard` is true. Timers fire
        only when no message can be delivered.
        """
        others = [process for process in range(len(state.locals)) if process != slow]
        if not heard:
            kept = (envelope for envelope in state.flight if self.model.hosts[envelope[0]] != slow)
            state = state._replace(flight=tuple(kept))

        for _ in range(RUN_MAX):
            if (value := self.decided(state)) is not None:
                return value
            steps = [
                (p, e) for p in others if (e := next(self.pending(state, p), None)) is not None
            ]
            step = next((s for s in steps if not _is_timer(s[1])), steps[0] if steps else None)
            if step is None:
                return None
            state = self.after(state, step)
        return None

    def stage(self, state: _State, process: int) -> tuple[_State, list[Step]] | None:
        """Find steps that end with a process's first pending event and keep the decision open.

        Returns the new state and the steps, or None if the search finds no such steps.
        """
        due = (process, next(self.pending(state, process)))
        seen = {state}
        waiting: list[tuple[_State, list[Step]]] = [(state, [])]
        for here, path in waiting:
            after = self.after(here, due)
            if self.decided(after) is None and len(self.reachable(after)) > 1:
                return after, [*path, due]

            for other in range(len(here.locals)):
                for event in self.pending(here, other):
                    if (other, event) == due:
                        continue
                    there = self.after(here, (other, event))
                    # The event must still be due then: a process may have cancelled its timer.
                    gone = due[1] not in self.pending(there, process)
                    if there not in seen and not gone and len(seen) < DETOURS_MAX:
                        seen.add(there)
                        waiting.append((there, [*path, (other, event)]))
        return None


def _is_timer(event: Event) -> bool:
    return type(core(event)) is Timeout


def show(run: Stall) -> None:
    """Print the run, and the number of turns of each process."""
    listing.print_steps(display.lines_of(run.trace), None, "", None)
    print()
    terminal.say(f"{run.stages} stages, {len(run.trace.records)} steps, and nothing is decided.")
    reachable = ", ".join(map(str, run.decisions)) or "none"
    terminal.say(f"Decisions that were reachable at the beginning: {reachable}.")
    possible = ", ".join(map(str, run.possible)) or "none"
    terminal.say(f"Decisions that are still possible: {possible}.")
    terminal.say("No message is lost. Those that have not arrived yet are still in transit.")
    terminal.table(("node", "turns"), [(name, str(count)) for name, count in run.turns.items()])
    if run.stuck:
        terminal.say(f"No schedule was found that keeps the decision open in {run.stuck}'s turn.")
