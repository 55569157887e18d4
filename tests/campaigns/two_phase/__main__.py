"""The long runs of `make nightly PART=commit`. Each writes its figures to benchmarks/results/.

    PYTHONPATH=tests python -m campaigns.two_phase [NAME ...]

The names choose campaigns (steps, guards, transfers) and servers (mysql, mariadb).
The exit code is 1 if Quorate fails a trial, or if something that should fail does not.
"""

from __future__ import annotations

import os
import random
import sys
import time
from collections.abc import Sequence
from dataclasses import replace
from statistics import median
from typing import Any

from benchmarks.machine import describe_machine
from benchmarks.recording import Recording
from campaigns.two_phase.bank import Audit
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

Figures = dict[str, Any]


def open_site(servers: Servers, settings: Settings, replicas: int) -> Site:
    limit_s = LIMIT_S if settings is QUORATE else STUCK_S
    return Site(servers, settings, replicas=replicas, limit_s=limit_s)


def faults_for(settings: Settings, kinds: Sequence[Fault]) -> list[Fault]:
    return [fault for fault in kinds if settings is QUORATE or fault not in OF_THE_STORE]


def summarize(audits: Sequence[Audit], free_s: Sequence[float | None]) -> Figures:
    times = [seconds for seconds in free_s if seconds is not None]
    return {
        "halves": sum(len(audit.halves) for audit in audits),
        "doubled": sum(len(audit.doubled) for audit in audits),
        "lies": sum(len(audit.lies) for audit in audits),
        "prepared": sum(len(audit.prepared) for audit in audits),
        "money": sum(abs(audit.money) for audit in audits),
        "locked": free_s.count(None),
        "free_median_s": round(median(times), 2) if times else None,
        "free_max_s": round(max(times), 2) if times else None,
    }


def steps(servers: Servers) -> tuple[Figures, bool]:
    """Each fault at each step. With Quorate, each style meets each fault and each step twice."""
    rows = []
    for settings, replicas in (QUORATE, 3), (TWOPHASE, 1):
        with open_site(servers, settings, replicas) as site:
            styles = list(Style) if settings is QUORATE else [Style.BLOCKING]
            for row_number, fault in enumerate(faults_for(settings, AT_A_STEP)):
                trials = [
                    run_trial(site, fault, step, styles[number % len(styles)])
                    for number, step in enumerate(COMMIT_STEPS, row_number)
                ]
                for trial in trials:
                    print(settings.method, fault, trial.step, trial.free_s, trial.problems)
                row = {"method": settings.method, "fault": fault, "trials": len(trials)}
                row["failed"] = sum(bool(trial.problems) for trial in trials)
                audits = [trial.audit for trial in trials]
                rows.append(row | summarize(audits, [trial.free_s for trial in trials]))
    return {"rows": rows}, only_twophase_fails(rows)


def transfers(servers: Servers) -> tuple[Figures, bool]:
    """Random faults. The store's wire can only be cut if the store has one replica."""
    seed = int(os.environ.get("SEED") or random.getrandbits(32))
    rows = []
    for settings, replicas in (QUORATE, 3), (QUORATE, 1), (TWOPHASE, 1):
        with open_site(servers, settings, replicas) as site:
            faults = faults_for(settings, AT_RANDOM)
            run = RandomFaults(site, seed).run(faults, transfers=TRANSFERS // 2, gap=GAP)
        print(f"SEED={seed}", settings.method, run)
        row = {"method": settings.method, "replicas": replicas, "failed": bool(run.problems)}
        row |= {"committed": run.audit.committed, "struck": run.struck, "told": run.told}
        row["styles"] = run.styles
        rows.append(row | summarize([run.audit], run.free_s))
    return {"seed": seed, "rows": rows}, only_twophase_fails(rows)


def guards(servers: Servers) -> tuple[Figures, bool]:
    """The scenario of each guard, with the guard and without."""
    rows = []
    for name in GUARDS:
        if not is_needed(name, servers.xa):
            continue
        row = {"rule": name, "with": problems(name, servers, is_removed=False)}
        rows.append(row | {"without": problems(name, servers, is_removed=True)})
        print(rows[-1])
    return {"rows": rows}, all(row["without"] and not row["with"] for row in rows)


def only_twophase_fails(rows: Sequence[Figures]) -> bool:
    return {row["method"] for row in rows if row["failed"]} == {Method.TWOPHASE}


CAMPAIGNS = {campaign.__name__: campaign for campaign in (steps, guards, transfers)}
SERVERS = {kind.scheme: kind for kind in (MySQL, MariaDB)}


def run(name: str, server: str) -> bool:
    """Run a campaign on PostgreSQL and one other server, and return whether it has passed."""
    recording, started = Recording(f"commit-{name}-{server}"), time.monotonic()
    with start_servers(SERVERS[server]) as servers:
        [(version,)] = servers.xa.create_database().sql("SELECT VERSION()")
        figures, has_passed = CAMPAIGNS[name](servers)
    figures |= {"version": version.partition("-")[0], "seconds": round(time.monotonic() - started)}
    figures |= {"machine": describe_machine(), "load": round(os.getloadavg()[1], 1)}
    recording.save(figures)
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
