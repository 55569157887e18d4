"""The dashboard in Chromium, in front of a real cluster with TLS and authentication."""

import json
import re
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import msgspec
import pytest
from playwright.sync_api import Browser, Error, expect

from quorate import Client, LocalCluster
from quorate.recipes.jobs.operations import diagnosis
from quorate.sql.status import InDoubtStatus, OutboxStatus, Status, status_key
from support.dashboard import dashboard, trigger
from support.recipes.bank import Bank
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external

HOSTILE = "<img src=x onerror=document.title='hacked'>"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LocalCluster]:
    with LocalCluster(tmp_path_factory.mktemp("cluster"), nodes=3, port=0, secure=True) as cluster:
        yield cluster


@pytest.fixture
def root(cluster: LocalCluster) -> Iterator[Client]:
    with cluster.client(timeout=HANG_S) as client:
        yield client


def test_a_job_stops_when_it_is_paused_and_runs_when_asked(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    started = threading.Semaphore(0)
    stopped = threading.Event()

    @root.singleton("mailer", ttl=HANG_S)
    def mailer(run: Any) -> None:
        started.release()
        while not run.should_stop:
            run.sleep(1)
        stopped.set()

    @root.cron("0 0 29 2 *", name="report", attempts=1, ttl=HANG_S)
    def report(run: Any) -> None:
        raise ValueError(HOSTILE)

    root.start()
    assert started.acquire(timeout=HANG_S)
    with dashboard(browser, cluster.connection_string) as page:
        row = page.locator("[data-job=mailer]")
        expect(row.locator(".badge")).to_have_text(["running"])
        assert not stopped.is_set()
        expect(row.locator(".buttons button")).to_have_text(["Pause"])  # Trigger would do nothing
        row.get_by_role("button", name="Pause").click()
        assert stopped.wait(HANG_S)
        expect(row.locator(".badge")).to_have_text(["paused"])
        row.get_by_role("button", name="Resume").click()
        assert started.acquire(timeout=HANG_S)

        row = page.locator("[data-job=report]")
        trigger(page, "report")
        row.get_by_role("button", name="report").click()
        expect(page.locator(".details")).to_contain_text(f"ValueError: {HOSTILE}")
        expect(page.locator(".details .badge")).to_have_text(["failed"])


def test_a_double_click_triggers_one_run_and_does_not_undo_a_pause(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    """The second click comes at once, or only after the page has shown the first one's effect."""
    root.cron("0 0 29 2 *", name="export", ttl=HANG_S)(lambda run: None)
    root.start()
    with dashboard(browser, cluster.connection_string) as page:
        posts: list[str] = []
        page.on("request", lambda sent: posts.append(sent.url) if sent.post_data else None)
        row = page.locator("[data-job=export]")
        row.get_by_role("button", name="Trigger").dblclick()
        page.get_by_role("dialog").get_by_role("button", name="Trigger").dblclick()
        expect(row).to_contain_text("done")
        row.get_by_role("button", name="Pause").click()
        expect(row.get_by_role("button", name="Resume")).to_be_enabled()
        page.mouse.down(click_count=2)
        page.mouse.up(click_count=2)
        expect(row.locator(".badge")).to_have_text(["paused"])
        expect(row.get_by_role("button", name="Resume")).to_be_focused()
        assert [url.rpartition("/")[2] for url in posts] == ["trigger-job", "pause-job"]
        page.keyboard.press("Enter")  # a separate press does count
        expect(row.locator(".badge")).to_have_text(["idle"])


def test_retry_repeats_the_failed_run_and_trigger_asks_first(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    """The first call fails. Neither a cancelled Trigger nor Retry makes a new run."""
    calls: list[str] = []

    @root.every(10**9, name="invoices", attempts=1, ttl=HANG_S, run_at_start=True)
    def invoices(run: Any) -> None:
        calls.append(run.id)
        if len(calls) == 1:
            raise ValueError("one line\n  and another")

    root.start()
    with dashboard(browser, cluster.connection_string) as page:
        row, history = page.locator("[data-job=invoices]"), page.locator("#jobs .details")
        expect(page.locator("#alerts .warn", has_text="invoices")).to_be_visible()
        row.get_by_role("button", name="invoices").click()
        expect(history).to_contain_text(calls[0])
        assert "one line\n  and another" in history.inner_text()
        row.get_by_role("button", name="Trigger").click()
        expect(page.get_by_role("dialog")).to_contain_text("Retry")
        page.get_by_role("button", name="Cancel").click()

        expect(history.get_by_role("button", name="Retry")).to_be_visible()
        with page.expect_request("**/api/retry-job") as sent:
            row.get_by_role("button", name="Retry").click()
        assert sent.value.post_data_json == {"job": "invoices", "run": calls[0]}
        expect(history.locator(".badge")).to_have_text(["done", "failed"])
        expect(history.get_by_role("button", name="Retry")).to_have_count(0)
        expect(row.get_by_role("button", name="Retry")).to_have_count(0)
        expect(page.locator("#alerts")).not_to_contain_text("invoices")
        assert calls == [calls[0]] * 2


def test_the_focus_stays_with_its_job_when_another_job_appears_above(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    """Enter must run "billing", although "archive" has taken its place in the list."""
    root.cron("0 0 29 2 *", name="billing", ttl=HANG_S)(lambda run: None)
    root.start()
    with dashboard(browser, cluster.connection_string) as page, cluster.client() as other:
        page.locator("[data-job=billing]").get_by_role("button", name="Trigger").focus()
        other.cron("0 0 29 2 *", name="archive", ttl=HANG_S)(lambda run: None)
        other.start()
        expect(page.locator("[data-job=archive]")).to_be_visible()
        for key in "Enter", "Tab", "Enter":  # the question starts on Cancel
            page.keyboard.press(key)
        expect(page.locator("#toast")).to_contain_text("Triggered")
        assert page.locator("#toast").inner_text() == "Triggered billing."


def test_a_singleton_that_keeps_running_again_is_not_shown_as_failing(
    browser: Browser, cluster: LocalCluster, root: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(diagnosis, "STABLE_S", 1)
    errors = [ConnectionError()]

    @root.singleton("relay", ttl=HANG_S)
    def relay(run: Any) -> None:
        if errors:
            raise errors.pop()
        run.sleep(3600)

    root.start()
    with dashboard(browser, cluster.connection_string) as page:
        row = page.locator("[data-job=relay]")
        expect(row).to_contain_text("ConnectionError")
        expect(row).to_contain_text("restarted")
        expect(row.locator(".badge")).to_have_text(["running"])


def test_a_sharded_job_is_one_row_with_its_owners_as_details(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    @root.sharded("indexer", shards=4, ttl=HANG_S)
    def index(run: Any) -> None:
        if run.shard != 3:
            run.sleep(3600)

    root.start()
    with dashboard(browser, cluster.connection_string) as page:
        row = page.locator("[data-job^=indexer]")
        expect(row).to_contain_text("3 of 4 running")
        row.get_by_role("button", name="indexer").click()
        owners = page.locator("#jobs .details table").first.locator("tbody tr")
        expect(owners).to_have_text([re.compile(r":\d+running30-2"), re.compile(r":\d+idle13")])
        row.get_by_role("button", name="Pause").click()
        expect(row.locator(".badge")).to_have_text(["paused"])
        expect(row).to_contain_text("0 of 4 running")


def test_a_user_who_cannot_see_the_workers_is_told_so(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    """The program's workers register below its first job, "hr/b", which this user cannot read."""
    with cluster.client(timeout=HANG_S) as program:
        for name in "sales/a", "hr/b":
            program.cron("0 0 29 2 *", name=name, ttl=HANG_S)(lambda: None)
        program.start()
        wait_until(lambda: any(job.name == "sales/a" for job in root.jobs.list()))
    root.users.set_role("sales", lock=["sales/*"])
    root.users.set("sam", roles=["sales"])
    token = root.users.create_token("sam")
    where = re.sub("//.*@", f"//{token.secret}@", cluster.connection_string)
    for address, state in (where, "workers unknown"), (cluster.connection_string, "no worker"):
        with dashboard(browser, address) as page:
            expect(page.locator("[data-job='sales/a'] .badge")).to_have_text([state])


def test_a_namespace_is_named_and_shown_alone(
    browser: Browser, cluster: LocalCluster, root: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    root.put("billing/colour", "green")  # from now on, this client ignores the environment
    monkeypatch.setenv("QUORATE_NAMESPACE", "billing")
    with (
        root.lock("billing/mine", ttl=HANG_S),
        root.lock("search/theirs", ttl=HANG_S),
        dashboard(browser, cluster.connection_string) as page,
    ):
        expect(page.locator("#user")).to_contain_text("billing")
        expect(page.locator("#keys td code")).to_have_text(["colour", "green"])
        expect(page.locator(".lock")).to_have_count(1)
        expect(page.locator(".lock")).not_to_contain_text("billing")


def test_hostile_names_are_shown_as_text(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    root.put(f"hostile/{HOSTILE}", f"<script>alert(1)</script>{HOSTILE}")
    with root.replicated(HOSTILE, Bank) as bank:
        bank.call(Bank.deposit, HOSTILE, 5)
    with root.lock(HOSTILE, ttl=HANG_S), dashboard(browser, cluster.connection_string) as page:
        page.get_by_role("button", name="hostile/").click()
        expect(page.locator("#keys td code")).to_have_text(
            [f"hostile/{HOSTILE}", f"<script>alert(1)</script>{HOSTILE}"]
        )
        expect(page.locator(".lock", has_text=HOSTILE).locator(".badge")).to_have_text(["holding"])
        expect(page.locator("[data-object] small")).to_have_text("Bank")
        expect(page.locator("#objects .state")).to_contain_text(f"{json.dumps(HOSTILE)}: 5")
        with root.replicated("second", Bank) as second:  # the open object must stay open
            second.call(Bank.deposit, "ada", 1)
        expect(page.locator("[data-object]")).to_have_count(2)
        expect(page.locator("#objects .state")).to_contain_text(json.dumps(HOSTILE))
        page.locator("[data-object]").get_by_role("button", name=HOSTILE).click()
        expect(page.locator("#objects .state")).to_have_count(0)
        assert page.locator("main img, main script").count() == 0
        with pytest.raises(Error, match="TrustedHTML"):  # even a mistake could not parse markup
            page.evaluate("document.body.innerHTML = '<b>'")
        page.set_viewport_size({"width": 360, "height": 700})
        assert page.evaluate("document.documentElement.scrollWidth") == 360


def test_dead_messages_and_transactions_in_doubt_are_shown_until_they_are_mended(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    def report(status: Status) -> None:
        root.put(
            status_key(status),
            msgspec.json.encode(msgspec.to_builtins(status) | {"time": time.time()}),
        )

    root.singleton("orders", ttl=HANG_S)(lambda run: run.sleep(3600))  # in place of the relay
    root.start()
    report(OutboxStatus("orders", backlog=1200, oldest=1.0, dead=2))
    report(InDoubtStatus("ledger", count=1, oldest=1.0, ids=("some-id",)))
    with dashboard(browser, cluster.connection_string) as page:
        badges = page.locator("#transactions .badge")
        expect(badges).to_have_text(["in doubt", "2 dead", "late"])
        expect(page.locator("[data-outbox=orders]")).to_contain_text("1,200 messages")
        expect(page.locator("[data-database=ledger]")).to_contain_text("some-id")
        report(OutboxStatus("orders"))
        report(InDoubtStatus("ledger"))
        expect(badges).to_have_text(["nothing in doubt", "empty"])


def test_a_restricted_user_sees_and_does_only_what_it_may(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    for name in ("shop-report", "audit", "payroll"):
        root.cron("0 0 29 2 *", name=name, ttl=HANG_S)(lambda run: None)
    root.start()
    root.put("shop/colour", "green")
    root.put("vault/key", "hunter2")
    root.users.set_role("shop", read=["shop/*", "quorate/jobs/audit/*"], lock=["shop-*"])
    root.users.set("ada", roles=["shop"])
    token = root.users.create_token("ada")
    where = re.sub("//.*@", f"//{token.secret}@", cluster.connection_string)
    with root.lock("vault", ttl=HANG_S), dashboard(browser, where) as page:
        keys = page.locator("#keys")
        expect(page.locator("#user")).to_contain_text("ada")
        expect(page.locator("#locks")).to_contain_text("There are no locks that ada may see")
        expect(page.locator("#objects")).to_contain_text("read permission")
        expect(keys.locator("td .link")).to_have_text(["quorate/", "shop/"])
        keys.get_by_role("button", name="shop/").click()
        expect(keys.locator("td code")).to_have_text(["shop/colour", "green"])
        keys.get_by_label("Prefix").fill("vault/")
        expect(keys).to_contain_text("prefix 'vault/'")
        assert keys.locator("td").count() == 0

        expect(page.locator("#jobs .disclosure")).to_have_text(["audit", "shop-report"])
        page.locator("[data-job=shop-report]").get_by_role("button", name="Pause").click()
        expect(page.locator("#toast")).to_have_text("Paused shop-report.")
        expect(
            page.locator("[data-job=audit]").get_by_role("button", name="Pause")
        ).to_be_disabled()
        for name in ("audit", "payroll"):
            answer = page.request.post(f"{page.url}api/pause-job", data={"job": name})
            assert answer.json()["error"]["code"] == "PERMISSION_DENIED"
        paused = {job.name for job in root.jobs.list() if job.paused}  # also those of other tests
        assert paused & {"shop-report", "audit", "payroll"} == {"shop-report"}

        root.users.revoke_token(token.id)
        expect(page.locator("#jobs")).to_contain_text("Not authenticated")
        assert page.locator("[data-job]").count() == 0
        expect(page.locator("#health")).to_have_text("Rejected")
        expect(page.locator(".replica .badge")).to_have_text(["rejected"] * 3)
        expect(page.locator("#alerts")).to_contain_text("quorate token create")
        assert "quorate up" not in page.inner_text("#alerts")


@pytest.mark.parametrize("pattern", ["paint", "paints/*"])
def test_a_restricted_user_starts_at_the_keys_that_it_may_read(
    browser: Browser, cluster: LocalCluster, root: Client, pattern: str
) -> None:
    """A role has one key, or one folder. Either way, the first view shows just that key's value."""
    for key in ("paint", "painter", "paints/wall"):
        root.put(key, f"value of {key}")
    root.users.set_role("viewer", read=[pattern])
    root.users.set("bob", roles=["viewer"])
    where = re.sub(
        "//.*@", f"//{root.users.create_token('bob').secret}@", cluster.connection_string
    )
    with dashboard(browser, where) as page:
        key = pattern.replace("*", "wall")
        expect(page.locator("#keys td code")).to_have_text([key, f"value of {key}"])
        expect(page.locator("#keys .heading small")).to_have_text("1 key")


def test_texts_are_escaped_as_on_the_command_line_and_cut_between_characters(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    """The cut after 1,000 bytes falls into an "é", because one "x" precedes the two-byte ones."""
    reversing = "a\N{RIGHT-TO-LEFT OVERRIDE}bc"
    root.put("texts/byte", b"\xff")
    root.put("texts/long", "x" + "é" * 1000)
    root.put("texts/text", r"\xff")
    with (
        root.replicated(reversing, Bank) as bank,
        root.lock(reversing, ttl=HANG_S),
        dashboard(browser, cluster.connection_string) as page,
    ):
        bank.call(Bank.deposit, reversing, 5)
        name = page.locator("[data-object$=bc] button")
        expect(name).to_have_text(r"a\u202ebc")
        if name.get_attribute("aria-expanded") == "false":
            name.click()
        expect(page.locator("#objects .state")).to_contain_text(r'"a\u202ebc": 5')
        expect(page.locator(".lock b")).to_have_text(r"a\u202ebc")

        page.get_by_label("Prefix").fill("texts/")
        expect(page.locator("#keys .value")).to_have_text([r"\xff", f"x{'é' * 499}…", r"\xff"])
        expect(page.locator("#keys tr", has_text="escaped")).to_contain_text("texts/byte")


def test_long_lists_can_be_read_in_full_and_a_reload_keeps_the_place(
    browser: Browser, cluster: LocalCluster, root: Client
) -> None:
    """A lock shows 5 of its 8 waiters at first, and 101 keys fill three pages of 50."""
    for number in range(101):
        root.put(f"many/{number:03}", "")

    def wait() -> None:
        with cluster.client(timeout=HANG_S) as client, client.lock("queue", ttl=HANG_S):
            pass

    with (
        ThreadPoolExecutor(8) as pool,
        root.lock("queue", ttl=HANG_S),
        dashboard(browser, cluster.connection_string) as page,
    ):
        for _ in range(8):
            pool.submit(wait)
        page.locator("#locks").get_by_role("button", name="and 3 more").click()
        expect(page.locator(".lock .badge", has_text="waiting")).to_have_count(8)

        first = page.locator("#keys td code").first
        page.get_by_role("button", name="many/").click()
        for shown in ("many/000", "many/050"):
            expect(first).to_have_text(shown)
            page.get_by_role("button", name="Next page").click()
        page.reload()
        expect(first).to_have_text("many/100")
        expect(page.get_by_label("Prefix")).to_have_value("many/")
        page.get_by_role("button", name="Previous page").click()
        expect(first).to_have_text("many/050")
