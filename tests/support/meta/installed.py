"""Uses an installed Quorate for real: `python installed.py PART [ARGUMENT…]`.

test_packages.py runs this in environments that have the package and one extra, and nothing else.
Each part is named for its extra, and writes to the working directory.
"""

import contextlib
import dataclasses
import importlib.util
import io
import json
import os
import re
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
import warnings
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path

warnings.filterwarnings("error", module="quorate")  # such as those about deprecated calls

import quorate  # noqa: E402

COMMAND = Path(sys.executable).with_name("quorate")
TIMEOUT_S = 120


def run(*arguments: str, code: int = 0) -> str:
    """Run the command `quorate`, check its exit code, and return all that it has printed."""
    ran = subprocess.run([COMMAND, *arguments], capture_output=True, text=True, timeout=TIMEOUT_S)
    assert ran.returncode == code, (arguments, ran.returncode, ran.stdout, ran.stderr)
    return ran.stdout + ran.stderr


@contextlib.contextmanager
def running(*arguments: str) -> Iterator[subprocess.Popen[str]]:
    """Run the command `quorate` during a `with` block."""
    with subprocess.Popen([COMMAND, *arguments], stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.terminate()


def fetch(url: str, body: bytes | None = None) -> str:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with direct.open(url, body, TIMEOUT_S) as response:
        return response.read().decode()


@dataclasses.dataclass
class Tickets:
    sold: dict[str, Decimal] = dataclasses.field(default_factory=dict)

    @quorate.command
    def sell(self, buyer: str, price: Decimal) -> int:
        self.sold[buyer] = price
        return len(self.sold)


def use_recipes(client: quorate.Client, directory: Path) -> None:
    """Use an object, a tentative call, a proposal and a group."""
    with client.replicated("tickets", Tickets, offline_directory=directory / "offline") as tickets:
        assert tickets.call(Tickets.sell, "ada", Decimal("1.50")) == 1
        call = tickets.call_tentative(Tickets.sell, "bo", Decimal(2))
        assert tickets.wait_committed(call.number).result() == 2
    with client.replicated("tickets", Tickets) as tickets:
        state = tickets.read(lambda state: state)
    assert state == Tickets({"ada": Decimal("1.50"), "bo": Decimal(2)})
    assert client.propose("lunch", "soup") == client.propose("lunch", "salad") == "soup"
    with client.join_group("office", "ada", messages=Tickets) as group:
        group.send(state)
        assert isinstance(group.receive(wait=TIMEOUT_S), quorate.GroupView)
        assert group.receive(wait=TIMEOUT_S) == quorate.GroupMessage(group.me, state)


def commit_a_file(client: quorate.Client, directory: Path) -> None:
    from quorate.sql import Coordinator, FileDirectory

    uploads = FileDirectory(directory / "uploads")
    with Coordinator(client, participants={"uploads": uploads}, recovery_delay=60) as coordinator:
        coordinator.install()
        with coordinator.transaction() as tx:
            tx.enlist(uploads).write("cat.txt", b"meow")
    assert (uploads.path / "cat.txt").read_bytes() == b"meow"


def use_service(where: str | Path) -> None:
    """Use the recipes, write a key, take a lock, and wait for a scheduled job."""
    with quorate.Client(where, timeout=TIMEOUT_S) as client:
        directory = Path(tempfile.mkdtemp(dir="."))
        use_recipes(client, directory)
        if not str(where).startswith("etcd://"):  # which has no two-phase commit
            commit_a_file(client, directory)
        client.put("colour", "green")
        with client.lock("invoices") as lock:
            assert lock.token > 0
        has_run = threading.Event()

        @client.cron("0 3 * * mon#2", tz="UTC")
        def monthly() -> None:
            pass

        @client.every(1)
        def often() -> None:
            has_run.set()

        client.start()
        assert has_run.wait(TIMEOUT_S)
    assert run("get", "colour", "--raw", "--endpoints", str(where)) == "green"


def basics() -> None:
    assert importlib.util.find_spec("uvloop") is None  # uvicorn would switch to it
    use_service("./folder")
    run("simulate", "paxos", "--seed", "1")
    assert "pip install 'quorate[lab]'" in run("check", "paxos", code=254)


def draw_a_progress_bar() -> None:
    from quorate._util.progress_display import progress_on_stderr

    class Terminal(io.StringIO):
        def isatty(self) -> bool:
            return True

    os.environ["TERM"] = "xterm"
    with contextlib.redirect_stderr(Terminal()) as terminal, progress_on_stderr() as show:
        show("copying", 1, 2)
    assert "copying" in terminal.getvalue()


def plain() -> None:
    from quorate import cli
    from quorate.cli.commands import all_commands

    basics()
    with quorate.LocalCluster("data", port=0) as cluster:
        use_service(cluster.connection_string)
    with running("play", "paxos", "--port", "0", "--no-browser") as playground:
        assert "main.js" in fetch(playground.stdout.readline().strip())
    run("simulate", "paxos", "--seed", "1", "--trace", "run.html")

    for name in all_commands():
        output = io.StringIO()
        with contextlib.redirect_stdout(output), contextlib.redirect_stderr(output):
            cli.run([*name.split(), "--help"])
        assert re.match("Usage: |quorate: .* pip install", output.getvalue()), output.getvalue()
    assert "pbft" in run("__complete", "--", "quorate up --protocol ")
    assert "--protocol" in run("__complete", "--", "quorate up --pro")
    draw_a_progress_bar()
    assert "Did you mean" in run("simulat", code=254)
    assert "No such option" in run("get", "colour", "--rwa", code=254)
    assert "--seeds" in run("simulate", "paxos", "--seeds", "many", code=254)
    for extra, command in [
        ("server", "init host1 host2 host3"),
        ("server", "up --dir private"),
        ("server", "ui --endpoints ./folder"),
        ("byzantine", "up --protocol pbft --dir liars"),
        ("etcd", "up --etcd --dir etcd"),
        ("etcd", "get colour --endpoints etcd://127.0.0.1:1"),
        ("postgres", "get colour --endpoints postgresql://127.0.0.1:1/shop"),
        ("lab", "bench timeouts --seeds 10 --plot timeouts.svg"),
        ("dask", "simulate paxos --dask tcp://127.0.0.1:1"),
    ]:
        message = " ".join(run(*command.split(), code=254).split())
        assert f"pip install 'quorate[{extra}]'" in message, (command, message)


def server(*ports: str) -> None:
    run("init", *(f"127.0.0.1:{port}" for port in ports))
    where = "cluster/connection"
    assert "ca=sha256:" in Path(where).read_text()
    with contextlib.ExitStack() as stack:
        for node in ("n1", "n2", "n3"):
            stack.enter_context(running("serve", "--config", f"cluster/{node}.toml"))
        run("bootstrap", "--endpoints", where)
        use_service(where)
        run("user", "set", "web", "--role", "admin", "--endpoints", where)
        assert "quorate://" in run("token", "create", "web", "--endpoints", where)
        run("cert", "renew")
        metrics = fetch(f"http://127.0.0.1:{int(ports[0]) + 200}/metrics")
        assert "quorate_server_voters 3" in metrics
        dashboard = stack.enter_context(running("ui", "--no-browser", "--endpoints", where))
        url = dashboard.stdout.readline().strip()
        assert "main.js" in fetch(url)
        assert "colour" in fetch(f"{url}api/keys")


def byzantine() -> None:
    with quorate.LocalCluster("data", port=0, protocol="pbft") as cluster:
        use_service(cluster.cluster_file)


def etcd(url: str) -> None:
    """Our client on a real etcd, and etcd's clients on our replica."""
    use_service(url)
    with quorate.LocalCluster("data", nodes=1, port=0, etcd=True) as cluster:
        (ours,) = cluster.etcd_endpoints
        put = ["etcdctl", "--endpoints", ours, "--command-timeout=60s", "put", "key", "abc"]
        subprocess.run(put, check=True, env=os.environ | {"ETCDCTL_API": "3"})
        answer = json.loads(fetch(f"{ours}/v3/kv/range", b'{"key": "a2V5"}'))  # in Base64
        assert answer["kvs"][0]["value"] == "YWJj"


def lab(specification: str) -> None:
    run("check", "paxos", "--set", "proposers=1")
    run("check", "paxos", "--mutant", "quorum_too_small", "--trace", "bug.html", code=1)
    assert "<html" in Path("bug.html").read_text()
    run("check", specification)  # has properties of liveness, which need scipy
    run("bench", "timeouts", "--seeds", "10", "--plot", "timeouts.png")
    assert Path("timeouts.png").read_bytes().startswith(b"\x89PNG")


def postgres(url: str) -> None:
    """The store in a real PostgreSQL."""
    use_service(url)


def opentelemetry() -> None:
    from quorate.contrib.opentelemetry import instrument

    with quorate.Client("./store", timeout=60) as client:
        instrument(client)
        client.every(3600, name="report", run_at_start=True)(lambda: None)
        client.start()
        while not any(job.last_run for job in client.jobs.list()):
            time.sleep(0.1)
        assert client.jobs.runs("report")[0].outcome is quorate.RunOutcome.DONE


def dask() -> None:
    from distributed import LocalCluster

    with LocalCluster(n_workers=1, threads_per_worker=1, dashboard_address=None) as cluster:
        run("simulate", "paxos", "--seeds", "4", "--dask", cluster.scheduler_address)
        assert cluster.scheduler.n_tasks > 0


if __name__ == "__main__":
    assert Path(quorate.__file__).is_relative_to(sys.prefix), quorate.__file__
    globals()[sys.argv[1]](*sys.argv[2:])
