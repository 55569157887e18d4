"""The URL of etcd, its TLS, and its users."""

import asyncio
import pickle
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

import quorate
from quorate import cli
from quorate.client.async_client import core_of
from quorate.store.config.addresses import redact
from quorate.store.config.certificates import Authority
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.url import EtcdUrl
from support.servers.etcd import Etcd
from support.store.transports.etcd.tools import connect, run


@pytest.fixture(scope="module")
def secured() -> Iterator[Etcd]:
    with Etcd(tls=True, auth=True) as etcd:
        etcd.add_user("billing", "p@ss/word", "bills/", "quorate/store", "quorate/locks/bill")
        etcd.add_user("plain", "secret", "plain/")
        yield etcd


def test_a_url_has_default_ports_and_hides_its_password(tmp_path: Path) -> None:
    text = "etcd://me:s3cr@t/%25@host1,[::1],host3:1?tls"
    url = EtcdUrl.parse(text)
    assert url.endpoints == ("host1:2379", "[::1]:2379", "host3:1")
    assert (url.user, url.password) == ("me", "s3cr@t/%")
    (tmp_path / "url").write_text(text + "\n")
    service = core_of(pickle.loads(pickle.dumps(quorate.AsyncClient(text))))
    assert service.target.url == core_of(quorate.AsyncClient(tmp_path / "url")).target.url == url
    assert "s3cr" not in f"{url} {url!r} {service.name} {redact(text)}"


@pytest.mark.parametrize(
    "text",
    ["me:s3cret@host", "me:s3cret", "s3cret@localhost", "a?s3cret", "a?key=s3cret", "a/s3cret", ""],
)
def test_a_bad_url_is_rejected_without_showing_it(text: str) -> None:
    with pytest.raises(quorate.UsageError) as raised:
        quorate.AsyncClient(f"etcd://{text}")
    assert "s3cret" not in str(raised.value)


@pytest.mark.external
@run
async def test_both_sides_check_certificates(secured: Etcd, tmp_path: Path) -> None:
    address = f"etcd://{secured.members[0].endpoint}"
    Authority.create("other").save(tmp_path)
    certificate = secured.certificate("plain")
    for options in (f"ca={tmp_path}/ca.pem&cert={certificate}", f"ca={secured.ca}", "ca=/none"):
        async with connect(f"{address}?{options}") as client:
            with pytest.raises(quorate.TlsError):
                await client.put("plain/a", "1")
    async with connect(f"{address}?ca={secured.ca}&cert={certificate}") as client:
        await client.put("plain/a", b"x" * 300_000)
        with pytest.raises(quorate.PermissionDenied):
            await client.put("bills/a", "1")


@pytest.mark.external
@run
async def test_a_wrong_address_is_explained(secured: Etcd) -> None:
    for host, advice in ((secured.members[0].endpoint, "?ca=FILE"), ("a..b", "a..b:2379")):
        message = ""
        async with connect(f"etcd://{host}") as client, asyncio.timeout(60):
            while advice not in message:  # the first calls may end before an attempt has failed
                with pytest.raises(quorate.Unavailable) as raised:
                    await client.get("plain/a", timeout=0.1)
                message = str(raised.value)


@pytest.mark.external
@run
async def test_a_wrong_password_is_rejected_at_once(secured: Etcd) -> None:
    async with connect(secured.url_for("plain:wr0ng")) as client:
        with pytest.raises(quorate.Unauthenticated) as raised:
            await client.get("plain/a")
    assert "wr0ng" not in str(raised.value)


@pytest.mark.external
@run
async def test_a_user_has_the_keys_and_locks_of_its_role(secured: Etcd) -> None:
    async with (
        connect(secured.url) as root,
        root.lock("other", ttl=600),
        connect(secured.url_for("billing:p@ss/word")) as client,
        client.lock("bills", ttl=600),
    ):
        assert [entry.lock for entry in await client.locks()] == ["bills"]

        @client.atomic
        async def trespass(t: quorate.AsyncTransaction) -> None:
            t.put("other", await t.get("bills/a", 0))

        for call in (trespass(), anext(client.watch("other")), client.lock("other").acquire()):
            with pytest.raises(quorate.PermissionDenied):
                await call


@pytest.mark.external
@run
async def test_keys_and_watches_need_no_permission_below_quorate(secured: Etcd) -> None:
    async with connect(secured.url_for("plain:secret")) as client:
        changes = client.watch("plain/n")
        await anext(changes)
        await client.update("plain/n", lambda n: n + 1, 0)
        assert (await anext(changes)).events[0].key == b"plain/n"
        with pytest.raises(quorate.PermissionDenied, match="quorate/store"):
            await client.lock("a").acquire()


@pytest.mark.external
@run
async def test_a_token_that_etcd_has_forgotten_is_replaced(secured: Etcd) -> None:
    async with connect(secured.url_for("plain:secret")) as client:
        await client.put("plain/t", "1")
        backend: Any = core_of(client)._transport
        login = backend._keys.channel._login
        for call in (lambda: client.put("plain/t", "2"), lambda: anext(client.watch("plain/t"))):
            old = login.token
            secured.ctl("user", "passwd", "plain", "--interactive=false", input="secret\n")
            await call()
            assert login.token != old
        assert (await client.range(prefix="plain/t"))[0].version == 2


@pytest.mark.external
@run
async def test_a_watch_begins_after_the_token_of_the_shared_stream_was_replaced(
    secured: Etcd,
) -> None:
    async with connect(secured.url_for("plain:secret")) as client:
        old, new = client.watch("plain/s"), client.watch("plain/s")
        await anext(old)
        secured.ctl("user", "passwd", "plain", "--interactive=false", input="secret\n")
        await anext(new)
        revision = await client.put("plain/s", "")
        assert [(await anext(each)).revision for each in (old, new)] == [revision] * 2


@pytest.mark.external
def test_status_works_on_an_etcd_that_shows_its_status_only_to_root(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """Some versions deny the call Status to other users. Hash, which every version denies to them,
    stands in for it here."""
    monkeypatch.setattr(Method.STATUS, "path", "/etcdserverpb.Maintenance/Hash")
    monkeypatch.setattr("quorate.admin.status.ETCD_TIMEOUT_S", 60)
    with Etcd(auth=True) as etcd:
        etcd.add_user("app", "secret", "quorate/")
        assert cli.run(["status", "--endpoints", etcd.url_for("app:secret")]) == 0
        output = capsys.readouterr()
        assert "available" in output.out
        assert "root" in output.err
        assert cli.run(["status", "--endpoints", etcd.url_for("app:wrong")]) != 0
