"""Shows what a protocol does in a partition, or when its leader crashes at the worst time.

A scenario is a list of faults and other actions of the adversary. Each action happens at a given
virtual time, or when a given kind of message arrives. The scenarios in `builtin` adapt to the
protocol that they run with. Other scenarios can be read from a file. Command: `quorate simulate
PROTOCOL --scenario NAME`, or `--scenario list`.
"""
