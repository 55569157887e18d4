"""In Django, a lock is held until the transaction ends. The tests run in a project of their own."""

from pathlib import Path
from unittest import mock

import pytest

from quorate.client.blocking import django_locks as locks
from quorate.recipes.locks.lock_ownership import Hold
from support.contrib.django_project import manage, write_project
from support.servers.server import HOST, Database

MODELS = """
from django.db import models

class Counter(models.Model):
    value = models.IntegerField(default=0)
"""
URLS = """
from django.http import HttpResponse
from django.urls import path

from quorate.contrib.django import client
from shop.models import Counter

def increment(request):
    with client.lock("counter"):
        counter = Counter.objects.get()
        counter.value += 1
        counter.save()
    return HttpResponse(client.lock("counter").locked())

urlpatterns = [path("", increment)]
"""
TESTS = """
import contextlib
from concurrent.futures import ThreadPoolExecutor

from django.db import IntegrityError, connection, connections, transaction
from django.test import Client, TestCase, TransactionTestCase

import quorate
from quorate.contrib.django import client, coordinator
from shop.models import Counter

def is_locked():
    return client.lock("a").locked()

def block():
    with client.lock("a"):
        Counter.objects.create()

def explicit():
    lock = client.lock("a")
    lock.acquire()
    Counter.objects.create()
    lock.release()

@client.lock("a")
def decorated():
    Counter.objects.create()

def plain_client():
    with other.lock("a"):
        Counter.objects.create()

other = quorate.Client(timeout=60)


class Everywhere:
    databases = {"default", "ledger", "second"}

    def test_outside_a_transaction_the_release_is_immediate(self):
        block()
        assert not is_locked()

    def test_each_form_holds_until_the_outermost_block_ends(self):
        for form in block, explicit, decorated, plain_client:
            with self.subTest(form.__name__):
                with transaction.atomic():
                    with transaction.atomic():
                        form()
                    assert is_locked()
                assert not is_locked()

    def test_a_rollback_releases_but_that_of_a_savepoint_does_not(self):
        with contextlib.suppress(KeyError), transaction.atomic():
            with contextlib.suppress(KeyError), transaction.atomic():
                block()
                raise KeyError
            assert is_locked()
            raise KeyError
        assert not is_locked()

    def test_a_transaction_takes_the_same_lock_again(self):
        with transaction.atomic():
            with client.lock("a") as first:
                pass
            with client.lock("a", wait=0) as second:
                assert first.token == second.token > 0
                with self.assertRaises(quorate.UsageError):
                    block()  # nesting is still an error
            explicit()
            assert not other.lock("a").acquire(blocking=False)
        assert not is_locked()

    def test_a_postponed_shared_hold_does_not_serve_an_exclusive_request(self):
        with transaction.atomic():
            with client.lock("a", shared=True):
                pass
            with client.lock("a", shared=True, wait=0):
                pass
            assert not client.lock("a").acquire(blocking=False)
        assert not is_locked()

    def test_a_lock_that_was_taken_again_outlasts_the_commit(self):
        lock = client.lock("a")
        with transaction.atomic():
            block()
            lock.acquire()
        assert is_locked()
        lock.release()
        assert not is_locked()

    def test_the_last_of_several_databases_releases(self):
        with transaction.atomic("ledger"):
            with transaction.atomic():
                block()
            assert is_locked()
        assert not is_locked()


class InTestCase(Everywhere, TestCase):
    pass


class WithRealCommits(Everywhere, TransactionTestCase):
    def test_concurrent_requests_lose_no_increment(self):
        def request(_):
            try:
                return Client().get("/").content
            finally:
                connections.close_all()

        Counter.objects.create()
        with ThreadPoolExecutor(4) as pool:
            assert set(pool.map(request, range(40))) == {b"True"}
        assert Counter.objects.get().value == 40

    def test_the_lock_is_free_when_commit_callbacks_run(self):
        seen = []
        with transaction.atomic():
            transaction.on_commit(lambda: seen.append(is_locked()))
            block()
        assert seen == [False]

    def test_a_failed_commit_releases(self):
        with self.assertRaises(IntegrityError), transaction.atomic():
            block()
            connection.cursor().execute(
                "CREATE TABLE t (n INT UNIQUE INITIALLY DEFERRED); INSERT INTO t VALUES (1), (1)"
            )
        assert not is_locked()

    def test_a_closed_connection_releases(self):
        with transaction.atomic():
            block()
            connection.close()
            assert not is_locked()

    def test_a_lock_that_is_lost_before_the_commit_rolls_back(self):
        with self.assertRaises(quorate.LockLost), transaction.atomic():
            with client.lock("a") as lock:
                Counter.objects.create()
            client.break_lock("a")
            while lock.held:
                is_locked()
        assert not Counter.objects.exists()

    def test_a_global_transaction_holds_the_lock(self):
        with coordinator.transaction() as tx:
            tx.enlist("default")
            tx.enlist("second")
            Counter.objects.using("second").create()
            block()
            assert is_locked()
        assert not is_locked()
        assert Counter.objects.count() == Counter.objects.using("second").count() == 1

    def test_a_lock_that_is_lost_before_a_global_commit_rolls_back(self):
        for writers in ["default"], ["default", "second"]:  # one phase, and two
            with self.assertRaises(quorate.LockLost), coordinator.transaction() as tx:
                tx.enlist("default")
                tx.enlist("second")
                with client.lock("a") as lock:
                    for alias in writers:
                        Counter.objects.using(alias).create()
                client.break_lock("a")
                while lock.held:
                    is_locked()
            assert tx.outcome is quorate.sql.Outcome.ABORTED
            assert Counter.objects.count() == Counter.objects.using("second").count() == 0
            assert coordinator.in_doubt() == []

    def test_a_with_block_cannot_close_the_shared_client_or_coordinator(self):
        for shared in client, coordinator:
            with self.assertRaises(quorate.UsageError), shared:
                pass
        self.test_a_global_transaction_holds_the_lock()

    test_the_coordinator_works_on_the_next_tests_store = test_a_global_transaction_holds_the_lock

    def test_without_autocommit(self):
        transaction.set_autocommit(False)
        self.addCleanup(transaction.set_autocommit, True)
        for end in transaction.commit, transaction.rollback:
            block()
            assert is_locked()
            end()
            assert not is_locked()
            with client.lock("a"):
                Counter.objects.create()
                end()
            assert not is_locked()
"""


