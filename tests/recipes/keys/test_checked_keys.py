"""Which keys the commit of an atomic function checks, once the function has read and written.

The store begins with the keys k2, k4, k6 and z. Only k6 has a lease.
"""

import asyncio
from types import SimpleNamespace

import pytest

from quorate import InvalidArgument, Item, Key, KeyRange, Unavailable
from quorate.recipes.keys import client_reads
from quorate.recipes.keys.client_reads import ClientReads
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.messages import Put, Range
from quorate.store.api.results import WriteResult
from quorate.store.state import transaction
from support.recipes.objects import on_site


def call(method, *args, **kwargs):
    """Return a step that calls a method of the function's client."""
    return lambda stage: getattr(stage.client, method)(*args, **kwargs)


def rival_puts(key):
    """Return a step in which another client puts a key, but only during the first attempt."""

    async def step(stage):
        if stage.attempts == 1:
            await stage.rival.put(key, "7")

    return step


def commit_puts(key):
    async def step(stage):
        stage.t.put(key, 1)

    return step


def revoke(stage):
    return stage.lease.revoke()


async def watch_own_put(stage):
    async with stage.client.watch("k") as changes:
        await anext(changes)
        await stage.client.put("k1", "")
        await anext(changes)


async def attempts_of(site, *steps):
    """Fill the store, and count the attempts of a function that takes these steps."""
    stage = SimpleNamespace(client=site.client, rival=site.new_client(), attempts=0)

    @site.client.atomic
    async def function(t):
        stage.t, stage.attempts = t, stage.attempts + 1
        assert stage.attempts < 4, "the function is repeated forever"
        for step in steps:
            await step(stage)

    async with site.client.lease(600) as stage.lease:
        puts = [Key(key).put("0") for key in ("k2", "k4", "z")]
        await site.client.txn(then=[*puts, Key("k6").put("0", lease=stage.lease)])
        await function()
    return stage.attempts


LIST = call("range", prefix="k")
DONE = commit_puts("done")
K2_EXISTS = Key("k2").version > 0

REPEATED = {
    "end of an open range": [call("range"), rival_puts("zz")],
    "read after own put": [call("put", "k2", "1"), LIST, rival_puts("k2")],
    "transaction reads later": [call("get", "k2"), rival_puts("k2"), lambda s: s.t.get("k2", 0)],
    "swap": [call("swap", "k2", "1"), rival_puts("k2"), commit_puts("k2")],
    "pop": [call("pop", "k2"), rival_puts("k2"), commit_puts("k2")],
    "deletion of another key": [call("get", "k4"), call("delete", "k2"), rival_puts("k4")],
    "revocation of another key": [call("get", "k2"), revoke, rival_puts("k2")],
    "otherwise": [call("txn", Key("k1").version > 0, otherwise=[Key("z").get()]), rival_puts("z")],
    "condition on a range that begins with a written key": [
        call("txn", KeyRange("k2", "k5").version > 0, then=[Key("k2").put("1")]),
        rival_puts("k4"),
    ],
    "condition on the first key of a deleted range": [
        call("txn", K2_EXISTS, then=[KeyRange("k2", "k5").delete()]),
        rival_puts("k2"),
        commit_puts("k2"),
    ],
}
NOT_REPEATED = {
    "open range": [call("range")],
    "put without a read": [call("put", "k2", "1"), rival_puts("k2"), commit_puts("k2")],
    "put beyond a range": [call("range", "k1", "k3"), call("put", "k6", "1")],
    "put at the end of a range": [
        call("range", "k1", "k4"),
        call("put", "k4", "1"),
        rival_puts("k4"),
        commit_puts("k4"),
    ],
    "deletion of a part": [LIST, call("delete_range", "k4", "k6")],
    "two deletions": [LIST, call("delete", "k2"), call("delete_range", prefix="k", limit=1)],
    "deletion around an absent key": [
        call("get", "k1"),
        call("get", "k2"),
        call("delete_range", "k1", "k3"),
    ],
    "revocation after get": [call("get", "k6"), revoke],
    "revocation after range": [LIST, revoke],
    "revocation after put": [
        call("get", "k1"),
        lambda stage: stage.client.put("k1", "", lease=stage.lease.id),
        revoke,
        commit_puts("k1"),
    ],
    "revocation after update": [call("update", "k6", abs, 0), revoke, commit_puts("k6")],
    "change in a watch": [watch_own_put],
}


