"""Fetching a Merkle tree from sources that may be slow, silent or faulty."""

import asyncio
import time
from collections import Counter
from collections.abc import Callable, Iterator

import pytest

from quorate.kernel import NodeId
from quorate.store.api.pbft.state_chunk_messages import REQUESTS_MAX, FetchPieces, Pieces
from quorate.store.api.status_report import SnapshotTransfer
from quorate.store.replication.pbft import merkle
from quorate.store.replication.pbft.fetcher import RETRY_S, TIMEOUT_S, Abandoned, Fetcher
from quorate.store.replication.pbft.merkle import EMPTY, InnerNode, Leaf, Node
from quorate.store.replication.pbft.state_tree import Table, read_record
from support.store.lone_replica import tree_of
from support.store.state.machines import store_of
from support.virtual_time import in_virtual_time

STORE = tree_of(store_of(80))
TREE: InnerNode = STORE.children[Table.ITEMS]
"""A fork, with a few records in each bucket."""

Behaviour = Callable[[list[bytes]], list[bytes] | None]
"""Turns the true pieces into those that a source sends. None is no response."""


def correct(pieces: list[bytes]) -> list[bytes]:
    return pieces


def silent(pieces: list[bytes]) -> None:
    return None


def empty(pieces: list[bytes]) -> list[bytes]:
    return []


def in_turn(*behaviours: Behaviour) -> Behaviour:
    """One behaviour for each request. The last one stays."""
    left = list(behaviours)
    return lambda pieces: (left.pop(0) if len(left) > 1 else left[0])(pieces)


def nodes_of(node: Node) -> Iterator[Node]:
    yield node
    for child in node.children:
        yield from nodes_of(child)


def with_record(tree: InnerNode, key: bytes) -> InnerNode:
    piece = Leaf.of(Table.ITEMS, key, next(merkle.records(tree)).value).piece()
    return merkle.updated(tree, {key: read_record(piece, merkle.digest_of(piece))})


class Sources:
    """A fetcher, and its sources n2, n3 and n4. One of them may be faulty."""

    def __init__(
        self, n2: Behaviour = correct, n3: Behaviour = correct, n4: Behaviour = correct
    ) -> None:
        self.behaviours = {"n2": n2, "n3": n3, "n4": n4}
        self.delays_s = dict.fromkeys(self.behaviours, 0.001)
        self.requests_max = 1  # as replicas of 0.4.0, which do not send that field
        self.in_flight: Counter[NodeId] = Counter()
        self.most_in_flight: Counter[NodeId | None] = Counter()  # None stands for all sources
        self.asked: list[NodeId] = []
        self.invalid: list[NodeId] = []
        self.progress: list[SnapshotTransfer] = []
        self.fetcher = Fetcher(
            self.behaviours, 1, self._respond, self.progress.append, self.invalid.append
        )
        self._tree = TREE

    def _respond(self, source: NodeId, request: FetchPieces) -> None:
        assert request.root == self._tree.digest
        self.asked.append(source)
        self.in_flight[source] += 1
        self.most_in_flight |= Counter({**self.in_flight, None: self.in_flight.total()})
        nodes = [merkle.node_at(self._tree, path) for path in request.paths]
        pieces = self.behaviours[source]([node.piece() for node in nodes if node])
        if pieces is not None:
            response = Pieces(request.id, tuple(pieces), self.requests_max)
            loop = asyncio.get_running_loop()
            loop.call_later(self.delays_s[source], self._deliver_twice, source, response)

    def _deliver_twice(self, source: NodeId, response: Pieces) -> None:
        self.in_flight[source] -= 1
        self.fetcher.on_pieces(source, response)
        self.fetcher.on_pieces(source, response)

    async def fetch(
        self, tree: InnerNode = TREE, present: InnerNode = EMPTY, *, is_obsolete: bool = False
    ) -> None:
        """Fetch a tree, and check that all of it has arrived."""
        self._tree = tree
        async with asyncio.timeout(60):
            fetched = await self.fetcher.fetch(tree.digest, present, lambda: is_obsolete)
        assert [it.piece() for it in nodes_of(fetched)] == [it.piece() for it in nodes_of(tree)]


@in_virtual_time
async def test_a_tree_is_fetched_from_all_sources_in_responses_of_any_size() -> None:
    sources = Sources(*[lambda pieces: pieces[:7]] * 3)
    await sources.fetch()
    assert sources.asked[:6] == ["n2", "n3", "n4"] * 2
    assert {it.total_bytes for it in sources.progress[1:]} == {TREE.size_bytes}
    assert sources.progress[-1].copied_bytes == TREE.size_bytes


@in_virtual_time
async def test_only_the_nodes_that_differ_are_fetched() -> None:
    sources = Sources()
    await sources.fetch(TREE, TREE)
    assert not sources.asked
    later = with_record(TREE, b"new")
    await sources.fetch(later, TREE)
    present = {node.digest for node in nodes_of(TREE)}
    differing = [node for node in nodes_of(later) if node.digest not in present]
    assert len(differing) == 3  # the root, a bucket and the record
    assert sources.fetcher.fetched_bytes == sum(len(node.piece()) for node in differing)
    assert sources.progress[-1].copied_bytes == sources.progress[-1].total_bytes == later.size_bytes


