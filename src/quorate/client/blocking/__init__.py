"""The blocking API: `Client`, and the objects that it returns.

Each class runs the corresponding asyncio class on a `loop_thread`, and waits for the result. Most
methods are generated from the asyncio class by `scripts/generate_blocking.py`. Read `loop_thread`
first.
"""
