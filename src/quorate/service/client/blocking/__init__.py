"""The blocking API: `Client`, and the objects that it returns.

Each class runs its asyncio twin on a `loop_thread`, and waits for the result. Most methods are
generated from the twin by `scripts/generate_blocking.py`. Read `loop_thread` first.
"""
