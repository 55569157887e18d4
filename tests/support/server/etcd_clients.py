"""The programs that `scripts/etcd-clients` builds, and their counterpart in Python."""

from __future__ import annotations

import enum
import sys
from pathlib import Path

from support.meta.source import ROOT

EXAMPLES = ROOT / "examples" / "shared_locks"
BUILT = ROOT / "build" / "etcd-clients"


class Language(enum.StrEnum):
    """A language in which there is an example."""

    PYTHON = "python"
    GO = "go"
    JAVA = "java"
    NODE = "node"

    @property
    def example(self) -> list[str]:
        """The command that takes the lock "invoices", and writes one fenced row."""
        match self:
            case Language.PYTHON:
                return [sys.executable, str(EXAMPLES / "python" / "invoice.py")]
            case Language.GO:
                return [str(_built("go/invoice"))]
            case Language.JAVA:
                return java("Invoice")
            case Language.NODE:
                return node("invoice.js")


def java(name: str) -> list[str]:
    """The command that runs a class. The options make the JVM start faster."""
    folder = _built(f"java/{name}.class").parent
    options = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
    return ["java", *options, "-cp", f"{folder}:{folder}/lib/*", name]


def node(name: str) -> list[str]:
    """The command that runs a script."""
    return ["node", str(_built(f"node/{name}"))]


def _built(name: str) -> Path:
    path = BUILT / name
    assert path.exists(), f"{path} is missing: bash scripts/etcd-clients"
    return path
