"""The parts of `make nightly` and `make bench`, in two tables. `make parts` lists them.

    make nightly PART=checker ARGS="-k paxos"
    make nightly PART=live ARGS=60 SEED=7

A row has a part's name, the changes after which to run it, and its steps. In a step's command, ARGS
replace what stands in square brackets, and SEED repeats the faults of an earlier run. If ARGS are
given, the steps that take none are left out, except for installations.

A nightly part passes or fails, and records nothing. Each takes less than 45 minutes on two cores.
A benchmark records its figures in benchmarks/results, and needs an idle machine.
"""

import difflib
import json
import os
import re
import shlex
import shutil
import sys
import textwrap
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

import nox
from nox import Session
from nox.command import CommandFailed

nox.options.default_venv_backend = "none"  # everything runs in .venv, with the locked versions
nox.options.sessions = ["parts"]

ROOT = Path(__file__).resolve().parent
ENVIRONMENT = {
    "PYTHONPATH": os.pathsep.join([str(ROOT), str(ROOT / "tests")]),
    "QUORATE_TEST_STRICT": "1",
}
DEFAULT_ARGS = re.compile(r"(?<= )\[(.*?)\]")


class Step(NamedTuple):
    """One command of a part.

    Attributes:
        command: The command's words. `python` stands for the Python of .venv.
        variables: Further environment variables.
        is_installation: Whether the other steps need this one, whatever ARGS are.
        result: The name of the file in benchmarks/results that keeps what the command prints.
    """

    command: str
    variables: Mapping[str, str] = {}
    is_installation: bool = False
    result: str | None = None

    def takes_args(self) -> bool:
        """Return whether the command has a place for ARGS."""
        return DEFAULT_ARGS.search(self.command) is not None

    def words(self, args: list[str]) -> list[str]:
        """Return the command, with ARGS and SEED filled in."""
        command = self.command.replace(" SEED", " " + os.environ.get("SEED", ""))
        if self.result:
            # The figures of a run that ARGS have changed stay in the build folder.
            trial = "--trial" if args else ""
            command = f"python -m benchmarks.recording {trial} {self.result} {command}"
        command = command.replace(" python ", f" {shlex.quote(sys.executable)} ")
        command = DEFAULT_ARGS.sub(lambda default: shlex.join(args) or default[1], command)
        program, *arguments = shlex.split(command)
        return [sys.executable if program == "python" else program, *arguments]


class Part:
    """A row of a table: the changes after which to run it, and its steps."""

    def __init__(self, when: str, *steps: Step) -> None:
        self.when = when
        self.steps = steps


def script(name: str) -> Step:
    """Install programs with a shell script of the folder `scripts`."""
    return Step(f"bash scripts/{name}", is_installation=True)


def peer(name: str, requirement: str) -> Step:
    """Install a library that a benchmark compares with into benchmarks/peers/NAME."""
    command = f"python -m pip install -qU --target benchmarks/peers/{name} {requirement}"
    return Step(command, is_installation=True)


def pytest(arguments: str, *, without: str = "", args: str = "[]", **variables: str) -> Step:
    """Run tests with many seeds, including the tests that are marked `nightly`."""
    options = "-o faulthandler_timeout=2700 -n logical --dist worksteal"
    ignored = " ".join(f"--ignore={path}" for path in without.split())
    seeds = {"QUORATE_SEEDS": os.environ.get("QUORATE_SEEDS", "20000")}
    return Step(f"python -m pytest {options} {arguments} {ignored} {args}", seeds | variables)


def campaign(command: str, **variables: str) -> Step:
    """Run a module of tests/campaigns."""
    return Step(f"python -m campaigns.{command}", variables)


def record(name: str, arguments: str, *, delay_us: int = 0) -> Step:
    """Run Python, and keep what it prints as benchmarks/results/NAME.json.

    Each packet on loopback takes `delay_us` longer, and about 50 µs more to wake the delay line.
    """
    delay = f"bash scripts/with-delay {delay_us} " if delay_us else ""
    return Step(f"{delay}python {arguments}", result=name)


