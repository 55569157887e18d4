"""The parts of `make nightly` and `make bench`. `.venv/bin/nox --list` says when to run each.

    make nightly PART=checker ARGS="-k paxos"
    make nightly PART=live ARGS=60 SEED=7

ARGS are further options of pytest, or replace the arguments that a campaign has here. SEED repeats
the faults of a run. Each nightly part takes less than 45 minutes on two cores. All benchmarks
together take two hours, and need an idle machine. Afterwards, make renders the pages that show the
recorded results. If you run nox directly, run `make pages` yourself.
"""

from __future__ import annotations

import os
import shutil
import sys
from collections.abc import Callable
from pathlib import Path

import nox
from nox import Session

nox.options.default_venv_backend = "none"  # everything runs in .venv, with the locked versions

ROOT = Path(__file__).resolve().parent
ENVIRONMENT = {
    "PYTHONPATH": os.pathsep.join([str(ROOT), str(ROOT / "tests")]),
    "QUORATE_TEST_STRICT": "1",
}
SEED = os.environ.get("SEED", "").split()
PYTHON = sys.executable
ETCD = ("--etcd", "benchmarks/peers/bin")
DELAYED = ("scripts/with-delay", "450", PYTHON)
"""Python with a round trip of 1 ms on loopback. Waking the delay line adds about 50 µs each way."""

CHECKER = "tests/workbench/modelcheck"
PROTOCOLS = ("tests/workbench/mutants", "tests/protocols")
SIMULATOR = ("tests/workbench/sim", "tests/workbench/adversary")
GRADER = "tests/workbench/labs"
CODEC = "tests/recipes/codec"
SERVICE = ("tests/admin", "tests/client", "tests/server", "tests/store", "tests/system", CODEC)
RECIPES = ("tests/recipes", "tests/sql")
APPLICATIONS = "tests/server/etcd/applications"
CONFORMANCE = "tests/system/conformance"
GUARDS = "tests/system/test_guards.py"
UPGRADES = "tests/compatibility/test_upgrades.py"
PACKAGE = "tests/meta/test_packages.py"
FIRST_HOUR = "tests/meta/test_first_hour.py"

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


def part(function: Callable[[Session], None]) -> object:
    """Register the function `nightly_x` or `bench_x` as the part `x` of that target of make."""
    name = function.__name__.replace("_", "-")
    return nox.session(function, name=name, tags=[name.partition("-")[0]], default=False)


def python(session: Session, *arguments: str, **variables: str) -> None:
    """Run Python so that it can import the campaigns and the benchmarks."""
    session.run(PYTHON, *arguments, env=ENVIRONMENT | variables)


def script(session: Session, name: str, *arguments: str) -> None:
    """Run a shell script of the folder `scripts`."""
    session.run("bash", f"scripts/{name}", *arguments)


def pytest(session: Session, *arguments: str, **variables: str) -> None:
    """Run tests with many seeds, including the tests that are marked `nightly`."""
    options = ("-o", "faulthandler_timeout=2700", "-n", "logical", "--dist", "worksteal")
    variables.setdefault("QUORATE_SEEDS", os.environ.get("QUORATE_SEEDS", "20000"))
    variables["QUORATE_TEST_STRICT"] = "1"
    session.run(PYTHON, "-m", "pytest", *options, *arguments, *session.posargs, env=variables)


def ignoring(*paths: str) -> list[str]:
    """The options with which pytest leaves these tests to other parts."""
    return [f"--ignore={path}" for path in paths]


def sized(session: Session, *defaults: str) -> list[str]:
    """The arguments of a campaign: ARGS if given, and otherwise those of the full run."""
    return list(session.posargs or defaults)


def record(session: Session, name: str, *arguments: str, program: str = PYTHON) -> None:
    """Keep what a program prints as benchmarks/results/NAME.json, from which pages are rendered.

    The figures of a run that fails, or that ARGS has changed, stay in the build folder.
    """
    trial = ["--trial"] if session.posargs else []
    python(session, "-m", "benchmarks.recording", *trial, name, program, *arguments)


def speed(session: Session, name: str, *options: str) -> None:
    """Record one of the benchmarks in benchmarks/speed."""
    record(session, name, "-m", "benchmarks.speed", name, *options, "--json", *session.posargs)


