"""A block is tied only to the `with` statement that has entered it, and only in that process."""

import _thread
import queue
from unittest import mock

import pytest

from quorate._util import with_statement
from quorate._util.fork import ProcessToken
from quorate._util.with_statement import WithStatement, calling_statement, guarded_exit
from support.interrupts import TimeLimit
from support.waiting import HANG_S


class Block:
    """Records the statement that enters it."""

    def __init__(self) -> None:
        self.statements = queue.SimpleQueue[WithStatement | None]()

    def __enter__(self) -> None:
        self.statements.put(calling_statement())

    @guarded_exit
    def __exit__(self, *_: object) -> None:
        pass


class InterruptedBlock(Block):
    def __enter__(self) -> None:
        raise TimeLimit


@pytest.mark.parametrize("is_parent", [True, False])
def test_a_discarded_statement_is_cleaned_up_but_not_in_a_forked_child(is_parent: bool) -> None:
    statement, clean_up = WithStatement(), mock.Mock()
    stack = [statement.new_exit(mock.Mock())]
    statement.guard(mock.Mock(), clean_up)
    with mock.patch.object(ProcessToken, "is_current", is_parent):
        stack.clear()
    assert clean_up.called == is_parent


def test_an_entry_by_hand_is_not_tied_to_an_interrupted_statement() -> None:
    block = Block()
    with pytest.raises(TimeLimit), InterruptedBlock():
        pass
    block.__enter__()
    with block:
        pass
    assert block.statements.get() is None
    assert block.statements.get() is not None


def test_an_entry_by_hand_is_not_tied_to_a_statement_of_a_frame_with_the_same_id() -> None:
    def enter_by_statement(block: Block) -> None:
        with block:
            pass

    with mock.patch.object(with_statement, "id", return_value=1, create=True):
        with pytest.raises(TimeLimit):
            enter_by_statement(InterruptedBlock())
        block = Block()
        (lambda enter: enter())(block.__enter__)
    assert block.statements.get() is None


def test_a_block_may_be_entered_without_a_calling_frame() -> None:
    block = Block()
    _thread.start_new_thread(block.__enter__, ())
    assert block.statements.get(timeout=HANG_S) is None


def test_another_lookup_of_exit_gets_the_plain_method() -> None:
    block = Block()
    assert block.__exit__.__self__ is block
