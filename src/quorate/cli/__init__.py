"""The `quorate` command. Data goes to stdout; progress and errors go to stderr.

`commands` is the table of all commands, from which `help` and `completion` are generated. A
command's module, in `service/` or `workbench/`, is imported only when that command runs. This
module dispatches the command line, and turns exceptions into error messages and exit codes.

The exit codes are:

- 0: the command succeeded, or the properties hold.
- 1: something was not found, or a property is violated.
- 2: the outcome is unknown, because no response arrived or a limit was reached.
- 3: no leader was reached.
- 130: the command was interrupted.
- 141: the command cannot write to stdout.
- 254: the arguments are invalid.
- 255: the command crashed.

Scripts treat 0 and 1 as results, so a failure of the command itself must never exit with either.

Read `commands` first.
"""

import contextlib
import difflib
import errno
import gc
import os
import re
import signal
import sys
from collections.abc import Sequence
lazy import traceback

import click

from quorate._util import terminal
from quorate._util.escaping import LAYOUT, escaped
from quorate._version import __version__
from quorate.cli import streams
from quorate.cli.commands import EXTRAS, GROUPS, HELP_FLAGS, all_commands, load, split_command
from quorate.cli.hang_detector import detect_hangs, user_files
from quorate.cli.help import print_group_help, print_main_help
from quorate.errors import QuorateError, UsageError
lazy from quorate._platform.processes import exit_by_sigint
lazy from quorate._util.files import chown_advice
lazy from quorate.cli.completion import print_candidates

INTERRUPTED = 130
CLOSED_PIPE = 141  # as after SIGPIPE: 0 would mean "holds"
BAD_ARGUMENTS = 254
CRASH = 255


def main() -> None:
    """Run the command line of this process, and exit."""
    streams.prepare()
    code = run(sys.argv[1:])
    if code == INTERRUPTED:
        exit_by_sigint()
    gc.freeze()  # otherwise Python would run a full garbage collection before it exits
    sys.exit(code)


def run(arguments: Sequence[str]) -> int:
    """Run one command line, report any error on stderr, and return the exit code."""
    words = list(arguments)
    debug = words[:1] == ["--debug"]
    try:
        words = words[1:] if debug else words
        # What the jobs of a worker print belongs to the user's program, colours included.
        with contextlib.nullcontext() if words[:1] == ["worker"] else streams.escaping():
            code = _dispatch(words)
        sys.stdout.flush()
    except UsageError as error:
        advice = "" if "chown" in str(error) else chown_advice(error)
        text = f"{error}; {advice}" if advice else error
        return _fail(f"{text}{_user_location(error.__cause__ or error)}", BAD_ARGUMENTS)
    except UnicodeEncodeError as error:  # mostly from an argument
        text = f"cannot encode {error.object!r} as {error.encoding}: {error.reason}"
        return _fail(f"{text}{_user_location(error)}", BAD_ARGUMENTS)
    except KeyboardInterrupt as interrupt:  # its text, if any, says how much was done
        return _fail(f"interrupted {interrupt}".strip(), INTERRUPTED)
    except BrokenPipeError as error:
        # The reader closed the pipe. Redirect stdout, or Python's flush at exit would fail again.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        if error.errno not in (errno.EPIPE, errno.EINVAL):  # Windows reports EINVAL
            return _fail(f"cannot write to stdout: {error.strerror}", CLOSED_PIPE)
        return CLOSED_PIPE
    except (Exception, SystemExit) as error:  # the user's own file may call sys.exit
        return _report_unexpected(error, debug)
    return code


def _dispatch(words: list[str]) -> int:
    name, arguments = split_command(words)
    if name in all_commands():
        _check_subcommand(name, arguments)
        return _invoke(name, arguments)
    if not words or name in HELP_FLAGS:
        print_main_help()
    elif words[0] in GROUPS and (len(words) == 1 or words[1] in HELP_FLAGS):
        print_group_help(words[0])
    elif name == "--version":
        print(__version__)
    elif name == "__complete":
        print_candidates(words[-1])
    elif name.startswith("-"):
        raise UsageError(f"No such option: {name}. A command's options must follow the command")
    else:
        similar = difflib.get_close_matches(name, all_commands(), 1, cutoff=0.7)
        hint = f"Did you mean '{similar[0]}'?" if similar else "See: quorate --help"
        raise UsageError(f"No such command '{name}'. {hint}")
    return 0


def _check_subcommand(name: str, arguments: list[str]) -> None:
    """Raise UsageError if `quorate jobs` is followed by an unknown subcommand."""
    if name == "jobs" and arguments and not arguments[0].startswith("-"):
        others = [path.split()[1] for path in all_commands() if path.startswith(f"{name} ")]
        raise UsageError(
            f"No such command '{name} {arguments[0]}'. `quorate {name}` alone lists them, and its "
            f"subcommands are {', '.join(others)}"
        )


