"""Which class does a failure detector belong to, under each model of links?

A class is a kind of completeness (a failed node is suspected by all, or by some) and a kind of
accuracy (live nodes are not suspected). A detector counts as a member if no seed of the model
violates either. What holds eventually is checked while the model still applies: faults do not end.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, section 2, figure 1.
"""

import operator
import random
from collections.abc import Collection, Sequence

import msgspec

from quorate._util import terminal
from quorate.kernel import Property
from quorate.properties.detection import (
    completeness,
    eventual_accuracy,
    eventual_weak_accuracy,
    strong_accuracy,
    weak_accuracy,
    weak_completeness,
)
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.fault_options import Timing
from quorate.workbench.sim.fault_schedule import Act, Action, conduct
from quorate.workbench.sim.faults import Faults
from quorate.workbench.studies.detectors.quality import DETECTORS, NODES, STEPS_MAX, Detector

CLASSES = {
    (True, True, True): "P",
    (True, True, False): "S",
    (True, False, True): "◇P",
    (True, False, False): "◇S",
    (False, True, True): "Q",
    (False, True, False): "W",
    (False, False, True): "◇Q",
    (False, False, False): "◇W",
}
"""The name of each class, by three flags: strong completeness, perpetual and strong accuracy."""

NONE = "none"
COMPLETENESS = {True: completeness, False: weak_completeness}
ACCURACY = {
    (True, True): strong_accuracy,
    (True, False): weak_accuracy,
    (False, True): eventual_accuracy,
    (False, False): eventual_weak_accuracy,
}
EVENTUAL = tuple(
    prop for prop in (*COMPLETENESS.values(), *ACCURACY.values()) if prop is not strong_accuracy
)
SEEDS = 10
NAMES = tuple(f"n{i}" for i in range(1, NODES + 1))
STOPS, *LIVE = reversed(NAMES)
FIRST_MS = 1_000
REST_MS = 1_000
LOOK_MS = 200
OUTAGES = 6


class Model(msgspec.Struct, frozen=True):
    """A model of the network, under which detectors are classified.

    `faults` are the random faults, and `acts` the scripted ones. Eventual properties are checked at
    `look_ms`. In every model, one node stops permanently.
    """

    name: str
    means: str
    faults: Faults
    acts: tuple[Act, ...] = ()
    look_ms: int = 60_000


def _outages(within_reach: tuple[str, ...]) -> tuple[tuple[Act, ...], int]:
    """Script outages that cut off one node after another, each for twice as long as the last.

    No outage is permanent, but the last one is longer than any timeout. The nodes `within_reach`
    are never cut off. Returns the acts, and a time in ms just after the last outage, at which to
    check the properties.
    """
    apart = tuple(node for node in NAMES if node not in within_reach)
    cut_off = sorted(node for node in LIVE if node in apart)
    acts: list[Act] = []
    at_ms = 3_000
    long_ms = FIRST_MS

    for number in range(OUTAGES):
        node = cut_off[number % len(cut_off)]
        others = tuple(other for other in apart if other != node)
        acts.append(Act(do=Action.PARTITION, at_ms=at_ms, sides=((node,), others)))
        acts.append(Act(do=Action.HEAL, at_ms=at_ms + long_ms))
        at_ms = at_ms + long_ms + REST_MS
        long_ms = 2 * long_ms
    return tuple(acts), at_ms - REST_MS + LOOK_MS


ALL_CUT, ALL_LOOK_MS = _outages(())
SOME_CUT, SOME_LOOK_MS = _outages(("n1",))

MODELS = (
    Model(
        "synchronous",
        "messages take at most 2 ms, and timeouts are set for that",
        Faults(timing=Timing.SYNCHRONOUS),
    ),
    Model(
        "partially synchronous",
        "after 5 s, messages take at most 300 ms, for which no timeout is set",
        Faults(timing=Timing.PARTIAL, gst_ms=5_000, delay_us=(1_000, 300_000)),
    ),
    Model(
        "asynchronous",
        "delays have no bound, one message in ten is lost, and one node after another is cut off, "
        "each time for twice as long",
        Faults(timing=Timing.ASYNCHRONOUS, drop=0.1),
        ALL_CUT,
        ALL_LOOK_MS,
    ),
    Model(
        "n1 always reachable",
        "as synchronous, but one node after another is cut off, each time for twice as long; n1 "
        "never is",
        Faults(timing=Timing.SYNCHRONOUS),
        SOME_CUT,
        SOME_LOOK_MS,
    ),
)

