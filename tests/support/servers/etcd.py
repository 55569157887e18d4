"""A real etcd cluster for tests."""

import contextlib
import json
import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Self

from quorate.store.config.certificates import Authority
from support.prerequisites import program
from support.servers.ports import HOST, free_port
from support.servers.process import Process
from support.waiting import StillFalse, wait_until

ROOT_PASSWORD = "root-secret"


class Member(Process):
    """One process of etcd. It serves clients once a majority of the members runs."""

    def __init__(self, name: str, directory: Path) -> None:
        super().__init__((), directory / f"{name}.log", cwd=directory)
        self.name = name
        port = free_port(1)
        self.endpoint = f"{HOST}:{port}"
        self.peer_url = f"http://{HOST}:{port + 100}"


class Etcd:
    """A cluster on free ports, with its data in a temporary folder. It runs in a `with` block:

        with Etcd(3) as etcd, quorate.Client(etcd.url) as client:
            etcd.leader().pause()

    Args:
        size: The number of members.
        tls: Whether clients need TLS and a certificate.
        auth: Whether clients need a user. There is `root`; see `add_user`.
        flags: Further options of etcd, with _ for -.
    """

    def __init__(
        self, size: int = 1, *, tls: bool = False, auth: bool = False, **flags: object
    ) -> None:
        self._etcdctl = program("etcdctl")
        self._size = size
        self._tls = tls
        self._auth = auth
        self._login: list[str] = []
        # With this election timeout, the shortest lease is one second.
        self._flags = {"heartbeat_interval": 50, "election_timeout": 500, "bcrypt_cost": 4, **flags}

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as stack:
            self.directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="etcd-")))
            self.members = [Member(f"m{n}", self.directory) for n in range(1, self._size + 1)]
            if self._tls:
                self._authority = Authority.create("etcd")
                self._authority.save(self.directory)
                (self.directory / "server.pem").write_bytes(self._authority.issue_replica("m", []))
                self._client_certificate = self.certificate("anonymous")
            for member in self.members:
                member.command = self._command(member)
                member.start()
                stack.callback(member.kill)
            self.leader()
            if self._auth:
                self._enable_auth()
            self._cleanup = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    @property
    def url(self) -> str:
        """The value of $QUORATE for a client with all rights."""
        return self.url_for(f"root:{ROOT_PASSWORD}" if self._auth else "")

    def url_for(self, login: str = "", *, members: list[Member] | None = None) -> str:
        """The URL for USER:PASSWORD, or for no user, with all members or some."""
        hosts = ",".join(member.endpoint for member in members or self.members)
        options = f"?ca={self.ca}&cert={self._client_certificate}" if self._tls else ""
        return f"etcd://{login}{'@' if login else ''}{hosts}{options}"

    @property
    def ca(self) -> Path:
        """The certificate of the CA."""
        return self.directory / "ca.pem"

    def certificate(self, user: str) -> Path:
        """A new file with a client certificate and its key."""
        path = self.directory / f"user-{user}.pem"
        path.write_bytes(self._authority.issue_client(user))
        return path

    def leader(self) -> Member:
        """Wait until a member that is neither killed nor paused leads, and return it."""
        try:
            return wait_until(lambda: next(filter(self._leads, self.members), None))
        except StillFalse:
            logs = "\n".join(member.output[-2000:] for member in self.members)
            raise RuntimeError(f"etcd has no leader:\n{logs}") from None

    def _leads(self, member: Member) -> bool:
        if not member.is_running:
            return False
        try:
            (answer,) = json.loads(self.ctl("endpoint", "status", "-w", "json", member=member))
        except subprocess.CalledProcessError:
            return False
        status = answer["Status"]
        return bool(status.get("leader") == status["header"]["member_id"])

    def rebuild(self) -> None:
        """Replace the cluster by an empty one with the same addresses, and without users."""
        for member in self.members:
            member.kill()
            shutil.rmtree(self.directory / member.name)
        for member in self.members:
            member.start()
        self.leader()

    def ctl(self, *arguments: str, member: Member | None = None, input: str = "") -> str:
        """Run etcdctl as root, and return its output. Raises CalledProcessError."""
        members = [member] if member else [each for each in self.members if each.is_running]
        command = [
            self._etcdctl,
            "--endpoints",
            ",".join(map(self._client_url, members)),
            *self._login,
        ]
        if self._tls:
            pem = str(self._client_certificate)
            command += ["--cacert", str(self.ca), "--cert", pem, "--key", pem]
        environment = os.environ | {"ETCDCTL_API": "3"}
        return subprocess.run(
            [*command, *arguments],
            env=environment,
            input=input,
            capture_output=True,
            text=True,
            check=True,
        ).stdout

    def add_user(self, name: str, password: str, *prefixes: str) -> None:
        """Create a user who may read and write the keys with these prefixes."""
        self.ctl("user", "add", f"{name}:{password}")
        self.ctl("role", "add", name)
        for prefix in prefixes:
            self.ctl("role", "grant-permission", name, "--prefix", "readwrite", prefix)
        self.ctl("user", "grant-role", name, name)

    def _enable_auth(self) -> None:
        self.add_user("root", ROOT_PASSWORD)
        self.ctl("auth", "enable")
        self._login = ["--user", f"root:{ROOT_PASSWORD}"]

    def _client_url(self, member: Member) -> str:
        return f"{'https' if self._tls else 'http'}://{member.endpoint}"

    def _command(self, member: Member) -> list[str]:
        flags = {
            "name": member.name,
            "data_dir": member.name,
            "listen_client_urls": self._client_url(member),
            "advertise_client_urls": self._client_url(member),
            "listen_peer_urls": member.peer_url,
            "initial_advertise_peer_urls": member.peer_url,
            "initial_cluster": ",".join(f"{each.name}={each.peer_url}" for each in self.members),
            **self._flags,
        }
        if self._tls:
            flags |= {"cert_file": "server.pem", "key_file": "server.pem"}
            flags |= {"trusted_ca_file": self.ca, "client_cert_auth": "true"}
        options = (f"--{name.replace('_', '-')}={value}" for name, value in flags.items())
        return [program("etcd"), *options]
