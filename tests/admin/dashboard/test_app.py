"""The dashboard's server, without a browser: whom it answers, and what."""

import json
from collections.abc import Iterator
from http import HTTPStatus
from http.client import HTTPConnection, HTTPResponse
from pathlib import Path
from typing import Any
from urllib.parse import urlencode, urlsplit

import pytest

from quorate import Client, LocalCluster
from quorate.admin.dashboard import views
from quorate.admin.dashboard.key_pages import KEYS_PER_PAGE, VALUE_BYTES_SHOWN, readable_spans
from quorate.admin.dashboard.server import DashboardServer
from quorate.errors import UsageError
from quorate.store.api.permitted_keys import AFTER_ALL_KEYS, Span
from quorate.store.api.users import Identity
from support.recipes.bank import Bank
from support.recipes.objects import Site, on_site

JSON = {"Content-Type": "application/json"}
JOB = b'{"job": "report"}'


@pytest.fixture(scope="module")
def url(endpoints: str) -> Iterator[str]:
    with DashboardServer(endpoints, timeout=60) as server:
        yield server.url


def send(
    url: str, body: bytes | None = None, headers: dict[str, str] | None = None
) -> tuple[HTTPResponse, bytes]:
    parts = urlsplit(url)
    connection = HTTPConnection(parts.netloc, timeout=60)
    try:
        method = "GET" if body is None else "POST"
        connection.request(method, f"{parts.path}?{parts.query}".rstrip("?"), body, headers or {})
        response = connection.getresponse()
        return response, response.read()
    finally:
        connection.close()


def view(url: str, name: str, **query: str) -> Any:
    return json.loads(send(f"{url}api/{name}?{urlencode(query)}")[1])["data"]


@pytest.mark.parametrize("path", ["", "main.js", "api/cluster", "api/keys", "api/pause-job"])
def test_only_the_page_itself_is_served(url: str, path: str) -> None:
    body = JOB if path.endswith("-job") else None
    parts = urlsplit(url)
    own = f"http://{parts.netloc}"
    refused = [
        (f"{own}/{path}", {}),
        (f"{own}{parts.path[:-2]}/{path}", {}),
        (f"{own}/{'x' * (len(parts.path) - 2)}/{path}", {}),
        (url + path, {"Host": f"rebound.example:{parts.port}"}),
        (url + path, {"Origin": "https://other.example"}),
        (url + path, {"Origin": "http://127.0.0.1:1"}),
        (url + path, {"Origin": "null"}),
    ]
    for address, headers in refused:
        response, _ = send(address, body, JSON | headers)
        assert response.status == HTTPStatus.FORBIDDEN, (address, headers)
    response, _ = send(url + path, body, JSON | {"Origin": own})
    assert response.status == (HTTPStatus.BAD_REQUEST if body else HTTPStatus.OK)
    assert "default-src 'self'" in response.headers["Content-Security-Policy"]


def test_a_form_or_a_link_cannot_steer_a_job(url: str) -> None:
    action = f"{url}api/pause-job"
    response, _ = send(action, JOB, {"Content-Type": "text/plain"})
    assert response.status == HTTPStatus.UNSUPPORTED_MEDIA_TYPE
    assert send(action)[0].status == HTTPStatus.METHOD_NOT_ALLOWED


@pytest.mark.parametrize(("body", "why"), [(JOB, "'report'"), (b"[]", "`object`")])
def test_a_bad_request_is_explained(url: str, body: bytes, why: str) -> None:
    assert why in json.loads(send(f"{url}api/trigger-job", body, JSON)[1])["error"]["message"]


def test_only_the_files_of_the_page_are_served(url: str) -> None:
    assert send(f"{url}..%2Fapp.py")[0].status == HTTPStatus.NOT_FOUND


def test_the_address_works_without_its_final_slash(url: str) -> None:
    response, _ = send(url.removesuffix("/"))
    assert response.headers["Location"] == urlsplit(url).path


