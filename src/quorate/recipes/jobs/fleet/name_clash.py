"""Tells two programs that use the same job name from two versions of one program.

Workers with the same job name share one job. If billing and search each have a function `cleanup`,
only one of the two functions runs at each scheduled time, or at all. During a rolling deployment,
however, that is exactly what should happen, and the code, the schedule and the installation
directory may all differ between the workers. What a deployment rarely changes is the package that
contains the function, so each worker registers the function's module, and packages are compared.

If a job is named after its function, the clash is an accident, or a deployment has moved the
function. So the job of the program that comes second waits until the first has left. A name that
was passed may be shared on purpose, and is only reported.

Two programs may also both have their jobs in `tasks.py` or `main.py`. Nothing tells that from a
deployment, so each worker also registers a checksum of the module's source. If those differ, the
workers warn that they run different code, and name both explanations.
"""

import functools
import linecache
import sys
import zlib
from collections.abc import Iterable
from itertools import combinations
from pathlib import Path

CLASH_REMEDY = (
    "give each program a namespace, with Client(namespace=...) or QUORATE_NAMESPACE, or give the "
    "jobs different names with name=. If a deployment has moved the function, let it finish"
)
NAME_TAKEN_REMEDY = (
    "pass a name= of its own to the decorator, or give each program a namespace with "
    "Client(namespace=...). If a deployment has moved the function, stop the old release"
)


def module_of(function: object) -> str:
    """The name under which a function's module can be imported; "" if that is unknown."""
    name = _module_name(function)
    if name not in ("__main__", "__mp_main__"):  # the latter in a child of multiprocessing
        return name
    main = sys.modules.get(name)
    if (spec := getattr(main, "__spec__", None)) is not None:  # python -m
        return str(spec.name)
    return Path(getattr(main, "__file__", "")).stem


def source_checksum(function: object) -> int:
    """A checksum of the source of a function's module; 0 if the source is not available."""
    file = getattr(sys.modules.get(_module_name(function)), "__file__", None) or ""
    return zlib.crc32("".join(linecache.getlines(file)).encode())


def _module_name(function: object) -> str:
    while isinstance(function, functools.partial):
        function = function.func
    return getattr(function, "__module__", None) or ""


def describe_clash(modules: Iterable[str]) -> str | None:
    """Describe two of a job's modules that belong to different programs, if there are any."""
    for one, other in combinations(sorted(set(modules) - {""}), 2):
        if not _is_same_program(one.split("."), other.split(".")):
            return (
                f"is defined by two programs, in the modules {one} and {other}, and each run "
                "calls only one of the functions"
            )
    return None


def _is_same_program(one: list[str], other: list[str]) -> bool:
    shorter, longer = sorted((one, other), key=len)
    if longer[-len(shorter) :] == shorter:  # `python shop/tasks.py` knows only the name "tasks"
        return True
    package = shorter[:-1] or shorter  # shop.tasks may have become shop.jobs or shop.tasks.mail
    return longer[: len(package)] == package
