"""Removes Quorate's frames from the traceback of an error in a command or a read function."""

lazy from quorate.recipes.objects.calls.instance import TemporaryInstance


def shorten_traceback(error: BaseException) -> None:
    """Let a traceback begin in the user's function. Errors from elsewhere keep all their frames."""
    entry = error.__traceback__
    while entry is not None and entry.tb_frame.f_code is not TemporaryInstance.run.__code__:
        entry = entry.tb_next
    if entry is not None:
        error.__traceback__ = entry.tb_next or entry


class ShortTraceback:
    """A context manager that applies `shorten_traceback` to the exception of its block."""

    def __enter__(self) -> None:
        pass

    def __exit__(self, _class: object, error: BaseException | None, _traceback: object) -> None:
        if error is not None:
            shorten_traceback(error)
