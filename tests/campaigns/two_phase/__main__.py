"""The long runs of `make nightly PART=commit`.

    PYTHONPATH=tests python -m campaigns.two_phase [NAME ...]

The names choose campaigns (steps, guards, transfers) and servers (mysql, mariadb).
The exit code is 1 if Quorate fails a trial, or if something that should fail does not.
"""

import os
import random
import sys
from collections.abc import Sequence
from dataclasses import replace

from campaigns.two_phase.faults import AT_A_STEP, AT_RANDOM, OF_THE_STORE, Fault
from campaigns.two_phase.guards import GUARDS, is_needed, problems
from campaigns.two_phase.random_faults import RandomFaults
from campaigns.two_phase.site import LIMIT_S, STUCK_S, Servers, Site, start_servers
from campaigns.two_phase.step_faults import run_trial
from campaigns.two_phase.steps import COMMIT_STEPS
from campaigns.two_phase.teller import Method, Settings
from campaigns.two_phase.transfers import Style
from support.servers.mariadb import MariaDB
from support.servers.mysql import MySQL

TRANSFERS = 10_000
GAP = 80
# The recovery delay is the default. Decisions are deleted soon, so that deletion meets the faults.
QUORATE = Settings(keys=True, recovery_delay=1.0, retention=4.0, store_timeout=2.0)
TWOPHASE = replace(QUORATE, method=Method.TWOPHASE, keys=False)
CONTROL = Method.TWOPHASE
"""SQLAlchemy's own two-phase commit must fail, which shows that the faults do harm."""


def open_site(servers: Servers, settings: Settings, replicas: int) -> Site:
    limit_s = LIMIT_S if settings is QUORATE else STUCK_S
    return Site(servers, settings, replicas=replicas, limit_s=limit_s)


def faults_for(settings: Settings, kinds: Sequence[Fault]) -> list[Fault]:
    return [fault for fault in kinds if settings is QUORATE or fault not in OF_THE_STORE]


def steps(servers: Servers) -> bool:
    """Each fault at each step. With Quorate, each style meets each fault and each step twice."""
    failing = set()
    for settings, replicas in (QUORATE, 3), (TWOPHASE, 1):
        with open_site(servers, settings, replicas) as site:
            styles = list(Style) if settings is QUORATE else [Style.BLOCKING]
            for first_style, fault in enumerate(faults_for(settings, AT_A_STEP)):
                for number, step in enumerate(COMMIT_STEPS, first_style):
                    trial = run_trial(site, fault, step, styles[number % len(styles)])
                    print(settings.method, fault, trial.step, trial.free_s, trial.problems)
                    if trial.problems:
                        failing.add(settings.method)
    return failing == {CONTROL}


def transfers(servers: Servers) -> bool:
    """Random faults. The store's wire can only be cut if the store has one replica."""
    seed = int(os.environ.get("SEED") or random.getrandbits(32))
    failing = set()
    for settings, replicas in (QUORATE, 3), (QUORATE, 1), (TWOPHASE, 1):
        with open_site(servers, settings, replicas) as site:
            faults = faults_for(settings, AT_RANDOM)
            run = RandomFaults(site, seed).run(faults, transfers=TRANSFERS // 2, gap=GAP)
        print(f"SEED={seed}", settings.method, run)
        if run.problems:
            failing.add(settings.method)
    return failing == {CONTROL}


def guards(servers: Servers) -> bool:
    """The scenario of each guard must pass with the guard, and fail without it."""
    has_passed = True
    for name in GUARDS:
        if is_needed(name, servers.xa):
            kept, removed = (problems(name, servers, is_removed=it) for it in (False, True))
            print(f"{name}: with it {kept}, without it {removed}")
            has_passed &= bool(removed) and not kept
    return has_passed


CAMPAIGNS = {campaign.__name__: campaign for campaign in (steps, guards, transfers)}
SERVERS = {kind.scheme: kind for kind in (MySQL, MariaDB)}


def run(name: str, server: str) -> bool:
    """Run a campaign on PostgreSQL and one other server, and return whether it has passed."""
    with start_servers(SERVERS[server]) as servers:
        has_passed = CAMPAIGNS[name](servers)
    print(name, "on", server, "passed" if has_passed else "FAILED")
    return has_passed


def main(names: Sequence[str]) -> int:
    sys.stdout.reconfigure(line_buffering=True)
    if not {*names} <= {*CAMPAIGNS, *SERVERS}:
        sys.exit(__doc__)
    campaigns = [name for name in names if name in CAMPAIGNS] or CAMPAIGNS
    servers = [name for name in names if name in SERVERS] or SERVERS
    results = [run(name, server) for server in servers for name in campaigns]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
