"""The public names of a package: their import on first use, and their form in tracebacks."""

import importlib
import sys

TYPE_CHECKING = False  # importing typing would take longer than all of `import quorate`
if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence
    from typing import TypeVar

    Class = TypeVar("Class", bound=type)


def lazy(
    package: str, exports: Mapping[str, Sequence[str]]
) -> tuple[Callable[[str], object], Callable[[], list[str]]]:
    """Return the `__getattr__` and `__dir__` of a package, given its public names by module."""
    modules = {name: module for module, names in exports.items() for name in names}
    namespace = vars(sys.modules[package])

    def load(name: str) -> object:
        if name not in modules:
            raise AttributeError(f"module {package!r} has no attribute {name!r}")
        namespace[name] = getattr(importlib.import_module(modules[name]), name)
        return namespace[name]

    return load, lambda: sorted({*namespace, *modules})


def exported_by(package: str) -> Callable[[Class], Class]:
    """Return a decorator that makes tracebacks and pickles name a class by its public package.

    Use it only for errors and their codes. Python looks for the source of a class, and for the
    names in its annotations, in the module that `__module__` names. So `inspect.getsource` cannot
    find a decorated class, and msgspec could not resolve the fields of a decorated struct.
    """

    def rename(cls: Class) -> Class:
        cls.__module__ = package

        # The stored error of a tentative call is looked up in the namespace of its module, without
        # running the package's `__getattr__`. The class must be there before its first use.
        if package in sys.modules:
            setattr(sys.modules[package], cls.__name__, cls)
        return cls

    return rename