@pytest.mark.parametrize("name", [*REPEATED, *NOT_REPEATED])
def test_a_function_is_repeated_only_if_a_rival_has_changed_what_it_has_read(name, monkeypatch):
    async def work(site):
        steps = (REPEATED | NOT_REPEATED)[name]
        assert await attempts_of(site, *steps, DONE) == 1 + (name in REPEATED)

    on_site(work)(monkeypatch)


@on_site
async def test_the_lock_of_a_rival_does_not_repeat_a_function_that_lists_all_keys(site):
    async with site.new_client().lock("other"):
        assert await attempts_of(site, call("range"), DONE) == 1


async def fail_at_first(stage):
    if stage.attempts == 1:
        raise ValueError("the keys contradict each other")


@on_site
async def test_an_error_that_follows_an_outdated_get_causes_a_retry(site):
    steps = call("get", "k2"), rival_puts("k2"), call("get", "k4"), fail_at_first
    assert await attempts_of(site, *steps) == 2


@on_site
async def test_an_error_is_not_blamed_on_the_function_if_its_count_cannot_be_checked(site):
    """The keys of the count are unknown, so the two reads may have seen different states."""
    real = ClientCore.page

    async def page(core, query, timeout=None):
        if query.revision is not None:
            raise Unavailable("scripted")
        return await real(core, query, timeout)

    site.patch(ClientCore, "page", page)
    with pytest.raises(Unavailable):
        await attempts_of(site, call("count", prefix="k"), call("get", "z"), fail_at_first)


@pytest.mark.parametrize("method", ["range", "count"])
def test_a_range_beyond_the_limit_is_allowed_only_as_the_sole_read(method, monkeypatch):
    """With a limit of two keys, a range with k2 and k4 is checked, and all four keys are not."""

    async def work(site):
        fitting, too_large = call(method, "k", "k5"), call(method, "k", "zz")
        assert await attempts_of(site, fitting, rival_puts("k2"), DONE) == 2
        assert await attempts_of(site, too_large) == 1
        for step in DONE, call("get", "a"):
            with pytest.raises(InvalidArgument, match="4 keys"):
                await attempts_of(site, too_large, step)

        async def read_the_past(stage):
            revision = await stage.rival.put("z", "")
            await call(method, "k", "zz", revision=revision)(stage)

        assert await attempts_of(site, read_the_past, DONE) == 1

    monkeypatch.setattr(client_reads, "KEYS_MAX", 2)
    on_site(work)(monkeypatch)


@on_site
async def test_too_many_writes_are_not_blamed_on_reads_that_never_happened(site):
    site.patch(transaction, "KEYS_MAX", 5)
    with pytest.raises(InvalidArgument) as caught:
        await attempts_of(site, *map(commit_puts, "abcdef"))
    assert "counter" not in str(caught.value)


def test_the_commit_spends_no_comparison_on_a_repeated_key_or_an_empty_span():
    """Each comparison counts towards the store's limit. The function has read b twice, and has
    written the first and the last key of its range."""
    reads, item = ClientReads(core=None), Item(b"b", b"", 1, 1, 1)
    reads.note_range(Range(b"a", b"c\0"), 1, [item])
    reads.note_key(b"b", item)
    for key in b"a", b"c":
        asyncio.run(reads.note_command(Put(key, b""), WriteResult(True, 2), None))
    assert [(it.key, it.end) for it in reads.comparisons({}, ())] == [(b"a\0", b"c")]
