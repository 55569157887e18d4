"""The type of the fixture `quorate`."""

from collections.abc import Callable

Quorate = Callable[..., tuple[int, str, str]]
"""Runs a command line, and returns its exit code, its stdout and its stderr."""
