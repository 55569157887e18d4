"""The exhaustive checker: explores every schedule of a world, and finds a shortest violation."""

from quorate.workbench.modelcheck.checker import ENGINES, check
from quorate.workbench.modelcheck.result import Result, Verdict

__all__ = ["ENGINES", "Result", "Verdict", "check"]
