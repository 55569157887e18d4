"""Signatures and MACs are accepted only from the owner of the key, and only by their receivers."""

import asyncio
import hashlib
import itertools
from typing import Any

import msgspec
import pytest
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey

from quorate.errors import BadMessage, UsageError
from quorate.kernel import Actor, Authenticated, Context, Message, NodeId, Receive, Signed
from quorate.kernel.process import messages_of
from quorate.runtime import Address, Authenticator, Cluster, Limits, run
from quorate.runtime.handshake import AuthenticatedLink
from quorate.runtime.keys import Keys, as_x25519, public_of
from quorate.runtime.message_codec import Envelope
from quorate.runtime.rejections import Rejection
from quorate.runtime.signing import carries_proofs
from quorate.runtime.transport import Transport
from support.runtime.fixtures import Put, free_addresses

NAMES = ("a", "b", "c")


class Said(Message, frozen=True):
    text: str


class Letter(Message, frozen=True):
    """A message that contains proofs, some of them nested."""

    proof: Signed[Said] | Authenticated[Said]
    others: tuple[Signed[Said], ...] = ()


def secret(name: str) -> bytes:
    return hashlib.blake2b(name.encode(), digest_size=32).digest()


PUBLIC = {name: public_of(secret(name)) for name in NAMES}


def authenticator(me: NodeId, cluster: str = "test", protocol: str = "talk") -> Authenticator:
    return Authenticator(me, cluster, protocol, Keys(secret(me), PUBLIC))


def signed(by: str = "a", text: str = "x") -> Letter:
    return Letter(Signed(by, Said(text)))


def macs(by: str = "a", to: tuple[str, ...] = ("b", "c"), text: str = "x") -> Letter:
    return Letter(Authenticated(by, Said(text), to))


def minted(letter: Letter, by: str | None = None) -> Any:
    return authenticator(by or letter.proof.author).sign(letter)


def changed(letter: Any, **fields: Any) -> Letter:
    return Letter(msgspec.structs.replace(letter.proof, **fields))


@pytest.mark.parametrize("letter", [signed(), macs(), Letter(signed().proof, (signed().proof,))])  # type: ignore[arg-type]
def test_a_proof_arrives_as_it_was_sent(letter: Letter) -> None:
    arrived = authenticator("b").verify(minted(letter))
    assert arrived == letter
    assert hash(arrived) == hash(letter)
    assert (
        authenticator("c").verify(authenticator("b").sign(arrived)) == letter
    )  # relayed unchanged


def test_a_node_cannot_sign_in_the_name_of_another() -> None:
    for letter in (signed("a"), macs("a")):
        forged = minted(letter, by="b")
        with pytest.raises(BadMessage):
            authenticator("c").verify(forged)


@pytest.mark.parametrize(
    "change",
    [
        {"content": Said("y")},
        {"signer": "b"},
        {"signer": "nobody"},
        {"proof": b""},
        {"proof": bytes(64)},
    ],
)
def test_a_signature_of_anything_else_is_dropped(change: dict[str, Any]) -> None:
    with pytest.raises(BadMessage, match=Rejection.INVALID_SIGNATURE):
        authenticator("b").verify(changed(minted(signed()), **change))


def test_a_signature_is_valid_for_one_cluster_and_one_protocol() -> None:
    for where in ({"cluster": "other"}, {"protocol": "other"}):
        with pytest.raises(BadMessage, match=Rejection.INVALID_SIGNATURE):
            authenticator("b", **where).verify(minted(signed()))
        elsewhere = authenticator("b", **where)
        assert elsewhere.verify(minted(macs())) == macs(to=("c",))
        assert elsewhere.counts == {Rejection.INVALID_MAC: 1}


def test_a_bad_tag_excludes_only_its_receiver() -> None:
    """In the "big MAC" attack, tags are valid for some receivers and invalid for others."""
    whole = minted(macs())
    for bad in ((bytes(16), whole.proof.tags[1]), (whole.proof.tags[1],) * 2, (b"", b"")):
        b, c = authenticator("b"), authenticator("c")
        arrived = b.verify(changed(whole, tags=bad))
        assert arrived == macs(to=("c",))
        assert not arrived.proof.convinces("b")  # type: ignore[attr-defined]
        assert b.counts == {Rejection.INVALID_MAC: 1}
        wanted = macs() if bad[1] == whole.proof.tags[1] else macs(to=("b",))
        assert c.verify(changed(whole, tags=bad)) == wanted


