"""The parameters of a command, declared in the annotations of its function and parsed by click.

    def get_command(
        key: Annotated[str, Argument(help="The key.")],
        raw: Annotated[bool, Option("--raw", help="Print only the value.")] = False,
    ) -> int: ...

The type may be str, int, float, bool, Path, an enum, a Literal, or a list of one of these, and may
allow None. A parameter without a default is required. Options that several commands share are the
fields of a NamedTuple, which each of those commands takes as one parameter.

Typer does the same, but since 0.29 it loads pydantic to parse a single string, which nearly doubles
the time that a client command takes. Its older releases fail with newer releases of click. This
module uses only what click documents, so that it works with the version that an application has.
"""

import errno
import functools
import inspect
import os
from collections.abc import Callable, Iterator
from enum import Enum
from pathlib import Path
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

import click
from click.core import ParameterSource

from quorate._util.introspection import annotations_of, signature_of
from quorate._util.variables import check_variable
from quorate.errors import UsageError

METAVARS = {int: "N", Path: "PATH"}


class Argument:
    """Declares a positional parameter.

    Args:
        help: A sentence for --help.
        metavar: The placeholder in --help. The default is the parameter's name in capitals.
        min: The smallest number that is accepted.
    """

    def __init__(self, *, help: str, metavar: str | None = None, min: float | None = None) -> None:
        self.help = help
        self.metavar = metavar
        self.min = min


class Option:
    """Declares an option. One whose type is a list may be repeated.

    Args:
        flags: The default is the parameter's name, as in --max-age, and for a bool also
            --no-max-age.
        min: The smallest number that is accepted.
        max: The largest number that is accepted.
        parser: Converts the text, and also the default. It may raise click.BadParameter.
        callback: Checks the converted value before the command starts, and returns that value.
        settings: Arguments of click.Option, such as help, metavar, envvar and show_default.
    """

    def __init__(
        self,
        *flags: str,
        min: float | None = None,
        max: float | None = None,
        parser: Callable[[Any], object] | None = None,
        callback: Callable[[Any], object] | None = None,
        **settings: Any,
    ) -> None:
        self.flags = flags
        self.min = min
        self.max = max
        self.parser = parser
        self.callback = callback
        self.settings = settings


Json = Annotated[bool, Option("--json", help="Print JSON.")]