@in_virtual_time
@pytest.mark.parametrize(
    "forge",
    [lambda pieces: [*pieces[:-1], pieces[-1] + b"x"], lambda pieces: [*pieces, pieces[0]]],
    ids=["altered", "added"],
)
async def test_a_source_of_invalid_pieces_is_reported_and_left(forge: Behaviour) -> None:
    sources = Sources(n2=forge)
    await sources.fetch()
    assert sources.invalid == ["n2"]


@in_virtual_time
@pytest.mark.parametrize("behaviour", [silent, empty])
async def test_a_source_that_sends_nothing_is_left_but_not_reported(behaviour: Behaviour) -> None:
    sources = Sources(n2=behaviour)
    await sources.fetch()
    assert (sources.asked.count("n2"), sources.invalid) == (1, [])


@in_virtual_time
async def test_a_slow_source_gets_no_more_of_the_time_than_the_others() -> None:
    sources = Sources(*[lambda pieces: pieces[:1]] * 3)
    sources.delays_s["n2"] = 0.9 * TIMEOUT_S
    await sources.fetch()
    assert sources.asked.count("n2") == 1


@in_virtual_time
async def test_the_timeout_doubles_each_time_that_all_sources_have_failed() -> None:
    sources = Sources()
    sources.delays_s = dict.fromkeys(sources.delays_s, 3 * TIMEOUT_S)
    began = time.monotonic()
    await sources.fetch(InnerNode.of([EMPTY]))
    rounds_s = 3 * TIMEOUT_S + RETRY_S + 3 * 2 * TIMEOUT_S + RETRY_S
    assert time.monotonic() - began == pytest.approx(rounds_s + 3 * TIMEOUT_S, abs=0.01)


@in_virtual_time
async def test_an_obsolete_tree_is_abandoned_only_once_a_correct_source_fails() -> None:
    await Sources(n2=empty).fetch(is_obsolete=True)
    await Sources(n2=empty, n3=empty).fetch(is_obsolete=False)
    with pytest.raises(Abandoned):
        await Sources(n2=empty, n3=empty).fetch(is_obsolete=True)


@in_virtual_time
async def test_a_source_that_has_recovered_does_not_count_as_failing() -> None:
    """After its failure, n2 is asked again once the others have used up as much time."""

    def first(pieces: list[bytes]) -> list[bytes]:
        return pieces[:1]

    def fails_once_n2_has_recovered(pieces: list[bytes]) -> list[bytes]:
        return [] if sources.asked.count("n2") > 1 else pieces[:1]

    sources = Sources(in_turn(empty, first), fails_once_n2_has_recovered, first)
    sources.delays_s = dict.fromkeys(sources.delays_s, TIMEOUT_S / 2)
    await sources.fetch(is_obsolete=True)


@in_virtual_time
async def test_the_next_tree_keeps_the_pieces_but_not_the_failures_of_an_abandoned_one() -> None:
    def all_but_one(pieces: list[bytes]) -> list[bytes]:
        return pieces[:-1]

    sources = Sources(in_turn(correct, empty), in_turn(correct, empty), all_but_one)
    with pytest.raises(Abandoned):
        await sources.fetch(is_obsolete=True)
    before = sources.fetcher.fetched_bytes
    later = with_record(TREE, b"new")
    sources.behaviours = {"n2": correct, "n3": correct, "n4": empty}
    await sources.fetch(later, is_obsolete=True)
    assert sources.fetcher.fetched_bytes - before < later.size_bytes / 2
    assert sources.progress[-1].copied_bytes == later.size_bytes


@in_virtual_time
async def test_a_fetcher_keeps_no_nodes_of_a_tree_that_it_has_returned() -> None:
    sources = Sources()
    await sources.fetch()
    assert not sources.fetcher._known


def only_first(pieces: list[bytes]) -> list[bytes]:
    return pieces[:1]


@pytest.mark.parametrize(("announced", "sent"), [(1, 1), (4, 4), (1 << 40, REQUESTS_MAX), (-1, 1)])
@in_virtual_time
async def test_a_source_gets_as_many_requests_as_it_lets_wait(announced: int, sent: int) -> None:
    """A further one would replace the oldest, whose response would then time out."""
    sources = Sources(*[only_first] * 3)
    sources.requests_max = announced
    await sources.fetch()
    assert max(sources.most_in_flight[name] for name in sources.behaviours) == sent
    assert sources.most_in_flight[None] >= 3


@in_virtual_time
async def test_slow_responses_are_requested_one_by_one() -> None:
    """The sources may share a narrow link, on which three responses at once would all time out."""
    sources = Sources(*[only_first] * 3)
    sources.requests_max = REQUESTS_MAX
    sources.delays_s = dict.fromkeys(sources.delays_s, 0.55)
    await sources.fetch()
    assert sources.most_in_flight[None] == 1


@in_virtual_time
async def test_the_timeout_grows_although_each_tree_is_obsolete_before_it_has_arrived() -> None:
    """Two timeouts abandon a tree, so the third source is never asked for it."""
    sources = Sources()
    sources.delays_s = dict.fromkeys(sources.delays_s, 1.5 * TIMEOUT_S)
    with pytest.raises(Abandoned):
        await sources.fetch(is_obsolete=True)
    await sources.fetch(is_obsolete=True)