def speed(name: str, options: str = "") -> Step:
    """Record one of the benchmarks in benchmarks/speed."""
    return record(name, f"-m benchmarks.speed {name} {options} --json []")


CHECKER = "tests/workbench/modelcheck"
PROTOCOLS = "tests/workbench/mutants tests/protocols"
SIMULATOR = "tests/workbench/sim tests/workbench/adversary"
GRADER = "tests/workbench/labs"
CODEC = "tests/recipes/codec"
SERVICE = f"tests/admin tests/client tests/server tests/store tests/system {CODEC}"
RECIPES = "tests/recipes tests/sql"
APPLICATIONS = "tests/server/etcd/applications"
CONFORMANCE = "tests/system/conformance"
GUARDS = "tests/system/test_guards.py"
UPGRADES = "tests/compatibility/test_upgrades.py tests/compatibility/test_keys.py"
PACKAGE = "tests/meta/test_packages.py"
FIRST_HOUR = "tests/meta/test_first_hour.py"
POSTGRES_OLDEST = f"{ROOT}/build/postgres-oldest/bin"
POSTGRES_NEWEST = f"{ROOT}/build/postgres-newest/bin"
ON_POSTGRES = (
    f"{CONFORMANCE} tests/store/transports/postgres/live"
    " tests/store/transports/postgres/test_database.py tests/cli/service/test_postgres.py"
    " tests/sql/test_read_only_servers.py tests/sql/test_restricted_servers.py"
    " -k 'postgres-calm or pgbouncer-calm or not (conformance or mysql)'"
)

MUTATED = {
    "store": "the store",
    "replication": "replication",
    "paxos": "the service's Paxos",
    "pbft": "the service's PBFT",
    "worlds": "the replica of Multi-Paxos or of Reconfigurable Multi-Paxos",
    "recipes": "a recipe",
    "objects": "replicated objects",
    "object-tools": "the handles or the tools of replicated objects",
    "jobs": "jobs",
    "postgres": "the store on PostgreSQL",
    "two-phase": "two-phase commit",
    "outbox": "the outbox",
    "embedded": "embedded replicas or connection strings",
    "bootstrap": "the creation or the labels of a store",
    "client": "the blocking client or a client's housekeeping",
    "reads": "a client's reads",
    "search": "how a client suspects its leader and finds another",
    "backlog": "a client's backlog",
    "rest": "the rest of the service",
}
"""The parts of tests/campaigns/mutation/scope.py."""