@part
def nightly_checker(session: Session) -> None:
    """After changing the checker or a protocol."""
    pytest(session, CHECKER)


@part
def nightly_protocols(session: Session) -> None:
    """After changing a protocol or a mutant."""
    pytest(session, *PROTOCOLS)


@part
def nightly_simulator(session: Session) -> None:
    """After changing the simulator of protocols."""
    pytest(session, *SIMULATOR)


@part
def nightly_grader(session: Session) -> None:
    """After changing how labs are graded."""
    pytest(session, GRADER)


@part
def nightly_service(session: Session) -> None:
    """After changing the service."""
    script(session, "mysql")
    pytest(session, *SERVICE, *ignoring(APPLICATIONS, CONFORMANCE, GUARDS))


@part
def nightly_recipes(session: Session) -> None:
    """After changing a recipe, the fence, the outbox or two-phase commit."""
    script(session, "mysql")
    pytest(session, *RECIPES, *ignoring(CODEC))


@part
def nightly_rest(session: Session) -> None:
    """After changing commands, the runtime or an integration."""
    script(session, "mysql")
    others = (CHECKER, *PROTOCOLS, *SIMULATOR, GRADER, *SERVICE, *RECIPES)
    pytest(session, *ignoring(*others, PACKAGE, FIRST_HOUR, UPGRADES))


@part
def nightly_offline(session: Session) -> None:
    """After changing tentative calls. ARGS: the numbers of seeds and of live calls."""
    seeds, calls = sized(session, "1000", "10000")
    record(session, "offline-seeds", "-m", "campaigns.offline.seeded", seeds)
    record(session, "offline-live", "-m", "campaigns.offline.live", calls)


@part
def nightly_embedded(session: Session) -> None:
    """After changing embedded replicas. ARGS: how often each fault is injected."""
    record(session, "embedded-faults", "-m", "campaigns.embedded", *sized(session, "3"))
    record(session, "embedded-users", "-m", "campaigns.embedded_users")


@part
def nightly_conformance(session: Session) -> None:
    """After changing a recipe or a transport."""
    pytest(session, CONFORMANCE)


@part
def nightly_guards(session: Session) -> None:
    """After changing a guard of the service."""
    pytest(session, GUARDS)
    if not session.posargs:
        python(session, "-m", "benchmarks.campaigns", "guards")


@part
def nightly_campaigns(session: Session) -> None:
    """After changing random faults or the adversary."""
    python(session, "-m", "benchmarks.campaigns", *sized(session, "seeds", "traitors"))


@part
def nightly_seeds(session: Session) -> None:
    """After changing replication with Paxos."""
    python(session, "-m", "benchmarks.campaigns", "simulated")


@part
def nightly_lasting(session: Session) -> None:
    """After changing when a leader hands over, or how clients find the leader."""
    campaign = "-m", "campaigns.seeded_faults", "lasting"
    record(session, "lasting-faults", *campaign, *sized(session, "0", "500"))
    record(session, "lasting-faults-pbft", *campaign, *sized(session, "0", "50"), "pbft")
    record(session, "calm-leader", "-m", "campaigns.calm_leader")


@part
def nightly_healthy(session: Session) -> None:
    """After changing a timeout, a limit, or any other remedy for slowness."""
    python(session, "-m", "benchmarks.campaigns", "healthy_stores")


@part
def nightly_reads(session: Session) -> None:
    """After changing how a Paxos cluster or its clients confirm reads."""
    python(session, "-m", "benchmarks.campaigns", "deposed_leaders")


@part
def nightly_volumes(session: Session) -> None:
    """After changing how a store is created, or how replicas and clients recognize it."""
    python(session, "-m", "benchmarks.campaigns", "volumes")


@part
def nightly_client_seeds(session: Session) -> None:
    """After changing jobs or the store on PostgreSQL."""
    python(session, "-m", "benchmarks.campaigns", *sized(session, "jobs", "postgres_seeds"))


@part
def nightly_lock_seeds(session: Session) -> None:
    """After changing the queue of a lock, or `fenced`."""
    for scenario in "fenced_writes", "readers_and_writers":
        python(session, "-m", "campaigns.seeded_locks", scenario, "0", "500")


