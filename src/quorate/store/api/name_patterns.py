r"""The syntax with which a role names what its users may read, write or lock.

| pattern | matches |
| --- | --- |
| `shop` | exactly the name `shop` |
| `shop/*` | every name that begins with `shop/` |
| `*` | every name |
| `a\*`, `a\\` | exactly the names `a*` and `a\` |
"""

import re
from typing import NamedTuple
from urllib.parse import quote

from quorate.store.api.errors import InvalidArgument

_PATTERN = re.compile(rb"((?:[^*\\]|\\[*\\])*)(\*?)")
_ESCAPE = re.compile(rb"\\(.)")


class NamePattern(NamedTuple):
    """One name, or all names with a prefix.

    Attributes:
        text: The name or the prefix, without escapes.
        is_prefix: Whether longer names that begin with `text` match, too.
    """

    text: bytes
    is_prefix: bool

    @classmethod
    def parse(cls, pattern: str | bytes) -> NamePattern:
        """Parse a pattern. Raises InvalidArgument."""
        encoded = pattern.encode() if isinstance(pattern, str) else pattern
        if not encoded:
            raise InvalidArgument("a permission must not be empty; use '*' to match all names")
        # Other uses of the two special characters are rejected, and not taken literally. A later
        # version can then give them a meaning without widening the roles that already exist.
        if (match := _PATTERN.fullmatch(encoded)) is None:
            raise InvalidArgument(
                "a permission must be a name, or a prefix followed by one '*', got "
                f"{encoded[:80].decode(errors='backslashreplace')!r}; if the name itself contains "
                "an asterisk or a backslash, put a backslash before it"
            )
        return cls(_ESCAPE.sub(rb"\1", match[1]), bool(match[2]))

    def matches(self, name: str) -> bool:
        """Check whether the pattern matches a name."""
        encoded = name.encode()
        return encoded.startswith(self.text) if self.is_prefix else encoded == self.text

    def key_prefix(self, kind: bytes) -> bytes:
        """Return the prefix of the keys of all matching names of one kind, such as objects."""
        # A slash ends the name in a key, and a slash within a name is percent-encoded. The keys of
        # the name "shop" thus never have a prefix in common with those of "shop/bank" or "shops".
        return kind + quote(self.text, safe="").encode() + (b"" if self.is_prefix else b"/")