@pytest.mark.external
def test_locks_last_until_the_transaction_ends(postgres: Database, tmp_path: Path) -> None:
    default = {
        "ENGINE": "django.db.backends.postgresql", "NAME": postgres.name, "HOST": HOST,
        "PORT": postgres.server.port, "USER": postgres.server.user, "ATOMIC_REQUESTS": True,
    }  # fmt: skip
    second = {**default, "NAME": f"{postgres.name}_2", "ATOMIC_REQUESTS": False}
    settings = (
        f"DATABASES = {{'default': {default}, 'second': {second}, 'ledger': DATABASES['default']}}"
    )
    write_project(tmp_path, settings, models=MODELS, urls=URLS, tests=TESTS)
    assert "Ran 24 tests" in manage(tmp_path, "test", "--noinput")


@pytest.mark.parametrize("is_held", [True, False], ids=["held", "lost"])
def test_a_transaction_takes_a_lock_again_without_queuing_only_if_it_is_still_held(
    is_held: bool,
) -> None:
    block = mock.Mock(_from_testcase=False)
    connection = mock.Mock(closed_in_transaction=False, in_atomic_block=True, atomic_blocks=[block])
    contender = mock.Mock(held=True)
    contender.spec = mock.Mock(permits=1)
    scope = locks.TransactionScope()
    with mock.patch.object(locks, "connections", mock.Mock(all=lambda **_: [connection])):
        assert scope.defer(contender, contender.release)
        contender.held = is_held
        hold = Hold(mock.Mock(spec_set=["spec"]), None, in_block=True)
        hold.contender.spec = contender.spec
        assert scope.take_back(hold) == (hold.contender is contender) == is_held


def test_an_interrupted_release_does_not_keep_the_other_locks_of_a_transaction() -> None:
    block = mock.Mock(_from_testcase=False)
    connection = mock.Mock(closed_in_transaction=False, in_atomic_block=True, atomic_blocks=[block])
    releases = [mock.Mock(side_effect=[KeyboardInterrupt, None]), mock.Mock()]
    scope = locks.TransactionScope()
    with mock.patch.object(locks, "connections", mock.Mock(all=lambda **_: [connection])):
        for release in releases:
            assert scope.defer(mock.Mock(), release)
        with pytest.raises(KeyboardInterrupt):
            scope.end(connection)
    assert [release.call_count for release in releases] == [2, 1]


WITHOUT_APP = """
import sys
import quorate
from django.db import transaction

with quorate.Client("./store", timeout=60) as client:
    lock = client.lock("counter")
    outer = transaction.atomic()
    outer._from_testcase = True  # as `TestCase` marks its block, which never commits
    if "test" in sys.argv[-1]:
        outer.__enter__()
    for fails in False, True:
        try:
            with transaction.atomic():
                for _ in range(2):
                    with lock:
                        pass
                assert lock.locked()
                if fails:
                    raise KeyError
        except KeyError:
            pass
        assert not lock.locked()
assert "quorate.contrib.django" not in sys.modules
print("done")
"""


@pytest.mark.parametrize("where", ["view", "test"])
def test_without_the_app_a_lock_also_lasts_until_the_commit(tmp_path: Path, where: str) -> None:
    """The first lock of the process is taken inside a transaction that has already begun. The
    second block would wait for its own commit if it could not take the lock over."""
    write_project(tmp_path, "INSTALLED_APPS = ['shop']", script=WITHOUT_APP)
    assert "done" in manage(tmp_path, "shell", "-c", f"import shop.script  # {where}")


CONSECUTIVE = """
import math
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from unittest import mock

import quorate
from django.db import transaction
from quorate.client.blocking import kept_locks

both = Barrier(2)

def transfer(first, second, wait=None):
    with transaction.atomic():
        with other.lock(first):
            both.wait()
        lock = client.lock(second, wait=wait)
        assert lock.acquire()
        lock.release()

with (
    quorate.Client("./store", timeout=60) as client,
    quorate.Client("./store", timeout=60) as other,
    mock.patch.multiple(kept_locks, LIMITS_S=(0.1, 0.2), POLL_S=0.02),
    ThreadPoolExecutor(2) as pool,
):
    for wait in 600, math.inf:
        patient = pool.submit(transfer, "ada", "bob", wait)
        error = pool.submit(transfer, "bob", "ada").exception()
        assert isinstance(error, quorate.UsageError) and "'ada'" in str(error), error
        assert "'bob'" in str(error)
        patient.result()
print("done")
"""


def test_transactions_with_consecutive_locks_do_not_wait_for_each_other_forever(tmp_path):
    """Each transaction keeps its first lock, which belongs to another client, and waits for the
    other's. One has an explicit `wait`, so that always the other one fails."""
    write_project(tmp_path, "INSTALLED_APPS = ['shop']", script=CONSECUTIVE)
    assert "done" in manage(tmp_path, "shell", "-c", "import shop.script")
