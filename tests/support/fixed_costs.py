"""A pytest plugin that lowers the fixed costs of tests."""

import gc
import os
import sys
from collections.abc import Generator

import pytest

# Many container images forbid bytecode. Each of the hundreds of Pythons that the tests start would
# then compile all that it imports, which takes several times as long as the rest of its start.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Nearly all that is imported stays alive, so searching it for garbage wastes seconds."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()
