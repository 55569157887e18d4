"""Faults of the disk of a simulated host."""

import random
import shutil

from support.simulator.file_system import SYNC_S, FileSystem
from support.simulator.host_os import Machine


class HostDisk:
    """The disk of a host: all files under its directory. Created by its host, as `Host.disk`."""

    def __init__(self, machine: Machine, files: FileSystem, draw: random.Random) -> None:
        self._machine = machine
        self._files = files
        self._draw = draw
        self._directory = files.directory
        self._backup = files.directory.with_name(f"{files.directory.name}.backup")

    def fail(self, failing: bool = True) -> None:
        """Make every write and every fsync fail with an I/O error.

        Args:
            failing: False makes the disk work again.
        """
        self._files.failing = failing
        self._files.had_fault |= failing

    def slow(self, low_s: float = SYNC_S[0], high_s: float = SYNC_S[1]) -> None:
        """Set how long each fsync takes. Without arguments, restore the usual speed.

        Args:
            low_s: The shortest time, in seconds.
            high_s: The longest time, in seconds.
        """
        self._files.sync_s = (low_s, high_s)

    def fill(self, free_bytes: int | None = 0) -> None:
        """Make the disk full. Deleting files frees space.

        Args:
            free_bytes: How much space is left. None removes the limit.
        """
        files = self._files
        files.capacity_bytes = None if free_bytes is None else free_bytes + files.used_bytes()
        files.had_fault |= free_bytes is not None

    def empty(self) -> None:
        """Lose every file, like a container without a volume.

        Raises:
            RuntimeError: If the host is running.
        """
        self._remove_files()
        self._directory.mkdir()

    def back_up(self) -> None:
        """Back up every file as it is now, replacing the previous backup."""
        shutil.rmtree(self._backup, ignore_errors=True)
        shutil.copytree(self._directory, self._backup, symlinks=True)

    def restore(self) -> None:
        """Roll the disk back to the last backup.

        Raises:
            RuntimeError: If the host is running.
        """
        self._remove_files()
        shutil.copytree(self._backup, self._directory, symlinks=True)

    def corrupt(self) -> None:
        """Change one random byte in one random file.

        Raises:
            RuntimeError: If the host is running.
        """
        self._require_down()
        paths = sorted(path for path in self._directory.rglob("*") if path.is_file())
        # Trailing zeros are usually preallocated space, where damage would not matter.
        written = [(path, len(path.read_bytes().rstrip(b"\0"))) for path in paths]
        path, length = self._draw.choice([file for file in written if file[1]] or [(None, 0)])
        if path is not None:
            data = bytearray(path.read_bytes())
            data[self._draw.randrange(length)] ^= 0xFF
            with path.open("r+b") as file:
                file.write(data)

    def _require_down(self) -> None:
        if self._machine.running:
            name = self._machine.name
            raise RuntimeError(
                f"cannot modify the disk while {name} is running; call crash() first"
            )

    def _remove_files(self) -> None:
        self._require_down()
        self._files.forget_changes()
        shutil.rmtree(self._directory)
