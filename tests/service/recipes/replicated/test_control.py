"""What operators see of objects that are missing or damaged."""

import pytest

from quorate import UsageError
from quorate.service.recipes.replicated import control
from support.service.recipes.objects import Site, on_site


@on_site
async def test_a_missing_object_is_an_error(site: Site) -> None:
    for operation in (control.inspect_object, control.snapshot_state, control.delete_object):
        with pytest.raises(UsageError, match="'bank'"):
            await operation(site.log)


@on_site
async def test_damaged_and_stray_keys_hide_no_object(site: Site) -> None:
    await site.open()
    for key in ("ba", "other/log/manifest"):
        await site.client.put(f"quorate/objects/{key}", "damaged")
    summaries = await control.list_objects(site.log.core)
    assert [(summary.name, summary.class_name) for summary in summaries] == [
        ("bank", "Bank"),
        ("other", "(damaged)"),
    ]