@pytest.mark.parametrize(
    ("namespace", "read", "spans"),
    [
        ("", ["*"], [(b"", AFTER_ALL_KEYS)]),
        ("", ["a", "b/*", "b/c/*"], [(b"a", b"a\0"), (b"b/", b"b0")]),
        ("", ["q*"], [(b"q", b"quorate/"), (b"quorate0", b"r")]),
        ("shop", ["sh*"], [(b"", AFTER_ALL_KEYS)]),
        ("shop", ["shop/a/*", "hr/*"], [(b"a/", b"a0")]),
    ],
)
def test_only_readable_keys_are_listed(namespace: str, read: list[str], spans: list[Span]) -> None:
    """Overlapping patterns merge, `q*` skips Quorate's own keys, and a namespace is left out."""
    user = Identity(user="ada", admin=False, read=tuple(pattern.encode() for pattern in read))
    assert readable_spans(user, namespace, b"") == spans


def test_keys_come_in_pages_and_a_folder_takes_one_line(url: str, endpoints: str) -> None:
    plain = [f"tree/{number:03}" for number in range(KEYS_PER_PAGE)]
    nested = [f"tree/000/{number}" for number in range(KEYS_PER_PAGE + 5)]
    with Client(endpoints, timeout=60) as client:
        for key in (*plain, *nested, "tree", "tree0"):
            client.put(key, "")
    first = view(url, "keys", prefix="tree/")
    second = view(url, "keys", prefix="tree/", start=first["next"])
    shown = [entry["key"]["text"] for entry in first["entries"] + second["entries"]]
    assert shown == sorted([*plain, "tree/000/"])
    assert (len(first["entries"]), second["next"]) == (KEYS_PER_PAGE, None)
    assert first["total"] == len(plain) + len(nested)


def test_any_bytes_can_be_browsed_and_long_values_are_cut(url: str, endpoints: str) -> None:
    with Client(endpoints, timeout=60) as client:
        client.put(b"raw/\xff%41/\n" + "\N{RIGHT-TO-LEFT OVERRIDE}".encode(), b"v" * 100_000)
    (folder,) = view(url, "keys", prefix="raw/")["entries"]
    (entry,) = view(url, "keys", prefix=folder["key"]["quoted"])["entries"]
    assert entry["key"]["text"] == r"raw/\xff%41/\n\u202e"
    assert entry["value"]["text"] == "v" * VALUE_BYTES_SHOWN
    assert (entry["value"]["truncated"], entry["value"]["size"]) == (True, 100_000)


def test_a_folder_is_shown_although_no_process_served_it(folder: Path) -> None:
    with DashboardServer(folder, timeout=60) as server:
        cluster = view(server.url, "cluster")
    assert cluster["name"] == str(folder)
    assert [replica["node"] for replica in cluster["replicas"]] == [cluster["leader"]] != [""]


def test_a_port_that_is_taken_is_named(url: str, endpoints: str) -> None:
    port = urlsplit(url).port
    assert port is not None
    with pytest.raises(UsageError, match=f"port {port}"):
        DashboardServer(endpoints, port=port)


@on_site
async def test_the_state_of_an_object_is_bounded_and_sent_only_on_request(site: Site) -> None:
    async def state(**query: str) -> Any:
        (shown,) = await views.objects(site.client, query)
        return shown["state"]

    await (await site.open()).call(Bank.deposit, "é" * views.STATE_BYTES_SHOWN, 1)
    assert await state() is None
    shown = await state(open="bank")
    assert "ééé" in shown["text"]
    assert len(shown["text"].encode()) <= views.STATE_BYTES_SHOWN
    assert "only the beginning" in shown["note"]
    site.patch(views, "OBJECT_BYTES_MAX", 1000)
    assert list(await state(open="bank")) == ["note"]


@pytest.mark.parametrize(("protocol", "nodes"), [("multi_paxos", 1), ("pbft", 4)])
def test_the_dashboard_does_not_count_its_own_reads(
    tmp_path: Path, protocol: Any, nodes: int
) -> None:
    def reads() -> int:
        replicas = view(server.url, "cluster")["replicas"]
        return sum(each["traffic"]["reads"]["count"] for each in replicas if "traffic" in each)

    with (
        LocalCluster(tmp_path, nodes=nodes, port=0, protocol=protocol) as cluster,
        DashboardServer(tmp_path, timeout=60) as server,
        cluster.client(timeout=60) as client,
    ):
        for name in views.VIEWS:
            view(server.url, name)
        assert reads() == 0
        client.get("colour")
        assert reads() > 0
