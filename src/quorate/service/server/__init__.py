"""A replica as a process: its request handler, wire protocol and life cycle."""