NIGHTLY = {
    "checker": Part("the checker or a protocol", pytest(CHECKER)),
    "protocols": Part("a protocol or a mutant", pytest(PROTOCOLS)),
    "simulator": Part("the simulator of protocols", pytest(SIMULATOR)),
    "campaigns": Part(
        "random faults, walks or the adversary. ARGS: protocols, walks or traitors",
        campaign("many_seeds [protocols walks traitors]"),
    ),
    "long-runs": Part(
        'the runtime or a long-running protocol. ARGS="20000 bayou" is shorter',
        campaign("long_runs []"),
    ),
    "grader": Part("how labs are graded", pytest(GRADER)),
    "labs": Part("a lab or its protocol. ARGS: the lab", campaign("labs []")),
    "service": Part(
        "the service",
        script("mysql"),
        pytest(SERVICE, without=f"{APPLICATIONS} {CONFORMANCE} {GUARDS}"),
    ),
    "recipes": Part(
        "a recipe, the fence, the outbox or two-phase commit",
        script("mysql"),
        pytest(RECIPES, without=CODEC),
    ),
    "rest": Part(
        "commands, the runtime or an integration",
        script("mysql"),
        pytest(
            "",
            without=f"{CHECKER} {PROTOCOLS} {SIMULATOR} {GRADER} {SERVICE} {RECIPES}"
            f" {PACKAGE} {FIRST_HOUR} {UPGRADES}",
        ),
    ),
    "starved": Part(
        'a test that waits, or a timeout. ARGS: the tier and its runs; "rest 1" takes an hour',
        campaign("starved [quick 3]"),
    ),
    "conformance": Part("a recipe or a transport", pytest(CONFORMANCE)),
    "guards": Part("a guard of the service", pytest(GUARDS), campaign("guards")),
    "seeds": Part("replication with Paxos", campaign("many_seeds paxos")),
    "byzantine": Part(
        "PBFT. QUORATE_BYZANTINE_SEEDS=2000:5000 chooses the seeds", campaign("many_seeds liars")
    ),
    "extremes": Part(
        "a message of PBFT, or of its host. ARGS: the first seed, and the end",
        campaign("extremes [0 1000]"),
    ),
    "failover": Part("elections, or how clients find the leader", campaign("failover []")),
    "overload": Part("a client's backlog, or the order of handshakes", campaign("seeded_surges")),
    "lasting": Part(
        "when a leader hands over, or how clients find the leader",
        campaign("seeded_faults lasting [0 500]"),
        campaign("seeded_faults lasting [0 50] pbft"),
        campaign("calm_leader"),
    ),
    "healthy": Part(
        "a timeout, a limit, or any other remedy for slowness", campaign("many_seeds healthy")
    ),
    "reads": Part("how a Paxos cluster or its clients confirm reads", campaign("many_seeds reads")),
    "volumes": Part(
        "how a store is created, or how replicas and clients recognize it",
        campaign("many_seeds volumes"),
    ),
    "client-seeds": Part(
        "jobs or the store on PostgreSQL. ARGS: jobs or postgres",
        campaign("many_seeds [jobs postgres]"),
    ),
    "lock-seeds": Part(
        "the queue of a lock, or `fenced`. ARGS: the first seed, and the end",
        campaign("seeded_locks fenced_writes [0 500]"),
        campaign("seeded_locks readers_and_writers [0 500]"),
    ),
    "signals": Part("the blocking client. ARGS: signals", campaign("signals [10000]")),
    "shards": Part(
        "sharded jobs, or a fence. ARGS: the first seed, and the end",
        campaign("seeded_shards [0 500]"),
    ),
    "promises": Part(
        "jobs, shards or locks. ARGS: the first seed, and the end",
        campaign("seeded_promises [0 2000]"),
    ),
    "live": Part(
        "how replicas or workers recover. ARGS: seconds",
        campaign("live_faults [1800] SEED"),
        campaign("live_jobs [180] SEED"),
    ),
    "soak": Part("what a replica keeps in memory. ARGS: seconds", campaign("soak [1800] SEED")),
    "recovery": Part(
        "timeouts or how clients reconnect. Needs strace. ARGS: a store",
        campaign("recovery.live []"),
    ),
    "embedded": Part(
        "embedded replicas. Needs sudo. ARGS: how often each fault is injected",
        campaign("embedded [3]"),
        campaign("embedded_users"),
    ),
    "groups": Part(
        "process groups. ARGS: messages, for the live run alone",
        campaign("groups.live [100000] SEED"),
        campaign("groups.seeded 0 1000"),
    ),
    "objects": Part(
        "replicated objects. ARGS: seconds, for the live run alone",
        campaign("objects.live [30] SEED"),
        campaign("objects.seeded 0 1000"),
        campaign("objects.lagging 0 200"),
        campaign("objects.scale"),
        campaign("objects.longevity"),
        campaign("objects.space"),
        campaign("objects.keys --rate 2 --hours 168"),
        campaign("objects.keys --rate 40 --hours 24 --exceeds"),
        campaign("objects.deployment 60 SEED"),
    ),
    "seats": Part(
        "examples/seats, or how objects, jobs and the outbox work together. ARGS: seconds",
        campaign("seats [600] SEED"),
    ),
    "offline": Part(
        "tentative calls. ARGS: calls, for the live run alone",
        campaign("offline.seeded 1000"),
        campaign("offline.live [10000]"),
    ),
    "commit": Part(
        "two-phase commit",
        campaign("two_phase.uploads"),
        script("mysql"),
        campaign("two_phase []"),
    ),
    "etcd": Part(
        "the store or etcd's API. Needs Go and Node.js. ARGS: sequences of calls",
        script("peers"),
        campaign("differential [2000] SEED", QUORATE_TEST_ETCD=f"{ROOT}/benchmarks/peers/bin/etcd"),
        Step("bash scripts/kube-apiserver"),
        Step("bash scripts/etcd-clients"),
        pytest(f"-n0 {APPLICATIONS}", args="", QUORATE_SEEDS="1"),
    ),
    "postgres": Part(
        "the store on PostgreSQL: runs its oldest and its newest version",
        script("postgres-versions"),
        pytest(ON_POSTGRES, QUORATE_TEST_POSTGRES=POSTGRES_OLDEST),
        pytest(ON_POSTGRES, QUORATE_TEST_POSTGRES=POSTGRES_NEWEST),
        campaign("postgres.soak 600"),
    ),
    "postgres-faults": Part(
        "the store on PostgreSQL. ARGS: seconds",
        campaign("postgres.faults [2100] SEED"),
    ),
    "postgres-life": Part(
        "how the store, atomic commit or the outbox notices a failover. ARGS: seconds",
        script("postgres-versions"),
        campaign("postgres.life [600] SEED", QUORATE_TEST_POSTGRES=POSTGRES_OLDEST),
        campaign("postgres.life [600] SEED", QUORATE_TEST_POSTGRES=POSTGRES_NEWEST),
    ),
    "floods": Part(
        "a listener, its limits, or what a connection keeps in memory. ARGS: seconds",
        campaign("hostile.flood [120]"),
        campaign("hostile.short_connections 16000"),
    ),
    "decoders": Part(
        "how values or objects are decoded. ARGS: seconds of CPU time",
        campaign("decoders.fuzzer [300] SEED"),
    ),
    "power-loss": Part(
        "what is written to disk, or when. Needs root on Debian. ARGS: cuts",
        Step("bash scripts/power-loss [20] SEED"),
    ),
    "containers": Part(
        "deploy/, or how a replica starts and stops. Needs root on Debian, and 1 GB",
        script("containers"),
        campaign("containers []"),
    ),
    "windows": Part(
        "the use of files, sockets, processes or signals. Wine takes 2 GB. ARGS: tests",
        script("wine install"),
        campaign("windows [tests/platforms]", QUORATE_SEEDS="1"),
    ),
    "upgrades": Part("a format. QUORATE_TEST_OLD=PYTHON has the old release", pytest(UPGRADES)),
    "package": Part("a dependency: installs its oldest and its newest version", pytest(PACKAGE)),
    "first-hour": Part(
        "the README or the installation", pytest(f"-n0 -v {FIRST_HOUR}", QUORATE_SEEDS="1")
    ),
    **{
        f"mutation-{name}": Part(f"a guard in {subject}", campaign(f"mutation {name} [--fresh]"))
        for name, subject in MUTATED.items()
    },
}

