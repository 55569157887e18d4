"""Tells an interrupt from an error of the code that was interrupted.

An interrupt is an exception that a signal handler raises, such as Celery's soft time limit. It can
have any class, so an `except` clause that retries or translates errors may catch one by accident.
"""

import gc
import inspect
import signal
import traceback
import weakref
from types import FrameType


def reraise_interrupt(error: BaseException) -> None:
    """Raise if a caught exception is an interrupt, or is the consequence of one.

    If Quorate has replaced the interrupt with another error, the original exception is raised. If
    the user's code has replaced it, the user's exception is raised.
    """
    to_raise = error
    while True:
        frames = [frame for frame, _ in traceback.walk_tb(error.__traceback__)]
        if any(map(_is_signal_handler, frames)):
            raise to_raise

        context = error.__context__
        if context is None or context.__traceback__ is None:
            return
        # A task may use the client while it cleans up after its time limit. That old interrupt is
        # then the context of every error, but was caught further up, and must not be raised again.
        caught_in = context.__traceback__.tb_frame
        if caught_in not in frames:
            return
        if to_raise is error and is_own_frame(caught_in):
            to_raise = context
        error = context


def is_own_frame(frame: FrameType) -> bool:
    """Check whether a frame runs Quorate's own code."""
    return str(frame.f_globals.get("__name__")).startswith("quorate.")


def is_from_signal_handler(error: BaseException) -> bool:
    """Check whether a signal handler has raised an exception."""
    return any(_is_signal_handler(frame) for frame, _ in traceback.walk_tb(error.__traceback__))


def is_interruption(frame: FrameType) -> bool:
    """Check whether a running frame is a signal handler or a finalizer.

    Python runs those in the middle of any code, so the frame below has not called them.
    """
    code = frame.f_code
    # Only the garbage collector marks a generator before it runs the cleanup. If a `break` or
    # `close()` ends the generator, the cleanup is part of the code that did so.
    if code.co_flags & inspect.CO_GENERATOR and gc.is_finalized(frame.f_generator):
        return True
    for argument in map(frame.f_locals.get, code.co_varnames[: code.co_argcount]):
        if type(argument) is weakref.ref and argument() is None:  # as for `weakref.finalize`
            return True
        if getattr(getattr(type(argument), "__del__", None), "__code__", None) is code:
            return True
    return code.co_name == "__del__" or _is_signal_handler(frame)


def _is_signal_handler(frame: FrameType) -> bool:
    """Recognize a handler by its arguments, one of which is the frame that it has interrupted.

    Unlike a comparison with the installed handlers, this also finds a handler that is a callable
    object, or that has uninstalled itself.
    """
    # `inspect.getargvalues` would take several times as long, for each frame of a stack.
    code, values = frame.f_code, frame.f_locals
    count = code.co_argcount + code.co_kwonlyargcount
    names = code.co_varnames[:count]
    rest = values.get(code.co_varnames[count]) if code.co_flags & inspect.CO_VARARGS else None
    for argument in (*map(values.get, names), *(rest if type(rest) is tuple else ())):
        if argument is not None and argument is frame.f_back:
            return True
    if all(map(values.__contains__, names)):
        return False

    # The function has deleted arguments, as some style guides demand for unused ones.
    handlers = map(signal.getsignal, signal.valid_signals())
    return frame.f_code in [getattr(handler, "__code__", None) for handler in handlers]
