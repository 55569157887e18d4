"""Takes the Compose file through faults and through the guides: `make nightly PART=containers`.

Two programs compete for a lock throughout. Until the cluster is restored, the first must keep that
lock, and none of its writes may fail, be lost or be applied twice. The result is printed as JSON.
"""

import itertools
import json
import re
import shutil
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from campaigns.containers.machine import FOLDER, Machine, docker_machine
from support.compatibility.next_release import (
    MARKS_KEY,
    NEXT_FORMAT,
    NEXT_VERSION,
    build_next_release,
)
from support.paths import ROOT
from support.waiting import wait_until

REPLICAS = "n1", "n2", "n3"
BASE_IMAGE = "python:3.15-slim"
PROBES = 30
PROBE_TIMEOUT_S = 5
"""As in deploy/kubernetes.yaml."""
FILLS = {1_000_000: 100_000_000, 10_000: 60_000_000, 100: 2_000_000}
"""The sizes of values that fill the store, each with the bytes that then replace them."""


class Event(NamedTuple):
    """A line that a program has printed."""

    time: float
    kind: str
    number: int


def from_guide(guide: str, pattern: str) -> str:
    """The commands in a guide that match a pattern."""
    text = (ROOT / "docs" / "guides" / f"{guide}.md").read_text()
    return str(re.findall(pattern, text)[0])


class Deployment:
    """The Compose project, with the image built from a copy of this source."""

    def __init__(self, machine: Machine) -> None:
        self.machine = machine
        self.run = machine.run
        self.connection = ""

    def build(self) -> None:
        """Build the image. The pip of its base image finds the wheels in a folder."""
        work = self.machine.work
        for name in ("src", "deploy", "requirements"):
            shutil.copytree(ROOT / name, work / "source" / name)
        for name in ("pyproject.toml", "README.md", "LICENSE"):
            shutil.copy(ROOT / name, work / "source")
        shutil.copytree(Path(__file__).parent, work / "campaign")
        shutil.copy(work / "campaign" / "compose.override.yaml", work / "source" / "deploy")
        shutil.copytree(FOLDER / "wheels", work / "wheels")
        shutil.copy(FOLDER / "base.tar", work)
        path = "/usr/local/bin:/usr/sbin:/usr/bin"
        variables = f"ENV PATH={path} PIP_NO_INDEX=1 PIP_FIND_LINKS=/wheels"
        self.run("chmod -R a+rX /work/{campaign,wheels}; tar -rf /work/base.tar -C /work wheels")
        self.run(f"docker import --change '{variables}' /work/base.tar {BASE_IMAGE}")
        self.build_image()

    def build_image(self) -> None:
        """Build the image from the source as it is now."""
        self.run(f"cd ..; {from_guide('deploy', '`(docker build [^`]*)`')}")

    def start(self) -> None:
        """Create the cluster, and start the programs."""
        for pattern in (
            "run --rm cli init",
            "run --rm copy",
            "up --detach",
            "run --rm cli bootstrap",
        ):
            self.run(from_guide("deploy", f"`(docker compose {pattern}[^`]*)`"))
        self.wait_until_healthy()
        self.connection = self.read("connection")
        self.run(f"QUORATE='{self.connection}' docker compose up --detach program")
        wait_until(lambda: any(self.events()))
        without_token = re.sub(r"qrt_\w+@", "", self.connection)
        rejected = self.machine.attempt(
            f"docker compose run --rm cli get count --endpoints '{without_token}'"
        )
        assert "token" in rejected.stderr, rejected

    def cli(self, arguments: str) -> str:
        """Run a command of Quorate as the cluster's user root."""
        return self.run(f"docker compose run --rm cli {arguments}")

    def read(self, name: str) -> str:
        """A file in the directory of `quorate init`."""
        return self.run(f"docker compose run --rm --entrypoint cat cli cluster/{name}")

    def python(self, arguments: str, options: str = "", stdin: str = "") -> str:
        """Run Python in a new container on the cluster's network."""
        options = f"--rm --env QUORATE='{self.connection}' --entrypoint python {options}"
        return self.run(f"docker compose run {options} program {arguments}", stdin)

    def inspect(self, service: str) -> Any:
        """What Docker knows about the container of a replica."""
        return json.loads(self.run(f"docker inspect deploy-{service}-1"))[0]

    def wait_until_healthy(self) -> None:
        """Wait until each replica passes the health check of the Compose file."""
        for replica in REPLICAS:
            wait_until(lambda it=replica: self._health(it) == "healthy")  # type: ignore[misc]

    def _health(self, replica: str) -> str:
        time.sleep(0.5)  # each look starts several processes
        return str(self.inspect(replica)["State"]["Health"]["Status"])

    def kill(self, *replicas: str) -> None:
        """Kill processes as the kernel would, and wait until Docker has restarted them."""
        before = {replica: self.inspect(replica) for replica in replicas}
        self.run(f"kill -KILL {' '.join(str(it['State']['Pid']) for it in before.values())}")
        wait_until(
            lambda: all(
                self.inspect(name)["RestartCount"] > it["RestartCount"]
                for name, it in before.items()
            )
        )
        self.wait_until_healthy()

    def findings(self) -> set[str]:
        """The codes of what the doctor reports."""
        output = self.machine.attempt("docker compose run --rm cli doctor --json").stdout
        return {finding["code"] for finding in json.loads(output)}

    def events(self) -> list[list[Event]]:
        """What each program has printed. Both must still be running."""
        logs = []
        for name in ("deploy-program-1", "deploy-program-2"):
            state = self.run(f"docker inspect --format '{{{{.State.Status}}}}' {name}")
            assert state == "running", self.run(f"docker logs --tail 40 {name} 2>&1")
            logs.append(self.run(f"docker logs {name}").splitlines())
        return [[Event(*json.loads(line)) for line in log] for log in logs]

    def history(self) -> list[Event]:
        """The events of both programs in order, once one of them has written again."""
        now = time.monotonic()

        def merged() -> list[Event] | None:
            events = sorted(itertools.chain(*self.events()))
            return events if events[-1].time > now and events[-1].kind == "counted" else None

        return wait_until(merged)


