"""Specifications in the style of TLA+: variables, and actions that give the possible next states.

    class DieHard(Spec):
        small: int = 0
        big: int = 0

        @action
        def pour(self) -> States:
            poured = min(self.small, 5 - self.big)
            return self.replace(small=self.small - poured, big=self.big + poured)

        @always
        def unsolved(self) -> bool:
            return self.big != 4

`quorate check FILE.py` explores every state, as does `quorate.workbench.check_spec`.

Variables hold immutable values. Keep the state of single processes in a Map and messages in a
frozenset. The checker tracks each entry separately, and runs an action again only if an entry that
it reads has changed. Maps and frozensets in a state iterate in ascending order, so that equal
states behave equally: `next(iter(nodes))` is always the least node, like one fixed CHOOSE of TLA+.
"""

import copy
import enum
import sys
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from functools import partial
from inspect import CO_OPTIMIZED, Parameter, Signature
from itertools import product
from types import MethodType
from typing import (
    Any,
    ClassVar,
    NamedTuple,
    NoReturn,
    Self,
    dataclass_transform,
    overload,
)

from quorate import kernel
from quorate._util.comparison import first_difference
from quorate._util.introspection import declared_annotations, signature_of
from quorate.errors import UsageError
from quorate.kernel.maps import Map
from quorate.workbench.equal_values import SortedSet, with_sets_as

__all__ = [
    "Fairness", "Map", "Property", "PropertyKind", "Spec", "States", "action", "always",
    "always_eventually", "at_rest", "eventually", "eventually_always", "every_step", "leads_to",
    "mutant", "refines", "sometimes",
]  # fmt: skip

Function = Callable[..., Any]

type States = Any
"""What an action returns: the next state, an iterable of several, or None if it is not enabled.

`initial` returns an iterable. The type is Any, because only then do type checkers accept a function
that may end without a return."""


class Fairness(enum.StrEnum):
    """When an action must be taken. Only steps that change the state count.

    Attributes:
        WEAK: The action must eventually be taken if it stays enabled from some point on.
        STRONG: The action must eventually be taken if it is enabled again and again, even with
            interruptions.
    """

    WEAK = "weak"
    STRONG = "strong"


class PropertyKind(enum.StrEnum):
    """When a property of a specification must hold.

    Attributes:
        ALWAYS: In every state.
        SOMETIMES: In some state.
        AT_REST: In every state that no action changes.
        EVERY_STEP: For every step that changes the state.
        EVENTUALLY: At least once in every fair run.
        EVENTUALLY_ALWAYS: From some point on in every fair run.
        ALWAYS_EVENTUALLY: Again and again in every fair run.
        LEADS_TO: At or after each state in which another predicate holds, in every fair run.
        REFINES: Every fair run maps to a fair run of another specification.
    """

    ALWAYS = "always"
    SOMETIMES = "sometimes"
    AT_REST = "at rest"
    EVERY_STEP = "every step"
    EVENTUALLY = "eventually"
    EVENTUALLY_ALWAYS = "eventually always"
    ALWAYS_EVENTUALLY = "always eventually"
    LEADS_TO = "leads to"
    REFINES = "refines"


LIVENESS_KINDS = (
    PropertyKind.EVENTUALLY,
    PropertyKind.EVENTUALLY_ALWAYS,
    PropertyKind.ALWAYS_EVENTUALLY,
    PropertyKind.LEADS_TO,
)


class FairnessCondition(NamedTuple):
    """One fairness assumption, which is satisfied by taking any of the steps that it covers."""

    name: str
    fairness: Fairness


class Label(NamedTuple):
    """Describes a step between two states.

    Attributes:
        name: The name of the action, with its arguments.
        condition: The fairness condition that the step satisfies, if any.
        breaks: The names of the `every_step` properties that the step violates, if they were
            evaluated.
    """

    name: str
    condition: FairnessCondition | None
    breaks: tuple[str, ...] = ()


