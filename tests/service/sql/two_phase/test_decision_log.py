"""A decision in the store is final."""

from __future__ import annotations

import quorate
from quorate.service.sql.two_phase.decision_log import Decision, DecisionLog
from waiting import HANG_S


def test_closing_a_counter_does_not_undo_a_commit_since_it_was_read(
    store: quorate.LocalCluster,
) -> None:
    with store.client(timeout=HANG_S) as client:
        client.delete_range(prefix="")
        decisions = DecisionLog(client, HANG_S)
        counter = decisions.take()
        id = counter.next_id
        decisions.create(counter)
        (undecided,) = decisions.items()
        assert decisions.decide(counter, ["orders"])
        decisions.close(undecided, id.store_id)
        assert decisions.read(id) is Decision.COMMITTED
