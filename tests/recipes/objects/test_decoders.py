"""The short form of the fuzzing campaign, and the faults that the campaign has found."""

from pathlib import Path
from typing import Any

import pytest
from msgspec import msgpack

from campaigns.decoders.fuzzer import Fuzzer
from campaigns.decoders.targets import Target, all_targets
from quorate.errors import BadMessage
from quorate.recipes.codec import Codec
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.schema import outcomes

DECODERS = list(all_targets(Path()))


@pytest.mark.parametrize("decoder", DECODERS)
def test_a_decoder_raises_only_documented_errors(decoder: str, tmp_path: Path) -> None:
    fuzzer = Fuzzer(all_targets(tmp_path)[decoder], seed=1)
    for _ in range(200 if decoder == "export files" else 1000):
        fuzzer.step()
    assert fuzzer.tally.faults == {}
    assert 0 < fuzzer.tally.accepted < fuzzer.tally.inputs


def test_the_fuzzer_reports_an_undocumented_error() -> None:
    fuzzer = Fuzzer([Target(int, [b"12"])], seed=1)
    for _ in range(20):
        fuzzer.step()
    assert any(fault.startswith("ValueError") for fault in fuzzer.tally.faults)


@pytest.mark.parametrize(("requests", "size"), [(2**64 - 1, 0), (0, 2**64 - 1)])
def test_a_snapshot_whose_counts_would_overflow_is_rejected(requests: int, size: int) -> None:
    header = msgpack.encode([1, requests, {"table": [{}, 1, size]}, {}])
    with pytest.raises(BadMessage):
        Document().restore(len(header).to_bytes(4) + header)


def test_an_exception_that_cannot_be_rebuilt_is_named_by_a_runtime_error() -> None:
    outcome = outcomes.outcome_of_error(ExceptionGroup("several", [KeyError()]))
    with pytest.raises(RuntimeError, match="ExceptionGroup: several"):
        outcomes.unwrap(lambda: Codec(Any, "the result"), outcome)