class Declaration:
    """An action or a property, which applies once for each combination of its arguments.

    `domains` maps each argument to its possible values, or to a function of the specification that
    returns them. A declaration can be called like the method that it was made from.
    """

    def __init__(self, function: Function, domains: dict[str, Any]) -> None:
        self.name: str = getattr(function, "__name__", "")
        self.__name__ = self.name
        self.__doc__ = function.__doc__
        self.__wrapped__ = function
        self.domains: dict[str, Any] = {
            name: _values(name, domain) for name, domain in domains.items()
        }
        # A class body can lose a declaration, for example by using its name twice. Leave a record
        # there, so that `Spec.__init_subclass__` notices.
        frame = sys._getframe()
        while frame.f_back and frame.f_code.co_flags & CO_OPTIMIZED:
            frame = frame.f_back
        if "__qualname__" in frame.f_locals:
            frame.f_locals.setdefault("__declarations__", []).append((frame.f_lineno, self))

    def __get__(self, state: Spec | None, owner: type | None = None) -> Any:
        return self if state is None else MethodType(self, state)

    def __call__(self, /, *arguments: Any, **given: Any) -> Any:
        return self.__wrapped__(*arguments, **given)

    def choices(self, state: Spec) -> Iterator[dict[str, Any]]:
        """List every combination of arguments.

        Args:
            state: The state from which to read constants, if an argument's values depend on them.

        Returns:
            For each combination, the values by name.
        """
        values = [domain(state) if callable(domain) else domain for domain in self.domains.values()]
        return (dict(zip(self.domains, chosen, strict=True)) for chosen in product(*values))


class Action(Declaration):
    """A named part of the next-state relation."""

    def __init__(
        self,
        function: Function,
        domains: dict[str, Any],
        fair: bool | str,
        fair_per: tuple[str, ...] | None,
    ) -> None:
        _require_arguments(function, 1, domains)
        super().__init__(function, domains)
        self.function = function
        if not isinstance(fair, bool) and fair not in tuple(Fairness):
            raise UsageError(f"fair of {self.name} must be True, 'weak' or 'strong', got {fair!r}")
        self.fairness = Fairness("weak" if fair is True else fair) if fair else None
        self.fair_per = tuple(domains) if fair_per is None else fair_per
        if fair_per is not None and not fair:
            raise UsageError(f"fair_per of {self.name} requires fair: add fair=True")
        if isinstance(self.fair_per, str) or not domains.keys() >= set(self.fair_per):
            raise UsageError(
                f"fair_per of {self.name} must be a tuple of names from {(*domains,)}, got "
                f"{fair_per!r}"
            )

    def label(self, given: dict[str, Any]) -> Label:
        """Return the label of the steps that this action takes with the arguments `given`."""
        name = _with_arguments(self.name, given.values())
        if self.fairness is None:
            return Label(name, None)
        group = _with_arguments(self.name, [given[parameter] for parameter in self.fair_per])
        return Label(name, FairnessCondition(group, self.fairness))

    def successors(self, state: Spec, given: dict[str, Any]) -> Iterable[Any]:
        """Return the states to which this action leads from `state` with the arguments `given`."""
        found = self.function(state, **given)
        return () if found is None else _results(found)

    def __call__(self, /, *arguments: Any, **given: Any) -> Any:
        found = self.function(*arguments, **given)
        return _NextStates(_results(found)) if isinstance(found, Generator) else found


class _NextStates(Iterator[Any]):
    """The states that an action yields. Unlike a generator, it is false if there are none."""

    def __init__(self, states: Iterable[Any]) -> None:
        self._states = list(states)
        self._iterator = iter(self._states)

    def __next__(self) -> Any:
        return next(self._iterator)

    def __bool__(self) -> bool:
        return bool(self._states)


def _results(found: Any) -> Iterable[Any]:
    """Convert the return value of an action, of `initial` or of `next` to an iterable."""
    if found is None:
        return ()
    if isinstance(found, Generator):
        return _yielded_and_returned(found)
    is_named_step = type(found) is tuple and len(found) == 2 and isinstance(found[0], str)
    return found if isinstance(found, Iterable) and not is_named_step else (found,)


def _yielded_and_returned(generator: Generator[Any, None, Any]) -> Iterator[Any]:
    # A function that yields in one branch is a generator in all branches, and a `for` loop over it
    # discards the value of a `return`. That step would silently be missing from the search.
    returned = yield from generator
    yield from _results(returned)


