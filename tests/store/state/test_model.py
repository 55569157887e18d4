"""The store against a model, a dictionary for each revision, through snapshots and compaction."""

import operator
from typing import Any

from hypothesis import given, settings
from hypothesis import strategies as st

from quorate import Code, Item, RangeResult
from quorate.store.api import messages
from quorate.store.api.messages import Comparison, Delete, Put, Range, Relation, Target, Txn
from support.store.state.machines import advance, encoded, opened, reloaded, write

State = dict[bytes, Item]
RELATIONS = operator.eq, operator.ne, operator.lt, operator.gt, operator.le, operator.ge
ABSENT = Item(b"", b"", 0, 0, 0)


def within(state: State, start: bytes, end: bytes | None) -> list[Item]:
    end = start + b"\0" if end is None else end or b"\xff"
    return sorted(item for key, item in state.items() if start <= key < end)


def holds(state: State, compare: Comparison) -> bool:
    items = within(state, compare.key, compare.end)
    if not items and compare.target is Target.VALUE:
        return False
    relation = RELATIONS[compare.relation]
    return all(relation(item[1 + compare.target], compare.operand) for item in items or [ABSENT])


def read(state: State, query: Range) -> Any:
    items = within(state, query.start, query.end)[:: -1 if query.reverse else 1]
    return len(items) if query.count_only else items[: query.limit or None]


def perform(past: list[State], state: State, operation: messages.Operation) -> Any:
    """The model: apply an operation to `state`, a copy of `past[-1]`, and return what it finds."""
    match operation:
        case Txn(compares, success, failure):
            succeeded = all(holds(past[-1], compare) for compare in compares)
            return succeeded, [
                perform(past, state, it) for it in (success if succeeded else failure)
            ]
        case Put(key, value, lease):
            old = state.get(key, Item(key, b"", len(past), 0, 0))
            state[key] = Item(key, value, old.create_revision, len(past), old.version + 1, lease)
            return [old] if old.version else []
        case Delete(key, end, _, limit):
            return [state.pop(item.key) for item in within(state, key, end)[: limit or None]]
        case Range():
            return read(
                state if operation.revision is None else past[operation.revision], operation
            )


def chosen(state: State, operation: messages.Operation) -> list[Put | Delete | Range]:
    """The operations of the branches that are taken."""
    if not isinstance(operation, Txn):
        return [operation]
    succeeded = all(holds(state, compare) for compare in operation.compares)
    branch = operation.success if succeeded else operation.failure
    return [leaf for each in branch for leaf in chosen(state, each)]


def found(operation: messages.Operation, result: Any) -> Any:
    """A result of the store, in the terms of the model."""
    if isinstance(operation, Txn):
        branch = operation.success if result.succeeded else operation.failure
        return result.succeeded, [found(*pair) for pair in zip(branch, result.results, strict=True)]
    if isinstance(operation, Range):
        return result.count if operation.count_only else list(result.items)
    return list(result.previous)


KEYS = st.sampled_from([b"a", b"b", b"c", b"d"])
ENDS = KEYS | st.just(b"")
VALUES = st.sampled_from([b"", b"x", b"y", bytes(5000)])
SMALL = st.integers(0, 3)
REVISIONS = st.integers(0, 8)
LEASES = 1, 2  # the first ends at 10 ms, the second at 20
PUTS = st.builds(Put, KEYS, VALUES, st.sampled_from([0, 0, *LEASES]), previous=st.just(True))
DELETES = st.builds(Delete, KEYS, st.none() | ENDS, st.just(True), SMALL)
RANGES = st.builds(Range, KEYS, ENDS, SMALL, st.none() | REVISIONS, st.booleans(), st.booleans())
RELATION = st.sampled_from(Relation)
NUMERIC = st.sampled_from([target for target in Target if target is not Target.VALUE])
COMPARES = st.one_of(
    st.builds(Comparison, KEYS, st.just(Target.VALUE), RELATION, VALUES, st.none() | ENDS),
    st.builds(Comparison, KEYS, NUMERIC, RELATION, SMALL, st.none() | ENDS),
)


