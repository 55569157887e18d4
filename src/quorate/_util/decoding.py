"""The errors of decoding bytes that may be anything."""

import msgspec

DECODE_ERRORS = msgspec.DecodeError, UnicodeDecodeError, RecursionError
"""All that msgspec raises for invalid input: also for text that is not UTF-8, and deep nesting."""