def _with_arguments(name: str, values: Iterable[Any]) -> str:
    arguments = [str(value) for value in values]
    return f"{name}({', '.join(arguments)})" if arguments else name


def _require_arguments(function: Function, states: int, domains: dict[str, Any]) -> None:
    """Raise UsageError unless `function` accepts `states` states and the names in `domains`."""
    if not callable(function) or isinstance(function, Property):  # formulas cannot be nested
        raise UsageError(
            f"an action or a property must be made from a function, got {type(function).__name__}"
        )
    try:
        signature_of(function).bind(*[None] * states, **domains)
    except TypeError as error:
        raise UsageError(
            f"the declaration of {getattr(function, '__name__', function)} must list the values "
            f"of each argument ({error})"
        ) from None


def _values(name: str, given: Any) -> Any:
    if callable(given) and not isinstance(given, Iterable):  # an Enum is callable, too
        return given
    if isinstance(given, str) or not isinstance(given, Iterable):
        raise UsageError(
            f"{name} must be a collection of values, got {given!r}: write {name}=({given!r},)"
        )
    return tuple(given)


class Property(Declaration):
    """A property of a specification: a predicate, and when it must hold.

    Created by `always`, `eventually`, `refines` and the like.

    Attributes:
        name: The name of its attribute in the class, with spaces for underscores.
        kind: When the property must hold.
        holds: The predicate; for `refines`, the mapping.
        source: For `leads_to`, the predicate that must be followed by `holds`; otherwise None.
        abstract: For `refines`, what was given as the abstract specification; otherwise None.
    """

    def __init__(
        self,
        kind: PropertyKind,
        holds: Function,
        domains: dict[str, Any],
        source: Function | None = None,
        abstract: Spec | Function | None = None,
    ) -> None:
        _require_arguments(holds, 2 if kind is PropertyKind.EVERY_STEP else 1, domains)
        if source is not None:
            _require_arguments(source, 1, domains)
        super().__init__(holds, domains)
        self.kind = kind
        self.holds = holds
        self.source = source
        self.abstract = abstract

    def __call__(self, /, *arguments: Any, **given: Any) -> Any:
        if self.source is not None:
            raise UsageError(
                "a leads_to property is not callable, because it applies to whole runs: call one "
                "of its two predicates"
            )
        return super().__call__(*arguments, **given)


@overload
def action(function: Function, /) -> Action: ...
@overload
def action(
    *, fair: bool | str = False, fair_per: tuple[str, ...] | None = None, **domains: Any
) -> Callable[[Function], Action]: ...
def action(
    function: Function | None = None,
    /,
    *,
    fair: bool | str = False,
    fair_per: tuple[str, ...] | None = None,
    **domains: Any,
) -> Any:
    """Declare a method as an action.

    The method returns the next state, yields several, or returns None if it is not enabled. Write
    `@action` for a method without arguments, and `@action(node=range(3))` for a method with
    arguments. A method may yield in one branch and return a state in another.

    An action can be called like any method: `self.put().take()` composes two actions, and
    `super().take()` extends one. The result is false if the action is not enabled, so
    `bool(self.take())` is `ENABLED Take` of TLA+.

    Args:
        function: The method, if the decorator is used without parentheses.
        fair: With True or "weak", the action is eventually taken if it stays enabled. With
            "strong", it is eventually taken if it is enabled again and again.
        fair_per: The names of some arguments; by default, all of them. Fairness is assumed
            separately for each combination of values of these arguments. With `("client",)`, each
            client takes the action, but may always avoid some values of the other arguments. With
            `()`, the action is fair only as a whole.
        **domains: For each argument of the method, all its values, or a function of the
            specification that returns them. Such a function may read only constants.

    Returns:
        The action, or a decorator that makes one.

    Raises:
        UsageError: If `domains` does not match the arguments of the method, or if `fair` or
            `fair_per` has another value than those above.
    """
    declare = partial(Action, domains=domains, fair=fair, fair_per=fair_per)
    return declare if function is None else declare(function)


def _declare(kind: PropertyKind, holds: Function | None, domains: dict[str, Any]) -> Any:
    declare = partial(Property, kind, domains=domains)
    return declare if holds is None else declare(holds)


