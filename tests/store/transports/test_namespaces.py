"""Namespaces. The conformance suite uses them on each kind of store."""

import asyncio
import pickle

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import (
    AsyncClient,
    Client,
    InvalidArgument,
    InvalidValue,
    OutcomeUnknown,
    PermissionDenied,
    UsageError,
)
from quorate.store.api import key_layout, limits
from quorate.store.api.errors import outcome_of
from quorate.store.api.items import Item
from quorate.store.api.results import WriteResult
from quorate.store.transports.namespaces import KeyMapping
from quorate.store.transports.translated_results import translated_result
from support.simulator import World, simulate
from support.system.simulated import ENDPOINTS
from system.test_users import start_secured

KEYS = st.lists(st.sampled_from([b"\0", b"/", b"a", b"\xff", b"quorate/"]), max_size=3).map(
    b"".join
)


@given(KEYS.filter(bool), KEYS, KEYS, st.sampled_from([b"", b"quorate/locks/"]))
def test_a_range_covers_the_same_keys_and_none_of_another_namespace(
    key: bytes, start: bytes, end: bytes, region: bytes
) -> None:
    mapping = KeyMapping("a")
    key, start, end = region + key, region + start, region + end
    first, after = mapping.range_to_store(start, end)
    assert mapping.from_store(mapping.to_store(key)) == key
    assert (first <= mapping.to_store(key) < after) == (start <= key and (not end or key < end))
    for foreign in (KeyMapping("a.").to_store(key), KeyMapping("a0").to_store(key), b"a/"):
        assert not first <= foreign < after


def test_each_namespace_has_its_own_decision_logs() -> None:
    kind = key_layout.DECISION_LOG_PREFIX
    assert KeyMapping("billing").to_store(kind + b"a/1.2") == kind + b"billing%2Fa/1.2"


@pytest.mark.parametrize("namespace", ["a/b", "a b", "ä", "quorate", "x" * 65, "a\n", "-a"])
def test_an_invalid_namespace_is_rejected(namespace: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(InvalidValue, match="namespace"):
        AsyncClient("host", namespace=namespace)
    monkeypatch.setenv("QUORATE_NAMESPACE", namespace)
    with pytest.raises(InvalidValue, match="QUORATE_NAMESPACE"):
        AsyncClient("host")


def test_the_environment_is_the_default_and_a_copy_keeps_its_namespace(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    imported = AsyncClient("host")
    monkeypatch.setenv("QUORATE_NAMESPACE", "staging")
    with Client("host", namespace="billing") as blocking:
        pickled = pickle.dumps([imported, AsyncClient("host", namespace=""), blocking])
    monkeypatch.setenv("QUORATE_NAMESPACE", "")
    with pytest.raises(UsageError, match="QUORATE_NAMESPACE"):
        AsyncClient("host")
    copies = pickle.loads(pickled)
    assert [each.namespace for each in copies] == ["staging", "", "billing"]
    copies[-1].close()


def test_cancellation_and_a_late_result_pass_through_the_translation() -> None:
    async def resolve(_: float | None) -> WriteResult:
        return WriteResult(True, previous=(Item(b"a/key", b"", 1, 1, 1),))

    async def main() -> None:
        cancelled, failed = asyncio.Future(), asyncio.Future()
        translated_result(cancelled, KeyMapping("a").result_from_store).cancel()
        failed.set_exception(OutcomeUnknown("no response", resolve))
        with pytest.raises(OutcomeUnknown) as caught:
            await translated_result(failed, KeyMapping("a").result_from_store)
        assert (await outcome_of(caught.value, None)).previous[0].key == b"key"
        assert cancelled.cancelled()

    asyncio.run(main())


@simulate(seeds=1)
async def test_a_role_can_be_limited_to_a_namespace(world: World) -> None:
    async with start_secured(world) as root:
        await root.users.set_role("billing", namespace="billing")
        await root.users.set("web", roles=["billing"])
        token = (await root.users.create_token("web")).secret
    where = f"quorate://{token}@{','.join(ENDPOINTS)}?insecure"
    client = AsyncClient(where, namespace="billing")
    ran = asyncio.Event()

    @client.every(1)
    async def cleanup() -> None:
        ran.set()

    async with client.lifespan(), client.lock("a"), client.join_group("a", 1):
        await ran.wait()
        await client.put("a", "1")
        assert [item.key for item in await client.range()] == [b"a"]
        assert [job.name for job in await client.jobs.list()] == ["cleanup"]
        with pytest.raises(InvalidArgument):
            await client.put("x" * limits.KEY_BYTES_MAX, "")
    for namespace in ("", "billing2"):
        async with AsyncClient(where, namespace=namespace) as other:
            with pytest.raises(PermissionDenied):
                await other.get("a")
            with pytest.raises(PermissionDenied):
                await other.lock("a").acquire()
