"""What an authentication token and its hash look like. `api.auth_tokens` creates them."""

import re
import time

TOKEN_PREFIX = "qrt_"
"""The prefix of every token, by which people and secret scanners recognize one."""
HASH_PATTERN = r"\A[0-9a-f]{64}\Z"
WARNING_DAYS = 30
"""How long before the expiry of a token the doctor, the metrics and its clients warn."""
_EXPIRING = re.compile(rf"{TOKEN_PREFIX}[0-9a-f]{{64}}([0-9a-f]{{0,11}})_([0-9]{{1,11}})")


def with_expiry(token: str, expires: float | None) -> str:
    """Append the Unix time of its expiry to a new token, so that a client can warn in time.

    Replicas ignore this time. They hash the whole text, so a user cannot change it either.
    """
    return token if expires is None else f"{token}_{int(expires)}"


def with_lifetime(token: str, ttl_s: float | None) -> str:
    """Append a new token's lifetime in seconds, as digits that every release accepts in a token."""
    return token if ttl_s is None else f"{token}{int(ttl_s):x}"


def warning_for(token: str, now: float) -> str:
    """Return the `expiry_warning` of a token, but "" before the last third of its lifetime."""
    found = _EXPIRING.fullmatch(token)
    if found is None or (found[1] and now < int(found[2]) - int(found[1], 16) / 3):
        return ""
    return expiry_warning(int(found[2]), now)


def expiry_warning(expires: float | None, now: float) -> str:
    """Return words such as "expires at 2027-01-31 12:00 UTC" if that is soon, and otherwise ""."""
    if expires is None or expires > now + WARNING_DAYS * 86_400:
        return ""
    verb = "expires" if expires > now else "has expired"
    return f"{verb} at {time.strftime('%Y-%m-%d %H:%M', time.gmtime(expires))} UTC"
