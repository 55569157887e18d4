"""The command line. Data goes to stdout, progress to stderr.

Exit codes: 0 holds, 1 violated, 2 unknown (a limit was reached, or no answer came), 3 no leader was
reached, 254 bad arguments, 255 crash, 130 interrupted, 141 the output cannot be written.
"""

from __future__ import annotations

import contextlib
import difflib
import errno
import gc
import os
import signal
import sys
from collections.abc import Sequence
from typing import Any

from quorate._util import terminal
from quorate._version import __version__
from quorate.cli.commands import COMMANDS, EXTRAS, all_commands, load
from quorate.cli.hang_detector import own_files, watched
from quorate.errors import QuorateError, UsageError

BAD_ARGUMENTS, CRASH, INTERRUPTED = 254, 255, 130
CLOSED_PIPE = 141  # as after SIGPIPE: 0 would mean "holds"
HELP = ("-h", "--help")
OPTIONS = {
    "--version": "Print the version and exit.",
    "--debug": "Show the traceback of an unexpected error.",
    "-h, --help": "Show this message and exit.",
}


def run(arguments: Sequence[str]) -> int:
    """Run one command line, and return its exit code."""
    debug, words = arguments[:1] == ["--debug"], list(arguments)
    try:
        code = _run(words[debug:])
        sys.stdout.flush()
    except UsageError as error:
        return _fail(f"{error}{_where(error.__cause__ or error)}", BAD_ARGUMENTS)
    except UnicodeEncodeError as error:  # mostly from an argument
        text = f"{error.object!r} is not text that can be sent or written: {error.reason}"
        return _fail(f"{text}{_where(error)}", BAD_ARGUMENTS)
    except KeyboardInterrupt:
        return _fail("interrupted", INTERRUPTED)
    except BrokenPipeError as error:
        # The reader has gone. Python must not flush anything more to it when it shuts down.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        if error.errno not in (errno.EPIPE, errno.EINVAL):  # Windows reports EINVAL
            return _fail(f"the output cannot be written: {error.strerror}", CLOSED_PIPE)
        return CLOSED_PIPE
    except (Exception, SystemExit) as error:  # the user's own file may call sys.exit
        missing = (getattr(error, "name", None) or "").partition(".")[0]
        if isinstance(error, ModuleNotFoundError) and missing in EXTRAS:
            wanted = f"pip install 'quorate[{EXTRAS[missing]}]'"
            return _fail(f"this needs {missing}: {wanted}", BAD_ARGUMENTS)
        if isinstance(error, ModuleNotFoundError) and missing == "fcntl":
            clients = "clients of a cluster work here, too: see --endpoints"
            return _fail(f"Windows cannot run replicas or use folders; {clients}", BAD_ARGUMENTS)
        if debug:
            import traceback

            traceback.print_exc()
        what = str(error) if isinstance(error, QuorateError) else repr(error)
        where = _where(error)
        is_theirs = where and not isinstance(error, QuorateError)
        code = BAD_ARGUMENTS if is_theirs else CRASH
        return _fail(f"{what}{where} (quorate --debug … shows the traceback)", code)
    return code


def _where(error: BaseException) -> str:
    """The line in the user's own file where an error was raised."""
    import traceback

    own = own_files()
    for frame in reversed(traceback.extract_tb(error.__traceback__)):
        if frame.filename in own:
            notes = "".join(f"; {note}" for note in getattr(error, "__notes__", ()))
            line = f", line {frame.lineno}" if frame.lineno else ""
            return f" in {frame.filename}{line}, in {frame.name}{notes}"
    return ""


def _run(words: list[str]) -> int:
    if words[:1] == ["--version"]:
        print(__version__)
        return 0
    names = all_commands()
    first = "".join(words[:1])
    depth = 2 if any(name.startswith(f"{first} ") for name in names) else 1
    name = " ".join(words[:depth])
    if name in names:
        return _invoke(name, words[depth:])
    if not words or words[0] in HELP:
        _help("")
    elif depth == 2 and (len(words) == 1 or words[1] in HELP):
        _help(f"{words[0]} ")
    elif words[0].startswith("-"):
        raise UsageError(
            f"No such option before a command: {words[0]}. Put a command's options after it"
        )
    else:
        close = difflib.get_close_matches(name, names, 1, cutoff=0.7)
        hint = f" Did you mean '{close[0]}'?" if close else " See: quorate --help"
        raise UsageError(f"No such command '{name}'.{hint}")
    return 0


