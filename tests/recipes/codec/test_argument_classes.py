"""What an idempotency key compares of the rows, sessions and requests of other libraries."""

import os
import subprocess
import sys
from uuid import uuid4

import pytest
import sqlalchemy
from sqlalchemy import ForeignKey
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import (
    DeclarativeBase,
    Mapped,
    MappedAsDataclass,
    Session,
    mapped_column,
    relationship,
    scoped_session,
    sessionmaker,
)
from starlette.requests import Request

import quorate
from support.paths import TESTS
from support.recipes.retries import is_retry
from support.waiting import HANG_S


class Base(DeclarativeBase):
    pass


class Account(Base):
    __tablename__ = "accounts"
    id: Mapped[int] = mapped_column(primary_key=True)
    cents: Mapped[int] = mapped_column(default=0)
    entries: Mapped[list[Entry]] = relationship(back_populates="account")


class Entry(Base):
    __tablename__ = "entries"
    id: Mapped[int] = mapped_column(primary_key=True)
    cents: Mapped[int]
    account_id: Mapped[int] = mapped_column(ForeignKey("accounts.id"))
    account: Mapped[Account] = relationship(back_populates="entries")


class Note(MappedAsDataclass, Base):
    __tablename__ = "notes"
    text: Mapped[str]
    id: Mapped[str] = mapped_column(primary_key=True, default_factory=uuid4, compare=False)


@pytest.fixture
def engine():
    engine = sqlalchemy.create_engine("sqlite://")
    Base.metadata.create_all(engine)
    yield engine
    engine.dispose()


def test_a_stored_row_of_sqlalchemy_counts_as_its_primary_key_and_is_not_loaded(engine):
    """The commit expires all rows, so to read a column would begin the session's transaction."""
    with Session(engine) as session, Session(engine) as later:
        first, other, entry = Account(id=1), Account(id=2), Entry(id=1, cents=0, account_id=1)
        session.add_all([first, other, entry])
        session.commit()
        changed = later.get(Account, 1)
        changed.cents = 500
        assert is_retry(first, changed)
        assert not is_retry(first, other)
        assert not is_retry(first, entry)
        assert not session.in_transaction()


@pytest.mark.parametrize(
    "make",
    [
        lambda cents: Account(cents=cents),
        lambda cents: Account(entries=[Entry(cents=cents)]),
        lambda cents: Note(str(cents)),
    ],
    ids=["a column", "a related row", "a dataclass with its own id"],
)
def test_a_new_row_of_sqlalchemy_counts_by_its_data(make):
    assert is_retry(make(5), make(5))
    assert not is_retry(make(5), make(500))


def test_the_result_of_a_query_is_no_resource_and_is_not_consumed(engine):
    with engine.connect() as connection:
        one, other = (connection.execute(sqlalchemy.select(cents)) for cents in (5, 500))
        assert not is_retry(one, other)
        assert not is_retry(one.scalars(), other.scalars())
        assert one.scalar_one() == 5


def test_sessions_and_web_requests_hold_no_data(engine):
    """A retry has its own session, and comes from another port."""
    request = Request({"type": "http", "client": ("127.0.0.1", 40_000)})
    makers = sessionmaker(engine), scoped_session(sessionmaker(engine))
    with engine.connect() as connection:
        for context in Session(engine), AsyncSession(), engine, connection, *makers, request:
            assert is_retry([context, 5], [None, 5]), context
            assert not is_retry([context, 5], [context, 6])


def test_the_run_of_a_job_holds_no_data():
    """After a failover, the retry is made by another run, with another token."""
    first, second = (object.__new__(quorate.JobRun) for _ in range(2))
    first._hold, second._hold = 1, 2
    assert is_retry(first, second)


DJANGO = """
import django
from django.conf import settings

database = {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}
settings.configure(DATABASES={"default": database})
django.setup()

from django.db import connection, connections, models
from django.http import QueryDict
from django.test import RequestFactory
from django.utils.functional import SimpleLazyObject
from support.recipes.retries import is_retry

class Account(models.Model):
    cents = models.IntegerField(default=0)
    parent = models.ForeignKey("self", models.CASCADE, null=True)
    class Meta:
        app_label = "bank"

with connection.schema_editor() as editor:
    editor.create_model(Account)
first, other = Account.objects.create(), Account.objects.create()
Account.objects.update(cents=500)
assert is_retry(first, SimpleLazyObject(lambda: Account.objects.get(pk=first.pk)))
assert not is_retry(first, other)
assert is_retry(Account(parent=first), Account(parent_id=first.pk))
assert is_retry(Account(parent=None), Account())

def copied(cents):  # a row also has no primary key after its `delete`
    row = Account.objects.get(pk=first.pk)
    row.pk, row.cents = None, cents
    return row

for make in (
    copied,
    lambda cents: Account(pk=17, cents=cents),
    lambda cents: Account(cents=cents, parent=first),
    lambda cents: Account(parent=Account(cents=cents)),
    lambda cents: Account.objects.filter(cents=cents),
    lambda cents: QueryDict(f"cents={cents}&cents=0"),
):
    assert is_retry(make(5), make(5)) and not is_retry(make(5), make(6)), make(5)

locked_later = Account.objects.all()
assert is_retry(locked_later, locked_later)
Account.objects.update(cents=7)
assert [account.cents for account in locked_later] == [7, 7]

for context in RequestFactory().post("/pay"), connection, connections["default"]:
    assert is_retry(context, None), context
"""


def test_the_rows_queries_and_requests_of_django():
    """The program has its own process, because Django's settings can be configured only once."""
    environment = os.environ | {"PYTHONPATH": str(TESTS)}
    subprocess.run([sys.executable, "-c", DJANGO], env=environment, timeout=HANG_S, check=True)


@pytest.mark.external
def test_an_array_of_numpy_counts_by_its_shape_and_its_items():
    import numpy

    first = numpy.array([[1, 2], [3, 4]])
    assert is_retry(first, numpy.asfortranarray(first))
    assert is_retry(first[0, 0], 1)
    for other in first.T, first.reshape(4), first + 1:
        assert not is_retry(first, other)