@part
def nightly_shards(session: Session) -> None:
    """After changing sharded jobs, or a fence. ARGS: the first seed, and the end."""
    python(session, "-m", "campaigns.seeded_shards", *sized(session, "0", "500"))


@part
def nightly_byzantine(session: Session) -> None:
    """After changing PBFT. QUORATE_BYZANTINE_SEEDS=2000:5000 chooses the seeds."""
    python(session, "-m", "benchmarks.campaigns", "liars")


@part
def nightly_extremes(session: Session) -> None:
    """After changing a message of PBFT, or of its host. ARGS: the first seed, and the end."""
    python(session, "-m", "campaigns.extremes", *sized(session, "0", "1000"))


@part
def nightly_live(session: Session) -> None:
    """After changing how replicas or workers recover. ARGS: seconds."""
    python(session, "-m", "campaigns.live_faults", *sized(session, "1800"), *SEED)
    python(session, "-m", "campaigns.live_jobs", *sized(session, "180"), *SEED)


@part
def nightly_groups(session: Session) -> None:
    """After changing process groups. ARGS: messages, for the live run alone."""
    record(session, "groups-live", "-m", "campaigns.groups.live", *sized(session, "100000"), *SEED)
    if not session.posargs:
        record(session, "groups-seeds", "-m", "campaigns.groups.seeded", "0", "1000")


@part
def nightly_objects(session: Session) -> None:
    """After changing replicated objects. ARGS: seconds, for the live run alone."""
    record(session, "objects-live", "-m", "campaigns.objects.live", *sized(session, "30"), *SEED)
    if not session.posargs:
        record(session, "objects-seeds", "-m", "campaigns.objects.seeded", "0", "1000")
        python(session, "-m", "campaigns.objects.lagging", "0", "200")
        record(session, "objects-scale", "-m", "campaigns.objects.scale")
        record(session, "objects-longevity", "-m", "campaigns.objects.longevity")
        python(session, "-m", "campaigns.objects.space")
        record(session, "objects-deployment", "-m", "campaigns.objects.deployment", "60", *SEED)


@part
def nightly_soak(session: Session) -> None:
    """After changing what a replica keeps in memory. ARGS: seconds."""
    python(session, "-m", "campaigns.soak", *sized(session, "1800"), *SEED)


@part
def nightly_commit(session: Session) -> None:
    """After changing two-phase commit."""
    python(session, "-m", "campaigns.two_phase.uploads")
    script(session, "mysql")
    python(session, "-m", "campaigns.two_phase", *session.posargs)


@part
def nightly_etcd(session: Session) -> None:
    """After changing the store or etcd's API. ARGS: sequences of calls."""
    script(session, "peers")
    newest = str(ROOT / "benchmarks/peers/bin/etcd")
    python(
        session,
        "-m",
        "campaigns.differential",
        *sized(session, "2000"),
        *SEED,
        QUORATE_TEST_ETCD=newest,
    )
    if not session.posargs:
        script(session, "kube-apiserver")
        script(session, "etcd-clients")
        pytest(session, "-n0", APPLICATIONS, QUORATE_SEEDS="1")


@part
def nightly_postgres(session: Session) -> None:
    """After changing the store on PostgreSQL: its oldest and newest version."""
    script(session, "postgres-versions")
    for version in ("oldest", "newest"):
        pytest(
            session,
            CONFORMANCE,
            "tests/store/transports/postgres/live",
            "tests/store/transports/postgres/test_database.py",
            "tests/cli/service/test_postgres.py",
            *("-k", "postgres-calm or pgbouncer-calm or not conformance"),
            QUORATE_TEST_POSTGRES=str(ROOT / f"build/postgres-{version}/bin"),
        )
    if not session.posargs:
        record(session, "postgres-soak", "-m", "campaigns.postgres.soak", "600")


@part
def nightly_postgres_faults(session: Session) -> None:
    """After changing the store on PostgreSQL. ARGS: seconds."""
    for name, seconds in (("faults", "1200"), ("promotions", "900")):
        campaign = ("-m", f"campaigns.postgres.{name}", *sized(session, seconds), *SEED)
        record(session, f"postgres-{name}", *campaign)


@part
def nightly_recovery(session: Session) -> None:
    """After changing timeouts or how clients reconnect. Needs strace. ARGS: a store."""
    record(session, "recovery", "-m", "campaigns.recovery.live", *session.posargs)


