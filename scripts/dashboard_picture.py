"""Takes the picture of the dashboard, docs/assets/dashboard.png, from a real cluster under load.

Run it as `python scripts/dashboard_picture.py`; it takes about a minute. The picture shows real
latencies, so use an idle machine. With `--variants FOLDER`, it also saves the whole page there:
light, dark, narrow, and without a leader.
"""

import argparse
import asyncio
import contextlib
import dataclasses
import itertools
import logging
import math
import multiprocessing
import random
import shutil
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from unittest import mock

from playwright.sync_api import Page, expect, sync_playwright

import quorate
from quorate.admin.dashboard.server import DashboardServer

PICTURE = Path(__file__).parents[1] / "docs" / "assets" / "dashboard.png"
WIDE = {"width": 1200, "height": 900}
NARROW = {"width": 390, "height": 800}
KEYS = {
    "config/checkout": '{"currency": "EUR", "retries": 3}',
    "config/flags/new-search": "true",
    "maintenance": "false",
    "release": '{"version": "2.14.0", "commit": "8c1f2ab"}',
}


@dataclasses.dataclass
class Tickets:
    """The replicated object that the picture shows."""

    event: str = "Spring concert"
    sold: int = 0

    @quorate.command
    def sell(self) -> None:
        """Sell one ticket."""
        self.sold += 1


def add_jobs(client: quorate.AsyncClient) -> None:
    """Give a client the jobs of a small shop."""

    @client.singleton("mailer")
    async def mailer(run: object) -> None:
        await asyncio.Event().wait()

    @client.every(2, name="sync-inventory")
    async def sync_inventory(run: object) -> None:
        await asyncio.sleep(random.uniform(0.1, 1.2))

    @client.every(3, name="fetch-rates", attempts=1)
    async def fetch_rates(run: object) -> None:
        await asyncio.sleep(random.uniform(0.1, 0.8))
        if int(time.time()) // 3 % 6 == 0:
            raise TimeoutError("the bank does not answer")

    @client.cron("0 3 * * *", name="nightly-report")
    async def nightly_report(run: object) -> None:
        await asyncio.sleep(1)


async def shop(endpoints: str) -> None:
    """Run jobs, queue for a lock, sell tickets, and use keys at a rate that rises and falls."""
    client = quorate.AsyncClient(endpoints, timeout=60)
    add_jobs(client)
    async with (
        client.lifespan(),
        client.replicated("tickets", Tickets) as tickets,
        asyncio.TaskGroup() as tasks,
    ):
        tasks.create_task(client.lock("invoices").acquire())
        for step in itertools.count():
            wave = 1.5 + math.sin(time.time() / 5)
            key = f"carts/{step % 100}"
            writes = [client.put(key, "{}") for _ in range(round(4 * wave))]
            reads = [client.get(key) for _ in range(random.randint(8, 18))]
            await asyncio.gather(*writes, *reads, tickets.call(Tickets.sell), asyncio.sleep(0.1))


def run_shop(endpoints: str, host: str) -> None:
    """Run the shop under a host name that does not give away the name of this machine."""
    logging.disable()  # one job fails on purpose
    with mock.patch("socket.gethostname", return_value=host):
        asyncio.run(shop(endpoints))


@contextlib.contextmanager
def shops(endpoints: str) -> Iterator[None]:
    """Run the shop in two processes."""
    spawn = multiprocessing.get_context("spawn")
    processes = [spawn.Process(target=run_shop, args=(endpoints, f"web-{n}")) for n in (1, 2)]
    for process in processes:
        process.start()
    try:
        yield
    finally:
        for process in processes:
            process.kill()
            process.join()


def save_variants(page: Page, cluster: quorate.LocalCluster, folder: Path) -> None:
    """Save the whole page in several forms, for a change of its design."""
    page.screenshot(path=folder / "light.png", full_page=True)
    page.set_viewport_size(NARROW)
    page.screenshot(path=folder / "narrow.png", full_page=True)
    page.set_viewport_size(WIDE)
    page.emulate_media(color_scheme="dark")
    page.get_by_role("button", name="fetch-rates").click()
    page.screenshot(path=folder / "dark.png", full_page=True)
    page.get_by_role("button", name="fetch-rates").click()
    cluster.crash("leader")
    cluster.crash("leader")
    expect(page.locator("#keys .problem")).to_be_visible(timeout=30_000)
    page.screenshot(path=folder / "no-leader.png", full_page=True)


def main() -> None:
    """Take the pictures."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--variants", type=Path, metavar="FOLDER")
    parser.add_argument("--seconds", type=float, default=55, help="how long the page is open")
    arguments = parser.parse_args()
    with (
        tempfile.TemporaryDirectory() as directory,
        quorate.LocalCluster(directory, nodes=3, port=0, secure=True) as cluster,
        cluster.client() as client,
        shops(cluster.connection_string),
        DashboardServer(cluster.connection_string) as server,
        sync_playwright() as playwright,
    ):
        for key, value in KEYS.items():
            client.put(key, value)
        while not any(job.name == "nightly-report" for job in client.jobs.list()):
            time.sleep(0.2)
        client.jobs.trigger("nightly-report")
        program = shutil.which("chromium")
        browser = playwright.chromium.launch(executable_path=program, args=["--no-sandbox"])
        page = browser.new_page(viewport=WIDE, device_scale_factor=1.5)
        page.goto(server.url)
        page.wait_for_timeout(1000 * arguments.seconds)
        expect(page.locator("#objects .state")).to_contain_text("sold")
        lower = page.locator("#keys")  # with the keys, the picture would be too tall
        lower.evaluate_all("all => all.forEach(section => section.hidden = true)")
        page.screenshot(path=PICTURE, full_page=True)
        lower.evaluate_all("all => all.forEach(section => section.hidden = false)")
        if arguments.variants:
            save_variants(page, cluster, arguments.variants)


if __name__ == "__main__":
    main()
