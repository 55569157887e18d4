"""Actors: pure state machines. Events enter through `step`; effects leave in the tuple it returns.

Based on the I/O automata of Lynch, Distributed Algorithms (1996), chapter 8.
"""

import inspect
import linecache
import types
import typing
from collections.abc import Callable, Collection, Iterable
from typing import Any, Self

import msgspec

from quorate._util.introspection import annotations_of, methods_of, signature_of
from quorate.errors import ProtocolBug, UsageError
from quorate.kernel.effects import (
    CancelTimer,
    Change,
    Choose,
    Effect,
    Emit,
    Ignore,
    Persist,
    Send,
    SetTimer,
)
from quorate.kernel.events import At, Choice, Event, InstanceOutput, Receive, Start, Timeout
from quorate.kernel.handler_coverage import HandlerTable, noted
from quorate.kernel.maps import delta_between, track
from quorate.kernel.signatures import Authenticated, Signed
from quorate.kernel.values import Map, Message, NodeId, Output, Timer, refuse_mutable


class _EndedEffects(list[Effect]):
    """Replaces a context's list of effects after its step, so that adding an effect fails."""

    def append(self, _: Effect) -> None:
        raise UsageError("ctx must not be used after its handler has returned: do not store it")


_ENDED = _EndedEffects()


class Context(msgspec.Struct, eq=False, gc=False):
    """What a handler can do: send messages, set timers, and emit outputs.

    Each handler receives a context as `ctx`. The context only records these effects, and they are
    carried out after the step. A context cannot be used after its handler has returned.

    Attributes:
        me: The name of the actor.
    """

    me: NodeId
    _at_ms: int | None = None
    _effects: list[Effect] = []  # not shared: msgspec copies defaults

    @property
    def at_ms(self) -> int:
        """The node's own clock in ms; only a Timed actor may read it.

        The clock starts again when the machine does, so never keep a time in a Stable field.
        """
        if self._at_ms is None:
            raise UsageError(
                f"only a Timed actor can read ctx.at_ms: derive the class of {self.me} from Timed"
            )
        return self._at_ms

    def send(self, to: NodeId, msg: Message) -> None:
        """Send a message. The network may lose, delay, reorder or duplicate it.

        Args:
            to: The receiver, which may be this actor itself.
            msg: The message.
        """
        self._effects.append(Send(to, msg))

    def broadcast(self, nodes: Iterable[NodeId], msg: Message) -> None:
        """Send the same message to several actors.

        Args:
            nodes: The receivers. A tuple is used in its own order, and anything else is sorted.
            msg: The message.
        """
        append = self._effects.append
        for node in nodes if type(nodes) is tuple else sorted(nodes):
            append(Send(node, msg))

    def set_timer(self, timer: Timer, after_ms: int | tuple[int, int]) -> None:
        """Start a timer, or restart the one with the same name. It expires once.

        Args:
            timer: The name that `on_timer` will get: a str, or a tuple such as `("silence", node)`.
            after_ms: The delay in milliseconds until the timer expires, or a range from which the
                delay is drawn at random.

        Raises:
            UsageError: If `timer` or `after_ms` has the wrong type, or if the range is empty.
        """
        span: Any = (after_ms, after_ms) if type(after_ms) is int else after_ms
        is_range = type(span) is tuple and len(span) == 2 and type(span[0]) is type(span[1]) is int
        if not is_range or not 0 <= span[0] <= span[1]:
            raise UsageError(
                f"after_ms of timer {timer!r} must be a non-negative int or a range such as (100, "
                f"200), got {after_ms!r}"
            )
        if type(timer) is not str and not (type(timer) is tuple and {*map(type, timer)} == {str}):
            raise UsageError(f"timer must be a str or a tuple of str, got {timer!r}")
        self._effects.append(SetTimer(timer, span))

    def cancel_timer(self, timer: Timer) -> None:
        """Stop a timer, if it is running.

        Args:
            timer: Its name.
        """
        self._effects.append(CancelTimer(timer))

    def choose(self, key: str, options: Collection[int | str]) -> None:
        """Ask for a random choice. The answer comes in a later step, to `on_choice`.

        The checker tries every option. The simulator and real nodes pick an option at random.

        Args:
            key: Names the choice for `on_choice`.
            options: The values to choose from. A set is sorted first.

        Raises:
            UsageError: If there are no options, if an option is neither an int nor a str, or if the
                key is used twice in one step.
        """
        if not options or not all(isinstance(option, int | str) for option in options):
            raise UsageError(
                f"options of {self.me}'s choice {key!r} must be one or more of int or str, got "
                f"{options}"
            )
        if any(type(effect) is Choose and effect.key == key for effect in self._effects):
            raise UsageError(
                f"choices in one step must have different keys, but {self.me} uses {key!r} twice"
            )
        given = sorted(options) if isinstance(options, frozenset | set) else options
        self._effects.append(Choose(key, tuple(given)))

    def output(self, output: Output) -> None:
        """Tell the outside world something, such as a decision. Properties read outputs.

        Args:
            output: The output.

        Raises:
            UsageError: If `output` is a class and not an instance.
        """
        if isinstance(output, type):
            raise UsageError(
                f"output must be an instance, got the class {output.__name__}: write "
                f"{output.__name__}(…)"
            )
        noted.add(("output", type(output).__name__, type(output).__module__))
        self._effects.append(Emit(output))

    def ignore(self, reason: str) -> None:
        """Record in the trace that the event was dropped. This has no other effect.

        Args:
            reason: Why the event was dropped, such as "an earlier ballot".
        """
        self._effects.append(Ignore(reason))

    def require(self, condition: bool, invariant: str) -> None:
        """Check an invariant of this actor's own state, and stop the actor if it is violated.

        If the condition is false, the checker and the simulator report that the built-in property
        "no step fails" is violated, and show the steps that led to the failure. A real node
        discards the effects of the step and stops, so that the damage reaches neither its disk nor
        its peers. Unlike `assert`, the check also runs under `python -O`.

        Never use it to validate a message from a node that may be Byzantine, which could then stop
        a correct node at will. Drop such a message with `ignore`.

        Args:
            condition: Whether the invariant holds.
            invariant: What must hold, such as "slots are decided in order".

        Raises:
            ProtocolBug: If `condition` is false.

        Example:
            >>> from quorate.workbench import Context
            >>> Context("n1").require(2 + 2 == 5, "sums are correct")
            Traceback (most recent call last):
            quorate.workbench.ProtocolBug: invariant violated: sums are correct
        """
        if not condition:
            raise ProtocolBug(f"invariant violated: {invariant}")

    def sign[C: Message](self, content: C) -> Signed[C]:
        """Sign a message, so that anyone can verify and relay it.

        Args:
            content: What this actor says.

        Returns:
            The signed content, to be sent as a field of another message.
        """
        return Signed(self.me, content)

    def authenticate[C: Message](
        self, content: C, receivers: tuple[NodeId, ...]
    ) -> Authenticated[C]:
        """Attach one message authentication code (MAC) for each receiver to a message.

        Only these receivers can verify who sent the message, whereas anyone can verify a signature.

        Args:
            content: What this actor says.
            receivers: The nodes that can verify it.

        Returns:
            The authenticated content, to be sent as a field of another message.
        """
        return Authenticated(self.me, content, receivers)