class FunctionCommand(click.Command):
    """The command that calls a function. The function's docstring is its description."""

    def __init__(self, name: str, function: Callable[..., object], **settings: Any) -> None:
        self._argument_help: list[tuple[str, str]] = []
        parameters = list(self._parameters_of(function))
        callback, description = functools.partial(_call, function), inspect.getdoc(function)
        super().__init__(name, callback=callback, params=parameters, help=description, **settings)

    def _parameters_of(self, function: Callable[..., object]) -> Iterator[click.Parameter]:
        hints = annotations_of(function, include_extras=True)
        for name, parameter in signature_of(function).parameters.items():
            if get_origin(hints[name]) is not Annotated:
                yield from self._parameters_of(hints[name])
                continue
            annotation, declaration = get_args(hints[name])
            values = _ParameterValues(annotation, parameter.default)
            if isinstance(declaration, Argument):
                metavar = declaration.metavar or name.upper()
                self._argument_help.append((metavar, declaration.help))
                yield _argument(name, metavar, declaration, values)
            else:
                yield _option(name, declaration, values)

    def format_options(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List the arguments before the options."""
        if self._argument_help:
            with formatter.section("Arguments"):
                formatter.write_dl(self._argument_help)
        super().format_options(ctx, formatter)

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the epilog without wrapping its lines, so that examples can be copied."""
        if self.epilog:
            formatter.write(f"\n{self.epilog}\n")


def _call(function: Callable[..., object], /, **parsed: object) -> object:
    """Call a command's function, or build a NamedTuple of its options."""
    hints = annotations_of(function, include_extras=True)
    arguments = {
        name: parsed[name] if get_origin(hints[name]) is Annotated else _call(hints[name], **parsed)
        for name in signature_of(function).parameters
    }
    return function(**arguments)


class _PathType(click.Path):
    """Rejects the texts whose meaning would change when they become a `Path`."""

    def __init__(self, *, is_file: bool) -> None:
        super().__init__(path_type=Path)
        self._is_file = is_file

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Any:
        """Return the path, or fail."""
        if value == "":  # as from an unset variable of the shell
            self.fail("the path is empty; for the current directory, pass .", param, ctx)
        # Each backup to `backups/` is meant to go into that directory, and not to be named so.
        if self._is_file and str(value).endswith(("/", os.sep)) and not Path(value).is_dir():
            self.fail(f"no such directory: {value}; create it, or name a file", param, ctx)
        if os.path.exists(value) and not os.access(value, os.R_OK):  # click would name no cause
            denial = PermissionError(errno.EACCES, os.strerror(errno.EACCES), value)
            raise UsageError(f"cannot read {value}: {denial.strerror}") from denial
        return super().convert(value, param, ctx)


class _ParameterValues:
    """What the annotation and the default of a parameter say about its values."""

    def __init__(self, annotation: Any, default: Any) -> None:
        if get_origin(annotation) in (Union, UnionType):
            [annotation] = set(get_args(annotation)) - {NoneType}
        self.is_list = get_origin(annotation) is list
        self.item = get_args(annotation)[0] if self.is_list else annotation
        self.default = default
        self.is_required = default is inspect.Parameter.empty
        self.choices: dict[str, object] = {}
        if get_origin(self.item) is Literal:
            self.choices = {choice: choice for choice in get_args(self.item)}
        elif issubclass(self.item, Enum):
            self.choices = {member.value: member for member in self.item}

    def click_type(self, least: float | None, most: float | None, metavar: str | None) -> Any:
        if self.choices:
            return click.Choice(list(self.choices))
        if least is not None or most is not None:
            bounded: Any = click.IntRange if self.item is int else click.FloatRange
            return bounded(least, most)
        return _PathType(is_file=metavar == "FILE") if self.item is Path else self.item

    def click_default(self) -> dict[str, Any]:
        if self.is_required:  # some versions of click take even `default=None` for a value
            return {"required": True}
        if self.is_list:
            return {"required": False}
        default = self.default.value if isinstance(self.default, Enum) else self.default
        return {"required": False, "default": default}

    def convert(self, parsed: Any) -> Any:
        """Turn click's tuples into lists, and its strings into members of the enum."""
        if not self.is_list:
            return self.choices.get(parsed, parsed)
        if not parsed:
            return list(self.default) if isinstance(self.default, list) else None
        return [self.choices.get(choice, choice) for choice in parsed]


def _argument(
    name: str, metavar: str, argument: Argument, values: _ParameterValues
) -> click.Argument:
    return click.Argument(
        [name],
        type=values.click_type(argument.min, None, metavar),
        nargs=-1 if values.is_list else 1,
        metavar=metavar if values.is_required else f"[{metavar}]",
        callback=lambda _context, _parameter, parsed: values.convert(parsed),
        **values.click_default(),
    )


def _option(name: str, option: Option, values: _ParameterValues) -> click.Option:
    def convert(context: click.Context, _parameter: click.Parameter, parsed: Any) -> Any:
        if (
            values.item is Path
            and context.get_parameter_source(name) is ParameterSource.ENVIRONMENT
        ):
            variable = option.settings["envvar"]
            check_variable(variable, os.environ[variable])
        value = values.convert(parsed)
        return option.callback(value) if option.callback else value

    flag = name.replace("_", "-")
    settings = {"show_default": values.default != "", "show_envvar": True, **values.click_default()}
    if values.item is bool:
        flags = option.flags or [f"--{flag}/--no-{flag}"]
        settings["is_flag"] = True
    else:
        flags = option.flags or [f"--{flag}"]
        settings["type"] = option.parser or values.click_type(
            option.min, option.max, option.settings.get("metavar")
        )
        settings["metavar"] = METAVARS.get(values.item)
    settings |= option.settings
    return click.Option([name, *flags], multiple=values.is_list, callback=convert, **settings)
