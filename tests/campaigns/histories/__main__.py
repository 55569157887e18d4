"""Runs seeds of the long histories of Paxos or PBFT, and prints what they reached and violated.

For example: `PYTHONPATH=tests python -m campaigns.histories paxos 0 2000`.
"""

import argparse
import json
import sys
from collections import Counter, defaultdict

from campaigns.histories import paxos, pbft, pbft_disks

SCENARIOS = {"paxos": paxos.run, "pbft": pbft.run, "pbft-disks": pbft_disks.run}


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m campaigns.histories", description=__doc__)
    parser.add_argument("scenario", choices=SCENARIOS)
    parser.add_argument("start", type=int, help="the first seed")
    parser.add_argument("stop", type=int, help="the seed after the last one")
    options = parser.parse_args()
    reached = Counter[str]()
    violations = defaultdict(list)
    for seed in range(options.start, options.stop):
        outcome = SCENARIOS[options.scenario](seed)
        reached += outcome.reached
        if outcome.violated:
            violations[outcome.violated].append(seed)
    print(json.dumps({"reached": reached, "violations": violations}))
    return int(bool(violations))


if __name__ == "__main__":
    sys.exit(main())