def test_a_tag_is_valid_only_for_its_own_pair_and_never_for_its_sender() -> None:
    """It fails for a MAC of another pair, and for a node's own MAC that is sent back."""
    tag = minted(macs("a", ("b",))).proof.tags
    assert authenticator("b").verify(Letter(Authenticated("c", Said("x"), ("b",), tag))) == macs(
        "c", ()
    )
    assert authenticator("a").verify(Letter(Authenticated("b", Said("x"), ("a",), tag))) == macs(
        "b", ()
    )
    assert authenticator("b").verify(Letter(Authenticated("z", Said("x"), ("b",), tag))) == macs(
        "z", ()
    )
    own = minted(macs("a", ("a", "b")))
    assert authenticator("a").verify(own) == macs("a", ("a", "b"))


@pytest.mark.parametrize(
    ("receivers", "tags"), [(("b", "c"), (b"x",)), (("b",), ()), (("b", "b"), (b"x", b"y"))]
)
def test_tags_that_do_not_match_the_receivers_are_dropped(
    receivers: tuple[str, ...], tags: tuple[bytes, ...]
) -> None:
    with pytest.raises(BadMessage, match=Rejection.INVALID_MAC):
        authenticator("b").verify(Letter(Authenticated("a", Said("x"), receivers, tags)))


class Reader(Actor):
    def on_letter(self, ctx: Context, src: NodeId, m: Letter) -> None:
        """Accept proofs."""

    def on_put(self, ctx: Context, src: NodeId, m: Put) -> None:
        """Accept a message without proofs."""


def test_messages_with_proofs_need_keys() -> None:
    kinds = messages_of((Reader("a"),))
    assert carries_proofs(kinds) == (Letter,)
    with pytest.raises(UsageError, match=r"authenticator.*Letter"):
        Transport("a", Cluster("c", secret("c")), {}, None, messages=kinds, receive=print)
    with pytest.raises(UsageError, match=r"32.*5"):
        Keys(b"short", {})


def test_a_verified_message_causes_the_same_step_as_the_original() -> None:
    one, other = Reader("b"), Reader("b")
    arrived = authenticator("b").verify(minted(signed()))
    assert one.step(Receive("a", arrived)) == other.step(Receive("a", signed()))


# Links with pairwise keys: a traitor has only its own keys.


def pairwise(me: NodeId) -> Cluster:
    return Cluster("test", keys=Keys(secret(me), PUBLIC))


def link(me: NodeId, dial: NodeId | None = None, keys: Cluster | None = None) -> AuthenticatedLink:
    peers = frozenset(NAMES) - {me}
    return AuthenticatedLink(me, keys or pairwise(me), peers, dial=dial, frame_bytes_max=10_000)


def shake(dialer: AuthenticatedLink, listener: AuthenticatedLink) -> None:
    for _ in range(2):
        list(listener.receive(dialer.take_reply()))
        list(dialer.receive(listener.take_reply()))


def test_two_nodes_that_share_a_key_connect() -> None:
    for me, other in itertools.combinations(NAMES, 2):
        dialer, listener = link(me, dial=other), link(other)
        shake(dialer, listener)
        assert [bytes(b) for b in listener.receive(dialer.seal([b"x"]))] == [b"x"]


def test_a_node_with_its_own_keys_cannot_pass_for_another() -> None:
    with pytest.raises(BadMessage, match=Rejection.WRONG_SECRET):  # to c, b claims to be a
        shake(link("a", dial="c", keys=pairwise("b")), link("c"))
    with pytest.raises(BadMessage, match=Rejection.WRONG_SECRET):  # b answers in place of c
        shake(link("a", dial="c"), link("c", keys=pairwise("b")))
    keyless = Cluster("test", keys=Keys(secret("b"), {"c": PUBLIC["c"]}))
    with pytest.raises(BadMessage, match=Rejection.INVALID_KEY):
        shake(link("a", dial="b"), link("b", keys=keyless))


def test_only_messages_with_invalid_proofs_are_dropped() -> None:
    """This holds even on an authenticated connection, whose peer may be a traitor, or relay a
    traitor's messages."""

    async def body() -> None:
        arrived: list[Envelope] = []
        enough = asyncio.Event()

        def receive(peer: NodeId, items: list[Envelope]) -> None:
            arrived.extend(items)
            if items and items[-1][2] == signed(text="last"):
                enough.set()

        addresses: dict[NodeId, Address | None] = dict(free_addresses("b"))
        kinds = messages_of((Reader("a"),))
        b = Transport(
            "b", pairwise("b"), {"a": None}, addresses["b"],
            messages=kinds, receive=receive, authenticator=authenticator("b"),
        )  # fmt: skip
        a = Transport(
            "a", pairwise("a"), addresses, None,
            messages=kinds, receive=receive, authenticator=authenticator("a"),
        )  # fmt: skip
        await b.start()
        await a.start()
        forged = (signed("c"), changed(minted(signed("c")), content=Said("y")))
        stripped = changed(minted(macs("c", ("b",))), tags=(bytes(16),))
        for message in (signed(text="first"), *forged, stripped, Put(1, b""), signed(text="last")):
            a.send("b", "a", "b", message)
        a.flush()
        async with asyncio.timeout(20):
            await enough.wait()
        told = [item[2] for item in arrived]
        first, last = signed(text="first"), signed(text="last")
        assert told == [first, macs("c", ()), Put(1, b""), last]
        assert (b.counts[Rejection.INVALID_SIGNATURE], b.counts[Rejection.INVALID_MAC]) == (2, 1)
        assert a.sent == {"Letter": 5, "Put": 1}
        await a.stop()
        await b.stop()

    run(body())