@overload
def always(holds: Function, /, **domains: Any) -> Property: ...
@overload
def always(**domains: Any) -> Callable[[Function], Property]: ...
def always(holds: Function | None = None, /, **domains: Any) -> Any:
    """Declare an invariant: a predicate that holds in every reachable state.

    Args:
        holds: A method of the specification that returns a truth value.
        **domains: The possible values of each additional argument of the method, as for `action`.
            Each combination of values is checked, and gets its own verdict.

    Returns:
        The property, which must be kept as an attribute of the class. If `holds` is omitted, the
        result is a decorator that makes the property.
    """
    return _declare(PropertyKind.ALWAYS, holds, domains)


@overload
def sometimes(holds: Function, /, **domains: Any) -> Property: ...
@overload
def sometimes(**domains: Any) -> Callable[[Function], Property]: ...
def sometimes(holds: Function | None = None, /, **domains: Any) -> Any:
    """Declare that a predicate holds in at least one reachable state.

    Use it to check that the other properties do not hold merely because nothing happens.

    Args:
        holds: A method of the specification that returns a truth value.
        **domains: The possible values of each additional argument of the method, as for `action`.
            Each combination of values is checked, and gets its own verdict.

    Returns:
        The property, which must be kept as an attribute of the class. If `holds` is omitted, the
        result is a decorator that makes the property.
    """
    return _declare(PropertyKind.SOMETIMES, holds, domains)


@overload
def at_rest(holds: Function, /, **domains: Any) -> Property: ...
@overload
def at_rest(**domains: Any) -> Callable[[Function], Property]: ...
def at_rest(holds: Function | None = None, /, **domains: Any) -> Any:
    """Declare that a predicate holds in every state that no action changes.

    This says where runs may end. States without a successor are then checked against the predicate,
    and are not reported as deadlocks.

    Args:
        holds: A method of the specification that returns a truth value.
        **domains: The possible values of each additional argument of the method, as for `action`.
            Each combination of values is checked, and gets its own verdict.

    Returns:
        The property, which must be kept as an attribute of the class. If `holds` is omitted, the
        result is a decorator that makes the property.
    """
    return _declare(PropertyKind.AT_REST, holds, domains)


@overload
def every_step(holds: Function, /, **domains: Any) -> Property: ...
@overload
def every_step(**domains: Any) -> Callable[[Function], Property]: ...
def every_step(holds: Function | None = None, /, **domains: Any) -> Any:
    """Declare that a predicate holds for every step that changes the state: `[][P]_vars` in TLA+.

    Args:
        holds: A method that gets the state after the step, as in `def grows(self, after)`.
        **domains: The possible values of each additional argument of the method, as for `action`.
            Each combination of values is checked, and gets its own verdict.

    Returns:
        The property, which must be kept as an attribute of the class. If `holds` is omitted, the
        result is a decorator that makes the property.
    """
    return _declare(PropertyKind.EVERY_STEP, holds, domains)


@overload
def eventually(holds: Function, /, **domains: Any) -> Property: ...
@overload
def eventually(**domains: Any) -> Callable[[Function], Property]: ...
def eventually(holds: Function | None = None, /, **domains: Any) -> Any:
    """Declare that a predicate holds at least once in every fair run: `<>P` in TLA+.

    Args:
        holds: A method of the specification that returns a truth value.
        **domains: The possible values of each additional argument of the method, as for `action`.
            Each combination of values is checked, and gets its own verdict.

    Returns:
        The property, which must be kept as an attribute of the class. If `holds` is omitted, the
        result is a decorator that makes the property.
    """
    return _declare(PropertyKind.EVENTUALLY, holds, domains)


@overload
def eventually_always(holds: Function, /, **domains: Any) -> Property: ...
@overload
def eventually_always(**domains: Any) -> Callable[[Function], Property]: ...
def eventually_always(holds: Function | None = None, /, **domains: Any) -> Any:
    """Declare that a predicate holds from some point on in every fair run: `<>[]P` in TLA+.

    Args:
        holds: A method of the specification that returns a truth value.
        **domains: The possible values of each additional argument of the method, as for `action`.
            Each combination of values is checked, and gets its own verdict.

    Returns:
        The property, which must be kept as an attribute of the class. If `holds` is omitted, the
        result is a decorator that makes the property.
    """
    return _declare(PropertyKind.EVENTUALLY_ALWAYS, holds, domains)