class Actor(msgspec.Struct, gc=False):
    """A role of a protocol: a state machine whose fields are its state.

    Subclass it, declare fields as in a dataclass, and write a method
    `on_<anything>(self, ctx, src, m: <Message>)` for each type of message; the annotation of `m`
    selects the handler. Handlers assign new values to fields and call `ctx`. The values themselves
    must be immutable: use tuple, frozenset and `Map`. A crash resets every field that is not
    declared `Stable` or `Lazy`.

    Handlers must not use clocks, randomness or I/O. In return the same class can be model-checked,
    simulated and run on real machines.

    Attributes:
        me: The name of the actor, which others send messages to.

    Example:
        `step` runs one handler, which is all that a unit test needs:

        >>> from quorate.workbench import Actor, Context, Message, NodeId, Receive
        >>> class Ping(Message, frozen=True):
        ...     pass
        >>> class Pong(Message, frozen=True):
        ...     count: int
        >>> class Server(Actor):
        ...     count: int = 0
        ...
        ...     def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        ...         self.count += 1
        ...         ctx.send(src, Pong(self.count))
        >>> after, effects = Server("s").step(Receive("client", Ping()))
        >>> after
        Server(me='s', count=1)
        >>> effects
        (Send(to='client', msg=Pong(count=1)),)
    """

    me: NodeId

    def on_start(self, ctx: Context, recovered: bool) -> None:
        """Called when the node starts, and again after each crash.

        Args:
            ctx: Records the effects of this step.
            recovered: Whether this is a restart, with the durable fields from before the crash.
        """

    def on_timer(self, ctx: Context, timer: Any) -> None:
        """Called when a timer expires.

        Args:
            ctx: Records the effects of this step.
            timer: The name given to `ctx.set_timer`. Annotate it as `str` or `Timer`.
        """

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        """Called with the answer to `ctx.choose`.

        Args:
            ctx: Records the effects of this step.
            key: The name of the choice.
            value: The option that was chosen.
        """

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        """Called when an instance of another protocol, run by this actor, emits an output.

        See `Process` and `instance`.

        Args:
            ctx: Records the effects of this step.
            role: The name of the instance.
            output: The output of the instance, which the outside world does not see.

        Raises:
            UsageError: If the actor's class does not override this method.
        """
        raise UsageError(
            f"{self.me!r} must override on_instance_output to receive the outputs of its instance "
            f"{role!r}"
        )

    def __hash__(self) -> int:
        try:
            return hash((type(self), msgspec.structs.astuple(self)))
        except TypeError as error:
            raise UsageError(
                f"the fields of an actor must be immutable, got {self!r} ({error}): use tuple, "
                "frozenset or Map"
            ) from error

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        """Handle one event, without changing this object.

        Args:
            event: A `Start`, `Receive`, `Timeout` or `Choice`.

        Returns:
            The actor after the event, and its effects in order. If durable fields have changed, the
            first effect is a `Persist`.
        """
        done: tuple[Self, tuple[Effect, ...]] = plan_of(type(self)).step(self, event)
        return done

    def stable(self) -> tuple[Any, ...]:
        """Collect the state that survives every crash.

        Returns:
            The values of the `Stable` fields, in the order of their declaration.
        """
        return tuple(getattr(self, field) for field in plan_of(type(self)).stable)

    def lazy(self) -> tuple[Any, ...]:
        """Collect the state that is written without waiting for the disk.

        Returns:
            The values of the `Lazy` fields, in the order of their declaration.
        """
        return tuple(getattr(self, field) for field in plan_of(type(self)).lazy)

    def restart(self, initial: Self, lazy: tuple[Any, ...] | None = None) -> Self:
        """Simulate a crash.

        Args:
            initial: The actor in its initial state, which provides the values of the fields that
                are not durable.
            lazy: The values of the `Lazy` fields after the crash. Pass an earlier result of the
                method `lazy` to simulate the loss of the latest writes.

        Returns:
            The actor as recovery finds it, before `on_start`.
        """
        plan = plan_of(type(self))
        new: Self = initial.__copy__()  # type: ignore[attr-defined]
        for field, value in zip(plan.stable, self.stable(), strict=True):
            setattr(new, field, value)
        for field, value in zip(plan.lazy, self.lazy() if lazy is None else lazy, strict=True):
            setattr(new, field, value)
        return new