@part
def nightly_floods(session: Session) -> None:
    """After changing a listener or its limits. ARGS: seconds."""
    python(session, "-m", "campaigns.hostile.flood", *sized(session, "120"))


@part
def nightly_short_connections(session: Session) -> None:
    """After changing what a connection keeps in memory."""
    campaign = ("-m", "campaigns.hostile.short_connections", *sized(session, "16000"))
    record(session, "short-connections", *campaign)


@part
def nightly_decoders(session: Session) -> None:
    """After changing how values or objects are decoded. ARGS: seconds of CPU time."""
    record(session, "decoders", "-m", "campaigns.decoders.fuzzer", *sized(session, "300"), *SEED)


def add_mutation_part(name: str, subject: str) -> None:
    """Register the mutation testing of one part. ARGS=lease.py continues its last run."""

    def mutate(session: Session) -> None:
        python(session, "-m", "campaigns.mutation", name, *sized(session, "--fresh"))

    mutate.__doc__ = f"After changing a guard in {subject}."
    nox.session(
        mutate, name=f"nightly-mutation-{name}", tags=["nightly", "mutation"], default=False
    )


for name, subject in MUTATED.items():
    add_mutation_part(name, subject)


@part
def nightly_long_runs(session: Session) -> None:
    """After changing the runtime or a long-running protocol. ARGS="20000 bayou" is shorter."""
    record(session, "long-runs", "-m", "campaigns.long_runs", *session.posargs)


@part
def nightly_ablation(session: Session) -> None:
    """After changing a search strategy. QUORATE_MUTANT_SECONDS=1 is shorter."""
    python(session, "-m", "benchmarks.campaigns", "ablation")


@part
def nightly_walks(session: Session) -> None:
    """After changing random walks. QUORATE_WALKS=100 is shorter."""
    python(session, "-m", "benchmarks.campaigns", "walks")


@part
def nightly_labs(session: Session) -> None:
    """After changing a lab or its protocol. ARGS: the lab."""
    python(session, "-m", "campaigns.labs", *session.posargs)


@part
def nightly_upgrades(session: Session) -> None:
    """After changing a format. QUORATE_TEST_OLD=PYTHON has the old release."""
    pytest(session, UPGRADES)


@part
def nightly_package(session: Session) -> None:
    """After changing a dependency."""
    pytest(session, PACKAGE)


@part
def nightly_windows(session: Session) -> None:
    """After changing the use of files, sockets or processes. ARGS: tests."""
    script(session, "wine", "install")
    python(
        session, "-m", "campaigns.windows", *sized(session, "tests/platforms"), QUORATE_SEEDS="1"
    )


@part
def nightly_containers(session: Session) -> None:
    """After changing deploy/, or how a replica starts and stops. Needs root."""
    script(session, "containers")
    record(session, "containers", "-m", "campaigns.containers", *session.posargs)


@part
def nightly_power_loss(session: Session) -> None:
    """After changing what is written to disk, or when. Needs root. ARGS: cuts."""
    record(
        session, "power-loss", "scripts/power-loss", *sized(session, "20"), *SEED, program="bash"
    )


@part
def nightly_first_hour(session: Session) -> None:
    """After changing the README or the installation."""
    pytest(session, "-n0", "-v", FIRST_HOUR, QUORATE_SEEDS="1")


@part
def bench_workbench(session: Session) -> None:
    """After changing the simulator, the checker or the viewer."""
    speed(session, "simulate")
    speed(session, "check", "--plot", "benchmarks/results/check.svg")
    record(session, "cost", "-m", "quorate", "bench", "cost", "--json")
    record(session, "viewer", "-m", "benchmarks.viewer")


@part
def bench_studies(session: Session) -> None:
    """After changing a failure detector, an atomic broadcast, or a store of the CAP study."""
    record(session, "detectors", "-m", "quorate", "bench", "detectors", "--json")
    for command, name in (("lecture", "cap"), ("bench", "uniformity")):
        plot = "--plot", f"benchmarks/results/{name}.svg"
        record(session, name, "-m", "quorate", command, name, "--json", *plot)


@part
def bench_lecture(session: Session) -> None:
    """After changing a claim of the lecture, or a run that it shows. ARGS: claims."""
    python(session, "scripts/record_lecture.py", *session.posargs)


