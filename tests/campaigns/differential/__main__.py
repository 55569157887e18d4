"""Compares our cluster with the etcd in $QUORATE_TEST_ETCD, which should be the newest:

python -m campaigns.differential SEQUENCES [FIRST_SEED]
"""

import json
import os
import random
import sys
import time
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context

import uvloop

from campaigns.differential.comparison import Mismatch, comparison

WORKERS = 3
"""One more than there are cores, because etcd lets watches of the past wait."""
BATCH = 100


async def _check(seeds: range) -> Counter[str]:
    counts = Counter[str]()
    async with comparison(is_old=False) as servers:
        for start in range(0, len(seeds), BATCH):
            counts += await servers.check(seeds[start : start + BATCH])
            print(f"{counts['sequences']} of a worker's {len(seeds)} are equal", file=sys.stderr)
    return counts


def _work(seeds: range) -> Counter[str]:
    try:
        return uvloop.run(_check(seeds))
    except Mismatch as mismatch:
        print(mismatch, file=sys.stderr, flush=True)
        return Counter(mismatches=1)


def main() -> None:
    """Print the counts, and fail if there was a mismatch."""
    first = int(sys.argv[2]) if sys.argv[2:] else random.randrange(1 << 32)
    seeds = range(first, first + int(sys.argv[1]))
    shares = [seeds[n::WORKERS] for n in range(min(WORKERS, len(seeds)))]
    began_s = time.monotonic()
    # Only a forked worker finds `_work`: other kinds do not import a package's `__main__`.
    with ProcessPoolExecutor(WORKERS, mp_context=get_context("fork")) as pool:
        counts = sum(pool.map(_work, shares), Counter())
    took = {"seconds": round(time.monotonic() - began_s), "cpu_seconds": round(sum(os.times()[:4]))}
    print(json.dumps({"first_seed": first, **took, **counts}, indent=1))
    sys.exit(counts["mismatches"] > 0)


if __name__ == "__main__":
    main()
