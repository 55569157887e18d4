"""Exact symmetry: permutations of interchangeable nodes, and the states that they relate.

A permutation of the nodes that a world declares interchangeable renames them in local states,
messages, outputs and observers. States that are permutations of each other form an orbit, and a
search need only continue from one state of each orbit. That is sound if every step commutes with
every permutation. This is never assumed: before a search uses a step, the step is compared with its
image under each generator of the group, and so are these images in turn.

Canonical  Each block of names gets a signature: the sum of a weight for each component of a state
           (local state, message, observers). Two components have equal weights for a block if a
           permutation that fixes the block maps one to the other. Signatures are permuted with
           their blocks. So the images of a state with ascending signatures are the same for its
           whole orbit, and the smallest of them is the representative. If swapping two blocks
           leaves the state unchanged, only one order is tried, because both images are equal.
Source     Clarke, Enders, Filkorn and Jha, Exploiting Symmetry in Temporal Logic Model Checking,
           FMSD 9(1/2) 1996; Ip and Dill, Better Verification Through Symmetry, FMSD 9(1/2) 1996.
"""

import hashlib
from collections.abc import Callable, Iterator, Sequence
from itertools import product

from quorate.errors import UsageError
from quorate.kernel import Actor, NodeId
from quorate.kernel.formatting import brief
from quorate.kernel.process import roles_of
from quorate.workbench.modelcheck.evaluator import Locals
from quorate.workbench.modelcheck.symmetry.renaming import ConfiguredLists, Renaming
from quorate.workbench.modelcheck.world_model import Model

Element = tuple[tuple[int, ...], ...]
"""A permutation: for each group, the new place of each of its blocks."""

Component = tuple[int, int]
"""A part of a state by number: (process, local state), (ENVELOPE, envelope) or (OBSERVERS, …)."""

ENVELOPE = -1
OBSERVERS = -2
SYMMETRY_ADVICE = (
    "nodes cannot be permuted if an actor compares their names, or if their order is visible; "
    "remove them from World.symmetry, or check without symmetry"
)


class Permutation:
    """One permutation of interchangeable nodes, which renames them in states and messages.

    States and messages are given by their numbers in the model, and the results are cached.
    """

    def __init__(self, model: Model, renaming: Renaming) -> None:
        self._model = model
        self.renaming = renaming
        index = {initial.me: number for number, initial in enumerate(model.initials)}
        for initial in model.initials:
            if renaming(initial.me) not in index:
                raise UsageError(
                    f"symmetry must exchange processes with processes, got {renaming(initial.me)}"
                )
        self.process = tuple(index[renaming(initial.me)] for initial in model.initials)
        self._locals: list[dict[int, int]] = [{} for _ in model.initials]
        self._envelopes: dict[int, int] = {}
        self._observers: dict[int, int] = {}
        self._emitted: dict[int, int] = {}

    def __str__(self) -> str:
        pairs = (f"{old}→{new}" for old, new in sorted(self.renaming.names.items()))
        return f"not symmetric under {', '.join(pairs)}"

    def local(self, process: int, local: int) -> int:
        """Rename the nodes in a local state of `process`, and return the number of the result.

        The result is a local state of the process to which the permutation maps `process`.
        """
        table = self._locals[process]
        if local not in table:
            renamed = self.renaming.local(self._model.locals[process][local])
            table[local] = self._model.intern(self.process[process], renamed)
        return table[local]

    def envelope(self, envelope: int) -> int:
        """Return the number of an envelope after its nodes have been renamed."""
        if envelope not in self._envelopes:
            src, to, msg = self._model.envelopes[envelope]
            renamed = (self.renaming(src), self.renaming(to), self.renaming(msg))
            self._envelopes[envelope] = self._model.envelope(renamed)
        return self._envelopes[envelope]

    def observers(self, observers: int) -> int:
        """Return the number of a joint state of the observers after renaming its nodes."""
        if observers not in self._observers:
            known = self._model.observers
            renamed = {(one := self.renaming(old)).me: one for old in known.states[observers]}
            names = [one.me for one in known.states[0]]
            if set(names) != set(renamed):
                raise UsageError(
                    f"symmetry must exchange observers with observers, got {sorted(renamed)}"
                )
            self._observers[observers] = known.intern(tuple(renamed[name] for name in names))
        return self._observers[observers]

    def emitted(self, emitted: int) -> int:
        """Return the number of a sequence of outputs after its nodes have been renamed."""
        if emitted not in self._emitted:
            known = self._model.observers
            self._emitted[emitted] = known.number(self.renaming.emitted(known.emitted[emitted]))
        return self._emitted[emitted]

    def states(self, locals: Locals, observers: int) -> tuple[Locals, int]:
        """Apply the permutation to the local states of all processes, and to the observers."""
        renamed = [0] * len(locals)
        for process, local in enumerate(locals):
            renamed[self.process[process]] = self.local(process, local)
        return tuple(renamed), self.observers(observers)

    def component(self, component: Component) -> Component:
        """Apply the permutation to a local state, an envelope or a state of the observers."""
        kind, number = component
        if kind == ENVELOPE:
            return kind, self.envelope(number)
        if kind == OBSERVERS:
            return kind, self.observers(number)
        return self.process[kind], self.local(kind, number)


