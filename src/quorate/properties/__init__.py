"""The correctness properties of agreement, commit, broadcast, logs and registers.

Each property has a name, and is evaluated on the outputs of the nodes.
"""
