"""A function whose body a call would not run is rejected, however it is wrapped."""

import functools

import pytest

from quorate import InvalidType
from quorate._util.deferred_bodies import reject_generator


class Shelf:
    def count(self, kind):
        return 0

    def titles(self, kind):
        yield kind

    async def stream(self):
        yield

    count_novels = functools.partialmethod(count, "novel")
    novels = functools.partialmethod(titles, "novel")


@pytest.mark.parametrize(
    "function",
    [Shelf.titles, Shelf.stream, Shelf().titles, Shelf.novels, functools.partial(Shelf.titles)],
)
def test_a_generator_function_is_rejected(function):
    """`Shelf.novels` is a function that does not yield itself, but stands for one that does."""
    with pytest.raises(InvalidType, match="read must not be a generator"):
        reject_generator(function, "read")


@pytest.mark.parametrize("function", [Shelf.count, Shelf().count, Shelf.count_novels, len])
def test_any_other_function_is_accepted(function):
    assert reject_generator(function, "read") is None
