"""Which errors a caller catches with one base class."""

import pytest

import quorate
from quorate import AsyncClient
from support.simulator import simulate, start_service


@simulate(seeds=1)
async def test_one_class_covers_a_full_store_and_an_outage_but_no_mistake(world):
    """Two values of 600 kB fill a quota of 1 MiB. The write to the paused replica is sent, but
    gets no response."""
    start_service(world, ["n1"])
    async with AsyncClient(timeout=2) as client:
        with pytest.raises(quorate.ServiceError) as mistake:
            await client.get("key", revision=10**6)
        assert not isinstance(mistake.value, quorate.OperationalError)

        await client.set_limits(quota_bytes=1 << 20)
        for key in "ab":
            await client.put(key, bytes(600_000))
        with pytest.raises(quorate.OperationalError) as full:
            await client.put("c", "no room")
        world.host("n1").pause()
        with pytest.raises(quorate.OperationalError) as unknown:
            await client.delete("a")
        with pytest.raises(quorate.OperationalError) as unreachable:
            await client.get("a")
    errors = [type(it.value) for it in (full, unknown, unreachable)]
    assert errors == [quorate.StoreFull, quorate.OutcomeUnknown, quorate.Unavailable]


def test_an_overload_is_an_outage_that_had_no_effect():
    assert issubclass(quorate.Overloaded, quorate.OperationalError)
    assert issubclass(quorate.Overloaded, quorate.RequestFailed)
    assert not issubclass(quorate.OutcomeUnknown, quorate.RequestFailed)
