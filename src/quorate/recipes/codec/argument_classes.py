"""Reads what a class declares about the data in its instances, for the digest of arguments.

No library is imported here, and no factory of the user is run, unless it is known to be constant.
"""

import dataclasses
import functools
import inspect
from types import MemberDescriptorType
from typing import Any

from quorate._util.frozen_time import real_class
from quorate.recipes.codec.factories import has_constant_default, has_init_hook
from quorate.recipes.codec.hints import stable_name
from quorate.recipes.codec.record_classes import (
    BOOKKEEPING,
    declarations,
    derived_attributes,
    is_pydantic_model,
    is_record,
)

ABSENT = inspect.Parameter.empty

_CONTEXTS = frozenset({
    "aiohttp.BaseRequest", "django.HttpRequest", "falcon.Request", "litestar.ASGIConnection",
    "rest_framework.Request", "sanic.Request", "starlette.HTTPConnection",
    "tornado.HTTPServerRequest", "werkzeug.Request",
    "aiomysql.Cursor", "aiomysql.Pool", "aiosqlite.Cursor", "asyncpg.Connection", "asyncpg.Pool",
    "asyncpg.PoolConnectionProxy", "django.BaseDatabaseWrapper", "django.ConnectionProxy",
    "django.CursorWrapper", "psycopg.BaseCursor", "psycopg_pool.BasePool", "pymysql.Cursor",
    "sqlite3.Cursor",
    "sqlalchemy.AsyncConnection", "sqlalchemy.AsyncEngine", "sqlalchemy.AsyncSession",
    "sqlalchemy.async_scoped_session", "sqlalchemy.async_sessionmaker", "sqlalchemy.Connection",
    "sqlalchemy.Engine", "sqlalchemy.Session", "sqlalchemy.scoped_session",
    "sqlalchemy.sessionmaker",
    "aiohttp.ClientSession", "httpx.BaseClient", "httpx2.BaseClient", "pika.BlockingChannel",
    "pika.BlockingConnection", "pika.Channel", "pika.Method", "pymongo.MongoClient", "redis.Redis",
    "requests.Session", "socket.socket",
    "_thread.lock", "_thread.RLock", "asyncio.Lock", "asyncio.Semaphore", "concurrent.Executor",
    "threading.Condition", "threading.Semaphore",
    "quorate.AsyncClient", "quorate.AsyncReplicated", "quorate.BaseLock", "quorate.Client",
    "quorate.Coordinator", "quorate.Replicated", "quorate.RunContext",
    "awslambdaric.LambdaContext", "celery.Task", "logging.LoggerAdapter",
    "unittest.NonCallableMock",
})  # fmt: skip
"""The web requests, sessions and other contexts of a call, by their packages and base classes.

No shape shows that an object holds no data: a context manager with a lock may be a unit of work, or
a refund with its amount. So any other class counts.
"""
_CONNECTION_METHODS = "cursor", "commit", "rollback"
"""The methods by which PEP 249 defines a connection to a database."""
_PRINTABLE_PACKAGES = frozenset({"datetime", "ipaddress", "pathlib", "uuid"})
"""The packages whose values are defined by their `str`."""
_STANDARD_PACKAGES = {"builtins", "collections", "decimal", "fractions", "numpy"}
_STANDARD_PACKAGES |= _PRINTABLE_PACKAGES


