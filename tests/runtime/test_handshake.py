"""Links without I/O: only what the peer sent arrives at the other end, once and in order."""

import contextlib

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.errors import BadMessage, UsageError
from quorate.kernel import NodeId
from quorate.runtime.handshake import VERSION, AuthenticatedLink, Cluster
from quorate.runtime.rejections import Rejection
from support.runtime.fixtures import CLUSTER

PEERS = frozenset({"a", "b", "c"})
LIMIT = 10_000


def link(me: NodeId, dial: NodeId | None = None, cluster: Cluster = CLUSTER) -> AuthenticatedLink:
    return AuthenticatedLink(me, cluster, PEERS - {me}, dial=dial, frame_bytes_max=LIMIT)


def receive(link: AuthenticatedLink, data: bytes) -> list[bytes]:
    """The message bodies in `data`."""
    return list(map(bytes, link.receive(data)))


def connect(dialer: AuthenticatedLink, listener: AuthenticatedLink) -> None:
    """Complete the handshake between the two."""
    for _ in range(2):
        receive(listener, dialer.take_reply())
        receive(dialer, listener.take_reply())


def pair() -> tuple[AuthenticatedLink, AuthenticatedLink]:
    dialer, listener = link("a", dial="b"), link("b")
    connect(dialer, listener)
    return dialer, listener


def test_after_a_good_handshake_both_ends_are_open_and_know_each_other() -> None:
    dialer, listener = pair()
    assert dialer.open
    assert listener.open
    assert (dialer.peer, listener.peer) == ("b", "a")


def test_bodies_arrive_in_both_directions_and_in_order() -> None:
    dialer, listener = pair()
    frames = dialer.seal([b"one"]) + dialer.seal([b"t", b"wo"])
    assert receive(listener, frames) == [b"one", b"two"]
    assert receive(dialer, listener.seal([b"three"])) == [b"three"]


@given(st.lists(st.binary(max_size=300), max_size=8), st.lists(st.integers(1, 400), min_size=1))
def test_bodies_do_not_depend_on_how_the_bytes_are_split(
    bodies: list[bytes], sizes: list[int]
) -> None:
    dialer, listener = pair()
    stream = b"".join(dialer.seal([body]) for body in bodies)
    arrived, turn = [], 0
    while stream:
        size = sizes[turn % len(sizes)]
        turn += 1
        arrived += receive(listener, stream[:size])
        stream = stream[size:]
    assert arrived == bodies


@pytest.mark.parametrize("at", range(4 + 16 + 7))
def test_a_frame_with_one_bit_changed_anywhere_is_not_accepted(at: int) -> None:
    dialer, listener = pair()
    frame = bytearray(dialer.seal([b"seven.."]) + dialer.seal([b"behind it"]))
    frame[at] ^= 1
    with pytest.raises(BadMessage):
        receive(listener, bytes(frame) + bytes(300))


def test_a_repeated_frame_is_not_accepted() -> None:
    dialer, listener = pair()
    frame = dialer.seal([b"pay once"])
    assert len(receive(listener, frame)) == 1
    with pytest.raises(BadMessage, match=Rejection.INVALID_FRAME_MAC):
        receive(listener, frame)


def test_a_frame_after_a_missing_one_is_not_accepted() -> None:
    dialer, listener = pair()
    dialer.seal([b"left out"])
    with pytest.raises(BadMessage, match=Rejection.INVALID_FRAME_MAC):
        receive(listener, dialer.seal([b"next"]))


def test_a_frame_sent_back_to_its_sender_is_not_accepted() -> None:
    dialer, _ = pair()
    with pytest.raises(BadMessage, match=Rejection.INVALID_FRAME_MAC):
        receive(dialer, dialer.seal([b"mirror"]))


def test_a_frame_of_another_connection_is_not_accepted() -> None:
    dialer, _ = pair()
    _, listener = pair()
    with pytest.raises(BadMessage, match=Rejection.INVALID_FRAME_MAC):
        receive(listener, dialer.seal([b"from elsewhere"]))


def test_a_whole_connection_cannot_be_replayed() -> None:
    dialer, listener = link("a", dial="b"), link("b")
    hello = dialer.take_reply()
    receive(listener, hello)
    receive(dialer, listener.take_reply())
    confirm = dialer.take_reply()
    again = link("b")
    receive(again, hello)
    with pytest.raises(BadMessage, match=Rejection.WRONG_SECRET):
        receive(again, confirm)


