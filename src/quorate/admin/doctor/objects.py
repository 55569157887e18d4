"""Finds the problems of replicated objects and state machines, in any kind of store."""

from collections.abc import Iterable, Iterator

from quorate._util.sizes import format_size
from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.client.async_client import AsyncClient, core_of
from quorate.recipes.objects.maintenance.control import list_objects
from quorate.server.conditions import LARGE_OBJECT_SHARE, OBJECT_CONDITIONS, ObjectUsage
from quorate.store.api.errors import PermissionDenied, RequestFailed, StoreRetired, Unsupported


async def examine_objects(client: AsyncClient, *, verifies: bool) -> list[Finding]:
    """Return the problems of the client's objects. With `verifies`, each object is loaded."""
    try:
        return list(diagnose_objects(await read_usages(client, verifies=verifies)))
    except StoreRetired:  # the examination of the jobs reports this
        return []
    except RequestFailed as error:
        problem = f"the objects could not be checked: {error}"
        return [Finding(FindingCode.OBJECTS_UNAVAILABLE, problem, "run `quorate objects`")]


async def read_usages(client: AsyncClient, *, verifies: bool) -> list[ObjectUsage]:
    """Describe each object, together with the size and the quota of the store if it tells them."""
    summaries = await list_objects(core_of(client), verifies=verifies)
    if not summaries:
        return []
    try:
        info = await client.info()
    except PermissionDenied, Unsupported:
        return [ObjectUsage(summary, 0, 0) for summary in summaries]
    return [ObjectUsage(summary, info.used_bytes, info.quota_bytes) for summary in summaries]


def diagnose_objects(usages: Iterable[ObjectUsage]) -> Iterator[Finding]:
    """Yield the problems of objects."""
    for usage in usages:
        if reason := usage.summary.unverified:
            yield Finding(
                FindingCode.OBJECT_UNVERIFIED,
                f"object {usage.summary.name!r} was not verified, because {reason}",
                "`quorate objects show NAME` verifies it without a time limit",
                is_warning=True,
            )
        for condition in OBJECT_CONDITIONS:
            for problem in condition.problems(usage):
                yield Finding(FindingCode(condition.name), problem, condition.advice)
        key_bytes = usage.summary.idempotency_bytes or 0
        if 0 < LARGE_OBJECT_SHARE * usage.quota_bytes <= key_bytes:
            yield Finding(
                FindingCode.OBJECT_KEYS_LARGE,
                f"the idempotency keys of object {usage.summary.name!r} use "
                f"{format_size(key_bytes)} of the quota of {format_size(usage.quota_bytes)}",
                "raise the quota with `quorate limits --quota`. Stored keys stay until they "
                "expire. For new ones, let commands return less, or pass a shorter idempotency_ttl",
            )