class Timed(Actor, gc=False):
    """An actor that may read its node's clock.

    Every event for such an actor is wrapped in an `At`, which carries the time.

    Use this class for leases and synchronous rounds only.
    """


Fields = tuple[str, ...]


class Plan(msgspec.Struct, frozen=True):
    """The handlers, durable fields and generated step functions of an actor class."""

    handlers: dict[type[Message], Callable[[Any, Context, NodeId, Any], None]]
    messages: tuple[Any, ...]  # the handled messages, with the arguments of generic ones
    stable: Fields
    lazy: Fields
    step: Any
    step_unlogged: Any  # without Persist, for executors in which nothing can crash


# Code is generated for the step of each class, because executors spend most of their time here. A
# field that was not rebound costs one `is`, and the interpreter's caches see only one actor class.
# Each step gets a new Context. Reusing one would save about 50 ns, but a handler that had kept it
# could then add effects to another step.
_STEP = """
def step(self, event):
    if type(self) is not cls:
        return plan_of(type(self)).step(self, event)
    new = self.__copy__()  # a Struct's own shallow copy
    ctx = Context(self.me)
    {timed}
    if type(event) is Receive:
        handlers[type(event.msg)](new, ctx, event.src, event.msg)
    else:
        _handle_other(new, ctx, event)
    effects, ctx._effects = ctx._effects, _ENDED
"""
_TIMED = "if type(event) is At: ctx._at_ms, event = event.at_ms, event.event"
_LOG = """
    changes = []
    {stable}
    forced = bool(changes)
    {lazy}
    if changes:
        return new, (Persist(tuple(changes), forced), *effects)
"""
_FIELD = "if new.{0} is not self.{0}: _compare(changes, '{0}', self.{0}, new.{0})"
_RETURN = "    return new, tuple(effects)"


