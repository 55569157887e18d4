"""What an authentication token and its hash look like. `api.auth_tokens` creates them."""

TOKEN_PREFIX = "qrt_"
"""The prefix of every token, by which people and secret scanners recognize one."""
HASH_PATTERN = r"\A[0-9a-f]{64}\Z"
