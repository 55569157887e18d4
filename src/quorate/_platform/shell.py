"""Commands for the user to copy into a POSIX shell or, on Windows, into PowerShell."""

import re
import shlex
import sys
from collections.abc import Iterable


def quote(word: str) -> str:
    """Return a word as the shell needs it in a command."""
    if sys.platform != "win32":
        return shlex.quote(word)
    return word if re.fullmatch(r"[\w=:./\\-]+", word) else _powershell_string(word)


def join(words: Iterable[str]) -> str:
    """Return the command that consists of these words."""
    return " ".join(map(quote, words))


def continued(command: str, width: int, indent: str) -> str:
    """Break a command before its options, into lines that fit and that the shell joins again."""
    continuation = " `" if sys.platform == "win32" else " \\"
    if len(command) <= width or "'" in command:  # a break must not fall within a quoted word
        return command
    first, *options = re.split(r" (?=--)", command)
    lines = [first]
    for option in options:
        if len(f"{lines[-1]} {option}{continuation}") <= width:
            lines[-1] += f" {option}"
        else:
            lines.append(indent + option)
    return f"{continuation}\n".join(lines)


def set_variable(name: str, value: str) -> str:
    """Return the command that sets an environment variable."""
    if sys.platform != "win32":
        return f"export {name}={quote(value)}"
    return f"$env:{name} = {_powershell_string(value)}"


def _powershell_string(text: str) -> str:
    return "'" + re.sub("(['\u2018-\u201b])", r"\1\1", text) + "'"  # curly quotes also end it