ETCD = "--etcd benchmarks/peers/bin"
ONE_MS = 450
"""The delay in each direction, in µs, that makes a round trip on loopback take 1 ms."""
REDIS = (
    Step(
        "bash -c 'command -v redis-server || test -d build/redis-server"
        ' || bash scripts/conda-forge create "$PWD/build/redis-server" redis-server\'',
        is_installation=True,
    ),
    peer("redis", "redis[hiredis]"),
)

BENCHMARKS = {
    "clusters-rates": Part(
        "the path of a call. Needs root",
        script("cluster-peers"),
        record("clusters-rates", "-m benchmarks.clusters rates []", delay_us=ONE_MS),
    ),
    "clusters-stores": Part(
        "the path of a call on PostgreSQL. Needs root",
        script("cluster-peers"),
        record("clusters-stores", "-m benchmarks.clusters stores []", delay_us=ONE_MS),
    ),
    "clusters-tasks": Part(
        "how concurrent calls or reads of an object share requests. Needs root",
        script("cluster-peers"),
        record("clusters-tasks", "-m benchmarks.clusters tasks []", delay_us=ONE_MS),
    ),
    "clusters-faults": Part(
        "elections, or how clients find the leader. Needs root",
        script("cluster-peers"),
        record("clusters-faults", "-m benchmarks.clusters faults []", delay_us=ONE_MS),
    ),
    "slow-leader": Part(
        "when a leader hands over. Needs strace, and /dev/net/tun",
        script("cluster-peers"),
        record("slow-leader", "-m benchmarks.slow_leader"),
    ),
    "objects-lookups": Part(
        "the path of a call or a read of a replicated object",
        peer("zodb", "ZEO"),
        record("objects-lookups", "-m benchmarks.same_job lookups []"),
    ),
    "objects-network": Part(
        "how many round trips a call or a read of a replicated object needs",
        peer("zodb", "ZEO"),
        record("objects-network", "-m benchmarks.same_job network []"),
    ),
    "objects-searches": Part(
        "how a replicated object iterates over its items",
        peer("zodb", "ZEO"),
        record("objects-searches", "-m benchmarks.same_job searches []"),
    ),
    "objects-methods": Part(
        "how a replicated object decodes, caches or encodes its fields",
        record("objects-methods", "-m benchmarks.methods []"),
    ),
    "objects-counters": Part(
        "the path of a call on PostgreSQL: the comparison with Redis",
        *REDIS,
        record("objects-counters", "-m benchmarks.objects []"),
    ),
    "embedded": Part(
        "how an embedded replica starts",
        peer("pysyncobj", "pysyncobj"),
        record("embedded", "-m benchmarks.embedded []"),
    ),
    "locks": Part(
        "how a lock is lost or taken over",
        script("lock-peers"),
        record("locks", "benchmarks/locks.py []"),
    ),
    "lock-costs": Part(
        "how a lock is acquired or released",
        script("lock-peers"),
        record("lock-costs", "benchmarks/locks.py costs []"),
    ),
    "idle-workers": Part(
        "how a process loads or follows a store on PostgreSQL",
        record("idle-workers", "benchmarks/locks.py idle []"),
    ),
    "workers": Part(
        "how workers schedule jobs",
        peer("dbos", "dbos"),
        record("workers", "-m benchmarks.workers []"),
    ),
    "shards": Part(
        "sharded jobs or shared locks: the comparison with kazoo",
        script("lock-peers"),
        record("shards", "-m benchmarks.shards"),
    ),
    "service": Part("the path of a read or a write", script("peers"), speed("service", ETCD)),
    "sizing": Part("what a replica keeps for a client, a watch or a lock", speed("sizing")),
    "store": Part("the store or snapshots", speed("store")),
    "transfers": Part(
        "how a backup or a snapshot is sent, or how a replica joins. Needs root",
        script("peers"),
        record("transfers", "-m benchmarks.transfers []"),
    ),
    "etcd-api": Part("etcd's API", script("peers"), speed("etcd-api", ETCD)),
    "etcd-watch": Part("watches", script("peers"), speed("etcd-watch", ETCD)),
    "outbox": Part("the outbox", record("outbox", "-m benchmarks.outbox []")),
    "commit": Part("two-phase commit", record("commit", "benchmarks/commit.py []")),
    "overload-surge": Part(
        "a client's backlog. Needs root",
        script("cluster-peers"),
        record("overload-surge", "-m benchmarks.overload surge []"),
    ),
    "overload-crowd": Part(
        "how clients reconnect, or the order of handshakes",
        record("overload-crowd", "-m benchmarks.overload crowd []"),
    ),
    "overload-costs": Part(
        "how a leader handles a frame or a handshake",
        record("overload-costs", "-m benchmarks.overload costs []"),
    ),
    "growth": Part(
        "how a feature reads, lists or copies, or adding one. ARGS: scenarios",
        record("growth", "-m benchmarks.growth []"),
    ),
    "byzantine": Part("PBFT", speed("byzantine")),
    "lecture": Part(
        "a claim of the lecture, or a run that it shows. ARGS: claims",
        Step("python scripts/record_lecture.py []"),
    ),
}

