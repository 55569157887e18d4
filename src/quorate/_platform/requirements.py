"""The error for the few features that need Unix."""

import sys

from quorate.errors import UsageError


def require_unix(feature: str, instead: str) -> None:
    """Raise UsageError on Windows. `instead` says what the user can do there."""
    if sys.platform == "win32":
        raise UsageError(f"{feature} needs Linux or macOS; on Windows, {instead}")