def _compile_step(cls: type[Actor], handlers: Any, stable: Fields, lazy: Fields) -> Any:
    """Generate the `step` method of an actor class from the templates above.

    The method reports changes of the `stable` and `lazy` fields in a `Persist` effect.
    """
    code = _STEP.format(timed=_TIMED if issubclass(cls, Timed) else "")
    variant = "plain"
    if stable or lazy:
        variant = "logged"
        compare_stable = "\n    ".join(map(_FIELD.format, stable))
        compare_lazy = "\n    ".join(map(_FIELD.format, lazy))
        code += _LOG.format(stable=compare_stable, lazy=compare_lazy)
    code += _RETURN

    classes = {"At": At, "Receive": Receive, "Persist": Persist}
    table = HandlerTable(cls.__name__, handlers, _unhandled)
    names = {**globals(), **classes, "cls": cls, "handlers": table}
    file = f"<{variant} step of {cls.__module__}.{cls.__qualname__}>"
    linecache.cache[file] = len(code), None, code.splitlines(True), file  # for tracebacks
    exec(compile(code, file, "exec"), names)
    names["step"].__doc__ = Actor.step.__doc__  # it replaces that method, also for `help`
    return names["step"]


def _unhandled(actor: Actor, ctx: Context, src: NodeId, msg: Message) -> None:
    ctx.ignore(f"no handler for {type(msg).__name__}")


def _handle_other(new: Actor, ctx: Context, event: Event) -> None:
    """Handle an event that is not a message."""
    if type(event) is Timeout:
        name = event.timer if type(event.timer) is str else event.timer[0]
        noted.add(("rang", type(new).__name__, name))
        new.on_timer(ctx, event.timer)
    elif type(event) is Choice:
        new.on_choice(ctx, event.key, event.value)
    elif type(event) is Start:
        new.on_start(ctx, event.recovered)
    elif type(event) is InstanceOutput:
        new.on_instance_output(ctx, event.role, event.output)
    else:
        raise UsageError(
            f"{type(new).__name__} {new.me} expected Start, Receive, Timeout or Choice, got "
            f"{event!r}"
        )


def _compare(changes: list[Change], field: str, old: Any, new: Any) -> None:
    """Append a change to `changes` if the value of a durable field differs from the old one.

    For a `Map`, the change contains only the entries that differ.
    """
    if type(new) is Map and isinstance(old, Map):
        delta = delta_between(old, new)
        if delta.updated or delta.removed:
            changes.append(Change(field, delta))
        track(new)
    elif new != old:
        changes.append(Change(field, new))


_PLANS: dict[type[Actor], Plan] = {}


def plan_of(cls: type[Actor]) -> Plan:
    """Return the plan of an actor class. The first call validates the class and builds the plan."""
    plan = _PLANS.get(cls)
    if plan is None:
        plan = _make_plan(cls)
        # The generated step replaces an inherited one, but never one that was written by hand.
        is_generated = any(cls.step is other.step for other in _PLANS.values())
        if cls.step is Actor.step or is_generated:
            cls.step = plan.step  # type: ignore[method-assign]
        _PLANS[cls] = plan
    return plan


def hints_of(annotation: Any) -> dict[str, Any]:
    """Return the types of a class's fields, with type variables replaced by their arguments."""
    cls = typing.get_origin(annotation) or annotation
    variables = getattr(cls, "__parameters__", ())
    given = _type_arguments(cls) | dict(zip(variables, typing.get_args(annotation), strict=False))
    return {
        name: _substituted(hint, given)
        for name, hint in annotations_of(cls, include_extras=True).items()
    }


def _substituted(hint: Any, given: dict[Any, Any]) -> Any:
    """Return a type annotation in which the type variables are replaced as `given` says."""
    if isinstance(hint, typing.TypeVar):
        return given.get(hint, hint)
    parameters = getattr(hint, "__parameters__", ())
    if not parameters:
        return hint
    return hint[tuple(given.get(parameter, parameter) for parameter in parameters)]