TABLES = {"nightly": NIGHTLY, "bench": BENCHMARKS}


def choose(target: str, names: list[str], args: list[str]) -> dict[str, list[Step]]:
    """Return the steps of each named part of a target of make, or of all its parts.

    Raises:
        ValueError: A name is unknown, or its part has no use for `args`.
    """
    table = TABLES[target]
    chosen = {}
    for name in names or table:
        # `mutation` stands for all parts whose names begin with it.
        matches = [name] if name in table else [n for n in table if n.startswith(f"{name}-")]
        if not matches:
            known = [f"make {other} PART={name}" for other in TABLES if name in TABLES[other]]
            similar = known or difflib.get_close_matches(name, table, n=1)
            hint = f" Did you mean `{similar[0]}`?" if similar else ""
            raise ValueError(f"make {target} has no part {name!r}.{hint} See `make parts`")
        for match in matches:
            steps = table[match].steps
            if args and not any(step.takes_args() for step in steps):
                raise ValueError(f"the part {match!r} takes no ARGS, got {shlex.join(args)!r}")
            chosen[match] = [s for s in steps if not args or s.is_installation or s.takes_args()]
    return chosen


def run_parts(session: Session, target: str) -> None:
    """Run the parts that PART names. A step that fails ends its part, but not the other parts."""
    try:
        chosen = choose(target, os.environ.get("PART", "").split(), session.posargs)
    except ValueError as error:
        session.error(str(error))
    session.run("make", "--no-print-directory", "setup")  # only now, so that a typo fails at once
    failed = []
    for name, steps in chosen.items():
        session.log(f"Part {name}")
        try:
            for step in steps:
                session.run(*step.words(session.posargs), env={**ENVIRONMENT, **step.variables})
        except CommandFailed:
            failed.append(name)
    if failed:
        session.error(f"{len(failed)} of {len(chosen)} parts failed: {' '.join(failed)}")


