"""The exhaustive checker: explores every schedule of a world, and finds a shortest violation."""

from quorate.workbench.modelcheck.run import ENGINES, Result, check
from quorate.workbench.modelcheck.verdict import Verdict

__all__ = ["ENGINES", "Result", "Verdict", "check"]
