"""The model checker for specifications, which are written with `quorate.workbench.spec`."""

from quorate.workbench.modelcheck.specs.checker import check_spec
from quorate.workbench.modelcheck.specs.result import Result, Step, Verdict
from quorate.workbench.modelcheck.specs.walks import Walks, simulate_spec

__all__ = ["Result", "Step", "Verdict", "Walks", "check_spec", "simulate_spec"]