@part
def bench_service(session: Session) -> None:
    """After changing the path of a read or a write."""
    script(session, "peers")
    speed(session, "service", *ETCD)
    speed(session, "security", *ETCD)
    speed(session, "etcd-api", *ETCD)
    python(session, "scripts/figures.py", "benchmark")


@part
def bench_failover(session: Session) -> None:
    """After changing elections, or how clients find the leader."""
    speed(session, "failover")
    speed(session, "failover-starved")
    record(session, "failover-seeds", "-m", "campaigns.failover")


@part
def bench_sizing(session: Session) -> None:
    """After changing the store or snapshots."""
    speed(session, "store")
    speed(session, "sizing")


@part
def bench_byzantine(session: Session) -> None:
    """After changing PBFT."""
    speed(session, "byzantine")
    speed(session, "catch-up")


@part
def bench_locks(session: Session) -> None:
    """After changing locks: the comparison with other systems."""
    script(session, "lock-peers")
    record(session, "locks", "benchmarks/locks.py", *session.posargs)
    record(session, "locks-blocking", "benchmarks/locks.py", "blocking", *session.posargs)


@part
def bench_shards(session: Session) -> None:
    """After changing sharded jobs or shared locks: the comparison with kazoo."""
    script(session, "lock-peers")
    record(session, "shards", "-m", "benchmarks.shards")


@part
def bench_lock_costs(session: Session) -> None:
    """After changing locks or a transport: the cost of each call."""
    script(session, "lock-peers")
    record(session, "lock-costs", "benchmarks/locks.py", "costs", *session.posargs)
    record(session, "lock-calls", "benchmarks/locks.py", "calls", *session.posargs)
    python(session, "scripts/figures.py", "benchmark")


@part
def bench_etcd_watch(session: Session) -> None:
    """After changing watches."""
    script(session, "peers")
    speed(session, "etcd-watch", *ETCD)


@part
def bench_jobs(session: Session) -> None:
    """After changing the fence, or how jobs are handed over."""
    record(session, "ledger", "tests/campaigns/ledger.py", *sized(session, "2"))
    record(session, "website", "tests/campaigns/website.py", *sized(session, "10"))
    record(session, "hand-over", "-m", "support.frameworks.servers", *sized(session, "5"))


@part
def bench_workers(session: Session) -> None:
    """After changing how workers schedule jobs."""
    python(session, "-m", "pip", "install", "-qU", "--target", "benchmarks/peers/dbos", "dbos")
    record(session, "workers", "-m", "benchmarks.workers", *session.posargs)


def install_peer(session: Session, name: str, requirement: str) -> None:
    """Install a library that a benchmark compares with into benchmarks/peers/NAME."""
    target = f"benchmarks/peers/{name}"
    python(session, "-m", "pip", "install", "-qU", "--target", target, requirement)


def install_redis(session: Session) -> None:
    """Install the server and the client of Redis."""
    folder = ROOT / "build/redis-server"
    if not (shutil.which("redis-server") or folder.exists()):
        script(session, "conda-forge", "create", str(folder), "redis-server")
    install_peer(session, "redis", "redis[hiredis]")


@part
def bench_groups(session: Session) -> None:
    """After changing the path of a message to a group."""
    install_redis(session)
    record(session, "groups", "-m", "benchmarks.groups", *session.posargs)


@part
def bench_embedded(session: Session) -> None:
    """After changing how an embedded replica starts."""
    install_peer(session, "pysyncobj", "pysyncobj")
    record(session, "embedded", "-m", "benchmarks.embedded", *session.posargs)


@part
def bench_objects(session: Session) -> None:
    """After changing the path of a call of a replicated object."""
    install_redis(session)
    install_peer(session, "pysyncobj", "pysyncobj")
    record(session, "objects", "-m", "benchmarks.objects", *session.posargs)


def same_job(session: Session, name: str) -> None:
    """Record one part of the comparison of a replicated object with SQL, Django and ZODB."""
    install_peer(session, "zodb", "ZEO")
    record(session, f"objects-{name}", "-m", "benchmarks.same_job", name, *session.posargs)


@part
def bench_lookups(session: Session) -> None:
    """After changing the path of a call or a read of a replicated object."""
    same_job(session, "lookups")


