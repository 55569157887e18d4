"""Actions and properties are methods: they can be called, and no result of theirs is lost."""

from contextlib import suppress
from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.workbench import check_spec, simulate_spec
from quorate.workbench.spec import Map, Spec, States, action, always, eventually, leads_to


class Queue(Spec):
    length: int = 0

    @action
    def put(self) -> States:
        if self.length < 2:
            return self.replace(length=self.length + 1)

    @action
    def take(self) -> States:
        if self.length == 2:
            yield self.replace(length=0)
        if self.length:
            return self.replace(length=self.length - 1)

    @always
    def is_short(self) -> bool:
        return self.length <= 2

    drains = leads_to(lambda self: self.length == 1, lambda self: self.length >= 0)


def test_a_call_gives_the_next_states_and_is_false_if_there_are_none() -> None:
    full = Queue().put().put()
    assert full == Queue.put(Queue(length=1)) == Queue(length=2)
    assert full.is_short() is True
    assert [state.length for state in full.take()] == [0, 1]
    assert (bool(full.take()), bool(full.put()), bool(Queue().take())) == (True, False, False)
    with pytest.raises(UsageError, match="leads_to"):
        full.drains()


def test_a_subclass_can_extend_an_action_or_change_its_fairness() -> None:
    class Fair(Queue):
        put = action(fair=True)(Queue.put)

        @action
        def take(self) -> States:
            return (state for state in super().take() if state.length)

        @always
        def blocks_only_if_full(self) -> bool:
            return bool(self.put()) or (self.length == 2 and self.is_short())

        fills = eventually(lambda self: self.length == 2)

    result = check_spec(Fair())
    assert (result.exit_code, result.distinct) == (0, 3)


class ReturnsInitial(Spec):
    value: int = 0

    def initial(self) -> Any:
        yield self
        return self.replace(value=1)

    @action
    def stay(self) -> States:
        return self

    is_zero = always(lambda self: self.value == 0)


class ReturnsFromNext(Spec):
    value: int = 0

    def next(self) -> Any:
        yield "stay", self
        return "change", self.replace(value=1)

    is_zero = always(lambda self: self.value == 0)


class ReturnsSeveral(Spec):
    value: int = 0

    @action
    def change(self) -> States:
        yield self
        return [self, self.replace(value=1)]

    is_zero = always(lambda self: self.value == 0)


@pytest.mark.parametrize("spec", [ReturnsInitial, ReturnsFromNext, ReturnsSeveral])
@pytest.mark.parametrize("run", [check_spec, simulate_spec])
def test_what_a_generator_returns_is_not_lost(spec: type[Spec], run: Any) -> None:
    assert run(spec()).violation.name == "is zero"


WORKERS = ("a", "b", "c", "d")


def workers(holds: Any) -> Spec:
    class Workers(Spec):
        phase: Map[str, int] = Map.fromkeys(WORKERS, 0)
        symmetric = (WORKERS,)

        @action(worker=WORKERS)
        def advance(self, worker: str) -> States:
            return self.replace(phase=self.phase.put(worker, (self.phase[worker] + 1) % 6))

        invariant = always(holds)

    return Workers()


def test_symmetry_saves_calls_of_an_invariant() -> None:
    calls = []
    result = check_spec(workers(lambda s: not calls.append(sum(s.phase.values()))), symmetry=True)
    assert result.distinct == 126
    assert len(calls) < 6 ** len(WORKERS) / 2


@pytest.mark.parametrize("worker", WORKERS)
def test_an_invariant_that_singles_out_one_value_in_one_orbit_is_noticed(worker: str) -> None:
    spec = workers(lambda s: sorted(s.phase.values()) != [0, 2, 3, 5] or s.phase[worker] != 3)
    with suppress(UsageError):  # unless the representative of the orbit happens to violate it
        assert check_spec(spec, symmetry=True).violation is not None
