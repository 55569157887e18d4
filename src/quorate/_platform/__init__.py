"""Hides the differences between operating systems from the rest of the code.

Each module offers one interface on Linux, macOS and Windows. On Unix, a function looks up the calls
of `os` and `fcntl` each time that it runs, because the tests' simulator replaces them there.
"""