@overload
def always_eventually(holds: Function, /, **domains: Any) -> Property: ...
@overload
def always_eventually(**domains: Any) -> Callable[[Function], Property]: ...
def always_eventually(holds: Function | None = None, /, **domains: Any) -> Any:
    """Declare that a predicate holds again and again in every fair run: `[]<>P` in TLA+.

    Args:
        holds: A method of the specification that returns a truth value.
        **domains: The possible values of each additional argument of the method, as for `action`.
            Each combination of values is checked, and gets its own verdict.

    Returns:
        The property, which must be kept as an attribute of the class. If `holds` is omitted, the
        result is a decorator that makes the property.
    """
    return _declare(PropertyKind.ALWAYS_EVENTUALLY, holds, domains)


def leads_to(source: Function, holds: Function, /, **domains: Any) -> Property:
    """Declare that in every fair run, one predicate is always followed by another: `P ~> Q`.

    Args:
        source: A predicate on states.
        holds: The predicate that must hold in the same state as `source`, or in a later one.
        **domains: The possible values of each additional argument of the two predicates, as for
            `action`. Each combination of values is checked, and gets its own verdict.

    Returns:
        The property. Assign it to an attribute of the class. The property is named after that
        attribute.
    """
    return Property(PropertyKind.LEADS_TO, holds, domains, source)


def refines(abstract: Spec | Callable[[Any], Spec], /) -> Callable[[Function], Property]:
    """Declare that this specification implements a more abstract one.

    The decorated method is the refinement mapping: it returns the state of the abstract
    specification that a state stands for. Initial states must map to initial states, each step to
    a step or to no change, and each fair run to a run that is fair for the abstract specification.
    The properties and the `within` of the abstract specification play no part.

    Args:
        abstract: An instance of the abstract specification, which sets its constants; or a
            function that makes one from the constants of this specification.

    Returns:
        A decorator that makes the property.

    Raises:
        UsageError: If `abstract` is neither an instance of a specification nor a function, for
            example if it is a class.

    Example:
        >>> from quorate.workbench import check_spec
        >>> from quorate.workbench.spec import Spec, action, refines
        >>> class Hours(Spec):
        ...     hour: int = 0
        ...
        ...     @action
        ...     def tick(self):
        ...         return self.replace(hour=(self.hour + 1) % 12)
        >>> class Minutes(Spec):
        ...     minute: int = 0
        ...
        ...     @action
        ...     def tick(self):
        ...         return self.replace(minute=(self.minute + 1) % 720)
        ...
        ...     @refines(Hours())
        ...     def shows_the_hour(self):
        ...         return Hours(hour=self.minute // 60)
        >>> print(check_spec(Minutes()).verdicts[0].verdict)
        holds
    """
    if isinstance(abstract, type) or not (isinstance(abstract, Spec) or callable(abstract)):
        raise UsageError(
            f"refines expected an instance of a specification, got {abstract!r}: write "
            "@refines(Abstract())"
        )
    return partial(Property, PropertyKind.REFINES, domains={}, abstract=abstract)


