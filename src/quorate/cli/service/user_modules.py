"""Imports the user's module that an argument such as `app:client` names."""

import importlib
import os
import sys
import traceback
from types import ModuleType

from quorate.errors import UsageError

DJANGO_NOT_SET_UP = "AppRegistryNotReady", "ImproperlyConfigured"


def import_target(
    target: str, *, metavar: str, example: str, django_advice: str
) -> tuple[ModuleType, str]:
    """Import the module of MODULE:NAME, and return it with the name. Raises UsageError.

    Args:
        target: The argument.
        metavar: What the command's help calls the argument.
        example: The advice for an argument that has another form.
        django_advice: The advice for a module that needs Django to be set up.
    """
    module_name, _, name = target.partition(":")
    words = [*module_name.split("."), name]
    if module_name.endswith(".py") or not all(word.isidentifier() for word in words):
        raise UsageError(f"expected {metavar}, got {target!r}; {example}")

    sys.path.insert(0, os.getcwd())
    try:
        return importlib.import_module(module_name), name
    except Exception as error:
        missing = error.name if isinstance(error, ModuleNotFoundError) else None
        if f"{module_name}.".startswith(f"{missing}."):
            raise UsageError(
                f"no module named {module_name!r} in {os.getcwd()} or among the installed "
                "packages: run the command in the directory of your project"
            ) from None
        if type(error).__name__ in DJANGO_NOT_SET_UP:
            raise UsageError(django_advice) from None
        traceback.print_exception(error)  # the mistake is in the user's code
        raise UsageError(f"cannot import {module_name!r}: {error}") from None
    except SystemExit as error:
        if error.code:
            raise
        # The module's exit code 0 would look like the command's success.
        raise UsageError(
            f"{module_name!r} exits when it is imported; put its main program under "
            '`if __name__ == "__main__":`'
        ) from None
