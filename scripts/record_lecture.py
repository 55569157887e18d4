"""Runs the lecture's claims, and records their findings: `make bench PART=lecture`.

All claims together take about six minutes. With names as arguments, only those claims run, and the
records of the others are kept.
"""

import argparse

from docsite import findings
from quorate.workbench.studies.lecture import claims, find_claim

if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("claims", nargs="*", type=find_claim, metavar="CLAIM")
    for claim in parser.parse_args().claims or claims():
        findings.save(claim.name, findings.records_of(claim.findings()))
        print(f"Recorded {claim.name}", flush=True)
    findings.keep_only({claim.name for claim in claims()})