# Guests: nodes that are in no list, and are named by their own key.

GUEST = PUBLIC["a"].hex()


def guest(name: NodeId = GUEST) -> AuthenticatedLink:
    return AuthenticatedLink(
        name, Cluster("test", keys=Keys(secret("a"), PUBLIC)), frozenset({"b"}),
        dial="b", frame_bytes_max=10_000,
    )  # fmt: skip


def host(client_frame_bytes_max: int = 100) -> AuthenticatedLink:
    only_c = Keys(secret("b"), {"c": PUBLIC["c"]})
    return AuthenticatedLink(
        "b", Cluster("test", keys=only_c), frozenset({"c"}),
        frame_bytes_max=10_000, client_frame_bytes_max=client_frame_bytes_max,
    )  # fmt: skip


def test_both_kinds_of_key_are_derived_from_one_secret() -> None:
    for name in NAMES:
        scalar = hashlib.sha512(secret(name)).digest()[:32]
        agreeing = X25519PrivateKey.from_private_bytes(scalar).public_key()
        assert as_x25519(PUBLIC[name]) == agreeing.public_bytes_raw()


def test_an_invalid_name_or_key_shares_no_secret() -> None:
    keys = Keys(secret("a"), PUBLIC)
    assert keys.shared_with("b") == Keys(secret("b"), PUBLIC).shared_with("a") != b""
    no_points = [(1).to_bytes(32, "little").hex(), (0).to_bytes(32, "little").hex()]
    for name in ("nobody", GUEST.upper(), " " + GUEST[1:], GUEST + "00", *no_points):
        assert keys.shared_with(name) == b""


def test_a_client_proves_itself_with_the_key_that_is_its_name() -> None:
    listener, dialer = host(), guest()
    shake(dialer, listener)
    assert listener.peer == GUEST
    assert [bytes(b) for b in listener.receive(dialer.seal([b"x"]))] == [b"x"]
    with pytest.raises(BadMessage, match=Rejection.WRONG_SECRET):
        shake(guest(PUBLIC["c"].hex()), host())
    with pytest.raises(BadMessage, match=Rejection.NOT_A_PEER):
        shake(guest("somebody"), host())
    with pytest.raises(BadMessage, match=Rejection.NOT_A_PEER):
        shake(guest(), host(client_frame_bytes_max=0))


def test_a_client_connection_may_send_less_than_a_peer() -> None:
    listener, dialer = host(), guest()
    shake(dialer, listener)
    with pytest.raises(BadMessage, match="100"):
        list(listener.receive(dialer.seal([bytes(100)])))


def test_client_connections_are_limited_and_free_their_places_when_they_leave() -> None:
    async def body() -> None:
        addresses: dict[NodeId, Address | None] = dict(free_addresses("b"))
        kinds = messages_of((Reader("a"),))
        limits = Limits(clients=1)
        b = Transport(
            "b", pairwise("b"), {}, addresses["b"],
            messages=kinds, receive=lambda *_: None, limits=limits,
            authenticator=authenticator("b"),
        )  # fmt: skip
        await b.start()

        async def visit(name: str) -> Transport:
            me = PUBLIC[name].hex()
            own = Authenticator(me, "test", "talk", Keys(secret(name), PUBLIC))
            visitor = Transport(
                me, pairwise(name), addresses, None,
                messages=kinds, receive=lambda *_: None, authenticator=own,
            )  # fmt: skip
            await visitor.start()
            return visitor

        first = await visit("a")
        while not b.linked:
            await asyncio.sleep(0.001)
        second = await visit("c")
        while not b.counts[Rejection.TOO_MANY_CLIENTS]:
            await asyncio.sleep(0.001)
        b.send(PUBLIC["c"].hex(), "b", "c", Put(1, b""))
        assert b.counts["messages to disconnected clients"] == 1
        await first.stop()
        while not second.linked:
            await asyncio.sleep(0.001)
        await second.stop()
        await b.stop()

    run(body())
