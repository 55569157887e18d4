"""The API server of Kubernetes, without any other part of it, and a client for it."""

import contextlib
import json
import secrets
import ssl
import urllib.request
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any
from urllib.error import HTTPError

from support.servers.ports import HOST, free_port
from support.servers.process import Process

PROGRAM = Path(__file__).parents[3] / "build/kubernetes/bin/kube-apiserver"


class KubeApiserver(Process):
    """kube-apiserver on a free port. It runs in a `with` block.

    Args:
        directory: A folder for its log.
        endpoints: The URLs of etcd's API.
        ca: The CA of both etcd's API and `server_pem`.
        client_pem: The key and the certificate with which it logs in to etcd's API.
        server_pem: Those with which it serves. The key also signs tokens.
        flags: More arguments.
    """

    start_max_s = 300.0

    def __init__(
        self,
        directory: Path,
        endpoints: Sequence[str],
        ca: Path,
        client_pem: Path,
        server_pem: Path,
        flags: Sequence[str] = (),
    ) -> None:
        port = free_port(1)
        self._url = f"https://{HOST}:{port}"
        self._token = secrets.token_hex()
        self._context = ssl.create_default_context(cafile=ca)
        tokens = directory / "tokens.csv"
        tokens.write_text(f"{self._token},tester,1,system:masters\n")
        options = {
            "etcd-servers": ",".join(endpoints),
            "etcd-cafile": ca,
            "etcd-certfile": client_pem,
            "etcd-keyfile": client_pem,
            "bind-address": HOST,
            "advertise-address": HOST,
            "secure-port": port,
            "tls-cert-file": server_pem,
            "tls-private-key-file": server_pem,
            "token-auth-file": tokens,
            "service-account-issuer": self._url,
            "service-account-key-file": server_pem,
            "service-account-signing-key-file": server_pem,
            "service-cluster-ip-range": "10.0.0.0/24",
            "endpoint-reconciler-type": "none",  # it refuses the loopback address
        }
        assert PROGRAM.exists(), "kube-apiserver is missing: scripts/kube-apiserver installs it"
        command = [str(PROGRAM), *(f"--{it}={options[it]}" for it in options), *flags]
        super().__init__(command, directory / "kube-apiserver.out")

    def is_ready(self) -> bool:
        """Whether all its checks pass, including those of its store."""
        with contextlib.suppress(OSError), self._open("GET", "/readyz"):
            return True
        return False

    def request(self, method: str, path: str, body: object = None) -> Any:
        """The answer to a request. Raises HTTPError, or another OSError."""
        with self._open(method, path, body) as response:
            return json.load(response)

    @contextlib.contextmanager
    def watch(self, path: str, since: str) -> Iterator[Iterator[Any]]:
        """The events of a collection after a resource version."""
        with self._open("GET", f"{path}?watch=true&resourceVersion={since}") as response:
            yield map(json.loads, response)

    def _open(self, method: str, path: str, body: object = None) -> Any:
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self._url + path, data, headers, method=method)
        try:
            return urllib.request.urlopen(request, timeout=self.start_max_s, context=self._context)
        except HTTPError as error:
            error.close()
            raise