def _make_plan(cls: type[Actor]) -> Plan:
    """Validate the fields and handlers of an actor class, and generate its step functions."""
    stable, lazy = _durable_fields(cls)
    arguments = _type_arguments(cls)
    handlers: dict[type[Message], Callable[[Any, Context, NodeId, Any], None]] = {}
    messages: list[Any] = []
    for name, function in methods_of(cls).items():
        if not _is_handler(cls, name, function):
            continue
        annotation = annotations_of(function, only={"m"}).get("m")
        is_union = typing.get_origin(annotation) in (typing.Union, types.UnionType)
        for hint in typing.get_args(annotation) if is_union else (annotation,):
            handled = typing.get_origin(hint) or hint
            if not (isinstance(handled, type) and issubclass(handled, Message)):
                raise UsageError(
                    f"parameter `m` of {cls.__name__}.{name} must be annotated with a subclass of "
                    f"Message, got {annotation}"
                )
            if handled in handlers:
                raise UsageError(
                    f"{cls.__name__} must have only one handler for {handled.__name__}, but has "
                    "two: merge them"
                )
            _check_message(handled)
            handlers[handled] = function
            messages.append(_substituted(hint, arguments))
    logged = _compile_step(cls, handlers, stable, lazy)
    unlogged = _compile_step(cls, handlers, (), ())
    return Plan(handlers, tuple(messages), stable, lazy, logged, unlogged)


def _durable_fields(cls: type[Actor]) -> tuple[Fields, Fields]:
    """Check all fields of an actor class, and return the stable and the lazy ones."""
    hints = hints_of(cls)
    durable: dict[str, list[str]] = {"stable": [], "lazy": []}
    for field in cls.__struct_fields__:
        if field != "me" and hasattr(Actor, field):
            raise UsageError(
                f"{cls.__name__}.{field} must not have the name of a method of Actor: rename the "
                "field"
            )
        refuse_mutable(cls, field, hints[field], (Actor,))
        for hint in (hints[field], *typing.get_args(hints[field])):
            if isinstance(hint, types.UnionType) and {bool, int} <= {*typing.get_args(hint)}:
                raise UsageError(
                    f"{cls.__name__}.{field} must not be both bool and int, because 1 == True; "
                    f"got {hint}"
                )
        for note in getattr(hints[field], "__metadata__", ()):
            if kind := (getattr(note, "extra", None) or {}).get("durable"):
                durable[kind].append(field)
    return tuple(durable["stable"]), tuple(durable["lazy"])


def _is_handler(cls: type[Actor], name: str, function: Any) -> bool:
    """Return whether a method handles messages. Raises UsageError for common mistakes."""
    if not name.startswith("on_"):
        # An override on purpose, such as of `step`, has the parameter names that Actor has.
        ours = None if name[0] == "_" else getattr(Actor, name, None)
        if ours and function.__code__.co_varnames[:2] != ours.__code__.co_varnames[:2]:
            raise UsageError(
                f"{cls.__name__}.{name} must not have the name of a method of Actor: rename the "
                "method"
            )
        return False
    if inspect.iscoroutinefunction(function) or inspect.isgeneratorfunction(function):
        raise UsageError(
            f"handler {cls.__name__}.{name} must be a plain function: remove `async` or `yield`"
        )
    if hasattr(Actor, name) and "m" not in signature_of(function).parameters:
        return False  # on_timer, for example
    # A protocol may have a message called Timer or Choice, because the kernel calls `on_timer` and
    # `on_choice` only if the actor asks for it. In contrast, it calls `on_start` at every start.
    if name == "on_start":
        raise UsageError(
            f"{cls.__name__}.on_start must not take a message, because it is called at each "
            "start: rename the handler"
        )
    return True


def _type_arguments(cls: type) -> dict[Any, Any]:
    """Map the type variables of a class's generic bases to the arguments that they were given.

    A variable that was given no argument maps to itself.
    """
    given: dict[Any, Any] = {}
    for ancestor in cls.__mro__:
        for base in ancestor.__dict__.get("__orig_bases__", ()):
            variables = getattr(typing.get_origin(base), "__parameters__", typing.get_args(base))
            for variable, argument in zip(variables, typing.get_args(base), strict=True):
                given.setdefault(variable, given.get(argument, argument))
    return given


def _check_message(cls: type[Message]) -> None:
    """Raise UsageError if a field of a message class has a mutable type."""
    hints = annotations_of(cls, include_extras=True)
    for field in cls.__struct_fields__:
        refuse_mutable(cls, field, hints[field], (Message,))
