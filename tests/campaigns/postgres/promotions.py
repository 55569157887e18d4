"""The faults of `faults`, on a server with a synchronous standby, which is killed and promoted.

To run it: `PYTHONPATH=tests python -m campaigns.postgres.promotions SECONDS [SEED]`.
"""

from functools import partial

from campaigns.live_faults import main
from campaigns.postgres.faults import run

if __name__ == "__main__":
    main(partial(run, has_standby=True))
