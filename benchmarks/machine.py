"""A description of the machine on which figures are measured, and the time of its processes."""

import contextlib
import platform
from pathlib import Path


def describe_machine() -> str:
    """Return the processors, the version of Python and the operating system."""
    lines = Path("/proc/cpuinfo").read_text().splitlines() if platform.system() == "Linux" else []
    models = [line.partition(":")[2].strip() for line in lines if line.startswith("model name")]
    name = models[0] if models else platform.processor()
    return f"{len(models)} × {name}, Python {platform.python_version()}, {platform.system()}"


def cpu_s(pid: int) -> float:
    """The processor time of the living threads of a process and its descendants."""
    total = 0.0
    for task in Path(f"/proc/{pid}/task").glob("*"):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            total += int((task / "schedstat").read_text().split()[0]) / 1e9
            total += sum(cpu_s(int(child)) for child in (task / "children").read_text().split())
    return total
