"""Human-readable sizes."""


def format_size(size_bytes: int) -> str:
    """Return a size such as "1,024.0 MiB". The unit is fixed, so that sizes are easy to compare."""
    return f"{size_bytes / 2**20:,.1f} MiB"