@part
def bench_network(session: Session) -> None:
    """After changing how many round trips a call or a read of a replicated object needs."""
    same_job(session, "network")


@part
def bench_slow_leader(session: Session) -> None:
    """After changing when a leader hands over. Needs strace, and /dev/net/tun."""
    script(session, "cluster-peers")
    record(session, "slow-leader", "-m", "benchmarks.slow_leader")


@part
def bench_clusters(session: Session) -> None:
    """After changing a cluster's timeouts, or the path of a call. Needs root."""
    script(session, "cluster-peers")
    for name, *options in (("rates",), ("faults", "--tuned")):
        benchmark = "-m", "benchmarks.clusters", name, *session.posargs
        record(session, f"clusters-{name}", *DELAYED, *benchmark, program="bash")
        record(session, f"clusters-{name}-loopback", *benchmark, *options)


@part
def bench_tasks(session: Session) -> None:
    """After changing how concurrent calls or reads of an object share requests. Needs root."""
    script(session, "cluster-peers")
    benchmark = "-m", "benchmarks.clusters", "tasks", *session.posargs
    record(session, "clusters-tasks", *DELAYED, *benchmark, program="bash")


@part
def bench_overload(session: Session) -> None:
    """After changing a client's backlog, or the order of handshakes. Needs root."""
    script(session, "cluster-peers")
    for name in ("costs", "crowd", "surge"):
        record(session, f"overload-{name}", "-m", "benchmarks.overload", name, *session.posargs)
    if not session.posargs:
        record(session, "overload-simulated", "-m", "campaigns.seeded_surges")
        for name, delay in (("1ms", DELAYED), ("20ms", ("scripts/with-delay", "9950", PYTHON))):
            benchmark = "-m", "benchmarks.overload", "healthy"
            record(session, f"overload-healthy-{name}", *delay, *benchmark, program="bash")


@part
def bench_reads(session: Session) -> None:
    """After changing how a Paxos cluster or its clients confirm reads. Needs root."""
    benchmark = "-m", "benchmarks.reads", *session.posargs
    record(session, "reads", *DELAYED, *benchmark, program="bash")
    record(session, "reads-loopback", *benchmark)


@part
def bench_fixed_load(session: Session) -> None:
    """After changing how the copies of a replicated object receive or apply changes."""
    record(session, "objects-fixed-load", "-m", "benchmarks.fixed_load", *session.posargs)


@part
def bench_searches(session: Session) -> None:
    """After changing how a replicated object iterates over its items."""
    same_job(session, "searches")


@part
def bench_methods(session: Session) -> None:
    """After changing how a replicated object decodes, caches or encodes its fields."""
    record(session, "objects-methods", "-m", "benchmarks.methods", *session.posargs)


@part
def bench_floods(session: Session) -> None:
    """After changing a listener or its limits."""
    record(session, "floods", "-m", "campaigns.hostile.flood", *session.posargs)


@part
def bench_outbox(session: Session) -> None:
    """After changing the outbox."""
    record(session, "outbox", "-m", "benchmarks.outbox", *session.posargs)


@part
def bench_growth(session: Session) -> None:
    """After adding a feature, or changing how one reads, lists or copies. ARGS names scenarios."""
    record(session, "growth", "-m", "benchmarks.growth", *session.posargs)


@part
def bench_commit(session: Session) -> None:
    """After changing two-phase commit."""
    record(session, "commit", "benchmarks/commit.py", *session.posargs)


@nox.session(name="fuzz-floods", default=False)
def fuzz_floods(session: Session) -> None:
    """After adding a kind of request: rewrites the corpus of expensive requests."""
    python(session, "-m", "campaigns.hostile.fuzzer", *session.posargs)


@nox.session(default=False)
def coverage(session: Session) -> None:
    """To find untested code, as `make coverage`. Reports even if a test fails."""
    shutil.rmtree("build/coverage", ignore_errors=True)
    try:
        session.run(PYTHON, "-m", "coverage", "run", *session.posargs)
    finally:
        for step in (["combine", "-q"], ["report"], ["html"]):
            session.run(PYTHON, "-m", "coverage", *step)


@nox.session(default=False)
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
        python(session, "-m", "uv", "pip", "compile", *options, *sources.split(), *session.posargs)
