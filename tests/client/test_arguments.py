"""Every parameter of the public API rejects a bad argument with one of Quorate's own errors."""

import asyncio
import contextlib
import gc
import inspect
import math
import uuid
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

import pytest

import quorate
from quorate import AsyncClient, Client, InvalidType, InvalidValue, Key, KeyRange, UsageError
from support.waiting import HANG_S

WRONG_TYPE = object()
SUSPECT = None, -1, 0, 1.5, math.nan, -math.inf, 2**70, "", "\ud800", b"\xff", [WRONG_TYPE]
"""Values that some parameters accept, and others must reject."""

GOOD: dict[str, Any] = {
    "conditions": Key("a").version == 0,
    "default": 0,
    "error": quorate.OutcomeUnknown("timed out"),
    "expression": "@daily",
    "factory": contextlib.nullcontext,
    "interval": 60,
    "cls": dict[str, str],
    "permits": 2,
    "revision": 1,
    "shards": 2,
    "ttl": 60,
}
"""The arguments of required parameters. Those that are not listed get "1"."""

ACCEPT_ANYTHING = {"app", "blocking", "previous", "resync", "reverse"}
NEVER_RETURN = {"run", "start", "close"}


def callables(client: Any) -> Iterator[tuple[str, Callable[[], Callable[..., Any]]]]:
    """Yield the name of each public method, and a function that binds it to a new object."""
    for function in type(client), Key, KeyRange, quorate.nested_txn:
        yield function.__name__, partial(lambda it: it, function)
    for owner in (
        lambda: Key("a"),
        lambda: KeyRange(prefix="a"),
        lambda: client.lease(60, id=12345),
        lambda: client.lock("a", wait=0),
        lambda: client.watch("a"),
        lambda: client.jobs,
        lambda: client.users,
        lambda: client,
    ):
        cls = type(owner())
        for name, _ in inspect.getmembers(cls, inspect.isfunction):
            if not name.startswith("_") and name not in {*NEVER_RETURN, "asend", "athrow"}:
                create = partial(client.lease, 60) if name == "grant" else owner
                yield f"{cls.__name__}.{name}", partial(lambda c, n: getattr(c(), n), create, name)


async def call(function: Callable[..., Any], changed: str, value: object) -> None:
    """Call a function with one bad argument, and use its result, which may check it only then."""

    async def identity(value: Any) -> Any:
        return value

    good = GOOD | {"function": identity if "atomic" in repr(function) else lambda n: n}
    good["key"] = uuid.uuid4().hex
    positional, named = [], {}
    for name, parameter in inspect.signature(function).parameters.items():
        argument = value if name == changed else good.get(name, "1")
        if parameter.kind is parameter.VAR_POSITIONAL:
            if name == changed or name != "bounds":
                positional += [argument] * (2 if name == "bounds" else 1)
        elif name == changed or parameter.default is parameter.empty:
            named[name] = argument
    if function.__name__ == "delete_range" and changed not in ("bounds", "start", "end", "prefix"):
        named["prefix"] = "a"
    result = function(*positional, **named)
    if inspect.isawaitable(result):
        result = await result
    if function.__name__ in ("singleton", "sharded", "cron", "every"):
        result(identity)
    elif isinstance(result, quorate.Mirror):
        result.close()
    elif function.__name__ == "acquire" and result:
        released = function.__self__.release()  # type: ignore[attr-defined]
        if inspect.isawaitable(released):
            await released


@pytest.mark.filterwarnings("ignore:.*`with` statement:RuntimeWarning")
@pytest.mark.parametrize("kind", [AsyncClient, Client])
def test_no_argument_causes_a_foreign_exception(kind: Any, endpoints: str) -> None:
    offenders = []
    tried = 0

    async def check(name: str, bind: Callable[[], Any], parameter: str, value: object) -> None:
        nonlocal tried
        tried += 1
        error = None
        try:
            await call(bind(), parameter, value)
        except Exception as raised:
            error = raised
        if value is WRONG_TYPE and parameter not in ACCEPT_ANYTHING:
            is_fine = isinstance(error, InvalidType | InvalidValue)
        else:
            is_fine = error is None or isinstance(error, quorate.QuorateError)
        if not is_fine:
            offenders.append(f"{name}({parameter}={value!r}): {error!r:.150}")

    async def main() -> None:
        client = kind(endpoints, timeout=HANG_S)
        for name, bind in callables(client):
            for parameter in inspect.signature(bind()).parameters:
                if name.endswith(".lifespan"):
                    continue  # `grace` is checked below
                # These would wait forever, or leave no room for the calls that follow.
                is_risky = name.endswith((".poll", ".set_limits"))
                for value in WRONG_TYPE, *((math.nan, -1, "") if is_risky else SUSPECT):
                    await check(name, bind, parameter, value)
        for value in WRONG_TYPE, -1, math.nan:
            with pytest.raises(quorate.UsageError, match="grace"):
                async with client.lifespan(grace=value):
                    pass
        await client.close() if kind is AsyncClient else client.close()
        gc.collect()  # the blocks that were never entered warn now, and not in a later test

    asyncio.run(main())
    assert not offenders, "\n".join(offenders)
    assert tried > 1500


@pytest.mark.parametrize(
    ("name", "mistake"),
    [
        ("ttl", lambda client: client.lock("a", ttl=0)),
        ("ttl", lambda client: client.lock("a", ttl=1_000_000)),
        ("ttl", lambda client: client.lease(0)),
        ("ttl", lambda client: client.join_group("a", "", ttl=-1)),
        ("ttl", lambda client: client.singleton("a", ttl=math.nan)),
        ("permits", lambda client: client.semaphore("a", 0)),
        ("attempts", lambda client: client.every(60, attempts=0)),
        ("never", lambda client: client.cron("never")),
        ("since", lambda client: client.watch(since=-1)),
        ("limit", lambda client: client.range(limit=-1)),
        ("store_id", lambda client: client.put("a", "", store_id=2**70)),
        ("timeout", lambda client: Client("127.0.0.1:1", timeout=-1)),
    ],
)
def test_a_value_out_of_range_is_named_in_one_class_of_error(
    name: str, mistake: Callable[[Client], object]
) -> None:
    with Client("127.0.0.1:1") as client, pytest.raises(InvalidValue, match=name) as raised:
        mistake(client)
    assert isinstance(raised.value, quorate.UsageError)
    assert isinstance(raised.value, ValueError)


def test_a_group_without_its_block_says_what_to_write() -> None:
    with Client("127.0.0.1:1") as client, pytest.raises(UsageError, match="`with client"):
        client.join_group("chat", "ada", messages=str).send("hello")
    with pytest.raises(UsageError, match="`async with client"):
        AsyncClient("127.0.0.1:1").join_group("chat", "ada", messages=str).send("hello")


@pytest.mark.parametrize("kind", [Client, AsyncClient])
def test_a_group_that_was_not_entered_names_the_statement(kind: Any) -> None:
    block = kind("nowhere:1").join_group("workers", "first")
    with pytest.raises(UsageError, match=r"with client\.join_group"):
        block.send("hello")
    assert not hasattr(block, "sned")
    assert not hasattr(block, "_endpoint")
