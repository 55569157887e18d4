"""A hash table of packed rows, numbered in the order in which they were found.

A row of small numbers is packed into one or a few words. The table holds a row's number at the slot
given by its hash, or at the next free one. Whole arrays of rows are looked up at once. This takes a
few random accesses for each row, while sorting takes about twenty comparisons. Rows are compared in
full, so no two states are ever confused.
"""

from typing import Any

import numpy as np
import numpy.typing as npt

Words = npt.NDArray[np.uint64]
"""Rows, one in each column: `words[w, i]` is word `w` of row `i`."""
Numbers = npt.NDArray[np.int64]

WORD_BITS = 64
NUMBER_BITS_MAX = 31
LOAD_MAX = 0.6
BITS_MIN = 12
BLOCK = 1 << 18  # rows handled at a time in operations on all rows
_FREE = -1
_MIX = tuple(np.uint64(c) for c in (0x9E3779B97F4A7C15, 0xBF58476D1CE4E5B9))


class RowLayout:
    """The position of each column in the words of a packed row.

    `sizes` holds the number of values that each column has so far. The `free` bits that remain are
    shared among the columns, so that they have room to grow.
    """

    def __init__(self, sizes: list[int]) -> None:
        needs = [max(size - 1, 0).bit_length() for size in sizes]
        # First-fit decreasing, so that no column straddles two words and few words are needed.
        words: list[list[int]] = []
        used: list[int] = []  # bits, by word
        for column in sorted(range(len(needs)), key=lambda c: -needs[c]):
            fits = (at for at, bits in enumerate(used) if bits + needs[column] <= WORD_BITS)
            number = next(fits, len(words))
            if number == len(words):
                words.append([])
                used.append(0)
            words[number].append(column)
            used[number] += needs[column]

        self.width = len(words)
        self.free = self.width * WORD_BITS - sum(needs)
        self.word = [0] * len(needs)
        self.shift = [0] * len(needs)
        self.bits = [0] * len(needs)
        for number, word in enumerate(words):
            at = 0
            spare = WORD_BITS - used[number]
            for done, column in enumerate(word):
                bits = min(needs[column] + spare // (len(word) - done), NUMBER_BITS_MAX)
                spare -= bits - needs[column]
                self.word[column] = number
                self.shift[column] = at
                self.bits[column] = bits
                at += bits

        # These arrays hold the layout again for numpy. Their last entry makes any column that is
        # added later read as 0.
        self.words = np.array([*self.word, 0], np.int64)
        self.shifts = np.array([*self.shift, 0], np.uint64)
        self.masks = np.array([*((1 << bits) - 1 for bits in self.bits), 0], np.uint64)

    def fits(self, sizes: list[int]) -> bool:
        """Return whether each column has enough bits for its number of values in `sizes`."""
        return all(size <= 1 << bits for size, bits in zip(sizes, self.bits, strict=True))

    def get(self, words: Words, column: int) -> Numbers:
        """Extract one column from packed rows."""
        values = words[self.word[column]] >> np.uint64(self.shift[column])
        values &= np.uint64((1 << self.bits[column]) - 1)
        numbers: Numbers = values.view(np.int64)
        return numbers

    def step(self, difference: Numbers, column: int) -> npt.NDArray[np.uint64]:
        """Shift `difference` to the bits that a column occupies in a packed row.

        Adding the result to the 64-bit word with that column changes the column by `difference`.
        """
        return difference.view(np.uint64) << np.uint64(self.shift[column])

    def rows(self, words: Words) -> list[tuple[int, ...]]:
        """Unpack rows into tuples of numbers."""
        return list(map(tuple, self.table(words).T.tolist()))

    def table(self, words: Words) -> Numbers:
        """Unpack rows into an array that is indexed by column and then by row."""
        values = words.take(self.words[:-1], axis=0)
        values >>= self.shifts[:-1, None]
        values &= self.masks[:-1, None]
        numbers: Numbers = values.view(np.int64)
        return numbers

    def pack(self, columns: list[Numbers]) -> Words:
        """Pack rows that are given as one array for each column."""
        words = np.zeros((self.width, columns[0].size), np.uint64)
        for column, values in enumerate(columns):
            words[self.word[column]] += self.step(values, column)
        return words


class RowSet:
    """A set of rows that grows; `words[:, : len(self)]` holds them by number."""

    def __init__(self, fields: RowLayout) -> None:
        self.fields = fields
        self.words: Words = np.empty((fields.width, 1 << BITS_MIN), np.uint64)
        self._size = 0
        self._make_table(BITS_MIN)

    def __len__(self) -> int:
        return self._size

    def add(self, rows: Words) -> tuple[Numbers, Numbers]:
        """Add rows to the set, and assign numbers to those that are new.

        Returns the number of each row, and the indices in `rows` of the new rows, ordered by
        number.
        """
        found = np.empty(rows.shape[1], np.int64)
        added = [np.empty(0, np.int64)]
        places = np.arange(rows.shape[1])
        slots = self._slots(rows)
        while places.size:
            at = self._table.take(slots).astype(np.int64)
            free = np.flatnonzero(at == _FREE)
            if free.size:
                if self._size + free.size > LOAD_MAX * self._table.size:
                    self._make_table(_bits_for(self._size + free.size))
                    slots = self._slots(rows)
                    continue
                won = free.take(self._claim(slots.take(free)))
                at[won] = np.arange(self._size, self._size + won.size)
                self._append(rows.take(won, axis=1))
                self._table[slots.take(won)] = at.take(won)
                at[free] = self._table.take(slots.take(free))
                added.append(places.take(won))

            # The hash only chooses the slot, and rows are compared in full. With fingerprints
            # alone, a collision would make a new state count as explored, and everything that only
            # this state leads to would be missed.
            same = self.words[0].take(at) == rows[0]
            for word, mine in zip(self.words[1:], rows[1:], strict=True):
                same &= word.take(at) == mine
            found[places] = at  # rows that differ are corrected in a later iteration
            rest = np.flatnonzero(~same)
            places = places.take(rest)
            rows = rows.take(rest, axis=1)
            slots = (slots.take(rest) + 1) & (self._table.size - 1)
        return found, np.concatenate(added)

    def add_columns(self, columns: list[Numbers]) -> tuple[Numbers, Numbers]:
        """Add rows that are given as columns. Columns get more bits if they need them."""
        sizes = [int(column.max()) + 1 for column in columns]
        if not self.fields.fits(sizes):
            held = (1 << bits for bits in self.fields.bits)
            self.lay_out(RowLayout([max(pair) for pair in zip(sizes, held, strict=True)]))
        return self.add(self.fields.pack(columns))

    def lay_out(self, fields: RowLayout) -> None:
        """Repack all rows in a new layout, because a column needs more bits."""
        words = np.empty((fields.width, self.words.shape[1]), np.uint64)
        for start in range(0, self._size, BLOCK):
            part = slice(start, min(start + BLOCK, self._size))
            columns = range(min(len(self.fields.bits), len(fields.bits)))  # all others are 0
            words[:, part] = fields.pack([self.fields.get(self.words[:, part], c) for c in columns])
        self.fields = fields
        self.words = words
        self._make_table(_bits_for(self._size))

    def _append(self, rows: Words) -> None:
        room = self.words.shape[1]
        size = self._size + rows.shape[1]
        if size > room:
            words = np.empty((len(self.words), max(size, 2 * room)), np.uint64)
            words[:, : self._size] = self.words[:, : self._size]
            self.words = words
        self.words[:, self._size : size] = rows
        self._size = size

    def _make_table(self, bits: int) -> None:
        self._bits = bits
        self._table = np.full(1 << bits, _FREE, np.int32)
        for start in range(0, self._size, BLOCK):
            numbers = np.arange(start, min(start + BLOCK, self._size))
            slots = self._slots(self.words[:, start : start + numbers.size])
            while numbers.size:
                free = np.flatnonzero(self._table.take(slots) == _FREE)
                won = free.take(self._claim(slots.take(free)))
                self._table[slots.take(won)] = numbers.take(won)
                rest = np.ones(numbers.size, bool)
                rest[won] = False
                numbers = numbers[rest]
                slots = (slots[rest] + 1) & (self._table.size - 1)

    def _claim(self, slots: Numbers) -> Numbers:
        """Give each requested hash slot to one row, and return the indices of the chosen rows.

        `slots[i]` is the slot that row i requests. Several rows may request the same slot.
        """
        # All rows write at once, and numpy keeps the last write to each slot; reading the slots
        # back shows which rows won.
        mine = np.arange(slots.size, dtype=np.int32)
        self._table[slots] = mine
        return np.flatnonzero(self._table.take(slots) == mine)

    def _slots(self, rows: Words) -> Any:
        mixed = rows[0] * _MIX[0]
        for word in rows[1:]:
            mixed ^= mixed >> np.uint64(32)
            mixed += word
            mixed *= _MIX[0]
        mixed ^= mixed >> np.uint64(29)
        mixed *= _MIX[1]
        mixed >>= np.uint64(64 - self._bits)
        return mixed.view(np.int64)


def _bits_for(size: int) -> int:
    """Return the number of hash bits for a table with room for twice `size` rows."""
    return max(BITS_MIN, int(2 * size / LOAD_MAX).bit_length())
