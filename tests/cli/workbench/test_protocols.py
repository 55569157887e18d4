"""`quorate protocols` and `quorate show`."""

import re
from pathlib import Path

import msgspec
import pytest

from quorate.protocols import names
from support.cli.runner import Quorate


def test_the_protocols_are_listed_by_family(quorate: Quorate) -> None:
    """Each protocol appears once, and a family begins with the protocol to read first."""
    code, out, _ = quorate("protocols")
    assert code == 0
    entries = re.findall(r"^  (\w+)", out, re.MULTILINE)
    assert sorted(entries) == list(names())
    assert out.index("Atomic commit\n  two_phase_commit ") < out.index("Paxos\n  paxos ")
    assert max(map(len, out.splitlines())) <= 80
    listed = msgspec.json.decode(quorate("protocols", "--json")[1])
    assert [each["name"] for each in listed] == entries
    paxos = next(each for each in listed if each["name"] == "paxos")
    assert paxos["family"] == "Paxos"
    assert "Paxos: Properties" in paxos["lecture"]
    assert all(each["model"] and each["quorum"] and each["cost"] for each in listed)


@pytest.mark.parametrize("name", names())
def test_a_protocol_is_shown_in_eighty_columns(quorate: Quorate, name: str) -> None:
    code, out, err = quorate("show", name)
    assert (code, err) == (0, "")
    assert max(map(len, out.splitlines())) <= 80
    assert "A failure-free run" in out
    assert "\x1b" not in out


def test_the_diagram_shows_every_delivery_up_to_the_last_decision(quorate: Quorate) -> None:
    out = quorate("show", "paxos")[1].partition("A failure-free run\n")[2]
    lines = out.partition("\n\n")[0].splitlines()
    assert lines[0].split() == ["step", "ms", "p1", "a1", "a2", "a3", "l1"]
    for name in ("Prepare", "Accept"):
        assert sum(bool(re.search(rf"\b{name}\b", line)) for line in lines) == 3
    assert lines[-1].endswith("● Decided(v1)")


def test_a_shown_run_says_what_it_cost(quorate: Quorate) -> None:
    said = " ".join(quorate("show", "two_phase_commit")[1].split())
    assert "costs 9 messages, 3 message delays, 4 forced writes, 2 write delays, as the" in said
    cost = msgspec.json.decode(quorate("show", "two_phase_commit", "--json")[1])["cost"]
    assert cost["messages"] == "3·participants"


@pytest.mark.parametrize(
    ("name", "files"),
    [
        ("lease", ["leases/lease.py"]),
        (
            "multi_paxos",
            [
                "paxos/multi_paxos/__init__.py",
                "paxos/multi_paxos/messages.py",
                "paxos/multi_paxos/replica.py",
            ],
        ),
    ],
)
def test_the_source_of_a_protocol_is_printed_unchanged(
    quorate: Quorate, name: str, files: list[str]
) -> None:
    folder = Path(__file__).parents[3] / "src" / "quorate" / "protocols"
    text = "\n\n".join((folder / file).read_text() for file in files)
    assert quorate("show", name, "--source")[1] == text


def test_show_can_print_json(quorate: Quorate) -> None:
    data = msgspec.json.decode(quorate("show", "paxos", "--json")[1])
    assert list(data["roles"]) == ["Proposer", "Acceptor", "Learner", "Latecomer"]
    assert {"name": "agreement", "kind": "always"} in data["properties"]
    assert data["worlds"]["main"]["proposers"] == 2
    assert "forgets_vote" in [mutant["name"] for mutant in data["mutants"]]
