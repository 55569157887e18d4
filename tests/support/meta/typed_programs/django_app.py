"""The `jobs.py` of a Django app."""

from typing import assert_type

import quorate
import quorate.sql
from quorate.contrib.django import client, coordinator


@client.cron("@daily")
def settle(run: quorate.JobRun) -> None:
    with coordinator.transaction(key=run.id) as tx:
        assert_type(tx, quorate.sql.GlobalTransaction).enlist("ledger")


def mistakes() -> None:
    client.corn("@daily")  # rejected
