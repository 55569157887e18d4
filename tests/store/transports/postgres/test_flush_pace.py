"""A connection allows for slow commits until a write has been fast."""

import asyncio

from quorate.store.transports.postgres.flush_pace import MEMORY_S, FlushPace
from support.simulator import World, simulate


@simulate(seeds=1)
async def test_only_a_fast_write_or_time_ends_the_allowance(world: World) -> None:
    def allowances() -> tuple[bool, bool]:
        return pace.delay_ms > 0, pace.extra_silence_s > 0

    pace = FlushPace()
    assert allowances() == (False, True)
    pace.observe(1.5, has_appended=True)
    pace.observe(0.001, has_appended=False)
    assert allowances() == (True, True)
    pace.observe(0.001, has_appended=True)
    assert allowances() == (False, False)
    pace.observe(1.5, has_appended=False)
    await asyncio.sleep(2 * MEMORY_S)
    assert allowances() == (False, False)
