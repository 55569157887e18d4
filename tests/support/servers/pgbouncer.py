"""PgBouncer in transaction mode, in front of a PostgreSQL server of the tests."""

import socket

from support.prerequisites import program
from support.servers.ports import HOST, free_port
from support.servers.postgres import PASSWORD, ROLE, Postgres
from support.servers.process import Process
from support.servers.server import ACCOUNT

SETTINGS = {
    "listen_addr": HOST,
    "unix_socket_dir": "",
    "auth_type": "scram-sha-256",
    "pool_mode": "transaction",
    "max_client_conn": 500,
    # With few connections to the server, used in turn, consecutive statements of one client run in
    # different sessions. A client that relies on the state of a session then fails at once.
    "default_pool_size": 4,
    "server_round_robin": 1,
    "server_login_retry": 1,  # by default, it ignores a restarted server for 15 s
    "log_connections": 0,
    "log_disconnections": 0,
}


class PgBouncer(Process):
    """A pooler for `ROLE` and all databases of a running server. Keyword arguments are settings.

    with Postgres() as server, PgBouncer(server) as pooler:
        url = role_url(server.create_role_database(), pooler.port)

    With `server_port`, it connects to that port instead of the server's own.
    """

    def __init__(
        self, server: Postgres, server_port: int | None = None, **settings: object
    ) -> None:
        self.port = free_port(1)
        stem = server.directory / f"pgbouncer-{self.port}"
        users, config = stem.with_suffix(".users"), stem.with_suffix(".ini")
        chosen = {**SETTINGS, "listen_port": self.port, "auth_file": users, **settings}
        lines = "".join(f"{name} = {value}\n" for name, value in chosen.items())
        users.write_text(f'"{ROLE}" "{PASSWORD}"\n')
        target = f"host={HOST} port={server_port or server.port}"
        config.write_text(f"[databases]\n* = {target}\n[pgbouncer]\n{lines}")
        for file in (users, config):
            file.chmod(0o644)
        super().__init__(
            [program("pgbouncer"), str(config)], stem.with_suffix(".log"), user=ACCOUNT
        )

    def is_ready(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex((HOST, self.port)) == 0
