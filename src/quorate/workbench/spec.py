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
it reads has changed.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from inspect import Parameter, Signature, get_annotations, signature
from itertools import product
from typing import Any, ClassVar, NoReturn, Self, TypeAlias, dataclass_transform, overload

from quorate.errors import UsageError
from quorate.kernel.maps import Map

__all__ = [
    "Map", "Property", "Spec", "States", "action", "always", "at_rest", "eventually",
    "leads_to", "sometimes",
]  # fmt: skip

Function = Callable[..., Any]

States: TypeAlias = Any
"""What an action returns: the next state, an iterable of several, or None if it is not enabled.

`initial` returns an iterable. The type is Any, because only then do type checkers accept a function
that may end without a return."""


class Action:
    """A named part of the next-state relation.

    `domains`: for each argument, its values or a function of the specification that returns them.
    """

    def __init__(self, function: Function, domains: dict[str, Any], fair: bool) -> None:
        self.function = function
        self.fair = fair
        self.name = function.__name__
        self.__doc__ = function.__doc__
        try:
            signature(function).bind(self, **domains)
        except TypeError as error:
            raise UsageError(
                f"{self.name}: {error}; @action needs each argument, with all its values"
            ) from None
        self.domains = {name: _values(name, each) for name, each in domains.items()}

    def choices(self, state: Spec) -> Iterator[dict[str, Any]]:
        """Every combination of arguments that the action is tried with."""
        values = [each(state) if callable(each) else each for each in self.domains.values()]
        return (dict(zip(self.domains, chosen, strict=True)) for chosen in product(*values))


def _values(name: str, given: Any) -> Any:
    if callable(given) and not isinstance(given, Iterable):  # an Enum is callable, too
        return given
    if isinstance(given, str) or not isinstance(given, Iterable):
        raise UsageError(f"@action takes all values of {name}: write {name}=({given!r},)")
    return tuple(given)


class Property:
    """A property of a specification: a predicate on states, and when it must hold.

    Created by `always`, `sometimes`, `at_rest`, `eventually` and `leads_to`.

    Attributes:
        name: The name of its attribute in the class, with spaces for underscores.
        kind: "always", "sometimes", "at rest", "eventually" or "leads to".
        holds: The predicate.
        source: For `leads_to`, the predicate that must be followed by `holds`; otherwise None.
    """

    def __init__(self, kind: str, holds: Function, source: Function | None = None) -> None:
        self.kind = kind
        self.holds = holds
        self.source = source
        self.name = holds.__name__.replace("_", " ")
        self.__doc__ = holds.__doc__

    def __set_name__(self, owner: type, name: str) -> None:
        self.name = name.replace("_", " ")


@overload
def action(function: Function, /) -> Action: ...
@overload
def action(*, fair: bool = False, **domains: Any) -> Callable[[Function], Action]: ...
def action(function: Function | None = None, /, *, fair: bool = False, **domains: Any) -> Any:
    """Declare a method as an action.

    The method returns the next state, yields several, or returns None if it is not enabled. Write
    `@action` for a method without arguments, and `@action(node=range(3))` for one with them.

    Args:
        function: The method, if the decorator is used without parentheses.
        fair: Assume weak fairness: for each choice of arguments, an action that stays enabled is
            eventually taken.
        **domains: For each argument of the method, all its values, or a function of the
            specification that returns them. Such a function may read only constants.

    Returns:
        The action, or a decorator that makes one.

    Raises:
        UsageError: If `domains` does not match the arguments of the method.
    """
    if function is not None:
        return Action(function, {}, fair)
    return lambda function: Action(function, domains, fair)


def always(holds: Function) -> Property:
    """Declare an invariant: a predicate that holds in every reachable state.

    Args:
        holds: A method of the specification that returns a truth value.

    Returns:
        The property, to be kept as an attribute of the class.
    """
    return Property("always", holds)


def sometimes(holds: Function) -> Property:
    """Declare that a predicate holds in at least one reachable state.

    Use it to check that the other properties do not hold merely because nothing happens.

    Args:
        holds: A method of the specification that returns a truth value.

    Returns:
        The property, to be kept as an attribute of the class.
    """
    return Property("sometimes", holds)


def at_rest(holds: Function) -> Property:
    """Declare that a predicate holds in every state that no action changes.

    Without such a property, deadlocks are not reported.

    Args:
        holds: A method of the specification that returns a truth value.

    Returns:
        The property, to be kept as an attribute of the class.
    """
    return Property("at rest", holds)


def eventually(holds: Function) -> Property:
    """Declare that a predicate holds at least once in every fair run.

    Args:
        holds: A method of the specification that returns a truth value.

    Returns:
        The property, to be kept as an attribute of the class.
    """
    return Property("eventually", holds)


