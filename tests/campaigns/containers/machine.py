"""A Docker engine with namespaces, control groups and a root folder of its own."""

import contextlib
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import psutil

from support.paths import ROOT
from support.waiting import wait_until

FOLDER = ROOT / "build" / "containers"
"""What scripts/containers has set up."""
CGROUPS = Path("/sys/fs/cgroup")
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/work"}
COMMAND_MAX_S = 900
CPU_SHARES = 4 * 1024
"""The weight of three replicas and a program. By default, a whole group counts as one process."""


class Machine:
    """Runs commands beside the engine.

    Attributes:
        work: The folder that those commands see as /work.
    """

    def __init__(self, pid: int, work: Path) -> None:
        self.work = work
        self._enter = ["nsenter", f"--target={pid}", "--mount", "--net", "--pid", "--root", "--wd"]

    def attempt(self, script: str, stdin: str = "") -> subprocess.CompletedProcess[str]:
        """Run a script of bash in the folder deploy/ of the copy of the project."""
        command = ["bash", "-eo", "pipefail", "-c", f"cd /work/source/deploy\n{script}"]
        return subprocess.run(
            [*self._enter, *command],
            env=ENVIRONMENT,
            input=stdin,
            capture_output=True,
            text=True,
            timeout=COMMAND_MAX_S,
        )

    def run(self, script: str, stdin: str = "") -> str:
        """Run a script as `attempt` does, and return its output. The script must succeed."""
        done = self.attempt(script, stdin)
        assert done.returncode == 0, f"{script}: {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout.strip()


def _new_cgroups() -> dict[str, Path]:
    """Where to put this run's control group, by the controllers of each hierarchy."""
    name = f"quorate-containers-{os.getpid()}"
    lines = Path("/proc/self/cgroup").read_text().splitlines()
    own = {each: Path(path.lstrip("/")) for _, each, path in (it.split(":", 2) for it in lines)}
    if "memory" not in own:  # in version 2, only a group without processes can have such children
        return {"": CGROUPS / own[""].parent / name}
    hierarchies = (each for each in own if each and not each.startswith("name="))
    return {each: CGROUPS / each / own[each] / name for each in hierarchies}


def _remove_cgroup(group: Path) -> bool:
    with contextlib.suppress(OSError):  # its processes are still exiting
        for folder, _, _ in os.walk(group, topdown=False):
            os.rmdir(folder)
    return not group.exists()


@contextlib.contextmanager
def docker_machine(work: Path) -> Iterator[Machine]:
    """Run an engine during the block. Its containers, networks and mounts end with its PID 1."""
    groups = _new_cgroups()
    with contextlib.ExitStack() as stack:
        for group in groups.values():
            group.mkdir()
            stack.callback(wait_until, lambda group=group: _remove_cgroup(group))
            for name in ("cpuset.cpus", "cpuset.mems"):  # a new group has none, and could not run
                if (group / name).exists():
                    (group / name).write_text((group.parent / name).read_text())
            if (group / "cpu.shares").exists():
                (group / "cpu.shares").write_text(str(CPU_SHARES))

        def join_groups() -> None:
            for group in groups.values():
                (group / "cgroup.procs").write_text("0")

        namespaces = "--mount", "--net", "--pid", "--uts", "--ipc", "--cgroup"
        boot = "bash", Path(__file__).with_name("boot.sh"), FOLDER / "machine", work
        log = work / "engine.log"
        unshare = stack.enter_context(
            subprocess.Popen(
                ["unshare", *namespaces, "--fork", "--kill-child", *boot, *filter(None, groups)],
                env=ENVIRONMENT,
                stdin=subprocess.PIPE,
                stdout=stack.enter_context(log.open("wb")),
                stderr=subprocess.STDOUT,
                preexec_fn=join_groups,
            )
        )
        # Until PID 1 has changed its root folder, `docker` could reach the engine of the host.
        wait_until(lambda: unshare.poll() is not None or "API listen on" in log.read_text())
        assert unshare.returncode is None, log.read_text()
        (init,) = psutil.Process(unshare.pid).children()
        yield Machine(init.pid, work)
