"""The files of deploy/, and the processes that Docker, Kubernetes and systemd would start."""

import configparser
import json
import os
import re
import shlex
import subprocess
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

import yaml

from support.meta.source import ROOT

DEPLOY = ROOT / "deploy"
DOCKERFILE = DEPLOY / "Dockerfile"
COMPOSE = DEPLOY / "compose.yaml"
KUBERNETES = DEPLOY / "kubernetes.yaml"
UNIT = DEPLOY / "quorate@.service"
BACKUP_JOB = DEPLOY / "kubernetes-backup.yaml"
BACKUP_UNIT = DEPLOY / "quorate-backup.service"
BACKUP_TIMER = DEPLOY / "quorate-backup.timer"
GUIDE = ROOT / "docs" / "guides" / "deploy.md"


@dataclass
class Replica:
    """How a deployment runs one replica.

    Attributes:
        command: Its command line.
        environment: Its variables, except for PATH.
        volumes: The directories that last, by the paths at which it sees them.
        writable: The one of these paths to which it may write.
        probes: Command lines that succeed when it is healthy.
    """

    command: list[str]
    environment: dict[str, str]
    volumes: dict[str, Path]
    writable: str
    probes: list[list[str]] = field(default_factory=list)


@dataclass
class Deployment:
    """The hosts for `quorate init`, the replicas by their names, and what copies their files."""

    hosts: list[str]
    replicas: dict[str, Replica]
    copy_files: Callable[[], object] = lambda: None


def instruction(name: str) -> str:
    """The arguments of the last instruction of this name in the Dockerfile."""
    text = DOCKERFILE.read_text().replace("\\\n", "")
    return re.findall(rf"^{name} (.*)", text, re.MULTILINE)[-1]


def in_image(arguments: list[str] | None, environment: dict[str, str]) -> tuple[list, dict]:
    """The command line and the variables of a container that is given these."""
    defaults = dict(word.split("=", 1) for word in shlex.split(instruction("ENV")))
    del defaults["PATH"]
    command = json.loads(instruction("ENTRYPOINT")) + (arguments or json.loads(instruction("CMD")))
    return command, defaults | environment


def documented(file: Path, pattern: str) -> list[str]:
    """Words of a command in the comments of a file, as bash expands them. The guide has it, too."""
    (words,) = re.findall(pattern, file.read_text())
    assert words in GUIDE.read_text()
    return os.fsdecode(subprocess.check_output(["bash", "-c", f"echo {words}"])).split()


def compose(root: Path) -> Deployment:
    """The compose file. The volume `admin` is root itself, and the others are below it."""
    services = yaml.safe_load(COMPOSE.read_text())["services"]
    hosts = documented(COMPOSE, r"cli init (.*)")
    cli, copy, _ = (services.pop(name) for name in ("cli", "copy", "backup"))
    assert cli["environment"] == {"QUORATE": f"{instruction('WORKDIR')}/cluster/connection"}
    assert cli["volumes"][:2] == [f"admin:{instruction('WORKDIR')}", "config:/etc/quorate"]
    (root / "config").mkdir()
    script = copy["entrypoint"][-1].replace("/etc/quorate", "config")
    assert hosts == list(services)  # a service's name is its host name
    replicas = {}
    for name, service in services.items():
        mounts = [volume.split(":") for volume in service["volumes"]]
        (writable,) = (path for _, path, *options in mounts if "ro" not in options)
        replicas[name] = Replica(
            *in_image(service.get("command"), service["environment"]),
            {path: root if volume == "admin" else root / volume for volume, path, *_ in mounts},
            writable,
        )
    return Deployment(hosts, replicas, lambda: subprocess.check_call(script, shell=True, cwd=root))


def kubernetes(root: Path) -> Deployment:
    """The StatefulSet. Its Secret is root/secret, with links to the files of root/cluster."""
    objects = {each["kind"]: each for each in yaml.safe_load_all(KUBERNETES.read_text())}
    spec = objects["StatefulSet"]["spec"]
    labels = spec["template"]["metadata"]["labels"]
    assert objects["Service"]["spec"]["selector"] == labels
    assert objects["Service"]["metadata"]["name"] == spec["serviceName"]
    assert objects["PodDisruptionBudget"]["spec"]["selector"]["matchLabels"] == labels
    assert 2 * objects["PodDisruptionBudget"]["spec"]["maxUnavailable"] < spec["replicas"]

    pods = [f"{objects['StatefulSet']['metadata']['name']}-{n}" for n in range(spec["replicas"])]
    hosts = documented(KUBERNETES, r"#  +quorate init (.*)")
    (namespace,) = documented(KUBERNETES, r"create namespace (.*)")
    assert hosts == [f"{pod}={pod}.{spec['serviceName']}.{namespace}.svc" for pod in pods]
    (root / "secret").mkdir()
    for option in documented(KUBERNETES, r"create secret generic quorate (.*)"):
        file = root / option.removeprefix("--from-file=")
        (root / "secret" / file.name).symlink_to(file)

    (container,) = spec["template"]["spec"]["containers"]
    ports = {port["name"]: port["containerPort"] for port in container["ports"]}
    gets = [probe["httpGet"] for name, probe in container.items() if name.endswith("Probe")]
    mounts = {mount["name"]: mount["mountPath"] for mount in container["volumeMounts"]}
    replicas = {}
    for pod in pods:
        fields = {"metadata.name": pod}
        environment = {
            each["name"]: each.get("value") or fields[each["valueFrom"]["fieldRef"]["fieldPath"]]
            for each in container["env"]
        }
        replicas[pod] = Replica(
            *in_image([_expanded(word, environment) for word in container["args"]], environment),
            {mounts["config"]: root / "secret", mounts["data"]: root / pod},
            mounts["data"],
            [_http_get(ports[get["port"]], get["path"]) for get in gets],
        )
    return Deployment(hosts, replicas)


def systemd(root: Path) -> Deployment:
    """The unit, on three machines. Each has links to its own two files of root/cluster."""
    unit = configparser.ConfigParser(interpolation=None)
    unit.read(UNIT)
    state = f"/var/lib/{unit['Service']['StateDirectory']}"
    replicas = {}
    for name in ("n1", "n2", "n3"):
        (root / name).mkdir()
        for file in (f"{name}.toml", f"{name}.pem"):
            (root / name / file).symlink_to(root / "cluster" / file)
        command = shlex.split(unit["Service"]["ExecStart"].replace("%i", name))
        replicas[name] = Replica(command, {}, {state: root / name}, state)
    return Deployment(["host1", "host2", "host3"], replicas)


def backup_commands() -> list[list[str]]:
    """The arguments of `quorate` in the scheduled backup of each deployment."""
    loop = yaml.safe_load(COMPOSE.read_text())["services"]["backup"]["entrypoint"][-1]
    _, job = yaml.safe_load_all(BACKUP_JOB.read_text())
    (container,) = job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"]
    lines = re.findall(r"quorate (backup [^;\n]*)", f"{loop}\n{BACKUP_UNIT.read_text()}")
    return [container["args"], *map(shlex.split, lines)]


def _expanded(word: str, environment: dict[str, str]) -> str:
    return re.sub(r"\$\((\w+)\)", lambda name: environment[name[1]], word)


def _http_get(port: int, path: str) -> list[str]:
    url = f"http://127.0.0.1:{port}{path}"
    return ["python", "-c", f"import urllib.request; urllib.request.urlopen({url!r})"]