def test_both_ends_notice_that_the_secrets_differ() -> None:
    other = Cluster(CLUSTER.id, b"quite another secret of theirs")
    dialer, listener = link("a", dial="b", cluster=other), link("b")
    receive(listener, dialer.take_reply())
    with pytest.raises(BadMessage, match=Rejection.WRONG_SECRET):
        receive(dialer, listener.take_reply())
    hello = link("a", dial="b", cluster=other)
    stranger = link("b", cluster=other)
    receive(stranger, hello.take_reply())
    receive(hello, stranger.take_reply())
    target = link("b")
    receive(target, link("a", dial="b", cluster=CLUSTER).take_reply())
    with pytest.raises(BadMessage, match=Rejection.WRONG_SECRET):
        receive(target, hello.take_reply())


@pytest.mark.parametrize(
    ("dialer", "reason"),
    [
        (link("a", dial="b", cluster=Cluster("other", CLUSTER.secret)), Rejection.WRONG_CLUSTER),
        (link("a", dial="c"), Rejection.WRONG_NODE),
        (link("x", dial="b"), Rejection.NOT_A_PEER),
        (link("b", dial="b"), Rejection.NOT_A_PEER),
    ],
)
def test_a_hello_of_the_wrong_node_is_rejected(dialer: AuthenticatedLink, reason: str) -> None:
    with pytest.raises(BadMessage, match=reason):
        receive(link("b"), dialer.take_reply())


@pytest.mark.parametrize(("step", "age"), [(-1, "an older"), (1, "a newer")])
def test_a_listener_says_which_of_two_versions_is_older(
    monkeypatch: pytest.MonkeyPatch, step: int, age: str
) -> None:
    with monkeypatch.context() as changed:
        changed.setattr("quorate.runtime.handshake.VERSION", VERSION + step)
        hello = link("a", dial="b").take_reply()
    with pytest.raises(BadMessage, match=age):
        receive(link("b"), hello)


@pytest.mark.parametrize("open_first", [False, True])
def test_an_oversized_frame_is_rejected_from_its_first_four_bytes(open_first: bool) -> None:
    listener = pair()[1] if open_first else link("b")
    limit = LIMIT if open_first else 16384
    with pytest.raises(BadMessage, match=f"{limit}"):
        receive(listener, (limit + 1).to_bytes(4))


@settings(max_examples=200)
@given(st.binary(max_size=200), st.booleans(), st.booleans())
def test_garbage_is_a_bad_message_or_not_enough_and_nothing_else(
    garbage: bytes, framed: bool, open_first: bool
) -> None:
    listener = pair()[1] if open_first else link("b")
    with contextlib.suppress(BadMessage):
        assert receive(listener, len(garbage).to_bytes(4) + garbage if framed else garbage) == []


def test_a_deeply_nested_hello_is_a_bad_message() -> None:
    hello = link("a", dial="b").take_reply()[4:]
    body = b"\x96" + hello[1:] + b"\x91" * (1023 - len(hello)) + b"\x90"  # one extra field
    with pytest.raises(BadMessage, match=Rejection.MALFORMED_HANDSHAKE):
        receive(link("b"), len(body).to_bytes(4, "big") + body)


def test_a_short_secret_is_rejected_and_a_secret_is_never_shown() -> None:
    with pytest.raises(UsageError, match=r"16.*5"):
        Cluster("c", b"short")
    assert "is long" not in repr(Cluster("c", b"a secret that is long"))


@pytest.mark.parametrize("forged", [b"label of a", b"label of b", b"neither"])
def test_the_proofs_cover_both_labels(forged: bytes) -> None:
    a = AuthenticatedLink("a", CLUSTER, PEERS, dial="b", label=b"label of a", frame_bytes_max=LIMIT)
    b = AuthenticatedLink("b", CLUSTER, PEERS, label=b"label of b", frame_bytes_max=LIMIT)
    with contextlib.nullcontext() if forged == b"neither" else pytest.raises(BadMessage):
        for source, target in (a, b), (b, a), (a, b):
            receive(target, source.take_reply().replace(forged, b"label of c"))
        assert (a.peer_label, b.peer_label) == (b.label, a.label)
