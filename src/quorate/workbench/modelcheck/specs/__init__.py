"""Checks specifications, with the engine that also searches the states of actors."""

from quorate.workbench.modelcheck.specs.checker import check_spec
from quorate.workbench.modelcheck.specs.result import Result

__all__ = ["Result", "check_spec"]
