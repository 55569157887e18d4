"""Rejects options that a command would otherwise ignore. Each function raises UsageError."""

import click

from quorate.errors import UsageError


def reject_together(flag: str, others: str, why: str = "") -> None:
    """Reject an option of the running command if it is used with one of `others`."""
    if _used(flag) and _used(others):
        listed = " or ".join(", ".join(others.split()).rsplit(", ", 1))
        raise UsageError(f"{flag} cannot be combined with {listed}{why and '; '}{why}")


def reject_options(flags: str, why: str) -> None:
    """Reject each of these options, such as "--seed --trace", if it is used."""
    if used := _used(flags):
        raise UsageError(f"{used[0]} {why}; remove it")


def _used(flags: str) -> list[str]:
    """Return the flags that were passed. Passing the default, or a --no- form, does not count."""
    context = click.get_current_context()
    options = {flag: option for option in context.command.params for flag in option.opts}
    used = []
    for flag in flags.split():
        name = str(options[flag].name)
        is_passed = context.get_parameter_source(name) is not click.core.ParameterSource.DEFAULT
        value = context.params[name]
        if is_passed and value is not False and value != options[flag].default:
            used.append(flag)
    return used
