"""The model checker for specifications, which are written with `quorate.workbench.spec`."""

from quorate.workbench.modelcheck.specs.checker import check_spec
from quorate.workbench.modelcheck.specs.result import Result, Step, Verdict

__all__ = ["Result", "Step", "Verdict", "check_spec"]