def kill_replicas(deployment: Deployment) -> None:
    """Kill each replica, and then all at once."""
    for replica in REPLICAS:
        deployment.kill(replica)
    deployment.kill(*REPLICAS)


def upgrade(deployment: Deployment) -> None:
    """Replace the replicas by those of a next release, whose first one leads. The programs stay."""
    source = deployment.machine.work / "source" / "src"
    shutil.rmtree(source / "quorate")
    build_next_release(source)
    deployment.build_image()
    for replica in REPLICAS:
        deployment.run(f"docker compose up --detach {replica}")
        deployment.wait_until_healthy()
        assert deployment.run(f"docker compose exec {replica} quorate --version") == NEXT_VERSION
        deployment.cli(f"member lead {REPLICAS[0]}")
    deployment.cli(f"raise-format {NEXT_FORMAT}")
    deployment.cli(f"member lead {REPLICAS[1]}")
    assert int(deployment.cli(f"get {MARKS_KEY.decode()}")) > 0, "a new kind of entry is in use"


def rotate_credentials(deployment: Deployment) -> None:
    """Replace the CA and the secret."""
    before = deployment.read("ca.pem")
    deployment.run(from_guide("tls", "`(docker compose run [^`]*)`"))
    assert before not in deployment.read("ca.pem")


def replace_volume(deployment: Deployment) -> None:
    """Delete the volume of a replica, which then copies the data from the others."""
    deployment.run("docker compose rm --stop --force n2; docker volume rm deploy_n2")
    deployment.run("docker compose up --detach n2")
    deployment.wait_until_healthy()


def flood_probes(deployment: Deployment) -> None:
    """Flood the HTTP port of a replica that has a tenth of a core. No liveness probe may fail."""
    deployment.cli("member lead n1")
    deployment.run("docker update --cpu-quota 10000 deploy-n3-1")
    deployment.python("/campaign/flood.py n3", "--detach --name flood")
    probe = f"""
import time, urllib.request
for _ in range({PROBES}):
    time.sleep(0.5)
    urllib.request.urlopen("http://n3:7201/livez", timeout={PROBE_TIMEOUT_S}).close()
"""
    deployment.python("-", stdin=probe)
    deployment.run("docker kill flood; docker update --cpu-quota -1 deploy-n3-1")
    wait_until(lambda: "slow_link" not in deployment.findings())  # n3 was rightly reported


def stop_while_starting(deployment: Deployment) -> None:
    """Send SIGTERM to a slow replica that is still importing its modules, as PID 1."""
    deployment.run("docker compose stop n2; docker update --cpu-quota 2000 deploy-n2-1")
    deployment.run("""
        docker start deploy-n2-1
        pid=$(docker inspect --format '{{.State.Pid}}' deploy-n2-1)
        until grep -q msgspec /proc/$pid/maps; do sleep 0.1; done
        docker stop -t 120 deploy-n2-1
    """)
    assert deployment.inspect("n2")["State"]["ExitCode"] == 0
    deployment.run("docker update --cpu-quota -1 deploy-n2-1; docker start deploy-n2-1")
    deployment.wait_until_healthy()


