"""The queue and the text that share memory, compared with tuples and strings."""

import itertools
import random
import tracemalloc

import pytest

from quorate.properties.history import models
from quorate.properties.history.sequences import SharedQueue, SharedText
from quorate.workbench.history import FifoQueue, Recorder, TextRegister, check_history


def test_queues_are_equal_exactly_if_their_values_are() -> None:
    """Each version derives from a recent one. -1 and -2 have the same hash."""
    rng = random.Random(1)
    versions: list[tuple[SharedQueue, tuple[int, ...]]] = [(SharedQueue(), ())]
    for _ in range(400):
        queue, values = rng.choice(versions[-5:])
        if values and rng.random() < 0.4:
            first, rest = queue.popped()
            assert first == values[0]
            versions.append((rest, values[1:]))
        else:
            value = rng.choice([-1, -2, 3])
            versions.append((queue.appended(value), (*values, value)))
    for (one, its_values), (other, other_values) in itertools.combinations(versions, 2):
        assert (one == other) == (its_values == other_values)
    assert all(tuple(reversed(queue)) == values[::-1] for queue, values in versions)
    assert len({queue for queue, _ in versions}) == len({values for _, values in versions})


def test_texts_are_equal_however_they_were_cut_into_pieces() -> None:
    """The last two words have the same CRC-32."""
    rng = random.Random(1)
    versions = [(SharedText("é"), "é")]
    for _ in range(300):
        shared, text = rng.choice(versions[:30])
        piece = rng.choice(["a", "aa", "b", "ab", "plumless", "buckeroo"])
        versions.append((SharedText(piece, shared), text + piece))
        if rng.random() < 0.2:
            assert shared.matches(text)
    for (one, its_text), (other, other_text) in itertools.combinations(versions, 2):
        assert (one == other) == (its_text == other_text)
        assert one.is_prefix_of(other_text) == other_text.startswith(its_text)
    assert len({shared for shared, _ in versions}) == len({text for _, text in versions})


@pytest.mark.parametrize(("end", "verdict"), [("ab", "holds"), ("ba", "holds"), ("b", "violated")])
def test_a_long_text_is_judged_like_a_short_one(end: str, verdict: str) -> None:
    """The append of "a" has returned, and that of "b" may take effect at any time."""
    beginning, recorder = "x" * (models.COPIED_CHARACTERS_MAX + 1), Recorder()
    recorder.call("bob", "append", "b")
    for call, result in (("append", "a"), None), (("read",), beginning + end):
        recorder.call("alice", *call)
        recorder.ok("alice", result)
    assert check_history(recorder.operations(), TextRegister(beginning)).verdict == verdict


@pytest.mark.parametrize("model", [FifoQueue(), TextRegister()], ids=lambda model: model.name)
def test_ten_times_the_operations_take_about_ten_times_the_memory(model: models.Model) -> None:
    """The values repeat, so that the queue is searched, and not judged by its unique writes."""
    peaks = []
    for count in 500, 5000:
        words, recorder = [f"word {number % 5} " for number in range(count)], Recorder()
        is_queue = isinstance(model, FifoQueue)
        for word in words:
            recorder.call(0, "enqueue" if is_queue else "append", word)
            recorder.ok(0)
        for result in words if is_queue else ["".join(words)]:
            recorder.call(0, "dequeue" if is_queue else "read")
            recorder.ok(0, result)
        history = recorder.operations()
        tracemalloc.start()
        try:
            assert check_history(history, model).verdict == "holds"
            peaks.append(tracemalloc.get_traced_memory()[1])
        finally:
            tracemalloc.stop()
    assert peaks[1] <= 13 * peaks[0]
