"""The format in the state of a store."""

from unittest import mock

import msgspec
import pytest

from quorate.errors import StorageError
from quorate.store.api import messages as m
from quorate.store.api.errors import Code
from quorate.store.api.store_format import FORMAT
from quorate.store.state import state_machine
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import first_write
from support.store.newer_formats import NEWER, act_as_newer_release

pack = msgspec.msgpack.encode


def test_a_replica_stops_at_a_format_that_it_cannot_apply() -> None:
    with pytest.raises(StorageError):
        StateMachine().write(first_write(m.RaiseFormat(NEWER)))
    header = msgspec.structs.replace(StateMachine().header(), format=NEWER)
    with pytest.raises(msgspec.ValidationError):
        state_machine.decode_header(pack(header))


def test_a_format_never_decreases_and_survives_a_snapshot(monkeypatch: pytest.MonkeyPatch) -> None:
    act_as_newer_release(monkeypatch)
    store = StateMachine()
    store.announced_formats["n1"] = NEWER
    audit = mock.Mock()
    write = first_write(*map(m.RaiseFormat, (NEWER, NEWER, FORMAT)))
    results = store.write(write, on_change=audit)
    audit.assert_called_once_with("", m.RaiseFormat(NEWER))
    assert [result.succeeded for result in results[1:]] == [True, False, False]
    with store.snapshot() as snapshot:
        restored = StateMachine.restored(*snapshot)
    assert (restored.format, restored.announced_formats) == (NEWER, {"n1": NEWER})


def test_a_command_that_was_replaced_under_an_outdated_format_is_retried() -> None:
    store = StateMachine()
    store.format = NEWER
    results = store.write(first_write(m.Unknown(FORMAT), m.Unknown(NEWER)))
    assert results[1:] == [Code.OVERLOADED, Code.INCOMPATIBLE_VERSION]


def test_a_restored_store_forgets_what_its_former_replicas_have_announced() -> None:
    store = StateMachine()
    store.announced_formats["n1"] = NEWER
    store.detach_from_original(1)
    assert store.announced_formats == {}