def _invoke(name: str, arguments: list[str]) -> int:
    command = load(name)
    has_separator = "--" in arguments
    ours = arguments[: arguments.index("--")] if has_separator else arguments
    if _runs_a_program(command) and not has_separator:
        _check_no_options_are_consumed(command, arguments)

    if set(HELP_FLAGS) & set(ours):  # click would write UTF-8 even to an ASCII terminal
        print(command.get_help(command.make_context(f"quorate {name}", [], resilient_parsing=True)))
        return 0

    if any(re.search(r"quorate://[^@/]+@", word) for word in ours):
        terminal.warn(
            "quorate: a token on the command line is visible to other users; put the connection "
            "string in the QUORATE environment variable or in a file"
        )
    arguments = [*map(_expand_home, ours), *arguments[len(ours) :]]

    try:
        # Not `command(arguments)`, which would turn a broken pipe into exit code 1, "violated".
        with command.make_context(f"quorate {name}", arguments) as context, detect_hangs():
            code = command.invoke(context)
    except click.exceptions.Exit as end:
        return end.exit_code
    except click.ClickException as error:
        raise UsageError(_with_advice(error, command, has_separator)) from error
    return code if isinstance(code, int) else 0


def _runs_a_program(command: click.Command) -> bool:
    return any(parameter.name == "command" for parameter in command.params)


def _check_no_options_are_consumed(command: click.Command, arguments: list[str]) -> None:
    """Raise UsageError if Quorate would consume options that are meant for the program to run.

    For example, `quorate lock backup pg_dump -h db` would print a help text and do nothing.
    """
    others = [word for word in arguments if word not in HELP_FLAGS]
    words = command.make_context("quorate", others, resilient_parsing=True).params["command"]
    if words and [*words] != arguments[-len(words) :]:
        raise UsageError(f"options for the command must follow '--', as in: -- {words[0]} ...")


def _with_advice(error: click.ClickException, command: click.Command, has_separator: bool) -> str:
    """Append the likely fix to a parser error."""
    message = error.format_message()
    is_unknown_option = isinstance(error, click.NoSuchOption)
    if is_unknown_option and not has_separator:
        what = (
            "the command that it belongs to"
            if _runs_a_program(command)
            else "a value that starts with a hyphen"
        )
        message = f"{_as_sentence(message)} Put -- before {what}."

    takes_settings = any("--set" in parameter.opts for parameter in command.params)
    if takes_settings and (is_unknown_option or "unexpected extra" in message):
        advice = "Use --set NAME=VALUE for settings, without spaces around the ="
        message = f"{_as_sentence(message)} {advice}"
    return message


def _as_sentence(message: str) -> str:
    return message if message.endswith((".", "?", "?)")) else f"{message}."


def _expand_home(word: str) -> str:
    """Expand the ~ in --dir=~/data. Shells do not, so a directory named ~ would be created."""
    name, _, value = word.partition("=")
    if word.startswith("--") and value.startswith("~/"):
        return f"{name}={os.path.expanduser(value)}"
    return word


def _report_unexpected(error: BaseException, debug: bool) -> int:
    if isinstance(error, ModuleNotFoundError):
        package = (error.name or "").partition(".")[0]
        if package in EXTRAS:
            install = f"pip install 'quorate[{EXTRAS[package]}]'"
            return _fail(f"this command requires {package}: {install}", BAD_ARGUMENTS)

    if debug:
        print(escaped("".join(traceback.format_exception(error)), LAYOUT), end="", file=sys.stderr)

    location = _user_location(error)
    is_ours = isinstance(error, QuorateError)
    what = str(error) if is_ours else repr(error)
    code = BAD_ARGUMENTS if location and not is_ours else CRASH
    return _fail(f"{what}{location} (quorate --debug … shows the traceback)", code)


def _user_location(error: BaseException) -> str:
    """Return where an error occurred in the user's own code, as text to append to a message.

    The text begins like " in FILE, line N". It is empty if no file of the user is in the traceback.
    """
    files = user_files()
    for frame in reversed(traceback.extract_tb(error.__traceback__)):
        if frame.filename in files:
            notes = "".join(f"; {note}" for note in getattr(error, "__notes__", ()))
            line = f", line {frame.lineno}" if frame.lineno else ""
            return f" in {frame.filename}{line}, in {frame.name}{notes}"
    return ""


def _fail(message: str, code: int) -> int:
    message = re.sub(r"(?<=quorate://)(?!TOKEN@)[^@/\s]+@", "***@", message)  # may quote arguments
    message = re.sub(r"(\w:/+[^\s:/@]*:)(?!PASSWORD@)\S+@", r"\1***@", message)
    message = re.sub(r"(?<=password=)[^&\s]+", "***", message)
    lines = [terminal.wrapped(line) for line in f"quorate: {message}".splitlines()]
    print("\n".join(lines), file=sys.stderr)
    return code
