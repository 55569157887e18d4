"""A description of the machine on which figures are measured."""

import platform
from pathlib import Path


def describe_machine() -> str:
    """Return the processors, the version of Python and the operating system."""
    lines = Path("/proc/cpuinfo").read_text().splitlines() if platform.system() == "Linux" else []
    models = [line.partition(":")[2].strip() for line in lines if line.startswith("model name")]
    name = models[0] if models else platform.processor()
    return f"{len(models)} × {name}, Python {platform.python_version()}, {platform.system()}"
