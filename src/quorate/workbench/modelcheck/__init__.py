"""The exhaustive checker: explores every schedule of a world, and finds a shortest violation."""

from quorate.workbench.modelcheck.checker import ENGINES, Result, check
from quorate.workbench.modelcheck.evaluator import Verdict

__all__ = ["ENGINES", "Result", "Verdict", "check"]
