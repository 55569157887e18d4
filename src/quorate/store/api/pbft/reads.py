"""The format of responses to reads that a PBFT cluster has not ordered.

Under load, replicas are at different revisions, but still agree on most of what a read returns. So
each removes its revision from its response, and the client inserts one that it has verified.
"""

from collections.abc import Callable
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate._util.type_preparation import prepared
from quorate.store.api.messages import NO_REVISION, Query, Range, ReadResponse
from quorate.store.api.results import RangeResult


def shows_revision(query: Query) -> bool:
    """Whether the result of one of these reads names the revision at which it was read."""
    return Range in map(type, query.reads)


def without_revision(query: Query, response: ReadResponse) -> ReadResponse:
    """A response that is the same at all revisions at which the query has the same results."""
    return _at_revision(query, response, NO_REVISION, lambda result: result)


def with_revision(query: Query, response: ReadResponse, revision: int) -> ReadResponse:
    """The inverse of `without_revision`, for a response that has been decoded."""
    return _at_revision(
        query, response, revision, lambda raw: msgspec.convert(raw, prepared(RangeResult))
    )


def _at_revision(
    query: Query, response: ReadResponse, revision: int, typed: Callable[[Any], RangeResult]
) -> ReadResponse:
    results = response.results
    if shows_revision(query):  # a number among the results is an error code
        results = [
            replace(typed(result), revision=revision)
            if type(read) is Range and read.revision is None and not isinstance(result, int)
            else result
            for read, result in zip(query.reads, results, strict=False)
        ]
    return replace(response, revision=revision, results=results)