@nox.session
def parts(session: Session) -> None:
    """List the parts, as `make parts`. `-- --json` prints only the names of the nightly ones."""
    if session.posargs == ["--json"]:
        print(json.dumps(list(NIGHTLY)))
        return
    for target, table in TABLES.items():
        print(f"\n{f'make {target} PART=':<24}Run it after you change")
        for name, part in table.items():
            print(textwrap.fill(f"  {name:<22}{part.when}.", 80, subsequent_indent=" " * 24))


@nox.session
def nightly(session: Session) -> None:
    """Run long tests, as `make nightly`."""
    run_parts(session, "nightly")


@nox.session
def bench(session: Session) -> None:
    """Record benchmarks, as `make bench`, which then renders the pages that show them."""
    run_parts(session, "bench")


@nox.session
def coverage(session: Session) -> None:
    """To find untested code, as `make coverage`. Reports even if a test fails."""
    shutil.rmtree("build/coverage", ignore_errors=True)
    try:
        session.run(sys.executable, "-m", "coverage", "run", *session.posargs)
    finally:
        for step in (["combine", "-q"], ["report"], ["html"]):
            session.run(sys.executable, "-m", "coverage", *step)


@nox.session
def lock(session: Session) -> None:
    """After changing a dependency, as `make lock`."""
    options = ("-q", "--universal", "--generate-hashes", "--no-emit-index-url", "--no-header")
    # Otherwise, uv leaves out the packages for each Python that is older than the one in .venv.
    oldest = nox.project.load_toml("pyproject.toml")["project"]["requires-python"]
    options += ("--python-version", oldest.removeprefix(">="))
    for sources in (
        "--group dev --all-extras pyproject.toml -o requirements/dev.lock",
        "--group test --extra lab --extra server --extra etcd --extra postgres pyproject.toml"
        " -c requirements/dev.lock -o requirements/test.lock",
        "--group run --extra lab --extra server pyproject.toml"
        " -c requirements/dev.lock -o requirements/run.lock",
        "--group docs --extra lab --extra server --extra etcd pyproject.toml"
        " -c requirements/dev.lock -o requirements/docs.lock",
        "--group run pyproject.toml -c requirements/dev.lock -o requirements/demo.lock",
        "--group installer -c requirements/dev.lock -o requirements/installer.lock",
    ):
        arguments = *options, *sources.split(), *session.posargs
        session.run(sys.executable, "-m", "uv", "pip", "compile", *arguments)