def serve_without_ipv6(deployment: Deployment) -> None:
    """Run a cluster on localhost in a container that has ::1 in /etc/hosts, but no such address."""
    script = """
        quorate init localhost
        quorate serve --config cluster/n1.toml &
        quorate bootstrap --endpoints cluster/connection --wait 120
        quorate put colour green --endpoints cluster/connection --timeout 120
    """
    (deployment.machine.work / "hosts").write_text("127.0.0.1 localhost\n::1 localhost\n")
    network = "--network none --sysctl net.ipv6.conf.all.disable_ipv6=1 -v /work/hosts:/etc/hosts"
    deployment.run(f"docker run --rm --interactive {network} --entrypoint sh quorate -e", script)


def restore_backup(deployment: Deployment) -> None:
    """Take a scheduled backup, delete the volumes of all replicas, and restore it."""
    guide = "backup-and-restore"
    user = from_guide(guide, r"(?s)```sh backup-user.sh\n(.*?)```")
    deployment.run(user.replace("quorate ", "docker compose run --rm cli "))
    deployment.run(from_guide(guide, r"`(docker compose run [^`]* < backup-connection)`"))
    earliest = deployment.history()[-1].number
    deployment.run(from_guide(guide, r"`(docker compose --profile backup [^`]*)`"))
    rename = "cd /var/backups/quorate && mv *.backup monday.backup"
    rename = f"docker compose run --rm --entrypoint sh cli -c '{rename}'"
    wait_until(lambda: deployment.machine.attempt(rename).returncode == 0)
    latest = deployment.history()[-1].number

    deployment.run("docker compose rm --stop --force n1 n2 n3; docker volume rm deploy_n{1,2,3}")
    lost_at = time.monotonic()
    deployment.run(from_guide(guide, r"(?s)```sh restore-compose.sh\n(.*?)```"))
    deployment.wait_until_healthy()

    def others() -> list[Event]:
        return [event for event in deployment.history() if event.kind != "counted"]

    # The former holder may notice its loss after its successor has begun, if it was in a call.
    wait_until(lambda: len(others()) >= 3)
    assert sorted(event.kind for event in others()) == ["acquired", "acquired", "lost"]
    old, new = (event.number for event in others() if event.kind == "acquired")
    assert new > old, "fencing tokens must increase across a restore"
    later = [it.number for it in deployment.history() if it.kind == "counted" and it.time > lost_at]
    assert earliest <= min(later) - 1 < latest, "the count must continue from that of the backup"


def fill_memory(deployment: Deployment) -> None:
    """Fill the store, and let a replica fetch it beside its former state. Nobody may be killed."""
    deployment.run("docker compose stop program backup")
    for value_bytes, total_bytes in FILLS.items():
        deployment.run("docker compose up --detach --force-recreate n1 n2 n3")
        fill = f"/campaign/fill.py {value_bytes} {total_bytes}"
        deployment.python(fill)
        deployment.run("docker compose stop n3")
        deployment.python(fill)
        deployment.run("docker compose start n3")
        deployment.wait_until_healthy()
        wait_until(lambda: "installed a snapshot" in deployment.run("docker compose logs n3"))
        assert deployment.findings() == {"quota_lowered", "store_nearly_full"}
        states = [deployment.inspect(replica) for replica in REPLICAS]
        assert [(it["RestartCount"], it["State"]["OOMKilled"]) for it in states] == [(0, False)] * 3
        deployment.run(
            "while docker compose run --rm cli del --prefix fill/ --limit 10000; do :; done"
        )


def check_undisturbed(events: list[Event]) -> None:
    """One program has held the lock all the time, and each of its writes was applied once."""
    first, *rest = events
    assert first.kind == "acquired"
    assert [event[1:] for event in rest] == [("counted", n + 1) for n in range(len(rest))]


STEPS: dict[str, Callable[[Deployment], None]] = {
    "SIGKILL for each replica, and then for all": kill_replicas,
    "SIGTERM while a replica starts": stop_while_starting,
    "a flood on the probes of a replica with a tenth of a core": flood_probes,
    "a rolling upgrade to a next release": upgrade,
    "a rotation of the CA and the secret": rotate_credentials,
    "the loss of a volume": replace_volume,
}
"""The steps that the programs must not notice, apart from a pause."""


def main() -> None:
    with tempfile.TemporaryDirectory(dir=FOLDER) as work, docker_machine(Path(work)) as machine:
        deployment = Deployment(machine)
        deployment.build()
        serve_without_ipv6(deployment)
        deployment.start()
        try:
            for name, step in STEPS.items():
                print(name, file=sys.stderr)
                step(deployment)
                check_undisturbed(deployment.history())
                assert (findings := deployment.findings()) == {"quota_lowered"}, findings
            print("a restore from a backup", file=sys.stderr)
            restore_backup(deployment)
            print("a store that fills the memory, which takes minutes", file=sys.stderr)
            fill_memory(deployment)
        except BaseException:
            logs = machine.attempt("docker compose logs --tail 40 n1 n2 n3 program")
            print(logs.stdout, logs.stderr, file=sys.stderr)
            raise


if __name__ == "__main__":
    main()