class ArgumentClass:
    """What decides how the instances of one class are compared.

    Attributes:
        name: The name without the module, which is `__main__` in one process and not in another.
        bases: The package and the name of the class, and of each of its base classes.
        is_context: Whether the class is known to hold no data.
        is_standard: Whether its name does not count, so that 5 equals `Decimal(5)`.
        printable: The base class whose `str` defines an instance, if there is one.
        has_fields: Whether the attributes of an instance are all of its data.
        ignored: The names of the attributes that do not count.
        defaults: The constant default of each field that counts, or else ABSENT.
        given: The fields that the class does not seem to set itself. Only the error uses this.
    """

    def __init__(self, cls: Any) -> None:
        scope = cls.__qualname__.rpartition("<locals>.")[2].partition("[")[0].rpartition(".")[0]
        self.name = f"{scope}.{stable_name(cls)}".lstrip(".")
        self.bases = {f"{_package(base)}.{base.__name__}" for base in cls.__mro__}
        self.is_context = not self.bases.isdisjoint(_CONTEXTS)
        self.is_context |= all(callable(getattr(cls, it, None)) for it in _CONNECTION_METHODS)
        self.is_standard = _package(cls) in _STANDARD_PACKAGES and not is_record(cls)
        printable = (base for base in cls.__mro__ if _package(base) in _PRINTABLE_PACKAGES)
        self.printable = next(printable, None)
        self.is_named_tuple = is_record(cls) and issubclass(cls, tuple)
        self._is_mapped = hasattr(cls, "_sa_class_manager")
        self.has_fields = is_record(cls) or self._is_mapped or "django.Model" in self.bases
        self._is_model = is_pydantic_model(cls)
        self._fillable = _fillable_fields(cls) if self._is_model else set()
        self._slots = [
            name
            for base in cls.__mro__
            if _package(base) not in _STANDARD_PACKAGES
            for name, member in vars(base).items()
            if isinstance(member, MemberDescriptorType)
        ]
        self.ignored = {*derived_attributes(cls), *BOOKKEEPING, "_sa_instance_state", "_sa_adapter"}
        self.ignored |= {it.name for it in getattr(cls, "__attrs_attrs__", ()) if not it.eq}
        if dataclasses.is_dataclass(cls):
            self.ignored |= {it.name for it in dataclasses.fields(cls) if not it.compare}
        self.defaults: dict[str, object] = {}
        self.given: set[str] = set()
        for field in declarations(cls) if is_record(cls) else ():
            if field.name in self.ignored:
                continue
            make = field.make_default if has_constant_default(field) else None
            self.defaults[field.name] = make({}) if make else ABSENT
            if field.is_parameter and (not field.make_default or (make and not has_init_hook(cls))):
                self.given.add(field.name)

    def attributes(self, value: Any) -> dict[str, object]:
        """Return the attributes that count, also those that a record does not declare as fields."""
        found = dict(getattr(value, "__dict__", ()))
        for name in *self._slots, *self.defaults:
            if name not in found:
                found[name] = getattr(value, name, ABSENT)
        if "django.Model" in self.bases:  # a related row without a primary key is in no column
            related = found.pop("_state").fields_cache
            found |= {name: row for name, row in related.items() if row and row.pk is None}
        if self._is_model:
            found |= value.__pydantic_private__ or {}
            if value.model_extra:  # a name in it may also be that of a field with an alias
                found["model_extra"] = value.model_extra
        return {name: part for name, part in found.items() if name not in self.ignored}

    def is_filled(self, value: Any, name: str, part: object) -> bool:
        """Check whether pydantic has filled in a field, and nobody can have changed it since."""
        if name not in self._fillable or name in value.model_fields_set:
            return False
        # After `order.items.append("tea")`, pydantic still says that `items` was not set.
        try:
            hash(part)
        except TypeError:
            return False
        return part is not self.defaults[name] and type(part).__hash__ is not object.__hash__

    def row_data(self, value: Any) -> object:
        """Return what stands for an object of an ORM, or None if its attributes do.

        A stored row counts as its primary key, because the first call may change its other columns.
        Nothing is loaded, which would begin a transaction, or read rows before they are locked.
        """
        if self._is_mapped:
            return value._sa_instance_state.identity
        if "django.QuerySet" in self.bases:
            return value.query.sql_with_params()
        # A row that was deleted, or copied with `row.pk = None`, has no key that tells it apart.
        if "django.Model" in self.bases and not value._state.adding and value.pk is not None:
            return [value.pk]
        return None


@functools.lru_cache(maxsize=1024)
def argument_class(cls: type) -> ArgumentClass:
    """Return what a class declares."""
    return ArgumentClass(real_class(cls))


def _fillable_fields(model: Any) -> set[str]:
    """Return the fields for which pydantic can make a value, with a factory or a validator."""
    # Any other field that differs from its default was assigned, even if pydantic has not noticed.
    validates = model.model_config.get("validate_default")
    return {
        name
        for name, info in model.model_fields.items()
        if info.default_factory or info.validate_default or validates
    }


def _package(cls: type) -> str:
    return str(cls.__module__).partition(".")[0]