def _invoke(name: str, arguments: list[str]) -> int:
    command = load(name)
    import typer

    mine = arguments[: arguments.index("--")] if "--" in arguments else arguments
    runs_another = any(option.name == "command" for option in command.params)
    if mine is arguments and runs_another:
        _refuse_mixed(command, arguments)
    if set(HELP) & set(mine):  # typer would write UTF-8 even to an ASCII terminal
        print(command.get_help(command.make_context(f"quorate {name}", [], resilient_parsing=True)))
        return 0
    arguments = [*map(_from_home, mine), *arguments[len(mine) :]]
    try:
        # Not `command(arguments)`, which would turn a broken pipe into exit code 1, "violated".
        with command.make_context(f"quorate {name}", arguments) as context, watched():
            if any(value != value for value in context.params.values()):
                raise UsageError("no option accepts nan")
            code = command.invoke(context)
    except typer.Exit as end:
        return end.exit_code
    except typer.TyperException as error:
        said = error.format_message()
        if "No such option" in said and "--" not in arguments:
            whose = "the command that it belongs to" if runs_another else "it if it is a value"
            said = f"{said.rstrip('.')}. Put -- before {whose}."
        is_astray = "No such option" in said or "unexpected extra" in said
        if is_astray and any("--set" in option.opts for option in command.params):
            said = f"{said.rstrip('.')}. Settings are --set NAME=VALUE, without spaces around the ="
        raise UsageError(said) from error
    return code if isinstance(code, int) else 0


def _refuse_mixed(command: Any, arguments: list[str]) -> None:
    """Raise UsageError if Quorate would take options of the command to run for its own. For
    example, `quorate lock backup pg_dump -h db` would print a help text and do nothing."""
    others = [word for word in arguments if word not in HELP]
    words = command.make_context("quorate", others, resilient_parsing=True).params["command"]
    if words and [*words] != arguments[-len(words) :]:
        raise UsageError(f"Put -- before the command, so that it gets its options: -- {words[0]} …")


def _from_home(word: str) -> str:
    """An option with ~ expanded: shells leave it in --dir=~/data, so a directory ~ would appear."""
    name, _, value = word.partition("=")
    at_home = word.startswith("--") and value.startswith("~/")
    return f"{name}={os.path.expanduser(value)}" if at_home else word


def _help(prefix: str) -> None:
    """List the commands whose names begin with `prefix`."""
    print(f"Usage: quorate {prefix}COMMAND [ARGUMENTS]\n")
    if not prefix:
        terminal.say("Agreement you can run, watch and prove.")
        print()
        _list("Options", OPTIONS)
    for group, entries in COMMANDS.items():
        shown = {n: about for n, (_, about) in entries.items() if n.startswith(prefix)}
        if shown:
            _list(group, shown)
    terminal.say("For more, see: quorate COMMAND --help")
    terminal.say(
        "Exit codes: 0 holds or done, 1 violated or not found, 2 unknown, 3 no leader, "
        "254 bad arguments, 255 crash."
    )


def _list(heading: str, entries: dict[str, str]) -> None:
    print(f"{heading}:")
    for name, about in entries.items():
        terminal.entry(name, about, max(map(len, entries)))
    print()


def main() -> None:
    """The entry point of the `quorate` command."""
    terminal.have_standard_files()
    out = sys.stdout
    sys.stdout = terminal.Output(
        out.buffer,
        out.encoding,
        line_buffering=bool(out.line_buffering),
        write_through=getattr(out, "write_through", False),
    )
    sys.stderr = terminal.Unheard(sys.stderr.buffer, sys.stderr.encoding, line_buffering=True)
    terminal.print_in_any_encoding()
    code = run(sys.argv[1:])
    if code == INTERRUPTED and os.name == "posix":
        _end_by_signal()
    gc.freeze()  # otherwise Python would run a full garbage collection before it exits
    sys.exit(code)


def _end_by_signal() -> None:
    """End by SIGINT, as other programs do after Ctrl-C. Shells show this as 130, too, but stop the
    script; after a normal exit, it would continue. The first process of a container cannot end
    this way, and returns."""
    with contextlib.suppress(OSError):
        sys.stdout.flush()
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    os.kill(os.getpid(), signal.SIGINT)


def _fail(message: str, code: int) -> int:
    lines = [terminal.wrapped(line) for line in f"quorate: {message}".splitlines()]
    print("\n".join(lines), file=sys.stderr)
    return code
