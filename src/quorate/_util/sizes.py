"""Sizes for people."""


def format_size(size_bytes: int) -> str:
    """Return a size such as "1,024.0 MiB". All sizes have this unit, so that they compare."""
    return f"{size_bytes / 2**20:,.1f} MiB"
