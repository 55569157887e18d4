"""Runs the Django example on host1 and host2, which share only the PostgreSQL on host3.

Start it with `run_in_namespaces`. Its arguments are the example's folder, and what happens to the
host that numbers the invoices: "stop" or "unplug". It prints what it has seen, as JSON.
"""

import json
import os
import shutil
import socket
import subprocess
import sys
import urllib.request
from pathlib import Path
from typing import Any

import psycopg

from quorate import Client
from support.prerequisites import program
from support.servers.hosts import create_hosts, shell
from support.waiting import HANG_S, wait_until

WEB_HOSTS = "host1", "host2"
ENVIRONMENT = {
    "DJANGO_SETTINGS_MODULE": "shop.settings_postgres",
    "PGHOST": "host3",
    "PGUSER": "shop",
    "PGPASSWORD": "secret",
}


def start(host: str, command: str) -> subprocess.Popen[bytes]:
    script = f"hostname {host} && XDG_RUNTIME_DIR=$PWD exec {command}"
    on_host = ["ip", "netns", "exec", host, "unshare", "--uts", "sh", "-c", script]
    return subprocess.Popen(on_host, cwd=host, stdout=sys.stderr)


def start_database() -> None:
    """Start a server with a database that belongs to an ordinary role."""
    not_root = "unshare --user --map-user=1 --map-group=1"  # PostgreSQL refuses to run as root
    shell(f"{not_root} {program('initdb')} host3/data -U postgres -A trust --no-sync --no-locale")
    rules = "host all postgres all trust\nhost shop shop all scram-sha-256\n"
    Path("host3/data/pg_hba.conf").write_text(rules)
    # Without the timeout, an unplugged host could keep the row of the fence locked.
    settings = "--idle_in_transaction_session_timeout=5s --dynamic_shared_memory_type=mmap"
    settings += " --shared_memory_type=mmap --shared_buffers=16MB"
    start("host3", f"{not_root} {program('postgres')} -D data -h host3 -k '' {settings}")
    wait_until(lambda: subprocess.run([program("pg_isready"), "-q"], check=False).returncode == 0)
    with psycopg.connect(user="postgres", dbname="postgres", autocommit=True) as connection:
        connection.execute("CREATE ROLE shop LOGIN PASSWORD 'secret'")
        connection.execute("CREATE DATABASE shop OWNER shop")


def is_listening(host: str) -> bool:
    with socket.socket() as connection:
        return connection.connect_ex((host, 8000)) == 0


def request(host: str, path: str, form: bytes | None = None) -> Any:
    wait_until(lambda: is_listening(host))
    message = urllib.request.Request(f"http://{host}:8000{path}", form, {"Host": "localhost"})
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(message, timeout=HANG_S) as response:
        return json.load(response)


def add_invoice(host: str) -> list[int]:
    """Add an invoice, wait until it has a number, and return the numbers of all."""

    def numbers() -> list[int]:
        return [invoice["number"] for invoice in request(host, "/invoices")["invoices"]]

    request(host, "/invoices", b"amount=30")
    wait_until(lambda: all(numbers()))
    return sorted(numbers())


def main(example: str, fault: str) -> None:
    os.environ.update(ENVIRONMENT)
    create_hosts()
    start_database()
    for host in WEB_HOSTS:
        shutil.copytree(example, host, dirs_exist_ok=True)
    assert start("host1", "python manage.py migrate").wait() == 0
    gunicorn = "python -m gunicorn shop.wsgi --bind 0.0.0.0:8000"
    servers = {host: start(host, gunicorn) for host in WEB_HOSTS}
    with Client("postgresql:///shop", timeout=HANG_S) as client:

        def numbering() -> Any:
            return next((job for job in client.jobs.list() if job.name == "numbering"), None)

        for host in WEB_HOSTS:
            add_invoice(host)
        wait_until(lambda: numbering().workers == len(WEB_HOSTS))
        first = numbering().holder.host
        (other,) = set(WEB_HOSTS) - {first}
        if fault == "unplug":
            shell(f"ip link set {first} down")
        else:
            servers[first].terminate()
            servers[first].wait()
        add_invoice(other)
        second = numbering().holder.host
        if fault == "unplug":
            shell(f"ip link set {first} up")
        else:
            start(first, gunicorn)
        wait_until(lambda: numbering().workers == len(WEB_HOSTS))
        add_invoice(first)
        numbers = add_invoice(other)
    exported = request(first, "/export", b"")["exported"]
    print(json.dumps({"holders": [first, second], "numbers": numbers, "exported": exported}))


if __name__ == "__main__":
    main(*sys.argv[1:])