@dataclass_transform(kw_only_default=True, frozen_default=True)
class Spec:
    """The base class of specifications. An instance is one immutable state.

    A subclass declares its variables with their types and initial values, its actions with
    `action`, and its properties with `always` and the like. A constant is a variable that no
    action changes.

    A variable may have any name. A variable that is named like a method below, such as `next`,
    takes the place of that method; `replace` is then still available as `Spec.replace(self, ...)`.

    Args:
        **values: Values for some variables, in place of the declared ones.

    Attributes:
        fair: The names of the steps from `next` that are weakly fair.
        strongly_fair: The names of the steps from `next` that are strongly fair.
        allows_deadlock: Whether runs may end anywhere. If False, a state without a successor is
            reported as a deadlock, with two exceptions. The state is not reported if the
            specification has an `at_rest` property. Nor is it reported if there are liveness
            properties and the state satisfies the goals of all of them.
        symmetric: Groups of interchangeable strings, such as the names of nodes, for symmetry
            reduction.

    Raises:
        UsageError: If a name in `values` is not a variable.

    Example:
        >>> from quorate.workbench import check_spec
        >>> from quorate.workbench.spec import Spec, action, always
        >>> class Clock(Spec):
        ...     hour: int = 1
        ...
        ...     @action
        ...     def tick(self):
        ...         return self.replace(hour=self.hour % 12 + 1)
        ...
        ...     @always
        ...     def shows_an_hour(self):
        ...         return 1 <= self.hour <= 12
        >>> result = check_spec(Clock())
        >>> print(result.distinct, result.verdicts[0].verdict)
        12 holds
    """

    fair: ClassVar[tuple[str, ...]] = ()
    strongly_fair: ClassVar[tuple[str, ...]] = ()
    allows_deadlock: ClassVar[bool] = False
    symmetric: ClassVar[tuple[tuple[str, ...], ...]] = ()
    __variables__: ClassVar[dict[str, Any]] = {}  # with their initial values

    def __init_subclass__(cls) -> None:
        cls.__variables__ = _collect_variables(cls)
        # Values live in instances. So the checker, which asks the class, still finds the method
        # `next` if a variable has that name.
        for name in cls.__variables__.keys() & vars(cls).keys() & vars(Spec).keys():
            delattr(cls, name)
        _require_valid_members(cls)
        cls.__signature__ = Signature(  # type: ignore[attr-defined]
            [
                Parameter(name, Parameter.KEYWORD_ONLY, default=v)
                for name, v in cls.__variables__.items()
            ]
        )

    def __init__(self, /, **values: Any) -> None:
        for name in values:
            if name not in self.__variables__:
                raise UsageError(
                    f"{type(self).__name__} has no variable {name!r}; its variables are "
                    f"{', '.join(self.__variables__)}"
                )
        given = {name: with_sets_as(SortedSet, value) for name, value in values.items()}
        self.__dict__.update(self.__variables__, **given)

    def __setattr__(self, name: str, value: Any) -> NoReturn:
        raise UsageError(
            f"a state is immutable, so self.{name} cannot be assigned: return "
            f"self.replace({name}=…)"
        )

    def replace(self, /, **values: Any) -> Self:
        """Return a copy of this state in which some variables have new values.

        Args:
            **values: The new values by name. They must be immutable.

        Returns:
            The new state.

        Raises:
            UsageError: If a name is not a variable.
        """
        changed = type(self)(**values)  # which rejects unknown names, and sorts the sets
        changed.__dict__.update({k: v for k, v in variables_of(self).items() if k not in values})
        return changed

    def initial(self) -> Iterable[Self]:
        """Return the initial states. Override this if there are several, or to compute them.

        Returns:
            By default only this state, which has the declared values of all variables.
        """
        return (self,)

    def next(self) -> Iterable[tuple[str, Self]]:
        """Return next states besides those of the actions. Override this to name steps freely.

        Returns:
            Pairs of the name of a step and the state after it; by default none.
        """
        return ()

    def within(self) -> bool:
        """Say whether to explore this state. Override this to keep a search finite.

        This is a state constraint in TLC's terms. A state just beyond the bound is still judged,
        and so is the step to it, but the search does not go on from there.

        Returns:
            False for a state that is beyond the bound; by default True.
        """
        return True

    def from_log(self, line: dict[str, Any]) -> dict[str, Any] | None:
        """Translate a line of a system's log, for `quorate replay LOG --model FILE.py`.

        Override this unless the log already uses the names of the actions and variables.

        Args:
            line: One JSON object of the log.

        Returns:
            A mapping, or None to skip the line. The key "action" holds the name of the action. The
            other keys name the action's arguments, and variables with their values after the step.
        """
        return line

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Spec):
            return False
        alike = isinstance(other, type(self)) or isinstance(self, type(other))
        # Refinement, walks and the validation of logs keep only one of all equal states. So states
        # are unequal if their values differ in any way, even if these values are equal.
        mine, theirs = variables_of(self), variables_of(other)
        return (
            alike
            and mine.keys() == theirs.keys()
            and not any(first_difference(mine[name], theirs[name]) for name in mine)
        )

    def __hash__(self) -> int:
        return hash(tuple(variables_of(self).values()))

    def __repr__(self) -> str:
        values = ", ".join(f"{name}={value!r}" for name, value in variables_of(self).items())
        return f"{type(self).__name__}({values})"


