"""Which silences make a client wait longer for its leader."""

from __future__ import annotations

import pytest

from quorate.store.transports.native.stall_history import MEMORY_S, StallHistory


@pytest.mark.parametrize("responder", ["n1", "n2"])
def test_a_silence_counts_for_a_while_if_the_same_leader_recovers(responder: str) -> None:
    """n1 is silent, and either recovers or is replaced by n2. A later response of n1, which no
    silence precedes, does not prolong the memory."""
    history = StallHistory()
    history.on_silence("n1")
    history.on_response(responder, 0)
    assert history.is_prompt(MEMORY_S - 1) is (responder == "n2")

    history.on_response("n1", MEMORY_S)
    assert history.is_prompt(MEMORY_S + 1)
