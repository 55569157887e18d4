from datetime import timedelta

import pytest
from fastapi.testclient import TestClient
from hall import Flags, Hall
from httpx2 import Response

import quorate


def order(browser: TestClient, key: str, count: int = 2) -> Response:
    body = {"guest": "ada", "row": 1, "count": count}
    return browser.post("/orders", json=body, headers={"Idempotency-Key": key})


def wait_until_no_hold_is_open() -> None:
    with quorate.Client() as client, client.replicated("concert", Hall) as hall:
        hall.wait_until(lambda it: not it.holds, wait=60)


def test_paid_seats_stay_taken(browser: TestClient) -> None:
    payment = f"/holds/{order(browser, 'a').json()['id']}/payment"
    assert browser.post(payment).json() == ["1A", "1B"]
    wait_until_no_hold_is_open()
    assert browser.post(payment).json() == ["1A", "1B"]
    assert order(browser, "b", count=4).status_code == 409


def test_an_unpaid_hold_expires(browser: TestClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("hall.TIME_TO_PAY", timedelta(0))
    payment = f"/holds/{order(browser, 'a').json()['id']}/payment"
    wait_until_no_hold_is_open()
    assert browser.post(payment).status_code == 410
    assert browser.get("/rows/1").json() == ["1A", "1B", "1C", "1D", "1E"]


def test_a_key_belongs_to_one_order(browser: TestClient) -> None:
    assert order(browser, "a").json() == order(browser, "a").json()
    assert order(browser, "a", count=3).status_code == 422


def test_the_sixth_order_in_a_minute_must_wait(browser: TestClient) -> None:
    responses = [order(browser, key, count=1) for key in "abcdef"]
    assert [response.status_code for response in responses] == [200] * 5 + [429]
    assert 1 <= int(responses[-1].headers["Retry-After"]) <= 60


def test_an_operator_closes_the_sales(browser: TestClient) -> None:
    with quorate.Client() as client, client.replicated("flags", Flags) as flags:
        flags.call(Flags.set_sales_open, False)
    assert order(browser, "a").status_code == 403
