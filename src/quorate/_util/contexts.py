"""Warn when a context manager is called without `with`."""

from __future__ import annotations

import functools
import inspect
import warnings
import weakref
from collections.abc import Callable, Generator
from typing import Any, ParamSpec, TypeVar

P = ParamSpec("P")
T = TypeVar("T")


def needs_with(function: Callable[P, T]) -> Callable[P, T]:
    """Decorate a context manager to warn when it is called without `with`, which does nothing."""

    @functools.wraps(function)
    def call(*args: P.args, **options: P.kwargs) -> T:
        block: Any = function(*args, **options)
        weakref.finalize(block, _warn_if_unused, function.__name__, block.gen).atexit = False
        return block  # type: ignore[no-any-return]

    return call


def _warn_if_unused(name: str, block: Generator[None]) -> None:
    if inspect.getgeneratorstate(block) == inspect.GEN_CREATED:
        warnings.warn(
            f"`{name}` has no effect unless it is used in a `with` statement",
            RuntimeWarning,
            stacklevel=3,
        )
