"""The model checker: explores every schedule of a world, and finds a shortest violation.

For specifications in the style of TLA+, see `quorate.workbench.modelcheck.specs`.

To study the source, read `checker` first.
"""

from quorate.workbench.modelcheck.checker import check
from quorate.workbench.modelcheck.result import Result
from quorate.workbench.modelcheck.verdict import Status, Verdict

__all__ = ["Result", "Status", "Verdict", "check"]
