"""Human-readable sizes and counts."""


def format_size(size_bytes: int) -> str:
    """Return a size such as "1,024.0 MiB". The unit is fixed, so that sizes are easy to compare."""
    return f"{size_bytes / 2**20:,.1f} MiB"


def format_count(count: int, noun: str) -> str:
    """Return a count such as "1 key" or "1,024 keys", for a noun whose plural adds an s."""
    return f"1 {noun}" if count == 1 else f"{count:,} {noun}s"
