"""A newcomer's first hour: `make nightly PART=first-hour`.

The tests follow the README, the first page of the documentation, the lecture's page and the guides
to a cluster, in a copy of the repository and a new virtual environment. Programs and commands come
from those pages; only the ports and the addresses of stores are replaced. They need the package
index. `make test-all` only runs the two programs, in its own environment, and looks up the names in
the lecture's table.
"""

import contextlib
import itertools
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, expect

from quorate.store.config.embedded import node_name, replica_folder
from quorate.store.config.location import resolve
from quorate.workbench.studies.lecture.systems import find_system
from support.meta.source import BLOCK, ROOT, tracked
from support.servers.ports import free_port
from support.servers.postgres import PASSWORD, Postgres, role_url
from support.servers.process import Process
from support.system.embedded import kill_replicas
from support.waiting import HANG_S, wait_until
from support.workbench.playground.player import Player

pytestmark = pytest.mark.external

# The tests install this working tree, and not a version that has already been published.
README = re.sub(r"(pip install '?)quorate\b", r"\1.", (ROOT / "README.md").read_text())
# If the README gains a command that no test runs, this fails, already in `make test-all`.
(TICKETS,) = [it[3] for it in BLOCK.finditer(README) if it[1] == "python"]
(
    (_MAKE_RUN, _MAKE_TEST, ACTIVATE),  # test_bank_demo.py runs the program of `make run`
    (INSTALL,),
    (INSTALL_SERVER, INIT_EMBEDDED, EXPORT_EMBEDDED, SELL, BOOTSTRAP),
) = [block[3].splitlines() for block in BLOCK.finditer(README) if block[1] != "python"]
(INSTALL_LAB,) = re.findall(r"`(pip install [^`]+)`", README)
DOCTOR, UI, PLAY, *SYSTEM_COMMANDS = re.findall(r"`(quorate [^`]+)`", README)
SYSTEMS = {
    command: re.findall(r"\(src/quorate/protocols/\w+/(\w+)", links)
    for links, command in re.findall(r"^\|(.*)\| `(quorate [^`]*)` \|", README, re.MULTILINE)
}
"""The table of the lecture's systems: each command, with the protocols whose source it links."""

HOME = (ROOT / "docs/index.md").read_text()
_, PROGRAM = [it[3] for it in BLOCK.finditer(HOME) if it[1] == "python"]
LECTURE = (ROOT / "docs/lecture/index.md").read_text()
(CHECK,), (UP_WITH_LIAR, EXPORT_LIAR, PUT, STATUS) = [
    block[3].splitlines() for block in BLOCK.finditer(LECTURE)
]
LIST_PROTOCOLS, LIST_CLAIMS = re.findall(r"`(quorate (?:protocols|lecture --list))`", LECTURE)

CREATE_ENVIRONMENT = "python3 -m venv .venv"
WORKER = "python worker.py"
INSTALL_POSTGRES = "pip install '.[postgres]'"
MIGRATE, DJANGO_WORKER, TRIGGER, SHOW = (
    f"python manage.py {words}"
    for words in (
        "migrate",
        "quorate_worker",
        "quorate jobs trigger nightly",
        "quorate jobs show nightly",
    )
)
DJANGO_SETTINGS = """INSTALLED_APPS = [*INSTALLED_APPS, "quorate.contrib.django"]
QUORATE = {"DATABASE": "default"}
"""
DJANGO_JOBS = """
from django.core.management import call_command
from quorate.contrib.django import client

@client.cron("0 3 * * *")
def nightly():
    call_command("clearsessions")
"""

MOVE_GUIDE = (ROOT / "docs/guides/without-a-server.md").read_text()
RETIRE_FOLDER, RESTORE_TO_POSTGRES, RETIRE_POSTGRES, RESTORE_TO_CLUSTER = re.findall(
    r"^\$ (quorate .*)", MOVE_GUIDE, re.MULTILINE
)
POSTGRES_URL = RESTORE_TO_POSTGRES.split()[-1]
CLUSTER_GUIDE = (ROOT / "docs/guides/run-a-cluster.md").read_text()
(REHEARSAL,) = [it for it in CLUSTER_GUIDE.split("\n\n") if it.startswith("To rehearse")]
LOCAL_HOSTS, UP, EXPORT_CLUSTER = re.findall(r"`([^`]+)`", REHEARSAL)

ENVIRONMENT = {
    **{name: value for name, value in os.environ.items() if not name.startswith("QUORATE")},
    "PATH": f"{Path(sys.base_prefix, 'bin')}:{os.defpath}",  # nothing of the tests' environment
    "PYTHONPATH": "",
    "BROWSER": "true",  # the tests open the pages themselves
    "COLUMNS": "80",
    "PIP_COMPILE": "false",  # compiling SciPy would take longer than all the rest
}
COMMAND_MAX_S = 900


