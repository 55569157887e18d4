"""What each feature costs at a usual size, and at ten times that size.

    make bench PART=growth
    make bench PART=growth ARGS="objects outbox"

Read `__main__` first, and then `bench`, which measures. The other modules have the scenarios.
"""
