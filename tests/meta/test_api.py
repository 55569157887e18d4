"""The public names of the package."""

import importlib
import inspect
import pickle
import subprocess
import sys
import traceback
from types import ModuleType

import pytest

import quorate
import quorate.sql
import quorate.testing
from lint_docstrings import PUBLIC_MODULES, public_objects


@pytest.mark.parametrize("module", [quorate, quorate.sql])
def test_each_public_name_exists_and_is_documented(module: ModuleType) -> None:
    assert set(module.__all__) <= set(dir(module))
    assert [name for name in module.__all__ if not getattr(module, name).__doc__] == []


def test_the_annotations_of_each_public_function_can_be_evaluated():
    """`help`, `inspect.signature` and `mock.create_autospec` evaluate them. A name that is imported
    only for type checkers would raise NameError there."""
    functions = [it for it in public_objects(PUBLIC_MODULES).values() if inspect.isfunction(it)]
    assert quorate.Client.cron in functions
    for function in functions:
        inspect.signature(function)


def test_a_name_that_does_not_exist_is_an_attribute_error() -> None:
    with pytest.raises(AttributeError, match="no attribute 'Clint'"):
        quorate.Clint  # noqa: B018


def modules_after(code: str) -> set[str]:
    """The modules that a program has loaded when it ends."""
    show = "\nimport sys; print(); print(*sys.modules)"
    ran = subprocess.run([sys.executable, "-c", code + show], capture_output=True, text=True)
    assert ran.returncode == 0, ran.stderr
    return set(ran.stdout.splitlines()[-1].split())


def test_each_public_error_names_a_public_module() -> None:
    modules = map(importlib.import_module, PUBLIC_MODULES)
    exported = [getattr(module, name) for module in modules for name in module.__all__]
    errors = [cls for cls in exported if isinstance(cls, type) and issubclass(cls, BaseException)]
    assert quorate.sql.Aborted in errors
    assert [cls for cls in errors if cls.__module__ not in PUBLIC_MODULES] == []
    assert pickle.loads(pickle.dumps(errors)) == errors


def test_tracebacks_and_pickles_have_only_public_names() -> None:
    error = quorate.Unavailable("no leader", code=quorate.Code.UNAVAILABLE)
    assert traceback.format_exception_only(error) == ["quorate.Unavailable: no leader\n"]
    assert b"quorate.store" not in pickle.dumps(error)
    assert vars(pickle.loads(pickle.dumps(error))) == vars(error)


def test_an_error_is_public_before_the_program_uses_its_name() -> None:
    program = """
import typing, quorate
from quorate.store.api.errors import Code, Unavailable
assert Unavailable.__module__ == "quorate"
assert vars(quorate)["Unavailable"] is Unavailable
assert typing.get_type_hints(Unavailable)["code"] is Code
"""
    assert "quorate.client" not in modules_after(program)


def test_importing_quorate_loads_nothing_else_of_it() -> None:
    loaded = {name for name in modules_after("import quorate") if name.startswith("quorate")}
    assert loaded == {
        "quorate",
        "quorate._version",
        "quorate._util",
        "quorate._util.final_cleanup",
    }


def test_the_pytest_plugin_loads_nothing_until_a_fixture_is_used() -> None:
    """pytest imports the plugin in each run of any project that has Quorate installed."""
    loaded = modules_after("import quorate.testing.pytest_plugin")
    assert {name for name in loaded if name.startswith("quorate.")} == {
        "quorate._version", "quorate._util", "quorate.testing",
        "quorate.testing.pytest_plugin", "quorate._util.final_cleanup",
    }  # fmt: skip


def test_a_client_loads_no_kernel() -> None:
    loaded = modules_after("from quorate import AsyncClient, Client")
    assert not {"quorate.kernel", "quorate.server", "django", "numpy", "click"} & loaded


def test_a_client_loads_a_feature_only_when_the_program_uses_it():
    """The unused features would take a tenth of the time of a script that makes one call."""

    def features(use):
        loaded = modules_after(f"import quorate; client = quorate.Client('127.0.0.1:1'); {use}")
        names = "groups", "jobs.status", "keys.lease", "keys.mirror", "locks", "objects"
        return {name for name in names if f"quorate.recipes.{name}" in loaded}

    assert features("") == set()
    assert features("lock = client.lock('a')") == {"keys.lease", "locks"}


def test_only_a_shared_lock_loads_tempfile():
    """With the libraries for compression, it costs 6 ms. A reader's caller must load it, because
    the client's thread needs it when a child process asks for the lock."""
    program = "import quorate; lock = quorate.Client('127.0.0.1:1').lock('a', shared={})"
    assert "tempfile" not in modules_after(program.format(False))
    assert "tempfile" in modules_after(program.format(True))


def test_a_client_loads_only_its_own_kind_of_store() -> None:
    """Nor does an object without `offline_directory` load SQLite."""
    loaded = modules_after(
        "import dataclasses, quorate\n"
        "Empty = dataclasses.make_dataclass('Empty', [('count', int, 0)])\n"
        "quorate.Client('127.0.0.1:1').replicated('name', Empty)"
    )
    kinds = "etcd", "pbft", "postgres.target", "native.embedded", "native.folder"
    assert "quorate.recipes.objects.object_copy" in loaded
    assert not {"sqlite3", "tomllib", *(f"quorate.store.transports.{it}" for it in kinds)} & loaded
