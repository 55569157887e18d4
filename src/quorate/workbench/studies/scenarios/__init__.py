"""What does a protocol do in a partition, or when its leader crashes at the worst time?

A scenario is a list of acts of the adversary, each at a virtual time or when a message of some kind
arrives. Those in `builtin` fit the protocol that they are run with; others can be read from a
file. Command: `quorate simulate PROTOCOL --scenario NAME`, or `--scenario list`.
"""