def _collect_variables(spec: type[Spec]) -> dict[str, Any]:
    """Return the variables of a new class and of its parents, with their initial values."""
    found: dict[str, Any] = {}
    for parent in reversed(spec.__mro__[1:]):
        found |= vars(parent).get("__variables__", {})
    own = [name for name, hint in declared_annotations(spec).items() if "ClassVar" not in str(hint)]
    for name in (*found, *own):
        if name in ("_changed", "_read_set"):
            raise UsageError(
                f"{spec.__name__}.{name} has a name that is reserved for the checker: rename it"
            )
        if name in vars(spec) or (not hasattr(Spec, name) and hasattr(spec, name)):
            found[name] = with_sets_as(SortedSet, getattr(spec, name))
        elif name not in found:
            raise UsageError(
                f"{spec.__name__}.{name} must have an initial value: write `{name}: TYPE = VALUE`"
            )
        if any(declarations_in(name, found[name])):
            raise UsageError(
                f"{spec.__name__}.{name} must not be both a variable and an action or property: "
                "rename one of them"
            )
    return found


def _require_valid_members(spec: type[Spec]) -> None:
    """Raise UsageError for anything in a new class that the checker would overlook."""
    for name in ("fair", "strongly_fair"):
        names = getattr(spec, name)
        if not isinstance(names, tuple | list | set | frozenset):
            raise UsageError(
                f"{spec.__name__}.{name} must be a tuple of names, got {names!r}: write "
                f"({names!r},)"
            )
    if spec.__eq__ is not Spec.__eq__:
        raise UsageError(
            f"{spec.__name__} must not define __eq__, because states that differ are never merged: "
            "remove it"
        )
    if not isinstance(spec.allows_deadlock, bool):
        raise UsageError(
            f"{spec.__name__}.allows_deadlock must be True or False, got {spec.allows_deadlock!r}"
        )

    for name, value in _members(spec).items():
        if hasattr(Spec, name) and isinstance(value, Declaration):
            raise UsageError(
                f"{spec.__name__}.{name} must not have the name of an attribute of Spec: rename it"
            )
        if isinstance(value, Iterator):
            raise UsageError(
                f"{spec.__name__}.{name} must not be an iterator, which can be read only once: "
                "make it a list"
            )
        if any(isinstance(part, kernel.Property) for _, part in _parts(name, value)):
            raise UsageError(
                f"{spec.__name__}.{name} must be a property of a specification, got one for "
                "actors: import its decorator from quorate.workbench.spec"
            )

    for parent in spec.__mro__:
        kept = {declaration for _, declaration in declarations_in("", _own_members(parent))}
        for line, declaration in vars(parent).get("__declarations__", ()):
            if declaration not in kept:
                raise UsageError(
                    "each action and property must have its own attribute or a place in a list, "
                    f"but {parent.__name__} discards {declaration.name} from line {line}"
                )


def mutant[S: Spec](*, breaks: str) -> Callable[[type[S]], type[S]]:
    """Declare a subclass of a specification as a mutant: a variant that lacks one of its checks.

    `quorate check FILE.py --mutants` requires that each mutant violates its property. That shows
    that the property is strong enough, and that the check is needed. The docstring of the class
    says what is wrong.

    Args:
        breaks: The name of the property that the mutant must violate, or "no deadlock".

    Returns:
        A decorator for the class.

    Raises:
        UsageError: If the class is not a specification, or has no such property.
    """
    name = breaks.replace("_", " ")

    def declare(spec: type[S]) -> type[S]:
        if not (isinstance(spec, type) and issubclass(spec, Spec)):
            raise UsageError(f"@mutant must decorate a subclass of a specification, got {spec!r}")
        known = [*(prop.name for prop in declared(spec, Property)), "no deadlock", "no step fails"]
        if name not in known:
            raise UsageError(
                f"breaks of {spec.__name__} must be one of {', '.join(known)}; got {name!r}"
            )
        spec.__breaks__ = name  # type: ignore[attr-defined]
        return spec

    return declare


