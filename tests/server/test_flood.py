"""The short form of the flood with the fuzzer's corpus, on real processes."""

from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

from campaigns.hostile.attacker import TARGETS, attacked_cluster
from campaigns.hostile.flood import flood
from campaigns.hostile.fuzzer import load_corpus
from campaigns.hostile.payloads import SHAPES, Wire
from quorate.admin.setup import local_cluster_configs
from quorate.admin.setup.cluster_init import with_keys
from quorate.store.config.files import Members


def test_the_corpus_has_attacks_for_every_port() -> None:
    corpus = load_corpus()
    assert [target for target, _ in corpus] == TARGETS
    for target, attacks in corpus:
        assert attacks
        assert {attack.shape for attack in attacks} <= set(SHAPES[target.wire])


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_a_flood_costs_neither_a_lock_nor_the_leader(
    protocol: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Other tests run at the same time, and may starve a replica for longer than the default
    # timeouts. `make nightly PART=floods` keeps the defaults.
    if protocol == "multi_paxos":
        monkeypatch.setenv("QUORATE_TIMING_ELECTION_TIMEOUT", "2")
    else:

        def with_longer_delay(members: Members, *args: Any, **options: Any) -> Any:
            clocks = replace(members.clocks, max_delay=5.0)  # it is signed with the keys
            return with_keys(replace(members, clocks=clocks), *args, **options)

        monkeypatch.setattr(local_cluster_configs, "with_keys", with_longer_delay)
    corpus = [
        (target, attacks)
        for target, attacks in load_corpus()
        if target.protocol == protocol and target.wire is not Wire.DASHBOARD
    ]
    with attacked_cluster(tmp_path, protocol, dashboard=False) as attacker:
        for part in ([entry for entry in corpus if not entry[0].has_token], corpus):
            outcome = flood(attacker, part, seconds=2, lock_ttl_s=30)
            assert outcome.is_good, outcome