CLASSIFIED = (
    Detector("recovery notification", "heartbeat", {"patience": "endless"}, None),
    Detector(
        "ping, below the delay", "failure_detector", {"patience": "fixed", "wait_ms": 1}, None
    ),
    *DETECTORS,
)


class Membership(msgspec.Struct, frozen=True, kw_only=True):
    """The strongest classes that one detector belongs to under one model.

    `broken` maps each property that some seed violates to the first such seed.
    """

    detector: str
    model: str
    reaches: str
    seeds: int
    broken: dict[str, int]


def broken(detector: Detector, model: Model, seed: int, judged: tuple[Property, ...]) -> set[str]:
    """Simulate one run, and return the names of the properties in `judged` that it violates."""
    world = msgspec.structs.replace(detector.build(), properties=judged)
    stop_ms = random.Random(f"{seed}/stop").randrange(500, 2_500)
    acts = (Act(do=Action.STOP, at_ms=stop_ms, nodes=(STOPS,)), *model.acts)

    simulation = Simulation(world, seed, model.faults)
    simulation.start()
    conduct(simulation, acts, model.look_ms * 1000, STEPS_MAX)
    for prop in judged:
        simulation.monitor.check_at_end(prop.name)
    return simulation.monitor.broken


def strongest(lost: Collection[str]) -> str:
    """Name the strongest classes possible for a detector that violates the `lost` properties."""
    left = [
        parts
        for parts in CLASSES
        if not {COMPLETENESS[parts[0]].name, ACCURACY[parts[1:]].name} & set(lost)
    ]
    return (
        " and ".join(
            CLASSES[parts]
            for parts in left
            if not any(
                other != parts and all(map(operator.ge, other, parts, strict=False))
                for other in left
            )
        )
        or NONE
    )


def classify(detector: Detector, model: Model, seeds: int = SEEDS) -> Membership:
    """Find the strongest classes to which a detector belongs under a model, in all seeds."""
    first: dict[str, int] = {}
    for seed in range(seeds):
        # Strong accuracy is checked in a run of its own, since a violation ends the run.
        for judged in ((strong_accuracy,), EVENTUAL):
            for name in sorted(broken(detector, model, seed, judged)):
                first.setdefault(name, seed)

    return Membership(
        detector=detector.name,
        model=model.name,
        reaches=strongest(first),
        seeds=seeds,
        broken=first,
    )


SHORT = {
    "strong completeness": "SC",
    "weak completeness": "WC",
    "strong accuracy": "SA",
    "weak accuracy": "WA",
    "eventual strong accuracy": "◇SA",
    "eventual weak accuracy": "◇WA",
}


def show_classes(found: Sequence[Membership]) -> None:
    """Print the classes of every detector, and the properties that keep it from stronger ones."""
    _by_model("class", {(result.detector, result.model): result.reaches for result in found})
    print()
    for model in MODELS:
        terminal.say(f"{model.name}: {model.means}.")
    print()
    _by_model(
        "violated:by seed",
        {
            (result.detector, result.model): " ".join(
                f"{short}:{result.broken[name]}"
                for name, short in SHORT.items()
                if name in result.broken
            )
            for result in found
        },
    )
    terminal.say(", ".join(f"{short}: {name}" for name, short in SHORT.items()) + ".")


def _by_model(title: str, cells: dict[tuple[str, str], str]) -> None:
    terminal.table(
        (title, *(model.name for model in MODELS)),
        [
            (name, *(cells[name, model.name] or "–" for model in MODELS))
            for name in dict.fromkeys(detector for detector, _ in cells)
        ],
    )