class Terminal:
    """A shell in a folder, in which some lines, such as `export …`, have been typed already."""

    def __init__(self, folder: Path, *typed: str) -> None:
        self.folder = folder
        self._typed = typed

    def after(self, line: str) -> Terminal:
        return Terminal(self.folder, *self._typed, line)

    def run(self, command: str, exit_code: int = 0) -> str:
        """Run a command to its end, and return what it printed."""
        ran = subprocess.run(
            self._shell(command),
            cwd=self.folder,
            env=ENVIRONMENT,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=COMMAND_MAX_S,
        )
        assert ran.returncode == exit_code, ran.stdout
        return ran.stdout

    @contextlib.contextmanager
    def start(self, command: str) -> Iterator[Process]:
        """Run a command until the block ends, and then press Ctrl-C."""
        log = Path(tempfile.mkdtemp(dir=self.folder.parent), "log")
        with Process(self._shell(command), log, cwd=self.folder, env=ENVIRONMENT) as process:
            try:
                yield process
                process.stop(signal.SIGINT)
            finally:
                print(f"$ {command}\n{process.output}")
        assert "Traceback" not in process.output

    def _shell(self, command: str) -> list[str]:
        return ["bash", "-ec", "\n".join([*self._typed, f"exec {command}"])]


def page_address(process: Process) -> str:
    """Wait until a command has printed the address of the page that it serves."""
    return wait_until(lambda: re.search(r"(http://\S+)\n", process.output))[1]


@pytest.fixture(scope="module")
def terminal(tmp_path_factory: pytest.TempPathFactory) -> Terminal:
    """A terminal in a clone, with the package installed and the worker's program saved."""
    clone = tmp_path_factory.mktemp("first-hour") / "quorate"
    for file in filter(Path.is_file, tracked()):
        copy = clone / file.relative_to(ROOT)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, copy)
    (clone / "worker.py").write_text(PROGRAM)
    Terminal(clone).run(CREATE_ENVIRONMENT)
    terminal = Terminal(clone, ACTIVATE)
    terminal.run(INSTALL)
    return terminal


@pytest.fixture(scope="module")
def with_cluster(terminal: Terminal) -> Iterator[Terminal]:
    """Another terminal, with the credentials of a cluster that runs in the first."""
    terminal.run(INSTALL_SERVER)
    terminal.run(f"quorate init {with_free_ports(LOCAL_HOSTS)}")
    with terminal.start(UP) as up:
        wait_until(lambda: "3 replicas are up" in up.output)
        yield terminal.after(EXPORT_CLUSTER)


def with_free_ports(command: str) -> str:
    ports = itertools.count(free_port(3))
    return re.sub(r"(?<=:)\d+", lambda _: str(next(ports)), command)


def test_the_replicated_class_of_the_readme(tmp_path: Path) -> None:
    (folder := tmp_path / "project").mkdir()
    sell_tickets(Terminal(folder, f'PATH="{Path(sys.executable).parent}:$PATH"'))


@pytest.mark.nightly
def test_a_replicated_class_needs_no_extra(terminal: Terminal) -> None:
    sell_tickets(terminal)


def sell_tickets(terminal: Terminal) -> None:
    (terminal.folder / "tickets.py").write_text(TICKETS)
    with terminal.start(SELL) as first, terminal.start(SELL) as second:
        wait_until(lambda: "sold" in first.output and "sold" in second.output)
        first.kill()
        sold = second.output.count("sold")
        wait_until(lambda: second.output.count("sold") > sold + 1)
        second.kill()
    numbers = re.findall(r"ticket (\d+)", first.output + second.output)
    assert len(set(numbers)) == len(numbers) >= 4


def test_two_of_three_machines_keep_selling(tmp_path: Path) -> None:
    (folder := tmp_path / "project").mkdir()
    # On a busy machine, an election may take longer than the default timeout.
    (folder / "tickets.py").write_text(TICKETS.replace("Client()", f"Client(timeout={HANG_S})"))
    terminal = Terminal(folder, f'PATH="{Path(sys.executable).parent}:$PATH"')
    hosts = with_free_ports(LOCAL_HOSTS)
    printed = terminal.run(INIT_EMBEDDED.replace("host1 host2 host3", f"{hosts} --dir {tmp_path}"))
    (connection,) = re.findall(r"quorate\+embedded://\S+", printed)
    terminal = terminal.after(EXPORT_EMBEDDED.replace("quorate+embedded://…", connection))

    with contextlib.ExitStack() as stack:
        sellers = []
        stack.callback(kill_replicas, tmp_path)
        for host in hosts.split():
            machine = terminal.after(f"export QUORATE_NODE={host}")
            sellers.append(stack.enter_context(machine.start(SELL)))
        terminal.run(BOOTSTRAP)
        wait_until(lambda: all("sold" in seller.output for seller in sellers))

        sellers[0].kill()
        kill_replicas(replica_folder(resolve(connection), node_name(hosts.split()[0])))
        sold = {seller: seller.output.count("sold") for seller in sellers[1:]}
        wait_until(lambda: all(each.output.count("sold") > sold[each] + 1 for each in sold))
        for seller in sold:
            seller.kill()
    numbers = re.findall(r"ticket (\d+)", "".join(seller.output for seller in sellers))
    assert len(set(numbers)) == len(numbers)