def leads_to(source: Function, holds: Function) -> Property:
    """Declare that in every fair run, one predicate is always followed by another.

    Args:
        source: A predicate on states.
        holds: The predicate that must hold in the same state as `source`, or in a later one.

    Returns:
        The property. Assign it to an attribute of the class, which gives it its name.
    """
    return Property("leads to", holds, source)


@dataclass_transform(kw_only_default=True, frozen_default=True)
class Spec:
    """The base class of specifications. An instance is one immutable state.

    A subclass declares its variables with their types and initial values, its actions with
    `action`, and its properties with `always` and the like. A constant is a variable that no
    action changes.

    Args:
        **values: Values for some variables, in place of the declared ones.

    Attributes:
        fair: The names of the steps from `next` that are weakly fair.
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
        >>> result.distinct, result.verdicts[0].verdict
        (12, 'holds')
    """

    fair: ClassVar[tuple[str, ...]] = ()
    symmetric: ClassVar[tuple[tuple[str, ...], ...]] = ()
    variables: ClassVar[dict[str, Any]] = {}
    """The names of all variables, with their initial values."""

    def __init_subclass__(cls) -> None:
        names = [name for name, k in get_annotations(cls).items() if "ClassVar" not in str(k)]
        for name in names:
            if name == "variables" or callable(getattr(Spec, name, None)):
                raise UsageError(f"{cls.__name__}.{name} hides a part of Spec: rename it")
            if not hasattr(cls, name):
                raise UsageError(f"{cls.__name__}.{name} has no initial value: {name}: … = …")
        if isinstance(cls.fair, str):
            raise UsageError(f"{cls.__name__}.fair takes a tuple: write ({cls.fair!r},)")
        # Including those of a parent, whose values may be overridden here.
        cls.variables = {name: getattr(cls, name) for name in (*cls.variables, *names)}
        cls.__signature__ = Signature(  # type: ignore[attr-defined]
            [
                Parameter(name, Parameter.KEYWORD_ONLY, default=v)
                for name, v in cls.variables.items()
            ]
        )

    def __init__(self, **values: Any) -> None:
        for name in values:
            if name not in self.variables:
                raise UsageError(
                    f"{type(self).__name__} has no variable {name!r}; "
                    f"it has: {', '.join(self.variables)}"
                )
        self.__dict__.update(self.variables, **values)

    def __setattr__(self, name: str, value: Any) -> NoReturn:
        raise UsageError(f"self.{name} = … changes a state: return self.replace({name}=…)")

    def replace(self, **values: Any) -> Self:
        """Return a copy of this state in which some variables have new values.

        Args:
            **values: The new values by name. They must be immutable.

        Returns:
            The new state.

        Raises:
            UsageError: If a name is not a variable.
        """
        return type(self)(**{**variables_of(self), **values})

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

        This is a state constraint in TLC's terms.

        Returns:
            False for a state that the search is to leave out; by default True.
        """
        return True

    def from_log(self, line: dict[str, Any]) -> dict[str, Any] | None:
        """Translate a line of a system's log, for `quorate replay LOG --model FILE.py`.

        Override this unless the log already uses the names of the actions and variables.

        Args:
            line: One JSON object of the log.

        Returns:
            The name of the action under "action", its arguments, and the values of variables after
            the step, each under its name; or None to skip the line.
        """
        return line

    def __eq__(self, other: object) -> bool:
        alike = isinstance(other, type(self)) or isinstance(self, type(other))
        return alike and self._values() == other._values()  # type: ignore[attr-defined]

    def __hash__(self) -> int:
        return hash(self._values())

    def _values(self) -> tuple[Any, ...]:
        return tuple(variables_of(self).values())

    def __repr__(self) -> str:
        values = ", ".join(f"{name}={value!r}" for name, value in variables_of(self).items())
        return f"{type(self).__name__}({values})"


def variables_of(state: Spec) -> dict[str, Any]:
    """The variables of a state by name."""
    return {name: getattr(state, name) for name in state.variables}


def initial_states(spec: Spec) -> list[Spec]:
    """The initial states of a specification; `initial` may also return a single one."""
    found: Any = spec.initial()
    if isinstance(found, Spec):
        return [found]
    some = list(found) if isinstance(found, Iterable) else [found]
    for each in some:
        if not isinstance(each, type(spec)):
            raise UsageError(f"initial gives {each!r}, not a state: use self.replace")
    return some


def declared(spec: type[Spec], kind: type) -> list[Any]:
    """The actions or properties of a specification, inherited ones first."""
    found = {
        name: getattr(spec, name) for parent in reversed(spec.__mro__) for name in vars(parent)
    }
    return [each for each in found.values() if isinstance(each, kind)]
