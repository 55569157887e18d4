"""The proxies that companies put in front of etcd."""

import re
import socket
from collections.abc import Sequence
from pathlib import Path

from support.prerequisites import program
from support.servers.etcd import Etcd
from support.servers.ports import HOST, free_port
from support.servers.process import Process

PAGE = Path(__file__).parents[3] / "docs/reference/etcd-as-store.md"


class EtcdProxy(Process):
    """A proxy on a free port. It runs in a `with` block.

    Attributes:
        url: The value of $QUORATE for a client of the proxy.
    """

    def __init__(self, etcd: Etcd) -> None:
        self.port = free_port(1)
        self.endpoint = f"{HOST}:{self.port}"
        self.url = f"etcd://{self.endpoint}"
        self.directory = etcd.directory / f"proxy-{self.port}"
        self.directory.mkdir(exist_ok=True)
        super().__init__((), self.directory / "log", cwd=self.directory)

    def is_ready(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex((HOST, self.port)) == 0


class GrpcProxy(EtcdProxy):
    """`etcd grpc-proxy`, for all members or for other `endpoints`."""

    def __init__(self, etcd: Etcd, endpoints: Sequence[str] = ()) -> None:
        super().__init__(etcd)
        members = ",".join(endpoints or [member.endpoint for member in etcd.members])
        options = ["--endpoints", members, "--listen-addr", self.endpoint]
        self.command = [program("etcd"), "grpc-proxy", "start", *options]


class Nginx(EtcdProxy):
    """nginx with the documented configuration. Keyword arguments add or replace directives."""

    def __init__(self, etcd: Etcd, **directives: object) -> None:
        super().__init__(etcd)
        (site,) = re.findall(r"```nginx etcd.conf\n(.*?)```", PAGE.read_text(), re.DOTALL)
        for name in directives:
            site = re.sub(rf"(?m)^ *{name} .*\n", "", site)
        # The first of the page's members stands for all of ours.
        members = "".join(rf"\g<1>{member.endpoint}\2" for member in etcd.members)
        site = re.sub(r"( *server )host1:2379(.*\n)(?: *server host.*\n)*", members, site)
        added = "".join(f"{name} {value};\n" for name, value in directives.items())
        site = site.replace("listen 2379 http2;", f"listen {self.endpoint} http2;\n{added}")
        kinds = "client_body", "proxy", "fastcgi", "uwsgi", "scgi"
        paths = "".join(f"{kind}_temp_path {kind};\n" for kind in kinds)
        (self.directory / "nginx.conf").write_text(
            "daemon off;\nmaster_process off;\npid nginx.pid;\n"
            "events { worker_connections 4096; }\n"
            f"http {{\naccess_log off;\n{paths}{site}}}\n"
        )
        self.command = [
            program("nginx"),
            "-p",
            str(self.directory),
            "-c",
            "nginx.conf",
            "-e",
            "stderr",
        ]
