"""Code that visits the parts of a value sees the fields of each kind of record."""

from dataclasses import dataclass
from typing import Any, NamedTuple

import pytest

from quorate.kernel import Actor, Ballot, Message, Signed, World
from quorate.kernel.ballot_cycles import with_rounds
from quorate.protocols import class_at
from quorate.runtime.recording import from_plain, to_plain
from quorate.runtime.signing import carries_proofs, rewritten
from quorate.workbench.adversary.strategy import proofs_in
from quorate.workbench.modelcheck.symmetry.renaming import ConfiguredLists, Renaming


class Entry(NamedTuple):
    ballot: Ballot
    proof: Signed[str]


@dataclass(frozen=True)
class Vote:
    ballot: Ballot
    proof: Signed[str]


class Append(Message, frozen=True):
    record: Entry


class Cast(Message, frozen=True):
    record: Vote


PROOF = Signed("a", "yes")
pytestmark = pytest.mark.parametrize(("message", "kind"), [(Append, Entry), (Cast, Vote)])


def test_a_signature_in_a_record_is_found(message: Any, kind: Any) -> None:
    sent, checked = message(kind(Ballot(), PROOF)), Signed("a", "checked")
    assert carries_proofs([message]) == (message,)
    assert [*proofs_in(sent)] == [PROOF]
    assert rewritten(sent, lambda _: checked).record.proof == checked


def test_nodes_and_rounds_in_a_record_are_renamed(message: Any, kind: Any) -> None:
    sent = message(kind(Ballot(1, "a"), PROOF))
    lists = ConfiguredLists(
        World(processes=(Actor("a"), Actor("b")), properties=()), frozenset("ab")
    )
    renamed = Renaming({"a": "b", "b": "a"}, lists)(sent)
    assert renamed.record.ballot == Ballot(1, "b")
    assert with_rounds(sent, frozenset(), lambda round: round + 1).record.ballot == Ballot(2, "a")


def test_a_recording_keeps_the_class_of_a_record(message: Any, kind: Any) -> None:
    sent = message(kind(Ballot(1, "a"), PROOF))
    assert repr(from_plain(to_plain(sent), class_at)) == repr(sent)
