"""File systems in image files, which can lose power as they do in xfstests."""

import fcntl
import os
import struct
import subprocess
from pathlib import Path

from support.paths import ROOT

TOOLS = ROOT / "build" / "power-loss" / "tools"
IMAGE_BYTES = 1 << 30
SHUTDOWN = 0x8004587D
"""EXT4_IOC_SHUTDOWN, which is also XFS_IOC_GOINGDOWN."""
WITHOUT_FLUSH = struct.pack("I", 2)
"""Neither data nor the journal is written any more."""


def tool(pattern: str) -> Path:
    """A file that scripts/power-loss has unpacked."""
    return next(TOOLS.rglob(pattern))


class Disk:
    """A new file system, which is mounted at `path`. Its image is a sparse file beside that."""

    def __init__(self, path: Path, file_system: str) -> None:
        self.path = path
        self._image = path.with_suffix(".image")
        path.mkdir()
        self._image.touch()
        os.truncate(self._image, IMAGE_BYTES)
        libraries = {str(library.parent) for library in TOOLS.rglob("lib*.so.*")}
        subprocess.run(
            [tool("mkfs.xfs") if file_system == "xfs" else "mkfs.ext4", "-q", self._image],
            env=os.environ | {"LD_LIBRARY_PATH": ":".join(libraries)},
            check=True,
        )
        self.mount()

    def mount(self) -> None:
        """Mount the file system, which replays its journal."""
        subprocess.run(["mount", "-o", "loop", self._image, self.path], check=True)

    def unmount(self) -> None:
        """Unmount the file system, which also frees its loop device."""
        subprocess.run(["umount", self.path], check=True)

    def sync(self) -> None:
        """Make all files durable."""
        subprocess.run(["sync", "--file-system", self.path], check=True)

    def cut_power(self) -> None:
        """Discard all that has not reached the image. Every access fails until it is remounted."""
        descriptor = os.open(self.path, os.O_RDONLY)
        try:
            # If the mount were missing, the ioctl would shut down the machine's own file system.
            device = os.fstat(descriptor).st_dev
            backing = Path(
                f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file"
            )
            if not self._image.samefile(backing.read_text().strip()):
                raise RuntimeError(f"{self.path} is not the file system in {self._image}")
            fcntl.ioctl(descriptor, SHUTDOWN, WITHOUT_FLUSH)
        finally:
            os.close(descriptor)
