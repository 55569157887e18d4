"""Checks specifications, with the engine that also searches the states of actors."""

from quorate.workbench.modelcheck.specs.checker import Found, check_spec

__all__ = ["Found", "check_spec"]
