"""`quorate objects call`: runs one command of an object, as a program would."""

import contextlib
import re
import sys
from typing import Annotated, Any

import msgspec

from quorate._util import terminal
from quorate._util.decoding import decode_json
from quorate._util.escaping import escaped
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.service.connection import connect
from quorate.cli.service.failures import fail
from quorate.cli.service.object_check import import_class
from quorate.cli.service.options import Store
from quorate.errors import BadMessage, QuorateError, UsageError
from quorate.recipes.objects.schema.definition import CommandDefinition, ObjectDefinition
from quorate.recipes.state_machines.log import MachineKeys
from quorate.store.api.errors import ObjectNotFound

COMMAND_FAILED = 1
TARGET = "MODULE:CLASS.COMMAND"
_KEYWORD = re.compile(r"(\w+)=(.*)", re.DOTALL)


def call_command(
    name: Annotated[str, Argument(help="The name of the object.")],
    target: Annotated[str, Argument(metavar=TARGET, help="The command, in the deployed release.")],
    arguments: Annotated[
        list[str] | None,
        Argument(metavar="JSON…", help="The command's arguments, each as JSON or as NAME=JSON."),
    ] = None,
    create: Annotated[
        bool,
        Option(
            "--create",
            help="If the object does not exist, begin with the defaults of its class. An object "
            "that programs have only read, such as their feature flags, may not exist yet.",
        ),
    ] = False,
    store: Store = Store(),
    json: Json = False,
) -> int:
    """Run one command of an object, and print its result as JSON.

    This imports your module, and calls the command as your program does. The call is atomic, and
    no concurrent call is lost. Like any call, it first runs the migrations that are due, so use the
    code of the release that is deployed.

    Each argument is converted to the annotated type of its parameter. Text needs the double quotes
    of JSON, inside the quotes of your shell. Put -- before the first negative number.

    The exit code is 1 if the command raised an exception, which changes nothing.
    """
    with contextlib.redirect_stdout(sys.stderr):  # the module and the command may print
        definition, command = _import_command(target)
        cls: type[Any] = definition.cls
        args, kwargs = command.parse_arguments(*_split(arguments or []))
        with connect(store) as client:
            # Without --create, a mistyped name must fail. Otherwise, the command would report
            # success, and switch a flag in a new object that no program reads.
            opened = client.replicated(name, cls, create=create)
            try:
                result = opened.call(command.method, *args, **kwargs)
            except ObjectNotFound:
                raise UsageError(
                    f"{MachineKeys(name)} does not exist; `quorate objects` lists those that do. "
                    "If the name is right, and no call has changed the object yet, pass --create"
                ) from None
            except QuorateError:
                raise
            except (Exception, SystemExit) as error:
                problem = f"{definition.name}.{command.name} raised {escaped(repr(error))}"
                return fail(f"{problem}; nothing was changed", COMMAND_FAILED)
    if json or result is not None:
        terminal.print_json(_as_json(command, result))
    else:
        terminal.say(f"Called {definition.name}.{command.name} on {escaped(name)}.")
    return 0


def _import_command(target: str) -> tuple[ObjectDefinition, CommandDefinition]:
    if not re.fullmatch(r"[^:]+:\w+\.\w+", target):
        raise UsageError(
            f"expected {TARGET}, got {target!r}; for the command `deposit` of `class Bank` in "
            "bank.py, use bank:Bank.deposit"
        )
    class_target, _, name = target.rpartition(".")
    definition = import_class(class_target)
    if name not in definition.commands:
        raise UsageError(
            f"{definition.name} has no method {name!r} that is marked with @quorate.command; its "
            f"commands are: {', '.join(definition.commands) or 'none'}"
        )
    return definition, definition.commands[name]


def _split(words: list[str]) -> tuple[tuple[msgspec.Raw, ...], dict[str, msgspec.Raw]]:
    """Return the JSON of the positional and of the keyword arguments."""
    args, kwargs = [], {}
    for word in words:
        if (keyword := _KEYWORD.fullmatch(word)) is None:
            args.append(_checked_json(word))
        elif keyword[1] in kwargs:
            raise UsageError(f"the argument {keyword[1]} must be given once, got it twice")
        else:
            kwargs[keyword[1]] = _checked_json(keyword[2])
    return tuple(args), kwargs


def _checked_json(text: str) -> msgspec.Raw:
    try:
        json: msgspec.Raw = decode_json(text.encode(errors="surrogateescape"), msgspec.Raw)
    except BadMessage:
        raise UsageError(
            f"each argument must be JSON, got {text!r:.80}; write text in double quotes, and keep "
            "the shell from removing them, as in '\"ada\"'"
        ) from None
    return json


def _as_json(command: CommandDefinition, result: Any) -> Any:
    """Return a result in the form that the object would store, or else as its `repr`."""
    try:
        return msgspec.Raw(command.result_codec.encode(result))
    except UsageError:  # the call has taken effect, so an error would invite a second one
        return repr(result)
