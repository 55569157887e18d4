"""The fields and commands of the class of a replicated object."""

from __future__ import annotations

import functools
import inspect
import operator
from collections.abc import Callable
from types import FunctionType
from typing import Any

from quorate.errors import BadMessage, InvalidType, InvalidValue, UsageError
from quorate.service.api.errors import IncompatibleVersion
from quorate.service.recipes.codec import Codec, Tokens, annotations_of, is_record, pack
from quorate.service.recipes.replicated import log
from quorate.service.recipes.replicated.commands import MARK
from quorate.service.recipes.replicated.fingerprint import version_of

Invocation = tuple[Callable[..., Any], list[Any]]
"""A function that takes the state and then these arguments."""


class CommandMethod:
    """One command, and the encoding of its arguments."""

    def __init__(self, kind: type, name: str, method: FunctionType) -> None:
        self.name = name
        self.method = method
        self.version = version_of(kind, method)
        self._label = f"{kind.__name__}.{name}()"
        parameters = list(inspect.signature(method).parameters.values())[1:]
        self._signature = inspect.Signature(parameters)
        self._is_positional = all(
            parameter.kind <= parameter.POSITIONAL_OR_KEYWORD for parameter in parameters
        )
        hints = annotations_of(method)
        self._codecs = []
        self._scalars = []
        for parameter in parameters:
            hint = hints.get(parameter.name, Any)
            if parameter.kind is parameter.VAR_POSITIONAL:
                hint = tuple.__class_getitem__((hint, ...))
            elif parameter.kind is parameter.VAR_KEYWORD:
                hint = dict.__class_getitem__((str, hint))
            self._codecs.append(Codec(hint, f"{self._label} argument {parameter.name}"))
            self._scalars.append(self._codecs[-1].scalars)

    @functools.cached_property
    def result_codec(self) -> Codec:
        """Only tentative calls store their results, so others may return any type."""
        return Codec(annotations_of(self.method).get("return", Any), f"{self._label} result")

    def encode(self, args: tuple[Any, ...], kwargs: dict[str, Any]) -> bytes:
        """Return an encoded `log.Call`. Raises InvalidType and InvalidValue."""
        if kwargs or len(args) != len(self._codecs) or not self._is_positional:
            try:
                bound = self._signature.bind(*args, **kwargs)
            except TypeError as error:
                raise InvalidType(f"{self._label}: {error}") from None
            bound.apply_defaults()
            args = tuple(bound.arguments.values())
        tokens: Tokens = []
        for codec, value in zip(self._codecs, args, strict=True):
            tokens += codec.flatten(value)
        call = pack(log.Call(self.name, self.version, tokens), "an argument")
        if len(call) > log.VALUE_BYTES:
            raise InvalidValue(
                f"a call of {self._label} must take at most {log.VALUE_BYTES} bytes, got "
                f"{len(call)}; split it into several calls"
            )
        return call

    def decode(self, arguments: Tokens) -> Invocation:
        """Prepare a logged call. Raises BadMessage."""
        # Every copy decodes every call, and the usual arguments need only a check of their types.
        if (
            self._is_positional
            and len(arguments) == len(self._scalars)
            and all(map(operator.contains, self._scalars, map(type, arguments)))
        ):
            return self.method, arguments
        tokens = iter(arguments)
        values = [codec.build(tokens) for codec in self._codecs]
        if list(tokens):
            raise BadMessage(f"a logged call has more arguments than {self._label} takes")
        return self.method if self._is_positional else self._call_with_keywords, values

    def _call_with_keywords(self, state: object, *values: Any) -> Any:
        bound = self._signature.bind_partial()
        bound.arguments.update(zip(self._signature.parameters, values, strict=True))
        return self.method(state, *bound.args, **bound.kwargs)


class ObjectDefinition:
    """What Quorate knows about a class. Raises UsageError if the class cannot be replicated.

    Attributes:
        kind: The class.
        codec: The encoding of its instances.
        commands: Its commands, by name.
    """

    def __init__(self, kind: type) -> None:
        self.kind = kind
        self.codec = Codec(kind, kind.__name__, root_name="")
        try:
            inspect.signature(kind).bind()
        except TypeError as error:
            raise InvalidType(f"each field of {kind.__name__} needs a default: {error}") from None
        self.commands = {
            name: CommandMethod(kind, name, member)
            for name, member in inspect.getmembers_static(kind, inspect.isfunction)
            if hasattr(member, MARK)
        }
        self._by_method = {command.method: command for command in self.commands.values()}
        self._by_version: dict[str, CommandMethod] = {}
        for command in self._by_method.values():
            for version in (command.version, *getattr(command.method, MARK)):
                if (other := self._by_version.setdefault(version, command)) is not command:
                    raise InvalidValue(
                        f"one command must apply version {version}, got {other.name} and "
                        f"{command.name}; remove it from `replaces`"
                    )

    def command_for(self, method: Any) -> CommandMethod:
        """Look up what a caller has passed. Raises UsageError unless it is a command."""
        if command := self._by_method.get(method):
            return command
        owner, name = self.kind.__name__, getattr(method, "__name__", "")
        if getattr(self.kind, name, False) is method:
            raise UsageError(
                f"{owner}.{name} is not a command; decorate it with @quorate.command if it changes "
                "the state, and otherwise pass it to read()"
            )
        example = next(iter(self.commands), "method")
        raise InvalidType(f"expected a command such as {owner}.{example}, got {method!r:.80}")

    def advice_on(self, name: str) -> str:
        """The end of an error message that says how to reach a member; "" if there is none."""
        member = f"{self.kind.__name__}.{name}"
        if name in self.commands:
            return f"; use .call({member}, ...)"
        if inspect.isfunction(getattr(self.kind, name, None)):
            return f"; use .read({member}, ...)"
        if hasattr(self.kind, name) or name in annotations_of(self.kind):
            return f"; use .read(lambda state: state.{name})"
        return ""

    def result_codec(self, call: log.Call) -> Codec:
        """The encoding of a call's result, also if its command has been edited since."""
        command = self._by_version.get(call.version) or self.commands.get(call.command)
        return command.result_codec if command else Codec(Any, "the result")

    def prepare(self, call: log.Call) -> Invocation:
        """Decode the arguments of a logged call. Raises IncompatibleVersion and BadMessage."""
        if command := self._by_version.get(call.version):
            return command.decode(call.arguments)
        lacks = "has other code for" if call.command in self.commands else "lacks"
        raise IncompatibleVersion(
            f"the log has a call of {call.command!r} (version {call.version}), and "
            f"{self.kind.__name__} in this process {lacks} that command",
            "upgrade this process if it is the old one; otherwise put "
            f'@quorate.command(replaces="{call.version}") on a method that has the old effect',
        )


def definition_of(kind: type) -> ObjectDefinition:
    """Analyze a class, once. Raises UsageError if it cannot be replicated."""
    if not is_record(kind) or issubclass(kind, tuple):
        raise InvalidType(
            f"kind must be a class with @dataclass, or a msgspec.Struct, got {kind!r:.80}"
        )
    return _cached_definition(kind)


_cached_definition: Callable[[type], ObjectDefinition] = functools.lru_cache(256)(ObjectDefinition)
