"""What an authentication token and its hash look like. `api.auth_tokens` creates them."""

import re
import time

TOKEN_PREFIX = "qrt_"
"""The prefix of every token, by which people and secret scanners recognize one."""
HASH_PATTERN = r"\A[0-9a-f]{64}\Z"
WARNING_DAYS = 30
"""How long before the expiry of a token the doctor, the metrics and its clients warn."""


def with_expiry(token: str, expires: float | None) -> str:
    """Append the Unix time of its expiry to a new token, so that a client can warn in time.

    Replicas ignore this time. They hash the whole text, so a user cannot change it either.
    """
    return token if expires is None else f"{token}_{int(expires)}"


def expiry_in(token: str) -> float | None:
    """Return the time that `with_expiry` has appended to a token, if any."""
    found = re.fullmatch(rf"{TOKEN_PREFIX}[0-9a-f]+_([0-9]{{1,11}})", token)
    return None if found is None else float(found[1])


def expiry_warning(expires: float | None, now: float) -> str:
    """Return words such as "expires at 2027-01-31 12:00 UTC" if that is soon, and otherwise ""."""
    if expires is None or expires > now + WARNING_DAYS * 86_400:
        return ""
    verb = "expires" if expires > now else "has expired"
    return f"{verb} at {time.strftime('%Y-%m-%d %H:%M', time.gmtime(expires))} UTC"
