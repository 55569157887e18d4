"""kube-apiserver, unchanged, keeps its objects in a Quorate cluster."""

import contextlib
import itertools
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from typing import Any
from urllib.error import HTTPError

import pytest

from quorate import Compacted, LocalCluster
from quorate.store.config.certificates import CA_FILE, Authority
from support.servers.kube_apiserver import KubeApiserver

pytestmark = [pytest.mark.external, pytest.mark.nightly]

WAIT_MAX_S = 180.0
CONFIG_MAPS = "/api/v1/namespaces/shop/configmaps"
BATCH = 40
PAGE = 7
PADDING = "x" * 20_000  # so that a list of all does not fit into one of the store's pages


def apiserver(store: LocalCluster, *flags: str) -> KubeApiserver:
    """It logs in with a client certificate. Compaction needs the role admin."""
    folder = store.directory
    with store.client(timeout=WAIT_MAX_S) as client:
        client.users.set("kubernetes", roles=["admin"])
    pem = folder / "kubernetes.pem"
    pem.write_bytes(Authority.load(folder).issue_client("kubernetes"))
    endpoints = store.etcd_endpoints
    return KubeApiserver(folder, endpoints, folder / CA_FILE, pem, folder / "n1.pem", flags)


def create(server: KubeApiserver, name: str) -> None:
    """Create a config map. A call to a replica that has failed has no answer, and is repeated."""
    body = {"metadata": {"name": name}, "data": {"text": name + PADDING}}
    deadline = time.monotonic() + WAIT_MAX_S
    for attempt in itertools.count():
        try:
            server.request("POST", f"{CONFIG_MAPS}?timeout=5s", body)
        except HTTPError as error:
            if error.code == HTTPStatus.CONFLICT and attempt:
                return
            if error.code < HTTPStatus.INTERNAL_SERVER_ERROR or time.monotonic() > deadline:
                raise
            time.sleep(0.2)
        else:
            return


def create_batch(server: KubeApiserver, label: str) -> list[str]:
    names = [f"{label}-{number}" for number in range(BATCH)]
    with ThreadPoolExecutor(8) as threads:
        list(threads.map(create, itertools.repeat(server), names))
    return names


def pages(server: KubeApiserver) -> Iterator[list[Any]]:
    token = ""
    while True:
        page = server.request("GET", f"{CONFIG_MAPS}?limit={PAGE}&continue={token}")
        yield page["items"]
        if not (token := page["metadata"].get("continue")):
            return


def name_of(item: Any) -> str:
    return str(item["metadata"]["name"])


def create_during_faults(store: LocalCluster, server: KubeApiserver) -> list[Any]:
    """Returns the objects, as one watch has reported them."""
    server.request("POST", "/api/v1/namespaces", {"metadata": {"name": "shop"}})
    since = server.request("GET", CONFIG_MAPS)["metadata"]["resourceVersion"]
    with server.watch(CONFIG_MAPS, since) as stream, ThreadPoolExecutor() as threads:
        watching = threads.submit(list, itertools.islice(stream, 5 * BATCH))
        names = create_batch(server, "calm")
        creating = threads.submit(create_batch, server, "while-killing")
        store.crash("leader")
        names += creating.result() + create_batch(server, "killed")
        store.start()
        with store.pause("leader"):
            names += create_batch(server, "paused")
        names += create_batch(server, "resumed")
        events: list[Any] = watching.result()
    assert {event["type"] for event in events} == {"ADDED"}
    items = [event["object"] for event in events]
    assert sorted(map(name_of, items)) == sorted(names)
    versions = [int(item["metadata"]["resourceVersion"]) for item in items]
    assert versions == sorted(set(versions))
    return items


def wait_for_compaction(store: LocalCluster) -> None:
    """Wait until the present can no longer be read."""
    deadline = time.monotonic() + WAIT_MAX_S
    with store.client(timeout=WAIT_MAX_S) as client, contextlib.suppress(Compacted):
        revision = client.put("mark", "")
        while True:
            client.range(prefix="mark", revision=revision)
            assert time.monotonic() < deadline
            time.sleep(0.5)


def test_kube_apiserver_loses_nothing_when_the_leader_fails(store: LocalCluster) -> None:
    with apiserver(store) as server:
        watched = create_during_faults(store, server)
    expected = [(item["metadata"], item["data"]) for item in sorted(watched, key=name_of)]

    # A new process without a cache has to get each page and each event from the store.
    with apiserver(store, "--watch-cache=false") as server:
        listing = pages(server)
        items = next(listing)
        create(server, "too-late")  # the later pages are read at the revision of the first
        items += itertools.chain.from_iterable(listing)
        assert [(item["metadata"], item["data"]) for item in items] == expected

        everything = server.request("GET", CONFIG_MAPS)
        assert len(everything["items"]) == len(expected) + 1
        with server.watch(CONFIG_MAPS, everything["metadata"]["resourceVersion"]) as stream:
            server.request("DELETE", f"{CONFIG_MAPS}/too-late")
            event = next(stream)
        assert (event["type"], name_of(event["object"])) == ("DELETED", "too-late")

    with apiserver(store, "--watch-cache=false", "--etcd-compaction-interval=2s") as server:
        listing = pages(server)
        next(listing)
        wait_for_compaction(store)
        with pytest.raises(HTTPError, match="410: Gone"):
            next(listing)
        with server.watch(CONFIG_MAPS, watched[0]["metadata"]["resourceVersion"]) as stream:
            assert next(stream)["object"]["code"] == HTTPStatus.GONE
        assert len(server.request("GET", CONFIG_MAPS)["items"]) == len(expected)
