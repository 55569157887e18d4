"""The small worlds in which the checker finds mutants of PBFT are safe without them."""

from functools import partial

import pytest

from quorate.kernel import WorldMaker
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants.byzantine import pbft_clock_worlds as clock
from quorate.workbench.mutants.byzantine import pbft_key_worlds as keys
from quorate.workbench.mutants.byzantine import pbft_request_worlds as requests
from quorate.workbench.mutants.byzantine import pbft_state_worlds as state


@pytest.mark.parametrize(
    "world",
    [
        keys.missed_view,
        keys.primary_without_disk,
        keys.stolen_keys,
        keys.forged_new_view,
        requests.partial_mac,
        requests.false_view_in_reply,
        requests.replayed_request,
        state.early_read,
        clock.queueing,
        pytest.param(partial(clock.queueing, clock.CLOCK.queue_ms + 1), id="endless_queue"),
        clock.tick_behind_full_batch,
        clock.straggler,
        clock.tampering,
    ],
)
def test_the_rules_hold_in_all_states(world: WorldMaker) -> None:
    result = check(world())
    assert (result.exit_code, result.stop_reason) == (0, None)
