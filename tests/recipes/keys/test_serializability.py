"""Generated atomic functions run concurrently, and must look as if they had run one at a time.

A function is a list of steps on a dozen keys. What it writes depends on all that it has read. Each
writer also puts a marker, whose revision tells its place in the order of the commits. The check
replays the writers in that order on a dictionary, and demands the same observations. A function
without writes must have observed one of the states of that replay.
"""

import asyncio
import random
import zlib
from typing import NamedTuple

import pytest

from quorate import AsyncClient, Key, KeyRange
from quorate.recipes.keys.client_reads import ClientReads
from support.servers.etcd import Etcd
from support.simulator import run_seed, start_service
from support.waiting import HANG_S

KEYS = [f"k{letter}" for letter in "abcdefghijkl"]
READS = ["t.get", "get", "range", "count", "txn range", "txn count", "condition"]
CLIENTS = 3
CALLS_PER_CLIENT = 8


class Step(NamedTuple):
    kind: str
    key: str
    end: str = ""
    limit: int = 0
    reverse: bool = False


def generate(rng):
    """Return the steps of a function: up to three reads, and in four of five cases some writes."""
    steps = []
    for _ in range(rng.randint(1, 3)):
        start, end = sorted(rng.sample([*KEYS, "kz"], 2))
        steps.append(Step(rng.choice(READS), start, end, rng.randrange(3), rng.random() < 0.5))
    for _ in range(rng.choice([0, 1, 1, 2, 3])):
        write = Step(rng.choice(["put", "put", "delete"]), rng.choice(KEYS))
        steps.insert(rng.randint(1, len(steps)), write)
    return steps


def is_writer(steps):
    return any(step.kind not in READS for step in steps)


def value_after(observations):
    return b"%d" % zlib.crc32(repr(observations).encode())


async def read_store(client, t, step):
    def pairs(items):
        return [(item.key.decode(), item.value) for item in items]

    keys, page = KeyRange(step.key, step.end), {"limit": step.limit, "reverse": step.reverse}
    match step.kind:
        case "t.get":
            return await t.get(step.key, None)
        case "get":
            return (item := await client.get(step.key)) and item.value
        case "range":
            return pairs(await client.range(step.key, step.end, **page))
        case "count":
            return await client.count(step.key, step.end)
        case "txn range":
            return pairs((await client.txn(then=[keys.get(**page)])).results[0].items)
        case "txn count":
            return (await client.txn(then=[keys.count()])).results[0].count
        case "condition":
            return (await client.txn(Key(step.key).version > 0)).succeeded


def run_on_model(steps, state):
    """Return the observations of a function that runs alone on a dictionary, and the new state."""
    observations, after = [], dict(state)
    for step in steps:
        inside = [pair for pair in state.items() if step.key <= pair[0] < step.end]
        match step.kind:
            case "put":
                after[step.key] = value_after(observations)
            case "delete":
                after.pop(step.key, None)
            case "t.get":  # only this read sees the function's own writes
                observations.append(after.get(step.key))
            case "get":
                observations.append(state.get(step.key))
            case "range" | "txn range":
                observations.append(sorted(inside, reverse=step.reverse)[: step.limit or None])
            case "count" | "txn count":
                observations.append(len(inside))
            case "condition":
                observations.append(step.key in state)
    return observations, after


async def anomalies_of(seed, where=None):
    """Run the functions of a seed on a store. Returns what no serial order explains."""
    rng = random.Random(seed)
    functions = [generate(rng) for _ in range(CLIENTS * CALLS_PER_CLIENT)]
    observed = {}

    async def perform(t, client, number):
        observed[number] = observations = []
        for step in functions[number]:
            if step.kind == "put":
                t.put(step.key, value_after(observations))
            elif step.kind == "delete":
                t.delete(step.key)
            else:
                observations.append(await read_store(client, t, step))
        if is_writer(functions[number]):
            t.put(f"marker/{number}", number)

    def connect():
        return AsyncClient(where, namespace=f"seed{seed}", timeout=HANG_S)

    async def call_all(numbers):
        async with connect() as client:
            await asyncio.gather(*(client.atomic(perform)(client, number) for number in numbers))

    state = dict.fromkeys(rng.sample(KEYS, len(KEYS) // 2), b"0")
    async with connect() as client:
        await client.txn(then=[Key(key).put(value) for key, value in state.items()])
        await asyncio.gather(*(call_all(range(n, len(functions), CLIENTS)) for n in range(CLIENTS)))
        markers = sorted(await client.range(prefix="marker/"), key=lambda item: item.mod_revision)
        final = {item.key.decode(): item.value for item in await client.range(prefix="k")}

    anomalies, states = [], [state]
    for number in (int(marker.value) for marker in markers):
        expected, state = run_on_model(functions[number], state)
        states.append(state)
        if observed[number] != expected:
            anomalies.append((functions[number], observed[number], expected))
    for number, steps in enumerate(functions):
        possible = (run_on_model(steps, each)[0] for each in states)
        if not is_writer(steps) and observed[number] not in possible:
            anomalies.append((steps, observed[number]))
    assert len(markers) == sum(map(is_writer, functions))
    return anomalies if state == final else [*anomalies, (final, state)]


def simulated_anomalies(seed):
    async def scenario(world):
        start_service(world, ["n1"])
        return await world.host("app").run(anomalies_of, seed)

    return run_seed(scenario, seed).result


def ignore_ranges(monkeypatch):
    monkeypatch.setattr(ClientReads, "note_range", lambda *_: None)


def seed_counts(few, many):
    return pytest.mark.parametrize("seeds", [few, pytest.param(many, marks=pytest.mark.nightly)])


@seed_counts(10, 500)
def test_atomic_functions_are_serializable_on_simulated_hosts(seeds, monkeypatch):
    """The last lines are the control: the check must fail if a commit ignores ranges."""
    for seed in range(seeds):
        assert simulated_anomalies(seed) == [], seed
    ignore_ranges(monkeypatch)
    assert simulated_anomalies(0)


@pytest.mark.external
@seed_counts(5, 100)
def test_atomic_functions_are_serializable_on_etcd(seeds, monkeypatch):
    """The eight functions of a client start together, so they conflict at any speed."""
    with Etcd() as etcd:
        for seed in range(seeds):
            assert asyncio.run(anomalies_of(seed, etcd.url)) == [], seed
        ignore_ranges(monkeypatch)
        assert asyncio.run(anomalies_of(seeds, etcd.url))
