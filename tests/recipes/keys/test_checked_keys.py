"""Which keys the commit of an atomic function checks, after reads through the client.

The store begins with the keys k2, k4, k6 and z.
"""

from types import SimpleNamespace

import pytest

from quorate import InvalidArgument, Item, Key, Unavailable
from quorate.recipes.keys import client_reads
from quorate.recipes.keys.client_reads import ClientReads
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.messages import Range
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


async def watch_rival_put(stage):
    async with stage.client.watch("k") as changes:
        await anext(changes)
        if stage.attempts == 1:
            await stage.rival.put("k1", "")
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

    await site.client.txn(then=[Key(key).put("0") for key in ("k2", "k4", "k6", "z")])
    await function()
    return stage.attempts


LIST = call("range", prefix="k")
DONE = commit_puts("done")

REPEATED = {
    "end of an open range": [call("range"), rival_puts("zz")],
    "transaction reads later": [call("get", "k2"), rival_puts("k2"), lambda s: s.t.get("k2", 0)],
    "otherwise": [call("txn", Key("k1").version > 0, otherwise=[Key("z").get()]), rival_puts("z")],
    "change in a watch": [watch_rival_put],
}
NOT_REPEATED = {
    "open range": [call("range")],
    "put without a read": [rival_puts("k2"), commit_puts("k2")],
    "put into a range": [LIST, commit_puts("k3")],
    "rival at the end of a range": [call("range", "k1", "k4"), rival_puts("k4")],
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

    monkeypatch.setattr(client_reads, "KEYS_MAX", 2)
    on_site(work)(monkeypatch)


@on_site
async def test_too_many_writes_are_not_blamed_on_reads_that_never_happened(site):
    site.patch(transaction, "KEYS_MAX", 5)
    with pytest.raises(InvalidArgument) as caught:
        await attempts_of(site, *map(commit_puts, "abcdef"))
    with pytest.raises(InvalidArgument) as direct:
        await site.client.txn(then=[Key(key).put("1") for key in "abcdef"])
    assert str(caught.value) == str(direct.value)


def test_the_commit_spends_no_comparison_on_a_repeated_key():
    """Each comparison counts towards the store's limit. The function has read b twice."""
    reads, item = ClientReads(core=None), Item(b"b", b"", 1, 1, 1)
    reads.note_range(Range(b"a", b"c"), [item])
    reads.note_key(b"b", item)
    assert [(it.key, it.end) for it in reads.comparisons({})] == [(b"a", b"c")]
