"""Searches for the requests that cost a replica most, and keeps them in corpus.json:

    PYTHONPATH=tests python -m campaigns.hostile.fuzzer [EXAMPLES [PROTOCOL]]

For each port, with and without a token, Hypothesis maximizes two figures: the processor time for
each byte, which limits a flood, and the longest pause, in which a replica cannot respond.
"""

import sys
import tempfile
from pathlib import Path

import hypothesis
import msgspec
from hypothesis import strategies as st

from campaigns.hostile.attacker import TARGETS, Attacker, Cost, Target, attacked_cluster
from campaigns.hostile.payloads import SHAPES, Attack, Wire

CORPUS = Path(__file__).with_name("corpus.json")
COUNTS = [1, 10, 60, 120, 500, 1_000, 4_000, 5_400, 10_000, 19_000, 58_000, 240_000, 1_000_000]
"""Sizes of all magnitudes, and those just below a limit, where accepted requests cost most."""
KEPT = 2
"""How many shapes are kept for each target and figure."""

Corpus = list[tuple[Target, list[Attack]]]


def load_corpus() -> Corpus:
    return msgspec.json.decode(CORPUS.read_bytes(), type=Corpus)


def per_byte(cost: Cost) -> float:
    return cost.cpu_s / cost.sent_bytes if cost.sent_bytes else 0.0


def pause(cost: Cost) -> float:
    return cost.pause_s


def search(attacker: Attacker, target: Target, examples: int) -> list[Attack]:
    """The most expensive attacks on one port, of different shapes."""
    costs: dict[Attack, Cost] = {}
    shapes = SHAPES[target.wire]
    counts = st.integers(0, len(COUNTS) - 1).map(COUNTS.__getitem__)

    @hypothesis.settings(
        max_examples=examples,
        deadline=None,
        database=None,
        suppress_health_check=list(hypothesis.HealthCheck),
    )
    @hypothesis.given(st.builds(Attack, st.sampled_from(shapes), counts, st.integers(0, 6)))
    def attempt(attack: Attack) -> None:
        if attack not in costs:
            costs[attack] = attacker.measure(target, attack)
        hypothesis.target(per_byte(costs[attack]), label="per byte")
        hypothesis.target(pause(costs[attack]), label="pause")

    # Begin with each shape, which a short search could miss, and with the earlier finds.
    seeds = {Attack(shape, *size) for shape in shapes for size in ((1, 0), (4_000, 1), (19_000, 0))}
    seeds.update(*(attacks for known, attacks in load_corpus() if known == target))
    for seed in sorted(seeds):
        attempt = hypothesis.example(seed)(attempt)
    attempt()
    found: list[Attack] = []
    for figure in (per_byte, pause):
        best = {it.shape: it for it in sorted(costs, key=lambda it: figure(costs[it]))}
        ranked = sorted(best.values(), key=lambda it: -figure(costs[it]))[:KEPT]
        for attack in ranked:
            print(target, attack, f"{figure.__name__} {figure(costs[attack]):.2g} s", flush=True)
        found += ranked
    return sorted(set(found))


def main(examples: int, protocols: list[str]) -> None:
    corpus = dict(load_corpus())
    for protocol in protocols:
        targets = [target for target in TARGETS if target.protocol == protocol]
        dashboard = any(target.wire is Wire.DASHBOARD for target in targets)
        with (
            tempfile.TemporaryDirectory() as directory,
            attacked_cluster(Path(directory), protocol, dashboard=dashboard) as attacker,
        ):
            corpus |= {target: search(attacker, target, examples) for target in targets}
    lines = b",\n".join(msgspec.json.encode((target, corpus[target])) for target in TARGETS)
    CORPUS.write_bytes(b"[\n%s\n]\n" % lines)


if __name__ == "__main__":
    main(int(sys.argv[1]) if sys.argv[1:] else 200, sys.argv[2:] or ["multi_paxos", "pbft"])