def transactions(operations: st.SearchStrategy[Any]) -> st.SearchStrategy[Txn]:
    branches = st.lists(operations, max_size=3)
    return st.builds(Txn, st.lists(COMPARES, max_size=2), branches, branches)


LEAVES = PUTS | DELETES | RANGES
STEPS = st.one_of(
    PUTS,
    PUTS.map(lambda put: Put(put.key, put.value)),
    DELETES,
    transactions(LEAVES | transactions(LEAVES)),
    st.builds(messages.Compact, REVISIONS),
    st.builds(messages.SetLimits, history_changes=st.integers(0, 9)),
    st.builds(messages.Revoke, st.sampled_from(LEASES)),
    st.sampled_from(["snapshot", "10 ms pass"]),
)


class ModelCheck:
    """A store and its model. A twin of the store takes the same steps, but never a snapshot."""

    def __init__(self) -> None:
        self.stores = [opened(), opened()]
        self.past: list[State] = [{}]
        self.leases = set(LEASES)
        self.number = 1
        for lease in LEASES:
            self.write(messages.Grant(10 * lease))

    def write(self, command: messages.Command) -> Any:
        self.number += 1
        first, second = (write(it, self.number, command, floor=self.number) for it in self.stores)
        assert first == second
        return first[0]

    def end_lease(self, lease: int) -> None:
        self.leases.discard(lease)
        state = {key: item for key, item in self.past[-1].items() if item.lease != lease}
        if state != self.past[-1]:
            self.past.append(state)

    def error_of(self, leaf: Put | Delete | Range) -> Code | None:
        if isinstance(leaf, Put) and leaf.lease and leaf.lease not in self.leases:
            return Code.LEASE_EXPIRED
        if not isinstance(leaf, Range) or leaf.revision is None:
            return None
        if leaf.revision >= len(self.past):
            return Code.FUTURE_REVISION
        return Code.COMPACTED if leaf.revision < self.stores[0].keyspace.history.compacted else None

    def transact(self, command: Put | Delete | Txn) -> None:
        leaves = chosen(self.past[-1], command)
        error = next(filter(None, map(self.error_of, leaves)), None)
        result = self.write(command)
        if error is not None:
            assert result is error
            return
        state = dict(self.past[-1])
        expected = perform(self.past, state, command)
        if not isinstance(command, Put) or command.previous:
            assert found(command, result) == expected
        if state != self.past[-1] or any(isinstance(leaf, Put) for leaf in leaves):
            self.past.append(state)
        assert result.revision == len(self.past) - 1

    def step(self, step: Any) -> None:
        if step == "snapshot":
            self.stores[0] = reloaded(self.stores[0])
        elif step == "10 ms pass":
            for store in self.stores:
                advance(store, store.now_ms + 10)
            self.end_lease(min(self.stores[0].now_ms // 10, 2))
        elif isinstance(step, Put | Delete | Txn):
            self.transact(step)
        elif self.write(step) is not Code.FUTURE_REVISION:
            if isinstance(step, messages.Revoke):
                self.end_lease(step.lease)
            elif isinstance(step, messages.Compact):
                assert self.stores[0].keyspace.history.compacted >= step.revision

    def check(self) -> None:
        store, twin = self.stores
        store.check_invariants()
        history = store.keyspace.history
        assert store.revision == len(self.past) - 1
        assert len(history) <= history.changes_max
        for revision, state in enumerate(self.past):
            result = store.read(Range(b"", b"", revision=revision))
            if revision < history.compacted:
                assert result is Code.COMPACTED
            else:
                assert isinstance(result, RangeResult)
                assert list(result.items) == sorted(state.values())
        assert history.after(0) == twin.keyspace.history.after(0)
        assert store.read(messages.Info()) == twin.read(messages.Info())
        assert encoded(store) == encoded(twin)


@settings(max_examples=150, deadline=None)
@given(st.lists(STEPS, min_size=5, max_size=25))
def test_the_store_is_a_list_of_dictionaries(steps: list[Any]) -> None:
    model = ModelCheck()
    for step in steps:
        model.step(step)
        model.check()