class Symmetry:
    """The group of all permutations of the nodes that a world declares interchangeable."""

    def __init__(self, model: Model) -> None:
        self._model = model
        self.groups = model.world.symmetry
        _validate_groups(self.groups)
        names = frozenset(name for group in self.groups for block in group for name in block)
        self._lists = ConfiguredLists(model.world, names)
        self._known: dict[Element, Permutation] = {}
        self.identity: Element = tuple(tuple(range(len(group))) for group in self.groups)
        self.generators = tuple(self._generators())
        self.blocks = [(g, b) for g, group in enumerate(self.groups) for b in range(len(group))]
        self._weights: dict[Component, tuple[int, ...]] = {}
        self._orbits = 0
        for element in self.generators:
            self._require_symmetric_start(self.permutation(element))

    def permutation(self, element: Element) -> Permutation:
        """Return the `Permutation` that applies a group element to states and messages."""
        found = self._known.get(element)
        if found is None:
            renamed = {
                old: new
                for group, places in zip(self.groups, element, strict=True)
                for block, place in zip(group, places, strict=True)
                for old, new in zip(block, group[place], strict=True)
            }
            found = self._known[element] = Permutation(self._model, Renaming(renamed, self._lists))
        return found

    def weights(self, component: Component) -> tuple[int, ...]:
        """Return the 64-bit weight that a component adds to the signature of each of `blocks`."""
        found = self._weights.get(component)
        if found is None:
            self._weigh(component)
            found = self._weights[component]
        return found

    def sorting_elements(
        self, signatures: Sequence[int], is_fixed_by: Callable[[Element], bool]
    ) -> Iterator[Element]:
        """Yield the permutations that put the signatures of a state in ascending order.

        Some permutations that are certain to give the same image as another are left out.
        `is_fixed_by` tells whether a permutation leaves the state unchanged.
        """
        per_group = []
        first = 0
        for number, group in enumerate(self.groups):
            mine = signatures[first : first + len(group)]
            first += len(group)
            classes: dict[int, list[int]] = {}
            for block in range(len(group)):
                classes.setdefault(mine[block], []).append(block)
            ways = [self._class_orders(number, classes[s], is_fixed_by) for s in sorted(classes)]
            per_group.append([_inverted(sum(parts, ())) for parts in product(*ways)])
        yield from product(*per_group)

    def exchange(self, group: int, one: int, other: int) -> Element:
        """Return the permutation that swaps two blocks of node names within a symmetry group."""
        places = list(self.identity[group])
        places[one] = other
        places[other] = one
        return (*self.identity[:group], tuple(places), *self.identity[group + 1 :])

    def _class_orders(
        self, group: int, blocks: list[int], is_fixed_by: Callable[[Element], bool]
    ) -> list[tuple[int, ...]]:
        """Return the orders of `blocks` that must be tried to find a state's canonical form.

        A block holds node names that are permuted together. If swapping two blocks leaves the state
        unchanged, as `is_fixed_by` reports, only one of their two orders is included.
        """
        twins: list[list[int]] = []
        for block in blocks:
            for alike in twins:
                if is_fixed_by(self.exchange(group, alike[0], block)):
                    alike.append(block)
                    break
            else:
                twins.append([block])
        return list(_arrangements(twins))

    def _generators(self) -> Iterator[Element]:
        for number, group in enumerate(self.groups):
            if len(group) > 1:
                yield self.exchange(number, 0, 1)
            if len(group) > 2:
                cycle = (*range(1, len(group)), 0)
                yield (*self.identity[:number], cycle, *self.identity[number + 1 :])

    def _weigh(self, component: Component) -> None:
        """Assign weights to a component and to all of its images.

        Two pairs of a component and a block get the same weight if a permutation maps one pair to
        the other.
        """
        orbits: dict[tuple[Component, tuple[int, int]], int] = {}
        members = {component}
        for first in self.blocks:
            if (component, first) in orbits:
                continue
            self._orbits += 1
            orbits[component, first] = self._orbits
            todo = [(component, first)]
            while todo:
                part, (group, block) = todo.pop()
                for element in self.generators:
                    pair = (
                        self.permutation(element).component(part),
                        (group, element[group][block]),
                    )
                    if pair not in orbits:
                        orbits[pair] = self._orbits
                        members.add(pair[0])
                        todo.append(pair)
        for member in members:
            self._weights[member] = tuple(_weight(orbits[member, b]) for b in self.blocks)

    def _require_symmetric_start(self, permutation: Permutation) -> None:
        """Raise UsageError unless the permutation maps the initial states to each other."""
        initials = self._model.initials
        for number, initial in enumerate(initials):
            target = initials[permutation.process[number]]
            renamed = permutation.renaming(initial)
            if renamed != target:
                raise UsageError(
                    f"{permutation}: {_difference(renamed, target)}; a block of World.symmetry "
                    "must list all names that belong together"
                )
            if self._model.crashable[number] != self._model.crashable[permutation.process[number]]:
                raise UsageError(
                    f"interchangeable nodes must both be crashable or both not, but {initial.me} "
                    f"and {target.me} differ ({permutation})"
                )
        if permutation.observers(0) != 0:
            raise UsageError(f"{permutation}: the observers differ once renamed; {SYMMETRY_ADVICE}")


