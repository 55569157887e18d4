"""Shell completion: `quorate completion SHELL`.

At each Tab, the script runs `quorate __complete -- LINE` with the command line up to the cursor.
That prints one candidate on each line, followed by a tab and its description.

The scripts of click need the whole tree of commands, and importing all of them takes too long for a
key press. So only the command on the line is loaded, and click parses and completes its arguments.
"""

from typing import Annotated, Literal

import click

from quorate._util.parameters import Argument
from quorate.cli.commands import GROUPS, all_commands, load, split_command
from quorate.cli.help import OPTIONS
lazy from quorate.protocols import names

SCRIPTS = {
    "bash": r"""
_quorate() {
    local IFS=$'\n'
    COMPREPLY=($(quorate __complete -- "${COMP_LINE:0:COMP_POINT}" 2>/dev/null | cut -f1))
}
complete -o default -F _quorate quorate
""",
    "zsh": r"""
_quorate() {
    local -a candidates
    candidates=(${(f)"$(quorate __complete -- "${words[1,CURRENT]}" 2>/dev/null | tr '\t' :)"})
    _describe quorate candidates || _files
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _quorate quorate
""",
    "fish": r"""
function __quorate_complete
    set -l candidates (quorate __complete -- (commandline -cp) 2>/dev/null)
    string join \n -- $candidates
    set -q candidates[1]; or __fish_complete_path (commandline -ct)
end
complete -c quorate -f -a '(__quorate_complete)'
""",
}


def completion_command(
    shell: Annotated[
        Literal["bash", "zsh", "fish"], Argument(help="Your shell: bash, zsh or fish.")
    ],
) -> None:
    """Print a script that completes commands, options and protocol names when you press Tab.

    Add the script to the start-up file of your shell, and open a new shell.
    """
    print(SCRIPTS[shell].strip())


def print_candidates(line: str) -> None:
    """Print the completions of the last word of a command line.

    If nothing is printed, the shell completes file names instead.
    """
    words = line.split()[1:]
    incomplete = words.pop() if words and not line[-1].isspace() else ""
    for candidate, description in _candidates(words, incomplete).items():
        if candidate.startswith(incomplete):
            print(f"{candidate}\t{description}".rstrip())


def _candidates(words: list[str], incomplete: str) -> dict[str, str]:
    if words[:1] == ["--debug"]:
        words = words[1:]
    name, arguments = split_command(words)
    summaries = {path: command.summary for path, command in all_commands().items()}
    prefix = f"{' '.join(words)} "
    subcommands = {n.removeprefix(prefix): s for n, s in summaries.items() if n.startswith(prefix)}

    if name in summaries:
        return subcommands | _argument_candidates(load(name), arguments, incomplete)
    if name:
        return subcommands
    if incomplete.startswith("-"):
        return {flags.split()[-1]: description for flags, description in OPTIONS.items()}
    return {word: summary for word, summary in summaries.items() if " " not in word} | GROUPS


def _argument_candidates(
    command: click.Command, arguments: list[str], incomplete: str
) -> dict[str, str]:
    if "--" in arguments:  # the rest belongs to another program
        return {}
    context = command.make_context("quorate", [*arguments], resilient_parsing=True)
    if incomplete.startswith("-"):
        return {item.value: item.help or "" for item in command.shell_complete(context, incomplete)}

    parameter = _parameter_at_cursor(command, context, arguments)
    if parameter is None:
        return {}
    if parameter.name == "protocol" and isinstance(parameter, click.Argument):
        return dict.fromkeys(names(), "")
    choices = parameter.type.choices if isinstance(parameter.type, click.Choice) else ()
    return dict.fromkeys(choices, "")


def _parameter_at_cursor(
    command: click.Command, context: click.Context, arguments: list[str]
) -> click.Parameter | None:
    """Return the option that expects a value next, or else the first argument without a value."""
    for parameter in command.params:
        takes_value = isinstance(parameter, click.Option) and not parameter.is_flag
        if takes_value and arguments and arguments[-1] in parameter.opts:
            return parameter
    for parameter in command.params:
        if isinstance(parameter, click.Argument) and not context.params.get(parameter.name):
            return parameter
    return None
