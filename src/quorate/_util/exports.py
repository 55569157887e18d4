"""The public names of errors in tracebacks and pickles."""

import sys
from collections.abc import Callable


def exported_by[Class: type](package: str) -> Callable[[Class], Class]:
    """Return a decorator that makes tracebacks and pickles name a class by its public package.

    Use it only for errors and their codes. Python looks for the source of a class, and for the
    names in its annotations, in the module that `__module__` names. So `inspect.getsource` cannot
    find a decorated class, and msgspec could not resolve the fields of a decorated struct.
    """

    def rename(cls: Class) -> Class:
        cls.__module__ = package

        # The stored error of a tentative call is looked up in the namespace of its module, without
        # resolving a lazy import. The class must be there before its first use.
        if package in sys.modules:
            setattr(sys.modules[package], cls.__name__, cls)
        return cls

    return rename
