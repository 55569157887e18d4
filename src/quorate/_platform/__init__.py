"""What differs between operating systems, so that no other code asks which one it runs on.

Each module offers one interface on Linux, macOS and Windows. On Unix, a function looks up the calls
of `os` and `fcntl` each time that it runs, because `quorate.testing` replaces them there.
"""
