"""A supervisor whose replicas run a script of the test."""

from collections.abc import Sequence
from pathlib import Path

from quorate.admin.setup.supervisor import Supervisor


class ScriptedSupervisor(Supervisor):
    """Runs `script` in place of each replica, with the arguments of `quorate serve`."""

    def __init__(self, directory: Path, files: Sequence[Path], script: str) -> None:
        super().__init__(directory, files)
        self._script = script

    def _arguments(self, node: str) -> list[str]:
        file = str(self.directory / f"{node}.toml")
        return ["-c", self._script, "serve", "--config", file, "--with-parent"]
