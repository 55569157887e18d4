"""Properties: named predicates over outputs and states, which every executor can check.

A property that depends on the order of outputs across different nodes needs an `Observer`.

Source: Alpern and Schneider, Defining Liveness, Information Processing Letters 21(4) 1985.
"""

import enum
from collections.abc import Awaitable, Callable, Hashable, Iterator, Mapping
from typing import Self

import msgspec

from quorate.errors import UsageError
from quorate.kernel.actor import Actor
from quorate.kernel.values import NodeId, Output


class Kind(enum.Enum):
    """When a property must hold."""

    ALWAYS = "always"
    SOMETIMES = "sometimes"
    AT_REST = "at rest"
    EVENTUALLY = "eventually"


class Observer(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """A state machine that sees the outputs of all nodes, in the order in which they are emitted.

    In a `GlobalState`, outputs are ordered only within each node. A property that depends on the
    order between nodes, such as linearizability, reads an observer instead. Observers are
    immutable, like messages, and the nodes do not know of them.

    Attributes:
        me: The name of the observer in `GlobalState.actors`.
    """

    me: NodeId

    def see(self, node: NodeId, output: Output) -> Self:
        """Take note of an output. Subclasses define this, without side effects.

        Args:
            node: The role that emitted the output.
            output: The output, which the role may have emitted before.

        Returns:
            The observer's next state.
        """
        raise NotImplementedError


class GlobalState(msgspec.Struct, frozen=True, gc=False):
    """The state of a run as a property sees it.

    A node that is temporarily down appears in the state that it had before, because other nodes
    cannot distinguish it from a slow node. The roles of a node that has stopped permanently are
    left out.

    Attributes:
        actors: The roles and observers, by name.
        emitted: All outputs so far, each paired with the role that emitted it. The outputs of each
            node are in the order in which they were emitted.
    """

    actors: Mapping[NodeId, Actor | Observer]
    emitted: tuple[tuple[NodeId, Output], ...]

    def outputs[A](self, cls: type[A]) -> list[tuple[NodeId, A]]:
        """Select the outputs of one type.

        Args:
            cls: A subclass of `Output`.

        Returns:
            Pairs of a role and an output that it has emitted.
        """
        return [emitted for emitted in self.emitted if isinstance(emitted[1], cls)]  # type: ignore[misc]

    def roles[A](self, cls: type[A]) -> Iterator[A]:
        """Select the actors of one type.

        Args:
            cls: A subclass of `Actor` or `Observer`.

        Returns:
            Their current states.
        """
        return (actor for actor in self.actors.values() if isinstance(actor, cls))


class Property(msgspec.Struct, frozen=True):
    """A named predicate, and when it must hold.

    Make one with `always`, `sometimes`, `at_rest` or `eventually`.

    Attributes:
        name: The name in verdicts.
        kind: When it must hold.
        holds: The predicate.
        per: Splits the outputs into groups that are judged separately.
        reads_actors: Whether the predicate reads actors or observers, not just outputs.
        nodes: Whether it matters which node emitted an output.
    """

    name: str
    kind: Kind
    holds: Callable[[GlobalState], bool]
    per: Callable[[Output], Hashable] | None = None
    reads_actors: bool = False
    nodes: bool = True

    def holds_in(self, state: GlobalState) -> bool:
        """Evaluate the predicate, for each group of outputs.

        Args:
            state: The state of a run.

        Returns:
            Whether the predicate is true for all groups.

        Raises:
            UsageError: If the predicate returns something that is always true, such as a generator.
        """
        groups = [state] if self.per is None else grouped(self.per, state)
        return all(truth(self.name, self.holds(group)) for group in groups)


def grouped(per: Callable[[Output], Hashable], state: GlobalState) -> list[GlobalState]:
    """Group the outputs of `state` by the key that `per` returns, and return a state per group.

    Outputs whose key is None are left out. Each of the states has all actors.
    """
    groups: dict[Hashable, list[tuple[NodeId, Output]]] = {}
    for node, output in state.emitted:
        if (about := per(output)) is not None:
            groups.setdefault(about, []).append((node, output))
    return [GlobalState(state.actors, tuple(group)) for group in groups.values()]


def truth(name: str, answer: object) -> bool:
    """Convert the result of the predicate of the property `name` to a bool.

    Raise UsageError for a result that is true whatever the state is, such as a generator.
    """
    if answer is True or answer is False:
        return answer
    has_bools = isinstance(answer, list | tuple | set) and any(
        type(item) is bool for item in answer
    )
    if callable(answer):
        advice = "add the parentheses to call the function"
    elif has_bools or isinstance(answer, Iterator | Awaitable):
        advice = "use all(…) or any(…)"
    else:
        return bool(answer)
    raise UsageError(
        f"property {name!r} must return a bool, got {type(answer).__name__} (always true): {advice}"
    )


def always(
    name: str,
    holds: Callable[[GlobalState], bool],
    per: Callable[[Output], Hashable] | None = None,
    reads_actors: bool = False,
    nodes: bool = True,
) -> Property:
    """Declare an invariant, which holds in every state of every run.

    Args:
        name: The name of the property in verdicts, unique in its world.
        holds: The predicate, which gets a `GlobalState`.
        per: Gives each output a key, or None to leave it out. The predicate is evaluated separately
            for the outputs of each key. For example, if the key is a slot of a log, checking
            agreement on one slot does not get slower as the log grows.
        reads_actors: Whether `holds` reads the state of actors or observers. Setting this only
            saves time: otherwise the checker detects such a read itself, and restarts its search.
        nodes: False if it does not matter which node emitted an output.

    Returns:
        A property for `World.properties`.

    Example:
        >>> from quorate.workbench import Output, GlobalState, always
        >>> class Decided(Output, frozen=True):
        ...     value: str
        >>> agreement = always(
        ...     "agreement",
        ...     lambda state: len({out.value for _, out in state.outputs(Decided)}) <= 1,
        ... )
        >>> agreement.holds_in(GlobalState({}, (("n1", Decided("a")), ("n2", Decided("b")))))
        False
    """
    return Property(name, Kind.ALWAYS, holds, per, reads_actors, nodes)


def sometimes(
    name: str, holds: Callable[[GlobalState], bool], reads_actors: bool = False
) -> Property:
    """Declare that some state of some run satisfies a predicate.

    Use such a property to show that the system can make progress. Invariants cannot show this,
    because they also hold in a system that does nothing.

    Args:
        name: The name of the property in verdicts, unique in its world.
        holds: The predicate, which gets a `GlobalState`.
        reads_actors: Whether `holds` reads the state of actors or observers. Setting this only
            saves time: otherwise the checker detects such a read itself, and restarts its search.

    Returns:
        A property for `World.properties`.
    """
    return Property(name, Kind.SOMETIMES, holds, None, reads_actors)


def at_rest(
    name: str, holds: Callable[[GlobalState], bool], reads_actors: bool = False
) -> Property:
    """Declare that a predicate holds in every state in which nothing more can happen.

    Args:
        name: The name of the property in verdicts, unique in its world.
        holds: The predicate, which gets a `GlobalState`.
        reads_actors: Whether `holds` reads the state of actors or observers. Setting this only
            saves time: otherwise the checker detects such a read itself, and restarts its search.

    Returns:
        A property for `World.properties`.
    """
    return Property(name, Kind.AT_REST, holds, None, reads_actors)


def eventually(
    name: str, holds: Callable[[GlobalState], bool], reads_actors: bool = False
) -> Property:
    """Declare that a predicate holds from some point on in every fair run.

    A simulated run is finite, so the simulator instead requires the predicate to hold for a
    sustained period after the last fault.

    Args:
        name: The name of the property in verdicts, unique in its world.
        holds: The predicate, which gets a `GlobalState`.
        reads_actors: Whether `holds` reads the state of actors or observers. Setting this only
            saves time: otherwise the checker detects such a read itself, and restarts its search.

    Returns:
        A property for `World.properties`.
    """
    return Property(name, Kind.EVENTUALLY, holds, None, reads_actors)