def broken_property(spec: type[Spec]) -> str | None:
    """Return the name of the property that a mutant must violate; None for any other class."""
    return vars(spec).get("__breaks__")


def variables_of(state: Spec) -> dict[str, Any]:
    """Return the variables of a state by name."""
    return {name: getattr(state, name) for name in state.__variables__}


def initial_states(spec: Spec) -> list[Spec]:
    """Return the initial states of a specification; `initial` may also return a single one."""
    found = type(spec).initial(spec)
    some = [None] if found is None else list(_results(found))
    for item in some:
        if not isinstance(item, type(spec)):
            raise UsageError(f"initial must return states, got {item!r}: use self.replace(…)")
    return some


def named_steps(spec: type[Spec], state: Spec) -> Iterator[tuple[Label, Any]]:
    """Call `spec.next` on `state`, and yield the label and the next state of each step.

    Raises UsageError if `next` yields anything other than pairs of a name and a state.
    """
    for result in _results(spec.next(state)):
        if not isinstance(result, tuple) or len(result) != 2 or not isinstance(result[0], str):
            raise UsageError(f"next must yield pairs of a name and a state, got {result!r}")
        name, after = result
        condition = None
        if name in spec.strongly_fair:
            condition = FairnessCondition(name, Fairness.STRONG)
        elif name in spec.fair:
            condition = FairnessCondition(name, Fairness.WEAK)
        yield Label(name, condition), after


def fairness_of(spec: type[Spec]) -> dict[str, Fairness]:
    """Return the fair actions and the fair steps from `next`, by name."""
    found = {action.name: action.fairness for action in declared(spec, Action) if action.fairness}
    found |= dict.fromkeys(spec.fair, Fairness.WEAK)
    return found | dict.fromkeys(spec.strongly_fair, Fairness.STRONG)


def properties_of(spec: type[Spec], constants: Spec) -> list[Property]:
    """Return the properties of a specification, with one copy for each choice of arguments.

    Raises UsageError if a property has no such choice, or if two share a name.
    """
    found: dict[str, Property] = {}
    for prop in declared(spec, Property):
        choices = list(prop.choices(constants))
        if not choices:
            raise UsageError(
                f"each argument of {prop.name!r} must have at least one value; otherwise nothing "
                "is checked"
            )
        for given in choices:
            member = copy.copy(prop)
            member.name = _with_arguments(prop.name, given.values())
            if given:
                member.holds = partial(prop.holds, **given)
                member.source = prop.source and partial(prop.source, **given)
            if found.setdefault(member.name, member) is not member:
                raise UsageError(f"properties must have unique names, got {member.name!r} twice")
    return list(found.values())


def declared[D: Declaration](spec: type[Spec], cls: type[D]) -> list[D]:
    """Return the actions or properties of a specification, inherited ones first.

    Each result is a copy that is named after the attribute that holds it. If the attribute is a
    collection, the name also includes the index or key.
    """
    found = []
    for attribute, value in _members(spec).items():
        name = attribute.replace("_", " ") if cls is Property else attribute
        for place, declaration in declarations_in(name, value):
            if isinstance(declaration, cls):
                named = copy.copy(declaration)
                named.name = place
                found.append(named)
    return found


def declarations_in(name: str, value: Any) -> Iterator[tuple[str, Declaration]]:
    """Return the actions and properties in a value, which may be a collection, each with a name."""
    return ((place, part) for place, part in _parts(name, value) if isinstance(part, Declaration))


def _parts(name: str, value: Any) -> Iterator[tuple[str, Any]]:
    if isinstance(value, Mapping | list | tuple | set | frozenset):
        for key, item in value.items() if isinstance(value, Mapping) else enumerate(value):
            yield from _parts(f"{name}[{key}]", item)
    else:
        yield name, value


def _members(spec: type) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for parent in reversed(spec.__mro__):
        found |= _own_members(parent)
    return found


def _own_members(spec: type) -> dict[str, Any]:
    return {name: value for name, value in vars(spec).items() if not name.startswith("__")}
