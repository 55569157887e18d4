"""The model checker for specifications, which are written with `quorate.workbench.spec`.

To study the source, read `checker` first.
"""

from quorate.workbench.modelcheck.specs.checker import check_spec
from quorate.workbench.modelcheck.specs.result import SpecResult, SpecVerdict
from quorate.workbench.modelcheck.specs.steps import Step
from quorate.workbench.modelcheck.specs.walks import SpecWalks, simulate_spec

__all__ = ["SpecResult", "SpecVerdict", "SpecWalks", "Step", "check_spec", "simulate_spec"]