def test_the_others_replace_a_lying_primary(tmp_path: Path) -> None:
    """Five replicas need four equal votes, but n1 tells the truth to only two of the others.

    With four replicas, n1 would lie to only one, and could remain the primary.
    """
    (folder := tmp_path / "project").mkdir()
    terminal = Terminal(folder, f'PATH="{Path(sys.executable).parent}:$PATH"')
    with terminal.start(f"{UP_WITH_LIAR} --port {free_port(5)}") as up:
        wait_until(lambda: "5 replicas are up" in up.output)
        other = terminal.after(EXPORT_LIAR)
        other.run(f"{PUT.partition('#')[0]} --timeout {HANG_S}")
        wait_until(lambda: re.search(r"n1 +backup", other.run(STATUS)))


def test_the_worker_of_the_first_page(tmp_path: Path) -> None:
    (folder := tmp_path / "project").mkdir()
    (folder / "worker.py").write_text(PROGRAM)
    kill_the_active_worker(Terminal(folder, f'PATH="{Path(sys.executable).parent}:$PATH"'))


@pytest.mark.nightly
def test_one_worker_of_many(terminal: Terminal) -> None:
    kill_the_active_worker(terminal)


def kill_the_active_worker(terminal: Terminal) -> None:
    with terminal.start(WORKER) as first:
        wait_until(lambda: "sends the mail" in first.output)
        with terminal.start(WORKER) as second:
            wait_until(lambda: '"workers": 2' in terminal.run("quorate jobs --json"))
            sent = first.output.count("\n")
            wait_until(lambda: first.output.count("\n") > sent + 4)  # longer than its lease
            assert second.output == ""
            first.kill()
            wait_until(lambda: f"process {second.pid} sends the mail" in second.output)


@pytest.mark.nightly
def test_a_django_project_coordinates_through_its_database(
    terminal: Terminal, postgres_server: Postgres
) -> None:
    url = urlsplit(role_url(postgres_server.create_role_database()))
    database = {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": url.path.lstrip("/"),
        "USER": url.username,
        "PASSWORD": url.password,
        "HOST": url.hostname,
        "PORT": url.port,
    }
    settings = f"DATABASES = {{'default': {database}}}\n{DJANGO_SETTINGS}"
    project = create_django_project(terminal, "on_postgres", settings)
    terminal.run(INSTALL_POSTGRES)
    project.run(MIGRATE)
    assert run_the_nightly_job(project) == 1
    assert not (terminal.folder.parent / "on_postgres" / ".quorate").exists()


@pytest.mark.nightly
def test_a_django_project_moves_from_a_folder_to_postgresql_and_to_a_cluster(
    terminal: Terminal, postgres_server: Postgres
) -> None:
    on_folder = create_django_project(terminal, "shop", DJANGO_SETTINGS.splitlines()[0])
    on_folder.run(MIGRATE)
    assert run_the_nightly_job(on_folder) == 1

    url = role_url(postgres_server.create_role_database()).replace(f":{PASSWORD}", "")
    on_folder = on_folder.after(f"export PGPASSWORD={PASSWORD}")
    terminal.run(INSTALL_POSTGRES)
    on_folder.run(RETIRE_FOLDER.replace("./shared", "./.quorate"))
    on_folder.run(RESTORE_TO_POSTGRES.replace(POSTGRES_URL, url))
    on_postgres = on_folder.after(f"export QUORATE={url}")
    assert run_the_nightly_job(on_postgres) == 2

    terminal.run(INSTALL_SERVER)
    on_postgres.run(RETIRE_POSTGRES.replace(POSTGRES_URL, url))
    hosts = with_free_ports(LOCAL_HOSTS)
    printed = on_postgres.run(RESTORE_TO_CLUSTER.replace("host1 host2 host3", hosts))
    (export,) = re.findall(r"export QUORATE=.*", printed)
    with on_postgres.start(UP) as up:
        wait_until(lambda: "3 replicas are up" in up.output)
        on_cluster = on_postgres.after(export)
        assert "100,000 changes" in on_cluster.run("quorate limits")
        assert run_the_nightly_job(on_cluster) == 3

    for overlooked in on_folder, on_postgres:
        assert "retired" in overlooked.run(TRIGGER, exit_code=3)