def compose(second: Element, first: Element) -> Element:
    """Return the permutation that applies `first` and then `second`."""
    return tuple(tuple(s[place] for place in f) for s, f in zip(second, first, strict=True))


def _validate_groups(groups: tuple[tuple[tuple[NodeId, ...], ...], ...]) -> None:
    if not groups:
        raise UsageError(
            "symmetry reduction requires World.symmetry: list the interchangeable nodes there"
        )
    names = [name for group in groups for block in group for name in block]
    twice = sorted({name for name in names if names.count(name) > 1})
    if twice:
        raise UsageError(f"symmetry must name each node only once, got {twice[0]!r} twice")
    for group in groups:
        if len({len(block) for block in group}) > 1 or not all(group):
            raise UsageError(
                "the blocks of a group in symmetry must be non-empty and of equal length, got "
                f"{group!r}"
            )


def _difference(renamed: Actor, target: Actor) -> str:
    for one, other in zip(roles_of(renamed), roles_of(target), strict=False):
        for field in other.__struct_fields__:
            mine = getattr(one, field, None)
            theirs = getattr(other, field)
            if mine != theirs:
                return f"{other.me} begins with {field} {brief(theirs)}, not {brief(mine)}"
    return f"{target.me} is of another kind"


def _arrangements(twins: list[list[int]]) -> Iterator[tuple[int, ...]]:
    """Yield every interleaving of the lists of blocks that keeps the order within each list."""
    if not any(twins):
        yield ()
    for number, alike in enumerate(twins):
        if alike:
            rest = [*twins[:number], alike[1:], *twins[number + 1 :]]
            for order in _arrangements(rest):
                yield (alike[0], *order)


def _inverted(order: tuple[int, ...]) -> tuple[int, ...]:
    """Invert an order of blocks, so that the result holds the position of each block."""
    places = [0] * len(order)
    for place, block in enumerate(order):
        places[block] = place
    return tuple(places)


def _weight(orbit: int) -> int:
    """Hash an orbit's number to 64 bits, so that sums of different weights rarely collide."""
    return int.from_bytes(hashlib.blake2b(orbit.to_bytes(8), digest_size=8).digest())
