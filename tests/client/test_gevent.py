"""The blocking client in programs that gevent has patched."""

from pathlib import Path

import pytest

from support.client.programs import Program

PATCH = "from gevent import monkey; monkey.patch_all()"
CREATE = "import quorate; client = quorate.Client(timeout=30)"
USE_AND_FORK = """
    import os
    client.get("a")
    if os.fork():
        os._exit(os.waitstatus_to_exitcode(os.wait()[1]))
"""
ORDERS = {
    "patched first": (PATCH, CREATE),
    "imported first": (CREATE, PATCH),
    "preloaded": (CREATE, USE_AND_FORK, PATCH),
}

EVERYTHING = """
    import asyncio, gevent, gevent.event
    from django.utils.asyncio import async_unsafe

    query = async_unsafe(lambda: "query")  # the check of Django's ORM
    lock = client.lock("invoices")

    def contend():
        try:
            lock.release()
        except quorate.UsageError:
            print("not mine")
        with lock:
            print("second", query())

    with lock:
        waiter = gevent.spawn(contend)
        while len(client.locks()) < 2 and not waiter.dead:
            gevent.sleep(0.01)
        print("first", query())
    waiter.get()

    @client.atomic
    def add(t):
        t.put("n", t.get("n", 0) + 1)

    with client.watch("n") as changes:
        next(changes)
        with gevent.Timeout(0.01, False):
            next(changes)
        gevent.joinall([gevent.spawn(add) for _ in range(5)], raise_error=True)
        print([int(next(changes).events[0].item.value) for _ in range(5)])
    client.close()
"""


@pytest.mark.parametrize("order", ORDERS)
def test_greenlets_share_a_client(order: str, folder: Path) -> None:
    with Program(folder, *ORDERS[order], EVERYTHING) as program:
        assert program.finish() == ["not mine", "first query", "second query", "[1, 2, 3, 4, 5]"]


HOG = """
    import time
    with client.lock("invoices", ttl=3) as lock:
        end = time.monotonic() + 3.1
        while time.monotonic() < end:
            pass
        print(lock.held)
"""


def test_a_lease_is_renewed_while_a_greenlet_computes(endpoints: str) -> None:
    by_name = endpoints.replace("127.0.0.1", "localhost")
    with Program(by_name, PATCH, CREATE, HOG) as program:
        assert program.finish() == ["True"]


@pytest.mark.external
@pytest.mark.parametrize("is_used_first", [False, True])
def test_the_first_call_under_eventlet_says_to_use_gevent(
    is_used_first: bool, folder: Path
) -> None:
    """eventlet would run the client's event loop in a greenlet of the caller's own thread."""
    patch = "import warnings; warnings.simplefilter('ignore'); import eventlet.patcher as patcher"
    call = """
        patcher.monkey_patch()
        try:
            client.get("a")
        except quorate.UsageError as error:
            print("gevent" in str(error))
    """
    parts = (
        (CREATE, USE_AND_FORK, patch)
        if is_used_first
        else (patch, "patcher.monkey_patch()", CREATE)
    )
    with Program(folder, *parts, call) as program:
        assert program.finish()[-1] == "True"