def create_django_project(terminal: Terminal, name: str, settings: str) -> Terminal:
    """Return a terminal in a new project outside the clone, with a nightly job."""
    terminal.run("pip install django")
    terminal.run(f"env -C .. django-admin startproject {name}")
    project = terminal.after(f"cd ../{name}")
    project.run("python manage.py startapp billing")
    folder = terminal.folder.parent / name
    with (folder / name / "settings.py").open("a") as file:
        # Some projects have a tuple, to which `+=` cannot add a list.
        file.write(f'INSTALLED_APPS = (*INSTALLED_APPS, "billing")\n{settings}\n')
    (folder / "billing" / "jobs.py").write_text(DJANGO_JOBS)
    return project


def run_the_nightly_job(project: Terminal) -> int:
    """Start a worker, trigger its job, and return how many runs the store then has on record."""

    def runs() -> list[dict[str, object]]:
        return json.loads(project.run(f"{SHOW} --json"))["runs"]

    with project.start(DJANGO_WORKER):
        # Until the worker has created the store, the command fails.
        jobs = "sh -c 'python manage.py quorate jobs show nightly --json; true'"
        wait_until(lambda: '"workers": 1' in project.run(jobs))
        before = len(runs())
        project.run(TRIGGER)
        wait_until(lambda: len(runs()) > before)
        assert {run["outcome"] for run in runs()} == {"done"}
        assert "nothing is wrong" in project.run(f"python manage.py {DOCTOR}")
        return len(runs())


@pytest.mark.nightly
def test_a_secured_cluster_serves_only_those_with_credentials(
    terminal: Terminal, with_cluster: Terminal
) -> None:
    with_cluster.run("quorate put colour green")
    assert with_cluster.run("quorate get colour") == "green\n"

    connection = (terminal.folder / "cluster" / "connection").read_text().strip()
    without_token = re.sub(r"\w+@", "", connection)
    only_addresses = ",".join(re.findall(r"localhost:\d+", connection))
    for stranger, refusal in (without_token, "set QUORATE"), (only_addresses, "requires TLS"):
        outside = terminal.after(f"export QUORATE='{stranger}'")
        assert refusal in outside.run("quorate put colour red", exit_code=3)
    assert with_cluster.run("quorate get colour") == "green\n"


@pytest.mark.nightly
def test_the_dashboard_shows_three_replicas_and_the_worker(
    with_cluster: Terminal, browser: Browser
) -> None:
    with (
        with_cluster.start(WORKER) as worker,
        with_cluster.start(UI) as ui,
        browser.new_page() as page,
    ):
        page.goto(page_address(ui))
        roles = page.locator(".replica .badge")
        expect(roles.filter(has_text="leader")).to_have_count(1)
        expect(roles.filter(has_text="follower")).to_have_count(2)
        expect(page.locator("[data-job=mailer]")).to_contain_text(f":{worker.pid}")


@pytest.mark.nightly
def test_the_checker_finds_two_decisions(terminal: Terminal) -> None:
    terminal.run(INSTALL_LAB)
    counterexample = terminal.run(CHECK, exit_code=1)
    assert "Decided(v1)" in counterexample
    assert "Decided(v2)" in counterexample


def test_each_system_of_the_lecture_links_the_protocol_that_its_command_runs() -> None:
    assert list(SYSTEMS) == SYSTEM_COMMANDS
    for command, linked in SYSTEMS.items():
        system = find_system(command.removeprefix("quorate lecture "))
        assert system is not None
        assert linked[0] == system.protocol or linked[0] in system.subjects


@pytest.mark.nightly
def test_each_command_of_the_lecture_shows_its_system(terminal: Terminal) -> None:
    terminal.run(INSTALL_LAB)
    for command in SYSTEMS:
        assert "●" in terminal.run(command).partition("\nstep ")[2]  # an output in the diagram
    assert len(re.findall(r"^  \w", terminal.run(LIST_PROTOCOLS), re.MULTILINE)) > 40
    assert "2pc-blocks" in terminal.run(LIST_CLAIMS)


@pytest.mark.nightly
def test_a_click_in_the_playground_delivers_a_message(terminal: Terminal, browser: Browser) -> None:
    with terminal.start(PLAY) as play, browser.new_page() as page:
        page.goto(page_address(play))
        player = Player(page)
        player.at_node("n1", "Fire election")
        answer = page.locator("#messages li", has_text="n2 → n1 Promise")
        expect(answer).to_have_count(0)
        player.deliver("n1 → n2 Prepare")
        expect(answer).to_have_count(1)
